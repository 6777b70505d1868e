//! Challenges: the tasks that the simple screen sets, and judges after each action.

mod verdict;

use crate::task::LinkInterventions;
use crate::{Link, OpenError, Session, open_at_link_step, salvage};
use bivalent_engine::run::Scenario;
use bivalent_protocols::AnyProtocol;
use bivalent_protocols::shared::challenge::{ChallengeSpec, LadderSpec, MoveSpec};
use bivalent_session::OpenRun;
use bivalent_wire::words::Language;
use bivalent_wire::{ChallengeVerdict, ChallengeView, Move, Outcome, RunView, has_graph};

/// A challenge by which a run is judged.
#[derive(Clone)]
pub struct Challenge {
    ladder: &'static LadderSpec,
    /// The challenges of the ladder. Those with the same start are judged too.
    all: Vec<&'static ChallengeSpec>,
    index: usize,
    start: Scenario,
    /// The last verdict. It takes a replay, and every step of playback asks for it.
    judged: Option<(Judged, Option<ChallengeVerdict>)>,
}

/// The run that a verdict is about.
#[derive(Clone, PartialEq)]
struct Judged {
    link: String,
    outcome: Option<Outcome>,
    language: Language,
}

impl Challenge {
    /// Finds a challenge by its ladder and its position there.
    pub fn find(ladder: &str, index: u32) -> Option<Self> {
        let ladder = LadderSpec::named(ladder)?;
        Self::new(ladder, ladder.resolve()?, index as usize)
    }

    /// Chooses one of `all`, which stand in for the ladder's own challenges.
    pub fn new(
        ladder: &'static LadderSpec,
        all: Vec<&'static ChallengeSpec>,
        index: usize,
    ) -> Option<Self> {
        let start = Link::read(all.get(index)?.start).ok()?.scenario;
        Some(Self { ladder, all, index, start, judged: None })
    }

    pub fn spec(&self) -> &'static ChallengeSpec {
        self.all[self.index]
    }

    /// Opens the link of an attempt, or else the challenge's start.
    ///
    /// # Errors
    /// If no part of the link can be read.
    pub fn open(self, attempt: Option<&str>) -> Result<Box<Session>, OpenError> {
        let mut session = match attempt {
            Some(link) => salvage(link)?,
            None => open_at_link_step(Link { scenario: self.start.clone(), checks: Vec::new() })?,
        };
        session.set_challenge(self);
        Ok(session)
    }

    /// Opens the challenge and makes the moves of its solution.
    ///
    /// # Errors
    /// If a move is not possible, with the reason.
    pub fn solved(self, language: Language) -> Result<Box<Session>, String> {
        let (spec, is_game) = (self.spec(), self.is_game());
        let opening = AnyProtocol::from_name(self.start.protocol).and_then(AnyProtocol::screen);
        let mut session = self.open(None).map_err(|error| error.to_string())?;
        if let Some(screen) = opening.filter(|_| !spec.waits) {
            session.seek(screen.opening.until);
        }

        for next in spec.moves {
            match *next {
                MoveSpec::Gesture(actions) if is_game => {
                    session.act(actions).map_err(|error| session.explain(&error, language))?;
                }
                next => {
                    session.perform(&next.into(), true, language)?;
                    let outcome = session.outcome(language);
                    session.seek(outcome.map_or(session.at(), |outcome| outcome.step));
                }
            }
        }
        Ok(session)
    }

    /// True for FLP's game, whose moves take one step each and have no outcome.
    fn is_game(&self) -> bool {
        has_graph(self.start.name.as_deref())
    }

    /// True unless the run has settings that the challenge does not allow. It is free play then.
    pub(crate) fn applies_to(&self, run: &Scenario) -> bool {
        let start = &self.start;
        if self.spec().allowed.setup {
            return run.protocol == start.protocol
                && run.settings.bug_settings() == start.settings.bug_settings();
        }
        let settings = |of: &Scenario| LinkInterventions::of_scenario(of.clone()).settings;
        settings(run) == settings(start)
    }

    /// Adds the challenge and its verdict to the view of `run`.
    pub(crate) fn add_to(&mut self, view: &mut RunView, run: &OpenRun, language: Language) {
        if !self.applies_to(run.scenario()) {
            return;
        }
        let spec = self.spec();
        let premise = spec.premise.map_or(&*view.screen.promise, |it| it.say(language)).to_owned();
        view.challenge = Some(ChallengeView {
            index: self.index as u32,
            name: spec.name.to_owned(),
            premise,
            title: spec.title.say(language).to_owned(),
            lead: spec.lead.map_or("", |lead| lead.say(language)).to_owned(),
            hint: spec.hint.say(language).to_owned(),
            waits: spec.waits,
            start: self.start.at,
            next_move: self.next_move(run),
            verdict: self.verdict(view, run, language),
        });
        view.screen.ladder = self.ladder.view(language);
        // A run that has only requests would otherwise be drawn by hand, in the workbench.
        view.by_hand = false;
    }

    fn verdict(
        &mut self,
        view: &RunView,
        run: &OpenRun,
        language: Language,
    ) -> Option<ChallengeVerdict> {
        // The interventions that set the scene have an outcome too.
        if run.scenario().interventions == self.start.interventions {
            return None;
        }
        let outcome = view.outcome.clone().filter(|_| !self.is_game());
        let link = match &outcome {
            Some(outcome) => outcome.link.clone(),
            None if self.is_game() => view.link.clone(),
            None => return None,
        };

        let judged = Judged { link, outcome, language };
        self.judged.take_if(|(known, _)| *known != judged);
        if self.judged.is_none() {
            let verdict = verdict::judge(self, &judged);
            self.judged = Some((judged, verdict));
        }
        self.judged.as_ref()?.1.clone()
    }

    /// Returns the first move of the solution that the user has not made, if it is possible now.
    fn next_move(&self, run: &OpenRun) -> Option<Move> {
        let spec = self.spec();
        let mut unmatched = run.moves().to_vec();
        let mut is_made = |next: &&MoveSpec| match **next {
            // A button, or a drag with its change of position, may have applied the same actions.
            MoveSpec::Gesture(actions) => actions.split(';').all(|action| {
                run.scenario().interventions.iter().any(|done| done.action.to_string() == action)
            }),
            button => {
                let position = unmatched.iter().position(|made| *made == button.into());
                position.map(|position| unmatched.remove(position)).is_some()
            }
        };
        let made = spec.moves.iter().take_while(|next| is_made(next)).count();

        // Without a rewind, the moment for the solution is over after any other move.
        if spec.waits && run.moves().len() > made {
            return None;
        }
        match *spec.moves.get(made)? {
            MoveSpec::Gesture(actions) if run.check_action(actions).is_err() => None,
            next => Some(next.into()),
        }
    }
}
