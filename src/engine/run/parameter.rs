//! Parameters of protocols.

use super::MAX_PROCESSES;
use bivalent_wire::words::{Language, Phrase, clip};
use bivalent_wire::{InjectedBug, ParameterGroup, ParameterView};
use bivalent_wire::{phrase, say};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The type of a parameter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ParameterKind {
    /// A number in an inclusive range.
    Number {
        low: u32,
        high: u32,
    },
    /// A number of processes; larger numbers mean all of them.
    Processes,
    /// A fraction, written in thousandths in URLs and displayed as a percentage.
    Fraction,
    /// An enumeration: (name in URLs, display name).
    Choice(&'static [(&'static str, Phrase)]),
    /// The correct algorithm, followed by its variants with a deliberate bug. Each display name
    /// describes the bug, so that it can explain a run on its own.
    Variant(&'static [(&'static str, Phrase)]),
    Flag,
    /// A text with its own syntax, empty by default.
    Text(TextSyntax),
}

/// The syntax of a text parameter. Its values may use only characters that a scenario URL can hold.
#[derive(Clone, Copy, Debug)]
pub struct TextSyntax {
    /// A short description of the syntax with an example, such as
    /// `terms of each log, such as 112/11`.
    pub expected: Phrase,
    /// Validates a non-empty text, and returns it as it is written in URLs.
    pub parse: fn(&str) -> Result<String, TextError>,
    /// If the text is a program: returns the parameters that it declares. A program has its own
    /// editor and is not listed with the other parameters.
    pub program: Option<fn(&str) -> &'static [Parameter]>,
}

/// An error from parsing a text parameter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TextError {
    /// The text does not have the expected syntax.
    Syntax,
    /// The text violates a constraint, which is described in both languages.
    Rule { en: String, zh: String },
}

impl TextError {
    /// Creates the error for a violated constraint, described by `explain`.
    pub fn from_constraint(explain: impl Fn(Language) -> String) -> Self {
        Self::Rule { en: explain(Language::English), zh: explain(Language::Chinese) }
    }
}

impl PartialEq for TextSyntax {
    fn eq(&self, other: &Self) -> bool {
        self.expected == other.expected
    }
}

impl Eq for TextSyntax {}

/// An option of an enumeration: (value, name in URLs, display name).
pub type EnumOption<T> = (T, &'static str, Phrase);

/// Returns the names and display names of options, for [`Parameter::new_choice`] and
/// [`Parameter::new_variant`].
pub const fn option_names<T: Copy, const N: usize>(
    options: [EnumOption<T>; N],
) -> [(&'static str, Phrase); N] {
    let mut named = [("", phrase!("", "")); N];
    let mut index = 0;
    while index < N {
        named[index] = (options[index].1, options[index].2);
        index += 1;
    }
    named
}

/// The two values of a [`ParameterKind::Flag`]: (name in URLs, display name).
pub const FLAG_OPTIONS: &[(&str, Phrase)] =
    &[("off", phrase!("off", "关")), ("on", phrase!("on", "开"))];

/// Parses the value of the parameter `name`, which is a number from `low` to `high`.
pub(super) fn parse_number(
    name: &str,
    text: &str,
    low: u64,
    high: u64,
) -> Result<u64, SettingError> {
    match text.parse() {
        Ok(value) if (low..=high).contains(&value) => Ok(value),
        _ => Err(SettingError::NotInRange { name: name.to_owned(), text: clip(text), low, high }),
    }
}

/// Parses a flag as a link or a program writes it.
fn parse_flag(text: &str) -> Option<bool> {
    match &*text.to_ascii_lowercase() {
        "on" | "true" | "yes" => Some(true),
        "off" | "false" | "no" => Some(false),
        _ => None,
    }
}

impl ParameterKind {
    /// The allowed values of an enumeration; empty for a number.
    pub fn options(self) -> &'static [(&'static str, Phrase)] {
        match self {
            Self::Number { .. } | Self::Processes | Self::Fraction | Self::Text(_) => &[],
            Self::Choice(options) | Self::Variant(options) => options,
            Self::Flag => FLAG_OPTIONS,
        }
    }

    /// The range of a number; (0, 0) for other types.
    pub fn range(self) -> (u32, u32) {
        match self {
            Self::Number { low, high } => (low, high),
            Self::Processes => (0, MAX_PROCESSES),
            Self::Fraction => (0, 1000),
            Self::Choice(_) | Self::Variant(_) | Self::Flag | Self::Text(_) => (0, 0),
        }
    }
}

/// A parameter of a protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Parameter {
    /// The parameter's name in URLs.
    pub name: &'static str,
    /// The display name.
    pub title: Phrase,
    pub help: Phrase,
    /// The group of settings in which the parameter is shown.
    pub group: ParameterGroup,
    /// The parameter's type and allowed values.
    pub kind: ParameterKind,
    /// The default value: a number, the index of an option, or 1 for a flag that is on.
    pub default: u32,
    /// For a flag that improves liveness: why a run stalls without it, as a sentence. An outcome
    /// gives this reason if the same run makes progress with the flag.
    pub stall_reason: Option<Phrase>,
    /// True if the parameter gives the processes work. A lone proposer, for example, competes with
    /// nobody, so a search with less than the default misses most bugs.
    pub is_workload: bool,
    /// The other settings that a value needs to have an effect: (value, settings).
    pub implied: &'static [(&'static str, Assignments)],
}

/// Parameters and their values, as in a link: (name, value).
type Assignments = &'static [(&'static str, &'static str)];

/// An error for an unknown parameter or an invalid value.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SettingError {
    #[error("there is no parameter `{name}`; there are: {known}", known = .known.join(", "))]
    Unknown {
        name: String,
        /// The names of all parameters.
        known: Vec<&'static str>,
    },
    /// Not a number in the allowed range.
    #[error("`{name}` must be a whole number between {low} and {high}, not `{text}`")]
    NotInRange { name: String, text: String, low: u64, high: u64 },
    /// Not one of the allowed names.
    #[error("`{name}` must be one of {options}, not `{text}`")]
    NotAnOption { name: String, text: String, options: String },
    /// The value of a [`ParameterKind::Text`] parameter does not have the required syntax.
    #[error("`{name}` must be {expected}, not `{text}`", expected = .expected.say(Language::English))]
    InvalidSyntax { name: String, text: String, expected: Phrase },
    /// The value of a [`ParameterKind::Text`] parameter violates a constraint.
    #[error("`{name}`: {en}")]
    BreaksRule { name: &'static str, en: String, zh: String },
}

impl SettingError {
    /// For an unknown parameter, adds `others` to the valid names that the error lists.
    pub fn with_known_names(self, others: &[&'static str]) -> Self {
        match self {
            Self::Unknown { name, known } => {
                Self::Unknown { name, known: [others, &known].concat() }
            }
            other => other,
        }
    }
}

impl Parameter {
    /// Creates a parameter whose value is a number in an inclusive range.
    pub const fn new_number(
        name: &'static str,
        title: Phrase,
        help: Phrase,
        (low, high): (u32, u32),
        default: u32,
    ) -> Self {
        Self::new(name, title, help, ParameterKind::Number { low, high }, default)
    }

    /// Creates a parameter whose value is a number of processes, from none to all.
    pub const fn new_process_count(
        name: &'static str,
        title: Phrase,
        help: Phrase,
        default: u32,
    ) -> Self {
        Self::new(name, title, help, ParameterKind::Processes, default)
    }

    /// Creates a parameter whose value is one of `options`. The first is the default.
    pub const fn new_choice(
        name: &'static str,
        title: Phrase,
        help: Phrase,
        options: &'static [(&'static str, Phrase)],
    ) -> Self {
        Self::new(name, title, help, ParameterKind::Choice(options), 0)
    }

    /// Creates a parameter that selects the correct algorithm, which is the default, or a variant
    /// with a deliberate bug.
    pub const fn new_variant(
        name: &'static str,
        title: Phrase,
        help: Phrase,
        options: &'static [(&'static str, Phrase)],
    ) -> Self {
        Self::new(name, title, help, ParameterKind::Variant(options), 0)
            .in_group(ParameterGroup::Basics)
    }

    /// Creates the standard `bug` parameter, which selects the algorithm as published or with one
    /// deliberate bug.
    pub const fn new_bug_choice(options: &'static [(&'static str, Phrase)]) -> Self {
        let help = phrase!("The bug to inject into the algorithm.", "向算法注入哪个缺陷。");
        Self::new_variant("bug", phrase!("bug", "缺陷"), help, options)
    }

    /// Creates a parameter whose value is a text, empty by default.
    pub const fn new_text(
        name: &'static str,
        title: Phrase,
        help: Phrase,
        form: TextSyntax,
    ) -> Self {
        Self::new(name, title, help, ParameterKind::Text(form), 0)
    }

    /// Creates an on/off parameter that is off by default.
    pub const fn new_flag(name: &'static str, title: Phrase, help: Phrase) -> Self {
        Self::new(name, title, help, ParameterKind::Flag, 0)
    }

    /// Creates a parameter of any type.
    pub const fn new(
        name: &'static str,
        title: Phrase,
        help: Phrase,
        kind: ParameterKind,
        default: u32,
    ) -> Self {
        Self {
            name,
            title,
            help,
            group: ParameterGroup::Algorithm,
            kind,
            default,
            stall_reason: None,
            is_workload: false,
            implied: &[],
        }
    }

    /// Creates the parameter for the number of operations that each process starts by itself.
    pub const fn new_operation_count(default: u32) -> Self {
        let title = phrase!("operations", "操作数");
        let help = phrase!(
            "The number of operations that each process starts by itself.",
            "每个进程完成这么多次操作后，不再自动读写。"
        );
        Self::new_number("operations", title, help, (0, 20), default)
            .in_group(ParameterGroup::Basics)
            .giving_work()
    }

    /// The parameter for the pause between two operations that a process starts by itself.
    pub const OPERATION_PAUSE: Self = Self::new_number(
        "pause",
        phrase!("pause (ms)", "停顿（毫秒）"),
        phrase!(
            "The minimum time between two operations. The maximum is twice that.",
            "两次自动读写之间至少停顿多久；至多是它的两倍。"
        ),
        (1, 10_000),
        20,
    )
    .in_group(ParameterGroup::Timing);

    /// Puts the parameter into another group.
    pub const fn in_group(self, group: ParameterGroup) -> Self {
        Self { group, ..self }
    }

    /// Makes a flag on by default.
    pub const fn on_by_default(self) -> Self {
        Self { default: 1, ..self }
    }

    /// Marks the parameter as part of the workload.
    pub const fn giving_work(self) -> Self {
        Self { is_workload: true, ..self }
    }

    /// Marks a flag as the cure for runs that stall for this reason.
    pub const fn curing(self, stall_reason: Phrase) -> Self {
        Self { stall_reason: Some(stall_reason), ..self }
    }

    /// Lists the other settings that some of the parameter's values need to have an effect.
    pub const fn implying(self, implied: &'static [(&'static str, Assignments)]) -> Self {
        Self { implied, ..self }
    }

    /// Parses the value of a parameter that is not a text.
    ///
    /// # Errors
    ///
    /// Returns an error that lists the allowed values if it is invalid.
    pub fn parse(&self, text: &str) -> Result<u32, SettingError> {
        let name = self.name.to_owned();
        match self.kind {
            ParameterKind::Number { .. } | ParameterKind::Processes | ParameterKind::Fraction => {
                let (low, high) = self.kind.range();
                Ok(parse_number(self.name, text, low.into(), high.into())? as u32)
            }
            ParameterKind::Text(TextSyntax { expected, .. }) => {
                Err(SettingError::InvalidSyntax { name, text: clip(text), expected })
            }
            ParameterKind::Flag if let Some(is_on) = parse_flag(text) => Ok(is_on.into()),
            ParameterKind::Choice(_) | ParameterKind::Variant(_) | ParameterKind::Flag => {
                let names = || self.kind.options().iter().map(|(name, _)| *name);
                let Some(index) = names().position(|name| name == text) else {
                    let options = names().collect::<Vec<_>>().join(", ");
                    return Err(SettingError::NotAnOption { name, text: clip(text), options });
                };
                Ok(index as u32)
            }
        }
    }

    /// Returns the view of this parameter with `value`, for a run with this number of processes.
    fn view(&self, value: u32, processes: u32, language: Language) -> ParameterView {
        let (low, mut high) = self.kind.range();
        let mut value = value;
        let mut default = self.default;
        if self.kind == ParameterKind::Processes {
            high = processes;
            (value, default) = (value.min(high), default.min(high));
        }
        ParameterView {
            name: self.name.to_owned(),
            title: self.title.say(language).to_owned(),
            help: self.help.say(language).to_owned(),
            group: self.group,
            value: self.format(value),
            usual: self.format(default),
            options: localize_options(self.kind.options(), language),
            flag: self.kind == ParameterKind::Flag,
            low: low.into(),
            high: high.into(),
            per_mille: self.kind == ParameterKind::Fraction,
            text: matches!(self.kind, ParameterKind::Text(_)),
        }
    }

    /// Formats a value of the parameter as it is written in URLs.
    pub fn format(&self, value: u32) -> String {
        match self.kind {
            ParameterKind::Number { .. } | ParameterKind::Processes | ParameterKind::Fraction => {
                value.to_string()
            }
            ParameterKind::Text(_) => String::new(),
            ParameterKind::Choice(_) | ParameterKind::Variant(_) | ParameterKind::Flag => {
                let option = self.kind.options().get(value as usize);
                option.map_or_default(|(name, _)| (*name).to_owned())
            }
        }
    }
}

/// The default seed.
pub const DEFAULT_SEED: u64 = 1;

/// Returns the display data of the `seed` parameter of a run or an overlay network.
pub fn seed_parameter_view(value: u64, language: Language) -> ParameterView {
    ParameterView {
        name: "seed".to_owned(),
        title: say!(language, "seed", "随机种子"),
        help: say!(language, "Determines all random choices.", "决定所有随机选择。"),
        group: ParameterGroup::Basics,
        value: value.to_string(),
        usual: DEFAULT_SEED.to_string(),
        high: u64::MAX,
        ..ParameterView::default()
    }
}

/// Localizes the options of an enumeration: (name in URLs, display name).
pub fn localize_options(all: &[(&str, Phrase)], language: Language) -> Vec<(String, String)> {
    let option =
        |(name, title): &(&str, Phrase)| ((*name).to_owned(), title.say(language).to_owned());
    all.iter().map(option).collect()
}

/// The values of a protocol's parameters. Missing ones have their defaults.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ProtocolSettings {
    parameters: &'static [Parameter],
    values: BTreeMap<&'static str, u32>,
    /// The values of the [`ParameterKind::Text`] parameters.
    texts: BTreeMap<&'static str, Arc<str>>,
    /// The parameters that the user's program declares.
    program_parameters: &'static [Parameter],
}

impl ProtocolSettings {
    pub fn new(parameters: &'static [Parameter]) -> Self {
        Self { parameters, ..Self::default() }
    }

    /// The value of a parameter. Several parameters can share a name, with different defaults.
    pub fn get(&self, parameter: &Parameter) -> u32 {
        let default = || self.parameter(parameter.name).unwrap_or(parameter).default;
        self.values.get(parameter.name).copied().unwrap_or_else(default)
    }

    /// Returns the value of a [`ParameterKind::Text`] parameter.
    pub fn text_value(&self, parameter: &Parameter) -> &str {
        self.texts.get(parameter.name).map_or("", |text| text)
    }

    /// True if a [`ParameterKind::Flag`] is on.
    pub fn is_on(&self, parameter: &Parameter) -> bool {
        self.get(parameter) == 1
    }

    /// The selected option of an enumeration.
    pub fn selected_option<T: Copy>(&self, parameter: &Parameter, options: &[EnumOption<T>]) -> T {
        let index = self.get(parameter) as usize;
        options.get(index).unwrap_or(&options[0]).0
    }

    /// Sets a parameter from text.
    ///
    /// # Errors
    ///
    /// Returns an error that lists the allowed values if the name or value is invalid.
    pub fn set(&mut self, name: &str, text: &str) -> Result<(), SettingError> {
        let Some(parameter) = self.parameter(name) else {
            let known = self.parameters().map(|p| p.name).collect();
            return Err(SettingError::Unknown { name: clip(name), known });
        };
        if let ParameterKind::Text(form) = parameter.kind {
            let parsed = if text.is_empty() { Ok(String::new()) } else { (form.parse)(text) };
            let parsed = parsed.map_err(|error| match error {
                TextError::Syntax => {
                    let name = name.to_owned();
                    let expected = form.expected;
                    SettingError::InvalidSyntax { name, text: clip(text), expected }
                }
                TextError::Rule { en, zh } => {
                    SettingError::BreaksRule { name: parameter.name, en, zh }
                }
            })?;
            let text = parsed.as_str();
            match text {
                "" => drop(self.texts.remove(parameter.name)),
                _ => drop(self.texts.insert(parameter.name, text.into())),
            }
            if let Some(brought) = form.program {
                self.program_parameters = brought(text);
                self.remove_invalid();
            }
            return Ok(());
        }
        let value = parameter.parse(text)?;
        if value == parameter.default {
            self.values.remove(parameter.name);
        } else {
            self.values.insert(parameter.name, value);
        }
        Ok(())
    }

    /// Returns all parameters with their values as written in URLs.
    pub fn all_values(&self) -> impl Iterator<Item = (&'static Parameter, String)> {
        self.parameters().map(|p| (p, self.formatted(p)))
    }

    /// Returns the parameters that enable a deliberate bug, each with the bug's description.
    pub fn enabled_bugs(&self) -> impl Iterator<Item = (&'static Parameter, Phrase)> {
        self.parameters().filter_map(|p| {
            let value = self.get(p);
            let (_, wrong) = p.kind.options().get(value as usize)?;
            let is_broken = matches!(p.kind, ParameterKind::Variant(_)) && value != p.default;
            is_broken.then_some((p, *wrong))
        })
    }

    /// True if a parameter can enable a deliberate bug.
    pub fn offers_bugs(&self) -> bool {
        self.parameters().any(|p| matches!(p.kind, ParameterKind::Variant(_)))
    }

    /// True if a deliberate bug is enabled.
    pub fn has_bug(&self) -> bool {
        self.enabled_bugs().next().is_some()
    }

    /// Returns the settings that enable a deliberate bug, as (name, value) pairs of a URL.
    pub fn bug_settings(&self) -> Vec<(String, String)> {
        self.enabled_bugs().map(|(p, _)| (p.name.to_owned(), p.format(self.get(p)))).collect()
    }

    /// Returns the views of all parameters except a program, for a run with this number of
    /// processes.
    pub fn parameter_views(
        &self,
        processes: u32,
        language: Language,
    ) -> impl Iterator<Item = ParameterView> {
        let view = move |one: &Parameter| match one.kind {
            ParameterKind::Text(_) => {
                ParameterView { value: self.formatted(one), ..one.view(0, processes, language) }
            }
            _ => one.view(self.get(one), processes, language),
        };
        let is_program = |one: &Parameter| {
            matches!(one.kind, ParameterKind::Text(TextSyntax { program: Some(_), .. }))
        };
        self.parameters().filter(move |one| !is_program(one)).map(view)
    }

    /// Describes the deliberate bugs that are enabled, each with the parameter value that disables
    /// it.
    pub fn injected_bugs(&self, language: Language) -> Vec<InjectedBug> {
        let rule = |(parameter, wrong): (&Parameter, Phrase)| {
            let wrong = wrong.say(language);
            InjectedBug {
                title: say!(language, "Injected bug: {wrong}", "注入的缺陷：{wrong}"),
                parameter: parameter.name.to_owned(),
                restored: parameter.format(parameter.default),
            }
        };
        self.enabled_bugs().map(rule).collect()
    }

    /// Returns the value of the parameter with this name, if URLs write it as a number.
    pub fn number(&self, name: &str) -> Option<u32> {
        self.formatted(self.parameter(name)?).parse().ok()
    }

    /// Returns the default of a parameter, as written in URLs.
    pub fn default_value(&self, name: &str) -> Option<String> {
        self.parameter(name).map(|parameter| parameter.format(parameter.default))
    }

    /// Returns the parameters that differ from their defaults, as (name, value) pairs of a URL.
    pub fn non_default_values(&self) -> impl Iterator<Item = (&'static str, String)> {
        let is_changed = |name| self.values.contains_key(name) || self.texts.contains_key(name);
        let changed = self.parameters().filter(move |p| is_changed(p.name));
        changed.map(|p| (p.name, self.formatted(p)))
    }

    /// Returns the value of a parameter, as written in URLs.
    fn formatted(&self, parameter: &Parameter) -> String {
        match parameter.kind {
            ParameterKind::Text(_) => self.text_value(parameter).to_owned(),
            _ => parameter.format(self.get(parameter)),
        }
    }

    /// The parameters of the protocol, and then those of its program.
    fn parameters(&self) -> impl Iterator<Item = &'static Parameter> + use<> {
        self.parameters.iter().chain(self.program_parameters)
    }

    fn parameter(&self, name: &str) -> Option<&'static Parameter> {
        self.parameters().find(|p| p.name == name)
    }

    /// Removes the values that are no longer valid for any parameter.
    fn remove_invalid(&mut self) {
        let Self { parameters, program_parameters, .. } = *self;
        self.values.retain(|name, value| {
            let one = parameters.iter().chain(program_parameters).find(|one| one.name == *name);
            one.is_some_and(|one| one.parse(&one.format(*value)) == Ok(*value))
        });
    }
}
