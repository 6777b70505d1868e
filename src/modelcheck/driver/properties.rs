//! The result of a search for each property.

use super::Driver;
use super::exhaustive::ExhaustiveSearch;
use super::query::Query;
use crate::explore::{Check, SearchStatus, checks_liveness};
use bivalent_engine::check::{GoalKind, Monitor, VerdictStatus};
use bivalent_engine::run::{Protocol, ProtocolText};
use bivalent_engine::sim::{Action, Recovery};
use bivalent_portfolio::tuning::{MAX_LIVENESS_BYTES, STATES_PER_MEMORY_CHECK};
use bivalent_protocols::{AnyProcess, python};
use bivalent_wire::PropertyResult::{self, Holds, NotChecked, NotProved, Reached, Refuted};
use bivalent_wire::property::is_assumption;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{PropertyRow, phrase, say};

const ALREADY: Phrase = phrase!("It was violated before the search.", "搜索开始前就已被违反。");
const UNSUPPORTED: Phrase = phrase!("This search does not check it.", "这项搜索不检查它。");
const NOT_PROMISED: Phrase = phrase!(
    "The paper does not promise it, so only `explore --property` checks it.",
    "论文并不保证它，所以只有 `explore --property` 才检查它。"
);
const NEEDS_DECLARED_LINKS: Phrase = phrase!(
    "It is checked only if the program declares its links \"reliable\" or \"lossy\", and none is cut.",
    "只有程序把链路声明为 \"reliable\" 或 \"lossy\"、且没有链路被切断时才检查。"
);
const NEEDS_DECLARED_CRASHES: Phrase = phrase!(
    "With lossy links or `now()`, it is checked only if the program also declares its crashes, as in `crashes: assume = 0`.",
    "链路可能丢失消息或程序用到 `now()` 时，程序还要声明崩溃次数才会检查它，例如 `crashes: assume = 0`。"
);
const AWAITS_BUTTONS: Phrase = phrase!(
    "A program with buttons may rightly wait for one.",
    "带按钮的程序可能只是在等待按下按钮。"
);
const SUSPENDED_BY_CRASHES: Phrase = phrase!(
    "It is not evaluated after a crash, because it does not read `p.crashed`.",
    "它没有读取 `p.crashed`，所以发生崩溃后不再求值。"
);
const SUSPENDED_BY_BYZANTINE: Phrase = phrase!(
    "It is not evaluated with a Byzantine process, because it does not read `p.byzantine`.",
    "它没有读取 `p.byzantine`，所以有拜占庭节点时不再求值。"
);
pub(super) const FAIR: Phrase = phrase!(
    "In fair runs with finitely many early timeouts.",
    "前提是运行公平，且过早的超时只发生有限次。"
);
const FULL_MONITOR: Phrase = phrase!("A run has too many messages.", "有一次运行的消息太多。");
const UNREACHED: Phrase =
    phrase!("No run within the bounds reaches it.", "范围内没有任何运行能达到它。");
const DORMANT_BUG: Phrase =
    phrase!("The injected bug needs other settings.", "注入的缺陷需要其他设置才会显现。");
const STATIC_OVERLAY: Phrase = phrase!(
    "No node could join or crash. Add a joining node.",
    "没有节点可以加入或崩溃。请添加一个待加入的节点。"
);
const NO_REQUEST: Phrase =
    phrase!("The exhaustive search made no request.", "穷举搜索没有发出任何请求。");
const NO_EVENT: Phrase = phrase!(
    "No message or timer was handled. Start earlier, or allow timeouts.",
    "没有处理任何消息或定时器。请从更早的步骤开始，或者允许超时。"
);
const NO_HANDLER: Phrase = phrase!(
    "The program has no handler, so nothing happens. Begin with `def on_start():`.",
    "程序没有任何处理函数，所以什么也不会发生。可以从 `def on_start():` 写起。"
);

/// A result, with its reason or condition.
type Conclusion = (PropertyResult, Option<Phrase>);

/// The searches whose results are entered.
#[derive(Clone, Copy)]
pub(super) enum Evidence<'a> {
    None,
    /// A search that has visited every state, with this many button presses per process.
    Exhausted(&'a ExhaustiveSearch, u8),
    /// A random search with this seed.
    Sampled(Query, u64),
}

impl Driver<'_> {
    /// Returns a row for each property of the run. Searches for the goals of reachability properties.
    pub(super) fn property_rows(&self, evidence: Evidence, language: Language) -> Vec<PropertyRow> {
        let monitors = self.run.machine().state().monitors().iter();
        let dormant = self.dormant_bug_warnings(language).join(language.gap());
        let vacuous = self.vacuous_conclusion(evidence);
        let doubt = match evidence {
            Evidence::Exhausted(search, _) => self.describe_doubt(search.query.faults, language),
            _ => None,
        };
        let conclude = |monitor: &dyn Monitor<AnyProcess>| {
            let foregone = self.foregone_conclusion(monitor);
            let conclusion = foregone.unwrap_or_else(|| self.conclude(monitor, evidence));
            (monitor.name(), monitor.title(), conclusion)
        };
        let checked = monitors.filter(|it| !is_assumption(it.name()));
        let conclusions: Vec<_> = checked.map(|it| conclude(it.as_ref())).collect();
        let has_read_clock = self.has_read_clock();

        let row = |(name, title, conclusion): (&str, Phrase, Conclusion)| {
            let capacity = describe_exceeded_capacity(evidence, name, language);
            let (result, note) = match conclusion {
                // The observations add the reason, which goes before those below.
                (Holds, _) | (Refuted, Some(UNREACHED)) if has_read_clock => (NotProved, None),
                (Holds, _) if !dormant.is_empty() => (NotProved, Some(DORMANT_BUG)),
                (Holds, _) if self.is_static_overlay() => (NotChecked, Some(STATIC_OVERLAY)),
                (Holds, _) if capacity.is_some() => (NotProved, Some(FULL_MONITOR)),
                (Holds, _) if doubt.is_some() => (NotProved, None),
                (Holds, _) if let Some(conclusion) = vacuous => conclusion,
                other => other,
            };
            let detail = match note {
                Some(FULL_MONITOR) => capacity.as_deref(),
                Some(DORMANT_BUG) => Some(dormant.as_str()),
                None if result == NotProved => doubt.as_deref(),
                _ => None,
            };
            let sentences: Vec<_> =
                note.map(|it| it.say(language)).into_iter().chain(detail).collect();
            PropertyRow {
                name: name.to_owned(),
                title: title.say(language).to_owned(),
                result,
                note: sentences.join(language.gap()),
            }
        };
        conclusions.into_iter().map(row).collect()
    }

    /// Returns the result of an exhaustive search that gave the algorithm nothing to do.
    fn vacuous_conclusion(&self, evidence: Evidence) -> Option<Conclusion> {
        let Evidence::Exhausted(search, presses) = evidence else { return None };
        if self.compiled_program().is_some_and(|it| it.has_no_handler()) {
            return Some((NotChecked, Some(NO_HANDLER)));
        }
        let makes_requests = presses > 0 && !self.buttons().is_empty();
        if !makes_requests && self.awaits_first_request() {
            return Some((NotProved, Some(NO_REQUEST)));
        }
        let is_empty = match self.program() {
            Some(code) => python::misses_all_handlers(code, &search.checker.reached_handlers()),
            None => {
                search.checker.visited_count() <= 1
                    && self.start().engine().configuration().buffer.is_empty()
                    && !self.ends_at_step_zero()
            }
        };
        is_empty.then_some((NotChecked, Some(NO_EVENT)))
    }

    fn ends_at_step_zero(&self) -> bool {
        self.run.current_step() == 0 && self.start().engine().is_quiescent()
    }

    /// True if the algorithm's work comes from requests, and the run has had none so far.
    fn awaits_first_request(&self) -> bool {
        let mut past = self.past_interventions();
        if self.inputs().is_empty() || past.any(|it| matches!(it.action, Action::Input(..))) {
            return false;
        }
        let (mut has_decided, mut has_proposed) = (false, false);
        for (_, output) in self.run.log().outputs(0) {
            let (decided, proposed) = self.run.protocol().values(output);
            has_decided |= decided.is_some();
            has_proposed |= proposed.is_some();
        }
        if !has_proposed && self.inputs().iter().any(|input| input.name == "propose") {
            return true;
        }
        // The search itself starts an overlay's joins and maintenance.
        let is_idle = self.ends_at_step_zero() && !has_decided && !self.is_overlay();
        is_idle || self.program().is_some() || !self.needed_requests().is_empty()
    }

    /// True for an overlay whose membership the search cannot change.
    fn is_static_overlay(&self) -> bool {
        let scenario = self.run.scenario();
        let space = self.run.protocol().id_space(scenario.processes, &scenario.settings);
        space.is_some_and(|space| space.members == scenario.processes) && !self.may_crash()
    }

    /// Returns the result of a property about which an exhaustive search can prove nothing.
    fn foregone_conclusion(&self, monitor: &dyn Monitor<AnyProcess>) -> Option<Conclusion> {
        let (engine, model, traits) =
            (self.start().engine(), self.system_model(), monitor.search_traits());
        let all = engine.configuration();
        let is_permanent = |p| engine.crash_semantics_of(p).recovery == Recovery::Never;
        let may_stop = self.may_crash()
            && (model.crashes.is_some_and(|it| !it.recovers)
                || all.process_ids().any(is_permanent));
        let is_down = all.process_ids().any(|p| all.state_of(p).status.is_down());
        let is_liveness = monitor.is_goal_reached().is_some() && traits.goal != GoalKind::Reachable;
        let reason = if traits.is_on_request && self.assumed.property.is_none() {
            NOT_PROMISED
        } else if monitor.status(engine) == VerdictStatus::Violated {
            return Some((Refuted, Some(ALREADY)));
        } else if self.start().monitors().iter().all(|it| it.name() != monitor.name()) {
            return Some((NotChecked, None));
        } else if is_liveness && !monitor.must_hold_eventually() {
            if self.buttons().is_empty() { UNSUPPORTED } else { AWAITS_BUTTONS }
        } else if is_liveness && let Some(reason) = self.why_goals_are_unchecked() {
            // The grader refuses a solution that follows advice to change a declaration.
            if self.assumed.is_task { UNSUPPORTED } else { reason }
        } else if !is_liveness && monitor.is_violated() != Some(false) {
            UNSUPPORTED
        } else if traits.is_suspended_by_crashes && (may_stop || is_down) {
            SUSPENDED_BY_CRASHES
        } else if traits.is_suspended_by_byzantine && model.byzantine > 0 {
            SUSPENDED_BY_BYZANTINE
        } else {
            return None;
        };
        Some((NotChecked, Some(reason)))
    }

    /// Returns the reason why no search checks the goals, if none does.
    pub(super) fn why_goals_are_unchecked(&self) -> Option<Phrase> {
        let model = self.system_model();
        if checks_liveness(self.start()) {
            None
        } else if model.loss.is_none() || self.has_cuts() || self.program().is_none() {
            Some(NEEDS_DECLARED_LINKS)
        } else if !self.buttons().is_empty() {
            Some(AWAITS_BUTTONS)
        } else {
            model.crashes.is_none().then_some(NEEDS_DECLARED_CRASHES)
        }
    }

    fn conclude(&self, monitor: &dyn Monitor<AnyProcess>, evidence: Evidence) -> Conclusion {
        if monitor.search_traits().goal == GoalKind::Reachable {
            return match self.is_reachable(monitor, evidence) {
                Some(true) => (Reached, None),
                Some(false) => (Refuted, Some(UNREACHED)),
                None => (NotProved, None),
            };
        }
        match evidence {
            Evidence::None | Evidence::Sampled(..) => (NotProved, None),
            Evidence::Exhausted(..) if !monitor.must_hold_eventually() => (Holds, None),
            // The checks of progress prove the goals that this search has left out.
            Evidence::Exhausted(..) if !checks_liveness(self.start()) => (NotProved, None),
            Evidence::Exhausted(search, _) => match search.checker.liveness() {
                Check::Proved => (Holds, Some(FAIR)),
                Check::Refuted(_) => (Refuted, None),
                Check::GaveUp(obstacle) => (NotProved, Some(obstacle.phrase())),
            },
        }
    }

    /// Repeats a search with the goal of a monitor as its target. Returns `None` if that is inconclusive.
    fn is_reachable(&self, monitor: &dyn Monitor<AnyProcess>, evidence: Evidence) -> Option<bool> {
        let goal = Some(monitor.name());
        match evidence {
            _ if monitor.is_goal_reached() == Some(true) => Some(true),
            Evidence::None => None,
            Evidence::Sampled(query, seed) => {
                let (_, result) = self.random_search(Query { goal, ..query }, seed).ok()?;
                result.counterexample.flatten().map(|_| true)
            }
            Evidence::Exhausted(done, presses) => {
                let search = self.new_search(Query { goal, ..done.query }, false).ok()?;
                let max_bytes = done.spare_bytes.min(MAX_LIVENESS_BYTES);
                let search = search.with_button_presses(self.buttons(), presses);
                let mut search = search.with_memory_limit(max_bytes);
                while search.total_bytes() < max_bytes && !search.progress().is_halted {
                    match search.advance(STATES_PER_MEMORY_CHECK) {
                        SearchStatus::InProgress => {}
                        status => return Some(status != SearchStatus::Exhausted),
                    }
                }
                None
            }
        }
    }
}

/// Says how many messages a property's monitor has checked, if it has had to ignore further ones.
fn describe_exceeded_capacity(
    evidence: Evidence,
    property: &str,
    language: Language,
) -> Option<String> {
    let Evidence::Exhausted(search, _) = evidence else { return None };
    let count = search.checker.exceeded_capacity(property)?;
    Some(say!(language, "Only the first {count} were checked.", "只检查了前 {count} 条。"))
}
