//! Tests the choice of the sentence and its button against the real worker.

use super::playback::{ask, open};
use crate::state::narration::{Buttons, Place, narrate};
use crate::state::outcome::allows_emphasis;
use crate::state::playback::AfterAnswer;
use crate::state::remark::{latest_remark, stop_captions};
use crate::state::{
    Document, IdentityRc, PageState, PlaybackAction, Screen, SearchGoal, SearchRequest,
    SearchState, SearchStatus,
};
use bivalent_playground::worker::Worker;
use bivalent_playground::{catalog, gallery};
use bivalent_wire::MoveRules::Workbench;
use bivalent_wire::words::Language::English;
use bivalent_wire::{Answer, Command, Counterexample, Emphasis, Move, RunView, phrase};
use std::fmt::Debug;

const OPENING: &str = "#v1/paxos?name=opening&proposers=1&backoff=on";
const TWO_VALUES: &str = "#v1/paxos?n=3&schedule=async&bug=ignore-votes&learn=off&do=next.0-1;next.0-4;\
    next.0-3;next.2-1;next.0-5;next.0-7;next.0-8;next.2-2;next.1-2;next.1-4;next.1-3;next.2-3;\
    next.1-6;next.1-7;next.1-8;next.2-4&at=16";
const TWO_LEADERS: &str = "#v1/raft?n=3&schedule=async&commands=0&bug=forget-vote&no-op=off&do=fire.0-1;\
    next.0-1;next.1-1;crash.1;recover.1;fire.2-1;next.2-2;next.1-2&at=8";

/// A change of the run, the page or the place of the sentence.
#[derive(Clone, Copy, Debug)]
enum Given {
    At(u32),
    BeforeViolation(u32),
    Gesture(&'static str),
    AtOutcome,
    Playing,
    AwaitingAction,
    ReadingRemark,
    Searching,
    /// A search has found the run's violation.
    Found,
    /// The outcome is a conclusion, as in a run to which nothing was done.
    Concluded,
    RuleRestored,
    AtDifference,
    On(Screen, Buttons),
    Invited,
    FixBroken,
}
use Given::*;

struct Card {
    worker: Worker,
    state: PageState,
    place: Place<'static>,
}

impl Card {
    fn new(page: &PageState, link: &str, given: &[Given]) -> Self {
        let (mut worker, mut state) = (Worker::default(), page.clone());
        state.document = Some(Document::Run(IdentityRc::new(open(&mut worker, link))));
        let place = Place { buttons: Buttons::All, ..Place::default() };
        let mut card = Self { worker, state, place };
        given.iter().for_each(|given| card.apply(*given));
        card
    }

    fn send(&mut self, command: Command) {
        let Answer::View(view) = ask(&mut self.worker, command) else { panic!("no view") };
        self.state.document = Some(Document::Run(IdentityRc::new(*view)));
    }

    fn apply(&mut self, given: Given) {
        let view = self.state.run_view().unwrap().clone();
        let violation = || view.script.violation.as_ref().unwrap().step;
        let search = |status| {
            let request = SearchRequest {
                view: view.clone(),
                step: 0,
                goal: SearchGoal::Violation,
                limits: None,
                task: None,
                seconds: 1,
            };
            Some(SearchState { request: IdentityRc::new(request), series: None, status })
        };
        let playback = &mut self.state.playback;
        match given {
            At(step) => self.send(Command::Seek { step }),
            BeforeViolation(steps) => self.apply(At(violation() - steps)),
            Gesture(act) => self
                .send(Command::Perform { action: Move::Gesture(act.to_owned()), rules: Workbench }),
            AtOutcome => self.apply(At(view.outcome.as_ref().unwrap().step)),
            Playing => playback.apply(PlaybackAction::Play, 0),
            AwaitingAction => playback
                .apply(PlaybackAction::Await { request: 1, then: AfterAnswer::PlayToOutcome }, 0),
            ReadingRemark => playback.remark = latest_remark(&view, &[], true),
            Searching => self.state.search = search(SearchStatus::Running { percent: 0 }),
            Found => {
                let finding = IdentityRc::new(Counterexample {
                    last_step: violation(),
                    ..Counterexample::default()
                });
                self.state.search = search(SearchStatus::Shown { branch: 0, finding });
            }
            Concluded => {
                let view =
                    RunView { conclusion: view.outcome.clone(), outcome: None, ..(*view).clone() };
                self.state.document = Some(Document::Run(IdentityRc::new(view)));
            }
            RuleRestored => self
                .send(Command::Switch { settings: self.state.restoring_settings(), is_on: true }),
            AtDifference => self.apply(At(view.difference.as_ref().unwrap().step.unwrap())),
            On(screen, buttons) => (self.state.screen, self.place.buttons) = (screen, buttons),
            Invited => self.place.is_invited = true,
            FixBroken => self.place.broken_fix = Some((phrase!("a", "a"), phrase!("b", "b"))),
        }
    }
}

fn variant(value: impl Debug) -> String {
    format!("{value:?}").chars().take_while(char::is_ascii_alphabetic).collect()
}

#[test]
fn the_first_line_and_button_that_apply_are_chosen() {
    let gallery = gallery(English);
    let mut page = PageState::default();
    page.catalog = Some(IdentityRc::new(catalog(&gallery, Vec::new(), &[], English)));
    page.gallery = Some(IdentityRc::new(gallery));

    let clause_off = &format!("{OPENING}&bug=ignore-votes");
    let wrong_from_start = "#v1/pastry?name=opening&l=2&bug=no-rare-case&do=ask.1.lookup.2332\
        &n=12&ids=0010,0210,1020,1300,2001,2130,2210,2302,2320,2331,3110,3300";
    let block = Gesture("crash.2;crash.3;crash.4");
    let embed = On(Screen::Embed, Buttons::OfRun);
    let table: &[(&str, &[Given], &str, &str)] = &[
        (OPENING, &[At(9)], "Text", ""),
        (OPENING, &[At(9), Playing], "Remark", "FirstChallenge"),
        (OPENING, &[At(9), Playing, AwaitingAction], "Remark", "FirstChallenge"),
        (OPENING, &[At(1), block, Playing], "Remark", "Skip"),
        (OPENING, &[At(1), block, ReadingRemark], "Remark", "Skip"),
        (OPENING, &[At(1), block, AtOutcome], "Outcome", "Outcome"),
        (OPENING, &[At(1), block, AtOutcome, Searching], "Search", ""),
        (OPENING, &[At(1), block, AtOutcome, On(Screen::Embed, Buttons::None)], "Outcome", ""),
        (OPENING, &[At(1), block, AtOutcome, embed, FixBroken], "BrokenFix", ""),
        (OPENING, &[At(1), block, AtOutcome, embed, FixBroken, Invited], "Invitation", ""),
        (clause_off, &[], "ClauseOff", "ShowMe"),
        (wrong_from_start, &[At(2)], "ClauseOff", "ShowMe"),
        (clause_off, &[At(9)], "Text", "ShowMe"),
        (TWO_VALUES, &[Found, BeforeViolation(0)], "Search", ""),
        (TWO_VALUES, &[Found, BeforeViolation(3), Playing], "Remark", "Skip"),
        (TWO_VALUES, &[Found, BeforeViolation(1)], "Text", "ReplayWithRule"),
        (TWO_VALUES, &[Found, On(Screen::Workbench, Buttons::None)], "Remark", ""),
        (TWO_VALUES, &[], "Outcome", "ReplayWithRule"),
        (TWO_VALUES, &[embed], "Outcome", "ReplayWithRule"),
        (TWO_VALUES, &[On(Screen::Story, Buttons::OfRun)], "Outcome", "ReplayWithRule"),
        (TWO_VALUES, &[On(Screen::Embed, Buttons::None)], "Outcome", ""),
        (TWO_VALUES, &[Concluded], "Conclusion", "ReplayWithRule"),
        (TWO_VALUES, &[Concluded, Playing], "Headline", ""),
        (TWO_VALUES, &[RuleRestored, AtDifference], "Difference", ""),
    ];
    let mut wrong = Vec::new();
    for &(link, given, line, button) in table {
        let Card { state, place, .. } = &Card::new(&page, link, given);
        let view = state.run_view().unwrap();
        let captions = &stop_captions(view);
        let chosen = narrate(state, view, Place { captions, ..*place });
        let chosen = [variant(chosen.0), chosen.1.map_or_default(variant)];
        if chosen != [line, button] {
            wrong.push(format!("{link} {given:?}: {chosen:?}"));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn a_violation_stands_out_only_where_the_run_has_stopped() {
    let page = &PageState::default();
    let emphasis =
        |state: &PageState| state.run_view()?.emphasis().filter(|_| allows_emphasis(state));
    for (link, conflicting) in [(TWO_VALUES, [0, 1]), (TWO_LEADERS, [0, 2])] {
        let Card { state, .. } = Card::new(page, link, &[]);
        assert_eq!(emphasis(&state), Some(Emphasis::Violation(conflicting.into())), "{link}");

        for given in [Playing, BeforeViolation(1)] {
            let Card { state, .. } = Card::new(page, link, &[given]);
            assert!(emphasis(&state).is_none(), "{link} {given:?}");
        }
    }
}
