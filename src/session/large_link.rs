//! The link from a small overlay to a large one with the same settings.

use crate::OpenRun;
use bivalent_engine::run::IdSpace;
use bivalent_wire::fragment::{self, LinkEncoding};

/// The parameters that mean the same at both sizes.
const SHARED: [&str; 8] = ["b", "l", "m", "list", "k", "alpha", "slices", "units"];

/// The injected bugs that exist at both sizes.
const SHARED_BUGS: [&str; 4] =
    ["leaf-set-on-a-line", "no-rare-case", "leader-anywhere", "no-recovery"];

impl OpenRun {
    /// Returns the link to 100,000 nodes. It repeats the latest lookup, or else the next one.
    pub(crate) fn large_link(&self, space: &IdSpace) -> String {
        let scenario = self.scenario();
        let mut fields = vec!["nodes=100000".to_owned(), format!("seed={}", scenario.seed)];
        for (parameter, value) in scenario.settings.all_values() {
            let name = parameter.name;
            if SHARED.contains(&name) || name == "bug" && SHARED_BUGS.contains(&value.as_str()) {
                fields.push(format!("{name}={value}"));
            }
        }
        let all = &scenario.interventions;
        let (past, future) = all.split_at(all.partition_point(|it| it.step <= self.current_step()));
        fields.extend(past.iter().rev().chain(future).find_map(|it| {
            let (origin, key) = self.requested_key(space, &it.action)?;
            let [origin, key] =
                [*space.ids.get(origin.0 as usize)?, key].map(|id| space.key_ref(id).0);
            Some(format!("lookup={origin:08x}.{key:08x}"))
        }));
        fragment::write(LinkEncoding::Readable, scenario.protocol, &fields)
    }
}
