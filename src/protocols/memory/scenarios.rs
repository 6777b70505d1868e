//! Built-in scenarios: a flipped bit that propagates, and the protections that stop it.

use super::BitFlips;
use bivalent_engine::check::VerdictStatus::{Holds, Violated};
use bivalent_engine::run::{BuiltInScenario, Protocol, Scenario};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

const UNPROTECTED: Phrase = phrase!("No protection", "没有保护");
const STOPPED: Phrase = phrase!("Error contained", "错误得到控制");
const TOO_MUCH: Phrase = phrase!("Too many faults", "故障太多");

fn scenario(set: &[(&str, &str)], interventions: &str, at: u32) -> Scenario {
    let plain = [("n", "3"), ("jitter", "0")];
    BitFlips.scripted_scenario(&[&plain, set].concat(), interventions, at)
}

pub fn all() -> Vec<BuiltInScenario> {
    let one = BuiltInScenario::builder_for_properties(&["no-fault", "no-error", "no-failure"]);
    vec![
        one(
            "bit-flip",
            phrase!("A bit flips", "一位翻转"),
            phrase!(
                "p1's balance is now wrong, and the error propagates to p2.",
                "从此 p1 的余额就错了，错误还会传播到 p2。",
            ),
            UNPROTECTED,
            scenario(&[], "1:ask.1.flip.6", 12),
            [Violated, Violated, Violated],
        ),
        one(
            "ecc",
            phrase!("One bit is corrected", "一位可以纠正"),
            phrase!(
                "The same flip with an error-correcting code: p1 detects the bit on a read and corrects it.",
                "同样的翻转，但有纠错码：p1 读取时检测到这一位，并纠正了它。",
            ),
            STOPPED,
            scenario(&[("protection", "ecc")], "1:ask.1.flip.6", 12),
            [Violated, Holds, Holds],
        ),
        one(
            "triple",
            phrase!("Two copies outvote one", "两份副本胜过一份"),
            phrase!(
                "The same flip with triple redundancy: two of the bit's three copies still agree.",
                "同样的翻转，但每一位都有三份副本：其中两份仍然一致。",
            ),
            STOPPED,
            scenario(&[("protection", "triple")], "1:ask.1.flip.6", 12),
            [Violated, Holds, Holds],
        ),
        one(
            "two-flips",
            phrase!("Two bits are detected", "两位可以检测"),
            phrase!(
                "The code cannot correct two flipped bits, but it detects them. p1 stays silent rather than send a wrong value.",
                "纠错码无法纠正两个翻转的位，但能检测到。p1 宁可不发送，也不发送错误的值。",
            ),
            STOPPED,
            scenario(&[("protection", "ecc")], "1:ask.1.flip.6;2:ask.1.flip.3", 12),
            [Violated, Violated, Holds],
        ),
        one(
            "same-bit-twice",
            phrase!("Two copies are wrong", "两份副本都错"),
            phrase!(
                "The same bit flips in two of three copies. Now the wrong value has the majority.",
                "三份副本中有两份的同一位翻转了。现在错的占了多数。",
            ),
            TOO_MUCH,
            scenario(&[("protection", "triple")], "1:ask.1.flip.6;2:ask.1.flip.14", 12),
            [Violated, Violated, Violated],
        ),
        one(
            "no-parity",
            phrase!("Miscorrection", "误纠"),
            phrase!(
                "Two bits flip. Without the overall parity bit, they look like a flip of a third bit, which is 'corrected'.",
                "两位翻转。缺少最后一个奇偶校验位时，它们看起来像是另外一位翻转，于是被“纠正”了。",
            ),
            TOO_MUCH,
            scenario(
                &[("protection", "ecc"), ("bug", "no-parity")],
                "1:ask.1.flip.6;2:ask.1.flip.3",
                12,
            ),
            [Violated, Violated, Violated],
        ),
    ]
}
