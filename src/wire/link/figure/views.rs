//! The pictures that a figure can show, and their names in links.

use super::{MAX_TITLE_CHARS, decode};
use crate::presentation::ViewKind;
use crate::words::{Language, Phrase};
use crate::{RunView, phrase, say};

/// With more processes than this, a network needs the whole width of an article.
const MAX_PROCESSES_BESIDE: usize = 7;

/// The views that a figure can show, with their names in links.
const VIEWS: [(ViewKind, &str); 12] = [
    (ViewKind::Network, "stage"),
    (ViewKind::Diagram, "diagram"),
    (ViewKind::Log, "logs"),
    (ViewKind::Game, "game"),
    (ViewKind::History, "history"),
    (ViewKind::Route, "route"),
    (ViewKind::Program, "code"),
    (ViewKind::Quorums, "quorums"),
    (ViewKind::Grid, "grid"),
    (ViewKind::Phases, "phases"),
    (ViewKind::Inspector, "tables"),
    (ViewKind::Curve, "plot"),
];

/// The page's names for views, where they differ from those in links.
const VIEW_ALIASES: [(ViewKind, &str); 4] = [
    (ViewKind::Network, "network"),
    (ViewKind::Log, "log"),
    (ViewKind::Program, "program"),
    (ViewKind::Game, "configurations"),
];

impl ViewKind {
    /// Returns the view's name in links, which is empty if no figure can show it.
    pub fn name(self) -> &'static str {
        VIEWS.iter().find(|(view, _)| *view == self).map_or("", |(_, name)| name)
    }

    /// Returns the view's title in a figure, which shows only the routing tables of the inspector.
    pub fn figure_title(self) -> Phrase {
        match self {
            Self::Inspector => phrase!("Routing table", "路由表"),
            Self::Curve => phrase!("Plot", "统计图"),
            _ => self.title(),
        }
    }

    /// True if a figure of this run can show the view.
    pub fn is_available(self, run: &RunView) -> bool {
        match self {
            Self::Network | Self::Diagram => true,
            Self::Log => run.log.is_some(),
            Self::Game | Self::Phases => run.opens.0 == self,
            Self::History => run.properties.iter().any(|property| property.history.is_some()),
            Self::Program => run.program.is_some(),
            Self::Curve => run.curve.is_some(),
            Self::Grid => run.grid.is_some(),
            Self::Quorums => run.tolerated.is_some(),
            Self::Inspector | Self::Route => run.overlay.is_some(),
            _ => false,
        }
    }

    /// Returns the view in which a reader acts on an embedded run, if its author chose none. A
    /// recorded figure has that of its [`Story`](crate::Story).
    pub fn default_for(run: &RunView) -> Self {
        match run.opens.0 {
            _ if Self::Game.is_available(run) => Self::Game,
            _ if run.protocol == "raft" => Self::Log,
            // Existing figure links of these protocols mean the network.
            _ if ["commit", "register", "primary-backup", "memory"].contains(&&*run.protocol) => {
                Self::Network
            }
            Self::Diagram | Self::Phases => Self::Diagram,
            Self::Program if run.program.is_some() => Self::Program,
            _ => Self::Network,
        }
    }
}

/// The one or two pictures of a figure.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct FigureViews {
    pub first: ViewKind,
    pub second: Option<ViewKind>,
}

impl From<ViewKind> for FigureViews {
    fn from(first: ViewKind) -> Self {
        Self { first, second: None }
    }
}

impl FigureViews {
    /// Returns the first two of `pictures` that a figure of the run can show.
    pub fn among(pictures: &[ViewKind], run: &RunView) -> Option<Self> {
        let mut shown = pictures.iter().copied().filter(|view| view.is_available(run));
        Some(Self { first: shown.next()?, second: shown.next() })
    }

    /// True for a network and a table that share the width of an article. Other pairs are stacked.
    pub fn are_side_by_side(self, run: &RunView) -> bool {
        use ViewKind::{Grid, Inspector, Log, Network, Route};
        let has_table = self.iter().any(|view| matches!(view, Log | Grid | Inspector | Route));
        let has_room = run.overlay.is_some() || run.processes.len() <= MAX_PROCESSES_BESIDE;
        self.contains(Network) && has_table && has_room
    }

    pub fn contains(self, view: ViewKind) -> bool {
        self.first == view || self.second == Some(view)
    }

    pub fn iter(self) -> impl Iterator<Item = ViewKind> {
        [self.first].into_iter().chain(self.second)
    }

    pub fn title(self, language: Language) -> String {
        let first = self.first.figure_title().say(language);
        match self.second.map(|view| view.figure_title().say(language).to_lowercase()) {
            Some(second) => say!(language, "{first} and {second}", "{first}和{second}"),
            None => first.to_owned(),
        }
    }

    /// Parses the value of `fig-view`.
    pub fn parse(text: &str) -> Option<Self> {
        let named = |name: &str| {
            let mut known = VIEWS.iter().chain(&VIEW_ALIASES);
            known.find(|(_, known)| known.eq_ignore_ascii_case(name.trim())).map(|(view, _)| *view)
        };
        let text = decode(text, MAX_TITLE_CHARS)?;
        let Some((first, second)) = text.split_once([',', '+']) else {
            return named(&text).map(Self::from);
        };
        let (first, second) = (named(first)?, named(second)?);
        (first != second).then_some(Self { first, second: Some(second) })
    }

    pub(super) fn write(self) -> String {
        self.iter().map(ViewKind::name).collect::<Vec<_>>().join(",")
    }
}
