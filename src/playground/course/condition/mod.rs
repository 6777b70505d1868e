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
//!           / "outcome is" kind            ; of the last action, once the run shows it: violated,
//!                                          ; safe, stalled, partial, blocked, too-late, unchanged,
//!                                          ; survived, or stuck for blocked or partial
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
//!           / "leaders"                    ; the most running processes that have led at once
//!           / "overwritten"                ; commands that a replica has replaced in its log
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
mod facts;
mod parse;

pub use facts::ConditionFacts;
pub use parse::ConditionError;

use bivalent_wire::{ConditionResult, OutcomeKind, VerdictStatus};

/// A parsed condition, such as `decided >= 3`, on a run at one step or on an overlay network's
/// current state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Condition(Vec<Clause>);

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
    /// The last action has an outcome of one of these kinds.
    Outcome(&'static [OutcomeKind]),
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
    Leaders,
    Overwritten,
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
    /// Returns the names of the properties whose verdicts the condition tests.
    pub fn properties(&self) -> impl Iterator<Item = &str> {
        self.0.iter().filter_map(|clause| match &clause.fact {
            Fact::Property(name, _) => Some(name.as_str()),
            _ => None,
        })
    }

    /// True if the condition tests the outcome of the last action.
    pub(crate) fn tests_outcome(&self) -> bool {
        self.0.iter().any(|clause| matches!(clause.fact, Fact::Outcome(_)))
    }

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
