//! Joins, failures and failure detection.

use super::slice::{LeaderContact, RETRY};
use super::{Kind, NONE, OneHop, Task};

impl OneHop {
    /// A node's session starts or ends.
    pub(super) fn change(&mut self, node: u32, up: bool) {
        match (up, self.nodes[node as usize].live) {
            (true, false) => {
                self.nodes[node as usize].joining = true;
                self.join(node);
            }
            (false, true) => self.leave(node),
            (false, false) => self.nodes[node as usize].joining = false,
            (true, true) => {}
        }
    }

    /// Contacts a random member, which redirects the joining node to its slice leader.
    pub(super) fn join(&mut self, node: u32) {
        if !self.nodes[node as usize].joining {
            return;
        }
        let slice = self.layout.slice_of(node);
        let current_leader = self.slices[slice as usize].current_leader;
        let Some(contact) = self.random_member() else {
            self.admit(node, NONE);
            return;
        };
        let alone = self.live_leader(slice) == NONE;
        if current_leader == NONE && !alone {
            self.send(Kind::Join, node, contact, 0);
            self.plan_in(RETRY, Task::Join(node));
            return;
        }
        self.send(Kind::Join, node, contact, 0);
        self.send(Kind::Join, contact, node, 0);
        let server = if alone { contact } else { current_leader };
        self.send(Kind::Join, node, server, 0);
        self.send(Kind::Table, server, node, self.table_size());
        self.admit(node, server);
    }

    /// Returns the number of entries that a joining node receives.
    pub(super) fn table_size(&self) -> u32 {
        match self.settings.representatives {
            None => self.live,
            Some(some) => self.live / self.layout.slices() + some * self.layout.slices(),
        }
    }

    /// Makes a node a member, once it has the table from `server`.
    fn admit(&mut self, node: u32, server: u32) {
        let slice = self.layout.slice_of(node);
        self.update_leaders(slice, |model| {
            let state = &mut model.nodes[node as usize];
            (state.live, state.joining, state.table_at) = (true, false, model.now);
            model.live += 1;
            let unit = model.layout.unit_of(node);
            model.units[unit as usize].leader = model.live_unit_leader(unit);
        });
        if server != NONE && self.layout.slice_of(server) != slice {
            self.adopt(slice, self.layout.slice_of(server));
        }
        self.hand_over(slice, node);
        let event = self.history.add(node, true, self.now);
        let record = self.history.event_mut(event);
        record.noticer = if server == NONE { node } else { server };
        record.noticed = self.now;
        self.log_event(slice, event);
        self.announce_to_successor(node);
    }

    /// Announces a new member to its successor, which owned its keys so far.
    fn announce_to_successor(&mut self, node: u32) {
        let arrival = self.history.last(node);
        let Some(next) = self.after(node).filter(|_| arrival != NONE) else { return };
        if !self.knows(next, arrival) {
            self.send(Kind::Join, node, next, 0);
            self.learned.insert((next, arrival));
        }
    }

    /// Initializes an empty slice's log from that of the slice that served its first member.
    fn adopt(&mut self, slice: u32, from: u32) {
        for origin in 0..self.layout.slices() {
            let known = match origin == from {
                true => self.slices[from as usize].own.len() as u32,
                false => self.slices[from as usize].received[origin as usize],
            };
            if origin != slice && self.slices[slice as usize].received[origin as usize] < known {
                self.receive(slice, origin, known);
            }
        }
        let state = &mut self.slices[slice as usize];
        state.flushed = state.end();
    }

    /// Transfers the leadership of a slice if the new member is now closest to its midpoint.
    fn hand_over(&mut self, slice: u32, node: u32) {
        let current_leader = self.slices[slice as usize].current_leader;
        if self.live_leader(slice) != node || current_leader == node {
            return;
        }
        if current_leader != NONE {
            let pending = self.slices[slice as usize].unflushed();
            self.send(Kind::Table, current_leader, node, pending);
        }
        self.update_leaders(slice, |model| model.slices[slice as usize].current_leader = node);
        self.flush_later(slice);
    }

    /// Crashes a node.
    fn leave(&mut self, node: u32) {
        let (slice, unit) = (self.layout.slice_of(node), self.layout.unit_of(node));
        let (slice_leader, now) = (self.slices[slice as usize].current_leader, self.now);
        self.update_leaders(slice, |model| {
            let state = &mut model.nodes[node as usize];
            (state.live, state.died_at) = (false, now);
            model.live -= 1;
            model.units[unit as usize].leader = model.live_unit_leader(unit);
        });
        self.break_waves(unit, node);
        if slice_leader == node {
            self.lose_leader(slice);
        } else if slice_leader == NONE {
            self.plan_take_over(slice);
        }
        self.forget(node);
        let event = self.history.add(node, false, now);
        self.schedule_detection(event);
    }

    /// Discards a failed node's own knowledge. It gets a new table when it rejoins.
    fn forget(&mut self, node: u32) {
        for exceptions in [&mut self.learned, &mut self.missed] {
            while let Some(&pair) = exceptions.range((node, 0)..=(node, NONE)).next() {
                exceptions.remove(&pair);
            }
        }
    }

    /// Schedules the detection of a failure by the predecessor.
    fn schedule_detection(&mut self, event: u32) {
        let dead = self.history.event(event).node;
        let Some(noticer) = self.before(dead) else { return };
        let at = self.detection_time(noticer, self.now);
        self.agenda.plan(at, Task::Detect { event, noticer });
    }

    pub(super) fn detect(&mut self, event: u32, noticer: u32) {
        let dead = self.history.event(event).node;
        if self.history.last(dead) != event {
            return; // The node has rejoined.
        }
        if !self.is_up(noticer) {
            self.schedule_detection(event);
            return;
        }
        let record = self.history.event_mut(event);
        (record.noticer, record.noticed) = (noticer, self.now);
        // The detector has a new successor.
        self.announce_to_successor(noticer);
        self.report(event, noticer);
    }

    /// Reports an event to the slice leader.
    pub(super) fn report(&mut self, event: u32, reporter: u32) {
        if !self.is_up(reporter) {
            if self.history.event(event).noticer == reporter {
                self.schedule_detection(event);
            }
            return;
        }
        if self.history.event(event).noticer != reporter && self.heard_of(reporter, event) {
            return; // Dissemination has already delivered the event.
        }
        let about = if self.settings.two_hop() { self.history.event(event).node } else { reporter };
        let slice = self.layout.slice_of(about);
        match self.reach_leader(reporter, slice, Kind::Report, 1) {
            LeaderContact::At(leader, span) => {
                self.plan_in(span, Task::Reported { event, reporter, leader, slice });
            }
            LeaderContact::Unreachable => self.plan_in(RETRY, Task::Report { event, reporter }),
            // An empty slice has no one to notify.
            LeaderContact::Empty => {}
        }
    }

    pub(super) fn reported(&mut self, event: u32, reporter: u32, leader: u32, slice: u32) {
        if self.slices[slice as usize].current_leader != leader {
            self.plan_in(RETRY, Task::Report { event, reporter });
            return;
        }
        if self.history.event(event).logged.is_empty() || !self.knows(leader, event) {
            self.note(Kind::Report, reporter, leader, |_| vec![event]);
            self.log_event(slice, event);
        }
    }

    /// Returns a node's live predecessor.
    pub(super) fn before(&self, node: u32) -> Option<u32> {
        let live = |&other: &u32| other != node && self.nodes[other as usize].live;
        (0..node).rev().find(live).or_else(|| (node..self.pool()).rev().find(live))
    }

    /// Returns a node's live successor.
    fn after(&self, node: u32) -> Option<u32> {
        let live = |&other: &u32| other != node && self.nodes[other as usize].live;
        (node..self.pool()).find(live).or_else(|| (0..node).find(live))
    }

    /// Returns a uniformly random live node.
    pub(super) fn random_member(&mut self) -> Option<u32> {
        if self.live == 0 {
            return None;
        }
        loop {
            let node = self.rng.below(self.pool());
            if self.is_up(node) {
                return Some(node);
            }
        }
    }
}
