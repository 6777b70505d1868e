//! Finds the sequence diagrams in a text, which may be a Markdown document.

use super::fences::without_comments;
use bivalent_protocols::diagram::trace::is_header;
use bivalent_session::TracePart;

/// Removes indentation and the markers of block quotes.
fn unquoted(line: &str) -> &str {
    line.trim_start_matches(|it: char| it.is_whitespace() || it == '>')
}

/// True for a line that begins or ends a diagram in Markdown, HTML, or a shortcode of Hugo or Zola.
pub fn is_fence(line: &str) -> bool {
    let fences = ["```", "~~~", ":::", "{{<", "{{%", "{%", "<pre", "</pre", "<div", "</div"];
    fences.iter().any(|fence| unquoted(line).starts_with(fence))
}

/// Returns the diagrams, each with the heading above it as its title.
pub fn diagrams(text: &str) -> Vec<TracePart> {
    if !text.lines().any(|line| is_header(unquoted(line))) {
        return Vec::new();
    }

    let text = without_comments(text);
    let lines: Vec<&str> = text.lines().collect();
    let (mut found, mut offset, mut title) = (Vec::new(), 0, "");
    for block in lines.split(|line| is_fence(line)) {
        if let Some(header) = block.iter().find(|line| is_header(unquoted(line))) {
            let margin = &header[..header.len() - unquoted(header).len()];
            let bare = block.iter().map(|line| line.strip_prefix(margin).unwrap_or(unquoted(line)));
            let source = bare.flat_map(|line| [line, "\n"]).collect();
            found.push(TracePart { title: super::shortened(title, 80), source, offset });
        } else if let Some(heading) = block.iter().rfind(|line| line.starts_with('#')) {
            title = heading.trim_matches(['#', ' ']);
        }
        offset += block.len() as u32 + 1;
    }
    found
}
