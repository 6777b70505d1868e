//! The appearance of pictures: a table for shapes, and a style sheet for each picture made of SVG
//! elements.

pub mod shapes;

/// The style sheets, for exports. The page imports the same files.
pub const SCENE_STYLES: &str = concat!(
    include_str!("values.css"),
    include_str!("network.css"),
    include_str!("grid.css"),
    include_str!("quorums.css"),
    include_str!("plot.css"),
    include_str!("phases.css"),
    include_str!("graph.css"),
    include_str!("ring.css"),
    include_str!("pointer.css"),
);
