//! Checks the statements in a verdict's English explanation against the run.
//!
//! It reads the text itself and not data supplied by the monitor, because an explanation can be
//! false even if the data behind it are right.

use super::futures::{help, only};
use super::truth::violated_safety;
use super::{Halt, Patience, Wrong};
use bivalent_engine::check::Status;
use bivalent_engine::run::{Machine, Moment, Protocol, Words};
use bivalent_engine::sim::{Process, ProcessId, ProcessSet, Status as Life};
use bivalent_wire::words::Language;

/// The number of steps simulated to check a predicted bound.
const MAX_STEPS: u32 = 2000;
/// The number of steps simulated to check that a process can never finish.
const MAX_BLOCKED_STEPS: u32 = 100;

/// A phrase, and the side of it on which the processes that it refers to are listed.
#[derive(Clone, Copy)]
enum Subjects {
    Before(&'static str),
    After(&'static str),
}

use Subjects::{After, Before};

/// A predicate over a process: its status, and whether it has ever crashed.
type Predicate = fn(Life, bool) -> bool;

/// Statements about the present state of each listed process.
const STATES: [(Subjects, Predicate); 9] = [
    (Before(" crashed for good"), |life, _| life == Life::Stopped),
    (After("crashed for good "), |life, _| life == Life::Stopped),
    (After("and so excused: "), |life, _| life == Life::Stopped),
    (Before(" down"), |life, _| life.is_down()),
    (Before(" is down"), |life, _| life.is_down()),
    (Before(" paused"), |life, _| life == Life::Paused),
    (Before(" is paused"), |life, _| life == Life::Paused),
    (Before(": it crashed"), |_, has_crashed| has_crashed),
    (Before(": it needs to hear"), |_, has_crashed| !has_crashed),
];

/// Statements that each listed process can never finish.
const BLOCKED: [Subjects; 4] =
    [Before(" can never "), After("Never at "), After("never at "), After("never will be by ")];

/// Statements that a property will not be violated, at least once the network is timely.
const BOUNDS: [&str; 3] = ["will have decided", "everybody decides within", "is promised once"];

/// Statements that no safety property is violated.
const GUARANTEES: [&str; 2] = ["afety is promised", "is still promised"];

/// Checks explanations, and remembers the part of the run's past that they refer to.
#[derive(Default)]
pub struct Statements {
    crashed: ProcessSet,
}

impl Statements {
    /// Records the present step. To be called at every step.
    pub fn record<P: Protocol>(&mut self, machine: &Machine<P>) {
        let configuration = machine.engine().configuration();
        let down = configuration.ids().filter(|p| configuration.slot(*p).status.is_down());
        self.crashed = self.crashed.or(down.collect());
    }

    /// Checks what a property's explanation says about the current step.
    pub fn check_present<P: Protocol + Words>(
        &self,
        machine: &Machine<P>,
        lane: &str,
        why: &str,
    ) -> Result<(), Wrong> {
        let broken = || {
            let is_promised = GUARANTEES.iter().any(|phrase| why.contains(phrase));
            let lane = is_promised.then(|| violated_safety(machine)).flatten()?;
            Some(format!("{lane} is violated"))
        };
        let flaw = (self.false_state(machine, why))
            .or_else(|| empty_some(machine, why))
            .or_else(|| untimely_link(machine, why))
            .or_else(broken);
        flaw.map_or(Ok(()), |flaw| Err(wrong(lane, why, &flaw)))
    }

    fn false_state<P: Protocol>(&self, machine: &Machine<P>, why: &str) -> Option<String> {
        let configuration = machine.engine().configuration();
        STATES.iter().find_map(|(subjects, holds)| {
            let named = subjects.named_in(why);
            let mut named = configuration.ids().filter(|p| named.contains(*p));
            let p =
                named.find(|p| !holds(configuration.slot(*p).status, self.crashed.contains(*p)))?;
            let (Before(phrase) | After(phrase)) = subjects;
            Some(format!("`{}` is not true of {p}", phrase.trim_matches([' ', ':'])))
        })
    }
}

/// Checks what a property's explanation predicts.
pub fn check_future<P: Protocol>(
    now: &Moment<P>,
    lane: &str,
    why: &str,
    patience: Patience<'_>,
) -> Result<(), Halt> {
    let has_bound = BOUNDS.iter().any(|phrase| why.contains(phrase));
    let blocked_now = blocked(why);
    if !has_bound && blocked_now.is_empty() {
        return Ok(());
    }
    let Some(untouched) = only(now, lane) else { return Ok(()) };
    let mut helped = untouched.clone();
    help(&mut helped);
    for mut moment in [untouched, helped] {
        patience.check()?;
        let steps = if has_bound { MAX_STEPS } else { MAX_BLOCKED_STEPS };
        let steps = (0..steps).take_while(|_| moment.step()).count();
        let later = moment.monitors()[0].verdict(moment.engine(), Language::English);
        if has_bound && later.status == Status::Violated {
            return Err(wrong(lane, why, &format!("it is violated within {steps} steps")).into());
        }
        let configuration = moment.engine().configuration();
        let freed = blocked_now.without(blocked(&later.why));
        let freed = freed.iter().find(|p| configuration.slot(*p).status != Life::Stopped);
        if let Some(p) = freed.filter(|_| !is_abridged(&later.why)) {
            let flaw = format!("{steps} steps later {p} is not blocked: {}", later.why);
            return Err(wrong(lane, why, &flaw).into());
        }
    }
    Ok(())
}

fn wrong(lane: &str, why: &str, flaw: &str) -> Wrong {
    Wrong { claim: "a statement", told: format!("{lane} says \"{why}\", but {flaw}") }
}

fn blocked(why: &str) -> ProcessSet {
    BLOCKED.iter().fold(ProcessSet::default(), |all, subjects| all.or(subjects.named_in(why)))
}

/// Refutes "Some have ...; not yet p0 and p1" if no other process is running.
fn empty_some<P: Protocol>(machine: &Machine<P>, why: &str) -> Option<String> {
    let configuration = machine.engine().configuration();
    let named = After("not yet ").named_in(why);
    let is_other = |p: ProcessId| !named.contains(p) && !configuration.slot(p).status.is_down();
    (why.starts_with("Some ") && !configuration.ids().any(is_other))
        .then(|| "no other process is running".to_owned())
}

/// Refutes "messages arrive in time" by a link that loses messages between two processes that it covers.
fn untimely_link<P: Protocol>(machine: &Machine<P>, why: &str) -> Option<String> {
    let (before, after) = why.split_once(" messages arrive in time")?;
    if before.ends_with("until") || before.ends_with("If") || is_abridged(before) {
        return None;
    }
    let (configuration, network) = (machine.engine().configuration(), machine.engine().network());
    let excepted: ProcessSet = before.split(' ').filter_map(process).collect();
    let is_covered = |p: &ProcessId| {
        let slot = configuration.slot(*p);
        let is_excepted = slot.process.is_client() || excepted.contains(*p);
        slot.status == Life::Up && !(after.starts_with(" between") && is_excepted)
    };
    let covered = || configuration.ids().filter(is_covered);
    let mut links = covered().flat_map(|p| covered().map(move |q| (p, q)));
    let loses = |&(p, q): &_| p != q && (network.is_cut(p, q) || network.quality(p, q).loss > 0);
    links.find(loses).map(|(p, q)| format!("the link from {p} to {q} loses messages"))
}

/// True if a list in the text ends in "and 3 more", and so does not name all of its processes.
fn is_abridged(text: &str) -> bool {
    text.match_indices(" more").any(|(at, _)| text[..at].ends_with(|c: char| c.is_ascii_digit()))
}

/// Returns the process that a word names, ignoring surrounding punctuation.
fn process(word: &str) -> Option<ProcessId> {
    let name = word.trim_matches(|c: char| c.is_ascii_punctuation());
    name.strip_prefix('p')?.parse().ok().map(ProcessId)
}

impl Subjects {
    /// The processes that are listed beside any occurrence of the phrase.
    fn named_in(self, text: &str) -> ProcessSet {
        let (Before(phrase) | After(phrase)) = self;
        let lists = text.match_indices(phrase).map(|(at, _)| match self {
            Before(_) => list_at_end(&text[..at]),
            After(_) => list_at_start(&text[at + phrase.len()..]),
        });
        lists.fold(ProcessSet::default(), ProcessSet::or)
    }
}

/// The list with which a text ends: `p1`, `p1, p2 and p3`, or `p1, p2 and 3 more`.
fn list_at_end(text: &str) -> ProcessSet {
    let is_last = |word: &&str| word.ends_with(|c: char| c.is_ascii_digit());
    let mut words = text.strip_suffix(" more").unwrap_or(text).rsplit(' ');
    let Some(last) = words.next().filter(is_last) else { return ProcessSet::default() };
    let mut named: ProcessSet = process(last).into_iter().collect();
    if last.starts_with('(') || words.next() != Some("and") {
        return named;
    }
    for (nth, word) in words.enumerate() {
        let is_item = if nth == 0 { is_last(&word) } else { word.ends_with(',') };
        let Some(p) = process(word).filter(|_| is_item) else { break };
        named.insert(p);
        if word.starts_with('(') {
            break;
        }
    }
    named
}

/// The list with which a text begins, possibly after its length: `p1 and p2`, or `2 (p1 and p2)`.
fn list_at_start(text: &str) -> ProcessSet {
    let list = text.split([':', ';', '.', ')']).next().unwrap_or_default();
    let words = list.split(' ').filter(|word| *word != "and" && word.parse::<u32>().is_err());
    words.map_while(process).collect()
}
