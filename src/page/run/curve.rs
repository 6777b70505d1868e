//! The chart of physical clocks and their skew.

use crate::components::fitted::max_zoom;
use crate::components::{ViewProps, render_svg_element};
use crate::context::use_page_context;
use crate::platform::viewport::use_element_size;
use bivalent_draw::{Size, draw_skew, format_millis};
use bivalent_wire::{TimeSeriesView, say};
use yew::prelude::*;

/// The size from which the simple screen magnifies the charts.
const AMPLE_SIZE: Size = Size::new(560.0, 340.0);

#[component]
pub fn TimeSeriesChart(ViewProps { view }: &ViewProps) -> Html {
    let page = use_page_context();
    let (language, state) = (page.language, page.session.state());
    let room = use_node_ref();
    let shown = use_element_size(&room);
    let max_zoom = if state.shows_card() { max_zoom(&state, shown) } else { 1.0 };
    let Size { width, height } =
        shown.scaled_by(1.0 / AMPLE_SIZE.zoom_into(shown).clamp(1.0, max_zoom));
    let size = Size::new(width.max(240.0), height.max(200.0));
    let Some(curve) = &view.curve else { return Html::default() };
    let TimeSeriesView { title, points, bound, promised, .. } = curve;
    let last = format_millis(points.last().map_or(0, |(_, value)| *value), language);
    let bound = format_millis(*bound, language);
    let caption = say!(
        language,
        "Dotted: each clock if no message arrived. Dashed: the bound, {bound}.",
        "点线：不再收到消息时各时钟的走向。虚线：上界 {bound}。"
    );
    let label = say!(language, "{title}: {last}", "{title}：{last}");
    html! {
        <figure class={classes!("curve", state.shows_card().then_some("fitted"))}>
            <div ref={room}>
                <svg viewBox={format!("0 0 {} {}", size.width as u32, size.height as u32)} role="img" aria-label={label}>
                    { render_svg_element(&draw_skew(curve, &view.processes, view.now, size, language)) }
                </svg>
            </div>
            if !state.shows_card() { <figcaption title={promised.clone()}>{ caption }</figcaption> }
        </figure>
    }
}
