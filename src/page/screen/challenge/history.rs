//! The clients' operations in the run of a challenge, as a diagram.

use crate::components::{format_tenths, render_svg_element};
use crate::context::use_page_context;
use crate::history::{interval, reason_in_words};
use crate::platform::viewport::use_element_size;
use bivalent_draw::{PictureOptions, draw_history, shapes_element};
use bivalent_wire::link::figure::{Figure, TimeDirection};
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::{HistoryView, OperationView, say};
use yew::prelude::*;

/// The largest width at which the diagram is laid out. A wider room magnifies it.
const MAX_LAYOUT_WIDTH: f64 = 720.0;

/// The factor below which the words of a reduced diagram are hard to read.
const MIN_ZOOM: f64 = 0.8;

#[derive(PartialEq, Properties)]
pub struct HistoryDiagramProps {
    pub history: HistoryView,
}

#[component]
pub fn HistoryDiagram(HistoryDiagramProps { history }: &HistoryDiagramProps) -> Html {
    let language = use_page_context().language;
    let room = use_node_ref();
    let size = use_element_size(&room);

    let draw = || {
        // The room is wide and low, also on a phone.
        let draw = |properties: Option<Vec<String>>| {
            let figure =
                Figure { time: Some(TimeDirection::Across), properties, ..Figure::default() };
            let width = size.width.min(MAX_LAYOUT_WIDTH);
            draw_history(history, &PictureOptions::new(&figure, width, language))
        };

        // A loop on the timeline takes less height than an order or a ring below it.
        let mut diagram = draw(None);
        if diagram.size.zoom_into(size) < MIN_ZOOM {
            diagram = draw(Some(vec!["linearizable".to_owned()]));
        }

        let shown = diagram.size.scaled_by(diagram.size.zoom_into(size));
        let view_box = format!("0 0 {:.1} {:.1}", diagram.size.width, diagram.size.height);
        html! {
            <>
                <svg width={format_tenths(shown.width)} height={format_tenths(shown.height)} viewBox={view_box}
                    role="img" aria-label={ViewKind::History.title().say(language)}>
                    { render_svg_element(&shapes_element(&diagram.at_step(u32::MAX))) }
                </svg>
                { reason_in_words(&diagram) }
            </>
        }
    };
    let describe = |operation: &OperationView| {
        let (told, times) = (&operation.description, interval(operation, language));
        html! { <li>{ say!(language, "{told}, {times}", "{told}，{times}") }</li> }
    };
    html! {
        <div class="history-diagram" ref={room}>
            if size.width > 0.0 { { draw() } }
            <ul class="hidden" aria-label={say!(language, "Operations in the history", "历史中的操作")}>
                { for history.operations.iter().map(describe) }
            </ul>
        </div>
    }
}
