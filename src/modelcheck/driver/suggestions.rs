//! The declarations that would rule out a counterexample to a user's program.

use super::Driver;
use crate::explore::{CounterexampleTrace, SearchStatus};
use bivalent_engine::check::VerdictStatus;
use bivalent_engine::run::{Protocol, RunState};
use bivalent_engine::sim::{Action, Engine, MessageId, ProcessId, ProcessSet};
use bivalent_portfolio::tuning::{MAX_REDUCTION_BYTES, OPERATIONS_PER_WORK, WORK_PER_SAMPLE};
use bivalent_protocols::{AnyProcess, AnyProtocol, python};
use bivalent_wire::DEFAULT_FAULT_BUDGET;
use bivalent_wire::link::fragment::{pack, unpack};
use bivalent_wire::words::{Language, Phrase, list};
use bivalent_wire::{SearchAssumptions, SearchTarget, SuggestedAssumption, phrase, say};
use std::collections::BTreeSet;

/// The limits of a search with the suggested lines: exhaustive states, and work of random searches.
const MAX_STATES: usize = 5_000;
const MAX_WORK: u64 = 400_000;

/// The maximum number of such searches. Each may show a fault that needs another line.
const MAX_ATTEMPTS: usize = 4;

const REORDERING: Phrase = phrase!("a message overtakes an earlier one", "有消息后发先至");
const LOSS: Phrase = phrase!("a message is lost", "有消息丢失");
const DUPLICATE: Phrase = phrase!("a message is duplicated", "有消息重复");
const CRASH: Phrase = phrase!("a process crashes", "有进程崩溃");
const RESTART: Phrase = phrase!("a crashed process restarts", "崩溃的进程重新启动");
const EARLY_TIMER: Phrase =
    phrase!("a timer fires while a message is in transit", "还有消息在途时定时器就触发了");

/// The kinds of faults in a trace.
#[derive(Default)]
struct Faults {
    reordering: bool,
    loss: bool,
    duplicate: bool,
    crashed: ProcessSet,
    restart: bool,
    early_timer: bool,
}

impl Faults {
    /// Records the fault that `action` injects into the state of `engine`, if any.
    fn record(&mut self, engine: &Engine<AnyProcess>, action: &Action<String>) {
        let configuration = engine.configuration();
        let is_byzantine = |id: MessageId| configuration.state_of(id.from).byzantine.is_some();
        match *action {
            Action::Deliver(id) if !is_byzantine(id) => {
                self.reordering |= !overtaken_messages(engine, action).is_empty();
            }
            Action::Drop(id) => self.loss |= !is_byzantine(id) && !self.crashed.contains(id.from),
            Action::Duplicate(_) => self.duplicate = true,
            Action::Crash(p) | Action::CrashDuring(p, _) | Action::CrashDuringRestart(p, _) => {
                _ = self.crashed.insert(p)
            }
            Action::Recover(..) => self.restart = true,
            Action::Fire(_) => self.early_timer |= in_transit(engine).next().is_some(),
            _ => {}
        }
    }
}

impl Driver<'_> {
    /// Returns the declarations with which a short search no longer refutes the property; none if
    /// the program is wrong even without its undeclared faults.
    pub(super) fn suggest_assumptions(
        &self,
        counterexample: &CounterexampleTrace,
        language: Language,
    ) -> Vec<SuggestedAssumption> {
        let mut all =
            self.sufficient_assumptions(counterexample, MAX_ATTEMPTS, language).unwrap_or_default();
        if let Some(first) = all.first_mut() {
            let told = &first.description;
            first.description = say!(
                language,
                "A short search with the declarations below found no counterexample. They assume faults away, and do not repair the algorithm. {told}",
                "加上下面的声明后，简短的搜索没有发现反例。声明只是假设故障不会发生，并不能修复算法。{told}"
            );
        }
        all
    }

    fn sufficient_assumptions(
        &self,
        counterexample: &CounterexampleTrace,
        attempts: usize,
        language: Language,
    ) -> Option<Vec<SuggestedAssumption>> {
        let mut lines = self.excluding_declarations(counterexample, language);
        if lines.is_empty() || attempts == 0 {
            return None;
        }
        let source =
            lines.iter().fold(unpack(self.program()?).ok()?, |source, it| it.add_to(&source));
        let mut link = self.run.link();
        link.checks.clear();
        link.scenario.set(python::CODE.name, &pack(&source)).ok()?;
        let run = bivalent_session::open_at_link_step(link).ok()?;
        let mut monitors = run.machine().state().monitors().iter();
        let index = monitors.position(|it| {
            it.name() == counterexample.property.0 && it.is_violated() != Some(true)
        })?;
        let driver =
            Driver::new(&run, SearchAssumptions { property: Some(index as u32), ..self.assumed });
        if let Some(next) = driver.search_briefly()? {
            let later = driver.sufficient_assumptions(&next, attempts - 1, language)?;
            let subject = |it: &SuggestedAssumption| it.line.split(':').next().map(str::to_owned);
            lines.retain(|line| later.iter().all(|it| subject(it) != subject(line)));
            lines.extend(later);
        }
        Some(lines)
    }

    /// Returns the result of a short search, or `None` if it fails.
    fn search_briefly(&self) -> Option<Option<CounterexampleTrace>> {
        let query = self.query(SearchTarget::Violation, DEFAULT_FAULT_BUDGET);
        let mut search = self.new_search(query, false).ok()?.with_memory_limit(MAX_REDUCTION_BYTES);
        match search.advance(MAX_STATES) {
            SearchStatus::Violation(state) => return search.counterexample_to(state).map(Some),
            SearchStatus::Exhausted if self.buttons().is_empty() => return Some(None),
            _ => drop(search),
        }
        let (mut work, operations) = (0, python::operation_count());
        for seed in 0.. {
            let (_, sampled) = self.random_search(query, seed).ok()?;
            if let Some(found) = sampled.counterexample {
                return found.map(Some);
            }
            work += WORK_PER_SAMPLE + sampled.work;
            if work.max((python::operation_count() - operations) / OPERATIONS_PER_WORK) >= MAX_WORK
            {
                break;
            }
        }
        Some(None)
    }

    /// Returns a declaration for each subject on which a user's program is silent, and of which the
    /// counterexample has a fault.
    fn excluding_declarations(
        &self,
        counterexample: &CounterexampleTrace,
        language: Language,
    ) -> Vec<SuggestedAssumption> {
        let Some(program) = self.compiled_program() else { return Vec::new() };
        let declared = &program.declarations;
        let mut faults = self.faults_in(counterexample);
        faults.reordering = faults.reordering && !self.survives_fifo(counterexample);
        let suggest = |faults: &[Phrase], line: String| {
            let faults = list(language, faults.iter().map(|it| it.say(language)));
            let description = say!(
                language,
                "In a counterexample {faults}, which the program does not mention. Only if your system rules this out, declare:",
                "反例中{faults}，而程序没有对此作出假设。只有系统确实排除了这种情况，才应声明："
            );
            SuggestedAssumption { description, line }
        };
        let mut all = Vec::new();

        let reordering = faults.reordering && declared.fifo.is_none();
        let is_open = declared.lossy.is_none();
        let (loss, duplicate) = (faults.loss && is_open, faults.duplicate && is_open);
        let on_links = selected([(reordering, REORDERING), (loss, LOSS), (duplicate, DUPLICATE)]);
        if !on_links.is_empty() {
            let may_duplicate = declared.duplicating == Some(true);
            let words = selected([
                (reordering || declared.fifo == Some(true), "fifo"),
                (declared.fifo == Some(false), "unordered"),
                (loss || duplicate || declared.lossy == Some(false), "reliable"),
                (declared.lossy == Some(true), "lossy"),
                (may_duplicate, "duplicating"),
            ]);
            all.push(suggest(&on_links, format!("links: assume = \"{}\"", words.join("\", \""))));
        }
        if !faults.crashed.is_empty() && self.system_model().crashes.is_none() {
            all.push(match faults.restart {
                true => suggest(&[RESTART], "crashes: assume = 1, \"stop\"".to_owned()),
                false => suggest(&[CRASH], "crashes: assume = 0".to_owned()),
            });
        }
        if faults.early_timer && declared.on_time.is_none() {
            all.push(suggest(&[EARLY_TIMER], "timers: assume = \"on time\"".to_owned()));
        }
        all
    }

    /// True if a safety violation remains when no message overtakes another.
    fn survives_fifo(&self, counterexample: &CounterexampleTrace) -> bool {
        let mut run = self.start().clone();
        for action in counterexample.trace.iter().map(|it| it.action.clone()) {
            overtaken_messages(run.engine(), &action)
                .into_iter()
                .for_each(|id| run.intervene(Action::Deliver(id)));
            apply(&mut run, action);
        }
        run.statuses().any(|it| it == (counterexample.property.0, VerdictStatus::Violated))
    }

    fn faults_in(&self, counterexample: &CounterexampleTrace) -> Faults {
        let (mut run, mut faults) = (self.start().clone(), Faults::default());
        for action in counterexample.trace.iter().map(|it| it.action.clone()) {
            faults.record(run.engine(), &action);
            apply(&mut run, action);
        }
        faults
    }
}

fn apply(run: &mut RunState<AnyProtocol>, action: Action<String>) {
    if let Ok(typed) = action.try_map_input(|text| run.protocol().parse_input(&text)) {
        run.intervene(typed);
    }
}

/// Returns the earlier messages on the link of the message that an action delivers.
fn overtaken_messages(engine: &Engine<AnyProcess>, action: &Action<String>) -> BTreeSet<MessageId> {
    let Action::Deliver(id) = *action else { return BTreeSet::new() };
    let receiver = in_transit(engine).find(|it| it.0 == id).map(|it| it.1);
    let on_link = in_transit(engine).filter(|it| (it.0.from, Some(it.1)) == (id.from, receiver));
    on_link.map(|it| it.0).filter(|other| other.nth < id.nth).collect()
}

/// Returns the messages in transit to live processes, with their receivers.
fn in_transit(engine: &Engine<AnyProcess>) -> impl Iterator<Item = (MessageId, ProcessId)> {
    let configuration = engine.configuration();
    let all = configuration.buffer.iter().map(|(_, it)| (it.id, it.to));
    all.filter(|(_, to)| !configuration.state_of(*to).status.is_down())
}

fn selected<T, const N: usize>(options: [(bool, T); N]) -> Vec<T> {
    options.into_iter().filter_map(|(is_selected, it)| is_selected.then_some(it)).collect()
}
