//! Tests the arrows that prove a history's verdict, against a search that shares no code with them.

use bivalent::session::Document;
use bivalent::wire::OperationKind::{
    Acquire, Add, Append, Dequeue, Enqueue, Miss, Read, Release, Swap, Write,
};
use bivalent::wire::{
    Answer, ArrowCause, HistoryValue, HistoryView, OperationView, OrderArrow, VerdictStatus,
};
use bivalent::words::Language::English;
use bivalent_testing::sample_size;
use std::collections::BTreeSet;

/// Each data model that gets arrows: its calls, with `#` for a digit, and the fields of its link.
const MODELS: [(&[&str], &str); 8] = [
    (&["w#", "r#"], ""),
    (&["w#", "r#", "r#", "r"], "&initial="),
    (&["w1", "r0", "r1", "w1_b", "r0_b", "r1_b"], ""),
    (&["w#", "r#", "r#", "c#-#", "x#-#"], ""),
    (&["p1", "w#", "r#", "r#"], ""),
    (&["aa", "ab", "wa", "r", "ra", "rb", "rab"], "&initial="),
    (&["e#", "e#", "e#", "d#", "d#", "d"], ""),
    (&["l", "u"], ""),
];

/// The content of each object: the value of a register, the values in a queue, or one if a lock is held.
type State = [Vec<HistoryValue>; 2];

fn open(link: &str) -> HistoryView {
    let Answer::History(view) = Document::open(link).expect(link).view(English) else {
        panic!("{link} is no history")
    };
    *view
}

/// Returns the link of a history of three clients.
pub fn random_link(model: usize, seed: u64) -> String {
    let (calls, fields) = MODELS[model];
    let mut state = seed * 8 + model as u64;
    let mut below = |end: usize| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(0x9E37_79B9_7F4A_7C15);
        (state >> 33) as usize % end
    };

    let mut free = [0; 3];
    let mut operations = Vec::new();
    for _ in 0..2 + below(5) {
        let client = below(3);
        let start = free[client] + below(8);
        let longest = if below(4) == 0 { 30 } else { 6 };
        let end = start + 1 + below(longest);
        free[client] = end + below(2);

        let call = calls[below(calls.len())].chars();
        let call: String =
            call.map(|c| if c == '#' { ['0', '1', '2'][below(3)] } else { c }).collect();
        let end = if below(8) == 0 { String::new() } else { end.to_string() };
        operations.push(format!("{client}.{call}.{start}-{end}"));
    }
    format!("#v1/history?ops={}{fields}", operations.join(";"))
}

/// Returns what an operation leaves in its object, or `None` if it cannot take place. The result
/// of one that changes nothing matters only if it `is_cited`.
fn apply(
    operation: &OperationView,
    is_cited: bool,
    content: &[HistoryValue],
) -> Option<Vec<HistoryValue>> {
    let OperationView { value, expected, .. } = operation;
    let first = content.first().cloned().unwrap_or_default();
    let is_checked = is_cited && operation.end.is_some();
    match operation.kind {
        Read => (!is_checked || first == *value).then(|| content.to_vec()),
        Miss if operation.end.is_some() => {
            (!is_checked || first != *expected).then(|| content.to_vec())
        }
        Swap | Miss => (first == *expected).then(|| vec![value.clone()]),
        Write => Some(vec![value.clone()]),
        Add => Some(vec![HistoryValue::Number(first.number()? + value.number()?)]),
        Append => Some(vec![HistoryValue::Text(format!("{first}{value}"))]),
        Enqueue => Some([content, std::slice::from_ref(value)].concat()),
        Dequeue => {
            let takes_its_value = operation.end.is_none() || first == *value;
            takes_its_value.then(|| content.iter().skip(1).cloned().collect())
        }
        Acquire => content.is_empty().then(|| vec![HistoryValue::Nothing]),
        Release => (!content.is_empty()).then(Vec::new),
    }
}

struct Oracle<'a> {
    history: &'a HistoryView,
    is_real_time: bool,
}

impl Oracle<'_> {
    fn precedes(&self, one: usize, other: usize) -> bool {
        let [one, other] = [one, other].map(|it| &self.history.operations[it]);
        one.end.is_some_and(|end| match one.client == other.client {
            true => end <= other.start,
            false => self.is_real_time && end < other.start,
        })
    }

    /// True if some order of the whole history has `early` before `late`, with their results and
    /// those of `support`. Completed updates take effect, and all other operations may.
    fn allows(&self, early: usize, late: usize, support: &[u32]) -> bool {
        let operations = &self.history.operations;
        // If the times forbid that order, `early` may move to just before `late`.
        let is_released = |one: usize, other: usize| {
            other == early && self.precedes(late, early) && !self.precedes(one, late)
        };
        let waits_for = |next: usize, other: usize| {
            (next, other) == (late, early)
                || self.precedes(other, next) && !is_released(other, next)
        };

        let is_register = operations[0].kind.object() == Read.object();
        let initial =
            |object| Vec::from_iter(is_register.then(|| self.history.initial_of(object).clone()));
        let mut open: Vec<(u32, State)> = vec![(0, [0, 1].map(initial))];
        let mut seen = BTreeSet::new();
        while let Some((placed, state)) = open.pop() {
            let left = || (0..operations.len()).filter(|it| placed >> it & 1 == 0);
            if left().next().is_none() {
                return true;
            }
            if !seen.insert((placed, state.clone())) {
                continue;
            }

            for next in left().filter(|next| !left().any(|other| waits_for(*next, other))) {
                let operation = &operations[next];
                let has_returned = operation.end.is_some();
                let is_cited = next == early
                    || next == late
                    || has_returned && support.contains(&(next as u32));
                let is_update = matches!(operation.kind, Write | Swap | Add | Append | Enqueue);
                let is_required = is_cited || is_update && has_returned;
                if !is_required {
                    open.push((placed | 1 << next, state.clone()));
                }
                if let Some(content) = apply(operation, is_cited, &state[operation.of as usize]) {
                    let mut after = state.clone();
                    after[operation.of as usize] = content;
                    open.push((placed | 1 << next, after));
                }
            }
        }
        false
    }

    /// True if `from` must come before `to` for the arrow's reason.
    fn confirms(&self, arrow: &OrderArrow, from: usize, to: usize) -> bool {
        match arrow.cause {
            ArrowCause::RealTime => self.is_real_time && self.precedes(from, to),
            ArrowCause::ProgramOrder => !self.is_real_time && self.precedes(from, to),
            _ => !self.allows(to, from, &arrow.support),
        }
    }
}

#[test]
fn arrows_form_a_cycle_of_true_claims_and_most_are_false_in_reverse() {
    let (mut inferred, mut rejected) = (0, 0);
    let mut unconfirmed = Vec::new();
    for model in 0..MODELS.len() {
        let mut cycles = 0;
        for seed in 0..sample_size(300, 5000) {
            let link = random_link(model, seed);
            let history = open(&link);
            for verdict in history.properties.iter().filter(|it| !it.arrows.is_empty()) {
                assert_eq!(verdict.status, VerdictStatus::Violated, "{link}");
                let oracle =
                    Oracle { history: &history, is_real_time: verdict.name == "linearizable" };
                cycles += 1;

                let arrows = &verdict.arrows;
                for (arrow, next) in arrows.iter().zip(arrows.iter().cycle().skip(1)) {
                    let [from, to] = [arrow.from, arrow.to].map(|it| it as usize);
                    assert_eq!(arrow.to, next.from, "{link}");
                    if !oracle.confirms(arrow, from, to) {
                        unconfirmed.push(format!("{arrow:?} in {link}"));
                    }
                    if !matches!(arrow.cause, ArrowCause::RealTime | ArrowCause::ProgramOrder) {
                        inferred += 1;
                        rejected += u32::from(!oracle.confirms(arrow, to, from));
                    }
                }
            }
        }
        assert!(cycles > 0, "model {model} has no cycle");
    }
    assert!(unconfirmed.is_empty(), "{unconfirmed:#?}");
    println!("{rejected} of {inferred} reversed arrows are rejected");
    assert!(3 * rejected > 2 * inferred, "{rejected} of {inferred}");
}

#[test]
fn cycle_names_the_write_that_hides_a_value_and_not_one_that_repeats_it() {
    let history = open("#v1/history?ops=0.w2.0-;1.r2.2-6;2.w2.8-12;2.w1.14-18;3.r2.20-24");
    assert!(history.properties[0].arrows.iter().any(|arrow| arrow.from == 3));
}

#[test]
fn textbook_violations_get_their_usual_reasons() {
    use ArrowCause::{DequeuedFirst, InitialValue, ProgramOrder, RealTime, SeenInTurn};
    for (fields, model, expected) in [
        ("name=stale-read", "linearizable", &[RealTime, InitialValue][..]),
        ("name=two-orders", "sequential", &[SeenInTurn, SeenInTurn]),
        ("name=queue-overtaken", "linearizable", &[RealTime, DequeuedFirst]),
        (
            "ops=0.w1.0-4;1.w1_b.1-5;0.r0_b.6-9;1.r0.7-10&times=none",
            "sequential",
            &[ProgramOrder, InitialValue, ProgramOrder, InitialValue],
        ),
        ("ops=0.w1.0-4;1.r7.6-9", "linearizable", &[]),
        ("name=queue-twice", "linearizable", &[]),
    ] {
        let history = open(&format!("#v1/history?{fields}"));
        let arrows = &history.verdict(model).expect(model).arrows;
        assert_eq!(Vec::from_iter(arrows.iter().map(|it| it.cause)), expected, "{fields}");
    }
}
