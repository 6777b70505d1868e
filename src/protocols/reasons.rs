//! The reasons for ignoring a message or an input that several protocols share, as clauses.

use bivalent_engine::check::Value;
use bivalent_engine::sim::ProcessId;
use bivalent_wire::say;
use bivalent_wire::words::Language;

pub fn already_decided(value: Value, language: Language) -> String {
    say!(language, "it has decided {value}", "它已决定 {value}")
}

pub fn round_is_over(round: u32, language: Language) -> String {
    say!(language, "round {round} is over for it", "第 {round} 轮对它来说已经结束")
}

pub fn already_received(p: ProcessId, language: Language) -> String {
    say!(language, "it has already heard this from {p}", "它已从 {p} 听到过这句话")
}

pub fn operation_pending(language: Language) -> String {
    say!(language, "it is at another operation", "它正在进行另一个操作")
}

pub fn stale_reply(language: Language) -> String {
    say!(language, "it does not need this answer any more", "它已不需要这个应答")
}
