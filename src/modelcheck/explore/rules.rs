//! The rules of one search: the declared system model, combined with the run's settings and the
//! fault budget.

use crate::explore::{FaultCounts, TargetKind};
use bivalent_engine::check::{GoalKind, Monitor};
use bivalent_engine::run::{Protocol, RunState};
use bivalent_engine::sim::{
    CrashModel, CrashRetention, CrashSemantics, FailureModel, Process, ProcessId, ProcessSet,
    ProcessStatus, Recovery, SystemModel, Timing,
};
use bivalent_portfolio::tuning::MAX_INVENTED_MESSAGES;
use bivalent_protocols::python;

/// The count of a kind of fault that is not limited.
pub const UNLIMITED: u8 = u8::MAX;

#[derive(Clone)]
pub struct Rules {
    pub model: SystemModel,
    /// True if the run declares no system model, and the transition tables suffice.
    pub is_default: bool,
    /// The faults that the search may inject. `byzantine` counts processes.
    pub budget: FaultCounts,
    /// The largest budget that the model allows from the start of the search.
    pub max_faults: FaultCounts,
    pub fifo: bool,
    pub is_lossy: bool,
    /// True if runs that end or cycle are checked for properties that must hold eventually.
    pub checks_liveness: bool,
    /// True if that applies to every property with a goal.
    requires_all_goals: bool,
    /// The number of messages that Byzantine processes may make up in a run.
    pub inventions: u8,
    /// True if clients can make requests, whether or not this search makes any.
    pub has_buttons: bool,
    pub crash_semantics: Vec<CrashSemantics>,
    pub may_crash: ProcessSet,
    pub may_recover: ProcessSet,
    pub may_be_byzantine: ProcessSet,
    /// True if every rollout keeps to this model and can inject each kind of fault in the budget.
    pub allows_rollouts: bool,
    /// True if the transition tables and rollouts cannot express this model.
    pub has_global_moves: bool,
}

/// Returns the system model that the processes of a run declare.
pub fn system_model<P: Protocol>(run: &RunState<P>) -> SystemModel {
    let first = run.engine().configuration().get(ProcessId(0));
    first.map_or_default(|state| state.process.system_model())
}

/// Returns the largest fault budget that the system model allows from `run` on.
pub fn max_faults<P: Protocol>(run: &RunState<P>) -> FaultCounts {
    let (model, configuration) = (system_model(run), run.engine().configuration());
    let states = || configuration.process_ids().map(|p| configuration.state_of(p));
    let crashed = u8::try_from(run.engine().past_crashes().len()).unwrap_or(u8::MAX);
    let byzantine = states().filter(|it| it.byzantine.is_some()).count();
    let byzantine = u8::try_from(byzantine).unwrap_or(u8::MAX);
    let has_timeouts = match model.timing {
        Timing::Undeclared => true,
        Timing::AccurateTimeouts => false,
        Timing::OnTime => model.loss != Some(false),
    };
    let max_crashes = model.crashes.map(|it| it.max).filter(|max| *max < UNLIMITED);
    FaultCounts {
        crashes: max_crashes.map_or(UNLIMITED, |max| max.saturating_sub(crashed)),
        timeouts: if has_timeouts { UNLIMITED } else { 0 },
        duplicates: if model.duplication == Some(false) { 0 } else { UNLIMITED },
        byzantine: model.byzantine.saturating_sub(byzantine),
    }
}

/// True if a search from `run` checks the properties that must hold eventually.
pub fn checks_liveness<P: Protocol>(run: &RunState<P>) -> bool {
    let model = system_model(run);
    model.loss == Some(false)
        && !model.reads_clocks
        && run.engine().network().cuts.is_empty()
        && run.monitors().iter().any(|it| it.must_hold_eventually())
}

/// True if a crash can lose messages in transit or violate a property by itself, which the
/// transition tables do not express.
pub fn needs_down_states<P: Protocol>(run: &RunState<P>) -> bool {
    let engine = run.engine();
    // A program's properties also see what a permanent crash has left of a step.
    let is_program = run.protocol().info().name == python::ABOUT.name;
    let loses_messages = |it: CrashSemantics| {
        it.outbound == CrashRetention::Lost && (is_program || it.recovery != Recovery::Never)
    };
    engine.configuration().process_ids().any(|p| loses_messages(engine.crash_semantics_of(p)))
        || run.monitors().iter().any(|it| it.search_traits().reads_crashes)
}

impl Rules {
    pub fn new<P: Protocol>(start: &RunState<P>, budget: FaultCounts, target: TargetKind) -> Self {
        let mut model = system_model(start);
        let requires_all_goals = target == TargetKind::Nontermination;
        if requires_all_goals {
            model.loss = Some(false);
            let recovers = model.crashes.is_some_and(|it| it.recovers);
            model.crashes = Some(CrashModel { max: budget.crashes, recovers });
        }
        let is_default = !model.is_declared() && (budget.crashes == 0 || !needs_down_states(start));
        let (engine, configuration) = (start.engine(), start.engine().configuration());
        let all = || configuration.process_ids();
        let max_faults = max_faults(start);
        let budget = budget.min_each(max_faults);
        let recovers = system_model(start).crashes.is_none_or(|it| it.recovers);
        let has_behaviours = !configuration.byzantine_behaviours().is_empty();
        let has_crashed = all().any(|p| configuration.state_of(p).status == ProcessStatus::Crashed);
        let has_byzantine = all().any(|p| configuration.state_of(p).byzantine.is_some());
        let checks_liveness =
            requires_all_goals || target == TargetKind::Violation && checks_liveness(start);
        let allows_asynchronous_runs = model.timing == Timing::Undeclared
            && model.rounds == 0
            && (engine.network().fifo || !model.fifo)
            && (recovers || !has_crashed)
            && start.monitors().iter().all(|it| it.assumptions_hold(&[]).is_none());
        let fifo = model.fifo || engine.network().fifo;
        // Only a reliable FIFO link tells the messages that a restart loses from delayed ones.
        let loses_at_restarts = recovers && fifo && model.loss == Some(false);
        let may_invent = model.byzantine > 0 && (budget.byzantine > 0 || has_byzantine);
        Self {
            model,
            is_default,
            budget,
            max_faults,
            fifo,
            is_lossy: model.loss != Some(false),
            checks_liveness,
            requires_all_goals,
            inventions: if may_invent { MAX_INVENTED_MESSAGES } else { 0 },
            has_buttons: false,
            crash_semantics: all().map(|p| engine.crash_semantics_of(p)).collect(),
            may_crash: all()
                .filter(|p| engine.failure_model_of(*p) != FailureModel::Correct)
                .collect(),
            may_recover: all()
                .filter(|p| recovers && engine.crash_semantics_of(*p).recovery != Recovery::Never)
                .collect(),
            may_be_byzantine: all()
                .filter(|p| has_behaviours && engine.failure_model_of(*p) == FailureModel::Any)
                .filter(|p| configuration.state_of(*p).process.supports_behaviour(0))
                .collect(),
            allows_rollouts: allows_asynchronous_runs
                && !may_invent
                && (budget.crashes == 0 || recovers && !needs_down_states(start)),
            has_global_moves: !allows_asynchronous_runs
                || checks_liveness
                || budget.byzantine > 0
                || has_byzantine
                || budget.crashes > 0 && (loses_at_restarts || needs_down_states(start))
                || has_crashed && loses_at_restarts,
        }
    }

    /// True if a fair run that misses the goal of this monitor is a counterexample.
    pub fn requires_goal<P: Process>(&self, monitor: &dyn Monitor<P>) -> bool {
        match self.requires_all_goals {
            true => {
                monitor.is_goal_reached().is_some()
                    && monitor.search_traits().goal != GoalKind::Reachable
            }
            false => self.checks_liveness && monitor.must_hold_eventually(),
        }
    }

    /// True if a run must reach its goals although it loses finitely many messages.
    pub fn requires_goals_despite_loss(&self) -> bool {
        self.checks_liveness && self.is_lossy
    }

    /// False if the crashes that the search injects are permanent.
    pub fn recovers(&self) -> bool {
        self.model.crashes.is_none_or(|it| it.recovers)
    }

    /// True if timers start periodic rounds or await replies, as in an overlay.
    pub fn has_timer_roles(&self) -> bool {
        self.model.rounds > 0 || self.model.timing == Timing::AccurateTimeouts
    }

    pub fn is_on_time(&self) -> bool {
        self.model.timing == Timing::OnTime
    }

    /// True if a lost message can be told from one that is delayed forever.
    pub fn distinguishes_loss(&self) -> bool {
        self.checks_liveness || self.is_on_time() || self.fifo && !self.is_lossy
    }
}
