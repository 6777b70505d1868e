//! Chooses the picture that holds the evidence for a story's stop, where only one has room.

use bivalent_wire::presentation::ViewKind;
use bivalent_wire::{OutcomeKind, RunView, Stop, StopKind, Story};

/// Returns the one of `views` to show at the run's step, or `None` if the reader has changed the run.
pub fn evidence(views: &[ViewKind], story: &Story, run: &RunView) -> Option<ViewKind> {
    let first = *views.first().filter(|_| !run.script.is_changed)?;

    let has_entries = || {
        let mut cells = run.log.iter().flat_map(|log| &log.rows).flat_map(|row| &row.cells);
        cells.any(|cell| cell.what.is_some())
    };
    let outcome = story.outcome.as_ref().map(|outcome| outcome.kind);
    let is_stuck = matches!(outcome, Some(OutcomeKind::Blocked | OutcomeKind::Stalled));
    let proves_result = |view: &ViewKind| match view {
        // A table does not show the crash or the partition that keeps a run from its goal.
        ViewKind::Grid => !is_stuck,
        ViewKind::Log => !is_stuck && has_entries(),
        // The diagram of a replicated log is too long to show its end at a glance.
        ViewKind::Diagram => run.log.is_none(),
        // A route shows one lookup, whereas the network has every key.
        ViewKind::Route | ViewKind::Program | ViewKind::Network => false,
        _ => true,
    };
    let network = views.iter().copied().find(|view| *view == ViewKind::Network);
    let of_result = views.iter().copied().rfind(proves_result).or(network).unwrap_or(first);

    // The chapters of a log are mostly elections, and the network shows both votes and entries.
    let shows_chapters =
        |view: &ViewKind| matches!(view, ViewKind::Grid | ViewKind::Phases | ViewKind::Diagram);
    let of_chapter = views.iter().copied().rfind(shows_chapters).unwrap_or(first);

    let is_move = |stop: &Stop| run.screen.acted.iter().any(|action| action.step == stop.step);
    let wish = |stop: &Stop| match stop.kind {
        _ if stop.chapter.is_some() => of_chapter,
        StopKind::Event if !is_move(stop) && Story::has_actions(run) => of_result,
        _ => first,
    };
    let earlier = story.stops.iter().filter(|stop| stop.step < story.poster);
    let mut wishes: Vec<_> = earlier.map(|stop| (stop.step, wish(stop))).collect();

    // A run that has not begun has nothing to prove.
    wishes.push((story.poster.max(1), of_result));

    Some(steady_view(first, &wishes, run.step))
}

/// Returns the view of the latest wish up to `step`. It skips a wish that the next one would undo,
/// so that the picture never changes for a single stop.
fn steady_view(first: ViewKind, wishes: &[(u32, ViewKind)], step: u32) -> ViewKind {
    let mut shown = first;
    for (index, (_, view)) in wishes.iter().enumerate().take_while(|(_, (at, _))| *at <= step) {
        let is_undone = wishes.get(index + 1).is_some_and(|(_, next)| *next == shown);
        if !is_undone {
            shown = *view;
        }
    }
    shown
}

#[cfg(test)]
mod tests {
    use super::*;
    use ViewKind::{Grid, Network};

    #[test]
    fn picture_never_changes_for_a_single_stop() {
        const STOPS: u32 = 6;
        for bits in 0..1 << STOPS {
            let wish = |step: u32| if bits >> (step - 1) & 1 == 1 { Grid } else { Network };
            let wishes: Vec<_> = (1..=STOPS).map(|step| (step, wish(step))).collect();
            let shown = |step| steady_view(Network, &wishes, step);

            assert_eq!((shown(0), shown(STOPS)), (Network, wish(STOPS)), "{wishes:?}");
            for step in 1..STOPS {
                let is_alone = shown(step) != shown(step - 1) && shown(step) != shown(step + 1);
                assert!(!is_alone, "{wishes:?}");
                assert!(wish(step) != wish(step + 1) || shown(step) == wish(step), "{wishes:?}");
            }
        }
    }
}
