//! Calls of the program's functions, closures and function values.

use super::{EvalResult, EvalStop, Flow, Interpreter};
use crate::ast::{Collection, Expression, ExpressionKind, Function};
use crate::diagnostic::{SourceLocation, diagnostic};
use crate::differences::runtime::Difference;
use crate::library::Signature;
use crate::value::{Callable, Value};
use std::sync::Arc;

/// The maximum total height of nested calls, which bounds the native stack. A short function can
/// recurse 50 times.
const MAX_STACK_HEIGHT: u32 = 500;

/// The extra height of a call of a function value, for the built-in function that may make it.
const CALLBACK_HEIGHT: u32 = 12;

/// The evaluated arguments of a call.
#[derive(Default)]
pub(super) struct Arguments {
    pub positional: Vec<Value>,
    pub keywords: Vec<(Arc<str>, Value)>,
}

impl From<Vec<Value>> for Arguments {
    fn from(positional: Vec<Value>) -> Self {
        Self { positional, keywords: Vec::new() }
    }
}

impl Arguments {
    pub fn keyword(&self, name: &str) -> Option<&Value> {
        self.keywords.iter().find(|(keyword, _)| **keyword == *name).map(|(_, value)| value)
    }

    /// Returns an argument that may be passed by position or by name.
    pub fn get(&self, index: usize, name: &str) -> Option<&Value> {
        self.positional.get(index).or_else(|| self.keyword(name))
    }

    pub fn check(&self, signature: &Signature, at: SourceLocation) -> EvalResult<()> {
        let keywords = self.keywords.iter().map(|(keyword, _)| &**keyword);
        Ok(signature.check(Some(self.positional.len()), keywords, at)?)
    }
}

/// A call in progress, through which a closure finds the variables of enclosing functions.
pub(super) struct Frame {
    /// A number that is unique within the step.
    id: u32,
    /// The index of the first local variable.
    base: usize,
    /// The index of the frame of the enclosing function.
    parent: usize,
}

impl Interpreter<'_> {
    /// Evaluates the arguments of a call, or the items of a literal.
    pub(super) fn arguments(&mut self, parts: &[Expression]) -> EvalResult<Arguments> {
        let mark = self.mark();
        let mut all = Arguments::from(Vec::with_capacity(parts.len()));
        for part in parts {
            match &part.kind {
                ExpressionKind::Starred | ExpressionKind::Keyword(_) => {
                    self.special_argument(part, &mut all)?;
                }
                _ => all.positional.push(self.evaluate(part)?),
            }
        }

        if let [_, .., last] = parts {
            self.refresh_all(&mut all.positional, mark, last.at)?;
            for (_, value) in &mut all.keywords {
                self.refresh(value, mark, last.at)?;
            }
        }
        Ok(all)
    }

    #[inline(never)]
    fn special_argument(&mut self, part: &Expression, all: &mut Arguments) -> EvalResult<()> {
        let value = self.evaluate(&part.parts[0])?;
        match &part.kind {
            ExpressionKind::Keyword(name) => all.keywords.push((name.clone(), value)),
            _ => {
                let items = self.items_of(&value, part.at)?;
                self.record_unpacking(&items, part.at)?;
                all.positional.extend_from_slice(&items);
            }
        }
        Ok(())
    }

    /// Runs a handler, a property or a top-level statement.
    pub fn call(
        &mut self,
        function: &Function,
        arguments: impl Iterator<Item = Value>,
    ) -> EvalResult<Value> {
        let base = self.locals.len();
        self.locals.reserve(function.locals.len());
        for argument in arguments.take(function.parameters.len()) {
            let argument = self.in_dict_order(argument);
            self.locals.push(Some(argument));
        }

        // Code outside the interpreter compares values too.
        Difference::take_noted();
        let result = self.enter(function, base, 0, Self::run_body);
        self.collect_difference();
        result
    }

    /// Evaluates a call of a top-level function.
    #[inline(never)]
    pub(super) fn call_function(&mut self, index: u16, call: &Expression) -> EvalResult<Value> {
        let function = self.program.function(index.into());
        let base = self.locals.len();
        if function.is_variadic || !call.is_plain_call() {
            let arguments = self.arguments(&call.parts)?;
            self.push_arguments(function, arguments, call.at)?;
        } else {
            // On the stack, an argument sees the changes that the later ones make.
            for part in &call.parts {
                let value = self.evaluate(part)?;
                self.locals.push(Some(value));
            }
        }
        self.enter_nested(function, base, 0)
    }

    /// Evaluates a call of a function value.
    #[inline(never)]
    pub(super) fn call_expression(&mut self, call: &Expression) -> EvalResult<Value> {
        let mut arguments = self.arguments(&call.parts)?;
        let function = arguments.positional.remove(0);
        self.call_value(&function, arguments, call.at)
    }

    pub(super) fn call_value(
        &mut self,
        function: &Value,
        arguments: Arguments,
        at: SourceLocation,
    ) -> EvalResult<Value> {
        let Value::Function(callable) = function else {
            return fail!(
                at,
                "This is {kind}, which cannot be called. Does a variable have the name of a function?",
                "这是{kind}，不能调用。是不是有变量与函数同名？",
                kind = function.kind()
            );
        };
        self.spend(1, at)?;
        // Built-in functions can call each other: `map(max, ...)`.
        self.height += CALLBACK_HEIGHT;
        if self.height > MAX_STACK_HEIGHT {
            return fail_at_limit!(
                LargeValue,
                at,
                "This call recurses too deeply.",
                "这个调用递归过深。"
            );
        }
        let value = self.call_callable(callable, arguments, at);
        self.height -= CALLBACK_HEIGHT;
        value
    }

    fn call_callable(
        &mut self,
        callable: &Callable,
        arguments: Arguments,
        at: SourceLocation,
    ) -> EvalResult<Value> {
        let (function, creator) = match callable {
            Callable::Builtin(builtin) => return self.builtin(*builtin, &arguments, at),
            Callable::Method(method, receiver) => {
                return self.call_method(receiver, *method, &arguments, at);
            }
            Callable::Class(class) => return self.construct(class, arguments, at),
            Callable::Function(index) => (self.program.function((*index).into()), None),
            Callable::Closure(index, id) => (&self.program.closures[usize::from(*index)], *id),
        };
        let parent = match creator {
            Some(id) => self.frames.iter().rposition(|frame| frame.id == id),
            None => Some(0),
        };
        let parent = parent.ok_or_else(|| escaped_function_error(at))?;
        let base = self.locals.len();
        self.push_arguments(function, arguments, at)?;
        self.enter_nested(function, base, parent)
    }

    pub(super) fn closure(&self, index: u16) -> Value {
        let captures = self.program.closures[usize::from(index)].captures;
        let creator = self.frames.last().filter(|_| captures).map(|frame| frame.id);
        Value::Function(Arc::new(Callable::Closure(index, creator)))
    }

    /// Returns the stack index of a variable of the function `levels` levels further out.
    pub(super) fn outer_index(&self, levels: u8, index: u16) -> usize {
        let frame = (0..levels).fold(self.frames.len() - 1, |frame, _| self.frames[frame].parent);
        self.frames[frame].base + usize::from(index)
    }

    /// Pushes one entry for each parameter. Those that take their default stay unassigned.
    #[inline(never)]
    fn push_arguments(
        &mut self,
        function: &Function,
        Arguments { mut positional, keywords }: Arguments,
        at: SourceLocation,
    ) -> EvalResult<()> {
        self.spend_each(function.parameters.len() * (1 + keywords.len()), at)?;
        let names: Vec<&str> = keywords.iter().map(|(name, _)| &**name).collect();
        function.check_call(positional.len(), &names, at)?;
        let base = self.locals.len();
        let rest = positional.split_off(function.positional.min(positional.len()));
        self.locals.extend(positional.into_iter().map(Some));
        self.locals.resize(base + function.parameters.len(), None);
        if function.is_variadic {
            self.locals[base + function.positional] =
                Some(self.collect(Collection::Tuple, rest, at)?);
        }
        for (name, value) in keywords {
            let index = function.parameters.iter().position(|it| **it == *name).unwrap_or(0);
            self.locals[base + index] = Some(value);
        }
        Ok(())
    }

    /// Returns the value of each parameter for a call, without running the function.
    pub(super) fn bind_arguments(
        &mut self,
        function: &Function,
        arguments: Arguments,
        at: SourceLocation,
    ) -> EvalResult<Vec<Value>> {
        let base = self.locals.len();
        self.push_arguments(function, arguments, at)?;
        self.enter(function, base, 0, |this, function| {
            Ok(this.locals[base..][..function.parameters.len()].iter().flatten().cloned().collect())
        })
    }

    pub(super) fn enter_nested(
        &mut self,
        function: &Function,
        base: usize,
        parent: usize,
    ) -> EvalResult<Value> {
        let line = self.line;
        let value = self.enter(function, base, parent, Self::run_body)?;
        self.collect_difference();
        if let Some((at, last_line)) = &mut self.watched
            && *at == function.at
        {
            last_line.get_or_insert(self.line);
        }
        self.line = line;
        Ok(value)
    }

    /// Calls `run` in a new frame of `function`, whose arguments are on the stack from `base`.
    fn enter<T>(
        &mut self,
        function: &Function,
        base: usize,
        parent: usize,
        run: impl FnOnce(&mut Self, &Function) -> EvalResult<T>,
    ) -> EvalResult<T> {
        let height = self.height + function.height + 2;
        if height > MAX_STACK_HEIGHT {
            let name = &function.name;
            return fail_at_limit!(
                LargeValue,
                function.at,
                "`{name}` recurses too deeply.",
                "`{name}` 递归过深。"
            );
        }
        let caller = (self.base, self.height, self.frames.len());
        (self.base, self.height) = (base, height);
        if self.locals.len() < base + function.locals.len() {
            self.locals.resize(base + function.locals.len(), None);
        }
        if !self.program.closures.is_empty() {
            self.call_count += 1;
            self.frames.push(Frame { id: self.call_count, base, parent });
        }
        for (index, default) in function.defaults.iter().enumerate() {
            if let (Some(default), None) = (default, &self.locals[base + index]) {
                self.locals[base + index] = Some(self.evaluate(default)?);
            }
        }
        if let Some(recorder) = &mut self.recorder {
            recorder.bind(base, &self.locals[base..][..function.parameters.len()], function.at);
        }
        let value = run(self, function)?;
        self.locals.truncate(base);
        self.frames.truncate(caller.2);
        (self.base, self.height) = (caller.0, caller.1);
        Ok(value)
    }

    fn run_body(&mut self, function: &Function) -> EvalResult<Value> {
        Ok(if let Flow::Return(value) = self.block(&function.body)? { value } else { Value::None })
    }
}

#[cold]
pub(super) fn escaped_function_error(at: SourceLocation) -> EvalStop {
    diagnostic!(
        at,
        "A function that uses the local variables of another cannot be stored, sent or returned. Pass these values as arguments.",
        "用到外层函数局部变量的函数，不能保存、发送或作为返回值。请把这些值作为参数传入。"
    )
    .at_limit(Difference::UnsupportedObject)
    .into()
}
