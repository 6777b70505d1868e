//! Drawing of runs, overlay networks and operation histories: as a list of shapes, and that list as
//! SVG.
//!
//! One layout serves the page's canvas, the gallery's thumbnails and exported files. It gives each
//! event, arrow and badge a position and a meaning ([`ShapeRole`], [`ShapeTone`]), and
//! [`shape_style`] maps the meaning to an appearance. The module uses only floating-point
//! operations that give the same result on every platform (`+ - * /`, square roots, rounding), so a
//! picture is byte-identical everywhere.

mod annotations;
mod bars;
mod camera;
mod clocks;
mod cut;
mod delivery;
mod diagram;
mod event_cache;
mod figure;
mod hit;
mod id_spaces;
pub mod labels;
mod layout;
mod markup;
mod names;
mod outline;
mod picture;
mod plan;
mod shape;
pub mod stage;
mod style;
mod svg;
mod words;
mod wrap;

pub use camera::{Camera, MAX_VISIBLE_STEPS, Margins, RunExtent};
pub use clocks::{Timestamps, hybrid_timestamps};
pub use cut::{CrossingMessages, Cut};
pub use delivery::{DeliveryObstacle, MovableDelivery};
pub use diagram::{DiagramHighlights, DragPreview, draw_diagram, word_areas};
pub use event_cache::{CausalCone, CausalCounts, CausalRelation, EventCache, STEPS_PER_CHUNK};
pub use figure::{render_history_svg, render_run_svg};
pub use hit::{DiagramHit, NavigationDirection, find_neighbour_event, hit_test};
pub use id_spaces::id_space_of;
pub use layout::{CutReordering, DiagramInput, DiagramLayout, LayoutCache};
pub use markup::shapes_element;
pub use outline::{placeholder_svg, visible_range};
pub use picture::{
    DiagramPicture, HistoryBoard, PictureOptions, directions, draw_history, draw_history_board,
    draw_run,
};
pub use plan::{DiagramPlan, PlanOptions};
pub use shape::{Point, Primitive, Shape, TextAnchor, value_shape};
pub use stage::{Selection, StageMotion, describe_link_quality};
pub use style::{
    PALETTE, PaletteColour, ShapeRole, ShapeStyle, ShapeTone, VALUE_COLOUR_COUNT, VALUE_COLOURS,
    shape_style,
};
pub use svg::escape as escape_markup;
pub use wrap::{max_text_width, wrap_text};
