//! The entry point of the full engine.

fn main() {
    bivalent_web::serve_full();
}
