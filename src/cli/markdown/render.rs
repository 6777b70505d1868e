//! Writes a Markdown document with figures in place of its blocks.

use bivalent_playground::notation::fences::{Fence, body_start};
use pulldown_cmark::{Options, Parser, html};

/// Replaces each block by one line. Unlike a fence, that line needs blank lines around it.
pub fn replace(source: &str, replacements: &[(Fence, String)]) -> String {
    let has_text = |line: &str| line.contains(|c: char| !c.is_whitespace() && c != '>');
    let mut result = String::new();
    let mut copied = 0;
    for (Fence { range, starts_item, .. }, replacement) in replacements {
        let newline = ["\r\n", "\r"].into_iter().find(|it| source[range.clone()].contains(it));
        let newline = newline.unwrap_or("\n");
        let last = if newline == "\r" { '\r' } else { '\n' };
        result += &source[copied..range.start];
        let mut before = result.trim_start_matches('\u{feff}').rsplit(last);
        let prefix = before.next().unwrap_or_default().to_owned();
        // A prefix with text has a list marker, which starts a new block anyway. After a
        // marker on its own line, a blank line would end the item.
        if !starts_item && !has_text(&prefix) && before.next().is_some_and(has_text) {
            result.extend([newline, &prefix]);
        }
        result += replacement;
        if source[range.end..].split(last).nth(1).is_some_and(has_text) {
            result.extend([newline, prefix.replace(|c| c != '>' && c != '\t', " ").trim_end()]);
        }
        copied = range.end;
    }
    result + &source[copied..]
}

/// Renders a document, without its front matter, as the body of a web page.
pub fn to_html(source: &str) -> String {
    let options = Options::ENABLE_TABLES
        | Options::ENABLE_FOOTNOTES
        | Options::ENABLE_STRIKETHROUGH
        | Options::ENABLE_HEADING_ATTRIBUTES;
    let mut body = String::new();
    html::push_html(&mut body, Parser::new_ext(&source[body_start(source)..], options));
    body
}
