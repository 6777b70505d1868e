//! Monitors for the clock skew and its bound, and for monotonic clocks.

use super::process::{LEAST, Node, shows};
use bivalent_engine::check::{Invariant, Monitor, Status, Verdict};
use bivalent_engine::sim::{
    GlobalState, LocalState, ProcessId, ProcessSet, Status as Life, Time, digest_of,
};
use bivalent_wire::CurveView;
use bivalent_wire::words::{Language, Phrase, list};
use bivalent_wire::{phrase, say};
use std::collections::BTreeMap;

const MILLION: u64 = 1_000_000;

/// The maximum number of points in the skew curve.
const POINTS: usize = 400;

/// The rounding error in microseconds that each hop may add to the skew, since readings are whole
/// microseconds.
const ROUNDING: u64 = 4;

/// The parameters of the skew bound. Times are in microseconds, drifts in parts per million.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Network {
    /// d: the diameter of the network, in links.
    pub diameter: u64,
    /// κ: the maximum drift.
    pub drift: u64,
    /// τ: the maximum time between two messages on a link.
    pub period: u64,
    /// ν: the maximum message delay.
    pub longest: u64,
}

impl Network {
    /// ξ: the unpredictable part of a message's delay.
    fn uncertainty(self) -> u64 {
        self.longest.saturating_sub(LEAST.0)
    }

    /// The time until every process has heard from every other, directly or indirectly.
    fn round(self) -> u64 {
        self.diameter * (self.period + self.longest)
    }

    /// The paper's d(2κτ + ξ).
    pub fn approximate_bound(self) -> u64 {
        let Self { diameter, drift, period, .. } = self;
        diameter * (2 * drift * period / MILLION + self.uncertainty())
    }

    /// The exact bound, which includes message delays: inequality (10) of the paper's appendix.
    pub fn bound(self) -> u64 {
        let least = LEAST.0 * MILLION / (MILLION - self.drift) + 1;
        let drifted = (2 * self.drift * (self.round() + least)).div_ceil(MILLION);
        self.diameter * self.uncertainty() + drifted + ROUNDING * (self.diameter + 1)
    }
}

/// Checks that the clocks never differ by more than the bound: the paper's condition PC2.
///
/// The bound applies after the convergence time, which restarts with every intervention. It does
/// not apply while a process is down, messages are lost or held, or a clock drifts more than
/// allowed.
#[derive(Clone, Debug, Default)]
pub struct Together {
    /// True if a bug is seeded, so that the theorem does not apply.
    has_bug: bool,
    network: Network,
    /// The number of interventions when the bound's parameters were last computed.
    acts: Option<u32>,
    /// The time since which the theorem's assumptions have held.
    since: Time,
    is_promised: bool,
    /// The clock corrections after the previous step.
    corrections: Vec<i64>,
    /// The skew after the latest step.
    apart: u64,
    /// The maximum skew while the bound applied.
    worst: u64,
    broken: Option<(u32, u64)>,
    curve: Curve,
}

/// The maximum skew in each time bucket.
#[derive(Clone, Debug)]
struct Curve {
    piece: u64,
    points: Vec<(u64, u64)>,
}

impl Default for Curve {
    fn default() -> Self {
        Self { piece: 1000, points: Vec::new() }
    }
}

impl Curve {
    fn add(&mut self, time: u64, value: u64) {
        let piece = self.piece;
        match self.points.last_mut().filter(|(last, _)| last / piece == time / piece) {
            Some((_, most)) => *most = value.max(*most),
            None => self.points.push((time, value)),
        }
        if self.points.len() > POINTS {
            self.piece *= 2;
            std::mem::take(&mut self.points).into_iter().for_each(|(at, it)| self.add(at, it));
        }
    }
}

impl Together {
    pub fn new(has_bug: bool) -> Self {
        Self { has_bug, ..Self::default() }
    }

    /// Returns the difference between the highest and the lowest clock of the running processes,
    /// given these corrections.
    fn spread(&self, all: &dyn GlobalState<Node>, corrections: &[i64]) -> u64 {
        let is_up = |p: &ProcessId| !all.slot(*p).status.is_down();
        let reading = |p: ProcessId| {
            let correction = corrections.get(p.0 as usize).copied().unwrap_or_default();
            shows(all.clock(p).reading(all.now()), correction)
        };
        let readings = || all.ids().filter(is_up).map(reading);
        let (first, last) = (readings().max().unwrap_or(0), readings().min().unwrap_or(0));
        first.abs_diff(last)
    }

    fn links(all: &dyn GlobalState<Node>) -> impl Iterator<Item = (ProcessId, ProcessId)> {
        all.ids().flat_map(|p| {
            let next = ProcessId(p.0 + 1);
            let exists = next.0 < all.processes();
            [(p, next), (next, p)].into_iter().filter(move |_| exists)
        })
    }

    fn measure(&self, all: &dyn GlobalState<Node>) -> Network {
        let network = all.network();
        let longest = |(p, q): (ProcessId, ProcessId)| {
            network.longest(p, q, all.place(p).distance(all.place(q))).0
        };
        let rules = all.slot(ProcessId(0)).process.rules;
        Network {
            diameter: u64::from(all.processes()) - 1,
            drift: rules.drift.into(),
            period: rules.period.0,
            longest: Self::links(all).map(longest).max().unwrap_or(0),
        }
    }

    /// True if the theorem's assumptions hold.
    fn is_calm(&self, all: &dyn GlobalState<Node>) -> bool {
        let network = all.network();
        let is_whole = |(p, q)| !network.is_cut(p, q) && network.quality(p, q).loss == 0;
        let is_right = |p: ProcessId| {
            let drift = u64::from(all.clock(p).drift.unsigned_abs());
            all.slot(p).status == Life::Up && drift <= self.network.drift
        };
        let is_late = |key| {
            let flight = all.flight(key);
            flight.held || flight.due.since(flight.sent).0 > self.network.longest
        };
        all.is_timed()
            && all.ids().all(is_right)
            && Self::links(all).all(is_whole)
            && !(all.is_arranged() && all.messages().any(|(key, _)| is_late(key)))
    }
}

impl Monitor<Node> for Together {
    fn name(&self) -> &'static str {
        "together"
    }

    fn title(&self) -> Phrase {
        phrase!("clocks stay together", "时钟之差有界")
    }

    fn settled(&mut self, all: &dyn GlobalState<Node>) {
        let now = all.now();
        let corrections: Vec<i64> = all.ids().map(|p| all.slot(p).process.correction).collect();
        let is_new = self.acts != Some(all.acts());
        if is_new {
            self.network = self.measure(all);
            self.acts = Some(all.acts());
        }
        if is_new || !self.is_calm(all) {
            self.since = now;
        }
        self.is_promised = now.since(self.since).0 > self.network.round();
        // Between two steps, the skew is largest at the start or the end of the interval.
        let before = if is_new { 0 } else { self.spread(all, &self.corrections) };
        let after = self.spread(all, &corrections);
        self.corrections = corrections;
        self.apart = after;
        let most = before.max(after);
        self.curve.add(now.0, most);
        if self.is_promised {
            self.worst = most.max(self.worst);
            if most > self.network.bound() && self.broken.is_none() {
                self.broken = Some((all.steps(), most));
            }
        }
    }

    fn status(&self, all: &dyn GlobalState<Node>) -> Status {
        match (self.broken, self.is_promised) {
            (Some(_), _) => Status::Violated,
            (None, true) => Status::Holds,
            (None, false) if all.left().len() < all.processes() => Status::Impossible,
            (None, false) => Status::Pending,
        }
    }

    fn verdict(&self, all: &dyn GlobalState<Node>, language: Language) -> Verdict {
        let (status, bound) = (self.status(all), Time(self.network.bound()));
        if let Some((step, apart)) = self.broken {
            let apart = Time(apart);
            let why = say!(
                language,
                "At step {step} two clocks differed by {apart} ms. At most {bound} ms is promised.",
                "第 {step} 步时，两个时钟相差 {apart} 毫秒，而保证的是不超过 {bound} 毫秒。",
            );
            return Verdict { status, why, witness: vec![step] };
        }
        let (apart, worst) = (Time(self.apart), Time(self.worst));
        let why = if self.is_promised {
            say!(
                language,
                "The clocks differ by {apart} ms, and since the promise holds by {worst} ms at most. The bound is {bound} ms.",
                "各时钟现在最多相差 {apart} 毫秒，保证生效以来最多相差 {worst} 毫秒；上界为 {bound} 毫秒。",
            )
        } else if status == Status::Impossible {
            let gone =
                list(language, ProcessSet::first(all.processes()).without(all.left()).iter());
            say!(
                language,
                "The clocks differ by {apart} ms. The bound needs every process, and {gone} crashed for good.",
                "各时钟现在最多相差 {apart} 毫秒。这个上界要求所有进程都在运行，而 {gone} 已永久停止。",
            )
        } else if self.is_calm(all) && self.has_bug {
            let from = self.since + Time(self.network.round());
            say!(
                language,
                "The clocks differ by {apart} ms. The paper's bound of {bound} ms is checked from {from} ms on. With the injected bug it may be exceeded.",
                "各时钟现在最多相差 {apart} 毫秒。从 {from} 毫秒起检查论文给出的上界 {bound} 毫秒。由于引入了缺陷，可能会超过这个上界。",
            )
        } else if self.is_calm(all) {
            let from = self.since + Time(self.network.round());
            say!(
                language,
                "The clocks differ by {apart} ms. At most {bound} ms is promised once everybody has heard of everybody: from {from} ms on.",
                "各时钟现在最多相差 {apart} 毫秒。等时间从每个进程传遍所有进程后（{from} 毫秒起），才保证不超过 {bound} 毫秒。",
            )
        } else {
            say!(
                language,
                "The clocks differ by {apart} ms. Nothing is promised while somebody is down, messages are lost or late, or a clock drifts too much.",
                "各时钟现在最多相差 {apart} 毫秒。只要有进程停下、消息丢失或迟到、时钟走得太偏，就没有任何保证。",
            )
        };
        Verdict { status, why, witness: Vec::new() }
    }

    fn curve(&self, language: Language) -> Option<CurveView> {
        let Network { diameter: d, drift, period, .. } = self.network;
        let (drift, period) = (Time(drift), Time(period));
        let (xi, bound) = (Time(self.network.uncertainty()), self.network.bound());
        let total = Time(self.network.approximate_bound());
        let promised = say!(
            language,
            "d(2κτ + ξ) = {total} ms, and a little for the time that messages take. Here d = {d}, κ = {drift} ‰, τ = {period} ms and ξ = {xi} ms.",
            "d(2κτ + ξ) = {total} 毫秒，再加上消息途中的一点时间。这里 d = {d}，κ = {drift}‰，τ = {period} 毫秒，ξ = {xi} 毫秒。",
        );
        Some(CurveView {
            title: phrase!("The largest difference between two clocks", "任意两个时钟的最大差距")
                .say(language)
                .to_owned(),
            points: self.curve.points.clone(),
            bound,
            since: self.since.0 + self.network.round(),
            promised,
        })
    }

    fn memory(&self) -> u128 {
        digest_of(&self.broken.is_some())
    }

    fn boxed(&self) -> Box<dyn Monitor<Node>> {
        Box::new(self.clone())
    }
}

/// Checks that no clock is ever set back, which would give later events earlier times.
#[derive(Clone, Debug, Default)]
pub struct Forward {
    corrections: BTreeMap<ProcessId, i64>,
}

/// A violation: process `who` set its clock back by `by` microseconds at `step`.
#[derive(Clone, Copy, Debug)]
pub struct Back {
    who: ProcessId,
    step: u32,
    by: u64,
}

impl Invariant<Node> for Forward {
    const NAME: &'static str = "forward";
    const TITLE: Phrase = phrase!("no clock is set back", "时钟从不回拨");
    type Breach = Back;

    fn look(&mut self, step: u32, who: ProcessId, it: LocalState<'_, Node>) -> Option<Back> {
        let now = it.process.correction;
        let before = self.corrections.insert(who, now).unwrap_or(now);
        (now < before).then(|| Back { who, step, by: now.abs_diff(before) })
    }

    fn told(breach: &Back, language: Language) -> (String, Vec<u32>) {
        let Back { who, step, by } = *breach;
        let by = Time(by);
        let why = say!(
            language,
            "{who} set its clock back by {by} ms at step {step}. What it does next seems to happen before.",
            "{who} 在第 {step} 步把时钟回拨了 {by} 毫秒，接下来做的事看起来会像发生在更早的时候。",
        );
        (why, vec![step])
    }

    fn memory(&self) -> u128 {
        digest_of(&self.corrections)
    }
}
