//! The labels of a program's events in the space-time diagram.

use super::messages::{Output, Reason, ScriptInput, Timer};
use super::picture::in_language;
use super::process::ScriptProcess;
use super::program::{identifier_title, title};
use bivalent_engine::check::ReadWriteEvent;
use bivalent_engine::run::{Step, Trigger};
use bivalent_python::{AwaitTimer, Program};
use bivalent_wire::words::{Language, Phrase, join_chinese, verbatim};
use bivalent_wire::{EventLabel, say};

/// The number of characters at which the reason for ignoring an event is cut.
const MAX_REASON_CHARS: usize = 24;

/// Returns the labels of a step: its results, the user's request, and a dot if it has an effect.
pub fn labels(step: &Step<'_, ScriptProcess>, language: Language) -> Vec<EventLabel> {
    let mut labels: Vec<EventLabel> =
        step.outputs.iter().filter_map(|output| of_output(output, language)).collect();
    if let Trigger::Input(input) = step.trigger {
        labels.push(EventLabel::start(input_title(input, language)));
    }
    let is_idle = matches!(step.trigger, Trigger::Start | Trigger::Timer(_))
        && step.sent.is_empty()
        && step.outputs.is_empty();
    labels.extend((!is_idle && !step.is_ignored).then(EventLabel::default));
    labels
}

/// Returns the name of a button, with its argument.
pub fn input_title(input: &ScriptInput, language: Language) -> String {
    let name = verbatim(identifier_title(input.name.0).say(language));
    input.number.map_or_else(|| name.clone(), |number| format!("{name} {number}"))
}

/// Returns the label of an event that the program ignores with `ignore("why")`.
pub fn label_of_ignored(reason: &Reason, language: Language) -> Option<EventLabel> {
    let Reason::Custom(why) = reason else { return None };
    let why = verbatim(super::truncated(in_language(why, language), MAX_REASON_CHARS));
    Some(EventLabel::new(say!(language, "ignored: {why}", "忽略：{why}")).repeating())
}

/// Returns the title of a timer, with the program's labels if it is given.
pub fn timer_title(timer: Timer, program: Option<&Program>) -> Phrase {
    title(|language| {
        let words = |name: &str| {
            let label = program.map_or(name, |it| it.label(name, language));
            verbatim(label.replace('_', " "))
        };
        match AwaitTimer::from_name(timer.name.0) {
            Some(AwaitTimer::Sleep) => say!(language, "sleep", "休眠"),
            Some(AwaitTimer::Condition) => say!(language, "wait times out", "等待超时"),
            Some(AwaitTimer::Call(kind)) => {
                let request = words(kind);
                join_chinese(&say!(language, "{request} times out", "{request} 超时"))
            }
            None => {
                let keys = timer.keys().into_iter().flatten().map(|key| format!(" {key}"));
                words(timer.name.0) + &keys.collect::<String>()
            }
        }
    })
}

fn of_output(output: &Output, language: Language) -> Option<EventLabel> {
    match output {
        Output::Notice(notice) => match notice.values() {
            (Some(value), _) => {
                let text = say!(language, "decides {value}", "决定 {value}");
                Some(EventLabel::result(text).with_mark(value.0))
            }
            (_, proposed) => proposed.map(|it| EventLabel::start(it.to_string()).with_mark(it.0)),
        },
        Output::Operation(ReadWriteEvent::ReadReturned(value)) => {
            let text = say!(language, "returns {value}", "返回 {value}");
            Some(EventLabel::result(text).with_mark(value.0))
        }
        Output::Operation(ReadWriteEvent::WriteReturned(value)) => {
            let text = say!(language, "wrote {value}", "已写入 {value}");
            Some(EventLabel::result(text).with_mark(value.0))
        }
        Output::Failed(error) if error.is_failed_assertion => {
            Some(EventLabel::fault(say!(language, "assertion fails", "断言失败")))
        }
        Output::Failed(_) => Some(EventLabel::fault(say!(language, "error", "出错"))),
        _ => None,
    }
}
