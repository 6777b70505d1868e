//! A chart of each process's clock over virtual time, above a chart of their skew and its bound.

use super::polyline;
use crate::scene::element::{SvgElement, group_element, shape_element, text_element, value_class};
use crate::scene::geometry::{Point, Size};
use crate::scene::shape::Primitive;
use crate::scene::text::bold_width;
use bivalent_wire::compact::CompactSort;
use bivalent_wire::words::Language;
use bivalent_wire::{ProcessView, Series, TimeSeriesView, say};

/// The margins for the scale on the left and for the names on the right, in pixels.
const LEFT: f64 = 46.0;
const RIGHT: f64 = 34.0;

/// The height of a line of text.
const LINE: f64 = 14.0;

/// The share of the height that the clocks take.
const UPPER_SHARE: f64 = 0.64;

/// The area of one chart, and the microseconds that its edges stand for.
struct Plot {
    top: f64,
    bottom: f64,
    right: f64,
    end: f64,
    low: f64,
    high: f64,
}

impl Plot {
    fn x(&self, time: f64) -> f64 {
        LEFT + time / self.end * (self.right - LEFT)
    }

    fn y(&self, value: f64) -> f64 {
        self.bottom - (value - self.low) / (self.high - self.low) * (self.bottom - self.top)
    }

    fn line(&self, class: &str, points: impl IntoIterator<Item = (f64, f64)>) -> SvgElement {
        polyline(class, points.into_iter().map(|(time, it)| Point::new(self.x(time), self.y(it))))
    }

    /// Draws the title and the horizontal rules, with their values in milliseconds.
    fn scale(&self, title: String) -> Vec<SvgElement> {
        let mut parts = vec![text("", (2.0, self.top - LINE), title)];
        for value in ticks(self.low, self.high, (self.bottom - self.top) / 36.0) {
            let millis = (value as i64 / 1000).to_string();
            parts.push(self.line("ground", [(0.0, value), (self.end, value)]));
            parts.push(text("end", (LEFT - 6.0, self.y(value) + 4.0), millis));
        }
        parts
    }
}

fn text(class: &str, (x, y): (f64, f64), content: String) -> SvgElement {
    text_element(class, Point::new(x, y), content)
}

fn dot(class: &str, (x, y): (f64, f64), radius: f64) -> SvgElement {
    shape_element(&Primitive::Circle(Point::new(x, y), radius), class)
}

/// Returns about `count` round numbers of whole milliseconds between `low` and `high`.
fn ticks(low: f64, high: f64, count: f64) -> impl Iterator<Item = f64> {
    let mut gaps =
        (3..19).flat_map(|power| [1.0, 2.0, 5.0].map(|it| it * 10_u64.pow(power) as f64));
    let gap = gaps.find(|gap| (high - low) / gap <= count.max(2.0)).unwrap_or(high - low);
    ((low / gap).ceil() as i64..=(high / gap).floor() as i64).map(move |nth| nth as f64 * gap)
}

fn points(series: &Series) -> impl DoubleEndedIterator<Item = (f64, f64)> {
    series.points.iter().map(|(time, value)| (*time as f64, *value as f64))
}

/// Returns a series' latest point, and the point at time `end` to which drift alone would take it.
fn projection(series: &Series, end: f64) -> [(f64, f64); 2] {
    let (time, value) = points(series).next_back().unwrap_or_default();
    [(time, value), (end, value + (end - time) * f64::from(series.drift) / 1e6)]
}

/// Draws a clock, and dots the course that it would take if no message arrived.
fn clock(plot: &Plot, series: &Series) -> SvgElement {
    let [(time, value), ahead] = projection(series, plot.end);
    group_element("series").with_class(&value_class(series.process)).with_children([
        plot.line("ahead", [(time, value), ahead]),
        plot.line("", points(series)),
        dot("", (plot.x(time), plot.y(value)), 3.5),
    ])
}

/// Names the clocks at their right ends. Without room for all, it names the outermost.
fn names(plot: &Plot, all: &[Series], processes: &[ProcessView]) -> Vec<SvgElement> {
    let mut ends: Vec<(i64, u32)> =
        all.iter().map(|it| (plot.y(projection(it, plot.end)[1].1) as i64, it.process)).collect();
    ends.compact_sort();
    if ends.len() as f64 * LINE > plot.bottom - plot.top {
        ends.drain(1..ends.len().saturating_sub(1).max(1));
    }

    let mut parts = Vec::new();
    let mut above = plot.top - LINE;
    for (nth, (y, process)) in ends.iter().enumerate() {
        let lowest = plot.bottom - LINE * (ends.len() - 1 - nth) as f64;
        above = (*y as f64).max(above + LINE).min(lowest);
        let name = processes.get(*process as usize).map(|it| it.name.clone());
        parts.push(dot(&value_class(*process), (plot.right + 6.0, above), 3.0));
        parts.push(text("name", (plot.right + 11.0, above + 4.0), name.unwrap_or_default()));
    }
    parts
}

/// Draws a bracket around the clocks that are running, with their skew.
fn bracket(plot: &Plot, all: &[Series], now: f64, language: Language) -> Vec<SvgElement> {
    let running = || all.iter().filter(|it| !it.is_down).filter_map(|it| Some(it.points.last()?.1));
    let Some((low, high)) = running().min().zip(running().max()) else { return Vec::new() };

    let (x, top, bottom) = (plot.x(now) + 8.0, plot.y(high as f64), plot.y(low as f64));
    let corners = [(x, top), (x + 5.0, top), (x + 5.0, bottom), (x, bottom)];
    let middle = f64::midpoint(top, bottom);
    vec![
        polyline("skew", corners.map(|(x, y)| Point::new(x, y))),
        text("skew", (x + 10.0, middle - 3.0), say!(language, "Skew", "偏差")),
        text("skew", (x + 10.0, middle + 11.0), format_millis(high.abs_diff(low), language)),
    ]
}

/// Draws both charts up to the virtual time `now`, in microseconds.
pub fn draw_skew(
    curve: &TimeSeriesView,
    processes: &[ProcessView],
    now: u64,
    Size { width, height }: Size,
    language: Language,
) -> SvgElement {
    let TimeSeriesView { title, points: skews, bound, since, series, .. } = curve;
    let (now, since, bound) = (now as f64, *since as f64, *bound as f64);
    let widest = processes.iter().map(|it| bold_width(&it.name, 12.0)).fold(0.0, f64::max);
    let right = width - RIGHT.max(widest + 14.0).min(width / 3.0);
    // Leave room for the bound's line, which starts at `since`, and for the bracket after `now`.
    let end = (now * (right - LEFT) / (right - LEFT - 76.0)).max(since * 1.25).max(1000.0);
    let values =
        || series.iter().flat_map(|it| points(it).chain(projection(it, end))).map(|it| it.1);
    let (low, high) = (values().fold(-1000.0, f64::min), values().fold(1000.0, f64::max));
    let split = height * UPPER_SHARE;
    let upper = Plot { top: 2.0 * LINE, bottom: split - LINE, right, end, low, high };
    let skews = || skews.iter().map(|(time, value)| (*time as f64, *value as f64));
    let high = skews().map(|it| it.1).fold(bound.max(1000.0), f64::max);
    let lower =
        Plot { top: split + 2.0 * LINE, bottom: height - 1.5 * LINE, low: 0.0, high, ..upper };
    let time = |time: f64| {
        let label = match time % 1e6 == 0.0 && end > 3e6 {
            true => (time as u64 / 1_000_000).to_string() + &say!(language, " s", " 秒"),
            false => format_millis(time as u64, language),
        };
        text("middle", (lower.x(time), height - 4.0), label)
    };

    let mut parts =
        upper.scale(say!(language, "Clock minus real time, in ms", "时钟减去真实时间（毫秒）"));
    parts.extend(series.iter().map(|it| clock(&upper, it)));
    parts.extend(names(&upper, series, processes));
    parts.extend(bracket(&upper, series, now, language));

    parts.extend(lower.scale(say!(language, "{title}, in ms", "{title}（毫秒）")));
    parts.push(lower.line("bound", [(since, bound), (end, bound)]));
    parts.push(text("skew end", (right, lower.y(bound) - 5.0), say!(language, "Bound", "上界")));
    parts.push(lower.line("line", skews().chain(skews().next_back())));
    parts.extend(ticks(0.0, end, (right - LEFT) / 80.0).map(time));
    group_element("plot").with_attribute("font-size", 12).with_children(parts)
}

/// Formats a time in microseconds as whole milliseconds, rounded up.
pub fn format_millis(time: u64, language: Language) -> String {
    let time = time.div_ceil(1000);
    say!(language, "{time} ms", "{time} 毫秒")
}
