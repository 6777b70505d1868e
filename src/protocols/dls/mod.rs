//! DLS consensus under partial synchrony: C. Dwork, N. Lynch, L. Stockmeyer, *Consensus in the
//! Presence of Partial Synchrony*, JACM 35(2), 1988, algorithm 1, for crash and omission faults.
//!
//! Messages may be lost or late until an unknown global stabilization time (GST), after which they
//! arrive in time. The protocol is always safe, and all processes decide within 4(N + 1) rounds
//! after GST.
//!
//! Rounds are driven by local clocks. A phase consists of four rounds and has one coordinator:
//!
//! 1. Each process sends the coordinator its acceptable values: the proposed values, unless it has
//!    locked a different one.
//! 2. If a value is acceptable to n - t processes, the coordinator asks all to lock it.
//! 3. Each process that locked the value acknowledges. With t + 1 acks, the coordinator decides.
//! 4. All processes exchange their locks. A process releases a lock when it learns of a newer lock
//!    on another value.
//!
//! In the paper, the processes share a clock and keep running after they decide. Here a process
//! that hears of a later round skips to it, and a process that has decided replies to further
//! messages with its decision.

mod deadline;
pub mod messages;
pub mod process;
mod scenarios;
#[cfg(test)]
mod tests;

use crate::proposals::{self, DISTINCT, MIXED, Proposal, SAME};
use bivalent_engine::check::{Ballot, Monitor, Notice, Value, consensus_monitors};
use bivalent_engine::run::{
    self, About, BuiltIn, Choice, Entry, Milestone, Parameter, Portrait, Protocol, Settings, Words,
    named,
};
use bivalent_engine::sim::{ProcessId, Time};
use bivalent_wire::words::{Language, Phrase, list, or_dash};
use bivalent_wire::{Gathering, Group};
use bivalent_wire::{phrase, say};
use deadline::Deadline;
use messages::{Memory, Message, Reason, RoundOver, Says};
use process::{Bug, Member, Part, Rules, coordinator, part, tolerated};

#[derive(Clone, Copy, Debug, Default)]
pub struct Dls;

const BUGS: [Choice<Bug>; 5] = [
    (Bug::None, "none", phrase!("none, as in the paper", "无，与论文一致")),
    (
        Bug::OneIsEnough,
        "one-is-enough",
        phrase!(
            "a coordinator proposes what a single process could accept",
            "只要有一个进程能接受，协调者就提议"
        ),
    ),
    (
        Bug::ForgetsLocks,
        "forgets-locks",
        phrase!(
            "a process accepts any value, whatever it has locked",
            "不管锁定了什么，进程什么值都接受"
        ),
    ),
    (
        Bug::Hasty,
        "hasty",
        phrase!(
            "a coordinator decides as soon as it has locked the value itself",
            "协调者自己一锁定就做出决定"
        ),
    ),
    (Bug::KeepsLocks, "keeps-locks", phrase!("nobody gives up a lock", "谁都不放弃锁定")),
];

const BUG: Parameter = Parameter::broken_rule(&named(BUGS));

const PROPOSALS: [Choice<Proposal>; 3] = [MIXED, DISTINCT, SAME];

const VALUES: Parameter = proposals::values(&named(PROPOSALS));

const ROUND: Parameter = Parameter::number(
    "round",
    phrase!("round (ms)", "一轮（毫秒）"),
    phrase!(
        "How long a round takes. Messages that take longer come too late.",
        "一轮有多长。走得更久的消息就来不及了。",
    ),
    (1, 10_000),
    100,
)
.of(Group::Timing);

pub const ABOUT: About = About {
    name: "dls",
    title: phrase!("Dwork-Lynch-Stockmeyer", "Dwork-Lynch-Stockmeyer"),
    summary: phrase!(
        "Messages may be late for as long as they like. Once they are in time, all decide soon.",
        "消息想晚多久都行；一旦开始按时送达，所有进程很快就会做出决定。",
    ),
    paper: "Dwork, Lynch, Stockmeyer, Consensus in the Presence of Partial \
        Synchrony, JACM 35(2), 1988",
    parameters: &[VALUES, BUG, ROUND],
    inputs: &[],
    kinds: &[
        ("acceptable", phrase!("acceptable", "可接受")),
        ("lock", phrase!("lock", "请锁定")),
        ("locked", phrase!("confirmation", "确认")),
        ("locks", phrase!("locks", "锁定情况")),
        ("decided", phrase!("decided", "已决定")),
    ],
    answers: false,
    lesson: Some("adversary"),
    milestone: Some(Milestone {
        year: 1988,
        idea: phrase!(
            "Messages need not always be in time. Agreement is possible if one day they are.",
            "消息不必总是准时。只要总有一天会准时，就能达成一致。"
        ),
        run: Some("n=4&schedule=gst.60"),
    }),
};

impl Protocol for Dls {
    type Process = Member;

    fn about(&self) -> &About {
        &ABOUT
    }

    fn process(&self, p: ProcessId, _: u32, settings: &Settings) -> Member {
        let proposal = Value(settings.choice(&VALUES, &PROPOSALS)(p));
        let round = Time::millis(settings.get(&ROUND).into());
        Member::new(Rules { bug: settings.choice(&BUG, &BUGS), proposal, round })
    }

    fn monitors(&self, settings: &Settings) -> Vec<Box<dyn Monitor<Member>>> {
        let deadline: Box<dyn Monitor<Member>> = Box::new(Deadline::new(settings.has_bug()));
        consensus_monitors().into_iter().chain([deadline]).collect()
    }

    fn scenarios(&self) -> Vec<BuiltIn> {
        scenarios::all()
    }
}

fn locks(memory: &Memory, language: Language) -> Entry {
    let one = |(value, phase): (&Value, &u32)| {
        say!(language, "{value} (phase {phase})", "{value}（第 {phase} 阶段）")
    };
    let all = memory.locks.iter().map(one).collect::<Vec<_>>().join(", ");
    let newest = memory.locks.iter().max_by_key(|(_, phase)| **phase).map(|(value, _)| *value);
    let all = if all.is_empty() { or_dash(None::<Value>) } else { all };
    Entry::new(phrase!("locked", "锁定"), all).marked(newest)
}

fn known(memory: &Memory, language: Language) -> Vec<Entry> {
    let proper = list(language, &memory.proper);
    vec![
        Entry::new(phrase!("proposes", "提出"), or_dash(memory.proposed)).marked(memory.proposed),
        Entry::new(phrase!("round", "轮次"), memory.round),
        Entry::new(phrase!("known proposals", "已知提议"), proper),
        locks(memory, language),
        Entry::new(phrase!("decided", "已决定"), or_dash(memory.decided)).marked(memory.decided),
    ]
}

/// Returns the coordinator's progress towards a quorum of lists or acks.
fn gathering(memory: &Memory, n: u32, language: Language) -> Option<Gathering> {
    let (title, need) = match part(memory.round) {
        Part::Ask => (phrase!("lists", "清单"), n - tolerated(n)),
        Part::Count => (phrase!("confirmations", "确认"), tolerated(n) + 1),
        Part::Lock | Part::Release => return None,
    };
    let have = memory.heard.keys().copied();
    Some(run::gathering(title, have, need, memory.chosen, language))
}

impl Words for Dls {
    fn portrait(&self, member: &Member, disk: &Memory, n: u32, language: Language) -> Portrait {
        let memory = &member.memory;
        let is_active = memory.round > 0 && memory.decided.is_none();
        let leader = is_active.then(|| coordinator(memory.round, n));
        // Only the coordinator receives messages in the rounds that collect a quorum.
        let leads = is_active && !memory.heard.is_empty();
        let mut state = known(memory, language);
        state.insert(2, Entry::new(phrase!("coordinator", "协调者"), or_dash(leader)));
        let round = Entry::new(phrase!("round", "轮次"), memory.round);
        Portrait {
            glance: vec![round, locks(memory, language)],
            state,
            stable: known(disk, language),
            gathering: if leads { gathering(memory, n, language) } else { None },
            decided: disk.decided,
            clock: None,
        }
    }

    fn kind_of(&self, message: &Message) -> usize {
        match message {
            Message::Round(_, Says::Acceptable(_), _) => 0,
            Message::Round(_, Says::Lock(_), _) => 1,
            Message::Round(_, Says::Locked, _) => 2,
            Message::Round(_, Says::Locks(_), _) => 3,
            Message::Decided(_) => 4,
        }
    }

    fn message(&self, message: &Message, language: Language) -> String {
        let Message::Round(round, says, _) = message else {
            return or_dash(self.mark(message));
        };
        let none = || say!(language, "none", "无");
        let said = match says {
            Says::Acceptable(values) if values.is_empty() => none(),
            Says::Acceptable(values) => list(language, values),
            Says::Lock(value) => value.to_string(),
            Says::Locked => return say!(language, "round {round}", "第 {round} 轮"),
            Says::Locks(locks) if locks.is_empty() => none(),
            Says::Locks(locks) => list(language, locks.keys()),
        };
        say!(language, "round {round}: {said}", "第 {round} 轮：{said}")
    }

    fn mark(&self, message: &Message) -> Option<Value> {
        match message {
            Message::Round(_, Says::Lock(value), _) | Message::Decided(value) => Some(*value),
            Message::Round(..) => None,
        }
    }

    fn timer(&self, _: RoundOver) -> Phrase {
        phrase!("end of the round", "本轮结束")
    }

    fn output(&self, _: ProcessId, notice: &Notice, language: Language) -> Option<String> {
        Some(match notice {
            Notice::Voted { ballot: Ballot { round, .. }, value } => {
                say!(language, "locks {value} in phase {round}", "在第 {round} 阶段锁定 {value}")
            }
            _ => notice.told(language),
        })
    }

    fn values(&self, notice: &Notice) -> (Option<Value>, Option<Value>) {
        notice.values()
    }

    fn reason(&self, reason: &Reason, language: Language) -> String {
        match reason {
            Reason::Late(round) => {
                say!(language, "round {round} is over for it", "第 {round} 轮对它来说已经结束")
            }
            Reason::Heard(p) => {
                say!(language, "it has already heard this from {p}", "它已从 {p} 听到过这句话")
            }
            Reason::Decided(value) => {
                say!(language, "it has decided {value}", "它已决定 {value}")
            }
        }
    }
}
