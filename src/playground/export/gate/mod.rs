//! The gate through which the link of every figure and of every exported trace leaves Bivalent.
//!
//! A link holds its whole run, but an author publishes only what the figure shows. So the gate
//! writes a trace anew, and takes the later and the hidden words out of any other link. Pictures
//! are drawn from the link that it returns, and therefore cannot hold more than that link.
//!
//! A run keeps its interventions, which its outcome and its what-ifs depend on, and its program.

mod hide;
mod history;
mod run;

use super::figure::in_panel;
use super::{ExportError, FilmError};
use crate::{Document, LinkError, OpenError};
use bivalent_wire::link::block::Block;
use bivalent_wire::link::figure::may_exceed_figure;
use bivalent_wire::link::fragment::{FragmentError, seal, unseal};
use bivalent_wire::link::what_if::WhatIf;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::Language::English;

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
}

/// Returns a link that holds only what `link` shows within `extent`.
///
/// # Errors
/// Returns an error if the link does not open, or if a word in `hide` matches nothing.
pub fn outgoing_link(link: &str, extent: Extent) -> Result<OutgoingLink, ExportError> {
    let unchanged = OutgoingLink { link: seal(link), omits: false };
    if !may_exceed_figure(link) {
        return Ok(unchanged);
    }

    let mut document = Document::open(link)?;
    let damaged = |_| OpenError::from(LinkError::from(FragmentError::Damaged));
    let source = Block::of_link(&unseal(link), English).map_err(damaged)?;
    let mut block = source.clone();
    if let Some(to) = block.figure.to.filter(|_| extent == Extent::Figure) {
        block.figure.captions.retain(|caption| caption.step <= to);
    }

    // Only the diagram of a run has events to point at.
    let has_diagram = block.figure.views().is_none_or(|views| views.contains(ViewKind::Diagram));
    if !has_diagram || !matches!(document, Document::Run(_)) {
        block.figure.points.clear();
    }

    let mut panel_omits = false;
    for what_if in block.figure.what_ifs.iter_mut().flatten() {
        panel_omits |= keep_shown_in_panel(what_if).map_err(in_panel(&what_if.question))?;
    }

    let mut is_same_trace = false;
    match &mut document {
        Document::Run(run) => is_same_trace = run::keep_shown(&mut block, run, extent)?,
        Document::History(editor) => history::keep_shown(&mut block, editor, extent)?,
        Document::Overlay(_) => {}
    }

    let is_same_trace = is_same_trace && !panel_omits;

    // The solutions of a task are marked against its link, so that stays as it is.
    if block == source || is_same_trace && block.has_question() {
        return Ok(unchanged);
    }
    Ok(OutgoingLink { link: seal(&block.link()), omits: !is_same_trace })
}

/// Reduces the own link of a panel, if it has one. Returns true if that changes it.
fn keep_shown_in_panel(what_if: &mut WhatIf) -> Result<bool, ExportError> {
    let Some(link) = what_if.own_link() else { return Ok(false) };
    let source = Block::of_link(&unseal(&link), English).map_err(FilmError::WhatIf)?;

    // A panel shows no what-ifs of its own, so this recursion ends.
    let mut block = source.clone();
    block.figure.remove_what_ifs();
    let shown = unseal(&outgoing_link(&block.link(), Extent::Figure)?.link);
    let is_changed = shown != source.link();
    if is_changed {
        what_if.set_own_link(&shown);
    }
    Ok(is_changed)
}

/// Opens what an export of `link` up to `step` may hold, or returns `None` if that is everything.
///
/// # Errors
/// Returns an error if a word in `hide` matches nothing.
pub fn shown_document(link: &str, step: u32) -> Result<Option<Document>, ExportError> {
    let OutgoingLink { link, omits } = outgoing_link(link, Extent::UpTo(step))?;
    if !omits {
        return Ok(None);
    }

    let mut document = Document::open(&link)?;
    if let Document::Run(run) = &mut document {
        run.seek(step);
    }
    Ok(Some(document))
}
