//! Chooses the rules that the list marks: those of the step that the sentence is about.

use crate::state::narration::{Buttons, Line, Place, narrate};
use crate::state::remark::stop_captions;
use crate::state::{PageState, current_branch_id};
use bivalent_wire::RunView;
use std::cell::RefCell;
use yew::prelude::*;

/// The number of past steps whose rules are kept. An older sentence loses its mark.
const MAX_STEPS: u32 = 500;

/// Returns the keys of the rules to mark. `document` tells one opened run from the next.
#[hook]
pub fn use_marked_rules(state: &PageState, document: u32) -> Vec<String> {
    // A view has only the rules of its own step, and during playback the sentence stays behind.
    let branch = state.run_view().map(|view| current_branch_id(view));
    let passed = use_memo((document, branch), |_| RefCell::new(Vec::<(u32, Vec<String>)>::new()));
    let Some(view) = state.run_view() else { return Vec::new() };

    let mut passed = passed.borrow_mut();
    let recent = view.step.saturating_sub(MAX_STEPS)..view.step;
    passed.retain(|(step, _)| recent.contains(step));
    passed.push((view.step, view.rules.clone()));

    let told = told_step(state, view);
    if let Some((_, chapter)) = told.and_then(|step| view.script.chapter_at(step))
        && let Some(rules) = state.rules().filter(|_| !chapter.rules.is_empty())
    {
        return rules.of_chapter(chapter).map(|rule| rule.key.clone()).collect();
    }
    let found = passed.iter().find(|(step, _)| Some(*step) == told);
    found.map_or_default(|(_, rules)| rules.clone())
}

/// Returns the step that the sentence is about, if it is about one.
fn told_step(state: &PageState, view: &RunView) -> Option<u32> {
    if state.playback.is_paused() || state.is_guided() {
        return Some(view.step);
    }
    // Such a challenge only repeats the visitor's moves while it plays.
    if state.open_challenge().is_some_and(|challenge| challenge.budget.is_some()) {
        return None;
    }

    let captions = &stop_captions(view);
    match narrate(state, view, Place { captions, buttons: Buttons::All, ..Place::default() }).0 {
        Line::Remark(remark, _) => Some(remark.step),
        Line::Outcome(it) | Line::Conclusion(it) | Line::Headline(it) => Some(it.step),
        _ => None,
    }
}
