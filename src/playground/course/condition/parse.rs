//! Parses conditions. The parent module has the grammar.

use super::{Clause, Condition, Fact, MessageCounter, NamedQuantity, Quantity, Relation};
use bivalent_wire::words::LocalizedError;
use bivalent_wire::{OutcomeKind, VerdictStatus};
use std::str::FromStr;

/// The maximum length of a condition, in bytes.
const MAX_LENGTH: usize = 500;

/// A syntax error in a condition.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("in the condition `{text}`: expected {expected}, not `{found}`")]
pub struct ConditionError {
    text: String,
    expected: &'static str,
    found: String,
}

impl LocalizedError for ConditionError {
    fn chinese(&self) -> String {
        let Self { text, expected, found } = self;
        format!("条件 `{text}` 中：应为 {expected}，而不是 `{found}`")
    }
}

const NAMES: [(&str, NamedQuantity); 25] = [
    ("step", NamedQuantity::Step),
    ("acts", NamedQuantity::Interventions),
    ("processes", NamedQuantity::Processes),
    ("down", NamedQuantity::Down),
    ("paused", NamedQuantity::Paused),
    ("decided", NamedQuantity::Decided),
    ("values", NamedQuantity::Values),
    ("messages", NamedQuantity::Messages),
    ("cuts", NamedQuantity::Cuts),
    ("traitors", NamedQuantity::Byzantine),
    ("rounds", NamedQuantity::Rounds),
    ("losses", NamedQuantity::Losses),
    ("forged", NamedQuantity::Forged),
    ("leaders", NamedQuantity::Leaders),
    ("overwritten", NamedQuantity::Overwritten),
    ("inversions", NamedQuantity::Inversions),
    ("ties", NamedQuantity::Ties),
    ("nodes", NamedQuantity::Nodes),
    ("silent", NamedQuantity::Silent),
    ("adjacent", NamedQuantity::Adjacent),
    ("hops", NamedQuantity::Hops),
    ("lookups", NamedQuantity::Lookups),
    ("astray", NamedQuantity::Astray),
    ("mean", NamedQuantity::Mean),
    ("known", NamedQuantity::Known),
];

const RELATIONS: [(&str, Relation); 6] = [
    ("<=", Relation::AtMost),
    (">=", Relation::AtLeast),
    ("!=", Relation::NotEqual),
    ("<", Relation::Less),
    (">", Relation::Greater),
    ("=", Relation::Equal),
];

const OUTCOMES: [(&str, &[OutcomeKind]); 9] = [
    ("violated", &[OutcomeKind::Violated]),
    ("safe", &[OutcomeKind::Safe]),
    ("stalled", &[OutcomeKind::Stalled]),
    ("partial", &[OutcomeKind::Partial]),
    ("blocked", &[OutcomeKind::Blocked]),
    ("stuck", &[OutcomeKind::Blocked, OutcomeKind::Partial]),
    ("too-late", &[OutcomeKind::TooLate]),
    ("unchanged", &[OutcomeKind::Unchanged]),
    ("survived", &[OutcomeKind::Survived]),
];

const STATES: [&str; 5] = ["up", "paused", "crashed", "stopped", "decided"];

fn lookup_name<T: Copy>(all: &[(&str, T)], name: &str) -> Option<T> {
    all.iter().find(|(known, _)| *known == name).map(|(_, it)| *it)
}

/// A recursive-descent parser for conditions.
struct ConditionParser<'a> {
    whole: &'a str,
    rest: &'a str,
}

impl<'a> ConditionParser<'a> {
    fn error(&self, expected: &'static str) -> ConditionError {
        let clip = |text: &str| text.chars().take(40).collect();
        ConditionError { text: clip(self.whole), expected, found: clip(self.rest) }
    }

    /// Consumes `symbol` if it is next.
    fn eat(&mut self, symbol: &str) -> bool {
        let rest = self.rest.strip_prefix(symbol).map(str::trim_start);
        self.rest = rest.unwrap_or(self.rest);
        rest.is_some()
    }

    fn expect_symbol(&mut self, symbol: &'static str) -> Result<(), ConditionError> {
        self.eat(symbol).ok_or_else(|| self.error(symbol))
    }

    /// Returns the next word without consuming it.
    fn peek_word(&self) -> &'a str {
        let ends = |c: char| !(c.is_ascii_alphanumeric() || matches!(c, '-' | '_'));
        &self.rest[..self.rest.find(ends).unwrap_or(self.rest.len())]
    }

    /// Consumes the next word if `parse` accepts it.
    fn parse_word<T>(&mut self, parse: impl FnOnce(&'a str) -> Option<T>) -> Option<T> {
        let word = self.peek_word();
        let read = parse(word)?;
        self.rest = self.rest[word.len()..].trim_start();
        Some(read)
    }

    fn keyword(&mut self, keyword: &str) -> bool {
        self.parse_word(|word| (word == keyword).then_some(())).is_some()
    }

    fn process(&mut self) -> Result<u32, ConditionError> {
        self.parse_word(process).ok_or_else(|| self.error("a process, as in p0"))
    }

    fn condition(&mut self) -> Result<Condition, ConditionError> {
        let mut clauses = vec![self.clause()?];
        while self.keyword("and") {
            clauses.push(self.clause()?);
        }
        match self.rest {
            "" => Ok(Condition(clauses)),
            _ => Err(self.error("`and` or the end")),
        }
    }

    fn clause(&mut self) -> Result<Clause, ConditionError> {
        let negated = self.keyword("not");
        Ok(Clause { negated, fact: self.fact()? })
    }

    fn fact(&mut self) -> Result<Fact, ConditionError> {
        let subject = self.peek_word();
        let after = self.rest[subject.len()..].trim_start();
        if subject.is_empty() || !after.starts_with("is ") {
            return self.comparison();
        }
        self.rest = after["is ".len()..].trim_start();
        if subject == "lookup" {
            let ended = [("delivered", true), ("astray", false)];
            let right = self.parse_word(|word| lookup_name(&ended, word));
            return right.map(Fact::Lookup).ok_or_else(|| self.error("delivered or astray"));
        }
        if subject == "outcome" {
            let kinds = self.parse_word(|word| lookup_name(&OUTCOMES, word));
            return kinds.map(Fact::Outcome).ok_or_else(|| self.error("a kind, as in blocked"));
        }
        let of = |all: [&'static str; 5]| move |word: &str| all.into_iter().find(|it| *it == word);
        match process(subject) {
            Some(p) => {
                let state = self.parse_word(of(STATES));
                let state =
                    state.ok_or_else(|| self.error("up, paused, crashed, stopped or decided"))?;
                Ok(Fact::Process(p, state.to_owned()))
            }
            None => {
                let verdict = self
                    .parse_word(VerdictStatus::named)
                    .ok_or_else(|| self.error("holds, pending, violated, impossible or unknown"))?;
                Ok(Fact::Property(subject.to_owned(), verdict))
            }
        }
    }

    fn comparison(&mut self) -> Result<Fact, ConditionError> {
        let left = self.quantity()?;
        let relation = RELATIONS.into_iter().find(|(symbol, _)| self.eat(symbol));
        let (_, relation) = relation.ok_or_else(|| self.error("is, =, !=, <, <=, > or >="))?;
        Ok(Fact::Compare(left, relation, self.quantity()?))
    }

    fn quantity(&mut self) -> Result<Quantity, ConditionError> {
        if let Some(number) = self.parse_word(|word| word.parse().ok()) {
            return Ok(Quantity::Number(number));
        }
        if let Some(name) = self.parse_word(|word| lookup_name(&NAMES, word)) {
            return Ok(Quantity::Named(name));
        }
        let expected = "a number or a quantity, as in decided or times(prepare by p0)";
        let name = self.parse_word(|word| (!word.is_empty()).then_some(word));
        let name = name.ok_or_else(|| self.error(expected))?;
        self.expect_symbol("(")?;
        let quantity = match name {
            "decision" => Quantity::Decision(self.process()?),
            "clock" => Quantity::Clock(self.process()?),
            "past" => {
                let whose = self.process()?;
                self.expect_symbol("of")?;
                Quantity::Past { of: self.process()?, whose }
            }
            "times" => self.counted(MessageCounter::Times)?,
            "sent" => self.counted(MessageCounter::Sent)?,
            "delivered" => self.counted(MessageCounter::Delivered)?,
            "lost" => self.counted(MessageCounter::Lost)?,
            _ => return Err(self.error(expected)),
        };
        self.expect_symbol(")")?;
        Ok(quantity)
    }

    fn counted(&mut self, what: MessageCounter) -> Result<Quantity, ConditionError> {
        let kind = self.parse_word(|word| (!word.is_empty()).then(|| word.to_owned()));
        let kind = kind.ok_or_else(|| self.error("a message type, as in prepare"))?;
        let by = if self.keyword("by") { Some(self.process()?) } else { None };
        let to = if self.keyword("to") { Some(self.process()?) } else { None };
        Ok(Quantity::Counted { what, kind, by, to })
    }
}

pub(super) fn process(word: &str) -> Option<u32> {
    word.strip_prefix('p')?.parse().ok()
}

impl FromStr for Condition {
    type Err = ConditionError;

    fn from_str(text: &str) -> Result<Self, ConditionError> {
        let text = text.trim();
        if text.len() > MAX_LENGTH {
            let reader = ConditionParser { whole: text, rest: text };
            return Err(reader.error("at most 500 characters"));
        }
        ConditionParser { whole: text, rest: text }.condition()
    }
}
