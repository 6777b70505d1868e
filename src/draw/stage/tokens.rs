//! Draws messages in transit: a small disc each, labelled with its kind and content where they fit.

use super::Scene;
use super::crowd::{lone_point, lone_way};
use super::element::{
    Element, badge, circle, figure, group, lettered, mark_class, path, title, words,
};
use super::geometry::{Frame, Rect, line};
use super::links::covered;
use super::picture::{Lane, Picture, Token, text_width};
use super::spacing::HIT_RADIUS;
use super::thing::Thing;
use crate::shape::{Point, jagged};
use crate::words::{from_to, kind};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{MessageView, View};
use bivalent_wire::{phrase, say};
use std::collections::{BTreeMap, BTreeSet};

const MENU_HINT: Phrase = phrase!(
    "Enter opens the menu; the arrow keys go to the other messages; ? lists the keys.",
    "回车键打开菜单；方向键选择其他消息；? 键列出全部按键。"
);

/// The font size and line height of labels.
const SIZE: f64 = 11.5;
const LINE: f64 = 13.0;

/// The radius of a message in presentation mode.
const WHOLE: f64 = 11.0;

/// The maximum number of characters of a message's content that are drawn.
const CONTENT: usize = 16;

/// The side of its token on which a message's label is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Spot {
    Right,
    Left,
    Above,
    Below,
}

const SPOTS: [Spot; 4] = [Spot::Right, Spot::Left, Spot::Above, Spot::Below];

/// The side of each message's label, by message ID.
pub type Spots = BTreeMap<String, Spot>;

/// Draws the lines along which messages travel.
pub fn tracks(picture: &Picture) -> Vec<Element> {
    let track = |lane: &Lane| {
        let message = &picture.view.messages[lane.tokens.first()?.place];
        let key = format!("{}>{}", message.from, message.to);
        let is_whole = |token: &Token| picture.is_whole(&picture.view.messages[token.place]);
        if picture.is_crowded() || !lane.tokens.iter().any(is_whole) {
            return Some(lone_way(picture, lane).keyed(key));
        }
        let (from, to) = (lane.way.from, lane.way.to);
        let way = [path("track-line", line(from, to)), path("track-head", lane.way.head(9.0))];
        let is_seen = message.from != message.to;
        let track = group("track").unsaid().keyed(key);
        Some(track.holding(way.into_iter().filter(|_| is_seen)))
    };
    picture.lanes.iter().filter_map(track).collect()
}

/// Draws a message with its label. `entry` is true if it is in the keyboard's tab order.
pub fn token(
    scene: &Scene<'_>,
    token: &Token,
    at: Point,
    entry: bool,
    spot: Option<Spot>,
) -> Element {
    let (picture, language) = (scene.picture, scene.language);
    let view = &picture.view;
    let message = &view.messages[token.place];
    let said = said(language, view, message, token.count);
    let hint = MENU_HINT.say(language);
    let label = say!(language, "{said}. {hint}", "{said}。{hint}");
    let is_whole = picture.is_whole(message);
    let radius = if picture.frame.brief { WHOLE } else { picture.radius.max(8.0) };
    let jags = || figure(&jagged((0.0, 0.0), radius + 4.5), "jagged");
    let clasp = || path("clasp", "M-11 -15H-15V15H-11M11 -15H15V15H11");
    let count = || words("count", (13.0, -8.0), format!("×{}", token.count));
    let reach = circle("body-of", HIT_RADIUS)
        .with("role", "button")
        .with("aria-haspopup", "dialog")
        .with("aria-label", label)
        .with("tabindex", if entry { 0 } else { -1 });
    let around = group("around")
        .unsaid()
        .holding(message.forged.then(jags))
        .holding(if is_whole { face(view, message, radius) } else { small(picture, token) })
        .holding(message.held.then(clasp))
        .holding([words_of(&lines(language, &picture.frame, message), message, spot)])
        .holding((token.count > 1).then(count));
    envelope(scene, message, at).holding([title(said), reach, around])
}

/// Draws a message in the style of a batch, for drawings in which each message moves separately.
pub fn small_token(scene: &Scene<'_>, lane: &Lane, token: &Token, at: Point) -> Element {
    let message = &scene.picture.view.messages[token.place];
    envelope(scene, message, at).holding([lone_point(scene.picture, lane, token)])
}

/// Draws a message as a bare marker, without symbol or label.
fn small(picture: &Picture, token: &Token) -> Vec<Element> {
    let lane = picture.lanes.iter().find(|lane| lane.tokens.contains(token));
    lane.map(|lane| lone_point(picture, lane, token)).into_iter().collect()
}

fn envelope(scene: &Scene<'_>, message: &MessageView, at: Point) -> Element {
    group("token")
        .keyed(&message.id)
        .class_if(message.held, "held")
        .class_if(message.forged, "forged")
        .class_if(scene.marks.chosen == Some(Thing::Message(message.id.clone())), "chosen")
        .class(&message.mark.map(mark_class).unwrap_or_default())
        .with("data-message", &message.id)
        .at(at)
}

fn said(language: Language, view: &View, message: &MessageView, count: usize) -> String {
    let (from, to) = (view.name(message.from), view.name(message.to));
    let way = from_to(language, &from, &to);
    let title = kind(language, &message.title, message.forged);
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
fn face(view: &View, message: &MessageView, radius: f64) -> Vec<Element> {
    match message.mark {
        Some(value) if view.ledger.is_some() => {
            vec![lettered(value, &glyph(view, message), (0.0, 0.0), radius - 1.5, false)]
        }
        Some(value) => vec![badge(&view.values, value, (0.0, 0.0), radius - 1.5, false)],
        None => {
            let sign = words("glyph", (0.0, 0.0), glyph(view, message)).with("dy", "0.36em");
            vec![circle("face", radius - 1.0), sign]
        }
    }
}

/// Abbreviates a message's kind to its initials. If another kind has the same initials, uses the
/// first letter and the first letter that differs.
pub fn glyph(view: &View, message: &MessageView) -> String {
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
fn words_of(lines: &[String], message: &MessageView, spot: Option<Spot>) -> Element {
    let (class, x, y) = match spot.unwrap_or(Spot::Right) {
        Spot::Right => ("right", aside(message), middle(lines)),
        Spot::Left => ("left", -aside(message), middle(lines)),
        Spot::Above => ("above", 0.0, -17.0 - (lines.len() as f64 - 1.0) * LINE),
        Spot::Below => ("above", 0.0, 25.0),
    };
    let line = |(nth, line): (usize, &String)| {
        words(if nth == 0 { "kind" } else { "content" }, (x, y + nth as f64 * LINE), line)
    };
    let lines = lines.iter().enumerate().map(line);
    group("said").class(class).class_if(spot.is_none(), "on-demand").holding(lines)
}

/// Returns the distance from a token's centre to its label. A held message needs more, for its
/// brackets.
fn aside(message: &MessageView) -> f64 {
    if message.held { 20.0 } else { 15.0 }
}

fn middle(lines: &[String]) -> f64 {
    4.0 - (lines.len() as f64 - 1.0) * LINE / 2.0
}

fn lines(language: Language, frame: &Frame, message: &MessageView) -> Vec<String> {
    // Omit content that the badge already shows.
    let is_on_badge = message.mark.is_some_and(|value| value.to_string() == message.text);
    let letters = if is_on_badge || frame.brief { 0 } else { CONTENT };
    let mut content: String = message.text.chars().take(letters).collect();
    if letters > 0 && message.text.chars().nth(letters).is_some() {
        content.push('…');
    }
    let lines = [kind(language, &message.title, message.forged), content];
    lines.into_iter().filter(|line| !line.is_empty()).collect()
}

/// Returns the area of a message's label on one side, relative to the centre of its token.
fn cover(lines: &[String], message: &MessageView, spot: Spot) -> Rect {
    let wide = lines.iter().map(|line| text_width(line, SIZE)).fold(0.0, f64::max);
    let high = lines.len() as f64 * LINE;
    let (left, top) = match spot {
        Spot::Right => (aside(message) - 2.0, -high / 2.0),
        Spot::Left => (2.0 - aside(message) - wide, -high / 2.0),
        Spot::Above => (-wide / 2.0, -high - 13.0),
        Spot::Below => (-wide / 2.0, 14.0),
    };
    Rect { least: (left, top), most: (left + wide, top + high) }
}

/// Chooses for each label a side on which it overlaps nothing until the next event, keeping its
/// previous side if possible. In presentation mode, a broadcast is labelled only once.
pub fn spots(language: Language, picture: &Picture, before: &Spots) -> Spots {
    let samples = picture.samples();
    let still = covered(&picture.view, language, &picture.frame, &picture.points);
    let frame = Rect { least: (0.0, 0.0), most: (picture.frame.width, picture.frame.height) };
    let mut taken: Vec<Vec<Rect>> = samples.iter().map(|places| discs(picture, places)).collect();
    let (mut spots, mut read) = (Spots::new(), BTreeSet::new());
    for token in picture.lanes.iter().flat_map(|lane| &lane.tokens).filter(|t| t.count > 0) {
        let message = &picture.view.messages[token.place];
        let told = (message.from, message.sent_step, &message.kind);
        if !picture.is_whole(message) || picture.frame.brief && read.contains(&told) {
            continue;
        }
        let lines = lines(language, &picture.frame, message);
        let fits = |spot: &Spot| {
            let cover = cover(&lines, message, *spot);
            samples.iter().zip(&taken).all(|(places, taken)| {
                let cover = cover.moved(places[token.place]);
                frame.holds(&cover) && !still.iter().chain(taken).any(|other| other.meets(&cover))
            })
        };
        let order = before.get(&message.id).into_iter().chain(&SPOTS);
        if let Some(&spot) = order.into_iter().find(|spot| fits(spot)) {
            for (places, taken) in samples.iter().zip(&mut taken) {
                taken.push(cover(&lines, message, spot).moved(places[token.place]));
            }
            read.insert(told);
            spots.insert(message.id.clone(), spot);
        }
    }
    spots
}

fn discs(picture: &Picture, places: &[Point]) -> Vec<Rect> {
    let radius = picture.radius - 1.0;
    places.iter().map(|&at| Rect::around(at, radius, radius)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn kinds_that_begin_alike_have_different_signs() {
        let kind = |kind: &str| (kind.to_owned(), kind.to_owned());
        for (kinds, signs) in [
            (["prepare", "promise", "accept", "accepted", "here"], ["pe", "po", "at", "ae", "h"]),
            (
                ["request", "pre-prepare", "prepare", "commit", "reply"],
                ["rq", "pp", "p", "c", "rp"],
            ),
        ] {
            let kinds = kinds.map(kind).to_vec();
            let view = View { kinds: kinds.clone(), ..View::default() };
            let sign = |(kind, title): &(String, String)| {
                let (kind, title) = (kind.clone(), title.clone());
                glyph(&view, &MessageView { kind, title, ..MessageView::default() })
            };
            assert_eq!(kinds.iter().map(sign).collect::<Vec<_>>(), signs);
        }
    }
}
