//! Localized labels for the network drawing and the page around it.

use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::{Language, Phrase, duration};
use bivalent_wire::{LogEntryView, ProcessView, RunView};
use bivalent_wire::{phrase, say};

pub const BYZANTINE_LABEL: Phrase = phrase!("Byzantine", "拜占庭");
const FORGED: Phrase = phrase!("forged", "伪造");

/// The names that always have the looks 1, 2 and 3.
const FIXED_LOOKS: [&str; 3] = ["X", "Y", "Z"];

/// Returns the label of a Byzantine process, with its current behaviour. `None` for other
/// processes.
pub fn byzantine_label(language: Language, process: &ProcessView) -> Option<String> {
    let byzantine = BYZANTINE_LABEL.say(language);
    process.is_byzantine.then(|| match &process.behaviour {
        Some((_, title)) => say!(language, "{byzantine}: {title}", "{byzantine}：{title}"),
        None => byzantine.to_owned(),
    })
}

/// Returns the label of a slow process. `None` for other processes.
pub fn lag_label(language: Language, process: &ProcessView) -> Option<String> {
    let lag = duration(u64::from(process.lag) * 1000, language);
    (process.lag > 0).then(|| say!(language, "slow: +{lag}", "慢：+{lag}"))
}

/// Returns the label of a message kind, marked as forged if it is.
pub fn message_kind_label(language: Language, title: &str, is_forged: bool) -> String {
    let forged = FORGED.say(language);
    match is_forged {
        true => say!(language, "{forged} {title}", "{forged}的{title}"),
        false => title.to_owned(),
    }
}

/// Describes a process's progress towards a quorum.
pub fn describe_quorum_progress(language: Language, title: &str, have: usize, need: u32) -> String {
    say!(language, "{title}: {have} of {need} needed", "{title}：需要 {need} 个，已有 {have} 个")
}

/// Returns the position of a kind of message among the phases of a request or of a view change. It
/// gives PBFT's messages their colours.
pub fn phase_of(view: &RunView, kind: &str) -> Option<u8> {
    let position = match kind {
        "request" | "view-change" => 0,
        "pre-prepare" | "new-view" => 1,
        "prepare" => 2,
        "commit" => 3,
        "reply" => 4,
        _ => return None,
    };
    ViewKind::Phases.is_available(view).then_some(position)
}

/// Returns a value's name, or its number if it has none.
pub fn value_name(names: &[String], value: u32) -> String {
    names.get(value as usize).cloned().unwrap_or_else(|| value.to_string())
}

/// Returns the text on a value's badge: its number, or the first letter of its name.
pub fn badge_text(names: &[String], value: u32) -> String {
    let name = names.get(value as usize).filter(|name| name.parse() != Ok(value));
    name.map_or_else(|| value.to_string(), |name| name.chars().take(1).collect())
}

/// Returns the text on a value's badge in the network. With a replicated log, colours distinguish
/// the requests, and their numbers mean nothing.
pub fn network_badge_text(view: &RunView, value: u32) -> String {
    let text = badge_text(&view.values, value);
    if view.log.is_some() && text == value.to_string() { String::new() } else { text }
}

/// Returns the number that selects a value's colour and shape. X, Y and Z look the same in every
/// run, whichever values they name. A value whose look they take gets one that they leave free.
pub fn value_look(names: &[String], value: u32) -> u32 {
    let owners = FIXED_LOOKS.map(|letter| names.iter().position(|name| name == letter));
    if let Some(index) = owners.iter().position(|owner| *owner == Some(value as usize)) {
        return index as u32 + 1;
    }
    let mut look = value as usize;
    while let Some(owner) = look.checked_sub(1).and_then(|index| *owners.get(index)?) {
        look = owner;
    }
    look as u32
}

/// Returns the shortest abbreviation that no other of `all` names has: the initial, the initials of
/// the first and last word, the first two letters, the first and last, or else the initial and an index.
pub fn abbreviation(name: &str, all: &[&str]) -> String {
    let forms = |name: &str| -> [String; 4] {
        let first = || name.chars().take(1);
        let last_word = name.rsplit_once([' ', '-', '_']).and_then(|(_, word)| word.chars().next());
        let last = name.chars().skip(1).last();
        let digit = last.filter(char::is_ascii_digit);
        let seconds = [None, digit.or(last_word), name.chars().nth(1), last];
        seconds.map(|second| first().chain(second).collect())
    };
    let own = forms(name);
    let rivals: Vec<[String; 4]> =
        all.iter().map(|other| forms(other)).filter(|other| other[0] == own[0]).collect();
    let is_distinct = |form: &usize| {
        (0..rivals.len()).all(|nth| rivals[..nth].iter().all(|it| it[*form] != rivals[nth][*form]))
    };
    match (0..own.len()).find(is_distinct) {
        Some(form) => own[form].clone(),
        None => format!("{}{}", own[0], all.iter().position(|it| *it == name).unwrap_or(0)),
    }
}

/// Names the command in a log entry. A bare number would read as a term.
pub fn command_label(language: Language, entry: &LogEntryView) -> String {
    let what = entry.what.clone().unwrap_or_default();
    let is_number = entry.mark.is_some_and(|value| value.to_string() == what);
    if is_number { say!(language, "cmd {what}", "命令 {what}") } else { what }
}

/// Returns the label of a decision.
pub fn decision_label(language: Language, value: &str) -> String {
    say!(language, "decided {value}", "已决定 {value}")
}

/// Returns the label of a process that will crash during its next event.
pub fn scheduled_crash_label(language: Language, effects: u32) -> String {
    say!(
        language,
        "will crash during its next event, after {effects} actions",
        "将在下一个事件中完成 {effects} 个动作后崩溃"
    )
}

pub fn describe_sender_and_receiver(language: Language, from: &str, to: &str) -> String {
    say!(language, "from {from} to {to}", "从 {from} 到 {to}")
}

/// Formats a duration of virtual time, given in microseconds.
pub fn format_virtual_time(language: Language, microseconds: u64) -> String {
    let whole = microseconds / 1000;
    let tenths = microseconds % 1000 / 100;
    if whole < 10_000 {
        return say!(language, "{whole}.{tenths} ms", "{whole}.{tenths} 毫秒");
    }
    let whole = microseconds / 1_000_000;
    let hundredths = microseconds % 1_000_000 / 10_000;
    say!(language, "{whole}.{hundredths:02} s", "{whole}.{hundredths:02} 秒")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn abbreviations_are_distinct() {
        let short = |all: &[&str]| all.iter().map(|it| abbreviation(it, all)).collect::<Vec<_>>();
        assert_eq!(short(&["Producer", "Broker A", "Broker B"]), ["P", "BA", "BB"]);
        assert_eq!(short(&["Node 1", "Node 2", "Node3"]), ["N1", "N2", "N3"]);
        assert_eq!(
            short(&["Cache", "Client", "数据库甲", "数据库乙"]),
            ["Ca", "Cl", "数甲", "数乙"]
        );
        assert_eq!(short(&["Server", "Sender"]), ["S0", "S1"]);
    }

    #[test]
    fn letters_keep_their_looks_and_no_two_values_share_one() {
        let looks = |letters: &str| {
            let names: Vec<String> = letters.chars().map(String::from).collect();
            [0, 1, 2, 3].map(|value| value_look(&names, value))
        };
        assert_eq!(looks(""), [0, 1, 2, 3]);
        assert_eq!(looks("0XYZ"), [0, 1, 2, 3]);
        assert_eq!(looks("XY"), [1, 2, 0, 3]);
        assert_eq!(looks("0Y2X"), [0, 2, 3, 1]);
    }
}
