//! The sentences for runs that serve every running process.

use super::{Scope, Sentence, Wording};
use crate::outcome::obstacle::responsive;
use crate::outcome::request::affected;
use crate::run::NewRun;
use crate::switch::restoring_settings;
use bivalent_engine::run::{Epoch, Protocol, ProtocolText, Purpose};
use bivalent_engine::sim::{Action, ProcessStatus};
use bivalent_wire::property::LEADER_COMPLETENESS;
use bivalent_wire::words::{Clause, agreeing, capitalize};
use bivalent_wire::{ActionKind, RoleKind, VerdictStatus, say};

impl Wording<'_> {
    pub(super) fn too_late(&self) -> Sentence {
        let language = self.language;
        let reason = if self.has_all_rules() {
            let decision = self.deciders().first().map(|(value, _)| self.decision(*value));
            decision.map(|it| self.text.finality(&it, language))
        } else {
            self.decisions().map(|it| it.sentence(language))
        };
        let reason = reason.unwrap_or_default();
        Sentence { headline: Clause::new(say!(language, "too late", "太迟了")), reason }
    }

    pub(super) fn survived(&self) -> Sentence {
        let language = self.language;
        // A forecast has the result as its headline, and needs only the reasons.
        let is_forecast = self.scope == Scope::Forecast;
        let achieved = (!is_forecast).then(|| self.achievement(false).sentence(language));
        // A service can answer the latest move after a violation, which must not be denied.
        let is_safe = self.now.violated().is_empty();

        if let Some(lie) = self.equivocation().filter(|_| is_safe) {
            if let Some(alone) = self.lone_correct_replica() {
                let reason = self.join(&[Some(lie), Some(alone), self.served_later()]);
                return Sentence { headline: self.achievement(false), reason };
            }

            let result = self.takeover().map(|it| it.sentence(language)).or(achieved);
            let headline = Clause::new(say!(language, "the lie fails", "欺骗没有得逞"));
            let reasons = [Some(lie), result, self.served_later(), self.left_behind()];
            return self.explained(headline, &reasons);
        }
        if let Some(headline) = self.disrupted() {
            let reason = [self.disruption(), self.overwriting(), self.commit_despite_disruption()];
            return self.explained(headline, &reason);
        }
        if let Some(headline) = self.takeover() {
            let reason = (self.mistaken_for_crashed())
                .or_else(|| self.later_term())
                .or_else(|| self.kept_entries())
                .or_else(|| self.view_change());

            // A commit by the leader before it would seem to contradict the headline.
            let answerer = self.analysis.trial.answer.map(|answer| answer.at.process);
            let is_by_other =
                self.purpose == Purpose::Log && answerer.is_some_and(|p| !self.now.leads(p));
            let achieved = achieved.filter(|_| !is_by_other);

            let reason = [
                reason.or(achieved),
                self.lone_correct_replica(),
                self.grown_timeouts(),
                self.overwriting(),
            ];
            return self.explained(headline, &reason);
        }
        if let Some(overwrite) = self.overwrite() {
            let fate = if is_forecast { self.overwriting() } else { overwrite.excuse(language) };
            return self.explained(overwrite.clause(language), &[fate, achieved]);
        }
        if let Some(headline) = self.achievement_with_suspicion() {
            let reason = self.join(&[self.cause_of_suspicion(), Some(self.side_effects())]);
            return Sentence { headline, reason };
        }

        if let Some(sentence) = self.routed_join() {
            return sentence;
        }

        let kind = self.analysis.action().and_then(Action::kind);
        let is_plain_move = matches!(self.analysis.action(), Some(Action::Move(..)));
        let is_fault = !matches!(kind, None | Some(ActionKind::Repair | ActionKind::Request));
        let headline = match self.other_value() {
            Some(headline) if self.scope == Scope::LastAction => headline,
            _ => self.achievement(is_fault && !is_plain_move),
        };

        // The usual reasons are guarantees.
        let has_usual_reason = is_safe && !is_forecast;

        // The first reason that applies is told. A new one belongs before every reason that is true
        // of more runs, or it would never be reached.
        let cause = (self.ignored())
            .or_else(|| self.join_of_newcomer())
            .or_else(|| self.route())
            .or_else(|| self.grown_timeouts())
            .or_else(|| self.rival_proposal())
            .or_else(|| Some(self.join(&[self.other_round(), Some(self.own_value()?)])))
            .or_else(|| self.explained_decision())
            .or_else(|| self.later_term())
            .or_else(|| self.repaired())
            .or_else(|| self.other_round())
            .or_else(|| self.participation())
            .or_else(|| self.honesty())
            .or_else(|| self.already_final().filter(|_| is_fault && self.has_all_rules()))
            .or_else(|| self.running_quorum())
            .or_else(|| has_usual_reason.then(|| self.usual_reason()));
        let reason = [cause, Some(self.side_effects()), self.overwriting(), self.served_later()];
        self.explained(headline, &reason)
    }

    /// Returns the protocol's reason for its decision, and mentions a repair that it leaves out.
    fn explained_decision(&self) -> Option<String> {
        let (decider, reason) =
            self.now.protocol().explain_decision(self.now.engine(), self.language)?;

        // The reason covers the decider's own restart.
        let is_covered =
            matches!(self.analysis.action(), Some(Action::Recover(p, _)) if *p == decider);
        Some(self.join(&[Some(reason), self.repaired().filter(|_| !is_covered)]))
    }

    /// True unless a bug or a setting switches a clause off, which may void any guarantee.
    pub(super) fn has_all_rules(&self) -> bool {
        restoring_settings(self.run).is_empty()
    }

    /// Says that a lie has found no two correct replicas to divide, and so has not been defeated.
    pub(super) fn lone_correct_replica(&self) -> Option<String> {
        let correct = self.now.goal.quorum?.servers.intersection(self.now.running());
        let has_liar = !self.now.processes(|state| state.behaviour().is_some()).is_empty();
        (has_liar && correct.len() == 1).then(|| {
            say!(
                self.language,
                "Only one correct replica is running, so there is no other to disagree with it.",
                "只有一个正确的副本在运行，所以没有别的副本会与它产生分歧。"
            )
        })
    }

    pub(super) fn takeover(&self) -> Option<Clause> {
        let p = self.analysis.new_leader()?.process;
        let leader = self.now.protocol().info().presentation.leader?.say(self.language);
        Some(Clause::about(p, say!(self.language, "is the new {leader}", "成为新的{leader}")))
    }

    /// Says how the replicas of a service with clients have come to their new leader.
    fn view_change(&self) -> Option<String> {
        let (old, new) = (self.analysis.old_leader?.process, self.analysis.new_leader()?);
        let (view, number) = new.epoch?.tenure()?;
        let view = view.say(self.language);
        (self.now.goal.has_clients && old != new.process).then(|| {
            say!(
                self.language,
                "The replicas gave up on {old}, and moved to {view} {number}.",
                "副本们不再等待 {old}，进入了{view} {number}。"
            )
        })
    }

    /// Says that the new leader has lost nothing, if a property has checked that.
    fn kept_entries(&self) -> Option<String> {
        // The headline of a forecast ends with a command, which "it" would seem to mean.
        let leader = if self.scope == Scope::Forecast { "The new leader" } else { "It" };
        let completeness = self.now.state.monitor(LEADER_COMPLETENESS)?;
        (completeness.status(self.now.engine()) == VerdictStatus::Holds).then(|| {
            say!(self.language, "{leader} has every committed entry.", "已提交的条目都没有丢失。")
        })
    }

    /// Mentions an overwritten command beside another headline.
    pub(super) fn overwriting(&self) -> Option<String> {
        let (language, overwrite) = (self.language, self.overwrite()?);
        let fate = overwrite.clause(language).sentence(language);
        Some(self.join(&[Some(fate), overwrite.excuse(language)]))
    }

    /// Names the slow processes that have not decided by the step of the outcome.
    fn slow_learners(&self) -> Option<String> {
        let waiting = self.now.waiting().intersection(self.now.slow());
        let (who, s) = (self.names(waiting), agreeing(waiting.len(), "s", ""));
        (!waiting.is_empty() && self.scope != Scope::Forecast).then(|| {
            say!(self.language, "{who} still wait{s} for the news.", "{who} 还没有得知结果。")
        })
    }

    /// Names the processes that still wait at the step of the outcome.
    fn served_later(&self) -> Option<String> {
        if self.purpose.decides_once() {
            return self.slow_learners();
        }

        let tells_sequel = self.analysis.is_sequel() && self.scope != Scope::Forecast;
        if tells_sequel && self.now.waiting().is_empty() {
            return Some(say!(
                self.language,
                "Every client has its answer.",
                "每个客户端都得到了应答。"
            ));
        }

        let waiting = self.now.waiting().intersection(self.analysis.start.waiting());
        let waiting = waiting.without(self.analysis.trial.served);
        let (who, s) = (self.names(waiting), agreeing(waiting.len(), "s", ""));
        (self.now.goal.has_clients && !waiting.is_empty()).then(|| {
            say!(
                self.language,
                "{who} still wait{s}. If the run goes on, the answer comes later.",
                "{who} 还在等待。如果继续运行，稍后会得到应答。"
            )
        })
    }

    pub(super) fn mistaken_for_crashed(&self) -> Option<String> {
        let (p, leader) = (self.analysis.old_leader?.process, self.analysis.new_leader()?);
        if !self.now.slow().contains(p) || !self.now.engine().network().cuts.is_empty() {
            return None;
        }

        let mistake = say!(
            self.language,
            "{p} is only slow, but the others took it for crashed.",
            "{p} 只是慢，却被误判为崩溃。"
        );

        // A replica has the number of a new view as soon as it asks for that view. And one that goes
        // on to depose leaders does not follow for long.
        let standing = self.now.standing(p);
        let follows = standing.epoch == leader.epoch
            && standing.has_role(RoleKind::Follower)
            && self.analysis.disruption.is_none();
        let is_unaware =
            self.purpose == Purpose::Log && self.now.leads(p) && standing.epoch < leader.epoch;

        let (language, leader) = (self.language, leader.process);
        let sequel = if follows {
            Some(say!(language, "It now follows {leader}.", "现在它跟随 {leader}。"))
        } else if is_unaware {
            Some(say!(language, "It still believes that it leads.", "它仍以为自己是领导者。"))
        } else {
            None
        };
        Some(self.join(&[Some(mistake), sequel]))
    }

    /// Returns the headline for a decision that differs from the one without the action.
    pub(super) fn other_value(&self) -> Option<Clause> {
        if let Some(new_run) = self.new_run {
            return self.other_value_than_before(new_run);
        }

        let usual = self.analysis.baseline.as_ref()?.cursor.decided_value()?;
        self.now.decided_value().filter(|value| *value != usual && self.purpose.decides_once())?;

        let (achievement, usual) = (self.achievement(false), self.decision(usual).name);
        Some(match self.text.names_value() {
            true => achievement.followed_by(&say!(
                self.language,
                " instead of {usual}",
                "，而不是 {usual}"
            )),
            false => achievement,
        })
    }

    /// Returns the headline for a decision that differs from that of the previous run.
    fn other_value_than_before(&self, new_run: &NewRun) -> Option<Clause> {
        let value = self.now.decided_value()?;
        let usual = self.analysis.baseline.as_ref().and_then(|it| it.cursor.decided_value());
        let previous = new_run.previous_value.or(usual)?;

        let achievement = self.achievement(false);
        match self.text.names_value() {
            true => (value != previous).then(|| {
                Clause::new(say!(self.language, "this time {achievement}", "这一次，{achievement}"))
            }),
            // "The transaction aborts anyway" would count an abort as a success.
            false => (value != previous || Some(value) != usual).then_some(achievement),
        }
    }

    /// Says that the decision could no longer change when the action came.
    fn already_final(&self) -> Option<String> {
        let start = &self.analysis.start;
        let value = start.decided_value().filter(|_| self.purpose.decides_once());
        if let Some(value) = value {
            // The headline has just named the value.
            return Some(match self.text.names_value() {
                true => say!(
                    self.language,
                    "The fault came after the decision, which is final.",
                    "故障发生在做出决定之后，而决定不会再改变。"
                ),
                false => self.text.finality(&self.decision(value), self.language),
            });
        }

        let name = self.decision(start.state.locked_value()?).name;
        Some(say!(
            self.language,
            "The earlier votes had already settled on {name}.",
            "此前的投票已经确定了 {name}。"
        ))
    }

    /// Says that another proposer or a later round has reached the decision.
    fn other_round(&self) -> Option<String> {
        let (ours, usual) =
            (self.analysis.trial.answer?.at, self.analysis.baseline.as_ref()?.answer?.at);
        let (p, q) = (ours.process, usual.process);
        // A process that would have got a value only later has begun nothing for another to finish.
        let mut later_proposers = self.analysis.baseline.iter().flat_map(|it| &it.own_values);
        let is_replaced = self.purpose.decides_once()
            && !later_proposers.any(|it| it.process == q)
            && self.now.goal.quorum.is_some()
            && self.now.standing(q).role.is_some()
            && p != q;
        if is_replaced && self.now.slow().contains(q) {
            return Some(say!(
                self.language,
                "{q} is only slow, but {p} finished in its place.",
                "{q} 只是慢，但 {p} 已接替它完成了共识。"
            ));
        }
        if is_replaced && !self.now.running().contains(q) {
            let locked = self.analysis.start.state.locked_value();
            let has_just_crashed = self.analysis.action() == Some(&Action::Crash(q));
            if let Some(value) =
                locked.filter(|it| has_just_crashed && self.now.decided_value() == Some(*it))
            {
                let name = self.decision(value).name;
                return Some(say!(
                    self.language,
                    "The votes had settled on {name} before {q} crashed, so {p} had to propose {name} again.",
                    "{q} 崩溃前，投票已经确定了 {name}，所以 {p} 只能再次提议 {name}。"
                ));
            }
            return Some(say!(
                self.language,
                "{p} finished in place of {q}.",
                "{p} 接替 {q} 完成了共识。"
            ));
        }

        let (Epoch::Round(round), Epoch::Round(usual)) = (ours.epoch?, usual.epoch?) else {
            return None;
        };
        (round != usual && self.new_run.is_none()).then(|| {
            say!(
                self.language,
                "The first decision comes in round {round} instead of {usual}.",
                "首次做出决定是在第 {round} 轮，而不是第 {usual} 轮。"
            )
        })
    }

    /// Says why the decision is a value that its proposer got only after a timeout.
    pub(super) fn own_value(&self) -> Option<String> {
        let decided = self.now.decided_value()?;
        let p = self.analysis.trial.own_values.iter().find(|it| it.value == decided)?.process;
        let name = self.decision(decided).name;
        Some(say!(
            self.language,
            "The promises that {p} counted had no earlier vote, so it proposed its own {name}.",
            "{p} 计入的承诺都没有报告此前的投票，于是它提议了自己的 {name}。"
        ))
    }

    pub(super) fn ignored(&self) -> Option<String> {
        let Action::Input(p, _) = self.analysis.action()? else { return None };
        let reason = self.analysis.start.effects.ignored.as_ref()?;
        let why = self.now.protocol().describe_reason(reason, self.language);
        Some(say!(
            self.language,
            "{p} ignored your request, because {why}.",
            "{p} 忽略了你的请求，因为{why}。"
        ))
    }

    /// Says what became of the value that the user has proposed.
    pub(super) fn rival_proposal(&self) -> Option<String> {
        let Action::Input(p, _) = self.analysis.action()? else { return None };
        let start = &self.analysis.start;
        let (wanted, decided) = (start.effects.proposed?, self.now.decided_value()?);

        // A value that wins without an opponent needs no explanation.
        if wanted == decided && self.other_value().is_none() {
            return None;
        }
        let was_final = start.state.locked_value().is_some();
        if wanted != decided && !was_final && !self.has_all_rules() {
            let (theirs, winner) = (self.decision(wanted).name, self.decision(decided).name);
            return Some(say!(
                self.language,
                "{p} wanted {theirs}, but {winner} won in this run.",
                "{p} 想提议 {theirs}，但这次运行中胜出的是 {winner}。"
            ));
        }
        let (wanted, decided) = (self.decision(wanted), self.decision(decided));
        self.text.rival(*p, &wanted, &decided, was_final, self.language)
    }

    pub(super) fn repaired(&self) -> Option<String> {
        let action = self.analysis.action().filter(|action| action.is_repair())?;
        let (language, now, group) = (self.language, self.now, affected(action));
        let up = now.processes(|state| state.status == ProcessStatus::Up);
        if !group.without(up).is_empty() {
            return None;
        }

        let (who, quorum) = (self.names(group), self.quorum_word());
        // A Byzantine replica may have completed a quorum in the meantime, unless it is silent.
        let is_needed = now.goal.quorum.is_some_and(|needed| {
            let up = needed.servers.intersection(responsive(now));
            up.len() == needed.size && up.without(group).len() < needed.size
        });
        let has_decided =
            self.purpose.decides_once() && group.iter().all(|p| now.decision(p).is_some());
        Some(match action {
            Action::Recover(..) | Action::Resume(_) if is_needed => say!(
                language,
                "With {who} back, there is a {quorum} again.",
                "{who} 恢复后，又凑齐了{quorum}。"
            ),
            Action::Recover(..) | Action::Resume(_) if self.purpose == Purpose::Log => {
                say!(language, "{who} is back, and has caught up.", "{who} 已恢复，日志也已补齐。")
            }
            Action::Recover(..) | Action::Resume(_) if has_decided => {
                say!(
                    language,
                    "{who} is back, and knows the result.",
                    "{who} 已恢复，并得知了结果。"
                )
            }
            Action::Recover(..) | Action::Resume(_) => {
                say!(language, "{who} is back.", "{who} 已恢复。")
            }
            Action::SetBehaviour(..) => {
                say!(language, "The attack by {who} is over.", "{who} 停止了攻击。")
            }
            _ if !self.analysis.had_network_fault => return None,
            Action::Lag(..) => {
                say!(language, "{who} answers in time again.", "{who} 又能及时应答了。")
            }
            Action::Release(_) => {
                say!(language, "The message is no longer held.", "挂起的消息已经放行。")
            }
            // The action may have repaired nothing, and another fault remains.
            Action::Slow(..) if !now.slow().is_empty() => return None,
            _ => say!(language, "Messages get through again.", "消息又能正常送达了。"),
        })
    }

    /// States a fact about a run for which no reason was found.
    fn usual_reason(&self) -> String {
        let language = self.language;
        let answer = self.analysis.trial.answer;
        if let Some(Epoch::Round(round)) = answer.and_then(|answer| answer.at.epoch) {
            return say!(
                language,
                "The first decision comes in round {round}.",
                "首次做出决定是在第 {round} 轮。"
            );
        }
        if let Some(decisions) = self.decisions().filter(|_| self.purpose.decides_once()) {
            return decisions.sentence(language);
        }

        if self.has_committed_nothing() {
            return say!(language, "It has no entry to commit.", "它没有需要提交的条目。");
        }

        let is_as_published = !self.now.scenario.settings.has_bug();
        if let Some(rule) = self.text.rule().filter(|_| is_as_published) {
            return rule.say(language).to_owned();
        }
        match self.now.goal.quorum.filter(|_| is_as_published) {
            Some(quorum) => {
                let (size, n) =
                    (capitalize(&self.number(quorum.size)), self.number(quorum.servers.len()));
                say!(
                    language,
                    "{size} of {n} had to confirm it.",
                    "这需要 {n} 个副本中的 {size} 个确认。"
                )
            }
            None => self.no_violation().sentence(language),
        }
    }
}
