//! Bounds the size of a view, which is sent to the page and rendered at every step.

use crate::support::variants::is_overlay;
use bivalent::session::{gallery, open};
use bivalent::wire::pack;
use bivalent::words::Language;

/// The maximum size of a view, in bytes.
const MAX_VIEW_BYTES: usize = 256 * 1024;

/// The maximum number of messages that a view lists.
const MAX_LISTED_MESSAGES: usize = 500;

/// Returns links with the maximum number of processes, and the protocol's own numeric parameters at
/// their maximum, minimum and default.
fn largest(protocol: &str) -> Vec<String> {
    let plain = format!("#v1/{protocol}");
    if is_overlay(protocol) {
        return vec![format!("{plain}?n=64&bits=16&upkeep=timed&dup=300")];
    }
    let parameters = open(&plain).expect("a plain link").view(Language::English).parameters;
    let common = ["seed", "loss", "dup", "reorder", "jitter", "storm"];
    let numbers = parameters.iter().filter(|one| one.options.is_empty());
    let own: Vec<_> = numbers
        .filter(|one| !one.text && one.name != "n" && !common.contains(&&*one.name))
        .collect();
    let all = |value: fn(u64, u64) -> u64| -> String {
        own.iter().map(|one| format!("&{}={}", one.name, value(one.low, one.high))).collect()
    };
    let own = [all(|_, high| high), all(|low, _| low), String::new()];
    own.map(|own| format!("{plain}?n=100&dup=300{own}")).into()
}

/// Busy PBFT runs: many concurrent requests, repeated view changes, and as many Byzantine replicas
/// as are tolerated.
const BUSY: [&str; 3] = [
    "#v1/pbft?n=100&clients=10&requests=10000",
    "#v1/pbft?n=100&clients=10&requests=10000&timeout=1&retry=1",
    "#v1/pbft?n=34&clients=3&requests=10000&do=turn.0-1-2-3-4-5-6-7-8-9.equivocate",
];

#[test]
#[ignore = "slow"]
fn view_stays_small_in_the_busiest_runs() {
    let protocols = gallery(Language::English).protocols;
    let links = protocols.iter().flat_map(|protocol| largest(&protocol.name));
    let mut most = 0;
    for link in links.chain(BUSY.map(str::to_owned)) {
        let mut session = open(&link).unwrap_or_else(|error| panic!("{link}: {error}"));
        for step in [300, 3000, 20_000] {
            session.seek(step);
            let view = session.view(Language::English);
            let (size, listed) = (pack(&view).len(), view.messages.len());
            assert!(size < MAX_VIEW_BYTES, "{link}&at={step}: {size} bytes");
            assert_eq!(
                listed,
                MAX_LISTED_MESSAGES.min(view.in_flight as usize),
                "{link}&at={step}"
            );
            most = most.max(view.in_flight);
        }
    }
    assert!(most > 40_000, "only {most} messages were under way");
}

#[test]
#[ignore = "slow"]
fn view_lists_held_messages_and_those_due_first() {
    let mut session = open("#v1/paxos?n=50&proposers=50").expect("a good link");
    session.step(20);
    let view = session.view(Language::English);
    assert!(view.unlisted() > 0);
    let last = view.messages.iter().max_by_key(|message| message.due).expect("some are listed");
    session.act(&format!("hold.{}", last.id)).expect("it is under way");
    for _ in 0..200 {
        let view = session.view(Language::English);
        assert!(view.messages.iter().any(|message| message.id == last.id && message.held));
        session.step(1);
        let event =
            session.events(session.current_step(), session.current_step() + 1, Language::English);
        let arrived = event.events[0].received.as_ref().map(|message| &message.id);
        let was_listed = |id: &String| view.messages.iter().any(|message| message.id == *id);
        assert!(arrived.is_none_or(was_listed), "{arrived:?} was not listed");
    }
}
