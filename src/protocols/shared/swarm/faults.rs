//! The faulty part of a run: moving partitions, held messages, restarts, Byzantine processes and a
//! steady stream of requests. It knows nothing about any particular algorithm.
//!
//! Most messages arrive at once, and faults, requests and timers mostly wait until none is in
//! flight. The algorithm then makes progress between the faults, and so has something to lose.

use super::Lemmas;
use super::run::{Failure, Move, Run};
use bivalent_engine::run::{InputSpec, Protocol, ProtocolText};
use bivalent_engine::sim::{KeyedRng, MessageId, Process, ProcessId, ProcessSet};

/// The numbers of steps from which a run draws its length. A short run ends its faults before a
/// one-time decision.
const LENGTHS: &[u32] = &[15, 50, 200, 1000, 1000, 2000];

/// The maximum number of held messages of one kind.
const MAX_HELD: usize = 8;

/// Subjects a run to random faults and requests.
pub fn inject<L: Lemmas>(run: &mut Run<L>, mut rng: KeyedRng) -> Result<(), Failure> {
    let length = *rng.pick(LENGTHS);
    let mut adversary = Adversary::new(run, rng);

    adversary.choose_byzantine_processes()?;
    if adversary.rng.chance(300) {
        adversary.move_partition(None);
    }

    for _ in 0..length {
        adversary.collect_sent(false);
        if adversary.is_over() {
            break;
        }
        adversary.step()?;
    }
    adversary.stop_processes()
}

/// The probabilities of one run, in thousandths.
struct Rates {
    /// For each step: that the adversary acts although messages are in flight.
    interrupt: u16,
    /// For each broadcast: that a new partition cuts its sender off in the middle of it.
    cut_broadcast: u16,

    /// For each action of the adversary: that it is of this kind. Otherwise a timer fires.
    partition: u16,
    release: u16,
    restart: u16,
    request: u16,

    /// For each timer that fires: that it is any timer instead of the earliest.
    haste: u16,

    /// For each message.
    loss: u16,
    reorder: u16,
    forge: u16,
    /// For each message, by kind. Only a few kinds are held in one run. If all were, the late
    /// messages would soon tell every old leader that it has been replaced.
    hold: Vec<u16>,
    /// For each held message: that a copy of it is delivered as well.
    duplicate: u16,
}

impl Rates {
    fn draw(rng: &mut KeyedRng, kinds: usize) -> Self {
        let hold = *rng.pick(&[50, 300, 600]);
        Self {
            interrupt: *rng.pick(&[0, 20, 50, 300]),
            cut_broadcast: *rng.pick(&[0, 10, 60]),
            partition: *rng.pick(&[12, 35, 100]),
            release: *rng.pick(&[40, 150, 400]),
            restart: *rng.pick(&[0, 0, 30, 200]),
            request: *rng.pick(&[100, 350, 600]),
            haste: *rng.pick(&[0, 0, 300]),
            loss: *rng.pick(&[0, 0, 30, 300]),
            reorder: *rng.pick(&[0, 300, 1000]),
            forge: *rng.pick(&[0, 100, 500]),
            hold: (0..kinds).map(|_| if rng.chance(250) { hold } else { 0 }).collect(),
            duplicate: *rng.pick(&[0, 450, 900]),
        }
    }
}

/// A message that the adversary has not dealt with yet.
#[derive(Clone, Copy)]
struct Flight {
    id: MessageId,
    /// True if it results from a released message, and passes every fault. The late exchange then
    /// completes, even across a partition.
    is_free: bool,
}

struct Adversary<'a, L: Lemmas> {
    run: &'a mut Run<L>,
    rng: KeyedRng,
    rates: Rates,
    /// The requests of this run. A frequent one is listed several times.
    inputs: Vec<InputSpec>,
    servers: Vec<ProcessId>,
    clients: Vec<ProcessId>,
    ready: Vec<Flight>,
    /// The held messages, by kind.
    held: Vec<Vec<MessageId>>,
    /// The servers on the smaller side of the partition.
    cut_off: ProcessSet,
    /// The process that has taken the last step.
    last: ProcessId,
}

/// Choosing the next step.
impl<'a, L: Lemmas> Adversary<'a, L> {
    fn new(run: &'a mut Run<L>, mut rng: KeyedRng) -> Self {
        let (protocol, settings) = (run.state.protocol(), &run.scenario.settings);
        let kinds = protocol.kinds(settings).len();

        // A request that names a process, such as a removal, disrupts more than a read or a write.
        let mut inputs = Vec::new();
        for input in protocol.inputs(settings) {
            let weights = if input.is_process { [0, 0, 0, 2] } else { [0, 1, 3, 8] };
            inputs.extend(std::iter::repeat_n(*input, *rng.pick(&weights)));
        }

        let servers: Vec<_> = run.processes(|it| !it.process.is_client()).iter().collect();
        Self {
            rates: Rates::draw(&mut rng, kinds),
            inputs,
            last: *rng.pick(&servers),
            servers,
            clients: run.processes(|it| it.process.is_client()).iter().collect(),
            ready: Vec::new(),
            held: vec![Vec::new(); kinds],
            cut_off: ProcessSet::default(),
            run,
            rng,
        }
    }

    /// True if an algorithm that decides once has nothing left to do.
    fn is_over(&self) -> bool {
        !self.run.state.protocol().info().is_store
            && self.run.all().buffer.is_empty()
            && self.run.timers().next().is_none()
    }

    fn step(&mut self) -> Result<(), Failure> {
        if let Some((p, options)) = self.run.pending_choice() {
            return self.run.make(Move::Choose(p, self.rng.below(options)));
        }
        if !self.ready.is_empty() && !self.rng.chance(self.rates.interrupt) {
            return self.transmit();
        }

        if self.rng.chance(self.rates.partition) {
            self.move_partition(None);
        }

        let holds_messages = self.held.iter().any(|of_kind| !of_kind.is_empty());
        if holds_messages && self.rng.chance(self.rates.release) {
            self.release()
        } else if self.rng.chance(self.rates.restart) {
            // The process that has just acted has the most to forget.
            self.run.make(Move::Restart(self.last))
        } else if !self.inputs.is_empty() && self.rng.chance(self.rates.request) {
            self.request()
        } else {
            self.fire_timer()
        }
    }

    /// Takes over the messages of the last step.
    fn collect_sent(&mut self, is_free: bool) {
        let is_broadcast = self.run.outbox.len() > 1 && self.servers.contains(&self.last);
        if is_broadcast && self.rng.chance(self.rates.cut_broadcast) {
            self.move_partition(Some(self.last));
        }
        self.ready.extend(self.run.outbox.drain(..).map(|id| Flight { id, is_free }));
    }

    /// Returns a server, and prefers one that takes itself to be leader.
    fn pick_server(&mut self) -> ProcessId {
        let leaders = self.run.leaders();
        let picks_leader = !leaders.is_empty() && self.rng.chance(600);
        *self.rng.pick(if picks_leader { &leaders } else { &self.servers })
    }

    fn request(&mut self) -> Result<(), Failure> {
        self.last = match self.clients.is_empty() {
            true => self.pick_server(),
            false => *self.rng.pick(&self.clients),
        };

        // A client queues its requests, and a long queue would look like a stall.
        let mut monitors = self.run.state.monitors().iter();
        let is_busy = monitors.any(|it| it.waiting_processes().contains(self.last));
        if is_busy && self.clients.contains(&self.last) {
            return self.fire_timer();
        }

        let InputSpec { name, number, high, is_process, .. } = *self.rng.pick(&self.inputs);
        let values = if is_process { self.run.scenario.processes } else { high.min(99) + 1 };
        let text = match number {
            Some(_) => format!("{name}.{}", self.rng.below(values)),
            None => name.to_owned(),
        };
        self.run.make(Move::Request(self.last, text))
    }

    /// Fires a timer. In the order of their deadlines, leaders stay and cut-off servers time out.
    fn fire_timer(&mut self) -> Result<(), Failure> {
        let timers: Vec<_> = self.run.timers().collect();
        let Some(earliest) = timers.iter().min_by_key(|(_, it)| it.due) else { return Ok(()) };

        let is_hasty = self.rng.chance(self.rates.haste);
        let (p, pending) = if is_hasty { self.rng.pick(&timers) } else { earliest };
        self.last = *p;
        self.run.make(Move::Fire(*p, pending.timer))
    }
}

/// The network.
impl<L: Lemmas> Adversary<'_, L> {
    /// Replaces the partition by one that cuts off `target` or some other minority, or by none.
    fn move_partition(&mut self, target: Option<ProcessId>) {
        self.cut_off = ProcessSet::default();
        if target.is_none() && self.rng.chance(200) {
            return;
        }

        let first = target.unwrap_or_else(|| self.pick_server());
        self.cut_off.insert(first);
        let size = if self.rng.chance(700) { self.servers.len() as u32 / 2 } else { 1 };
        while self.cut_off.len() < size {
            self.cut_off.insert(*self.rng.pick(&self.servers));
        }
    }

    /// Delivers, holds or drops a message.
    fn transmit(&mut self) -> Result<(), Failure> {
        let is_reordered = self.rng.chance(self.rates.reorder);
        let index = if is_reordered { self.rng.below(self.ready.len() as u32) } else { 0 };
        let Flight { id, is_free } = self.ready.remove(index as usize);
        if is_free {
            return self.deliver(id);
        }

        let envelope = self.run.message(id);
        let kind = self.run.state.protocol().kind_of(&envelope.message);
        let hold = self.rates.hold[kind];

        // Clients reach both sides, and so can ask an old leader.
        let ends = [id.from, envelope.to];
        let crosses_partition = self.cut_off.contains(ends[0]) != self.cut_off.contains(ends[1])
            && ends.iter().all(|p| self.servers.contains(p));
        if crosses_partition || self.rng.chance(self.rates.loss) {
            return if hold > 0 { self.hold(id, kind) } else { self.run.drop_message(id) };
        }

        if !self.rng.chance(hold) {
            return self.deliver(id);
        }
        if !self.rng.chance(self.rates.duplicate) {
            return self.hold(id, kind);
        }
        self.hold_copy(id, kind)?;
        self.deliver(id)
    }

    fn deliver(&mut self, id: MessageId) -> Result<(), Failure> {
        self.forge(id)?;
        let envelope = self.run.message(id);
        self.last = envelope.to;
        self.run.make(Move::Deliver(envelope))
    }

    fn hold(&mut self, id: MessageId, kind: usize) -> Result<(), Failure> {
        let held = &mut self.held[kind];
        held.push(id);
        if held.len() <= MAX_HELD {
            return Ok(());
        }

        // Usually the new message goes, so that old ones can outlast several elections.
        let index = (self.rng.below(4 * MAX_HELD as u32) as usize).min(MAX_HELD);
        self.run.drop_message(held.swap_remove(index))
    }

    fn hold_copy(&mut self, id: MessageId, kind: usize) -> Result<(), Failure> {
        self.run.make(Move::Duplicate(self.run.message(id)))?;
        let copy = self.run.outbox.pop().expect("a duplicate is sent");
        self.held[kind].push(copy);
        Ok(())
    }

    /// Delivers a held message. The kind is drawn first, so that heartbeats do not crowd out rare
    /// messages.
    fn release(&mut self) -> Result<(), Failure> {
        let kinds: Vec<_> = (0..self.held.len()).filter(|it| !self.held[*it].is_empty()).collect();
        let kind = *self.rng.pick(&kinds);
        let index = self.rng.below(self.held[kind].len() as u32);
        let id = self.held[kind].swap_remove(index as usize);

        if self.rng.chance(self.rates.duplicate) {
            self.hold_copy(id, kind)?;
        }
        self.deliver(id)?;

        let is_free = self.rng.chance(700);
        self.collect_sent(is_free);
        Ok(())
    }
}

/// Faulty processes, as many as the algorithm tolerates.
impl<L: Lemmas> Adversary<'_, L> {
    fn choose_byzantine_processes(&mut self) -> Result<(), Failure> {
        let behaviours = self.run.all().byzantine_behaviours();
        if behaviours.is_empty() || self.rng.chance(500) {
            return Ok(());
        }

        let max_faulty = self.run.guarantee().max_faulty;
        let mut chosen: Vec<_> = (0..max_faulty).map(|_| *self.rng.pick(&self.servers)).collect();
        if self.clients.len() > 1 && self.rng.chance(200) {
            chosen.push(*self.rng.pick(&self.clients));
        }

        for p in chosen {
            let process = &self.run.all().state_of(p).process;
            let supported = (0..).zip(behaviours).filter(|(it, _)| process.supports_behaviour(*it));
            let supported: Vec<&str> = supported.map(|(_, name)| *name).collect();
            let behaviour = *self.rng.pick(&supported);
            self.run.make(Move::TurnByzantine(p, behaviour))?;
        }
        Ok(())
    }

    /// Sometimes changes a field of a message, if its sender is Byzantine.
    fn forge(&mut self, id: MessageId) -> Result<(), Failure> {
        let is_byzantine = self.run.all().state_of(id.from).behaviour().is_some();
        if !is_byzantine || !self.rng.chance(self.rates.forge) {
            return Ok(());
        }

        let envelope = self.run.message(id);
        let mut fields = L::Process::forgeable_fields(id.from, &envelope.message);
        fields.retain(|field| field.signer.is_none());
        if fields.is_empty() {
            return Ok(());
        }

        // A value near the true one passes the most checks.
        let field = *self.rng.pick(&fields);
        let value = match field.value {
            Some(value) => value.saturating_add(self.rng.below(5)).saturating_sub(2),
            None => self.rng.below(self.run.scenario.processes),
        };
        self.run.make(Move::Forge(envelope, field.name, value))
    }

    /// Sometimes stops servers permanently, so that the others must recover without them.
    fn stop_processes(&mut self) -> Result<(), Failure> {
        let guarantee = self.run.guarantee();
        let servers: ProcessSet = self.servers.iter().copied().collect();
        while self.run.faulty().intersection(servers).len() < guarantee.max_faulty
            && self.rng.chance(400)
        {
            let p = self.pick_server();
            if !self.run.faulty().contains(p) {
                self.run.make(Move::Stop(p))?;
            }
        }
        Ok(())
    }
}
