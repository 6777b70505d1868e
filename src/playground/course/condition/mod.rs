//! The condition language, in which lessons and tasks state what must hold for a run or an overlay.
//!
//! # Grammar
//!
//! ```text
//! condition = clause *( "and" clause )
//! clause    = [ "not" ] fact
//! fact      = property "is" verdict        ; agreement is violated, termination is impossible
//!           / process "is" state           ; p2 is crashed, stopped, paused, up, decided
//!           / "lookup is" ( "delivered" / "astray" )   ; overlays: the latest manual lookup
//!           / quantity relation quantity   ; decided >= 3, clock(p1) < clock(p0)
//! relation  = "=" / "!=" / "<" / "<=" / ">" / ">="
//! quantity  = number
//!           / "step"                       ; the current step
//!           / "acts"                       ; interventions so far
//!           / "processes" / "down" / "paused"    ; all, crashed and paused processes
//!           / "decided"                    ; processes that have decided
//!           / "values"                     ; distinct decided values
//!           / "messages" / "cuts"          ; messages in transit; cut links
//!           / "traitors"                   ; processes that are or were Byzantine
//!           / "rounds"                     ; fair rounds before the first decision: in each, all
//!                                          ; messages in transit arrived and all processes stepped
//!           / "losses"                     ; lost messages of any kind
//!           / "forged"                     ; messages forged or sent out of turn by a Byzantine process
//!           / "decision(" process ")"      ; its decided value
//!           / "clock(" process ")"         ; the timestamp of its latest event
//!           / "inversions"                 ; pairs of events where the later step has the
//!                                          ; smaller timestamp, so they are concurrent
//!           / "ties"                       ; pairs of events with the same timestamp
//!           / "past(" process "of" process ")"   ; events of the first process in the
//!                                          ; causal past of the latest event of the second
//!           / counted "(" kind [ "by" process ] [ "to" process ] ")"
//! counted   = "times"                      ; steps in which a matching message was sent
//!           / "sent" / "delivered" / "lost"      ; matching messages
//! ```
//!
//! Overlays support properties, `lookup`, and these quantities:
//!
//! ```text
//!             "nodes" / "silent"           ; all nodes; unresponsive nodes
//!           / "adjacent"                   ; the longest run of adjacent unresponsive nodes
//!           / "hops"                       ; of the latest manual lookup, once it has ended
//!           / "lookups" / "astray"         ; since the last change: all; misrouted or failed
//!           / "mean"                       ; their mean hop count, in thousandths
//!           / "known"                      ; entries in a node's tables, the mean of a sample
//! ```
//!
//! For example, `times(prepare by p0) >= 5 and decided = 0` says that p0 has started five ballots
//! and no process has decided, and `adjacent <= 4 and owner is violated` that four adjacent
//! failures were enough to misroute a lookup. A condition is evaluated at the current step. A
//! comparison with an undefined quantity (the decision of an undecided process) is false.

mod checklist;

use crate::{Session, recent_events};
use bivalent_session::fair_rounds;
use bivalent_wire::overlay::OverlayView;
use bivalent_wire::words::{Language, LocalizedError};
use bivalent_wire::{
    ConditionResult, EventKind, EventMessage, EventView, ProcessStatus, RunView, VerdictStatus,
};
use std::collections::BTreeSet;
use std::str::FromStr;

/// The maximum length of a condition, in bytes.
const MAX_LENGTH: usize = 500;

/// A parsed condition, such as `decided >= 3`, on a run at one step or on an overlay network's
/// current state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Condition(Vec<Clause>);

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

#[derive(Clone, Debug, PartialEq, Eq)]
struct Clause {
    negated: bool,
    fact: Fact,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Fact {
    Property(String, VerdictStatus),
    Process(u32, String),
    /// The user's latest key lookup in an overlay network has ended, at the correct node (`true`)
    /// or elsewhere (`false`).
    Lookup(bool),
    Compare(Quantity, Relation, Quantity),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Relation {
    Equal,
    NotEqual,
    Less,
    AtMost,
    Greater,
    AtLeast,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Quantity {
    Number(u32),
    Named(NamedQuantity),
    Decision(u32),
    Clock(u32),
    Past { of: u32, whose: u32 },
    Counted { what: MessageCounter, kind: String, by: Option<u32>, to: Option<u32> },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum NamedQuantity {
    Step,
    Interventions,
    Processes,
    Down,
    Paused,
    Decided,
    Values,
    Messages,
    Cuts,
    Byzantine,
    Rounds,
    Losses,
    Forged,
    Inversions,
    Ties,
    Nodes,
    Silent,
    Adjacent,
    Hops,
    Lookups,
    Astray,
    Mean,
    Known,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum MessageCounter {
    Times,
    Sent,
    Delivered,
    Lost,
}

const NAMES: [(&str, NamedQuantity); 23] = [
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
        if self.eat(symbol) { Ok(()) } else { Err(self.error(symbol)) }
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

fn process(word: &str) -> Option<u32> {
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

/// A snapshot of a run, an overlay network or an operation history, against which conditions are
/// evaluated.
pub struct ConditionFacts(Subject);

enum Subject {
    Run(Box<RunFacts>),
    Overlay(Box<OverlayView>),
    /// Only the status of each property, which is all that an operation history offers.
    Properties(Vec<(String, VerdictStatus)>),
}

/// A run's view at the current step, and the events that led there.
struct RunFacts {
    view: RunView,
    events: Vec<EventView>,
}

impl ConditionFacts {
    /// Takes a snapshot of a run at its current step, for evaluating conditions.
    pub fn of(session: &mut Session) -> Self {
        let language = Language::English;
        session.without_names(|session| {
            let view = session.view(language);
            let events = recent_events(session, u32::MAX, language);
            Self(Subject::Run(Box::new(RunFacts { view, events })))
        })
    }

    /// Takes a snapshot of an overlay network, for evaluating conditions.
    pub fn of_overlay(view: OverlayView) -> Self {
        Self(Subject::Overlay(Box::new(view)))
    }

    /// Creates a snapshot that holds only each property's name and status.
    pub fn of_lanes(properties: Vec<(String, VerdictStatus)>) -> Self {
        Self(Subject::Properties(properties))
    }

    /// Replaces the placeholder `CLOCK` in a condition `clock(pN)...` by that process's current
    /// timestamp.
    pub(super) fn substitute_clock(&self, condition: String) -> String {
        let Subject::Run(run) = &self.0 else { return condition };
        let process =
            condition.strip_prefix("clock(").and_then(|rest| process(rest.split(')').next()?));
        let clock = process.and_then(|process| run.clock(process));
        clock.map_or(condition.clone(), |clock| condition.replace("CLOCK", &clock.to_string()))
    }

    /// Returns the run's first warning, for example that its replay differs from the original.
    pub fn warning(&self) -> Option<&str> {
        match &self.0 {
            Subject::Run(run) => run.view.warnings.first().map(String::as_str),
            _ => None,
        }
    }

    fn value(&self, quantity: &Quantity) -> Option<u64> {
        match (quantity, &self.0) {
            (Quantity::Number(number), _) => Some(u64::from(*number)),
            (quantity, Subject::Run(run)) => run.value(quantity),
            (Quantity::Named(name), Subject::Overlay(view)) => overlay_quantity(view, *name),
            (_, Subject::Overlay(_) | Subject::Properties(_)) => None,
        }
    }

    fn holds(&self, fact: &Fact) -> bool {
        match (fact, &self.0) {
            (Fact::Compare(left, relation, right), _) => {
                let both = self.value(left).zip(self.value(right));
                both.is_some_and(|(left, right)| relation.holds(left, right))
            }
            (Fact::Property(name, verdict), Subject::Run(run)) => {
                let properties = &run.view.lanes;
                properties
                    .iter()
                    .any(|property| property.name == *name && property.verdict == *verdict)
            }
            (Fact::Property(name, status), Subject::Overlay(view)) => view
                .lanes
                .iter()
                .any(|property| property.name == *name && property.status == *status),
            (Fact::Property(name, status), Subject::Properties(properties)) => {
                properties.iter().any(|property| property.0 == *name && property.1 == *status)
            }
            (Fact::Process(p, state), Subject::Run(run)) => run.is_in_state(*p, state),
            (Fact::Lookup(right), Subject::Overlay(view)) => {
                view.ended().is_some_and(|route| route.right == *right)
            }
            (Fact::Process(..) | Fact::Lookup(_), _) => false,
        }
    }
}

/// Returns the value of a named quantity in an overlay network, or `None` if it is undefined.
fn overlay_quantity(view: &OverlayView, name: NamedQuantity) -> Option<u64> {
    let measured = &view.measured;
    Some(match name {
        NamedQuantity::Nodes => view.nodes.into(),
        NamedQuantity::Silent => view.silent(),
        NamedQuantity::Adjacent => view.adjacent(),
        NamedQuantity::Hops => view.ended()?.hops.len() as u64,
        NamedQuantity::Lookups => measured.lookups,
        NamedQuantity::Astray => measured.wrong + measured.failed,
        NamedQuantity::Mean if measured.right > 0 => measured.mean,
        NamedQuantity::Known => measured.state / 1000,
        _ => return None,
    })
}

impl RunFacts {
    fn named(&self, name: NamedQuantity) -> Option<u64> {
        let processes = &self.view.processes;
        let with =
            |is_so: fn(ProcessStatus) -> bool| processes.iter().filter(|p| is_so(p.status)).count();
        let count = match name {
            NamedQuantity::Step => self.view.step as usize,
            NamedQuantity::Interventions => {
                self.events.iter().filter(|event| event.kind == EventKind::Act).count()
            }
            NamedQuantity::Processes => processes.len(),
            NamedQuantity::Down => with(ProcessStatus::is_down),
            NamedQuantity::Paused => with(|status| status == ProcessStatus::Paused),
            NamedQuantity::Decided => processes.iter().filter(|p| p.decided.is_some()).count(),
            NamedQuantity::Values => {
                let values: BTreeSet<u32> = self.events.iter().filter_map(|e| e.decided).collect();
                let now = processes.iter().filter_map(|p| p.decided);
                values.into_iter().chain(now).collect::<BTreeSet<u32>>().len()
            }
            NamedQuantity::Messages => self.view.under_way as usize,
            NamedQuantity::Cuts => self.view.cuts.len(),
            NamedQuantity::Rounds => fair_rounds(processes.len() as u32, &self.events) as usize,
            NamedQuantity::Byzantine => processes.iter().filter(|p| p.traitor).count(),
            NamedQuantity::Losses => self.counted(MessageCounter::Lost, |_| true),
            NamedQuantity::Forged => {
                let sends = self.events.iter().flat_map(|event| &event.sends);
                sends.filter(|passage| passage.forged && passage.lost.is_none()).count()
            }
            NamedQuantity::Inversions => self.pairs(|earlier, later| earlier > later),
            NamedQuantity::Ties => self.pairs(|earlier, later| earlier == later),
            NamedQuantity::Nodes
            | NamedQuantity::Silent
            | NamedQuantity::Adjacent
            | NamedQuantity::Hops
            | NamedQuantity::Lookups
            | NamedQuantity::Astray
            | NamedQuantity::Mean
            | NamedQuantity::Known => return None,
        };
        Some(count as u64)
    }

    /// Counts the pairs of timestamps (earlier step, later step) that satisfy a predicate.
    fn pairs(&self, matches_filter: impl Fn(u64, u64) -> bool) -> usize {
        let stamps: Vec<u64> = self.events.iter().filter_map(|event| event.clock).collect();
        let after = |(i, earlier): (usize, &u64)| {
            stamps[i + 1..].iter().filter(|later| matches_filter(*earlier, **later)).count()
        };
        stamps.iter().enumerate().map(after).sum()
    }

    /// Returns a filter for the events of process `p`. If the run has logical clocks, only events
    /// with a timestamp pass, which excludes user actions such as pausing the process.
    fn is_event_of(&self, p: u32) -> impl Fn(&&EventView) -> bool {
        let has_clocks = self.events.iter().any(|event| event.clock.is_some());
        move |event| event.process == Some(p) && (event.clock.is_some() || !has_clocks)
    }

    fn latest(&self, p: u32) -> Option<&EventView> {
        self.events.iter().rev().find(self.is_event_of(p))
    }

    fn clock(&self, p: u32) -> Option<u64> {
        let of = self.events.iter().rev().filter(|event| event.process == Some(p));
        of.filter_map(|event| event.clock).next()
    }

    /// Counts the events of process `whose` that happened before the latest event of process `of`.
    fn past(&self, of: u32, whose: u32) -> usize {
        let Some(latest) = self.latest(of) else { return 0 };
        let mut past = BTreeSet::new();
        let mut open = latest.causes.clone();
        while let Some(step) = open.pop() {
            if past.insert(step)
                && let Some(event) = self.events.get(step as usize)
            {
                open.extend(&event.causes);
            }
        }
        let theirs = past.iter().filter_map(|step| self.events.get(*step as usize));
        theirs.filter(self.is_event_of(whose)).count()
    }

    fn counted(
        &self,
        what: MessageCounter,
        matches_filter: impl Fn(&EventMessage) -> bool,
    ) -> usize {
        let sends = || self.events.iter().flat_map(|event| &event.sends);
        let arrivals = || self.events.iter().filter_map(|event| event.received.as_ref());
        match what {
            MessageCounter::Times => {
                self.events.iter().filter(|event| event.sends.iter().any(&matches_filter)).count()
            }
            MessageCounter::Sent => sends().filter(|passage| matches_filter(passage)).count(),
            MessageCounter::Delivered => arrivals()
                .filter(|passage| passage.lost.is_none() && matches_filter(passage))
                .count(),
            MessageCounter::Lost => {
                let all = sends().chain(arrivals());
                all.filter(|passage| passage.lost.is_some() && matches_filter(passage)).count()
            }
        }
    }

    fn value(&self, quantity: &Quantity) -> Option<u64> {
        match quantity {
            Quantity::Number(number) => Some(u64::from(*number)),
            Quantity::Named(name) => self.named(*name),
            Quantity::Decision(p) => self.view.processes.get(*p as usize)?.decided.map(u64::from),
            Quantity::Clock(p) => self.clock(*p),
            Quantity::Past { of, whose } => Some(self.past(*of, *whose) as u64),
            Quantity::Counted { what, kind, by, to } => {
                let matches_filter = |passage: &EventMessage| {
                    passage.kind == *kind
                        && by.is_none_or(|by| passage.from == by)
                        && to.is_none_or(|to| passage.to == to)
                };
                Some(self.counted(*what, matches_filter) as u64)
            }
        }
    }

    /// True if process `p` is in the named state.
    fn is_in_state(&self, p: u32, state: &str) -> bool {
        let process = self.view.processes.get(p as usize);
        process.is_some_and(|process| match state {
            "decided" => process.decided.is_some(),
            status => process.status.name() == status,
        })
    }
}

impl Relation {
    fn holds(self, left: u64, right: u64) -> bool {
        match self {
            Relation::Equal => left == right,
            Relation::NotEqual => left != right,
            Relation::Less => left < right,
            Relation::AtMost => left <= right,
            Relation::Greater => left > right,
            Relation::AtLeast => left >= right,
        }
    }
}

impl Condition {
    pub fn holds(&self, facts: &ConditionFacts) -> bool {
        self.0.iter().all(|clause| facts.holds(&clause.fact) != clause.negated)
    }

    /// Evaluates the condition. If it is a single `>=` clause, also reports the current and the
    /// required value.
    pub fn judge(&self, facts: &ConditionFacts) -> ConditionResult {
        let met = self.holds(facts);
        let progress = match &self.0[..] {
            [Clause { negated: false, fact: Fact::Compare(left, Relation::AtLeast, right) }] => {
                facts.value(left).zip(facts.value(right))
            }
            _ => None,
        };
        let small = |number: u64| u32::try_from(number).unwrap_or(u32::MAX);
        ConditionResult { met, progress: progress.map(|(have, want)| (small(have), small(want))) }
    }
}
