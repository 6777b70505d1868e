//! Tests untrusted input: every invalid input gets an error that says what is wrong and what is
//! allowed, and nothing panics.
//!
//! Links, embeds and the script interface all accept untrusted text. Rejected input leaves the
//! state unchanged. A well-formed but inapplicable intervention, such as one on a missing process,
//! becomes a no-op step with a warning.

use base64ct::{Base64UrlUnpadded, Encoding};
use bivalent::session::open;
use bivalent::wire::{Answer, Command, Request, Response, RunView};
use bivalent::words::Language;
use bivalent::worker::Worker;
use miniz_oxide::deflate::compress_to_vec;
use std::assert_matches;

/// Sends a command to the worker and returns its answer.
fn answer(worker: &mut Worker, command: Command) -> Answer {
    let mut answers = Vec::new();
    worker.handle(
        Request { id: 7, command, events_from: None },
        &mut |Response { id, answer, .. }| {
            assert_eq!(id, 7);
            answers.push(answer);
        },
    );
    assert_eq!(answers.len(), 1, "a request has one answer");
    answers.remove(0)
}

/// Asserts that the link is rejected with a message that contains all of `words`.
fn assert_link_rejected(link: &str, words: &[&str]) {
    let shown: String = link.chars().take(80).collect();
    let Err(error) = open(link) else { panic!("{shown} was opened") };
    assert_mentions(&error.to_string(), words, &shown);
    // The worker gives the same error and keeps its state, both without and with an open run.
    let mut worker = Worker::default();
    let command = || Command::Open { link: link.to_owned() };
    assert_eq!(answer(&mut worker, command()), Answer::Error { message: error.to_string() });
    let before = opened(&mut worker, "#v1/paxos?seed=3&at=5");
    assert_matches!(answer(&mut worker, command()), Answer::Error { .. });
    assert_eq!(view_after(&mut worker, Command::View), before, "{shown} changed something");
}

fn assert_mentions(message: &str, words: &[&str], what: &str) {
    for word in words {
        assert!(message.contains(word), "{what}: `{word}` is not in: {message}");
    }
    let length = message.chars().count();
    assert!(length < 700, "{what}: a message of {length} characters");
}

fn view_after(worker: &mut Worker, command: Command) -> RunView {
    match answer(worker, command) {
        Answer::View(view) => *view,
        other => panic!("no view but {other:?}"),
    }
}

fn opened(worker: &mut Worker, link: &str) -> RunView {
    view_after(worker, Command::Open { link: link.to_owned() })
}

/// Asserts that the command is rejected with a message that contains all of `words`, and changes
/// nothing.
fn assert_command_rejected(command: Command, words: &[&str]) {
    let mut worker = Worker::default();
    let before = opened(&mut worker, "#v1/paxos?seed=3&at=5");
    let what = format!("{:.80}", format!("{command:?}"));
    match answer(&mut worker, command) {
        Answer::Error { message } => assert_mentions(&message, words, &what),
        other => panic!("{what} was carried out: {other:?}"),
    }
    assert_eq!(view_after(&mut worker, Command::View), before, "{what} changed something");
}

fn assert_intervention_rejected(act: &str, words: &[&str]) {
    assert_command_rejected(Command::Act { act: act.to_owned() }, words);
}

fn assert_setting_rejected(parameter: &str, value: &str, words: &[&str]) {
    let command = Command::Set { parameter: parameter.to_owned(), value: value.to_owned() };
    assert_command_rejected(command, words);
    assert_link_rejected(&format!("#v1/paxos?{parameter}={value}"), words);
}

fn packed(text: &[u8]) -> String {
    format!("#v1z/{}", Base64UrlUnpadded::encode_string(&compress_to_vec(text, 9)))
}

#[test]
fn malformed_link_error_shows_the_syntax() {
    for text in ["#", "hello", "#hello", "paxos?n=5", "#/", "#1/paxos", "\u{0}", "#version-1/paxos"]
    {
        assert_link_rejected(text, &["not a link", "#v1/PROTOCOL?", "#v1/paxos?n=5"]);
    }
}

#[test]
fn unknown_version_error_names_the_supported_version() {
    assert_link_rejected("#v2/paxos?n=5", &["`v2`", "v1"]);
    assert_link_rejected("#v1zz/paxos", &["`v1zz`", "v1"]);
    assert_link_rejected("#v/paxos", &["`v`", "v1"]);
}

#[test]
fn unknown_protocol_error_lists_the_protocols() {
    for name in ["zab", "Paxos", "paxos2", "", "pax%6fs", "帕克索斯", "../paxos", "paxos/"] {
        assert_link_rejected(&format!("#v1/{name}?n=5"), &["no protocol", "paxos", "lamport"]);
    }
}

#[test]
fn out_of_range_error_names_field_and_range() {
    for n in [
        "0",
        "101",
        "1000000000",
        "99999999999999999999",
        "-1",
        "5.0",
        "five",
        "",
        "0x5",
        "٥",
        "1e9",
    ] {
        assert_setting_rejected("n", n, &["`n`", "between 1 and 100"]);
    }
    for (field, range) in [
        ("loss", "between 0 and 1000"),
        ("dup", "between 0 and 1000"),
        ("reorder", "between 0 and 1000"),
        ("jitter", "between 0 and 10000"),
        ("fifo", "between 0 and 1"),
        ("storm", "between 0 and 1000"),
        ("proposers", "between 0 and 100"),
        ("retry", "between 1 and 60000"),
    ] {
        for value in ["1000000", "-1", "many", "", "1,5", "\u{1F600}"] {
            assert_setting_rejected(field, value, &[&format!("`{field}`"), range]);
        }
    }
    assert_setting_rejected(
        "seed",
        "18446744073709551616",
        &["`seed`", "between 0 and 18446744073709551615"],
    );
}

#[test]
fn invalid_choice_error_lists_the_choices() {
    assert_setting_rejected("bug", "everything", &["`bug`", "none", "late-persist"]);
    assert_setting_rejected("elect", "maybe", &["`elect`", "off, on"]);
    assert_setting_rejected("schedule", "soon", &["`schedule`", "timed", "async", "gst."]);
    assert_setting_rejected("schedule", "gst.4294967296", &["`schedule`", "gst."]);
    assert_setting_rejected(
        "crashes",
        "stable.lost.perhaps",
        &["`crashes`", "stop", "stable", "amnesia"],
    );
    assert_setting_rejected("crashes", "stable.lost.lost.lost.lost", &["`crashes`"]);
    let all = "n, seed, schedule, crashes, loss, dup, reorder, jitter, fifo, storm, event-clocks, \
        proposers, values";
    assert_setting_rejected("colour", "red", &["`colour`", all]);
}

#[test]
fn errors_truncate_very_long_values() {
    let long = "x".repeat(5000);
    for field in ["n", "seed", "bug", "retry", "schedule", "crashes", "colour"] {
        assert_setting_rejected(field, &long, &[field]);
    }
    assert_setting_rejected(&long, "1", &["no parameter"]);
    assert_link_rejected(&format!("#v1/{long}"), &["no protocol"]);
    assert_link_rejected(&format!("#v1/paxos?do=1:{long}.0"), &["expected one of", "crash"]);
    assert_link_rejected(&format!("#v1/paxos?do={long}:crash.0"), &["STEP"]);
    assert_link_rejected(&format!("#v1/paxos?do=1:ask.0.{long}"), &["ask.1.propose.7"]);
    assert_intervention_rejected(&long, &["expected one of", "crash"]);
    assert_intervention_rejected(&format!("crash.{long}"), &["a process"]);
}

#[test]
fn steps_are_bounded_and_in_order() {
    assert_link_rejected("#v1/paxos?at=200001", &["`at`", "between 0 and 200000"]);
    assert_link_rejected("#v1/paxos?at=-1", &["`at`", "between 0 and 200000"]);
    assert_link_rejected("#v1/paxos?at=soon", &["`at`", "between 0 and 200000", "`soon`"]);
    assert_link_rejected("#v1/paxos?do=200001:crash.0", &["`do`", "200000"]);
    assert_link_rejected("#v1/paxos?do=4294967296:crash.0", &["STEP"]);
    assert_link_rejected("#v1/paxos?do=0:crash.0", &["STEP"]);
    assert_link_rejected("#v1/paxos?do=5:crash.0;5:crash.1", &["`do`", "must increase", "5"]);
    assert_link_rejected("#v1/paxos?do=5:crash.0;4:crash.1", &["`do`", "must increase", "4"]);
    assert_link_rejected("#v1/paxos?notes=200001:late", &["`notes`", "between 0 and 200000"]);
    assert_link_rejected("#v1/paxos?notes=hello", &["`notes`", "STEP:TEXT"]);
    assert_link_rejected("#v1/paxos?notes=1:%ff", &["`notes`", "STEP:TEXT"]);
    assert_link_rejected("#v1/paxos?d=12345", &["`d`", "four hexadecimal digits"]);
    assert_link_rejected("#v1/paxos?d=wxyz", &["`d`", "four hexadecimal digits"]);
    assert_link_rejected("#v1/paxos?d=+123", &["`d`", "four hexadecimal digits"]);
    assert_link_rejected("#v1/paxos?name=two%20proposers", &["`name`", "letters"]);
    assert_link_rejected(&format!("#v1/paxos?name={}", "a".repeat(41)), &["`name`", "at most 40"]);
}

#[test]
fn malformed_intervention_error_shows_an_example() {
    for (act, form) in [
        ("crash", "crash.0"),
        ("crash.p0", "crash.0"),
        ("crash.0.1", "crash.0"),
        ("crashduring.0", "crashduring.0.1"),
        ("recover.0.everything", "recover.0.nothing"),
        ("drop.2", "drop.2-4"),
        ("drop.2-4.0", "drop.2-4"),
        ("drop.2-4.65536", "drop.2-4"),
        ("drop.-1-4", "drop.2-4"),
        ("delay.2-4", "delay.2-4.20"),
        ("delay.2-4.3600001", "delay.2-4.20"),
        ("fire.2", "fire.2-3"),
        ("ask.1", "ask.1.propose.7"),
        ("ask.1.", "ask.1.propose.7"),
        ("ask.1.propose 7", "ask.1.propose.7"),
        ("ask.1.%3C.7", "ask.1.propose.7"),
        ("move.2.300", "move.2.300.400"),
        ("move.2.300.4e2", "move.2.300.400"),
        ("clock.2.-5", "clock.2.-5.100"),
        ("clock.2.99999999999.0", "clock.2.-5.100"),
        ("cut.0", "cut.0-1"),
        ("heal.0-", "heal.0-1"),
        ("split.", "split.0-1"),
        ("split.0-", "split.0-1"),
        ("join.1", "join"),
        ("link.all.50", "link.all.50.0.0"),
        ("link.some.50.0.0", "link.all.50.0.0"),
        ("link.all.70000.0.0", "link.all.50.0.0"),
        ("schedule.", "schedule.gst.300"),
        ("crashes.", "crashes.stable.lost.kept.lost"),
    ] {
        assert_intervention_rejected(act, &["expected", form]);
        assert_link_rejected(&format!("#v1/paxos?do=3:{act}"), &["expected", form]);
    }
    for act in ["", ".", "explode.0", "CRASH.0", "崩溃.0", "crash\u{0}.0", "3:crash.0"] {
        assert_intervention_rejected(act, &["expected one of", "crash", "crashes"]);
    }
}

#[test]
fn inapplicable_intervention_error_gives_the_reason() {
    assert_intervention_rejected("crash.5", &["no process p5", "p0 to p4"]);
    assert_intervention_rejected("crash.4294967295", &["no process", "p0 to p4"]);
    assert_intervention_rejected("split.0-9", &["no process p9", "p0 to p4"]);
    assert_intervention_rejected("recover.0", &["p0 is not down"]);
    assert_intervention_rejected("resume.0", &["p0 is not paused"]);
    assert_intervention_rejected("drop.0-999", &["not in flight"]);
    assert_intervention_rejected("drop.9-1", &["not in flight"]);
    assert_intervention_rejected("next.4294967295-4294967295", &["not in flight"]);
    assert_intervention_rejected("dup.0-1.7", &["not in flight"]);
    assert_intervention_rejected("release.0-999", &["not in flight"]);
    assert_intervention_rejected("fire.0-999", &["timer", "not pending"]);
    assert_intervention_rejected("move.0.-1.5", &["x must be between 0 and 1000"]);
    assert_intervention_rejected("move.0.5.2000000000", &["y must be between 0 and 1000"]);
    assert_intervention_rejected("clock.0.0.500001", &["drift must be between -500000 and 500000"]);
    assert_intervention_rejected(
        "clock.0.0.-2147483648",
        &["drift must be between -500000 and 500000"],
    );
    assert_intervention_rejected("link.all.1001.0.0", &["loss must be between 0 and 1000"]);
    assert_intervention_rejected("link.0-1.0.0.65535", &["reorder must be between 0 and 1000"]);
    assert_intervention_rejected("cut.0-0", &["p0", "itself"]);
    assert_intervention_rejected("cut.0-7", &["no process p7"]);
    assert_intervention_rejected("heal.0-1", &["not cut"]);
}

#[test]
fn invalid_input_error_lists_the_valid_inputs() {
    assert_intervention_rejected("ask.0.dance", &["`dance`", "propose", "ballot"]);
    assert_intervention_rejected("ask.0.propose", &["`propose`", "between 0 and 999"]);
    assert_intervention_rejected("ask.0.propose.1000", &["`propose`", "between 0 and 999"]);
    assert_intervention_rejected("ask.0.propose.-1", &["`propose`", "between 0 and 999"]);
    assert_intervention_rejected("ask.0.ballot.3", &["`ballot`", "no number"]);
    assert_link_rejected("#v1/paxos?do=3:ask.0.dance", &["propose"]);
    assert_link_rejected("#v1/lamport?do=3:ask.0.send.100", &["`send`", "between 0 and 99"]);
}

#[test]
fn unknown_branches_are_rejected() {
    for branch in [1, u32::MAX] {
        assert_command_rejected(Command::Branch { branch }, &["no branch", &branch.to_string()]);
    }
}

#[test]
fn oversized_link_error_names_the_limit() {
    let interventions = |count: u32| {
        let interventions: Vec<String> = (1..=count).map(|step| format!("{step}:join")).collect();
        format!("#v1/paxos?do={}", interventions.join(";"))
    };
    assert!(open(&interventions(5000)).is_ok());
    assert_link_rejected(&interventions(5001), &["`do`", "too many", "5000"]);
    let notes: Vec<String> = (0..101).map(|step| format!("{step}:x")).collect();
    assert_link_rejected(
        &format!("#v1/paxos?notes={}", notes.join(";")),
        &["`notes`", "too many", "100"],
    );
    assert_link_rejected(
        &format!("#v1/paxos?d={}", ["0000"; 65].join(".")),
        &["`d`", "too many", "64"],
    );
    assert_link_rejected(
        &format!("#v1/paxos?{}", "n=5&".repeat(600_000)),
        &["too long", "2097152"],
    );
    assert_link_rejected(
        &format!("#v1/paxos?do=1:split.{}", vec!["0"; 1001].join("-")),
        &["split.0-1"],
    );
}

#[test]
fn damaged_packed_links_and_decompression_bombs_are_rejected() {
    for text in ["", "A", "AAAA", "????", "////", "汉字", "AA==", "3Z1", "_____"] {
        assert_link_rejected(&format!("#v1z/{text}"), &["packed", "damaged"]);
    }
    let good = packed(b"paxos?n=5&do=3c0;2c1&at=20");
    assert!(open(&good).is_ok());
    assert_link_rejected(&good[..good.len() - 3], &["damaged"]);
    assert_link_rejected(&packed(b"paxos?n=5&do=crash"), &["damaged"]);
    assert_link_rejected(&packed(b"paxos?n=5&do=3"), &["damaged"]);
    assert_link_rejected(&packed(b"paxos?n=5&do=3Z0"), &["damaged"]);
    assert_link_rejected(&packed(b"paxos?n=5&do=3c0;0c1"), &["must increase"]);
    assert_link_rejected(&packed(b"paxos?n=5&do=4294967295c0"), &["200000"]);
    assert_link_rejected(&packed(b"\xff\xfe\xfd"), &["damaged"]);
    assert_link_rejected(&packed(b"zab"), &["no protocol"]);
    // Deflate shrinks this about a thousandfold: 40 MB of zeros fit in a link of legal length.
    let bomb = packed(&vec![b'0'; 40_000_000]);
    assert!(bomb.len() < 60_000, "{}", bomb.len());
    assert_link_rejected(&bomb, &["too long", "unpacked"]);
}

#[test]
fn inapplicable_intervention_in_a_link_is_a_no_op_with_a_warning() {
    let link =
        "#v1/paxos?n=3&do=2:crash.77;4:drop.1-999;6:recover.0;8:fire.0-99;9:split.0-50&at=20";
    let mut session = open(link).expect("it is well formed");
    session.seek(20);
    let warnings = session.view(Language::English).warnings;
    assert_eq!(warnings.len(), 5, "{warnings:?}");
    for (warning, step) in warnings.iter().zip([2, 4, 6, 8, 9]) {
        assert_mentions(warning, &[&format!("Step {step} "), "changed nothing"], link);
    }
    assert_eq!(session.current_step(), 20, "the run goes on");
}

#[test]
fn seek_beyond_the_end_stops_at_the_end() {
    let mut worker = Worker::default();
    let end = opened(&mut worker, "#v1/paxos?n=3&at=200000");
    assert!(end.step < 200_000 && end.quiescent);
    for step in [end.step + 1, 200_001, u32::MAX] {
        assert_eq!(view_after(&mut worker, Command::Seek { step }).digest, end.digest);
    }
    assert_eq!(view_after(&mut worker, Command::Step { steps: u32::MAX }).step, end.step);
    assert_eq!(view_after(&mut worker, Command::Back { steps: u32::MAX }).step, 0);
    let far = answer(&mut worker, Command::Events { from: u32::MAX, to: 0 });
    assert_matches!(far, Answer::Events(events) if events.events.is_empty());
    let all = answer(&mut worker, Command::Events { from: 0, to: u32::MAX });
    assert_matches!(all, Answer::Events(events) if events.events.len() as u32 == end.step + 1);
}

#[test]
fn commands_fail_before_a_run_is_open() {
    for command in [
        Command::Step { steps: 1 },
        Command::Back { steps: 1 },
        Command::Seek { step: 1 },
        Command::Act { act: "crash.0".to_owned() },
        Command::Undo,
        Command::Redo,
        Command::Branch { branch: 0 },
        Command::Note { text: "hello".to_owned() },
        Command::Set { parameter: "n".to_owned(), value: "5".to_owned() },
        Command::Events { from: 0, to: 1 },
        Command::View,
    ] {
        match answer(&mut Worker::default(), command) {
            Answer::Error { message } => {
                assert_mentions(&message, &["nothing is open", "link"], "closed")
            }
            other => panic!("something was open: {other:?}"),
        }
    }
}

#[test]
fn notes_preserve_arbitrary_text() {
    let nasty = "<script>alert(1)</script>&n=1#v2/;:%00\u{202e}\u{0}\u{feff}👩‍👩‍👧";
    let mut worker = Worker::default();
    opened(&mut worker, "#v1/lamport?n=3&at=4");
    let view = view_after(&mut worker, Command::Note { text: nasty.to_owned() });
    assert_eq!(view.notes[0].text, nasty);
    assert_eq!(opened(&mut worker, &view.link).notes, view.notes);
    let endless = Command::Note { text: "é".repeat(1_000_000) };
    assert_eq!(view_after(&mut worker, endless).notes[0].text.chars().count(), 500);
}

#[test]
fn undo_and_redo_without_history_are_no_ops() {
    let mut worker = Worker::default();
    let before = opened(&mut worker, "#v1/paxos?at=9");
    assert_eq!(view_after(&mut worker, Command::Undo), before);
    assert_eq!(view_after(&mut worker, Command::Redo), before);
}

#[test]
fn extreme_settings_do_not_panic() {
    for link in [
        "#v1/paxos?n=100&proposers=100&storm=1000&loss=500&dup=1000&reorder=1000",
        "#v1/paxos?n=1&storm=1000&schedule=async&crashes=stop.kept.lost.kept",
        "#v1/lamport?n=100&storm=1000&dup=1000&schedule=gst.300&crashes=amnesia.kept.kept.kept",
        "#v1/lamport?n=1&pace=1&storm=1000&fifo=1",
        "#v1/paxos?n=2&proposers=0&jitter=10000&seed=18446744073709551615",
    ] {
        let mut session = open(link).expect("it is well formed");
        session.seek(3000);
        session.view(Language::Chinese);
        session.seek(7);
        session.view(Language::English);
    }
}
