//! Draws messages in transit and the arrows along which they travel.

use super::StageScene;
use super::batch::{draw_single_marker, draw_single_track};
use super::layout::{ChannelLayout, MessageToken, StageLayout};
use super::losses::draw_drop_cross;
use super::pill::{Pill, PillForm, is_routine};
use super::selection::{LieChoice, Selection};
use super::small_overlay::has_arrow;
use super::spacing::HIT_RADIUS;
use crate::scene::element::{
    SvgElement, group_element, mark_class, path_element, rect_element, tooltip_element,
};
use crate::scene::geometry::{Point, Rect};
use crate::scene::labels::{describe_sender_and_receiver, message_kind_label};
use crate::scene::path::line_path;
use bivalent_wire::say;
use bivalent_wire::words::Language;
use bivalent_wire::{MessageView, RunView};

/// With more links in use than this, all arrows are drawn lightly.
const MAX_BOLD_TRACKS: usize = 8;

/// Draws the lines along which messages travel.
pub fn draw_tracks(picture: &StageLayout) -> Vec<SvgElement> {
    let first_labelled = |channel: &ChannelLayout| {
        let mut messages =
            channel.tokens.iter().map(|token| &picture.view.messages[token.message_index]);
        messages.find(|message| !is_routine(message) && !picture.gives_way(message))
    };
    let labelled_tracks = picture.channels.iter().filter_map(first_labelled).count();
    let track = |channel: &ChannelLayout| {
        let is_idle = |it: &MessageToken| picture.is_idle(&picture.view.messages[it.message_index]);
        if channel.tokens.iter().all(is_idle) {
            return None;
        }

        let first = &picture.view.messages[channel.tokens.first()?.message_index];
        let message = first_labelled(channel).unwrap_or(first);
        let key = format!("{}>{}", message.from, message.to);
        let fades = |it: &MessageToken| picture.is_faded(&picture.view.messages[it.message_index]);
        let group = group_element("").with_class_if(channel.tokens.iter().all(fades), "faded");
        if picture.is_crowded() {
            return Some(group.with_key(key).with_children([draw_single_track(picture, channel)]));
        }
        let from = channel.line.from;
        let to = channel.line.to;
        let way = [
            path_element("track-line", line_path(from, to)),
            path_element("track-head", channel.line.arrowhead_path(8.0)),
        ];
        let space = picture.view.overlay.as_ref();
        let is_seen = message.from != message.to
            && !space.is_some_and(|space| {
                picture.recedes(message) || has_arrow(space, message.from, message.to)
            });
        let is_light = message.label.accepts.is_some()
            || message.label.name.as_deref() == Some("")
            || picture.is_queued(message)
            || labelled_tracks > MAX_BOLD_TRACKS;
        let track = group
            .with_class("track")
            .with_class_if(is_light, "light")
            .with_class_if(is_routine(message), "routine")
            .aria_hidden()
            .with_key(key);
        Some(track.with_children(way.into_iter().filter(|_| is_seen)))
    };
    picture.channels.iter().filter_map(track).collect()
}

/// Draws a message with its label. `entry` is true if it is in the keyboard's tab order, and `keys`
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

    let pill = match picture.shown_pill(token) {
        Some(pill) if other.is_some() => Pill::new(view, message, 1, pill.form, language),
        Some(pill) => pill,
        None => Pill::new(view, message, 1, PillForm::Named, language),
    };
    let half_width = pill.bounds(Point::ZERO).max.x.max(HIT_RADIUS);
    let reach =
        rect_element("body-of", Rect::from_centre(Point::ZERO, half_width, HIT_RADIUS), HIT_RADIUS)
            .with_attribute("role", "button")
            .with_attribute("aria-haspopup", "dialog")
            .with_attribute("aria-label", label)
            .with_attribute("tabindex", if entry { 0 } else { -1 });
    let mut marker = pill.draw();
    if picture.is_idle(message) || view.overlay.is_some() && pill.is_minimal() {
        // At its full size, the dot would draw the eye, or pass for a node.
        marker = marker.with_attribute("transform", "scale(0.6)");
    }
    // In a crowd, the batch already shows the message, and its name appears on hover.
    let around = group_element("around")
        .with_class_if(token.pill.is_none(), "on-demand")
        .aria_hidden()
        .with_children([marker]);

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

/// Draws the form that a marker takes on demand: the value of a label that has no room, or the name
/// of a small token under the pointer.
pub fn draw_other_form(picture: &StageLayout, token: &MessageToken) -> Option<SvgElement> {
    let pill = picture.shown_pill(token)?;
    let message = &picture.view.messages[token.message_index];
    let (class, other) = match pill.is_minimal() {
        true => {
            let named = Pill::new(&picture.view, message, 1, PillForm::Named, picture.language);
            ("full-form", Some(named).filter(Pill::has_name)?)
        }
        false => ("small-form", pill.minimal()),
    };
    Some(group_element(class).aria_hidden().with_children([other.draw()]))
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
    token_group(scene, message, at).with_children([draw_single_marker(
        scene.picture,
        channel,
        token,
    )])
}

fn token_group(scene: &StageScene<'_>, message: &MessageView, at: Point) -> SvgElement {
    // Maintenance recedes behind the route or the event that an overlay shows.
    let is_minor = scene.picture.view.overlay.as_ref().is_some_and(|space| {
        space.maintenance.contains(&message.kind) && has_arrow(space, message.from, message.to)
    });
    group_element("token")
        .with_class_if(is_minor, "minor")
        .with_class_if(scene.picture.is_dimmed(message), "id-dimmed")
        .with_class_if(scene.picture.is_faded(message), "faded")
        .with_class_if(scene.picture.is_idle(message), "idle")
        .with_key(&message.id)
        .with_class_if(message.held, "held")
        .with_class_if(message.is_delayed, "delayed")
        .with_class_if(
            scene.highlights.hinted == Some(Selection::Message(message.id.clone())),
            "hinted",
        )
        .with_class_if(message.forged, "forged")
        .with_class_if(
            scene.highlights.selected == Some(Selection::Message(message.id.clone())),
            "chosen",
        )
        .with_class(&mark_class(&scene.picture.view.values, message.mark))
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
    let text = &message.text;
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
