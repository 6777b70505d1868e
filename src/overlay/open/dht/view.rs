//! The verdict, the route and the measurements of a large overlay.

use super::excerpt::used_entries;
use super::{DhtOverlay, DhtView, Hop};
use crate::dht::{End, Lookup, Stats};
use crate::measure::table_sizes;
use crate::open::overlay::{self, with_timeouts};
use crate::open::parameters::prefix_bits;
use crate::open::properties::{self, Misroute};
use bivalent_wire::overlays::overlay::{
    HopView, LookupStatsView, OverlayPropertyStatus, RouteView, TrafficView,
};
use bivalent_wire::words::{Language, group_digits};
use bivalent_wire::{phrase, say};

impl<P: DhtView> DhtOverlay<P> {
    pub(super) fn misroute(&self, lookup: &Lookup) -> Option<Misroute> {
        let Lookup { source: from, key, number, at, end, owner, .. } = *lookup;
        let (found, cause) = ((end == End::Delivered).then_some(at), P::cause(&self.dht, lookup));
        Some(Misroute { from, key, number, found, owner: owner?, cause })
    }

    /// Returns the verdict on the lookups since the last change.
    pub(super) fn delivery(&self, language: Language) -> OverlayPropertyStatus {
        let Stats { lookups, misrouted, dropped, .. } = self.dht.stats();
        let recurs = |it: &&Lookup| {
            self.check(it.source, it.key, it.number.unwrap_or(0)).is_some_and(|now| now.at == it.at)
        };
        let witness = misrouted.iter().rfind(recurs);
        let example = witness.or(misrouted.back()).and_then(|it| self.misroute(it));
        let wrong = example.map(|example| {
            let [all, bad] = [lookups.total(), lookups.failed - dropped].map(group_digits);
            let example = example.describe(language);
            let repaired = phrase!(" (it can no longer be reproduced)", "（现已无法重现）");
            let note = if witness.is_none() { repaired.say(language) } else { "" };
            say!(
                language,
                "{bad} of {all} lookups failed: {example}{note}",
                "{all} 次查找中有 {bad} 次出错：{example}{note}"
            )
        });
        let (status, mut why) =
            properties::verdict(lookups.hops.total(), lookups.total(), wrong, language);
        if *dropped > 0 {
            let dropped = group_digits(*dropped);
            why += &say!(
                language,
                "; malicious nodes dropped {dropped}",
                "；恶意节点丢弃了 {dropped} 次"
            );
        }
        OverlayPropertyStatus {
            witness: witness.and(example).map(|it| it.witness()),
            ..properties::status(self.link.kind, 0, (status, why), language)
        }
    }

    pub(super) fn route_view(
        &self,
        (lookup, hops): &(Lookup, Vec<Hop>),
        language: Language,
    ) -> RouteView {
        let Lookup { source, key, at, owner, result, .. } = *lookup;
        let (population, bits) = (self.dht.population(), prefix_bits(&self.link));
        let hop = |hop @ &Hop { from, to, reason: (rule, used), timeouts }: &Hop| HopView {
            from,
            to,
            rule: rule.to_owned(),
            why: with_timeouts(timeouts, P::explain(&self.dht, hop, key, language), language),
            shared: population.id(to).shared(key, bits.unwrap_or(1)),
            used,
            distance: population.distance(from, to),
        };
        let hops: Vec<HopView> = hops.iter().map(hop).collect();
        let table = |hop: &HopView| {
            used_entries(&P::tables(&self.dht, hop.from, language), hop, language)
                .unwrap_or_default()
        };
        RouteView {
            tables: hops.iter().map(table).collect(),
            travelled: hops.iter().map(|hop| hop.distance).sum(),
            hops,
            outcome: P::outcome(&self.dht, lookup, language),
            right: result.right,
            owner,
            timeouts: result.timeouts,
            messages: result.messages,
            ..overlay::route(population, (source, at), key, bits)
        }
    }

    fn traffic(&self, language: Language) -> Vec<TrafficView> {
        let mut all: Vec<TrafficView> = Vec::new();
        for (title, sent) in P::KIND_TITLES.iter().zip(self.dht.network.traffic()) {
            let (kind, messages, bytes) = (title.say(language), sent.messages, sent.bytes);
            match all.iter_mut().find(|it| it.kind == kind) {
                Some(it) => (it.messages, it.bytes) = (it.messages + messages, it.bytes + bytes),
                None => all.push(TrafficView { kind: kind.to_owned(), messages, bytes }),
            }
        }
        all.retain(|it| it.messages > 0);
        all
    }

    pub(super) fn measured(&self, language: Language) -> LookupStatsView {
        let Stats { lookups, wrong, timeouts, .. } = self.dht.stats();
        LookupStatsView {
            lookups: lookups.total(),
            right: lookups.hops.total(),
            wrong: *wrong,
            failed: lookups.failed - wrong,
            hops: lookups.hops.counts().to_vec(),
            published: P::published(&self.link, language),
            mean: lookups.hops.mean(),
            stretch: lookups.stretch(),
            timeouts: *timeouts,
            state: table_sizes(self.dht.members(), 64, |node| self.dht.known(node)).mean(),
            traffic: self.traffic(language),
            ..LookupStatsView::default()
        }
    }
}

pub fn outcome(lookup: &Lookup, language: Language) -> String {
    match ((lookup.end == End::Delivered).then_some(lookup.at), lookup.owner) {
        (Some(at), Some(owner)) if at == owner => {
            say!(language, "found node #{at}, which owns the key", "找到节点 #{at}：键属于它")
        }
        (Some(at), Some(owner)) => say!(
            language,
            "it returned node #{at}, though the key belongs to node #{owner}",
            "返回了节点 #{at}，而键属于节点 #{owner}"
        ),
        _ => say!(language, "it returned no result", "没有结果"),
    }
}
