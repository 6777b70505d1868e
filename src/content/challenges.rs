//! The format of `challenges.toml`: the challenges about an algorithm.
//!
//! A *guided* challenge has no `lead`, `hint` or `budget`. Its gestures are `deliver`, `timeout`
//! and `click`, and it offers only the timers that `moves` names. Each entry of `click.do` is a
//! batch of deliveries to that process, for which a button stands while all its messages are in
//! flight. No other message is shown. The hint names the first of `moves` that is still open and
//! possible, and an `unmet` ends the attempt as soon as it holds.
//!
//! A challenge about a *history* needs a `budget`, and its `moves` are edits such as
//! `set.2.2.r0.4-14`. Each operation that differs from `start` is one move, and is judged at once.
//! The picture explains the first consistency model that the goal or the `unmet` names.
//! `pictures`, `then`, `stop`, `ring`, `repair`, `guided` and `callout` do not apply.

use crate::file::{Content, LinkText, Text, check_names};
use crate::rust::{included, option, slice};
use crate::scenarios::{Settings, View};
use serde::Deserialize;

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
    /// The name in addresses. Browsers store stars under it, so it must not change.
    name: String,
    /// The names of deleted challenges. Their addresses and lessons open this challenge, and their
    /// stars count for it.
    #[serde(default)]
    replaces: Vec<String>,
    /// The failure model that the first gesture introduces. If all challenges of a ladder have one,
    /// the page shows them nested, except the first.
    failure_model: Option<Text>,
    /// The premise. The default is the algorithm's promise.
    text: Option<Text>,
    /// The task.
    title: Text,
    /// The fact on which the challenge rests, in at most 110 characters. It is shown before the
    /// first move, so it must not give that move away.
    lead: Option<Text>,

    /// The file of the program that the protocol `own` runs, below `src/protocols`. The links of
    /// attempts contain the program, so a change to it turns them into plain runs.
    program: Option<String>,
    /// The link at whose `at` time stands still. The picture shows no earlier fault.
    start: LinkText,
    /// True if the visitor runs the algorithm by hand; see the module's comment.
    #[serde(default)]
    guided: bool,
    /// The views, if they are not those of `screen.toml`. `history` stands below the other view,
    /// and adds the verdict on sequential consistency.
    #[serde(default)]
    pictures: Vec<View>,
    /// The views after the moves. On a phone, a win opens the last of them.
    #[serde(default)]
    result_pictures: Vec<View>,
    /// True if the network shows what each process has done, such as "executed X". The gesture
    /// `lie` implies it.
    #[serde(default)]
    sketch: bool,
    /// The gestures that the picture accepts. A run with any other intervention is free play.
    gestures: Vec<Gesture>,
    /// The effect of the gesture `click`.
    click: Option<Click>,
    /// The number of moves, between which no time passes. A drag is then only a `lag`. Without a
    /// budget, the run plays on and is judged after each move.
    budget: Option<u32>,
    /// The requests that follow the moves of a budget. The page adds no others.
    #[serde(default)]
    then: Vec<String>,

    /// The goal. It is judged 200 steps after the moves, or at the outcome if it contains
    /// `outcome is`, or at once with `deliver` or `guided`.
    condition: String,
    /// The condition at which the playback of a win stops. The default is the goal.
    stop: Option<String>,
    /// A solution, with each move as in a link's `do`. The hint marks the next move, and *Show me*
    /// plays them all.
    moves: Vec<String>,
    hint: Option<Text>,

    /// The processes that a win marks. The default is `event`.
    #[serde(default)]
    ring: Vec<Ring>,
    /// The explanation of a win. It must be true of every winning run.
    solved: Solved,
    /// The reasons for a miss. The page shows the first whose condition holds where the goal is
    /// judged. Without one, a miss names the side condition that fails, or gives the outcome.
    #[serde(default)]
    unmet: Vec<Unmet>,
    /// The script for *Replay with the rule*. It applies to a win with the moves of `moves` in any
    /// order and, with a budget of one move, to every win.
    repair: Option<Repair>,
}

/// The variants of `Gesture`.
#[derive(Debug, Deserialize, PartialEq)]
#[serde(rename_all = "lowercase")]
enum Gesture {
    /// Crashes a process. A second click restarts it.
    Crash,
    Drop,
    Drag,
    Lie,
    Deliver,
    Timeout,
    /// Sends a message in a diagram.
    Send,
    /// Moves an operation of a history along its line.
    Slide,
    /// Changes a read of a history between 0 and 1.
    Flip,
    Click,
    /// Flips a bit in the memory's grid.
    Bit,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Click {
    verb: Text,
    /// The interventions for each process, which count as one move. An empty entry does nothing.
    #[serde(rename = "do")]
    actions: Vec<String>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Repair {
    /// The settings that defeat every win, such as `l=6`. The default removes the bug.
    #[serde(default)]
    settings: Settings,
    /// The button's label, if the settings restore no rule.
    label: Option<Text>,
    /// The condition at which the replay pauses. By default it pauses where the goal is judged.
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
    Process(#[expect(dead_code, reason = "the generated source has it from `Debug`")] u32),
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Solved {
    /// Says what happened.
    headline: Text,
    /// Says what that teaches.
    text: Text,
    /// Stands beside the first marked process, whose name replaces `{process}` in all three texts.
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
        if self.guided && self.budget.is_some() {
            return Err("is `guided`, which excludes a `budget`");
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
        let Self { name, replaces, title, guided, budget, then, moves, .. } = self;
        let Self { condition, stop, hint, solved: Solved { headline, text, callout }, .. } = self;

        let (premise, lead) = (option(self.text.as_ref()), option(self.lead.as_ref()));
        let (start, callout) = (&self.start.0, option(callout.as_ref()));
        let (failure_model, hint) = (option(self.failure_model.as_ref()), option(hint.as_ref()));
        let budget = if *guided { Some(GUIDED_BUDGET) } else { *budget };
        let sketch = self.sketch || self.gestures.contains(&Gesture::Lie);
        let program = option(self.program.as_deref().map(included));
        let pictures = slice(self.pictures.iter().map(|view| view.to_rust()));
        let result_pictures = slice(self.result_pictures.iter().map(|view| view.to_rust()));
        let gestures = slice(self.gestures.iter().map(|it| format!("Gesture::{it:?}")));
        let click = option(self.click.as_ref().map(Click::to_rust));
        let ring = slice(self.ring.iter().map(|it| format!("Ring::{it:?}")));
        let unmet = slice(self.unmet.iter().map(|it| format!("({:?}, {})", it.condition, it.text)));
        let repair = option(self.repair.as_ref().map(Repair::to_rust));

        format!(
            "ChallengeSpec {{ name: {name:?}, replaces: &{replaces:?}, \
             failure_model: {failure_model}, premise: {premise}, title: {title}, lead: {lead}, \
             program: {program}, start: {start:?}, guided: {guided}, pictures: {pictures}, \
             result_pictures: {result_pictures}, sketch: {sketch}, gestures: {gestures}, \
             click: {click}, budget: {budget:?}, then: &{then:?}, condition: {condition:?}, \
             stop: {stop:?}, moves: &{moves:?}, hint: {hint}, ring: {ring}, \
             callout: {callout}, solved: ({headline}, {text}), unmet: {unmet}, repair: {repair} }}"
        )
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
