//! The reasons that name who took part in an answer. Each is read from the log.

use super::Wording;
use crate::outcome::influence::{awaited, contributors};
use crate::outcome::obstacle::connected_groups;
use crate::outcome::request::affected;
use bivalent_engine::sim::{Action, ProcessId, ProcessSet, ProcessStatus};
use bivalent_wire::words::{Phrase, agreeing};
use bivalent_wire::{phrase, say};

/// The maximum number of a quorum's members that are named.
const MAX_NAMED: u32 = 4;

impl Wording<'_> {
    /// Says how the answer came about beside slow or faulty processes. The last action comes first.
    pub(super) fn participation(&self) -> Option<String> {
        let about_slow = || self.not_awaited().or_else(|| self.awaited());
        match self.analysis.action() {
            Some(Action::Lag(..) | Action::Move(..)) => about_slow().or_else(|| self.remaining()),
            _ => self.remaining().or_else(about_slow),
        }
    }

    /// Returns the step from which the messages behind the answer count.
    fn since(&self) -> u32 {
        self.analysis.trial.test.map_or(self.analysis.start.step(), |(_, step)| step)
    }

    /// Returns a quorum of servers that contains none of `absent`, if `events` depend on no other.
    fn quorum_without(
        &self,
        absent: ProcessSet,
        events: &[(ProcessId, u32)],
    ) -> Option<ProcessSet> {
        let quorum = self.now.goal.quorum?;
        let log = self.replay()?.log();

        // Some replies may have arrived before the action.
        [self.since(), 0].into_iter().find_map(|since| {
            let servers = contributors(log, events, since).intersection(quorum.servers);
            let is_quorum = servers.len() >= quorum.size;
            (is_quorum && servers.intersection(absent).is_empty()).then_some(servers)
        })
    }

    /// Says that the others were served without a message from a slow or moved process.
    pub(super) fn not_awaited(&self) -> Option<String> {
        let trial = &self.analysis.trial;
        let late = match self.analysis.action() {
            Some(Action::Move(p, _)) => ProcessSet::from_iter([*p]),
            _ => self.now.slow(),
        };
        let late = late.intersection(self.now.goal.quorum?.servers);

        let answer = trial.answer.filter(|_| !late.is_empty())?;
        let mut events = vec![(answer.at.process, answer.step)];
        // One early decision says nothing about the others.
        if self.purpose.decides_once() {
            events.extend(trial.service_steps.iter().filter(|(p, _)| !late.contains(*p)));
        }
        self.quorum_without(late, &events)?;

        let (quorum, who) = (self.quorum_word(), self.names(late));
        Some(say!(
            self.language,
            "The {quorum} did not wait for {who}.",
            "凑齐{quorum}就够了，不必等 {who}。"
        ))
    }

    /// Says that the answer has waited for a message from a slow process.
    fn awaited(&self) -> Option<String> {
        let answer = self.analysis.trial.answer.filter(|_| !self.now.slow().is_empty())?;
        let log = self.replay()?.log();
        let senders = awaited(log, answer.step, self.since());
        let slow = senders.intersection(self.now.slow());
        if slow.is_empty() || slow.contains(answer.at.process) {
            return None;
        }

        let (p, who, is) = (answer.at.process, self.names(slow), agreeing(slow.len(), "is", "are"));
        Some(say!(
            self.language,
            "{p} waited for {who}, which {is} slow but not down.",
            "{p} 等到了 {who} 的消息：{who} 只是慢，并没有崩溃。"
        ))
    }

    /// Names some faulty servers, and the quorum that has answered without them.
    fn remaining(&self) -> Option<String> {
        let answer = self.analysis.trial.answer?;
        let (faulty, _) = self.faulty(self.now.goal.quorum?.servers)?;
        let members = self.quorum_without(faulty, &[(answer.at.process, answer.step)])?;

        // A member may have crashed since it answered, and is then not "still" in the quorum.
        if !members.without(self.now.running()).is_empty() {
            return None;
        }
        self.still_a_quorum(members)
    }

    /// Names some faulty servers and the quorum that is left, whatever they had sent before.
    pub(super) fn running_quorum(&self) -> Option<String> {
        let (now, goal) = (self.now, self.now.goal);
        // Such an algorithm waits for whom it has heard from, so a majority need not be enough.
        let awaits_first_senders = goal.never_gives_up && goal.purpose.decides_once();
        if awaits_first_senders || now.scenario.settings.has_bug() {
            return None;
        }

        let largest = connected_groups(now).into_iter().max_by_key(ProcessSet::len)?;
        self.still_a_quorum(largest.intersection(now.running()).intersection(goal.quorum?.servers))
    }

    fn still_a_quorum(&self, members: ProcessSet) -> Option<String> {
        let (language, quorum) = (self.language, self.now.goal.quorum?);
        let (faulty, fault) = self.faulty(quorum.servers)?;
        if members.len() < quorum.size.max(2) {
            return None;
        }

        let members = match members.len() {
            ..=MAX_NAMED => self.names(members),
            count => {
                let [count, n] = [count, quorum.servers.len()].map(|count| self.number(count));
                say!(language, "{count} of {n}", "{n} 个中的 {count} 个")
            }
        };
        let (who, is) = (self.names(faulty), agreeing(faulty.len(), "is", "are"));
        let (fault, quorum) = (fault.say(language), self.quorum_word());
        Some(say!(
            language,
            "{who} {is} {fault}, but {members} are still a {quorum}.",
            "{who} {fault}，但其余进程仍能凑齐{quorum}（{members}）。"
        ))
    }

    /// Returns the servers with one kind of fault, preferably that of the last action.
    fn faulty(&self, servers: ProcessSet) -> Option<(ProcessSet, Phrase)> {
        let now = self.now;
        let largest = connected_groups(now).into_iter().max_by_key(ProcessSet::len)?;
        let faults = [
            (now.processes(|state| state.status.is_down()), phrase!("down", "已崩溃")),
            (now.processes(|it| it.behaviour().is_some()), phrase!("Byzantine", "是拜占庭节点")),
            (now.processes(|it| it.status == ProcessStatus::Paused), phrase!("paused", "已暂停")),
            (now.running().without(largest), phrase!("cut off", "被隔离")),
        ];

        let target = self.analysis.action().map_or_default(affected);
        let faults = faults.into_iter().map(|(group, fault)| (group.intersection(servers), fault));
        let present = faults.filter(|(group, _)| !group.is_empty());
        present.min_by_key(|(group, _)| group.intersection(target).is_empty())
    }
}
