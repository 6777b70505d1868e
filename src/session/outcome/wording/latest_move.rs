//! Says what became of the latest move, where an older fault would otherwise fill the sentence.

use super::{Scope, Sentence, Wording};
use crate::actions::submitted_command;
use crate::outcome::overwrite::logs;
use crate::outcome::request::affected;
use bivalent_engine::check::Value;
use bivalent_engine::run::Purpose;
use bivalent_engine::sim::Action;
use bivalent_wire::words::Clause;
use bivalent_wire::{LogEntryView, OutcomeKind, say};

impl Wording<'_> {
    /// Begins a sentence with the fate of the user's request, unless it tells of that anyway.
    pub(super) fn with_own_request(&self, sentence: Sentence) -> Sentence {
        let fate = || self.unfollowed_command().or_else(|| self.open_proposal());
        let is_told = self.scope == Scope::Forecast || self.analysis.kind == OutcomeKind::Violated;
        let Some(fate) = (!is_told).then(fate).flatten() else { return sentence };

        let (language, Sentence { headline, reason }) = (self.language, sentence);
        match self.analysis.kind {
            // The headline of a failure is the request's result too.
            OutcomeKind::Blocked | OutcomeKind::Stalled if !self.is_partly_served() => {
                self.explained(headline, &[Some(fate.sentence(language)), Some(reason)])
            }
            _ => self.explained(fate, &[Some(headline.sentence(language)), Some(reason)]),
        }
    }

    /// Says whether the user's command is committed, if the leader that took it has not answered.
    /// `None` if it is overwritten, which other sentences tell, or if no log shows its fate.
    fn unfollowed_command(&self) -> Option<Clause> {
        let (language, trial) = (self.language, &self.analysis.trial);
        let command = submitted_command(self.analysis.action()?)?;
        let is_answered = trial.answer.is_some() && trial.test.is_none();
        let is_overwritten = self.overwrite().is_some_and(|it| it.command == command);
        if self.purpose != Purpose::Log || is_answered || is_overwritten {
            return None;
        }

        // An older entry may have the same number, so the command is known by its index.
        let is_copy = |entry: &LogEntryView| entry.mark == Some(command);
        let index = self.index_of_command(&self.analysis.start, command)?;
        let logs = logs(self.now, language)?;
        let row = logs.rows.iter().find(|row| row.index == index)?;

        let is_final = |entry: &LogEntryView| entry.stage as usize == logs.stages.len();
        let is_committed = row.cells.iter().any(|entry| is_copy(entry) && is_final(entry));

        // A snapshot hides whether it was this command that was committed.
        let mut replicas = row.cells.iter().zip(&logs.holders);
        let is_compacted =
            replicas.any(|(entry, it)| entry.what.is_none() && it.commit_index >= index);
        let is_waiting = row.cells.iter().any(is_copy) && !is_compacted;

        let command = Value(command);
        Some(Clause::new(if is_committed {
            say!(language, "command {command} is committed", "命令 {command} 已提交")
        } else if is_waiting {
            say!(language, "command {command} is still waiting", "命令 {command} 仍在等待")
        } else {
            return None;
        }))
    }

    /// Names the user's proposal in a run that has no decision.
    fn open_proposal(&self) -> Option<Clause> {
        let Action::Input(p, _) = *self.analysis.action()? else { return None };
        let wanted = self.analysis.start.effects.proposed?;
        if !self.purpose.decides_once() || self.now.decided_value().is_some() {
            return None;
        }

        let name = self.decision(wanted).name;
        Some(Clause::new(say!(
            self.language,
            "{p}'s proposal of {name} has to wait",
            "{p} 提议的 {name} 只能等待"
        )))
    }

    /// Says how the others have got over the latest move, in a run in which some keep waiting.
    /// `None` if the move is the reason for which they wait.
    pub(super) fn latest_move(&self) -> Option<String> {
        let action = self.analysis.action()?;
        if let Action::Input(..) = action {
            return self.ignored().or_else(|| self.rival_proposal());
        }

        let waiting = self.analysis.trial.waiting().union(self.now.waiting());
        let target = affected(action);
        if target.is_empty() || !target.intersection(waiting).is_empty() {
            return None;
        }
        match action {
            _ if action.is_repair() => self.repaired(),
            Action::Crash(_) | Action::Pause(_) | Action::SetBehaviour(..) => self.running_quorum(),
            _ => None,
        }
    }
}
