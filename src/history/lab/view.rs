//! The view of a history that the page draws.

use super::excerpt;
use super::gallery::find_built_in;
use super::import::{FILE_TITLE, ImportedHistory, client_titles};
use super::{HistoryEditor, HistoryEditorError};
use crate::RecordedHistory;
use crate::describe::{ASSUMED_QUEUE, UNTIMED};
use bivalent_wire::link::figure::replace_numbered;
use bivalent_wire::link::fragment::{PARTIAL_LINK_WARNING, shareable_link};
use bivalent_wire::link::what_if::WhatIf;
use bivalent_wire::words::{Language, LocalizedError, Phrase, VALUE_MARK, join_chinese};
use bivalent_wire::{
    ConsistencyVerdictView, HistoryValue, HistoryView, OperationView, VerdictStatus,
};
use bivalent_wire::{ObjectType, phrase, say};

pub(super) const CUSTOM_TITLE: Phrase = phrase!("Your own history", "你画的操作历史");
const CUSTOM_ABOUT: Phrase = phrase!(
    "Operations of several clients. Drag them, and see which order explains them.",
    "多个客户端的操作。拖动它们，看看什么顺序能解释它们。"
);

impl HistoryEditor {
    pub fn view(&self, language: Language) -> HistoryView {
        let named = self.current.name.as_deref().and_then(find_built_in);
        let (title, about) =
            named.map_or((CUSTOM_TITLE, CUSTOM_ABOUT), |named| (named.title, named.about));
        let about = match &self.salvage_error {
            None if self.current.is_untimed => UNTIMED.say(language).to_owned(),
            None => about.say(language).to_owned(),
            Some(wrong @ HistoryEditorError::File(_)) => {
                let why = wrong.explain(language);
                say!(
                    language,
                    "Part of this link was ignored: {why}.",
                    "这个链接的一部分被略去：{why}。"
                )
            }
            Some(_) => PARTIAL_LINK_WARNING.say(language).to_owned(),
        };
        let (title, mut about) = match (self.file(), self.current.excerpt) {
            (Some(file), _) => (FILE_TITLE, file.description(language)),
            (None, Some(it)) => (excerpt::TITLE, it.description(language)),
            (None, None) => (title, about),
        };
        if self.assumes_queue && self.current.object() == ObjectType::Queue {
            about = [ASSUMED_QUEUE.say(language), &about].join(language.gap());
        }

        let mut record = self.with_named_values().unwrap_or_else(|| self.current.to_recorded());
        record.client_titles = client_titles(0.., &self.figure);
        let renamed = self
            .file()
            .filter(|_| !self.figure.names.is_empty())
            .map(|file| file.with_names(&self.figure));
        let imported = renamed.as_ref().or(self.file());
        let (properties, weaker) = self.verdicts(&record, imported, language);
        let told = |index| imported.and_then(|it| it.describe_operation(index, language));
        let indices = self.current.recorded_indices();
        let operations =
            self.current.operations.iter().enumerate().map(|(index, operation)| OperationView {
                description: told(index)
                    .unwrap_or_else(|| record.describe_drawn(indices[index] as usize, language)),
                may_return: self.current.linearizable_results(index),
                ..operation.clone()
            });
        let what_if = named.and_then(|it| it.what_if).map(|(question, fork, operations)| WhatIf {
            question: question.say(language).to_owned(),
            fork,
            changes: vec![("ops".to_owned(), operations.to_owned())],
        });
        let mut view = HistoryView {
            title: title.say(language).to_owned(),
            about,
            scenario: self.current.name.clone(),
            link: shareable_link(|form| self.link(form)),
            object: self.current.object(),
            initial: self.current.initial[0].clone(),
            further_initial: self.current.initial[1..].to_vec(),
            initial_text: match self.file() {
                Some(file) => file.record().initial_text(),
                None if self.is_excerpt() => String::new(),
                None => self.current.to_recorded().initial_text(),
            },
            asks_for_initial: self
                .file()
                .is_some_and(|it| self.has_given_initial || it.doubts_initial_values()),
            operations: operations.collect(),
            proposed: self.current.order.clone(),
            clients: imported
                .map_or_else(|| self.current.clients.clone(), ImportedHistory::drawn_client_names),
            is_drawn: !self.is_excerpt() || !self.current.operations.is_empty(),
            is_excerpt: self.is_excerpt(),
            total: self.current.excerpt.map_or(self.current.checked_count(), |excerpt| {
                u32::try_from(excerpt.total).unwrap_or(u32::MAX)
            }),
            listed: imported.map_or_default(|it| it.evidence_descriptions(language)),
            properties,
            weaker,
            can_undo: !self.undo_stack.is_empty(),
            can_redo: !self.redo_stack.is_empty(),
            what_ifs: what_if.into_iter().collect(),
            objects: self.current.objects.clone(),
            is_untimed: self.current.is_untimed,
            ladder: None,
            challenge: None,
        };
        self.name_clients(&mut view, language);
        view
    }

    /// Returns the history with the author's names in place of its values, unless that could change
    /// a verdict.
    fn with_named_values(&self) -> Option<RecordedHistory> {
        if self.figure.values.is_empty() || self.current.operations.iter().any(|it| it.kind.adds())
        {
            return None;
        }
        let mut named = self.current.clone();
        let mut originals = std::collections::BTreeMap::new();
        let values = named.operations.iter_mut().flat_map(|it| [&mut it.value, &mut it.expected]);
        for value in values.chain(&mut named.initial) {
            let original = value.clone();
            if let Some(name) = value.number().and_then(|number| self.figure.value_name(number)) {
                *value = HistoryValue::Text(name.to_owned());
            }
            if *originals.entry(value.to_string()).or_insert(original.clone()) != original {
                return None;
            }
        }
        Some(named.to_recorded())
    }

    /// Gives the clients the names that the figure's author chose.
    fn name_clients(&self, view: &mut HistoryView, language: Language) {
        if self.figure.names.is_empty() {
            return;
        }
        let name = |client| self.figure.name(client).map_or(client.to_string(), str::to_owned);
        view.clients = (0..self.figure.names.len()).map(name).collect();
        let told = view.operations.iter_mut().map(|operation| &mut operation.description);
        let reasons = view.properties.iter_mut().chain(&mut view.weaker).map(|it| &mut it.why);
        if language == Language::Chinese {
            told.chain(reasons).for_each(|text| *text = join_chinese(text));
        }
        // A name can itself be `Client 1`, so all spellings are found before any is replaced.
        let mark = |client| self.figure.name(client).map(|_| format!("{VALUE_MARK}{client}"));
        for spelling in ["client ", "Client ", "客户端 "] {
            replace_numbered(spelling, &mut view.about, &mark);
        }
        self.figure.rename(VALUE_MARK, &mut view.about);
    }

    /// Returns the verdicts for the strong models and the proposed order, and those for the weak
    /// models. For an imported and unedited history they cover the whole file.
    fn verdicts(
        &self,
        record: &RecordedHistory,
        imported: Option<&ImportedHistory>,
        language: Language,
    ) -> (Vec<ConsistencyVerdictView>, Vec<ConsistencyVerdictView>) {
        if let Some(file) = imported {
            let mut strong = file.verdict_views(language);
            let weak = file.weak_verdicts(&strong, language);
            let has_order = !self.current.order.is_empty();
            strong.extend(has_order.then(|| self.current.check_proposed_order(record, language)));
            return (strong, weak);
        }

        let mut strong = self.current.verdicts(record, language);
        let indices = self.current.recorded_indices();
        let weak = record.weak_verdicts(&strong, language);
        let mut weak: Vec<_> = weak.iter().map(|verdict| verdict.within(&indices)).collect();
        if let Some(excerpt) = self.current.excerpt {
            // Without operations, the type of the objects is unknown too.
            if record.is_empty() {
                weak.clear();
            }
            excerpt.restrict(strong.iter_mut().chain(&mut weak), language);
        }
        (strong, weak)
    }

    /// Returns the status of each consistency model by name, for evaluating conditions.
    pub fn statuses(&self) -> Vec<(String, VerdictStatus)> {
        let record = self.current.to_recorded();
        let (strong, weak) = self.verdicts(&record, self.file(), Language::English);
        strong.into_iter().chain(weak).map(|verdict| (verdict.name, verdict.status)).collect()
    }
}
