//! The measurements of a large overlay: a histogram of hop counts, and series over time.

use super::polyline;
use crate::scene::element::{SvgElement, group_element, rect_element, text_element};
use crate::scene::geometry::{Point, Rect, Size};
use crate::scene::path::round_to_tenths;
use crate::scene::wrap::wrap_text;
use bivalent_wire::overlays::overlay::{IntervalStatsView, OverlayView};
use bivalent_wire::words::{Language, Phrase, group_digits};
use bivalent_wire::{phrase, say};

pub const HOPS_TITLE: Phrase = phrase!("Hops to the key's node", "到键所在节点的跳数");

/// The room below the bars for their numbers, and above them for their shares.
const BAR_MARGIN: f64 = 18.0;

/// The heights of a line of text, of a histogram and of a series in a figure.
const LINE: f64 = 20.0;
const HISTOGRAM_HEIGHT: f64 = 170.0;
const SERIES_HEIGHT: f64 = 70.0;

/// The room for the scale of a series in a figure.
const SCALE_WIDTH: f64 = 44.0;

/// A quantity that is measured in each interval of virtual time.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum IntervalSeries {
    Failed,
    Bytes,
    Live,
}

impl IntervalSeries {
    pub fn title(self) -> Phrase {
        match self {
            Self::Failed => phrase!("Share of lookups that failed", "失败的查找所占比例"),
            Self::Bytes => phrase!("Bytes sent by all nodes", "所有节点发送的字节数"),
            Self::Live => phrase!("Live nodes", "存活节点数"),
        }
    }

    fn value(self, sample: &IntervalStatsView) -> f64 {
        match self {
            Self::Failed => sample.failed as f64 / sample.lookups.max(1) as f64,
            Self::Bytes => sample.bytes as f64,
            Self::Live => f64::from(sample.live),
        }
    }

    fn maximum(self, samples: &[IntervalStatsView]) -> f64 {
        samples.iter().map(|sample| self.value(sample)).fold(0.0, f64::max)
    }
}

/// Draws the share of lookups for each number of hops. The shares that a paper has `published`, in
/// ten thousandths, are marks on the bars.
pub fn draw_histogram(counts: &[u64], published: &[u64], size: Size) -> SvgElement {
    let all = counts.iter().sum::<u64>().max(1) as f64;
    let columns = counts.len().max(published.len()).max(1);
    let share = |nth: usize| counts.get(nth).map_or(0.0, |count| *count as f64 / all);
    let theirs = |nth: usize| published.get(nth).map(|part| *part as f64 / 10_000.0);
    let shares = (0..columns).map(|nth| share(nth).max(theirs(nth).unwrap_or(0.0)));
    let most = shares.fold(0.01, f64::max);

    let step = size.width / columns.max(7) as f64;
    let ground = size.height - BAR_MARGIN;
    let y = |part: f64| ground - part / most * (ground - BAR_MARGIN);
    let mut parts = Vec::new();
    for nth in 0..columns {
        let x = |part: f64| (nth as f64 + part) * step;
        let top = y(share(nth));
        let bar = Rect::from_edges(x(0.15), top, x(0.85), ground);
        parts.push(rect_element("bar", bar, 0.0));
        parts.push(text_element("middle", Point::new(x(0.5), size.height - 5.0), nth.to_string()));
        if share(nth) > 0.0 {
            let at = Point::new(x(0.5), top - 4.0);
            parts.push(text_element("middle share", at, percent(share(nth))));
        }
        if let Some(part) = theirs(nth) {
            parts.push(polyline("published", [0.05, 0.95].map(|it| Point::new(x(it), y(part)))));
        }
    }

    // The font is small enough for four characters to fit above a bar.
    let font_size = round_to_tenths((step / 3.0).min(12.0));
    let bars = group_element("").with_attribute("font-size", font_size).with_children(parts);
    group_element("plot").with_children([bars])
}

/// Formats a fraction as a short percentage. Values from 99.5% up keep one decimal unless they are
/// exactly 100%.
fn percent(part: f64) -> String {
    let hundred = part * 100.0;
    let whole = (10.0..99.5).contains(&hundred) || hundred == 0.0 || hundred == 100.0;
    if whole { format!("{hundred:.0}%") } else { format!("{hundred:.1}%") }
}

/// Draws one value per sample, on a scale from 0 to the greatest.
pub fn draw_series(
    samples: &[IntervalStatsView],
    series: IntervalSeries,
    size: Size,
) -> SvgElement {
    let most = series.maximum(samples).max(f64::MIN_POSITIVE);
    let (step, ground) = (size.width / samples.len().max(2) as f64, size.height - 2.0);
    let point = |(nth, sample): (usize, &IntervalStatsView)| {
        Point::new((nth as f64 + 0.5) * step, ground - series.value(sample) / most * (ground - 6.0))
    };
    group_element("plot").with_children([
        polyline("ground", [0.0, size.width].map(|x| Point::new(x, ground))),
        polyline("line", samples.iter().enumerate().map(point)),
    ])
}

/// Lines of text and plots, each below the last.
struct Column {
    parts: Vec<SvgElement>,
    size: Size,
}

impl Column {
    fn write(&mut self, class: &str, text: &str) {
        for line in wrap_text(text, 15.0, self.size.width) {
            self.size.height += LINE;
            self.parts.push(text_element(class, Point::new(0.0, self.size.height - 4.0), line));
        }
    }

    fn add(&mut self, plot: SvgElement, left: f64, height: f64) {
        let corner = Point::new(left, self.size.height);
        self.parts.push(group_element("").with_children([plot]).translated_to(corner));
        self.size.height += height;
    }

    /// Adds a series with its title, and with its greatest value as `top`.
    fn add_series(&mut self, samples: &[IntervalStatsView], series: IntervalSeries, top: String) {
        let size = Size::new(self.size.width - SCALE_WIDTH, SERIES_HEIGHT);
        let top = (series.maximum(samples) > 0.0).then_some((top, 10.0));
        for (text, y) in top.into_iter().chain([("0".to_owned(), SERIES_HEIGHT)]) {
            let at = Point::new(SCALE_WIDTH - 6.0, self.size.height + y);
            self.parts.push(text_element("end", at, text));
        }
        self.add(draw_series(samples, series, size), SCALE_WIDTH, SERIES_HEIGHT + 6.0);
    }
}

/// Draws what the lookups have come to: their course under churn, and otherwise their hops. Returns
/// the picture and its height.
pub fn draw_measurements(view: &OverlayView, width: f64, language: Language) -> (SvgElement, f64) {
    let mut column = Column { parts: Vec::new(), size: Size::new(width, 0.0) };
    column.write("fact", &describe_nodes(view, language));

    let measured = &view.measured;
    let [all, right, wrong, failed] =
        [measured.lookups, measured.right, measured.wrong, measured.failed].map(group_digits);
    let text = say!(
        language,
        "{right} of {all} lookups reach the key's node.",
        "{all} 次查找中，{right} 次到达键所在的节点。"
    );
    column.write("fact", &text);
    if measured.wrong > 0 {
        let text = say!(
            language,
            "Lookups that end at a wrong node: {wrong}.",
            "{wrong} 次查找到达了错误的节点。"
        );
        column.write("fact wrong", &text);
    }
    if measured.failed > 0 {
        let text =
            say!(language, "Lookups that never arrive: {failed}.", "{failed} 次查找没有送达。");
        column.write("fact wrong", &text);
    }
    column.size.height += 8.0;

    if view.has_churn() {
        let samples = &view.samples;
        let (live, failed) = (IntervalSeries::Live, IntervalSeries::Failed);
        column.write("", live.title().say(language));
        column.add_series(samples, live, group_digits(live.maximum(samples) as u64));
        column.write("", failed.title().say(language));
        column.add_series(samples, failed, percent(failed.maximum(samples)));

        let seconds = samples.last().map_or(0, |last| last.until / 1_000_000);
        column.size.height += 10.0;
        let end = say!(language, "{seconds} s", "{seconds} 秒");
        column.parts.push(text_element("end", Point::new(width, column.size.height), end));
    } else {
        let published = measured.published.as_ref();
        let size = Size::new(width, HISTOGRAM_HEIGHT);
        let theirs = published.map_or(&[][..], |it| &it.values);
        column.write("", HOPS_TITLE.say(language));
        column.add(draw_histogram(&measured.hops, theirs, size), 0.0, size.height);
        published.into_iter().for_each(|it| column.write("skew", &it.source));
    }
    let plot = group_element("plot").with_attribute("font-size", 12).with_children(column.parts);
    (plot, column.size.height)
}

fn describe_nodes(view: &OverlayView, language: Language) -> String {
    let [all, down, droppers] =
        [view.nodes.into(), view.silent(), view.droppers.len() as u64].map(group_digits);
    if view.has_churn() {
        say!(language, "Nodes keep joining and leaving.", "节点不断加入和离开。")
    } else if !view.droppers.is_empty() {
        say!(
            language,
            "Nodes that drop messages: {droppers} of {all}.",
            "{all} 个节点中，{droppers} 个丢弃消息。"
        )
    } else if view.silent() > 1 && view.adjacent() == view.silent() {
        say!(
            language,
            "{down} adjacent nodes of {all} are down.",
            "{all} 个节点中，{down} 个相邻节点失效。"
        )
    } else if view.silent() > 0 {
        say!(language, "Nodes that are down: {down} of {all}.", "{all} 个节点中，{down} 个失效。")
    } else {
        say!(language, "All {all} nodes are up.", "{all} 个节点全部在线。")
    }
}
