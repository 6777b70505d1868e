//! Generates the scheduler behind `create_task`, `gather` and `async with`.
//!
//! It follows asyncio's event loop. The queue `ready` holds callbacks, each a pair of a function and
//! its arguments. A step runs them in order after its handler, so the queue is empty between steps.
//!
//! A *coroutine* is a call of an `async def` whose arguments are evaluated. It is a frame that
//! resumes at the function's first statement.
//!
//! The coroutines of one `gather` share a *group*, which is the list `[number, left, results]`. It
//! has the number under which the caller waits, or `None` once the caller has been woken.

use super::Tables;
use super::builder::Builder;
use super::handlers::{self, call_frame};
use super::machine::RETURNED;
use crate::ast::{
    Awaited, Block, Collection, Expression, ExpressionKind, Function, Operator, Statement,
    StatementKind,
};
use crate::class::LOCKED;
use crate::library::{Builtin, Method};
use crate::program::Program;
use crate::value::Value;

/// The positions in a group.
pub const NUMBER: usize = 0;
const LEFT: usize = 1;
const RESULTS: usize = 2;

/// The generated variables of a program that uses tasks or locks.
#[derive(Clone, Copy)]
pub struct Queues {
    /// A list of the callbacks that this step has yet to run.
    pub ready: u16,
    /// A list of the pairs `(number, lock)` of the invocations that wait for a lock, oldest first.
    /// They are kept outside the lock, so that a copy of a lock has no waiters.
    pub lock_waiters: u16,
}

/// The functions of the scheduler, in the order of their indexes.
#[derive(Clone, Copy)]
pub enum Routine {
    RunReady,
    CreateTask,
    Gather,
    Release,
    Begin,
    Resume,
    FinishTask,
    FinishGathered,
    Collect,
}

#[derive(Clone, Copy)]
pub struct Scheduler {
    pub tables: Tables,
    pub queues: Queues,
    /// The index of the first of its functions.
    pub first: usize,
}

/// True if a program needs the scheduler. Other programs must not get its variables, which would
/// change their digests.
pub fn is_needed(program: &Program) -> bool {
    let mut is_needed = false;
    for function in program.all_code() {
        function.walk_with_defaults(&mut |it| {
            is_needed |= matches!(
                it.kind,
                ExpressionKind::Coroutine | ExpressionKind::Await(Awaited::Lock | Awaited::Gather)
            );
        });
    }
    is_needed
}

/// Returns the statement `lock.locked = is_locked`.
pub fn set_locked(code: Builder, lock: Expression, is_locked: bool) -> Statement {
    let field = code.subscript(lock, code.constant(Value::text(LOCKED)));
    code.assign(field, code.constant(Value::Bool(is_locked)))
}

impl Scheduler {
    pub fn index(self, routine: Routine) -> usize {
        self.first + routine as usize
    }

    /// Returns the function of each [`Routine`].
    pub fn functions(self, code: Builder) -> [Function; 9] {
        let finish = |routine, on_return| {
            handlers::finish(code, self.tables, self.index(routine), on_return)
        };
        // In a gathered invocation, `(group, position)` takes the place of the sender.
        let [place, outcome] = [handlers::SENDER, handlers::OUTCOME].map(|it| code.local(it));
        let collect = self.enqueue(code, Routine::Collect, vec![place, outcome]);
        [
            self.run_ready(code),
            self.create_task(code),
            self.gather(code),
            self.release(code),
            Self::begin(code),
            handlers::resume(code, self.tables),
            finish(Routine::FinishTask, Block::new()),
            finish(Routine::FinishGathered, vec![collect]),
            self.collect(code),
        ]
    }

    /// Returns the statement `ready.append((routine, arguments))`.
    fn enqueue(self, code: Builder, routine: Routine, arguments: Vec<Expression>) -> Statement {
        let function = code.function_value(self.index(routine));
        let callback = code.tuple(vec![function, code.tuple(arguments)]);
        code.evaluate(code.method(code.global(self.queues.ready), Method::Append, callback))
    }

    /// Returns the function that empties the queue.
    ///
    /// ```python
    /// while ready:
    ///     function, arguments = ready[0]
    ///     del ready[0]
    ///     function(*arguments)
    /// ```
    fn run_ready(self, code: Builder) -> Function {
        let [function, arguments] = [0, 1].map(|index| move || code.local(index));
        let ready = code.global(self.queues.ready);
        let first = code.subscript(ready.clone(), code.int(0));
        let unpacked = code.node(ExpressionKind::Starred, vec![arguments()]);

        let run_first = vec![
            code.assign(code.tuple(vec![function(), arguments()]), first.clone()),
            code.delete(first),
            code.evaluate(code.node(ExpressionKind::CallValue, vec![function(), unpacked])),
        ];
        code.function("await", 0, 2, vec![code.repeat(ready, run_first)])
    }

    /// Returns the function `(coroutine)` that schedules a task.
    fn create_task(self, code: Builder) -> Function {
        let finish = code.function_value(self.index(Routine::FinishTask));
        let begin = self.enqueue(code, Routine::Begin, vec![code.local(0), finish, code.none()]);
        code.function("create_task", 1, 1, vec![begin])
    }

    /// Returns the function `(coroutine, finish, place)` that runs a task up to its first wait.
    ///
    /// ```python
    /// finish(place, None, coroutine[RESUME](coroutine, None))
    /// ```
    fn begin(code: Builder) -> Function {
        let [coroutine, finish, place] = [0, 1, 2].map(|index| code.local(index));
        let outcome = call_frame(code, coroutine, code.none());
        let call = code.node(ExpressionKind::CallValue, vec![finish, place, code.none(), outcome]);
        code.function("await", 3, 3, vec![code.evaluate(call)])
    }

    /// Returns the function `(number, coroutines)` that schedules the tasks of a `gather`.
    ///
    /// ```python
    /// group = [number, len(coroutines), [None] * len(coroutines)]
    /// for position in range(len(coroutines)):
    ///     ready.append((begin, (coroutines[position], finish_gathered, (group, position))))
    /// ```
    fn gather(self, code: Builder) -> Function {
        let [number, coroutines, group, position] =
            [0, 1, 2, 3].map(|index| move || code.local(index));
        let list = |items| code.node(ExpressionKind::Collection(Collection::List), items);
        let count = || code.builtin(Builtin::Len, vec![coroutines()]);
        let results = code.operation(list(vec![code.none()]), Operator::Times, count());

        let arguments = vec![
            code.subscript(coroutines(), position()),
            code.function_value(self.index(Routine::FinishGathered)),
            code.tuple(vec![group(), position()]),
        ];
        let begin = vec![self.enqueue(code, Routine::Begin, arguments)];
        let positions = code.builtin(Builtin::Range, vec![count()]);

        let body = vec![
            code.assign(group(), list(vec![number(), count(), results])),
            code.statement(StatementKind::For(position(), positions, begin, Block::new())),
        ];
        code.function("gather", 2, 4, body)
    }

    /// Returns the function `(place, outcome)` that takes the result of a gathered task. The last
    /// result or the first timeout wakes the caller.
    ///
    /// ```python
    /// group, position = place
    /// if group[NUMBER] is None:
    ///     return
    /// if outcome[0] == RETURNED:
    ///     group[RESULTS][position] = outcome[1]
    ///     group[LEFT] -= 1
    ///     if group[LEFT]:
    ///         return
    ///     outcome = (RETURNED, group[RESULTS])
    /// ready.append((resume, (group[NUMBER], outcome)))
    /// group[NUMBER] = None
    /// ```
    fn collect(self, code: Builder) -> Function {
        let [place, outcome, group, position] = [0, 1, 2, 3];
        let [number, left, results] =
            [NUMBER, LEFT, RESULTS].map(|it| move || code.item(group, it));
        let return_if =
            |condition| code.branch(condition, vec![code.give(code.none())], Block::new());

        let has_returned =
            code.operation(code.item(outcome, 0), Operator::Equal, code.int(RETURNED));
        let store_result = vec![
            code.assign(code.subscript(results(), code.local(position)), code.item(outcome, 1)),
            code.assign(left(), code.operation(left(), Operator::Minus, code.int(1))),
            return_if(left()),
            code.set(outcome, code.returned(results())),
        ];

        let targets = code.tuple(vec![code.local(group), code.local(position)]);
        let body = vec![
            code.assign(targets, code.local(place)),
            return_if(code.operation(number(), Operator::Equal, code.none())),
            code.branch(has_returned, store_result, Block::new()),
            self.enqueue(code, Routine::Resume, vec![number(), code.local(outcome)]),
            code.assign(number(), code.none()),
        ];
        code.function("gather", 2, 4, body)
    }

    /// Returns the function `(lock)` that passes a lock to its oldest waiter. The lock stays locked
    /// meanwhile, so that no other task can take it first.
    ///
    /// ```python
    /// for waiter in lock_waiters:
    ///     if waiter[1] is lock:
    ///         lock_waiters.remove(waiter)
    ///         ready.append((resume, (waiter[0], (RETURNED, None))))
    ///         return
    /// lock.locked = False
    /// ```
    fn release(self, code: Builder) -> Function {
        let [lock, waiter] = [0, 1];
        let waiters = code.global(self.queues.lock_waiters);
        let same_lock = Expression { follows_is: true, ..code.local(lock) };
        let is_next = code.operation(code.item(waiter, 1), Operator::Equal, same_lock);

        let outcome = code.returned(code.none());
        let hand_over = vec![
            code.evaluate(code.method(waiters.clone(), Method::Remove, code.local(waiter))),
            self.enqueue(code, Routine::Resume, vec![code.item(waiter, 0), outcome]),
            code.give(code.none()),
        ];
        let visit = vec![code.branch(is_next, hand_over, Block::new())];

        let body = vec![
            code.statement(StatementKind::For(code.local(waiter), waiters, visit, Block::new())),
            set_locked(code, code.local(lock), false),
        ];
        code.function("async with", 1, 2, body)
    }
}
