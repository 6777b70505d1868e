//! Model checking: searches for a run that violates a property, from any configuration of a run.
//!
//! Every message may be next, or late for ever, so that losses and slow links need no transitions of their own.
//! On a FIFO link, a message that arrives early drops those before it.
//! Within a [`Budget`], processes also crash and recover, even in the middle of a step, timers fire, messages are
//! duplicated, and one process lies. 'Nothing found' counts only together with what was covered.
//!
//! | file | what it holds |
//! |---|---|
//! | `setting` | what stays the same throughout a search: how processes may fail, and which links there are |
//! | `lies`, `requests` | what a search has processes forge, and what it asks of them |
//! | `world` | the transition system that [`bivalent_statespace`] explores: each process reacts by its own code, once to each stimulus |
//! | `numbered` | gives equal states and messages the same id |
//! | `blocs` | lets many processes behave like three, for beams and walks |
//! | `trial` | a run without tables, in which moves are tried quickly |
//! | `outline` | what messages and outputs that look alike have in common |
//! | `episodes` | the search at random that finds the deepest violations |
//! | `moves` | what any of them has found |
//! | `shortening` | leaves out what it does not need |
//! | `counterexample` | turns that into interventions that an ordinary run can replay |
#![deny(clippy::float_arithmetic)]

mod blocs;
mod counterexample;
mod episodes;
mod lies;
mod moves;
mod numbered;
mod outline;
mod requests;
mod setting;
mod shortening;
mod trial;
mod world;

pub use bivalent_statespace::{Beam, Budget, End, Progress, Step, Wandered};
#[cfg(feature = "cluster")]
pub use bivalent_statespace::{Seen, Visit};
pub use episodes::{Episodes, Guide};

use bivalent_engine::check::{Monitor, Status};
use bivalent_engine::run::{InputForm, Intervention, Moment, Protocol, gesture};
use bivalent_engine::sim::{Action, Process, ProcessId};
use bivalent_protocols::own;
use bivalent_statespace::{Beginning, Tables, Walk};
use bivalent_wire::property::ASSUMPTIONS;
use bivalent_wire::say;
use bivalent_wire::widening::tuning::{
    BYTES_PER_WORK, MAX_PROGRAM_OPERATIONS, WORK_PER_CALL, WORK_PER_EPISODE_STEP,
};
use bivalent_wire::words::{Language, Phrase};
use blocs::Blocs;
use moves::Move;
use requests::Requests;
use setting::Setting;
use std::collections::BTreeSet;
use trial::Trial;
use world::World;

/// A model-checking search from one state of a run. It can be paused and resumed.
pub struct Search<P: Protocol> {
    start: Moment<P>,
    beginning: Beginning,
    budget: Budget,
    own_first: bool,
    is_deep: bool,
    reductions: Reductions,
    world: World<P::Process>,
    tables: Tables,
    walk: Walk,
}

/// The state-space reductions to apply. None of them can hide a violation.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Reductions {
    /// Bisimulation reduction: equivalent states are merged.
    pub merging: bool,
    /// Symmetry reduction: states that differ only by a permutation of processes are merged.
    pub symmetry: bool,
    /// Partial-order reduction: steps that commute are taken in one order only.
    pub order: bool,
}

impl Reductions {
    /// No reduction.
    pub const NONE: Self = Self { merging: false, symmetry: false, order: false };
    /// Bisimulation reduction only, which is the most effective one.
    pub const MERGING: Self = Self { merging: true, ..Self::NONE };
}

/// An explicit choice of reductions and search order that overrides the default strategy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Plan {
    pub reductions: Reductions,
    /// True for depth-first search, false for breadth-first search.
    pub is_deep: bool,
}

/// The target of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Aim {
    /// A violation of a property that holds at the start.
    Violation,
    /// The event that a liveness property awaits.
    Arrival,
    /// A deadlock or livelock before that event.
    End,
}

impl Aim {
    /// True if the monitor has reached the target; `None` if the model checker cannot evaluate its
    /// property.
    fn is_reached<P: Process>(self, monitor: &dyn Monitor<P>) -> Option<bool> {
        match self {
            Aim::Violation => monitor.is_broken(),
            Aim::Arrival | Aim::End => monitor.has_come(),
        }
    }

    /// Returns the monitors of `run` that have not reached the target yet.
    fn monitors<P: Protocol>(self, run: &Moment<P>) -> Vec<Box<dyn Monitor<P::Process>>> {
        let all = run.monitors().iter();
        all.filter(|one| self.is_reached(one.as_ref()) == Some(false)).cloned().collect()
    }
}

/// A replayable trace that reaches the target of a search, usually a property violation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Found {
    /// The interventions, counted from the start of the search.
    pub way: Vec<Intervention>,
    /// The identifier and the display name of the violated property.
    pub property: (&'static str, Phrase),
    /// False if the trace breaks a timing assumption on which the protocol's safety depends.
    pub is_timely: bool,
}

/// The result of a random search.
pub struct Sampled {
    pub steps: u64,
    /// A machine-independent measure of the time taken.
    pub work: u64,
    /// `None` if the target was not reached; `Some(None)` if it was, but the trace does not replay
    /// in an ordinary run.
    pub found: Option<Option<Found>>,
}

impl Found {
    /// Returns the interventions as the text of one undo group.
    pub fn acts(&self) -> String {
        let actions: Vec<_> = self.way.iter().map(|one| one.action.clone()).collect();
        gesture(&actions)
    }

    /// Returns a sentence that names the violated property and the length of the trace.
    pub fn told(&self, language: Language) -> String {
        let (title, steps) = (self.property.1.say(language), self.way.len());
        match steps {
            1 => say!(
                language,
                "Found: {title} breaks in the next step.",
                "找到了：再走一步，{title}就被破坏。"
            ),
            _ => say!(
                language,
                "Found: {title} breaks in {steps} steps.",
                "找到了：再走 {steps} 步，{title}就被破坏。"
            ),
        }
    }
}

impl<P: Protocol> Search<P> {
    /// Creates a search from `start` for a violation of a property that holds there. Returns `None`
    /// if the protocol has no property that the model checker can evaluate.
    ///
    /// With `own_first`, a process receives the messages it sent to itself before any other. This
    /// omits the runs in which those are delayed and lets the search go much deeper.
    pub fn new(start: &Moment<P>, budget: Budget, own_first: bool) -> Option<Self> {
        Self::begin(start, budget, Aim::Violation, own_first, None)
    }

    /// Creates a reachability search from `start` for the event that a liveness property awaits. If
    /// an exhaustive search does not find it, the event is impossible.
    pub fn for_arrival(start: &Moment<P>, budget: Budget, own_first: bool) -> Option<Self> {
        Self::begin(start, budget, Aim::Arrival, own_first, None)
    }

    /// Creates a random search from `start`, for state spaces that are too large to explore
    /// exhaustively.
    pub fn at_random(start: &Moment<P>, budget: Budget, seed: u64) -> Option<Self> {
        Self::begin(start, budget, Aim::Violation, false, Some(seed))
    }

    /// Restricts the search to a random sample of the possible forgeries. The full set would crowd
    /// out every other fault in a random search.
    pub fn seeded(mut self, seed: u64) -> Self {
        self.world.seed = Some(seed);
        self
    }

    /// Restarts the search with most processes grouped behind two others (see `ProcessGroups`). The
    /// search is then incomplete: it can find violations but not rule them out.
    pub fn form_blocs(&mut self, seed: u64) {
        let engine = self.start.engine();
        let begun = engine.configuration().buffer.iter().map(|(_, one)| one.id.from).collect();
        let mut world = World::new(self.world.setting.clone(), self.budget, self.world.seed);
        world.blocs = Blocs::drawn(engine.configuration().processes(), begun, seed);
        let mut tables = Tables::default();
        if let Some(beginning) = world.begin(&mut tables, &self.start) {
            self.walk = Walk::new(&tables, beginning.clone(), self.budget, self.own_first);
            (self.world, self.tables, self.beginning) = (world, tables, beginning);
        }
    }

    /// Stops searching, or computing reductions, once its states and messages take about so many bytes, or once a
    /// user's program has executed `MAX_PROGRAM_OPERATIONS` more.
    pub fn within(mut self, room: u64) -> Self {
        self.world.room = room;
        self.world.setting.max_operations = own::operations() + MAX_PROGRAM_OPERATIONS;
        self
    }

    /// Assumes that FIFO links lose no message.
    pub fn lossless(mut self) -> Self {
        self.world.setting.drops = false;
        self.tables.set_lossy(false);
        self
    }

    /// Lets the search press the buttons of a user's program at any time, up to `max_presses` times at each process.
    /// Episodes have their own limit.
    pub fn pressing(mut self, buttons: &[InputForm], max_presses: u8) -> Self {
        let n = self.start.engine().configuration().processes();
        self.world.requests = Requests::buttons(self.start.protocol(), buttons, n);
        self.world.max_requests = max_presses;
        self
    }

    /// Returns the first line numbers of the handlers of a user's program that the search has
    /// executed.
    pub fn reached_handlers(&self) -> BTreeSet<u32> {
        self.world.setting.reached().clone()
    }

    /// True if a search from `start` can make any process Byzantine.
    pub fn can_lie(start: &Moment<P>) -> bool {
        let candidates = Setting::of(start.engine(), Aim::Violation).may_lie;
        candidates.iter().any(|p| stands_liar(start, p))
    }

    /// Enables client requests at any time, which only random searches support. With `is_sample`,
    /// only a sample of the request kinds is used; that works better for most searches.
    pub fn asking(mut self, is_sample: bool) -> Self {
        let (protocol, n) =
            (self.start.protocol(), self.start.engine().configuration().processes());
        let (all, seed) = (Requests::of(protocol, n), self.world.seed.unwrap_or_default());
        self.world.requests = if is_sample { all.sampled(seed) } else { all };
        self
    }

    /// Searches for deadlocks and livelocks among the runs from `start` in which every message is
    /// delivered, visiting at most `max_states` states. Up to `crashes` processes may crash
    /// permanently. Returns `None` if no liveness property is pending.
    pub fn ends(start: &Moment<P>, crashes: u8, most: usize) -> Option<(End, Option<Found>)> {
        let budget = Budget { crashes, ..Budget::NONE };
        let mut search = Self::begin(start, budget, Aim::End, false, None)?;
        let ending = search.walk.ends(&mut search.world, &mut search.tables, most);
        let end = |steps, is_circle| {
            counterexample::end(start, Aim::End, &search.world.moves(steps), is_circle)
        };
        let found = match &ending {
            End::Stuck(steps) => end(steps, false),
            End::Circle(steps, _) => end(steps, true),
            _ => None,
        };
        Some((ending, found))
    }

    fn begin(
        start: &Moment<P>,
        budget: Budget,
        aim: Aim,
        own_first: bool,
        seed: Option<u64>,
    ) -> Option<Self> {
        let mut tables = Tables::default();
        let mut setting = Setting::of(start.engine(), aim);
        if budget.lies > 0 {
            setting.may_lie = setting.may_lie.iter().filter(|p| stands_liar(start, *p)).collect();
        }
        let mut world = World::new(setting, budget, seed);
        let beginning = world.begin(&mut tables, start)?;
        let budget = world.possible(budget);
        let walk = Walk::new(&tables, beginning.clone(), budget, own_first);
        Some(Self {
            start: start.clone(),
            beginning,
            budget,
            own_first,
            is_deep: false,
            reductions: Reductions::NONE,
            world,
            tables,
            walk,
        })
    }

    /// Restarts the search with these reductions. Does nothing if computing them would take more
    /// than `max_calls` calls of the protocol.
    pub fn reduce(&mut self, reductions: Reductions, most: usize) {
        let (world, tables) = (&mut self.world, &mut self.tables);
        let Some(closure) = tables.close(world, &self.beginning, self.budget, most) else { return };
        if reductions.merging {
            tables.merge(world, &closure);
        }
        #[cfg(feature = "cli")]
        if reductions.symmetry {
            tables.find_symmetry(world, &self.beginning, &closure);
        }
        #[cfg(feature = "cli")]
        if reductions.order {
            tables.find_dependencies(world, &closure);
        }
        let symmetry = reductions.symmetry && tables.is_symmetric();
        self.reductions = Reductions { symmetry, ..reductions };
        self.walk = Walk::new(&self.tables, self.beginning.clone(), self.budget, self.own_first);
    }

    /// Restarts the search as a depth-first search.
    pub fn deepen(&mut self) {
        let walk = Walk::new(&self.tables, self.beginning.clone(), self.budget, self.own_first);
        (self.walk, self.is_deep) = (walk.depth_first(), true);
    }

    /// True if processes receive the messages they sent to themselves first.
    pub fn is_own_first(&self) -> bool {
        self.own_first
    }

    pub fn is_deep(&self) -> bool {
        self.is_deep
    }

    /// The reductions in use.
    pub fn reductions(&self) -> Reductions {
        self.reductions
    }

    /// Resumes the search for up to `more` further states.
    pub fn go_on(&mut self, more: usize) -> Progress {
        self.walk.go_on(&mut self.world, &mut self.tables, more)
    }

    /// Takes up to `steps` steps of random walks, stopping at a violation. Deterministic for the
    /// seed of the search.
    pub fn wander(&mut self, steps: u64) -> Wandered {
        let seed = self.world.seed.unwrap_or_default();
        self.walk.wander(&mut self.world, &mut self.tables, seed, steps)
    }

    /// Runs rollouts of a few random episodes each until one reaches the target or the step limit.
    /// Deterministic for the seed of the search.
    pub fn episodes(&self, episodes: Episodes) -> Sampled {
        let seed = self.world.seed.unwrap_or_default();
        let played = episodes.play(self.trial(), &self.world.requests, seed);
        let found = played.way.map(|way| self.replay(way));
        Sampled { steps: played.steps, work: WORK_PER_EPISODE_STEP * played.effort, found }
    }

    /// Converts the result of random walks or of a beam search: computes its work and replays its
    /// trace.
    pub fn sampled(&self, Wandered { steps, way }: Wandered) -> Sampled {
        let work = (steps + WORK_PER_CALL * self.tables.answers())
            .max(self.world.bytes() / BYTES_PER_WORK);
        Sampled { steps, work, found: way.map(|way| self.repeat(&way)) }
    }

    /// Runs a beam search. Deterministic for its seed.
    pub fn beam(&mut self, beam: Beam) -> Wandered {
        self.walk.beam(&mut self.world, &mut self.tables, beam)
    }

    /// Returns the largest fault budget covered by an exhaustive search within `budget` that found
    /// no violation. Kinds of faults that have no effect here are reported as `u8::MAX`.
    pub fn covered(&self, budget: Budget) -> Budget {
        self.world.covered(budget)
    }

    /// The number of visited states.
    pub fn visited(&self) -> usize {
        self.walk.visited()
    }

    /// True if the search has omitted runs, because of `own_first` or because processes are
    /// grouped.
    pub fn left_out(&self) -> bool {
        self.walk.left_out() || self.world.blocs.restrict()
    }

    /// True if the first counterexample found is guaranteed to be a shortest one.
    pub fn is_whole(&self) -> bool {
        !self.is_deep && !self.reductions.order && !self.left_out()
    }

    /// The depth of the current frontier.
    pub fn depth(&self) -> u32 {
        self.walk.depth()
    }

    /// The approximate total memory use in bytes, including interned local states and messages.
    pub fn footprint(&self) -> u64 {
        self.bytes() as u64 + self.world.bytes()
    }

    /// The memory used by the visited set and the frontier, in bytes.
    pub fn bytes(&self) -> usize {
        self.walk.bytes()
    }

    /// The display names of the checked properties.
    pub fn properties(&self) -> Vec<Phrase> {
        self.world.properties()
    }

    /// Returns the counterexample that ends in the visited state with index `to`. `None` if it does
    /// not replay in an ordinary run, which would be a bug in the model checker.
    pub fn way(&mut self, to: u32) -> Option<Found> {
        let steps = self.walk.way(&mut self.world, &mut self.tables, to);
        self.repeat(&steps)
    }

    /// Returns the counterexample for a trace of transitions. `None` if it does not replay in an
    /// ordinary run.
    pub fn repeat(&self, steps: &[Step]) -> Option<Found> {
        self.replay(self.world.moves(steps))
    }

    fn replay(&self, mut way: Vec<Move<P::Process>>) -> Option<Found> {
        let mut setting = self.world.setting.clone();
        setting.max_operations = own::operations() + MAX_PROGRAM_OPERATIONS;
        // A counterexample drops messages only if it needs to.
        if setting.drops {
            setting.drops = false;
            match shortening::without_loss(Trial::of(&self.start, &setting, self.budget), &way) {
                Some(lossless) => way = lossless,
                None => setting.drops = true,
            }
        }
        let way = shortening::shorten(&Trial::of(&self.start, &setting, self.budget), way);
        counterexample::replay(&self.start, self.world.setting.aim, &way)
    }

    fn trial(&self) -> Trial<'_, P::Process> {
        Trial::of(&self.start, &self.world.setting, self.budget)
    }
}

/// True if the protocol's fault assumptions still hold with this process Byzantine, or are already
/// violated. A counterexample that needs more Byzantine processes than the protocol tolerates says
/// nothing about it.
fn stands_liar<P: Protocol>(start: &Moment<P>, liar: ProcessId) -> bool {
    let is_off = |run: &Moment<P>| run.statuses().any(|it| it == (ASSUMPTIONS, Status::Impossible));
    let Some(conduct) = start.engine().configuration().conducts().first() else { return true };
    let turn = Action::Turn(vec![liar], (*conduct).to_owned());
    if is_off(start) || start.engine().possible(&turn).is_err() {
        return true;
    }
    let mut run = start.clone();
    run.act(turn);
    !is_off(&run)
}

/// A worker's part of a distributed search. Every worker computes the same tables and visits the
/// states assigned to it.
#[cfg(feature = "cluster")]
pub trait Shared {
    /// Returns the initial state.
    fn first(&self) -> Visit;
    /// True if a property is violated in this state.
    fn is_broken(&self, visit: &Visit) -> bool;
    /// Passes every successor state to `emit`.
    fn expand(&mut self, visit: &Visit, hand_on: &mut dyn FnMut(Visit));
    /// Returns the counterexample that consists of these moves.
    fn follow(&mut self, moves: &[u32]) -> Option<Found>;
}

#[cfg(feature = "cluster")]
impl<P: Protocol> Shared for Search<P> {
    fn first(&self) -> Visit {
        self.walk.first(&self.tables)
    }

    fn is_broken(&self, visit: &Visit) -> bool {
        self.walk.is_broken(&self.tables, visit)
    }

    fn expand(&mut self, visit: &Visit, hand_on: &mut dyn FnMut(Visit)) {
        self.walk.expand(&mut self.world, &mut self.tables, visit, hand_on);
    }

    fn follow(&mut self, moves: &[u32]) -> Option<Found> {
        let steps = self.walk.follow(&mut self.world, &mut self.tables, moves, false);
        self.repeat(&steps)
    }
}
