//! Tests that a shared link has the stops that its sender has passed in free play.

use super::chapters::{gestures, latest_chapters};
use super::visit::Visit;
use bivalent_playground::{Link, open_at_link_step, plain_link};
use bivalent_testing::sample_size;
use bivalent_wire::MoveRules::FreePlay;
use bivalent_wire::words::Language::English;
use bivalent_wire::{Answer, Command, Move, OutcomeKind, RunView, StopKind, Story};
use std::collections::BTreeSet;
use std::hash::{DefaultHasher, Hash, Hasher};

/// The number of chains for each algorithm, in the small and in the full sample.
const CHAINS: (u32, u32) = (2, 40);

const MOVES_PER_CHAIN: u32 = 3;

/// The last step of an opening at which a chain begins.
const LAST_START: u32 = 32;

/// A sentence that free play has shown.
#[derive(Debug)]
struct Passed {
    step: u32,
    /// `None` for a move, and for a result that speaks of its new run.
    text: Option<String>,
}

/// A few moves in one algorithm, each of which is finished or interrupted.
struct Chain<'a> {
    visit: &'a mut Visit,
    /// The seed, and the number of choices so far.
    choices: (u32, u32),
    passed: Vec<Passed>,
}

impl Chain<'_> {
    fn below(&mut self, bound: usize) -> usize {
        self.choices.1 += 1;
        let mut hasher = DefaultHasher::new();
        self.choices.hash(&mut hasher);
        (hasher.finish() % bound as u64) as usize
    }

    /// Chooses among the remedy, the buttons and the gestures, each kind as often as the others.
    fn choose_move(&mut self, view: &RunView) -> Move {
        let has_remedy = view.outcome.as_ref().is_some_and(|it| it.remedy.is_some());
        let buttons = view.screen.buttons.iter().map(|it| Move::Button(it.name.clone()));
        let mut kinds = vec![
            Vec::from_iter(has_remedy.then_some(Move::Remedy)),
            buttons.collect(),
            gestures(view).into_iter().map(Move::Gesture).collect(),
        ];
        kinds.retain(|moves| !moves.is_empty());

        let mut moves = kinds.swap_remove(self.below(kinds.len()));
        moves.swap_remove(self.below(moves.len()))
    }

    /// Makes a move, and notes what free play tells of it. Returns false if the chain ends.
    fn make_move(&mut self) -> bool {
        let before = self.visit.view();
        let action = self.choose_move(&before);
        if self.visit.try_send(Command::Perform { action, rules: FreePlay }).is_err() {
            return false;
        }
        let view = self.visit.view();
        let (Some(outcome), Some(action)) = (&view.outcome, view.screen.acted.last()) else {
            return false;
        };

        if is_like_test(&view.link, action.step) {
            return false;
        }

        // A new node changes which requests the trials of earlier moves make.
        let is_new_run = view.screen.run_number != before.screen.run_number;
        if is_new_run || view.processes.len() != before.processes.len() {
            self.passed.clear();
        }

        let mut first = action.step;
        let steps = action_steps(&view.link, action.step);
        let is_own = |step: u32| view.screen.acted.iter().any(|it| it.step == step);
        while steps.contains(&(first - 1))
            && (is_own(first - 1) || !action_steps(&before.link, view.step).contains(&(first - 1)))
        {
            first -= 1;
        }
        self.passed.retain(|passed| passed.step < first);

        // A move between two requests of a wave cancels the rest, which its chapter had announced.
        let planned = action_steps(&before.link, first);
        let wave = (1..=first).rev().take_while(|step| planned.contains(step)).last();
        for passed in self.passed.iter_mut().filter(|it| Some(it.step) == wave) {
            passed.text = None;
        }

        self.passed.push(Passed { step: action.step, text: None });
        let chapters = latest_chapters(&view).into_iter();
        self.passed.extend(chapters.map(|it| Passed { step: it.step, text: Some(it.caption) }));
        if outcome.assumed.is_none() {
            let text = (!is_new_run).then(|| outcome.text(English));
            self.passed.push(Passed { step: outcome.step, text });
        }
        true
    }

    /// Plays on to the result, or else to some step before it.
    fn play_on(&mut self) {
        let view = self.visit.view();
        let result = view.outcome.as_ref().map_or(view.step, |outcome| outcome.step);
        let first = view.screen.acted.last().map_or(view.step, |action| action.step);
        let step = match self.below(2) {
            0 => result,
            _ => first + self.below((result - first) as usize + 1) as u32,
        };
        self.visit.send(Command::Seek { step });
    }

    /// Shares the run at its result, and at a chapter of its last move.
    fn check_links(&mut self) {
        let view = self.visit.view();
        let result = view.outcome.as_ref().map(|outcome| outcome.step);
        let chapters = latest_chapters(&view);
        let chapter = chapters.get(self.below(chapters.len().max(1))).map(|it| it.step);
        for end in chapter.into_iter().chain(result) {
            self.visit.send(Command::Seek { step: end });
            let link = self.visit.view().link.clone();
            let story = story(self.visit, &link, Some(end));

            let problems = self.differences(&story).into_iter().map(|it| format!("{link}: {it}"));
            self.visit.problems.borrow_mut().extend(problems);
        }
    }

    fn differences(&self, story: &Story) -> Vec<String> {
        let passed = || self.passed.iter().filter(|passed| passed.step <= story.end);
        let outcome = self.visit.view().outcome.as_ref().map(|outcome| outcome.kind);
        let is_violating = outcome == Some(OutcomeKind::Violated);
        let is_told = |Passed { step, text }: &&Passed| {
            let stop = story.stops.iter().find(|stop| stop.step == *step);
            stop.is_some_and(|stop| match text {
                // On the way to a violation, free play has only the titles of its causes.
                Some(text) if stop.kind == StopKind::Cause => {
                    text.starts_with(&stop.title) || stop.caption.contains(text)
                }
                // A chapter at the end is not followed by a result.
                Some(text) if *step == story.end && story.outcome.is_none() && !is_violating => {
                    stop.caption.ends_with(text)
                }
                Some(text) => stop.caption.contains(text),
                None => true,
            })
        };
        let missing = passed().filter(|it| !is_told(it)).map(|it| format!("omits {it:?}"));

        // The standing faults of a new run come before its move.
        let since = self.passed.first().map_or(0, |first| first.step);
        let own = story.stops.iter().filter(|it| it.step >= since && it.kind != StopKind::Cause);
        let moves = &self.visit.view().screen.acted;
        let steps = passed().map(|it| it.step).chain(moves.iter().map(|it| it.step));

        // A violation that no result has told still gets a stop, since the title names it.
        let violation = self.visit.view().script.violation.as_ref().map(|it| it.step);
        let view = self.visit.view();
        let key_steps = view.script.lettered_stops().filter(|_| Story::letters_key_steps(&view));
        let steps = BTreeSet::from_iter(steps.chain(violation).chain(key_steps.map(|it| it.step)));
        let extra = own.filter(|stop| !steps.contains(&stop.step));
        missing.chain(extra.map(|stop| format!("adds {}: {}", stop.step, stop.caption))).collect()
    }
}

/// True if the user's request at `step` is the very one that would have tested the action before it.
/// The two runs then have the same link.
fn is_like_test(link: &str, step: u32) -> bool {
    let mut link = Link::read(link).unwrap();
    link.scenario.interventions.retain(|done| done.step <= step);
    let own = link.scenario.interventions.pop().unwrap();
    link.scenario.at = 0;

    let outcome = open_at_link_step(link).unwrap().view(English).outcome;
    let assumed = outcome.and_then(|outcome| outcome.assumed).unwrap_or_default();
    assumed.split(';').next() == Some(&own.to_string())
}

/// Returns the steps of a link's interventions up to `end`.
fn action_steps(link: &str, end: u32) -> BTreeSet<u32> {
    let all = Link::read(link).unwrap().scenario.interventions;
    all.iter().map(|done| done.step).filter(|step| *step <= end).collect()
}

fn story(visit: &mut Visit, link: &str, end: Option<u32>) -> Story {
    match visit.ask(Command::Story { link: link.to_owned(), end }) {
        Answer::Story(story) => *story,
        other => panic!("{link}: {other:?}"),
    }
}

#[test]
#[ignore = "more"]
fn a_link_has_the_stops_that_free_play_has_passed() {
    let visit = &mut Visit::new();
    let catalog = visit.state.catalog.clone().unwrap();
    let mut seeds = 0..;
    for algorithm in &catalog.algorithms {
        // Programs and the editors have no first screen.
        let plain = visit.try_send(Command::Open { link: plain_link(&algorithm.name) });
        if plain.is_err() || visit.view().screen.buttons.is_empty() {
            continue;
        }

        // The result of a drawing is about its last edit, which a link does not record.
        visit.open_opening(&algorithm.name);
        if visit.view().screen.keeps_drawing {
            continue;
        }

        for seed in seeds.by_ref().take(sample_size(CHAINS.0, CHAINS.1) as usize) {
            visit.open_opening(&algorithm.name);
            let mut chain = Chain { visit, choices: (seed, 0), passed: Vec::new() };
            let step = chain.below(LAST_START as usize) as u32 + 1;
            chain.visit.send(Command::Seek { step });

            for _ in 0..MOVES_PER_CHAIN {
                if !chain.make_move() {
                    break;
                }
                chain.check_links();
                chain.play_on();
            }
        }
    }
    visit.assert_no_problems();
}

#[test]
fn a_partition_and_its_healing_have_a_result_each() {
    let link = "#v1/raft?name=opening&do=32:split.3;ask.3.command.901;56:ask.0.command.902;\
                109:join;ask.0.command.903&at=150&fig-view=stage,logs";
    let story = story(&mut Visit::new(), link, None);

    let captions = Vec::from_iter(story.captions.iter().map(|caption| caption.text.as_str()));
    assert_eq!(captions[0], "A partition cuts off p3.");
    assert!(captions.iter().all(|text| !text.contains("receives command")), "{captions:?}");

    let first_result = story.captions.iter().rfind(|caption| caption.step < 109).unwrap();
    assert!(first_result.text.starts_with("p0 is the new leader"), "{captions:?}");
    assert!(first_result.text.contains("new command 902"), "{captions:?}");
}

#[test]
fn moves_after_a_violation_have_chapters_and_the_poster_shows_the_violation() {
    let link = "#v1/one-hop?n=12&ids=1,6,11,17,22,27,33,38,43,49,54&joins=59&name=opening&\
                do=ask.11.join;38:move.4.1000.973;lag.4.4000;ask.9.lookup.22;46:move.4.834.717;\
                lag.4.0;156:ask.9.lookup.22;159:crash.7;ask.0.lookup.38;203:crash.3;\
                ask.8.lookup.17&at=249";
    let story = story(&mut Visit::new(), link, None);

    let has = |title: &str| story.stops.iter().any(|stop| stop.title.contains(title));
    assert!(has("N22 becomes slice leader"), "{:?}", story.captions);

    let poster = story.captions.iter().find(|caption| caption.step == story.poster);
    assert!(poster.is_some_and(|it| it.text.contains("wrong node")), "{story:?}");
}

#[test]
fn a_drawing_has_no_results_of_the_openings_own_messages() {
    let link = "#v1/lamport?n=3&pattern=quiet&name=opening&do=ask.0.event;ask.0.send.1;next.0-1;\
                ask.2.send.1;next.2-1;ask.0.send.2;drop.0-2&at=7";
    let story = story(&mut Visit::new(), link, None);
    assert_eq!(story.stop_steps(), [7], "{:?}", story.captions);
}

#[test]
fn a_link_that_lacks_a_test_request_tells_nothing_that_depends_on_it() {
    let link = "#v1/raft?name=opening&do=32:crash.3;120:crash.1&at=121";
    let story = story(&mut Visit::new(), link, Some(121));
    assert!(story.captions.iter().all(|it| !it.text.contains("901")), "{:?}", story.captions);
    assert!(story.stops.iter().any(|stop| stop.title == "p0 wins term 2"), "{:?}", story.captions);
}
