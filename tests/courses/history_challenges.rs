//! Tests the challenges about histories through the worker, as the page plays them.

use bivalent::wire::MoveRules::FreePlay;
use bivalent::wire::{
    Answer, ChallengeVerdict, ChallengeView, Command, Gesture, HistoryView, Move, Request,
    VerdictStatus,
};
use bivalent::worker::Worker;
use bivalent_protocols::shared::challenge::LadderSpec;

const LADDER: &str = "history";

/// The latest start to which the picture lets an operation slide.
const LATEST_START: u32 = 40;

/// A worker with an open history, and its latest view.
struct Player {
    worker: Worker,
    view: HistoryView,
}

impl Player {
    fn open(index: u32, link: Option<String>) -> Self {
        let mut player = Self { worker: Worker::default(), view: HistoryView::default() };
        assert!(player.send(Command::Challenge { ladder: LADDER.into(), index, link }));
        player
    }

    /// Sends a command, and returns false if the worker refuses it.
    fn send(&mut self, command: Command) -> bool {
        let mut answer = Answer::Nothing;
        let request = Request { id: 0, command, events_from: None };
        self.worker.handle(request, &mut |response| answer = response.answer);

        let Answer::History(view) = answer else { return false };
        self.view = *view;
        true
    }

    fn make(&mut self, edit: &str) -> bool {
        self.send(Command::Perform { action: Move::Gesture(edit.to_owned()), rules: FreePlay })
    }

    #[track_caller]
    fn challenge(&self) -> &ChallengeView {
        self.view.challenge.as_ref().unwrap_or_else(|| panic!("free play: {}", self.view.link))
    }

    fn has_won(&self) -> bool {
        self.challenge().verdict.as_ref().is_some_and(|verdict| verdict.is_solved)
    }

    /// Returns the moves that the picture accepts on one operation.
    fn possible_moves(&self, index: usize) -> Vec<String> {
        let (challenge, operation) = (self.challenge(), &self.view.operations[index]);
        let mut changed = Vec::new();
        if challenge.accepts(Gesture::Flip) {
            changed.extend(operation.flipped());
        }
        if challenge.accepts(Gesture::Slide) {
            let starts = (0..=LATEST_START).step_by(2).filter(|start| *start != operation.start);
            changed.extend(starts.map(|start| operation.starting_at(start)));
        }
        changed.iter().map(|operation| operation.edit_at(index)).collect()
    }

    /// Plays every attempt that changes only operations from index `first` on, and returns its verdict.
    fn verdicts(&mut self, first: usize) -> Vec<ChallengeVerdict> {
        let mut verdicts = Vec::new();
        for index in first..self.view.operations.len() {
            for edit in self.possible_moves(index) {
                assert!(self.make(&edit), "{edit} is refused in {}", self.view.link);
                match self.challenge().verdict.clone() {
                    Some(verdict) => {
                        self.check_picture(&verdict);
                        verdicts.push(verdict);
                    }
                    None => {
                        let ChallengeView { budget, spent, .. } = *self.challenge();
                        assert!(budget > Some(spent), "no reason is true of {}", self.view.link);
                        verdicts.extend(self.verdicts(index + 1));
                    }
                }
                self.send(Command::Undo);
            }
        }
        verdicts
    }

    /// Checks that the picture has an order or a conflict to show for a verdict.
    fn check_picture(&self, verdict: &ChallengeVerdict) {
        let link = &self.view.link;
        println!("{link}: {} | {}", verdict.headline, verdict.text);

        let model =
            self.view.properties.iter().find(|model| model.name == verdict.model).expect(link);
        let marks =
            if model.status == VerdictStatus::Holds { &model.order } else { &model.conflict };
        assert!(!marks.is_empty(), "{link}");
    }
}

fn indexes() -> std::ops::Range<u32> {
    0..LadderSpec::named(LADDER).expect("a ladder").names().count() as u32
}

#[test]
fn an_unlisted_challenge_opens_but_is_no_step_of_the_ladder() {
    let (_, index) = LadderSpec::locate("history-one-copy").expect("it is in a ladder");
    let player = Player::open(index, None);
    assert_eq!(player.challenge().name, "history-one-copy");

    let steps = player.view.ladder.expect("a ladder").steps;
    assert!(steps.iter().all(|step| step.name != "history-one-copy"));
}

#[test]
fn the_hinted_moves_win_and_doing_nothing_does_not() {
    for index in indexes() {
        let mut player = Player::open(index, None);
        assert_eq!(player.challenge().verdict, None);

        while let Some(Move::Gesture(edit)) = player.challenge().next_move.clone() {
            assert!(player.make(&edit));
        }
        assert!(player.has_won(), "{}", player.view.link);

        let link = player.view.link.clone();
        assert!(Player::open(index, Some(link.clone())).has_won(), "{link}");
        assert!(player.send(Command::Solve));
        assert_eq!(player.view.link, link);
    }
}

#[test]
fn at_most_one_attempt_in_three_wins_and_every_miss_has_a_reason() {
    for index in indexes() {
        let verdicts = Player::open(index, None).verdicts(0);
        let wins = verdicts.iter().filter(|verdict| verdict.is_solved).count();
        assert!(wins > 0 && 3 * wins <= verdicts.len(), "{index}: {wins} of {}", verdicts.len());
    }
}

#[test]
fn only_the_gestures_are_moves_and_any_other_edit_is_refused() {
    let mut player = Player::open(0, None);
    for edit in ["set.2.2.r1.32-42", "set.2.2.r0.4-42", "set.2.1.r0.4-14", "remove.2"] {
        assert!(!player.make(edit), "{edit}");
        assert!(!player.send(Command::Act { act: edit.into() }), "{edit}");

        player.send(Command::View);
        assert_eq!(player.challenge().spent, 0);
    }

    assert!(player.make("set.2.2.r0.20-30"));
    assert!(!player.make("set.2.2.r0.4-14"), "the budget is spent");

    player.send(Command::Open { link: player.view.link.clone() });
    assert_eq!(player.view.challenge, None);
}
