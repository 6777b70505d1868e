//! The end of a run: the faults stop, and the algorithm must make progress again, unless its
//! [`Guarantee`] says that it need not.

use super::Lemmas;
use super::run::{Failure, Move, Run};
use bivalent_engine::check::VerdictStatus;
use bivalent_engine::run::Guarantee;
use bivalent_engine::sim::{KeyedRng, MessageId, Process};
use std::collections::VecDeque;

/// The steps of a period. A run has stalled if it has not recovered after
/// [`Lemmas::RECOVERY_PERIODS`] of them.
const PERIOD_STEPS: u32 = 500;

/// The number of steps between two checks of the liveness property.
const CHECK_INTERVAL: u32 = 20;

/// Ends the faults, and runs until the algorithm has recovered, for at most this many `periods`.
pub fn check<L: Lemmas>(run: &mut Run<L>, periods: u32) -> Result<(), Failure> {
    run.check_statuses()?;
    let guarantee = run.guarantee();
    if !is_guaranteed(run, &guarantee) {
        return Ok(());
    }

    heal(run, &guarantee)?;
    let mut network = VecDeque::new();
    let mut coins = KeyedRng::new(run.scenario.seed, 0);

    for _ in 0..periods {
        let timers: Vec<_> = run.timers().map(|(p, it)| (p, it.nth)).collect();
        for step in 0..PERIOD_STEPS {
            if step.is_multiple_of(CHECK_INTERVAL) && has_recovered(run, &guarantee) {
                return run.check_statuses();
            }
            take_timely_step(run, &mut network, &mut coins)?;
        }

        // A timeout that has doubled many times can outlast any number of steps, but it does expire.
        let waiting = run.timers().filter(|(p, it)| timers.contains(&(*p, it.nth)));
        if let Some((p, pending)) = waiting.min_by_key(|(_, it)| it.due) {
            run.make(Move::Fire(p, pending.timer))?;
        }

        // Some leaders commit old entries only together with a new one.
        if let Some((verb, _)) = guarantee.requests {
            for leader in run.leaders() {
                run.make(Move::Request(leader, format!("{verb}.1")))?;
            }
        }
    }
    Err(Failure::Stalled(guarantee.property))
}

/// True if the run meets the assumptions of the guarantee.
fn is_guaranteed<L: Lemmas>(run: &Run<L>, guarantee: &Guarantee) -> bool {
    let servers = run.processes(|it| !it.process.is_client());
    let faulty = run.faulty().intersection(servers).intersection(guarantee.servers);
    let has_survivor = guarantee.survivor.is_none_or(|it| !it.among.without(faulty).is_empty());
    let meets_flaw = guarantee.flaw.is_some() && !faulty.is_empty();

    guarantee.tolerates_loss
        && guarantee.unmet.is_none()
        && faulty.len() <= guarantee.max_faulty
        && has_survivor
        && !meets_flaw
}

/// Gives Byzantine processes a behaviour that the guarantee covers, and loses all messages in
/// flight. The algorithm must then find out by itself what is missing.
fn heal<L: Lemmas>(run: &mut Run<L>, guarantee: &Guarantee) -> Result<(), Failure> {
    let moves = run.moves.len();
    for p in run.processes(|it| it.byzantine.is_some()).iter() {
        run.make(Move::TurnByzantine(p, guarantee.behaviours[0]))?;
    }

    let in_flight: Vec<_> = run.all().buffer.iter().map(|(_, envelope)| envelope.id).collect();
    in_flight.into_iter().try_for_each(|id| run.drop_message(id))?;
    run.outbox.clear();
    run.stop_clock()?;
    run.before_recovery = (moves, run.actions.len());
    Ok(())
}

fn has_recovered<L: Lemmas>(run: &Run<L>, guarantee: &Guarantee) -> bool {
    let mut monitors = run.state.monitors().iter();
    let monitor = monitors.find(|it| it.name() == guarantee.property).expect("it is monitored");
    let waiting = run.processes(|it| L::is_waiting(&it.process)).without(run.faulty());
    waiting.is_empty() && monitor.status(run.state.engine()) == VerdictStatus::Holds
}

/// Takes the next step, if there is any, on a network that delivers in order and at once.
fn take_timely_step<L: Lemmas>(
    run: &mut Run<L>,
    network: &mut VecDeque<MessageId>,
    coins: &mut KeyedRng,
) -> Result<(), Failure> {
    network.extend(run.outbox.drain(..));
    if let Some((p, options)) = run.pending_choice() {
        return run.make(Move::Choose(p, coins.below(options)));
    }

    if let Some(id) = network.pop_front() {
        return run.make(Move::Deliver(run.message(id)));
    }
    let earliest = run.timers().min_by_key(|(_, it)| it.due);
    earliest.map_or(Ok(()), |(p, pending)| run.make(Move::Fire(p, pending.timer)))
}
