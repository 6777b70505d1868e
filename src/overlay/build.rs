//! Translates the scenarios of large overlays to constants.

use bivalent_content::scenarios::LargeScenarios;
use bivalent_content::translate;

fn main() {
    for name in ["pastry", "one_hop", "chord", "kademlia"] {
        translate::<LargeScenarios>(&format!("open/scenarios/{name}.toml"), &format!("{name}.rs"));
    }
}
