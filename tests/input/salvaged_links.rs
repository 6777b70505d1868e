//! Tests salvaging: a truncated or corrupted link still shows its readable part.

use bivalent::session::{Link, Session, open, open_leniently};
use bivalent::wire::link::fragment::LinkEncoding;
use bivalent::words::Language;
use bivalent_testing::sample_size;
use proptest::prelude::*;

const LINK: &str = "#v1/paxos?n=3&seed=7&do=3:crash.0;9:recover.0;12:crash.1;20:recover.1&at=30";

/// Salvages a link as the page does. Returns the run or the error message.
fn salvaged(link: &str) -> Result<Box<Session>, String> {
    open_leniently(link).map_err(|error| error.to_string())
}

fn packed() -> String {
    let interventions: Vec<String> = (1..120)
        .map(|k| format!("{}:move.{}.{}.{}", 2 * k, k % 7, k * k * 37 % 1000, k * k * k % 997))
        .collect();
    let link = format!("#v1/paxos?n=7&do={}&at=300", interventions.join(";"));
    Link::read(&link).expect("a good link").write_as(LinkEncoding::Packed)
}

#[test]
fn corrupted_intervention_shows_the_run_up_to_the_previous_one() {
    let mut session =
        salvaged(&LINK.replace("12:crash", "12:crush")).expect("something can be shown");
    let view = session.view(Language::English);
    assert_eq!(view.step, 9, "at the last act that could be read");
    let expected = "This link is incomplete; a chat app may have truncated it. Shown up to step 9.";
    assert_eq!(view.warnings, [expected], "in the words of a reader, not of a link");
    let mut whole = open(LINK).expect("a good link");
    whole.seek(9);
    assert_eq!(view.digest, whole.view(Language::English).digest, "it is the prefix of that run");
    assert!(session.view(Language::Chinese).warnings[0].contains("第 9 步"));
}

#[test]
fn truncated_link_gives_one_plain_warning() {
    for end in ["cra", "crash", "crash.", "12:crash.1&at=", "12:crash.1&at=30&d=5f"] {
        let link = format!("#v1/paxos?n=3&seed=7&do=3:crash.0;{end}");
        let mut session = salvaged(&link).expect("something can be shown");
        let warnings = session.view(Language::English).warnings;
        assert_eq!(warnings.len(), 1, "{link}");
        assert!(warnings[0].contains("a chat app may have truncated it"), "{warnings:?}");
    }
}

#[test]
fn link_survives_its_sentence_html_escapes_and_tracking_parameters() {
    let links = [
        LINK.to_owned(),
        format!("{LINK}&d=5f3c"),
        format!("{LINK}&fig-view=stage,grid"),
        "#v1/paxos".to_owned(),
        packed(),
    ];
    let endings =
        ["", ".", ").", "。很好", "%E3%80%82%E5%BE%88", "&utm_source=x", "?utm_source=x&fbclid=y"];
    for link in links {
        let sent = Link::read(&link).expect(&link).scenario;
        for received in endings.map(|ending| format!("{link}{ending}")) {
            for received in [received.replace('&', "&amp;"), received] {
                assert!(Link::read(&received).expect(&received).scenario == sent, "{received}");
            }
        }
    }

    let titled = Link::read(&format!("{LINK}&fig-title=好。Done.")).expect("a good link");
    assert_eq!(titled.scenario.figure.title.as_deref(), Some("好。Done."));
}

#[test]
fn unreadable_field_is_ignored() {
    let mut session =
        salvaged(&LINK.replace("seed=7", "seed=seven")).expect("something can be shown");
    let view = session.view(Language::English);
    assert_eq!((view.step, view.processes.len()), (30, 3));
    assert!(view.warnings[0].starts_with("Part of this link"), "{:?}", view.warnings);
}

#[test]
fn invalid_input_ends_the_salvaged_prefix() {
    let link = "#v1/paxos?n=3&do=3:crash.0;5:ask.1.sing;9:recover.0&at=30";
    let view = salvaged(link).expect("something can be shown").view(Language::English);
    assert_eq!(view.step, 3);
    assert!(view.warnings[0].contains("up to step 3"), "{:?}", view.warnings);
}

#[test]
fn truncated_packed_link_shows_its_prefix() {
    let packed = packed();
    let whole = Link::read(&packed).expect("a good link").scenario.interventions;
    let cut = &packed[..packed.len() * 3 / 4];
    let mut session = salvaged(cut).expect("something can be shown");
    let interventions = session.link().scenario.interventions;
    assert!(
        interventions.len() > 5 && interventions.len() < whole.len(),
        "{} of {}",
        interventions.len(),
        whole.len()
    );
    assert_eq!(interventions[..], whole[..interventions.len()]);
    assert!(session.view(Language::English).warnings[0].contains("incomplete"));
}

#[test]
fn newer_version_link_is_salvaged_with_a_warning() {
    let view = salvaged(&LINK.replace("v1", "v2")).expect("something").view(Language::English);
    assert!(view.warnings[0].contains("newer version"), "{:?}", view.warnings);
    let error = salvaged("#v2/tomorrow?x=1").err().expect("nothing can be shown");
    assert!(error.contains("`v2`"), "{error}");
}

#[test]
fn unsalvageable_text_is_an_error() {
    for text in ["", "#", "#hello", "#v1/", "#v1/pacsos?n=3", "#v1z/", "#v1z/!!!", "#v1z/AAAA"] {
        assert!(salvaged(text).is_err(), "{text:?}");
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(sample_size(24, 256)))]

    #[test]
    fn salvaging_never_panics(cut in 0usize..400, index in 0usize..400, letter in "[!-~]") {
        for link in [LINK.to_owned(), packed()] {
            let cut: String = link.chars().take(cut).collect();
            let _ = salvaged(&cut);
            let changed: String = link
                .chars()
                .enumerate()
                .map(|(i, c)| if i == index { letter.clone() } else { c.to_string() })
                .collect();
            let _ = salvaged(&changed);
        }
    }
}
