//! Converts a history file into one that can be drawn: all of it, a prefix, or the conflicting
//! operations. The verdicts always cover the whole file.

use super::drawing::{self, Drawing, ImportedOperation};
use super::excerpt::Excerpt;
use super::{DrawnHistory, HistoryEditor, MAX_OPERATIONS, check};
use crate::{ConsistencyModel, ConsistencyVerdict, Evidence, RecordedHistory, TimeBase};
use bivalent_consistency::ConflictReason;
use bivalent_wire::link::figure::Figure;
use bivalent_wire::words::{Language, Phrase, group_digits, list};
use bivalent_wire::{ConsistencyVerdictView, OrderArrow, VerdictStatus, phrase, say};
use std::collections::{BTreeMap, BTreeSet};
use std::mem::discriminant;
use std::sync::Arc;

/// The maximum number of states searched for a verdict on a whole file, which takes a second or
/// two.
const MAX_STATES: usize = 10_000_000;

/// The number of operations that are drawn of a long history without a conflict. More would not
/// leave room for their labels.
const PREFIX_OPERATIONS: usize = 8;

/// The maximum number of operations in an excerpt that adds the origins of its values to a reason.
const MAX_WITH_SOURCES: usize = 10;

/// The maximum number of drawn operations whose lines a description lists.
const MAX_POSITIONS: usize = 6;

pub const FILE_TITLE: Phrase = phrase!("A history from a file", "来自文件的历史");

/// An imported history with its verdicts, which cover all operations even if few are drawn.
#[derive(Clone, Debug)]
pub struct ImportedHistory {
    record: Arc<RecordedHistory>,
    verdicts: Vec<ConsistencyVerdict>,
    /// The drawn operations, as indices into the file's history. A failed write may follow them.
    drawn: Vec<usize>,
    /// The quoted texts that are drawn with one letter per appended part, and those letters.
    abbreviations: BTreeMap<String, String>,
}

impl ImportedHistory {
    pub fn record(&self) -> &RecordedHistory {
        &self.record
    }

    pub fn record_mut(&mut self) -> &mut RecordedHistory {
        Arc::make_mut(&mut self.record)
    }

    pub fn description(&self, language: Language) -> String {
        let mut sentences = vec![self.describe_size(language)];
        sentences.extend(self.describe_excerpt(language));
        sentences.extend(self.record.remarks_on_file(language));
        sentences.join(language.gap())
    }

    /// True if other initial values may change the first verdict.
    pub fn doubts_initial_values(&self) -> bool {
        matches!(&self.verdicts[0], ConsistencyVerdict::No(it) if self.record.doubts_initial_values(it))
    }

    /// True if all operations that did not fail are drawn.
    fn is_whole(&self) -> bool {
        self.drawn.iter().filter(|index| **index < self.record.len()).count() == self.record.len()
    }

    /// Says how many operations were checked.
    fn describe_size(&self, language: Language) -> String {
        let count = group_digits(self.record.operation_count() as u64);
        match self.record.failed_count {
            0 => say!(
                language,
                "All {count} operations of the file were checked.",
                "文件中的 {count} 个操作都已检查。"
            ),
            failed => {
                let failed = group_digits(failed as u64);
                say!(
                    language,
                    "All {count} operations of the file were checked, not counting {failed} that failed.",
                    "文件中的 {count} 个操作都已检查，另有 {failed} 个失败的操作不计在内。"
                )
            }
        }
    }

    /// Says which operations are drawn, unless all are.
    fn describe_excerpt(&self, language: Language) -> Option<String> {
        let shown = self.drawn.len();
        if self.is_whole() {
            return None;
        }
        if shown == 0 {
            return Some(say!(language, "None are drawn.", "这里没有画出它们。"));
        }
        if !matches!(self.verdicts[0], ConsistencyVerdict::No(_)) {
            return Some(say!(
                language,
                "The first {shown} are drawn.",
                "这里只画出最前面的 {shown} 个。"
            ));
        }

        // In a textbook's notation, a line has all operations of a client.
        let has_positions =
            shown <= MAX_POSITIONS && !matches!(self.record.time_base, TimeBase::Columns);
        let positions = self.drawn.iter().filter_map(|it| self.record.position(*it, language));
        let positions = has_positions.then(|| list(language, positions));
        Some(match positions {
            Some(positions) => {
                say!(language, "The contradiction is at {positions}.", "矛盾出现在{positions}。")
            }
            None => say!(
                language,
                "Those that are drawn show the contradiction.",
                "画出的操作说明了矛盾所在。"
            ),
        })
    }

    /// Returns the verdicts on the whole history, with indices translated to the drawn operations.
    pub fn verdict_views(&self, language: Language) -> Vec<ConsistencyVerdictView> {
        let drawn = Vec::from_iter(self.drawn.iter().map(|index| *index as u32));
        let answers = self.record.strong_models().iter().zip(&self.verdicts);
        let answer = |(model, it): (&ConsistencyModel, _)| {
            let mut answer = self.record.answer_for_drawing(*model, it, language).within(&drawn);
            for (text, letters) in &self.abbreviations {
                let both =
                    say!(language, "{text} (drawn as {letters})", "{text}（图中记作 {letters}）");
                answer.why = answer.why.replacen(text, &both, 1);
            }
            answer
        };
        answers.map(answer).collect()
    }

    /// Returns the verdicts for the weak models, given the [strong ones](Self::verdict_views).
    pub fn weak_verdicts(
        &self,
        strong: &[ConsistencyVerdictView],
        language: Language,
    ) -> Vec<ConsistencyVerdictView> {
        let answers = self.record.weak_verdicts(strong, language).into_iter();
        let without_indices =
            |answer| ConsistencyVerdictView { order: Vec::new(), conflict: Vec::new(), ..answer };
        answers.map(without_indices).collect()
    }

    /// Returns the names of the clients whose operations the editor draws.
    pub fn drawn_client_names(&self) -> Vec<String> {
        self.drawn_clients().into_iter().map(|client| self.record.client_name(client)).collect()
    }

    pub fn drawn_clients(&self) -> BTreeSet<u32> {
        let client = |index: &usize| match self.record.failure_at(*index) {
            Some(failure) => failure.client,
            None => self.record.client_number(*index),
        };
        self.drawn.iter().map(client).collect()
    }

    /// Returns the history with a figure's names for the drawn clients.
    pub fn with_names(&self, figure: &Figure) -> Self {
        let client_titles = client_titles(self.drawn_clients(), figure);
        let record = Arc::new(RecordedHistory { client_titles, ..(*self.record).clone() });
        Self { record, ..self.clone() }
    }

    /// Describes the `nth` of the imported operations that the editor draws.
    pub fn describe_operation(&self, nth: usize, language: Language) -> Option<String> {
        self.drawn.get(nth).map(|index| self.record.describe_drawn(*index, language))
    }

    /// Describes the operations that violate linearizability, or the linearization of a short
    /// history. Empty if the editor draws any part of the history.
    pub fn evidence_descriptions(&self, language: Language) -> Vec<String> {
        let rows = match &self.verdicts[0] {
            _ if !self.drawn.is_empty() => Vec::new(),
            ConsistencyVerdict::Yes { order } => self.record.order_evidence(order, language),
            ConsistencyVerdict::No(conflict) => {
                self.record.evidence(&conflict.operations, language)
            }
            ConsistencyVerdict::Unknown { .. } => Vec::new(),
        };
        let describe = |row: Evidence| {
            let position = row.position(language).unwrap_or_default();
            let Evidence { client, action, key, .. } = row;
            match key.as_str() {
                "" => {
                    say!(language, "{position}: {client} {action}", "{position}：{client} {action}")
                }
                _ => say!(
                    language,
                    "{position}: {client} {action} at {key}",
                    "{position}：{client} {action}（{key}）"
                ),
            }
        };
        rows.into_iter().take(MAX_OPERATIONS).map(describe).collect()
    }
}

/// Pairs the clients, in the order of their rows, with the names that a figure gives them.
pub fn client_titles(
    clients: impl IntoIterator<Item = u32>,
    figure: &Figure,
) -> BTreeMap<u32, String> {
    let title = |(row, client)| Some((client, figure.name(row)?.to_owned()));
    (0..figure.names.len()).zip(clients).filter_map(title).collect()
}

/// Checks a file's history and draws as much as fits: all of it, a prefix of its linearization, or
/// its conflict.
pub fn check_and_draw(record: RecordedHistory) -> HistoryEditor {
    let verdicts = record.strong_verdicts(MAX_STATES);
    let all = drawing::imported_operations(&record);
    let mut parts = parts_to_draw(&record, &all, &verdicts[0]).into_iter();
    let drawn = parts.find_map(|part| Some((Drawing::of(&record, &all, &part)?, part)));
    let (Drawing { mut history, mut figure }, drawn) = drawn.unwrap_or_default();
    history.is_untimed = record.is_untimed;

    let drawn = Vec::from_iter(drawn);
    let pairs = drawn.iter().zip(&history.operations);
    let abbreviations = pairs.filter_map(|(index, it)| all[*index].abbreviation(it)).collect();
    let file = ImportedHistory { record: Arc::new(record), verdicts, drawn, abbreviations };
    history.excerpt = file.as_excerpt(&history);

    // A textbook's history is meant to be edited, so its names belong to the figure, which keeps them.
    if matches!(file.record.time_base, TimeBase::Columns) && history.excerpt.is_none() {
        figure.names = drawing::short_names(file.drawn_client_names());
        return HistoryEditor { figure, ..HistoryEditor::of(history) };
    }

    let names = file.drawn_client_names();
    if (0_u32..).zip(&names).any(|(row, name)| *name != row.to_string()) {
        history.clients = drawing::short_names(names);
    }
    history.is_imported = true;
    HistoryEditor { figure, imported: Some(file), ..HistoryEditor::of(history) }
}

/// Returns the sets of operations that are worth drawing, the best first.
fn parts_to_draw(
    record: &RecordedHistory,
    all: &[ImportedOperation],
    verdict: &ConsistencyVerdict,
) -> Vec<BTreeSet<usize>> {
    if all.is_empty() {
        return Vec::new();
    }

    let whole: BTreeSet<usize> = (0..record.len()).collect();
    match verdict {
        ConsistencyVerdict::No(conflict)
            if let Some((read, failed_write)) = record.aborted_read(conflict) =>
        {
            let reason = BTreeSet::from([read, failed_write]);
            vec![&whole | &reason, reason]
        }
        // A prefix of a linearization is itself linearizable.
        ConsistencyVerdict::Yes { order } => {
            vec![whole, order.iter().copied().take(PREFIX_OPERATIONS).collect()]
        }
        ConsistencyVerdict::No(conflict)
            if let Some(reason) = reason_to_draw(record, all, record.arrows(conflict)) =>
        {
            vec![whole, reason]
        }
        // A conflict is self-explanatory together with the writes of its values.
        ConsistencyVerdict::No(conflict) => {
            let core = || conflict.operations.iter().copied();
            let writes =
                |index: &usize| core().any(|read| all[*index].may_have_written(&all[read]));
            let with_writers = (0..record.len()).filter(writes).chain(core()).collect();
            vec![whole, with_writers, record.with_sources(&conflict.operations), core().collect()]
        }
        ConsistencyVerdict::Unknown { .. } => vec![whole],
    }
}

/// Returns the operations that the arrows use, or `None` if there are no arrows or they cannot be
/// drawn. It adds the origins of their values if a link needs those to show the same reason.
fn reason_to_draw(
    record: &RecordedHistory,
    all: &[ImportedOperation],
    arrows: Vec<OrderArrow>,
) -> Option<BTreeSet<usize>> {
    let reason = ConsistencyVerdictView { arrows, ..ConsistencyVerdictView::default() };
    let cited: BTreeSet<usize> = reason.cited().into_iter().map(|it| it as usize).collect();
    Drawing::of(record, all, &cited)?;

    let with_sources = record.with_all_sources(cited.clone(), MAX_WITH_SOURCES);
    let suffices = |part: &BTreeSet<usize>| {
        let Some(Drawing { history, .. }) = Drawing::of(record, all, part) else { return false };
        let drawn = DrawnHistory { is_untimed: record.is_untimed, ..history }.to_recorded();
        let ConsistencyVerdict::No(conflict) = drawn.linearizable(check::MAX_STATES) else {
            return false;
        };
        is_same_cycle(&reason.arrows, &drawn.arrows(&conflict), &Vec::from_iter(part.clone()))
    };
    Some(if !suffices(&cited) && suffices(&with_sources) { with_sources } else { cited })
}

/// True if a file and the part of it with the operations `drawn` have the same arrows.
fn is_same_cycle(of_file: &[OrderArrow], of_part: &[OrderArrow], drawn: &[usize]) -> bool {
    let is_in_file = |arrow: &OrderArrow| {
        let [from, to] = [arrow.from, arrow.to].map(|it| drawn[it as usize] as u32);
        of_file.iter().any(|it| (it.from, it.to, it.cause) == (from, to, arrow.cause))
    };
    of_file.len() == of_part.len() && of_part.iter().all(is_in_file)
}

impl ImportedHistory {
    /// Compares the file with its drawing, which is all that a link holds. Returns `None` if the
    /// drawing has every operation and every verdict.
    fn as_excerpt(&self, drawing: &DrawnHistory) -> Option<Excerpt> {
        let drawn = drawing.to_recorded();
        let verdicts = drawn.strong_verdicts(check::MAX_STATES);

        // Even a whole drawing can lack something, such as the text that an append returned.
        if self.is_whole() && statuses(&drawn, &verdicts) == statuses(&self.record, &self.verdicts)
        {
            return None;
        }

        let shows_violation = match (&self.verdicts[0], &verdicts[0]) {
            (ConsistencyVerdict::No(of_file), ConsistencyVerdict::No(of_drawing))
                if self.record.aborted_read(of_file).is_some() =>
            {
                drawn.aborted_read(of_drawing).is_some()
            }
            (ConsistencyVerdict::No(of_file), ConsistencyVerdict::No(of_drawing)) => {
                // Without a named reason, only the operations tell two conflicts apart.
                let blamed: Vec<usize> =
                    of_drawing.operations.iter().map(|index| self.drawn[*index]).collect();
                let has_same_reason = discriminant(&of_file.reason)
                    == discriminant(&of_drawing.reason)
                    && (of_file.reason != ConflictReason::NoOrder || blamed == of_file.operations);

                // An arrow of the drawing may be false in the file, which has more writes.
                let arrows = drawn.arrows(of_drawing);
                match arrows.is_empty() {
                    true => has_same_reason,
                    false => is_same_cycle(&self.record.arrows(of_file), &arrows, &self.drawn),
                }
            }
            _ => false,
        };
        Some(Excerpt { total: self.record.operation_count() as u64, shows_violation })
    }
}

/// Returns the status of every model, given the verdicts for the strong ones.
fn statuses(record: &RecordedHistory, verdicts: &[ConsistencyVerdict]) -> Vec<VerdictStatus> {
    let language = Language::English;
    let strong = record.strong_models().iter().zip(verdicts);
    let strong: Vec<_> = strong.map(|(model, it)| record.answer(*model, it, language)).collect();
    let weak = record.weak_verdicts(&strong, language);
    strong.iter().chain(&weak).map(|verdict| verdict.status).collect()
}
