//! The keys of a small overlay that its nodes cannot report, because they are lost.

use crate::OpenRun;
use crate::lookup::RequestKind;
use bivalent_engine::run::{IdSpace, Intervention, ProtocolText};
use bivalent_engine::sim::{GlobalState, ProcessId, ProcessSet};
use bivalent_wire::identifiers::{IdSpaceView, StoredKey};

impl OpenRun {
    /// Adds the lost keys to a view, and gives every key its name and its owner.
    pub(crate) fn complete_keys(&self, space: &IdSpace, view: &mut IdSpaceView) {
        let (protocol, engine) = (self.protocol(), self.tree.current_run().engine());
        let past =
            self.scenario().interventions.iter().take_while(|it| it.step <= self.current_step());
        let puts = past
            .clone()
            .filter(|it| RequestKind::of(&it.action) == RequestKind::Put)
            .filter_map(|it| Some((self.requested_key(space, &it.action)?.1, Some(it.step))));
        for (key, put) in space.keys.iter().map(|key| (*key, None)).chain(puts) {
            // A later request for the key would make the put seem to be in progress again.
            let was_idle_before = |later: &Intervention| {
                !protocol.is_lookup_active(
                    space,
                    &self.tree.current_run().engine_at(later.step - 1),
                    key,
                )
            };
            let has_ended = |step| {
                let mut later = past.clone().filter(|it| it.step > step);
                let is_idle = !protocol.is_lookup_active(space, engine, key);
                self.is_accepted(step) && (is_idle || later.any(was_idle_before))
            };
            if let Err(index) = view.keys.binary_search_by_key(&key, |it| it.key)
                && put.is_none_or(has_ended)
            {
                view.keys.insert(index, StoredKey { key, ..StoredKey::default() });
            }
        }
        let is_live = |p: &ProcessId| {
            view.nodes[p.0 as usize].is_member && !engine.state_of(*p).status.is_down()
        };
        let members: ProcessSet = (0..engine.processes()).map(ProcessId).filter(is_live).collect();
        for stored in &mut view.keys {
            stored.name = space.key_name(stored.key);
            stored.owner = protocol.key_owner(space, stored.key, members).map(|owner| owner.0);
        }
    }
}
