//! The moments of PBFT, from which the chapters of a recovery are chosen.

use super::claims::claims_at;
use super::client::Client;
use super::digest::Digest;
use super::messages::{Message, NewView, Output, Timer, View, Vote};
use super::monitors::SequenceNumber;
use super::picture::{name_of, slot, view_change};
use super::process::PbftProcess;
use super::replica::signers;
use super::state::ReplicaState;
use super::text::request_name;
use super::transition::ReplicaTransition;
use bivalent_engine::run::{Moment, MomentKind, Step, Transition, Trigger};
use bivalent_engine::sim::{ProcessId, ProcessSet};
use bivalent_wire::say;
use bivalent_wire::words::{Language, agreeing, capitalize, list, spell_count};
use std::collections::BTreeMap;

const ORDERING: &[&str] = &["pre-prepare", "prepare"];
const NORMAL_CASE: &[&str] = &["request", "pre-prepare", "prepare", "commit", "reply"];

const EQUIVOCATES: MomentKind =
    MomentKind::new(1, "order", &["request"], &["pre-prepare"]).breaking_rule();
const TAKES_OVER: MomentKind = MomentKind::new(2, "new-view", &["view-change"], &["new-view"]);
const ASKS_FOR_VIEW: MomentKind =
    MomentKind::new(3, "suspect", &["request", "view-change"], &["view-change"]);
const CANNOT_PREPARE: MomentKind = MomentKind::new(4, "commit", ORDERING, &["prepare"]);
const RESENDS: MomentKind = MomentKind::new(5, "request", NORMAL_CASE, &["request"]);
const RESTARTS: MomentKind = MomentKind::new(6, "", NORMAL_CASE, &["status"]);
const IS_PREPARED: MomentKind = MomentKind::new(7, "commit", ORDERING, &["prepare"]).routine();

/// The most processes that a sentence names.
const MAX_NAMED: u32 = 3;

/// Returns the moments of a step.
pub fn of_step(transition: &Transition<'_, PbftProcess>) -> Vec<Moment> {
    let Transition { step, before, all, language, .. } = *transition;
    match before {
        // What a Byzantine process does for itself says nothing about the protocol.
        _ if all.state_of(step.process).is_byzantine => {
            equivocation(step, language).into_iter().collect()
        }
        PbftProcess::Replica(_) => {
            ReplicaTransition::new(transition).map_or_default(|it| it.moments())
        }
        PbftProcess::Client(before) => resending(step, before, language).into_iter().collect(),
    }
}

/// Names a few replicas, or counts more.
fn some_replicas(replicas: ProcessSet, language: Language) -> String {
    if replicas.len() <= MAX_NAMED {
        return list(language, replicas.iter());
    }
    let count = spell_count(replicas.len(), language);
    say!(language, "{count} backups", "{count} 个备份节点")
}

/// Tells of the lowest sequence number that a step gives to two requests.
fn equivocation(step: &Step<'_, PbftProcess>, language: Language) -> Option<Moment> {
    let mut told: BTreeMap<(View, SequenceNumber), Vec<(ProcessId, Digest)>> = BTreeMap::new();
    for (to, message) in &step.sent {
        if let Message::PrePrepare(vote, _) = message {
            told.entry((vote.view, vote.sequence)).or_default().push((*to, vote.digest));
        }
    }

    told.into_iter().find_map(|((view, sequence), told)| {
        let first = told[0].1;
        let (_, second) = *told.iter().find(|(_, digest)| *digest != first)?;
        let receivers = |of: Digest| -> ProcessSet {
            told.iter().filter(|(_, digest)| *digest == of).map(|(to, _)| *to).collect()
        };

        // An accomplice gets both versions, and belongs to neither side.
        let (some, others) = (receivers(first), receivers(second));
        let (some, others) = (some.without(others), others.without(some));
        if some.is_empty() || others.is_empty() {
            return None;
        }

        let (some, others) = (some_replicas(some, language), some_replicas(others, language));
        let (first, second) = (request_name(first), request_name(second));
        let predicate = say!(
            language,
            "gives number {sequence} to two requests",
            "把序号 {sequence} 分给了两个请求"
        );
        let reason = say!(
            language,
            "It sends {first} to {some}, but {second} to {others}. No backup can see that alone.",
            "它发给 {some} 的是 {first}，发给 {others} 的却是 {second}。单个备份节点看不出这一点。"
        );
        let moment = Moment::new(&EQUIVOCATES, predicate, reason);
        Some(moment.in_attempt(slot(view, sequence, language)))
    })
}

/// Tells of the first time that a client sends its request to all replicas.
fn resending(step: &Step<'_, PbftProcess>, before: &Client, language: Language) -> Option<Moment> {
    let is_first = before.state.pending.as_ref()?.retries == 0;
    let Message::Request(request) = step.messages().next()? else { return None };
    if !is_first || !matches!(step.trigger, Trigger::Timer(Timer::Retry)) {
        return None;
    }

    let (client, name) = (step.process, request_name(Digest::of_request(request)));
    let subject = match before.config.clients {
        1 => say!(language, "the client", "客户端"),
        _ => say!(language, "client {client}", "客户端 {client}"),
    };
    let predicate = say!(language, "sends {name} to all replicas", "把 {name} 发给所有副本");
    let reason = say!(
        language,
        "It has no answer in time, and the primary may be at fault.",
        "它没有按时得到结果，问题可能出在主节点。"
    );
    let moment = Moment::new(&RESENDS, predicate, reason);
    Some(moment.with_subject(subject).in_attempt(name_of(request, language)))
}

/// The moments of a correct replica.
impl ReplicaTransition<'_> {
    fn moments(&self) -> Vec<Moment> {
        let mut moments = Vec::new();
        if matches!(self.step.trigger, Trigger::Restart) {
            moments.push(self.restart());
        }

        moments.extend(self.step.outputs.iter().rev().find_map(|output| match output {
            Output::StartedViewChange(view) => Some(self.suspicion(*view)),
            _ => None,
        }));
        // A replica also repeats its NEW-VIEW for one that is behind.
        moments.extend(self.step.messages().find_map(|message| match message {
            Message::NewView(new_view) if self.enters_view() => Some(self.takeover(new_view)),
            _ => None,
        }));

        if let Some((_, Message::Vote(vote) | Message::PrePrepare(vote, _))) = self.step.received()
            && self.first_contested_number(vote.view) == Some(vote.sequence)
        {
            moments.extend(self.preparation(vote).or_else(|| self.dead_end(vote)));
        }
        moments
    }

    fn restart(&self) -> Moment {
        let (language, state) = (self.language, self.after);
        let view = state.view;
        let reason = match state.last_executed {
            0 => say!(
                language,
                "Its disk holds view {view}, and no executed request.",
                "磁盘上的记录是：视图 {view}，还没有执行过请求。"
            ),
            last => say!(
                language,
                "Its disk holds view {view}, and its state after number {last}.",
                "磁盘上的记录是：视图 {view}，已执行到序号 {last}。"
            ),
        };
        Moment::new(&RESTARTS, say!(language, "restarts", "重启"), reason)
    }

    fn suspicion(&self, view: View) -> Moment {
        let (language, state) = (self.language, self.before);
        let timed = state.waiting.iter().find(|(id, _)| Some(*id) == state.timed_request);
        let unnamed = say!(language, "A request has waited too long.", "某个请求超时未执行。");
        let cause = match (&self.step.trigger, timed) {
            (Trigger::Timer(_), _) if !state.active => {
                let last = state.view;
                say!(language, "View {last} has not begun in time.", "视图 {last} 没能按时开始。")
            }
            (Trigger::Timer(_), Some((_, digest))) => {
                let name = request_name(*digest);
                say!(language, "{name} has waited too long.", "请求 {name} 超时仍未执行。")
            }
            (Trigger::Timer(_), None) => unnamed.clone(),
            _ => say!(language, "Enough others want a new view.", "已有足够多的副本要求切换视图。"),
        };

        let [one, several] = ["asks", "ask"]
            .map(|asks| say!(language, "{asks} for view {view}", "要求切换到视图 {view}"));
        let reason = say!(
            language,
            "{cause} It stops voting in earlier views, and reports what it has prepared.",
            "{cause}它不再在旧视图中投票，并报告自己已准备的请求。"
        );
        // The replicas of one chapter may be waiting for different requests.
        let is_waiting = matches!(self.step.trigger, Trigger::Timer(_)) && state.active;
        let cause = if is_waiting { unnamed } else { cause };
        let plural_reason = say!(
            language,
            "{cause} Each stops voting in earlier views, and reports what it has prepared.",
            "{cause}它们不再在旧视图中投票，并各自报告已准备的请求。"
        );
        Moment::new(&ASKS_FOR_VIEW, one, reason)
            .in_attempt(view_change(view, language))
            .with_plural(view, several, plural_reason)
    }

    fn takeover(&self, NewView { view, view_changes, pre_prepares }: &NewView) -> Moment {
        let language = self.language;
        let kept: Vec<_> = pre_prepares.iter().filter(|vote| vote.digest != Digest::NULL).collect();
        let principle = say!(
            language,
            "What may be committed must keep its number.",
            "可能已提交的请求必须保留原来的序号。"
        );

        let (predicate, reason) = match kept[..] {
            [] => (
                say!(language, "takes over in view {view}", "成为视图 {view} 的主节点"),
                say!(
                    language,
                    "It has View-changes from a quorum. They name no request that it must propose again.",
                    "它收到的视图切换消息已达到法定人数，其中没有必须重新提议的请求。"
                ),
            ),
            [vote] => {
                let (name, sequence) = (request_name(vote.digest), vote.sequence);
                let reports = view_changes.iter().filter(|change| {
                    claims_at(&change.prepared, sequence).any(|claim| claim.digest == vote.digest)
                });
                let count = reports.count() as u32;
                let report = agreeing(count, "View-change reports", "View-changes report");
                let count = spell_count(count, language);
                (
                    say!(
                        language,
                        "takes over, and keeps {name} as number {sequence}",
                        "接任主节点，{name} 的序号仍为 {sequence}"
                    ),
                    capitalize(&say!(
                        language,
                        "{count} {report} {name} as prepared. {principle}",
                        "{count} 条视图切换消息表明 {name} 已准备。{principle}"
                    )),
                )
            }
            _ => {
                let count = spell_count(kept.len() as u32, language);
                (
                    say!(
                        language,
                        "takes over, and keeps {count} requests in order",
                        "接任主节点，按原序号保留 {count} 个请求"
                    ),
                    say!(
                        language,
                        "The View-changes report them as prepared. {principle}",
                        "视图切换消息报告它们已准备。{principle}"
                    ),
                )
            }
        };
        Moment::new(&TAKES_OVER, predicate, reason).in_attempt(view_change(*view, language))
    }

    /// Returns the lowest sequence number of a view for which correct replicas have accepted, or are
    /// about to receive, different Pre-prepares.
    fn first_contested_number(&self, view: View) -> Option<SequenceNumber> {
        let all = self.all;
        if !all.state_of(self.config.primary(view)).is_byzantine {
            return None;
        }

        let correct = all.ids().map(|p| all.state_of(p)).filter(|state| !state.is_byzantine);
        let logs = correct.filter_map(|state| state.process.as_replica()).map(|it| &it.state.log);
        let accepted = logs.flat_map(|log| log.values()).filter_map(|entry| entry.pre_prepare);
        let in_flight = all.messages().filter_map(|(_, envelope)| match envelope.message {
            Message::PrePrepare(vote, _) => Some(*vote),
            _ => None,
        });

        let mut digests = BTreeMap::new();
        let of_view = accepted.chain(in_flight).filter(|vote| vote.view == view);
        let contested = of_view
            .filter(|vote| *digests.entry(vote.sequence).or_insert(vote.digest) != vote.digest);
        contested.map(|vote| vote.sequence).min()
    }

    fn preparation(&self, &Vote { view, sequence, .. }: &Vote) -> Option<Moment> {
        let digest = self.step.outputs.iter().find_map(|output| match **output {
            Output::Prepared(_, prepared, digest) if prepared == sequence => Some(digest),
            _ => None,
        })?;

        let (language, config) = (self.language, self.config);
        let (name, primary) = (request_name(digest), config.primary(view));
        let [quorum, n] = [config.quorum, config.replicas].map(|it| spell_count(it, language));
        let [one, several] = ["is", "are"].map(|is| {
            say!(language, "{is} prepared for {name}", "为 {name} 凑够了票数，进入已准备状态")
        });
        let reason = say!(
            language,
            "The backups compare what they were told. With {primary}, {quorum} of {n} agree on {name}.",
            "备份节点互相核对收到的请求。算上 {primary}，{n} 个副本中有 {quorum} 个认可 {name}。"
        );
        let moment = Moment::new(&IS_PREPARED, one, reason.clone());
        let moment = moment.in_attempt(slot(view, sequence, language));
        Some(moment.with_plural(digest.prefix_u64(), several, reason))
    }

    /// Tells of the step in which too many backups have named other requests than this replica's.
    fn dead_end(&self, &Vote { view, sequence, .. }: &Vote) -> Option<Moment> {
        let (language, config) = (self.language, self.config);
        let opposition = |state: &ReplicaState| {
            let entry = state.log.get(&sequence)?;
            let own = entry.pre_prepare.filter(|own| own.view == view)?.digest;
            let others: Vec<_> =
                entry.prepares.iter().filter(|it| it.digest != own).copied().collect();
            (others.len() as u32 > config.replicas - config.quorum).then_some((own, others))
        };
        let (own, others) = opposition(self.after).filter(|_| opposition(self.before).is_none())?;

        let backups = signers(&others);
        let (who, have) =
            (some_replicas(backups, language), agreeing(backups.len(), "has", "have"));
        let named = match others.iter().all(|vote| vote.digest == others[0].digest) {
            true => request_name(others[0].digest),
            false => say!(language, "others", "别的请求"),
        };
        let mut reason =
            capitalize(&say!(language, "{who} {have} named {named}.", "{who} 认可的是 {named}。"));
        if 2 * config.quorum > config.replicas + config.faults {
            reason += &say!(
                language,
                " Two quorums share a correct replica, so only one request can get a quorum.",
                "任意两个法定集合的交集里都有诚实的副本，所以至多一个请求能凑够票数。"
            );
        }

        let name = request_name(own);
        let predicate = say!(language, "cannot prepare {name}", "无法为 {name} 凑够票数");
        let moment = Moment::new(&CANNOT_PREPARE, predicate, reason);
        Some(moment.in_attempt(slot(view, sequence, language)))
    }
}
