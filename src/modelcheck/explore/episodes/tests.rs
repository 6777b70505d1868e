//! Differential test: rollouts bypass the simulator, so their states must match the simulator's.

use super::*;
use crate::explore::moves::MoveKind;
use crate::explore::{FaultCounts, ModelChecker, counterexample};
use bivalent_engine::run::{Protocol, TimeMachine};
use bivalent_engine::sim::ProcessState;
use bivalent_protocols::AnyProtocol;
use bivalent_session::Link;
use std::collections::BTreeSet;

const BUDGET: FaultCounts = FaultCounts { crashes: 2, timeouts: 30, duplicates: 1, byzantine: 2 };

/// Returns some random runs for each kind of guidance.
pub fn sample_runs<R: Run>(start: R) -> Vec<R> {
    let mut runs = Vec::new();
    for guidance in [Guidance::None, Guidance::FieldDifferences, Guidance::FeatureCoverage] {
        let config = EpisodeConfig { guidance, steps: 0, is_program: false, is_lockstep: false };
        let mut generator = EpisodeGenerator::new(start.clone(), config, KeyedRng::new(7, 1));
        let start = generator.state.clone();
        for _ in 0..60 {
            generator.generate_run(&start);
            runs.push(generator.state.run.clone());
        }
    }
    runs
}

/// Generates rollouts from the state that a link opens and replays each in the simulator. Returns
/// the kinds of moves that occurred.
fn replay_rollouts(link: &str) -> BTreeSet<&'static str> {
    let scenario = Link::read(&format!("#v1/{link}")).expect("it is a link").scenario;
    let name = link.split('?').next();
    let protocol = AnyProtocol::ALL.iter().find(|it| Some(it.info().name) == name);
    let mut machine =
        TimeMachine::new(*protocol.expect("it is known"), &scenario).expect("it runs");
    machine.seek(scenario.at);
    let search = ModelChecker::new(machine.state(), BUDGET, false).expect("it can be judged");
    let search = search.with_client_requests(machine.state().protocol().info().inputs, None);
    let mut kinds = BTreeSet::new();
    for DirectRun { rollout, .. } in sample_runs(search.direct_run()) {
        let run = counterexample::run_after(machine.state(), &rollout.trace);
        let run = run.unwrap_or_else(|| panic!("{link}: a move is not possible"));
        for p in rollout.environment.processes().iter() {
            let ours = rollout.process_state(p);
            let theirs = run.engine().configuration().state_of(p);
            let theirs = ProcessState { byzantine: ours.byzantine.clone(), ..theirs.clone() };
            assert_eq!(*ours, theirs, "{link}");
        }
        kinds.extend(rollout.trace.iter().map(|one| match one.kind {
            _ if one.crashed_after.is_some() => "tear",
            MoveKind::Receive { is_duplicate: true, .. } => "copy",
            MoveKind::Receive { .. } => "receive",
            MoveKind::Fire(_) => "fire",
            MoveKind::Choose(_) => "choose",
            MoveKind::Reboot => "crash",
            MoveKind::Recover => "recover",
            MoveKind::Resume => "resume",
            MoveKind::BecomeByzantine(_) => "turn",
            MoveKind::ClientRequest(_) => "ask",
            MoveKind::Forge(_) => "lie",
        }));
    }
    kinds
}

#[test]
#[ignore = "slow"]
fn rollouts_match_the_simulator_for_every_kind_of_move() {
    let links = [
        "paxos?bug=late-persist",
        "paxos?bug=count-twice&fifo=1",
        "paxos?crashes=amnesia&do=3:crash.1;pause.2;cut.0-3&at=9",
        "raft?clients=lease&snapshots=2",
        "raft?members=3&at=40",
        "multi-paxos?fifo=1",
        "pbft?n=6&clients=2",
        "pbft?auth=macs&reads=on&fifo=1",
        "pbft?do=turn.0.equivocate&at=5",
        "ben-or",
        "chandra-toueg",
        "dls",
        "commit",
        "mutex",
        "register",
        "total-order",
        "own",
    ];
    let kinds: BTreeSet<_> = links.into_iter().flat_map(replay_rollouts).collect();
    assert_eq!(kinds.len(), 11, "{kinds:?}");
}
