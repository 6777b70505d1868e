//! The format of a case's `catalog.toml`, and the folders of cases.

use crate::catalog::Groups;
use crate::file::{Content, Error, LinkText, Text, check_names, folders_with, read};
use crate::rust::{included, option, slice};
use serde::Deserialize;
use std::collections::BTreeSet;
use std::path::Path;

const CATALOG: &str = "catalog.toml";
const EXERCISE: &str = "exercise.py";
const REQUIRED_FILES: [&str; 3] = ["program.py", "en.md", "zh-Hans.md"];

/// A case's entry in the catalog. It becomes the fields of a `Case`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Entry {
    /// A group of `src/protocols/cases/groups.toml`.
    pub group: String,
    /// The place in the group. Lower positions come first.
    pub position: u32,
    /// The title of the case's tile.
    pub name: Text,
    /// One sentence that does not reveal the fix.
    pub symptom: Text,
    /// Search terms, in both languages. They are also the aliases of a listed algorithm.
    pub terms: Vec<String>,
    /// True for the four cases of the home page.
    #[serde(default)]
    pub home: bool,
    /// Settings that remove the failure.
    #[serde(default)]
    pub fixes: Vec<String>,
    /// Settings that only seem to remove it. The model checker must refute these, and no others.
    #[serde(default)]
    pub false_fixes: Vec<String>,
    /// True if the figure shows a run that violates no property.
    #[serde(default)]
    pub holds: bool,
    pub algorithm: Option<ListedAlgorithm>,
    /// Real code for the true fixes. The model checker does not cover it, so run each line or find
    /// it in the system's documentation.
    #[serde(default)]
    pub code: Vec<RealCode>,
    /// The runs that *Attack this fix* plays. The article must name the assumption that each
    /// breaks.
    #[serde(default, rename = "objection")]
    pub objections: Vec<Objection>,
}

/// A fix as one line for a real system.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RealCode {
    /// The name of the fix's setting.
    pub fix: String,
    pub system: String,
    pub line: String,
    /// The address of the system's documentation.
    pub docs: String,
    pub note: Option<Text>,
}

/// A run in which a true fix fails, because one of its assumptions does not hold.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Objection {
    /// The name of the fix's setting.
    pub fix: String,
    pub label: Text,
    #[serde(rename = "do")]
    pub interventions: LinkText,
    /// The caption of the last step.
    pub end: Text,
    /// The name of the property that the run violates, as in links.
    pub violates: String,
}

/// The entry of a program that is also listed among the algorithms.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListedAlgorithm {
    pub about: Text,
    /// The lesson that treats the algorithm.
    pub lesson: Option<String>,
    /// The setting that the version with a bug switches off.
    pub rule: String,
}

impl Entry {
    /// Returns the `name=value` of the true fix with this name.
    fn fix_setting(&self, name: &str) -> Option<&str> {
        self.fixes.iter().map(String::as_str).find(|fix| fix.split('=').next() == Some(name))
    }

    fn objection_to_rust(&self, objection: &Objection) -> String {
        let Objection { fix, label, interventions: LinkText(interventions), end, .. } = objection;
        let setting = self.fix_setting(fix).and_then(|setting| setting.split_once('='));
        let (_, value) = setting.unwrap_or_default();
        format!(
            "Objection {{ fix: {fix:?}, value: {value:?}, label: {label}, \
             interventions: {interventions:?}, end: {end} }}"
        )
    }
}

impl Content for Entry {
    fn validate(&self) -> Result<(), String> {
        let mut settings = self.fixes.iter().chain(&self.false_fixes);
        if let Some(setting) = settings.find(|setting| !setting.contains('=')) {
            return Err(format!("the fix `{setting}` must have the form `name=value`"));
        }

        if let Some(code) = self.code.iter().find(|code| self.fix_setting(&code.fix).is_none()) {
            return Err(format!("`{}` has code, but is not among the fixes", code.fix));
        }

        let mut seen = BTreeSet::new();
        for Objection { fix, .. } in &self.objections {
            if self.fix_setting(fix).is_none() {
                return Err(format!("`{fix}` has an objection, but is not among the fixes"));
            }
            if !seen.insert(fix) {
                return Err(format!("`{fix}` has more than one objection"));
            }
        }
        Ok(())
    }

    fn to_rust(&self) -> String {
        let Self { group, name, symptom, terms, home, .. } = self;
        let algorithm = self.algorithm.as_ref().map(|ListedAlgorithm { about, lesson, rule }| {
            format!("ListedAlgorithm {{ about: {about}, lesson: {lesson:?}, rule: {rule:?} }}")
        });
        let algorithm = option(algorithm);
        let code = slice(self.code.iter().map(|RealCode { fix, system, line, docs, note }| {
            let note = option(note.as_ref());
            format!(
                "RealCode {{ fix: {fix:?}, system: {system:?}, line: {line:?}, docs: {docs:?}, \
                 note: {note} }}"
            )
        }));
        let objections = slice(self.objections.iter().map(|it| self.objection_to_rust(it)));
        let is_in_gallery = !self.holds && self.fixes.len() + self.false_fixes.len() >= 2;
        format!(
            "group: {group:?}, title: {name}, symptom: {symptom}, terms: &{terms:?}, \
             is_on_home_page: {home}, is_in_gallery: {is_in_gallery}, algorithm: {algorithm}, \
             code: {code}, objections: {objections}"
        )
    }
}

/// Returns the `&[Case]` for the folders in `root`, which is the crate's folder `programs`.
///
/// # Errors
/// Returns the first fault in a folder.
pub fn cases_to_rust(root: &Path) -> Result<String, Error> {
    let groups = read::<Groups>(&root.join("groups.toml"))?.all;
    let names = folders_with(root, CATALOG)?;
    check_names(&names).map_err(|message| Error::new(root, message))?;
    let mut cases = Vec::new();
    for name in names {
        let folder = root.join(&name);
        if let Some(file) = REQUIRED_FILES.iter().find(|file| !folder.join(file).is_file()) {
            return Err(Error::new(&folder, format!("{file} is missing")));
        }
        let path = folder.join(CATALOG);
        let entry = read::<Entry>(&path)?;
        let Some(group) = groups.iter().position(|group| group.name == entry.group) else {
            return Err(Error::new(&path, format!("there is no group `{}`", entry.group)));
        };
        let (program, fields) = (included(&format!("cases/{name}/program.py")), entry.to_rust());
        let [en, zh] = ["en", "zh-Hans"].map(|tag| included(&format!("cases/{name}/{tag}.md")));
        let exercise = folder.join(EXERCISE).is_file();
        let exercise = option(exercise.then(|| included(&format!("cases/{name}/{EXERCISE}"))));
        let texts = format!("article: Phrase {{ en: {en}, zh: {zh} }}, exercise: {exercise}");
        let case = format!("Case {{ name: {name:?}, program: {program}, {texts}, {fields} }}");
        cases.push(((group, entry.position), case));
    }
    cases.sort();
    Ok(slice(cases.into_iter().map(|(_, case)| case)))
}
