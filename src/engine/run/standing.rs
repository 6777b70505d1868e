//! The role of a process and its term, view or ballot, and how a step changes them.

use super::protocol::Protocol;
use crate::check::Ballot;
use crate::sim::{Engine, ProcessId, ProcessSet};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{RoleKind, phrase, say};

/// A role of a protocol.
#[derive(Debug, PartialEq, Eq)]
pub struct Role {
    pub kind: RoleKind,
    pub title: Phrase,
    /// The clause for a process that takes the role: `becomes leader of {}`, where `{}` stands for
    /// its epoch. Roles with the same clause count as one.
    pub entered: Phrase,
    /// The clause for a process that gives up the role, if that needs saying.
    pub left: Option<Phrase>,
}

impl Role {
    pub const fn new(kind: RoleKind, title: Phrase, entered: Phrase) -> Self {
        Self { kind, title, entered, left: None }
    }

    pub const fn with_left(self, left: Phrase) -> Self {
        Self { left: Some(left), ..self }
    }
}

/// The number with which a protocol orders its leaders or attempts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Epoch {
    Term(u32),
    View(u32),
    Ballot(u32),
    /// The ballot that a proposer is running.
    Proposal(Ballot),
    Round(u32),
}

impl Epoch {
    /// Returns the name and number of an epoch that has one leader for as long as it lasts.
    pub fn tenure(self) -> Option<(Phrase, u32)> {
        match self {
            Self::Term(number) => Some((phrase!("term", "任期"), number)),
            Self::View(number) => Some((phrase!("view", "视图"), number)),
            Self::Ballot(number) => Some((phrase!("ballot", "轮次"), number)),
            Self::Proposal(_) | Self::Round(_) => None,
        }
    }

    fn name(self, language: Language) -> String {
        match self {
            Self::Term(number) => say!(language, "term {number}", "任期 {number} "),
            Self::View(number) => say!(language, "view {number}", "视图 {number} "),
            Self::Ballot(number) => say!(language, "ballot {number}", "轮次 {number} "),
            Self::Proposal(ballot) => say!(language, "ballot {ballot}", "第 {ballot} 轮"),
            Self::Round(number) => say!(language, "round {number}", "第 {number} 轮"),
        }
    }

    fn describe_change(self, before: Option<Self>, language: Language) -> String {
        let name = self.name(language);
        match (before.and_then(Self::tenure), self.tenure()) {
            (Some((word, from)), Some((_, to))) => {
                let word = word.say(language);
                match from < to {
                    true => say!(
                        language,
                        "raises its {word} from {from} to {to}",
                        "{word}从 {from} 升到 {to}"
                    ),
                    false => say!(
                        language,
                        "falls back from {word} {from} to {to}",
                        "{word}从 {from} 退回到 {to}"
                    ),
                }
            }
            _ if matches!(self, Self::Proposal(_)) => say!(language, "starts {name}", "发起{name}"),
            _ if before > Some(self) => say!(language, "falls back to {name}", "退回到{name}"),
            _ => say!(language, "enters {name}", "进入{name}"),
        }
    }
}

/// The part of a process's state whose changes an event line states first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Standing {
    pub role: Option<&'static Role>,
    pub epoch: Option<Epoch>,
    /// The highest ballot that the process has promised, if that is not its epoch.
    pub promised: Option<Ballot>,
    /// The end of the process's log, from which labels tell that entries were overwritten.
    pub log_end: LogEnd,
}

/// The last entry of a replicated log. Both fields are 0 if there is none.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LogEnd {
    pub index: u32,
    pub term: u32,
}

impl Standing {
    /// Creates a standing without an epoch.
    pub fn of_role(role: &'static Role) -> Self {
        Self { role: Some(role), ..Self::default() }
    }

    pub fn in_epoch(self, epoch: Epoch) -> Self {
        Self { epoch: Some(epoch), ..self }
    }

    pub fn has_role(self, kind: RoleKind) -> bool {
        self.role.is_some_and(|role| role.kind == kind)
    }
}

/// A change of a process's standing in one step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StandingChange {
    pub process: ProcessId,
    pub before: Standing,
    pub after: Standing,
}

impl StandingChange {
    /// Describes the change, in clauses whose subject is the process. A process that restarts has
    /// given up its role with the crash.
    pub fn clauses(&self, is_restart: bool, language: Language) -> Vec<String> {
        let Self { before, after, .. } = *self;
        let mut clauses = Vec::new();
        let mut is_epoch_named = false;
        if before.role.map(|it| it.entered) != after.role.map(|it| it.entered) {
            let left = before.role.and_then(|it| it.left).filter(|_| !is_restart);
            clauses.extend(left.map(|it| it.say(language).to_owned()));
            if let Some(entered) = after.role.map(|it| it.entered.say(language)) {
                let epoch = after.epoch.map_or_default(|it| it.name(language));
                is_epoch_named = entered.contains("{}");
                clauses.push(entered.replace("{}", &epoch).trim_end().to_owned());
            }
        }
        if let Some(epoch) = after.epoch.filter(|_| before.epoch != after.epoch && !is_epoch_named)
        {
            clauses.push(epoch.describe_change(before.epoch, language));
        }
        match (before.promised, after.promised) {
            (_, Some(ballot)) if before.promised < after.promised => {
                clauses.push(say!(language, "promises ballot {ballot}", "承诺第 {ballot} 轮"));
            }
            (Some(ballot), _) if before.promised > after.promised => clauses.push(say!(
                language,
                "forgets its promise for ballot {ballot}",
                "忘了对第 {ballot} 轮的承诺"
            )),
            _ => {}
        }
        clauses
    }
}

/// The standing of every process, from which the changes of the next step follow.
pub(super) struct Standings(Vec<Standing>);

pub(super) fn standing_of<P: Protocol>(
    protocol: &P,
    engine: &Engine<P::Process>,
    p: ProcessId,
) -> Standing {
    let all = engine.configuration();
    protocol.standing(&all.state_of(p).process, p, all.process_count())
}

impl Standings {
    pub fn new<P: Protocol>(protocol: &P, engine: &Engine<P::Process>) -> Self {
        let all = engine.configuration().process_ids();
        Self(all.map(|p| standing_of(protocol, engine, p)).collect())
    }

    /// Reads the standings of the processes that a step has `touched`, and returns the changes.
    pub fn update<P: Protocol>(
        &mut self,
        protocol: &P,
        engine: &Engine<P::Process>,
        touched: ProcessSet,
    ) -> impl Iterator<Item = StandingChange> {
        touched.iter().filter_map(move |process| {
            let after = standing_of(protocol, engine, process);
            let before = std::mem::replace(&mut self.0[process.0 as usize], after);
            (before != after).then_some(StandingChange { process, before, after })
        })
    }
}
