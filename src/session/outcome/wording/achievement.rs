//! The phrases for a protocol's progress: `X is chosen`, `p0 commits the command`.

use super::{Wording, agreeing, capitalized};
use crate::outcome::request::Lookup;
use bivalent_engine::check::{Value, VerdictStatus};
use bivalent_engine::run::{ProtocolText, Purpose};
use bivalent_engine::sim::{ProcessId, ProcessSet};
use bivalent_wire::identifiers::LookupStatus;
use bivalent_wire::property::as_noun;
use bivalent_wire::say;
use bivalent_wire::words::{list, verbatim};

const ABORT: Value = Value(0);

impl Wording<'_> {
    /// Says in a clause what the run has achieved, and whether it did so despite a fault.
    pub(super) fn achievement(&self, is_despite_fault: bool) -> String {
        let language = self.language;
        let anyway =
            if is_despite_fault { say!(language, " anyway", "仍然") } else { String::new() };
        let answer = self.analysis.trial.answer;
        let owner = self.analysis.trial.lookup.as_ref().and_then(|lookup| lookup.trace.owner);
        if let Some(p) = owner.map(ProcessId) {
            return say!(language, "The lookup finds {p}{anyway}", "查找{anyway}找到了 {p}");
        }
        match (self.purpose, answer.map(|answer| answer.at.process)) {
            (purpose, _) if purpose.decides_once() => self.decision(&anyway),
            (Purpose::Properties, _) => self.goals_hold(&anyway),
            (Purpose::Log, Some(p)) if self.analysis.trial.request.is_passive => {
                say!(language, "{p} commits its log", "{p} 提交了日志")
            }
            (Purpose::Log, Some(p)) => {
                say!(language, "{p} commits the command{anyway}", "{p} {anyway}提交了命令")
            }
            (Purpose::Replies, Some(_)) => {
                say!(language, "The client gets its answer{anyway}", "客户端{anyway}得到了应答")
            }
            (Purpose::Register, Some(p)) => match answer.and_then(|answer| answer.value) {
                Some(value) => say!(language, "{p} reads {value}", "{p} 读到了 {value}"),
                None => {
                    say!(language, "{p}'s write completes{anyway}", "{p} 的写操作{anyway}完成了")
                }
            },
            (Purpose::Commands, Some(p)) => {
                say!(language, "{p}'s command executes{anyway}", "{p} 的命令{anyway}得到了执行")
            }
            (Purpose::Lock, Some(p)) => {
                say!(language, "{p} gets the resource{anyway}", "{p} {anyway}获得了资源")
            }
            _ if self.analysis.trial.served.is_empty() => {
                say!(language, "No request is waiting", "没有请求在等待")
            }
            (purpose, _) => {
                let served = self.analysis.trial.served;
                let (who, gets) = (self.names(served), agreeing(served.len(), "gets", "get"));
                match purpose {
                    Purpose::Lock => say!(
                        language,
                        "{who} {gets} the resource{anyway}",
                        "{who} {anyway}获得了资源"
                    ),
                    Purpose::Commands => say!(
                        language,
                        "The pending commands execute{anyway}",
                        "等待中的命令{anyway}得到了执行"
                    ),
                    _ => {
                        say!(language, "{who} {gets} an answer{anyway}", "{who} {anyway}得到了应答")
                    }
                }
            }
        }
    }

    fn decision(&self, anyway: &str) -> String {
        let (language, now) = (self.language, self.now);
        let Some(value) = now.decided_value() else {
            return say!(language, "A decision was made", "决定已经做出");
        };
        let name = self.value(value);
        let the_value = if name == value.0.to_string() { "The value " } else { "" };
        match self.purpose {
            Purpose::Choice => {
                say!(language, "{the_value}{name} is chosen{anyway}", "{anyway}选定了 {name}")
            }
            Purpose::Transaction if value == ABORT => {
                say!(language, "The transaction aborts", "事务中止了")
            }
            Purpose::Transaction => {
                say!(language, "The transaction commits{anyway}", "事务{anyway}提交了")
            }
            Purpose::Election => match now.scenario.ids().find(|p| now.leads(*p)) {
                Some(p) => say!(language, "{p} is elected{anyway}", "{p} {anyway}当选"),
                None => say!(language, "ID {name} is elected", "编号 {name} 当选"),
            },
            _ => say!(language, "{the_value}{name} is decided{anyway}", "{anyway}决定了 {name}"),
        }
    }

    fn goals_hold(&self, anyway: &str) -> String {
        let (count, goals) = self.goals_with(VerdictStatus::Holds);
        let holds = agreeing(count, "holds", "hold");
        match count == 0 || self.run.is_unproved() {
            true => {
                say!(self.language, "No running process is waiting", "运行中的进程都没有在等待")
            }
            false => say!(self.language, "{goals} {holds}{anyway}", "{goals}{anyway}成立"),
        }
    }

    /// Counts and lists the goals with this status, for the start of a sentence.
    pub(super) fn goals_with(&self, status: VerdictStatus) -> (u32, String) {
        let goals =
            self.now.goal_monitors().filter(|goal| goal.status(self.now.engine()) == status);
        let nouns: Vec<String> = goals
            .map(|goal| as_noun(goal.name(), goal.title().say(self.language), self.language))
            .collect();
        (nouns.len() as u32, verbatim(capitalized(&list(self.language, &nouns))))
    }

    pub(super) fn value(&self, value: Value) -> String {
        verbatim(self.run.value_name(value.0, self.language))
    }

    /// Returns each value that a correct process has decided, with those who have.
    pub(super) fn deciders(&self) -> Vec<(Value, ProcessSet)> {
        let mut groups: Vec<(Value, ProcessSet)> = Vec::new();
        for p in self.now.processes(|state| state.byzantine.is_none()).iter() {
            let Some(value) = self.now.decision(p) else { continue };
            match groups.iter_mut().find(|(known, _)| *known == value) {
                Some((_, group)) => _ = group.insert(p),
                None => groups.push((value, ProcessSet::from_iter([p]))),
            }
        }
        groups
    }

    /// Says who has decided what.
    pub(super) fn decisions(&self) -> Option<String> {
        let language = self.language;
        let clause = |(value, group): (Value, ProcessSet)| {
            let who = match group.len() == self.now.scenario.processes {
                true => say!(language, "Every process", "所有进程都"),
                false => self.names(group),
            };
            let name = self.value(value);
            match self.purpose {
                Purpose::Transaction if value == ABORT => {
                    say!(language, "{who} aborted", "{who} 已中止")
                }
                Purpose::Transaction => say!(language, "{who} committed", "{who} 已提交"),
                Purpose::Election => say!(
                    language,
                    "{who} accepted ID {name} as leader",
                    "{who} 承认编号 {name} 是领导者"
                ),
                _ => say!(language, "{who} decided {name}", "{who} 决定了 {name}"),
            }
        };
        let clauses: Vec<String> = self.deciders().into_iter().map(clause).collect();
        (!clauses.is_empty())
            .then(|| self.full_stop(&clauses.join(&say!(language, ", but ", "，而 "))))
    }

    /// Describes the route, the log or the decisions of a run that may still go on.
    pub(super) fn achieved_so_far(&self) -> Option<String> {
        let (language, now) = (self.language, self.now);
        if let Some(Lookup { trace, .. }) = Lookup::at(now) {
            let owner = ProcessId(trace.owner.filter(|_| trace.status == LookupStatus::Correct)?);
            let route = list(language, trace.hops.iter().map(|(_, to)| ProcessId(*to)));
            return (!trace.hops.is_empty()).then(|| {
                say!(
                    language,
                    "The lookup visits {route}, and finds {owner}.",
                    "查找经过 {route}，找到了 {owner}。"
                )
            });
        }
        let Some(log) = now.protocol().replicated_log(now.engine(), language) else {
            return self.decisions();
        };
        let count = log.holders.iter().map(|replica| replica.commit_index).max()?;
        let leader = now.leader().map(|leader| leader.process);
        let leads = leader.map(|p| say!(language, "{p} leads.", "{p} 是领导者。"));
        Some(self.join([
            leads,
            Some(say!(language, "Committed entries: {count}.", "已提交 {count} 个条目。")),
        ]))
    }
}
