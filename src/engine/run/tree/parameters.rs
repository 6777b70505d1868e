//! Restarts a run with other values of its parameters.

use super::{BranchCause, RunError, RunTree, without_refused};
use crate::run::identifiers::IdSpace;
use crate::run::protocol::Protocol;
use crate::run::scenario::ScenarioError;
use crate::run::time_machine::TimeMachine;
use bivalent_wire::ShownClocks;

impl<P: Protocol> RunTree<P> {
    /// Restarts the run in a new branch with another value of a parameter. User actions that become
    /// impossible are removed. The choice of displayed clocks is an exception: it changes in all
    /// branches, without a restart.
    ///
    /// # Errors
    ///
    /// Returns an error that lists the allowed values, and changes nothing, if the value is
    /// invalid.
    pub fn set_parameter(&mut self, parameter: &str, value: &str) -> Result<(), RunError> {
        self.set_parameters(&[], parameter, value)
    }

    /// Sets the parameters in `others`, and then one like [`Self::set_parameter`], in one branch.
    ///
    /// # Errors
    ///
    /// Returns an error, and changes nothing, if a value is invalid.
    pub fn set_parameters(
        &mut self,
        others: &[(&str, &str)],
        parameter: &str,
        value: &str,
    ) -> Result<(), RunError> {
        let mut scenario = self.current_branch().scenario.clone();
        for (name, value) in others {
            scenario.set(name, value)?;
        }
        scenario.set(parameter, value)?;
        if parameter == ShownClocks::FIELD {
            let changes_monitors =
                scenario.clocks.hybrid != self.current_branch().scenario.clocks.hybrid;
            // Timestamps are derived from the run, so the setting applies to every branch.
            self.branches.iter_mut().for_each(|branch| branch.scenario.clocks = scenario.clocks);
            if changes_monitors {
                let step = self.machine.step();
                self.save_known_steps();
                self.machine = self.current_branch().replay(self.protocol().clone())?;
                self.machine.seek(step);
            }
            return Ok(());
        }
        for (name, value) in self.protocol().implied_settings(parameter, value) {
            scenario.set(name, value)?;
        }
        let given: Vec<&str> = others.iter().map(|other| other.0).chain([parameter]).collect();
        self.protocol().settle(&mut scenario, &given).map_err(ScenarioError::from)?;
        let [old, new] = [&self.current_branch().scenario, &scenario]
            .map(|it| self.protocol().id_space(it.processes, &it.settings));
        // Interventions name nodes by number, so they mean something else on another ring.
        if let Some((old, new)) = old.zip(new)
            && (parameter == IdSpace::IDS.name || new.renames(&old))
        {
            (scenario.name, scenario.interventions) = (None, Vec::new());
            scenario.clear_words();
        }
        scenario.at = 0;
        let scenario = without_refused(self.protocol(), scenario, 0)?;
        let machine = TimeMachine::new(self.protocol().clone(), &scenario)?;
        self.push_undo(self.here());
        self.save_known_steps();
        let departure =
            BranchCause::Set { parameter: parameter.to_owned(), value: value.to_owned() };
        self.branch_off(0, departure, scenario, Vec::new());
        self.machine = machine;
        self.check_invariants();
        Ok(())
    }
}
