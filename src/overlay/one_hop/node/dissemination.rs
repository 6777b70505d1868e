//! Dissemination: how a membership event, a join or a departure, reaches every node.
//!
//! The ring is divided into slices, and each slice into units. An event takes four steps:
//!
//! | Step | From | To | Sent | Queued by |
//! |---|---|---|---|---|
//! | 1 | The node that notices it | Its slice leader | At once | `report` |
//! | 2 | That slice leader | Every other slice leader | Once every `t_big` | `announce_to_slices` |
//! | 3 | Each slice leader | Its unit leaders | After `t_wait` | `log_for_units` |
//! | 4 | Each node, from the unit leader outwards | Its neighbour | With the next keep-alive | `pass_on` |
//!
//! Each edge of this hierarchy has a queue, so that one message carries many events. A queue is
//! emptied when it is sent, so a receiver that acknowledges events and then fails takes them with it.
//! To recover, a node sends its events again whenever the node at the other end of an edge changes.
//! This way of recovering is this project's own. The [parent module](crate::one_hop) names the
//! sources of the other rules.

use super::{Change, Cx, Entry, Message, OneHopNode, Out, Output, Route, Timer};
use crate::Node;
use bivalent_engine::sim::Time;

// The four steps.
impl OneHopNode {
    /// Step 1: queues an event for the slice leader.
    ///
    /// With one node collecting the events of a slice, an event that several nodes notice is spread
    /// only once.
    pub(super) fn report(&mut self, change: Change) {
        advance(&mut self.table[change.node as usize].reported, change);

        for channel in &mut self.channels {
            if channel.route == Route::Leader {
                channel.push(change);
            }
        }
    }

    /// Step 2: queues an event for the leaders of the other slices, unless it was queued before.
    fn announce_to_slices(&mut self, cx: Cx<'_>, change: Change) {
        let is_new = advance(&mut self.table[change.node as usize].announced, change);
        if is_new {
            self.enqueue(cx, change, |channel| matches!(channel.route, Route::Slice(_)));
        }
    }

    /// Step 3: queues an event for the leaders of this slice's units, unless it was queued before.
    fn log_for_units(&mut self, cx: Cx<'_>, change: Change) {
        let is_new = advance(&mut self.table[change.node as usize].logged, change);
        if is_new {
            self.enqueue(cx, change, |channel| matches!(channel.route, Route::Unit(_)));
        }
    }

    /// Step 4: queues an event for the neighbours in the unit, except the one that sent it.
    ///
    /// An event thus moves away from the unit leader in both directions, and reaches each node once.
    /// Neighbours exchange keep-alives anyway, so this step needs no messages of its own.
    fn pass_on(&mut self, cx: Cx<'_>, change: Change, sender: Option<Node>) {
        let is_new = advance(&mut self.table[change.node as usize].heard, change);
        if is_new {
            self.enqueue(cx, change, |channel| {
                channel.leads_to_neighbour() && Some(channel.partner.node) != sender
            });
        }
    }

    /// Takes the next step for the events of a `Notify`, which are already in the table.
    pub(super) fn forward(
        &mut self,
        cx: Cx<'_>,
        (from, route): (Node, Route),
        changes: &[Change],
        is_recovery: bool,
    ) {
        // A joining node has no edges yet. It notes the events, and reports them once it has joined.
        if !self.is_member {
            return changes.iter().for_each(|&change| self.report(change));
        }

        let is_leader = self.is_slice_leader(cx.me);
        for &change in changes {
            match route {
                // After step 1. A slice leader reports to itself, and `send_queue` takes steps 2
                // and 3. Any other node was mistaken for the leader, and passes the report on.
                Route::Leader => self.report(change),

                // After step 2. The sender tells the other slices itself. But a recovered event may
                // come from a leader that failed when it had told only some of them.
                Route::Slice(_) if is_leader => {
                    self.tell_senders_leader(cx, change, from);
                    self.log_for_units(cx, change);
                    if is_recovery {
                        self.announce_to_slices(cx, change);
                    }
                }

                // After step 2, at a node that was mistaken for the leader.
                Route::Slice(_) => self.report(change),

                // After step 3. The unit leader starts the event in both directions.
                Route::Unit(_) => self.pass_on(cx, change, None),

                // During step 4. The event keeps its direction.
                Route::Successor | Route::Predecessor => self.pass_on(cx, change, Some(from)),
            }
        }
    }

    /// Queues a new event for the leader of the sender's slice, if by this table that is another node.
    ///
    /// Two leaders of one slice send each other nothing, so only a third can make them meet.
    fn tell_senders_leader(&mut self, cx: Cx<'_>, change: Change, sender: Node) {
        // Old events could circulate forever among the leaders of two split slices.
        let is_new = change.version > self.table[change.node as usize].logged;
        let route = Route::Slice(cx.config.slice_of(sender));
        if is_new && self.partner(route) != Some(sender) {
            self.enqueue(cx, change, |channel| channel.route == route);
        }
    }

    /// Queues an event on the edges that `is_target` selects.
    fn enqueue(&mut self, cx: Cx<'_>, change: Change, is_target: impl Fn(&Channel) -> bool) {
        for channel in &mut self.channels {
            if is_target(channel) && channel.carries_events(cx) {
                channel.push(change);
            }
        }
    }
}

// Sending the queues.
impl OneHopNode {
    /// Sends the queues that wait for `timer`. Without a timer, sends the reports of step 1.
    ///
    /// `is_periodic` also sends empty queues, because a keep-alive must test the neighbour even if
    /// there is no news.
    pub(super) fn send_queues(
        &mut self,
        cx: Cx<'_>,
        timer: Option<Timer>,
        is_periodic: bool,
        out: &mut Out,
    ) {
        for index in 0..self.channels.len() {
            let channel = &self.channels[index];
            let is_due = channel.timer() == timer;
            if is_due && (is_periodic || !channel.queue.is_empty()) {
                self.send_queue(cx, index, out);
            }
        }
    }

    /// Empties the queue of one edge, and hands its events to the receiver.
    fn send_queue(&mut self, cx: Cx<'_>, index: usize, out: &mut Out) {
        let channel = &mut self.channels[index];
        let (route, to) = (channel.route, channel.partner.node);
        let changes = std::mem::take(&mut channel.queue);
        let is_recovery = std::mem::take(&mut channel.is_recovery);

        if to != cx.me {
            let version = self.latest(cx.me).version;
            return out.request(to, Message::Notify { route, version, changes, is_recovery });
        }

        // This node is its own slice leader or unit leader, and takes the next steps without a message.
        for change in changes {
            if route == Route::Leader {
                self.log_for_units(cx, change);
                self.announce_to_slices(cx, change);
            } else {
                self.pass_on(cx, change, None);
            }
        }
    }

    /// Sets the timers of the queues that have events, and cancels the others. An overlay without
    /// events therefore comes to rest.
    pub(super) fn update_timers(&mut self, cx: Cx<'_>, out: &mut Out) {
        // Edges that share a timer are adjacent, so `dedup` removes every repetition.
        let waiting = self.channels.iter().filter(|channel| !channel.queue.is_empty());
        let mut wanted: Vec<Timer> = waiting.filter_map(Channel::timer).collect();
        wanted.dedup();

        for &timer in self.timers.iter().filter(|timer| !wanted.contains(timer)) {
            out.cancel_timer(timer);
        }

        // A running timer is left alone, so that later events join its batch without delaying it.
        for &timer in wanted.iter().filter(|timer| !self.timers.contains(timer)) {
            out.set_timer(timer, delay(cx, timer));
        }
        self.timers = wanted;
    }
}

/// Returns the time until the queues that wait for `timer` are sent.
fn delay(cx: Cx<'_>, timer: Timer) -> Time {
    let config = cx.config;
    match timer {
        Timer::KeepAlive => config.t_small,
        Timer::Units => config.t_wait,

        // Each other slice has its own turn within `t_big`, so that the leader's traffic is even.
        Timer::Slice(slice) => {
            let (slices, period) = (config.layout().slices(), config.t_big.0);
            let slices_ahead = (slice + slices - config.slice_of(cx.me)) % slices;
            let turn = period * u64::from(slices_ahead) / u64::from(slices - 1);
            let since_last_turn = (cx.now.0 + period - turn) % period;
            Time(period - since_last_turn)
        }
    }
}

// Maintaining the hierarchy while nodes join and fail.
impl OneHopNode {
    /// Points every edge at the node that the table now names for it.
    pub(super) fn update_channels(&mut self, cx: Cx<'_>, out: &mut Out) {
        let was_leader = self.is_slice_leader(cx.me);

        let mut old_channels = std::mem::take(&mut self.channels);
        for (route, receiver) in self.edges(cx) {
            let Some(receiver) = receiver else { continue };
            let index = old_channels.iter().position(|channel| channel.route == route);
            let old = index.map(|index| old_channels.remove(index));
            let channel = self.connect(cx, route, receiver, old);
            self.channels.push(channel);
        }

        // A change of the table can also give this node the slice's leadership, or take it away.
        let is_leader = self.is_slice_leader(cx.me);
        if is_leader && !was_leader {
            out.output(Output::TookOver);
        }
        if was_leader && !is_leader {
            self.step_down(old_channels);
        }
    }

    /// Returns the edges that the table implies, each with its receiver if there is one.
    ///
    /// Leaders follow from the membership alone. Nodes with equal tables therefore agree on them
    /// without an election, and a failed leader is replaced as soon as its failure is known.
    fn edges(&self, cx: Cx<'_>) -> Vec<(Route, Option<Node>)> {
        let config = cx.config;
        let is_up = |node| self.believes(node);
        let own_slice = config.slice_of(cx.me);
        let leader = config.slice_leader(own_slice, is_up);

        // Every node has the edges of steps 4 and 1.
        let mut edges = vec![
            (Route::Successor, config.after(cx.me).find(|&node| is_up(node))),
            (Route::Predecessor, config.after(cx.me).rfind(|&node| is_up(node))),
            (Route::Leader, leader),
        ];
        if leader != Some(cx.me) {
            return edges;
        }

        // A slice leader also has those of steps 3 and 2.
        let units = config.layout().units_of(own_slice);
        edges.extend(units.map(|unit| (Route::Unit(unit), config.unit_leader(unit, is_up))));
        for slice in 0..config.layout().slices() {
            if slice != own_slice {
                // Only an injected bug lets this node lead a second slice.
                let receiver = config.slice_leader(slice, is_up).filter(|&node| node != cx.me);
                edges.push((Route::Slice(slice), receiver));
            }
        }
        edges
    }

    /// Returns the channel to `receiver`. It keeps the waiting events of the edge's `old` channel.
    fn connect(&self, cx: Cx<'_>, route: Route, receiver: Node, old: Option<Channel>) -> Channel {
        // A receiver that has restarted counts as new, because its join has a higher version.
        let partner = self.latest(receiver);
        let is_new_partner = old.as_ref().is_none_or(|old| old.partner != partner);
        let mut channel = match old {
            Some(old) => Channel { partner, ..old },
            None => Channel { route, partner, queue: Vec::new(), is_recovery: false },
        };

        if is_new_partner && cx.config.recovers_events() {
            self.recover(cx, &mut channel);
        }

        // The new neighbour may belong to another unit.
        if !channel.carries_events(cx) {
            channel.queue = Vec::new();
            channel.is_recovery = false;
        }
        channel
    }

    /// Queues an edge's past events again, because its previous receiver may not have passed them on.
    fn recover(&self, cx: Cx<'_>, channel: &mut Channel) {
        let past_version: fn(&Entry) -> u32 = match channel.route {
            Route::Successor | Route::Predecessor => |entry| entry.heard,
            // A new slice leader cannot tell what the old one has spread, so it takes all it knows.
            Route::Leader if channel.partner.node == cx.me => |entry| entry.known,
            Route::Leader => |entry| entry.reported,
            Route::Unit(_) | Route::Slice(_) => |entry| entry.logged,
        };

        // Versions 0 and 1 describe the initial membership, which is no event.
        for (entry, node) in self.table.iter().zip(0..) {
            let version = past_version(entry);
            if version > 1 {
                channel.push(Change { node, version });
            }
        }
        channel.is_recovery = !channel.queue.is_empty();
    }

    /// Gives up the slice's leadership, and reports the events of the closed edges to the new leader.
    fn step_down(&mut self, closed: Vec<Channel>) {
        // If this node leads again, it must not skip an event as already queued.
        for entry in &mut self.table {
            entry.logged = 0;
            entry.announced = 0;
        }

        for change in closed.into_iter().flat_map(|channel| channel.queue) {
            self.report(change);
        }
    }

    /// Queues the events of a `Notify` that timed out for the edge's next receiver.
    pub(super) fn requeue(&mut self, cx: Cx<'_>, route: Route, changes: &[Change]) {
        // A node that has stepped down since it sent them no longer has a leader's edges.
        let needs_leader = matches!(route, Route::Unit(_) | Route::Slice(_));
        let is_edge_closed = needs_leader && !self.is_slice_leader(cx.me);

        for &change in changes {
            if is_edge_closed {
                self.report(change);
            } else {
                self.enqueue(cx, change, |channel| channel.route == route);
            }
        }
    }

    /// True if the node's own table makes it the leader of its slice.
    pub fn is_slice_leader(&self, me: Node) -> bool {
        self.partner(Route::Leader) == Some(me)
    }

    /// Returns the receiver on an edge.
    pub fn partner(&self, route: Route) -> Option<Node> {
        let channel = self.channels.iter().find(|channel| channel.route == route)?;
        Some(channel.partner.node)
    }

    /// Returns each edge of this node with its receiver and its waiting events.
    pub fn queues(&self) -> impl Iterator<Item = (Route, Node, &[Change])> {
        self.channels.iter().map(|it| (it.route, it.partner.node, &it.queue[..]))
    }
}

/// The events that wait to be sent along one edge.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Channel {
    route: Route,
    /// The receiver, and the version of its join.
    partner: Change,
    /// At most one event about each node, sorted by node.
    queue: Vec<Change>,
    /// True if the queue repeats past events for a new receiver.
    is_recovery: bool,
}

impl Channel {
    /// Queues an event. Of two events about one node, only the later matters.
    fn push(&mut self, change: Change) {
        let index = self.queue.partition_point(|queued| queued.node < change.node);
        if let Some(queued) = self.queue.get_mut(index)
            && queued.node == change.node
        {
            queued.version = queued.version.max(change.version);
        } else {
            self.queue.insert(index, change);
        }
    }

    fn leads_to_neighbour(&self) -> bool {
        matches!(self.route, Route::Successor | Route::Predecessor)
    }

    /// False for a neighbour beyond the border of the unit, which hears from its own unit leader.
    fn carries_events(&self, cx: Cx<'_>) -> bool {
        match self.route {
            Route::Successor => cx.config.precedes_in_unit(cx.me, self.partner.node),
            Route::Predecessor => cx.config.precedes_in_unit(self.partner.node, cx.me),
            Route::Leader | Route::Unit(_) | Route::Slice(_) => true,
        }
    }

    /// Returns the timer for which the queue waits. Reports wait for none.
    fn timer(&self) -> Option<Timer> {
        match self.route {
            Route::Leader => None,
            Route::Slice(slice) => Some(Timer::Slice(slice)),
            Route::Unit(_) => Some(Timer::Units),
            Route::Successor | Route::Predecessor => Some(Timer::KeepAlive),
        }
    }
}

/// Raises `version` to that of `change`. Returns true if it was lower.
fn advance(version: &mut u32, change: Change) -> bool {
    let is_new = change.version > *version;
    *version = change.version.max(*version);
    is_new
}
