//! Summarizes how a run or history ends, and compares two endings.

use crate::figure::Figure;
use crate::identifiers::LookupStatus;
use crate::property::{AGREEMENT, is_assumption};
use crate::words::{Language, join_chinese, list};
use crate::{HistoryView, PropertyStatus, RunView, StopKind, VerdictStatus, say};
use serde::{Deserialize, Serialize};

/// The maximum number of processes that a summary names for one value.
const MAX_NAMED: usize = 3;
/// The length above which the reason for a verdict is shortened.
const MAX_REASON_BYTES: usize = 120;

/// The outcome of a run or history.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Ending {
    /// The decisions, the route of a lookup or the committed entries, if there are any.
    pub summary: Option<String>,
    /// The title of the last caption of an unchanged built-in scenario, which replaces the summary.
    pub headline: Option<String>,
    /// The guarantees to compare, the most important first.
    pub properties: Vec<PropertyStatus>,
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
        let guarantees = run
            .lanes
            .iter()
            .filter(|it| !is_assumption(&it.name) && figure.shows(&it.name))
            .cloned();
        let shown = figure.properties.as_ref().unwrap_or(&run.main_properties);
        let summary = route(run, language)
            .or_else(|| log(run, language))
            .or_else(|| decisions(run, language))
            .or_else(|| shown.is_empty().then(|| run.happened.clone()))
            .map(|text| join_chinese(&text));
        let last = run.script.stops.iter().rfind(|stop| stop.kind == StopKind::Caption);
        let last = last.filter(|stop| stop.step <= run.step && !run.script.what_ifs.is_empty());
        let headline = last.map(|stop| stop.title.clone() + &say!(language, ".", "。"));
        Self { summary, headline, properties: shown_first(guarantees.collect(), shown) }
    }

    pub fn of_history(history: &HistoryView, figure: &Figure) -> Self {
        let properties = history.lanes.iter().map(|it| PropertyStatus {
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
    pub fn compare(&self, other: &Self) -> [ComparedEnding; 2] {
        let is_violated = |it: &PropertyStatus| it.verdict == VerdictStatus::Violated;
        let pairs = self.properties.iter().filter_map(|it| Some((it, other.property(&it.name)?)));
        let compared = pairs.min_by_key(|(ours, theirs)| {
            (ours.verdict == theirs.verdict, !is_violated(ours) && !is_violated(theirs))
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
                verdict: property.map(|it| (it.verdict, it.title.clone())),
            }
        })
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

fn decisions(run: &RunView, language: Language) -> Option<String> {
    let mut values = Vec::new();
    for value in run.processes.iter().filter_map(|process| process.decided) {
        values.extend((!values.contains(&value)).then_some(value));
    }
    let sentence = |value: &u32| {
        let deciders = run.processes.iter().filter(|it| it.decided == Some(*value));
        let count = deciders.clone().count();
        let names = list(language, deciders.map(|process| &process.name));
        let value = run.values.get(*value as usize).cloned().unwrap_or_else(|| value.to_string());
        match count {
            1 => say!(language, "{names} decides {value}.", "{names} 决定了 {value}。"),
            2..=MAX_NAMED => {
                say!(language, "{names} decide {value}.", "{names} 都决定了 {value}。")
            }
            _ => say!(
                language,
                "{count} processes decide {value}.",
                "{count} 个进程决定了 {value}。"
            ),
        }
    };
    let sentences: Vec<String> = values.iter().map(sentence).collect();
    (!sentences.is_empty()).then(|| sentences.join(language.gap()))
}

fn route(run: &RunView, language: Language) -> Option<String> {
    let lookup = run.overlay.as_ref()?.lookup.as_ref()?;
    let owner = run.name(lookup.owner.filter(|_| lookup.status == LookupStatus::Correct)?);
    let asked = list(language, lookup.hops.iter().map(|(_, to)| run.name(*to)));
    (!lookup.hops.is_empty()).then(|| {
        say!(
            language,
            "The lookup visits {asked}, and finds {owner}.",
            "查找经过 {asked}，找到了 {owner}。"
        )
    })
}

fn log(run: &RunView, language: Language) -> Option<String> {
    let count = run.ledger.as_ref()?.holders.iter().map(|it| it.commit_index).max()?;
    let committed = say!(language, "Committed entries: {count}.", "已提交 {count} 个条目。");
    Some(match run.leader().map(|leader| &leader.name) {
        Some(name) => say!(language, "{name} leads. {committed}", "{name} 是领导者。{committed}"),
        None => committed,
    })
}
