//! Captions for the main scenarios. `tests/story.rs` checks them against the runs.

use bivalent_engine::run::Captions;
use bivalent_wire::phrase;

pub const CAPTIONS: Captions = &[(
    "coins",
    &[
        (
            9,
            phrase!("Round 1 is split", "第 1 轮意见不一"),
            phrase!(
                "No process has seen a majority for one value, so their votes name none.",
                "没有进程看到某个值占多数，所以它们的投票都不指定值。"
            ),
        ),
        (
            35,
            phrase!("Coin flips", "抛硬币"),
            phrase!(
                "No vote named a value, so all five flip a coin for their value in round 2.",
                "没有一票指定了值，于是五个进程都抛硬币决定第 2 轮的值。"
            ),
        ),
        (
            110,
            phrase!("p0 decides 0", "p0 决定 0"),
            phrase!(
                "In round 3 enough processes have the same value, and a majority votes for it.",
                "到第 3 轮，持有同一个值的进程足够多，多数派投票给它。"
            ),
        ),
    ],
)];
