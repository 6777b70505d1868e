//! Tests that every built-in scenario has its expected verdicts, and that violations are due to the
//! injected bug.

use crate::courses::content::scenario_files;
use crate::support::variants::is_overlay;
use bivalent::check::VerdictStatus;
use bivalent::overlay::open::OverlaySession;
use bivalent::protocols::AnyProtocol;
use bivalent::run::{ParameterKind, Protocol, Scenario};
use bivalent::session::{Link, first_link, gallery, open, open_at_start, plain_link};
use bivalent::wire::link::fragment::LinkFragment;
use bivalent::wire::{ExpectedVerdict, InjectedBug, ParameterView, ScenarioView};
use bivalent::words::Language::{Chinese, English};

#[test]
fn every_scenario_has_its_expected_verdicts() {
    let gallery = gallery(English);
    assert!(gallery.protocols.len() >= 2, "the gallery lists the protocols");
    let mut wrong = Vec::new();
    let files = scenario_files();
    let scenarios = files.iter().flat_map(|file| {
        let listed = gallery.protocols.iter().filter(|it| it.name == file.protocol.info().name);
        listed.flat_map(|it| &it.scenarios).map(|scenario| (file.path.display(), scenario))
    });
    for (file, scenario) in scenarios {
        let name = format!("{file}: scenario `{}`", scenario.name);
        let mut session = open(&scenario.link).expect(&name);
        session.seek(scenario.until);
        let verdicts = session.verdicts(English);
        let expects_nothing = scenario.expect.is_empty();
        assert_eq!(expects_nothing, verdicts.is_empty(), "{name} expects nothing");
        for ExpectedVerdict { property, verdict: expected, .. } in &scenario.expect {
            let found = verdicts.iter().find(|(name, _)| name == property);
            let (_, verdict) = found.unwrap_or_else(|| panic!("{name}: no property {property}"));
            if verdict.status != *expected {
                let link = session.link().write();
                let (status, why) = (verdict.status.name(), &verdict.why);
                wrong.push(format!("{name}: {property} {status}, not {expected}: {why}\n  {link}"));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn correct_protocol_survives_every_bug_scenario() {
    let gallery = gallery(English);
    let scenarios = gallery.protocols.iter().flat_map(|protocol| &protocol.scenarios);
    // A scenario that violates the protocol's assumptions shows the limit of a guarantee, not a
    // bug.
    let expects = |s: &ScenarioView, verdict| s.expect.iter().any(|e| e.verdict.name() == verdict);
    let is_overlay_run = |s: &ScenarioView| is_overlay(LinkFragment::read(&s.link).unwrap().name());
    // In an overlay, a bug also makes convergence impossible.
    let is_bug = |s: &ScenarioView| match is_overlay_run(s) {
        true => !s.broken.is_empty(),
        false => !expects(s, "impossible"),
    };
    let violating = scenarios.filter(|s| expects(s, "violated") && is_bug(s));
    let mut tried = 0;
    for scenario in violating {
        let mut link = Link::read(&scenario.link).expect("a built-in link reads");
        if ["attempts", "memory", "own"].contains(&link.scenario.protocol) {
            continue; // These have no correct variant, are about the faults, or are meant to be edited.
        }
        link.scenario.set("bug", "none").expect("every variant can be switched off");
        if link.scenario.protocol == "paxos" {
            link.scenario.set("q1", "0").expect("a majority is a quorum");
        }
        let mut session = open_at_start(link).expect("it opens without the bug");
        session.seek(scenario.until + 400);
        // No algorithm can observe causality outside the system, such as a telephone call.
        let judged =
            session.verdicts(English).into_iter().filter(|(property, _)| *property != "telephone");
        for (property, verdict) in judged {
            let (name, why) = (&scenario.name, &verdict.why);
            assert_ne!(
                verdict.status.name(),
                "violated",
                "{name} without its bug: {property}: {why}"
            );
        }
        tried += 1;
    }
    assert!(tried >= 21, "nine variants of Paxos, two of the clocks, ten of PBFT, not {tried}");
}

/// Returns the names and control runs of the scenarios that have one. A control run omits the cause
/// that the title blames.
fn controls(protocol: &AnyProtocol) -> Vec<(&'static str, Scenario)> {
    protocol.scenarios().into_iter().filter_map(|one| Some((one.name, one.control?))).collect()
}

#[test]
fn control_runs_satisfy_their_properties() {
    let controls: Vec<_> = AnyProtocol::ALL.iter().flat_map(controls).collect();
    assert!(controls.len() >= 2, "the duel, and the price of fast reads");
    for (name, scenario) in controls {
        let at = scenario.at;
        let mut session = open_at_start(Link { scenario, checks: Vec::new() }).expect("it opens");
        session.seek(at);
        for (property, verdict) in session.verdicts(English) {
            if (name, property) == ("too-loyal", "progress") {
                // Only p4 waits, whose links are all cut.
                assert!(verdict.why.starts_with("Still pending at p4:"), "{}", verdict.why);
                continue;
            }
            assert_eq!(verdict.status, VerdictStatus::Holds, "{name}: {property}: {}", verdict.why);
        }
    }
}

/// Returns the injected bugs of a protocol or overlay: (parameter, value, description).
fn injected_bugs(parameters: &[ParameterView]) -> Vec<(String, String, String)> {
    let variants = parameters.iter().filter(|one| ["bug", "variant"].contains(&one.name.as_str()));
    let faults = variants.flat_map(|one| {
        let options = one.options.iter().skip(1);
        options.map(|(value, words)| (one.name.clone(), value.clone(), words.clone()))
    });
    faults.collect()
}

/// Asserts that there is exactly one injected bug and that its title ends with `words`.
fn only(rules: Vec<InjectedBug>, words: &str) -> InjectedBug {
    let [rule] = rules.try_into().expect("one rule is broken");
    assert!(!words.is_empty() && rule.title.ends_with(words), "{}: {words}", rule.title);
    rule
}

#[test]
fn view_names_each_injected_bug_and_how_to_remove_it() {
    let mut tried = 0;
    let both = [English, Chinese].into_iter();
    let all = both.flat_map(|it| gallery(it).protocols.into_iter().map(move |one| (it, one)));
    for (language, protocol) in all {
        let plain = plain_link(&protocol.name);
        let separator = if is_overlay(&protocol.name) { '&' } else { '?' };
        let view = open(&plain).expect("it opens").view(language);
        assert_eq!(view.broken_rules, [], "{plain}");
        for (parameter, value, words) in injected_bugs(&view.parameters) {
            let mut session =
                open(&format!("{plain}{separator}{parameter}={value}")).expect("it opens");
            let rule = only(session.view(language).broken_rules, &words);
            session.set(&rule.parameter, &rule.restored).expect("it can be restored");
            assert_eq!(session.view(language).broken_rules, []);
            session.undo();
            assert_eq!(session.view(language).broken_rules, [rule]);
            tried += usize::from(!is_overlay(&protocol.name));
        }
    }
    let protocols = AnyProtocol::ALL.iter().map(Protocol::info).filter(|it| !is_overlay(it.name));
    let bugs = protocols.flat_map(|it| it.parameters).map(|parameter| match parameter.kind {
        ParameterKind::Variant(options) => options.len() - 1,
        _ => 0,
    });
    assert_eq!(tried, 2 * bugs.sum::<usize>(), "every bug, in both languages");
    assert!(tried >= 2 * 99);
}

#[test]
fn overlay_view_names_each_injected_bug() {
    let mut tried = 0;
    for overlay in gallery(English).overlays {
        let plain = format!("#v1/{}?nodes=64", overlay.name);
        let open = |link: &str| OverlaySession::open(link).expect("it opens");
        let view = open(&plain).view(English);
        assert_eq!(view.broken_rules, [], "{plain}");
        for (parameter, value, words) in injected_bugs(&view.parameters) {
            let mut session = open(&format!("{plain}&{parameter}={value}"));
            let InjectedBug { parameter, restored: value, .. } =
                only(session.view(English).broken_rules, &words);
            let restored = session.set(&parameter, &value);
            assert!(restored.is_ok() && session.view(English).broken_rules.is_empty());
            tried += 1;
        }
    }
    assert_eq!(tried, 5 + 3 + 2, "Pastry, One-Hop and Chord");
}

#[test]
#[ignore = "slow"]
fn no_process_decides_after_termination_is_reported_impossible() {
    let mut impossible = 0;
    let rules =
        "appointed first all all-but-one vote-once vote-again two-phase give-way".split(' ');
    for rule in rules {
        for seed in 0..30 {
            let link = format!(
                "#v1/attempts?n=4&seed={seed}&rule={rule}&crashes=stop.lost.lost.lost&loss=100\
                &proposers=3&storm=12"
            );
            let mut session = open(&link).expect("it opens");
            let mut hopeless = None;
            while session.step(1) == 1 && session.current_step() < 200 {
                let decided =
                    session.view(English).processes.iter().filter(|p| p.decided.is_some()).count();
                let verdicts = session.verdicts(English);
                let (_, termination) =
                    verdicts.iter().find(|(name, _)| *name == "termination").expect("a lane");
                if termination.status.name() == "impossible" {
                    assert!(!termination.why.is_empty());
                    hopeless.get_or_insert(decided);
                }
                let before = hopeless.unwrap_or(decided);
                assert_eq!(
                    decided,
                    before,
                    "{link} at step {}: it came about",
                    session.current_step()
                );
            }
            impossible += usize::from(hopeless.is_some());
        }
    }
    assert!(impossible >= 30, "only {impossible} runs came to nothing");
}

#[test]
fn every_injected_bug_has_a_scenario_that_exposes_it() {
    for protocol in gallery(English).protocols {
        let view = open(&plain_link(&protocol.name)).expect("it opens").view(English);
        for (parameter, value, words) in injected_bugs(&view.parameters) {
            let exposes_bug = |scenario: &ScenarioView| {
                scenario.broken == [(parameter.clone(), value.clone())]
                    && scenario
                        .expect
                        .iter()
                        .any(|expected| expected.verdict != VerdictStatus::Holds)
            };
            assert!(protocol.scenarios.iter().any(exposes_bug), "{}: {words}", protocol.name);
        }
    }
}

#[test]
fn starter_scenarios_exist() {
    let gallery = gallery(English);
    assert!((3..=5).contains(&gallery.start.len()));
    for (protocol, name) in &gallery.start {
        let protocol = gallery.all().find(|one| one.name == *protocol).expect("an algorithm");
        assert!(protocol.scenarios.iter().any(|one| one.name == *name), "{name}");
    }
}

#[test]
fn modified_scenario_is_marked_and_loses_its_description() {
    let mut session = open("#v1/pbft?name=one-request&loss=25&do=13:crash.0").expect("it opens");
    let view = session.view(English);
    assert_eq!(view.title, "One request, changed");
    assert_eq!(view.about, AnyProtocol::Pbft.info().summary.en);
    let view = session.view(Chinese);
    assert_eq!(view.title, "一个请求（已修改）");

    // An intervention that replaces the scenario's own later ones.
    let mut session =
        open("#v1/pbft?name=view-change&requests=3&do=13:crash.0;58:recover.0").expect("it opens");
    assert_eq!(session.view(English).title, "A crashed primary returns as a backup");
    session.seek(20);
    session.act("pause.1").expect("it is possible");
    assert_eq!(session.view(English).title, "A crashed primary returns as a backup, changed");
    session.undo();
    assert_eq!(session.view(English).title, "A crashed primary returns as a backup");

    // A scenario that invites interventions keeps its title after one.
    let mut session = open(&first_link()).expect("it opens");
    let invitation = session.view(English).title;
    session.act("crash.0").expect("it is possible");
    assert_eq!(session.view(English).title, invitation);
    session.set("n", "5").expect("a good value");
    assert_eq!(session.view(English).title, "Naive consensus, changed");
}

#[test]
#[ignore = "slow"]
fn inapplicable_scenario_interventions_are_dropped_with_one_warning() {
    let gallery = gallery(English);
    let scenarios = gallery.protocols.iter().flat_map(|protocol| &protocol.scenarios);
    let mut changed = 0;
    for scenario in scenarios.filter(|scenario| scenario.link.contains("do=")) {
        let mut session = open(&scenario.link).expect("a built-in link opens");
        for n in ["5", "4"] {
            let interventions = session.link().scenario.interventions;
            if session.set("n", n).is_err() {
                continue;
            }
            session.seek(interventions.last().map_or(0, |act| act.step));
            let left = session.link().scenario.interventions;
            assert!(left.iter().all(|act| interventions.contains(act)), "{}", scenario.link);
            let view = session.view(English);
            let said = view.warnings.iter().filter(|said| said.ends_with(" removed.")).count();
            assert_eq!(said, usize::from(left.len() < interventions.len()), "{}", scenario.link);
            let refused = view.warnings.iter().any(|said| said.contains("was not possible"));
            assert!(!refused, "{}: {:?}", scenario.link, view.warnings);
            changed += said;
        }
    }
    assert!(changed > 10, "{changed} runs were changed");
}
