//! Runs a solution in the worlds that its task lists, so that it cannot rely on its inputs, on who
//! starts, on clocks that agree, or on having waited long enough.
//!
//! A world is a change to the link at which the task starts. A failing run therefore replays with
//! the student's own text.

use super::inputs::{self, INPUT_SETS, Proposals};
use super::program::{ProgramTask, code_of};
use super::refusal::Refusal;
use crate::{ConditionFacts, Link, Session};
use bivalent_engine::sim::{Process, ProcessId, Timing};
use bivalent_protocols::own;
use bivalent_wire::property::NO_ERRORS;
use bivalent_wire::search::schedule::tuning::{ORDINARY_RUN_STEPS, STEPS_TO_RECOVER};
use bivalent_wire::words::{Language, list};
use bivalent_wire::{TaskWorlds, VerdictStatus, World, WorldKind, say};

/// The lead of a clock that is ahead, in milliseconds. A timestamp can still hold its reading.
const SKEW_MILLIS: u32 = 1_000_000;

/// The steps after which a world gets no further run. Short runs are thus repeated with other seeds.
const STEPS_PER_WORLD: u32 = ORDINARY_RUN_STEPS;
/// The same for a slow world, whose failures often need particular random choices, and for an
/// author's solution, which must not pass by luck.
const THOROUGH_STEPS_PER_WORLD: u32 = 2_000;
const MAX_SEEDS: u64 = 32;

/// The steps for which a run is watched after its slow process has resumed.
const STEPS_AFTER_PAUSE: u32 = 100;

/// A task's starter program and a solution, at the start of the task and with the same settings.
pub(super) struct Programs {
    pub starter: Link,
    pub solution: Link,
}

impl ProgramTask<'_> {
    /// Returns the refusal of the first of the task's worlds in which the solution fails.
    pub(super) fn check_worlds(&self, programs: &Programs) -> Result<Option<Refusal>, String> {
        for world in self.worlds.iter() {
            let is_slow = world.kind == WorldKind::Slow;
            let steps = if is_slow { THOROUGH_STEPS_PER_WORLD } else { STEPS_PER_WORLD };
            if self.applies(world, programs)?
                && let Some(refusal) = self.check_world(world, programs, steps)?
            {
                return Ok(Some(refusal));
            }
        }
        Ok(None)
    }

    /// Returns those of the `candidates` that an author's solution passes.
    pub(super) fn passed_worlds(
        &self,
        programs: &Programs,
        candidates: TaskWorlds,
    ) -> Result<TaskWorlds, String> {
        let mut passed = TaskWorlds::NONE;
        for world in candidates.iter() {
            if self.applies(world, programs)?
                && self.check_world(world, programs, THOROUGH_STEPS_PER_WORLD)?.is_none()
            {
                passed.insert(world);
            }
        }
        Ok(passed)
    }

    /// True if the task has what a world changes, and its assumptions allow that change.
    fn applies(&self, World { kind, number }: World, programs: &Programs) -> Result<bool, String> {
        let run = self.open(&programs.starter)?;
        let scripts = own::scripts(run.machine().state().engine());
        let script = scripts.get(number as usize);

        Ok(match kind {
            WorldKind::Inputs => {
                let proposes = || !Proposals::of_task(&programs.starter).is_empty();
                number < INPUT_SETS && (inputs::has_requests(&programs.starter) || proposes())
            }
            WorldKind::Down => script.is_some_and(|it| {
                it.may_crash() && it.system_model().crashes.is_none_or(|model| model.max > 0)
            }),
            WorldKind::Skew | WorldKind::Slow => {
                script.is_some_and(|it| it.system_model().timing != Timing::OnTime)
            }
        })
    }

    /// Runs the solution in one world with successive seeds, for about `max_steps` steps in all.
    fn check_world(
        &self,
        world: World,
        programs: &Programs,
        max_steps: u32,
    ) -> Result<Option<Refusal>, String> {
        let start = self.open(&programs.solution)?;
        let reads_clocks = start.search_scope(self.language).reads_clocks;
        if world.kind == WorldKind::Skew && !reads_clocks {
            return Ok(None);
        }
        let (mut changed, change) = self.enter(world, programs, reads_clocks)?;

        let mut steps = 0;
        for _ in 0..MAX_SEEDS {
            let mut run = self.play(world, &changed.solution)?;
            steps += run.at();
            let mut refusal = self.judge(world, &mut run);

            if world.kind == WorldKind::Inputs {
                if refusal.is_some() && self.keeps_own_proposals(&run, &programs.solution)? {
                    return Ok(None);
                }
                let starter = self.play(world, &changed.starter)?;
                refusal = refusal.or_else(|| self.omission(&run, &starter));
            }
            if let Some(refusal) = refusal {
                let with = |text| say!(self.language, "{change}: {text}", "{change}：{text}");
                return Ok(Some(refusal.with_context(with)));
            }

            if steps >= max_steps {
                break;
            }
            for link in [&mut changed.starter, &mut changed.solution] {
                link.scenario.seed = link.scenario.seed.wrapping_add(1);
            }
        }
        Ok(None)
    }

    /// Returns the programs with the parameters of a world, and a clause that says what it changes.
    fn enter(
        &self,
        World { kind, number }: World,
        programs: &Programs,
        reads_clocks: bool,
    ) -> Result<(Programs, String), String> {
        let (language, p) = (self.language, ProcessId(number));
        let (mut starter, mut solution) = (programs.starter.clone(), programs.solution.clone());
        let mut set = |name: &str, value: &str| {
            solution.scenario.set(name, value).map_err(|error| error.to_string())
        };

        let change = match kind {
            WorldKind::Inputs => {
                let first = inputs::first_fresh_value(&programs.solution, number);
                let proposals = Proposals::of_task(&starter).of_set(number, first, &starter);
                let each: Vec<_> = proposals.iter().map(|value| vec![*value]).collect();
                set(own::TASK_PROPOSALS.name, &own::format_proposals(&each))?;
                for link in [&mut starter, &mut solution] {
                    inputs::replace_requests(link, number, first);
                }
                describe_inputs(&proposals, language)
            }
            WorldKind::Down => {
                set(own::TASK_ABSENT.name, &number.to_string())?;
                set("crashes", "stop")?;
                say!(language, "With {p} down from the start", "当 {p} 从一开始就崩溃时")
            }
            WorldKind::Skew => {
                say!(language, "With the clock of {p} 1,000 s ahead", "当 {p} 的时钟快 1,000 秒时")
            }
            WorldKind::Slow => {
                if reads_clocks {
                    set(own::TASK_CLOCK.name, own::FAST_CLOCK)?;
                }
                say!(
                    language,
                    "With {p} paused until the others' timers and deadlines have passed",
                    "当 {p} 一直暂停到其他进程的定时器和期限都到期之后"
                )
            }
        };
        Ok((Programs { starter, solution }, change))
    }

    /// Plays one run with the interventions of a world.
    fn play(&self, World { kind, number }: World, link: &Link) -> Result<Box<Session>, String> {
        let mut run = self.open(link)?;
        let action = match kind {
            WorldKind::Inputs => None,
            WorldKind::Down => Some(format!("crash.{number}")),
            WorldKind::Skew => Some(format!("clock.{number}.{SKEW_MILLIS}.0")),
            WorldKind::Slow => Some(format!("pause.{number}")),
        };
        // An action is impossible if the task's own start has crashed or paused that process.
        let has_acted = action.is_some_and(|action| run.act(&action).is_ok());
        run.seek(run.at() + ORDINARY_RUN_STEPS);

        if has_acted && kind == WorldKind::Slow && run.act(&format!("resume.{number}")).is_ok() {
            run.seek(run.at() + STEPS_AFTER_PAUSE);
        }
        Ok(run)
    }

    /// Refuses a played run that violates one of the task's properties, or misses its goal.
    fn judge(&self, world: World, run: &mut Session) -> Option<Refusal> {
        // A fast clock may overflow a timestamp or a timer, so a slow world tests only safety.
        let is_slow = world.kind == WorldKind::Slow;
        let counts = |name: &str| self.requires(name) || name == NO_ERRORS && !is_slow;

        let mut is_reached = is_slow || self.condition.holds(&ConditionFacts::of(run));
        if !is_reached {
            run.seek(run.at() + STEPS_TO_RECOVER - ORDINARY_RUN_STEPS);
            is_reached = self.condition.holds(&ConditionFacts::of(run));
        }

        let mut verdicts = run.verdicts(self.language).into_iter();
        let violated =
            verdicts.find(|(name, it)| it.status == VerdictStatus::Violated && counts(name));
        let violated = violated.map(|(name, _)| name);
        (violated.is_some() || !is_reached)
            .then(|| Refusal::of_ordinary_run(run, self.condition, violated, self.language))
    }

    /// True if the task's goal names a property, or its program defines it. Other properties may
    /// rightly fail after a wait: a commit protocol may abort, although nobody has voted for that.
    pub(super) fn requires(&self, property: &str) -> bool {
        let defined = own::property_sources(code_of(&self.start)).unwrap_or_default();
        let is_defined = defined.iter().any(|(name, _)| name == property);
        let is_goal = self.condition.properties().any(|name| name == property);
        (is_defined || is_goal) && property != NO_ERRORS
    }

    /// True if a solution works with its own copy of what it passes to `propose`, so that no other
    /// values can be supplied: in `run`, it decides as it does without them. A constant would too,
    /// but fails when the process that proposes it is down, so the task must test that.
    fn keeps_own_proposals(&self, run: &Session, solution: &Link) -> Result<bool, String> {
        let down = self.worlds.iter().filter(|it| it.kind == WorldKind::Down).count();
        if down < solution.scenario.processes as usize {
            return Ok(false);
        }

        let mut link = solution.clone();
        link.scenario.seed = run.link().scenario.seed;
        let mut unchanged = self.open(&link)?;
        unchanged.seek(run.at());

        let decisions = |run: &Session| {
            let scripts = own::scripts(run.machine().state().engine());
            scripts.iter().filter_map(|it| it.inner.decision()).collect::<Vec<_>>()
        };
        Ok(!decisions(run).is_empty() && decisions(run) == decisions(&unchanged))
    }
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
