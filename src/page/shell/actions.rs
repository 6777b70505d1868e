//! The row of actions of a run: request, crash, partition, bugs, and the search.

use crate::components::{Popover, action_row, icons};
use crate::context::use_page_context;
use crate::run::menu::action_forms::{RequestForm, crash_form, next_command, partition_form};
use crate::search::find_counterexample;
use crate::state::IdentityRc;
use crate::texts;
use bivalent_wire::intervention::{Action, ProcessId};
use bivalent_wire::words::Phrase;
use bivalent_wire::{RunView, phrase, say};
use yew::prelude::*;

const CRASH: Phrase = phrase!("Crash a process", "使进程崩溃");
const NO_SEARCH: Phrase = phrase!("This task does not allow the search.", "本题不允许使用搜索。");
const PARTITION: Phrase = phrase!("Partition", "网络分区");

/// A form that a button of the row opens.
#[derive(Clone, Copy, PartialEq)]
enum Form {
    Request,
    Crash,
    Partition,
}

#[derive(PartialEq, Properties)]
pub struct RunActionsProps {
    pub view: IdentityRc<RunView>,
    /// The buttons that inject and remove bugs.
    pub bugs: Html,
    /// False in a task that must be solved without the search.
    pub can_search: bool,
}

/// The row of actions. A button acts at once if its target is clear, and otherwise opens a form.
#[component]
pub fn RunActions(props: &RunActionsProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let view = &props.view;
    let open = use_state_eq(|| None::<Form>);
    let ondone = {
        let open = open.setter();
        Callback::from(move |()| open.set(None))
    };
    let button = |form: Form, icon: Html, label: String, direct: Option<Action>| {
        let session = page.session.clone();
        let is_open = *open == Some(form);
        let is_direct = direct.is_some() && !is_open;
        let open = open.setter();
        let ontoggle = Callback::from(move |opens: bool| match direct.clone() {
            Some(action) if opens => session.apply_actions(&[action]),
            _ => {
                if opens {
                    session.pause();
                }
                open.set(opens.then_some(form));
            }
        });
        let content = is_open.then(|| match form {
            Form::Request => html! { <RequestForm view={view.clone()} ondone={ondone.clone()} /> },
            Form::Crash => crash_form(page, view, &ondone),
            Form::Partition => partition_form(page, view, &ondone),
        });
        html! { <Popover class="deed action" {icon} {label} {is_open} {is_direct} {ontoggle}>{ content }</Popover> }
    };
    let role = view.actions.leader.as_ref();
    let crash = role.map(|role| say!(language, "Crash {role}", "使{role}崩溃"));
    let crash = crash.unwrap_or_else(|| CRASH.say(language).to_owned());
    let leader = role.and(view.leader()).map(|leader| Action::Crash(ProcessId(leader.id)));
    let session = page.session.clone();
    let buttons = html! {
        <>
            if let Some(label) = view.actions.request.clone() {
                { button(Form::Request, icons::zoom_in(), label, next_command(view)) }
            }
            { button(Form::Crash, icons::crash(), crash, leader) }
            { button(Form::Partition, icons::cut_link(), PARTITION.say(language).to_owned(), None) }
            { props.bugs.clone() }
            <button type="button" class="deed action primary" disabled={!props.can_search}
                title={(!props.can_search).then(|| NO_SEARCH.say(language))} onclick={move |_| find_counterexample(&session)}>
                { icons::explore() }<span>{ texts::FIND_COUNTEREXAMPLE_LABEL.say(language) }</span>
            </button>
        </>
    };
    action_row(language, buttons)
}
