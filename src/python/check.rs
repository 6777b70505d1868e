//! Semantic checks that need the whole program.

use crate::diagnostic::{Diagnostic, Suggestion, diagnostic};
use crate::faults::FAULT_ATTRIBUTES;
use crate::lexer::MAX_DIAGNOSTICS;
use crate::library::Builtin;
use crate::parse::{ParsedProgram, Reference, ReferenceKind, Storage, Variable, similar_name};
use crate::program::{Handler, Program, ProgramProperty, temporal_operator};
use crate::references::ReferenceIndex;
use std::sync::Arc;

/// Checks messages, timers, calls and properties against the functions that they refer to.
pub fn check_program(program: &Program, uses: &ReferenceIndex) -> Vec<Diagnostic> {
    let functions = (0..program.functions.len()).filter_map(|index| check_function(program, index));
    let used = uses.all.iter().filter_map(|one| check_use(program, one));
    let properties = program.properties.iter().filter_map(|one| check_property(program, one, uses));
    let declared = program.declarations.check(&program.variables, &uses.common);
    functions.chain(used).chain(properties).chain(declared).take(MAX_DIAGNOSTICS).collect()
}

/// Returns the errors of a program with syntax errors that no missing line can have caused, so that
/// the author corrects all in one round.
pub fn check_references(source: &str, parsed: &ParsedProgram) -> Vec<Diagnostic> {
    // A line with an error may have been meant as the definition of a handler.
    let is_unhandled = |kind: &str| !source.contains(&format!("on_{kind}"));
    let check = |one: &Reference| match &one.kind {
        ReferenceKind::Write(index) => check_write(&parsed.variables[usize::from(*index)], one),
        ReferenceKind::Message(kind, _) if is_unhandled(kind) => {
            Some(missing_handler(one, kind, Suggestion(None)))
        }
        _ => None,
    };
    parsed.references.iter().filter_map(check).take(MAX_DIAGNOSTICS).collect()
}

/// Checks the parameters of a handler or property.
fn check_function(program: &Program, index: usize) -> Option<Diagnostic> {
    let function = &program.functions[index];
    let at = function.at;
    let name = &function.name;
    let given = function.parameters.len();
    if temporal_operator(name).is_some() && given != 1 {
        return Some(diagnostic!(
            at,
            "A property takes one parameter, the list of processes: `def {name}(processes):`.",
            "性质函数只有一个参数，即所有进程：`def {name}(processes):`。"
        ));
    }
    if function.is_async && program.properties.iter().any(|it| it.function == index) {
        return Some(diagnostic!(
            at,
            "A property cannot wait. Remove `async`.",
            "性质函数不能等待。请去掉 `async`。"
        ));
    }
    if name.starts_with("on_") && function.positional != given {
        return Some(diagnostic!(
            at,
            "A handler cannot have `*` in its parameters. Send the values as one list.",
            "处理函数的参数里不能有 `*`。请把这些值放在一个列表里发送。"
        ));
    }
    if name == "on_start" && given != 0 {
        return Some(diagnostic!(
            at,
            "`on_start` takes no parameters: `def on_start():`.",
            "`on_start` 没有参数：`def on_start():`。"
        ));
    }
    let is_here = |handlers: &[Handler]| handlers.iter().any(|handler| handler.function == index);
    let misspelt = name.strip_prefix("on_").and_then(|name| similar_name(name, ["start"]));
    if is_here(&program.inputs) && given == 0 && program.start.is_none() && misspelt.is_some() {
        return Some(diagnostic!(
            at,
            "This would be a button on the page. Did you mean `on_start`?",
            "这会成为页面上的一个按钮。是不是想写 `on_start`？"
        ));
    }
    if is_here(&program.inputs) && given > 1 {
        let kind = name.trim_start_matches("on_");
        return Some(diagnostic!(
            at,
            "No process sends `{kind}`, so it becomes a button on the page, which passes at most one number.",
            "没有进程发送 `{kind}`，所以它会成为页面上的按钮，而按钮最多传入一个数。"
        ));
    }
    None
}

fn check_use(program: &Program, one: &Reference) -> Option<Diagnostic> {
    let at = one.at;
    match &one.kind {
        ReferenceKind::Message(kind, given) => check_message(program, one, kind, *given),
        ReferenceKind::Timer(name, keys) => check_timer(program, one, name, *keys),
        ReferenceKind::Builtin(Builtin::Respond) => check_operations(program, one),
        ReferenceKind::Call(index, Some((given, keywords))) => {
            let keywords: Vec<&str> = keywords.iter().map(|keyword| &**keyword).collect();
            program.functions[*index].check_call(*given, &keywords, at).err()
        }
        ReferenceKind::Write(index) => check_write(&program.variables[usize::from(*index)], one),
        ReferenceKind::Attribute(name) => check_attribute(program, one, name),
        _ => None,
    }
}

fn check_write(variable: &Variable, one: &Reference) -> Option<Diagnostic> {
    let name = &variable.name;
    (variable.storage == Storage::Setting).then(|| {
        diagnostic!(
            one.at,
            "`{name}` is a setting: it can only be changed on the page. Copy it into a variable with another name, and change that.",
            "`{name}` 是设置项：它的值由页面设定，程序不能修改。请把它复制到另一个变量里再修改。"
        )
    })
}

/// Checks that a timer has a handler with one parameter for each key.
fn check_timer(program: &Program, one: &Reference, name: &str, keys: usize) -> Option<Diagnostic> {
    let parameters = ["", "key", "key1, key2"][keys];
    let Some(handler) = program.timers.iter().find(|timer| *timer.name == *name) else {
        let hint = Suggestion(similar_name(name, program.timers.iter().map(|timer| &*timer.name)));
        return Some(diagnostic!(
            one.at,
            "The timer `{name}` has no handler: there is no `def on_{name}({parameters}):`.{hint}",
            "定时器 `{name}` 没有处理函数：缺少 `def on_{name}({parameters}):`。{hint}",
            hint = hint
        ));
    };
    let takes = program.functions[handler.function].parameters.len();
    (takes != keys).then(|| {
        diagnostic!(
            handler.at,
            "The timer `{name}` is set with {keys} number(s), so write `def on_{name}({parameters}):`. To pass a number, write `set_timer((\"{name}\", number), 100)`. To keep any other value, `await sleep(100)` instead.",
            "设置定时器 `{name}` 时带了 {keys} 个数，所以请写 `def on_{name}({parameters}):`。要传入一个数，请写 `set_timer((\"{name}\", number), 100)`；要保留其他值，请改用 `await sleep(100)`。"
        )
    })
}

/// Checks that a program that calls `respond` has the handlers of client operations.
fn check_operations(program: &Program, one: &Reference) -> Option<Diagnostic> {
    let fields = |name: &str| {
        program.inputs.iter().find(|input| *input.name == *name).map(|input| input.fields.len())
    };
    ((fields("read"), fields("write")) != (Some(0), Some(1))).then(|| {
        diagnostic!(
            one.at,
            "`respond` ends a client's operation, which starts in `def on_read():` or `def on_write(value):`. Define both, and give messages and timers other names.",
            "`respond` 用来结束客户端的操作，操作由 `def on_read():` 或 `def on_write(value):` 开始。请定义这两个函数，消息和定时器不要使用这两个名字。"
        )
    })
}

/// Checks that a sent message has a handler with matching parameters.
fn check_message(
    program: &Program,
    one: &Reference,
    kind: &Arc<str>,
    given: Option<usize>,
) -> Option<Diagnostic> {
    let Some(handler) = program.messages.iter().find(|handler| handler.name == *kind) else {
        let hint =
            Suggestion(similar_name(kind, program.messages.iter().map(|handler| &*handler.name)));
        return Some(missing_handler(one, kind, hint));
    };
    let takes = handler.fields.len();
    let fields = handler.fields.join(", ");
    let given = given?;
    let arguments = given + usize::from(handler.has_sender);
    if program.functions[handler.function].check_call(arguments, &[], one.at).is_ok() {
        return None;
    }
    let (at, s) = (one.at, if given == 1 { "" } else { "s" });
    if takes == given + 1 && !handler.has_sender {
        let fields = handler.fields[1..].join(", ");
        let comma = if fields.is_empty() { "" } else { ", " };
        return Some(diagnostic!(
            at,
            "`{kind}` is sent with {given} value{s}. Its handler's first parameter must be `sender`: `def on_{kind}(sender{comma}{fields}):`.",
            "发送 `{kind}` 时带了 {given} 个值。发送者是第一个参数，名字必须是 `sender`：`def on_{kind}(sender{comma}{fields}):`。"
        ));
    }
    let sender = match (handler.has_sender, takes) {
        (false, _) => "",
        (true, 0) => "sender",
        (true, _) => "sender, ",
    };
    Some(diagnostic!(
        at,
        "`{kind}` is sent with {given} value{s}, but its handler takes {takes}: `def on_{kind}({sender}{fields}):`.",
        "发送 `{kind}` 时带了 {given} 个值，而它的处理函数需要 {takes} 个：`def on_{kind}({sender}{fields}):`。"
    ))
}

fn missing_handler(one: &Reference, kind: &str, hint: Suggestion) -> Diagnostic {
    diagnostic!(
        one.at,
        "The message `{kind}` has no handler: there is no `def on_{kind}(sender):`.{hint}",
        "消息 `{kind}` 没有处理函数：缺少 `def on_{kind}(sender):`。{hint}",
        hint = hint
    )
}

/// Checks that `p.leader` refers to a declared variable `leader`.
fn check_attribute(program: &Program, one: &Reference, name: &str) -> Option<Diagnostic> {
    let names = program.variables.iter().map(|variable| variable.name.as_str());
    if names.clone().any(|known| known == name) {
        return None;
    }
    if program.classes.iter().any(|class| class.has_attribute(name)) {
        return None;
    }
    if FAULT_ATTRIBUTES.contains(&name) && !program.properties.is_empty() {
        return None;
    }
    if !program.classes.is_empty() {
        let fields = program.classes.iter().flat_map(|class| &class.names).map(String::as_str);
        let hint = Suggestion(similar_name(name, fields.chain(names)));
        return Some(diagnostic!(
            one.at,
            "No class has a field `{name}`, and no process has such a variable.{hint}",
            "没有哪个类有字段 `{name}`，进程也没有这个变量。{hint}",
            hint = hint
        ));
    }
    if program.properties.is_empty() {
        return Some(diagnostic!(
            one.at,
            "Only properties can inspect processes. A message's fields are the parameters of its handler, and a dict's are read as `entry[\"{name}\"]`.",
            "只有性质函数才能查看进程。消息的字段就是其处理函数的参数，字典的字段写作 `entry[\"{name}\"]`。"
        ));
    }
    let hint = Suggestion(similar_name(name, names.chain(FAULT_ATTRIBUTES)));
    Some(diagnostic!(
        one.at,
        "Processes have no variable `{name}`.{hint}",
        "进程没有变量 `{name}`。{hint}",
        hint = hint
    ))
}

/// Rejects a property that directly uses a variable whose value can differ between processes.
fn check_property(
    program: &Program,
    property: &ProgramProperty,
    uses: &ReferenceIndex,
) -> Option<Diagnostic> {
    uses.reached_from(property.function).into_iter().find_map(|one| {
        let (ReferenceKind::Read(index) | ReferenceKind::Write(index)) = one.kind else { return None };
        let name = &program.variables[usize::from(index)].name;
        (!uses.common[usize::from(index)]).then(|| {
            diagnostic!(
                one.at,
                "Each process has its own `{name}`. In a property, loop over the processes and read `p.{name}`.",
                "每个进程都有自己的 `{name}`。在性质函数里要遍历所有进程，写成 `p.{name}`。"
            )
        })
    })
}
