//! Captions for the main scenarios. `tests/story.rs` checks them against the runs.

use bivalent_engine::run::Captions;
use bivalent_wire::phrase;

pub const CAPTIONS: Captions = &[(
    "two-of-five",
    &[
        (
            2,
            phrase!("Two are dead", "两个进程已停机"),
            phrase!("No message from p1 or p4 will ever arrive.", "p1 和 p4 的消息永远不会到达。"),
        ),
        (
            12,
            phrase!("Stage 1 ends", "第一阶段结束"),
            phrase!(
                "Each live process has heard from two others, its predecessors, and broadcasts who they are.",
                "每个存活的进程都收到另外两个进程（它的前驱）的消息，并广播它们是谁。"
            ),
        ),
        (
            25,
            phrase!("All three decide 0", "三个都决定 0"),
            phrase!(
                "Each finds the same initial clique, p0, p2 and p3, and decides from its values.",
                "每个进程都找到同一个初始团 p0、p2、p3，并根据它们的值做出决定。"
            ),
        ),
    ],
)];
