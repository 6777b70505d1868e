//! The chapters of an overlay in free play: the result of its lookup, and its repair.

use super::Told;
use crate::outcome::lookup_result;
use crate::overlay::{Lookup, is_repaired, repairs};
use crate::run::{Cursor, Run};
use bivalent_wire::say;
use bivalent_wire::words::Language;
use std::ops::Range;

/// Returns the chapters of the move whose aftermath is `steps`. The lookup's result is one of them
/// only if the tables had to be repaired, since the move ends with it otherwise.
pub(super) fn chapters(replay: &Run, steps: &Range<u32>, language: Language) -> Vec<Told> {
    let Some(upkeep) = replay.goal().upkeep else { return Vec::new() };
    let last = Cursor::at(replay, steps.end.saturating_sub(1));
    let mut chapters = Vec::new();

    let repairs = repairs(replay, language).into_iter().filter(|(step, _)| steps.contains(step));
    chapters.extend(repairs.map(|(step, title)| Told::new(step, None, &title, language)));
    let first_wave = chapters.first().map(|told| told.stop.step);

    let Some(lookup) = Lookup::at(&last) else { return chapters };
    if first_wave.is_some_and(|step| step < lookup.started) {
        // The lookup takes the list of changes out of the picture.
        let end = lookup.started - 1;
        if is_repaired(&Cursor::at(replay, end)) {
            let table = upkeep.table.say(language);
            let title = say!(language, "every {table} is right again", "所有{table}都已恢复正确");
            chapters.push(Told::new(end, None, &title, language));
        }
    } else if let Some(step) = lookup.ended.filter(|step| steps.contains(step))
        && !is_repaired(&Cursor::at(replay, step))
        && (first_wave.is_some() || is_repaired(&last))
        && let Some(result) = lookup_result(&lookup, false, "", language)
    {
        chapters.insert(0, Told::new(step, None, &result.to_string(), language));
    }
    chapters
}
