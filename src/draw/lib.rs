//! Drawings: a run as a list of shapes, and that list as SVG text.
//!
//! One layout serves the page's canvas, the gallery's pictures and the exported files: it says where
//! every event, arrow and badge lies and what each means ([`Role`], [`Tone`]), and a table says how
//! that looks ([`style`]). This room computes with floating point numbers, and only with operations
//! that agree on every machine (`+ - * /`, roots, rounding), so that a picture is the same bytes
//! wherever it is drawn.
//!
//! `story` holds the events that are known and answers Lamport's question, `clocks` gives them timestamps, `cut` says whether there could have been a moment, `camera` says which part
//! of them is seen, `layout` where it lies, `diagram` what is drawn of it, `hit` what lies under a
//! pointer, `delivery` where an arrow may be dragged to, `svg` and `figure` make files of it, and
//! `wrap` breaks into lines what somebody wrote. `ring` draws an overlay, which has no events to
//! draw, `history` the operations of clients, and `outline` a run before its page has loaded. `stage`
//! draws the processes in their places and the messages between them.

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
