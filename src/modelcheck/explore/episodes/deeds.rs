//! The individual moves of an episode: deliveries, spontaneous actions, forgeries and stale
//! messages.

use super::novelty::is_eventful;
use super::play::{MESSAGES_A_STEP, Play};
use crate::explore::Budget;
use crate::explore::lies::{Lie, other_words};
use crate::explore::moves::What;
use crate::explore::requests::Request;
use crate::explore::trial::{Mail, bulk};
use bivalent_engine::sim::{Process, ProcessId, ProcessSet, Status, Stimulus, digest_of};
use std::rc::Rc;

/// The percentage of steps in which a process may crash midway.
const TORN: u16 = 3;

/// The maximum number of forgeries or stale messages tried to find one that has an effect.
const TRIES: usize = 12;

impl<P: Process> Play<'_, P> {
    /// Delivers a message if the receiver is ready. On a FIFO link, the messages ahead of it are
    /// first delivered or dropped.
    pub fn deliver(&mut self, letter: &Mail<P>) {
        self.choose(letter.to);
        while self.at.trial.is_ready(letter.to)
            && !self.is_over()
            && let Some(next) = self.at.trial.next_for(letter)
        {
            let may_drop = self.at.trial.setting.drops && !Rc::ptr_eq(&next, letter);
            let drops = may_drop && self.chance(self.manner.loss);
            let next = if drops { Rc::clone(letter) } else { next };
            let is_last = Rc::ptr_eq(&next, letter);
            self.take(letter.to, What::Receive { letter: next, is_copy: false });
            self.choose(letter.to);
            if is_last {
                return;
            }
        }
    }

    /// Makes `p` take a spontaneous action whose kind and cost satisfy `fits`. Returns the kind: a
    /// hash that is equal for the same timer or kind of request at every process.
    pub fn act(&mut self, p: ProcessId, fits: &dyn Fn(u64, Budget) -> bool) -> Option<u64> {
        self.choose(p);
        let mut all = self.deeds(p);
        self.dice.shuffle(&mut all);
        let trial = &self.at.trial;
        let (sort, what) = all.into_iter().find(|(sort, what)| {
            let cost = trial.cost(p, what);
            let is_heeded = || match what {
                What::Ask(request) => trial.heeds(p, &Stimulus::Ask(request.1.clone())),
                _ => true,
            };
            fits(*sort, cost)
                && trial.left.pay(cost).is_some()
                && self.manner.allows(*sort)
                && is_heeded()
        })?;
        self.take(p, what);
        self.choose(p);
        Some(sort)
    }

    /// Returns the spontaneous actions of `p`, one per kind, so that a kind with many variants does
    /// not crowd out the others.
    fn deeds(&mut self, p: ProcessId) -> Vec<(u64, What<P>)> {
        let trial = &self.at.trial;
        let slot = trial.slot(p);
        match slot.status {
            Status::Crashed => return vec![(0, What::Recover)],
            Status::Paused => return vec![(0, What::Resume)],
            _ if !trial.is_ready(p) => return Vec::new(),
            _ => {}
        }
        let timers =
            slot.timers.iter().map(|it| (digest_of(&it.timer) as u64, What::Fire(it.timer)));
        let mut all: Vec<_> = timers.collect();
        if trial.setting.can_reboot(p) {
            all.push((1, What::Reboot));
        }
        if slot.treason.is_none() && trial.may_lie(p) {
            // Behaviour 0 only has its messages forged.
            let conduct = self.dice.below(trial.setting.conducts.into()) as u8;
            if conduct > 0 && slot.process.can_turn(conduct) {
                all.push((2, What::Turn(conduct)));
            }
        }
        if trial.may_be_asked(p) {
            let ask = |forms: &Vec<Request<P>>| What::Ask(self.dice.pick(forms).clone());
            all.extend((3..).zip(self.requests.to(p).iter().map(ask)));
        }
        all
    }

    /// Forges a message of the current wave so that its receiver reacts to it, either for that
    /// receiver or for all receivers of the same message.
    pub fn lie(&mut self) {
        let (trial, group, wave) = (&self.at.trial, self.at.group, &self.at.wave);
        if trial.left.lies == 0 {
            return;
        }
        let can_be_forged = |it: &&Mail<P>| {
            group.contains(it.to) && trial.is_ready(it.to) && trial.may_lie(it.from)
        };
        let Some(letter) = (0..TRIES).map(|_| self.dice.pick(wave)).find(can_be_forged) else {
            return;
        };
        let (liar, meant) = (letter.from, &letter.message);
        let mut words: Vec<_> = P::editable(liar, meant).iter().flat_map(other_words).collect();
        self.dice.shuffle(&mut words);
        // A forgery is most often accepted if its value is plausible: 0 (nothing yet) or 1 (the
        // first).
        if self.dice.chance(600) {
            words.retain(|(_, value)| *value <= 1);
        }
        let forge = |(field, value): (&'static str, u32)| {
            let forged = trial.forged(liar, meant, (field, value))?;
            let is_heeded = trial.heeds(letter.to, &Stimulus::Receive(liar, forged.clone()));
            is_heeded.then_some((field, value, forged))
        };
        let Some((field, value, forged)) = words.into_iter().take(TRIES).find_map(forge) else {
            return;
        };
        let to = match self.dice.chance(600) {
            true => trial.setting.processes(),
            false => ProcessSet::from_iter([letter.to]),
        };
        let meant = meant.clone();
        let letters = self.at.trial.forge((liar, to), &meant, &forged);
        let to = letters.iter().map(|it| it.to).collect();
        // The originals are no longer in transit, so the forged messages join the wave in their
        // place.
        self.at.wave.extend(letters);
        self.take(liar, What::Lie(Rc::new(Lie { meant, field, value, to })));
    }

    /// Delivers a delayed or duplicated message to the actor if that lets it make progress, as when
    /// it lacks one vote and counts one that it should not. Returns true if a message was
    /// delivered.
    pub fn revive(&mut self) -> bool {
        let (trial, actor) = (&self.at.trial, self.at.actor);
        if !trial.is_ready(actor) || self.is_over() {
            return false;
        }
        let is_new = |it: &Mail<P>| self.at.wave.iter().any(|new| Rc::ptr_eq(new, it));
        let late = trial.mail.iter().filter(|it| it.to == actor).map(|it| (None, it));
        let old = trial.repeatable(actor).map(|(nth, it)| (Some(nth), it));
        let mut all: Vec<_> = late.chain(old).collect();
        self.dice.shuffle(&mut all);
        let is_news = |(_, it): &(_, &Mail<P>)| {
            let stimulus = Stimulus::Receive(it.from, it.message.clone());
            !is_new(it) && is_eventful(&trial.foresee(actor, &stimulus).1)
        };
        let Some((delivery, letter)) = all.into_iter().take(TRIES).find(is_news) else {
            return false;
        };
        let letter = Rc::clone(letter);
        if let Some(nth) = delivery {
            self.at.trial.duplicate(nth);
        }
        self.at.wave.clear();
        self.at.is_late = true;
        self.deliver(&letter);
        self.at.is_late = false;
        true
    }

    /// Resolves the pending random choices of `p`, which precede its other steps.
    fn choose(&mut self, p: ProcessId) {
        while let Some(options) = self.at.trial.slot(p).choices.first()
            && self.at.trial.slot(p).status == Status::Up
            && !self.is_over()
        {
            let option = self.dice.below(*options);
            self.take(p, What::Choose(option));
        }
    }

    /// Applies a move. The messages that it sends join the next wave.
    fn take(&mut self, p: ProcessId, what: What<P>) {
        if self.is_over() {
            return;
        }
        let is_received = matches!(what, What::Receive { .. });
        let may_tear = (is_received || matches!(what, What::Fire(_))) && self.chance(TORN);
        let removed = match &what {
            What::Receive { letter, .. } => 1 + self.at.trial.ahead_of(letter).len(),
            _ => 0,
        };
        let before = self.at.trial.mail.len() - removed;
        let effects = self.at.trial.take(p, what.clone(), may_tear);
        let sent = &self.at.trial.mail[before..];
        self.at.wave.extend_from_slice(sent);
        self.at.is_broadcast |= is_received && sent.len() > 1;
        self.steps += 1;
        self.handled += sent.len() as u64 + MESSAGES_A_STEP * bulk(&effects);
        self.at.novelty.hear(&what, self.at.is_late, &effects);
    }
}
