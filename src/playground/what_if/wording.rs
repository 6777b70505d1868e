//! Words a fault as an instruction and as a question, and a repair as a question.

use bivalent_engine::sim::{Action, HONEST_BEHAVIOUR, MessageId};
use bivalent_wire::words::{Language, join_chinese, list};
use bivalent_wire::{RunView, say};

/// Returns "Crash p2" and "What if p2 crashes?", or `None` if `action` is not a common fault.
/// `run` is at the step before it.
pub fn fault(action: &Action, run: &RunView, language: Language) -> Option<(String, String)> {
    let message = |id: &MessageId| {
        let message = run.message(&id.to_string())?;
        let (kind, to) = (&message.title, run.name(message.to));
        Some(say!(language, "the {kind} to {to}", "发给 {to} 的“{kind}”"))
    };
    let subject = match action {
        Action::Crash(p)
        | Action::CrashDuring(p, _)
        | Action::CrashDuringRestart(p, _)
        | Action::Pause(p) => run.name(p.0),
        Action::Partition(group) | Action::SetBehaviour(group, _) => {
            list(language, group.iter().map(|p| run.name(p.0)))
        }
        _ => message(&action.affected_message()?)?,
    };
    let (label, question) = match action {
        Action::Crash(_) | Action::CrashDuring(..) | Action::CrashDuringRestart(..) => (
            say!(language, "Crash {subject}", "让 {subject} 崩溃"),
            say!(language, "What if {subject} crashes?", "如果 {subject} 崩溃呢？"),
        ),
        Action::Pause(_) => (
            say!(language, "Pause {subject}", "让 {subject} 暂停"),
            say!(language, "What if {subject} pauses?", "如果 {subject} 暂停呢？"),
        ),
        Action::Partition(_) => (
            say!(language, "Isolate {subject}", "隔离 {subject}"),
            say!(language, "What if a partition isolates {subject}?", "如果 {subject} 被隔离呢？"),
        ),
        Action::SetBehaviour(group, behaviour) if behaviour != HONEST_BEHAVIOUR => {
            let is = if group.len() == 1 { "is" } else { "are" };
            (
                say!(language, "Make {subject} Byzantine", "把 {subject} 设为拜占庭节点"),
                say!(
                    language,
                    "What if {subject} {is} Byzantine?",
                    "如果 {subject} 是拜占庭节点呢？"
                ),
            )
        }
        Action::Drop(_) => (
            say!(language, "Drop {subject}", "丢弃{subject}"),
            say!(language, "What if {subject} is lost?", "如果{subject}丢失呢？"),
        ),
        Action::Hold(_) | Action::Delay(..) => (
            say!(language, "Delay {subject}", "延迟{subject}"),
            say!(language, "What if {subject} is delayed?", "如果{subject}延迟呢？"),
        ),
        Action::Duplicate(_) => (
            say!(language, "Duplicate {subject}", "复制{subject}"),
            say!(language, "What if {subject} arrives twice?", "如果{subject}到达两次呢？"),
        ),
        _ => return None,
    };
    Some((join_chinese(&label), join_chinese(&question)))
}

/// Returns "What if p2 restarts?", or `None` if `action` ends no fault.
pub fn repair(action: &Action, run: &RunView, language: Language) -> Option<String> {
    let question = match action {
        Action::Recover(p, _) => {
            let p = run.name(p.0);
            say!(language, "What if {p} restarts?", "如果 {p} 重启呢？")
        }
        Action::Resume(p) => {
            let p = run.name(p.0);
            say!(language, "What if {p} resumes?", "如果 {p} 继续运行呢？")
        }
        Action::Heal(..) => say!(language, "What if a link heals?", "如果一条链路恢复呢？"),
        Action::HealAll => say!(language, "What if the network heals?", "如果网络恢复呢？"),
        _ => return None,
    };
    Some(join_chinese(&question))
}
