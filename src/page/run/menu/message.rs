//! The context menu of a message.

use super::{MenuItem, MenuProps, NumberForm, byzantine, menu_button};
use crate::components::ValueBadge;
use crate::context::PageContext;
use crate::state::{Selection, SelectionAction};
use crate::texts;
use bivalent_wire::MessageView;
use bivalent_wire::intervention::{Action, MessageId, Time};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use yew::prelude::*;

const DELIVER: Phrase = phrase!("Deliver now", "立即送达");
const DUPLICATE: Phrase = phrase!("Duplicate", "复制");
const BY: Phrase = phrase!("change its arrival by (ms)", "改变送达时间（毫秒）");
const DELAY: Phrase = phrase!("Later", "推迟");
const HURRY: Phrase = phrase!("Earlier", "提前");
const SAME_LINK: Phrase = phrase!("On the same link", "同一链路上的消息");

/// The maximum time by which the user can move a message's arrival, in milliseconds.
const MAX_DELAY_MS: i64 = 3_600_000;

/// Returns the menu items that hold, release, drop, duplicate or deliver a message.
pub fn menu_items(message: &MessageView) -> Vec<MenuItem> {
    let Some(id) = MessageId::parse(&message.id) else { return Vec::new() };
    let hold = MenuItem::new(texts::HOLD_MESSAGE_LABEL, Action::Hold(id), "H");
    let release = MenuItem::new(texts::RELEASE_MESSAGE_LABEL, Action::Release(id), "H");
    let (first, last) = if message.held { (release, hold) } else { (hold, release) };
    vec![
        first,
        MenuItem::new(texts::DROP_MESSAGE_LABEL, Action::Drop(id), "D"),
        MenuItem::new(DUPLICATE, Action::Duplicate(id), "U"),
        MenuItem::new(DELIVER, Action::Deliver(id), "N"),
        last,
    ]
}

/// Renders the menu of a message: its sender and receiver, the actions on it, and the other
/// messages between the same processes.
pub fn render_message_menu(page: &PageContext, props: &MenuProps, message: &MessageView) -> Html {
    let Some(id) = MessageId::parse(&message.id) else { return html! {} };
    let language = page.language;
    let from = props.name(message.from);
    let to = props.name(message.to);
    let by = |action: fn(MessageId, Time) -> Action| {
        props.on_apply_with(page, move |by| action(id, Time::millis(by as u64)))
    };
    let buttons = vec![
        (DELAY.say(language).into(), by(Action::Delay)),
        (HURRY.say(language).into(), by(Action::Hurry)),
    ];
    html! {
        <>
            <p class="menu-about">
                if let Some(value) = message.mark { <ValueBadge {value} /> }
                { texts::describe_sender_and_receiver(language, &from, &to) }
            </p>
            <NumberForm label={BY.say(language)} low={1} high={MAX_DELAY_MS} value={20} {buttons} />
            <div class="deeds">{ for menu_items(message).iter().map(|one| menu_button(page, props, one)) }</div>
            { byzantine::render_forgery_section(page, props, message) }
            { same_link_messages(page, props, message) }
        </>
    }
}

/// Lists the other messages with the same sender and receiver, since `message` may cover them in
/// the drawing.
fn same_link_messages(page: &PageContext, props: &MenuProps, message: &MessageView) -> Html {
    let is_beside = |other: &&MessageView| {
        (other.from, other.to) == (message.from, message.to) && other.id != message.id
    };
    let mut others = props.view.messages.iter().filter(is_beside).peekable();
    if others.peek().is_none() {
        return html! {};
    }
    let choose = |other: &MessageView| {
        let session = page.session.clone();
        let thing = Selection::Message(other.id.clone());
        let onclick = move |_: MouseEvent| session.dispatch(SelectionAction::Select(thing.clone()));
        html! {
            <button key={other.id.clone()} type="button" class="row" {onclick}>
                if let Some(value) = other.mark { <ValueBadge {value} /> }
                <span>{ format!("{} {}", other.title, other.text) }</span>
            </button>
        }
    };
    html! {
        <div class="beside">
            <h3>{ SAME_LINK.say(page.language) }</h3>
            { for others.map(choose) }
        </div>
    }
}
