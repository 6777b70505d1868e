//! The `bivalent` command-line tool.

/// The custom element, which `bivalent markdown` copies. A package can contain only the files below
/// its own folder, so `bivalent-cli` cannot include it.
const EMBED_SCRIPT: &str = include_str!("../embed/embed.js");

fn main() -> std::process::ExitCode {
    bivalent_cli::main(EMBED_SCRIPT)
}
