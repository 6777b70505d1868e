//! The entry point of the simulator when it is embedded in another web page.

#[cfg(debug_assertions)]
mod json;

fn main() {
    #[cfg(debug_assertions)]
    json::main();
    bivalent_page::start_embed();
}
