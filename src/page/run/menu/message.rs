//! The context menu of a message.

use super::{Deed, MenuProps, Numbered, byzantine, deed};
use crate::components::Mark;
use crate::context::Page;
use crate::state::{SelectionAction, Thing};
use crate::texts;
use bivalent_wire::MessageView;
use bivalent_wire::intervention::{Action as RunAction, MessageId, Time};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use yew::prelude::*;

const DELIVER: Phrase = phrase!("Deliver now", "立即送达");
const DUPLICATE: Phrase = phrase!("Duplicate", "复制");
const BY: Phrase = phrase!("change its arrival by (ms)", "改变送达时间（毫秒）");
const DELAY: Phrase = phrase!("Later", "推迟");
const HURRY: Phrase = phrase!("Earlier", "提前");
const BESIDE: Phrase = phrase!("On the same link", "同一链路上的消息");

/// The maximum delay, in milliseconds.
const LONGEST: i64 = 3_600_000;

/// Returns the menu items that take no argument.
pub fn all(message: &MessageView) -> Vec<Deed> {
    let Some(id) = MessageId::parse(&message.id) else { return Vec::new() };
    let hold = Deed::new(texts::HOLD, RunAction::Hold(id), "H");
    let release = Deed::new(texts::RELEASE, RunAction::Release(id), "H");
    let (first, last) = if message.held { (release, hold) } else { (hold, release) };
    vec![
        first,
        Deed::new(texts::DROP, RunAction::Drop(id), "D"),
        Deed::new(DUPLICATE, RunAction::Duplicate(id), "U"),
        Deed::new(DELIVER, RunAction::Deliver(id), "N"),
        last,
    ]
}

/// The menu's content: the message's route, its interventions and the other messages on the same
/// link.
pub fn deeds(page: &Page, props: &MenuProps, message: &MessageView) -> Html {
    let Some(id) = MessageId::parse(&message.id) else { return html! {} };
    let language = page.language;
    let (from, to) = (props.name(message.from), props.name(message.to));
    let by = |action: fn(MessageId, Time) -> RunAction| {
        props.doing_with(page, move |by| action(id, Time::millis(by as u64)))
    };
    let deeds = vec![
        (DELAY.say(language).into(), by(RunAction::Delay)),
        (HURRY.say(language).into(), by(RunAction::Hurry)),
    ];
    html! {
        <>
            <p class="menu-about">
                if let Some(value) = message.mark { <Mark {value} /> }
                { texts::from_to(language, &from, &to) }
            </p>
            <Numbered label={BY.say(language)} low={1} high={LONGEST} value={20} {deeds} />
            <div class="deeds">{ for all(message).iter().map(|one| deed(page, props, one)) }</div>
            { byzantine::of_message(page, props, message) }
            { beside(page, props, message) }
        </>
    }
}

/// Lists the other messages on the same link, which this one may hide on the stage.
fn beside(page: &Page, props: &MenuProps, message: &MessageView) -> Html {
    let is_beside = |other: &&MessageView| {
        (other.from, other.to) == (message.from, message.to) && other.id != message.id
    };
    let mut others = props.view.messages.iter().filter(is_beside).peekable();
    if others.peek().is_none() {
        return html! {};
    }
    let choose = |other: &MessageView| {
        let (session, thing) = (page.session.clone(), Thing::Message(other.id.clone()));
        let onclick = move |_: MouseEvent| session.dispatch(SelectionAction::Choose(thing.clone()));
        html! {
            <button key={other.id.clone()} type="button" class="row" {onclick}>
                if let Some(value) = other.mark { <Mark {value} /> }
                <span>{ format!("{} {}", other.title, other.text) }</span>
            </button>
        }
    };
    html! {
        <div class="beside">
            <h3>{ BESIDE.say(page.language) }</h3>
            { for others.map(choose) }
        </div>
    }
}
