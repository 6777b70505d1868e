//! Computes the events that scripts receive when the view changes.

use bivalent_wire::{Lane, Status, View};

/// An event for scripts.
#[derive(Clone, Debug, PartialEq)]
pub enum News<'a> {
    /// The current step changed, or it was reached by a different execution.
    Step,
    /// A property's verdict changed.
    Verdict {
        /// The property with its new verdict.
        lane: &'a Lane,
        was: Status,
    },
    /// A process decided a value.
    Decided { process: u32, value: u32 },
}

/// Returns the events between two views. For the first view, these are the step and all decisions
/// so far.
pub fn news<'a>(before: Option<&'a View>, after: &'a View) -> Vec<News<'a>> {
    let is_same = before.is_some_and(|it| (it.step, &it.digest) == (after.step, &after.digest));
    let step = (!is_same).then_some(News::Step);
    let verdicts = before.into_iter().flat_map(|before| verdicts(before, after));
    step.into_iter().chain(verdicts).chain(decisions(before, after)).collect()
}

fn verdicts<'a>(before: &'a View, after: &'a View) -> impl Iterator<Item = News<'a>> {
    after.lanes.iter().filter_map(|lane| {
        let was = before.lanes.iter().find(|was| was.name == lane.name)?;
        let was = was.verdict;
        (was != lane.verdict).then_some(News::Verdict { lane, was })
    })
}

fn decisions<'a>(before: Option<&'a View>, after: &'a View) -> impl Iterator<Item = News<'a>> {
    let known = move |id| before?.processes.iter().find(|process| process.id == id)?.decided;
    after.processes.iter().filter_map(move |process| {
        let value = process.decided.filter(|value| known(process.id) != Some(*value))?;
        Some(News::Decided { process: process.id, value })
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use bivalent_wire::ProcessView;

    fn view(step: u32, verdict: Status, decided: [Option<u32>; 2]) -> View {
        let lane = Lane { name: "termination".to_owned(), verdict, ..Lane::default() };
        let process = |(id, decided)| ProcessView { id, decided, ..ProcessView::default() };
        let processes = (0..).zip(decided).map(process).collect();
        View { step, lanes: vec![lane], processes, ..View::default() }
    }

    #[test]
    fn a_run_tells_each_decision_and_each_verdict_once() {
        let run = [
            view(0, Status::Pending, [None, None]),
            view(1, Status::Pending, [Some(7), None]),
            view(2, Status::Holds, [Some(7), Some(7)]),
            view(3, Status::Holds, [Some(7), Some(7)]),
        ];
        let (mut decided, mut verdicts, mut steps) = (Vec::new(), Vec::new(), 0);
        for pair in run.windows(2) {
            for item in news(Some(&pair[0]), &pair[1]) {
                match item {
                    News::Step => steps += 1,
                    News::Decided { process, value } => decided.push((process, value)),
                    News::Verdict { lane, was } => verdicts.push((was, lane.verdict)),
                }
            }
        }
        assert_eq!((steps, verdicts), (3, vec![(Status::Pending, Status::Holds)]));
        assert_eq!(decided, [(0, 7), (1, 7)]);
    }

    #[test]
    fn what_is_shown_again_is_no_news() {
        let view = view(9, Status::Holds, [Some(7), None]);
        assert_eq!(news(Some(&view), &view), []);
    }
}
