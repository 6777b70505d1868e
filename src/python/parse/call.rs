//! Parses calls of functions and methods, and attributes.

use super::asyncio::check_member;
use super::hints::{EXCEPTION_ADVICE, LOCK_ADVICE, find_advice, similar_name};
use super::{ParseResult, Parser, Reference, ReferenceKind};
use crate::ast::{Collection, Expression, ExpressionKind};
use crate::diagnostic::{Diagnostic, SourceLocation, Suggestion, diagnostic};
use crate::lexer::Token;
use crate::library::{Builtin, INFINITY, MODULES, Method, Signature};
use crate::value::{Callable, Value};
use std::collections::BTreeSet;
use std::sync::Arc;

impl<'a> Parser<'a> {
    /// Parses the arguments of a call, after its `(`.
    pub(super) fn arguments(&mut self) -> ParseResult<Vec<Expression>> {
        let mut all: Vec<Expression> = Vec::new();
        while !self.take(")") {
            let at = self.at();
            let argument = self.operand(Self::argument)?;
            let is_misplaced = match argument.keyword() {
                Some(name) => all.iter().any(|it| it.keyword() == Some(name)),
                None => all.last().and_then(Expression::keyword).is_some(),
            };
            if is_misplaced {
                return Err(diagnostic!(
                    at,
                    "Keyword arguments such as `key=...` come last, each only once. To compare, write `==`.",
                    "`key=...` 这样的关键字参数要写在最后，而且不能重复。要比较是否相等，请写 `==`。"
                ));
            }
            all.push(argument);
            self.comma(")")?;
        }
        Ok(all)
    }

    fn argument(&mut self) -> ParseResult<Expression> {
        let at = self.at();
        match (self.token(), self.peek(1)) {
            (Token::Symbol("**"), _) => Err(diagnostic!(
                at,
                "`**` is not supported in calls. Pass the dict as one argument.",
                "调用时不支持 `**`。请把字典作为一个参数传入。"
            )),
            (Token::Word(name), Token::Symbol("=")) => {
                self.next += 2;
                if name == "key" {
                    self.key_argument = self.next;
                }
                let value = self.expression()?;
                self.node(at, ExpressionKind::Keyword(name.into()), vec![value])
            }
            _ => Ok(self.element(false)?.0),
        }
    }

    /// Parses `name(...)`, after the `(`.
    pub(super) fn call(&mut self, name: &str, at: SourceLocation) -> ParseResult<Expression> {
        self.declare_early(name, at);
        let local = self.find_local(name).filter(|_| !self.scope.globals.contains(&name));
        let is_nested = local.is_some_and(|local| local.is_function);
        if local.is_none()
            && let Some(&index) = self.functions.get(name)
        {
            if self.output.functions[index].is_async {
                return Err(diagnostic!(
                    at,
                    "`{name}` is an `async def`. Write `await {name}(...)` in another `async def`, or `asyncio.create_task({name}(...))` to go on without its result.",
                    "`{name}` 是 `async def`。请在另一个 `async def` 里写 `await {name}(...)`；不需要等待结果时，请写 `asyncio.create_task({name}(...))`。"
                ));
            }
            return self.call_function(index, at);
        }
        if !is_nested && name == "send" {
            let arguments = self.arguments()?;
            return self.message(arguments, at);
        }
        let is_builtin = Builtin::find(name).is_some_and(Builtin::precedes_variables);
        if (is_nested || !is_builtin)
            && let Some(function) = self.read_variable(name, at)?
        {
            return self.call_value(function);
        }
        if let Some(class) = self.find_class(name) {
            let constructor = class.constructor;
            let call = self.call_value(Expression::callable(at, Callable::Class(class)))?;
            if let Some(count) = positional_count(&call.parts[1..]) {
                let keywords: Vec<&str> =
                    call.parts.iter().filter_map(Expression::keyword).collect();
                self.output.closures[constructor].check_call(count, &keywords, at)?;
            }
            return Ok(call);
        }
        if self.poisoned.contains(name) {
            self.arguments()?;
            return Ok(Expression::constant(at, Value::None));
        }
        self.call_builtin(self.original_name(name), at)
    }

    /// Parses the arguments of a top-level function, after the `(`.
    pub(super) fn call_function(
        &mut self,
        index: usize,
        at: SourceLocation,
    ) -> ParseResult<Expression> {
        let parts = self.arguments()?;
        let keywords = parts.iter().filter_map(Expression::keyword).map(Arc::from).collect();
        let shape = positional_count(&parts).map(|count| (count, keywords));
        self.record_reference(at, ReferenceKind::Call(index, shape));
        self.node(at, ExpressionKind::Call(index as u16), parts)
    }

    pub(super) fn call_value(&mut self, function: Expression) -> ParseResult<Expression> {
        let at = function.at;
        let mut parts = self.arguments()?;
        parts.insert(0, function);
        self.node(at, ExpressionKind::CallValue, parts)
    }

    fn call_builtin(&mut self, name: &str, at: SourceLocation) -> ParseResult<Expression> {
        if let Some(method) = Method::find(name).filter(|method| method.is_function()) {
            return self.call_unbound(method, at);
        }
        if let ("float", Token::String(literal), Token::Symbol(")")) =
            (name, self.token(), self.peek(1))
            && literal.text.trim_start_matches(['-', '+']).to_ascii_lowercase().starts_with("inf")
        {
            self.next += 2;
            return Ok(self.infinity(if literal.text.starts_with('-') { -1 } else { 1 }, at));
        }
        if name == "count" {
            return Err(diagnostic!(
                at,
                "There is no `count()`. Keep a top-level number, and add 1 to it.",
                "不支持 `count()`。请用一个顶层整数变量计数，每次加 1。"
            ));
        }
        let Some(builtin) = Builtin::find(name) else {
            let builtins = Builtin::names().map(|it| it as &str);
            let known = self.functions.keys().copied().chain(["send"]).chain(builtins);
            return Err(unknown_function(name, at, known));
        };
        let mut parts = match builtin {
            Builtin::Spawn => vec![self.spawned_call(at)?],
            Builtin::CreateTask => vec![self.created_task(at)?],
            _ => self.arguments()?,
        };
        // The usual advice, to remove the argument, would let the queue grow without a bound.
        let has_bound = parts.len() > 1 || parts.iter().any(|it| it.keyword().is_some());
        if builtin == Builtin::Deque && has_bound {
            return Err(diagnostic!(
                at,
                "A `deque` has no `maxlen` here. After each `append`, write `if len(queue) > limit: queue.popleft()`.",
                "这里的 `deque` 不支持 `maxlen`。请在每次 `append` 之后写 `if len(queue) > limit: queue.popleft()`。"
            ));
        }
        check_arguments(builtin.signature(), &parts, at)?;
        match builtin {
            Builtin::SetTimer | Builtin::CancelTimer => self.timer(&mut parts, at)?,
            Builtin::Next if parts[0].variable().is_some() => {
                return Err(diagnostic!(
                    at,
                    "There are no iterators that remember a position. Write `next(x for x in items if ...)`, or `items.pop(0)`.",
                    "这里没有能记住位置的迭代器。请写 `next(x for x in items if ...)` 或 `items.pop(0)`。"
                ));
            }
            _ => {}
        }
        if builtin.has_effect() || builtin == Builtin::Now {
            self.record_reference(at, ReferenceKind::Builtin(builtin));
        }
        self.node(at, ExpressionKind::Builtin(builtin), parts)
    }

    fn infinity(&mut self, sign: i64, at: SourceLocation) -> Expression {
        self.output.warnings.push(diagnostic!(
            at,
            "There are no floats, so infinity is the integer `10 ** 18`. Unlike in Python, adding to it changes it.",
            "这里没有浮点数，无穷大用整数 `10 ** 18` 表示。与 Python 不同，给它加上一个数会改变它的值。"
        ));
        Expression::constant(at, Value::Int(sign * INFINITY))
    }

    /// Parses the rest of `random.choice(...)`, `math.inf` or `set.union(...)`, if `name` is a module
    /// or a type.
    pub(super) fn module_member(
        &mut self,
        name: &str,
        at: SourceLocation,
    ) -> ParseResult<Option<Expression>> {
        let module = self.original_name(name);
        let is_type = Builtin::find(module).is_some_and(Builtin::is_type);
        let (Token::Symbol("."), Token::Word(member), true) =
            (self.token(), self.peek(1), is_type || MODULES.contains(&module))
        else {
            let is_infinity = module == "inf" && self.aliases.contains_key(name);
            return Ok(is_infinity.then(|| self.infinity(1, at)));
        };
        if module == "asyncio" {
            check_member(member, at)?;
        }
        self.next += 2;
        Ok(Some(match (module, member, Method::find(member)) {
            ("math", "inf", _) => self.infinity(1, at),
            ("sys", "maxsize", _) => Expression::constant(at, Value::Int(i64::MAX)),
            ("math", "log", _) => return Err(self.unknown_name("log2", at)),
            ("asyncio", "TimeoutError", _) => {
                return Err(Diagnostic::from_phrase(at, EXCEPTION_ADVICE));
            }
            ("asyncio", "Lock", _) if !self.is("(") => {
                Expression::callable(at, Callable::Builtin(Builtin::Lock))
            }
            _ if !self.take("(") => {
                return Err(diagnostic!(
                    at,
                    "`{name}.{member}` is not supported as a value. Call it, or write a `lambda`.",
                    "不支持把 `{name}.{member}` 当作值。请调用它，或者写一个 `lambda`。"
                ));
            }
            (_, _, Some(method)) if is_type => self.call_unbound(method, at)?,
            _ => self.call_builtin(member, at)?,
        }))
    }

    /// Checks the arguments of `set_timer` or `cancel_timer`, and records the timer.
    fn timer(&mut self, parts: &mut Vec<Expression>, at: SourceLocation) -> ParseResult<()> {
        let (name, keys) = match (&parts[0].kind, &parts[0].parts[..]) {
            (ExpressionKind::Collection(Collection::Tuple), [name, keys @ ..]) => {
                (name, keys.len())
            }
            _ => (&parts[0], 0),
        };
        let is_valid = keys <= 2 && parts[0].is_plain_call();
        let Some(name) = self.constant_text(name).filter(|_| is_valid) else {
            return Err(diagnostic!(
                at,
                "A timer needs a name in quotes: `set_timer(\"retry\", 100)`. For one timer per peer or request, add up to two numbers: `set_timer((\"retry\", peer), 100)`.",
                "定时器要有带引号的名字：`set_timer(\"retry\", 100)`。要为每个对端或请求各设一个，可以再加至多两个数：`set_timer((\"retry\", peer), 100)`。"
            ));
        };
        self.record_reference(at, ReferenceKind::Timer(name, keys));
        // A random duration needs no choice, for which a search would try every number.
        if let [
            _,
            Expression { kind: ExpressionKind::Builtin(Builtin::RandInt), parts: bounds, .. },
        ] = &mut parts[..]
        {
            let bounds = std::mem::take(bounds);
            parts.splice(1.., bounds);
        }
        Ok(())
    }

    /// Returns the text of a string literal, or of a constant such as `PREPARE`.
    fn constant_text(&mut self, value: &Expression) -> Option<Arc<str>> {
        match &value.kind {
            ExpressionKind::Constant(value) if let Value::Text(text) = value.plain() => {
                Some(text.clone())
            }
            ExpressionKind::Global(index) => {
                let text = *self.text_constants.get(&usize::from(*index))?;
                self.name_constants.insert(*index);
                Some(text.into())
            }
            _ => None,
        }
    }

    /// Rejects a second assignment to a constant that names a message or a timer.
    pub(super) fn reject_changed_constants(&mut self) {
        let mut defined = BTreeSet::new();
        let is_change = |one: &&Reference| match one.kind {
            ReferenceKind::Write(index) => self.name_constants.contains(&index),
            ReferenceKind::Define(index) => {
                self.name_constants.contains(&index) && !defined.insert(index)
            }
            _ => false,
        };
        let at = self.output.references.iter().find(is_change).map(|one| one.at);
        self.output.diagnostics.extend(at.map(|at| {
            diagnostic!(
                at,
                "This constant names a message or a timer, so it cannot change. Give a variable a name in lower case.",
                "这个常量是消息或定时器的名字，不能修改。变量请用小写的名字。"
            )
        }));
    }

    /// Returns a `send` with the arguments `to, "kind", fields...`.
    pub(super) fn message(
        &mut self,
        mut parts: Vec<Expression>,
        at: SourceLocation,
    ) -> ParseResult<Expression> {
        use ExpressionKind::{Constant, Keyword, Starred};
        let is_valid = match &parts[..] {
            [to, ..] if matches!(to.kind, Starred | Keyword(_)) => false,
            [_, kind, ..] => match &kind.kind {
                Constant(value) => matches!(value.plain(), Value::Text(_)),
                other => !matches!(other, Keyword(_) | ExpressionKind::Collection(_)),
            },
            _ => false,
        };
        if !is_valid {
            return Err(diagnostic!(
                at,
                "Write `send(to, \"kind\", fields)`: the recipient, the message type and its fields.",
                "写法是 `send(to, \"kind\", fields)`：接收者、消息类型和各字段。"
            ));
        }
        let kind = self.constant_text(&parts[1]);
        if let Some(kind) = &kind {
            parts.remove(1);
            let count = positional_count(&parts).filter(|count| *count == parts.len());
            self.record_reference(at, ReferenceKind::Message(kind.clone(), count.map(|it| it - 1)));
        }
        self.node(at, ExpressionKind::Send(kind), parts)
    }

    /// Parses a method call `votes.add(sender)`, or an attribute `p.leader` in a property.
    pub(super) fn member(&mut self, value: Expression) -> ParseResult<Expression> {
        let at = self.at();
        let name = self.name("a method, as in `.append(x)`,", "方法名，例如 `.append(x)`")?;
        let method = Method::find(name).filter(|method| !method.is_function());
        if self.take("(") {
            if matches!(name, "acquire" | "release" | "locked") {
                return Err(Diagnostic::from_phrase(at, LOCK_ADVICE));
            }
            let method = method.ok_or_else(|| unknown_function(name, at, Method::names()))?;
            let arguments = self.arguments()?;
            return self.call_method(method, value, arguments, at);
        }
        let is_key = self.tokens.get(self.key_argument).is_some_and(|(_, at)| *at == value.at);
        if let Some(method) = method.filter(|it| *it == Method::Get || is_key && !it.is_mutating())
            && !self.variables.contains_key(name)
        {
            return self.node(at, ExpressionKind::BoundMethod(method), vec![value]);
        }
        self.record_reference(at, ReferenceKind::Attribute(name.to_owned()));
        let key = Expression::constant(at, Value::text(name));
        self.node(at, ExpressionKind::Subscript, vec![value, key])
    }

    /// Parses a method call whose first argument is the receiver: `heappush(queue, item)`.
    fn call_unbound(&mut self, method: Method, at: SourceLocation) -> ParseResult<Expression> {
        let mut arguments = self.arguments()?;
        let is_receiver = |first: &Expression| match first.kind {
            ExpressionKind::Starred => !method.is_mutating(),
            _ => first.keyword().is_none(),
        };
        if !arguments.first().is_some_and(is_receiver) {
            let name = method.signature().name;
            return Err(diagnostic!(
                at,
                "The first argument of `{name}` is the value that it works on.",
                "`{name}` 的第一个参数是它要操作的值。"
            ));
        }
        let receiver = arguments.remove(0);
        self.call_method(method, receiver, arguments, at)
    }

    fn call_method(
        &mut self,
        method: Method,
        receiver: Expression,
        mut parts: Vec<Expression>,
        at: SourceLocation,
    ) -> ParseResult<Expression> {
        // The usual advice, to remove the argument of `popitem(last=False)`, would take the newest item.
        if method == Method::PopItem && !parts.is_empty() {
            return Err(unknown_function("OrderedDict", at, std::iter::empty()));
        }
        if !receiver.is_starred() {
            check_arguments(method.signature(), &parts, at)?;
        }
        if let (true, Some(ExpressionKind::Global(variable))) =
            (method.is_mutating(), receiver.variable())
        {
            self.record_write(*variable, at)?;
        }
        if let (Method::Add | Method::Append, [item]) = (method, &parts[..]) {
            self.record_reply(&receiver, item, at);
        }
        parts.insert(0, receiver);
        self.node(at, ExpressionKind::Method(method), parts)
    }

    /// Records `votes.add(sender)` and `votes[sender] = ...` as collecting replies.
    pub(super) fn record_reply(&mut self, to: &Expression, who: &Expression, at: SourceLocation) {
        if let ExpressionKind::Local(index) = who.kind
            && self.scope.locals[usize::from(index)].name == "sender"
            && let Some(ExpressionKind::Global(variable)) = to.variable()
        {
            self.record_reference(at, ReferenceKind::AddSender(*variable));
        }
    }
}

/// Returns the number of positional arguments, or `None` if one of them is starred.
fn positional_count(arguments: &[Expression]) -> Option<usize> {
    let has_star = arguments.iter().any(Expression::is_starred);
    (!has_star).then(|| arguments.iter().filter(|it| it.keyword().is_none()).count())
}

fn check_arguments(
    signature: &Signature,
    all: &[Expression],
    at: SourceLocation,
) -> ParseResult<()> {
    signature.check(positional_count(all), all.iter().filter_map(Expression::keyword), at)
}

/// Returns the error for an unknown function or method.
fn unknown_function<'a>(
    name: &str,
    at: SourceLocation,
    known: impl Iterator<Item = &'a str>,
) -> Diagnostic {
    if let Some(why) = find_advice(name) {
        return Diagnostic::from_phrase(at, why);
    }
    let hint = Suggestion(similar_name(name, known));
    diagnostic!(
        at,
        "`{name}(...)` is not defined.{hint}",
        "`{name}(...)` 未定义。{hint}",
        hint = hint
    )
}
