//! Compares a run with the one that its link opens.

use bivalent::session::Session;
use bivalent::wire::RunView;
use bivalent::words::Language::English;

/// Returns the view without what only the step at which a link opens tells before the outcome: a
/// conclusion, and that a goal is stuck.
pub fn view_without_early_result(session: &mut Session) -> RunView {
    let mut view = session.view(English);
    let Some(outcome) = &view.outcome else { return view };

    view.conclusion = None;
    if !outcome.is_shown_at(view.step) {
        view.lanes = session.view_without_outcome(English).lanes;
    }
    view
}
