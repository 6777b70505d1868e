//! Draws messages in transit: a small disc each, labelled with its kind and content where they fit.

use super::StageScene;
use super::batch::{draw_single_marker, draw_single_track};
use super::element::{
    SvgElement, badge_with_text, circle_element, draw_value_badge, group_element, path_element,
    shape_element, text_element, tooltip_element, value_class,
};
use super::geometry::{Rect, StageViewport, line_path};
use super::layout::{ChannelLayout, MessageToken, StageLayout, text_width};
use super::links::occupied_areas;
use super::selection::Selection;
use super::spacing::HIT_RADIUS;
use crate::labels::{describe_sender_and_receiver, message_kind_label};
use crate::shape::{Point, jagged_outline};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{MessageView, RunView};
use bivalent_wire::{phrase, say};
use std::collections::{BTreeMap, BTreeSet};

const MENU_HINT: Phrase = phrase!(
    "Enter opens the menu; the arrow keys go to the other messages; ? lists the keys.",
    "回车键打开菜单；方向键选择其他消息；? 键列出全部按键。"
);

/// The font size and line height of labels.
const FONT_SIZE: f64 = 11.5;
const LINE_HEIGHT: f64 = 13.0;

/// The radius of a message in presentation mode.
const PRESENTATION_RADIUS: f64 = 11.0;

/// The maximum number of characters of a message's content that are drawn.
const MAX_CONTENT_CHARS: usize = 16;

/// The side of a message's marker on which its label is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LabelSide {
    Right,
    Left,
    Above,
    Below,
}

const LABEL_SIDES: [LabelSide; 4] =
    [LabelSide::Right, LabelSide::Left, LabelSide::Above, LabelSide::Below];

/// The side of each message's label, by message ID.
pub type LabelSides = BTreeMap<String, LabelSide>;

/// Draws the lines along which messages travel.
pub fn draw_tracks(picture: &StageLayout) -> Vec<SvgElement> {
    let track = |channel: &ChannelLayout| {
        let message = &picture.view.messages[channel.tokens.first()?.message_index];
        let key = format!("{}>{}", message.from, message.to);
        let is_whole = |token: &MessageToken| {
            picture.is_drawn_in_full(&picture.view.messages[token.message_index])
        };
        if picture.is_crowded() || !channel.tokens.iter().any(is_whole) {
            return Some(draw_single_track(picture, channel).with_key(key));
        }
        let from = channel.line.from;
        let to = channel.line.to;
        let way = [
            path_element("track-line", line_path(from, to)),
            path_element("track-head", channel.line.arrowhead_path(9.0)),
        ];
        let is_seen = message.from != message.to;
        let track = group_element("track").aria_hidden().with_key(key);
        Some(track.with_children(way.into_iter().filter(|_| is_seen)))
    };
    picture.channels.iter().filter_map(track).collect()
}

/// Draws a message with its label. `entry` is true if it is in the keyboard's tab order.
pub fn draw_message(
    scene: &StageScene<'_>,
    token: &MessageToken,
    at: Point,
    entry: bool,
    side: Option<LabelSide>,
) -> SvgElement {
    let picture = scene.picture;
    let language = scene.language;
    let view = &picture.view;
    let message = &view.messages[token.message_index];
    let description = describe_message(language, view, message, token.count);
    let hint = MENU_HINT.say(language);
    let label = say!(language, "{description}. {hint}", "{description}。{hint}");
    let is_whole = picture.is_drawn_in_full(message);
    let radius = if picture.viewport.brief { PRESENTATION_RADIUS } else { picture.radius.max(8.0) };
    let jags = || shape_element(&jagged_outline((0.0, 0.0), radius + 4.5), "jagged");
    let clasp = || path_element("clasp", "M-11 -15H-15V15H-11M11 -15H15V15H11");
    let count = || text_element("count", (13.0, -8.0), format!("×{}", token.count));
    let reach = circle_element("body-of", HIT_RADIUS)
        .with_attribute("role", "button")
        .with_attribute("aria-haspopup", "dialog")
        .with_attribute("aria-label", label)
        .with_attribute("tabindex", if entry { 0 } else { -1 });
    let around = group_element("around")
        .aria_hidden()
        .with_children(message.forged.then(jags))
        .with_children(if is_whole {
            token_symbol(view, message, radius)
        } else {
            small(picture, token)
        })
        .with_children(message.held.then(clasp))
        .with_children([label_element(&lines(language, &picture.viewport, message), message, side)])
        .with_children((token.count > 1).then(count));
    token_group(scene, message, at).with_children([tooltip_element(description), reach, around])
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

/// Draws a message as a bare marker, without symbol or label.
fn small(picture: &StageLayout, token: &MessageToken) -> Vec<SvgElement> {
    let channel = picture.channels.iter().find(|channel| channel.tokens.contains(token));
    channel.map(|channel| draw_single_marker(picture, channel, token)).into_iter().collect()
}

fn token_group(scene: &StageScene<'_>, message: &MessageView, at: Point) -> SvgElement {
    group_element("token")
        .with_key(&message.id)
        .with_class_if(message.held, "held")
        .with_class_if(message.forged, "forged")
        .with_class_if(
            scene.highlights.selected == Some(Selection::Message(message.id.clone())),
            "chosen",
        )
        .with_class(&message.mark.map(value_class).unwrap_or_default())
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
    let way = describe_sender_and_receiver(language, &from, &to);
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

/// Draws the value that a message carries, or a symbol for its kind. With a replicated log, colours
/// distinguish the requests, and their numbers are omitted.
fn token_symbol(view: &RunView, message: &MessageView, radius: f64) -> Vec<SvgElement> {
    match message.mark {
        Some(value) if view.ledger.is_some() => {
            vec![badge_with_text(
                value,
                &abbreviate_message_kind(view, message),
                (0.0, 0.0),
                radius - 1.5,
                false,
            )]
        }
        Some(value) => vec![draw_value_badge(&view.values, value, (0.0, 0.0), radius - 1.5, false)],
        None => {
            let sign = text_element("glyph", (0.0, 0.0), abbreviate_message_kind(view, message))
                .with_attribute("dy", "0.36em");
            vec![circle_element("face", radius - 1.0), sign]
        }
    }
}

/// Abbreviates a message's kind to its initials. If another kind has the same initials, uses the
/// first letter and the first letter that differs.
pub fn abbreviate_message_kind(view: &RunView, message: &MessageView) -> String {
    let initials = |title: &str| -> String {
        title.split(['-', ' ']).filter_map(|word| word.chars().next()).collect()
    };
    let sign = initials(&message.title);
    let mut others = view.kinds.iter().filter(|(kind, _)| *kind != message.kind);
    if !others.any(|(_, title)| initials(title) == sign) {
        return sign;
    }
    let title: Vec<char> = message.title.chars().collect();
    let others = view.kinds.iter().filter(|(kind, _)| *kind != message.kind);
    let others = others.map(|(_, title)| title.chars().collect::<Vec<char>>());
    let alike = others.map(|other| title.iter().zip(&other).take_while(|(a, b)| a == b).count());
    let first = title.first().into_iter();
    match alike.max().filter(|alike| *alike > 0) {
        None => first.collect(),
        Some(alike) => first.chain(title.get(alike).or(title.last())).collect(),
    }
}

/// Draws a message's kind and content on the given side. Without a free side, they are shown only
/// on hover.
fn label_element(lines: &[String], message: &MessageView, side: Option<LabelSide>) -> SvgElement {
    let (class, x, y) = match side.unwrap_or(LabelSide::Right) {
        LabelSide::Right => ("right", label_offset(message), middle(lines)),
        LabelSide::Left => ("left", -label_offset(message), middle(lines)),
        LabelSide::Above => ("above", 0.0, -17.0 - (lines.len() as f64 - 1.0) * LINE_HEIGHT),
        LabelSide::Below => ("above", 0.0, 25.0),
    };
    let line = |(nth, line): (usize, &String)| {
        text_element(
            if nth == 0 { "kind" } else { "content" },
            (x, y + nth as f64 * LINE_HEIGHT),
            line,
        )
    };
    let lines = lines.iter().enumerate().map(line);
    group_element("said")
        .with_class(class)
        .with_class_if(side.is_none(), "on-demand")
        .with_children(lines)
}

/// Returns the distance from a message marker's centre to its label. A blocked message needs more,
/// for the brackets around it.
fn label_offset(message: &MessageView) -> f64 {
    if message.held { 20.0 } else { 15.0 }
}

fn middle(lines: &[String]) -> f64 {
    4.0 - (lines.len() as f64 - 1.0) * LINE_HEIGHT / 2.0
}

fn lines(language: Language, frame: &StageViewport, message: &MessageView) -> Vec<String> {
    // Omit content that the badge already shows.
    let is_on_badge = message.mark.is_some_and(|value| value.to_string() == message.text);
    let letters = if is_on_badge || frame.brief { 0 } else { MAX_CONTENT_CHARS };
    let mut content: String = message.text.chars().take(letters).collect();
    if letters > 0 && message.text.chars().nth(letters).is_some() {
        content.push('…');
    }
    let lines = [message_kind_label(language, &message.title, message.forged), content];
    lines.into_iter().filter(|line| !line.is_empty()).collect()
}

/// Returns the area of a message's label on one side, relative to the centre of its marker.
fn label_bounds(lines: &[String], message: &MessageView, side: LabelSide) -> Rect {
    let wide = lines.iter().map(|line| text_width(line, FONT_SIZE)).fold(0.0, f64::max);
    let high = lines.len() as f64 * LINE_HEIGHT;
    let (left, top) = match side {
        LabelSide::Right => (label_offset(message) - 2.0, -high / 2.0),
        LabelSide::Left => (2.0 - label_offset(message) - wide, -high / 2.0),
        LabelSide::Above => (-wide / 2.0, -high - 13.0),
        LabelSide::Below => (-wide / 2.0, 14.0),
    };
    Rect { min: (left, top), max: (left + wide, top + high) }
}

/// Chooses for each label a side on which it overlaps nothing until the next event, keeping its
/// previous side if possible. In presentation mode, a broadcast is labelled only once.
pub fn choose_label_sides(
    language: Language,
    picture: &StageLayout,
    before: &LabelSides,
) -> LabelSides {
    let samples = picture.sample_message_positions();
    let still = occupied_areas(&picture.view, language, &picture.viewport, &picture.points);
    let frame = Rect { min: (0.0, 0.0), max: (picture.viewport.width, picture.viewport.height) };
    let mut taken: Vec<Vec<Rect>> =
        samples.iter().map(|positions| discs(picture, positions)).collect();
    let mut sides = LabelSides::new();
    let mut read = BTreeSet::new();
    for token in picture.channels.iter().flat_map(|channel| &channel.tokens).filter(|t| t.count > 0)
    {
        let message = &picture.view.messages[token.message_index];
        let broadcast = (message.from, message.sent_step, &message.kind);
        if !picture.is_drawn_in_full(message) || picture.viewport.brief && read.contains(&broadcast)
        {
            continue;
        }
        let lines = lines(language, &picture.viewport, message);
        let fits = |side: &LabelSide| {
            let cover = label_bounds(&lines, message, *side);
            samples.iter().zip(&taken).all(|(positions, taken)| {
                let cover = cover.translated_by(positions[token.message_index]);
                frame.contains(&cover)
                    && !still.iter().chain(taken).any(|other| other.intersects(&cover))
            })
        };
        let order = before.get(&message.id).into_iter().chain(&LABEL_SIDES);
        if let Some(&side) = order.into_iter().find(|side| fits(side)) {
            for (positions, taken) in samples.iter().zip(&mut taken) {
                taken.push(
                    label_bounds(&lines, message, side)
                        .translated_by(positions[token.message_index]),
                );
            }
            read.insert(broadcast);
            sides.insert(message.id.clone(), side);
        }
    }
    sides
}

fn discs(picture: &StageLayout, positions: &[Point]) -> Vec<Rect> {
    let radius = picture.radius - 1.0;
    positions.iter().map(|&at| Rect::from_centre(at, radius, radius)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn similar_kinds_get_distinct_glyphs() {
        let kind = |kind: &str| (kind.to_owned(), kind.to_owned());
        for (kinds, signs) in [
            (["prepare", "promise", "accept", "accepted", "here"], ["pe", "po", "at", "ae", "h"]),
            (
                ["request", "pre-prepare", "prepare", "commit", "reply"],
                ["rq", "pp", "p", "c", "rp"],
            ),
        ] {
            let kinds = kinds.map(kind).to_vec();
            let view = RunView { kinds: kinds.clone(), ..RunView::default() };
            let sign = |(kind, title): &(String, String)| {
                let kind = kind.clone();
                let title = title.clone();
                abbreviate_message_kind(
                    &view,
                    &MessageView { kind, title, ..MessageView::default() },
                )
            };
            assert_eq!(kinds.iter().map(sign).collect::<Vec<_>>(), signs);
        }
    }
}
