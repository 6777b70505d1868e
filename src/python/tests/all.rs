//! The tests of the language.

mod asyncio;
mod bilingual;
mod calls;
mod cpython;
mod declarations;
mod diagnostics;
mod differences;
mod disks;
mod fuzz;
mod harness;
mod objects;
mod programs;
mod semantics;
mod set_order;
mod warnings;
