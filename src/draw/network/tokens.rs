//! Draws messages in transit, and the lines along which they travel.

use super::StageScene;
use super::batch::{draw_single_marker, draw_single_track};
use super::layout::{ChannelLayout, MessageToken, StageLayout};
use super::losses::draw_drop_cross;
use super::marker::{is_routine, phase_class};
use super::selection::{LieChoice, Selection};
use super::small_overlay::has_arrow;
use super::spacing::HIT_RADIUS;
use crate::scene::element::{
    SvgElement, circle_element, group_element, path_element, tooltip_element,
};
use crate::scene::geometry::Point;
use crate::scene::labels::{describe_sender_and_receiver, message_kind_label};
use crate::scene::path::line_path;
use bivalent_wire::say;
use bivalent_wire::words::Language;
use bivalent_wire::{MessageView, RunView};

impl StageLayout {
    /// True if an arrow shows the whole way of each message, because no link does, or because the
    /// user chooses messages by their receivers.
    fn has_whole_arrows(&self) -> bool {
        !self.shows_all_links() || self.is_delivered_by_hand()
    }

    /// Gives the line of a message its colour and weight.
    fn styled_line(&self, line: SvgElement, message: &MessageView) -> SvgElement {
        let is_light = message.label.accepts.is_some()
            || message.label.name.as_deref() == Some("")
            || !self.shows_all_links();
        line.with_class("message-line")
            .with_class(&phase_class(&self.view, message))
            .with_class_if(is_light, "is-light")
            .with_class_if(is_routine(message), "is-routine")
            .with_class_if(self.is_faded(message), "faded")
            .aria_hidden()
    }
}

/// Draws the line from a message's sender to its token, if it has one. The line has no path data:
/// whoever moves the token draws it from the start of the channel's line.
pub fn draw_tail(picture: &StageLayout, token: &MessageToken) -> Option<SvgElement> {
    let message = &picture.view.messages[token.message_index];
    let has_line = token.count > 0 && message.from != message.to && !picture.is_idle(message);
    if !has_line || picture.has_whole_arrows() || picture.is_crowded() {
        return None;
    }

    let line = picture.styled_line(SvgElement::new("path", "track-line"), message);
    Some(line.with_key(&message.id).with_attribute("data-tail", &message.id))
}

/// Draws the arrows of the links that carry messages, unless the tokens have tails.
pub fn draw_arrows(picture: &StageLayout) -> Vec<SvgElement> {
    if !picture.has_whole_arrows() && !picture.is_crowded() {
        return Vec::new();
    }
    picture.channels.iter().filter_map(|channel| draw_arrow(picture, channel)).collect()
}

fn draw_arrow(picture: &StageLayout, channel: &ChannelLayout) -> Option<SvgElement> {
    let messages = channel.tokens.iter().map(|token| &picture.view.messages[token.message_index]);
    let message = messages
        .filter(|message| !picture.is_idle(message))
        .min_by_key(|message| (picture.is_faded(message), picture.is_minor(message)))?;
    let arrow = group_element("").with_key(format!("{}>{}", message.from, message.to));
    if picture.is_crowded() {
        let arrow = arrow.with_class_if(picture.is_faded(message), "faded");
        return Some(arrow.with_children([draw_single_track(picture, channel)]));
    }

    let overlay = picture.view.overlay.as_ref();
    let is_on_route = overlay.is_some_and(|space| has_arrow(space, message.from, message.to));
    if message.from == message.to || is_on_route || picture.recedes(message) {
        return None;
    }
    Some(picture.styled_line(arrow, message).with_children([
        path_element("track-line", line_path(channel.line.from, channel.line.to)),
        path_element("track-head", channel.line.arrowhead_path(8.0)),
    ]))
}

/// Draws a message with its name. `entry` is true if it is in the keyboard's tab order, and `keys`
/// ends its accessible name.
pub fn draw_message(
    scene: &StageScene<'_>,
    token: &MessageToken,
    at: Point,
    entry: bool,
    keys: &str,
) -> SvgElement {
    let picture = scene.picture;
    let language = scene.language;
    let view = &picture.view;
    let message = &view.messages[token.message_index];
    let choice = scene.highlights.lies.get(&message.id).copied();
    let other = other_version(message, choice);
    let message = other.as_ref().unwrap_or(message);

    let description = describe_message(language, view, message, token.count);
    let description = match choice {
        Some(LieChoice::OtherVersion) => {
            say!(language, "Changed: {description}", "已篡改：{description}")
        }
        Some(LieChoice::Withheld) => {
            say!(language, "Withheld: {description}", "已扣下：{description}")
        }
        Some(LieChoice::AsSent) | None => description,
    };
    let label = say!(language, "{description}. {keys}", "{description}。{keys}");

    let reach = circle_element("body-of", HIT_RADIUS)
        .with_attribute("role", "button")
        .with_attribute("aria-haspopup", "dialog")
        .with_attribute("aria-label", label)
        .with_attribute("tabindex", if entry { 0 } else { -1 });

    // A lie has other words, so its name is measured again.
    let shown = token.name.as_ref().filter(|_| !picture.is_faded(message));
    let name = shown.zip(picture.name_tag(message, token.count)).and_then(|(shown, tag)| {
        let areas = picture.name_areas(message, &tag);
        areas.into_iter().find(|(side, _)| *side == shown.side).map(|(_, area)| tag.draw(area))
    });
    // In a crowd, the batch already shows the message, and its token appears on hover.
    let around = group_element("around")
        .with_class_if(picture.is_crowded(), "on-demand")
        .aria_hidden()
        .with_children(name)
        .with_children([picture.draw_marker(message, token.count)]);

    let is_withheld = choice == Some(LieChoice::Withheld);
    token_group(scene, message, at)
        .with_class_if(other.is_some(), "is-lie")
        .with_class_if(is_withheld, "is-withheld")
        .with_children([tooltip_element(description), reach, around])
        .with_children(is_withheld.then(draw_drop_cross))
}

/// Returns a message with the content of its lie, if the user has chosen that.
fn other_version(message: &MessageView, choice: Option<LieChoice>) -> Option<MessageView> {
    if choice != Some(LieChoice::OtherVersion) {
        return None;
    }
    let lie = message.lie.clone()?;
    Some(MessageView { text: lie.text, mark: lie.mark, label: lie.label, ..message.clone() })
}

/// Draws the name that a token without one shows under the pointer. The token is at `at`.
pub fn draw_hover_name(
    picture: &StageLayout,
    token: &MessageToken,
    at: Point,
) -> Option<SvgElement> {
    let message = &picture.view.messages[token.message_index];
    if token.name.is_some() && !picture.is_faded(message) {
        return None;
    }

    let tag = picture.name_tag(message, token.count)?;
    let areas = picture.name_areas(message, &tag);
    let (_, area) = areas.into_iter().min_by_key(|(_, area)| {
        let area = area.translated_by(at);
        (!picture.viewport.bounds().contains(&area), !picture.has_room_for_name(&area))
    })?;
    Some(tag.draw(area).with_class("hover-name").aria_hidden())
}

/// Draws a message as a bare marker without symbol or label, as a separate element that can move on
/// its own.
pub fn draw_bare_message(
    scene: &StageScene<'_>,
    channel: &ChannelLayout,
    token: &MessageToken,
    at: Point,
) -> SvgElement {
    let message = &scene.picture.view.messages[token.message_index];
    let marker = draw_single_marker(scene.picture, channel, token);
    token_group(scene, message, at).with_children([marker])
}

fn token_group(scene: &StageScene<'_>, message: &MessageView, at: Point) -> SvgElement {
    // Maintenance recedes behind the route or the event that an overlay shows.
    let is_minor = scene.picture.view.overlay.as_ref().is_some_and(|space| {
        space.maintenance.contains(&message.kind) && has_arrow(space, message.from, message.to)
    });
    let selection = Some(Selection::Message(message.id.clone()));
    group_element("token")
        .with_class_if(is_minor, "minor")
        .with_class_if(scene.picture.is_dimmed(message), "id-dimmed")
        .with_class_if(scene.picture.is_faded(message), "faded")
        .with_class_if(scene.picture.is_idle(message), "idle")
        .with_key(&message.id)
        .with_class_if(message.held, "held")
        .with_class_if(message.is_delayed, "delayed")
        .with_class_if(scene.highlights.hinted == selection, "hinted")
        .with_class_if(message.forged, "forged")
        .with_class_if(scene.highlights.selected == selection, "chosen")
        .with_class(&phase_class(&scene.picture.view, message))
        .with_attribute("data-message", &message.id)
        .translated_to(at)
}

fn describe_message(
    language: Language,
    view: &RunView,
    message: &MessageView,
    count: usize,
) -> String {
    let from = view.name(message.from);
    let to = view.name(message.to);
    let mut way = describe_sender_and_receiver(language, &from, &to);
    if message.is_delayed {
        way += &say!(language, ", delayed", "，已延迟");
    }
    let title = message_kind_label(language, &message.title, message.forged);
    // A program sends the number of a value, which the picture may name.
    let value = message.mark.filter(|value| value.to_string() == message.text);
    let text = value.map_or_else(|| message.text.clone(), |value| view.value_name(value));
    match count {
        0 | 1 => say!(language, "{title} {text}, {way}", "{title} {text}，{way}"),
        _ => {
            let more = count - 1;
            say!(
                language,
                "{title} {text}, {way}, and {more} more on the same link",
                "{title} {text}，{way}，同一链路上还有 {more} 条"
            )
        }
    }
}
