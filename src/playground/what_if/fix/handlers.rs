//! The handlers that a search never reached, as the bits that a link stores.

use crate::Session;
use bivalent_portfolio::SearchPortfolio;
use bivalent_protocols::python;

/// Returns the bits of the handlers that no round has run.
pub fn unreached(run: &Session, portfolio: &SearchPortfolio) -> u32 {
    let missed = with_bits(run).filter(|(_, name)| portfolio.has_missed_handler(name));
    missed.map(|(bit, _)| bit).sum()
}

/// Returns the names of the handlers whose bits are set.
pub fn names(run: &Session, bits: u32) -> Vec<String> {
    with_bits(run).filter(|(bit, _)| bits & bit != 0).map(|(_, name)| name).collect()
}

/// Returns the bit and the name of each of the program's first 32 handlers.
fn with_bits(run: &Session) -> impl Iterator<Item = (u32, String)> {
    let scenario = run.link().scenario;
    let handlers = if python::is_user_program(&scenario) {
        python::event_handlers(scenario.settings.text_value(&python::CODE))
    } else {
        Vec::new()
    };
    (0..u32::BITS).zip(handlers).map(|(index, (_, name))| (1 << index, name))
}
