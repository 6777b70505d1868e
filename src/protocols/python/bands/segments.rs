//! Divides the band of each process into segments, one for each change.

use super::writing::{Identity, Word, Writer};
use super::{Failure, RecordedState, Recording};
use crate::python::picture::{badge, is_leader};
use bivalent_python::{Storage, Value};
use bivalent_wire::words::verbatim;
use bivalent_wire::{ProcessStatus, TokenChange, TokenForm, say};

/// A segment before colours are assigned.
pub struct Segment {
    pub step: u32,
    pub process: u32,
    pub status: ProcessStatus,
    pub words: Vec<Word>,
    pub is_outlined: bool,
}

/// Returns the segments of all processes, in the order of their steps.
pub fn of_run(run: &Recording, writer: Writer<'_>, failure: Option<Failure>) -> Vec<Segment> {
    let mut bands: Vec<Band<'_>> =
        (0..writer.subject.process_count).map(|_| Band::new(writer)).collect();
    let end = failure.map_or(run.last, |it| it.step);
    let (before, after) = run.states.split_at(run.states.partition_point(|it| it.step <= end));
    before.iter().for_each(|state| bands[state.process as usize].add(state));
    for state in writer.subject.culprits.iter().filter_map(|it| run.state_after(end, *it)) {
        bands[state.process as usize].outline(state, end);
    }
    after.iter().for_each(|state| bands[state.process as usize].add(state));
    let mut all: Vec<Segment> = Vec::new();
    for segment in bands.into_iter().flat_map(|band| band.segments) {
        all.insert(all.partition_point(|it| it.step <= segment.step), segment);
    }
    all
}

/// The band of one process.
struct Band<'a> {
    writer: Writer<'a>,
    segments: Vec<Segment>,
    /// The current words, without their changes.
    words: Vec<Word>,
    status: ProcessStatus,
    /// True once a variable or the badge has had a value that is not blank.
    has_begun: bool,
    first_badge: Option<String>,
}

/// True for `None`, zero, false, an empty collection, and a tuple of such values.
fn is_blank(value: &Value) -> bool {
    match value {
        Value::Tuple(fields) | Value::Record(fields) => fields.iter().all(is_blank),
        _ => !value.is_true(),
    }
}

impl<'a> Band<'a> {
    fn new(writer: Writer<'a>) -> Self {
        Self {
            writer,
            segments: Vec::new(),
            words: Vec::new(),
            status: ProcessStatus::Up,
            has_begun: false,
            first_badge: None,
        }
    }

    /// Starts a segment if the state looks different from the last.
    fn add(&mut self, state: &RecordedState) {
        let RecordedState { step, process, status, .. } = *state;
        let words = self.write(state, false);
        let has_band = !words.is_empty() || !self.words.is_empty();
        if words != self.words || status != self.status && has_band {
            let is_continued = step == 0 || self.status == ProcessStatus::Paused;
            let shown = match is_continued || status == ProcessStatus::Paused {
                true => words.clone(),
                false => with_changes(&self.words, &words),
            };
            self.segments.push(Segment { step, process, status, words: shown, is_outlined: false });
        }
        (self.words, self.status) = (words, status);
    }

    /// Outlines the current segment. A value that was never set appears at `step`.
    fn outline(&mut self, state: &RecordedState, step: u32) {
        let RecordedState { process, status, .. } = *state;
        let is_crown = |word: &Word| word.token.form == TokenForm::Crown;
        let locks = self.locks(state);
        let lacks_values = self.words.iter().all(|word| is_crown(word) || locks.contains(word));
        if status == ProcessStatus::Up && lacks_values {
            let mut words = self.write(state, true);
            let first = self.writer.subject.shown[process as usize].first();
            if let Some(variable) = first.filter(|_| words == locks) {
                let name = self.writer.name(*variable).token.text;
                let text = say!(self.writer.language, "not {name}", "{name} 为假");
                words.push(Word::new(TokenForm::Value, text));
            }
            let has_begun_now = self.segments.last().is_some_and(|it| it.step == step);
            match self.segments.last_mut().filter(|_| has_begun_now || !self.words.is_empty()) {
                Some(segment) => segment.words = words,
                None if words.is_empty() => return,
                None => {
                    self.words.clone_from(&words);
                    let segment = Segment { step, process, status, words, is_outlined: false };
                    self.segments.push(segment);
                }
            }
        }
        if let Some(segment) = self.segments.last_mut() {
            segment.is_outlined = !segment.words.is_empty();
        }
    }

    /// Returns the words for a state. Unless `shows_blanks`, there are none before the band begins.
    fn write(&mut self, state: &RecordedState, shows_blanks: bool) -> Vec<Word> {
        let Writer { subject, language, .. } = self.writer;
        let process = &state.script.inner;
        if state.status == ProcessStatus::Paused {
            return vec![Word::new(TokenForm::Name, say!(language, "paused", "已暂停"))];
        }
        let is_up = !state.status.is_down();
        let crown = (is_up && is_leader(process)).then(|| Word::new(TokenForm::Crown, ""));
        let badge = (is_up && subject.declared.is_empty()).then(|| badge(process, language));
        let words = match badge.flatten() {
            Some(badge) => self.badge(badge, shows_blanks).into_iter().collect(),
            None => self.variables(state, shows_blanks),
        };
        crown.into_iter().chain(words).chain(self.locks(state)).collect()
    }

    fn locks(&self, state: &RecordedState) -> Vec<Word> {
        if state.status.is_down() {
            return Vec::new();
        }
        let variables = self.writer.subject.locks[state.process as usize].iter();
        variables
            .flat_map(|it| self.writer.locks(*it, &state.script.inner.held_locks(*it)))
            .collect()
    }

    fn badge(&mut self, badge: String, shows_blanks: bool) -> Option<Word> {
        let subject = self.writer.subject;
        let number = badge.split(|c: char| !c.is_ascii_digit()).find_map(|it| it.parse().ok());
        let is_blank = number == Some(0) || badge.ends_with("None");
        self.has_begun |= !is_blank || *self.first_badge.get_or_insert(badge.clone()) != badge;
        let mut families = subject.followed.intersection(&subject.travelling);
        let family = families.find(|it| **it != subject.families.processes());
        let identity = family
            .zip(number.filter(|_| !is_blank))
            .map(|(family, number)| Identity::Value(*family, Value::Int(number)));
        let word =
            Word { identity, ..Word::new(TokenForm::Value, verbatim(self.writer.label(&badge))) };
        (self.has_begun || shows_blanks).then_some(word)
    }

    fn variables(&mut self, state: &RecordedState, shows_blanks: bool) -> Vec<Word> {
        let subject = self.writer.subject;
        let process = state.on_disk.as_ref().unwrap_or(&state.script.inner);
        let value = |index: usize| process.variables().get(index).unwrap_or(&state.delivered);
        let is_kept = |index: &usize| {
            let variable = subject.program.variables.get(*index);
            state.on_disk.is_none() || variable.is_some_and(|it| it.storage == Storage::Disk)
        };
        let mut shown: Vec<usize> =
            subject.shown[state.process as usize].iter().copied().filter(is_kept).collect();
        let is_set = |index: &usize| {
            !is_blank(value(*index))
                || *index != subject.delivered() && !process.has_initial_value(*index)
        };
        // The band of a lease also ends with it.
        self.has_begun |= shown.iter().any(|it| is_set(it) && !subject.leases.contains(it));
        if !(shows_blanks || self.has_begun || shown.iter().any(is_set)) {
            return Vec::new();
        }
        if !shows_blanks && shown.iter().any(|it| *value(*it) != Value::None) {
            shown.retain(|it| *value(*it) != Value::None);
        }
        shown.iter().flat_map(|it| self.writer.variable(*it, value(*it))).collect()
    }
}

/// Marks the new words, and keeps the cells that were removed without a replacement.
fn with_changes(old: &[Word], new: &[Word]) -> Vec<Word> {
    let count = |words: &[Word], word: &Word| words.iter().filter(|it| *it == word).count();
    let mut words = new.to_vec();
    for (nth, word) in words.iter_mut().enumerate() {
        if word.token.form != TokenForm::Name && count(&new[..=nth], word) > count(old, word) {
            word.token.change = Some(TokenChange::Added);
        }
    }
    let is_item = |word: &Word| word.token.form == TokenForm::Cell && !word.is_filler;
    for removed in old.iter().filter(|it| is_item(it) && !new.contains(it)) {
        let is_own = |word: &Word| word.token.variable == removed.token.variable;
        let is_added = |word: &Word| word.token.change == Some(TokenChange::Added);
        if words.iter().any(|it| is_own(it) && is_item(it) && is_added(it)) {
            continue;
        }
        words.retain(|it| !(is_own(it) && it.is_filler && it.token.form == TokenForm::Value));
        if let Some(last) = words.iter().rposition(is_own) {
            let mut removed = removed.clone();
            removed.token.change = Some(TokenChange::Removed);
            words.insert(last + 1, removed);
        }
    }
    words
}
