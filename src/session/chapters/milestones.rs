//! Chooses the chapters of a protocol that names no moments, from the milestones of its labels.

use super::{MAX_CHAPTERS, Told};
use crate::run::Run;
use bivalent_engine::run::{ProtocolText, Standing};
use bivalent_wire::compact::CompactSort;
use bivalent_wire::words::Language;
use bivalent_wire::{LabelTone, RoleKind};
use std::ops::Range;

/// Returns the chapters of the move whose aftermath is `steps`: the first distinct milestones,
/// unless a new leader or the chapters that are `major` need the place.
pub(super) fn chapters(
    replay: &Run,
    steps: Range<u32>,
    mut major: Vec<Told>,
    language: Language,
) -> Vec<Told> {
    let mut minor = Vec::new();

    let log = replay.log();
    let leads = |standing: Standing| standing.has_role(RoleKind::Leader);
    for reaction in steps.flat_map(|step| log.reactions(step)).filter(|it| it.number > 0) {
        let takes_office = reaction.change.is_some_and(|it| !leads(it.before) && leads(it.after));
        let earlier = (0..reaction.number).rev().flat_map(|number| log.reactions(number));
        let labels =
            log.protocol().labels_in_run(&reaction, earlier, log.current_state(), language);

        // Decisions and commits are what the result tells.
        let news =
            labels.into_iter().filter(|label| takes_office || label.tone != LabelTone::Final);
        if let Some(title) = news.filter_map(|label| label.milestone).next() {
            let told = Told::new(reaction.number, Some(reaction.process), &title, language);
            if takes_office { &mut major } else { &mut minor }.push(told);
        }
    }

    let mut chosen: Vec<Told> = Vec::new();
    for told in major.into_iter().chain(minor) {
        let is_distinct =
            |other: &Told| other.stop.step != told.stop.step && other.stop.title != told.stop.title;
        if chosen.len() < MAX_CHAPTERS && chosen.iter().all(is_distinct) {
            chosen.push(told);
        }
    }
    chosen.compact_sort_by_key(|told| told.stop.step);
    chosen
}
