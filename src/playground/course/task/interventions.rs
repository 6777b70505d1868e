//! Extracts the user actions (interventions), such as injected faults, from a scenario link as
//! text.

use crate::what_if::at_start;
use crate::{Link, LinkError, OpenError};
use bivalent_engine::run::Scenario;
use bivalent_history::lab;
use bivalent_overlay::open::OverlayLink;
use bivalent_wire::link::fragment::LinkFragment;
use bivalent_wire::words::{Language, LocalizedError, Phrase};
use bivalent_wire::{TaskRestrictions, phrase, say};

/// A scenario link's settings, and its user actions (such as injected faults) up to the step at
/// which it opens.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LinkInterventions {
    /// The name and the parameters of the document, in a canonical form.
    pub settings: String,
    /// Each user action with its step, or with its 1-based position for overlay networks and
    /// histories, which have no steps.
    pub acts: Vec<(u32, String)>,
    /// The number of actions at the start of `acts` that a student's solution must not remove.
    fixed: usize,
}

/// The categories of user actions: the command words in each category, and its label.
const KINDS: [(&[&str], Phrase); 11] = [
    (&TaskRestrictions::TIMING_VERBS, phrase!("timing", "时间")),
    (&["crash", "crashduring", "kill", "fail"], phrase!("crashes", "崩溃")),
    (&["recover", "revive", "repair"], phrase!("recoveries", "恢复")),
    (&["drop", "mute", "deafen", "link"], phrase!("losses", "丢失")),
    (&["cut", "split", "heal", "join"], phrase!("partitions", "分区")),
    (&["dup", "replay"], phrase!("duplicates", "重复")),
    (&["turn", "forge", "traitors"], phrase!("lies", "拜占庭行为")),
    (&["ask"], phrase!("requests", "请求")),
    (&["route", "hand", "pass", "lookups", "live"], phrase!("lookups", "查找")),
    (&["choose"], phrase!("coins", "硬币")),
    (&["crashes", "fails"], phrase!("failure models", "故障模型")),
];

fn verb(act: &str) -> &str {
    act.split('.').next().unwrap_or_default()
}

/// Returns the first user action that changes more than the timing of events, which is all that a
/// delay or a pause changes.
pub fn first_beyond_timing(acts: &[(u32, String)]) -> Option<&(u32, String)> {
    acts.iter().find(|(_, act)| !TaskRestrictions::TIMING_VERBS.contains(&verb(act)))
}

pub fn count_crashes(acts: &[(u32, String)]) -> u32 {
    count_with_verbs(acts, &TaskRestrictions::CRASH_VERBS)
}

fn count_with_verbs(acts: &[(u32, String)], verbs: &[&str]) -> u32 {
    acts.iter().filter(|(_, act)| verbs.contains(&verb(act))).count() as u32
}

/// Counts the user actions in each category, such as crashes or partitions.
pub fn count_by_category(acts: &[(u32, String)], language: Language) -> Vec<(String, u32)> {
    let mut counts = Vec::new();
    for (verbs, title) in KINDS {
        counts.push((title.say(language).to_owned(), count_with_verbs(acts, verbs)));
    }

    let has_category = |act: &str| KINDS.iter().any(|(verbs, _)| verbs.contains(&verb(act)));
    let drawn = acts.iter().filter(|(_, act)| !has_category(act)).count() as u32;
    counts.push((say!(language, "operations", "操作"), drawn));

    counts.retain(|(_, count)| *count > 0);
    counts
}

impl LinkInterventions {
    /// Extracts the settings and user actions from a scenario link.
    ///
    /// # Errors
    /// Returns an error if the link cannot be parsed.
    pub fn from_link(link: &str) -> Result<Self, OpenError> {
        let fragment = LinkFragment::read(link).map_err(LinkError::from)?;
        if fragment.is_large_overlay() {
            let link = OverlayLink::of_fragment(&fragment)?;
            let acts = numbered(&link.write(), "do")?;
            let plain = OverlayLink { name: None, actions: Vec::new(), ..link };
            return Ok(Self { settings: plain.write(), fixed: acts.len(), acts });
        }
        if fragment.name() == lab::NAME {
            let acts = numbered(link, "ops")?;
            return Ok(Self { settings: lab::NAME.to_owned(), acts, fixed: 0 });
        }
        Ok(Self::of_scenario(&Link::of_fragment(&fragment)?.scenario))
    }

    /// Works like [`Self::from_link`], with its error in `language`.
    pub(super) fn read(link: &str, language: Language) -> Result<Self, String> {
        Self::from_link(link).map_err(|error| error.explain(language))
    }

    pub(crate) fn of_scenario(scenario: &Scenario) -> Self {
        let done = scenario.interventions.iter().filter(|act| act.step <= scenario.at);
        let acts: Vec<(u32, String)> = done.map(|act| (act.step, act.action.to_string())).collect();
        let settings = Link { scenario: at_start(scenario), checks: Vec::new() }.write();
        Self { settings, fixed: acts.len(), acts }
    }

    /// Returns the user actions that are in `self` but not in `start`, or `None` if a mandatory
    /// action of `start` is missing.
    pub fn added_since(&self, start: &Self) -> Option<Vec<(u32, String)>> {
        let mut own = self.acts.clone();
        for (index, act) in start.acts.iter().enumerate() {
            match own.iter().position(|other| other == act) {
                Some(there) => drop(own.remove(there)),
                None if index < start.fixed => return None,
                None => {}
            }
        }
        Some(own)
    }
}

/// Returns the `;`-separated entries of one field of a scenario link, numbered from 1.
fn numbered(link: &str, field: &str) -> Result<Vec<(u32, String)>, OpenError> {
    let fragment = LinkFragment::read(link).map_err(LinkError::from)?;
    let texts =
        fragment.fields().filter(|(key, _)| *key == field).flat_map(|(_, it)| it.split(';'));
    let texts = texts.filter(|text| !text.is_empty()).map(str::to_owned);
    Ok((1..).zip(texts).collect())
}
