//! The options of a drawing: its axis, its colours and its clocks.

use serde::{Deserialize, Serialize};
use std::fmt;

/// Options for drawing a space-time diagram.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(default)]
pub struct FigureOptions {
    /// The horizontal axis.
    #[cfg_attr(test, ts(optional, as = "Option<_>"))]
    pub axis: DiagramAxis,
    /// Light or dark colours.
    #[cfg_attr(test, ts(optional, as = "Option<_>"))]
    pub shade: ColourTheme,
    /// True for a thumbnail, or for an animation in the layout for phones.
    #[cfg_attr(test, ts(optional, as = "Option<_>"))]
    pub small: bool,
    /// The clocks whose timestamps are shown at events.
    #[cfg_attr(test, ts(optional, as = "Option<_>"))]
    pub clocks: ShownClocks,
}

/// The logical clocks whose timestamps are shown at the events of a run. Written in a scenario URL
/// as `lamport.vector.hidden`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(default)]
pub struct ShownClocks {
    #[cfg_attr(test, ts(optional, as = "Option<_>"))]
    pub lamport: bool,
    #[cfg_attr(test, ts(optional, as = "Option<_>"))]
    pub vector: bool,
    #[cfg_attr(test, ts(optional, as = "Option<_>"))]
    pub hybrid: bool,
    /// True if the timestamps are hidden, so that the reader can work them out first.
    #[cfg_attr(test, ts(optional, as = "Option<_>"))]
    pub hidden: bool,
}

impl ShownClocks {
    /// The key of the scenario URL field that selects the shown clocks. User-written programs
    /// cannot have a setting of this name.
    pub const FIELD: &'static str = "event-clocks";

    /// Returns each flag with its name in scenario URLs.
    fn flags(&mut self) -> [(&'static str, &mut bool); 4] {
        [
            ("lamport", &mut self.lamport),
            ("vector", &mut self.vector),
            ("hybrid", &mut self.hybrid),
            ("hidden", &mut self.hidden),
        ]
    }

    /// True if any clock is shown.
    pub fn any(self) -> bool {
        self.lamport || self.vector || self.hybrid
    }

    /// Parses dot-separated flag names. Returns `None` if a name is unknown.
    pub fn read(text: &str) -> Option<Self> {
        let mut clocks = Self::default();
        for name in text.split('.').filter(|name| !name.is_empty()) {
            let part = clocks.flags().into_iter().find(|(known, _)| *known == name);
            *part?.1 = true;
        }
        Some(clocks)
    }
}

impl fmt::Display for ShownClocks {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut clocks = *self;
        let names = clocks.flags().into_iter().filter_map(|(name, is_on)| is_on.then_some(name));
        f.write_str(&names.collect::<Vec<_>>().join("."))
    }
}

/// The horizontal axis of a space-time diagram.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub enum DiagramAxis {
    /// Every step in order, in which every cause precedes its effect.
    Order,
    Lamport,
    Time,
    /// Only the events that matter, spaced by causality.
    #[default]
    Causal,
}

impl DiagramAxis {
    /// True if the axis has a place for every step.
    pub fn shows_all(self) -> bool {
        self != Self::Causal
    }
}

/// The colour theme of a drawing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub enum ColourTheme {
    #[default]
    Light,
    Dark,
}
