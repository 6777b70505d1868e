//! Computes how a run ends if the user does nothing more, so that a quiz author can check the
//! answers.

use crate::{Document, recent_events};
use bivalent_wire::link::fragment::LinkEncoding;
use bivalent_wire::say;
use bivalent_wire::words::{Language, LocalizedError, join_sentences};
use bivalent_wire::{PropertyStatus, RunOutcomeView, RunView};
use std::collections::BTreeSet;

/// The maximum number of steps for which the run continues.
const MAX_STEPS_AHEAD: u32 = 1000;

/// Simulates a copy of the open run to step `until`, or to its end, and returns the decisions and
/// property verdicts. Empty for overlay networks and histories.
///
/// # Errors
/// Returns an error if the document's own scenario link does not open.
pub fn outcome(
    opened: &Document,
    until: Option<u32>,
    language: Language,
) -> Result<RunOutcomeView, String> {
    let mut copy =
        Document::open(&opened.link(LinkEncoding::Readable)).map_err(|it| it.explain(language))?;
    let Document::Run(run) = &mut copy else { return Ok(RunOutcomeView::default()) };
    let at = run.current_step();
    let end = at.saturating_add(MAX_STEPS_AHEAD);
    run.seek(until.unwrap_or(end).clamp(at, end));
    let view = run.view_without_outcome(language);
    let ending = run.outcomes().ending(language).unwrap_or_default();
    let events = recent_events(run, u32::MAX, language);
    let first = events.iter().find(|event| event.decided.is_some()).and_then(|event| event.process);
    let values: BTreeSet<u32> = view.processes.iter().filter_map(|it| it.decided).collect();
    let decided = values.first().filter(|_| values.len() == 1).map(|value| view.value_name(*value));
    Ok(RunOutcomeView {
        step: view.step,
        description: describe(ending, &view, language),
        decided,
        first: first.map(|p| view.name(p)),
    })
}

/// Lists the verdicts after the run's ending.
fn describe(ending: String, view: &RunView, language: Language) -> String {
    view.properties.iter().fold(ending, |text, PropertyStatus { title, verdict_title, .. }| {
        let verdict = say!(language, "{title}: {verdict_title}.", "{title}：{verdict_title}。");
        join_sentences(&[&text, &verdict], language)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn outcome_is_computed_without_advancing_the_run() {
        let mut opened =
            Document::open("#v1/ben-or?n=3&values=same&at=2").expect("the link is good");
        let RunOutcomeView { step, decided, description: text, .. } =
            outcome(&opened, None, Language::English).expect("it is a run");
        assert!(step > 10 && decided.as_deref() == Some("1"), "{step} {text}");
        let run = opened.run(Language::English).expect("it is a run");
        assert_eq!(run.current_step(), 2);
    }
}
