//! The sentence about a Byzantine process that has sent conflicting values.

use super::Wording;
use bivalent_engine::check::Value;
use bivalent_engine::run::ProtocolText;
use bivalent_engine::sim::{ProcessId, ProcessSet};
use bivalent_wire::say;
use bivalent_wire::words::verbatim;
use std::collections::BTreeMap;

impl Wording<'_> {
    /// Describes the first step since the action in which a Byzantine process sent conflicting values.
    pub(super) fn equivocation(&self) -> Option<String> {
        let byzantine = self.now.processes(|state| state.behaviour().is_some());
        let replay = (!byzantine.is_empty()).then(|| self.replay())??;
        let (protocol, log) = (self.now.protocol(), replay.tree.current_run().log());
        let is_server =
            |p: ProcessId| self.now.goal.quorum.is_none_or(|quorum| quorum.servers.contains(p));
        let names = replay.drawn_value_names(self.language);
        let steps =
            (self.analysis.start.step()..=self.now.step()).flat_map(|step| log.reactions(step));
        steps.filter(|step| byzantine.contains(step.process)).find_map(|step| {
            let (_, first) = step.sent.first()?;
            let (kind, value) = (protocol.kind(first).0, protocol.proposed_value(first)?);
            let mut told = BTreeMap::new();
            for (to, message) in &step.sent {
                if protocol.kind(message).0 == kind && is_server(*to) {
                    told.entry(*to).or_insert(protocol.proposed_value(message));
                }
            }
            let receivers = |of: Option<Value>| -> ProcessSet {
                told.iter().filter(|(_, sent)| **sent == of).map(|(to, _)| *to).collect()
            };
            let other = told.values().copied().find(|sent| *sent != Some(value))?;
            let same = Some(receivers(Some(value))).filter(|group| !group.is_empty())?;
            let (p, some, others) = (step.process, self.names(same), self.names(receivers(other)));
            let name = |Value(number)| {
                names.get(number as usize).filter(|name| **name != number.to_string()).map(verbatim)
            };
            Some(match name(value).zip(other.and_then(name)) {
                Some((one, another)) => say!(
                    self.language,
                    "{p} sent {one} to {some}, but {another} to {others}.",
                    "{p} 发给 {some} 的是 {one}，发给 {others} 的却是 {another}。"
                ),
                None => say!(
                    self.language,
                    "{p} told {some} one thing, and {others} another.",
                    "{p} 对 {some} 说一套，对 {others} 说另一套。"
                ),
            })
        })
    }
}
