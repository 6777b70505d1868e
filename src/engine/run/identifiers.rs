//! The identifiers of an overlay's nodes: the parameters `bits`, `ids`, `joins` and `keys`, and
//! the names and positions that follow from them.

use super::parameter::{Parameter, ProtocolSettings, SettingError, TextError, TextSyntax};
use super::protocol::{InputError, InputSpec};
use super::scenario::{Scenario, on_circle};
use crate::sim::{CanvasPosition, ProcessId, ProcessSet};
use bivalent_wire::compact::CompactSort;
use bivalent_wire::overlays::id_list::{self, MAX_NAME_CHARS};
use bivalent_wire::overlays::identifiers::{IdFormat, encoded_list, readable_list};
use bivalent_wire::overlays::size::MAX_SMALL_NODES;
use bivalent_wire::words::{Language, Phrase, clip};
use bivalent_wire::{ParameterGroup, phrase, say};
use std::fmt;
use std::hash::{Hash, Hasher};

/// The maximum width of an identifier.
const MAX_BITS: u32 = 32;
/// The maximum number of initial keys.
const MAX_KEYS: usize = 64;
/// The range of the number of nodes.
pub const NODE_COUNTS: (u32, u32) = (1, MAX_SMALL_NODES);

const ID_LIST: TextSyntax = TextSyntax {
    expected: phrase!(
        "identifiers separated by commas, such as 0,4,7, or with names 0:Alice,4:Bob",
        "用逗号分隔的标识符，例如 0,4,7；也可以带名称，例如 0:甲,4:乙"
    ),
    parse: parse_list,
    program: None,
};

/// Converts a list as people copy it to the form that links use.
fn parse_list(text: &str) -> Result<String, TextError> {
    let entries = id_list::parse_list(&readable_list(text)).ok_or(TextError::Syntax)?;
    if let Some(entry) = entries.iter().find(|entry| !entry.has_valid_name()) {
        let name = clip(&entry.name);
        return Err(TextError::from_constraint(|language| {
            say!(
                language,
                "`{name}` is not a name; use up to {MAX_NAME_CHARS} letters, digits, hyphens and dots",
                "`{name}` 不能用作名称；名称最多由 {MAX_NAME_CHARS} 个文字、数字、连字符或点组成"
            )
        }));
    }
    let entries: Vec<_> =
        entries.iter().map(|entry| with_name(&entry.digits, &entry.name)).collect();
    Ok(encoded_list(&entries.join(",")))
}

/// Splits an entry of a list into its identifier and its name, which may be empty.
fn split_name(entry: &str) -> (&str, &str) {
    entry.split_once(':').unwrap_or((entry, ""))
}

fn with_name(id: &str, name: &str) -> String {
    if name.is_empty() { id.to_owned() } else { format!("{id}:{name}") }
}

/// The identifiers of an overlay's nodes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct IdSpace {
    pub format: IdFormat,
    /// True if the identifiers are drawn as a binary tree instead of a ring.
    pub is_tree: bool,
    /// The distinct identifiers, by process number. They need not be sorted.
    pub ids: Vec<u32>,
    /// The number of initial members. The processes from this number on join later.
    pub members: u32,
    /// The distinct keys that are stored at the start.
    pub keys: Vec<u32>,
    node_names: Names,
    key_names: Names,
}

/// The names that the user gave to identifiers or keys.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Names(Vec<(u32, String)>);

impl Names {
    fn new(settings: &ProtocolSettings, lists: &[Parameter], format: IdFormat) -> Self {
        let all = lists.iter().flat_map(|list| entries(settings, list));
        let named = all.filter(|(_, name)| !name.is_empty());
        let parse = |(id, name)| Some((format.parse(id)?, readable_list(name)));
        Self(named.filter_map(parse).collect())
    }

    /// Returns the names of an identifier. Keys with the same hash give it several.
    fn all(&self, id: u32) -> Vec<&str> {
        self.0.iter().filter(|it| it.0 == id).map(|it| it.1.as_str()).collect()
    }

    fn get(&self, id: u32) -> Option<String> {
        Some(self.all(id).join(", ")).filter(|names| !names.is_empty())
    }

    fn list(&self, ids: &[u32], format: IdFormat) -> String {
        let mut entries = Vec::new();
        for &id in ids {
            let (digits, names) = (format.write(id), self.all(id));
            entries.extend(names.iter().map(|name| with_name(&digits, name)));
            entries.extend(names.is_empty().then_some(digits));
        }
        entries.join(",")
    }
}

/// An output of an overlay's node that the view of a lookup depends on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OverlayEvent {
    Joined,
    /// The node has no contact left to try, and is outside the overlay.
    JoinFailed,
    Left,
    /// The node has stored a single value, in an overlay with one copy of each.
    Stored(KeyRef),
    Finished(LookupResult),
    /// A request to this node has timed out, so that it is taken for crashed.
    Timeout(ProcessId),
}

/// The end of a lookup, a put or a get.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LookupResult {
    pub key: KeyRef,
    /// The node that started it. Default: the node that reports the result.
    pub origin: Option<ProcessId>,
    /// `None` if it failed.
    pub found: Option<ProcessId>,
    /// True if the node that was found has the value, so that it need not be the key's owner.
    pub is_replica: bool,
    /// True if a get was answered that the key has no value. `found` is then the node that says so,
    /// if a single one does.
    pub is_absent: bool,
    /// The nodes that have acknowledged a put, in an overlay with replicas.
    pub replicas: ProcessSet,
}

impl IdSpace {
    /// The parameter `ids`.
    pub const IDS: Parameter = Parameter::new_text(
        "ids",
        phrase!("identifiers", "标识符"),
        phrase!(
            "The identifiers of the initial nodes, separated by commas. Default: spread over all identifiers.",
            "初始节点的标识符，用逗号分隔。默认分散在整个标识符空间中。"
        ),
        ID_LIST,
    )
    .in_group(ParameterGroup::Basics);

    /// The parameter `joins`.
    pub const JOINS: Parameter = Parameter::new_text(
        "joins",
        phrase!("joining nodes", "待加入的节点"),
        phrase!(
            "The identifiers of the nodes that join later, separated by commas.",
            "稍后加入的节点的标识符，用逗号分隔。"
        ),
        ID_LIST,
    )
    .in_group(ParameterGroup::Basics);

    /// The parameter `keys`.
    pub const KEYS: Parameter = Parameter::new_text(
        "keys",
        phrase!("stored keys", "已存入的键"),
        phrase!(
            "The keys that are stored at the start, separated by commas.",
            "开始时已存入的键，用逗号分隔。"
        ),
        ID_LIST,
    )
    .in_group(ParameterGroup::Basics);

    /// Creates the parameter `bits`.
    pub const fn bits_parameter(default: u32) -> Parameter {
        let title = phrase!("identifier bits", "标识符位数");
        let help = phrase!("The width of identifiers and keys.", "标识符和键的位数。");
        Parameter::new_number("bits", title, help, (1, MAX_BITS), default)
            .in_group(ParameterGroup::Basics)
    }

    /// Returns the identifiers of `n` nodes on a ring, written in base `radix`.
    ///
    /// Settings that [`Self::settle`] rejects still give `n` distinct identifiers.
    pub fn ring(n: u32, settings: &ProtocolSettings, radix: u32) -> Self {
        let bits = settings.get(&Self::bits_parameter(MAX_BITS)).max(bits_for(n));
        let format = IdFormat { bits, radix };
        let listed = |parameter| entries(settings, parameter).filter_map(|it| format.parse(it.0));
        let mut joins = Vec::new();
        listed(&Self::JOINS).for_each(|id| push_new(&mut joins, id));
        joins.truncate(n.saturating_sub(1) as usize);
        let members = n - joins.len() as u32;
        let mut ids = Vec::new();
        listed(&Self::IDS).filter(|id| !joins.contains(id)).for_each(|id| push_new(&mut ids, id));
        ids.truncate(members as usize);
        for index in ids.len() as u32..members {
            // Each node gets an irregular position in the first half of its share of the ring.
            let offset = (index + 1).wrapping_mul(2_654_435_761) >> 25;
            let start = u64::from(index * 256 + offset) * format.count() / u64::from(members * 256);
            let mut candidates = (0..).map(|steps| format.after(start as u32, steps));
            ids.extend(candidates.find(|id| !ids.contains(id) && !joins.contains(id)));
        }
        ids.extend(joins);
        let mut keys = Vec::new();
        listed(&Self::KEYS).take(MAX_KEYS).for_each(|key| push_new(&mut keys, key));
        Self {
            format,
            is_tree: false,
            ids,
            members,
            keys,
            node_names: Names::new(settings, &[Self::IDS, Self::JOINS], format),
            key_names: Names::new(settings, &[Self::KEYS], format),
        }
    }

    /// Returns the values of `ids`, `joins` and `keys` that give this space.
    pub fn lists(&self) -> [String; 3] {
        let (members, joins) = self.ids.split_at(self.members as usize);
        [(&self.node_names, members), (&self.node_names, joins), (&self.key_names, &self.keys)]
            .map(|(names, ids)| names.list(ids, self.format))
    }

    /// Implements [`Protocol::settle`](super::Protocol::settle) for an overlay: derives `n` from
    /// `ids` and `joins`, widens `bits` to fit unless it is given, and makes links contain `n`.
    ///
    /// # Errors
    ///
    /// Returns an error if an identifier is out of range or repeated, or if `n` does not fit.
    pub fn settle(scenario: &mut Scenario, given: &[&str], radix: u32) -> Result<(), SettingError> {
        scenario.pinned = vec!["n"];
        let count = |parameter| entries(&scenario.settings, parameter).count() as u32;
        let (listed, joins) = (count(&Self::IDS), count(&Self::JOINS));
        let is_resized = listed > 0 && given.contains(&"n") && !given.contains(&"ids");
        if listed > 0 && !given.contains(&"n") {
            scenario.processes = listed + joins;
        }
        let n = scenario.processes;
        let (fewest, most) = NODE_COUNTS;
        if !(fewest..=most).contains(&n) {
            return Err(violation(if given.contains(&"n") { "n" } else { "ids" }, |language| {
                say!(
                    language,
                    "a run has {fewest} to {most} nodes, not {n}; for a larger overlay, use `nodes` instead",
                    "一次运行有 {fewest} 到 {most} 个节点，而不是 {n} 个；更大的覆盖网络请改用 `nodes`"
                )
            }));
        }
        if joins >= n || (listed > 0 && !is_resized && listed + joins != n) {
            return Err(violation("n", |language| {
                say!(
                    language,
                    "{n} nodes do not match the {listed} in `ids` and the {joins} in `joins`",
                    "{n} 个节点与 `ids` 中的 {listed} 个、`joins` 中的 {joins} 个不符"
                )
            }));
        }
        if entries(&scenario.settings, &Self::KEYS).count() > MAX_KEYS {
            return Err(violation(Self::KEYS.name, |language| {
                say!(
                    language,
                    "a run starts with at most {MAX_KEYS} keys",
                    "一次运行开始时最多有 {MAX_KEYS} 个键"
                )
            }));
        }
        let mut bits = scenario.settings.get(&Self::bits_parameter(MAX_BITS));
        if !given.contains(&"bits") {
            let lists =
                [Self::IDS, Self::JOINS, Self::KEYS].map(|it| scenario.settings.text_value(&it));
            let all = id_list::parse_list(&lists.join(",")).unwrap_or_default();
            bits = id_list::infer_bits(&all, radix, Some(bits)).max(bits_for(n));
            scenario.settings.set("bits", &bits.to_string())?;
        }
        let format = IdFormat { bits, radix };
        check_lists(&scenario.settings, &[Self::IDS, Self::JOINS], format)?;
        check_lists(&scenario.settings, &[Self::KEYS], format)?;
        if bits < bits_for(n) {
            let needed = bits_for(n);
            return Err(violation("bits", |language| {
                say!(
                    language,
                    "{n} nodes need at least {needed} bits",
                    "{n} 个节点至少需要 {needed} 位"
                )
            }));
        }
        if is_resized {
            let [ids, ..] = Self::ring(n, &scenario.settings, radix).lists();
            scenario.settings.set("ids", &ids)?;
        }
        Ok(())
    }

    /// Returns the identifier of a process.
    pub fn id(&self, p: ProcessId) -> u32 {
        self.ids[p.0 as usize]
    }

    /// True if a process that exists in both spaces has another name in this one.
    pub fn renames(&self, old: &Self) -> bool {
        self.format.radix != old.format.radix || self.ids.iter().zip(&old.ids).any(|(a, b)| a != b)
    }

    /// Returns the name of a process. Default: `N24` in base 10, otherwise its digits.
    pub fn name(&self, p: ProcessId) -> String {
        if let Some(name) = self.node_names.get(self.id(p)) {
            return name;
        }
        let prefix = if self.format.radix == 10 { "N" } else { "" };
        format!("{prefix}{}", self.format.write(self.id(p)))
    }

    /// True if the user gave a node a name.
    pub fn is_named(&self, p: ProcessId) -> bool {
        self.node_names.get(self.id(p)).is_some()
    }

    /// Returns the names that the user gave to a key, separated by commas.
    pub fn key_name(&self, key: u32) -> Option<String> {
        self.key_names.get(key)
    }

    /// Returns the key that the user typed, unless it has an invalid digit or is out of range.
    pub fn key(&self, typed: TypedKey) -> Option<u32> {
        self.format.parse(&typed.to_string())
    }

    /// Returns a key or identifier in the form that texts use.
    pub fn key_ref(&self, key: u32) -> KeyRef {
        KeyRef(key << (MAX_BITS - self.format.bits))
    }

    /// The inverse of [`Self::key_ref`].
    pub fn resolve(&self, key: KeyRef) -> u32 {
        key.0 >> (MAX_BITS - self.format.bits)
    }

    /// Returns the initial positions, which determine latencies: on a circle at the angle of the
    /// identifier, or for a tree in a row.
    pub fn positions(&self) -> Vec<CanvasPosition> {
        let mut sorted = self.ids.clone();
        sorted.compact_sort();
        let position = |id: &u32| {
            if !self.is_tree {
                return on_circle(((360 * u64::from(*id)) >> self.format.bits) as i32);
            }
            let rank = sorted.partition_point(|other| other < id) as i32;
            let x = CanvasPosition::SIZE * (2 * rank + 1) / (2 * sorted.len() as i32);
            CanvasPosition { x, y: CanvasPosition::SIZE * 7 / 10 }
        };
        self.ids.iter().map(position).collect()
    }
}

/// Returns the smallest width that has `n` identifiers.
fn bits_for(n: u32) -> u32 {
    n.next_power_of_two().ilog2()
}

fn push_new(ids: &mut Vec<u32>, id: u32) {
    if !ids.contains(&id) {
        ids.push(id);
    }
}

/// Returns the identifiers of a list, with their names.
fn entries<'a>(
    settings: &'a ProtocolSettings,
    list: &Parameter,
) -> impl Iterator<Item = (&'a str, &'a str)> + use<'a> {
    settings.text_value(list).split(',').filter(|id| !id.is_empty()).map(split_name)
}

fn check_lists(
    settings: &ProtocolSettings,
    lists: &[Parameter],
    format: IdFormat,
) -> Result<(), SettingError> {
    let (mut seen, mut names) = (Vec::new(), Vec::new());
    for list in lists {
        for (text, name) in entries(settings, list) {
            let Some(id) = format.parse(text) else {
                let IdFormat { bits, radix } = format;
                let (first, last) = (format.write(0), format.write(format.last()));
                return Err(violation(list.name, |language| {
                    say!(
                        language,
                        "{text} is not an identifier; with {bits} bits in base {radix}, they range from {first} to {last}",
                        "{text} 不是有效的标识符；{bits} 位、{radix} 进制的标识符从 {first} 到 {last}"
                    )
                }));
            };
            if !name.is_empty() && names.contains(&name) {
                let entry = readable_list(name);
                return Err(violation(list.name, |language| {
                    say!(language, "{entry} occurs twice", "{entry} 出现了两次")
                }));
            }
            if seen.contains(&id) && list.name != IdSpace::KEYS.name {
                return Err(violation(list.name, |language| {
                    say!(
                        language,
                        "two nodes have the identifier {text}",
                        "两个节点的标识符都是 {text}"
                    )
                }));
            }
            seen.push(id);
            names.push(name);
        }
    }
    Ok(())
}

fn violation(name: &'static str, explain: impl Fn(Language) -> String) -> SettingError {
    let [en, zh] = [Language::English, Language::Chinese].map(explain);
    SettingError::BreaksRule { name, en, zh }
}

/// The digits of a key in a request such as `lookup.54`. Their base depends on the settings, so a
/// process converts them with [`IdSpace::key`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TypedKey {
    digits: u128,
    length: u8,
}

impl Hash for TypedKey {
    /// Omits an empty upper half, as the check digests in links require.
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        match u64::try_from(self.digits) {
            Ok(digits) => (digits, self.length).hash(hasher),
            Err(_) => (self.digits, self.length).hash(hasher),
        }
    }
}

impl TypedKey {
    fn parse(text: &str) -> Option<Self> {
        let append = |all: u128, digit: char| Some(all << 4 | u128::from(digit.to_digit(16)?));
        let digits = text.chars().try_fold(0, append)?;
        let fits = (1..=MAX_BITS as usize).contains(&text.len());
        fits.then_some(Self { digits, length: text.len() as u8 })
    }
}

impl fmt::Display for TypedKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:01$x}", self.digits, usize::from(self.length))
    }
}

/// The 32 most significant bits of a key, for texts that are written without the settings. It is
/// displayed as `k55296`, which the session replaces with the key in the overlay's base, just as it
/// replaces `p3` with the node's name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct KeyRef(pub u32);

impl fmt::Display for KeyRef {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "k{}", self.0)
    }
}

const KEY: Phrase = phrase!("key", "键");

impl InputSpec {
    /// Creates a request whose argument is a key in the overlay's base.
    pub const fn with_key(name: &'static str, title: Phrase) -> Self {
        // `high` only bounds the keys of random tests.
        Self { name, title, number: Some(KEY), high: 63, is_process: false }
    }

    /// True if the request was made by [`Self::with_key`].
    pub fn takes_key(&self) -> bool {
        self.number == Some(KEY)
    }

    /// Parses a request made by [`Self::with_key`]. Returns `Ok(None)` for any other request.
    ///
    /// # Errors
    ///
    /// Returns an error if the argument is not a sequence of digits.
    pub fn parse_key(
        forms: &[Self],
        text: &str,
    ) -> Result<Option<(&'static str, TypedKey)>, InputError> {
        let (verb, key) = text.split_once('.').unwrap_or((text, ""));
        let Some(form) = forms.iter().find(|form| form.name == verb && form.takes_key()) else {
            return Ok(None);
        };
        let expected = phrase!("followed by a key", "带有键的请求");
        let error = || SettingError::InvalidSyntax { name: clip(verb), text: clip(text), expected };
        Ok(Some((form.name, TypedKey::parse(key).ok_or_else(error)?)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const PARAMETERS: &[Parameter] =
        &[IdSpace::bits_parameter(6), IdSpace::IDS, IdSpace::JOINS, IdSpace::KEYS];

    fn apply(mut scenario: Scenario, fields: &str) -> Result<Scenario, String> {
        let fields: Vec<_> = fields.split('&').filter_map(|it| it.split_once('=')).collect();
        for (name, value) in &fields {
            scenario.set(name, value).map_err(|error| error.to_string())?;
        }
        let given: Vec<_> = fields.iter().map(|field| field.0).collect();
        IdSpace::settle(&mut scenario, &given, 10).map_err(|error| error.to_string())?;
        Ok(scenario)
    }

    fn settled(fields: &str) -> Result<Scenario, String> {
        apply(Scenario::new("test", PARAMETERS), fields)
    }

    fn ids(scenario: &Scenario) -> Vec<u32> {
        IdSpace::ring(scenario.processes, &scenario.settings, 10).ids
    }

    #[test]
    fn lists_determine_the_number_of_nodes() {
        let scenario = settled("ids=N8, N24 40,3&joins=16").unwrap();
        assert_eq!(ids(&scenario), [8, 24, 40, 3, 16]);
        assert_eq!(scenario.changed()[0], ("n", "5".to_owned()), "links always have `n`");
        assert_eq!(ids(&apply(scenario, "n=3").unwrap()), [8, 24, 16]);
    }

    #[test]
    fn generated_identifiers_are_distinct_and_in_range() {
        for n in 2..=64 {
            let mut all = ids(&settled(&format!("n={n}&joins=0")).unwrap());
            all.sort_unstable();
            all.dedup();
            assert!(all.len() == n && all[n - 1] < 64, "{all:?}");
        }
    }

    #[test]
    fn contradictory_settings_are_explained() {
        for (fields, expected) in [
            ("bits=6&ids=1,64", "64 is not an identifier"),
            ("ids=1,2&joins=2", "two nodes have the identifier 2"),
            ("n=4&ids=1,2", "4 nodes do not match"),
            ("n=9&bits=3", "at least 4 bits"),
            ("bits=32&ids=1,4294967296", "from 0 to 4294967295"),
            ("bits=6&keys=64", "64 is not an identifier"),
            ("keys=3:song,4:song", "song occurs twice"),
            ("ids=1:甲,2:甲", "甲 occurs twice"),
            ("ids=1:<b>,2", "is not a name"),
            ("n=65", "1 to 64 nodes"),
            ("ids=1;2", "separated by commas"),
        ] {
            let error = settled(fields).unwrap_err();
            assert!(error.contains(expected), "{error}");
        }
    }
}
