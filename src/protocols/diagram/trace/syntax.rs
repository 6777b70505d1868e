//! Reads the statements of Mermaid's `sequenceDiagram`.

use super::TraceError;
use super::arrow::Arrow;
use bivalent_wire::phrase;
use bivalent_wire::view::trace::NoteForm;
use bivalent_wire::words::Phrase;

const HEADER: &str = "sequenceDiagram";

const DIRECTIVES: [&str; 9] =
    ["delay", "deliver", "drop", "crash", "recover", "also", "at", "caption", "log"];

/// The maximum length of a line, in bytes.
const MAX_LINE_BYTES: usize = 8000;

/// The named character references that diagrams commonly use.
const ENTITIES: [(&str, char); 9] = [
    ("lt", '<'),
    ("gt", '>'),
    ("amp", '&'),
    ("quot", '"'),
    ("apos", '\''),
    ("nbsp", ' '),
    ("emsp", ' '),
    ("rarr", '→'),
    ("infin", '∞'),
];

const NO_HEADER: Phrase =
    phrase!("a diagram begins with `sequenceDiagram`", "时序图应以 `sequenceDiagram` 开头");
const TEXT_ABOVE: Phrase = phrase!(
    "a diagram begins here, but `…` above it is no part of it. Copy the diagram by itself, or put it in a `mermaid` block of Markdown",
    "时序图从这里开始，但上面的 `…` 不是它的一部分。请单独复制这张图，或者把它放进 Markdown 的 `mermaid` 代码块"
);
const UNSUPPORTED: Phrase = phrase!(
    "unsupported syntax `…`. Write a message as `A->>B: text`, and a note as `Note over A: text`",
    "不支持的语法 `…`。消息应写成 `A->>B: 文字`，注释应写成 `Note over A: 文字`"
);
const LONG_LINE: Phrase = phrase!("a line has at most 8,000 bytes", "每行最多 8,000 字节");
const UNCLOSED: Phrase = phrase!("the closing `…` is missing", "缺少结尾的 `…`");

pub enum Statement<'a> {
    Header,
    Title(&'a str),
    Participant(Declaration<'a>),
    /// A participant whose lifeline begins at the next arrow.
    Create(Declaration<'a>),
    /// A participant whose lifeline ends at the next arrow.
    Destroy(&'a str),
    Activate(&'a str),
    Deactivate(&'a str),
    /// The arguments of `autonumber`.
    Autonumber(&'a str),
    Arrow(Arrow<'a>),
    Note {
        form: NoteForm,
        /// The participants, separated by commas.
        over: &'a str,
        text: &'a str,
    },
    /// The start of a block, with its heading.
    Open(&'a str),
    /// The start of a `rect`, with its colour.
    Rect(&'a str),
    /// The start of a `box`, with its colour and title.
    Box(&'a str),
    /// The heading of a block's next branch.
    Branch(&'a str),
    End,
    /// The name and the argument of a `%% @` comment.
    Directive(&'a str, &'a str),
    /// The name in a `%% @` comment that is no directive.
    UnknownDirective(&'a str),
    /// A comment, or a statement that draws nothing.
    Ignored,
}

/// The declaration of a participant.
#[derive(Clone, Copy)]
pub struct Declaration<'a> {
    pub id: &'a str,
    pub name: &'a str,
    /// The type, such as `actor` or `database`; empty for an ordinary participant.
    pub kind: &'a str,
}

/// True for the line that begins a sequence diagram.
pub fn is_header(line: &str) -> bool {
    after_header(line.trim()).is_some()
}

/// Returns the statements that follow the header on its line.
fn after_header(line: &str) -> Option<&str> {
    let rest = strip_word(line, HEADER).filter(|_| first_word(line).0.len() == HEADER.len())?;
    let is_code =
        rest.starts_with([';', '%']) || rest.len() <= MAX_LINE_BYTES && statements(rest).is_some();
    is_code.then_some(rest)
}

/// Returns the numbered lines. The configuration of a participant, `@{…}`, may span several.
fn logical_lines(mut rest: &str) -> impl Iterator<Item = (u32, &str)> {
    let mut next_number = 1;
    std::iter::from_fn(move || {
        let first = rest.split_inclusive('\n').next()?;
        let keyword = first_word(first.trim_matches(is_blank)).0;
        let declares = ["participant", "actor", "create"]
            .iter()
            .any(|word| word.eq_ignore_ascii_case(keyword));
        let start = first.find("@{").filter(|_| declares && !first.contains('}'));
        let brace = start.and_then(|start| Some(start + 2 + rest[start + 2..].find(['{', '}'])?));
        let closing = brace.filter(|brace| rest[*brace..].starts_with('}')).unwrap_or(0);
        let end = rest[closing..].find('\n').map_or(rest.len(), |length| closing + length + 1);
        let (number, line) = (next_number, &rest[..end]);
        next_number += line.lines().count() as u32;
        rest = &rest[end..];
        Some((number, line.trim_matches(is_blank)))
    })
}

/// Calls `visit` with each statement and its line.
pub fn read<'a>(
    source: &'a str,
    visit: &mut dyn FnMut(u32, Statement<'a>) -> Result<(), TraceError>,
) -> Result<(), TraceError> {
    let mut lines = logical_lines(source);
    let mut has_header = false;
    while let Some((number, mut line)) = lines.next() {
        let error = |message, subject| TraceError::new(message, subject).at(number);
        let closing = match line {
            "---" if !has_header => Some("---"),
            _ if line.starts_with("%%{") && !line.contains("}%%") => Some("}%%"),
            _ if line.starts_with("accDescr") && line.ends_with('{') => Some("}"),
            _ => None,
        };
        if let Some(closing) = closing {
            loop {
                let (number, line) = lines.next().ok_or_else(|| error(UNCLOSED, closing))?;
                match line.strip_prefix("title:") {
                    Some(title) => visit(number, Statement::Title(unquoted(title)))?,
                    None if line.ends_with(closing) => break,
                    None => {}
                }
            }
            continue;
        }
        if let Some(rest) = after_header(line).filter(|_| !has_header) {
            (has_header, line) = (true, rest);
        }
        // An exported diagram has its link in a comment, which can be long.
        if line.len() > MAX_LINE_BYTES && !matches!(statement(line), Some(Statement::Ignored)) {
            return Err(error(LONG_LINE, ""));
        }
        let unknown = || {
            if has_header { error(UNSUPPORTED, line) } else { before_header(source, number, line) }
        };
        for statement in statements(line).ok_or_else(unknown)? {
            match statement {
                Statement::Ignored => {}
                Statement::UnknownDirective(_) if !has_header => {}
                Statement::Header if has_header => return Err(error(UNSUPPORTED, line)),
                Statement::Header => has_header = true,
                _ if has_header => visit(number, statement).map_err(|it| it.at(number))?,
                _ => return Err(before_header(source, number, line)),
            }
        }
    }
    has_header.ok_or_else(|| TraceError::new(NO_HEADER, "").at(1))
}

/// Returns the error for a line that precedes the header. If a header follows, the text may be in
/// another markup, and its reader needs the line of the diagram.
fn before_header(source: &str, number: u32, text: &str) -> TraceError {
    match (1..).zip(source.lines()).find(|(_, line)| is_header(line)) {
        Some((header, _)) => TraceError::new(TEXT_ABOVE, text).at(header),
        None => TraceError::new(NO_HEADER, "").at(number),
    }
}

fn is_blank(letter: char) -> bool {
    letter.is_whitespace() || matches!(letter, '\u{feff}' | '\u{200b}' | '\u{1a}')
}

/// Splits a line at its semicolons, unless they turn out to be part of a text.
fn statements(line: &str) -> Option<Vec<Statement<'_>>> {
    let ends_entity = |end: usize| {
        line[..end].trim_end_matches(|it: char| it.is_ascii_alphanumeric()).ends_with(['#', '&'])
    };
    let code = line.split("%%").next().unwrap_or_default();
    let ends = code.match_indices(';').map(|(end, _)| end).filter(|end| !ends_entity(*end));
    let mut start = 0;
    let parts =
        ends.chain([line.len()]).map(|end| &line[std::mem::replace(&mut start, end + 1)..end]);
    let all: Option<Vec<_>> = parts.map(|part| statement(part.trim())).collect();
    all.or_else(|| Some(vec![statement(line)?]))
}

fn statement(text: &str) -> Option<Statement<'_>> {
    if let Some(comment) = text.strip_prefix("%%") {
        let directive = comment.trim_start().strip_prefix('@').map(first_word);
        return Some(match directive {
            Some((name, argument)) if DIRECTIVES.contains(&name) => {
                Statement::Directive(name, argument)
            }
            Some((name, _)) if !name.is_empty() => Statement::UnknownDirective(name),
            _ => Statement::Ignored,
        });
    }
    if text.is_empty() || text.starts_with(['#', '%']) {
        return Some(Statement::Ignored);
    }
    let (word, rest) = first_word(text);
    // A participant may be named like a keyword.
    if let Some(arrow) = Arrow::read(text).filter(|_| rest.starts_with(['-', '<'])) {
        return Some(Statement::Arrow(arrow));
    }
    let is_alone = rest.is_empty() || rest.starts_with(['%', '#']);
    let argument = rest.split("%%").next().unwrap_or_default().trim();
    Some(match word.to_ascii_lowercase().as_str() {
        "sequencediagram" if is_alone => Statement::Header,
        "title" => Statement::Title(rest.trim_start_matches(':')),
        "participant" | "actor" => Statement::Participant(declaration(text)?),
        "create" => Statement::Create(declaration(rest)?),
        "destroy" => Statement::Destroy(argument),
        "activate" => Statement::Activate(argument),
        "deactivate" => Statement::Deactivate(argument),
        "autonumber" => Statement::Autonumber(argument),
        "note" => {
            let (place, text) = split_text(rest)?;
            let sides = [
                ("over", NoteForm::Over),
                ("left of", NoteForm::Left),
                ("right of", NoteForm::Right),
            ];
            let note =
                |(side, form)| Some(Statement::Note { form, over: strip_word(place, side)?, text });
            sides.into_iter().find_map(note)?
        }
        "loop" | "alt" | "opt" | "par" | "par_over" | "critical" | "break" => Statement::Open(text),
        "rect" => Statement::Rect(argument),
        "box" => Statement::Box(argument),
        "else" | "and" | "option" => Statement::Branch(text),
        "end" if is_alone => Statement::End,
        "link" | "links" | "properties" | "details" | "acctitle" | "accdescr" => Statement::Ignored,
        _ => Statement::Arrow(Arrow::read(text)?),
    })
}

pub fn first_word(text: &str) -> (&str, &str) {
    let end = text.find(|it: char| !it.is_alphanumeric() && it != '_').unwrap_or(text.len());
    (&text[..end], text[end..].trim())
}

/// Removes a prefix in any case, and the spaces after it.
fn strip_word<'a>(text: &'a str, word: &str) -> Option<&'a str> {
    let (start, rest) = text.split_at_checked(word.len())?;
    start.eq_ignore_ascii_case(word).then(|| rest.trim_start())
}

pub fn split_text(statement: &str) -> Option<(&str, &str)> {
    statement.split_once([':', '：'])
}

fn unquoted(text: &str) -> &str {
    let text = text.trim();
    let mut quotes = ['"', '\''].into_iter();
    quotes.find_map(|quote| text.strip_circumfix(quote, quote)).unwrap_or(text)
}

fn declaration(text: &str) -> Option<Declaration<'_>> {
    let actor = strip_word(text, "actor");
    let text = actor.or_else(|| strip_word(text, "participant"))?.split(" %%").next()?;
    let (id, alias) = split_alias(text);
    let (id, settings, alias) = match text.split_once("@{").filter(|_| id.contains("@{")) {
        Some((id, rest)) => {
            let (settings, after) = rest.split_once('}').unwrap_or(("", rest));
            (id.trim(), settings, split_alias(after).1)
        }
        None => (id.trim(), "", alias),
    };
    let name = unquoted(alias.or_else(|| setting(settings, "alias")).unwrap_or(id));
    let kind = setting(settings, "type").or(actor.map(|_| "actor"));
    let kind = kind.filter(|kind| *kind != "participant").unwrap_or_default();
    (!id.is_empty()).then_some(Declaration { id, name, kind })
}

/// Splits a text at the word `as`.
fn split_alias(text: &str) -> (&str, Option<&str>) {
    let split = text.match_indices(char::is_whitespace).find_map(|(end, space)| {
        let (word, name) = first_word(&text[end + space.len()..]);
        (word.eq_ignore_ascii_case("as") && !name.is_empty()).then_some((&text[..end], Some(name)))
    });
    split.unwrap_or((text, None))
}

/// Returns the value of a key in a participant's configuration, which is JSON or YAML.
fn setting<'a>(settings: &'a str, key: &str) -> Option<&'a str> {
    let value = settings.match_indices(key).find_map(|(start, _)| {
        settings[start + key.len()..].trim_start_matches(['"', '\'', ' ']).strip_prefix(':')
    });
    let value = value?.trim_start();
    let value = match value.chars().next()? {
        quote @ ('"' | '\'') => value[1..].split(quote).next(),
        _ => value.split([',', '\n']).next(),
    };
    value.map(str::trim).filter(|value| !value.is_empty())
}

/// Converts Mermaid's line breaks and character references to plain text.
pub fn plain_text(text: &str) -> String {
    let text = text.trim();
    let mut rest = text.strip_prefix("wrap:").or(text.strip_prefix("nowrap:")).unwrap_or(text);
    let mut plain = String::with_capacity(rest.len());
    while let Some(first) = rest.chars().next() {
        let after = &rest[first.len_utf8()..];
        let special = match first {
            '<' => line_break(after),
            '#' | '&' => entity(after.strip_prefix('#').filter(|_| first == '&').unwrap_or(after)),
            _ => None,
        };
        let (letter, after) = special.unwrap_or((first, after));
        let is_unprintable = letter.is_control() || matches!(letter, '\u{fffe}' | '\u{ffff}');
        plain.push(if is_unprintable && letter != '\n' { ' ' } else { letter });
        rest = after;
    }
    plain.trim().to_owned()
}

fn line_break(text: &str) -> Option<(char, &str)> {
    let rest = strip_word(text.trim_start_matches('/'), "br")?;
    Some(('\n', rest.trim_start_matches('/').strip_prefix('>')?))
}

fn entity(text: &str) -> Option<(char, &str)> {
    let (name, rest) = text.split_at(text.find(|it: char| !it.is_ascii_alphanumeric())?);
    let named = || Some(ENTITIES.iter().find(|it| it.0 == name)?.1);
    Some((name.parse().ok().and_then(char::from_u32).or_else(named)?, rest.strip_prefix(';')?))
}
