//! A run or an overlay as the text of an SVG file.

use crate::{Link, LinkError, OpenError, Session, events_of, start};
use bivalent_draw::{self as draw, MOST_STEPS};
use bivalent_history::lab::{self, Lab};
use bivalent_overlay::open::{Kind, OverlayLink, OverlaySession};
use bivalent_wire::Figure;
use bivalent_wire::fragment::Fragment;
use bivalent_wire::words::Language;

/// The picture of an overlay shows so many nodes at most.
const MOST_NODES: u32 = 128;
/// The most steps that an overlay takes for its picture.
const MOST_WORK: u64 = 200_000;

/// The diagram of the open run up to its present step. It follows from the run's link and from
/// `figure` alone.
pub fn figure(session: &mut Session, figure: Figure, language: Language) -> String {
    let view = session.view(language);
    let events = events_of(session, MOST_STEPS + 1, language);
    draw::figure(view, events, figure, language)
}

/// The diagram of a link's run up to `step`, or up to the step that the link says; of an overlay's link
/// the picture of its ring, and of a history its operations.
///
/// # Errors
/// If the link cannot be opened.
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

/// The same with fewer nodes, if there are many.
fn in_small(link: OverlayLink) -> OverlayLink {
    if link.nodes() <= MOST_NODES {
        return link;
    }
    link.with("nodes", &MOST_NODES.to_string()).unwrap_or(link)
}
