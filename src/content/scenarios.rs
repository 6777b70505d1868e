//! The format of `scenarios.toml`: a protocol's built-in scenarios and their captions.
//!
//! The `check` of a caption, a point or a what-if consists of clauses joined by `and`, each optionally
//! after `not`. A clause is a condition (`docs/conditions.md`), or one of these:
//!
//! | Clause | True if |
//! |---|---|
//! | `at p0` | The step happens at p0 |
//! | `says TEXT` | The English description of the step contains the text |
//! | `all hold` | Every property holds |
//! | `leader p0` | p0 considers itself the leader of a replicated log |
//! | `terms p0 1 1 2` | The entries of p0's log have these terms |
//! | `committed p0 2` | p0 has committed exactly 2 entries |

use crate::file::{Content, LinkText, NonEmpty, Text, check_names};
use crate::rust::{included, option, slice, with_values};
use serde::Deserialize;
use std::collections::BTreeMap;

/// A file of scenarios. It becomes a `&[ScenarioSpec]`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Scenarios {
    /// The properties whose verdicts the scenarios state.
    #[serde(default)]
    pub properties: Vec<String>,
    pub headings: BTreeMap<String, Text>,
    #[serde(rename = "scenario")]
    pub all: Vec<Scenario>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Scenario {
    /// The name in links: a-z, 0-9 and hyphens. Published links contain it, so it must not change.
    pub name: String,
    /// A key of [`Scenarios::headings`].
    pub heading: String,
    pub title: Text,
    pub about: Text,
    /// True if the user is meant to intervene. Playback then does not pause at `until`, and
    /// interventions keep the title.
    #[serde(default)]
    pub invites: bool,
    /// The picture of the scenario's figure, if the usual one does not show what its title promises.
    pub picture: Option<View>,
    /// The file of the program that the processes run in the protocol `own`, below `src/protocols`.
    pub program: Option<String>,
    #[serde(default)]
    pub settings: Settings,
    #[serde(default, rename = "do")]
    pub interventions: LinkText,
    /// The step at which the verdicts are expected.
    #[serde(default)]
    pub until: u32,
    /// The first step at which a replay with the restored rule may pause.
    #[serde(default, rename = "compare-from")]
    pub compare_from: u32,
    /// Replaces [`Scenarios::properties`].
    pub properties: Option<Vec<String>>,
    /// The verdicts of the properties that are not expected to hold.
    #[serde(default)]
    pub expect: BTreeMap<String, Verdict>,
    /// The same run without the cause that the title blames. Every property must hold in it.
    pub control: Option<Control>,
    /// The equivalent scenario of another protocol. It must refer back, and have as many scenes.
    pub counterpart: Option<Counterpart>,
    #[serde(default, rename = "scene")]
    pub scenes: Vec<Scene>,
    #[serde(default, rename = "stop")]
    pub stops: Vec<Stop>,
    #[serde(default, rename = "point")]
    pub points: Vec<Point>,
    #[serde(default, rename = "what-if")]
    pub what_ifs: Vec<WhatIf>,
}

/// Parameters in link syntax: `n=3&bug=no-raise`.
#[derive(Debug, Default, Deserialize)]
#[serde(try_from = "LinkText")]
pub struct Settings(pub Vec<(String, String)>);

impl TryFrom<LinkText> for Settings {
    type Error = String;

    fn try_from(LinkText(text): LinkText) -> Result<Self, String> {
        let pair = |field: &str| match field.split_once('=') {
            Some((name @ ("do" | "at" | "name" | "d"), _)) => {
                Err(format!("`{name}` is not a parameter; use the keys `name`, `do` and `until`"))
            }
            Some((name, value)) => Ok((name.to_owned(), value.to_owned())),
            None => Err(format!("expected NAME=VALUE, not `{field}`")),
        };
        text.split_terminator('&').map(pair).collect::<Result<_, _>>().map(Self)
    }
}

/// The variants of `VerdictStatus`.
#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Verdict {
    Holds,
    Pending,
    Violated,
    Impossible,
    Unknown,
}

/// How the control experiment differs from its scenario.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Control {
    /// Parameters that are set after the scenario's.
    #[serde(default)]
    pub settings: Settings,
    #[serde(rename = "do")]
    pub interventions: Option<LinkText>,
    pub until: Option<u32>,
}

/// The equivalent scenario of another protocol.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Counterpart {
    pub protocol: String,
    pub scenario: String,
}

/// A step at which a scenario is compared with its counterpart.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Scene {
    pub step: u32,
    pub text: Text,
}

/// A step at which playback pauses and shows a caption.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Stop {
    pub step: u32,
    pub title: Text,
    pub text: Text,
    /// The claim of the caption, as a condition. Only the tests read it.
    pub check: NonEmpty,
    /// The view that opens at this stop. It stays open, unless a later stop names another view of
    /// its pane or the user has chosen a tab there.
    pub view: Option<View>,
    /// The steps, up to the stop's own, that the diagram and the grid highlight.
    #[serde(default)]
    pub focus: Vec<u32>,
}

impl Stop {
    pub(crate) fn to_rust(&self) -> String {
        let Self { step, title, text, view, focus, .. } = self;
        let [title, text] = [title, text].map(with_values);
        let view = option(view.map(View::to_rust));
        format!(
            "Caption {{ step: {step}, title: {title}, text: {text}, view: {view}, \
             focus: &{focus:?} }}"
        )
    }
}

/// A few words that a figure's diagram writes at an event.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Point {
    pub step: u32,
    pub text: Text,
    /// The claim of the text, as a condition. Only the tests read it.
    pub check: NonEmpty,
}

/// An alternative to a scenario. It becomes a `WhatIfSpec`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct WhatIf {
    pub question: Text,
    pub answer: Text,
    /// The number of steps that it shares with the scenario.
    pub fork: u32,
    #[serde(default)]
    pub settings: Settings,
    /// The interventions that replace the scenario's after the fork.
    #[serde(rename = "do")]
    pub interventions: Option<LinkText>,
    pub until: u32,
    /// The claim of the answer, as a condition. Only the tests read it.
    pub check: NonEmpty,
}

impl WhatIf {
    fn to_rust(&self) -> String {
        let Self { question, answer, fork, settings, interventions, until, .. } = self;
        let [question, answer] = [question, answer].map(with_values);
        let mut changes = settings.0.clone();
        changes.extend(interventions.iter().map(|it| ("do".to_owned(), it.0.clone())));
        format!(
            "bivalent_engine::run::WhatIfSpec {{ question: {question}, answer: {answer}, \
             fork: {fork}, changes: &{changes:?}, until: {until} }}"
        )
    }
}

/// The variants of `ViewKind` that a figure, a stop or a first screen can show.
#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum View {
    Network,
    Diagram,
    Phases,
    Grid,
    Quorums,
    Log,
    Curve,
    History,
    Program,
    Processes,
    Events,
    Inspector,
    Route,
}

impl View {
    pub(crate) fn to_rust(self) -> String {
        format!("bivalent_wire::presentation::ViewKind::{self:?}")
    }
}

/// A scenario's run or its control experiment. It becomes a `RunSpec`.
pub struct Run<'a> {
    pub settings: Vec<&'a (String, String)>,
    pub interventions: &'a str,
    pub until: u32,
}

impl Run<'_> {
    pub(crate) fn to_rust(&self) -> String {
        let Self { settings, interventions, until } = self;
        format!(
            "RunSpec {{ settings: &{settings:?}, interventions: {interventions:?}, until: {until} }}"
        )
    }
}

impl Scenario {
    pub fn run(&self) -> Run<'_> {
        let settings = self.settings.0.iter().collect();
        Run { settings, interventions: &self.interventions.0, until: self.until }
    }

    pub fn control_run(&self) -> Option<Run<'_>> {
        let Control { settings, interventions, until } = self.control.as_ref()?;
        let is_kept = |(name, _): &&(String, String)| settings.0.iter().all(|it| it.0 != *name);
        Some(Run {
            settings: self.settings.0.iter().filter(is_kept).chain(&settings.0).collect(),
            interventions: &interventions.as_ref().unwrap_or(&self.interventions).0,
            until: until.unwrap_or(self.until),
        })
    }
}

impl Scenarios {
    fn properties_of<'a>(&'a self, scenario: &'a Scenario) -> &'a [String] {
        scenario.properties.as_ref().unwrap_or(&self.properties)
    }

    fn validate_scenario(&self, scenario: &Scenario) -> Result<(), String> {
        let Scenario { heading, expect, counterpart, scenes, stops, until, .. } = scenario;
        if !self.headings.contains_key(heading) {
            return Err(format!("the heading `{heading}` is not in [headings]"));
        }
        if let Some(name) = expect.keys().find(|it| !self.properties_of(scenario).contains(it)) {
            return Err(format!("`expect` names `{name}`, which is not in `properties`"));
        }
        if !scenes.is_empty() && counterpart.is_none() {
            return Err("scenes need a `counterpart`".to_owned());
        }
        if scenario.compare_from > *until {
            return Err("`compare-from` is after `until`".to_owned());
        }
        for Stop { step, focus, .. } in stops {
            if let Some(later) = focus.iter().find(|it| *it > step) {
                return Err(format!(
                    "the stop at step {step} has the later step {later} in `focus`"
                ));
            }
        }
        check_steps("scene", scenes.iter().map(|scene| scene.step), *until)?;
        check_steps("point", scenario.points.iter().map(|point| point.step), *until)?;
        check_steps("stop", stops.iter().map(|stop| stop.step), *until)
    }

    fn scenario_to_rust(&self, scenario: &Scenario) -> String {
        let Scenario { name, title, about, invites, program, counterpart, .. } = scenario;
        let compare_from = scenario.compare_from;
        let idea = &self.headings[&scenario.heading];
        let program = option(program.as_deref().map(included));
        let run = scenario.run().to_rust();
        let control = option(scenario.control_run().map(|run| run.to_rust()));
        let expect = slice(self.properties_of(scenario).iter().map(|property| {
            let verdict = scenario.expect.get(property).unwrap_or(&Verdict::Holds);
            format!("({property:?}, VerdictStatus::{verdict:?})")
        }));
        let counterpart = counterpart.as_ref().map(|it| (&it.protocol, &it.scenario));
        let scenes =
            slice(scenario.scenes.iter().map(|Scene { step, text }| format!("({step}, {text})")));
        let captions = slice(scenario.stops.iter().map(Stop::to_rust));
        let picture = option(scenario.picture.map(View::to_rust));
        let point = |Point { step, text, .. }: &Point| format!("({step}, {})", with_values(text));
        let points = slice(scenario.points.iter().map(point));
        let what_ifs = slice(scenario.what_ifs.iter().map(WhatIf::to_rust));
        format!(
            "ScenarioSpec {{ name: {name:?}, title: {title}, about: {about}, idea: {idea}, \
             program: {program}, run: {run}, expect: {expect}, control: {control}, \
             counterpart: {counterpart:?}, scenes: {scenes}, captions: {captions}, \
             picture: {picture}, points: {points}, \
             what_ifs: {what_ifs}, invites: {invites}, compare_from: {compare_from} }}"
        )
    }
}

pub(crate) fn check_steps(
    kind: &str,
    steps: impl Iterator<Item = u32>,
    until: u32,
) -> Result<(), String> {
    let mut previous = None;
    for step in steps {
        if previous >= Some(step) {
            return Err(format!("the {kind} at step {step} is out of order"));
        }
        if step > until {
            return Err(format!("the {kind} at step {step} is after `until`"));
        }
        previous = Some(step);
    }
    Ok(())
}

impl Content for Scenarios {
    fn validate(&self) -> Result<(), String> {
        check_names(self.all.iter().map(|scenario| &scenario.name))?;
        self.all.iter().try_for_each(|scenario| {
            let name = &scenario.name;
            self.validate_scenario(scenario).map_err(|error| format!("scenario `{name}`: {error}"))
        })
    }

    fn to_rust(&self) -> String {
        slice(self.all.iter().map(|scenario| self.scenario_to_rust(scenario)))
    }
}

/// The scenarios of a large overlay, which has no steps. They become a `&[ScenarioSpec]`.
#[derive(Debug, Deserialize)]
#[serde(transparent)]
pub struct LargeScenarios(pub Scenarios);

impl Content for LargeScenarios {
    fn validate(&self) -> Result<(), String> {
        for scenario in &self.0.all {
            let Scenario { name, program, until, control, counterpart, stops, what_ifs, .. } =
                scenario;
            let used = [
                ("program", program.is_some()),
                ("until", *until > 0),
                ("control", control.is_some()),
                ("counterpart", counterpart.is_some()),
                ("stop", !stops.is_empty()),
                ("picture", scenario.picture.is_some()),
                ("point", !scenario.points.is_empty()),
                ("what-if", !what_ifs.is_empty()),
            ];
            if let Some((key, _)) = used.iter().find(|(_, is_used)| *is_used) {
                return Err(format!("scenario `{name}`: a large overlay has no `{key}`"));
            }
        }
        self.0.validate()
    }

    fn to_rust(&self) -> String {
        self.0.to_rust()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::parse;

    const FILE: &str = r#"
properties = ["agreement", "termination"]
headings.bugs = { en = "Bugs", zh = "缺陷" }

[[scenario]]
name = "duel"
heading = "bugs"
title = { en = "A duel", zh = "对决" }
about = { en = "It is \"live\".", zh = "活锁" }
settings = "n=3&bug=hasty"
do = """
    crash.2;
    7:crash.1"""
until = 20
expect = { termination = "pending" }
control = { settings = "bug=none" }

[[scenario.stop]]
step = 8
title = { en = "Stuck", zh = "停滞" }
text = { en = "None decides.", zh = "没有进程做出决定。" }
check = "decided = 0"
view = "grid"
focus = [2, 7]
"#;

    #[test]
    fn omitted_verdicts_hold_and_the_control_inherits_the_run() {
        let rust = parse::<Scenarios>(FILE).unwrap().to_rust();
        for part in [
            r#"("agreement", VerdictStatus::Holds)"#,
            r#"("termination", VerdictStatus::Pending)"#,
            r#"&[("n", "3"), ("bug", "none")], interventions: "crash.2;7:crash.1", until: 20"#,
            "ViewKind::Grid), focus: &[2, 7]",
            r#"en: "It is \"live\".""#,
        ] {
            assert!(rust.contains(part), "{part} is not in {rust}");
        }
    }

    #[test]
    fn large_overlays_refuse_keys_about_steps() {
        assert!(parse::<LargeScenarios>(FILE).unwrap_err().contains("has no `until`"));
    }

    #[test]
    fn files_saved_on_windows_read_the_same() {
        let rust = |text: &str| parse::<Scenarios>(text).unwrap().to_rust();
        assert_eq!(rust(&format!("\u{feff}{}", FILE.replace('\n', "\r\n"))), rust(FILE));
    }

    #[test]
    fn faults_are_reported_with_their_place() {
        for (old, new, parts) in [
            (r#", zh = "对决""#, "", ["line 8", "missing field `zh`"]),
            ("对决", " ", ["line 8", "the text is empty"]),
            ("until", "untill", ["line 14", "unknown field `untill`"]),
            ("\"pending\"", "\"stuck\"", ["line 15", "unknown variant `stuck`"]),
            ("n=3", "n", ["line 10", "expected NAME=VALUE"]),
            ("n=3", "at=3", ["line 10", "`at` is not a parameter"]),
            ("check = \"decided = 0\"", "", ["line 18", "missing field `check`"]),
            ("\"duel\"", "\"A duel\"", ["`A duel`", "a-z"]),
            ("\"bugs\"", "\"bug\"", ["`duel`", "`bug` is not in [headings]"]),
            ("{ termination", "{ progress", ["`duel`", "`progress`"]),
            ("\"grid\"", "\"table\"", ["line 23", "unknown variant `table`"]),
            ("[2, 7]", "[2, 9]", ["`duel`", "the later step 9"]),
            ("step = 8", "step = 21", ["`duel`", "after `until`"]),
        ] {
            let error = parse::<Scenarios>(&FILE.replace(old, new)).unwrap_err();
            assert!(parts.iter().all(|part| error.contains(part)), "{new}: {error}");
        }
        let twice = FILE.to_owned() + &FILE[FILE.find("[[scenario]]").unwrap()..];
        assert_eq!(parse::<Scenarios>(&twice).unwrap_err(), "the name `duel` is used twice");
    }
}
