//! Parameters and results of the model checker's search for a counterexample.

use crate::words::Language;
use crate::{
    FaultBudget, FindingKind, LossBound, Observations, PropertyRow, ResultTable, SimulatedRuns,
    TimingCause, say,
};
use serde::{Deserialize, Serialize};

/// The kind of state that the model checker searches for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum SearchTarget {
    /// A violation of a property that is not violated yet.
    #[default]
    Violation,
    /// A decision for any value other than the given one.
    DecisionOtherThan(u32),
}

/// Assumptions that restrict the runs of a search, besides its fault budget.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(default)]
pub struct SearchAssumptions {
    /// True if FIFO network links lose no message, unless the run gives them a loss rate.
    pub lossless_fifo: bool,
    /// True for a task, whose author has chosen the start and the program's declarations.
    #[cfg_attr(test, ts(as = "Option<bool>", optional))]
    pub is_task: bool,
    /// The index of the only property to check; null for all.
    #[cfg_attr(test, ts(optional = nullable))]
    pub property: Option<u32>,
}

impl SearchAssumptions {
    /// Returns the search assumptions for a programming task with this fault budget. In a task's
    /// URL, a budget of two timeouts means that messages may be lost.
    pub fn of_task(faults: FaultBudget) -> Self {
        Self { lossless_fifo: faults.timeouts < 2, is_task: true, property: None }
    }
}

/// The runs and properties that a search covers, besides its fault budget.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SearchScope {
    /// True if the processes run a user's program.
    pub is_program: bool,
    /// True if the user's program defines buttons (client requests), which only randomized searches
    /// press.
    pub has_buttons: bool,
    /// True if no message is lost.
    pub is_lossless: bool,
    /// The program's properties that the search does not check, as a list for display.
    pub unchecked: String,
    /// The declared system model, as a sentence for display. Empty if nothing is declared.
    #[serde(default)]
    pub assumptions: String,
    /// The largest fault budget that the declared system model can use; 255 means no limit. Its
    /// `lies` count Byzantine processes, as do those of all budgets under this model.
    #[serde(default)]
    pub max_faults: Option<FaultBudget>,
    /// The runs of the declared system model that every search leaves out, as sentences for display.
    #[serde(default)]
    pub model_bounds: String,
    /// The periodic rounds in a run of an exhaustive search, over all nodes. Randomized searches take more.
    #[serde(default)]
    pub rounds: u8,
    /// The messages that Byzantine processes make up in a run of an exhaustive search. Randomized
    /// searches let them make up more.
    #[serde(default)]
    pub made_up_messages: u8,
    /// The step at which the search begins.
    #[serde(default)]
    pub first_step: u32,
    /// The settings of the program that differ from those in its text, as in `unique_key = True`.
    #[serde(default)]
    pub changed_settings: Vec<String>,
    /// True if a search can look for a run that breaks the protocol's liveness assumptions.
    #[serde(default)]
    pub has_liveness_assumptions: bool,
    /// The names of proposed values, by number. A value past the end has none.
    #[serde(default)]
    pub values: Vec<String>,
    /// The result for each property before any search.
    #[serde(default)]
    pub properties: Vec<PropertyRow>,
    #[serde(default)]
    pub loss: LossBound,
    /// The kind of crashes, for display.
    #[serde(default)]
    pub crash_title: String,
    /// The behaviours of the simulator that every search leaves out, as noun phrases.
    #[serde(default)]
    pub omissions: Vec<String>,
    /// True if the run depends on requests, which only randomized searches make.
    #[serde(default)]
    pub needs_requests: bool,
    /// The number of processes.
    #[serde(default)]
    pub processes: u32,
    /// The number of those processes that are clients of the others.
    #[serde(default)]
    pub clients: u32,
    /// True if the protocol serves commands or requests, of which exhaustive searches submit no new ones.
    #[serde(default)]
    pub omits_commands: bool,
    /// The faults that the protocol exists to tolerate. A search without them verifies nothing.
    #[serde(default)]
    pub tolerated: FaultBudget,
    /// True if a link is cut at the start. No search heals it.
    #[serde(default)]
    pub has_cuts: bool,
    /// The timeouts that a change of leader needs; 0 if the protocol never replaces a leader.
    #[serde(default)]
    pub leader_change_timeouts: u8,
    /// True if a bug is injected. No search then verifies the protocol.
    #[serde(default)]
    pub has_bug: bool,
    /// True if the program has `assert` statements, which `no-errors` then stands for.
    #[serde(default)]
    pub has_assertions: bool,
    /// True if the program contains a call of `now()`. Only simulated runs advance its clocks.
    #[serde(default)]
    pub reads_clocks: bool,
    /// The way in which the start breaks the program's assumptions, as sentences. Nothing is searched then.
    #[serde(default)]
    pub breach: Option<String>,
}

/// The progress of a search, or its result.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ExplorationStatus {
    /// The number of global states visited.
    pub configurations: u64,
    /// The depth that was reached, in steps.
    pub steps: u32,
    /// A description of the result; null while the search is running.
    #[serde(rename = "told")]
    pub description: Option<String>,
    /// The trace that was found, as user actions in the syntax of the `act` command.
    #[serde(rename = "way")]
    pub trace: Option<String>,
    /// True if the trace violates no property but ends in a state that cannot make progress.
    pub is_stuck: bool,
    /// The result of a search for a violation, once it has one.
    #[serde(default)]
    pub table: Option<Box<ResultTable>>,
    /// The explanation of `way`, if there is one.
    #[serde(default)]
    pub finding: Option<Box<Counterexample>>,
    /// The runs that were simulated after the search, to check termination.
    #[serde(default)]
    pub simulated: Option<Box<SimulatedRuns>>,
    /// The explanation of `way`, if that is a stuck run of a program and no counterexample.
    #[serde(default)]
    pub stuck_cause: Option<StuckCause>,
}

/// The reason why a run of a program is stuck, although it breaks nothing that the program promises.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct StuckCause {
    /// The run's faults and the property that it misses, or its deadlock, as sentences.
    pub text: String,
    /// The line at which a task waits for a lock forever; null if a fault is the cause.
    pub deadlock_line: Option<u32>,
}

/// One bounded search for a counterexample, exhaustive or randomized. Its result depends only on
/// the state in which it starts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum SearchRound {
    /// An exhaustive search within the budget `faults` that visits at most `most` global states.
    Exhaustive { faults: FaultBudget, most: u32 },
    /// Every check of a program within the budget `faults`, until `work` units are spent in all.
    /// A worker continues where its last such round has stopped, which only saves time.
    Proof { faults: FaultBudget, work: u32 },
    /// Small randomized searches, one per seed starting at `from`, until `work` units are spent.
    /// Each has its own fault budget within `limits`. Looking up one global state costs one unit.
    Random { limits: FaultBudget, from: u64, work: u32 },
    /// The `nth` batch of runs on the simulator, which check termination and the properties that
    /// depend on time or causality. Only the crashes and Byzantine faults of `limits` apply.
    Simulated { nth: u32, limits: FaultBudget, drops_assumptions: bool },
    /// The ordinary run of a program, and then simulated runs with growing message delays.
    Delays,
    /// Simulated runs of a program with longer delays than those, and with its declared faults.
    MoreDelays,
}

/// The result of one bounded search for a counterexample ([`SearchRound`]).
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct RoundResult {
    /// The number of global states visited.
    pub configurations: u64,
    /// The number of randomized searches that were run.
    pub samples: u32,
    /// For an exhaustive search: the largest fault budget within which no violation exists. 255
    /// marks a kind of fault that has no effect.
    pub excluded: Option<FaultBudget>,
    /// True if the processes accept client requests, which an exhaustive search does not issue.
    pub omits_requests: bool,
    /// True if an exhaustive search gave up because its memory was full.
    pub is_full: bool,
    /// The properties that were checked, as a list for display.
    pub properties: String,
    /// Other findings, such as a deadlock, of an exhaustive search that found no violation, as text
    /// for display.
    pub besides: String,
    /// The user actions that lead to a state that cannot make progress, if the search found one.
    pub stuck: Option<String>,
    /// The explanation of `stuck`.
    #[serde(default)]
    pub stuck_cause: Option<StuckCause>,
    /// True if a check of a program has given up before it had an answer.
    #[serde(default)]
    pub gave_up: bool,
    pub finding: Option<Counterexample>,
    /// For a randomized search, or one with a counterexample: its fault budget.
    /// 255 marks a kind of fault that cannot occur.
    #[serde(default)]
    pub sampled: Option<FaultBudget>,
    #[serde(default)]
    pub scope: SearchScope,
    /// The handlers of a user's program that did not run.
    #[serde(default)]
    pub unreached: Vec<String>,
    /// The result of this search for each property, apart from its counterexample.
    #[serde(default)]
    pub outcomes: Vec<PropertyRow>,
    /// For a simulated round: its runs, unless the protocol has no property for it.
    #[serde(default)]
    pub simulated: Option<SimulatedRuns>,
    /// For a user's program: what this round and the earlier ones from the same open run have met.
    #[serde(default)]
    pub observed: Option<Observations>,
}

/// A counterexample that a search found.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Counterexample {
    /// What happens, in one short sentence: `Counterexample: two values are chosen.`
    #[serde(default)]
    pub headline: String,
    /// Why it happens, in one or two sentences.
    #[serde(default)]
    pub cause: String,
    /// True for a stall whose reason is known.
    #[serde(default)]
    pub is_explained: bool,
    /// A description of the counterexample, for display.
    #[serde(rename = "told")]
    pub description: String,
    /// The counterexample's trace, as user actions in the syntax of the `act` command.
    #[serde(rename = "way")]
    pub trace: String,
    /// The number of actions in the counterexample's trace.
    pub steps: u32,
    /// An explanation of why the property is violated.
    pub why: String,
    /// The faults in the trace, one sentence each. If there are many, only the most unusual ones
    /// and their number. Delays are not listed.
    pub faults: Vec<String>,
    /// True if the same trace violates no property once the injected bug is fixed.
    pub is_rule_at_fault: bool,
    /// The faults in the trace that the user's program neither allows nor rules out.
    #[serde(default)]
    pub suggestions: Vec<SuggestedAssumption>,
    /// True if the trace ends or loops without progress. No verdict of the run is then `Violated`.
    #[serde(default)]
    pub is_liveness: bool,
    /// The step of the run at which the trace ends.
    #[serde(default)]
    pub last_step: u32,
    /// The number of actions at the end of the trace that can repeat forever; 0 if there is no loop.
    #[serde(default)]
    pub loop_steps: u32,
    /// The number of actions at the end of the trace that only show the effect of the violation.
    #[serde(default)]
    pub demonstration_steps: u32,
    /// The name of the property.
    #[serde(default)]
    pub property: String,
    /// The property's title in this run, if that may differ from its title before the search.
    #[serde(default)]
    pub property_title: Option<String>,
    #[serde(default)]
    pub kind: FindingKind,
    /// The liveness assumption that the trace breaks, as a clause.
    #[serde(default)]
    pub broken_assumption: Option<String>,
    /// The theory that explains why such a run exists, for display. May be empty.
    #[serde(default)]
    pub background: String,
    /// The declared system model that the trace keeps to, as a sentence. Empty if nothing is declared.
    #[serde(default)]
    pub assumptions: String,
    #[serde(default)]
    pub timing: Option<TimingCause>,
    /// True if the trace fires a timer of a program regardless of its deadline.
    #[serde(default)]
    pub forces_timer: bool,
}

/// A declaration that rules out a counterexample to a user's program. A short search with it and
/// the other suggestions has found no other.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SuggestedAssumption {
    /// A sentence that names the fault and introduces the line.
    #[serde(rename = "told")]
    pub description: String,
    /// The line to add to the program. It replaces a declaration of the same name.
    pub line: String,
}

impl Counterexample {
    /// False if this run merely misses a goal, and would hide the violation of another property.
    pub fn may_replace(&self, other: &Self) -> bool {
        !self.is_liveness || other.is_liveness || self.property == other.property
    }

    /// Returns a sentence saying that fixing the injected bug prevents the violation, if it does.
    pub fn describe_bug_fix_effect(&self, language: Language) -> Option<String> {
        // The description of a stall already has the comparison.
        (self.is_rule_at_fault && self.kind != FindingKind::Stall).then(|| {
            if self.is_liveness {
                return say!(language, "Without the bug, the run recovers from the same faults.", "去掉这个缺陷后，运行能从同样的故障中恢复。");
            }
            say!(
                language,
                "Without the bug, the same steps violate no property, as far as they can be replayed.",
                "去掉这个缺陷后，同样的步骤只要还能执行，就不会违反任何性质。"
            )
        })
    }

    /// Describes the counterexample in full: the violation, its cause, the faults that it needs,
    /// and whether fixing the injected bug prevents it.
    pub fn full_description(&self, language: Language) -> String {
        let Self { description, why, faults, .. } = self;
        let faults = match &faults[..] {
            [] if self.is_liveness => String::new(),
            [] => say!(
                language,
                " No fault is needed: message delays are enough.",
                "不需要任何故障：消息延迟就够了。"
            ),
            faults => faults.iter().map(|fault| format!(" {fault}")).collect(),
        };
        let rule = self.describe_bug_fix_effect(language).map_or_default(|rule| format!(" {rule}"));
        let assumptions =
            [&self.background, &self.assumptions].into_iter().filter(|it| !it.is_empty()).cloned();
        let notes = assumptions.chain(self.suggestions.iter().map(|it| it.describe(language)));
        let notes: String = notes.map(|it| format!(" {it}")).collect();
        let gap = if why.is_empty() { "" } else { " " };
        let timing = self.timing.map_or_default(|it| format!(" {}", it.describe(language)));
        format!("{description}{gap}{why}{timing}{faults}{rule}{notes}")
    }
}

impl SuggestedAssumption {
    /// Returns the sentence together with its line.
    pub fn describe(&self, language: Language) -> String {
        let Self { description, line } = self;
        say!(language, "{description} `{line}`.", "{description}`{line}`。")
    }

    /// Returns a program with the line added after its last declaration or its opening comments, or
    /// in place of the declaration of the same name.
    pub fn add_to(&self, source: &str) -> String {
        fn subject(line: &str) -> Option<&str> {
            let (name, rest) = line.split_once(':')?;
            let is_name = name.trim_end().bytes().all(|byte| byte.is_ascii_lowercase());
            (is_name && rest.trim_start().starts_with("assume")).then(|| name.trim_end())
        }
        let mut lines: Vec<&str> = source.lines().collect();
        match lines.iter().position(|line| subject(line) == subject(&self.line)) {
            Some(index) => lines[index] = &self.line,
            None => {
                let last = lines.iter().rposition(|line| subject(line).is_some());
                let comments = lines.iter().take_while(|line| line.starts_with('#')).count();
                lines.insert(last.map_or(comments, |index| index + 1), &self.line);
            }
        }
        lines.join("\n") + "\n"
    }
}
