//! Writes values as the tokens of bands and arrows.

use super::rows::{Field, fields};
use super::subject::Subject;
use crate::python::picture::label_of;
use crate::python::truncated;
use bivalent_python::{Family, FamilyPart, HeldLock, Value};
use bivalent_wire::compact::CompactSort;
use bivalent_wire::words::{Language, VALUE_MARK, verbatim};
use bivalent_wire::{BandToken, TokenForm, say};

/// The number of cells in a row at most.
const MAX_CELLS: usize = 4;

/// The number of characters at which a text is cut.
const MAX_CHARS: usize = 16;

/// The number of characters within which a shortened row shows further fields.
const MAX_ROW_CHARS: usize = 24;

/// A value that can have a colour. Equal values of different families are unrelated.
#[derive(Clone, PartialEq)]
pub enum Identity {
    Process(u32),
    Value(Family, Value),
}

/// A token before colours are assigned.
#[derive(Clone, PartialEq)]
pub struct Word {
    pub token: BandToken,
    pub identity: Option<Identity>,
    /// True for the words that stand for no item: `empty` and `2 more`.
    pub is_filler: bool,
}

impl Word {
    pub fn new(form: TokenForm, text: impl Into<String>) -> Self {
        Self { token: BandToken::new(form, text), identity: None, is_filler: false }
    }

    fn filler(form: TokenForm, text: String) -> Self {
        Self { is_filler: true, ..Self::new(form, text) }
    }

    pub fn in_form(mut self, form: TokenForm) -> Self {
        self.token.form = form;
        self
    }
}

pub fn is_collection(value: &Value) -> bool {
    matches!(value, Value::List(_) | Value::Set(_) | Value::Dict(_))
}

/// True for a string or a member of an enum, which needs no name beside it.
pub fn is_self_explanatory(value: &Value) -> bool {
    matches!(value, Value::Text(_) | Value::Member(..))
}

#[derive(Clone, Copy)]
pub struct Writer<'a> {
    pub subject: &'a Subject<'a>,
    pub language: Language,
}

impl Writer<'_> {
    /// Returns a word of the program in the reader's language.
    pub fn label(self, word: &str) -> String {
        self.subject.program.label(word, self.language).to_owned()
    }

    /// Returns the word for an identifier of the program.
    pub fn identifier(self, form: TokenForm, name: &str) -> Word {
        let label = self.label(name).replace('_', " ");
        Word::new(form, verbatim(truncated(&label, 2 * MAX_CHARS)))
    }

    /// Returns the words of a variable: its name where that helps, and its value.
    pub fn variable(self, index: usize, value: &Value) -> Vec<Word> {
        let family = self.subject.family_of(index);
        let name = self.name(index);
        let needs_name = self.subject.behind_flags.contains(&index);
        let mut words = match value {
            Value::Bool(true) => vec![name.in_form(TokenForm::Value)],
            Value::Bool(false) => Vec::new(),
            _ if is_collection(value) => [vec![name], self.cells(value, family)].concat(),
            _ if is_self_explanatory(value) && !needs_name => vec![self.word(value, family)],
            _ => vec![name, self.word(value, family)],
        };
        for Word { token, .. } in &mut words {
            token.variable = Some(index as u32);
            token.is_secondary = !self.subject.variables.contains(&index);
        }
        words
    }

    /// Returns the words for the held locks in a variable; none if all are free.
    pub fn locks(self, index: usize, held: &[HeldLock]) -> Vec<Word> {
        if held.is_empty() {
            return Vec::new();
        }
        let describe = |HeldLock { path, waiters }: &HeldLock| {
            let mut text = match waiters {
                0 => say!(self.language, "held", "已占用"),
                _ => say!(self.language, "held, {waiters} waiting", "已占用，{waiters} 个在等待"),
            };
            if !path.is_empty() {
                let keys: Vec<_> = path.iter().map(|key| label_of(key, self.language)).collect();
                text = format!("{}: {text}", verbatim(truncated(&keys.join("."), MAX_CHARS)));
            }
            Word::new(TokenForm::Cell, text)
        };

        let mut words = [vec![self.name(index)], self.last_cells(held, &describe)].concat();
        words.iter_mut().for_each(|word| word.token.variable = Some(index as u32));
        words
    }

    pub fn name(self, index: usize) -> Word {
        match self.subject.program.variables.get(index) {
            Some(variable) => self.identifier(TokenForm::Name, &variable.name),
            None => Word::new(TokenForm::Name, say!(self.language, "delivered", "已交付")),
        }
    }

    /// Returns a cell for each of the last items of a collection.
    pub fn cells(self, collection: &Value, family: Family) -> Vec<Word> {
        let part = |part| self.subject.families.part(family, part);
        let (keys, items) = (part(FamilyPart::Key), part(FamilyPart::Item));
        let cells = match collection {
            Value::Dict(entries) if entries.iter().all(|it| matches!(it.1, Value::Bool(_))) => {
                let members: Vec<&Value> =
                    entries.iter().filter(|it| it.1.is_true()).map(|it| &it.0).collect();
                self.last_cells(&members, &|key| self.word(key, keys))
            }
            Value::Dict(entries) => {
                let mut entries: Vec<_> = entries.iter().collect();
                // Only the last entries of a long dict get cells.
                if entries.len() > MAX_CELLS {
                    entries.compact_sort_by_key(|(key, _)| {
                        self.subject.changing_fields.contains(family, key)
                    });
                }
                self.last_cells(&entries, &|(key, value)| {
                    let mut word = self.word(value, self.subject.families.entry(family, key));
                    word.token.text =
                        format!("{}: {}", self.word(key, keys).token.text, word.token.text);
                    word
                })
            }
            Value::List(all) | Value::Set(all) => self.last_cells(all, &|it| self.word(it, items)),
            _ => Vec::new(),
        };
        match cells.is_empty() {
            true => vec![Word::filler(TokenForm::Value, say!(self.language, "empty", "空"))],
            false => cells,
        }
    }

    fn last_cells<T>(self, items: &[T], write: &dyn Fn(&T) -> Word) -> Vec<Word> {
        let count = if items.len() > MAX_CELLS { items.len() + 1 - MAX_CELLS } else { 0 };
        let more = say!(self.language, "{count} more", "另 {count} 项");
        let more = (count > 0).then(|| Word::filler(TokenForm::Cell, more));
        let last = items[count..].iter().map(|item| write(item).in_form(TokenForm::Cell));
        more.into_iter().chain(last).collect()
    }

    /// Returns a value as one word.
    pub fn word(self, value: &Value, family: Family) -> Word {
        let mut word = self.whole_word(value, family);
        word.token.text = truncated(&word.token.text, MAX_CHARS);
        if word.token.text.contains('…')
            && let Some(text) = self.shortened_row(value, family)
        {
            word.token.text = text;
        }
        word
    }

    /// Writes as much of a row as fits, beginning with the fields that change in the run. Returns
    /// `None` if that would show no more than cutting its end does.
    fn shortened_row(self, row: &Value, family: Family) -> Option<String> {
        let changes = |field: &Field<'_>| self.subject.changing_fields.contains(family, &field.key);
        let all = fields(row, family, &self.subject.families);
        let first_changing = all.iter().position(changes)?;

        // Only its position identifies a field of a tuple, so the order stays.
        if !all[first_changing].has_name {
            let Field { value, family, .. } = all[first_changing];
            let rest = if first_changing + 1 < all.len() { ", …" } else { "" };
            let text = || format!("(…, {}{rest})", self.word(value, family).token.text);
            return (first_changing > 0).then(text);
        }

        let keys = self.subject.families.part(family, FamilyPart::Key);
        let (changing, constant): (Vec<_>, Vec<_>) = all.into_iter().partition(changes);
        let mut text = String::new();
        for field in changing.into_iter().chain(constant) {
            let name = self.word(&field.key, keys).token.text;
            let entry = format!("{name}: {}", self.word(field.value, field.family).token.text);
            if text.is_empty() {
                text = entry;
                continue;
            }

            let longer = format!("{text}, {entry}");
            if truncated(&longer, MAX_ROW_CHARS) != longer {
                return Some(text + ", …");
            }
            text = longer;
        }
        Some(text)
    }

    fn whole_word(self, value: &Value, family: Family) -> Word {
        let Subject { families, followed, travelling, process_count, .. } = self.subject;
        let is_decision = family == families.decisions();
        let text = match value {
            Value::Tuple(items) | Value::Record(items) => {
                return self.group(items, family, FamilyPart::Field);
            }
            Value::List(items) | Value::Set(items) => {
                return self.group(items, family, |_| FamilyPart::Item);
            }
            Value::Int(number)
                if family == families.processes()
                    && !(is_decision && self.subject.program.decides)
                    && (0..i64::from(*process_count)).contains(number) =>
            {
                let identity = Some(Identity::Process(*number as u32));
                return Word { identity, ..Word::new(TokenForm::Value, format!("p{number}")) };
            }
            // A figure's author can name these values.
            Value::Int(number @ 0..) if is_decision || self.is_named_value(family) => {
                format!("{VALUE_MARK}{number}")
            }
            Value::None => say!(self.language, "none", "无"),
            _ => verbatim(self.label(&label_of(value, self.language))),
        };
        let is_blank = matches!(value, Value::None | Value::Bool(_) | Value::Dict(_))
            || *value == Value::Int(0) && !is_decision;
        let is_followed = followed.contains(&family)
            && (travelling.contains(&family) || is_self_explanatory(value));
        let identity = (is_followed && !is_blank).then(|| Identity::Value(family, value.clone()));
        Word { identity, ..Word::new(TokenForm::Value, text) }
    }

    /// True for the family of a message's field `value`.
    fn is_named_value(self, family: Family) -> bool {
        self.subject.program.messages.iter().any(|handler| {
            let field = handler.fields.iter().position(|name| name == "value");
            field.is_some_and(|nth| self.subject.families.of_field(handler, nth) == family)
        })
    }

    /// Returns a tuple or a nested collection as one word, with the colour of its first coloured part.
    fn group(self, items: &[Value], family: Family, part: fn(usize) -> FamilyPart) -> Word {
        let write = |(nth, item): (usize, &Value)| match item {
            // Deeper values would be cut in any case.
            _ if nth >= MAX_CELLS => Word::new(TokenForm::Value, "…"),
            _ => self.word(item, self.subject.families.part(family, part(nth))),
        };
        let words: Vec<Word> = items.iter().enumerate().take(MAX_CELLS + 1).map(write).collect();
        let texts: Vec<&str> = words.iter().map(|word| word.token.text.as_str()).collect();
        let text = format!("({})", texts.join(", "));
        let identities = || words.iter().filter_map(|word| word.identity.clone());
        let value = identities().find(|it| matches!(it, Identity::Value(..)));
        Word {
            identity: value.or_else(|| identities().next()),
            ..Word::new(TokenForm::Value, text)
        }
    }
}
