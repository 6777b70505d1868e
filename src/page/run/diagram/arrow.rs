//! The menu of a message arrow, which drops or forges the message, or moves its delivery without dragging.

use crate::components::{
    icon_button, icons, labelled, labelled_field, on_escape, on_form_submit, plain_button,
    sheet_head, subheading, text_button, use_field_value,
};
use crate::context::{PageContext, use_page_context};
use crate::platform::focus;
use crate::run::menu::MenuContext;
use crate::run::menu::byzantine::render_forgery_section;
use crate::session::SessionHandle;
use crate::state::IdentityRc;
use crate::texts;
use bivalent_draw::MovableDelivery;
use bivalent_wire::intervention::{Action, MessageId};
use bivalent_wire::phrase;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{Gesture, Move, MoveRules, RunView};
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::*;

const EARLIER: Phrase = phrase!("Arrive a step earlier", "提前一步送达");
const LATER: Phrase = phrase!("Arrive a step later", "推后一步送达");
const AT: Phrase = phrase!("Arrive as step", "改到第几步送达");
const MOVE: Phrase = phrase!("Move", "改变");
const SENDING: Phrase = phrase!("Go to where it is sent", "转到发送的那一步");
const ARRIVAL: Phrase = phrase!("Go to where it arrives", "转到到达的那一步");

#[derive(PartialEq, Properties)]
pub struct ArrowMenuProps {
    /// The menu's DOM element, which the diagram positions at the arrowhead.
    pub node: NodeRef,
    /// The message and its arrival.
    pub delivery: MovableDelivery,
    pub view: IdentityRc<RunView>,
    /// Called to close the menu.
    pub onclose: Callback<()>,
}

/// Applies an action to a message at the nearest step at which it is in flight. For one that has
/// arrived, this starts a new branch just before its arrival, unless the run keeps its drawing.
pub fn act_in_flight(
    session: &SessionHandle,
    delivery: &MovableDelivery,
    action: impl FnOnce(MessageId) -> Action,
) {
    let Some(action) = MessageId::parse(&delivery.message).map(action) else { return };
    let state = session.state();
    let Some(view) = state.run_view() else { return };

    // The engine finds the step of a drop in a drawing, and a refusal must not rewind a challenge.
    let needs_no_step = match state.open_challenge() {
        Some(challenge) => !challenge.accepts(Gesture::Drop),
        None => state.move_rules() == MoveRules::FreePlay && view.screen.keeps_drawing,
    };
    if needs_no_step {
        return session.perform(Move::Gesture(action.to_string()));
    }

    let step = view.step.min(delivery.arrival.map_or(u32::MAX, |step| step - 1)).max(delivery.sent);
    let is_free_play = state.shows_card() && state.plays_to_outcome() && !state.has_challenge();
    if is_free_play && step < view.step {
        // The engine goes back itself, so that it can announce the new run.
        return session.perform(Move::Gesture(format!("{}:{action}", step + 1)));
    }
    session.apply_at_step(step, action);
}

/// Controls that drop or forge a message, or move its delivery to another step.
#[component]
pub fn ArrowMenu(props: &ArrowMenuProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let MovableDelivery { message, sent, arrival, text, .. } = &props.delivery;
    let error = use_state_eq(|| None::<String>);
    let now = arrival.unwrap_or(props.view.steps + 1);
    let wanted = use_field_value(now.to_string());
    use_effect_with((props.node.clone(), message.clone()), |(node, _)| {
        if let Some(menu) = node.cast::<HtmlElement>() {
            focus::focus_on(&menu);
        }
    });
    // An error applies only to the last attempt.
    use_effect_with((message.clone(), *arrival), {
        let error = error.setter();
        move |_| error.set(None)
    });
    let arrive = {
        let session = page.session.clone();
        let message = message.clone();
        let error = error.setter();
        Callback::from(move |step: u32| {
            let error = error.clone();
            let on_error = move |why: &str| error.set(Some(why.to_owned()));
            session.reschedule_delivery(message.clone(), step, on_error);
        })
    };
    let move_to = arrive.clone();
    let onsubmit = on_form_submit([&wanted], move |[typed]| {
        if let Ok(step) = typed.parse() {
            move_to.emit(step);
        }
    });
    let go = |word: Phrase, step: u32| {
        let onclick = page.session.callback(move |session| session.seek(step));
        text_button("chip", word.say(language), onclick)
    };
    let step = |word: Phrase, icon: Html, to: u32| {
        icon_button(icon, word.say(language), arrive.reform(move |()| to))
    };
    let (min, max) = ((sent + 1).to_string(), (props.view.steps + 1).to_string());
    let (session, delivery) = (page.session.clone(), props.delivery.clone());
    let drop = props.onclose.reform(move |_| act_in_flight(&session, &delivery, Action::Drop));
    html! {
        <div ref={props.node.clone()} class="arrow-menu" role="dialog" tabindex="-1"
            aria-label={menu_title(page, props)} onkeydown={on_menu_key(&props.onclose)}>
            { sheet_head(subheading(&menu_title(page, props)), language, props.onclose.clone()) }
            { plain_button("button primary", labelled(icons::close(), texts::DROP_MESSAGE_LABEL.say(language)), true, drop) }
            <p class="quiet">{ text }{ " " }{ timing_text(language, *sent, *arrival) }</p>
            if let Some(in_flight) = props.view.message(message) {
                { render_forgery_section(&MenuContext::new(page, &props.view, &props.onclose), in_flight) }
            }
            <form class="arrival" novalidate=true {onsubmit}>
                { step(EARLIER, icons::step_back(), now.saturating_sub(1)) }
                { labelled_field(AT.say(language), html! { <input ref={wanted} type="number" {min} {max} /> }) }
                { step(LATER, icons::step_forward(), now + 1) }
                <button type="submit" class="chip">{ MOVE.say(language) }</button>
            </form>
            if let Some(why) = &*error { <p class="refusal" role="alert">{ why }</p> }
            <p class="jumps">
                { go(SENDING, *sent) }
                if let Some(arrival) = arrival { { go(ARRIVAL, *arrival) } }
            </p>
        </div>
    }
}

fn menu_title(page: &PageContext, props: &ArrowMenuProps) -> String {
    let MovableDelivery { from, to, .. } = &props.delivery;
    let [from, to] = [from, to].map(|id| page.session.process_name(*id));
    say!(page.language, "Message from {from} to {to}", "{from} 发给 {to} 的消息")
}

fn timing_text(language: Language, sent: u32, arrival: Option<u32>) -> String {
    match arrival {
        Some(arrival) => say!(
            language,
            "Sent in step {sent}, arrives in step {arrival}.",
            "在第 {sent} 步发送，在第 {arrival} 步到达。"
        ),
        None => say!(
            language,
            "Sent in step {sent}, still in flight.",
            "在第 {sent} 步发送，还在途中。"
        ),
    }
}

fn on_menu_key(close: &Callback<()>) -> Callback<KeyboardEvent> {
    let escape = on_escape(true, close.clone());
    Callback::from(move |event: KeyboardEvent| {
        escape.emit(event.clone());
        // Keep keys pressed in the menu from reaching the diagram.
        event.stop_propagation();
        if event.target().is_some_and(|target| target.dyn_into::<HtmlInputElement>().is_err())
            && event.key().starts_with("Arrow")
        {
            event.prevent_default();
        }
    })
}
