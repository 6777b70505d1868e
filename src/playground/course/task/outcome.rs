//! The outcome of a run that continues without interventions, against which an author checks the
//! answers of a quiz.

use crate::{Opened, events_of};
use bivalent_wire::fragment::Form;
use bivalent_wire::say;
use bivalent_wire::words::{Explain, Language, list};
use bivalent_wire::{Lane, Outcome, View};
use std::collections::BTreeSet;

/// The maximum number of steps for which the run continues.
const STEPS: u32 = 1000;

/// Returns the outcome of a copy of the open run at step `until`, or at its end. Empty for overlays
/// and histories.
///
/// # Errors
/// Returns an error if the document's own link does not open.
pub fn outcome(opened: &Opened, until: Option<u32>, language: Language) -> Result<Outcome, String> {
    let mut copy = Opened::open(&opened.link(Form::Readable)).map_err(|it| it.explain(language))?;
    let Opened::Run(run) = &mut copy else { return Ok(Outcome::default()) };
    let at = run.at();
    let end = at.saturating_add(STEPS);
    run.seek(until.unwrap_or(end).clamp(at, end));
    let view = run.view(language);
    let events = events_of(run, u32::MAX, language);
    let first = events.iter().find(|event| event.decided.is_some()).and_then(|event| event.process);
    let values: BTreeSet<u32> = view.processes.iter().filter_map(|it| it.decided).collect();
    let decided = values.first().filter(|_| values.len() == 1).map(|value| named(&view, *value));
    Ok(Outcome {
        step: view.step,
        told: told(&view, language),
        decided,
        first: first.map(|p| view.name(p)),
    })
}

fn named(view: &View, value: u32) -> String {
    view.values.get(value as usize).cloned().unwrap_or_else(|| value.to_string())
}

fn told(view: &View, language: Language) -> String {
    let values: BTreeSet<u32> = view.processes.iter().filter_map(|it| it.decided).collect();
    let decided = values.into_iter().map(|value| {
        let who = view.processes.iter().filter(|it| it.decided == Some(value)).map(|it| &it.name);
        let (who, value) = (list(language, who), named(view, value));
        say!(language, "{who} decided {value}. ", "{who} 决定了 {value}。")
    });
    let lanes = view.lanes.iter().map(|Lane { title, verdict_title, .. }| {
        say!(language, "{title}: {verdict_title}. ", "{title}：{verdict_title}。")
    });
    let told: String = decided.chain(lanes).collect();
    told.trim_end().to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_run_tells_what_comes_of_it_and_stays_where_it_is() {
        let mut opened = Opened::open("#v1/ben-or?n=3&values=same&at=2").expect("the link is good");
        let Outcome { step, decided, told, .. } =
            outcome(&opened, None, Language::English).expect("it is a run");
        assert!(step > 10 && decided.as_deref() == Some("1"), "{step} {told}");
        let run = opened.run(Language::English).expect("it is a run");
        assert_eq!(run.at(), 2);
    }
}
