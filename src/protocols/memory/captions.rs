//! Captions for the main scenarios. `tests/story.rs` checks them against the runs.

use bivalent_engine::run::Captions;
use bivalent_wire::phrase;

pub const CAPTIONS: Captions = &[(
    "bit-flip",
    &[
        (
            1,
            phrase!("Fault and error", "故障与错误"),
            phrase!(
                "A bit flips, which is a fault. p1's balance is now 74 instead of 10, which is an error.",
                "一位翻转，这是故障。p1 的余额变成 74 而不是 10，这是错误。"
            ),
        ),
        (
            5,
            phrase!("Failure", "失效"),
            phrase!(
                "p1's wrong balance reaches p2. That is a failure of p1, and an external fault for p2.",
                "p1 错误的余额传到了 p2。这是 p1 的失效，对 p2 则是外部故障。"
            ),
        ),
    ],
)];
