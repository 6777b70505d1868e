//! The sentences that explain a program's violation.

use bivalent_engine::sim::ProcessId;
use bivalent_python::{Comparison, Finding, FlowEvent, Message, Value, Witness, answered_kind};
use bivalent_wire::say;
use bivalent_wire::words::{Language, list, verbatim};
use std::collections::BTreeSet;

/// The maximum number of values in a sentence.
const MAX_VALUES: usize = 6;
/// The maximum number of clauses in a headline, and of values in a clause.
const MAX_CLAUSES: usize = 2;

/// Names the offending values in a few words.
pub fn headline(finding: &Finding, language: Language) -> Option<String> {
    if let (true, [a, b, ..]) = (finding.is_conflict, &finding.witnesses[..])
        && a.process != b.process
    {
        let [(p, a), (q, b)] =
            [a, b].map(|it| (ProcessId(it.process), verbatim(it.value.to_short_literal())));
        return Some(say!(
            language,
            "{p} has {a} where {q} has {b}",
            "{p} 的值是 {a}，而 {q} 的是 {b}"
        ));
    }
    let mut clauses: Vec<(Vec<ProcessId>, String)> = Vec::new();
    for own in distinct(&finding.witnesses).chunk_by(|a, b| a.process == b.process) {
        let value = |it: &&Witness| {
            let (name, value) = it.named();
            verbatim(format!("{name} = {}", value.to_short_literal()))
        };
        let (p, values) =
            (ProcessId(own[0].process), list(language, own.iter().take(MAX_CLAUSES).map(value)));
        match clauses.iter_mut().find(|(_, known)| *known == values) {
            Some((processes, _)) => processes.push(p),
            None => clauses.push((vec![p], values)),
        }
    }
    let clause = |(processes, values): &(Vec<ProcessId>, String)| {
        let (who, verb) = (
            list(language, processes.iter().take(MAX_VALUES)),
            if processes.len() == 1 { "has" } else { "have" },
        );
        say!(language, "{who} {verb} {values}", "{who} 的 {values}")
    };
    let more = (clauses.len() > MAX_CLAUSES).then(|| "…".to_owned());
    let all: Vec<_> = clauses.iter().take(MAX_CLAUSES).map(clause).chain(more).collect();
    (!all.is_empty()).then(|| all.join(&say!(language, "; ", "；")))
}

/// Returns one witness for each name, since all items of a short list have the same.
fn distinct(witnesses: &[Witness]) -> Vec<&Witness> {
    let mut names = BTreeSet::new();
    witnesses.iter().filter(|it| names.insert((it.process, it.named().0))).collect()
}

/// States the deciding comparison and the values that the property read.
pub fn describe_check(finding: &Finding, language: Language) -> String {
    let value = |it: &&Witness| {
        let (process, (variable, value)) = (it.process, it.named());
        let (variable, value) = (verbatim(variable), verbatim(value.to_short_literal()));
        say!(language, "`p{process}.{variable}` is {value}", "`p{process}.{variable}` 为 {value}")
    };
    let witnesses = distinct(&finding.witnesses);
    let mut values: Vec<_> = witnesses.iter().take(MAX_VALUES).map(value).collect();
    values.extend((witnesses.len() > MAX_VALUES).then(|| "…".to_owned()));
    let (line, values) = (finding.line, values.join(&say!(language, ", ", "，")));
    let text = finding.comparison.as_ref().map_or_default(|check| verbatim(&check.text));
    match &finding.comparison {
        _ if values.is_empty() => String::new(),
        Some(Comparison { is_true: true, .. }) => say!(
            language,
            "On line {line}, `{text}` is true: {values}.",
            "第 {line} 行的 `{text}` 成立：{values}。"
        ),
        Some(_) => say!(
            language,
            "On line {line}, `{text}` is false: {values}.",
            "第 {line} 行的 `{text}` 不成立：{values}。"
        ),
        None => say!(language, "On line {line}, {values}.", "在第 {line} 行，{values}。"),
    }
}

/// Writes a message as in a call, or a reply with its request. `quote` is put around the code.
fn message_text(Message { kind, fields, .. }: &Message, quote: &str, language: Language) -> String {
    let fields: Vec<_> = fields.iter().map(Value::to_short_literal).collect();
    let fields = super::truncated(&fields.join(", "), 40);
    let code = |text: &str| format!("{quote}{text}{quote}");
    match (answered_kind(kind).map(code), fields.is_empty()) {
        (Some(request), true) => say!(language, "the reply to {request}", "{request} 的回复"),
        (Some(request), false) => {
            let fields = code(&fields);
            say!(language, "the reply {fields} to {request}", "{request} 的回复 {fields}")
        }
        (None, true) => code(kind),
        (None, false) => code(&format!("{kind}({fields})")),
    }
}

/// Names a message in a sentence, with its code between backticks.
pub fn quote_message(message: &Message, language: Language) -> String {
    verbatim(message_text(message, "`", language))
}

fn describe_reply(p: ProcessId, request: &str, reply: &Message, language: Language) -> String {
    let request = verbatim(request);
    match reply.fields.first().map(|result| verbatim(result.to_short_literal())) {
        Some(result) => {
            say!(language, "{p} answers {request} with {result}", "{p} 对 {request} 回复 {result}")
        }
        None => say!(language, "{p} answers {request}", "{p} 回复 {request}"),
    }
}

pub fn describe_event(process: u32, event: &FlowEvent, language: Language) -> String {
    use FlowEvent::{
        Calls, Creates, Discards, Forges, Gets, Picks, Receives, ReceivesAgain, Restarts, Sends,
        Sets, StartsWith, StillWaits, Stores,
    };
    let p = ProcessId(process);
    let what = match event {
        Creates(value)
        | Gets(_, value)
        | Picks(value, _)
        | StartsWith(_, value)
        | Sets(_, value)
        | Stores(_, value)
        | Calls(_, value)
        | Discards(_, value) => value.to_short_literal(),
        Sends(message, _) | Forges(message) | ReceivesAgain(message) | Receives(message) => {
            message_text(message, "", language)
        }
        Restarts(lost) => list(language, lost.iter().take(MAX_VALUES)),
        StillWaits => String::new(),
    };
    let what = verbatim(what);
    let name = match event {
        StartsWith(name, _)
        | Sets(name, _)
        | Stores(name, _)
        | Discards(name, _)
        | Gets(name, _) => verbatim(name),
        _ => String::new(),
    };
    match event {
        Creates(_) => say!(language, "{p} creates {what}", "{p} 产生 {what}"),
        StartsWith(..) => {
            say!(language, "{p} starts with {name} = {what}", "{p} 的 {name} 初值为 {what}")
        }
        Sets(..) => say!(language, "{p} sets {name} to {what}", "{p} 把 {name} 设为 {what}"),
        Stores(..) => {
            say!(language, "{p} stores {what} in {name}", "{p} 把 {what} 存入 {name}")
        }
        Calls(name, _) => match name.as_str() {
            "decide" => say!(language, "{p} decides {what}", "{p} 决定 {what}"),
            "deliver" => say!(language, "{p} delivers {what}", "{p} 交付 {what}"),
            "stamp" => say!(language, "{p} stamps an event {what}", "{p} 给事件打上时间戳 {what}"),
            _ => say!(language, "{p} responds with {what}", "{p} 返回 {what}"),
        },
        Picks(_, other) => {
            let other = verbatim(other.to_short_literal());
            say!(language, "{p} picks {what} over {other}", "{p} 选了 {what} 而不是 {other}")
        }
        Discards(..) => {
            say!(language, "{p} removes {what} from {name}", "{p} 从 {name} 中删去 {what}")
        }
        Sends(reply, _) if let Some(request) = answered_kind(&reply.kind) => {
            describe_reply(p, request, reply, language)
        }
        Sends(_, to) if *to == process => {
            say!(language, "{p} sends {what} to itself", "{p} 向自己发送 {what}")
        }
        Sends(_, to) => say!(language, "{p} sends {what} to p{to}", "{p} 向 p{to} 发送 {what}"),
        Gets(..) => say!(language, "{p} gets {name} = {what}", "{p} 得到参数 {name} = {what}"),
        ReceivesAgain(_) => say!(language, "{p} receives {what} again", "{p} 再次收到 {what}"),
        Receives(_) => say!(language, "{p} receives {what}", "{p} 收到 {what}"),
        StillWaits => {
            say!(language, "a handler of {p} waits forever", "{p} 的一个处理函数将一直等下去")
        }
        Forges(_) => say!(language, "{p} forges {what}", "{p} 伪造 {what}"),
        Restarts(lost) if lost.is_empty() => say!(language, "{p} restarts", "{p} 重启"),
        Restarts(_) => say!(language, "{p} restarts and loses {what}", "{p} 重启，丢失了 {what}"),
    }
}
