//! Recognizes a bare program: a text that is Python alone, without the lines of a block.

use super::{link_in, mark_items, program_file, starts_program, starts_trace};

/// The annotations that only a program has.
const ANNOTATIONS: [&str; 4] = ["assume", "setting", "show", "disk"];

/// The subject of a block's text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    BareProgram,
    /// A program after the line `program:`, or the name of its file.
    Program,
    Diagram,
    Link,
}

impl Subject {
    /// Returns the subject that the first telling line names. Later lines may be in a docstring.
    pub fn of(text: &str) -> Option<Self> {
        // A link below a what-if belongs to a panel.
        let mut own_lines = mark_items(text, |_| false).filter(|(_, is_in_what_if)| !is_in_what_if);
        own_lines.find_map(|(line, _)| Self::of_line(line.trim_end()))
    }

    fn of_line(line: &str) -> Option<Self> {
        let is_comment = line.trim_start().starts_with("# ");
        if is_comment {
            None
        } else if starts_function(line) || declaration(line).is_some() {
            Some(Self::BareProgram)
        } else if link_in(line.trim()).is_some() {
            Some(Self::Link)
        } else if starts_program(line) || program_file(line).is_some() {
            Some(Self::Program)
        } else {
            starts_trace(line).then_some(Self::Diagram)
        }
    }
}

/// True for a text without `program:`, a link, a file name or a diagram, unless it has no Python
/// either.
pub fn is_bare_program(text: &str) -> bool {
    let is_python = |line: &str| line.starts_with('#') || line.contains(" = ");
    match Subject::of(text) {
        Some(subject) => subject == Subject::BareProgram,
        None => text.lines().any(is_python),
    }
}

pub fn starts_function(line: &str) -> bool {
    line.trim_start().trim_start_matches("async ").starts_with("def ")
}

/// Splits a line such as `lock: setting = False` into its name, its annotation and the rest.
fn declaration(line: &str) -> Option<(&str, &str, &str)> {
    let (name, rest) = line.split_once(':')?;
    let (annotation, value) = rest.split_once('=')?;
    let annotation = annotation.trim();
    ANNOTATIONS.contains(&annotation).then_some((name.trim(), annotation, value))
}

/// Returns the number and the words of the comment that a program begins with.
pub fn first_comment(source: &str) -> Option<(usize, &str)> {
    let lines = (1..).zip(source.lines().map(str::trim));
    let head = lines.take_while(|(_, line)| line.is_empty() || line.starts_with('#'));
    let comments = head.filter(|(_, line)| !line.starts_with("#!") && !line.contains("-*-"));
    let mut words = comments.map(|(number, line)| (number, line.trim_matches(['#', ' '])));
    words.find(|(_, words)| !words.is_empty())
}

/// A line such as `lock: setting = False  # fix: Take a lock`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FixComment<'a> {
    pub setting: &'a str,
    /// The setting's value without the fix.
    pub value: &'a str,
    pub label: &'a str,
}

impl<'a> FixComment<'a> {
    pub fn of(line: &'a str) -> Option<Self> {
        let (setting, "setting", rest) = declaration(line)? else { return None };
        let (value, comment) = rest.split_once('#')?;
        let (key, label) = comment.split_once([':', '：'])?;
        let is_fix = key.trim().eq_ignore_ascii_case("fix") || key.trim() == "修复";
        let label = if label.trim().is_empty() { setting } else { label.trim() };
        let fix = Self { setting, value: value.trim(), label };
        (is_fix && !setting.starts_with('#')).then_some(fix)
    }
}
