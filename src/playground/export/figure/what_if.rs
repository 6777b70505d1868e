//! Records the what-ifs of a figure, so that they play without the engine.

use super::{ExportError, Film, FilmError, record};
use crate::what_if;
use bivalent_wire::link::figure::Figure;
use bivalent_wire::link::fragment::LinkFragment;
use bivalent_wire::link::what_if::Alternative;

pub fn record_all(link: &str, original: &Film) -> Result<Vec<(Alternative, Film)>, ExportError> {
    let is_large = LinkFragment::read(link).is_ok_and(|it| it.is_large_overlay());
    if is_large && Figure::of_link(link).what_ifs.is_none_or(|all| all.is_empty()) {
        return Ok(Vec::new());
    }
    let (end, language) = (original.last_step(), original.language);
    let alternatives = what_if::list(link, end, language).map_err(FilmError::WhatIf)?;
    let record = |mut alternative: Alternative| {
        let fork = alternative.what_if.fork;
        // The reader compares the two pictures, so they have the same views and direction of time.
        let mut link = alternative.link.clone();
        if original.is_run && Figure::of_link(&link).view.is_none() {
            let mut views = Figure::default();
            views.set_views(original.views);
            link = format!("{link}&{}", views.fields().concat());
        }
        let record =
            |link: &str| record::record(link.into(), language, Some((&alternative, original)));
        let mut film = record(&link)?;
        if let Some(time) = original.layouts[0].time.filter(|it| film.layouts[0].time != Some(*it))
        {
            let alike = record(&format!("{link}&fig-time={}", time.name()))?.layouts.remove(0);
            // A longer run is compressed to fit across, but its values are the evidence.
            if !alike.lacks_values || time.is_down() {
                film.layouts[0] = alike;
            }
        }
        if alternative.fix.is_some() {
            film.poster = film.frame_count() - 1;
            return Ok((alternative, film));
        }
        let (forked, last) = (fork.saturating_sub(film.first) as usize, film.frame_count() - 1);
        // The comparison takes the place of a caption at the last step.
        film.captions.retain(|(frame, _)| forked < *frame && *frame < last);
        let shared = original.captions.iter().filter(|(frame, _)| *frame <= forked.min(last));
        if film.first == original.first {
            film.captions.splice(..0, shared.cloned());
        }
        // The player has no other place for a warning.
        if let Some(warning) = alternative.warnings.first() {
            alternative.endings[1].text.extend([language.gap(), warning.as_str()]);
        }
        Ok((alternative, film))
    };
    alternatives.all.into_iter().map(record).collect()
}
