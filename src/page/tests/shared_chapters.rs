//! Tests that the reader of a link gets the chapters that its author saw, with the same letters.

use super::chapters::latest_chapters;
use super::visit::Visit;
use crate::state::Screen;
use crate::state::remark::{marks, stop_captions};
use bivalent_playground::plain_link;
use bivalent_testing::sample_size;
use bivalent_wire::MoveRules::FreePlay;
use bivalent_wire::{Answer, Command, Move, RunView, StepNote};

/// The small sample has one pair of buttons in this many.
const STRIDE: usize = 11;

/// The chapters of a run, as its card shows them.
#[derive(Debug, PartialEq)]
struct Chapters {
    /// The step and the title of each chapter of the latest move.
    titles: Vec<(u32, String)>,
    on_track: Vec<(u32, char)>,
    in_picture: Vec<(u32, char)>,
}

impl Chapters {
    fn of(view: &RunView, captions: &[StepNote]) -> Self {
        let titles = latest_chapters(view).into_iter().map(|stop| (stop.step, stop.title));
        let marks = marks(view, captions).into_iter();
        let steps = view.script.stops.iter().map(|stop| stop.step);
        Self {
            titles: titles.collect(),
            on_track: marks.filter_map(|mark| Some((mark.step, mark.letter?))).collect(),
            in_picture: steps.filter_map(|it| Some((it, view.script.letter_at(it)?))).collect(),
        }
    }
}

fn button_names(view: &RunView) -> Vec<String> {
    view.screen.buttons.iter().map(|button| button.name.clone()).collect()
}

/// Presses a button, and goes to its result. Returns false if the button is refused.
fn press(author: &mut Visit, button: &str) -> bool {
    let action = Move::Button(button.to_owned());
    if author.try_send(Command::Perform { action, rules: FreePlay }).is_err() {
        return false;
    }

    let view = author.view();
    let step = view.outcome.as_ref().map_or(view.step, |outcome| outcome.step);
    author.send(Command::Seek { step });
    true
}

/// Opens the author's link, and notes a problem if its chapters differ.
fn compare_with_reader(author: &Visit, buttons: [&str; 2]) {
    let sent = author.view();
    let mut reader = Visit::new();
    reader.state.screen = Screen::Story;
    reader.open(&sent.link);

    let (link, end) = (sent.link.clone(), Some(reader.view().ends.shared));
    let Answer::Story(story) = reader.ask(Command::Story { link, end }) else {
        panic!("{} has no story", sent.link);
    };

    let authors = Chapters::of(&sent, &stop_captions(&sent));
    let readers = Chapters::of(&reader.view(), &story.captions);
    // Without chapters, the letters are those of the story's own captions.
    let has_chapters = !authors.titles.is_empty() || !readers.titles.is_empty();
    let has_letters = has_chapters || sent.script.violation.is_some();
    if has_letters && authors != readers {
        let problem = format!("{buttons:?} {}:\n  {authors:?}\n  {readers:?}", sent.link);
        author.problems.borrow_mut().push(problem);
    }
}

/// Opens an algorithm's opening, a few steps into its run.
fn begin(author: &mut Visit, algorithm: &str) {
    author.open_opening(algorithm);
    author.send(Command::Seek { step: 3 });
}

#[test]
#[ignore = "more"]
fn reader_has_the_authors_chapters_after_every_pair_of_buttons() {
    let author = &mut Visit::new();
    let catalog = author.state.catalog.clone().unwrap();
    let mut is_sampled = (0..sample_size(STRIDE, 1)).cycle().map(|index| index == 0);

    for algorithm in &catalog.algorithms {
        // Programs and the editors have no first screen.
        let plain = author.try_send(Command::Open { link: plain_link(&algorithm.name) });
        if plain.is_err() || author.view().screen.buttons.is_empty() {
            continue;
        }

        begin(author, &algorithm.name);
        let buttons = button_names(&author.view());
        for [first, second] in buttons.iter().flat_map(|a| buttons.iter().map(move |b| [a, b])) {
            if is_sampled.next() != Some(true) {
                continue;
            }
            begin(author, &algorithm.name);
            if press(author, first) && press(author, second) {
                compare_with_reader(author, [first, second]);
            }
        }
    }
    author.assert_no_problems();
}

#[test]
fn reader_has_the_authors_chapters_after_two_replicas_turn_byzantine() {
    let author = &mut Visit::new();
    begin(author, "pbft");
    assert!(press(author, "byzantine") && press(author, "byzantine"));
    compare_with_reader(author, ["byzantine"; 2]);
    author.assert_no_problems();
}
