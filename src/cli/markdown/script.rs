//! The copy of `embed.js` with which figures play on a site that does not host Bivalent.

use super::folder::Output;
use bivalent_wire::link::snippet::{FIGURES, SCRIPT_FILE, standalone_script};

/// Returns the script's file in the output folder.
pub fn standalone(source: &str) -> Output {
    let content = standalone_script(source).into_bytes();
    Output { name: format!("{FIGURES}/{SCRIPT_FILE}"), content, source: None }
}
