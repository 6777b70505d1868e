//! The appearance of pictures: a table for shapes, and a style sheet for each picture made of SVG
//! elements.

pub mod shapes;
