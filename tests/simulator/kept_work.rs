//! Tests that every note and every fault that a user has placed stays in some listed branch.

use bivalent::session::Link;
use bivalent::sim::KeyedRng;
use bivalent::wire::{Answer, Command, Request, RunView};
use bivalent::words::Language;
use bivalent::worker::Worker;
use bivalent_testing::sample_size;
use std::collections::BTreeSet;

/// A shared run with faults and a note that lie ahead of the step at which it opens.
const SHARED: &str = "#v1/paxos?n=3&do=3:crash.2;10:recover.2;14:crash.0&at=4&notes=13:ahead";

const ACTIONS_PER_USER: u32 = 25;

fn ask(worker: &mut Worker, command: Command) -> Answer {
    let mut answer = Answer::Nothing;
    worker.handle(Request { id: 1, command, events_from: None }, &mut |it| answer = it.answer);
    answer
}

fn view(worker: &mut Worker, command: Command) -> RunView {
    match ask(worker, command) {
        Answer::View(view) => *view,
        other => panic!("no run but {other:?}"),
    }
}

/// Returns the worker of a reloaded page.
fn reload(worker: &mut Worker) -> Worker {
    let Answer::Saved(saved) = ask(worker, Command::Save) else { panic!("nothing is open") };
    let mut reloaded = Worker::default();
    view(&mut reloaded, Command::Restore { saved });
    reloaded
}

/// Returns the faults and the notes of a run, each with its step.
fn work_in(view: &RunView) -> BTreeSet<(u32, String)> {
    let scenario = Link::read(&view.link).expect("the run's own link").scenario;
    let faults = scenario.interventions.iter().map(|it| (it.step, it.action.to_string()));
    faults.chain(scenario.notes).collect()
}

#[test]
fn every_note_and_fault_stays_in_a_listed_branch() {
    for seed in 0..sample_size(10, 100) {
        let mut rng = KeyedRng::new(seed, 0);
        let mut below = |bound| rng.below(bound);
        let mut worker = Worker::default();
        let mut shown = view(&mut worker, Command::Open { link: SHARED.to_owned() });
        let mut made = BTreeSet::from([work_in(&shown)]);
        let mut commands = Vec::new();

        for turn in 0..ACTIONS_PER_USER {
            // A second note at one step would replace the first.
            let notes = Link::read(&shown.link).expect("the run's own link").scenario.notes;
            let command = match below(8) {
                0 | 1 => Command::Seek { step: below(16) },
                2 => Command::Intervene { act: format!("crash.{}", below(3)) },
                3 if !notes.contains_key(&shown.step) => {
                    Command::Note { text: format!("note {turn}") }
                }
                4 => Command::Set {
                    parameter: "proposers".to_owned(),
                    value: (1 + below(3)).to_string(),
                },
                5 => {
                    let index = below(shown.branches.len() as u32) as usize;
                    Command::Branch { branch: shown.branches[index].id }
                }
                6 => Command::SetLanguage { language: Language::Chinese },
                _ => {
                    worker = reload(&mut worker);
                    Command::View
                }
            };
            commands.push(command.clone());
            // A process that is down cannot crash.
            ask(&mut worker, command);
            shown = view(&mut worker, Command::View);
            made.insert(work_in(&shown));
        }

        let mut listed = Vec::new();
        for branch in &shown.branches {
            listed.push(work_in(&view(&mut worker, Command::Branch { branch: branch.id })));
        }
        for work in &made {
            let is_kept = listed.iter().any(|branch| work.is_subset(branch));
            assert!(is_kept, "seed {seed} loses {work:?} after {commands:?}");
        }
    }
}
