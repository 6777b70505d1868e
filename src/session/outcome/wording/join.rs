//! The sentences about the joins of an overlay that fail, or that a healing repeats.

use super::{Sentence, Wording};
use crate::overlay::{asked_to_join, joining_node, some_nodes};
use bivalent_engine::sim::ProcessSet;
use bivalent_wire::words::{Clause, agreeing};
use bivalent_wire::{OutcomeKind, say};

impl Wording<'_> {
    /// Returns the nodes whose joins have failed by the step that is described.
    pub(super) fn outsiders(&self) -> ProcessSet {
        self.analysis.failed_joins.by(self.now.step())
    }

    /// Returns the headline of a run in which all is well, except for the join that it is about.
    pub(super) fn failed_join(&self) -> Option<Clause> {
        let (language, analysis, outsiders) = (self.language, self.analysis, self.outsiders());
        let is_subject = match analysis.action() {
            Some(action) if let Some(p) = joining_node(action) => outsiders.contains(p),
            Some(_) => analysis.is_healing(),
            None => outsiders != analysis.failed_joins.by(analysis.start.step().saturating_sub(1)),
        };
        let is_well = analysis.kind == OutcomeKind::Survived && !analysis.has_failed_to_heal();
        if outsiders.is_empty() || !is_subject || !is_well {
            return None;
        }

        let fails = agreeing(outsiders.len(), "fails", "fail");
        Some(self.about_group(outsiders, say!(language, "{fails} to join", "未能加入")))
    }

    /// Adds the joins that have failed, and those that the healing has repeated with success.
    pub(super) fn with_joins(&self, Sentence { headline, reason }: Sentence) -> Sentence {
        let (language, outsiders) = (self.language, self.outsiders());
        if let Some(headline) = self.failed_join() {
            let cause = say!(
                language,
                "Every other node was tried as the contact.",
                "其他节点都已试过，没有一个能引导加入。"
            );
            return self.explained(headline, &[Some(cause), self.unfinished_repair()]);
        }

        let (who, is) = (some_nodes(outsiders, language), agreeing(outsiders.len(), "is", "are"));
        let failure = (!outsiders.is_empty()).then(|| {
            let text = say!(
                language,
                "{who} failed to join, and {is} outside the overlay",
                "{who} 未能加入，仍在覆盖网络之外"
            );
            Clause::new(text).sentence(language)
        });
        self.explained(headline, &[Some(reason), self.repeated_joins(), failure])
    }

    fn repeated_joins(&self) -> Option<String> {
        let (language, start) = (self.language, self.analysis.start.step());
        let later = self.now.scenario.interventions.iter().filter(|done| done.step > start);
        let asked: ProcessSet = later.filter_map(|done| asked_to_join(&done.action)).collect();
        if asked.is_empty() || !self.analysis.is_healing() {
            return None;
        }

        // The sentence about a successful lookup already tells of the node that it has tested.
        let has_survived = self.analysis.kind == OutcomeKind::Survived;
        let told = self.newcomer().filter(|_| has_survived).map(|(p, _)| p);
        let joined =
            asked.without(self.analysis.failed_joins.all()).without(told.into_iter().collect());

        // A violation may be shown before the join has ended.
        let is_over = has_survived || self.analysis.ends_with_repair();
        if joined.is_empty() || !is_over {
            return None;
        }

        let (who, has) = (some_nodes(joined, language), agreeing(joined.len(), "has", "have"));
        let text =
            say!(language, "{who} {has} tried again, and {has} joined", "{who} 重试后已加入");
        Some(Clause::new(text).sentence(language))
    }
}
