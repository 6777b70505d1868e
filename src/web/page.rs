//! The entry point of the page.

fn main() {
    bivalent_page::start();
}
