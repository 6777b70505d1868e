//! A step of a replica, from which its explanation and its moments are worded.

use super::config::Config;
use super::messages::Output;
use super::process::PbftProcess;
use super::state::ReplicaState;
use bivalent_engine::run::{Step, Transition};
use bivalent_engine::sim::GlobalState;
use bivalent_wire::words::Language;

/// A step with the replica's states around it.
pub struct ReplicaTransition<'a> {
    pub step: &'a Step<'a, PbftProcess>,
    pub config: &'a Config,
    pub before: &'a ReplicaState,
    pub after: &'a ReplicaState,
    pub all: &'a dyn GlobalState<PbftProcess>,
    pub language: Language,
}

impl<'a> ReplicaTransition<'a> {
    /// Returns `None` for a step of a client.
    pub fn new(transition: &Transition<'a, PbftProcess>) -> Option<Self> {
        let Transition { step, before, after, all, language } = *transition;
        let (old, new) = (before.as_replica()?, after.as_replica()?);
        let config = &new.config;
        Some(Self { step, config, before: &old.state, after: &new.state, all, language })
    }

    pub fn is_byzantine(&self) -> bool {
        self.all.state_of(self.step.process).is_byzantine
    }

    pub fn enters_view(&self) -> bool {
        self.step.outputs.iter().any(|output| matches!(output, Output::EnteredView(_)))
    }

    /// True if the replica has stored a vote for a view that it has not entered yet.
    pub fn keeps_vote(&self) -> bool {
        self.after.future_votes.len() > self.before.future_votes.len()
    }
}
