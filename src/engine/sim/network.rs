//! The network: positions, latencies and losses.

use super::rng::KeyedRng;
use super::{CanvasPosition, LinkQuality, ProcessId, Time};
use std::collections::{BTreeMap, BTreeSet};

/// The denominator of probabilities.
pub const PARTS_PER_THOUSAND: u16 = 1000;

/// The maximum factor by which reordering multiplies a message's latency.
const MAX_REORDER_FACTOR: u64 = 4;

/// The reason why a message was lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum LossReason {
    /// The link is lossy.
    Link,
    /// The link is cut.
    Cut,
    /// The user or an adversary dropped the message.
    Dropped,
    /// The receiver was down when the message arrived.
    ReceiverDown,
    /// The sender crashed, and crashes are configured to drop its messages in transit.
    SenderCrashed,
    /// A forged message replaced the original.
    Forged,
}

/// The network's decision about a message when it is sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum SendOutcome {
    /// The message will arrive at this time.
    Arrives(Time),
    /// The message is duplicated and will arrive at both times.
    ArrivesTwice(Time, Time),
    /// The message will not arrive.
    Lost(LossReason),
}

/// The latencies, loss rates and cuts of all network links.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Network {
    /// The minimum latency of a link.
    pub base: Time,
    /// The latency per unit of distance.
    pub per_unit: Time,
    /// The maximum random latency.
    pub jitter: Time,
    /// True if links are FIFO.
    pub fifo: bool,
    /// The default rates of loss, duplication and reordering.
    pub quality: LinkQuality,
    /// The rates of loss, duplication and reordering of individual network links, by (from, to).
    pub links: BTreeMap<(ProcessId, ProcessId), LinkQuality>,
    /// The default extra latency, added to the latency that results from distance.
    pub extra_latency: Time,
    /// The extra latency of individual links, (from, to).
    pub link_extra_latency: BTreeMap<(ProcessId, ProcessId), Time>,
    /// The extra latency of all links of each slow process.
    pub lags: BTreeMap<ProcessId, Time>,
    /// The links that are cut, (from, to).
    pub cuts: BTreeSet<(ProcessId, ProcessId)>,
    /// On FIFO links, the arrival time of the last message.
    pub last_arrival: BTreeMap<(ProcessId, ProcessId), Time>,
}

impl Default for Network {
    /// A base latency of 2 ms, 50 microseconds per canvas unit, up to 5 ms of jitter, and no loss.
    fn default() -> Self {
        Self {
            base: Time::millis(2),
            per_unit: Time(50),
            jitter: Time::millis(5),
            fifo: false,
            quality: LinkQuality::default(),
            links: BTreeMap::new(),
            extra_latency: Time(0),
            link_extra_latency: BTreeMap::new(),
            lags: BTreeMap::new(),
            cuts: BTreeSet::new(),
            last_arrival: BTreeMap::new(),
        }
    }
}

impl Network {
    /// True if the link is cut.
    pub fn is_cut(&self, from: ProcessId, to: ProcessId) -> bool {
        !self.cuts.is_empty() && self.cuts.contains(&(from, to))
    }

    /// Returns the rates of loss, duplication and reordering on the network link from `from` to
    /// `to`.
    pub fn quality(&self, from: ProcessId, to: ProcessId) -> LinkQuality {
        if self.links.is_empty() {
            return self.quality;
        }
        self.links.get(&(from, to)).copied().unwrap_or(self.quality)
    }

    /// Returns the extra latency of a link.
    pub fn extra_latency(&self, from: ProcessId, to: ProcessId) -> Time {
        if self.link_extra_latency.is_empty() {
            return self.extra_latency;
        }
        self.link_extra_latency.get(&(from, to)).copied().unwrap_or(self.extra_latency)
    }

    /// Returns the extra latency of all links of a process.
    pub fn lag(&self, p: ProcessId) -> Time {
        self.lags.get(&p).copied().unwrap_or_default()
    }

    /// Returns the extra latency of a link and of the processes at its ends.
    fn added_latency(&self, from: ProcessId, to: ProcessId) -> Time {
        self.extra_latency(from, to) + self.lag(from) + self.lag(to)
    }

    /// The latency of a message over `distance`, with random jitter.
    fn latency(&self, distance: u64, rng: &mut KeyedRng) -> Time {
        let travel = self.per_unit.0.saturating_mul(distance);
        self.base + Time(travel) + Time(rng.between(0, self.jitter.0))
    }

    /// The maximum latency of a message that is not lost.
    pub fn max_latency(&self, from: ProcessId, to: ProcessId, distance: u64) -> Time {
        self.max_latency_with(self.quality(from, to), distance) + self.added_latency(from, to)
    }

    pub(super) fn max_latency_with(&self, quality: LinkQuality, distance: u64) -> Time {
        let travel = self.base + Time(self.per_unit.0.saturating_mul(distance)) + self.jitter;
        let times = if quality.reorder > 0 { MAX_REORDER_FACTOR } else { 1 };
        Time(travel.0.saturating_mul(times))
    }

    /// True if every link with default settings delivers within `span`, at any distance, and
    /// no process is slow.
    pub fn delivers_within(&self, span: Time) -> bool {
        let furthest = CanvasPosition { x: CanvasPosition::SIZE, y: CanvasPosition::SIZE }
            .distance(CanvasPosition::default());
        self.quality.loss == 0
            && self.lags.is_empty()
            && self.max_latency_with(self.quality, furthest) + self.extra_latency <= span
    }

    /// Returns the links whose settings differ from the default.
    pub fn customized_links(&self) -> impl Iterator<Item = (ProcessId, ProcessId)> {
        let links = self.links.keys();
        let slow = self.link_extra_latency.keys();
        links.chain(slow).chain(&self.cuts).copied()
    }

    /// Decides whether and when a message that is sent `now` arrives. Messages from a process to
    /// itself bypass the network and arrive at once.
    pub fn transmit(
        &mut self,
        (from, to): (ProcessId, ProcessId),
        distance: u64,
        now: Time,
        rng: &mut KeyedRng,
    ) -> SendOutcome {
        if from == to {
            return SendOutcome::Arrives(now);
        }
        if self.is_cut(from, to) {
            return SendOutcome::Lost(LossReason::Cut);
        }
        let quality = self.quality(from, to);
        if rng.chance(quality.loss) {
            return SendOutcome::Lost(LossReason::Link);
        }
        let mut latency = self.latency(distance, rng);
        if rng.chance(quality.reorder) {
            latency = Time(latency.0.saturating_mul(2 + u64::from(rng.below(3))));
        }
        let sent = now + self.added_latency(from, to);
        let first = self.in_order((from, to), sent + latency);
        if rng.chance(quality.duplicate) {
            let second = sent + self.latency(distance, rng);
            return SendOutcome::ArrivesTwice(first, self.in_order((from, to), second));
        }
        SendOutcome::Arrives(first)
    }

    /// On a FIFO link, delays the arrival until after that of earlier messages.
    fn in_order(&mut self, link: (ProcessId, ProcessId), arrival: Time) -> Time {
        if !self.fifo {
            return arrival;
        }
        let last = self.last_arrival.entry(link).or_default();
        *last = arrival.max(*last);
        *last
    }
}
