//! The observations that a search makes of a program under one choice of settings.

use crate::compact::CompactSort;
use crate::property::NO_ERRORS;
use crate::words::{Language, Phrase, join_sentences, one_of};
use crate::{DiagnosticView, PropertyResult, PropertyRow, phrase, say};
use serde::{Deserialize, Serialize};

const HAS_WARNING: Phrase = phrase!(
    "The program may not do what it seems to. Fix its warnings first.",
    "程序的实际行为可能与本意不符。请先消除警告。"
);

const STILL_CLOCKS: Phrase = phrase!(
    "The program reads its clock, and clocks stand still in a search.",
    "程序读取了时钟，而搜索过程中时钟是静止的。"
);

/// The start of the name of an unreached assertion's row. No property of a program has a hyphen.
const ASSERTION_PREFIX: &str = "assertion-";

/// The observations from a search's runs. A built-in protocol has none.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Observations {
    /// The line of the compiler's first warning that withholds the tick.
    pub compiler_warning_line: Option<u32>,
    /// The warnings that only running the program has shown, in source order.
    pub warnings: Vec<RunWarning>,
    /// The assertions that no run has evaluated.
    pub unreached_assertions: Vec<UnreachedAssertion>,
    /// True if the program has other assertions. An `assert False` need not be evaluated.
    pub has_checked_assertion: bool,
    /// The titles of all assertions, in source order.
    #[serde(default)]
    pub assertion_titles: Vec<String>,
    /// The indexes of the variables that a run has changed, in ascending order.
    pub changed_variables: Vec<u32>,
    /// A line at which the handler of a call can wait forever, even without faults.
    pub unanswered_call_line: Option<u32>,
    /// True if a run has called `now()`.
    #[serde(default)]
    pub has_read_clock: bool,
}

/// A warning that a step of a program has met.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct RunWarning {
    pub line: u32,
    /// The number that stands for its text in links.
    pub kind: u32,
    pub text: String,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct UnreachedAssertion {
    pub line: u32,
    pub title: String,
}

impl RunWarning {
    pub fn view(&self) -> DiagnosticView {
        DiagnosticView { line: self.line, column: 1, text: self.text.clone() }
    }

    /// Returns the text with its line.
    pub fn describe(&self, language: Language) -> String {
        let Self { line, text, .. } = self;
        say!(language, "Line {line}: {text}", "第 {line} 行：{text}")
    }
}

impl PropertyRow {
    /// True for the row of an assertion that no run has reached.
    pub fn is_unreached_assertion(&self) -> bool {
        self.name.starts_with(ASSERTION_PREFIX)
    }
}

impl Observations {
    /// Returns the line of a warning that withholds the tick.
    pub fn warning_line(&self) -> Option<u32> {
        self.compiler_warning_line.or(self.warnings.first().map(|warning| warning.line))
    }

    /// Adds the observations of another search of the same program. The order of the two does not
    /// matter.
    pub fn merge(mut self, other: Self) -> Self {
        self.warnings.extend(other.warnings);
        self.warnings.compact_sort_by_key(|warning| (warning.line, warning.kind));
        self.warnings.dedup();

        self.changed_variables.extend(other.changed_variables);
        self.changed_variables.compact_sort_by_key(|index| *index);
        self.changed_variables.dedup();

        self.unreached_assertions.retain(|it| other.unreached_assertions.contains(it));
        self.has_checked_assertion |= other.has_checked_assertion;
        self.has_read_clock |= other.has_read_clock;
        self.unanswered_call_line =
            self.unanswered_call_line.into_iter().chain(other.unanswered_call_line).min();
        self
    }

    /// Returns the distinct titles of the assertions that were checked.
    fn checked_titles(&self) -> Vec<&String> {
        let mut checked = Vec::new();
        for title in &self.assertion_titles {
            let is_unreached = self.unreached_assertions.iter().any(|it| it.title == *title);
            if !is_unreached && !checked.contains(&title) {
                checked.push(title);
            }
        }
        checked
    }

    /// Corrects the results of a search by what it has observed. A warning or a reading of the
    /// clock leaves nothing proved, and an assertion that no run reaches gets a row of its own.
    pub fn qualify(&self, rows: &mut Vec<PropertyRow>, language: Language) {
        if self.has_read_clock {
            let needs_all_runs = |row: &&mut PropertyRow| {
                matches!(row.result, PropertyResult::Holds | PropertyResult::NotProved)
            };
            for row in rows.iter_mut().filter(needs_all_runs) {
                row.result = PropertyResult::NotProved;
                STILL_CLOCKS.say(language).clone_into(&mut row.note);
            }
        }

        let is_passed = |row: &&mut PropertyRow| {
            matches!(row.result, PropertyResult::Holds | PropertyResult::Reached)
        };
        if self.warning_line().is_some() {
            let detail = self.warnings.first().map_or_default(|it| it.describe(language));
            for row in rows.iter_mut().filter(is_passed) {
                row.result = PropertyResult::NotProved;
                row.note = join_sentences(&[HAS_WARNING.say(language), &detail], language);
            }
        }

        let of_errors = rows.iter_mut().filter(is_passed).find(|row| row.name == NO_ERRORS);
        let Some(of_errors) = of_errors else { return };
        // This row otherwise has the title of all assertions.
        if !self.has_checked_assertion {
            of_errors.title = say!(language, "“no errors”", "“程序无错误”");
        } else if !self.unreached_assertions.is_empty() {
            of_errors.title = one_of(language, self.checked_titles());
        }
        for UnreachedAssertion { line, title } in &self.unreached_assertions {
            if rows.iter().any(|row| row.is_unreached_assertion() && row.title == *title) {
                continue;
            }
            rows.push(PropertyRow {
                name: format!("{ASSERTION_PREFIX}{line}"),
                title: title.clone(),
                result: PropertyResult::NotChecked,
                note: crate::property::describe_unreached_assertion(*line, language),
            });
        }
    }
}
