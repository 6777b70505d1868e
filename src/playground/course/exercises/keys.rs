//! Exercises on key lookup in distributed hash tables (Chord, Pastry).

use super::{ANY_INTERVENTION, Exercise, overlay_quiz, right, task, wrong};
use bivalent_wire::phrase;

pub const ALL: &[Exercise] = &[
    Exercise {
        name: "hops-in-a-ring",
        minutes: 5,
        title: phrase!("Chord's path length", "Chord 的路径长度"),
        text: phrase!(
            "A Chord ring has 1,000 nodes, all of them up. How many hops does a lookup take on average, not counting the last hop to the key's successor?",
            "Chord 环上有 1000 个节点，全部正常。不算到达键的后继节点的最后一跳，一次查找平均要几跳？"
        ),
        start: "#v1/chord?nodes=1000&seed=1",
        kind: overlay_quiz(
            "lookups.5000",
            "mean >= 4500 and mean <= 6000 and astray = 0",
            &[
                wrong(
                    phrase!("500", "500"),
                    phrase!(
                        "That is the cost of following successors, without finger tables.",
                        "那是只沿后继节点走、不用指针表的跳数。"
                    ),
                ),
                wrong(
                    phrase!("10", "10"),
                    phrase!(
                        "Each finger halves the distance, but on average half of them are skipped.",
                        "每个指针都让距离减半，但平均有一半的指针用不到。"
                    ),
                ),
                right(
                    phrase!("5", "5"),
                    phrase!(
                        "Half of log2 of 1,000: each bit of the distance is 1 with probability one half.",
                        "log2(1000) 的一半：距离的每个二进制位有一半的概率是 1。"
                    ),
                ),
                wrong(
                    phrase!("1", "1"),
                    phrase!("That requires a table of all nodes.", "那需要一张包含所有节点的表。"),
                ),
            ],
        ),
    },
    Exercise {
        name: "what-chord-needs",
        minutes: 15,
        title: phrase!("What Chord's correctness depends on", "Chord 的正确性靠什么"),
        text: phrase!(
            "Half of 1,000 nodes fail at once, and stabilization has not run yet. What determines whether lookups still end at the right node?",
            "1000 个节点中有一半同时失效，稳定化过程还没有运行。查找能否仍到达正确的节点，取决于什么？"
        ),
        start: "#v1/chord?nodes=1000&list=4",
        kind: overlay_quiz(
            "fail.500;lookups.2000",
            "astray >= 1",
            &[
                wrong(
                    phrase!("The finger tables", "指针表"),
                    phrase!(
                        "Fingers only make lookups fast: a failed one costs extra hops.",
                        "指针只是让查找更快：失效一个只会多几跳。"
                    ),
                ),
                right(
                    phrase!("The successor lists", "后继列表"),
                    phrase!(
                        "The ring stays connected while each list has a live node. Four successors all fail with probability 1/16.",
                        "只要每个后继列表中还有存活的节点，环就不会断。四个后继全部失效的概率是 1/16。"
                    ),
                ),
                wrong(
                    phrase!("The hash function", "哈希函数"),
                    phrase!(
                        "It only spreads the nodes over the ring, failed ones included.",
                        "它只是把节点分散到环上，失效的节点也一样。"
                    ),
                ),
                wrong(
                    phrase!("Nothing: half is too many", "什么都没用：一半太多了"),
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
        title: phrase!("Pastry's leaf set", "Pastry 的叶集"),
        text: phrase!(
            "In this Pastry network, each leaf set has four nodes on either side. Make at most four nodes fail, so that a lookup ends at the wrong node.",
            "在这个 Pastry 网络中，每个叶集在两侧各有四个节点。让至多四个节点失效，使一次查找到达错误的节点。"
        ),
        start: "#v1/pastry?l=8",
        kind: task(
            "silent <= 4 and owner is violated",
            ANY_INTERVENTION,
            phrase!(
                "The four nodes must be adjacent. With only three adjacent failures, the leaf sets still reach across the gap.",
                "这四个节点必须相邻。若只有三个相邻节点失效，叶集仍能跨过缺口。"
            ),
            "#v1/pastry?l=8&do=kill.30.4;lookups.2000",
        ),
    },
];
