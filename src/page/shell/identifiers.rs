//! The form for one's own small overlay: its notation, width, nodes and keys.

use crate::components::{alert_line, on_text, select_option, use_kept_state};
use crate::context::use_page_context;
use crate::state::{LayoutAction, PageAction};
use bivalent_wire::overlays::id_list::{ListEntry, infer_bits, infer_radix, parse_list};
use bivalent_wire::overlays::identifiers::{IDENTIFIERS, IdFormat, readable_list};
use bivalent_wire::words::{Language, Phrase, capitalize};
use bivalent_wire::{Answer, Command, ParameterView, RunView, phrase, say};
use yew::prelude::*;

/// The parameters of the form. An overlay has only some of them.
pub const FIELDS: [&str; 11] =
    ["ids", "joins", "keys", "base", "b", "bits", "l", "k", "slices", "units", "fingers"];
/// The parameters that [`IDENTIFIERS`] takes without their names.
const POSITIONAL: [&str; 3] = ["bits", "ids", "joins"];

const AUTOMATIC: Phrase = phrase!("automatic", "自动");
const ABOUT_NODES: Phrase = phrase!(
    "Type or paste the nodes. Names are optional: 8, 24 or Alice = 8, Bob = 24.",
    "输入或粘贴各节点，名称可以省略：8, 24 或 甲 = 8, 乙 = 24。"
);
const ABOUT_KEYS: Phrase = phrase!(
    "For example 10, 54 or song.mp3 = 54. Keys may share a hash.",
    "例如 10, 54 或 song.mp3 = 54。不同的键可以有相同的哈希值。"
);

/// Renders the form of a small overlay. It lists the identifiers in use, even if they were generated.
pub fn identifier_form(view: &RunView, language: Language) -> Option<Html> {
    let (space, parameters) = (view.overlay.as_ref()?, &view.parameters);
    let joins = value_of(parameters, "joins").split_terminator(',').count();
    let field = |name: &&str| {
        let mut field = parameters.iter().find(|it| it.name == *name)?.clone();
        match *name {
            "ids" if field.value.is_empty() => {
                let members = space.nodes.iter().take(space.nodes.len().saturating_sub(joins));
                field.value =
                    members.map(|node| space.format.write(node.id)).collect::<Vec<_>>().join(",");
            }
            "joins" | "keys" if view.screen.is_opening => field.value.clear(),
            "b" => {
                field.title = say!(language, "base", "进制");
                field.options = (field.low..=field.high)
                    .map(|b| (b.to_string(), format!("{} (b = {b})", 1 << b)))
                    .collect();
            }
            _ => {}
        }
        field.value = readable_list(&field.value).replace(',', ", ");
        Some(field)
    };
    let mut fields: Vec<_> = FIELDS.iter().filter_map(field).collect();
    // A base or width counts as given only if the user's own lists do not imply it.
    let (format, entries) = (space.format, entries_of(&fields));
    let is_built_in = view.scenario.is_some();
    let implies_base = radix_of(&fields, &entries) == format.radix;
    let implies_bits = infer_bits(&entries, format.radix, None) == format.bits;
    for field in &mut fields {
        if is_base(field) {
            field.options.insert(0, (String::new(), AUTOMATIC.say(language).to_owned()));
        }
        if is_base(field) && (is_built_in || implies_base)
            || field.name == "bits" && (is_built_in || implies_bits)
        {
            field.value.clear();
        }
    }
    Some(html! { <IdentifierForm {fields} {format} /> })
}

fn is_base(field: &ParameterView) -> bool {
    matches!(field.name.as_str(), "base" | "b")
}

fn has_field(fields: &[ParameterView], name: &str) -> bool {
    fields.iter().any(|field| field.name == name)
}

fn value_of<'a>(fields: &'a [ParameterView], name: &str) -> &'a str {
    fields.iter().find(|it| it.name == name).map_or("", |it| it.value.trim())
}

/// Returns the entries of all valid lists.
fn entries_of(fields: &[ParameterView]) -> Vec<ListEntry> {
    let lists = fields.iter().filter(|field| field.text);
    lists.filter_map(|list| parse_list(&list.value)).flatten().collect()
}

/// Infers the base. Pastry, which has `b`, needs a power of two; Kademlia, with `k`, prefers binary.
fn radix_of(fields: &[ParameterView], entries: &[ListEntry]) -> u32 {
    let bases: &[u32] = if has_field(fields, "b") { &[2, 4, 8, 16] } else { &[2, 10, 16] };
    infer_radix(entries, bases, has_field(fields, "k"))
}

/// Writes a list such as `8:Alice, 24` in another notation.
fn convert(list: &str, from: IdFormat, to: IdFormat) -> String {
    let entry = |entry: &str| {
        let (digits, name) = entry.split_at(entry.find(':').unwrap_or(entry.len()));
        from.parse(digits).map_or_else(|| entry.to_owned(), |id| to.write(id) + name)
    };
    list.split(", ").map(entry).collect::<Vec<_>>().join(", ")
}

/// Applies what the user has typed, and returns the notation, given or inferred. While the nodes are
/// the `old` ones, so is the notation. Unedited lists keep their values if the base changes.
fn edited(
    fields: &[ParameterView],
    edits: &[Option<String>],
    old: IdFormat,
) -> (Vec<ParameterView>, IdFormat) {
    let (mut now, mut typed) = (fields.to_vec(), Vec::new());
    for (field, edit) in now.iter_mut().zip(edits) {
        if let Some(edit) = edit {
            field.value.clone_from(edit);
            typed.push(field.clone());
        }
    }
    let kept = (!has_field(&typed, "ids")).then_some(old);
    let [base, b, bits] =
        ["base", "b", "bits"].map(|name| value_of(&now, name).parse::<u32>().ok());
    let radix = base.or(b.map(|b| 1 << b)).or(kept.map(|old| old.radix));
    let radix = radix.unwrap_or_else(|| radix_of(fields, &entries_of(&typed)));
    for field in now.iter_mut().filter(|field| field.text && !has_field(&typed, &field.name)) {
        field.value = convert(&field.value, old, IdFormat { radix, ..old });
    }
    let digit = if has_field(fields, "b") { radix.ilog2() } else { 1 };
    let usual = kept.map(|old| old.bits).filter(|bits| bits.is_multiple_of(digit));
    let bits = bits.unwrap_or_else(|| infer_bits(&entries_of(&now), radix, usual));
    (now, IdFormat { bits, radix })
}

/// Says which identifiers exist, if the width is valid.
fn describe_range(format: IdFormat, language: Language) -> Option<String> {
    let IdFormat { bits, radix } = format;
    (1..=u32::BITS).contains(&bits).then(|| {
        let (first, last) = (format.write(0), format.write(format.last()));
        say!(
            language,
            "{bits}-bit identifiers in base {radix} range from {first} to {last}.",
            "{bits} 位、{radix} 进制的标识符从 {first} 到 {last}。"
        )
    })
}

fn command(fields: &[ParameterView], format: IdFormat) -> Command {
    let value = |name: &str| match name {
        "bits" => format.bits.to_string(),
        "base" => format.radix.to_string(),
        "b" => format.radix.ilog2().to_string(),
        _ => value_of(fields, name).replace(['&', '\n'], ","),
    };
    let named = fields.iter().map(|it| it.name.as_str()).filter(|name| !POSITIONAL.contains(name));
    let mut values = POSITIONAL.map(value).to_vec();
    values.extend(named.map(|name| format!("{name}={}", value(name))));
    Command::Set { parameter: IDENTIFIERS.to_owned(), value: values.join("&") }
}

/// The text that was typed into each field, if any.
type Edits = [Option<String>; FIELDS.len()];

#[derive(PartialEq, Properties)]
struct IdentifierFormProps {
    fields: Vec<ParameterView>,
    /// The notation of the open run.
    format: IdFormat,
}

/// The fields depend on each other, so they are applied together.
#[component]
fn IdentifierForm(props: &IdentifierFormProps) -> Html {
    let page = use_page_context();
    let language = page.language;
    // What was typed counts until the run has other fields.
    let typed = use_kept_state("identifiers", <(Vec<ParameterView>, Edits)>::default);
    let edits = if typed.0 == props.fields { typed.1.clone() } else { Edits::default() };
    let error = use_state_eq(|| None::<String>);
    let (fields, format) = edited(&props.fields, &edits, props.format);
    let (command, set_error) = (command(&fields, format), error.setter());
    let submit = page.session.callback(move |session| {
        let set_error = set_error.clone();
        session.pause();
        session.send_request_quietly(command.clone(), move |session, answer| {
            if let Answer::Error { message } = answer {
                return set_error.set(Some(capitalize(message)));
            }
            session.dispatch(PageAction::ResetSelection);
            session.dispatch(LayoutAction::Close);
        });
    });
    let onsubmit = submit.reform(|event: SubmitEvent| event.prevent_default());
    // The lists have several lines only for pasting.
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Enter" && !event.shift_key() && !event.is_composing() {
            event.prevent_default();
            submit.emit(());
        }
    });
    let row = |(index, field): (usize, &ParameterView)| {
        let (id, help) = (format!("parameter-{}", field.name), format!("help-{}", field.name));
        let (edits, original, set_typed) = (edits.clone(), props.fields.clone(), typed.setter());
        let oninput = on_text(move |text| {
            let mut all = edits.clone();
            all[index] = Some(text);
            set_typed.set((original.clone(), all));
        });
        let option =
            |(value, title): &(String, String)| select_option(value, title, *value == field.value);
        let about = match field.name.as_str() {
            "ids" => Some(ABOUT_NODES.say(language).to_owned()),
            "keys" => Some(ABOUT_KEYS.say(language).to_owned()),
            "bits" => describe_range(format, language),
            _ => None,
        };
        let placeholder = (field.name == "bits").then(|| AUTOMATIC.say(language));
        html! {
            <div class="parameter" key={id.clone()}>
                <label for={id.clone()}>{ &field.title }</label>
                if field.text {
                    <textarea {id} rows={if field.name == "ids" { "2" } else { "1" }} value={field.value.clone()} {oninput} onkeydown={onkeydown.clone()}
                        spellcheck="false" autocomplete="off" autocapitalize="off" aria-describedby={help.clone()} />
                } else if field.options.is_empty() {
                    <input {id} type="number" value={field.value.clone()} {placeholder} {oninput} aria-describedby={help.clone()} />
                } else {
                    <select {id} key={props.fields[index].value.clone()} {oninput} aria-describedby={help.clone()}>{ for field.options.iter().map(option) }</select>
                }
                <p class="quiet" id={help}>{ about.as_ref().unwrap_or(&field.help) }</p>
            </div>
        }
    };
    html! {
        <form class="parameters identifier-form" {onsubmit}>
            <>{ for fields.iter().enumerate().map(row) }</>
            <div class="identifier-submit">
                if let Some(message) = &*error { { alert_line(message) } }
                <button class="button primary">{ say!(language, "Start with this network", "用这个网络开始") }</button>
            </div>
        </form>
    }
}
