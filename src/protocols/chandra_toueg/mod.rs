//! Chandra-Toueg consensus with the unreliable failure detector ◇S: T. Chandra, S. Toueg,
//! *Unreliable Failure Detectors for Reliable Distributed Systems*, JACM 43(2), 1996.
//!
//! A crashed process is indistinguishable from a slow one, so a failure detector can only guess.
//! The coordinator rotates from round to round, and a round has four phases:
//!
//! 1. Each process sends the coordinator its estimate and a timestamp: the round in which it
//!    adopted the estimate.
//! 2. The coordinator waits for a majority and proposes the estimate with the highest timestamp.
//! 3. Each process adopts the proposal and sends an ack, or suspects the coordinator and sends a
//!    nack. It then enters the next round.
//! 4. The coordinator waits for a majority of replies. If none is a nack, it decides and broadcasts
//!    the decision, which every receiver relays.
//!
//! A value adopted by a majority has the highest timestamp in every majority, so false suspicions
//! cost rounds but never violate agreement. Fewer than half of the processes may crash. Once some
//! correct process is no longer suspected, its round succeeds.
//!
//! The failure detector suspects a coordinator after a timeout. A message from a suspected process
//! reveals a false suspicion and increases the timeout. If delays are bounded, false suspicions
//! eventually stop.
//!
//! The paper assumes reliable links. Here unanswered messages are retransmitted, and a process that
//! has missed a round skips ahead to the round of the others.

pub mod messages;
pub mod process;
mod scenarios;
#[cfg(test)]
mod tests;

use crate::proposals::{self, DISTINCT, Proposal, SAME};
use bivalent_engine::check::{Monitor, Notice, Value, consensus_monitors};
use bivalent_engine::run::{
    self, About, BadInput, BuiltIn, Choice, Entry, InputForm, Milestone, Parameter, Portrait,
    Protocol, Settings, Words, named,
};
use bivalent_engine::sim::ProcessId;
use bivalent_wire::words::{Language, Phrase, list, or_dash};
use bivalent_wire::{Gathering, Group};
use bivalent_wire::{phrase, say};
use messages::{Estimate, Input, Memory, Message, Reason, Task, Timer};
use process::{Bug, Member, Rules, coordinator, majority};

#[derive(Clone, Copy, Debug, Default)]
pub struct ChandraToueg;

const BUGS: [Choice<Bug>; 4] = [
    (Bug::None, "none", phrase!("none, as in the paper", "无，与论文一致")),
    (
        Bug::OldestEstimate,
        "oldest-estimate",
        phrase!(
            "a coordinator proposes the oldest estimate, not the newest",
            "协调者提出最旧的估计值，而不是最新的"
        ),
    ),
    (
        Bug::IgnoresNacks,
        "ignores-nacks",
        phrase!(
            "a coordinator decides although a process has refused",
            "有进程拒绝，协调者仍做出决定"
        ),
    ),
    (
        Bug::NoStamp,
        "no-stamp",
        phrase!(
            "nobody notes in which round an estimate was taken over",
            "谁都不记下估计值是在哪一轮采纳的"
        ),
    ),
];

const BUG: Parameter = Parameter::broken_rule(&named(BUGS));

const PROPOSALS: [Choice<Proposal>; 2] = [DISTINCT, SAME];

const VALUES: Parameter = proposals::values(&named(PROPOSALS));

const PATIENCE: Parameter = Parameter::number(
    "patience",
    phrase!("patience (ms)", "耐心（毫秒）"),
    phrase!(
        "After so long a silence a coordinator is suspected. After each mistake it takes longer.",
        "协调者沉默这么久就会受到怀疑。每怀疑错一次，就会再多等一些。",
    ),
    (1, 10_000),
    500,
)
.of(Group::Timing);

pub const ABOUT: About = About {
    name: "chandra-toueg",
    title: phrase!("Chandra-Toueg", "Chandra-Toueg"),
    summary: phrase!(
        "Who is silent for long is taken to have crashed. That may be wrong, but never leads to two decisions.",
        "谁沉默太久，就当它崩溃了。这可能是误会，但绝不会导致两个不同的决定。",
    ),
    paper: "Chandra, Toueg, Unreliable Failure Detectors for Reliable \
        Distributed Systems, JACM 43(2), 1996",
    parameters: &[VALUES, BUG, PATIENCE],
    inputs: &[InputForm {
        name: "suspect",
        title: phrase!("suspect", "怀疑"),
        number: Some(phrase!("process", "进程")),
        high: run::MAX_PROCESSES - 1,
        is_process: true,
    }],
    kinds: &[
        ("estimate", phrase!("estimate", "估计值")),
        ("proposal", phrase!("proposal", "提议")),
        ("ack", phrase!("ack", "采纳")),
        ("nack", phrase!("nack", "拒绝")),
        ("decide", phrase!("decide", "已决定")),
        ("here", phrase!("heartbeat", "心跳")),
    ],
    answers: false,
    lesson: Some("adversary"),
    milestone: Some(Milestone {
        year: 1996,
        idea: phrase!(
            "Nobody can tell a crash from a delay. Guessing is enough, if it is right in the end.",
            "谁也分不清崩溃和延迟。但只要最终猜对，猜测就够用了。"
        ),
        run: Some("n=3&do=1:crash.0"),
    }),
};

impl Protocol for ChandraToueg {
    type Process = Member;

    fn about(&self) -> &About {
        &ABOUT
    }

    fn process(&self, p: ProcessId, _: u32, settings: &Settings) -> Member {
        let proposal = Value(settings.choice(&VALUES, &PROPOSALS)(p));
        let (bug, patience) = (settings.choice(&BUG, &BUGS), settings.get(&PATIENCE));
        Member::new(Rules { bug, proposal, patience })
    }

    fn monitors(&self, _: &Settings) -> Vec<Box<dyn Monitor<Member>>> {
        consensus_monitors()
    }

    fn parse_input(&self, text: &str) -> Result<Input, BadInput> {
        let (_, p) = InputForm::read(ABOUT.inputs, text)?;
        Ok(Input::Suspect(ProcessId(p)))
    }

    fn scenarios(&self) -> Vec<BuiltIn> {
        scenarios::all()
    }
}

fn known(memory: &Memory, language: Language) -> Vec<Entry> {
    let since = memory.estimate.map(|estimate| match estimate.since {
        0 => say!(language, "its own", "自己的"),
        round => say!(language, "from round {round}", "来自第 {round} 轮"),
    });
    vec![
        Entry::new(phrase!("proposes", "提出"), or_dash(memory.proposed)).marked(memory.proposed),
        Entry::new(phrase!("round", "轮次"), memory.round),
        estimate(memory),
        Entry::new(phrase!("taken over", "采纳自"), or_dash(since)),
        Entry::new(phrase!("decided", "已决定"), or_dash(memory.decided)).marked(memory.decided),
    ]
}

fn estimate(memory: &Memory) -> Entry {
    let value = memory.estimate.map(|estimate| estimate.value);
    Entry::new(phrase!("estimate", "估计值"), or_dash(value)).marked(value)
}

/// Returns the coordinator's progress towards a majority of estimates or acks.
fn gathering(memory: &Memory, n: u32, language: Language) -> Option<Gathering> {
    let (title, have, mark) = match memory.task {
        _ if memory.decided.is_some() => return None,
        Task::Waits => return None,
        Task::Collects => (phrase!("estimates", "估计值"), memory.collected(), None),
        Task::Asks { acks, .. } => {
            (phrase!("followers", "采纳者"), acks, memory.estimate.map(|estimate| estimate.value))
        }
    };
    Some(run::gathering(title, have.iter(), majority(n), mark, language))
}

impl Words for ChandraToueg {
    fn portrait(&self, member: &Member, disk: &Memory, n: u32, language: Language) -> Portrait {
        let memory = &member.memory;
        let suspects =
            (!member.suspects.is_empty()).then(|| list(language, member.suspects.iter()));
        let suspects = suspects.map(|who| Entry::new(phrase!("suspects", "怀疑"), who));
        let mut state = known(memory, language);
        let leads = coordinator(memory.round, n);
        state.insert(2, Entry::new(phrase!("coordinator", "协调者"), leads));
        state.extend(suspects.clone());
        state.push(Entry::new(phrase!("wrong suspicions", "误会次数"), member.mistakes));
        let round = Entry::new(phrase!("round", "轮次"), memory.round);
        Portrait {
            glance: [round, estimate(memory)].into_iter().chain(suspects).collect(),
            state,
            stable: known(disk, language),
            gathering: gathering(memory, n, language),
            decided: disk.decided,
            clock: None,
        }
    }

    fn kind_of(&self, message: &Message) -> usize {
        match message {
            Message::Estimate(..) => 0,
            Message::Proposal(..) => 1,
            Message::Ack(_) => 2,
            Message::Nack(_) => 3,
            Message::Decide(_) => 4,
            Message::Here(_) => 5,
        }
    }

    fn message(&self, message: &Message, language: Language) -> String {
        match message {
            Message::Estimate(round, Estimate { since: 0, value })
            | Message::Proposal(round, value) => {
                say!(language, "round {round}: {value}", "第 {round} 轮：{value}")
            }
            Message::Estimate(round, Estimate { since, value }) => say!(
                language,
                "round {round}: {value}, from round {since}",
                "第 {round} 轮：{value}，来自第 {since} 轮"
            ),
            Message::Ack(round) | Message::Nack(round) | Message::Here(round) => {
                say!(language, "round {round}", "第 {round} 轮")
            }
            Message::Decide(value) => value.to_string(),
        }
    }

    fn mark(&self, message: &Message) -> Option<Value> {
        match message {
            Message::Estimate(_, Estimate { value, .. })
            | Message::Proposal(_, value)
            | Message::Decide(value) => Some(*value),
            Message::Ack(_) | Message::Nack(_) | Message::Here(_) => None,
        }
    }

    fn timer(&self, timer: Timer) -> Phrase {
        match timer {
            Timer::Again => phrase!("say it again", "再说一遍"),
            Timer::Silence => phrase!("suspect the coordinator", "怀疑协调者"),
        }
    }

    fn input(&self, p: ProcessId, input: &Input, language: Language) -> String {
        let Input::Suspect(who) = input;
        say!(language, "{p} is to suspect {who}", "让 {p} 怀疑 {who}")
    }

    fn output(&self, _: ProcessId, notice: &Notice, language: Language) -> Option<String> {
        Some(notice.told(language))
    }

    fn values(&self, notice: &Notice) -> (Option<Value>, Option<Value>) {
        notice.values()
    }

    fn reason(&self, reason: &Reason, language: Language) -> String {
        match reason {
            Reason::Over(round) => {
                say!(language, "round {round} is over for it", "第 {round} 轮对它来说已经结束")
            }
            Reason::Decided(value) => say!(language, "it has decided {value}", "它已决定 {value}"),
            Reason::NotNeeded => {
                say!(language, "it does not need this any more", "它已不需要这条消息")
            }
            Reason::CannotSuspect(p) => {
                say!(language, "it cannot suspect {p} now", "它现在不能怀疑 {p}")
            }
        }
    }
}
