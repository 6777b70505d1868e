//! Runs a solution in the worlds of its task, so that it cannot rely on its inputs, on who starts,
//! on clocks that agree, or on having waited long enough.
//!
//! A world is a change to the link at which the task starts. A failing run therefore replays with
//! the student's own text.

use super::inputs::{self, INPUT_SETS, Proposals};
use super::limits::{is_excused, stop_before_limit};
use super::program::{ProgramTask, code_of};
use super::refusal::Refusal;
use crate::{ConditionFacts, Link, Session};
use bivalent_engine::sim::{Process, ProcessId, Timing};
use bivalent_portfolio::tuning::{ORDINARY_RUN_STEPS, STEPS_TO_RECOVER};
use bivalent_protocols::python;
use bivalent_wire::property::NO_ERRORS;
use bivalent_wire::words::{Language, list};
use bivalent_wire::{TaskWorlds, VerdictStatus, World, WorldKind, say};
use std::collections::BTreeSet;

/// The lead of a clock that is ahead, in milliseconds.
const SKEW_MILLIS: u32 = 1_000_000;

/// The steps after which a world gets no further run. Short runs are thus repeated with other seeds.
const STEPS_PER_WORLD: u32 = ORDINARY_RUN_STEPS;
/// The same for a slow world, whose failures often need particular random choices, and for an
/// author's solution, which must not pass by luck.
const THOROUGH_STEPS_PER_WORLD: u32 = 2_000;
const MAX_SEEDS: u64 = 32;

/// The steps for which a run is watched after its slow process has resumed.
const STEPS_AFTER_PAUSE: u32 = 100;

/// A task's starter program and a solution, at the start of the task in one world.
#[derive(Clone)]
pub(super) struct Trial {
    pub world: World,
    starter: Link,
    pub solution: Link,
    /// The starter's proposals.
    proposals: Proposals,
    reads_clocks: bool,
    /// The clauses that say how this differs from the start of the task.
    changes: Vec<String>,
}

impl Trial {
    pub fn new(starter: Link, solution: Link, reads_clocks: bool, changes: Vec<String>) -> Self {
        let (world, proposals) = (World::GIVEN, Proposals::of_task(&starter));
        Self { world, starter, solution, proposals, reads_clocks, changes }
    }

    /// Puts the changes before a result.
    pub fn explain(&self, result: String, language: Language) -> String {
        let changes = self.changes.iter().rev();
        changes.fold(result, |text, change| say!(language, "{change}: {text}", "{change}：{text}"))
    }

    fn set(&mut self, name: &str, value: &str) -> Result<(), String> {
        self.solution.scenario.set(name, value).map_err(|error| error.to_string())
    }

    /// Returns the processes that never start.
    fn absent(&self) -> Vec<String> {
        let World { kind, number } = self.world;
        let is_absent = |p: &u32| match kind {
            WorldKind::Down => *p == number,
            WorldKind::Alone => *p != number,
            _ => false,
        };
        (0..self.solution.scenario.processes).filter(is_absent).map(|p| p.to_string()).collect()
    }
}

impl ProgramTask<'_> {
    /// Plays a solution in every world, and returns those that must also be searched.
    pub(super) fn play_worlds(&self, mut base: Trial) -> Result<Vec<Trial>, Refusal> {
        let mut searched = Vec::new();
        for world in self.worlds.with_implied() {
            let Some(trial) = self.enter(world, &base)? else { continue };
            let max_steps = match world.kind {
                WorldKind::Given | WorldKind::Proposals | WorldKind::Racing => 0,
                WorldKind::Slow => THOROUGH_STEPS_PER_WORLD,
                _ => STEPS_PER_WORLD,
            };
            self.simulate(&trial, &base, max_steps)?;

            // The later worlds need conflicting proposals too.
            if world.kind == WorldKind::Proposals {
                base = trial.clone();
            }
            if world.is_implied() {
                searched.push(trial);
            }
        }
        Ok(searched)
    }

    /// Returns the worlds that an author's solution passes in all of the `given` trials.
    pub(super) fn passed_worlds(&self, given: &[Trial]) -> TaskWorlds {
        let passes = |world: World, base: &Trial| {
            let trial = self.enter(world, base).ok().flatten();
            trial.is_some_and(|it| self.simulate(&it, base, THOROUGH_STEPS_PER_WORLD).is_ok())
        };

        let mut passed = TaskWorlds::NONE;
        // A better solution than the author's may rightly need no other process.
        for world in TaskWorlds::ALL.iter().filter(|it| it.kind != WorldKind::Alone) {
            if given.iter().all(|base| passes(world, base)) {
                passed.insert(world);
            }
        }
        passed
    }

    /// True if the task has what a world changes, and its assumptions allow that change.
    fn applies(&self, World { kind, number }: World, base: &Trial) -> Result<bool, String> {
        let run = self.open(&base.starter)?;
        let scripts = python::scripts(run.machine().state().engine());
        let script = scripts.get(number as usize);

        Ok(match kind {
            WorldKind::Given => true,
            WorldKind::Proposals => !base.proposals.are_made_by(&base.solution),
            WorldKind::Inputs => {
                let has_inputs = inputs::has_requests(&base.starter) || !base.proposals.is_empty();
                number < INPUT_SETS && has_inputs
            }
            WorldKind::Down | WorldKind::Alone => script.is_some_and(|it| {
                it.may_crash() && it.system_model().crashes.is_none_or(|model| model.max > 0)
            }),
            WorldKind::Skew | WorldKind::Slow => {
                script.is_some_and(|it| it.system_model().timing != Timing::OnTime)
            }
            WorldKind::Racing => {
                let has_pauses = self.worlds.iter().any(|it| it.kind == WorldKind::Slow);
                base.reads_clocks && (has_pauses || self.faults.timeouts > 0)
            }
        })
    }

    /// Returns `base` with the parameters of a world, or `None` if that world does not apply.
    fn enter(&self, world: World, base: &Trial) -> Result<Option<Trial>, String> {
        if !self.applies(world, base)? {
            return Ok(None);
        }
        let (language, p) = (self.language, ProcessId(world.number));
        let mut trial = Trial { world, ..base.clone() };

        let change = match world.kind {
            WorldKind::Given => return Ok(Some(trial)),
            WorldKind::Proposals => {
                let each = base.proposals.by_process(&base.starter);
                trial.set(python::TASK_PROPOSALS.name, &python::format_proposals(&each))?;
                if let Some((p, value)) = base.proposals.silent_process(&trial.solution) {
                    return Err(describe_silence(p, value, language));
                }
                say!(
                    language,
                    "With the task's proposals in place of the argument of `propose`",
                    "把 `propose` 的参数换成题目的提议值之后"
                )
            }
            WorldKind::Inputs => {
                let first = inputs::first_fresh_value(&base.solution, world.number);
                let proposals = base.proposals.of_set(world.number, first, &base.starter);
                let each: Vec<_> = proposals.iter().map(|value| vec![*value]).collect();
                trial.set(python::TASK_PROPOSALS.name, &python::format_proposals(&each))?;
                for link in [&mut trial.starter, &mut trial.solution] {
                    inputs::replace_requests(link, world.number, first);
                }
                describe_inputs(&proposals, language)
            }
            WorldKind::Down => {
                say!(language, "With {p} down from the start", "当 {p} 从一开始就崩溃时")
            }
            WorldKind::Alone => say!(
                language,
                "With all but {p} down from the start",
                "当 {p} 以外的进程从一开始就崩溃时"
            ),
            WorldKind::Skew => {
                say!(language, "With the clock of {p} 1,000 s ahead", "当 {p} 的时钟快 1,000 秒时")
            }
            WorldKind::Slow => {
                if base.reads_clocks {
                    trial.set(python::TASK_CLOCK.name, python::FAST_CLOCK)?;
                }
                say!(
                    language,
                    "With {p} paused until the others' timers and deadlines have passed",
                    "当 {p} 一直暂停到其他进程的定时器和期限都到期之后"
                )
            }
            WorldKind::Racing => {
                trial.set(python::TASK_CLOCK.name, python::RACING_CLOCK)?;
                say!(
                    language,
                    "If `now()` jumps far ahead between two steps",
                    "如果 `now()` 在两步之间大幅前跳"
                )
            }
        };
        trial.changes.push(change);

        let absent = trial.absent();
        if !absent.is_empty() {
            trial.set(python::TASK_ABSENT.name, &absent.join("."))?;
            trial.set("crashes", "stop")?;
        }
        Ok(Some(trial))
    }

    /// Plays a trial with successive seeds: at least once, and for about `max_steps` steps in all.
    fn simulate(&self, trial: &Trial, base: &Trial, max_steps: u32) -> Result<(), Refusal> {
        let kind = trial.world.kind;
        if kind == WorldKind::Skew && !trial.reads_clocks {
            return Ok(());
        }

        let mut steps = 0;
        for seed in 0..MAX_SEEDS {
            let mut run = self.play(trial, &trial.solution, seed)?;
            steps += run.current_step();
            let mut refusal = self.judge(kind, &mut run);

            let may_be_copy = kind == WorldKind::Inputs && refusal.is_some();
            if may_be_copy && self.keeps_own_proposals(&run, base, seed)? {
                return Ok(());
            }
            let has_new_inputs =
                matches!(kind, WorldKind::Given | WorldKind::Proposals | WorldKind::Inputs);
            if has_new_inputs && refusal.is_none() {
                refusal = self.omission(&run, &*self.play(trial, &trial.starter, seed)?);
            }
            if let Some(refusal) = refusal {
                return Err(refusal.with_context(|text| trial.explain(text, self.language)));
            }

            if steps >= max_steps {
                break;
            }
        }
        Ok(())
    }

    /// Plays one of a trial's programs with its world's interventions, and `seed` added to its own.
    fn play(&self, trial: &Trial, program: &Link, seed: u64) -> Result<Box<Session>, String> {
        let World { kind, number } = trial.world;
        let mut link = program.clone();
        link.scenario.seed = link.scenario.seed.wrapping_add(seed);
        let mut run = self.open(&link)?;

        // An action is impossible if the task's own start has crashed or paused that process.
        for p in trial.absent() {
            _ = run.act(&format!("crash.{p}"));
        }
        if kind == WorldKind::Skew {
            _ = run.act(&format!("clock.{number}.{SKEW_MILLIS}.0"));
        }
        let is_paused = kind == WorldKind::Slow && run.act(&format!("pause.{number}")).is_ok();
        run.seek(run.current_step() + ORDINARY_RUN_STEPS);

        // The resumed process must be judged too, so it does not wait beyond a limit.
        if is_paused {
            stop_before_limit(&mut run);
        }
        if is_paused && run.act(&format!("resume.{number}")).is_ok() {
            run.seek(run.current_step() + STEPS_AFTER_PAUSE);
        }
        Ok(run)
    }

    /// Refuses a played run that violates one of the task's properties, or that ends otherwise than
    /// its world demands.
    fn judge(&self, kind: WorldKind, run: &mut Session) -> Option<Refusal> {
        let language = self.language;
        if let Some(why) = run.memory_limit_warning(language).filter(|_| kind == WorldKind::Given) {
            return Some(why.into());
        }

        // A clock that outruns every wait may give a timer no valid duration, so only safety is owed.
        let is_untimed = matches!(kind, WorldKind::Slow | WorldKind::Racing);
        let counts = |name: &&str| self.requires(name) || *name == NO_ERRORS && !is_untimed;
        let violation = |run: &Session| {
            let first =
                run.first_property_with_status(VerdictStatus::Violated).map(|(name, _)| name);
            let verdicts = run.verdicts(language).into_iter();
            let all = verdicts.filter(|(_, it)| it.status == VerdictStatus::Violated);
            all.map(|(name, _)| name).filter(counts).min_by_key(|name| Some(*name) != first)
        };
        let is_reached = |run: &mut Session| self.condition.holds(&ConditionFacts::of(run));

        let mut limit = stop_before_limit(run);
        let mut is_missed = violation(run).is_none() && !is_untimed && !is_reached(run);
        // Faults may delay the goal beyond the end of an ordinary run.
        if is_missed && limit.is_none() && !matches!(kind, WorldKind::Given | WorldKind::Alone) {
            run.seek(run.current_step() + STEPS_TO_RECOVER - ORDINARY_RUN_STEPS);
            limit = stop_before_limit(run);
            is_missed = !is_reached(run);
        }

        let violated = violation(run);
        let owes_goal = !is_untimed && kind != WorldKind::Alone && violated.is_none();
        if let Some(limit) = limit.filter(|it| owes_goal && (is_missed || !is_excused(it))) {
            return Some(self.refuse_at_limit(run, &limit));
        }
        if kind == WorldKind::Alone && violated.is_none() {
            let why = say!(
                language,
                "The program reaches the goal, although one process alone is no majority.",
                "单个进程构不成多数，程序却达到了目标。"
            );
            return (!is_missed).then(|| Refusal::of_run(run, "", why));
        }
        (violated.is_some() || is_missed)
            .then(|| Refusal::of_ordinary_run(run, self.condition, violated, language))
    }

    /// True if the task's goal names a property, or its program defines it. Other properties may
    /// rightly fail after a wait: a commit protocol may abort, although nobody has voted for that.
    pub(super) fn requires(&self, property: &str) -> bool {
        let defined = python::property_sources(code_of(&self.start)).unwrap_or_default();
        let is_defined = defined.iter().any(|(name, _)| name == property);
        let is_goal = self.condition.properties().any(|name| name == property);
        (is_defined || is_goal) && property != NO_ERRORS
    }

    /// True if a solution works with its own copy of what it passes to `propose`, so that no other
    /// values can be supplied: in `run`, it decides as it does in `base`. A constant would too, so
    /// its decision must also depend on which process is down.
    fn keeps_own_proposals(&self, run: &Session, base: &Trial, seed: u64) -> Result<bool, String> {
        let mut unchanged = self.play(base, &base.solution, seed)?;
        unchanged.seek(run.current_step());
        if decisions(run).is_empty() || decisions(run) != decisions(&unchanged) {
            return Ok(false);
        }

        let mut values = BTreeSet::new();
        for world in self.worlds.iter().filter(|it| it.kind == WorldKind::Down) {
            if let Some(down) = self.enter(world, base)? {
                values.extend(decisions(&*self.play(&down, &down.solution, 0)?));
            }
        }
        Ok(values.len() > 1)
    }
}

fn decisions(run: &Session) -> Vec<u32> {
    let scripts = python::scripts(run.machine().state().engine());
    scripts.iter().filter_map(|it| it.inner.decision()).collect()
}

fn describe_silence(p: ProcessId, value: u32, language: Language) -> String {
    say!(
        language,
        "The processes must make the task's proposals. In the task's program, {p} can propose {value}. In this one, {p} did not reach a call of `propose` in any run that was tried.",
        "各进程必须按题目的方式提议。在题目给出的程序中，{p} 可以提议 {value}；而这个程序在试过的所有运行中，{p} 都没有调用 `propose`。"
    )
}

fn describe_inputs(proposals: &[u32], language: Language) -> String {
    if proposals.is_empty() {
        return say!(language, "With other requests", "换成其他请求之后");
    }
    let values = list(language, proposals);
    say!(
        language,
        "With the proposals {values}, which `propose` stores in `proposed` in place of its argument",
        "把 `propose` 存入 `proposed` 的值换成 {values} 之后"
    )
}

#[cfg(test)]
mod tests {
    use crate::course::task::program::tests::grade_program;
    use crate::{Link, open_at_link_step};
    use bivalent_wire::link::fragment::pack;
    use bivalent_wire::words::Language::English;
    use bivalent_wire::{FaultBudget, TaskAttempt, VerdictStatus};

    /// A task for a server, p0, which may restart once. `SERVER` stands for the student's part.
    const TICKETS: &str = r#"
links: assume = "reliable"
crashes: assume = 1, "recover"
correct: assume = 1
tickets = []
SERVER
def on_ticket(sender, number):
    tickets.append(number)
def never_same_ticket(processes):
    return len(set(processes[1].tickets)) < len(processes[1].tickets)
def eventually_served(processes):
    return len(processes[1].tickets) > 0
"#;

    /// A right server, which issues a ticket 250 ms after each start.
    const WAITS: &str = r#"
count: disk = 0
started = 0
def on_start():
    if me == 0:
        started = now()
        set_timer("poll", 100)
def on_poll():
    if now() < started + 250:
        set_timer("poll", 100)
    else:
        count += 1
        send(1, "ticket", count)
"#;

    fn grade(server: &str, timeouts: u8) -> TaskAttempt {
        grade_with(server, FaultBudget { crashes: 1, timeouts, ..FaultBudget::default() })
    }

    fn grade_with(server: &str, faults: FaultBudget) -> TaskAttempt {
        let link = |it: &str| format!("#v1/own?n=2&code={}", pack(&TICKETS.replace("SERVER", it)));
        let condition = "eventually_served is holds".parse().expect("a condition");
        grade_program(&condition, faults, &link(WAITS), &link(server), English).expect("a task")
    }

    /// Returns the reason of a refusal, and the verdict that its link replays for its property.
    fn refusal(server: &str, timeouts: u8) -> (String, VerdictStatus) {
        let TaskAttempt { refused, failure, .. } = grade(server, timeouts);
        let why = refused.expect("a refusal");
        let shown = failure.expect(&why);
        let run = open_at_link_step(Link::read(&shown.link).expect("a link")).expect("it opens");
        let mut verdicts = run.verdicts(English).into_iter();
        (
            why,
            verdicts.find(|(name, _)| *name == shown.finding.property).expect("a verdict").1.status,
        )
    }

    #[test]
    #[ignore = "slow"]
    fn solution_may_wait_for_its_clock_and_rely_on_its_growth() {
        for server in [WAITS, &WAITS.replace("\"ticket\", count", "\"ticket\", now()")] {
            assert_eq!(grade(server, 2).refused, None, "{server}");
        }
    }

    #[test]
    #[ignore = "more"]
    fn reading_the_clock_hides_no_missed_goal() {
        let forgets_request = r#"
is_asked = False
def on_start():
    log(now())
    if me == 1:
        send(0, "ask")
def on_ask(sender):
    is_asked = True
    send(0, "serve")
def on_serve(sender):
    if is_asked:
        send(1, "ticket", 1)
"#;
        let (why, status) = refusal(forgets_request, 0);
        assert!(why.contains("eventually served"), "{why}");
        assert_ne!(status, VerdictStatus::Holds);
    }

    #[test]
    #[ignore = "more"]
    fn deadline_hides_no_violation_after_a_restart() {
        let (why, status) = refusal(&WAITS.replace("count: disk", "count"), 2);
        assert!(why.contains("never same ticket"), "{why}");
        assert_eq!(status, VerdictStatus::Violated);
    }

    #[test]
    #[ignore = "more"]
    fn racing_clock_passes_a_deadline_that_no_simulated_run_reaches() {
        let server = WAITS
            .replace("count: disk", "count")
            .replace("        count += 1\n", "        count = 1 if now() > 900_000 else now()\n");
        let (why, status) = refusal(&server, 2);
        assert!(why.starts_with("If `now()` jumps") && why.contains("never same ticket"), "{why}");
        assert_eq!(status, VerdictStatus::Violated);
    }

    #[test]
    #[ignore = "more"]
    fn simulation_has_no_crash_that_the_task_rules_out() {
        let forgets = WAITS.replace("count: disk", "count");
        assert_eq!(grade_with(&forgets, FaultBudget::default()).refused, None);
    }
}
