//! The phrases for the outcome of a run of PBFT.

use bivalent_engine::run::{Answer, GoalText, Quorum};
use bivalent_wire::words::{Clause, Language, Phrase, agreeing, spell_count};
use bivalent_wire::{phrase, say};

/// Replicas answer separate clients.
pub(super) struct Replies;

impl GoalText for Replies {
    fn answer(&self, answer: &Answer, anyway: &str, language: Language) -> Clause {
        let asker = match answer.is_test {
            true => say!(language, "a new request", "新的请求"),
            false => say!(language, "the client", "客户端"),
        };
        Clause::new(say!(language, "{asker} gets its answer{anyway}", "{asker}{anyway}得到了应答"))
    }

    fn rule(&self) -> Option<Phrase> {
        Some(phrase!(
            "A quorum committed it, and f + 1 replies matched.",
            "法定人数提交了它，并且有 f + 1 个应答一致。"
        ))
    }

    fn backoff(&self) -> Option<Phrase> {
        Some(phrase!(
            "A slow replica is not faulty. The timeouts grew, since each view change doubles them.",
            "副本慢并不算故障。超时时间已经变长：每切换一次视图，它就加倍。"
        ))
    }

    /// Three of four are a majority too, but the size of a quorum has another reason.
    fn quorum(&self, _: Quorum) -> Phrase {
        phrase!("quorum", "法定人数")
    }

    /// A silent Byzantine replica is running, but does not respond.
    fn shortage(&self, _: &str, quorum: Quorum, up: u32, language: Language) -> String {
        let (only, is) = (if up == 0 { "" } else { "only " }, agreeing(up, "is", "are"));
        let [size, n, up] =
            [quorum.size, quorum.servers.len(), up].map(|count| spell_count(count, language));
        say!(
            language,
            "A request needs {size} of {n} replicas, but {only}{up} {is} responding.",
            "处理请求需要 {n} 个副本中的 {size} 个，而只有 {up} 个在响应。"
        )
    }
}
