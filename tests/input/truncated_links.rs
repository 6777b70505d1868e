//! Tests that no truncation of a shared link goes unnoticed, and that its seal changes nothing else.

use bivalent::session::{Document, Link, course::task, gallery};
use bivalent::wire::link::block::Block;
use bivalent::wire::link::fragment::{
    FragmentError, LinkEncoding, LinkFragment, as_written, is_cut, pack, seal, seal_address, unseal,
};
use bivalent::wire::{EditorLink, Question, Worksheet};
use bivalent::words::Language::{Chinese, English};
use bivalent::words::LocalizedError;
use std::assert_matches;

const RUN: &str = "#v1/paxos?n=3&name=duel&do=2:crash.0;5:recover.0;ask.1.propose.12&at=10";
const TEXTS: &str = "&fig-title=A%3B%20b%3Dc%2E&fig-if=Why%3D%3F/1/do=3:crash.1;5:crash.2/notes=end:No\
                     &notes=2:a%3B3%3Ab;5:c%3B%20d";
const HISTORY: &str = "#v1/history?ops=0.w1.0-40;1.r1.5-12;2.r7.18-30&initial=7&fig-title=Old";
const OVERLAY: &str = "#v1/chord?nodes=100&seed=12&do=kill.30.4;lookups.20";

/// Texts that link detectors and mail programs take for a part of the link before them.
const ENDINGS: [&str; 11] = [
    ").",
    "\n",
    "。很好",
    "%E3%80%82%E5%BE%88",
    "这个",
    "%E8%BF%99",
    "（好）",
    ">",
    "*",
    "/",
    "%20look%20at%20this",
];

fn packed(link: &str) -> String {
    Document::open(link).expect(link).link(LinkEncoding::Packed)
}

fn with_task(link: &str) -> String {
    Question::task("Stop it", "decided = 0").in_link(link).expect("the task is complete")
}

/// Returns a link of each kind of document, in both encodings.
fn documents() -> Vec<String> {
    // A setting may begin like the last mark.
    let program = format!("#v1/own?n=2&code={}&end=on&at=1", pack("end: setting = False\n"));
    let readable = [format!("{RUN}{TEXTS}"), program, HISTORY.to_owned(), OVERLAY.to_owned()];
    readable.into_iter().flat_map(|link| [packed(&link), link]).collect()
}

fn tasks_and_solutions() -> Vec<String> {
    let task = with_task("#v1/paxos?n=3");
    let solution = |run: &str| Question::solution(&task, run, "Ann", "").expect("it is a task");
    vec![solution(RUN), solution(&packed(RUN)), with_task(HISTORY), task]
}

/// Returns every beginning of the sealed link that has more than the name of its protocol.
fn cuts(link: &str) -> Vec<String> {
    let sealed = seal(link);
    let first = sealed.find('?').unwrap_or("#v1z".len()) + 2;
    (first..sealed.len()).map(|end| sealed[..end].to_owned()).collect()
}

/// Returns what the page says about a link when it opens it.
fn notices(link: &str) -> String {
    match Document::open_leniently(link) {
        Ok(Document::Run(mut run)) => run.view_without_outcome(English).warnings.concat(),
        Ok(mut other) => serde_json::to_string(&other.view(English)).expect("it is data"),
        Err(error) => error.explain(English),
    }
}

fn assert_page_notices_every_cut(link: &str) {
    assert!(!notices(&seal(link)).contains("truncated"), "{link}");
    for cut in cuts(link) {
        let notices = notices(&cut);
        assert!(notices.contains("truncated"), "{cut}: {notices}");
    }
}

#[test]
fn page_reports_every_cut_of_a_run_history_or_overlay() {
    documents().iter().for_each(|link| assert_page_notices_every_cut(link));
}

#[test]
fn page_reports_every_cut_of_a_task_or_solution() {
    tasks_and_solutions().iter().for_each(|link| assert_page_notices_every_cut(link));
}

#[test]
fn every_prefix_of_a_shared_address_with_its_mark_says_that_it_was_cut() {
    for page in ["https://example.org/previews/paxos.en.html", "http://a/embed.html?lang=en"] {
        for link in documents().into_iter().chain(tasks_and_solutions()) {
            let address = seal_address(&format!("{page}{link}"));
            assert_eq!(unseal(&address), format!("{page}{link}"));
            assert_eq!(seal_address(&address), address);

            let mark = address.find("?begin").expect("a mark") + "?begin".len();
            assert!(mark <= address.find('#').expect("a link"), "{address}");
            for cut in (mark..address.len()).map(|end| &address[..end]) {
                assert!(is_cut(cut) && is_cut(&seal_address(&unseal(cut))), "{cut}");
            }

            // The tests above open the longer prefixes.
            for end in mark..=address.find("#v1").expect("a link") + "#v1/history?b".len() {
                let arrived = unseal(&address[..end]);
                let link = &arrived[arrived.find('#').expect(&arrived)..];
                assert!(notices(link).contains("truncated"), "{arrived}");
            }
        }
    }
}

#[test]
fn shared_sheet_or_text_that_is_cut_before_its_fields_is_an_error() {
    let arrived = |link: &str| unseal(&format!("https://example.org/?begin{link}"));
    assert!(notices(&arrived("#v1/sheet")).contains("truncated"));
    assert_matches!(EditorLink::read(&arrived("#v1/write")), Some(Err(_)));
}

#[test]
fn block_keeps_no_mark_of_its_address() {
    let address = seal_address("https://example.org/#v1/paxos?fig-title=Mine");
    let (block, _) = Block::parse(&address, English).expect("a valid block");
    assert!(!block.to_string().contains("begin"), "{block}");
}

#[test]
fn link_without_fields_gets_no_mark() {
    for address in ["https://example.org/?lesson=log", "https://example.org/#v1/raft"] {
        assert_eq!(seal_address(address), address);
    }
}

#[test]
fn sealed_link_with_an_ellipsis_in_its_middle_is_cut() {
    let sealed = seal(RUN);
    for ellipsis in ["…", "%E2%80%A6", "..."] {
        for start in ["#v1/paxos?begin&n", "#v1/paxos?begin&n=3&name=duel&do=2:cr"] {
            assert!(sealed.starts_with(start));
            let received = format!("{start}{ellipsis}12&at=10&.end");
            assert!(is_cut(&received), "{received}");
            assert!(notices(&received).contains("truncated"), "{received}");
        }

        let titled = format!("{RUN}&fig-title=Wait{ellipsis}what&notes=2:So{ellipsis}on");
        assert_eq!(unseal(&seal(&titled)), titled);
    }
}

#[test]
fn sealed_link_survives_the_encoding_of_forms() {
    let address = format!("https://example.org/{RUN}&fig-title=2f%2B1%20votes&notes=2:a%20b");
    let received = seal_address(&address).replace("begin", "begin=").replace("%20", "+");
    assert_eq!(unseal(&received), address);

    let by_hand = format!("{RUN}&fig-title=2f+1");
    assert_eq!(as_written(&by_hand), by_hand);
}

#[test]
fn command_refuses_every_cut() {
    for cut in documents().iter().flat_map(|link| cuts(link)) {
        let error = Document::open(&cut).err().expect(&cut);
        assert!(error.explain(English).contains("truncated"), "{cut}");
        assert!(error.explain(Chinese).contains("截断"), "{cut}");
    }
}

#[test]
fn every_cut_of_a_sheet_or_an_editors_link_is_an_error() {
    let sheet = Worksheet { title: "Week 1".to_owned(), tasks: tasks_and_solutions() };
    for cut in cuts(&sheet.link().expect("it has tasks")) {
        assert!(Worksheet::of_link(&cut).is_err(), "{cut}");
    }
    for cut in cuts(&EditorLink::write("atomic: setting = False\n", Some("atomic"))) {
        assert_matches!(EditorLink::read(&cut), Some(Err(_)), "{cut}");
    }
}

#[test]
fn cut_link_shows_only_whole_moves_and_is_never_sealed_again() {
    let whole = Link::read(RUN).expect("a valid link").scenario.interventions;
    for cut in cuts(RUN) {
        let Ok(Document::Run(run)) = Document::open_leniently(&cut) else {
            panic!("{cut} shows nothing")
        };
        assert!(whole.starts_with(&run.link().scenario.interventions), "{cut}");
        assert_eq!(LinkFragment::read(&seal(&unseal(&cut))), Err(FragmentError::CutOff), "{cut}");
    }
}

#[test]
fn seal_and_encoded_separators_leave_every_link_as_it_was() {
    let scenarios = gallery(English).protocols.into_iter().flat_map(|it| it.scenarios);
    let links = scenarios.map(|it| it.link).chain(documents()).chain(tasks_and_solutions());
    for link in links {
        let sealed = seal(&link);
        assert_eq!((unseal(&sealed), seal(&sealed)), (link.clone(), sealed.clone()));

        // With both `;` and `:` encoded, this caption cannot be told from two.
        let [link, sealed] = [link, sealed].map(|it| it.replace("a%3B3%3Ab", "a"));
        for separators in [";", ":", "=", ";:", ";=", ":=", ";:="] {
            for sent in [&link, &sealed] {
                let encode = |text: String, c: char| text.replace(c, &format!("%{:X}", c as u8));
                let received = separators.chars().fold(sent.clone(), encode);
                assert_eq!(as_written(&received), link, "{received}");
            }
        }
    }
}

#[test]
fn sealed_link_survives_its_sentence_and_edits_by_hand() {
    let sealed = format!("https://example.org/?lang=en{}", seal(RUN));
    for ending in
        ENDINGS.into_iter().chain(["#话题#", "看Q&A", "&gt;", "-x", "?utm_source=x&fbclid=y"])
    {
        let received = sealed.replace('&', "&amp;") + ending;
        assert_eq!(Link::read(&received), Link::read(RUN), "{received}");
    }

    let edits: [fn(&str) -> String; 4] = [
        |link| format!("{link}&at=9&fig-title=Mine"),
        |link| link.replace("&at=10", ""),
        |link| link.replace(";ask.1.propose.12", ""),
        with_task,
    ];
    for edit in edits {
        let expected = Link::read(&edit(RUN)).expect("a valid link");
        assert_eq!(Link::read(&edit(&sealed)), Ok(expected));
    }
}

#[test]
fn every_kind_of_link_survives_the_words_after_it() {
    for link in documents().into_iter().chain(tasks_and_solutions()) {
        for ending in ENDINGS {
            let received = seal(&link) + ending;
            assert_eq!(LinkFragment::read(&received), LinkFragment::read(&link), "{received}");
            assert_eq!(Question::of_link(&received), Question::of_link(&link), "{received}");
        }
    }
}

#[test]
fn link_that_ends_at_its_question_mark_arrives_as_truncated() {
    for link in ["#v1/pbft?", "https://example.org/?lang=en#v1/chord?", "#v1/history?"] {
        assert!(notices(&unseal(link)).contains("truncated"), "{link}");
    }
    assert_eq!(unseal("#v1/pbft?fig-title=Why?"), "#v1/pbft?fig-title=Why?");
}

#[test]
fn sealed_task_has_the_same_solutions() {
    let link = with_task("#v1/paxos?n=3");
    let solution = |task: &str, run: &str| Question::solution(task, run, "Ann", "");
    assert_eq!(solution(&seal(&link), &seal(RUN)), solution(&link, RUN));

    let mut run = Document::open("#v1/paxos?n=3&do=crash.0&at=1").expect("a valid link");
    let expected = task::attempt(&link, &mut run, English).expect("it is a task");
    assert_eq!(task::attempt(&seal(&link), &mut run, English), Ok(expected));
}
