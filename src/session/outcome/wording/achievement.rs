//! The phrases for a protocol's progress: `X is chosen`, `p0 commits command 7`.

use super::{Scope, Sentence, Wording};
use crate::actions::submitted_command;
use crate::outcome::overwrite::logs;
use crate::overlay::Lookup;
use crate::run::Cursor;
use bivalent_engine::check::{Value, VerdictStatus};
use bivalent_engine::run::{Answer, Decision, Protocol, ProtocolText, Purpose};
use bivalent_engine::sim::ProcessSet;
use bivalent_wire::property::as_noun;
use bivalent_wire::words::{Clause, agreeing, list, verbatim};
use bivalent_wire::{OperationKind, OutcomeKind, say};

impl Wording<'_> {
    /// Says what the run has achieved, and whether it did so despite a fault.
    pub(super) fn achievement(&self, is_despite_fault: bool) -> Clause {
        let (language, trial) = (self.language, &self.analysis.trial);
        // Beside a broken assumption, "anyway" would suggest that the algorithm tolerates the fault.
        let says_anyway = is_despite_fault
            && self.scope == Scope::LastAction
            && self.broken_assumption().is_none();
        let anyway = if says_anyway { say!(language, " anyway", "仍然") } else { String::new() };

        if let Some(clause) = self.successful_lookup(&anyway) {
            return clause;
        }
        let answer = trial.answer.map(|answer| Answer {
            process: answer.at.process,
            value: answer.value,
            written: self.written_value(),
            is_test: self.is_test(),
        });
        match (self.purpose, answer) {
            (Purpose::Decision, _) => match self.now.decided_value() {
                Some(value) => self.text.decision(&self.decision(value), &anyway, language),
                None => Clause::new(say!(language, "a decision was made", "决定已经做出")),
            },
            (Purpose::Properties, _) => self.goals_hold(&anyway),
            (Purpose::Log, Some(answer)) => self.commit(&answer, &anyway),
            (Purpose::Requests, Some(answer)) => self.text.answer(&answer, &anyway, language),
            _ if trial.served.is_empty() => {
                Clause::new(say!(language, "no request is waiting", "没有请求在等待"))
            }
            _ => self.text.answers(trial.served, &anyway, language),
        }
    }

    /// Returns the value that the answered request has written.
    fn written_value(&self) -> Option<String> {
        let answer = self.analysis.trial.answer?;
        let mut operations = self.now.state.monitors().iter().flat_map(|monitor| monitor.history());
        let answered = operations.find(|it| it.end == Some(answer.step))?;
        (answered.kind == OperationKind::Write).then(|| answered.value.to_string())
    }

    fn commit(&self, answer: &Answer, anyway: &str) -> Clause {
        let (language, p) = (self.language, answer.process);
        if let Some(command) = self.committed_command() {
            let commits = say!(language, "commits {command}{anyway}", "{anyway}提交了{command}");
            return Clause::about(p, commits);
        }

        let tenure = self.analysis.trial.answer.and_then(|answer| answer.at.epoch?.tenure());
        let predicate = match tenure {
            Some((term, number)) if self.has_committed_nothing() => {
                let term = term.say(language);
                say!(
                    language,
                    "is the only leader of {term} {number}",
                    "是{term} {number} 唯一的领导者"
                )
            }
            _ => say!(language, "commits every entry in its log", "提交了日志中的所有条目"),
        };
        Clause::about(p, predicate)
    }

    /// Names the command that the trial has followed until it was committed.
    pub(super) fn committed_command(&self) -> Option<String> {
        let command = self.followed_command()?;
        let language = self.language;
        Some(match (self.is_title, self.is_test()) {
            (true, _) => say!(language, "a new command", "一条新命令"),
            (false, true) => say!(language, "the new command {command}", "新命令 {command}"),
            (false, false) => say!(language, "command {command}", "命令 {command}"),
        })
    }

    fn followed_command(&self) -> Option<Value> {
        let trial = &self.analysis.trial;
        let answer = trial.answer.filter(|_| !trial.request.is_passive)?;
        let all = trial.cursor.scenario.interventions.iter();
        let mut earlier = all.rev().filter(|done| done.step <= answer.step);
        earlier.find_map(|done| submitted_command(&done.action)).map(Value)
    }

    /// Returns the index of the command that is overwritten, or else of the one that is committed.
    pub(super) fn index_of_named_command(&self) -> Option<u32> {
        if let Some(overwrite) = self.overwrite() {
            return Some(overwrite.index);
        }

        let Value(command) = self.followed_command()?;
        self.index_of_command(self.now, command)
    }

    /// Returns the last index at which a replica has a command with this number at `now`.
    pub(super) fn index_of_command(&self, now: &Cursor, command: u32) -> Option<u32> {
        let mut rows = logs(now, self.language)?.rows.into_iter();
        Some(rows.rfind(|row| row.cells.iter().any(|entry| entry.mark == Some(command)))?.index)
    }

    /// True for a replicated log in which no server knows of a committed entry.
    pub(super) fn has_committed_nothing(&self) -> bool {
        let logs = logs(self.now, self.language).filter(|_| self.purpose == Purpose::Log);
        logs.is_some_and(|logs| logs.holders.iter().all(|replica| replica.commit_index == 0))
    }

    pub(super) fn decision(&self, value: Value) -> Decision {
        // The open run has no name for the value of a request that is only assumed.
        let name_in = |names: Vec<String>| names.into_iter().nth(value.0 as usize);
        let assumed = || name_in(self.now.protocol().placeholder_names(&self.now.scenario)?);
        let name = name_in(self.run.value_names(self.language)).or_else(assumed);
        let name = verbatim(name.unwrap_or_else(|| value.0.to_string()));
        Decision { value, name, leader: self.now.scenario.ids().find(|p| self.now.leads(*p)) }
    }

    fn goals_hold(&self, anyway: &str) -> Clause {
        let (count, goals) = self.goals_with(VerdictStatus::Holds);
        let holds = agreeing(count, "holds", "hold");
        Clause::new(match count == 0 || self.run.is_unproved() {
            true => {
                say!(self.language, "no running process is waiting", "运行中的进程都没有在等待")
            }
            false => say!(self.language, "{goals} {holds}{anyway}", "{goals}{anyway}成立"),
        })
    }

    /// Counts and lists the goals with this status.
    pub(super) fn goals_with(&self, status: VerdictStatus) -> (u32, String) {
        let goals =
            self.now.goal_monitors().filter(|goal| goal.status(self.now.engine()) == status);
        let nouns: Vec<String> = goals
            .map(|goal| as_noun(goal.name(), goal.title().say(self.language), self.language))
            .collect();
        (nouns.len() as u32, verbatim(list(self.language, &nouns)))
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
    pub fn decisions(&self) -> Option<Clause> {
        let language = self.language;
        let clause = |(value, group): (Value, ProcessSet)| {
            let who = match group.len() == self.now.scenario.processes {
                true => say!(language, "every process", "所有进程都"),
                false => self.names(group),
            };
            self.text.deciders(&who, &self.decision(value), language)
        };
        let clauses: Vec<String> = self.deciders().into_iter().map(clause).collect();
        match &clauses[..] {
            [] => None,
            [one, other] => {
                Some(Clause::new(say!(language, "{one}, but {other}", "{one}，而 {other}")))
            }
            all => Some(Clause::new(all.join(&say!(language, ", ", "，")))),
        }
    }

    /// Describes what a run that may still go on has achieved. The kind is `Safe` if that is only
    /// the absence of a failure.
    pub(super) fn achieved_so_far(&self) -> Option<(OutcomeKind, Sentence)> {
        let is_waiting = !self.now.waiting().is_empty();
        let achieved = match Lookup::at(self.now) {
            Some(lookup) => Some(self.finished_lookup(&lookup)?),
            None => self.state_of_log().or_else(|| self.decisions()),
        };
        if let Some(headline) = achieved {
            // A service nearly always has a request under way.
            let is_unfinished = is_waiting && self.purpose.decides_once();
            let kind = if is_unfinished { OutcomeKind::Stalled } else { OutcomeKind::Survived };
            return Some((kind, Sentence { headline, reason: String::new() }));
        }

        if is_waiting || !self.now.violated().is_empty() || self.now.state.monitors().is_empty() {
            return None;
        }
        let sentence = self.summary_of_property().unwrap_or_else(|| Sentence {
            headline: self.completed_operations().unwrap_or_else(|| self.no_violation()),
            reason: String::new(),
        });
        Some((OutcomeKind::Safe, sentence))
    }

    fn state_of_log(&self) -> Option<Clause> {
        let (language, now) = (self.language, self.now);
        let log = logs(now, language)?;
        let count = log.holders.iter().map(|replica| replica.commit_index).max()?;

        let entries = agreeing(count, "entry is", "entries are");
        let requests = agreeing(count, "request is", "requests are");
        let committed = match count {
            0 if now.goal.has_clients => {
                say!(language, "no request is committed", "还没有请求提交")
            }
            _ if now.goal.has_clients => {
                say!(language, "{count} {requests} committed", "已提交 {count} 个请求")
            }
            0 => say!(language, "no entry is committed", "还没有条目提交"),
            _ => say!(language, "{count} {entries} committed", "已提交 {count} 个条目"),
        };
        let role = now.protocol().info().presentation.leader.map(|role| role.say(language));
        Some(Clause::new(match now.leader().map(|leader| leader.process).zip(role) {
            Some((p, role)) => {
                say!(language, "{p} is the {role}, and {committed}", "{p} 是{role}，{committed}")
            }
            None => committed,
        }))
    }

    fn completed_operations(&self) -> Option<Clause> {
        let history = self.now.state.operation_history();
        let count = history.iter().filter(|operation| operation.end.is_some()).count() as u32;
        let have = agreeing(count, "operation has", "operations have");
        (count > 0).then(|| {
            Clause::new(say!(
                self.language,
                "{count} {have} completed, and no property is violated",
                "已完成 {count} 个操作，没有违反任何性质"
            ))
        })
    }
}
