//! The form for one's own small overlay: its notation, width, nodes and keys.

use crate::context::use_page_context;
use crate::state::{LayoutAction, PageAction};
use crate::texts;
use bivalent_draw::capitalized;
use bivalent_wire::identifiers::{IDENTIFIERS, IdFormat, IdSpaceView, readable_list};
use bivalent_wire::words::Language;
use bivalent_wire::{Answer, Command, ParameterView, say};
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// The parameters of the form. An overlay has only some of them.
pub const FIELDS: [&str; 7] = ["base", "b", "bits", "ids", "joins", "keys", "l"];
/// The parameters that [`IDENTIFIERS`] takes without their names.
const POSITIONAL: [&str; 3] = ["bits", "ids", "joins"];

/// Renders the form. It lists the identifiers in use, even if they were generated.
pub fn identifier_form(
    space: &IdSpaceView,
    parameters: &[ParameterView],
    language: Language,
) -> Html {
    let joins = value_of(parameters, "joins").split_terminator(',').count();
    let field = |name: &&str| {
        let mut field = parameters.iter().find(|it| it.name == *name)?.clone();
        if *name == "ids" && field.value.is_empty() {
            let members = space.nodes.iter().take(space.nodes.len().saturating_sub(joins));
            field.value =
                members.map(|node| space.format.write(node.id)).collect::<Vec<_>>().join(",");
        }
        if *name == "b" {
            field.title = say!(language, "base", "进制");
            field.options = (field.low..=field.high)
                .map(|b| (b.to_string(), format!("{} (b = {b})", 1 << b)))
                .collect();
        }
        field.value = readable_list(&field.value).replace(',', ", ");
        Some(field)
    };
    html! { <IdentifierForm fields={FIELDS.iter().filter_map(field).collect::<Vec<_>>()} /> }
}

fn value_of<'a>(fields: &'a [ParameterView], name: &str) -> &'a str {
    fields.iter().find(|it| it.name == name).map_or("", |it| it.value.trim())
}

/// Returns the notation that the fields describe, if they are valid.
fn format_of(fields: &[ParameterView]) -> Option<IdFormat> {
    let number = |name| value_of(fields, name).parse::<u32>().ok();
    let radix = number("base").or_else(|| Some(1 << number("b")?))?;
    Some(IdFormat { bits: number("bits").filter(|bits| (1..=u32::BITS).contains(bits))?, radix })
}

/// Writes a list such as `8:Alice, 24` in another notation.
fn convert(list: &str, from: IdFormat, to: IdFormat) -> String {
    let entry = |entry: &str| {
        let (digits, name) = entry.split_at(entry.find(':').unwrap_or(entry.len()));
        from.parse(digits).map_or_else(|| entry.to_owned(), |id| to.write(id) + name)
    };
    list.split(", ").map(entry).collect::<Vec<_>>().join(", ")
}

/// Applies what the user has typed. The other lists keep their values if the base changes.
fn edited(fields: &[ParameterView], edits: &[Option<String>]) -> Vec<ParameterView> {
    let mut now = fields.to_vec();
    for (field, edit) in now.iter_mut().zip(edits) {
        field.value = edit.as_ref().unwrap_or(&field.value).clone();
    }
    if let Some((from, to)) = format_of(fields).zip(format_of(&now)) {
        for (field, _) in
            now.iter_mut().zip(edits).filter(|(field, edit)| field.text && edit.is_none())
        {
            field.value = convert(&field.value, from, IdFormat { bits: from.bits, ..to });
        }
    }
    now
}

fn command(fields: &[ParameterView]) -> Command {
    let value = |name: &str| value_of(fields, name).replace('&', ",");
    let named = fields.iter().map(|it| it.name.as_str()).filter(|name| !POSITIONAL.contains(name));
    let mut values = POSITIONAL.map(value).to_vec();
    values.extend(named.map(|name| format!("{name}={}", value(name))));
    Command::Set { parameter: IDENTIFIERS.to_owned(), value: values.join("&") }
}

#[derive(PartialEq, Properties)]
struct IdentifierFormProps {
    fields: Vec<ParameterView>,
}

/// The fields depend on each other, so they are applied together.
#[component]
fn IdentifierForm(props: &IdentifierFormProps) -> Html {
    let page = use_page_context();
    let language = page.language;
    let edits = use_state_eq(<[Option<String>; FIELDS.len()]>::default);
    let error = use_state_eq(|| None::<String>);
    use_effect_with(props.fields.clone(), {
        let edits = edits.setter();
        move |_| edits.set(Default::default())
    });
    let fields = edited(&props.fields, &*edits);
    let onsubmit = {
        let (session, command, set_error) =
            (page.session.clone(), command(&fields), error.setter());
        move |event: SubmitEvent| {
            event.prevent_default();
            let (page, set_error) = (session.clone(), set_error.clone());
            session.pause();
            session.send_request_quietly(command.clone(), move |answer| {
                if let Answer::Error { message } = answer {
                    return set_error.set(Some(capitalized(message)));
                }
                page.dispatch(PageAction::ResetSelection);
                page.dispatch(LayoutAction::Close);
            });
        }
    };
    let row = |(index, field): (usize, &ParameterView)| {
        let (id, help) = (format!("parameter-{}", field.name), format!("help-{}", field.name));
        let edits = edits.clone();
        let oninput = move |event: InputEvent| {
            let mut all = (*edits).clone();
            let typed = event.target_dyn_into::<HtmlInputElement>().map(|it| it.value());
            all[index] =
                typed.or_else(|| Some(event.target_dyn_into::<HtmlSelectElement>()?.value()));
            edits.set(all);
        };
        let option = |(value, title): &(String, String)| {
            html! { <option value={value.clone()} selected={*value == field.value}>{ title }</option> }
        };
        let range = format_of(&fields).filter(|_| field.name == "bits").map(|format| {
            let (first, last) = (format.write(0), format.write(format.last()));
            say!(
                language,
                "Identifiers and keys range from {first} to {last}.",
                "标识符和键的范围是 {first} 到 {last}。"
            )
        });
        html! {
            <div class="parameter" key={id.clone()}>
                <label for={id.clone()}>{ &field.title }</label>
                if field.options.is_empty() {
                    <input {id} type={if field.text { "text" } else { "number" }} value={field.value.clone()} {oninput}
                        spellcheck="false" autocomplete="off" autocapitalize="off" aria-describedby={help.clone()} />
                } else {
                    <select {id} key={props.fields[index].value.clone()} {oninput} aria-describedby={help.clone()}>{ for field.options.iter().map(option) }</select>
                }
                <p class="quiet" id={help}>{ range.as_ref().unwrap_or(&field.help) }</p>
            </div>
        }
    };
    html! {
        <form class="parameters identifier-form" {onsubmit}>
            <h3>{ texts::OWN_NETWORK_LABEL.say(language) }</h3>
            <>{ for fields.iter().enumerate().map(row) }</>
            <div class="identifier-submit">
                if let Some(message) = &*error { <p class="warning" role="alert">{ message }</p> }
                <button class="button primary">{ say!(language, "Start with this network", "用这个网络开始") }</button>
            </div>
        </form>
    }
}
