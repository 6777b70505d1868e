//! Says in one sentence what was done to a run, and what came of it.

use super::Narrator;
use super::actions::ToldAction;
use crate::join::asked_to_join;
use crate::outcome::request::is_usual;
use crate::outcome::wording::{agreeing, takeover, uncapitalized};
use crate::view::roles::role;
use bivalent_engine::sim::{Action, ProcessId, ProcessSet};
use bivalent_wire::words::{Language, list, verbatim};
use bivalent_wire::{ActionKind, OutcomeKind, RoleKind, say};

/// The maximum number of clauses about actions. More actions are only counted.
const MAX_CLAUSES: usize = 2;

/// The maximum number of processes that a clause names.
const MAX_NAMED: u32 = 3;

/// A kind of action. All actions of one kind share a clause.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Verb {
    Crash,
    Restart,
    Pause,
    Isolate,
    Slow,
    Move,
    Lie,
    Cut,
    Drop,
    Delay,
    Duplicate,
    Join,
    /// An action that keeps its own description.
    Other,
}

/// The actions of one kind.
struct Group<'a> {
    verb: Verb,
    first: &'a ToldAction,
    count: u32,
    processes: ProcessSet,
}

impl<'a> Group<'a> {
    /// Returns `None` for a repair other than a restart.
    fn of(told: &'a ToldAction, is_overlay: bool) -> Option<Self> {
        let one = std::slice::from_ref;
        let (verb, processes): (Verb, &[ProcessId]) = match &told.action {
            Action::Recover(p, _) => (Verb::Restart, one(p)),
            _ if told.is_repair() => return None,
            Action::Crash(p) => (Verb::Crash, one(p)),
            Action::Pause(p) => (Verb::Pause, one(p)),
            Action::Partition(group) => (Verb::Isolate, group),
            Action::Lag(p, _) => (Verb::Slow, one(p)),
            Action::Move(p, _) => (Verb::Move, one(p)),
            Action::SetBehaviour(group, _) => (Verb::Lie, group),
            Action::Cut(..) => (Verb::Cut, &[]),
            Action::Drop(_) => (Verb::Drop, &[]),
            Action::Delay(..) | Action::Hold(_) => (Verb::Delay, &[]),
            Action::Duplicate(_) => (Verb::Duplicate, &[]),
            Action::Input(p, _) if is_overlay && asked_to_join(&told.action).is_some() => {
                (Verb::Join, one(p))
            }
            // Only a Byzantine process can forge a message, and its clause covers that.
            _ if told.kind == ActionKind::Byzantine => return None,
            _ => (Verb::Other, &[]),
        };
        Some(Self { verb, first: told, count: 1, processes: processes.iter().copied().collect() })
    }
}

impl Narrator<'_> {
    pub(super) fn title(&self) -> String {
        let (language, subject) = (self.language, self.subject());
        let is_harmless =
            matches!(self.kind(), Some(OutcomeKind::TooLate | OutcomeKind::Unchanged));
        let result = self.overlay_result().or_else(|| self.result());
        let sentence = match (self.cause(result.is_some()), result) {
            (Some(cause), Some(result)) if is_harmless => {
                say!(language, "{cause}, but {result}", "{cause}，但{result}")
            }
            (Some(cause), Some(result)) => {
                let result = without_repeated_subject(&cause, &result);
                say!(language, "{cause}, and {result}", "{cause}，{result}")
            }
            (Some(clause), None) | (None, Some(clause)) => clause,
            (None, None) => return subject,
        };
        say!(language, "{subject}: {sentence}", "{subject}：{sentence}")
    }

    /// True if the title leaves out a repair, or only counts the actions.
    pub(super) fn omits_actions(&self) -> bool {
        let is_omitted = |told: &ToldAction| told.is_repair() && self.group_of(told).is_none();
        let groups = self.groups().len();
        groups > MAX_CLAUSES || groups > 0 && self.actions.iter().any(is_omitted)
    }

    /// Names the algorithm with its injected bugs, so that nobody takes them for its own.
    fn subject(&self) -> String {
        let (language, scenario) = (self.language, self.run.scenario());
        let own = bivalent_protocols::own::heading(scenario, language).map(|(title, _)| title);
        let algorithm = verbatim(own.as_ref().unwrap_or(&self.view.algorithm));
        let bugs: Vec<&str> =
            scenario.settings.enabled_bugs().map(|(_, bug)| bug.say(language)).collect();
        if bugs.is_empty() {
            return algorithm;
        }
        let injected = agreeing(bugs.len() as u32, "an injected bug", "injected bugs");
        let bugs = bugs.join(&say!(language, "; ", "；"));
        say!(language, "{algorithm} with {injected} ({bugs})", "{algorithm}（注入的缺陷：{bugs}）")
    }

    /// Says what was done. Without a result, its last clause ends the sentence.
    fn cause(&self, has_result: bool) -> Option<String> {
        let language = self.language;
        if self.is_counterexample() {
            let cause = self.script.violation.as_ref()?.cause.as_deref().map(uncapitalized);
            return cause.filter(|_| self.view.broken_rules.is_empty());
        }
        let clauses = match &self.groups()[..] {
            [] => {
                let repair = || self.actions.first().map(|told| brief(told, language));
                self.requests()
                    .or_else(repair)
                    .or_else(|| self.changed_setting())
                    .into_iter()
                    .collect()
            }
            [crash, restart]
                if (crash.verb, restart.verb) == (Verb::Crash, Verb::Restart)
                    && (crash.processes, crash.count) == (restart.processes, restart.count) =>
            {
                let crashes = self.clause(crash);
                let restarts = agreeing(crash.processes.len(), "restarts", "restart");
                vec![say!(language, "{crashes} and {restarts}", "{crashes}后重启")]
            }
            groups if groups.len() <= MAX_CLAUSES => {
                groups.iter().map(|group| self.clause(group)).collect()
            }
            [first, ..]
                if self.actions.iter().all(ToldAction::is_request)
                    && self.view.overlay.is_some() =>
            {
                vec![self.clause(first)]
            }
            groups => {
                let count = self.actions.iter().filter(|told| !self.is_workload(told)).count()
                    as u32
                    - groups[0].count;
                let rest = say!(language, "{count} more actions follow", "又经过 {count} 次干预");
                vec![self.clause(&groups[0]), rest]
            }
        };
        let separator =
            if has_result { say!(language, ", ", "，") } else { say!(language, ", and ", "，") };
        Some(clauses.join(&separator)).filter(|text| !text.is_empty())
    }

    /// Says what came of it.
    fn result(&self) -> Option<String> {
        let language = self.language;
        let violation = self.script.violation.as_ref().map(|violation| violation.title.clone());
        let outcome = self.wording().and_then(|wording| wording.clause());
        match self.kind() {
            _ if self.is_counterexample() => violation,
            Some(OutcomeKind::Violated | OutcomeKind::Blocked) => outcome.or(violation),
            _ if let Some(overwrite) = self.turns.overwrite => {
                let is_subject =
                    matches!(&self.groups()[..], [only] if self.leader_in(only).is_some());
                let p = overwrite.process;
                Some(match is_subject && self.turns.has_overwritten_leader() {
                    true => say!(language, "its entry is overwritten", "它的日志条目被覆盖"),
                    false => say!(language, "{p}'s entry is overwritten", "{p} 的日志条目被覆盖"),
                })
            }
            Some(OutcomeKind::Unchanged) => outcome,
            _ => self.turns.leader.map(|leader| takeover(leader.process, language)).or(outcome),
        }
    }

    /// True for an ordinary request to a service.
    pub(super) fn is_workload(&self, told: &ToldAction) -> bool {
        is_usual(&told.action, self.goal) || self.has_overlay_event && told.is_routine()
    }

    fn group_of<'a>(&self, told: &'a ToldAction) -> Option<Group<'a>> {
        Group::of(told, self.view.overlay.is_some())
    }

    fn groups(&self) -> Vec<Group<'_>> {
        let mut groups: Vec<Group<'_>> = Vec::new();
        let disturbances = self.actions.iter().filter(|told| !self.is_workload(told));
        for new in disturbances.filter_map(|told| self.group_of(told)) {
            let has_room = groups.len() <= MAX_CLAUSES;
            match groups.iter_mut().find(|known| known.verb == new.verb && new.verb != Verb::Other)
            {
                Some(known) => {
                    known.count += 1;
                    known.processes = known.processes.union(new.processes);
                }
                None if has_room => groups.push(new),
                None => {}
            }
        }
        groups
    }

    fn requests(&self) -> Option<String> {
        let mut requests = self.actions.iter().filter(|told| told.is_request());
        let first = requests.next()?;
        Some(match 1 + requests.count() {
            1 => uncapitalized(&first.clause),
            count => say!(self.language, "{count} requests are made", "发出 {count} 个请求"),
        })
    }

    /// Names a parameter in which the run differs from the first screen that it began as.
    pub(super) fn changed_setting(&self) -> Option<String> {
        let opening = self
            .run
            .original_opening()
            .filter(|_| self.view.overlay.is_none() && self.view.broken_rules.is_empty())?;
        let (before, after) = (opening.changed(), self.run.scenario().changed());
        let all = after.iter().chain(&before);
        let changed = all.filter(|setting| before.contains(setting) != after.contains(setting));
        let (name, _) = changed.min_by_key(|(name, _)| *name == "seed")?;
        let parameter = self.view.parameters.iter().find(|parameter| parameter.name == *name)?;
        let option = parameter.options.iter().find(|(value, _)| *value == parameter.value);
        // A button may add the processes that its action needs, which the picture shows.
        if *name == "n" && !self.actions.is_empty() {
            return None;
        }
        let (title, value) =
            (&parameter.title, option.map_or(&parameter.value, |(_, title)| title));
        Some(say!(self.language, "“{title}” is set to “{value}”", "“{title}”设为“{value}”"))
    }

    /// Returns the protocol's word for the leader, if the group's only action hits it alone or
    /// leaves it in a minority.
    fn leader_in(&self, group: &Group<'_>) -> Option<String> {
        let size = group.processes.len();
        let is_minority = group.verb == Verb::Isolate && 2 * size < self.run.scenario().processes;
        if group.count > 1 || size > 1 && !is_minority {
            return None;
        }
        let before = self.run.tree.current_run().engine_at(group.first.step - 1);
        let roles = self
            .run
            .scenario()
            .ids()
            .filter_map(|p| Some((p, role(self.run.protocol(), &before, p, self.language)?)));
        let mut leaders = roles.filter(|(_, role)| role.kind == RoleKind::Leader);
        let (p, role) = leaders.next()?;
        (group.processes.contains(p) && leaders.next().is_none()).then_some(role.title)
    }

    fn clause(&self, group: &Group<'_>) -> String {
        let (language, count) = (self.language, group.count);
        let (who, size) = match (self.leader_in(group), group.processes.len()) {
            (Some(leader), _) => (say!(language, "the {leader}", "{leader}"), 1),
            (None, size @ ..=MAX_NAMED) => (list(language, group.processes.iter()), size),
            (None, size) if self.view.overlay.is_some() => {
                (say!(language, "{size} nodes", "{size} 个节点"), size)
            }
            (None, size) => (say!(language, "{size} processes", "{size} 个进程"), size),
        };
        let (is, s, es) =
            (agreeing(size, "is", "are"), agreeing(size, "s", ""), agreeing(size, "es", ""));
        let messages = match count {
            1 => say!(language, "a message is", "一条消息"),
            _ => say!(language, "{count} messages are", "{count} 条消息"),
        };
        let is_member = |p: ProcessId| {
            self.view.overlay.as_ref().is_some_and(|space| space.nodes[p.0 as usize].is_member)
        };
        match group.verb {
            Verb::Join if group.processes.iter().all(is_member) => {
                say!(language, "{who} join{s}", "{who} 加入")
            }
            Verb::Join => say!(language, "{who} {is} asked to join", "{who} 请求加入"),
            Verb::Crash => say!(language, "{who} crash{es}", "{who} 崩溃"),
            Verb::Restart => say!(language, "{who} restart{s}", "{who} 重启"),
            Verb::Pause => say!(language, "{who} {is} paused", "{who} 暂停"),
            Verb::Isolate if count > 1 => {
                say!(
                    language,
                    "the network is partitioned {count} times",
                    "发生 {count} 次网络分区"
                )
            }
            Verb::Isolate => say!(language, "{who} {is} cut off", "{who} 被隔离"),
            Verb::Slow => say!(language, "{who} {is} slow", "{who} 变慢"),
            Verb::Move => say!(language, "{who} {is} moved", "{who} 被移动"),
            Verb::Lie => say!(language, "{who} turn{s} Byzantine", "{who} 成为拜占庭节点"),
            Verb::Cut if count > 1 => say!(language, "{count} links are cut", "{count} 条链路中断"),
            Verb::Drop if count > 1 => say!(language, "{messages} lost", "{messages}丢失"),
            Verb::Delay => say!(language, "{messages} delayed", "{messages}被延迟"),
            Verb::Duplicate => say!(language, "{messages} duplicated", "{messages}被重复发送"),
            Verb::Cut | Verb::Drop | Verb::Other => brief(group.first, language),
        }
    }
}

/// Drops the process with which `result` begins, if it is the only one in `cause` and begins that too.
fn without_repeated_subject<'a>(cause: &str, result: &'a str) -> &'a str {
    let is_process =
        |word: &&str| word.strip_prefix('p').is_some_and(|id| id.starts_with(char::is_numeric));
    let count = |clause: &str| clause.split([' ', '、', '，']).filter(is_process).count();
    let Some((subject, rest)) = result.split_once(' ') else { return result };
    let is_shared = is_process(&subject)
        && !subject.ends_with("'s")
        && cause.split(' ').next() == Some(subject);
    if is_shared && count(cause) == 1 && count(result) == 1 && !cause.contains([',', '，']) {
        rest
    } else {
        result
    }
}

/// Describes an action without the details that a title has no room for.
fn brief(told: &ToldAction, language: Language) -> String {
    match told.action {
        Action::CrashDuring(p, _) => {
            say!(language, "{p} is set to crash mid-step", "让 {p} 中途崩溃")
        }
        Action::Slow(..) if told.is_repair() => {
            say!(language, "messages are timely", "消息按时送达")
        }
        Action::Slow(None, _) => say!(language, "all messages become late", "所有消息都晚到"),
        Action::Slow(..) => say!(language, "a link becomes slow", "一条链路变慢"),
        Action::SetClock(p, _) => say!(language, "{p}'s clock is changed", "{p} 的时钟被改动"),
        Action::SetLink(..) => {
            say!(language, "the network's fault rates change", "网络的故障率改变")
        }
        _ => uncapitalized(&told.clause),
    }
}
