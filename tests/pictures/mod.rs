//! Tests of the pictures of runs.

mod annotations;
mod causes;
mod discs;
mod drags;
mod drawing;
mod gestures;
mod labelled_diagram;
mod legibility;
mod network;
mod phases;
mod results;
mod tokens;
mod trace_marks;
mod value_bands;
mod whole_diagram;
