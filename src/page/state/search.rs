//! The starting point of a search for a counterexample.

use super::TaskSearch;
use bivalent_wire::{IdentityRc, RunView};

/// The run and the step from which a search starts.
#[derive(Clone, PartialEq)]
pub struct SearchStart {
    /// The run as it was shown when the search began, which may be at another step.
    pub view: IdentityRc<RunView>,
    pub step: u32,
    /// The programming task that sets the bounds, if one is open.
    pub task: Option<TaskSearch>,
}

impl SearchStart {
    /// Starts at the step that `view` shows.
    pub fn at(view: IdentityRc<RunView>) -> Self {
        Self { step: view.step, view, task: None }
    }

    /// True if `view` has the program and the parameters that are searched.
    pub(super) fn applies_to(&self, view: &RunView) -> bool {
        fn values(view: &RunView) -> impl Iterator<Item = &String> {
            let parameters = view.parameters.iter().map(|parameter| &parameter.value);
            parameters.chain(view.program.iter().map(|program| &program.source))
        }
        values(&self.view).eq(values(view))
    }
}
