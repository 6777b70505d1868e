//! The outcome of a prepared run whose rule has been restored.

use super::analysis::Analysis;
use super::difference::continuation_after;
use crate::run::{Cursor, RestoredRule, Run};
use bivalent_engine::run::Purpose;
use bivalent_wire::property::as_noun;
use bivalent_wire::words::{Language, join_chinese, join_sentences};
use bivalent_wire::{Outcome, OutcomeKind, say};

/// Analyzes how the run goes on once the rule has mattered.
pub(super) fn analyze_restored(run: &Run, rule: RestoredRule) -> Analysis {
    let analysis = continuation_after(run, rule.difference.max(run.last_intervention_step()));
    match rule.violation {
        // An earlier ending would not show that the violation fails to appear.
        Some((_, step)) if is_idle_overlay(&analysis) && analysis.shown.step() < step => {
            continuation_after(run, Cursor::at(run, step).step())
        }
        _ => analysis,
    }
}

/// Begins an outcome with the property that the rule has saved, if there is one.
pub(super) fn word_restored(
    rule: RestoredRule,
    outcome: &mut Outcome,
    analysis: &Analysis,
    language: Language,
) {
    let Some((name, _)) = rule.violation else { return };
    let now = &analysis.shown;
    let Some(monitor) = now.state.monitor(name) else { return };
    if analysis.kind == OutcomeKind::Violated || !now.violated().is_empty() {
        return;
    }

    if is_idle_overlay(analysis) {
        outcome.reason = monitor.verdict(now.engine(), language).why;
    } else if awaits_command(analysis) {
        outcome.kind = OutcomeKind::Safe;
        outcome.reason = monitor.verdict(now.engine(), language).why;
    } else if analysis.kind != OutcomeKind::Safe {
        // The headline of a safe run would only repeat the new one.
        outcome.reason = join_sentences(&[&outcome.headline, &outcome.reason], language);
    }

    let title = as_noun(name, monitor.title().say(language), language);
    outcome.headline = join_chinese(&say!(
        language,
        "With the rule, there is no violation of {title}.",
        "恢复规则后，没有违反{title}。"
    ));
}

/// True for a log that has a leader, but commits nothing. Entries of earlier terms wait for a new
/// command, which a replay does not send.
fn awaits_command(analysis: &Analysis) -> bool {
    let end = &analysis.trial.cursor;
    let has_leader = end.goal.purpose == Purpose::Log && end.leader().is_some();
    has_leader && analysis.kind == OutcomeKind::Stalled
}

/// True for an overlay without a lookup, which has no result to wait for.
fn is_idle_overlay(analysis: &Analysis) -> bool {
    analysis.shown.goal.purpose == Purpose::Lookup && analysis.trial.lookup.is_none()
}
