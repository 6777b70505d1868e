//! Consensus with initially dead processes: M. J. Fischer, N. Lynch, M. Paterson, *Impossibility of
//! Distributed Consensus with One Faulty Process*, JACM 32(2), 1985, section 4.
//!
//! This protocol from the FLP paper always decides, provided that a majority of the processes is
//! alive and none crashes during the run.
//!
//! 1. Each process announces that it is alive, and waits until it has heard from enough others to
//!    form a majority with them.
//! 2. Each process broadcasts a report: its proposal and the processes that it heard from. It waits
//!    for the reports of all its ancestors: those processes, the ones that they heard from, and so
//!    on.
//!
//! All processes then compute the same initial clique, a group whose members heard only from each
//! other, and decide the value of its first member. The clique is unique, because each such group
//! is a majority.
//!
//! Because links can lose messages here, a process that times out requests retransmissions.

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
use bivalent_engine::sim::{ProcessId, ProcessSet};
use bivalent_wire::words::{Language, Phrase, list, or_dash};
use bivalent_wire::{phrase, say};
use messages::{Again, Memory, Message, Reason, Told};
use process::{Bug, Member, Rules, majority};

#[derive(Clone, Copy, Debug, Default)]
pub struct InitiallyDead;

const BUGS: [Choice<Bug>; 3] = [
    (Bug::None, "none", phrase!("none, as in the paper", "无，与论文一致")),
    (
        Bug::Hasty,
        "hasty",
        phrase!(
            "a process decides before it was told by all on whom the outcome rests",
            "还没有听完所有相关进程的名单，进程就做出决定"
        ),
    ),
    (
        Bug::TooFew,
        "too-few",
        phrase!("a process waits for one other fewer", "进程少等一个别的进程"),
    ),
];

const BUG: Parameter = Parameter::broken_rule(&named(BUGS));

const PROPOSALS: [Choice<Proposal>; 2] = [MIXED, SAME];

const VALUES: Parameter = proposals::values(&named(PROPOSALS));

pub const ABOUT: About = About {
    name: "initially-dead",
    title: phrase!("Initially dead processes", "从未启动的进程"),
    summary: phrase!(
        "Whoever fails has never lived. If most live, consensus always ends, however late messages are.",
        "出故障的进程从未活过。只要多数还活着，消息再迟，共识也总能达成。",
    ),
    paper: "Fischer, Lynch, Paterson, Impossibility of Distributed Consensus \
        with One Faulty Process, JACM 32(2), 1985, section 4",
    parameters: &[VALUES, BUG],
    inputs: &[],
    kinds: &[
        ("alive", phrase!("alive", "我活着")),
        ("heard", phrase!("whom I heard", "我听到过谁")),
        ("repeat", phrase!("ask again", "再次询问")),
    ],
    answers: false,
    lesson: Some("adversary"),
    milestone: Some(Milestone {
        year: 1985,
        idea: phrase!(
            "No protocol always decides, if one process may crash and messages may be late.",
            "只要有一个进程可能崩溃，消息又可能迟到，就没有总能做出决定的协议。"
        ),
        run: None,
    }),
};

impl Protocol for InitiallyDead {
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

/// The maximum number of processes listed by name. Larger sets are shown as a count.
const FEW: u32 = 6;

fn named_or_counted(all: ProcessSet, language: Language) -> String {
    match all.len() {
        0 => say!(language, "nobody", "无"),
        1..=FEW => list(language, all.iter()),
        more => say!(language, "{more} others", "{more} 个进程"),
    }
}

fn known(memory: &Memory, language: Language) -> Vec<Entry> {
    let told = |(p, Told { value, heard }): (&ProcessId, &Told)| {
        let heard = named_or_counted(*heard, language);
        say!(language, "{p}: {value}, heard of: {heard}", "{p}：{value}，听到过：{heard}")
    };
    let told = match memory.told.len() {
        0 => None,
        few if few <= FEW as usize => {
            Some(memory.told.iter().map(told).collect::<Vec<_>>().join("; "))
        }
        _ => Some(named_or_counted(memory.told.keys().copied().collect(), language)),
    };
    vec![
        Entry::new(phrase!("proposes", "提出"), or_dash(memory.proposed)).marked(memory.proposed),
        heard(memory, language),
        Entry::new(phrase!("was told", "得知"), or_dash(told)),
        Entry::new(phrase!("decided", "已决定"), or_dash(memory.decided)).marked(memory.decided),
    ]
}

fn heard(memory: &Memory, language: Language) -> Entry {
    let who = (!memory.heard.is_empty()).then(|| named_or_counted(memory.heard, language));
    Entry::new(phrase!("heard of", "听到过"), or_dash(who))
}

impl Words for InitiallyDead {
    fn portrait(&self, member: &Member, disk: &Memory, n: u32, language: Language) -> Portrait {
        let memory = &member.memory;
        let is_first = memory.decided.is_none() && memory.heard.len() + 1 < majority(n);
        let title = phrase!("alive", "活着的");
        Portrait {
            glance: vec![
                Entry::new(phrase!("proposes", "提出"), or_dash(memory.proposed))
                    .marked(memory.proposed),
                heard(memory, language),
            ],
            state: known(memory, language),
            stable: known(disk, language),
            gathering: is_first.then(|| {
                run::gathering(title, memory.heard.iter(), majority(n) - 1, None, language)
            }),
            decided: disk.decided,
            clock: None,
        }
    }

    fn kind_of(&self, message: &Message) -> usize {
        match message {
            Message::Alive => 0,
            Message::Heard(_) => 1,
            Message::Repeat => 2,
        }
    }

    fn message(&self, message: &Message, language: Language) -> String {
        match message {
            Message::Heard(Told { value, heard }) => {
                let heard = named_or_counted(*heard, language);
                say!(language, "{heard}; proposes {value}", "{heard}；提出 {value}")
            }
            Message::Alive | Message::Repeat => String::new(),
        }
    }

    fn mark(&self, message: &Message) -> Option<Value> {
        match message {
            Message::Heard(told) => Some(told.value),
            Message::Alive | Message::Repeat => None,
        }
    }

    fn timer(&self, _: Again) -> Phrase {
        phrase!("asking again", "再次询问")
    }

    fn output(&self, _: ProcessId, notice: &Notice, language: Language) -> Option<String> {
        Some(notice.told(language))
    }

    fn values(&self, notice: &Notice) -> (Option<Value>, Option<Value>) {
        notice.values()
    }

    fn reason(&self, reason: &Reason, language: Language) -> String {
        match reason {
            Reason::NotNeeded => {
                say!(language, "it has heard enough of this already", "这方面它已经听够了")
            }
            Reason::Decided(value) => {
                say!(language, "it has decided {value}", "它已决定 {value}")
            }
        }
    }
}
