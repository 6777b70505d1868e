//! The cases: short programs, each with a run that shows how it fails.
//!
//! Every folder here is a case, which `build.rs` finds. The web app contains none of these
//! constants: it gets what it needs from the files that the command writes.

use crate::python::source_in_language;
use bivalent_wire::link::block::program_file;
use bivalent_wire::words::{Language, Phrase};

/// A case's program and its `catalog.toml`.
pub struct Case {
    /// The name of its folder and its page.
    pub name: &'static str,
    /// The name of one of the [`GROUPS`].
    pub group: &'static str,
    pub title: Phrase,
    /// One sentence that does not reveal the fix.
    pub symptom: Phrase,
    /// Search terms in both languages.
    pub terms: &'static [&'static str],
    /// True if the home page shows it.
    pub is_on_home_page: bool,
    /// True if it has a failure and at least two fixes. The others are example programs.
    pub is_in_gallery: bool,
    /// The source, with comments of the form `# English | Chinese`.
    pub program: &'static str,
    /// The text of its page, in Markdown. The block in it names the program's file.
    pub article: Phrase,
    /// The source of `exercise.py`, the version of the program that a student must repair.
    pub exercise: Option<&'static str>,
    pub algorithm: Option<ListedAlgorithm>,
    pub code: &'static [RealCode],
    pub objections: &'static [Objection],
}

/// A fix as one line for a real system. The model checker's tick does not cover it.
pub struct RealCode {
    /// The name of the fix's setting.
    pub fix: &'static str,
    pub system: &'static str,
    pub line: &'static str,
    /// The address of the system's documentation.
    pub docs: &'static str,
    pub note: Option<Phrase>,
}

/// A run in which a true fix fails, because one of its assumptions does not hold.
pub struct Objection {
    /// The name of the fix's setting.
    pub fix: &'static str,
    /// The value that the fix gives its setting.
    pub value: &'static str,
    /// The broken assumption, as the title of the run.
    pub label: Phrase,
    /// The interventions, as in a link's `do`.
    pub interventions: &'static str,
    /// The caption of the last step.
    pub end: Phrase,
}

impl Case {
    /// Returns the text of the case's block, with the program at its end.
    pub fn block(&self, language: Language) -> String {
        let lines = self.article.say(language).lines();
        let inside = lines.skip_while(|line| !line.starts_with("```bivalent")).skip(1);
        let items = inside.take_while(|line| !line.starts_with("```"));
        let header: String = items
            .filter(|line| program_file(line).is_none())
            .flat_map(|line| [line, "\n"])
            .collect();
        self.with_program(&header, language)
    }

    /// Returns the text of a block that plays an objection, with the program at its end.
    pub fn objection_block(&self, objection: &Objection, language: Language) -> String {
        let Objection { fix, value, interventions, .. } = objection;
        let (title, end) = (objection.label.say(language), objection.end.say(language));
        let header = format!("title: {title}\n{fix}: {value}\ndo: {interventions}\nend: {end}\n");
        self.with_program(&header, language)
    }

    fn with_program(&self, header: &str, language: Language) -> String {
        let shows_exercise = self.article.say(language).lines().any(|line| line == "exercise.py");
        let program = self.exercise.filter(|_| shows_exercise).unwrap_or(self.program);

        // The captions of both languages name their steps in English.
        let translated = source_in_language(program, language);
        let line = |(both, translated): (&'static str, _)| {
            let keeps_english = language != Language::English && both.starts_with("name: show");
            if keeps_english { both } else { translated }
        };
        let lines: Vec<&str> = program.lines().zip(translated.lines()).map(line).collect();
        format!("{header}program:\n{}\n", lines.join("\n").trim_end())
    }
}

/// The entry of a case whose program is also listed among the algorithms.
pub struct ListedAlgorithm {
    pub about: Phrase,
    /// The part of a lesson that treats the algorithm.
    pub lesson: Option<&'static str>,
    /// The program's setting that makes it incorrect if it is switched off.
    pub rule: &'static str,
}

/// The groups of `groups.toml`: (name, title).
pub const GROUPS: &[(&str, Phrase)] = include!(concat!(env!("OUT_DIR"), "/case_groups.rs"));

/// All cases, by group and position.
pub const CASES: &[Case] = include!(concat!(env!("OUT_DIR"), "/cases.rs"));
