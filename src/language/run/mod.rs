//! The interpreter: runs a function within a budget of operations and memory.

mod builtin;
mod change;
mod operation;

use crate::mistake::{Mistake, Spot, mistake};
use crate::process::{DECIDED, Message, PROPOSED};
use crate::program::Program;
use crate::tree::{Action, Block, Expression, Function, Kind, Operator, Statement};
use crate::value::{Items, Measure, Size, Value};
use std::cell::Cell;
use std::sync::Arc;

/// The maximum number of operations in one step of a process. Each expression counts, as does each
/// item that is built, copied or compared. Typical course programs need a few hundred, and a
/// runaway loop is stopped within milliseconds.
pub const STEPS: u32 = 1_000_000;

/// The maximum size of one value, and of all variables of a process together. Each contained value
/// counts, and strings count by length.
pub const MEMORY: u32 = 50_000;

/// The maximum nesting depth of collections.
const DEPTH: u32 = 30;

/// The maximum total height of nested calls, which bounds the native stack. A short function can
/// recurse 50 times.
const HEIGHT: u32 = 500;

/// The cost of an effect, in operations. It limits a step to 10,000 effects.
const EFFECT: u32 = 100;

thread_local! {
    static OPERATIONS: Cell<u64> = const { Cell::new(0) };
}

/// Returns the number of operations that programs have executed in this thread, in the unit of
/// [`MAX_OPERATIONS`].
///
/// The difference between two calls measures the cost of a search, and is the same on every
/// machine.
pub fn operations() -> u64 {
    OPERATIONS.get()
}

/// An externally visible action of a process.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Effect {
    Send {
        to: u32,
        message: Message,
    },
    /// Sets a timer that expires after `from` to `to` milliseconds. It replaces a pending timer of
    /// the same name.
    SetTimer {
        name: Arc<str>,
        from: u32,
        to: u32,
    },
    CancelTimer(Arc<str>),
    /// Atomically writes the variables in stable storage.
    Persist(Vec<Value>),
    Propose(u32),
    /// The process decides for the first time, or contradicts its earlier decision.
    Decide(u32),
    /// Delivers a broadcast message to the application.
    Deliver(Value),
    /// A logical-clock timestamp for this event.
    Stamp(u32),
    /// The process ignored the stimulus, for the given reason.
    Ignore(Arc<str>),
    Log(Arc<str>),
    /// Requests a random choice among the given number of options.
    /// [`Stimulus::Chosen`](crate::Stimulus::Chosen) delivers the result.
    Choose(u32),
}

/// The reason why evaluation stopped early.
#[derive(Debug)]
pub enum Stop {
    Mistake(Box<Mistake>),
    /// A random choice among the given number of options must be made first.
    Choice(u32),
}

pub type Run<T> = Result<T, Stop>;

impl From<Mistake> for Stop {
    fn from(mistake: Mistake) -> Self {
        Self::Mistake(Box::new(mistake))
    }
}

pub struct Machine<'a> {
    program: &'a Program,
    variables: &'a mut [Value],
    /// The random choices already made for this step and not yet consumed.
    choices: &'a [u32],
    /// False in properties and initializers, which must not have effects.
    can_act: bool,
    pub effects: Vec<Effect>,
    /// The line that caused each effect.
    pub effect_lines: Vec<u32>,
    /// The last line reached in the current function.
    pub line: u32,
    /// True if `disk` variables have changed since they were last persisted.
    is_unwritten: bool,
    /// The stack of local variables. Those of the current function start at `base`.
    locals: Vec<Option<Value>>,
    base: usize,
    height: u32,
    steps: u32,
    /// The size of all variables of the process.
    memory: u32,
}

impl<'a> Machine<'a> {
    /// Creates an interpreter for handlers, which may have effects.
    pub fn reacting(program: &'a Program, variables: &'a mut [Value], choices: &'a [u32]) -> Self {
        let memory =
            variables.iter().fold(0, |sum: u32, one| sum.saturating_add(one.size().values));
        Self {
            program,
            variables,
            choices,
            can_act: true,
            effects: Vec::new(),
            effect_lines: Vec::new(),
            line: 0,
            is_unwritten: false,
            locals: Vec::new(),
            base: 0,
            height: 0,
            steps: STEPS,
            memory,
        }
    }

    /// Creates an interpreter for properties and initializers, which may not have effects.
    pub fn asking(program: &'a Program, variables: &'a mut [Value]) -> Self {
        Self { can_act: false, ..Self::reacting(program, variables, &[]) }
    }

    /// Sets a variable to `set`, or else to the result of its initializer.
    pub fn initialize(&mut self, place: usize, set: Option<Value>, initial: &Function) -> Run<()> {
        let value = match set {
            Some(value) => value,
            None => self.call(initial, Vec::new())?,
        };
        self.hold(self.variables[place].size(), value.size(), initial.at)?;
        self.variables[place] = value;
        Ok(())
    }

    /// Updates and checks the process's memory use when a variable changes size.
    fn hold(&mut self, before: Size, after: Size, at: Spot) -> Run<()> {
        self.memory = self.memory.saturating_sub(before.values).saturating_add(after.values);
        self.fits(Size { values: self.memory, depth: after.depth }, at)
    }

    /// Persists changed `disk` variables. Called before any output that may depend on them.
    pub fn persist(&mut self) {
        if std::mem::take(&mut self.is_unwritten) {
            let disk = self.program.disk.iter().map(|place| self.variables[*place].clone());
            self.effects.push(Effect::Persist(disk.collect()));
            self.effect_lines.push(self.line);
        }
    }

    /// Adds this interpreter's operation count to [`operations`].
    pub fn count_operations(&self) {
        OPERATIONS.set(OPERATIONS.get() + u64::from(STEPS - self.steps));
    }

    fn spend(&mut self, cost: u32, at: Spot) -> Run<()> {
        let Some(left) = self.steps.checked_sub(cost) else {
            return Err(mistake!(
                at,
                "This takes too long. Does this loop ever end? A process does a little at a time, and waits for messages in between.",
                "这里花的时间太长了。循环会结束吗？进程每次只做一点事，然后等待下一条消息。"
            )
            .into());
        };
        self.steps = left;
        Ok(())
    }

    /// Fails if `size` exceeds the memory or nesting limit.
    fn fits(&self, size: Size, at: Spot) -> Run<()> {
        if size.values > MEMORY {
            return Err(mistake!(
                at,
                "This grows too large: a process can keep some ten thousand values.",
                "这个值太大了：一个进程最多能保存几万个值。"
            )
            .into());
        }
        if size.depth > DEPTH {
            return Err(mistake!(
                at,
                "This is nested too deeply: a list within a list, and so on.",
                "这里嵌套得太深了：列表里有列表，层层相套。"
            )
            .into());
        }
        Ok(())
    }

    /// Calls a function. The argument count was checked at compile time.
    pub fn call(&mut self, function: &Function, arguments: Vec<Value>) -> Run<Value> {
        let height = self.height + function.height + 2;
        if height > HEIGHT {
            let name = &function.name;
            return Err(mistake!(
                function.at,
                "`{name}` calls itself again and again.",
                "`{name}` 在不停地调用自己。"
            )
            .into());
        }
        let base = std::mem::replace(&mut self.base, self.locals.len());
        let caller = std::mem::replace(&mut self.height, height);
        self.locals.extend(arguments.into_iter().map(Some));
        self.locals.resize(self.base + function.locals, None);
        let value = self.block(&function.body)?;
        self.locals.truncate(self.base);
        (self.base, self.height) = (base, caller);
        Ok(value.unwrap_or(Value::None))
    }

    /// Executes a block. Returns a value if it reaches a `return`.
    fn block(&mut self, block: &Block) -> Run<Option<Value>> {
        for statement in block {
            if let Some(value) = self.statement(statement)? {
                return Ok(Some(value));
            }
        }
        Ok(None)
    }

    fn statement(&mut self, statement: &Statement) -> Run<Option<Value>> {
        let at = statement.at;
        self.line = at.line;
        self.spend(1, at)?;
        match &statement.kind {
            Action::Pass => {}
            Action::Evaluate(value) => drop(self.value(value)?),
            Action::Assign(place, value) => {
                let value = self.value(value)?;
                self.assign(place, value)?;
            }
            Action::Update(place, operator, value) => self.update(place, *operator, value)?,
            Action::If(branches, otherwise) => return self.branch(branches, otherwise),
            Action::For(variables, items, body) => return self.iterate(variables, items, body),
            Action::Return(value) => return self.value(value).map(Some),
            Action::Assert(condition, text) => self.assert(condition, text.as_ref())?,
        }
        Ok(None)
    }

    fn branch(
        &mut self,
        branches: &[(Expression, Block)],
        otherwise: &Block,
    ) -> Run<Option<Value>> {
        for (condition, block) in branches {
            if self.value(condition)?.is_true() {
                return self.block(block);
            }
        }
        self.block(otherwise)
    }

    fn iterate(
        &mut self,
        variables: &Expression,
        items: &Expression,
        body: &Block,
    ) -> Run<Option<Value>> {
        for item in self.items(items)?.iter() {
            self.spend(1, variables.at)?;
            self.assign(variables, item.clone())?;
            if let Some(value) = self.block(body)? {
                return Ok(Some(value));
            }
        }
        Ok(None)
    }

    fn assert(&mut self, condition: &Expression, text: Option<&Expression>) -> Run<()> {
        if self.value(condition)?.is_true() {
            return Ok(());
        }
        let Some(text) = text else {
            return Err(mistake!(condition.at, "This is not so.", "这个条件不成立。").into());
        };
        let text = self.value(text)?.brief();
        Err(mistake!(condition.at, "{text}", "{text}").into())
    }

    /// Evaluates an expression to the items that a loop iterates over.
    fn items(&mut self, it: &Expression) -> Run<Arc<Items<Value>>> {
        let value = self.value(it)?;
        self.items_of(&value, it.at)
    }

    fn items_of(&mut self, value: &Value, at: Spot) -> Run<Arc<Items<Value>>> {
        let Some(items) = value.items() else {
            return Err(mistake!(
                at,
                "This is {kind}, which has no items.",
                "这是{kind}，没有可以逐个取出的元素。",
                kind = value.kind()
            )
            .into());
        };
        self.spend(items.len() as u32, at)?;
        Ok(items)
    }

    fn values(&mut self, all: &[Expression]) -> Run<Vec<Value>> {
        all.iter().map(|one| self.value(one)).collect()
    }

    /// Evaluates an expression. The common cases are here, and the rest in
    /// [`Self::evaluate_compound`].
    pub fn value(&mut self, it: &Expression) -> Run<Value> {
        self.spend(1, it.at)?;
        match &it.kind {
            Kind::Constant(value) => Ok(value.clone()),
            Kind::Own(place) => Ok(self.variables[usize::from(*place)].clone()),
            Kind::Local(place) => match &self.locals[self.base + usize::from(*place)] {
                Some(value) => Ok(value.clone()),
                None => Err(unset(it.at)),
            },
            Kind::Operation(operator) => {
                let (left, right) = (self.value(&it.parts[0])?, self.value(&it.parts[1])?);
                self.operate(*operator, left, right, it.at)
            }
            _ => self.compute(it),
        }
    }

    fn compute(&mut self, it: &Expression) -> Run<Value> {
        let (at, parts) = (it.at, &it.parts);
        match &it.kind {
            Kind::And | Kind::Or => {
                let left = self.value(&parts[0])?;
                let is_known = left.is_true() == matches!(it.kind, Kind::Or);
                if is_known { Ok(left) } else { self.value(&parts[1]) }
            }
            Kind::Not => Ok(Value::Bool(!self.value(&parts[0])?.is_true())),
            Kind::Negative => {
                let value = self.value(&parts[0])?;
                self.operate(Operator::Minus, Value::Int(0), value, at)
            }
            Kind::Choice => {
                let place = if self.value(&parts[0])?.is_true() { 1 } else { 2 };
                self.value(&parts[place])
            }
            Kind::Comparisons(operators) => self.compare(operators, parts),
            Kind::Item => {
                let (value, key) = (self.value(&parts[0])?, self.value(&parts[1])?);
                change::item(&value, &key, at)
            }
            Kind::Slice => self.slice(parts, at),
            Kind::Text => self.text(parts, at),
            Kind::Collection(kind) => {
                let items = self.values(parts)?;
                self.collect(*kind, items, at)
            }
            Kind::Comprehension(kind) => {
                let items = self.comprehend(parts)?;
                self.collect(*kind, items, at)
            }
            Kind::Call(function) => {
                let arguments = self.values(parts)?;
                let (program, line) = (self.program, self.line);
                let value = self.call(&program.functions[usize::from(*function)], arguments)?;
                self.line = line;
                Ok(value)
            }
            Kind::Builtin(builtin) => {
                let arguments = self.values(parts)?;
                self.builtin(*builtin, &arguments, at)
            }
            Kind::Method(method) => self.method(*method, parts, at),
            Kind::Send(kind) => self.send(kind, parts, at),
            _ => Ok(Value::None),
        }
    }

    /// Evaluates `a < b <= c`: each operand once, stopping at the first false comparison.
    fn compare(&mut self, operators: &[Operator], parts: &[Expression]) -> Run<Value> {
        let mut left = self.value(&parts[0])?;
        for (operator, part) in operators.iter().zip(&parts[1..]) {
            let right = self.value(part)?;
            if !self.operate(*operator, left, right.clone(), part.at)?.is_true() {
                return Ok(Value::Bool(false));
            }
            left = right;
        }
        Ok(Value::Bool(true))
    }

    /// Evaluates the elements of a comprehension.
    fn comprehend(&mut self, parts: &[Expression]) -> Run<Vec<Value>> {
        let [element, variables, items, condition] = parts else { return Ok(Vec::new()) };
        let mut all = Vec::new();
        for item in self.items(items)?.iter() {
            self.assign(variables, item.clone())?;
            if self.value(condition)?.is_true() {
                all.push(self.value(element)?);
            }
        }
        Ok(all)
    }

    /// Emits an effect, or fails where effects are not allowed.
    fn act(&mut self, effect: Effect, at: Spot) -> Run<Value> {
        if !self.can_act {
            return Err(mistake!(
                at,
                "Only a function that reacts can do this: not a promise, and not an initial value.",
                "只有对事件作出反应的函数才能这样做，性质函数和初始值都不行。"
            )
            .into());
        }
        self.spend(EFFECT, at)?;
        self.effects.push(effect);
        self.effect_lines.push(at.line);
        Ok(Value::None)
    }

    /// Persists a proposal or decision and emits it. Repeating the same value has no effect.
    fn settle(&mut self, value: u32, is_decision: bool, at: Spot) -> Run<Value> {
        let place = if is_decision { DECIDED } else { PROPOSED };
        let value_there = Value::Int(value.into());
        if self.can_act && self.variables[place] == value_there {
            return Ok(Value::None);
        }
        if self.can_act {
            self.variables[place] = value_there;
            self.is_unwritten = true;
            self.persist();
        }
        self.act(if is_decision { Effect::Decide(value) } else { Effect::Propose(value) }, at)
    }
}

fn unset(at: Spot) -> Stop {
    mistake!(
        at,
        "This has no value here: the line that gives it one did not run.",
        "它在这里还没有值：给它赋值的那一行没有执行。"
    )
    .into()
}
