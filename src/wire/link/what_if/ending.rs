//! Compares the endings of two runs or histories.

use crate::link::figure::Figure;
use crate::property::{AGREEMENT, is_assumption};
use crate::words::{Language, join_chinese};
use crate::{HistoryView, PropertyStatus, RunView, StopKind, VerdictStatus, say};
use serde::{Deserialize, Serialize};

/// The length above which the reason for a verdict is shortened.
const MAX_REASON_BYTES: usize = 120;

/// The outcome of a run or history.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Ending {
    /// What the run has achieved, or why it is blocked.
    pub summary: Option<String>,
    /// The title of the last caption of an unchanged built-in scenario, which replaces the summary.
    pub headline: Option<String>,
    /// The guarantees to compare, the most important first.
    pub properties: Vec<PropertyStatus>,
    /// The name of the property that a run reports, if any has failed.
    #[serde(default)]
    pub failed_property: Option<String>,
}

/// One row of a comparison.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ComparedEnding {
    pub text: String,
    /// The verdict on the compared property, and the property's title.
    pub verdict: Option<(VerdictStatus, String)>,
}

impl ComparedEnding {
    /// Limits a property that holds to this run, since no other order of events was tried.
    pub fn limit_to_run(&mut self, is_inconclusive: bool, language: Language) {
        let Some((VerdictStatus::Holds, title)) = &self.verdict else { return };
        self.verdict = Some(match is_inconclusive {
            true => (
                VerdictStatus::Unknown,
                say!(language, "{title}: not violated in this run", "{title}：本次运行中未违反"),
            ),
            false => {
                (VerdictStatus::Holds, say!(language, "{title} in this run", "{title}（本次运行）"))
            }
        });
    }
}

impl Ending {
    pub fn of_run(run: &RunView, figure: &Figure, language: Language) -> Self {
        let is_compared = |it: &&PropertyStatus| !is_assumption(&it.name) && figure.shows(&it.name);
        let guarantees = run.properties.iter().filter(is_compared).cloned();
        let shown = figure.properties.as_ref().unwrap_or(&run.main_properties);
        let outcome = run.outcome.as_ref().filter(|outcome| outcome.is_shown_at(run.step));
        let summary = outcome
            .map(|outcome| outcome.text(language))
            .or_else(|| shown.is_empty().then(|| run.happened.clone()))
            .map(|text| join_chinese(&text));
        let last = run.script.stops.iter().rfind(|stop| stop.kind == StopKind::Caption);
        let last = last.filter(|stop| stop.step <= run.step && !run.script.what_ifs.is_empty());
        let headline = last.map(|stop| stop.title.clone() + &say!(language, ".", "。"));
        let properties = shown_first(guarantees.collect(), shown);
        Self { summary, headline, properties, failed_property: run.failed_property.clone() }
    }

    pub fn of_history(history: &HistoryView, figure: &Figure) -> Self {
        let properties = history.properties.iter().map(|it| PropertyStatus {
            name: it.name.clone(),
            title: it.title.clone(),
            verdict: it.status,
            why: it.why.clone(),
            ..PropertyStatus::default()
        });
        let shown = figure.properties.as_deref().unwrap_or_default();
        Self { properties: shown_first(properties.collect(), shown), ..Self::default() }
    }

    fn property(&self, name: &str) -> Option<&PropertyStatus> {
        self.properties.iter().find(|property| property.name == name)
    }

    /// Compares the endings by one property: preferably one whose verdict differs, and that fails.
    pub fn compare(&self, other: &Self, language: Language) -> [ComparedEnding; 2] {
        let is_violated = |it: &PropertyStatus| it.verdict == VerdictStatus::Violated;
        let pairs = self.properties.iter().filter_map(|it| Some((it, other.property(&it.name)?)));
        let compared = pairs.min_by_key(|(ours, theirs)| {
            let fails = is_violated(ours) || is_violated(theirs);
            let is_reported =
                [self, other].iter().any(|it| it.failed_property.as_ref() == Some(&ours.name));
            let is_stuck = ours.is_shown_as_stuck() || theirs.is_shown_as_stuck();
            (ours.icon() == theirs.icon(), !fails, !is_reported, !is_stuck)
        });
        [self, other].map(|ending| {
            let property = compared.and_then(|(it, _)| ending.property(&it.name));
            let why = property.map(|it| shorten(&it.why));
            // Decisions show a violation of agreement. Any other needs its reason.
            let needs_why = property.is_some_and(|it| is_violated(it) && it.name != AGREEMENT);
            let brief =
                ending.summary.as_deref().map(|it| ending.headline.as_deref().unwrap_or(it));
            ComparedEnding {
                text: brief.filter(|_| !needs_why).or(why).unwrap_or_default().to_owned(),
                verdict: property.map(|it| chip(it, language)),
            }
        })
    }
}

/// Returns a property's icon and title. An icon that is not that of its verdict needs its remark.
fn chip(property: &PropertyStatus, language: Language) -> (VerdictStatus, String) {
    match property.icon() == property.shown_verdict() {
        true => (property.icon(), property.title.clone()),
        false => property.label(language),
    }
}

/// Returns the first sentence of a long text.
fn shorten(text: &str) -> &str {
    let end = text.find(". ").map(|at| at + 1).or(text.find('。').map(|at| at + '。'.len_utf8()));
    &text[..end.filter(|_| text.len() > MAX_REASON_BYTES).unwrap_or(text.len())]
}

fn shown_first(all: Vec<PropertyStatus>, shown: &[String]) -> Vec<PropertyStatus> {
    let (mut first, rest): (Vec<_>, _) = all.into_iter().partition(|it| shown.contains(&it.name));
    first.extend(rest);
    first
}
