//! Keyboard shortcuts for interventions on a process, message or link.

use crate::state::Thing;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use bivalent_wire::{ProcessStatus, View};

/// The keys of what has the focus on the stage, and what they do.
pub const STAGE_KEYS: &[(Phrase, Phrase)] = &[
    (phrase!("C", "C"), phrase!("crash the process", "使进程崩溃")),
    (phrase!("R", "R"), phrase!("recover it with its disk", "重启进程（磁盘数据还在）")),
    (phrase!("F", "F"), phrase!("recover it with an empty disk", "重启进程（数据全丢）")),
    (phrase!("P", "P"), phrase!("pause or resume it", "暂停或继续进程")),
    (phrase!("I", "I"), phrase!("isolate it from all others", "将进程与其他进程隔离")),
    (phrase!("T", "T"), phrase!("fire its next timer", "触发它的下一个定时器")),
    (phrase!("N", "N"), phrase!("deliver the message now", "立即送达消息")),
    (phrase!("D", "D"), phrase!("drop it", "丢弃消息")),
    (phrase!("U", "U"), phrase!("duplicate it", "复制消息")),
    (phrase!("H", "H"), phrase!("hold or release it", "扣住或放行消息")),
    (
        phrase!("+, −", "+、−"),
        phrase!("make it arrive 10 ms later or earlier", "让它推迟或提前 10 毫秒送达"),
    ),
    (phrase!("X", "X"), phrase!("cut or heal the link, both ways", "双向切断或恢复链路")),
];

/// What cuts a group off.
pub fn split(group: &[u32]) -> String {
    let group: Vec<String> = group.iter().map(u32::to_string).collect();
    format!("split.{}", group.join("-"))
}

/// What a key does to something: while it has the focus, and in its menu.
pub fn acts_of_key(view: &View, thing: &Thing, key: &str) -> Vec<String> {
    let key = key.to_lowercase();
    match thing {
        Thing::Process(id) => process_act(view, *id, &key).into_iter().collect(),
        Thing::Message(id) => message_act(view, id, &key).into_iter().collect(),
        Thing::Link(a, b) if key == "x" => cut_or_heal(view, *a, *b),
        Thing::Link(..) | Thing::Network | Thing::Event(_) => Vec::new(),
    }
}

fn process_act(view: &View, id: u32, key: &str) -> Option<String> {
    let process = view.process(id)?;
    Some(match key {
        "c" => format!("crash.{id}"),
        "r" => format!("recover.{id}"),
        "f" => format!("recover.{id}.nothing"),
        "p" if process.status == ProcessStatus::Paused => format!("resume.{id}"),
        "p" => format!("pause.{id}"),
        "i" => format!("split.{id}"),
        "t" => format!("fire.{}", process.timers.iter().min_by_key(|timer| timer.due)?.id),
        _ => return None,
    })
}

fn message_act(view: &View, id: &str, key: &str) -> Option<String> {
    let message = view.message(id)?;
    Some(match key {
        "n" => format!("next.{id}"),
        "d" => format!("drop.{id}"),
        "u" => format!("dup.{id}"),
        "h" if message.held => format!("release.{id}"),
        "h" => format!("hold.{id}"),
        "+" | "=" => format!("delay.{id}.10"),
        "-" => format!("hurry.{id}.10"),
        _ => return None,
    })
}

/// Heals a link both ways if nothing gets over it, and cuts it both ways otherwise.
pub fn cut_or_heal(view: &View, a: u32, b: u32) -> Vec<String> {
    let ways = [(a, b), (b, a)];
    let is_cut = |way: &(u32, u32)| view.cuts.contains(way);
    if ways.iter().all(is_cut) {
        return ways.iter().map(|(from, to)| format!("heal.{from}-{to}")).collect();
    }
    let whole = ways.iter().filter(|way| !is_cut(way));
    whole.map(|(from, to)| format!("cut.{from}-{to}")).collect()
}
