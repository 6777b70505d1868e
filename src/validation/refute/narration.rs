//! Reads the claims back from an English outcome, title or caption, and checks them against a replay.
//!
//! The narrator follows messages backward from an answer. This module follows them forward from
//! the start, and shares no code with it.

use super::outcomes::waiting_in;
use bivalent_engine::run::{
    Epoch, Goal, LogReader, LoggedEffect, OverlayEvent, ProtocolText, Standing,
};
use bivalent_engine::sim::{Action, Event, ProcessId, ProcessSet, ProcessStatus};
use bivalent_protocols::AnyProtocol;
use bivalent_session::OpenRun;
use bivalent_wire::property::ONE_CHOSEN;
use bivalent_wire::{ProcessView, RoleKind, RunView};
use std::collections::BTreeMap;

const NUMBER_WORDS: [&str; 10] =
    ["none", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];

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
    /// Returns the rest of the text from its first false claim on.
    pub fn false_claim(&self, text: &str) -> Option<String> {
        // A full stop is a word of its own, so that no list of names runs across sentences.
        let text = format!("{text} ").replace(". ", " . ").replace(", and ", " , ");
        let words: Vec<&str> =
            text.split(' ').map(strip_comma).filter(|it| !it.is_empty()).collect();

        let is_false = |start: &usize| {
            let (before, rest) = words.split_at(*start);
            let checks = [Self::check_state, Self::check_result, Self::check_history];
            checks.iter().any(|check| check(self, before, rest) == Some(false))
        };
        (0..words.len()).find(is_false).map(|start| words[start.saturating_sub(1)..].join(" "))
    }

    /// Checks what is said of processes at this step. `None` if `rest` begins no such claim.
    fn check_state(&self, before: &[&str], rest: &[&str]) -> Option<bool> {
        let subjects = self.names_ending(before);
        let all = |test: &dyn Fn(&ProcessView) -> bool| {
            (!subjects.is_empty()).then(|| subjects.iter().all(|p| test(self.process(p))))
        };
        let waiting = waiting_in(self.run.tree().current_run().state());

        match *rest {
            ["is", "the", "new", ..] => all(&ProcessView::is_leader),
            ["is" | "are", "down", ..] => all(&|process| process.status.is_down()),
            ["is" | "are", "paused", "but", ..] => all(&|it| it.status == ProcessStatus::Paused),
            ["is" | "are", "Byzantine", ..] => all(&|process| process.traitor),
            ["is" | "was", "only", "slow", ..] | ["is", "slow", "so", ..] => {
                all(&|process| process.lag > 0 && !process.status.is_down())
            }
            ["voted", "yes", ..] => all(&|it| it.decided.is_none() && self.has_sent(it)),
            ["decided", value, ..] if !matches!(value, "." | "yet") => {
                all(&|it| it.decided.is_some_and(|own| self.view.value_name(own) == value))
            }
            ["still", "wait" | "waits", ..] => all(&|it| waiting.contains(ProcessId(it.id))),
            ["only", count, "is" | "are", "running", ..] => {
                Some(number(count) == Some(self.running_servers().len()))
            }
            [count, "of", n, "replicas", "is" | "are", "Byzantine", ",", _, "tolerates", f, ..] => {
                let byzantine = self.view.processes.iter().filter(|it| it.traitor).count() as u32;
                let is_size = number(n) == self.goal.quorum.map(|quorum| quorum.servers.len());
                Some(is_size && number(count)? <= byzantine && number(count) > number(f))
            }
            _ => None,
        }
    }

    /// Checks what is said to be decided or found.
    fn check_result(&self, _before: &[&str], rest: &[&str]) -> Option<bool> {
        let has_decided = |process: &ProcessView, value: &str| {
            process.decided.is_some_and(|decided| self.view.value_name(decided) == value)
        };
        let is_decided = |value: &str| self.running().any(|process| has_decided(process, value));
        let locked = self.run.tree().current_run().state().locked_value();

        match *rest {
            ["Nothing", "is", "decided", ..] => Some(self.running().all(|it| it.decided.is_none())),
            ["value", "is", "chosen", "yet", ..] => {
                let has_decision = self.view.processes.iter().any(|it| it.decided.is_some());
                Some(locked.is_none() && !has_decision)
            }
            ["Every", "process", "decided", value, ..] => {
                Some(self.view.processes.iter().all(|process| has_decided(process, value)))
            }
            [value, "is", "chosen", ..] => {
                let is_locked = locked.is_some_and(|it| self.view.value_name(it.0) == value);
                Some(is_decided(value) || is_locked || self.has_quorum_accepted(value))
            }
            [value, "is", "decided", ..] if value != "Nothing" => {
                // A decision stands even if those that still run have lost it with their disks.
                let losses = self.run.tree().current_run().engine().storage_losses();
                let has_lost_disk = |it: &ProcessView| losses.iter().any(|(_, p)| p.0 == it.id);
                let is_kept = self.view.processes.iter().any(|it| has_decided(it, value));
                Some(is_decided(value) || is_kept && self.running().all(has_lost_disk))
            }
            ["had", "already", "decided", value, ..] => {
                Some(self.running().all(|process| has_decided(process, value)))
            }
            ["transaction", "commits", ..] => Some(is_decided("commit")),
            ["transaction", "aborts", ..] => Some(is_decided("abort")),
            ["lookup", "finds", name, ..] if name != "the" => {
                let owner = self.view.overlay.as_ref()?.lookup.as_ref()?.owner;
                Some(self.named(name).map(|p| p.0) == owner)
            }
            _ => None,
        }
    }

    /// True if the property that counts votes has seen a quorum accept the value. Agreement does not
    /// always report that as a lock, for example with a majority of one.
    fn has_quorum_accepted(&self, value: &str) -> bool {
        let one_chosen = self.view.lanes.iter().find(|property| property.name == ONE_CHOSEN);
        one_chosen.is_some_and(|it| it.why.starts_with(&format!("Only {value} is chosen")))
    }

    /// Checks what is said to have happened on the way to this step.
    fn check_history(&self, before: &[&str], rest: &[&str]) -> Option<bool> {
        let subjects = self.names_ending(before);
        match *rest {
            ["did", "not", "wait", "for", ref others @ ..] => {
                let heard = self.heard_for_answer(self.last_intervention_before_answer()?)?;
                Some(heard.intersection(self.names_beginning(others)).is_empty())
            }
            ["waited", "for", ref others @ ..] => {
                let heard = self.heard_for_answer(0)?;
                Some(self.names_beginning(others).without(heard).is_empty())
            }
            ["are", "still", "a", ..] => self.is_remaining_quorum(subjects, before),
            ["deposes", "the", "leader", ref after @ ..] => {
                let p = before.iter().rev().find_map(|word| self.named(word))?;
                // Only a count is a forecast.
                Some(match *after {
                    [count, "times", ..] => {
                        self.leaders_deposed_by(p, self.log().last_step()) >= number(count)?
                    }
                    _ => self.leaders_deposed_by(p, self.view.step) > 0,
                })
            }
            ["forces", "an", "election", ..] => {
                let p = before.iter().rev().find_map(|word| self.named(word))?;
                Some(self.leaders_deposed_by(p, self.view.step) > 0)
            }
            ["wrongly", "suspected" | "suspects", name, ..] => {
                Some(self.has_timed_out(subjects.iter().next()?, self.named(name)?))
            }
            ["takes", "over", ..] => Some(self.has_led(subjects.iter().next()?)),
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
            ] => Some(!self.was_applied(number(command)?)),
            ["lost", "its" | "their", "disk" | "disks", ",", ..] => {
                let losses = self.run.tree().current_run().engine().storage_losses();
                Some(subjects.iter().all(|p| losses.iter().any(|(_, q)| p == *q)))
            }
            ["test", "command" | "lookup", ..] | ["added", "as", "a", "test", ..] => {
                self.has_added_request
            }
            _ => None,
        }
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
        let ((answerer, last), log) = (self.answer?, self.log());
        let alone = |p| ProcessSet::from_iter([p]);

        let mut heard: Vec<ProcessSet> = self.run.scenario().ids().map(alone).collect();
        let mut heard_at_step: BTreeMap<u32, ProcessSet> = BTreeMap::new();
        for step in since + 1..=last {
            let Some(reaction) = log.reactions(step).next() else { continue };
            let own = &mut heard[reaction.process.0 as usize];

            if let Event::Deliver { origin, .. } = log.step_record(step)?.event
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
        let log = self.log();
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
        let log = self.log();
        let mut reactions = (0..=self.view.step).flat_map(|step| log.reactions(step));
        reactions.any(|reaction| reaction.process.0 == process.id && !reaction.sent.is_empty())
    }

    /// True if a request from `node` to `suspect` has timed out by this step.
    fn has_timed_out(&self, node: ProcessId, suspect: ProcessId) -> bool {
        let (log, protocol) = (self.log(), self.run.protocol());
        (1..=self.view.step).flat_map(|step| log.effects(step)).any(|effect| match effect {
            LoggedEffect::Output(p, output) if *p == node => {
                protocol.overlay_event(output) == Some(OverlayEvent::Timeout(suspect))
            }
            _ => false,
        })
    }

    fn has_led(&self, p: ProcessId) -> bool {
        let log = self.log();
        let mut changes = (1..=self.view.step).flat_map(|step| log.standing_changes(step));
        changes.any(|change| change.process == p && is_leader(change.after))
    }

    /// True if a replica has applied the command, and only one request can have brought it.
    fn was_applied(&self, command: u32) -> bool {
        let (log, protocol) = (self.log(), self.run.protocol());
        let asks_for_it = |action: &Action| match action {
            Action::Input(_, input) => input.rsplit('.').next().and_then(number) == Some(command),
            _ => false,
        };
        let requests = self.run.scenario().interventions.iter();
        if requests.filter(|done| asks_for_it(&done.action)).count() != 1 {
            return false;
        }

        (1..=self.view.step).flat_map(|step| log.effects(step)).any(|effect| match effect {
            LoggedEffect::Output(_, output) => {
                protocol.final_value(output).is_some_and(|value| value.0 == command)
            }
            _ => false,
        })
    }

    fn log(&self) -> LogReader<'_, AnyProtocol> {
        self.run.tree().current_run().log()
    }

    fn process(&self, p: ProcessId) -> &ProcessView {
        &self.view.processes[p.0 as usize]
    }

    fn named(&self, word: &str) -> Option<ProcessId> {
        self.view.processes.iter().find(|it| it.name == word).map(|it| ProcessId(it.id))
    }

    /// Returns the processes of the list with which `words` begin, such as `p1 p2 and p3`.
    fn names_beginning(&self, words: &[&str]) -> ProcessSet {
        let names = words.iter().filter(|word| **word != "and");
        names.map_while(|word| self.named(word)).collect()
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
        self.view.processes.iter().filter(|it| it.status == ProcessStatus::Up && !it.traitor)
    }

    fn running_servers(&self) -> ProcessSet {
        let running: ProcessSet = self.running().map(|process| ProcessId(process.id)).collect();
        running.intersection(self.goal.quorum.map(|quorum| quorum.servers).unwrap_or_default())
    }
}

fn is_leader(standing: Standing) -> bool {
    standing.role.is_some_and(|role| role.kind == RoleKind::Leader)
}

fn strip_comma(word: &str) -> &str {
    if word == "," { word } else { word.trim_end_matches([',', ':', ';']) }
}

fn number(word: &str) -> Option<u32> {
    let spelled = NUMBER_WORDS.iter().position(|known| known.eq_ignore_ascii_case(word));
    spelled.map(|count| count as u32).or(word.parse().ok())
}
