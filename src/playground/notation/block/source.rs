//! Expands a block in any notation into one with a link, a diagram or a line `program:`. The editor,
//! the command and the script all read blocks through [`Source::expand`].

use super::imported::ImportedBlock;
use super::resolver::has_property;
use crate::{Link, open_at_start};
use bivalent_history::lab::HistoryEditor;
use bivalent_protocols::python;
use bivalent_wire::link::block::{
    BlockError, BlockLines, FixComment, first_comment, is_bare_program, key_and_value,
    leading_settings, link_in, starts_program,
};
use bivalent_wire::link::figure::MAX_TITLE_CHARS;
use bivalent_wire::words::{Language, LocalizedError};
use bivalent_wire::{EditorLink, say};

/// A line, with the number of the author's line that it comes from. 0 stands for the whole text.
type Line = (String, usize);

/// The text of an ordinary block.
pub struct Source {
    pub text: String,
    /// The lines that were put before a bare program; otherwise empty.
    pub header: String,
    /// The warnings about lines that an imported notation has skipped.
    pub warnings: Vec<BlockError>,
    /// The file of a history of which the link holds only an excerpt.
    pub history_file: Option<Box<HistoryEditor>>,
    origins: Vec<usize>,
}

impl Source {
    pub fn expand(text: &str, language: Language) -> Result<Self, BlockError> {
        let (mut before, mut body) = (Vec::new(), lines_of(text, None));
        if let Some((number, link)) = editor_link(text) {
            let error = |message| BlockError { line: number, message };
            let linked = link.map_err(|why| error(why.explain(language)))?.text;
            let linked =
                linked.ok_or_else(|| error(EditorLink::NO_TEXT.say(language).to_owned()))?;
            body.remove(number - 1);
            (before, body) = (body, lines_of(&linked, Some(number)));
        }

        let source = joined(&body);
        let (mut header, mut warnings) = (Vec::new(), Vec::new());
        let mut history_file = None;
        if let Some(imported) = ImportedBlock::split(&source) {
            let (link, file) = imported.read(language).map_err(|error| relocate(error, &body))?;
            history_file = file;
            let unknown = imported.unknown_settings(language);
            warnings.extend(unknown.into_iter().map(|warning| relocate(warning, &body)));

            let lines = imported.items.into_iter().chain([(link.as_str(), imported.line)]);
            body = lines.map(|(text, line)| (text.to_owned(), origin(line, &body))).collect();
        } else if is_bare_program(&source) {
            let (settings, program) = source.split_at(leading_settings(&source).len());
            before.extend(body.drain(..settings.lines().count()));

            header = default_header(program, language).map_err(|error| relocate(error, &body))?;
            header.retain(|(line, _)| !is_overridden(line, &before));
            header.iter_mut().for_each(|(_, line)| *line = origin(*line, &body));
        }

        let all = [&before[..], &header, &body].concat();
        let origins = all.iter().map(|(_, origin)| *origin).collect();
        Ok(Self { text: joined(&all), header: joined(&header), warnings, history_file, origins })
    }

    pub fn is_bare(&self) -> bool {
        !self.header.is_empty()
    }

    /// Returns the author's line for a line of the block.
    pub fn line(&self, line: usize) -> usize {
        let Some(index) = line.checked_sub(1) else { return 0 };
        // An error at the end of a program is reported on the line after it.
        self.origins.get(index).or(self.origins.last()).copied().unwrap_or(0)
    }

    pub fn locate(&self, error: BlockError) -> BlockError {
        BlockError { line: self.line(error.line), ..error }
    }

    pub fn locate_all(&self, BlockLines { link, trace, items }: &BlockLines) -> BlockLines {
        BlockLines {
            link: link.map(|line| self.line(line)),
            trace: trace.map(|line| self.line(line)),
            items: items.iter().map(|(key, line)| (key.clone(), self.line(*line))).collect(),
        }
    }
}

/// Splits a text. Its lines come from the line `origin`, or else each from its own.
fn lines_of(text: &str, origin: Option<usize>) -> Vec<Line> {
    let line = |(number, line): (usize, &str)| (line.to_owned(), origin.unwrap_or(number));
    (1..).zip(text.lines()).map(line).collect()
}

/// Returns the author's line for one of `lines`, counted from 1.
fn origin(line: usize, lines: &[Line]) -> usize {
    lines.get(line.wrapping_sub(1)).map_or(0, |it| it.1)
}

fn relocate(error: BlockError, lines: &[Line]) -> BlockError {
    BlockError { line: origin(error.line, lines), ..error }
}

fn joined(lines: &[Line]) -> String {
    lines.iter().flat_map(|(line, _)| [line, "\n"]).collect()
}

type ReadLink = Result<EditorLink, bivalent_wire::link::fragment::FragmentError>;

/// Returns the block's link with its line, if it opens the editor.
fn editor_link(text: &str) -> Option<(usize, ReadLink)> {
    if is_bare_program(text) {
        return None;
    }
    let mut head = (1..).zip(text.lines().take_while(|line| !starts_program(line)));
    let (number, link) = head.find_map(|(number, line)| Some((number, link_in(line.trim())?)))?;
    Some((number, EditorLink::read(link)?))
}

/// Returns the lines that a bare program implies: its title, its search and its fixes.
fn default_header(source: &str, language: Language) -> Result<Vec<Line>, BlockError> {
    let translated = python::source_in_language(source, language);
    let shortened = |text: &str| text.chars().take(MAX_TITLE_CHARS).collect::<String>();
    let mut header = Vec::new();
    if let Some((line, title)) = first_comment(&translated) {
        header.push((format!("title: {}", shortened(title)), line));
    }

    // Without a property, every fix would seem to work.
    if declares_property(&translated) {
        header.push(("run: counterexample".to_owned(), 0));
        for (line, text) in (1..).zip(translated.lines()) {
            let Some(fix) = FixComment::of(text) else { continue };
            // The compiler warns about a setting that no link can change, and the other fixes remain.
            if !python::is_changeable_setting(fix.setting) {
                continue;
            }
            let value = opposite(fix, language).map_err(|message| BlockError { line, message })?;
            header.push((format!("what if: {}", shortened(fix.label)), line));
            header.push((format!("  {}: {value}", fix.setting), line));
        }
    }
    header.push(("program:".to_owned(), 0));
    Ok(header)
}

/// True for the title or the search of a default header, if the author has written that line.
fn is_overridden(line: &str, written: &[Line]) -> bool {
    let has_key = |line: &str, key: &str| {
        key_and_value(line).is_some_and(|(own, _)| own.eq_ignore_ascii_case(key))
    };
    let is_written = |key: &str| written.iter().any(|(line, _)| has_key(line, key));
    ["title", "run"].into_iter().any(|key| line.starts_with(key) && is_written(key))
}

fn declares_property(source: &str) -> bool {
    let Ok(scenario) = python::scenario_of(source) else { return false };
    open_at_start(Link { scenario, checks: Vec::new() }).is_ok_and(|run| has_property(&run))
}

/// Returns the value that a fix gives its setting.
fn opposite(fix: FixComment<'_>, language: Language) -> Result<&'static str, String> {
    let setting = fix.setting;
    match fix.value {
        "False" => Ok("on"),
        "True" => Ok("off"),
        _ => Err(say!(
            language,
            "A fix switches a setting on or off. Write `{setting}: setting = False`, and test it with `if {setting}:`.",
            "修复只能打开或关闭一个设置项。请写成 `{setting}: setting = False`，再用 `if {setting}:` 判断。"
        )),
    }
}
