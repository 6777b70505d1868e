//! The rules of an algorithm beside its picture, and the sentences about their switches.

mod list;
mod marks;
mod sentence;

pub use self::list::{PlainRules, Rules, some_rules, struck_clause};
pub use self::sentence::{
    REPLAY_WITH_RULE, chapter_chip, difference_sentence, invitation, rule_chip, show_me_button,
};

use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

pub const RULES: Phrase = phrase!("Rules", "规则");
