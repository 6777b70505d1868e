//! The story of a run: what a shared link or a figure shows of it.

use crate::intervention::Action;
use crate::link::figure::{Figure, FigureViews};
use crate::link::fragment::LinkFragment;
use crate::presentation::ViewKind;
use crate::property::is_assumption;
use crate::{InjectedBug, Outcome, RunView, StepNote, Stop};
use serde::{Deserialize, Serialize};

/// The presentation of a run. Each part is the author's, or else derived from the run's
/// interventions and their outcome.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Story {
    /// The faults and their result: `Raft: leader p3 crashes, and p2 takes over`.
    pub title: String,
    /// The details that the title leaves out.
    pub about: Option<String>,
    /// The injected bugs that neither the title nor the rule that is off names.
    pub bugs: Vec<InjectedBug>,
    /// The derived stops, in order, even if the author has written captions.
    pub stops: Vec<Stop>,
    /// The author's captions, or else those of `stops`.
    pub captions: Vec<StepNote>,
    pub view: ViewKind,
    pub second_view: Option<ViewKind>,
    /// The name of the failed property, if a figure names no other.
    #[serde(default)]
    pub failed_property: Option<String>,
    /// The step whose picture stands for the whole run.
    pub poster: u32,
    /// The last step.
    pub end: u32,
    /// The outcome, if the run shows it by its last step without further requests. If nothing was
    /// done to the run, what it has come to by then.
    pub outcome: Option<Outcome>,
    /// What happens if the run goes on, if the story stops before its outcome.
    #[serde(default)]
    pub forecast: Option<Outcome>,
}

impl Story {
    /// Creates a story without words, whose last step is its poster.
    pub fn new(views: FigureViews, end: u32) -> Self {
        Self { view: views.first, second_view: views.second, poster: end, end, ..Self::default() }
    }

    /// True if a user has done something to the run that its story can tell. The events of a trace,
    /// a drawing or FLP's game are the run itself.
    pub fn has_actions(run: &RunView) -> bool {
        let is_drawn = run.trace.is_some() || run.by_hand && run.script.faults.is_empty();
        let has_acted = !run.screen.acted.is_empty() || run.outcome.is_some();
        has_acted && !is_drawn && run.opens.0 != ViewKind::Game
    }

    /// True for an algorithm's opening without further moves. Its settings may differ.
    pub fn is_plain_opening(run: &RunView) -> bool {
        // The list of moves leaves out the order of events that a search has chosen.
        let is_reordered = || run.outcome.is_some() && has_action(run, Action::is_scheduling);
        run.screen.is_opening && run.screen.acted.is_empty() && !is_reordered()
    }

    /// True for a shared opening with moves. It plays from one stop to the next within
    /// [`STRETCH_MS`](crate::link::figure::STRETCH_MS), as *Free play* did for its author.
    pub fn has_stretches(run: &RunView) -> bool {
        let has_moves = run.screen.is_opening && !run.screen.acted.is_empty();
        // Every step of a counterexample that a search has found matters.
        let is_found = || run.script.is_counterexample && has_action(run, Action::is_scheduling);
        has_moves && !run.script.is_changed && !is_found()
    }

    /// True for a built-in scenario or an opening to which nothing was done. Its story has the title
    /// and the stops of its screen.
    pub fn is_prepared(run: &RunView) -> bool {
        run.scenario.is_some() && run.screen.acted.is_empty() && run.outcome.is_none()
    }

    /// Returns the stops of a run whose actions are not narrated.
    pub fn scripted_stops(run: &RunView) -> Vec<Stop> {
        match Self::is_prepared(run) {
            true => run.script.lettered_stops().cloned().collect(),
            false => run.script.captioned_stops().cloned().collect(),
        }
    }

    /// Returns the letter of the caption with this index, which is at `step`; `None` for a dot. A
    /// move's chapters and a violation's key steps have the letters that its author saw in free play.
    pub fn letter(run: &RunView, index: usize, step: u32) -> Option<char> {
        match Self::letters_chapters(run) || Self::letters_key_steps(run) && run.notes.is_empty() {
            true => run.script.letter_at(step),
            false => Some(Stop::letter(index)),
        }
    }

    /// True if the chapters of a move have the letters, and the other captions are dots.
    pub fn letters_chapters(run: &RunView) -> bool {
        run.script.letters_chapters() && (run.script.is_changed || Self::has_actions(run))
    }

    /// True if the key steps of a violation have the letters, as they do after a move in free play.
    pub fn letters_key_steps(run: &RunView) -> bool {
        let is_free_play = run.screen.is_opening && Self::has_actions(run);
        is_free_play && run.script.violation.is_some() && !run.script.letters_chapters()
    }

    /// Returns the view with the story's outcome, if its own assumes a request or comes later.
    pub fn with_own_outcome(&self, run: &RunView) -> Option<RunView> {
        let is_told = self.outcome.is_some() || self.forecast.is_some();
        let differs = is_told && self.outcome != run.outcome;
        differs.then(|| RunView { outcome: self.outcome.clone(), ..run.clone() })
    }

    /// Returns the pictures of the run's screen, if its link means those without naming any. No
    /// other picture shows a flipped bit.
    pub fn screen_views(run: &RunView) -> Option<FigureViews> {
        let flips_bit =
            |action: &Action| matches!(action, Action::Input(_, text) if text.starts_with("flip"));
        let applies =
            Self::is_plain_opening(run) || (run.grid.is_some() && has_action(run, flips_bit));
        let views = FigureViews::among(&run.screen.pictures, run).filter(|_| applies)?;

        // Beside a picture that tells the whole run without a key, a network at rest adds nothing.
        let stands_alone = |view: &ViewKind| match view {
            ViewKind::Grid => run.grid.as_ref().is_some_and(|grid| grid.key.is_empty()),
            _ => *view == ViewKind::Phases,
        };
        Some(views.iter().find(stands_alone).map_or(views, FigureViews::from))
    }

    /// Returns the failed property that stands for a run's verdicts. An overlay's properties fail
    /// independently, and those of a flipped bit tell how far it got.
    pub fn sole_failure(run: &RunView) -> Option<String> {
        let failed = run.failure().filter(|it| !is_assumption(&it.name))?;
        (run.overlay.is_none() && Self::screen_views(run).is_none()).then(|| failed.name.clone())
    }

    pub fn views(&self) -> FigureViews {
        FigureViews { first: self.view, second: self.second_view }
    }

    pub fn stop_steps(&self) -> Vec<u32> {
        self.stops.iter().map(|stop| stop.step).collect()
    }

    /// Returns the author's figure with the story in its open fields.
    pub fn complete(&self, figure: Figure) -> Figure {
        Figure {
            title: Some(self.title.clone()),
            about: self.about.clone(),
            captions: self.captions.clone(),
            stops: self.stop_steps(),
            view: Some(self.view),
            second_view: self.second_view,
            poster: Some(self.poster),
            to: Some(self.end),
            ..figure
        }
    }
}

/// True if the run's link has an intervention that passes the test.
fn has_action(run: &RunView, test: fn(&Action) -> bool) -> bool {
    let Ok(link) = LinkFragment::read(&run.link) else { return false };
    let mut interventions = link.field("do").unwrap_or_default().split(';');
    interventions.any(|text| {
        let without_step = text.split_once(':').map_or(text, |(_, action)| action);
        without_step.parse().is_ok_and(|action| test(&action))
    })
}
