//! The copy of `embed.js` with which figures play on a site that does not host Bivalent.

use super::folder::Output;
use bivalent_wire::snippet::{FIGURES, SCRIPT_FILE, standalone_script};

/// The custom element. Its file is in this crate, and not in `embed/`, because a package can only
/// contain the files of its own folder.
const SOURCE: &str = include_str!("embed.js");

/// Returns the script's file in the output folder.
pub fn standalone() -> Output {
    let content = standalone_script(SOURCE).into_bytes();
    Output { name: format!("{FIGURES}/{SCRIPT_FILE}"), content, source: None }
}
