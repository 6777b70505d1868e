//! What a link may set of Chord.

pub use crate::open::parameters::NODES;
use bivalent_engine::run::Parameter;
use bivalent_wire::phrase;

/// All of them, in the order in which they are shown.
pub const ALL: [Parameter; 3] = [NODES, LIST, VARIANT];

pub const LIST: Parameter = Parameter::number(
    "list",
    phrase!("successors", "后继数"),
    phrase!(
        "How many of the next nodes on the ring a node knows.",
        "节点认识环上紧随其后的多少个节点。"
    ),
    (1, 64),
    16,
);

pub const VARIANT: Parameter = Parameter::variant(
    "variant",
    phrase!("lookups", "查找规则"),
    phrase!("The paper's rules, or an easy mistake.", "论文的规则，或一种容易犯的错误。"),
    &[
        ("sound", phrase!("as in the paper", "与论文一致")),
        (
            "returns-finger",
            phrase!(
                "a lookup names the closest finger, not its successor",
                "查找返回最近的指针节点，而不是它的后继"
            ),
        ),
        (
            "ignores-wrap",
            phrase!("the ring is treated as if it did not close", "把环当成首尾不相接的直线"),
        ),
    ],
);
