//! A visit to the card on a simulated clock, with the page's state, narrator and pacer, and the real
//! worker.

use super::playback::ask;
use crate::run::narration::wording;
use crate::state::narration::{Button, Buttons, Line, Place, narrate};
use crate::state::narrator::{Narrator, Pause};
use crate::state::outcome::{deadline, result_step};
use crate::state::pacing::{Pacer, PacingDecision};
use crate::state::playback::{Destination, Position};
use crate::state::remark::{RemarkKind, stop_captions};
use crate::state::{
    Document, IdentityRc, PageState, PlaybackAction, SearchGoal, SearchRequest, SearchState,
    SearchStatus, current_branch_id,
};
use bivalent_playground::worker::Worker;
use bivalent_playground::{Link, catalog, gallery, open_at_link_step, plain_link};
use bivalent_portfolio::SearchPortfolio;
use bivalent_portfolio::series::SearchSeries;
use bivalent_wire::navigation::catalog::Catalog;
use bivalent_wire::navigation::rules::Switch;
use bivalent_wire::words::Language::English;
use bivalent_wire::{Answer, Command, Gallery, RunView, SearchTarget};
use bivalent_wire::{ShownFinding, SystemKind};
use std::cell::RefCell;
use std::sync::LazyLock;

/// The time between two frames on a slow device, where one frame often takes several steps.
const FRAME_MS: u32 = 50;

/// A sentence that playback has shown.
#[derive(Debug)]
pub struct Said {
    pub text: String,
    /// The step of its lettered stop or its chapter, if it has one.
    pub stop: Option<u32>,
    pub milliseconds: u32,
    /// The part of that time for which the picture showed the stop.
    pub at_stop_ms: u32,
}

pub struct Visit {
    worker: Worker,
    pub narrator: Narrator,
    pub state: PageState,
    pub problems: RefCell<Vec<String>>,
}

impl Visit {
    pub fn new() -> Self {
        // Building the gallery takes longer than most visits.
        static GALLERY: LazyLock<Gallery> = LazyLock::new(|| gallery(English));
        static CATALOG: LazyLock<Catalog> =
            LazyLock::new(|| catalog(&GALLERY, Vec::new(), &[], English));

        let mut state = PageState::default();
        state.catalog = Some(IdentityRc::new(CATALOG.clone()));
        state.gallery = Some(IdentityRc::new(GALLERY.clone()));
        let (worker, narrator) = Default::default();
        Self { worker, narrator, state, problems: RefCell::default() }
    }

    #[track_caller]
    pub fn assert_no_problems(&self) {
        let problems = self.problems.borrow();
        assert!(problems.is_empty(), "{}", problems.join("\n"));
    }

    pub fn view(&self) -> IdentityRc<RunView> {
        self.state.run_view().expect("a run is open").clone()
    }

    pub fn ask(&mut self, command: Command) -> Answer {
        ask(&mut self.worker, command)
    }

    pub fn try_send(&mut self, command: Command) -> Result<(), String> {
        match self.ask(command) {
            Answer::View(view) => self.state.document = Some(Document::Run(IdentityRc::new(*view))),
            other => return Err(format!("{other:?}")),
        }
        Ok(())
    }

    #[track_caller]
    pub fn send(&mut self, command: Command) {
        self.try_send(command).unwrap();
    }

    pub fn open(&mut self, link: &str) {
        self.state.search = None;
        self.send(Command::Open { link: link.to_owned() });
    }

    pub fn open_opening(&mut self, algorithm: &str) {
        self.open(&plain_link(algorithm));
        self.open(&self.view().screen.opening);
    }

    pub fn switch(&self, name: &str) -> Switch {
        self.state.rules().and_then(|rules| rules.switch(name)).expect(name).clone()
    }

    pub fn switch_off(&mut self, name: &str) {
        if self.state.shows_scripted_moves() {
            self.open(&self.view().screen.opening);
        }
        let settings = self.state.rules().unwrap().switching_off(&self.switch(name), &self.view());
        self.send(Command::Switch { settings, is_on: false });
    }

    pub fn show_me(&mut self) {
        let link = self.state.run_to_show().expect("a clause is off").link.clone();
        self.open(&link);
    }

    pub fn restore_rule(&mut self) {
        self.state.search = None;
        self.send(Command::Switch { settings: self.state.restoring_settings(), is_on: true });
    }

    /// Searches the open run from its start, and opens the counterexample there.
    pub fn find_counterexample(&mut self) {
        let view = self.view();
        let open = |link: &str| open_at_link_step(Link::read(link).unwrap()).unwrap();
        let plan = open(&view.link).driver().plan(English);
        let systems: Vec<_> = plan.systems.iter().map(|system| open(&system.link)).collect();
        let portfolio = SearchPortfolio::new(SearchTarget::Violation, None).with_simulated_rounds();
        let mut series = SearchSeries::new(plan, &portfolio);
        while series.best_finding().is_none() {
            let job = series.assign().expect("there is a counterexample");
            let result = systems[job.system].search(SearchTarget::Violation, job.round, English);
            series.record(job, result.unwrap());
        }

        let (system, found) = (series.reported().0, series.best_finding().unwrap().1);
        let ShownFinding { finding, link } =
            open(&system.link).driver().refine(found.clone(), English);
        self.send(match system.kind {
            SystemKind::Own => Command::Act { act: finding.trace.clone() },
            _ => Command::Fork { link },
        });
        self.send(Command::Seek { step: 0 });

        let goal = SearchGoal::Violation;
        let request = SearchRequest { view, step: 0, goal, limits: None, task: None, seconds: 1 };
        let branch = current_branch_id(&self.view());
        let status = SearchStatus::Shown { branch, finding: IdentityRc::new(finding) };
        self.state.search =
            Some(SearchState { request: IdentityRc::new(request), series: None, status });
    }

    /// Passes the card's line, its words and its button to `read`.
    pub fn read<T>(&self, read: impl FnOnce(Line<'_>, String, Option<Button<'_>>) -> T) -> T {
        let view = &self.view();
        let captions = &stop_captions(view);
        let place = Place { captions, buttons: Buttons::All, ..Place::default() };
        let (line, button) = narrate(&self.state, view, place);
        let sentence = wording(&self.state, view, &line);
        read(line, format!("{} {}", sentence.headline, sentence.text).trim().to_owned(), button)
    }

    fn apply(&mut self, action: PlaybackAction) {
        let step = self.view().step;
        self.state.playback.apply(action, step);
    }

    /// Plays the demonstration or the last move to its result, and returns the sentences before that.
    pub fn watch(&mut self) -> Vec<Said> {
        let view = self.view();
        let end = result_step(&self.state).expect(&view.link);
        let (mut pacer, mut log) = (Pacer::default(), Vec::new());
        if end <= view.step {
            return log;
        }

        let branch = current_branch_id(&view);
        self.apply(PlaybackAction::Aim { branch, destination: Destination::Step(end) });
        self.apply(PlaybackAction::Play);
        pacer.show(&view, false);
        pacer.start(deadline(&self.state, end));

        let mut now = 0;
        loop {
            let view = self.view();
            assert!(self.state.shows_card(), "{} leaves the card", view.link);
            let cue = self.narrator.cue(&self.state, true, f64::from(now));
            self.apply(PlaybackAction::Remark(cue.remark));
            if self.state.playback.is_paused() {
                return log;
            }
            pacer.head_for(cue.waypoint);

            if let Some(Pause::Timed { milliseconds, .. }) = cue.pause {
                self.apply(PlaybackAction::Hold { timer: 0, repeats: false });
                self.record(&mut log, milliseconds);
                now += milliseconds;
                self.apply(PlaybackAction::Play);
                pacer.start(deadline(&self.state, end));
                continue;
            }

            self.record(&mut log, FRAME_MS);
            let decision = pacer.tick(f64::from(now), &view, self.state.playback.speed, false);
            now += FRAME_MS;

            let allowed = cue.limit.unwrap_or(end) - view.step;
            if let (PacingDecision::Steps(steps), 1..) = (decision, allowed) {
                self.send(Command::Step { steps: steps.min(allowed) });
                let view = self.view();
                pacer.show(&view, true);
                let (step, is_over) = (view.step, view.quiescent);
                self.apply(PlaybackAction::Show(Position {
                    branch,
                    step,
                    is_over,
                    ..Position::default()
                }));
            }
            assert_ne!(decision, PacingDecision::Stop, "{} has no next step", view.link);
        }
    }

    /// Notes that the present sentence stays for some time.
    fn record(&self, log: &mut Vec<Said>, milliseconds: u32) {
        let view = self.view();
        let (text, stop) = self.read(|line, text, button| {
            assert_eq!(button, Some(Button::Skip), "{}", view.link);
            match line {
                Line::Remark(it, _)
                    if it.is_chapter() || matches!(it.kind, RemarkKind::Caption(_)) =>
                {
                    (text, Some(it.step))
                }
                _ => (text, None),
            }
        });

        if log.last().is_none_or(|last| last.text != text || last.stop != stop) {
            log.push(Said { text, stop, milliseconds: 0, at_stop_ms: 0 });
        }
        let said = log.last_mut().unwrap();
        said.milliseconds += milliseconds;
        if stop == Some(view.step) {
            said.at_stop_ms += milliseconds;
        }
    }
}
