//! Tests of the layout. Those that open a run are in the repository's `tests/`, because here they
//! would make Cargo optimize the whole crate a second time.

mod layers;
