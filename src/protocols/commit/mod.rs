//! Two-phase commit: J. Gray, *Notes on Data Base Operating Systems*, 1978, section 5.8.3.3, and P.
//! A. Bernstein, V. Hadzilacos, N. Goodman, *Concurrency Control and Recovery in Database Systems*,
//! 1987, chapter 7.
//!
//! A transaction spans several processes and must take effect at all of them or at none.
//!
//! 1. The coordinator asks all participants to prepare. A participant that can commit logs that and
//!    votes yes. One that cannot votes no and aborts.
//! 2. If all voted yes, the coordinator logs a commit and announces it. If one voted no, or a vote
//!    times out, it aborts.
//!
//! A participant can abort at any time before it votes yes. After that it is *uncertain* until it
//! learns the outcome. On a timeout it asks all others (the cooperative termination protocol,
//! section 7.4): a process that knows the outcome replies with it, and one that has not voted
//! aborts. If all reachable processes are uncertain too, the participant is blocked until the
//! coordinator recovers or an operator makes a heuristic decision.
//!
//! A coordinator that finds no decision in its log has aborted (*presumed abort*: C. Mohan, B.
//! Lindsay, R. Obermarck, *Transaction Management in the R\* Distributed Database Management
//! System*, 1986), so an abort needs no acknowledgement.

mod causes;
mod explanation;
#[cfg(test)]
pub(crate) mod lemmas;
pub mod messages;
mod moments;
mod outcome;
mod picture;
pub mod process;
mod properties;
mod rules;
mod termination;
#[cfg(test)]
mod tests;

use crate::shared::picture::picture_hooks;
use crate::shared::{content, roles};
use bivalent_engine::check::{Monitor, Termination, Value};
use bivalent_engine::run::{
    self, EnumOption, Guarantee, InputError, InputSpec, LazyTrace, Milestone, Parameter,
    ProcessSummary, Protocol, ProtocolInfo, ProtocolSettings, ProtocolText, Scenario, ScenarioSpec,
    StateEntry, Survivor, Transition, Voice, option_names,
};
use bivalent_engine::run::{Cause, Explanation, Moment, Step};
use bivalent_engine::run::{Goal, GoalText, Purpose, Standing};
use bivalent_engine::sim::{GlobalState, ProcessId, ProcessSet};
use bivalent_wire::MessageLabel;
use bivalent_wire::ParameterGroup;
use bivalent_wire::phrase;
use bivalent_wire::presentation::{Presentation, ViewKind};
use bivalent_wire::property::TERMINATION;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase, list, or_dash};
use messages::{
    AbortCause, CommitOutput, LogRecord, Message, OperatorDecision, Outcome, Reason, Timeout,
    TransactionState,
};
use process::{Bug, CommitProcess, Config};
use properties::{Agreement, Assumptions, Unanimity, logged_outcome};

#[derive(Clone, Copy, Debug, Default)]
pub struct TwoPhaseCommit;

const BUGS: [EnumOption<Bug>; 5] = [
    (Bug::None, "none", phrase!("none, as in the book", "无，与书中一致")),
    (
        Bug::UnloggedVote,
        "unlogged-vote",
        phrase!(
            "a participant votes yes without persisting its vote",
            "参与者投了赞成票，却没有持久化"
        ),
    ),
    (
        Bug::AbortsWhenUncertain,
        "impatient",
        phrase!(
            "a participant that voted yes aborts on a timeout",
            "投了赞成票的参与者超时后自行中止"
        ),
    ),
    (
        Bug::SilenceIsYes,
        "silence-is-yes",
        phrase!("the coordinator counts a missing vote as yes", "协调者把没收到的票当作赞成"),
    ),
    (
        Bug::LateLog,
        "late-log",
        phrase!(
            "the coordinator sends commit before persisting its decision",
            "协调者先发出提交消息，之后才持久化决定"
        ),
    ),
];

const BUG: Parameter = Parameter::new_bug_choice(&option_names(BUGS));

const AGAINST: Parameter = Parameter::new_process_count(
    "against",
    phrase!("votes against", "反对票"),
    phrase!(
        "How many processes cannot commit their part and vote no, counting from the last.",
        "有多少个进程无法提交自己的部分，因而投反对票：从最后一个算起。"
    ),
    0,
)
.in_group(ParameterGroup::Basics);

pub const ABOUT: ProtocolInfo = ProtocolInfo {
    name: "commit",
    title: phrase!("Two-phase commit", "两阶段提交"),
    summary: phrase!(
        "A transaction commits everywhere or nowhere. A participant that voted yes must wait for the coordinator.",
        "事务要么在所有进程上提交，要么都不提交。投了赞成票的参与者只能等待协调者。",
    ),
    paper: "Gray, Notes on Data Base Operating Systems, 1978; Bernstein, Hadzilacos, \
        Goodman, Concurrency Control and Recovery in Database Systems, 1987, chapter 7",
    parameters: &[AGAINST, BUG],
    inputs: &[
        InputSpec::new("abort", phrase!("abort manually", "人工中止")),
        InputSpec::new("commit", phrase!("commit manually", "人工提交")),
    ],
    kinds: &[
        ("prepare", phrase!("prepare", "准备")),
        ("yes", phrase!("yes", "赞成")),
        ("no", phrase!("no", "反对")),
        ("commit", phrase!("commit", "提交")),
        ("abort", phrase!("abort", "中止")),
        ("acknowledgement", phrase!("acknowledgement", "确认")),
        ("ask", phrase!("query", "询问")),
    ],
    is_store: false,
    presentation: Presentation::new(ViewKind::Diagram, ViewKind::Grid)
        .with_leader(phrase!("coordinator", "协调者")),
    lesson: Some("adversary"),
    milestone: Some(Milestone {
        year: 1978,
        idea: phrase!(
            "Atomic commit: all commit or none does. A coordinator crash blocks the participants.",
            "原子提交：要么全部提交，要么都不提交。协调者一旦崩溃，参与者就会阻塞。"
        ),
        run: Some("n=3&name=blocked&do=3:crash.0"),
    }),
};

impl Protocol for TwoPhaseCommit {
    type Process = CommitProcess;

    const SCENARIOS: &'static [ScenarioSpec] = content::commit::SCENARIOS;

    fn info(&self) -> &ProtocolInfo {
        &ABOUT
    }

    fn process(&self, p: ProcessId, n: u32, settings: &ProtocolSettings) -> CommitProcess {
        let can_commit = p.0 + settings.get(&AGAINST) < n;
        let bug = settings.selected_option(&BUG, &BUGS);
        CommitProcess::new(Config { bug, processes: n, can_commit })
    }

    fn standing(&self, _: &CommitProcess, p: ProcessId, _: u32) -> Standing {
        roles::leader_or_not(p == process::COORDINATOR, &roles::COORDINATOR)
    }

    fn guarantees(&self, scenario: &Scenario) -> Vec<Guarantee> {
        let survivor = Some(Survivor {
            among: ProcessSet::from_count(1),
            failure: phrase!("the coordinator crashes", "协调者崩溃"),
            assumption: phrase!("the coordinator recovers", "协调者终会恢复"),
            consequence: phrase!(
                "For all they know, the coordinator may have logged either outcome, so even knowing that it crashed would not help.",
                "在参与者看来，协调者记下的既可能是提交，也可能是中止，所以即使知道它已崩溃也无济于事。"
            ),
        });
        let max_faulty = scenario.processes - 1;
        let termination = Guarantee::despite_delays(TERMINATION);
        vec![Guarantee { max_faulty, tolerates_loss: true, survivor, ..termination }]
    }

    fn monitors(&self, settings: &ProtocolSettings) -> Vec<Box<dyn Monitor<CommitProcess>>> {
        vec![
            Box::new(Agreement::default()),
            Box::new(Unanimity::default()),
            Box::new(Termination::default()),
            Box::new(Assumptions::new(settings.has_bug())),
        ]
    }

    fn parse_input(&self, text: &str) -> Result<OperatorDecision, InputError> {
        let (verb, _) = InputSpec::parse(ABOUT.inputs, text)?;
        Ok(OperatorDecision(if verb == "commit" { Outcome::Commit } else { Outcome::Abort }))
    }
}

fn outcome_phrase(outcome: Outcome) -> Phrase {
    match outcome {
        Outcome::Abort => phrase!("aborted", "已中止"),
        Outcome::Commit => phrase!("committed", "已提交"),
    }
}

fn describe_stage(record: &LogRecord, language: Language) -> String {
    let stage = match record.stage {
        TransactionState::Working => phrase!("has not voted", "尚未投票"),
        TransactionState::Prepared => phrase!("prepared", "已准备"),
        TransactionState::Decided(outcome) => outcome_phrase(outcome),
    };
    let stage = stage.say(language);
    match record.is_heuristic {
        true => say!(language, "{stage} manually", "{stage}（人工）"),
        false => stage.to_owned(),
    }
}

fn list_or_dash(who: ProcessSet, language: Language) -> String {
    or_dash((!who.is_empty()).then(|| list(language, who.iter())))
}

impl ProtocolText for TwoPhaseCommit {
    fn value_names(&self) -> &'static [Phrase] {
        &[phrase!("abort", "中止"), phrase!("commit", "提交")]
    }

    fn process_summary(
        &self,
        member: &CommitProcess,
        disk: &LogRecord,
        n: u32,
        language: Language,
    ) -> ProcessSummary {
        // Only the coordinator counts votes, its own first.
        let is_coordinator = !member.votes.is_empty();
        // After a crash in the middle of a step, the disk may be ahead of the volatile state.
        let record = if disk.stage > member.record.stage { disk } else { &member.record };
        let is_collecting = is_coordinator && record.stage == TransactionState::Working;
        let now = match is_collecting {
            true => say!(language, "undecided", "尚未决定"),
            false => describe_stage(record, language),
        };
        let now = StateEntry::new(phrase!("state", "状态"), now);
        let mut state = vec![now.clone()];
        if is_coordinator {
            let votes = list_or_dash(member.votes, language);
            let done = list_or_dash(member.acknowledged, language);
            state.push(StateEntry::new(phrase!("voted yes", "赞成"), votes));
            state.push(StateEntry::new(phrase!("acknowledged", "已确认"), done));
        }
        let log = (disk.stage != TransactionState::Working).then(|| describe_stage(disk, language));
        let votes = phrase!("yes votes", "赞成票");
        ProcessSummary {
            highlights: vec![now],
            state,
            stable: vec![StateEntry::new(phrase!("log", "日志"), or_dash(log))],
            quorum: is_collecting
                .then(|| run::quorum_progress(votes, member.votes.iter(), n, None, language)),
            decided: logged_outcome(disk).map(Outcome::to_value),
        }
    }

    fn message_label(&self, message: &Message, _: Language) -> MessageLabel {
        match message {
            Message::Yes => MessageLabel::reply(true),
            Message::Acknowledgement => MessageLabel::acknowledgement(),
            Message::No => MessageLabel::reply(false),
            _ => MessageLabel::default(),
        }
    }

    picture_hooks!(labels, arrow_label, grid);

    fn rules(&self, step: &Step<'_, CommitProcess>, _: &CommitProcess) -> Vec<&'static str> {
        rules::of_step(step)
    }

    fn explains_steps(&self) -> bool {
        true
    }

    fn explain_step(&self, transition: &Transition<'_, CommitProcess>) -> Explanation {
        Explanation::because(explanation::of_step(transition))
    }

    fn has_moments(&self) -> bool {
        true
    }

    fn moments<'a>(
        &self,
        transition: &Transition<'_, CommitProcess>,
        _: impl Iterator<Item = Step<'a, CommitProcess>>,
    ) -> Vec<Moment> {
        moments::of_step(transition).into_iter().collect()
    }

    fn kind_of(&self, message: &Message) -> usize {
        match message {
            Message::Prepare => 0,
            Message::Yes => 1,
            Message::No => 2,
            Message::Outcome(Outcome::Commit) => 3,
            Message::Outcome(Outcome::Abort) => 4,
            Message::Acknowledgement => 5,
            Message::DecisionRequest => 6,
        }
    }

    fn describe_message(&self, _: &Message, _: Language) -> String {
        String::new()
    }

    fn proposed_value(&self, message: &Message) -> Option<Value> {
        match message {
            Message::Outcome(outcome) => Some(outcome.to_value()),
            _ => None,
        }
    }

    fn timer_title(&self, _: Timeout) -> Phrase {
        phrase!("timeout", "超时")
    }

    fn input_voice(&self, _: &OperatorDecision) -> Voice {
        Voice::Object
    }

    fn describe_input(&self, p: ProcessId, input: &OperatorDecision, language: Language) -> String {
        match input.0 {
            Outcome::Commit => {
                say!(language, "An operator tells {p} to commit", "操作员要求 {p} 提交")
            }
            Outcome::Abort => {
                say!(language, "An operator tells {p} to abort", "操作员要求 {p} 中止")
            }
        }
    }

    fn describe_output(&self, notice: &CommitOutput, language: Language) -> Option<String> {
        Some(match notice {
            CommitOutput::VotedYes => say!(language, "votes yes", "投赞成票"),
            CommitOutput::UnilateralAbort(AbortCause::VotedNo) => {
                say!(language, "votes no", "投反对票")
            }
            CommitOutput::UnilateralAbort(AbortCause::Timeout) => {
                say!(language, "times out", "超时")
            }
            CommitOutput::UnilateralAbort(AbortCause::EmptyLog) => {
                say!(language, "finds nothing in its log", "发现日志为空")
            }
            CommitOutput::UnilateralAbort(AbortCause::DecisionRequested) => {
                say!(language, "has not voted yet, and will not", "尚未投票，也不再投票")
            }
            CommitOutput::UnilateralAbort(AbortCause::Operator) => {
                say!(language, "is told to abort", "被要求中止")
            }
            CommitOutput::Decided(record) if logged_outcome(record) == Some(Outcome::Commit) => {
                say!(language, "commits", "提交事务")
            }
            CommitOutput::Decided(_) => say!(language, "aborts", "中止事务"),
            CommitOutput::Contradicted(Outcome::Commit) => say!(
                language,
                "learns that the others commit, but has aborted",
                "得知其他进程提交，而自己已经中止"
            ),
            CommitOutput::Contradicted(Outcome::Abort) => say!(
                language,
                "learns that the others abort, but has committed",
                "得知其他进程中止，而自己已经提交"
            ),
        })
    }

    fn values(&self, notice: &CommitOutput) -> (Option<Value>, Option<Value>) {
        match notice {
            CommitOutput::Decided(record) => (logged_outcome(record).map(Outcome::to_value), None),
            _ => (None, None),
        }
    }

    fn goal(&self, _: &Scenario, _: &dyn GlobalState<Self::Process>) -> Goal {
        Goal { decides_on_timeout: true, ..Goal::new(Purpose::Decision) }
    }

    fn goal_text(&self) -> &'static dyn GoalText {
        &outcome::Transaction
    }

    fn explain_blocking(
        &self,
        all: &dyn GlobalState<Self::Process>,
        waiting: ProcessSet,
        language: Language,
    ) -> Option<String> {
        outcome::explain_blocking(all, waiting, language)
    }

    fn explain_decision(
        &self,
        all: &dyn GlobalState<Self::Process>,
        language: Language,
    ) -> Option<(ProcessId, String)> {
        outcome::explain_decision(all, language).map(|reason| (process::COORDINATOR, reason))
    }

    fn describe_reason(&self, reason: &Reason, language: Language) -> String {
        match reason {
            Reason::AlreadyDecided(outcome) => {
                let ended = outcome_phrase(*outcome).say(language);
                say!(language, "it has {ended}", "它{ended}")
            }
            Reason::AlreadyCounted => {
                say!(language, "it has already counted this", "这条消息已经计入")
            }
            Reason::Uncertain => {
                say!(language, "it does not know the outcome either", "它也不知道结果")
            }
            Reason::Collecting => say!(language, "it is still collecting votes", "它还在收集投票"),
            Reason::HeuristicDecision => say!(
                language,
                "it holds an operator's decision, which binds no other process",
                "它的决定由操作员做出，对其他进程没有约束力"
            ),
            Reason::NotPrepared => say!(
                language,
                "no process may commit before voting",
                "任何进程都不能在投票之前提交"
            ),
        }
    }

    fn find_cause(&self, trace: LazyTrace<'_, CommitProcess>, language: Language) -> Option<Cause> {
        causes::find(&trace(), language)
    }

    fn bugs_that_need_restarts(&self) -> &'static [&'static str] {
        causes::NEED_RESTARTS
    }
}
