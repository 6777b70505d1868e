//! Plain-text formatting: columns, numbers and JSON.

use bivalent_wire::link::fragment::seal;
use std::borrow::Cow;
use unicode_width::UnicodeWidthStr;

/// Aligns rows in columns, indented by `indent` spaces. Rows may differ in length, and the last
/// cell of a row is not padded.
pub fn align_columns(indent: usize, rows: &[Vec<String>]) -> String {
    let widest = |column: usize| {
        let padded = rows.iter().filter(|row| column + 1 < row.len());
        padded.map(|row| row[column].width()).max().unwrap_or(0)
    };
    let widths: Vec<usize> =
        (0..rows.iter().map(Vec::len).max().unwrap_or(0)).map(widest).collect();
    rows.iter().map(|row| line(indent, row, &widths)).collect()
}

fn line(indent: usize, row: &[String], widths: &[usize]) -> String {
    let mut line = " ".repeat(indent);
    for (i, cell) in row.iter().enumerate() {
        line += cell;
        if i + 1 < row.len() {
            line += &" ".repeat(widths[i].saturating_sub(cell.width()) + 2);
        }
    }
    line.truncate(line.trim_end().len());
    line + "\n"
}

/// Formats virtual time, as in `137.250 ms`.
pub fn format_milliseconds(microseconds: u64) -> String {
    format!("{}.{:03} ms", microseconds / 1000, microseconds % 1000)
}

/// Replaces control characters with spaces, so that untrusted text cannot move the cursor or colour
/// the terminal.
pub fn replace_controls(text: &str) -> String {
    text.chars().map(|c| if c.is_control() { ' ' } else { c }).collect()
}

/// Writes control characters other than line feed and tab as `\u001b`, so that a terminal does not interpret them.
/// JSON keeps its meaning.
pub fn escape_controls(text: &str) -> Cow<'_, str> {
    let is_unsafe = |c: char| c.is_control() && !matches!(c, '\n' | '\t');
    if !text.contains(is_unsafe) {
        return Cow::Borrowed(text);
    }
    let mut escaped = String::with_capacity(text.len());
    for c in text.chars() {
        match is_unsafe(c) {
            true => escaped += &format!("\\u{:04x}", u32::from(c)),
            false => escaped.push(c),
        }
    }
    Cow::Owned(escaped)
}

/// Parses a size such as `500M` or `1.5GiB`. The units are powers of 1024, and a whole number
/// without a unit counts mebibytes.
pub fn parse_size(text: &str) -> Result<u64, String> {
    if let Ok(mebibytes) = text.trim().parse::<u64>() {
        return Ok(mebibytes.saturating_mul(1 << 20));
    }

    let text = text.trim().to_ascii_uppercase();
    let text = text.strip_suffix("IB").or(text.strip_suffix('B')).unwrap_or(&text);
    let mut units = [('K', 10), ('M', 20), ('G', 30), ('T', 40)].into_iter();
    let bytes = units.find_map(|(unit, shift)| {
        Some(text.strip_suffix(unit)?.trim().parse::<f64>().ok()? * (1u64 << shift) as f64)
    });
    let bytes = bytes.filter(|bytes| (f64::from(1 << 20)..=(1u64 << 60) as f64).contains(bytes));
    bytes
        .map(|bytes| bytes as u64)
        .ok_or_else(|| "expected a size of at least 1M, as in 500M or 8G".to_owned())
}

/// Formats a value as indented JSON, with sealed links.
///
/// # Errors
/// Never fails for the views of `wire`, whose map keys are strings.
pub fn format_json(value: &impl serde::Serialize) -> Result<String, serde_json::Error> {
    let json = serde_json::to_string_pretty(value)?;
    Ok(json.lines().map(|line| with_sealed_link(line) + "\n").collect())
}

/// Seals the string in a line of indented JSON, if it is a link. Views have them under many keys.
fn with_sealed_link(line: &str) -> String {
    let value =
        line.split_once(" \"#v1").and_then(|(key, rest)| Some((key, rest.rsplit_once('"')?)));
    match value.filter(|(_, (link, _))| !link.contains([' ', '\\'])) {
        Some((key, (link, comma))) => format!("{key} \"{}\"{comma}", seal(&format!("#v1{link}"))),
        None => line.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn row(cells: &[&str]) -> Vec<String> {
        cells.iter().map(ToString::to_string).collect()
    }

    #[test]
    fn size_has_a_unit_or_counts_mebibytes() {
        for (text, mebibytes) in
            [("500", 500), ("500M", 500), ("8g", 8192), ("1.5 GiB", 1536), ("2048kb", 2)]
        {
            assert_eq!(parse_size(text), Ok(mebibytes << 20), "{text}");
        }
        for text in ["", "500B", "G", "0M", "-1G", "1K", "nanG", "infG", "5X"] {
            assert!(parse_size(text).is_err(), "{text}");
        }
    }

    #[test]
    fn columns_align_wide_characters_and_short_rows() {
        let rows = [row(&["p0", "up", "a"]), row(&["协议", "b", "c"]), row(&["a long one"])];
        assert_eq!(align_columns(1, &rows), " p0    up  a\n 协议  b   c\n a long one\n");
    }

    #[test]
    fn printable_removes_control_characters() {
        assert_eq!(replace_controls("a\u{1b}[2J\n你好"), "a [2J 你好");
    }

    #[test]
    fn milliseconds_are_zero_padded() {
        assert_eq!(format_milliseconds(12_005), "12.005 ms");
    }
}
