//! The actions that end the standing faults of a run.

use bivalent_engine::sim::{Action, Engine, LinkQuality, ProcessStatus, RecoveredState, Time};
use bivalent_protocols::AnyProcess;

/// Returns the actions that make all links reliable and fast, and release all messages.
pub fn network_repairs(engine: &Engine<AnyProcess>) -> Vec<Action> {
    let (network, reliable) = (engine.network(), LinkQuality::default());
    let qualities = network.links.iter().map(|(link, quality)| (Some(*link), *quality));
    let lossy =
        qualities.chain([(None, network.quality)]).filter(|(_, quality)| *quality != reliable);
    let delays = network.link_extra_latency.iter().map(|(link, delay)| (Some(*link), *delay));
    let slow = delays.chain([(None, network.extra_latency)]).filter(|(_, delay)| delay.0 > 0);
    let held =
        engine.configuration().buffer.iter().filter(|(key, _)| engine.delivery_state(*key).held);
    (lossy.map(|(link, _)| Action::SetLink(link, reliable)))
        .chain(slow.map(|(link, _)| Action::Slow(link, Time(0))))
        .chain(network.lags.keys().map(|p| Action::Lag(*p, Time(0))))
        .chain(held.map(|(_, envelope)| Action::Release(envelope.id)))
        .collect()
}

/// Returns the actions that end partitions and pauses, and restart processes with `disk`.
pub fn process_repairs(engine: &Engine<AnyProcess>, disk: Option<RecoveredState>) -> Vec<Action> {
    let all = engine.configuration();
    let heal = (!engine.network().cuts.is_empty()).then_some(Action::HealAll);
    let revive = all.process_ids().filter_map(|p| match all.state_of(p).status {
        ProcessStatus::Paused => Some(Action::Resume(p)),
        ProcessStatus::Crashed => Some(Action::Recover(p, disk)),
        _ => None,
    });
    heal.into_iter().chain(revive).collect()
}
