//! The small engine for histories of operations.

fn main() {
    bivalent_playground::parts::HISTORIES.link();
    bivalent_web::serve_small();
}
