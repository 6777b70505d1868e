//! A process of the Chang-Roberts ring election.

use super::messages::{Begin, Message, Notice, Reason};
use bivalent_engine::sim::{Context, Effects, GlobalState, Process, ProcessId, Status};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

/// A seeded bug.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Bug {
    None,
    /// Lower numbers are forwarded too, so every number returns to its owner.
    PassesAll,
    /// Numbers are not unique.
    Twins,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Rules {
    pub bug: Bug,
    pub number: u32,
    /// True if the process starts an election at startup.
    pub begins: bool,
}

impl Rules {
    /// True if this process forwards a candidate's number.
    fn passes(self, number: u32) -> bool {
        number > self.number || self.bug == Bug::PassesAll
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Member {
    pub rules: Rules,
    /// True if the process has sent its own number.
    is_candidate: bool,
    /// The leader's number, if known.
    pub leader: Option<u32>,
}

/// Returns the successor of `p` in a ring of `n`.
pub(super) fn next(p: ProcessId, n: u32) -> ProcessId {
    ProcessId((p.0 + 1) % n)
}

impl Member {
    pub fn new(rules: Rules) -> Self {
        Self { rules, is_candidate: false, leader: None }
    }

    /// True if the process considers itself the leader.
    pub fn is_elected(&self) -> bool {
        self.leader == Some(self.rules.number)
    }

    fn send(cx: Context, message: Message, fx: &mut Effects<Self>) {
        fx.send(next(cx.me, cx.processes), message);
    }

    fn begin(&mut self, cx: Context, fx: &mut Effects<Self>) {
        self.is_candidate = true;
        Self::send(cx, Message::Number(self.rules.number), fx);
    }

    fn on_number(&mut self, cx: Context, number: u32, fx: &mut Effects<Self>) {
        if number == self.rules.number {
            self.leader = Some(number);
            fx.output(Notice::Elected(number));
            Self::send(cx, Message::Elected(number), fx);
        } else if self.rules.passes(number) {
            Self::send(cx, Message::Number(number), fx);
        } else if self.is_candidate {
            fx.ignored(Reason::Lower(self.rules.number));
        } else {
            self.begin(cx, fx);
        }
    }

    fn on_elected(&mut self, cx: Context, number: u32, fx: &mut Effects<Self>) {
        if self.leader != Some(number) {
            self.leader = Some(number);
            fx.output(Notice::Follows(number));
        }
        match number == self.rules.number {
            true => fx.ignored(Reason::RoundTrip),
            false => Self::send(cx, Message::Elected(number), fx),
        }
    }
}

impl Process for Member {
    type Message = Message;
    type Timer = ();
    type Stable = ();
    type Input = Begin;
    type Output = Notice;
    type Reason = Reason;

    fn start(&mut self, cx: Context, fx: &mut Effects<Self>) {
        if self.rules.begins {
            self.begin(cx, fx);
        }
    }

    fn receive(&mut self, cx: Context, _: ProcessId, message: &Message, fx: &mut Effects<Self>) {
        match *message {
            Message::Number(number) => self.on_number(cx, number, fx),
            Message::Elected(number) => self.on_elected(cx, number, fx),
        }
    }

    fn timer(&mut self, _: Context, (): (), _: &mut Effects<Self>) {}

    fn input(&mut self, cx: Context, _: &Begin, fx: &mut Effects<Self>) {
        self.begin(cx, fx);
    }

    fn rebooted(&self) -> Self {
        Self::new(self.rules)
    }

    /// A restarted process knows only its own number, so it starts an election.
    fn recover(&mut self, cx: Context, (): &(), fx: &mut Effects<Self>) {
        self.begin(cx, fx);
    }
}

/// Returns the reason why `p` can never learn the leader, or `None` if it still can. A new election
/// needs the whole ring, so after a permanent crash only in-flight messages can help.
pub fn obstacle(all: &dyn GlobalState<Member>, p: ProcessId) -> Option<Phrase> {
    let n = all.processes();
    let is_whole = all.left().len() == n;
    // With duplicate numbers, a new initiator may be mistaken for another process.
    let may_begin =
        |q| gets_to(all, next(q, n), Message::Number(all.slot(q).process.rules.number), p);
    let may_hear = || {
        all.messages().any(|(_, one)| gets_to(all, one.to, *one.message, p))
            || all.left().iter().any(may_begin)
    };
    let broken = phrase!(
        "the ring is broken by a crash, and nothing on its way gets there",
        "有进程崩溃，环断了，途中的消息也到不了那里"
    );
    (!is_whole && !may_hear()).then_some(broken)
}

/// True if a message to `first`, or the announcement that it leads to, informs `p` of the leader.
fn gets_to(
    all: &dyn GlobalState<Member>,
    first: ProcessId,
    message: Message,
    p: ProcessId,
) -> bool {
    let n = all.processes();
    let (mut at, mut message) = (first, message);
    // A number goes round once at most, and the announcement once more.
    for _ in 0..2 * n {
        let slot = all.slot(at);
        let rules = slot.process.rules;
        if slot.status == Status::Stopped {
            return false;
        }
        message = match message {
            Message::Number(number) if number == rules.number => Message::Elected(number),
            Message::Number(number) if !rules.passes(number) => return false,
            other => other,
        };
        if matches!(message, Message::Elected(_)) && at == p {
            return true;
        }
        at = next(at, n);
    }
    false
}
