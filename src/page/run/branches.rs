//! The run's branches (alternative continuations from earlier steps) as a tree.

use crate::components::{ViewProps, plain_list, quiet_line};
use crate::context::use_page_context;
use crate::platform::viewport::use_element_size;
use crate::state::LayoutAction;
use crate::texts;
use bivalent_draw::Size;
use bivalent_wire::compact::CompactSort;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{BranchView, Command};
use bivalent_wire::{phrase, say};
use yew::prelude::*;

/// The height of a branch's row in pixels, enough for a finger.
const ROW_HEIGHT: f64 = 48.0;

/// The margin on each side of the tree, in pixels.
const MARGIN: f64 = 10.0;

const SHOWN: Phrase = phrase!("current", "当前显示");
const ONLY_ONE: Phrase = phrase!(
    "There is only one branch so far. Go back to an earlier step and intervene there: the old continuation is kept.",
    "目前只有一个分支。退回到较早的一步进行干预：原来的后续会保留下来。"
);

/// The branch tree, with a button for each branch.
#[component]
pub fn Branches(ViewProps { view }: &ViewProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let room = use_node_ref();
    let Size { width, .. } = use_element_size(&room);
    let rows = sort_in_tree_order(&view.branches);
    let row = |branch: &&BranchView| {
        let id = branch.id;
        let onclick = page.session.callback(move |session| {
            session.execute_command(Command::Branch { branch: id });
            session.dispatch(LayoutAction::Close);
        });
        html! {
            <li class="branch" key={id}>
                <button type="button" class="row" {onclick} aria-current={branch.current.then_some("true")}>
                    <span class="branch-title">{ &branch.title }</span>
                    <span class="quiet">
                        { texts::format_branch_summary(language, branch.at, branch.steps) }
                        if branch.current { { " · " }<b>{ SHOWN.say(language) }</b> }
                    </span>
                </button>
            </li>
        }
    };
    let about = if rows.len() > 1 { texts::BRANCHES_HELP_TEXT } else { ONLY_ONE };
    html! {
        <div class="branches">
            { quiet_line(about.say(language)) }
            <div class="tree">
                <div class="tree-room" ref={room} aria-hidden="true">
                    if width > 0.0 { { tree(&rows, view.step, width) } }
                </div>
                { plain_list(rows.iter().map(row).collect()) }
            </div>
        </div>
    }
}

/// Orders branches depth first, with the latest fork first among siblings, so that no lines cross.
fn sort_in_tree_order(branches: &[BranchView]) -> Vec<&BranchView> {
    let is_listed = |id: u32| branches.iter().any(|branch| branch.id == id);
    let is_root = |branch: &&BranchView| branch.parent.is_none_or(|parent| !is_listed(parent));
    let mut order = Vec::new();
    for root in branches.iter().filter(is_root) {
        add_with_children(root, branches, &mut order);
    }
    order
}

fn add_with_children<'a>(
    branch: &'a BranchView,
    branches: &'a [BranchView],
    order: &mut Vec<&'a BranchView>,
) {
    order.push(branch);
    let mut children: Vec<_> =
        branches.iter().filter(|child| child.parent == Some(branch.id)).collect();
    children.compact_sort_by_key(|child| (std::cmp::Reverse(child.at), child.id));
    for child in children {
        add_with_children(child, branches, order);
    }
}

/// Draws each branch as a line along the steps that forks from its parent.
fn tree(rows: &[&BranchView], current_step: u32, width: f64) -> Html {
    let longest = rows.iter().map(|branch| branch.steps).max().unwrap_or_default().max(1);
    let scale = (width - 2.0 * MARGIN).max(1.0) / f64::from(longest);
    let across = |step: u32| MARGIN + f64::from(step) * scale;
    let down = |row: usize| row as f64 * ROW_HEIGHT + ROW_HEIGHT / 2.0;
    let line = |(row, branch): (usize, &&BranchView)| {
        let above = rows.iter().position(|other| Some(other.id) == branch.parent);
        // If the parent is not listed, connect to a listed sibling, which shares the common prefix.
        let sibling = || rows.iter().position(|other| other.parent == branch.parent);
        let above = above.or_else(sibling).filter(|above| *above < row);
        let (at, end, y) = (across(branch.at), across(branch.steps.max(branch.at)), down(row));
        let path = match above {
            Some(above) => {
                let (top, bend, run) = (down(above), y - 10.0, at + 10.0);
                let end = end.max(run);
                format!("M{at:.1} {top:.1}V{bend:.1}Q{at:.1} {y:.1} {run:.1} {y:.1}H{end:.1}")
            }
            None => format!("M{:.1} {y:.1}H{end:.1}", across(0)),
        };
        let class = classes!("tree-line", branch.current.then_some("current"));
        html! {
            <g {class}>
                <path d={path} />
                if branch.parent.is_some() {
                    <circle class="fork" r="4" cx={format!("{at:.1}")}
                        cy={format!("{:.1}", above.map_or(y, down))} />
                }
                if branch.current {
                    <circle class="present" r="6" cx={format!("{:.1}", across(current_step))}
                        cy={format!("{y:.1}")} />
                }
            </g>
        }
    };
    let height = rows.len() as f64 * ROW_HEIGHT;
    html! {
        <svg viewBox={format!("0 0 {width:.0} {height:.0}")} width={format!("{width:.0}")}
            height={format!("{height:.0}")}>
            { for rows.iter().enumerate().map(line) }
        </svg>
    }
}

/// Returns the label of the button that opens the branch dialog.
pub fn branch_count_label(language: Language, count: usize) -> String {
    match count {
        0 | 1 => texts::BRANCHES_TITLE.say(language).to_owned(),
        _ => say!(language, "{count} branches", "{count} 个分支"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn branch(id: u32, parent: Option<u32>, at: u32) -> BranchView {
        BranchView { id, parent, at, title: String::new(), steps: 50, current: false }
    }

    #[test]
    fn branches_follow_their_parent_with_the_latest_fork_first() {
        let all = [
            branch(0, None, 0),
            branch(3, Some(0), 10),
            branch(4, Some(0), 30),
            branch(7, Some(3), 40),
            branch(9, Some(8), 5),
        ];
        let order: Vec<u32> = sort_in_tree_order(&all).iter().map(|branch| branch.id).collect();
        assert_eq!(order, [0, 4, 3, 7, 9]);
    }
}
