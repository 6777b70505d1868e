//! The entry point of the simulator when it is embedded in another web page.

fn main() {
    bivalent_page::start_embed();
}
