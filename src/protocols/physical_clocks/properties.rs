//! Monitors for the clock skew and its bound, and for monotonic clocks.

use super::picture::ClockHistories;
use super::process::{MIN_DELAY, Node, corrected_time};
use bivalent_engine::check::{Invariant, Monitor, PropertyVerdict, VerdictStatus};
use bivalent_engine::sim::{GlobalState, LocalState, ProcessId, ProcessStatus, Time, digest_of};
use bivalent_wire::TimeSeriesView;
use bivalent_wire::words::{Clause, Language, Phrase, list};
use bivalent_wire::{phrase, say};
use std::collections::BTreeMap;

const MILLION: u64 = 1_000_000;

/// The maximum number of points in the plot of clock skew over time.
const MAX_POINTS: usize = 400;

/// The rounding error in microseconds that each hop may add to the skew, since readings are whole
/// microseconds.
const ROUNDING: u64 = 4;

/// The parameters of the skew bound. Times are in microseconds, drifts in parts per million.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct BoundParameters {
    /// The diameter of the network in hops (d in Lamport's paper).
    pub diameter: u64,
    /// The maximum clock drift, in parts per million (κ in Lamport's paper).
    pub drift: u64,
    /// The maximum time between two messages to a neighbour, in microseconds (τ in Lamport's
    /// paper).
    pub period: u64,
    /// The maximum message delay, in microseconds (ν in Lamport's paper).
    pub max_delay: u64,
}

impl BoundParameters {
    /// Returns the maximum minus the minimum message delay (ξ in Lamport's paper).
    fn uncertainty(self) -> u64 {
        self.max_delay.saturating_sub(MIN_DELAY.0)
    }

    /// The time until every process has heard from every other, directly or indirectly.
    fn convergence_time(self) -> u64 {
        self.diameter * (self.period + self.max_delay)
    }

    /// Returns the approximate bound on clock skew in microseconds: d(2κτ + ξ) in Lamport's paper.
    pub fn approximate_bound(self) -> u64 {
        let Self { diameter, drift, period, .. } = self;
        diameter * (2 * drift * period / MILLION + self.uncertainty())
    }

    /// Returns the exact bound on clock skew in microseconds, including drift during message delays
    /// (inequality (10) in Lamport's paper).
    pub fn exact_bound(self) -> u64 {
        let least = MIN_DELAY.0 * MILLION / (MILLION - self.drift) + 1;
        let drifted = (2 * self.drift * (self.convergence_time() + least)).div_ceil(MILLION);
        self.diameter * self.uncertainty() + drifted + ROUNDING * (self.diameter + 1)
    }
}

/// Checks that the clocks never differ by more than the bound in Lamport's paper (condition PC2).
///
/// The bound applies once every process has heard from every other. That wait restarts with every
/// injected fault or other user action. The bound does not apply while a process is down, messages
/// are lost or held, or a clock drifts more than allowed.
#[derive(Clone, Debug, Default)]
pub struct BoundedSkew {
    /// True if a bug is injected, so that the skew bound is not guaranteed.
    has_bug: bool,
    parameters: BoundParameters,
    /// The number of injected faults and other user actions when `parameters` was last computed.
    interventions: Option<u32>,
    /// The time since which the assumptions of the skew bound have held.
    since: Time,
    bound_applies: bool,
    /// The clock corrections after the previous step.
    corrections: Vec<i64>,
    /// The skew after the latest step.
    skew: u64,
    /// The maximum skew while the bound applied.
    max_skew: u64,
    violation: Option<(u32, u64)>,
    curve: SkewCurve,
    courses: ClockHistories,
}

/// The maximum skew in each time bucket.
#[derive(Clone, Debug)]
struct SkewCurve {
    bucket_width: u64,
    points: Vec<(u64, u64)>,
}

impl Default for SkewCurve {
    fn default() -> Self {
        Self { bucket_width: 1000, points: Vec::new() }
    }
}

impl SkewCurve {
    fn add(&mut self, time: u64, value: u64) {
        let piece = self.bucket_width;
        match self.points.last_mut().filter(|(last, _)| last / piece == time / piece) {
            Some((_, most)) => *most = value.max(*most),
            None => self.points.push((time, value)),
        }
        if self.points.len() > MAX_POINTS {
            self.bucket_width *= 2;
            std::mem::take(&mut self.points).into_iter().for_each(|(at, it)| self.add(at, it));
        }
    }
}

impl BoundedSkew {
    pub fn new(has_bug: bool) -> Self {
        Self { has_bug, ..Self::default() }
    }

    /// Returns the difference between the highest and the lowest clock of the running processes,
    /// given these corrections.
    fn skew_with(&self, all: &dyn GlobalState<Node>, corrections: &[i64]) -> u64 {
        let reading = |p: ProcessId| {
            let correction = corrections.get(p.0 as usize).copied().unwrap_or_default();
            corrected_time(all.clock(p).reading(all.now()), correction)
        };
        let readings = || all.running().map(reading);
        let first = readings().max().unwrap_or(0);
        let last = readings().min().unwrap_or(0);
        first.abs_diff(last)
    }

    /// Says how close the clocks are while the bound applies, and whether they have always been.
    fn describe_bounded_skew(&self, language: Language) -> Clause {
        let bound = self.parameters.exact_bound();
        let skews = || self.curve.points.iter().map(|(_, skew)| *skew);
        let peak = skews().max().unwrap_or(0);
        let has_diverged = skews().skip_while(|skew| *skew > bound).any(|skew| skew > bound);

        let [ever, worst] = [peak, self.max_skew].map(|skew| skew.div_ceil(1000));
        Clause::new(if peak <= bound {
            say!(language, "the clocks stay within {ever} ms", "各时钟相差不超过 {ever} 毫秒")
        } else if has_diverged {
            say!(
                language,
                "the clocks return to within {worst} ms",
                "各时钟的偏差回落到 {worst} 毫秒以内"
            )
        } else {
            say!(
                language,
                "the clocks converge to within {worst} ms",
                "各时钟的偏差收敛到 {worst} 毫秒以内"
            )
        })
    }

    fn links(all: &dyn GlobalState<Node>) -> impl Iterator<Item = (ProcessId, ProcessId)> {
        all.ids().flat_map(|p| {
            let next = ProcessId(p.0 + 1);
            let exists = next.0 < all.processes();
            [(p, next), (next, p)].into_iter().filter(move |_| exists)
        })
    }

    fn measure(&self, all: &dyn GlobalState<Node>) -> BoundParameters {
        let network = all.network();
        let longest = |(p, q): (ProcessId, ProcessId)| {
            network.max_latency(p, q, all.position(p).distance(all.position(q))).0
        };
        let rules = all.state_of(ProcessId(0)).process.config;
        BoundParameters {
            diameter: u64::from(all.processes()) - 1,
            drift: rules.drift.into(),
            period: rules.period.0,
            max_delay: Self::links(all).map(longest).max().unwrap_or(0),
        }
    }

    /// True if the assumptions of the skew bound hold: all processes are up, no message is lost or
    /// late, and no clock drifts too much.
    fn assumptions_hold(&self, all: &dyn GlobalState<Node>) -> bool {
        let network = all.network();
        let is_whole = |(p, q)| !network.is_cut(p, q) && network.quality(p, q).loss == 0;
        let is_right = |p: ProcessId| {
            let drift = u64::from(all.clock(p).drift.unsigned_abs());
            all.state_of(p).status == ProcessStatus::Up && drift <= self.parameters.drift
        };
        let is_late = |key| {
            let flight = all.delivery_state(key);
            flight.held || flight.due.since(flight.sent).0 > self.parameters.max_delay
        };
        all.is_timed()
            && all.ids().all(is_right)
            && Self::links(all).all(is_whole)
            && !(all.has_rescheduled() && all.messages().any(|(key, _)| is_late(key)))
    }
}

impl Monitor<Node> for BoundedSkew {
    fn property(&self) -> (&'static str, Phrase) {
        ("together", phrase!("bounded skew", "时钟偏差有界"))
    }

    fn on_step_end(&mut self, all: &dyn GlobalState<Node>) {
        let now = all.now();
        let corrections: Vec<i64> = all.ids().map(|p| all.state_of(p).process.correction).collect();
        let is_new = self.interventions != Some(all.intervention_count());
        if is_new {
            self.parameters = self.measure(all);
            self.interventions = Some(all.intervention_count());
        }
        if is_new || !self.assumptions_hold(all) {
            self.since = now;
        }
        self.bound_applies = now.since(self.since).0 > self.parameters.convergence_time();
        // Between two steps, the skew is largest at the start or the end of the interval.
        let before = if is_new { 0 } else { self.skew_with(all, &self.corrections) };
        let after = self.skew_with(all, &corrections);
        self.corrections = corrections;
        self.skew = after;
        let most = before.max(after);
        self.curve.add(now.0, most);
        self.courses.record(all);
        if self.bound_applies {
            self.max_skew = most.max(self.max_skew);
            if most > self.parameters.exact_bound() && self.violation.is_none() {
                self.violation = Some((all.step_count(), most));
            }
        }
    }

    fn status(&self, all: &dyn GlobalState<Node>) -> VerdictStatus {
        match (self.violation, self.bound_applies) {
            (Some(_), _) => VerdictStatus::Violated,
            (None, true) => VerdictStatus::Holds,
            (None, false) if all.surviving().len() < all.processes() => VerdictStatus::Impossible,
            (None, false) => VerdictStatus::Pending,
        }
    }

    fn verdict(&self, all: &dyn GlobalState<Node>, language: Language) -> PropertyVerdict {
        let status = self.status(all);
        let bound = Time(self.parameters.exact_bound());
        if let Some((step, apart)) = self.violation {
            let apart = Time(apart);
            let why = say!(
                language,
                "At step {step}, two clocks differed by {apart} ms. The bound is {bound} ms.",
                "第 {step} 步时，两个时钟相差 {apart} 毫秒，而上界是 {bound} 毫秒。",
            );
            return PropertyVerdict { status, why, witness: vec![step] };
        }
        let apart = Time(self.skew);
        let worst = Time(self.max_skew);
        let why = if self.bound_applies {
            say!(
                language,
                "The clock skew is {apart} ms, and has been at most {worst} ms since the bound took effect. The bound is {bound} ms.",
                "各时钟现在最多相差 {apart} 毫秒，保证生效以来最多相差 {worst} 毫秒；上界为 {bound} 毫秒。",
            )
        } else if status == VerdictStatus::Impossible {
            let gone = list(language, all.stopped().iter());
            say!(
                language,
                "The clock skew is {apart} ms. The bound needs every process, and {gone} crashed permanently.",
                "各时钟现在最多相差 {apart} 毫秒。这个上界要求所有进程都在运行，而 {gone} 已永久崩溃。",
            )
        } else if self.assumptions_hold(all) && self.has_bug {
            let from = self.since + Time(self.parameters.convergence_time());
            say!(
                language,
                "The clock skew is {apart} ms. The paper's bound of {bound} ms is checked from {from} ms on. With the injected bug it may be exceeded.",
                "各时钟现在最多相差 {apart} 毫秒。从 {from} 毫秒起检查论文给出的上界 {bound} 毫秒。由于注入了缺陷，可能会超过这个上界。",
            )
        } else if self.assumptions_hold(all) {
            let from = self.since + Time(self.parameters.convergence_time());
            say!(
                language,
                "The clock skew is {apart} ms. At most {bound} ms is guaranteed once each clock's time has reached every process: from {from} ms on.",
                "各时钟现在最多相差 {apart} 毫秒。等时间从每个进程传遍所有进程后（{from} 毫秒起），才保证不超过 {bound} 毫秒。",
            )
        } else {
            say!(
                language,
                "The clock skew is {apart} ms. No bound applies while a process is down, messages are lost or late, or a clock drifts too much.",
                "各时钟现在最多相差 {apart} 毫秒。只要有进程崩溃、消息丢失或迟到、时钟漂移过大，就没有任何保证。",
            )
        };
        PropertyVerdict { status, why, witness: Vec::new() }
    }

    fn summary(&self, all: &dyn GlobalState<Node>, language: Language) -> Option<(Clause, String)> {
        let (_, peak) = *self.curve.points.last()?;
        let [skew, bound] = [peak, self.parameters.exact_bound()].map(|it| it.div_ceil(1000));
        if self.bound_applies {
            return Some((
                self.describe_bounded_skew(language),
                say!(
                    language,
                    "The paper's bound is {bound} ms.",
                    "论文给出的上界是 {bound} 毫秒。"
                ),
            ));
        }

        let running = all.running().count();
        let is_cut = Self::links(all).any(|(p, q)| all.network().is_cut(p, q));
        let headline = match () {
            () if running < 2 => {
                say!(language, "no two clocks are left to compare", "已经没有两个时钟可以比较")
            }
            // Across a cut link nothing corrects the drift, however small the skew still is.
            () if is_cut || skew > bound => {
                say!(language, "the clocks drift {skew} ms apart", "各时钟的偏差达到了 {skew} 毫秒")
            }
            () => {
                // The peak may be from just before a clock was corrected.
                let now = self.skew.div_ceil(1000);
                say!(language, "the clocks are now {now} ms apart", "各时钟现在相差 {now} 毫秒")
            }
        };
        let reason = match self.assumptions_hold(all) {
            true => say!(
                language,
                "The bound of {bound} ms applies once each clock's time has reached every process.",
                "等每个时钟的时间都传遍所有进程，{bound} 毫秒的上界才生效。"
            ),
            false => say!(
                language,
                "No bound applies while a process is down or cut off, messages are late, or a clock drifts too much.",
                "只要有进程崩溃或被隔离、消息迟到、时钟漂移过大，就没有任何上界。"
            ),
        };
        Some((Clause::new(headline), reason))
    }

    fn time_series(&self, language: Language) -> Option<TimeSeriesView> {
        let BoundParameters { diameter: d, drift, period, .. } = self.parameters;
        let drift = Time(drift);
        let period = Time(period);
        let xi = Time(self.parameters.uncertainty());
        let bound = self.parameters.exact_bound();
        let total = Time(self.parameters.approximate_bound());
        let promised = say!(
            language,
            "d(2κτ + ξ) = {total} ms, plus a small term for message delay. Here d = {d}, κ = {drift} ‰, τ = {period} ms and ξ = {xi} ms.",
            "d(2κτ + ξ) = {total} 毫秒，再加上消息延迟带来的一小项。这里 d = {d}，κ = {drift}‰，τ = {period} 毫秒，ξ = {xi} 毫秒。",
        );
        Some(TimeSeriesView {
            title: phrase!("Maximum skew between two clocks", "任意两个时钟的最大偏差")
                .say(language)
                .to_owned(),
            points: self.curve.points.clone(),
            bound,
            since: self.since.0 + self.parameters.convergence_time(),
            promised,
            series: self.courses.series(),
        })
    }

    fn fingerprint(&self) -> u128 {
        digest_of(&self.violation.is_some())
    }
}

/// Checks that no clock is ever set back, which would give later events earlier times.
#[derive(Clone, Debug, Default)]
pub struct MonotonicClocks {
    corrections: BTreeMap<ProcessId, i64>,
}

/// A violation: process `who` set its clock back by `by` microseconds at `step`.
#[derive(Clone, Copy, Debug)]
pub struct ClockSetBack {
    who: ProcessId,
    step: u32,
    by: u64,
}

impl Invariant<Node> for MonotonicClocks {
    const NAME: &'static str = "forward";
    const TITLE: Phrase = phrase!("monotonic clocks", "时钟从不回拨");
    type Violation = ClockSetBack;

    fn check(
        &mut self,
        step: u32,
        who: ProcessId,
        it: LocalState<'_, Node>,
    ) -> Option<ClockSetBack> {
        let now = it.process.correction;
        let before = self.corrections.insert(who, now).unwrap_or(now);
        (now < before).then(|| ClockSetBack { who, step, by: now.abs_diff(before) })
    }

    fn describe(breach: &ClockSetBack, language: Language) -> (String, Vec<u32>) {
        let ClockSetBack { who, step, by } = *breach;
        let by = Time(by);
        let why = say!(
            language,
            "{who} set its clock back by {by} ms at step {step}. Its next events appear to happen earlier.",
            "{who} 在第 {step} 步把时钟回拨了 {by} 毫秒，接下来做的事看起来会像发生在更早的时候。",
        );
        (why, vec![step])
    }

    fn fingerprint(&self) -> u128 {
        digest_of(&self.corrections)
    }
}
