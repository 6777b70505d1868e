//! The views of a simulation run.
//!
//! | on the page | modules |
//! |---|---|
//! | processes and messages in flight, with their context menus | `stage/`, `menu/`, `shortcuts`, `partition` |
//! | space-time diagram | `diagram/` |
//! | one sequence number of PBFT | `phases` |
//! | playback, undo, branches, run until, notes | `timeline`, `branches`, `until`, `note` |
//! | the current event and the verdicts | `status`, `properties` |
//! | details of the selection | `inspector` |
//! | past and pending events, message counts, a metric over time | `events`, `pending`, `matrix`, `curve` |
//! | replicated logs, and one scenario under two protocols | `replicated_log/`, `side_by_side` |
//! | the clients' operations | `client_history` |
//! | a program, and its editor in tasks and lessons | `program/` |
//! | the actions for a sequence diagram | `trace` |
//! | the graph of configurations | `graph/` |
//! | the sentence, hints and screen-reader announcements | `narration`, `gestures`, `announcer` |
//! | any of these views, by its kind | `panel` |

pub mod announcer;
pub mod branches;
pub mod client_history;
pub mod curve;
pub mod diagram;
pub mod events;
pub mod gestures;
pub mod graph;
pub mod inspector;
pub mod legend;
pub mod matrix;
pub mod menu;
pub mod narration;
pub mod node_tables;
pub mod note;
pub mod panel;
pub mod partition;
pub mod pending;
pub mod phases;
pub mod process_table;
pub mod program;
pub mod properties;
pub mod quorums;
pub mod replicated_log;
pub mod route;
pub mod shortcuts;
pub mod side_by_side;
pub mod spread;
pub mod stage;
pub mod status;
pub mod timeline;
pub mod trace;
pub mod track;
pub mod until;
