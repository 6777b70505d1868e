//! Relates the steps of a figure to the lines of its text.

use super::Resolver;
use crate::Document;
use crate::export::Film;
use crate::notation::shortened;
use bivalent_protocols::diagram::trace::Trace;
use bivalent_wire::ColourTheme;
use bivalent_wire::link::block::KEEP_CAPTIONS;
use bivalent_wire::link::figure::{Figure, MAX_CAPTION_CHARS};
use bivalent_wire::link::fragment::LinkEncoding;
use bivalent_wire::link::what_if::WhatIf;
use bivalent_wire::worker::check::{CheckedStep, CheckedTrack};
use std::ops::Range;

pub fn of_figure(
    film: &Film,
    link: &str,
    safe_run: Option<&WhatIf>,
    resolver: &Resolver,
    theme: ColourTheme,
) -> Vec<CheckedTrack> {
    let track = |film: &Film, key: Option<String>, link: String| CheckedTrack {
        steps: steps(film, key.is_none(), resolver),
        generated: Vec::new(),
        marked: film.marked_lines().filter_map(|line| line_in_text(resolver, line)).collect(),
        first: film.first,
        poster: film.poster_file(theme),
        is_safe_run: false,
        key,
        link,
    };
    let mut original = track(film, None, link_at_end(film, link, resolver));
    original.generated = generated_lines(film, &original.steps, resolver);

    let mut tracks = vec![original];
    for (alternative, film) in &film.what_ifs {
        let is_free = |key: &String| tracks.iter().all(|it| it.key.as_ref() != Some(key));
        let key =
            alternative.what_if.settings_name().filter(is_free).unwrap_or(tracks.len().to_string());
        let mut what_if = track(film, Some(key), alternative.link.clone());
        what_if.is_safe_run = safe_run == Some(&alternative.what_if);
        if Figure::of_link(&alternative.link).captions.is_empty() {
            // Earlier captions are the original's, and one at the end would replace the comparison.
            let own = alternative.what_if.fork + 1..film.last_step();
            what_if.generated = caption_lines(film, &what_if.steps, own);
        }
        tracks.push(what_if);
    }
    tracks
}

/// Returns [`CheckedTrack::generated`] for the original run of a block.
fn generated_lines(film: &Film, steps: &[CheckedStep], resolver: &Resolver) -> Vec<String> {
    let block = &resolver.block;
    let written = &block.figure;
    if !written.captions.is_empty() || film.captions.is_empty() {
        return Vec::new();
    }

    let mut lines = Vec::new();
    if let Some(about) = film.about.as_ref().filter(|_| written.about.is_none()) {
        lines.push(line("about", about));
    }

    // Captions move an end that is left open. That of a trace must follow its text.
    let end = film.last_step();
    if written.to.or(block.at()).is_none() && block.trace.is_none() {
        lines.push(line("to", &end.to_string()));
    }

    let poster = film.first + film.poster as u32;
    if written.poster.is_none() && poster != end {
        lines.push(line("poster", &poster.to_string()));
    }

    // Copies would keep the names and the numbers that a program had at the time.
    match resolver.program {
        Some(_) => lines.push(line(KEEP_CAPTIONS.0, KEEP_CAPTIONS.1)),
        None => lines.extend(caption_lines(film, steps, 0..u32::MAX)),
    }
    lines
}

/// Returns a line for each caption whose step is in `range`.
fn caption_lines(film: &Film, steps: &[CheckedStep], range: Range<u32>) -> Vec<String> {
    let is_in_range = |frame: usize| range.contains(&(film.first + frame as u32));
    let captions = film.captions.iter().filter(|(frame, _)| is_in_range(*frame));
    captions.map(|(frame, text)| line(&steps[*frame].name, text)).collect()
}

/// Writes a line of a block. Unlike a generated text, a written one has a maximum length.
fn line(key: &str, text: &str) -> String {
    format!("{key}: {}", shortened(text, MAX_CAPTION_CHARS - 1))
}

fn link_at_end(film: &Film, link: &str, resolver: &Resolver) -> String {
    let Ok(mut document) = Document::open(link) else { return link.to_owned() };
    if let Ok(run) = document.run(resolver.figure_language) {
        run.seek(film.last_step());
    }
    document.link(LinkEncoding::Readable)
}

fn steps(film: &Film, is_original: bool, resolver: &Resolver) -> Vec<CheckedStep> {
    // Words follow their event when the program changes, but a what-if knows only numbers.
    let named = resolver.steps.as_ref().filter(|_| is_original && resolver.program.is_some());

    // The film has the lines of a trace that was written anew.
    let trace = resolver.block.trace.as_deref().and_then(|text| Trace::parse(text).ok());

    let step = |(number, lines): (u32, Option<(u32, u32)>)| {
        let lines = match &trace {
            Some(trace) => trace.step(number).map(|step| (step.line, step.line)),
            None => lines,
        };
        let words = named.and_then(|steps| steps.name_of(number));
        let words = words.map_or_else(|| number.to_string(), str::to_owned);
        let lines = lines.and_then(|(first, last)| {
            line_in_text(resolver, first).zip(line_in_text(resolver, last))
        });
        let name = if number == film.last_step() { "end".to_owned() } else { words };
        CheckedStep { lines, name }
    };
    (film.first..).zip(film.lines_run()).map(step).collect()
}

/// Returns the author's line for a line of the program or trace, unless that is packed in a link.
pub fn line_in_text(resolver: &Resolver, line: u32) -> Option<u32> {
    let before = match resolver.program {
        Some(_) => resolver.lines.link?,
        None => resolver.lines.trace? - 1,
    };
    Some(resolver.source.line(before + line as usize) as u32)
}
