//! Compares the outcome of a change to a run with how the original ends.

use super::Outcomes;
use super::analysis::Analysis;
use super::request::Request;
use super::wording::{Wording, takeover};
use crate::run::{Cursor, Run};
use bivalent_engine::check::Value;
use bivalent_engine::run::ProtocolText;
use bivalent_engine::sim::ProcessId;
use bivalent_wire::words::{Clause, Language, join_chinese, list, verbatim};
use bivalent_wire::{OutcomeKind, say};

/// The parts of a run's ending that a reader would call its result. Times are not among them.
#[derive(PartialEq)]
pub struct RunResult {
    is_violated: bool,
    is_waiting: bool,
    decided: Option<Value>,
    leader: Option<ProcessId>,
    /// The nodes that the last lookup visits.
    route: Vec<ProcessId>,
}

impl RunResult {
    fn of(analysis: &Analysis) -> Self {
        let (kind, end) = (analysis.kind, &analysis.trial.cursor);
        let is_served =
            matches!(kind, OutcomeKind::Survived | OutcomeKind::Unchanged | OutcomeKind::TooLate);
        let has_leader = is_served && end.goal.replaces_leaders();
        let lookup = analysis.trial.lookup.iter().filter(|_| is_served);
        let hops = lookup.flat_map(|lookup| &lookup.trace.hops);
        Self {
            is_violated: kind == OutcomeKind::Violated,
            is_waiting: analysis.is_waiting(),
            decided: end.decided_value().filter(|_| is_served && end.goal.purpose.decides_once()),
            leader: analysis.shown.leader().filter(|_| has_leader).map(|leader| leader.process),
            route: hops.map(|(_, to)| ProcessId(*to)).collect(),
        }
    }
}

impl Outcomes<'_> {
    /// Returns the result that the run reaches without further requests.
    pub fn result(self) -> RunResult {
        RunResult::of(&continuation(self.run))
    }

    /// Says how the outcome that the run's reader is told differs from `original`, if it does.
    pub fn difference_from(self, original: &RunResult, language: Language) -> Option<String> {
        // The outcome may assume a request, which alone must not make the difference.
        let continuation = continuation(self.run);
        if RunResult::of(&continuation) == *original {
            return None;
        }

        let analysis = self.analysis()?;
        let result = RunResult::of(&analysis);
        let wording = Wording::new(self, &analysis, language);
        let old_leader = analysis.old_leader.map(|leader| leader.process);
        let is_fine = |result: &RunResult| !result.is_violated && !result.is_waiting;
        let are_both_fine = is_fine(original) && is_fine(&result);
        let replaced = original.decided.filter(|_| self.run.protocol().goal_text().names_value());
        let summary = || wording.clause();
        let clause = match result.leader {
            _ if result == *original => return None,
            _ if !wording.is_fact_at(analysis.step()) => {
                wording.forecast(&Cursor::at(self.run, analysis.step())).headline
            }
            _ if original.is_violated && is_fine(&result) => {
                Clause::new(say!(language, "the violation does not occur", "不再违反性质"))
            }
            _ if !are_both_fine => summary()?,
            Some(leader) if Some(leader) == old_leader => return None,
            Some(leader) => takeover(leader, language),
            None if !result.route.is_empty() => {
                let route = list(language, &result.route);
                Clause::new(say!(language, "the lookup goes through {route}", "查找改走 {route}"))
            }
            None if result.decided.is_none() => return None,
            None if let Some(old) = replaced => {
                let old = verbatim(self.run.value_name(old.0, language));
                // The outcome's own headline may already compare two values. A protocol that decides
                // once gets no request, so its continuation is the same run.
                let decision = Wording::new(self, &continuation, language).clause()?;
                decision.followed_by(&say!(language, " instead of {old}", "，而不是 {old}"))
            }
            None => summary()?,
        };
        Some(self.run.with_names(join_chinese(&clause.title())))
    }
}

/// Analyzes how the run goes on after its last intervention.
pub(super) fn continuation(run: &Run) -> Analysis {
    continuation_after(run, run.last_intervention_step())
}

/// Analyzes how the run goes on after a step that no intervention follows.
pub(super) fn continuation_after(run: &Run, step: u32) -> Analysis {
    let (before, after) = (Cursor::at(run, step.saturating_sub(1)), Cursor::at(run, step));
    let request = Request::passive_after(&before, &after);
    Analysis::of_continuation(after, request)
}
