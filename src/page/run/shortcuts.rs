//! Keyboard shortcuts for interventions on a process, message or link.

use crate::state::Thing;
use bivalent_wire::intervention::{
    Action as RunAction, Memory, MessageId, ProcessId, Time, TimerId,
};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use bivalent_wire::{ProcessStatus, View};

/// The shortcuts for the focused item on the stage, for the help dialog.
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

/// Returns the intervention that partitions `group` from the other processes.
pub fn split(group: &[u32]) -> RunAction {
    RunAction::Split(group.iter().copied().map(ProcessId).collect())
}

/// Returns the interventions of a shortcut key for an item that has the focus or an open menu.
pub fn acts_of_key(view: &View, thing: &Thing, key: &str) -> Vec<RunAction> {
    let key = key.to_lowercase();
    match thing {
        Thing::Process(id) => process_act(view, *id, &key).into_iter().collect(),
        Thing::Message(id) => message_act(view, id, &key).into_iter().collect(),
        Thing::Link(a, b) if key == "x" => cut_or_heal(view, *a, *b),
        Thing::Link(..) | Thing::Network | Thing::Event(_) => Vec::new(),
    }
}

fn process_act(view: &View, id: u32, key: &str) -> Option<RunAction> {
    let process = view.process(id)?;
    let id = ProcessId(id);
    Some(match key {
        "c" => RunAction::Crash(id),
        "r" => RunAction::Recover(id, None),
        "f" => RunAction::Recover(id, Some(Memory::Nothing)),
        "p" if process.status == ProcessStatus::Paused => RunAction::Resume(id),
        "p" => RunAction::Pause(id),
        "i" => RunAction::Split(vec![id]),
        "t" => {
            let timer = process.timers.iter().min_by_key(|timer| timer.due)?;
            RunAction::Fire(TimerId::parse(&timer.id)?)
        }
        _ => return None,
    })
}

fn message_act(view: &View, id: &str, key: &str) -> Option<RunAction> {
    let message = view.message(id)?;
    let id = MessageId::parse(id)?;
    Some(match key {
        "n" => RunAction::Deliver(id),
        "d" => RunAction::Drop(id),
        "u" => RunAction::Duplicate(id),
        "h" if message.held => RunAction::Release(id),
        "h" => RunAction::Hold(id),
        "+" | "=" => RunAction::Delay(id, Time::millis(10)),
        "-" => RunAction::Hurry(id, Time::millis(10)),
        _ => return None,
    })
}

/// Returns the interventions that heal a link if both directions are cut, and that cut it
/// completely otherwise.
pub fn cut_or_heal(view: &View, a: u32, b: u32) -> Vec<RunAction> {
    let ways = [(a, b), (b, a)];
    let is_cut = |way: &(u32, u32)| view.cuts.contains(way);
    if ways.iter().all(is_cut) {
        return ways
            .iter()
            .map(|&(from, to)| RunAction::Heal(ProcessId(from), ProcessId(to)))
            .collect();
    }
    let whole = ways.iter().filter(|way| !is_cut(way));
    whole.map(|&(from, to)| RunAction::Cut(ProcessId(from), ProcessId(to))).collect()
}
