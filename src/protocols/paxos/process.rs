//! A Paxos process, which acts as proposer, acceptor and learner (a "priest" in *The Part-Time
//! Parliament*).

use super::messages::{Disk, Input, Message, Output, Reason, Timer, Vote};
use super::variants::Variant;
use bivalent_engine::check::{
    Ballot, Consensus, Missing, Notice, Obstacle, Prospect, Terms, Value, Wait, too_few_left,
    under_way,
};
use bivalent_engine::sim::{
    Context, Effects, GlobalState, LocalState, Process, ProcessId, ProcessSet, Status, Time,
};
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase};

/// The fixed configuration of a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Rules {
    /// The seeded bug, if any.
    pub variant: Variant,
    /// The minimum and maximum wait before the next ballot, in milliseconds.
    pub retry: (u32, u32),
    /// True if a process that does not hear the outcome starts a ballot to learn it.
    pub learn: bool,
    /// True if only a distinguished proposer starts ballots.
    pub elect: bool,
    /// True if an acceptor votes only in the ballot that it last promised.
    pub strict: bool,
    /// The value that the process proposes at startup, if any.
    pub proposal: Option<Value>,
}

/// The state of a proposer's current ballot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Attempt {
    /// No ballot is in progress.
    Idle,
    /// Phase 1: collecting promises (steps 1 to 3).
    Preparing {
        ballot: Ballot,
        promises: ProcessSet,
        /// The number of promises counted. It exceeds the size of `promises` only with a seeded
        /// bug.
        count: u32,
        /// The reported vote whose value the proposer must adopt (B3).
        bound: Option<Vote>,
    },
    /// Phase 2: collecting votes (steps 3 to 5).
    Proposing {
        ballot: Ballot,
        value: Value,
        votes: ProcessSet,
        /// The number of votes counted.
        count: u32,
    },
}

/// The time between heartbeats, in milliseconds.
const BEAT: u64 = 80;
/// The time without a heartbeat from a higher process after which a process becomes the
/// distinguished proposer, in milliseconds.
const SILENCE: u64 = 200;
/// The factor by which a learner waits longer than a proposer before it starts a ballot.
const PATIENCE: u64 = 4;

/// A process that acts as proposer, acceptor and learner.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Priest {
    rules: Rules,
    /// The in-memory copy of the persistent state. A seeded bug may fail to write parts of it.
    pub disk: Disk,
    /// The highest round seen in any message. Volatile, and only an optimization.
    pub heard: u32,
    /// The value to propose if no promise reports an earlier vote.
    pub wanted: Option<Value>,
    pub attempt: Attempt,
    /// The distinguished proposer, if known.
    pub leader: Option<ProcessId>,
    /// The voters for each value. Used only by the bug that adds up votes across ballots.
    tally: Vec<(Value, ProcessSet)>,
}

fn majority(n: u32) -> u32 {
    n / 2 + 1
}

impl Priest {
    /// Creates a process in its initial state.
    pub fn new(rules: Rules) -> Self {
        Self {
            rules,
            disk: Disk::default(),
            heard: 0,
            wanted: None,
            attempt: Attempt::Idle,
            leader: None,
            tally: Vec::new(),
        }
    }

    /// Writes the state that the paper requires to be stable.
    fn persist(&self, fx: &mut Effects<Self>) {
        fx.persist(self.rules.variant.written(self.disk));
    }

    /// Persists the acceptor's state, then sends its reply. A seeded bug reverses the order.
    fn answer(&self, to: ProcessId, message: Message, fx: &mut Effects<Self>) {
        if self.rules.variant.writes_first() {
            self.persist(fx);
            fx.send(to, message);
        } else {
            fx.send(to, message);
            self.persist(fx);
        }
    }

    fn may_lead(&self, cx: Context) -> bool {
        !self.rules.elect || self.leader == Some(cx.me)
    }

    fn wait_to_retry(&self, times: u64, fx: &mut Effects<Self>) {
        let (low, high) = self.rules.retry;
        let span = |ms: u32| Time::millis(u64::from(ms) * times);
        fx.set_timer(Timer::Retry, span(low), span(high));
    }

    /// Sets the timer on which a process that proposes nothing starts a ballot to learn the
    /// outcome.
    fn wait_to_learn(&self, fx: &mut Effects<Self>) {
        let busy = self.attempt != Attempt::Idle || self.wanted.is_some();
        if self.rules.learn && !self.rules.elect && !busy && self.disk.outcome.is_none() {
            self.wait_to_retry(PATIENCE, fx);
        }
    }

    /// Step 1: starts a ballot higher than any tried or seen.
    fn begin_ballot(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let round = self.disk.tried.max(self.heard) + 1;
        let ballot = Ballot { round, leader: cx.me };
        self.disk.tried = round;
        self.persist(fx);
        self.attempt =
            Attempt::Preparing { ballot, promises: ProcessSet::default(), count: 0, bound: None };
        fx.send_all(cx.everyone(), &Message::Prepare(ballot));
        self.wait_to_retry(1, fx);
    }

    fn propose(&mut self, cx: Context, value: Value, fx: &mut Effects<Self>) {
        if let Some(outcome) = self.disk.outcome {
            return fx.ignored(Reason::Decided(outcome));
        }
        self.wanted = Some(value);
        fx.output(Notice::Proposed(value));
        self.pursue(cx, fx);
    }

    /// Starts a ballot for the process's own value, or forwards the value to the distinguished
    /// proposer.
    fn pursue(&mut self, cx: Context, fx: &mut Effects<Self>) {
        match (self.wanted, self.leader) {
            (None, _) => {}
            (Some(_), _) if self.may_lead(cx) => {
                if self.attempt == Attempt::Idle {
                    self.begin_ballot(cx, fx);
                }
            }
            (Some(value), Some(leader)) => fx.send(leader, Message::Suggest(value)),
            (Some(_), None) => {}
        }
    }

    /// Step 2: the acceptor promises a ballot that is higher than any it has promised.
    fn on_prepare(&mut self, ballot: Ballot, fx: &mut Effects<Self>) {
        self.heard = self.heard.max(ballot.round);
        if let Some(promised) = self.disk.promised
            && promised >= ballot
        {
            return fx.ignored(Reason::Promised(promised));
        }
        self.disk.promised = Some(ballot);
        self.answer(ballot.leader, Message::Promise(ballot, self.disk.accepted), fx);
        self.wait_to_learn(fx);
    }

    /// Step 3: with promises from a majority, the proposer picks the ballot's value and starts
    /// phase 2.
    fn on_promise(
        &mut self,
        cx: Context,
        from: ProcessId,
        of: Ballot,
        vote: Option<Vote>,
        fx: &mut Effects<Self>,
    ) {
        let variant = self.rules.variant;
        let Attempt::Preparing { ballot, promises, count, bound } = &mut self.attempt else {
            return fx.ignored(self.late(of));
        };
        if !variant.counts_promise(*ballot, of) {
            return fx.ignored(Reason::Stale(of));
        }
        if !promises.insert(from) && !variant.counts_copies() {
            return fx.ignored(Reason::Counted);
        }
        *count += 1;
        *bound = match (*bound, vote) {
            (Some(a), Some(b)) => Some(variant.binding(a, b)),
            (a, b) => a.or(b),
        };
        if *count < majority(cx.processes) {
            return;
        }
        let (ballot, bound) = (*ballot, *bound);
        match bound.map(|vote| vote.value).or(self.wanted) {
            Some(value) => {
                let votes = ProcessSet::default();
                self.attempt = Attempt::Proposing { ballot, value, votes, count: 0 };
                fx.send_all(cx.everyone(), &Message::Accept(ballot, value));
            }
            None => {
                self.attempt = Attempt::Idle;
                if self.rules.elect && self.rules.learn {
                    self.wait_to_retry(PATIENCE, fx);
                } else {
                    fx.cancel_timer(Timer::Retry);
                }
                fx.ignored(Reason::NothingToPropose);
            }
        }
    }

    fn late(&self, of: Ballot) -> Reason {
        match self.attempt {
            Attempt::Proposing { ballot, .. } if ballot == of => Reason::Enough,
            _ => match self.disk.outcome {
                Some(outcome) => Reason::Decided(outcome),
                None => Reason::Stale(of),
            },
        }
    }

    /// Step 4: the acceptor votes unless it has promised a higher ballot. The vote also promises
    /// this ballot.
    fn on_accept(&mut self, ballot: Ballot, value: Value, fx: &mut Effects<Self>) {
        self.heard = self.heard.max(ballot.round);
        if let Some(promised) = self.disk.promised
            && promised > ballot
        {
            return fx.ignored(Reason::Promised(promised));
        }
        if self.rules.strict && self.disk.promised != Some(ballot) {
            return fx.ignored(Reason::NotPromised);
        }
        if self.rules.variant.votes_promise() {
            self.disk.promised = Some(ballot);
        }
        let vote = Vote { ballot, value };
        if self.disk.accepted != Some(vote) {
            fx.output(Notice::Voted { ballot, value });
        }
        self.disk.accepted = Some(vote);
        self.answer(ballot.leader, Message::Accepted(ballot, value), fx);
        self.wait_to_learn(fx);
    }

    /// Step 5: with votes from a majority, the value is chosen.
    fn on_accepted(
        &mut self,
        cx: Context,
        from: ProcessId,
        of: Ballot,
        value: Value,
        fx: &mut Effects<Self>,
    ) {
        if self.rules.variant.adds_up_ballots() {
            return self.count_by_value(cx, from, of, value, fx);
        }
        let variant = self.rules.variant;
        let Attempt::Proposing { ballot, value, votes, count } = &mut self.attempt else {
            return fx.ignored(self.late(of));
        };
        if *ballot != of {
            return fx.ignored(Reason::Stale(of));
        }
        if !votes.insert(from) && !variant.counts_copies() {
            return fx.ignored(Reason::Counted);
        }
        *count += 1;
        if *count >= majority(cx.processes) {
            let (ballot, value, votes) = (*ballot, *value, *votes);
            self.succeed(cx, ballot, value, votes, fx);
        }
    }

    fn count_by_value(
        &mut self,
        cx: Context,
        from: ProcessId,
        ballot: Ballot,
        value: Value,
        fx: &mut Effects<Self>,
    ) {
        if let Some(outcome) = self.disk.outcome {
            return fx.ignored(Reason::Decided(outcome));
        }
        let place = self.tally.iter().position(|(v, _)| *v == value).unwrap_or_else(|| {
            self.tally.push((value, ProcessSet::default()));
            self.tally.len() - 1
        });
        let voters = &mut self.tally[place].1;
        voters.insert(from);
        let voters = *voters;
        if let Attempt::Proposing { ballot: present, votes, .. } = &mut self.attempt
            && *present == ballot
        {
            votes.insert(from);
        }
        if voters.len() >= majority(cx.processes) {
            self.succeed(cx, ballot, value, voters, fx);
        }
    }

    fn succeed(
        &mut self,
        cx: Context,
        ballot: Ballot,
        value: Value,
        voters: ProcessSet,
        fx: &mut Effects<Self>,
    ) {
        self.decide(ballot, value, voters, fx);
        fx.send_all(cx.others(), &Message::Chosen(ballot, value, voters));
    }

    /// Step 6: the learner persists the chosen value.
    fn decide(&mut self, ballot: Ballot, value: Value, voters: ProcessSet, fx: &mut Effects<Self>) {
        self.disk.outcome = Some(value);
        self.attempt = Attempt::Idle;
        self.persist(fx);
        for timer in [Timer::Retry, Timer::Beat, Timer::Silence] {
            fx.cancel_timer(timer);
        }
        fx.output(Notice::Decided { value, ballot, voters });
    }

    fn on_chosen(
        &mut self,
        ballot: Ballot,
        value: Value,
        voters: ProcessSet,
        fx: &mut Effects<Self>,
    ) {
        match self.disk.outcome {
            Some(outcome) => fx.ignored(Reason::Decided(outcome)),
            None => self.decide(ballot, value, voters, fx),
        }
    }

    /// Presidential selection (*The Part-Time Parliament*, section 2.4): the highest process ID
    /// wins.
    fn on_here(&mut self, cx: Context, from: ProcessId, fx: &mut Effects<Self>) {
        if self.disk.outcome.is_some() || from < cx.me || Some(from) < self.leader {
            return;
        }
        self.leader = Some(from);
        fx.set_timer(Timer::Silence, Time::millis(SILENCE), Time::millis(SILENCE));
        if from != cx.me {
            self.pursue(cx, fx);
        }
    }

    fn on_suggest(&mut self, cx: Context, value: Value, fx: &mut Effects<Self>) {
        if let Some(outcome) = self.disk.outcome {
            return fx.ignored(Reason::Decided(outcome));
        }
        if !self.may_lead(cx) {
            return fx.ignored(Reason::NotDistinguished);
        }
        self.wanted.get_or_insert(value);
        self.pursue(cx, fx);
    }

    fn listen(&self, fx: &mut Effects<Self>) {
        if self.rules.elect {
            fx.set_timer(Timer::Beat, Time(0), Time::millis(BEAT));
            fx.set_timer(Timer::Silence, Time::millis(SILENCE), Time::millis(SILENCE));
        }
    }
}

impl Process for Priest {
    type Message = Message;
    type Timer = Timer;
    type Stable = Disk;
    type Input = Input;
    type Output = Output;
    type Reason = Reason;

    fn start(&mut self, cx: Context, fx: &mut Effects<Self>) {
        self.listen(fx);
        match self.rules.proposal {
            Some(value) => self.propose(cx, value, fx),
            None => self.wait_to_learn(fx),
        }
    }

    fn receive(&mut self, cx: Context, from: ProcessId, message: &Message, fx: &mut Effects<Self>) {
        match *message {
            Message::Prepare(ballot) => self.on_prepare(ballot, fx),
            Message::Promise(ballot, vote) => self.on_promise(cx, from, ballot, vote, fx),
            Message::Accept(ballot, value) => self.on_accept(ballot, value, fx),
            Message::Accepted(ballot, value) => self.on_accepted(cx, from, ballot, value, fx),
            Message::Chosen(ballot, value, voters) => self.on_chosen(ballot, value, voters, fx),
            Message::Here => self.on_here(cx, from, fx),
            Message::Suggest(value) => self.on_suggest(cx, value, fx),
        }
    }

    fn timer(&mut self, cx: Context, timer: Timer, fx: &mut Effects<Self>) {
        match timer {
            Timer::Retry if self.may_lead(cx) => self.begin_ballot(cx, fx),
            Timer::Retry => fx.ignored(Reason::NotDistinguished),
            Timer::Beat => {
                fx.send_all(cx.others(), &Message::Here);
                fx.set_timer(Timer::Beat, Time::millis(BEAT), Time::millis(BEAT));
            }
            Timer::Silence => {
                self.leader = Some(cx.me);
                if self.attempt == Attempt::Idle && (self.wanted.is_some() || self.rules.learn) {
                    self.begin_ballot(cx, fx);
                }
            }
        }
    }

    fn input(&mut self, cx: Context, input: &Input, fx: &mut Effects<Self>) {
        match (*input, self.disk.outcome) {
            (Input::Propose(value), _) => self.propose(cx, value, fx),
            (Input::Ballot, Some(outcome)) => fx.ignored(Reason::Decided(outcome)),
            (Input::Ballot, None) => self.begin_ballot(cx, fx),
        }
    }

    fn rebooted(&self) -> Self {
        Self::new(self.rules)
    }

    fn recover(&mut self, cx: Context, disk: &Disk, fx: &mut Effects<Self>) {
        self.disk = *disk;
        self.wanted = self.rules.proposal;
        if self.disk.outcome.is_some() {
            return;
        }
        self.listen(fx);
        if self.wanted.is_some() {
            self.pursue(cx, fx);
        } else {
            self.wait_to_learn(fx);
        }
    }
}

/// The replies that a proposer has received, or can still receive, in its current phase.
struct Canvass {
    /// The kind of reply: promise or vote.
    kind: Phrase,
    have: ProcessSet,
    /// The acceptors whose replies are in flight.
    sent: ProcessSet,
    /// The acceptors that a request in flight can still reach and that would grant it.
    asked: ProcessSet,
}

impl Canvass {
    fn of(configuration: &dyn GlobalState<Priest>, p: ProcessId) -> Option<Self> {
        let (kind, ballot, have, for_votes) = match configuration.slot(p).process.attempt {
            Attempt::Idle => return None,
            Attempt::Preparing { ballot, promises, .. } => {
                (phrase!("promise", "个承诺"), ballot, promises, false)
            }
            Attempt::Proposing { ballot, votes, .. } => {
                (phrase!("vote", "张赞成票"), ballot, votes, true)
            }
        };
        let (mut sent, mut asked) = (ProcessSet::default(), ProcessSet::default());
        for (_, envelope) in configuration.messages() {
            let slot = configuration.slot(envelope.to);
            let (of, is_answer, is_for_votes) = match *envelope.message {
                Message::Promise(of, _) => (of, true, false),
                Message::Accepted(of, _) => (of, true, true),
                Message::Prepare(of) => (of, false, false),
                Message::Accept(of, _) => (of, false, true),
                _ => continue,
            };
            if of != ballot || is_for_votes != for_votes {
                continue;
            }
            if is_answer && envelope.to == p {
                sent.insert(envelope.id.from);
            }
            let may = slot.process.disk.promised < Some(of)
                || for_votes && slot.process.disk.promised == Some(of);
            if !is_answer && may && slot.status != Status::Stopped {
                asked.insert(envelope.to);
            }
        }
        Some(Self { kind, have, sent: sent.without(have), asked: asked.without(have) })
    }

    /// Returns the acceptors that have replied or still can.
    fn all(&self) -> ProcessSet {
        self.have.or(self.sent).or(self.asked)
    }
}

/// True if a process has a value to propose. For a process that is down, this refers to its state
/// after recovery.
fn wants(slot: LocalState<'_, Priest>) -> bool {
    match slot.status.is_down() {
        true => slot.process.rules.proposal.is_some() || slot.stable.accepted.is_some(),
        false => slot.process.wanted.is_some() || slot.process.disk.accepted.is_some(),
    }
}

/// True if `p` is up and will start a ballot on its own.
fn will_begin(configuration: &dyn GlobalState<Priest>, p: ProcessId) -> bool {
    let has = |q: ProcessId, timer: Timer| {
        configuration.slot(q).status == Status::Up && configuration.is_set(q, timer)
    };
    let rules = configuration.slot(p).process.rules;
    if !rules.elect {
        return has(p, Timer::Retry);
    }
    // The highest process that sends heartbeats leads, and the others forward their values to it.
    let is_last = !configuration.ids().any(|q| q > p && has(q, Timer::Beat));
    is_last && has(p, Timer::Beat)
}

/// Returns the senders of the votes in flight to a process.
fn cast(configuration: &dyn GlobalState<Priest>, to: ProcessId) -> ProcessSet {
    under_way(configuration, to, |message| matches!(message, Message::Accepted(..)))
}

/// True if `p` can still get a majority of votes without starting another ballot. A crash ends its
/// ballot.
fn may_succeed(configuration: &dyn GlobalState<Priest>, p: ProcessId) -> bool {
    let slot = configuration.slot(p);
    if slot.status.is_down() {
        return false;
    }
    let (process, left) = (&slot.process, configuration.left());
    let need = majority(configuration.processes());
    let is_voting = matches!(process.attempt, Attempt::Proposing { .. });
    let of_ballot = Canvass::of(configuration, p).filter(|_| is_voting);
    let in_ballot = of_ballot.is_some_and(|canvass| canvass.all().len() >= need);
    // With a seeded bug, votes from other ballots count too.
    let voters = process.tally.iter().map(|(_, it)| it.or(cast(configuration, p)).or(left).len());
    in_ballot || may_count_copies(configuration, p) || voters.max() >= Some(need)
}

/// True if `p` counts duplicate replies (a seeded bug) and is in a ballot or will start one. A
/// minority can then decide that ballot.
fn may_count_copies(configuration: &dyn GlobalState<Priest>, p: ProcessId) -> bool {
    let process = &configuration.slot(p).process;
    let is_at_one = process.attempt != Attempt::Idle;
    process.rules.variant.counts_copies() && (is_at_one || will_begin(configuration, p))
}

impl Consensus for Priest {
    const TERMS: Terms = Terms { outcome: phrase!("chosen", "已选定"), ..Terms::BALLOTS };

    fn notice(output: &Notice) -> Option<Notice> {
        Some(*output)
    }

    fn outcome(message: &Message) -> Option<Value> {
        if let Message::Chosen(_, value, _) = message { Some(*value) } else { None }
    }

    fn decision(slot: LocalState<'_, Self>) -> Option<Value> {
        slot.stable.outcome
    }

    fn proposal(slot: LocalState<'_, Self>) -> Option<Value> {
        slot.process.wanted
    }

    fn missing(configuration: &dyn GlobalState<Self>, p: ProcessId) -> Missing {
        let need = majority(configuration.processes());
        let can_begin = configuration.left().len() >= need;
        let mut messages = configuration.messages().map(|(_, envelope)| envelope.message);
        let brings_value = |it: &Message| matches!(it, Message::Accept(..) | Message::Suggest(_));
        if can_begin
            && !configuration.left().iter().any(|q| wants(configuration.slot(q)))
            && !messages.any(brings_value)
        {
            return Missing::Proposal;
        }
        let slot = configuration.slot(p);
        let is_voting = matches!(slot.process.attempt, Attempt::Proposing { .. });
        // Without a surviving majority, phase 2 cannot succeed even if phase 1 does.
        if let Some(canvass) = Canvass::of(configuration, p).filter(|_| can_begin || is_voting) {
            let need = need.saturating_sub(canvass.have.len()).max(1);
            let from = canvass.sent.or(canvass.asked);
            if from.len() >= need {
                let wait = Wait::new(p, canvass.kind, need, from);
                return Missing::Answers(Wait { sent: canvass.sent, ..wait });
            }
        }
        if !can_begin {
            if may_count_copies(configuration, p) && will_begin(configuration, p) {
                return Missing::Retry;
            }
            let others = configuration.ids().filter(|q| *q != p);
            return Missing::Outcome(others.filter(|q| may_succeed(configuration, *q)).collect());
        }
        if will_begin(configuration, p) {
            return Missing::Retry;
        }
        let is_at_it = |q: ProcessId| {
            let is_up = !configuration.slot(q).status.is_down();
            let canvass = Canvass::of(configuration, q).filter(|_| is_up);
            will_begin(configuration, q) || canvass.is_some_and(|it| it.all().len() >= need)
        };
        // A recovering process tries to learn the outcome, or has a value of its own.
        let comes_back = |q: ProcessId| {
            let LocalState { status, process, stable, .. } = configuration.slot(q);
            let tries = process.rules.learn || process.rules.proposal.is_some();
            status == Status::Crashed && stable.outcome.is_none() && tries
        };
        let others = || configuration.ids().filter(|q| *q != p);
        let at_it: ProcessSet = others().filter(|q| is_at_it(*q)).collect();
        let later: ProcessSet = others().filter(|q| comes_back(*q)).collect();
        match (at_it.is_empty(), later.is_empty()) {
            (false, _) => Missing::Outcome(at_it),
            (true, false) => Missing::Outcome(later),
            (true, true) => Missing::Asked(phrase!("begin a ballot", "发起新的一轮")),
        }
    }

    fn retries(configuration: &dyn GlobalState<Self>, p: ProcessId) -> bool {
        will_begin(configuration, p)
    }

    /// With a surviving majority, another ballot can succeed. Without one, a process can still
    /// receive the outcome or collect votes that were already cast.
    fn prospect(configuration: &dyn GlobalState<Self>, p: ProcessId) -> Prospect {
        let (left, need) = (configuration.left(), majority(configuration.processes()));
        if left.len() >= need {
            return Prospect::Open;
        }
        let mut messages = configuration.messages().map(|(_, envelope)| envelope);
        let is_told = messages.any(|one| one.to == p && Self::outcome(one.message).is_some());
        // If duplicates count, any process that is asked to start a ballot may decide it.
        let can_count = |q| configuration.slot(q).process.rules.variant.counts_copies();
        if is_told || left.iter().any(|q| can_count(q) || may_succeed(configuration, q)) {
            return Prospect::Open;
        }
        // A process that loses its disk may reuse a ballot for which votes are in flight.
        match left.iter().any(|q| cast(configuration, q).or(left).len() >= need) {
            true => Prospect::IfForgotten,
            false => Prospect::Closed,
        }
    }

    fn is_sound(configuration: &dyn GlobalState<Self>) -> bool {
        let is_sound = |p| configuration.slot(p).process.rules.variant == Variant::default();
        configuration.ids().all(is_sound)
    }

    /// Follows from B2 and B3 if no bug is seeded. An acceptor that has voted again since has voted
    /// for the same value.
    fn binds(
        configuration: &dyn GlobalState<Self>,
        ballot: Ballot,
        _: Value,
        voters: ProcessSet,
    ) -> bool {
        let accepted = |p| configuration.slot(p).stable.accepted;
        let is_written = |p| accepted(p).is_some_and(|vote| vote.ballot >= ballot);
        Self::is_sound(configuration) && voters.iter().all(is_written)
    }

    fn obstacle(
        configuration: &dyn GlobalState<Self>,
        _: ProcessId,
        language: Language,
    ) -> Obstacle {
        too_few_left(configuration, majority(configuration.processes()), language)
    }
}
