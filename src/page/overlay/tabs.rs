//! The tabs of the second pane on the overlay network page.

use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

pub const TAB_TITLES: [Phrase; 5] = [
    phrase!("Route", "路由"),
    phrase!("Node", "节点"),
    phrase!("Actions", "操作"),
    phrase!("Metrics", "指标"),
    phrase!("Compare", "比较"),
];
/// Indices into `TAB_TITLES`.
pub const ROUTE_TAB: usize = 0;
pub const NODE_TAB: usize = 1;
pub const MEASUREMENTS_TAB: usize = 3;
pub const COMPARE_TAB: usize = 4;
