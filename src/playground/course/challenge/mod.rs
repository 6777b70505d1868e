//! Challenges: the tasks that the simple screen sets and judges.
//!
//! Everything about a challenge's state follows from the run's scenario: an `attempt` is the start,
//! the visitor's moves, and the requests that follow them. Any other run is free play. So undo,
//! reloads and shared links need no bookkeeping.

mod attempt;
mod guide;
mod history;
mod moves;
mod repair;
mod ring;
mod scene;
mod verdict;

pub(crate) use history::{
    HistoryChallenge, spec_at as history_challenge_at, specs as history_challenges,
};
pub(crate) use moves::NOT_ALLOWED;

use crate::{Link, OpenError, Session, open_at_link_step, open_leniently};
use attempt::Attempt;
use bivalent_engine::run::{Intervention, Scenario};
use bivalent_engine::sim::Action;
use bivalent_protocols::shared::challenge::{ChallengeSpec, LadderSpec};
use bivalent_session::{OpenRun, sketch};
use bivalent_wire::navigation::rules::Settings;
use bivalent_wire::words::Language;
use bivalent_wire::{ChallengeVerdict, ChallengeView, Gesture, LossView, MessageView, RunView};

/// A challenge by which a run is judged.
#[derive(Clone)]
pub struct Challenge {
    ladder: &'static LadderSpec,
    index: u32,
    spec: &'static ChallengeSpec,
    start: Scenario,
    /// The requests that follow the visitor's moves.
    then: Vec<Action>,
    /// The actions of each click on a process that the challenge defines.
    clicks: Vec<Vec<Action>>,
    /// The settings with which a win is replayed. Empty if there is no bug and no repair.
    repair: Settings,
    /// The messages that are shown as lost at the start.
    earlier_losses: Vec<LossView>,
    /// The messages that are in flight at the start.
    first_messages: Vec<MessageView>,
    /// The latest attempt. Every step of playback asks for it, and judging takes a replay.
    judged: Option<Judged>,
    /// The latest run that is no attempt. Finding that out may take a replay too.
    free_play: Option<Scenario>,
}

#[derive(Clone)]
struct Judged {
    attempt: Attempt,
    /// The verdict and its language, once a view has needed it.
    verdict: Option<(Language, Option<ChallengeVerdict>)>,
}

/// Parses the actions of a move.
fn parse_move(text: &str) -> Option<Vec<Action>> {
    text.split(';').map(|action| action.parse().ok()).collect()
}

impl Challenge {
    /// Finds a challenge by its ladder and its position there.
    pub fn find(ladder: &str, index: u32) -> Option<Self> {
        let ladder = LadderSpec::named(ladder)?;
        let spec = ladder.challenge(index)?;
        let start = Link::read(&spec.start_link()).ok()?.scenario;
        let then = spec.then.iter().map(|text| text.parse().ok()).collect::<Option<_>>()?;
        let clicks = spec.click.iter().flat_map(|click| click.actions);
        let clicks = clicks.copied().filter(|actions| !actions.is_empty());
        let clicks = clicks.map(parse_move).collect::<Option<_>>()?;
        let repair = repair::settings(spec, &start);

        Some(Self {
            ladder,
            index,
            spec,
            start,
            then,
            clicks,
            repair,
            earlier_losses: Vec::new(),
            first_messages: Vec::new(),
            judged: None,
            free_play: None,
        })
    }

    /// Opens the link of an attempt, or else the challenge's start.
    ///
    /// # Errors
    /// If no part of the link can be read.
    pub fn open(mut self, attempt: Option<&str>) -> Result<Box<Session>, OpenError> {
        let link = Link { scenario: self.first_scenario(), checks: Vec::new() };
        let mut session = open_at_link_step(link)?;
        let network = session.network_view(Language::English);
        self.earlier_losses = network.losses;
        self.first_messages = network.messages;

        if let Some(link) = attempt {
            session = open_leniently(link)?;
        }
        session.set_challenge(self);
        Ok(session)
    }

    /// Returns the run without moves. The requests of `then` are planned in it from the beginning,
    /// so that they come however the visitor lets time pass.
    pub(crate) fn first_scenario(&self) -> Scenario {
        let mut scenario = self.start.clone();
        let steps = self.start.at + 1..;
        let requests = self.then.iter().cloned().zip(steps);
        scenario.interventions.extend(requests.map(|(action, step)| Intervention { step, action }));
        scenario
    }

    /// True if the run is an attempt at the challenge. It is free play otherwise.
    pub(crate) fn applies_to(&self, run: &Scenario) -> bool {
        Attempt::read(self, run).is_some()
    }

    /// True if nothing happens but the visitor's moves, each of which is judged at once.
    fn is_stepped(&self) -> bool {
        self.spec.guided || self.spec.gestures.contains(&Gesture::Deliver)
    }

    /// Reads a run as an attempt, or takes the result for the previous view.
    fn take_attempt(&mut self, run: &Scenario) -> Option<Judged> {
        let known = self.judged.take().filter(|it| it.attempt.scenario == *run);
        if known.is_some() || self.free_play.as_ref() == Some(run) {
            return known;
        }

        let attempt = Attempt::read(self, run);
        self.free_play = attempt.is_none().then(|| run.clone());
        Some(Judged { attempt: attempt?, verdict: None })
    }

    /// Adds the challenge and its verdict to the view of `run`.
    pub(crate) fn add_to(&mut self, view: &mut RunView, run: &OpenRun, language: Language) {
        let Some(mut judged) = self.take_attempt(run.scenario()) else { return };

        let (moment, verdict) = self.progress(&mut judged, view.step, language);
        let accepts_moves = match self.spec.budget {
            Some(budget) => moment == Some(view.step) && judged.attempt.spent < budget,
            None => !judged.attempt.is_repaired,
        };

        // Chapters would give away what lies ahead, and fade messages that the visitor needs.
        view.script.stops.retain(|stop| stop.chapter.is_none());
        (view.script.faded, view.script.attempt) = (None, None);
        // A challenge's texts may speak of its lookup at any step.
        view.overlay.iter_mut().for_each(|overlay| overlay.is_lookup_aside = false);

        let spec = self.spec;
        view.challenge = Some(ChallengeView {
            premise: spec.premise.map_or(&*view.screen.promise, |it| it.say(language)).to_owned(),
            start: self.start.at,
            spent: judged.attempt.spent,
            moment,
            accepts_moves,
            next_move: accepts_moves.then(|| self.next_move(&judged.attempt, run)).flatten(),
            verdict,
            ..spec.view(self.index, language)
        });

        self.set_scene(view, &judged.attempt, language);
        self.add_repair(view, &judged.attempt, language);
        if spec.sketch {
            sketch(run, view, language);
        }
        // A count of messages only crowds a sketch in which the visitor does not deliver them.
        if spec.sketch && !spec.guided {
            view.processes.iter_mut().for_each(|process| process.gathering = None);
        }
        if self.is_stepped() {
            self.explain_last_move(view, &judged.attempt, run, language);
        }
        if spec.guided {
            self.guide(view, language);
        }
        self.judged = Some(judged);
    }

    /// Returns the step at which time stands still, and the verdict as seen from `step`.
    fn progress(
        &self,
        judged: &mut Judged,
        step: u32,
        language: Language,
    ) -> (Option<u32>, Option<ChallengeVerdict>) {
        let Judged { attempt, verdict } = judged;
        let mut judge = || {
            verdict.take_if(|(known, _)| *known != language);
            let judge = || (language, verdict::judge(self, attempt, language));
            verdict.get_or_insert_with(judge).1.clone()
        };

        // Lies are chosen together, and wait until the visitor sends them.
        let has_clicked = self.clicks.iter().any(|click| attempt.actions().starts_with(click));
        let chooses_lies = self.spec.gestures.contains(&Gesture::Lie) && !has_clicked;
        let can_go_on = match self.spec.budget {
            Some(budget) => attempt.spent < budget || chooses_lies,
            None => attempt.own.is_empty(),
        };
        let last = attempt.last_step(self.start.at);
        let is_final = |verdict: ChallengeVerdict| verdict.step <= last;

        let is_over = attempt.is_repaired || !can_go_on;
        if is_over || self.is_stepped() && judge().is_some_and(is_final) {
            (None, judge())
        } else if step <= last {
            (Some(last), None)
        } else {
            (Some(last), judge())
        }
    }
}
