//! Says in one clause what was done to several messages.

use bivalent_engine::sim::{MessageId, ProcessId, ProcessSet};
use bivalent_wire::say;
use bivalent_wire::words::{Clause, Language, list};

/// The maximum number of processes, or of kinds of message, that a clause names.
const MAX_NAMED: usize = 3;

pub(super) struct ToldMessage {
    pub id: MessageId,
    pub from: ProcessId,
    pub to: ProcessId,
    /// The title of its kind. `None` if the protocol calls it just a message.
    pub kind: Option<String>,
}

impl ToldMessage {
    /// True if both have the same sender and kind, as the copies of a broadcast do.
    pub fn is_like(&self, other: &Self) -> bool {
        self.from == other.from && self.kind == other.kind
    }
}

/// What was done to a message.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Fate {
    Lost,
    Delayed,
    Duplicated,
    Forged,
}

/// Names the messages as exactly as a title has room for.
pub(super) fn describe(messages: &[&ToldMessage], fate: Fate, language: Language) -> Clause {
    let done = match fate {
        Fate::Lost => say!(language, "lost", "丢失"),
        Fate::Delayed => say!(language, "delayed", "被延迟"),
        Fate::Duplicated => say!(language, "duplicated", "被重复发送"),
        Fate::Forged => say!(language, "forged", "被篡改"),
    };

    if let [first, others @ ..] = messages
        && others.iter().all(|other| other.is_like(first))
    {
        let ToldMessage { from, kind, .. } = first;
        // Messages of one kind are the copies of a broadcast, but plain ones have nothing in common.
        let are_distinct = kind.is_none() && others.iter().any(|other| other.id != first.id);
        let kind = match kind {
            Some(kind) => format!("“{kind}”"),
            None => say!(language, "message", "消息"),
        };
        let receivers: ProcessSet = messages.iter().map(|message| message.to).collect();
        let is_repeated = messages.len() > receivers.len() as usize;
        let to = processes(receivers, language);
        return Clause::new(match fate {
            Fate::Forged => say!(
                language,
                "{from} sends a forged {kind} to {to}",
                "{from} 向 {to} 发送伪造的{kind}"
            ),
            _ if are_distinct => say!(
                language,
                "{from}'s messages to {to} are {done}",
                "{from} 发给 {to} 的消息{done}"
            ),
            _ if is_repeated => say!(
                language,
                "{from}'s {kind} to {to} is {done} more than once",
                "{from} 发给 {to} 的{kind}多次{done}"
            ),
            _ => say!(
                language,
                "{from}'s {kind} to {to} is {done}",
                "{from} 发给 {to} 的{kind}{done}"
            ),
        });
    }

    let mut kinds: Vec<String> = Vec::new();
    for kind in messages.iter().filter_map(|message| message.kind.as_ref()) {
        let quoted = format!("“{kind}”");
        if !kinds.contains(&quoted) {
            kinds.push(quoted);
        }
    }
    Clause::new(if (1..=MAX_NAMED).contains(&kinds.len()) {
        let kinds = list(language, kinds);
        say!(language, "some {kinds} messages are {done}", "部分{kinds}消息{done}")
    } else {
        say!(language, "several messages are {done}", "多条消息{done}")
    })
}

fn processes(group: ProcessSet, language: Language) -> String {
    match group.len() {
        size if size as usize > MAX_NAMED => say!(language, "{size} processes", "{size} 个进程"),
        _ => list(language, group.iter()),
    }
}
