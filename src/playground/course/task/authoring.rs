//! Proposes tasks that a teacher can set from the open document. That document solves each of them,
//! so every task is known to be solvable.

use super::goals::candidate_goals;
use super::interventions::{LinkInterventions, count_crashes, first_beyond_timing};
use crate::{Condition, ConditionFacts, Document, Link};
use bivalent_engine::run::Scenario;
use bivalent_history::lab;
use bivalent_overlay::open::OverlayLink;
use bivalent_wire::link::fragment::{LinkEncoding, LinkFragment, write};
use bivalent_wire::say;
use bivalent_wire::words::{Language, LocalizedError};
use bivalent_wire::{GoalCandidate, TaskSuggestions};

/// The maximum number of starting points offered for a task.
const MAX_STARTING_POINTS: usize = 20;
/// The number of steps run without user actions, to see which goals are met without the student's
/// help.
const IDLE_STEPS: u32 = 500;
/// The largest overlay network, in nodes, that is rebuilt to check which goals already hold at a
/// task's start.
const MAX_NODES: u32 = 20_000;

/// Returns the goals that a task can set if it starts after `from` steps of the open run, or after
/// `from` user actions in an overlay network or operation history.
///
/// # Errors
/// Returns an error if the document's own URL cannot be parsed.
pub fn propose_tasks(
    opened: &mut Document,
    from: Option<u32>,
    language: Language,
) -> Result<TaskSuggestions, String> {
    let link = opened.link(LinkEncoding::Readable);
    let interventions = LinkInterventions::read(&link, language)?;
    let has_steps = matches!(opened, Document::Run(_));
    let before = |(index, (step, _)): (usize, &(u32, String))| {
        if has_steps { step.saturating_sub(1) } else { index as u32 }
    };
    let starting_points: Vec<u32> = interventions.acts.iter().enumerate().map(before).collect();
    let from = from.or_else(|| starting_points.first().copied()).unwrap_or(0);
    let start = starting_link(&link, from).map_err(|error| error.explain(language))?;
    let own = LinkInterventions::from_link(&start)
        .ok()
        .and_then(|start| interventions.added_since(&start))
        .unwrap_or_default();
    let mut begins = vec![(0, say!(language, "at the beginning", "从头开始"))];
    for (from, (step, act)) in
        starting_points.into_iter().zip(&interventions.acts).filter(|(from, _)| *from > 0)
    {
        let text = match opened {
            Document::Run(run) => {
                run.events(*step, step + 1, language).events.pop().map(|it| it.text)
            }
            _ => None,
        };
        let act = text.as_ref().unwrap_or(act);
        begins.push((from, say!(language, "before step {step}: {act}", "第 {step} 步之前：{act}")));
    }
    if begins.len() > MAX_STARTING_POINTS {
        begins.drain(1..begins.len() - MAX_STARTING_POINTS + 1);
    }
    let now = opened.facts(language);
    let at = if let Document::Run(run) = opened { run.current_step() } else { 0 };
    let [first, then, end] = facts_without_interventions(&start, at, language);
    let holds = |condition: &Condition, facts: &Option<ConditionFacts>| {
        facts.as_ref().is_some_and(|facts| condition.holds(facts))
    };
    let aim = |(condition, title): (String, String)| {
        let condition = now.substitute_clock(condition);
        let read = condition.parse::<Condition>().ok().filter(|read| read.holds(&now))?;
        let at_start = holds(&read, &first);
        let by_itself = at_start || holds(&read, &then) || holds(&read, &end);
        Some(GoalCandidate { condition, title, at_start, by_itself })
    };
    Ok(TaskSuggestions {
        aims: candidate_goals(opened, language).into_iter().filter_map(aim).collect(),
        start,
        from,
        begins,
        acts: own.len() as u32,
        crashes: count_crashes(&own),
        only_timing: has_steps && first_beyond_timing(&own).is_none(),
    })
}

/// Returns the scenario URL `link` truncated to its first `from` steps or user actions.
fn starting_link(link: &str, from: u32) -> Result<String, crate::OpenError> {
    let fragment = LinkFragment::read(link).map_err(crate::LinkError::from)?;
    if fragment.name() == lab::NAME {
        let operations = fragment.fields().find(|(key, _)| *key == "ops").map_or("", |(_, it)| it);
        let kept: Vec<&str> = operations.split(';').take(from as usize).collect();
        return Ok(write(LinkEncoding::Readable, lab::NAME, &[format!("ops={}", kept.join(";"))]));
    }
    if let Ok(mut link) = OverlayLink::of_fragment(&fragment) {
        link.actions.truncate(from as usize);
        return Ok(link.write());
    }
    let Link { scenario, .. } = Link::of_fragment(&fragment)?;
    let interventions =
        scenario.interventions.iter().filter(|act| act.step <= from).cloned().collect();
    let mut scenario = Scenario { interventions, at: from, ..scenario };
    scenario.keep_words_until(from);
    Ok(Link { scenario, checks: Vec::new() }.write())
}

/// Returns snapshots at the task's start and, for a run without further user actions, at step `at`
/// and `IDLE_STEPS` steps later.
fn facts_without_interventions(
    start: &str,
    at: u32,
    language: Language,
) -> [Option<ConditionFacts>; 3] {
    let is_large = OverlayLink::read(start).is_ok_and(|link| link.nodes() > MAX_NODES);
    let opened = if is_large { None } else { Document::open(start).ok() };
    match opened {
        None => [None, None, None],
        Some(Document::Run(mut run)) => {
            let first = ConditionFacts::of(&mut run);
            run.seek(at.max(run.current_step()));
            let then = ConditionFacts::of(&mut run);
            run.seek(run.current_step() + IDLE_STEPS);
            [Some(first), Some(then), Some(ConditionFacts::of(&mut run))]
        }
        Some(mut other) => {
            other.run_until_idle();
            [Some(other.facts(language)), None, None]
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn posed(link: &str, from: Option<u32>) -> TaskSuggestions {
        let mut opened = Document::open(link).expect("the link is good");
        propose_tasks(&mut opened, from, Language::English).expect("it can be posed")
    }

    fn aim<'a>(posed: &'a TaskSuggestions, condition: &str) -> &'a GoalCandidate {
        let found = posed.aims.iter().find(|aim| aim.condition == condition);
        found.unwrap_or_else(|| panic!("no {condition} in {posed:?}"))
    }

    #[test]
    fn offered_goals_are_those_the_run_has_reached() {
        let solution =
            "#v1/attempts?n=3&rule=all-but-one&values=odd-one-out&do=1:delay.0-2.300&at=9";
        let posed = posed(solution, None);
        assert_eq!(posed.start, "#v1/attempts?n=3&rule=all-but-one&values=odd-one-out");
        assert_eq!((posed.acts, posed.crashes, posed.only_timing), (1, 0, true));
        let broken = aim(&posed, "agreement is violated");
        assert!(!broken.at_start && !broken.by_itself);
        let up = aim(&posed, "down = 0");
        assert!(up.at_start && up.by_itself);
        assert!(aim(&posed, "decided >= 3").by_itself, "they decide without anybody's help");
        for never in ["termination is violated", "agreement is holds"] {
            assert!(posed.aims.iter().all(|aim| aim.condition != never), "{never} is on offer");
        }
    }

    #[test]
    fn task_can_start_in_the_middle_of_a_run() {
        let solution =
            "#v1/paxos?n=3&proposers=1&learn=off&do=1:split.2;12:crash.1;recover.1.nothing&at=14";
        let posed = posed(solution, Some(11));
        assert_eq!(posed.start, "#v1/paxos?n=3&proposers=1&learn=off&do=split.2&at=11");
        assert_eq!((posed.acts, posed.crashes, posed.begins.len()), (2, 1, 3));
    }

    #[test]
    fn tasks_can_be_proposed_for_histories_and_overlays() {
        let history = posed("#v1/history?ops=0.w1.0-10;1.r0.15-25", Some(1));
        assert_eq!((history.start.as_str(), history.acts), ("#v1/history?ops=0.w1.0-10", 1));
        assert!(!aim(&history, "linearizable is violated").at_start);
        let ring = posed("#v1/pastry?l=8&do=kill.30.4;lookups.2000", None);
        assert_eq!((ring.start.as_str(), ring.acts), ("#v1/pastry?l=8", 2));
        assert!(!aim(&ring, "owner is violated").at_start);
        let small = posed("#v1/chord?ids=8,24&do=1:crash.1&at=1", None);
        assert!(!aim(&small, "p0 is up and p1 is crashed").at_start);
        assert!(small.aims.iter().all(|aim| !aim.condition.contains("decided")));
    }
}
