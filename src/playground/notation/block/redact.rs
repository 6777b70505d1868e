//! Keeps the events that the figure of a trace hides out of its link.

use bivalent_protocols::diagram::trace::Trace;
use bivalent_wire::link::block::Block;
use bivalent_wire::words::Language;

/// Removes the hidden texts from a block's trace, and the steps after `last`.
///
/// # Errors
/// Returns the reason why the rest would be no diagram.
pub(super) fn redact(
    block: &mut Block,
    last: Option<u32>,
    language: Language,
) -> Result<(), String> {
    let hidden = &block.figure.hidden;
    if last.is_none() && hidden.is_empty() {
        return Ok(());
    }
    // Opening the link reports a malformed trace, with its line.
    let Some(Ok(trace)) = block.trace.as_deref().map(Trace::parse) else { return Ok(()) };

    let source = trace.redacted(last.unwrap_or(u32::MAX), hidden);
    block.trace = Some(source.map_err(|error| error.reason(language))?);
    if let Some((at, last)) = block.at().zip(last) {
        block.set_link_field("at", &at.min(last).to_string());
    }
    Ok(())
}

/// Returns a link without the events of its trace that its figure hides, or that follow the step `to`.
/// Most formats of export quote their link.
///
/// # Errors
/// Returns the reason why the rest would be no diagram.
pub fn without_hidden_events(
    link: &str,
    to: Option<u32>,
    language: Language,
) -> Result<String, String> {
    let Ok(mut block) = Block::of_link(link, language) else { return Ok(link.to_owned()) };
    let (source, last) = (block.trace.clone(), to.max(block.figure.to));
    redact(&mut block, last, language)?;
    Ok(if block.trace == source { link.to_owned() } else { block.link() })
}
