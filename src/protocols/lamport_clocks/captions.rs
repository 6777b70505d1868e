//! Captions for the main scenarios. `tests/story.rs` checks them against the runs.

use bivalent_engine::run::Captions;
use bivalent_wire::phrase;

pub const CAPTIONS: Captions = &[(
    "happened-before",
    &[
        (
            2,
            phrase!("A send", "发送"),
            phrase!(
                "p0 increments its clock and puts timestamp 1 on the message.",
                "p0 把时钟加一，并在消息上附带时间戳 1。"
            ),
        ),
        (
            7,
            phrase!("A receive", "接收"),
            phrase!(
                "p1 sets its clock past both its own value and the message's timestamp: max(1, 1) + 1 = 2.",
                "p1 把时钟调到大于自己的值和消息的时间戳：max(1, 1) + 1 = 2。"
            ),
        ),
        (
            25,
            phrase!("A clock jumps", "时钟跳变"),
            phrase!(
                "p2's clock was 3 and the message carries 4, so the receive event gets timestamp 5.",
                "p2 的时钟原为 3，消息带着 4，所以接收事件的时间戳是 5。"
            ),
        ),
    ],
)];
