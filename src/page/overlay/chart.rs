//! Small charts: a histogram of hop counts, and time series.

use crate::components::render_svg_element;
use bivalent_draw::{IntervalSeries, Size, SvgElement, draw_histogram, draw_series};
use bivalent_wire::overlays::overlay::{IntervalStatsView, PaperFigureView};
use yew::prelude::*;

/// The dimensions of the charts, in SVG user units.
const HISTOGRAM_SIZE: Size = Size::new(320.0, 120.0);
const SERIES_SIZE: Size = Size::new(320.0, 48.0);

/// Renders the lookups by hop count, with the paper's published values as marks if there are any.
pub fn histogram(counts: &[u64], published: Option<&PaperFigureView>, label: AttrValue) -> Html {
    let theirs = published.map_or(&[][..], |published| &published.values);
    chart(&draw_histogram(counts, theirs, HISTOGRAM_SIZE), HISTOGRAM_SIZE, label)
}

pub fn line_chart(samples: &[IntervalStatsView], series: IntervalSeries, label: AttrValue) -> Html {
    chart(&draw_series(samples, series, SERIES_SIZE), SERIES_SIZE, label)
}

fn chart(plot: &SvgElement, size: Size, label: AttrValue) -> Html {
    let view_box = format!("0 0 {} {}", size.width as u32, size.height as u32);
    html! {
        <svg class="chart" viewBox={view_box} role="img" aria-label={label}>{ render_svg_element(plot) }</svg>
    }
}
