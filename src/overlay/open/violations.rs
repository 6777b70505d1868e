//! Checks the tables after each change, and keeps violations on record.
//!
//! Random lookups can miss a broken part of the ring, and their counts are reset by the next change.
//! So each change is followed by probes: lookups without side effects, aimed at the places where
//! nodes have failed. A probe that goes wrong is a counterexample. Probes that succeed prove nothing
//! about other keys, so only real lookups make the property hold.

use crate::open::action::OverlayAction;
use crate::open::overlay::Overlay;
use crate::open::properties::{FIRST_TRY, Misroute};
use bivalent_wire::VerdictStatus;
use bivalent_wire::overlays::overlay::OverlayPropertyStatus;
use bivalent_wire::say;
use bivalent_wire::words::Language;

/// The maximum number of probes after one change.
const MAX_PROBES: usize = 4096;

#[derive(Clone, Default)]
pub struct Violations {
    /// A probe that goes wrong in the current state.
    misroute: Option<Misroute>,
    /// The first violation of each property.
    records: Vec<Record>,
}

#[derive(Clone)]
struct Record {
    property: String,
    /// The index in the link of the action after which the property was violated.
    index: u32,
    english: String,
    chinese: String,
}

impl Violations {
    /// Checks the overlay after the action at `index` is complete. Returns the number of probes.
    pub fn check(&mut self, overlay: &mut dyn Overlay, action: &OverlayAction, index: u32) -> u64 {
        use OverlayAction::{Fail, Kill, Live, Revive};
        let mut probes = Vec::from_iter(self.misroute.map(|known| (known.from, known.key)));
        if matches!(action, Kill(..) | Fail(_) | Revive(..) | Live(_)) {
            probes.extend(overlay.probes().take(MAX_PROBES));
        }
        self.misroute = probes.iter().find_map(|&(from, key)| overlay.probe(from, key));
        for (nth, status) in self.current(overlay, Language::English).into_iter().enumerate() {
            // The share of first attempts is a statistic, which can recover.
            let is_violated = status.status == VerdictStatus::Violated && status.name != FIRST_TRY;
            if is_violated && self.record(&status.name).is_none() {
                self.records.push(Record {
                    property: status.name,
                    index,
                    english: status.why,
                    chinese: self.current(overlay, Language::Chinese).swap_remove(nth).why,
                });
            }
        }
        probes.len() as u64
    }

    /// Returns the verdicts. A property that was violated earlier stays violated.
    pub fn verdicts(
        &self,
        overlay: &dyn Overlay,
        language: Language,
    ) -> Vec<OverlayPropertyStatus> {
        let mut all = self.current(overlay, language);
        for status in all.iter_mut().filter(|status| status.status != VerdictStatus::Violated) {
            if let Some(Record { index, english, chinese, .. }) = self.record(&status.name) {
                let number = index + 1;
                let why = if language == Language::Chinese { chinese } else { english };
                status.status = VerdictStatus::Violated;
                status.why = say!(
                    language,
                    "earlier, after action {number}: {why}",
                    "此前，在第 {number} 项操作之后：{why}"
                );
            }
        }
        all
    }

    /// Returns the verdicts on the current tables and on the lookups since the last change.
    fn current(&self, overlay: &dyn Overlay, language: Language) -> Vec<OverlayPropertyStatus> {
        let mut all = overlay.properties(language);
        if let (Some(owner), Some(misroute)) = (all.first_mut(), &self.misroute) {
            if owner.status != VerdictStatus::Violated {
                (owner.status, owner.witness) = (VerdictStatus::Violated, None);
                owner.why = misroute.describe(language);
            }
            owner.witness.get_or_insert_with(|| misroute.witness());
        }
        all
    }

    fn record(&self, property: &str) -> Option<&Record> {
        self.records.iter().find(|record| record.property == property)
    }
}
