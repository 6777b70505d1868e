//! The keys of a small overlay that its nodes cannot report, because they are lost.

use super::SmallOverlay;
use super::lookup::{MAX_LOOKUP_STEPS, RequestKind};
use bivalent_engine::run::OverlayEvent;
use bivalent_wire::overlays::identifiers::{IdSpaceView, StoredKey};

impl SmallOverlay<'_> {
    /// Adds the lost keys to a view, and gives every key its name and its owner.
    pub(super) fn complete_keys(&self, view: &mut IdSpaceView) {
        let past = self.run.past_interventions().iter();
        let puts =
            past.filter(|it| RequestKind::of(&it.action) == RequestKind::Put).filter_map(|it| {
                Some((self.run.requested_key(&self.space, &it.action)?.1, Some(it.step)))
            });
        for (key, put) in self.space.keys.iter().map(|key| (*key, None)).chain(puts) {
            if let Err(index) = view.keys.binary_search_by_key(&key, |it| it.key)
                && put.is_none_or(|step| self.was_stored(key, step))
            {
                view.keys.insert(index, StoredKey { key, ..StoredKey::default() });
            }
        }
        let members = self.live_members(view);
        for stored in &mut view.keys {
            stored.name = self.space.key_name(stored.key);
            stored.owner =
                self.queries.key_owner(&self.space, stored.key, members).map(|owner| owner.0);
        }
    }

    /// True if the put that began at the step `start` has stored its value.
    fn was_stored(&self, key: u32, start: u32) -> bool {
        let (log, key) = (self.run.log(), self.space.key_ref(key));
        let steps = start..=self.run.current_step().min(start + MAX_LOOKUP_STEPS);

        let mut outputs = steps.flat_map(|step| log.outputs(step));
        outputs.any(|(_, output)| match self.queries.event(output) {
            Some(OverlayEvent::Stored(stored)) => stored == key,
            Some(OverlayEvent::Finished(put)) => put.key == key && !put.replicas.is_empty(),
            _ => false,
        })
    }
}
