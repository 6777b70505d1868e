//! Computes the events that scripts receive when the view changes.

use bivalent_wire::{PropertyStatus, RunView, VerdictStatus};

/// A change in the run that is reported to scripts on the page.
#[derive(Clone, Debug, PartialEq)]
pub enum ScriptEvent<'a> {
    /// The current step changed, or it was reached by a different execution.
    Step,
    /// A property's verdict changed.
    Verdict {
        /// The property with its new verdict.
        property: &'a PropertyStatus,
        was: VerdictStatus,
    },
    /// A process decided a value.
    Decided { process: u32, value: u32 },
}

/// Returns the script events for the changes from `before` to `after`. Without `before`, reports
/// the current step and all decisions so far.
pub fn script_events<'a>(before: Option<&'a RunView>, after: &'a RunView) -> Vec<ScriptEvent<'a>> {
    let is_same = before.is_some_and(|it| (it.step, &it.digest) == (after.step, &after.digest));
    let step = (!is_same).then_some(ScriptEvent::Step);
    let verdicts = before.into_iter().flat_map(|before| verdicts(before, after));
    step.into_iter().chain(verdicts).chain(decisions(before, after)).collect()
}

fn verdicts<'a>(before: &'a RunView, after: &'a RunView) -> impl Iterator<Item = ScriptEvent<'a>> {
    after.properties.iter().filter_map(|property| {
        let was = before.properties.iter().find(|was| was.name == property.name)?;
        let was = was.verdict;
        (was != property.verdict).then_some(ScriptEvent::Verdict { property, was })
    })
}

fn decisions<'a>(
    before: Option<&'a RunView>,
    after: &'a RunView,
) -> impl Iterator<Item = ScriptEvent<'a>> {
    let known = move |id| before?.processes.iter().find(|process| process.id == id)?.decided;
    after.processes.iter().filter_map(move |process| {
        let value = process.decided.filter(|value| known(process.id) != Some(*value))?;
        Some(ScriptEvent::Decided { process: process.id, value })
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use bivalent_wire::ProcessView;

    fn view(step: u32, verdict: VerdictStatus, decided: [Option<u32>; 2]) -> RunView {
        let property =
            PropertyStatus { name: "termination".to_owned(), verdict, ..PropertyStatus::default() };
        let process = |(id, decided)| ProcessView { id, decided, ..ProcessView::default() };
        let processes = (0..).zip(decided).map(process).collect();
        RunView { step, properties: vec![property], processes, ..RunView::default() }
    }

    #[test]
    fn each_decision_and_verdict_change_is_emitted_once() {
        let run = [
            view(0, VerdictStatus::Pending, [None, None]),
            view(1, VerdictStatus::Pending, [Some(7), None]),
            view(2, VerdictStatus::Holds, [Some(7), Some(7)]),
            view(3, VerdictStatus::Holds, [Some(7), Some(7)]),
        ];
        let mut decided = Vec::new();
        let mut verdicts = Vec::new();
        let mut steps = 0;
        for [before, after] in run.array_windows() {
            for item in script_events(Some(before), after) {
                match item {
                    ScriptEvent::Step => steps += 1,
                    ScriptEvent::Decided { process, value } => decided.push((process, value)),
                    ScriptEvent::Verdict { property, was } => {
                        verdicts.push((was, property.verdict))
                    }
                }
            }
        }
        assert_eq!((steps, verdicts), (3, vec![(VerdictStatus::Pending, VerdictStatus::Holds)]));
        assert_eq!(decided, [(0, 7), (1, 7)]);
    }

    #[test]
    fn unchanged_view_emits_no_events() {
        let view = view(9, VerdictStatus::Holds, [Some(7), None]);
        assert_eq!(script_events(Some(&view), &view), []);
    }
}
