//! A grid, drawn to the width of its container, or scaled into it on the simple screen.

use crate::components::fitted::{legible_zoom, max_zoom, slide_zoom};
use crate::components::{Controller, format_tenths, number_at, render_svg_element};
use crate::context::{PageContext, use_page_context};
use crate::platform::viewport::use_element_size;
use crate::platform::{focus, media, press};
use crate::run::legend::refuse_drag;
use crate::run::menu::floating::{click_process, open_menu_at};
use crate::session::SessionHandle;
use crate::state::{PageState, Selection};
use bivalent_draw::{
    GridOptions, GridPicture, Look, Size, draw_grid, draw_log_grid, unfolded_grid_width,
    unfolded_log_width,
};
use bivalent_wire::{GridView, ReplicatedLogView};
use web_sys::Element;
use yew::prelude::*;

/// The widths from which the simple screen magnifies a protocol's own grid, and a log.
const OWN_WIDTH: f64 = 372.0;
const LOG_WIDTH: f64 = 470.0;

/// A width at which a log's cells have two lines, so that they say "term 3" instead of "3".
const TALL_CELLS_WIDTH: f64 = 390.0;
const MAX_TALL_ROWS_ON_PHONE: usize = 3;

/// The scale below which even a lesson folds a grid, because it would be illegible.
const MIN_ZOOM: f64 = 0.5;

/// The data of a grid.
#[derive(PartialEq)]
pub enum GridContent {
    /// A protocol's own grid, and the steps in focus.
    Own(GridView, Vec<u32>),
    Log(ReplicatedLogView),
}

#[derive(PartialEq, Properties)]
pub struct GridProps {
    pub content: GridContent,
    pub look: Look,
    /// True if a click on a process's name acts on it, or opens its menu.
    #[prop_or_default]
    pub has_menus: bool,
}

/// Returns the action of the cell at which an event happened, if a click on it is a move.
fn cell_action(event: &Event) -> Option<String> {
    event.target_dyn_into::<Element>()?.get_attribute("data-act")
}

/// Makes the focused cell's move, or moves the focus along its row.
fn handle_key(session: &SessionHandle, event: &KeyboardEvent) -> Option<()> {
    let act = cell_action(event)?;
    let cell = event.target_dyn_into::<Element>()?.parent_element()?;
    let focus = |neighbour: Option<Element>| {
        let act = neighbour?.last_element_child()?.get_attribute("data-act")?;
        focus::focus(&format!("[data-act=\"{act}\"]"));
        Some(())
    };

    match event.key().as_str() {
        "Enter" | " " if !event.repeat() => session.apply_action_text(act),
        "ArrowLeft" => _ = focus(cell.previous_element_sibling()),
        "ArrowRight" => _ = focus(cell.next_element_sibling()),
        _ => return None,
    }

    // The page's shortcuts would otherwise step through the run.
    event.prevent_default();
    event.stop_propagation();
    Some(())
}

/// Opens the menu of the process whose name an event targets, if any.
fn open_row_menu(session: &SessionHandle, event: &MouseEvent) {
    if let Some(id) = number_at(event, "data-replica") {
        event.prevent_default();
        open_menu_at(session, Selection::Process(id), event);
    }
}

impl GridContent {
    fn draw(&self, width: f64, look: Look, page: &PageContext) -> GridPicture {
        let (values, language) = (&page.values, page.language);
        let options = GridOptions { width, look, values, focus: &[], language };
        let picture = match self {
            Self::Own(grid, focus) => draw_grid(grid, GridOptions { focus, ..options }),
            Self::Log(log) => draw_log_grid(log, options),
        };
        if look.has_details() { picture.with_key() } else { picture }
    }

    /// Returns the width at which the grid is laid out, before it is scaled into `room`.
    fn layout_width(&self, room: Size, state: &PageState) -> f64 {
        let (usual, unfolded) = match self {
            Self::Own(grid, _) => (OWN_WIDTH, unfolded_grid_width(grid)),
            // The entries are the subject here, so empty columns must not make them smaller.
            Self::Log(log) if state.section_challenge().is_some() => {
                (TALL_CELLS_WIDTH, unfolded_log_width(log))
            }
            Self::Log(log) => (LOG_WIDTH, unfolded_log_width(log)),
        };
        let widest = room.width / slide_zoom(state, room);
        let width = usual.min(widest).max(room.width / max_zoom(state, room));
        if state.course.open_lesson.is_none() {
            return width;
        }

        let wanted = match self {
            Self::Log(_) if !media::is_narrow_layout() => unfolded.max(TALL_CELLS_WIDTH),
            // With tall cells, a phone would cut off the last rows.
            Self::Log(log) if log.holders.len() > MAX_TALL_ROWS_ON_PHONE => width,
            // One group cannot fold, and a phone would cut off its last columns.
            Self::Own(grid, _) if grid.groups.len() == 1 && media::is_narrow_layout() => width,
            _ => unfolded,
        };
        width.max(wanted.min(room.width / MIN_ZOOM))
    }
}

#[component]
pub fn Grid(props: &GridProps) -> Html {
    let page = use_page_context();
    let state = page.session.state();
    let room = use_node_ref();
    let size = use_element_size(&room);
    let session = page.session.clone();
    let has_menus = props.has_menus;
    let onclick = move |event: MouseEvent| {
        if let Some(act) = cell_action(&event) {
            session.apply_action_text(act);
        } else if has_menus && let Some(id) = number_at(&event, "data-replica") {
            click_process(&session, id, &event);
        } else if press::is_dragged() && session.state().open_challenge().is_some() {
            refuse_drag(&session);
        }
    };
    let onkeydown = page.session.on(|session, event| _ = handle_key(session, event));
    let oncontextmenu = has_menus.then(|| page.session.on(open_row_menu));
    let mut scrolls = false;
    let picture = if size.width == 0.0 {
        Html::default()
    } else if state.shows_card() {
        let width = props.content.layout_width(size, &state);
        let GridPicture { element, table_size, .. } = props.content.draw(width, props.look, &page);
        let fitting = table_size.zoom_into(size).min(size.width / width);
        let legible = if media::is_narrow_layout() { legible_zoom(&element) } else { 0.0 };
        scrolls = fitting < legible;
        let shown = table_size.scaled_by(fitting.max(legible));
        let view_box = format!("0 0 {:.1} {:.1}", table_size.width, table_size.height);
        html! {
            <svg width={format_tenths(shown.width)} height={format_tenths(shown.height)} viewBox={view_box} {onclick} {oncontextmenu} {onkeydown}>
                { render_svg_element(&element) }
            </svg>
        }
    } else {
        let grid = props.content.draw(size.width, props.look, &page);
        html! { <svg width="100%" height={format_tenths(grid.size.height)} {onclick} {onkeydown}>{ render_svg_element(&grid.element) }</svg> }
    };
    let class = classes!(
        "log-grid-room",
        state.shows_card().then_some("fitted"),
        scrolls.then_some("scrolls")
    );
    html! { <div {class} ref={room} tabindex={scrolls.then_some("0")}>{ picture }</div> }
}
