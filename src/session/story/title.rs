//! Says in one sentence which faults a run has, and what came of them.

use super::actions::ToldAction;
use super::messages::{Fate, ToldMessage};
use super::{Narrator, messages};
use crate::describe::role;
use crate::outcome::{Overwrite, Sentence, Wording, is_usual, takeover};
use crate::overlay::asked_to_join;
use bivalent_engine::sim::{Action, ProcessId, ProcessSet, ProcessStatus};
use bivalent_wire::overlays::routing::Transit;
use bivalent_wire::property::{AGREEMENT, NO_FAULT};
use bivalent_wire::words::{Clause, Language, agreeing, list, verbatim};
use bivalent_wire::{ActionKind, CLIENTS, OutcomeKind, RoleKind, Story, ViolationView, say};

/// The maximum number of clauses about faults. Of more faults, the title names only the last.
const MAX_CLAUSES: usize = 2;

/// The maximum number of processes that a clause names.
const MAX_NAMED: u32 = 3;

/// A kind of action. Consecutive actions of one kind share a clause.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Verb {
    Crash,
    Restart,
    Pause,
    TimeOut,
    Isolate,
    Slow,
    Move,
    Lie,
    Cut,
    Tamper(Fate),
    Join,
    /// An action that keeps its own description.
    Other,
}

/// Consecutive actions of one kind.
struct Group<'a> {
    verb: Verb,
    first: &'a ToldAction,
    count: u32,
    processes: ProcessSet,
    messages: Vec<&'a ToldMessage>,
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
            Action::Fire(timer) if told.is_timeout => (Verb::TimeOut, one(&timer.process)),
            Action::Partition(group) => (Verb::Isolate, group),
            Action::Lag(p, _) => (Verb::Slow, one(p)),
            Action::Move(p, _) => (Verb::Move, one(p)),
            Action::SetBehaviour(group, _) => (Verb::Lie, group),
            Action::Cut(from, to) => (Verb::Cut, &[*from, *to]),
            Action::Drop(_) => (Verb::Tamper(Fate::Lost), &[]),
            Action::Delay(..) | Action::Hold(_) => (Verb::Tamper(Fate::Delayed), &[]),
            Action::Duplicate(_) => (Verb::Tamper(Fate::Duplicated), &[]),
            Action::Forge(id, ..) => (Verb::Tamper(Fate::Forged), one(&id.from)),
            Action::Input(p, _) if is_overlay && asked_to_join(&told.action).is_some() => {
                (Verb::Join, one(p))
            }
            // Only a Byzantine process can replay or invent a message, and its clause covers that.
            _ if told.kind == ActionKind::Byzantine => return None,
            _ => (Verb::Other, &[]),
        };
        let processes = processes.iter().copied().collect();
        let messages = told.message.iter().collect();
        Some(Self { verb, first: told, count: 1, processes, messages })
    }

    /// True if `next` restarts the processes that this group crashes, or crashes those that lie.
    fn is_continued_by(&self, next: &Self) -> bool {
        let verbs = (self.verb, next.verb);
        matches!(verbs, (Verb::Crash, Verb::Restart) | (Verb::Lie, Verb::Crash))
            && self.processes == next.processes
    }

    /// True if one clause tells of both. With `is_detailed`, their messages must be alike.
    fn shares_clause(&self, other: &Self, is_detailed: bool) -> bool {
        let are_alike = match (self.messages.first(), other.messages.first()) {
            (Some(ours), Some(theirs)) => ours.is_like(theirs),
            _ => true,
        };
        self.verb == other.verb && self.verb != Verb::Other && (are_alike || !is_detailed)
    }
}

impl Narrator<'_> {
    pub(super) fn title(&self) -> String {
        let has_news = self.changed_setting().is_some() || self.view.failed_property.is_some();
        let has_all_rules = self.view.off_rule.is_none() && self.view.broken_rules.is_empty();
        if Story::is_plain_opening(self.view) && has_all_rules && !has_news {
            return self.view.screen.headline.0.clone();
        }

        let (language, subject) = (self.language, self.subject());
        let causes = self.causes();
        let is_about_lookup = self.wording.as_ref().is_some_and(Wording::is_plain_lookup);
        let lookup = self.lookup_with_key().filter(|_| causes.is_empty() || is_about_lookup);
        let result = lookup.or_else(|| self.overlay_result()).or_else(|| self.result());
        if let Some((assumption, result)) = self.broken_assumption().zip(result.as_ref()) {
            // The assumption names the algorithm, but not its injected bugs.
            let first = assumption.title();
            let is_success =
                matches!(self.kind(), Some(OutcomeKind::Survived | OutcomeKind::Unchanged))
                    && self.overwrite_as_result().is_none();
            let honest = self.wording.as_ref().and_then(Wording::byzantine_but_honest);
            return match self.view.broken_rules.is_empty() {
                // A success proves nothing about the limit if nobody has lied.
                true if is_success && let Some(honest) = honest => {
                    let who = list(language, honest.iter());
                    say!(
                        language,
                        "{first}; but {result} before any lie by {who}",
                        "{first}；但在 {who} 作恶之前，{result}"
                    )
                }
                true if is_success => {
                    say!(language, "{first}; even so, {result}", "{first}；尽管如此，{result}")
                }
                true => say!(language, "{first}: {result}", "{first}：{result}"),
                false => say!(
                    language,
                    "{subject}: {assumption}; {result}",
                    "{subject}：{assumption}；{result}"
                ),
            };
        }

        let cause = joined(&causes, language);
        let is_harmless =
            matches!(self.kind(), Some(OutcomeKind::TooLate | OutcomeKind::Unchanged))
                && self.overwrite_as_result().is_none()
                && !self.has_several_actions();
        let sentence = match (&causes[..], result) {
            ([], None) => return subject,
            ([], Some(result)) => result.to_string(),
            ([_], None) => cause,
            ([earlier @ .., last], None) => {
                let earlier = joined(earlier, language);
                say!(language, "{earlier}, and {last}", "{earlier}，{last}")
            }
            (_, Some(result)) if is_harmless => {
                say!(language, "{cause}, but {result}", "{cause}，但{result}")
            }
            ([only], Some(result)) => {
                let result = result.after(only);
                say!(language, "{cause}, and {result}", "{cause}，{result}")
            }
            (_, Some(result)) => say!(language, "{cause}, and {result}", "{cause}，{result}"),
        };
        say!(language, "{subject}: {sentence}", "{subject}：{sentence}")
    }

    /// Returns the assumption that the run has broken, which the title states in place of the actions.
    fn broken_assumption(&self) -> Option<Clause> {
        self.wording.as_ref().filter(|it| it.has_result()).and_then(Wording::broken_assumption)
    }

    /// True if the title leaves out actions.
    pub(super) fn omits_actions(&self) -> bool {
        let is_omitted = |told: &ToldAction| told.is_repair() && self.group_of(told).is_none();
        let clauses = by_clause(&self.groups()).len();
        let later = &self.actions[self.actions_before_result().len()..];
        clauses > MAX_CLAUSES
            || later.iter().any(|told| self.is_move(told))
            || clauses > 0 && self.actions.iter().any(is_omitted)
            || self.broken_assumption().is_some()
    }

    /// Names the algorithm with its injected bugs, so that nobody takes them for its own.
    fn subject(&self) -> String {
        let (language, scenario) = (self.language, self.run.scenario());
        let own = bivalent_protocols::python::heading(scenario, language).map(|(title, _)| title);
        let algorithm = verbatim(own.as_ref().unwrap_or(&self.view.algorithm));
        // The rule itself stands below the title.
        if let Some(rule) = &self.view.off_rule
            && self.view.other_bugs().is_empty()
        {
            let number = rule.number;
            return say!(
                language,
                "{algorithm} without part of rule {number}",
                "{algorithm}（关闭规则 {number} 的一部分）"
            );
        }

        let bugs: Vec<&str> =
            scenario.settings.enabled_bugs().map(|(_, bug)| bug.say(language)).collect();
        if bugs.is_empty() {
            return algorithm;
        }
        let injected = agreeing(bugs.len() as u32, "an injected bug", "injected bugs");
        let bugs = bugs.join(&say!(language, "; ", "；"));
        say!(language, "{algorithm} with {injected} ({bugs})", "{algorithm}（注入的缺陷：{bugs}）")
    }

    /// Names the faults, or else a changed setting or a repair.
    fn causes(&self) -> Vec<Clause> {
        let language = self.language;
        if self.is_counterexample() {
            let violation = self.script.violation.as_ref().filter(|it| !self.lists_decisions(it));
            let cause = violation.and_then(|it| it.cause.as_deref());
            let cause = cause.filter(|_| self.view.broken_rules.is_empty());
            return cause.map(from_heading).into_iter().collect();
        }

        match &by_clause(&self.groups())[..] {
            [] => {
                let repair = self.actions_before_result().iter().find(|told| told.is_repair());
                let cause = self.changed_setting().or(repair.map(|told| brief(told, language)));
                cause.into_iter().collect()
            }
            // By itself, the last fault would seem to be the only cause.
            all @ [.., last] if all.len() > MAX_CLAUSES => {
                let last = self.shared_clause(last);
                vec![Clause::new(say!(
                    language,
                    "after earlier faults, {last}",
                    "几次故障之后，{last}"
                ))]
            }
            all => {
                let mut clauses = Vec::from_iter(all.iter().map(|it| self.shared_clause(it)));
                // A brief clause leaves out the details in which two actions differ.
                clauses.dedup();
                clauses
            }
        }
    }

    /// True if the cause of a program's violation is only the two decisions that its result names.
    fn lists_decisions(&self, violation: &ViolationView) -> bool {
        let is_built_in = violation.data_flow.as_ref().is_some_and(|flow| flow.check.is_none());
        is_built_in && self.view.failed_property.as_deref() == Some(AGREEMENT)
    }

    fn shared_clause(&self, groups: &[Group<'_>]) -> Clause {
        let mut clause = self.clause(&groups[0]);
        for next in &groups[1..] {
            let count = next.processes.len();
            let (s, es) = (agreeing(count, "s", ""), agreeing(count, "es", ""));
            clause = clause.followed_by(&match next.verb {
                Verb::Crash => say!(self.language, " and crash{es}", "后崩溃"),
                _ => say!(self.language, " and restart{s}", "后重启"),
            });
        }
        clause
    }

    /// Returns the violation that the title names, unless that is the last move's own result.
    pub(super) fn old_violation(&self) -> Option<&ViolationView> {
        let is_old =
            self.analysis.is_none_or(|it| it.was_violated || it.kind != OutcomeKind::Violated);
        self.script.violation.as_ref().filter(|_| is_old)
    }

    /// Returns the actions up to the title's result. A later action cannot be its cause.
    fn actions_before_result(&self) -> &[ToldAction] {
        let violation = self.old_violation();
        let overwrite = self.overwrite_as_result().map(|overwrite| overwrite.step);

        let last = violation.map(|violation| violation.step).or(overwrite).unwrap_or(u32::MAX);
        &self.actions[..self.actions.partition_point(|told| told.step <= last)]
    }

    /// Returns the overwritten entry, unless the title has something more important to report.
    fn overwrite_as_result(&self) -> Option<&Overwrite> {
        let is_failure = matches!(self.kind(), Some(OutcomeKind::Violated | OutcomeKind::Blocked));
        let is_disrupted = self.disruption().is_some();
        self.turns.overwrite.as_ref().filter(|_| !is_failure && !is_disrupted)
    }

    /// Says what came of it.
    fn result(&self) -> Option<Clause> {
        let language = self.language;
        let violation = self.script.violation.as_ref().map(|it| Clause::new(&it.title));
        let outcome = || self.wording.as_ref().and_then(Wording::clause);

        match self.kind() {
            _ if self.is_counterexample() => violation,
            // That a fault occurs only repeats the cause.
            _ if self.view.failed_property.as_deref() == Some(NO_FAULT) => outcome(),
            // The outcome is about the last move alone, but the title is about the whole run.
            Some(OutcomeKind::Violated) if self.analysis.map(|it| it.kind) != self.kind() => {
                violation
            }
            Some(OutcomeKind::Violated | OutcomeKind::Blocked) => outcome().or(violation),
            _ if let Some(overwrite) = self.overwrite_as_result() => {
                let p = overwrite.process;
                let is_subject = Some(p) == self.turns.old_leader
                    && matches!(&self.groups()[..], [only] if self.leader_in(only).is_some());
                Some(Clause::new(match is_subject {
                    true => say!(language, "its entry is overwritten", "它的日志条目被覆盖"),
                    false => say!(language, "{p}'s entry is overwritten", "{p} 的日志条目被覆盖"),
                }))
            }
            _ => outcome()
                .or_else(|| Some(takeover(self.turns.leader?.process, language)))
                .or_else(|| Some(self.decisions()?.headline)),
        }
    }

    /// Says what is chosen or decided at the last step, if the story ends before its outcome.
    pub(super) fn decisions(&self) -> Option<Sentence> {
        let has_events = !self.actions.is_empty() || self.run.is_table();
        if self.kind().is_some() || !has_events {
            return None;
        }
        self.outcomes.decisions_so_far(self.language)
    }

    /// True for an ordinary request to a service.
    pub(super) fn is_workload(&self, told: &ToldAction) -> bool {
        let is_ordinary = told.is_request() && !told.is_disturbing_request();
        is_usual(&told.action, self.run.goal()) || self.view.overlay.is_some() && is_ordinary
    }

    pub(super) fn has_faults(&self) -> bool {
        !self.groups().is_empty()
    }

    /// True for an action that a title names among the causes.
    pub(super) fn is_move(&self, told: &ToldAction) -> bool {
        // A program chooses the names of its requests, so they say nothing about their kind.
        let is_disturbance = told.is_disturbing_request() && self.view.program.is_none();
        (!told.is_request() || is_disturbance) && !told.is_added
    }

    fn group_of<'a>(&self, told: &'a ToldAction) -> Option<Group<'a>> {
        Group::of(told, self.view.overlay.is_some())
    }

    fn groups(&self) -> Vec<Group<'_>> {
        let detailed = self.grouped(true);
        if by_clause(&detailed).len() <= MAX_CLAUSES { detailed } else { self.grouped(false) }
    }

    fn grouped(&self, is_detailed: bool) -> Vec<Group<'_>> {
        let mut groups: Vec<Group<'_>> = Vec::new();
        let disturbances = self.actions_before_result().iter().filter(|told| self.is_move(told));
        for new in disturbances.filter_map(|told| self.group_of(told)) {
            if self.is_past_join(&new) || self.is_crash_off_route(&new) {
                continue;
            }

            // A forgery implies that its sender has turned Byzantine.
            if new.verb == Verb::Tamper(Fate::Forged) {
                groups.retain(|known| known.verb != Verb::Lie || known.processes != new.processes);
            }

            // To join an earlier group would move the action before those in between.
            let last = groups.last_mut().filter(|last| {
                last.shares_clause(&new, is_detailed)
                    && self.has_ended(last) == self.has_ended(&new)
            });
            if let Some(last) = last {
                last.count += 1;
                last.processes = last.processes.union(new.processes);
                last.messages.extend(new.messages);
            } else {
                groups.push(new);
            }
        }
        groups
    }

    /// True for a join that went well, and that the picture no longer marks after a later move.
    fn is_past_join(&self, group: &Group<'_>) -> bool {
        let Some(space) = self.view.overlay.as_ref() else { return false };
        let is_past =
            |p: ProcessId| space.nodes[p.0 as usize].is_member && space.newcomer != Some(p.0);
        let is_well = matches!(self.kind(), None | Some(OutcomeKind::Survived));
        let is_followed = self.actions.iter().any(|it| !it.is_added && it.step > group.first.step);
        group.verb == Verb::Join && is_well && is_followed && group.processes.iter().all(is_past)
    }

    /// True for a crash before the last move, if that move's lookup or join has not met it.
    fn is_crash_off_route(&self, group: &Group<'_>) -> bool {
        let Some(space) = self.view.overlay.as_ref() else { return false };
        let is_followed = self.actions.iter().any(|it| !it.is_added && it.step > group.first.step);
        let is_met = space.shown_route().iter().any(|hop| {
            hop.transit != Transit::Delivered && group.processes.contains(ProcessId(hop.to))
        });
        let has_route = space.join.is_some() || self.lookup_with_key().is_some();
        let has_succeeded = has_route && self.kind() == Some(OutcomeKind::Survived);
        group.verb == Verb::Crash && is_followed && !is_met && has_succeeded
    }

    /// True if the picture or the rule above it shows the value of a parameter.
    fn shows_setting(&self, name: &str) -> bool {
        let mut switched = self.view.off_rule.iter().flat_map(|rule| &rule.restoring);
        ["n", CLIENTS].contains(&name) || switched.any(|(parameter, _)| parameter == name)
    }

    /// Names a parameter in which the run differs from the first screen that it began as.
    pub(super) fn changed_setting(&self) -> Option<Clause> {
        let is_plain = self.view.overlay.is_none() && self.view.broken_rules.is_empty();
        let opening = self.run.original_opening().filter(|_| is_plain)?;
        let (before, after) = (opening.changed(), self.run.scenario().changed());
        let all = after.iter().chain(&before);
        let changed = all.filter(|setting| before.contains(setting) != after.contains(setting));
        let hidden = changed.filter(|(name, _)| !self.shows_setting(name));
        let (name, _) = hidden.min_by_key(|(name, _)| *name == "seed")?;
        if *name == "seed" {
            let text = say!(self.language, "the random seed is changed", "换了一个随机种子");
            return Some(Clause::new(text));
        }

        let parameter = self.view.parameters.iter().find(|parameter| parameter.name == *name)?;
        let option = parameter.options.iter().find(|(value, _)| *value == parameter.value);
        let (title, value) =
            (&parameter.title, option.map_or(&parameter.value, |(_, title)| title));
        Some(Clause::new(say!(
            self.language,
            "“{title}” is set to “{value}”",
            "“{title}”设为“{value}”"
        )))
    }

    /// Returns the leader and the protocol's word for it, if the group's only action hits it alone
    /// or leaves it in a minority.
    fn leader_in(&self, group: &Group<'_>) -> Option<(ProcessId, String)> {
        let size = group.processes.len();
        let is_minority = group.verb == Verb::Isolate && 2 * size < self.run.scenario().processes;
        if group.count > 1 || size > 1 && !is_minority {
            return None;
        }

        // A program may show its leader without a word for the role.
        let leader = self.only_leader_before(group.first.step);
        leader.filter(|(p, title)| group.processes.contains(*p) && !title.is_empty())
    }

    fn only_leader_before(&self, step: u32) -> Option<(ProcessId, String)> {
        let (protocol, before) = (self.run.protocol(), self.run.machine().engine_at(step - 1));
        let with_role = |p| Some((p, role(protocol, &before, p, self.language)?));

        let roles: Vec<_> = self.run.scenario().ids().filter_map(with_role).collect();
        let mut leaders = roles.iter().filter(|(_, role)| {
            role.kind == RoleKind::Leader && !role.is_replaced(roles.iter().map(|(_, it)| it))
        });
        let (p, role) = leaders.next()?;
        leaders.next().is_none().then(|| (*p, role.title.clone()))
    }

    fn clause(&self, group: &Group<'_>) -> Clause {
        let (language, count) = (self.language, group.count);
        let leader = self.leader_in(group);
        let size = if leader.is_some() { 1 } else { group.processes.len() };
        let (is, s, es) =
            (agreeing(size, "is", "are"), agreeing(size, "s", ""), agreeing(size, "es", ""));
        let is_member = |p: ProcessId| {
            self.view.overlay.as_ref().is_some_and(|space| space.nodes[p.0 as usize].is_member)
        };

        let predicate = match group.verb {
            Verb::Join if group.processes.iter().all(is_member) => {
                say!(language, "join{s}", "加入")
            }
            Verb::Join => say!(language, "{is} asked to join", "请求加入"),
            Verb::Crash => say!(language, "crash{es}", "崩溃"),
            Verb::Restart => say!(language, "restart{s}", "重启"),
            Verb::Pause if self.has_ended(group) => {
                say!(language, "pause{s} for a while", "一度暂停")
            }
            Verb::Pause => say!(language, "pause{s}", "暂停"),
            Verb::TimeOut => say!(language, "time{s} out", "超时"),
            Verb::Isolate if count == 1 && self.has_ended(group) => {
                say!(language, "{is} cut off for a while", "一度被隔离")
            }
            Verb::Isolate if count == 1 => say!(language, "{is} cut off", "被隔离"),
            Verb::Slow if self.has_ended(group) => {
                say!(language, "{is} slow for a while", "一度变慢")
            }
            Verb::Slow => say!(language, "{is} slow", "变慢"),
            Verb::Move => say!(language, "{is} moved", "被移动"),
            Verb::Lie => say!(language, "turn{s} Byzantine", "成为拜占庭节点"),
            _ => return self.about_network(group),
        };
        match leader {
            // The picture may show a later leader, so the role alone would point at the wrong process.
            Some((p, leader)) => {
                Clause::new(say!(language, "{leader} {p} {predicate}", "{leader} {p} {predicate}"))
            }
            None => self.about_processes(group.processes, predicate),
        }
    }

    /// True if a pause or a fault of the network is over, so that the result must not seem to come during it.
    fn has_ended(&self, group: &Group<'_>) -> bool {
        // It takes a repair to overwrite an entry, so that result tells of the repair itself.
        if self.overwrite_as_result().is_some() {
            return false;
        }

        let engine = self.run.engine();
        let network = engine.network();
        let is_paused = |p| engine.configuration().state_of(p).status == ProcessStatus::Paused;
        match group.first.action {
            Action::Pause(_) => !group.processes.iter().any(is_paused),
            Action::Partition(_) => network.cuts.is_empty(),
            Action::Lag(..) => group.processes.iter().all(|p| !network.lags.contains_key(&p)),
            Action::Slow(None, _) => network.extra_latency.0 == 0,
            _ => false,
        }
    }

    fn about_processes(&self, group: ProcessSet, predicate: String) -> Clause {
        let (language, size) = (self.language, group.len());
        let (names, nodes) = (list(language, group.iter()), agreeing(size, "node", "nodes"));
        // "1000 crashes" would read as a count.
        let is_number =
            |p: ProcessId| self.view.name(p.0).starts_with(|c: char| c.is_ascii_digit());

        let who = match group.iter().next() {
            _ if size > MAX_NAMED && self.view.overlay.is_some() => {
                say!(language, "{size} nodes", "{size} 个节点")
            }
            _ if size > MAX_NAMED => say!(language, "{size} processes", "{size} 个进程"),
            Some(p) if is_number(p) => say!(language, "{nodes} {names}", "节点 {names}"),
            Some(p) if size == 1 => return Clause::about(p, predicate),
            _ => names,
        };
        Clause::new(format!("{who} {predicate}"))
    }

    /// Describes the actions that have no process as their subject.
    fn about_network(&self, group: &Group<'_>) -> Clause {
        let (language, count) = (self.language, group.count);
        Clause::new(match group.verb {
            Verb::Isolate => {
                say!(
                    language,
                    "the network is partitioned {count} times",
                    "发生 {count} 次网络分区"
                )
            }
            Verb::Cut if count > 1 && group.processes.len() <= MAX_NAMED => {
                let ends = list(language, group.processes.iter());
                say!(language, "links between {ends} are cut", "{ends} 之间的链路中断")
            }
            Verb::Cut if count > 1 => say!(language, "{count} links are cut", "{count} 条链路中断"),
            Verb::Tamper(fate) => return messages::describe(&group.messages, fate, language),
            Verb::Other if self.has_ended(group) => {
                say!(language, "all messages are late for a while", "所有消息一度晚到")
            }
            _ => return brief(group.first, language),
        })
    }
}

/// Returns the groups of each clause. A crash shares one with the same processes' lie or restart.
fn by_clause<'a, 'b>(groups: &'a [Group<'b>]) -> Vec<&'a [Group<'b>]> {
    groups.chunk_by(Group::is_continued_by).collect()
}

fn joined(clauses: &[Clause], language: Language) -> String {
    let clauses: Vec<String> = clauses.iter().map(Clause::to_string).collect();
    clauses.join(&say!(language, ", ", "，"))
}

/// Describes an action without the details that a title has no room for.
fn brief(told: &ToldAction, language: Language) -> Clause {
    Clause::new(match told.action {
        Action::CrashDuring(p, _) | Action::CrashDuringRestart(p, _) => {
            return Clause::about(p, say!(language, "is set to crash mid-step", "将中途崩溃"));
        }
        Action::Slow(..) if told.is_repair() => {
            say!(language, "messages are timely", "消息按时送达")
        }
        Action::Slow(None, _) => say!(language, "all messages become late", "所有消息都晚到"),
        Action::Slow(..) => say!(language, "a link becomes slow", "一条链路变慢"),
        Action::SetClock(p, clock) if clock.drift > 0 => {
            say!(language, "{p}'s clock runs fast", "{p} 的时钟走快了")
        }
        Action::SetClock(p, clock) if clock.drift < 0 => {
            say!(language, "{p}'s clock runs slow", "{p} 的时钟走慢了")
        }
        Action::SetClock(p, _) => say!(language, "{p}'s clock is changed", "{p} 的时钟被改动"),
        Action::SetLink(..) if told.is_repair() => {
            say!(language, "links are reliable", "链路恢复可靠")
        }
        Action::SetLink(..) => say!(language, "links become unreliable", "链路变得不可靠"),
        Action::Input(p, ref request)
            if let Some(Ok(q)) = request.strip_prefix("suspect.").map(str::parse) =>
        {
            let q = ProcessId(q);
            return Clause::about(p, say!(language, "suspects {q}", "怀疑 {q}"));
        }
        _ => return from_heading(&told.clause),
    })
}

/// Makes a clause of a protocol's heading for a cause or a request. Its first letter is lowered,
/// unless the first word is a symbol such as `X` or `ID`.
fn from_heading(heading: &str) -> Clause {
    let mut text = heading.to_owned();
    let is_word =
        text.starts_with("A ") || text.as_bytes().get(1).is_some_and(u8::is_ascii_lowercase);
    if let Some(first) = text.get_mut(..1).filter(|_| is_word) {
        first.make_ascii_lowercase();
    }
    Clause::new(text)
}
