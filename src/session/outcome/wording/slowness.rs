//! The sentences about leaders that change because processes are slow or receive nothing.

use super::{Scope, Wording};
use crate::actions::is_request;
use crate::outcome::disruption::{Disruption, later_rivals};
use crate::outcome::request::affected;
use bivalent_engine::sim::{Action, ProcessId};
use bivalent_wire::say;
use bivalent_wire::words::{Clause, capitalize};

impl Wording<'_> {
    /// Returns the headline for a process that deposes a leader.
    pub fn deposing(&self) -> Option<Clause> {
        let p = self.analysis.told_disruption()?.process;
        Some(Clause::about(p, say!(self.language, "deposes the leader", "迫使领导者退位")))
    }

    /// Returns the headline for a run with a disruption. If an earlier move has caused that, the
    /// result of the latest move comes first.
    pub(super) fn disrupted(&self) -> Option<Clause> {
        let deposing = self.deposing()?;
        let takeover =
            self.takeover().filter(|_| self.has_hit_leader() && self.is_old_disruption());
        Some(takeover.or_else(|| self.commit_as_headline()).unwrap_or(deposing))
    }

    fn commit_as_headline(&self) -> Option<Clause> {
        let has_takeover = self.has_hit_leader() && self.takeover().is_some();
        let command =
            self.committed_command().filter(|_| self.is_old_disruption() && !has_takeover)?;
        Some(Clause::new(say!(self.language, "{command} is committed", "{command} 已提交")))
    }

    /// True if the action is a fault of the process that was the leader.
    fn has_hit_leader(&self) -> bool {
        let Some((action, leader)) = self.analysis.action().zip(self.analysis.old_leader) else {
            return false;
        };
        !is_request(action) && affected(action).contains(leader.process)
    }

    /// True if the process that deposes leaders was slow or deaf before the action.
    fn is_old_disruption(&self) -> bool {
        let Some((action, disruption)) = self.analysis.action().zip(self.analysis.disruption)
        else {
            return false;
        };
        let is_cause = match action {
            Action::Lag(..) => affected(action).contains(disruption.process),
            Action::Deafen(_) | Action::Cut(..) | Action::SetLink(..) => disruption.is_deaf,
            _ => false,
        };
        !is_cause
    }

    /// Says that a repair has let a later term reach the leader, which has stepped down for it.
    pub(super) fn later_term(&self) -> Option<String> {
        self.analysis.action().filter(|action| action.is_repair())?;
        let (leader, rivals) = later_rivals(&self.analysis.start, self.now)?;

        let (p, who) = (leader.process, self.names(rivals));
        let term = leader.epoch?.tenure()?.0.say(self.language);
        if self.now.leader().is_some_and(|now| now.process == p && now.epoch > leader.epoch) {
            return Some(say!(
                self.language,
                "{who} had reached a higher {term}, so {p} had to be elected again.",
                "{who} 的{term}更高，引发了重新选举，{p} 再次当选。"
            ));
        }
        Some(say!(
            self.language,
            "{who} had reached a higher {term}, which made {p} step down.",
            "{who} 的{term}已经更大，迫使 {p} 退位。"
        ))
    }

    /// Says why a process deposes leaders, and how often.
    pub(super) fn disruption(&self) -> Option<String> {
        let Disruption { process: p, count, is_deaf, .. } = self.analysis.told_disruption()?;
        let (language, horizon) = (self.language, self.horizon());

        // After another move, the viewer must hear that an earlier one is the cause.
        let is_earlier_fault = self.scope == Scope::LastAction && self.is_old_disruption();

        let cause = if is_deaf {
            say!(
                language,
                "{p} can send but not receive, so it times out and forces an election.",
                "{p} 能发送消息却收不到消息，于是超时，发起新的选举。"
            )
        } else if is_earlier_fault && self.analysis.start.slow().contains(p) {
            say!(
                language,
                "{p} is still slow, so it times out and forces an election.",
                "{p} 仍然太慢，于是超时，发起新的选举。"
            )
        } else {
            say!(
                language,
                "{p} is slow, so it times out and forces an election.",
                "{p} 太慢，于是超时，发起新的选举。"
            )
        };
        let forecast = (count > 1 && self.scope != Scope::Forecast).then(|| {
            say!(
                language,
                "If the run goes on, it deposes the leader {count} times in {horizon}.",
                "如果继续运行，它会在 {horizon}内 {count} 次迫使领导者退位。"
            )
        });
        Some(self.join(&[Some(cause), forecast]))
    }

    /// Says that a request is committed, without naming a leader that may since have been deposed.
    pub(super) fn commit_despite_disruption(&self) -> Option<String> {
        if self.commit_as_headline().is_some() {
            return None;
        }

        let command = capitalize(&self.committed_command()?);
        Some(say!(self.language, "{command} is committed anyway.", "{command} 仍然提交了。"))
    }

    /// Says that the timeouts have grown, if every quorum is slow and the view has changed.
    pub(super) fn grown_timeouts(&self) -> Option<String> {
        let (now, start) = (self.now, &self.analysis.start);
        let (backoff, quorum) = (self.text.backoff()?, now.goal.quorum?);
        let running = quorum.servers.intersection(now.running());
        if now.scenario.settings.has_bug() || running.len() < quorum.size {
            return None;
        }

        let network = now.engine().network();
        let has_slow_links = network.extra_latency.0 > 0 || !network.link_extra_latency.is_empty();
        let needs_slow_replica = running.without(now.slow()).len() < quorum.size;
        let has_changed_view = |p: ProcessId| now.standing(p).epoch > start.standing(p).epoch;

        let has_grown =
            (has_slow_links || needs_slow_replica) && running.iter().any(has_changed_view);
        has_grown.then(|| backoff.say(self.language).to_owned())
    }
}
