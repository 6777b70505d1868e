//! Renders a run, an overlay network or an operation history as SVG: as the poster of its figure, or
//! as a bare drawing for a page that has its own title and verdicts.

use super::{ExportError, Extent, FigureSource, Film, outgoing_link};
use crate::what_if::failure;
use crate::{Document, Link, LinkError, OpenError, Session, open_at_start, recent_events};
use bivalent_draw::{self as draw, MAX_PLANNED_STEPS, MAX_VISIBLE_STEPS};
use bivalent_history::lab::{self, HistoryEditor};
use bivalent_overlay::open::{OverlayLink, OverlaySession};
use bivalent_wire::link::figure::Figure;
use bivalent_wire::link::fragment::LinkFragment;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::Language;
use bivalent_wire::{DiagramAxis, FigureOptions, ShownClocks};

/// The maximum number of nodes in the preview image of an overlay network.
const MAX_NODES: u32 = 128;
/// The maximum number of simulation steps for the preview image of an overlay network.
const MAX_WORK: u64 = 200_000;

/// Returns the picture that the formats `svg` and `png` show: the poster of the link's figure.
///
/// A run whose link names no picture is shown as a diagram. That is a bare drawing of every step if
/// `options` ask for such an axis, or if the run is too long for labels.
///
/// # Errors
/// Returns an error if the link cannot be opened, or its figure does not fit the run.
pub fn poster_svg<'a>(
    source: impl Into<FigureSource<'a>>,
    options: FigureOptions,
    language: Language,
) -> Result<String, ExportError> {
    let FigureSource { link, file } = source.into();
    let poster = |link: &str| {
        Ok(Film::record_poster(FigureSource { link, file }, language)?.poster_svg(options.shade))
    };
    let figure = Figure::of_link(link);
    let has_own_options =
        options.axis != DiagramAxis::Causal || options.clocks != ShownClocks::default();
    if figure.comparison.is_some() || figure.view.is_some() && !has_own_options {
        return poster(link);
    }

    let outgoing = outgoing_link(FigureSource { link, file }, Extent::Figure)?;
    let Document::Run(mut run) = Document::open(&outgoing.link)? else { return poster(link) };
    let end = if super::figure::opens_at_start(link) { 0 } else { run.shared_end() };
    run.seek(end);
    let is_long = run.current_step() > MAX_PLANNED_STEPS && run.trace().is_none();
    if options.axis.shows_all() || is_long && figure.view.is_none() {
        return Ok(session_svg(&mut run, options, language));
    }

    let mut link = run.link();
    let scenario = &mut link.scenario;
    if figure.view.is_none() {
        scenario.figure.set_views(ViewKind::Diagram.into());
        scenario.figure.poster.get_or_insert(end);
    }
    scenario.figure.to = Some(end);
    if options.clocks.any() {
        scenario.clocks = options.clocks;
    }
    scenario.clocks.hidden |= options.clocks.hidden;
    poster(&link.write())
}

/// Returns the link of the open run, with a figure that ends at the current step or before it.
pub fn link_so_far(session: &Session) -> String {
    let (mut link, step) = (session.link(), session.current_step());
    let figure = &mut link.scenario.figure;
    figure.to = Some(figure.to.map_or(step, |to| to.min(step)));
    figure.from.take_if(|from| *from > step);
    link.write()
}

/// Returns the bare space-time diagram of the open run up to its current step, as SVG. The result
/// depends only on the run's scenario link and `figure`.
pub fn session_svg(session: &mut Session, figure: FigureOptions, language: Language) -> String {
    let mut view = session.view(language);
    failure::mark_missed_goals(session, &mut view, language);
    let events = recent_events(session, MAX_VISIBLE_STEPS + 1, language);
    draw::render_run_svg(view, events, figure, language)
}

/// Renders a scenario link as a bare drawing: the diagram of a run up to `step` (by default the
/// link's step), a thumbnail of an overlay network's ring, or the operations of a history.
///
/// # Errors
/// Returns an error if the link cannot be opened.
pub fn link_svg(
    link: &str,
    step: Option<u32>,
    options: FigureOptions,
    language: Language,
) -> Result<String, OpenError> {
    let fragment = LinkFragment::read(link).map_err(LinkError::from)?;
    if fragment.is_large_overlay() {
        return Ok(ring(OverlayLink::of_fragment(&fragment)?, options, language));
    }
    if fragment.name() == lab::NAME {
        let lab = HistoryEditor::of_fragment(&fragment)?;
        return Ok(draw::render_history_svg(&lab.view(language), options, language));
    }
    let link = Link::of_fragment(&fragment)?;
    let step = step.unwrap_or(link.scenario.at);
    let mut session = open_at_start(link)?;
    session.seek(step);
    Ok(session_svg(session.as_mut(), options, language))
}

fn ring(link: OverlayLink, figure: FigureOptions, language: Language) -> String {
    let mut session = OverlaySession::of(with_capped_nodes(link));
    session.advance(MAX_WORK);
    let (view, outline) = (session.view(language), session.outline());
    super::figure::ring::ring_thumbnail(&view, &outline, figure.shade, language)
}

/// Returns the overlay network's scenario with its node count capped at `MAX_NODES`.
fn with_capped_nodes(link: OverlayLink) -> OverlayLink {
    if link.nodes() <= MAX_NODES {
        return link;
    }
    link.with("nodes", &MAX_NODES.to_string()).unwrap_or(link)
}
