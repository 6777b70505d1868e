//! Checks the statements in a verdict's English explanation against the run.
//!
//! It reads the text itself and not data supplied by the monitor, because an explanation can be
//! false even if the data behind it are right. An explanation without a known phrase passes, so a
//! test requires that the product still says each phrase.

use super::liveness::{heal_all, with_single_monitor};
use super::safety::violated_safety;
use super::{Budget, CheckAborted, FalseClaim, Machine, State};
use bivalent_engine::check::VerdictStatus;
use bivalent_engine::sim::{Process, ProcessId, ProcessSet, ProcessStatus};
use bivalent_wire::words::Language;

/// The number of steps simulated to check an explanation's prediction that a property will hold.
const MAX_STEPS: u32 = 2000;
/// The number of steps simulated to check that a process can never finish.
const MAX_BLOCKED_STEPS: u32 = 100;

/// A phrase in a verdict's explanation, and whether the processes that it refers to are listed
/// before or after it.
#[derive(Clone, Copy)]
enum PhrasePattern {
    Before(&'static str),
    After(&'static str),
}

use PhrasePattern::{After, Before};

/// A predicate over a process: its status, and whether it has ever crashed.
type Predicate = fn(ProcessStatus, bool) -> bool;

/// Phrases that describe the current status of processes, each with the predicate that those
/// processes must satisfy.
const STATES: [(PhrasePattern, Predicate); 9] = [
    (Before(" crashed permanently"), |life, _| life == ProcessStatus::Stopped),
    (After("crashed permanently "), |life, _| life == ProcessStatus::Stopped),
    (After("and so exempt: "), |life, _| life == ProcessStatus::Stopped),
    (Before(" down"), |life, _| life.is_down()),
    (Before(" is down"), |life, _| life.is_down()),
    (Before(" paused"), |life, _| life == ProcessStatus::Paused),
    (Before(" is paused"), |life, _| life == ProcessStatus::Paused),
    (Before(": it crashed"), |_, has_crashed| has_crashed),
    (Before(": it needs to hear"), |_, has_crashed| !has_crashed),
];

/// Phrases that say that the processes listed next to them can never finish.
const BLOCKED: [PhrasePattern; 2] = [Before(" can never "), After("Never at ")];

/// Phrases that say that a property will not be violated, at least once the network is timely.
const BOUNDS: [&str; 3] =
    ["will have decided", "every process decides within", "is guaranteed once"];

/// Phrases that say that no safety property is violated.
const GUARANTEES: [&str; 2] = ["afety is guaranteed", "is still guaranteed"];

/// The phrase that names the processes which lack what some others have.
const NOT_YET: &str = "not yet ";

/// The phrase that says that the network is timely.
const IN_TIME: &str = " messages arrive in time";

/// Lists every phrase about the current step, and whether it makes a claim in this explanation.
#[cfg(test)]
pub fn statement_phrases(why: &str) -> Vec<(&'static str, bool)> {
    let states = STATES.map(|(pattern, _)| (pattern.phrase(), !pattern.named_in(why).is_empty()));
    let guarantees = GUARANTEES.map(|phrase| (phrase, why.contains(phrase)));
    let others = [
        (NOT_YET, laggards(why).is_some_and(|named| !named.is_empty())),
        (IN_TIME, around_timeliness(why).is_some()),
    ];
    [&states[..], &guarantees, &others].concat()
}

/// Lists every phrase about the future, and whether it makes a claim in this explanation.
#[cfg(test)]
pub fn prediction_phrases(why: &str) -> Vec<(&'static str, bool)> {
    let blocked = BLOCKED.map(|pattern| (pattern.phrase(), !pattern.named_in(why).is_empty()));
    let bounds = BOUNDS.map(|phrase| (phrase, why.contains(phrase)));
    [&blocked[..], &bounds].concat()
}

/// Checks the explanations of verdicts against the run, and remembers which processes have crashed
/// so far.
#[derive(Default)]
pub struct StatementChecker {
    crashed: ProcessSet,
}

impl StatementChecker {
    /// Records which processes are down at the current step. Must be called at every step.
    pub fn record_crashes(&mut self, machine: &Machine) {
        let down = machine.engine().configuration().processes_where(|it| it.status.is_down());
        self.crashed = self.crashed.union(down);
    }

    /// Checks what a property's explanation says about the current step.
    pub fn check_current_statements(
        &self,
        machine: &Machine,
        property: &str,
        why: &str,
    ) -> Result<(), FalseClaim> {
        let broken = || {
            let is_promised = GUARANTEES.iter().any(|phrase| why.contains(phrase));
            let property = is_promised.then(|| violated_safety(machine)).flatten()?;
            Some(format!("{property} is violated"))
        };
        let flaw = (self.false_state(machine, why))
            .or_else(|| check_some_have(machine, why))
            .or_else(|| untimely_link(machine, why))
            .or_else(broken);
        flaw.map_or(Ok(()), |flaw| Err(false_statement(property, why, &flaw)))
    }

    fn false_state(&self, machine: &Machine, why: &str) -> Option<String> {
        let configuration = machine.engine().configuration();
        STATES.iter().find_map(|(subjects, holds)| {
            let named = subjects.named_in(why);
            let mut named = configuration.process_ids().filter(|p| named.contains(*p));
            let p = named
                .find(|p| !holds(configuration.state_of(*p).status, self.crashed.contains(*p)))?;
            Some(format!("`{}` is not true of {p}", subjects.phrase().trim_matches([' ', ':'])))
        })
    }
}

/// Checks what a property's explanation predicts.
pub fn check_predictions(
    now: &State,
    property: &str,
    why: &str,
    budget: &Budget<'_>,
) -> Result<(), CheckAborted> {
    let has_bound = BOUNDS.iter().any(|phrase| why.contains(phrase));
    let blocked_now = blocked(why);
    if !has_bound && blocked_now.is_empty() {
        return Ok(());
    }
    let Some(untouched) = with_single_monitor(now, property) else { return Ok(()) };
    let mut helped = untouched.clone();
    heal_all(&mut helped);
    for mut run_state in [untouched, helped] {
        let steps = if has_bound { MAX_STEPS } else { MAX_BLOCKED_STEPS };
        budget.spend(steps)?;
        let steps = (0..steps).take_while(|_| run_state.step()).count();
        let later = run_state.monitors()[0].verdict(run_state.engine(), Language::English);
        if has_bound && later.status == VerdictStatus::Violated {
            let flaw = format!("it is violated within {steps} steps");
            return Err(false_statement(property, why, &flaw).into());
        }
        let configuration = run_state.engine().configuration();
        let freed = blocked_now.without(blocked(&later.why));
        let freed =
            freed.iter().find(|p| configuration.state_of(*p).status != ProcessStatus::Stopped);
        if let Some(p) = freed.filter(|_| !is_abridged(&later.why)) {
            let flaw = format!("{steps} steps later {p} is not blocked: {}", later.why);
            return Err(false_statement(property, why, &flaw).into());
        }
    }
    Ok(())
}

fn false_statement(property: &str, why: &str, flaw: &str) -> FalseClaim {
    FalseClaim {
        claim: "a statement",
        description: format!("{property} says \"{why}\", but {flaw}"),
    }
}

fn blocked(why: &str) -> ProcessSet {
    BLOCKED.iter().fold(ProcessSet::default(), |all, subjects| all.union(subjects.named_in(why)))
}

/// Refutes "Some servers have ...; not yet p0 and p1" if no other process is running.
fn check_some_have(machine: &Machine, why: &str) -> Option<String> {
    let configuration = machine.engine().configuration();
    let named = laggards(why)?;
    let is_other = |p: ProcessId| !named.contains(p) && !configuration.state_of(p).status.is_down();
    (!configuration.process_ids().any(is_other)).then(|| "no other process is running".to_owned())
}

/// Returns the processes that are excepted from a statement about some of them.
fn laggards(why: &str) -> Option<ProcessSet> {
    why.starts_with("Some ").then(|| After(NOT_YET).named_in(why))
}

/// Returns the text before and after the statement that messages arrive in time. `None` if that is
/// only a condition, or if its exceptions are not all named.
fn around_timeliness(why: &str) -> Option<(&str, &str)> {
    let (before, after) = why.split_once(IN_TIME)?;
    let is_condition = before.ends_with("until") || before.ends_with("If");
    (!is_condition && !is_abridged(before)).then_some((before, after))
}

/// Disproves the statement "messages arrive in time" by finding a lossy network link between two of
/// the processes that it is about.
fn untimely_link(machine: &Machine, why: &str) -> Option<String> {
    let (before, after) = around_timeliness(why)?;
    let configuration = machine.engine().configuration();
    let network = machine.engine().network();
    let excepted: ProcessSet = before.split(' ').filter_map(parse_process).collect();
    let is_covered = |p: &ProcessId| {
        let slot = configuration.state_of(*p);
        let is_excepted = slot.process.is_client() || excepted.contains(*p);
        slot.status == ProcessStatus::Up && !(after.starts_with(" between") && is_excepted)
    };
    let covered = || configuration.process_ids().filter(is_covered);
    let mut links = covered().flat_map(|p| covered().map(move |q| (p, q)));
    let loses = |&(p, q): &_| p != q && (network.is_cut(p, q) || network.quality(p, q).loss > 0);
    links.find(loses).map(|(p, q)| format!("the link from {p} to {q} loses messages"))
}

/// True if a list in the text ends in "and 3 more", and so does not name all of its processes.
fn is_abridged(text: &str) -> bool {
    text.match_indices(" more").any(|(at, _)| text[..at].ends_with(|c: char| c.is_ascii_digit()))
}

/// Returns the process that a word names, ignoring surrounding punctuation.
fn parse_process(word: &str) -> Option<ProcessId> {
    let name = word.trim_matches(|c: char| c.is_ascii_punctuation());
    name.strip_prefix('p')?.parse().ok().map(ProcessId)
}

impl PhrasePattern {
    fn phrase(self) -> &'static str {
        let (Before(phrase) | After(phrase)) = self;
        phrase
    }

    /// The processes that are listed beside any occurrence of the phrase.
    fn named_in(self, text: &str) -> ProcessSet {
        let phrase = self.phrase();
        let lists = text.match_indices(phrase).map(|(at, _)| match self {
            Before(_) => list_at_end(&text[..at]),
            After(_) => list_at_start(&text[at + phrase.len()..]),
        });
        lists.fold(ProcessSet::default(), ProcessSet::union)
    }
}

/// The list with which a text ends: `p1`, `p1, p2 and p3`, or `p1, p2 and 3 more`.
fn list_at_end(text: &str) -> ProcessSet {
    let is_last = |word: &&str| word.ends_with(|c: char| c.is_ascii_digit());
    let mut words = text.trim_suffix(" more").rsplit(' ');
    let Some(last) = words.next().filter(is_last) else { return ProcessSet::default() };
    let mut named: ProcessSet = parse_process(last).into_iter().collect();
    if last.starts_with('(') || words.next() != Some("and") {
        return named;
    }
    for (nth, word) in words.enumerate() {
        let is_item = if nth == 0 { is_last(&word) } else { word.ends_with(',') };
        let Some(p) = parse_process(word).filter(|_| is_item) else { break };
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
    words.map_while(parse_process).collect()
}
