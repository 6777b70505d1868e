//! User-written protocols, in the language of [`bivalent_python`].
//!
//! The program is stored in the scenario URL as the parameter `code`, so it can be run, branched,
//! model checked and shared like any built-in protocol. The manual is `docs/own-protocol.md`.
//!
//! The checked properties follow from what the program calls and defines:
//!
//! * `decide` makes it a consensus protocol: agreement, validity, termination and integrity.
//! * `stamp` assigns timestamps to events, which must satisfy the clock condition.
//! * `deliver` delivers broadcast messages, which must be in the same order at all processes.
//! * `respond` ends a client's read or write, and the history must be linearizable.
//! * `problem: assume = ...` selects other properties for `decide` or `deliver`.
//! * Functions with a prefix such as `never_` or `eventually_` are user-defined properties.
//!
//! A runtime error violates the property *no errors*, so the model checker can find a message order
//! that makes a program fail. The failing process halts and keeps its variables for inspection. A
//! failed `assert` violates the same property, which then has the assertion's title. An error at a
//! limit of the interpreter violates nothing, and ends all checks of its run.

mod assumptions;
pub mod bands;
mod broadcast;
mod causal_order;
mod cause;
mod decisions;
mod errors;
mod explanation;
mod forgery;
mod invention;
mod labels;
mod late_start;
mod limits;
mod message_syntax;
pub mod messages;
mod observations;
mod picture;
pub mod process;
mod program;
mod programs;
mod properties;
mod task_inputs;
#[cfg(test)]
mod tests;
mod waits;

use bivalent_engine::check::{
    ClockCondition, Monitor, ReadWriteEvent, Value, consistency_monitors,
};
use bivalent_engine::run::{
    self, Appearance, BuiltInScenario, Cause, Goal, Guarantee, InputError, InputSpec, LazyTrace,
    Parameter, ProcessSummary, Protocol, ProtocolInfo, ProtocolSettings, ProtocolText, Purpose,
    Scenario, SettingError, StateEntry, Step, TextSyntax,
};
use bivalent_engine::sim::{GlobalState, Process, ProcessId};
use bivalent_python::{self as language, Quorum, Storage, Waiting};
use bivalent_wire::link::fragment::unpack;
use bivalent_wire::presentation::{Presentation, ViewKind};
use bivalent_wire::words::{Language, Phrase, VERBATIM_MARK, verbatim};
use bivalent_wire::{
    ArrowLabel, DiagnosticView, EventLabel, ProgramView, ReplicatedLogView, RunWarning,
};
use bivalent_wire::{phrase, say};
use errors::NoErrors;
use limits::UpToLimit;
use messages::{InternedName, Message, Output, Reason, ScriptInput, Timer};
use process::{Disk, FORGED_BY_HAND, Global, ScriptProcess, as_number};
use program::{identifier_title, kind_title, load_program, setting_warnings, title, word_title};
use properties::{UserProperty, describe_diagnostic};
use std::collections::BTreeSet;

pub use assumptions::{changed_assumption, scenario_of};
pub use bivalent_python::{
    Difference, Program, Value as ProgramValue, Wait, answered_kind,
    in_language as source_in_language, operation_count, speculate,
};
pub use explanation::quote_message;
pub use labels::{input_title, label_of_ignored};
pub use late_start::LATE_START;
pub use limits::LimitReached;
pub use observations::{
    has_read_clock, is_at_limit, met_limits, observe, run_warning, scripts, warning_line,
};
pub use program::{compiled, is_changeable_setting};
pub use programs::{exercise_on, in_language, with_equivalent_program};
pub use task_inputs::{
    FAST_CLOCK, RACING_CLOCK, STOPPED_CLOCK, TASK_ABSENT, TASK_CLOCK, TASK_PROPOSALS,
    format_proposals,
};
pub use waits::deadlocked_waits;

#[derive(Clone, Copy, Debug, Default)]
pub struct Python;

pub const CODE: Parameter = Parameter::new_text(
    "code",
    phrase!("program", "程序"),
    phrase!("The program that every process runs.", "每个进程运行的程序。"),
    TextSyntax {
        expected: phrase!("a program as encoded by this page", "由本页面编码的程序"),
        parse: |text| unpack(text).map(|_| text.to_owned()).map_err(|_| run::TextError::Syntax),
        program: Some(|text| load_program(text).parameters),
    },
);

/// The parameter that selects the version of the protocol language. A valid program of version 1
/// keeps its meaning, unless that differs from Python's.
const LANGUAGE: Parameter = Parameter::new_number(
    "lang",
    phrase!("language version", "语言版本"),
    phrase!("The language version that the program is written in.", "程序用哪个版本的语言写成。"),
    (1, 1),
    1,
);

pub const ABOUT: ProtocolInfo = ProtocolInfo {
    name: "own",
    title: phrase!("Your own protocol", "你自己的协议"),
    summary: phrase!(
        "Write a process's event handlers, and check its properties.",
        "编写进程的事件处理函数，并检查它的性质。",
    ),
    paper: "",
    parameters: &[LANGUAGE, CODE, LATE_START, TASK_PROPOSALS, TASK_CLOCK, TASK_ABSENT],
    inputs: &[],
    kinds: &[],
    is_store: false,
    presentation: Presentation::new(ViewKind::Program, ViewKind::Network).with_behaviours(&[(
        FORGED_BY_HAND,
        phrase!("You edit each message that it sends.", "它发出的每条消息都可以由你修改。"),
    )]),
    lesson: Some("own"),
    milestone: None,
};

impl Protocol for Python {
    type Process = ScriptProcess;

    fn info(&self) -> &ProtocolInfo {
        &ABOUT
    }

    fn process(&self, p: ProcessId, n: u32, settings: &ProtocolSettings) -> ScriptProcess {
        ScriptProcess::new(&load_program(settings.text_value(&CODE)), p, n, settings)
    }

    fn inputs(&self, settings: &ProtocolSettings) -> &'static [InputSpec] {
        load_program(settings.text_value(&CODE)).inputs
    }

    fn settle(&self, scenario: &mut Scenario, given: &[&str]) -> Result<(), SettingError> {
        assumptions::apply_defaults(scenario, given);
        task_inputs::reset_after_edit(scenario, given)
    }

    fn kinds(&self, settings: &ProtocolSettings) -> &'static [(&'static str, Phrase)] {
        load_program(settings.text_value(&CODE)).kinds
    }

    fn logical_clock(&self, script: &ScriptProcess) -> Option<u64> {
        script.program().stamps.then(|| bivalent_engine::check::LogicalClock::clock(script))
    }

    fn guarantees(&self, _: &Scenario) -> Vec<Guarantee> {
        vec![Guarantee::safety("clock-condition")]
    }

    fn monitors(&self, settings: &ProtocolSettings) -> Vec<Box<dyn Monitor<ScriptProcess>>> {
        let loaded = load_program(settings.text_value(&CODE));
        let program = match &loaded.program {
            Ok(program) => program,
            Err(errors) => return vec![Box::new(NoErrors::new(Err(errors[0].clone())))],
        };
        let mut all = if program.decides { decisions::monitors(program) } else { Vec::new() };
        if program.stamps {
            all.push(Box::new(ClockCondition::default()));
        }
        if program.delivers {
            all.extend(broadcast::monitors(program));
        }
        if program.responds {
            let [linearizability, _] = consistency_monitors();
            all.push(linearizability);
        }
        let properties = program.properties.iter();
        all.extend(properties.map(|property| -> Box<dyn Monitor<ScriptProcess>> {
            Box::new(UserProperty::new(program.clone(), property.clone()))
        }));
        all.push(Box::new(NoErrors::new(Ok(program.clone()))));
        all.into_iter().map(UpToLimit::wrap).collect()
    }

    /// Parses an input of the form `NAME` or `NAME.NUMBER`. Any well-formed name is accepted,
    /// because the valid inputs depend on the program.
    fn parse_input(&self, text: &str) -> Result<ScriptInput, InputError> {
        let (verb, number) = text.split_once('.').unwrap_or((text, ""));
        let is_name = |c: char| c.is_alphanumeric() || c == '_';
        let number = if number.is_empty() { Some(None) } else { number.parse().ok().map(Some) };
        match number.filter(|_| !verb.is_empty() && verb.chars().all(is_name)) {
            Some(number) => Ok(ScriptInput { name: InternedName::new(verb), number }),
            None => Err(InputError::Unknown {
                text: text.to_owned(),
                known: "NAME, NAME.NUMBER".to_owned(),
            }),
        }
    }

    fn scenarios(&self) -> Vec<BuiltInScenario> {
        programs::scenarios()
    }

    fn default_scenario(&self) -> Scenario {
        programs::default_scenario()
    }
}

/// Returns the process of a user's program, if `process` is one.
pub fn script_of(process: &crate::AnyProcess) -> Option<&ScriptProcess> {
    match process {
        // The flag keeps the interpreter out of the small engines.
        crate::AnyProcess::Python(script) if crate::parts::python::PART.is_linked() => {
            Some(&script.process)
        }
        _ => None,
    }
}

/// True if the scenario runs a user-written program.
pub fn is_user_program(scenario: &Scenario) -> bool {
    scenario.protocol == ABOUT.name
}

/// Returns the title and description of a program: its `show` title and its opening comment. In a
/// named program, the comment's first line is the title. A line of the form `English | Chinese` is
/// shown in `language`.
pub fn heading(scenario: &Scenario, language: Language) -> Option<(String, String)> {
    if !crate::parts::python::PART.is_linked() || !is_user_program(scenario) {
        return None;
    }
    let loaded = load_program(scenario.settings.text_value(&CODE));
    let program = loaded.program.as_ref();
    let has_title = program.is_ok_and(|it| it.show_line(language::Shown::Title).is_some());
    let first =
        has_title.then(|| Python.process(ProcessId(0), scenario.processes, &scenario.settings));
    let shown = first.and_then(|it| picture::title(&it.inner, language));
    let comments = loaded.source.lines().map_while(|line| line.strip_prefix("# "));
    let mut lines = comments
        .take(MAX_HEADING_LINES)
        .map(|line| truncated(language::translation(line, language), MAX_HEADING_CHARS));
    let title = shown.or(scenario.name.as_ref().and_then(|_| lines.next()))?;
    Some((title, lines.collect::<Vec<_>>().join(language.gap())))
}

/// Returns the name of a user's program: its `show` title, or else the title of its figure.
pub fn program_name(scenario: &Scenario, language: Language) -> Option<String> {
    if !is_user_program(scenario) || scenario.name.is_some() {
        return None;
    }
    heading(scenario, language).map(|(title, _)| title).or_else(|| scenario.figure.title.clone())
}

/// Returns the comment on the first line of a user's program, which the editor takes as its title.
pub fn first_comment(scenario: &Scenario, language: Language) -> Option<String> {
    if !crate::parts::python::PART.is_linked() || !is_user_program(scenario) {
        return None;
    }
    let loaded = load_program(scenario.settings.text_value(&CODE));
    let comment = loaded.source.lines().next()?.strip_prefix("# ")?;
    let title = language::translation(comment, language).trim();
    (!title.is_empty()).then(|| truncated(title, MAX_HEADING_CHARS))
}

/// The maximum number of lines in a program's heading, and of characters in each.
const MAX_HEADING_LINES: usize = 6;
const MAX_HEADING_CHARS: usize = 160;

/// Returns the name and the source of each function that defines the program's properties, or `None`
/// if it has errors.
pub fn property_sources(code: &str) -> Option<BTreeSet<(String, String)>> {
    compiled(code).map(|program| program.property_sources())
}

/// Returns the handlers that run only when their message, timer or input occurs, as (first line,
/// function name).
pub fn event_handlers(code: &str) -> Vec<(u32, String)> {
    let Some(program) = &compiled(code) else { return Vec::new() };
    let all = program.handlers().filter(|it| !it.is_called);
    all.map(|it| (it.at.line, format!("on_{}", it.name))).collect()
}

/// True if the program handles messages, timers or inputs, and no such handler starts at one of the
/// `reached` lines.
pub fn misses_all_handlers(code: &str, reached: &BTreeSet<u32>) -> bool {
    let Some(program) = &compiled(code) else { return false };
    let mut all = program.handlers().peekable();
    all.peek().is_some() && all.all(|handler| !reached.contains(&handler.at.line))
}

/// Returns the warnings of the compiler about a user-written program. Empty if it has errors.
pub fn compile_warnings(code: &str, language: Language) -> Vec<DiagnosticView> {
    let Some(program) = &compiled(code) else { return Vec::new() };
    let warnings = program.warnings.iter().map(|it| diagnostic_view(it, language));
    let about_assumptions = assumptions::warnings(program, language);
    warnings.chain(about_assumptions).chain(setting_warnings(program, language)).collect()
}

/// Returns the lines that the named settings affect. Empty if the program has errors.
pub fn excerpt(code: &str, settings: &[&str]) -> language::Excerpt {
    compiled(code).map_or_default(|program| program.excerpt(settings))
}

/// Returns the program without comments, for comparisons, or `None` if it has errors.
pub fn without_comments(code: &str) -> Option<String> {
    compiled(code).map(|program| program.source_without_comments())
}

/// The maximum number of characters of a value in a process's short summary.
const MAX_SUMMARY_CHARS: usize = 24;

/// Shortens a text to `max` characters and an ellipsis.
fn truncated(text: &str, max: usize) -> String {
    text.char_indices()
        .filter(|(_, c)| *c != VERBATIM_MARK)
        .nth(max)
        .map_or_else(|| text.to_owned(), |(end, _)| format!("{}…", &text[..end]))
}

fn entry(name: &str, value: &language::Value) -> StateEntry {
    let text = match value {
        language::Value::None => "–".to_owned(),
        other => verbatim(other),
    };
    let mark = as_number(value).filter(|_| name == "value" || name == "decided");
    StateEntry::new(identifier_title(name), text).with_proposed_value(mark)
}

/// Lists the lines at which a process's handlers wait, with their local variables.
fn waiting_entry(process: &language::Process, language: Language) -> Option<StateEntry> {
    let describe = |Waiting { line, variables }: &Waiting<'_>| {
        let values = variables.iter().map(|(name, value)| format!("{name} = {value}"));
        let values = verbatim(values.collect::<Vec<_>>().join(", "));
        if variables.is_empty() {
            say!(language, "line {line}", "第 {line} 行")
        } else {
            say!(language, "line {line} ({values})", "第 {line} 行（{values}）")
        }
    };
    let all: Vec<String> = process.waiting().iter().map(describe).collect();
    let text = all.join(phrase!("; ", "；").say(language));
    (!all.is_empty()).then(|| StateEntry::new(phrase!("waits at", "等待位置"), text))
}

/// True if a variable is worth displaying. Constants are hidden, as are `decided` and `proposed`
/// while they are unset.
fn is_shown(process: &language::Process, index: usize, value: &language::Value) -> bool {
    let variable = &process.program().variables[index];
    let is_given = matches!(variable.name.as_str(), "decided" | "proposed");
    let is_unset = is_given && *value == language::Value::None;
    process.is_mutated(index) && !is_unset
}

/// Returns the titles of the variables that a process has left blank, if the program names its
/// processes. Those have different jobs, so each uses only some of the variables.
fn unused_variables(process: &language::Process) -> BTreeSet<&'static str> {
    let program = process.program();
    let has_jobs = program.show_line(language::Shown::Name).is_some();
    let variables = program.variables.iter().zip(process.variables()).enumerate();
    let unused = variables.filter(|(index, (_, value))| {
        has_jobs && !value.is_true() && process.has_initial_value(*index)
    });
    unused.map(|(_, (variable, _))| identifier_title(&variable.name).en).collect()
}

impl ProtocolText for Python {
    fn process_summary(
        &self,
        script: &ScriptProcess,
        disk: &Disk,
        _: u32,
        language: Language,
    ) -> ProcessSummary {
        let variables = || script.program().variables.iter();
        let shown_entry = |(index, value): (usize, &language::Value)| {
            let name = &script.program().variables[index].name;
            is_shown(&script.inner, index, value).then(|| entry(name, value))
        };
        let all: Vec<StateEntry> =
            script.inner.variables().iter().enumerate().filter_map(shown_entry).collect();
        let on_disk = variables().enumerate().filter(|(_, it)| it.storage == Storage::Disk);
        let stable = on_disk.map(|(index, _)| index).zip(disk.iter()).filter_map(shown_entry);
        let failed = script.inner.failure().map(|diagnostic| {
            StateEntry::new(phrase!("stopped", "已停下"), describe_diagnostic(diagnostic, language))
        });
        // The variables that the properties read come first.
        let program = script.program();
        let name_of = |index: &usize| identifier_title(&program.variables[*index].name).en;
        let read: BTreeSet<_> =
            program.properties.iter().flat_map(|it| &it.reads).map(name_of).collect();
        let unused = unused_variables(&script.inner);
        let used = all.iter().filter(|it| !unused.contains(it.name.en));
        let (first, rest): (Vec<_>, Vec<_>) = used.partition(|it| read.contains(it.name.en));
        let short = |it: &StateEntry| StateEntry {
            value: truncated(&it.value, MAX_SUMMARY_CHARS),
            ..it.clone()
        };
        let count = first.len().clamp(3, 5);
        let highlights = failed.iter().chain(first).chain(rest).take(count).map(short).collect();
        let quorum =
            script.inner.quorums().into_iter().next().map(|Quorum { name, have, need }| {
                let have = have.into_iter().map(ProcessId);
                run::quorum_progress(identifier_title(&name), have, need, None, language)
            });
        let waiting = waiting_entry(&script.inner, language);
        ProcessSummary {
            highlights,
            state: failed.into_iter().chain(all).chain(waiting).collect(),
            stable: stable.collect(),
            quorum,
            decided: script.inner.decision().map(Value),
        }
    }

    fn appearance(&self, script: &ScriptProcess, language: Language) -> Appearance {
        picture::appearance(&script.inner, language)
    }

    fn labels(&self, step: &Step<'_, ScriptProcess>, language: Language) -> Vec<EventLabel> {
        labels::labels(step, language)
    }

    fn replicated_log(&self, all: Global<'_>, language: Language) -> Option<ReplicatedLogView> {
        picture::replicated_log(all, language)
    }

    fn find_cause(&self, trace: LazyTrace<'_, ScriptProcess>, language: Language) -> Option<Cause> {
        cause::find_cause(&trace(), language)
    }

    fn kind_of(&self, message: &Message) -> usize {
        message.kind
    }

    fn kind(&self, message: &Message) -> (&'static str, Phrase) {
        let kind = &message.inner.kind;
        (InternedName::new(kind).0, kind_title(&message.program, kind, |name| verbatim(name)))
    }

    fn answered_request(&self, message: &Message) -> Option<Phrase> {
        let request = language::answered_kind(&message.inner.kind)?;
        Some(title(|language| verbatim(word_title(&message.program, request, language))))
    }

    fn arrow_label(&self, message: &Message, language: Language) -> ArrowLabel {
        let kind = ArrowLabel::new(self.kind(message).1.say(language));
        let is_reply = self.answered_request(message).is_some();
        ArrowLabel { is_value: message.arguments().count() == 1, is_reply, ..kind }
    }

    fn describe_message(&self, message: &Message, language: Language) -> String {
        let label = |word: &str| verbatim(message.program.label(word, language));
        let has_one_field = message.arguments().count() == 1;
        let argument = |(name, value): (&String, &language::Value)| {
            let value = label(&value.to_string());
            if has_one_field { value } else { format!("{} {value}", label(name)) }
        };
        message.arguments().map(argument).collect::<Vec<_>>().join(", ")
    }

    fn proposed_value(&self, message: &Message) -> Option<Value> {
        let (_, value) = message.arguments().find(|(name, _)| *name == "value")?;
        as_number(value)
    }

    fn lie(&self, _: &ScriptProcess, message: &Message) -> Option<(&'static str, u32)> {
        // The values 1 and 2 are the rivals in a challenge.
        let Value(value) = self.proposed_value(message)?;
        Some(("value", if value == 1 { 2 } else { 1 }))
    }

    fn timer_title(&self, timer: Timer) -> Phrase {
        labels::timer_title(timer, None)
    }

    fn timer_title_at(&self, script: &ScriptProcess, timer: Timer) -> Phrase {
        labels::timer_title(timer, Some(script.program()))
    }

    fn tolerated_faults(&self, all: Global<'_>) -> Option<u32> {
        let count = all.state_of(ProcessId(0)).process.system_model().byzantine;
        (count > 0).then_some(count.into())
    }

    fn behaviour_title(&self, name: &str) -> Option<Phrase> {
        (name == FORGED_BY_HAND).then_some(phrase!("forged by hand", "由你手动篡改"))
    }

    fn describe_input(&self, p: ProcessId, request: &ScriptInput, language: Language) -> String {
        let what = labels::input_title(request, language);
        say!(language, "{p} is asked to {what}", "要求 {p} 执行“{what}”")
    }

    fn describe_output(&self, output: &Output, language: Language) -> Option<String> {
        Some(match output {
            Output::Notice(notice) => notice.describe(language),
            Output::Stamped(stamp) => {
                let clock = stamp.clock;
                say!(language, "stamps the event {clock}", "时间戳为 {clock}")
            }
            Output::Delivered(value) => {
                verbatim(say!(language, "delivers {value}", "交付 {value}"))
            }
            Output::Submitted(value) => {
                verbatim(say!(language, "broadcasts {value}", "广播 {value}"))
            }
            Output::Operation(ReadWriteEvent::ReadReturned(value)) => {
                say!(language, "returns {value} from its read", "读操作返回 {value}")
            }
            Output::Operation(ReadWriteEvent::WriteReturned(value)) => {
                say!(language, "completes its write of {value}", "完成对 {value} 的写入")
            }
            Output::Operation(_) => return None,
            Output::Log(text) => verbatim(say!(language, "prints “{text}”", "输出“{text}”")),
            Output::Failed(diagnostic) => {
                let description = describe_diagnostic(diagnostic, language);
                let description = description.trim_end_matches(['.', '。']);
                say!(language, "stops, {description}", "停下，{description}")
            }
        })
    }

    fn values(&self, output: &Output) -> (Option<Value>, Option<Value>) {
        if let Output::Notice(notice) = output { notice.values() } else { (None, None) }
    }

    fn timestamp(&self, output: &Output) -> Option<u64> {
        if let Output::Stamped(stamp) = output { Some(stamp.clock) } else { None }
    }

    fn program(
        &self,
        settings: &ProtocolSettings,
        all: Global<'_>,
        acted: Option<ProcessId>,
        language: Language,
    ) -> Option<ProgramView> {
        let loaded = load_program(settings.text_value(&CODE));
        let diagnostics = loaded.program.as_ref().err().into_iter().flatten();
        let ran = acted
            .filter(|p| p.0 < all.processes())
            .and_then(|p| all.state_of(p).process.last_lines);
        let mut warnings = compile_warnings(settings.text_value(&CODE), language);
        let scripts: Vec<_> =
            (0..all.processes()).map(|p| all.state_of(ProcessId(p)).process).collect();
        warnings
            .extend(observations::run_warnings(&scripts, language).iter().map(RunWarning::view));
        warnings.extend(picture::errors(all).iter().map(|it| diagnostic_view(it, language)));
        let crashes = all.state_of(ProcessId(0)).process.system_model().crashes;
        Some(ProgramView {
            source: displayed_source(&loaded.source, language),
            diagnostics: diagnostics.map(|it| diagnostic_view(it, language)).collect(),
            warnings,
            difference_line: warning_line(&scripts),
            ran,
            rules_out_crashes: crashes.is_some_and(|it| it.max == 0),
        })
    }

    fn goal(&self, scenario: &Scenario, _: &dyn GlobalState<Self::Process>) -> Goal {
        let decides = compiled(scenario.settings.text_value(&CODE)).is_some_and(|it| it.decides);
        Goal::new(if decides { Purpose::Decision } else { Purpose::Properties })
    }

    fn describe_reason(&self, reason: &Reason, language: Language) -> String {
        match reason {
            Reason::Custom(why) if **why == *language::TOO_LATE => {
                say!(language, "it is too late", "它来得太晚")
            }
            Reason::Custom(why) if **why == *language::DUPLICATE => {
                say!(language, "it is a duplicate", "它是重复的回复")
            }
            Reason::Custom(why) => verbatim(language::translation(why, language)),
            Reason::Unknown(name) => {
                say!(language, "the program has no `on_{name:?}`", "程序里没有 `on_{name:?}`")
            }
            Reason::Busy => {
                say!(language, "its last operation has not returned", "它的上一个操作还没有完成")
            }
            Reason::Stopped => {
                say!(language, "it stopped on a program error", "它因程序出错而停止")
            }
        }
    }
}

/// Returns the source to display. The default program must give the same run in every language, so
/// its comments are translated only here.
fn displayed_source(source: &str, language: Language) -> String {
    match source == programs::default_source(Language::English) {
        true => programs::default_source(language),
        false => source.to_owned(),
    }
}

fn diagnostic_view(diagnostic: &language::Diagnostic, language: Language) -> DiagnosticView {
    let language::SourceLocation { line, column } = diagnostic.at;
    DiagnosticView { line, column, text: diagnostic.message(language).to_owned() }
}

/// Compiles a user-written program and returns its errors.
pub fn compile_errors(source: &str, language: Language) -> Vec<DiagnosticView> {
    let diagnostics = language::compile(source).err().unwrap_or_default();
    diagnostics.iter().map(|diagnostic| diagnostic_view(diagnostic, language)).collect()
}
