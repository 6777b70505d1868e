//! Tests that the links and names in the content files refer to things that exist. A failure names
//! the file. The build has already checked the files' structure.

use bivalent::overlay::open::OverlayLink;
use bivalent::protocols::AnyProtocol;
use bivalent::run::Protocol;
use bivalent::session::{Document, Link, open};
use bivalent::wire::overlays::overlay::OVERLAY_NAMES;
use bivalent::words::Language::English;
use bivalent_content::catalog::{Entry, Groups};
use bivalent_content::gallery::Histories;
use bivalent_content::scenarios::{LargeScenarios, Run, Scenario, Scenarios};
use bivalent_content::{Content, folders_with, read};
use bivalent_testing::sample;
use std::path::{Path, PathBuf};

/// Returns the paths and texts of all content files.
pub fn files() -> Vec<(PathBuf, String)> {
    let all = crate::project::sources::files("src", "toml").into_iter();
    all.filter(|(path, _)| !path.ends_with("Cargo.toml")).collect()
}

/// Reads the file of this name from every protocol's folder that has one.
pub fn protocol_files<T: Content>(file: &str) -> Vec<(PathBuf, AnyProtocol, T)> {
    let root = Path::new("src/protocols");
    let folders = folders_with(root, file).expect("the protocols can be read");
    let read_in = |folder: &String| {
        let path = root.join(folder).join(file);
        let protocol =
            AnyProtocol::ALL.iter().find(|it| Path::new(it.content().folder) == root.join(folder));
        let protocol = *protocol.unwrap_or_else(|| panic!("{folder} is not in the registry"));
        let content = read(&path).unwrap_or_else(|error| panic!("{error}"));
        (path, protocol, content)
    };
    folders.iter().map(read_in).collect()
}

pub struct ScenarioFile {
    pub path: PathBuf,
    pub protocol: AnyProtocol,
    pub scenarios: Scenarios,
}

/// Reads the scenarios of all protocols.
pub fn scenario_files() -> Vec<ScenarioFile> {
    let files = protocol_files("scenarios.toml");
    assert_eq!(files.len(), AnyProtocol::ALL.len());
    let file = |(path, protocol, scenarios)| ScenarioFile { path, protocol, scenarios };
    files.into_iter().map(file).collect()
}

/// Reads the catalog entries of all protocols, in the catalog's order.
pub fn catalog_files() -> Vec<(PathBuf, AnyProtocol, Entry)> {
    let groups: Groups =
        read(Path::new("src/playground/gallery/groups.toml")).expect("it is valid");
    let mut files = protocol_files::<Entry>("catalog.toml");
    files.sort_by_key(|(_, _, entry)| {
        (groups.all.iter().position(|group| group.name == entry.group), entry.position)
    });
    files
}

/// Checks that a run's link can be read, and that each of its interventions is possible.
fn check_run(protocol: AnyProtocol, scenario: &Scenario, run: &Run) -> Result<(), String> {
    let mut link = format!("#v1/{}?", protocol.info().name);
    if scenario.program.is_some() {
        let built_in = protocol.scenarios().into_iter().find(|it| it.name == scenario.name);
        let fields = built_in.map_or_default(|it| it.scenario.changed());
        let code = fields.iter().find(|(name, _)| *name == "code");
        link += &format!("code={}&", code.ok_or("this protocol runs no `program`")?.1);
    }
    for (name, value) in &run.settings {
        link += &format!("{name}={value}&");
    }
    link += &format!("do={}", run.interventions);
    let interventions =
        Link::read(&link).map_err(|error| error.to_string())?.scenario.interventions;
    let mut session = open(&link).map_err(|error| error.to_string())?;
    session.seek(interventions.last().map_or(0, |last| last.step));
    let warnings = session.view(English).warnings;
    warnings.into_iter().find(|it| it.contains("was not possible")).map_or(Ok(()), Err)
}

#[test]
fn scenarios_have_valid_parameters_and_possible_interventions() {
    let mut faults = Vec::new();
    for ScenarioFile { path, protocol, scenarios } in scenario_files() {
        for scenario in sample(&scenarios.all) {
            for run in [scenario.run()].into_iter().chain(scenario.control_run()) {
                if let Err(fault) = check_run(protocol, scenario, &run) {
                    let (path, name) = (path.display(), &scenario.name);
                    faults.push(format!("{path}: scenario `{name}`: {fault}"));
                }
            }
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn invalid_parameters_and_impossible_interventions_are_noticed() {
    let file = scenario_files().into_iter().find(|it| it.protocol == AnyProtocol::Paxos).unwrap();
    let fault = |bug: &str, interventions| {
        let bug = ("bug".to_owned(), bug.to_owned());
        let run = Run { settings: vec![&bug], interventions, until: 9 };
        check_run(file.protocol, &file.scenarios.all[0], &run).unwrap_err()
    };
    assert!(fault("unknown", "").contains("`bug` must be one of"));
    assert!(fault("none", "crash.2;recover.3").contains("Step 2 was not possible"));
}

#[test]
fn counterparts_refer_to_each_other_and_have_as_many_scenes() {
    let files = scenario_files();
    let mut tried = 0;
    for ScenarioFile { path, protocol, scenarios } in &files {
        for scenario in &scenarios.all {
            let Some(counterpart) = &scenario.counterpart else { continue };
            let place = format!("{}: the counterpart of `{}`", path.display(), scenario.name);
            let file = files.iter().find(|it| it.protocol.info().name == counterpart.protocol);
            let mut candidates = file.into_iter().flat_map(|it| &it.scenarios.all);
            let other = candidates.find(|it| it.name == counterpart.scenario).expect(&place);
            let back = other.counterpart.as_ref().map(|it| (&*it.protocol, &it.scenario));
            assert_eq!(back, Some((protocol.info().name, &scenario.name)), "{place}");
            assert_eq!(other.scenes.len(), scenario.scenes.len(), "{place}");
            tried += 1;
        }
    }
    assert!(tried >= 2, "figure 8");
}

#[test]
fn scenarios_of_large_overlays_have_valid_links() {
    for overlay in OVERLAY_NAMES {
        let path = format!("src/overlay/open/scenarios/{}.toml", overlay.replace('-', "_"));
        let LargeScenarios(file) = read(Path::new(&path)).expect("it is valid");
        for Scenario { name, settings, interventions, .. } in file.all {
            let settings: String = settings.0.iter().map(|(a, b)| format!("{a}={b}&")).collect();
            let link = format!("#v1/{overlay}?{settings}do={}", interventions.0);
            if let Err(error) = OverlayLink::read(&link) {
                panic!("{path}: scenario `{name}`: {error}");
            }
        }
    }
}

#[test]
fn example_histories_have_valid_operations() {
    let path = "src/history/lab/histories.toml";
    for history in read::<Histories>(Path::new(path)).expect("it is valid").all {
        if let Err(error) = Document::open(&format!("#v1/history?ops={}", history.operations.0)) {
            panic!("{path}: history `{}`: {error}", history.name);
        }
    }
}
