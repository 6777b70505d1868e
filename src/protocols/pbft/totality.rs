//! The totality property: if one correct replica executes a request, every correct replica
//! eventually does. Atomic broadcast calls this agreement, but here that name is used for agreement
//! on each sequence number.

use super::memory::Memory;
use super::messages::Message;
use super::outlook::{can_reach, memory};
use super::process::Node;
use bivalent_engine::check::{Monitor, Sequence, Status, Verdict};
use bivalent_engine::sim::{GlobalState, LocalState, ProcessId, ProcessSet, Status as Life};
use bivalent_wire::words::{Language, Phrase, list};
use bivalent_wire::{phrase, say};

/// The totality monitor. It is stateless: each replica's progress is on its disk, even after a
/// permanent crash.
#[derive(Clone, Copy, Debug)]
pub struct Totality;

/// Returns the highest sequence number executed by a correct replica, and the surviving correct
/// replicas that lag behind it. Byzantine replicas and those that lost their disks are excluded.
fn behind(all: &dyn GlobalState<Node>) -> (Sequence, ProcessSet) {
    let forgot: ProcessSet = all.forgotten().iter().map(|(_, p)| *p).collect();
    let is_correct = |p: &ProcessId| !forgot.contains(*p) && !all.slot(*p).is_traitor;
    let correct = all.ids().filter(is_correct);
    let correct: Vec<(ProcessId, Sequence)> =
        correct.filter_map(|p| Some((p, memory(all, p)?.executed))).collect();
    let most = correct.iter().map(|(_, executed)| *executed).max().unwrap_or_default();
    let late = correct.iter().filter(|(_, executed)| *executed < most).map(|(p, _)| *p);
    (most, late.filter(|p| all.slot(*p).status != Life::Stopped).collect())
}

/// Describes the known reasons why replicas lag, such as `p1 down, p2 not aware of it`.
fn reasons(all: &dyn GlobalState<Node>, late: ProcessSet, language: Language) -> Option<String> {
    let of = |is_so: &dyn Fn(ProcessId, &Memory) -> bool| -> ProcessSet {
        late.iter().filter(|p| memory(all, *p).is_some_and(|own| is_so(*p, own))).collect()
    };
    let is_sent = |p: ProcessId| all.messages().any(|(_, it)| it.to == p && it.id.from != p);
    let has_state = |it: &Memory, own: &Memory| it.low > own.executed;
    let has_log = |it: &Memory, own: &Memory| it.low <= own.executed && it.executed > own.executed;
    let others = |own: &Memory, has: fn(&Memory, &Memory) -> bool| {
        all.left().iter().filter_map(|q| memory(all, q)).any(|it| has(it, own))
    };
    let down = of(&|p, _| all.slot(p).status.is_down());
    let unaware = of(&|p, own| !own.restless && !is_sent(p)).without(down);
    let discarded = of(&|p, own| {
        let votes = all.messages().any(|(_, it)| {
            it.to == p && matches!(it.message, Message::Vote(_) | Message::PrePrepare(..))
        });
        !votes && others(own, has_state) && !others(own, has_log)
    });
    let told = [
        (down, phrase!("{} down", "{} 已崩溃")),
        (unaware, phrase!("{} not aware of it until a message arrives", "{} 要收到消息才会知道")),
        (
            discarded.without(down).without(unaware),
            phrase!(
                "only a copy of the state helps {}, as the others have discarded the requests",
                "其他副本已丢弃这些请求，{} 只能获取状态的副本"
            ),
        ),
    ];
    let told = told.into_iter().filter(|(who, _)| !who.is_empty());
    let told =
        told.map(|(who, phrase)| phrase.say(language).replace("{}", &list(language, who.iter())));
    let told: Vec<String> = told.collect();
    (!told.is_empty()).then(|| told.join(&say!(language, ", ", "，")))
}

impl Monitor<Node> for Totality {
    fn name(&self) -> &'static str {
        "totality"
    }

    fn title(&self) -> Phrase {
        phrase!("totality", "全体交付")
    }

    fn heeds(&self, _: &[super::messages::Output], _: LocalState<'_, Node>) -> Option<u128> {
        None
    }

    fn status(&self, all: &dyn GlobalState<Node>) -> Status {
        let (most, late) = behind(all);
        match late.is_empty() {
            true => Status::Holds,
            false if late.iter().all(|p| can_reach(all, p, most)) => Status::Pending,
            false => Status::Impossible,
        }
    }

    fn verdict(&self, all: &dyn GlobalState<Node>, language: Language) -> Verdict {
        let ((most, late), status) = (behind(all), self.status(all));
        let who = list(language, late.iter());
        let why = match status {
            Status::Holds if most == 0 => {
                say!(language, "Nothing has been executed yet.", "尚未执行任何请求。")
            }
            Status::Holds => say!(
                language,
                "Every correct replica that has not crashed for good has executed everything up to sequence number {most}.",
                "未永久停止的正确副本都已执行到序号 {most}。"
            ),
            Status::Impossible => {
                let stuck = late.iter().filter(|p| !can_reach(all, *p, most));
                let stuck = list(language, stuck);
                let rules = all.slot(ProcessId(0)).process.rules();
                let gone = rules.everyone().filter(|p| all.slot(*p).status == Life::Stopped);
                let (gone, quorum, replicas) = (list(language, gone), rules.quorum, rules.replicas);
                say!(
                    language,
                    "Sequence number {most} was executed, and never will be by {stuck}: {gone} crashed for good, and {quorum} of {replicas} replicas are needed.",
                    "序号 {most} 已执行，但 {stuck} 永远执行不到：{gone} 已永久停止，而需要 {replicas} 个副本中的 {quorum} 个。"
                )
            }
            _ => match reasons(all, late, language) {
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
        Verdict { status, why, witness: Vec::new() }
    }

    fn memory(&self) -> u128 {
        0
    }

    fn boxed(&self) -> Box<dyn Monitor<Node>> {
        Box::new(*self)
    }
}
