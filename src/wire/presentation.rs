//! Hints on how to present a protocol: the views that open first, and the labels of its actions.

use crate::words::Phrase;
use crate::{RunView, phrase};
use serde::{Deserialize, Serialize};

/// A view of a run: a tab of the page, or the picture of a figure.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum ViewKind {
    /// The processes and the messages in flight.
    #[default]
    Network,
    /// The space-time diagram.
    Diagram,
    /// A quantity plotted over time.
    Curve,
    /// The source of a user-written protocol.
    Program,
    /// The replicated log.
    Log,
    /// A table of the state of all processes.
    Processes,
    /// The clients' operations.
    History,
    Inspector,
    Events,
    /// The events that can happen next.
    Pending,
    /// Message counts by sender and receiver.
    Matrix,
    /// The reference of the language of programs.
    Reference,
    /// The graph of configurations, coloured by valency.
    Game,
    /// The latest lookup or membership event of an overlay.
    Route,
    /// The processes by ballots, rounds or the like.
    Grid,
    /// One sequence number of PBFT across all views, with a column per phase.
    Phases,
    /// Two overlapping quorums.
    Quorums,
}

impl ViewKind {
    /// True if the page offers this view for a run.
    pub fn has_tab(self, run: &RunView) -> bool {
        match self {
            Self::Program | Self::Reference => run.program.is_some(),
            Self::Curve => run.curve.is_some(),
            Self::Log => run.log.is_some(),
            Self::Grid => run.grid.is_some(),
            Self::Quorums => run.tolerated.is_some(),
            Self::History => run.has_history,
            Self::Processes | Self::Pending if run.trace.is_some() => false,
            Self::Processes => run.log.as_ref().is_none_or(|log| log.is_list) && !run.by_hand,
            Self::Game | Self::Phases => run.opens.0 == self,
            Self::Route => run.opens.1 == Self::Route,
            _ => true,
        }
    }

    pub const fn title(self) -> Phrase {
        match self {
            Self::Network => phrase!("Network", "网络"),
            Self::Diagram => phrase!("Diagram", "时空图"),
            Self::Curve => phrase!("Skew", "时钟偏差"),
            Self::Program => phrase!("Program", "程序"),
            Self::Log => phrase!("Log", "日志"),
            Self::Processes => phrase!("Processes", "进程"),
            Self::History => phrase!("History", "操作历史"),
            Self::Inspector => phrase!("Inspector", "详情"),
            Self::Events => phrase!("Events", "事件"),
            Self::Pending => phrase!("Next", "待处理"),
            Self::Matrix => phrase!("Messages", "消息"),
            Self::Reference => phrase!("Reference", "语言参考"),
            Self::Game => phrase!("Configurations", "格局图"),
            Self::Route => phrase!("Route", "路由"),
            Self::Grid => phrase!("Grid", "表格"),
            Self::Phases => phrase!("Phases", "阶段图"),
            Self::Quorums => phrase!("Quorums", "法定人数"),
        }
    }
}

/// A protocol's presentation hints.
#[derive(Clone, Copy, Debug)]
pub struct Presentation {
    /// The views that open in the first and the second pane.
    pub opens: (ViewKind, ViewKind),
    /// True if the page offers the history of the clients' operations.
    pub has_history: bool,
    /// The protocol's word for its leader, if it has one.
    pub leader: Option<Phrase>,
    /// The properties that the status line always names, if the first ones are not the main ones.
    pub main_properties: &'static [&'static str],
    /// An explanation of each Byzantine behaviour, by name, the most instructive first.
    pub behaviours: &'static [(&'static str, Phrase)],
    /// The template for [`QuorumSystem::attack_link`](crate::QuorumSystem::attack_link).
    pub quorum_attack: Option<&'static str>,
}

impl Presentation {
    /// The network beside the state of all processes.
    pub const DEFAULT: Self = Self::new(ViewKind::Network, ViewKind::Processes);

    pub const fn new(first: ViewKind, second: ViewKind) -> Self {
        Self {
            opens: (first, second),
            has_history: false,
            leader: None,
            main_properties: &[],
            behaviours: &[],
            quorum_attack: None,
        }
    }

    /// True if the protocol orders requests in the phases of PBFT.
    pub fn has_phases(&self) -> bool {
        self.opens.0 == ViewKind::Phases
    }

    pub const fn with_quorum_attack(self, template: &'static str) -> Self {
        Self { quorum_attack: Some(template), ..self }
    }

    pub const fn with_history(self) -> Self {
        Self { has_history: true, ..self }
    }

    pub const fn with_main_properties(self, main_properties: &'static [&'static str]) -> Self {
        Self { main_properties, ..self }
    }

    pub const fn with_behaviours(self, behaviours: &'static [(&'static str, Phrase)]) -> Self {
        Self { behaviours, ..self }
    }

    pub const fn with_leader(self, leader: Phrase) -> Self {
        Self { leader: Some(leader), ..self }
    }
}

/// The protocol-specific parts of the row of actions.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ActionHints {
    /// The label of the button that sends a request; null if the processes accept none.
    pub request: Option<String>,
    /// The protocol's word for its leader, such as `primary`; null if it has none.
    pub leader: Option<String>,
    /// The Byzantine behaviours, the most instructive first: (identifier, explanation).
    #[serde(default)]
    pub behaviours: Vec<(String, String)>,
}
