//! The totality property: if one correct replica executes a request, every correct replica
//! eventually does. Atomic broadcast calls this agreement, but here that name is used for agreement
//! on each sequence number.

use super::config::Config;
use super::messages::{Message, Output};
use super::monitors::SequenceNumber;
use super::monitors::executions::{self, Executions};
use super::process::{PbftProcess, run_config};
use super::state::ReplicaState;
use super::termination::{can_execute_up_to, is_left_alone, persisted_state};
use bivalent_engine::check::{Monitor, PropertyVerdict, VerdictStatus};
use bivalent_engine::sim::{GlobalState, LocalState, ProcessId, ProcessSet, ProcessStatus};
use bivalent_wire::property::TOTALITY;
use bivalent_wire::words::{Language, Phrase, list};
use bivalent_wire::{phrase, say};

/// Checks that every correct replica eventually executes each request that any correct replica has
/// executed.
#[derive(Clone, Debug, Default)]
pub struct Totality {
    /// The executed requests. A replica's disk shows only how far it has come.
    executions: Executions,
}

/// Returns the highest sequence number executed by a correct replica, and the surviving correct
/// replicas that lag behind it. Byzantine replicas and those that lost their disks are excluded.
fn lagging_replicas(all: &dyn GlobalState<PbftProcess>) -> (SequenceNumber, ProcessSet) {
    let forgot: ProcessSet = all.storage_losses().iter().map(|(_, p)| *p).collect();
    let is_correct = |p: &ProcessId| !forgot.contains(*p) && !all.state_of(*p).is_byzantine;
    let correct = all.ids().filter(is_correct);
    let correct: Vec<(ProcessId, SequenceNumber)> =
        correct.filter_map(|p| Some((p, persisted_state(all, p)?.last_executed))).collect();
    let most = correct.iter().map(|(_, executed)| *executed).max().unwrap_or_default();
    let late = correct.iter().filter(|(_, executed)| *executed < most).map(|(p, _)| *p);
    (most, late.filter(|p| all.state_of(*p).status != ProcessStatus::Stopped).collect())
}

/// Describes the known reasons why replicas lag, such as `p1 down, p2 not aware of it`.
fn lag_reasons(
    all: &dyn GlobalState<PbftProcess>,
    late: ProcessSet,
    language: Language,
) -> Option<String> {
    let of = |is_so: &dyn Fn(ProcessId, &ReplicaState) -> bool| -> ProcessSet {
        late.iter().filter(|p| persisted_state(all, *p).is_some_and(|own| is_so(*p, own))).collect()
    };
    let is_sent = |p: ProcessId| all.messages_to(p).any(|it| it.id.from != p);
    let has_state = |it: &ReplicaState, own: &ReplicaState| it.low_water_mark > own.last_executed;
    let has_log = |it: &ReplicaState, own: &ReplicaState| {
        it.low_water_mark <= own.last_executed && it.last_executed > own.last_executed
    };
    let others = |own: &ReplicaState, has: fn(&ReplicaState, &ReplicaState) -> bool| {
        all.surviving().iter().filter_map(|q| persisted_state(all, q)).any(|it| has(it, own))
    };
    let down = of(&|p, _| all.state_of(p).status.is_down());
    let unaware = of(&|p, own| !own.is_status_timer_set && !is_sent(p)).without(down);
    let discarded = of(&|p, own| {
        let is_vote = |it: &Message| matches!(it, Message::Vote(_) | Message::PrePrepare(..));
        let votes = all.messages_to(p).any(|it| is_vote(it.message));
        !votes && others(own, has_state) && !others(own, has_log)
    });
    let causes = [
        (down, phrase!("{} down", "{} 已崩溃")),
        (
            unaware,
            phrase!(
                "{} unaware of it until the next request, as idle replicas send no status messages here",
                "这里空闲的副本不发送状态消息，{} 要到下一个请求才会发现自己落后"
            ),
        ),
        (
            discarded.without(down).without(unaware),
            phrase!(
                "a state transfer is needed for {}, as the others have discarded the requests",
                "其他副本已丢弃这些请求，{} 只能靠状态传输追上"
            ),
        ),
    ];
    let causes = causes.into_iter().filter(|(who, _)| !who.is_empty());
    let causes =
        causes.map(|(who, phrase)| phrase.say(language).replace("{}", &list(language, who.iter())));
    let causes: Vec<String> = causes.collect();
    (!causes.is_empty()).then(|| causes.join(&say!(language, ", ", "，")))
}

impl Monitor<PbftProcess> for Totality {
    fn property(&self) -> (&'static str, Phrase) {
        (TOTALITY, phrase!("totality", "全体交付"))
    }

    fn on_output(&mut self, step: u32, p: ProcessId, output: &Output) {
        if let Output::Event(event) = output {
            executions::record(&mut self.executions, step, p, *event);
        }
    }

    fn on_byzantine(&mut self, _: u32, p: ProcessId) {
        self.executions.exclude_faulty(p);
    }

    fn input_digest(&self, _: &[Output], _: LocalState<'_, PbftProcess>) -> Option<u128> {
        None
    }

    fn status(&self, all: &dyn GlobalState<PbftProcess>) -> VerdictStatus {
        if self.executions.divergence().is_some() {
            return VerdictStatus::Impossible;
        }

        let (most, late) = lagging_replicas(all);
        match late.is_empty() {
            true => VerdictStatus::Holds,
            false if late.iter().any(|p| is_left_alone(all, p)) => VerdictStatus::Impossible,
            false if late.iter().all(|p| can_execute_up_to(all, p, most)) => VerdictStatus::Pending,
            false => VerdictStatus::Impossible,
        }
    }

    fn verdict(&self, all: &dyn GlobalState<PbftProcess>, language: Language) -> PropertyVerdict {
        let status = self.status(all);
        if let Some(divergence) = self.executions.divergence() {
            let sequence = divergence.position;
            let these = list(language, divergence.earlier.processes());
            let those = list(language, divergence.later.processes());
            let why = say!(
                language,
                "At sequence number {sequence}, {those} executed a different request than {these}, and that cannot be undone.",
                "在序号 {sequence} 上，{those} 执行的请求与 {these} 的不同，且无法撤销。"
            );
            return PropertyVerdict { status, why, witness: divergence.steps() };
        }

        let (most, late) = lagging_replicas(all);
        let who = list(language, late.iter());
        let why = match status {
            VerdictStatus::Holds if most == 0 => {
                say!(language, "Nothing has been executed yet.", "尚未执行任何请求。")
            }
            VerdictStatus::Holds => say!(
                language,
                "Every correct replica that has not crashed permanently has executed all requests up to sequence number {most}.",
                "未永久崩溃的正确副本都已执行到序号 {most}。"
            ),
            VerdictStatus::Impossible
                if let Some(p) = late.iter().find(|p| is_left_alone(all, *p)) =>
            {
                say!(
                    language,
                    "Sequence number {most} was executed, but {p} can never execute it: it has left the view alone, and no client is left whose requests would let it catch up.",
                    "序号 {most} 已执行，但 {p} 永远执行不到：它独自离开了当前视图，而且已没有客户端能发出请求让它追上。"
                )
            }
            VerdictStatus::Impossible => {
                let stuck = late.iter().filter(|p| !can_execute_up_to(all, *p, most));
                let stuck = list(language, stuck);
                let Config { replicas, quorum, .. } = *run_config(all);
                let gone = ProcessSet::from_count(replicas).without(all.surviving());
                let gone = list(language, gone.iter());
                say!(
                    language,
                    "Sequence number {most} was executed, but {stuck} can never execute it: {gone} crashed permanently, and a quorum is {quorum} of {replicas} replicas.",
                    "序号 {most} 已执行，但 {stuck} 永远执行不到：{gone} 已永久崩溃，而法定人数是 {replicas} 个副本中的 {quorum} 个。"
                )
            }
            _ => match lag_reasons(all, late, language) {
                Some(reasons) => say!(
                    language,
                    "Sequence number {most} was executed, but not yet by {who} ({reasons}).",
                    "序号 {most} 已执行，但 {who} 还没有（{reasons}）。"
                ),
                None => say!(
                    language,
                    "Sequence number {most} was executed, but not yet by {who}.",
                    "序号 {most} 已执行，但 {who} 还没有。"
                ),
            },
        };
        PropertyVerdict { status, why, witness: Vec::new() }
    }

    fn fingerprint(&self) -> u128 {
        self.executions.fingerprint()
    }
}
