//! Explanations, shared by several protocols, of why a process ignored a message or an input.

use bivalent_engine::check::Value;
use bivalent_engine::sim::ProcessId;
use bivalent_wire::say;
use bivalent_wire::words::Language;

pub fn describe_already_decided(value: Value, language: Language) -> String {
    say!(language, "it has decided {value}", "它已决定 {value}")
}

pub fn describe_finished_round(round: u32, language: Language) -> String {
    say!(language, "it has finished round {round}", "它已结束第 {round} 轮")
}

pub fn describe_already_received(p: ProcessId, language: Language) -> String {
    say!(language, "it has already received this from {p}", "它已收到过 {p} 的这条消息")
}

pub fn describe_operation_in_progress(language: Language) -> String {
    say!(language, "another operation is in progress", "它正在进行另一个操作")
}

pub fn describe_stale_reply(language: Language) -> String {
    say!(language, "it no longer needs this reply", "它已不需要这个应答")
}
