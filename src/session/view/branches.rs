//! Lists and compares the branches of an open run.

use super::parameters::parameters;
use super::tell;
use super::{lanes, portraits};
use crate::Session;
use bivalent_engine::run::{Branch, Departure, Happening, Machine, RunError, describe};
use bivalent_engine::sim::Process;
use bivalent_protocols::AnyProtocol;
use bivalent_wire::words::Language;
use bivalent_wire::{BranchView, Comparison, Side};
use bivalent_wire::{phrase, say};
use std::collections::BTreeSet;

/// The maximum number of undo groups described in a branch's title.
const TOLD_GESTURES: usize = 3;

impl Session {
    /// Compares two branches.
    ///
    /// # Errors
    /// Returns an error if one of the ids is unknown.
    pub fn compare(
        &self,
        left: u32,
        right: u32,
        language: Language,
    ) -> Result<Comparison, RunError> {
        let find = |id| {
            let branch = self.tree.branches().iter().find(|branch| branch.id == id);
            branch.ok_or(RunError::NoSuchBranch(id))
        };
        let (left, right) = (find(left)?, find(right)?);
        let known = self.tree.known(left).max(self.tree.known(right));
        let run = |branch: &Branch| Branch { known, ..branch.clone() }.machine(*self.protocol());
        let (a, b) = (run(left)?, run(right)?);
        let same_until = same_until(&a, &b);
        let left = self.side(left, &a, same_until, language);
        let right = self.side(right, &b, same_until, language);
        Ok(Comparison { same_until, left, right })
    }

    pub(super) fn branches(&self, language: Language) -> Vec<BranchView> {
        let listed = self.listed();
        self.tree.futures().map(|branch| self.branch_view(branch, &listed, language)).collect()
    }

    /// Returns the ids of the branches that are shown to the user.
    fn listed(&self) -> BTreeSet<u32> {
        self.tree.futures().map(|branch| branch.id).collect()
    }

    fn branch_view(
        &self,
        branch: &Branch,
        listed: &BTreeSet<u32>,
        language: Language,
    ) -> BranchView {
        let gestures = self.gestures(branch, listed);
        let oldest = gestures.last().copied().unwrap_or(branch);
        BranchView {
            id: branch.id,
            parent: oldest.parent,
            at: oldest.at,
            title: self.done_since(&gestures, language),
            steps: self.tree.known(branch),
            current: branch.id == self.tree.current().id,
        }
    }

    /// Returns a branch and its unlisted ancestors, which were only intermediate undo groups,
    /// newest first.
    fn gestures<'a>(&'a self, branch: &'a Branch, listed: &BTreeSet<u32>) -> Vec<&'a Branch> {
        let parent = |branch: &Branch| {
            let id = branch.parent.filter(|id| !listed.contains(id))?;
            let found = self.tree.branches().iter().find(|other| other.id == id);
            found.filter(|found| found.parent.is_some())
        };
        std::iter::successors(Some(branch), |branch| parent(branch)).collect()
    }

    /// Describes the undo groups that led to a branch, or the first few if there are many.
    fn done_since(&self, gestures: &[&Branch], language: Language) -> String {
        let told = gestures.iter().rev().take(TOLD_GESTURES);
        let told: Vec<String> =
            told.map(|branch| self.departure(&branch.departure, language)).collect();
        let told = told.join(&say!(language, ", then ", "，然后"));
        match gestures.len().saturating_sub(TOLD_GESTURES) {
            0 => told,
            more => say!(language, "{told}, and {more} more", "{told}，以及另外 {more} 次干预"),
        }
    }

    /// Describes how a branch diverged from its parent.
    fn departure(&self, departure: &Departure, language: Language) -> String {
        match departure {
            Departure::None => phrase!("from the start", "从头开始").say(language).to_owned(),
            Departure::Act(text) => match self.tree.read(text) {
                Some(act) => describe(
                    self.protocol(),
                    &act,
                    &|id| tell::some_message(id, language),
                    language,
                ),
                None => text.clone(),
            },
            Departure::Set { parameter, value } => {
                let all = parameters(self.scenario(), language);
                let Some(set) = all.into_iter().find(|one| one.name == *parameter) else {
                    return departure.to_string();
                };
                set.set_to(value, language)
            }
        }
    }

    /// Summarizes one side of a comparison of two branches that agree up to step `same`.
    fn side(
        &self,
        branch: &Branch,
        machine: &Machine<AnyProtocol>,
        same: Option<u32>,
        language: Language,
    ) -> Side {
        let first = same.map_or(0, |same| same + 1);
        let log = machine.log();
        let portraits = portraits(self.protocol(), machine.engine().configuration(), language);
        let decided =
            (0..).zip(&portraits).filter_map(|(p, portrait)| Some((p, portrait.decided?.0)));
        Side {
            branch: self.branch_view(branch, &self.listed(), language),
            parts_with: tell::event(log, first, language).map(|event| event.text),
            step: log.last(),
            time: machine.engine().now().0,
            messages: (0..=log.last()).map(|step| messages_sent(log.done(step))).sum(),
            lanes: lanes(machine, language),
            decided: decided.collect(),
        }
    }
}

/// Counts the messages that processes sent, lost or not. Duplicates made by the network are
/// excluded.
fn messages_sent<P: Process>(done: &[Happening<P>]) -> u64 {
    let is_send = |done: &&Happening<P>| match done {
        Happening::Sent { id, .. } => id.copy == 0,
        Happening::Lost { origin, .. } => origin.is_none(),
        _ => false,
    };
    done.iter().filter(is_send).count() as u64
}

/// Returns the last step up to which two runs are identical, or `None` if they differ from the
/// start.
fn same_until(left: &Machine<AnyProtocol>, right: &Machine<AnyProtocol>) -> Option<u32> {
    let (left, right) = (left.log(), right.log());
    let is_same = |step: &u32| {
        let (a, b) = (left.record(*step), right.record(*step));
        let pair = a.zip(b);
        pair.is_some_and(|(a, b)| a.time == b.time && a.event == b.event)
            && left.done(*step) == right.done(*step)
    };
    (0..=left.last().min(right.last())).take_while(is_same).last()
}
