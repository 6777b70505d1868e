//! What a link may set of Chord.

pub use crate::open::parameters::NODES;
use bivalent_engine::run::Parameter;
use bivalent_wire::phrase;

/// All of them, in the order in which they are shown.
pub const ALL: [Parameter; 3] = [NODES, LIST, VARIANT];

pub const LIST: Parameter = Parameter::new_number(
    "list",
    phrase!("successors", "后继数"),
    phrase!("The length of each node's successor list.", "每个节点的后继列表的长度。"),
    (1, 64),
    16,
);

pub const VARIANT: Parameter = Parameter::new_variant(
    "variant",
    phrase!("lookups", "查找规则"),
    phrase!("The paper's rules, or an injected bug.", "论文的规则，或注入的缺陷。"),
    &[
        ("sound", phrase!("as in the paper", "与论文一致")),
        (
            "returns-finger",
            phrase!(
                "a lookup returns the closest finger, not its successor",
                "查找返回最近的指针节点，而不是它的后继"
            ),
        ),
        ("ignores-wrap", phrase!("the ring does not wrap around", "把环当成首尾不相接的直线")),
    ],
);
