//! The causes of a program's failure at the current step, found by [experiment](crate::experiment).

use super::Driver;
use crate::experiment::{Experiment, Requirement};
use bivalent_session::OpenRun;
use bivalent_wire::CheckedCause;
use bivalent_wire::words::{Language, join_chinese};

impl Driver<'_> {
    /// Returns up to `wanted` causes, the most telling first. A run has none unless it is a
    /// program's, and has violated a property or ended without reaching a goal.
    pub fn find_causes(&self, wanted: usize, language: Language) -> Vec<CheckedCause> {
        if self.program().is_none() {
            return Vec::new();
        }
        let start = self.start();
        let names = start.monitors().iter().map(|monitor| monitor.name());
        let checked = names.filter(|name| self.narrowed.is_some() || start.promises(name));

        let is_allowed = |run: &OpenRun| Driver::new(run, self.assumed).keeps_assumptions(false);
        let experiment = Requirement::failed_by(self.run.machine().state(), checked.collect())
            .and_then(|failed| Experiment::new(self.past_scenario(), failed, &is_allowed));
        let mut causes = experiment.map_or_default(|it| it.find_causes(wanted, language));

        for CheckedCause { text, question, marks, .. } in &mut causes {
            for text in [text, question].into_iter().chain(marks.iter_mut().map(|it| &mut it.text))
            {
                *text = self.run.with_names(std::mem::take(text));
                if language == Language::Chinese {
                    *text = join_chinese(text);
                }
            }
        }
        causes
    }
}
