//! The broken variants of all protocols, and how they are convicted.

use bivalent::session::{Session, open};
use bivalent::widening::Widening;
use bivalent::wire::Sought;
use bivalent::words::Language;

/// Each variant that breaks safety: its protocol, its name, and how many configurations and searches at random it takes
/// at most to find that, counted in one thread.
pub const CONVICTED: &[(&str, &str, u64, u64)] = &[
    ("paxos", "promise-amnesia", 230_000, 34),
    ("paxos", "vote-amnesia", 26_000, 3),
    ("paxos", "late-persist", 30_000, 3),
    ("paxos", "wrong-pick", 26_000, 3),
    ("paxos", "no-raise", 43_000, 6),
    ("paxos", "stale-replies", 170_000, 28),
    ("paxos", "count-twice", 68_000, 14),
    ("paxos", "count-by-value", 150_000, 22),
    ("paxos", "ballot-reuse", 9_600_000, 700),
    ("register", "no-write-back", 26_000, 2),
    ("register", "own-copy", 24_000, 2),
    ("register", "no-wait", 29_000, 3),
    ("register", "shared-number", 28_000, 3),
    ("primary-backup", "own-copy", 1_000, 1),
    ("primary-backup", "last-arrival", 1_000, 1),
    ("ben-or", "always-flips", 280_000, 26),
    ("ben-or", "one-is-enough", 33_000, 4),
    ("ben-or", "plurality", 28_000, 3),
    ("chandra-toueg", "oldest-estimate", 26_000, 3),
    ("chandra-toueg", "no-stamp", 34_000, 4),
    ("chandra-toueg", "ignores-nacks", 25_000, 2),
    ("dls", "forgets-locks", 190_000, 20),
    ("dls", "one-is-enough", 30_000, 3),
    ("dls", "hasty", 240_000, 22),
    ("initially-dead", "hasty", 24_000, 2),
    ("initially-dead", "too-few", 5_400, 1),
    ("commit", "unlogged-vote", 4_700, 3),
    ("commit", "impatient", 4_800, 3),
    ("commit", "silence-is-yes", 1_000, 2),
    ("commit", "late-log", 2_900, 3),
    ("raft", "forget-vote", 220_000, 44),
    ("raft", "forget-term", 51_000, 11),
    ("raft", "answer-before-disk", 4_600, 3),
    ("raft", "longest-log-wins", 1_000, 2),
    ("raft", "vote-for-anybody", 1_000, 2),
    ("raft", "commit-unsent", 1_000, 2),
    ("raft", "heartbeat-unchecked", 1_000, 2),
    ("raft", "votes-survive", 38_000, 10),
    ("raft", "vote-forgotten-on-heartbeat", 300_000, 49),
    ("raft", "relabelled-entry", 1_000, 2),
    ("raft", "count-votes", 56_000, 14),
    ("raft", "cut-always", 4_000, 3),
    ("raft", "match-from-now", 5_900, 3),
    ("raft", "read-local", 30_000, 3),
    ("raft", "read-index-early", 57_000, 6),
    ("raft", "run-twice", 57_000, 6),
    ("raft", "snapshot-cuts-tail", 120_000, 21),
    ("raft", "count-old-terms", 360_000, 64),
    ("raft", "ack-whole-log", 490_000, 90),
    ("raft", "lease-after-transfer", 1_300_000, 98),
    ("raft", "members-too-soon", 1_900_000, 360),
    ("raft", "members-when-applied", 310_000, 53),
    ("raft", "same-name-new-disk", 500_000, 140),
    ("multi-paxos", "promise-amnesia", 560_000, 47),
    ("multi-paxos", "vote-amnesia", 3_200, 3),
    ("multi-paxos", "ballot-reuse", 6_100, 3),
    ("multi-paxos", "wrong-pick", 1_400, 2),
    ("multi-paxos", "skip-prepare", 2_700, 3),
    ("multi-paxos", "mark-unchecked", 1_000, 2),
    ("multi-paxos", "skip-gaps", 1_000, 2),
    ("multi-paxos", "run-twice", 55_000, 6),
    ("multi-paxos", "no-raise", 840_000, 78),
    ("mutex", "overtaking", 26_000, 2),
    ("mutex", "own-first", 24_000, 2),
    ("mutex", "no-jump", 110_000, 15),
    ("mutex", "removes-first", 83_000, 12),
    ("mutex", "scheduler", 3_600, 1),
    ("total-order", "hasty", 1_000, 1),
    ("total-order", "own-first", 24_000, 2),
    ("total-order", "overtaking", 24_000, 2),
    ("ring", "passes-all", 2_900, 1),
    ("ring", "twins", 1_000, 1),
    ("pbft", "commit-on-prepared", 250_000, 33),
    ("pbft", "quorum-off-by-one", 60_000, 9),
    ("pbft", "no-water-marks", 77_000, 10),
    ("pbft", "first-reply", 17_000, 3),
    ("pbft", "unchecked-digest", 1_600_000, 110),
    ("pbft", "stay-in-view", 45_000, 6),
    ("pbft", "drop-prepared", 17_000, 2),
    ("pbft", "believe-claims", 5_000_000, 330),
    ("pbft", "no-recompute", 5_700_000, 380),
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
