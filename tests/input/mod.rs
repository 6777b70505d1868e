//! Tests of links, pasted notations and invalid input.

mod exam_notation;
mod hostile;
mod initial_values;
mod links;
mod salvaged_links;
mod traces;
mod truncated_links;
