//! A deterministic simulator and model checker for distributed algorithms.
//!
//! A run is a link: the same link gives the same events, natively and in every browser.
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
//! # Public interface
//!
//! | module | use |
//! |---|---|
//! | [`session`] | open, step, inspect and model-check a run |
//! | [`history`] | read a history of operations and check its consistency |
//! | [`wire`] | the commands and views that the page and the engine exchange |
//! | [`words`] | languages and localised text |
//! | [`worker`] | serve the page's commands |
//! | [`export`] | write a run as SVG, PNG, text, HTML or JSON |
//!
//! The other re-exports exist for the tests and benchmarks, and may change.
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
//! | `wire/` | commands, views, link syntax, localised text, the schedule of the search portfolio |
//! | `draw/` | layout of the stage and the space-time diagram, as shapes and SVG |
//! | `raster/` | SVG to PNG, with an embedded font |
//! | `consistency/` | checkers for linearizability and other consistency models |
//! | `history/` | history files (Jepsen, JSON), verdicts as text, the history editor |
//! | `engine/` | the simulator ([`sim`]), property monitors ([`check`]), scenarios and branches ([`run`]) |
//! | `language/` | the Python-like language for users' own protocols |
//! | `overlay/` | Pastry, One-Hop, Chord and Kademlia |
//! | `protocols/` | Paxos, Raft, PBFT and the others, each with its scenarios and injected bugs |
//! | `statespace/` | exploration of a state space whose states are numbered, and its reductions |
//! | `session/` | one open run: its link, file, branches and views |
//! | `modelcheck/` | the search for counterexamples, and the FLP adversary |
//! | `playground/` | joins runs, overlays and histories: worker, gallery, courses, exports |
//! | `validation/` | reproduces figures of papers, and fuzzes the verdicts |
//! | `cli/` | the `bivalent` command |
//! | `page/` | the user interface, in Yew; it uses only `wire` and `draw` |
//! | `web/` | entry points of the WebAssembly programs: page, embed and worker |

pub use bivalent_history as history;
pub use bivalent_playground::{export, worker};
pub use bivalent_wire as wire;
pub use bivalent_wire::{phrase, say, words};

/// Opens runs, overlays and histories from links and files.
pub mod session {
    #[cfg(feature = "cli")]
    pub use bivalent_playground::{
        Cluster, EarlyStop, Network, ParallelOptions, ParallelResult, Reductions, SearchProgress,
        SearchStrategy,
    };
    pub use bivalent_playground::{
        Condition, ConditionError, ConditionFacts, Document, Link, LinkError, MAX_STEPS, OpenError,
        RunFileError, SavedTreeError, Session, first_link, gallery, import, json, link_of, open,
        open_at_link_step, open_at_start, open_leniently, plain_link, recent_events, restore, task,
    };
    #[cfg(feature = "cluster")]
    pub use bivalent_playground::{DistributedSearch, VisitedSet, WorkItem};
}

pub use bivalent_draw as draw;
pub use bivalent_engine::{check, run, sim};
pub use bivalent_modelcheck::{explore, flp};
pub use bivalent_overlay as overlay;
#[cfg(feature = "cli")]
pub use bivalent_playground::{exercises, lesson};
pub use bivalent_protocols as protocols;
#[cfg(feature = "cli")]
pub use bivalent_validation::{papers, refute};
