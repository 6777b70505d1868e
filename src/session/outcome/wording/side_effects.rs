//! The sentences that compare a run with the same run without its last action.

use super::{Scope, Sentence, Wording};
use crate::outcome::side_effects::Suspicion;
use bivalent_engine::run::Purpose;
use bivalent_engine::sim::{Action, ProcessSet};
use bivalent_wire::words::{Clause, agreeing, duration};
use bivalent_wire::{OutcomeKind, say};

/// The maximum number of affected processes that are named.
const MAX_NAMED: u32 = 3;

impl Wording<'_> {
    pub(super) fn unchanged(&self) -> Sentence {
        let (language, achievement) = (self.language, self.achievement(false));
        if !self.makes_no_difference() {
            return self.explained(achievement, &[self.not_awaited(), self.delay()]);
        }

        let action = self.action_noun();
        let headline = say!(language, "the {action} made no difference", "这次{action}没有影响");
        let on_time = say!(language, " with no extra delay", "，时间也和原来一样");
        let reason = achievement.followed_by(&on_time).sentence(language);
        Sentence { headline: Clause::new(headline), reason }
    }

    /// True if the run is unchanged, and not even a process that has moved is served later.
    fn makes_no_difference(&self) -> bool {
        self.analysis.kind == OutcomeKind::Unchanged && self.analysis.side_effects.delays.is_empty()
    }

    fn action_noun(&self) -> String {
        let language = self.language;
        match self.analysis.action() {
            Some(Action::Drop(_)) => say!(language, "lost message", "消息丢失"),
            Some(Action::Duplicate(_)) => say!(language, "duplicate", "消息重复"),
            Some(Action::Delay(..) | Action::Hold(_)) => say!(language, "delay", "延迟"),
            Some(Action::Move(..)) => say!(language, "move", "移动"),
            _ => say!(language, "intervention", "干预"),
        }
    }

    /// Returns the headline for a run in which the action makes a node suspect a running one.
    pub(super) fn achievement_with_suspicion(&self) -> Option<Clause> {
        let Suspicion { node, suspect, step } = self.analysis.side_effects.suspicion?;
        let is_ahead =
            self.scope == Scope::Forecast && step > self.analysis.trial.request.postponed_to;
        let suspects = if is_ahead { "suspects" } else { "suspected" };
        Some(self.achievement(false).followed_by(&say!(
            self.language,
            ", but {node} wrongly {suspects} {suspect}",
            "，但 {node} 误判 {suspect} 已崩溃"
        )))
    }

    /// Says why a node has suspected a running one.
    pub(super) fn cause_of_suspicion(&self) -> Option<String> {
        let Suspicion { node, suspect, .. } = self.analysis.side_effects.suspicion?;
        Some(say!(
            self.language,
            "{node} got no reply in time, and took {suspect} for crashed.",
            "{node} 没有及时收到应答，便以为 {suspect} 崩溃了。"
        ))
    }

    /// Says what else the action has changed.
    pub(super) fn side_effects(&self) -> String {
        // Among several actions, a reader could not tell which one is meant.
        let is_clear = self.scope != Scope::WholeRun;
        // The times of two different decisions are not comparable.
        let delay = self.delay().filter(|_| is_clear && self.other_value().is_none());
        self.join(&[
            delay,
            self.missed_execution(),
            self.changed_copies(),
            self.unmet_property(),
            self.changed_tables(),
        ])
    }

    fn delay(&self) -> Option<String> {
        let (language, delays) = (self.language, &self.analysis.side_effects.delays);
        // The clock of an asynchronous run only counts events.
        let longest = delays.values().max().filter(|_| self.now.engine().is_timed())?;

        let (action, time) = (self.action_noun(), duration(longest.0, language));
        let late: ProcessSet = delays.keys().copied().collect();
        let who = match late.len() {
            _ if self.purpose == Purpose::Lookup => say!(language, "the lookup", "查找"),
            ..=MAX_NAMED => self.names(late),
            count => {
                let count = self.number(count);
                say!(language, "{count} processes", "{count} 个进程")
            }
        };
        let up_to = if late.len() > 1 { say!(language, "up to ", "最多") } else { String::new() };
        Some(say!(
            language,
            "The {action} holds up {who} by {up_to}{time}.",
            "这次{action}使 {who} {up_to}晚了 {time}。"
        ))
    }

    fn missed_execution(&self) -> Option<String> {
        let behind = self.analysis.side_effects.left_behind;
        // While the run goes on, a replica may still catch up.
        if behind.is_empty() || !self.analysis.trial.cursor.engine().is_quiescent() {
            return None;
        }

        let (who, does) = (self.names(behind), agreeing(behind.len(), "does", "do"));
        Some(self.foreseen(say!(
            self.language,
            "{who} {does} not execute the last request",
            "{who} 不会执行最后一个请求"
        )))
    }

    fn changed_copies(&self) -> Option<String> {
        let replicas = self.analysis.side_effects.changed_copies;
        let (who, ends) = (self.names(replicas), agreeing(replicas.len(), "ends", "end"));
        (!replicas.is_empty()).then(|| {
            self.foreseen(say!(
                self.language,
                "{who} {ends} up with a different copy as a result",
                "{who} 的副本因此与原来不同"
            ))
        })
    }

    fn unmet_property(&self) -> Option<String> {
        let monitor = &self.now.state.monitors()[self.analysis.side_effects.failure?.property];
        Some(monitor.verdict(self.now.engine(), self.language).why)
    }

    fn changed_tables(&self) -> Option<String> {
        let (language, effects) = (self.language, &self.analysis.side_effects);
        // While maintenance goes on, a difference may be a matter of timing.
        let is_final = self.analysis.trial.cursor.engine().is_quiescent();
        if effects.changed_tables.is_empty() || !is_final {
            return None;
        }

        // After a move, an entry may be marked as stale only because another node is now nearer.
        let are_stale = !effects.stale_tables.is_empty() && effects.suspicion.is_some();
        let nodes = if are_stale { effects.stale_tables } else { effects.changed_tables };
        let who = match nodes.len() {
            ..=MAX_NAMED => self.names(nodes),
            count => say!(language, "{count} nodes", "{count} 个节点"),
        };
        let ends = agreeing(nodes.len(), "ends", "end");
        Some(self.foreseen(if are_stale {
            say!(language, "{who} {ends} up with a wrong table", "{who} 的表最终有误")
        } else {
            say!(
                language,
                "{who} {ends} up with a different table as a result",
                "{who} 的表因此与原来不同"
            )
        }))
    }
}
