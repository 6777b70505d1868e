//! Bivalent: a playground in a web page where people break distributed algorithms.
//!
//! A Rust core, compiled to WebAssembly, runs the algorithms; a page lets people drag processes,
//! drop messages, crash and recover, and shows at every moment whether agreement, validity and
//! termination still hold, and why. A run is a link: whoever opens it sees the same run, event for
//! event. The name is FLP's word for a configuration from which both outcomes can still be reached.
//!
//! # Where things are
//!
//! Each folder of `src/` with a `Cargo.toml` is a crate, and uses only those that stand above it:
//!
//! | crate | look here for | not here |
//! |---|---|---|
//! | `common/`: [`words`] | the two languages, lists and errors as sentences. Each text itself stands where it is said | |
//! | `common/`: [`wire`] | the types that the page and the engine exchange: commands, views, links as text. Plain data | computation |
//! | `common/`: [`draw`] | the stage, the space-time diagram and other pictures: where everything lies, as shapes and SVG | components, the browser |
//! | `common/`: [`widening`] | which piece of a search comes next, and what all of them come to | the pieces |
//! | `consistency/` | checkers of linearizability and other consistency models | files, words |
//! | `search/` | the walk over configurations that are numbers | what the numbers mean |
//! | `history/` | histories of operations from files, and what the checkers say of them in words; in [`lab`](history::lab) those that a reader draws | how they are judged |
//! | `engine/`: [`sim`] | the simulator: processes, messages, network, schedule, clocks, dice, what an intervention does | protocols, properties |
//! | `engine/`: [`check`] | properties and their verdicts: agreement, validity, termination, total order, consistency, assumptions | how a run is scheduled or drawn |
//! | `engine/`: [`run`] | a run over time: scenario, parameters, interventions as text and in words, log, snapshots, undo, branches | a particular protocol |
//! | [`protocols`] | a folder for each protocol, with its rules, messages, built-in scenarios, bugs and texts | each other |
//! | [`overlay`] | the algorithms of peer-to-peer overlays (Pastry, One-Hop, Chord, Kademlia): nodes, tables, lookups, churn; in `open` what makes one usable: jobs, links, views | runs of processes, components |
//! | `raster/` | SVG to PNG, with its font | what is drawn |
//! | `page/` | whatever a visitor sees, drags or clicks, in Yew: components, icons, menus, dialogs and their texts, the stage, rings of overlays, playback, lessons on the page, embeds, what scripts hear. It knows of the engine only what is in `common/` | how a protocol works |
//! | `web/` | the programs that a browser runs: the page, an embed, the engine in its worker | more than their beginning |
//!
//! This crate joins them to what people open and call:
//!
//! | module | look here for | not here |
//! |---|---|---|
//! | [`explore`] | the search for a run that breaks a promise or gets stuck: a protocol as numbers, and the way back to a run | the page |
//! | [`adversary`] | the proof of FLP's theorem as a player: what is still open in a run, and who has to be late to keep it so | the page |
//! | [`session`] | the run that is open: its view, its link, kept trees, files, the gallery, tasks and conditions | who is calling |
//! | [`export`] | a run as a file: SVG, PNG, text, sequence diagrams, a page that plays | the browser |
//! | [`worker`] | serves the page's commands, one after the other | the browser |
//! | `papers` | experiments that reproduce the figures of the overlays' papers | the page |
//! | `cli` | the command `bivalent`: arguments, tables and plots that it prints, for runs and overlays | the page |
//! | `exercises` | questions and tasks as courses set them, with their answers | how they are judged |
//! | `lesson` | reads lessons from Markdown and checks them against their runs, at build time | the page |
//! | `refute` | tries to refute verdicts by random runs | the page |
//!
//! # How a command travels
//!
//! Somebody crashes `p0`. The page sends the command `act crash.0` to the worker, which holds the
//! open [`session::Session`]. The [`run::Tree`] reads the text as a [`sim::Action`], asks the
//! [`sim::Engine`] whether it is possible, starts a branch whose scenario has one
//! [`run::Intervention`] more, and takes a step. The engine tells the log and the
//! [`check::Monitor`]s what happened. The worker answers with a [`wire::View`]: plain data in the
//! words of one language, which the page draws, and in it the link that replays exactly this. The
//! same response brings the [`wire::News`] of the run's log: the events that the page lacks.
//!
//! # What must stay true
//!
//! * **A run is data.** A [`run::Scenario`] with its interventions determines it; everything else is
//!   derived and can be thrown away.
//! * **A configuration is a value** that can be cloned, compared and fingerprinted; time, sequence
//!   numbers, dice and log are around it.
//! * **A process is a deterministic state machine.** It draws no dice and does no I/O, and of time it knows what its own
//!   clock shows.
//! * **A verdict carries its evidence**, and a finite run alone never violates a liveness property.
//! * **Everything has a name that stays**: a message is its sender and its send number.
//! * **The same scenario gives the same digest** natively and in every browser: integers only, no
//!   iteration over hash maps, one [`sim::Digest`], every draw keyed by what it is for
//!   ([`sim::Dice`]), so that dropping one message shifts no other's latency.
//!
//! # Decisions worth knowing
//!
//! * An intervention *is* a step: `12:crash.0` says that the twelfth step of the run is the crash.
//!   One that is not possible when its step comes takes the step, says so, and changes nothing, so
//!   that links of one variant of a protocol can be replayed on another.
//! * Every gesture starts a branch as data, another value of a parameter included; the tree shows
//!   those that have a future of their own. Undo goes back to where the gesture was made.
//! * To move an arrival is two interventions at most: hold the message where it arrived, let it go
//!   where it is to arrive. So what came before stays as it was, to the byte.
//! * Every run has causes and Lamport times. The log computes them; where a protocol keeps Lamport clocks, it takes
//!   theirs, so that a run has one numbering.
//! * Sentences stand in the module that says them, in every language side by side
//!   ([`say!`], [`phrase!`]): one that lacks a language does not compile.
//! * A protocol is a value ([`run::Protocol`]), and everything that is open runs through one type of process,
//!   [`protocols::AnyProcess`]: so the engine, the search and the session are compiled once, however many protocols
//!   there are. Tests and benchmarks can take a protocol by its own type, which is faster by a tenth to a fifth.

pub mod adversary;
#[cfg(feature = "cli")]
pub mod cli;
#[cfg(feature = "cli")]
pub mod exercises;
pub mod explore;
pub mod export;
#[cfg(feature = "cli")]
pub mod lesson;
#[cfg(feature = "cli")]
pub mod papers;
#[cfg(feature = "cli")]
pub mod refute;
pub mod session;
pub mod worker;

pub use bivalent_draw as draw;
pub use bivalent_engine::{check, run, sim};
pub use bivalent_history as history;
pub use bivalent_overlay as overlay;
pub use bivalent_protocols as protocols;
pub use bivalent_wire as wire;
pub use bivalent_wire::{phrase, say, widening, words};
