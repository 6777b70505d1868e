//! Keyboard shortcuts that inject faults into a process, a message or a network link.

use crate::state::Selection;
use bivalent_wire::intervention::{Action, MessageId, ProcessId, RecoveredState, Time, TimerId};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use bivalent_wire::{ProcessStatus, RunView};

/// The keys that act on the focused process, message or network link, with descriptions for the
/// help dialog.
pub const NETWORK_VIEW_SHORTCUTS: &[(Phrase, Phrase)] = &[
    (phrase!("C", "C"), phrase!("crash the process", "使进程崩溃")),
    (phrase!("R", "R"), phrase!("recover it with its disk", "重启进程（磁盘数据保留）")),
    (
        phrase!("A", "A"),
        phrase!("recover it with an empty disk (amnesia)", "重启进程（磁盘数据丢失）"),
    ),
    (phrase!("P", "P"), phrase!("pause or resume it", "暂停或继续进程")),
    (phrase!("I", "I"), phrase!("isolate it from all others", "将进程与其他进程隔离")),
    (phrase!("T", "T"), phrase!("fire its next timer", "触发它的下一个定时器")),
    (phrase!("N", "N"), phrase!("deliver the message now", "立即送达消息")),
    (phrase!("D", "D"), phrase!("drop it", "丢弃消息")),
    (phrase!("U", "U"), phrase!("duplicate it", "复制消息")),
    (phrase!("H", "H"), phrase!("hold or release it", "挂起或放行消息")),
    (
        phrase!("+, −", "+、−"),
        phrase!("make it arrive 10 ms later or earlier", "让它推迟或提前 10 毫秒送达"),
    ),
    (phrase!("X", "X"), phrase!("cut or heal the link, both ways", "双向切断或恢复链路")),
];

/// Returns the action that partitions `group` from the other processes.
pub fn partition_action(group: &[u32]) -> Action {
    Action::Partition(group.iter().copied().map(ProcessId).collect())
}

/// Returns the actions that shortcut `key` performs on a process, message or network link.
pub fn actions_for_shortcut(view: &RunView, thing: &Selection, key: &str) -> Vec<Action> {
    let key = key.to_lowercase();
    match thing {
        Selection::Process(id) => process_intervention(view, *id, &key).into_iter().collect(),
        Selection::Message(id) => message_intervention(view, id, &key).into_iter().collect(),
        Selection::Link(a, b) if key == "x" => toggle_network_link_actions(view, *a, *b),
        Selection::Link(..) | Selection::Key(_) | Selection::Network | Selection::Event(_) => {
            Vec::new()
        }
    }
}

/// True for the keys that do what a click does on the simple screen.
pub fn is_direct_key(key: &str) -> bool {
    matches!(key, " " | "Delete" | "Backspace")
}

fn process_intervention(view: &RunView, id: u32, key: &str) -> Option<Action> {
    let process = view.process(id)?;
    let id = ProcessId(id);
    Some(match key {
        "c" => Action::Crash(id),
        "r" => Action::Recover(id, None),
        "a" => Action::Recover(id, Some(RecoveredState::Nothing)),
        "p" if process.status == ProcessStatus::Paused => Action::Resume(id),
        "p" => Action::Pause(id),
        "i" => Action::Partition(vec![id]),
        "t" => {
            let timer = process.timers.iter().min_by_key(|timer| timer.due)?;
            Action::Fire(TimerId::parse(&timer.id)?)
        }
        _ => return None,
    })
}

fn message_intervention(view: &RunView, id: &str, key: &str) -> Option<Action> {
    let message = view.message(id)?;
    let id = MessageId::parse(id)?;
    Some(match key {
        "n" => Action::Deliver(id),
        "d" => Action::Drop(id),
        "u" => Action::Duplicate(id),
        "h" if message.held => Action::Release(id),
        "h" => Action::Hold(id),
        "+" | "=" => Action::Delay(id, Time::millis(10)),
        "-" => Action::Hurry(id, Time::millis(10)),
        _ => return None,
    })
}

/// Returns the actions that restore the network link between `a` and `b` if both directions are
/// cut, and that cut both directions otherwise.
fn toggle_network_link_actions(view: &RunView, a: u32, b: u32) -> Vec<Action> {
    let directions = [(a, b), (b, a)].map(|(from, to)| (ProcessId(from), ProcessId(to)));
    let is_whole = |(from, to): &(ProcessId, ProcessId)| !view.cuts.contains(&(from.0, to.0));
    if !directions.iter().any(is_whole) {
        return directions.map(|(from, to)| Action::Heal(from, to)).into();
    }
    directions.into_iter().filter(is_whole).map(|(from, to)| Action::Cut(from, to)).collect()
}
