//! Tests every challenge of the first screens through the worker, as the page plays it.

use bivalent::session::{Condition, Link};
use bivalent::wire::{Answer, ChallengeVerdict, Command, Move, Request, RunView, has_graph};
use bivalent::worker::Worker;
use bivalent_protocols::AnyProtocol;
use bivalent_protocols::shared::challenge::{ChallengeSpec, LADDERS, MoveSpec};
use bivalent_testing::sample;
use std::collections::BTreeSet;

/// The number of steps for which a run goes on without an action.
const IDLE_STEPS: u32 = 150;

/// A worker with an open run, and its latest view.
struct Player {
    worker: Worker,
    view: RunView,
}

impl Player {
    fn open(command: Command) -> Self {
        let mut player = Self { worker: Worker::default(), view: RunView::default() };
        player.send(command);
        player
    }

    fn of_challenge(ladder: &str, index: usize) -> Self {
        Self::open(Command::Challenge { ladder: ladder.into(), index: index as u32, link: None })
    }

    fn ask(&mut self, command: Command) -> Answer {
        let mut answer = Answer::Nothing;
        let request = Request { id: 0, command, lacks: None };
        self.worker.handle(request, &mut |response| answer = response.answer);
        answer
    }

    #[track_caller]
    fn send(&mut self, command: Command) {
        match self.ask(command) {
            Answer::View(view) => self.view = *view,
            other => panic!("{other:?} in {}", self.view.link),
        }
    }

    /// Makes a move, and goes on to its outcome.
    fn make(&mut self, next: MoveSpec) {
        if let MoveSpec::Gesture(act) = next
            && has_graph(self.view.scenario.as_deref())
        {
            return self.send(Command::Act { act: act.to_owned() });
        }
        self.send(Command::Perform { action: next.into(), rewinds: true });
        let step = self.view.outcome.as_ref().expect("every action has an outcome").step;
        self.send(Command::Seek { step });
    }

    fn verdict(&self) -> Option<&ChallengeVerdict> {
        self.view.challenge.as_ref()?.verdict.as_ref()
    }

    fn has_won(&self) -> bool {
        self.verdict().is_some_and(|verdict| verdict.is_solved)
    }

    fn meets(&mut self, condition: &str) -> bool {
        match self.ask(Command::Judge { conditions: vec![condition.to_owned()] }) {
            Answer::Judged(results) => results[0].met,
            other => panic!("{other:?}"),
        }
    }
}

/// Returns every challenge with its ladder and its position there.
fn all() -> Vec<(&'static str, usize, &'static ChallengeSpec)> {
    let mut all = Vec::new();
    for ladder in LADDERS {
        let specs = ladder.resolve().unwrap_or_else(|| panic!("{} has a wrong name", ladder.name));
        all.extend(specs.into_iter().enumerate().map(|(index, spec)| (ladder.name, index, spec)));
    }
    all
}

fn named(name: &str) -> Player {
    let (ladder, index, _) = all().into_iter().rfind(|it| it.2.name == name).expect(name);
    Player::of_challenge(ladder, index)
}

fn opening_end(view: &RunView) -> u32 {
    let screen = AnyProtocol::from_name(&view.protocol).and_then(AnyProtocol::screen);
    screen.expect("a challenge is on a first screen").opening.until
}

/// Returns the challenge's start without its bug, if it has one.
fn without_bug(spec: &ChallengeSpec, view: &RunView) -> Option<String> {
    let bug = view.broken_rules.first()?;
    let mut link = Link::read(spec.start).expect("the start opens");
    link.scenario.set(&bug.parameter, &bug.restored).expect("a bug can be removed");
    Some(link.write())
}

#[test]
fn moves_win_but_not_without_the_bug_and_doing_nothing_does_not() {
    for (ladder, index, spec) in all() {
        let name = spec.name;
        let mut player = Player::of_challenge(ladder, index);
        assert!(!player.view.by_hand, "{name} would open in the workbench");
        let correct = without_bug(spec, &player.view);
        let last_start = if spec.waits { player.view.step } else { opening_end(&player.view) };

        player.send(Command::Step { steps: IDLE_STEPS });
        assert_eq!(player.verdict(), None, "{name} has a verdict without an action");
        assert!(!player.meets(spec.condition), "{name} is met by doing nothing");

        player.send(Command::Solve);
        assert!(player.has_won(), "the moves do not win {name}: {:?}", player.verdict());

        if let Some(link) = correct {
            let mut player = Player::open(Command::Open { link });
            player.send(Command::Seek { step: last_start });
            spec.moves.iter().for_each(|next| player.make(*next));
            assert!(!player.meets(spec.condition), "{name} is met without its bug");
        }
    }
}

#[test]
fn a_challenge_that_plays_can_be_begun_at_any_moment() {
    for (ladder, index, spec) in sample(all().into_iter().filter(|(.., spec)| !spec.waits)) {
        let end = opening_end(&Player::of_challenge(ladder, index).view);
        for step in [0, end / 3, 2 * end / 3] {
            let mut player = Player::of_challenge(ladder, index);
            player.send(Command::Seek { step });
            spec.moves.iter().for_each(|next| player.make(*next));
            assert!(player.has_won(), "{} from step {step}: {:?}", spec.name, player.verdict());
        }
    }
}

#[test]
fn every_challenge_is_in_a_ladder_and_has_its_own_name_and_valid_conditions() {
    let listed: BTreeSet<&str> = all().iter().map(|(.., spec)| spec.name).collect();
    let mut names = BTreeSet::new();
    for protocol in AnyProtocol::ALL {
        for exercise in protocol.content().exercises {
            assert!(names.insert(exercise.name), "{} is used twice", exercise.name);
        }
        for spec in protocol.screen().iter().flat_map(|screen| screen.challenges) {
            assert!(names.insert(spec.name), "{} is used twice", spec.name);
            assert!(listed.contains(spec.name), "{} is in no ladder", spec.name);
            for (condition, _) in spec.unmet {
                assert_eq!(condition.parse::<Condition>().err(), None, "{}", spec.name);
            }
        }
    }
}

#[test]
fn a_miss_gives_its_reason_and_another_challenge_with_the_same_start_counts() {
    let mut player = named("commit-abort");
    player.make(MoveSpec::Button("crash-coordinator"));

    let verdict = player.verdict().expect("every action is judged");
    assert!(!verdict.is_solved && !verdict.headline.is_empty(), "{verdict:?}");
    assert_eq!(verdict.also_solved, [1]);
}

#[test]
fn a_challenge_that_waits_never_rewinds() {
    let mut player = named("paxos-adopt");
    let start = player.view.step;
    assert_eq!(
        player.view.challenge.as_ref().unwrap().next_move,
        Some(Move::Gesture("crash.0".into()))
    );

    player.make(MoveSpec::Gesture("crash.1"));
    player.make(MoveSpec::Button("crash"));
    assert!(
        player.view.screen.acted.iter().all(|action| action.step >= start && !action.is_replayed)
    );
    assert!(!player.has_won());
    assert_eq!(player.view.challenge.unwrap().next_move, None, "the moment has passed");
}

#[test]
fn a_win_by_violation_halts_where_its_property_fails() {
    let mut player = named("raft-lose-committed");
    player.send(Command::Solve);

    let step = player.verdict().expect("it is solved").step;
    assert!(step < player.view.step, "a main property fails later");
    for (step, is_met) in [(step - 1, false), (step, true)] {
        player.send(Command::Seek { step });
        assert_eq!(player.meets("leader-completeness is violated"), is_met);
    }
}

#[test]
fn another_setting_or_a_found_counterexample_is_free_play() {
    let mut player = named("paxos-two-values");
    player.send(Command::Set { parameter: "seed".into(), value: "9".into() });
    assert_eq!(player.view.challenge, None);
    player.send(Command::Undo);
    assert!(player.view.challenge.is_some());

    player.send(Command::Solve);
    player.send(Command::Fork { link: player.view.link.clone() });
    assert_eq!(player.view.challenge, None);
}

#[test]
fn the_link_of_a_win_is_judged_as_a_win() {
    let mut player = named("raft-lose-entry");
    player.send(Command::Solve);

    let link = Some(player.view.link.clone());
    let reader = Player::open(Command::Challenge { ladder: "raft".into(), index: 1, link });
    assert!(reader.has_won());
    assert_eq!(reader.verdict(), player.verdict());
}
