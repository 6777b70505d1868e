//! Rewrites `async def` and `await` into functions that the interpreter runs to their end.
//!
//! Each `async def` becomes a state machine (`machine`) over its basic blocks (`graph`). At an
//! `await` it returns a *frame*: a tuple with its position and its live variables (`liveness`). The
//! process keeps the frame in a generated variable, until a generated handler resumes it
//! (`handlers`). Crashes, the search and the data flow therefore need to know nothing of waiting.
//!
//! A waiting invocation has a number, which its request, its reply and its timer carry. It takes
//! the smallest free number of its `await`. A counter would be simpler, but it would make states
//! differ that behave alike, and a loop of calls would have infinitely many.
//!
//! A program with `create_task`, `gather` or `async with` also gets a scheduler (`tasks`).
//!
//! The author's functions stay in [`Program::functions`], so that warnings and pictures never see
//! generated code.

mod builder;
mod check;
mod cycles;
mod graph;
mod handlers;
mod liveness;
mod locks;
mod machine;
mod tasks;

use crate::ast::{Awaited, Expression, ExpressionKind, Function};
use crate::diagnostic::SourceLocation;
use crate::library::Builtin;
use crate::process::{Message, Process};
use crate::program::Program;
use crate::value::Value;
use std::collections::BTreeMap;
use std::sync::Arc;
use tasks::Scheduler;

pub use builder::Builder;
pub use check::check_awaits;
pub use cycles::deadlocked_waits;
pub use handlers::{DUPLICATE, TOO_LATE};
pub use locks::HeldLock;
pub use tasks::Routine;

/// The keyword argument of a generated `send` that becomes [`Message::call`]. No program can spell
/// it, nor the other names with a space.
pub const CALL_KEYWORD: &str = "call number";

const REPLY_SUFFIX: &str = " reply";
const TIMER_PREFIX: &str = "await ";

/// The generated code of a program.
#[derive(Default)]
pub struct Calls {
    /// The generated functions, whose indexes follow those of the author's.
    pub functions: Vec<Function>,
    sites: Vec<Site>,
    /// The index of the function that starts each `async def`.
    pub starts: BTreeMap<usize, usize>,
    /// The function `(None, None, outcome)` that keeps a spawned invocation if it waits.
    pub keep_spawned: Option<usize>,
    /// The generated variables, if the program has any.
    pub tables: Option<Tables>,
    /// The handler of all generated timers.
    pub on_timer: usize,
    pub scheduler: Option<Scheduler>,
    /// The function that runs the ready tasks and resumes the invocations whose conditions hold, if
    /// the program can have either.
    pub after_step: Option<usize>,
}

/// The indexes of the generated process variables.
#[derive(Clone, Copy)]
pub struct Tables {
    /// A dict with the outermost frame of each waiting invocation, by number.
    waiting: u16,
    /// A list of the numbers that wait for a condition, oldest first.
    blocked: u16,
    /// A dict of the numbers for which a reply may still arrive. The value is the callee, or `None`
    /// once it has replied. It survives every crash.
    pub taken: u16,
}

/// An `async with`, or an `await` of anything but an `async def`.
pub struct Site {
    pub at: SourceLocation,
    /// The location of the `async def` that contains it.
    pub function: SourceLocation,
    result: ResultUse,
    /// The name of each saved variable in a frame, unless it is generated or may be unassigned.
    saved: Vec<Option<String>>,
}

/// What a program does with the result of an `await`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ResultUse {
    /// It assigns the result to the named variable.
    Variable(String),
    /// It tests, returns, unpacks or stores the result.
    Value,
    Discarded,
}

/// An invocation of a handler that waits at an `await`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Waiting<'a> {
    pub line: u32,
    /// The local variables that it will read again.
    pub variables: Vec<(&'a str, &'a Value)>,
}

/// A waiting invocation, as the check for deadlocks sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Wait {
    /// The number that tells it from the other waiting invocations of its process.
    pub number: u32,
    pub line: u32,
    pub is_for_lock: bool,
    /// True if it handles a call, to which it has not replied yet.
    pub owes_reply: bool,
}

/// The purpose of a generated timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AwaitTimer<'a> {
    Sleep,
    /// The timeout of a call of this kind.
    Call(&'a str),
    /// The timeout of a `wait_until`.
    Condition,
}

impl<'a> AwaitTimer<'a> {
    /// Returns the purpose of a timer, unless the program set it itself.
    pub fn from_name(name: &'a str) -> Option<Self> {
        match name.strip_prefix(TIMER_PREFIX)? {
            "sleep" => Some(Self::Sleep),
            "condition" => Some(Self::Condition),
            call => call.strip_prefix("call ").map(Self::Call),
        }
    }

    fn name(self) -> String {
        match self {
            Self::Sleep => format!("{TIMER_PREFIX}sleep"),
            Self::Condition => format!("{TIMER_PREFIX}condition"),
            Self::Call(kind) => format!("{TIMER_PREFIX}call {kind}"),
        }
    }
}

fn reply_kind(request: &str) -> Arc<str> {
    format!("{request}{REPLY_SUFFIX}").into()
}

/// Returns the kind of the request that messages of `kind` answer, if they are replies.
pub fn answered_kind(kind: &str) -> Option<&str> {
    kind.strip_suffix(REPLY_SUFFIX)
}

/// Adds the generated code to a program without errors.
pub fn rewrite(program: &mut Program) {
    let Some(first) = program.functions.iter().find(|function| function.is_async) else { return };
    let code = Builder::near(first.at);

    let tables = handlers::add_tables(program);
    let queues = tasks::is_needed(program).then(|| handlers::add_queues(program));
    let machines = machine::Machines::new(program, tables, queues);
    let (mut functions, sites) = machines.generate();
    let (starts, scheduler) = (machines.starts, machines.scheduler);
    functions.extend(scheduler.into_iter().flat_map(|it| it.functions(code)));

    program.calls = Calls {
        functions,
        sites,
        tables: Some(tables),
        scheduler,
        after_step: scheduler.map(|it| it.index(Routine::RunReady)),
        ..Calls::default()
    };
    handlers::add_handlers(program, tables, &starts);
    program.calls.starts = starts;
}

/// Calls `visit` with the kind and the operand of each `await` in the functions.
fn for_each_await<'a>(
    functions: &'a [Function],
    visit: &mut dyn FnMut(Awaited, &'a ExpressionKind),
) {
    for function in functions.iter().filter(|function| function.is_async) {
        function.walk(&mut |it| {
            if let ExpressionKind::Await(awaited) = it.kind {
                visit(awaited, &it.parts[0].kind);
            }
        });
    }
}

/// Returns the `async def` and the location of each call of `starter`, which is `spawn` or
/// `create_task`.
fn started_calls<'a>(
    code: impl Iterator<Item = &'a Function>,
    starter: Builtin,
) -> Vec<(usize, SourceLocation)> {
    let mut all = Vec::new();
    for function in code {
        function.walk_with_defaults(&mut |it| {
            if matches!(it.kind, ExpressionKind::Builtin(builtin) if builtin == starter) {
                all.extend(called_helper(&it.parts[0]).map(|helper| (helper, it.at)));
            }
        });
    }
    all
}

/// Returns the function of a call or of a coroutine.
fn called_helper(it: &Expression) -> Option<usize> {
    match it.kind {
        ExpressionKind::Call(helper) => Some(helper.into()),
        ExpressionKind::Coroutine => called_helper(&it.parts[0]),
        _ => None,
    }
}

impl Calls {
    /// Returns the index of the function that creates a coroutine of an `async def`.
    pub fn coroutine_constructor(&self, function: usize) -> usize {
        self.starts[&function] + 2
    }

    /// Returns the `await` to which a number belongs.
    pub fn site(&self, number: u32) -> Option<&Site> {
        self.sites.get((number as usize).checked_rem(self.sites.len())?)
    }
}

impl Program {
    /// True if the program has a `wait_until`, a lock or a task.
    pub fn waits_for_conditions(&self) -> bool {
        self.calls.after_step.is_some()
    }

    /// True if a `call` names an `async def`. Any other handler replies at once.
    pub fn calls_async_handler(&self) -> bool {
        let mut callees = self.messages.iter().filter(|handler| handler.takes_call);
        callees.any(|handler| self.function(handler.function).is_async)
    }

    /// Returns what the caller does with a message, if it is the reply to a call.
    pub fn use_of_reply(&self, message: &Message) -> Option<&ResultUse> {
        answered_kind(&message.kind)?;
        Some(&self.calls.site(message.call?)?.result)
    }
}

impl Process {
    /// Returns the number of each waiting invocation, with its entry in the table `waiting`.
    fn waiting_entries(&self) -> impl Iterator<Item = (u32, &[Value])> {
        let tables = self.program().calls.tables;
        let table = tables.map(|tables| &self.variables()[usize::from(tables.waiting)]);
        let entries = if let Some(Value::Dict(entries)) = table { &entries[..] } else { &[] };
        entries.iter().filter_map(|entry| match entry {
            (Value::Int(number), Value::Tuple(entry)) => Some((*number as u32, &entry[..])),
            _ => None,
        })
    }

    /// Returns the wait of each suspended invocation.
    pub fn waits(&self) -> Vec<Wait> {
        let waits = self.waiting_entries().filter_map(|(number, entry)| {
            Some(Wait {
                number,
                line: self.program().calls.site(number)?.at.line,
                is_for_lock: self.lock_waiters().any(|(waiter, _)| waiter == number),
                owes_reply: entry[handlers::CALL_IN_ENTRY] != Value::None,
            })
        });
        waits.collect()
    }

    /// Returns the invocations that wait, each at its innermost `await`.
    pub fn waiting(&self) -> Vec<Waiting<'_>> {
        let calls = &self.program().calls;
        let mut all = Vec::new();
        for (number, entry) in self.waiting_entries() {
            let (Some(site), Value::Tuple(outermost)) = (calls.site(number), &entry[0]) else {
                continue;
            };

            let mut frame = outermost;
            while let Value::Tuple(inner) = &frame[machine::INNER] {
                frame = inner;
            }

            let saved = site.saved.iter().zip(&frame[machine::SAVED..]);
            let variables = saved.filter_map(|(name, value)| Some((name.as_deref()?, value)));
            all.push(Waiting { line: site.at.line, variables: variables.collect() });
        }
        all
    }
}
