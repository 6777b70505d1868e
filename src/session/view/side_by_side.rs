//! Shows the same scenario under two protocols, side by side.

use crate::OpenRun;
use crate::{built_in_link, built_in_link_at};
use bivalent_engine::run::{BuiltInScenario, Protocol, TimeMachine};
use bivalent_protocols::AnyProtocol;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{CounterpartRun, SceneView, SideBySideRun};

impl OpenRun {
    /// Returns the built-in scenario that this run started from and its counterpart under another
    /// protocol, if it has one.
    fn paired_scenarios(&self) -> Option<[(AnyProtocol, BuiltInScenario); 2]> {
        let find = |protocol: AnyProtocol, name: &str| {
            Some((protocol, protocol.scenarios().into_iter().find(|one| one.name == name)?))
        };
        let own = find(*self.protocol(), self.scenario().name.as_deref()?)?;
        let (protocol, name) = own.1.counterpart?;
        Some([own, find(AnyProtocol::from_name(protocol)?, name)?])
    }

    /// Returns the title and URL of the same scenario under another protocol, if there is one.
    pub(super) fn counterpart(&self, language: Language) -> Option<CounterpartRun> {
        let [_, (protocol, other)] = self.paired_scenarios()?;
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
    pub fn run_side_by_side(&self, language: Language) -> Vec<SideBySideRun> {
        let both = self.paired_scenarios().into_iter().flatten();
        both.filter_map(|(protocol, run)| scenes_of(protocol, &run, language)).collect()
    }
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
            log: crate::describe::roles::replicated_log(&protocol, machine.engine(), language)?,
        })
    };
    let end = [(run.scenario.at, run.about)];
    let scenes = if run.scenes.is_empty() { &end } else { run.scenes };
    let title = protocol.info().title.say(language).to_owned();
    Some(SideBySideRun { title, scenes: scenes.iter().filter_map(scene).collect() })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn figure_8_entry_is_committed_by_paxos_but_not_by_raft() {
        let run = crate::open_url("#v1/raft?name=figure-8").expect("it opens");
        // The second log entry of each server, and whether any server considers it committed.
        let second = |SceneView { log, .. }: &SceneView| {
            let cells = &log.rows[1].cells;
            let commands = cells.iter().map(|it| it.mark.unwrap_or_default().to_string());
            let is_committed = cells.iter().any(|it| it.stage as usize == log.stages.len());
            commands.collect::<String>() + if is_committed { "!" } else { "" }
        };
        let summarize =
            |telling: &SideBySideRun| telling.scenes.iter().map(second).collect::<Vec<_>>();
        let both: Vec<_> = run.run_side_by_side(Language::English).iter().map(summarize).collect();
        assert_eq!(
            both,
            [["22000", "22003", "22203", "23333"], ["22000", "22003", "22203!", "22222!"]]
        );
    }
}
