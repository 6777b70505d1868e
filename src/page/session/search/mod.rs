//! Starts and stops the search for a counterexample, and opens what it finds.

mod grade;
mod pool;

pub use grade::NOT_SOLVED;

use super::SessionHandle;
use crate::platform::media;
use crate::state::{
    IdentityRc, LayoutAction, OpenQuestion, PageAction, SearchGoal, SearchRequest, SearchState,
    SearchStatus, current_branch_id,
};
use bivalent_portfolio::series::SearchSeries;
use bivalent_wire::intervention::parse_continuation;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::Phrase;
use bivalent_wire::{Answer, Command, FaultBudget, RunView, phrase};
use bivalent_wire::{ShownFinding, SystemKind};

const HAS_ERRORS: Phrase =
    phrase!("Fix the program's errors before searching.", "请先改正程序中的错误，再搜索。");
const OFF: Phrase =
    phrase!("The search is off while you solve this task.", "做这道题时，搜索功能是关闭的。");

/// The time limits of a search, and of *Search longer*.
const FIRST_SECONDS: u32 = 10;
const LONGER_SECONDS: u32 = 60;

/// The user's choices for a search.
#[derive(Clone, Copy, Default)]
pub struct SearchOptions {
    pub goal: SearchGoal,
    /// The first step; by default that of the user's last intervention.
    pub step: Option<u32>,
    pub limits: Option<FaultBudget>,
}

/// Starts a search for a counterexample to the open run, or to the program in the editor.
pub fn find_counterexample(session: &SessionHandle) {
    let edit = session.unapplied_program().map(|source| Command::Program { source });
    search_after(session, edit.unwrap_or(Command::View));
}

/// Executes a command, and searches the run that it leads to.
pub fn search_after(session: &SessionHandle, command: Command) {
    start_search(session, command, SearchOptions::default());
}

pub fn search_with(session: &SessionHandle, options: SearchOptions) {
    start_search(session, Command::View, options);
}

fn start_search(session: &SessionHandle, command: Command, options: SearchOptions) {
    let state = session.state();
    // A counterexample would replace the run, which a lesson's challenge needs.
    let is_off = state.section_challenge().is_some()
        || state.course.open_question.as_ref().is_some_and(OpenQuestion::forbids_search);
    if is_off {
        return session.report(OFF);
    }
    session.pause();
    if matches!(command, Command::Set { .. }) {
        session.dispatch(PageAction::ResetSelection);
    }
    session.send_request_then(command, move |session, answer| match answer {
        Answer::View(view) => search_view(session, view, options),
        Answer::Diagnostics(_) => session.report(HAS_ERRORS),
        _ => {}
    });
}

fn search_view(session: &SessionHandle, view: &RunView, options: SearchOptions) {
    let SearchOptions { goal, step, limits } = options;
    let state = session.state();
    let task = state.course.open_question.as_ref().and_then(OpenQuestion::task_search);
    // The steps of a counterexample are not the user's interventions.
    let is_same_branch =
        state.run_view().is_some_and(|shown| current_branch_id(shown) == current_branch_id(view));
    let found = state.current_counterexample().filter(|_| is_same_branch);
    let last_own = found.map_or(view.script.intervened_at, |found| found.last_step - found.steps);
    let step = step.or(task.as_ref().map(|task| task.step)).unwrap_or(last_own);
    session.dispatch(LayoutAction::Close);
    let view = IdentityRc::new(view.clone());
    start(session, SearchRequest { view, step, goal, limits, task, seconds: FIRST_SECONDS }, None);
}

/// Starts a search, or continues its `series`. That of a task begins only once the task is solved.
fn start(session: &SessionHandle, request: SearchRequest, series: Option<SearchSeries>) {
    match request.task.clone() {
        Some(task) if series.is_none() => grade::start(session, request, task.link),
        _ => pool::start(session, request, series),
    }
}

/// Stops the search, and keeps its results so far.
pub fn stop_search(session: &SessionHandle) {
    let search = session.state().search.clone();
    let stopped = search.map(|search| SearchState { status: SearchStatus::Stopped, ..search });
    session.dispatch(PageAction::Search(stopped));
}

/// Continues a search that has stopped or failed.
pub fn resume_search(session: &SessionHandle) {
    let Some(search) = session.state().search.clone() else { return };
    let seconds = if search.has_ended() { LONGER_SECONDS } else { search.request.seconds };
    let request = SearchRequest { seconds, ..(*search.request).clone() };
    session.pause();
    start(session, request, search.series.as_deref().cloned());
}

/// Opens a counterexample as a new branch. `is_own` is true if it continues the user's run.
fn show_finding(
    session: &SessionHandle,
    search: SearchState,
    ShownFinding { finding, link }: ShownFinding,
    is_own: bool,
) {
    let (start, end) = (if is_own { search.request.step } else { 0 }, finding.last_step);
    session.pause();
    if is_own {
        session.leave_challenge();
        session.send_request(Command::Seek { step: start });
    }
    let command = match is_own {
        // A run that has already ended without progress needs no further action.
        true if finding.steps == 0 => Command::View,
        true => Command::Act { act: finding.trace.clone() },
        false => Command::Fork { link },
    };
    let is_played = session.state().shows_card();
    session.send_request_then(command, move |session, answer| {
        if session.state().search.as_ref().is_none_or(|open| open.request != search.request) {
            return;
        }
        session.dispatch(PageAction::ResetSelection);
        let Answer::View(view) = answer else { return };
        let finding = IdentityRc::new(finding);
        let status = SearchStatus::Shown { branch: current_branch_id(view), finding };
        session.dispatch(PageAction::Search(Some(SearchState { status, ..search })));
        if !is_played {
            show_pictures(session, view);
        }
    });

    if is_played && start < end && !media::prefers_reduced_motion() {
        session.replay(start, end);
    }
}

/// Opens the workbench's views that show a whole counterexample.
fn show_pictures(session: &SessionHandle, view: &RunView) {
    let has_own_picture =
        view.overlay.is_some() || view.log.as_ref().is_some_and(|log| log.is_list);
    let picture = if has_own_picture { ViewKind::Network } else { ViewKind::Diagram };
    session.dispatch(LayoutAction::ShowPanel(picture));
    // The key steps refer to the program's lines, so the editor keeps a pane that the two share.
    if view.program.is_some() && !media::is_narrow_layout() {
        session.dispatch(LayoutAction::ShowPanel(ViewKind::Program));
    }
}

/// Plays the run in which the search has seen no progress.
pub fn watch_stuck_run(session: &SessionHandle) {
    let series = session.state().search.as_ref().and_then(|search| search.series.clone());
    let Some(series) = series else { return };
    let (system, search) = series.reported();
    let Some(act) = search.stuck_trace().map(str::to_owned) else { return };
    let end = parse_continuation(&act)
        .map_or(system.step + act.split(';').count() as u32, |(_, end)| end);
    session.dispatch(PageAction::ResetSelection);
    session.leave_challenge();
    session.send_request(match system.kind {
        SystemKind::Own => Command::Seek { step: system.step },
        _ => Command::Fork { link: system.link.clone() },
    });
    session.send_request(Command::Act { act });
    session.replay(system.step, end);
}
