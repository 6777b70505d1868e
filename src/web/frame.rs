//! The entry point of an embed.

fn main() {
    bivalent_page::start_embed();
}
