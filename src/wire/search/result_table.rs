//! The result of a search as a table: a row for each property, and a row for each kind of fault.

use crate::words::{Language, Phrase, list, property_name};
use crate::{
    Counterexample, FaultBudget, Observations, SearchScope, SimulatedRuns, VerdictStatus, phrase,
    say,
};
use serde::{Deserialize, Serialize};

const NO_PROGRESS: Phrase = phrase!("A run made no progress.", "有一次运行没有取得进展。");
const BROKEN_ASSUMPTION: Phrase =
    phrase!("The run breaks an assumption.", "这次运行违反了算法的假设。");

/// The result of a search for one property. The least certain results come first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum PropertyResult {
    NotChecked,
    /// It was checked, but not in every run within the bounds.
    NotProved,
    Refuted,
    /// It holds within the bounds of each exhaustive search, or within those that its note states.
    Holds,
    /// A run reaches the goal of this reachability property.
    Reached,
}

impl PropertyResult {
    pub fn title(self) -> Phrase {
        match self {
            Self::NotChecked => phrase!("not checked", "未检查"),
            Self::NotProved => phrase!("not proved", "未证明"),
            Self::Refuted => phrase!("refuted", "不成立"),
            Self::Holds => phrase!("holds within the bounds", "在范围内成立"),
            Self::Reached => phrase!("reached", "可达"),
        }
    }

    /// Returns the verdict whose mark stands for this result.
    pub fn status(self) -> VerdictStatus {
        match self {
            Self::NotChecked | Self::NotProved => VerdictStatus::Unknown,
            Self::Refuted => VerdictStatus::Violated,
            Self::Holds | Self::Reached => VerdictStatus::Holds,
        }
    }
}

/// The result for one property.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct PropertyRow {
    pub name: String,
    pub title: String,
    pub result: PropertyResult,
    /// The reason or the condition of the result, as sentences. May be empty.
    pub note: String,
}

impl PropertyRow {
    /// False if the search was asked about another property only.
    pub fn is_asked(&self) -> bool {
        self.result != PropertyResult::NotChecked || !self.note.is_empty()
    }

    /// Lists the titles of the rows with this result.
    pub fn titles(rows: &[Self], result: PropertyResult, language: Language) -> String {
        let selected = rows.iter().filter(|row| row.result == result);
        list(language, selected.map(|row| property_name(language, &row.title)))
    }
}

/// The share of the runs within its bounds that a search has visited.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Coverage {
    Exhaustive,
    /// An exhaustive search that ended early.
    Partial,
    Random,
}

impl Coverage {
    pub fn title(self) -> Phrase {
        match self {
            Self::Exhaustive => phrase!("Exhaustive", "穷举"),
            Self::Partial => phrase!("Partial", "未完成"),
            Self::Random => phrase!("Random", "随机"),
        }
    }
}

/// The bounds on one kind of fault.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct FaultRow {
    /// `losses`, or the name of a field of the fault budget.
    pub name: String,
    pub title: String,
    /// The maximum number in a run, for each search of the table; null for any number.
    pub bounds: Vec<Option<u8>>,
    /// True if the fault cannot occur. Displays omit such a row.
    #[serde(default)]
    pub is_impossible: bool,
}

impl FaultRow {
    /// Returns the bounds for display.
    pub fn cells(&self, language: Language) -> impl Iterator<Item = String> {
        self.bounds.iter().map(move |bound| match bound {
            None => say!(language, "any", "不限"),
            Some(0) => "0".to_owned(),
            Some(count) => format!("≤ {count}"),
        })
    }
}

/// The result of a search.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ResultTable {
    pub properties: Vec<PropertyRow>,
    /// The searches whose bounds `faults` lists.
    pub searches: Vec<Coverage>,
    /// The fault budget of each of those searches. 255 marks a fault that has no effect.
    #[serde(default)]
    pub budgets: Vec<FaultBudget>,
    pub faults: Vec<FaultRow>,
    /// What the simulator can do and these searches leave out, as noun phrases.
    pub omissions: Vec<String>,
    /// The handlers of a user's program that no search has run.
    #[serde(default)]
    pub unreached: Vec<String>,
    /// The observations of a user's program. `properties` already accounts for them.
    #[serde(default)]
    pub observed: Observations,
}

impl ResultTable {
    pub const PROPERTY: Phrase = phrase!("Property", "性质");
    pub const RESULT: Phrase = phrase!("Result", "结果");
    pub const FAULT: Phrase = phrase!("Fault", "故障");

    /// Creates the table of `searches`. In their budgets, 255 marks a fault that is unlimited or
    /// cannot occur; `scope` tells which.
    pub fn new(
        scope: &SearchScope,
        properties: Vec<PropertyRow>,
        searches: &[(Coverage, FaultBudget)],
        language: Language,
    ) -> Self {
        if searches.is_empty() {
            return Self { properties, ..Self::default() };
        }

        let row = |name: &str, title: String, bound: &dyn Fn(FaultBudget) -> Option<u8>| FaultRow {
            name: name.to_owned(),
            title,
            bounds: searches.iter().map(|(_, budget)| bound(*budget)).collect(),
            is_impossible: false,
        };
        let counted = |count: fn(FaultBudget) -> u8| {
            move |budget| match count(budget) {
                u8::MAX => scope.max_faults.is_some_and(|max| count(max) < u8::MAX).then_some(0),
                count => Some(count),
            }
        };
        let lies = match scope.max_faults {
            Some(_) => say!(language, "Byzantine processes", "拜占庭节点"),
            None => say!(language, "Byzantine actions", "拜占庭行为"),
        };
        let losses = match scope.loss {
            LossBound::Timeouts => {
                say!(language, "losses, counted as timeouts", "消息丢失（计入超时）")
            }
            _ => say!(language, "lost messages", "消息丢失"),
        };
        let duplicates = say!(language, "duplicated messages", "消息重复");
        let lies = FaultRow {
            is_impossible: searches.iter().all(|(_, budget)| budget.lies == u8::MAX),
            ..row("lies", lies, &|it| Some(if it.lies == u8::MAX { 0 } else { it.lies }))
        };
        let faults = vec![
            row("losses", losses, &|budget| match scope.loss {
                LossBound::None => Some(0),
                LossBound::Timeouts => counted(|it| it.timeouts)(budget),
                LossBound::Any => None,
            }),
            row("crashes", scope.crash_title.clone(), &counted(|it| it.crashes)),
            row("timeouts", say!(language, "timeouts", "超时"), &counted(|it| it.timeouts)),
            row("duplicates", duplicates, &counted(|it| it.duplicates)),
            lies,
        ];

        let omissions = scope.omissions.clone();
        let (searches, budgets) = searches.iter().copied().unzip();
        Self { properties, searches, budgets, faults, omissions, ..Self::default() }
    }

    /// Enters the results of simulated runs, and a counterexample.
    pub fn record(
        &mut self,
        simulated: Option<&SimulatedRuns>,
        finding: Option<&Counterexample>,
        language: Language,
    ) {
        for row in self.properties.iter_mut().filter(|row| row.result != PropertyResult::Refuted) {
            if let Some(found) = finding.filter(|it| it.property == row.name) {
                let is_proof = found.kind.is_proof();
                let notes = [
                    (!is_proof).then_some(NO_PROGRESS),
                    found.broken_assumption.as_ref().map(|_| BROKEN_ASSUMPTION),
                ];
                let notes: Vec<_> = notes.iter().flatten().map(|it| it.say(language)).collect();
                row.result =
                    if is_proof { PropertyResult::Refuted } else { PropertyResult::NotProved };
                row.note = notes.join(language.gap());
                if let Some(title) = &found.property_title {
                    row.title.clone_from(title);
                }
            } else if let Some(runs) = simulated.filter(|it| it.properties.contains(&row.name)) {
                row.result = match (&runs.proof, &runs.stall) {
                    (Some(_), None) => PropertyResult::Holds,
                    (_, None) if runs.runs == 0 => PropertyResult::NotChecked,
                    _ => PropertyResult::NotProved,
                };
                row.note = runs.describe(language);
            }
        }
    }

    /// Returns the rows of the properties that the search was asked about.
    pub fn asked_properties(&self) -> impl Iterator<Item = &PropertyRow> {
        self.properties.iter().filter(|row| row.is_asked())
    }

    /// Returns the index and the budget of the first search of a kind, which is the most telling.
    pub fn first_search(&self, coverage: Coverage) -> Option<(usize, FaultBudget)> {
        let index = self.searches.iter().position(|search| *search == coverage)?;
        Some((index, *self.budgets.get(index)?))
    }

    /// Returns the rows of the faults that can occur.
    pub fn possible_faults(&self) -> impl Iterator<Item = &FaultRow> {
        self.faults.iter().filter(|row| !row.is_impossible)
    }

    /// True if some property has this result.
    pub fn has(&self, result: PropertyResult) -> bool {
        self.properties.iter().any(|row| row.result == result)
    }

    /// Lists the omissions in a sentence; empty if there are none.
    pub fn describe_omissions(&self, language: Language) -> String {
        match self.omissions.join(phrase!("; ", "；").say(language)) {
            all if all.is_empty() => all,
            all => say!(language, "Not searched: {all}.", "未搜索：{all}。"),
        }
    }
}

/// The messages that a search may lose.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum LossBound {
    None,
    /// Each loss of the messages in transit counts as a timeout.
    Timeouts,
    #[default]
    Any,
}
