//! Tests that the lessons' claims hold in both languages, and that the lesson checker detects false
//! claims.

use bivalent::lesson::{ParsedLesson, check, read};
use bivalent::overlay::open::OverlaySession;
use bivalent::session::{Condition, ConditionFacts, open};
use bivalent::wire::SectionRole;
use bivalent::wire::link::fragment::pack;
use bivalent::wire::overlays::overlay::OverlayView;
use bivalent::wire::presentation::ViewKind;
use bivalent::words::Language;
use std::fs;
use std::path::{Path, PathBuf};

/// The names of all lessons, in order.
const LESSONS: [&str; 16] = [
    "clocks",
    "registers",
    "failures",
    "consensus",
    "paxos",
    "adversary",
    "log",
    "liars",
    "keys",
    "slices",
    "mutex",
    "time",
    "snapshot",
    "faults",
    "dht",
    "own",
];

/// The number of lessons whose first chapters form the course.
const COURSE_LENGTH: usize = 10;

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("www/lessons")
}

fn file(lesson: &str, language: &str) -> String {
    let path = folder().join(lesson).join(language).with_extension("md");
    fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

fn draft(lesson: &str, language: &str) -> ParsedLesson {
    read(lesson, &file(lesson, language))
        .unwrap_or_else(|error| panic!("{lesson}/{language}.md: {error}"))
}

#[test]
fn every_lesson_is_valid_and_matches_across_languages() {
    let mut lessons = 0;
    for entry in fs::read_dir(folder()).expect("there are lessons") {
        let name = entry.expect("they can be read").file_name();
        let name = name.to_string_lossy();
        let wrong = check(&draft(&name, "en"), &draft(&name, "zh-Hans"));
        assert!(wrong.is_empty(), "{name}:\n{}", wrong.join("\n"));
        lessons += 1;
    }
    assert_eq!(lessons, LESSONS.len());
}

#[test]
fn every_lesson_has_predictions_tasks_and_a_free_play_ending() {
    for name in LESSONS {
        let lesson = draft(name, "en").lesson;
        let longest =
            (0..lesson.sections.len()).map(|section| lesson.chapter_of(section).len()).max();
        assert!(
            lesson.sections.len() >= 7 && longest <= Some(16),
            "{name}: {longest:?} beats in a chapter"
        );
        let with = |has: fn(&bivalent::wire::LessonSection) -> bool| {
            lesson.sections.iter().filter(|section| has(section)).count()
        };
        assert!(with(|section| section.prediction.is_some()) >= 2, "{name} asks too little");
        let tasks = with(|section| section.task.is_some() || section.challenge.is_some());
        assert!(tasks >= 1, "{name} leaves too little to do");
        assert!(
            lesson.sections.last().is_some_and(|section| section.yours.is_some()),
            "{name}: it is yours"
        );
    }
}

#[test]
fn lessons_have_no_exclamation_marks() {
    for name in LESSONS {
        for language in ["en", "zh-Hans"] {
            let text = file(name, language).replace("!=", "");
            assert!(!text.contains(['!', '！']), "{name}/{language}.md has an exclamation mark");
        }
    }
}

#[test]
fn counts_in_lessons_match_the_protocols() {
    for (lesson, link, parameter, count, english, chinese) in [
        ("liars", "#v1/pbft", "bug", 1 + 15, "fifteen bugs", "十五个缺陷"),
        ("log", "#v1/raft", "bug", 1 + 27, "twenty-seven bugs", "二十七个缺陷"),
        ("mutex", "#v1/mutex", "bug", 1 + 5, "five bugs", "五个缺陷"),
        ("consensus", "#v1/attempts", "rule", 11, "Eleven rules", "十一条规则"),
        ("consensus", "#v1/attempts", "pick", 3, "three ways to pick", "三种挑选办法"),
    ] {
        let parameters = open(link).expect("it opens").view(Language::English).parameters;
        let found = parameters.iter().find(|it| it.name == parameter).expect("a parameter");
        assert_eq!(found.options.len(), count, "{link}: {parameter}");
        assert!(file(lesson, "en").contains(english), "{lesson}: {english}");
        assert!(file(lesson, "zh-Hans").contains(chinese), "{lesson}: {chinese}");
    }
}

/// Returns an overlay's view after all of its link's commands have run.
fn overlay(link: &str) -> OverlayView {
    let mut session = OverlaySession::open(link).unwrap_or_else(|error| panic!("{link}: {error}"));
    while !session.is_idle() {
        session.advance(100_000);
    }
    session.view(Language::English)
}

/// Returns the mean bytes per second that a node sends, rounded.
fn mean_rate(view: &OverlayView) -> String {
    let sent: u64 = view.measured.traffic.iter().map(|kind| kind.bytes).sum();
    let node_seconds = view.now / 1_000_000 * u64::from(view.live);
    ((sent + node_seconds / 2) / node_seconds).to_string()
}

/// Returns the bytes per second that a node of the `nth` role sends, measured and by the formula,
/// rounded.
fn rate(view: &OverlayView, nth: usize) -> [String; 2] {
    let rate = &view.measured.rates[nth];
    [rate.measured, rate.formula].map(|thousandths| ((thousandths + 500) / 1000).to_string())
}

#[test]
#[ignore = "slow"]
fn numbers_in_the_keys_lesson_match_measurements() {
    let small = overlay("#v1/pastry?nodes=1000&l=8&do=route.100.d3f");
    let large = overlay("#v1/pastry?nodes=100000&keys=nodes&do=lookups.20000");
    let astray = overlay("#v1/pastry?nodes=1000&l=8&variant=table-first&do=lookups.5000");
    let pastry = ["1000", "10000"]
        .map(|nodes| overlay(&format!("#v1/pastry?nodes={nodes}&session=3600&do=live.60")));
    let one_hop = ["1000", "10000"]
        .map(|nodes| overlay(&format!("#v1/one-hop?nodes={nodes}&session=3600&do=live.60")));
    let known = |view: &OverlayView| (view.measured.state / 1000).to_string();
    let mean = (large.measured.mean + 5) / 10;
    let [ordinary, news] = rate(&one_hop[1], 0);
    for (section, number) in [
        ("rows", known(&small)),
        ("hundred-thousand", format!("{}.{:02}", mean / 100, mean % 100)),
        ("hundred-thousand", known(&large)),
        ("table-first", astray.measured.failed.to_string()),
        ("news", rate(&one_hop[0], 0)[0].clone()),
        ("news", rate(&one_hop[0], 2)[0].clone()),
        ("crossing", mean_rate(&pastry[0])),
        ("crossing", ordinary),
        ("crossing", news),
        ("crossing", rate(&one_hop[1], 2)[0].clone()),
        ("crossing", mean_rate(&pastry[1])),
    ] {
        for language in ["en", "zh-Hans"] {
            let lesson = draft("keys", language).lesson;
            let section =
                lesson.sections.iter().find(|one| one.id == section).expect("there is such a beat");
            let options = section.prediction.iter().flat_map(|prediction| &prediction.options);
            let reveals: String = options.map(|option| option.reveal.as_str()).collect();
            let text =
                format!("{}{reveals}{}", section.text, section.then.as_deref().unwrap_or_default());
            let mut numbers = text.split(|c: char| !c.is_ascii_digit() && c != '.' && c != ',');
            let is_it = |word: &str| word.trim_end_matches(['.', ',']) == number;
            assert!(numbers.any(is_it), "{language}, {}: {number} is measured", section.id);
        }
    }
}

#[test]
fn example_lesson_in_the_docs_is_valid() {
    let page = Path::new(env!("CARGO_MANIFEST_DIR")).join("docs/lessons.md");
    let page = fs::read_to_string(page).expect("there is such a page");
    let (_, rest) = page.split_once("```markdown\n").expect("an example");
    let (example, _) = rest.split_once("\n```\n").expect("its end");
    assert_eq!(problems(example, example), "");
    let section = &read("example", example).expect("it reads").lesson.sections[0];
    assert!(section.prediction.is_some() && section.task.is_some(), "it shows all parts");
}

/// A small valid lesson.
const GOOD: &str = "---
title: A lesson
about: One thing.
minutes: 1
order: 1
---

## First {#first}
run: #v1/attempts?n=3&rule=own&proposers=0&do=ask.0.propose.1;ask.1.propose.2
until: 2
shows: agreement is violated

A *text* with $a < b$, and a link to [the first step](@1).

### predict
What now?

- [ ] This.
  No.
- [x] That.
  Yes.

### then
So it is.

### do
Crash one.

- `p0 is crashed` p0 is down

hint: Open it.
solution: #v1/attempts?n=3&do=crash.0&at=1

### yours
Go on.
";

fn problems(english: &str, chinese: &str) -> String {
    let read = |text| read("good", text).unwrap_or_else(|error| panic!("{error}:\n{text}"));
    check(&read(english), &read(chinese)).join("\n")
}

#[test]
fn valid_lesson_renders_to_html_and_mathml() {
    assert_eq!(problems(GOOD, GOOD), "");
    let section = &read("good", GOOD).expect("it is good").lesson.sections[0];
    let formula = "<p>A <em>text</em> with <span class=\"whole\"><math";
    assert!(section.text.starts_with(formula), "{}", section.text);
    assert!(section.text.contains("</math>,</span> and a link to"), "{}", section.text);
    let button = "<span class=\"whole\"><button type=\"button\" class=\"step-link\" data-to=\"1\">the first step</button>.</span>";
    assert!(section.text.contains(button), "{}", section.text);
    assert_eq!(section.task.as_ref().expect("a task").goals[0].text, "p0 is down");
}

#[test]
fn lists_render_and_chinese_lines_join_without_a_space() {
    let lines = "两件事：\n\n* p0：先\n* p1：后\n\n先是 p0。\np1 随后，再是\np2，然后\n就完了。";
    let text = GOOD.replacen("A *text*", lines, 1);
    let html = &read("good", &text).expect("it is good").lesson.sections[0].text;
    assert!(html.contains("<li>p0：先</li>\n<li>p1：后</li>"), "{html}");
    assert!(html.contains("<p>先是 p0。p1 随后，再是\np2，然后就完了。"), "{html}");
}

#[test]
fn checker_detects_false_claims_about_runs() {
    let changed = |from: &str, to: &str| {
        assert!(GOOD.contains(from), "{from}");
        GOOD.replacen(from, to, 1)
    };
    for (from, to, found) in [
        ("shows: agreement is violated", "shows: agreement is holds", "condition is false"),
        ("`p0 is crashed`", "`p1 is crashed`", "does not meet the task"),
        ("`p0 is crashed`", "`p0 is up`", "already solved at its start"),
        ("`p0 is crashed`", "`p0 is dead`", "expected up, paused"),
        ("(@1)", "(@900)", "before step 900"),
        ("do=crash.0", "do=recover.0", "not possible"),
        ("rule=own", "rule=none", "must be one of"),
        ("### then\nSo it is.\n", "", "### then"),
    ] {
        let text = changed(from, to);
        let wrong = problems(&text, &text);
        assert!(wrong.contains(found), "{from} -> {to}: {wrong}");
    }
    for (from, to) in
        [("until: 2", "until: 1"), ("(@1)", "(@2)"), ("{#first}", "{#one}"), ("[x] That", "[x] It")]
    {
        let is_text = to.contains("It");
        let wrong = problems(GOOD, &changed(from, to));
        assert_eq!(wrong.is_empty(), is_text, "{from} -> {to}: {wrong}");
    }
}

/// A valid lesson with one section about an overlay.
const OVERLAY: &str = "---
title: A lesson
about: One thing.
minutes: 1
order: 1
---

## First {#first}
run: #v1/pastry?l=8
does: kill.30.3;lookups.200
look: 3
shows: owner is holds and adjacent = 3 and silent = 3 and lookups = 200

Nobody is told.

### do
Break it.

- `silent <= 4` four at most
- `owner is violated` broken

hint: One more.
solution: #v1/pastry?l=8&do=kill.30.4;lookups.2000
";

#[test]
fn checker_detects_false_claims_about_overlays() {
    assert_eq!(problems(OVERLAY, OVERLAY), "");
    for (from, to, found) in [
        ("adjacent = 3", "adjacent = 2", "condition is false"),
        ("does: kill.30.3", "does: kill.30.03", "not in the form that a link uses"),
        ("does: kill.30.3", "does: kill.64", "0 to 63"),
        ("does: kill.30.3;lookups.200", "until: 3", "takes `does`, not a step"),
        ("run: #v1/pastry?l=8", "run: #v1/paxos?n=3", "takes a step, not `does`"),
        ("kill.30.4;lookups.2000", "kill.30.3;lookups.2000", "does not meet the task"),
        ("`silent <= 4`", "`silent <= four`", "expected"),
    ] {
        let text = OVERLAY.replacen(from, to, 1);
        let wrong = problems(&text, &text);
        assert!(wrong.contains(found), "{from} -> {to}: {wrong}");
    }
    for (from, to) in [("look: 3", "look: 4"), ("lookups.200\n", "lookups.300\n")] {
        let wrong = problems(OVERLAY, &OVERLAY.replacen(from, to, 1));
        assert!(wrong.contains("differ"), "{from} -> {to}: {wrong}");
    }
}

#[test]
fn overlay_conditions_evaluate_correctly() {
    let route =
        "#v1/pastry?nodes=1000&l=8&do=kill.1.2;kill.4;kill.999;hand.100.d3f;pass.846;pass.823";
    for (link, text, holds) in [
        (route, "silent = 4 and adjacent = 2 and nodes = 1000", true),
        (route, "lookup is delivered", false),
        (route, "lookup is astray", false),
        (route, "hops >= 0", false),
        (route, "owner is pending", true),
        (route, "mean >= 0", false),
        (route, "p0 is up", false),
        (route, "step >= 0", false),
        ("#v1/pastry?l=8&do=kill.63;kill.0", "adjacent = 2", true),
        (
            "#v1/pastry?l=8&do=route.2.ff",
            "lookup is delivered and lookups = 1 and astray = 0",
            true,
        ),
    ] {
        let condition: Condition = text.parse().unwrap_or_else(|error| panic!("{error}"));
        assert_eq!(
            condition.holds(&ConditionFacts::of_overlay(overlay(link))),
            holds,
            "{link}: {text}"
        );
    }
    let over = format!("{route};pass.824");
    let facts = ConditionFacts::of_overlay(overlay(&over));
    let delivered = "lookup is delivered and hops = 3".parse::<Condition>().expect("it reads");
    assert!(delivered.holds(&facts));
    assert!("lookup is found".parse::<Condition>().is_err());
}

#[test]
fn lesson_parse_errors_name_their_line() {
    for (from, to, line, what) in [
        ("A *text*", "A <b>text</b>", 13, "HTML"),
        ("A *text*", "![picture](https://example.org/a.png)", 13, "images"),
        ("(@1)", "(javascript:alert(1))", 13, "a link is"),
        ("(@1)", "(?exercise=paxos-misspelt)", 13, "no challenge"),
        ("(@1)", "(cases/misspelt.html)", 13, "no case"),
        ("A *text*", "A list; * one", 13, "stray Markdown"),
        ("A *text*", "A **text*", 13, "stray Markdown"),
        ("$a < b$", "$\\nonsense$", 13, "formula"),
        ("- [x] That.", "- [ ] That.", 15, "exactly one marked correct"),
        ("- [x] That.", "- [x] 5.", 20, "parses this as a list"),
        ("  Yes.\n", "", 20, "needs an explanation"),
        ("hint: Open it.\n", "", 26, "hint"),
        ("### yours", "### theirs", 34, "yours"),
        ("minutes: 1", "minutes: many", 4, "not a number"),
        ("So it is.", &"So it is. ".repeat(12), 24, "columns"),
    ] {
        let error = read("bad", &GOOD.replacen(from, to, 1)).expect_err(to);
        assert!(error.what.contains(what), "{to}: {error}");
        assert_eq!(error.line, line, "{to}: {error}");
    }
}

#[test]
fn run_conditions_evaluate_correctly() {
    let link = "#v1/paxos?n=3&proposers=1&learn=off&do=11:crash.0;12:ask.1.propose.2";
    let mut session = open(link).expect("it opens");
    session.seek(25);
    let facts = ConditionFacts::of(session.as_mut());
    for (text, holds) in [
        ("agreement is holds and validity is holds", true),
        ("not agreement is violated", true),
        ("p0 is crashed and p1 is decided and not p0 is decided", true),
        ("step = 25 and acts = 2 and processes = 3 and down = 1", true),
        ("decided = 2 and values = 1 and decision(p1) = decision(p2)", true),
        ("decision(p0) = 1", false),
        ("decision(p0) != 1", false),
        ("times(prepare) = 2 and times(prepare by p1) = 1 and sent(prepare by p1 to p2) = 1", true),
        ("sent(prepare) = 6 and delivered(prepare) = 5 and lost(prepare to p0) = 1", true),
        ("times(prepare) > 2", false),
        ("clock(p0) >= 0", false),
    ] {
        let condition: Condition = text.parse().unwrap_or_else(|error| panic!("{error}"));
        assert_eq!(condition.holds(&facts), holds, "{text}");
    }
    let link = "#v1/pbft?n=6&clients=2&jitter=0&do=turn.0.hand;4:forge.0-3.request.4";
    let mut session = open(link).expect("it opens");
    session.seek(5);
    let lied = "traitors = 1 and forged = 1 and assumptions is holds".parse::<Condition>();
    assert!(lied.expect("it reads").holds(&ConditionFacts::of(session.as_mut())));
    let judgement = "sent(prepare) >= 9".parse::<Condition>().expect("it reads").judge(&facts);
    assert_eq!((judgement.met, judgement.progress), (false, Some((6, 9))));
    for bad in ["", "decided", "decided >=", "p0 is dead", "x(p0) = 1", "decided = 1 or down = 2"] {
        let error = bad.parse::<Condition>().expect_err(bad).to_string();
        assert!(error.contains("expected"), "{error}");
    }
    assert!("step = 1 and ".repeat(100).parse::<Condition>().is_err(), "it is bounded");
}

#[test]
fn view_and_focus_are_read_and_checked_against_the_run() {
    let with = |lines: &str| GOOD.replace("until: 2\n", &format!("until: 2\n{lines}\n"));
    let good = with("view: diagram\nfocus: 0, 1-2");
    assert_eq!(problems(&good, &good), "");
    let focus = read("good", &good).expect("it is good").lesson.sections.remove(0).focus;
    assert_eq!((focus.view, focus.steps), (Some(ViewKind::Diagram), vec![0, 1, 2]));
    assert!(problems(&good, GOOD).contains("the languages differ"));
    for (lines, problem) in [("view: quorums", "no view `quorums`"), ("focus: 3", "ends at step 2")]
    {
        let found = problems(&with(lines), &with(lines));
        assert!(found.contains(problem), "{lines}: {found}");
    }
    for lines in ["view: picture", "focus: 2-1", "focus: 1 2", "focus: 1-4000000000"] {
        let error = read("good", &with(lines)).expect_err(lines).to_string();
        assert!(error.contains("11"), "{lines}: {error}");
    }
}

#[test]
fn tabs_figure_and_properties_are_read_and_checked() {
    let with = |lines: &str| GOOD.replace("until: 2\n", &format!("until: 2\n{lines}\n"));
    let good = with("tabs: matrix，events\nfigure: commuting-steps");
    assert_eq!(problems(&good, &good), "");
    let section = read("good", &good).expect("it is good").lesson.sections.remove(0);
    assert_eq!(section.tabs, [ViewKind::Matrix, ViewKind::Events]);
    assert_eq!(section.figure, Some(bivalent::wire::ProofFigure::CommutingSteps));
    assert_eq!(section.properties, ["agreement"]);
    assert!(problems(&good, GOOD).contains("the languages differ"));
    assert!(problems(&with("tabs: log"), &with("tabs: log")).contains("no view `log`"));
    let error = read("good", &with("figure: diamond")).expect_err("no such figure").to_string();
    assert!(error.contains("commuting-steps"), "{error}");
}

/// Checks the rows of `published_parts.tsv`, whose head describes them.
#[test]
fn published_addresses_ticks_and_answers_keep_their_meaning() {
    let lessons = LESSONS.map(|name| draft(name, "en").lesson);

    for row in include_str!("published_parts.tsv").lines().filter(|row| !row.starts_with('#')) {
        let columns: Vec<&str> = row.split('\t').collect();
        let [lesson, name, number, today, answers] = columns[..] else { panic!("{row}") };
        let lesson = lessons.iter().find(|it| it.id == lesson).expect(row);

        let part = &lesson.sections[lesson.position(name)];
        assert_eq!(part.id, today, "{row}");
        assert!(part.names().any(|it| it == name), "the tick is lost: {row}");

        match number {
            "." => {}
            "1" => assert_eq!(lesson.position(number), 0, "{row}"),
            _ => assert_eq!(lesson.position(number), lesson.position(name), "{row}"),
        }

        // An answer is stored under its part's own name, so it passes to no replacement.
        if part.id == name && answers != "." {
            let options = &part.prediction.as_ref().expect(row).options;
            let marks: String = options.iter().map(|it| if it.right { 'x' } else { '-' }).collect();
            assert_eq!(marks, answers, "{row}");
        }
    }
}

#[test]
fn without_numbered_a_number_is_a_position() {
    let lesson = draft("own", "en").lesson;
    let positions = ["", "0", "1", "3", "99", "button", "unknown"].map(|it| lesson.position(it));
    assert_eq!(positions, [0, 0, 0, 2, lesson.sections.len() - 1, 2, 0]);
}

#[test]
fn number_past_the_end_of_numbered_leads_to_its_last_part() {
    let lesson = draft("keys", "en").lesson;
    assert_eq!(lesson.sections[lesson.position("99")].id, "which");
}

/// `check` sets these limits only for guided parts, because other people's lessons may exceed them.
#[test]
fn cores_of_the_course_are_short_and_played_by_hand() {
    for (order, name) in (1..).zip(&LESSONS[..COURSE_LENGTH]) {
        let (english, chinese) = (draft(name, "en"), draft(name, "zh-Hans"));
        assert_eq!(english.order, order, "{name}");

        let chapter = &english.lesson.sections[english.lesson.chapter_of(0)];
        let [opening, core @ .., answer, question, summary] = chapter else {
            panic!("{name} is too short")
        };
        for (part, role, has_picture, limit) in [
            (opening, SectionRole::Opening, true, 80),
            (answer, SectionRole::Closing, true, 50),
            (question, SectionRole::Closing, false, 50),
            (summary, SectionRole::Closing, false, 170),
        ] {
            let place = format!("{name}#{}", part.id);
            assert_eq!((part.role, part.run.is_some()), (Some(role), has_picture), "{place}");

            let words = part.text.split_whitespace().filter(|word| !word.ends_with("<a")).count();
            assert!(words <= limit, "{place} has {words} words");
        }
        assert!(question.prediction.is_some(), "{name} asks no question before its summary");

        assert!((6..=10).contains(&core.len()), "{name}");
        assert!(core.iter().filter(|part| part.challenge.is_none()).count() <= 1, "{name}");

        for (part, translation) in core.iter().zip(&chinese.lesson.sections[1..]) {
            let place = format!("{name}#{}", part.id);
            assert!(!part.is_hands_on(), "{place} needs the menus");

            let words = part.text.split_whitespace().count();
            assert!(words <= 50, "{place} has {words} words");
            for text in [&part.text, &translation.text] {
                assert!(text.matches("<strong>").count() <= 1, "{place} has several bold terms");
            }
        }
    }
}

#[test]
fn shown_position_of_an_answer_does_not_give_it_away() {
    let mut right_at = [0; 8];
    for section in LESSONS.into_iter().flat_map(|name| draft(name, "en").lesson.sections) {
        let Some(prediction) = &section.prediction else { continue };
        let order = section.answer_order();
        assert!(
            (0..prediction.options.len()).all(|index| order.contains(&index)),
            "{}",
            section.id
        );
        right_at[order.iter().position(|index| prediction.options[*index].right).unwrap()] += 1;
    }
    let questions: usize = right_at.iter().sum();
    assert!(right_at.iter().all(|count| 2 * count < questions), "{right_at:?}");
}

#[test]
fn explanation_grows_with_the_run() {
    let then = "First.\n\nAt [one](@1).\n\nAt [one](@1) and [two](@2).\n\nLast.";
    let section = read("good", &GOOD.replace("So it is.", then)).unwrap().lesson.sections.remove(0);
    let paragraphs = [0, 1, 2].map(|step| section.then_up_to(step).matches("<p>").count());
    assert_eq!(paragraphs, [0, 2, 3]);
}

/// A valid lesson with one guided section.
const GUIDED: &str = "---
title: A lesson
about: One thing.
minutes: 1
order: 1
numbered: first, first
---

## First {#first}
chapter: The basics
challenge: raft-guide-elect
rules: campaign, win
replaces: earlier

A **term** has one leader.
";

#[test]
fn checker_detects_unknown_names_and_long_guided_sections() {
    assert_eq!(problems(GUIDED, GUIDED), "");
    for (from, to, found) in [
        ("campaign, win", "campaign, promise", "no rule `promise`"),
        ("rules: campaign, win", "view: phases", "no view `phases`"),
        ("first, first", "first, second", "`second`, which is no section"),
        ("replaces: earlier", "replaces: first", "leads to a section already"),
        ("one leader", "one **leader**", "2 bold terms"),
        ("one leader", &"one more word\n".repeat(16), "52 words"),
        ("leader.\n", "leader.\n\n## Next {#next}\n\nMore.\n", "no run"),
    ] {
        let text = GUIDED.replacen(from, to, 1);
        let wrong = problems(&text, &text);
        assert!(wrong.contains(found), "{from} -> {to}: {wrong}");
    }

    for (from, to, found) in [
        ("The basics", "基础", ""),
        ("chapter: The basics\n", "", "differ"),
        ("guide-elect", "guide-copy", "differ"),
        ("campaign, win", "win", "differ"),
        ("earlier", "older", "differ"),
        ("earlier", "earlier\ncaptions: none", "differ"),
        ("first, first", "first", "differ"),
        ("one leader", "one **leader**", "2 bold terms"),
    ] {
        let wrong = problems(GUIDED, &GUIDED.replacen(from, to, 1));
        assert!(wrong.contains(found) && wrong.is_empty() == found.is_empty(), "{to}: {wrong}");
    }
}

#[test]
fn name_of_a_deleted_challenge_opens_its_replacement() {
    let challenge = |name| {
        let text = GUIDED.replace("raft-guide-elect", name);
        assert_eq!(problems(&text, &text), "");
        read("good", &text).expect("it is good").lesson.sections.remove(0).challenge
    };

    for deleted in ["raft-guide-behind", "raft-guide-successor"] {
        assert_eq!(challenge(deleted), challenge("raft-guide-choose"));
    }
}

#[test]
fn challenge_shows_the_properties_of_its_goal_or_a_selection() {
    let properties = |lines: &str| {
        let text = GUIDED.replace("raft-guide-elect", lines);
        read("good", &text).map(|mut parsed| parsed.lesson.sections.remove(0).properties)
    };

    for (lines, expected) in [
        ("naive-tie", &["termination"][..]),
        ("history-only-sequential", &["sequential", "linearizable"]),
        ("history-only-sequential\nproperties: sequential", &["sequential"]),
        ("history-only-sequential\nproperties: none", &[]),
    ] {
        assert_eq!(properties(lines).expect(lines), expected);
    }
    assert_eq!(properties("naive-tie\nproperties: sequential").unwrap_err().line, 12);
}

#[test]
fn challenge_excludes_a_run_and_a_task() {
    for (from, to, line, what) in [
        ("guide-elect", "guide-misspelt", 11, "no challenge"),
        ("rules: campaign, win", "run: #v1/raft", 12, "excludes `run`"),
        ("leader.\n", "leader.\n\n### yours\nGo on.\n", 9, "excludes"),
        ("one leader", "[one leader](@1)", 9, "excludes"),
        ("challenge: raft-guide-elect", "run: #v1/raft", 9, "has `rules`"),
    ] {
        let error = read("bad", &GUIDED.replacen(from, to, 1)).expect_err(to);
        assert!(error.what.contains(what), "{to}: {error}");
        assert_eq!(error.line, line, "{to}: {error}");
    }
}

/// A valid lesson with only an opening.
const OPENING: &str = "---
title: A lesson
about: One thing.
minutes: 1
order: 1
---

## The problem {#problem}
role: opening

```mermaid
sequenceDiagram
A->>B: hello
```

What now?
";

#[test]
fn opening_runs_its_diagram_whose_labels_may_be_translated() {
    assert_eq!(problems(OPENING, &OPENING.replace("hello", "你好")), "");
    let opening = read("good", OPENING).expect("it is good").lesson.sections.remove(0);
    assert_eq!(opening.text, "<p>What now?</p>");
    assert!(opening.run.is_some_and(|link| link.starts_with("#v1/diagram?")));

    for (from, to, line, what) in [
        ("```mermaid", "Text.\n```mermaid", 8, "begins with a Mermaid"),
        ("hello\n```", "hello", 8, "begins with a Mermaid"),
        ("A->>B: hello", "A ? B", 12, "in this diagram"),
        ("now?", "now?\n### yours\nGo on.", 8, "`role` excludes"),
        ("role: opening", "role: middle", 9, "closing"),
    ] {
        let error = read("bad", &OPENING.replacen(from, to, 1)).expect_err(to);
        assert!(error.what.contains(what), "{to}: {error}");
        assert_eq!(error.line, line, "{to}: {error}");
    }
}

#[test]
fn closing_may_have_a_diagram_and_a_question_but_no_task() {
    let closing = OPENING.replace("role: opening", "role: closing");
    let asking =
        format!("{closing}\n### predict\nWhich?\n\n- [x] This.\n  Yes.\n- [ ] That.\n  No.\n");
    assert_eq!(problems(&asking, &asking.replace("hello", "你好")), "");

    let part = read("good", &asking).expect("it is good").lesson.sections.remove(0);
    assert!(part.run.is_some() && part.prediction.is_some());

    assert!(read("bad", &format!("{closing}\n### yours\nGo on.\n")).is_err());
    assert!(read("bad", &asking.replace("role: closing", "role: opening")).is_err());
}

#[test]
fn translated_program_must_support_the_same_claims() {
    let lesson = |program: &str| {
        let run = format!("run: #v1/own?n=2&code={}\nuntil: 0\nshows: decided = 2", pack(program));
        format!("{}## First {{#first}}\n{run}\n\nText.\n", &GOOD[..GOOD.find("## ").unwrap()])
    };
    let program = "def on_start():\n    propose(1)\n    decide(1)\n";

    assert_eq!(problems(&lesson(program), &lesson(&format!("# 决定\n{program}"))), "");
    let wrong = problems(&lesson(program), &lesson("x = 0\n"));
    assert!(wrong.contains("in Chinese, this condition is false"), "{wrong}");
}
