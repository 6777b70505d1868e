//! The challenges of the first screens, and their ladders. `docs/content.md` has the format.

use crate::AnyProtocol;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{ChallengeView, Gesture, Ladder, LadderStep, Move};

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
    /// The names of deleted challenges, whose addresses and stars lead to this one.
    pub replaces: &'static [&'static str],
    /// The first half of the title, in place of the algorithm's promise.
    pub premise: Option<Phrase>,
    pub title: Phrase,
    /// What the picture cannot show, such as the winner of a race.
    pub lead: Option<Phrase>,

    pub start: &'static str,
    /// True if the run plays until the visitor acts, and is rewound for an action that comes late.
    pub plays: bool,
    /// The pictures, if they are not the algorithm's usual ones.
    pub pictures: &'static [ViewKind],
    pub gestures: &'static [Gesture],
    /// The named actions that are shown, because no gesture does what they do.
    pub buttons: &'static [&'static str],
    /// The number of moves, between which no time passes. Without it, each move plays on.
    pub budget: Option<u32>,
    /// The requests that follow the moves.
    pub then: &'static [&'static str],

    /// The goal. Its first clause is the main one.
    pub condition: &'static str,
    /// The condition at whose first step a win stops, if that is not the goal.
    pub stop: Option<&'static str>,
    /// One solution.
    pub moves: &'static [MoveSpec],
    pub hint: Phrase,

    /// The processes that the picture of a win marks.
    pub ring: &'static [Ring],
    /// A few words beside the first of those processes.
    pub callout: Option<Phrase>,
    /// The sentences of a win: what has happened, and what that teaches.
    pub solved: (Phrase, Phrase),
    /// The reasons for a miss, each with the condition under which it is true.
    pub unmet: &'static [(&'static str, Phrase)],
}

/// A rule that selects processes at the step of a win.
#[derive(Clone, Copy)]
pub enum Ring {
    /// The process of the event that wins.
    Event,
    /// The processes that the visitor has crashed or dragged.
    Moved,
    Leaders,
    Decided,
    /// The running processes that have not decided.
    Undecided,
    /// The processes of the events that prove the violation which the goal asks for.
    Witnesses,
    Process(u32),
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

impl ChallengeSpec {
    /// Returns the challenge as its ladder lists it.
    pub fn step(&self, language: Language) -> LadderStep {
        LadderStep {
            name: self.name.to_owned(),
            title: self.title.say(language).to_owned(),
            former_names: self.replaces.iter().map(ToString::to_string).collect(),
        }
    }

    /// Returns the parts of a view that do not depend on the attempt.
    pub fn view(&self, index: u32, language: Language) -> ChallengeView {
        let say = |text: Option<Phrase>| text.map_or("", |it| it.say(language)).to_owned();
        ChallengeView {
            index,
            name: self.name.to_owned(),
            premise: say(self.premise),
            title: self.title.say(language).to_owned(),
            lead: say(self.lead),
            hint: self.hint.say(language).to_owned(),
            waits: !self.plays,
            gestures: self.gestures.to_vec(),
            budget: self.budget,
            ..ChallengeView::default()
        }
    }
}

impl LadderSpec {
    pub fn named(name: &str) -> Option<&'static Self> {
        LADDERS.iter().find(|ladder| ladder.name == name)
    }

    /// Returns the challenges, or `None` if this engine lacks the protocol of one. Those about
    /// histories belong to no protocol.
    pub fn resolve(&self) -> Option<Vec<&'static ChallengeSpec>> {
        let find = |name: &&str| {
            let screens = AnyProtocol::linked().filter_map(AnyProtocol::screen);
            screens.flat_map(|screen| screen.challenges).find(|spec| spec.name == *name)
        };
        self.challenges.iter().map(find).collect()
    }

    /// Returns the names and titles of the challenges.
    pub fn view(&self, language: Language) -> Option<Ladder> {
        let all = self.resolve()?;

        // FLP and the home page have no opening run of their own.
        let has_opening = AnyProtocol::from_name(self.name).is_some();
        Some(Ladder {
            name: self.name.to_owned(),
            steps: all.iter().map(|spec| spec.step(language)).collect(),
            follows_opening: has_opening && !all.first()?.plays,
        })
    }
}
