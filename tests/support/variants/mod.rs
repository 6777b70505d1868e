//! The injected bugs of all protocols, and the budget within which the search must find each.

use bivalent::protocols::AnyProtocol;
use bivalent::run::{ParameterKind, Protocol, Scenario};
use bivalent::session::{Link, Session, open, open_at_start, plain_link};
use bivalent::wire::SearchTarget;
use bivalent::wire::overlays::overlay::OVERLAY_NAMES;
use bivalent::words::Language;
use bivalent_portfolio::SearchPortfolio;

/// The states within which one worker must find an injected bug.
const MAX_STATES: u64 = 2_000_000;

/// The bugs that need more: (protocol, bug, maximum states).
pub const DEEP_BUGS: &[(&str, &str, u64)] = &[
    ("paxos", "ballot-reuse", 3_600_000),
    ("raft", "old-replies-count", 2_800_000),
    ("multi-paxos", "no-raise", 2_800_000),
    ("pbft", "believe-claims", 2_800_000),
];

/// The bugs that exhaustive and random rounds cannot find. Simulated rounds find most (`liveness.rs`).
/// `tools/bench/counterexamples.mjs` reads this list.
pub const UNSEARCHABLE_BUGS: &[(&str, &[&str])] = &[
    ("ben-or", &["no-coin"]),
    ("dls", &["keeps-locks"]),
    ("pbft", &["no-join", "timer-reset", "no-null", "no-forward-timer"]),
    ("lamport", &["no-jump", "no-tick"]),
    ("physical-clocks", &["silent"]),
    ("raft", &["timer-by-any-request", "prevote-deaf", "snapshot-keeps-conflict"]),
    ("multi-paxos", &["leave-gaps"]),
    ("memory", &["no-parity"]),
    // In its scenario, the bug lets a crash break an assumption, and a search keeps to them.
    ("chord", &["lazy-list"]),
    // Its scenario needs three crashes, and a search tries two.
    ("one-hop", &["leader-anywhere"]),
    // These violate correct delivery in the initial state, so there is nothing to search for.
    ("pastry", &["leaf-set-on-a-line", "no-rare-case"]),
];

/// Every injected bug in the registry: (protocol, bug).
pub fn injected_bugs() -> Vec<(&'static str, &'static str)> {
    let mut bugs = Vec::new();
    for protocol in AnyProtocol::ALL {
        let about = protocol.info();
        for parameter in about.parameters {
            // The first option is the correct algorithm.
            if let ParameterKind::Variant([_, options @ ..]) = parameter.kind {
                bugs.extend(options.iter().map(|(bug, _)| (about.name, *bug)));
            }
        }
    }
    bugs
}

/// The injected bugs that the search must find: (protocol, bug).
pub fn searchable_bugs() -> Vec<(&'static str, &'static str)> {
    let mut bugs = injected_bugs();
    bugs.retain(|(protocol, bug)| {
        !UNSEARCHABLE_BUGS.iter().any(|(name, listed)| name == protocol && listed.contains(bug))
    });
    bugs
}

/// The states within which one worker must find this bug.
pub fn max_states(protocol: &str, bug: &str) -> u64 {
    let deep = DEEP_BUGS.iter().find(|entry| (entry.0, entry.1) == (protocol, bug));
    deep.map_or(MAX_STATES, |entry| entry.2)
}

/// True for a protocol whose processes have identifiers, and whose links need `n`.
pub fn is_overlay(protocol: &str) -> bool {
    OVERLAY_NAMES.contains(&protocol)
}

/// Returns the link to a run with these fields. An overlay gets periodic maintenance, because it
/// would otherwise take no steps.
pub fn run_link(protocol: &str, fields: &str) -> String {
    match is_overlay(protocol) {
        true => format!("{}&upkeep=timed&{fields}", plain_link(protocol)),
        false => format!("#v1/{protocol}?{fields}"),
    }
}

/// Opens a protocol with its default settings and an injected bug, as *Set up* does. An overlay gets the
/// nodes of the bug's scenario, because most of its bugs need a node that joins.
pub fn open_with_bug(protocol: &str, bug: &str) -> Box<Session> {
    if let Some(overlay) = AnyProtocol::from_name(protocol).filter(|_| is_overlay(protocol)) {
        let mut all = overlay.scenarios().into_iter().map(|it| it.scenario);
        let found = all.find(|it| it.settings.bug_settings().iter().any(|(_, it)| it == bug));
        let found = found.expect("the bug has a scenario");
        let scenario = Scenario { name: None, interventions: Vec::new(), at: 0, ..found };
        return open_at_start(Link { scenario, checks: Vec::new() }).expect("it opens");
    }
    let mut run = open(&format!("#v1/{protocol}")).expect("the protocol exists");
    run.set("bug", bug).expect("the bug exists");
    run
}

/// Runs the portfolio on one worker until it finds a counterexample or exceeds `max_states`.
pub fn run_portfolio(run: &Session, max_states: u64) -> SearchPortfolio {
    let mut portfolio = SearchPortfolio::new(SearchTarget::Violation, None);
    while portfolio.counterexample().is_none()
        && portfolio.visited_state_count() <= max_states
        && let Some((index, round)) = portfolio.assign_next_search()
    {
        let result = run.search(SearchTarget::Violation, round, Language::English);
        portfolio.record_result(index, result.expect("the protocol has a property to check"));
    }
    portfolio
}
