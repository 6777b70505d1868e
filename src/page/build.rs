//! Translates the puzzles of the home page to constants.

fn main() {
    bivalent_content::translate::<bivalent_content::ladder::Ladder>("ladder.toml", "ladder.rs");
}
