//! The form for a scenario's parameters.

use super::identifiers::{FIELDS, identifier_form};
use super::system_size::SystemSize;
use crate::components::{
    StateProps, alert_line, on_text, quiet_line, select_option, set_field_value, state_setter,
    text_button, use_field_value,
};
use crate::context::{PageContext, use_page_context};
use crate::gallery::counterexample::{bug_scenario_hint, find_bug_scenario};
use crate::gallery::scenarios;
use crate::platform::{browser, scroll};
use crate::state::{Dialog, Document, LayoutAction};
use crate::texts;
use bivalent_draw::id_space_of;
use bivalent_wire::link::fragment::{LinkEncoding, write};
use bivalent_wire::overlays::overlay::OVERLAY_NAMES;
use bivalent_wire::phrase;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase, percent};
use bivalent_wire::{
    CLEAN_RUN, Command, Gallery, ParameterGroup, ParameterView, ProtocolView, ScenarioView,
};
use web_sys::HtmlInputElement;
use yew::prelude::*;

const ABOUT_OVERLAY: Phrase = phrase!(
    "Changes rebuild the overlay and repeat what you did to it. Undo takes you back.",
    "改动会重建网络，并重做你做过的操作。可以撤销。"
);
const ABOUT_HISTORY: Phrase = phrase!(
    "A history has no settings. Edit it directly.",
    "操作历史没有可设置的参数，请直接动手修改。"
);
const ALGORITHM: Phrase = phrase!("algorithm", "算法");
const ALGORITHM_HELP: Phrase = phrase!(
    "Another algorithm opens with its default settings.",
    "选择另一种算法，会以默认设置打开。"
);

/// The name of the parameter that seeds the random number generator.
const SEED: &str = "seed";

/// Receives the name of a parameter and its new value.
type OnSet = Callback<(String, String)>;

/// A rejected input: the parameter's name and the error message.
type InputError = Option<(String, String)>;

/// A form with the scenario's parameters in groups, the basic ones first. Changes apply
/// immediately.
#[component]
pub fn Settings(StateProps { state }: &StateProps) -> Html {
    let page = &use_page_context();
    let input_error = use_state_eq(InputError::default);
    let protocol = state.document.as_ref().map_or("", Document::page_name);
    let algorithm_field = use_field_value(protocol.to_owned());
    let Some(document) = &state.document else { return Html::default() };
    let (about, mut parameters) = match document {
        Document::Run(view) => (texts::SETTINGS_HELP_TEXT, view.parameters.clone()),
        Document::Overlay(overlay) => (ABOUT_OVERLAY, overlay.view.parameters.clone()),
        Document::History(_) => (ABOUT_HISTORY, Vec::new()),
    };

    // A small overlay has a form of its own for its identifiers.
    let small_overlay = state.run_view().filter(|view| id_space_of(view).is_some());
    let identifiers = small_overlay.and_then(|view| identifier_form(view, page.language));
    parameters.retain(|it| small_overlay.is_none() || !FIELDS.contains(&it.name.as_str()));

    let size = SystemSize::of(protocol, &parameters);
    if let Some(size) = size {
        size.separate_clients(&mut parameters, page.language);
    }
    let (session, set_error) = (page.session.clone(), input_error.setter());
    let onset = Callback::from(move |(name, value): (String, String)| {
        set_error.set(None);
        let resized = size.and_then(|size| size.fields_after(&name, &value));
        let (parameter, value) = resized.map_or((name, value), |it| (CLEAN_RUN.to_owned(), it));
        session.execute_command(Command::Set { parameter, value });
    });

    let row = |parameter: &&ParameterView| {
        let gallery = state.gallery.as_deref();
        let bug_scenario = gallery.and_then(|all| find_bug_scenario(all, protocol, parameter));
        row(page, parameter, bug_scenario, &onset, &input_error)
    };
    let group = |group: ParameterGroup| {
        let all: Vec<_> = parameters.iter().filter(|one| one.group == group).collect();
        let rows = html! { <div class="parameters">{ for all.iter().map(row) }</div> };
        match group {
            _ if all.is_empty() => html! {},
            ParameterGroup::Basics => rows,
            _ => html! {
                <details class="parameter-group" key={group.title().en}
                    ontoggle={|event: Event| scroll::scroll_to_opened_section(&event, ".sheet")}>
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
            { quiet_line(about.say(page.language)) }
            if let Some(gallery) = &state.gallery { { algorithm_select(page, gallery, protocol, algorithm_field) } }
            { identifiers.unwrap_or_default() }
            { for ParameterGroup::ALL.map(group) }
        </>
    }
}

/// Lists a group's parameters that differ from their defaults, for display while the group is
/// collapsed.
fn changed(parameters: &[&ParameterView], language: Language) -> String {
    let changed = parameters.iter().filter(|one| one.value != one.usual);
    let descriptions: Vec<_> = changed.map(|one| one.set_to(&one.value, language)).collect();
    descriptions.join(&say!(language, "; ", "；"))
}

/// Renders the selector that opens another algorithm with its default parameters.
fn algorithm_select(page: &PageContext, gallery: &Gallery, current: &str, field: NodeRef) -> Html {
    let language = page.language;
    let session = page.session.clone();
    let onchange = on_text(move |name| {
        // Without `n`, the link would open a large overlay.
        let size = Vec::from_iter(OVERLAY_NAMES.contains(&&*name).then(|| "n=8".to_owned()));
        session.navigate_to(&write(LinkEncoding::Readable, &name, &size), false);
        // Leaving a lesson closes the dialog, so reopen it.
        session.dispatch(LayoutAction::OpenDialog(Dialog::Setup));
    });
    let chosen = gallery.all().find(|one| one.name == current);
    let option = |protocol: &ProtocolView| select_option(&protocol.name, &protocol.title, false);
    html! {
        <div class="parameter">
            <label for="algorithm">{ ALGORITHM.say(language) }</label>
            <select ref={field} id="algorithm" {onchange} aria-describedby="help-algorithm">
                { for gallery.all().map(option) }
            </select>
            <p class="quiet" id="help-algorithm">{ ALGORITHM_HELP.say(language) }</p>
            { for chosen.map(|protocol| scenarios::exercise_button(page, protocol)) }
        </div>
    }
}

fn row(
    page: &PageContext,
    parameter: &ParameterView,
    bug_scenario: Option<&ScenarioView>,
    onset: &OnSet,
    input_error: &UseStateHandle<InputError>,
) -> Html {
    let help = format!("help-{}", parameter.name);
    let why = input_error.as_ref().filter(|(name, _)| *name == parameter.name).map(|(_, why)| why);
    let onrefuse = state_setter(input_error);
    let unit = if parameter.per_mille { " (%)" } else { "" };
    html! {
        <div class="parameter" key={parameter.name.clone()}>
            <label for={field_id(parameter)}>{ &parameter.title }{ unit }</label>
            if parameter.flag {
                { flag(parameter, &help, onset.clone()) }
            } else {
                <ParameterField parameter={parameter.clone()} help={help.clone()} {onset} {onrefuse} />
            }
            if parameter.name == SEED { { new_seed(parameter, onset.clone(), page.language) } }
            <p class="quiet" id={help}>{ &parameter.help }</p>
            if let Some(why) = why { { alert_line(why) } }
            if let Some(scenario) = bug_scenario { { bug_scenario_hint(page, scenario) } }
        </div>
    }
}

fn field_id(parameter: &ParameterView) -> String {
    format!("parameter-{}", parameter.name)
}

#[derive(Clone, PartialEq, Properties)]
struct ParameterFieldProps {
    parameter: ParameterView,
    help: AttrValue,
    onset: OnSet,
    onrefuse: Callback<InputError>,
}

/// The input field of a numeric, text or choice parameter. A change applies immediately, and a
/// rejected value is reverted when the field loses the focus.
#[component]
fn ParameterField(props: &ParameterFieldProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let ParameterFieldProps { parameter, help, onset, onrefuse } = props.clone();
    let ParameterView { name, value, low, high, options, per_mille, text, .. } = parameter.clone();
    let before = format_value(&value, per_mille);
    let id = field_id(&parameter);
    let field = use_field_value(before.clone());
    let (blurred, accepted) = (field.clone(), before.clone());
    let onblur = move |_: FocusEvent| set_field_value(&blurred, &accepted);
    if !options.is_empty() {
        let onchange = on_text(move |value| onset.emit((name.clone(), value)));
        return html! {
            <select ref={field} {id} {onchange} {onblur} aria-describedby={help}>
                { for options.iter().map(|(value, title)| select_option(value, title, false)) }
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
        match parse_value(&typed, per_mille).filter(|number| (low..=high).contains(number)) {
            Some(number) => onset.emit((name.clone(), number.to_string())),
            None => {
                field.set_value(&before);
                let why = match per_mille {
                    true => percentage_error(&typed, language),
                    false => integer_error(&typed, low, high, language),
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
    let [min, max] = [low, high].map(|end| format_value(&end.to_string(), per_mille));
    let step = if per_mille { "0.1" } else { "1" };
    html! {
        <input ref={field} {id} type="number" {min} {max} {step} {onchange} {onblur}
            aria-describedby={help} />
    }
}

/// Formats a value for its field. Per-mille values are shown in percent.
fn format_value(value: &str, per_mille: bool) -> String {
    match value.parse::<u64>() {
        Ok(thousandths) if per_mille => percent(thousandths),
        _ => value.to_owned(),
    }
}

/// Parses a typed number. A percentage may have one decimal digit and is returned in per mille.
fn parse_value(typed: &str, per_mille: bool) -> Option<u64> {
    if !per_mille {
        return typed.parse().ok();
    }
    let (whole, tenth) = typed.split_once('.').unwrap_or((typed, "0"));
    let tenth = tenth.parse().ok().filter(|_| tenth.len() == 1)?;
    whole.parse::<u64>().ok()?.checked_mul(10)?.checked_add(tenth)
}

fn percentage_error(typed: &str, language: Language) -> String {
    let needed = phrase!(
        "Enter a number from 0 to 100, with at most one decimal place.",
        "需要 0 到 100 之间的数，最多一位小数。"
    );
    let needed = needed.say(language);
    match typed {
        "" => needed.to_owned(),
        _ => say!(language, "{typed} is not valid. {needed}", "不能是 {typed}。{needed}"),
    }
}

fn integer_error(value: &str, low: u64, high: u64, language: Language) -> String {
    match value {
        "" => say!(
            language,
            "Enter a whole number from {low} to {high}.",
            "需要 {low} 到 {high} 之间的整数。"
        ),
        _ => say!(
            language,
            "{value} is not valid: enter a whole number from {low} to {high}.",
            "不能是 {value}：需要 {low} 到 {high} 之间的整数。"
        ),
    }
}

/// A checkbox for a parameter with two options. It is checked for the second.
fn flag(parameter: &ParameterView, help: &str, onset: OnSet) -> Html {
    let name = parameter.name.clone();
    let value = |index: usize| parameter.options.get(index).map(|(value, _)| value.clone());
    let off = value(0).unwrap_or_default();
    let on = value(1).unwrap_or_default();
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

fn new_seed(parameter: &ParameterView, onset: OnSet, language: Language) -> Html {
    let ParameterView { low, high, .. } = *parameter;
    let onclick = Callback::from(move |_: MouseEvent| {
        if let Some(seed) = browser::random_seed() {
            // Short seeds make short links.
            let span = high.saturating_sub(low).saturating_add(1).min(10_000);
            let seed = low + u64::from(seed) % span;
            onset.emit((SEED.to_owned(), seed.to_string()));
        }
    });
    text_button("chip", texts::NEW_SEED_LABEL.say(language), onclick)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn per_mille_values_are_entered_in_percent() {
        for (thousandths, percent) in [("0", "0"), ("25", "2.5"), ("50", "5"), ("1000", "100")] {
            assert_eq!(format_value(thousandths, true), percent);
            assert_eq!(
                parse_value(percent, true).map(|it| it.to_string()).as_deref(),
                Some(thousandths)
            );
        }
        for bad in ["", "-1", "2.55", "1e3", "99999999999999999999"] {
            assert_eq!(parse_value(bad, true), None, "{bad}");
        }
        assert_eq!(
            (format_value("25", false).as_str(), parse_value("25", false)),
            ("25", Some(25))
        );
    }
}
