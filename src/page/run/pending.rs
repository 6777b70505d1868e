//! Lists the pending events, which are in-flight messages and timers. The user can make any of them
//! happen next.

use crate::components::Mark;
use crate::context::{Page, use_page};
use crate::state::{SelectionAction, Shared, Thing};
use crate::texts;
use bivalent_wire::intervention::{Action as RunAction, MessageId, TimerId};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{MessageView, ProcessView, TimerView, View};
use bivalent_wire::{phrase, say};
use std::collections::BTreeMap;
use yew::prelude::*;

/// The maximum number of events listed.
const MOST: usize = 80;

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
const NEXT_BY_TIME: Phrase = phrase!("due next", "按时间轮到它");
const TIMER: Phrase = phrase!("timer", "定时器");

#[derive(PartialEq, Properties)]
pub struct PendingProps {
    pub view: Shared<View>,
    /// The reasons why interventions are currently impossible.
    pub hindrances: BTreeMap<String, Option<String>>,
    /// True during playback.
    pub playing: bool,
}

/// A message delivery or timeout that can happen next.
enum Chance<'a> {
    Message(&'a MessageView),
    Timer(&'a ProcessView, &'a TimerView),
}

impl Chance<'_> {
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
    fn is_next(&self, view: &View) -> bool {
        view.coming.as_ref().is_some_and(|coming| match self {
            Self::Message(message) => coming.message.as_ref() == Some(&message.id),
            Self::Timer(_, timer) => coming.timer.as_ref() == Some(&timer.id),
        })
    }

    /// Returns the intervention that makes this event happen next.
    fn act(&self) -> Option<RunAction> {
        match self {
            Self::Message(message) => MessageId::parse(&message.id).map(RunAction::Deliver),
            Self::Timer(_, timer) => TimerId::parse(&timer.id).map(RunAction::Fire),
        }
    }
}

/// Returns all pending events by due time, with held messages last.
fn chances(view: &View) -> Vec<Chance<'_>> {
    let timers = view
        .processes
        .iter()
        .flat_map(|process| process.timers.iter().map(move |timer| Chance::Timer(process, timer)));
    let mut all: Vec<_> = view.messages.iter().map(Chance::Message).chain(timers).collect();
    all.sort_by_key(|chance| (chance.is_held(), chance.due()));
    all
}

/// The list of pending events, with the interventions for each.
#[component]
pub fn Pending(props: &PendingProps) -> Html {
    let page = &use_page();
    let (language, view) = (page.language, &props.view);
    let session = page.session.clone();
    use_effect_with((view.clone(), props.playing), move |(view, playing)| {
        if !playing {
            let acts: Vec<_> = chances(view).iter().take(MOST).filter_map(Chance::act).collect();
            if !acts.is_empty() {
                session.ask_possible(&acts);
            }
        }
    });
    let all = chances(view);
    let is_timed = view.timed;
    let told = match (all.is_empty(), is_timed) {
        (true, _) => NOTHING_PENDING,
        (false, true) => IN_ORDER,
        (false, false) => IN_ANY_ORDER,
    };
    let more = all.len().saturating_sub(MOST) + view.unlisted();
    html! {
        <section class="panel pending" aria-label={texts::NEXT.say(language)}>
            <p class="quiet">{ told.say(language) }</p>
            <ol class="plain">
                { for all.iter().take(MOST).map(|chance| row(page, props, chance, is_timed)) }
            </ol>
            if more > 0 { <p class="quiet">{ told_more(language, more) }</p> }
        </section>
    }
}

fn told_more(language: Language, more: usize) -> String {
    say!(language, "and {more} more", "以及另外 {more} 个")
}

fn row(page: &Page, props: &PendingProps, chance: &Chance<'_>, is_timed: bool) -> Html {
    let language = page.language;
    let is_next = is_timed && chance.is_next(&props.view);
    let (key, what, way) = match chance {
        Chance::Message(message) => {
            (message.id.clone(), message_row(page, message), way(props, message))
        }
        Chance::Timer(process, timer) => {
            (format!("t{}", timer.id), timer_row(language, timer), process.name.clone())
        }
    };
    html! {
        <li class={classes!("chance", is_next.then_some("is-next"))} {key}>
            <div class="chance-what">
                { what }
                <span class="quiet">{ way }</span>
                <span class="quiet when">
                    { when(page, props, chance, is_timed) }
                    if is_next { { " · " }{ NEXT_BY_TIME.say(language) } }
                </span>
            </div>
            <div class="chance-deeds">{ deeds(page, props, chance) }</div>
        </li>
    }
}

fn way(props: &PendingProps, message: &MessageView) -> String {
    let (from, to) = (props.view.name(message.from), props.view.name(message.to));
    format!("{from} → {to}")
}

fn message_row(page: &Page, message: &MessageView) -> Html {
    let (session, thing) = (page.session.clone(), Thing::Message(message.id.clone()));
    let onclick = Callback::from(move |_: MouseEvent| {
        session.dispatch(SelectionAction::Inspect(thing.clone()))
    });
    html! {
        <button type="button" class="text-link" {onclick}>
            if let Some(value) = message.mark { <Mark {value} /> }
            { format!("{} {}", message.title, message.text) }
        </button>
    }
}

fn timer_row(language: Language, timer: &TimerView) -> Html {
    html! { <span>{ format!("{} ({})", timer.title, TIMER.say(language)) }</span> }
}

fn when(page: &Page, props: &PendingProps, chance: &Chance<'_>, is_timed: bool) -> String {
    let language = page.language;
    if chance.is_held() {
        return texts::HELD.say(language).to_owned();
    }
    if !is_timed {
        return texts::ANY_TIME.say(language).to_owned();
    }
    let wait = texts::time(language, chance.due().saturating_sub(props.view.now));
    say!(language, "in {wait}", "{wait}后")
}

fn deeds(page: &Page, props: &PendingProps, chance: &Chance<'_>) -> Html {
    let Some(act) = chance.act() else { return html! {} };
    let id = act.message();
    let word = match chance {
        Chance::Message(_) => MAKE_NEXT,
        Chance::Timer(..) => texts::FIRE,
    };
    let hindrance = props.hindrances.get(&act.to_string()).cloned().flatten();
    let next = match hindrance {
        Some(why) => html! {
            <button type="button" class="chip not" aria-disabled="true">
                { word.say(page.language) }<span class="reason">{ why }</span>
            </button>
        },
        None => deed(page, word, act),
    };
    let (Chance::Message(message), Some(id)) = (chance, id) else { return next };
    let (hold, action) = match message.held {
        true => (texts::RELEASE, RunAction::Release(id)),
        false => (texts::HOLD, RunAction::Hold(id)),
    };
    html! {
        <>
            { next }
            { deed(page, texts::DROP, RunAction::Drop(id)) }
            { deed(page, hold, action) }
        </>
    }
}

fn deed(page: &Page, word: Phrase, act: RunAction) -> Html {
    let session = page.session.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        session.pause();
        session.apply(std::slice::from_ref(&act));
    });
    html! { <button type="button" class="chip" {onclick}>{ word.say(page.language) }</button> }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_due_first_comes_first_and_what_is_held_last() {
        let message = |id: &str, due, held| MessageView {
            id: id.to_owned(),
            due,
            held,
            ..MessageView::default()
        };
        let messages =
            vec![message("0-0", 30, false), message("0-1", 10, true), message("0-2", 20, false)];
        let view = View { messages, ..View::default() };
        let acts: Vec<_> =
            chances(&view).iter().filter_map(Chance::act).map(|act| act.to_string()).collect();
        assert_eq!(acts, ["next.0-2", "next.0-0", "next.0-1"]);
    }
}
