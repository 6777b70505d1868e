//! Checks that programs with `await` run as CPython's coroutines do. `coroutines.py` generates the
//! programs and their schedules, runs them, and describes the format of its output. `tasks.py` does
//! the same for locks and tasks, in asyncio's event loop.

use bivalent_python::{Effect, Message, Process, Stimulus, TimerKeys, Value, compile};
use std::process::Command;
use std::sync::Arc;

const PROCESSES: u32 = 3;

/// The number of predefined variables, which come first.
const PREDEFINED: usize = 7;

/// The rare situations that the schedules of `coroutines.py` must cover.
const AWAIT_SITUATIONS: &[&str] = &[
    "competing-waiters",
    "concurrent-invocations",
    "duplicated-reply",
    "duplicated-request",
    "late-reply",
    "reply-after-restart",
    "restored-disk",
    "spawned-invocation",
];

/// Those of `tasks.py`.
const TASK_SITUATIONS: &[&str] = &[
    "created-task",
    "empty-gather",
    "gather-results",
    "gather-timeout",
    "late-reply",
    "lock-queue",
    "reply-after-restart",
];

/// A program, and its run in CPython.
#[derive(Default)]
struct Case<'a> {
    source: String,
    /// The steps of the schedule, each with the state after it.
    steps: Vec<(&'a str, &'a str)>,
    situations: Vec<&'a str>,
}

/// A message in transit.
#[derive(Clone)]
struct Envelope {
    from: usize,
    to: usize,
    message: Message,
}

/// A process and its timers.
struct Node {
    process: Process,
    /// The pending timers, in order of setting.
    timers: Vec<(Arc<str>, TimerKeys)>,
    /// The text of the entries of `trace` that earlier states have shown.
    shown_entries: String,
}

impl Node {
    fn new(process: Process) -> Self {
        Self { process, timers: Vec::new(), shown_entries: String::new() }
    }

    fn cancel_timer(&mut self, timer: &(Arc<str>, TimerKeys)) {
        self.timers.retain(|pending| pending != timer);
    }

    /// Formats the first four declared variables. The first, `trace`, shows only its new entries.
    fn format_variables(&mut self) -> String {
        let variables = &self.process.variables()[PREDEFINED..][..4];
        let values: Vec<String> = variables.iter().map(Value::to_literal).collect();

        let trace = values[0].as_str();
        let entries = trace.strip_circumfix('[', ']').unwrap_or(trace);
        let gained = entries.trim_prefix(self.shown_entries.as_str());
        self.shown_entries = entries.to_owned();

        format!("[{}] {}", gained.trim_start_matches(", "), values[1..].join(" "))
    }
}

/// The processes of one run, and the network between them.
struct System {
    nodes: Vec<Node>,
    /// The messages in transit, in order of sending.
    in_transit: Vec<Envelope>,
}

impl System {
    /// Performs a step of a schedule. Returns the process whose state is compared.
    fn perform(&mut self, step: &str) -> usize {
        let (action, operands) = step.split_once(' ').expect("an action with operands");
        let operands: Vec<usize> =
            operands.split(' ').map(|operand| operand.parse().expect("a number")).collect();

        let (actor, stimulus) = match (action, operands.as_slice()) {
            ("start", &[actor]) => (actor, Stimulus::Start),
            ("restart", &[actor]) => {
                let crashed = &self.nodes[actor].process;
                let recovered = crashed.after_crash(&crashed.disk());
                self.nodes[actor] = Node::new(recovered);
                (actor, Stimulus::Start)
            }
            ("deliver", &[position]) => {
                let Envelope { from, to, message } = self.in_transit.remove(position);
                (to, Stimulus::Receive(from as u32, message))
            }
            ("duplicate", &[position]) => {
                let Envelope { from, to, message } = self.in_transit[position].clone();
                (to, Stimulus::Receive(from as u32, message))
            }
            ("drop", &[position]) => return self.in_transit.remove(position).to,
            ("fire", &[actor, position]) => {
                let (name, keys) = self.nodes[actor].timers.remove(position);
                (actor, Stimulus::Timer(name, keys))
            }
            _ => panic!("unknown step: {step}"),
        };

        self.react(actor, stimulus);
        actor
    }

    fn react(&mut self, actor: usize, stimulus: Stimulus) {
        let node = &mut self.nodes[actor];
        for effect in node.process.react(stimulus).effects {
            match effect {
                Effect::Send { to, message } => {
                    self.in_transit.push(Envelope { from: actor, to: to as usize, message });
                }
                Effect::SetTimer { name, keys, .. } => {
                    let timer = (name, keys);
                    node.cancel_timer(&timer);
                    node.timers.push(timer);
                }
                Effect::CancelTimer(name, keys) => node.cancel_timer(&(name, keys)),
                _ => {}
            }
        }
    }

    /// Formats the state of a process as `coroutines.py` does, or returns its runtime error.
    fn format_state(&mut self, actor: usize) -> String {
        let node = &mut self.nodes[actor];
        if let Some(failure) = node.process.failure() {
            return failure.to_string();
        }

        let variables = node.format_variables();
        format!("{variables} | {} {}", self.in_transit.len(), node.timers.len())
    }
}

fn parse_cases(output: &str) -> Vec<Case<'_>> {
    let mut cases = Vec::new();
    let mut case = Case::default();
    for line in output.lines().skip(1) {
        if let Some(step) = line.strip_prefix("#> ") {
            case.steps.push(step.split_once(": ").expect("a step and a state"));
        } else if let Some(situations) = line.strip_prefix("#=") {
            case.situations = situations.split_whitespace().collect();
            cases.push(std::mem::take(&mut case));
        } else {
            case.source += line;
            case.source.push('\n');
        }
    }
    cases
}

/// Replays a schedule. Returns a report of the first difference from CPython, if there is one.
fn find_difference(case: &Case<'_>) -> Option<String> {
    let source = &case.source;
    let program = match compile(source) {
        Ok(program) => program,
        Err(errors) => return Some(format!("{source}does not compile: {}\n", errors[0])),
    };

    let nodes = (0..PROCESSES).map(|me| Node::new(Process::new(&program, me, PROCESSES, &[])));
    let mut system = System { nodes: nodes.collect(), in_transit: Vec::new() };

    let mut report = source.clone();
    for &(step, expected) in &case.steps {
        let actor = system.perform(step);
        let found = system.format_state(actor);
        if found != expected {
            report += &format!("{step} (p{actor})\n  CPython: {expected}\n  found:   {found}\n");
            return Some(report);
        }
        report += &format!("{step} (p{actor}): {found}\n");
    }
    None
}

fn compare_with_cpython(output: &str, count: usize, situations: &[&str]) {
    let cases = parse_cases(output);
    assert_eq!(cases.len(), count);

    let differences: Vec<String> = cases.iter().filter_map(find_difference).collect();
    if let Some(shortest) = differences.iter().min_by_key(|report| report.len()) {
        panic!("{} of {count} programs differ. The shortest:\n{shortest}", differences.len());
    }

    // Schedules that only answer each call in time would miss most of the rules.
    for situation in situations {
        let runs = cases.iter().filter(|case| case.situations.contains(situation)).count();
        assert!(runs * 40 >= count, "only {runs} of {count} runs have {situation}");
    }
}

/// Runs a script of this folder, and compares the programs that it generates.
fn compare_generated(script: &str, count: usize, situations: &[&str]) {
    let script = format!("{}/tests/cpython/{script}", env!("CARGO_MANIFEST_DIR"));
    let seed = std::env::var("SEED").unwrap_or_else(|_| "2".to_owned());
    let arguments = [script, count.to_string(), seed];
    let output = Command::new("python3").args(arguments).output().expect("python3");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    compare_with_cpython(&String::from_utf8_lossy(&output.stdout), count, situations);
}

#[test]
fn recorded_programs_with_await_run_as_in_cpython() {
    compare_with_cpython(include_str!("coroutines.golden"), 100, AWAIT_SITUATIONS);
}

#[test]
#[ignore = "slow"]
fn three_thousand_programs_with_await_run_as_in_cpython() {
    compare_generated("coroutines.py", 3000, AWAIT_SITUATIONS);
}

#[test]
fn recorded_programs_with_tasks_run_as_in_asyncio() {
    compare_with_cpython(include_str!("tasks.golden"), 100, TASK_SITUATIONS);
}

#[test]
#[ignore = "slow"]
fn thousand_programs_with_tasks_run_as_in_asyncio() {
    compare_generated("tasks.py", 1000, TASK_SITUATIONS);
}
