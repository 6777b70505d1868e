//! Generates `embed/embed.d.ts`: the hand-written types of the custom element, then every type
//! reachable from a [`Command`] or an [`Answer`]. With `BIVALENT_BLESS=1` the file is written;
//! otherwise it is compared.

use crate::{Answer, Command};
use std::{collections::BTreeMap, env, fs};
use ts_rs::{Config, TS, TypeVisitor};

const ELEMENT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../embed/element.d.ts");
const PACKAGE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../embed/embed.d.ts");
/// The maximum line length of a declaration.
const WIDTH: usize = 100;

#[test]
fn embed_declarations_match_wire_types() {
    let element = fs::read_to_string(ELEMENT).expect("the element's types are there");
    let (imports, element) = element.split_once("\n\n").expect("its imports come first");
    assert!(imports.starts_with("import type {"), "{imports}");
    let written = format!("{HEAD}\n{element}{}", Declarations::for_wire_types());
    if env::var_os("BIVALENT_BLESS").is_some() {
        fs::write(PACKAGE, written).expect("the file can be written");
    } else {
        let on_disk = fs::read_to_string(PACKAGE).expect("the package's types are there");
        assert!(
            on_disk == written,
            "embed/embed.d.ts is not what the Rust types say: BIVALENT_BLESS=1 writes it"
        );
    }
}

const HEAD: &str = "\
// Types of <bivalent-run> and of `window.bivalent`, which offer the same.
//
//   import \"bivalent-run\";
//   import type { BivalentRun } from \"bivalent-run\";
//
// Generated from element.d.ts and the Rust types of src/wire/.
";

/// TypeScript declarations of the visited types and their dependencies, by name.
struct Declarations {
    config: Config,
    texts: BTreeMap<String, String>,
}

impl Declarations {
    fn for_wire_types() -> String {
        let config = Config::new().with_large_int("number");
        let mut all = Self { config, texts: BTreeMap::new() };
        all.visit::<Command>();
        all.visit::<Answer>();
        all.texts.into_values().collect()
    }
}

impl TypeVisitor for Declarations {
    fn visit<T: TS + 'static + ?Sized>(&mut self) {
        let name = T::ident(&self.config);
        if T::output_path().is_none() || self.texts.contains_key(&name) {
            return;
        }
        let docs = comment(&T::docs().unwrap_or_default(), 0);
        let text = T::inline(&self.config);
        let declaration = match layout(&text, 0) {
            // Unlike a type, users can extend an interface.
            object if text.starts_with('{') && split(&text, '|').len() == 1 => {
                format!("interface {name} {object}")
            }
            lines if lines.starts_with('\n') => format!("type {name} ={lines};"),
            line => format!("type {name} = {line};"),
        };
        self.texts.insert(name, format!("\n{docs}export {declaration}\n"));
        T::visit_dependencies(self);
    }
}

/// Formats a one-line type from ts-rs. A long type gets one member or alternative per line.
fn layout(text: &str, indent: usize) -> String {
    let space = " ".repeat(indent);
    let fits = |line: &str| !line.contains('\n') && indent + line.len() <= WIDTH;
    let alternatives = split(text, '|');
    if alternatives.len() > 1 {
        let parts: Vec<_> = alternatives.iter().map(|part| layout(part, indent + 4)).collect();
        let line = parts.join(" | ");
        let lines = parts.iter().map(|part| format!("\n{space}  | {part}"));
        return if fits(&line) { line } else { lines.collect() };
    }
    let Some(members) = text.strip_circumfix('{', '}') else {
        return text.to_owned();
    };
    let members: Vec<_> = split(members, ',').iter().map(|text| member(text, indent + 2)).collect();
    let line = format!("{{ {} }}", members.join("; "));
    let lines = members.iter().map(|member| format!("{space}  {member};\n"));
    if fits(&line) { line } else { format!("{{\n{}{space}}}", lines.collect::<String>()) }
}

/// Formats an object member with its comment, removing needless quotes around its name.
fn member(text: &str, indent: usize) -> String {
    let comment_and_member = text.strip_prefix("/**").and_then(|text| text.split_once("*/"));
    let (docs, text) = match comment_and_member {
        Some((docs, text)) => (comment(docs, indent) + &" ".repeat(indent), text.trim()),
        None => (String::new(), text),
    };
    let (name, value) = text.split_once(": ").expect("a member has a type");
    format!("{docs}{}: {}", name.trim_matches('"'), layout(value, indent))
}

/// Formats a doc comment from ts-rs. A single-line comment stays on one line.
fn comment(text: &str, indent: usize) -> String {
    let space = " ".repeat(indent);
    let lines = text.lines().map(|line| line.trim().trim_start_matches(['/', '*']).trim());
    let lines: Vec<_> = lines.filter(|line| !line.is_empty()).collect();
    match lines[..] {
        [] => String::new(),
        [line] => format!("/** {line} */\n"),
        _ => format!("/**\n{space} * {}\n{space} */\n", lines.join(&format!("\n{space} * "))),
    }
}

/// Splits a type at the separators that are outside brackets and comments.
fn split(text: &str, separator: char) -> Vec<&str> {
    let mut parts = Vec::new();
    let mut start = 0;
    let mut depth = 0;
    let mut is_comment = false;
    for (at, c) in text.char_indices() {
        is_comment = match &text[at..] {
            rest if rest.starts_with("/*") => true,
            rest if rest.starts_with("*/") => false,
            _ => is_comment,
        };
        match c {
            _ if is_comment => {}
            '{' | '[' | '(' | '<' => depth += 1,
            '}' | ']' | ')' | '>' => depth -= 1,
            _ if c == separator && depth == 0 => {
                parts.push(&text[start..at]);
                start = at + c.len_utf8();
            }
            _ => {}
        }
    }
    parts.push(&text[start..]);
    parts.into_iter().map(str::trim).filter(|part| !part.is_empty()).collect()
}
