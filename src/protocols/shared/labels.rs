//! The labels of options, scenario groups and timers that several protocols share.

use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

/// The label of the option that runs the protocol without an injected bug.
pub const NO_BUG: Phrase = phrase!("none, as in the paper", "无，与论文一致");

/// The label of the timer that starts a client's next operation.
pub const NEXT_OPERATION_TIMER: Phrase = phrase!("next operation", "下一次操作");

/// The label of the timer that resends a request.
pub const RETRY_TIMER: Phrase = phrase!("client retry", "客户端重试");
pub const RESEND_TIMER: Phrase = phrase!("retransmission", "重传");
