//! The view of a run at one step: plain data, with texts in one language.

use super::branches::{BranchView, CounterpartRun, StepNote};
use super::challenge::ChallengeView;
use super::curve::TimeSeriesView;
use super::ends::RunEnds;
use super::grid::GridView;
use super::history::OperationView;
use super::outcome::Outcome;
use super::phases::PhaseChart;
use super::process::{LossView, MessageView, ProcessView};
use super::replicated_log::{ReplicatedLogView, SummaryView};
use super::screen::ScreenView;
use super::script::ScriptView;
use super::settings::{InputView, ParameterView, ProgramView};
use super::status::PropertyStatus;
use super::trace::{TraceCounts, TraceOutline};
use super::value_bands::ValueBands;
use crate::overlays::identifiers::IdSpaceView;
use crate::presentation::{ActionHints, ViewKind};
use crate::say;
use crate::words::Language;
use crate::worker::figure_options::ShownClocks;
use serde::{Deserialize, Serialize};

/// The state of a run at one step, as the page displays it.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct RunView {
    /// The protocol's identifier in URLs.
    pub protocol: String,
    /// The protocol's display name.
    #[serde(default)]
    pub algorithm: String,
    /// The views that open in the first and the second pane.
    #[serde(default)]
    pub opens: (ViewKind, ViewKind),
    /// The protocol-specific parts of the row of actions.
    #[serde(default)]
    pub actions: ActionHints,
    /// The name of the lesson about this protocol.
    pub lesson: Option<String>,
    /// The run's display name.
    pub title: String,
    /// A description of the scenario.
    pub about: String,
    /// The same scenario under another protocol.
    pub beside: Option<CounterpartRun>,
    /// The injected bugs that are enabled.
    pub broken_rules: Vec<InjectedBug>,
    /// The built-in scenario that the run started from.
    pub scenario: Option<String>,
    /// The program, if the protocol is user-written.
    pub program: Option<ProgramView>,
    /// The step that is shown.
    pub step: u32,
    /// The number of steps simulated so far on this branch. The run may go on.
    pub steps: u32,
    /// The step at which the scenario URL asked to open the run.
    pub target: u32,
    /// The steps at which the shared run and the timeline end.
    #[serde(default)]
    pub ends: RunEnds,
    /// Virtual time at this step, in microseconds.
    pub now: u64,
    /// The next step, if there is one.
    pub coming: Option<NextStep>,
    /// True if events happen in the order of their due times. In an asynchronous schedule any
    /// waiting event may be next.
    pub timed: bool,
    /// True if nothing more happens without a user action.
    pub quiescent: bool,
    /// A digest of everything up to this step, 16 hexadecimal digits.
    pub digest: String,
    /// The properties with their verdicts.
    #[serde(rename = "lanes")]
    pub properties: Vec<PropertyStatus>,
    /// The names of up to three properties that are always shown.
    #[serde(default)]
    pub main_properties: Vec<String>,
    /// The name of the property to report, if any is violated or has become impossible.
    #[serde(default)]
    pub failed_property: Option<String>,
    /// The processes by number.
    pub processes: Vec<ProcessView>,
    /// The messages in transit. Of very many, only the next to arrive and those that are held.
    pub messages: Vec<MessageView>,
    /// The number of messages in transit, including unlisted ones.
    #[serde(rename = "under_way")]
    pub in_flight: u32,
    /// The IDs of the messages in transit that a scripted run never delivers.
    #[serde(default)]
    pub undelivered: Vec<String>,
    /// The kinds of message and the processes, such as `p4`, that the run's figure leaves out.
    #[serde(default)]
    pub hidden: Vec<String>,
    /// The network links that have recently lost messages, the latest first.
    #[serde(default)]
    pub losses: Vec<LossView>,
    /// The lag that makes a process slower than the protocol's timeouts, in milliseconds; 0 if
    /// latencies have no effect on the run.
    #[serde(default)]
    pub edge_lag: u32,
    /// The network links that the protocol uses, as (from, to); empty if each process sends to all
    /// others.
    pub topology: Vec<(u32, u32)>,
    /// The network links that are cut, as (from, to).
    pub cuts: Vec<(u32, u32)>,
    /// The default fault rates and extra delay of a network link.
    pub quality: LinkQualityView,
    /// The network links that have their own fault rates or delay.
    pub links: Vec<NetworkLinkView>,
    /// True for a manual run: nothing happens by itself, so the user can draw messages anywhere in
    /// it.
    pub by_hand: bool,
    /// The clocks whose timestamps are shown at events.
    pub clocks: ShownClocks,
    /// The minimum latency of a network link, in microseconds.
    pub base: u64,
    /// The latency per unit of distance, in microseconds.
    pub per_unit: u64,
    /// The maximum random latency, in milliseconds.
    pub jitter: u32,
    /// True if network links deliver messages in the order sent.
    pub fifo: bool,
    /// A one-sentence description of this step.
    pub happened: String,
    /// The keys of the algorithm's rules that this step uses, that of its trigger first.
    #[serde(default)]
    pub rules: Vec<String>,
    /// The numbers that the rules have in this run, such as the size of a quorum.
    #[serde(default)]
    pub rules_note: Option<String>,
    /// The rule of which a clause is switched off.
    #[serde(default)]
    pub off_rule: Option<OffRule>,
    /// The comparison with the run from which the `switch` command has made this branch.
    #[serde(default)]
    pub difference: Option<RunDifference>,
    /// Whether the same moves also make `failed_property` fail with all rules restored. Null if no
    /// rule is off, nothing has failed, or the failure comes after the first 1,000 steps.
    #[serde(default)]
    pub fails_with_rule: Option<bool>,
    /// The branches in the order in which they were made.
    pub branches: Vec<BranchView>,
    /// True if there is a user action to undo.
    pub can_undo: bool,
    /// True if there is a user action to redo.
    pub can_redo: bool,
    /// The URL fragment, including `#`, that reopens exactly this run and step.
    pub link: String,
    /// Warnings for the user, such as an action that could not be applied or a URL from another
    /// version.
    pub warnings: Vec<String>,
    /// The user's notes on steps, which are stored in the scenario URL.
    pub notes: Vec<StepNote>,
    /// The parameters of the scenario.
    pub parameters: Vec<ParameterView>,
    /// The requests that a process accepts.
    pub inputs: Vec<InputView>,
    /// The timing model, as written in a scenario URL: `timed`, `async`, `gst.300`.
    pub schedule: String,
    /// A description of the timing model.
    pub schedule_title: String,
    /// The crash semantics (which state a crash erases), as written in a scenario URL:
    /// `stable.lost.kept.lost`.
    pub crashes: String,
    /// A description of the crash semantics.
    pub crashes_title: String,
    /// The kinds of message in the run so far: (name in code, display name).
    pub kinds: Vec<(String, String)>,
    /// The names of proposed values, by number; empty if they are shown as numbers.
    pub values: Vec<String>,
    /// The Byzantine behaviours that a process can be given: (identifier, display name). Empty if
    /// the protocol has no Byzantine faults.
    #[serde(rename = "conducts")]
    pub behaviours: Vec<(String, String)>,
    /// The number of Byzantine processes tolerated, if the protocol has such faults.
    pub tolerated: Option<u32>,
    /// The template of a link in which f of n replicas try to get quorums for two requests.
    #[serde(default)]
    pub quorum_attack: Option<String>,
    /// True if the page offers the history of the clients' operations.
    #[serde(default)]
    pub has_history: bool,
    /// The latest client operations, if the page offers their history. Times are steps.
    #[serde(default)]
    pub operations: Vec<OperationView>,
    /// The replicated log, if the protocol has one.
    #[serde(rename = "ledger")]
    pub log: Option<ReplicatedLogView>,
    /// The grid of ballots, rounds or the like, if the protocol has one.
    #[serde(default)]
    pub grid: Option<GridView>,
    /// One sequence number across all views, if the protocol is PBFT.
    #[serde(default)]
    pub phases: Option<PhaseChart>,
    /// A summary of the protocol's progress, if it provides one.
    #[serde(rename = "account")]
    pub summary: Option<SummaryView>,
    /// A quantity plotted over time, if one of the properties sets a bound on it.
    pub curve: Option<TimeSeriesView>,
    /// The length, faults and stops of the run's script.
    #[serde(default)]
    pub script: ScriptView,
    /// The outcome of the last intervention, which may lie ahead. Null if the run has only the
    /// interventions of its built-in scenario, or none.
    #[serde(default)]
    pub outcome: Option<Outcome>,
    /// What a run without an outcome has come to: a failed property, or its result at its end.
    #[serde(default)]
    pub conclusion: Option<Outcome>,
    /// The title, pictures and named actions of the simple screen.
    #[serde(default)]
    pub screen: ScreenView,
    /// The challenge by which the run is judged; null in free play.
    #[serde(default)]
    pub challenge: Option<ChallengeView>,
    /// The identifiers, pointers and tables of the nodes, if the protocol is an overlay.
    #[serde(default)]
    pub overlay: Option<IdSpaceView>,
    /// The size of the trace, if the run is written as a sequence diagram.
    #[serde(default)]
    pub trace: Option<TraceCounts>,
    /// The structure of the trace's text; empty for other runs.
    #[serde(default)]
    pub outline: TraceOutline,
    /// The values in the diagram of a program; null for other runs, and late in a long one.
    #[serde(default)]
    pub value_bands: Option<ValueBands>,
}

impl RunView {
    /// Returns the number of messages in transit that are not in `messages`.
    pub fn unlisted(&self) -> usize {
        (self.in_flight as usize).saturating_sub(self.messages.len())
    }

    /// Returns the two halves of the label that qualifies a violation in a picture, if the program
    /// has a warning that withholds the tick.
    pub fn difference_label(&self, language: Language) -> Option<(String, String)> {
        let line = self.program.as_ref()?.difference_line?;
        let doubt = say!(language, "A warning may affect this result", "有警告可能影响这个结论");
        Some((doubt, say!(language, "line {line}", "第 {line} 行")))
    }

    /// Returns the injected bugs that `off_rule` does not show.
    pub fn other_bugs(&self) -> Vec<InjectedBug> {
        let shown = self.off_rule.as_ref().and_then(|rule| rule.bug.as_ref());
        self.broken_rules.iter().filter(|bug| Some(&bug.parameter) != shown).cloned().collect()
    }

    pub fn process(&self, id: u32) -> Option<&ProcessView> {
        self.processes.iter().find(|process| process.id == id)
    }

    /// Finds a message in transit by its ID.
    pub fn message(&self, id: &str) -> Option<&MessageView> {
        self.messages.iter().find(|message| message.id == id)
    }

    /// Returns a process's display name, even if the process is not in the view.
    pub fn name(&self, id: u32) -> String {
        self.process(id).map_or_else(|| format!("p{id}"), |process| process.name.clone())
    }
}

/// A preview of the next step.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct NextStep {
    /// The virtual time of the next step, in microseconds.
    pub time: u64,
    /// The message that will be delivered, or lost at its receiver.
    pub message: Option<String>,
    /// The timer that will fire.
    pub timer: Option<String>,
    /// The process at which the next step will happen.
    pub process: Option<u32>,
    /// False if the next step changes nothing, like the delivery of a message that is ignored.
    pub matters: bool,
    /// True if the next step violates a property that holds so far.
    pub violates: bool,
}

impl NextStep {
    /// Returns the duration of the step at normal speed, in milliseconds, where playback takes one
    /// event at a time instead of following the clock.
    pub fn duration(&self) -> u32 {
        match (self.violates, self.matters, self.process) {
            // Slow down, so that the viewer sees what causes the violation.
            (true, ..) => 1500,
            (_, true, _) => 500,
            (_, false, Some(_)) => 200,
            // Nothing happens at all: the run waits for an intervention.
            (_, false, None) => 20,
        }
    }
}

/// An injected bug: a rule of the algorithm that is deliberately disabled. A violation in such a run
/// is not a flaw of the algorithm.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct InjectedBug {
    /// A one-sentence description: `Injected bug: promises are not persisted`.
    pub title: String,
    /// The parameter that enables the bug.
    pub parameter: String,
    /// The value of that parameter that restores the correct algorithm.
    pub restored: String,
}

/// A rule of the algorithm, of which a clause is switched off.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct OffRule {
    /// The rule's number in its list, from 1.
    pub number: u32,
    /// The words before the text: `Rule 2, Propose:`.
    pub heading: String,
    /// The parts of the text, each with whether it is switched off.
    pub text: Vec<(String, bool)>,
    /// The parameter of the injected bug that switches the clause off; null if a setting does.
    pub bug: Option<String>,
    /// The settings with which the `switch` command restores the rule.
    pub restoring: Vec<(String, String)>,
}

impl OffRule {
    /// Says what is switched off, for readers who cannot see that it is struck out.
    pub fn summary(&self, language: Language) -> String {
        let off = self.text.iter().filter(|(_, is_off)| *is_off);
        let clauses: Vec<_> = off.map(|(text, _)| text.trim_end_matches(['.', '。'])).collect();
        let (number, clauses) = (self.number, clauses.join(" … "));
        say!(
            language,
            "Switched off in rule {number}: “{clauses}”",
            "规则 {number} 中已关闭：“{clauses}”"
        )
    }
}

/// The first step at which a run differs from the same run without a rule.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct RunDifference {
    /// The step; null if none of the first 1,000 steps differs.
    pub step: Option<u32>,
    /// The description of that step in the other run. Empty if the other run has ended.
    pub other: String,
    /// The parameters that the other run has changed, with their values there.
    pub settings: Vec<(String, String)>,
    /// True if the moves are those of a scenario or a counterexample, and not the user's.
    #[serde(default)]
    pub is_scripted: bool,
}

/// Joins a title and the enabled injected bugs into one line.
pub fn title_with_bugs(title: &str, broken_rules: &[InjectedBug]) -> String {
    let rules = broken_rules.iter().map(|rule| rule.title.as_str());
    std::iter::once(title).chain(rules).collect::<Vec<_>>().join(" · ")
}

/// The fault rates and extra delay of a network link. Probabilities are in thousandths.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct LinkQualityView {
    /// The probability that a message is lost.
    pub loss: u16,
    /// The probability that a message arrives twice.
    pub duplicate: u16,
    /// The probability that a message is delayed so that later ones overtake it.
    pub reorder: u16,
    /// The latency added on top of the distance-based latency, in milliseconds.
    pub slow: u32,
}

/// One direction of a network link.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct NetworkLinkView {
    /// The sender.
    pub from: u32,
    /// The receiver.
    pub to: u32,
    pub quality: LinkQualityView,
}
