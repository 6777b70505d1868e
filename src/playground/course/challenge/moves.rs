//! Makes the moves of a challenge: the visitor's, and those of its solution.

use super::attempt::Attempt;
use super::{Challenge, parse_move};
use crate::Session;
use bivalent_engine::run::Intervention;
use bivalent_engine::sim::{Action, MessageId};
use bivalent_session::{OpenRun, PerformError, open_at_link_step, timed_gesture};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{ChallengeView, Gesture, Move, MoveRules, phrase};
use std::cmp::Ordering;

/// The most messages that a process sends to itself because of one move.
const MAX_LOCAL_MESSAGES: usize = 8;

pub(crate) const NOT_ALLOWED: Phrase = phrase!(
    "This challenge does not allow that move. Free play allows every move.",
    "这个挑战不允许这样操作。在“自由探索”里可以随意尝试。"
);
const NO_MOVES_LEFT: Phrase = phrase!(
    "That takes more moves than you have left. Undo one, or start over.",
    "剩下的步数不够了。请撤销一步，或者从头再来。"
);

impl Challenge {
    /// Checks a move of the visitor in a run that is an attempt, and returns its actions.
    fn admit(&self, run: &OpenRun, next: &Move) -> Result<Vec<Action>, Phrase> {
        let Move::Gesture(text) = next else { return Err(NOT_ALLOWED) };
        let actions = parse_move(text).ok_or(NOT_ALLOWED)?;
        let count = self.count_moves(&actions).ok_or(NOT_ALLOWED)?;

        let attempt = Attempt::read(self, run.scenario());
        let attempt = attempt.filter(|attempt| !attempt.is_repaired).ok_or(NOT_ALLOWED)?;
        if let Some(budget) = self.spec.budget {
            match run.current_step().cmp(&attempt.last_step(self.start.at)) {
                Ordering::Less => return Err(ChallengeView::TOO_EARLY),
                Ordering::Greater => return Err(ChallengeView::TOO_LATE),
                Ordering::Equal => {}
            }
            if attempt.spent as usize + count > budget as usize {
                return Err(NO_MOVES_LEFT);
            }
        }
        Ok(actions)
    }

    /// Makes a move of the visitor in a run that is an attempt.
    pub(crate) fn make(&self, run: &mut OpenRun, next: &Move) -> Result<(), PerformError> {
        if *next == Move::Setting && !self.repair.is_empty() {
            return self.replay_with_repair(run);
        }

        if let Some(send) = timed_gesture(next) {
            return self.send_early(run, send);
        }

        let mut actions = self.admit(run, next).map_err(PerformError::Unavailable)?;

        // The home page's loop begins before the start, and accepts a move there too.
        let step = run.current_step().max(self.start.at);
        run.seek(step);

        // A run skips an impossible action in silence, so a copy tries the visitor's first.
        let copy = open_at_link_step(run.link());
        let mut copy = copy.map_err(|_| PerformError::Unavailable(NOT_ALLOWED))?;
        copy.apply_actions(&actions)?;
        if self.is_stepped() {
            actions.extend(deliver_local_messages(&mut copy));
        }

        actions.extend_from_slice(&self.then);
        run.replace_future(actions)?;
        run.seek(copy.current_step());
        Ok(())
    }

    /// Makes a move that names its step, which only an [early send](Self::is_early_send) may do.
    fn send_early(&self, run: &mut OpenRun, send: Intervention) -> Result<(), PerformError> {
        if !self.is_early_send(&send) {
            return Err(PerformError::Unavailable(NOT_ALLOWED));
        }
        let action = send.action.to_string();
        run.check_action(&action)?;
        self.admit(run, &Move::Gesture(action)).map_err(PerformError::Unavailable)?;

        let mut scenario = self.start.clone();
        scenario.interventions.push(send);
        Ok(run.fork(scenario)?)
    }

    /// Opens the challenge, makes the moves of its solution, and goes to the step that wins.
    ///
    /// # Errors
    /// If a move is not possible, with the reason.
    pub fn solved(self, language: Language) -> Result<Box<Session>, String> {
        let spec = self.spec;
        let mut session = self.open(None).map_err(|error| error.to_string())?;

        for next in spec.moves {
            session.perform(&Move::Gesture((*next).to_owned()), MoveRules::FreePlay, language)?;
            if spec.budget.is_none() {
                session.seek_verdict(language);
            }
        }

        // A solution may leave some of the budget unspent.
        if session.view(language).challenge.is_some_and(|it| it.verdict.is_none()) {
            session.step(1);
        }
        session.seek_verdict(language);
        Ok(session)
    }

    /// Returns the first move of the solution that the visitor has not made, if it is possible now.
    pub(super) fn next_move(&self, attempt: &Attempt, run: &OpenRun) -> Option<Move> {
        let is_done = |text: &str| attempt.own.iter().any(|it| it.action.to_string() == text);
        let is_made = |next: &&str| next.split(';').all(is_done);
        let (made, open): (Vec<&str>, Vec<&str>) =
            self.spec.moves.iter().copied().partition(is_made);

        // A guided challenge ends at the first move that does harm, so any other is only a detour.
        let is_possible = |next: &&str| next.split(';').all(|it| run.check_action(it).is_ok());
        if self.spec.guided {
            return open.into_iter().find(is_possible).map(|next| Move::Gesture(next.to_owned()));
        }

        // The solution is out of reach after any other move. Where each move takes
        // a step, it is also after a move out of turn.
        let is_in_turn = self.spec.moves[..made.len()].iter().all(is_made);
        let has_strayed = attempt.spent as usize > made.len() || self.is_stepped() && !is_in_turn;
        if has_strayed {
            return None;
        }

        let next = *open.first()?;
        run.check_action(next.split(';').next()?).ok()?;

        // The page holds lies back until they are sent, so it needs all that remain.
        let chooses_lies = self.spec.gestures.contains(&Gesture::Lie);
        Some(Move::Gesture(if chooses_lies { open.join(";") } else { next.to_owned() }))
    }
}

impl Session {
    fn seek_verdict(&mut self, language: Language) {
        if let Some(verdict) = self.view(language).challenge.and_then(|it| it.verdict) {
            self.seek(verdict.step);
        }
    }
}

/// Delivers the messages that processes have sent to themselves, and returns those actions.
fn deliver_local_messages(run: &mut OpenRun) -> Vec<Action> {
    let deliver_one = || {
        let messages = run.network_view(Language::English).messages;
        let local = messages.iter().find(|message| message.from == message.to)?;

        let delivery = Action::Deliver(MessageId::parse(&local.id)?);
        run.apply_actions(std::slice::from_ref(&delivery)).ok()?;
        Some(delivery)
    };
    std::iter::from_fn(deliver_one).take(MAX_LOCAL_MESSAGES).collect()
}
