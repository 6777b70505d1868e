//! Captions for the main scenarios. `tests/story.rs` checks them against the runs.

use bivalent_engine::run::Captions;
use bivalent_wire::phrase;

pub const CAPTIONS: Captions = &[(
    "appointed",
    &[
        (
            1,
            phrase!("The coordinator decides", "协调者做出决定"),
            phrase!(
                "p0 decides the first value that it receives and broadcasts it.",
                "p0 决定最先收到的值，并广播出去。"
            ),
        ),
        (
            7,
            phrase!("All decide 1", "全部决定 1"),
            phrase!("This works as long as p0 does not crash.", "只要 p0 不崩溃，这个办法就可行。"),
        ),
    ],
)];
