//! The library of example programs: textbook algorithms, each with its assumptions and one bug.
//!
//! Only the command contains them. The page gets them as links in the catalog.

use bivalent_engine::run::{Protocol, Scenario, TimeMachine};
use bivalent_protocols::own::{self, Own};
use bivalent_session::link_of;
use bivalent_wire::catalog::{Algorithm, Catalog, compact};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{ExpectedVerdict, Gallery, ScenarioView, VerdictStatus, phrase, say};

/// An example program. Its comments have the form `# English | Chinese`.
pub struct ExampleProgram {
    /// The name in addresses.
    pub name: &'static str,
    pub title: Phrase,
    pub about: Phrase,
    /// Other names for addresses and the search.
    aliases: &'static [&'static str],
    text: &'static str,
    /// The bug, as a part of the program and its replacement.
    bug: (&'static str, &'static str),
    lesson: &'static str,
}

const GROUP: Phrase = phrase!("Example programs", "示例程序");
const CORRECT: Phrase = phrase!("Textbook algorithms", "教科书中的算法");
const WRONG: Phrase = phrase!("Find the bug", "找出缺陷");
const FIND_THE_BUG: Phrase = phrase!(
    "One line is wrong or missing. Click “Find a\ncounterexample”, then fix it.",
    "有一行写错或者漏掉了。\n点击“寻找反例”，然后改正它。"
);

/// The number of steps of an example's ordinary run that the scenario list reports on.
const STEPS: u32 = 60;

/// The entries of `programs.toml`.
pub const EXAMPLE_PROGRAMS: &[ExampleProgram] = include!(concat!(env!("OUT_DIR"), "/programs.rs"));

impl ExampleProgram {
    /// Returns the source with its comments in `language`. The first is the title of its runs.
    pub fn source(&self, language: Language) -> String {
        let text = own::source_in_language(self.text, language);
        format!("# {}\n{text}", self.title.say(language))
    }

    pub fn source_with_bug(&self, language: Language) -> String {
        let source = self.source(language).replacen(self.bug.0, self.bug.1, 1);
        let (_, rest) = source.split_once('\n').unwrap_or_default();
        let task = FIND_THE_BUG.say(language).replace('\n', "\n# ");
        format!("# {}\n# {task}\n\n{rest}", self.title_with_bug(language))
    }

    fn title_with_bug(&self, language: Language) -> String {
        let title = self.title.say(language);
        say!(language, "{title}, with a bug", "{title}（有缺陷）")
    }

    /// Returns the example's entry in the index of algorithms.
    pub(super) fn algorithm(&self, language: Language) -> Algorithm {
        let aliases = self.aliases.iter().copied().chain([self.name, self.title.en]);
        Algorithm {
            name: self.name.to_owned(),
            title: self.title.say(language).to_owned(),
            group: GROUP.say(language).to_owned(),
            aliases: aliases.map(compact).collect(),
            link: link_of(scenario(self.name, &self.source(language))),
            lessons: vec![self.lesson.to_owned()],
            ..Algorithm::default()
        }
    }

    pub(super) fn aliases(&self) -> impl Iterator<Item = &'static str> {
        self.aliases.iter().copied()
    }

    fn view(&self, language: Language) -> ScenarioView {
        let scenario = scenario(self.name, &self.source(language));
        ScenarioView {
            name: self.name.to_owned(),
            title: self.title.say(language).to_owned(),
            about: self.about.say(language).to_owned(),
            idea: CORRECT.say(language).to_owned(),
            expect: verdicts(&scenario, language),
            link: link_of(scenario),
            until: STEPS,
            broken: Vec::new(),
        }
    }

    fn view_with_bug(&self, language: Language) -> ScenarioView {
        let name = format!("{}-bug", self.name);
        // An ordinary run may not show the bug, but the tests check that the search finds it.
        let incorrect = ExpectedVerdict {
            lane: "correctness".to_owned(),
            title: say!(language, "correctness", "正确性"),
            verdict: VerdictStatus::Violated,
        };
        ScenarioView {
            title: self.title_with_bug(language),
            about: FIND_THE_BUG.say(language).replace('\n', language.gap()),
            idea: WRONG.say(language).to_owned(),
            link: link_of(scenario(&name, &self.source_with_bug(language))),
            name,
            until: STEPS,
            expect: vec![incorrect],
            broken: Vec::new(),
        }
    }
}

fn scenario(name: &str, source: &str) -> Scenario {
    let scenario = own::scenario_of(source).expect("an example fits in a link");
    Scenario { name: Some(name.to_owned()), ..scenario }
}

/// Returns the verdicts after [`STEPS`] steps of an ordinary run.
fn verdicts(scenario: &Scenario, language: Language) -> Vec<ExpectedVerdict> {
    let mut machine = TimeMachine::new(Own, scenario).expect("an example has no interventions");
    machine.seek(STEPS);
    let monitors = Own.monitors(&scenario.settings);
    let verdicts = machine.state().statuses().zip(&monitors).map(|((name, verdict), monitor)| {
        let title = monitor.title().say(language).to_owned();
        ExpectedVerdict { lane: name.to_owned(), title, verdict }
    });
    verdicts.collect()
}

/// Adds the example programs to the scenarios of *Your own protocol*.
pub fn with_example_programs(mut gallery: Gallery, language: Language) -> Gallery {
    for protocol in gallery.protocols.iter_mut().filter(|it| it.name == own::ABOUT.name) {
        protocol.scenarios.extend(EXAMPLE_PROGRAMS.iter().map(|it| it.view(language)));
        protocol.scenarios.extend(EXAMPLE_PROGRAMS.iter().map(|it| it.view_with_bug(language)));
    }
    gallery
}

/// Removes the scenarios that are programs, and the links of the examples in the index.
pub fn without_examples((mut gallery, mut catalog): (Gallery, Catalog)) -> (Gallery, Catalog) {
    let is_example = |name: &str| EXAMPLE_PROGRAMS.iter().any(|it| it.name == name);
    for protocol in gallery.protocols.iter_mut().filter(|it| it.name == own::ABOUT.name) {
        protocol.scenarios.clear();
    }
    catalog.algorithms.iter_mut().filter(|it| is_example(&it.name)).for_each(|it| it.link.clear());
    (gallery, Catalog { lacks_examples: true, ..catalog })
}

#[cfg(test)]
mod tests;
