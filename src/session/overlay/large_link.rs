//! The link from a small overlay to a large one that answers the same question.

use super::SmallOverlay;
use bivalent_engine::run::{IdSpace, Intervention};
use bivalent_engine::sim::{Action, KeyedRng, ProcessId, RngStream};
use bivalent_wire::link::fragment::{self, LinkEncoding};
use bivalent_wire::overlays::identifiers::IdSpaceView;
use bivalent_wire::overlays::size::SHARED_BUGS;

/// The parameters whose suitable values do not depend on the number of nodes.
const SHARED: [&str; 2] = ["b", "alpha"];

/// Keys the random digits of [`padded`].
const PADDING: u64 = 0x7061;

/// Extends an identifier to 32 bits with random digits. With zeros, it would lie on the border of a
/// prefix, and its owner might share few digits with it.
fn padded(space: &IdSpace, id: u32, seed: u64) -> u32 {
    let random = KeyedRng::keyed(seed, RngStream::Workload, id, PADDING).next_u32();
    space.key_ref(id).0 | random.unbounded_shr(space.format.bits)
}

/// A join or a departure.
#[derive(Clone, Copy)]
struct MembershipEvent {
    step: u32,
    node: ProcessId,
    is_join: bool,
}

fn membership_event(Intervention { step, action }: &Intervention) -> Option<MembershipEvent> {
    let (node, is_join) = match action {
        Action::Crash(node) => (*node, false),
        Action::Recover(node, _) => (*node, true),
        Action::Input(node, request) if request == "leave" => (*node, false),
        Action::Input(node, request) if request.starts_with("join") => (*node, true),
        _ => return None,
    };
    Some(MembershipEvent { step: *step, node, is_join })
}

impl SmallOverlay<'_> {
    /// Returns the link to 100,000 nodes. It repeats the latest join or crash and the latest lookup,
    /// or else the next ones.
    pub(super) fn large_link(&self, view: &IdSpaceView) -> String {
        let scenario = self.run.scenario();
        let mut fields = vec!["nodes=100000".to_owned(), format!("seed={}", scenario.seed)];
        for (parameter, value) in scenario.settings.all_values() {
            let name = parameter.name;
            if SHARED.contains(&name) || name == "bug" && SHARED_BUGS.contains(&value.as_str()) {
                fields.push(format!("{name}={value}"));
            }
        }
        let (past, future) = scenario.interventions.split_at(self.run.past_interventions().len());
        let nearest_first = || past.iter().rev().chain(future);
        let id = |node: ProcessId| self.space.ids.get(node.0 as usize).copied();
        let hexadecimal = |id: u32| format!("{:08x}", padded(&self.space, id, scenario.seed));

        let event = nearest_first().find_map(membership_event);
        let join_step = event.filter(|event| event.is_join).map_or(0, |join| join.step);
        let lookup =
            nearest_first().filter(|request| request.step > join_step).find_map(|request| {
                let (origin, key) = self.run.requested_key(&self.space, &request.action)?;
                Some((id(origin)?, key))
            });
        if let Some(MembershipEvent { node, is_join, .. }) = event {
            // The large route has other nodes, and only the key's owner is certain to be on it.
            let is_on_route = !is_join && view.route.iter().any(|hop| hop.to == node.0);
            let place = lookup.filter(|_| is_on_route).map(|(_, key)| key).or(id(node));
            let field = if is_join { "joined" } else { "crashed" };
            fields.extend(place.map(|place| format!("{field}={}", hexadecimal(place))));
        }
        if let Some((origin, key)) = lookup {
            // The lookup starts at the next node, which padding could move beyond the prefix.
            let origin = self.space.key_ref(origin).0;
            fields.push(format!("lookup={origin:08x}.{}", hexadecimal(key)));
        }
        fragment::write(LinkEncoding::Readable, scenario.protocol, &fields)
    }
}
