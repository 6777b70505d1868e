//! A small protocol in Rust: one round of leader election by majority vote, as in one term of Raft.
//!
//! Two candidates ask everyone for a vote. A process votes once, and a candidate with a majority
//! becomes leader. Any two majorities intersect, so there is at most one leader, provided that a
//! vote survives a crash. The model checker tries the protocol with and without stable storage.
//!
//! Run it with `cargo run --example election`.

use bivalent::check::{Monitor, always_monitor, mutual_exclusion_violators};
use bivalent::explore::{FaultCounts, ModelChecker, SearchStatus};
use bivalent::run::{
    BuiltInScenario, Intervention, Protocol, ProtocolInfo, ProtocolSettings, Scenario, TimeMachine,
};
use bivalent::sim::{Context, Effects, Process, ProcessId, ProcessSet};
use bivalent::wire::presentation::Presentation;
use bivalent::{phrase, say};

const PROCESSES: u32 = 3;
const CANDIDATES: [ProcessId; 2] = [ProcessId(0), ProcessId(1)];
const FAULTS: FaultCounts = FaultCounts { crashes: 1, ..FaultCounts::NONE };

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Message {
    RequestVote,
    Vote,
}

/// The state of one process.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Voter {
    persists_vote: bool,
    has_voted: bool,
    votes: ProcessSet,
    is_leader: bool,
}

impl Process for Voter {
    type Message = Message;
    /// True if the process has voted.
    type Stable = bool;
    type Timer = ();
    type Input = ();
    type Output = ();
    type Reason = ();

    fn start(&mut self, cx: Context, fx: &mut Effects<Self>) {
        if CANDIDATES.contains(&cx.me) {
            for voter in cx.everyone() {
                fx.send(voter, Message::RequestVote);
            }
        }
    }

    fn receive(&mut self, cx: Context, from: ProcessId, message: &Message, fx: &mut Effects<Self>) {
        match message {
            Message::RequestVote if self.has_voted => {}
            Message::RequestVote => {
                self.has_voted = true;
                // A process can crash between two effects, so it must persist before it replies.
                if self.persists_vote {
                    fx.persist(true);
                }
                fx.send(from, Message::Vote);
            }
            Message::Vote => {
                self.votes.insert(from);
                self.is_leader = self.votes.len() > cx.processes / 2;
            }
        }
    }

    fn timer(&mut self, _: Context, (): (), _: &mut Effects<Self>) {}

    fn rebooted(&self) -> Self {
        Self { persists_vote: self.persists_vote, ..Self::default() }
    }

    fn recover(&mut self, _: Context, has_voted: &bool, _: &mut Effects<Self>) {
        self.has_voted = *has_voted;
    }
}

#[derive(Clone, Copy)]
struct Election {
    persists_vote: bool,
}

const ABOUT: ProtocolInfo = ProtocolInfo {
    name: "election",
    title: phrase!("Majority election", "多数派选举"),
    summary: phrase!(
        "A candidate with a majority becomes leader.",
        "获得多数票的候选者成为领导者。"
    ),
    paper: "",
    parameters: &[],
    inputs: &[],
    kinds: &[],
    is_store: false,
    presentation: Presentation::DEFAULT,
    lesson: None,
    milestone: None,
};

impl Protocol for Election {
    type Process = Voter;

    fn info(&self) -> &ProtocolInfo {
        &ABOUT
    }

    fn process(&self, _: ProcessId, _: u32, _: &ProtocolSettings) -> Voter {
        Voter { persists_vote: self.persists_vote, ..Voter::default() }
    }

    fn monitors(&self, _: &ProtocolSettings) -> Vec<Box<dyn Monitor<Voter>>> {
        vec![always_monitor::<Voter, bool>(
            "one-leader",
            phrase!("at most one leader", "至多一个领导者"),
            |state| state.process.is_leader,
            mutual_exclusion_violators,
            |who, language| say!(language, "{who} lead at once.", "{who} 同时是领导者。"),
        )]
    }

    fn scenarios(&self) -> Vec<BuiltInScenario> {
        Vec::new()
    }
}

/// Searches all runs within [`FAULTS`], and returns the steps of one that elects two leaders.
fn find_counterexample(protocol: Election) -> Option<Vec<Intervention>> {
    let scenario = Scenario { processes: PROCESSES, ..protocol.default_scenario() };
    let run = TimeMachine::new(protocol, &scenario).expect("the scenario has no requests");
    let mut checker = ModelChecker::new(run.state(), FAULTS, false).expect("there is a property");
    match checker.advance(usize::MAX) {
        SearchStatus::Violation(state) => {
            Some(checker.counterexample_to(state).expect("a counterexample replays").trace)
        }
        SearchStatus::Exhausted => None,
        SearchStatus::InProgress => panic!("the search ran out of memory"),
    }
}

fn main() {
    println!("Processes: {PROCESSES}. Crashes: at most {}.", FAULTS.crashes);
    for persists_vote in [true, false] {
        let storage = if persists_vote { "stable storage" } else { "memory" };
        match find_counterexample(Election { persists_vote }) {
            None => println!("With votes in {storage}, no run elects two leaders."),
            Some(steps) => {
                println!(
                    "With votes in {storage}, this run elects two (see docs/interventions.md):"
                );
                for step in steps {
                    println!("  {step}");
                }
            }
        }
    }
}

#[test]
fn election_is_safe_only_with_stable_storage() {
    assert!(find_counterexample(Election { persists_vote: true }).is_none());
    assert!(find_counterexample(Election { persists_vote: false }).is_some());
}
