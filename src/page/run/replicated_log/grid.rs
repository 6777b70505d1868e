//! The log grid, drawn to the width of its container.

use crate::components::{format_tenths, render_svg_element};
use crate::context::use_page_context;
use crate::platform::viewport::use_element_size;
use bivalent_draw::stage::draw_log_grid;
use bivalent_wire::ReplicatedLogView;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct LogGridProps {
    pub log: ReplicatedLogView,
    /// Called with the process whose name is clicked.
    #[prop_or_default]
    pub onselect: Callback<u32>,
}

fn clicked_replica(event: &MouseEvent) -> Option<u32> {
    let replica = event.target()?.dyn_into::<Element>().ok()?.closest("[data-replica]").ok()??;
    replica.get_attribute("data-replica")?.parse().ok()
}

#[component]
pub fn LogGrid(props: &LogGridProps) -> Html {
    let language = use_page_context().language;
    let room = use_node_ref();
    let (width, _) = use_element_size(&room);
    let grid = (width > 0.0).then(|| draw_log_grid(&props.log, width, language));
    let onclick = props.onselect.filter_reform(|event: MouseEvent| clicked_replica(&event));
    let onclick = Callback::from(move |event| {
        onclick.emit(event);
    });
    html! {
        <div class="log-grid-room" ref={room}>
            if let Some(grid) = grid {
                <svg width="100%" height={format_tenths(grid.size.1)} {onclick}>{ render_svg_element(&grid.element) }</svg>
            }
        </div>
    }
}
