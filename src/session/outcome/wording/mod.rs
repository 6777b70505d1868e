//! Words an outcome as a headline and a reason, in the protocol's own terms.

mod achievement;
mod equivocation;
mod proposal;
mod safety;
mod served;
mod summary;
mod waiting;

pub(super) use summary::{takeover, uncapitalized};

use super::analysis::Analysis;
use super::cursor::Cursor;
use crate::{OpenRun, link_of};
use bivalent_engine::run::{Purpose, Quorum};
use bivalent_engine::sim::ProcessSet;
use bivalent_wire::words::{Language, join_chinese, list};
use bivalent_wire::{Outcome, OutcomeKind, say};

const NUMBER_WORDS: [&str; 10] =
    ["none", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];

/// The duration from which seconds are used, in milliseconds.
const MIN_SECONDS_MS: u64 = 2000;

/// The lengths of a look-ahead that are given as times: from a millisecond to ten minutes.
const READABLE_MICROSECONDS: std::ops::Range<u64> = 1000..600_000_000;

struct Sentence {
    headline: String,
    reason: String,
}

pub(super) struct Wording<'a> {
    run: &'a OpenRun,
    analysis: &'a Analysis,
    /// The run at the step that is described.
    now: &'a Cursor,
    purpose: Purpose,
    language: Language,
}

impl<'a> Wording<'a> {
    pub fn new(run: &'a OpenRun, analysis: &'a Analysis, language: Language) -> Self {
        let now = &analysis.shown;
        Self { run, analysis, now, purpose: now.goal.purpose, language }
    }

    /// Returns the outcome, without the names of processes and values.
    pub fn outcome(&self) -> Outcome {
        let Analysis { kind, assumed, .. } = self.analysis;
        let Sentence { headline, reason } = self.sentence();
        let assumption = (!assumed.is_empty()).then(|| match self.purpose {
            Purpose::Lookup => {
                say!(self.language, "This assumes a new lookup.", "这里假设再发起一次查找。")
            }
            _ => say!(self.language, "This assumes a new request.", "这里假设又来了一个请求。"),
        });
        let is_unproved = self.run.is_unproved();
        let doubt = is_unproved.then(|| {
            say!(
                self.language,
                "In Python, this program may behave differently.",
                "这个程序在 Python 中的行为可能不同。"
            )
        });
        let requests: Vec<String> = assumed.iter().map(ToString::to_string).collect();
        Outcome {
            kind: *kind,
            headline: join_chinese(&headline),
            reason: join_chinese(&self.join([Some(reason), assumption, doubt])),
            step: self.analysis.step(),
            remedy: self.remedy(),
            earlier: self.earlier(),
            assumed: (!requests.is_empty()).then(|| requests.join(";")),
            link: link_of(self.now.scenario_here()),
            is_unproved,
            setting: self.setting(),
        }
    }

    /// Describes the step at which the analysis starts: why it is stuck, or else what it has achieved.
    pub fn ending(&self) -> Option<String> {
        let Analysis { start, trial, obstacle, .. } = self.analysis;
        if obstacle.is_some() && trial.last_progress == start.step() {
            let Sentence { headline, reason } = self.sentence();
            return Some(self.join([Some(headline), Some(reason)]));
        }
        Self { now: start, ..*self }.achieved_so_far()
    }

    fn sentence(&self) -> Sentence {
        match self.analysis.kind {
            OutcomeKind::Violated => self.violated(),
            OutcomeKind::Safe => self.safe(),
            OutcomeKind::Stalled => self.stalled(),
            OutcomeKind::Partial => self.partial(),
            OutcomeKind::Blocked => self.blocked(),
            OutcomeKind::TooLate => self.too_late(),
            OutcomeKind::Unchanged => self.unchanged(),
            OutcomeKind::Survived => self.survived(),
        }
    }

    fn join(&self, sentences: impl IntoIterator<Item = Option<String>>) -> String {
        let present = sentences.into_iter().flatten().filter(|text| !text.is_empty());
        present.collect::<Vec<_>>().join(self.language.gap())
    }

    fn full_stop(&self, clause: &str) -> String {
        say!(self.language, "{clause}.", "{clause}。")
    }

    fn names(&self, group: ProcessSet) -> String {
        list(self.language, group.iter())
    }

    /// Writes a count, as a word if English does so.
    fn number(&self, count: u32) -> String {
        let word = NUMBER_WORDS.get(count as usize).filter(|_| self.language == Language::English);
        word.map_or_else(|| count.to_string(), |word| (*word).to_owned())
    }

    /// Writes a duration, rounded down.
    fn duration(&self, microseconds: u64) -> String {
        match microseconds / 1000 {
            ms @ ..MIN_SECONDS_MS => say!(self.language, "{ms} ms", "{ms} 毫秒"),
            ms => {
                let seconds = ms / 1000;
                say!(self.language, "{seconds} s", "{seconds} 秒")
            }
        }
    }

    /// Writes the distance from the action to the end of the look-ahead.
    fn horizon(&self) -> String {
        let (start, end) = (&self.analysis.start, &self.analysis.trial.cursor);
        let (steps, microseconds) = (end.step() - start.step(), end.now().since(start.now()).0);
        // Timeouts that keep doubling give times that mean nothing to a reader.
        match end.engine().is_timed() && READABLE_MICROSECONDS.contains(&microseconds) {
            true => self.duration(microseconds),
            false => say!(self.language, "{steps} steps", "{steps} 步"),
        }
    }

    /// Returns the protocol's word for its quorum.
    fn quorum_word(&self) -> String {
        let is_majority = |Quorum { servers, size }| size == servers.len() / 2 + 1;
        match self.purpose != Purpose::Replies && self.now.goal.quorum.is_some_and(is_majority) {
            true => say!(self.language, "majority", "多数派"),
            false => say!(self.language, "quorum", "法定人数"),
        }
    }
}

/// Returns the form of an English word that agrees with a count.
pub(super) fn agreeing<'a>(count: u32, singular: &'a str, plural: &'a str) -> &'a str {
    if count == 1 { singular } else { plural }
}

fn capitalized(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().into_iter().flat_map(char::to_uppercase).chain(letters).collect()
}
