//! Differential test: rollouts bypass the simulator, so their states must match the simulator's.

use super::*;
use crate::explore::moves::What;
use crate::explore::{Budget, Search, counterexample};
use bivalent_engine::run::{Machine, Protocol};
use bivalent_engine::sim::Slot;
use bivalent_protocols::AnyProtocol;
use bivalent_session::Link;
use std::collections::BTreeSet;

const BUDGET: Budget = Budget { crashes: 2, timeouts: 30, duplicates: 1, lies: 2 };

/// Generates rollouts from the state that a link opens and replays each in the simulator. Returns
/// the kinds of moves that occurred.
fn repeated(link: &str) -> BTreeSet<&'static str> {
    let scenario = Link::read(&format!("#v1/{link}")).expect("it is a link").scenario;
    let name = link.split('?').next();
    let protocol = AnyProtocol::ALL.iter().find(|it| Some(it.about().name) == name);
    let mut machine = Machine::new(*protocol.expect("it is known"), &scenario).expect("it runs");
    machine.seek(scenario.at);
    let search = Search::new(machine.moment(), BUDGET, false).expect("it can be judged");
    let search = search.asking(false);
    let mut sorts = BTreeSet::new();
    for guide in [Guide::None, Guide::Contrasts, Guide::Variety] {
        let mut play = Play::new(search.trial(), &search.world.requests, guide, Dice::new(7, 1));
        let start = play.at.clone();
        for _ in 0..60 {
            play.again(&start);
            let trial = &play.at.trial;
            let run = counterexample::run(machine.moment(), &trial.way);
            let run = run.unwrap_or_else(|| panic!("{link}: a move is not possible"));
            for p in trial.setting.processes().iter() {
                let (ours, theirs) = (trial.slot(p), run.engine().configuration().slot(p));
                let theirs = Slot { treason: ours.treason.clone(), ..theirs.clone() };
                assert_eq!(*ours, theirs, "{link}");
            }
            sorts.extend(trial.way.iter().map(|one| match one.what {
                _ if one.crashed_after.is_some() => "tear",
                What::Receive { is_copy: true, .. } => "copy",
                What::Receive { .. } => "receive",
                What::Fire(_) => "fire",
                What::Choose(_) => "choose",
                What::Reboot | What::Stop => "crash",
                What::Recover => "recover",
                What::Resume => "resume",
                What::Turn(_) => "turn",
                What::Ask(_) => "ask",
                What::Lie(_) => "lie",
            }));
        }
    }
    sorts
}

#[test]
fn the_simulator_comes_to_the_same_states_by_every_sort_of_move() {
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
    let sorts: BTreeSet<_> = links.into_iter().flat_map(repeated).collect();
    assert_eq!(sorts.len(), 11, "{sorts:?}");
}
