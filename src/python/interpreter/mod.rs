//! The interpreter: runs a function within a budget of operations and memory.
//!
//! Every operation is charged for the items that it builds, copies or compares, before it does so.

/// Returns a runtime error, with the arguments of [`diagnostic!`]. The message is built in a
/// function of its own, which keeps the frames of the recursive functions small.
macro_rules! fail {
    ($($arguments:tt)*) => {
        Err($crate::interpreter::stop(|| $crate::diagnostic::diagnostic!($($arguments)*)))
    };
}

/// Like [`fail!`], for an operation that Python would carry out. The first argument is the
/// [`Difference`] that names the limit.
macro_rules! fail_at_limit {
    ($limit:ident, $($arguments:tt)*) => {
        Err($crate::interpreter::stop(|| {
            $crate::diagnostic::diagnostic!($($arguments)*)
                .at_limit($crate::differences::runtime::Difference::$limit)
        }))
    };
}

mod assign;
mod builtin;
mod call;
mod comprehension;
mod counter;
mod effect;
mod expression;
mod fraction;
mod heap;
mod iterator;
mod method;
mod object;
mod operation;
mod orders;
mod record;
mod recorder;
mod sequence;
mod set_order;
mod task;
mod text;

use crate::ast::{Block, Expression, Statement, StatementKind};
use crate::diagnostic::{Diagnostic, SourceLocation, diagnostic};
use crate::differences::runtime::Difference;
use crate::observations::Observations;
use crate::program::Program;
use crate::value::{Items, Size, Value, total_size};
use call::Frame;
use object::Changes;
use set_order::SetOrder;
use std::cell::Cell;
use std::sync::Arc;

pub use effect::{Effect, TimerKeys};
pub use recorder::Recorder;

/// The maximum number of operations in one step of a process. Each expression counts, as does each
/// item that is built, copied or compared. Typical course programs need a few hundred, and a
/// runaway loop is stopped within milliseconds.
pub const MAX_OPERATIONS: u32 = 1_000_000;

/// The maximum size of one value, and of all variables of a process together. Each contained value
/// counts, and strings count by length.
pub const MAX_MEMORY: u32 = 50_000;

/// The maximum nesting depth of collections.
const MAX_VALUE_DEPTH: u8 = 30;

thread_local! {
    static OPERATIONS: Cell<u64> = const { Cell::new(0) };
}

/// Returns the number of operations that programs have executed in this thread, in the unit of
/// [`MAX_OPERATIONS`].
///
/// The difference between two calls measures the cost of a search, and is the same on every
/// machine.
pub fn operation_count() -> u64 {
    OPERATIONS.get()
}

/// Adds to [`operation_count`]. A cache calls this for a result that it reuses, so that the count
/// does not depend on what is cached.
pub fn add_operations(count: u64) {
    OPERATIONS.set(OPERATIONS.get() + count);
}

/// The reason why evaluation stopped early.
#[derive(Debug)]
pub enum EvalStop {
    Error(Box<Diagnostic>),
    /// A random choice among the given number of options must be made first.
    Choice(u32),
}

pub type EvalResult<T> = Result<T, EvalStop>;

impl From<Diagnostic> for EvalStop {
    fn from(diagnostic: Diagnostic) -> Self {
        Self::Error(Box::new(diagnostic))
    }
}

#[cold]
#[inline(never)]
fn stop(diagnostic: impl FnOnce() -> Diagnostic) -> EvalStop {
    diagnostic().into()
}

/// The way in which a statement ends.
enum Flow {
    Next,
    Break,
    Continue,
    Return(Value),
}

pub struct Interpreter<'a> {
    program: &'a Program,
    /// The variables of the process. The first change copies them.
    pub variables: Arc<[Value]>,
    /// The random choices already made for this step and not yet consumed.
    choices: &'a [u32],
    /// False in properties and initializers, which must not have effects.
    allows_effects: bool,
    /// The result of `now()`.
    pub clock: i64,
    pub has_read_clock: bool,
    /// See [`Process::dividends`](crate::Process::dividends).
    pub dividends: u64,
    /// See [`SuppliedInputs::proposals`](crate::SuppliedInputs::proposals).
    pub proposals: &'a [u32],
    pub effects: Vec<Effect>,
    /// The line that caused each effect.
    pub effect_lines: Vec<u32>,
    /// The variables just before each message and disk write of the step, except the first.
    pub moments: Vec<Arc<[Value]>>,
    /// True once the step has sent a message or begun a disk write.
    has_begun: bool,
    /// The last line reached in the current function.
    pub line: u32,
    /// The location of the author's function that a generated handler calls, and the last line that
    /// it reached.
    pub watched: Option<(SourceLocation, Option<u32>)>,
    /// True if `disk` variables have changed since they were last persisted.
    is_dirty: bool,
    changes: Changes,
    set_order: SetOrder,
    /// The stack of local variables. Those of the current function start at `base`.
    locals: Vec<Option<Value>>,
    base: usize,
    /// The calls in progress. Empty if the program has no closures.
    frames: Vec<Frame>,
    call_count: u32,
    height: u32,
    operations_left: u32,
    /// The size of all variables of the process; `None` until one grows.
    memory: Option<u32>,
    /// The record of the process. `None` for code that only displays or explains something.
    pub observations: Option<&'a Observations>,
    /// Set only while a violation is explained.
    pub recorder: Option<Box<Recorder<'a>>>,
}

impl<'a> Interpreter<'a> {
    /// Creates an interpreter for handlers, which may have effects.
    pub fn with_effects(program: &'a Program, variables: Arc<[Value]>, choices: &'a [u32]) -> Self {
        Self {
            program,
            variables,
            choices,
            allows_effects: true,
            clock: 0,
            has_read_clock: false,
            dividends: 0,
            proposals: &[],
            effects: Vec::new(),
            effect_lines: Vec::new(),
            moments: Vec::new(),
            has_begun: false,
            line: 0,
            watched: None,
            is_dirty: false,
            changes: Changes::default(),
            set_order: SetOrder::default(),
            locals: Vec::with_capacity(16),
            base: 0,
            frames: Vec::new(),
            call_count: 0,
            height: 0,
            operations_left: MAX_OPERATIONS,
            memory: None,
            observations: None,
            recorder: None,
        }
    }

    /// Creates an interpreter for properties and initializers, which may not have effects.
    pub fn without_effects(program: &'a Program, variables: Arc<[Value]>) -> Self {
        Self { allows_effects: false, ..Self::with_effects(program, variables, &[]) }
    }

    pub fn limited_to(self, operations_left: u32) -> Self {
        Self { operations_left, ..self }
    }

    /// Sets a variable to a value that is known to be within the limits.
    pub fn set_variable(&mut self, index: usize, value: Value) {
        Arc::make_mut(&mut self.variables)[index] = value;
        self.memory = None;
        self.set_order.assignments += 1;
    }

    /// True if a `disk` variable has been written, and has not been persisted since.
    pub fn has_written_disk(&self) -> bool {
        self.is_dirty
    }

    /// Updates and checks the process's memory use when a variable changes size.
    fn track_memory(&mut self, before: Size, after: Size, at: SourceLocation) -> EvalResult<()> {
        let values = match self.memory {
            Some(memory) => memory.saturating_sub(before.values).saturating_add(after.values),
            // A value that does not grow cannot exceed the limit.
            None if after.values <= before.values => return self.check_stored(after, at),
            None => total_size(&self.variables),
        };
        self.memory = Some(values);
        self.check_stored(Size { values, ..after }, at)
    }

    /// Adds this interpreter's operations to the thread's [`operation_count`].
    pub fn count_operations(&self) {
        add_operations((MAX_OPERATIONS - self.operations_left).into());
    }

    #[inline]
    fn spend(&mut self, cost: u32, at: SourceLocation) -> EvalResult<()> {
        let Some(left) = self.operations_left.checked_sub(cost) else {
            return Err(too_long_error(at));
        };
        self.operations_left = left;
        Ok(())
    }

    /// Charges one operation for each of `count` items.
    fn spend_each(&mut self, count: usize, at: SourceLocation) -> EvalResult<()> {
        self.spend(u32::try_from(count).unwrap_or(u32::MAX), at)
    }

    /// Fails if `size` exceeds the memory or nesting limit.
    #[inline]
    fn check_size(&self, size: Size, at: SourceLocation) -> EvalResult<()> {
        if size.values <= MAX_MEMORY && size.depth <= MAX_VALUE_DEPTH {
            return Ok(());
        }
        Err(size_error(size, at))
    }

    /// Checks a value that outlives the step.
    fn check_stored(&self, size: Size, at: SourceLocation) -> EvalResult<()> {
        if size.is_local {
            return Err(call::escaped_function_error(at));
        }
        self.check_size(size, at)
    }

    /// Records a difference from Python that the current line has met.
    #[inline]
    fn collect_difference(&self) {
        self.collect_difference_at(self.line);
    }

    #[inline]
    fn collect_difference_at(&self, line: u32) {
        if let Some(difference) = Difference::take_noted() {
            self.note_difference(line, difference);
        }
    }

    fn note_difference(&self, line: u32, difference: Difference) {
        if let Some(observations) = self.observations {
            observations.note_difference(line, difference);
        }
    }

    fn block(&mut self, block: &Block) -> EvalResult<Flow> {
        for statement in block {
            let flow = match self.recorder {
                None => self.statement(statement),
                Some(_) => self.statement_recorded(statement),
            };
            match flow? {
                Flow::Next => {}
                other => return Ok(other),
            }
        }
        Ok(Flow::Next)
    }

    #[inline(always)]
    fn statement(&mut self, statement: &Statement) -> EvalResult<Flow> {
        self.collect_difference();
        if !statement.at.is_generated() {
            self.line = statement.at.line;
        }
        self.spend(1, statement.at)?;
        let done = match &statement.kind {
            // `except` occurs only in an `async def`, which runs in its rewritten form.
            StatementKind::Pass | StatementKind::Try(..) => Ok(()),
            StatementKind::Break => return Ok(Flow::Break),
            StatementKind::Continue => return Ok(Flow::Continue),
            StatementKind::Evaluate(value) => self.evaluate(value).map(drop),
            StatementKind::Assign(targets, value) => self.assign_all(targets, value),
            StatementKind::Update(target, operator, value) => self.update(target, *operator, value),
            StatementKind::Delete(target) => self.delete(target),
            StatementKind::If(branches, otherwise) => return self.branch(branches, otherwise),
            StatementKind::For(variables, items, body, otherwise) => {
                return self.for_loop(variables, items, body, otherwise);
            }
            StatementKind::While(condition, body, otherwise) => {
                return self.while_loop(condition, body, otherwise);
            }
            StatementKind::Finally(body, cleanup) => {
                return self.finally(body, cleanup, statement.at);
            }
            StatementKind::Return(value) => return self.evaluate(value).map(Flow::Return),
            StatementKind::Assert(condition, text) => self.assert(condition, text.as_ref()),
        };
        done.map(|()| Flow::Next)
    }

    fn branch(&mut self, branches: &[(Expression, Block)], otherwise: &Block) -> EvalResult<Flow> {
        for (condition, block) in branches {
            if self.test(condition)? {
                return self.block(block);
            }
        }
        self.block(otherwise)
    }

    fn for_loop(
        &mut self,
        variables: &Expression,
        items: &Expression,
        body: &Block,
        otherwise: &Block,
    ) -> EvalResult<Flow> {
        let mut it = self.start_loop(items)?;
        while self.advance(&mut it, variables)? {
            self.spend(1, variables.at)?;
            let flow = match self.block(body)? {
                Flow::Next | Flow::Continue => continue,
                Flow::Break => Flow::Next,
                other => other,
            };
            self.note_order(it.traversal);
            return Ok(flow);
        }

        let is_order_free = it.traversal.is_some_and(|traversal| {
            self.program.independent_loops.contains(&items.at) && self.has_left_no_trace(traversal)
        });
        if !is_order_free {
            self.note_order(it.traversal);
        }
        self.block(otherwise)
    }

    fn while_loop(
        &mut self,
        condition: &Expression,
        body: &Block,
        otherwise: &Block,
    ) -> EvalResult<Flow> {
        while self.test(condition)? {
            match self.block(body)? {
                // The condition would otherwise take the warning of the body's last statement.
                Flow::Next | Flow::Continue => self.collect_difference(),
                Flow::Break => return Ok(Flow::Next),
                other => return Ok(other),
            }
        }
        self.block(otherwise)
    }

    /// Runs a `try` block and its `finally` block. A runtime error stops the process at once.
    #[inline(never)]
    fn finally(&mut self, body: &Block, cleanup: &Block, at: SourceLocation) -> EvalResult<Flow> {
        let mut pending = self.block(body)?;
        let mark = self.mark();
        match self.block(cleanup)? {
            Flow::Next => {}
            other => return Ok(other),
        }

        if let Flow::Return(value) = &mut pending {
            self.refresh(value, mark, at)?;
        }
        Ok(pending)
    }

    fn assert(&mut self, condition: &Expression, text: Option<&Expression>) -> EvalResult<()> {
        if let Some(observations) = self.observations {
            observations.note_assertion(self.program, condition.at);
        }
        if self.test(condition)? {
            return Ok(());
        }
        let text = text.map(|text| self.annotate(|this| this.evaluate(text))).transpose()?;
        Err(self.program.assertion_error(condition.at, text).into())
    }

    /// Returns the items of a collection or a string, for a use that may depend on their order.
    fn items_of(&mut self, value: &Value, at: SourceLocation) -> EvalResult<Arc<Items<Value>>> {
        let (items, traversal) = self.traverse(value, at)?;
        self.note_order(traversal);
        Ok(items)
    }

    /// Like [`Self::items_of`], for a use that cannot depend on the order of a set.
    fn unordered_items_of(
        &mut self,
        value: &Value,
        at: SourceLocation,
    ) -> EvalResult<Arc<Items<Value>>> {
        if let Value::Text(text) = value.plain() {
            self.spend_each(text.len(), at)?;
            return Ok(Arc::new(Items::new(text.chars().map(text::character).collect())));
        }
        let Some(items) = value.items() else {
            return fail!(
                at,
                "This is {kind}, which is not iterable.",
                "这是{kind}，不能遍历。",
                kind = value.kind()
            );
        };
        self.spend_each(items.len(), at)?;
        Ok(items)
    }
}

#[cold]
fn too_long_error(at: SourceLocation) -> EvalStop {
    diagnostic!(
        at,
        "This takes too long. Is it an infinite loop? A handler should do a little work, then return to wait for messages.",
        "执行时间过长，是不是死循环？处理函数每次只应做少量工作，然后返回并等待消息。"
    )
    .at_limit(Difference::LongStep)
    .into()
}

#[cold]
fn size_error(size: Size, at: SourceLocation) -> EvalStop {
    if size.values > MAX_MEMORY {
        diagnostic!(
            at,
            "This grows too large: a process can store a few tens of thousands of values.",
            "这个值太大了：一个进程最多能保存几万个值。"
        )
    } else {
        diagnostic!(
            at,
            "This is nested too deeply: a list within a list, and so on.",
            "这里嵌套得太深了：列表里有列表，层层相套。"
        )
    }
    .at_limit(Difference::LargeValue)
    .into()
}

#[cold]
fn unassigned_error(at: SourceLocation) -> EvalStop {
    diagnostic!(
        at,
        "This variable has no value here: its assignment did not run.",
        "这个变量在这里还没有值：给它赋值的那一行没有执行。"
    )
    .into()
}
