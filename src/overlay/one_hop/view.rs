//! A node's membership table: the shared history, without the events that it has not received.

use super::{NONE, OneHop};
use bivalent_engine::sim::Time;

impl OneHop {
    /// True if the table of `node` lists `other` as a member.
    pub fn believes(&self, node: u32, other: u32) -> bool {
        if node == other {
            return true;
        }
        match self.last_known(node, other) {
            Some(event) => self.history.event(event).alive,
            None => self.nodes[other as usize].is_initial_member,
        }
    }

    /// Returns the latest event about `other` that `node` knows.
    pub(super) fn last_known(&self, node: u32, other: u32) -> Option<u32> {
        let mut event = self.history.last(other);
        while event != NONE && !self.knows(node, event) {
            event = self.history.event(event).before;
        }
        Some(event).filter(|event| *event != NONE)
    }

    /// True if a node has received or detected an event.
    pub fn knows(&self, node: u32, event: u32) -> bool {
        let record = self.history.event(event);
        record.node == node
            || record.noticer == node && record.noticed <= self.now
            || self.heard_of(node, event)
            || self.learned.contains(&(node, event))
    }

    /// True if dissemination has delivered an event to a node.
    pub(super) fn heard_of(&self, node: u32, event: u32) -> bool {
        let logged = &self.history.event(event).logged;
        logged.iter().any(|&(slice, number)| self.heard(node, event, slice, number))
    }

    /// True if a node has received the event at index `number` of the log of `origin`.
    fn heard(&self, node: u32, event: u32, origin: u32, number: u32) -> bool {
        let unit = self.layout.unit_of(node);
        let slice = self.layout.slice_of_unit(unit);
        let state = &self.slices[slice as usize];
        if number < state.shared[origin as usize] {
            let lost = |&(from, first, last): &(u32, u32, u32)| {
                from == origin && (first..last).contains(&number)
            };
            return !state.lost.iter().any(lost) && !self.missed.contains(&(node, event));
        }
        if number >= state.received[origin as usize] {
            return false;
        }
        let says = |entry: &super::slice::Entry| {
            entry.origin == origin && (entry.from..entry.to).contains(&number)
        };
        let Some(nth) = state.log.iter().position(says) else { return false };
        let at = state.log[nth].at;
        if at <= self.nodes[node as usize].table_at || state.current_leader == node {
            return true;
        }
        let entry = state.first + nth as u32;
        self.units[unit as usize].heard(node, entry, self.now)
            && !self.missed.contains(&(node, event))
    }

    /// Removes `other` from the table of `node` after a timeout.
    pub(super) fn remove_failed(&mut self, node: u32, other: u32) {
        let mut event = self.history.last(other);
        while event != NONE && self.history.event(event).alive {
            event = self.history.event(event).before;
        }
        if event != NONE && !self.is_up(other) {
            self.learned.insert((node, event));
        }
    }

    /// Returns the leader of a slice according to the table of `node`, or [`NONE`].
    pub fn believed_leader(&self, node: u32, slice: u32) -> u32 {
        if self.settings.two_hop() && self.layout.slice_of(node) != slice {
            return self.believed_representative(node, slice, 0);
        }
        self.leader_among(slice, |other| self.believes(node, other))
    }

    /// Returns the leader of a unit according to the table of `node`, or [`NONE`].
    pub fn believed_unit_leader(&self, node: u32, unit: u32) -> u32 {
        self.layout.unit_leader(unit, |other| self.believes(node, other)).unwrap_or(NONE)
    }

    /// Returns the latest representative at a point of another slice that `node` knows.
    pub(super) fn believed_representative(&self, node: u32, slice: u32, point: u32) -> u32 {
        let named = &self.slices[slice as usize].representatives[point as usize];
        let heard = |&&(event, _): &&(u32, u32)| event == NONE || self.knows(node, event);
        named.iter().rev().find(heard).map_or(NONE, |&(_, name)| name)
    }

    /// Returns the events since `since` that `node` does not know, latest first.
    pub fn unheard(&self, node: u32, since: Time) -> Vec<u32> {
        let recent = (0..self.history.len()).rev();
        let recent = recent.take_while(|&event| self.history.event(event).at >= since);
        recent.filter(|&event| !self.knows(node, event)).collect()
    }
}
