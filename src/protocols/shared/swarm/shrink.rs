//! Shrinks a failed run, so that a person can follow its link.

use super::run::{Failure, MessageOf, Move, MoveOf, Run};
use super::{Lemmas, recovery};
use bivalent_engine::run::{ProtocolText, Scenario};
use bivalent_engine::sim::Envelope;

/// The periods of recovery after which a candidate seems to have stalled. Waiting for all of them
/// would take minutes.
const QUICK_PERIODS: u32 = 2;

/// Returns a shorter run that fails in the same way, or else the given one.
pub fn shrink<L: Lemmas>(run: Run<L>, failure: Failure) -> Run<L> {
    let scenario = &run.scenario;
    let still_failing = |moves: &[_]| {
        let replayed = replay::<L>(scenario, moves, QUICK_PERIODS, failure)?;
        Some(replayed.causes(failure).to_vec())
    };
    let moves = remove_blocks(run.causes(failure).to_vec(), still_failing);
    replay(scenario, &moves, L::RECOVERY_PERIODS, failure).unwrap_or(run)
}

/// Removes ever smaller blocks of moves. `still_failing` returns the moves of a candidate that were
/// needed, or `None` if it passes.
fn remove_blocks<M: Clone>(
    mut moves: Vec<M>,
    still_failing: impl Fn(&[M]) -> Option<Vec<M>>,
) -> Vec<M> {
    loop {
        let length = moves.len();
        let mut size = length.div_ceil(2);
        while size > 0 {
            let mut end = moves.len();
            while end > 0 {
                let start = end.saturating_sub(size);
                moves = still_failing(&[&moves[..start], &moves[end..]].concat()).unwrap_or(moves);
                end = start.min(moves.len());
            }
            size = if size <= 4 { size - 1 } else { size / 2 };
        }

        if moves.len() == length {
            return moves;
        }
    }
}

/// Makes those of the moves that are still possible. Returns the run if it ends in `failure`.
fn replay<L: Lemmas>(
    scenario: &Scenario,
    moves: &[MoveOf<L>],
    periods: u32,
    failure: Failure,
) -> Option<Run<L>> {
    let mut run = Run::<L>::new(scenario.clone());
    let mut play = || {
        run.start()?;
        for one in moves {
            if let Some(one) = adapt(&run, one) {
                run.make(one)?;
            }
        }
        match failure {
            Failure::Stalled(_) => recovery::check(&mut run, periods),
            _ => run.check_statuses(),
        }
    };
    (play() == Err(failure) && !run.is_excused(failure)).then_some(run)
}

/// Returns the move that corresponds to one of another run, if there is any.
fn adapt<L: Lemmas>(run: &Run<L>, one: &MoveOf<L>) -> Option<MoveOf<L>> {
    Some(match one {
        Move::Deliver(it) => Move::Deliver(most_similar(run, it)?),
        Move::Duplicate(it) => Move::Duplicate(most_similar(run, it)?),
        Move::Forge(it, field, value) => Move::Forge(most_similar(run, it)?, field, *value),
        _ => one.clone(),
    })
}

/// Returns a message in flight of the same kind on the same link: an equal one if possible, and
/// otherwise the latest. Removing an election, for example, changes the terms of all later messages.
fn most_similar<L: Lemmas>(
    run: &Run<L>,
    wanted: &Envelope<MessageOf<L>>,
) -> Option<Envelope<MessageOf<L>>> {
    let protocol = run.state.protocol();
    let key = |it: &Envelope<MessageOf<L>>| (it.id.from, it.to, protocol.kind_of(&it.message));

    let alike = run.all().buffer.iter().map(|(_, it)| it).filter(|it| key(it) == key(wanted));
    alike.max_by_key(|it| (it.message == wanted.message, it.id)).cloned()
}
