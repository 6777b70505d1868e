//! Explains a replica's steps in a view change.

use super::ReplicaTransition;
use crate::pbft::claims::claims_at;
use crate::pbft::digest::Digest;
use crate::pbft::messages::{NewView, Output, View, Vote};
use crate::pbft::text::request_name;
use crate::shared::tally::tally;
use bivalent_engine::sim::{ProcessId, ProcessSet};
use bivalent_wire::words::list;
use bivalent_wire::{phrase, say};

/// The number of a new view's sequence numbers that are explained.
const EXPLAINED_NUMBERS: usize = 2;

impl ReplicaTransition<'_> {
    pub(super) fn view_timeout(&self) -> Option<String> {
        let (state, language) = (self.before, self.language);
        if !state.active {
            let view = state.view;
            return Some(say!(
                language,
                "View {view} did not begin in time.",
                "视图 {view} 没能按时开始。"
            ));
        }

        let (_, digest) = state.waiting.iter().find(|(id, _)| Some(*id) == state.timed_request)?;
        let name = request_name(*digest);
        Some(say!(
            language,
            "It has waited too long for {name} to be executed.",
            "它等了太久，{name} 仍未执行。"
        ))
    }

    /// Explains a view-change for `view` that does not begin a view.
    pub(super) fn view_change(&self, sender: ProcessId, view: View) -> String {
        let (config, language) = (self.config, self.language);
        let primary = config.primary(view);
        if view > self.before.view {
            return self.join_or_stay(sender);
        }

        let senders = self.after.view_change_senders(view);
        if primary == self.step.process && senders.len() < config.quorum {
            let what = phrase!("view-changes", "条视图切换消息");
            return tally((senders.len(), config.quorum), what, senders, language);
        }
        say!(
            language,
            "It waits for the new-view of the next primary, {primary}.",
            "它在等下一任主节点 {primary} 的新视图消息。"
        )
    }

    /// Says whether enough others ask for a later view than the replica's own.
    fn join_or_stay(&self, sender: ProcessId) -> String {
        let (config, language) = (self.config, self.language);
        let known = self.before.view_changes.iter();
        let later = known.filter(|(_, change)| change.view > self.before.view);
        let askers: ProcessSet = later.map(|(p, _)| *p).chain([sender]).collect();
        let (count, who) = (askers.len(), list(language, askers.iter()));
        let need = config.weak_quorum().min(config.replicas - 1);

        if self.step.outputs.iter().any(|output| matches!(output, Output::StartedViewChange(_))) {
            say!(
                language,
                "It joins without a timeout of its own, because enough others ask: {who}.",
                "它自己虽未超时，但要求换视图的副本已经够多（{who}），于是跟着切换。"
            )
        } else if count < need {
            say!(
                language,
                "It joins only when {need} others ask for a later view, and has heard only from {who}.",
                "要有 {need} 个其他副本要求换视图，它才跟随；现在只有 {who}。"
            )
        } else {
            say!(
                language,
                "It does not join, although enough others ask: {who}.",
                "要求换视图的副本已经够多（{who}），它却不跟随。"
            )
        }
    }

    pub(super) fn entered_view(&self) -> Vec<String> {
        let language = self.language;
        let Some(new_view) = &self.after.new_view else { return Vec::new() };
        if new_view.signer() != self.step.process {
            return vec![match self.config.bug.recomputes_new_view() {
                true => say!(
                    language,
                    "It has checked that the new view follows from the view-changes.",
                    "它已核对过：新视图确实由那些视图切换消息得出。"
                ),
                false => say!(
                    language,
                    "It does not check that the new view follows from the view-changes.",
                    "它没有核对新视图是否由那些视图切换消息得出。"
                ),
            }];
        }

        let who = list(language, new_view.view_changes.iter().map(|change| change.signer()));
        let mut reasons = vec![say!(
            language,
            "It has view-changes from a quorum: {who}.",
            "它的视图切换消息已达法定人数，来自 {who}。"
        )];
        let numbers = new_view.pre_prepares.iter().filter_map(|it| self.choice(new_view, it));
        reasons.extend(numbers.take(EXPLAINED_NUMBERS));
        reasons
    }

    /// Says why the new primary proposes what it does for one sequence number.
    fn choice(&self, new_view: &NewView, &Vote { sequence, digest, .. }: &Vote) -> Option<String> {
        let mut is_reported = false;
        let mut witnesses = ProcessSet::default();
        for change in &new_view.view_changes {
            for claim in claims_at(&change.prepared, sequence) {
                is_reported = true;
                if claim.digest == digest {
                    witnesses.insert(change.signer());
                }
            }
        }

        if !is_reported && digest == Digest::NULL {
            return Some(say!(
                self.language,
                "None reports a request for number {sequence}, so it proposes null.",
                "没有副本报告序号 {sequence} 的请求，所以它提议空请求。"
            ));
        }

        let (name, who) = (request_name(digest), list(self.language, witnesses.iter()));
        (!witnesses.is_empty()).then(|| {
            say!(
                self.language,
                "It keeps {name} as number {sequence}, which was reported as prepared by {who}.",
                "它把 {name} 保留在序号 {sequence}，因为报告它已准备的副本有 {who}。"
            )
        })
    }
}
