//! Translates the content files in the protocols' folders to constants.

use bivalent_content::cases::cases_to_rust;
use bivalent_content::catalog::{Groups, algorithm_to_rust};
use bivalent_content::challenges::Challenges;
use bivalent_content::ladder::Ladders;
use bivalent_content::rules::Rules;
use bivalent_content::scenarios::Scenarios;
use bivalent_content::screen::Screen;
use bivalent_content::{Content, folders_with, generate, read, read_or_default, translate};

fn main() {
    translate::<Groups>("cases/groups.toml", "case_groups.rs");
    translate::<Ladders>("ladders.toml", "ladders.rs");
    translate::<Challenges>("challenges.toml", "challenges.rs");
    generate("cases", "cases.rs", cases_to_rust);
    generate("", "content.rs", |root| {
        let mut source = String::new();
        for name in folders_with(root, "scenarios.toml")? {
            let folder = root.join(&name);
            let scenarios = read::<Scenarios>(&folder.join("scenarios.toml"))?.to_rust();
            let algorithm = algorithm_to_rust(&folder, &format!("src/protocols/{name}"))?;
            let switches = read_or_default::<Rules>(&folder.join("rules.toml"))?.switches_to_rust();
            let screen = match folder.join("screen.toml") {
                path if path.exists() => {
                    let challenges =
                        read_or_default::<Challenges>(&folder.join("challenges.toml"))?.to_rust();
                    let screen = read::<Screen>(&path)?.to_rust();
                    format!(
                        "{{ const CHALLENGES: &[ChallengeSpec] = {challenges}; Some({screen}) }}"
                    )
                }
                _ => "None".to_owned(),
            };
            source += &format!(
                "pub(crate) mod {name} {{\nuse super::*;\n\
                 pub static SCENARIOS: &[ScenarioSpec] = {scenarios};\n\
                 pub static SCREEN: Option<ScreenSpec> = {screen};\n\
                 pub static RULES: &[RuleSpec] = CONTENT.rules.rules;\n\
                 pub static SWITCHES: &[SwitchSpec] = {switches};\n\
                 pub static CONTENT: AlgorithmContent = {algorithm};\n}}\n"
            );
        }
        Ok(source)
    });
}
