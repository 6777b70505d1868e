//! Tests the worker through the commands that the page sends.

use bivalent::session::gallery;
use bivalent::wire::{
    Answer, Command, ExportFormat, FigureOptions, FileContent, Move, MoveRules, Request, RunView,
    StopCondition, pack, unpack,
};
use bivalent::words::Language;
use bivalent::worker::Worker;
use std::collections::BTreeSet;

fn ask(worker: &mut Worker, command: Command) -> Answer {
    let mut answers = Vec::new();
    worker.handle(Request { id: 7, command, events_from: None }, &mut |response| {
        answers.push(response)
    });
    assert_eq!(answers.len(), 1, "one request has one answer");
    assert_eq!(answers[0].id, 7, "and the answer bears its number");
    answers.remove(0).answer
}

fn view(worker: &mut Worker, command: Command) -> RunView {
    match ask(worker, command) {
        Answer::View(view) => *view,
        other => panic!("expected a view, not {other:?}"),
    }
}

fn error(worker: &mut Worker, command: Command) -> String {
    match ask(worker, command) {
        Answer::Error { message } => message,
        other => panic!("expected an error, not {other:?}"),
    }
}

fn act(text: &str) -> Command {
    Command::Act { act: text.to_owned() }
}

#[test]
fn script_may_give_the_rules_of_a_move_as_rewinds() {
    let cases = [
        (r#""rules": "freePlay""#, Some(MoveRules::FreePlay)),
        (r#""rules": "paused""#, Some(MoveRules::Paused)),
        (r#""rewinds": true"#, Some(MoveRules::FreePlay)),
        (r#""rewinds": false"#, Some(MoveRules::Workbench)),
        (r#""rules": "free""#, None),
        (r#""rules": "paused", "rewinds": true"#, None),
    ];
    for (fields, rules) in cases {
        let json = format!(r#"{{ "perform": {{ "action": "remedy", {fields} }} }}"#);
        let command: Option<Command> = serde_json::from_str(&json).ok();
        let received = command.map(|command| unpack(&pack(&command)).expect("a valid packet"));
        let expected = rules.map(|rules| Command::Perform { action: Move::Remedy, rules });
        assert_eq!(received, expected, "{json}");
    }
}

#[test]
fn rejected_intervention_is_explained_in_the_current_language() {
    let mut worker = Worker::default();
    view(&mut worker, Command::Open { link: "#v1/paxos?at=5".to_owned() });
    for (language, words) in [(Language::English, "is not down"), (Language::Chinese, "没有崩溃")]
    {
        let before = view(&mut worker, Command::SetLanguage { language });
        let message = error(&mut worker, act("recover.0"));
        assert!(message.contains(words), "{message}");
        assert_eq!(view(&mut worker, Command::View), before);
    }
}

#[test]
fn invalid_link_leaves_the_open_run_unchanged() {
    let mut worker = Worker::default();
    let before = view(&mut worker, Command::Open { link: "#v1/paxos?at=5".to_owned() });
    for link in ["#", "#v1/zab", "#v9/paxos", "#v1/paxos?n=0", "#v1z/AAAA"] {
        let message = error(&mut worker, Command::Open { link: link.to_owned() });
        assert!(!message.is_empty(), "{link}");
        assert_eq!(view(&mut worker, Command::View), before, "{link}");
    }
}

#[test]
fn intervention_fails_before_a_run_is_open() {
    let message = error(&mut Worker::default(), act("crash.0"));
    assert!(message.contains("open a link first"), "{message}");
}

#[test]
fn crash_can_be_undone_and_redone_and_keeps_both_branches() {
    let mut worker = Worker::default();
    view(&mut worker, Command::Open { link: "#v1/paxos?at=20".to_owned() });
    view(&mut worker, Command::Step { steps: 10 });
    view(&mut worker, Command::Back { steps: 10 });
    let crashed = view(&mut worker, act("crash.0"));
    assert_eq!(crashed.processes[0].status.name(), "crashed");
    assert_eq!(crashed.branches.len(), 2, "the old future stays as a branch");
    let undone = view(&mut worker, Command::Undo);
    assert_eq!((undone.step, undone.processes[0].status.name()), (20, "up"));
    let redone = view(&mut worker, Command::Redo);
    assert_eq!(redone.digest, crashed.digest);
}

fn open_at(worker: &mut Worker, link: &str) -> RunView {
    view(worker, Command::Open { link: link.to_owned() })
}

fn until(worker: &mut Worker, until: StopCondition, steps: u32) -> (RunView, bool) {
    match ask(worker, Command::Until { until, steps }) {
        Answer::Ran { view, met } => (*view, met),
        other => panic!("expected a run, not {other:?}"),
    }
}

#[test]
fn until_stops_at_a_decision_violation_message_or_field_change() {
    let mut worker = Worker::default();
    let start = open_at(&mut worker, "#v1/paxos");
    let (decided, met) = until(&mut worker, StopCondition::Decision, 1000);
    assert!(met && decided.processes.iter().any(|process| process.decided.is_some()));
    let before = view(&mut worker, Command::Back { steps: 1 });
    assert!(before.processes.iter().all(|process| process.decided.is_none()));

    view(&mut worker, Command::Seek { step: 0 });
    let kind = "accept".to_owned();
    let (accepted, met) = until(&mut worker, StopCondition::Message { kind }, 1000);
    assert!(met && accepted.happened.contains("Accept"), "{}", accepted.happened);

    let field = start.processes[1].stable[1].name.clone();
    view(&mut worker, Command::Seek { step: 0 });
    let wanted = StopCondition::Field { process: 1, field: field.clone(), value: None };
    let (changed, met) = until(&mut worker, wanted, 1000);
    let changed = changed.processes[1].stable.iter().find(|one| one.name == field);
    assert!(met && changed.is_some_and(|one| one.changed));

    // A field whose title differs from its name is found by either.
    for field in ["committed to", "commitIndex"] {
        view(&mut worker, Command::Open { link: "#v1/raft?n=3&at=0".to_owned() });
        let wanted = StopCondition::Field { process: 1, field: field.to_owned(), value: None };
        let (committed, met) = until(&mut worker, wanted, 1000);
        let found = committed.processes[1].state.iter().find(|it| it.name == "committed to");
        assert!(met && found.is_some_and(|it| it.changed && it.title == "commitIndex"), "{field}");
    }

    let gallery = bivalent::session::gallery(Language::English);
    let broken = gallery.protocols[0].scenarios.iter().find(|scenario| {
        scenario.expect.iter().any(|expected| expected.verdict.name() == "violated")
    });
    open_at(&mut worker, &broken.expect("there are broken variants").link);
    let (violated, met) = until(&mut worker, StopCondition::Violation, 1000);
    assert!(
        met && violated.properties.iter().any(|property| property.verdict.name() == "violated")
    );
}

#[test]
fn unmet_until_stops_at_its_bound_or_at_the_end() {
    let mut worker = Worker::default();
    open_at(&mut worker, "#v1/paxos");
    let (view, met) = until(&mut worker, StopCondition::Violation, 10);
    assert_eq!((view.step, met, view.quiescent), (10, false, false));
    let (view, met) = until(&mut worker, StopCondition::Violation, 100_000);
    assert!(!met && view.quiescent);
}

#[test]
fn possible_checks_many_interventions_at_once() {
    let mut worker = Worker::default();
    open_at(&mut worker, "#v1/paxos?at=5");
    let interventions = ["crash.0", "recover.0", "crash.9", "nonsense"].map(str::to_owned).to_vec();
    let Answer::Refusals(answers) = ask(&mut worker, Command::CheckActions { acts: interventions })
    else {
        panic!("expected what is possible");
    };
    assert_eq!(answers[0], None);
    assert_eq!(answers[1].as_deref(), Some("p0 is not down"));
    assert!(answers[2].is_some() && answers[3].is_some());
}

#[test]
fn message_matrix_counts_every_message_once() {
    let mut worker = Worker::default();
    open_at(&mut worker, "#v1/paxos?storm=30&loss=100&dup=100&at=300");
    let Answer::Matrix(matrix) = ask(&mut worker, Command::Matrix) else {
        panic!("expected a matrix");
    };
    let Answer::Events(events) = ask(&mut worker, Command::Events { from: 0, to: 301 }) else {
        panic!("expected events");
    };
    let all = events.events.iter();
    let sends: Vec<_> = all.clone().flat_map(|event| &event.sends).collect();
    let is_first = |id: &str| !id.contains('.');
    let sent: BTreeSet<_> =
        sends.iter().filter(|message| is_first(&message.id)).map(|message| &message.id).collect();
    let received = all.filter_map(|event| event.received.as_ref());
    let delivered = received.clone().filter(|message| message.lost.is_none()).count();
    let lost = sends.iter().filter(|message| message.lost.is_some()).count()
        + received.filter(|message| message.lost.is_some()).count();
    let sum = |count: fn(&bivalent::wire::MessageMatrixCell) -> u32| -> usize {
        matrix.cells.iter().map(|cell| count(cell) as usize).sum()
    };
    assert_eq!(sum(|cell| cell.sent), sent.len());
    assert_eq!(sum(|cell| cell.delivered), delivered);
    assert_eq!(sum(|cell| cell.lost), lost);
    assert!(lost > 0 && matrix.cells.iter().all(|cell| cell.bytes >= u64::from(cell.sent)));
}

#[test]
fn setting_a_parameter_creates_a_branch_and_can_be_undone() {
    let mut worker = Worker::default();
    let before = open_at(&mut worker, "#v1/paxos?n=5&at=20");
    let set = |parameter: &str, value: &str| Command::Set {
        parameter: parameter.to_owned(),
        value: value.to_owned(),
    };
    let four = view(&mut worker, set("n", "4"));
    assert_eq!((four.processes.len(), four.step), (4, 0));
    assert!(four.branches.iter().any(|branch| branch.current && branch.title.contains('4')));
    let undone = view(&mut worker, Command::Undo);
    assert_eq!((undone.digest, undone.processes.len()), (before.digest, 5));
    for (parameter, value) in [("n", "0"), ("n", "999"), ("seed", "x"), ("nothing", "1")] {
        error(&mut worker, set(parameter, value));
    }
    assert_eq!(view(&mut worker, Command::View).processes.len(), 5);
}

#[test]
fn note_can_be_undone_and_redone() {
    let mut worker = Worker::default();
    open_at(&mut worker, "#v1/paxos?at=5");
    let note = |text: &str| Command::Note { text: text.to_owned() };
    assert_eq!(view(&mut worker, note("first")).notes.len(), 1);
    assert_eq!(view(&mut worker, note("second")).notes[0].text, "second");
    view(&mut worker, Command::Step { steps: 3 });
    let undone = view(&mut worker, Command::Undo);
    assert_eq!((undone.step, undone.notes[0].text.as_str()), (5, "first"));
    assert!(view(&mut worker, Command::Undo).notes.is_empty());
    assert_eq!(view(&mut worker, Command::Redo).notes[0].text, "first");
    assert_eq!(view(&mut worker, Command::Redo).notes[0].text, "second");
}

#[test]
fn saved_branch_tree_is_restored_unchanged() {
    let mut worker = Worker::default();
    open_at(&mut worker, "#v1/paxos?n=5&at=12&d=0000");
    let warned = view(&mut worker, Command::View).warnings;
    assert_eq!(warned.len(), 1, "the check digest is of no engine");
    view(&mut worker, act("crash.0"));
    view(&mut worker, Command::Step { steps: 9 });
    view(&mut worker, Command::Note { text: "看这里\t\n<b>".to_owned() });
    view(&mut worker, Command::Set { parameter: "n".to_owned(), value: "3".to_owned() });
    view(&mut worker, Command::Step { steps: 2 });
    let before = view(&mut worker, act("crash.2"));
    let Answer::Saved(saved) = ask(&mut worker, Command::Save) else { panic!("expected text") };

    let mut other = Worker::default();
    let after = view(&mut other, Command::Restore { saved: saved.clone() });
    // The target and the shared end are those of the link that was opened.
    let less = |mut view: RunView| {
        view.ends.shared = 0;
        RunView { can_undo: false, target: 0, ..view }
    };
    assert_eq!(less(after), less(before));
    let first = view(&mut other, Command::Branch { branch: 0 });
    assert_eq!(first.warnings, warned, "what the link was checked by is kept too");

    // Saved state is untrusted input, like a link.
    for cut in (0..saved.len()).step_by(7).filter(|cut| saved.is_char_boundary(*cut)) {
        let text = saved[..cut].to_owned();
        ask(&mut other, Command::Restore { saved: text });
    }
    for bad in [
        "",
        "v1",
        "v1\t0\t0\n",
        "v1\t9\t0\n0\t-\t0\t0\t\t#v1/paxos\n",
        "v1\t0\t0\n0\t0\t0\t0\t\t#v1/paxos\n",
    ] {
        error(&mut other, Command::Restore { saved: bad.to_owned() });
    }
}

#[test]
fn slow_link_delays_only_its_own_messages() {
    let mut worker = Worker::default();
    open_at(&mut worker, "#v1/lamport?n=3&jitter=0");
    view(&mut worker, act("slow.0-1.500"));
    let shown = view(&mut worker, act("slow.all.7"));
    assert_eq!(shown.quality.slow, 7);
    assert_eq!(shown.links.len(), 1);
    assert_eq!((shown.links[0].from, shown.links[0].to, shown.links[0].quality.slow), (0, 1, 500));
    let mut seen = BTreeSet::new();
    for _ in 0..200 {
        for message in view(&mut worker, Command::Step { steps: 1 }).messages {
            // The base latency is 2 ms plus 50 microseconds per unit of distance, and no two
            // processes are more than 1500 units apart.
            let took = (message.due - message.sent) / 1000;
            let slow = if (message.from, message.to) == (0, 1) { 500 } else { 7 };
            assert!((slow + 2..slow + 2 + 75).contains(&took), "{} took {took} ms", message.id);
            seen.insert((message.from, message.to));
        }
    }
    assert_eq!(seen.len(), 6, "every link was used");
}

#[test]
fn hurried_message_arrives_earlier_but_not_in_the_past() {
    let mut worker = Worker::default();
    let before = open_at(&mut worker, "#v1/paxos?at=3");
    let message = before.messages.iter().max_by_key(|message| message.due).expect("some are");
    let hurried = view(&mut worker, act(&format!("hurry.{}.1", message.id)));
    let due = |view: &RunView| view.messages.iter().find(|m| m.id == message.id).map(|m| m.due);
    assert_eq!(due(&hurried), Some(message.due - 1000));
    let hurried = view(&mut worker, act(&format!("hurry.{}.3600000", message.id)));
    assert_eq!(due(&hurried), Some(hurried.now));
}

#[test]
fn view_marks_changed_fields_with_their_previous_values() {
    let mut worker = Worker::default();
    view(&mut worker, Command::Open { link: "#v1/paxos".to_owned() });
    let mut changes = 0;
    for _ in 0..20 {
        let before = view(&mut worker, Command::View);
        let after = view(&mut worker, Command::Step { steps: 1 });
        for (old, new) in before.processes.iter().zip(&after.processes) {
            for (old, new) in old.stable.iter().zip(&new.stable) {
                assert_eq!(new.changed, old.value != new.value, "{}", new.name);
                assert_eq!(new.was.as_ref(), new.changed.then_some(&old.value), "{}", new.name);
                changes += u32::from(new.changed);
            }
        }
    }
    assert!(changes > 3, "acceptors promised in twenty steps");
}

#[test]
fn consecutive_interventions_form_one_branch() {
    let mut worker = Worker::default();
    view(&mut worker, Command::Open { link: "#v1/paxos".to_owned() });
    view(&mut worker, Command::Step { steps: 30 });
    view(&mut worker, Command::Seek { step: 10 });
    view(&mut worker, act("crash.0"));
    view(&mut worker, act("pause.1"));
    let shown = view(&mut worker, Command::Step { steps: 5 });
    let [first, second] = &shown.branches[..] else { panic!("two futures") };
    assert_eq!((second.parent, second.at), (Some(first.id), 10));
    assert_eq!(second.title, "p0 crashes, then p1 is paused");
}

#[test]
fn import_replaces_the_open_run_only_if_the_file_is_valid() {
    let mut worker = Worker::default();
    let before = view(&mut worker, Command::Open { link: "#v1/paxos?n=3&at=9".to_owned() });
    for text in ["", "{", "{\"format\":\"bivalent-run\"}"] {
        error(&mut worker, Command::Import { text: text.to_owned() });
        assert_eq!(view(&mut worker, Command::View), before, "{text}");
    }
    let format = ExportFormat::Json;
    let file = ask(&mut worker, Command::Export { format, figure: FigureOptions::default() });
    let Answer::File(file) = file else { panic!("expected a file, not {file:?}") };
    assert_eq!(file.name, "paxos-step9.bivalent.json");
    view(&mut worker, Command::Open { link: "#v1/pbft".to_owned() });
    let FileContent::Text(text) = file.content else { panic!("JSON is text") };
    let after = view(&mut worker, Command::Import { text });
    assert_eq!((after.digest, after.link), (before.digest, before.link));
}

/// Returns a response's log update (first changed step, steps sent) for a page that has the events
/// before step `events_from`.
fn log_update(worker: &mut Worker, command: Command, events_from: u32) -> (Option<u32>, Vec<u32>) {
    let mut update = None;
    let request = Request { id: 1, command, events_from: Some(events_from) };
    worker.handle(request, &mut |response| update = response.log_update);
    let update = update.expect("a run is shown");
    (update.changed, update.events.events.iter().map(|event| event.step).collect())
}

#[test]
fn response_has_exactly_the_events_that_the_page_lacks() {
    let mut worker = Worker::default();
    let open = || Command::Open { link: "#v1/paxos?n=3&at=9".to_owned() };
    let steps = |from: u32, to: u32| (from..=to).collect::<Vec<_>>();
    assert_eq!(log_update(&mut worker, open(), 0), (Some(0), steps(0, 9)));
    assert_eq!(log_update(&mut worker, Command::Step { steps: 3 }, 10), (None, steps(10, 12)));
    assert_eq!(log_update(&mut worker, Command::Seek { step: 5 }, 13), (None, vec![]));
    assert_eq!(log_update(&mut worker, act("crash.0"), 13), (Some(6), vec![6]));
    assert_eq!(log_update(&mut worker, Command::Undo, 7), (Some(6), steps(6, 12)));
    assert_eq!(log_update(&mut worker, Command::Redo, 13), (Some(6), vec![6]));
    let speak = Command::SetLanguage { language: Language::Chinese };
    assert_eq!(log_update(&mut worker, speak, 7), (Some(0), steps(0, 6)));
    let set = Command::Set { parameter: "n".to_owned(), value: "5".to_owned() };
    assert_eq!(log_update(&mut worker, set, 7), (Some(0), vec![0]));
}

#[test]
fn history_round_trips_through_jepsen_edn_with_the_same_verdicts() {
    for scenario in gallery(Language::English).histories.scenarios {
        let mut worker = Worker::default();
        ask(&mut worker, Command::Open { link: scenario.link.clone() });
        let (format, figure) = (ExportFormat::Edn, FigureOptions::default());
        let Answer::File(file) = ask(&mut worker, Command::Export { format, figure }) else {
            panic!("{} is exported", scenario.link)
        };
        let FileContent::Text(text) = file.content else { panic!("it is a text") };
        let Answer::History(lab) = ask(&mut worker, Command::Import { text: text.clone() }) else {
            panic!("it can be opened again: {text}")
        };
        for expected in &scenario.expect {
            let property =
                lab.properties.iter().find(|property| property.name == expected.property);
            assert_eq!(property.map(|it| it.status), Some(expected.verdict), "{text}");
        }
    }
    let mut worker = Worker::default();
    ask(&mut worker, Command::Open { link: "#v1/register?n=3&at=60".to_owned() });
    let (format, figure) = (ExportFormat::Edn, FigureOptions::default());
    let Answer::File(file) = ask(&mut worker, Command::Export { format, figure }) else {
        panic!("a run of a register has a history")
    };
    assert_eq!(file.name.rsplit('.').next(), Some("edn"));
    view(&mut worker, Command::Open { link: "#v1/paxos".to_owned() });
    assert!(
        error(&mut worker, Command::Export { format, figure }).contains("no operation history")
    );
}

#[test]
fn export_of_a_trace_up_to_a_step_has_none_of_its_later_text() {
    let mut worker = Worker::default();
    let text = "sequenceDiagram\nA->>B: login\nB->>C: secret\n".to_owned();
    view(&mut worker, Command::Import { text });

    for (step, is_whole) in [(2, false), (4, true)] {
        view(&mut worker, Command::Seek { step });
        let export =
            Command::Export { format: ExportFormat::Mermaid, figure: FigureOptions::default() };
        let Answer::File(file) = ask(&mut worker, export) else { panic!("no file") };
        let FileContent::Text(text) = file.content else { panic!("Mermaid is text") };
        assert!(text.contains("login"), "{text}");
        assert_eq!(text.contains("secret"), is_whole, "{text}");
    }
}

#[test]
fn run_of_another_system_is_named_by_its_setting_and_keeps_the_users_run_listed() {
    let mut worker = Worker::default();
    view(&mut worker, Command::Open { link: "#v1/paxos?n=5&at=4".to_owned() });
    let (parameter, value) = ("bug".to_owned(), "ignore-votes".to_owned());
    let own =
        view(&mut worker, Command::Set { parameter, value }).branches.pop().expect("a branch");

    let link = "#v1/paxos?n=3&bug=ignore-votes&at=6".to_owned();
    let branches = view(&mut worker, Command::Fork { link }).branches;
    let [_, kept, found] = &branches[..] else { panic!("{branches:?}") };
    assert_eq!((kept.id, &kept.title), (own.id, &own.title));
    assert!(found.title.contains('3') && !found.title.contains("start"), "{}", found.title);
}
