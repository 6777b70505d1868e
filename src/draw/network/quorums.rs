//! Draws two Byzantine quorums that overlap as little as possible, and the sizes that follow.
//!
//! This is the worst case for n and f, and not a state of the run, so the replicas have no names.

use crate::scene::element::{
    SvgElement, badge_with_text, circle_element, group_element, rect_element, shape_element,
    text_element, value_class,
};
use crate::scene::geometry::{Point, Rect, Size};
use crate::scene::shape::jagged_outline;
use crate::scene::text::{bold_width, text_width};
use crate::scene::wrap::wrap_text;
use bivalent_wire::words::Language;
use bivalent_wire::{QuorumSystem, say};
use std::ops::Range;

/// The numbers that give the two requests their colours and shapes, and their names.
const VALUES: [(u32, &str); 2] = [(1, "X"), (2, "Y")];
const SMALL_FONT: f64 = 12.5;
const FONT: f64 = 14.0;
/// The space around a replica, inside the outline of its quorum.
const PADDING: f64 = 12.0;
/// The vertical distance between the two outlines, which keeps both visible.
const OFFSET: f64 = 5.0;

/// A drawing with its width and height.
pub struct QuorumPicture {
    pub element: SvgElement,
    pub size: Size,
}

/// Returns the positions of the Byzantine replicas in the row. As many as possible are in both quorums.
fn byzantine_positions(system: QuorumSystem) -> Range<u32> {
    let end = system.replicas() - system.faults().min(system.quorum() / 2);
    end - system.faults()..end
}

/// The positions of a row of replicas.
struct Row {
    system: QuorumSystem,
    left: f64,
    pitch: f64,
    radius: f64,
}

impl Row {
    fn new(system: QuorumSystem, width: f64, max_radius: f64) -> Self {
        let n = f64::from(system.replicas());
        let pitch = ((width - 4.0) / n).min(max_radius * 3.8);
        let radius = max_radius.min(pitch * 0.38);
        Self { system, left: (width - n * pitch) / 2.0, pitch, radius }
    }

    /// Returns the x of the boundary before the replica at this position.
    fn edge(&self, position: u32) -> f64 {
        self.left + f64::from(position) * self.pitch
    }

    fn height(&self) -> f64 {
        2.0 * (self.radius + PADDING) + OFFSET
    }

    fn draw(&self, top: f64) -> SvgElement {
        let system = self.system;
        let corner = (self.radius + PADDING).min(self.pitch * 0.55);
        let outline = |(first, down, value): (u32, f64, u32)| {
            let min = Point::new(self.edge(first), top + down);
            let max =
                Point::new(self.edge(first + system.quorum()), top + down + self.height() - OFFSET);
            rect_element("quorum-set", Rect { min, max }, corner)
                .with_class(&value_class(value))
                .with_class_if(first > 0 && system.is_safe(), "unreached")
        };
        let replica = |position: u32| {
            let body = match byzantine_positions(system).contains(&position) {
                true => shape_element(&jagged_outline(Point::ZERO, self.radius * 1.17), "body"),
                false => circle_element("body", self.radius),
            };
            let at = Point::new(self.edge(position) + self.pitch / 2.0, top + self.height() / 2.0);
            group_element("replica").translated_to(at).with_children([body])
        };
        let quorums = [(0, 0.0, VALUES[0].0), (system.faults(), OFFSET, VALUES[1].0)].map(outline);
        group_element("").with_children(quorums).with_children((0..system.replicas()).map(replica))
    }

    /// Names the two quorums above their outer ends.
    fn titles(&self, width: f64, language: Language) -> Vec<SvgElement> {
        let titles = [
            say!(language, "A quorum for X", "X 的法定人数"),
            say!(language, "A quorum for Y", "Y 的法定人数"),
        ];
        let needed = 2.0 * (bold_width(&titles[0], 13.0) + 34.0);
        let inset = self.left.min((width - needed) / 2.0).max(0.0);
        let sides = [(inset, 1.0, ""), (width - inset, -1.0, "at-end")];

        let mut parts = Vec::new();
        for (nth, (value, name)) in VALUES.into_iter().enumerate() {
            let (x, direction, class) = sides[nth];
            let badge = Point::new(x + direction * 12.0, 12.0);
            let baseline = Point::new(x + direction * 28.0, 16.5);
            parts.push(badge_with_text(value, name, badge, 9.0, false));
            parts.push(text_element("quorum-title", baseline, &titles[nth]).with_class(class));
        }
        parts
    }

    /// Says below the shared replicas what the correct and the Byzantine ones do.
    fn roles(&self, top: f64, width: f64, language: Language) -> Vec<SvgElement> {
        let (first, end) = (self.system.faults(), self.system.quorum());
        let middle = first + self.system.shared().saturating_sub(self.system.faults());
        let label = |(from, to): (u32, u32), title: String, text: String| {
            let half = text_width(&text, SMALL_FONT).max(bold_width(&title, SMALL_FONT)) / 2.0;
            let centre = (self.edge(from) + self.edge(to)) / 2.0;
            let x = match self.system.is_safe() {
                true if from == first => centre.min(self.edge(middle) - half - 5.0),
                true => centre.max(self.edge(middle) + half + 5.0),
                false => centre,
            };
            let x = x.max(half).min(width - half);
            [
                text_element("quorum-role stressed", Point::new(x, top + 18.0), title),
                text_element("quorum-role", Point::new(x, top + 35.0), text),
            ]
        };
        let correct = self.system.is_safe().then(|| {
            let text = say!(language, "never backs both", "只支持一方");
            label((first, middle), say!(language, "Correct", "正确"), text)
        });
        let text = say!(language, "backs both", "两方都支持");
        let byzantine = label((middle, end), say!(language, "Byzantine", "拜占庭"), text);
        correct.into_iter().flatten().chain(byzantine).collect()
    }
}

/// Returns the three sizes as (meaning, formula, value).
fn sizes(system: QuorumSystem, language: Language) -> [(String, &'static str, String); 3] {
    let quorum = say!(language, "A quorum, as f may stay silent", "法定人数（f 个可能沉默）");
    let shared = say!(language, "Shared by any two quorums", "任意两个法定人数的交集");
    let correct =
        say!(language, "Shared and correct, as f may lie", "交集中的正确副本（f 个可能撒谎）");
    [
        (quorum, "n − f =", system.quorum().to_string()),
        (shared, "n − 2f =", system.shared().to_string()),
        (correct, "n − 3f =", shared_and_correct(system)),
    ]
}

/// Formats n - 3f, which may be negative.
pub fn shared_and_correct(system: QuorumSystem) -> String {
    let sign = if system.shared() < system.faults() { "−" } else { "" };
    format!("{sign}{}", system.shared().abs_diff(system.faults()))
}

/// Says whether two conflicting requests can both get a quorum.
pub fn quorum_conclusion(system: QuorumSystem, language: Language) -> String {
    match system.is_safe() {
        true => say!(
            language,
            "A correct replica is shared, so X and Y cannot both get a quorum.",
            "交集中有正确的副本，所以 X 和 Y 不可能都达到法定人数。"
        ),
        false => say!(
            language,
            "Only Byzantine replicas are shared, so X and Y can both get a quorum.",
            "交集中只有拜占庭副本，所以 X 和 Y 可能都达到法定人数。"
        ),
    }
}

/// Draws only the replicas and the two quorums, in a small size.
pub fn draw_quorum_sets(system: QuorumSystem, max_width: f64) -> QuorumPicture {
    let width = max_width.min(56.0 * f64::from(system.replicas()));
    let row = Row::new(system, width, 16.0);
    let size = Size::new(width, row.height() + 2.0);
    QuorumPicture { element: row.draw(1.0).aria_hidden(), size }
}

/// Draws the two quorums with their labels, the three sizes and the conclusion.
pub fn draw_quorums(system: QuorumSystem, width: f64, language: Language) -> QuorumPicture {
    let row = Row::new(system, width, if width < 380.0 { 18.0 } else { 24.0 });
    let mut parts = row.titles(width, language);
    parts.push(row.draw(28.0));
    let mut y = 28.0 + row.height();
    parts.extend(row.roles(y, width, language));
    y += 40.0;
    let mut about = format!("n = {}, f = {}. ", system.replicas(), system.faults());
    let sizes = sizes(system, language);
    let widest = sizes.iter().map(|it| text_width(&it.0, FONT)).fold(0.0, f64::max);
    let size = (FONT * width / (widest + 92.0)).min(FONT).floor();
    let verdict = if system.is_safe() { "safe" } else { "unsafe" };
    for (nth, (meaning, formula, value)) in sizes.into_iter().enumerate() {
        y += 2.0 * size;
        about += &format!("{meaning}: {formula} {value}. ");
        let line = [
            text_element("quorum-meaning", Point::new(0.0, y), meaning),
            text_element("quorum-formula", Point::new(width - 1.7 * size, y), formula),
            text_element("quorum-size", Point::new(width, y), value)
                .with_class_if(nth == 2, verdict),
        ];
        parts.push(group_element("").with_attribute("font-size", size).with_children(line));
    }
    let conclusion = quorum_conclusion(system, language);
    y += 8.0;
    for line in wrap_text(&conclusion, SMALL_FONT, width) {
        y += 18.0;
        parts.push(text_element("quorum-conclusion", Point::new(0.0, y), line));
    }
    let element = group_element("")
        .with_attribute("role", "img")
        .with_attribute("aria-label", about + &conclusion)
        .with_children(parts);
    QuorumPicture { element, size: Size::new(width, y + 6.0) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shared_replicas_include_a_correct_one_only_above_3f() {
        for (n, f) in (3..=QuorumSystem::MAX_REPLICAS).flat_map(|n| (1..=4).map(move |f| (n, f))) {
            let system = QuorumSystem::new(n, f);
            let (n, byzantine) = (system.replicas(), byzantine_positions(system));
            let shared = f..system.quorum();
            let correct = shared.filter(|position| !byzantine.contains(position)).count() as u32;
            assert_eq!(correct, n.saturating_sub(3 * f), "n = {n}, f = {f}");
            assert!(byzantine.len() == f as usize && byzantine.end <= n);
        }
    }

    #[test]
    fn replicas_have_no_names() {
        fn text_of(element: &SvgElement) -> String {
            element.children.iter().fold(element.text.clone(), |text, child| text + &text_of(child))
        }
        let system = QuorumSystem::new(4, 1);
        assert_eq!(text_of(&draw_quorum_sets(system, 400.0).element), "");
        let text = text_of(&draw_quorums(system, 400.0, Language::English).element);
        assert!(text.contains("Byzantine") && !text.contains("p0"), "{text}");
    }
}
