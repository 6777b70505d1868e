//! Lists the branches of an open run.

use super::parameters::{describe_setting, parameter_views};
use crate::describe;
use crate::run::Run;
use bivalent_engine::run::{Branch, BranchCause};
use bivalent_protocols::python;
use bivalent_wire::words::{Language, list};
use bivalent_wire::{BranchView, say};
use std::collections::BTreeSet;

/// The maximum number of user changes described in a branch's title.
const MAX_DESCRIBED_GROUPS: usize = 3;

pub(super) fn branch_views(run: &Run, language: Language) -> Vec<BranchView> {
    // Only these branches are shown to the user.
    let listed: BTreeSet<u32> = run.tree.distinct_branches().map(|branch| branch.id).collect();
    let view = |branch: &Branch| {
        let groups = undo_groups(run, branch, &listed);
        let oldest = groups.last().copied().unwrap_or(branch);
        BranchView {
            id: branch.id,
            parent: oldest.parent,
            at: oldest.at,
            title: describe_groups(run, &groups, language),
            steps: run.tree.known_steps(branch),
            current: branch.id == run.branch_id(),
        }
    };
    run.tree.distinct_branches().map(view).collect()
}

/// Returns a branch and the hidden ancestors that exist only as undo points, newest first.
fn undo_groups<'a>(run: &'a Run, branch: &'a Branch, listed: &BTreeSet<u32>) -> Vec<&'a Branch> {
    let parent = |branch: &Branch| {
        let id = branch.parent.filter(|id| !listed.contains(id))?;
        let found = run.tree.branches().iter().find(|other| other.id == id);
        found.filter(|found| found.parent.is_some())
    };
    std::iter::successors(Some(branch), |branch| parent(branch)).collect()
}

/// Describes the user changes that led to a branch, or the first few if there are many.
fn describe_groups(run: &Run, groups: &[&Branch], language: Language) -> String {
    let descriptions = groups.iter().rev().take(MAX_DESCRIBED_GROUPS);
    let descriptions: Vec<String> =
        descriptions.map(|branch| describe_divergence(run, branch, language)).collect();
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
fn changed_settings(run: &Run, branch: &Branch, language: Language) -> Vec<String> {
    let parent = run.tree.branches().iter().find(|other| Some(other.id) == branch.parent);
    let Some(parent) = parent else { return Vec::new() };

    let before = parameter_views(&parent.scenario, language);
    let mut changed = parameter_views(&branch.scenario, language);
    changed.retain(|now| before.iter().any(|it| it.name == now.name && it.value != now.value));
    changed.retain(|now| now.name != python::CODE.name);
    changed.iter().map(|now| describe_setting(now, &now.value, language)).collect()
}

/// Describes how a branch diverged from its parent.
fn describe_divergence(run: &Run, branch: &Branch, language: Language) -> String {
    let departure = &branch.cause;
    match departure {
        BranchCause::None => match &changed_settings(run, branch, language)[..] {
            [] => say!(language, "from the start", "从头开始"),
            changes => list(language, changes),
        },
        BranchCause::Intervention(text) => {
            let planned = |action| describe::describe_planned(run.protocol(), &action, language);
            text.parse().ok().and_then(planned).unwrap_or_else(|| text.clone())
        }
        BranchCause::Set { .. } if run.trace().is_some() => {
            say!(language, "edited text", "编辑文本")
        }
        BranchCause::Set { parameter, .. } if parameter == python::CODE.name => {
            say!(language, "edited program", "编辑程序")
        }
        BranchCause::Set { parameter, value } => {
            let all = parameter_views(run.scenario(), language);
            let Some(set) = all.into_iter().find(|one| one.name == *parameter) else {
                return departure.to_string();
            };
            describe_setting(&set, value, language)
        }
    }
}
