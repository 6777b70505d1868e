//! Reads from the event log what each replica has sent, received, prepared and executed.

use crate::pbft::Pbft;
use crate::pbft::config::Config;
use crate::pbft::digest::Digest;
use crate::pbft::messages::{
    Message, NewView, Output, Phase, Reason, Timer, View, ViewChange, Vote,
};
use crate::pbft::monitors::{ReplicationEvent, RequestId, SequenceNumber};
use crate::pbft::text::MESSAGE_KINDS;
use crate::{AnyMessage, AnyOutput, AnyProcess, AnyProtocol, AnyReason, AnyTimer, parts};
use bivalent_engine::check::KeyValueOperation;
use bivalent_engine::run::{LogReader, LoggedEffect, ProtocolText};
use bivalent_engine::sim::{
    Action, Event, HONEST_BEHAVIOUR, LossReason, MessageId, ProcessId, ProcessSet, Signed,
};
use bivalent_wire::{ChangeTrigger, ChartPhase, Fate, MarkNote, Outage, OutageKind};
use std::collections::BTreeMap;
use std::sync::Arc;

/// A message, or the part of a NEW-VIEW that is about one sequence number.
#[derive(Clone, Copy)]
pub(super) struct Mail {
    pub id: MessageId,
    pub kind: &'static str,
    pub phase: ChartPhase,
    /// The signer, which differs from the sender if the message is passed on.
    pub from: ProcessId,
    pub to: ProcessId,
    /// The digest of the request, or that of a reply's result.
    pub digest: Digest,
    pub sent: u32,
    pub ended: u32,
    pub fate: Fate,
}

/// One replica's part in one sequence number and view. Each stage has its request and its step.
#[derive(Clone, Default)]
pub(super) struct Row {
    pub inbox: Vec<Mail>,
    pub accepted: Option<(Digest, u32)>,
    pub prepared: Option<(Digest, u32)>,
    pub committed: Option<(Digest, u32)>,
    pub executed: Option<(Digest, u32)>,
    /// The reason why the replica has refused a proposal.
    pub refusal: Option<MarkNote>,
    /// The request that came with the accepted proposal, if it is not the one that was named.
    pub attached: Option<Digest>,
}

/// A replica's VIEW-CHANGE, in the version that was sent to the new primary.
pub(super) struct Report {
    pub step: u32,
    pub change: Arc<Signed<ViewChange>>,
}

/// The change to one view.
#[derive(Default)]
pub(super) struct Change {
    pub reports: Vec<Report>,
    /// The VIEW-CHANGEs that were sent to the new primary.
    pub mail: Vec<Mail>,
    /// The first NEW-VIEW, with the step that sent it.
    pub begun: Option<(Arc<Signed<NewView>>, u32)>,
    pub trigger: Option<ChangeTrigger>,
    pub awaited: Option<Digest>,
}

/// A client's request and its replies.
#[derive(Default)]
pub(super) struct Exchange {
    /// The requests with this ID. Only a Byzantine client has several.
    pub requests: Vec<(Digest, KeyValueOperation)>,
    pub issued: u32,
    pub mail: Vec<Mail>,
    /// The results that were sent in full.
    pub results: Vec<u32>,
    pub executed_by: ProcessSet,
    /// The result that the client has accepted, with the step.
    pub accepted: Option<(u32, u32)>,
}

/// Two results of correct replicas that differ.
#[derive(Clone, Copy)]
pub(super) struct Conflict {
    pub sequence: SequenceNumber,
    /// The view and the replica of each result, the earlier first.
    pub sides: [(View, ProcessId); 2],
}

/// The events in a range of steps, by sequence number and view.
pub struct Record {
    pub(super) config: Config,
    /// The first step that has been read.
    pub(super) first: u32,
    /// The step to read next.
    next: u32,
    /// The rows of all replicas, for each sequence number and view.
    pub(super) slots: BTreeMap<(SequenceNumber, View), Vec<Row>>,
    pub(super) changes: BTreeMap<View, Change>,
    pub(super) exchanges: BTreeMap<RequestId, Exchange>,
    pub(super) outages: Vec<Outage>,
    pub(super) byzantine: ProcessSet,
    /// The replicas that have lost their disks, whose results prove nothing.
    wiped: ProcessSet,
    /// The last sequence number that each replica has executed or fetched.
    pub(super) last_executed: Vec<SequenceNumber>,
    pub(super) conflict: Option<Conflict>,
    /// The step of the user's latest request at a time when no other was open.
    pub(super) story_step: u32,
    /// The last sequence number that had been executed by then.
    pub(super) story_floor: SequenceNumber,
}

fn typed(message: &AnyMessage) -> Option<&Message> {
    if let AnyMessage::Pbft(message) = message { Some(message) } else { None }
}

impl Record {
    /// Creates a record that begins at step `first`. `None` if the run is not one of PBFT.
    pub fn new(log: LogReader<'_, AnyProtocol>, first: u32) -> Option<Self> {
        let config = match log.current_state().state_of(ProcessId(0)).process {
            AnyProcess::Pbft(it) if parts::pbft::PART.is_linked() => *it.process.config(),
            _ => return None,
        };
        Some(Self {
            config,
            first,
            next: first,
            slots: BTreeMap::new(),
            changes: BTreeMap::new(),
            exchanges: BTreeMap::new(),
            outages: Vec::new(),
            byzantine: ProcessSet::default(),
            wiped: ProcessSet::default(),
            last_executed: vec![0; config.replicas as usize],
            conflict: None,
            story_step: 0,
            story_floor: 0,
        })
    }

    /// Returns the steps that have been read.
    pub fn steps(&self) -> std::ops::Range<u32> {
        self.first..self.next
    }

    /// Reads on to step `last`. Unless the record begins at step 0, that must be the current step.
    pub fn read_to(&mut self, log: LogReader<'_, AnyProtocol>, last: u32) {
        for step in self.next..=last {
            self.read_step(log, step);
            self.next = step + 1;
        }
        if self.first == 0 {
            return;
        }

        // Only the state tells of the faults before the first step.
        for p in self.config.replica_ids() {
            let state = log.current_state().state_of(p);
            self.byzantine.set(p, state.is_byzantine);
            if state.status.is_down() {
                self.begin_outage(p, OutageKind::Crash, 0);
            }
        }
    }

    fn read_step(&mut self, log: LogReader<'_, AnyProtocol>, step: u32) {
        let Some(event) = log.step_record(step).map(|record| &record.event) else { return };
        let effects = log.effects(step);
        match event {
            Event::Deliver { id, to, origin } => {
                let reason = effects.iter().find_map(|effect| match effect {
                    LoggedEffect::Ignored(_, AnyReason::Pbft(reason)) => Some(*reason),
                    _ => None,
                });
                let is_lost = |it: &LoggedEffect<AnyProcess>| matches!(it, LoggedEffect::Lost { id: lost, .. } if lost == id);
                let message = log.sent_message(*origin).and_then(|sent| typed(sent.message));
                if let Some(message) = message.filter(|_| !effects.iter().any(is_lost)) {
                    self.deliver((*id, *to, message), reason, step);
                }
            }
            Event::Intervention(action) => self.intervene(action, step),
            _ => {}
        }

        for effect in effects {
            match effect {
                LoggedEffect::Sent { id, to, message: AnyMessage::Pbft(message), .. } => {
                    self.send((*id, *to, message), step);
                }
                LoggedEffect::Lost { id, to, message: AnyMessage::Pbft(message), why, origin } => {
                    if origin.is_none() {
                        self.send((*id, *to, message), step);
                    }
                    self.lose((*id, *to, message), *why, step);
                }
                LoggedEffect::Output(p, AnyOutput::Pbft(output)) => {
                    self.note_output(*p, output, event, step);
                }
                LoggedEffect::CrashedMidStep(p) => self.begin_outage(*p, OutageKind::Crash, step),
                _ => {}
            }
        }
    }

    /// True if the properties cover the results of replica `p`.
    pub(super) fn is_correct(&self, p: ProcessId) -> bool {
        !self.byzantine.contains(p) && !self.wiped.contains(p)
    }

    /// Returns the rows of a sequence number in each view, in ascending order.
    pub(super) fn slots_of(
        &self,
        sequence: SequenceNumber,
    ) -> impl DoubleEndedIterator<Item = (View, &[Row])> {
        let slots = self.slots.range((sequence, 0)..=(sequence, View::MAX));
        slots.map(|((_, view), rows)| (*view, rows.as_slice()))
    }

    fn row_mut(&mut self, sequence: SequenceNumber, view: View, p: ProcessId) -> Option<&mut Row> {
        let replicas = self.config.replicas as usize;
        let rows =
            self.slots.entry((sequence, view)).or_insert_with(|| vec![Row::default(); replicas]);
        rows.get_mut(p.0 as usize)
    }
}

/// A message with its ID and its receiver.
type Transfer<'a> = (MessageId, ProcessId, &'a Message);

/// Returns the votes and proposals in a message.
fn votes_in(message: &Message) -> &[Signed<Vote>] {
    match message {
        Message::PrePrepare(vote, _) | Message::Vote(vote) => std::slice::from_ref(vote),
        Message::NewView(new_view) => &new_view.pre_prepares,
        _ => &[],
    }
}

/// The fates of messages.
impl Record {
    /// Calls `change` with each list to which a message belongs, and its entry for that list.
    fn file(
        &mut self,
        (id, to, message): Transfer<'_>,
        step: u32,
        change: &mut dyn FnMut(&mut Vec<Mail>, Mail),
    ) {
        let (fate, (kind, _)) = (Fate::InFlight, MESSAGE_KINDS[Pbft.kind_of(message)]);
        let (sent, ended) = (step, step);
        let mail =
            |phase, from, digest| Mail { id, kind, phase, from, to, digest, sent, ended, fate };

        for vote in votes_in(message) {
            let phase = match vote.phase {
                Phase::PrePrepare => ChartPhase::PrePrepare,
                Phase::Prepare => ChartPhase::Prepare,
                Phase::Commit => ChartPhase::Commit,
            };
            let is_proposal = vote.phase == Phase::PrePrepare;
            if is_proposal && vote.signer() != self.config.primary(vote.view) {
                continue;
            }
            if let Some(row) = self.row_mut(vote.sequence, vote.view, to) {
                change(&mut row.inbox, mail(phase, vote.signer(), vote.digest));
            }
        }

        match message {
            Message::ViewChange(it) if to == self.config.primary(it.view) => {
                let list = &mut self.changes.entry(it.view).or_default().mail;
                change(list, mail(ChartPhase::Report, it.signer(), Digest::NULL));
            }
            Message::Request(request) if id.from == request.signer() => {
                let digest = Digest::of_request(request);
                let issued = Exchange { issued: step, ..Exchange::default() };
                let exchange = self.exchanges.entry(RequestId::of(request)).or_insert(issued);
                if !exchange.requests.contains(&(digest, request.operation)) {
                    exchange.requests.push((digest, request.operation));
                }
                change(&mut exchange.mail, mail(ChartPhase::Request, id.from, digest));
            }
            Message::Reply(reply) => {
                let key = RequestId { client: to, timestamp: reply.timestamp };
                let Some(exchange) = self.exchanges.get_mut(&key) else { return };
                if let Some(result) = reply.outcome.full()
                    && !exchange.results.contains(&result)
                {
                    exchange.results.push(result);
                }
                let digest = reply.outcome.digest();
                change(&mut exchange.mail, mail(ChartPhase::Reply, reply.signer(), digest));
            }
            _ => {}
        }
    }

    fn send(&mut self, transfer @ (id, to, message): Transfer<'_>, step: u32) {
        self.file(transfer, step, &mut |list, mail| list.push(mail));

        // A primary accepts a proposal by making it, and a backup by sending its PREPARE.
        for vote in votes_in(message) {
            if vote.phase != Phase::Commit
                && let Some(row) = self.row_mut(vote.sequence, vote.view, vote.signer())
            {
                row.accepted.get_or_insert((vote.digest, step));
            }
        }

        match message {
            Message::ViewChange(change) if change.signer() == id.from => {
                let is_to_primary = to == self.config.primary(change.view);
                let reports = &mut self.changes.entry(change.view).or_default().reports;
                let change = Arc::clone(change);
                match reports.iter_mut().find(|known| known.change.signer() == id.from) {
                    Some(known) if is_to_primary => known.change = change,
                    Some(_) => {}
                    None => reports.push(Report { step, change }),
                }
            }
            Message::NewView(it) if it.signer() == self.config.primary(it.view) => {
                let change = self.changes.entry(it.view).or_default();
                change.begun.get_or_insert((Arc::clone(it), step));
            }
            _ => {}
        }
    }

    /// Gives a message in flight its fate, or removes it if `fate` is `None`.
    fn settle(&mut self, transfer: Transfer<'_>, fate: Option<Fate>, step: u32) {
        self.file(transfer, step, &mut |list, mail| {
            let is_it = |known: &Mail| known.id == mail.id && known.fate == Fate::InFlight;
            match (list.iter().rposition(is_it), fate) {
                (Some(index), Some(fate)) => {
                    list[index] = Mail { fate, ended: step, ..list[index] }
                }
                (Some(index), None) => _ = list.remove(index),
                (None, Some(fate)) => list.push(Mail { fate, ..mail }),
                (None, None) => {}
            }
        });
    }

    /// Notes a loss. A forgery takes the place of its original, which leaves no trace.
    fn lose(&mut self, transfer: Transfer<'_>, why: LossReason, step: u32) {
        self.settle(transfer, (why != LossReason::Forged).then_some(Fate::Lost), step);
    }

    /// Notes an arrival. `reason` is given if the receiver has ignored the message.
    fn deliver(
        &mut self,
        transfer @ (_, to, message): Transfer<'_>,
        reason: Option<Reason>,
        step: u32,
    ) {
        let is_kept = match (message, reason) {
            (_, None) | (Message::Reply(_), _) | (_, Some(Reason::Undecided)) => true,
            // A vote that has overtaken the NEW-VIEW of its view is counted when that view begins.
            (Message::PrePrepare(vote, _) | Message::Vote(vote), Some(reason)) => match reason {
                Reason::OtherView(own) => vote.view > own,
                Reason::ChangingView(own) => vote.view >= own,
                _ => false,
            },
            _ => false,
        };
        self.settle(transfer, Some(if is_kept { Fate::Arrived } else { Fate::Uncounted }), step);

        for vote in votes_in(message).iter().filter(|vote| vote.phase == Phase::PrePrepare) {
            let Some(row) = self.row_mut(vote.sequence, vote.view, to) else { continue };
            let refusal = match (message, reason) {
                (_, Some(Reason::WrongDigest)) => Some(MarkNote::BadDigest),
                (_, Some(Reason::InvalidMac)) => Some(MarkNote::BadMac),
                (_, Some(Reason::OutsideWaterMarks(_, high))) if vote.sequence > high => {
                    Some(MarkNote::TooHigh)
                }
                (Message::NewView(_), Some(Reason::Invalid)) => Some(MarkNote::BadNewView),
                _ => None,
            };
            row.refusal = row.refusal.or(refusal);
            if let (Message::PrePrepare(_, Some(request)), None) = (message, reason) {
                row.attached = Some(Digest::of_request(request)).filter(|it| *it != vote.digest);
            }
        }
    }
}

/// The progress of replicas and clients.
impl Record {
    fn note_output(&mut self, p: ProcessId, output: &Output, event: &Event<AnyProcess>, step: u32) {
        match *output {
            Output::Prepared(view, sequence, digest) => {
                if let Some(row) = self.row_mut(sequence, view, p) {
                    row.accepted.take_if(|(accepted, _)| *accepted != digest);
                    row.accepted.get_or_insert((digest, step));
                    row.prepared = Some((digest, step));
                }
            }
            Output::Event(ReplicationEvent::Committed { sequence, view, digest }) => {
                let Some(row) = self.row_mut(sequence, view, p) else { return };
                let proposed = row.inbox.iter().map(|mail| mail.digest);
                let mut known = row.accepted.map(|(own, _)| own).into_iter().chain(proposed);
                row.committed = known.find(|it| it.prefix_u64() == digest).map(|it| (it, step));
                row.prepared = row.prepared.or(row.committed);
                self.compare(sequence, (view, p), |row| row.committed);
            }
            Output::Event(ReplicationEvent::Executed { sequence, request, operation, .. }) => {
                self.last_executed[p.0 as usize] = sequence;
                self.execute(p, sequence, request.map(|id| (id, operation)), step);
            }
            Output::Event(ReplicationEvent::Restored { sequence }) => {
                self.last_executed[p.0 as usize] = sequence;
            }
            Output::Event(ReplicationEvent::Accepted { request, result, .. }) => {
                if let Some(exchange) = self.exchanges.get_mut(&request) {
                    exchange.accepted.get_or_insert((result, step));
                }
            }
            Output::Event(ReplicationEvent::LostStorage) => _ = self.wiped.insert(p),
            Output::StartedViewChange(view) if !self.byzantine.contains(p) => {
                if let Event::Fire { timer: AnyTimer::Pbft(timer), .. } = event {
                    self.time_out(p, view, *timer);
                }
            }
            _ => {}
        }
    }

    /// Notes an execution in the view that has committed it. `request` is `None` for the null request.
    fn execute(
        &mut self,
        p: ProcessId,
        sequence: SequenceNumber,
        request: Option<(RequestId, Option<KeyValueOperation>)>,
        step: u32,
    ) {
        let mut views = self.slots_of(sequence).rev();
        let latest = views.find_map(|(view, rows)| Some((view, rows[p.0 as usize].committed?.0)));
        drop(views);
        let Some((view, mut digest)) = latest else { return };

        // A replica that does not check digests may execute another request than it has committed.
        if let Some((id, operation)) = request
            && let Some(exchange) = self.exchanges.get_mut(&id)
        {
            exchange.executed_by.insert(p);
            let mut fitting =
                exchange.requests.iter().filter(|it| operation.is_none_or(|own| own == it.1));
            if fitting.clone().all(|(known, _)| *known != digest) {
                digest = fitting.next().map_or(digest, |(known, _)| *known);
            }
        }

        if let Some(row) = self.row_mut(sequence, view, p) {
            row.executed = Some((digest, step));
        }
        self.compare(sequence, (view, p), |row| row.executed);
    }

    /// Notes the first conflict between a new result and one of the same kind.
    fn compare(
        &mut self,
        sequence: SequenceNumber,
        (view, p): (View, ProcessId),
        result: fn(&Row) -> Option<(Digest, u32)>,
    ) {
        let Some((own, _)) = result(&self.slots[&(sequence, view)][p.0 as usize]) else { return };
        if self.conflict.is_some() || !self.is_correct(p) {
            return;
        }

        let mut others = Vec::new();
        for (other_view, rows) in self.slots_of(sequence) {
            for q in self.config.replica_ids().filter(|q| self.is_correct(*q)) {
                let other = result(&rows[q.0 as usize]).filter(|(digest, _)| *digest != own);
                others.extend(other.map(|(_, step)| (step, other_view, q)));
            }
        }
        let first = others.into_iter().min();
        self.conflict =
            first.map(|(_, earlier, q)| Conflict { sequence, sides: [(earlier, q), (view, p)] });
    }

    fn time_out(&mut self, p: ProcessId, view: View, timer: Timer) {
        let change = self.changes.entry(view).or_default();
        if change.trigger.is_some() {
            return;
        }
        if timer != Timer::Request {
            change.trigger = Some(ChangeTrigger::ViewChange);
            return;
        }

        change.trigger = Some(ChangeTrigger::Request);
        let open = self.exchanges.values().filter(|it| !it.executed_by.contains(p));
        let mut open = open.flat_map(|exchange| &exchange.requests);
        if let (Some((only, _)), None, 0) = (open.next(), open.next(), self.first) {
            change.awaited = Some(*only);
        }
    }
}

/// The user's actions.
impl Record {
    fn intervene<I>(&mut self, action: &Action<I>, step: u32) {
        match action {
            Action::Crash(p) => self.begin_outage(*p, OutageKind::Crash, step),
            Action::Recover(p, _) => self.end_outages(Some(*p), OutageKind::Crash, step),
            Action::Pause(p) => self.begin_outage(*p, OutageKind::Pause, step),
            Action::Resume(p) => self.end_outages(Some(*p), OutageKind::Pause, step),
            Action::Partition(group) => {
                for p in group {
                    self.begin_outage(*p, OutageKind::Partition, step);
                }
            }
            Action::Heal(from, to) => {
                for p in [from, to] {
                    self.end_outages(Some(*p), OutageKind::Partition, step);
                }
            }
            Action::HealAll => self.end_outages(None, OutageKind::Partition, step),
            Action::SetBehaviour(group, behaviour) if behaviour != HONEST_BEHAVIOUR => {
                self.byzantine = self.byzantine.union(group.iter().copied().collect());
            }
            Action::Input(..) if self.exchanges.values().all(|it| it.accepted.is_some()) => {
                self.story_step = step;
                self.story_floor = self.last_executed.iter().copied().max().unwrap_or(0);
            }
            _ => {}
        }
    }

    fn begin_outage(&mut self, p: ProcessId, kind: OutageKind, start: u32) {
        let is_open = |it: &Outage| (it.process, it.kind, it.end) == (p.0, kind, None);
        if self.config.is_replica(p) && !self.outages.iter().any(is_open) {
            self.outages.push(Outage { process: p.0, kind, start, end: None });
        }
        if kind == OutageKind::Crash {
            self.end_outages(Some(p), OutageKind::Pause, start);
        }
    }

    /// Ends the outages of one kind at replica `p`, or at all replicas.
    fn end_outages(&mut self, p: Option<ProcessId>, kind: OutageKind, step: u32) {
        for outage in &mut self.outages {
            if outage.kind == kind && p.is_none_or(|p| p.0 == outage.process) {
                outage.end.get_or_insert(step);
            }
        }
    }
}
