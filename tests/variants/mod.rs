//! The broken variants of all protocols, and how they are convicted.

use bivalent::session::{Session, open};
use bivalent::widening::Widening;
use bivalent::wire::Sought;
use bivalent::words::Language;

/// Each variant that breaks safety: its protocol, its name, and how many configurations and searches at random it takes
/// at most to find that, counted in one thread.
pub const CONVICTED: &[(&str, &str, u64, u64)] = &[
    ("paxos", "promise-amnesia", 330_000, 18),
    ("paxos", "vote-amnesia", 50_000, 6),
    ("paxos", "late-persist", 62_000, 3),
    ("paxos", "wrong-pick", 30_000, 4),
    ("paxos", "no-raise", 390_000, 29),
    ("paxos", "stale-replies", 67_000, 6),
    ("paxos", "count-twice", 56_000, 5),
    ("paxos", "count-by-value", 720_000, 44),
    ("paxos", "ballot-reuse", 5_000_000, 330),
    ("register", "no-write-back", 33_000, 4),
    ("register", "own-copy", 24_000, 4),
    ("register", "no-wait", 25_000, 4),
    ("register", "shared-number", 43_000, 4),
    ("primary-backup", "own-copy", 1_000, 0),
    ("primary-backup", "last-arrival", 1_000, 0),
    ("ben-or", "always-flips", 250_000, 13),
    ("ben-or", "one-is-enough", 62_000, 3),
    ("ben-or", "plurality", 330_000, 12),
    ("chandra-toueg", "oldest-estimate", 45_000, 4),
    ("chandra-toueg", "no-stamp", 61_000, 4),
    ("chandra-toueg", "ignores-nacks", 33_000, 4),
    ("dls", "forgets-locks", 650_000, 32),
    ("dls", "one-is-enough", 220_000, 5),
    ("dls", "hasty", 1_100_000, 45),
    ("initially-dead", "hasty", 24_000, 4),
    ("initially-dead", "too-few", 5_400, 0),
    ("commit", "unlogged-vote", 16_000, 6),
    ("commit", "impatient", 1_200, 4),
    ("commit", "silence-is-yes", 1_400, 4),
    ("commit", "late-log", 12_000, 6),
    ("raft", "forget-vote", 160_000, 10),
    ("raft", "forget-term", 40_000, 5),
    ("raft", "answer-before-disk", 20_000, 6),
    ("raft", "longest-log-wins", 11_000, 4),
    ("raft", "vote-for-anybody", 1_500, 4),
    ("raft", "commit-unsent", 40_000, 4),
    ("raft", "heartbeat-unchecked", 4_300, 4),
    ("raft", "votes-survive", 18_000, 5),
    ("raft", "vote-forgotten-on-heartbeat", 170_000, 10),
    ("raft", "relabelled-entry", 1_900, 4),
    ("raft", "count-votes", 9_300, 5),
    ("raft", "cut-always", 35_000, 4),
    ("raft", "match-from-now", 6_600, 4),
    ("raft", "read-local", 30_000, 4),
    ("raft", "read-index-early", 29_000, 4),
    ("raft", "run-twice", 28_000, 4),
    ("raft", "snapshot-cuts-tail", 160_000, 11),
    ("raft", "count-old-terms", 240_000, 18),
    ("raft", "ack-whole-log", 740_000, 64),
    ("raft", "lease-after-transfer", 430_000, 29),
    ("raft", "members-too-soon", 1_600_000, 140),
    ("raft", "members-when-applied", 380_000, 32),
    ("raft", "same-name-new-disk", 190_000, 17),
    ("raft", "old-replies-count", 2_200_000, 190),
    ("multi-paxos", "promise-amnesia", 670_000, 32),
    ("multi-paxos", "vote-amnesia", 21_000, 6),
    ("multi-paxos", "ballot-reuse", 37_000, 5),
    ("multi-paxos", "wrong-pick", 20_000, 4),
    ("multi-paxos", "skip-prepare", 14_000, 4),
    ("multi-paxos", "mark-unchecked", 11_000, 4),
    ("multi-paxos", "skip-gaps", 1_000, 4),
    ("multi-paxos", "run-twice", 29_000, 4),
    ("multi-paxos", "no-raise", 26_000_000, 1_800),
    ("mutex", "overtaking", 26_000, 4),
    ("mutex", "own-first", 24_000, 4),
    ("mutex", "no-jump", 37_000, 4),
    ("mutex", "removes-first", 40_000, 4),
    ("mutex", "scheduler", 3_600, 0),
    ("total-order", "hasty", 1_000, 0),
    ("total-order", "own-first", 24_000, 4),
    ("total-order", "overtaking", 24_000, 4),
    ("ring", "passes-all", 2_900, 0),
    ("ring", "twins", 1_000, 0),
    ("pbft", "commit-on-prepared", 36_000, 5),
    ("pbft", "quorum-off-by-one", 160_000, 10),
    ("pbft", "no-water-marks", 120_000, 6),
    ("pbft", "first-reply", 58_000, 6),
    ("pbft", "unchecked-digest", 230_000, 12),
    ("pbft", "stay-in-view", 1_400_000, 72),
    ("pbft", "drop-prepared", 49_000, 3),
    ("pbft", "believe-claims", 1_400_000, 78),
    ("pbft", "no-recompute", 290_000, 19),
    ("pbft", "not-highest-view", 58_000, 3),
    ("pbft", "cheap-reads", 1_200_000, 58),
];

/// A protocol as a visitor has it who chose a broken rule in *Set up*, and nothing else.
pub fn broken(protocol: &str, bug: &str) -> Box<Session> {
    let mut run = open(&format!("#v1/{protocol}")).expect("it opens");
    run.set("bug", bug).expect("there is such a rule");
    run
}

/// Searches with one worker until something is found, or more than so many configurations are visited.
pub fn convict(run: &Session, most: u64) -> Widening {
    let mut search = Widening::new(Sought::Violation, None);
    while search.finding().is_none()
        && search.configurations() <= most
        && let Some((nth, round)) = search.hand_out()
    {
        let searched = run.search(Sought::Violation, round, Language::English);
        search.hear(nth, searched.expect("there is something to judge"));
    }
    search
}
