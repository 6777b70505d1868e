//! Ben-Or's randomized consensus for crash faults: M. Ben-Or, *Another Advantage of Free Choice:
//! Completely Asynchronous Agreement Protocols*, PODC 1983.
//!
//! Fischer, Lynch and Paterson showed that an adversarial scheduler can keep any deterministic
//! protocol from deciding. This protocol avoids that result with coin flips. Processes decide 0 or
//! 1, and t < n/2 of them may crash. Each round has two phases, and in each phase a process waits
//! for n - t messages:
//!
//! 1. Each process reports its value.
//! 2. A process that sees the same value from a majority of *all* processes votes for it.
//!    Majorities intersect, so no other value gets a vote in this round.
//!
//! A value with more than t votes is decided: every process that waits for n - t votes then sees
//! one of them and enters the next round with that value. A process that sees no vote for a value
//! flips a coin. Eventually the coins agree, provided that the scheduler cannot predict them.
//!
//! Differences from the paper: there, a process that has decided takes part in one more round; here
//! it broadcasts its decision, and the others adopt it. Because links can lose messages, a process
//! that times out requests a retransmission. If it has missed a whole round, it adopts the value of
//! a process that is ahead.
//!
//! Each seeded bug omits one rule. `no-coin` is a deterministic protocol, to which the FLP theorem
//! applies.

pub mod messages;
pub mod process;
mod scenarios;
#[cfg(test)]
mod tests;

use crate::proposals::{self, MIXED, Proposal, SAME};
use bivalent_engine::check::{Monitor, Notice, Value, consensus_monitors};
use bivalent_engine::run::{
    self, About, BuiltIn, Choice, Entry, Milestone, Parameter, Portrait, Protocol, Settings, Words,
    named,
};
use bivalent_engine::sim::ProcessId;
use bivalent_wire::words::{Language, Phrase, or_dash};
use bivalent_wire::{phrase, say};
use messages::{Again, Memory, Message, Phase, Reason, Stage};
use process::{Bug, Member, Rules, quorum};

#[derive(Clone, Copy, Debug, Default)]
pub struct BenOr;

const BUGS: [Choice<Bug>; 5] = [
    (Bug::None, "none", phrase!("none, as in the paper", "无，与论文一致")),
    (
        Bug::NoCoin,
        "no-coin",
        phrase!("nobody flips a coin: each keeps its value", "谁都不抛硬币，各自保留原来的值"),
    ),
    (
        Bug::AlwaysFlips,
        "always-flips",
        phrase!(
            "a process flips its coin although there are votes for a value",
            "已经有票投给某个值，进程仍去抛硬币"
        ),
    ),
    (
        Bug::OneIsEnough,
        "one-is-enough",
        phrase!("one vote is enough to decide", "一张票就足以做出决定"),
    ),
    (
        Bug::Plurality,
        "plurality",
        phrase!(
            "a process votes for what most of those heard report, not a majority of all",
            "投给听到的报告中最多的值，而不要求它占全体的多数"
        ),
    ),
];

const BUG: Parameter = Parameter::broken_rule(&named(BUGS));

const PROPOSALS: [Choice<Proposal>; 3] =
    [MIXED, SAME, (|p| u32::from(p.0 == 0), "odd-one-out", phrase!("p0 alone 1", "只有 p0 为 1"))];

const VALUES: Parameter = proposals::values(&named(PROPOSALS));

pub const ABOUT: About = About {
    name: "ben-or",
    title: phrase!("Ben-Or", "Ben-Or"),
    summary: phrase!(
        "When the others are of no help, flip a coin. Delays alone cannot stop this one.",
        "别人帮不上忙时，就抛硬币。光靠拖延消息阻止不了它。",
    ),
    paper: "Ben-Or, Another Advantage of Free Choice: Completely Asynchronous \
        Agreement Protocols, PODC 1983",
    parameters: &[VALUES, BUG],
    inputs: &[],
    kinds: &[
        ("report", phrase!("report", "报告")),
        ("vote", phrase!("vote", "投票")),
        ("decided", phrase!("decided", "已决定")),
        ("repeat", phrase!("ask again", "再次询问")),
        ("ahead", phrase!("ahead", "已领先")),
    ],
    answers: false,
    lesson: Some("adversary"),
    milestone: Some(Milestone {
        year: 1983,
        idea: phrase!(
            "Agreement by flipping coins, however late messages are.",
            "靠抛硬币达成一致，消息再迟也不怕。"
        ),
        run: Some("n=3&do=delay.0-2.60;delay.2-1.60;slow.0-2.60;slow.2-0.60"),
    }),
};

impl Protocol for BenOr {
    type Process = Member;

    fn about(&self) -> &About {
        &ABOUT
    }

    fn process(&self, p: ProcessId, _: u32, settings: &Settings) -> Member {
        let proposal = Value(settings.choice(&VALUES, &PROPOSALS)(p));
        Member::new(Rules { bug: settings.choice(&BUG, &BUGS), proposal })
    }

    fn monitors(&self, _: &Settings) -> Vec<Box<dyn Monitor<Member>>> {
        consensus_monitors()
    }

    fn scenarios(&self) -> Vec<BuiltIn> {
        scenarios::all()
    }
}

fn said(memory: &Memory, stage: Stage, language: Language) -> String {
    let one = |(p, said): (ProcessId, Option<Value>)| match said {
        Some(value) => format!("{p}: {value}"),
        None => say!(language, "{p}: none", "{p}：无"),
    };
    memory.at(stage).map(one).collect::<Vec<_>>().join(", ")
}

fn known(memory: &Memory, language: Language) -> Vec<Entry> {
    let Stage { round, phase } = memory.stage;
    let heard = match phase {
        Phase::Reports => phrase!("reports", "报告"),
        Phase::Votes => phrase!("votes", "票"),
    };
    vec![
        Entry::new(phrase!("proposes", "提出"), or_dash(memory.proposed)).marked(memory.proposed),
        Entry::new(phrase!("round", "轮次"), round),
        Entry::new(phrase!("value", "值"), or_dash(memory.value)).marked(memory.value),
        Entry::new(heard, said(memory, memory.stage, language)),
        Entry::new(phrase!("decided", "已决定"), or_dash(memory.decided)).marked(memory.decided),
    ]
}

impl Words for BenOr {
    fn portrait(&self, member: &Member, disk: &Memory, n: u32, language: Language) -> Portrait {
        let memory = &member.memory;
        let (title, mark) = match memory.stage.phase {
            Phase::Reports => (phrase!("reports", "报告"), None),
            Phase::Votes => {
                let voted = memory.at(memory.stage).find_map(|(_, said)| said);
                (phrase!("votes", "票"), voted)
            }
        };
        let gathering = memory
            .decided
            .is_none()
            .then(|| run::gathering(title, memory.heard_now().iter(), quorum(n), mark, language));
        Portrait {
            glance: vec![
                Entry::new(phrase!("round", "轮次"), memory.stage.round),
                Entry::new(phrase!("value", "值"), or_dash(memory.value)).marked(memory.value),
            ],
            state: known(memory, language),
            stable: known(disk, language),
            gathering,
            decided: disk.decided,
            clock: None,
        }
    }

    fn kind_of(&self, message: &Message) -> usize {
        match message {
            Message::Says(Stage { phase: Phase::Reports, .. }, _) => 0,
            Message::Says(..) => 1,
            Message::Decided(_) => 2,
            Message::Repeat(_) => 3,
            Message::Ahead(..) => 4,
        }
    }

    fn message(&self, message: &Message, language: Language) -> String {
        match message {
            Message::Says(Stage { round, .. }, Some(value)) | Message::Ahead(round, value) => {
                say!(language, "round {round}: {value}", "第 {round} 轮：{value}")
            }
            Message::Says(Stage { round, .. }, None) => {
                say!(language, "round {round}: none", "第 {round} 轮：无")
            }
            Message::Decided(value) => value.to_string(),
            Message::Repeat(Stage { round, .. }) => {
                say!(language, "round {round}", "第 {round} 轮")
            }
        }
    }

    fn mark(&self, message: &Message) -> Option<Value> {
        match message {
            Message::Says(_, said) => *said,
            Message::Decided(value) | Message::Ahead(_, value) => Some(*value),
            Message::Repeat(_) => None,
        }
    }

    fn timer(&self, _: Again) -> Phrase {
        phrase!("asking again", "再次询问")
    }

    fn choice(&self, p: ProcessId, side: u32, language: Language) -> String {
        say!(language, "{p}'s coin shows {side}", "{p} 抛出的硬币是 {side}")
    }

    fn output(&self, _: ProcessId, notice: &Notice, language: Language) -> Option<String> {
        Some(notice.told(language))
    }

    fn values(&self, notice: &Notice) -> (Option<Value>, Option<Value>) {
        notice.values()
    }

    fn reason(&self, reason: &Reason, language: Language) -> String {
        match reason {
            Reason::Over(Stage { round, phase: Phase::Reports }) => say!(
                language,
                "it has enough reports of round {round}",
                "第 {round} 轮的报告它已收够"
            ),
            Reason::Over(Stage { round, .. }) => {
                say!(language, "round {round} is over for it", "第 {round} 轮对它来说已经结束")
            }
            Reason::Heard(p) => {
                say!(language, "it has already heard this from {p}", "它已从 {p} 听到过这句话")
            }
            Reason::Decided(value) => {
                say!(language, "it has decided {value}", "它已决定 {value}")
            }
            Reason::NotYet(Stage { round, .. }) => say!(
                language,
                "it has not said anything yet at that point of round {round}",
                "在第 {round} 轮的那个阶段，它还什么都没说"
            ),
        }
    }
}
