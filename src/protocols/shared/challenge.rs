//! The challenges of the first screens, and their ladders. `docs/content.md` has the format.

use crate::AnyProtocol;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{Ladder, LadderStep, Move, TaskRestrictions};

/// The ladders, in the order in which the page offers them.
pub const LADDERS: &[LadderSpec] = include!(concat!(env!("OUT_DIR"), "/ladders.rs"));

/// The challenges of one first screen, in order.
pub struct LadderSpec {
    /// The algorithm's name in the catalog, or [`bivalent_wire::HOME_LADDER`].
    pub name: &'static str,
    pub challenges: &'static [&'static str],
}

/// A task that the simple screen sets and judges.
pub struct ChallengeSpec {
    pub name: &'static str,
    /// The first half of the title, in place of the algorithm's promise.
    pub premise: Option<Phrase>,
    pub title: Phrase,
    /// An explanation for beginners, of the algorithm or of a gesture.
    pub lead: Option<Phrase>,
    pub start: &'static str,
    /// True if the run stands still until the visitor acts, and is never rewound.
    pub waits: bool,
    /// The goal. Its first clause is the main one.
    pub condition: &'static str,
    pub allowed: TaskRestrictions,
    pub hint: Phrase,
    /// One solution.
    pub moves: &'static [MoveSpec],
    /// The headline and the text of a win.
    pub solved: (Phrase, Phrase),
    /// The reasons for a miss, each with the condition under which it is true.
    pub unmet: &'static [(&'static str, Phrase)],
}

/// A move of a solution.
#[derive(Clone, Copy)]
pub enum MoveSpec {
    Gesture(&'static str),
    Button(&'static str),
}

impl From<MoveSpec> for Move {
    fn from(spec: MoveSpec) -> Self {
        match spec {
            MoveSpec::Gesture(actions) => Self::Gesture(actions.to_owned()),
            MoveSpec::Button(name) => Self::Button(name.to_owned()),
        }
    }
}

impl LadderSpec {
    pub fn named(name: &str) -> Option<&'static Self> {
        LADDERS.iter().find(|ladder| ladder.name == name)
    }

    /// Returns the challenges, or `None` if this engine lacks the protocol of one.
    pub fn resolve(&self) -> Option<Vec<&'static ChallengeSpec>> {
        let find = |name: &&str| {
            let screens = AnyProtocol::linked().filter_map(AnyProtocol::screen);
            screens.flat_map(|screen| screen.challenges).find(|spec| spec.name == *name)
        };
        self.challenges.iter().map(find).collect()
    }

    /// Returns the names and titles of the challenges.
    pub fn view(&self, language: Language) -> Option<Ladder> {
        let step = |spec: &ChallengeSpec| LadderStep {
            name: spec.name.to_owned(),
            title: spec.title.say(language).to_owned(),
        };
        let steps = self.resolve()?.into_iter().map(step).collect();
        Some(Ladder { name: self.name.to_owned(), steps })
    }
}
