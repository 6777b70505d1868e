//! Writes random histories in every format, in every order of their lines and by several clocks.
//! Each file must get the verdicts of a brute-force check of the original, or a fitting error.

use bivalent::history::{ConsistencyModel, DEFAULT_LIMIT, RecordedHistory, read};
use bivalent::session::Document;
use bivalent::wire::{Answer, VerdictStatus};
use bivalent::words::Language::English;
use bivalent_testing::sample_size;
use std::collections::BTreeMap;

const KEYS: [&str; 2] = ["x", "y"];

/// Values as EDN and JSON write them. Textbooks and links cannot write the last one.
const VALUES: [&str; 5] = ["null", "0", "1", "2", "\"\""];
const EMPTY: &str = VALUES[4];

/// Ways to write a time, all of which keep its order.
const CLOCKS: [fn(u64) -> String; 8] = [
    |time| time.to_string(),
    |time| (1_767_225_600_000 + time).to_string(),
    |time| (1_767_225_600_000_000_000 + time).to_string(),
    |time| (18_000_000_000_000_000_000 + time).to_string(),
    |time| format!("1767225600.{time:012}"),
    |time| format!("{time}e-12"),
    |time| format!("{time}e9"),
    |time| if time == 0 { "0.30000000000000004".to_owned() } else { format!("17672256{time:05}") },
];

struct Random(u64);

impl Random {
    fn below(&mut self, end: usize) -> usize {
        self.0 =
            self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) as usize % end
    }

    fn pick<T: Copy>(&mut self, all: &[T]) -> T {
        all[self.below(all.len())]
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Action {
    Read(&'static str),
    Write(&'static str),
    Swap(&'static str, &'static str),
}

#[derive(Clone, Copy, Debug)]
struct Operation {
    client: usize,
    key: usize,
    start: u64,
    end: Option<u64>,
    action: Action,
}

/// A history whose operations are listed in each client's order.
#[derive(Debug)]
struct Original {
    initial: [&'static str; 2],
    operations: Vec<Operation>,
}

/// The index of an operation, and whether this is its completion.
type Event = (usize, bool);

impl Original {
    /// Generates a history. With `is_coarse`, several events can have one time.
    fn random(random: &mut Random, is_coarse: bool) -> Self {
        let values = [random.pick(&VALUES), random.pick(&VALUES[1..]), random.pick(&VALUES[1..4])];
        let initial = [random.pick(&values), random.pick(&values)];
        let key_count = 1 + random.below(2);
        let mut operations: Vec<Operation> = Vec::new();
        let mut pending: [Option<usize>; 3] = [None; 3];
        let mut time = 0;

        while operations.len() < 4 || pending.iter().flatten().count() > 1 {
            let client = random.below(if is_coarse { 2 } else { 3 });
            if let Some(index) = pending[client].take() {
                operations[index].end = Some(time);
            } else if operations.len() < 4 {
                let action = match random.below(7) {
                    0..3 => Action::Read(random.pick(&values)),
                    3..6 => Action::Write(random.pick(&values[1..])),
                    _ => Action::Swap(random.pick(&values[1..]), random.pick(&values[1..])),
                };
                pending[client] = Some(operations.len());
                let key = random.below(key_count);
                operations.push(Operation { client, key, start: time, end: None, action });
            }
            time += u64::from(!is_coarse || random.below(3) == 0);
        }
        for index in pending.into_iter().flatten() {
            let is_read = matches!(operations[index].action, Action::Read(_));
            operations[index].end = (is_read || random.below(2) == 0).then_some(time);
        }
        Self { initial, operations }
    }

    /// True if the operations in `left` have a legal order, which tries every permutation.
    fn has_order(&self, left: &[usize], state: [&str; 2], respects_time: bool) -> bool {
        let all = &self.operations;
        let precedes = |one: usize, other: usize| {
            all[one].end.is_some_and(|end| {
                let is_own = all[one].client == all[other].client && one < other;
                is_own || respects_time && end < all[other].start
            })
        };
        let may_be_next = |&next: &usize| {
            let Operation { key, action, .. } = all[next];
            let mut after = state;
            match action {
                Action::Read(value) if value == state[key] => {}
                Action::Write(value) => after[key] = value,
                Action::Swap(old, new) if old == state[key] => after[key] = new,
                _ => return false,
            }
            let rest: Vec<usize> = left.iter().copied().filter(|it| *it != next).collect();
            !rest.iter().any(|it| precedes(*it, next))
                && self.has_order(&rest, after, respects_time)
        };
        left.iter().all(|it| all[*it].end.is_none()) || left.iter().any(may_be_next)
    }

    /// Returns whether the history is linearizable, and whether it is sequentially consistent.
    fn verdicts(&self) -> [bool; 2] {
        let all = Vec::from_iter(0..self.operations.len());
        [true, false].map(|respects_time| self.has_order(&all, self.initial, respects_time))
    }

    fn time(&self, (index, is_end): Event) -> u64 {
        let operation = self.operations[index];
        operation.end.filter(|_| is_end).unwrap_or(operation.start)
    }

    fn events(&self) -> Vec<Event> {
        let all = (0..self.operations.len()).flat_map(|index| [(index, false), (index, true)]);
        let is_real = |(index, is_end): &Event| !is_end || self.operations[*index].end.is_some();
        let mut events: Vec<Event> = all.filter(is_real).collect();
        events.sort_by_key(|event| self.time(*event));
        events
    }

    /// Returns the initial values of the keys that occur, each written by `pair`.
    fn initial_values(&self, pair: impl Fn(&str, &str) -> String) -> Vec<String> {
        let keys = (0..2).filter(|key| self.operations.iter().any(|it| it.key == *key));
        keys.map(|key| pair(KEYS[key], self.initial[key])).collect()
    }

    fn has_empty_string(&self) -> bool {
        let has_it = |operation: &Operation| match operation.action {
            Action::Read(value) | Action::Write(value) => value == EMPTY,
            Action::Swap(old, new) => old == EMPTY || new == EMPTY,
        };
        self.initial.contains(&EMPTY) || self.operations.iter().any(has_it)
    }
}

impl Action {
    fn name_and_value(self) -> (&'static str, String) {
        match self {
            Self::Read(value) => ("read", value.to_owned()),
            Self::Write(value) => ("write", value.to_owned()),
            Self::Swap(old, new) => ("cas", format!("[{old}, {new}]")),
        }
    }
}

/// Returns all orders of `items` that keep each pair for which `is_fixed` is true.
fn orders<T: Copy>(items: &[T], is_fixed: &impl Fn(T, T) -> bool) -> Vec<Vec<T>> {
    if items.is_empty() {
        return vec![Vec::new()];
    }

    let mut all = Vec::new();
    for (at, &first) in items.iter().enumerate() {
        if !items[..at].iter().any(|earlier| is_fixed(*earlier, first)) {
            let rest = [&items[..at], &items[at + 1..]].concat();
            all.extend(orders(&rest, is_fixed).iter().map(|rest| [&[first], &rest[..]].concat()));
        }
    }
    all
}

/// Returns all orders for a full sample, and otherwise the first, the last and a few between them.
fn some_orders<T: Copy>(items: &[T], is_fixed: impl Fn(T, T) -> bool) -> Vec<Vec<T>> {
    let all = orders(items, &is_fixed);
    let step = sample_size(all.len().div_ceil(5), 1);
    all.iter().step_by(step).chain(all.last()).cloned().collect()
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Syntax {
    Edn,
    Json,
    Columns,
    Log,
}

/// The way in which a file of events is written.
#[derive(Clone, Copy, Debug)]
struct Style {
    syntax: Syntax,
    has_key_field: bool,
    /// True if only the completion of a read names its key.
    has_late_keys: bool,
    clock: Option<fn(u64) -> String>,
    has_index: bool,
}

fn event_file(original: &Original, order: &[Event], style: Style) -> String {
    let line = |&(index, is_end): &Event| {
        let Operation { client, key, action, .. } = original.operations[index];
        let (name, mut value) = action.name_and_value();
        let is_question = name == "read" && !is_end;
        if is_question {
            value = "null".to_owned();
        }

        let mut extra = Vec::new();
        let key = format!("\"{}\"", KEYS[key]);
        match (is_question && style.has_late_keys, style.has_key_field) {
            (true, _) => {}
            (false, true) => extra.push(("key", key)),
            (false, false) => value = format!("[{key}, {value}]"),
        }
        let time = original.time((index, is_end));
        extra.extend(style.clock.map(|clock| ("time", clock(time))));
        extra.extend(style.has_index.then(|| ("index", time.to_string())));

        let kind = if is_end { "ok" } else { "invoke" };
        let columns = format!("{client}\t:{kind}\t:{name}\t{value}\n");
        let map = |field: fn(&str, &str) -> String| {
            let own = [("process", client.to_string()), ("value", value.clone())];
            let names = [("type", format!("\"{kind}\"")), ("f", format!("\"{name}\""))];
            let fields = own.iter().chain(&names).chain(&extra);
            format!("{{{}}}\n", Vec::from_iter(fields.map(|it| field(it.0, &it.1))).join(", "))
        };
        match style.syntax {
            Syntax::Edn => map(|name, value| format!(":{name} {value}")).replace("null", "nil"),
            Syntax::Json => map(|name, value| format!("\"{name}\": {value}")),
            Syntax::Columns => columns,
            Syntax::Log => format!("INFO  jepsen.util - {columns}"),
        }
    };
    order.iter().map(line).collect()
}

fn json_file(original: &Original, order: &[usize], clock: fn(u64) -> String) -> String {
    let line = |index: &usize| {
        let Operation { client, key, start, end, action } = original.operations[*index];
        let (name, value) = action.name_and_value();
        let (key, start, end) = (KEYS[key], clock(start), end.map_or("null".to_owned(), clock));
        format!(
            r#"{{"client": {client}, "key": "{key}", "start": {start}, "end": {end}, "do": "{name}", "value": {value}, "was_set": true}}"#
        )
    };
    let initial = original.initial_values(|key, value| format!("\"{key}\": {value}")).join(", ");
    let operations = Vec::from_iter(order.iter().map(line)).join(",\n");
    format!("{{\"initial\": {{{initial}}}, \"operations\": [\n{operations}]}}")
}

fn textbook_file(original: &Original, clients: &[usize], has_intervals: bool) -> String {
    const COLUMNS_PER_TIME: usize = 16;
    let initial = original.initial_values(|key, value| format!("{key} = {value}")).join(", ");
    let mut text = format!("Initially {initial}\n");
    for &client in clients {
        let mut row = String::new();
        for operation in original.operations.iter().filter(|it| it.client == client) {
            let key = KEYS[operation.key];
            let call = match operation.action {
                Action::Read(value) => format!("R({key}){value}"),
                Action::Write(value) => format!("W({key}){value}"),
                Action::Swap(old, new) => format!("cas({key},{old},{new})"),
            };
            let start = operation.start as usize * COLUMNS_PER_TIME;
            row = match operation.end.map(|end| end as usize * COLUMNS_PER_TIME) {
                _ if !has_intervals => format!("{row} {call}"),
                Some(end) => format!("{:-<end$}|", format!("{row:start$}|-{call}")),
                None => format!("{row:start$}|-{call}--"),
            };
        }
        if !row.is_empty() {
            text += &format!("P{client}: {row}\n");
        }
    }
    text
}

fn link(original: &Original, order: &[usize]) -> String {
    let operation = |index: &usize| {
        let Operation { client, key, start, end, action } = original.operations[*index];
        let call = match action {
            Action::Read(value) => format!("r{value}"),
            Action::Write(value) => format!("w{value}"),
            Action::Swap(old, new) => format!("c{old}-{new}"),
        };
        let end = end.map_or_default(|end| end.to_string());
        format!("{client}.{call}_{}.{start}-{end}", ["a", "b"][key])
    };
    let operations = Vec::from_iter(order.iter().map(operation)).join(";");
    format!("#v1/history?initial={}&ops={operations}", original.initial.join(","))
        .replace("null", "")
}

/// The wrong answers so far, by their kind: how many there were, and the first.
#[derive(Default)]
struct Faults(BTreeMap<String, (u32, String)>);

impl Faults {
    fn expect(&mut self, kind: &str, text: &str, found: Result<Vec<bool>, String>, right: &[bool]) {
        if found.as_deref() != Ok(right) {
            let example = format!("expected {right:?}, found {found:?} for\n{text}");
            self.0.entry(kind.to_owned()).or_insert((0, example)).0 += 1;
        }
    }

    fn assert_none(self) {
        let report = |(kind, (count, example))| format!("{kind}, {count} times: {example}\n");
        assert!(self.0.is_empty(), "{}", self.0.into_iter().map(report).collect::<String>());
    }
}

fn holds(status: VerdictStatus) -> Result<bool, String> {
    match status {
        VerdictStatus::Holds => Ok(true),
        VerdictStatus::Violated => Ok(false),
        other => Err(other.to_string()),
    }
}

/// Reads a file as the command does, with `--initial` unless that is empty.
fn record(text: &str, initial: &str) -> Result<RecordedHistory, String> {
    let mut record = read(text, None);
    if !initial.is_empty() {
        record = record.and_then(|record| record.beginning_with(initial));
    }
    record.map_err(|error| error.to_string())
}

fn in_command(text: &str, initial: &str) -> Result<Vec<bool>, String> {
    let record = record(text, initial)?;
    let judge = |model: &ConsistencyModel| record.judge(*model, DEFAULT_LIMIT, English).status;
    record.strong_models().iter().map(judge).map(holds).collect()
}

/// Opens a file or a link as the app does, and then the link that the app shows for it.
fn in_app(text: &str, initial: &str) -> Result<Vec<bool>, String> {
    let verdicts = |document: &mut Document| {
        let Answer::History(view) = document.view(English) else { panic!("{text}") };
        let verdicts: Result<Vec<bool>, _> =
            view.properties.iter().map(|it| holds(it.status)).collect();
        (verdicts, view)
    };
    let mut document = Document::import(text).map_err(|error| error.to_string())?;
    if !initial.is_empty() {
        document.act(&format!("initial.{initial}"), English)?;
    }

    let (found, view) = verdicts(&mut document);
    let (reopened, _) = verdicts(&mut Document::open(&view.link).expect(&view.link));
    if view.is_excerpt || reopened == found { found } else { Err(view.link) }
}

/// Calls `test` with random histories and their verdicts, and fails if it records a fault.
fn for_each_history(
    count: u64,
    is_coarse: bool,
    test: impl Fn(&Original, [bool; 2], &mut Random, &mut Faults),
) {
    let mut faults = Faults::default();
    let mut linearizable = 0;
    let count = sample_size(count, 10 * count);
    for seed in 0..count {
        let random = &mut Random(seed);
        let original = Original::random(random, is_coarse);
        let verdicts = original.verdicts();
        linearizable += u64::from(verdicts[0]);
        test(&original, verdicts, random, &mut faults);
    }

    faults.assert_none();
    assert!((count / 8..count * 7 / 8).contains(&linearizable), "{linearizable} of {count}");
}

fn initial_option(original: &Original) -> String {
    original.initial_values(|key, value| format!("{key}={value}")).join(",")
}

#[test]
fn events_in_a_true_order_get_the_verdicts_of_the_original() {
    for_each_history(100, false, |original, right, random, faults| {
        let initial = initial_option(original);
        // Two invocations in a row can be swapped, and so can two completions.
        for order in some_orders(&original.events(), |one, other| one.1 != other.1) {
            let syntax = random.pick(&[Syntax::Edn, Syntax::Json, Syntax::Columns, Syntax::Log]);
            let has_key_field =
                matches!(syntax, Syntax::Edn | Syntax::Json) && random.below(2) == 0;
            let has_late_keys = random.below(3) == 0;
            let style =
                Style { syntax, has_key_field, has_late_keys, clock: None, has_index: false };
            let text = event_file(original, &order, style);

            let found = in_command(&text, &initial);
            let is_ambiguous = has_late_keys && !has_key_field;
            // If the pairs are valid as values, the history has no keys to give initial values to.
            let is_refusal = |error: &String| error.contains("[key nil]") || error.contains("x=1");
            if !(is_ambiguous && found.as_ref().is_err_and(is_refusal)) {
                let kind = if has_late_keys { "late keys" } else { "events" };
                faults.expect(kind, &format!("{text}{initial}"), found, &right);
            }
        }
    });
}

#[test]
fn events_with_times_or_indexes_are_never_misjudged_in_any_order() {
    for_each_history(100, false, |original, right, random, faults| {
        let initial = initial_option(original);
        let events = original.events();
        let client = |(index, _): Event| original.operations[index].client;
        let mut on_completion = events.clone();
        on_completion.sort_by_key(|(index, _)| original.operations[*index].end.unwrap_or(u64::MAX));

        let mut all = some_orders(&events, |one, other| client(one) == client(other));
        all.push(on_completion.clone());
        for order in all {
            let date: fn(u64) -> String = |time| format!("\"2026-01-01T10:00:00.{time:03}Z\"");
            let clock = random.pick(&[&CLOCKS[..], &[date]].concat());
            let (clock, has_index) =
                random.pick(&[(Some(clock), false), (Some(clock), true), (None, true)]);
            let syntax = random.pick(&[Syntax::Edn, Syntax::Json]);
            let style =
                Style { syntax, has_key_field: true, has_late_keys: false, clock, has_index };
            let text = event_file(original, &order, style);

            let found = in_command(&text, &initial);
            let is_clear = order == events || order == on_completion && !has_index;
            let names_cause = |error: &String| error.contains(":time") || error.contains(":index");
            if is_clear || !found.as_ref().is_err_and(names_cause) {
                let kind = if has_index { "indexes" } else { "times" };
                faults.expect(kind, &format!("{text}{initial}"), found, &right);
            }
        }
    });
}

#[test]
fn json_gets_the_verdicts_of_the_original_in_any_order_and_by_any_clock() {
    for is_coarse in [false, true] {
        for_each_history(150, is_coarse, |original, right, random, faults| {
            // Only the lines can order operations of one client that take no time.
            let place = |index: usize| {
                let Operation { client, start, end, .. } = original.operations[index];
                (client, start, end)
            };
            for order in some_orders(&[0, 1, 2, 3], |one, other| place(one) == place(other)) {
                let text = json_file(original, &order, random.pick(&CLOCKS));
                faults.expect("JSON", &text, in_command(&text, ""), &right);
                if !original.has_empty_string() {
                    let link = link(original, &order);
                    let opened = Document::open(&link).map_err(|error| error.to_string());
                    let text = opened.map(|it| it.history().expect("a history").json());
                    let found = text.and_then(|text| in_command(&text, ""));
                    faults.expect("link", &link, found, &right);
                }
            }
        });
    }
}

#[test]
fn textbook_notation_gets_the_verdicts_of_the_original_in_any_order() {
    for_each_history(100, false, |original, right, _, faults| {
        if original.has_empty_string() {
            return;
        }
        for clients in some_orders(&[0, 1, 2], |_, _| false) {
            let text = textbook_file(original, &clients, true);
            faults.expect("intervals", &text, in_command(&text, ""), &right);
            if original.operations.iter().all(|it| it.end.is_some()) {
                let text = textbook_file(original, &clients, false);
                faults.expect("rows", &text, in_command(&text, ""), &right[1..]);
            }
        }
    });
}

#[test]
fn app_and_exports_keep_the_verdicts_of_the_original() {
    for_each_history(60, false, |original, right, random, faults| {
        let initial = initial_option(original);
        let clock = random.pick(&CLOCKS);
        let style = Style {
            syntax: Syntax::Edn,
            has_key_field: true,
            has_late_keys: false,
            clock: Some(clock),
            has_index: true,
        };
        let events = event_file(original, &original.events(), style);
        let json = json_file(original, &[0, 1, 2, 3], clock);

        for (text, initial) in [(events, &*initial), (json, "")] {
            faults.expect("app", &format!("{text}{initial}"), in_app(&text, initial), &right);
            for export in record(&text, initial).iter().flat_map(|it| [it.json(), it.edn()]) {
                faults.expect("export", &export, in_command(&export, ""), &right);
            }
        }
    });
}
