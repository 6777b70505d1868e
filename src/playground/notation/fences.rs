//! Finds the fenced blocks of a Markdown document, by the rules of CommonMark. The command, the
//! editor and a paste all use this scanner, so they see the same blocks.

use bivalent_protocols::diagram::trace::is_header;
use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag};
use std::borrow::Cow;
use std::mem;
use std::ops::Range;

/// A fenced code block.
#[derive(Default)]
pub struct Fence {
    /// The line of the opening fence, counted from 1.
    pub line: usize,
    /// The text after the opening fence.
    pub info: String,
    /// The content, without the indentation and marks of enclosing lists and quotes.
    pub text: String,
    pub is_closed: bool,
    /// The bytes from the opening fence to the end of the closing one.
    pub range: Range<usize>,
    /// True if it is the first content of a list item.
    pub starts_item: bool,
}

impl Fence {
    pub fn is_in(&self, language: &str) -> bool {
        let own = self.info.split([' ', '\t', '{', ',']).next().unwrap_or_default();
        own.eq_ignore_ascii_case(language)
    }

    pub fn is_sequence_diagram(&self) -> bool {
        self.is_in("mermaid") && self.text.lines().any(is_header)
    }

    /// True if its author may expect a figure here, although CommonMark sees code of another kind.
    fn may_hide_figure(&self) -> bool {
        // In MyST, a fence such as ```{note} contains Markdown.
        let is_dialect = self.info.starts_with('{') || names(&self.info, "bivalent");
        let is_unmarked_diagram = self.text.trim_start().lines().next().is_some_and(is_header);
        let is_figure = self.is_in("bivalent") || self.is_in("mermaid");
        (is_dialect || is_unmarked_diagram) && !is_figure
    }
}

/// The fenced blocks of a document, in all languages.
pub struct Blocks {
    pub fences: Vec<Fence>,
    comments: Vec<Range<usize>>,
    /// The document, in which every line ends with a line feed.
    source: String,
}

impl Blocks {
    pub fn scan(source: &str) -> Self {
        // The parser does not end a line of code at a lone CR. The offsets stay the same.
        let lines: Vec<_> = source.split("\r\n").map(|part| part.replace('\r', "\n")).collect();
        let source = lines.join("\r\n");
        let start = body_start(&source);
        let mut events = Parser::new_ext(&source[start..], Options::ENABLE_FOOTNOTES)
            .into_offset_iter()
            .map(|(event, range)| (event, start + range.start..start + range.end));

        let mut fences: Vec<Fence> = Vec::new();
        let mut comments = Vec::new();
        let mut is_item_empty = false;
        while let Some((event, range)) = events.next() {
            let starts_item = mem::replace(&mut is_item_empty, event == Event::Start(Tag::Item));
            let is_html = event == Event::Start(Tag::HtmlBlock);
            if is_html && source[range.clone()].trim_start().starts_with("<!--") {
                comments.push(range.clone());
            }
            let Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) = event else { continue };

            let mut text = String::new();
            let mut end = source[range.clone()].find('\n').map_or(range.end, |it| range.start + it);
            while let Some((Event::Text(part), within)) = events.next() {
                text += &part;
                end = within.end;
            }

            let (line, counted) =
                fences.last().map_or((1, 0), |last| (last.line, last.range.start));
            fences.push(Fence {
                line: line + source[counted..range.start].matches('\n').count(),
                info: info.into_string(),
                text,
                is_closed: source.get(end..range.end).is_some_and(|rest| rest.contains(['`', '~'])),
                range,
                starts_item,
            });
        }
        Self { fences, comments, source }
    }

    /// Returns the lines that open a block only in a dialect of Markdown, such as that of MkDocs.
    pub fn skipped_blocks(&self, language: &str) -> Vec<usize> {
        self.lines_outside_code(|line| {
            let fence = line.trim_start_matches(|c: char| !c.is_alphabetic() && !"`~".contains(c));
            let info = fence.trim_start_matches(['`', '~']);
            let has_marks = fence.starts_with("```") || fence.starts_with("~~~");
            has_marks && !info.contains('`') && names(info, language)
        })
    }

    /// Returns the first lines of the sequence diagrams that are in no `mermaid` block, such as
    /// those in a shortcode.
    pub fn skipped_diagrams(&self) -> Vec<usize> {
        self.lines_outside_code(|line| line.split(['>', '}']).any(is_header))
    }

    /// Returns the numbers of the wanted lines. Comments and code only quote a block, so they are
    /// left out.
    pub(super) fn lines_outside_code(&self, is_wanted: impl Fn(&str) -> bool) -> Vec<usize> {
        let code = self.fences.iter().filter(|fence| !fence.may_hide_figure());
        let mut ignored: Vec<_> = code.map(|fence| fence.range.clone()).collect();
        ignored.extend(self.comments.iter().cloned());
        ignored.push(0..body_start(&self.source));
        ignored.sort_by_key(|range| range.end);

        let mut found = Vec::new();
        let mut start = 0;
        for (number, line) in (1..).zip(self.source.split_inclusive('\n')) {
            let end = start + line.trim_end().len();
            start += line.len();

            let nearest = ignored.get(ignored.partition_point(|range| range.end < end));
            let is_ignored = nearest.is_some_and(|range| range.start < end);
            if !is_ignored && is_wanted(line) {
                found.push(number);
            }
        }
        found
    }
}

/// Returns the blocks in `language` of a text that may be an excerpt. Those that CommonMark skips,
/// usually because they were copied with their indentation, come last.
pub(super) fn in_excerpt(text: &str, language: &str) -> Vec<Fence> {
    // Most large texts are logs.
    if !text.contains("```") && !text.contains("~~~") {
        return Vec::new();
    }

    let blocks = Blocks::scan(text);
    let skipped = blocks.skipped_blocks(language);
    let mut fences = blocks.fences;
    if let Some(first) = skipped.first() {
        let recovered = Blocks::scan(&unindented_from(&blocks.source, *first)).fences;
        fences.extend(recovered.into_iter().filter(|it| skipped.binary_search(&it.line).is_ok()));
    }
    fences.retain(|fence| fence.is_in(language));
    fences
}

/// Empties the lines before line `first`, and removes its indentation from the others.
fn unindented_from(text: &str, first: usize) -> String {
    let mut lines = text.trim_start_matches('\u{feff}').lines().skip(first - 1).peekable();
    let opening = lines.peek().copied().unwrap_or_default();
    let margin = &opening[..opening.len() - opening.trim_start().len()];

    let mut result = "\n".repeat(first - 1);
    for line in lines {
        result.extend([line.trim_prefix(margin), "\n"]);
    }
    result
}

/// Returns a document with empty lines in place of its HTML comments.
pub(super) fn without_comments(text: &str) -> Cow<'_, str> {
    if !text.contains("<!--") {
        return text.into();
    }

    let mut result = String::new();
    let mut copied = 0;
    for comment in Blocks::scan(text).comments {
        result += &text[copied..comment.start];
        copied = comment.end;
        result.extend(text[comment].matches('\n'));
    }
    (result + &text[copied..]).into()
}

/// True if the first word after a fence is `language`, as in Pandoc's `{.bivalent}`.
fn names(info: &str, language: &str) -> bool {
    let first = info.split(|c: char| !c.is_alphanumeric()).find(|word| !word.is_empty());
    first.is_some_and(|word| word.eq_ignore_ascii_case(language))
}

/// Returns the offset after the byte order mark and the front matter.
pub fn body_start(source: &str) -> usize {
    let text = source.trim_start_matches('\u{feff}');
    let start = source.len() - text.len();
    let mut lines = text.split_inclusive('\n');
    let Some(mark) = lines.next().filter(|line| ["---", "+++"].contains(&line.trim_end())) else {
        return start;
    };
    let mut end = start + mark.len();
    // A fence at the margin is not YAML, so the first line was a thematic break.
    for line in lines.take_while(|line| mark.starts_with('+') || !line.starts_with(['`', '~'])) {
        end += line.len();
        if line.trim_end() == mark.trim_end() {
            return end;
        }
    }
    start
}
