//! Test helpers: a minimal simulator for programs, and formatted diagnostics.

use bivalent_python::{
    Diagnostic, Effect, Faults, Message, Process, ProgramProperty, Stimulus, TemporalOperator,
    Value, compile, in_language,
};
use bivalent_wire::words::Language;
use std::collections::BTreeMap;
use std::sync::Arc;

/// The folders of `src/protocols/cases` whose programs the editor offers.
pub const EXAMPLES: [&str; 11] = [
    "lamport-clocks",
    "ring-election",
    "two-phase-commit",
    "failure-detector",
    "broadcast",
    "total-order",
    "lamport-order",
    "snapshot",
    "raft-election",
    "raft-log",
    "paxos",
];

fn english_source(name: &str, file: &str) -> String {
    let path = format!("{}/../protocols/cases/{name}/{file}", env!("CARGO_MANIFEST_DIR"));
    in_language(&std::fs::read_to_string(&path).expect(&path), Language::English)
}

/// Returns the source of a built-in example.
pub fn example_source(name: &str) -> String {
    english_source(name, "program.py")
}

/// Returns the exercise version of a built-in example.
pub fn exercise_source(name: &str) -> String {
    english_source(name, "exercise.py")
}

/// Returns the names of the built-in functions and methods, from the source that lists them.
pub fn library_names() -> impl Iterator<Item = &'static str> {
    let lines = include_str!("../library.rs").lines();
    lines.filter_map(|line| line.strip_prefix("        \"")?.split('"').next())
}

/// Returns a program's compile errors, or else its runtime error when it starts and receives `ask`
/// with 5 from p1.
pub fn diagnostics(source: &str) -> Vec<Diagnostic> {
    let program = match compile(source) {
        Ok(program) => program,
        Err(diagnostics) => return diagnostics,
    };
    let mut process = Process::new(&program, 0, 3, &[]);
    process.react(Stimulus::Start);
    process.react(Stimulus::Receive(1, Message::new("ask", vec![Value::Int(5)])));
    process.failure().cloned().into_iter().collect()
}

/// Formats a program's diagnostics, one per line.
pub fn format_diagnostics(source: &str) -> String {
    let lines = diagnostics(source).into_iter().map(|diagnostic| {
        format!(
            "{}:{} {}",
            diagnostic.at.line,
            diagnostic.at.column,
            diagnostic.message(Language::English)
        )
    });
    lines.collect::<Vec<_>>().join("\n")
}

/// Formats the diagnostics of a handler whose body is `lines`, starting at line 2.
pub fn body_diagnostics(lines: &str) -> String {
    let lines = lines.replace('\n', "\n    ");
    format_diagnostics(&format!(
        "def on_ask(sender, value):\n    {lines}\n\nvotes = {{}}\nballot = 0\nheard = set()\nlog = []\n"
    ))
}

/// Processes on a network that reorders and loses messages.
pub struct Simulator {
    pub processes: Vec<Process>,
    disks: Vec<Arc<[Value]>>,
    in_flight: Vec<(u32, u32, Message)>,
    timers: BTreeMap<(u32, Arc<str>), u32>,
    pub decisions: Vec<u32>,
    /// The values that each process has delivered.
    pub delivered: Vec<Vec<Value>>,
    /// The send and receive timestamps of each received message.
    stamps: Vec<(u64, u64)>,
    rng: u64,
    /// One in `loss` messages is lost.
    pub loss: usize,
}

impl Simulator {
    pub fn new(source: &str, n: u32, seed: u64) -> Self {
        let program = compile(source).unwrap_or_else(|diagnostics| panic!("{diagnostics:?}"));
        let processes: Vec<Process> = (0..n).map(|me| Process::new(&program, me, n, &[])).collect();
        let mut simulator = Self {
            disks: processes.iter().map(Process::disk).collect(),
            processes,
            in_flight: Vec::new(),
            timers: BTreeMap::new(),
            decisions: Vec::new(),
            delivered: vec![Vec::new(); n as usize],
            stamps: Vec::new(),
            rng: seed * 2 + 1,
            loss: usize::MAX,
        };
        (0..n).for_each(|p| simulator.react(p, Stimulus::Start));
        simulator
    }

    fn draw(&mut self, below: usize) -> usize {
        self.rng = self.rng.wrapping_mul(0x5851_F42D_4C95_7F2D).wrapping_add(0x1405_7B7E_F767_814F);
        (self.rng >> 33) as usize % below
    }

    pub fn react(&mut self, p: u32, stimulus: Stimulus) {
        let sent = match &stimulus {
            Stimulus::Receive(_, message) => message.fields.first().cloned(),
            _ => None,
        };
        for effect in self.processes[p as usize].react(stimulus).effects {
            if let (Effect::Stamp(stamp), Some(Value::Int(sent))) = (&effect, &sent) {
                self.stamps.push((*sent as u64, *stamp));
            }
            self.perform(p, effect);
        }
        assert_eq!(self.processes[p as usize].failure(), None);
    }

    fn perform(&mut self, p: u32, effect: Effect) {
        match effect {
            Effect::Send { to, message } => {
                let is_lost = self.loss != usize::MAX && self.draw(self.loss) == 0;
                self.in_flight.extend((!is_lost).then_some((p, to, message)));
            }
            Effect::SetTimer { name, from, to, .. } => {
                let time = from + self.draw((to - from + 1) as usize) as u32;
                self.timers.insert((p, name), time);
            }
            Effect::CancelTimer(name, _) => drop(self.timers.remove(&(p, name))),
            Effect::Persist(disk) => self.disks[p as usize] = disk,
            Effect::Decide(value) => self.decisions.push(value),
            Effect::Deliver(value) => self.delivered[p as usize].push(value),
            Effect::Choose(options) => {
                let option = self.draw(options as usize) as u32;
                self.react(p, Stimulus::Chosen(option));
            }
            _ => {}
        }
    }

    /// Runs `steps` steps. A timer fires when no message is in flight, and sometimes earlier.
    pub fn run(&mut self, steps: u32) {
        for _ in 0..steps {
            if !self.in_flight.is_empty() && (self.timers.is_empty() || self.draw(10) > 0) {
                let next = self.draw(self.in_flight.len());
                let (from, to, message) = self.in_flight.swap_remove(next);
                self.react(to, Stimulus::Receive(from, message));
                continue;
            }
            let next = self.timers.iter().min_by_key(|(_, time)| **time);
            let Some((key, past)) = next.map(|(key, time)| (key.clone(), *time)) else { return };
            self.timers.remove(&key);
            self.timers.values_mut().for_each(|time| *time -= past);
            self.react(key.0, Stimulus::Timer(key.1, [None; 2]));
        }
    }

    /// Runs with a crash and recovery after every seventh step.
    pub fn run_with_crashes(&mut self, crashes: u32) {
        for _ in 0..crashes {
            self.run(7);
            let p = self.draw(self.processes.len());
            self.timers.retain(|(of, _), _| *of != p as u32);
            self.processes[p] = self.processes[p].after_crash(&self.disks[p]);
            self.react(p as u32, Stimulus::Start);
        }
    }

    /// Formats a variable of process `p`.
    pub fn format_variable(&self, p: usize, name: &str) -> String {
        let process = &self.processes[p];
        let mut variables = process.program().variables.iter();
        let index = variables.position(|variable| variable.name == name).expect("a variable");
        process.variables()[index].to_string()
    }

    /// True if the program's first property holds.
    pub fn first_property_holds(&self) -> bool {
        let program = self.processes[0].program();
        let property = &program.properties[0];
        let views = self
            .processes
            .iter()
            .map(|one| one.view_with_faults(property, Faults::default()))
            .collect();
        property_holds(property, &self.processes[0], views).expect("a property without errors")
    }

    /// True if each process's deliveries are a prefix of one common sequence.
    pub fn delivers_in_order(&self) -> bool {
        let longest = self.delivered.iter().max_by_key(|all| all.len()).expect("processes");
        self.delivered.iter().all(|all| longest.starts_with(all))
    }

    /// True if every receive has a greater timestamp than its send.
    pub fn clock_condition_holds(&self) -> bool {
        !self.stamps.is_empty() && self.stamps.iter().all(|(sent, received)| sent < received)
    }

    pub fn has_agreement(&self) -> bool {
        self.decisions.iter().all(|value| *value == self.decisions[0])
    }
}

/// Evaluates a property in a global state. `views` has a view of each process, and `process` is any
/// of them.
pub fn property_holds(
    property: &ProgramProperty,
    process: &Process,
    views: Vec<Value>,
) -> Result<bool, Diagnostic> {
    let value = process.evaluate_property(property, views)?.goals != 0;
    Ok(value != (property.operator == TemporalOperator::Never))
}
