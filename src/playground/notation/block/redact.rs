//! Keeps the events that the figure of a trace hides out of its link.

use bivalent_protocols::diagram::trace::Trace;
use bivalent_wire::block::Block;
use bivalent_wire::words::Language;

/// Removes the hidden texts from a block's trace, and the steps after `last`.
///
/// # Errors
/// Returns the reason why the rest would be no diagram.
pub fn redact(block: &mut Block, last: Option<u32>, language: Language) -> Result<(), String> {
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
