//! Tests that an author's title and captions stay with the run that they describe.

use super::fields::{ask, open, run};
use bivalent::wire::MoveRules::FreePlay;
use bivalent::wire::link::figure::Figure;
use bivalent::wire::link::fragment::pack;
use bivalent::wire::{Command, Move};
use bivalent::worker::Worker;

const WORDS: &str = "fig-title=Title&fig-about=About&notes=1:Early;2:Late&fig-names=Ann";

const COUNTER: &str = r#"processes: assume = 1
limit: setting = 5
count = 0

def on_start():
    set_timer("tick", 10)

def on_tick():
    count = min(count + 1, limit)
    set_timer("tick", 10)

def never_two(processes):
    return processes[0].count >= 2
"#;

fn figure_after(worker: &mut Worker, command: Command) -> Figure {
    Figure::of_link(&run(ask(worker, command)).link)
}

fn set(parameter: &str, value: &str) -> Command {
    Command::Set { parameter: parameter.to_owned(), value: value.to_owned() }
}

fn original() -> Figure {
    Figure::parse(WORDS).expect("valid fields")
}

#[test]
fn action_removes_the_title_and_undo_restores_it() {
    let restart = Command::Act { act: "recover.0".to_owned() };
    let gesture =
        Command::Perform { action: Move::Gesture("recover.0".to_owned()), rules: FreePlay };
    for action in [restart, gesture] {
        let (mut worker, _) = open(&format!("#v1/commit?n=3&do=3:crash.0&at=11&{WORDS}"));
        let expected = Figure { title: None, about: None, ..original() };
        assert_eq!(figure_after(&mut worker, action), expected);
        assert_eq!(figure_after(&mut worker, Command::Undo), original());
    }
}

#[test]
fn edit_removes_the_words_only_from_the_step_that_it_changes() {
    let link = format!("#v1/own?code={}&at=2&{WORDS}", pack(COUNTER));
    let edit = |source: String| Command::Program { source };

    for harmless in [edit(format!("# A comment.\n{COUNTER}")), set("limit", "4")] {
        assert_eq!(figure_after(&mut open(&link).0, harmless), original());
    }
    for fix in [edit(COUNTER.replace("= 5", "= 1")), set("limit", "1")] {
        let mut expected = Figure { title: None, about: None, ..original() };
        expected.captions.truncate(1);
        assert_eq!(figure_after(&mut open(&link).0, fix), expected);
    }
}

#[test]
fn author_keeps_the_title_while_changing_the_run() {
    let (mut worker, _) = open("#v1/commit?n=3&at=3");
    ask(&mut worker, set(Figure::PARAMETER, WORDS));
    let crash = Command::Perform { action: Move::Gesture("crash.0".to_owned()), rules: FreePlay };
    assert_eq!(figure_after(&mut worker, crash), original());
}
