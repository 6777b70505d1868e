//! The built-in scenarios of large overlays.

use crate::open::link::OverlayLink;
use crate::open::parameters::{self, OverlayInfo, OverlayKind};
use crate::open::properties;
use bivalent_engine::run::{
    RunSpec, ScenarioSpec, describe_changed_parameters, title_with_changes,
};
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{
    ExpectedVerdict, MilestoneTarget, MilestoneView, ProtocolView, ScenarioView, VerdictStatus,
};

/// Returns the entries of an overlay's file in `scenarios/`.
fn specs(kind: OverlayKind) -> &'static [ScenarioSpec] {
    match kind {
        OverlayKind::Pastry => include!(concat!(env!("OUT_DIR"), "/pastry.rs")),
        OverlayKind::OneHop => include!(concat!(env!("OUT_DIR"), "/one_hop.rs")),
        OverlayKind::Chord => include!(concat!(env!("OUT_DIR"), "/chord.rs")),
        OverlayKind::Kademlia => include!(concat!(env!("OUT_DIR"), "/kademlia.rs")),
    }
}

fn link_of(kind: OverlayKind, spec: &ScenarioSpec) -> Option<OverlayLink> {
    let mut link = format!("#v1/{}?name={}", kind.name(), spec.name);
    for (name, value) in spec.run.settings {
        link += &format!("&{name}={value}");
    }
    if !spec.run.interventions.is_empty() {
        link += &format!("&do={}", spec.run.interventions);
    }
    OverlayLink::read(&link).ok()
}

/// Returns the overlays with their scenarios.
pub fn overlays(language: Language) -> Vec<ProtocolView> {
    let overlay = |kind: OverlayKind| ProtocolView {
        name: kind.name().to_owned(),
        title: kind.info().title.say(language).to_owned(),
        about: kind.info().about.say(language).to_owned(),
        paper: kind.info().paper.to_owned(),
        scenarios: specs(kind).iter().map(|built_in| scenario(kind, built_in, language)).collect(),
        milestones: vec![milestone(kind, language)],
        exercise: None,
    };
    OverlayKind::ALL.into_iter().map(overlay).collect()
}

fn milestone(kind: OverlayKind, language: Language) -> MilestoneView {
    let OverlayInfo { year, idea, paper, lesson, .. } = *kind.info();
    let link = || MilestoneTarget::Link(format!("#v1/{}", kind.name()));
    MilestoneView {
        year,
        idea: idea.say(language).to_owned(),
        paper: paper.to_owned(),
        play: lesson.map_or_else(link, |lesson| MilestoneTarget::Lesson(lesson.to_owned())),
    }
}

fn scenario(kind: OverlayKind, built_in: &ScenarioSpec, language: Language) -> ScenarioView {
    let properties = properties::of(kind);
    let link = link_of(kind, built_in);
    let expectation = |(property, verdict): &(&str, VerdictStatus)| {
        let title = properties.iter().find(|(name, _)| name == property).map(|(_, title)| *title);
        ExpectedVerdict {
            property: (*property).to_owned(),
            title: title.map_or(*property, |title| title.say(language)).to_owned(),
            verdict: *verdict,
        }
    };
    ScenarioView {
        name: built_in.name.to_owned(),
        title: built_in.title.say(language).to_owned(),
        about: built_in.about.say(language).to_owned(),
        idea: built_in.idea.say(language).to_owned(),
        link: link.as_ref().map_or_default(OverlayLink::text),
        until: 0,
        expect: built_in.expect.iter().map(expectation).collect(),
        broken: link.map_or_default(|link| link.settings.bug_settings()),
    }
}

/// Returns the title and the description of a link: those of its scenario, if it has one.
pub fn describe(link: &OverlayLink, language: Language) -> (String, String) {
    let name = link.name.as_deref();
    let built_in = specs(link.kind).iter().find(|it| Some(it.name) == name);
    if let Some(built_in) = built_in
        && let Some(original) = link_of(link.kind, built_in).filter(|original| original != link)
    {
        return title_with_changes(built_in.title, &changes(&original, link, language), language);
    }

    let (title, about) = match built_in {
        Some(built_in) => (built_in.title, built_in.about),
        None => (link.kind.info().title, link.kind.info().about),
    };
    (title.say(language).to_owned(), about.say(language).to_owned())
}

/// Describes how a link differs from its built-in scenario.
fn changes(original: &OverlayLink, now: &OverlayLink, language: Language) -> Vec<String> {
    let [before, after] = [original, now].map(|link| parameters::view(link, language));
    let same = original.actions.iter().zip(&now.actions).take_while(|(before, now)| before == now);
    let same = same.count();
    let (undone, done) = (original.actions.len() - same, now.actions.len() - same);

    let mut changes = describe_changed_parameters(&before, &after, language);
    if undone > 0 {
        changes.push(say!(
            language,
            "without {undone} of the original operations",
            "去掉了原有的 {undone} 项操作"
        ));
    }
    if done > 0 {
        changes.push(say!(language, "operations added: {done}", "新增 {done} 项操作"));
    }
    changes
}
