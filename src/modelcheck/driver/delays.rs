//! The rounds that simulate a program with slow messages.

use super::Driver;
use super::progress::enter_deadlock;
use crate::explore::checks_liveness;
use crate::simulation::delays::{DeclaredFaults, DelayEffort, DelayOptions, DelaySearch};
use bivalent_engine::run::RunState;
use bivalent_engine::sim::Timing;
use bivalent_portfolio::tuning::{
    DELAYED_RUNS, DELAYED_RUNS_OF_TASK, DELAYED_RUNS_WITH_CLOCKS, DISTURBED_STEPS,
    MAX_SIMULATED_DELAY_MS,
};
use bivalent_protocols::{AnyProtocol, python};
use bivalent_wire::property::NO_ERRORS;
use bivalent_wire::words::Language;
use bivalent_wire::{FaultBudget, RoundResult, SearchTarget, describe_latency, say};

impl Driver<'_> {
    /// Runs the first simulation, which is all that tests the clocks of a program that reads them.
    pub(super) fn delay_round(&self, language: Language) -> RoundResult {
        if !self.system_model().reads_clocks {
            return self.simulate_program(DelayEffort::Brief, language);
        }

        let mut result = self.simulate_program(DelayEffort::Thorough, language);
        if result.stuck.is_none() {
            result.besides = self.describe_delay_limits(language);
        }
        result
    }

    /// Says how slow the messages of a thorough simulation are; empty if none is slow.
    pub fn describe_delay_limits(&self, language: Language) -> String {
        if self.system_model().timing == Timing::OnTime {
            return String::new();
        }
        let longest = describe_latency(MAX_SIMULATED_DELAY_MS, language);
        say!(
            language,
            "Simulated runs delay messages only in their first {DISTURBED_STEPS} steps, by at most {longest}.",
            "模拟运行只在前 {DISTURBED_STEPS} 步延迟消息，最长延迟 {longest}。"
        )
    }

    pub(super) fn simulate_program(&self, effort: DelayEffort, language: Language) -> RoundResult {
        let (runs, steps) = match self.system_model().reads_clocks {
            true => DELAYED_RUNS_WITH_CLOCKS,
            false => DELAYED_RUNS,
        };

        // A program with buttons may rightly wait for one, and an earlier fault may explain any wait.
        let has_buttons = !self.buttons().is_empty();
        let has_begun = !self.start().engine().is_quiescent();
        let may_await_button = has_buttons && !(has_begun && checks_liveness(self.start()));
        let is_undisturbed = !self.has_past_faults();
        let options = DelayOptions {
            runs,
            steps,
            requires_goals: (is_undisturbed || self.owes_goals_after_faults()) && !may_await_button,
            requires_goals_despite_faults: true,
            requires_locks: is_undisturbed && !has_buttons,
            effort,
            faults: DeclaredFaults::of(self.start()),
        };
        self.simulate_delays(self.start(), options, language)
    }

    /// True if only its clock keeps the model checker from judging a program's goals after the faults
    /// that precede the start.
    fn owes_goals_after_faults(&self) -> bool {
        let (model, all) = (self.system_model(), self.start().engine().configuration());
        // The simulation restarts only the processes that it has crashed itself.
        let awaits_restart = model.crashes.is_none_or(|it| it.recovers)
            && all.process_ids().any(|p| all.state_of(p).status.is_down());

        let has_reliable_links = model.loss == Some(false);
        model.reads_clocks && has_reliable_links && !awaits_restart && self.keeps_assumptions(true)
    }

    /// Simulates the solution of a task with slow messages. It must keep the `required` properties,
    /// and the safety properties that its program defines. One that reads its clock also gets the
    /// thorough simulation, within the task's `faults`, because no timer reveals its deadlines.
    ///
    /// The other built-in properties do not count. A commit protocol may abort after a timeout, for
    /// example, although no process has proposed that.
    pub fn simulate_solution(
        &self,
        required: &[&str],
        faults: FaultBudget,
        language: Language,
    ) -> RoundResult {
        let scripts = python::scripts(self.start().engine());
        let properties = scripts.first().map_or(&[][..], |it| &it.program().properties[..]);
        let counts = |name: &str| {
            let is_own = properties.iter().any(|it| *it.name == *name && it.operator.is_safety());
            is_own || name == NO_ERRORS || required.contains(&name)
        };
        let monitors = self.start().monitors().iter().filter(|it| counts(it.name()));
        let start = self.start().with_monitors(monitors.cloned().collect());

        let (runs, steps) = DELAYED_RUNS_OF_TASK;
        let options = DelayOptions {
            runs,
            steps,
            requires_goals: !self.has_past_faults(),
            // After a fault, a program with buttons may rightly wait for one.
            requires_goals_despite_faults: self.buttons().is_empty(),
            requires_locks: false,
            effort: DelayEffort::Task,
            faults: DeclaredFaults::of(&start).within(faults),
        };
        let mut result = self.simulate_delays(&start, options, language);

        if result.finding.is_none() && self.system_model().reads_clocks {
            let (runs, steps) = DELAYED_RUNS_WITH_CLOCKS;
            let options = DelayOptions { runs, steps, effort: DelayEffort::Thorough, ..options };
            let thorough = self.simulate_delays(&start, options, language);
            result.finding = thorough.finding;
            result.configurations += thorough.configurations;
            result.unreached.retain(|handler| thorough.unreached.contains(handler));
        }
        self.completed(result, language)
    }

    fn simulate_delays(
        &self,
        start: &RunState<AnyProtocol>,
        options: DelayOptions,
        language: Language,
    ) -> RoundResult {
        let found = DelaySearch::new(start, options).search();
        let explain = |it| self.explain(SearchTarget::Violation, it, language);
        let mut result = RoundResult {
            configurations: found.steps,
            finding: found.counterexample.as_ref().map(explain),
            unreached: self.unreached_handlers(&found.handlers),
            ..RoundResult::default()
        };

        if let Some(deadlock) = found.deadlock {
            enter_deadlock(&mut result, deadlock, language);
        }
        result
    }
}
