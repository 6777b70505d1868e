//! The pictures of runs, overlay networks and histories, for the page and for exports.
//!
//! Each kind of picture has a folder: `diagram`, `network`, `ring`, `grid`, `phases`, `plot` and
//! `graph`. They share `scene`, and do not import each other.
//!
//! The space-time diagram is a list of [`Shape`]s, styled by [`shape_style`], because the page
//! paints it on a canvas. Every other picture is a tree of [`SvgElement`]s, styled by
//! [`SCENE_STYLES`].
//!
//! The crate uses only floating-point operations that give the same result on every platform
//! (`+ - * /`, square roots, rounding), so a picture is byte-identical everywhere.

mod diagram;
mod graph;
mod grid;
mod network;
mod phases;
mod plot;
mod ring;
mod scene;

pub use diagram::*;
pub use graph::*;
pub use grid::{
    GridOptions, GridPicture, draw_grid, draw_log_grid, draw_route, draw_routing_table,
    routing_node, unfolded_grid_width, unfolded_log_width,
};
pub use network::*;
pub use phases::{PhaseOptions, PhasePicture, describe_replicas, draw_phases, least_phases_size};
pub use plot::*;
pub use ring::*;
pub use scene::element::{
    SvgElement, draw_value_badge, hatch_pattern, path_element, term_class, text_element,
    value_class,
};
pub use scene::geometry::{Point, Rect, Size, extend_line, side_of_line};
pub use scene::id_spaces::{id_space_of, slice_and_unit};
pub use scene::key::{KeyEntry, draw_key};
pub use scene::labels;
pub use scene::look::{Look, Surface};
pub use scene::markup::shapes_element;
pub use scene::path::{Tenths, line_path, round_to_tenths};
pub use scene::shape::{Primitive, Shape, TextAnchor, value_shape};
pub use scene::spread::spread_marks;
pub use scene::styles::SCENE_STYLES;
pub use scene::styles::shapes::{
    PALETTE, PaletteColour, ShapeRole, ShapeStyle, ShapeTone, VALUE_COLOUR_COUNT, VALUE_COLOURS,
    shape_style,
};
pub use scene::svg::{escape as escape_markup, svg_opening};
pub use scene::target::ClickTarget;
pub use scene::text::{MIN_FONT_SIZE, sentence_case, text_width};
pub use scene::wrap::{max_text_width, wrap_text};
