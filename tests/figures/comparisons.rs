//! Tests figures that lay a run beside its what-ifs.

use bivalent::export::{Film, poster_svg, resolve_block};
use bivalent::session::{COMPARISONS, Link, gallery, offered_comparisons, open_at_link_step};
use bivalent::wire::link::block::Block;
use bivalent::wire::link::figure::Figure;
use bivalent::wire::link::fragment::LinkFragment;
use bivalent::wire::{ColourTheme, FigureOptions, VerdictStatus};
use bivalent::words::Language::{self, Chinese, English};
use bivalent_testing::sample;

const COMMIT: &str = "#v1/commit?n=2&at=4\nview: diagram\ncompare: No fault\n";

fn link_of(block: &str) -> String {
    let resolved = resolve_block(block, English, &|_| Err(String::new()));
    resolved.unwrap_or_else(|error| panic!("{block}\n{error:?}")).link
}

fn ready_made(name: &str, language: Language) -> String {
    let comparison = COMPARISONS.iter().find(|it| it.name == name).expect(name);
    comparison.link(language).expect(name)
}

/// Returns the texts that each panel draws, from its label on. On a phone, they follow each other.
fn panels(link: &str, language: Language) -> Vec<Vec<String>> {
    let film = Film::record(link, language).unwrap_or_else(|error| panic!("{link}: {error}"));
    let svg = film.bare_poster(ColourTheme::Light);
    let document = roxmltree::Document::parse(&svg).expect("XML");
    let texts = document.descendants().filter(|node| node.has_tag_name("text"));

    let mut panels: Vec<Vec<String>> = Vec::new();
    let mut was_label = false;
    for text in texts {
        let is_label = [("x", "14.0"), ("font-size", "14"), ("font-weight", "600")]
            .iter()
            .all(|(name, value)| text.attribute(*name) == Some(value));
        if is_label && !was_label {
            panels.push(Vec::new());
        }
        was_label = is_label;
        panels.last_mut().expect("a label").push(text.text().unwrap_or_default().to_owned());
    }
    panels
}

fn has(panel: &[String], text: &str) -> bool {
    panel.iter().any(|it| it == text)
}

/// Returns whether a property is violated in each panel's own run, which is opened without a figure.
fn violations(link: &str) -> Vec<bool> {
    let at_its_step = |link: &str| open_at_link_step(Link::read(link).expect(link)).expect(link);
    let original = at_its_step(link).link().write();
    let fields = LinkFragment::read(&original).expect(link);
    let what_ifs = Figure::of_link(link).what_ifs.unwrap_or_default();
    let links = [original.clone()].into_iter().chain(what_ifs.iter().map(|it| it.link(&fields)));
    let is_violated = |link: String| {
        let view = at_its_step(&link).view(English);
        view.properties.iter().any(|it| it.verdict == VerdictStatus::Violated)
    };
    links.map(is_violated).collect()
}

fn says_violated(link: &str) -> Vec<bool> {
    let is_violation =
        |text: &String| text.ends_with(": violated") || text.starts_with("Violated: ");
    panels(link, English).iter().map(|panel| panel.iter().any(is_violation)).collect()
}

#[test]
fn panel_names_what_fails_in_it_or_else_what_fails_elsewhere() {
    let link = ready_made("consensus", English);
    let panels = panels(&link, English);
    let is_verdict = |text: &&String| {
        ["Agreement", "Validity", "Termination"].iter().any(|name| text.starts_with(name))
    };
    let verdicts: Vec<Vec<_>> =
        panels.iter().map(|it| it.iter().filter(is_verdict).collect()).collect();
    let expected: [&[&str]; 4] = [
        &["Agreement", "Validity", "Termination"],
        &["Agreement: violated"],
        &["Validity: violated"],
        &["Termination: stuck"],
    ];
    assert_eq!(verdicts, expected);
    assert_eq!(says_violated(&link), violations(&link));

    for panel in &panels {
        assert!(has(panel, "X") && has(panel, "Y"), "the messages explain the result: {panel:?}");
    }
    assert!(has(&panels[3], "p1 waits for X forever."));
}

#[test]
fn only_amnesia_and_a_lie_break_the_order_of_tickets() {
    let link = ready_made("failure-models", English);
    assert_eq!(violations(&link), [false, false, false, false, true, true]);
    assert_eq!(says_violated(&link), violations(&link));

    let panels = panels(&link, English);
    for (panel, cause) in [(1, "crash"), (3, "restart"), (4, "disk lost"), (5, "9")] {
        assert!(has(&panels[panel], cause), "{cause}: {:?}", panels[panel]);
    }
    assert!(panels.iter().all(|panel| !has(panel, "issue")), "the timer is hidden");
}

#[test]
fn picture_of_a_panel_is_that_of_its_last_step() {
    let what_if = "what if: p0 crashes\n  after: 1\n  do: crash.0";
    for (step, has_leader) in [(3, false), (60, true)] {
        let block = format!("#v1/raft?at={step}\nview: log\ncompare: No fault\n{what_if}");
        let first = &panels(&link_of(&block), English)[0];
        assert_eq!(has(first, "Leader"), has_leader, "{block}\n{first:?}");
    }
}

#[test]
fn ready_made_comparisons_are_drawn_in_both_languages_and_survive_the_editor() {
    for (comparison, language) in COMPARISONS.iter().flat_map(|it| [(it, English), (it, Chinese)]) {
        let link = ready_made(comparison.name, language);
        let figure = Figure::of_link(&link);
        let count = 1 + figure.what_ifs.as_ref().map_or(0, Vec::len);
        assert_eq!(panels(&link, language).len(), count, "{}", comparison.name);

        let text = Block::of_link(&link, language).expect(&link).to_string();
        assert_eq!(Block::parse(&text, language).expect(&text).0.figure, figure);
    }
}

#[test]
fn comparison_is_one_frame_with_two_columns_or_one() {
    let link = link_of(&format!("{COMMIT}what if: Crash\n  after: 1\n  do: crash.0\n"));
    let film = Film::record(&link, English).expect("a figure");
    let files = film.files(ColourTheme::Light, None);
    assert_eq!((film.frame_count(), files.size.0, files.what_ifs.len()), (1, 720, 0));
    assert!(files.description.contains("No fault. ") && files.description.contains("Crash. "));

    let svg = poster_svg(&link, FigureOptions::default(), English).expect("a picture");
    assert_eq!(svg.as_bytes(), files.poster.content.bytes());
    assert_eq!(film.into_narrow().size().0, 360);
}

#[test]
fn editor_calls_a_comparison_by_its_name() {
    let text = "#v1/attempts?n=2&at=4\ncompare: Wait\nwhat if: Hurry\n  rule: first\n";
    assert_eq!(super::editor::check(text).headline, "Comparison.");
}

#[test]
fn changed_run_is_no_longer_compared() {
    let link = link_of(&format!("{COMMIT}what if: Other\n  link: #v1/paxos?n=3&at=2\n"));
    let mut run = open_at_link_step(Link::read(&link).expect("a link")).expect("a run");
    run.seek(1);
    run.act("crash.0").expect("p0 is up");
    let figure = run.link().scenario.figure;
    assert_eq!((figure.comparison, figure.what_ifs), (None, None));
}

#[test]
fn histories_can_be_compared() {
    let block = "#v1/history?ops=0.w1.0-10;1.r1.15-25\ncompare: Fresh\n\
                 what if: Stale\n  ops: 0.w1.0-10;1.r0.15-25\n";
    let panels = panels(&link_of(block), English);
    let is_refuted =
        |panel: &Vec<String>| panel.concat().to_lowercase().contains("not linearizable");
    assert_eq!(Vec::from_iter(panels.iter().map(is_refuted)), [false, true], "{panels:?}");
}

#[test]
fn error_in_a_comparison_names_its_line() {
    let short = "what if: Short\n  at: 2\n";
    for (block, line, reason) in [
        (format!("{COMMIT}{}", short.repeat(6)), 14, "at most 5"),
        (format!("{COMMIT}{short}what if: Lost\n  do: drop.0-9\n"), 6, "step 1 is not possible"),
        (format!("{COMMIT}do: recover.0\n{short}"), 4, "step 1 is not possible"),
        (format!("{COMMIT}what if:\n"), 3, "second panel"),
        (format!("{COMMIT}what if: Other\n  link: #v1/pacsos\n"), 4, "pacsos"),
        (format!("{COMMIT}what if: Other\n  link: #v1/paxos\n  n: 3\n"), 4, "into that link"),
        ("#v1/commit\nwhat if: Other\n  link: #v1/paxos\n".to_owned(), 3, "compare: LABEL"),
    ] {
        let error = resolve_block(&block, English, &|_| Err(String::new())).expect_err(&block);
        assert_eq!(error.line, line, "{block}\n{}", error.message);
        assert!(error.message.contains(reason), "{block}\n{}", error.message);
    }
}

#[test]
fn settings_of_a_program_keep_the_names_compare_and_link() {
    let block = "compare: on\nwhat if: Q\n  link: on\nprogram:\n\
                 compare: setting = False\nlink: setting = False\n\
                 def on_start():\n    log(f\"{compare} {link}\")\n";
    let link = link_of(block);
    assert_eq!(LinkFragment::read(&link).expect("a link").field("compare"), Some("on"));
    let film = Film::record(&link, English).expect("a figure");
    assert_eq!(film.files(ColourTheme::Light, None).what_ifs.len(), 1);
}

#[test]
#[ignore = "slow"]
fn every_offered_comparison_of_a_bug_can_be_drawn() {
    let scenarios = gallery(English).protocols.into_iter().flat_map(|it| it.scenarios);
    for scenario in sample(scenarios.filter(|it| it.link.contains("bug="))) {
        for offered in offered_comparisons(&scenario.link, English) {
            assert!(panels(&offered.link, English).len() >= 2, "{}", offered.link);
        }
    }
}

#[test]
fn run_without_a_rule_is_offered_beside_the_run_with_it() {
    let scenarios = gallery(English).protocols.into_iter().filter(|it| it.name == "paxos");
    let bugs = scenarios.flat_map(|it| it.scenarios).filter(|it| it.link.contains("bug="));
    let links = sample(bugs).map(|scenario| scenario.link);

    let mut count = 0;
    for offered in links.flat_map(|link| offered_comparisons(&link, English)) {
        assert_eq!(violations(&offered.link), [false, true], "{}", offered.link);
        assert_eq!(says_violated(&offered.link), [false, true], "{}", offered.link);
        count += 1;
    }
    assert!(count > 0);
    assert_eq!(offered_comparisons("#v1/paxos?n=3&at=20", English), []);
}

#[test]
fn figure_is_offered_beside_its_what_ifs() {
    let link = "#v1/commit?n=3&at=6&fig-if=A%20crash/2/do=crash.0/at=12";
    assert_eq!(panels(&offered_comparisons(link, English)[0].link, English).len(), 2);
}
