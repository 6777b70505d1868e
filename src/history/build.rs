//! Translates the example histories to a constant.

use bivalent_content::gallery::Histories;
use bivalent_content::translate;

fn main() {
    translate::<Histories>("lab/histories.toml", "histories.rs");
}
