//! The labels of options, scenario groups and timers that several protocols share.

use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

/// The option that selects no seeded bug.
pub const NO_BUG: Phrase = phrase!("none, as in the paper", "无，与论文一致");

/// The group of scenarios that each omit one rule.
pub const RULES: Phrase = phrase!("Injected bugs", "注入的缺陷");

/// The timer that starts a client's next operation.
pub const NEXT_OPERATION: Phrase = phrase!("next operation", "下一次操作");

/// The timer that repeats a request.
pub const RETRY: Phrase = phrase!("client retry", "客户端重试");
