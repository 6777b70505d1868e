//! Summarizes a run for a user who tries to violate its properties. It uses no browser APIs.

use bivalent_wire::property::{as_noun, is_assumption};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{MessageView, ProcessView, PropertyStatus, RunView, VerdictStatus};
use bivalent_wire::{phrase, say};

/// The properties of the chain from fault to error to failure, most severe first, each with the
/// message shown when it is violated.
const FAILURE_STAGES: [(&str, Phrase); 3] = [
    ("no-failure", phrase!("It became a failure.", "它变成了失效（failure）。")),
    ("no-error", phrase!("It became an error.", "它变成了错误（error）。")),
    ("no-fault", phrase!("That is a fault.", "这是故障（fault）。")),
];

/// The state of a run so far: a property is violated, it has finished, or it is still running.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum RunOutcome<'a> {
    /// A property has been violated or unsatisfiable since this step.
    Violated(&'a PropertyStatus, u32),
    /// No events remain and no property is violated.
    Finished,
    /// Events remain and no property is violated yet.
    Running,
}

impl<'a> RunOutcome<'a> {
    pub fn from_view(view: &'a RunView) -> Self {
        let is = |verdict: VerdictStatus| {
            let mut judged = view.lanes.iter().filter(|lane| !is_assumption(&lane.name));
            judged.find(|lane| lane.verdict == verdict)
        };
        let stage = FAILURE_STAGES.iter().find_map(|(name, _)| {
            let violated = |lane: &&PropertyStatus| {
                lane.name == *name && lane.verdict == VerdictStatus::Violated
            };
            view.lanes.iter().find(violated)
        });
        match stage
            .or_else(|| is(VerdictStatus::Violated))
            .or_else(|| is(VerdictStatus::Impossible))
        {
            Some(lane) => {
                Self::Violated(lane, lane.strip.last().map_or(view.step, |(step, _)| *step))
            }
            None if view.quiescent => Self::Finished,
            None => Self::Running,
        }
    }

    /// Returns a headline and an explanation of how the run turned out, or `None` if there is
    /// nothing to report.
    pub fn describe(self, view: &RunView, language: Language) -> Option<(String, String)> {
        // Credit the user only if they intervened and no injected bug is enabled.
        let is_theirs = view.script.is_changed && view.broken_rules.is_empty();
        match self {
            Self::Violated(lane, _) => {
                let title = as_noun(&lane.name, &lane.title, language);
                let stage = FAILURE_STAGES.iter().find(|(name, _)| lane.name == *name);
                let said = match (lane.verdict, is_theirs) {
                    _ if let Some((_, stage)) = stage => stage.say(language).to_owned(),
                    (VerdictStatus::Impossible, _) => {
                        say!(language, "Now {title} is impossible.", "{title}已无法实现。")
                    }
                    (_, true) => say!(language, "You violated {title}.", "你的操作违反了{title}。"),
                    _ => say!(language, "This run violates {title}.", "这次运行违反了{title}。"),
                };
                let missed = describe_missed_message(view, language).filter(|_| is_theirs);
                let space = if language == Language::English { " " } else { "" };
                let more = missed.map(|missed| format!("{space}{missed}")).unwrap_or_default();
                Some((said, lane.why.clone() + &more))
            }
            // A user who draws a diagram by hand is not trying to violate a property.
            Self::Finished if view.script.is_changed && !view.by_hand => {
                let is_down = |one: &ProcessView| one.status.is_down();
                let has_decided = |one: &ProcessView| one.decided.is_some();
                let is_late =
                    view.processes.iter().any(is_down) && view.processes.iter().all(has_decided);
                let is_broken = |lane: &PropertyStatus| lane.verdict == VerdictStatus::Impossible;
                let said = match is_late {
                    true => say!(
                        language,
                        "Too late: every process had already decided.",
                        "太迟了：所有进程都已做出决定。"
                    ),
                    // Any other impossible property would have made the outcome a violation.
                    false if view.lanes.iter().any(is_broken) => say!(
                        language,
                        "An assumption is broken, but no guarantee was violated.",
                        "有一项前提不再成立，但算法的性质没有被违反。"
                    ),
                    false => say!(
                        language,
                        "No property was violated this time.",
                        "这次没有违反任何性质。"
                    ),
                };
                let open = view.lanes.iter().find(|lane| lane.verdict == VerdictStatus::Pending);
                let lane = open.or(view.lanes.first())?;
                Some((said, lane.why.clone()))
            }
            Self::Finished | Self::Running => None,
        }
    }
}

/// Returns the liveness property that the user's own faults make impossible at the current step.
pub fn blocked_property(view: &RunView) -> Option<&PropertyStatus> {
    let RunOutcome::Violated(property, since) = RunOutcome::from_view(view) else { return None };
    let is_own = view.scenario.is_none() && !view.script.faults.is_empty();
    (is_own && since == view.step && property.verdict == VerdictStatus::Impossible)
        .then_some(property)
}

/// True if the run alone shows that it is a counterexample, which ends at the current step.
pub fn ends_counterexample(view: &RunView) -> bool {
    // A program's counterexample is read in its editor.
    view.program.is_none()
        && (view.script.ends_counterexample(view.step) || blocked_property(view).is_some())
}

/// Returns a text for sharing the run, if the user's actions violated a property.
pub fn violation_share_text(view: &RunView, language: Language) -> Option<String> {
    let is_theirs = view.script.is_changed && view.broken_rules.is_empty();
    match RunOutcome::from_view(view) {
        RunOutcome::Violated(
            PropertyStatus { name, title, why, verdict: VerdictStatus::Violated, .. },
            _,
        ) if is_theirs => {
            let title = as_noun(name, title, language);
            Some(say!(
                language,
                "I found a violation of {title}: {why}",
                "我找到了违反{title}的反例：{why}"
            ))
        }
        _ => None,
    }
}

/// Describes a message that the user holds back from a process that has already decided, if there
/// is one.
fn describe_missed_message(view: &RunView, language: Language) -> Option<String> {
    let has_decided = |id: u32| view.process(id).is_some_and(|one| one.decided.is_some());
    let is_missed = |one: &&MessageView| one.held && one.from != one.to && has_decided(one.to);
    let MessageView { from, to, title, .. } = view.messages.iter().find(is_missed)?;
    let from = view.name(*from);
    let to = view.name(*to);
    Some(say!(
        language,
        "{to} has not received {from}'s {title}: you are holding it back.",
        "{to} 还没有收到 {from} 的“{title}”：这条消息被你挂起了。"
    ))
}

#[cfg(test)]
mod tests {
    use super::*;
    use bivalent_wire::property::{ASSUMPTIONS, SEPARATE_JOINS};
    use bivalent_wire::{ProcessStatus, ScriptView};

    fn test_property(name: &str, verdict: VerdictStatus, since: u32) -> PropertyStatus {
        let (name, why) = (name.to_owned(), format!("why {name}"));
        PropertyStatus {
            title: name.clone(),
            name,
            why,
            verdict,
            strip: vec![(since, verdict)],
            ..PropertyStatus::default()
        }
    }

    fn changed_view(lanes: Vec<PropertyStatus>) -> RunView {
        let script = ScriptView { is_changed: true, ..ScriptView::default() };
        RunView { lanes, quiescent: true, can_undo: true, script, ..RunView::default() }
    }

    #[test]
    fn violation_takes_priority_and_assumptions_are_ignored() {
        let lanes = vec![
            test_property(ASSUMPTIONS, VerdictStatus::Impossible, 1),
            test_property("termination", VerdictStatus::Impossible, 4),
            test_property("agreement", VerdictStatus::Violated, 9),
        ];
        let mut view = changed_view(lanes);
        let said = |view: &RunView| RunOutcome::from_view(view).describe(view, Language::English);
        assert_eq!(RunOutcome::from_view(&view), RunOutcome::Violated(&view.lanes[2], 9));
        assert_eq!(said(&view).map(|said| said.0), Some("You violated agreement.".to_owned()));
        let name = "p1".to_owned();
        let decided = Some(2);
        view.processes = vec![ProcessView { id: 1, name, decided, ..ProcessView::default() }];
        let title = "value".to_owned();
        let held = true;
        view.messages = vec![MessageView { title, held, to: 1, ..MessageView::default() }];
        let why = "why agreement p1 has not received p0's value: you are holding it back.";
        assert_eq!(said(&view).map(|said| said.1), Some(why.to_owned()));
        view.script.is_changed = false;
        assert_eq!(said(&view).map(|said| said.0), Some("This run violates agreement.".to_owned()));
        view.lanes.truncate(1);
        assert_eq!((RunOutcome::from_view(&view), said(&view)), (RunOutcome::Finished, None));
    }

    #[test]
    fn headline_mentions_a_broken_assumption() {
        for name in [ASSUMPTIONS, SEPARATE_JOINS] {
            let view = changed_view(vec![
                test_property("one-leader", VerdictStatus::Holds, 0),
                test_property(name, VerdictStatus::Impossible, 3),
            ]);
            let said = RunOutcome::from_view(&view).describe(&view, Language::English);
            assert!(said.expect("it is over").0.starts_with("An assumption is broken"), "{name}");
        }
    }

    #[test]
    fn run_without_violation_reports_the_pending_property() {
        let lanes = vec![
            test_property("agreement", VerdictStatus::Holds, 0),
            test_property("termination", VerdictStatus::Pending, 0),
        ];
        let view = changed_view(lanes);
        let (said, why) =
            RunOutcome::from_view(&view).describe(&view, Language::English).expect("it is over");
        assert_eq!(said, "No property was violated this time.");
        assert_eq!(why, "why termination");

        let down = ProcessView {
            status: ProcessStatus::Crashed,
            decided: Some(1),
            ..ProcessView::default()
        };
        let view = RunView { processes: vec![down], ..view };
        let (said, _) =
            RunOutcome::from_view(&view).describe(&view, Language::English).expect("it is over");
        assert!(said.starts_with("Too late"), "{said}");
    }
}
