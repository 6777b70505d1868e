//! The space-time diagram of a run, a trace or a history.
//!
//! [`plan`] chooses and spaces the events, [`layout`] converts them to pixels for a [`camera`], and
//! [`paint`] makes the shapes. [`picture`] adds a key and captions, and [`figure`] writes an SVG file.

mod annotations;
mod bars;
mod camera;
mod clocks;
mod cut;
mod delivery;
mod drag;
mod event_cache;
mod figure;
mod hit;
mod layout;
mod names;
mod paint;
mod partition;
mod picture;
mod plan;
mod sketch;
mod tokens;
mod words;

pub use camera::{Camera, MAX_VISIBLE_STEPS, Margins, RunExtent};
pub use clocks::{Timestamps, hybrid_timestamps};
pub use cut::{CrossingMessages, Cut};
pub use delivery::{DeliveryObstacle, MovableDelivery};
pub use drag::{DiagramGrip, DragEffect, DrawnMessage};
pub use event_cache::{CausalCone, CausalCounts, CausalRelation, EventCache, STEPS_PER_CHUNK};
pub use figure::{MAX_PLANNED_STEPS, render_history_svg, render_run_svg};
pub use hit::{DiagramHit, NavigationDirection, find_neighbour_event, hit_test};
pub use layout::{ArrowEnd, CutReordering, DiagramInput, DiagramLayout, LayoutCache};
pub use paint::{DiagramHighlights, DragPreview, Painting, draw_diagram, paint};
pub use picture::{
    CONTEXT_STEPS, DescribedArrow, DiagramPicture, HistoryBoard, HistoryOutline, PictureOptions,
    directions, draw_history, draw_history_board, draw_run, list_arrows, outline_history,
};
pub use plan::{DiagramPlan, PlanOptions};
pub use sketch::render_sketch_svg;
