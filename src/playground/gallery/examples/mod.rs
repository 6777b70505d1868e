//! The cases that are also listed as algorithms, each in a correct and an incorrect version.
//!
//! Only the command contains them. The page gets them as links in the catalog.

use bivalent_engine::run::{Protocol, Scenario, TimeMachine};
use bivalent_protocols::cases::{CASES, Case, ListedAlgorithm};
use bivalent_protocols::python::{self, Python};
use bivalent_session::link_of;
use bivalent_wire::navigation::catalog::{Algorithm, Catalog, compact};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{
    ExpectedVerdict, Gallery, MilestoneTarget, MilestoneView, ScenarioView, VerdictStatus, phrase,
    say,
};

/// A case's program, as the list of algorithms has it.
#[derive(Clone, Copy)]
pub(super) struct ExampleProgram {
    pub case: &'static Case,
    pub listing: &'static ListedAlgorithm,
}

const GROUP: Phrase = phrase!("Example programs", "示例程序");
const CORRECT: Phrase = phrase!("Textbook algorithms", "教科书中的算法");
const WRONG: Phrase = phrase!("With a bug", "有缺陷的版本");
const FIND_THE_BUG: Phrase = phrase!(
    "One rule is switched off. Click “Find a\ncounterexample” to see why it is needed.",
    "有一条规则被关闭了。\n点击“寻找反例”，看看为什么需要它。"
);

/// The number of steps of an example's ordinary run that the scenario list reports on.
const STEPS: u32 = 60;

pub(super) fn example_programs() -> impl Iterator<Item = ExampleProgram> {
    CASES.iter().filter_map(|case| Some(ExampleProgram { case, listing: case.algorithm.as_ref()? }))
}

impl ExampleProgram {
    /// Returns the source with its comments in `language`. The first is the title of its runs.
    fn source(&self, language: Language) -> String {
        let text = python::source_in_language(self.case.program, language);
        format!("# {}\n{text}", self.case.title.say(language))
    }

    fn scenario_with_bug(&self, language: Language) -> Scenario {
        let text = python::source_in_language(self.case.program, language);
        let task = FIND_THE_BUG.say(language).replace('\n', "\n# ");
        let source = format!("# {}\n# {task}\n\n{text}", self.title_with_bug(language));
        let mut scenario = scenario(&format!("{}-bug", self.case.name), &source);
        scenario.set(self.listing.rule, "off").expect("`rule` is a setting of the program");
        scenario
    }

    fn title_with_bug(&self, language: Language) -> String {
        let title = self.case.title.say(language);
        say!(language, "{title}, with a bug", "{title}（有缺陷）")
    }

    /// Returns the example's entry in the index of algorithms.
    pub(super) fn algorithm(&self, language: Language) -> Algorithm {
        let aliases = self.case.terms.iter().copied().chain([self.case.name, self.case.title.en]);
        Algorithm {
            name: self.case.name.to_owned(),
            title: self.case.title.say(language).to_owned(),
            group: GROUP.say(language).to_owned(),
            aliases: aliases.map(compact).collect(),
            link: link_of(scenario(self.case.name, &self.source(language))),
            lessons: self.listing.lesson.into_iter().map(str::to_owned).collect(),
            ..Algorithm::default()
        }
    }

    fn view(&self, language: Language) -> ScenarioView {
        let scenario = scenario(self.case.name, &self.source(language));
        ScenarioView {
            name: self.case.name.to_owned(),
            title: self.case.title.say(language).to_owned(),
            about: self.listing.about.say(language).to_owned(),
            idea: CORRECT.say(language).to_owned(),
            expect: verdicts(&scenario, language),
            link: link_of(scenario),
            until: STEPS,
            broken: Vec::new(),
        }
    }

    fn view_with_bug(&self, language: Language) -> ScenarioView {
        let scenario = self.scenario_with_bug(language);
        // An ordinary run may not show the bug, but the tests check that the search finds it.
        let incorrect = ExpectedVerdict {
            property: "correctness".to_owned(),
            title: say!(language, "correctness", "正确性"),
            verdict: VerdictStatus::Violated,
        };
        ScenarioView {
            title: self.title_with_bug(language),
            about: FIND_THE_BUG.say(language).replace('\n', language.gap()),
            idea: WRONG.say(language).to_owned(),
            name: scenario.name.clone().unwrap_or_default(),
            link: link_of(scenario),
            until: STEPS,
            expect: vec![incorrect],
            broken: Vec::new(),
        }
    }
}

fn scenario(name: &str, source: &str) -> Scenario {
    let scenario = python::scenario_of(source).expect("an example fits in a link");
    Scenario { name: Some(name.to_owned()), ..scenario }
}

/// Returns the verdicts after [`STEPS`] steps of an ordinary run.
fn verdicts(scenario: &Scenario, language: Language) -> Vec<ExpectedVerdict> {
    let mut machine = TimeMachine::new(Python, scenario).expect("an example has no interventions");
    machine.seek(STEPS);
    let monitors = Python.monitors(&scenario.settings);
    let verdicts = machine.state().statuses().zip(&monitors).map(|((name, verdict), monitor)| {
        let title = monitor.title().say(language).to_owned();
        ExpectedVerdict { property: name.to_owned(), title, verdict }
    });
    verdicts.collect()
}

/// Returns the classic paper that an example program illustrates, which opens its lesson.
fn milestone(example: ExampleProgram, language: Language) -> Option<MilestoneView> {
    let (year, idea, paper) = match example.case.name {
        "self-stabilizing-ring" => (
            1974,
            phrase!(
                "A self-stabilizing system returns to correct behaviour by itself, from any state.",
                "自稳定：无论从什么状态出发，系统都能自行恢复正确的行为。"
            ),
            "Dijkstra, Self-stabilizing Systems in Spite of Distributed Control, CACM 17(11), 1974",
        ),
        "generals" => (
            1982,
            phrase!(
                "Without signatures, generals can agree only if fewer than a third of them are Byzantine.",
                "拜占庭将军问题：不用签名时，拜占庭节点少于三分之一，才能达成一致。"
            ),
            "Lamport, Shostak, Pease, The Byzantine Generals Problem, TOPLAS 4(3), 1982",
        ),
        _ => return None,
    };

    Some(MilestoneView {
        year,
        idea: idea.say(language).to_owned(),
        paper: paper.to_owned(),
        play: MilestoneTarget::Lesson(example.listing.lesson?.to_owned()),
    })
}

/// Adds the example programs to the scenarios and papers of *Your own protocol*.
pub fn with_example_programs(mut gallery: Gallery, language: Language) -> Gallery {
    for protocol in gallery.protocols.iter_mut().filter(|it| it.name == python::ABOUT.name) {
        protocol.scenarios.extend(example_programs().map(|it| it.view(language)));
        protocol.scenarios.extend(example_programs().map(|it| it.view_with_bug(language)));
        protocol.milestones.extend(example_programs().filter_map(|it| milestone(it, language)));
    }
    gallery
}

/// Removes the scenarios that are programs, and the links of the examples in the index.
pub fn without_examples((mut gallery, mut catalog): (Gallery, Catalog)) -> (Gallery, Catalog) {
    let is_example = |name: &str| example_programs().any(|it| it.case.name == name);
    for protocol in gallery.protocols.iter_mut().filter(|it| it.name == python::ABOUT.name) {
        protocol.scenarios.clear();
    }
    catalog.algorithms.iter_mut().filter(|it| is_example(&it.name)).for_each(|it| it.link.clear());
    (gallery, Catalog { lacks_examples: true, ..catalog })
}

#[cfg(test)]
mod tests;
