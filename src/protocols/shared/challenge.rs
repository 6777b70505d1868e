//! The challenges of the first screens, and their ladders. `docs/content.md` has the format.

use crate::{AnyProtocol, parts, python};
use bivalent_wire::link::fragment::pack;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{ChallengeView, Gesture, Ladder, LadderStep, ProcessClick};

/// The ladders, in the order in which the page offers them.
pub const LADDERS: &[LadderSpec] = include!(concat!(env!("OUT_DIR"), "/ladders.rs"));

/// The challenges of the ladders that have a page of their own. Only the full engine has them.
pub const PAGE_CHALLENGES: &[ChallengeSpec] = include!(concat!(env!("OUT_DIR"), "/challenges.rs"));

/// The challenges of one first screen, in order.
pub struct LadderSpec {
    /// The algorithm's name in the catalog, or [`bivalent_wire::HOME_LADDER`].
    pub name: &'static str,
    pub challenges: &'static [&'static str],
    /// The challenges that only lessons show. Their positions follow those of `challenges`.
    pub unlisted: &'static [&'static str],
    /// The ladder to which the last win leads, if that continues this one's subject.
    pub next: Option<&'static str>,
    pub page: Option<LadderPage>,
}

/// The entry in the catalog of a ladder that belongs to no built-in algorithm.
pub struct LadderPage {
    pub title: Phrase,
    pub group: &'static str,
    /// Other names that an address may use.
    pub aliases: &'static [&'static str],
    /// Lessons, most relevant first.
    pub lessons: &'static [&'static str],
}

/// A task that the simple screen sets and judges.
pub struct ChallengeSpec {
    pub name: &'static str,
    /// The names of deleted challenges, whose addresses and stars lead to this one.
    pub replaces: &'static [&'static str],
    /// The name of the failure model that the challenge introduces.
    pub failure_model: Option<Phrase>,
    /// The first half of the title, in place of the algorithm's promise.
    pub premise: Option<Phrase>,
    pub title: Phrase,
    /// The fact that the challenge rests on. Only a guided challenge has none.
    pub lead: Option<Phrase>,

    /// The source of the program that `start` runs.
    pub program: Option<&'static str>,
    /// The link of the start, without the program. See [`Self::start_link`].
    pub start: &'static str,
    /// True if the visitor runs the algorithm by hand, and every click gets its reason.
    pub guided: bool,
    /// The pictures, if they are not the algorithm's usual ones.
    pub pictures: &'static [ViewKind],
    /// The pictures that replace those after the moves, if any do. The last explains a win.
    pub result_pictures: &'static [ViewKind],
    /// True if the network shows who says what, and what each process has done.
    pub sketch: bool,
    pub gestures: &'static [Gesture],
    pub click: Option<ClickSpec>,
    /// The number of moves, between which no time passes. Without it, each move plays on.
    pub budget: Option<u32>,
    /// The requests that follow the moves.
    pub then: &'static [&'static str],

    /// The goal. Its first clause is the main one.
    pub condition: &'static str,
    /// The condition at whose first step a win stops, if that is not the goal.
    pub stop: Option<&'static str>,
    /// One solution, with the actions of each move in the syntax of links.
    pub moves: &'static [&'static str],
    /// The hint. That of a guided challenge is its next move instead.
    pub hint: Option<Phrase>,

    /// The processes that the picture of a win marks.
    pub ring: &'static [Ring],
    /// A few words beside the first of those processes.
    pub callout: Option<Phrase>,
    /// The sentences of a win: what has happened, and what that teaches.
    pub solved: (Phrase, Phrase),
    /// The reasons for a miss, each with the condition under which it is true.
    pub unmet: &'static [(&'static str, Phrase)],
    pub repair: Option<RepairSpec>,
}

/// A rule that selects processes at the step of a win.
#[derive(Clone, Copy)]
pub enum Ring {
    /// The process of the event that wins.
    Event,
    /// The processes that the visitor has crashed, dragged or clicked.
    Moved,
    Leaders,
    Decided,
    /// The running processes that have not decided.
    Undecided,
    /// The processes of the events that prove the violation which the goal asks for.
    Witnesses,
    Process(u32),
}

/// The effect of a click on a process, in place of a crash.
pub struct ClickSpec {
    /// A verb whose object is the process: `restart`.
    pub verb: Phrase,
    /// The actions for each process, in the syntax of links. Empty if a click on it does nothing.
    pub actions: &'static [&'static str],
}

/// The script of the replay with which the solution no longer wins.
pub struct RepairSpec {
    /// The parameters to change: (name, value). Without any, the replay removes the injected bug.
    pub settings: &'static [(&'static str, &'static str)],
    /// The label of the button, if that is not *Replay with the rule*.
    pub label: Option<Phrase>,
    /// The condition at whose first step the replay pauses, if that is before its end.
    pub stop: Option<&'static str>,
    /// The sentences of that run: what has happened, and what that teaches.
    pub result: (Phrase, Phrase),
}

impl ChallengeSpec {
    fn named(name: &str) -> Option<&'static Self> {
        let of_pages = if parts::python::PART.is_linked() { PAGE_CHALLENGES } else { &[] };
        let screens = AnyProtocol::linked().filter_map(AnyProtocol::screen);
        let of_screens = screens.flat_map(|screen| screen.challenges);
        of_screens.chain(of_pages).find(|spec| spec.name == name || spec.replaces.contains(&name))
    }

    /// Returns the link of the start, with its program.
    pub fn start_link(&self) -> String {
        match self.program {
            // The program keeps both languages, so that one link serves every reader.
            Some(source) if parts::python::PART.is_linked() => {
                self.start.replacen('?', &format!("?{}={}&", python::CODE.name, pack(source)), 1)
            }
            _ => self.start.to_owned(),
        }
    }

    /// Returns the challenge as its ladder lists it.
    pub fn step(&self, language: Language) -> LadderStep {
        LadderStep {
            name: self.name.to_owned(),
            title: self.title.say(language).to_owned(),
            failure_model: self.failure_model.map_or("", |model| model.say(language)).to_owned(),
            former_names: self.replaces.iter().map(ToString::to_string).collect(),
        }
    }

    /// Returns the parts of a view that do not depend on the attempt.
    pub fn view(&self, index: u32, language: Language) -> ChallengeView {
        let say = |text: Option<Phrase>| text.map_or("", |it| it.say(language)).to_owned();
        let click = self.click.as_ref().map(|click| ProcessClick {
            verb: click.verb.say(language).to_owned(),
            acts: click.actions.iter().map(ToString::to_string).collect(),
        });

        ChallengeView {
            index,
            name: self.name.to_owned(),
            premise: say(self.premise),
            title: self.title.say(language).to_owned(),
            lead: say(self.lead),
            hint: say(self.hint),
            is_guided: self.guided,
            gestures: self.gestures.to_vec(),
            click,
            budget: self.budget,
            ..ChallengeView::default()
        }
    }
}

impl LadderSpec {
    pub fn named(name: &str) -> Option<&'static Self> {
        LADDERS.iter().find(|ladder| ladder.name == name)
    }

    /// Returns the ladder of a challenge, listed or not, and its position there. The home page's
    /// ladder, which comes first and repeats some challenges, is the last resort.
    ///
    /// The name of a deleted challenge leads to its replacement.
    pub fn locate(name: &str) -> Option<(&'static Self, u32)> {
        let name = ChallengeSpec::named(name).map_or(name, |spec| spec.name);
        LADDERS.iter().rev().find_map(|ladder| {
            let index = ladder.names().position(|known| known == name)?;
            Some((ladder, index as u32))
        })
    }

    /// Returns the names of the listed challenges, and then those of the unlisted ones.
    pub fn names(&self) -> impl Iterator<Item = &'static str> {
        self.challenges.iter().chain(self.unlisted).copied()
    }

    /// Returns the challenge at a position, if this engine has its protocol.
    pub fn challenge(&self, index: u32) -> Option<&'static ChallengeSpec> {
        ChallengeSpec::named(self.names().nth(index as usize)?)
    }

    /// Returns the listed challenges, or `None` if this engine lacks the protocol of one. Those about
    /// histories belong to no protocol.
    pub fn resolve(&self) -> Option<Vec<&'static ChallengeSpec>> {
        self.challenges.iter().copied().map(ChallengeSpec::named).collect()
    }

    /// Returns the names and titles of the challenges.
    pub fn view(&self, language: Language) -> Option<Ladder> {
        let all = self.resolve()?;

        // Only a protocol has an opening run of its own.
        let has_opening = AnyProtocol::from_name(self.name).is_some();
        Some(Ladder {
            name: self.name.to_owned(),
            steps: all.iter().map(|spec| spec.step(language)).collect(),
            follows_opening: has_opening,
            title: self.page.as_ref().map(|page| page.title.say(language).to_owned()),
            next: self.next.map(str::to_owned),
        })
    }
}
