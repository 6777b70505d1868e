//! The parts that all pictures share: geometry, text, shapes, SVG elements and styles.

pub mod element;
pub mod geometry;
pub mod id_spaces;
pub mod key;
pub mod labels;
pub mod look;
pub mod markup;
pub mod path;
pub mod ring_parts;
pub mod shape;
pub mod spread;
pub mod styles;
pub mod svg;
pub mod target;
pub mod text;
pub mod wrap;
