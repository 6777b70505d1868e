//! The format of `screen.toml`: an algorithm's first screen, with its opening run and its buttons.

use crate::file::{Content, LinkText, Text, check_names};
use crate::rust::slice;
use crate::scenarios::{Run, Settings, Stop, View, check_steps};
use serde::Deserialize;

/// A first screen. It becomes a `ScreenSpec`, which refers to the `CHALLENGES` of its folder.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Screen {
    pub pictures: Vec<View>,
    #[serde(default)]
    pub wide: bool,
    #[serde(rename = "promise")]
    pub promises: Vec<Promise>,
    pub opening: Opening,
    #[serde(rename = "button")]
    pub buttons: Vec<Button>,
}

/// The title of the runs that satisfy a guard.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Promise {
    #[serde(default, rename = "if")]
    pub guard: Settings,
    pub text: Text,
}

/// The run without faults that an algorithm opens with.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Opening {
    #[serde(default)]
    pub settings: Settings,
    #[serde(default, rename = "do")]
    pub requests: LinkText,
    pub until: u32,
    #[serde(default)]
    pub endless: bool,
    #[serde(rename = "stop")]
    pub stops: Vec<Stop>,
}

/// A named action. It becomes a `ButtonSpec`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Button {
    pub name: String,
    /// The name of the next button, whose place this one takes while its guard holds.
    pub instead_of: Option<String>,
    pub label: Text,
    pub kind: Kind,
    #[serde(default, rename = "if")]
    pub guard: Settings,
    #[serde(default)]
    pub settings: Settings,
    #[serde(default)]
    pub when: Moment,
    #[serde(default, rename = "do")]
    pub actions: LinkText,
}

/// The variants of `ActionKind`.
#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Kind {
    Crash,
    Repair,
    Drop,
    Delay,
    Partition,
    Byzantine,
    Request,
    Lookup,
    Setting,
}

/// The variants of the protocols' `Moment`.
#[derive(Debug, Default, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Moment {
    #[default]
    Possible,
    Start,
    Idle,
    Chosen,
    Arrives(String),
}

impl Button {
    fn place(&self) -> &String {
        self.instead_of.as_ref().unwrap_or(&self.name)
    }

    fn to_rust(&self) -> String {
        let Self { name, label, kind, when, .. } = self;
        let place = self.place();
        let (guard, settings, actions) = (&self.guard.0, &self.settings.0, &self.actions.0);
        format!(
            "ButtonSpec {{ name: {name:?}, place: {place:?}, label: {label}, \
             kind: ActionKind::{kind:?}, guard: &{guard:?}, settings: &{settings:?}, \
             moment: Moment::{when:?}, actions: {actions:?} }}"
        )
    }
}

impl Content for Screen {
    fn validate(&self) -> Result<(), String> {
        if !matches!(self.pictures[..], [_] | [View::Network, _]) {
            return Err("`pictures` must be one view, or `network` and another".to_owned());
        }
        if self.promises.last().is_none_or(|last| !last.guard.0.is_empty()) {
            return Err("the last promise must have no `if`".to_owned());
        }
        let mut names = Vec::new();
        for variants in self.buttons.chunk_by(|one, next| one.place() == next.place()) {
            let Button { name, guard, .. } = &variants[variants.len() - 1];
            if !guard.0.is_empty() {
                return Err(format!("the last button named `{name}` must have no `if`"));
            }
            names.push(name);
        }
        check_names(names)?;
        check_steps("stop", self.opening.stops.iter().map(|stop| stop.step), self.opening.until)
    }

    fn to_rust(&self) -> String {
        let wide = self.wide;
        let Opening { settings, requests, until, endless, stops } = &self.opening;
        let settings = settings.0.iter().collect();
        let opening = Run { settings, interventions: &requests.0, until: *until }.to_rust();
        let captions = slice(stops.iter().map(Stop::to_rust));
        let pictures = slice(self.pictures.iter().map(|view| view.to_rust()));
        let promises = slice(self.promises.iter().map(|Promise { guard, text }| {
            format!("Promise {{ guard: &{:?}, text: {text} }}", guard.0)
        }));
        let buttons = slice(self.buttons.iter().map(Button::to_rust));
        format!(
            "ScreenSpec {{ promises: {promises}, challenges: CHALLENGES, pictures: {pictures}, \
             is_wide: {wide}, opening: {opening}, is_endless: {endless}, captions: {captions}, \
             buttons: {buttons} }}"
        )
    }
}
