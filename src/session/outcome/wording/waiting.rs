//! The sentences for runs in which processes keep waiting.

use super::{Sentence, Wording, agreeing};
use crate::outcome::obstacle::Obstacle;
use bivalent_engine::check::VerdictStatus;
use bivalent_engine::run::{ProtocolText, Purpose, Quorum};
use bivalent_engine::sim::ProcessSet;
use bivalent_wire::say;

impl Wording<'_> {
    pub(super) fn blocked(&self) -> Sentence {
        let (language, quorum) = (self.language, self.quorum_word());
        let headline = match self.analysis.obstacle {
            Some(Obstacle::TooFew(_) | Obstacle::Fragmented) => {
                say!(language, "Blocked: no {quorum}.", "阻塞：凑不齐{quorum}。")
            }
            Some(Obstacle::LostLookup) => say!(language, "The lookup fails.", "查找失败了。"),
            _ => say!(language, "Blocked.", "阻塞了。"),
        };
        Sentence { headline, reason: self.obstacle().unwrap_or_default() }
    }

    pub(super) fn partial(&self) -> Sentence {
        let (language, achievement) = (self.language, self.achievement(false));
        if let Some(headline) = self.takeover() {
            return Sentence {
                headline,
                reason: self.join([Some(self.full_stop(&achievement)), self.obstacle()]),
            };
        }
        let headline = match self.purpose {
            purpose if purpose.decides_once() => say!(
                language,
                "{achievement}, but not all know it.",
                "{achievement}，但还有进程不知道。"
            ),
            Purpose::Log => say!(
                language,
                "{achievement}, but not all can follow.",
                "{achievement}，但有进程跟不上。"
            ),
            _ => say!(language, "Only some get an answer.", "只有部分进程得到应答。"),
        };
        Sentence { headline, reason: self.obstacle().unwrap_or_default() }
    }

    pub(super) fn stalled(&self) -> Sentence {
        let (language, trial) = (self.language, &self.analysis.trial);
        let is_partly_served = match self.purpose.decides_once() {
            true => self.now.decided_value().is_some(),
            false => trial.answer.is_some(),
        };
        if let Some((headline, reason)) =
            self.takeover().zip(self.mistaken_for_crashed()).filter(|_| is_partly_served)
            && self.analysis.setting.is_none()
        {
            return Sentence { headline, reason };
        }
        let headline = match self.purpose {
            _ if is_partly_served => self.full_stop(&self.achievement(false)),
            purpose if purpose.decides_once() => {
                say!(language, "No decision yet.", "还没有做出决定。")
            }
            Purpose::Log => say!(language, "No commit yet.", "还没能提交。"),
            Purpose::Properties => say!(language, "Not yet.", "目标尚未达到。"),
            _ => say!(language, "No answer yet.", "还没有得到应答。"),
        };
        if let Some(reason) = self.analysis.setting.and_then(|flag| flag.stall_reason) {
            return Sentence { headline, reason: reason.say(language).to_owned() };
        }
        let (waiting, horizon) = (trial.waiting(), self.horizon());
        let (who, is) = (self.names(waiting), agreeing(waiting.len(), "is", "are"));
        let (count, goals) =
            Self { now: &trial.cursor, ..*self }.goals_with(VerdictStatus::Pending);
        let does = agreeing(count, "does", "do");
        let late_ms = self.now.engine().network().extra_latency.0 / 1000;
        let reason = match self.purpose {
            Purpose::Properties if count > 0 => say!(
                language,
                "{goals} still {does} not hold after {horizon}.",
                "{horizon}之后，{goals}仍不成立。"
            ),
            _ if is_partly_served
                && !waiting.is_empty()
                && waiting.without(self.slow_processes()).is_empty() =>
            {
                say!(
                    language,
                    "The others do not wait for {who}, which {is} slow and still behind after {horizon}.",
                    "其他进程不等 {who}；{who} 太慢，{horizon}之后仍没有跟上。"
                )
            }
            _ if self.purpose.decides_once() && !is_partly_served && late_ms > 0 => say!(
                language,
                "With messages {late_ms} ms late, they still have none after {horizon}.",
                "消息都晚到 {late_ms} 毫秒，{horizon}之后仍没有结果。"
            ),
            _ if self.purpose.decides_once() && waiting.len() == self.now.scenario.processes => {
                say!(
                    language,
                    "They keep trying, and still have none after {horizon}.",
                    "各进程一直在尝试，{horizon}之后仍没有结果。"
                )
            }
            _ if waiting.is_empty() || self.purpose == Purpose::Log && !is_partly_served => {
                say!(
                    language,
                    "The request still waits after {horizon}. The run may only be slow.",
                    "{horizon}之后请求仍在等待，也许只是慢。"
                )
            }
            _ => say!(
                language,
                "{who} {is} still waiting after {horizon}. The run may only be slow.",
                "{horizon}之后 {who} 仍在等待，也许只是慢。"
            ),
        };
        Sentence { headline, reason }
    }

    /// Says why the waiting processes cannot be served, if there is a reason.
    pub(in crate::outcome) fn obstacle(&self) -> Option<String> {
        let (language, now, waiting) = (self.language, self.now, self.analysis.trial.waiting());
        let (who, quorum) = (self.names(waiting), self.quorum_word());
        let (is, waits) =
            (agreeing(waiting.len(), "is", "are"), agreeing(waiting.len(), "waits", "wait"));
        Some(match self.analysis.obstacle.as_ref()? {
            Obstacle::NoProcess => {
                say!(language, "No correct process is running.", "已经没有正确的进程在运行。")
            }
            Obstacle::NoClient => say!(
                language,
                "No process is left that could make a request.",
                "已经没有能发出请求的进程。"
            ),
            Obstacle::TooFew(up) => self.too_few(now.goal.quorum?, *up),
            Obstacle::Fragmented => {
                let size = self.number(now.goal.quorum?.size);
                say!(
                    language,
                    "A {quorum} is {size}, and no {size} can reach each other.",
                    "{quorum}需要 {size} 个进程，而能互相通信的不足 {size} 个。"
                )
            }
            Obstacle::CutOff => say!(
                language,
                "{who} {is} cut off from the {quorum}.",
                "{who} 能联系到的进程凑不齐{quorum}。"
            ),
            Obstacle::OfProtocol => {
                now.protocol().explain_blocking(now.engine(), waiting, language)?
            }
            Obstacle::Unreachable(senders) if !senders.intersection(waiting).is_empty() => {
                say!(
                    language,
                    "{who} {waits} for messages that cannot get through.",
                    "{who} 在等的消息无法送达。"
                )
            }
            Obstacle::Unreachable(senders) => {
                let whom = self.names(*senders);
                say!(
                    language,
                    "{who} cannot go on without hearing from {whom}.",
                    "{who} 收不到 {whom} 的消息，无法继续。"
                )
            }
            Obstacle::Silence => self.silence(waiting),
            Obstacle::Impossible => now.goal_monitors().next()?.verdict(now.engine(), language).why,
            Obstacle::LostLookup => match self.analysis.trial.lookup.as_ref()?.missed {
                missed if missed.is_empty() => {
                    say!(language, "{who} gets no result.", "{who} 没有得到结果。")
                }
                missed => {
                    let whom = self.names(missed);
                    say!(
                        language,
                        "It never reaches {whom}, and {who} gets no result.",
                        "它没能到达 {whom}，{who} 得不到结果。"
                    )
                }
            },
        })
    }

    fn too_few(&self, quorum: Quorum, count: u32) -> String {
        let [size, n, up] =
            [quorum.size, quorum.servers.len(), count].map(|count| self.number(count));
        let (only, is) = (if count == 0 { "" } else { "only " }, agreeing(count, "is", "are"));
        let language = self.language;
        let task = match self.purpose {
            Purpose::Replies => {
                return say!(
                    language,
                    "A request needs {size} of {n} replicas, but {only}{up} {is} responding.",
                    "处理请求需要 {n} 个副本中的 {size} 个，而只有 {up} 个在响应。"
                );
            }
            Purpose::Choice => say!(language, "A ballot", "每一轮"),
            Purpose::Log => say!(language, "A commit", "提交"),
            Purpose::Register => say!(language, "An operation", "读写"),
            _ => say!(language, "A decision", "做出决定"),
        };
        say!(
            language,
            "{task} needs {size} of {n}, but {only}{up} {is} running.",
            "{task}需要 {n} 个进程中的 {size} 个，而只有 {up} 个在运行。"
        )
    }

    fn silence(&self, waiting: ProcessSet) -> String {
        let (language, engine) = (self.language, self.now.engine());
        let (who, waits) = (self.names(waiting), agreeing(waiting.len(), "waits", "wait"));
        let (count, goals) = self.goals_with(VerdictStatus::Pending);
        if self.purpose == Purpose::Properties && count > 0 {
            let does = agreeing(count, "does", "do");
            say!(
                language,
                "{goals} {does} not hold, and nothing more happens.",
                "{goals}不成立，而且不会再有事件发生。"
            )
        } else if engine
            .configuration()
            .buffer
            .iter()
            .any(|(key, _)| engine.delivery_state(key).held)
        {
            say!(
                language,
                "{who} {waits}, and nothing happens while a message is held.",
                "{who} 还在等待；消息被挂起期间，不会再有事件发生。"
            )
        } else {
            say!(
                language,
                "{who} {waits} for a message that never comes: no process tries again.",
                "{who} 在等一条不会到来的消息：没有进程会重试。"
            )
        }
    }
}
