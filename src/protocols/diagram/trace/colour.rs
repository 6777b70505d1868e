//! Reads the CSS colour of a `rect` or a `box`.

use bivalent_wire::view::trace::Tint;

/// The named colours of CSS, by hue.
const NAMES: [&str; Tint::HUES] = [
    "brown crimson darkred firebrick indianred lightcoral lightpink maroon mistyrose pink red \
     rosybrown salmon tomato",
    "antiquewhite bisque blanchedalmond burlywood chocolate coral darkgoldenrod darkorange \
     darksalmon floralwhite goldenrod lightsalmon linen moccasin navajowhite oldlace orange \
     orangered papayawhip peachpuff peru saddlebrown sandybrown seashell sienna tan wheat",
    "beige cornsilk darkkhaki gold ivory khaki lemonchiffon lightgoldenrodyellow lightyellow \
     olive palegoldenrod yellow",
    "chartreuse darkolivegreen greenyellow lawngreen olivedrab yellowgreen",
    "darkgreen darkseagreen forestgreen green honeydew lightgreen lime limegreen palegreen",
    "aquamarine mediumaquamarine mediumseagreen mediumspringgreen mintcream seagreen \
     springgreen",
    "aqua azure cadetblue cyan darkcyan darkturquoise lightblue lightcyan lightseagreen \
     mediumturquoise paleturquoise powderblue teal turquoise",
    "aliceblue cornflowerblue deepskyblue dodgerblue lightskyblue lightsteelblue skyblue \
     steelblue",
    "blue darkblue darkslateblue lavender mediumblue mediumslateblue midnightblue navy \
     royalblue slateblue",
    "blueviolet darkorchid darkviolet indigo mediumpurple rebeccapurple",
    "darkmagenta fuchsia magenta mediumorchid orchid plum purple thistle violet",
    "deeppink hotpink lavenderblush mediumvioletred palevioletred",
];
const GREYS: &str = "black darkgray darkgrey darkslategray darkslategrey dimgray dimgrey gainsboro ghostwhite \
     gray grey lightgray lightgrey lightslategray lightslategrey silver slategray slategrey \
     snow white whitesmoke";

/// The least difference between the channels of a colour that is not grey.
const MIN_CHROMA: i32 = 8;
const DEGREES_PER_HUE: i32 = 360 / Tint::HUES as i32;

/// Returns the colour with which a text begins, if any, and the rest of the text.
pub fn split_colour(text: &str) -> (Option<Tint>, &str) {
    if let Some((tint, rest)) = function(text) {
        return (Some(tint), rest);
    }
    let (word, rest) = text.split_once(char::is_whitespace).unwrap_or((text, ""));
    let is_among = |names: &str| names.split(' ').any(|name| name.eq_ignore_ascii_case(word));
    let named = NAMES.into_iter().position(is_among).map(|hue| Tint::Hue(hue as u8));
    let tint = named.or(is_among(GREYS).then_some(Tint::Grey)).or_else(|| hexadecimal(word));
    (tint, if tint.is_some() || is_among("transparent") { rest } else { text })
}

/// Reads a colour such as `rgb(1, 2, 3)` or `hsl(120 50% 50%)`.
fn function(text: &str) -> Option<(Tint, &str)> {
    let (name, rest) = text.split_once('(')?;
    let (arguments, rest) = rest.split_once(')')?;
    let mut numbers = arguments.split([',', '，', ' ']).filter_map(|argument| {
        argument.split(|c: char| !c.is_ascii_digit()).next()?.parse::<u16>().ok().map(i32::from)
    });
    let channels = [numbers.next()?, numbers.next()?, numbers.next()?];
    let tint = match (name.trim().to_ascii_lowercase().as_str(), channels) {
        ("rgb" | "rgba", _) => of_channels(channels),
        ("hsl" | "hsla", [_, 0, _]) => Tint::Grey,
        ("hsl" | "hsla", [degrees, ..]) => of_degrees(degrees),
        _ => return None,
    };
    Some((tint, rest))
}

fn hexadecimal(word: &str) -> Option<Tint> {
    let digits = word.strip_prefix('#')?;
    let (length, factor) = match digits.len() {
        3 | 4 => (1, 0x11),
        6 | 8 => (2, 1),
        _ => return None,
    };
    let channel = |nth: usize| {
        let value = u8::from_str_radix(digits.get(nth * length..(nth + 1) * length)?, 16);
        Some(i32::from(value.ok()?) * factor)
    };
    Some(of_channels([channel(0)?, channel(1)?, channel(2)?]))
}

fn of_channels([red, green, blue]: [i32; 3]) -> Tint {
    let highest = red.max(green).max(blue);
    let chroma = highest - red.min(green).min(blue);
    if chroma < MIN_CHROMA {
        Tint::Grey
    } else if highest == red {
        of_degrees(60 * (green - blue) / chroma)
    } else if highest == green {
        of_degrees(120 + 60 * (blue - red) / chroma)
    } else {
        of_degrees(240 + 60 * (red - green) / chroma)
    }
}

fn of_degrees(degrees: i32) -> Tint {
    Tint::Hue(((degrees + DEGREES_PER_HUE / 2).rem_euclid(360) / DEGREES_PER_HUE) as u8)
}
