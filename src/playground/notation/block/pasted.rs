//! Chooses the block that a file or a pasted text stands for.

use super::imported::ImportedBlock;
use super::{resolve_block, without_files};
use crate::notation::fences::{self, Fence};
use crate::notation::{MAX_BYTES, NotationError, markdown};
use bivalent_protocols::diagram::trace::is_header;
use bivalent_wire::EditorLink;
use bivalent_wire::link::block::{
    BlockError, Subject, is_bare_program, leading_settings, link_in, program_file, starts_function,
    starts_program, starts_with_settings,
};
use bivalent_wire::words::Language;

/// Returns the link of the first of the [`main_blocks`], or `None` if there is none.
pub fn read_pasted(text: &str, language: Language) -> Option<Result<String, NotationError>> {
    let block = main_blocks(text).into_iter().next()?;
    let resolved = resolve_block(&block.text, language, &|_| without_files(language));
    Some(resolved.map(|it| it.link).map_err(|BlockError { line, message }| {
        let line = (line > 0).then_some((block.line + line) as u32);
        NotationError::new(line, |_| message.clone())
    }))
}

/// Returns the `bivalent` blocks that have a program, or else all of them. The text is a Markdown
/// document, or one block without fences.
pub fn main_blocks(text: &str) -> Vec<Fence> {
    if text.len() > MAX_BYTES {
        return Vec::new();
    }

    let mut blocks = fences::in_excerpt(text, "bivalent");
    if blocks.is_empty() {
        return Vec::from_iter(unfenced(text));
    }

    if blocks.iter().any(has_program) {
        blocks.retain(has_program);
    } else if markdown::diagrams(text).iter().any(|diagram| diagram.pack().is_ok()) {
        // Such a document opens as its diagrams, among which the user can choose.
        blocks.clear();
    }
    blocks
}

fn has_program(Fence { text, .. }: &Fence) -> bool {
    let names_program = |line: &str| {
        starts_program(line) || program_file(line).is_some() || EditorLink::read(line).is_some()
    };
    text.lines().any(names_program) || is_bare_program(text)
}

/// Returns a whole text as a block, if it has lines that only a block has.
fn unfenced(text: &str) -> Option<Fence> {
    let text = fences::without_comments(text);
    let is_block = has_program_line(&text) || has_settings(&text);
    is_block.then(|| Fence { text: text.to_string(), ..Fence::default() })
}

/// True if the line `program:` precedes a function. A log or a diagram may have such a line too.
fn has_program_line(text: &str) -> bool {
    let mut rest = text.lines().skip_while(|line| !starts_program(line) && !is_header(line));
    rest.next().is_some_and(starts_program) && rest.any(starts_function)
}

/// True if settings follow a link, or precede any notation.
fn has_settings(text: &str) -> bool {
    let (first, rest) = text.trim_start().split_once('\n').unwrap_or_default();
    if link_in(first.trim()).is_some() {
        return !leading_settings(rest).is_empty();
    }

    // The front matter of a post may begin with its title too.
    starts_with_settings(text)
        && !text.lines().any(markdown::is_fence)
        && (Subject::of(text).is_some() || ImportedBlock::split(text).is_some())
}
