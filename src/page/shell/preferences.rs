//! Reads the preferred language and theme, and applies them to the document.

use crate::platform::theme::Theme;
use crate::platform::{browser, location, storage};
use crate::texts;
use bivalent_wire::words::Language;

/// Returns the language from the URL, the saved preference or the browser, in that order.
pub fn preferred_language() -> Language {
    let asked =
        location::query_parameter("lang").or_else(|| storage::load_local("bivalent.language"));
    let asked = asked.into_iter().chain(browser::languages());
    asked.filter_map(|name| texts::parse_language_tag(&name)).next().unwrap_or_default()
}

pub fn preferred_theme() -> Theme {
    storage::load_local("bivalent.theme").map_or(Theme::System, |name| Theme::from_name(&name))
}

/// Sets the `lang` and `data-theme` attributes of the root element.
pub fn apply_preferences(language: Language, theme: Theme) {
    if let Some(root) = browser::root_element() {
        // Both attributes can always be set.
        let _ = root.set_attribute("lang", language.tag());
        let _ = root.set_attribute("data-theme", theme.name());
    }
}
