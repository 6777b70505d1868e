//! A compiled program, with its messages, timers, inputs, settings and properties.

use crate::assertions::{Assertion, find_assertions};
use crate::ast::{ExpressionKind, Function, Initializer};
use crate::calls::{self, Calls, check_awaits};
use crate::check::{check_program, check_references};
use crate::class::Class;
use crate::declarations::{Count, Declarations};
use crate::diagnostic::{Diagnostic, SourceLocation, diagnostic};
use crate::differences::find_differences;
use crate::differences::runtime::Difference;
use crate::faults::{Scope, find_scopes};
use crate::labels::{Labels, read_labels};
use crate::lexer::MAX_DIAGNOSTICS;
use crate::library::Builtin;
use crate::loops::find_independent_loops;
use crate::mentions;
use crate::order::find_order_uses;
use crate::parse::{
    MAX_SOURCE_BYTES, ParsedProgram, Reference, ReferenceKind, Storage, Threshold, Variable, parse,
};
use crate::process::Process;
use crate::references::ReferenceIndex;
use crate::show::Shown;
use crate::value::Value;
use crate::variables::Variables;
use crate::warnings::{find_warnings, ineffective_properties};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::hash::{Hash, Hasher};
use std::sync::{Arc, OnceLock};

/// A function that handles a message, a timer or an input.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Handler {
    /// The name of the message, timer or input: `prepare` for `def on_prepare(...)`.
    pub name: Arc<str>,
    /// The names of the handler's parameters, without `sender`.
    pub fields: Arc<[String]>,
    /// The location of the function's definition.
    pub at: SourceLocation,
    /// True if a function of the program also calls this handler directly.
    pub is_called: bool,
    pub(crate) has_sender: bool,
    /// The index of the author's function. For a reply, it is the one that returns the result.
    pub(crate) function: usize,
    /// The index of the function to run, which may be a generated one.
    pub(crate) entry: usize,
    /// True if that function takes the sender and the number of a call before the fields.
    pub(crate) takes_call: bool,
}

/// The temporal operator of a property, given by the prefix of its name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TemporalOperator {
    /// `never_...` is false in every state.
    Never,
    /// `always_...` is true in every state.
    Always,
    /// `eventually_...` is true when the run ends, or infinitely often.
    Eventually,
    /// `eventually_always_...` is true from some step on.
    EventuallyAlways,
    /// `leads_to_...` returns a condition and a goal. Whenever the condition is true, the goal is
    /// true then or later.
    LeadsTo,
    /// `reachable_...` is true at some step of some run.
    Reachable,
}

impl TemporalOperator {
    pub fn is_safety(self) -> bool {
        matches!(self, Self::Never | Self::Always)
    }

    /// True for a property that only a run's end or an infinite run can violate.
    pub fn is_liveness(self) -> bool {
        !self.is_safety() && self != Self::Reachable
    }
}

/// The truth values that a property function returns, as one bit for each of its pairs. A function
/// that returns a single truth value has only a goal.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct TruthValues {
    pub conditions: u128,
    pub goals: u128,
    /// The number of pairs, or 0 for a single truth value.
    pub pairs: u32,
}

/// A user-defined property: a predicate over all processes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProgramProperty {
    /// The function's full name: `never_two_leaders`.
    pub name: Arc<str>,
    /// The first line of the function's docstring.
    pub title: Option<String>,
    pub operator: TemporalOperator,
    pub at: SourceLocation,
    /// The process variables that the property reads, as indexes into [`Program::variables`].
    pub reads: Vec<usize>,
    pub scope: Scope,
    pub(crate) function: usize,
}

impl ProgramProperty {
    /// Returns the error for a result of the wrong form. It says nothing about the processes, and so
    /// violates nothing.
    pub(crate) fn malformed(&self) -> Diagnostic {
        Difference::MalformedProperty.warning_at(self.at).at_limit(Difference::MalformedProperty)
    }
}

/// A quorum condition in the source, such as `len(votes) >= majority`.
#[derive(Clone, Debug)]
pub(crate) struct QuorumCondition {
    /// The kind of message that carries the replies.
    pub name: Arc<str>,
    pub threshold: Threshold,
}

/// A program that compiled without errors.
#[derive(Default)]
pub struct Program {
    source: Box<str>,
    /// The variables of each process: the predefined ones, then the declared ones in source order.
    pub variables: Vec<Variable>,
    pub messages: Vec<Handler>,
    pub timers: Vec<Handler>,
    /// User inputs: the `on_...` functions that handle no message or timer.
    pub inputs: Vec<Handler>,
    pub properties: Vec<ProgramProperty>,
    pub assertions: Vec<Assertion>,
    pub declarations: Declarations,
    pub classes: Vec<Arc<Class>>,
    pub(crate) shown: Vec<(Shown, Function)>,
    /// The value of `chinese: show`, which only a process of the finished program can compute.
    pub(crate) labels: OnceLock<Labels>,
    /// Probable bugs that do not prevent the program from running.
    pub warnings: Vec<Diagnostic>,
    /// The line of the first of these warnings that withholds the tick, usually because some code
    /// means something else in Python. See also [`Process::differences`].
    pub difference_line: Option<u32>,
    /// True if the program calls `decide`, and so implements consensus.
    pub decides: bool,
    /// True if the program calls `deliver`, and so implements a broadcast.
    pub delivers: bool,
    /// True if the program calls `submit` to mark the start of a broadcast.
    pub submits: bool,
    /// True if the program calls `respond`, and so implements a register.
    pub responds: bool,
    /// True if the program calls `stamp` to timestamp events.
    pub stamps: bool,
    /// True if the program calls `now`.
    pub reads_clock: bool,
    /// The names of the settings that neither code nor a declaration reads.
    pub unread_settings: Vec<String>,
    pub(crate) functions: Vec<Function>,
    pub(crate) closures: Vec<Function>,
    pub(crate) calls: Calls,
    pub(crate) initializers: Vec<Initializer>,
    pub(crate) start: Option<usize>,
    pub(crate) quorum_conditions: Vec<QuorumCondition>,
    /// The indexes of the variables in stable storage.
    pub(crate) disk: Vec<usize>,
    /// The result of [`find_independent_loops`].
    pub(crate) independent_loops: BTreeSet<SourceLocation>,
}

impl Program {
    /// True if no event, not even the start of a process, runs any of its code.
    pub fn has_no_handler(&self) -> bool {
        self.start.is_none() && self.handlers().next().is_none()
    }

    /// Returns the handlers of messages, timers and inputs.
    pub fn handlers(&self) -> impl Iterator<Item = &Handler> {
        self.messages.iter().chain(&self.timers).chain(&self.inputs)
    }
}

/// Omits the contents, which would otherwise be repeated in the state of every process.
impl fmt::Debug for Program {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Program")
    }
}

/// Programs are equal if their sources are.
impl PartialEq for Program {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other) || self.source == other.source
    }
}

impl Eq for Program {}

/// Hashes nothing, because all processes of a run share one program.
impl Hash for Program {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

/// Compiles a program.
///
/// # Errors
///
/// Returns all errors found, at most one per line.
pub fn compile(source: &str) -> Result<Arc<Program>, Vec<Diagnostic>> {
    if source.len() > MAX_SOURCE_BYTES {
        return Err(vec![diagnostic!(
            SourceLocation { line: 1, column: 1 },
            "This program is too long: the limit is 64 KB.",
            "这个程序太长了：最多 64 KB。"
        )]);
    }
    // A lone carriage return ends a line, as in Python.
    let has_lone_return = source.matches('\r').count() > source.matches("\r\n").count();
    let unix = has_lone_return.then(|| source.replace("\r\n", "\n").replace('\r', "\n"));
    let source = unix.as_deref().unwrap_or(source);
    let parsed = parse(source);
    let misplaced = check_awaits(&parsed.functions, &parsed.closures);
    if !parsed.diagnostics.is_empty() {
        let certain = check_references(source, &parsed);
        return Err(first_per_line([parsed.diagnostics, certain].concat(), misplaced));
    }
    let all = parsed.references.clone();
    let uses = ReferenceIndex::new(&all, &parsed.variables, parsed.functions.len());
    let mut program = Program::new(source, parsed, &uses);
    let diagnostics = check_program(&program, &uses);
    if !diagnostics.is_empty() || !misplaced.is_empty() {
        return Err(first_per_line(diagnostics, misplaced));
    }

    let variables = Variables::new(&program);
    let differences = find_differences(&variables);
    let order_uses = find_order_uses(&variables, &mentions::find(&variables));
    program.independent_loops = find_independent_loops(&variables);
    for (variable, order_use) in program.variables.iter_mut().zip(order_uses) {
        variable.order_use = order_use;
    }

    let ineffective = ineffective_properties(&program, &uses);
    program.warnings.extend(differences.into_iter().chain(ineffective));
    program.difference_line = program.warnings.iter().map(|warning| warning.at.line).min();
    program.warnings = find_warnings(&program);
    calls::rewrite(&mut program);
    let program = Arc::new(program);
    program.labels.get_or_init(|| read_labels(&program));
    let failure = |n| Process::new(&program, 0, n, &[]).failure().cloned();
    match failure(program.declarations.processes.unwrap_or(3)) {
        // `third = others[2]` needs more than three processes.
        Some(diagnostic) if failure(5).is_some() && failure(9).is_some() => Err(vec![diagnostic]),
        _ => Ok(program),
    }
}

/// Removes comments, blank lines and docstrings of one line.
fn strip_comments<'a>(lines: impl Iterator<Item = &'a str>) -> String {
    let code = lines.map(|line| line.split('#').next().unwrap_or_default().trim_end());
    let is_docstring = |line: &str| {
        let text = line.trim_start().strip_circumfix("\"\"\"", "\"\"\"");
        text.is_some_and(|text| !text.contains('"'))
    };
    code.filter(|line| !line.is_empty() && !is_docstring(line)).collect::<Vec<_>>().join("\n")
}

/// Sorts errors by line. Keeps only the first error of a line, which may have caused the others.
///
/// A repeated message is dropped, because one edit corrects all its lines. Each of the `separate`
/// errors needs an edit of its own.
fn first_per_line(diagnostics: Vec<Diagnostic>, separate: Vec<Diagnostic>) -> Vec<Diagnostic> {
    let mut all: Vec<Diagnostic> = Vec::new();
    let first_separate = diagnostics.len();
    for (nth, diagnostic) in diagnostics.into_iter().chain(separate).enumerate() {
        let index = all.binary_search_by_key(&diagnostic.at.line, |known| known.at.line);
        let is_repeated =
            nth < first_separate && all.iter().any(|known| known.has_same_message(&diagnostic));
        if let (Err(index), false) = (index, is_repeated) {
            all.insert(index, diagnostic);
        }
    }
    all.truncate(MAX_DIAGNOSTICS);
    all
}

impl Program {
    fn new(source: &str, parsed: ParsedProgram, uses: &ReferenceIndex) -> Self {
        let ParsedProgram { mut variables, functions, thresholds, declarations, .. } = parsed;
        for (variable, changes) in variables.iter_mut().zip(&uses.changed) {
            variable.is_mutated = *changes;
        }
        let is_on_disk = |index: &usize| variables[*index].storage == Storage::Disk;
        let disk = (0..variables.len()).filter(is_on_disk).collect();
        let start = functions.iter().position(|function| function.name == "on_start");
        let calls =
            |builtin| uses.all.iter().any(|one| one.kind == ReferenceKind::Builtin(builtin));

        let mut program = Self {
            source: source.into(),
            declarations,
            variables,
            functions,
            closures: parsed.closures,
            classes: parsed.classes,
            shown: parsed.shown,
            initializers: parsed.initializers,
            warnings: parsed.warnings,
            start,
            disk,
            decides: calls(Builtin::Decide),
            delivers: calls(Builtin::Deliver),
            submits: calls(Builtin::Submit),
            responds: calls(Builtin::Respond),
            stamps: calls(Builtin::Stamp),
            reads_clock: calls(Builtin::Now),
            ..Self::default()
        };
        for index in 0..program.functions.len() {
            program.classify(index, uses);
        }
        program.find_quorum_conditions(thresholds, uses);
        find_scopes(&mut program, uses);
        program.assertions = find_assertions(&program, uses);
        program.find_constants(uses);
        program.find_unread_settings(uses);
        program
    }

    /// Returns one of the author's functions, or a generated one.
    #[inline]
    pub(crate) fn function(&self, index: usize) -> &Function {
        let generated = || &self.calls.functions[index - self.functions.len()];
        self.functions.get(index).unwrap_or_else(generated)
    }

    /// Returns the functions, the closures and the top-level statements.
    pub(crate) fn all_code(&self) -> impl Iterator<Item = &Function> {
        let top_level = self.initializers.iter().map(|initializer| &initializer.code);
        self.functions.iter().chain(&self.closures).chain(top_level)
    }

    /// Determines a function's role from its name.
    fn classify(&mut self, index: usize, uses: &ReferenceIndex) {
        let function = &self.functions[index];
        if let Some(operator) = property_operator(function, uses.called[index]) {
            let reads = self.read_by(index, uses);
            let name = function.name.as_str().into();
            let (at, title) = (function.at, function.summary.clone());
            let (scope, function) = (Scope::default(), index);
            let property = ProgramProperty { name, title, operator, at, reads, scope, function };
            self.properties.push(property);
            return;
        }
        let Some(name) = function.name.strip_prefix("on_").filter(|name| *name != "start") else {
            return;
        };
        let is_sent = uses.sent.contains(name);
        let is_timer = uses.timers.contains(name);
        let has_sender = function.parameters.first().is_some_and(|first| first == "sender");
        let handler = Handler {
            name: name.into(),
            fields: function.parameters[usize::from(has_sender)..].into(),
            at: function.at,
            is_called: uses.called[index],
            has_sender,
            function: index,
            entry: index,
            takes_call: false,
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

    /// Returns the process variables that a property reads, directly or through calls.
    fn read_by(&self, property: usize, uses: &ReferenceIndex) -> Vec<usize> {
        let mut names = BTreeSet::new();
        for one in uses.reached_from(property) {
            if let ReferenceKind::Attribute(name) = &one.kind {
                names.insert(name.as_str());
            }
        }
        let is_read = |index: &usize| names.contains(self.variables[*index].name.as_str());
        (0..self.variables.len()).filter(is_read).collect()
    }

    /// Marks the variables that the properties read by their names.
    fn find_constants(&mut self, uses: &ReferenceIndex) {
        for property in &self.properties {
            for one in uses.reached_from(property.function) {
                if let ReferenceKind::Read(index) = one.kind {
                    self.variables[usize::from(index)].is_constant = true;
                }
            }
        }
    }

    fn find_unread_settings(&mut self, uses: &ReferenceIndex) {
        let counts = [&self.declarations.crashes, &self.declarations.byzantine];
        for (index, Variable { name, default, .. }) in (0..).zip(&self.variables) {
            let is_declared =
                counts.iter().any(|it| matches!(it, Some(Count::Variable(it, _)) if it == name));
            let reads = |one: &Reference| match &one.kind {
                ReferenceKind::Read(read) => *read == index,
                ReferenceKind::Attribute(attribute) => attribute == name,
                _ => false,
            };
            if default.is_some() && !is_declared && !uses.all.iter().any(reads) {
                self.unread_settings.push(name.clone());
            }
        }
    }

    /// Finds the quorums that the program waits for, and names each after the message that carries
    /// its replies.
    fn find_quorum_conditions(&mut self, thresholds: Vec<Threshold>, uses: &ReferenceIndex) {
        let mut reply_kinds = BTreeMap::new();
        for message in &self.messages {
            for one in uses.reached_from(message.function) {
                if let ReferenceKind::AddSender(variable) = one.kind {
                    reply_kinds.entry(variable).or_insert(&message.name);
                }
            }
        }
        let condition = |threshold: Threshold| {
            let name = Arc::clone(reply_kinds.get(&threshold.variable)?);
            Some(QuorumCondition { name, threshold })
        };
        self.quorum_conditions = thresholds.into_iter().filter_map(condition).collect();
    }

    /// Returns the string literals that the program compares a value with.
    pub fn compared_strings(&self) -> Vec<Value> {
        use crate::ast::Operator::{Equal, In, NotEqual, NotIn};
        let mut all = Vec::new();
        for function in self.all_code() {
            function.walk(&mut |expression| {
                if matches!(
                    expression.kind,
                    ExpressionKind::Comparisons(_)
                        | ExpressionKind::Operation(Equal | NotEqual | In | NotIn)
                ) {
                    expression.walk(&mut |part| {
                        if let ExpressionKind::Constant(text @ Value::Text(_)) = &part.kind {
                            all.push(text.clone());
                        }
                    });
                }
            });
        }
        all
    }

    pub fn source(&self) -> &str {
        &self.source
    }

    /// Returns a line of the source, counted from 1, without its indentation.
    pub fn line(&self, number: u32) -> &str {
        self.source.lines().nth(number.saturating_sub(1) as usize).unwrap_or_default().trim()
    }

    /// Returns the source without comments, blank lines and `show` lines.
    pub fn source_without_comments(&self) -> String {
        let is_shown = |number| self.shown.iter().any(|(_, code)| code.at.line == number);
        let lines = (1..).zip(self.source.lines()).filter(|(number, _)| !is_shown(*number));
        strip_comments(lines.map(|(_, line)| line))
    }

    /// Returns the name and the source, without comments, of each property and of each function that
    /// they call.
    pub fn property_sources(&self) -> BTreeSet<(String, String)> {
        let text = |function: &Function| {
            let mut lines = self.source.lines().skip(function.at.line as usize - 1);
            let is_within = |line: &&str| line.is_empty() || line.starts_with([' ', '\t', '#']);
            let first = lines.next();
            strip_comments(first.into_iter().chain(lines.take_while(is_within)))
        };
        let texts: Vec<(&str, String)> =
            self.functions.iter().map(|one| (one.name.as_str(), text(one))).collect();
        let mut wanted: Vec<&str> = self.properties.iter().map(|one| &*one.name).collect();
        let mut found = BTreeSet::new();
        while let Some(name) = wanted.pop() {
            let Some((_, text)) = texts.iter().find(|(of, _)| *of == name) else { continue };
            if found.insert((name.to_owned(), text.clone())) {
                let is_called = |name: &&str| text.contains(&format!("{name}("));
                wanted.extend(texts.iter().map(|(name, _)| *name).filter(is_called));
            }
        }
        found
    }

    /// Returns the settings with their initial values, which are non-negative integers or booleans.
    pub fn settings(&self) -> impl Iterator<Item = (&Variable, Value)> {
        self.variables.iter().filter_map(|variable| Some((variable, variable.default.clone()?)))
    }
}

/// Returns the temporal operator if `function` is a property. The prefixes `leads_to_` and
/// `reachable_` are not reserved, so helper functions may have them too.
pub(crate) fn property_operator(function: &Function, is_called: bool) -> Option<TemporalOperator> {
    temporal_operator(&function.name).or(match &function.name {
        _ if is_called || function.parameters != ["processes"] => None,
        name if name.starts_with("leads_to_") => Some(TemporalOperator::LeadsTo),
        name if name.starts_with("reachable_") => Some(TemporalOperator::Reachable),
        _ => None,
    })
}

/// Returns the temporal operator if `name` is reserved for properties.
pub(crate) fn temporal_operator(name: &str) -> Option<TemporalOperator> {
    let operators = [
        ("never_", TemporalOperator::Never),
        ("always_", TemporalOperator::Always),
        ("eventually_always_", TemporalOperator::EventuallyAlways),
        ("eventually_", TemporalOperator::Eventually),
    ];
    operators.into_iter().find(|(prefix, _)| name.starts_with(prefix)).map(|(_, operator)| operator)
}
