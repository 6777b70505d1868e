//! The format of `challenges.toml`: the challenges about an algorithm.

use crate::file::{Content, Error, LinkText, Text, check_names, read};
use crate::rust::{included, option, slice};
use crate::scenarios::{Settings, View};
use serde::Deserialize;
use std::path::Path;

/// The budget of a guided challenge, which the page does not show. No order of clicks reaches it.
const GUIDED_BUDGET: u32 = 12;

/// A file of challenges. It becomes a `&[ChallengeSpec]`.
#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Challenges {
    #[serde(rename = "challenge")]
    all: Vec<Challenge>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
struct Challenge {
    name: String,
    #[serde(default)]
    replaces: Vec<String>,
    rung: Option<Text>,
    text: Option<Text>,
    title: Text,
    lead: Option<Text>,

    /// The file of the program that the protocol `own` runs, below `src/protocols`.
    program: Option<String>,
    start: LinkText,
    #[serde(default)]
    plays: bool,
    #[serde(default)]
    guided: bool,
    #[serde(default)]
    pictures: Vec<View>,
    #[serde(default)]
    result_pictures: Vec<View>,
    #[serde(default)]
    sketch: bool,
    gestures: Vec<Gesture>,
    click: Option<Click>,
    budget: Option<u32>,
    #[serde(default)]
    then: Vec<String>,

    condition: String,
    stop: Option<String>,
    moves: Vec<String>,
    hint: Option<Text>,

    #[serde(default)]
    ring: Vec<Ring>,
    solved: Solved,
    #[serde(default)]
    unmet: Vec<Unmet>,
    repair: Option<Repair>,
}

/// The variants of `Gesture`.
#[derive(Debug, Deserialize, PartialEq)]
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
    Click,
    Bit,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Click {
    verb: Text,
    #[serde(rename = "do")]
    actions: Vec<String>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Repair {
    #[serde(default)]
    settings: Settings,
    label: Option<Text>,
    stop: Option<String>,
    headline: Text,
    text: Text,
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

impl Click {
    fn to_rust(&self) -> String {
        let Self { verb, actions } = self;
        format!("crate::shared::challenge::ClickSpec {{ verb: {verb}, actions: &{actions:?} }}")
    }
}

impl Repair {
    fn to_rust(&self) -> String {
        let Self { settings: Settings(settings), label, stop, headline, text } = self;
        let label = option(label.as_ref());
        format!(
            "crate::shared::challenge::RepairSpec {{ settings: &{settings:?}, \
             label: {label}, stop: {stop:?}, result: ({headline}, {text}) }}"
        )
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
        if self.gestures.is_empty() {
            return Err("needs `gestures`");
        }
        if self.gestures.contains(&Gesture::Click) != self.click.is_some() {
            return Err("needs both the gesture `click` and the key `click`, or neither");
        }

        if self.guided == self.hint.is_some() {
            return Err("needs either `guided` or a `hint`");
        }
        if self.guided && (self.plays || self.budget.is_some()) {
            return Err("is `guided`, which excludes `plays` and `budget`");
        }
        if self.plays && self.budget.is_some() {
            return Err("has both `plays` and a `budget`");
        }
        if self.budget.is_none() && !self.then.is_empty() {
            return Err("has `then`, which needs a `budget`");
        }
        if self.budget.is_none() && self.repair.is_some() {
            return Err("has a `repair`, which needs a `budget`");
        }
        Ok(())
    }

    fn to_rust(&self) -> String {
        let Self { name, replaces, title, plays, guided, budget, then, moves, .. } = self;
        let Self { condition, stop, hint, solved: Solved { headline, text, callout }, .. } = self;

        let (premise, lead) = (option(self.text.as_ref()), option(self.lead.as_ref()));
        let (start, callout) = (&self.start.0, option(callout.as_ref()));
        let (rung, hint) = (option(self.rung.as_ref()), option(hint.as_ref()));
        let budget = if *guided { Some(GUIDED_BUDGET) } else { *budget };
        let sketch = self.sketch || self.gestures.contains(&Gesture::Lie);
        let program = option(self.program.as_deref().map(included));
        let pictures = slice(self.pictures.iter().map(|view| view.to_rust()));
        let result_pictures = slice(self.result_pictures.iter().map(|view| view.to_rust()));
        let gestures = slice(self.gestures.iter().map(|it| format!("Gesture::{it:?}")));
        let click = option(self.click.as_ref().map(Click::to_rust));
        let ring = slice(self.ring.iter().map(Ring::to_rust));
        let unmet = slice(self.unmet.iter().map(|it| format!("({:?}, {})", it.condition, it.text)));
        let repair = option(self.repair.as_ref().map(Repair::to_rust));

        format!(
            "ChallengeSpec {{ name: {name:?}, replaces: &{replaces:?}, rung: {rung}, \
             premise: {premise}, title: {title}, lead: {lead}, program: {program}, \
             start: {start:?}, plays: {plays}, guided: {guided}, pictures: {pictures}, \
             result_pictures: {result_pictures}, sketch: {sketch}, gestures: {gestures}, \
             click: {click}, budget: {budget:?}, then: &{then:?}, condition: {condition:?}, \
             stop: {stop:?}, moves: &{moves:?}, hint: {hint}, ring: {ring}, \
             callout: {callout}, solved: ({headline}, {text}), unmet: {unmet}, repair: {repair} }}"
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
