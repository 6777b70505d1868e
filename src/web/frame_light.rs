//! The entry point of the light frame, which shows only plain runs of built-in protocols.

fn main() {
    bivalent_page::start_embed();
}
