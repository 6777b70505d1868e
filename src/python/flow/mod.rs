//! The data flow of a run, from which a violation is explained.
//!
//! The run is replayed with an interpreter that records each value as a node, with the nodes that it
//! came from. This is dynamic slicing (Agrawal and Horgan, 1990). Searches and ordinary runs record
//! nothing.
//!
//! | module | role |
//! |---|---|
//! | `replay` | adds the steps of processes to the graph |
//! | `provenance` | follows a value back to its creation |
//! | `witness` | finds the values on which the result of a property, or a runtime error, depends |
//! | `key_events` | selects the lines that created, chose, discarded and stored them |
//! | `families` | groups the variables between which values can move, from the program's text alone |

mod families;
mod key_events;
mod provenance;
mod replay;
mod witness;

use crate::ast::Operator;
use crate::diagnostic::SourceLocation;
use crate::library::Builtin;
use crate::process::Message;
use crate::program::Program;
use crate::value::{Measure, Value};
use std::cell::Cell;
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

pub use families::{Families, Family, FamilyPart};
pub use key_events::{FlowEvent, KeyEvent};
pub use witness::{Comparison, Finding, Witness};

/// The work after which an explanation is abandoned, in visited values.
const MAX_WORK: u32 = 8_000_000;
/// The work that a node counts as. It limits a graph to about 50 MB.
const NODE_WORK: u32 = 32;

pub(crate) type NodeId = usize;

/// The way in which a value is made from earlier ones. A part that is not where its source says,
/// such as a keyword argument, is sought among the operands.
#[derive(Clone, Debug)]
pub(crate) enum Source {
    /// The value is new.
    Created,
    Copy(NodeId),
    /// A child of a collection. The children of a dict are its keys and values, alternating.
    Child(NodeId, usize),
    /// Each operand is one item.
    Items,
    Zip,
    /// Each operand is a key with its value.
    Pairs,
    /// The items of a sequence from an index on.
    Slice(NodeId, usize),
    /// The concatenation of two sequences.
    Joined(NodeId, NodeId),
    /// The values of a dict.
    Values(NodeId),
    /// The pairs of a dict.
    Entries(NodeId),
    /// The value's parts occur somewhere in the operands, or else are new.
    Among,
    /// An earlier value that was changed in place, with parts of the operands.
    Changed(NodeId),
}

/// The meaning of a node for an explanation.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Role {
    Expression,
    Comparison(Operator),
    Call(Builtin),
    /// The named parameter of a handler gets a sender, an input or a timer's key.
    Argument(String),
    /// A process variable is written: its index and its previous node.
    Store(usize, NodeId),
    /// A process variable, by index, has its initial value.
    Initial(usize),
    /// A restart resets a process variable, by index.
    Reset(usize),
    /// After a restart, the top level computes a volatile variable, by index, from the disk.
    Restored(usize),
    /// A message of this kind is sent. The value is the tuple of its fields.
    Send(Arc<str>),
    Forge(Arc<str>),
    /// A property reads a process variable, by index.
    Read(usize),
}

#[derive(Clone, Debug)]
pub(crate) struct Node {
    pub value: Value,
    pub source: Source,
    pub role: Role,
    /// The nodes that determine the value.
    pub operands: Vec<NodeId>,
    /// The innermost condition under which the value was computed.
    pub guard: Option<NodeId>,
    pub at: SourceLocation,
    pub step: u32,
    pub process: u32,
}

/// The values of a run, and their dependencies.
#[derive(Default)]
pub struct FlowGraph {
    program: Arc<Program>,
    pub(crate) nodes: Vec<Node>,
    /// The current node of each variable of each process.
    variables: BTreeMap<u32, Vec<NodeId>>,
    /// The node of each message, by step, sender and receiver.
    sent: BTreeMap<(u32, u32, u32, Message), NodeId>,
    /// The message that each step handled, with its receiver and the line of its handler.
    received: BTreeMap<u32, (NodeId, u32, u32)>,
    /// The messages of each process's steps that wait for a random choice.
    pending: BTreeMap<u32, VecDeque<Option<NodeId>>>,
    /// The step, process and line of each restart.
    restarts: Vec<(u32, u32, u32)>,
    /// The values with which each process has last stopped at a runtime error.
    failed_operands: BTreeMap<u32, Vec<NodeId>>,
    /// The step and the process that are being recorded.
    now: (u32, u32),
    work: Cell<u32>,
}

impl FlowGraph {
    pub fn new(program: &Arc<Program>) -> Self {
        Self { program: program.clone(), ..Self::default() }
    }

    /// True if the run is too large. All results must then be discarded.
    pub fn is_abandoned(&self) -> bool {
        self.work.get() > MAX_WORK
    }

    /// True if no function names a variable to change it, and no step changed it by another name.
    fn is_constant(&self, variable: usize) -> bool {
        let is_initial =
            |nodes: &Vec<NodeId>| matches!(self.nodes[nodes[variable]].role, Role::Initial(_));
        !self.program.variables[variable].is_mutated && self.variables.values().all(is_initial)
    }

    /// Counts work. Returns false once there is too much.
    pub(crate) fn spend(&self, work: u32) -> bool {
        self.work.set(self.work.get().saturating_add(work));
        !self.is_abandoned()
    }

    pub(crate) fn add(
        &mut self,
        value: Value,
        source: Source,
        role: Role,
        at: SourceLocation,
    ) -> NodeId {
        let is_shared = matches!(source, Source::Copy(_) | Source::Child(..));
        let values = if is_shared { 0 } else { value.size().values };
        self.spend(NODE_WORK + values.saturating_mul(4).min(MAX_WORK));
        let (step, process) = self.now;
        self.nodes.push(Node {
            value,
            source,
            role,
            operands: Vec::new(),
            guard: None,
            at,
            step,
            process,
        });
        self.nodes.len() - 1
    }

    pub(crate) fn add_message(&mut self, to: u32, message: &Message, node: NodeId) {
        self.spend(NODE_WORK);
        self.sent.insert((self.now.0, self.now.1, to, message.clone()), node);
    }
}
