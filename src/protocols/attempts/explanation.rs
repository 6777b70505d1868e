//! Says why a process decides the value that it does.

use super::messages::Message;
use super::process::{APPOINTED, NaiveProcess, PickRule, Strategy};
use bivalent_engine::check::Value;
use bivalent_engine::run::{Transition, Trigger};
use bivalent_wire::say;
use bivalent_wire::words::{Language, list};

/// Returns the reason for the decision that a message has led to, if it has led to one.
pub fn of_step(transition: &Transition<'_, NaiveProcess>) -> Option<String> {
    let Transition { step, before, after, language, .. } = *transition;
    let Trigger::Message(_, message) = step.trigger else { return None };
    if before.state.decided.is_some() {
        return None;
    }
    let decided = after.state.decided?;

    match (after.strategy(), message) {
        (Strategy::Appointed, Message::Value(_)) => Some(say!(
            language,
            "It is the first value to reach {APPOINTED}.",
            "这是最先到达 {APPOINTED} 的值。"
        )),
        (Strategy::Appointed, Message::Decision(_)) => Some(say!(
            language,
            "{APPOINTED} decides for all.",
            "大家都以 {APPOINTED} 的决定为准。"
        )),
        (Strategy::All | Strategy::AllButOne, Message::Value(_)) => {
            of_pick(after, decided, language)
        }
        _ => None,
    }
}

/// Explains the choice among the received values, if there are several.
fn of_pick(process: &NaiveProcess, decided: Value, language: Language) -> Option<String> {
    let count = process.state.received.len();
    if count < 2 {
        return None;
    }

    let mut distinct = Vec::new();
    for value in process.state.received.values() {
        if !distinct.contains(value) {
            distinct.push(*value);
        }
    }
    let values = list(language, &distinct);

    Some(if distinct.len() == 1 {
        say!(
            language,
            "It has the {count} values that it waits for, and they match.",
            "它已等齐 {count} 个值，而且这些值相同。"
        )
    } else if process.config.pick == PickRule::Unanimous {
        say!(
            language,
            "{values} differ, so it falls back on {decided}.",
            "{values} 不同，所以它改用默认值 {decided}。"
        )
    } else {
        say!(
            language,
            "Of {values}, its rule picks {decided}.",
            "按照规则，它从 {values} 中选出 {decided}。"
        )
    })
}
