//! Exercises on key lookup in distributed hash tables (Chord, Pastry).

use super::{ANY_INTERVENTION, Exercise, overlay_quiz, right, task, wrong};
use bivalent_wire::phrase;

pub const ALL: &[Exercise] = &[
    Exercise {
        name: "hops-in-a-ring",
        minutes: 5,
        title: phrase!("Hops in a ring of a thousand", "一千个节点的环要几跳"),
        text: phrase!(
            "Chord with 1,000 nodes, all of them up. How many nodes does a lookup pass on average before the last one, which has the key?",
            "Chord 有 1000 个节点，全部正常。一次查找平均要经过几个节点，才到达拥有键的最后一个？"
        ),
        start: "#v1/chord?nodes=1000&seed=1",
        kind: overlay_quiz(
            "lookups.5000",
            "mean >= 4500 and mean <= 6000 and astray = 0",
            &[
                wrong(
                    phrase!("500", "500"),
                    phrase!(
                        "That would be around the ring, without fingers.",
                        "那是沿着环走，没有用指针表。"
                    ),
                ),
                wrong(
                    phrase!("10", "10"),
                    phrase!(
                        "Every finger halves the distance, but half of them are not needed.",
                        "每个指针都让距离减半，但其中一半用不着。"
                    ),
                ),
                right(
                    phrase!("5", "5"),
                    phrase!(
                        "Half of log2 of 1,000: each digit of the distance is 1 with probability one half.",
                        "log2(1000) 的一半：距离的每个二进制位有一半的可能是 1。"
                    ),
                ),
                wrong(
                    phrase!("1", "1"),
                    phrase!("That takes a table of all nodes.", "那需要一张包含所有节点的表。"),
                ),
            ],
        ),
    },
    Exercise {
        name: "what-chord-needs",
        minutes: 15,
        title: phrase!("What Chord cannot do without", "Chord 离不开什么"),
        text: phrase!(
            "Half of 1,000 nodes fail at once, and nobody has repaired anything. What decides whether lookups still end at the right node?",
            "1000 个节点中有一半同时失效，还没有人修复。查找能否仍到达正确的节点，取决于什么？"
        ),
        start: "#v1/chord?nodes=1000&list=4",
        kind: overlay_quiz(
            "fail.500;lookups.2000",
            "astray >= 1",
            &[
                wrong(
                    phrase!("The fingers", "指针表"),
                    phrase!(
                        "They make it fast; a missing one costs hops.",
                        "它们让查找更快；少一个只是多几跳。"
                    ),
                ),
                right(
                    phrase!("The list of successors", "后继列表"),
                    phrase!(
                        "As long as one of them lives, the ring holds. Four are all dead once in 16 times.",
                        "只要还有一个活着，环就不断。四个全部失效的可能是 1/16。"
                    ),
                ),
                wrong(
                    phrase!("The hash function", "哈希函数"),
                    phrase!(
                        "It spreads the nodes, dead ones included.",
                        "它把节点分散开，失效的也一样。"
                    ),
                ),
                wrong(
                    phrase!("Nothing helps: half is too much", "什么都没用：一半太多了"),
                    phrase!(
                        "Sixteen successors all fail only once in 65,000 cases.",
                        "十六个后继全部失效，65000 次里才有一次。"
                    ),
                ),
            ],
        ),
    },
    Exercise {
        name: "four-neighbours",
        minutes: 15,
        title: phrase!("Four neighbours", "四个邻居"),
        text: phrase!(
            "Pastry: each node knows the four closest on either side. Let at most four nodes fail, so that a lookup ends at the wrong node.",
            "Pastry：每个节点认识两侧各四个最近的节点。让至多四个节点失效，使一次查找到达错误的节点。"
        ),
        start: "#v1/pastry?l=8",
        kind: task(
            "silent <= 4 and owner is violated",
            ANY_INTERVENTION,
            phrase!(
                "Four anywhere are not enough: they must be adjacent. Of three adjacent ones everybody still knows somebody beyond the gap.",
                "随便四个不行，必须相邻。若只有三个相邻的，大家仍认识缺口另一边的节点。"
            ),
            "#v1/pastry?l=8&do=kill.30.4;lookups.2000",
        ),
    },
];
