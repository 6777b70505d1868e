//! Tests links: they round-trip, parsed links are bounded, and old links keep working.
//!
//! A link is untrusted input, and its format must stay compatible forever. The golden links replay
//! runs from every version, and the property tests cover random links.

use crate::support::variants::run_link;
use bivalent::protocols::AnyProtocol;
use bivalent::run::{Intervention, MAX_STEPS, ParameterKind, Protocol};
use bivalent::session::plain_link;
use bivalent::session::{Document, Link, Session, gallery, import, json, open, open_at_start};
use bivalent::sim::{
    Action, CanvasPosition, CrashRetention, CrashSemantics, KeyedRng, LinkQuality, LocalClock,
    MessageId, ProcessId, RecoveredState, Recovery, RngStream, Schedule, Time, TimerId,
};
use bivalent::wire::link::fragment::{LinkEncoding, pack};
use bivalent::wire::{Question, RunView};
use bivalent::words::Language;
use bivalent_testing::sample_size;
use proptest::collection::{btree_map, vec};
use proptest::prelude::*;

fn process() -> impl Strategy<Value = ProcessId> {
    any::<u32>().prop_map(ProcessId)
}

fn message() -> impl Strategy<Value = MessageId> {
    let copy = prop_oneof![Just(0), any::<u16>()];
    (process(), any::<u32>(), copy).prop_map(|(from, nth, copy)| MessageId { from, nth, copy })
}

fn link_of_two() -> impl Strategy<Value = (ProcessId, ProcessId)> {
    (process(), process())
}

fn schedule() -> impl Strategy<Value = Schedule> {
    let gst = |ms: u32| Schedule::PartiallySynchronous { gst: Time::millis(ms.into()) };
    prop_oneof![Just(Schedule::Timed), Just(Schedule::Asynchronous), any::<u32>().prop_map(gst),]
}

fn keep() -> impl Strategy<Value = CrashRetention> {
    prop_oneof![Just(CrashRetention::Lost), Just(CrashRetention::Kept)]
}

fn crashes() -> impl Strategy<Value = CrashSemantics> {
    let recovery =
        prop_oneof![Just(Recovery::Never), Just(Recovery::Stable), Just(Recovery::Amnesia)];
    (recovery, keep(), keep(), keep()).prop_map(|(recovery, inbound, outbound, timers)| {
        CrashSemantics { recovery, inbound, outbound, timers }
    })
}

fn quality() -> impl Strategy<Value = LinkQuality> {
    (any::<u16>(), any::<u16>(), any::<u16>()).prop_map(|(loss, duplicate, reorder)| LinkQuality {
        loss,
        duplicate,
        reorder,
    })
}

/// Generates interventions of many kinds.
fn action() -> impl Strategy<Value = Action<String>> {
    let memory = prop_oneof![
        Just(None),
        Just(Some(RecoveredState::Stable)),
        Just(Some(RecoveredState::Nothing))
    ];
    let faults = prop_oneof![
        process().prop_map(Action::Crash),
        (process(), any::<u32>()).prop_map(|(p, after)| Action::CrashDuring(p, after)),
        (process(), any::<u32>()).prop_map(|(p, after)| Action::CrashDuringRestart(p, after)),
        (process(), memory).prop_map(|(p, memory)| Action::Recover(p, memory)),
        process().prop_map(Action::Pause),
        process().prop_map(Action::Resume),
    ];
    let messages = prop_oneof![
        message().prop_map(Action::Drop),
        message().prop_map(Action::Duplicate),
        (message(), 0..=3_600_000u64).prop_map(|(id, by)| Action::Delay(id, Time::millis(by))),
        (message(), 0..=3_600_000u64).prop_map(|(id, by)| Action::Hurry(id, Time::millis(by))),
        message().prop_map(Action::Deliver),
        message().prop_map(Action::Hold),
        message().prop_map(Action::Release),
        (process(), any::<u32>()).prop_map(|(process, nth)| Action::Fire(TimerId { process, nth })),
        (process(), "[a-zA-Z0-9.-]{1,64}").prop_map(|(p, text)| Action::Input(p, text)),
    ];
    let positions = prop_oneof![
        (process(), any::<i32>(), any::<i32>())
            .prop_map(|(p, x, y)| Action::Move(p, CanvasPosition { x, y })),
        (process(), 0..=3_600_000u64).prop_map(|(p, by)| Action::Lag(p, Time::millis(by))),
        (process(), any::<i32>(), any::<i32>()).prop_map(|(p, ms, drift)| {
            Action::SetClock(p, LocalClock { offset: i64::from(ms) * 1000, drift })
        }),
    ];
    let network = prop_oneof![
        link_of_two().prop_map(|(a, b)| Action::Cut(a, b)),
        link_of_two().prop_map(|(a, b)| Action::Heal(a, b)),
        vec(process(), 1..20).prop_map(Action::Partition),
        Just(Action::HealAll),
        (proptest::option::of(link_of_two()), quality())
            .prop_map(|(link, quality)| Action::SetLink(link, quality)),
        (proptest::option::of(link_of_two()), 0..=3_600_000u64)
            .prop_map(|(link, by)| Action::Slow(link, Time::millis(by))),
        (0..=3_600_000_000u64).prop_map(|micros| Action::Wait(Time(micros))),
        schedule().prop_map(Action::SetSchedule),
        crashes().prop_map(Action::SetCrashSemantics),
    ];
    prop_oneof![faults, messages, positions, network]
}

/// Generates valid parameters. They are derived from numbers, so that shrinking stays simple.
fn settings() -> impl Strategy<Value = Vec<(String, String)>> {
    let common = (1..=100u32, any::<u64>(), 0..=1000u32, 0..=10_000u32, 0..=1u32);
    let own = vec(proptest::option::of(any::<u32>()), 16);
    (0..AnyProtocol::ALL.len(), common, own).prop_map(
        |(protocol, (n, seed, parts, jitter, fifo), own)| {
            let protocol = AnyProtocol::ALL[protocol];
            let name = protocol.info().name;
            let mut all = vec![("protocol".to_owned(), name.to_owned())];
            let common = [("n", n.into()), ("seed", seed), ("loss", parts.into())];
            let more = [("dup", 1000 - parts), ("reorder", parts / 2), ("jitter", jitter)];
            all.extend(common.map(|(name, value): (_, u64)| (name.to_owned(), value.to_string())));
            all.extend(more.map(|(name, value)| (name.to_owned(), value.to_string())));
            all.extend(
                [("fifo", fifo), ("storm", parts)].map(|(n, v)| (n.to_owned(), v.to_string())),
            );
            let parameters = protocol.info().parameters;
            for (parameter, drawn) in parameters.iter().zip(own) {
                let Some(drawn) = drawn else { continue };
                let value = match parameter.kind {
                    ParameterKind::Text(_) => continue,
                    kind @ (ParameterKind::Number { .. }
                    | ParameterKind::Processes
                    | ParameterKind::Fraction) => {
                        let (low, high) = kind.range();
                        low + drawn % (high - low + 1)
                    }
                    kind @ (ParameterKind::Choice(_)
                    | ParameterKind::Variant(_)
                    | ParameterKind::Flag) => drawn % kind.options().len() as u32,
                };
                all.push((parameter.name.to_owned(), parameter.format(value)));
            }
            all
        },
    )
}

/// Generates valid links, with random interventions and notes of arbitrary characters.
fn link() -> impl Strategy<Value = Link> {
    let interventions = btree_map(1..=MAX_STEPS, action(), 0..60);
    let notes = btree_map(0..=MAX_STEPS, vec(any::<char>(), 0..40), 0..20);
    let name = proptest::option::of("[a-zA-Z0-9-]{1,40}");
    let rest = (schedule(), crashes(), 0..=MAX_STEPS, vec(any::<u16>(), 0..=64));
    (settings(), name, interventions, notes, rest).prop_map(
        |(settings, name, interventions, notes, rest)| {
            let (schedule, crashes, at, checks) = rest;
            let mut link = Link::read(&plain_link(&settings[0].1)).expect("a protocol alone");
            for (parameter, value) in &settings[1..] {
                link.scenario.set(parameter, value).expect("the value was drawn from its range");
            }
            // An overlay's size and identifiers must fit each other.
            let protocol = AnyProtocol::from_name(&settings[0].1).expect("it is registered");
            if protocol.settle(&mut link.scenario, &["n"]).is_err() {
                link.scenario = protocol.default_scenario();
            }
            (link.scenario.schedule, link.scenario.crashes) = (schedule, crashes);
            link.scenario.name = name;
            let one = |(step, action)| Intervention { step, action };
            link.scenario.interventions = interventions.into_iter().map(one).collect();
            let text = |(step, chars): (u32, Vec<char>)| (step, chars.into_iter().collect());
            link.scenario.notes = notes.into_iter().map(text).collect();
            link.scenario.at = at;
            link.checks = checks;
            link
        },
    )
}

/// A text edit that replaces one span.
#[derive(Clone, Debug)]
struct Change {
    at: usize,
    removed: usize,
    added: String,
}

fn change() -> impl Strategy<Value = Change> {
    let added = prop_oneof![
        any::<String>(),
        "[-0-9.;:&=?#/%a-z]{0,12}",
        Just("99999999999999999999".to_owned()),
        Just("-1".to_owned()),
        Just("%ff".to_owned()),
    ];
    (any::<usize>(), 0..12usize, added).prop_map(|(at, removed, added)| Change {
        at,
        removed,
        added,
    })
}

fn changed(text: &str, changes: &[Change]) -> String {
    let mut chars: Vec<char> = text.chars().collect();
    for Change { at, removed, added } in changes {
        let from = at % (chars.len() + 1);
        let to = (from + removed).min(chars.len());
        chars.splice(from..to, added.chars());
    }
    chars.into_iter().collect()
}

/// Opens `text` if it is a link, asserts its bounds, runs a few steps and builds the view.
fn assert_bounded(text: &str) {
    let Ok(link) = Link::read(text) else { return };
    let scenario = &link.scenario;
    assert!(scenario.processes <= 100, "{text}");
    assert!(scenario.interventions.len() <= 5000 && scenario.notes.len() <= 100, "{text}");
    assert!(scenario.notes.values().all(|note| note.chars().count() <= 500), "{text}");
    assert!(scenario.at <= MAX_STEPS && link.checks.len() <= 64, "{text}");
    let Ok(mut session) = open_at_start(link) else { return };
    session.seek(60);
    let view = session.view(Language::Chinese);
    assert!(view.warnings.len() <= 5, "{text}");
    session.events(0, u32::MAX, Language::English);
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn links_round_trip(link in link()) {
        prop_assert_eq!(Link::read(&link.write()), Ok(link.clone()));
        prop_assert_eq!(Link::read(&link.write_as(LinkEncoding::Packed)), Ok(link));
    }

    #[test]
    fn links_contain_only_url_safe_characters(link in link()) {
        let plain = |c: char| c.is_ascii_graphic() && !"<>\"'`\\{}|^ ".contains(c);
        prop_assert!(link.write().chars().all(plain));
        prop_assert!(link.write_as(LinkEncoding::Packed).chars().all(plain));
    }

    #[test]
    fn link_parses_inside_a_full_url_with_whitespace(link in link()) {
        let address = format!("  https://example.org/some/where/?q=1{}\n", link.write());
        prop_assert_eq!(Link::read(&address), Ok(link));
    }

    #[test]
    fn arbitrary_text_is_a_bounded_link_or_an_error(text in any::<String>()) {
        assert_bounded(&text);
        assert_bounded(&format!("#v1/{text}"));
        assert_bounded(&format!("#v1/paxos?{text}"));
        assert_bounded(&format!("#v1/paxos?do={text}"));
        assert_bounded(&format!("#v1/lamport?notes={text}"));
        assert_bounded(&format!("#v1z/{text}"));
    }

    #[test]
    fn corrupted_link_is_a_bounded_link_or_an_error(
        link in link(), changes in vec(change(), 1..5)
    ) {
        assert_bounded(&changed(&link.write(), &changes));
        assert_bounded(&changed(&link.write_as(LinkEncoding::Packed), &changes));
    }
}

/// Opens a link and seeks to `step`.
fn run(link: &str, step: u32) -> Box<Session> {
    let mut session = open(link).unwrap_or_else(|error| panic!("{link}: {error}"));
    session.seek(step);
    session
}

/// Returns the entries of the golden file: link, step and digest.
fn golden() -> impl Iterator<Item = (&'static str, u32, &'static str)> {
    let lines = include_str!("../golden_links.txt").lines().filter(|line| !line.starts_with("# "));
    lines.map(|line| {
        let parts: Vec<&str> = line.split('\t').collect();
        let [link, step, digest] = parts[..] else { panic!("`{line}`: not link, step, digest") };
        (link, step.parse().unwrap_or_else(|_| panic!("`{line}`: no step")), digest)
    })
}

#[test]
fn golden_links_replay_to_their_recorded_digests() {
    for (link, step, digest) in golden() {
        let session = run(link, step);
        assert_eq!(session.current_step(), step, "{link} ends before step {step}");
        assert_eq!(format!("{:016x}", session.digest()), digest, "{link} differs at step {step}");
    }
}

#[test]
fn attached_question_does_not_change_the_run() {
    let question = Question::task("Break it", "agreement is violated");
    for (link, ..) in golden() {
        let asking = question.clone().in_link(link).expect("the question is complete");
        assert_eq!(Link::read(&asking), Link::read(link), "{asking}");
    }
}

#[test]
fn golden_links_cover_the_original_protocols_verbs_packing_and_notes() {
    const VERBS: &str = "crash crashduring recover pause resume drop dup delay next hold release \
        fire ask move clock cut heal split join link schedule crashes hurry slow";
    let mut verbs: Vec<&str> = VERBS.split_whitespace().collect();
    let mut names = vec!["lamport", "paxos"];
    let (mut packed, mut notes, mut refused) = (0, 0, 0);
    for (text, step, _) in golden() {
        let link = Link::read(text).unwrap_or_else(|error| panic!("{text}: {error}"));
        names.retain(|name| *name != link.scenario.protocol);
        packed += u32::from(text.starts_with("#v1z/"));
        notes += link.scenario.notes.len();
        let interventions: Vec<String> =
            link.scenario.interventions.iter().map(ToString::to_string).collect();
        let done = |verb: &str| {
            interventions
                .iter()
                .any(|act| act.split([':', '.']).nth(1).is_some_and(|done| done == verb))
        };
        verbs.retain(|verb| !done(verb));
        let mut session = run(text, step);
        refused += session.view(Language::English).warnings.len();
    }
    assert!(names.is_empty() && verbs.is_empty(), "no golden link has {names:?} {verbs:?}");
    assert!(packed >= 2 && notes >= 2, "{packed} packed links, {notes} notes");
    assert_eq!(refused, 0, "what golden links do is possible");
    assert!(golden().count() >= 12);
}

#[test]
fn built_in_scenarios_have_short_links() {
    for scenario in gallery(Language::English).protocols.iter().flat_map(|p| &p.scenarios) {
        let text = &scenario.link;
        let read = Link::read(text).unwrap_or_else(|error| panic!("{text}: {error}"));
        assert_eq!(&read.write(), text);
        let is_short = read.scenario.interventions.len() <= 20;
        let most = match read.scenario.protocol {
            // The link contains a whole program.
            "own" => 2000,
            _ if is_short => 400,
            _ => 1000,
        };
        assert!(text.len() < most, "{} characters: {text}", text.len());
    }
}

#[test]
fn digest_mismatch_warning_locates_the_divergence() {
    let original = run("#v1/paxos?n=5&seed=7&storm=10", 100);
    let link = original.link();
    let steps: Vec<(u32, u16)> = link.checked_steps().collect();
    assert!(steps.len() >= 4, "{}", link.write());
    for (nth, (differs, _)) in steps.iter().enumerate() {
        let same = if nth == 0 { 0 } else { steps[nth - 1].0 };
        let mut wrong = link.clone();
        wrong.checks[nth] ^= 1;
        let mut session = run(&wrong.write(), 100);
        let warnings = session.view(Language::English).warnings;
        let names_both = |warning: &String| {
            warning.contains(&format!("step {same},"))
                && warning.contains(&format!("step {differs}."))
        };
        assert!(warnings.iter().any(names_both), "{}: {warnings:?}", wrong.write());
        let valid = |s: &Session| s.events(0, same + 1, Language::English).events;
        assert_eq!(valid(&session), valid(&original), "the prefix is shown");
    }
}

#[test]
fn freshly_made_link_has_no_warning() {
    for name in AnyProtocol::ALL.iter().map(|one| one.info().name) {
        for seed in 0..sample_size(1, 20) {
            let made = run(&run_link(name, &format!("seed={seed}&dup=50")), 150).link();
            let mut session = run(&made.write(), 150);
            let warnings = session.view(Language::English).warnings;
            assert!(warnings.is_empty(), "{}: {warnings:?}", made.write());
        }
    }
}

#[test]
#[ignore = "more"]
fn session_link_reopens_the_same_run_at_the_same_step() {
    for name in AnyProtocol::ALL.iter().map(|one| one.info().name) {
        for seed in 0..sample_size(1, 10) {
            let mut session =
                run_with_interventions(&run_link(name, &format!("seed={seed}")), seed, 12);
            session.set_note("why 为什么 <b>&;:%?</b> \u{202e}\u{0}").expect("there is room");
            let link = session.link();
            for text in [link.write(), link.write_as(LinkEncoding::Packed)] {
                let mut again = run(&text, link.scenario.at);
                let (ours, theirs) =
                    (session.view(Language::English), again.view(Language::English));
                assert_eq!(
                    (ours.digest, ours.properties),
                    (theirs.digest, theirs.properties),
                    "{text}"
                );
                assert_eq!(ours.messages, theirs.messages, "{text}");
                assert_eq!((ours.notes, ours.link), (theirs.notes, theirs.link), "{text}");
            }
        }
    }
}

#[test]
fn notes_stay_within_the_link_limits() {
    let mut session = run("#v1/lamport?n=3", 0);
    for nth in 0..120 {
        assert_eq!(session.set_note(&"长".repeat(600)).is_ok(), nth < 100);
        session.step(1);
    }
    let link = session.link();
    assert_eq!(link.scenario.notes.len(), 100);
    assert_eq!(Link::read(&link.write_as(LinkEncoding::Packed)), Ok(link));
}

/// Returns random Chinese text, which compresses worst.
fn chinese(rng: &mut KeyedRng, length: u32) -> String {
    (0..length).filter_map(|_| char::from_u32(0x4e00 + rng.below(20_000))).collect()
}

#[test]
#[ignore = "slow"]
fn largest_allowed_run_survives_link_save_and_export() {
    let mut rng = KeyedRng::keyed(1, RngStream::Workload, 0, 0);
    let mut link = Link::read("#v1/lamport?n=100").expect("it is a link");
    let act = |step| {
        let (x, y) = (rng.below(1001) as i32, rng.below(1001) as i32);
        Intervention {
            step,
            action: Action::Move(ProcessId(rng.below(100)), CanvasPosition { x, y }),
        }
    };
    link.scenario.interventions = (1..=5000).map(act).collect();
    link.scenario.notes = (0..100).map(|step| (step, chinese(&mut rng, 500))).collect();
    for text in [link.write(), link.write_as(LinkEncoding::Packed), link.text()] {
        assert!(Link::read(&text) == Ok(link.clone()), "{} characters are not read", text.len());
    }
    let mut session = open_at_start(link.clone()).expect("it is possible");
    // After a reload, the page restores the run from its saved state.
    let saved =
        Document::restore(&session.serialize_branches()).map(|it| it.link(LinkEncoding::Packed));
    assert!(saved == Ok(link.write_as(LinkEncoding::Packed)), "what was kept is lost");
    let file = json(session.as_mut(), Language::English);
    assert!(import(&file).is_ok_and(|it| it.link().scenario == link.scenario), "the file is lost");
}

#[test]
fn overlong_note_is_truncated_with_an_ellipsis() {
    for (length, shown) in [(499, 499), (500, 500), (501, 499)] {
        let text = "长".repeat(length);
        let link = Link::read(&format!("#v1/paxos?notes=3:{text}")).expect("it is a link");
        let end = if length == shown { "" } else { "…" };
        assert_eq!(link.scenario.notes[&3], "长".repeat(shown) + end);
    }
}

#[test]
fn doubly_percent_encoded_link_opens_with_its_question() {
    let question = Question::task("Break it", "agreement is violated");
    let link = "#v1/paxos?n=3&do=4:crash.0&at=9&notes=9:look%20here";
    let asking = question.clone().in_link(link).expect("the question is complete");
    let escaped = asking.replace('%', "%25").replace('/', "%2F").replace('?', "%3F");
    let escaped = escaped.replace('=', "%3D").replace('&', "%26");
    for text in
        [escaped.clone(), format!("https%3A%2F%2Fexample.org%2F{}", escaped.replace('#', "%23"))]
    {
        assert_eq!(Link::read(&text), Link::read(link), "{text}");
        assert_eq!(Question::of_link(&text), Ok(Some(question.clone())), "{text}");
    }
}

/// Picks a random intervention that a user might make, on a message in flight or a process.
fn random_intervention(view: &RunView, rng: &mut KeyedRng) -> String {
    let any = |rng: &mut KeyedRng, count: usize| rng.below(count as u32) as usize;
    let process = &view.processes[any(rng, view.processes.len())];
    if process.status.name() == "crashed" {
        return format!("recover.{}", process.id);
    }
    if view.messages.is_empty() {
        return format!("crash.{}", process.id);
    }
    let message = &view.messages[any(rng, view.messages.len())];
    let id = &message.id;
    match rng.below(10) {
        0..=3 if !message.held => format!("next.{id}"),
        4..=6 => format!("drop.{id}"),
        7 => format!("dup.{id}"),
        8 => format!("delay.{id}.20"),
        _ => format!("crash.{}", process.id),
    }
}

/// Returns a run with `interventions` random interventions, a few steps apart.
fn run_with_interventions(link: &str, seed: u64, interventions: usize) -> Box<Session> {
    let mut session = run(link, 0);
    let mut rng = KeyedRng::keyed(seed, RngStream::Workload, 1, 0);
    while session.link().scenario.interventions.len() < interventions {
        let steps = 1 + rng.below(4);
        session.step(steps);
        let intervention = random_intervention(&session.view(Language::English), &mut rng);
        // The intervention may be rejected, for example if the receiver is down. Then try another.
        let _ = session.act(&intervention);
    }
    session
}

#[test]
fn link_with_20_interventions_is_under_300_characters() {
    for name in ["paxos?name=two-proposers", "lamport?n=3&name=happened-before"] {
        for seed in 0..sample_size(3, 20) {
            let link = run_with_interventions(&format!("#v1/{name}"), seed, 20).link();
            let text = link.write();
            let shorter = text.len().min(link.write_as(LinkEncoding::Packed).len());
            assert!(shorter < 300, "seed {seed}: {shorter} characters: {text}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn packed_link_with_200_interventions_is_under_1000_characters() {
    for name in ["paxos?proposers=5&retry=20&spread=0", "lamport"] {
        for seed in 0..5 {
            let link = run_with_interventions(&format!("#v1/{name}"), seed, 200).link();
            let packed = link.write_as(LinkEncoding::Packed);
            let length = packed.len();
            assert!(length < 1000, "seed {seed}: {length} characters: {}", link.write());
        }
    }
}

#[test]
fn links_survive_autolinks_that_drop_final_punctuation() {
    let source = include_str!("../../src/protocols/cases/ricart-agrawala/program.py");
    let mut variants = (0..2000).map(|number| pack(&format!("{source}# {number}\n")));
    let code = variants.find(|packed| packed.ends_with('_')).expect("such a program");
    for given in [
        format!("#v1/own?code={code}"),
        format!("#v1/own?fig-if=Q/0/code={code}"),
        "#v1/history?ops=0.w1.0-".to_owned(),
        "#v1/commit?fig-if=Q/0/notes=1:Done.".to_owned(),
        "#v1/chord?nodes=10&fig-if=Q/0/notes=1:Why?".to_owned(),
    ] {
        let document = Document::open(&given).expect(&given);
        for form in [LinkEncoding::Readable, LinkEncoding::Packed] {
            let link = document.link(form);
            assert!(link.ends_with(|c: char| c.is_ascii_alphanumeric() || c == '&'), "{link}");
            assert_eq!(Document::open(&link).expect(&link).link(form), link);
        }
    }
}
