//! Lists the branches of an open run.

use super::parameters::{describe_setting, parameter_views};
use crate::OpenRun;
use crate::describe;
use bivalent_engine::run::{Branch, BranchCause, describe_action};
use bivalent_protocols::python;
use bivalent_wire::BranchView;
use bivalent_wire::say;
use bivalent_wire::words::{Language, list};
use std::collections::BTreeSet;

/// The maximum number of user changes described in a branch's title.
const MAX_DESCRIBED_GROUPS: usize = 3;

impl OpenRun {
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
            descriptions.map(|branch| self.describe_divergence(branch, language)).collect();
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

    /// Describes the parameters in which a branch differs from its parent, as after a search.
    fn changed_settings(&self, branch: &Branch, language: Language) -> Vec<String> {
        let parent = self.tree.branches().iter().find(|other| Some(other.id) == branch.parent);
        let Some(parent) = parent else { return Vec::new() };

        let before = parameter_views(&parent.scenario, language);
        let mut changed = parameter_views(&branch.scenario, language);
        changed.retain(|now| before.iter().any(|it| it.name == now.name && it.value != now.value));
        changed.retain(|now| now.name != python::CODE.name);
        changed.iter().map(|now| describe_setting(now, &now.value, language)).collect()
    }

    /// Describes how a branch diverged from its parent.
    fn describe_divergence(&self, branch: &Branch, language: Language) -> String {
        let departure = &branch.cause;
        match departure {
            BranchCause::None => match &self.changed_settings(branch, language)[..] {
                [] => say!(language, "from the start", "从头开始"),
                changes => list(language, changes),
            },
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
            BranchCause::Set { parameter, .. } if parameter == python::CODE.name => {
                say!(language, "edited program", "编辑程序")
            }
            BranchCause::Set { parameter, value } => {
                let all = parameter_views(self.scenario(), language);
                let Some(set) = all.into_iter().find(|one| one.name == *parameter) else {
                    return departure.to_string();
                };
                describe_setting(&set, value, language)
            }
        }
    }
}
