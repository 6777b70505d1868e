//! The phrases for the outcome of a run of the ABD register.

use bivalent_engine::run::GoalText;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

pub(super) struct Operations;

impl GoalText for Operations {
    fn rule(&self) -> Option<Phrase> {
        Some(phrase!(
            "A write reaches a majority, and a read takes the highest tag from a majority.",
            "写操作写入多数派，读操作从多数派中取时间戳最大的值。"
        ))
    }
}
