//! Checks logical clocks over whole runs, against a happened-before relation computed only from the
//! events' causes.

use bivalent::draw::{CausalCone, CausalRelation, EventCache, Timestamps, hybrid_timestamps};
use bivalent::session::{Session, open};
use bivalent::sim::{KeyedRng, LocalClock, Time};
use bivalent::wire::HybridTimestamp;
use bivalent::wire::{EventView, PropertyStatus, ShownClocks, VerdictStatus};
use bivalent::words::Language::English;
use bivalent_testing::sample_size;
use std::rc::Rc;

/// Returns a run's events, and for each event the set of those that happened before it.
fn run(link: &str, steps: u32) -> (Vec<EventView>, Vec<Vec<bool>>) {
    let mut session = open(link).expect("the link opens");
    session.step(steps);
    let all = session.events(0, steps + 1, English).events;
    let mut before: Vec<Vec<bool>> = Vec::new();
    for (i, event) in all.iter().enumerate() {
        let mut past = vec![false; all.len()];
        let own = all[..i].iter().rposition(|other| other.process == event.process);
        // The start is every process's first step.
        let own = own.or((i > 0).then_some(0));
        // A process that was down, or crashed while the message was in flight, did not receive it.
        let arrival = matches!(event.kind.name(), "deliver" | "lost");
        let noticed = event.clock.is_some() || !arrival;
        let causes = event.causes.iter().filter(|_| noticed).map(|&step| step as usize);
        let causes = causes.chain(own);
        for cause in causes {
            past[cause] = true;
            for (mine, theirs) in past.iter_mut().zip(&before[cause]) {
                *mine |= theirs;
            }
        }
        before.push(past);
    }
    (all, before)
}

fn pairs(events: &[EventView]) -> impl Iterator<Item = (usize, usize)> {
    let stamped: Vec<usize> = (0..events.len()).filter(|&i| events[i].clock.is_some()).collect();
    let all = stamped.clone();
    stamped.into_iter().flat_map(move |a| all.clone().into_iter().map(move |b| (a, b)))
}

#[test]
fn lamport_timestamps_and_total_order_respect_happened_before() {
    let mut compared = 0;
    for seed in 0..100 {
        let link = format!("#v1/lamport?n=4&seed={seed}&dup=100&reorder=200&storm=5");
        let (events, before) = run(&link, 150);
        for (a, b) in pairs(&events).filter(|&(a, b)| before[b][a]) {
            let order = |i: usize| (events[i].clock, events[i].process);
            assert!(events[a].clock < events[b].clock, "{link}: steps {a} and {b}");
            assert!(order(a) < order(b), "{link}: steps {a} and {b}");
            compared += 1;
        }
    }
    assert!(compared > 100_000, "only {compared} pairs were compared");
}

#[test]
fn smaller_lamport_timestamp_does_not_imply_happened_before() {
    let (events, before) = run("#v1/lamport?n=3", 100);
    let concurrent = |a: usize, b: usize| !before[a][b] && !before[b][a];
    let misleading =
        pairs(&events).find(|&(a, b)| events[a].clock < events[b].clock && concurrent(a, b));
    assert!(misleading.is_some(), "some concurrent events have different timestamps");
}

/// Checks theorems 1 to 3 and corollaries 1 to 4 of Kulkarni, Demirbas, Madeppa, Avva and Leone
/// (2014) on hybrid logical clocks, with drift and offsets of up to 40 ms.
#[test]
fn hybrid_clocks_respect_causality_and_stay_close_to_physical_time() {
    let mut rng = KeyedRng::new(7, 0);
    let (mut ahead, mut highest, mut third, mut fourth) = (0, 0, 0, 0);
    for seed in 0..sample_size(10, 50) {
        let protocol = ["lamport", "paxos", "raft", "multi-paxos", "pbft"][seed % 5];
        let clock = |rng: &mut KeyedRng| LocalClock {
            offset: i64::from(rng.below(40)) * 1000,
            drift: rng.below(2001) as i32 - 1000,
        };
        let clocks: Vec<LocalClock> = (0..3).map(|_| clock(&mut rng)).collect();
        let set = clocks.iter().enumerate().map(|(p, LocalClock { offset, drift })| {
            format!("{}:clock.{p}.{}.{drift}", p + 1, offset / 1000)
        });
        let set = set.collect::<Vec<_>>().join(";");
        let link = format!("#v1/{protocol}?n=4&seed={seed}&dup=100&reorder=200&do={set}");
        let mut session = open(&link).expect("the link opens");
        session.step(200);
        let n = session.view(English).processes.len() as u64;
        let event_log: EventCache = session.events(0, 201, English).events.into_iter().collect();
        let reading = |event: &EventView| event.reading.unwrap_or(event.time);
        let events = || event_log.values().filter(|event| event.process.is_some());

        session.set("event-clocks", "hybrid").expect("there are such clocks");
        let stamps = hybrid_timestamps(&event_log, HybridTimestamp::TICK);
        let first_highest = |of: &dyn Fn(HybridTimestamp, u64) -> u64| {
            let value =
                |it: &EventView| of(stamps[it.step as usize], reading(it) / HybridTimestamp::TICK);
            let highest = events().map(|it| value(it)).max().filter(|highest| *highest > 0);
            Vec::from_iter(events().find(|it| Some(value(it)) == highest).map(|it| it.step))
        };
        for (name, steps) in [
            ("hybrid-reading", first_highest(&|stamp, own| stamp.reading - own)),
            ("hybrid-counter", first_highest(&|stamp, _| stamp.count.into())),
        ] {
            let PropertyStatus { verdict, witness, why, .. } =
                property(&mut session, name).expect("it is judged");
            assert_eq!((verdict, witness), (VerdictStatus::Holds, steps), "{link}: {why}");
        }

        // Clock skew changes linearly, so it is greatest at the start or at the end.
        let apart = |now: u64| {
            let all = clocks.iter().chain([&LocalClock { offset: 0, drift: 0 }]);
            let all: Vec<u64> = all.map(|clock| clock.reading(Time(now)).0).collect();
            all.iter().max().zip(all.iter().min()).map_or(0, |(first, last)| first - last)
        };
        let end = events().map(|event| event.time).max().unwrap_or_default();
        let epsilon = apart(0).max(apart(end));
        // The minimum time between an event and a direct successor, within one process and overall.
        let gaps = |event: &&Rc<EventView>| {
            let causes = event.causes.iter().filter_map(|cause| event_log.get(cause));
            let causes = causes.filter(|cause| cause.process.is_some());
            causes.map(|cause| (cause.process == event.process, event.time - cause.time)).collect()
        };
        let gaps: Vec<(bool, u64)> =
            events().flat_map(|event| -> Vec<_> { gaps(&event) }).collect();
        let own = gaps.iter().filter(|(is_own, _)| *is_own).map(|(_, gap)| *gap).min();
        let any = gaps.iter().map(|(_, gap)| *gap).min();

        let tick = own.unwrap_or_default() * 99 / 100;
        for tick in [1, 1000, tick].into_iter().filter(|tick| *tick > 0) {
            let stamps = hybrid_timestamps(&event_log, tick);
            let stamp = |event: &EventView| stamps[event.step as usize];
            for f in events() {
                let (cone, HybridTimestamp { reading: l, count: c }) =
                    (CausalCone::new(&event_log, f.step), stamp(f));
                let before =
                    || event_log.values().filter(|g| cone.relation(g.step) == CausalRelation::Past);
                let pt = reading(f) / tick;
                assert!(
                    before().all(|g| stamp(g) < stamp(f)),
                    "theorem 1, {link}: step {}",
                    f.step
                );
                assert!(l >= pt, "theorem 2, {link}: step {}", f.step);
                let is_known = before().any(|g| reading(g) / tick == l);
                assert!(l == pt || is_known, "theorem 3, {link}: step {}", f.step);
                assert!(l - pt <= epsilon / tick + 1, "corollary 1, {link}: step {}", f.step);
                let same = before().filter(|g| stamp(g).reading == l).count();
                assert!(c as usize <= same, "corollary 2, {link}: step {}", f.step);
                let c = u64::from(c);
                // These two need clocks that advance between events.
                if own.is_some_and(|own| own * 99 / 100 >= tick) {
                    assert!(c <= n * (epsilon / tick + 2), "corollary 3, {link}: step {}", f.step);
                    third += 1;
                }
                if let Some(d) = any.filter(|d| *d > 0 && tick == 1) {
                    assert!(c <= epsilon / d + 1, "corollary 4, {link}: step {}", f.step);
                    fourth += 1;
                }
                (ahead, highest) = (ahead + u32::from(l > pt), highest.max(c));
            }
        }
    }
    assert!(
        third > sample_size(100, 1000) && fourth > sample_size(100, 1000),
        "{third} and {fourth} events had such clocks"
    );
    assert!(
        ahead > sample_size(10, 100) && highest > sample_size(1, 3),
        "{ahead} were ahead, and none counted beyond {highest}"
    );
}

fn property(session: &mut Session, name: &str) -> Option<PropertyStatus> {
    session.view(English).properties.into_iter().find(|property| property.name == name)
}

#[test]
fn hybrid_clock_stays_ahead_of_a_physical_clock_that_is_set_back() {
    let interventions = "clock.0.500.0;clock.1.500.0;clock.0.1000.0;clock.1.500.0;clock.0.0.0";
    let mut session =
        open(&format!("#v1/lamport?n=2&event-clocks=hybrid&do={interventions}")).expect("it opens");
    session.step(20);
    let PropertyStatus { verdict, witness, why, .. } =
        property(&mut session, "hybrid-reading").expect("it is judged");
    assert_eq!((verdict, witness), (VerdictStatus::Violated, vec![5]), "{why}");
    assert!(why.contains("1000 ms ahead") && why.contains("set back"), "{why}");
    let digest = session.view(English).digest;
    session.set("event-clocks", "vector").expect("there are such clocks");
    assert_eq!(property(&mut session, "hybrid-reading"), None);
    assert_eq!(session.view(English).digest, digest, "the run stays where it was");
}

/// Lamport models a discrete clock as a continuous one with a reading error of up to half a tick.
#[test]
fn discrete_clock_error_is_at_most_half_a_tick() {
    let event_log: EventCache = run("#v1/lamport?n=3", 300).0.into_iter().collect();
    for tick in [100, 1000, 10_000] {
        let stamps = hybrid_timestamps(&event_log, tick);
        let shown = |event: &EventView| stamps[event.step as usize].reading * tick + tick / 2;
        let events = event_log.values().filter(|event| event.process.is_some());
        let worst = events.map(|event| shown(event).abs_diff(event.time)).max().unwrap_or_default();
        assert!((tick * 45 / 100..=tick / 2).contains(&worst), "{worst} of {tick}");
    }
}

#[test]
fn event_lamport_time_matches_the_process_clock() {
    for link in [
        "#v1/lamport?n=3&name=happened-before",
        "#v1/lamport?n=3&pattern=ring",
        "#v1/lamport?n=3&bug=no-jump",
        "#v1/lamport?n=4&storm=10&loss=100&dup=100",
        "#v1/mutex?n=3",
        "#v1/total-order?n=3",
        "#v1/own?n=3",
    ] {
        let mut session = open(link).expect("the link opens");
        for step in 1..60 {
            session.seek(step);
            let (view, events) = (session.view(English), session.events(step, step + 1, English));
            let event = events.events.iter().find(|event| event.step == step);
            let Some((event, p)) = event.and_then(|event| Some((event, event.process?))) else {
                continue;
            };
            let mut state = view.processes[p as usize].state.iter();
            let clock = state.find(|field| ["C", "clock"].contains(&field.name.as_str()));
            let clock = clock.unwrap_or_else(|| panic!("{link} shows no clock"));
            assert_eq!(event.lamport.to_string(), clock.value, "{link} at {step}");
        }
    }
}

#[test]
fn diagram_timestamps_only_the_events_that_processes_count() {
    let mut session = open("#v1/lamport?n=3&name=happened-before").expect("the link opens");
    session.seek(20);
    let mut event_log = EventCache::default();
    for event in session.events(0, 21, English).events {
        event_log.insert(event);
    }
    let clocks = ShownClocks { lamport: true, vector: true, ..ShownClocks::default() };
    let timestamps = Timestamps::new(&event_log, 3, clocks);
    let of = |p| -> Vec<String> {
        let events = event_log.values().filter(|event| event.process == Some(p));
        events.filter_map(|event| timestamps.format_label(event)).collect()
    };
    assert_eq!(of(0), ["1 · (1,0,0)", "2 · (2,0,0)", "3 · (3,0,0)", "4 · (4,0,0)"]);
    assert_eq!(of(1), ["1 · (0,1,0)", "2 · (1,2,0)", "3 · (1,3,0)", "4 · (2,4,0)"]);
    assert_eq!(of(2), ["1 · (0,0,1)", "2 · (0,1,2)", "3 · (0,1,3)"]);
}
