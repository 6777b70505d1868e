//! Starts the searches that the Play tab shows.

use super::SessionHandle;
use crate::state::{
    IdentityRc, LayoutAction, OpenQuestion, PageAction, PageState, SearchStart, SideTab,
    current_branch_id,
};
use bivalent_wire::words::Phrase;
use bivalent_wire::{Answer, Command, RunView, phrase};

const HAS_ERRORS: Phrase =
    phrase!("Fix the program's errors before searching.", "请先改正程序中的错误，再搜索。");

/// Starts a search for a counterexample to the open run, or to the program in the editor.
pub fn find_counterexample(session: &SessionHandle) {
    let edit = session.unapplied_program().map(|source| Command::Program { source });
    search_after(session, edit.unwrap_or(Command::Look));
}

/// Executes a command, and searches the run that it leads to.
pub fn search_after(session: &SessionHandle, command: Command) {
    start_search(session, command, None);
}

/// Starts a search from a step that the user has chosen.
pub fn search_from(session: &SessionHandle, step: u32) {
    start_search(session, Command::Look, Some(step));
}

fn start_search(session: &SessionHandle, command: Command, chosen_step: Option<u32>) {
    session.pause();
    if matches!(command, Command::Set { .. }) {
        session.dispatch(PageAction::ResetSelection);
    }
    let searching = session.clone();
    session.send_request_then(command, move |answer| {
        let state = searching.state();
        match answer {
            Answer::View(view) => {
                let task = state.course.open_question.as_ref().and_then(OpenQuestion::task_search);
                let step = chosen_step.or(task.as_ref().map(|task| task.step));
                let step = step.unwrap_or_else(|| default_step(&state, view));
                let view = IdentityRc::new((**view).clone());
                searching.dispatch(LayoutAction::ShowSideTab(SideTab::Play));
                searching.dispatch(LayoutAction::ExpandSide);
                searching.dispatch(PageAction::Search(Some(SearchStart { view, step, task })));
            }
            Answer::Mistakes(_) => {
                searching.report_error(HAS_ERRORS.say(state.language).to_owned())
            }
            _ => {}
        }
    });
}

/// Returns the step of the user's last intervention, or 0. Later steps have played by themselves,
/// and those of a counterexample are not the user's either.
fn default_step(state: &PageState, view: &RunView) -> u32 {
    match &state.found {
        Some((branch, found)) if *branch == current_branch_id(view) => {
            found.last_step - found.steps
        }
        _ => view.script.intervened_at,
    }
}
