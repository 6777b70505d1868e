//! Loads the program in a link: unpacks and compiles it, and derives its parameters, inputs and
//! message kinds.

use super::messages::Name;
use bivalent_engine::run::{InputForm, Parameter};
use bivalent_language::{self as language, Mistake, Program, Value};
use bivalent_wire::Group;
use bivalent_wire::fragment::unpack;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use std::sync::{Arc, Mutex, PoisonError};

/// The maximum value of a numeric setting or input.
const HIGH: u32 = 1_000_000;

/// The number of compiled programs cached: enough for two branches and the latest edits.
const READY: usize = 8;

/// The link keys that all runs use, which a program's settings may not take.
const TAKEN: [&str; 17] = [
    "n", "seed", "schedule", "crashes", "loss", "dup", "reorder", "jitter", "fifo", "storm",
    "name", "do", "at", "d", "notes", "lang", "code",
];

/// A kind of message: (identifier, title).
pub type Kind = (&'static str, Phrase);

/// A program's source, its compilation result and its protocol metadata.
pub struct Described {
    pub source: String,
    pub program: Result<Arc<Program>, Vec<Mistake>>,
    pub parameters: &'static [Parameter],
    pub inputs: &'static [InputForm],
    pub kinds: &'static [Kind],
}

/// Returns the program for the `code` parameter of a link. Compiling takes longer than a step, so
/// recent results are cached.
pub fn program(code: &str) -> Arc<Described> {
    static READ: Mutex<Vec<(Arc<str>, Arc<Described>)>> = Mutex::new(Vec::new());
    let mut read = READ.lock().unwrap_or_else(PoisonError::into_inner);
    let place = read.iter().position(|(known, _)| **known == *code);
    let (key, described) = match place {
        Some(place) => read.remove(place),
        None => (code.into(), Arc::new(describe(unpack(code).unwrap_or_default()))),
    };
    read.push((key, described.clone()));
    if read.len() > READY {
        read.remove(0);
    }
    described
}

fn describe(source: String) -> Described {
    let program = language::read(&source);
    let (mut parameters, mut inputs, mut kinds) = (Vec::new(), Vec::new(), Vec::new());
    if let Ok(program) = &program {
        parameters =
            program.settings().filter_map(|(one, value)| parameter(&one.name, &value)).collect();
        inputs = program.inputs.iter().map(|one| input(&one.name, one.fields.first())).collect();
        kinds =
            program.messages.iter().map(|one| (Name::new(&one.name).0, title(&one.name))).collect();
    }
    let (parameters, inputs, kinds) = (kept(parameters), kept(inputs), kept(kinds));
    Described { source, program, parameters, inputs, kinds }
}

/// Converts an identifier to a title, the same in all languages.
pub fn title(name: &str) -> Phrase {
    let words = Name::new(&name.replace('_', " ")).0;
    Phrase { en: words, zh: words }
}

fn parameter(name: &str, value: &Value) -> Option<Parameter> {
    let help = phrase!("A setting of this program.", "这个程序的一项设置。");
    let (name, title) = (Name::new(name).0, title(name));
    let parameter = match value {
        Value::Bool(is_on) => {
            Parameter { default: u32::from(*is_on), ..Parameter::flag(name, title, help) }
        }
        Value::Int(number) => {
            let number = u32::try_from(*number).ok().filter(|number| *number <= HIGH)?;
            Parameter::number(name, title, help, (0, HIGH), number)
        }
        _ => return None,
    };
    (name.is_ascii() && !TAKEN.contains(&name)).then_some(parameter.of(Group::Basics))
}

fn input(name: &str, field: Option<&String>) -> InputForm {
    let number = field.map(|field| title(field));
    InputForm { name: Name::new(name).0, title: title(name), number, high: HIGH, is_process: false }
}

/// Interns a list, which is never freed. Most versions of a program share the same lists.
fn kept<T: Keep>(list: Vec<T>) -> &'static [T] {
    let mut known = T::known().lock().unwrap_or_else(PoisonError::into_inner);
    if let Some(same) = known.iter().find(|one| ***one == *list) {
        return same;
    }
    let list: &'static [T] = Box::leak(list.into());
    known.push(list);
    list
}

type Lists<T> = Mutex<Vec<&'static [T]>>;

/// A metadata type whose lists can be interned.
trait Keep: PartialEq + Sized + 'static {
    fn known() -> &'static Lists<Self>;
}

macro_rules! keep {
    ($($Type:ty),*) => {$(
        impl Keep for $Type {
            fn known() -> &'static Lists<Self> {
                static KNOWN: Lists<$Type> = Mutex::new(Vec::new());
                &KNOWN
            }
        }
    )*};
}

keep!(Parameter, InputForm, Kind);
