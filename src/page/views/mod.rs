//! The views: panels, dialogs, menus and drawings. All render the same state.
//!
//! | on the page | files |
//! |---|---|
//! | header, broken rules, notices | `header`, `broken`, `update`, `failure` |
//! | stage: processes and messages that can be dragged | `stage/` |
//! | context menus of processes, messages and links | `menu/` |
//! | space-time diagram | `diagram/` |
//! | timeline: playback, undo, branches, run until | `timeline`, `twigs`, `until` |
//! | verdicts, and whether a violation was avoidable | `lanes`, `hindsight` |
//! | suggestions for the next step | `prompts` |
//! | details of what is selected | `inspector` |
//! | list of events, pending events, notes | `events`, `pending`, `note` |
//! | replicated log, message counts, a measure over time | `ledger`, `matrix`, `curve` |
//! | logs that can part, and one story under two protocols | `logs`, `side_by_side` |
//! | network and crash settings, parameters | `network`, `setup` |
//! | branches and their comparison | `branches`, `compare` |
//! | search for violations, FLP as a game | `explore`, `undecided` |
//! | failure models by protocol | `failures` |
//! | gallery, tour of the papers, help | `gallery`, `tour`, `help` |
//! | lessons | `lessons` (list), `lesson` |
//! | a visitor's own protocol, and what it survives | `program`, `trials` |
//! | sharing: links, embeds, files, questions | `share`, `snippet`, `exports`, `ask/` (author), `question/` and `worksheet` (reader), `exercises`, `paper` |
//! | histories of operations, and their consistency | `lab/` |
//! | overlays: ring, routes, nodes, measurements | `ring/` |

mod ask;
pub mod branches;
pub mod broken;
pub mod compare;
pub mod curve;
pub mod diagram;
pub mod events;
pub mod exercises;
pub mod explore;
pub mod exports;
pub mod failure;
pub mod failures;
pub mod gallery;
pub mod header;
pub mod help;
mod hindsight;
pub mod inspector;
pub mod lab;
pub mod lanes;
pub mod ledger;
pub mod lesson;
pub mod lessons;
pub mod logs;
pub mod matrix;
pub mod menu;
pub mod network;
pub mod note;
mod paper;
pub mod pending;
pub mod program;
pub mod prompts;
pub mod question;
pub mod ring;
pub mod setup;
pub mod share;
pub mod side_by_side;
mod snippet;
pub mod stage;
pub mod timeline;
mod tour;
mod trials;
mod twigs;
pub mod undecided;
pub mod until;
pub mod update;
pub mod worksheet;
