//! Grades programming tasks. An ordinary run of the program must reach the goal, also in each of the
//! task's worlds. Then the judge of all programs must find no counterexample, among runs with slow
//! messages and those of the model checker with the allowed faults. All this is checked with the
//! task's settings and with the defaults of its starter program.

use super::NO_TASK;
use super::inputs::{self, Proposals};
use super::refusal::Refusal;
use super::rules::broken_rule;
use super::worlds::Programs;
use crate::{Condition, ConditionFacts, Link, Session, open_at_link_step, recent_events};
use bivalent_engine::run::Parameter;
use bivalent_protocols::own;
use bivalent_wire::search::schedule::tuning::ORDINARY_RUN_STEPS;
use bivalent_wire::search::schedule::{DELAY_ROUND, SEARCHES_PER_TASK_CHECK, SearchPortfolio};
use bivalent_wire::words::{Language, LocalizedError, Phrase, join_sentences, list};
use bivalent_wire::{
    EventKind, EventView, FaultBudget, SearchAssumptions, SearchBounds, SearchTarget, TaskAttempt,
    TaskRestrictions, TaskWorlds, Verdict, VerdictStatus,
};
use bivalent_wire::{phrase, say};

/// The limits of a search that found no counterexample, or the reason to reject the submitted
/// program.
type Checked = Result<SearchBounds, Refusal>;

/// The values of a program's settings, by name.
type Settings = Vec<(&'static str, String)>;

const CLOCK_CONDITION: &str = "clock-condition";
const TOTAL_ORDER: &str = "total-order";

const STAMPS_MISSING: Phrase = phrase!(
    "The clock condition needs timestamps: the program must send messages, and call `stamp` for every send and every receive.",
    "检查时钟条件需要时间戳：程序必须发送消息，并且在每次发送和接收时都调用 `stamp`。"
);

/// Returns the ordinary run of the program in `solution` at its last step, as the task that begins
/// at `start` runs it.
pub fn ordinary_run(start: &Link, solution: &Link) -> Option<Box<Session>> {
    let code = own::is_user_program(&solution.scenario).then(|| code_of(solution))?;
    let link = with_program(start, code, &settings_of(start, |_, value| value))?;
    let mut run = open_at_link_step(link).ok()?;
    run.seek(run.at() + ORDINARY_RUN_STEPS);
    Some(run)
}

pub(super) fn code_of(link: &Link) -> &str {
    link.scenario.settings.text_value(&own::CODE)
}

/// Returns the settings of the program in `link`. `choose` gets each with its value there.
pub(super) fn settings_of(link: &Link, choose: fn(&Parameter, String) -> String) -> Settings {
    let all = link.scenario.settings.all_values();
    let of_program = all.filter(|(parameter, _)| !own::ABOUT.parameters.contains(parameter));
    of_program.map(|(parameter, value)| (parameter.name, choose(parameter, value))).collect()
}

/// Returns the start of a task with another program, unless that lacks one of the `settings`.
fn with_program(start: &Link, code: &str, settings: &Settings) -> Option<Link> {
    let mut scenario = start.scenario.clone();
    scenario.name = None;
    scenario.set(own::CODE.name, code).ok()?;
    settings.iter().try_for_each(|(name, value)| scenario.set(name, value)).ok()?;

    // Reading the link applies the declarations of the program, and any of them implies a size.
    let mut link = Link::read(&Link { scenario, checks: Vec::new() }.write()).ok()?;
    link.scenario.processes = start.scenario.processes;
    Some(link)
}

pub(super) struct ProgramTask<'a> {
    pub start: Link,
    pub condition: &'a Condition,
    pub faults: FaultBudget,
    pub worlds: TaskWorlds,
    pub language: Language,
}

impl<'a> ProgramTask<'a> {
    /// Reads the task whose starting scenario is the URL `start`.
    pub fn new(
        condition: &'a Condition,
        means: TaskRestrictions,
        start: &str,
        language: Language,
    ) -> Result<Self, String> {
        let start = Link::read(start).map_err(|error| error.explain(language))?;
        let faults = means.program.filter(|_| own::is_user_program(&start.scenario));
        let faults = faults.ok_or(NO_TASK.say(language))?;
        Ok(Self { start, condition, faults, worlds: means.worlds, language })
    }

    /// Grades the program in the URL `solution`.
    pub fn grade(&self, solution: &str) -> Result<TaskAttempt, String> {
        let solution = Link::read(solution).map_err(|error| error.explain(self.language))?;
        if let Some(why) = broken_rule(&self.start, &solution, self.language) {
            return Ok(Refusal::without_run(why).into());
        }

        Ok(match self.check(code_of(&solution))? {
            Ok(bounds) => {
                TaskAttempt { solved: true, bounds: Some(bounds), ..TaskAttempt::default() }
            }
            Err(refusal) => refusal.into(),
        })
    }

    /// Returns the worlds that the program in the URL `solution` passes with all settings.
    pub fn worlds_for(&self, solution: &str) -> Result<TaskWorlds, String> {
        let solution = Link::read(solution).map_err(|error| error.explain(self.language))?;
        let mut all_settings = self.settings().to_vec();
        all_settings.dedup();

        let mut worlds = TaskWorlds::ALL;
        for settings in &all_settings {
            worlds = self.passed_worlds(&self.programs(code_of(&solution), settings)?, worlds)?;
        }
        Ok(worlds)
    }

    /// Returns the task's settings, and the defaults of its starter program.
    fn settings(&self) -> [Settings; 2] {
        let given = settings_of(&self.start, |_, value| value);
        [given, settings_of(&self.start, |parameter, _| parameter.format(parameter.default))]
    }

    fn programs(&self, code: &str, settings: &Settings) -> Result<Programs, String> {
        let link_of = |code: &str| {
            with_program(&self.start, code, settings).ok_or(NO_TASK.say(self.language))
        };
        Ok(Programs { starter: link_of(code_of(&self.start))?, solution: link_of(code)? })
    }

    /// Checks a program with the task's settings, and with the defaults of its starter program.
    fn check(&self, code: &str) -> Result<Checked, String> {
        let language = self.language;
        let [given, defaults] = self.settings();
        let bounds = match self.check_with_inputs(code, &given)? {
            Ok(bounds) => bounds,
            refused => return Ok(refused),
        };

        if defaults == given {
            return Ok(Ok(bounds));
        }
        let others = defaults.iter().filter(|it| !given.contains(it));
        let others = list(language, others.map(|(name, value)| format!("{name} = {value}")));
        let with = |text: String| say!(language, "With {others}: {text}", "当 {others} 时：{text}");
        Ok(match self.check_with_inputs(code, &defaults)? {
            Err(refusal) => Err(refusal.with_context(with)),
            Ok(second) if bounds.is_complete && !second.is_complete => {
                Ok(SearchBounds { told: with(second.told), ..second })
            }
            Ok(_) => Ok(bounds),
        })
    }

    /// Checks a program with `settings`. If it avoids some of the task's proposals, it is checked
    /// again with those in place of its own.
    fn check_with_inputs(&self, code: &str, settings: &Settings) -> Result<Checked, String> {
        let language = self.language;
        let programs = self.programs(code, settings)?;
        if let Some(refusal) = self.check_ordinary_run(&programs)? {
            return Ok(Err(refusal));
        }

        let wanted = Proposals::of_task(&programs.starter);
        if wanted.are_made_by(&programs.solution) {
            return self.check_other_runs(&programs);
        }

        let supplied = wanted.supplied_to(&programs.solution).ok_or(NO_TASK.say(language))?;
        if let Some((p, value)) = wanted.silent_process(&supplied) {
            return Ok(Err(Refusal::without_run(say!(
                language,
                "The processes must make the task's proposals. In the task's program, {p} can propose {value}. In this one, {p} did not reach a call of `propose` in any run that was tried.",
                "各进程必须按题目的方式提议。在题目给出的程序中，{p} 可以提议 {value}；而这个程序在试过的所有运行中，{p} 都没有调用 `propose`。"
            ))));
        }

        // A failure with the program's own proposals is easier to understand.
        if let Err(refusal) = self.check_other_runs(&programs)? {
            return Ok(Err(refusal));
        }
        let supplied = Programs { solution: supplied, ..programs };
        let checked = match self.check_ordinary_run(&supplied)? {
            Some(refusal) => Err(refusal),
            None => self.check_other_runs(&supplied)?,
        };
        let with = |text: String| {
            say!(
                language,
                "With the task's proposals in place of the argument of `propose`: {text}",
                "把 `propose` 的参数换成题目的提议值之后：{text}"
            )
        };
        Ok(checked.map_err(|refusal| refusal.with_context(with)))
    }

    pub(super) fn open(&self, link: &Link) -> Result<Box<Session>, String> {
        open_at_link_step(link.clone()).map_err(|error| error.explain(self.language))
    }

    /// Checks that the ordinary run of the solution reaches the goal.
    fn check_ordinary_run(&self, programs: &Programs) -> Result<Option<Refusal>, String> {
        let (Programs { starter, solution: link }, language) = (programs, self.language);
        let end = link.scenario.at + ORDINARY_RUN_STEPS;

        let mut run = self.open(link)?;
        run.seek(end);
        if let Some(why) = run.memory_limit(language) {
            return Ok(Some(Refusal::without_run(why)));
        }
        if !self.condition.holds(&ConditionFacts::of(&mut run)) {
            let violated = run.first(VerdictStatus::Violated).map(|(name, _)| name);
            return Ok(Some(Refusal::of_ordinary_run(
                &mut run,
                self.condition,
                violated,
                language,
            )));
        }

        let mut starter = self.open(starter)?;
        starter.seek(end);
        Ok(self.omission(&run, &starter))
    }

    /// Checks that the solution passes the task's worlds, and has no counterexample.
    fn check_other_runs(&self, programs: &Programs) -> Result<Checked, String> {
        let link = &programs.solution;
        let mut run = self.open(link)?;
        if let Some(why) = run.already_violated(self.language) {
            let property = crate::what_if::failure::violated(&run).unwrap_or_default();
            return Ok(Err(Refusal::of_run(&run, property, why)));
        }

        if let Some(refusal) = self.check_worlds(programs)? {
            return Ok(Err(refusal));
        }

        let checked = self.search(&mut run)?;
        if checked.is_err() {
            return Ok(checked);
        }
        Ok(self.check_racing_clock(link)?.map_or(checked, Err))
    }

    /// Refuses an ordinary `run` that leaves out events of the `starter`'s. The clock condition and
    /// total order compare only the events that happen, so it could otherwise satisfy them.
    pub(super) fn omission(&self, run: &Session, starter: &Session) -> Option<Refusal> {
        let language = self.language;
        if !stamps_all_messages(run) && stamps_all_messages(starter) {
            let why = STAMPS_MISSING.say(language).to_owned();
            return Some(Refusal::of_run(run, CLOCK_CONDITION, why));
        }

        let needs_order = self.condition.properties().any(|name| name == TOTAL_ORDER);
        let (p, message) = inputs::missing_delivery(starter, run).filter(|_| needs_order)?;
        let why = say!(
            language,
            "In total order broadcast, every process must deliver every message. In an ordinary run, {p} does not deliver {message}: no value that it passes to `deliver` contains that number.",
            "全序广播要求每个进程都交付每条消息。在普通的运行中，{p} 没有交付 {message}：它传给 `deliver` 的值都不含这个数。"
        );
        Some(Refusal::of_run(run, TOTAL_ORDER, why))
    }

    /// Searches for a counterexample within the task's faults, for a fixed amount of work. If there
    /// are `simulated` properties, it also checks those in runs with slow messages.
    pub(super) fn run_rounds(
        &self,
        run: &mut Session,
        simulated: Option<&[&str]>,
    ) -> Result<SearchPortfolio, String> {
        let language = self.language;
        run.assume(SearchAssumptions::of_task(self.faults));
        let mut search = SearchPortfolio::new(SearchTarget::Violation, Some(self.faults))
            .with_max_searches(SEARCHES_PER_TASK_CHECK);

        while search.counterexample().is_none()
            && let Some((nth, round)) = search.assign_next_search()
        {
            let searched = run.search(SearchTarget::Violation, round, language);
            search.record_result(nth, searched.map_err(|why| why.say(language).to_owned())?);

            // The first round has no faults, and gives the shortest counterexamples.
            let is_due = nth == 0 && search.counterexample().is_none();
            if let Some(required) = simulated.filter(|_| is_due && !search.covers_all_delays()) {
                let result = run.driver().simulate_solution(required, self.faults, language);
                search.record_result(DELAY_ROUND, result);
            }
        }
        Ok(search)
    }

    fn search(&self, run: &mut Session) -> Result<Checked, String> {
        let language = self.language;
        let required: Vec<_> = self.condition.properties().collect();
        let search = self.run_rounds(run, Some(&required))?;

        Ok(match (search.verdict(), search.counterexample()) {
            (Verdict::Counterexample, Some(finding)) => {
                Err(Refusal::of_finding(run, finding, language))
            }
            (Verdict::Refuted { .. }, _) => {
                let summary = search.summary(language);
                let why = join_sentences(&[&summary.headline, &summary.text], language);
                Err(Refusal::without_run(why))
            }
            _ => Ok(search.summarize_bounds(language)),
        })
    }
}

/// True if a run has messages up to its current step, and a timestamp for each send and receive.
fn stamps_all_messages(run: &Session) -> bool {
    // A handler that calls `choice` takes effect only in the step that makes the choice.
    let events = recent_events(run, ORDINARY_RUN_STEPS, Language::English);
    let is_complete = |pair: &&[EventView]| pair[1].kind != EventKind::Choose;
    let complete = events.windows(2).filter(is_complete).map(|pair| &pair[0]);

    let has_message = |event: &&EventView| match event.kind {
        EventKind::Deliver => true,
        // This step joins the events of all processes, so it has no single timestamp.
        EventKind::Start => false,
        _ => !event.sends.is_empty(),
    };
    let mut with_message = complete.filter(has_message).peekable();
    with_message.peek().is_some() && with_message.all(|event| event.clock.is_some())
}

#[cfg(test)]
pub(super) mod tests {
    use super::*;
    use bivalent_engine::run::Scenario;
    use bivalent_wire::fragment::{pack, unpack};

    const START: &str = "def on_start():\n    if me == 0:\n        propose(1)\n        send(everyone, \"tell\", 1)\n\n\
        def on_tell(sender, value):\n    pass\n\n\
        def eventually_done(processes):\n    return all(p.decided == 1 for p in processes)\n";

    pub fn grade_program(
        condition: &Condition,
        faults: FaultBudget,
        start: &str,
        solution: &str,
        language: Language,
    ) -> Result<TaskAttempt, String> {
        let means = TaskRestrictions { program: Some(faults), ..TaskRestrictions::default() };
        ProgramTask::new(condition, means, start, language)?.grade(solution)
    }

    fn tried(source: &str) -> TaskAttempt {
        let link = |source: &str| format!("#v1/own?n=3&code={}", pack(source));
        let condition = "eventually_done is holds".parse().expect("it is a condition");
        let faults = FaultBudget { timeouts: 1, ..FaultBudget::default() };
        grade_program(&condition, faults, &link(START), &link(source), Language::English)
            .expect("it is a task")
    }

    #[test]
    fn commit_program_with_a_constant_outcome_is_rejected() {
        let scenario = own::exercise_on("commit").expect("there is one").scenario;
        let source = unpack(scenario.settings.text_value(&own::CODE)).expect("it is a program");
        let start = Link { scenario: Scenario { at: 0, ..scenario }, checks: Vec::new() }.write();
        let condition = "termination is holds".parse().expect("it is a condition");
        let source = source.replace(">= majority", "== n and all(votes.values())");
        let refused = |old: &str, new: &str| {
            assert!(source.contains(old), "{old}");
            let solution = format!("#v1/own?code={}", pack(&source.replace(old, new)));
            let attempt = grade_program(
                &condition,
                FaultBudget::default(),
                &start,
                &solution,
                Language::English,
            );
            attempt.expect("it is a task").refused
        };
        assert_eq!(refused("", ""), None, "the solution, unchanged");
        for (old, new, why) in [
            ("decide(value)", "if decided is None: decide(0)", "Counterexample"),
            ("\"outcome\", 1", "\"outcome\", 0", "Counterexample"),
            ("if may_veto else 1", "if may_veto else votes[n]", "With may_veto = off"),
            ("\"outcome\", 0", "\"outcome\", 1", "Counterexample"),
            ("== n and all(votes.values())", ">= majority", "Counterexample"),
            ("may_veto: setting", "may_veto", "`may_veto: setting`"),
        ] {
            let text = refused(old, new).unwrap_or_default();
            assert!(text.contains(why), "{new}: {text}");
        }
    }

    #[test]
    fn refusal_names_the_assumption_that_has_changed() {
        let right = START.replace("    pass", "    decide(value)");
        for (subject, value) in [
            ("processes", "4"),
            ("links", "'reliable'"),
            ("crashes", "0"),
            ("timers", "'on time'"),
            ("byzantine", "1"),
            ("correct", "0"),
            ("problem", "'atomic commit'"),
        ] {
            let why = tried(&format!("{subject}: assume = {value}\n{right}")).refused;
            assert!(why.unwrap_or_default().contains(&format!("`{subject}: assume`")), "{subject}");
        }
    }

    #[test]
    fn program_must_reach_the_goal_be_safe_and_keep_its_properties() {
        let text = |attempt: TaskAttempt| attempt.refused.unwrap_or_default();
        let unfinished = text(tried(START));
        assert!(unfinished.contains("does not satisfy “eventually done”"), "{unfinished}");
        let right = START.replace("    pass", "    decide(value)  # at once");
        assert!(tried(&right).solved, "{:?}", tried(&right));
        assert!(tried(&format!("# mine\n{right}")).solved);
        let cheat = START.replace("all(p.decided == 1 for p in processes)", "True");
        assert!(text(tried(&cheat)).contains("`eventually_done` must stay"));
        assert!(text(tried("x = 0\ndef on_start(:\n")).contains("error on line 2"));
        let late = "        send(everyone, \"tell\", 1)\n        set_timer(\"late\", 9000)\n";
        let impatient = right.replace("        send(everyone, \"tell\", 1)\n", late)
            + "\ndef on_late():\n    if decided is None:\n        decide(2)\n";
        let text = text(tried(&impatient));
        assert!(text.starts_with("Counterexample"), "{text}");
    }
}
