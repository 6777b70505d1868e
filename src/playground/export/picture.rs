//! Renders a run, an overlay or a history as SVG.

use crate::{Link, LinkError, OpenError, Session, events_of, start};
use bivalent_draw::{self as draw, MOST_STEPS};
use bivalent_history::lab::{self, Lab};
use bivalent_overlay::open::{Kind, OverlayLink, OverlaySession};
use bivalent_wire::Figure;
use bivalent_wire::fragment::Fragment;
use bivalent_wire::words::Language;

/// The maximum number of nodes in the preview of an overlay.
const MOST_NODES: u32 = 128;
/// The maximum number of simulation steps for the preview of an overlay.
const MOST_WORK: u64 = 200_000;

/// Returns the diagram of the open run up to its current step, as SVG. It depends only on the run's
/// link and `figure`.
pub fn figure(session: &mut Session, figure: Figure, language: Language) -> String {
    let view = session.view(language);
    let events = events_of(session, MOST_STEPS + 1, language);
    draw::figure(view, events, figure, language)
}

/// Returns the SVG for a link: the diagram of a run up to `step` (by default the link's step), the
/// ring of an overlay, or the operations of a history.
///
/// # Errors
/// Returns an error if the link cannot be opened.
pub fn of_link(
    link: &str,
    step: Option<u32>,
    how: Figure,
    language: Language,
) -> Result<String, OpenError> {
    let fragment = Fragment::read(link).map_err(LinkError::from)?;
    if Kind::named(fragment.name()).is_some() {
        return Ok(ring(OverlayLink::of_fragment(&fragment)?, how, language));
    }
    if fragment.name() == lab::NAME {
        let lab = Lab::of_fragment(&fragment)?;
        return Ok(draw::history(&lab.view(language), how, language));
    }
    let link = Link::of_fragment(&fragment)?;
    let step = step.unwrap_or(link.scenario.at);
    let mut session = start(link)?;
    session.seek(step);
    Ok(figure(session.as_mut(), how, language))
}

fn ring(link: OverlayLink, figure: Figure, language: Language) -> String {
    let mut session = OverlaySession::of(in_small(link));
    session.advance(MOST_WORK);
    draw::ring(&session.view(language), &session.outline(), figure, language)
}

/// Returns the link with its node count capped at `MAX_NODES`.
fn in_small(link: OverlayLink) -> OverlayLink {
    if link.nodes() <= MOST_NODES {
        return link;
    }
    link.with("nodes", &MOST_NODES.to_string()).unwrap_or(link)
}
