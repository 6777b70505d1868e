//! Chooses the views for the kind of document that is open.

use super::workbench_layout::WorkbenchLayout;
use crate::components::bug_buttons;
use crate::context::PageContext;
use crate::history::HistoryEditor;
use crate::overlay::OverlayPage;
use crate::state::{Document, PageState};
use yew::prelude::*;

/// Renders the open document: a simulation run, an overlay network or a history of operations.
pub fn document(page: &PageContext, state: &PageState) -> Html {
    let course = &state.course;
    // Each section of a lesson starts without a selection.
    let section =
        course.open_lesson.as_ref().map(|reading| format!("{}/{}", reading.id, reading.section));
    match &state.document {
        Some(Document::Overlay(overlay)) => html! {
            <OverlayPage key={section.unwrap_or_default()} theme={state.theme} overlay={overlay.clone()}
                reading={course.open_lesson.clone()} is_on_card={state.has_lesson_layout()} layout={state.layout.clone()}
                bugs={bug_buttons(page, state, &overlay.view.broken_rules)} />
        },
        Some(Document::History(view)) => html! {
            <div class="places lab-places">
                <HistoryEditor view={view.clone()} waits={course.has_unanswered_question() || course.awaits_prediction()} />
            </div>
        },
        Some(Document::Run(_)) | None => html! { <WorkbenchLayout state={state.clone()} /> },
    }
}
