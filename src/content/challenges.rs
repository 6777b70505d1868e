//! The format of `challenges.toml`: the challenges about an algorithm.

use crate::file::{Content, Error, LinkText, Text, check_names, read};
use crate::rust::{option, slice};
use crate::scenarios::View;
use serde::Deserialize;
use std::path::Path;

/// A file of challenges. It becomes a `&[ChallengeSpec]`.
#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Challenges {
    #[serde(rename = "challenge")]
    all: Vec<Challenge>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Challenge {
    name: String,
    #[serde(default)]
    replaces: Vec<String>,
    text: Option<Text>,
    title: Text,
    lead: Option<Text>,

    start: LinkText,
    #[serde(default)]
    plays: bool,
    #[serde(default)]
    pictures: Vec<View>,
    #[serde(default)]
    gestures: Vec<Gesture>,
    #[serde(default)]
    buttons: Vec<String>,
    budget: Option<u32>,
    #[serde(default)]
    then: Vec<String>,

    condition: String,
    stop: Option<String>,
    moves: Vec<Move>,
    hint: Text,

    #[serde(default)]
    ring: Vec<Ring>,
    solved: Solved,
    #[serde(default)]
    unmet: Vec<Unmet>,
}

/// The variants of `Gesture`.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Gesture {
    Crash,
    Drop,
    Drag,
    Lie,
    Deliver,
    Timeout,
    Send,
    Slide,
    Flip,
}

/// The variants of `MoveSpec`.
#[derive(Debug, Deserialize)]
#[serde(untagged)]
enum Move {
    Gesture(String),
    Button { button: String },
}

/// The variants of `Ring`. A number is that of a process.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Ring {
    Event,
    Moved,
    Leaders,
    Decided,
    Undecided,
    Witnesses,
    #[serde(untagged)]
    Process(u32),
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Solved {
    headline: Text,
    text: Text,
    callout: Option<Text>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Unmet {
    #[serde(rename = "if")]
    condition: String,
    text: Text,
}

impl Move {
    fn to_rust(&self) -> String {
        match self {
            Self::Gesture(actions) => format!("MoveSpec::Gesture({actions:?})"),
            Self::Button { button } => format!("MoveSpec::Button({button:?})"),
        }
    }
}

impl Ring {
    fn to_rust(&self) -> String {
        match self {
            Self::Process(id) => format!("Ring::Process({id})"),
            rule => format!("Ring::{rule:?}"),
        }
    }
}

impl Challenge {
    fn validate(&self) -> Result<(), &'static str> {
        if self.moves.is_empty() {
            return Err("needs `moves`");
        }
        if self.gestures.is_empty() && self.buttons.is_empty() {
            return Err("needs `gestures`");
        }

        // A button chooses its own moment, and a budget is spent at a single one.
        if !self.plays && !self.buttons.is_empty() {
            return Err("has `buttons`, which need `plays`");
        }
        if self.plays && self.budget.is_some() {
            return Err("has both `plays` and a `budget`");
        }
        if self.budget.is_none() && !self.then.is_empty() {
            return Err("has `then`, which needs a `budget`");
        }
        Ok(())
    }

    fn to_rust(&self) -> String {
        let Self { name, replaces, title, plays, buttons, budget, then, .. } = self;
        let Self { condition, stop, hint, solved: Solved { headline, text, callout }, .. } = self;

        let (premise, lead) = (option(self.text.as_ref()), option(self.lead.as_ref()));
        let (start, callout) = (&self.start.0, option(callout.as_ref()));
        let pictures = slice(self.pictures.iter().map(|view| view.to_rust()));
        let gestures = slice(self.gestures.iter().map(|it| format!("Gesture::{it:?}")));
        let moves = slice(self.moves.iter().map(Move::to_rust));
        let ring = slice(self.ring.iter().map(Ring::to_rust));
        let unmet = slice(self.unmet.iter().map(|it| format!("({:?}, {})", it.condition, it.text)));

        format!(
            "ChallengeSpec {{ name: {name:?}, replaces: &{replaces:?}, premise: {premise}, \
             title: {title}, lead: {lead}, start: {start:?}, plays: {plays}, \
             pictures: {pictures}, gestures: {gestures}, buttons: &{buttons:?}, \
             budget: {budget:?}, then: &{then:?}, condition: {condition:?}, stop: {stop:?}, \
             moves: {moves}, hint: {hint}, ring: {ring}, callout: {callout}, \
             solved: ({headline}, {text}), unmet: {unmet} }}"
        )
    }
}

impl Challenges {
    /// Reads the `challenges.toml` of a folder, which is optional.
    ///
    /// # Errors
    /// Returns the first fault in the file.
    pub fn of_folder(folder: &Path) -> Result<Self, Error> {
        let path = folder.join("challenges.toml");
        if path.exists() { read(&path) } else { Ok(Self::default()) }
    }
}

impl Content for Challenges {
    fn validate(&self) -> Result<(), String> {
        check_names(self.all.iter().flat_map(|it| it.replaces.iter().chain([&it.name])))?;
        for challenge in &self.all {
            let name = &challenge.name;
            challenge.validate().map_err(|fault| format!("challenge `{name}` {fault}"))?;
        }
        Ok(())
    }

    fn to_rust(&self) -> String {
        slice(self.all.iter().map(Challenge::to_rust))
    }
}
