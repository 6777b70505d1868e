//! Lets CPython judge the variables that a crash inside a step leaves, in runs and in searches. The
//! simulator and the search share that code, so neither can vouch for the other.

use crate::support::exhaustive::explore;
use bivalent::protocols::python::scripts;
use bivalent::session::open;
use bivalent::wire::link::fragment::pack;
use bivalent::wire::{FaultBudget, SearchTarget};
use bivalent_testing::sample_size;

const RECORDED: &str = include_str!("interrupted.golden");

const START: &str = "processes: assume = 3
crashes: assume = 1
correct: assume = 1, 2
x = 0
seen = []
d: disk = 0
rows: disk = []
def on_start():
    if me == 1:
        send(0, 'go')
def on_a(sender):
    pass
def on_go(sender):
";

const VARIABLES: [&str; 4] = ["x", "seen", "d", "rows"];
const BEFORE_THE_STEP: &str = "[0, [], 0, []]";

struct Handler<'a> {
    body: &'a str,
    /// The variables after a crash that follows one, two, three... actions, up to the handler's end.
    states: Vec<&'a str>,
}

fn handlers() -> impl Iterator<Item = Handler<'static>> {
    let rows = RECORDED.lines().skip(1).map(|line| line.split('\t').collect::<Vec<_>>());
    // A crash before the first action leaves no trace of the step.
    let all = rows.filter(|columns| columns.len() > 2);
    all.map(|columns| Handler { body: columns[0], states: columns[2..].to_vec() })
}

impl Handler<'_> {
    fn link(&self, property: &str) -> String {
        let body: String = self.body.split('|').map(|line| format!("    {line}\n")).collect();
        format!("#v1/own?code={}", pack(&format!("{START}{body}{property}")))
    }

    fn variables_after_crash(&self, actions: usize) -> String {
        let mut run = open(&self.link("")).expect("it is a link");
        run.act(&format!("crashduring.0.{actions};next.1-1")).expect("the message is in transit");

        let process = &scripts(run.machine().engine())[0].inner;
        let value = |name| {
            let index = process.program().variables.iter().position(|it| it.name == name);
            process.variables()[index.expect("it is a variable")].to_literal()
        };
        format!("[{}]", VARIABLES.map(value).join(", "))
    }

    /// True if a search finds a state in which the variables of p0 meet a condition.
    fn search_finds(&self, condition: &str) -> bool {
        let values = VARIABLES.map(|name| format!("processes[0].{name}")).join(", ");
        let property = format!("def never_so(processes):\n    return [{values}] {condition}\n");
        let run = open(&self.link(&property)).expect("it is a link");
        let crash = FaultBudget { crashes: 1, ..FaultBudget::default() };
        explore(&run, SearchTarget::Violation, crash).trace.is_some()
    }
}

#[test]
fn crash_leaves_the_variables_that_cpython_has_at_that_moment() {
    assert!(handlers().count() > 80);
    for handler in handlers() {
        for (actions, expected) in (1..).zip(&handler.states) {
            let found = handler.variables_after_crash(actions);
            assert_eq!(found, *expected, "{} after {actions} actions", handler.body);
        }
    }
}

#[test]
fn search_finds_the_states_of_cpython_and_no_others() {
    for handler in handlers().take(sample_size(15, 100)) {
        let Handler { body, states } = &handler;
        let others = format!("not in [{BEFORE_THE_STEP}, {}]", states.join(", "));
        assert!(!handler.search_finds(&others), "{body}");

        for state in states.iter().filter(|state| **state != BEFORE_THE_STEP) {
            assert!(handler.search_finds(&format!("== {state}")), "{body} misses {state}");
        }
    }
}
