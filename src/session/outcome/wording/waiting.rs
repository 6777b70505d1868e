//! The sentences for runs in which processes keep waiting.

use super::{Scope, Sentence, Wording};
use crate::actions::{is_request, network_repairs};
use crate::outcome::obstacle::{Obstacle, connected_groups};
use crate::outcome::overwrite::logs;
use crate::outcome::request::RequestStatus;
use crate::run::Cursor;
use bivalent_engine::check::{VerdictStatus, link_works};
use bivalent_engine::run::{Epoch, Protocol, ProtocolText, Purpose, Quorum};
use bivalent_engine::sim::{Action, Process, ProcessId, ProcessSet};
use bivalent_wire::words::{Clause, agreeing, capitalize, duration};
use bivalent_wire::{LogEntryView, RoleKind, phrase, say};

impl Wording<'_> {
    pub(super) fn blocked(&self) -> Sentence {
        let (language, quorum, lookup) = (self.language, self.quorum_word(), self.the_lookup());
        let headline = match self.analysis.obstacle {
            Some(Obstacle::TooFew(_) | Obstacle::Fragmented) => {
                say!(language, "blocked: no {quorum}", "阻塞：凑不齐{quorum}")
            }
            Some(Obstacle::LostLookup) => say!(language, "{lookup} fails", "{lookup}失败了"),
            _ if let Some(blockage) = self.blockage() => {
                if self.is_partitioned() {
                    say!(language, "blocked: {blockage}", "阻塞：{blockage}")
                } else {
                    blockage
                }
            }
            _ => say!(language, "blocked", "陷入阻塞"),
        };
        let knowledge = self.settled_value().or_else(|| self.uncertainty());
        let reason = self.join(&[self.obstacle(), knowledge, self.earlier_wait()]);
        Sentence { headline: Clause::new(headline), reason }
    }

    /// Says that the latest crash has met a run that was blocked already. The protocol's own
    /// explanation may name only the older fault.
    fn earlier_wait(&self) -> Option<String> {
        let Action::Crash(p) = *self.analysis.action()? else { return None };
        if self.scope != Scope::LastAction || self.analysis.obstacle != Some(Obstacle::OfProtocol) {
            return None;
        }

        let before = Cursor::at(self.run, self.analysis.start.step() - 1);
        let waiting = before.waiting().intersection(self.analysis.trial.waiting());
        let was_blocked =
            !waiting.is_empty() && Obstacle::find(&before, waiting) == Some(Obstacle::OfProtocol);
        was_blocked.then(|| {
            say!(
                self.language,
                "The wait began before {p} crashed.",
                "{p} 崩溃之前，等待就已经开始了。"
            )
        })
    }

    /// Says that the votes have fixed the decision, although no quorum is left to announce it.
    fn settled_value(&self) -> Option<String> {
        let value = self.now.state.locked_value().filter(|_| self.analysis.lacks_quorum())?;

        let name = self.decision(value).name;
        Some(say!(
            self.language,
            "The votes have already settled on {name}.",
            "已有的投票已经确定了 {name}。"
        ))
    }

    /// Says what the processes that are left without a quorum cannot know about the others.
    fn uncertainty(&self) -> Option<String> {
        let (language, now) = (self.language, self.now);
        // The sentence has no room for this beside an assumption, or the fate of a request.
        if self.broken_assumption().is_some() || self.analysis.action().is_some_and(is_request) {
            return None;
        }

        // Across a link that works one way, a process does hear from the others.
        let servers = now.goal.quorum?.servers;
        let survivors = servers.intersection(now.running());
        let works = |from, to| link_works(now.engine(), from, to);
        let is_symmetric =
            survivors.iter().all(|p| survivors.iter().all(|q| works(p, q) == works(q, p)));

        let who = self.names(survivors);
        match self.analysis.obstacle.as_ref()? {
            Obstacle::TooFew(up) if !survivors.is_empty() && servers.len() - up > 1 => Some(say!(
                language,
                "{who} cannot tell whether the others have crashed or are cut off.",
                "{who} 无法判断其他进程是崩溃了，还是被隔离了。"
            )),
            Obstacle::Fragmented if is_symmetric => Some(say!(
                language,
                "No side can tell whether the others have crashed or are cut off.",
                "哪一侧都无法判断其他进程是崩溃了，还是被隔离了。"
            )),
            _ => None,
        }
    }

    /// Returns the protocol's own headline for the obstacle, if it has one.
    pub(super) fn blockage(&self) -> Option<String> {
        if self.analysis.obstacle != Some(Obstacle::OfProtocol) {
            return None;
        }
        Some(self.text.blockage(self.is_partitioned())?.say(self.language).to_owned())
    }

    fn is_partitioned(&self) -> bool {
        connected_groups(self.now).len() > 1
    }

    pub(super) fn partial(&self) -> Sentence {
        let (language, achievement) = (self.language, self.achievement(false));
        let latest = self.latest_move();
        let obstacle = self.out_of_earshot().or_else(|| self.obstacle());
        // After a move elsewhere, the old leader is no news.
        let belief = self.mistaken_leader().filter(|_| latest.is_none());

        let cause = latest.or_else(|| self.own_value());
        let reason = self.join(&[cause, self.disruption(), obstacle, belief, self.overwriting()]);
        if let Some(headline) = self.disrupted() {
            return self.explained(headline, &[Some(reason), self.commit_despite_disruption()]);
        }
        if let Some(headline) = self.takeover() {
            return self.explained(headline, &[Some(achievement.sentence(language)), Some(reason)]);
        }

        Sentence { headline: self.partial_achievement(), reason }
    }

    pub(super) fn partial_achievement(&self) -> Clause {
        let (language, achievement) = (self.language, self.achievement(false));
        match self.purpose {
            Purpose::Decision => achievement.followed_by(&say!(
                language,
                ", but not all know it",
                "，但仍有进程尚未得知"
            )),
            Purpose::Log => {
                let waiting = self.analysis.trial.waiting();
                let who = self.names(waiting);
                achievement.followed_by(&match waiting.len() {
                    1 => say!(language, ", but {who} is left behind", "，但 {who} 跟不上"),
                    _ => say!(language, ", but some are left behind", "，但有进程跟不上"),
                })
            }
            _ => Clause::new(say!(language, "only some get an answer", "只有部分进程得到应答")),
        }
    }

    /// Says that a leader which is cut off has not noticed its successor, and does not step down.
    fn mistaken_leader(&self) -> Option<String> {
        let (now, trial) = (self.now, &self.analysis.trial);
        let successor = now.leader().filter(|_| self.purpose == Purpose::Log)?;
        let is_mistaken = |p: &ProcessId| {
            now.leads(*p) && trial.cursor.leads(*p) && now.standing(*p).epoch < successor.epoch
        };

        let p = trial.waiting().iter().find(is_mistaken)?;
        let is_named =
            trial.waiting().len() == 1 && self.analysis.obstacle == Some(Obstacle::CutOff);
        let language = self.language;
        if !is_named {
            return Some(say!(
                language,
                "{p} still believes that it leads.",
                "{p} 仍以为自己是领导者。"
            ));
        }
        Some(match self.outvoted_index(p).filter(|_| self.has_all_rules()) {
            Some(index) => say!(
                language,
                "It still believes that it leads, but its entry at index {index} can never be committed.",
                "它仍以为自己是领导者，但它在索引 {index} 处的条目永远无法提交。"
            ),
            None => say!(language, "It still believes that it leads.", "它仍以为自己是领导者。"),
        })
    }

    /// Returns the last index of a server's log, if another server has committed a different entry
    /// there.
    fn outvoted_index(&self, p: ProcessId) -> Option<u32> {
        let log = logs(self.now, self.language)?;
        let server = log.holders.iter().position(|it| it.process == p.0)?;
        let row = log.rows.iter().rfind(|row| row.cells[server].stage > 0)?;

        let own = &row.cells[server];
        let is_final = |entry: &LogEntryView| entry.stage as usize == log.stages.len();
        let has_rival =
            row.cells.iter().any(|it| is_final(it) && it.what.is_some() && it.what != own.what);
        (has_rival && !is_final(own)).then_some(row.index)
    }

    /// Says that no process which knows the decision can tell it. Learning it needs no quorum.
    fn out_of_earshot(&self) -> Option<String> {
        let (now, waiting) = (self.now, self.analysis.trial.waiting());
        let can_tell = |p| waiting.iter().any(|q| link_works(now.engine(), p, q));
        let mut informed = now.running().iter().filter(|p| now.decision(*p).is_some());
        if !self.purpose.decides_once() || !self.analysis.lacks_quorum() || informed.any(can_tell) {
            return None;
        }

        let (who, s) = (self.names(waiting), agreeing(waiting.len(), "s", ""));
        Some(say!(
            self.language,
            "{who} hear{s} from no process that knows it.",
            "已知结果的进程都联系不上 {who}。"
        ))
    }

    pub(super) fn stalled(&self) -> Sentence {
        let (language, trial) = (self.language, &self.analysis.trial);
        let is_partly_served = self.is_partly_served();
        let is_leaderless = self.purpose == Purpose::Log
            && trial.request.status == RequestStatus::Due
            && trial.cursor.leader().is_none();

        let takeover = self.takeover().filter(|_| is_partly_served);
        let mistake = self.mistaken_for_crashed().filter(|_| takeover.is_some());
        let headline = match self.purpose {
            _ if is_partly_served => {
                self.disrupted().or(takeover).unwrap_or_else(|| self.achievement(false))
            }
            Purpose::Decision => Clause::new(say!(language, "no decision yet", "还没有做出决定")),
            Purpose::Log if is_leaderless => {
                Clause::new(say!(language, "no leader yet", "还没有选出领导者"))
            }
            Purpose::Log => Clause::new(say!(language, "no commit yet", "还没能提交")),
            Purpose::Properties => Clause::new(say!(language, "not yet", "目标尚未达到")),
            _ => Clause::new(say!(language, "no answer yet", "还没有得到应答")),
        };

        let cure = self.analysis.setting.and_then(|flag| flag.stall_reason);
        let cure = cure.map(|reason| reason.say(language).to_owned());
        let is_explained =
            mistake.is_some() || cure.is_some() || self.analysis.disruption.is_some();
        let slowness = match is_partly_served {
            _ if mistake.is_some() || self.analysis.disruption.is_some() => None,
            true => self.not_awaited(),
            false => self.slowness(),
        };
        let cuts = self.cut_off_among_waiting().or_else(|| self.cut_links());
        let cut_off = self.join(&[cuts, self.needed_byzantine()]);
        let proof = self.impossibility().or_else(|| self.split_votes());
        let has_hint = slowness.is_some() || !cut_off.is_empty() || proof.is_some();
        let lacks_reason = !has_hint && self.broken_assumption().is_none();
        let flaw = self.known_flaw().filter(|_| lacks_reason);
        let is_open = lacks_reason && flaw.is_none();
        // A proof, or the headline of a forecast, already says that the wait goes on.
        let is_told =
            is_explained || self.impossibility().is_some() || self.scope == Scope::Forecast;
        let wait = (!is_told).then(|| self.wait(is_partly_served, is_leaderless, is_open));

        let cause = self.disruption().or_else(|| self.grown_timeouts());
        let latest = self.latest_move().filter(|_| is_partly_served);
        let reason = [
            latest,
            mistake,
            Some(cut_off),
            slowness,
            cause,
            cure,
            wait,
            flaw,
            proof,
            self.overwriting(),
        ];
        self.explained(headline, &reason)
    }

    /// Returns the protocol's known flaw, if the run has the faulty server that it needs.
    fn known_flaw(&self) -> Option<String> {
        let now = self.now;
        let has_faulty_server = !now.goal.quorum?.servers.without(now.running()).is_empty();
        let flaw = now.protocol().guarantees(&now.scenario).iter().find_map(|it| it.flaw)?;
        has_faulty_server.then(|| flaw.say(self.language).to_owned())
    }

    /// True if a run in which processes keep waiting has a decision or an answer.
    pub(super) fn is_partly_served(&self) -> bool {
        if self.purpose.decides_once() {
            self.now.decided_value().is_some()
        } else {
            self.analysis.trial.answer.is_some()
        }
    }

    /// Returns the proof that a process can never decide, if the goal's monitor has one.
    fn impossibility(&self) -> Option<String> {
        let engine = self.now.engine();
        let mut goals = self.now.goal_monitors().filter(|_| self.purpose.decides_once());
        let goal = goals.find(|goal| goal.status(engine) == VerdictStatus::Impossible)?;
        Some(goal.verdict(engine, self.language).why)
    }

    /// Says that elections fail although messages get through, because every server stands in them.
    fn split_votes(&self) -> Option<String> {
        let end = &self.analysis.trial.cursor;
        let Quorum { servers, size } = end.goal.quorum?;
        let is_candidate = |p| {
            let standing = end.standing(p);
            matches!(standing.epoch, Some(Epoch::Term(_))) && standing.has_role(RoleKind::Candidate)
        };

        let running = servers.intersection(end.running());
        let has_quorum =
            connected_groups(end).iter().any(|it| it.intersection(running).len() >= size);
        let is_timely = end.engine().is_timed() && network_repairs(end.engine()).is_empty();
        (has_quorum && is_timely && running.iter().all(is_candidate)).then(|| {
            say!(
                self.language,
                "The votes split: every running server becomes a candidate, and votes for itself.",
                "选票被瓜分了：运行中的服务器都成了候选人，各自投给自己。"
            )
        })
    }

    /// Names the slow processes of a run that serves nobody, and says if no quorum avoids them.
    fn slowness(&self) -> Option<String> {
        let (language, slow) = (self.language, self.now.slow());
        let (who, is) = (self.names(slow), agreeing(slow.len(), "is", "are"));
        if slow.is_empty() {
            return None;
        }

        let groups = connected_groups(self.now);
        let is_needed = self.now.goal.quorum.is_some_and(|Quorum { servers, size }| {
            groups.iter().all(|group| group.intersection(servers).without(slow).len() < size)
        });
        let quorum = self.quorum_word();
        Some(match is_needed {
            true => say!(
                language,
                "There is no {quorum} without {who}, which {is} slow.",
                "少了 {who} 就凑不齐{quorum}，而 {who} 很慢。"
            ),
            false => say!(language, "{who} {is} slow.", "{who} 很慢。"),
        })
    }

    /// Names the waiting processes that reach no quorum, while others do.
    fn cut_off_among_waiting(&self) -> Option<String> {
        let Quorum { servers, size } = self.now.goal.quorum?;
        let groups = connected_groups(self.now).into_iter();
        let connected = groups.filter(|group| group.intersection(servers).len() >= size);
        let connected = connected.reduce(ProcessSet::union)?;

        let cut_off = self.analysis.trial.waiting().without(connected);
        (!cut_off.is_empty()).then(|| self.cut_off(cut_off))
    }

    /// Names the cut links between running processes, which may matter even if they isolate none.
    fn cut_links(&self) -> Option<String> {
        let (language, running) = (self.language, self.now.running());
        let all = self.now.engine().network().cuts.iter();
        let cuts: Vec<_> =
            all.filter(|(from, to)| running.contains(*from) && running.contains(*to)).collect();

        Some(match cuts[..] {
            [] => return None,
            [(from, to)] => say!(
                language,
                "The link from {from} to {to} is cut.",
                "从 {from} 到 {to} 的链路中断了。"
            ),
            _ => {
                let count = capitalize(&self.number(cuts.len() as u32));
                say!(language, "{count} links are cut.", "有 {count} 条链路中断了。")
            }
        })
    }

    /// Names the Byzantine servers, if the correct ones that can reach each other are no quorum.
    fn needed_byzantine(&self) -> Option<String> {
        let (now, Quorum { servers, size }) = (self.now, self.now.goal.quorum?);
        let byzantine = now.processes(|state| state.behaviour().is_some()).intersection(servers);
        let groups = connected_groups(now).into_iter().map(|group| group.intersection(servers));
        let largest = groups.max_by_key(ProcessSet::len)?;

        let is_needed = largest.len() >= size && largest.without(byzantine).len() < size;
        // A broken assumption already counts the faulty servers.
        if !is_needed || self.broken_assumption().is_some() {
            return None;
        }

        let (who, is) = (self.names(byzantine), agreeing(byzantine.len(), "is", "are"));
        let absent = servers.without(largest).without(byzantine);
        let (whom, quorum) = (self.names(absent), self.quorum_word());
        (!absent.is_empty()).then(|| {
            say!(
                self.language,
                "{who} {is} Byzantine and {whom} cannot be reached, which leaves too few correct replicas for a {quorum}.",
                "{who} 是拜占庭节点，{whom} 又联系不上，剩下的正确副本凑不齐{quorum}。"
            )
        })
    }

    fn cut_off(&self, group: ProcessSet) -> String {
        let (who, is) = (self.names(group), agreeing(group.len(), "is", "are"));
        let quorum = self.quorum_word();
        say!(
            self.language,
            "{who} {is} cut off from the {quorum}.",
            "{who} 能联系到的进程凑不齐{quorum}。"
        )
    }

    /// Says who still waits at the end of the look-ahead. `is_open` is true if nothing hints at why.
    fn wait(&self, is_partly_served: bool, is_leaderless: bool, is_open: bool) -> String {
        let (language, trial) = (self.language, &self.analysis.trial);
        let (waiting, horizon) = (trial.waiting(), self.horizon());
        let (who, is) = (self.names(waiting), agreeing(waiting.len(), "is", "are"));
        let (count, goals) = self.at(&trial.cursor).goals_with(VerdictStatus::Pending);
        let latency = self.now.engine().network().extra_latency.0;

        let wait = match self.purpose {
            Purpose::Properties if count > 0 => {
                let does = agreeing(count, "does", "do");
                return self.foreseen(say!(
                    language,
                    "{goals} still {does} not hold after {horizon}",
                    "{horizon}之后{goals}仍不成立"
                ));
            }
            Purpose::Decision if !is_partly_served && latency > 0 => {
                let late = duration(latency, language);
                return self.foreseen(say!(
                    language,
                    "they still have none after {horizon}, with messages {late} late",
                    "消息都晚到 {late}，{horizon}之后仍没有结果"
                ));
            }
            Purpose::Decision if waiting.len() == self.now.scenario.processes => {
                return self.foreseen(say!(
                    language,
                    "they still have none after {horizon}",
                    "{horizon}之后仍没有结果"
                ));
            }
            Purpose::Log if is_leaderless => {
                say!(language, "no server leads after {horizon}", "{horizon}之后仍没有领导者")
            }
            _ if waiting.is_empty() || self.purpose == Purpose::Log && !is_partly_served => {
                say!(language, "there is still no result after {horizon}", "{horizon}之后仍在等待")
            }
            _ => say!(
                language,
                "{who} {is} still waiting after {horizon}",
                "{horizon}之后 {who} 仍在等待"
            ),
        };
        let doubt =
            is_open.then(|| say!(language, "The run may only be slow.", "也可能只是运行得慢。"));
        self.join(&[Some(self.foreseen(wait)), doubt])
    }

    /// Says why the waiting processes cannot be served, if there is a reason.
    pub(in crate::outcome) fn obstacle(&self) -> Option<String> {
        let (language, now, waiting) = (self.language, self.now, self.analysis.trial.waiting());
        let (who, quorum) = (self.names(waiting), self.quorum_word());
        let waits = agreeing(waiting.len(), "waits", "wait");
        Some(match self.analysis.obstacle.as_ref()? {
            Obstacle::NoProcess => {
                say!(language, "No correct process is running.", "已经没有正确的进程在运行。")
            }
            Obstacle::NoClient => self.no_client(),
            Obstacle::TooFew(up) => self.too_few(now.goal.quorum?, *up),
            Obstacle::Fragmented => {
                let size = self.number(now.goal.quorum?.size);
                say!(
                    language,
                    "A {quorum} is {size}, and no {size} can reach each other.",
                    "{quorum}需要 {size} 个进程，而能互相通信的不足 {size} 个。"
                )
            }
            Obstacle::CutOff => self.cut_off(waiting),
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
            Obstacle::LostLookup => self.failed_lookup()?,
        })
    }

    /// Says that nobody makes a request. If the clients are down, it names them, because the servers
    /// that still run seem to contradict that.
    fn no_client(&self) -> String {
        let clients = self.now.processes(|state| state.process.is_client());
        let down = self.now.processes(|state| state.status.is_down());
        if clients.is_empty() || !clients.without(down).is_empty() {
            return say!(
                self.language,
                "No process is left that could make a request.",
                "已经没有能发出请求的进程。"
            );
        }

        let who = self.names(clients);
        let (client, is) =
            (agreeing(clients.len(), "client", "clients"), agreeing(clients.len(), "is", "are"));
        say!(
            self.language,
            "The {client} {who} {is} down, and no other process makes requests.",
            "客户端 {who} 已崩溃，而其他进程不会发出请求。"
        )
    }

    fn too_few(&self, quorum: Quorum, up: u32) -> String {
        let usual = match self.purpose {
            Purpose::Log => phrase!("A commit", "提交"),
            Purpose::Requests => phrase!("An operation", "读写"),
            _ => phrase!("A decision", "做出决定"),
        };
        let task = self.text.task().unwrap_or(usual).say(self.language);
        self.text.shortage(task, quorum, up, self.language)
    }

    fn silence(&self, waiting: ProcessSet) -> String {
        let (language, engine) = (self.language, self.now.engine());
        let (who, waits) = (self.names(waiting), agreeing(waiting.len(), "waits", "wait"));
        let (count, goals) = self.goals_with(VerdictStatus::Pending);
        let mut messages = engine.configuration().buffer.iter();
        let has_held_message = messages.any(|(key, _)| engine.delivery_state(key).held);

        if self.purpose == Purpose::Properties && count > 0 {
            let (goals, does) = (capitalize(&goals), agreeing(count, "does", "do"));
            say!(
                language,
                "{goals} {does} not hold, and nothing more happens.",
                "{goals}不成立，而且不会再有事件发生。"
            )
        } else if has_held_message {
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
