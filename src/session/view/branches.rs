//! Lists and compares the branches of an open run.

use super::describe;
use super::parameters::parameter_views;
use super::{process_summaries, property_statuses};
use crate::OpenRun;
use bivalent_engine::run::{
    Branch, BranchCause, LoggedEffect, RunError, TimeMachine, describe_action,
};
use bivalent_engine::sim::Process;
use bivalent_protocols::{AnyProtocol, own};
use bivalent_wire::words::Language;
use bivalent_wire::{BranchComparison, BranchView, ComparedBranch};
use bivalent_wire::{phrase, say};
use std::collections::BTreeSet;

/// The maximum number of user changes described in a branch's title.
const MAX_DESCRIBED_GROUPS: usize = 3;

impl OpenRun {
    /// Compares two branches.
    ///
    /// # Errors
    /// Returns an error if one of the ids is unknown.
    pub fn compare_branches(
        &self,
        left: u32,
        right: u32,
        language: Language,
    ) -> Result<BranchComparison, RunError> {
        let find = |id| {
            let branch = self.tree.branches().iter().find(|branch| branch.id == id);
            branch.ok_or(RunError::NoSuchBranch(id))
        };
        let left = find(left)?;
        let right = find(right)?;
        let known_steps = self.tree.known_steps(left).max(self.tree.known_steps(right));
        let run =
            |branch: &Branch| Branch { known_steps, ..branch.clone() }.replay(*self.protocol());
        let (a, b) = (run(left)?, run(right)?);
        let same_until = same_until(&a, &b);
        let left = self.side(left, &a, same_until, language);
        let right = self.side(right, &b, same_until, language);
        Ok(BranchComparison { same_until, left, right })
    }

    pub(super) fn branches(&self, language: Language) -> Vec<BranchView> {
        let listed = self.listed();
        self.tree
            .distinct_branches()
            .map(|branch| self.branch_view(branch, &listed, language))
            .collect()
    }

    /// Returns the ids of the branches that are shown to the user.
    fn listed(&self) -> BTreeSet<u32> {
        self.tree.distinct_branches().map(|branch| branch.id).collect()
    }

    fn branch_view(
        &self,
        branch: &Branch,
        listed: &BTreeSet<u32>,
        language: Language,
    ) -> BranchView {
        let groups = self.undo_groups(branch, listed);
        let oldest = groups.last().copied().unwrap_or(branch);
        BranchView {
            id: branch.id,
            parent: oldest.parent,
            at: oldest.at,
            title: self.describe_groups(&groups, language),
            steps: self.tree.known_steps(branch),
            current: branch.id == self.tree.current_branch().id,
        }
    }

    /// Returns a branch and the hidden ancestors that exist only as undo points, newest first.
    fn undo_groups<'a>(&'a self, branch: &'a Branch, listed: &BTreeSet<u32>) -> Vec<&'a Branch> {
        let parent = |branch: &Branch| {
            let id = branch.parent.filter(|id| !listed.contains(id))?;
            let found = self.tree.branches().iter().find(|other| other.id == id);
            found.filter(|found| found.parent.is_some())
        };
        std::iter::successors(Some(branch), |branch| parent(branch)).collect()
    }

    /// Describes the user changes that led to a branch, or the first few if there are many.
    fn describe_groups(&self, groups: &[&Branch], language: Language) -> String {
        let descriptions = groups.iter().rev().take(MAX_DESCRIBED_GROUPS);
        let descriptions: Vec<String> =
            descriptions.map(|branch| self.describe_divergence(&branch.cause, language)).collect();
        let descriptions = descriptions.join(&say!(language, ", then ", "，然后"));
        match groups.len().saturating_sub(MAX_DESCRIBED_GROUPS) {
            0 => descriptions,
            more => say!(
                language,
                "{descriptions}, and {more} more",
                "{descriptions}，以及另外 {more} 次干预"
            ),
        }
    }

    /// Describes how a branch diverged from its parent.
    fn describe_divergence(&self, departure: &BranchCause, language: Language) -> String {
        match departure {
            BranchCause::None => phrase!("from the start", "从头开始").say(language).to_owned(),
            BranchCause::Intervention(text) => match self.tree.parse_action(text) {
                Some(act) => describe_action(
                    self.protocol(),
                    &act,
                    &|id| describe::message_text_from_id(id, language),
                    language,
                ),
                None => text.clone(),
            },
            BranchCause::Set { .. } if self.trace().is_some() => {
                say!(language, "edited text", "编辑文本")
            }
            BranchCause::Set { parameter, .. } if parameter == own::CODE.name => {
                say!(language, "edited program", "编辑程序")
            }
            BranchCause::Set { parameter, value } => {
                let all = parameter_views(self.scenario(), language);
                let Some(set) = all.into_iter().find(|one| one.name == *parameter) else {
                    return departure.to_string();
                };
                super::parameters::describe_setting(&set, value, language)
            }
        }
    }

    /// Summarizes one side of a comparison of two branches that agree up to step `same`.
    fn side(
        &self,
        branch: &Branch,
        machine: &TimeMachine<AnyProtocol>,
        same: Option<u32>,
        language: Language,
    ) -> ComparedBranch {
        let first = same.map_or(0, |same| same + 1);
        let log = machine.log();
        let summaries =
            process_summaries(self.protocol(), machine.engine().configuration(), language);
        let decided =
            (0..).zip(&summaries).filter_map(|(p, summary)| Some((p, summary.decided?.0)));
        let mut side = ComparedBranch {
            branch: self.branch_view(branch, &self.listed(), language),
            parts_with: describe::event_view(log, first, language).map(|event| event.text),
            step: log.last_step(),
            time: machine.engine().now().0,
            messages: (0..=log.last_step()).map(|step| messages_sent(log.effects(step))).sum(),
            lanes: property_statuses(machine, language),
            decided: decided.collect(),
        };
        self.names_in(&branch.scenario).apply(&mut side);
        side
    }
}

/// Counts the messages that processes sent, lost or not. Duplicates made by the network are
/// excluded.
fn messages_sent<P: Process>(done: &[LoggedEffect<P>]) -> u64 {
    let is_send = |done: &&LoggedEffect<P>| match done {
        LoggedEffect::Sent { id, .. } => id.copy == 0,
        LoggedEffect::Lost { origin, .. } => origin.is_none(),
        _ => false,
    };
    done.iter().filter(is_send).count() as u64
}

/// Returns the last step up to which two runs are identical, or `None` if they differ from the
/// start.
fn same_until(left: &TimeMachine<AnyProtocol>, right: &TimeMachine<AnyProtocol>) -> Option<u32> {
    let left = left.log();
    let right = right.log();
    let is_same = |step: &u32| {
        let (a, b) = (left.step_record(*step), right.step_record(*step));
        let pair = a.zip(b);
        pair.is_some_and(|(a, b)| a.time == b.time && a.event == b.event)
            && left.effects(*step) == right.effects(*step)
    };
    (0..=left.last_step().min(right.last_step())).take_while(is_same).last()
}
