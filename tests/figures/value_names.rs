//! Tests that an author's names replace the values and processes in every text of a run, and nothing else.

use bivalent::protocols::AnyProtocol;
use bivalent::run::Protocol;
use bivalent::session::{Document, Link, link_of, open_at_link_step};
use bivalent::wire::link::fragment::pack;
use bivalent::words::Language;
use bivalent_testing::sample;

/// Returns the view and the events of a run, as JSON.
fn texts(link: &str, language: Language) -> String {
    let mut run = open_at_link_step(Link::read(link).expect("it is a link")).expect("it opens");
    let mut view = run.view(language);
    // The challenges are about their own runs, which have no names.
    (view.screen.challenge, view.screen.ladder) = (String::new(), None);
    serde_json::to_string(&(run.events(0, view.step.min(200) + 1, language), view))
        .expect("it is data")
}

#[test]
fn no_placeholder_reaches_a_view() {
    for protocol in AnyProtocol::ALL {
        for built_in in sample(protocol.scenarios()) {
            let link = link_of(built_in.scenario);
            assert!(!texts(&link, Language::Chinese).contains('\u{2060}'), "{link}");
        }
    }
}

#[test]
fn names_replace_values_but_not_rounds_or_counts() {
    for (run, expected) in [
        ("ben-or?n=3&at=40", &["round 1: tea", "reports jam", "votes for "][..]),
        ("dls?n=3&at=40", &["locks tea in phase 1"]),
        ("chandra-toueg?n=3&at=20", &["estimate is jam", "p1 proposes Y"]),
        ("raft?n=1&do=2:ask.0.command.1&at=2", &["command jam", "term 1"]),
        (
            "register?n=3&operations=1&bug=own-copy&do=fire.0-1;next.0-1;next.1-1;next.0-3;next.1-2;fire.2-1&at=6",
            &["read tea after jam had been written"],
        ),
    ] {
        let all = texts(&format!("#v1/{run}&fig-values=0:tea,1:jam"), Language::English);
        for text in expected {
            assert!(all.contains(text), "{run}: {text}");
        }
    }
}

#[test]
fn messages_and_reports_of_a_register_have_the_names() {
    let run = "#v1/register?n=3&operations=0&do=ask.0.write;14:ask.1.read&fig-values=0:tea,1:jam";
    for step in 2..28 {
        let all = texts(&format!("{run}&at={step}"), Language::English);
        assert!(all.contains("jam"), "step {step}: {all}");
        for number in [r#""text":"0""#, r#""text":"1""#, r#""short":"1""#, "value 1"] {
            assert!(!all.contains(number), "step {step} has {number}: {all}");
        }
    }
}

#[test]
fn no_note_or_title_renames_a_value() {
    let names = |link: &str| {
        let run = open_at_link_step(Link::read(link).expect(link)).expect(link);
        run.value_names(Language::English)
    };
    for protocol in ["paxos", "ben-or", "dls", "chandra-toueg", "attempts", "initially-dead"] {
        let link = format!("#v1/{protocol}?n=3");
        for field in ["notes=1:", "fig-title=", "fig-about="] {
            for text in ["Ballot%201", "0", "2%20of%203", "X"] {
                assert_eq!(names(&format!("{link}&{field}{text}")), names(&link), "{protocol}");
            }
        }
    }
}

/// A program in which `p2` is every kind of data, while the third process does nothing.
const DATA: &str = r#"# About p2.
title: show = "Partition p2"
p2 = []
role: show = "owns p2"
log: show = p2

def on_start():
    if me == 0:
        send(1, "p2", "p2", {"p2": 1})
        set_timer("check_p2", 500)

def on_p2(sender, key, table):
    p2.append(key)
    print("got", key)
    deliver(key)
    send(0, "done", key)

def on_done(sender, key):
    deliver("not p2")
    ignore("p2 is taken")

def on_check_p2():
    p2.append({}["p2"])

def never_p2_owned(processes):
    return "p2" in processes[1].p2
"#;

#[test]
fn names_leave_the_data_of_a_program_alone() {
    for language in [Language::English, Language::Chinese] {
        for step in 0..4 {
            let [data, control] = [DATA, &DATA.replace("p2", "q2")].map(|source| {
                let link =
                    format!("#v1/own?n=3&code={}&fig-names=Ann,Bo,Cyril&at={step}", pack(source));
                texts(&link, language)
            });
            assert!(data.contains("key p2, table {'p2': 1}"), "{data}");
            assert_eq!(data.matches("Cyril").count(), control.matches("Cyril").count(), "{data}");
            assert!(!data.contains('\u{2063}'), "{data}");
        }
    }
}

#[test]
fn name_of_a_value_is_not_taken_for_a_process() {
    let all = texts("#v1/dls?n=3&at=40&fig-values=0:p1&fig-names=Ann,Bo,Cy", Language::English);
    assert!(all.contains("locks p1 in phase 1") && !all.contains("locks Bo"));
}

#[test]
fn bugs_and_their_options_have_the_names() {
    let all = texts("#v1/mutex?n=3&bug=scheduler&fig-names=Ann,Bo,Cy", Language::English);
    assert!(all.contains("Ann alone grants") && !all.contains("p0"), "{all}");
}

#[test]
fn errors_name_processes_but_quote_input_unchanged() {
    let mut run = Document::open("#v1/paxos?n=3&fig-names=Ann,Bo,Cy").expect("it opens");
    let mut error = |action| run.act(action, Language::English).expect_err("it is refused");
    assert!(error("recover.0").contains("Ann"));
    assert!(error("p0").contains("`p0`"));
}
