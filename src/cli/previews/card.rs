//! Draws the images of link previews.
//!
//! One card stands before every run of an algorithm, so it has no verdict and no caption.

use bivalent_draw::{escape_markup as escape, text_width};
use bivalent_playground::export::{Film, rasterize};
use bivalent_playground::{open, plain_link};
use bivalent_wire::ColourTheme;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::Language;
use std::error::Error;

/// The width and height of an image, in the aspect ratio that link previews use.
pub const SIZE: (u32, u32) = (1200, 630);

/// The left edge, top, width and height of a card's picture, and of a figure that fills an image.
const PICTURE_BOX: [u32; 4] = [50, 40, 520, 550];
const FIGURE_BOX: [u32; 4] = [40, 20, 1120, 590];

/// The left edge and the width of a card's name.
const NAME_LEFT: f64 = 620.0;
const NAME_WIDTH: f64 = 540.0;

/// The font sizes that a name may have, of which it gets the largest that fits.
const FONT_SIZES: [f64; 4] = [116.0, 100.0, 84.0, 68.0];
const MAX_LINES: usize = 2;
const LINE_HEIGHT: f64 = 1.2;

/// The light theme of the rules for tiles in `www/style/home.css`. The renderer knows no variables.
const TILE_STYLE: &str = "\
    .tile{fill:none;stroke-width:1.25;stroke-linecap:round;stroke-linejoin:round}\
    .tile text{fill:#1b1b1a;font-size:10px;text-anchor:middle}\
    .tile .t-code text{font-size:14px;text-anchor:start}\
    .tile .t-ink{stroke:#1b1b1a}\
    .tile .t-sheet{stroke:#ffffff}\
    .tile .t-faint{stroke:#c9c5bb}\
    .tile .t-line{stroke:#8a867c}\
    .tile .t-accent{stroke:#5b3fa8}\
    .tile .t-holds{stroke:#00714f}\
    .tile .t-wash{fill:#f1eee6}\
    .tile .t-bad{fill:#fbf3ed;stroke:#b84a00}\
    .tile .t-on-accent{fill:#ffffff}\
    .tile .t-on-sheet{fill:#5a5852}\
    .tile .t-on-bad{fill:#b84a00}";

/// Returns the picture of an algorithm as SVG: that of its tile in `home_page`, or else the first
/// of its opening.
pub fn picture(
    algorithm: &str,
    home_page: &str,
    language: Language,
) -> Result<String, Box<dyn Error>> {
    match tile(algorithm, home_page, language) {
        Some(tile) => Ok(tile),
        None => opening_picture(algorithm, language),
    }
}

fn tile(algorithm: &str, home_page: &str, language: Language) -> Option<String> {
    let (_, link) = home_page.split_once(&format!("data-algorithm=\"{algorithm}\""))?;
    let (svg, _) = link[link.find("<svg")?..].split_once("</svg>")?;
    let (_, shapes) = svg.split_once('>')?;

    let other = match language {
        Language::English => "zh-Hans",
        Language::Chinese => "en",
    };
    let shapes = shapes.replace(&format!("lang=\"{other}\""), "display=\"none\"");

    // The shapes may exceed the tile's own view box.
    Some(format!(
        "<svg viewBox=\"-4 -4 112 86\"><style>{TILE_STYLE}</style><g class=\"tile\">{shapes}</g></svg>"
    ))
}

fn opening_picture(algorithm: &str, language: Language) -> Result<String, Box<dyn Error>> {
    let plain = plain_link(algorithm);
    let screen = open(&plain)?.view(language).screen;
    let opening = if screen.opening.is_empty() { plain } else { screen.opening };

    // Before its first stop, a run may have nothing to show.
    let stops = open(&opening)?.view(language).script.stops;
    let step = stops.first().map_or(1, |stop| stop.step.max(1));
    let view = screen.pictures.first().unwrap_or(&ViewKind::Network).name();

    let separator = if opening.contains('?') { '&' } else { '?' };
    let film = Film::record(&format!("{opening}{separator}fig-view={view}&at={step}"), language)?;
    Ok(film.bare_poster(ColourTheme::Light))
}

/// Renders a name in large type beside a picture, as PNG.
pub fn card(name: &str, picture: &str) -> Result<Vec<u8>, Box<dyn Error>> {
    let (size, lines) = fit(name);
    let top = (f64::from(SIZE.1) - size * LINE_HEIGHT * lines.len() as f64) / 2.0;

    let mut content = placed(picture, PICTURE_BOX)?;
    for (row, line) in (0..).zip(&lines) {
        let y = top + size * (LINE_HEIGHT * f64::from(row) + 0.95);
        // The font has no bold weight, so an outline stands in for it.
        content += &format!(
            "<text x=\"{NAME_LEFT}\" y=\"{y:.0}\" font-size=\"{size}\" fill=\"#1b1b1a\" stroke=\"#1b1b1a\" \
             stroke-width=\"3\" stroke-linejoin=\"round\">{}</text>",
            escape(line)
        );
    }
    render(&content)
}

/// Renders a figure's poster with a margin, as PNG.
pub fn framed(poster: &str) -> Result<Vec<u8>, Box<dyn Error>> {
    render(&placed(poster, FIGURE_BOX)?)
}

/// Returns the largest font size at which a name fits, or else the smallest, and the name's lines.
fn fit(name: &str) -> (f64, Vec<String>) {
    let fits = |size: &f64| {
        let lines = wrap(name, *size);
        lines.len() <= MAX_LINES && lines.iter().all(|line| is_narrow(line, *size))
    };

    let size = FONT_SIZES.into_iter().find(fits).unwrap_or(FONT_SIZES[FONT_SIZES.len() - 1]);
    (size, wrap(name, size))
}

/// Breaks a name into lines, only after a space, a hyphen or a Chinese comma.
fn wrap(name: &str, size: f64) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in name.split_inclusive([' ', '-', '、']) {
        match lines.last_mut() {
            Some(line) if is_narrow(&format!("{line}{word}"), size) => line.push_str(word),
            _ => lines.push(word.to_owned()),
        }
    }
    lines
}

fn is_narrow(line: &str, size: f64) -> bool {
    text_width(line.trim_end(), size) <= NAME_WIDTH
}

/// Scales an SVG into a box of the image.
fn placed(svg: &str, [x, y, width, height]: [u32; 4]) -> Result<String, Box<dyn Error>> {
    let (tag, content) = svg.split_once('>').ok_or("a picture is no SVG")?;
    let is_size = |word: &&str| word.starts_with("width=") || word.starts_with("height=");
    let tag: Vec<&str> = tag.split(' ').filter(|word| !is_size(word)).collect();

    let place = format!("x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\"");
    Ok(format!("{} {place}>{content}", tag.join(" ")))
}

fn render(content: &str) -> Result<Vec<u8>, Box<dyn Error>> {
    let (width, height) = SIZE;
    let svg = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {width} {height}\" width=\"{width}\" \
         height=\"{height}\" font-family=\"system-ui, sans-serif\">\
         <path fill=\"#ffffff\" d=\"M0 0H{width}V{height}H0z\"/>{content}</svg>"
    );
    Ok(rasterize(&svg, 1.0)?.png)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::fs;

    fn home_page() -> String {
        fs::read_to_string("../../www/index.html").expect("the home page is there")
    }

    #[test]
    fn name_is_broken_only_between_words() {
        assert_eq!(fit("Primary-backup").1, ["Primary-", "backup"]);
        assert_eq!(fit("两阶段提交").1.len(), 1);
    }

    #[test]
    fn every_class_of_a_tile_has_a_rule() {
        let page = home_page();
        let classes = page.split("class=\"t-").skip(1).filter_map(|rest| rest.split('"').next());
        for class in classes {
            assert!(TILE_STYLE.contains(&format!(".t-{class}")), "t-{class}");
        }
        assert!(tile("raft", &page, Language::English).is_some_and(|svg| svg.contains("t-ink")));
    }

    #[test]
    fn tile_shows_the_words_of_one_language() {
        let svg = tile("history", &home_page(), Language::Chinese).expect("it has a tile");
        assert!(svg.contains("<g lang=\"zh-Hans\">") && !svg.contains("lang=\"en\""));
    }

    #[test]
    fn algorithm_without_a_tile_shows_its_opening_without_verdict_or_caption() {
        let svg = picture("ben-or", &home_page(), Language::English).expect("it is drawn");
        let (_, drawing) = svg.split_once("</desc>").expect("it has a description");
        assert!(drawing.contains(">p0<"));
        assert!(!drawing.contains("Agreement") && !drawing.contains("Ben-Or"));
    }
}
