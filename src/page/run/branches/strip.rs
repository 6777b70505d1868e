//! A small tree of the run's branches above the timeline slider. Clicking a line switches to its
//! branch. The branch dialog has the details and is keyboard accessible.

use super::sort_in_tree_order;
use crate::components::format_tenths;
use crate::context::use_page_context;
use crate::state::IdentityRc;
use crate::texts;
use bivalent_wire::compact::CompactSort;
use bivalent_wire::{BranchView, Command, RunView};
use yew::prelude::*;

/// The maximum number of branches that fit above the timeline slider.
const MAX_BRANCHES: usize = 4;

/// The height of a branch's row, in pixels.
const ROW_HEIGHT: f64 = 8.0;

#[derive(PartialEq, Properties)]
pub struct BranchStripProps {
    pub view: IdentityRc<RunView>,
    /// The step at the right end.
    pub end: u32,
}

/// A small tree of the run's branches, on the same step scale as the timeline slider.
#[component]
pub fn BranchStrip(props: &BranchStripProps) -> Html {
    let page = &use_page_context();
    let view = &props.view;
    let rows = visible_branches(&view.branches);
    let across = |step: u32| f64::from(step.min(props.end)) * 1000.0 / f64::from(props.end.max(1));
    let down = |row: usize| (row as f64 + 0.5) * ROW_HEIGHT;
    let branch_line = |(row, branch): (usize, &&BranchView)| {
        let above = rows.iter().position(|other| Some(other.id) == branch.parent);
        let from = across(branch.at);
        let to = across(branch.steps);
        let y = format_tenths(down(row));
        let begin = format_tenths(down(above.unwrap_or(row)));
        let path =
            format!("M{} {begin}V{y}H{}", format_tenths(from), format_tenths(to.max(from + 4.0)));
        let session = page.session.clone();
        let id = branch.id;
        let onclick = Callback::from(move |_: MouseEvent| {
            session.execute_command(Command::Branch { branch: id });
        });
        html! {
            <g key={branch.id} class={classes!("twig", branch.current.then_some("current"))} {onclick}>
                <title>{ &branch.title }{ " · " }{ texts::format_branch_summary(page.language, branch.at, branch.steps) }</title>
                <path class="reach" d={path.clone()} />
                <path d={path} />
            </g>
        }
    };
    let height = rows.len() as f64 * ROW_HEIGHT;
    html! {
        <svg class="twigs" viewBox={format!("0 0 1000 {}", format_tenths(height))} height={format_tenths(height)}
            preserveAspectRatio="none" aria-hidden="true">
            { for rows.iter().enumerate().map(branch_line) }
        </svg>
    }
}

/// Returns the current branch and the most recent others, in drawing order.
fn visible_branches(branches: &[BranchView]) -> Vec<&BranchView> {
    let mut latest: Vec<u32> = branches.iter().map(|branch| branch.id).collect();
    let is_current = |id: u32| branches.iter().any(|branch| branch.id == id && branch.current);
    latest.compact_sort_by_key(|id| (!is_current(*id), std::cmp::Reverse(*id)));
    latest.truncate(MAX_BRANCHES);
    sort_in_tree_order(branches).into_iter().filter(|branch| latest.contains(&branch.id)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn current_and_latest_branches_are_drawn() {
        let branch = |id: u32| BranchView {
            id,
            parent: (id > 0).then_some(0),
            at: 10 * id,
            title: String::new(),
            steps: 80,
            current: id == 1,
        };
        let all: Vec<BranchView> = (0..7).map(branch).collect();
        let ids: Vec<u32> = visible_branches(&all).iter().map(|branch| branch.id).collect();
        assert_eq!(ids, [6, 5, 4, 1]);
    }
}
