//! The "Run until" dialog, which advances the run until a condition holds.

use crate::components::{
    ViewProps, name_option, on_form_submit, on_number, on_set, quiet_line, select_option,
};
use crate::context::use_page_context;
use crate::state::LayoutAction;
use crate::texts;
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{RunView, StopCondition};
use yew::prelude::*;

const ABOUT: Phrase = phrase!(
    "The run continues step by step until this happens. You can stop it at any time.",
    "运行会一步步继续，直到下面的情况发生；随时可以停止。"
);
const DECISION: Phrase = phrase!("a process decides", "有进程做出决定");
const VIOLATION: Phrase = phrase!("a property is violated", "有性质被违反");
const MESSAGE: Phrase = phrase!("a message of a certain kind arrives", "某种消息到达");
const FIELD: Phrase = phrase!("a value of a process changes", "某个进程的某个值变化");
const WHICH_KIND: Phrase = phrase!("Kind", "种类");
const PROCESS_LABEL: Phrase = phrase!("Process", "进程");
const FIELD_LABEL: Phrase = phrase!("Value", "值");
const BECOMES: Phrase = phrase!("becomes (leave empty for any value)", "变成（留空表示任意）");
const RUN: Phrase = phrase!("Run", "运行");
const IS_OVER: Phrase = phrase!(
    "Nothing more will happen in this run. Go back, or change something first.",
    "运行到此为止。请先退回几步，或进行干预。"
);

#[derive(Clone, Copy, PartialEq)]
enum ConditionKind {
    Decision,
    Violation,
    Message,
    Field,
}

const KINDS: [(ConditionKind, Phrase); 4] = [
    (ConditionKind::Decision, DECISION),
    (ConditionKind::Violation, VIOLATION),
    (ConditionKind::Message, MESSAGE),
    (ConditionKind::Field, FIELD),
];

/// A form that selects a stop condition and runs the simulation until it holds.
#[component]
pub fn UntilForm(props: &ViewProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let view = &props.view;
    let kind = use_state_eq(|| ConditionKind::Decision);
    let process_id = use_state_eq(|| 0_u32);
    let message = use_node_ref();
    let field = use_node_ref();
    let value = use_node_ref();
    let (session, chosen, process) = (page.session.clone(), *kind, *process_id);
    let onsubmit = on_form_submit([&message, &field, &value], move |[kind, field, value]| {
        let value = Some(value.trim().to_owned()).filter(|value| !value.is_empty());
        let until = match chosen {
            ConditionKind::Decision => StopCondition::Decision,
            ConditionKind::Violation => StopCondition::Violation,
            ConditionKind::Message => StopCondition::Message { kind },
            ConditionKind::Field => StopCondition::Field { process, field, value },
        };
        session.dispatch(LayoutAction::Close);
        session.run_until(until);
    });
    let choice = |&(which, word): &(ConditionKind, Phrase)| {
        let onchange = on_set(&kind, which);
        html! {
            <label class="choice">
                <input type="radio" name="until" checked={*kind == which} {onchange}
                    autofocus={which == ConditionKind::Decision} />
                { word.say(language) }
            </label>
        }
    };
    let select = |id: &'static str, label: Phrase, node: NodeRef, options: Html| {
        detail(id, label.say(language), html! { <select {id} ref={node}>{ options }</select> })
    };
    let kinds = view.kinds.iter().map(|(name, title)| select_option(name, title, false));
    html! {
        <form class="until" {onsubmit}>
            { quiet_line(ABOUT.say(language)) }
            <fieldset>
                <legend class="hidden">{ texts::RUN_UNTIL_LABEL.say(language) }</legend>
                { for KINDS.iter().map(choice) }
            </fieldset>
            if *kind == ConditionKind::Message {
                { select("until-kind", WHICH_KIND, message, kinds.collect()) }
            }
            if *kind == ConditionKind::Field {
                { process_select(language, view, &process_id) }
                { select("until-field", FIELD_LABEL, field, labels(view, process).iter().map(|it| select_option(it, it, false)).collect()) }
                { detail("until-value", BECOMES.say(language), html! { <input id="until-value" ref={value} type="text" maxlength="80" /> }) }
            }
            if view.quiescent {
                <p class="quiet" role="status">{ IS_OVER.say(language) }</p>
            } else {
                <button class="button primary">{ RUN.say(language) }</button>
            }
        </form>
    }
}

/// Renders the field with this `id` beside its label.
fn detail(id: &'static str, label: &str, field: Html) -> Html {
    html! { <div class="detail"><label for={id}>{ label }</label>{ field }</div> }
}

fn process_select(language: Language, view: &RunView, process_id: &UseStateHandle<u32>) -> Html {
    let setter = process_id.setter();
    let onchange = on_number(move |id| setter.set(id));
    let options =
        view.processes.iter().map(|it| name_option(it.id, &it.name, it.id == **process_id));
    let select = html! { <select id="until-whose" {onchange}>{ for options }</select> };
    detail("until-whose", PROCESS_LABEL.say(language), select)
}

/// Returns the distinct titles of a process's state fields.
fn labels(view: &RunView, process_id: u32) -> Vec<String> {
    let mut labels: Vec<String> = Vec::new();
    if let Some(process) = view.process(process_id) {
        let fields = process.state.iter().chain(&process.stable).chain(&process.glance);
        for field in fields {
            if !labels.contains(&field.title) {
                labels.push(field.title.clone());
            }
        }
    }
    labels
}
