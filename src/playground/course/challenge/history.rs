//! Challenges on a history of operations.
//!
//! A history has no steps, so every move is judged at once. As in a run, the state follows from the
//! document: each operation that differs from the start is one move.

use super::moves::NOT_ALLOWED;
use super::verdict::plain_verdict;
use crate::{Condition, ConditionFacts};
use bivalent_history::ConsistencyModel;
use bivalent_history::lab::{self, HistoryEditor};
use bivalent_protocols::shared::challenge::{ChallengeSpec, LadderSpec};
use bivalent_wire::link::fragment::LinkFragment;
use bivalent_wire::words::{Language, LocalizedError, Phrase, capitalize};
use bivalent_wire::{
    ChallengeVerdict, ChallengeView, Gesture, HistoryView, Ladder, Move, OperationView,
    VerdictStatus,
};

/// The entries of `gallery/history/challenges.toml`.
const CHALLENGES: &[ChallengeSpec] = include!(concat!(env!("OUT_DIR"), "/history_challenges.rs"));

fn named(name: &str) -> Option<&'static ChallengeSpec> {
    CHALLENGES.iter().find(|spec| spec.name == name)
}

/// Returns the listed challenges in the order of their ladder.
pub(crate) fn specs() -> Option<Vec<&'static ChallengeSpec>> {
    LadderSpec::named(lab::NAME)?.challenges.iter().copied().map(named).collect()
}

/// Returns the challenge at a position of the ladder, listed or not.
pub(crate) fn spec_at(index: u32) -> Option<&'static ChallengeSpec> {
    named(LadderSpec::named(lab::NAME)?.names().nth(index as usize)?)
}

/// A challenge by which a history is judged.
#[derive(Clone)]
pub(crate) struct HistoryChallenge {
    index: u32,
    spec: &'static ChallengeSpec,
    start: HistoryEditor,
    start_view: HistoryView,
}

impl HistoryChallenge {
    /// Returns the names and titles of the challenges.
    pub fn ladder(language: Language) -> Option<Ladder> {
        let steps = specs()?.iter().map(|spec| spec.step(language)).collect();
        Some(Ladder { name: lab::NAME.to_owned(), steps, ..Ladder::default() })
    }

    /// Finds a challenge by its position in the ladder.
    pub fn find(index: u32) -> Option<Self> {
        let spec = spec_at(index)?;
        let start = HistoryEditor::of_fragment(&LinkFragment::read(spec.start).ok()?).ok()?;
        Some(Self { index, spec, start_view: start.view(Language::English), start })
    }

    /// Returns the link of the history without moves.
    pub fn start_link(&self) -> &'static str {
        self.spec.start
    }

    /// True if a history is an attempt at the challenge. It is free play otherwise.
    pub fn applies_to(&self, editor: &HistoryEditor) -> bool {
        self.moves(&editor.view(Language::English)).is_some()
    }

    /// Returns the history after the moves of the solution.
    pub fn solved(&self, language: Language) -> Result<HistoryEditor, String> {
        let mut editor = self.start.clone();
        for next in self.spec.moves {
            self.make(&mut editor, &Move::Gesture((*next).to_owned()), language)?;
        }
        Ok(editor)
    }

    /// Makes a move of the visitor. The history is unchanged if the challenge does not allow it.
    pub fn make(
        &self,
        editor: &mut HistoryEditor,
        next: &Move,
        language: Language,
    ) -> Result<(), String> {
        let refusal = || NOT_ALLOWED.say(language).to_owned();
        let is_open =
            self.view(&editor.view(language), language).is_some_and(|it| it.accepts_moves);
        let edit = match next {
            Move::Gesture(edit) if is_open => edit,
            _ => return Err(refusal()),
        };

        let mut changed = editor.clone();
        changed.act(edit).map_err(|error| error.explain(language))?;
        self.moves(&changed.view(language)).ok_or_else(refusal)?;
        *editor = changed;
        Ok(())
    }

    /// Returns the challenge with its verdict on a history, or `None` if that is free play.
    pub fn view(&self, history: &HistoryView, language: Language) -> Option<ChallengeView> {
        let spec = self.spec;
        let made = self.moves(history)?;
        let spent = made.len() as u32;
        let verdict = self.judge(history, spent, language);
        let accepts_moves = verdict.is_none();

        Some(ChallengeView {
            spent,
            moment: accepts_moves.then_some(0),
            accepts_moves,
            next_move: accepts_moves.then(|| self.next_move(&made)).flatten(),
            verdict,
            ..spec.view(self.index, language)
        })
    }

    /// Returns the edits that lead from the start to a history, if the challenge allows them.
    fn moves(&self, history: &HistoryView) -> Option<Vec<String>> {
        let start = &self.start_view;
        let settings =
            |of: &HistoryView| (of.operations.len(), of.initial_text.clone(), of.is_untimed);
        if settings(history) != settings(start) || !history.proposed.is_empty() {
            return None;
        }

        let mut moves = Vec::new();
        for (index, (before, after)) in start.operations.iter().zip(&history.operations).enumerate()
        {
            if before.text() == after.text() {
                continue;
            }
            if !self.spec.gestures.contains(&gesture_between(before, after)?) {
                return None;
            }
            moves.push(after.edit_at(index));
        }
        (moves.len() <= self.spec.budget? as usize).then_some(moves)
    }

    /// Returns the first move of the solution that is not made, unless another move has been.
    fn next_move(&self, made: &[String]) -> Option<Move> {
        let is_made = |next: &&str| made.iter().any(|it| it == next);
        let (done, open): (Vec<&str>, Vec<&str>) =
            self.spec.moves.iter().copied().partition(is_made);
        if done.len() < made.len() {
            return None;
        }
        open.first().map(|next| Move::Gesture((*next).to_owned()))
    }

    /// Returns a win as soon as the goal holds, and a miss once the budget is spent.
    fn judge(
        &self,
        history: &HistoryView,
        spent: u32,
        language: Language,
    ) -> Option<ChallengeVerdict> {
        let statuses = history.properties.iter().map(|model| (model.name.clone(), model.status));
        let facts = ConditionFacts::of_lanes(statuses.collect());

        // The picture explains the first model that a true condition names.
        let model_if_true = |condition: &str| {
            let condition: Condition = condition.parse().ok()?;
            let model = condition.properties().next()?.to_owned();
            condition.holds(&facts).then_some(model)
        };
        let word = |text: Phrase| text.say(language).to_owned();

        if let Some(model) = model_if_true(self.spec.condition) {
            let (headline, text) = self.spec.solved;
            let verdict = plain_verdict(0, word(headline), word(text));
            return Some(ChallengeVerdict { is_solved: true, model, ..verdict });
        }
        if Some(spent) < self.spec.budget {
            return None;
        }

        let mut reasons = self.spec.unmet.iter();
        let (model, reason) =
            reasons.find_map(|(condition, reason)| Some((model_if_true(condition)?, *reason)))?;
        let text = short_reason(history, &model).unwrap_or_default();
        Some(ChallengeVerdict { model, ..plain_verdict(0, word(reason), text) })
    }
}

/// Returns the gesture that turns one operation into another.
fn gesture_between(before: &OperationView, after: &OperationView) -> Option<Gesture> {
    if before.flipped().is_some_and(|flipped| flipped.text() == after.text()) {
        Some(Gesture::Flip)
    } else if before.starting_at(after.start).text() == after.text() {
        Some(Gesture::Slide)
    } else {
        None
    }
}

/// Returns the checker's reason if `model` is linearizability and is violated. The reasons of other
/// models list a whole cycle, which is too long for the bar.
fn short_reason(history: &HistoryView, model: &str) -> Option<String> {
    let verdict = history.properties.iter().find(|verdict| verdict.name == model)?;
    let is_short =
        model == ConsistencyModel::Linearizable.name() && verdict.status == VerdictStatus::Violated;
    is_short.then(|| capitalize(&verdict.why))
}
