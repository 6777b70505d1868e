//! Tests the chapters between a move in free play and its result, and how long they take.
//!
//! With `--nocapture`, the tests print the time to each result, and its chapters.

use super::visit::{Said, Visit};
use crate::state::narration::Line;
use crate::state::narrator::Narrator;
use crate::state::remark::{marks, stop_captions};
use bivalent_playground::plain_link;
use bivalent_testing::sample_size;
use bivalent_wire::MoveRules::FreePlay;
use bivalent_wire::words::Language::{Chinese, English};
use bivalent_wire::{Answer, Command, EventLabel, Move, RepairResult, RunView, Stop};
use std::assert_matches;

/// The time within which a gesture reaches its result at normal speed, in milliseconds.
const RESULT_MS: u32 = 15_000;

/// The same if an overlay also repairs itself.
const REPAIR_MS: u32 = 20_000;

/// The same if playback holds at chapters.
const CHAPTERS_MS: u32 = 30_000;

/// The small sample has one first gesture in this many.
const STRIDE: usize = 19;

/// One second gesture in this many is tried, in the small and in the full sample.
const SECOND_STRIDES: (usize, usize) = (211, 101);

fn perform(visit: &mut Visit, act: &str) {
    visit.send(Command::Perform { action: Move::Gesture(act.to_owned()), rules: FreePlay });
}

fn visit_at(algorithm: &str, step: u32) -> Visit {
    let mut visit = Visit::new();
    visit.open_opening(algorithm);
    visit.send(Command::Seek { step });
    visit
}

/// Returns the crash or restart, the drag and the partition of each process, the healing of a
/// partition, and the loss of each message.
pub(super) fn gestures(view: &RunView) -> Vec<String> {
    let mut all = Vec::new();
    for process in &view.processes {
        let p = process.id;
        if process.status.is_down() {
            all.push(format!("recover.{p}"));
            continue;
        }
        let drag = format!("move.{p}.1000.877;lag.{p}.{}", view.edge_lag);
        all.extend([format!("crash.{p}"), drag, format!("split.{p}")]);
    }
    all.extend((!view.cuts.is_empty()).then(|| "join".to_owned()));
    all.extend(view.messages.iter().map(|message| format!("drop.{}", message.id)));
    all
}

pub(super) fn latest_chapters(view: &RunView) -> Vec<Stop> {
    let latest = view.script.chapters().filter(|(_, chapter)| chapter.is_latest);
    latest.map(|(stop, _)| stop.clone()).collect()
}

fn is_explained(stop: &Stop) -> bool {
    stop.chapter.as_ref().is_some_and(|chapter| chapter.is_explained())
}

fn total_ms(said: &[Said]) -> u32 {
    said.iter().map(|said| said.milliseconds).sum()
}

/// A move that has just been made, and what is wrong with its aftermath.
struct Check<'a> {
    visit: &'a mut Visit,
    /// The step at which the card shows the move, or begins its new run.
    start: u32,
    chapters: Vec<Stop>,
    problems: Vec<String>,
}

impl<'a> Check<'a> {
    /// Plays the move to its result, and stays there. Returns its chapters.
    fn run(visit: &'a mut Visit, about: &str) -> Vec<Stop> {
        let view = visit.view();
        let chapters = latest_chapters(&view);
        let mut check = Self { visit, start: view.step, chapters, problems: Vec::new() };

        check.first_viewing(about);
        // The key steps of a violation take the place of the chapters.
        if check.visit.view().script.failure().is_none() {
            check.important_events();
            if !check.chapters.is_empty() {
                check.pictures();
                check.second_viewing();
                check.chinese();
            }
        }

        let link = check.visit.view().link.clone();
        let problems = check.problems.iter().map(|problem| format!("{link}: {problem}"));
        check.visit.problems.borrow_mut().extend(problems);
        check.chapters
    }

    fn require(&mut self, holds: bool, problem: impl FnOnce() -> String) {
        if !holds {
            self.problems.push(problem());
        }
    }

    fn time_without_holds(&self) -> u32 {
        let repair = self.visit.view().outcome.as_ref().and_then(|outcome| outcome.repair);
        if repair.is_some_and(|result| result != RepairResult::Paused) {
            REPAIR_MS
        } else {
            RESULT_MS
        }
    }

    fn first_viewing(&mut self, about: &str) {
        self.visit.narrator = Narrator::default();
        let said = self.visit.watch();
        let total = total_ms(&said);
        self.visit.read(|_, text, _| println!("{total}\t{about}\t{text}"));

        let chapters = self.chapters.clone();
        let limit =
            if chapters.iter().any(is_explained) { CHAPTERS_MS } else { self.time_without_holds() };
        self.require(total <= limit, || format!("takes {total} ms"));
        self.require(chapters.len() <= 3, || format!("has {} chapters", chapters.len()));

        for chapter in &chapters {
            println!("\t{}\t{}", chapter.step, chapter.caption);
            let length = chapter.caption.chars().count();
            self.require(length <= 150, || format!("{length} characters: {}", chapter.caption));

            let is_held = |said: &Said| said.text == chapter.caption && said.at_stop_ms >= 3000;
            // A move that follows another at once shares its chapters, of which one may have passed.
            let has_passed = chapter.step < self.start;
            let is_told = said.iter().any(is_held) || !is_explained(chapter) || has_passed;
            self.require(is_told, || format!("does not hold at {}: {said:?}", chapter.caption));
        }
    }

    /// Requires a chapter for a new leader, an adopted value and an overwritten entry.
    fn important_events(&mut self) {
        let view = self.visit.view();
        let from = view.screen.acted.last().map_or(0, |action| action.step);
        let Answer::Events(batch) = self.visit.ask(Command::Events { from, to: view.step }) else {
            panic!("no events");
        };
        let labels = || batch.events.iter().flat_map(|event| &event.labels);
        let says = |label: &EventLabel, words: &str| {
            let texts = [Some(&label.text), label.note.as_ref(), label.milestone.as_ref()];
            texts.into_iter().flatten().any(|text| text.contains(words))
        };

        for (event, chapter) in [
            ("becomes leader", &["wins term", "becomes leader"][..]),
            ("becomes primary", &["takes over"]),
            ("adopts X", &["must propose"]),
            ("adopts Y", &["must propose"]),
            ("overwrites", &["overwrites"]),
        ] {
            let has = |words: &&str| self.chapters.iter().any(|it| it.title.contains(words));
            let is_outranked = ["overwrites", "steps down", "refuse"].iter().all(has);
            let is_told = chapter.iter().any(has) || is_outranked;
            self.require(is_told || !labels().any(|it| says(it, event)), || {
                format!("omits `{event}`")
            });
        }
    }

    /// Goes back to each chapter, as a click on its mark does.
    fn pictures(&mut self) {
        let result = self.visit.view().step;
        for (chapter, letter) in self.chapters.clone().iter().zip('a'..) {
            self.visit.send(Command::Seek { step: chapter.step });
            let view = self.visit.view();
            let text = self.visit.read(|_, text, _| text);
            self.require(text == chapter.caption, || {
                format!("says `{text}` at {}", chapter.caption)
            });

            let marks = marks(&view, &stop_captions(&view));
            let is_marked =
                marks.iter().any(|it| (it.step, it.letter) == (chapter.step, Some(letter)));
            self.require(is_marked, || format!("has no mark {letter}: {marks:?}"));

            let lit = view.messages.len() - view.script.faded.as_ref().map_or(0, Vec::len);
            self.require(lit <= 10 || !is_explained(chapter), || format!("lights {lit} messages"));
        }
        self.visit.send(Command::Seek { step: result });
    }

    fn second_viewing(&mut self) {
        if !self.chapters.iter().any(is_explained) {
            return;
        }

        self.visit.send(Command::Seek { step: self.start });
        let said = self.visit.watch();
        let total = total_ms(&said);
        self.require(total <= RESULT_MS, || format!("takes {total} ms again"));

        let repeats =
            |it: &Stop| is_explained(it) && said.iter().any(|said| said.text == it.caption);
        let is_brief = !self.chapters.iter().any(repeats);
        self.require(is_brief, || format!("explains twice: {said:?}"));
    }

    fn chinese(&mut self) {
        self.visit.ask(Command::SetLanguage { language: Chinese });
        self.visit.send(Command::View);
        let translated = latest_chapters(&self.visit.view());
        self.visit.ask(Command::SetLanguage { language: English });
        self.visit.send(Command::View);

        let steps = |all: &[Stop]| Vec::from_iter(all.iter().map(|it| (it.step, is_explained(it))));
        let is_same = steps(&translated) == steps(&self.chapters);
        self.require(is_same, || format!("differs in Chinese: {translated:?}"));
        for chapter in translated {
            println!("\t{}\t{}", chapter.step, chapter.caption);
            // A Chinese character is as wide as two letters.
            let width: usize =
                chapter.caption.chars().map(|it| if it.is_ascii() { 1 } else { 2 }).sum();
            self.require(width <= 150, || format!("{width} columns: {}", chapter.caption));
        }
    }
}

#[test]
#[ignore = "more"]
fn a_gesture_reaches_its_result_in_time_through_its_chapters() {
    let visit = &mut Visit::new();
    let catalog = visit.state.catalog.clone().unwrap();
    let (mut firsts, mut seconds) = (0_usize, 0);
    for algorithm in &catalog.algorithms {
        // Programs and the editors have no first screen.
        let plain = visit.try_send(Command::Open { link: plain_link(&algorithm.name) });
        if plain.is_err() || visit.view().screen.buttons.is_empty() {
            continue;
        }

        visit.open_opening(&algorithm.name);
        for stop in stop_captions(&visit.view()) {
            visit.send(Command::Seek { step: stop.step });
            for act in gestures(&visit.view()) {
                firsts += 1;
                if !firsts.is_multiple_of(sample_size(STRIDE, 1)) {
                    continue;
                }

                let about = format!("{}\t{}\t{act}", algorithm.name, stop.step);
                perform(visit, &act);
                let chapters = Check::run(visit, &about);
                if chapters.iter().any(is_explained) {
                    let steps = chapters.iter().map(|it| it.step).chain([visit.view().step]);
                    try_second_gestures(visit, &Vec::from_iter(steps), &about, &mut seconds);
                }
                visit.send(Command::Undo);
            }
        }
    }
    visit.assert_no_problems();
}

/// Tries a sample of the gestures at some steps. `count` numbers the candidates of all calls.
fn try_second_gestures(visit: &mut Visit, steps: &[u32], first: &str, count: &mut usize) {
    for &step in steps {
        visit.send(Command::Seek { step });
        for act in gestures(&visit.view()) {
            *count += 1;
            let is_sampled = count.is_multiple_of(sample_size(SECOND_STRIDES.0, SECOND_STRIDES.1));
            let action = Move::Gesture(act.clone());
            if !is_sampled || visit.try_send(Command::Perform { action, rules: FreePlay }).is_err()
            {
                continue;
            }

            Check::run(visit, &format!("{first}\t{step}\t{act}"));
            visit.send(Command::Undo);
            visit.send(Command::Seek { step });
        }
    }
}

/// The step, the first rule and the beginning of a chapter.
type ExpectedChapter = (u32, u32, &'static str);

/// Links, and their chapters.
const COMMON_MOVES: &[(&str, &[ExpectedChapter])] = &[
    (
        "paxos?proposers=1&backoff=on&do=3:crash.0;13:ask.1.propose.Y",
        &[
            (12, 3, "p1 times out, and starts ballot 7. It has heard no result"),
            (21, 2, "p1 may propose its own Y. A majority has promised, and had not voted"),
            (27, 7, "Y is chosen. Three of five have voted for it in ballot 7"),
        ],
    ),
    (
        "paxos?proposers=1&backoff=on&do=12:crash.0",
        &[
            (15, 7, "X is chosen. Three of five have voted for it in ballot 1"),
            (22, 3, "p4 times out, and starts ballot 10."),
            (30, 2, "p4 must propose X. Of the votes that a majority reports, X in ballot 1"),
        ],
    ),
    // With a quorum of one, the voter knows that its vote chooses the value.
    (
        "paxos?proposers=1&backoff=on&q1=5&q2=1&do=3:crash.3;30:recover.3",
        &[
            (30, 6, "p3 restarts."),
            (42, 2, "p0 may propose its own X."),
            (43, 7, "X is chosen. One of five has voted for it in ballot 16, which is enough."),
        ],
    ),
    (
        "paxos?proposers=1&backoff=on&do=15:crash.0",
        &[(22, 3, "p4 times out, and starts ballot 10."), (30, 2, "p4 must propose X.")],
    ),
    (
        "paxos?proposers=1&backoff=on&do=15:ask.4.propose.Y",
        &[
            (15, 1, "p4 wants Y, and starts ballot 10. Before it may propose, it must ask"),
            (25, 4, "p0, p1, p2 and p3 report their votes for X."),
        ],
    ),
    (
        "paxos?proposers=1&backoff=on&do=9:split.0;25:ask.1.propose.Y;57:join",
        &[
            (
                18,
                3,
                "p0 tries again, with ballot 6. Ballot 1 needed three votes, and only one came",
            ),
            (24, 3, "p1 times out, and starts ballot 7."),
            (32, 2, "p1 may propose its own Y."),
            (66, 2, "p0 must propose Y, and not its own X. Of the votes"),
        ],
    ),
    (
        "paxos?proposers=1&backoff=on&do=9:move.0.1000.81;lag.0.2400;20:ask.1.propose.Y",
        &[
            (19, 3, "p1 times out, and starts ballot 7."),
            (27, 2, "p1 may propose its own Y."),
            (48, 5, "p1, p2, p3 and p4 refuse to vote for X. The Accept is for ballot 1, and they"),
        ],
    ),
    (
        "raft?do=32:crash.3;52:ask.0.command.901",
        &[
            (38, 1, "p0 and p1 ask for votes in term 2. They have heard from no leader in time."),
            (46, 5, "p2 and p4 refuse to vote for p1. They have voted for p0."),
            (51, 2, "p0 wins term 2. It has three votes of five."),
        ],
    ),
    (
        "raft?do=32:split.3;ask.3.command.901;56:ask.0.command.902;107:join;ask.0.command.903",
        &[
            (33, 4, "p3 stores command 901, but cannot commit it. It still acts as leader"),
            (42, 1, "p0 and p1 ask for votes in term 2."),
            (55, 2, "p0 wins term 2."),
            (114, 7, "p3 steps down, and overwrites command 901. It has seen a later term, 2. The"),
        ],
    ),
    (
        "raft?do=32:crash.1;ask.3.command.901;61:recover.1;ask.3.command.902",
        &[(61, 9, "p1 restarts. Its disk holds term 1"), (68, 3, "p1 catches up.")],
    ),
    (
        "raft?do=32:split.1;ask.3.command.901;155:join;ask.3.command.902",
        &[
            (171, 7, "p3 steps down. It has seen a later term, 4."),
            (180, 5, "p0, p2, p3 and p4 refuse to vote for p1. The log of p1 is behind"),
            (197, 2, "p3 wins term 6."),
        ],
    ),
    // p3 answers the RequestVote of p0 long after p0 has won.
    (
        "raft?do=32:lag.3.600;ask.3.command.901;35:ask.3.command.7;53:ask.0.command.902",
        &[
            (52, 2, "p0 wins term 2."),
            (172, 7, "p3 steps down. It has seen a later term, 2."),
            (193, 6, "p3 overwrites command 901."),
        ],
    ),
    ("raft?do=32:split.1;ask.3.command.901;135:ask.3.command.7", &[]),
    (
        "pbft?do=5:crash.0;26:ask.4.put-a.7",
        &[
            (29, 1, "The client sends Y to all replicas. It has no answer in time"),
            (51, 7, "p1, p2 and p3 ask for view 1. A request has waited too long."),
            (55, 8, "p1 takes over, and keeps X as number 1. Three View-changes report X"),
        ],
    ),
    (
        "pbft?n=6&clients=2&do=turn.0.equivocate",
        &[
            (3, 3, "p0 gives number 1 to two requests. It sends X to p1 and p2, but Y to p3."),
            (21, 5, "p1 and p2 are prepared for X."),
            (25, 5, "p3 cannot prepare Y. p1 and p2 have named X. Two quorums share"),
        ],
    ),
    (
        "commit?n=3&do=3:crash.0",
        &[
            (7, 5, "p1 and p2 time out, and ask the others. They voted yes"),
            (10, 7, "p1 and p2 do not know the decision. They must not commit either"),
        ],
    ),
];

#[test]
fn common_moves_have_the_chapters_that_a_lecturer_would_want() {
    let visit = &mut Visit::new();
    for (link, expected) in COMMON_MOVES {
        visit.open(&format!("#v1/{link}&name=opening"));
        let view = visit.view();

        // Where a row begins with its last move, the earlier chapters are not listed.
        let last_move = view.screen.acted.last().map_or(0, |action| action.step);
        let from = expected.first().map_or(last_move, |(step, ..)| last_move.min(*step));
        let found: Vec<_> = view.script.chapters().filter(|(stop, _)| stop.step >= from).collect();

        let is_right = found.len() == expected.len()
            && found.iter().zip(*expected).all(|((stop, chapter), (step, rule, text))| {
                (stop.step, chapter.rules[0]) == (*step, *rule) && stop.caption.starts_with(text)
            });
        if !is_right {
            let rows = found.iter().map(|(it, chapter)| (it.step, &chapter.rules, &it.caption));
            visit.problems.borrow_mut().push(format!("{link}: {:?}", Vec::from_iter(rows)));
        }
    }
    visit.assert_no_problems();
}

#[test]
fn reasons_are_omitted_where_they_may_be_false() {
    let visit = &mut Visit::new();
    for link in [
        "paxos?proposers=1&backoff=on&bug=vote-amnesia&do=15:crash.0",
        "paxos?proposers=1&backoff=on&q1=2&q2=2&do=12:crash.0",
        "raft?crashes=amnesia&do=32:crash.3;52:ask.0.command.901",
        "pbft?n=6&clients=2&do=lag.1.300;turn.0-1.collude",
    ] {
        visit.open(&format!("#v1/{link}&name=opening"));
        let view = visit.view();
        let chapters = latest_chapters(&view);
        assert!(!chapters.is_empty() && !chapters.iter().any(is_explained), "{link}: {chapters:?}");
    }
}

#[test]
fn a_move_is_acknowledged_before_the_chapter_at_its_step() {
    let visit = &mut visit_at("paxos", 14);
    perform(visit, "ask.4.propose.Y");

    let said = visit.watch();
    assert!(said[0].text.starts_with("p4 is asked") && said[0].milliseconds >= 1500, "{said:?}");
    assert!(said[1].text.starts_with("p4 wants Y") && said[1].at_stop_ms >= 4000, "{said:?}");
}

#[test]
fn a_button_that_skips_a_recovery_says_what_happened_meanwhile() {
    let press = |visit: &mut Visit, name: &str| {
        visit.send(Command::Perform { action: Move::Button(name.to_owned()), rules: FreePlay });
    };
    for (algorithm, fault, request, meanwhile) in [
        ("raft", "cut-off-leader", "command", "Meanwhile, p0 wins term 2. p0 "),
        ("multi-paxos", "crash-leader", "command", "Meanwhile, p3 becomes leader. p3 "),
        ("pbft", "byzantine", "request", "Meanwhile, p1 takes over"),
    ] {
        let visit = &mut Visit::new();
        visit.open_opening(algorithm);
        press(visit, fault);
        press(visit, request);
        let said = visit.watch();
        assert!(said[0].text.starts_with(meanwhile), "{algorithm}: {said:?}");

        // At the result, there is nothing left to skip.
        press(visit, request);
        let said = visit.watch();
        assert!(!said[0].text.contains("Meanwhile"), "{algorithm}: {said:?}");
    }
}

#[test]
fn skipped_chapters_are_not_explained_later() {
    let visit = &mut visit_at("raft", 31);
    perform(visit, "crash.3");
    let view = visit.view();
    visit.narrator.skip(&view);

    let said = visit.watch();
    assert!(said.iter().any(|it| it.text == "p0 wins term 2."), "{said:?}");
    assert!(total_ms(&said) <= RESULT_MS, "{said:?}");
}

#[test]
fn a_gesture_at_a_chapter_discards_the_chapters_ahead() {
    let visit = &mut visit_at("raft", 31);
    perform(visit, "crash.3");
    visit.send(Command::Seek { step: 38 });
    perform(visit, "crash.0");

    let view = visit.view();
    let earlier = view.script.chapters().filter(|(_, chapter)| !chapter.is_latest);
    assert_eq!(Vec::from_iter(earlier.map(|(stop, _)| stop.step)), [38]);
    assert!(
        latest_chapters(&view).iter().all(|it| !it.title.starts_with("p0")),
        "{:?}",
        view.script
    );
}

#[test]
fn the_last_picture_of_pbft_shows_the_view_change() {
    let visit = &mut visit_at("pbft", 4);
    perform(visit, "crash.0");
    visit.watch();

    visit.read(|line, _, _| assert_matches!(line, Line::Outcome(_)));
    let view = visit.view();
    let views = &view.phases.as_ref().unwrap().views;
    assert!(views.iter().any(|it| it.view == 1 && it.change.is_some()), "{views:?}");
}

#[test]
fn an_authors_captions_keep_the_pictures_of_chapters() {
    let visit = &mut Visit::new();
    visit.open("#v1/raft?do=32:crash.3;52:ask.0.command.901&at=38");
    let faded = visit.view().script.faded.clone();
    visit.send(Command::Note { text: "Look here".to_owned() });
    let link = visit.view().link.clone();

    visit.open(&link);
    let script = &visit.view().script;
    assert!(faded.is_some() && script.faded == faded, "{script:?}");
    assert!(script.stops.iter().any(|it| it.step == 38 && it.caption == "Look here"), "{script:?}");
}
