//! The happened-before relation of a trace whose blocks have branches.
//!
//! The engine plays the branches of `alt` and `par` one after the other, but none causes another.
//! Each follows the events before the block, and the events after the block follow all of them.

use super::Trace;
use bivalent_wire::compact::CompactSort;
use bivalent_wire::view::trace::SectionKind;

/// The number of events at which branches are joined at most, so that time stays linear.
const MAX_JOINED: usize = 256;

/// The place of a step in the happened-before relation.
#[derive(Debug, Default)]
pub struct Causality {
    /// The steps that directly precede it.
    pub causes: Vec<u32>,
    pub lamport: u32,
}

/// The latest events of all participants at the start of a block, and at the ends of its branches.
struct Block {
    start: Vec<u32>,
    ends: Vec<u32>,
}

/// Returns the causality of each step from step 0 on. It is empty if there are no branches.
pub fn causality(trace: &Trace) -> Vec<Causality> {
    if trace.sections.iter().all(|section| section.kind != SectionKind::Branch) {
        return Vec::new();
    }
    let mut all = vec![Causality::default()];
    let mut latest = Vec::new();
    let mut blocks = Vec::new();
    let mut sections = trace.sections.iter().peekable();
    for (number, step) in (1..).zip(&trace.steps) {
        while let Some(section) = sections.next_if(|section| section.after < number) {
            pass(section.kind, &mut blocks, &mut latest);
        }
        let is_own = |earlier: &mut u32| trace.steps[*earlier as usize - 1].process == step.process;
        let mut causes: Vec<u32> = latest.extract_if(.., is_own).collect();
        if step.process.is_some() {
            causes.extend(causes.is_empty().then_some(0));
            latest.push(number);
        }
        causes.extend(step.action.affected_message().map(|id| trace.messages[&id].sent));
        causes.compact_sort();
        causes.dedup();
        let known = causes.iter().map(|cause| all[*cause as usize].lamport).max().unwrap_or(0);
        all.push(Causality { causes, lamport: known + u32::from(step.process.is_some()) });
    }
    all
}

/// Updates the latest events at the border of a branch.
fn pass(border: SectionKind, blocks: &mut Vec<Block>, latest: &mut Vec<u32>) {
    match (border, blocks.last_mut()) {
        (SectionKind::Open | SectionKind::Shade(_), _) => {
            blocks.push(Block { start: latest.clone(), ends: Vec::new() });
        }
        (SectionKind::Branch, Some(block)) => {
            join(&mut block.ends, latest);
            latest.clone_from(&block.start);
        }
        (SectionKind::Close, Some(block)) => {
            join(latest, &block.ends);
            blocks.pop();
        }
        _ => {}
    }
}

fn join(steps: &mut Vec<u32>, others: &[u32]) {
    steps.extend(others);
    steps.compact_sort();
    steps.dedup();
    steps.drain(..steps.len().saturating_sub(MAX_JOINED));
}
