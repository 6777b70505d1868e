//! Small charts: a histogram of hop counts, and time series.

use crate::components::format_tenths;
use bivalent_wire::overlays::overlay::{IntervalStatsView, PaperFigureView};
use yew::prelude::*;

/// The dimensions of a chart, in SVG user units.
const WIDTH: f64 = 320.0;
const HEIGHT: f64 = 120.0;
const BOTTOM_MARGIN: f64 = 18.0;

/// A histogram of lookups by hop count, with the paper's published values as marks if there are
/// any.
pub fn histogram(counts: &[u64], published: Option<&PaperFigureView>, label: AttrValue) -> Html {
    let all = counts.iter().sum::<u64>().max(1) as f64;
    let theirs = published.map_or(&[][..], |published| &published.values);
    let count = counts.len().max(theirs.len()).max(1);
    let share = |nth: usize| counts.get(nth).map_or(0.0, |many| *many as f64 / all);
    let their = |nth: usize| theirs.get(nth).map(|part| *part as f64 / 10_000.0);
    let most = (0..count).map(|nth| share(nth).max(their(nth).unwrap_or(0.0))).fold(0.01, f64::max);
    let step = (WIDTH / count as f64).min(48.0);
    // The font is small enough for four characters to fit above a bar.
    let letters = (step / 3.0).min(11.0);
    let high = |part: f64| part / most * (HEIGHT - BOTTOM_MARGIN - 14.0);
    let bar = |nth: usize| {
        let x = nth as f64 * step;
        let tall = high(share(nth));
        let middle = || format_tenths(x + step / 2.0);
        html! {
            <g>
                <rect class="chart-bar" x={format_tenths(x + step * 0.15)} y={format_tenths(HEIGHT - BOTTOM_MARGIN - tall)}
                    width={format_tenths(step * 0.7)} height={format_tenths(tall)} />
                <text x={middle()} y={format_tenths(HEIGHT - 5.0)}>{ nth }</text>
                if share(nth) > 0.0 {
                    <text class="chart-share" x={middle()} y={format_tenths(HEIGHT - BOTTOM_MARGIN - tall - 4.0)}>
                        { percent(share(nth)) }
                    </text>
                }
                if let Some(part) = their(nth) {
                    <path class="published" d={format!("M{} {}h{}", format_tenths(x + step * 0.05),
                        format_tenths(HEIGHT - BOTTOM_MARGIN - high(part)), format_tenths(step * 0.9))} />
                }
            </g>
        }
    };
    html! {
        <svg class="chart" viewBox={format!("0 0 {WIDTH} {HEIGHT}")} role="img" aria-label={label}
            font-size={format_tenths(letters)}>
            { for (0..count).map(bar) }
        </svg>
    }
}

/// Formats a fraction as a short percentage. Values from 99.5% up keep one decimal unless they are
/// exactly 100%.
fn percent(part: f64) -> String {
    let hundred = part * 100.0;
    let whole = (10.0..99.5).contains(&hundred) || hundred == 0.0 || hundred == 100.0;
    if whole { format!("{hundred:.0}%") } else { format!("{hundred:.1}%") }
}

/// A line chart of one measurement per sample, with the y axis starting at zero.
pub fn line_chart(
    samples: &[IntervalStatsView],
    of: impl Fn(&IntervalStatsView) -> f64,
    label: AttrValue,
) -> Html {
    let values: Vec<f64> = samples.iter().map(of).collect();
    let most = values.iter().copied().fold(f64::MIN_POSITIVE, f64::max);
    let step = WIDTH / values.len().max(2) as f64;
    let point = |(nth, value): (usize, &f64)| {
        let letter = if nth == 0 { 'M' } else { 'L' };
        let high = 46.0 - value / most * 40.0;
        format!("{letter}{} {}", format_tenths((nth as f64 + 0.5) * step), format_tenths(high))
    };
    let line: String = values.iter().enumerate().map(point).collect();
    html! {
        <svg class="chart series" viewBox={format!("0 0 {WIDTH} 48")} role="img" aria-label={label}>
            <path class="ground" d={format!("M0 46.5h{WIDTH}")} />
            <path class="line" d={line} />
        </svg>
    }
}
