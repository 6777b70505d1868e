//! Translates the content files that belong to no protocol to constants.

use bivalent_content::catalog::{Groups, algorithm_to_rust};
use bivalent_content::challenges::Challenges;
use bivalent_content::gallery::Topics;
use bivalent_content::{generate, translate};

fn main() {
    translate::<Groups>("gallery/groups.toml", "catalog_groups.rs");
    translate::<Groups>("course/exercises/groups.toml", "exercise_groups.rs");
    translate::<Topics>("gallery/topics.toml", "topics.rs");
    translate::<Challenges>("gallery/history/challenges.toml", "history_challenges.rs");
    generate("gallery/history", "history.rs", |folder| {
        algorithm_to_rust(folder, "src/playground/gallery/history")
    });
}
