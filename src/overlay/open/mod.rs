//! Large overlays that are opened by a link: actions, undo, jobs and views.
//!
//! A large overlay keeps no event log. Its link (`#v1/pastry?nodes=64&seed=7&do=kill.12`) lists every
//! action, so that it can be shared and undone. The view shows totals over all nodes, and on request
//! the tables of one node or the hops of one lookup.
//!
//! | Module | Contents |
//! |---|---|
//! | `session` | The open link, undo and redo, and the page's commands |
//! | `simulation` | Applies actions, and runs the current job |
//! | `overlay` | The trait by which each overlay supplies its lookups, tables and texts |
//! | `dht` | That trait's implementation for Pastry, Chord and Kademlia |
//! | `properties`, `violations` | The properties, and the record of their violations |
//! | `names` | The names of nodes and keys in texts |
//! | `link`, `question`, `action`, `parameters`, `gallery` | Links and built-in scenarios |
//! | `comparison` | The four overlays side by side |

pub(super) mod action;
mod comparison;
pub(super) mod dht;
pub(super) mod digits;
mod errors_zh;
mod gallery;
pub(super) mod link;
pub(super) mod names;
pub(super) mod overlay;
pub(super) mod parameters;
pub(super) mod properties;
mod question;
pub(super) mod samples;
mod session;
pub(super) mod simulation;
mod violations;

pub use action::{ActionError, OverlayAction};
pub use gallery::overlays;
pub use link::{MAX_ACTIONS, OverlayError, OverlayLink};
pub use parameters::{OverlayInfo, OverlayKind};
pub use session::OverlaySession;
