//! The language in which visitors write their own protocols: a small part of Python, for processes that react.
//!
//! A program is read once, and then each process is a value: a stimulus goes in, effects come out. It has no clock,
//! no randomness and no I/O, and a step ends within a budget of time and memory, whatever was typed.
//!
//! Names say what a function is for. `on_start` runs when a process starts, `on_KIND(sender, ...)` receives what
//! `send(to, "KIND", ...)` sends, and `on_NAME()` runs when `set_timer("NAME", ...)` runs out. Any other `on_...` is an
//! input: a button on the page. `never_...`, `always_...` and `eventually_...` are promises over all processes.
//!
//! ```
//! use bivalent_language::{Effect, Process, Stimulus, read};
//!
//! let program = read(
//!     "seen: disk = 0\n\
//!      \n\
//!      def on_tell(value):\n    \
//!          send(others, \"news\", value)\n\
//!      \n\
//!      def on_news(sender, value):\n    \
//!          seen = max(seen, value)\n",
//! )?;
//! let mut teller = Process::new(&program, 0, 2, &[]);
//! let mut listener = Process::new(&program, 1, 2, &[]);
//!
//! let told = teller.react(Stimulus::Input("tell".into(), Some(7)));
//! let [Effect::Send { to: 1, message }] = &told.effects[..] else { panic!("{told:?}") };
//! let heard = listener.react(Stimulus::Receive(0, message.clone()));
//! assert_eq!(heard.effects, [Effect::Persist(listener.disk())]);
//! assert_eq!(heard.lines, Some((6, 7)));
//! # Ok::<(), Vec<bivalent_language::Mistake>>(())
//! ```
//!
//! # Version 1
//!
//! Links carry programs, so that what a program means never changes. New syntax is added only where today's programs
//! get a mistake.
//!
//! ```text
//! program   = { variable | function }
//! variable  = NAME [ ":" ( "disk" | "setting" ) ] "=" values
//! function  = "def" NAME "(" [ NAME { "," NAME } ] ")" block
//! block     = ":" simple | ":" NEWLINE INDENT { statement } DEDENT
//! statement = "if" value block { "elif" value block } [ "else" block ]
//!           | "for" names "in" values block | simple
//! simple    = places "=" values | place ( "+=" | "-=" | "*=" | "//=" | "%=" | "|=" ) values
//!           | "return" [ values ] | "pass" | "assert" value [ "," value ] | call
//! value     = value "if" value "else" value | value OPERATOR value | ( "not" | "-" ) value
//!           | value "[" values "]" | value "[" [ value ] ":" [ value ] "]" | value "." NAME | call
//!           | NUMBER | "text" | f"text {value}" | "None" | "True" | "False" | NAME | "(" [ values ] ")"
//!           | "[" items "]" | "{" items "}" | "{" value ":" value, ... "}"
//! call      = [ value "." ] NAME "(" items ")"
//! items     = values | value "for" names "in" value [ "if" value ]
//! OPERATOR  = or and == != < <= > >= in, not in, is, is not | & + - * // %     (weakest first)
//! ```
//!
//! * A variable at the top belongs to each process. With `disk` it survives a crash; with `setting` it is a control on
//!   the page. Functions change it without `global`.
//! * Every process is given `me`, `n`, `everyone`, `others`, `majority`, `decided` and `proposed`.
//! * Effects: `send`, `set_timer`, `cancel_timer`, `propose`, `decide`, `deliver`, `stamp`, `ignore`, `log`. What changed
//!   on disk is written before the next message, proposal, decision or delivery, and at the end of the step.
//! * `choice(items)` picks one at random: the engine draws, or a search tries all.
//! * Functions: `len min max sum any all sorted range list set`. Methods: `append add remove discard pop get keys values
//!   items count`.
//! * Values are None, True and False, whole numbers of 64 bits, texts, tuples, lists, sets and dicts. Unlike in Python
//!   they are never shared (`b = a` copies), sets and dicts are walked in order, and values of different types can be
//!   sorted.
//! * A step has a budget of [`STEPS`], a process of [`MEMORY`]. What exceeds them is a mistake with its line.
//!
//! | module | what it does |
//! |---|---|
//! | `token`, `parse`, `tree` | from a text to a syntax tree, or to mistakes in a teacher's words |
//! | `uses`, `check`, `program` | whether the parts of a program fit together, and what it says of itself |
//! | `warnings` | valid code that probably does not do what its author meant |
//! | `run`, `value` | the interpreter and its values |
//! | `process` | a process that runs a program |
//! | `examples` | the programs that come with the language |

mod check;
mod examples;
mod mistake;
mod parse;
mod process;
mod program;
mod run;
mod token;
mod tree;
mod uses;
mod value;
mod warnings;

pub use examples::{EXAMPLES, Example};
pub use mistake::{Mistake, Spot};
pub use parse::{Storage, Variable};
pub use process::{Message, Process, Quorum, Reaction, Stimulus};
pub use program::{Demand, Handler, Program, Promise, read};
pub use run::{Effect, MEMORY, STEPS, operations};
pub use value::{Items, Value};

/// The version of the language, as links name it.
pub const VERSION: u32 = 1;
