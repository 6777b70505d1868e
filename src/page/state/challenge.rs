//! The visitor's stars, and the help that the open challenge has given so far.

use super::{Document, PageAction, PageState, Screen, Selection, progress};
use crate::platform::media;
use bivalent_wire::intervention::Action;
use bivalent_wire::navigation::catalog::Catalog;
use bivalent_wire::{
    ChallengeVerdict, ChallengeView, Gesture, HOME_LADDER, Ladder, LadderStep, Move, Valency,
    phrase, say,
};
use std::collections::BTreeSet;

/// The number of misses after which the hint appears by itself.
const MISSES_BEFORE_HINT: u32 = 3;

#[derive(Clone, Default, PartialEq)]
pub struct ChallengeState {
    /// The names of the challenges that the visitor has solved.
    solved: BTreeSet<String>,
    /// The name of the challenge that the misses and the hint belong to.
    name: String,
    pub stage: ChallengeStage,
    misses: u32,
    has_asked_for_hint: bool,
}

/// The part that the visitor has in the run of a challenge.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub enum ChallengeStage {
    /// The run plays in a loop, before the home page's first challenge.
    Introduction,
    #[default]
    Attempt,
    /// The page shows the solution, which earns no star.
    Demonstration,
}

pub enum ChallengeAction {
    /// Records that the challenge with this name was opened.
    Open(String, ChallengeStage),
    Enter(ChallengeStage),
    /// Records an action of the visitor, and whether it misses the goal.
    Act {
        misses: bool,
    },
    Hint,
    /// Withdraws a hint that was about one move.
    EndHint,
    /// Awards and stores the star of the challenge with this name.
    Award(String),
}

impl From<ChallengeAction> for PageAction {
    fn from(action: ChallengeAction) -> Self {
        Self::Challenge(action)
    }
}

impl ChallengeState {
    pub(super) fn load() -> Self {
        Self { solved: progress::solved_challenges(), ..Self::default() }
    }

    pub(super) fn apply(&mut self, action: ChallengeAction) {
        match action {
            ChallengeAction::Open(name, stage) => {
                if name != self.name {
                    (self.name, self.misses, self.has_asked_for_hint) = (name, 0, false);
                }
                self.stage = stage;
            }
            ChallengeAction::Enter(stage) => self.stage = stage,
            ChallengeAction::Act { misses } => {
                self.misses += u32::from(misses);
                if self.stage == ChallengeStage::Introduction {
                    self.stage = ChallengeStage::Attempt;
                }
            }
            ChallengeAction::Hint => self.has_asked_for_hint = true,
            ChallengeAction::EndHint => (self.misses, self.has_asked_for_hint) = (0, false),
            ChallengeAction::Award(name) => {
                if name == self.name {
                    (self.misses, self.has_asked_for_hint) = (0, false);
                }
                if !self.solved.contains(&name) {
                    self.solved = progress::add_solved_challenge(name);
                }
            }
        }
    }

    /// True if the visitor has solved a challenge, or one that it replaces.
    pub fn is_solved(&self, challenge: &LadderStep) -> bool {
        challenge.names().any(|name| self.solved.contains(name))
    }

    /// Returns the number of solved challenges, and that of all. One that is in two ladders counts once.
    pub fn count(&self, ladders: &[Ladder]) -> (usize, usize) {
        let all: Vec<&LadderStep> = ladders.iter().flat_map(|ladder| &ladder.steps).collect();
        let is_first = |index: &usize| all[..*index].iter().all(|it| it.name != all[*index].name);
        let distinct: Vec<usize> = (0..all.len()).filter(is_first).collect();
        (distinct.iter().filter(|index| self.is_solved(all[**index])).count(), distinct.len())
    }

    /// True if the visitor should see a ladder's algorithm at work before its first challenge.
    pub fn begins_with_opening(&self, ladder: &Ladder) -> bool {
        ladder.follows_opening && !ladder.steps.iter().any(|step| self.is_solved(step))
    }

    /// Returns the ladder that an algorithm's tile opens, or `None` if it opens free play.
    pub fn ladder_of_tile<'a>(&self, catalog: &'a Catalog, name: &str) -> Option<&'a Ladder> {
        let algorithm = catalog.algorithm(name)?;
        let ladder = catalog.ladder(&algorithm.name)?;
        let has_rules = !algorithm.rules.rules.is_empty();
        (!has_rules && !self.begins_with_opening(ladder)).then_some(ladder)
    }

    pub fn shows_hint(&self) -> bool {
        let is_wanted = self.has_asked_for_hint || self.misses >= MISSES_BEFORE_HINT;
        is_wanted && self.stage == ChallengeStage::Attempt
    }

    /// Returns the first unsolved challenge of a ladder from position `first` on, or else before it.
    pub fn unsolved(&self, ladder: &Ladder, first: usize) -> Option<usize> {
        let count = ladder.steps.len();
        let mut order = (first..first + count).map(|index| index % count);
        order.find(|index| !self.is_solved(&ladder.steps[*index]))
    }

    /// Returns the first unfinished ladder of an algorithm after the one with this name.
    pub fn next_ladder<'a>(&self, catalog: &'a Catalog, name: &str) -> Option<&'a Ladder> {
        let position = catalog.ladders.iter().position(|ladder| ladder.name == name)?;
        let (before, after) = catalog.ladders.split_at(position + 1);
        let mut algorithms = after.iter().chain(before).filter(|it| it.name != HOME_LADDER);
        algorithms.find(|ladder| self.unsolved(ladder, 0).is_some())
    }
}

impl PageState {
    /// Returns the open challenge. The workbench shows its run without it, and so does a presentation,
    /// unless that is of a lesson.
    pub fn open_challenge(&self) -> Option<&ChallengeView> {
        let is_shown = self.screen == Screen::Lesson
            || self.shows_card_at_desk() && !self.layout.is_presenting();
        self.document.as_ref()?.challenge().filter(|_| is_shown)
    }

    /// True if the open document belongs to a challenge, whether or not the screen shows that.
    pub fn has_challenge(&self) -> bool {
        self.document.as_ref().and_then(Document::challenge).is_some()
    }

    /// Returns the open challenge if its ladder lists it. Only such a one has an address and a star.
    pub fn listed_challenge(&self) -> Option<&ChallengeView> {
        let listed = self.ladder()?.steps.len();
        self.open_challenge().filter(|challenge| (challenge.index as usize) < listed)
    }

    /// True if a move that leads to `after` makes a demonstration the visitor's own attempt. It does
    /// so only if none of the shown moves remains, and a replay with the repair never does.
    pub fn takes_over_demonstration(&self, after: &ChallengeView) -> bool {
        let Some(before) = self.open_challenge() else { return false };
        let is_replay = after.verdict.as_ref().is_some_and(|verdict| verdict.is_repaired);
        let keeps_shown_move = before.spent > 0 && after.spent > 1;

        self.challenge.stage == ChallengeStage::Demonstration && !is_replay && !keeps_shown_move
    }

    /// True if the visitor runs the algorithm by hand.
    pub fn is_guided(&self) -> bool {
        self.open_challenge().is_some_and(|challenge| challenge.is_guided)
    }

    /// True if the run has reached the win of the open challenge, or replays it with the repair.
    pub fn has_won_challenge(&self) -> bool {
        let verdict = self.open_challenge().and_then(|challenge| challenge.verdict.as_ref());
        let is_replay = verdict.is_some_and(|verdict| verdict.is_repaired);
        is_replay || self.reached_verdict().is_some_and(|verdict| verdict.is_solved)
    }

    /// Returns the ladder of the open run or history.
    pub fn ladder(&self) -> Option<&Ladder> {
        match self.document.as_ref()? {
            Document::Run(view) => view.screen.ladder.as_ref(),
            Document::History(view) => view.ladder.as_ref(),
            Document::Overlay(_) => None,
        }
    }

    /// Returns the current step. A history has no steps, and its challenges use step 0.
    fn current_step(&self) -> u32 {
        self.run_view().map_or(0, |view| view.step)
    }

    /// Returns the open challenge's verdict, once the run has reached its step.
    pub fn reached_verdict(&self) -> Option<&ChallengeVerdict> {
        let step = self.current_step();
        let verdict = self.open_challenge()?.verdict.as_ref()?;
        let is_introduction = self.challenge.stage == ChallengeStage::Introduction;
        (verdict.step <= step && !is_introduction).then_some(verdict)
    }

    /// True if the run stands at the step at which the open challenge waits for a move.
    pub fn is_time_stopped(&self) -> bool {
        let Some(challenge) = self.open_challenge() else { return false };
        let has_begun = self.challenge.stage != ChallengeStage::Introduction;
        has_begun && !self.playback.is_playing() && challenge.moment == Some(self.current_step())
    }

    /// True if only the visitor's moves take the open challenge's run forward.
    pub fn is_stepped(&self) -> bool {
        self.open_challenge().is_some_and(ChallengeView::is_stepped)
    }

    /// Says how to make the next move of a guided challenge.
    pub fn guided_instruction(&self) -> Option<String> {
        let (challenge, view) = (self.open_challenge()?, self.run_view()?);
        let language = self.language;
        let is_touch = media::has_coarse_pointer();
        let click = if is_touch { phrase!("Tap", "轻触") } else { phrase!("Click", "点击") };
        let click = click.say(language);

        let can_deliver =
            challenge.gestures.contains(&Gesture::Deliver) && !view.messages.is_empty();
        Some(if challenge.click.is_some() {
            say!(
                language,
                "{click} “Deliver” to give a replica its messages.",
                "{click}“送达”，把消息交给那个副本。"
            )
        } else if can_deliver {
            say!(language, "{click} a message to deliver it.", "{click}消息，它才会送达。")
        } else {
            say!(language, "{click} “Time out” to end the wait.", "{click}“超时”，结束等待。")
        })
    }

    /// Returns the one value that a stepped run can still decide, once the search has found that. The
    /// attempt is lost then.
    pub fn only_possible_value(&self) -> Option<u32> {
        let graph = self.game.current_graph(self.run_view()?)?;
        match graph.valency() {
            Valency::Univalent(value) if self.is_stepped() && self.is_time_stopped() => Some(value),
            _ => None,
        }
    }

    /// True if an untouched opening run is shown to a visitor who has no star in its ladder.
    pub fn invites_to_challenge(&self) -> bool {
        let Some(view) = self.run_view() else { return false };
        let is_untouched = view.screen.is_opening
            && view.screen.acted.is_empty()
            && view.broken_rules.is_empty()
            && view.challenge.is_none();
        let ladder = view.screen.ladder.as_ref().filter(|_| !self.layout.is_presenting());
        is_untouched && ladder.is_some_and(|ladder| self.challenge.begins_with_opening(ladder))
    }

    /// Returns the index of the ladder's next unsolved challenge other than the open one, whose star
    /// is awarded only after its win has rendered.
    pub fn next_challenge(&self) -> Option<usize> {
        let index = self.open_challenge()?.index as usize;
        let ladder = self.ladder()?;
        self.challenge.unsolved(ladder, index + 1).filter(|next| *next != index)
    }

    /// Returns the move that the hint points at.
    pub fn hinted_move(&self) -> Option<&Move> {
        let challenge = self.open_challenge().filter(|_| self.challenge.shows_hint())?;
        let is_solved = challenge.verdict.as_ref().is_some_and(|verdict| verdict.is_solved);
        challenge.next_move.as_ref().filter(|_| !is_solved)
    }

    /// Returns the process or the message that the hint points at.
    pub fn hinted_item(&self) -> Option<Selection> {
        let Move::Gesture(actions) = self.hinted_move()? else { return None };

        let click = self.open_challenge()?.click.as_ref();
        if let Some(process) = click.and_then(|it| it.acts.iter().position(|act| act == actions)) {
            return Some(Selection::Process(process as u32));
        }

        // The visitor must take back a lie that the solution lacks, and need not repeat one of its own.
        let (mut actions, lies) = (actions.split(';'), self.chosen_lies());
        let wrong = lies.iter().find(|(_, lie)| !actions.clone().any(|it| it == lie.as_str()));
        if let Some((message, _)) = wrong {
            return Some(Selection::Message(message.id.clone()));
        }

        let is_open = |action: &&str| !lies.iter().any(|(_, lie)| lie.as_str() == *action);
        match actions.find(is_open)?.parse().ok()? {
            Action::Crash(p) | Action::Recover(p, _) | Action::Lag(p, _) | Action::Input(p, _) => {
                Some(Selection::Process(p.0))
            }
            Action::Fire(timer) => Some(Selection::Process(timer.process.0)),
            Action::Forge(id, ..) => Some(Selection::Message(id.to_string())),
            action => action.affected_message().map(|id| Selection::Message(id.to_string())),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ladder(name: &str, steps: &[&str]) -> Ladder {
        let step = |name: &&str| LadderStep { name: (*name).to_owned(), ..LadderStep::default() };
        Ladder {
            name: name.to_owned(),
            steps: steps.iter().map(step).collect(),
            ..Ladder::default()
        }
    }

    #[test]
    fn next_challenge_and_next_ladder_skip_what_is_solved_and_wrap_around() {
        let solved = ["a1", "a3", "c1"].map(str::to_owned).into();
        let state = ChallengeState { solved, ..ChallengeState::default() };
        let ladders =
            [(HOME_LADDER, &["h"][..]), ("a", &["a1", "a2", "a3"]), ("b", &["b1"]), ("c", &["c1"])];
        let ladders = ladders.map(|(name, steps)| ladder(name, steps)).to_vec();
        let catalog = Catalog { ladders, ..Catalog::default() };

        assert_eq!(state.unsolved(&catalog.ladders[1], 2), Some(1));
        assert_eq!(state.unsolved(&catalog.ladders[3], 0), None);
        let next = |name| state.next_ladder(&catalog, name).map(|it| it.name.as_str());
        assert_eq!([next("a"), next("b")], [Some("b"), Some("a")]);
    }

    #[test]
    fn a_challenge_in_two_ladders_counts_once() {
        let solved = ["shared", "b", "deleted"].map(str::to_owned).into();
        let state = ChallengeState { solved, ..ChallengeState::default() };
        let ladders = [ladder("one", &["shared", "a"]), ladder("two", &["shared", "b"])];
        assert_eq!(state.count(&ladders), (2, 3));
    }

    #[test]
    fn hint_appears_after_three_misses_and_stays_with_its_challenge() {
        let mut state = ChallengeState::default();
        let open = |name: &str| ChallengeAction::Open(name.to_owned(), ChallengeStage::Attempt);
        for _ in 0..MISSES_BEFORE_HINT {
            state.apply(open("first"));
            assert!(!state.shows_hint());
            state.apply(ChallengeAction::Act { misses: true });
        }
        assert!(state.shows_hint());

        state.apply(open("second"));
        assert!(!state.shows_hint());
    }
}
