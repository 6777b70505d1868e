//! Monitors the bounds that Kulkarni, Demirbas, Madeppa, Avva and Leone (2014) prove for hybrid
//! logical clocks, on a run of any protocol.
//!
//! A timestamp is a reading l and a counter c. ε is the largest difference between physical clocks
//! so far, in ticks.
//!
//! | corollary | bound |
//! |---|---|
//! | 1 | l is at most ε ahead of the physical clock |
//! | 2 | c is at most the number of causally earlier events with the same l |
//! | 3 | c ≤ N(ε + 1) if a process has one event per tick, and k times that with k events |
//! | 4 | c ≤ ε/d + 1 if at least d ticks lie between a cause and its effect |

use super::{Monitor, PropertyVerdict, VerdictStatus};
use crate::sim::{GlobalState, MessageId, Process, ProcessId};
use bivalent_wire::HybridTimestamp;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Creates the two monitors of hybrid logical clocks: that a timestamp's lead over the physical
/// clock is bounded, and that its counter is.
pub fn hybrid_clock_monitors<P: Process>() -> [Box<dyn Monitor<P>>; 2] {
    [StampComponent::Reading, StampComponent::Counter].map(|part| -> Box<dyn Monitor<P>> {
        Box::new(BoundMonitor { part, clocks: HybridClocks::default(), worst: None })
    })
}

/// The clock data that an event passes on to its causal successors.
#[derive(Clone, Default)]
struct StampedCause {
    stamp: HybridTimestamp,
    /// For each process, the number of its events in the causal past with the same reading. Empty
    /// at the start.
    same_reading: Vec<u32>,
    /// The reading of the slowest physical clock at the event.
    slowest: u64,
}

/// The clock of one process.
#[derive(Clone, Default)]
struct Clock {
    last: Arc<StampedCause>,
    /// The physical clock tick of the process's last event, and the number of its events in that
    /// tick.
    tick: (u64, u64),
}

/// The hybrid clocks of a run, and what their bounds depend on.
#[derive(Clone, Default)]
struct HybridClocks {
    all: Vec<Clock>,
    /// The event that sent each message, by sender and send number. A duplicate uses the entry of
    /// its original.
    sendings: BTreeMap<(ProcessId, u32), Arc<StampedCause>>,
    /// The process at which the current step happens.
    process: Option<ProcessId>,
    arrived: Option<Arc<StampedCause>>,
    sent: Vec<MessageId>,
    /// The largest difference between physical clocks so far, in ticks (ε in Kulkarni et al. 2014).
    max_skew: u64,
    max_events_per_tick: u64,
    min_gap: Option<u64>,
}

/// A component of a timestamp, with its bound.
#[derive(Clone, Copy)]
struct Measured {
    step: u32,
    process: ProcessId,
    value: u64,
    bound: u64,
}

impl HybridClocks {
    /// Gives the event of a process its timestamp. `readings` are those of all physical clocks.
    fn stamp(&mut self, p: usize, readings: &[u64]) -> Arc<StampedCause> {
        let slowest = readings.iter().min().copied().unwrap_or_default();
        let clock = &mut self.all[p];
        let arrived = self.arrived.take();
        let causes = || std::iter::once(&clock.last).chain(&arrived);
        let stamp = causes().map(|cause| cause.stamp).max().unwrap_or_default().next(readings[p]);
        let mut same_reading = vec![0; readings.len()];
        for cause in causes().filter(|cause| cause.stamp.reading == stamp.reading) {
            for (own, other) in same_reading.iter_mut().zip(&cause.same_reading) {
                *own = (*own).max(*other);
            }
        }
        same_reading[p] += 1;
        let gaps = causes().map(|cause| slowest.saturating_sub(cause.slowest));
        self.min_gap = gaps.chain(self.min_gap).min();
        let before = if clock.tick.0 == readings[p] { clock.tick.1 } else { 0 };
        clock.tick = (readings[p], before + 1);
        self.max_events_per_tick = self.max_events_per_tick.max(before + 1);
        clock.last = Arc::new(StampedCause { stamp, same_reading, slowest });
        clock.last.clone()
    }

    /// Returns the tightest of the bounds of corollaries 2 to 4.
    fn counter_bound(&self, event: &StampedCause) -> u64 {
        // The start is an event with the reading 0.
        let before = event.same_reading.iter().sum::<u32>() - u32::from(event.stamp.reading > 0);
        let by_ticks =
            (self.max_events_per_tick * self.all.len() as u64).saturating_mul(self.max_skew + 1);
        let by_gaps = self.min_gap.and_then(|gap| self.max_skew.checked_div(gap));
        by_gaps.map_or(u64::MAX, |most| most + 1).min(by_ticks).min(before.into())
    }

    /// Ends a step, and measures one component of its timestamp if it has one.
    fn settle<P: Process>(
        &mut self,
        run: &dyn GlobalState<P>,
        part: StampComponent,
    ) -> Option<Measured> {
        let reading = |p| run.clock(p).reading(run.now()).0 / HybridTimestamp::TICK;
        let readings: Vec<u64> = run.ids().map(reading).collect();
        self.max_skew = self.max_skew.max(readings.iter().max()? - readings.iter().min()?);
        self.all.resize_with(readings.len(), Clock::default);
        let event = self.process.map_or_default(|p| self.stamp(p.0 as usize, &readings));
        for id in self.sent.drain(..) {
            self.sendings.entry((id.from, id.nth)).or_insert_with(|| event.clone());
        }
        if self.sendings.len() > 2 * run.key_bound() as usize {
            let keys = run.messages().map(|(_, one)| (one.id.from, one.id.nth));
            let mut kept = BTreeMap::new();
            kept.extend(keys.filter_map(|key| self.sendings.remove_entry(&key)));
            self.sendings = kept;
        }
        let process = self.process?;
        let (value, bound) = match part {
            StampComponent::Reading => {
                (event.stamp.reading - readings[process.0 as usize], self.max_skew)
            }
            StampComponent::Counter => (event.stamp.count.into(), self.counter_bound(&event)),
        };
        Some(Measured { step: run.step_count(), process, value, bound })
    }
}

#[derive(Clone, Copy)]
enum StampComponent {
    Reading,
    Counter,
}

/// The monitor that one component of every timestamp stays within its bound.
#[derive(Clone)]
struct BoundMonitor {
    part: StampComponent,
    clocks: HybridClocks,
    /// The first measurement above its bound, or else the highest one above 0.
    worst: Option<Measured>,
}

impl BoundMonitor {
    fn is_exceeded(&self) -> bool {
        self.worst.is_some_and(|worst| worst.value > worst.bound)
    }
}

impl<P: Process> Monitor<P> for BoundMonitor {
    fn property(&self) -> (&'static str, Phrase) {
        match self.part {
            StampComponent::Reading => ("hybrid-reading", phrase!("bounded lead", "超前有界")),
            StampComponent::Counter => ("hybrid-counter", phrase!("bounded counter", "计数有界")),
        }
    }

    fn on_step_start(&mut self, process: Option<ProcessId>) {
        self.clocks.process = process;
    }

    fn on_send(&mut self, _: u32, id: MessageId) {
        self.clocks.sent.push(id);
    }

    fn on_deliver(&mut self, _: u32, id: MessageId, _: ProcessId) {
        self.clocks.arrived = self.clocks.sendings.get(&(id.from, id.nth)).cloned();
    }

    fn on_step_end(&mut self, run: &dyn GlobalState<P>) {
        let highest = self.worst.map_or(0, |worst| worst.value);
        if let Some(now) = self.clocks.settle(run, self.part)
            && now.value > highest.min(now.bound)
            && !self.is_exceeded()
        {
            self.worst = Some(now);
        }
    }

    fn status(&self, _: &dyn GlobalState<P>) -> VerdictStatus {
        if self.is_exceeded() { VerdictStatus::Violated } else { VerdictStatus::Holds }
    }

    fn verdict(&self, run: &dyn GlobalState<P>, language: Language) -> PropertyVerdict {
        let mut why = match (self.part, self.worst) {
            (StampComponent::Reading, None) => say!(
                language,
                "No hybrid timestamp was ahead of the physical clock of its process.",
                "没有哪个混合时间戳超前于所在进程的物理时钟。"
            ),
            (StampComponent::Counter, None) => say!(
                language,
                "No hybrid timestamp has needed its counter.",
                "还没有哪个混合时间戳用到计数。"
            ),
            (StampComponent::Reading, Some(Measured { step, process, value, bound })) => say!(
                language,
                "At step {step} the hybrid clock of {process} was {value} ms ahead of its physical clock. The bound is the maximum clock skew until then: {bound} ms.",
                "第 {step} 步时，{process} 的混合时钟比它的物理时钟超前 {value} 毫秒。上界是此前的最大时钟偏差：{bound} 毫秒。"
            ),
            (StampComponent::Counter, Some(Measured { step, process, value, bound })) => say!(
                language,
                "At step {step} the hybrid clock of {process} counted to {value}. The paper's bounds allow {bound} here.",
                "第 {step} 步时，{process} 的混合时钟计数到 {value}。按论文的推论，这里的上界是 {bound}。"
            ),
        };
        if self.is_exceeded() {
            why += &say!(
                language,
                " The bound holds only as long as no clock is set back.",
                "只有不回拨时钟，才能保证这个上界。"
            );
        } else if self.worst.is_some() {
            why += &say!(
                language,
                " No timestamp has exceeded its bound.",
                "没有哪个时间戳超过上界。"
            );
        }
        let witness = self.worst.iter().map(|worst| worst.step).collect();
        PropertyVerdict { status: self.status(run), why, witness }
    }

    fn depends_on_algorithm(&self) -> bool {
        false
    }

    /// The model checker has no time and does not check this property.
    fn fingerprint(&self) -> u128 {
        0
    }
}
