//! Grades a run against a challenge, and words the result.

use super::{Challenge, Judged};
use crate::course::task::{LinkInterventions, grade_run};
use crate::{Condition, ConditionFacts, Link, Session, open_at_link_step};
use bivalent_protocols::shared::challenge::ChallengeSpec;
use bivalent_wire::words::Language;
use bivalent_wire::{ChallengeVerdict, Outcome, OutcomeKind, TaskAttempt, VerdictStatus, say};

/// A copy of a run at the step where it is judged.
struct Attempt {
    run: Box<Session>,
    facts: ConditionFacts,
    start: LinkInterventions,
    language: Language,
}

pub(super) fn judge(challenge: &Challenge, judged: &Judged) -> Option<ChallengeVerdict> {
    let (spec, language) = (challenge.spec(), judged.language);
    let mut run = open_at_link_step(Link::read(&judged.link).ok()?).ok()?;
    let facts =
        ConditionFacts::of(&mut run).with_outcome(judged.outcome.as_ref().map(|it| it.kind));
    let start = LinkInterventions::of_scenario(challenge.start.clone());
    let mut attempt = Attempt { run, facts, start, language };

    let mut also_solved = Vec::new();
    for (index, other) in challenge.all.iter().enumerate() {
        let is_sibling = index != challenge.index && other.start == spec.start;
        if is_sibling && attempt.grade(other)?.solved {
            also_solved.push(index as u32);
        }
    }

    let grade = attempt.grade(spec)?;
    let verdict = match (grade.solved, &judged.outcome) {
        (true, _) => attempt.win(spec)?,
        (false, Some(outcome)) => attempt.miss(spec, outcome, grade.refused),
        // The game has its own sentence.
        (false, None) => ChallengeVerdict { step: attempt.run.at(), ..ChallengeVerdict::default() },
    };
    Some(ChallengeVerdict { also_solved, ..verdict })
}

impl Attempt {
    fn grade(&self, spec: &ChallengeSpec) -> Option<TaskAttempt> {
        let result = spec.condition.parse::<Condition>().ok()?.judge(&self.facts);
        let now = LinkInterventions::of_scenario(self.run.link().scenario);
        Some(grade_run(spec.allowed, result, &self.start, now, Some(&self.run), self.language))
    }

    fn win(&mut self, spec: &ChallengeSpec) -> Option<ChallengeVerdict> {
        let (headline, text) = spec.solved;
        Some(ChallengeVerdict {
            step: self.winning_step(&spec.condition.parse().ok()?),
            is_solved: true,
            headline: headline.say(self.language).to_owned(),
            text: text.say(self.language).to_owned(),
            ..ChallengeVerdict::default()
        })
    }

    /// Returns the step at which the goal's property fails, if the whole goal holds there. The
    /// outcome may come later, with the failure of another property.
    fn winning_step(&mut self, goal: &Condition) -> u32 {
        let end = self.run.at();
        let properties = self.run.view_without_outcome(self.language).lanes;
        let sought = properties.iter().filter(|it| goal.properties().any(|name| name == it.name));
        let changes = sought.filter_map(|property| property.strip.last());
        let violations = changes.filter(|(_, verdict)| *verdict == VerdictStatus::Violated);
        let Some(step) = violations.map(|(step, _)| *step).max().filter(|step| *step < end) else {
            return end;
        };

        self.run.seek(step);
        let facts = ConditionFacts::of(&mut self.run).with_outcome(None);
        if goal.holds(&facts) { step } else { end }
    }

    /// Words a miss. Its reason comes first, and then what has happened instead.
    fn miss(
        &mut self,
        spec: &ChallengeSpec,
        outcome: &Outcome,
        refusal: Option<String>,
    ) -> ChallengeVerdict {
        let step = outcome.step;
        let reason = self.unmet(spec).or(refusal).or_else(|| self.still_needed(spec));
        let has_failed = matches!(
            outcome.kind,
            OutcomeKind::Violated | OutcomeKind::Blocked | OutcomeKind::Partial
        );
        let (headline, text, is_failure) = match reason {
            Some(reason) => (reason, outcome.text(self.language), false),
            None => (outcome.headline.clone(), outcome.reason.clone(), has_failed),
        };
        ChallengeVerdict { step, headline, text, is_failure, ..ChallengeVerdict::default() }
    }

    /// Returns the first of the challenge's own reasons that is true of the run.
    fn unmet(&self, spec: &ChallengeSpec) -> Option<String> {
        let holds = |text: &str| text.parse::<Condition>().is_ok_and(|it| it.holds(&self.facts));
        let (_, text) = spec.unmet.iter().find(|(condition, _)| holds(condition))?;
        Some(text.say(self.language).to_owned())
    }

    /// Names a side condition that fails, if the main goal is met.
    fn still_needed(&mut self, spec: &ChallengeSpec) -> Option<String> {
        let goal: Condition = spec.condition.parse().ok()?;
        let clauses = goal.run_checklist(&self.facts, &mut self.run, self.language);
        let unmet = clauses.iter().position(|clause| clause.status != VerdictStatus::Holds)?;

        let text = &clauses[unmet].text;
        (unmet > 0).then(|| say!(self.language, "Still needed: {text}.", "还需要满足：{text}。"))
    }
}
