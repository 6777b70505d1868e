//! The record of a switch that has restored a rule, and has replayed the run with it.

use super::Run;
use bivalent_wire::RunDifference;
use bivalent_wire::navigation::rules::Settings;
use bivalent_wire::words::Language;

/// The comparison of a branch with the one from which it has restored a rule.
pub(crate) struct Comparison {
    pub branch: u32,
    /// The settings of the other branch that differ.
    pub settings: Settings,
    pub difference: Option<FirstDifference>,
    pub rule: Option<RestoredRule>,
    /// True if the moves are not the user's.
    pub is_scripted: bool,
}

/// The effect of a rule on a prepared run or a counterexample, in which the user has only restored it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct RestoredRule {
    /// The step at which the rule matters.
    pub difference: u32,
    /// The property that was violated without the rule, and the step at which that was shown.
    pub violation: Option<(&'static str, u32)>,
}

pub(crate) struct FirstDifference {
    pub step: u32,
    /// The event line of the other branch.
    pub english: String,
    pub chinese: String,
}

impl Run {
    fn current_comparison(&self) -> Option<&Comparison> {
        self.comparison.as_ref().filter(|it| it.branch == self.branch_id())
    }

    pub(crate) fn restored_rule(&self) -> Option<RestoredRule> {
        self.current_comparison()?.rule
    }

    /// Returns the result of the switch that has restored a rule, if it has made the current branch.
    pub fn switch_difference(&self, language: Language) -> Option<RunDifference> {
        let comparison = self.current_comparison()?;
        let first = comparison.difference.as_ref();
        let other = first.map(|first| match language {
            Language::English => first.english.clone(),
            Language::Chinese => first.chinese.clone(),
        });
        Some(RunDifference {
            step: first.map(|first| first.step),
            other: other.unwrap_or_default(),
            settings: comparison.settings.clone(),
            is_scripted: comparison.is_scripted,
        })
    }
}
