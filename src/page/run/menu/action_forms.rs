//! The forms that the row of actions opens: a request, a process to crash, a partition.

use super::MenuContext;
use super::forms::{FormProps, process_choice};
use super::network::{PartitionForm, heal};
use super::process::{accepted_inputs, inputs};
use crate::components::{name_chip, text_button};
use crate::context::{PageContext, use_page_context};
use crate::state::{IdentityRc, LayoutAction};
use bivalent_wire::intervention::{Action, ProcessId};
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::Phrase;
use bivalent_wire::{ProcessView, RunView, phrase};
use yew::prelude::*;

const AT_PROCESS: Phrase = phrase!("At process", "发给进程");
const ALL_DOWN: Phrase = phrase!("No process is running.", "没有正在运行的进程。");
const WHICH_CRASHES: Phrase = phrase!("Choose the process to crash.", "选择要使其崩溃的进程。");
const WHICH_SIDE: Phrase =
    phrase!("Choose the processes to separate from the others.", "选择要与其余进程隔开的进程。");
const DRAW: Phrase = phrase!("Draw the line in the network", "在网络视图中画出分界线");

/// Returns the running processes that accept requests.
fn request_targets(view: &RunView) -> impl Iterator<Item = &ProcessView> {
    let accepts =
        |it: &&ProcessView| !it.status.is_down() && !accepted_inputs(view, it.id).is_empty();
    view.processes.iter().filter(accepts)
}

/// Returns the leader if it accepts requests, or else the first client process, if there is one.
fn usual_target(view: &RunView) -> Option<u32> {
    let has_clients = view.processes.iter().any(|it| accepted_inputs(view, it.id).is_empty());
    let target = if has_clients { request_targets(view).next() } else { view.leader() };
    target.map(|process| process.id)
}

/// Returns the request that appends a new command to a replicated log, if its receiver is clear.
pub fn next_command(view: &RunView) -> Option<Action> {
    let last = view.log.as_ref()?.rows.last().map_or(0, |row| row.index);
    let input = view.inputs.first().filter(|input| input.number.is_some() && !input.is_process)?;
    let request = format!("{}.{}", input.name, last % input.high.max(1) + 1);
    Some(Action::Input(ProcessId(usual_target(view)?), request))
}

/// A form that sends any of the protocol's requests to a process.
#[component]
pub fn RequestForm(props: &FormProps) -> Html {
    let page = &use_page_context();
    let view = &props.view;
    let chosen = use_state_eq(|| usual_target(view));
    let Some(id) = chosen.or_else(|| Some(request_targets(view).next()?.id)) else {
        return html! { <p class="menu-about">{ ALL_DOWN.say(page.language) }</p> };
    };
    let menu = MenuContext::new(page, view, &props.ondone);
    let targets: Vec<u32> = request_targets(view).map(|process| process.id).collect();
    html! {
        <>
            { process_choice(AT_PROCESS.say(page.language), view, (None, &targets), Some(id), chosen.setter()) }
            { inputs(&menu, id, &view.inputs) }
        </>
    }
}

/// Renders a button for each running process, which crashes it.
pub fn crash_form(page: &PageContext, view: &IdentityRc<RunView>, ondone: &Callback<()>) -> Html {
    let language = page.language;
    let apply = MenuContext::new(page, view, ondone).on_action();
    let button = |process: &ProcessView| {
        let id = ProcessId(process.id);
        name_chip(&process.name, apply.reform(move |_| Action::Crash(id)))
    };
    let running = || view.processes.iter().filter(|process| !process.status.is_down());
    let about = if running().next().is_some() { WHICH_CRASHES } else { ALL_DOWN };
    html! {
        <>
            <p class="menu-about">{ about.say(language) }</p>
            <div class="chips">{ for running().map(button) }</div>
        </>
    }
}

/// Renders the two ways to partition the network, and the button that heals it.
pub fn partition_form(
    page: &PageContext,
    view: &IdentityRc<RunView>,
    ondone: &Callback<()>,
) -> Html {
    let menu = MenuContext::new(page, view, ondone);
    let session = page.session.clone();
    let ondraw = ondone.reform(move |_: MouseEvent| {
        session.dispatch(LayoutAction::ShowPanel(ViewKind::Network));
        session.dispatch(LayoutAction::DrawPartition(true));
    });
    html! {
        <>
            <p class="menu-about">{ WHICH_SIDE.say(page.language) }</p>
            <PartitionForm view={view.clone()} doing={menu.on_action()} />
            <div class="buttons rest">
                { text_button("button", DRAW.say(page.language), ondraw) }
            </div>
            { heal(&menu) }
        </>
    }
}
