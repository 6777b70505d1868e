//! The gate through which the link of every figure and of every exported trace leaves Bivalent.
//!
//! A link holds its whole run, but an author publishes only what the figure shows. So the gate
//! writes a trace anew, and takes the later and the hidden words out of any other link. Pictures
//! are drawn from the link that it returns, and therefore cannot hold more than that link.
//!
//! A run keeps its interventions, which its outcome and its what-ifs depend on, and its program.

mod hide;
mod history;
mod omitted;
mod run;
mod traces;

use super::figure::{in_panel, last_overlay_step};
use super::{ExportError, ExportWarning, FigureSource, FilmError, WarningSubject};
use crate::{Document, LinkError, OpenError};
use bivalent_history::lab::HistoryEditor;
use bivalent_wire::link::block::Block;
use bivalent_wire::link::figure::may_exceed_figure;
use bivalent_wire::link::fragment::{FragmentError, seal, unseal};
use bivalent_wire::link::what_if::WhatIf;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::Language::{self, English};
use hide::{HiddenNames, Item, Names};
use omitted::{OmittedText, Reason};
use std::collections::BTreeSet;

/// The part of a run that is published.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Extent {
    /// The steps of the link's figure.
    Figure,
    /// The steps up to this one.
    UpTo(u32),
}

/// A link that may be published.
#[derive(Clone, Debug, Default)]
pub struct OutgoingLink {
    /// The link, with its marks against truncation.
    pub link: String,
    /// True if it differs from its source in more than the comments and the spelling of a trace.
    /// Otherwise a link to the whole run may keep that source.
    pub omits: bool,
    /// The file of a history of which the link holds only an excerpt, without its hidden names.
    pub file: Option<Box<HistoryEditor>>,
    omitted: Vec<OmittedText>,
}

impl OutgoingLink {
    /// Returns a warning for each caption and note that the figure cannot show.
    pub fn warnings(&self, language: Language) -> Vec<ExportWarning> {
        self.omitted.iter().map(|omitted| omitted.warning(language)).collect()
    }
}

/// Returns a link that holds only what `source` shows within `extent`.
///
/// # Errors
/// Returns an error if the link does not open, or if a word in `hide` has no reading or two.
pub fn outgoing_link<'a>(
    source: impl Into<FigureSource<'a>>,
    extent: Extent,
) -> Result<OutgoingLink, ExportError> {
    reduce(source.into(), extent, &mut HiddenNames::default())
}

/// A link from which the unshown parts are being removed.
struct Reduction<'a> {
    block: Block,
    extent: Extent,
    /// The names that the main run hides, if the link is a panel's.
    inherited: &'a mut HiddenNames,
    /// The names that this link's own run hides.
    hidden_names: HiddenNames,
    omitted: Vec<OmittedText>,
}

impl Reduction<'_> {
    /// Returns the items to hide in the link's own run, which has these `names`.
    fn hidden_items(&mut self, names: &Names) -> Result<BTreeSet<Item>, FilmError> {
        let (mut items, hidden_names) = hide::resolve(&self.block.figure.hidden, names)?;
        self.hidden_names = hidden_names;
        items.extend(self.inherited.find_in(names));
        Ok(items)
    }

    /// Removes the captions before the figure's first step and after step `last`.
    fn keep_shown_captions(&mut self, last: u32) {
        let steps = self.first_step()..=last;
        let captions = &mut self.block.figure.captions;
        let reason = |step| Reason::outside(&steps, step);
        self.omitted.extend(omitted::take(captions, WarningSubject::Caption, &reason));
    }

    fn first_step(&self) -> u32 {
        self.block.figure.from.filter(|_| self.extent == Extent::Figure).unwrap_or(0)
    }

    fn has_what_ifs(&self) -> bool {
        self.block.figure.what_ifs.as_ref().is_some_and(|all| !all.is_empty())
    }
}

fn reduce(
    FigureSource { link, file }: FigureSource<'_>,
    extent: Extent,
    inherited: &mut HiddenNames,
) -> Result<OutgoingLink, ExportError> {
    let file = file.filter(|file| file.is_excerpt()).cloned().map(Box::new);
    let mut outgoing = OutgoingLink { link: seal(link), file, ..OutgoingLink::default() };
    if !may_exceed_figure(link) && inherited.is_empty() {
        return Ok(outgoing);
    }

    let mut document = Document::open(link)?;
    let damaged = |_| OpenError::from(LinkError::from(FragmentError::Damaged));
    let source = Block::of_link(&unseal(link), English).map_err(damaged)?;
    let (block, hidden_names) = (source.clone(), HiddenNames::default());
    let mut reduction = Reduction { block, extent, inherited, hidden_names, omitted: Vec::new() };

    // Only the diagram of a run has events to point at.
    let has_diagram = source.figure.views().is_none_or(|views| views.contains(ViewKind::Diagram));
    if !has_diagram || !matches!(document, Document::Run(_)) {
        let points = &mut reduction.block.figure.points;
        reduction.omitted =
            omitted::take(points, WarningSubject::Point, &|_| Some(Reason::NoDiagram));
    }

    let mut is_same_trace = false;
    match &mut document {
        Document::Run(run) => is_same_trace = run::keep_shown(&mut reduction, run)?,
        Document::History(editor) => {
            history::keep_shown(&mut reduction, editor, outgoing.file.as_deref_mut())?;
        }
        Document::Overlay(overlay)
            if extent == Extent::Figure && !source.figure.captions.is_empty() =>
        {
            let last = last_overlay_step(overlay, &source.figure).or(source.figure.to);
            reduction.keep_shown_captions(last.unwrap_or(u32::MAX));
        }
        Document::Overlay(_) => {}
    }

    let Reduction { mut block, mut hidden_names, omitted, .. } = reduction;
    is_same_trace &= omitted.is_empty();
    for what_if in block.figure.what_ifs.iter_mut().flatten() {
        let is_changed = keep_shown_in_panel(what_if, &mut hidden_names);
        is_same_trace &= !is_changed.map_err(in_panel(&what_if.question))?;
    }
    hidden_names.check()?;

    // The solutions of a task are marked against its link, so that stays as it is.
    if block == source || is_same_trace && block.has_question() {
        return Ok(outgoing);
    }
    Ok(OutgoingLink { link: seal(&block.link()), omits: !is_same_trace, omitted, ..outgoing })
}

/// Reduces the own link of a panel, if it has one. Returns true if that changes it.
fn keep_shown_in_panel(
    what_if: &mut WhatIf,
    hidden: &mut HiddenNames,
) -> Result<bool, ExportError> {
    let Some(link) = what_if.own_link() else { return Ok(false) };
    let source = Block::of_link(&unseal(&link), English).map_err(FilmError::WhatIf)?;

    // A panel shows no what-ifs of its own, so this recursion ends.
    let mut block = source.clone();
    block.figure.remove_what_ifs();
    let shown = unseal(&reduce((&block.link()).into(), Extent::Figure, hidden)?.link);
    let is_changed = shown != source.link();
    if is_changed {
        what_if.set_own_link(&shown);
    }
    Ok(is_changed)
}

/// Opens what an export of `link` up to `step` may hold, or returns `None` if that is everything.
///
/// # Errors
/// Returns an error if a word in `hide` has no reading or two.
pub fn shown_document(link: &str, step: u32) -> Result<Option<Document>, ExportError> {
    let OutgoingLink { link, omits, .. } = outgoing_link(link, Extent::UpTo(step))?;
    if !omits {
        return Ok(None);
    }

    let mut document = Document::open(&link)?;
    if let Document::Run(run) = &mut document {
        run.seek(step);
    }
    Ok(Some(document))
}
