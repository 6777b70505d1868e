//! A chart of each process's clock over virtual time, above a chart of their skew and its bound.

use crate::components::fitted::max_zoom;
use crate::components::format_tenths;
use crate::context::use_page_context;
use crate::platform::viewport::use_element_size;
use bivalent_draw::{Size, value_class};
use bivalent_wire::compact::CompactSort;
use bivalent_wire::words::Language;
use bivalent_wire::{Series, TimeSeriesView, say};
use yew::prelude::*;

/// The margins for the scale on the left and for the names on the right, in pixels.
const LEFT: f64 = 46.0;
const RIGHT: f64 = 34.0;

/// The height of a line of text.
const LINE: f64 = 14.0;

/// The share of the height that the clocks take.
const UPPER_SHARE: f64 = 0.64;

/// The size from which the simple screen magnifies the charts.
const AMPLE_SIZE: Size = Size::new(560.0, 340.0);

#[derive(PartialEq, Properties)]
pub struct TimeSeriesChartProps {
    pub curve: TimeSeriesView,
    /// The current virtual time, in microseconds.
    pub now: u64,
}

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

    fn line(&self, class: &str, points: impl IntoIterator<Item = (f64, f64)>) -> Html {
        let point = |(nth, (time, value))| {
            let letter = if nth == 0 { 'M' } else { 'L' };
            format!("{letter}{} {}", format_tenths(self.x(time)), format_tenths(self.y(value)))
        };
        let path: String = points.into_iter().enumerate().map(point).collect();
        html! { <path class={class.to_owned()} d={path} /> }
    }

    /// Draws the title and the horizontal rules, with their values in milliseconds.
    fn scale(&self, title: String) -> Html {
        let rule = |value: f64| {
            html! { <>
                { self.line("ground", [(0.0, value), (self.end, value)]) }
                { text("end", (LEFT - 6.0, self.y(value) + 4.0), (value as i64 / 1000).to_string()) }
            </> }
        };
        let rules = ticks(self.low, self.high, (self.bottom - self.top) / 36.0).map(rule);
        html! { <>{ text("", (2.0, self.top - LINE), title) }{ for rules }</> }
    }
}

fn text(class: &str, (x, y): (f64, f64), content: String) -> Html {
    html! { <text class={class.to_owned()} x={format_tenths(x)} y={format_tenths(y)}>{ content }</text> }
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

/// Draws each clock, and a bracket for the skew.
fn clocks(plot: &Plot, all: &[Series], now: f64, language: Language) -> Html {
    let class = |it: &Series| format!("series {}", value_class(it.process));
    let line = |it: &Series| {
        let [(time, value), ahead] = projection(it, plot.end);
        html! { <g class={class(it)}>
            { plot.line("ahead", [(time, value), ahead]) }
            { plot.line("", points(it)) }
            <circle cx={format_tenths(plot.x(time))} cy={format_tenths(plot.y(value))} r="3.5" />
        </g> }
    };
    let mut ends: Vec<(i64, u32)> =
        all.iter().map(|it| (plot.y(projection(it, plot.end)[1].1) as i64, it.process)).collect();
    ends.compact_sort();
    if ends.len() as f64 * LINE > plot.bottom - plot.top {
        ends.drain(1..ends.len().saturating_sub(1).max(1));
    }
    let mut above = plot.top - LINE;
    let name = |(nth, (y, process)): (usize, &(i64, u32))| {
        let lowest = plot.bottom - LINE * (ends.len() - 1 - nth) as f64;
        above = (*y as f64).max(above + LINE).min(lowest);
        let class = format!("name {}", value_class(*process));
        html! { <>
            <circle {class} cx={format_tenths(plot.right + 6.0)} cy={format_tenths(above)} r="3" />
            { text("name", (plot.right + 11.0, above + 4.0), format!("p{process}")) }
        </> }
    };
    let names: Html = ends.iter().enumerate().map(name).collect();
    let running = || all.iter().filter(|it| !it.is_down).filter_map(|it| Some(it.points.last()?.1));
    let bracket = running().min().zip(running().max()).map(|(low, high)| {
        let (x, top, bottom) = (plot.x(now) + 8.0, plot.y(high as f64), plot.y(low as f64));
        let path =
            format!("M{} {}h5V{}h-5", format_tenths(x), format_tenths(top), format_tenths(bottom));
        let middle = (top + bottom) / 2.0;
        html! { <>
            <path class="skew" d={path} />
            { text("skew", (x + 10.0, middle - 3.0), say!(language, "Skew", "偏差")) }
            { text("skew", (x + 10.0, middle + 11.0), millis(high.abs_diff(low), language)) }
        </> }
    });
    html! { <>{ for all.iter().map(line) }{ names }{ bracket }</> }
}

fn charts(
    curve: &TimeSeriesView,
    now: u64,
    Size { width, height }: Size,
    language: Language,
) -> Html {
    let TimeSeriesView { title, points: skews, bound, since, series, .. } = curve;
    let (now, since, bound) = (now as f64, *since as f64, *bound as f64);
    let right = width - RIGHT;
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
            false => millis(time as u64, language),
        };
        text("middle", (lower.x(time), height - 4.0), label)
    };
    html! { <>
        { upper.scale(say!(language, "Clock minus real time, in ms", "时钟减去真实时间（毫秒）")) }
        { clocks(&upper, series, now, language) }
        { lower.scale(say!(language, "{title}, in ms", "{title}（毫秒）")) }
        { lower.line("bound", [(since, bound), (end, bound)]) }
        { text("skew end", (right, lower.y(bound) - 5.0), say!(language, "Bound", "上界")) }
        { lower.line("line", skews().chain(skews().next_back())) }
        { for ticks(0.0, end, (right - LEFT) / 80.0).map(time) }
    </> }
}

#[component]
pub fn TimeSeriesChart(props: &TimeSeriesChartProps) -> Html {
    let page = use_page_context();
    let (language, state) = (page.language, page.session.state());
    let room = use_node_ref();
    let shown = use_element_size(&room);
    let max_zoom = if state.is_simple() { max_zoom(&state, shown) } else { 1.0 };
    let Size { width, height } =
        shown.scaled_by(1.0 / AMPLE_SIZE.zoom_into(shown).clamp(1.0, max_zoom));
    let size = Size::new(width.max(240.0), height.max(200.0));
    let TimeSeriesView { title, points, bound, promised, .. } = &props.curve;
    let last = millis(points.last().map_or(0, |(_, value)| *value), language);
    let bound = millis(*bound, language);
    let caption = say!(
        language,
        "Dotted: each clock if no message arrived. Dashed: the bound, {bound}.",
        "点线：不再收到消息时各时钟的走向。虚线：上界 {bound}。"
    );
    let label = say!(language, "{title}: {last}", "{title}：{last}");
    html! {
        <figure class={classes!("curve", state.is_simple().then_some("fitted"))}>
            <div ref={room}>
                <svg viewBox={format!("0 0 {} {}", size.width as u32, size.height as u32)} role="img" aria-label={label}>
                    { charts(&props.curve, props.now, size, language) }
                </svg>
            </div>
            if !state.is_simple() { <figcaption title={promised.clone()}>{ caption }</figcaption> }
        </figure>
    }
}

fn millis(time: u64, language: Language) -> String {
    let time = time.div_ceil(1000);
    say!(language, "{time} ms", "{time} 毫秒")
}
