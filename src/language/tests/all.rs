//! The tests of the language.

mod hostile;
mod meaning;
mod mistakes;
mod programs;
mod warnings;
mod world;
