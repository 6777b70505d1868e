//! Chooses the steps that the diagram and the grid highlight.

use super::PageState;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::{Focus, LessonSection, ProofFigure, RunView};

/// Returns the view that shows an injected bug better than the algorithm's usual ones, if any.
fn view_of_bug(view: &RunView) -> Option<ViewKind> {
    match view.opens {
        _ if view.broken_rules.is_empty() => None,
        // Only the diagram shows the order of deliveries that exposes the bug.
        (ViewKind::Network, ViewKind::Grid) if !view.timed => Some(ViewKind::Diagram),
        // The argument about quorums assumes that the replicas follow the rules.
        (_, ViewKind::Quorums) => Some(ViewKind::Log),
        _ => None,
    }
}

/// Returns the view of a scenario whose story is not that of one sequence number.
fn view_instead_of_phases(view: &RunView) -> Option<ViewKind> {
    view.script.picture.filter(|_| view.opens.0 == ViewKind::Phases)
}

impl PageState {
    /// Returns the lesson's section, if it has a run of its own.
    fn lesson_section(&self) -> Option<&LessonSection> {
        self.course.open_lesson.as_ref()?.section().filter(|section| section.challenge.is_none())
    }

    /// Returns the static figure of the lesson's section, unless the reader has opened another tab.
    pub fn lesson_figure(&self) -> Option<ProofFigure> {
        self.lesson_section()?.figure.filter(|_| self.layout.chosen.is_empty())
    }

    /// Returns the views that the stops so far have opened, the latest last.
    pub fn suggested_views(&self) -> Vec<ViewKind> {
        let step = self.run_view().map_or(0, |view| view.step);
        let stops = self.script().into_iter().flat_map(|script| &script.stops);
        let reached = stops.filter(|stop| stop.step <= step);
        let first = self.script().and(self.run_view()).into_iter();
        let first = first.flat_map(|it| [view_of_bug(it), view_instead_of_phases(it)]).flatten();
        first.chain(reached.filter_map(|stop| stop.focus.view)).collect()
    }

    /// Returns what the pictures are about: the evidence for the selected verdict, else the key
    /// steps of a counterexample, else the focus of the stop that is shown.
    pub fn focus(&self) -> Focus {
        if let Some(highlight) = self.selection.highlight.as_ref().filter(|it| it.is_expanded) {
            return Focus { view: None, steps: highlight.witness.clone() };
        }
        if let Some((section, view)) = self.lesson_section().zip(self.run_view()) {
            // The steps are those of the lesson's run, so they do not apply after a user action.
            let applies =
                view.step == section.until.unwrap_or(view.target) && !view.script.is_changed;
            return if applies { section.focus.clone() } else { Focus::default() };
        }
        self.script().and(self.run_view()).map_or_default(|view| view.focus())
    }
}
