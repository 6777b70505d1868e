//! The stage's scale bar (distance as latency), the latencies of a dragged process, and the legend
//! of link styles.

use super::Scene;
use super::element::{Element, group, path, words};
use super::geometry::{line, tenths};
use super::picture::{Moved, Picture};
use crate::shape::{Point, length};
use crate::words::time;
use bivalent_wire::ProcessView;
use bivalent_wire::words::Phrase;
use bivalent_wire::{phrase, say};

const LOSSY: Phrase = phrase!("loses messages", "会丢消息");
const SLOW: Phrase = phrase!("slow", "慢");
const CUT: Phrase = phrase!("cut", "已切断");

/// The durations that the scale bar may show, in milliseconds, and its minimum length in pixels.
const SPANS: [u64; 4] = [10, 20, 50, 100];
const LEAST: f64 = 32.0;

/// The distance of the scale bar from the edges.
const MARGIN: f64 = 14.0;

/// Draws a bar as long as the distance that a message travels in a round number of milliseconds.
pub fn scale(scene: &Scene<'_>) -> Option<Element> {
    let (picture, language) = (scene.picture, scene.language);
    let (span, length) = bar(picture).filter(|_| picture.frame.roomy)?;
    let (right, y) = (picture.frame.width - MARGIN, picture.frame.height - MARGIN);
    let left = right - length;
    let [from, to, top, y_] = [left, right, y - 4.0, y].map(tenths);
    let ruler = path("", format!("M{from} {top}v8M{from} {y_}H{to}M{to} {top}v8"));
    let span = say!(language, "{span} ms", "{span} 毫秒");
    Some(group("scale").unsaid().holding([ruler, words("", (left - 6.0, y + 4.0), span)]))
}

fn bar(picture: &Picture) -> Option<(u64, f64)> {
    let each = picture.view.per_unit;
    let length = |span: u64| picture.frame.span((span * 1000) as f64 / each as f64);
    let spans = SPANS.into_iter().filter(|_| each > 0).map(|span| (span, length(span)));
    spans.into_iter().find(|(_, length)| *length >= LEAST)
}

/// Draws a legend of the link styles that occur on the stage.
pub fn legend(scene: &Scene<'_>) -> Element {
    let (picture, view) = (scene.picture, &scene.picture.view);
    let qualities = || view.links.iter().map(|link| &link.quality).chain([&view.quality]);
    let signs = [
        (qualities().any(|quality| quality.loss > 0), "link lossy", LOSSY),
        (qualities().any(|quality| quality.slow > 0), "link slow", SLOW),
        (!view.cuts.is_empty(), "cut", CUT),
    ];
    let shown = signs.into_iter().filter(|(there, ..)| *there && picture.frame.roomy);
    let (x, bottom) = (picture.frame.width - MARGIN, picture.frame.height - MARGIN - 20.0);
    let sign = |(nth, (_, class, word)): (usize, (bool, &'static str, Phrase))| {
        let y = bottom - nth as f64 * 18.0;
        let line = if class == "cut" {
            format!("M{} {}v10", tenths(x - 11.0), tenths(y - 5.0))
        } else {
            format!("M{} {}h22", tenths(x - 22.0), tenths(y))
        };
        [path(class, line), words("", (x - 30.0, y + 4.0), word.say(scene.language))]
    };
    group("legend").unsaid().holding(shown.enumerate().flat_map(sign))
}

/// Draws the minimum latencies between the dragged process and the others.
pub fn latencies(scene: &Scene<'_>, moved: Moved) -> Option<Element> {
    let picture = scene.picture;
    let (id, x, y) = moved.filter(|_| picture.is_mesh())?;
    let from = picture.at(id)?;
    let one = |process: &ProcessView| {
        let to = picture.frame.of(process);
        let apart = length((f64::from(process.x - x), f64::from(process.y - y)));
        let latency = picture.view.base + (apart * picture.view.per_unit as f64) as u64;
        let middle: Point = (f64::midpoint(from.0, to.0), f64::midpoint(from.1, to.1));
        let latency = words("", middle, time(scene.language, latency)).with("dy", "0.36em");
        [path("", line(from, to)), latency]
    };
    let others = picture.view.processes.iter().filter(|process| process.id != id);
    Some(group("latencies").unsaid().holding(others.flat_map(one)))
}
