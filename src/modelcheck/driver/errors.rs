//! The messages for a search that cannot start or continue.

use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

pub(super) const TOO_MANY_MESSAGES: Phrase = phrase!(
    "There are too many messages in flight for a search. Try fewer processes.",
    "在途的消息太多，无法搜索。请减少进程数再试。",
);
pub(super) const NO_PROPERTY: Phrase = phrase!(
    "There is no property here that the search can check.",
    "这里没有可以通过搜索来检查的性质。",
);
pub(super) const NO_DECISIONS: Phrase = phrase!(
    "This algorithm decides no value, so there is no other decision to search for.",
    "这个算法不决定任何值，所以无法搜索其他决定。"
);
pub(super) const REPLAY_FAILED: Phrase = phrase!(
    "The search found a counterexample that a normal run does not reproduce. This is a bug in Bivalent: please report it, with this run's link.",
    "搜索发现的反例在普通运行中无法重现。这是 Bivalent 的缺陷：请连同此运行的链接一起报告。",
);
pub(super) const CRASH_IS_PENDING: Phrase = phrase!(
    "A process is set to crash during its next step, which the search cannot model. Search from before that was set, or after the crash.",
    "有一个进程已被设定在下一步执行到一半时崩溃，搜索无法模拟这种情况。请从设定之前或崩溃之后开始搜索。",
);
pub(super) const TOO_MANY_NODES: Phrase = phrase!(
    "The search handles overlays of up to 16 nodes. Use fewer nodes, or inject faults by hand.",
    "搜索最多支持 16 个节点的覆盖网络。请减少节点数，或者手动注入故障。",
);
