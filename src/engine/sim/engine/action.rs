//! Preconditions and effects of injected faults and other user actions.

use super::queue::{NOT_QUEUED, PendingEvent};
use super::{DeliveryState, Engine};
use crate::sim::{
    Action, CanvasPosition, CrashRetention, Envelope, FailureModel, ForgeError, HONEST_BEHAVIOUR,
    InterventionRefusal, LocalClock, LossReason, MessageId, ObservedEffect, Observer,
    PARTS_PER_THOUSAND, Process, ProcessId, ProcessSet, ProcessStatus, RecoveredState, Recovery,
    Time, TimerId,
};
use bivalent_wire::compact::CompactSort;
use std::hash::Hash;

impl<P: Process> Engine<P> {
    /// Checks whether an action is possible now.
    ///
    /// # Errors
    ///
    /// Returns the reason if it is not.
    pub fn check_action(&self, action: &Action<P::Input>) -> Result<(), InterventionRefusal> {
        match action {
            Action::Input(p, _) | Action::Pause(p) => self.check_up(*p),
            Action::Crash(p) | Action::CrashDuring(p, _) => {
                self.check_up(*p)?;
                self.check_failure_model(*p, FailureModel::Stop)
            }
            Action::CrashDuringRestart(p, _) => self.check_action(&Action::Recover(*p, None)),
            Action::Recover(p, memory) => match self.status(*p)? {
                ProcessStatus::Crashed if *memory == Some(RecoveredState::Nothing) => {
                    self.check_failure_model(*p, FailureModel::Amnesia)
                }
                ProcessStatus::Crashed => Ok(()),
                ProcessStatus::Stopped => Err(InterventionRefusal::PermanentlyDown(*p)),
                _ => Err(InterventionRefusal::NotDown(*p)),
            },
            Action::Resume(p) => match self.status(*p)? {
                ProcessStatus::Paused => Ok(()),
                _ => Err(InterventionRefusal::NotPaused(*p)),
            },
            Action::Drop(id) | Action::Delay(id, _) | Action::Hurry(id, _) => {
                self.buffer_key_of(*id).map(|_| ())
            }
            Action::Duplicate(id) => {
                self.buffer_key_of(*id)?;
                let copies = self.env.copies.get(&(id.from, id.nth));
                require(copies != Some(&u16::MAX), InterventionRefusal::TooManyCopies(*id))
            }
            Action::Deliver(id) => {
                let envelope = self.envelope_of(*id)?;
                let is_paused =
                    self.configuration.state_of(envelope.to).status == ProcessStatus::Paused;
                require(!is_paused, InterventionRefusal::Paused(envelope.to))?;
                match self.fifo_predecessor(envelope) {
                    Some(first) => Err(InterventionRefusal::FifoViolation(*id, first)),
                    None => Ok(()),
                }
            }
            Action::Hold(id) => require(!self.is_held(*id)?, InterventionRefusal::Held(*id)),
            Action::Release(id) => require(self.is_held(*id)?, InterventionRefusal::NotHeld(*id)),
            Action::Fire(id) => {
                self.check_up(id.process)?;
                self.timer_kind(*id).map(|_| ()).ok_or(InterventionRefusal::NoSuchTimer(*id))
            }
            Action::Choose(p, option) => {
                self.check_up(*p)?;
                let options = self.configuration.state_of(*p).choices.first();
                let options = *options.ok_or(InterventionRefusal::NothingToChoose(*p))?;
                in_range("option", i64::from(*option), 0..=options as i32 - 1)
            }
            Action::Move(p, position) => {
                self.status(*p)?;
                let on_canvas = 0..=CanvasPosition::SIZE;
                in_range("x", i64::from(position.x), on_canvas.clone())?;
                in_range("y", i64::from(position.y), on_canvas)
            }
            Action::SetClock(p, clock) => {
                self.status(*p)?;
                let drifts = -LocalClock::MAX_DRIFT..=LocalClock::MAX_DRIFT;
                in_range("drift", i64::from(clock.drift), drifts)
            }
            Action::Cut(from, to) => {
                require(!self.link(*from, *to)?, InterventionRefusal::AlreadyCut(*from, *to))
            }
            Action::Heal(from, to) => {
                require(self.link(*from, *to)?, InterventionRefusal::NotCut(*from, *to))
            }
            Action::Partition(group) => group.iter().try_for_each(|p| self.status(*p).map(|_| ())),
            Action::SetLink(link, quality) => {
                if let Some((from, to)) = link {
                    self.link(*from, *to)?;
                }
                let chances = 0..=i32::from(PARTS_PER_THOUSAND);
                in_range("loss", i64::from(quality.loss), chances.clone())?;
                in_range("duplicate", i64::from(quality.duplicate), chances.clone())?;
                in_range("reorder", i64::from(quality.reorder), chances)
            }
            Action::Slow(link, _) => match link {
                Some((from, to)) => self.link(*from, *to).map(|_| ()),
                None => Ok(()),
            },
            Action::Lag(p, _) => self.status(*p).map(|_| ()),
            Action::Mute(p) | Action::Deafen(p) => {
                self.status(*p)?;
                self.check_failure_model(*p, FailureModel::Omission)
            }
            Action::SetFailures(p, _) => {
                let has_failed = self.status(*p)?.is_down()
                    || self.configuration.state_of(*p).byzantine.is_some();
                require(!has_failed, InterventionRefusal::HasFailed(*p))
            }
            Action::HealAll
            | Action::SetSchedule(_)
            | Action::SetCrashSemantics(_)
            | Action::Wait(_) => Ok(()),
            Action::SetBehaviour(group, behaviour) => self.check_behaviour(group, behaviour),
            Action::Forge(id, field, value) => self.forge_message(*id, field, *value).map(|_| ()),
            Action::Send(from, to, text) => {
                self.status(*to)?;
                self.compose_message(*from, text).map(|_| ())
            }
            Action::Replay(id, to) => {
                self.status(*to)?;
                let recorded = self.configuration.find_replayable(*id);
                let (by, _) = recorded.ok_or(InterventionRefusal::NotRemembered(*id))?;
                self.check_up(by)
            }
        }
    }

    /// Applies a user action that `check_action` has accepted.
    pub(super) fn apply_action(
        &mut self,
        action: Action<P::Input>,
        observer: &mut dyn Observer<P>,
    ) {
        match action {
            Action::Crash(p) => self.crash(p, observer),
            Action::CrashDuring(p, after) | Action::CrashDuringRestart(p, after) => {
                self.env.planned_crashes.insert(p, after);
            }
            Action::Recover(p, memory) => self.recover(p, memory, observer),
            Action::Pause(p) => self.configuration.state_mut(p).status = ProcessStatus::Paused,
            Action::Resume(p) => {
                self.configuration.state_mut(p).status = ProcessStatus::Up;
                self.requeue_events_of(p);
            }
            Action::Drop(id) => self.lose(|e| e.id == id, LossReason::Dropped, observer),
            Action::Duplicate(id) => self.duplicate(id, observer),
            Action::Delay(id, by) => self.delay(id, by),
            Action::Hurry(id, by) => {
                let now = self.env.now;
                self.reschedule(id, |flight| flight.due.since(by).max(now));
            }
            Action::Hold(id) => self.hold(id),
            Action::Release(id) => {
                let now = self.env.now;
                self.reschedule(id, |flight| flight.due.max(now));
            }
            Action::Input(p, input) => {
                (p, &input).hash(&mut self.env.digest);
                self.run_handler(p, observer, |process, cx, fx| process.input(cx, &input, fx));
            }
            Action::Move(p, position) => {
                self.env.positions[p.0 as usize] = position;
                for p in self.configuration.process_ids() {
                    self.configuration.state_mut(p).process.positions_changed(&self.env.positions);
                }
            }
            Action::SetClock(p, clock) => {
                self.env.clocks.insert(p, clock);
            }
            Action::Cut(from, to) => {
                self.env.network.cuts.insert((from, to));
            }
            Action::Heal(from, to) => {
                self.env.network.cuts.remove(&(from, to));
            }
            Action::Partition(group) => self.partition(&group),
            Action::Mute(p) => {
                let others = self.configuration.process_ids().filter(|other| *other != p);
                self.env.network.cuts.extend(others.map(|other| (p, other)));
            }
            Action::Deafen(p) => {
                let others = self.configuration.process_ids().filter(|other| *other != p);
                self.env.network.cuts.extend(others.map(|other| (other, p)));
            }
            Action::HealAll => self.env.network.cuts.clear(),
            Action::SetLink(Some(link), quality) => {
                self.env.network.links.insert(link, quality);
            }
            Action::SetLink(None, quality) => self.env.network.quality = quality,
            Action::Slow(Some(link), by) => {
                self.env.network.link_extra_latency.insert(link, by);
            }
            Action::Slow(None, by) => self.env.network.extra_latency = by,
            Action::Lag(p, lag) => self.set_lag(p, lag),
            Action::Wait(duration) => self.env.now += duration,
            Action::SetSchedule(schedule) => {
                self.env.schedule = schedule;
                self.requeue(|_| true);
            }
            Action::SetCrashSemantics(semantics) => self.env.crashes = semantics,
            Action::SetFailures(p, model) => {
                self.env.failures.insert(p, model);
            }
            Action::SetBehaviour(group, behaviour) => {
                self.set_behaviour(&group, &behaviour, observer)
            }
            Action::Forge(id, field, value) => self.replace(id, &field, value, observer),
            Action::Send(from, to, text) => {
                if let Ok(message) = self.compose_message(from, &text) {
                    self.send(from, to, (message, true), observer);
                }
            }
            Action::Replay(id, to) => {
                let recalled = self.configuration.find_replayable(id);
                if let Some((by, message)) = recalled.map(|(by, m)| (by, m.clone())) {
                    self.send(by, to, (message, true), observer);
                }
            }
            Action::Deliver(_) | Action::Fire(_) | Action::Choose(..) => {
                unreachable!("these are steps of their own: see `act`")
            }
        }
    }

    /// Checks that all processes of the group support the named behaviour.
    fn check_behaviour(
        &self,
        group: &[ProcessId],
        behaviour: &str,
    ) -> Result<(), InterventionRefusal> {
        let known = self.behaviour_named(behaviour);
        group.iter().try_for_each(|&p| {
            self.status(p)?;
            let process = &self.configuration.state_of(p).process;
            match known {
                Some(None) => Ok(()),
                Some(Some(behaviour)) if process.supports_behaviour(behaviour) => {
                    self.check_failure_model(p, FailureModel::Any)
                }
                _ => Err(InterventionRefusal::NoSuchBehaviour(p, process.behaviours())),
            }
        })
    }

    /// Looks up a Byzantine behaviour by name. Returns `Some(None)` for correct behaviour.
    pub(super) fn behaviour_named(&self, name: &str) -> Option<Option<u8>> {
        let known = self.configuration.byzantine_behaviours();
        if name == HONEST_BEHAVIOUR && !known.is_empty() {
            return Some(None);
        }
        known.iter().position(|known| *known == name).map(|position| Some(position as u8))
    }

    /// Returns a copy of a Byzantine process's message in transit with one field forged.
    ///
    /// # Errors
    /// If the message is not in transit, or its sender cannot forge that field.
    pub fn forge_message(
        &self,
        id: MessageId,
        field: &str,
        value: u32,
    ) -> Result<P::Message, InterventionRefusal> {
        let envelope = self.envelope_of(id)?;
        let slot = self.configuration.state_of(id.from);
        require(slot.behaviour().is_some(), InterventionRefusal::NotByzantine(id.from))?;
        let cx = self.configuration.context(id.from);
        slot.process.forge(cx, &envelope.message, field, value).map_err(|why| match why {
            ForgeError::NoSuchField => InterventionRefusal::NoSuchField(id),
            ForgeError::SignedBy(signer) => InterventionRefusal::Unforgeable { id, signer },
            ForgeError::NotClient(p) => InterventionRefusal::NotClient(p),
            ForgeError::NoRequest(client) => {
                InterventionRefusal::NoRequest { sender: id.from, client }
            }
            ForgeError::SameRequest(client) => {
                InterventionRefusal::SameRequest { sender: id.from, client }
            }
        })
    }

    /// Returns the message that `text` denotes, if `from` may send messages of its own.
    fn compose_message(
        &self,
        from: ProcessId,
        text: &str,
    ) -> Result<P::Message, InterventionRefusal> {
        self.check_up(from)?;
        let sender = self.configuration.state_of(from);
        sender.behaviour().ok_or(InterventionRefusal::NotByzantine(from))?;
        sender.process.parse_message(text).ok_or(InterventionRefusal::InvalidMessage)
    }

    fn status(&self, process: ProcessId) -> Result<ProcessStatus, InterventionRefusal> {
        let processes = self.configuration.process_count();
        let slot = self.configuration.get(process);
        slot.map(|s| s.status).ok_or(InterventionRefusal::NoSuchProcess { process, processes })
    }

    /// Checks that a process's failure model allows the faults of the model `least`.
    fn check_failure_model(
        &self,
        p: ProcessId,
        least: FailureModel,
    ) -> Result<(), InterventionRefusal> {
        let model = self.failure_model_of(p);
        require(model <= least, InterventionRefusal::OutsideFailureModel(p, model))
    }

    fn check_up(&self, p: ProcessId) -> Result<(), InterventionRefusal> {
        match self.status(p)? {
            ProcessStatus::Up => Ok(()),
            ProcessStatus::Paused => Err(InterventionRefusal::Paused(p)),
            ProcessStatus::Crashed | ProcessStatus::Stopped => Err(InterventionRefusal::Down(p)),
        }
    }

    /// Validates a link and returns true if it is cut.
    fn link(&self, from: ProcessId, to: ProcessId) -> Result<bool, InterventionRefusal> {
        self.status(from)?;
        self.status(to)?;
        require(from != to, InterventionRefusal::SelfLink(from))?;
        Ok(self.env.network.is_cut(from, to))
    }

    pub(super) fn buffer_key_of(&self, id: MessageId) -> Result<u32, InterventionRefusal> {
        self.configuration.buffer.find(id).ok_or(InterventionRefusal::NoSuchMessage(id))
    }

    fn envelope_of(&self, id: MessageId) -> Result<&Envelope<P::Message>, InterventionRefusal> {
        let key = self.buffer_key_of(id)?;
        self.configuration.buffer.get(key).ok_or(InterventionRefusal::NoSuchMessage(id))
    }

    fn is_held(&self, id: MessageId) -> Result<bool, InterventionRefusal> {
        Ok(self.delivery_state(self.buffer_key_of(id)?).held)
    }

    pub(super) fn timer_kind(&self, id: TimerId) -> Option<P::Timer> {
        let slot = self.configuration.get(id.process)?;
        slot.timers.iter().find(|t| t.nth == id.nth).map(|t| t.timer)
    }

    fn set_behaviour(
        &mut self,
        group: &[ProcessId],
        behaviour: &str,
        observer: &mut dyn Observer<P>,
    ) {
        let behaviour = self.behaviour_named(behaviour).flatten();
        let all: ProcessSet = group.iter().copied().collect();
        for &p in group {
            if self.configuration.state_of(p).byzantine.is_none() {
                self.env.byzantine_onsets.push((self.env.step, p));
            }
            let accomplices = all.without([p].into_iter().collect());
            self.apply_state_change(p, observer, |state, cx, fx| {
                state.set_behaviour(cx, behaviour, accomplices, fx);
            });
        }
    }

    /// Replaces a message in transit by a forged one with the same ID. The log records a loss and a
    /// send.
    fn replace(&mut self, id: MessageId, field: &str, value: u32, observer: &mut dyn Observer<P>) {
        let Ok(message) = self.forge_message(id, field, value) else { return };
        let Some(key) = self.configuration.buffer.find(id) else { return };
        let Some(original) = self.configuration.buffer.remove(key) else { return };
        let DeliveryState { due, held, origin, .. } = self.env.deliveries[key as usize];
        let (to, lost, why) = (original.to, &original.message, LossReason::Forged);
        observer.effect(ObservedEffect::Lost { id, to, message: lost, why, origin: Some(origin) });
        id.hash(&mut self.env.digest);
        P::digest_message(&message, &mut self.env.digest);
        self.record_for_replay(id.from, id, to, &message);
        let forged = Envelope { message, forged: true, ..original };
        self.put_in_transit(forged, due, Some(origin), observer);
        if held {
            self.hold(id);
        }
    }

    /// Records a message for replay, if `p` is Byzantine.
    pub(super) fn record_for_replay(
        &mut self,
        p: ProcessId,
        id: MessageId,
        to: ProcessId,
        message: &P::Message,
    ) {
        if self.configuration.state_of(p).behaviour().is_some() {
            let byzantine = &mut self.configuration.state_mut(p).byzantine;
            byzantine.iter_mut().for_each(|byzantine| byzantine.record_message(id, to, message));
        }
    }

    pub(super) fn crash(&mut self, p: ProcessId, observer: &mut dyn Observer<P>) {
        let status = match self.crash_semantics_of(p).recovery {
            Recovery::Never => ProcessStatus::Stopped,
            Recovery::Stable | Recovery::Amnesia => ProcessStatus::Crashed,
        };
        self.configuration.state_mut(p).crash(status, self.env.crashes.timers);
        self.env.pending_choosers.retain(|&q| q != p);
        self.env.planned_crashes.remove(&p);
        self.env.past_crashes.push((self.env.step, p));
        p.hash(&mut self.env.digest);
        if self.env.crashes.outbound == CrashRetention::Lost {
            self.lose(|e| e.id.from == p, LossReason::SenderCrashed, observer);
        }
    }

    fn recover(
        &mut self,
        p: ProcessId,
        memory: Option<RecoveredState>,
        observer: &mut dyn Observer<P>,
    ) {
        let memory = memory.unwrap_or(match self.crash_semantics_of(p).recovery {
            Recovery::Amnesia => RecoveredState::Nothing,
            Recovery::Stable | Recovery::Never => RecoveredState::Stable,
        });
        let is_lost = memory == RecoveredState::Nothing;
        if is_lost
            && self.configuration.state_of(p).stable
                != self.configuration.state_of(p).process.empty_storage()
        {
            self.env.storage_losses.push((self.env.step, p));
        }
        (p, memory).hash(&mut self.env.digest);

        // The digests of overlays depend on a clock that reads 0 in this step.
        let reads_clock = self.configuration.state_of(p).process.system_model().reads_clocks;
        let clock = if reads_clock { self.clock(p).reading(self.env.now) } else { Time(0) };
        self.apply_state_change(p, observer, |state, cx, fx| {
            state.recover(cx.with_clock(clock), memory, fx)
        });
        self.requeue_events_of(p);
    }

    /// Drops all messages in transit that `which` picks.
    fn lose(
        &mut self,
        which: impl Fn(&Envelope<P::Message>) -> bool,
        why: LossReason,
        observer: &mut dyn Observer<P>,
    ) {
        let buffer = &self.configuration.buffer;
        let keys: Vec<u32> = buffer.iter().filter(|(_, e)| which(e)).map(|(key, _)| key).collect();
        for key in keys {
            if let Some(Envelope { id, to, message, .. }) = self.configuration.buffer.remove(key) {
                id.hash(&mut self.env.digest);
                let origin = Some(self.env.deliveries[key as usize].origin);
                observer.effect(ObservedEffect::Lost { id, to, message: &message, why, origin });
                self.advance_fifo(id.from, to);
            }
        }
    }

    fn duplicate(&mut self, id: MessageId, observer: &mut dyn Observer<P>) {
        let Some(key) = self.configuration.buffer.find(id) else { return };
        let Some(original) = self.configuration.buffer.get(key).cloned() else { return };
        let copy = self.env.copies.entry((id.from, id.nth)).or_insert(0);
        *copy += 1;
        let id = MessageId { copy: *copy, ..id };
        id.hash(&mut self.env.digest);
        let DeliveryState { due, origin, .. } = self.env.deliveries[key as usize];
        let copy = Envelope { id, ..original };
        self.put_in_transit(copy, due.max(self.env.now), Some(origin), observer);
    }

    /// Changes the arrival time of a message, and releases it if it was held.
    fn reschedule(&mut self, id: MessageId, due: impl FnOnce(DeliveryState) -> Time) {
        let Some(key) = self.configuration.buffer.find(id) else { return };
        let due = due(self.env.deliveries[key as usize]);
        (id, due).hash(&mut self.env.digest);
        self.set_arrival(key, due);
    }

    fn set_arrival(&mut self, key: u32, due: Time) {
        self.env.has_rescheduled = true;
        let ticket = self.enqueue(due, PendingEvent::Message(key));
        let flight = &mut self.env.deliveries[key as usize];
        (flight.due, flight.ticket, flight.held) = (due, ticket, false);
    }

    fn delay(&mut self, id: MessageId, by: Time) {
        self.reschedule(id, |flight| flight.due + by);
        if let Some(key) = self.configuration.buffer.find(id) {
            self.env.deliveries[key as usize].is_delayed = true;
        }
    }

    /// Sets the lag of `p`, and shifts the arrivals of its messages in transit by the difference.
    fn set_lag(&mut self, p: ProcessId, lag: Time) {
        let now = self.env.now;
        let network = &mut self.env.network;
        let previous = network.lags.remove(&p).unwrap_or_default();
        if lag > Time(0) {
            network.lags.insert(p, lag);
        }
        let shifted = |due: Time| (due + lag).since(previous).max(now);
        let is_affected = |from: ProcessId, to: ProcessId| (from == p) != (to == p);
        for (&(from, to), arrival) in &mut network.last_arrival {
            if is_affected(from, to) && *arrival >= now {
                *arrival = shifted(*arrival);
            }
        }
        let mut flights = Vec::new();
        for (key, envelope) in self.configuration.buffer.iter() {
            let flight = self.env.deliveries[key as usize];
            if is_affected(envelope.id.from, envelope.to) && !flight.held {
                flights.push((key, flight));
            }
        }
        // Messages that become due at the same time keep their order.
        flights.compact_sort_by_key(|(_, flight)| (flight.due, flight.origin));
        for (key, flight) in flights {
            self.set_arrival(key, shifted(flight.due));
        }
    }

    fn hold(&mut self, id: MessageId) {
        if let Some(key) = self.configuration.buffer.find(id) {
            id.hash(&mut self.env.digest);
            self.env.has_rescheduled = true;
            let flight = &mut self.env.deliveries[key as usize];
            (flight.held, flight.ticket) = (true, NOT_QUEUED);
        }
    }

    fn partition(&mut self, group: &[ProcessId]) {
        for outside in self.configuration.process_ids().filter(|p| !group.contains(p)) {
            for &inside in group {
                self.env.network.cuts.insert((inside, outside));
                self.env.network.cuts.insert((outside, inside));
            }
        }
    }
}

fn in_range(
    field: &'static str,
    value: i64,
    range: std::ops::RangeInclusive<i32>,
) -> Result<(), InterventionRefusal> {
    let low = i64::from(*range.start());
    let high = i64::from(*range.end());
    require((low..=high).contains(&value), InterventionRefusal::OutOfRange { field, low, high })
}

/// Refuses an action unless `condition` holds.
fn require(condition: bool, refusal: InterventionRefusal) -> Result<(), InterventionRefusal> {
    if condition { Ok(()) } else { Err(refusal) }
}
