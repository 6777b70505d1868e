//! The processes and messages that the network of a card hides or fades.

use super::marker::is_tampered_with;
use crate::scene::look::Surface;
use bivalent_wire::link::figure::hides_process;
use bivalent_wire::{LossView, MessageView, RunView};
use std::collections::BTreeSet;

/// The parts of a run that are not drawn in full.
#[derive(Clone, Default, PartialEq)]
pub(super) struct Omissions {
    processes: BTreeSet<u32>,
    /// The hidden kinds of message, each with its display name.
    kinds: Vec<(String, String)>,
    undelivered: BTreeSet<String>,
    /// The messages that the coming chapter is not about, if there is one.
    aside: Option<BTreeSet<String>>,
    /// True for an overlay, whose ring needs every node.
    keeps_discs: bool,
    /// True unless a task or a program may depend on the messages that a process sends to itself.
    hides_messages_to_self: bool,
}

impl Omissions {
    pub fn new(view: &RunView, surface: Surface) -> Self {
        // In a lesson and in the workbench, the user needs every process and message.
        if surface != Surface::Card {
            return Self::default();
        }

        let is_hidden = |id: &u32| hides_process(&view.hidden, *id);
        let mut processes: BTreeSet<u32> =
            view.processes.iter().map(|process| process.id).filter(is_hidden).collect();
        if processes.len() == view.processes.len() {
            processes.clear();
        }
        Self {
            processes,
            kinds: view.kinds.iter().filter(|it| view.hidden.contains(&it.0)).cloned().collect(),
            undelivered: view.undelivered.iter().cloned().collect(),
            aside: view.script.faded.as_ref().map(|ids| ids.iter().cloned().collect()),
            keeps_discs: view.overlay.is_some(),
            hides_messages_to_self: view.challenge.is_none() && view.program.is_none(),
        }
    }

    pub fn hides_process(&self, id: u32) -> bool {
        !self.keeps_discs && self.processes.contains(&id)
    }

    pub fn hides_link(&self, from: u32, to: u32) -> bool {
        self.processes.contains(&from) || self.processes.contains(&to)
    }

    pub fn hides_message(&self, message: &MessageView) -> bool {
        let is_local = message.from == message.to && !is_tampered_with(message);
        is_local && self.hides_messages_to_self || self.is_hidden_by_author(message)
    }

    pub fn is_hidden_by_author(&self, message: &MessageView) -> bool {
        self.hides_link(message.from, message.to)
            || self.kinds.iter().any(|(kind, _)| *kind == message.kind)
    }

    pub fn hides_loss(&self, loss: &LossView) -> bool {
        self.hides_link(loss.from, loss.to)
            || self.kinds.iter().any(|(_, title)| *title == loss.title)
    }

    /// True if the coming chapter is about other messages.
    pub fn is_aside(&self, message: &MessageView) -> bool {
        self.aside.as_ref().is_some_and(|ids| ids.contains(&message.id))
    }

    /// True during a chapter for a loss at a crashed process, which only repeats that it is down.
    pub fn fades_loss(&self, loss: &LossView) -> bool {
        self.aside.is_some() && loss.is_at_receiver
    }

    pub fn is_undelivered(&self, message: &MessageView) -> bool {
        self.undelivered.contains(&message.id)
    }
}
