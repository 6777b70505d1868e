//! Tests of the layout, and of the modules that need an open run to be tested.

mod layers;
mod overlays;
mod rounds;
mod side_by_side;
