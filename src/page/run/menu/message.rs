//! The context menu of a message.

use super::forms::NumberForm;
use super::{MORE, MenuContext, MenuItem, byzantine, group, menu_button, menu_buttons};
use crate::components::{optional_badge, subheading};
use crate::state::{Selection, SelectionAction};
use crate::texts;
use bivalent_wire::MessageView;
use bivalent_wire::intervention::{Action, MessageId, Time};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use yew::prelude::*;

const DELIVER: Phrase = phrase!("Deliver now", "立即送达");
const DUPLICATE: Phrase = phrase!("Duplicate", "复制");
const DROP_OTHERS: Phrase = phrase!("Drop all but this one", "只保留这一份");
const BY: Phrase = phrase!("change its arrival by (ms)", "改变送达时间（毫秒）");
const DELAY: Phrase = phrase!("Delay", "延迟");
const LATER: Phrase = phrase!("Later", "推迟");
const HURRY: Phrase = phrase!("Earlier", "提前");
const SAME_LINK: Phrase = phrase!("On the same link", "同一链路上的消息");

/// The maximum time by which the user can move a message's arrival, in milliseconds.
const MAX_DELAY_MS: i64 = 3_600_000;

/// The time that *Delay* adds, which lets the replies to other messages overtake this one.
const USUAL_DELAY: Time = Time::millis(100);

/// The number of menu items that are not under *More*.
const MAIN_ITEMS: usize = 4;

/// Returns the menu items that drop, hold, release, delay, duplicate or deliver a message.
pub fn menu_items(message: &MessageView) -> Vec<MenuItem> {
    let Some(id) = MessageId::parse(&message.id) else { return Vec::new() };
    let hold = MenuItem::new(texts::HOLD_MESSAGE_LABEL, Action::Hold(id), "H");
    let release = MenuItem::new(texts::RELEASE_MESSAGE_LABEL, Action::Release(id), "H");
    let (first, last) = if message.held { (release, hold) } else { (hold, release) };
    vec![
        MenuItem::new(texts::DROP_MESSAGE_LABEL, Action::Drop(id), "D"),
        first,
        MenuItem::new(DELAY, Action::Delay(id, USUAL_DELAY), ""),
        MenuItem::new(DUPLICATE, Action::Duplicate(id), "U"),
        MenuItem::new(DELIVER, Action::Deliver(id), "N"),
        last,
    ]
}

/// Renders the menu of a message: the main actions on it and, under *More*, its sender and receiver,
/// the other actions, and the other messages between the same processes.
pub fn render_message_menu(menu: &MenuContext, message: &MessageView) -> Html {
    let Some(id) = MessageId::parse(&message.id) else { return html! {} };
    let language = menu.language;
    let from = menu.view.name(message.from);
    let to = menu.view.name(message.to);
    let by = |action: fn(MessageId, Time) -> Action| {
        menu.on_action().reform(move |by: i64| action(id, Time::millis(by as u64)))
    };
    let buttons = vec![
        (LATER.say(language).into(), by(Action::Delay)),
        (HURRY.say(language).into(), by(Action::Hurry)),
    ];
    let items = menu_items(message);
    let (main, rest) = items.split_at(MAIN_ITEMS.min(items.len()));
    let more = html! {
        <>
            <p class="menu-about">
                { optional_badge(message.mark) }
                { texts::describe_sender_and_receiver(language, &from, &to) }
            </p>
            <NumberForm label={BY.say(language)} low={1} high={MAX_DELAY_MS} value={20} {buttons} />
            { menu_buttons("buttons", menu, rest) }
            { same_link_messages(menu, message) }
        </>
    };
    html! {
        <>
            <div class="buttons">
                { for main.iter().map(|one| menu_button(menu, one)) }
                { drop_other_copies(menu, message) }
            </div>
            { byzantine::render_forgery_section(menu, message) }
            { group(MORE.say(language), more) }
        </>
    }
}

/// Renders the workbench's button that lets a broadcast reach only the receiver of `message`.
fn drop_other_copies(menu: &MenuContext, message: &MessageView) -> Html {
    let is_copy = |other: &&MessageView| {
        let is_same_broadcast = (other.from, other.sent_step) == (message.from, message.sent_step);
        is_same_broadcast && other.kind == message.kind && other.to != message.to
    };
    let copies = menu.view.messages.iter().filter(is_copy);
    let drops: Vec<Action> =
        copies.filter_map(|copy| MessageId::parse(&copy.id)).map(Action::Drop).collect();

    // The view of a crowded network omits messages, which would then still arrive.
    let is_complete = menu.view.unlisted() == 0;
    if drops.is_empty() || !is_complete || menu.session.state().shows_card() {
        return html! { <key="others"></> };
    }

    let onclick = menu.on_apply(drops);
    html! {
        <button key="others" type="button" class="button" {onclick}>
            <span>{ DROP_OTHERS.say(menu.language) }</span>
        </button>
    }
}

/// Lists the other messages with the same sender and receiver, since `message` may cover them in
/// the drawing.
fn same_link_messages(menu: &MenuContext, message: &MessageView) -> Html {
    let is_beside = |other: &&MessageView| {
        (other.from, other.to) == (message.from, message.to) && other.id != message.id
    };
    let mut others = menu.view.messages.iter().filter(is_beside).peekable();
    if others.peek().is_none() {
        return html! {};
    }
    let choose = |other: &MessageView| {
        let thing = Selection::Message(other.id.clone());
        let onclick = menu.session.on_dispatch(SelectionAction::Switch(thing));
        html! {
            <button key={other.id.clone()} type="button" class="row" {onclick}>
                { optional_badge(other.mark) }
                <span>{ format!("{} {}", other.title, other.text) }</span>
            </button>
        }
    };
    html! {
        <div class="beside">
            { subheading(SAME_LINK.say(menu.language)) }
            { for others.map(choose) }
        </div>
    }
}
