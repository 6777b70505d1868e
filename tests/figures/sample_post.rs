//! Tests the sample post: its figures export, and what it says about their runs is true.

use bivalent::export::{Film, figure_warnings, resolve_block};
use bivalent::session::{Condition, Document, open};
use bivalent::wire::ColourTheme;
use bivalent::wire::link::block::Block;
use bivalent::wire::link::fragment::LinkFragment;
use bivalent::words::Language;
use std::collections::BTreeMap;

const POSTS: [(&str, Language); 2] = [
    (include_str!("../../www/post/index.md"), Language::English),
    (include_str!("../../www/post/zh-Hans.md"), Language::Chinese),
];

/// The post's statements about its runs: figure, step, condition. `ID/N` is a figure's N-th what-if.
const CLAIMS: &[(&str, u32, &str)] = &[
    ("last-seat", 9, "decided = 3 and values = 1 and decision(p2) = 1"),
    ("last-seat/1", 9, "decision(p0) = 1 and decision(p1) = 1 and decision(p2) = 2"),
    ("naive-consensus", 5, "decision(p0) = 1 and decision(p1) = 1 and decided = 2"),
    ("naive-consensus", 6, "decision(p2) = 2 and delivered(value by p0 to p2) = 0"),
    ("naive-consensus", 7, "agreement is violated and down = 0 and losses = 0"),
    ("naive-consensus/1", 7, "decided = 0 and termination is impossible"),
    ("flp", 4, "decided = 0 and down = 0 and losses = 0"),
    ("flp/1", 4, "decision(p0) = 1 and decision(p1) = 1"),
    ("flp/2", 4, "decision(p0) = 2 and decision(p1) = 2"),
    ("paxos", 5, "delivered(promise) = 2 and times(accept by p0) = 1"),
    ("paxos", 9, "sent(accepted) = 2 and decided = 0"),
    ("paxos", 14, "decided = 3 and values = 1"),
    ("paxos/1", 13, "p2 is stopped and decided = 2 and termination is holds"),
    ("paxos/2", 11, "times(prepare) = 2 and termination is impossible"),
    ("amnesia", 9, "decision(p0) = 1 and delivered(prepare to p2) = 0"),
    ("amnesia", 20, "decision(p2) = 1 and agreement is holds"),
    ("amnesia/1", 20, "decision(p2) = 2 and decision(p0) = 1 and agreement is violated"),
    ("counterexample", 22, "decision(p0) = 1 and decision(p1) = 2 and down = 0"),
    ("pbft", 1, "sent(pre-prepare) = 3"),
    ("pbft", 4, "times(prepare) = 3"),
    ("pbft", 13, "times(commit) = 4"),
    ("pbft", 27, "delivered(reply) = 2 and termination is holds"),
    ("pbft/1", 25, "forged = 1 and delivered(reply) = 1 and delivered(reply by p0) = 1"),
    ("pbft/1", 28, "termination is pending"),
    ("pbft/1", 29, "delivered(reply) = 3 and termination is holds and replies is holds"),
    ("pbft/2", 22, "delivered(commit by p3) = 0 and termination is holds"),
];

/// The steps whose descriptions support a caption: figure, step, parts of the description.
const EVENTS: &[(&str, u32, &[&str])] = &[
    ("naive-consensus", 7, &["ignores Alice's Value X"]),
    ("amnesia", 15, &["reports its vote for X"]),
    ("amnesia", 16, &["(3, voted X in 1)"]),
    ("amnesia/1", 16, &["no vote yet"]),
    ("counterexample", 9, &["votes for Y in ballot 2"]),
    ("counterexample", 10, &["votes for X in ballot 1"]),
    ("counterexample", 11, &["Y is now chosen"]),
    ("counterexample", 16, &["adopts X"]),
];

/// Returns the text of each block of a post.
fn texts(post: &str) -> impl Iterator<Item = &str> {
    post.split("```").filter_map(|part| part.strip_prefix("bivalent"))
}

/// Parses a block, and runs its search if it has one.
fn resolve(text: &str) -> Block {
    let resolved = resolve_block(text.trim_start(), Language::English, &|_| Ok(String::new()));
    resolved.expect("a valid block").block
}

fn link(name: &str) -> String {
    let (id, number) = name.split_once('/').unwrap_or((name, ""));
    let line = format!("id: {id}");
    let text = texts(POSTS[0].0).find(|text| text.lines().any(|it| it == line));
    let block = resolve(text.expect(id));
    let Ok(number) = number.parse::<usize>() else { return block.link() };
    let original = LinkFragment::read(&block.link()).expect("a valid link");
    block.figure.what_ifs.expect("what-ifs")[number - 1].link(&original)
}

#[test]
fn both_languages_have_the_same_figures() {
    let untranslated = |line: &'static str| {
        let key = line.split(':').next().unwrap_or_default();
        let is_caption = key.trim().parse::<u32>().is_ok() || key.trim().contains(' ');
        if is_caption || ["title", "names", "values", "end"].contains(&key) { key } else { line }
    };
    let [english, chinese] = POSTS
        .map(|(post, _)| texts(post).flat_map(str::lines).map(untranslated).collect::<Vec<_>>());
    assert_eq!(texts(POSTS[0].0).count(), 7);
    assert_eq!(english, chinese);
}

#[test]
#[ignore = "slow"]
fn every_figure_shows_all_its_captions() {
    for (post, language) in POSTS {
        for block in texts(post).map(resolve) {
            let film = Film::record(&block.link(), language).expect("a valid figure");
            assert_eq!(figure_warnings(&block.link(), None, language), []);
            let shown = film.stops().map(|index| film.frame(index, ColourTheme::Light).caption);
            let written: Vec<_> = block.figure.captions.into_iter().map(|it| it.text).collect();
            assert_eq!(shown.collect::<Vec<_>>(), written);
        }
    }
}

#[test]
fn statements_about_runs_are_true() {
    // Finding the link of a counterexample takes seconds.
    let mut links = BTreeMap::new();
    let mut link = |name: &'static str| links.entry(name).or_insert_with(|| link(name)).clone();

    let mut untrue = Vec::new();
    for (name, step, claim) in CLAIMS {
        let mut document = Document::open(&link(name)).expect("a valid link");
        if let Document::Run(run) = &mut document {
            run.seek(*step);
        }
        let condition: Condition = claim.parse().expect("a valid condition");
        if !condition.holds(&document.facts(Language::English)) {
            untrue.push(format!("{name}, step {step}: {claim}"));
        }
    }
    for (name, step, parts) in EVENTS {
        let mut run = open(&link(name)).expect("a valid link");
        run.seek(*step);
        let text = run.events(*step, step + 1, Language::English).events.remove(0).text;
        if !parts.iter().all(|part| text.contains(part)) {
            untrue.push(format!("{name}, step {step}: {text}"));
        }
    }
    assert!(untrue.is_empty(), "{untrue:#?}");
}

#[test]
fn every_citation_leads_to_its_own_linked_reference() {
    for (post, _) in POSTS {
        let references: Vec<&str> =
            post.lines().filter(|line| line.contains("id=\"ref-")).collect();
        assert_eq!(references.len(), post.matches("]](#").count());
        for (number, line) in (1..).zip(references) {
            assert!(post.contains(&format!("[[{number}]](#ref-{number})")), "{line}");
            assert!(
                line.contains(&format!("\"ref-{number}\"")) && line.contains("](https://"),
                "{line}"
            );
        }
    }
}
