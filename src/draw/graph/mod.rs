//! The graph of configurations of the FLP proof.

mod flp;

pub use flp::{GraphOptions, GraphPicture, draw_graph};
