//! A grid, drawn to the width of its container.

use crate::components::{format_tenths, render_svg_element};
use crate::context::use_page_context;
use crate::platform::viewport::use_element_size;
use crate::run::menu::floating::open_menu_at;
use crate::state::Selection;
use bivalent_draw::{GridOptions, Size, draw_certificates, draw_grid, draw_log_grid};
use bivalent_wire::{GridView, LogRowView, ReplicatedLogView};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// The data of a grid.
#[derive(PartialEq)]
pub enum GridContent {
    /// A protocol's own grid, and the steps in focus.
    Own(GridView, Vec<u32>),
    Log(ReplicatedLogView),
    /// The phases of one entry of a log.
    Certificates(ReplicatedLogView, LogRowView),
}

#[derive(PartialEq, Properties)]
pub struct GridProps {
    pub content: GridContent,
    /// True if a click on a process's name opens its menu.
    #[prop_or_default]
    pub has_menus: bool,
}

fn clicked_replica(event: &MouseEvent) -> Option<u32> {
    let replica = event.target()?.dyn_into::<Element>().ok()?.closest("[data-replica]").ok()??;
    replica.get_attribute("data-replica")?.parse().ok()
}

#[component]
pub fn Grid(props: &GridProps) -> Html {
    let page = use_page_context();
    let language = page.language;
    let room = use_node_ref();
    let Size { width, .. } = use_element_size(&room);
    let grid = (width > 0.0).then(|| match &props.content {
        GridContent::Own(grid, focus) => {
            draw_grid(grid, GridOptions { width, values: &page.values, focus, language })
        }
        GridContent::Log(log) => draw_log_grid(log, width, language),
        GridContent::Certificates(log, entry) => draw_certificates(log, entry, width, language),
    });
    let session = page.session.clone();
    let onclick = props.has_menus.then_some(move |event: MouseEvent| {
        if let Some(id) = clicked_replica(&event) {
            open_menu_at(&session, Selection::Process(id), &event);
        }
    });
    html! {
        <div class="log-grid-room" ref={room}>
            if let Some(grid) = grid {
                <svg width="100%" height={format_tenths(grid.size.height)} {onclick}>{ render_svg_element(&grid.element) }</svg>
            }
        </div>
    }
}
