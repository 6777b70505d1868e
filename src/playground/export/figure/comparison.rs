//! Records a comparison: a still figure that shows the last step of a run beside those of its
//! what-ifs.
//!
//! The panels do not play, because their steps do not correspond.

use super::panels::{self, Panel};
use super::{ExportError, Film, FilmError, Moment, record};
use crate::what_if::{self, failure};
use crate::{Document, OpenError, Session, recent_events};
use bivalent_protocols::python::is_user_program;
use bivalent_session::story;
use bivalent_wire::link::block::Block;
use bivalent_wire::link::figure::{Figure, FigureViews, TimeDirection};
use bivalent_wire::link::fragment::{LinkFragment, unseal};
use bivalent_wire::link::what_if::WhatIf;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::{Language, LocalizedError};
use bivalent_wire::{Answer, EventKind, PropertyStatus, VerdictStatus};

/// The run or history of one panel, at its last step.
struct ComparedRun {
    label: String,
    block: Block,
    document: Document,
    end: u32,
    /// The caption that the author wrote for the last step, or an empty text.
    caption: String,
    properties: Vec<PropertyStatus>,
    /// The names of the properties that the panel reports as failed.
    failed: Vec<String>,
    /// True if a tick would mislead.
    is_inconclusive: bool,
    /// True if the run does not derive from the first one.
    has_own_link: bool,
}

/// Records the comparison of a link that has passed the gate. `label` is that of its first panel.
pub fn record(link: &str, label: &str, language: Language) -> Result<Film, ExportError> {
    let mut runs = open_all(link, label, language)?;
    choose_views(&mut runs, language)?;
    let films = record_alike(&runs, language)?;
    let verdicts = |(run, film): (&ComparedRun, &Film)| match film.is_run {
        true => run.verdicts(&runs, language),
        // The picture of a history has its main verdict as a heading, and its figure adds the others.
        false => film.moments[film.frame_count() - 1].verdicts.clone(),
    };
    let verdicts: Vec<_> = runs.iter().zip(&films).map(verdicts).collect();

    let mut panels = Vec::new();
    for ((run, film), verdicts) in runs.iter().zip(&films).zip(&verdicts) {
        let (layout, frame) = (film.narrowest(), film.frame_count() - 1);
        let (label, caption) = (run.label.clone(), run.caption.as_str());
        panels.push(Panel { label, verdicts, layout, frame, caption });
    }
    let layouts = vec![panels::arrange(&panels, 2), panels::arrange(&panels, 1)];

    let Figure { title, about, .. } = Figure::of_link(link);
    let labels: Vec<&str> = runs.iter().map(|run| run.label.as_str()).collect();
    let is_untitled = title.is_none();
    let title = title.unwrap_or_else(|| labels.join(" · "));
    let description = describe(&title, &panels, &films, language);

    let first = films.into_iter().next().ok_or(FilmError::NothingToCompare)?;
    Ok(Film {
        link: link.to_owned(),
        title,
        is_untitled,
        is_comparison: true,
        is_run: false,
        about,
        summary: description.clone(),
        description,
        messages: Vec::new(),
        off_rule: None,
        bugs: Vec::new(),
        first: first.last_step(),
        poster: 0,
        looping: false,
        captions: Vec::new(),
        moments: vec![Moment::default()],
        layouts,
        code: Vec::new(),
        ..first
    })
}

/// Opens the link's own run, and then its what-ifs.
fn open_all(link: &str, label: &str, language: Language) -> Result<Vec<ComparedRun>, ExportError> {
    let first = ComparedRun::open(label, link, language).map_err(in_panel(label))?;
    let end = if matches!(first.document, Document::Run(_)) { first.end } else { 0 };
    let played = what_if::list(link, end, language).map_err(FilmError::WhatIf)?;
    let original = LinkFragment::read(&played.original)
        .map_err(|error| FilmError::WhatIf(error.explain(language)))?;

    let offered = || played.all.iter().map(|it| it.what_if.clone()).collect();
    let what_ifs: Vec<WhatIf> = Figure::of_link(link).what_ifs.unwrap_or_else(offered);
    if what_ifs.is_empty() {
        return Err(FilmError::NothingToCompare.into());
    }

    let mut runs = vec![first];
    for what_if in what_ifs {
        let alternative = played.all.iter().find(|it| it.what_if == what_if);
        let written = what_if.link(&original);
        let link = alternative.map_or(&written, |it| &it.link);
        let label = &what_if.question;
        let mut run = ComparedRun::open(label, link, language).map_err(in_panel(label))?;

        // The link of a played what-if has given its last caption to the comparison of endings.
        let numbered = Figure::of_link(&written).captions.pop();
        let at_end = numbered.filter(|it| alternative.is_some_and(|played| it.step >= played.end));
        if let Some(caption) = what_if.end_caption().or(at_end.map(|it| it.text)) {
            run.caption = caption;
        }
        run.is_inconclusive |= alternative.is_some_and(|it| it.is_inconclusive);
        run.has_own_link = alternative.is_none();
        runs.push(run);
    }
    Ok(runs)
}

/// Returns the conversion of an error to one that names the panel with this label.
pub fn in_panel(label: &str) -> impl FnOnce(ExportError) -> FilmError {
    move |why| FilmError::Panel { label: label.to_owned(), why: Box::new(why) }
}

/// Gives each run whose link names no view one picture. The first run and its variants get the same,
/// which is chosen for the first of them that fails.
fn choose_views(runs: &mut [ComparedRun], language: Language) -> Result<(), ExportError> {
    let failing = runs.iter().position(|run| !run.has_own_link && !run.failed.is_empty());
    let shared = runs[failing.unwrap_or(0)].views(language)?;
    for run in runs {
        let views = if run.has_own_link { run.views(language)? } else { shared };
        run.block.figure.set_views(views);
    }
    Ok(())
}

/// Records every run with time across, unless a diagram is too busy for that. Then all have time down.
fn record_alike(runs: &[ComparedRun], language: Language) -> Result<Vec<Film>, FilmError> {
    let record_all = |time| {
        let films = runs.iter().map(|run| run.record(time, language).map_err(in_panel(&run.label)));
        films.collect::<Result<Vec<Film>, FilmError>>()
    };
    let films = record_all(TimeDirection::Across)?;
    match films.iter().any(|film| film.narrowest().is_cramped) {
        true => record_all(TimeDirection::Down),
        false => Ok(films),
    }
}

/// Describes the panels in sentences, for readers who cannot see them.
fn describe(title: &str, panels: &[Panel<'_>], films: &[Film], language: Language) -> String {
    let mut parts = vec![title.to_owned()];
    for (panel, film) in panels.iter().zip(films) {
        parts.push(panel.label.clone());
        parts.extend((!film.is_run).then(|| film.summary.clone()));
        parts.extend(panel.verdicts.iter().map(|it| record::verdict_in_words(it, language)));
        parts.push(panel.caption.to_owned());
    }
    record::as_sentences(parts, language)
}

impl ComparedRun {
    fn open(label: &str, link: &str, language: Language) -> Result<Self, ExportError> {
        let mut document = what_if::open(link, language).map_err(FilmError::WhatIf)?;
        let block = Block::of_link(&unseal(link), language).map_err(FilmError::WhatIf)?;
        let chosen = block.figure.properties.as_deref();

        let (mut properties, mut reported) = (Vec::new(), Vec::new());
        let (mut end, mut is_inconclusive) = (0, false);
        if let Ok(run) = document.run(language) {
            let last = run.shared_end();
            run.seek(last);
            check_steps(run, language)?;

            let mut view = run.view(language);
            failure::mark_missed_goals(run, &mut view, language);
            reported = view.card_properties(chosen, false, language);
            (end, is_inconclusive) = (view.step, !view.warnings.is_empty());
            properties = [&reported[..], &view.properties].concat();
        } else if let Answer::History(history) = document.view(language) {
            end = history.operations.len() as u32;
        }

        let failed = reported.into_iter().filter(|it| it.icon().is_failure());
        let caption = block.figure.captions.iter().find(|caption| caption.step == end);
        Ok(Self {
            label: label.to_owned(),
            caption: caption.map_or_default(|it| it.text.clone()),
            failed: failed.map(|it| it.name).collect(),
            end,
            properties,
            is_inconclusive,
            has_own_link: false,
            block,
            document,
        })
    }

    /// Returns the author's pictures, or else the one that says most in a small space.
    fn views(&mut self, language: Language) -> Result<FigureViews, ExportError> {
        if let Some(views) = self.block.figure.views() {
            return Ok(views);
        }
        let Ok(run) = self.document.run(language) else { return Ok(ViewKind::History.into()) };
        if run.view_without_outcome(language).overlay.is_some() {
            return Ok(ViewKind::Network.into());
        }

        // A network at rest does not show what happened.
        let told = story(run.link().scenario, Some(run.current_step()), language)
            .map_err(OpenError::from)?;
        let view = told.views().iter().find(|view| *view != ViewKind::Network);
        Ok(view.unwrap_or(ViewKind::Diagram).into())
    }

    /// Records the run. `time` applies unless the author has chosen a direction, or it is a trace.
    fn record(&self, time: TimeDirection, language: Language) -> Result<Film, ExportError> {
        let mut block = self.block.clone();
        block.figure.comparison = Some(self.label.clone());
        block.figure.poster = None;
        if block.trace.is_none() {
            block.figure.time.get_or_insert(time);
        }

        // Only a diagram shows the steps before the last.
        let has_diagram = block.figure.views().is_none_or(|it| it.contains(ViewKind::Diagram));
        if matches!(self.document, Document::Run(_)) && !has_diagram {
            (block.figure.from, block.figure.to) = (Some(self.end), Some(self.end));
        }
        record::record((&block.link()).into(), language, None)
    }

    /// Names the properties that the author chose, or else those that fail in this run. If none
    /// does, it names those that fail in another of `all`.
    fn verdicts(&self, all: &[Self], language: Language) -> Vec<(VerdictStatus, String)> {
        let figure = &self.block.figure;
        let is_named = |name: &String| match figure.properties {
            Some(_) => figure.shows(name),
            None if self.failed.is_empty() => all.iter().any(|run| run.failed.contains(name)),
            None => self.failed.contains(name),
        };
        let is_program =
            matches!(&self.document, Document::Run(run) if is_user_program(&run.link().scenario));

        let (mut names, mut verdicts) = (Vec::new(), Vec::new());
        for property in self.properties.iter().filter(|it| is_named(&it.name)) {
            if names.contains(&&property.name) {
                continue;
            }
            names.push(&property.name);
            verdicts.push(match record::verdict(property.clone(), is_program, language) {
                (VerdictStatus::Holds, text) if self.is_inconclusive => {
                    (VerdictStatus::Unknown, text)
                }
                verdict => verdict,
            });
        }
        verdicts
    }
}

/// Refuses a run with an intervention that was not possible, because its label would be untrue.
fn check_steps(run: &Session, language: Language) -> Result<(), FilmError> {
    let events = recent_events(run, run.current_step() + 1, language);
    match events.into_iter().find(|event| event.kind == EventKind::Refused) {
        Some(event) => {
            let reason = event.text.trim_end_matches(['.', '。']).to_owned();
            Err(FilmError::Refused { step: event.step, reason })
        }
        None => Ok(()),
    }
}
