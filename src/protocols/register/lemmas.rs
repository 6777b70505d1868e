//! The proof that the ABD register is linearizable, as checks for the random tester.
//!
//! Each key is a register of its own, whose operations are ordered by their tags.
//!
//! 1. A tag belongs to one value.
//! 2. A replica's tag never decreases.
//! 3. An operation counts a replica in its query only with a version at least as new as the one that
//!    the replica had at the invocation, and in its update only once the replica has its version.
//! 4. An operation returns only when a majority has its version or a newer one.
//! 5. Its version is at least as new as any that a majority had at its invocation. For a write, it
//!    is newer.
//!
//! By 4 and 5, the order of tags respects real time. By 1, a read returns the write that precedes it
//! in that order.

use super::Register;
use super::messages::{Body, Disk, Version};
use super::process::{AbdProcess, Phase};
use crate::shared::access::{OptionalKey, Output};
use crate::shared::swarm::{Checked, Lemmas, Transition, require};
use bivalent_engine::check::{ReadWriteEvent, StoreKey, Value};
use bivalent_engine::sim::ProcessId;
use std::collections::BTreeMap;

type Step<'a> = Transition<'a, AbdProcess>;
type Tag = (u32, ProcessId);

#[derive(Default)]
pub struct RegisterLemmas {
    replicas: u32,
    /// The value of each tag that was stored or sent in an update.
    values: BTreeMap<(StoreKey, Tag), Value>,
    /// For each process, the tags of all replicas at its last invocation.
    tags_at_invocation: BTreeMap<ProcessId, Vec<Tag>>,
}

impl Lemmas for RegisterLemmas {
    type Process = AbdProcess;
    type Protocol = Register;

    fn new(process: &AbdProcess, _: u32) -> Self {
        Self { replicas: process.config.replicas, ..Self::default() }
    }

    fn must_remember(process: &AbdProcess) -> Disk {
        process.disk
    }

    fn check(&mut self, step: &Step<'_>) -> Checked {
        self.check_versions(step)?;

        for &Output(key, event) in step.outputs {
            match event {
                ReadWriteEvent::InvokeRead | ReadWriteEvent::InvokeWrite(_) => {
                    // The process's own replica may already have changed in this step.
                    let mut tags = self.tags(step, key);
                    if let Some(own) = tags.get_mut(step.me.0 as usize) {
                        *own = step.before.process.local_version(key).tag;
                    }
                    self.tags_at_invocation.insert(step.me, tags);
                }
                ReadWriteEvent::ReadReturned(value) => {
                    self.check_return(step, key, value, false)?
                }
                ReadWriteEvent::WriteReturned(value) => {
                    self.check_return(step, key, value, true)?
                }
            }
        }
        self.check_replies(step)
    }
}

impl RegisterLemmas {
    fn check_versions(&mut self, step: &Step<'_>) -> Checked {
        let (before, after) = (step.before.process.disk.versions, step.after().disk.versions);
        for (key, (old, new)) in (0..).zip(before.into_iter().zip(after)) {
            require(new.tag >= old.tag, "a replica's tag never decreases")?;
            self.record(StoreKey(key), new)?;
        }

        for (_, message) in step.sent {
            if let Body::Update(version) = message.body {
                self.record(message.key.key_or_default(), version)?;
            }
        }
        Ok(())
    }

    fn record(&mut self, key: StoreKey, version: Version) -> Checked {
        let first = *self.values.entry((key, version.tag)).or_insert(version.value());
        require(first == version.value(), "a tag belongs to one value")
    }

    fn check_replies(&self, step: &Step<'_>) -> Checked {
        let Some(operation) = step.after().operation else { return Ok(()) };
        let mut counted = operation.replied.iter().map(|p| p.0 as usize);
        let tag = operation.version.tag;

        match operation.phase {
            Phase::Query => {
                let tags = &self.tags_at_invocation[&step.me];
                require(counted.all(|p| tag >= tags[p]), "a query counts only fresh replies")
            }
            Phase::Update => {
                let tags = self.tags(step, operation.key);
                let are_stored = counted.all(|p| tags[p] >= tag);
                require(are_stored, "an update counts only replicas that have its version")
            }
        }
    }

    fn check_return(
        &self,
        step: &Step<'_>,
        key: OptionalKey,
        value: Value,
        writes: bool,
    ) -> Checked {
        // No two writes have the same value.
        let mut all = self.values.iter().rev();
        let found = all.find(|((of, _), it)| *of == key.key_or_default() && **it == value);
        let ((_, tag), _) = found.ok_or("a returned value has a tag")?;

        require(
            majority_tag(self.tags(step, key)) >= *tag,
            "an operation returns only when a majority has its version or a newer one",
        )?;

        let earlier = majority_tag(self.tags_at_invocation[&step.me].clone());
        require(
            if writes { *tag > earlier } else { *tag >= earlier },
            "an operation is ordered after every version that a majority had at its invocation",
        )
    }

    /// Returns the tag of each replica after the step.
    fn tags(&self, step: &Step<'_>, key: OptionalKey) -> Vec<Tag> {
        let tag = |p| step.all.state_of(ProcessId(p)).process.local_version(key).tag;
        (0..self.replicas).map(tag).collect()
    }
}

/// Returns the newest tag that a majority of these replicas has reached.
fn majority_tag(mut tags: Vec<Tag>) -> Tag {
    tags.sort_unstable();
    tags[(tags.len() - 1) / 2]
}
