//! The start of a search: a link, and the property that `--property` selects.

use bivalent_playground::{Link, OpenError, Session, open_at_link_step};
use bivalent_wire::property::{PROGRESS, TERMINATION, is_assumption};
use bivalent_wire::words::{Language, one_of};
use bivalent_wire::{SearchAssumptions, say};
use std::error::Error;

/// The names that all select a protocol's main liveness property.
const LIVENESS_NAMES: [&str; 3] = [TERMINATION, PROGRESS, "liveness"];

#[derive(Clone)]
pub struct SearchStart {
    pub link: Link,
    /// The index of the only property to check.
    pub property: Option<u32>,
}

impl SearchStart {
    /// Reads a link, and finds a property by its name or title.
    pub fn new(
        link: &str,
        property: Option<&str>,
        language: Language,
    ) -> Result<Self, Box<dyn Error>> {
        let start = Self { link: Link::read(link)?, property: None };
        let Some(text) = property else { return Ok(start) };
        let normalize = |text: &str| text.trim().to_lowercase().replace([' ', '_'], "-");
        let (wanted, properties) = (normalize(text), start.open()?.view(language).properties);
        let all = || (0..).zip(&properties).filter(|(_, it)| !is_assumption(&it.name));
        let is_liveness = |name: &str| LIVENESS_NAMES.contains(&name);
        let found = (all().find(|(_, it)| normalize(&it.name) == wanted))
            .or_else(|| all().find(|(_, it)| normalize(&it.title) == wanted))
            .or_else(|| all().find(|(_, it)| is_liveness(&wanted) && is_liveness(&it.name)));
        let (index, _) =
            found.ok_or_else(|| match one_of(language, all().map(|(_, it)| &it.name)) {
                known if known.is_empty() => say!(
                    language,
                    "--property: this run has no property",
                    "--property：这次运行没有任何性质"
                ),
                known => say!(
                    language,
                    "--property: this run has no property `{text}`; expected {known}",
                    "--property：这次运行没有性质 `{text}`；应为 {known}"
                ),
            })?;
        Ok(Self { property: Some(index), ..start })
    }

    pub fn open(&self) -> Result<Box<Session>, OpenError> {
        let mut run = open_at_link_step(self.link.clone())?;
        run.assume(SearchAssumptions { property: self.property, ..SearchAssumptions::default() });
        run.explained_property = self.property;
        Ok(run)
    }
}
