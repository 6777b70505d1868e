//! The words of a phase figure. Its columns leave no room for words on a line, so values become
//! letters, completed phases become check marks, and the words go beside the line or into the key.

use crate::diagram::layout::DiagramInput;
use crate::diagram::plan::{PlanArrow, PlanNode, PlanOptions};
use crate::scene::labels::badge_text;
use bivalent_wire::compact::CompactSort;
use bivalent_wire::words::list;
use bivalent_wire::{EventLabel, LabelTone, say};
use std::collections::BTreeSet;

/// The length of a figure from which there is room to say who received which value.
const ROOMY_LENGTH: f64 = 420.0;

/// Returns the letter or the number that a value has on its badges in the other pictures.
fn letter(run: DiagramInput<'_>, mark: Option<u32>) -> Option<String> {
    Some(badge_text(&run.view.values, mark?))
}

pub fn reword(
    run: DiagramInput<'_>,
    nodes: &mut [PlanNode],
    arrows: &mut [PlanArrow],
    options: PlanOptions<'_>,
) {
    // The progress of a Byzantine process counts for nothing.
    for node in nodes.iter_mut().filter(|it| it.completes.is_some() && is_byzantine(run, it)) {
        (node.label, node.completes) = (None, None);
    }
    let outvoted = outvoted(run, nodes);
    shorten_labels(run, nodes, options);
    for (index, value) in outvoted {
        let note = say!(options.language, "no quorum for {value}", "{value} 未达法定人数");
        nodes[index].label = Some(EventLabel::new("").with_note(note));
    }
    if let Some((index, note)) = equivocation(run, nodes, arrows, options) {
        nodes[index].label.get_or_insert(EventLabel::fault("").with_note(note));
    }
}

fn is_byzantine(run: DiagramInput<'_>, node: &PlanNode) -> bool {
    run.view.process(node.process).is_some_and(|it| it.is_byzantine)
}

fn mark(node: &PlanNode) -> Option<u32> {
    node.label.as_ref()?.mark
}

/// Returns the events at which a correct process fails to complete the first phase that others
/// complete, because it holds another value. Each comes with the letter of that value.
fn outvoted(run: DiagramInput<'_>, nodes: &[PlanNode]) -> Vec<(usize, String)> {
    let completing = || nodes.iter().filter(|it| it.completes.is_some());
    let Some(first) = completing().min_by_key(|it| it.completes) else { return Vec::new() };
    let is_stuck = |node: &PlanNode| {
        node.position == first.position && node.label.is_none() && !is_byzantine(run, node)
    };
    let held = |node: &PlanNode| {
        let value = nodes.iter().filter(|it| it.process == node.process).find_map(mark);
        letter(run, value).filter(|_| completing().all(|it| mark(it) != value))
    };
    let stuck = nodes.iter().enumerate().filter(|(_, node)| is_stuck(node));
    stuck.filter_map(|(index, node)| Some((index, held(node)?))).collect()
}

fn shorten_labels(run: DiagramInput<'_>, nodes: &mut [PlanNode], options: PlanOptions<'_>) {
    let completed: BTreeSet<u32> =
        nodes.iter().filter(|it| it.completes.is_some()).filter_map(mark).collect();
    // A repeated note goes to its first column, and there to the last line, which few arrows pass.
    let place =
        |it: &PlanNode| (it.position as usize, usize::MAX - run.row(it.process).unwrap_or(0));
    let mut order: Vec<_> = nodes.iter().map(place).zip(0_usize..).collect();
    order.compact_sort();
    let mut noted = BTreeSet::new();
    for (_, index) in order {
        let node = &mut nodes[index];
        // Check marks would hide that processes have completed different values.
        node.completes.take_if(|_| completed.len() > 1);
        let is_in_key = node.completes.is_some() && options.is_figure;
        let Some(label) = node.label.as_mut() else { continue };
        if is_in_key {
            label.note = None;
            continue;
        }

        // The detail of a result matters only if it may be the wrong one.
        let is_doubted = label.tone == LabelTone::Final && run.view.failure().is_some();
        if let Some(note) = label.note.as_ref().filter(|_| is_doubted) {
            let text = &label.text;
            label.text = say!(options.language, "{text} ({note})", "{text}（{note}）");
        }

        let letter = letter(run, label.mark).filter(|_| node.completes.is_none());
        let text = std::mem::replace(&mut label.text, letter.clone().unwrap_or_default());
        let is_noted = noted.insert((text.clone(), label.mark)) || label.mark.is_none();
        let meaning = label
            .meaning
            .take()
            .filter(|_| options.is_figure && letter.is_some() && node.position == 0.0);
        label.meaning =
            meaning.map(|meaning| say!(options.language, "{meaning} ({text})", "{meaning} {text}"));
        label.note = (is_noted && label.meaning.is_none()).then_some(text);
        if letter.is_some() {
            label.tone = LabelTone::Plain;
        }
    }
}

/// Returns the first event at which a Byzantine process sends different values, and a note that
/// says so.
fn equivocation(
    run: DiagramInput<'_>,
    nodes: &[PlanNode],
    arrows: &[PlanArrow],
    PlanOptions { language, time, width, .. }: PlanOptions<'_>,
) -> Option<(usize, String)> {
    let sent_with = |from: usize| arrows.iter().filter(move |it| it.from == from);
    // In the first column, a replica only forwards requests, which may be those of two clients.
    let may_lie = |node: &PlanNode| is_byzantine(run, node) && node.position > 0.0;
    let pairs = arrows.iter().filter(|it| it.is_conflicting && may_lie(&nodes[it.from]));
    let pairs = pairs.filter_map(|b| Some((sent_with(b.from).find(|a| a.mark != b.mark)?, b)));
    let (a, b) = pairs.min_by_key(|(a, _)| a.from)?;

    // A receiver acts on the first version that it gets. A later retransmission would blur the lie.
    let first_mark = |to: u32| sent_with(a.from).find(|it| it.receiver == to).map(|it| it.mark);
    // An accomplice gets both versions, and belongs to neither side.
    let is_accomplice = |to: u32| {
        let gets = |mark| sent_with(a.from).any(|it| it.receiver == to && it.mark == mark);
        run.view.process(to).is_some_and(|it| it.is_byzantine) && gets(a.mark) && gets(b.mark)
    };
    let receivers = |arrow: &PlanArrow| {
        let same = sent_with(arrow.from).filter(|it| it.mark == arrow.mark);
        let all: BTreeSet<u32> = same.map(|it| it.receiver).collect();
        let mut ids = all.clone();
        ids.retain(|id| first_mark(*id) == Some(arrow.mark) && !is_accomplice(*id));
        let ids = if ids.is_empty() { all } else { ids };
        list(language, ids.into_iter().filter_map(|id| Some(&run.view.process(id)?.name)))
    };
    let (first, second) = (receivers(a), receivers(b));
    let note = match (letter(run, a.mark), letter(run, b.mark)) {
        (Some(x), Some(y)) if !time.is_down() && width >= ROOMY_LENGTH => say!(
            language,
            "equivocates: {x} to {first}, {y} to {second}",
            "向 {first} 发送 {x}，却向 {second} 发送 {y}"
        ),
        _ => say!(language, "equivocates", "发出矛盾的消息"),
    };
    Some((a.from, note))
}
