//! Naive consensus algorithms: the first ideas that come to mind, and the flaw in each.
//!
//! The processes must choose one of the proposed values. Consensus requires that all correct
//! processes eventually decide (termination), that no two decide differently (agreement), and that
//! the decided value was proposed, so that if all propose v then v is decided (validity). Any two
//! of the three are easy. Each attempt here gives up at least one:
//!
//! * `own`: each process decides its own proposal. Violates agreement.
//! * `constant`: all decide 0. Violates only validity. M. Fischer, N. Lynch and M. Paterson
//!   (*Impossibility of Distributed Consensus with One Faulty Process*, JACM 32(2), 1985) rule it
//!   out by requiring that both 0 and 1 be possible decisions.
//! * `first`: each process decides the first value that it receives from another. Violates
//!   agreement.
//! * `appointed`: p0 decides and informs the others. This is the single acceptor of L. Lamport,
//!   *Paxos Made Simple* (2001), section 2.2. Its failure makes progress impossible.
//! * `all`: each process waits for all values and picks one by a common rule. One crash blocks it.
//! * `all-but-one`: waiting for n - 1 values survives a crash, but two processes may receive
//!   different sets: with inputs 1, 2, 2, one receives {1, 2} and another {2, 2}. The FLP proof
//!   would find the two decisions of such a protocol.
//! * `vote-once`: an acceptor accepts the first value that it receives (P1 of *Paxos Made Simple*),
//!   and a value accepted by a majority is chosen. After a split vote, no value is ever chosen.
//! * `vote-again`: an acceptor must therefore be allowed to accept more than one proposal (same
//!   section). If it accepts every proposal, two majorities can choose different values in turn.
//! * `two-phase`: two-phase commit (J. Gray, *Notes on Data Base Operating Systems*, 1978) decides
//!   whether a transaction takes effect everywhere (1, commit) or nowhere (0, abort). The
//!   coordinator p0 collects votes, commits if all are 1, and announces the outcome. It is safe but
//!   blocking: a participant that voted 1 must wait for p0.
//! * `two-phase-majority`: the same, but a majority suffices to commit. A participant that voted 0
//!   has already aborted by then.
//! * `give-way`: each process adopts and announces any other value that it receives, and decides
//!   when it receives its own. Two processes in lockstep swap values forever: a livelock without
//!   any failure.
//!
//! Atomic commitment is checked with the consensus properties. A process that votes 0 aborts at
//! once, so a commit despite its vote violates agreement. If all vote 1, abort was never proposed,
//! so validity requires a commit. There are no timers: to make p0 stop waiting for votes, the user
//! asks it to propose 0.
//!
//! The `pick` parameter selects among several received values: the most frequent, the lowest, or
//! the unanimous value with 0 as the fallback. The last option satisfies only weak validity: if all
//! propose v then v is decided, but 0 may be decided without having been proposed.
//!
//! All state is persistent, and messages are resent only on request, so every failure here is due
//! to the algorithm's idea. The solution is [`paxos`](super::paxos).

pub mod messages;
mod outlook;
pub mod process;
mod scenarios;
#[cfg(test)]
mod tests;

use crate::proposals::{self, DISTINCT, Proposal, SAME};
use bivalent_engine::check::{Monitor, Notice, Value, consensus_monitors};
use bivalent_engine::run::{
    self, About, BadInput, BuiltIn, Choice, Entry, InputForm, Parameter, Portrait, Protocol,
    Settings, Words, named,
};
use bivalent_engine::sim::ProcessId;
use bivalent_wire::words::{Language, Phrase, list, or_dash};
use bivalent_wire::{Gathering, Group};
use bivalent_wire::{phrase, say};
use messages::{Input, Memory, Message, Reason, Timer};
use process::{ABORT, COMMIT, Novice, Pick, Rule, Rules};

/// Naive consensus algorithms.
#[derive(Clone, Copy, Debug, Default)]
pub struct Attempts;

const RULES: [Choice<Rule>; 11] = [
    (Rule::Appointed, "appointed", phrase!("p0 decides for all", "由 p0 替大家决定")),
    (Rule::Own, "own", phrase!("each decides its own value", "各自决定自己的值")),
    (Rule::Constant, "constant", phrase!("all decide 0", "一律决定 0")),
    (Rule::First, "first", phrase!("the first value heard", "决定最先收到的值")),
    (Rule::All, "all", phrase!("wait for all, then pick", "等齐所有进程再挑选")),
    (Rule::AllButOne, "all-but-one", phrase!("wait for all but one, then pick", "少等一个就挑选")),
    (
        Rule::VoteOnce,
        "vote-once",
        phrase!("majority vote, one vote each", "多数表决，每人只投一次"),
    ),
    (
        Rule::VoteAgain,
        "vote-again",
        phrase!("majority vote, voting for whatever comes", "多数表决，来者不拒"),
    ),
    (
        Rule::TwoPhase,
        "two-phase",
        phrase!("two-phase commit, if all vote for it", "两阶段提交，须全体赞成"),
    ),
    (
        Rule::TwoPhaseMajority,
        "two-phase-majority",
        phrase!("two-phase commit, if a majority votes for it", "两阶段提交，多数赞成即可"),
    ),
    (Rule::GiveWay, "give-way", phrase!("each gives way to the others", "互相礼让")),
];

const PICKS: [Choice<Pick>; 3] = [
    (Pick::Most, "most", phrase!("the most frequent", "出现最多的")),
    (Pick::Lowest, "lowest", phrase!("the lowest", "最小的")),
    (
        Pick::Unanimous,
        "unanimous",
        phrase!("the one all agree on, else 0", "全体相同的那个，否则取 0"),
    ),
];

const PROPOSALS: [Choice<Proposal>; 3] = [
    DISTINCT,
    SAME,
    (
        |p| if p.0 == 0 { 1 } else { 2 },
        "odd-one-out",
        phrase!("p0 alone another one", "只有 p0 不同"),
    ),
];

const RULE: Parameter = Parameter::choice(
    "rule",
    phrase!("rule", "规则"),
    phrase!("How the processes try to agree.", "进程用什么办法达成一致。"),
    &named(RULES),
)
.of(Group::Basics);

const PICK: Parameter = Parameter::choice(
    "pick",
    phrase!("pick", "挑选"),
    phrase!("Which value is taken where several are waited for.", "等到多个值时取哪一个。",),
    &named(PICKS),
);

const PROPOSERS: Parameter = Parameter::processes(
    "proposers",
    phrase!("proposers", "提案者数"),
    phrase!(
        "How many processes propose a value when they start. In two-phase commit they vote 1, and the others 0.",
        "启动时有多少个进程提出值。在两阶段提交中，它们投 1，其余的投 0。",
    ),
    bivalent_engine::run::MAX_PROCESSES,
)
.of(Group::Basics);

const VALUES: Parameter = proposals::values(&named(PROPOSALS));

pub const ABOUT: About = About {
    name: "attempts",
    title: phrase!("Simple attempts", "最初的尝试"),
    summary: phrase!(
        "The first ideas for agreeing on a value, each with its flaw.",
        "就一个值达成共识时最先想到的办法，各有各的缺陷。",
    ),
    paper: "Lamport, Paxos Made Simple, 2001, section 2.2; Fischer, Lynch, \
        Paterson, Impossibility of Distributed Consensus with One Faulty Process, JACM 32(2), 1985",
    parameters: &[RULE, PICK, PROPOSERS, VALUES],
    inputs: &[
        InputForm {
            name: "propose",
            title: phrase!("propose a value", "提出一个值"),
            number: Some(phrase!("value", "值")),
            high: 999,
            is_process: false,
        },
        InputForm {
            name: "repeat",
            title: phrase!("send again what it sent", "把发过的消息再发一遍"),
            number: None,
            high: 0,
            is_process: false,
        },
    ],
    kinds: &[
        ("value", phrase!("value", "提议")),
        ("accepted", phrase!("accepted", "已接受")),
        ("decision", phrase!("decision", "决定")),
    ],
    answers: false,
    lesson: Some("consensus"),
    milestone: None,
};

impl Protocol for Attempts {
    type Process = Novice;

    fn about(&self) -> &About {
        &ABOUT
    }

    fn process(&self, p: ProcessId, _: u32, settings: &Settings) -> Novice {
        let rule = settings.choice(&RULE, &RULES);
        let proposes = p.0 < settings.get(&PROPOSERS);
        let proposal = match rule.commits() {
            true => Some(if proposes { COMMIT } else { ABORT }),
            false => proposes.then(|| Value(settings.choice(&VALUES, &PROPOSALS)(p))),
        };
        Novice::new(Rules { rule, pick: settings.choice(&PICK, &PICKS), proposal })
    }

    fn monitors(&self, _: &Settings) -> Vec<Box<dyn Monitor<Novice>>> {
        consensus_monitors()
    }

    fn parse_input(&self, text: &str) -> Result<Input, BadInput> {
        Ok(match InputForm::read(ABOUT.inputs, text)? {
            ("propose", value) => Input::Propose(Value(value)),
            _ => Input::Repeat,
        })
    }

    fn scenarios(&self) -> Vec<BuiltIn> {
        scenarios::all()
    }
}

fn proposed(memory: &Memory) -> Entry {
    Entry::new(phrase!("proposes", "提出"), or_dash(memory.proposed)).marked(memory.proposed)
}

fn accepted(memory: &Memory) -> Entry {
    Entry::new(phrase!("accepted", "已接受"), or_dash(memory.accepted)).marked(memory.accepted)
}

fn wants(memory: &Memory) -> Entry {
    Entry::new(phrase!("now wants", "现在想要"), or_dash(memory.accepted)).marked(memory.accepted)
}

fn heard(memory: &Memory) -> Entry {
    let all = memory.heard.iter().map(|(p, value)| format!("{p}: {value}"));
    Entry::new(phrase!("heard", "已听到"), all.collect::<Vec<_>>().join(", "))
}

fn votes(memory: &Memory, language: Language) -> Entry {
    let all = memory.votes.iter().map(|(value, voters)| {
        let who = list(language, voters.iter());
        say!(language, "{value} by {who}", "{value}：{who}")
    });
    Entry::new(phrase!("votes", "得票"), all.collect::<Vec<_>>().join("; "))
}

fn memory(rule: Rule, memory: &Memory, language: Language) -> Vec<Entry> {
    let mut entries = vec![proposed(memory)];
    if rule.awaits(1).is_some() {
        entries.push(heard(memory));
    }
    if rule == Rule::GiveWay {
        entries.push(wants(memory));
    }
    if rule.votes() {
        entries.extend([accepted(memory), votes(memory, language)]);
    }
    let decided = Entry::new(phrase!("decided", "已决定"), or_dash(memory.decided));
    entries.push(decided.marked(memory.decided));
    entries
}

fn gathering(process: &Novice, n: u32, language: Language) -> Option<Gathering> {
    let memory = &process.memory;
    if memory.decided.is_some() {
        return None;
    }
    if let Some(need) = process.rule().awaits(n) {
        let have = memory.heard.keys().copied();
        return Some(run::gathering(phrase!("values", "提议"), have, need, None, language));
    }
    let (value, voters) = memory.votes.iter().max_by_key(|(_, voters)| voters.len())?;
    let (title, need) = (phrase!("votes", "赞成票"), process.rule().quorum(*value, n));
    Some(run::gathering(title, voters.iter(), need, Some(*value), language))
}

impl Words for Attempts {
    fn portrait(&self, process: &Novice, stable: &Memory, n: u32, language: Language) -> Portrait {
        let rule = process.rule();
        let mut glance = vec![proposed(&process.memory)];
        if rule == Rule::GiveWay {
            glance.push(wants(&process.memory));
        }
        if rule.votes() {
            glance.push(accepted(&process.memory));
        }
        Portrait {
            glance,
            state: memory(rule, &process.memory, language),
            stable: memory(rule, stable, language),
            gathering: gathering(process, n, language),
            decided: stable.decided,
            clock: None,
        }
    }

    fn kind_of(&self, message: &Message) -> usize {
        match message {
            Message::Value(_) => 0,
            Message::Accepted(_) => 1,
            Message::Decision(_) => 2,
        }
    }

    fn message(&self, message: &Message, _: Language) -> String {
        let (Message::Value(value) | Message::Accepted(value) | Message::Decision(value)) = message;
        value.to_string()
    }

    fn mark(&self, message: &Message) -> Option<Value> {
        let (Message::Value(value) | Message::Accepted(value) | Message::Decision(value)) = message;
        Some(*value)
    }

    fn timer(&self, timer: Timer) -> Phrase {
        match timer {}
    }

    fn input(&self, p: ProcessId, input: &Input, language: Language) -> String {
        match input {
            Input::Propose(value) => {
                say!(language, "{p} is asked to propose {value}", "要求 {p} 提出 {value}")
            }
            Input::Repeat => {
                say!(language, "{p} is asked to send again", "要求 {p} 再发一遍")
            }
        }
    }

    fn output(&self, _: ProcessId, notice: &Notice, language: Language) -> Option<String> {
        Some(notice.told(language))
    }

    fn values(&self, notice: &Notice) -> (Option<Value>, Option<Value>) {
        notice.values()
    }

    fn reason(&self, reason: &Reason, language: Language) -> String {
        match reason {
            Reason::Proposed(value) => {
                say!(language, "it has proposed {value}", "它已提出 {value}")
            }
            Reason::Decided(value) => {
                say!(language, "it has decided {value}", "它已决定 {value}")
            }
            Reason::Heard(p) => {
                say!(language, "it has already heard from {p}", "它已收到过 {p} 的值")
            }
            Reason::Accepted(value) => say!(
                language,
                "it has accepted {value}, and accepts only once",
                "它已接受 {value}，而每个进程只接受一次",
            ),
            Reason::NothingToSay => {
                say!(language, "it has nothing to send", "它没有可发的消息")
            }
        }
    }
}
