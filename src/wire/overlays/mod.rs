//! The commands and views of peer-to-peer overlays, small and large.

pub mod claims;
pub mod id_list;
pub mod identifiers;
pub mod node_names;
pub mod overlay;
pub mod routing;
pub mod size;
