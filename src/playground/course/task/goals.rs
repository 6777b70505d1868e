//! The goals offered to a task's author: typical conditions, filled in with the numbers of the open
//! document.

use crate::Document;
use bivalent_wire::overlays::overlay::OverlayView;
use bivalent_wire::property::VALIDITY;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{ProcessStatus, ProcessView, RunView, VerdictStatus};
use bivalent_wire::{phrase, say};

/// The maximum number of processes whose timestamps are offered as goals.
const MAX_CLOCKS: usize = 5;
/// The maximum number of processes for which a goal lists every process's state.
const MAX_NAMED_PROCESSES: usize = 9;

const RIGHT_NODE: Phrase = phrase!("The lookup ended at the right node", "查找到达了正确的节点");
const WRONG_NODE: Phrase = phrase!("The lookup ended at the wrong node", "查找到达了错误的节点");

/// Returns candidate goals for the open document as (condition, description).
pub fn candidate_goals(opened: &mut Document, language: Language) -> Vec<(String, String)> {
    match opened {
        Document::Run(run) => run_goals(&run.view(language), language),
        Document::Overlay(overlay) => overlay_goals(&overlay.view(language), language),
        Document::History(editor) => {
            let models = editor.view(language).properties.into_iter();
            models
                .filter_map(|it| property_goal(&it.name, &it.title, it.status, language))
                .collect()
        }
    }
}

/// Returns the goal that a property has its current verdict, if that is settled.
fn property_goal(
    name: &str,
    title: &str,
    now: VerdictStatus,
    language: Language,
) -> Option<(String, String)> {
    if matches!(now, VerdictStatus::Pending | VerdictStatus::Unknown) {
        return None;
    }
    let word = now.title().say(language);
    Some((format!("{name} is {now}"), say!(language, "{title}: {word}", "{title}：{word}")))
}

fn overlay_goals(view: &OverlayView, language: Language) -> Vec<(String, String)> {
    let mut goals = Vec::new();
    for property in &view.properties {
        goals.extend(property_goal(&property.name, &property.title, property.status, language));
    }

    let silent = view.silent();
    let title = say!(language, "At most {silent} nodes are down", "最多 {silent} 个节点崩溃");
    goals.push((format!("silent <= {silent}"), title));

    if let Some(route) = view.ended() {
        let (word, title) = match route.right {
            true => ("delivered", RIGHT_NODE),
            false => ("astray", WRONG_NODE),
        };
        goals.push((format!("lookup is {word}"), title.say(language).to_owned()));
    }
    goals
}

fn run_goals(view: &RunView, language: Language) -> Vec<(String, String)> {
    // This goal comes first, because the form preselects the first one that needs an intervention.
    let blocked = say!(language, "Some or all processes are blocked", "部分或全部进程阻塞");
    let mut goals = vec![("outcome is stuck".to_owned(), blocked)];
    for property in &view.properties {
        goals.extend(property_goal(&property.name, &property.title, property.verdict, language));
    }

    let mut offer = |condition: String, title: String| goals.push((condition, title));
    let count =
        |is_so: fn(&ProcessView) -> bool| view.processes.iter().filter(|it| is_so(it)).count();
    let decided = count(|it| it.decided.is_some());
    if decided > 0 {
        let title = say!(
            language,
            "Processes that have decided: at least {decided}",
            "至少 {decided} 个进程已做出决定"
        );
        offer(format!("decided >= {decided}"), title);
    } else if view.properties.iter().any(|property| property.name == VALIDITY) {
        let title = say!(language, "No process has decided", "没有进程做出决定");
        offer("decided = 0".to_owned(), title);
    }
    let down = count(|it| it.status.is_down());
    if down == 0 {
        offer("down = 0".to_owned(), say!(language, "Every process is up", "所有进程都在运行"));
    } else {
        let title =
            say!(language, "Processes that are down: at most {down}", "最多 {down} 个进程崩溃");
        offer(format!("down <= {down}"), title);
    }
    offer("losses = 0".to_owned(), say!(language, "No message was lost", "没有丢失任何消息"));
    if !view.behaviours.is_empty() {
        let traitors = count(|it| it.is_byzantine);
        let title = say!(
            language,
            "Byzantine processes: at most {traitors}",
            "拜占庭节点：最多 {traitors} 个"
        );
        offer(format!("traitors <= {traitors}"), title);
    }
    let stamped = view.processes.iter().take(MAX_CLOCKS).filter(|_| view.protocol == "lamport");
    for ProcessView { id, name, .. } in stamped {
        let title = say!(
            language,
            "The latest event of {name} has its current Lamport timestamp",
            "{name} 最近事件的 Lamport 时间戳与现在相同"
        );
        offer(format!("clock(p{id}) = CLOCK"), title);
    }
    let step = view.step;
    offer(format!("step <= {step}"), say!(language, "At most {step} steps", "最多 {step} 步"));
    if view.processes.len() > MAX_NAMED_PROCESSES {
        return goals;
    }
    if view.overlay.is_some() {
        let clause = |it: &ProcessView| format!("p{} is {}", it.id, it.status.name());
        let title = say!(language, "Same as now: each node's status", "与现在相同：各节点的状态");
        offer(view.processes.iter().map(clause).collect::<Vec<_>>().join(" and "), title);
    } else {
        let title = say!(
            language,
            "Same as now: each process's status and decision",
            "与现在相同：各进程的状态和决定"
        );
        offer(current_state_condition(view), title);
    }
    goals
}

fn current_state_condition(view: &RunView) -> String {
    let clause = |ProcessView { id, status, decided, .. }: &ProcessView| {
        let decided = match decided {
            Some(value) => format!("decision(p{id}) = {value}"),
            None => format!("not p{id} is decided"),
        };
        match status {
            ProcessStatus::Up => decided,
            status => format!("{decided} and p{id} is {}", status.name()),
        }
    };
    view.processes.iter().map(clause).collect::<Vec<_>>().join(" and ")
}
