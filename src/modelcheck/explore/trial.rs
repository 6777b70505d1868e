//! Rollouts: lightweight runs without time, message ids or event log, mutated in place to try moves
//! quickly.

use super::Budget;
use super::moves::{Letter, Move, What};
use super::setting::{Setting, Tear};
use bivalent_engine::check::Monitor;
use bivalent_engine::run::{Moment, Protocol};
use bivalent_engine::sim::{
    Digest, Effect, Process, ProcessId, ProcessSet, Slot, Status, Stimulus,
};
use bivalent_wire::widening::tuning::MAX_REQUESTS_PER_PROCESS;
use std::hash::Hash;
use std::rc::Rc;

/// A message counts as large if it hashes to more words than this.
const LARGE: u64 = 1_000;
/// The number of words beyond `LARGE_MESSAGE_WORDS` that cost as much time as one step.
const NUMBERS_A_STEP: u64 = 50;

pub type Mail<P> = Rc<Letter<<P as Process>::Message>>;

/// A lightweight run. Clones share unchanged process states (copy-on-write).
#[derive(Clone)]
pub struct Trial<'a, P: Process> {
    pub setting: &'a Setting,
    slots: Vec<Rc<Slot<P>>>,
    monitors: Vec<Box<dyn Monitor<P>>>,
    /// The number of client requests that each process has handled.
    asked: Vec<u8>,
    /// The messages in transit, oldest first.
    pub mail: Vec<Mail<P>>,
    /// The remaining fault budget.
    pub left: Budget,
    pub way: Vec<Move<P>>,
    /// True once a monitor has reached the search target.
    pub is_found: bool,
    /// True once a timing assumption on which safety depends was broken. Later violations do not
    /// count.
    pub is_untimely: bool,
}

impl<'a, P: Process> Trial<'a, P> {
    pub fn of<Q: Protocol<Process = P>>(
        run: &Moment<Q>,
        setting: &'a Setting,
        left: Budget,
    ) -> Self {
        let configuration = run.engine().configuration();
        let mail = Letter::in_transit(run.engine()).into_iter();
        let clocks = run.monitors().iter().filter(|it| it.is_untimely() == Some(false));
        Self {
            setting,
            slots: configuration.ids().map(|p| Rc::new(configuration.slot(p).clone())).collect(),
            monitors: setting.aim.monitors(run).into_iter().chain(clocks.cloned()).collect(),
            asked: vec![0; configuration.processes() as usize],
            mail: mail.filter(|it| setting.links(it.from, it.to)).map(Rc::new).collect(),
            left,
            way: Vec::new(),
            is_found: false,
            is_untimely: false,
        }
    }

    pub fn slot(&self, p: ProcessId) -> &Slot<P> {
        &self.slots[p.0 as usize]
    }

    /// True if the process can handle a message, a timer or a request.
    pub fn is_ready(&self, p: ProcessId) -> bool {
        self.slot(p).status == Status::Up && self.slot(p).choices.is_empty()
    }

    /// True if `p` may commit a Byzantine fault now. At most one process is Byzantine.
    pub fn may_lie(&self, p: ProcessId) -> bool {
        let is_other_liar = |q| q != p && self.slot(q).treason.is_some();
        self.left.lies > 0
            && self.setting.may_lie.contains(p)
            && self.is_ready(p)
            && !self.setting.processes().iter().any(is_other_liar)
    }

    pub fn may_be_asked(&self, p: ProcessId) -> bool {
        self.asked[p.0 as usize] < MAX_REQUESTS_PER_PROCESS
    }

    /// Returns the fault budget that a move consumes.
    pub fn cost(&self, p: ProcessId, what: &What<P>) -> Budget {
        match *what {
            What::Fire(timer) if !P::is_ordinary(timer) && !self.slot(p).process.needs(timer) => {
                Budget { timeouts: 1, ..Budget::NONE }
            }
            What::Receive { is_copy: true, .. } => Budget { duplicates: 1, ..Budget::NONE },
            What::Reboot => Budget { crashes: 1, ..Budget::NONE },
            What::Turn(_) | What::Lie(_) => Budget { lies: 1, ..Budget::NONE },
            _ => Budget::NONE,
        }
    }

    /// Returns the state and the effects that a stimulus would produce, without applying it.
    pub fn foresee(&self, p: ProcessId, stimulus: &Stimulus<P>) -> (Slot<P>, Vec<Effect<P>>) {
        let mut slot = self.slot(p).clone();
        let effects = self.setting.follow(p, &mut slot, stimulus);
        (slot, effects)
    }

    /// True if the process would not simply ignore the stimulus.
    pub fn heeds(&self, p: ProcessId, stimulus: &Stimulus<P>) -> bool {
        let (slot, effects) = self.foresee(p, stimulus);
        match effects.iter().any(|effect| matches!(effect, Effect::Ignored(_))) {
            true => effects.iter().any(|it| matches!(it, Effect::Send { .. } | Effect::Output(_))),
            false => !effects.is_empty() || slot != *self.slot(p),
        }
    }

    /// Returns the next message to deliver on the way to this one: the head of its link if links
    /// are FIFO, otherwise the message itself. `None` if it is not in transit.
    pub fn next_for(&self, letter: &Mail<P>) -> Option<Mail<P>> {
        let before = &self.mail[..self.place(letter)?];
        let is_on_link = |it: &&Mail<P>| (it.from, it.to) == (letter.from, letter.to);
        let first = self.setting.fifo.then(|| before.iter().find(is_on_link)).flatten();
        Some(Rc::clone(first.unwrap_or(letter)))
    }

    /// Returns the messages ahead of this one on its FIFO link. Delivering it now drops them.
    pub fn ahead_of(&self, letter: &Mail<P>) -> Vec<Mail<P>> {
        let end = self.setting.fifo.then(|| self.place(letter)).flatten().unwrap_or_default();
        let is_on_link = |it: &&Mail<P>| (it.from, it.to) == (letter.from, letter.to);
        self.mail[..end].iter().filter(is_on_link).cloned().collect()
    }

    fn place(&self, letter: &Mail<P>) -> Option<usize> {
        self.mail.iter().rposition(|it| Rc::ptr_eq(it, letter))
    }

    /// Applies a move, which must be enabled and within the fault budget, and returns its effects.
    /// With `may_crash`, the process crashes in the middle of the step if that makes a difference.
    pub fn take(&mut self, p: ProcessId, what: What<P>, may_tear: bool) -> Vec<Effect<P>> {
        self.left = self.left.pay(self.cost(p, &what)).expect("it is within the budget");
        if let What::Receive { letter, is_copy } = &what {
            for gone in self.ahead_of(letter).iter().chain((!is_copy).then_some(letter)) {
                self.mail.remove(self.place(gone).expect("it is in transit"));
            }
        }
        self.asked[p.0 as usize] += u8::from(matches!(what, What::Ask(_)));
        let may_tear = may_tear && self.left.crashes > 0 && self.setting.can_reboot(p);
        let before = may_tear.then(|| Rc::clone(&self.slots[p.0 as usize]));
        let (mut effects, mut crashed_after) = (self.react(p, &what), None);
        let tear =
            |before: Rc<Slot<P>>| self.setting.tears(p, (&before, self.slot(p)), &effects).pop();
        if let Some(Tear { done, slot, effects: torn }) = before.and_then(tear) {
            self.left.crashes -= 1;
            (self.slots[p.0 as usize], effects, crashed_after) = (Rc::new(slot), torn, Some(done));
        }
        for effect in &effects {
            if let Effect::Send { to, message, .. } = effect
                && self.setting.links(p, *to)
            {
                self.mail.push(Rc::new(Letter { from: p, to: *to, message: message.clone() }));
            }
        }
        self.judge(p, &effects, matches!(what, What::Turn(_) | What::Lie(_)));
        self.way.push(Move { process: p, what, crashed_after });
        effects
    }

    fn react(&mut self, p: ProcessId, what: &What<P>) -> Vec<Effect<P>> {
        let slot = Rc::make_mut(&mut self.slots[p.0 as usize]);
        let stimulus = match what {
            What::Receive { letter, .. } => Stimulus::Receive(letter.from, letter.message.clone()),
            What::Fire(timer) => Stimulus::Fire(*timer),
            What::Choose(option) => Stimulus::Choose(*option),
            What::Ask(request) => Stimulus::Ask(request.1.clone()),
            What::Turn(conduct) => Stimulus::Turn(*conduct),
            What::Lie(_) if slot.conduct().is_none() => Stimulus::Turn(0),
            What::Reboot => return self.setting.reboot(p, slot),
            What::Recover => return self.setting.recover(p, slot),
            What::Resume => {
                slot.status = Status::Up;
                return Vec::new();
            }
            What::Lie(_) => return Vec::new(),
            What::Stop => {
                unreachable!("to a search for a violation it is the same as late messages")
            }
        };
        self.setting.follow(p, slot, &stimulus)
    }

    fn judge(&mut self, p: ProcessId, effects: &[Effect<P>], is_treason: bool) {
        let state = self.slots[p.0 as usize].state();
        for monitor in &mut self.monitors {
            for effect in effects {
                if let Effect::Output(output) = effect {
                    monitor.output(0, p, output);
                }
            }
            if is_treason {
                monitor.turned(0, p);
            }
            monitor.state(0, p, state);
            self.is_found |= self.setting.aim.is_reached(monitor.as_ref()) == Some(true);
            self.is_untimely |= monitor.is_untimely() == Some(true);
        }
        self.is_found &= !self.is_untimely;
    }

    /// Returns the message with one field forged, or `None` if that is impossible or changes
    /// nothing.
    pub fn forged(
        &self,
        liar: ProcessId,
        meant: &P::Message,
        (field, value): (&str, u32),
    ) -> Option<P::Message> {
        let forged = self.slot(liar).process.forge(self.setting.context(liar), meant, field, value);
        forged.ok().filter(|forged| forged != meant)
    }

    /// For each receiver in `to`, replaces the latest copy of `original` in transit from the
    /// Byzantine process with `forged`. Returns the new messages.
    pub fn forge(
        &mut self,
        (liar, mut to): (ProcessId, ProcessSet),
        meant: &P::Message,
        forged: &P::Message,
    ) -> Vec<Mail<P>> {
        let mut all = Vec::new();
        for letter in self.mail.iter_mut().rev() {
            if letter.from == liar && to.contains(letter.to) && letter.message == *meant {
                to = to.without(ProcessSet::from_iter([letter.to]));
                *letter = Rc::new(Letter { message: forged.clone(), ..**letter });
                all.push(Rc::clone(letter));
            }
        }
        all
    }

    /// Returns the messages that `p` has received and whose duplicate could arrive now, each with
    /// the index of its move.
    pub fn repeatable(&self, p: ProcessId) -> impl Iterator<Item = (usize, &Mail<P>)> {
        let way = if self.left.duplicates > 0 { &self.way[..] } else { &[] };
        let mut links = ProcessSet::default();
        way.iter().enumerate().rev().filter_map(move |(nth, one)| match &one.what {
            What::Receive { letter, is_copy } if letter.to == p => {
                let is_overtaken = !links.insert(letter.from) && self.setting.fifo;
                (!is_copy && !is_overtaken).then_some((nth, letter))
            }
            _ => None,
        })
    }

    /// Retroactively duplicates the message received in move `nth`. Only later does it show which
    /// duplicate matters.
    pub fn duplicate(&mut self, nth: usize) {
        if let What::Receive { letter, is_copy } = &mut self.way[nth].what {
            *is_copy = true;
            self.left.duplicates -= 1;
            self.mail.insert(0, Rc::clone(letter));
        }
    }
}

/// Returns the extra cost of a move, in steps, for the time and memory that sending a large message
/// takes.
pub fn bulk<P: Process>(effects: &[Effect<P>]) -> u64 {
    let mut digest = Digest::default();
    if let Some(Effect::Send { message, .. }) =
        effects.iter().find(|it| matches!(it, Effect::Send { .. }))
    {
        message.hash(&mut digest);
    }
    digest.words().saturating_sub(LARGE) / NUMBERS_A_STEP
}
