//! The lines that the editor's buttons add to a text.

use bivalent_wire::link::block::{
    POINT_AT, Subject, is_bare_program, leading_settings, plain_key, starts_function,
    starts_program,
};
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::say;
use bivalent_wire::words::Language;
use std::ops::Range;

/// A text, and the bytes of it that the author will want to replace.
pub type Inserted = (String, Range<usize>);

const WHAT_IF: &str = "what if";

/// Returns the lines with the byte at which each starts.
fn lines(text: &str) -> impl Iterator<Item = (usize, &str)> {
    text.split_inclusive('\n').scan(0, |start, line| {
        *start += line.len();
        Some((*start - line.len(), line))
    })
}

/// Inserts whole lines at the start of a line or at the end, and selects `placeholder` in them.
fn insert(text: &str, at: usize, new: &str, placeholder: &str) -> Inserted {
    let (before, after) = text.split_at(at);
    let newline = if before.is_empty() || before.ends_with('\n') { "" } else { "\n" };
    let start = at + newline.len() + new.rfind(placeholder).unwrap_or(0);
    (format!("{before}{newline}{new}{after}"), start..start + placeholder.len())
}

pub fn has_program(text: &str) -> bool {
    is_bare_program(text) || Subject::of(text) == Some(Subject::Program)
}

/// Returns the place of the cursor at the end of a line, counted from 1.
pub fn end_of_line(text: &str, number: u32) -> Range<usize> {
    let line = lines(text).nth(number.saturating_sub(1) as usize);
    let end = line.map_or(text.len(), |(start, line)| start + line.trim_end().len());
    end..end
}

/// Returns the byte at which the notation of a block starts. A block with a link is all header.
fn end_of_header(text: &str) -> usize {
    if Subject::of(text).is_none() {
        return leading_settings(text).len();
    }

    let starts_body =
        |line: &str| starts_program(line) || Subject::of(line) == Some(Subject::Diagram);
    lines(text).find(|(_, line)| starts_body(line)).map_or(text.len(), |(start, _)| start)
}

/// Returns the bytes of each what-if of a block, with its indented lines.
fn what_ifs(text: &str) -> Vec<Range<usize>> {
    let mut all: Vec<Range<usize>> = Vec::new();
    for (start, line) in lines(&text[..end_of_header(text)]) {
        let end = start + line.len();
        let is_indented = line.starts_with([' ', '\t']);
        match all.last_mut() {
            Some(last) if is_indented && last.end == start => last.end = end,
            _ if plain_key(line.trim()).starts_with(WHAT_IF) => all.push(start..end),
            _ => {}
        }
    }
    all
}

pub fn has_what_ifs(text: &str) -> bool {
    !what_ifs(text).is_empty()
}

/// Adds the lines of what-ifs to a block, and selects the last one's `question`.
pub fn what_if(text: &str, lines: &str, question: &str) -> Inserted {
    insert(text, end_of_header(text), lines, question)
}

/// Adds a setting that is a fix. A block with a header also gets the what-if that switches it on.
pub fn fix(text: &str, language: Language) -> Inserted {
    let number = (1..).find(|number| !text.contains(&format!("fix_{number}"))).unwrap_or(1);
    let (name, label) = (format!("fix_{number}"), say!(language, "Fix {number}", "修复 {number}"));
    if is_bare_program(text) {
        let line = format!("{name}: setting = False  # fix: {label}\n");
        return insert(text, place_of_setting(text), &line, &label);
    }
    let (text, _) = insert(text, place_of_setting(text), &format!("{name}: setting = False\n"), "");
    what_if(&text, &format!("{WHAT_IF}: {label}\n  {name}: on\n"), &label)
}

/// Returns the byte after the last setting or assumption, or else that of the first function.
fn place_of_setting(text: &str) -> usize {
    let after_last = |annotation: &str| {
        let declarations =
            lines(text).filter(|(_, line)| line.replace(' ', "").contains(annotation));
        declarations.last().map(|(start, line)| start + line.len())
    };
    let first_function =
        lines(text).find(|(_, line)| starts_function(line)).map(|(start, _)| start);
    after_last(":setting=").or(after_last(":assume=")).or(first_function).unwrap_or(text.len())
}

/// Returns the bytes that hold the lines of the original (0) or of a what-if, the byte at which to
/// add more, and their indentation.
fn place_of_track(text: &str, track: usize) -> (Range<usize>, usize, &'static str) {
    let all = what_ifs(text);
    if let Some(what_if) = track.checked_sub(1).and_then(|index| all.get(index)) {
        return (what_if.clone(), what_if.end, "  ");
    }

    let end = end_of_header(text);
    (0..end, all.first().map_or(end, |first| first.start), "")
}

/// Adds lines to the original (0) or to a what-if.
pub fn with_lines(text: &str, track: usize, new: &[String]) -> String {
    let (_, at, indent) = place_of_track(text, track);
    let new: String = new.iter().map(|line| format!("{indent}{line}\n")).collect();
    insert(text, at, &new, "").0
}

/// Adds a caption for the step `name` of the original (0) or of a what-if, or selects the one it has.
pub fn caption(text: &str, track: usize, name: &str, language: Language) -> Inserted {
    item(text, track, name, &say!(language, "Your caption", "说明文字"))
}

/// Adds a note at the event of the step `name`, or selects the one it has.
pub fn note(text: &str, name: &str, language: Language) -> Inserted {
    item(text, 0, &format!("{POINT_AT} {name}"), &say!(language, "Your note", "标注文字"))
}

/// Makes the diagram the picture of the original, because no other shows notes.
pub fn with_diagram(text: &str) -> String {
    let name = ViewKind::Diagram.name();
    let (mut text, value) = item(text, 0, "view", name);
    text.replace_range(value, name);
    text
}

/// Adds the line `name: placeholder` to a track, or selects the value of the line with that name.
fn item(text: &str, track: usize, name: &str, placeholder: &str) -> Inserted {
    let (part, at, indent) = place_of_track(text, track);
    let key = format!("{indent}{name}:");
    if let Some((start, line)) = lines(&text[part.clone()]).find(|(_, line)| line.starts_with(&key))
    {
        let end = part.start + start + line.trim_end().len();
        return (text.to_owned(), end - line[key.len()..].trim().len()..end);
    }

    insert(text, at, &format!("{key} {placeholder}\n"), placeholder)
}

pub fn property(text: &str, language: Language) -> Inserted {
    let title = say!(language, "What must always hold", "必须始终成立的性质");
    let advice = say!(
        language,
        "True in a bad state, such as processes[0].stock < 0",
        "在出错的状态下返回 True，例如 processes[0].stock < 0"
    );
    let text = text.trim_end();
    let function = format!(
        "\ndef never_wrong(processes):\n    \"\"\"{title}\"\"\"\n    # {advice}\n    return False\n"
    );
    insert(text, text.len(), &function, "False")
}

#[cfg(test)]
mod tests {
    use super::*;
    use bivalent_wire::link::block::{Block, FixComment};

    const PROGRAM: &str = "# 标题\nprocesses: assume = 2\n\ndef on_start():\n    pass";
    const BLOCK: &str = "run: counterexample\nwhat if: A\n  a: on\nprogram:\na: setting = False\n";

    #[test]
    fn fix_of_a_bare_program_is_a_comment() {
        let (text, selected) = fix(&fix(PROGRAM, Language::English).0, Language::Chinese);
        let fixes: Vec<_> = text.lines().filter_map(FixComment::of).map(|it| it.setting).collect();
        assert_eq!(fixes, ["fix_1", "fix_2"]);
        assert_eq!(&text[selected], "修复 2");
    }

    #[test]
    fn fix_of_a_block_is_a_what_if() {
        let (text, _) = fix(BLOCK, Language::English);
        let (block, _) = Block::parse(&text, Language::English).expect("a valid block");
        assert_eq!(block.figure.what_ifs.expect("two what-ifs")[1].change("fix_1"), Some("on"));
        assert!(text.ends_with("a: setting = False\nfix_1: setting = False\n"), "{text}");
    }

    #[test]
    fn caption_goes_above_a_table() {
        let (text, _) = caption("view: grid\nA: p1\n", 0, "end", Language::English);
        assert_eq!(text, "view: grid\nend: Your caption\nA: p1\n");
    }

    #[test]
    fn diagram_replaces_the_pictures_of_a_line_and_of_a_link() {
        for text in ["#v1/raft\nview: stage, logs\n", "#v1/raft?fig-view=stage,logs\n"] {
            let (block, _) = Block::parse(&with_diagram(text), Language::English).expect(text);
            assert_eq!(block.figure.views(), Some(ViewKind::Diagram.into()), "{text}");
        }
    }

    #[test]
    fn each_step_of_each_run_gets_one_caption() {
        let mut text = BLOCK.to_owned();
        for track in [1, 0, 1, 0] {
            let (edited, selected) = caption(&text, track, "end", Language::English);
            assert_eq!(&edited[selected], "Your caption");
            text = edited;
        }
        let header =
            "run: counterexample\nend: Your caption\nwhat if: A\n  a: on\n  end: Your caption\n";
        assert!(text.starts_with(&format!("{header}program:")), "{text}");
    }
}
