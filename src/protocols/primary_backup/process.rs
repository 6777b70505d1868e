//! A primary-backup process: a client and a replica of the store. p0 is the primary.

use super::messages::{Message, Reason, State, Timer, Wish};
use crate::access::{Habit, Input, Of, Output, would_write, written};
use bivalent_engine::check::{
    Event, Key, Moment, Obstacle, Registers, SharedRegister, Value, Wait, under_way,
};
use bivalent_engine::sim::{
    Context, Effects, GlobalState, LocalState, Process, ProcessId, ProcessSet, Status, Time,
};
use bivalent_wire::words::{Language, list};
use bivalent_wire::{phrase, say};

/// The time that a process waits for a reply before it retransmits.
const PATIENCE: Time = Time::millis(400);

pub const PRIMARY: ProcessId = ProcessId(0);

/// A seeded bug.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Bug {
    None,
    /// Reads use the local replica instead of asking the primary.
    OwnCopy,
    /// Reads are local, and a backup keeps the last store that arrives, even if it is older.
    LastArrival,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Rules {
    pub bug: Bug,
    /// True if a write waits until every backup has it.
    pub waits: bool,
    /// The operations that each process issues automatically.
    pub habit: Habit,
}

/// The persistent state of a process.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    pub state: State,
    /// At the primary: each process's last write, as (request serial number, store version).
    pub served: Vec<(u32, u32)>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Member {
    pub rules: Rules,
    pub disk: Disk,
    /// The pending operation, if any.
    pub wish: Option<Wish>,
    /// The number of operations invoked. It survives crashes, because replies refer to these
    /// numbers.
    pub begun: u32,
    /// At the primary: the store version that each process has acknowledged.
    pub copies: Vec<u32>,
}

impl Member {
    pub fn new(rules: Rules, processes: u32) -> Self {
        let everyone = processes as usize;
        let disk = Disk { state: State::default(), served: vec![(0, 0); everyone] };
        Self { rules, disk, wish: None, begun: 0, copies: vec![0; everyone] }
    }

    fn begin(&mut self, cx: Context, key: Key, writes: bool, fx: &mut Effects<Self>) {
        self.begun += 1;
        let wish = Wish { key, writes: writes.then(|| written(cx, cx.me, self.begun)) };
        fx.output(Output(Of(Some(key)), wish.writes.map_or(Moment::Reads, Moment::Writes)));
        self.wish = Some(wish);
        if !writes && self.rules.bug != Bug::None {
            return self.end(self.disk.state.get(key), fx);
        }
        self.ask(cx, fx);
    }

    /// Sends the pending operation to the primary, or serves it locally at the primary.
    fn ask(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let Some(wish) = self.wish else { return };
        if cx.me == PRIMARY {
            return self.serve(cx, PRIMARY, self.begun, wish, fx);
        }
        fx.send(PRIMARY, Message::Request(self.begun, wish));
        fx.set_timer(Timer::Again, PATIENCE, PATIENCE);
    }

    /// At the primary: executes an operation. A duplicate write is not applied again.
    fn serve(&mut self, cx: Context, p: ProcessId, nth: u32, wish: Wish, fx: &mut Effects<Self>) {
        let Some(value) = wish.writes else {
            let found = self.disk.state.get(wish.key);
            return self.reply(cx, p, nth, found, fx);
        };
        let served = &mut self.disk.served[p.0 as usize];
        if served.0 < nth {
            self.disk.state.set(wish.key, value);
            *served = (nth, self.disk.state.number);
            fx.persist(self.disk.clone());
            self.spread(cx, fx);
        }
        if !self.rules.waits || self.is_everywhere(cx, self.disk.served[p.0 as usize].1) {
            self.reply(cx, p, nth, value, fx);
        }
    }

    fn reply(&mut self, cx: Context, p: ProcessId, nth: u32, value: Value, fx: &mut Effects<Self>) {
        match p == cx.me {
            false => fx.send(p, Message::Reply(nth, value)),
            true if nth == self.begun => self.end(value, fx),
            true => {}
        }
    }

    fn is_everywhere(&self, cx: Context, number: u32) -> bool {
        cx.others().all(|p| self.copies[p.0 as usize] >= number)
    }

    /// At the primary: sends the store to the backups that have not acknowledged it.
    fn spread(&self, cx: Context, fx: &mut Effects<Self>) {
        let state = self.disk.state;
        let lacks = |p: &ProcessId| self.copies[p.0 as usize] < state.number;
        let behind: Vec<ProcessId> = cx.others().filter(lacks).collect();
        if !behind.is_empty() {
            fx.set_timer(Timer::Spread, PATIENCE, PATIENCE);
        }
        fx.send_all(behind, &Message::Copy(state));
    }

    fn end(&mut self, value: Value, fx: &mut Effects<Self>) {
        let Some(Wish { key, writes }) = self.wish.take() else { return };
        let how = if writes.is_some() { Moment::HasWritten } else { Moment::HasRead };
        fx.output(Output(Of(Some(key)), how(value)));
        fx.cancel_timer(Timer::Again);
        self.rest(fx);
    }

    fn rest(&self, fx: &mut Effects<Self>) {
        self.rules.habit.rest(self.begun, Timer::Next, fx);
    }

    /// At the primary: replies to the writes that have just become fully replicated.
    fn answer_waiting(&mut self, cx: Context, before: u32, fx: &mut Effects<Self>) {
        for p in cx.everyone() {
            let (nth, number) = self.disk.served[p.0 as usize];
            if self.rules.waits && number > before && self.is_everywhere(cx, number) {
                self.reply(cx, p, nth, written(cx, p, nth), fx);
            }
        }
    }

    /// Returns the highest version that every backup has acknowledged.
    fn everywhere(&self, cx: Context) -> u32 {
        cx.others().map(|p| self.copies[p.0 as usize]).min().unwrap_or(u32::MAX)
    }
}

impl Process for Member {
    type Message = Message;
    type Timer = Timer;
    type Stable = Disk;
    type Input = Input;
    type Output = Output;
    type Reason = Reason;

    fn start(&mut self, _: Context, fx: &mut Effects<Self>) {
        self.rest(fx);
    }

    fn receive(&mut self, cx: Context, from: ProcessId, message: &Message, fx: &mut Effects<Self>) {
        match *message {
            Message::Request(nth, wish) => self.serve(cx, from, nth, wish, fx),
            Message::Reply(nth, value) if nth == self.begun && self.wish.is_some() => {
                self.end(value, fx);
            }
            Message::Reply(..) => fx.ignored(Reason::NotNeeded),
            Message::Copy(state) => {
                let is_news = state.number > self.disk.state.number;
                if is_news || self.rules.bug == Bug::LastArrival {
                    self.disk.state = state;
                    fx.persist(self.disk.clone());
                } else {
                    fx.ignored(Reason::Old);
                }
                fx.send(from, Message::Kept(state.number));
            }
            Message::Kept(number) => {
                let before = self.everywhere(cx);
                let known = &mut self.copies[from.0 as usize];
                if *known >= number {
                    return fx.ignored(Reason::NotNeeded);
                }
                *known = number;
                self.answer_waiting(cx, before, fx);
            }
        }
    }

    fn timer(&mut self, cx: Context, timer: Timer, fx: &mut Effects<Self>) {
        match timer {
            Timer::Again => self.ask(cx, fx),
            Timer::Spread => self.spread(cx, fx),
            Timer::Next if self.wish.is_none() => {
                let key = Key((self.begun % 2) as u8);
                self.begin(cx, key, would_write(cx.me, self.begun), fx);
            }
            Timer::Next => fx.ignored(Reason::Busy),
        }
    }

    fn is_ordinary(timer: Timer) -> bool {
        timer == Timer::Next
    }

    fn input(&mut self, cx: Context, input: &Input, fx: &mut Effects<Self>) {
        match (self.wish, *input) {
            (Some(_), _) => fx.ignored(Reason::Busy),
            (None, Input::Read(of)) => self.begin(cx, of.key(), false, fx),
            (None, Input::Write(of)) => self.begin(cx, of.key(), true, fx),
        }
    }

    fn interrupted(&mut self, after: &Self) {
        self.begun = after.begun;
    }

    fn rebooted(&self) -> Self {
        Self { begun: self.begun, ..Self::new(self.rules, self.copies.len() as u32) }
    }

    fn recover(&mut self, cx: Context, stable: &Disk, fx: &mut Effects<Self>) {
        // A blank disk has no per-process entries, so keep the initial ones.
        if !stable.served.is_empty() {
            self.disk = stable.clone();
        }
        if cx.me == PRIMARY {
            self.spread(cx, fx);
        }
        self.rest(fx);
    }
}

impl Registers for Member {
    fn event(output: &Output) -> Option<(Key, Event)> {
        Some(output.event())
    }
}

impl SharedRegister for Member {
    fn is_busy(LocalState { process, status, .. }: LocalState<'_, Self>) -> bool {
        // An operation interrupted by a crash is not resumed.
        let is_at_one = process.wish.is_some() && !status.is_down();
        status != Status::Stopped
            && (is_at_one || !process.rules.habit.left(process.begun).is_empty())
    }

    fn is_due(configuration: &dyn GlobalState<Self>, p: ProcessId) -> bool {
        configuration.is_set(p, Timer::Next)
    }

    fn is_hopeless(configuration: &dyn GlobalState<Self>, p: ProcessId) -> bool {
        let LocalState { process, status, .. } = configuration.slot(p);
        let is_stuck = process.wish.filter(|_| !status.is_down()).is_some_and(|wish| {
            let is_answer =
                |one: &Message| matches!(one, Message::Reply(nth, _) if *nth == process.begun);
            let mut under_way = configuration.messages().filter(|(_, one)| one.to == p);
            !can_end(configuration, process, p, wish.writes.is_some())
                && !under_way.any(|(_, one)| is_answer(one.message))
        });
        // The user can still ask it to read instead of its next operation.
        let has_more = !process.rules.habit.left(process.begun).is_empty();
        let can_begin = |writes| can_begin(configuration, process, writes);
        is_stuck || has_more && !can_begin(true) && !can_begin(false)
    }

    fn obstacle(
        configuration: &dyn GlobalState<Self>,
        _: ProcessId,
        language: Language,
    ) -> Obstacle {
        let gone = ProcessSet::first(configuration.processes()).without(configuration.left());
        let primary = ProcessSet::from_iter([PRIMARY]);
        if gone.contains(PRIMARY) {
            let why = say!(
                language,
                "{PRIMARY} is the primary, it crashed for good, and here nobody takes its place",
                "{PRIMARY} 是主副本，它已永久停止，而这里没有谁接替它",
            );
            return Obstacle::of_crashes(why, primary);
        }
        let who = list(language, gone.iter());
        let why = say!(
            language,
            "a write waits for every backup, and {who} crashed for good",
            "写入要等每个备份，而 {who} 已永久停止",
        );
        Obstacle::of_crashes(why, gone)
    }

    fn missing(configuration: &dyn GlobalState<Self>, p: ProcessId) -> Vec<Wait> {
        let process = &configuration.slot(p).process;
        if process.wish.is_none() {
            return Vec::new();
        }
        let is_reply = |it: &Message| matches!(it, Message::Reply(nth, _) if *nth == process.begun);
        let sent = under_way(configuration, p, is_reply);
        let (kind, primary) = (phrase!("answer", "个应答"), ProcessSet::from_iter([PRIMARY]));
        let answer = Wait { sent, ..Wait::new(p, kind, 1, primary) };
        // The primary may wait for the backups before it answers.
        let Member { rules, disk, copies, .. } = &configuration.slot(PRIMARY).process;
        let (nth, number) = disk.served[p.0 as usize];
        let lacks = |q: &ProcessId| *q != PRIMARY && copies[q.0 as usize] < number;
        let lacking: ProcessSet = configuration.ids().filter(lacks).collect();
        let is_served = rules.waits && nth == process.begun && sent.is_empty();
        let kept = (is_served && !lacking.is_empty()).then(|| {
            let is_kept = |it: &Message| matches!(it, Message::Kept(kept) if *kept >= number);
            let sent = under_way(configuration, PRIMARY, is_kept).and(lacking);
            let kind = phrase!("confirmation", "个确认");
            Wait { sent, ..Wait::new(PRIMARY, kind, lacking.len(), lacking) }
        });
        Some(answer).filter(|_| p != PRIMARY).into_iter().chain(kept).collect()
    }
}

/// True if an operation invoked from now on can complete.
fn can_begin(configuration: &dyn GlobalState<Member>, process: &Member, writes: bool) -> bool {
    let is_gone = |p: ProcessId| configuration.slot(p).status == Status::Stopped;
    match writes {
        true if process.rules.waits => !configuration.ids().any(is_gone),
        true => !is_gone(PRIMARY),
        false => process.rules.bug != Bug::None || !is_gone(PRIMARY),
    }
}

/// True if the pending operation of `p` can complete. Crashed backups may have acknowledged its
/// write before they crashed.
fn can_end(
    configuration: &dyn GlobalState<Member>,
    process: &Member,
    p: ProcessId,
    writes: bool,
) -> bool {
    let primary = configuration.slot(PRIMARY);
    let (nth, number) = primary.process.disk.served[p.0 as usize];
    let is_served =
        writes && process.rules.waits && nth == process.begun && !primary.status.is_down();
    if !is_served {
        return can_begin(configuration, process, writes);
    }
    let has_told = |q: ProcessId| {
        let mut told = configuration.messages().filter(|(_, one)| one.id.from == q);
        told.any(|(_, one)| matches!(*one.message, Message::Kept(kept) if kept >= number))
    };
    let is_gone = |q: &ProcessId| configuration.slot(*q).status == Status::Stopped;
    let mut gone = configuration.ids().filter(is_gone);
    gone.all(|q| primary.process.copies[q.0 as usize] >= number || has_told(q))
}
