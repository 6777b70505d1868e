//! Termination analysis for two-phase commit: the messages that each undecided process is waiting
//! for.

use super::messages::{Message, Notice, Outcome, Stage};
use super::process::{COORDINATOR, Member};
use super::promises::{can_tell, outcome};
use bivalent_engine::check::{
    self, Consensus, Missing, Obstacle, Prospect, Value, Wait, under_way,
};
use bivalent_engine::sim::{GlobalState, LocalState, ProcessId, ProcessSet, Recovery};
use bivalent_wire::words::{Language, list};
use bivalent_wire::{phrase, say};

impl Consensus for Member {
    /// A vote alone decides nothing, so no output is reported as a consensus event.
    fn notice(_: &Notice) -> Option<check::Notice> {
        None
    }

    fn decision(slot: LocalState<'_, Self>) -> Option<Value> {
        outcome(slot.stable).map(Outcome::value)
    }

    fn proposal(_: LocalState<'_, Self>) -> Option<Value> {
        None
    }

    fn missing(configuration: &dyn GlobalState<Self>, p: ProcessId) -> Missing {
        let (member, left) = (&configuration.slot(p).process, configuration.left());
        let others = left.without(ProcessSet::from_iter([p]));
        let coordinator = ProcessSet::from_iter([COORDINATOR]);
        let sent = |is_such: fn(&Message) -> bool| under_way(configuration, p, is_such);
        let (kind, need, from, sent) = match member.record.stage {
            Stage::Ended(_) => {
                let sent = sent(|it| *it == Message::Acknowledgement);
                let from = others.or(sent).without(member.acknowledged);
                if from.is_empty() {
                    return Missing::Retry;
                }
                (phrase!("acknowledgement", "个确认"), from.len(), from, sent)
            }
            Stage::Working if p == COORDINATOR => {
                let sent = sent(|it| *it == Message::Yes);
                let from = ProcessSet::first(configuration.processes()).without(member.votes);
                (phrase!("yes vote", "张赞成票"), from.len(), from, sent)
            }
            Stage::Working => {
                let sent = sent(|it| *it == Message::Prepare);
                (phrase!("request to prepare", "个准备请求"), 1, coordinator, sent)
            }
            Stage::Prepared => {
                let sent = sent(|it| matches!(it, Message::Outcome(_)));
                let can_tell = |q: &ProcessId| can_tell(*q, configuration.slot(*q));
                let from = others.iter().filter(can_tell).collect::<ProcessSet>().or(sent);
                if from.is_empty() {
                    return Missing::Asked(phrase!("commit or abort by hand", "人工提交或中止"));
                }
                (phrase!("decision", "个决定"), 1, from, sent)
            }
        };
        Missing::Answers(Wait { sent, ..Wait::new(p, kind, need.max(1), from) })
    }

    fn is_sound(configuration: &dyn GlobalState<Self>) -> bool {
        let bug = |p| configuration.slot(p).process.rules.bug;
        configuration.ids().all(|p| bug(p) == super::process::Bug::None)
    }

    /// An operator or a restart can always end the transaction, unless the process has already
    /// announced an outcome that it has not logged.
    fn prospect(configuration: &dyn GlobalState<Self>, p: ProcessId) -> Prospect {
        let stays = configuration.crashes_of(p).recovery == Recovery::Never;
        match stays && !unheard(configuration, p).is_empty() {
            true => Prospect::Closed,
            false => Prospect::Open,
        }
    }

    fn obstacle(
        configuration: &dyn GlobalState<Self>,
        p: ProcessId,
        language: Language,
    ) -> Obstacle {
        let gone = unheard(configuration, p);
        let who = list(language, gone.iter());
        let why = say!(
            language,
            "it writes the outcome down only once all have acknowledged it, and {who} crashed for good",
            "它要等所有进程都确认之后才写下结果，而 {who} 已永久停止"
        );
        Obstacle::of_crashes(why, gone)
    }
}

/// Returns the permanently crashed processes whose missing acknowledgements keep `p` from logging
/// its outcome (`Bug::LateLog`).
fn unheard(configuration: &dyn GlobalState<Member>, p: ProcessId) -> ProcessSet {
    let slot = configuration.slot(p);
    let is_told = matches!(slot.process.record.stage, Stage::Ended(_)) && !slot.status.is_down();
    if !is_told || outcome(slot.stable).is_some() {
        return ProcessSet::default();
    }
    let sent = under_way(configuration, p, |it| *it == Message::Acknowledgement);
    let heard = slot.process.acknowledged.or(sent).or(configuration.left());
    ProcessSet::first(configuration.processes()).without(heard)
}
