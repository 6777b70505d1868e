//! The sentences about an overlay's maintenance in free play.

use super::{Sentence, Wording};
use crate::outcome::request::affected;
use crate::overlay::{MAX_NAMED, Repair, convergence, nodes, repairs_itself, some_nodes};
use bivalent_engine::run::Upkeep;
use bivalent_engine::sim::{Action, ProcessSet};
use bivalent_wire::overlays::identifiers::PeerView;
use bivalent_wire::property::ONE_LEADER;
use bivalent_wire::words::{Clause, agreeing};
use bivalent_wire::{OutcomeKind, RepairResult, VerdictStatus, say};

impl Wording<'_> {
    /// Adds the result of maintenance to the sentence about a lookup.
    pub(super) fn with_repair(&self, Sentence { headline, reason }: Sentence) -> Sentence {
        let Some((repair, upkeep)) = self.analysis.repair.as_ref().zip(self.now.goal.upkeep) else {
            return self.explained(headline, &[Some(reason), self.dropped_contact()]);
        };

        if let Some(headline) = self.failed_healing() {
            return Sentence { headline, reason: self.wrong_table().unwrap_or_default() };
        }

        let news =
            self.unfinished_repair().unwrap_or_else(|| self.successful_repair(repair, upkeep));
        match (repair.result, self.analysis.kind) {
            // The failure's reason describes tables that have been repaired since.
            (RepairResult::Repaired, OutcomeKind::Violated) => {
                self.past_wrong_leader().unwrap_or(Sentence { headline, reason: news })
            }
            (RepairResult::Repaired, OutcomeKind::Blocked) if self.states_assumption() => {
                Sentence { headline, reason: news }
            }
            // The picture shows the route, so the sentence keeps only what became of the key.
            (RepairResult::Repaired | RepairResult::Failed, OutcomeKind::Survived)
                if self.routed_join().is_none() =>
            {
                let key = (self.join_of_newcomer())
                    .or_else(|| self.change_of_owner())
                    .or_else(|| self.detour());
                self.explained(headline, &[key, Some(news)])
            }
            _ => self.explained(headline, &[Some(reason), Some(news)]),
        }
    }

    /// Says that the lookup has tried a node which is down.
    fn detour(&self) -> Option<String> {
        let missed = self.analysis.trial.lookup.as_ref()?.missed;
        let down = missed.without(self.now.running());
        let whom = self.names(down);
        (!down.is_empty())
            .then(|| say!(self.language, "It took a detour around {whom}.", "它绕过了 {whom}。"))
    }

    /// Says when the leaders were wrong, and who they were. The picture shows the right ones again.
    fn past_wrong_leader(&self) -> Option<Sentence> {
        let (language, now) = (self.language, self.now);
        let monitor = &now.state.monitors()[self.analysis.violated?];
        if monitor.name() != ONE_LEADER {
            return None;
        }

        let verdict = monitor.verdict(now.engine(), language);
        let (step, why) = (verdict.witness.last()?, &verdict.why);
        let headline = say!(
            language,
            "a slice had a wrong leader for a while",
            "有一个切片的领导者曾一度出错"
        );
        let reason = say!(
            language,
            "At step {step}, {why} The tables are right again.",
            "在第 {step} 步，{why}各表现已恢复正确。"
        );
        Some(Sentence { headline: Clause::new(headline), reason })
    }

    /// Returns the headline for a healing after which the tables stay wrong.
    pub(super) fn failed_healing(&self) -> Option<Clause> {
        let text = say!(self.language, "the overlay does not heal", "覆盖网络没能恢复");
        self.analysis.has_failed_to_heal().then(|| Clause::new(text))
    }

    /// Says that maintenance is paused or has failed.
    pub(super) fn unfinished_repair(&self) -> Option<String> {
        Some(match self.analysis.repair_result()? {
            RepairResult::Repaired => return None,
            // The sentence's button already offers to end the fault.
            RepairResult::Paused if self.states_assumption() => String::new(),
            RepairResult::Paused => self.paused_repair(),
            RepairResult::Failed => self.failed_repair(),
        })
    }

    /// Says who has noticed the fault or acted, and what is right again.
    fn successful_repair(&self, repair: &Repair, upkeep: Upkeep) -> String {
        let (language, table) = (self.language, upkeep.table.say(self.language));
        let result = match repair.was_needed {
            true => say!(language, "every {table} is right again", "所有{table}都已恢复正确"),
            false => say!(language, "every {table} is still right", "所有{table}仍然正确"),
        };
        let clause = match self.cause_of_repair(repair, upkeep) {
            // The lookup would seem to have met tables that were already repaired.
            Some(cause) if self.detour().is_some() => {
                say!(language, "in the end, {cause}, and {result}", "最终，{cause}，{result}")
            }
            Some(cause) => say!(language, "{cause}, and {result}", "{cause}，{result}"),
            None => result,
        };
        let sentence = Clause::new(clause).sentence(language);

        // The partition has done so little harm only because maintenance was paused.
        let risk = upkeep.risk.say(language);
        let has_healed = self.analysis.action() == Some(&Action::HealAll);
        let is_harmless =
            self.untold_properties(VerdictStatus::Violated).is_empty() && !self.states_assumption();
        let caveat = (has_healed && is_harmless).then(|| {
            say!(
                language,
                "Maintenance during a partition can {risk}.",
                "如果分区期间照常维护，就可能{risk}。"
            )
        });
        self.join(&[Some(sentence), caveat])
    }

    fn cause_of_repair(&self, repair: &Repair, upkeep: Upkeep) -> Option<String> {
        let (language, action) = (self.language, self.analysis.action()?);

        if !repair.noticing.is_empty() && !action.is_repair() {
            // A count would contradict the list of changes, which lacks those that only routed a lookup.
            let who = match repair.noticing.len() {
                ..=MAX_NAMED => some_nodes(repair.noticing, language),
                _ => say!(language, "other nodes", "其他节点"),
            };
            let whom = self.names(repair.silent);
            let is = agreeing(repair.silent.len(), "is", "are");
            return Some(say!(
                language,
                "{who} noticed that {whom} {is} silent",
                "{who} 发现 {whom} 没有应答"
            ));
        }
        if !repair.asked.is_empty() {
            let (who, done) = (some_nodes(repair.asked, language), upkeep.done.say(language));
            return Some(format!("{who} {done}"));
        }

        let who = self.names(affected(action));
        matches!(action, Action::Recover(p, _) if !self.outsiders().contains(*p))
            .then(|| say!(language, "{who} has joined again", "{who} 已重新加入"))
    }

    fn paused_repair(&self) -> String {
        let (language, slow) = (self.language, self.now.slow());
        if !self.now.engine().network().cuts.is_empty() {
            return say!(
                language,
                "Maintenance is paused here, because each side would forget the other.",
                "这里暂停了维护，否则分区两侧会忘掉对方。"
            );
        }
        if slow.is_empty() {
            return say!(
                language,
                "Maintenance is paused here until every message gets through in time.",
                "这里暂停了维护，等消息都能按时送达再继续。"
            );
        }

        let (who, is) = (self.names(slow), agreeing(slow.len(), "is", "are"));
        say!(
            language,
            "Maintenance is paused here until {who} {is} back.",
            "这里暂停了维护，等 {who} 回来再继续。"
        )
    }

    fn failed_repair(&self) -> String {
        let language = self.language;
        let failure =
            say!(language, "Maintenance has not repaired the tables.", "维护没能修复这些表。");
        self.join(&[Some(failure), self.wrong_table()])
    }

    fn wrong_table(&self) -> Option<String> {
        Some(convergence(self.now)?.verdict(self.now.engine(), self.language).why)
    }

    /// Says who has dropped a crashed contact, in an overlay that repairs its tables only by use.
    fn dropped_contact(&self) -> Option<String> {
        let Action::Crash(p) = *self.analysis.action()? else { return None };
        if !repairs_itself(self.run) || self.now.goal.upkeep.is_some() || self.states_assumption() {
            return None;
        }

        let knowing = |nodes: Vec<PeerView>| -> ProcessSet {
            let knows = |node: &PeerView| node.pointers.iter().any(|it| it.to == p.0);
            self.now.running().iter().filter(|q| knows(&nodes[q.0 as usize])).collect()
        };
        let (before, after) = (knowing(nodes(&self.analysis.start)), knowing(nodes(self.now)));
        let dropping = before.without(after);
        if dropping.is_empty() || after.is_empty() {
            return None;
        }

        let (who, has) = (self.names(dropping), agreeing(dropping.len(), "has", "have"));
        Some(say!(
            self.language,
            "{who} {has} dropped {p}, and the others will drop it when they next try it.",
            "{who} 已删除 {p}，其他节点要等下次联系它时才会删除。"
        ))
    }
}
