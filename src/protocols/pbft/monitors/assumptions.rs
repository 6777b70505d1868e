//! Monitors the assumptions of Byzantine replication: n, f, the number of faulty replicas, and
//! synchrony.

use super::{Output, PbftProcess, ReplicationEvent};
use crate::pbft::config::Config;
use crate::pbft::process::run_config;
use crate::pbft::termination::pending_request;
use bivalent_engine::check::{Monitor, PropertyVerdict, VerdictStatus};
use bivalent_engine::sim::{
    GlobalState, ProcessId, ProcessSet, ProcessStatus, Schedule, Time, digest_of,
};
use bivalent_wire::property::ASSUMPTIONS;
use bivalent_wire::words::{Clause, Language, Phrase, agreeing, list, spell_count};
use bivalent_wire::{phrase, say};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The maximum number of replicas that are named. More are only counted.
const MAX_NAMED: u32 = 7;

/// The number of message delays that must fit into the timeout after which a replica suspects the
/// primary.
const DELAYS_PER_TIMEOUT: u64 = 3;

/// The monitor of the assumptions on which the protocol's guarantees depend.
///
/// It checks no events. If more replicas are Byzantine than tolerated, it reports that the
/// guarantees are void, before anything is violated. For liveness, it looks for links that are cut
/// or lossy, and for messages that are held or slower than the timeouts.
#[derive(Clone, Debug, Default)]
pub struct AssumptionMonitor {
    /// True if a deliberate bug is enabled, so that the guarantees of the correct algorithm do not
    /// apply.
    has_bug: bool,
    byzantine: ProcessSet,
    /// Replicas that recovered without their stable storage. They may contradict themselves like Byzantine ones.
    lost_storage: ProcessSet,
    steps: Vec<u32>,
    /// The inputs for which `faulty` was computed: the number of user actions, and the replicas
    /// whose network links were examined.
    cache_key: Option<(u32, ProcessSet)>,
    faulty: FaultyReplicas,
}

type Links = BTreeSet<(ProcessId, ProcessId)>;

/// Faulty replicas by kind of fault.
#[derive(Clone, Debug, Default)]
struct FaultyReplicas {
    /// Replicas that may send false statements: Byzantine ones, and those that lost their storage.
    untrusted: ProcessSet,
    /// Replicas that crashed permanently.
    stopped: ProcessSet,
    /// Replicas that are down or paused, and may recover.
    unavailable: ProcessSet,
    /// Replicas without timely communication with the others.
    isolated: ProcessSet,
    /// The network links, including those of clients, on which messages are lost, blocked or too
    /// slow.
    late: Arc<Links>,
}

impl FaultyReplicas {
    fn all(&self) -> ProcessSet {
        self.failed().union(self.isolated)
    }

    /// Returns the replicas that are faulty themselves, whatever their links do.
    fn failed(&self) -> ProcessSet {
        self.permanent().union(self.unavailable)
    }

    /// Returns the permanently faulty replicas.
    fn permanent(&self) -> ProcessSet {
        self.untrusted.union(self.stopped)
    }
}

/// A violated assumption.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum AssumptionViolation {
    /// n is at most 3f.
    TooFewReplicas,
    /// Too many replicas may send false statements.
    TooManyUntrusted,
    /// Too many replicas crashed permanently.
    TooManyStopped,
    /// Clients wait for more replies than the correct replicas are sure to send.
    TooManyRepliesNeeded,
    /// The schedule is asynchronous.
    Asynchronous,
    /// The number of replicas that currently do not take part exceeds the tolerance by this much.
    Unavailable(u32),
    /// Enough replicas take part, but their messages are slower than the first timeout.
    Slow,
    /// This client cannot reach enough replicas in time.
    ClientIsolated(ProcessId),
    /// This client has a pending request and is down.
    ClientDown(ProcessId),
}

impl AssumptionMonitor {
    pub fn new(has_bug: bool) -> Self {
        Self { has_bug, ..Self::default() }
    }

    fn record_fault_step(&mut self, step: u32, p: ProcessId) {
        if !self.byzantine.union(self.lost_storage).contains(p) {
            self.steps.push(step);
        }
    }

    /// Updates the faulty replicas. The links are examined only after a change.
    fn update_faulty(&mut self, engine: &dyn GlobalState<PbftProcess>) {
        let config = run_config(engine);
        let replicas = ProcessSet::from_count(config.replicas);
        let untrusted = self.byzantine.union(self.lost_storage).intersection(replicas);
        let others = replicas.without(untrusted);
        let stopped = others.without(engine.surviving());
        // A pending crash counts as a crash.
        let is_away = |p: &ProcessId| !engine.stays_up(*p);
        let unavailable: ProcessSet = others.without(stopped).iter().filter(is_away).collect();
        let sound = others.without(stopped).without(unavailable);
        let now = Some((engine.intervention_count(), sound));
        if self.cache_key != now || engine.has_rescheduled() {
            let timeout = Time::millis(config.timeout.into());
            let late = engine.untimely_links(Time(timeout.0 / DELAYS_PER_TIMEOUT));
            self.faulty.isolated = vertex_cover(sound, &late);
            self.faulty.late = Arc::new(late);
            self.cache_key = now;
        }
        let FaultyReplicas { isolated, late, .. } = std::mem::take(&mut self.faulty);
        self.faulty = FaultyReplicas { untrusted, stopped, unavailable, isolated, late };
    }

    /// True if enough replicas would take part with longer timeouts.
    fn is_only_slow(&self, engine: &dyn GlobalState<PbftProcess>) -> bool {
        let config @ &Config { replicas, faults, .. } = run_config(engine);
        let failed = self.faulty.failed();
        let sound = ProcessSet::from_count(replicas).without(failed);
        let unreachable = vertex_cover(sound, &engine.untimely_links(Time::NEVER));

        // Clients that need more than f + 1 replies may have to hear from every replica.
        let tolerated = if config.reply_quorum() > faults + 1 { 0 } else { faults };
        failed.union(unreachable).len() <= tolerated
    }

    /// The most severe violated assumption.
    fn worst_violation(
        &self,
        engine: &dyn GlobalState<PbftProcess>,
    ) -> Option<AssumptionViolation> {
        let faulty = &self.faulty;
        let config @ &Config { replicas, faults, .. } = run_config(engine);
        if replicas <= 3 * faults {
            return Some(AssumptionViolation::TooFewReplicas);
        }
        if faulty.untrusted.len() > faults {
            return Some(AssumptionViolation::TooManyUntrusted);
        }
        if faulty.permanent().len() > faults {
            return Some(AssumptionViolation::TooManyStopped);
        }
        // f + 1 correct replicas are sure to execute a request soon.
        let is_greedy = config.reply_quorum() > faults + 1;
        if is_greedy && !faulty.permanent().is_empty() {
            return Some(AssumptionViolation::TooManyRepliesNeeded);
        }
        let is_asynchronous = match engine.schedule() {
            Schedule::Timed => false,
            Schedule::PartiallySynchronous { gst } => engine.now() < gst,
            Schedule::Asynchronous => true,
        };
        if is_asynchronous {
            return Some(AssumptionViolation::Asynchronous);
        }
        let borne = if is_greedy { 0 } else { faults };
        if let Some(more @ 1..) = faulty.all().len().checked_sub(borne) {
            return Some(AssumptionViolation::Unavailable(more));
        }
        let sound = ProcessSet::from_count(replicas).without(faulty.all());
        let reaches = |client: ProcessId, p: ProcessId| {
            !faulty.late.contains(&(client, p)) && !faulty.late.contains(&(p, client))
        };
        let clients = (replicas..engine.processes()).map(ProcessId);
        let mut clients = clients.filter(|client| !self.byzantine.contains(*client));
        clients.find_map(|client| {
            let state = engine.state_of(client);
            let reached = || sound.iter().filter(|p| reaches(client, *p)).count() as u32;
            match state.status {
                ProcessStatus::Up if engine.planned_crash(client).is_none() => {
                    (reached() <= faults).then_some(AssumptionViolation::ClientIsolated(client))
                }
                ProcessStatus::Stopped => None,
                _ => pending_request(state).map(|_| AssumptionViolation::ClientDown(client)),
            }
        })
    }
}

/// Returns a small set of replicas that covers all `late` links among the `sound` replicas, so that
/// the rest communicate in time.
fn vertex_cover(sound: ProcessSet, late: &Links) -> ProcessSet {
    let among = late.iter().filter(|(a, b)| sound.contains(*a) && sound.contains(*b));
    let mut links: Vec<(ProcessId, ProcessId)> = among.copied().collect();
    let mut apart = ProcessSet::default();
    while !links.is_empty() {
        let mut ends: BTreeMap<ProcessId, u32> = BTreeMap::new();
        links.iter().flat_map(|(a, b)| [a, b]).for_each(|p| *ends.entry(*p).or_default() += 1);
        let worst = ends.into_iter().max_by_key(|(p, count)| (*count, Reverse(*p)));
        let Some((worst, _)) = worst else { break };
        apart.insert(worst);
        links.retain(|(a, b)| *a != worst && *b != worst);
    }
    apart
}

impl Monitor<PbftProcess> for AssumptionMonitor {
    fn property(&self) -> (&'static str, Phrase) {
        (ASSUMPTIONS, phrase!("assumptions", "前提"))
    }

    fn on_output(&mut self, step: u32, p: ProcessId, output: &Output) {
        if output.event() == Some(ReplicationEvent::LostStorage) {
            self.record_fault_step(step, p);
            self.lost_storage.insert(p);
        }
    }

    fn on_byzantine(&mut self, step: u32, p: ProcessId) {
        self.record_fault_step(step, p);
        self.byzantine.insert(p);
    }

    fn on_step_end(&mut self, engine: &dyn GlobalState<PbftProcess>) {
        self.update_faulty(engine);
    }

    fn status(&self, engine: &dyn GlobalState<PbftProcess>) -> VerdictStatus {
        match self.worst_violation(engine) {
            None => VerdictStatus::Holds,
            Some(
                AssumptionViolation::TooFewReplicas
                | AssumptionViolation::TooManyUntrusted
                | AssumptionViolation::TooManyStopped
                | AssumptionViolation::TooManyRepliesNeeded,
            ) => VerdictStatus::Impossible,
            Some(_) => VerdictStatus::Pending,
        }
    }

    fn verdict(
        &self,
        engine: &dyn GlobalState<PbftProcess>,
        language: Language,
    ) -> PropertyVerdict {
        let Config { replicas: n, faults: f, .. } = *run_config(engine);
        let faulty = &self.faulty;
        let named = |set: ProcessSet| match set.is_empty() {
            true => String::new(),
            false => {
                let who = list(language, set.iter());
                say!(language, " ({who})", "（{who}）")
            }
        };
        let byzantine = self.byzantine.intersection(ProcessSet::from_count(n));
        let count = byzantine.len();
        let who = named(byzantine);
        let mut figures = say!(
            language,
            "n = {n}, f = {f}, Byzantine so far {count}{who}",
            "n = {n}，f = {f}，至今拜占庭节点 {count} 个{who}",
        );
        for (set, title) in [
            (faulty.untrusted.without(byzantine), phrase!("with disk loss", "丢失磁盘数据")),
            (faulty.stopped, phrase!("crashed permanently", "永久崩溃")),
            (faulty.unavailable, phrase!("down or paused", "崩溃或暂停")),
            (faulty.isolated, phrase!("not reachable in time", "无法按时联系")),
        ] {
            if !set.is_empty() {
                let count = set.len();
                let who = named(set);
                let title = title.say(language);
                figures += &say!(language, ", {title} {count}{who}", "，{title} {count} 个{who}");
            }
        }
        let consequence = match self.worst_violation(engine) {
            None => timeliness(engine, faulty, language),
            Some(AssumptionViolation::Unavailable(_)) if self.is_only_slow(engine) => {
                consequence(AssumptionViolation::Slow, f, self.has_bug, language)
            }
            Some(violation) => consequence(violation, f, self.has_bug, language),
        };
        let why = say!(language, "{figures}{consequence}.", "{figures}{consequence}。");
        let correct = ProcessSet::from_count(n).without(faulty.untrusted);
        let about = describe_scope(correct, faulty.untrusted, language);
        let status = self.status(engine);
        PropertyVerdict { status, why: why + &about, witness: self.steps.clone() }
    }

    fn broken_assumption(
        &self,
        engine: &dyn GlobalState<PbftProcess>,
        language: Language,
    ) -> Option<Clause> {
        let Config { replicas, faults, .. } = *run_config(engine);
        let [n, f] = [replicas, faults].map(|count| spell_count(count, language));
        if replicas <= 3 * faults {
            let needed = spell_count(3 * faults + 1, language);
            return Some(Clause::new(say!(
                language,
                "PBFT needs {needed} replicas to tolerate {f}, and has {n}",
                "PBFT 要容忍 {f} 个故障副本，需要 {needed} 个副本，而这里只有 {n} 个"
            )));
        }

        let faulty = &self.faulty;
        let lying = faulty.untrusted.iter().filter(|p| engine.state_of(*p).behaviour.is_some());
        let lying = lying.count() as u32;
        // A slow or partitioned replica is correct, and counts against no limit.
        let (count, kind) = if lying > faults {
            (lying, phrase!("Byzantine", "是拜占庭节点"))
        } else {
            (faulty.failed().len(), phrase!("faulty", "出了故障"))
        };
        let (is, kind) = (agreeing(count, "is", "are"), kind.say(language));
        (count > faults).then(|| {
            let count = spell_count(count, language);
            Clause::new(say!(
                language,
                "{count} of {n} replicas {is} {kind}, and PBFT tolerates {f}",
                "{n} 个副本中有 {count} 个{kind}，而 PBFT 只能容忍 {f} 个"
            ))
        })
    }

    fn fingerprint(&self) -> u128 {
        digest_of(&(self.byzantine, self.lost_storage))
    }
}

/// Describes which links are timely, while no assumption is violated.
fn timeliness(
    engine: &dyn GlobalState<PbftProcess>,
    faulty: &FaultyReplicas,
    language: Language,
) -> String {
    let is_up = |p: &ProcessId| engine.state_of(*p).status == ProcessStatus::Up;
    if !faulty.late.iter().any(|(from, to)| is_up(from) && is_up(to)) {
        say!(language, "; messages arrive in time", "；消息按时到达")
    } else if faulty.all().is_empty() {
        say!(language, "; messages arrive in time between the replicas", "；副本之间的消息按时到达")
    } else {
        say!(
            language,
            "; messages arrive in time between the other replicas",
            "；其余副本之间的消息按时到达",
        )
    }
}

/// Describes which guarantees still hold.
fn consequence(
    violation: AssumptionViolation,
    f: u32,
    has_bug: bool,
    language: Language,
) -> String {
    let needed = 3 * f + 1;
    let safety = match has_bug {
        true => say!(
            language,
            "with the injected bug safety is not guaranteed",
            "由于注入了缺陷，不保证安全性"
        ),
        false => say!(language, "safety is guaranteed", "保证安全性"),
    };
    match violation {
        AssumptionViolation::TooFewReplicas => say!(
            language,
            ". Safety is not guaranteed: f = {f} takes at least {needed} replicas",
            "。不保证安全性：f = {f} 至少需要 {needed} 个副本",
        ),
        AssumptionViolation::TooManyUntrusted => say!(
            language,
            ". Safety is not guaranteed: more replicas may be faulty than are tolerated",
            "。不保证安全性：可能出错的副本多于能容忍的数目",
        ),
        AssumptionViolation::TooManyStopped if has_bug => say!(
            language,
            "; {safety}, and neither is liveness: too few replicas are left",
            "；{safety}，也不保证活性：剩下的副本太少",
        ),
        AssumptionViolation::TooManyRepliesNeeded if has_bug => say!(
            language,
            "; {safety}, and neither is liveness: with fast reads, one faulty replica can keep a client waiting forever",
            "；{safety}，也不保证活性：启用快速读取时，一个故障副本就能让客户端永远等待",
        ),
        AssumptionViolation::TooManyStopped => say!(
            language,
            ". Safety is still guaranteed, liveness is not: too few replicas are left",
            "。仍保证安全性，但不再保证活性：剩下的副本太少",
        ),
        AssumptionViolation::TooManyRepliesNeeded => say!(
            language,
            ". Safety is guaranteed, liveness is not: with fast reads, one faulty replica can keep a client waiting forever",
            "。保证安全性，但不保证活性：启用快速读取时，一个故障副本就能让客户端永远等待",
        ),
        AssumptionViolation::Asynchronous => say!(
            language,
            "; asynchronous: {safety}, liveness is not until messages arrive in time",
            "；异步：{safety}；在消息按时到达之前不保证活性",
        ),
        AssumptionViolation::Unavailable(1) => say!(
            language,
            "; {safety}, liveness is not until one more replica takes part",
            "；{safety}；还需 1 个副本参与才能保证活性",
        ),
        AssumptionViolation::Unavailable(more) => say!(
            language,
            "; {safety}, liveness is not until {more} more replicas take part",
            "；{safety}；还需 {more} 个副本参与才能保证活性",
        ),
        AssumptionViolation::Slow => say!(
            language,
            "; {safety}, liveness is not until the timeouts outgrow the delays. A slow replica is not faulty",
            "；{safety}；在超时时间增长到超过延迟之前不保证活性。副本慢并不算故障",
        ),
        AssumptionViolation::ClientDown(client) => say!(
            language,
            "; {safety}, liveness is not until {client} is running again",
            "；{safety}；在 {client} 恢复之前不保证活性",
        ),
        AssumptionViolation::ClientIsolated(client) => say!(
            language,
            "; {safety}, liveness is not while {client} reaches too few replicas in time",
            "；{safety}；只要 {client} 无法按时联系到足够多的副本，就不保证活性",
        ),
    }
}

/// Names the correct replicas, to which the other properties apply, if some are faulty.
fn describe_scope(correct: ProcessSet, untrue: ProcessSet, language: Language) -> String {
    if untrue.is_empty() || correct.is_empty() {
        return String::new();
    }
    let who = match correct.len() {
        count if count > MAX_NAMED => say!(language, "the {count} others", "其余 {count} 个"),
        _ => list(language, correct.iter()),
    };
    say!(
        language,
        " The other properties apply to the correct replicas: {who}.",
        "其他性质只针对正确的副本：{who}。",
    )
}
