//! What can be asked of a run.

use super::explore::{Assumed, Faults, Round, Sought};
use super::overlay::OverlayCommand;
use crate::words::Language;
use serde::{Deserialize, Serialize};
use std::fmt;

/// A command for what is open, as the page, the embed's script interface and the tests send it. Whatever can be done
/// with a mouse can be done with one of these.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub enum Command {
    /// Opens a link (a whole URL or its fragment) in place of what is open; an empty one is that of
    /// the gallery's first scenario.
    Open { link: String },
    /// Opens what can be read of a link that was cut off or changed, in place of what is open.
    Mend { link: String },
    /// Takes up to `steps` steps.
    Step { steps: u32 },
    /// Goes back by `steps` steps.
    Back { steps: u32 },
    /// Goes to a step, and extends the run if it is not that long yet.
    Seek {
        /// The step to go to.
        step: u32,
    },
    /// Intervenes here: `crash.0`, `drop.2-4`, `ask.1.propose.7`, ... as in a link; several with `;`
    /// between them are one gesture. `src/overlay/open/act.rs` has what can be done to an overlay.
    Act {
        /// The intervention, without its step.
        act: String,
    },
    /// Undoes the last gesture.
    Undo,
    /// Redoes the gesture that was undone last.
    Redo,
    /// Steps until a condition holds.
    Until {
        /// The condition to stop at.
        until: Until,
        /// The most steps that are taken: a longer search is asked for piece by piece, so that it
        /// can be shown and broken off.
        steps: u32,
    },
    /// Searches for a violation from here. Resumes a search for the same that was interrupted.
    Explore {
        #[serde(default)]
        #[cfg_attr(test, ts(optional, as = "Option<_>"))]
        sought: Sought,
        /// The fault budget.
        faults: Faults,
        /// How many more configurations are visited before the answer comes.
        more: u32,
    },
    /// Runs one round of a search that widens step by step, from here.
    Search {
        #[serde(default)]
        #[cfg_attr(test, ts(optional, as = "Option<_>"))]
        sought: Sought,
        round: Round,
    },
    /// Restricts later searches of the open run.
    Assume { assumed: Assumed },
    /// Asks how each protocol fares in a failure model: a row of a table, from 0.
    Fail { row: u32 },
    /// Asks for the valence of the run: the decision for each process that may be silent from now on.
    Foresee {
        /// True to look for a choice that keeps the run undecided.
        advise: bool,
    },
    /// Reruns from a step under random schedules, and counts violations of a property.
    Retry {
        /// The property's name in scripts.
        property: String,
        step: u32,
    },
    /// Moves the arrival of a message to another step. Earlier steps stay as they are, later ones are computed anew.
    Redeliver {
        message: String,
        /// The new step of its arrival.
        step: u32,
    },
    /// Has a process send a message to another. In a run by hand (`by_hand` of the view) it can be sent and arrive
    /// anywhere, and all other events stay in their order; in any other it is sent now, and arrives when it is due.
    Send {
        from: u32,
        to: u32,
        /// The step that sends it; any number beyond the last for the end of the run.
        sent: u32,
        /// The step in which it arrives, counted with the one that sends it.
        arrival: u32,
    },
    /// Asks which of these interventions are possible here, and why the others are not.
    Possible {
        /// The interventions, as `act` takes them.
        acts: Vec<String>,
    },
    /// Asks which of these conditions hold here: `agreement is violated`, `decided >= 3`, ...; the
    /// documentation of `src/session/condition.rs` has their grammar.
    Judge { conditions: Vec<String> },
    /// Asks how what is open stands to the task that a link sets.
    Attempt {
        /// The link, with its task.
        task: String,
    },
    /// Lists the conditions of the task that a link sets, and which of them hold. Runs no search.
    Checklist {
        /// The link, with its task.
        task: String,
    },
    /// Asks for the tasks of which what is open would be a solution.
    Pose {
        /// The step after which the task begins, or for an overlay the number of acts before it; null for the step
        /// before the first intervention.
        from: Option<u32>,
    },
    /// Asks for what the run shows if it goes on by itself; the run stays as it is.
    Outcome {
        /// The step up to which it goes on; null for its end.
        until: Option<u32>,
    },
    /// Asks for the differences between two branches.
    Compare {
        /// The number of the first branch.
        left: u32,
        /// The number of the second branch.
        right: u32,
    },
    /// Asks for the message counts up to the present step.
    Matrix,
    /// Asks for the story of a built-in run under its own protocol and under the one beside it.
    SideBySide,
    /// Asks for the tree of branches as text, to be stored.
    Keep,
    /// Opens a stored tree of branches, in place of what is open.
    Restore {
        /// The answer to `keep`.
        kept: String,
    },
    /// Switches to another branch of the tree.
    Branch { branch: u32 },
    /// Sets the note at the present step. An empty text removes it.
    Note { text: String },
    /// Starts a branch with another value of a parameter (`n`, `seed`, `bug`, `loss`, ...), from the start. Only
    /// `event-clocks`, the timestamps that stand at the events, changes nothing else.
    Set {
        /// The parameter's name in a link.
        parameter: String,
        value: String,
    },
    /// Sets the language.
    Speak { language: Language },
    /// Asks for the events of these steps.
    Events {
        from: u32,
        /// The step after the last.
        to: u32,
    },
    /// Asks for a run's space-time diagram up to its present step, as SVG text.
    Draw {
        /// The run; null for the open one.
        link: Option<String>,
        /// The last step to draw of a run that is given as a link; null for the one in the link.
        step: Option<u32>,
        /// How it is drawn.
        figure: Figure,
    },
    /// Asks for the link of this run at this step.
    Link {
        /// True for the packed form, which is shorter after many interventions; false for the readable one.
        packed: bool,
    },
    /// Asks for the run up to its present step, or a picture of the overlay, as a file.
    Export {
        /// The format of the file.
        format: Format,
        /// How a diagram in it is drawn.
        figure: Figure,
    },
    /// Opens what [`Format::Json`] wrote, or a link, in place of what is open.
    Import { text: String },
    /// Asks for the protocols and their scenarios.
    List,
    /// Asks for the present view again.
    Look,
    /// A command for the overlay that is open.
    Overlay(OverlayCommand),
    /// Changes the program of a visitor's own protocol: the same run with it, up to the same step. One that cannot be read
    /// changes nothing; its mistakes are the answer.
    Program { source: String },
}

/// The format of an exported file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub enum Format {
    /// All of it, to be imported again; `src/session/file.rs` has its form.
    Json,
    /// A line an event.
    Text,
    /// A sequence diagram of [Mermaid](https://mermaid.js.org/syntax/sequenceDiagram.html).
    Mermaid,
    /// A sequence diagram of [PlantUML](https://plantuml.com/sequence-diagram).
    Plantuml,
    Svg,
    /// The space-time diagram in pixels.
    Png,
    /// A page of its own that plays, without a server and without this program.
    Html,
    /// The operations of clients, in the form of Jepsen.
    Edn,
}

impl Format {
    pub const ALL: [Self; 8] = [
        Self::Html,
        Self::Svg,
        Self::Png,
        Self::Text,
        Self::Mermaid,
        Self::Plantuml,
        Self::Json,
        Self::Edn,
    ];

    /// Whether it is a picture, which there is of overlays too.
    pub fn is_picture(self) -> bool {
        matches!(self, Self::Svg | Self::Png)
    }

    /// Its name in scripts.
    pub fn name(self) -> &'static str {
        match self {
            Self::Json => "json",
            Self::Text => "text",
            Self::Mermaid => "mermaid",
            Self::Plantuml => "plantuml",
            Self::Svg => "svg",
            Self::Png => "png",
            Self::Html => "html",
            Self::Edn => "edn",
        }
    }

    /// What the names of such files end in.
    pub fn extension(self) -> &'static str {
        match self {
            Self::Json => "bivalent.json",
            Self::Text => "txt",
            Self::Mermaid => "mmd",
            Self::Plantuml => "puml",
            Self::Svg => "svg",
            Self::Png => "png",
            Self::Html => "html",
            Self::Edn => "edn",
        }
    }

    /// What such a file is, as the web writes it.
    pub fn media(self) -> &'static str {
        match self {
            Self::Json => "application/json",
            Self::Text | Self::Mermaid | Self::Plantuml | Self::Edn => "text/plain;charset=utf-8",
            Self::Svg => "image/svg+xml",
            Self::Png => "image/png",
            Self::Html => "text/html;charset=utf-8",
        }
    }
}

impl Command {
    /// Whether it opens something in place of what is open.
    pub fn opens(&self) -> bool {
        matches!(
            self,
            Self::Open { .. } | Self::Mend { .. } | Self::Restore { .. } | Self::Import { .. }
        )
    }

    /// Whether it takes the run elsewhere or changes it, instead of asking something about it.
    pub fn moves(&self) -> bool {
        !matches!(
            self,
            Self::Possible { .. }
                | Self::Explore { .. }
                | Self::Search { .. }
                | Self::Assume { .. }
                | Self::Foresee { .. }
                | Self::Fail { .. }
                | Self::Judge { .. }
                | Self::Attempt { .. }
                | Self::Checklist { .. }
                | Self::Pose { .. }
                | Self::Outcome { .. }
                | Self::Compare { .. }
                | Self::Matrix
                | Self::SideBySide
                | Self::Keep
                | Self::Speak { .. }
                | Self::Events { .. }
                | Self::Draw { .. }
                | Self::Link { .. }
                | Self::Export { .. }
                | Self::List
                | Self::Look
        )
    }
}

/// How a space-time diagram is drawn as a picture.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(default)]
pub struct Figure {
    /// The horizontal axis.
    #[cfg_attr(test, ts(optional, as = "Option<_>"))]
    pub axis: Axis,
    /// Light or dark colours.
    #[cfg_attr(test, ts(optional, as = "Option<_>"))]
    pub shade: Shade,
    /// True for a thumbnail, which has no words but names.
    #[cfg_attr(test, ts(optional, as = "Option<_>"))]
    pub small: bool,
    /// The clocks whose timestamps stand at the events.
    #[cfg_attr(test, ts(optional, as = "Option<_>"))]
    pub clocks: Clocks,
}

/// Logical clocks that can be read at the events of any run. In a link: `lamport.vector.hidden`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(default)]
pub struct Clocks {
    #[cfg_attr(test, ts(optional, as = "Option<_>"))]
    pub lamport: bool,
    #[cfg_attr(test, ts(optional, as = "Option<_>"))]
    pub vector: bool,
    #[cfg_attr(test, ts(optional, as = "Option<_>"))]
    pub hybrid: bool,
    /// True if the timestamps are hidden, to be worked out first.
    #[cfg_attr(test, ts(optional, as = "Option<_>"))]
    pub hidden: bool,
}

impl Clocks {
    /// The name in links of the field that says which clocks are shown. No program of a visitor can have a setting of
    /// that name.
    pub const FIELD: &'static str = "event-clocks";

    /// Each part by its name in links.
    fn parts(&mut self) -> [(&'static str, &mut bool); 4] {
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

    /// The clocks of these names, with dots between them; `None` if there is another name.
    pub fn read(text: &str) -> Option<Self> {
        let mut clocks = Self::default();
        for name in text.split('.').filter(|name| !name.is_empty()) {
            let part = clocks.parts().into_iter().find(|(known, _)| *known == name);
            *part?.1 = true;
        }
        Some(clocks)
    }
}

impl fmt::Display for Clocks {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut clocks = *self;
        let names = clocks.parts().into_iter().filter_map(|(name, is_on)| is_on.then_some(name));
        f.write_str(&names.collect::<Vec<_>>().join("."))
    }
}

/// The horizontal axis of a space-time diagram.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub enum Axis {
    /// The order of the steps, in which every cause stands before its effect.
    #[default]
    Order,
    Lamport,
    Time,
}

/// Light or dark drawing colours.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub enum Shade {
    #[default]
    Light,
    Dark,
}

/// The condition at which stepping stops.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub enum Until {
    Decision,
    /// A property is violated that was not.
    Violation,
    /// A message of a kind arrives.
    Message {
        /// The kind, as in code: `prepare`.
        kind: String,
    },
    /// A labelled value of a process changes.
    Field {
        process: u32,
        /// The value's label, in the words of the language spoken.
        field: String,
        /// The value to wait for; null for any change.
        value: Option<String>,
    },
}

/// A command with a number, by which its answer is known.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Request {
    /// The number; answers bear the same.
    pub id: u32,
    pub command: Command,
    /// The first step whose event the sender lacks: the response to a command that shows a run then
    /// brings the events that are missing. `None` if the sender wants no events.
    pub lacks: Option<u32>,
}
