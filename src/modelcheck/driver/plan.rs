//! The systems in which the app looks for a counterexample to the open run.

use super::Driver;
use super::refinement::with_cause;
use bivalent_engine::check::VerdictStatus;
use bivalent_engine::run::{BuiltInScenario, ParameterKind, Protocol, Scenario};
use bivalent_engine::sim::Process;
use bivalent_session::{Link, OpenRun, link_of, open_at_link_step};
use bivalent_wire::property::is_assumption;
use bivalent_wire::words::{Language, join_sentences, list};
use bivalent_wire::{Counterexample, FindingKind, say};
use bivalent_wire::{SearchPlan, SearchSystem, ShownFinding, SystemKind};

/// The fewest servers that tolerate a crash. A Byzantine one needs one more.
const FEWEST_SERVERS: u32 = 3;

/// The parameter for the initial values. If they are equal, there is nothing to disagree about.
const VALUES: &str = "values";

/// The search of a bug's scenario starts this many steps before its violation, since it is the last
/// resort for the rarest bugs. A scenario above the maximum length would give a long counterexample,
/// and is searched from its start.
const SEARCHED_SCENARIO_STEPS: u32 = 8;
const MAX_SCENARIO_STEPS: u32 = 60;

/// The parameter for the number of tolerated faults.
const TOLERATED_FAULTS: &str = "f";

impl Driver<'_> {
    /// Returns the systems in which to look for a counterexample from the current step.
    pub fn plan(&self, language: Language) -> SearchPlan {
        let own = self.as_system(SystemKind::Own, String::new());
        if self.program().is_some() {
            return SearchPlan { systems: vec![own], ..SearchPlan::default() };
        }
        let has_bug = self.run.scenario().settings.has_bug();
        let is_searchable = self.searchable_start().is_ok();
        let scenarios = self.run.protocol().scenarios();
        let of_bug = scenarios.iter().find(|one| has_bug && self.is_bug_shown_by(one));
        let mut systems: Vec<_> = self.smallest_system(language).into_iter().collect();
        systems.extend(is_searchable.then(|| own.clone()));
        systems.extend(of_bug.and_then(|one| self.scenario_system(one, language)));
        if systems.is_empty() && self.is_overlay() {
            let mut with_bugs = scenarios.iter().filter(|one| one.scenario.settings.has_bug());
            systems.extend(with_bugs.find_map(|one| self.scenario_system(one, language)));
        }
        if systems.is_empty() {
            // Its search fails, and says why.
            systems.push(own);
        }
        SearchPlan { systems, prepared: of_bug.and_then(|one| prepared_finding(one, language)) }
    }

    pub(super) fn is_overlay(&self) -> bool {
        let Scenario { processes, settings, .. } = self.run.scenario();
        self.run.protocol().id_space(*processes, settings).is_some()
    }

    fn is_bug_shown_by(&self, built_in: &BuiltInScenario) -> bool {
        built_in.scenario.settings.bug_settings() == self.run.scenario().settings.bug_settings()
            && failed_property(built_in).is_some()
    }

    fn as_system(&self, kind: SystemKind, note: String) -> SearchSystem {
        let (link, step) = (self.run.link().text(), self.run.current_step());
        SearchSystem { kind, link, step, note, proof: self.early_proof() }
    }

    /// Returns another scenario at its step, if it can be searched.
    fn other_system(
        &self,
        scenario: Scenario,
        kind: SystemKind,
        note: String,
    ) -> Option<SearchSystem> {
        let (notes, figure) = Default::default();
        let run = open(Scenario { name: None, notes, figure, ..scenario })?;
        let driver = Driver::new(&run, self.assumed);
        driver.searchable_start().is_ok().then(|| driver.as_system(kind, note))
    }

    /// Returns the run with the fewest processes and at least the default workload, if that differs.
    fn smallest_system(&self, language: Language) -> Option<SearchSystem> {
        if self.run.current_step() > 0 || self.is_overlay() {
            return None;
        }
        let mut scenario =
            Scenario { interventions: Vec::new(), at: 0, ..self.run.scenario().clone() };
        let mut changes = Vec::new();
        if let Some(count) = self.fewest_processes().filter(|count| *count < scenario.processes) {
            scenario.processes = count;
            changes.push(say!(language, "{count} processes", "进程数为 {count}"));
        }
        for parameter in self.run.protocol().info().parameters {
            let count = parameter.default;
            // A default of all processes is no minimum.
            let is_workload = parameter.is_workload && count <= FEWEST_SERVERS;
            if is_workload && scenario.settings.get(parameter) < count {
                scenario.set(parameter.name, &count.to_string()).ok()?;
                let title = parameter.title.say(language);
                changes.push(match count {
                    1 => say!(language, "{title} set to 1", "{title}为 1"),
                    _ => say!(language, "{count} {title}", "{title}为 {count}"),
                });
            }
        }
        let has_own_values = scenario.settings.non_default_values().any(|(name, _)| name == VALUES);
        if has_own_values && scenario.name.is_some() && scenario.settings.offers_bugs() {
            scenario.set(VALUES, &scenario.settings.default_value(VALUES)?).ok()?;
            changes.push(say!(language, "the default initial values", "使用默认的初始值"));
        }
        let changes = Some(list(language, changes)).filter(|text| !text.is_empty())?;
        let note = say!(language, "The search used {changes}.", "搜索时{changes}。");
        self.other_system(scenario, SystemKind::Smallest, note)
    }

    /// Returns the fewest processes that tolerate a fault, unless a setting depends on their number.
    fn fewest_processes(&self) -> Option<u32> {
        let settings = &self.run.scenario().settings;
        let changed: Vec<_> = settings.non_default_values().map(|(name, _)| name).collect();
        let depends_on_size = self.run.protocol().info().parameters.iter().any(|parameter| {
            let counts_processes =
                matches!(parameter.kind, ParameterKind::Processes | ParameterKind::Text(_))
                    || parameter.name == TOLERATED_FAULTS;
            counts_processes && changed.contains(&parameter.name) && !parameter.is_workload
        });
        (!depends_on_size)
            .then(|| FEWEST_SERVERS + u32::from(self.tolerated_faults().lies) + self.client_count())
    }

    pub(super) fn client_count(&self) -> u32 {
        self.run.engine().configuration().processes_where(|it| it.process.is_client()).len()
    }

    /// Returns a built-in scenario, with the open run's bugs in place of its own.
    fn scenario_system(
        &self,
        built_in: &BuiltInScenario,
        language: Language,
    ) -> Option<SearchSystem> {
        let mut scenario = built_in.scenario.clone();
        for bug in scenario.settings.injected_bugs(language) {
            scenario.set(&bug.parameter, &bug.restored).ok()?;
        }
        for (parameter, bug) in self.run.scenario().settings.bug_settings() {
            scenario.set(&parameter, &bug).ok()?;
        }
        let violation = open(scenario.clone())?.first_property_with_status(VerdictStatus::Violated);
        scenario.at = match violation {
            Some((_, step @ ..=MAX_SCENARIO_STEPS)) if !self.is_overlay() => {
                step.saturating_sub(SEARCHED_SCENARIO_STEPS)
            }
            _ => 0,
        };
        let (count, step) = (scenario.processes, scenario.at);
        let note = match self.is_bug_shown_by(built_in) {
            true if step > 0 => say!(
                language,
                "The search began at step {step} of the bug's own scenario.",
                "搜索从该缺陷自带场景的第 {step} 步开始。"
            ),
            true => say!(
                language,
                "The search used the bug's own scenario.",
                "搜索使用了该缺陷自带的场景。"
            ),
            false => say!(
                language,
                "This run is too large, so the search used a scenario with {count} nodes.",
                "当前运行规模太大，搜索改用了一个有 {count} 个节点的场景。"
            ),
        };
        self.other_system(scenario, SystemKind::Scenario, note)
    }
}

/// Opens a scenario through its link, which checks the settings against each other.
fn open(scenario: Scenario) -> Option<Box<OpenRun>> {
    open_at_link_step(Link::read(&link_of(scenario)).ok()?).ok()
}

/// Returns the property that a scenario violates, or else one that it fails to reach.
fn failed_property(built_in: &BuiltInScenario) -> Option<(&'static str, VerdictStatus)> {
    let expected = built_in.expect.iter().copied();
    let failed =
        expected.filter(|(name, status)| !is_assumption(name) && *status != VerdictStatus::Holds);
    failed.min_by_key(|(_, status)| *status != VerdictStatus::Violated)
}

/// Presents a bug's scenario as a finding, and says that no search has found it.
fn prepared_finding(built_in: &BuiltInScenario, language: Language) -> Option<ShownFinding> {
    let (property, status) = failed_property(built_in)?;
    let mut run = open(built_in.scenario.clone())?;
    let is_liveness = status != VerdictStatus::Violated;
    let title = built_in.title.say(language);
    let headline = say!(language, "{title}.", "{title}。");
    let about = built_in.about.say(language);
    let finding = Counterexample {
        description: headline.clone(),
        headline,
        cause: about.to_owned(),
        why: about.to_owned(),
        steps: run.current_step(),
        last_step: run.current_step(),
        property: property.to_owned(),
        kind: if is_liveness { FindingKind::Stall } else { FindingKind::Violation },
        is_liveness,
        is_explained: true,
        ..Counterexample::default()
    };
    let mut finding = with_cause(finding, &mut run, language);
    let note = say!(
        language,
        "This is the bug's prepared scenario; the search found no other run.",
        "这是为该缺陷准备好的场景，搜索没有找到别的反例。"
    );
    finding.cause = join_sentences(&[&finding.cause, &note], language);
    Some(ShownFinding { finding, link: run.link().text() })
}
