//! The language for user-defined protocols: a small subset of Python for event-driven processes.
//!
//! A program is compiled once. Each process is then a state machine: a stimulus goes in, effects come out. It has no
//! clock, randomness or I/O, and every step ends within a budget of time and memory, for any program.
//!
//! A function's name gives its role. `on_start` runs when a process starts, `on_KIND(sender, ...)` handles messages from
//! `send(to, "KIND", ...)`, and `on_NAME()` runs when `set_timer("NAME", ...)` expires. Any other `on_...` is an input:
//! a button on the page. A function with the prefix of a [`TemporalOperator`] is a property over all processes.
//! In an `async def`, `await call(to, "KIND", ...)` sends a message and waits for the result of its handler.
//!
//! ```
//! use bivalent_python::{Effect, Process, Stimulus, compile};
//!
//! let program = compile(
//!     "seen: disk = 0\n\
//!      \n\
//!      def on_tell(value):\n    \
//!          send(others, \"news\", value)\n\
//!      \n\
//!      def on_news(sender, value):\n    \
//!          seen = max(seen, value)\n",
//! )?;
//! let mut sender = Process::new(&program, 0, 2, &[]);
//! let mut receiver = Process::new(&program, 1, 2, &[]);
//!
//! let sent = sender.react(Stimulus::Input("tell".into(), Some(7)));
//! let [Effect::Send { to: 1, message }] = &sent.effects[..] else { panic!("{sent:?}") };
//! let received = receiver.react(Stimulus::Receive(0, message.clone()));
//! assert_eq!(received.effects, [Effect::Persist(receiver.disk())]);
//! assert_eq!(received.lines, Some((6, 7)));
//! # Ok::<(), Vec<bivalent_python::Diagnostic>>(())
//! ```
//!
//! # Version 1
//!
//! Links contain programs, so a valid program must keep its meaning, unless that differs from Python's. Syntax and
//! operations may be added only where they are an error today. `docs/python.md` describes the language and its
//! differences from Python.
//!
//! A step is limited to [`MAX_OPERATIONS`] and a process to [`MAX_MEMORY`]. Exceeding either stops the process,
//! but is no fault of the program: see [`Diagnostic::limit`].
//!
//! | module | role |
//! |---|---|
//! | `lexer`, `parse`, `ast` | from source text to a syntax tree with resolved names, or to diagnostics |
//! | `references`, `check`, `program` | whole-program checks, and the compiled program |
//! | `variables`, `mentions`, `order` | what each variable holds, how it is used, and whether the order of its dict matters |
//! | `loops` | the loops whose iterations are independent |
//! | `calls` | the rewriting of `async def` and `await` into plain functions, and the scheduler of tasks |
//! | `declarations`, `faults` | `NAME: assume = ...`, and faulty processes in properties |
//! | `warnings`, `differences` | valid code that is probably unintended, or means something else in Python |
//! | `library` | the names and parameters of the built-in functions and methods |
//! | `interpreter`, `value` | the interpreter and its values |
//! | `process`, `dispatch`, `property_cache` | a process that runs a program, the handler of each event, and a cache of the results of properties |
//! | `boot` | the top level, at a start or a restart |
//! | `class`, `show`, `band` | enums and records, `NAME: show = ...`, and the variables for a diagram's bands |
//! | `assertions` | the `assert` statements that are checked like properties |
//! | `observations` | the warnings, assertions and changes that the steps of a process have met |
//! | `supplied` | the proposals and the clock that a grader supplies |
//! | `excerpt` | the lines that a setting affects |
//! | `bilingual` | comments and strings in two languages |
//! | `flow` | the data flow of a replayed run, which explains a violation |

mod assertions;
mod ast;
mod band;
mod bilingual;
mod boot;
mod calls;
mod check;
mod class;
mod declarations;
mod diagnostic;
mod differences;
mod dispatch;
mod excerpt;
mod faults;
mod flow;
mod interpreter;
mod labels;
mod lexer;
mod library;
mod loops;
mod mentions;
mod observations;
mod order;
mod parse;
mod process;
mod program;
mod property_cache;
mod references;
mod show;
mod supplied;
mod value;
mod variables;
mod warnings;

pub use assertions::Assertion;
pub use bilingual::{in_language, translation};
pub use calls::{
    AwaitTimer, DUPLICATE, HeldLock, ResultUse, TOO_LATE, Wait, Waiting, answered_kind,
    deadlocked_waits,
};
pub use class::Class;
pub use declarations::{Count, CrashModel, DECLARATION_SUBJECTS, Declarations, Problem};
pub use diagnostic::{Diagnostic, SourceLocation};
pub use differences::runtime::Difference;
pub use excerpt::Excerpt;
pub use faults::{Faults, Scope};
pub use flow::{
    Comparison, Families, Family, FamilyPart, Finding, FlowEvent, FlowGraph, KeyEvent, Witness,
};
pub use interpreter::{Effect, MAX_MEMORY, MAX_OPERATIONS, TimerKeys, operation_count};
pub use observations::{Observations, speculate};
pub use parse::{Storage, Variable, similar_name};
pub use process::{Message, Process, Quorum, Reaction, Stimulus};
pub use program::{Handler, Program, ProgramProperty, TemporalOperator, TruthValues, compile};
pub use show::Shown;
pub use supplied::{Clock, SuppliedInputs};
pub use value::{Items, Value};
