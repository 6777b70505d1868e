//! A deterministic simulator and model checker for distributed algorithms.
//!
//! # Write a protocol and check it
//!
//! 1. Implement [`sim::Process`], a state machine that reacts to messages and timers. It performs no
//!    I/O: it only records what to send and to persist in its [`sim::Effects`].
//! 2. Implement [`run::Protocol`], which creates the processes, and a [`check::Monitor`] for each
//!    property.
//! 3. Give the initial state to an [`explore::ModelChecker`]. It tries every order of messages and
//!    faults within your bounds, and returns a counterexample if a property can fail.
//!
//! This is `examples/election.rs`, which finds that a vote must survive a crash:
//!
#![doc = concat!("```no_run\n", include_str!("../examples/election.rs"), "```")]
//!
//! # Run a built-in protocol
//!
//! A link determines a run: the same link gives the same events, natively and in every browser.
//!
//! ```
//! use bivalent::session;
//! use bivalent::wire::VerdictStatus;
//! use bivalent::words::Language;
//!
//! let mut run = session::open("#v1/paxos?n=3")?;
//! run.act("crash.2")?;
//! run.step(100);
//! let verdicts = run.verdicts(Language::English);
//! assert!(verdicts.iter().all(|(_, verdict)| verdict.status != VerdictStatus::Violated));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! # Modules
//!
//! | module | use |
//! |---|---|
//! | [`sim`], [`check`], [`run`] | write processes, properties and protocols, and simulate them |
//! | [`explore`] | model-check a protocol |
//! | [`session`] | open a link, and step, inspect and model-check its run |
//! | [`history`] | read a history of operations and check its consistency |
//! | [`export`] | write a run as SVG, PNG, text, HTML or JSON |
//! | [`wire`], [`worker`] | the commands and views that the page and the engine exchange, and their server |
//! | [`words`] | languages and localized text |
//!
//! These modules and the items in the two examples keep working in later versions. All other items
//! may change.
//!
//! # Crates
//!
//! Every folder of `src/` is a crate, and uses only crates above it in this table.
//! `docs/architecture.md` has the diagram, the path of a command and the invariants.
//!
//! | folder | contents |
//! |---|---|
//! | `content/` | reads the TOML files of scenarios and exercises, for build scripts and tests |
//! | `testing/` | the sizes of the samples that tests take |
//! | `wire/` | commands, views, link syntax, localised text |
//! | `portfolio/` | the schedule of the model checker's rounds, and their budgets |
//! | `draw/` | layout of the stage and the space-time diagram, as shapes and SVG |
//! | `raster/` | SVG to PNG, with an embedded font |
//! | `consistency/` | checkers for linearizability and other consistency models |
//! | `history/` | history files (Jepsen, JSON), verdicts as text, the history editor |
//! | `engine/` | the simulator ([`sim`]), property monitors ([`check`]), scenarios and branches ([`run`]) |
//! | `python/` | the interpreter of the Python subset for users' own protocols |
//! | `overlay/` | Pastry, One-Hop, Chord and Kademlia |
//! | `protocols/` | Paxos, Raft, PBFT and the others, each with its scenarios and injected bugs |
//! | `statespace/` | exploration of a state space whose states are numbered, and its reductions |
//! | `session/` | one open run: its link, file, branches and views |
//! | `modelcheck/` | the search for counterexamples, and the FLP adversary |
//! | `playground/` | joins runs, overlays and histories: worker, gallery, courses, exports |
//! | `validation/` | reproduces figures of papers, and fuzzes the verdicts |
//! | `cli/` | the `bivalent` command |
//! | `page/` | the user interface, in Yew; it uses only `wire`, `portfolio` and `draw` |
//! | `web/` | entry points of the WebAssembly programs: page, embed and worker |

#[doc(inline)]
pub use {
    bivalent_engine::{check, run, sim},
    bivalent_history as history,
    bivalent_modelcheck::explore,
    bivalent_playground as session,
    bivalent_playground::{export, worker},
    bivalent_wire as wire,
    bivalent_wire::{phrase, say, words},
};

// The tests and benchmarks use these.
pub use bivalent_draw as draw;
pub use bivalent_modelcheck::flp;
pub use bivalent_overlay as overlay;
#[cfg(feature = "cli")]
pub use bivalent_playground::course::{exercises, lesson};
pub use bivalent_protocols as protocols;
#[cfg(feature = "cli")]
pub use bivalent_validation::{papers, refute};
