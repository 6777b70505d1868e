//! A process of the Chang-Roberts ring election.

use super::messages::{Message, Reason, RingOutput, StartElection};
use bivalent_engine::sim::{
    Context, Effects, GlobalState, Process, ProcessId, ProcessSet, ProcessStatus,
};
use bivalent_wire::words::{Language, Phrase, list};
use bivalent_wire::{phrase, say};

type State<'a> = &'a dyn GlobalState<RingProcess>;

/// A deliberate bug that can be enabled in the ring election.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Bug {
    None,
    /// Lower numbers are forwarded too, so every number returns to its owner.
    ForwardsAll,
    /// The two highest election IDs are equal.
    DuplicateNumbers,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Config {
    pub bug: Bug,
    pub number: u32,
    /// True if the process starts an election at startup.
    pub is_initiator: bool,
}

impl Config {
    /// True if this process forwards a candidate's number.
    fn forwards(self, number: u32) -> bool {
        number > self.number || self.bug == Bug::ForwardsAll
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct RingProcess {
    pub config: Config,
    /// True if the process has sent its own number.
    is_candidate: bool,
    /// The leader's number, if known.
    pub leader: Option<u32>,
}

/// Returns the successor of `p` in a ring of `n`.
pub(super) fn successor(p: ProcessId, n: u32) -> ProcessId {
    ProcessId((p.0 + 1) % n)
}

impl RingProcess {
    pub fn new(config: Config) -> Self {
        Self { config, is_candidate: false, leader: None }
    }

    /// True if the process considers itself the leader.
    pub fn is_elected(&self) -> bool {
        self.leader == Some(self.config.number)
    }

    fn send(cx: Context, message: Message, fx: &mut Effects<Self>) {
        fx.send(successor(cx.me, cx.processes), message);
    }

    fn start_election(&mut self, cx: Context, fx: &mut Effects<Self>) {
        self.is_candidate = true;
        Self::send(cx, Message::Election(self.config.number), fx);
    }

    fn on_election(&mut self, cx: Context, number: u32, fx: &mut Effects<Self>) {
        if number == self.config.number {
            self.leader = Some(number);
            fx.output(RingOutput::Elected(number));
            Self::send(cx, Message::Elected(number), fx);
        } else if self.config.forwards(number) {
            Self::send(cx, Message::Election(number), fx);
        } else if self.is_candidate {
            fx.ignored(Reason::OwnNumberIsHigher(self.config.number));
        } else {
            self.start_election(cx, fx);
        }
    }

    fn on_elected(&mut self, cx: Context, number: u32, fx: &mut Effects<Self>) {
        if self.leader != Some(number) {
            self.leader = Some(number);
            fx.output(RingOutput::Follows(number));
        }
        match number == self.config.number {
            true => fx.ignored(Reason::RoundTrip),
            false => Self::send(cx, Message::Elected(number), fx),
        }
    }
}

impl Process for RingProcess {
    type Message = Message;
    type Timer = ();
    type Stable = ();
    type Input = StartElection;
    type Output = RingOutput;
    type Reason = Reason;

    fn start(&mut self, cx: Context, fx: &mut Effects<Self>) {
        if self.config.is_initiator {
            self.start_election(cx, fx);
        }
    }

    fn receive(&mut self, cx: Context, _: ProcessId, message: &Message, fx: &mut Effects<Self>) {
        match *message {
            Message::Election(number) => self.on_election(cx, number, fx),
            Message::Elected(number) => self.on_elected(cx, number, fx),
        }
    }

    fn timer(&mut self, _: Context, (): (), _: &mut Effects<Self>) {}

    fn input(&mut self, cx: Context, _: &StartElection, fx: &mut Effects<Self>) {
        self.start_election(cx, fx);
    }

    fn rebooted(&self) -> Self {
        Self::new(self.config)
    }

    /// A restarted process knows only its own number, so it starts an election.
    fn recover(&mut self, cx: Context, (): &(), fx: &mut Effects<Self>) {
        self.start_election(cx, fx);
    }
}

/// Returns the waiting processes that can never learn the leader, with the reason. A new election
/// needs the whole ring, so after a permanent crash only in-flight messages can help.
pub fn termination_obstacles(all: State<'_>, waiting: ProcessSet) -> Vec<(ProcessId, Phrase)> {
    let n = all.processes();
    let is_whole = all.surviving().len() == n;
    // With duplicate numbers, a new initiator may be mistaken for another process.
    let may_begin = |q, p| {
        informs(all, successor(q, n), Message::Election(all.state_of(q).process.config.number), p)
    };
    let may_hear = |p| {
        all.messages().any(|(_, one)| informs(all, one.to, *one.message, p))
            || all.surviving().iter().any(|q| may_begin(q, p))
    };
    let broken = phrase!(
        "a crash has broken the ring, and no message in flight can reach it",
        "有进程崩溃，环断了，在途消息也到不了那里"
    );
    waiting.iter().filter(|p| !is_whole && !may_hear(*p)).map(|p| (p, broken)).collect()
}

/// Describes what the processes that do not know the leader are waiting for.
pub fn describe_missing_message(all: State<'_>, waiting: ProcessSet, language: Language) -> String {
    let helps = |to, message: &Message| waiting.iter().any(|p| informs(all, to, *message, p));
    let helpful = all.messages().filter(|(_, it)| helps(it.to, it.message));
    let clause = match helpful.map(|(_, it)| matches!(it.message, Message::Elected(_))).max() {
        Some(true) => say!(
            language,
            "the announcement of the leader must go round the ring",
            "宣布领导者的消息还要绕环传递"
        ),
        Some(false) => say!(
            language,
            "an ID must go round the ring and return to its owner",
            "还需要有一个编号绕环一周，回到发出它的进程"
        ),
        None => say!(
            language,
            "no message in flight can elect a leader, so a process must start an election",
            "在途的消息都选不出领导者，需要有进程发起选举"
        ),
    };
    let is_halted = |p: &ProcessId| all.state_of(*p).status != ProcessStatus::Up;
    let halted: Vec<ProcessId> = all.ids().filter(is_halted).collect();
    match list(language, halted) {
        who if who.is_empty() => clause,
        who => say!(language, "{clause} (not running: {who})", "{clause}（{who} 没有在运行）"),
    }
}

/// Says where the ring is broken, once no message is left.
pub fn explain_blocking(all: State<'_>, waiting: ProcessSet, language: Language) -> Option<String> {
    if !all.is_quiescent() {
        return None;
    }
    let next = |p| successor(p, all.processes());
    let is_cut_after = |p| all.network().is_cut(p, next(p));
    let down = all.ids().filter(|p| all.state_of(*p).status != ProcessStatus::Up);
    let cut_off = all.ids().filter(|p| is_cut_after(*p) && is_cut_after(next(*p))).map(next);

    // A gap does no harm if the announcement has passed it, or has nobody to inform beyond it.
    let is_in_the_way = |gap: &ProcessId| {
        let onward = std::iter::successors(Some(*gap), |p| Some(next(*p)));
        let round = onward.take(all.processes() as usize);
        round.take_while(|p| all.state_of(*p).process.leader.is_none()).any(|p| waiting.contains(p))
    };

    // The last message may have been lost at any of them.
    let gaps: ProcessSet = down.chain(cut_off).filter(is_in_the_way).collect();
    if !gaps.is_empty() {
        let gaps = list(language, gaps.iter());
        return Some(say!(
            language,
            "The ring is broken at {gaps}, so no message gets round.",
            "环在 {gaps} 处断开，消息无法绕环一周。"
        ));
    }
    if let Some(p) = all.ids().find(|p| is_cut_after(*p) && is_in_the_way(&next(*p))) {
        let q = next(p);
        return Some(say!(
            language,
            "The ring is broken between {p} and {q}.",
            "环在 {p} 和 {q} 之间断开了。"
        ));
    }
    all.messages().next().is_none().then(|| {
        say!(
            language,
            "No message is left on the ring, and no process tries again.",
            "环上已经没有消息，也没有进程会重试。"
        )
    })
}

/// True if a message to `first`, or the announcement that it leads to, informs `p` of the leader.
fn informs(all: State<'_>, first: ProcessId, message: Message, p: ProcessId) -> bool {
    let n = all.processes();
    let mut at = first;
    let mut message = message;
    // A number goes round once at most, and the announcement once more.
    for _ in 0..2 * n {
        let local_state = all.state_of(at);
        let config = local_state.process.config;
        if local_state.status == ProcessStatus::Stopped {
            return false;
        }
        message = match message {
            Message::Election(number) if number == config.number => Message::Elected(number),
            Message::Election(number) if !config.forwards(number) => return false,
            other => other,
        };
        if matches!(message, Message::Elected(_)) && at == p {
            return true;
        }
        at = successor(at, n);
    }
    false
}
