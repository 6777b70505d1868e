//! The components of the network view that change with every step: processes and messages.

use super::offer::key_hint;
use crate::components::render_svg_element;
use crate::context::use_page_context;
use bivalent_draw::{
    LieChoice, MessageToken, Selection, StageHighlights, StageLayout, StageScene, draw_drop_cross,
    draw_hover_name, draw_message, draw_process, draw_timers, is_process_unchanged,
};
use bivalent_wire::words::Language;
use bivalent_wire::{ChallengeView, Gesture, MessageView};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties)]
pub struct ProcessNodeProps {
    pub id: u32,
    pub picture: Rc<StageLayout>,
    pub marks: Rc<StageHighlights>,
    /// The sentences about the keys.
    pub keys: String,
}

impl ProcessNodeProps {
    fn scene(&self, language: Language) -> StageScene<'_> {
        StageScene { picture: &self.picture, language, highlights: &self.marks }
    }
}

impl PartialEq for ProcessNodeProps {
    /// Compares only the appearance, so that a process that a step did not affect is not
    /// re-rendered.
    fn eq(&self, other: &Self) -> bool {
        let [a, b] = [self, other].map(|props| props.scene(Language::default()));
        self.id == other.id && self.keys == other.keys && is_process_unchanged(&a, &b, self.id)
    }
}

/// Draws one process in the network view, with its state and timers.
#[component]
pub fn ProcessNode(props: &ProcessNodeProps) -> Html {
    let scene = props.scene(use_page_context().language);
    let Some(process) = props.picture.view.process(props.id) else { return Html::default() };
    let parts = [draw_process(&scene, process, &props.keys), draw_timers(&props.picture, process)];
    html! { <g>{ for parts.iter().flatten().map(render_svg_element) }</g> }
}

/// Returns the tokens that the keyboard reaches, in drawing order. In a crowd, it reaches them all.
pub fn reachable_tokens(picture: &StageLayout) -> impl Iterator<Item = &MessageToken> {
    let tokens = picture.channels.iter().flat_map(|channel| &channel.tokens);
    tokens.filter(|token| token.count > 0 || picture.is_crowded())
}

#[derive(PartialEq, Properties)]
pub struct InFlightMessagesProps {
    pub picture: Rc<StageLayout>,
    pub marks: Rc<StageHighlights>,
    /// The id of the one message that the Tab key reaches.
    pub roving: Option<String>,
    /// The id of the message that a click would drop.
    pub aimed: Option<String>,
}

/// Draws the messages in flight. If there are too many to draw individually, draws only the one
/// that the Tab key reaches.
#[component]
pub fn InFlightMessages(props: &InFlightMessagesProps) -> Html {
    let page = use_page_context();
    let (language, state) = (page.language, page.session.state());
    let InFlightMessagesProps { picture, marks: highlights, roving, aimed } = props;
    let scene = StageScene { picture, language, highlights };
    let messages = &picture.view.messages;
    let all = || reachable_tokens(picture);
    // One message is in the tab order, and the arrow keys reach the others.
    let is_next = |token: &&MessageToken| {
        roving.as_ref().is_some_and(|id| messages[token.message_index].id == *id)
    };
    let entry = all().find(is_next).or_else(|| all().next());
    // The initial positions, since a frame may be shown before playback moves them.
    let places = picture.message_positions(picture.start_playhead());
    let delivers = picture.view.challenge.as_ref().is_some_and(ChallengeView::is_stepped)
        && picture.viewport.is_on_card;
    // A challenge has no menus, so the Tab key skips messages on which it allows no move.
    let challenge = picture.view.challenge.as_ref().filter(|_| picture.viewport.is_on_card);
    let has_moves = challenge.is_none_or(|it| {
        delivers || it.gestures.contains(&Gesture::Drop) || it.gestures.contains(&Gesture::Lie)
    });
    let draw = |one: &MessageToken| {
        let is_entry =
            has_moves && entry.is_some_and(|entry| entry.message_index == one.message_index);
        let MessageView { id, to, .. } = &messages[one.message_index];
        let item = Selection::Message(id.clone());
        let is_affected = highlights.pending_effects.contains(&item);
        let (is_delivered, is_dropped) = (is_affected && delivers, is_affected && !delivers);
        let at = match is_delivered {
            true => picture.position_of_process(*to),
            false => places.get(one.message_index).copied(),
        };
        let at = at.unwrap_or_default();
        let addition = match highlights.lies.get(id) {
            // The name would show the message as it was sent.
            Some(LieChoice::OtherVersion | LieChoice::Withheld) => None,
            _ if is_dropped => Some(draw_drop_cross()),
            _ => draw_hover_name(picture, one, at),
        };
        let keys = key_hint(&state, picture, &item);
        let mut token = draw_message(&scene, one, at, is_entry, &keys)
            .with_class_if(aimed.as_ref() == Some(id), "aimed")
            .with_class_if(is_dropped, "is-dropped")
            .with_class_if(is_delivered, "is-delivered")
            .with_children(addition);
        if picture.shown_name(one, picture.start_playhead()).is_none() {
            token = token.with_attribute("data-unnamed", "");
        }
        render_svg_element(&token)
    };
    if picture.is_crowded() {
        return html! { <g class="messages">{ for entry.map(draw) }</g> };
    }

    // In a guided challenge, either the messages or the buttons beside the processes take the clicks.
    let guided = picture.view.challenge.as_ref().filter(|it| delivers && it.is_guided);
    let class = guided.map(|it| match it.gestures.contains(&Gesture::Deliver) {
        true => "takes-clicks",
        false => "has-buttons",
    });
    html! { <g class={classes!("messages", class)}>{ for all().map(draw) }</g> }
}
