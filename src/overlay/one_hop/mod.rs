//! One-Hop lookups (Gupta, Liskov and Rodrigues, HotOS 2003 and NSDI 2004): an aggregate model for
//! large overlays. The rules of a real node are in [`node`].
//!
//! A key belongs to the first live node at or after it on the ring. Every node keeps the whole
//! membership, so a lookup is one request. In return, every join and departure must reach every
//! node. With 100,000 nodes and sessions of 2.9 hours, that is 19 events per second for each node.
//!
//! The ring is divided into *slices*, and each slice into *units*. A node that detects an event
//! reports it to its slice leader. The slice leader notifies each other slice leader once every
//! `t_big`, at staggered times. It batches events for `t_wait` and sends them to its unit leaders.
//! From there, events travel outwards on the keep-alives that neighbours exchange every `t_small`,
//! up to the unit's borders, so each event reaches each node once. Leaders are not elected: see
//! [`Layout`].
//!
//! # Shared state
//!
//! 100,000 tables have 10^10 entries, almost all of them equal. The model therefore stores the
//! events once ([`History`]), and derives each table from what its owner has received. An event is
//! in the log of the slice that first recorded it. A slice leader has a prefix of each other
//! slice's log, and a node has the batches whose [`Wave`] has reached it. Messages have individual
//! latencies, and are lost if the receiver has failed.
//!
//! Unlike real nodes, the model reads global state in four places. A log belongs to its slice and
//! not to the leader, the live nodes determine each leader, a join takes no time, and the recovery
//! of a new leader always succeeds.
//!
//! # Sources
//!
//! Only the papers' abstracts and the authors' simulator were available. They give the slices, the
//! leader rule, joining, redirection, the event rate and the bound on failed lookups. The values of
//! `t_big`, `t_wait` and `t_small`, and the sizes of 10 bytes per event and 20 per message, are
//! from memory. Results that depend on them are therefore never attributed to the papers.
//!
//! These rules are this project's own: only the predecessor reports a departure; a report to a
//! failed leader is retried after a second; a failure found by a lookup is reported only after two
//! `t_big`; and [`Settings::catch_up`].

mod history;
mod layout;
mod lookup;
mod members;
pub mod node;
pub(super) mod open;
pub mod parameters;
mod path;
mod slice;
mod traffic;
mod unit;
mod view;

pub use history::{Event, History, NONE};
pub use layout::Layout;
pub use lookup::{LookupRequest, Lookups, Reason, Trace};
pub use path::Step;
pub use traffic::{Kind, Role, TrafficStats, formula};
pub use unit::{Delivery, Wave};

use super::Progress;
use super::agenda::{Agenda, Due};
use super::churn::{Churn, half};
use super::id::Id;
use super::plane::Position;
use super::population::Population;
use super::queue::{HEADER_BYTES, NODE_BYTES};
use bivalent_engine::sim::{KeyedRng, RngStream, Time};
use slice::Slice;
use std::collections::BTreeSet;
use unit::Unit;

/// The correct protocol, or an injected bug.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Variant {
    #[default]
    AsDescribed,
    /// The last node of a unit forwards events across the border, so they arrive twice.
    CrossesUnits,
    /// The successor of a slice's midpoint leads it even if it belongs to another slice.
    LeaderAnywhere,
    /// A slice leader notifies all others at the same time.
    AllAtOnce,
}

/// The parameters of a simulation.
#[derive(Clone, Debug)]
pub struct Settings {
    /// The mean number of live nodes.
    pub nodes: u32,
    /// The number of slices.
    pub slices: u32,
    /// The number of units per slice. If it is odd, each slice leader also leads a unit.
    pub units: u32,
    /// The interval at which a slice leader notifies each other slice leader.
    pub t_big: Time,
    /// The time for which a slice leader batches events for its unit leaders.
    pub t_wait: Time,
    /// The time between two keep-alives.
    pub t_small: Time,
    /// The number of consecutive unanswered keep-alives after which a neighbour is declared failed.
    pub attempts: u32,
    /// The mean session length. [`Time::NEVER`] disables churn.
    pub session: Time,
    /// Lookups per second, over all nodes.
    pub lookups: u32,
    /// Recovers the events that only a failed node held: a new slice leader asks another leader and
    /// the reporters, and new neighbours compare their tables.
    pub catch_up: bool,
    /// Selects the two-hop scheme, in which a node knows its own slice and this many
    /// representatives of each other slice.
    pub representatives: Option<u32>,
    /// Records every message that carries events.
    pub log: bool,
    pub variant: Variant,
    /// The seed of all random choices.
    pub seed: u64,
}

impl Settings {
    /// Returns settings with units of about 20 nodes, in which an event reaches all nodes in about
    /// 30 s.
    pub fn for_nodes(nodes: u32) -> Self {
        let arcs = (nodes / 20).max(1);
        // With four times as many slices as units per slice, the traffic between slice leaders
        // grows linearly with the number of nodes.
        let most = (arcs.isqrt() / 2).max(1);
        let units = most - (1 - most % 2);
        Self {
            nodes,
            slices: (arcs / units).max(1),
            units,
            t_big: Time::millis(23_000),
            t_wait: Time::millis(5_000),
            t_small: Time::millis(1_000),
            attempts: 3,
            session: Time::millis(2_900 * 3_600),
            lookups: (nodes / 100).clamp(1, 1000),
            catch_up: true,
            representatives: None,
            log: false,
            variant: Variant::AsDescribed,
            seed: 1,
        }
    }
}

/// A live node, or one that may join.
#[derive(Clone, Copy, Debug)]
struct Node {
    id: Id,
    place: Position,
    live: bool,
    /// True for an initial member.
    is_initial_member: bool,
    /// True while the node waits to be admitted.
    joining: bool,
    /// The time at which the node received the membership table.
    table_at: Time,
    died_at: Time,
    /// The offset of the node's keep-alives within each `t_small`.
    phase: u64,
}

/// A scheduled step of the simulation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Task {
    /// A requested join (true) or crash.
    Change(u32, bool),
    /// A joining node contacts a member.
    Join(u32),
    /// `noticer` detects the failure that the event records.
    Detect {
        event: u32,
        noticer: u32,
    },
    /// A node reports an event to its slice leader.
    Report {
        event: u32,
        reporter: u32,
    },
    Reported {
        event: u32,
        reporter: u32,
        leader: u32,
        slice: u32,
    },
    /// The slice's leader notifies the next other slice leader.
    NotifyNextSlice(u32),
    /// A notification from one slice leader arrives at another.
    ToSlice {
        from: u32,
        to: u32,
        leader: u32,
        upto: u32,
    },
    /// An unacknowledged notification to a slice leader is retried.
    RetrySlice {
        from: u32,
        to: u32,
    },
    /// A slice leader has waited `t_wait`.
    Flush(u32),
    /// A slice leader sends a unit leader the events that it has not acknowledged.
    NotifyUnit(u32),
    UnitNotified {
        unit: u32,
        leader: u32,
        sender: u32,
        upto: u32,
    },
    /// The neighbour of a failed slice leader takes over.
    TakeOver(u32),
    /// A random node looks up a random key.
    Lookup,
}

/// The aggregate model of a One-Hop overlay.
#[derive(Clone, Debug)]
pub struct OneHop {
    settings: Settings,
    layout: Layout,
    nodes: Vec<Node>,
    live: u32,
    slices: Vec<Slice>,
    units: Vec<Unit>,
    history: History,
    /// The events that a node learned outside dissemination: (node, event).
    learned: BTreeSet<(u32, u32)>,
    /// The events that were lost within a unit before they reached a node: (node, event).
    missed: BTreeSet<(u32, u32)>,
    churn: Churn,
    agenda: Agenda<Task>,
    now: Time,
    rng: KeyedRng,
    traffic: TrafficStats,
    counted_until: Time,
    /// The numbers of unit leaders, of slice leaders, and of nodes that are both.
    leader_counts: [u64; 3],
    lookups: Lookups,
    spread: DisseminationStats,
    steps: Vec<Step>,
    /// The event whose messages are recorded even without [`Settings::log`].
    watched: Option<u32>,
    done: u64,
}

/// Statistics on the dissemination of events.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct DisseminationStats {
    /// The number of deliveries of an event to a node.
    pub heard: u64,
    /// The number of deliveries to a node that gets the same report in another way too. An event in
    /// the table that a new node has copied is no delivery.
    pub twice: u64,
    /// The total time from events to their deliveries, in microseconds.
    pub delay: u128,
    /// The number of deliveries that were lost with a failed node.
    pub lost: u64,
    /// The number of slice leader failures.
    pub leaders_lost: u64,
}

impl DisseminationStats {
    /// Returns the mean time from an event to its delivery.
    pub fn mean_delay(&self) -> Time {
        Time((self.delay / u128::from(self.heard.max(1))) as u64)
    }
}

impl OneHop {
    /// Creates an overlay in which every table is complete.
    pub fn new(settings: Settings) -> Self {
        let settings = Settings {
            nodes: settings.nodes.max(1),
            slices: settings.slices.max(1),
            units: settings.units.max(1),
            t_small: settings.t_small.max(Time(1)),
            attempts: settings.attempts.max(1),
            ..settings
        };
        let nodes = pool(&settings);
        let positions: Vec<u64> = nodes.iter().map(|node| position(node.id)).collect();
        let layout = Layout::new(&positions, settings.slices, settings.units);
        let up: Vec<bool> = nodes.iter().map(|node| node.live).collect();
        let churn = match settings.session {
            Time::NEVER => Churn::none(),
            session => Churn::new(settings.seed, &up, session, session),
        };
        let mut model = Self {
            slices: (0..layout.slices()).map(|_| Slice::new(layout.slices())).collect(),
            units: (0..layout.arcs()).map(|_| Unit::default()).collect(),
            history: History::new(nodes.len()),
            live: up.iter().filter(|&&up| up).count() as u32,
            learned: BTreeSet::new(),
            missed: BTreeSet::new(),
            agenda: Agenda::default(),
            now: Time(0),
            rng: KeyedRng::keyed(settings.seed, RngStream::Workload, NONE, 2),
            traffic: TrafficStats::default(),
            counted_until: Time(0),
            leader_counts: [0; 3],
            lookups: Lookups::default(),
            spread: DisseminationStats::default(),
            steps: Vec::new(),
            watched: None,
            done: 0,
            churn,
            layout,
            nodes,
            settings,
        };
        model.start();
        model
    }

    fn start(&mut self) {
        for slice in 0..self.layout.slices() {
            self.update_leaders(slice, |model| {
                for unit in model.layout.units_of(slice) {
                    model.units[unit as usize].leader = model.live_unit_leader(unit);
                }
                model.slices[slice as usize].current_leader = model.live_leader(slice);
            });
            self.update_representatives(slice, NONE);
            let latest = self.notification_interval().0.saturating_sub(1);
            let mut rng = KeyedRng::keyed(self.settings.seed, RngStream::Timer, slice, 0);
            self.agenda.plan(Time(rng.between(0, latest)), Task::NotifyNextSlice(slice));
        }
        if self.settings.lookups > 0 {
            self.agenda.plan(Time(0), Task::Lookup);
        }
    }

    /// Advances to `until`, in at most `budget` steps.
    pub fn run_until(&mut self, until: Time, budget: u64) -> Progress {
        for _ in 0..budget {
            let Some((at, due)) = self.agenda.next_beside(&mut self.churn, until) else {
                self.now = self.now.max(until);
                self.add_role_time();
                return Progress { done: until.0, total: until.0 };
            };
            self.done += 1;
            self.now = at;
            match due {
                Due::Change { node, up } => self.change(node, up),
                Due::Planned(task) => self.perform(task),
            }
        }
        Progress { done: self.now.0.min(until.0.saturating_sub(1)), total: until.0 }
    }

    fn perform(&mut self, task: Task) {
        match task {
            Task::Change(node, up) => self.change(node, up),
            Task::Join(node) => self.join(node),
            Task::Detect { event, noticer } => self.detect(event, noticer),
            Task::Report { event, reporter } => self.report(event, reporter),
            Task::Reported { event, reporter, leader, slice } => {
                self.reported(event, reporter, leader, slice);
            }
            Task::NotifyNextSlice(slice) => self.turn(slice),
            Task::ToSlice { from, to, leader, upto } => self.across(from, to, leader, upto),
            Task::RetrySlice { from, to } => self.notify_slice(from, to),
            Task::Flush(slice) => self.flush(slice),
            Task::NotifyUnit(unit) => self.notify_unit(unit),
            Task::UnitNotified { unit, leader, sender, upto } => {
                self.unit_notified(unit, leader, sender, upto)
            }
            Task::TakeOver(slice) => self.take_over(slice),
            Task::Lookup => self.random_lookup(),
        }
    }

    /// Schedules a join or a crash.
    pub fn ask(&mut self, at: Time, node: u32, up: bool) {
        self.agenda.plan(at.max(self.now), Task::Change(node, up));
    }

    /// Resets the statistics, to exclude a warm-up.
    pub fn reset_statistics(&mut self) {
        self.add_role_time();
        self.traffic = TrafficStats::default();
        self.lookups = Lookups::default();
        self.spread = DisseminationStats::default();
    }

    fn plan_in(&mut self, span: Time, task: Task) {
        self.agenda.plan(self.now + span, task);
    }

    /// Returns the latency between two nodes: 0.1 ms per unit of distance.
    fn latency(&self, a: u32, b: u32) -> Time {
        Time(self.distance(a, b) / 10)
    }

    /// Returns the time of a node's first keep-alive at or after `at`.
    fn next_keep_alive(&self, node: u32, at: Time) -> Time {
        let (period, phase) = (self.settings.t_small.0, self.nodes[node as usize].phase);
        let behind = (at.0 + period - phase) % period;
        Time(at.0 + if behind == 0 { 0 } else { period - behind })
    }

    /// Returns the time from the first missed keep-alive to the detection of a failure.
    fn detection_delay(&self) -> Time {
        Time(self.settings.t_small.0 * u64::from(self.settings.attempts - 1))
    }

    /// Returns the time at which `node` detects that a neighbour failed at `died`.
    fn detection_time(&self, node: u32, died: Time) -> Time {
        self.next_keep_alive(node, died) + self.detection_delay()
    }

    /// Returns the distance between two nodes, in thousandths of a unit.
    fn distance(&self, a: u32, b: u32) -> u64 {
        self.nodes[a as usize].place.distance(self.nodes[b as usize].place)
    }

    fn role(&self, node: u32) -> Role {
        let unit = self.layout.unit_of(node);
        if self.slices[self.layout.slice_of_unit(unit) as usize].current_leader == node {
            Role::SliceLeader
        } else if self.units[unit as usize].leader == node {
            Role::UnitLeader
        } else {
            Role::Ordinary
        }
    }

    /// Counts a message with `events` events, and returns its latency.
    fn send(&mut self, kind: Kind, from: u32, to: u32, events: u32) -> Time {
        if from == to {
            return Time(0);
        }
        let bytes = HEADER_BYTES + NODE_BYTES * u64::from(events);
        self.traffic.message(kind, self.role(from), self.role(to), bytes);
        self.latency(from, to)
    }

    /// Adds the elapsed time to the node-time of each role.
    fn add_role_time(&mut self) {
        let span = u128::from(self.now.since(self.counted_until).0);
        self.counted_until = self.now;
        let [units, slices, both] = self.leader_counts;
        let ordinary = u64::from(self.live).saturating_sub(units + slices - both);
        let counts = [ordinary, units - both, slices];
        for (presence, count) in self.traffic.presence.iter_mut().zip(counts) {
            *presence += u128::from(count) * span;
        }
    }

    /// Returns one slice's share of `leader_counts`.
    fn leaders_of(&self, slice: u32) -> [u64; 3] {
        let current_leader = self.slices[slice as usize].current_leader;
        let units = self.layout.units_of(slice).filter(|&unit| self.unit_leader(unit) != NONE);
        let both = current_leader != NONE
            && self.unit_leader(self.layout.unit_of(current_leader)) == current_leader;
        [units.count() as u64, u64::from(current_leader != NONE), u64::from(both)]
    }

    fn unit_leader(&self, unit: u32) -> u32 {
        self.units[unit as usize].leader
    }

    /// Applies a change to a slice's leaders, and updates their counts.
    fn update_leaders(&mut self, slice: u32, change: impl FnOnce(&mut Self)) {
        self.add_role_time();
        let before = self.leaders_of(slice);
        change(self);
        let after = self.leaders_of(slice);
        for (index, total) in self.leader_counts.iter_mut().enumerate() {
            *total = *total + after[index] - before[index];
        }
    }

    /// Returns the settings, after clamping.
    pub fn settings(&self) -> &Settings {
        &self.settings
    }

    pub fn layout(&self) -> &Layout {
        &self.layout
    }

    /// Returns the membership events so far.
    pub fn history(&self) -> &History {
        &self.history
    }

    pub fn now(&self) -> Time {
        self.now
    }

    /// Returns the number of live nodes.
    pub fn live(&self) -> u32 {
        self.live
    }

    /// Returns the number of nodes, including those that are offline.
    pub fn pool(&self) -> u32 {
        self.nodes.len() as u32
    }

    /// True if the node is up and has joined.
    pub fn is_up(&self, node: u32) -> bool {
        node != NONE && self.nodes[node as usize].live
    }

    pub fn id(&self, node: u32) -> Id {
        self.nodes[node as usize].id
    }

    /// Returns a node's position in the plane.
    pub fn place(&self, node: u32) -> Position {
        self.nodes[node as usize].place
    }

    /// Returns the current leader of a slice.
    pub fn acting_leader(&self, slice: u32) -> Option<u32> {
        Some(self.slices[slice as usize].current_leader).filter(|&leader| leader != NONE)
    }

    /// Returns the traffic by role and message kind.
    pub fn traffic(&self) -> &TrafficStats {
        &self.traffic
    }

    pub fn lookups(&self) -> &Lookups {
        &self.lookups
    }

    pub fn spread(&self) -> &DisseminationStats {
        &self.spread
    }

    /// Predicts the failed first attempts per million lookups: the event `rate`, in events per 1,000
    /// seconds, times the mean delay of an event, divided by the number of nodes.
    pub fn predicted_failures(&self, rate: u64) -> u64 {
        let unheard = u128::from(rate) * u128::from(self.spread.mean_delay().0);
        // Convert from thousandths times microseconds to parts per million.
        (unheard / 1000 / u128::from(self.live.max(1))) as u64
    }

    /// Returns the number of simulation steps so far.
    pub fn done(&self) -> u64 {
        self.done
    }

    /// Returns the memory that the shared tables use.
    pub fn table_bytes(&self) -> u64 {
        let waves: u64 = self.units.iter().map(Unit::bytes).sum();
        let slices: u64 = self.slices.iter().map(Slice::bytes).sum();
        let events = u64::from(self.history.len()) * size_of::<Event>() as u64;
        let nodes = self.nodes.len() as u64 * (size_of::<Node>() as u64 + 8);
        let exceptions = (self.learned.len() + self.missed.len()) as u64 * 16;
        waves + slices + events + nodes + exceptions
    }

    /// Returns the number of entries that separate tables would have.
    pub fn table_entries(&self) -> u64 {
        u64::from(self.live) * u64::from(self.table_size())
    }
}

/// Creates twice as many nodes as are initially up.
fn pool(settings: &Settings) -> Vec<Node> {
    let population = Population::random(settings.nodes * 2, settings.seed);
    let up = half(population.len(), settings.seed);
    let node = |(number, live): (u32, bool)| Node {
        id: population.id(number),
        place: population.position(number),
        live,
        is_initial_member: live,
        joining: false,
        table_at: Time(0),
        died_at: Time(0),
        phase: position(population.id(number)) % settings.t_small.0,
    };
    (0..population.len()).zip(up).map(node).collect()
}

/// Returns an identifier's position on the ring, as a fraction of 2^64.
fn position(id: Id) -> u64 {
    (id.0 >> 64) as u64
}
