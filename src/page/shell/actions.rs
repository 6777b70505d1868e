//! The row of actions of a run: request, Byzantine behaviour, crash, partition, bugs, and the search.

use crate::components::{Popover, action_button, action_row, icons, on_set, plain_button};
use crate::context::{PageContext, use_page_context};
use crate::run::menu::MenuContext;
use crate::run::menu::action_forms::{RequestForm, crash_form, next_command, partition_form};
use crate::run::menu::byzantine::MakeByzantine;
use crate::run::menu::identifiers::{JOIN, JoinForm, LookupForm, running_nodes};
use crate::search::find_counterexample;
use crate::state::{ActionRejectionReasons, Dialog, IdentityRc, LayoutAction, Selection};
use crate::texts;
use bivalent_draw::id_space_of;
use bivalent_wire::intervention::{Action, ProcessId};
use bivalent_wire::overlays::identifiers::IdSpaceView;
use bivalent_wire::words::Phrase;
use bivalent_wire::{ProcessView, RunView, TaskRestrictions, phrase, say};
use yew::prelude::*;

const BYZANTINE: Phrase = phrase!("Byzantine faults", "拜占庭故障");
const CRASH: Phrase = phrase!("Crash", "崩溃");
const NO_SEARCH: Phrase = phrase!("This task does not allow the search.", "本题不允许使用搜索。");
const PARTITION: Phrase = phrase!("Partition", "网络分区");

/// The name of the request that runs a round of maintenance at an overlay's node.
const UPKEEP: &str = "upkeep";

/// A form that a button of the row opens.
#[derive(Clone, Copy, PartialEq)]
enum Form {
    Request,
    Lookup,
    Join,
    Byzantine,
    Crash,
    Partition,
}

#[derive(PartialEq, Properties)]
pub struct RunActionsProps {
    pub view: IdentityRc<RunView>,
    pub selected: Option<Selection>,
    pub refusals: ActionRejectionReasons,
    /// The injected bugs, or other buttons that precede the search.
    pub bugs: Html,
    /// False in a task that must be solved without the search.
    pub can_search: bool,
    /// The rules of an exercise. The buttons that they forbid are left out.
    #[prop_or_default]
    pub restrictions: Option<TaskRestrictions>,
    /// True for only the buttons of an overlay's requests, without a row around them.
    #[prop_or_default]
    pub is_requests_only: bool,
}

/// The row of actions. A button acts at once if its target is clear, and otherwise opens a form.
#[component]
pub fn RunActions(props: &RunActionsProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let view = &props.view;
    let open = use_state_eq(|| None::<Form>);
    let ondone = on_set(&open, None);
    let button = |form: Form, icon: Html, label: String, direct: Option<Action>| {
        let session = page.session.clone();
        let is_open = *open == Some(form);
        let is_direct = direct.is_some() && !is_open;
        let open = open.setter();
        let ontoggle = Callback::from(move |opens: bool| match direct.clone() {
            Some(action) if opens => session.apply_actions(&[action]),
            _ => {
                if opens {
                    session.pause_for_menu();
                }
                open.set(opens.then_some(form));
            }
        });
        let menu = MenuContext::new(page, view, &ondone);
        let content = is_open.then(|| match form {
            Form::Request => html! { <RequestForm {menu} /> },
            Form::Lookup => html! { <LookupForm {menu} /> },
            Form::Join => html! { <JoinForm {menu} /> },
            Form::Byzantine => {
                html! { <MakeByzantine menu={menu.with_refusals(&props.refusals)} /> }
            }
            Form::Crash => crash_form(&menu),
            Form::Partition => partition_form(&menu),
        });
        let class =
            if form == Form::Byzantine { "button action byzantine" } else { "button action" };
        html! { <Popover {class} {icon} {label} {is_open} {is_direct} {ontoggle}>{ content }</Popover> }
    };
    let space = id_space_of(view);
    let selected = match props.selected {
        Some(Selection::Process(p)) if space.is_some() => view.process(p),
        _ => None,
    };
    let (crash, target) = match selected.filter(|process| !process.status.is_down()) {
        Some(ProcessView { id, name, .. }) => {
            (say!(language, "Crash {name}", "使 {name} 崩溃"), Some(Action::Crash(ProcessId(*id))))
        }
        None => (CRASH.say(language).to_owned(), None),
    };
    let requests = html! {
        if let Some(space) = space {
            if view.inputs.iter().any(|input| input.is_key) {
                { button(Form::Lookup, icons::key(), say!(language, "Look up", "查找"), None) }
            }
            if accepts(view, JOIN) {
                { button(Form::Join, icons::zoom_in(), say!(language, "Join", "加入"), None) }
            }
            if accepts(view, UPKEEP) { { maintenance_button(page, view, space) } }
        }
    };
    if props.is_requests_only {
        return requests;
    }

    let rules = props
        .restrictions
        .unwrap_or(TaskRestrictions { search: true, ..TaskRestrictions::default() });
    let interventions = html! {
        <>
            if space.is_some() {
                { requests }
            } else if let Some(label) = view.actions.request.clone() {
                { button(Form::Request, icons::zoom_in(), label, next_command(view)) }
            }
            if !view.behaviours.is_empty() {
                { button(Form::Byzantine, icons::byzantine(), BYZANTINE.say(language).to_owned(), None) }
            }
            if rules.crashes != Some(0) { { button(Form::Crash, icons::crash(), crash, target) } }
            { button(Form::Partition, icons::cut_link(), PARTITION.say(language).to_owned(), None) }
        </>
    };
    let buttons = html! {
        <>
            if !rules.only_timing { { interventions } }
            { props.bugs.clone() }
            if rules.search {
                <button type="button" class="button action primary" disabled={!props.can_search}
                    title={(!props.can_search).then(|| NO_SEARCH.say(language))} onclick={page.session.callback(find_counterexample)}>
                    { icons::explore() }<span>{ texts::FIND_COUNTEREXAMPLE_LABEL.say(language) }</span>
                </button>
            }
        </>
    };
    action_row(language, buttons)
}

/// Renders the link to the same scenario under another protocol, if there is one.
pub fn comparison_link(page: &PageContext, view: &RunView) -> Option<Html> {
    let other = &view.beside.as_ref().filter(|_| !view.can_undo)?.protocol;
    let label = say!(page.language, "Compare with {other}", "与 {other} 对照");
    let open = page.session.on_dispatch(LayoutAction::OpenDialog(Dialog::SideBySide));
    Some(plain_button("text-link comparison-link", label.into(), true, open))
}

fn accepts(view: &RunView, request: &str) -> bool {
    view.inputs.iter().any(|input| input.name == request)
}

/// Renders the button that runs a round of maintenance at every running member.
fn maintenance_button(page: &PageContext, view: &RunView, space: &IdSpaceView) -> Html {
    let label = match accepts(view, "stabilize") {
        true => say!(page.language, "Stabilize", "稳定化"),
        false => say!(page.language, "Maintain", "维护"),
    };
    let request = |p| Action::Input(ProcessId(p), UPKEEP.to_owned());
    let round: Vec<Action> = running_nodes(view, space, true).into_iter().map(request).collect();
    let onclick = page.session.callback(move |session| {
        if !round.is_empty() {
            session.apply_actions(&round);
        }
    });
    action_button(icons::redo(), label, onclick)
}
