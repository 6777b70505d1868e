//! The forms that the row of actions opens: a request, a process to crash, a partition.

use super::forms::{FormProps, process_choice};
use super::network::{PartitionForm, heal};
use super::process::{accepted_inputs, inputs};
use super::{MenuContext, about_line};
use crate::components::{name_chip, text_button};
use crate::state::LayoutAction;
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
pub fn RequestForm(FormProps { menu }: &FormProps) -> Html {
    let (view, language) = (&menu.view, menu.language);
    let chosen = use_state_eq(|| usual_target(view));
    let Some(id) = chosen.or_else(|| Some(request_targets(view).next()?.id)) else {
        return about_line(ALL_DOWN.say(language));
    };
    let targets: Vec<u32> = request_targets(view).map(|process| process.id).collect();
    html! {
        <>
            { process_choice(AT_PROCESS.say(language), view, (None, &targets), Some(id), chosen.setter()) }
            { inputs(menu, id, &view.inputs) }
        </>
    }
}

/// Renders a button for each running process, which crashes it.
pub fn crash_form(menu: &MenuContext) -> Html {
    let apply = menu.on_action();
    let button = |process: &ProcessView| {
        let id = ProcessId(process.id);
        name_chip(&process.name, apply.reform(move |_| Action::Crash(id)))
    };
    let running = || menu.view.processes.iter().filter(|process| !process.status.is_down());
    let about = if running().next().is_some() { WHICH_CRASHES } else { ALL_DOWN };
    html! {
        <>
            { about_line(about.say(menu.language)) }
            <div class="chips">{ for running().map(button) }</div>
        </>
    }
}

/// Renders the two ways to partition the network, and the button that heals it.
pub fn partition_form(menu: &MenuContext) -> Html {
    let session = menu.session.clone();
    let ondraw = menu.ondone.reform(move |_: MouseEvent| {
        session.dispatch(LayoutAction::ShowPanel(ViewKind::Network));
        session.dispatch(LayoutAction::DrawPartition(true));
    });
    html! {
        <>
            { about_line(WHICH_SIDE.say(menu.language)) }
            <PartitionForm menu={menu.clone()} />
            <div class="buttons rest">
                { text_button("button", DRAW.say(menu.language), ondraw) }
            </div>
            { heal(menu) }
        </>
    }
}
