//! Tests of the pictures of runs.

mod annotations;
mod drawing;
mod labelled_diagram;
mod network;
mod whole_diagram;
