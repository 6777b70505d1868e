//! Grades programming tasks. A program is played in each of the task's worlds, which refuses most
//! wrong ones quickly. Then the judge of all programs must find no counterexample, among runs with
//! slow messages and those of the model checker with the allowed faults. All this is checked with the
//! task's settings and with the defaults of its starter program.

use super::NO_TASK;
use super::limits::{is_excused, stop_before_limit};
use super::refusal::Refusal;
use super::rules::broken_rule;
use super::worlds::Trial;
use crate::what_if::failure;
use crate::{Condition, Link, Session, open_at_link_step};
use bivalent_engine::run::Parameter;
use bivalent_portfolio::tuning::ORDINARY_RUN_STEPS;
use bivalent_portfolio::{DELAY_ROUND, SEARCHES_PER_TASK_CHECK, SearchPortfolio};
use bivalent_protocols::python;
use bivalent_wire::words::{Language, LocalizedError, join_sentences, list};
use bivalent_wire::{
    FaultBudget, SearchAssumptions, SearchBounds, SearchTarget, TaskAttempt, TaskRestrictions,
    TaskWorlds, Verdict, WorldKind, say,
};
use std::collections::VecDeque;

/// The values of a program's settings, by name.
type Settings = Vec<(&'static str, String)>;

/// Returns the ordinary run of the program in `solution` at its last step, as the task that begins
/// at `start` runs it.
pub fn ordinary_run(start: &Link, solution: &Link) -> Option<Box<Session>> {
    let code = python::is_user_program(&solution.scenario).then(|| code_of(solution))?;
    let link = with_program(start, code, &settings_of(start, |_, value| value))?;
    let mut run = open_at_link_step(link).ok()?;
    run.seek(run.current_step() + ORDINARY_RUN_STEPS);
    if failure::limit(&run).is_some_and(|limit| is_excused(&limit)) {
        stop_before_limit(&mut run);
    }
    Some(run)
}

pub(super) fn code_of(link: &Link) -> &str {
    link.scenario.settings.text_value(&python::CODE)
}

/// Returns the settings of the program in `link`. `choose` gets each with its value there.
pub(super) fn settings_of(link: &Link, choose: fn(&Parameter, String) -> String) -> Settings {
    let all = link.scenario.settings.all_values();
    let of_program = all.filter(|(parameter, _)| !python::ABOUT.parameters.contains(parameter));
    of_program.map(|(parameter, value)| (parameter.name, choose(parameter, value))).collect()
}

/// Returns the start of a task with another program, unless that lacks one of the `settings`.
fn with_program(start: &Link, code: &str, settings: &Settings) -> Option<Link> {
    let mut scenario = start.scenario.clone();
    scenario.name = None;
    scenario.set(python::CODE.name, code).ok()?;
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

/// The search for a counterexample in one world, with a fixed amount of work.
struct Search {
    trial: Trial,
    start: Box<Session>,
    portfolio: SearchPortfolio,
    /// True if the next round simulates slow messages.
    awaits_delays: bool,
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
        let faults = means.program.filter(|_| python::is_user_program(&start.scenario));
        let faults = faults.ok_or(NO_TASK.say(language))?;
        Ok(Self { start, condition, faults, worlds: means.worlds, language })
    }

    /// Grades the program in the URL `solution`.
    pub fn grade(&self, solution: &str) -> Result<TaskAttempt, String> {
        let solution = Link::read(solution).map_err(|error| error.explain(self.language))?;
        if let Some(why) = broken_rule(&self.start, &solution, self.language) {
            return Ok(Refusal::from(why).into());
        }

        Ok(match self.check(self.given_trials(code_of(&solution))?) {
            Ok(bounds) => TaskAttempt { solved: true, bounds, ..TaskAttempt::default() },
            Err(refusal) => refusal.into(),
        })
    }

    /// Returns the worlds that the program in the URL `solution` passes with all settings.
    pub fn worlds_for(&self, solution: &str) -> Result<TaskWorlds, String> {
        let solution = Link::read(solution).map_err(|error| error.explain(self.language))?;
        Ok(self.passed_worlds(&self.given_trials(code_of(&solution))?))
    }

    /// Returns a program with the task's settings, and with its starter's defaults if they differ.
    fn given_trials(&self, code: &str) -> Result<Vec<Trial>, String> {
        let language = self.language;
        let trial_with = |settings: &Settings, changes: Vec<String>| {
            let starter = with_program(&self.start, code_of(&self.start), settings);
            let links = starter.zip(with_program(&self.start, code, settings));
            let (starter, solution) = links.ok_or(NO_TASK.say(language))?;
            let reads_clocks = self.open(&solution)?.driver().scope(language).reads_clocks;
            Ok::<_, String>(Trial::new(starter, solution, reads_clocks, changes))
        };

        let given = settings_of(&self.start, |_, value| value);
        let defaults = settings_of(&self.start, |parameter, _| parameter.format(parameter.default));
        let mut all = vec![trial_with(&given, Vec::new())?];
        if defaults != given {
            let others = defaults.iter().filter(|it| !given.contains(it));
            let others = list(language, others.map(|(name, value)| format!("{name} = {value}")));
            let change = say!(language, "With {others}", "当 {others} 时");
            all.push(trial_with(&defaults, vec![change])?);
        }
        Ok(all)
    }

    pub(super) fn open(&self, link: &Link) -> Result<Box<Session>, String> {
        open_at_link_step(link.clone()).map_err(|error| error.explain(self.language))
    }

    /// Returns the limits of the searches that found no counterexample, or the reason to refuse.
    fn check(&self, given: Vec<Trial>) -> Result<Option<SearchBounds>, Refusal> {
        let language = self.language;
        let mut searches = Vec::new();
        for trial in given {
            for searched in self.play_worlds(trial)? {
                searches.push(self.start_search(searched)?);
            }
        }

        // The searches take turns, so that no counterexample waits for a whole search that has none.
        let mut turns: VecDeque<&mut Search> = searches.iter_mut().collect();
        while let Some(search) = turns.pop_front() {
            if self.run_round(search)? {
                turns.push_back(search);
            } else if let Some(refusal) = self.refute(search) {
                return Err(refusal.with_context(|text| search.trial.explain(text, language)));
            }
        }

        // A racing clock is no premise of the task, so its search does not limit the result.
        searches.retain(|it| it.trial.world.kind != WorldKind::Racing);
        searches.iter().try_for_each(|it| self.check_limits(&it.trial, &it.start))?;
        let bounds = searches.iter().map(|Search { trial, portfolio, .. }| {
            let bounds = portfolio.summarize_bounds(language);
            SearchBounds { description: trial.explain(bounds.description, language), ..bounds }
        });
        Ok(bounds.min_by_key(|it| it.is_complete))
    }

    fn start_search(&self, trial: Trial) -> Result<Search, Refusal> {
        let mut start = self.open(&trial.solution)?;
        if let Some(why) = start.driver().describe_existing_violations(self.language) {
            let property = failure::violated(&start).unwrap_or_default();
            return Err(Refusal::of_run(&start, property, trial.explain(why, self.language)));
        }

        start.assume(SearchAssumptions::of_task(self.faults));
        let portfolio = SearchPortfolio::new(SearchTarget::Violation, Some(self.faults))
            .with_max_searches(SEARCHES_PER_TASK_CHECK);
        Ok(Search { trial, start, portfolio, awaits_delays: false })
    }

    /// Runs the next round of a search. Returns false if the search has ended.
    fn run_round(&self, search: &mut Search) -> Result<bool, String> {
        let (Search { trial, start, portfolio, awaits_delays }, language) = (search, self.language);
        if std::mem::take(awaits_delays) {
            let required: Vec<_> = self.condition.properties().collect();
            let result = start.driver().simulate_solution(&required, self.faults, language);
            portfolio.record_result(DELAY_ROUND, result);
        } else {
            let Some((nth, round)) = portfolio.assign_next_search() else { return Ok(false) };
            let searched = start.search(SearchTarget::Violation, round, language);
            portfolio.record_result(nth, searched.map_err(|why| why.say(language).to_owned())?);

            // The first round has no faults, and gives the shortest counterexamples. Delays mean
            // nothing to a racing clock.
            *awaits_delays =
                nth == 0 && trial.world.kind != WorldKind::Racing && !portfolio.covers_all_delays();
        }
        Ok(portfolio.counterexample().is_none())
    }

    /// Returns the refusal that a finished search supports, if any.
    fn refute(&self, Search { trial, start, portfolio, .. }: &Search) -> Option<Refusal> {
        let language = self.language;
        let is_racing = trial.world.kind == WorldKind::Racing;
        match (portfolio.verdict(), portfolio.counterexample()) {
            (Verdict::Counterexample, Some(finding)) => {
                // A task without timeouts lets a solution give up at a deadline, against validity.
                let counts =
                    !is_racing || self.faults.timeouts > 0 || self.requires(&finding.property);
                counts.then(|| Refusal::of_finding(start, finding, language))
            }
            // No goal is owed under a racing clock.
            (Verdict::Refuted { .. }, _) if !is_racing => {
                let summary = portfolio.summary(language);
                Some(join_sentences(&[&summary.headline, &summary.text], language).into())
            }
            _ => None,
        }
    }
}

#[cfg(test)]
pub(super) mod tests {
    use super::*;
    use bivalent_engine::run::Scenario;
    use bivalent_wire::link::fragment::{pack, unpack};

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
        let scenario = python::exercise_on("commit").expect("there is one").scenario;
        let source = unpack(scenario.settings.text_value(&python::CODE)).expect("it is a program");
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
            ("\"outcome\", 0", "\"outcome\", 1", "never overruled"),
            ("== n and all(votes.values())", ">= majority", "never overruled"),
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
