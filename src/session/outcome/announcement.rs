//! Announces a new run: "Run 2, with p2 down."

use super::obstacle::groups_among;
use crate::describe::describe_planned;
use crate::run::{Cursor, NewRun, Run};
use bivalent_engine::sim::{Action, ProcessSet, ProcessStatus};
use bivalent_wire::words::{Language, agreeing, join_chinese, list};
use bivalent_wire::{phrase, run_label, say};

/// Returns the announcement of the current branch, and its step, if it begins a new run.
pub(crate) fn announcement(run: &Run, language: Language) -> Option<(u32, String)> {
    let new_run = run.new_run_of_branch()?;
    let start = Cursor::at(run, new_run.step);
    let label = run_label(run.run_number(), language);

    // "Down" would contradict a picture in which the process's messages still arrive.
    let down = start.processes(|state| state.status.is_down());
    let in_flight = start.engine().configuration().buffer.iter();
    let senders: ProcessSet = in_flight.map(|(_, envelope)| envelope.id.from).collect();
    let crashing = down.intersection(senders);

    let mut conditions = conditions(&start, down.without(crashing), new_run, language);
    let mut events = Vec::new();
    if !crashing.is_empty() {
        // After the colon, a crash from the previous run would read as the effect of the move.
        let is_condition = !conditions.is_empty();
        let clauses = if is_condition { &mut conditions } else { &mut events };
        clauses.push(late_crashes(crashing, is_condition, language));
    }
    events.extend(describe_start(run, new_run, language));

    let has_both = (!conditions.is_empty(), !events.is_empty());
    let conditions = match language {
        Language::English => list(language, &conditions),
        Language::Chinese => conditions.join("，"),
    };
    let events = events.join(&say!(language, ", and ", "；"));
    let text = match has_both {
        (false, false) => say!(language, "{label}, without faults.", "{label}：没有故障。"),
        (true, false) => {
            say!(language, "{label}, with {conditions}.", "{label}：{conditions}。")
        }
        (false, true) => say!(language, "{label}: {events}.", "{label}：{events}。"),
        (true, true) => say!(
            language,
            "{label}, with {conditions}: {events}.",
            "{label}：{conditions}；{events}。"
        ),
    };
    Some((new_run.step, join_chinese(&text)))
}

/// Describes the action that has started the run, unless it is among the run's conditions.
fn describe_start(run: &Run, new_run: &NewRun, language: Language) -> Option<String> {
    let action = new_run.action.as_ref()?;
    let is_condition = matches!(
        action,
        Action::Crash(_)
            | Action::Pause(_)
            | Action::Lag(..)
            | Action::Partition(_)
            | Action::SetBehaviour(..)
            | Action::Slow(None, _)
    );
    if is_condition && !new_run.is_action_ahead {
        return None;
    }

    let event = match action {
        Action::Drop(_) => say!(language, "a message is lost", "一条消息丢失"),
        Action::Lag(p, _) => say!(language, "{p} becomes slow", "{p} 变慢"),
        Action::Slow(..) => say!(language, "messages become late", "消息开始迟到"),
        _ => describe_planned(run.protocol(), action, language)?,
    };
    Some(match new_run.is_action_ahead {
        true => say!(language, "{event} midway", "运行到中途时，{event}"),
        false => event,
    })
}

/// Lists the faults with which a run begins: `p2 down`, `p1 slow`.
fn conditions(start: &Cursor, down: ProcessSet, run: &NewRun, language: Language) -> Vec<String> {
    // A crash on the larger side of a partition does not turn that side into the one that is cut off.
    let sides = groups_among(start, start.scenario.ids().collect());
    let larger_side = sides.into_iter().rev().max_by_key(ProcessSet::len).unwrap_or_default();
    let cut_off = start.running().without(larger_side);
    let faults = [
        (down, phrase!("down", "已崩溃")),
        (start.processes(|it| it.status == ProcessStatus::Paused), phrase!("paused", "已暂停")),
        (start.processes(|it| it.behaviour().is_some()), phrase!("Byzantine", "是拜占庭节点")),
        (start.slow(), phrase!("slow", "很慢")),
        (cut_off, phrase!("cut off", "被隔离")),
    ];

    let mut conditions = Vec::new();
    if run.has_new_setting {
        conditions.push(say!(language, "the new setting", "使用新的设置"));
    }
    for (group, fault) in faults.into_iter().filter(|(group, _)| !group.is_empty()) {
        conditions.push(format!("{} {}", list(language, group.iter()), fault.say(language)));
    }

    let network = start.engine().network();
    if cut_off.is_empty() && !network.cuts.is_empty() {
        conditions.push(say!(language, "cut links", "部分链路中断"));
    }
    if network.extra_latency.0 > 0 {
        conditions.push(say!(language, "late messages", "消息都会迟到"));
    }
    conditions
}

fn late_crashes(group: ProcessSet, is_condition: bool, language: Language) -> String {
    let who = list(language, group.iter());
    let crash = if is_condition { "crashing" } else { agreeing(group.len(), "crashes", "crash") };
    let their = agreeing(group.len(), "its", "their");
    say!(language, "{who} {crash} after {their} first messages", "{who} 发出第一批消息后崩溃")
}
