//! Shows the same scenario under two protocols, side by side.

use crate::describe::replicated_log;
use crate::link::{built_in_link, built_in_link_at};
use crate::run::Run;
use bivalent_engine::run::{BuiltInScenario, Protocol, TimeMachine};
use bivalent_protocols::AnyProtocol;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{CounterpartRun, SceneView, SideBySideRun, say};

/// Returns the built-in scenario that this run started from and its counterpart under another
/// protocol, if it has one.
fn paired_scenarios(run: &Run) -> Option<[(AnyProtocol, BuiltInScenario); 2]> {
    let find = |protocol: AnyProtocol, name: &str| {
        Some((protocol, protocol.scenarios().into_iter().find(|one| one.name == name)?))
    };
    let own = find(*run.protocol(), run.scenario().name.as_deref()?)?;
    let (protocol, name) = own.1.counterpart?;
    Some([own, find(AnyProtocol::from_name(protocol)?, name)?])
}

/// Returns the title and URL of the same scenario under another protocol, if there is one.
pub(super) fn counterpart(run: &Run, language: Language) -> Option<CounterpartRun> {
    let [_, (protocol, other)] = paired_scenarios(run)?;
    let of = protocol.info().title.say(language);
    let title = other.title.say(language);
    Some(CounterpartRun {
        title: say!(language, "{of}: {title}", "{of}：{title}"),
        protocol: of.to_owned(),
        link: built_in_link(&other, language),
    })
}

/// Runs the scenario under this run's protocol and then under the protocol it is paired with
/// for comparison. Empty if there is no such pair.
pub fn run_side_by_side(run: &Run, language: Language) -> Vec<SideBySideRun> {
    let both = paired_scenarios(run).into_iter().flatten();
    both.filter_map(|(protocol, run)| scenes_of(protocol, &run, language)).collect()
}

fn scenes_of(
    protocol: AnyProtocol,
    run: &BuiltInScenario,
    language: Language,
) -> Option<SideBySideRun> {
    let mut machine = TimeMachine::new(protocol, &run.scenario).ok()?;
    let scene = |(step, about): &(u32, Phrase)| {
        machine.seek(*step);
        Some(SceneView {
            about: about.say(language).to_owned(),
            link: built_in_link_at(run, *step),
            log: replicated_log(&protocol, machine.engine(), language)?,
        })
    };
    let end = [(run.scenario.at, run.about)];
    let scenes = if run.scenes.is_empty() { &end } else { run.scenes };
    let title = protocol.info().title.say(language).to_owned();
    Some(SideBySideRun { title, scenes: scenes.iter().filter_map(scene).collect() })
}
