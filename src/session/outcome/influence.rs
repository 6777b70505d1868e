//! Reads from the log which processes an answer depends on.

use bivalent_engine::run::LogReader;
use bivalent_engine::sim::{Event, ProcessId, ProcessSet};
use bivalent_protocols::AnyProtocol;

type Log<'a> = LogReader<'a, AnyProtocol>;

/// A message that its receiver did not ignore.
struct Delivery {
    from: ProcessId,
    to: ProcessId,
    sent: u32,
}

fn delivery(log: Log<'_>, step: u32) -> Option<Delivery> {
    let Event::Deliver { to, origin, .. } = log.step_record(step)?.event else { return None };
    let (from, _) = log.reactions(step).next()?.received()?;
    Some(Delivery { from, to, sent: log.step_of_effect(origin) })
}

/// Returns the processes in the causal past of `events`, which are (process, step) pairs. Only
/// deliveries after step `since` count. The events cannot have waited for any other process.
pub(super) fn contributors(log: Log<'_>, events: &[(ProcessId, u32)], since: u32) -> ProcessSet {
    // The latest step of each process that lies in the causal past.
    let mut latest = vec![None; log.process_count() as usize];
    for &(p, step) in events {
        latest[p.0 as usize] = latest[p.0 as usize].max(Some(step));
    }

    let last = events.iter().map(|(_, step)| *step).max().unwrap_or(0);
    for step in (since + 1..=last).rev() {
        let Some(Delivery { from, to, sent }) = delivery(log, step) else { continue };
        if latest[to.0 as usize] >= Some(step) {
            latest[from.0 as usize] = latest[from.0 as usize].max(Some(sent));
        }
    }
    (0..).zip(latest).filter_map(|(p, step)| step.map(|_| ProcessId(p))).collect()
}

/// Returns the senders of the chain of messages that ends at `step`, each sent on receipt of the
/// one before. The event at `step` has waited for all of them.
pub(super) fn awaited(log: Log<'_>, mut step: u32, since: u32) -> ProcessSet {
    let mut senders = ProcessSet::default();
    while step > since
        && let Some(Delivery { from, to, sent }) = delivery(log, step)
    {
        if from != to {
            senders.insert(from);
        }
        step = sent;
    }
    senders
}
