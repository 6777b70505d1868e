//! The Chinese labels that a program gives to its words with `chinese: show`.

use crate::process::Process;
use crate::program::Program;
use crate::show::Shown;
use crate::value::Value;
use bivalent_wire::words::Language;
use std::collections::BTreeMap;
use std::sync::Arc;

/// The label of each word. A word has spaces for its underscores.
pub(crate) type Labels = BTreeMap<String, String>;

/// Evaluates the line `chinese: show`. Its errors are reported like those of any `show` line.
pub(crate) fn read_labels(program: &Arc<Program>) -> Labels {
    if program.show_line(Shown::Chinese).is_none() {
        return Labels::new();
    }
    let process = Process::new(program, 0, program.declarations.processes.unwrap_or(3), &[]);
    let Ok(Value::Dict(entries)) = process.shown(Shown::Chinese) else { return Labels::new() };
    let pair = |entry: &(Value, Value)| match entry {
        (Value::Text(word), Value::Text(label)) => {
            Some((word.replace('_', " "), label.replace(char::is_control, " ")))
        }
        _ => None,
    };
    entries.iter().filter_map(pair).collect()
}

impl Program {
    /// Returns the label of a message, variable, timer or string, or else the word itself.
    pub fn label<'a>(&'a self, word: &'a str, language: Language) -> &'a str {
        let labels = self.labels.get().filter(|_| language == Language::Chinese);
        labels.and_then(|all| all.get(&word.replace('_', " "))).map_or(word, String::as_str)
    }
}
