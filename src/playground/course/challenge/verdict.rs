//! Judges an attempt, finds the step that shows the verdict, and words it.

use super::attempt::Attempt;
use super::{Challenge, ring};
use crate::{Condition, ConditionFacts, Link, Session, open_at_start};
use bivalent_protocols::shared::challenge::{ChallengeSpec, RepairSpec};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{ChallengeVerdict, Outcome, OutcomeKind, VerdictStatus, phrase, say};
use std::ops::RangeInclusive;

/// The number of steps after the moves at which a goal is judged.
const HORIZON: u32 = 200;

/// The fewest steps for which a miss plays, so that the visitor sees the moves take effect.
const MIN_SHOWN_STEPS: u32 = 8;

/// The place of the first marked process in the sentences of a win.
const PROCESS: &str = "{process}";

const NO_MOVE: Phrase = phrase!("You made no move.", "你还没有动手。");
const RAN_ON: Phrase =
    phrase!("Only your own moves count here.", "在这里，只有你亲手走的那几步才算数。");
const GOAL_NOT_MET: Phrase = phrase!("The goal is not met.", "还没有达到目标。");

/// A copy of an attempt's run, in which the verdict is sought.
struct Judge<'a> {
    spec: &'static ChallengeSpec,
    attempt: &'a Attempt,
    goal: Condition,
    run: Box<Session>,
    /// The outcome of the visitor's last move, unless it would take a further request.
    outcome: Option<Outcome>,
    /// The steps from the last move to the one at which the goal is judged.
    steps: RangeInclusive<u32>,
    language: Language,
}

pub(super) fn judge(
    challenge: &Challenge,
    attempt: &Attempt,
    language: Language,
) -> Option<ChallengeVerdict> {
    let script = challenge.script_of(attempt).filter(|_| attempt.is_repaired);
    if attempt.is_repaired && script.is_none() {
        return challenge.first_difference(attempt, language);
    }

    let spec = challenge.spec;
    let goal: Condition = spec.condition.parse().ok()?;
    let last = attempt.last_step(challenge.start.at);

    let link = Link { scenario: attempt.scenario.clone(), checks: Vec::new() };
    let mut run = open_at_start(link).ok()?;
    run.withhold_values();
    run.seek(last);

    // An outcome takes a look ahead, which most challenges with a budget do not need.
    let needs_outcome = goal.tests_outcome() || spec.budget.is_none();
    let outcome =
        if needs_outcome && !attempt.own.is_empty() { run.outcome(language) } else { None };
    let outcome = outcome.filter(|outcome| outcome.assumed.is_none());

    let end = match &outcome {
        _ if challenge.is_stepped() => last,
        Some(outcome) if goal.tests_outcome() => outcome.step.max(last),
        _ => last + run.step(HORIZON),
    };
    let mut judge = Judge { spec, attempt, goal, run, outcome, steps: last..=end, language };

    if let Some(script) = script {
        return judge.scripted_replay(script);
    }

    let facts = judge.facts_at(end);
    if !attempt.own.is_empty() && judge.goal.holds(&facts) {
        return judge.win();
    }

    if spec.guided
        && let Some((_, reason)) = judge.unmet(&facts)
    {
        let headline = judge.say(reason.say(language));
        return Some(plain_verdict(last, headline, String::new()));
    }

    // A stepped attempt is over only when its moves are spent, or the visitor has let the run play.
    let has_moves_left = spec.budget.is_some_and(|budget| attempt.spent < budget);
    if challenge.is_stepped() && has_moves_left {
        let headline = RAN_ON.say(language).to_owned();
        return Some(plain_verdict(last + 1, headline, String::new()));
    }
    Some(judge.miss(&facts))
}

/// Returns a verdict that is neither a win nor a repair.
pub(super) fn plain_verdict(step: u32, headline: String, text: String) -> ChallengeVerdict {
    ChallengeVerdict { step, headline, text, ..ChallengeVerdict::default() }
}

impl Judge<'_> {
    fn facts_at(&mut self, step: u32) -> ConditionFacts {
        self.run.seek(step);
        let shown = self.outcome.as_ref().filter(|outcome| outcome.is_shown_at(step));
        ConditionFacts::of(&mut self.run).with_outcome(shown.map(|outcome| outcome.kind))
    }

    /// Returns the step from `from` on at which a condition comes to hold. It must hold at the end.
    fn first_step(&mut self, condition: &Condition, from: u32) -> u32 {
        let (mut low, mut high) = (from, *self.steps.end());
        while low < high {
            let middle = low.midpoint(high);
            if condition.holds(&self.facts_at(middle)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        high
    }

    fn scripted_replay(&mut self, script: &RepairSpec) -> Option<ChallengeVerdict> {
        let step = match script.stop {
            Some(stop) => self.first_step(&stop.parse().ok()?, *self.steps.start()),
            None => *self.steps.end(),
        };

        let (headline, text) = script.result;
        let word = |text: Phrase| self.say(text.say(self.language));
        Some(ChallengeVerdict {
            is_repaired: true,
            ..plain_verdict(step, word(headline), word(text))
        })
    }

    fn win(&mut self) -> Option<ChallengeVerdict> {
        let stop: Condition = self.spec.stop.unwrap_or(self.spec.condition).parse().ok()?;
        let step = self.first_step(&stop, *self.steps.start());
        self.run.seek(step);

        let ring = ring::select(self.spec.ring, &self.goal, self.attempt, &mut self.run);
        let subject = ring.first().map_or_default(|id| format!("p{id}"));
        let word = |text: Phrase| self.say(&text.say(self.language).replace(PROCESS, &subject));

        let (headline, text) = self.spec.solved;
        Some(ChallengeVerdict {
            is_solved: true,
            callout: self.spec.callout.map_or_default(word),
            ring,
            ..plain_verdict(step, word(headline), word(text))
        })
    }

    /// Words a miss, given the facts at the end. The reason comes first, and then what has happened.
    fn miss(&mut self, facts: &ConditionFacts) -> ChallengeVerdict {
        let mut step = self.shown_step();
        let reason = if self.attempt.own.is_empty() {
            Some(NO_MOVE.say(self.language).to_owned())
        } else if let Some((condition, text)) = self.unmet(facts) {
            step = self.first_step(&condition, step);
            Some(self.say(text.say(self.language)))
        } else {
            self.still_needed(facts)
        };
        self.run.seek(step);

        // An outcome is about one move, so it would mislead about several that were made together.
        let outcome = self.outcome.as_ref().filter(|it| it.step == step && self.attempt.spent == 1);
        let outcome = if self.spec.budget.is_some() { outcome } else { self.outcome.as_ref() };

        match (reason, outcome) {
            (Some(headline), Some(outcome)) => {
                plain_verdict(step, headline, outcome.text(self.language))
            }
            (None, Some(outcome)) => ChallengeVerdict {
                is_failure: matches!(
                    outcome.kind,
                    OutcomeKind::Violated | OutcomeKind::Blocked | OutcomeKind::Partial
                ),
                ..plain_verdict(step, outcome.headline.clone(), outcome.reason.clone())
            },
            (reason, None) => {
                let headline = reason.unwrap_or_else(|| GOAL_NOT_MET.say(self.language).to_owned());
                let ending = self.run.outcomes().ending(self.language).unwrap_or_default();
                plain_verdict(step, headline, ending)
            }
        }
    }

    /// Returns the earliest step at which a miss may stop.
    fn shown_step(&self) -> u32 {
        let (last, end) = (*self.steps.start(), *self.steps.end());
        let step = match &self.outcome {
            Some(outcome) => outcome.step,
            None => self.run.outcomes().ending_step().max(last + MIN_SHOWN_STEPS),
        };
        step.clamp(last, end)
    }

    /// Returns the first of the challenge's own reasons that is true of the run, with its condition.
    fn unmet(&self, facts: &ConditionFacts) -> Option<(Condition, Phrase)> {
        let parse = |(text, reason): &(&str, Phrase)| Some((text.parse().ok()?, *reason));
        let mut reasons = self.spec.unmet.iter().filter_map(parse);
        reasons.find(|(condition, _): &(Condition, _)| condition.holds(facts))
    }

    /// Names a side condition that fails, if the main goal is met.
    fn still_needed(&mut self, facts: &ConditionFacts) -> Option<String> {
        let clauses = self.goal.run_checklist(facts, &mut self.run, self.language);
        let unmet = clauses.iter().position(|clause| clause.status != VerdictStatus::Holds)?;

        let text = &clauses[unmet].text;
        (unmet > 0).then(|| say!(self.language, "Still needed: {text}.", "还需要满足：{text}。"))
    }

    /// Gives the processes in a text their names.
    fn say(&self, text: &str) -> String {
        self.run.with_names(text.to_owned())
    }
}
