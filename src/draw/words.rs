//! What the stage says, and the page beside it.

use bivalent_wire::ProcessView;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};

pub const TRAITOR: Phrase = phrase!("traitor", "叛徒");
const FORGED: Phrase = phrase!("forged", "伪造");

/// What a traitor is called, and how it misbehaves at present.
pub fn traitor(language: Language, process: &ProcessView) -> Option<String> {
    let traitor = TRAITOR.say(language);
    process.traitor.then(|| match &process.conduct {
        Some((_, title)) => say!(language, "{traitor}: {title}", "{traitor}：{title}"),
        None => traitor.to_owned(),
    })
}

/// The kind of a message in words, and whether a traitor made it up.
pub fn kind(language: Language, title: &str, is_forged: bool) -> String {
    let forged = FORGED.say(language);
    match is_forged {
        true => say!(language, "{forged} {title}", "{forged}的{title}"),
        false => title.to_owned(),
    }
}

/// How many answers a process has of those that it needs.
pub fn gathered(language: Language, title: &str, have: usize, need: u32) -> String {
    say!(language, "{title}: {have} of {need} needed", "{title}：需要 {need} 个，已有 {have} 个")
}

/// What a value is called, of all those that have names; the others are numbers.
pub fn value(names: &[String], value: u32) -> String {
    names.get(value as usize).cloned().unwrap_or_else(|| value.to_string())
}

/// What stands on a value's badge: its number, or the first letter of its name.
pub fn on_badge(names: &[String], value: u32) -> String {
    let name = names.get(value as usize);
    name.map_or_else(|| value.to_string(), |name| name.chars().take(1).collect())
}

/// What a process decided.
pub fn decided(language: Language, value: &str) -> String {
    say!(language, "decided {value}", "已决定 {value}")
}

/// A process that is to crash within its next event.
pub fn doomed(language: Language, effects: u32) -> String {
    say!(
        language,
        "will crash during its next event, after {effects} actions",
        "将在下一个事件中完成 {effects} 个动作后崩溃"
    )
}

pub fn from_to(language: Language, from: &str, to: &str) -> String {
    say!(language, "from {from} to {to}", "从 {from} 到 {to}")
}

/// A span of virtual time, in microseconds.
pub fn time(language: Language, microseconds: u64) -> String {
    let (whole, tenths) = (microseconds / 1000, microseconds % 1000 / 100);
    if whole < 10_000 {
        return say!(language, "{whole}.{tenths} ms", "{whole}.{tenths} 毫秒");
    }
    let (whole, hundredths) = (microseconds / 1_000_000, microseconds % 1_000_000 / 10_000);
    say!(language, "{whole}.{hundredths:02} s", "{whole}.{hundredths:02} 秒")
}
