//! The embedded font, which draws all text.

use resvg::usvg::{Font, FontData, FontKey, FontResolver};

/// The font's file. It has a single weight, so emphasized text is also drawn larger.
const FILE: &[u8] = include_bytes!("font/letters.otf");

/// A resolver that answers every font family with the embedded font.
pub(crate) struct EmbeddedFont;

impl FontResolver for EmbeddedFont {
    fn select_font(&self, _: &Font) -> Option<FontKey> {
        Some(FontKey(0))
    }

    fn select_fallback(&self, _: char, _: &Font, _: &[FontKey]) -> Option<FontKey> {
        None
    }

    fn load(&self, _: FontKey) -> Option<FontData> {
        Some(FontData::new(FILE, 0))
    }
}
