//! Converts what is pasted into the editor to the text of a block.

use super::imported::ImportedBlock;
use crate::Document;
use crate::notation::{fences, markdown};
use bivalent_protocols::python;
use bivalent_session::story;
use bivalent_wire::EditorLink;
use bivalent_wire::link::block::{Block, Subject, link_in, starts_function, starts_with_settings};
use bivalent_wire::link::figure::MAX_TITLE_CHARS;
use bivalent_wire::link::fragment::LinkEncoding;
use bivalent_wire::words::Language;

/// Returns the block that stands for a document, a link or a log, or `None` if the text is to be read
/// as it is.
pub fn to_block(text: &str, language: Language) -> Option<String> {
    let unfenced = best_block(text);
    let inner = unfenced.as_deref().unwrap_or(text);
    convert(inner, language).or(unfenced).filter(|block| block != text)
}

/// Returns a document's first figure, or else its first sequence diagram or program.
fn best_block(text: &str) -> Option<String> {
    // A diagram without fences is the text itself, and so are the lines of a block around it.
    if !text.lines().any(markdown::is_fence) || is_program_with_snippet(text) {
        return None;
    }

    let first_in = |language| Some(fences::in_excerpt(text, language).into_iter().next()?.text);
    let first_diagram = || Some(markdown::diagrams(text).into_iter().next()?.source);
    let first_program = || first_in("python").or_else(|| first_in("py"));
    first_in("bivalent").or_else(first_diagram).or_else(first_program)
}

/// True if a function is defined outside the fences. The text is then a program into which something
/// was pasted, and an error at the fence is better than a verdict on that snippet.
fn is_program_with_snippet(text: &str) -> bool {
    let blocks = fences::Blocks::scan(text);
    let is_definition =
        |line: &str| starts_function(line) && !line.starts_with(char::is_whitespace);
    let Some(first) = blocks.lines_outside_code(is_definition).first().copied() else {
        return false;
    };

    // A post may also show code in a shortcode or an HTML tag.
    let is_markup = |line: &str| markdown::is_fence(line) && !line.contains(['`', '~']);
    let skipped = ["bivalent", "python", "py"].map(|language| blocks.skipped_blocks(language));
    let has_skipped_block = skipped.concat().iter().any(|line| *line < first);
    !has_skipped_block && !text.lines().take(first).any(is_markup)
}

fn convert(text: &str, language: Language) -> Option<String> {
    let is_one_line = text.trim().lines().count() == 1;
    let document = match link_in(text.trim()).filter(|_| is_one_line) {
        Some(link) => match EditorLink::read(link) {
            Some(link) => return link.ok()?.text,
            None => Document::open(link),
        },
        None if Subject::of(text).is_some() || starts_with_settings(text) => return None,
        // A conversion would drop a misspelt setting without its warning.
        None if has_unknown_settings(text, language) => return None,
        None => match Document::import_in(text, 0, language) {
            // The link would replace the history by a part of it.
            Ok(Document::History(history)) if history.is_excerpt() => return None,
            imported => imported,
        },
    };
    block_of(document.ok()?, language)
}

fn has_unknown_settings(text: &str, language: Language) -> bool {
    ImportedBlock::split(text).is_some_and(|block| !block.unknown_settings(language).is_empty())
}

/// Returns the block that shows a document, with its program or trace as plain text.
fn block_of(mut document: Document, language: Language) -> Option<String> {
    let mut block = Block::of_link(&document.link(LinkEncoding::Readable), language).ok()?;
    block.figure.what_ifs.iter_mut().flatten().for_each(|what_if| what_if.remove_judged_run());
    let Ok(run) = document.run(language) else { return Some(block.to_string()) };

    // A trace has as many processes as it names.
    if run.trace().is_some() {
        block.set_link_field("n", "");
    }
    // The figure of a whole trace grows when its author adds lines.
    if run.trace().is_some_and(|trace| [0, trace.last_step()].contains(&run.current_step())) {
        block.remove_at();
    }
    let Some(program) = run.view_without_outcome(language).program else {
        // A link alone would not show its author where to type.
        if block.trace.is_none() && block.figure.title.is_none() {
            let end = run.shared_end();
            let told = story(run.link().scenario, Some(end), language);
            let title = told.ok().map(|story| story.title);
            block.figure.title = title.filter(|title| title.chars().count() <= MAX_TITLE_CHARS);
        }
        return Some(block.without_needless_link());
    };

    let scenario = run.link().scenario;
    let plain = python::scenario_of(&program.source).ok()?;
    let is_plain = scenario.changed() == plain.changed()
        && scenario.interventions.is_empty()
        && block.figure.fields().is_empty();
    Some(if is_plain { program.source } else { block.with_program(&program.source) })
}
