//! Interventions: preconditions and effects.

use super::queue::{Pending, WAITING};
use super::{Engine, Flight};
use crate::sim::{
    Action, Envelope, FailureModel, HONEST, Keep, LinkQuality, LocalClock, Loss, Memory, MessageId,
    Observer, PARTS_PER_THOUSAND, Performed, Place, Process, ProcessId, ProcessSet, Recovery,
    Refusal, Status, Time, TimerId, Unforgeable,
};
use std::hash::Hash;

impl<P: Process> Engine<P> {
    /// Checks whether an action is possible now.
    ///
    /// # Errors
    ///
    /// Returns the reason if it is not.
    pub fn possible(&self, action: &Action<P::Input>) -> Result<(), Refusal> {
        match action {
            Action::Input(p, _) => self.up(*p),
            Action::Crash(p) | Action::CrashDuring(p, _) => {
                self.up(*p)?;
                self.allowed(*p, FailureModel::Stop)
            }
            Action::Recover(p, memory) => match self.status(*p)? {
                Status::Crashed if *memory == Some(Memory::Nothing) => {
                    self.allowed(*p, FailureModel::Amnesia)
                }
                Status::Crashed => Ok(()),
                Status::Stopped => Err(Refusal::DownForEver(*p)),
                _ => Err(Refusal::NotDown(*p)),
            },
            Action::Pause(p) => match self.status(*p)? {
                Status::Paused => Err(Refusal::Paused(*p)),
                Status::Up => Ok(()),
                _ => Err(Refusal::Down(*p)),
            },
            Action::Resume(p) => match self.status(*p)? {
                Status::Paused => Ok(()),
                _ => Err(Refusal::NotPaused(*p)),
            },
            Action::Drop(id) | Action::Delay(id, _) | Action::Hurry(id, _) => {
                self.key(*id).map(|_| ())
            }
            Action::Duplicate(id) => {
                self.key(*id)?;
                match self.around.copies.get(&(id.from, id.nth)) {
                    Some(&u16::MAX) => Err(Refusal::TooManyCopies(*id)),
                    _ => Ok(()),
                }
            }
            Action::Deliver(id) => {
                let key = self.key(*id)?;
                let envelope =
                    self.configuration.buffer.get(key).ok_or(Refusal::NoSuchMessage(*id))?;
                match (self.configuration.slot(envelope.to).status, self.ahead_of(envelope)) {
                    (Status::Paused, _) => Err(Refusal::Paused(envelope.to)),
                    (_, Some(first)) => Err(Refusal::Behind(*id, first)),
                    (_, None) => Ok(()),
                }
            }
            Action::Hold(id) => match self.flight(self.key(*id)?).held {
                true => Err(Refusal::Held(*id)),
                false => Ok(()),
            },
            Action::Release(id) => match self.flight(self.key(*id)?).held {
                true => Ok(()),
                false => Err(Refusal::NotHeld(*id)),
            },
            Action::Fire(id) => {
                self.up(id.process)?;
                self.timer_kind(*id).map(|_| ()).ok_or(Refusal::NoSuchTimer(*id))
            }
            Action::Choose(p, option) => {
                self.up(*p)?;
                let options = self.configuration.slot(*p).choices.first();
                let options = *options.ok_or(Refusal::NothingToChoose(*p))?;
                in_range("option", i64::from(*option), 0..=options as i32 - 1)
            }
            Action::Move(p, place) => {
                self.status(*p)?;
                let on_canvas = 0..=Place::SIZE;
                in_range("x", i64::from(place.x), on_canvas.clone())?;
                in_range("y", i64::from(place.y), on_canvas)
            }
            Action::SetClock(p, clock) => {
                self.status(*p)?;
                let drifts = -LocalClock::MAX_DRIFT..=LocalClock::MAX_DRIFT;
                in_range("drift", i64::from(clock.drift), drifts)
            }
            Action::Cut(from, to) => match self.link(*from, *to)? {
                true => Err(Refusal::AlreadyCut(*from, *to)),
                false => Ok(()),
            },
            Action::Heal(from, to) => match self.link(*from, *to)? {
                true => Ok(()),
                false => Err(Refusal::NotCut(*from, *to)),
            },
            Action::Split(group) => group.iter().try_for_each(|p| self.status(*p).map(|_| ())),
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
            Action::Mute(p) | Action::Deafen(p) => {
                self.status(*p)?;
                self.allowed(*p, FailureModel::Omission)
            }
            Action::SetFailures(p, _) => {
                let has_failed =
                    self.status(*p)?.is_down() || self.configuration.slot(*p).treason.is_some();
                if has_failed { Err(Refusal::HasFailed(*p)) } else { Ok(()) }
            }
            Action::HealAll | Action::SetSchedule(_) | Action::SetCrashSemantics(_) => Ok(()),
            Action::Turn(group, conduct) => self.can_turn(group, conduct),
            Action::Forge(id, field, value) => self.forged(*id, field, *value).map(|_| ()),
            Action::Replay(id, to) => {
                self.status(*to)?;
                let (by, _) = self.configuration.recall(*id).ok_or(Refusal::NotRemembered(*id))?;
                self.up(by)
            }
        }
    }

    /// Applies an action that is possible.
    pub(super) fn enact(&mut self, action: Action<P::Input>, observer: &mut dyn Observer<P>) {
        match action {
            Action::Crash(p) => self.crash(p, observer),
            Action::CrashDuring(p, after) => {
                self.around.doomed.insert(p, after);
            }
            Action::Recover(p, memory) => self.recover(p, memory, observer),
            Action::Pause(p) => self.configuration.slot_mut(p).status = Status::Paused,
            Action::Resume(p) => {
                self.configuration.slot_mut(p).status = Status::Up;
                self.wake(p);
            }
            Action::Drop(id) => self.lose(|e| e.id == id, Loss::Dropped, observer),
            Action::Duplicate(id) => self.duplicate(id, observer),
            Action::Delay(id, by) => self.reschedule(id, |flight| flight.due + by),
            Action::Hurry(id, by) => {
                let now = self.around.now;
                self.reschedule(id, |flight| flight.due.since(by).max(now));
            }
            Action::Hold(id) => self.hold(id),
            Action::Release(id) => {
                let now = self.around.now;
                self.reschedule(id, |flight| flight.due.max(now));
            }
            Action::Input(p, input) => {
                (p, &input).hash(&mut self.around.digest);
                self.react(p, observer, |process, cx, fx| process.input(cx, &input, fx));
            }
            Action::Move(p, place) => self.around.places[p.0 as usize] = place,
            Action::SetClock(p, clock) => {
                self.around.clocks.insert(p, clock);
            }
            Action::Cut(from, to) => {
                self.around.network.cuts.insert((from, to));
            }
            Action::Heal(from, to) => {
                self.around.network.cuts.remove(&(from, to));
            }
            Action::Split(group) => self.split(&group),
            Action::Mute(p) => {
                let others = self.configuration.ids().filter(|other| *other != p);
                self.around.network.cuts.extend(others.map(|other| (p, other)));
            }
            Action::Deafen(p) => {
                let others = self.configuration.ids().filter(|other| *other != p);
                self.around.network.cuts.extend(others.map(|other| (other, p)));
            }
            Action::HealAll => self.around.network.cuts.clear(),
            Action::SetLink(link, quality) => self.set_link(link, quality),
            Action::Slow(Some(link), by) => {
                self.around.network.slow_links.insert(link, by);
            }
            Action::Slow(None, by) => self.around.network.slow = by,
            Action::SetSchedule(schedule) => {
                self.around.schedule = schedule;
                self.requeue(|_| true);
            }
            Action::SetCrashSemantics(semantics) => self.around.crashes = semantics,
            Action::SetFailures(p, model) => {
                self.around.failures.insert(p, model);
            }
            Action::Turn(group, conduct) => self.turn(&group, &conduct, observer),
            Action::Forge(id, field, value) => self.replace(id, &field, value, observer),
            Action::Replay(id, to) => {
                let recalled = self.configuration.recall(id);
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
    fn can_turn(&self, group: &[ProcessId], conduct: &str) -> Result<(), Refusal> {
        let known = self.conduct(conduct);
        group.iter().try_for_each(|&p| {
            self.status(p)?;
            let process = &self.configuration.slot(p).process;
            match known {
                Some(None) => Ok(()),
                Some(Some(conduct)) if process.can_turn(conduct) => {
                    self.allowed(p, FailureModel::Any)
                }
                _ => Err(Refusal::NoSuchConduct(p, process.conducts())),
            }
        })
    }

    /// Looks up a Byzantine behaviour by name. Returns `Some(None)` for correct behaviour.
    pub(super) fn conduct(&self, name: &str) -> Option<Option<u8>> {
        let known = self.configuration.conducts();
        if name == HONEST && !known.is_empty() {
            return Some(None);
        }
        known.iter().position(|known| *known == name).map(|place| Some(place as u8))
    }

    /// Returns a copy of a Byzantine process's message in transit with one field forged.
    pub(super) fn forged(
        &self,
        id: MessageId,
        field: &str,
        value: u32,
    ) -> Result<P::Message, Refusal> {
        let key = self.key(id)?;
        let envelope = self.configuration.buffer.get(key).ok_or(Refusal::NoSuchMessage(id))?;
        let slot = self.configuration.slot(id.from);
        if slot.conduct().is_none() {
            return Err(Refusal::NotATraitor(id.from));
        }
        let cx = self.configuration.context(id.from);
        slot.process.forge(cx, &envelope.message, field, value).map_err(|why| match why {
            Unforgeable::NoSuchField => Refusal::NoSuchField(id),
            Unforgeable::SignedBy(signer) => Refusal::Unforgeable { id, signer },
            Unforgeable::Unknown => Refusal::MeansNothing(id),
        })
    }

    fn status(&self, process: ProcessId) -> Result<Status, Refusal> {
        let processes = self.configuration.processes();
        let slot = self.configuration.get(process);
        slot.map(|s| s.status).ok_or(Refusal::NoSuchProcess { process, processes })
    }

    /// Checks that a process's failure model allows the faults of the model `least`.
    fn allowed(&self, p: ProcessId, least: FailureModel) -> Result<(), Refusal> {
        let model = self.failures(p);
        if model <= least { Ok(()) } else { Err(Refusal::FailsOtherwise(p, model)) }
    }

    fn up(&self, p: ProcessId) -> Result<(), Refusal> {
        match self.status(p)? {
            Status::Up => Ok(()),
            Status::Paused => Err(Refusal::Paused(p)),
            Status::Crashed | Status::Stopped => Err(Refusal::Down(p)),
        }
    }

    /// Validates a link and returns true if it is cut.
    fn link(&self, from: ProcessId, to: ProcessId) -> Result<bool, Refusal> {
        self.status(from)?;
        self.status(to)?;
        if from == to {
            return Err(Refusal::SelfLink(from));
        }
        Ok(self.around.network.is_cut(from, to))
    }

    pub(super) fn key(&self, id: MessageId) -> Result<u32, Refusal> {
        self.configuration.buffer.find(id).ok_or(Refusal::NoSuchMessage(id))
    }

    pub(super) fn timer_kind(&self, id: TimerId) -> Option<P::Timer> {
        let slot = self.configuration.get(id.process)?;
        slot.timers.iter().find(|t| t.nth == id.nth).map(|t| t.timer)
    }

    fn turn(&mut self, group: &[ProcessId], conduct: &str, observer: &mut dyn Observer<P>) {
        let conduct = self.conduct(conduct).flatten();
        let all: ProcessSet = group.iter().copied().collect();
        for &p in group {
            if self.configuration.slot(p).treason.is_none() {
                self.around.turned.push((self.around.step, p));
            }
            let accomplices = all.without([p].into_iter().collect());
            self.change(p, observer, |configuration, fx| {
                configuration.turn(p, conduct, accomplices, fx);
            });
        }
    }

    /// Replaces a message in transit by a forged one with the same ID. The log records a loss and a
    /// send.
    fn replace(&mut self, id: MessageId, field: &str, value: u32, observer: &mut dyn Observer<P>) {
        let Ok(message) = self.forged(id, field, value) else { return };
        let Some(key) = self.configuration.buffer.find(id) else { return };
        let Some(original) = self.configuration.buffer.remove(key) else { return };
        let Flight { due, held, origin, .. } = self.around.flights[key as usize];
        observer.performed(Performed::Lost {
            id,
            to: original.to,
            message: &original.message,
            why: Loss::Forged,
            origin: Some(origin),
        });
        (id, &message).hash(&mut self.around.digest);
        self.remember(id.from, id, original.to, &message);
        let forged = Envelope { message, forged: true, ..original };
        self.launch(forged, due, Some(origin), observer);
        if held {
            self.hold(id);
        }
    }

    /// Records a message for replay, if `p` is Byzantine.
    pub(super) fn remember(
        &mut self,
        p: ProcessId,
        id: MessageId,
        to: ProcessId,
        message: &P::Message,
    ) {
        if self.configuration.slot(p).conduct().is_some() {
            let treason = &mut self.configuration.slot_mut(p).treason;
            treason.iter_mut().for_each(|treason| treason.remember(id, to, message));
        }
    }

    pub(super) fn crash(&mut self, p: ProcessId, observer: &mut dyn Observer<P>) {
        let status = match self.crashes_of(p).recovery {
            Recovery::Never => Status::Stopped,
            Recovery::Stable | Recovery::Amnesia => Status::Crashed,
        };
        self.configuration.slot_mut(p).crash(status, self.around.crashes.timers);
        self.around.to_choose.retain(|&q| q != p);
        self.around.doomed.remove(&p);
        p.hash(&mut self.around.digest);
        if self.around.crashes.outbound == Keep::Lost {
            self.lose(|e| e.id.from == p, Loss::SenderCrashed, observer);
        }
    }

    fn recover(&mut self, p: ProcessId, memory: Option<Memory>, observer: &mut dyn Observer<P>) {
        let memory = memory.unwrap_or(match self.crashes_of(p).recovery {
            Recovery::Amnesia => Memory::Nothing,
            Recovery::Stable | Recovery::Never => Memory::Stable,
        });
        let is_lost = memory == Memory::Nothing;
        if is_lost
            && self.configuration.slot(p).stable != self.configuration.slot(p).process.blank()
        {
            self.around.forgotten.push((self.around.step, p));
        }
        (p, memory).hash(&mut self.around.digest);
        self.change(p, observer, |configuration, fx| configuration.recover(p, memory, fx));
        self.wake(p);
    }

    /// Drops all messages in transit that `which` picks.
    fn lose(
        &mut self,
        which: impl Fn(&Envelope<P::Message>) -> bool,
        why: Loss,
        observer: &mut dyn Observer<P>,
    ) {
        let buffer = &self.configuration.buffer;
        let keys: Vec<u32> = buffer.iter().filter(|(_, e)| which(e)).map(|(key, _)| key).collect();
        for key in keys {
            if let Some(Envelope { id, to, message, .. }) = self.configuration.buffer.remove(key) {
                id.hash(&mut self.around.digest);
                let origin = Some(self.around.flights[key as usize].origin);
                observer.performed(Performed::Lost { id, to, message: &message, why, origin });
                self.move_up(id.from, to);
            }
        }
    }

    fn duplicate(&mut self, id: MessageId, observer: &mut dyn Observer<P>) {
        let Some(key) = self.configuration.buffer.find(id) else { return };
        let Some(original) = self.configuration.buffer.get(key).cloned() else { return };
        let copy = self.around.copies.entry((id.from, id.nth)).or_insert(0);
        *copy += 1;
        let id = MessageId { copy: *copy, ..id };
        id.hash(&mut self.around.digest);
        let Flight { due, origin, .. } = self.around.flights[key as usize];
        self.launch(Envelope { id, ..original }, due.max(self.around.now), Some(origin), observer);
    }

    /// Changes the arrival time of a message, and releases it if it was held.
    fn reschedule(&mut self, id: MessageId, due: impl FnOnce(Flight) -> Time) {
        let Some(key) = self.configuration.buffer.find(id) else { return };
        let due = due(self.around.flights[key as usize]);
        self.around.is_arranged = true;
        (id, due).hash(&mut self.around.digest);
        let ticket = self.enqueue(due, Pending::Message(key));
        let flight = &mut self.around.flights[key as usize];
        (flight.due, flight.ticket, flight.held) = (due, ticket, false);
    }

    fn hold(&mut self, id: MessageId) {
        if let Some(key) = self.configuration.buffer.find(id) {
            id.hash(&mut self.around.digest);
            self.around.is_arranged = true;
            let flight = &mut self.around.flights[key as usize];
            (flight.held, flight.ticket) = (true, WAITING);
        }
    }

    fn split(&mut self, group: &[ProcessId]) {
        for outside in self.configuration.ids().filter(|p| !group.contains(p)) {
            for &inside in group {
                self.around.network.cuts.insert((inside, outside));
                self.around.network.cuts.insert((outside, inside));
            }
        }
    }

    fn set_link(&mut self, link: Option<(ProcessId, ProcessId)>, quality: LinkQuality) {
        match link {
            Some(link) => {
                self.around.network.links.insert(link, quality);
            }
            None => self.around.network.quality = quality,
        }
    }
}

fn in_range(
    field: &'static str,
    value: i64,
    range: std::ops::RangeInclusive<i32>,
) -> Result<(), Refusal> {
    let (low, high) = (i64::from(*range.start()), i64::from(*range.end()));
    if (low..=high).contains(&value) {
        Ok(())
    } else {
        Err(Refusal::OutOfRange { field, low, high })
    }
}
