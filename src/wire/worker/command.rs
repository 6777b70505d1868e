//! Commands that the page sends to the engine.

use super::export_format::ExportFormat;
use super::figure_options::{ColourTheme, FigureOptions};
use super::moves::{Move, MoveRules};
use crate::link::what_if::WhatIfCommand;
use crate::overlays::overlay::OverlayCommand;
use crate::search::explore::{Counterexample, SearchAssumptions, SearchRound, SearchTarget};
use crate::words::Language;
use serde::{Deserialize, Serialize};

/// A command for the open session: a protocol run, an overlay network or a history of operations.
/// It is sent by the page, a script of an embedding page or a test. Every action of the user
/// interface has a command.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub enum Command {
    /// Opens a scenario URL or its fragment, replacing the open session. An empty text opens the
    /// gallery's first scenario.
    Open { link: String },
    /// Opens a link like `open`. If it is truncated or damaged, opens its readable part with a warning.
    #[serde(rename = "mend")]
    OpenLeniently { link: String },
    /// Takes up to `steps` steps.
    Step { steps: u32 },
    /// Goes back by `steps` steps.
    Back { steps: u32 },
    /// Goes to a step, extending the run if necessary.
    Seek {
        /// The step to go to.
        step: u32,
    },
    /// Keeps the chart of PBFT's phases on a sequence number, until the user changes the run.
    Follow {
        /// The sequence number; null for the one that the run's story is about.
        sequence: Option<u32>,
    },
    /// Applies a user action, such as an injected fault, at the current step. It is written as in a
    /// scenario URL: `crash.0`, `drop.2-4`, `ask.1.propose.7`, ... Several, separated by `;`, are
    /// undone together. For overlay networks see `src/overlay/open/action.rs`.
    Act {
        /// The action to apply, such as `crash.0`, without a step number.
        act: String,
    },
    /// Undoes the user's last action, or group of actions.
    Undo,
    /// Redoes the last undone action, or group of actions.
    Redo,
    /// Steps until a condition holds.
    Until {
        /// The condition to stop at.
        until: StopCondition,
        /// The maximum number of steps. Callers split a longer run into several commands, so that
        /// they can show progress and cancel.
        steps: u32,
    },
    /// Runs one bounded search for a counterexample, exhaustive or randomized, from the current
    /// step.
    Search {
        #[serde(default)]
        #[cfg_attr(test, ts(optional, as = "Option<_>"))]
        #[serde(rename = "sought")]
        target: SearchTarget,
        round: SearchRound,
    },
    /// Sets the assumptions that restrict later searches of the open run.
    Assume { assumed: SearchAssumptions },
    /// Returns the systems in which the app looks for a counterexample from the current step.
    PlanSearch,
    /// Continues a counterexample from the current step until a main property fails, and finds its
    /// cause. The run is unchanged.
    Refine { finding: Box<Counterexample> },
    /// Returns the cause of a program's failure at a step. The run is unchanged.
    FindCause { step: u32 },
    /// Opens another run of the same protocol as a new branch, so that `undo` returns from it.
    Fork { link: String },
    /// Returns the graph of configurations at the current step. Its searches continue with each
    /// request, until the answer says that they have finished.
    Graph {
        /// The approximate number of further states to visit.
        more: u32,
    },
    /// Moves the arrival of a message to another step. Earlier steps stay as they are, later ones are computed anew.
    /// In a manual run, all other events keep their order instead.
    Redeliver {
        message: String,
        /// The step at which the message should now arrive.
        step: u32,
    },
    /// Makes one process send a message to another. In a manual run (`by_hand` or
    /// `screen.keeps_drawing` in the view) it can be sent and delivered at any step, and all other
    /// events keep their order. In other runs it is sent now and arrives when it is due. In a manual
    /// run, `from` equal to `to` inserts an internal event at step `sent`, if the protocol has such
    /// events.
    Send {
        from: u32,
        to: u32,
        /// The step that sends the message. Any number beyond the last step means the end of the
        /// run.
        sent: u32,
        /// The step in which the message arrives, numbered after the sending step is inserted.
        arrival: u32,
    },
    /// Checks which of the given user actions are possible at the current step, and why the others
    /// are not.
    #[serde(rename = "possible")]
    CheckActions {
        /// The actions to check, such as `crash.0`, in the syntax of the `act` command.
        acts: Vec<String>,
    },
    /// Evaluates conditions at the current step: `agreement is violated`, `decided >= 3`, ... The
    /// grammar is documented in `docs/conditions.md`.
    Judge { conditions: Vec<String> },
    /// Grades the open session against the exercise task encoded in a URL.
    #[serde(rename = "attempt")]
    GradeTask {
        /// The URL that encodes the task.
        task: String,
    },
    /// Lists the conditions of the exercise task encoded in a URL, and which of them hold. Does not
    /// run the model checker.
    Checklist {
        /// The URL that encodes the task.
        task: String,
    },
    /// Returns the tasks that the open session would solve, to help an author write one.
    #[serde(rename = "pose")]
    SuggestTasks {
        /// The step after which the task begins; for an overlay network, the number of user actions
        /// before it. Null means the step before the first user action.
        from: Option<u32>,
    },
    /// Returns how the run ends if it continues without further user actions. The open run is
    /// unchanged.
    Outcome {
        /// The step to continue to; null for the end of the run.
        until: Option<u32>,
    },
    /// Returns the message counts up to the current step.
    Matrix,
    /// Returns the open built-in scenario as run by its own protocol and by a second protocol, for
    /// comparison.
    SideBySide,
    /// Serializes the tree of branches, so that the caller can save it.
    #[serde(rename = "keep")]
    Save,
    /// Opens a saved tree of branches, replacing the open session.
    Restore {
        /// The serialized tree of branches, as returned by the `keep` command.
        #[serde(rename = "kept")]
        saved: String,
    },
    /// Switches to another branch of the tree.
    Branch { branch: u32 },
    /// Sets the note at the current step. An empty text removes it.
    Note { text: String },
    /// Restarts the run in a new branch with another value of a parameter (`n`, `seed`, `bug`,
    /// `loss`, ...). The exception is `event-clocks`, which only selects the timestamps shown at
    /// events.
    Set {
        /// The parameter's key in a scenario URL, such as `seed`.
        parameter: String,
        value: String,
    },
    /// Sets the language.
    #[serde(rename = "speak")]
    SetLanguage { language: Language },
    /// Returns the events of a range of steps.
    Events {
        from: u32,
        /// The end of the range, exclusive.
        to: u32,
    },
    /// Returns a run's space-time diagram up to its current step, as SVG text.
    Draw {
        /// The scenario URL of the run to draw; null for the open run.
        link: Option<String>,
        /// The last step to draw, if `link` is given; null for the step that the URL names.
        step: Option<u32>,
        /// The drawing options.
        figure: FigureOptions,
    },
    /// Returns the scenario URL fragment that reopens this run at the current step.
    Link {
        /// True for the compressed form of the URL, which is shorter after many user actions; false
        /// for the readable form.
        packed: bool,
    },
    /// Exports the run up to the current step, or a picture of the overlay network, as a file.
    Export {
        /// The format of the file.
        format: ExportFormat,
        /// The drawing options, if the file contains a diagram.
        figure: FigureOptions,
    },
    /// Records the figure in the link of the open session, and returns the files to publish.
    Figure {
        /// The colours of the still picture.
        shade: ColourTheme,
        /// The language of the files.
        language: Language,
        /// The step to preview; null for the step of the still picture.
        step: Option<u32>,
    },
    /// Draws a poster for each caption of the figure in the link of the open session.
    Slides { figure: FigureOptions },
    /// Opens a [`ExportFormat::Json`] export or a scenario URL, replacing the open session.
    Import { text: String },
    /// Returns the protocols and their scenarios.
    List,
    /// Returns the view of the open session without changing it.
    #[serde(rename = "look")]
    View,
    /// A command for the open peer-to-peer overlay network.
    Overlay(OverlayCommand),
    /// Replaces the source of a user-written protocol and replays the run up to the current step.
    /// If the source has errors, nothing changes and the answer lists the diagnostics.
    Program { source: String },
    /// Applies user actions like `act`, but keeps the run's later scripted faults where they remain
    /// possible.
    Intervene { act: String },
    /// Answers a `link`, `export` or `figure` command as if the run were at another step. The open
    /// run is unchanged.
    At { step: u32, query: Box<Command> },
    /// A command about alternatives to the open run or history.
    WhatIf(WhatIfCommand),
    /// Acts as the page's gestures and buttons do: discards the future of a built-in scenario, and
    /// may give a service another request. The run stays at the action, and one `undo` reverts it all.
    Perform {
        action: Move,
        /// JSON may have `rewinds` instead: true for free play, and false for the workbench.
        #[serde(alias = "rewinds", deserialize_with = "MoveRules::deserialize_or_flag")]
        rules: MoveRules,
    },
    /// Returns the title, captions, view and poster of the run at `link`. The open run is unchanged.
    Story {
        link: String,
        /// The last step; null to go on to the outcome.
        end: Option<u32>,
    },
    /// Opens a challenge, replacing the open session. Views then say whether the run meets it. An
    /// edit that the challenge does not offer is refused, until `fork` or `open` leaves it.
    Challenge {
        /// The name of the algorithm, or `home`.
        ladder: String,
        /// The challenge's position in the ladder, from 0.
        index: u32,
        /// The link of an attempt. Without one, the challenge opens at its start.
        link: Option<String>,
    },
    /// Starts the open challenge again, and makes the moves of its solution.
    Solve,
    /// Starts to check the text of a block as the editor does, and returns its errors. The open
    /// session is unchanged.
    CheckText { text: String },
    /// Runs the next stage of that check: the search, and then one search for each fix.
    CheckFurther,
    /// Goes to the next step that uses one of the algorithm's rules, or else to the first. The answer
    /// says whether there is one.
    SeekRule { key: String },
    /// Restarts the run like `set`, with several parameters in one branch.
    #[serde(rename_all = "camelCase")]
    Switch {
        /// The parameters and their values.
        settings: Vec<(String, String)>,
        /// True if they restore a rule. Views then have the `difference` from the run without it.
        is_on: bool,
    },
}

impl Command {
    /// True if the command replaces the open session.
    pub fn opens(&self) -> bool {
        matches!(
            self,
            Self::Open { .. }
                | Self::OpenLeniently { .. }
                | Self::Restore { .. }
                | Self::Import { .. }
                | Self::Challenge { .. }
        )
    }

    /// True if the command changes what happens in the run or the history. Playback, notes, undo and
    /// redo do not count.
    pub fn edits(&self) -> bool {
        matches!(
            self,
            Self::Act { .. }
                | Self::Intervene { .. }
                | Self::Perform { .. }
                | Self::Redeliver { .. }
                | Self::Send { .. }
                | Self::Set { .. }
                | Self::Switch { .. }
                | Self::Program { .. }
                | Self::Branch { .. }
                | Self::WhatIf(WhatIfCommand::Rewind { .. })
        )
    }

    /// True if the command changes the run or its current step; false for queries.
    pub fn moves(&self) -> bool {
        !matches!(
            self,
            Self::CheckActions { .. }
                | Self::Search { .. }
                | Self::Assume { .. }
                | Self::PlanSearch
                | Self::Refine { .. }
                | Self::FindCause { .. }
                | Self::Graph { .. }
                | Self::Judge { .. }
                | Self::GradeTask { .. }
                | Self::Checklist { .. }
                | Self::SuggestTasks { .. }
                | Self::Outcome { .. }
                | Self::Matrix
                | Self::SideBySide
                | Self::Save
                | Self::SetLanguage { .. }
                | Self::Events { .. }
                | Self::Draw { .. }
                | Self::Link { .. }
                | Self::Export { .. }
                | Self::Figure { .. }
                | Self::Slides { .. }
                | Self::At { .. }
                | Self::Story { .. }
                | Self::WhatIf(
                    WhatIfCommand::List { .. }
                        | WhatIfCommand::Invite { .. }
                        | WhatIfCommand::Record { .. }
                )
                | Self::CheckText { .. }
                | Self::CheckFurther
                | Self::List
                | Self::View
        )
    }
}

/// The condition at which stepping stops.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub enum StopCondition {
    Decision,
    /// A property becomes violated.
    Violation,
    /// A message of the given kind arrives.
    Message {
        /// The identifier of the message kind, such as `prepare`.
        kind: String,
    },
    /// A field of a process's state changes.
    Field {
        process: u32,
        /// The field's label, in the current language.
        field: String,
        /// The value to wait for; null for any change.
        value: Option<String>,
    },
}

/// A command with an ID that identifies its response.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Request {
    /// The ID, which the response repeats.
    pub id: u32,
    pub command: Command,
    /// The first step whose event the sender does not have. If the command returns a view of a run,
    /// the response includes the missing events. `None` requests no events.
    pub events_from: Option<u32>,
}
