//! Inserts a directive for a message of a sequence diagram.

use super::insertions::Inserted;
use bivalent_wire::view::trace::unused_name;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};

pub const DIRECTIVES: [(&str, Phrase); 3] = [
    ("@delay", phrase!("Delays the message at the cursor", "延迟光标处的消息")),
    ("@drop", phrase!("Loses the message at the cursor", "丢弃光标处的消息")),
    (
        "@crash",
        phrase!("Crashes the sender of the message at the cursor", "使光标处消息的发送者崩溃"),
    ),
];

/// Returns the sender and the receiver of a line with an arrow.
fn ends(line: &str) -> Option<(&str, &str)> {
    let (head, _) = line.split_once(':').filter(|_| !line.trim_start().starts_with('%'))?;
    let (from, to) = ["->", "-)", "-x"].iter().find_map(|arrow| head.split_once(arrow))?;
    let is_sign = |it: char| it.is_whitespace() || "<>+-".contains(it);
    Some((from.trim_matches(is_sign), to.trim_matches(is_sign)))
}

/// True if the arrow of a line ends in a cross.
fn is_lost(line: &str) -> bool {
    let head = line.split(':').next().unwrap_or_default();
    head.contains("-x") && !head.contains("->") && !head.contains("-)")
}

/// Returns `text` with a directive for the last message up to the line `cursor`, or else the first.
pub fn insert(text: &str, cursor: Option<u32>, directive: &str, language: Language) -> Inserted {
    let lines: Vec<&str> = text.lines().collect();
    let cursor = (cursor.unwrap_or(0) as usize).min(lines.len());
    let is_delayed = |index: usize| lines.get(index + 1).is_some_and(|it| it.contains("@delay"));
    let end_of = |index: usize| index + usize::from(is_delayed(index));
    let fits = |index: &usize| match directive {
        "@delay" if is_lost(lines[*index]) => false,
        "@delay" | "@drop" => {
            ends(lines[*index]).is_some_and(|(a, b)| a != b) && !is_delayed(*index)
        }
        "@caption" if *index + 1 == cursor => true,
        _ => ends(lines[*index]).is_some(),
    };
    let Some(index) = (0..cursor).rev().chain(cursor..lines.len()).find(fits) else {
        return (text.to_owned(), 0..0);
    };
    let (from, to) = ends(lines[index]).unwrap_or_default();
    let later = || (index + 1..lines.len()).filter_map(|it| Some((it, ends(lines[it])?)));
    let indent = &lines[index][..lines[index].len() - lines[index].trim_start().len()];
    let placeholder = say!(language, "Your caption", "说明文字");
    let mut edited: Vec<String> = lines.iter().map(|line| format!("{line}\n")).collect();
    let mut add = |after: usize, directive: &str, argument: &str| {
        edited[after] += &format!("{indent}%% {directive} {argument}\n");
    };
    match directive {
        "@caption" => add(end_of(index), directive, &placeholder),
        "@crash" => {
            add(end_of(index), directive, from);
            if let Some((next, _)) = later().find(|(_, ends)| ends.0 == from) {
                add(next - 1, "@recover", from);
            }
        }
        _ => {
            let name = unused_name(text);
            add(index, "@delay", &name);
            // The next message to the same receiver overtakes this one.
            let next = later().find(|(_, ends)| ends.1 == to).or(later().next());
            match directive {
                "@drop" => add(index, directive, &name),
                _ => add(next.map_or(index, |it| end_of(it.0)), "@deliver", &name),
            }
        }
    }

    let last = if directive == "@caption" || directive == "@crash" { end_of(index) } else { index };
    let end = edited[..=last].iter().map(String::len).sum::<usize>() - "\n".len();
    let selected = if directive == "@caption" { placeholder.len() } else { 0 };
    (edited.concat(), end - selected..end)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn delay_skips_a_lost_message() {
        let text = "sequenceDiagram\nA->>node-x: one\nA--xB: two\n";
        let (edited, _) = insert(text, Some(3), "@delay", Language::English);
        assert!(
            edited.contains("one\n%% @delay") && !edited.contains("two\n%% @delay"),
            "{edited}"
        );
    }
}
