//! Monitors the assumptions of Byzantine replication: n, f, the number of faulty replicas, and
//! synchrony.

use super::{Deed, Replication, Tolerance, tolerance};
use crate::check::{Monitor, Status, Verdict};
use crate::sim::{GlobalState, ProcessId, ProcessSet, Schedule, Status as Life, Time, digest_of};
use bivalent_wire::property::ASSUMPTIONS;
use bivalent_wire::words::{Language, Phrase, list};
use bivalent_wire::{phrase, say};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The maximum number of replicas that are named. More are only counted.
const FEW: u32 = 7;

/// The number of successive message delays that a replica waits before it suspects the primary.
const DELAYS: u64 = 3;

/// The monitor of the assumptions on which the protocol's guarantees depend.
///
/// It checks no events. If more replicas are Byzantine than tolerated, it reports that the
/// guarantees are void, before anything is violated. For liveness, it looks for links that are cut
/// or lossy, and for messages that are held or slower than the timeouts.
#[derive(Clone, Debug, Default)]
pub struct Assumptions {
    /// True if a seeded bug is enabled, so that the guarantees of the correct algorithm do not
    /// apply.
    has_bug: bool,
    traitors: ProcessSet,
    /// Replicas that recovered without their stable storage. They may contradict themselves like Byzantine ones.
    forgetful: ProcessSet,
    steps: Vec<u32>,
    /// The cache key of `faulty`: the number of interventions, and the replicas whose links were
    /// examined.
    seen: Option<(u32, ProcessSet)>,
    faulty: Faulty,
}

type Links = BTreeSet<(ProcessId, ProcessId)>;

/// Faulty replicas by kind of fault.
#[derive(Clone, Debug, Default)]
struct Faulty {
    /// Replicas that may send false statements: Byzantine ones, and those that lost their storage.
    untrue: ProcessSet,
    /// Replicas that crashed permanently.
    stopped: ProcessSet,
    /// Replicas that are down or paused, and may recover.
    away: ProcessSet,
    /// Replicas without timely communication with the others.
    apart: ProcessSet,
    /// The links, those of clients included, that are not timely.
    late: Arc<Links>,
}

impl Faulty {
    fn all(&self) -> ProcessSet {
        self.untrue.or(self.stopped).or(self.away).or(self.apart)
    }

    /// Returns the permanently faulty replicas.
    fn lasting(&self) -> ProcessSet {
        self.untrue.or(self.stopped)
    }
}

/// A violated assumption.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Breach {
    /// n is at most 3f.
    Few,
    /// Too many replicas may send false statements.
    Untrue,
    /// Too many replicas crashed permanently.
    Stopped,
    /// Clients wait for more replies than the correct replicas are sure to send.
    Answers,
    /// The schedule is asynchronous.
    Asynchronous,
    /// The number of replicas that currently do not take part exceeds the tolerance by this much.
    Away(u32),
    /// This client cannot reach enough replicas in time.
    Client(ProcessId),
    /// This client has a pending request and is down.
    Gone(ProcessId),
}

impl Assumptions {
    pub fn new(has_bug: bool) -> Self {
        Self { has_bug, ..Self::default() }
    }

    fn strike(&mut self, step: u32, p: ProcessId) {
        if !self.traitors.or(self.forgetful).contains(p) {
            self.steps.push(step);
        }
    }

    /// Updates the faulty replicas. The links are examined only after a change.
    fn look<P: Replication>(&mut self, engine: &dyn GlobalState<P>) {
        let tolerance = tolerance(engine);
        let replicas = ProcessSet::first(tolerance.replicas);
        let untrue = self.traitors.or(self.forgetful).and(replicas);
        let others = replicas.without(untrue);
        let life = |p: &ProcessId| engine.slot(*p).status;
        let stopped: ProcessSet = others.iter().filter(|p| life(p) == Life::Stopped).collect();
        // A pending crash counts as a crash.
        let is_away = |p: &ProcessId| life(p) != Life::Up || engine.doom(*p).is_some();
        let away: ProcessSet = others.without(stopped).iter().filter(is_away).collect();
        let sound = others.without(stopped).without(away);
        let now = Some((engine.acts(), sound));
        if self.seen != now || engine.is_arranged() {
            let late = engine.untimely(Time(tolerance.patience.0 / DELAYS));
            self.faulty.apart = apart(sound, &late);
            self.faulty.late = Arc::new(late);
            self.seen = now;
        }
        let Faulty { apart, late, .. } = std::mem::take(&mut self.faulty);
        self.faulty = Faulty { untrue, stopped, away, apart, late };
    }

    /// The most severe violated assumption.
    fn breach<P: Replication>(&self, engine: &dyn GlobalState<P>) -> Option<Breach> {
        let faulty = &self.faulty;
        let tolerance = tolerance(engine);
        let Tolerance { replicas, faults, answers, .. } = tolerance;
        if replicas <= 3 * faults {
            return Some(Breach::Few);
        }
        if faulty.untrue.len() > faults {
            return Some(Breach::Untrue);
        }
        if faulty.lasting().len() > faults {
            return Some(Breach::Stopped);
        }
        // f + 1 correct replicas are sure to execute a request soon.
        let is_greedy = answers > faults + 1;
        if is_greedy && !faulty.lasting().is_empty() {
            return Some(Breach::Answers);
        }
        let is_asynchronous = match engine.schedule() {
            Schedule::Timed => false,
            Schedule::PartiallySynchronous { gst } => engine.now() < gst,
            Schedule::Asynchronous => true,
        };
        if is_asynchronous {
            return Some(Breach::Asynchronous);
        }
        let borne = if is_greedy { 0 } else { faults };
        if let Some(more @ 1..) = faulty.all().len().checked_sub(borne) {
            return Some(Breach::Away(more));
        }
        let sound = ProcessSet::first(replicas).without(faulty.all());
        let reaches = |client: ProcessId, p: ProcessId| {
            !faulty.late.contains(&(client, p)) && !faulty.late.contains(&(p, client))
        };
        let clients = (replicas..engine.processes()).map(ProcessId);
        let mut clients = clients.filter(|client| !self.traitors.contains(*client));
        clients.find_map(|client| {
            let slot = engine.slot(client);
            let reached = || sound.iter().filter(|p| reaches(client, *p)).count() as u32;
            match slot.status {
                Life::Up if engine.doom(client).is_none() => {
                    (reached() <= faults).then_some(Breach::Client(client))
                }
                Life::Stopped => None,
                _ => P::awaits(slot).map(|_| Breach::Gone(client)),
            }
        })
    }
}

/// A small vertex cover of the untimely links between these replicas: without it, all links are timely.
fn apart(sound: ProcessSet, late: &Links) -> ProcessSet {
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

impl<P: Replication> Monitor<P> for Assumptions {
    fn name(&self) -> &'static str {
        ASSUMPTIONS
    }

    fn title(&self) -> Phrase {
        phrase!("assumptions", "前提")
    }

    fn output(&mut self, step: u32, p: ProcessId, output: &P::Output) {
        if P::deed(output) == Some(Deed::Forgot) {
            self.strike(step, p);
            self.forgetful.insert(p);
        }
    }

    fn turned(&mut self, step: u32, p: ProcessId) {
        self.strike(step, p);
        self.traitors.insert(p);
    }

    fn settled(&mut self, engine: &dyn GlobalState<P>) {
        self.look(engine);
    }

    fn status(&self, engine: &dyn GlobalState<P>) -> Status {
        match self.breach(engine) {
            None => Status::Holds,
            Some(Breach::Few | Breach::Untrue | Breach::Stopped | Breach::Answers) => {
                Status::Impossible
            }
            Some(_) => Status::Pending,
        }
    }

    fn verdict(&self, engine: &dyn GlobalState<P>, language: Language) -> Verdict {
        let Tolerance { replicas: n, faults: f, .. } = tolerance(engine);
        let faulty = &self.faulty;
        let named = |set: ProcessSet| match set.is_empty() {
            true => String::new(),
            false => {
                let who = list(language, set.iter());
                say!(language, " ({who})", "（{who}）")
            }
        };
        let traitors = self.traitors.and(ProcessSet::first(n));
        let (count, who) = (traitors.len(), named(traitors));
        let mut figures = say!(
            language,
            "n = {n}, f = {f}, traitors so far {count}{who}",
            "n = {n}，f = {f}，至今叛徒 {count} 个{who}",
        );
        for (set, title) in [
            (faulty.untrue.without(traitors), phrase!("without their disks", "丢失磁盘数据")),
            (faulty.stopped, phrase!("crashed for good", "永久停止")),
            (faulty.away, phrase!("down or paused", "崩溃或暂停")),
            (faulty.apart, phrase!("not reached in time", "无法按时联系")),
        ] {
            if !set.is_empty() {
                let (count, who, title) = (set.len(), named(set), title.say(language));
                figures += &say!(language, ", {title} {count}{who}", "，{title} {count} 个{who}");
            }
        }
        let consequence = match self.breach(engine) {
            None => timeliness(engine, faulty, language),
            Some(breach) => consequence(breach, tolerance(engine), self.has_bug, language),
        };
        let why = say!(language, "{figures}{consequence}.", "{figures}{consequence}。");
        let about = about(ProcessSet::first(n).without(faulty.untrue), faulty.untrue, language);
        let status = Monitor::<P>::status(self, engine);
        Verdict { status, why: why + &about, witness: self.steps.clone() }
    }

    fn memory(&self) -> u128 {
        digest_of(&(self.traitors, self.forgetful))
    }

    fn boxed(&self) -> Box<dyn Monitor<P>> {
        Box::new(self.clone())
    }
}

/// Describes which links are timely, while no assumption is violated.
fn timeliness<P: Replication>(
    engine: &dyn GlobalState<P>,
    faulty: &Faulty,
    language: Language,
) -> String {
    let is_up = |p: &ProcessId| engine.slot(*p).status == Life::Up;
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
fn consequence(breach: Breach, tolerance: Tolerance, has_bug: bool, language: Language) -> String {
    let Tolerance { faults: f, .. } = tolerance;
    let needed = 3 * f + 1;
    let safety = match has_bug {
        true => say!(
            language,
            "with the injected bug safety is not promised",
            "由于引入了缺陷，不保证安全性"
        ),
        false => say!(language, "safety is promised", "保证安全性"),
    };
    match breach {
        Breach::Few => say!(
            language,
            ". The guarantee is off: tolerating {f} takes at least {needed} replicas",
            "。保证已失效：容忍 {f} 个叛徒至少需要 {needed} 个副本",
        ),
        Breach::Untrue => say!(
            language,
            ". The guarantee is off: more replicas may be wrong than are tolerated",
            "。保证已失效：可能出错的副本多于能容忍的数目",
        ),
        Breach::Stopped if has_bug => say!(
            language,
            "; {safety}, and neither is progress: too few replicas are left",
            "；{safety}，也不保证进展：剩下的副本太少",
        ),
        Breach::Answers if has_bug => say!(
            language,
            "; {safety}, and neither is progress: with fast reads, one faulty replica can keep a client waiting for ever",
            "；{safety}，也不保证进展：启用快速读取时，一个故障副本就能让客户端永远等待",
        ),
        Breach::Stopped => say!(
            language,
            ". Safety is still promised, progress is not: too few replicas are left",
            "。仍保证安全性，但不再保证进展：剩下的副本太少",
        ),
        Breach::Answers => say!(
            language,
            ". Safety is promised, progress is not: with fast reads, one faulty replica can keep a client waiting for ever",
            "。保证安全性，但不保证进展：启用快速读取时，一个故障副本就能让客户端永远等待",
        ),
        Breach::Asynchronous => say!(
            language,
            "; asynchronous: {safety}, progress is not until messages arrive in time",
            "；异步：{safety}；在消息按时到达之前不保证进展",
        ),
        Breach::Away(1) => say!(
            language,
            "; {safety}, progress is not until one more replica takes part",
            "；{safety}；在再有 1 个副本参与之前不保证进展",
        ),
        Breach::Away(more) => say!(
            language,
            "; {safety}, progress is not until {more} more replicas take part",
            "；{safety}；在再有 {more} 个副本参与之前不保证进展",
        ),
        Breach::Gone(client) => say!(
            language,
            "; {safety}, progress is not until {client} is back",
            "；{safety}；在 {client} 恢复之前不保证进展",
        ),
        Breach::Client(client) => say!(
            language,
            "; {safety}, progress is not while {client} reaches too few replicas in time",
            "；{safety}；在 {client} 无法按时联系足够多的副本期间不保证进展",
        ),
    }
}

/// Names the correct replicas, to which the other properties apply, if some are faulty.
fn about(correct: ProcessSet, untrue: ProcessSet, language: Language) -> String {
    if untrue.is_empty() || correct.is_empty() {
        return String::new();
    }
    let who = match correct.len() {
        count if count > FEW => say!(language, "the {count} others", "其余 {count} 个"),
        _ => list(language, correct.iter()),
    };
    say!(
        language,
        " The other properties are about the correct replicas: {who}.",
        "其他性质只针对正确的副本：{who}。",
    )
}
