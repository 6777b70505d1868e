//! Scales a picture as a whole into its box on the simple screen.

use crate::context::use_page_context;
use crate::platform::browser;
use crate::platform::viewport::use_element_size;
use crate::state::PageState;
use web_sys::HtmlElement;
use yew::prelude::*;

/// Returns the largest factor by which the simple screen magnifies a picture.
pub fn max_zoom(state: &PageState) -> f64 {
    if state.layout.is_presenting() { 2.0 } else { 1.5 }
}

/// True if pictures have their controls and explanations: in the workbench, and in lessons and
/// exercises, whose tasks need them.
pub fn shows_details(state: &PageState) -> bool {
    !state.is_simple() || state.has_lesson_layout()
}

#[derive(PartialEq, Properties)]
pub struct FittedProps {
    pub children: Html,
}

/// Centres and scales HTML content on the simple screen. The workbench shows it unchanged.
#[component]
pub fn Fitted(props: &FittedProps) -> Html {
    let state = use_page_context().session.state();
    let (room, content) = (use_node_ref(), use_node_ref());
    let (room_size, content_size) = (use_element_size(&room), use_element_size(&content));
    let zoom = content_size.zoom_into(room_size).min(max_zoom(&state));
    use_effect_with((content.clone(), zoom, content_size), |(content, zoom, size)| {
        if let Some(content) = content.cast::<HtmlElement>().filter(|_| size.height > 0.0) {
            browser::set_style(&content, "--zoom", &format!("{zoom:.3}"));
        }
    });
    if !state.is_simple() {
        return props.children.clone();
    }
    html! {
        <div class="fitted" ref={room}>
            <div class="fitted-content" ref={content}>{ props.children.clone() }</div>
        </div>
    }
}
