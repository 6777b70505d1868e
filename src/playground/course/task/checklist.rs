//! Every condition that a task checks, and whether each holds now.

use super::interventions::{LinkInterventions, count_crashes, first_beyond_timing};
use super::{assignment, grade_run, parse_condition, program};
use crate::{Document, Link};
use bivalent_engine::run::Parameter;
use bivalent_history::lab;
use bivalent_protocols::python;
use bivalent_wire::link::fragment::LinkEncoding;
use bivalent_wire::words::{Language, LocalizedError, Phrase, list};
use bivalent_wire::{
    ChecklistItem, FaultBudget, TaskAttempt, TaskChecklist, TaskRestrictions, TaskWorlds,
    VerdictStatus, World, WorldKind,
};
use bivalent_wire::{phrase, say};

const SAME_SETTINGS: Phrase = phrase!("settings unchanged", "设置保持不变");
const SAME_START: Phrase = phrase!("the given interventions are kept", "保留题目已有的干预");
const ONLY_TIMING: Phrase = phrase!("only delays, pauses and reordering", "只推迟、暂停和改变顺序");
const SAME_PROPERTIES: Phrase = phrase!(
    "the never_, always_ and eventually_ functions are unchanged",
    "never_、always_ 和 eventually_ 函数保持不变"
);

/// Lists the conditions of the task with the URL `task`, and whether each holds in the open
/// document.
///
/// This runs no counterexample search, so it never reports a programming task as solved;
/// [`super::attempt`] does.
///
/// # Errors
/// Returns an error if the URL has no task or its task cannot be parsed.
pub fn checklist(
    task: &str,
    opened: &mut Document,
    language: Language,
) -> Result<TaskChecklist, String> {
    let (set, start) = assignment(task, language)?;
    let condition = parse_condition(&set, language)?;
    let link = opened.link(LinkEncoding::Readable);
    if let Some(faults) = set.means.program {
        let mut rules = program_rules(&start, &link, language)?;
        rules.extend(world_rule(set.means.worlds, language));
        rules.push(search_rule(faults, language));

        // The goals are about a whole run, whichever step is open.
        let links = Link::read(&start).ok().zip(Link::read(&link).ok());
        let run = links.and_then(|(start, solution)| program::ordinary_run(&start, &solution));
        let mut ordinary = run.map(Document::Run);
        let judged = ordinary.as_mut().unwrap_or(opened);
        let goals = condition.checklist(&judged.facts(language), judged, language);
        return Ok(TaskChecklist { goals, rules, solved: false, refused: None });
    }

    let facts = opened.facts(language);
    let goals = condition.checklist(&facts, opened, language);
    let begin = LinkInterventions::read(&start, language)?;
    let now = LinkInterventions::read(&link, language)?;
    let rules = run_rules(set.means, &begin, &now, language);
    let run = opened.run(language).ok().map(|run| &*run);
    let TaskAttempt { solved, refused, .. } =
        grade_run(set.means, condition.holds(&facts), &begin, now, run, language);
    Ok(TaskChecklist { goals, rules, solved, refused })
}

fn rule(text: impl Into<String>, is_kept: bool) -> ChecklistItem {
    let status = if is_kept { VerdictStatus::Holds } else { VerdictStatus::Violated };
    ChecklistItem { text: text.into(), status, current: None }
}

/// Returns a rule that only the grader checks.
fn pending_rule(text: String) -> ChecklistItem {
    ChecklistItem { text, status: VerdictStatus::Pending, current: None }
}

fn run_rules(
    means: TaskRestrictions,
    begin: &LinkInterventions,
    now: &LinkInterventions,
    language: Language,
) -> Vec<ChecklistItem> {
    let own = now.added_since(begin);
    let interventions = own.as_deref().unwrap_or(&now.acts);
    let limit = |text: String, count: u32, max: u32| ChecklistItem {
        current: Some(count),
        ..rule(text, count <= max)
    };
    let mut rules = Vec::new();
    if means.only_timing {
        let is_kept = first_beyond_timing(interventions).is_none();
        rules.push(rule(ONLY_TIMING.say(language), is_kept));
    }
    if let Some(max) = means.crashes {
        let text = say!(language, "crashes: at most {max}", "崩溃：至多 {max} 次");
        rules.push(limit(text, count_crashes(interventions), max));
    }
    if let Some(max) = means.acts {
        let text = say!(language, "interventions: at most {max}", "干预：至多 {max} 次");
        rules.push(limit(text, interventions.len() as u32, max));
    }
    let has_same_settings = begin.settings == now.settings;
    // A history has no settings, and all its operations may be edited.
    let is_history = begin.settings == lab::NAME;
    if !begin.acts.is_empty() && !is_history {
        rules.push(rule(SAME_START.say(language), own.is_some() || !has_same_settings));
    }
    if !(means.setup || is_history && has_same_settings) {
        rules.push(rule(SAME_SETTINGS.say(language), has_same_settings));
    }
    rules
}

/// Tells students what the grader changes, if anything.
fn world_rule(worlds: TaskWorlds, language: Language) -> Option<ChecklistItem> {
    let change = |world: World| match world.kind {
        WorldKind::Inputs => Some(say!(language, "other inputs", "其他输入")),
        WorldKind::Down => Some(say!(language, "a process down", "一个进程崩溃")),
        WorldKind::Skew => Some(say!(language, "clocks that disagree", "时钟不一致")),
        WorldKind::Slow => Some(say!(language, "a very slow process", "一个进程极慢")),
        _ => None,
    };
    let mut changes: Vec<_> = worlds.iter().filter_map(change).collect();
    changes.dedup();

    let all = list(language, &changes);
    let text = say!(language, "it also works with {all}", "在这些情况下同样正确：{all}");
    (!changes.is_empty()).then(|| pending_rule(text))
}

fn program_rules(
    start: &str,
    link: &str,
    language: Language,
) -> Result<Vec<ChecklistItem>, String> {
    let read = |link: &str| Link::read(link).map_err(|error| error.explain(language));
    let begin = read(start)?.scenario;
    let mut now = read(link)?.scenario;
    let mut rules = Vec::new();
    if python::is_user_program(&begin) && python::is_user_program(&now) {
        let wanted =
            python::property_sources(begin.settings.text_value(&python::CODE)).unwrap_or_default();
        if !wanted.is_empty() {
            let present = python::property_sources(now.settings.text_value(&python::CODE))
                .unwrap_or_default();
            rules.push(rule(SAME_PROPERTIES.say(language), wanted.is_subset(&present)));
        }
        let is_declared = |(it, _): &(&Parameter, String)| !python::ABOUT.parameters.contains(it);
        for (parameter, value) in begin.settings.all_values().filter(is_declared) {
            let name = parameter.name;
            let is_kept = now.set(name, &value).is_ok();
            let mut values = vec![value, parameter.format(parameter.default)];
            values.dedup();
            let values = list(language, values);
            let text = say!(
                language,
                "the setting {name} is kept (tested with {values})",
                "保留设置项 {name}（取 {values} 测试）"
            );
            rules.push(rule(text, is_kept));
        }
    }
    Ok(rules)
}

fn search_rule(faults: FaultBudget, language: Language) -> ChecklistItem {
    let bounds = faults.describe_limits(language);
    let text =
        say!(language, "a search {bounds} finds no counterexample", "搜索（{bounds}）找不到反例");
    pending_rule(text)
}

#[cfg(test)]
mod tests {
    use super::*;
    use bivalent_wire::link::fragment::pack;
    use bivalent_wire::{Question, QuestionKind, TaskSpec};

    fn listed(condition: &str, means: TaskRestrictions, start: &str, link: &str) -> TaskChecklist {
        let assignment = TaskSpec { condition: condition.to_owned(), means, hint: None };
        let task = Question::new("Do it", QuestionKind::Task(assignment))
            .in_link(start)
            .expect("a valid task");
        let mut opened = Document::open(link).expect("a valid link");
        checklist(&task, &mut opened, Language::English).expect("a valid task")
    }

    fn unmet(checklist: &TaskChecklist) -> Vec<&str> {
        let all = checklist.goals.iter().chain(&checklist.rules);
        all.filter(|it| it.status != VerdictStatus::Holds).map(|it| it.text.as_str()).collect()
    }

    #[test]
    fn unsolved_task_names_each_unmet_condition() {
        let run = "#v1/attempts?n=3&rule=all-but-one&values=odd-one-out";
        let start = format!("{run}&do=1:delay.0-1.1&at=1");
        let solution = format!("{run}&do=1:delay.0-1.1;delay.0-2.300");
        let means = TaskRestrictions {
            only_timing: true,
            crashes: Some(0),
            acts: Some(1),
            ..TaskRestrictions::default()
        };
        let crashed = [
            "crashed processes: exactly 0",
            ONLY_TIMING.en,
            "crashes: at most 0",
            "interventions: at most 1",
        ];
        for (link, expected) in [
            (start.clone(), &["agreement: violated"][..]),
            (format!("{solution}&at=12"), &[]),
            (format!("{solution};12:crash.0&at=12"), &crashed),
            (format!("{run}&do=1:delay.0-2.300&at=9"), &[SAME_START.en]),
            (format!("{}&at=5", run.replace("all-but-one", "own")), &[SAME_SETTINGS.en]),
        ] {
            let checklist = listed("agreement is violated and down = 0", means, &start, &link);
            assert_eq!(unmet(&checklist), expected, "{link}");
            assert_eq!(checklist.solved, expected.is_empty(), "{link}");
        }
    }

    #[test]
    fn program_task_lists_properties_settings_and_search() {
        let source = "wait: setting = 5\n\ndef on_start():\n    pass\n\n\
            def always_fine(processes):\n    return True\n";
        let link = |source: &str| format!("#v1/own?n=3&code={}", pack(source));
        let faults = FaultBudget { timeouts: 1, ..FaultBudget::default() };
        let means = TaskRestrictions { program: Some(faults), ..TaskRestrictions::default() };
        let tried = |edited: &str| listed("down = 0", means, &link(source), &link(edited));
        let search = "a search with at most one timeout finds no counterexample";
        assert_eq!(unmet(&tried(source)), [search]);
        assert_eq!(unmet(&tried(&source.replace("True", "1 < 2"))), [SAME_PROPERTIES.en, search]);
        let setting = "the setting wait is kept (tested with 5)";
        assert_eq!(unmet(&tried(&source.replace(": setting", ""))), [setting, search]);
    }
}
