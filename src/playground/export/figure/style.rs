//! The colours and styles that all renderings of a figure share.

use bivalent_draw::{PALETTE, PaletteColour, VALUE_COLOURS};
use bivalent_wire::ColourTheme;

pub use bivalent_draw::SCENE_STYLES;

/// The colours needed besides those of the diagram: (name, light theme, dark theme).
const EXTRA_COLOURS: [(&str, &str, &str); 3] = [
    ("line", "#8a867c", "#858a93"),
    ("pending", "#5a5852", "#b5b2aa"),
    ("sheet", "#ffffff", "#1c1f23"),
];

/// Returns the CSS custom properties for a theme.
pub fn colours(theme: ColourTheme) -> String {
    let inks = PALETTE.iter().map(|(ink, name, ..)| (*name, PaletteColour::hex(*ink, theme)));
    let more = EXTRA_COLOURS
        .iter()
        .map(|(name, day, night)| (*name, if theme == ColourTheme::Light { *day } else { *night }));
    let all: String =
        inks.chain(more).map(|(name, colour)| format!("--{name}:{colour};")).collect();
    let values = VALUE_COLOURS
        .iter()
        .enumerate()
        .map(|(value, (ground, on))| format!(".value-{value}{{--value:{ground};--on-value:{on}}}"));
    let values: String = values.collect();
    format!(":root{{color-scheme:{};{all}}}{values}\n", scheme(theme))
}

fn scheme(theme: ColourTheme) -> &'static str {
    if theme == ColourTheme::Light { "light" } else { "dark" }
}
