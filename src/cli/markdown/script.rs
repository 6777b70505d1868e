//! The copy of `embed.js` with which figures play on a site that does not host Bivalent.

use super::folder::Output;
use bivalent_wire::snippet::{FIGURES, SCRIPT_FILE, standalone_script};

// The symbolic link puts the script into this crate's package. On Windows, Git may not create it.
#[cfg(not(windows))]
const SOURCE: &str = include_str!("embed.js");
#[cfg(windows)]
const SOURCE: &str = include_str!("../../../embed/embed.js");

/// Returns the script's file in the output folder.
pub fn standalone() -> Output {
    let content = standalone_script(SOURCE).into_bytes();
    Output { name: format!("{FIGURES}/{SCRIPT_FILE}"), content, source: None }
}
