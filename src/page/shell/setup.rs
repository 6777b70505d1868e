//! The form for a scenario's parameters.

use crate::components::{fill, use_entry};
use crate::context::{Page, use_page};
use crate::gallery::counterexample::{conviction, provoked};
use crate::gallery::scenarios;
use crate::platform::browser;
use crate::state::{Dialog, LayoutAction, Shared};
use crate::texts;
use bivalent_wire::fragment::{Form, write};
use bivalent_wire::phrase;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase, percent};
use bivalent_wire::{Gallery, Group, ParameterView, ProtocolView};
use std::ops::RangeInclusive;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

const ALGORITHM: Phrase = phrase!("algorithm", "算法");
const ALGORITHM_HELP: Phrase =
    phrase!("Another one opens with its usual settings.", "选择另一种算法，会以默认设置打开。");

/// The name of the parameter that seeds the random number generator.
const SEED: &str = "seed";

#[derive(Clone, PartialEq, Properties)]
pub struct SetupProps {
    /// A sentence that explains the effect of a change.
    pub about: AttrValue,
    pub gallery: Option<Shared<Gallery>>,
    /// The protocol of the open document.
    pub protocol: AttrValue,
    pub parameters: Vec<ParameterView>,
    /// Called with a parameter's name and its new value.
    pub onset: Callback<(String, String)>,
}

/// A rejected input: the parameter's name and the error message.
type Refused = Option<(String, String)>;

/// All parameters in groups, the basic ones first. Changes apply immediately.
#[component]
pub fn Setup(props: &SetupProps) -> Html {
    let page = &use_page();
    let refused = use_state_eq(Refused::default);
    let (onset, setter) = (props.onset.clone(), refused.setter());
    let onset = Callback::from(move |change| {
        setter.set(None);
        onset.emit(change);
    });
    let props = &SetupProps { onset, ..props.clone() };
    let group = |group: Group| {
        let all: Vec<_> = props.parameters.iter().filter(|one| one.group == group).collect();
        let rows = html! {
            <div class="parameters">
                { for all.iter().map(|parameter| row(page, props, parameter, &refused)) }
            </div>
        };
        match group {
            _ if all.is_empty() => html! {},
            Group::Basics => rows,
            _ => html! {
                <details class="parameter-group" key={group.title().en}
                    ontoggle={|event: Event| browser::reveal_opened(&event, ".sheet")}>
                    <summary>
                        { group.title().say(page.language) }
                        <span class="quiet">{ changed(&all, page.language) }</span>
                    </summary>
                    { rows }
                </details>
            },
        }
    };
    html! {
        <>
            <p class="quiet">{ &props.about }</p>
            if let Some(gallery) = &props.gallery {
                <Algorithm gallery={gallery.clone()} protocol={props.protocol.clone()} />
            }
            { for Group::ALL.map(group) }
        </>
    }
}

/// Lists a group's parameters that differ from their defaults, for display while the group is
/// collapsed.
fn changed(parameters: &[&ParameterView], language: Language) -> String {
    let changed = parameters.iter().filter(|one| one.value != one.usual);
    let told: Vec<_> = changed.map(|one| one.set_to(&one.value, language)).collect();
    told.join(&say!(language, "; ", "；"))
}

#[derive(PartialEq, Properties)]
struct AlgorithmProps {
    gallery: Shared<Gallery>,
    protocol: AttrValue,
}

/// A selector that opens another algorithm with its default parameters.
#[component]
fn Algorithm(props: &AlgorithmProps) -> Html {
    let page = &use_page();
    let language = page.language;
    let field = use_entry(props.protocol.clone());
    let session = page.session.clone();
    let onchange = move |event: Event| {
        if let Some(select) = event.target_dyn_into::<HtmlSelectElement>() {
            session.go_to(&write(Form::Readable, &select.value(), &[]), false);
            // Leaving a lesson closes the dialog, so reopen it.
            session.dispatch(LayoutAction::OpenDialog(Dialog::Setup));
        }
    };
    let chosen = props.gallery.all().find(|one| *one.name == *props.protocol);
    let option = |protocol: &ProtocolView| {
        html! { <option value={protocol.name.clone()}>{ &protocol.title }</option> }
    };
    html! {
        <div class="parameter">
            <label for="algorithm">{ ALGORITHM.say(language) }</label>
            <select ref={field} id="algorithm" {onchange} aria-describedby="help-algorithm">
                { for props.gallery.all().map(option) }
            </select>
            <p class="quiet" id="help-algorithm">{ ALGORITHM_HELP.say(language) }</p>
            { for chosen.map(|protocol| scenarios::exercise(page, protocol)) }
        </div>
    }
}

fn row(
    page: &Page,
    props: &SetupProps,
    parameter: &ParameterView,
    refused: &UseStateHandle<Refused>,
) -> Html {
    let help = format!("help-{}", parameter.name);
    let why = refused.as_ref().filter(|(name, _)| *name == parameter.name).map(|(_, why)| why);
    let setter = refused.setter();
    let onrefuse = move |why| setter.set(why);
    let unit = if parameter.per_mille { " (%)" } else { "" };
    html! {
        <div class="parameter" key={parameter.name.clone()}>
            <label for={field_id(parameter)}>{ &parameter.title }{ unit }</label>
            if parameter.flag {
                { flag(props, parameter, &help) }
            } else {
                <Value parameter={parameter.clone()} help={help.clone()} onset={props.onset.clone()}
                    {onrefuse} />
            }
            if parameter.name == SEED { { new_seed(page, props, parameter) } }
            <p class="quiet" id={help}>{ &parameter.help }</p>
            if let Some(why) = why { <p class="warning" role="alert">{ why }</p> }
            if let Some(scenario) = props.gallery.as_ref().and_then(|all| conviction(all, &props.protocol, parameter)) { { provoked(page, scenario) } }
        </div>
    }
}

fn field_id(parameter: &ParameterView) -> String {
    format!("parameter-{}", parameter.name)
}

#[derive(Clone, PartialEq, Properties)]
struct ValueProps {
    parameter: ParameterView,
    help: AttrValue,
    onset: Callback<(String, String)>,
    onrefuse: Callback<Refused>,
}

/// The input of a number, text or choice. A change applies immediately, and a rejected value is
/// reverted when the field loses the focus.
#[component]
fn Value(props: &ValueProps) -> Html {
    let page = &use_page();
    let language = page.language;
    let ValueProps { parameter, help, onset, onrefuse } = props.clone();
    let ParameterView { name, value, low, high, options, per_mille, text, .. } = parameter.clone();
    let before = typed(&value, per_mille);
    let (id, field) = (field_id(&parameter), use_entry(before.clone()));
    let onblur = {
        let (field, before) = (field.clone(), before.clone());
        move |_: FocusEvent| fill(&field, &before)
    };
    if !options.is_empty() {
        let onchange = move |event: Event| {
            if let Some(select) = event.target_dyn_into::<HtmlSelectElement>() {
                onset.emit((name.clone(), select.value()));
            }
        };
        return html! {
            <select ref={field} {id} {onchange} {onblur} aria-describedby={help}>
                { for options.iter().map(|(value, title)| html! {
                    <option value={value.clone()}>{ title }</option>
                }) }
            </select>
        };
    }
    let onchange = move |event: Event| {
        let Some(field) = event.target_dyn_into::<HtmlInputElement>() else { return };
        let typed = field.value();
        if text {
            onset.emit((name.clone(), typed.trim().to_owned()));
            return;
        }
        match read(&typed, per_mille).filter(|number| (low..=high).contains(number)) {
            Some(number) => onset.emit((name.clone(), number.to_string())),
            None => {
                field.set_value(&before);
                let why = match per_mille {
                    true => not_a_share(&typed, language),
                    false => not_a_number(&typed, &(low..=high), language),
                };
                onrefuse.emit(Some((name.clone(), why)));
            }
        }
    };
    if text {
        return html! {
            <input ref={field} {id} type="text" spellcheck="false" autocomplete="off" {onchange} {onblur}
                aria-describedby={help} />
        };
    }
    let [min, max] = [low, high].map(|end| typed(&end.to_string(), per_mille));
    let step = if per_mille { "0.1" } else { "1" };
    html! {
        <input ref={field} {id} type="number" {min} {max} {step} {onchange} {onblur}
            aria-describedby={help} />
    }
}

/// Formats a value for its field. Per-mille values are shown in percent.
fn typed(value: &str, per_mille: bool) -> String {
    match value.parse::<u64>() {
        Ok(thousandths) if per_mille => percent(thousandths),
        _ => value.to_owned(),
    }
}

/// Parses a typed number. A percentage may have one decimal digit and is returned in per mille.
fn read(typed: &str, per_mille: bool) -> Option<u64> {
    if !per_mille {
        return typed.parse().ok();
    }
    let (whole, tenth) = typed.split_once('.').unwrap_or((typed, "0"));
    let tenth = tenth.parse().ok().filter(|_| tenth.len() == 1)?;
    whole.parse::<u64>().ok()?.checked_mul(10)?.checked_add(tenth)
}

fn not_a_share(typed: &str, language: Language) -> String {
    let needed = phrase!(
        "A number from 0 to 100 is needed, with at most one digit after the point.",
        "需要 0 到 100 之间的数，最多一位小数。"
    );
    let needed = needed.say(language);
    match typed {
        "" => needed.to_owned(),
        _ => say!(language, "{typed} is not possible. {needed}", "不能是 {typed}。{needed}"),
    }
}

fn not_a_number(value: &str, range: &RangeInclusive<u64>, language: Language) -> String {
    let (low, high) = (range.start(), range.end());
    match value {
        "" => say!(
            language,
            "A whole number from {low} to {high} is needed.",
            "需要 {low} 到 {high} 之间的整数。"
        ),
        _ => say!(
            language,
            "{value} is not possible: a whole number from {low} to {high} is needed.",
            "不能是 {value}：需要 {low} 到 {high} 之间的整数。"
        ),
    }
}

/// A checkbox for a parameter with two options. It is checked for the second.
fn flag(props: &SetupProps, parameter: &ParameterView, help: &str) -> Html {
    let (onset, name) = (props.onset.clone(), parameter.name.clone());
    let value = |place: usize| parameter.options.get(place).map(|(value, _)| value.clone());
    let (off, on) = (value(0).unwrap_or_default(), value(1).unwrap_or_default());
    let checked = parameter.value == on;
    let onchange = Callback::from(move |event: Event| {
        if let Some(field) = event.target_dyn_into::<HtmlInputElement>() {
            let value = if field.checked() { on.clone() } else { off.clone() };
            onset.emit((name.clone(), value));
        }
    });
    let word = parameter.options.iter().find(|(value, _)| *value == parameter.value);
    html! {
        <label class="choice">
            <input id={field_id(parameter)} type="checkbox" {checked} {onchange}
                aria-describedby={help.to_owned()} />
            <span aria-hidden="true">{ word.map_or("", |(_, word)| word) }</span>
        </label>
    }
}

fn new_seed(page: &Page, props: &SetupProps, parameter: &ParameterView) -> Html {
    let (onset, low, high) = (props.onset.clone(), parameter.low, parameter.high);
    let onclick = Callback::from(move |_: MouseEvent| {
        if let Some(seed) = browser::seed() {
            // Short seeds make short links.
            let span = high.saturating_sub(low).saturating_add(1).min(10_000);
            let seed = low + u64::from(seed) % span;
            onset.emit((SEED.to_owned(), seed.to_string()));
        }
    });
    html! {
        <button type="button" class="chip" {onclick}>{ texts::NEW_SEED.say(page.language) }</button>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parts_of_a_thousand_are_typed_in_percent() {
        for (thousandths, percent) in [("0", "0"), ("25", "2.5"), ("50", "5"), ("1000", "100")] {
            assert_eq!(typed(thousandths, true), percent);
            assert_eq!(read(percent, true).map(|it| it.to_string()).as_deref(), Some(thousandths));
        }
        for bad in ["", "-1", "2.55", "1e3", "99999999999999999999"] {
            assert_eq!(read(bad, true), None, "{bad}");
        }
        assert_eq!((typed("25", false).as_str(), read("25", false)), ("25", Some(25)));
    }
}
