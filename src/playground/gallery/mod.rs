//! The gallery: the list of all protocols and overlay networks with their example scenarios.

pub(crate) mod algorithms;
mod catalog;
pub mod comparisons;
mod examples;
#[cfg(feature = "cli")]
mod failures;
mod glossary;
mod index;
mod rules;
mod topics;

#[cfg(feature = "cli")]
pub use failures::failure_tables;
pub use {
    catalog::catalog,
    examples::{with_example_programs, without_examples},
    glossary::read_glossary,
    index::search_indexes,
};

use bivalent_engine::check::VerdictStatus;
use bivalent_engine::run::{BuiltInScenario, Milestone, Protocol, ProtocolInfo};
use bivalent_history::lab;
use bivalent_overlay::open::overlays;
use bivalent_protocols::attempts::Attempts;
use bivalent_protocols::shared::screen::OPENING;
use bivalent_protocols::{AnyProtocol, python};
use bivalent_session::{built_in_link, built_in_link_at};
use bivalent_wire::overlays::overlay::OVERLAY_NAMES;
use bivalent_wire::words::Language;
use bivalent_wire::{
    ExpectedVerdict, Gallery, MilestoneTarget, MilestoneView, ProtocolView, ScenarioView, say,
};
use topics::search_topics;

/// The scenarios that a newcomer should see first: a naive protocol that fails, a correct
/// algorithm, a Byzantine attack, an overlay network and a user's program.
const FEATURED: [(&str, &str); 5] = [
    ("attempts", "all-but-one"),
    ("raft", "leader-crashes"),
    ("pbft", "three-replicas"),
    ("pastry", "one-route"),
    ("own", "two-phase-commit"),
];

/// Returns all protocols and overlay networks with their example scenarios, described in
/// `language`.
pub fn gallery(language: Language) -> Gallery {
    Gallery {
        start: FEATURED.map(|(protocol, name)| (protocol.to_owned(), name.to_owned())).into(),
        protocols: AnyProtocol::ALL.iter().map(|one| protocol_view(*one, language)).collect(),
        overlays: large_overlays(language),
        histories: lab::gallery(language),
        subjects: search_topics(language),
    }
}

/// Returns the large overlays. Their scenarios form one group, which follows those of the small runs.
fn large_overlays(language: Language) -> Vec<ProtocolView> {
    let mut all = overlays(language);
    for scenario in all.iter_mut().flat_map(|overlay| &mut overlay.scenarios) {
        scenario.idea = say!(language, "Large networks", "大规模网络");
    }
    all
}

/// Returns the link to a run of a protocol with its default settings. An overlay's link contains
/// `n`, because it would otherwise open a large network.
pub fn plain_link(protocol: &str) -> String {
    match AnyProtocol::from_name(protocol).filter(|_| OVERLAY_NAMES.contains(&protocol)) {
        Some(overlay) => format!("#v1/{protocol}?n={}", overlay.default_scenario().processes),
        None => format!("#v1/{protocol}"),
    }
}

/// Returns the scenario link that the page opens by default: a naive consensus algorithm, at a step
/// where all messages are in transit and can be delayed.
pub fn first_link() -> String {
    const ALL_IN_TRANSIT: u32 = 3;
    let first = Attempts.scenarios().swap_remove(0);
    built_in_link_at(&first, ALL_IN_TRANSIT)
}

fn protocol_view(protocol: AnyProtocol, language: Language) -> ProtocolView {
    let ProtocolInfo { name, title, summary, paper, .. } = protocol.info();
    let mut scenarios = protocol.scenarios();
    scenarios.retain(|scenario| scenario.name != OPENING);
    ProtocolView {
        name: (*name).to_owned(),
        title: title.say(language).to_owned(),
        about: summary.say(language).to_owned(),
        paper: (*paper).to_owned(),
        scenarios: scenarios.iter().map(|one| scenario(protocol, one, language)).collect(),
        milestones: milestone(protocol.info(), language).into_iter().collect(),
        exercise: python::exercise_on(name).map(|one| built_in_link(&one, language)),
    }
}

fn milestone(about: &ProtocolInfo, language: Language) -> Option<MilestoneView> {
    let Milestone { year, idea, run } = about.milestone?;
    let play = match (run, about.lesson) {
        (None, Some(lesson)) => MilestoneTarget::Lesson(lesson.to_owned()),
        (None | Some(""), _) => MilestoneTarget::Link(format!("#v1/{}", about.name)),
        (Some(run), _) => MilestoneTarget::Link(format!("#v1/{}?{run}", about.name)),
    };
    // The main paper comes first; others follow after semicolons.
    let paper = about.paper.split(';').next().unwrap_or_default();
    Some(MilestoneView { year, idea: idea.say(language).to_owned(), paper: paper.to_owned(), play })
}

fn scenario(protocol: AnyProtocol, built_in: &BuiltInScenario, language: Language) -> ScenarioView {
    let monitors = protocol.monitors(&built_in.scenario.settings);
    let expectation = |(property, status): &(&'static str, VerdictStatus)| {
        let monitor = monitors.iter().find(|monitor| monitor.name() == *property);
        let title = monitor.map_or(*property, |monitor| monitor.title().say(language));
        ExpectedVerdict {
            property: (*property).to_owned(),
            title: title.to_owned(),
            verdict: *status,
        }
    };
    ScenarioView {
        name: built_in.name.to_owned(),
        title: built_in.title.say(language).to_owned(),
        about: built_in.about.say(language).to_owned(),
        idea: built_in.idea.say(language).to_owned(),
        link: built_in_link(built_in, language),
        until: built_in.scenario.at,
        expect: built_in.expect.iter().map(expectation).collect(),
        broken: built_in.scenario.settings.bug_settings(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Document;
    use std::path::Path;

    #[test]
    fn small_and_large_scenarios_of_an_overlay_have_different_names() {
        let gallery = gallery(Language::English);
        for overlay in OVERLAY_NAMES {
            let all = gallery.scenarios(overlay);
            let names: std::collections::BTreeSet<_> = all.iter().map(|it| &it.name).collect();
            assert_eq!(names.len(), all.len(), "{overlay}");
        }
    }

    #[test]
    fn lessons_and_links_named_by_milestones_and_protocols_exist() {
        let lessons = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../www/lessons");
        let there_is = |lesson: &str| lessons.join(lesson).is_dir();
        let all = gallery(Language::English);
        for MilestoneView { paper, play, .. } in all.all().flat_map(|one| &one.milestones) {
            match play {
                MilestoneTarget::Lesson(lesson) => {
                    assert!(there_is(lesson), "{paper}: no lesson {lesson}")
                }
                MilestoneTarget::Link(link) => {
                    assert!(Document::open(link).is_ok(), "{paper}: {link}")
                }
            }
        }
        for ProtocolInfo { name, lesson, .. } in AnyProtocol::ALL.iter().map(Protocol::info) {
            assert!(lesson.is_none_or(there_is), "{name}: {lesson:?}");
        }
    }
}
