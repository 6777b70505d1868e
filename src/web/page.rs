//! The entry point of the page.

#[cfg(debug_assertions)]
mod json;

fn main() {
    #[cfg(debug_assertions)]
    json::main();
    bivalent_page::start();
}
