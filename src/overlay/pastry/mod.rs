//! Pastry: prefix routing on a ring of identifiers, with entries chosen by proximity.
//!
//! A. Rowstron and P. Druschel, *Pastry: Scalable, decentralized object location and routing for
//! large-scale peer-to-peer systems*, Middleware 2001.
//!
//! Identifiers are read as digits of `b` bits. Each hop usually reaches a node that shares one more
//! digit with the key. A node has three tables:
//!
//! * Row `i` of the **routing table** holds, for each digit, a nearby node that shares `i` digits with
//!   this one and continues with that digit. It keeps routes short.
//! * The **leaf set** holds the `|L|` adjacent nodes on the ring. It makes the last hop correct, unless
//!   `|L|/2` adjacent nodes fail at once.
//! * The **neighbourhood set** holds the `|M|` nearest nodes in the plane.
//!
//! [`node`] has the rules of one node. [`Pastry`] runs them on a [`Dht`](crate::dht::Dht). The paper's
//! experiments consist of [`Job`]s: [`Joins`], [`Lookups`] and [`Upkeep`].

mod ideal;
mod jobs;
mod large;
mod lookups;
pub mod node;
mod open;
pub mod parameters;
mod route;
mod settings;

pub use crate::dht::End;
pub use crate::network::Contact;
pub use ideal::{Quality, quality};
pub use jobs::{Job, Joins, Upkeep};
pub use large::{Pastry, Repairs};
pub use lookups::{Keys, Lookups, Outcome};
pub use node::{PastryNode, Rule, Side, Tables, Variant};
pub use route::{Hop, Walk};
pub use settings::{Aim, Fallback, Heuristic, JoinMode, JoinProtocol, Settings, Uptake};
