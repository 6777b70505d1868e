//! The gallery: every protocol and every overlay with its scenarios.

mod failures;
mod syllabus;

pub use failures::failures;

use bivalent_engine::check::Status;
use bivalent_engine::run::{About, BuiltIn, Milestone, Protocol};
use bivalent_history::lab;
use bivalent_overlay::open::overlays;
use bivalent_protocols::attempts::Attempts;
use bivalent_protocols::{AnyProtocol, own};
use bivalent_session::{built_in_link, built_in_link_at};
use bivalent_wire::words::Language;
use bivalent_wire::{Expectation, Gallery, MilestoneView, Play, ProtocolView, ScenarioView};
use syllabus::subjects;

/// The scenarios that a newcomer should see first: a naive protocol that fails, a correct
/// algorithm, a Byzantine attack, an overlay and a user's program.
const START: [(&str, &str); 5] = [
    ("attempts", "all-but-one"),
    ("raft", "leader-crashes"),
    ("pbft", "three-replicas"),
    ("pastry", "one-route"),
    ("own", "two-phase-commit"),
];

/// Returns all protocols and overlays with their scenarios, in one language.
pub fn gallery(language: Language) -> Gallery {
    Gallery {
        start: START.map(|(protocol, name)| (protocol.to_owned(), name.to_owned())).into(),
        protocols: AnyProtocol::ALL.iter().map(|one| listed(*one, language)).collect(),
        overlays: overlays(language),
        histories: lab::gallery(language),
        subjects: subjects(language),
    }
}

/// Returns the link that the page opens by default: the first naive consensus attempt, at a step
/// where all messages are in transit and can be delayed.
pub fn first_link() -> String {
    const ALL_UNDER_WAY: u32 = 3;
    let first = Attempts.scenarios().swap_remove(0);
    built_in_link_at(&first, ALL_UNDER_WAY)
}

fn listed(protocol: AnyProtocol, language: Language) -> ProtocolView {
    let About { name, title, summary, paper, .. } = protocol.about();
    let scenarios = protocol.scenarios();
    ProtocolView {
        name: (*name).to_owned(),
        title: title.say(language).to_owned(),
        about: summary.say(language).to_owned(),
        paper: (*paper).to_owned(),
        scenarios: scenarios.iter().map(|one| scenario(protocol, one, language)).collect(),
        milestones: milestone(protocol.about(), language).into_iter().collect(),
        exercise: own::exercise_on(name).map(|one| built_in_link(&one, language)),
    }
}

fn milestone(about: &About, language: Language) -> Option<MilestoneView> {
    let Milestone { year, idea, run } = about.milestone?;
    let play = match (run, about.lesson) {
        (None, Some(lesson)) => Play::Lesson(lesson.to_owned()),
        (None | Some(""), _) => Play::Link(format!("#v1/{}", about.name)),
        (Some(run), _) => Play::Link(format!("#v1/{}?{run}", about.name)),
    };
    // The main paper comes first; others follow after semicolons.
    let paper = about.paper.split(';').next().unwrap_or_default();
    Some(MilestoneView { year, idea: idea.say(language).to_owned(), paper: paper.to_owned(), play })
}

fn scenario(protocol: AnyProtocol, built_in: &BuiltIn, language: Language) -> ScenarioView {
    let monitors = protocol.monitors(&built_in.scenario.settings);
    let expectation = |(lane, status): &(&'static str, Status)| {
        let monitor = monitors.iter().find(|monitor| monitor.name() == *lane);
        let title = monitor.map_or(*lane, |monitor| monitor.title().say(language));
        Expectation { lane: (*lane).to_owned(), title: title.to_owned(), verdict: *status }
    };
    ScenarioView {
        name: built_in.name.to_owned(),
        title: built_in.title.say(language).to_owned(),
        about: built_in.about.say(language).to_owned(),
        idea: built_in.idea.say(language).to_owned(),
        link: built_in_link(built_in, language),
        until: built_in.scenario.at,
        expect: built_in.expect.iter().map(expectation).collect(),
        broken: built_in.scenario.settings.broken_by(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Opened;
    use std::path::Path;

    #[test]
    fn a_story_told_twice_is_found_from_both_sides() {
        let scenarios = |name| AnyProtocol::named(name).expect("it is there").scenarios();
        let mut tried = 0;
        for About { name, .. } in AnyProtocol::ALL.iter().map(Protocol::about) {
            for one in scenarios(name) {
                let Some((protocol, other)) = one.beside else { continue };
                let other = scenarios(protocol).into_iter().find(|it| it.name == other);
                let other = other.expect("it is there");
                assert_eq!(other.beside, Some((*name, one.name)));
                assert_eq!(other.scenes.len(), one.scenes.len());
                tried += 1;
            }
        }
        assert!(tried >= 2, "figure 8");
    }

    #[test]
    fn every_milestone_and_every_protocol_has_what_it_names() {
        let lessons = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../www/lessons");
        let there_is = |lesson: &str| lessons.join(lesson).is_dir();
        let all = gallery(Language::English);
        for MilestoneView { paper, play, .. } in all.all().flat_map(|one| &one.milestones) {
            match play {
                Play::Lesson(lesson) => assert!(there_is(lesson), "{paper}: no lesson {lesson}"),
                Play::Link(link) => assert!(Opened::open(link).is_ok(), "{paper}: {link}"),
            }
        }
        for About { name, lesson, .. } in AnyProtocol::ALL.iter().map(Protocol::about) {
            assert!(lesson.is_none_or(there_is), "{name}: {lesson:?}");
        }
    }
}
