//! A process of Ben-Or's protocol, and the analysis of whether it can still decide.

use super::messages::{Again, Input, Memory, Message, Phase, Reason, Stage};
use bivalent_engine::check::{
    Ballot, Consensus, Missing, Notice, Obstacle, Prospect, Terms, Value, Wait, too_few_left,
    under_way,
};
use bivalent_engine::sim::{
    Context, Effects, GlobalState, LocalState, Process, ProcessId, ProcessSet, Time,
};
use bivalent_wire::phrase;
use bivalent_wire::words::Language;
use std::collections::{BTreeMap, BTreeSet};

/// The time that a process waits before it requests a retransmission.
const PATIENCE: Time = Time::millis(400);

/// A placeholder: rounds have no leaders or ballots.
const NO_BALLOT: Ballot = Ballot { round: 0, leader: ProcessId(0) };

/// A seeded bug.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Bug {
    None,
    /// Votes for the most frequent value received, even without a majority of all processes.
    Plurality,
    /// Decides on a single vote.
    OneIsEnough,
    /// Flips a coin even after receiving a vote for a value.
    AlwaysFlips,
    /// Keeps its value instead of flipping a coin.
    NoCoin,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Rules {
    pub bug: Bug,
    pub proposal: Value,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Member {
    rules: Rules,
    pub memory: Memory,
    /// True while the process waits for the result of a coin flip.
    is_flipping: bool,
    /// The process that was last asked for a retransmission.
    asked: ProcessId,
}

/// Returns t, the number of crashes tolerated among `n` processes: fewer than half.
pub fn tolerated(n: u32) -> u32 {
    n.saturating_sub(1) / 2
}

/// Returns n - t, the number of messages that a process waits for in each phase.
pub fn quorum(n: u32) -> u32 {
    n - tolerated(n)
}

impl Memory {
    /// Returns the reports or votes received for `stage`, with their senders.
    pub fn at(&self, stage: Stage) -> impl Iterator<Item = (ProcessId, Option<Value>)> {
        self.heard.iter().filter(move |((of, _), _)| *of == stage).map(|((_, p), said)| (*p, *said))
    }

    pub fn heard_now(&self) -> ProcessSet {
        self.at(self.stage).map(|(p, _)| p).collect()
    }
}

impl Member {
    pub fn new(rules: Rules) -> Self {
        Self { rules, memory: Memory::default(), is_flipping: false, asked: ProcessId(0) }
    }

    /// Enters `stage` and broadcasts this process's report or vote.
    fn say(&mut self, cx: Context, stage: Stage, said: Option<Value>, fx: &mut Effects<Self>) {
        let memory = &mut self.memory;
        memory.stage = stage;
        memory.heard.retain(|(of, p), _| *of >= stage || *p == cx.me && of.round == stage.round);
        memory.heard.insert((stage, cx.me), said);
        fx.send_all(cx.others(), &Message::Says(stage, said));
        fx.set_timer(Again, PATIENCE, PATIENCE);
        self.go_on(cx, fx);
    }

    /// Advances to the next phase if a quorum of messages has arrived.
    fn go_on(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let Stage { round, phase } = self.memory.stage;
        let said: Vec<Option<Value>> =
            self.memory.at(self.memory.stage).map(|(_, said)| said).collect();
        if self.is_flipping || (said.len() as u32) < quorum(cx.processes) {
            return;
        }
        let times = |value: Value| said.iter().filter(|said| **said == Some(value)).count() as u32;
        let most = said.iter().flatten().copied().max_by_key(|value| (times(*value), *value));
        match phase {
            Phase::Reports => {
                let is_majority = |value: &Value| {
                    2 * times(*value) > cx.processes || self.rules.bug == Bug::Plurality
                };
                let stage = Stage { round, phase: Phase::Votes };
                self.say(cx, stage, most.filter(is_majority), fx);
            }
            Phase::Votes => {
                let enough = match self.rules.bug {
                    Bug::OneIsEnough => 1,
                    _ => tolerated(cx.processes) + 1,
                };
                match most {
                    Some(value) if times(value) >= enough => self.decide(cx, value, fx),
                    Some(value) if self.rules.bug != Bug::AlwaysFlips => {
                        self.begin(cx, round + 1, value, fx);
                    }
                    _ if self.rules.bug == Bug::NoCoin => {
                        let own = self.memory.value.unwrap_or(self.rules.proposal);
                        self.begin(cx, round + 1, own, fx);
                    }
                    _ => {
                        self.is_flipping = true;
                        fx.choose(2);
                    }
                }
            }
        }
    }

    fn begin(&mut self, cx: Context, round: u32, value: Value, fx: &mut Effects<Self>) {
        self.memory.value = Some(value);
        self.say(cx, Stage { round, phase: Phase::Reports }, Some(value), fx);
    }

    fn decide(&mut self, cx: Context, value: Value, fx: &mut Effects<Self>) {
        self.memory.decided = Some(value);
        self.is_flipping = false;
        fx.output(Notice::Decided { value, ballot: NO_BALLOT, voters: ProcessSet::default() });
        fx.send_all(cx.others(), &Message::Decided(value));
        fx.cancel_timer(Again);
    }

    /// Requests a retransmission from one process whose message for this phase is missing, in
    /// round-robin order.
    fn ask(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let heard = self.memory.heard_now();
        let next = (1..=cx.processes).map(|more| ProcessId((self.asked.0 + more) % cx.processes));
        if let Some(silent) = next.into_iter().find(|p| !heard.contains(*p)) {
            self.asked = silent;
            fx.send(silent, Message::Repeat(self.memory.stage));
        }
        fx.set_timer(Again, PATIENCE, PATIENCE);
    }

    fn hear(
        &mut self,
        cx: Context,
        (from, stage, said): (ProcessId, Stage, Option<Value>),
        fx: &mut Effects<Self>,
    ) {
        if stage < self.memory.stage {
            return fx.ignored(Reason::Over(stage));
        }
        if self.memory.heard.contains_key(&(stage, from)) {
            return fx.ignored(Reason::Heard(from));
        }
        self.memory.heard.insert((stage, from), said);
        self.go_on(cx, fx);
    }

    /// Resends this process's message for `stage`. A requester that is a round or more behind gets
    /// the currently reported value instead. That is safe, because it equals any value decided in
    /// the meantime.
    fn repeat(&self, cx: Context, (to, stage): (ProcessId, Stage), fx: &mut Effects<Self>) {
        let Memory { stage: now, value, heard, .. } = &self.memory;
        match (heard.get(&(stage, cx.me)), value) {
            (Some(said), _) => fx.send(to, Message::Says(stage, *said)),
            (None, Some(value)) if stage < *now => fx.send(to, Message::Ahead(now.round, *value)),
            _ => fx.ignored(Reason::NotYet(stage)),
        }
    }

    /// Persists the state before any message of this step is sent.
    fn write(&self, fx: &mut Effects<Self>) {
        fx.persist_first(self.memory.clone());
    }
}

impl Process for Member {
    type Message = Message;
    type Timer = Again;
    type Stable = Memory;
    type Input = Input;
    type Output = Notice;
    type Reason = Reason;

    fn start(&mut self, cx: Context, fx: &mut Effects<Self>) {
        let value = self.rules.proposal;
        self.memory.proposed = Some(value);
        fx.output(Notice::Proposed(value));
        self.begin(cx, 1, value, fx);
        self.write(fx);
    }

    fn receive(&mut self, cx: Context, from: ProcessId, message: &Message, fx: &mut Effects<Self>) {
        match (*message, self.memory.decided) {
            (Message::Repeat(_), Some(value)) => fx.send(from, Message::Decided(value)),
            (Message::Repeat(stage), None) => self.repeat(cx, (from, stage), fx),
            (_, Some(value)) => fx.ignored(Reason::Decided(value)),
            (Message::Says(stage, said), None) => {
                self.hear(cx, (from, stage, said), fx);
                self.write(fx);
            }
            (Message::Ahead(round, value), None) if round > self.memory.stage.round => {
                self.is_flipping = false;
                self.begin(cx, round, value, fx);
                self.write(fx);
            }
            (Message::Ahead(round, _), None) => {
                fx.ignored(Reason::Over(Stage { round, phase: Phase::Reports }));
            }
            (Message::Decided(value), None) => {
                self.decide(cx, value, fx);
                self.write(fx);
            }
        }
    }

    fn timer(&mut self, cx: Context, _: Again, fx: &mut Effects<Self>) {
        self.ask(cx, fx);
    }

    /// Handles the result of the coin flip.
    fn chosen(&mut self, cx: Context, side: u32, fx: &mut Effects<Self>) {
        if self.is_flipping {
            self.is_flipping = false;
            self.begin(cx, self.memory.stage.round + 1, Value(side), fx);
            self.write(fx);
        }
    }

    fn rebooted(&self) -> Self {
        Self::new(self.rules)
    }

    fn recover(&mut self, cx: Context, memory: &Memory, fx: &mut Effects<Self>) {
        self.memory = memory.clone();
        match (self.memory.proposed, self.memory.decided) {
            (None, _) => self.start(cx, fx),
            (_, Some(_)) => {}
            _ => {
                self.ask(cx, fx);
                self.go_on(cx, fx);
                self.write(fx);
            }
        }
    }
}

fn memory(configuration: &dyn GlobalState<Member>, p: ProcessId) -> &Memory {
    configuration.slot(p).known(|process| &process.memory)
}

/// Returns the senders of the in-flight messages to `p` for `stage`.
fn coming(configuration: &dyn GlobalState<Member>, p: ProcessId, stage: Stage) -> ProcessSet {
    under_way(configuration, p, |it| matches!(it, Message::Says(of, _) if *of == stage))
}

/// True if `p` can still decide although the survivors alone are too few for a quorum.
///
/// Follows `p` from phase to phase as long as messages of crashed processes complete its quorums,
/// and succeeds if one value can get enough votes. Sent messages are fixed, and a process that has
/// left a round answers only with its current round. The `forgetful` processes restart with wiped
/// disks and may send any value.
fn may_decide(
    configuration: &dyn GlobalState<Member>,
    p: ProcessId,
    forgetful: ProcessSet,
) -> bool {
    let (n, left, blank) = (configuration.processes(), configuration.left(), Memory::default());
    let memory = |q: ProcessId| match forgetful.contains(q) {
        true => &blank,
        false => memory(configuration, q),
    };
    let own = memory(p);
    let is_told = || !under_way(configuration, p, |it| Member::outcome(it).is_some()).is_empty();
    if own.decided.is_some() || is_told() {
        return true;
    }
    let enough = match configuration.slot(p).process.rules.bug {
        Bug::OneIsEnough => 1,
        _ => tolerated(n) + 1,
    };
    let messages = || configuration.messages().map(|(_, it)| it).filter(|it| it.to == p);
    let said = |stage: Stage| -> BTreeMap<ProcessId, Option<Value>> {
        let coming = messages().filter_map(|it| match *it.message {
            Message::Says(of, said) if of == stage => Some((it.id.from, said)),
            _ => None,
        });
        let known = left.iter().filter_map(|q| {
            // A process can resend its old message before it loses its disk.
            let said = self::memory(configuration, q).heard.get(&(stage, q))?;
            Some((q, *said))
        });
        own.at(stage).chain(coming).chain(known).collect()
    };
    // `p` polls the processes that it has not heard from, and those that have decided reply with
    // the decision.
    let knows = |q: &ProcessId| *q != p && memory(*q).decided.is_some();
    let informed: ProcessSet = left.iter().filter(knows).collect();
    let ahead = messages().filter_map(|it| match *it.message {
        Message::Ahead(round, _) => Some(round),
        _ => None,
    });
    let others = left.iter().map(|q| memory(q).stage.round);
    let ahead = ahead.chain(others).filter(|round| *round > own.stage.round);
    let ahead = ahead.map(|round| Stage { round, phase: Phase::Reports });
    ahead.chain([own.stage]).any(|first| {
        let mut stage = first;
        loop {
            if informed.iter().any(|q| !own.heard.contains_key(&(stage, q))) {
                return true;
            }
            let reports = Stage { phase: Phase::Reports, ..stage };
            // A vote needs a quorum of reports, and after leaving a phase the others resend only
            // their own report.
            let reporters = left.iter().filter(|q| {
                memory(*q).stage <= reports || memory(*q).heard.contains_key(&(reports, *q))
            });
            let reporters: ProcessSet = reporters.collect();
            let can_vote = |q: ProcessId| {
                let heard = memory(q).at(reports).map(|(of, _)| of).collect();
                reporters.or(coming(configuration, q, reports)).or(heard).len() >= quorum(n)
            };
            let is_free = |q: &ProcessId| {
                let may_say = forgetful.contains(*q) || memory(*q).stage < stage;
                may_say && (stage == reports || can_vote(*q))
            };
            let mut said = said(stage);
            said.retain(|q, _| !(left.contains(*q) && is_free(q)));
            let free = left.iter().filter(is_free).count();
            if said.len() + free < quorum(n) as usize {
                return false;
            }
            let can_win = |value: Value| {
                let votes = said.values().filter(|said| **said == Some(value)).count();
                let more = if may_be_voted_for(configuration, value, reports, forgetful) {
                    free
                } else {
                    0
                };
                votes + more >= enough as usize
            };
            stage = match stage.phase {
                Phase::Votes if values(configuration).into_iter().any(can_win) => return true,
                Phase::Votes => Stage { round: stage.round + 1, phase: Phase::Reports },
                Phase::Reports => Stage { phase: Phase::Votes, ..stage },
            };
        }
    })
}

/// Returns the values that can be reported: the proposals and both sides of the coin.
fn values(configuration: &dyn GlobalState<Member>) -> BTreeSet<Value> {
    let proposals = configuration.ids().map(|p| configuration.slot(p).process.rules.proposal);
    proposals.chain([Value(0), Value(1)]).collect()
}

/// True if a majority can have reported `value`, so that it can get votes. In the first round,
/// every process reports its proposal, even after losing its disk.
fn may_be_voted_for(
    configuration: &dyn GlobalState<Member>,
    value: Value,
    reports: Stage,
    forgetful: ProcessSet,
) -> bool {
    let left = configuration.left();
    let is_heard = |p: ProcessId| {
        let said = (reports, p);
        let mut known = left.iter().filter_map(|q| memory(configuration, q).heard.get(&said));
        let mut messages = configuration.messages().map(|(_, it)| it);
        known.any(|said| *said == Some(value))
            || messages
                .any(|it| it.id.from == p && *it.message == Message::Says(reports, Some(value)))
    };
    let may_report = |p: &ProcessId| {
        let is_free = forgetful.contains(*p) || memory(configuration, *p).stage < reports;
        let proposal = configuration.slot(*p).process.rules.proposal;
        left.contains(*p) && is_free && (reports.round > 1 || proposal == value) || is_heard(*p)
    };
    let is_plurality = configuration.slot(ProcessId(0)).process.rules.bug == Bug::Plurality;
    is_plurality
        || 2 * configuration.ids().filter(may_report).count() as u32 > configuration.processes()
}

/// True if `p`, or a process that would then inform it, can decide when the `forgetful` processes
/// lose their disks (the deciding process may keep its own). A process that has already decided
/// replies only when asked.
fn may_any_decide(
    configuration: &dyn GlobalState<Member>,
    p: ProcessId,
    forgetful: ProcessSet,
) -> bool {
    let will_tell = |q: &ProcessId| {
        *q == p || forgetful.contains(*q) || memory(configuration, *q).decided.is_none()
    };
    configuration.left().iter().filter(will_tell).any(|p| {
        let others = forgetful.without(ProcessSet::from_iter([p]));
        may_decide(configuration, p, forgetful) || may_decide(configuration, p, others)
    })
}

impl Consensus for Member {
    const TERMS: Terms = Terms { outcome: phrase!("decided", "已决定"), ..Terms::BALLOTS };

    fn notice(output: &Notice) -> Option<Notice> {
        Some(*output)
    }

    fn outcome(message: &Message) -> Option<Value> {
        if let Message::Decided(value) = message { Some(*value) } else { None }
    }

    fn decision(slot: LocalState<'_, Self>) -> Option<Value> {
        slot.stable.decided
    }

    fn proposal(slot: LocalState<'_, Self>) -> Option<Value> {
        slot.stable.proposed
    }

    fn missing(configuration: &dyn GlobalState<Self>, p: ProcessId) -> Missing {
        let is_few = configuration.left().len() < quorum(configuration.processes());
        let nobody = ProcessSet::default();
        if is_few && !may_decide(configuration, p, nobody) {
            let can = |q: &ProcessId| {
                memory(configuration, *q).decided.is_none() && may_decide(configuration, *q, nobody)
            };
            return Missing::Outcome(configuration.left().iter().filter(can).collect());
        }
        if configuration.slot(p).process.is_flipping {
            return Missing::Coin;
        }
        let Memory { stage, .. } = memory(configuration, p);
        let heard = memory(configuration, p).heard_now();
        let need = quorum(configuration.processes()).saturating_sub(heard.len()).max(1);
        let sent = coming(configuration, p, *stage).without(heard);
        // It polls the processes that it has not heard from, in turn.
        let asked = configuration.left().without(heard);
        let knows = |q: &ProcessId| memory(configuration, *q).decided.is_some();
        let informed: ProcessSet = asked.iter().filter(knows).collect();
        let from = asked.or(sent);
        let is_behind = |q| memory(configuration, q).stage.round > stage.round;
        let kind = match stage.phase {
            // They reply with `CatchUp`.
            _ if asked.without(sent).iter().any(is_behind) => phrase!("message", "条消息"),
            Phase::Reports => phrase!("report", "个报告"),
            Phase::Votes => phrase!("vote", "张票"),
        };
        match from.len() >= need {
            _ if sent.len() < need && !informed.is_empty() => Missing::Outcome(informed),
            true => Missing::Answers(Wait { sent, ..Wait::new(p, kind, need, from) }),
            false => Missing::Outcome(informed),
        }
    }

    fn quorum(configuration: &dyn GlobalState<Self>) -> u32 {
        quorum(configuration.processes())
    }

    /// With a quorum of survivors, the coins can agree. With fewer, in-flight messages may still
    /// suffice.
    fn prospect(configuration: &dyn GlobalState<Self>, p: ProcessId) -> Prospect {
        let left = configuration.left();
        let is_enough = left.len() >= quorum(configuration.processes());
        if is_enough || may_any_decide(configuration, p, ProcessSet::default()) {
            return Prospect::Open;
        }
        // A process that loses its disk may use messages that it would otherwise ignore as stale.
        match may_any_decide(configuration, p, left) {
            true => Prospect::IfForgotten,
            false => Prospect::Closed,
        }
    }

    fn helps_to_forget(
        configuration: &dyn GlobalState<Self>,
        p: ProcessId,
        who: ProcessSet,
    ) -> bool {
        may_any_decide(configuration, p, who)
    }

    fn is_sound(configuration: &dyn GlobalState<Self>) -> bool {
        let is_sound = |bug| matches!(bug, Bug::None | Bug::NoCoin);
        configuration.ids().all(|p| is_sound(configuration.slot(p).process.rules.bug))
    }

    fn obstacle(
        configuration: &dyn GlobalState<Self>,
        _: ProcessId,
        language: Language,
    ) -> Obstacle {
        too_few_left(configuration, quorum(configuration.processes()), language)
    }
}
