//! Turns each `async def` into two functions: one starts it, and one resumes it. In a program
//! with tasks, a third creates its coroutine.
//!
//! The first two run the same loop over the basic blocks, and return an *outcome*:
//!
//! | outcome | meaning |
//! |---|---|
//! | `(RETURNED, value)` | The function has returned |
//! | `(TIMED_OUT, None)` | It raises `TimeoutError` |
//! | `(number, frame)` | It waits, under this number |
//!
//! A frame is `(resume, label, inner, saved variables...)`. `inner` is the frame of the helper that
//! the function awaits, or else the number. `resume(frame, outcome)` continues with the outcome of
//! the innermost `await`. For a `wait_until`, `resume(frame, None)` only tests the condition.

use super::builder::{Builder, GENERATED_HEIGHT};
use super::graph::{Await, Exit, Graph, Label};
use super::liveness::{Liveness, Locals};
use super::tasks::{Queues, Routine, Scheduler, set_locked};
use super::{AwaitTimer, CALL_KEYWORD, Site, Tables, for_each_await};
use crate::ast::{
    Awaited, Block, Expression, ExpressionKind, Function, Operator, Statement, StatementKind,
};
use crate::library::{Builtin, Method};
use crate::program::Program;
use crate::value::Value;
use std::collections::BTreeMap;

pub const RETURNED: i64 = -1;
pub const TIMED_OUT: i64 = -2;

/// The positions in a frame.
pub const RESUME: usize = 0;
const LABEL: usize = 1;
pub const INNER: usize = 2;
pub const SAVED: usize = 3;

/// The state machines of one program.
pub struct Machines<'a> {
    program: &'a Program,
    tables: Tables,
    /// The index of the function that starts each `async def`. The next one resumes it.
    pub starts: BTreeMap<usize, usize>,
    /// The scheduler, whose functions follow those of the machines.
    pub scheduler: Option<Scheduler>,
    site_count: i64,
}

impl<'a> Machines<'a> {
    pub fn new(program: &'a Program, tables: Tables, queues: Option<Queues>) -> Self {
        let count = program.functions.len();
        let sources = (0..count).filter(|index| program.functions[*index].is_async);
        let per_machine = if queues.is_some() { 3 } else { 2 };
        let starts: BTreeMap<_, _> = sources.zip((count..).step_by(per_machine)).collect();
        let first = count + per_machine * starts.len();
        let scheduler = queues.map(|queues| Scheduler { tables, queues, first });

        let mut site_count = 0;
        for_each_await(&program.functions, &mut |awaited, _| {
            site_count += i64::from(awaited != Awaited::Helper);
        });
        Self { program, tables, starts, scheduler, site_count }
    }

    /// Returns the generated functions, and the places at which they wait.
    pub fn generate(&self) -> (Vec<Function>, Vec<Site>) {
        let (mut functions, mut sites) = (Vec::new(), Vec::new());
        for (&index, &start) in &self.starts {
            let source = &self.program.functions[index];
            let graph = Graph::new(source, &self.program.variables);
            let liveness = Liveness::new(&graph, &self.program.closures);
            let [label, frame, number, scratch] = [0, 1, 2, 3].map(|nth| graph.locals + nth);
            let mut machine = Machine {
                all: self,
                source,
                graph: &graph,
                liveness,
                resume: start + 1,
                label,
                frame,
                outcome: graph.outcome,
                number,
                scratch,
                resumptions: Vec::new(),
                sites: &mut sites,
            };
            functions.extend(machine.functions());
        }
        (functions, sites)
    }
}

/// The generator of one state machine.
struct Machine<'a> {
    all: &'a Machines<'a>,
    source: &'a Function,
    graph: &'a Graph,
    liveness: Liveness<'a>,
    /// The index of the function that resumes this machine.
    resume: usize,

    /// The generated local variables.
    label: u16,
    frame: u16,
    outcome: u16,
    number: u16,
    scratch: u16,

    /// The code that continues after each `await`. Its labels follow those of the basic blocks.
    resumptions: Vec<Block>,
    sites: &'a mut Vec<Site>,
}

impl Machine<'_> {
    fn functions(&mut self) -> Vec<Function> {
        let code = Builder::near(self.source.at);
        let mut cases = Vec::new();
        for block in &self.graph.blocks {
            cases.push([block.statements.clone(), self.exit(&block.exit)].concat());
        }
        let constructor = self.all.scheduler.map(|_| self.coroutine_constructor());
        cases.append(&mut self.resumptions);

        let has_label =
            |label| code.operation(code.local(self.label), Operator::Equal, code.int(label));
        let cases = (0..).map(has_label).zip(cases).collect();
        let dispatch = code.statement(StatementKind::If(cases, Block::new()));
        let run = code.repeat(code.constant(Value::Bool(true)), vec![dispatch]);

        let mut start = self.source.clone();
        start.locals.resize(usize::from(self.scratch) + 1, String::new());
        start.height += GENERATED_HEIGHT;
        start.body = vec![self.jump(0), run.clone()];

        // The arguments arrive in variables that the author's code uses for other things.
        let body = vec![
            code.set(self.frame, code.local(0)),
            code.set(self.outcome, code.local(1)),
            code.delete(code.tuple(vec![code.local(0), code.local(1)])),
            code.set(self.label, code.item(self.frame, LABEL)),
            run,
        ];
        let resume = code.function(&start.name, 2, start.locals.len(), body);
        let resume = Function { at: start.at, height: start.height, ..resume };
        [start, resume].into_iter().chain(constructor).collect()
    }

    /// Returns the function that puts its arguments into a frame, and adds the code with which that
    /// frame begins the body.
    fn coroutine_constructor(&mut self) -> Function {
        let code = Builder::near(self.source.at);
        let parameters: Locals = (0..self.source.parameters.len() as u16).collect();
        let frame = self.new_frame(code, code.none(), &parameters);

        let mut begin = self.restore(code, &parameters);
        begin.push(self.jump(0));
        self.resumptions.push(begin);
        Function { body: vec![code.give(frame)], ..self.source.clone() }
    }

    fn jump(&self, label: Label) -> Statement {
        let code = Builder::near(self.source.at);
        code.set(self.label, code.int(label as i64))
    }

    fn exit(&mut self, exit: &Exit) -> Block {
        match exit {
            Exit::Jump(next) => vec![self.jump(*next)],
            Exit::Branch(condition, yes, no) => {
                let (yes, no) = (vec![self.jump(*yes)], vec![self.jump(*no)]);
                vec![Builder { at: condition.at }.branch(condition.clone(), yes, no)]
            }
            Exit::Return(at, value) => {
                vec![Builder { at: *at }.give(Builder::near(*at).returned(value.clone()))]
            }
            Exit::TimeOut(at) => {
                let code = Builder::near(*at);
                vec![code.give(code.tuple(vec![code.int(TIMED_OUT), code.none()]))]
            }
            Exit::Await(wait) => self.wait(wait),
        }
    }

    /// Returns the code that starts an `await`, and adds the code that continues after it.
    fn wait(&mut self, wait: &Await) -> Block {
        let at = wait.expression.at;
        let saved = self.liveness.during(wait);
        let (start, resume) = match (&wait.expression.kind, &wait.expression.parts[0].kind) {
            (ExpressionKind::Await(Awaited::Helper), ExpressionKind::Call(helper)) => {
                self.helper(wait, self.all.starts[&usize::from(*helper)], &saved)
            }
            (ExpressionKind::Await(Awaited::Reply), ExpressionKind::Send(Some(kind))) => {
                self.call(wait, kind, &saved)
            }
            (ExpressionKind::Await(Awaited::Sleep), _) => self.sleep(wait, &saved),
            (ExpressionKind::Await(Awaited::Lock), _) if let Some(it) = self.all.scheduler => {
                self.lock(wait, it, &saved)
            }
            (ExpressionKind::Await(Awaited::Gather), _) if let Some(it) = self.all.scheduler => {
                self.gather(wait, it, &saved)
            }
            _ => self.condition(wait, &saved),
        };

        let resumption = [self.restore(Builder::near(at), &saved), resume].concat();
        self.resumptions.push(resumption);
        let reach_line = Builder { at }.statement(StatementKind::Pass);
        [vec![reach_line], start].concat()
    }

    fn helper(&self, wait: &Await, start: usize, saved: &Locals) -> (Block, Block) {
        let code = Builder::near(wait.expression.at);
        let is_waiting = code.operation(self.status(code), Operator::GreaterOrEqual, code.int(0));
        let suspend = self.suspend(code, self.status(code), code.item(self.outcome, 1), saved);
        let proceed =
            code.branch(is_waiting, vec![suspend], vec![self.proceed(wait, Block::new())]);

        let mut call = wait.expression.parts[0].clone();
        call.kind = ExpressionKind::Call(start as u16);
        let arguments = vec![code.item(self.frame, INNER), code.local(self.outcome)];
        let resume = code.call(start + 1, arguments);
        let step = |call| vec![code.set(self.outcome, call), proceed.clone()];
        (step(call), step(resume))
    }

    fn call(&mut self, wait: &Await, kind: &str, saved: &Locals) -> (Block, Block) {
        let code = Builder::near(wait.expression.at);
        let timer = AwaitTimer::Call(kind);
        let taken = code.global(self.all.tables.taken);

        let mut send = wait.expression.parts[0].clone();
        let callee = std::mem::replace(&mut send.parts[0], code.local(self.scratch));
        let keyword = ExpressionKind::Keyword(CALL_KEYWORD.into());
        send.parts.push(code.node(keyword, vec![code.local(self.number)]));

        let mut start = self.take_number(wait, saved);
        start.extend([
            code.set(self.scratch, callee),
            code.evaluate(send),
            code.assign(
                code.subscript(taken.clone(), code.local(self.number)),
                code.builtin(Builtin::Int, vec![code.local(self.scratch)]),
            ),
        ]);
        start.extend(self.set_timeout(wait, timer));
        start.push(self.suspend_here(code, saved));

        // A copy of the reply must not answer the next call from this line.
        let entry = code.subscript(taken, code.item(self.frame, INNER));
        let release = if self.all.program.declarations.duplicating == Some(false) {
            code.delete(entry)
        } else {
            code.assign(entry, code.none())
        };
        let on_reply = [vec![release], self.cancel_timeout(wait, timer)].concat();
        (start, vec![self.proceed(wait, on_reply)])
    }

    fn sleep(&mut self, wait: &Await, saved: &Locals) -> (Block, Block) {
        let code = Builder::near(wait.expression.at);
        let mut start = self.take_number(wait, saved);
        start.push(self.set_timer(wait, AwaitTimer::Sleep, &wait.expression.parts[0]));
        start.push(self.suspend_here(code, saved));
        (start, vec![self.jump(wait.done)])
    }

    fn condition(&mut self, wait: &Await, saved: &Locals) -> (Block, Block) {
        let code = Builder::near(wait.expression.at);
        let condition = &wait.expression.parts[0];
        let blocked = code.global(self.all.tables.blocked);

        let mut block = self.take_number(wait, saved);
        let enqueue = code.method(blocked.clone(), Method::Append, code.local(self.number));
        block.push(code.evaluate(enqueue));
        block.extend(self.set_timeout(wait, AwaitTimer::Condition));
        block.push(self.suspend_here(code, saved));
        let pass = vec![code.set(self.outcome, code.returned(code.none())), self.jump(wait.done)];
        let start = code.branch(condition.clone(), pass, block);

        let dequeue = code.method(blocked, Method::Remove, code.item(self.frame, INNER));
        let proceed = self.proceed(wait, self.cancel_timeout(wait, AwaitTimer::Condition));
        let resume = code.branch(
            code.is_not_none(code.local(self.outcome)),
            vec![code.evaluate(dequeue), proceed],
            vec![code.give(condition.clone())],
        );
        (vec![start], vec![resume])
    }

    /// Takes a free lock without waiting, as asyncio does. A waiter is resumed as its holder.
    fn lock(&mut self, wait: &Await, scheduler: Scheduler, saved: &Locals) -> (Block, Block) {
        let code = Builder::near(wait.expression.at);
        let lock = &wait.expression.parts[0];
        let waiters = code.global(scheduler.queues.lock_waiters);
        let waiter = code.tuple(vec![code.local(self.number), lock.clone()]);

        let mut queue_up = self.take_number(wait, saved);
        queue_up.push(code.evaluate(code.method(waiters, Method::Append, waiter)));
        queue_up.push(self.suspend_here(code, saved));

        let take = vec![set_locked(code, lock.clone(), true), self.jump(wait.done)];
        let is_locked = code.node(ExpressionKind::IsLocked, vec![lock.clone()]);
        (vec![code.branch(is_locked, queue_up, take)], vec![self.jump(wait.done)])
    }

    /// Schedules the coroutines of a `gather`. If there are none, it does not wait.
    fn gather(&mut self, wait: &Await, scheduler: Scheduler, saved: &Locals) -> (Block, Block) {
        let code = Builder::near(wait.expression.at);
        let coroutines = code.local(self.scratch);
        let arguments = vec![code.local(self.number), coroutines.clone()];

        let mut schedule = self.take_number(wait, saved);
        schedule.push(code.evaluate(code.call(scheduler.index(Routine::Gather), arguments)));
        schedule.push(self.suspend_here(code, saved));

        let pass = vec![code.set(self.outcome, code.returned(coroutines)), self.jump(wait.done)];
        let start = vec![
            code.set(self.scratch, wait.expression.parts[0].clone()),
            code.branch(code.local(self.scratch), schedule, pass),
        ];
        (start, vec![self.proceed(wait, Block::new())])
    }

    fn status(&self, code: Builder) -> Expression {
        code.item(self.outcome, 0)
    }

    /// Returns the jump after an `await` that has ended. `in_time` runs unless it timed out.
    fn proceed(&self, wait: &Await, mut in_time: Block) -> Statement {
        let code = Builder::near(wait.expression.at);
        let raise = match wait.timed_out {
            Some(handler) => self.jump(handler),
            None => code.give(code.local(self.outcome)),
        };
        in_time.push(self.jump(wait.done));
        let has_timed_out = code.operation(self.status(code), Operator::Equal, code.int(TIMED_OUT));
        code.branch(has_timed_out, vec![raise], in_time)
    }

    /// Adds a site, and returns the code that finds its smallest free number.
    fn take_number(&mut self, wait: &Await, saved: &Locals) -> Block {
        let name = |local: &u16| {
            let name = self.source.locals.get(usize::from(*local))?;
            let is_shown = !name.is_empty() && !self.may_be_unassigned(*local);
            is_shown.then(|| name.clone())
        };
        let (at, saved) = (wait.expression.at, saved.iter().map(name).collect());
        let first = self.sites.len() as i64;
        self.sites.push(Site { at, function: self.source.at, result: wait.result.clone(), saved });

        let code = Builder::near(at);
        let Tables { waiting, taken, .. } = self.all.tables;
        let is_in =
            |table| code.operation(code.local(self.number), Operator::In, code.global(table));
        let is_used = code.node(ExpressionKind::Or, vec![is_in(waiting), is_in(taken)]);
        vec![
            code.set(self.number, code.int(first)),
            code.repeat(is_used, vec![code.increase(self.number, self.all.site_count)]),
        ]
    }

    fn set_timer(&self, wait: &Await, timer: AwaitTimer, duration: &Expression) -> Statement {
        let code = Builder::near(wait.expression.at);
        let name = code.constant(Value::text(&timer.name()));
        let mut arguments = vec![code.tuple(vec![name, code.local(self.number)])];

        // A random duration needs no choice, for which a search would try every number.
        let bounds = match duration.kind {
            ExpressionKind::Builtin(Builtin::RandInt) => &duration.parts[..],
            _ => std::slice::from_ref(duration),
        };
        // `sleep(0)` lets others run, but a timer takes at least a millisecond.
        for bound in bounds {
            arguments.push(code.builtin(Builtin::Max, vec![bound.clone(), code.int(1)]));
        }
        code.evaluate(code.builtin(Builtin::SetTimer, arguments))
    }

    fn set_timeout(&self, wait: &Await, timer: AwaitTimer) -> Block {
        let code = Builder::near(wait.expression.at);
        let Some(duration) = wait.expression.parts.get(1) else { return Block::new() };
        if let ExpressionKind::Builtin(Builtin::RandInt) = duration.kind {
            return vec![self.set_timer(wait, timer, duration)];
        }

        // As in Python, `None` means no timeout.
        let value = code.local(self.scratch);
        let set_timer = self.set_timer(wait, timer, &value);
        vec![
            code.set(self.scratch, duration.clone()),
            code.branch(code.is_not_none(value), vec![set_timer], Block::new()),
        ]
    }

    fn cancel_timeout(&self, wait: &Await, timer: AwaitTimer) -> Block {
        let code = Builder::near(wait.expression.at);
        if wait.expression.parts.get(1).is_none() {
            return Block::new();
        }
        let name = code.constant(Value::text(&timer.name()));
        let timer = code.tuple(vec![name, code.item(self.frame, INNER)]);
        vec![code.evaluate(code.builtin(Builtin::CancelTimer, vec![timer]))]
    }

    fn may_be_unassigned(&self, local: u16) -> bool {
        let is_parameter = usize::from(local) < self.source.parameters.len();
        !is_parameter && self.liveness.at_entry().contains(&local)
    }

    fn suspend_here(&self, code: Builder, saved: &Locals) -> Statement {
        self.suspend(code, code.local(self.number), code.local(self.number), saved)
    }

    /// Returns the statement that returns a frame, which waits under `number`.
    fn suspend(
        &self,
        code: Builder,
        number: Expression,
        inner: Expression,
        saved: &Locals,
    ) -> Statement {
        code.give(code.tuple(vec![number, self.new_frame(code, inner, saved)]))
    }

    /// Returns a frame whose label is that of the next resumption.
    fn new_frame(&self, code: Builder, inner: Expression, saved: &Locals) -> Expression {
        let label = self.graph.blocks.len() + self.resumptions.len();
        let mut frame = vec![code.function_value(self.resume), code.int(label as i64), inner];
        for &local in saved {
            if !self.may_be_unassigned(local) {
                frame.push(code.local(local));
                continue;
            }
            // A tuple of one value or of none keeps a later read of an unassigned variable an error.
            let is_assigned = code.node(ExpressionKind::IsAssigned(local), Vec::new());
            let options = [vec![code.local(local)], Vec::new()].map(|items| code.tuple(items));
            let parts = [is_assigned].into_iter().chain(options).collect();
            frame.push(code.node(ExpressionKind::Conditional, parts));
        }
        code.tuple(frame)
    }

    fn restore(&self, code: Builder, saved: &Locals) -> Block {
        let restore = |(position, &local): (usize, &u16)| {
            let value = code.item(self.frame, position);
            if !self.may_be_unassigned(local) {
                return code.set(local, value);
            }
            code.statement(StatementKind::For(code.local(local), value, Block::new(), Block::new()))
        };
        (SAVED..).zip(saved).map(restore).collect()
    }
}
