//! Reads the claims back from an English outcome, title or caption, and checks them against a replay.
//!
//! The narrator follows messages backward from an answer. This module follows them forward from
//! the start, and shares no code with it.
//!
//! A sentence that matches no [`Pattern`] passes, so a test requires that the product still says
//! something that matches each of them.

use super::logs;
use super::outcomes::waiting_in;
use bivalent_engine::run::{Epoch, Goal, OverlayEvent, ProtocolText, Standing};
use bivalent_engine::sim::{Action, Event, ProcessId, ProcessSet, ProcessStatus};
use bivalent_protocols::AnyProcess;
use bivalent_protocols::paxos::process::ProposerState;
use bivalent_session::OpenRun;
use bivalent_wire::property::ONE_CHOSEN;
use bivalent_wire::{ProcessView, RoleKind, RunView};
use std::collections::{BTreeMap, BTreeSet};

const NUMBER_WORDS: [&str; 10] =
    ["none", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];

/// Defines [`Pattern`] together with the list of its variants, so that the list cannot omit one.
macro_rules! patterns {
    ($($name:ident,)*) => {
        /// A form of words that makes a claim.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Pattern {
            $($name,)*
        }

        #[cfg(test)]
        pub const ALL_PATTERNS: &[Pattern] = &[$(Pattern::$name,)*];
    };
}

patterns! {
    IsNewLeader,
    IsDown,
    IsPaused,
    IsByzantine,
    IsOnlySlow,
    IsSlow,
    IsStillSlow,
    VotedYes,
    Decided,
    StillWaits,
    OnlySomeAreRunning,
    TooManyAreByzantine,
    LogIsBehind,
    AppendEntriesFrom,
    MustAdopt,
    CouldProposeOnly,
    NoValueIsChosen,
    EveryProcessDecided,
    IsChosen,
    IsDecided,
    TransactionCommits,
    TransactionAborts,
    LookupFinds,
    CommandIsWaiting,
    DidNotWaitFor,
    WaitedFor,
    AreStillQuorum,
    DeposesLeader,
    ForcesElection,
    WronglySuspects,
    TakesOver,
    IsOverwritten,
    LostDisk,
    TestRequest,
}

/// The pattern that some words match, and whether its claim is true.
type Verdict = (Pattern, bool);

/// The result of checking a text.
#[derive(Default)]
pub struct Reading {
    /// The patterns that gave a verdict.
    pub matched: BTreeSet<Pattern>,
    /// The rest of the text from its first false claim on.
    pub false_claim: Option<String>,
}

/// A replay at the step that a text describes. Its log may go further.
pub struct Facts<'a> {
    pub run: &'a OpenRun,
    pub view: &'a RunView,
    pub goal: Goal,
    /// The process and the step of the answer that the text is about, if they are known.
    pub answer: Option<(ProcessId, u32)>,
    /// True if the run has a request after the user's last action, if that is known.
    pub has_added_request: Option<bool>,
}

impl Facts<'_> {
    /// Checks every claim of a text that matches a pattern.
    pub fn read(&self, text: &str) -> Reading {
        // A full stop is a word of its own, so that no list of names runs across sentences.
        let text = format!("{text} ").replace(". ", " . ").replace(", and ", " , ");
        let words: Vec<&str> =
            text.split(' ').map(strip_comma).filter(|it| !it.is_empty()).collect();

        let mut reading = Reading::default();
        for start in 0..words.len() {
            let (before, rest) = words.split_at(start);
            let checks = [Self::check_state, Self::check_result, Self::check_history];
            for (pattern, is_true) in checks.iter().filter_map(|check| check(self, before, rest)) {
                reading.matched.insert(pattern);
                if !is_true && reading.false_claim.is_none() {
                    reading.false_claim = Some(words[start.saturating_sub(1)..].join(" "));
                }
            }
        }
        reading
    }

    /// Checks what is said of processes at this step. `None` if `rest` begins no such claim.
    fn check_state(&self, before: &[&str], rest: &[&str]) -> Option<Verdict> {
        let subjects = self.names_ending(before);
        let all = |test: &dyn Fn(&ProcessView) -> bool| {
            (!subjects.is_empty()).then(|| subjects.iter().all(|p| test(self.process(p))))
        };
        let is_slow = |process: &ProcessView| process.lag > 0 && !process.status.is_down();
        let is_preparing = |process: &ProcessView| self.is_preparing(ProcessId(process.id));
        let waiting = waiting_in(self.run.machine().state());

        Some(match *rest {
            ["is", "the", "new", ..] => (Pattern::IsNewLeader, all(&ProcessView::is_leader)?),
            ["is" | "are", "down", ..] => (Pattern::IsDown, all(&|it| it.status.is_down())?),
            ["is" | "are", "paused", "but", ..] => {
                (Pattern::IsPaused, all(&|it| it.status == ProcessStatus::Paused)?)
            }
            ["is" | "are", "Byzantine", ..] => (Pattern::IsByzantine, all(&|it| it.is_byzantine)?),
            ["is", "only", "slow", ..] => (Pattern::IsOnlySlow, all(&is_slow)?),
            ["is", "slow", "so", ..] => (Pattern::IsSlow, all(&is_slow)?),
            ["is", "still", "slow", "so", ..] => (Pattern::IsStillSlow, all(&is_slow)?),
            ["voted", "yes", ..] => {
                (Pattern::VotedYes, all(&|it| it.decided.is_none() && self.has_sent(it))?)
            }
            ["decided", value, ..] if !matches!(value, "." | "yet") => {
                (Pattern::Decided, all(&|it| self.has_decided(it, value))?)
            }
            ["still", "wait" | "waits", ..] => {
                (Pattern::StillWaits, all(&|it| waiting.contains(ProcessId(it.id)))?)
            }
            ["only", count, "is" | "are", "running", ..] => {
                (Pattern::OnlySomeAreRunning, number(count) == Some(self.running_servers().len()))
            }
            [count, "of", n, "replicas", "is" | "are", "Byzantine", ",", _, "tolerates", f, ..] => {
                let byzantine =
                    self.view.processes.iter().filter(|it| it.is_byzantine).count() as u32;
                let is_size = number(n) == self.goal.quorum.map(|quorum| quorum.servers.len());
                let is_true = is_size && number(count)? <= byzantine && number(count) > number(f);
                (Pattern::TooManyAreByzantine, is_true)
            }
            ["The", "log", "of", name, "is", "behind", ..] => {
                (Pattern::LogIsBehind, self.is_behind_refusers(self.named(name)?, before)?)
            }
            ["rejects" | "reject", "an", "AppendEntries", "from", name, ..] => {
                let sender = self.process(self.named(name)?);
                (Pattern::AppendEntriesFrom, sender.is_leader() && !sender.status.is_down())
            }
            ["must", "adopt", "the", "vote", ..] => (Pattern::MustAdopt, all(&is_preparing)?),
            ["could", "propose", "only", ..] => (Pattern::CouldProposeOnly, all(&is_preparing)?),
            _ => return None,
        })
    }

    /// Checks that the candidate's log is behind those of the processes that `before` says refuse it.
    fn is_behind_refusers(&self, candidate: ProcessId, before: &[&str]) -> Option<bool> {
        let verb = before.iter().rposition(|word| matches!(*word, "refuses" | "refuse"))?;
        let sentence = before[..verb].rsplit(|word| *word == ".").next()?;
        let ahead = logs::servers_ahead_of(self.run.machine().state(), candidate);

        match self.names_beginning(sentence) {
            Some(refusers) => Some(refusers.without(ahead).is_empty()),
            None => Some(number(sentence.first()?)? <= ahead.len()),
        }
    }

    /// True for a proposer of Paxos that has not crashed, and is collecting promises.
    fn is_preparing(&self, p: ProcessId) -> bool {
        let state = self.run.engine().configuration().state_of(p);
        let AnyProcess::Paxos(paxos) = &state.process else { return false };
        matches!(paxos.process.proposer, ProposerState::Preparing { .. }) && !state.status.is_down()
    }

    /// Checks what is said to be decided or found.
    fn check_result(&self, _before: &[&str], rest: &[&str]) -> Option<Verdict> {
        let state = self.run.machine().state();
        let is_decided = |value: &str| self.running().any(|it| self.has_decided(it, value));
        let locked = state.locked_value();

        Some(match *rest {
            ["value", "is", "chosen", "yet", ..] => {
                let has_decision = self.view.processes.iter().any(|it| it.decided.is_some());
                (Pattern::NoValueIsChosen, locked.is_none() && !has_decision)
            }
            ["Every", "process", "decided", value, ..] => {
                let is_true = self.view.processes.iter().all(|it| self.has_decided(it, value));
                (Pattern::EveryProcessDecided, is_true)
            }
            [value, "is", "chosen", ..] => {
                let is_locked = locked.is_some_and(|it| self.view.value_name(it.0) == value);
                let is_true = is_decided(value) || is_locked || self.has_quorum_accepted(value);
                (Pattern::IsChosen, is_true)
            }
            [value, "is", "decided", ..] => {
                // A decision stands even if those that still run have lost it with their disks.
                let losses = state.engine().storage_losses();
                let has_lost_disk = |it: &ProcessView| losses.iter().any(|(_, p)| p.0 == it.id);
                let is_kept = self.view.processes.iter().any(|it| self.has_decided(it, value));
                let is_true = is_decided(value) || is_kept && self.running().all(has_lost_disk);
                (Pattern::IsDecided, is_true)
            }
            ["transaction", "commits", ..] => (Pattern::TransactionCommits, is_decided("commit")),
            ["transaction", "aborts", ..] => (Pattern::TransactionAborts, is_decided("abort")),
            ["lookup", "finds", name, ..] | ["lookup", "from", _, "finds", name, ..]
                if name != "the" =>
            {
                let owner = self.view.overlay.as_ref()?.lookup.as_ref()?.owner;
                (Pattern::LookupFinds, self.named(name).map(|p| p.0) == owner)
            }
            ["Command" | "command", command, "is", "still", "waiting", ..] => {
                (Pattern::CommandIsWaiting, logs::is_waiting(state, number(command)?))
            }
            _ => return None,
        })
    }

    fn has_decided(&self, process: &ProcessView, value: &str) -> bool {
        process.decided.is_some_and(|decided| self.view.value_name(decided) == value)
    }

    /// True if the property that counts votes has seen a quorum accept the value. Agreement does not
    /// always report that as a lock, for example with a majority of one.
    fn has_quorum_accepted(&self, value: &str) -> bool {
        let one_chosen = self.view.properties.iter().find(|property| property.name == ONE_CHOSEN);
        one_chosen.is_some_and(|it| it.why.starts_with(&format!("Only {value} is chosen")))
    }

    /// Checks what is said to have happened on the way to this step.
    fn check_history(&self, before: &[&str], rest: &[&str]) -> Option<Verdict> {
        let subjects = self.names_ending(before);
        let last_named = || before.iter().rev().find_map(|word| self.named(word));

        Some(match *rest {
            ["did", "not", "wait", "for", ref others @ ..] => {
                let heard = self.heard_for_answer(self.last_intervention_before_answer()?)?;
                let is_true = heard.intersection(self.names_beginning(others)?).is_empty();
                (Pattern::DidNotWaitFor, is_true)
            }
            ["waited", "for", ref others @ ..] => {
                let heard = self.heard_for_answer(0)?;
                (Pattern::WaitedFor, self.names_beginning(others)?.without(heard).is_empty())
            }
            ["are", "still", "a", ..] => {
                (Pattern::AreStillQuorum, self.is_remaining_quorum(subjects, before)?)
            }
            ["deposes", "the", "leader", ref after @ ..] => {
                let p = last_named()?;
                // Only a count is a forecast.
                let is_true = match *after {
                    [count, "times", ..] => {
                        self.leaders_deposed_by(p, self.run.log().last_step()) >= number(count)?
                    }
                    _ => self.leaders_deposed_by(p, self.view.step) > 0,
                };
                (Pattern::DeposesLeader, is_true)
            }
            ["forces", "an", "election", ..] => (
                Pattern::ForcesElection,
                self.leaders_deposed_by(last_named()?, self.view.step) > 0,
            ),
            ["wrongly", "suspected" | "suspects", name, ..] => {
                let is_true = self.has_timed_out(subjects.iter().next()?, self.named(name)?);
                (Pattern::WronglySuspects, is_true)
            }
            ["takes", "over", ..] => (Pattern::TakesOver, self.has_led(subjects.iter().next()?)),
            [
                "command",
                command,
                "is",
                "overwritten",
                ".",
                "It",
                "was",
                "never",
                "committed",
                ..,
            ] => (Pattern::IsOverwritten, !self.was_applied(number(command)?)),
            ["lost", "its" | "their", "disk" | "disks", ",", ..] if !subjects.is_empty() => {
                let losses = self.run.engine().storage_losses();
                (Pattern::LostDisk, subjects.iter().all(|p| losses.iter().any(|(_, q)| p == *q)))
            }
            ["new", "command", ..] | ["lookup", "from", ..] => {
                (Pattern::TestRequest, self.has_added_request?)
            }
            _ => return None,
        })
    }

    /// Checks that `members`, or as many as `before` counts, are running and form a quorum.
    fn is_remaining_quorum(&self, members: ProcessSet, before: &[&str]) -> Option<bool> {
        let running = self.running_servers();
        let count = match *before {
            [.., count, "of", _] if members.is_empty() => number(count)?,
            _ => members.len(),
        };

        let is_quorum = count >= self.goal.quorum?.size;
        Some(is_quorum && count <= running.len() && members.without(running).is_empty())
    }

    /// Returns the processes from which a chain of messages, delivered after step `since`, leads
    /// to the answer.
    fn heard_for_answer(&self, since: u32) -> Option<ProcessSet> {
        let ((answerer, last), log) = (self.answer?, self.run.log());
        let alone = |p| ProcessSet::from_iter([p]);

        let mut heard: Vec<ProcessSet> = self.run.scenario().ids().map(alone).collect();
        let mut heard_at_step: BTreeMap<u32, ProcessSet> = BTreeMap::new();
        for step in since + 1..=last {
            let Some(reaction) = log.reactions(step).next() else { continue };
            let own = &mut heard[reaction.process.0 as usize];

            if let Event::Deliver { origin, .. } = *log.event(step)?
                && let Some((from, _)) = reaction.received()
            {
                let relayed = heard_at_step.get(&log.step_of_effect(origin));
                *own = own.union(alone(from)).union(relayed.copied().unwrap_or_default());
            }
            heard_at_step.insert(step, *own);
        }
        Some(heard[answerer.0 as usize])
    }

    fn last_intervention_before_answer(&self) -> Option<u32> {
        let (_, answer) = self.answer?;
        let steps = self.run.scenario().interventions.iter().map(|done| done.step);
        Some(steps.filter(|step| *step <= answer).max().unwrap_or(0))
    }

    /// Counts the leaders that stepped down for a term or ballot which `p` was the first to have,
    /// up to step `end`.
    fn leaders_deposed_by(&self, p: ProcessId, end: u32) -> u32 {
        let log = self.run.log();
        let mut founders: BTreeMap<Epoch, ProcessId> = BTreeMap::new();

        let mut count = 0;
        for change in (1..=end).flat_map(|step| log.standing_changes(step)) {
            let Some(epoch) = change.after.epoch else { continue };
            let founder = *founders.entry(epoch).or_insert(change.process);
            let steps_down = is_leader(change.before) && !is_leader(change.after);
            count += u32::from(steps_down && founder == p);
        }
        count
    }

    /// True if the process has sent a message by this step.
    fn has_sent(&self, process: &ProcessView) -> bool {
        let log = self.run.log();
        let mut reactions = (0..=self.view.step).flat_map(|step| log.reactions(step));
        reactions.any(|reaction| reaction.process.0 == process.id && !reaction.sent.is_empty())
    }

    /// True if a request from `node` to `suspect` has timed out by this step.
    fn has_timed_out(&self, node: ProcessId, suspect: ProcessId) -> bool {
        let (log, overlay) = (self.run.log(), self.run.protocol().overlay());
        let outputs = (1..=self.view.step).flat_map(|step| log.outputs(step));
        let mut events =
            outputs.filter(|(p, _)| *p == node).filter_map(|(_, it)| overlay?.event(it));
        events.any(|event| event == OverlayEvent::Timeout(suspect))
    }

    fn has_led(&self, p: ProcessId) -> bool {
        let log = self.run.log();
        let mut changes = (1..=self.view.step).flat_map(|step| log.standing_changes(step));
        changes.any(|change| change.process == p && is_leader(change.after))
    }

    /// True if a replica has applied the command, and only one request can have brought it.
    fn was_applied(&self, command: u32) -> bool {
        let (log, protocol) = (self.run.log(), self.run.protocol());
        let asks_for_it = |action: &Action| match action {
            Action::Input(_, input) => input.rsplit('.').next().and_then(number) == Some(command),
            _ => false,
        };
        let requests = self.run.scenario().interventions.iter();
        if requests.filter(|done| asks_for_it(&done.action)).count() != 1 {
            return false;
        }

        let mut outputs = (1..=self.view.step).flat_map(|step| log.outputs(step));
        outputs.any(|(_, output)| protocol.final_value(output).is_some_and(|it| it.0 == command))
    }

    fn process(&self, p: ProcessId) -> &ProcessView {
        &self.view.processes[p.0 as usize]
    }

    fn named(&self, word: &str) -> Option<ProcessId> {
        self.view.processes.iter().find(|it| it.name == word).map(|it| ProcessId(it.id))
    }

    /// Returns the processes of the list with which `words` begin, such as `p1 p2 and p3`.
    fn names_beginning(&self, words: &[&str]) -> Option<ProcessSet> {
        let names = words.iter().filter(|word| **word != "and");
        let named: ProcessSet = names.map_while(|word| self.named(word)).collect();
        (!named.is_empty()).then_some(named)
    }

    /// Returns the processes of the list with which `words` end.
    fn names_ending(&self, words: &[&str]) -> ProcessSet {
        match words {
            [earlier @ .., "and", last] if self.named(last).is_some() => {
                let names = std::iter::once(last).chain(earlier.iter().rev());
                names.map_while(|word| self.named(word)).collect()
            }
            _ => words.last().and_then(|word| self.named(word)).into_iter().collect(),
        }
    }

    fn running(&self) -> impl Iterator<Item = &ProcessView> {
        self.view.processes.iter().filter(|it| is_running(it))
    }

    fn running_servers(&self) -> ProcessSet {
        let running: ProcessSet = self.running().map(|process| ProcessId(process.id)).collect();
        running.intersection(self.goal.quorum.map_or_default(|quorum| quorum.servers))
    }
}

/// True for a process that is up and follows its protocol.
pub fn is_running(process: &ProcessView) -> bool {
    process.status == ProcessStatus::Up && !process.is_byzantine
}

fn is_leader(standing: Standing) -> bool {
    standing.has_role(RoleKind::Leader)
}

fn strip_comma(word: &str) -> &str {
    if word == "," { word } else { word.trim_end_matches([',', ':', ';']) }
}

fn number(word: &str) -> Option<u32> {
    let spelled = NUMBER_WORDS.iter().position(|known| known.eq_ignore_ascii_case(word));
    spelled.map(|count| count as u32).or(word.parse().ok())
}
