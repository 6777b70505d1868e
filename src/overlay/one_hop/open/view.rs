//! The views of One-Hop's properties, routes, measurements and events.

use super::{OneHopOverlay, Route};
use crate::Node;
use crate::measure::ratio;
use crate::one_hop::{self, LookupRequest, OneHop, Reason, Role, formula};
use crate::open::action::OverlayAction;
use crate::open::overlay::{self, with_timeouts};
use crate::open::parameters::OverlayKind;
use crate::open::properties;
use crate::open::simulation::SECOND;
use bivalent_wire::VerdictStatus;
use bivalent_wire::overlays::overlay::{
    BandwidthView, HopView, LookupStatsView, OverlayPropertyStatus, RingUnitView, RouteView,
    TrafficView,
};
use bivalent_wire::phrase;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase, group_digits};

pub fn properties(open: &OneHopOverlay, language: Language) -> Vec<OverlayPropertyStatus> {
    vec![owner(open, language), first_try(open, language), once(open, language)]
}

/// Judges whether every lookup finds the owner.
fn owner(open: &OneHopOverlay, language: Language) -> OverlayPropertyStatus {
    let lookups = open.system.lookups();
    let (all, lost, wrong) = (lookups.asked, lookups.abandoned, lookups.wrong);
    let error = match (lost, wrong) {
        (0, 0) => None,
        (_, 1..) => {
            let (all, wrong) = (group_digits(all), group_digits(wrong));
            Some(say!(
                language,
                "{wrong} of {all} lookups ended at a node that did not know of its new predecessor",
                "{all} 次查找中有 {wrong} 次停在还不知道自己有了新前驱的节点"
            ))
        }
        (_, 0) => {
            let (all, lost) = (group_digits(all), group_digits(lost));
            Some(say!(
                language,
                "{lost} of {all} lookups timed out after four seconds: too many nodes in a row did not respond",
                "{all} 次查找中有 {lost} 次在四秒后放弃：接连太多节点没有响应"
            ))
        }
    };
    let verdict = properties::verdict(all, all, error, language);
    let witness = open.wrong_key.filter(|_| lost > 0).and_then(|key| {
        // The node that made the lookup has learnt which nodes are dead. Another one repeats the
        // error.
        let gives_up =
            |node: &Node| open.system.failed_entries_before(*node, key) >= OneHop::max_timeouts();
        let node = open.up.iter().take(ASKED).find(gives_up)?;
        Some(OverlayAction::Route(node, key, None).to_string())
    });
    OverlayPropertyStatus {
        witness,
        ..properties::status(OverlayKind::OneHop, 0, verdict, language)
    }
}

/// The number of nodes that are tried as the source of a witness.
const ASKED: usize = 64;

/// The number of membership events below which a share of failed lookups says nothing about the
/// long-run rate: almost all of them fail in the seconds after one event.
const MIN_EVENTS: u32 = 10;

/// Judges whether nearly every lookup succeeds at the first attempt.
fn first_try(open: &OneHopOverlay, language: Language) -> OverlayPropertyStatus {
    let lookups = open.system.lookups();
    let (all, failed) = (lookups.asked, lookups.first_try_failed);
    let share = failed * 10_000 / all.max(1);
    let percent = format!("{}.{:02}", share / 100, share % 100);
    let verdict = if all == 0 {
        properties::no_lookup_yet(language)
    } else {
        let is_met = failed * 100 <= all;
        let (all, failed) = (group_digits(all), group_digits(failed));
        let why = say!(
            language,
            "the first node queried was not the owner in {failed} of {all} lookups: {percent}%",
            "{all} 次查找中有 {failed} 次，首个被询问的节点不是键所属的节点：{percent}%"
        );
        if is_met {
            (VerdictStatus::Holds, why)
        } else if open.system.history().len() - open.since.0 >= MIN_EVENTS {
            (VerdictStatus::Violated, why)
        } else {
            let why = say!(
                language,
                "{why}; the target is a long-run rate, and judging it takes more time with at least {MIN_EVENTS} joins or failures",
                "{why}；这个目标是长期的比例，要运行更久、经历至少 {MIN_EVENTS} 次加入或失效才能判定"
            );
            (VerdictStatus::Pending, why)
        }
    };
    properties::status(OverlayKind::OneHop, 1, verdict, language)
}

/// Judges whether dissemination has delivered one report of an event to a node twice.
fn once(open: &OneHopOverlay, language: Language) -> OverlayPropertyStatus {
    let (spread, history) = (open.system.spread(), open.system.history());
    let [heard, twice, lost] = [spread.heard, spread.twice, spread.lost].map(group_digits);
    let verdict = match (spread.heard, spread.twice) {
        (0, _) => {
            let why = say!(
                language,
                "no event has passed through a whole unit yet",
                "还没有事件传遍一个单元"
            );
            (VerdictStatus::Pending, why)
        }
        (_, 0) => {
            // A lookup can find a failure of which its own slice leader has not heard.
            let has_second_report = (0..history.len()).any(|it| history.event(it).logged.len() > 1);
            let exception = match has_second_report {
                true => say!(
                    language,
                    ", except for failures that were reported twice",
                    "（被上报了两次的失效除外）"
                ),
                false => String::new(),
            };
            let why = say!(
                language,
                "events reached nodes {heard} times, never the same node twice{exception}; {lost} times an event was lost with the only node that knew it",
                "事件共到达节点 {heard} 次，没有重复{exception}；另有 {lost} 次随唯一知情的节点一起丢失"
            );
            (VerdictStatus::Holds, why)
        }
        _ => {
            let why = say!(
                language,
                "events reached nodes {heard} times, and {twice} of those deliveries were duplicates",
                "事件到达节点 {heard} 次，其中 {twice} 次是重复的"
            );
            (VerdictStatus::Violated, why)
        }
    };
    properties::status(OverlayKind::OneHop, 2, verdict, language)
}

pub fn route(open: &OneHopOverlay, route: &Route, language: Language) -> RouteView {
    let Route { from, key, trace, owner } = route;
    let answered = trace.requests.iter().filter(|question| question.answered);
    let end = answered.clone().next_back().map_or(*from, |question| question.to);
    let timeouts = trace.requests.iter().filter(|question| !question.answered).count() as u32;
    let mut silent = 0;
    let mut hops = Vec::new();
    for question in &trace.requests {
        if !question.answered {
            silent += 1;
            continue;
        }
        let LookupRequest { from, to, reason, .. } = *question;
        hops.push(HopView {
            from,
            to,
            rule: rule(reason).to_owned(),
            why: why(*question, silent, language),
            shared: open.population.id(to).shared(*key, 1),
            used: None,
            distance: open.population.distance(from, to),
        });
        silent = 0;
    }
    RouteView {
        hops,
        outcome: match trace.found {
            Some(found) if !trace.right => say!(
                language,
                "node #{found} believes that it owns the key: it does not know of its new predecessor",
                "节点 #{found} 以为键属于自己：它还不知道自己有了新的前驱"
            ),
            Some(found) => say!(
                language,
                "found node #{found}: the key's live successor",
                "找到节点 #{found}：键的在线后继节点"
            ),
            None => say!(
                language,
                "abandoned after {timeouts} did not respond",
                "有 {timeouts} 个没有响应，于是放弃"
            ),
        },
        right: trace.right,
        owner: *owner,
        travelled: trace.travelled,
        timeouts,
        messages: trace.requests.len() as u32 + answered.count() as u32,
        ..overlay::route(&open.population, (*from, end), *key, None)
    }
}

fn rule(reason: Reason) -> &'static str {
    match reason {
        Reason::Representative => "representative",
        Reason::Believed => "believed",
        Reason::Named => "named",
    }
}

fn why(question: LookupRequest, silent: u32, language: Language) -> String {
    let LookupRequest { from, to, reason, .. } = question;
    let why = match reason {
        Reason::Representative => say!(
            language,
            "node #{from} does not know the key's slice; of that slice's representatives, node #{to} is the nearest in the plane",
            "节点 #{from} 不认识键所在的切片；在该切片的代表中，节点 #{to} 在平面上最近"
        ),
        Reason::Believed => say!(
            language,
            "according to node #{from}'s table, node #{to} is the key's live successor",
            "据节点 #{from} 所知，节点 #{to} 是键的在线后继节点"
        ),
        Reason::Named => say!(
            language,
            "node #{to} has joined since: the queried node knows it and redirected node #{from}",
            "节点 #{to} 是后来加入的：被询问的节点知道它，并告知了节点 #{from}"
        ),
    };
    with_timeouts(silent, why, language)
}

/// Returns the measurements since the last change.
pub fn measured(open: &OneHopOverlay, language: Language) -> LookupStatsView {
    let (lookups, traffic) = (open.system.lookups(), open.system.traffic());
    let right = lookups.asked - lookups.abandoned - lookups.wrong;
    let counts =
        one_hop::Kind::ALL.into_iter().zip(traffic.messages).filter(|(_, count)| *count > 0);
    let rows = counts.map(|(kind, messages)| TrafficView {
        kind: kind_words(kind).say(language).to_owned(),
        messages,
        bytes: traffic.up.iter().map(|role| role[kind as usize]).sum(),
    });
    LookupStatsView {
        lookups: lookups.asked,
        right,
        wrong: lookups.wrong,
        failed: lookups.abandoned,
        hops: lookups.hops.to_vec(),
        published: None,
        mean: ratio(lookups.all_hops().into(), right.into(), 1000),
        stretch: ratio(lookups.travelled.into(), lookups.direct.into(), 1000),
        timeouts: lookups.timeouts,
        state: state(open),
        traffic: rows.collect(),
        rates: rates(open, language),
        event_rate: event_rate(open),
    }
}

/// Returns the mean number of entries per node, in thousandths.
fn state(open: &OneHopOverlay) -> u64 {
    let live = open.system.live().max(1);
    ratio(open.system.table_entries().into(), live.into(), 1000)
}

/// Returns the joins and departures per second, in thousandths, once a second has passed.
fn event_rate(open: &OneHopOverlay) -> Option<u64> {
    let (event, since) = open.since;
    let passed = open.system.now().since(since).0;
    (passed >= SECOND)
        .then(|| u64::from(open.system.history().len() - event) * 1000 * SECOND / passed)
}

/// Returns the bandwidth of each role, beside this project's formula.
fn rates(open: &OneHopOverlay, language: Language) -> Vec<BandwidthView> {
    let Some(events) = event_rate(open) else { return Vec::new() };
    let settings = open.system.settings();
    let rate = |role: Role| BandwidthView {
        role: role_words(role).say(language).to_owned(),
        measured: open.system.traffic().rate(role, true, settings),
        formula: formula(role, settings, events),
        text: match role {
            Role::Ordinary => "m r + 2 v",
            Role::UnitLeader => "2 m r + 2 v",
            Role::SliceLeader => "u (m r + v / t_wait) + m r + v k / t_big + 2 v",
        }
        .to_owned(),
    };
    Role::ALL.into_iter().map(rate).collect()
}

pub fn role_words(role: Role) -> Phrase {
    match role {
        Role::Ordinary => phrase!("ordinary node", "普通节点"),
        Role::UnitLeader => phrase!("unit leader", "单元领导者"),
        Role::SliceLeader => phrase!("slice leader", "切片领导者"),
    }
}

fn kind_words(kind: one_hop::Kind) -> Phrase {
    use one_hop::Kind;
    match kind {
        Kind::KeepAlive => phrase!("keep-alives with events", "捎带事件的保活"),
        Kind::Report => phrase!("reports to slice leaders", "上报切片领导者"),
        Kind::ToSlice => phrase!("between slice leaders", "切片领导者之间"),
        Kind::ToUnit => phrase!("to unit leaders", "发给单元领导者"),
        Kind::Join => phrase!("joins", "加入"),
        Kind::Table => phrase!("tables", "整张表"),
        Kind::Lookup => phrase!("lookups", "查找"),
    }
}

/// The slices and units of the ring, with their current leaders.
pub fn arcs(system: &OneHop) -> Vec<RingUnitView> {
    let layout = system.layout();
    let arc = |unit: u32| {
        let (slice, nodes) = (layout.slice_of_unit(unit), layout.unit(unit));
        RingUnitView {
            slice,
            unit: unit - layout.units_of(slice).start,
            first: nodes.start,
            count: nodes.len() as u32,
            leader: layout.unit_leader(unit, |node| system.is_up(node)),
            slice_leader: system.acting_leader(slice),
        }
    };
    (0..layout.arcs()).map(arc).collect()
}
