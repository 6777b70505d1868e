//! Loads the user-written program in a scenario URL: unpacks and compiles it, and derives its
//! parameters, inputs and message kinds.

use super::messages::InternedName;
use bivalent_engine::run::{InputSpec, Parameter};
use bivalent_python::{self as language, Diagnostic, Program, Value, Variable};
use bivalent_wire::link::fragment::unpack;
use bivalent_wire::words::{Language, Phrase, join_chinese};
use bivalent_wire::{DiagnosticView, ParameterGroup, phrase, say};
use std::sync::{Arc, Mutex, PoisonError};

/// The maximum value of a numeric setting or input.
const MAX_NUMBER: u32 = 1_000_000;

/// The number of compiled programs cached: enough for two branches and the latest edits.
const CACHE_SIZE: usize = 8;

/// The URL query keys that all runs use, which a program's settings may not use as names.
const RESERVED_KEYS: [&str; 17] = [
    "n", "seed", "schedule", "crashes", "loss", "dup", "reorder", "jitter", "fifo", "storm",
    "name", "do", "at", "d", "notes", "lang", "code",
];

/// A kind of message: (identifier, title).
pub type MessageKind = (&'static str, Phrase);

/// A program's source, its compilation result and its protocol metadata.
pub struct LoadedProgram {
    pub source: String,
    pub program: Result<Arc<Program>, Vec<Diagnostic>>,
    pub parameters: &'static [Parameter],
    pub inputs: &'static [InputSpec],
    pub kinds: &'static [MessageKind],
}

/// Unpacks and compiles the program in the `code` parameter of a scenario URL. Compiling takes
/// longer than a simulation step, so recent results are cached.
pub fn load_program(code: &str) -> Arc<LoadedProgram> {
    static CACHE: Mutex<Vec<(Arc<str>, Arc<LoadedProgram>)>> = Mutex::new(Vec::new());

    // The flag keeps the parser and the interpreter out of the small engines, whoever calls this.
    let code = crate::parts::python::PART.require(code);

    let mut read = CACHE.lock().unwrap_or_else(PoisonError::into_inner);
    let index = read.iter().position(|(known, _)| **known == *code);
    let (key, loaded) = match index {
        Some(index) => read.remove(index),
        None => (code.into(), Arc::new(compile(unpack(code).unwrap_or_default()))),
    };
    read.push((key, loaded.clone()));
    if read.len() > CACHE_SIZE {
        read.remove(0);
    }
    loaded
}

/// Returns the program in a `code` parameter, or `None` if it has errors.
pub fn compiled(code: &str) -> Option<Arc<Program>> {
    load_program(code).program.as_ref().ok().cloned()
}

fn compile(source: String) -> LoadedProgram {
    let program = language::compile(&source);
    let Ok(compiled) = &program else {
        return LoadedProgram { source, program, parameters: &[], inputs: &[], kinds: &[] };
    };

    let parameters = compiled.settings().filter_map(|(one, value)| parameter(&one.name, &value));
    let inputs = compiled.inputs.iter().map(|one| input(&one.name, one.fields.first()));
    let kind = |name| (InternedName::new(name).0, kind_title(compiled, name, str::to_owned));
    let kinds = compiled.messages.iter().map(|one| kind(&one.name));
    LoadedProgram {
        parameters: intern(&PARAMETERS, parameters.collect()),
        inputs: intern(&INPUTS, inputs.collect()),
        kinds: intern(&KINDS, kinds.collect()),
        source,
        program,
    }
}

/// Converts an identifier to a display title by replacing underscores with spaces. The title is not
/// translated.
pub fn identifier_title(name: &str) -> Phrase {
    let words = InternedName::new(&name.replace('_', " ")).0;
    Phrase { en: words, zh: words }
}

/// Returns the display title of a kind of message. `mark` is applied to the author's part of it.
pub fn kind_title(program: &Program, kind: &str, mark: fn(&str) -> String) -> Phrase {
    title(|language| match language::answered_kind(kind) {
        Some(request) => {
            let request = mark(&word_title(program, request, language));
            join_chinese(&say!(language, "{request} reply", "{request} 的回复"))
        }
        None => mark(&word_title(program, kind, language)),
    })
}

/// Returns an identifier of the program as words of the reader's language.
pub fn word_title(program: &Program, name: &str, language: Language) -> String {
    program.label(name, language).replace('_', " ")
}

/// Returns the title that `write` gives in each language.
pub fn title(write: impl Fn(Language) -> String) -> Phrase {
    let [en, zh] = [Language::English, Language::Chinese].map(|it| InternedName::new(&write(it)).0);
    Phrase { en, zh }
}

fn parameter(name: &str, value: &Value) -> Option<Parameter> {
    let help = phrase!("A setting of this program.", "这个程序的一项设置。");
    let (name, title) = (InternedName::new(name).0, identifier_title(name));
    if why_fixed(name, value).is_some() {
        return None;
    }
    let parameter = match value {
        Value::Bool(is_on) => {
            Parameter { default: u32::from(*is_on), ..Parameter::new_flag(name, title, help) }
        }
        Value::Int(number) => {
            Parameter::new_number(name, title, help, (0, MAX_NUMBER), u32::try_from(*number).ok()?)
        }
        _ => return None,
    };
    Some(parameter.in_group(ParameterGroup::Basics))
}

/// False if no link can change a setting with this name.
pub fn is_changeable_setting(name: &str) -> bool {
    why_fixed(name, &Value::Bool(false)).is_none()
}

/// Returns the reason why a link cannot change a setting, if there is one.
fn why_fixed(name: &str, default: &Value) -> Option<Phrase> {
    if RESERVED_KEYS.contains(&name) {
        return Some(phrase!(
            "Every link has a field of this name. Choose another name.",
            "链接中已有同名的字段。请换一个名字。"
        ));
    }
    if !name.is_ascii() {
        return Some(phrase!(
            "Name it with ASCII letters, digits and `_`.",
            "请只用英文字母、数字和 `_` 为它命名。"
        ));
    }
    let is_too_large = matches!(default, Value::Int(number) if *number > MAX_NUMBER.into());
    is_too_large
        .then_some(phrase!("A setting is at most 1,000,000.", "设置项的值最大为 1,000,000。"))
}

/// Returns a warning at the declaration of each setting that a link cannot change.
pub fn setting_warnings(program: &Program, language: Language) -> Vec<DiagnosticView> {
    let warning = |(setting, default): (&Variable, Value)| {
        let name = &setting.name;
        let why = why_fixed(name, &default)?.say(language);
        let text = say!(
            language,
            "`{name}` is not available as a setting, so it always keeps this value. {why}",
            "`{name}` 不能用作设置项，它会始终保持这个值。{why}"
        );
        Some(DiagnosticView { line: setting.at.line, column: setting.at.column, text })
    };
    program.settings().filter_map(warning).collect()
}

fn input(name: &str, field: Option<&String>) -> InputSpec {
    let number = field.map(|field| identifier_title(field));
    InputSpec {
        name: InternedName::new(name).0,
        title: identifier_title(name),
        number,
        high: MAX_NUMBER,
        is_process: false,
    }
}

/// Interns a list, which is never freed. Most versions of a program share the same lists.
fn intern<T: PartialEq>(lists: &Lists<T>, list: Vec<T>) -> &'static [T] {
    let mut known = lists.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some(same) = known.iter().find(|one| ***one == *list) {
        return same;
    }
    let list: &'static [T] = Box::leak(list.into());
    known.push(list);
    list
}

type Lists<T> = Mutex<Vec<&'static [T]>>;

static PARAMETERS: Lists<Parameter> = Mutex::new(Vec::new());
static INPUTS: Lists<InputSpec> = Mutex::new(Vec::new());
static KINDS: Lists<MessageKind> = Mutex::new(Vec::new());
