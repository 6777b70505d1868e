//! The part of a task's goal that its properties leave out. The clock condition and total order
//! compare only the events that happen, so a broadcast that delivers nothing keeps any order.

use super::program::ProgramTask;
use super::refusal::Refusal;
use crate::{Session, recent_events};
use bivalent_engine::run::LoggedEffect;
use bivalent_engine::sim::{Action, ProcessId};
use bivalent_portfolio::tuning::ORDINARY_RUN_STEPS;
use bivalent_protocols::AnyOutput;
use bivalent_protocols::python::{ProgramValue, messages::Output};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{EventKind, EventView, phrase, say};
use std::collections::BTreeSet;

const CLOCK_CONDITION: &str = "clock-condition";
const TOTAL_ORDER: &str = "total-order";

const STAMPS_MISSING: Phrase = phrase!(
    "The clock condition needs timestamps: the program must send messages, and call `stamp` for every send and every receive.",
    "检查时钟条件需要时间戳：程序必须发送消息，并且在每次发送和接收时都调用 `stamp`。"
);

impl ProgramTask<'_> {
    /// Refuses a `run` that leaves out timestamps or deliveries of the `starter`'s.
    pub(super) fn omission(&self, run: &Session, starter: &Session) -> Option<Refusal> {
        let language = self.language;
        if !stamps_all_messages(run) && stamps_all_messages(starter) {
            let why = STAMPS_MISSING.say(language).to_owned();
            return Some(Refusal::of_run(run, CLOCK_CONDITION, why));
        }

        let needs_order = self.condition.properties().any(|name| name == TOTAL_ORDER);
        let (p, message) = missing_delivery(starter, run).filter(|_| needs_order)?;
        let why = say!(
            language,
            "In total order broadcast, every process must deliver every message. In an ordinary run, {p} does not deliver {message}: no value that it passes to `deliver` contains that number.",
            "全序广播要求每个进程都交付每条消息。在普通的运行中，{p} 没有交付 {message}：它传给 `deliver` 的值都不含这个数。"
        );
        Some(Refusal::of_run(run, TOTAL_ORDER, why))
    }
}

/// True if a run has messages up to its current step, and a timestamp for each send and receive.
fn stamps_all_messages(run: &Session) -> bool {
    // A handler that calls `choice` takes effect only in the step that makes the choice.
    let events = recent_events(run, ORDINARY_RUN_STEPS, Language::English);
    let is_complete = |[_, next]: &&[EventView; 2]| next.kind != EventKind::Choose;
    let complete = events.array_windows().filter(is_complete).map(|[event, _]| event);

    let has_message = |event: &&EventView| match event.kind {
        EventKind::Deliver => true,
        // This step joins the events of all processes, so it has no single timestamp.
        EventKind::Start => false,
        _ => !event.sends.is_empty(),
    };
    let mut with_message = complete.filter(has_message).peekable();
    with_message.peek().is_some() && with_message.all(|event| event.clock.is_some())
}

/// Returns a process and the argument of a request that it delivers in `starter`, but not in
/// `solution`. The solution may deliver more with it, such as its sender, in a collection or a text.
fn missing_delivery(starter: &Session, solution: &Session) -> Option<(ProcessId, String)> {
    let interventions = starter.link().scenario.interventions;
    let arguments = interventions.iter().flat_map(|it| match &it.action {
        Action::Input(_, request) => request.split('.').skip(1).collect(),
        _ => Vec::new(),
    });
    let arguments: BTreeSet<&str> = arguments.collect();

    let delivered = deliveries(solution);
    deliveries(starter).into_iter().find_map(|(p, value)| {
        let number = value.to_short_string();
        let is_delivered = delivered.iter().any(|(q, it)| *q == p && contains_number(it, &number));
        (arguments.contains(number.as_str()) && !is_delivered).then_some((p, number))
    })
}

fn contains_number(value: &ProgramValue, number: &str) -> bool {
    value.to_string().split(|c: char| !c.is_ascii_digit()).any(|digits| digits == number)
}

/// Returns the deliveries of a run up to its current step.
fn deliveries(run: &Session) -> Vec<(ProcessId, ProgramValue)> {
    let log = run.machine().log();
    let effects = (0..=run.current_step()).flat_map(|step| log.effects(step));
    let all = effects.filter_map(|effect| match effect {
        LoggedEffect::Output(p, AnyOutput::Python(Output::Delivered(value))) => {
            Some((*p, value.clone()))
        }
        _ => None,
    });
    all.collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Link, open_at_link_step};
    use bivalent_wire::link::fragment::pack;

    #[test]
    fn solution_may_deliver_more_than_the_argument_of_a_request() {
        let run = |handler: &str| {
            let code = pack(&format!("def on_say(value):\n    {handler}\n"));
            let link = Link::read(&format!("#v1/own?n=2&code={code}&do=ask.1.say.7&at=1"));
            open_at_link_step(link.expect("it is a link")).expect("it opens")
        };
        let missing = |starter, solution| missing_delivery(&run(starter), &run(solution));

        assert_eq!(missing("deliver(value)", "deliver((me, [value]))"), None);
        assert_eq!(missing("deliver(value)", "deliver(f'p{me} says {value}')"), None);
        for other in ["deliver(me)", "deliver(f'{me}{value}')"] {
            assert_eq!(missing("deliver(value)", other), Some((ProcessId(1), "7".to_owned())));
        }
        assert_eq!(missing("deliver(None)", "deliver(value)"), None, "a placeholder is no input");
    }
}
