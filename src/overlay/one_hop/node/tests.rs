//! Compares the real nodes with the aggregate model that large overlays use.

use super::{Config, Message, OneHopNode};
use crate::Node;
use crate::network::{Contact, Network, NetworkSettings, Schedule, Turns, Workload};
use crate::one_hop::{OneHop, Settings};
use crate::population::Population;
use crate::queue::Payload;
use bivalent_engine::sim::Time;

impl Payload for Message {
    const KINDS: usize = 1;

    fn kind(&self) -> usize {
        0
    }

    fn bytes(&self) -> u64 {
        0
    }
}

/// Builds real nodes with the identifiers, positions and members of `model`.
fn real_nodes(model: &OneHop) -> Network<OneHopNode> {
    let Settings { slices, units, seed, .. } = *model.settings();
    let ids: Vec<_> = (0..model.pool()).map(|node| model.id(node)).collect();
    let settings = NetworkSettings {
        seed,
        timeout: Time::millis(1_000),
        speed: 10,
        contact: Contact::Nearest,
        reports_all_losses: false,
    };
    let population = Population::random(model.pool(), seed);
    let mut network = Network::new(settings, Config::new(&ids, slices, units), population);
    let members: Vec<Node> = (0..model.pool()).filter(|node| model.is_up(*node)).collect();
    members.iter().for_each(|&member| network.install_converged(member, &members));
    network
}

#[test]
fn aggregate_model_agrees_with_200_real_nodes() {
    let settings =
        Settings { session: Time::NEVER, lookups: 0, attempts: 2, ..Settings::for_nodes(200) };
    let mut model = OneHop::new(settings);
    let mut real = real_nodes(&model);
    let mut schedule = Schedule::new(&real, Workload::NONE, Turns::Shuffled);
    let mut now = Time(0);
    // The number of samples in which a member had not heard of the latest event: (model, real).
    let mut stale = (0_u64, 0_u64);
    let first_with = |up, from| (from..model.pool()).find(|node| model.is_up(*node) == up);
    let leader = model.acting_leader(4);
    let subjects = [first_with(true, 10), first_with(false, 90), leader, first_with(false, 300)];
    for node in subjects.into_iter().flatten() {
        let joins = !model.is_up(node);
        model.ask(now, node, joins);
        if joins {
            real.join(node)
        } else {
            real.crash(node)
        }
        for _ in 0..70 {
            now += Time::millis(1_000);
            model.run_until(now, u64::MAX);
            while schedule.step(&mut real, now).is_some() {}
            for member in real.members().iter() {
                stale.0 += u64::from(model.believes(member, node) != joins);
                stale.1 += u64::from(real.peer(member).believes(node) != joins);
            }
        }
        for member in real.members().iter() {
            let beliefs = (model.believes(member, node), real.peer(member).believes(node));
            assert_eq!(beliefs, (joins, joins), "{member} about {node}");
            let leads = model.acting_leader(model.layout().slice_of(member)) == Some(member);
            assert_eq!(real.peer(member).is_slice_leader(member), leads, "{member}");
        }
    }
    assert!(stale.0.abs_diff(stale.1) * 10 < stale.0, "mean delays differ by over 10%: {stale:?}");
}
