//! Tests of figures, stories and exported files.

mod authors_words;
mod choice;
mod comparisons;
mod defaults;
pub mod editor;
mod exports;
pub mod fields;
mod fixes;
mod markdown;
mod named_items;
mod notations;
mod notes;
mod program_blocks;
mod sample_post;
mod secrets;
mod stills;
pub mod story;
mod svg_version;
mod tables;
mod ticks;
mod undelivered;
mod value_names;
mod what_ifs;
