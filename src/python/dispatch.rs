//! Finds and runs the handler of an event.

use crate::ast::Function;
use crate::calls::{AwaitTimer, answered_kind};
use crate::diagnostic::SourceLocation;
use crate::interpreter::{EvalStop, Interpreter};
use crate::process::Stimulus;
use crate::program::{Handler, Program};
use crate::value::Value;

/// The handler of an event, and its arguments: first the numbers, then the fields.
pub struct HandlerCall<'a> {
    pub function: &'a Function,
    pub numbers: [Option<Value>; 2],
    pub fields: &'a [Value],
    /// The line of the author's code at which the step starts.
    pub line: u32,
    /// The location of the author's function with that line, if the handler is generated.
    source: Option<SourceLocation>,
}

pub fn handler<'a>(program: &'a Program, stimulus: &'a Stimulus) -> Option<HandlerCall<'a>> {
    let find = |all: &'a [Handler], name: &str| all.iter().find(|it| *it.name == *name);
    let number = |number: u32| Value::Int(number.into());
    let mut resumed = None;

    let (entry, numbers, fields) = match stimulus {
        Stimulus::Start => (program.start?, [None, None], &[][..]),
        Stimulus::Receive(from, message) => {
            let handler = find(&program.messages, &message.kind)?;
            let numbers = if handler.takes_call {
                resumed = answered_kind(&message.kind).and(message.call);
                [Some(number(*from)), Some(message.call.map_or(Value::None, number))]
            } else {
                [handler.has_sender.then(|| number(*from)), None]
            };
            (handler.entry, numbers, &message.fields[..])
        }
        Stimulus::Timer(name, keys) => {
            let entry = if program.calls.tables.is_some() && AwaitTimer::from_name(name).is_some() {
                resumed = keys[0];
                program.calls.on_timer
            } else {
                find(&program.timers, name)?.entry
            };
            (entry, keys.map(|key| key.map(number)), &[][..])
        }
        Stimulus::Input(name, value) => {
            let value = value.map_or(Value::None, number);
            (find(&program.inputs, name)?.entry, [Some(value), None], &[][..])
        }
        Stimulus::Chosen(_) => return None,
    };

    let function = program.function(entry);
    let (line, source) = match resumed.and_then(|number| program.calls.site(number)) {
        Some(site) => (site.at.line, Some(site.function)),
        None => (function.at.line, source_of(program, function)),
    };
    Some(HandlerCall { function, numbers, fields, line, source })
}

/// Returns the location of the author's function that a generated handler starts.
fn source_of(program: &Program, handler: &Function) -> Option<SourceLocation> {
    if !handler.at.is_generated() {
        return None;
    }
    program.functions.iter().map(|it| it.at).find(|at| at.line == handler.at.line)
}

impl HandlerCall<'_> {
    /// Runs the handler, and then the invocations whose conditions it has made true. Also returns the
    /// last line that the handler reached.
    pub fn run(
        &self,
        program: &Program,
        interpreter: &mut Interpreter<'_>,
        arguments: impl Iterator<Item = Value>,
    ) -> (Result<(), EvalStop>, u32) {
        interpreter.line = self.line;
        interpreter.watched = self.source.map(|at| (at, None));

        // A message may be delivered twice, or to its own sender.
        let mut result = interpreter.call(self.function, arguments.map(|it| it.unshared()));
        let last_line = interpreter.watched.and_then(|(_, line)| line).unwrap_or(interpreter.line);

        if let (Ok(_), Some(wake)) = (&result, program.calls.after_step) {
            result = interpreter.call(program.function(wake), std::iter::empty());
        }
        (result.map(drop), last_line)
    }
}
