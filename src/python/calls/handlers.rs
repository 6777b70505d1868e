//! Generates the handlers that start and resume the state machines, and that send replies.

use super::builder::Builder;
use super::machine::{INNER, RESUME, TIMED_OUT};
use super::tasks::{Queues, Routine};
use super::{CALL_KEYWORD, Tables, for_each_await, reply_kind, started_calls};
use crate::ast::{
    Awaited, Block, Collection, Expression, ExpressionKind, Function, Initializer, Operator,
    Statement, StatementKind, all_statements,
};
use crate::diagnostic::SourceLocation;
use crate::library::{Builtin, Method};
use crate::parse::Variable;
use crate::program::{Handler, Program};
use crate::value::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The reasons for which a reply is ignored, in both languages.
pub const TOO_LATE: &str = "too late | 来得太晚";
pub const DUPLICATE: &str = "duplicate | 重复的回复";

/// The first two parameters of a handler that takes calls or replies.
pub const SENDER: u16 = 0;
const CALL: u16 = 1;

/// The index, in an entry of the table `waiting`, of the caller or of the place in a `gather`.
pub const SENDER_IN_ENTRY: usize = 2;

/// The index, in an entry of the table `waiting`, of the call that the invocation must answer. It
/// holds `None` if no call has started the invocation.
pub const CALL_IN_ENTRY: usize = 3;

/// Adds the generated process variables of every program with an `async def`.
pub fn add_tables(program: &mut Program) -> Tables {
    Tables {
        waiting: add_variable(program, Collection::Dict),
        blocked: add_variable(program, Collection::List),
        taken: add_variable(program, Collection::Dict),
    }
}

/// Adds the process variables of the scheduler.
pub fn add_queues(program: &mut Program) -> Queues {
    Queues {
        ready: add_variable(program, Collection::List),
        lock_waiters: add_variable(program, Collection::List),
    }
}

/// Adds a generated variable that starts as an empty collection, and returns its index.
fn add_variable(program: &mut Program, collection: Collection) -> u16 {
    let index = program.variables.len() as u16;
    program.variables.push(Variable::generated());

    let code = Builder::near(SourceLocation { line: 1, column: 1 });
    let empty = code.node(ExpressionKind::Collection(collection), Vec::new());
    let body = vec![code.assign(code.global(index), empty)];
    program.initializers.push(Initializer { code: code.function("", 0, 0, body), declared: None });
    index
}

struct Generator<'a> {
    program: &'a mut Program,
    tables: Tables,
    /// The index of the function that starts each `async def`.
    starts: &'a BTreeMap<usize, usize>,
}

/// Adds the generated handlers, and directs the program's events to them.
pub fn add_handlers(program: &mut Program, tables: Tables, starts: &BTreeMap<usize, usize>) {
    let (mut called, mut has_conditions) = (BTreeSet::new(), false);
    for_each_await(&program.functions, &mut |awaited, operand| match (awaited, operand) {
        (Awaited::Reply, ExpressionKind::Send(Some(kind))) => drop(called.insert(kind.clone())),
        _ => has_conditions |= awaited == Awaited::Condition,
    });

    let mut generator = Generator { program, tables, starts };
    generator.program.start = generator.program.start.map(|start| generator.entry(start));
    generator.redirect(|program| &mut program.timers, &BTreeSet::new());
    generator.redirect(|program| &mut program.inputs, &BTreeSet::new());
    let callees = generator.redirect(|program| &mut program.messages, &called);

    if let Some(&(_, at)) = started_calls(generator.program.all_code(), Builtin::Spawn).first() {
        let code = Builder::near(at);
        generator.program.calls.keep_spawned = Some(generator.add_finish(code, Block::new()));
    }

    let Some(first_site) = generator.program.calls.site(0) else { return };
    let code = Builder::near(first_site.at);
    let resume = generator.add(resume(code, tables));
    let on_reply = generator.add(generator.on_reply(code, resume));
    generator.program.calls.on_timer = generator.add(generator.on_timer(code, resume));
    if has_conditions {
        generator.program.calls.after_step = Some(generator.add(generator.wake(code, resume)));
    }

    for callee in callees {
        let result =
            returns_value(&program.functions[callee.function]).then(|| "result".to_owned());
        let (name, fields) = (reply_kind(&callee.name), result.into_iter().collect());
        program.messages.push(Handler { name, fields, is_called: true, entry: on_reply, ..callee });
    }
}

/// False if a handler only ever returns `None`, so that its reply needs no field.
fn returns_value(handler: &Function) -> bool {
    all_statements(&handler.body).iter().any(|statement| match &statement.kind {
        StatementKind::Return(value) => !matches!(
            value.kind,
            ExpressionKind::Constant(Value::None) | ExpressionKind::Builtin(Builtin::Ignore)
        ),
        _ => false,
    })
}

impl Generator<'_> {
    fn add(&mut self, function: Function) -> usize {
        self.program.calls.functions.push(function);
        self.program.functions.len() + self.program.calls.functions.len() - 1
    }

    /// Sets the entries of a list of handlers. Returns those of the `called` kinds.
    fn redirect(
        &mut self,
        list: fn(&mut Program) -> &mut Vec<Handler>,
        called: &BTreeSet<Arc<str>>,
    ) -> Vec<Handler> {
        let mut handlers = std::mem::take(list(self.program));
        for handler in &mut handlers {
            handler.takes_call = called.contains(&handler.name);
            handler.entry = if handler.takes_call {
                self.entry_of_callee(handler)
            } else {
                self.entry(handler.function)
            };
        }
        let callees = handlers.iter().filter(|handler| handler.takes_call).cloned().collect();
        *list(self.program) = handlers;
        callees
    }

    /// Returns the function to run for a handler that sends no reply.
    fn entry(&mut self, handler: usize) -> usize {
        let Some(&start) = self.starts.get(&handler) else { return handler };
        let Function { name, at, parameters, .. } = self.program.functions[handler].clone();
        let code = Builder::near(at);

        let finish = self.add_finish(code, Block::new());
        let arguments = (0..parameters.len() as u16).map(|index| code.local(index)).collect();
        let call = code.call(finish, vec![code.none(), code.none(), code.call(start, arguments)]);
        let entry =
            code.function(&name, parameters.len(), parameters.len(), vec![code.evaluate(call)]);
        self.add(Function { parameters, ..entry })
    }

    /// Returns the function `(sender, call, fields...)` to run for a handler that can be called.
    fn entry_of_callee(&mut self, handler: &Handler) -> usize {
        let code = Builder::near(handler.at);
        let count = 2 + handler.fields.len();
        let fields = (2..count as u16).map(|index| code.local(index));
        let arguments = handler.has_sender.then(|| code.local(SENDER)).into_iter().chain(fields);
        let outcome = match self.starts.get(&handler.function) {
            Some(&start) => code.call(start, arguments.collect()),
            None => code.returned(code.call(handler.function, arguments.collect())),
        };

        let has_value = returns_value(&self.program.functions[handler.function]);
        let finish = self.add_finish(code, vec![reply(code, &handler.name, has_value)]);
        let call = code.call(finish, vec![code.local(SENDER), code.local(CALL), outcome]);
        let name = &self.program.functions[handler.function].name;
        let mut entry = code.function(name, count, count, vec![code.evaluate(call)]);
        entry.parameters[usize::from(SENDER)] = "sender".to_owned();
        self.add(entry)
    }

    fn add_finish(&mut self, code: Builder, on_return: Block) -> usize {
        let itself = self.program.functions.len() + self.program.calls.functions.len();
        self.add(finish(code, self.tables, itself, on_return))
    }

    /// Returns the handler `(sender, call, result=None)` of all replies.
    ///
    /// ```python
    /// if taken.get(call) != sender:
    ///     ignore("duplicate")
    /// elif call not in waiting:
    ///     ignore("too late")
    /// else:
    ///     resume(call, (RETURNED, result))
    /// ```
    fn on_reply(&self, code: Builder, resume: usize) -> Function {
        let ignore = |why| {
            let why = code.constant(Value::text(why));
            vec![code.evaluate(code.builtin(Builtin::Ignore, vec![why]))]
        };
        let callee = code.method(code.global(self.tables.taken), Method::Get, code.local(CALL));
        let is_answered = code.operation(callee, Operator::NotEqual, code.local(SENDER));
        let waiting = code.global(self.tables.waiting);
        let is_abandoned = code.operation(code.local(CALL), Operator::NotIn, waiting);

        let outcome = code.returned(code.local(2));
        let resume = code.evaluate(code.call(resume, vec![code.local(CALL), outcome]));
        let first_reply = code.branch(is_abandoned, ignore(TOO_LATE), vec![resume]);
        let body = vec![code.branch(is_answered, ignore(DUPLICATE), vec![first_reply])];
        let defaults = vec![None, None, Some(code.none())];
        Function { defaults, ..code.function("await", 3, 3, body) }
    }

    /// Returns the handler `(number)` of all generated timers. Some links keep timers in a crash,
    /// so the invocation may have ended.
    fn on_timer(&self, code: Builder, resume: usize) -> Function {
        let waiting = code.global(self.tables.waiting);
        let is_waiting = code.operation(code.local(0), Operator::In, waiting);
        let outcome = code.tuple(vec![code.int(TIMED_OUT), code.none()]);
        let resume = code.evaluate(code.call(resume, vec![code.local(0), outcome]));
        code.function("await", 1, 1, vec![code.branch(is_waiting, vec![resume], Block::new())])
    }

    /// Returns the function that resumes the oldest invocation whose condition holds, until none
    /// does. Ready tasks run before any condition is tested.
    ///
    /// ```python
    /// index = 0
    /// while index < len(blocked):
    ///     number = blocked[index]
    ///     frame = waiting[number][0]
    ///     while frame[INNER] != number:
    ///         frame = frame[INNER]
    ///     if frame[RESUME](frame, None):
    ///         resume(number, (RETURNED, None))
    ///         index = 0
    ///     else:
    ///         index += 1
    /// ```
    fn wake(&self, code: Builder, resume: usize) -> Function {
        let [index, number, frame] = [0, 1, 2];
        let blocked = code.global(self.tables.blocked);
        let entry = code.subscript(code.global(self.tables.waiting), code.local(number));
        let is_outer =
            code.operation(code.item(frame, INNER), Operator::NotEqual, code.local(number));
        let outcome = code.returned(code.none());
        let resume = code.evaluate(code.call(resume, vec![code.local(number), outcome]));

        let scheduler = self.program.calls.scheduler;
        let run_ready = scheduler.map(|it| code.call(it.index(Routine::RunReady), Vec::new()));
        let mut start_over: Block = run_ready.map(|it| code.evaluate(it)).into_iter().collect();
        start_over.push(code.set(index, code.int(0)));

        let visit = vec![
            code.set(number, code.subscript(blocked.clone(), code.local(index))),
            code.set(frame, code.subscript(entry, code.int(0))),
            code.repeat(is_outer, vec![code.set(frame, code.item(frame, INNER))]),
            code.branch(
                call_frame(code, code.local(frame), code.none()),
                [vec![resume], start_over.clone()].concat(),
                vec![code.increase(index, 1)],
            ),
        ];
        let count = code.builtin(Builtin::Len, vec![blocked]);
        let has_more = code.operation(code.local(index), Operator::Less, count);
        code.function("await", 0, 3, [start_over, vec![code.repeat(has_more, visit)]].concat())
    }
}

/// Returns the function `(sender, call, outcome)` that ends a step of an invocation. `itself` is the
/// index that it will have.
///
/// ```python
/// if outcome[0] >= 0:
///     waiting[outcome[0]] = (outcome[1], finish, sender, call)
/// else:
///     on_return
/// ```
pub fn finish(code: Builder, tables: Tables, itself: usize, on_return: Block) -> Function {
    let (number, frame) = (code.item(OUTCOME, 0), code.item(OUTCOME, 1));
    let entry = vec![frame, code.function_value(itself), code.local(SENDER), code.local(CALL)];
    let place = code.subscript(code.global(tables.waiting), number.clone());

    let is_waiting = code.operation(number, Operator::GreaterOrEqual, code.int(0));
    let keep = vec![code.assign(place, code.tuple(entry))];
    code.function("await", 3, 3, vec![code.branch(is_waiting, keep, on_return)])
}

/// Returns the function `(number, outcome)` that continues a waiting invocation.
///
/// ```python
/// frame, finish, sender, call = waiting.pop(number)
/// finish(sender, call, frame[RESUME](frame, outcome))
/// ```
pub fn resume(code: Builder, tables: Tables) -> Function {
    let [number, outcome, frame, finish, sender, call] =
        [0, 1, 2, 3, 4, 5].map(|index| move || code.local(index));
    let place = code.subscript(code.global(tables.waiting), number());
    let resumed = call_frame(code, frame(), outcome());

    let finished = code.node(ExpressionKind::CallValue, vec![finish(), sender(), call(), resumed]);
    let body = vec![
        code.assign(code.tuple(vec![frame(), finish(), sender(), call()]), place.clone()),
        code.delete(place),
        code.evaluate(finished),
    ];
    code.function("await", 2, 6, body)
}

/// The third parameter of the function that ends a step.
pub const OUTCOME: u16 = 2;

/// Returns the statement that sends a handler's result, unless a plain `send` started the handler.
fn reply(code: Builder, kind: &str, has_value: bool) -> Statement {
    let number = code.node(ExpressionKind::Keyword(CALL_KEYWORD.into()), vec![code.local(CALL)]);
    let result = has_value.then(|| code.item(OUTCOME, 1));
    let parts = [code.local(SENDER)].into_iter().chain(result).chain([number]).collect();
    let send = code.evaluate(code.node(ExpressionKind::Send(Some(reply_kind(kind))), parts));
    code.branch(code.is_not_none(code.local(CALL)), vec![send], Block::new())
}

/// Returns `frame[RESUME](frame, outcome)`.
pub fn call_frame(code: Builder, frame: Expression, outcome: Expression) -> Expression {
    let resume = code.subscript(frame.clone(), code.int(RESUME as i64));
    code.node(ExpressionKind::CallValue, vec![resume, frame, outcome])
}
