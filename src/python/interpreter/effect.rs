//! Effects: messages, timers, decisions, random choices and output.

use super::call::Arguments;
use super::operation::{calculate, number};
use super::{EvalResult, EvalStop, Interpreter};
use crate::ast::{Collection, Expression, Operator};
use crate::calls::{AwaitTimer, CALL_KEYWORD};
use crate::diagnostic::{Diagnostic, SourceLocation, diagnostic};
use crate::differences::runtime::Difference;
use crate::library::Builtin;
use crate::process::{DECIDED, Message, N, PROPOSED, consensus_value};
use crate::value::{Measure, Size, Value};
use std::sync::Arc;

/// The cost of an effect, in operations. It limits a step to 10,000 effects.
const EFFECT_COST: u32 = 100;

/// The maximum duration of a timer, in milliseconds.
const MAX_TIMER_MILLIS: i64 = 1_000_000;

/// The numbers that distinguish timers of one name: `peer` in `set_timer(("retry", peer), 100)`.
pub type TimerKeys = [Option<u32>; 2];

/// An externally visible action of a process.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Effect {
    Send {
        to: u32,
        message: Message,
    },
    /// Sets a timer that expires after `from` to `to` milliseconds. It replaces a pending timer of
    /// the same name and keys.
    SetTimer {
        name: Arc<str>,
        keys: TimerKeys,
        from: u32,
        to: u32,
    },
    CancelTimer(Arc<str>, TimerKeys),
    /// Atomically writes the variables in stable storage.
    Persist(Arc<[Value]>),
    Propose(u32),
    /// The process decides for the first time, or contradicts its earlier decision.
    Decide(u32),
    /// The application starts to broadcast a message.
    Submit(Value),
    /// Ends the client operation in progress with this result.
    Respond(Value),
    /// Delivers a broadcast message to the application.
    Deliver(Value),
    /// A logical-clock timestamp for the event being handled.
    Stamp(u64),
    /// The process ignored the event, for the given reason.
    Ignore(Arc<str>),
    Log(Arc<str>),
    /// Requests a random choice among the given number of options.
    /// [`Stimulus::Chosen`](crate::Stimulus::Chosen) delivers the result.
    Choose(u32),
}

impl Interpreter<'_> {
    /// Calls a built-in function that has an effect.
    pub(super) fn effect(
        &mut self,
        builtin: Builtin,
        arguments: &Arguments,
        at: SourceLocation,
    ) -> EvalResult<Value> {
        let all = &arguments.positional[..];
        let first = all.first().unwrap_or(&Value::None);
        match builtin {
            Builtin::Choice => {
                let items = self.unordered_items_of(first, at)?;
                let index = self.choose(items.len(), at)?;
                Ok(items[self.position_of_choice(&items, index)].clone())
            }
            Builtin::RandInt | Builtin::RandRange => {
                let mut bounds = all.to_vec();
                if let (Builtin::RandInt, Some(last)) = (builtin, all.get(1).and_then(number)) {
                    bounds[1] = calculate(Operator::Plus, last, 1, at)?;
                }
                let range = self.range(&bounds, at)?;
                self.effect(Builtin::Choice, &vec![range].into(), at)
            }
            Builtin::Sample => self.sample(first, arguments.get(1, "k"), at),
            Builtin::SetTimer => self.set_timer(all, at),
            Builtin::CancelTimer => {
                let (name, keys) = timer(first, at)?;
                self.emit(Effect::CancelTimer(name, keys), at)
            }
            Builtin::Propose | Builtin::Decide => {
                let value =
                    consensus_value(first).ok_or_else(|| invalid_consensus_value(first, at))?;
                let is_decision = builtin == Builtin::Decide;
                let value = if is_decision { value } else { self.proposal(value, at)? };
                self.propose_or_decide(value, is_decision, at)
            }
            Builtin::Deliver | Builtin::Submit | Builtin::Respond => {
                self.spend(first.size().values, at)?;
                self.check_stored(first.size(), at)?;
                self.persist();
                let effect = match builtin {
                    Builtin::Submit => Effect::Submit,
                    Builtin::Respond => Effect::Respond,
                    _ => Effect::Deliver,
                };
                self.emit(effect(first.clone()), at)
            }
            Builtin::Stamp => {
                let Value::Int(stamp @ 0..) = *first.plain() else {
                    return Err(invalid_timestamp(first, at));
                };
                self.emit(Effect::Stamp(stamp as u64), at)
            }
            _ => {
                self.spend(first.size().values, at)?;
                let effect = if builtin == Builtin::Ignore { Effect::Ignore } else { Effect::Log };
                self.emit(effect(text(first)), at)
            }
        }
    }

    /// Implements `now`.
    pub(super) fn now(&mut self, at: SourceLocation) -> EvalResult<Value> {
        if !self.allows_effects {
            return fail!(
                at,
                "Only a handler can call `now()`. Store its result in a variable there, and read that variable here.",
                "只有处理函数才能调用 `now()`。请在处理函数里把结果存入变量，再在这里读取该变量。"
            );
        }
        self.has_read_clock = true;
        Ok(Value::Int(self.clock))
    }

    /// Implements `print`, which writes to the event log. Outside handlers it does nothing.
    pub(super) fn print(&mut self, arguments: &Arguments, at: SourceLocation) -> EvalResult<Value> {
        if !self.allows_effects {
            return Ok(Value::None);
        }
        let separator = arguments.keyword("sep").map_or(" ".into(), text);
        let line = self.join(&separator, &arguments.positional, at)?;
        self.emit(Effect::Log(text(&line)), at)
    }

    /// Notes that a `disk` variable is about to change. All changes up to the next
    /// [`Self::persist`] are one write.
    pub(super) fn begin_disk_write(&mut self) {
        if !std::mem::replace(&mut self.is_dirty, true) {
            self.note_moment();
        }
    }

    /// Saves the variables that a crash would leave before the next message or disk write.
    fn note_moment(&mut self) {
        // A crash before the first of them leaves no trace of the step.
        if !std::mem::replace(&mut self.has_begun, true) {
            return;
        }

        self.moments.push(self.variables.clone());
        if let Some(recorder) = &mut self.recorder {
            recorder.moments.push(recorder.variables.clone());
        }
    }

    /// Persists changed `disk` variables. Called before any output that may depend on them.
    pub fn persist(&mut self) {
        if std::mem::take(&mut self.is_dirty) {
            let disk = self.program.disk.iter().map(|index| self.variables[*index].clone());
            self.effects.push(Effect::Persist(disk.collect()));
            self.effect_lines.push(self.line);
        }
    }

    /// Fails where effects are not allowed.
    pub(super) fn require_handler(&self, at: SourceLocation) -> EvalResult<()> {
        if self.allows_effects {
            return Ok(());
        }
        fail!(
            at,
            "Only an event handler can do this, not a property or an initial value.",
            "只有事件处理函数才能这样做，性质函数和初始值都不行。"
        )
    }

    fn emit(&mut self, effect: Effect, at: SourceLocation) -> EvalResult<Value> {
        self.require_handler(at)?;
        self.spend(EFFECT_COST, at)?;
        self.effects.push(effect);
        self.effect_lines.push(at.line);
        Ok(Value::None)
    }

    /// Returns the value that a call of `propose` with this argument proposes.
    fn proposal(&mut self, argument: u32, at: SourceLocation) -> EvalResult<u32> {
        let supplied = self.proposals;
        if supplied.is_empty() {
            return Ok(argument);
        }
        match consensus_value(&self.variables[PROPOSED]) {
            Some(earlier) => Ok(earlier),
            None => Ok(supplied[self.choose(supplied.len(), at)?]),
        }
    }

    /// Persists a proposal or decision and emits it. Repeating the same value has no effect.
    fn propose_or_decide(
        &mut self,
        value: u32,
        is_decision: bool,
        at: SourceLocation,
    ) -> EvalResult<Value> {
        let index = if is_decision { DECIDED } else { PROPOSED };
        let value_there = Value::Int(value.into());
        if self.allows_effects && self.variables[index] == value_there {
            return Ok(Value::None);
        }
        if self.allows_effects {
            self.begin_disk_write();
            self.set_variable(index, value_there);
            self.persist();
        }
        self.emit(if is_decision { Effect::Decide(value) } else { Effect::Propose(value) }, at)
    }

    /// Returns a random index below `count`. Without a recorded choice, the step stops and is rerun
    /// once there is one.
    fn choose(&mut self, count: usize, at: SourceLocation) -> EvalResult<usize> {
        if count == 0 {
            return Err(nothing_to_choose_error(at));
        }
        self.require_handler(at)?;
        if count == 1 {
            return Ok(0);
        }
        let (choice, rest) = self.choices.split_first().ok_or(EvalStop::Choice(count as u32))?;
        self.choices = rest;
        Ok(*choice as usize % count)
    }

    fn sample(
        &mut self,
        items: &Value,
        count: Option<&Value>,
        at: SourceLocation,
    ) -> EvalResult<Value> {
        let mut left = self.unordered_items_of(items, at)?.to_vec();
        let mut chosen = Vec::new();
        for _ in 0..self.integer(count.unwrap_or(&Value::None), at)? {
            self.spend_each(left.len(), at)?;
            let index = self.choose(left.len(), at)?;
            let index = self.position_of_choice(&left, index);
            chosen.push(left.remove(index));
        }
        self.collect(Collection::List, chosen, at)
    }

    fn set_timer(&mut self, all: &[Value], at: SourceLocation) -> EvalResult<Value> {
        let (name, keys) = timer(&all[0], at)?;
        let (from, to) = match (number(&all[1]), number(&all[all.len() - 1])) {
            (Some(from @ 1..), Some(to)) if from <= to => (from, to),
            _ => return Err(invalid_duration(&name, at).into()),
        };
        if to > MAX_TIMER_MILLIS {
            return Err(invalid_duration(&name, at).at_limit(Difference::TimerLimit).into());
        }
        self.emit(Effect::SetTimer { name, keys, from: from as u32, to: to as u32 }, at)
    }

    /// Executes `send(to, "kind", fields...)`.
    pub(super) fn send(
        &mut self,
        kind: Option<&Arc<str>>,
        parts: &[Expression],
        at: SourceLocation,
    ) -> EvalResult<Value> {
        let mut arguments = self.arguments(parts)?;
        let to = arguments.positional.remove(0);
        let message = self.message(kind, arguments, at)?;
        self.send_to(&to, &message, at)
    }

    /// Builds a message, whose fields are the arguments of its handler.
    fn message(
        &mut self,
        kind: Option<&Arc<str>>,
        mut arguments: Arguments,
        at: SourceLocation,
    ) -> EvalResult<Message> {
        let kind = match kind {
            Some(kind) => kind.clone(),
            None if arguments.positional.is_empty() => "".into(),
            None => arguments.positional.remove(0).plain().to_short_string().into(),
        };
        let program = self.program;
        let Some(handler) = program.messages.iter().find(|handler| handler.name == kind) else {
            return fail!(
                at,
                "The message `{kind}` has no handler: there is no `def on_{kind}(sender):`.",
                "消息 `{kind}` 没有处理函数：缺少 `def on_{kind}(sender):`。"
            );
        };
        let call = arguments.keywords.pop_if(|(name, _)| **name == *CALL_KEYWORD);
        let call = call.and_then(|(_, number)| consensus_value(&number));
        let mut fields = std::mem::take(&mut arguments.positional);
        if fields.len() != handler.fields.len() || !arguments.keywords.is_empty() {
            let sender = handler.has_sender.then_some(Value::None);
            arguments.positional = sender.into_iter().chain(fields).collect();
            fields = self.bind_arguments(&program.functions[handler.function], arguments, at)?;
            fields.drain(..usize::from(handler.has_sender));
        }
        Ok(Message { kind, fields: Arc::new(fields), call })
    }

    fn send_to(&mut self, to: &Value, message: &Message, at: SourceLocation) -> EvalResult<Value> {
        let size = message.fields.iter().map(Value::size).fold(Size::flat(0), Size::with_item);
        self.check_stored(Size { depth: 0, ..size }, at)?;
        let items;
        let receivers = match to.plain() {
            Value::Int(_) => std::slice::from_ref(to),
            _ if message.call.is_some() => return Err(invalid_callee(to, at)),
            _ => {
                items = self.unordered_items_of(to, at)?;
                &items[..]
            }
        };
        self.persist();
        let n = consensus_value(&self.variables[N]).unwrap_or(0);
        for receiver in receivers {
            let Some(to) = consensus_value(receiver).filter(|to| *to < n) else {
                return Err(invalid_process(receiver, n, at));
            };
            self.spend(size.values, at)?;
            self.note_moment();
            self.emit(Effect::Send { to, message: message.clone() }, at)?;
        }
        Ok(Value::None)
    }
}

pub(super) fn nothing_to_choose_error(at: SourceLocation) -> EvalStop {
    diagnostic!(at, "There is nothing here to choose from.", "这里没有可供选择的值。").into()
}

fn invalid_duration(timer: &str, at: SourceLocation) -> Diagnostic {
    match AwaitTimer::from_name(timer) {
        Some(AwaitTimer::Sleep) => diagnostic!(
            at,
            "`sleep` takes a whole number of milliseconds, up to 1,000,000 (about 17 minutes). To model a longer time, divide all durations by the same factor.",
            "`sleep` 的参数是整数毫秒，最大为 1,000,000（约 17 分钟）。要模拟更长的时间，请把所有时长按同一比例缩小。"
        ),
        Some(AwaitTimer::Call(_) | AwaitTimer::Condition) => diagnostic!(
            at,
            "A timeout is a whole number of milliseconds, from 1 to 1,000,000 (about 17 minutes). To model a longer time, divide all durations by the same factor.",
            "超时时间是 1 到 1,000,000（约 17 分钟）之间的整数毫秒。要模拟更长的时间，请把所有时长按同一比例缩小。"
        ),
        None => diagnostic!(
            at,
            "A timer lasts 1 to 1,000,000 milliseconds: `set_timer(\"retry\", 100)`, or within a range: `set_timer(\"retry\", 100, 200)`. To model a longer time, divide all durations by the same factor.",
            "定时器的时长是 1 到 1,000,000 毫秒：`set_timer(\"retry\", 100)`，或者在两个时间之间：`set_timer(\"retry\", 100, 200)`。要模拟更长的时间，请把所有时长按同一比例缩小。"
        ),
    }
}

/// Returns the error for a `value` that is no number of 32 bits. If it is a larger one, the program
/// is not at fault.
fn invalid_number(value: &Value, error: Diagnostic) -> EvalStop {
    if number(value).is_none_or(|number| number < u32::MAX.into()) {
        return error.into();
    }
    let error = diagnostic!(error.at, "This number is too large.", "这个数太大了。");
    error.at_limit(Difference::LargeArgument).into()
}

/// Splits `"retry"` or `("retry", peer)` into a timer's name and keys.
fn timer(value: &Value, at: SourceLocation) -> EvalResult<(Arc<str>, TimerKeys)> {
    let mut keys = TimerKeys::default();
    let Value::Tuple(parts) = value else { return Ok((text(value), keys)) };
    for (key, part) in keys.iter_mut().zip(&parts[1..]) {
        *key = consensus_value(part).filter(|key| *key < u32::MAX);
        if key.is_none() {
            let text = part.to_short_string();
            let error = diagnostic!(
                at,
                "Only non-negative integers can follow a timer's name, but this is {text}.",
                "定时器名字后面只能跟非负整数，而这是 {text}。"
            );
            return Err(invalid_number(part, error));
        }
    }
    Ok((text(&parts[0]), keys))
}

fn text(value: &Value) -> Arc<str> {
    if let Value::Text(text) = value.plain() { text.clone() } else { value.to_string().into() }
}

fn invalid_process(value: &Value, n: u32, at: SourceLocation) -> EvalStop {
    let value = value.to_short_string();
    diagnostic!(
        at,
        "{value} is not a process: they are numbered from 0, and there are {n}.",
        "{value} 不是进程：进程从 0 开始编号，一共有 {n} 个。"
    )
    .into()
}

fn invalid_callee(value: &Value, at: SourceLocation) -> EvalStop {
    let value = value.to_short_string();
    diagnostic!(
        at,
        "A call goes to one process, but this is {value}. To ask several, `send` to them, and count their answers with `await wait_until(...)`.",
        "调用只能发给一个进程，而这是 {value}。要询问多个进程，请用 `send` 发给它们，再用 `await wait_until(...)` 等到足够多的回答。"
    )
    .into()
}

fn invalid_consensus_value(value: &Value, at: SourceLocation) -> EvalStop {
    let text = value.to_short_string();
    let error = diagnostic!(
        at,
        "Proposals and decisions must be non-negative integers, but this is {text}. Encode it as a number, such as 1 for commit and 0 for abort.",
        "提议值和决定值必须是非负整数，而这是 {text}。请用整数表示，例如 1 表示提交，0 表示中止。"
    );
    invalid_number(value, error)
}

fn invalid_timestamp(value: &Value, at: SourceLocation) -> EvalStop {
    let value = value.to_short_string();
    diagnostic!(
        at,
        "A timestamp must be a non-negative integer, but this is {value}.",
        "时间戳必须是非负整数，而这是 {value}。"
    )
    .into()
}
