//! A program that can run, and what it says of itself: messages, timers, inputs, settings, promises.

use crate::check::check;
use crate::mistake::{Mistake, Spot, mistake};
use crate::parse::{MOST_SOURCE, Parsed, Storage, Threshold, Used, Variable, parse};
use crate::process::Process;
use crate::tree::{Builtin, Function};
use crate::uses::Uses;
use crate::value::Value;
use crate::warnings::warnings;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// A function that reacts: to a message, a timer or an input.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Handler {
    /// `prepare` for `def on_prepare(...)`.
    pub name: Arc<str>,
    /// The names of its parameters, without `sender`.
    pub fields: Arc<[String]>,
    /// Where the function begins.
    pub at: Spot,
    /// True if a function of the program also calls it directly.
    pub is_called: bool,
    pub(crate) has_sender: bool,
    pub(crate) function: usize,
}

/// What a promise demands of the runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Demand {
    /// `never_...` is false in every state.
    Never,
    /// `always_...` is true in every state.
    Always,
    /// `eventually_...` is true at the end.
    Eventually,
}

/// A property of the program's own: a function over all processes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Promise {
    /// The whole name of the function, which is its title: `never_two_leaders`.
    pub name: Arc<str>,
    pub demand: Demand,
    pub at: Spot,
    /// The variables of processes on which it depends, by their places in [`Program::variables`].
    pub reads: Vec<usize>,
    pub(crate) function: usize,
}

/// A quorum that processes gather: `len(votes) >= majority`.
#[derive(Clone, Debug)]
pub(crate) struct Gathering {
    /// The kind of message that brings the answers.
    pub name: Arc<str>,
    pub threshold: Threshold,
}

/// A program without mistakes.
pub struct Program {
    source: Box<str>,
    /// The variables of each process: first those that it is given, then its own in the program's order.
    pub variables: Vec<Variable>,
    pub messages: Vec<Handler>,
    pub timers: Vec<Handler>,
    /// What a person can ask of a process: functions `on_...` that no message and no timer calls.
    pub inputs: Vec<Handler>,
    pub promises: Vec<Promise>,
    /// Probable mistakes that do not keep the program from running.
    pub warnings: Vec<Mistake>,
    /// True if it solves consensus: it calls `decide`.
    pub decides: bool,
    /// True if it delivers the messages of a broadcast.
    pub delivers: bool,
    /// True if it gives events timestamps.
    pub stamps: bool,
    pub(crate) functions: Vec<Function>,
    pub(crate) start: Option<usize>,
    pub(crate) gatherings: Vec<Gathering>,
    /// The variables in stable storage.
    pub(crate) disk: Vec<usize>,
    /// True if it ever makes a random choice, so that a step may have to be repeated.
    pub(crate) is_random: bool,
}

/// Every process has its program with it, and a printed state is not to repeat it.
impl fmt::Debug for Program {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Program")
    }
}

/// Programs with the same text are the same.
impl PartialEq for Program {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other) || self.source == other.source
    }
}

impl Eq for Program {}

/// All processes of a run have the same program, so that their hashes need none.
impl Hash for Program {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

/// Reads a program.
///
/// # Errors
///
/// All mistakes that were found, at most one for each line.
pub fn read(source: &str) -> Result<Arc<Program>, Vec<Mistake>> {
    if source.len() > MOST_SOURCE {
        return Err(vec![mistake!(
            Spot { line: 1, column: 1 },
            "This program is too long: 64 KB are read at most.",
            "这个程序太长了：最多 64 KB。"
        )]);
    }
    // A lone carriage return ends a line, as in Python.
    let has_lone_return = source.matches('\r').count() > source.matches("\r\n").count();
    let unix = has_lone_return.then(|| source.replace("\r\n", "\n").replace('\r', "\n"));
    let source = unix.as_deref().unwrap_or(source);
    let parsed = parse(source);
    if !parsed.mistakes.is_empty() {
        return Err(sorted(parsed.mistakes));
    }
    let all = parsed.uses.clone();
    let uses = Uses::new(&all, &parsed.variables, parsed.functions.len());
    let mut program = Program::new(source, parsed, &uses);
    let mistakes = check(&program, &uses);
    if !mistakes.is_empty() {
        return Err(sorted(mistakes));
    }
    program.warnings = warnings(&program, &uses);
    let program = Arc::new(program);
    let failure = |n| Process::new(&program, 0, n, &[]).failure().cloned();
    match failure(3) {
        // `third = others[2]` needs more than three processes.
        Some(mistake) if failure(5).is_some() && failure(9).is_some() => Err(vec![mistake]),
        _ => Ok(program),
    }
}

/// Lines without comments; those that have nothing else are left out.
fn bare<'a>(lines: impl Iterator<Item = &'a str>) -> String {
    let code = lines.map(|line| line.split('#').next().unwrap_or_default().trim_end());
    code.filter(|line| !line.is_empty()).collect::<Vec<_>>().join("\n")
}

/// The first mistake of each line: others in it may follow from it. The same sentence is told once.
fn sorted(mistakes: Vec<Mistake>) -> Vec<Mistake> {
    let mut all: Vec<Mistake> = Vec::new();
    for mistake in mistakes {
        let place = all.binary_search_by_key(&mistake.at.line, |known| known.at.line);
        let is_known = all.iter().any(|known| known.is_same(&mistake));
        if let (Err(place), false) = (place, is_known) {
            all.insert(place, mistake);
        }
    }
    all
}

impl Program {
    fn new(source: &str, parsed: Parsed, uses: &Uses) -> Self {
        let Parsed { mut variables, functions, thresholds, .. } = parsed;
        for (variable, changes) in variables.iter_mut().zip(&uses.changed) {
            variable.changes = *changes;
        }
        let is_on_disk = |place: &usize| variables[*place].storage == Storage::Disk;
        let disk = (0..variables.len()).filter(is_on_disk).collect();
        let start = functions.iter().position(|function| function.name == "on_start");
        let calls = |builtin| uses.all.iter().any(|one| one.what == Used::Builtin(builtin));
        let is_random = calls(Builtin::Choice);
        let [decides, delivers, stamps] =
            [Builtin::Decide, Builtin::Deliver, Builtin::Stamp].map(calls);
        let mut program = Self {
            source: source.into(),
            variables,
            messages: Vec::new(),
            timers: Vec::new(),
            inputs: Vec::new(),
            promises: Vec::new(),
            warnings: Vec::new(),
            functions,
            start,
            gatherings: Vec::new(),
            disk,
            is_random,
            decides,
            delivers,
            stamps,
        };
        for place in 0..program.functions.len() {
            program.classify(place, uses);
        }
        program.find_gatherings(thresholds, uses);
        program
    }

    /// Finds out by its name what a function is for.
    fn classify(&mut self, place: usize, uses: &Uses) {
        let function = &self.functions[place];
        if let Some(demand) = demand(&function.name) {
            let reads = self.read_by(place, uses);
            let (name, at) = (function.name.as_str().into(), function.at);
            self.promises.push(Promise { name, demand, at, reads, function: place });
            return;
        }
        let Some(name) = function.name.strip_prefix("on_").filter(|name| *name != "start") else {
            return;
        };
        let (is_sent, is_timer) = (uses.sent.contains(name), uses.timers.contains(name));
        let has_sender = function.parameters.first().is_some_and(|first| first == "sender");
        let handler = Handler {
            name: name.into(),
            fields: function.parameters[usize::from(has_sender)..].into(),
            at: function.at,
            is_called: uses.called[place],
            has_sender,
            function: place,
        };
        if is_timer {
            self.timers.push(handler.clone());
        }
        if is_sent || has_sender && !is_timer {
            self.messages.push(handler);
        } else if !is_timer {
            self.inputs.push(handler);
        }
    }

    /// The variables of processes that a promise reads, also by the functions that it calls.
    fn read_by(&self, promise: usize, uses: &Uses) -> Vec<usize> {
        let mut names = BTreeSet::new();
        for one in uses.reached_from(promise) {
            if let Used::Attribute(name) = &one.what {
                names.insert(name.as_str());
            }
        }
        let is_read = |place: &usize| names.contains(self.variables[*place].name.as_str());
        (0..self.variables.len()).filter(is_read).collect()
    }

    /// The quorums that the program waits for. Each has the name of the message that brings its answers.
    fn find_gatherings(&mut self, thresholds: Vec<Threshold>, uses: &Uses) {
        let mut bringers = BTreeMap::new();
        for message in &self.messages {
            for one in uses.reached_from(message.function) {
                if let Used::Answer(variable) = one.what {
                    bringers.entry(variable).or_insert(&message.name);
                }
            }
        }
        let gathering = |threshold: Threshold| {
            let name = Arc::clone(bringers.get(&threshold.variable)?);
            Some(Gathering { name, threshold })
        };
        self.gatherings = thresholds.into_iter().filter_map(gathering).collect();
    }

    pub fn source(&self) -> &str {
        &self.source
    }

    /// The program without comments and empty lines.
    pub fn bare(&self) -> String {
        bare(self.source.lines())
    }

    /// The functions by which a run is judged, each without comments: the promises, and all that they call.
    pub fn judges(&self) -> BTreeSet<String> {
        let text = |function: &Function| {
            let mut lines = self.source.lines().skip(function.at.line as usize - 1);
            let is_within = |line: &&str| line.is_empty() || line.starts_with([' ', '\t', '#']);
            let first = lines.next();
            bare(first.into_iter().chain(lines.take_while(is_within)))
        };
        let texts: Vec<(&str, String)> =
            self.functions.iter().map(|one| (one.name.as_str(), text(one))).collect();
        let mut wanted: Vec<&str> = self.promises.iter().map(|one| &*one.name).collect();
        let mut found = BTreeSet::new();
        while let Some(name) = wanted.pop() {
            let Some((_, text)) = texts.iter().find(|(of, _)| *of == name) else { continue };
            if found.insert(text.clone()) {
                let is_called = |name: &&str| text.contains(&format!("{name}("));
                wanted.extend(texts.iter().map(|(name, _)| *name).filter(is_called));
            }
        }
        found
    }

    /// The settings with their initial values, which are whole numbers from 0, or True and False.
    pub fn settings(&self) -> impl Iterator<Item = (&Variable, Value)> {
        let variables = self.variables.iter().filter(|one| one.storage == Storage::Setting);
        variables.filter_map(|variable| Some((variable, variable.constant()?)))
    }

    /// Judges a promise in a state of the whole system.
    ///
    /// `views` has the [`Process::view`] of each process. `one` is any of them: it knows n and the settings.
    ///
    /// # Errors
    ///
    /// The mistake that the promise ran into.
    pub fn holds(
        &self,
        promise: &Promise,
        one: &Process,
        views: Vec<Value>,
    ) -> Result<bool, Mistake> {
        let value = one.judge(promise.function, Value::list(views))?;
        Ok(value.is_true() != (promise.demand == Demand::Never))
    }
}

/// What the name of a function promises.
pub(crate) fn demand(name: &str) -> Option<Demand> {
    let demands = [
        ("never_", Demand::Never),
        ("always_", Demand::Always),
        ("eventually_", Demand::Eventually),
    ];
    demands.into_iter().find(|(prefix, _)| name.starts_with(prefix)).map(|(_, demand)| demand)
}
