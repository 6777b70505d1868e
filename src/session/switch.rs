//! Finds where a rule matters: the steps that use it, the step at which a run without it differs,
//! and the failures that it prevents.

use crate::actions::TIMELY;
use crate::describe::{event_view, rules_at_current_step};
use crate::recent::Latest;
use crate::run::{Comparison, Failure, FirstDifference, RestoredRule, Run, built_in_of};
use bivalent_engine::check::VerdictStatus;
use bivalent_engine::run::{Protocol, RunError, RunTree, Scenario, TimeMachine};
use bivalent_engine::sim::{Action, TimerId};
use bivalent_protocols::AnyProtocol;
use bivalent_wire::navigation::rules::Settings;
use bivalent_wire::words::Language;

/// The number of steps that are searched for a use of a rule, or for a difference.
const HORIZON: u32 = 1000;

/// The number of steps by which a restored rule may postpone a failure that it does not prevent.
const FAILURE_DELAY: u32 = 200;

type Machine = TimeMachine<AnyProtocol>;

/// The result of replaying a failure with the rules restored, after its branch and that failure.
pub(crate) type Blame = Latest<(u32, Failure), Option<bool>>;

/// Restarts a run in one new branch with other settings, which restore a rule if `is_on`.
pub(crate) fn switch_rule(
    run: &mut Run,
    settings: &[(String, String)],
    is_on: bool,
) -> Result<(), RunError> {
    if is_on {
        restore(run, settings, !run.has_own_action(), false)
    } else {
        set_all(&mut run.tree, settings)
    }
}

/// Like [`switch_rule`], but leaves nothing behind that only a bug or a script has needed.
pub(crate) fn switch_rule_in_free_play(
    run: &mut Run,
    settings: &[(String, String)],
    is_on: bool,
) -> Result<(), RunError> {
    let has_moves = run.has_own_action();
    let violation = run.failure(VerdictStatus::Violated);

    // Moves and a failure can only be replayed with the settings under which they happened.
    let is_replay = has_moves || (is_on && violation.is_some_and(|it| it.step > 0));
    let reset = if is_replay { Settings::new() } else { reset_of_implied(run, settings) };
    if !is_on || !reset.is_empty() {
        return set_all(&mut run.tree, &[&reset, settings].concat());
    }

    // A search may have continued the user's moves.
    let is_found = violation.is_some()
        && !run.has_acted()
        && (run.performed().is_none() || run.has_scripted_order());
    restore(run, settings, !has_moves || is_found, run.has_asynchronous_script())
}

/// Returns the opening's values of the parameters that came with a bug which `settings` replace.
fn reset_of_implied(run: &Run, settings: &[(String, String)]) -> Settings {
    let Some(opening) = run.original_opening() else { return Settings::new() };
    let original = |name: &str| match name {
        "n" => Some(opening.processes.to_string()),
        _ => opening.settings.all_values().find(|it| it.0.name == name).map(|it| it.1),
    };

    let mut bugs = run.scenario().settings.bug_settings();
    bugs.retain(|(parameter, _)| settings.iter().any(|(name, _)| name == parameter));
    bugs.iter()
        .flat_map(|(parameter, bug)| run.protocol().implied_settings(parameter, bug))
        .filter_map(|(name, _)| Some(((*name).to_owned(), original(name)?)))
        .collect()
}

/// Restarts the run with a rule restored, and compares the two. With `ends_asynchrony`, messages
/// become timely once the moves are over and the rule has mattered.
fn restore(
    run: &mut Run,
    settings: &[(String, String)],
    is_scripted: bool,
    ends_asynchrony: bool,
) -> Result<(), RunError> {
    if settings.is_empty() {
        return Ok(());
    }

    let (protocol, before) = (*run.protocol(), Scenario { at: 0, ..run.scenario().clone() });
    let monitors = run.machine().state().monitors();
    let violation = run.failure(VerdictStatus::Violated);
    let violation = violation.map(|it| (monitors[it.property].name(), run.current_step()));

    let mut copy = RunTree::new(protocol, before.clone(), Vec::new())?;
    set_all(&mut copy, settings)?;
    let mut scenario = copy.current_branch().scenario.clone();

    let difference = align(protocol, &mut scenario, &before)?;

    if ends_asynchrony && scenario.interventions.iter().all(|it| it.action != TIMELY) {
        let last_move = scenario.last_intervention_step();
        let end = last_move.max(difference.as_ref().map_or(0, |it| it.step));
        scenario.intervene(end + 1, TIMELY);
    }
    if scenario == copy.current_branch().scenario {
        set_all(&mut run.tree, settings)?;
    } else {
        run.tree.branch_to(scenario, copy.current_branch().cause.clone(), 0)?;
    }

    let changed = before.settings.non_default_values();
    let restored = changed.filter(|(name, _)| settings.iter().any(|(set, _)| set == name));
    let rule = difference.as_ref().map(|it| RestoredRule { difference: it.step, violation });
    run.comparison = Some(Comparison {
        branch: run.branch_id(),
        settings: restored.map(|(name, value)| (name.to_owned(), value)).collect(),
        difference,
        rule: rule.filter(|_| is_scripted),
        is_scripted,
    });
    Ok(())
}

/// Returns whether the reported failure also happens with the rules restored. Returns `None` if
/// no rule is off, or if nothing has failed within the horizon.
pub(crate) fn fails_with_rule(run: &Run, blame: &Blame) -> Option<bool> {
    let violation = run.failure(VerdictStatus::Violated);
    let failure = violation.or_else(|| run.failure(VerdictStatus::Impossible))?;
    if failure.step > HORIZON {
        return None;
    }

    blame.get_or((run.branch_id(), failure), || recurs_with_rule(run, failure))
}

/// Replays the moves that led to a failure with the rules restored, and returns whether the
/// same property fails.
fn recurs_with_rule(run: &Run, failure: Failure) -> Option<bool> {
    let settings = restoring_settings(run);
    if settings.is_empty() {
        return None;
    }

    let mut scenario = Scenario { at: 0, ..run.scenario().clone() };
    scenario.interventions.retain(|intervention| intervention.step <= failure.step);
    let mut replay = RunTree::new(*run.protocol(), scenario, Vec::new()).ok()?;
    set_all(&mut replay, &settings).ok()?;
    replay.current_run_mut().seek(failure.step + FAILURE_DELAY);

    let property = run.machine().state().monitors()[failure.property].name();
    let mut timelines = replay.current_run().verdict_timelines();
    let (_, timeline) = timelines.find(|(name, _)| *name == property)?;
    Some(timeline.iter().any(|(_, verdict)| verdict.is_failure()))
}

/// Returns the settings that remove the injected bugs, or else switch the clauses on.
pub(crate) fn restoring_settings(run: &Run) -> Settings {
    let scenario = run.scenario();
    let bugs = scenario.settings.injected_bugs(Language::English);
    // A bug's scenario may also fix the timing, which must stay for the runs to be comparable.
    if !bugs.is_empty() {
        return bugs.into_iter().map(|bug| (bug.parameter, bug.restored)).collect();
    }

    let off = run.protocol().setting_switches().iter().filter(|it| it.is_off(scenario));
    off.flat_map(|switch| switch.off_settings(scenario.processes))
        .filter_map(|(name, _)| Some((name.to_owned(), scenario.settings.default_value(name)?)))
        .collect()
}

/// Goes to the next step that uses a rule, or else to the first. Returns false if there is none.
pub fn seek_rule(run: &mut Run, key: &str) -> bool {
    // A copy is searched, so that the steps beyond the use do not become part of the run.
    let Ok(mut copy) = TimeMachine::new(*run.protocol(), run.scenario()) else {
        return false;
    };
    let now = run.current_step();

    let next = find_use(&mut copy, key, now + 1, now + HORIZON);
    let found = next.or_else(|| find_use(&mut copy, key, 0, now.min(HORIZON)));
    found.inspect(|step| run.seek(*step)).is_some()
}

/// Restarts a run with these settings, in one new branch.
fn set_all(tree: &mut RunTree<AnyProtocol>, settings: &[(String, String)]) -> Result<(), RunError> {
    let pairs: Vec<_> = settings.iter().map(|(name, value)| (&**name, &**value)).collect();
    let Some(((parameter, value), others)) = pairs.split_last() else { return Ok(()) };
    tree.set_parameters(others, parameter, value)
}

/// Returns the first step from `first` to `last` that uses a rule.
fn find_use(run: &mut Machine, key: &str, first: u32, last: u32) -> Option<u32> {
    run.seek(first);
    let mut has_step = run.step() == first;
    while has_step && run.step() <= last {
        if rules_at_current_step(run).contains(&key) {
            return Some(run.step());
        }
        has_step = run.advance();
    }
    None
}

/// Returns the step from which an unchanged built-in scenario asks to be compared, or else 0.
fn compare_from(protocol: &AnyProtocol, scenario: &Scenario) -> u32 {
    let built_in = built_in_of(protocol, scenario);
    let unchanged = built_in.filter(|it| it.scenario.parts_from(scenario).is_none());
    unchanged.map_or(0, |it| it.compare_from)
}

/// Returns the first difference of a run `with` a rule from the same run `without` it.
///
/// A script names timers by number, and a rule may set one more without any visible effect. The
/// script of `with` is then changed to fire the same timers up to the difference. Its later order of
/// events is dropped, because it would fire arbitrary ones.
fn align(
    protocol: AnyProtocol,
    with: &mut Scenario,
    without: &Scenario,
) -> Result<Option<FirstDifference>, RunError> {
    let start = compare_from(&protocol, without);
    let mut is_renumbered = false;
    loop {
        let mut ours = TimeMachine::new(protocol, with)?;
        let mut theirs = TimeMachine::new(protocol, without)?;
        let Some(difference) = first_difference(&mut ours, &mut theirs, start) else {
            return Ok(None);
        };

        let step = difference.step;
        let same = same_timer(&ours, &theirs, without, step).map(Action::Fire);
        let is_fired = |fire: &Action| {
            with.interventions.iter().any(|it| it.step == step && it.action == *fire)
        };
        if let Some(fire) = same.filter(|fire| !is_fired(fire)) {
            // The new settings have removed the steps that the wrong timer made impossible.
            if !is_renumbered {
                with.interventions.clone_from(&without.interventions);
            }
            with.intervene(step, fire);
            is_renumbered = true;
            continue;
        }

        if is_renumbered {
            with.interventions.retain(|it| it.step <= step || !it.action.is_scheduling());
        }
        return Ok(Some(difference));
    }
}

/// Returns the timer of `ours` that corresponds to the one which the script of `theirs` fires at `step`.
fn same_timer(ours: &Machine, theirs: &Machine, script: &Scenario, step: u32) -> Option<TimerId> {
    let planned = script.interventions.iter().find(|it| it.step == step)?;
    let Action::Fire(TimerId { process, nth }) = planned.action else { return None };

    let [ours, theirs] = [ours, theirs].map(|run| run.engine_at(step - 1));
    let fired = theirs.configuration().get(process)?.timers.iter().find(|it| it.nth == nth)?;
    let same =
        ours.configuration().get(process)?.timers.iter().find(|it| it.timer == fired.timer)?;
    Some(TimerId { process, nth: same.nth })
}

/// Returns the first step, from `start` on, at which two runs have different event lines. If `with`
/// ends earlier than the other, that is its last step.
fn first_difference(
    with: &mut Machine,
    without: &mut Machine,
    start: u32,
) -> Option<FirstDifference> {
    for step in 1..=HORIZON {
        let goes_on = [with.advance(), without.advance()];
        if goes_on == [false, false] {
            return None;
        }
        if step < start {
            continue;
        }

        // A message that never reaches a process may differ, but shows nothing of a rule.
        let has_reaction = |run: &Machine| run.log().reactions(step).next().is_some();
        if !has_reaction(with) && !has_reaction(without) {
            continue;
        }

        let line = |run: &Machine, language| {
            event_view(run.log(), step, language).map_or_default(|event| event.text)
        };
        let english = line(without, Language::English);
        if line(with, Language::English) != english {
            let chinese = line(without, Language::Chinese);
            return Some(FirstDifference { step: with.step(), english, chinese });
        }
    }
    None
}
