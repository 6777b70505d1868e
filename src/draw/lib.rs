//! Drawing of runs, overlays and histories: as a list of shapes, and that list as SVG.
//!
//! One layout serves the page's canvas, the gallery's thumbnails and exported files. It gives each
//! event, arrow and badge a position and a meaning ([`Role`], [`Tone`]), and [`style`] maps the
//! meaning to an appearance. The module uses only floating-point operations that give the same
//! result on every platform (`+ - * /`, square roots, rounding), so a picture is byte-identical
//! everywhere.

mod camera;
mod clocks;
mod cut;
mod delivery;
mod diagram;
mod figure;
mod history;
mod hit;
mod layout;
mod outline;
mod ring;
mod shape;
pub mod stage;
mod story;
mod style;
mod svg;
pub mod words;
mod wrap;

pub use camera::{Camera, Extent, MOST_STEPS, Margins};
pub use clocks::{Timestamps, hybrid_timestamps};
pub use cut::{Cut, Severed, Straight};
pub use delivery::{Delivery, Hindrance};
pub use diagram::{Ghost, Marks, diagram};
pub use figure::figure;
pub use history::history;
pub use hit::{Hit, Way, hit, neighbour};
pub use layout::{Index, Layout, Run};
pub use outline::{outline, span};
pub use ring::ring;
pub use shape::{Anchor, Form, Point, Shape, value_form};
pub use stage::{Motion, Thing, quality_words};
pub use story::{CHUNK, Cone, Relation, Story};
pub use style::{INKS, Ink, Role, Style, Tone, VALUE_INKS, VALUES, style};
