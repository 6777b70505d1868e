//! Captions for the main scenarios. `tests/story.rs` checks them against the runs.

use bivalent_engine::run::Captions;
use bivalent_wire::phrase;

pub const CAPTIONS: Captions = &[(
    "together",
    &[
        (
            1,
            phrase!("An earlier time", "较早的时间"),
            phrase!(
                "p2's clock is not behind the time that it receives, so it stays as it is. Clocks are never set back.",
                "p2 的时钟不比收到的时间慢，所以保持不变。时钟从不回拨。"
            ),
        ),
        (
            2,
            phrase!("A clock is set forward", "时钟被拨快"),
            phrase!(
                "p1 receives a later time from p0 and sets its own clock forward.",
                "p1 从 p0 收到更晚的时间，把自己的时钟拨快。"
            ),
        ),
        (
            300,
            phrase!("The skew is bounded", "偏差有界"),
            phrase!(
                "The clocks keep drifting, but regular messages keep the skew within the bound.",
                "时钟不断漂移，但定期的消息使偏差保持在界限之内。"
            ),
        ),
    ],
)];
