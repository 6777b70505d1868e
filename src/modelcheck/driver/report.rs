//! The results of a search as text. [`bivalent_portfolio`] adds the summary of a whole
//! sequence of searches.

use super::Driver;
use crate::explore::{CounterexampleKind, CounterexampleTrace, ModelChecker};
use bivalent_engine::check::{GoalKind, VerdictStatus, verdict_with_lost_disks};
use bivalent_engine::sim::{Action, Event, Process};
use bivalent_protocols::{AnyProcess, AnyProtocol};
use bivalent_session::{Link, OpenRun, event_view, open_at_start};
use bivalent_wire::property::{TERMINATION, is_assumption};
use bivalent_wire::words::{
    Language, first_sentence, join_sentences, property_name, property_names,
};
use bivalent_wire::{Counterexample, FindingKind, SearchTarget, phrase, say};

/// The maximum number of a counterexample's faults that are described individually.
const MAX_DESCRIBED_FAULTS: usize = 3;

impl Driver<'_> {
    /// Describes the properties that are already violated at the current step, and why. A search
    /// ignores them.
    pub fn describe_existing_violations(&self, language: Language) -> Option<String> {
        let run_state = self.start();
        let step = self.run.current_step();
        let all = run_state.monitors().iter();
        let violated: Vec<_> =
            all.filter(|it| it.status(run_state.engine()) == VerdictStatus::Violated).collect();
        let sentences = violated.iter().map(|monitor| {
            let title = property_name(language, monitor.title().say(language));
            let why = verdict_with_lost_disks(monitor.as_ref(), run_state.engine(), language).why;
            let why = self.run.with_names(why);
            say!(
                language,
                "At the start of the search (step {step}), {title} is already violated. {why}",
                "搜索开始时（第 {step} 步），{title}就已不成立。{why}"
            )
        });
        (!violated.is_empty()).then(|| sentences.collect::<Vec<_>>().join(language.gap()))
    }

    /// Lists the liveness properties that are not satisfied at the start.
    pub(super) fn pending_goals(&self, language: Language) -> String {
        let pending = self.start().monitors().iter().filter(|it| {
            it.is_goal_reached() == Some(false) && it.search_traits().goal != GoalKind::Reachable
        });
        property_names(language, pending.map(|it| it.title()))
    }

    /// Explains a counterexample: the violation, the faults it needs, and whether an injected bug causes it.
    pub(super) fn explain(
        &self,
        target: SearchTarget,
        counterexample: &CounterexampleTrace,
        language: Language,
    ) -> Counterexample {
        let steps = counterexample.steps() as u32;
        let mut link = self.run.link();
        let start = link.scenario.at;
        link.scenario.interventions.retain(|one| one.step <= start);
        link.scenario.interventions.extend(counterexample.trace.iter().cloned());
        let replay = |link: Link| {
            let mut run = open_at_start(link).ok()?;
            run.seek(start + steps);
            Some(run)
        };
        let replayed = replay(link.clone());
        // A violated assumption, such as a lost disk, is part of the reason.
        let verdicts = replayed.iter().flat_map(|run| run.verdicts(language));
        let reasons = verdicts.filter(|(name, verdict)| {
            *name == counterexample.property.0
                || is_assumption(name) && verdict.status == VerdictStatus::Impossible
        });
        let is_liveness = !matches!(counterexample.kind, CounterexampleKind::Safety { .. });
        // The verdict of a program's property names the values that keep it from holding.
        let names_values = |status| self.program().is_some() && status == VerdictStatus::Pending;
        let reasons = reasons.filter(|(_, verdict)| !is_liveness || names_values(verdict.status));
        let mut sentences: Vec<_> = reasons.map(|(_, verdict)| verdict.why).collect();

        // The verdict of termination already says that nothing more happens.
        let is_end_told = !sentences.is_empty()
            && counterexample.property.0 == TERMINATION
            && matches!(counterexample.kind, CounterexampleKind::Stuck);
        let ending = self.describe_ending(counterexample, language);
        if !is_end_told {
            sentences.extend(ending.clone());
        }
        let why = sentences.join(language.gap());
        let demonstration_steps = counterexample.demonstration_steps() as u32;
        let (first, last) = (start + 1, start + steps - demonstration_steps);
        let faults =
            replayed.as_ref().map_or_default(|run| describe_faults(run, first, last, language));

        let bugs = link.scenario.settings.injected_bugs(language);
        let is_fixed =
            bugs.iter().all(|bug| link.scenario.set(&bug.parameter, &bug.restored).is_ok());
        let is_safe = |run: Box<OpenRun>| {
            let state = run.machine().state();
            let mut checked = state.statuses().filter(|(name, _)| self.start().promises(name));
            checked.all(|(_, status)| status != VerdictStatus::Violated)
        };
        let is_rule_at_fault = !bugs.is_empty() && is_fixed && replay(link).is_some_and(is_safe);
        let text = describe_counterexample(self.run, target, counterexample, None, language);
        let mut cause = first_sentence(&why).to_owned();
        if is_liveness {
            // The verdict has the values, and the rest of the ending is a detail.
            let ending = ending.unwrap_or_default();
            cause = why.replace(&ending, first_sentence(&ending));
            let has_fault = counterexample.trace.iter().any(|it| is_crash_or_loss(&it.action));
            if has_fault && self.program().is_some() {
                let faults = self.describe_missed_goal(counterexample, language);
                cause = faults + language.gap() + &cause;
            }
        }
        let timing =
            replayed.as_ref().and_then(|run| Driver::new(run, self.assumed).timing_cause());
        let timing_text = timing.map_or_default(|it| it.describe(language));
        Counterexample {
            headline: text.clone(),
            cause: join_sentences(&[&cause, &timing_text], language),
            timing,
            forces_timer: self.forces_timer(&counterexample.trace),
            is_explained: matches!(counterexample.kind, CounterexampleKind::Stall { .. }),
            description: text,
            trace: counterexample.actions_text(),
            steps,
            why,
            faults,
            is_rule_at_fault,
            // The search that confirms a suggestion does not repeat a simulated run.
            suggestions: match counterexample.simulated {
                None => self.suggest_assumptions(counterexample, language),
                Some(_) => Vec::new(),
            },
            loop_steps: match counterexample.kind {
                CounterexampleKind::Loop { steps } => steps as u32,
                _ => 0,
            },
            is_liveness,
            last_step: start + steps,
            property: counterexample.property.0.to_owned(),
            property_title: self.program().map(|_| counterexample.property.1.say(language).into()),
            kind: match counterexample.kind {
                CounterexampleKind::Safety { .. } => FindingKind::Violation,
                CounterexampleKind::Stuck => FindingKind::Stuck,
                CounterexampleKind::Loop { .. } => FindingKind::Loop,
                CounterexampleKind::Stall { .. } => FindingKind::Stall,
            },
            demonstration_steps,
            assumptions: self.describe_assumptions(language),
            ..Counterexample::default()
        }
    }

    /// Explains the last steps of a counterexample, unless it simply ends in the violation.
    pub(super) fn describe_ending(
        &self,
        counterexample: &CounterexampleTrace,
        language: Language,
    ) -> Option<String> {
        let last = self.run.current_step() as usize + counterexample.steps();
        Some(match counterexample.kind {
            CounterexampleKind::Safety { demonstration_steps: 0 } => return None,
            CounterexampleKind::Safety { demonstration_steps } => {
                let first = last + 1 - demonstration_steps;
                say!(
                    language,
                    "The request at step {first} then shows the effect.",
                    "随后，第 {first} 步的请求展示了它的后果。"
                )
            }
            CounterexampleKind::Stuck if counterexample.property.0.starts_with("eventually_") => {
                say!(
                    language,
                    "At step {last} no message is in transit and no timer is pending, so nothing more happens. An `eventually_` property must be true then, even if it was true before. To require an event once, record it in a variable.",
                    "第 {last} 步时既没有在途消息，也没有待触发的定时器，所以不会再发生任何事。`eventually_` 性质即使先前成立过，此时也必须成立。如果只要求某件事发生一次，请用变量把它记下来。"
                )
            }
            CounterexampleKind::Stuck => say!(
                language,
                "At step {last} no message is in transit and no timer is pending, so nothing more happens.",
                "第 {last} 步时既没有在途消息，也没有待触发的定时器，所以不会再发生任何事。"
            ),
            CounterexampleKind::Stall { steps } => say!(
                language,
                "In the last {steps} steps, no message was slow.",
                "最后 {steps} 步里，已经没有消息变慢。"
            ),
            CounterexampleKind::Loop { steps } => {
                let first = last - steps;
                let mut cycle = counterexample.trace.iter().rev().take(steps);
                let chance = match cycle.any(|one| matches!(one.action, Action::Choose(..))) {
                    true => phrase!(
                        ", and no outcome of the random choices leads out",
                        "，而且无论随机选择的结果如何都走不出去"
                    )
                    .say(language),
                    false => "",
                };
                say!(
                    language,
                    "The state at step {last} equals the state at step {first}{chance}. The loop between them is fair: it postpones no message or timer forever.",
                    "第 {last} 步的状态与第 {first} 步相同{chance}。两者之间的循环是公平的：没有消息或定时器被永远推迟。"
                )
            }
        })
    }
}

fn is_crash_or_loss(action: &Action) -> bool {
    use Action::{Crash, CrashDuring, CrashDuringRestart, Drop};
    matches!(action, Crash(_) | CrashDuring(..) | CrashDuringRestart(..) | Drop(_))
}

/// Lists the properties that a search checks.
pub(super) fn property_list(search: &ModelChecker<AnyProtocol>, language: Language) -> String {
    property_names(language, search.property_titles().iter().copied())
}

/// Describes a counterexample, and the lower bound on its length if one is known.
pub(super) fn describe_counterexample(
    run: &OpenRun,
    target: SearchTarget,
    counterexample: &CounterexampleTrace,
    min_steps: Option<u32>,
    language: Language,
) -> String {
    let steps = counterexample.steps();
    let text = match target {
        SearchTarget::Violation => counterexample.describe(language),
        SearchTarget::DecisionOtherThan(value) => {
            let value = run.value_name(value, language);
            say!(
                language,
                "Found: a value other than {value} is decided {steps} steps from here.",
                "找到了：再走 {steps} 步，决定的就不是 {value}。"
            )
        }
    };
    let bound = match min_steps {
        None => return text,
        Some(min) if steps > min as usize => say!(
            language,
            " Within these bounds, at least {min} are needed.",
            "在这些限制内，至少需要 {min} 步。"
        ),
        Some(_) => say!(
            language,
            " Within these bounds, no shorter run exists.",
            "在这些限制内，没有更短的运行。"
        ),
    };
    text + &bound
}

/// Describes the faults, requests and timeouts in the steps `first..=last`. If there are too many,
/// it prefers faults to requests, and requests to timeouts.
fn describe_faults(run: &OpenRun, first: u32, last: u32, language: Language) -> Vec<String> {
    let log = run.log();
    // Faults rank first, then requests, then timeouts and random choices.
    let rank = |step: u32| match log.event(step)? {
        Event::Intervention(action) => Some(u8::from(matches!(**action, Action::Input(..)))),
        Event::Fire { timer, .. } if !AnyProcess::is_routine_timer(*timer) => Some(2),
        Event::Choose { .. } => Some(2),
        _ => None,
    };
    let with_rank = |wanted| (first..=last).rev().filter(move |step| rank(*step) == Some(wanted));
    let mut steps: Vec<u32> = (0..=2).flat_map(with_rank).collect();
    let omitted = steps.len().checked_sub(MAX_DESCRIBED_FAULTS).filter(|count| *count > 1);
    steps.truncate(steps.len() - omitted.unwrap_or_default());
    steps.sort_unstable();
    let rest = omitted.map(|more| {
        say!(language, "The run has {more} more such steps.", "这样的步骤还有 {more} 个。")
    });
    let describe = |step| match log.event(step)? {
        Event::Intervention(action) if matches!(**action, Action::SetSchedule(_)) => Some(say!(
            language,
            "The counterexample needs the clocks to stand still, so it first switches to the timed schedule.",
            "这个反例需要时钟保持不动，所以先把调度方式改为定时。"
        )),
        _ => Some(run.with_names(event_view(log, step, language)?.text)),
    };
    steps.into_iter().filter_map(describe).chain(rest).collect()
}
