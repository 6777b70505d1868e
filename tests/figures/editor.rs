//! Tests bare programs, and the check that the editor runs on its text.

use bivalent::export::{Film, fix_verdicts, resolve_block};
use bivalent::protocols::cases::{CASES, Case};
use bivalent::session::{open, restore};
use bivalent::wire::link::block::fenced;
use bivalent::wire::link::figure::Figure;
use bivalent::wire::link::what_if::WhatIfCommand;
use bivalent::wire::worker::check::{CheckResult, CheckedFigure, TextCheck};
use bivalent::wire::{Answer, Command, EditorLink, Request, VerdictStatus};
use bivalent::words::Language::{self, Chinese, English};
use bivalent::worker::Worker;
use bivalent_testing::sample;
use std::cell::RefCell;
use std::rc::Rc;
use std::sync::LazyLock;

const SEATS: &str = include_str!("../../src/page/session/first-example.py");
const SEATS_IN_CHINESE: &str = include_str!("../../src/page/session/first-example.zh-Hans.py");
const DIAGRAM: &str = "sequenceDiagram\n  A->>B: ping\n  B-->>A: pong\n";

fn ask(worker: &mut Worker, command: Command) -> Answer {
    let mut answer = Answer::Nothing;
    worker.handle(Request { id: 0, command, events_from: None }, &mut |it| answer = it.answer);
    answer
}

/// Returns the answer after each stage of a check.
fn stages(text: &str, language: Language) -> Vec<TextCheck> {
    let mut worker = Worker::default();
    ask(&mut worker, Command::SetLanguage { language });
    let mut all: Vec<TextCheck> = Vec::new();
    while all.last().is_none_or(|last| last.has_more) {
        let start = Command::CheckText { text: text.to_owned() };
        match ask(&mut worker, if all.is_empty() { start } else { Command::CheckFurther }) {
            Answer::Checked(check) => all.push(*check),
            other => panic!("{other:?}"),
        }
    }
    all
}

pub fn check(text: &str) -> TextCheck {
    // Many tests start from this example, whose searches take seconds.
    static CHECKED_SEATS: LazyLock<TextCheck> = LazyLock::new(|| last_stage(SEATS));
    if text == SEATS { CHECKED_SEATS.clone() } else { last_stage(text) }
}

fn last_stage(text: &str) -> TextCheck {
    stages(text, English).pop().expect("one stage")
}

/// Returns the block that a text becomes. The first stage has it, before any search.
fn converted(text: &str) -> Option<String> {
    match ask(&mut Worker::default(), Command::CheckText { text: text.to_owned() }) {
        Answer::Checked(check) => check.converted,
        other => panic!("{other:?}"),
    }
}

fn figure(check: &TextCheck) -> &CheckedFigure {
    check.figure.as_ref().unwrap_or_else(|| panic!("{:?}", check.errors))
}

fn verdicts(check: &TextCheck) -> Vec<VerdictStatus> {
    figure(check).files.what_ifs.iter().filter_map(|it| Some(it.fix.as_ref()?.status)).collect()
}

/// Returns the link that `bivalent markdown` and the script line make of a block.
fn published(text: &str, language: Language) -> String {
    resolve_block(text, language, &|_| Err(String::new())).expect("a valid block").link
}

fn repaired() -> String {
    SEATS.replace("atomic and buyers", "buyers")
}

fn handlers_of(source: &str) -> &str {
    source.split("def never").next().expect("the handlers")
}

/// Replaces the property by an assertion on line 28.
fn with_assertion(source: &str, condition: &str) -> String {
    let checked = format!("buyers.append(sender)\n        assert {condition}, \"One buyer\"");
    handlers_of(source).replace("buyers.append(sender)", &checked)
}

/// Adds a difference from Python on line 27.
fn with_difference(source: &str) -> String {
    source.replace("buyers.append(sender)", "buyers.append(hash(sender))")
}

fn poster(check: &TextCheck, track: usize) -> String {
    String::from_utf8_lossy(figure(check).tracks[track].poster.content.bytes()).into_owned()
}

#[test]
fn first_example_has_a_counterexample_and_one_fix_that_works() {
    let all = stages(SEATS, English);
    let last = all.last().expect("one stage");
    assert_eq!(last.headline, "Counterexample in 6 steps.");
    assert_eq!(last.detail, "One of two fixes works.");
    assert_eq!(verdicts(last), [VerdictStatus::Violated, VerdictStatus::Holds]);
    assert_eq!(figure(last).title, "The last seat is sold twice");
    assert_eq!((&last.errors[..], &last.warnings[..]), (&[][..], &[][..]));

    assert!(all[0].figure.is_none(), "errors come before the search");
    assert_ne!(verdicts(&all[1])[1], VerdictStatus::Holds, "a replay proves nothing");

    let [original, _, atomic, _] = &figure(last).tracks[..] else { panic!("four runs") };
    assert_eq!(original.steps.last().and_then(|step| step.lines), Some((23, 27)));
    assert_eq!(atomic.key.as_deref(), Some("atomic"));
    assert!(atomic.marked.contains(&24), "{:?}", atomic.marked);
}

#[test]
fn cause_follows_the_verdict_with_its_marks_and_its_safe_run() {
    let program = SEATS.replace("# fix:", "#");
    let [_, verdict, explained] = &stages(&program, English)[..] else { panic!("three stages") };
    assert_eq!(verdict.result, CheckResult::Counterexample);
    assert_eq!(figure(verdict).cause, None);

    let about = Figure::of_link(&figure(explained).link).about.expect("a cause");
    assert_eq!(figure(explained).cause.as_ref().map(|it| it.replace('`', "")), Some(about.clone()));
    assert!(about.contains("With these two swapped, this run keeps the property."), "{about}");
    for mark in ["race: first", "race: second"] {
        assert!(poster(explained, 0).contains(&format!(">{mark}<")), "{mark}");
    }

    let safe = &figure(explained).tracks[1];
    let mut run = open(&safe.link).expect("a valid link");
    run.seek(100);
    assert!(safe.is_safe_run && run.failed_property(VerdictStatus::Violated).is_none());

    let comparison = &figure(explained).files.comparisons[0].link;
    let film = Film::record(comparison, English).expect("a comparison");
    assert!(film.description.contains("The counterexample"), "{}", film.description);
}

#[test]
fn cause_replaces_nothing_that_an_author_has_written() {
    let program = SEATS.replace("# fix:", "#");
    let header = "run: counterexample\nabout: Mine\n1: My caption\npoint at 1: My note\nprogram:\n";
    let shown = Figure::of_link(&published(&format!("{header}{program}"), English));
    assert_eq!(shown.about.as_deref(), Some("Mine"));
    let texts = shown.captions.iter().chain(&shown.points).map(|it| it.text.as_str());
    assert_eq!(texts.collect::<Vec<_>>(), ["My caption", "My note"]);
}

#[test]
fn text_header_and_link_give_the_same_figure_everywhere() {
    let checked = check(SEATS);
    let link = &figure(&checked).link;
    assert_eq!(published(SEATS, English), *link);
    assert_eq!(published(&format!("{}{SEATS}", checked.header), English), *link);
    let address = format!("https://example.org/{}", EditorLink::write(SEATS, Some("atomic")));
    assert_eq!(published(&address, English), *link);
}

#[test]
fn defaults_apply_only_to_a_bare_program() {
    let figure = Figure::of_link(&published(&format!("program:\n{SEATS}"), English));
    assert_eq!((figure.title, figure.what_ifs), (None, None));

    let with_docstring =
        format!("{SEATS}\n\"\"\"\n---\nhttps://example.org/bug\nshop.py\n\"\"\"\n");
    assert_ne!(check(&with_docstring).header, "");
}

#[test]
fn every_error_is_reported_at_its_line() {
    let wrong = SEATS.replace("on_check(sender):", "on_check(sender)").replace("else:", "else");
    let lines = |text: &str| check(text).errors.iter().map(|it| it.line).collect::<Vec<_>>();
    assert_eq!(lines(&wrong), [20, 26]);
    assert_eq!(lines(&format!("title: Seats\nprogram:\n{wrong}")), [22, 28]);
    assert_eq!(lines(&SEATS.replace("twice: setting = False", "twice: setting = 2")), [7]);
    assert_eq!(lines(&SEATS.replace("buyers.append(sender)", "buyers[3] = 1")), [27]);
    assert_eq!(lines(&format!("title: Ping\n{DIAGRAM}  %% @deliver m9\n")), [5]);
}

#[test]
#[ignore = "slow"]
fn endless_loop_at_the_start_gets_no_proof_and_a_warning_at_its_line() {
    let checked = check("def on_start():\n    while True:\n        pass\n");
    assert_eq!(checked.result, CheckResult::NotProved);
    assert!(checked.detail.to_lowercase().contains("line "), "{}", checked.detail);
    assert!(checked.warnings[0].text.contains("infinite loop"), "{:?}", checked.warnings);
}

#[test]
fn program_without_a_failure_shows_one_run_and_none_of_its_story() {
    let header =
        "title: Sold twice\nrun: counterexample\nend: Too late.\nwhat if: Twice\n  twice: on\n";
    let checked = check(&format!("{header}program:\n{}", repaired()));
    assert_eq!(checked.result, CheckResult::Proved);
    assert!(checked.detail.contains("no message is lost or duplicated"), "{}", checked.detail);
    assert_eq!(checked.warnings.iter().map(|it| it.line).collect::<Vec<_>>(), [3]);

    let shown = Figure::of_link(&figure(&checked).link);
    assert_eq!(shown.title.as_deref(), Some("One possible run"));
    assert_eq!((shown.captions.len(), shown.what_ifs), (0, None));
    assert_eq!(published(&repaired(), English), figure(&checked).link);
}

#[test]
fn tick_of_a_program_names_its_unreached_handlers() {
    let checked = check(&SEATS.replace("seat == \"free\"", "seat == \"Free\""));
    assert_eq!(checked.result, CheckResult::Proved);
    assert!(checked.detail.ends_with("The search never reached on_buy."), "{}", checked.detail);
}

#[test]
fn empty_program_gets_no_tick() {
    for program in ["", "# Nothing yet\n", "def on_start():\n    pass\n"] {
        for header in ["", "program:\n", "run: counterexample\nprogram:\n"] {
            let text = format!("{header}{program}");
            assert_ne!(check(&text).result, CheckResult::Proved, "{text}");
        }
    }
}

#[test]
fn search_reports_its_progress_before_its_answer() {
    let (mut worker, reports) = (Worker::default(), Rc::new(RefCell::new(Vec::new())));
    let heard = reports.clone();
    worker.on_check_progress(move |percent| heard.borrow_mut().push(percent));

    ask(&mut worker, Command::CheckText { text: repaired() });
    ask(&mut worker, Command::CheckFurther);
    let reports = reports.borrow();
    assert!(reports.is_sorted() && reports.first() < reports.last(), "{reports:?}");
}

#[test]
fn warning_withholds_every_tick() {
    let checked = check(&with_difference(&repaired()));
    assert_eq!((checked.result, checked.line), (CheckResult::NotProved, Some(27)));
    assert_eq!(Figure::of_link(&figure(&checked).link).properties, Some(Vec::new()));
}

#[test]
fn counterexample_with_a_warning_says_where_python_may_differ() {
    let header = "run: counterexample\nwhat if: Twice\n  twice: on\nprogram:\n";
    let checked = check(&format!("{header}{}", with_difference(SEATS)));
    assert_eq!((checked.result, checked.line), (CheckResult::Counterexample, Some(31)));
    assert_eq!(checked.detail, "The fix fails too. A warning may affect this result: see line 31.");

    let fix = figure(&checked).files.what_ifs[0].fix.as_ref().expect("a verdict");
    assert_eq!(fix.difference, "A warning may affect this result: see line 27 of the program.");
    assert!(poster(&checked, 0).contains(">A warning may affect this result: line 27<"));
}

#[test]
fn assertion_is_a_property_whose_fixes_are_judged() {
    let checked = check(&with_assertion(SEATS, "len(buyers) == 1"));
    assert_eq!((checked.result, &checked.errors[..]), (CheckResult::Counterexample, &[][..]));
    assert_eq!(verdicts(&checked), [VerdictStatus::Violated, VerdictStatus::Holds]);

    assert!(poster(&checked, 0).contains(">Violated: One buyer<"));
    assert!(poster(&checked, 2).contains(">One buyer<"));
    assert_eq!(check(&with_assertion(&repaired(), "len(buyers) == 1")).result, CheckResult::Proved);
}

#[test]
fn error_in_the_condition_of_an_assertion_withdraws_the_verdicts() {
    let checked = check(&with_assertion(SEATS, "len(buyers) == 1 or buyers[2]"));
    assert_eq!((checked.result, checked.line), (CheckResult::Error, Some(28)));
    assert_eq!(verdicts(&checked), []);
}

#[test]
fn goal_that_has_an_error_at_the_end_names_its_line() {
    let goal = "def eventually_sold(processes):\n    return processes[1].buyers[0] != 1\n";
    let source = format!("{}{goal}", handlers_of(SEATS));
    assert_eq!(check(&source).result, CheckResult::Proved);

    let checked = check(&source.replace("buyers[0]", "buyers[5]"));
    let last_line = source.lines().count() as u32;
    assert_eq!((checked.result, checked.line), (CheckResult::Counterexample, Some(last_line)));
    assert!(checked.detail.contains("still has an error"), "{}", checked.detail);
}

#[test]
fn fixes_are_not_judged_without_a_property() {
    let program = handlers_of(SEATS);
    for text in [program.to_owned(), format!("{}{program}", check(SEATS).header)] {
        let checked = check(&text);
        assert_eq!((checked.result, verdicts(&checked)), (CheckResult::NoProperty, Vec::new()));
    }
}

#[test]
fn name_of_each_step_places_a_caption_there() {
    let checked = check(SEATS);
    let names = figure(&checked).tracks[0].steps.iter().map(|step| &step.name);
    let captions: String =
        (0..).zip(names).map(|(step, name)| format!("{name}: {step}\n")).collect();
    assert!(captions.contains("p1 receives"), "{captions}");

    let text = format!("{captions}Bank receives: lost\nrun: counterexample\nprogram:\n{SEATS}");
    let captioned = check(&text);
    let placed = Figure::of_link(&figure(&captioned).link).captions;
    assert_eq!(placed.len(), 7);
    assert!(placed.iter().all(|caption| caption.text == caption.step.to_string()), "{placed:?}");
    assert_eq!(captioned.warnings.iter().map(|it| it.line).collect::<Vec<_>>(), [8]);
}

const ORDER: &str = r#"processes: assume = 2
links: assume = "reliable"
crashes: assume = 0
stock = 10

async def on_start():
    if me == 0:
        left = await call(1, "stock")
        send(1, "take", left + 3)

def on_stock(sender):
    return stock

def on_take(sender, count):
    stock -= count

def never_negative(processes):
    return processes[1].stock < 0
"#;

#[test]
fn captions_survive_new_names_and_numbers() {
    let named = |names: &str| format!("{ORDER}name: show = [{names}][me]\n");
    let before = check(&named(r#""Ann", "Shop""#));
    let track = &figure(&before).tracks[0];
    let (generated, step) = (track.generated.join("\n"), &track.steps[1].name);
    let header = format!("{}{generated}\n{step}: Mine.\n", before.header.replace("program:\n", ""));

    let renamed = named(r#""Tab 1", "Depot""#);
    for (program, count) in [
        (ORDER.to_owned(), "13"),
        (renamed.clone(), "13"),
        (renamed.replace("10", "25"), "28"),
        (ORDER.replace("+ 3", "+ 4"), "14"),
    ] {
        let link = published(&format!("{header}program:\n{program}"), English);
        let captions = Figure::of_link(&link).captions;
        assert!(captions.iter().any(|it| it.step == 1 && it.text == "Mine."), "{captions:?}");
        assert!(captions.iter().any(|it| it.text.contains(count)), "{captions:?}");
        assert!(captions.iter().all(|it| !it.text.contains("Shop")), "{captions:?}");
    }
}

#[test]
fn caption_with_other_numbers_needs_a_single_step() {
    let steps = |program: &str| {
        let checked = check(&format!("p1 receives take 7: A\nprogram:\n{program}"));
        let captions = Figure::of_link(&figure(&checked).link).captions;
        (captions.iter().map(|it| it.step).collect::<Vec<_>>(), checked.warnings)
    };
    assert_eq!(steps(ORDER), (vec![3], Vec::new()));

    let (placed, warnings) = steps(&ORDER.replace("left + 3)", "4)\n        send(1, \"take\", 9)"));
    assert!(placed.is_empty() && warnings.len() == 1, "{warnings:?}");
    assert!(warnings[0].text.len() < 100, "{warnings:?}");
}

#[test]
fn branch_of_an_edited_program_is_named_in_words() {
    let mut run = open(check(ORDER).start.as_deref().expect("a link")).expect("a valid link");
    run.set_source_code(&ORDER.replace("10", "25")).expect("a valid program");
    let branches = run.view(English).branches;
    assert_eq!(branches.last().map(|it| it.title.as_str()), Some("edited program"));
}

#[test]
fn own_note_survives_a_reload_and_a_new_seed() {
    let mut run = open("#v1/paxos").expect("a valid link");
    run.seek(4);
    run.set_note("Mine.").expect("room for a note");

    let mut reloaded = restore(&run.serialize_branches()).expect("a saved run");
    reloaded.set("seed", "9").expect("a valid seed");
    assert_eq!(reloaded.link().scenario.notes.len(), 1);
}

#[test]
fn script_that_no_longer_fails_gives_way_to_a_search() {
    let text =
        format!("do: next.0-1\nat: 1\n1: Early.\nwhat if: Atomic\n  atomic: on\nprogram:\n{SEATS}");
    let checked = check(&text);
    assert_eq!(checked.result, CheckResult::Counterexample);
    assert_eq!(Figure::of_link(&figure(&checked).link).captions, []);
    assert_eq!(checked.warnings.iter().map(|it| it.line).collect::<Vec<_>>(), [1]);
}

#[test]
fn pasted_documents_links_and_logs_become_blocks() {
    assert_eq!(converted(SEATS), None);
    assert_eq!(converted(DIAGRAM), None);
    assert_eq!(converted(&format!("# Post\n\n{}", fenced(SEATS))).as_deref(), Some(SEATS));
    assert_eq!(converted(&EditorLink::write(SEATS, None)).as_deref(), Some(SEATS));
    let diagram = check(DIAGRAM);
    assert_eq!(converted(&figure(&diagram).tracks[0].link).as_deref(), Some(DIAGRAM));
    let published = converted(&figure(&diagram).link).expect("a diagram");
    assert!(published.starts_with("sequenceDiagram") && published.contains("pong"), "{published}");
    let log = converted("a {\"a\":1}\nping\nb {\"a\":1, \"b\":1}\npong\n").expect("a diagram");
    assert!(log.starts_with("sequenceDiagram"), "{log}");

    let checked = check(SEATS);
    let unpacked = converted(&figure(&checked).link).expect("a block");
    assert!(unpacked.ends_with(SEATS) && !unpacked.contains("fig-checked"), "{unpacked}");
    assert_eq!(verdicts(&check(&unpacked)), verdicts(&checked));
}

#[test]
fn chinese_labels_replace_the_words_of_a_chinese_picture() {
    let picture = |language| {
        let checked = stages(SEATS_IN_CHINESE, language).pop().expect("one stage");
        assert_eq!(checked.warnings, []);
        poster(&checked, 0)
    };
    let [chinese, english] = [Chinese, English].map(picture);
    for label in [">查询<", ">有空<", ">买家<"] {
        assert!(chinese.contains(label) && !english.contains(label), "{label}");
    }
}

#[test]
fn no_fault_is_generated_for_the_run_of_a_fix() {
    let offers = |track: usize, text: &str| {
        let checked = check(text);
        let track = &figure(&checked).tracks[track];
        let mut worker = Worker::default();
        ask(&mut worker, Command::Open { link: track.link.clone() });
        let end = track.steps.len() as u32 - 1;
        match ask(&mut worker, Command::WhatIf(WhatIfCommand::Invite { end })) {
            Answer::Invitation(it) => it.offers.into_iter().map(|it| it.act).collect::<Vec<_>>(),
            other => panic!("{other:?}"),
        }
    };
    // Dropping the right message would leave the cache stale.
    let cache = CASES.iter().find(|case| case.name == "cache").expect("a case").block(English);
    let leases = 1 + cache
        .split("what if:")
        .skip(1)
        .position(|it| it.contains("leases: on"))
        .expect("a fix");
    assert_eq!(offers(leases, &cache), [""; 0]);
}

fn assert_opens_with_the_verdicts_of_its_page(case: &Case, language: Language) {
    let checked = stages(&case.block(language), language).pop().expect("one stage");
    assert_eq!((&checked.errors[..], &checked.warnings[..]), (&[][..], &[][..]), "{}", case.name);

    let page = case.article.say(language).split("```").nth(1).expect("a block");
    let block = page.trim_start_matches("bivalent");
    let read = |file: &str| {
        Ok(case.exercise.filter(|_| file == "exercise.py").unwrap_or(case.program).to_owned())
    };
    let link = resolve_block(block, language, &read).expect("a case").link;
    let expected: Vec<_> = fix_verdicts(&link, language).iter().map(|(_, it)| it.status).collect();
    assert_eq!(verdicts(&checked), expected, "{}", case.name);
    assert!(!case.is_in_gallery || checked.result == CheckResult::Counterexample, "{}", case.name);
}

#[test]
fn a_case_opens_with_the_verdicts_of_its_page() {
    let cache = CASES.iter().find(|case| case.name == "cache").expect("a case");
    assert_opens_with_the_verdicts_of_its_page(cache, Chinese);
}

#[test]
fn example_that_shows_an_exercise_opens_that_program() {
    for case in sample(CASES.iter().filter(|case| case.article.en.contains("\nexercise.py\n"))) {
        assert_opens_with_the_verdicts_of_its_page(case, Chinese);
    }
}

#[test]
#[ignore = "slow"]
fn every_case_opens_with_the_verdicts_of_its_page() {
    for case in CASES {
        assert_opens_with_the_verdicts_of_its_page(case, Chinese);
    }
}

#[test]
fn document_is_converted_to_its_first_sequence_diagram() {
    let flowchart = "```mermaid\nflowchart LR\n  Worker --> Lock\n```\n";
    let quoted: String = DIAGRAM.lines().map(|line| format!("> {line}\n")).collect();
    for diagram in [
        format!("```mermaid\n{DIAGRAM}```\n"),
        format!("```\n{DIAGRAM}```\n"),
        format!("> ```mermaid\n{quoted}> ```\n"),
        format!("<pre class=\"mermaid\">\n{DIAGRAM}</pre>\n"),
    ] {
        let document = format!("# Locks\n\n{flowchart}\n{diagram}");
        assert_eq!(check(&document).converted.as_deref(), Some(DIAGRAM), "{document}");
    }

    let with_program = format!("{flowchart}\n```python\n{SEATS}```\n");
    assert_eq!(converted(&with_program).as_deref(), Some(SEATS));
}

#[test]
fn editor_and_command_find_the_same_block() {
    let block = fenced(SEATS);
    let after = |margin: &str| block.lines().map(|line| format!("{margin}{line}\n")).collect();
    for document in [
        format!("<!--\n{}-->\n\n{block}", fenced(&repaired())),
        format!("````markdown\n{}````\n\n{block}", fenced(&repaired())),
        format!("<details>\n{block}</details>\n"),
        after("> "),
        after("    "),
    ] {
        assert_eq!(converted(&document).as_deref(), Some(SEATS), "{document}");
        assert_eq!(bivalent_playground::main_blocks(&document)[0].text, SEATS, "{document}");
    }
}

#[test]
fn fenced_snippet_does_not_hide_a_program() {
    for snippet in ["```python\nx = 1\n```\n", "```bivalent\n#v1/paxos\n```\n"] {
        assert_eq!(converted(&format!("{snippet}{SEATS}")), None);

        let checked = check(&format!("{SEATS}{snippet}"));
        assert_eq!(checked.errors[0].line as usize, SEATS.lines().count() + 1, "{snippet}");
    }
}

#[test]
fn empty_text_says_how_to_begin() {
    let check = check(" \n");
    assert_eq!(check.headline, "The text is empty.");
    assert!(check.figure.is_none());
    assert_eq!(check.errors.len(), 1);
}

#[test]
fn deadlock_gets_a_question_mark_and_its_line() {
    let program = include_str!("../programs/verdicts/deadlock.py");
    let with_header = format!("run: counterexample\nprogram:\n{program}");
    for (text, line) in [(program, 16), (&with_header, 18)] {
        let TextCheck { result, headline, line: shown, .. } = check(text);
        assert_eq!(
            (result, &*headline, shown),
            (CheckResult::NotProved, "It can deadlock.", Some(line))
        );
    }

    let long_poll =
        program.replace("            await audit()", "    await wait_until(lambda: charges)");
    assert_eq!(check(&long_poll).result, CheckResult::Proved);
}

#[test]
fn stuck_run_is_drawn_under_its_fault_and_its_property() {
    let check = check(include_str!("../programs/checker/announce.py"));
    assert_eq!((check.result, &*check.headline), (CheckResult::NotProved, "A run can get stuck."));
    for part in ["p0 crashes", "termination"] {
        assert!(check.detail.contains(part), "{}", check.detail);
    }
    assert!(figure(&check).tracks[0].link.contains("crash.0"));
}

#[test]
fn last_step_of_a_deadlock_marks_the_line_that_waits() {
    let program = include_str!("../programs/verdicts/close-under-lock.py").replace("# fix:", "#");
    let check = check(&program);
    assert_eq!(figure(&check).tracks[0].steps.last().and_then(|it| it.lines), Some((15, 15)));
}

#[test]
fn the_title_of_a_disagreement_names_each_decision_once() {
    let source = "def on_start():\n    propose(me)\n    send(me, \"go\")\n\n\
                  def on_go(sender):\n    decide(me)\n";
    let title = check(source).figure.expect("a figure").title;
    assert_eq!(title.matches("p0 decides 0").count(), 1, "{title}");
}
