//! The presentation of a protocol: summaries of its processes, and texts for its messages and
//! events.

use super::cause::{Cause, LazyTrace};
use super::explanation::{Explanation, Transition};
use super::goal::Goal;
use super::moment::Moment;
use super::overlay_queries::OverlayQueries;
use super::parameter::ProtocolSettings;
use super::protocol::Protocol;
use super::scenario::Scenario;
use super::step::Step;
use crate::check::Value;
use crate::sim::{GlobalState, Process, ProcessId, ProcessSet};
use bivalent_wire::say;
use bivalent_wire::words::{Clause, Language, Phrase, or_dash};
use bivalent_wire::{
    ArrowLabel, EventLabel, GridView, MessageComplexityView, MessageLabel, ProgramView,
    QuorumProgress, ReplicatedLogView, RoleView, SummaryView,
};

/// What a process wants or has done, for a picture that omits the rest of its state.
#[derive(Clone, Copy, Debug)]
pub struct Sketch {
    /// A few words, in which `{value}` stands for the name of the value.
    pub caption: Phrase,
    pub value: Option<Value>,
    /// True if the process has settled on the value.
    pub is_final: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StateEntry {
    /// The name by which scripts refer to the entry. It must not change.
    pub name: Phrase,
    /// The label that is displayed.
    pub title: Phrase,
    /// The current value.
    pub value: String,
    /// The proposed value that the entry contains, which determines its colour and shape.
    pub proposed_value: Option<Value>,
}

impl StateEntry {
    /// Creates an entry without a proposed value, named after its title.
    pub fn new(title: Phrase, value: impl ToString) -> Self {
        Self { name: title, title, value: value.to_string(), proposed_value: None }
    }

    /// Creates an entry that shows a proposed value in its colour, or a dash if there is none.
    pub fn of_value(title: Phrase, value: Option<Value>) -> Self {
        Self::new(title, or_dash(value)).with_proposed_value(value)
    }

    /// Sets a name that differs from the title.
    pub fn with_name(self, name: Phrase) -> Self {
        Self { name, ..self }
    }

    /// Sets the proposed value that the entry shows.
    pub fn with_proposed_value(self, proposed_value: Option<Value>) -> Self {
        Self { proposed_value, ..self }
    }
}

/// Creates the view of a process's progress towards a quorum: the processes that replied, the
/// quorum size, and the value that they support.
pub fn quorum_progress(
    title: Phrase,
    have: impl IntoIterator<Item = ProcessId>,
    need: u32,
    mark: Option<Value>,
    language: Language,
) -> QuorumProgress {
    QuorumProgress {
        title: title.say(language).to_owned(),
        have: have.into_iter().map(|p| p.0).collect(),
        need,
        mark: mark.map(|value| value.0),
    }
}

/// A summary of one process's state, for display.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ProcessSummary {
    /// The two or three most important entries.
    pub highlights: Vec<StateEntry>,
    pub state: Vec<StateEntry>,
    pub stable: Vec<StateEntry>,
    /// The process's progress towards a quorum.
    pub quorum: Option<QuorumProgress>,
    pub decided: Option<Value>,
}

/// The look that a process chooses for itself. A missing part is that of its protocol.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Appearance {
    /// The name, which stays the same throughout a run.
    pub name: Option<String>,
    pub role: Option<RoleView>,
    /// The processes to which links are drawn.
    pub neighbours: Option<ProcessSet>,
}

/// The place of a process in the clause about its event, which decides how the sentence goes on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Voice {
    /// `p0 receives a command`.
    Active,
    /// `p0 is asked to read`.
    Passive,
    /// `p0's timer fires`.
    Possessive,
    /// `An operator tells p0 to commit`.
    Object,
}

// The types of a protocol's processes.
type MessageOf<P> = <<P as Protocol>::Process as Process>::Message;
pub(super) type OutputOf<P> = <<P as Protocol>::Process as Process>::Output;
type TimerOf<P> = <<P as Protocol>::Process as Process>::Timer;
type InputOf<P> = <<P as Protocol>::Process as Process>::Input;
type ReasonOf<P> = <<P as Protocol>::Process as Process>::Reason;
type StableOf<P> = <<P as Protocol>::Process as Process>::Stable;

/// The display texts for a protocol's processes, messages, timers, inputs, outputs and reasons.
///
/// # Pictures
///
/// The diagram and the grid draw what [`Self::labels`], [`Self::arrow_label`] and [`Self::grid`]
/// return. These methods read the event log, so they change no digest and do not run during model
/// checking. Write them as functions in the protocol's `picture.rs`, and connect them with the
/// macro `picture_hooks!`. Faults are labelled already. Among the protocols' shared modules,
/// `rounds` builds a grid of rounds, and `versions` a grid of replicas.
///
/// A picture must state only what the run supports, even with an injected bug. For example, a
/// decision without a quorum gets a label, but fills no cells of the grid.
/// `tests/pictures/annotations.rs` compares pictures with verdicts.
///
/// # Outcomes
///
/// [`Self::goal`] declares what users wait for, the request that tests it, and the quorum. The
/// outcome of an intervention follows from that goal and from the monitors' `waiting_processes` and
/// `broken_assumption`. The protocol's own phrases belong in its `outcome.rs`: see
/// [`Self::goal_text`], [`Self::explain_blocking`], [`Self::explain_decision`] and
/// [`Self::explain_stall`].
pub trait ProtocolText: Protocol {
    // Required

    /// Summarizes one of `n` processes and its stable storage.
    fn process_summary(
        &self,
        process: &Self::Process,
        stable: &StableOf<Self>,
        n: u32,
        language: Language,
    ) -> ProcessSummary;

    /// The kind of a message, as an index in the protocol's list.
    fn kind_of(&self, message: &MessageOf<Self>) -> usize;

    /// Describes a message's content in a few words.
    fn describe_message(&self, message: &MessageOf<Self>, language: Language) -> String;

    /// Describes the purpose of a timer.
    fn timer_title(&self, timer: TimerOf<Self>) -> Phrase;

    /// Describes an output as a verb phrase whose subject is its process, or returns `None` if it
    /// is not worth showing.
    fn describe_output(&self, output: &OutputOf<Self>, language: Language) -> Option<String>;

    /// Describes why an event was ignored or a request rejected.
    fn describe_reason(&self, reason: &ReasonOf<Self>, language: Language) -> String;

    // Further words

    /// Returns entries that the summary does not show, or shows in another notation, and that stop
    /// conditions can refer to.
    fn script_entries(&self, _: &Self::Process, _: Language) -> Vec<StateEntry> {
        Vec::new()
    }

    /// Returns the look of a process, if it is not fixed by the protocol.
    fn appearance(&self, _: &Self::Process, _: Language) -> Appearance {
        Appearance::default()
    }

    /// Returns the kind of a message: (name in code, display name).
    fn kind(&self, message: &MessageOf<Self>) -> (&'static str, Phrase) {
        self.info().kinds[self.kind_of(message)]
    }

    /// Like `timer_title`, for titles that depend on the process that has set the timer.
    fn timer_title_at(&self, _: &Self::Process, timer: TimerOf<Self>) -> Phrase {
        self.timer_title(timer)
    }

    /// Describes a request to `p`.
    fn describe_input(&self, _: ProcessId, _: &InputOf<Self>, _: Language) -> String {
        String::new()
    }

    /// Returns the voice of [`Self::describe_input`].
    fn input_voice(&self, _: &InputOf<Self>) -> Voice {
        Voice::Passive
    }

    /// Returns the voice of [`Self::describe_choice`].
    fn choice_voice(&self) -> Voice {
        Voice::Active
    }

    /// Describes the outcome of a random choice of `p`.
    fn describe_choice(&self, p: ProcessId, option: u32, language: Language) -> String {
        say!(language, "{p} picks option {option}", "{p} 选择了第 {option} 项")
    }

    /// Describes a whole step in one clause, if that reads better than its event and its effects.
    fn describe_step(&self, _: &Step<'_, Self::Process>, _: Language) -> Option<String> {
        None
    }

    /// The names of proposed values, by number; empty if they are shown as numbers.
    fn value_names(&self) -> &'static [Phrase] {
        &[]
    }

    /// Returns the names of the values in a scenario, by number, if they depend on it. A
    /// value past the end appears as its number.
    fn placeholder_names(&self, _: &Scenario) -> Option<Vec<String>> {
        None
    }

    /// Returns the kind of request that a message answers, if it is the reply to a call.
    fn answered_request(&self, _message: &MessageOf<Self>) -> Option<Phrase> {
        None
    }

    /// Returns the program that the processes run, if the user can edit it. `acted` is the process
    /// of the last step.
    fn program(
        &self,
        _: &ProtocolSettings,
        _: &dyn GlobalState<Self::Process>,
        _acted: Option<ProcessId>,
        _: Language,
    ) -> Option<ProgramView> {
        None
    }

    /// Warnings about settings that are valid, but probably not what was meant for `n` processes.
    fn warnings(&self, _: &ProtocolSettings, _n: u32, _: Language) -> Vec<String> {
        Vec::new()
    }

    // What messages and outputs mean

    /// The proposed value that a message carries.
    fn proposed_value(&self, _message: &MessageOf<Self>) -> Option<Value> {
        None
    }

    /// Returns the values that an output reports, as (decided, proposed).
    fn values(&self, _output: &OutputOf<Self>) -> (Option<Value>, Option<Value>) {
        (None, None)
    }

    /// Returns the value that an output makes final: a decision, or the response of a store.
    fn final_value(&self, output: &OutputOf<Self>) -> Option<Value> {
        self.values(output).0
    }

    /// The logical timestamp in an output, if the protocol has logical clocks.
    fn timestamp(&self, _output: &OutputOf<Self>) -> Option<u64> {
        None
    }

    /// The message complexity, if the protocol's paper gives it. The session counts the requests.
    fn message_complexity(
        &self,
        _: &dyn GlobalState<Self::Process>,
    ) -> Option<MessageComplexityView> {
        None
    }

    /// True if an output begins a request whose messages are counted and compared with
    /// `message_complexity`.
    fn starts_request(&self, _output: &OutputOf<Self>) -> bool {
        false
    }

    /// True if an output marks a step that earlier versions of this implementation took
    /// differently, so that old scenario URLs may replay differently.
    fn marks_correction(&self, _output: &OutputOf<Self>) -> bool {
        false
    }

    /// True if the receiver of this message accepts it, unless it reports that it ignores or
    /// rejects it.
    fn is_accepted_by_default(&self, _message: &MessageOf<Self>) -> bool {
        false
    }

    /// True if a process gives up its ballot for this reason, because it has no value to propose.
    fn is_lack_of_value(&self, _reason: &ReasonOf<Self>) -> bool {
        false
    }

    /// Returns the names of the injected bugs that have no effect unless a process restarts.
    fn bugs_that_need_restarts(&self) -> &'static [&'static str] {
        &[]
    }

    // Pictures

    /// Returns the label of a message in the network drawing. By default, a message is routine if
    /// its arrow in the diagram is minor.
    fn message_label(&self, message: &MessageOf<Self>, language: Language) -> MessageLabel {
        MessageLabel {
            is_routine: self.arrow_label(message, language).is_minor,
            ..MessageLabel::default()
        }
    }

    /// Returns the labels of a step in the diagram; none if it does not matter by itself. By default,
    /// every step that has an effect is a dot, and proposals and decisions are named.
    fn labels(&self, step: &Step<'_, Self::Process>, language: Language) -> Vec<EventLabel> {
        let name = |value: Value| match self.value_names().get(value.0 as usize) {
            Some(name) => name.say(language).to_owned(),
            None => value.to_string(),
        };
        let named = step.outputs.iter().filter_map(|output| match self.values(output) {
            (Some(value), _) => {
                let text = name(value);
                Some(
                    EventLabel::result(say!(language, "decides {text}", "决定 {text}"))
                        .with_mark(value.0),
                )
            }
            (_, Some(value)) => Some(EventLabel::start(name(value)).with_mark(value.0)),
            _ => None,
        });
        named.chain(step.has_effect().then(EventLabel::default)).collect()
    }

    /// Like `labels`, for labels that depend on settings or on the past. `earlier` yields the steps
    /// before this one, the latest first. `all` is the state at any step, for its settings only.
    fn labels_in_run<'a>(
        &self,
        step: &Step<'a, Self::Process>,
        _earlier: impl Iterator<Item = Step<'a, Self::Process>>,
        _all: &dyn GlobalState<Self::Process>,
        language: Language,
    ) -> Vec<EventLabel> {
        self.labels(step, language)
    }

    /// Returns the way in which the diagram treats a message. By default, its arrow names its kind.
    fn arrow_label(&self, message: &MessageOf<Self>, language: Language) -> ArrowLabel {
        ArrowLabel::new(self.kind(message).1.say(language))
    }

    /// Returns the protocol's grid. `steps` collects the latest steps, oldest first.
    fn grid<'a>(
        &self,
        _steps: impl FnOnce() -> Vec<Step<'a, Self::Process>>,
        _: &dyn GlobalState<Self::Process>,
        _: Language,
    ) -> Option<GridView> {
        None
    }

    /// True if the network view draws a timer from its start, because its race with those of other
    /// processes is part of the algorithm.
    fn is_timer_prominent(&self, _: TimerOf<Self>) -> bool {
        false
    }

    /// The replicated log, if the protocol has one.
    fn replicated_log(
        &self,
        _: &dyn GlobalState<Self::Process>,
        _: Language,
    ) -> Option<ReplicatedLogView> {
        None
    }

    /// Returns a summary of the progress of all processes, if the protocol provides one. `chosen` is
    /// the value that the run has chosen, which the current state may no longer show.
    fn progress_summary(
        &self,
        _: &dyn GlobalState<Self::Process>,
        _chosen: Option<Value>,
        _: Language,
    ) -> Option<SummaryView> {
        None
    }

    // Rules and chapters

    /// Returns the keys of the rules in the protocol's `rules.toml` that a step uses, beginning with
    /// the rule of its trigger. A key may repeat. `after` is the process after the step.
    fn rules(&self, _: &Step<'_, Self::Process>, _after: &Self::Process) -> Vec<&'static str> {
        Vec::new()
    }

    /// Returns a sentence with this run's values of the numbers that the rules mention.
    fn rules_note(&self, _: &dyn GlobalState<Self::Process>, _: Language) -> Option<String> {
        None
    }

    /// True if the protocol implements [`Self::explain_step`], whose states cost a replay.
    fn explains_steps(&self) -> bool {
        false
    }

    /// Says why a process acted as it did.
    fn explain_step(&self, _: &Transition<'_, Self::Process>) -> Explanation {
        Explanation::default()
    }

    /// True if the protocol implements [`Self::moments`]. If not, its chapters are the milestones of
    /// its labels.
    fn has_moments(&self) -> bool {
        false
    }

    /// Returns the moments of a step, in the order in which they happen. `earlier` yields the steps
    /// before it, the latest first.
    fn moments<'a>(
        &self,
        _: &Transition<'_, Self::Process>,
        _earlier: impl Iterator<Item = Step<'a, Self::Process>>,
    ) -> Vec<Moment> {
        Vec::new()
    }

    // Outcomes

    /// Returns what the protocol's users wait for. Only the quorum of a log depends on the step of the
    /// state.
    fn goal(&self, _: &Scenario, _: &dyn GlobalState<Self::Process>) -> Goal {
        Goal::default()
    }

    /// Returns the protocol's phrases for that goal.
    fn goal_text(&self) -> &'static dyn super::GoalText {
        &super::UsualText
    }

    /// Works out in a sentence what a delivery does. `before` is the receiver before it.
    fn explain_delivery(
        &self,
        _before: &Self::Process,
        _: &Step<'_, Self::Process>,
        _: Language,
    ) -> Option<String> {
        None
    }

    /// Says in a sentence why no process of `waiting` can be served unless the user acts. `None`
    /// if one may be, or if the protocol has no words of its own for the reason.
    fn explain_blocking(
        &self,
        _: &dyn GlobalState<Self::Process>,
        _waiting: ProcessSet,
        _: Language,
    ) -> Option<String> {
        None
    }

    /// Says in a sentence how an injected bug keeps a run from progressing. The state is that of a
    /// run that has long stalled, but would not have without the bug.
    fn explain_stall(&self, _: &dyn GlobalState<Self::Process>, _: Language) -> Option<String> {
        None
    }

    /// Returns a process whose decision a fault explains, and a sentence that says how.
    fn explain_decision(
        &self,
        _: &dyn GlobalState<Self::Process>,
        _: Language,
    ) -> Option<(ProcessId, String)> {
        None
    }

    /// Says which value the votes have chosen so far, or that they have chosen none, and adds a
    /// sentence on what can still be chosen. `locked` is the value that earlier votes have settled on.
    fn describe_votes(
        &self,
        _: &dyn GlobalState<Self::Process>,
        _locked: Option<Value>,
        _: Language,
    ) -> Option<(Clause, String)> {
        None
    }

    /// Looks for the cause of a violation. `trace` collects the run up to it.
    fn find_cause(&self, _trace: LazyTrace<'_, Self::Process>, _: Language) -> Option<Cause> {
        None
    }

    // Byzantine faults

    /// Returns the field and the value that make the other version of a Byzantine process's message.
    /// A click on the message chooses that version.
    fn lie(&self, _sender: &Self::Process, _: &MessageOf<Self>) -> Option<(&'static str, u32)> {
        None
    }

    /// Returns the word that tells the versions of a message apart, together with its value.
    fn claim(&self, _: &MessageOf<Self>, _: Language) -> Option<String> {
        None
    }

    /// Returns what a challenge with lies says of a process, given its outputs so far.
    fn sketch(&self, _: &Self::Process, _outputs: &[&OutputOf<Self>]) -> Option<Sketch> {
        None
    }

    /// Returns the number of Byzantine processes tolerated, if the protocol has such faults.
    fn tolerated_faults(&self, _: &dyn GlobalState<Self::Process>) -> Option<u32> {
        None
    }

    /// Returns the display name of a Byzantine behaviour, given its name in URLs.
    fn behaviour_title(&self, _name: &str) -> Option<Phrase> {
        None
    }

    /// Returns the display name of a forgeable message field, given its name in URLs.
    fn field_title(&self, _name: &str) -> Option<Phrase> {
        None
    }

    /// Returns the names of the values that a forgeable message field can take, by number; empty if
    /// it takes any number.
    fn field_options(&self, _name: &str) -> &'static [Phrase] {
        &[]
    }

    // Overlays

    /// Returns the questions that only a small overlay can answer, if the protocol is one.
    fn overlay(&self) -> Option<&'static dyn OverlayQueries<Self::Process>> {
        None
    }
}
