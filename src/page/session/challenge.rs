//! Opens challenges: on the home page, in a lesson, from an algorithm's name and from an address.

use super::SessionHandle;
use crate::platform::{browser, media, storage};
use crate::state::address::Address;
use crate::state::outcome::{challenge_in, verdict};
use crate::state::playback::AfterAnswer;
use crate::state::{ChallengeAction, ChallengeStage, CourseAction, Screen};
use bivalent_wire::{
    Answer, ChallengeView, Command, HOME_LADDER, Ladder, Move, MoveRules, RunView, has_graph,
};

/// The key in session storage of the position of the home page's open challenge.
const HOME_KEY: &str = "bivalent.home";

/// The key under which earlier versions stored that position, counting their introduction as 0.
const RUNG_KEY: &str = "bivalent.rung";

/// The number of challenges that those versions had.
const RUNGS: usize = 4;

/// The way in which a challenge is opened.
#[derive(Clone, PartialEq)]
enum Entry {
    /// The visitor has not seen the algorithm yet.
    Arrival,
    Start,
    /// The link of the visitor's own attempt.
    Link(String),
}

impl SessionHandle {
    /// Opens the home page at the challenge that this tab showed last.
    pub(super) fn open_home(&self) {
        let rung = storage::take_session(RUNG_KEY).and_then(|rung| rung.parse::<usize>().ok());
        let passed = rung.and_then(|rung| rung.min(RUNGS).checked_sub(1));
        let stored = storage::load_session(HOME_KEY).and_then(|index| index.parse().ok());
        // The first paint notes a click that came before this program.
        let has_clicked = !self.state().has_open_document() && browser::has_element(".has-clicked");

        match passed.or(stored).or(has_clicked.then_some(0)) {
            Some(index) => self.open_home_challenge(index, Entry::Start),
            None => self.open_home_challenge(0, Entry::Arrival),
        }
        if let Some(passed) = passed {
            self.award_first(passed);
        }
    }

    fn open_home_challenge(&self, index: usize, entry: Entry) {
        if entry == Entry::Start {
            storage::save_session(HOME_KEY, &index.to_string());
        }
        self.open_challenge(HOME_LADDER, index, entry, Screen::Home);
    }

    /// Makes the home page begin with its introduction again.
    pub(super) fn forget_home_challenge(&self) {
        storage::take_session(HOME_KEY);
    }

    /// Awards the stars of the first `count` challenges of the ladder that is being opened.
    fn award_first(&self, count: usize) {
        self.send_request_then(Command::View, move |session, answer| {
            let Answer::View(view) = answer else { return };
            for step in view.screen.ladder.iter().flat_map(|it| &it.steps).take(count) {
                session.dispatch(ChallengeAction::Award(step.name.clone()));
            }
        });
    }

    /// Opens the next unsolved challenge of an algorithm, or else its first. The caller has chosen
    /// the history entry.
    pub(super) fn open_ladder(&self, ladder: &Ladder) {
        let index = self.state().challenge.unsolved(ladder, 0).unwrap_or(0);
        self.replace_address(&Address::of_challenge(&ladder.steps[index].name, ""));
        self.open_challenge(&ladder.name, index, Entry::Arrival, Screen::Play);
    }

    /// Opens the challenge that the address names, with the attempt in its fragment. An attempt that
    /// this page has not written is somebody else's, and opens as a story.
    pub(super) fn open_addressed_challenge(&self, ladder: &Ladder, index: usize, fragment: String) {
        if fragment.is_empty() {
            self.open_challenge(&ladder.name, index, Entry::Arrival, Screen::Play);
        } else if self.is_arrival() {
            self.open_on(Screen::Story, &fragment, false);
        } else {
            self.open_challenge(&ladder.name, index, Entry::Link(fragment), Screen::Play);
        }
    }

    /// Opens a challenge of any ladder at its start, in a new history entry.
    pub fn start_challenge(&self, ladder: &Ladder, index: usize) {
        self.push_address(&Address::of_challenge(&ladder.steps[index].name, ""));
        self.open_challenge(&ladder.name, index, Entry::Start, Screen::Play);
    }

    /// Opens a challenge, listed or not, as the run of the open lesson's part.
    pub fn open_lesson_challenge(&self, ladder: &str, index: usize) {
        self.open_challenge(ladder, index, Entry::Start, Screen::Lesson);
    }

    /// Opens a challenge of the open ladder at its start.
    pub fn go_to_challenge(&self, index: usize) {
        let state = self.state();
        let Some(ladder) = state.ladder().cloned() else { return };
        match state.screen {
            Screen::Home => return self.open_home_challenge(index, Entry::Start),
            Screen::Lesson => return self.open_lesson_challenge(&ladder.name, index),
            _ => {}
        }

        let is_restart = state.open_challenge().is_some_and(|open| open.index as usize == index);
        if !is_restart {
            self.push_address(&Address::default());
        }
        if let Some(listed) = ladder.steps.get(index) {
            self.replace_address(&Address::of_challenge(&listed.name, ""));
        }
        self.open_challenge(&ladder.name, index, Entry::Start, Screen::Play);
    }

    /// Makes the run or the history of a challenge free play, in which the worker accepts every edit.
    pub(super) fn leave_challenge(&self) {
        let state = self.state();
        let Some(link) = state.scenario_url().filter(|_| state.has_challenge()).cloned() else {
            return;
        };
        let has_branches = state.run_view().is_some();
        let reopen =
            if has_branches { Command::Fork { link } } else { Command::OpenLeniently { link } };
        self.send_request(reopen);
    }

    /// Ends the moment at which the open challenge waits, and plays on to the verdict.
    pub fn let_time_pass(&self) {
        let step = Command::Step { steps: 1 };
        self.send_and_wait(step, AfterAnswer::PlayToOutcome, Self::count_miss);
    }

    /// Makes a move in the open challenge about a history, given as an edit.
    pub fn make_history_move(&self, edit: String) {
        let command = Command::Perform { action: Move::Gesture(edit), rules: MoveRules::FreePlay };
        self.send_request_then(command, Self::count_move);
    }

    /// Records a move in the open challenge, given the answer to it.
    pub(super) fn count_move(&self, answer: &Answer) {
        if challenge_in(answer).is_some_and(|after| self.state().takes_over_demonstration(after)) {
            self.dispatch(ChallengeAction::Enter(ChallengeStage::Attempt));
        }
        self.count_miss(answer);
    }

    /// Records whether an answer misses the goal of the open challenge.
    fn count_miss(&self, answer: &Answer) {
        if let Some(challenge) = challenge_in(answer) {
            let verdict = challenge.verdict.as_ref();
            let misses = verdict.is_some_and(|verdict| !verdict.is_solved && !verdict.is_repaired);
            self.dispatch(ChallengeAction::Act { misses });
            if challenge.is_guided {
                self.dispatch(ChallengeAction::EndHint);
            }
        }
    }

    /// Starts the open challenge again, and plays its solution.
    pub fn show_solution(&self) {
        self.leave_run();
        self.dispatch(ChallengeAction::Enter(ChallengeStage::Demonstration));
        self.send_request_then(Command::Solve, |session, answer| {
            if let Answer::View(view) = answer {
                session.replay_win(view);
            }
        });
    }

    fn open_challenge(&self, ladder: &str, index: usize, entry: Entry, screen: Screen) {
        if screen != Screen::Lesson {
            self.leave_lesson();
        }
        self.leave_run();
        self.dispatch(CourseAction::SetWorksheet(None));

        let link = if let Entry::Link(link) = &entry { Some(link.clone()) } else { None };
        let command = Command::Challenge { ladder: ladder.to_owned(), index: index as u32, link };
        let enter = self.enter_when_opened(screen);
        let (is_home, history_entry) = (screen == Screen::Home, self.screen_entry());
        self.send_request_then(command, move |session, answer| match answer {
            // The user has opened another address meanwhile, whose run must not be played.
            _ if is_home && session.screen_entry() != history_entry => {}
            Answer::View(view) => {
                enter(answer);
                let opened = view.challenge.as_ref().zip(view.screen.ladder.as_ref());
                session.begin_challenge(opened, &entry);
            }
            Answer::History(view) => {
                enter(answer);
                session.begin_challenge(view.challenge.as_ref().zip(view.ladder.as_ref()), &entry);
            }
            // The stored position is past the end of the ladder.
            _ if is_home && index > 0 => session.open_home_challenge(0, Entry::Start),
            _ if is_home => {}
            _ => session.open_fallback_run(),
        });
    }

    /// Chooses the stage of a challenge that was just opened, and starts its playback.
    fn begin_challenge(&self, opened: Option<(&ChallengeView, &Ladder)>, entry: &Entry) {
        let Some((challenge, ladder)) = opened else { return };
        let open = |stage| self.dispatch(ChallengeAction::Open(challenge.name.clone(), stage));

        if let Entry::Link(link) = entry {
            let remembered = self.state().tabs.stage_of(&challenge.name, link);
            if let Some(stage) = remembered {
                return open(stage);
            }

            let verdict = challenge.verdict.as_ref();
            let is_win = verdict.is_some_and(|verdict| verdict.is_solved || verdict.is_repaired);
            // Reloading the result of *Show me* must not earn its star.
            let step = ladder.steps.get(challenge.index as usize);
            let has_star = step.is_some_and(|step| self.state().challenge.is_solved(step));
            let is_shown = is_win && !has_star;
            let stage =
                if is_shown { ChallengeStage::Demonstration } else { ChallengeStage::Attempt };
            return open(stage);
        }

        let can_play = !media::prefers_reduced_motion();
        let introduces = ladder.name == HOME_LADDER && *entry == Entry::Arrival && can_play;
        open(if introduces { ChallengeStage::Introduction } else { ChallengeStage::Attempt });
        if introduces {
            // Playback needs the view, which is shown after this returns.
            let history_entry = self.screen_entry();
            self.send_request_then(Command::Seek { step: 0 }, move |session, _| {
                if session.screen_entry() == history_entry {
                    session.play_from(None);
                }
            });
        }
    }

    /// Plays a run from its first own action to its verdict.
    fn replay_win(&self, view: &RunView) {
        let Some((challenge, verdict)) = view.challenge.as_ref().zip(verdict(view)) else { return };
        if media::prefers_reduced_motion() || has_graph(view.scenario.as_deref()) {
            return self.seek(verdict.step);
        }
        let first = view.screen.acted.iter().find(|action| action.step > challenge.start);
        self.replay(first.map_or(challenge.start, |action| action.step - 1), verdict.step);
    }
}
