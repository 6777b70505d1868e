//! Shows the same scenario under two protocols, side by side.

use crate::Session;
use crate::{built_in_link, built_in_link_at};
use bivalent_engine::run::{BuiltIn, Machine, Protocol, Words};
use bivalent_protocols::AnyProtocol;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{Beside, SceneView, Telling};

impl Session {
    /// Returns the built-in scenario that this run started from and its counterpart under another
    /// protocol, if it has one.
    fn twins(&self) -> Option<[(AnyProtocol, BuiltIn); 2]> {
        let find = |protocol: AnyProtocol, name: &str| {
            Some((protocol, protocol.scenarios().into_iter().find(|one| one.name == name)?))
        };
        let own = find(*self.protocol(), self.scenario().name.as_deref()?)?;
        let (protocol, name) = own.1.beside?;
        Some([own, find(AnyProtocol::named(protocol)?, name)?])
    }

    /// Returns the link to the same scenario under another protocol.
    pub(super) fn beside(&self, language: Language) -> Option<Beside> {
        let [_, (protocol, other)] = self.twins()?;
        let (of, title) = (protocol.about().title.say(language), other.title.say(language));
        Some(Beside {
            title: say!(language, "{of}: {title}", "{of}：{title}"),
            protocol: of.to_owned(),
            link: built_in_link(&other, language),
        })
    }

    /// Runs the scenario under both protocols, this one first. Empty if it has no counterpart.
    pub fn side_by_side(&self, language: Language) -> Vec<Telling> {
        let both = self.twins().into_iter().flatten();
        both.filter_map(|(protocol, run)| telling(protocol, &run, language)).collect()
    }
}

fn telling(protocol: AnyProtocol, run: &BuiltIn, language: Language) -> Option<Telling> {
    let mut machine = Machine::new(protocol, &run.scenario).ok()?;
    let scene = |(step, about): &(u32, Phrase)| {
        machine.seek(*step);
        Some(SceneView {
            about: about.say(language).to_owned(),
            link: built_in_link_at(run, *step),
            ledger: protocol.ledger(machine.engine(), language)?,
        })
    };
    let end = [(run.scenario.at, run.about)];
    let scenes = if run.scenes.is_empty() { &end } else { run.scenes };
    let title = protocol.about().title.say(language).to_owned();
    Some(Telling { title, scenes: scenes.iter().filter_map(scene).collect() })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn in_figure_8_paxos_commits_what_raft_may_not() {
        let run = crate::open("#v1/raft?name=figure-8").expect("it opens");
        // The second log entry of each server, and whether any server considers it committed.
        let second = |SceneView { ledger, .. }: &SceneView| {
            let cells = &ledger.rows[1].cells;
            let commands = cells.iter().map(|it| it.mark.unwrap_or_default().to_string());
            let is_committed = cells.iter().any(|it| it.stage as usize == ledger.stages.len());
            commands.collect::<String>() + if is_committed { "!" } else { "" }
        };
        let told = |telling: &Telling| telling.scenes.iter().map(second).collect::<Vec<_>>();
        let both: Vec<_> = run.side_by_side(Language::English).iter().map(told).collect();
        assert_eq!(
            both,
            [["22000", "22003", "22203", "23333"], ["22000", "22003", "22203!", "22222!"]]
        );
    }
}
