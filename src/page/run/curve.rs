//! A line chart of a measurement over virtual time, with its bound.

use crate::components::format_tenths;
use crate::context::use_page_context;
use bivalent_wire::TimeSeriesView;
use bivalent_wire::say;
use bivalent_wire::words::Language;
use yew::prelude::*;

/// The size of the chart, in SVG user units.
const WIDTH: f64 = 420.0;
const HEIGHT: f64 = 260.0;
/// The margins above the highest value and below the time axis.
const TOP_MARGIN: f64 = 14.0;
const BOTTOM_MARGIN: f64 = 16.0;

#[derive(PartialEq, Properties)]
pub struct TimeSeriesChartProps {
    pub curve: TimeSeriesView,
    /// The current virtual time, in microseconds.
    pub now: u64,
}

#[component]
pub fn TimeSeriesChart(props: &TimeSeriesChartProps) -> Html {
    let language = use_page_context().language;
    let TimeSeriesView { title, points, bound, since, promised } = &props.curve;
    // Leave room for the bound's line, which starts at `since`.
    let end = props.now.max(since + since / 4).max(1) as f64 * 1.02;
    let most = points.iter().map(|(_, value)| *value).chain([*bound]).max().unwrap_or(1).max(1);
    let x = |time: u64| time as f64 / end * WIDTH;
    let y = |value: u64| {
        HEIGHT - BOTTOM_MARGIN - value as f64 / most as f64 * (HEIGHT - BOTTOM_MARGIN - TOP_MARGIN)
    };
    let point = |(nth, (time, value)): (usize, &(u64, u64))| {
        let letter = if nth == 0 { 'M' } else { 'L' };
        format!("{letter}{} {}", format_tenths(x(*time)), format_tenths(y(*value)))
    };
    let line: String = points.iter().enumerate().map(point).collect();
    let last = points.last().map_or(0, |(_, value)| *value);
    let label = caption(title, last, *bound, language);
    html! {
        <figure class="curve">
            <figcaption title={promised.clone()}>{ &label }</figcaption>
            <svg viewBox={format!("0 0 {WIDTH} {HEIGHT}")} role="img" aria-label={label.clone()}>
                <path class="ground" d={format!("M0 {}h{WIDTH}", format_tenths(HEIGHT - BOTTOM_MARGIN))} />
                <path class="bound" d={format!("M{} {}H{WIDTH}", format_tenths(x(*since)), format_tenths(y(*bound)))} />
                <path class="line" d={line} />
                <text x="0" y={format_tenths(HEIGHT - 4.0)}>{ millis(0, language) }</text>
                if props.now > 0 {
                    <text class="end" x={format_tenths(x(props.now).max(80.0))} y={format_tenths(HEIGHT - 4.0)}>{ millis(props.now, language) }</text>
                }
            </svg>
        </figure>
    }
}

/// Returns the chart's caption.
fn caption(title: &str, last: u64, bound: u64, language: Language) -> String {
    let last = millis(last, language);
    let bound = millis(bound, language);
    say!(
        language,
        "{title}: {last}. The dashed line is the bound, {bound}.",
        "{title}：{last}。虚线是上界 {bound}。"
    )
}

fn millis(time: u64, language: Language) -> String {
    let time = time.div_ceil(1000);
    say!(language, "{time} ms", "{time} 毫秒")
}
