//! Renders a run, an overlay network or an operation history as SVG.

use crate::what_if::failure;
use crate::{Link, LinkError, OpenError, Session, open_at_start, recent_events};
use bivalent_draw::{self as draw, MAX_VISIBLE_STEPS};
use bivalent_history::lab::{self, HistoryEditor};
use bivalent_overlay::open::{OverlayLink, OverlaySession};
use bivalent_wire::FigureOptions;
use bivalent_wire::link::fragment::LinkFragment;
use bivalent_wire::words::Language;

/// The maximum number of nodes in the preview image of an overlay network.
const MAX_NODES: u32 = 128;
/// The maximum number of simulation steps for the preview image of an overlay network.
const MAX_WORK: u64 = 200_000;

/// Returns the space-time diagram of the open run up to its current step, as SVG. The result
/// depends only on the run's scenario link and `figure`.
pub fn session_svg(session: &mut Session, figure: FigureOptions, language: Language) -> String {
    let mut view = session.view(language);
    failure::mark_missed_goals(session, &mut view, language);
    let events = recent_events(session, MAX_VISIBLE_STEPS + 1, language);
    draw::render_run_svg(view, events, figure, language)
}

/// Renders a scenario link as SVG: the diagram of a run up to `step` (by default the link's step),
/// the ring of an overlay network, or the operations of a history.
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
    super::figure::ring::ring_svg(&session.view(language), &session.outline(), figure, language)
}

/// Returns the overlay network's scenario with its node count capped at `MAX_NODES`.
fn with_capped_nodes(link: OverlayLink) -> OverlayLink {
    if link.nodes() <= MAX_NODES {
        return link;
    }
    link.with("nodes", &MAX_NODES.to_string()).unwrap_or(link)
}
