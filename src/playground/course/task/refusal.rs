//! The reason why a program does not solve its task, with the run that shows it.

use crate::{Condition, Session};
use bivalent_wire::ShownFinding;
use bivalent_wire::property::as_noun;
use bivalent_wire::words::{Language, join_sentences};
use bivalent_wire::{Counterexample, FindingKind, TaskAttempt, VerdictStatus, say};

pub struct Refusal {
    why: String,
    /// `None` if the program breaks a rule of the task, or if no run reaches a goal.
    failure: Option<Box<ShownFinding>>,
    is_by_search: bool,
}

impl From<Refusal> for TaskAttempt {
    fn from(Refusal { why, failure, is_by_search }: Refusal) -> Self {
        Self { refused: Some(why), failure, is_refuted_by_search: is_by_search, ..Self::default() }
    }
}

impl From<String> for Refusal {
    fn from(why: String) -> Self {
        Self { why, failure: None, is_by_search: false }
    }
}

impl Refusal {
    /// Refuses a program because of a counterexample from the current step of `start`.
    pub fn of_finding(start: &Session, finding: &Counterexample, language: Language) -> Self {
        let timing = finding.timing.map_or_default(|it| it.describe(language));
        Self {
            why: join_sentences(&[&finding.description, &finding.why, &timing], language),
            failure: Some(Box::new(start.driver().refine(finding.clone(), language))),
            is_by_search: true,
        }
    }

    /// Refuses a program because of `run` up to its current step, which fails `property`.
    pub fn of_run(run: &Session, property: &str, why: String) -> Self {
        let is_violated = run
            .verdicts(Language::English)
            .iter()
            .any(|(name, verdict)| *name == property && verdict.status == VerdictStatus::Violated);
        let finding = Counterexample {
            headline: why.clone(),
            description: why.clone(),
            steps: run.current_step(),
            last_step: run.current_step(),
            property: property.to_owned(),
            kind: if is_violated { FindingKind::Violation } else { FindingKind::Stall },
            is_liveness: !is_violated,
            is_explained: true,
            ..Counterexample::default()
        };
        let failure = Some(Box::new(ShownFinding { finding, link: run.link().text() }));
        Self { why, failure, is_by_search: false }
    }

    /// Explains an ordinary run that has not met `condition` by its current step. If a property is
    /// `violated`, that is the reason, and the run ends at its violation unless another came earlier.
    pub fn of_ordinary_run(
        run: &mut Session,
        condition: &Condition,
        violated: Option<&str>,
        language: Language,
    ) -> Self {
        if let Some((name, step)) = run.first_property_with_status(VerdictStatus::Violated)
            && violated == Some(name)
        {
            run.seek(step);
        }

        let step = run.current_step();
        let properties = run.view_without_outcome(language).properties;
        let failed = properties.iter().find(|property| match violated {
            Some(name) => property.name == name,
            None => {
                property.verdict != VerdictStatus::Holds
                    && condition.properties().any(|name| name == property.name)
            }
        });
        let Some(failed) = failed else {
            let facts = crate::ConditionFacts::of(run);
            let goals = condition.run_checklist(&facts, run, language);
            let goal = goals.into_iter().find(|goal| goal.status != VerdictStatus::Holds);
            let goal = goal.map_or_default(|goal| goal.text);
            let why = say!(
                language,
                "An ordinary run does not reach the goal “{goal}” by step {step}.",
                "普通的运行到第 {step} 步仍未达到目标“{goal}”。"
            );
            return Self::of_run(run, "", why);
        };

        let title = as_noun(&failed.name, &failed.title, language);
        let headline = match violated {
            Some(_) => {
                say!(language, "An ordinary run violates {title}.", "普通的运行就违反了{title}。")
            }
            None => say!(
                language,
                "An ordinary run does not satisfy {title} by step {step}.",
                "普通的运行到第 {step} 步仍未满足{title}。"
            ),
        };
        Self::of_run(run, &failed.name, join_sentences(&[&headline, &failed.why], language))
    }

    /// Puts the circumstances of the failure before its reason.
    pub fn with_context(mut self, context: impl Fn(String) -> String) -> Self {
        if let Some(shown) = &mut self.failure {
            shown.finding.headline = context(std::mem::take(&mut shown.finding.headline));
        }
        Self { why: context(self.why), ..self }
    }
}
