//! Lists the pending events, which are in-flight messages and timers. The user can make any of them
//! happen next.

use crate::components::{optional_badge, quiet_line, quiet_span, text_button};
use crate::context::{PageContext, use_page_context};
use crate::state::{ActionRejectionReasons, IdentityRc, Selection, SelectionAction};
use crate::texts;
use bivalent_wire::compact::CompactSort;
use bivalent_wire::intervention::{Action, MessageId, TimerId};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{MessageView, ProcessView, RunView, TimerView};
use bivalent_wire::{phrase, say};
use yew::prelude::*;

/// The maximum number of events listed.
const MAX_LISTED: usize = 80;

const IN_ORDER: Phrase = phrase!(
    "In the order they are due. You can make any of them happen next.",
    "按到期时间排列。你可以让其中任何一个先发生。"
);
const IN_ANY_ORDER: Phrase = phrase!(
    "The schedule is asynchronous: any of these may happen next.",
    "当前是异步调度：其中任何一个都可能先发生。"
);
const NOTHING_PENDING: Phrase = phrase!("Nothing is pending.", "没有待处理的事件。");
const MAKE_NEXT: Phrase = phrase!("Make it next", "让它先发生");
const NEXT_BY_TIME: Phrase = phrase!("due next", "最先到期");
const TIMER: Phrase = phrase!("timer", "定时器");

#[derive(PartialEq, Properties)]
pub struct PendingEventListProps {
    pub view: IdentityRc<RunView>,
    /// For each user action checked, keyed by its text form: why it is currently impossible, or
    /// `None` if it is possible.
    pub refusals: ActionRejectionReasons,
    /// True during playback.
    pub playing: bool,
}

/// A message delivery or timeout that can happen next.
enum PendingEvent<'a> {
    Message(&'a MessageView),
    Timer(&'a ProcessView, &'a TimerView),
}

impl PendingEvent<'_> {
    fn due(&self) -> u64 {
        match self {
            Self::Message(message) => message.due,
            Self::Timer(_, timer) => timer.due,
        }
    }

    fn is_held(&self) -> bool {
        matches!(self, Self::Message(message) if message.held)
    }

    /// Returns true if this event is the next step.
    fn is_next(&self, view: &RunView) -> bool {
        view.coming.as_ref().is_some_and(|coming| match self {
            Self::Message(message) => coming.message.as_ref() == Some(&message.id),
            Self::Timer(_, timer) => coming.timer.as_ref() == Some(&timer.id),
        })
    }

    /// Returns the user action that makes this event happen next.
    fn intervention(&self) -> Option<Action> {
        match self {
            Self::Message(message) => MessageId::parse(&message.id).map(Action::Deliver),
            Self::Timer(_, timer) => TimerId::parse(&timer.id).map(Action::Fire),
        }
    }
}

/// Returns all in-flight messages and running timers by due time, with messages that the user holds
/// back last.
fn pending_events(view: &RunView) -> Vec<PendingEvent<'_>> {
    let timers = view.processes.iter().flat_map(|process| {
        process.timers.iter().map(move |timer| PendingEvent::Timer(process, timer))
    });
    let mut all: Vec<_> = view.messages.iter().map(PendingEvent::Message).chain(timers).collect();
    all.compact_sort_by_key(|event| (event.is_held(), event.due()));
    all
}

/// The list of in-flight messages and running timers, with buttons to deliver, drop, hold or fire
/// them.
#[component]
pub fn PendingEventList(props: &PendingEventListProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let view = &props.view;
    let session = page.session.clone();
    use_effect_with((view.clone(), props.playing), move |(view, playing)| {
        if !playing {
            let listed = pending_events(view).into_iter().take(MAX_LISTED);
            let acts: Vec<_> = listed.filter_map(|event| event.intervention()).collect();
            if !acts.is_empty() {
                session.validate_actions(&acts);
            }
        }
    });
    let all = pending_events(view);
    let intro = match (all.is_empty(), view.timed) {
        (true, _) => NOTHING_PENDING,
        (false, true) => IN_ORDER,
        (false, false) => IN_ANY_ORDER,
    };
    let more = all.len().saturating_sub(MAX_LISTED) + view.unlisted();
    html! {
        <section class="panel pending" aria-label={texts::NEXT_EVENTS_TITLE.say(language)}>
            { quiet_line(intro.say(language)) }
            <ol class="plain">
                { for all.iter().take(MAX_LISTED).map(|event| row(page, props, event)) }
            </ol>
            if more > 0 { { quiet_line(&more_label(language, more)) } }
        </section>
    }
}

fn more_label(language: Language, more: usize) -> String {
    say!(language, "and {more} more", "以及另外 {more} 个")
}

fn row(page: &PageContext, props: &PendingEventListProps, event: &PendingEvent<'_>) -> Html {
    let language = page.language;
    let is_next = props.view.timed && event.is_next(&props.view);
    let (key, what, location) = match event {
        PendingEvent::Message(message) => {
            (message.id.clone(), message_row(page, message), route_label(props, message))
        }
        PendingEvent::Timer(process, timer) => {
            (format!("t{}", timer.id), timer_row(language, timer), process.name.clone())
        }
    };
    html! {
        <li class={classes!("chance", is_next.then_some("is-next"))} {key}>
            <div class="chance-what">
                { what }
                { quiet_span(&location) }
                <span class="quiet when">
                    { due_label(language, &props.view, event) }
                    if is_next { { " · " }{ NEXT_BY_TIME.say(language) } }
                </span>
            </div>
            <div class="chance-buttons">{ event_buttons(page, props, event) }</div>
        </li>
    }
}

fn route_label(props: &PendingEventListProps, message: &MessageView) -> String {
    let from = props.view.name(message.from);
    let to = props.view.name(message.to);
    format!("{from} → {to}")
}

fn message_row(page: &PageContext, message: &MessageView) -> Html {
    let thing = Selection::Message(message.id.clone());
    let onclick = page.session.on_dispatch(SelectionAction::Inspect(thing));
    html! {
        <button type="button" class="text-link" {onclick}>
            { optional_badge(message.mark) }
            { format!("{} {}", message.title, message.text) }
        </button>
    }
}

fn timer_row(language: Language, timer: &TimerView) -> Html {
    html! { <span>{ format!("{} ({})", timer.title, TIMER.say(language)) }</span> }
}

fn due_label(language: Language, view: &RunView, event: &PendingEvent<'_>) -> String {
    if event.is_held() {
        return texts::MESSAGE_HELD_LABEL.say(language).to_owned();
    }
    if !view.timed {
        return texts::ARRIVES_ANY_TIME_LABEL.say(language).to_owned();
    }
    let wait = texts::format_virtual_time(language, event.due().saturating_sub(view.now));
    say!(language, "in {wait}", "{wait}后")
}

fn event_buttons(
    page: &PageContext,
    props: &PendingEventListProps,
    event: &PendingEvent<'_>,
) -> Html {
    let Some(act) = event.intervention() else { return html! {} };
    let id = act.affected_message();
    let word = match event {
        PendingEvent::Message(_) => MAKE_NEXT,
        PendingEvent::Timer(..) => texts::FIRE_TIMER_LABEL,
    };
    let refusal = props.refusals.get(&act.to_string()).cloned().flatten();
    let next = match refusal {
        Some(why) => html! {
            <button type="button" class="chip not" aria-disabled="true">
                { word.say(page.language) }<span class="reason">{ why }</span>
            </button>
        },
        None => intervention_button(page, word, act),
    };
    let (PendingEvent::Message(message), Some(id)) = (event, id) else { return next };
    let (hold, action) = match message.held {
        true => (texts::RELEASE_MESSAGE_LABEL, Action::Release(id)),
        false => (texts::HOLD_MESSAGE_LABEL, Action::Hold(id)),
    };
    html! {
        <>
            { next }
            { intervention_button(page, texts::DROP_MESSAGE_LABEL, Action::Drop(id)) }
            { intervention_button(page, hold, action) }
        </>
    }
}

fn intervention_button(page: &PageContext, word: Phrase, act: Action) -> Html {
    let onclick = page.session.callback(move |session| {
        session.pause();
        session.edit_run(act.to_string());
    });
    text_button("chip", word.say(page.language), onclick)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn events_are_sorted_by_due_time_with_held_messages_last() {
        let message = |id: &str, due, held| MessageView {
            id: id.to_owned(),
            due,
            held,
            ..MessageView::default()
        };
        let messages =
            vec![message("0-0", 30, false), message("0-1", 10, true), message("0-2", 20, false)];
        let view = RunView { messages, ..RunView::default() };
        let acts: Vec<_> = pending_events(&view)
            .iter()
            .filter_map(PendingEvent::intervention)
            .map(|act| act.to_string())
            .collect();
        assert_eq!(acts, ["next.0-2", "next.0-0", "next.0-1"]);
    }
}
