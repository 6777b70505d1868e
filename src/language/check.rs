//! Semantic checks that need the whole program.

use crate::mistake::{Hint, Mistake, mistake};
use crate::parse::{Storage, Use, Used, User, similar};
use crate::program::{Handler, Program, Promise, demand};
use crate::token::MOST_MISTAKES;
use crate::uses::Uses;
use std::sync::Arc;

/// Checks messages, timers, calls and properties against the functions that they refer to.
pub fn check(program: &Program, uses: &Uses) -> Vec<Mistake> {
    let functions = (0..program.functions.len()).filter_map(|place| check_function(program, place));
    let used = uses.all.iter().filter_map(|one| check_use(program, one));
    let promises = program.promises.iter().filter_map(|one| check_promise(program, one, uses));
    functions.chain(used).chain(promises).take(MOST_MISTAKES).collect()
}

/// Checks the parameters of a handler or property.
fn check_function(program: &Program, place: usize) -> Option<Mistake> {
    let function = &program.functions[place];
    let (at, name, given) = (function.at, &function.name, function.parameters.len());
    if demand(name).is_some() && given != 1 {
        return Some(mistake!(
            at,
            "A promise has one parameter, all processes: `def {name}(processes):`.",
            "这类性质函数只有一个参数，即所有进程：`def {name}(processes):`。"
        ));
    }
    if name == "on_start" && given != 0 {
        return Some(mistake!(
            at,
            "Nobody gives a value to `on_start`: `def on_start():`.",
            "`on_start` 不接收任何值：`def on_start():`。"
        ));
    }
    let is_here = |handlers: &[Handler]| handlers.iter().any(|handler| handler.function == place);
    if is_here(&program.timers) && given != 0 {
        return Some(mistake!(
            at,
            "A timer brings no values: `def {name}():`. Keep what it needs in a variable at the top.",
            "定时器不带任何值：`def {name}():`。请把需要的内容保存在最上面的变量里。"
        ));
    }
    let misspelt = name.strip_prefix("on_").and_then(|name| similar(name, ["start"]));
    if is_here(&program.inputs) && given == 0 && program.start.is_none() && misspelt.is_some() {
        return Some(mistake!(
            at,
            "This would be a button on the page. Did you mean `on_start`?",
            "这会成为页面上的一个按钮。是不是想写 `on_start`？"
        ));
    }
    if is_here(&program.inputs) && given > 1 {
        let kind = name.trim_start_matches("on_");
        return Some(mistake!(
            at,
            "Nobody sends `{kind}`, so that it is a button on the page, which gives one number at most.",
            "没有进程发送 `{kind}`，所以它会成为页面上的按钮，而按钮最多给一个数。"
        ));
    }
    None
}

fn check_use(program: &Program, one: &Use) -> Option<Mistake> {
    let at = one.at;
    match &one.what {
        Used::Message(kind, given) => check_message(program, one, kind, *given),
        Used::Timer(name) if !program.timers.iter().any(|timer| timer.name == *name) => {
            let hint = Hint(similar(name, program.timers.iter().map(|timer| &*timer.name)));
            Some(mistake!(
                at,
                "Nothing happens when `{name}` runs out: there is no `def on_{name}():`.{hint}",
                "`{name}` 到期后什么也不会发生：没有 `def on_{name}():`。{hint}",
                hint = hint
            ))
        }
        Used::Call(place, given) => {
            let function = &program.functions[*place];
            let (name, takes) = (&function.name, function.parameters.len());
            let parameters = function.parameters.join(", ");
            let s = plural(*given);
            (takes != *given).then(|| {
                mistake!(
                    at,
                    "`{name}` is given {given} value{s} here, and takes {takes}: `{name}({parameters})`.",
                    "这里给了 `{name}` {given} 个值，而它需要 {takes} 个：`{name}({parameters})`。"
                )
            })
        }
        Used::Change(place) => {
            let variable = &program.variables[usize::from(*place)];
            let name = &variable.name;
            (variable.storage == Storage::Setting).then(|| {
                mistake!(
                    at,
                    "`{name}` is a setting: it stays as it is set on the page.",
                    "`{name}` 是设置项：它的值由页面设定，程序不能修改。"
                )
            })
        }
        Used::Attribute(name) => check_attribute(program, one, name),
        Used::Read(place) => check_order(program, one, usize::from(*place)),
        _ => None,
    }
}

/// Checks that a sent message has a handler with matching parameters.
fn check_message(program: &Program, one: &Use, kind: &Arc<str>, given: usize) -> Option<Mistake> {
    let Some(handler) = program.messages.iter().find(|handler| handler.name == *kind) else {
        let hint = Hint(similar(kind, program.messages.iter().map(|handler| &*handler.name)));
        return Some(mistake!(
            one.at,
            "Nothing happens when `{kind}` comes: there is no `def on_{kind}(sender):`.{hint}",
            "`{kind}` 到达后什么也不会发生：没有 `def on_{kind}(sender):`。{hint}",
            hint = hint
        ));
    };
    let (takes, fields) = (handler.fields.len(), handler.fields.join(", "));
    if takes == given {
        return None;
    }
    let (at, s) = (one.at, plural(given));
    if takes == given + 1 && !handler.has_sender {
        let fields = handler.fields[1..].join(", ");
        let comma = if fields.is_empty() { "" } else { ", " };
        return Some(mistake!(
            at,
            "`{kind}` is sent with {given} value{s}. Who sent it comes first, by the name `sender`: `def on_{kind}(sender{comma}{fields}):`.",
            "发送 `{kind}` 时带了 {given} 个值。发送者是第一个参数，名字必须是 `sender`：`def on_{kind}(sender{comma}{fields}):`。"
        ));
    }
    let sender = match (handler.has_sender, takes) {
        (false, _) => "",
        (true, 0) => "sender",
        (true, _) => "sender, ",
    };
    Some(mistake!(
        at,
        "`{kind}` is sent with {given} value{s}, and received with {takes}: `def on_{kind}({sender}{fields}):`.",
        "发送 `{kind}` 时带了 {given} 个值，而接收它的函数需要 {takes} 个：`def on_{kind}({sender}{fields}):`。"
    ))
}

fn plural(count: usize) -> &'static str {
    if count == 1 { "" } else { "s" }
}

/// Checks that `p.leader` refers to a declared variable `leader`.
fn check_attribute(program: &Program, one: &Use, name: &str) -> Option<Mistake> {
    let names = program.variables.iter().map(|variable| variable.name.as_str());
    if names.clone().any(|known| known == name) {
        return None;
    }
    if program.promises.is_empty() {
        return Some(mistake!(
            one.at,
            "Only promises look into processes. What a message brings are the parameters of its function.",
            "只有性质函数才能查看进程。消息带来的内容是接收函数的参数。"
        ));
    }
    let hint = Hint(similar(name, names));
    Some(mistake!(
        one.at,
        "Processes have no variable `{name}`.{hint}",
        "进程没有变量 `{name}`。{hint}",
        hint = hint
    ))
}

/// Rejects an initializer that reads a variable declared further down, or the variable itself.
fn check_order(program: &Program, one: &Use, place: usize) -> Option<Mistake> {
    let is_later = matches!(one.by, User::Variable(variable) if variable <= place);
    let name = &program.variables[place].name;
    is_later.then(|| {
        mistake!(
            one.at,
            "`{name}` has no value yet: values at the top are computed one after the other.",
            "`{name}` 还没有值：最上面的初始值是从上到下依次计算的。"
        )
    })
}

/// Rejects a property that directly uses a variable whose value can differ between processes.
fn check_promise(program: &Program, promise: &Promise, uses: &Uses) -> Option<Mistake> {
    uses.reached_from(promise.function).into_iter().find_map(|one| {
        let (Used::Read(place) | Used::Change(place)) = one.what else { return None };
        let name = &program.variables[usize::from(place)].name;
        (!uses.common[usize::from(place)]).then(|| {
            mistake!(
                one.at,
                "Each process has its own `{name}`. In a promise it is read as `p.{name}`, with a loop over all processes.",
                "每个进程都有自己的 `{name}`。在性质函数里要循环所有进程，写成 `p.{name}`。"
            )
        })
    })
}
