//! Icons on a 20 by 20 grid, all with the same stroke width.

use bivalent_wire::{ActionKind, VerdictStatus};
use yew::prelude::*;

/// An icon that consists of one stroked path.
fn stroked_icon(path: &'static str) -> Html {
    path_icon("icon".into(), path)
}

fn path_icon(class: AttrValue, path: &'static str) -> Html {
    html! { <svg {class} viewBox="0 0 20 20" aria-hidden="true" focusable="false"><path d={path} /></svg> }
}

pub fn done() -> Html {
    stroked_icon("M3.5 10.5l4.5 4.5 8.5-10")
}

/// The outline of the star of a solved challenge.
pub const STAR: &str = "M10 2.5l2.3 4.8 5.2.7-3.8 3.6.9 5.2-4.6-2.5-4.6 2.5.9-5.2L2.5 8l5.2-.7z";

pub fn star() -> Html {
    path_icon("star".into(), STAR)
}

/// A padlock icon, for signed content.
pub fn padlock() -> Html {
    stroked_icon("M5 9h10v8H5zM7 9V6a3 3 0 0 1 6 0v3M10 12v2")
}

/// The icon of a Byzantine process: a jagged outline.
pub fn byzantine() -> Html {
    stroked_icon(
        "M10 1l2.2 2.4 3.1-.7.6 3.1 2.7 1.2L17 10l1.6 2.9-2.7 1.2-.6 3.1-3.1-.7L10 19l-2.2-2.5-3.1.7-.6-3.1-2.7-1.2L3 10 1.400 7.100l2.700-1.300.6-3.100 3.100.7z",
    )
}

/// The icon of a client process.
pub fn client() -> Html {
    stroked_icon("M4 4h12v12H4z")
}

pub fn leader() -> Html {
    stroked_icon("M4.5 15L3 6l4.5 3.5L10 4l2.5 5.5L17 6l-1.5 9z")
}

/// The icon of a quorum whose replies are still being collected.
pub fn quorum() -> Html {
    stroked_icon("M11 3a7 7 0 0 1 6 6M17 11a7 7 0 0 1-6 6M9 17a7 7 0 0 1-6-6")
}

/// The icon of dragging: arrows in four directions.
pub fn drag() -> Html {
    stroked_icon("M10 2v16M2 10h16M8 4l2-2 2 2M8 16l2 2 2-2M4 8l-2 2 2 2M16 8l2 2-2 2")
}

pub fn timer() -> Html {
    stroked_icon("M10 3a7 7 0 1 1-7 7")
}

/// The icon of a message that the user has held back from delivery.
pub fn held_message() -> Html {
    stroked_icon("M6 4H3v12h3M14 4h3v12h-3M10 7a3 3 0 1 0 0 6a3 3 0 0 0 0-6")
}

pub fn play() -> Html {
    stroked_icon("M6 4v12l10-6z")
}

pub fn pause() -> Html {
    stroked_icon("M7 4v12M13 4v12")
}

pub fn step_forward() -> Html {
    stroked_icon("M7 4l6 6-6 6")
}

pub fn step_back() -> Html {
    stroked_icon("M13 4l-6 6 6 6")
}

pub fn skip_to_start() -> Html {
    stroked_icon("M5 4v12M15 4l-6 6 6 6")
}

pub fn skip_to_end() -> Html {
    stroked_icon("M15 4v12M5 4l6 6-6 6")
}

pub fn undo() -> Html {
    stroked_icon("M7 4L3 8l4 4M3 8h8a5 5 0 0 1 0 9H8")
}

pub fn redo() -> Html {
    stroked_icon("M13 4l4 4-4 4M17 8H9a5 5 0 0 0 0 9h3")
}

pub fn branches() -> Html {
    stroked_icon("M5 3v14M5 13c0-4 10-3 10-8M12.5 7L15 4.5 17.5 7")
}

/// The icon of the "Run until" command.
pub fn run_until() -> Html {
    stroked_icon("M3 5v10l7-5zM15.5 4v12M12.5 4h6")
}

/// The icon of the search for a counterexample.
pub fn explore() -> Html {
    stroked_icon(
        "M10 4.5a5.5 5.5 0 1 0 0 11 5.5 5.5 0 0 0 0-11zM10 1.5v5M10 13.5v5M1.5 10h5M13.5 10h5",
    )
}

/// The icon of a note attached to a step of a run.
pub fn note() -> Html {
    stroked_icon("M4 3h12v14H4zM7 7h6M7 10h6M7 13h3")
}

pub fn maximize() -> Html {
    stroked_icon("M4 8V4h4M16 8V4h-4M4 12v4h4M16 12v4h-4")
}

/// The icon of the button that restores a maximized view.
pub fn restore() -> Html {
    stroked_icon("M8 4v4H4M12 4v4h4M8 16v-4H4M12 16v-4h4")
}

pub fn zoom_in() -> Html {
    stroked_icon("M10 4v12M4 10h12")
}

pub fn zoom_out() -> Html {
    stroked_icon("M4 10h12")
}

pub fn zoom_to_fit() -> Html {
    stroked_icon("M3 5v10M17 5v10M5.5 10h9M8 7.5L5.5 10 8 12.5M12 7.5l2.5 2.5-2.5 2.5")
}

pub fn plus() -> Html {
    stroked_icon("M10 4v12M4 10h12")
}

pub fn alert() -> Html {
    stroked_icon("M10 3a7 7 0 1 0 0 14 7 7 0 0 0 0-14M10 6.5v4M10 13v.5")
}

pub fn close() -> Html {
    stroked_icon("M5 5l10 10M15 5L5 15")
}

pub fn search() -> Html {
    stroked_icon("M8.8 3.1a5.6 5.6 0 1 0 0 11.3 5.6 5.6 0 0 0 0-11.3zM13 13l4.5 4.5")
}

pub fn chevron_down() -> Html {
    stroked_icon("M5.5 8l4.5 4.5L14.5 8")
}

pub fn more() -> Html {
    stroked_icon("M4 10h.5M10 10h.5M16 10h.5")
}

pub fn crash() -> Html {
    stroked_icon("M11.3 2L4.4 11.3H10L8.7 18l6.9-9.3H10z")
}

pub fn bug() -> Html {
    stroked_icon(
        "M6.3 8.8a3.7 3.7 0 0 1 7.4 0V13a3.7 3.7 0 0 1-7.4 0zM7.5 5.6L6 3M12.5 5.6L14 3M6.3 11.3H2.5M17.5 11.3h-3.8M6.3 8.5L3.5 7M13.7 8.5L16.5 7M6.5 14.4l-2.7 1.9M13.5 14.4l2.7 1.9",
    )
}

pub fn key() -> Html {
    stroked_icon("M6.3 7a3 3 0 1 0 0 6 3 3 0 0 0 0-6zM9.4 10h8v3M14.4 10v2.5")
}

/// The icon of two views side by side.
pub fn columns() -> Html {
    stroked_icon("M3 4h14v12H3zM10 4v12")
}

pub fn setup() -> Html {
    stroked_icon("M3 6h8M15 6h2M13 4v4M3 14h2M9 14h8M7 12v4")
}

pub fn download() -> Html {
    stroked_icon("M10 3v10M6 9l4 4 4-4M4 17h12")
}

pub fn share() -> Html {
    stroked_icon("M10 12V3M6.5 6.5L10 3l3.5 3.5M4 10v7h12v-7")
}

pub fn network() -> Html {
    stroked_icon("M10 3v6M10 9l-5 6M10 9l5 6M8.5 3h3M3.5 15.5h3M13.5 15.5h3")
}

/// The icon of a cut network link or a network partition.
pub fn cut_link() -> Html {
    stroked_icon(
        "M10 2.5v3M10 8.5v3M10 14.5v3M4 8a2 2 0 1 0 0 4 2 2 0 0 0 0-4zM16 8a2 2 0 1 0 0 4 2 2 0 0 0 0-4z",
    )
}

pub fn help() -> Html {
    stroked_icon("M7 7.5a3 3 0 1 1 4.5 2.5c-1 .6-1.5 1.2-1.5 2.5M10 15.5v.5")
}

pub fn theme() -> Html {
    html! {
        <svg class="icon" viewBox="0 0 20 20" aria-hidden="true" focusable="false">
            <circle cx="10" cy="10" r="6.5" />
            <path class="solid" d="M10 3.5a6.5 6.5 0 0 0 0 13z" />
        </svg>
    }
}

pub fn action(kind: ActionKind) -> Html {
    match kind {
        ActionKind::Crash => crash(),
        ActionKind::Repair => redo(),
        ActionKind::Drop => close(),
        ActionKind::Delay => timer(),
        ActionKind::Move => drag(),
        ActionKind::Partition => cut_link(),
        ActionKind::Byzantine => byzantine(),
        ActionKind::Request => zoom_in(),
        ActionKind::Lookup => key(),
        ActionKind::Setting => setup(),
    }
}

/// The icon of a verdict. It is decorative: the verdict's name is shown beside it.
pub fn verdict(status: VerdictStatus) -> Html {
    let path = match status {
        VerdictStatus::Holds => "M4 10.5l4 4 8-9",
        VerdictStatus::Pending => "M5 3h10M5 17h10M6 3c0 5 8 9 8 14M14 3c0 5-8 9-8 14",
        VerdictStatus::Violated => "M4.5 4.5l11 11M15.5 4.5l-11 11",
        VerdictStatus::Impossible => "M10 3a7 7 0 1 0 0 14 7 7 0 0 0 0-14M5 5l10 10",
        VerdictStatus::Unknown => "M7 7a3 3 0 1 1 4.5 2.6c-1 .6-1.5 1.3-1.5 2.6M10 15.5v.5",
    };
    path_icon(format!("icon sign verdict-{status}").into(), path)
}
