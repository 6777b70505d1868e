//! The context menu of a process.

use super::forms::{ChoiceForm, NumberForm, select_field};
use super::identifiers::{JOIN, KeyForm, key_request};
use super::{MORE, MenuContext, MenuItem, button_row, byzantine, close_menu, group, menu_buttons};
use crate::components::{field_value, quiet_span, select_option, text_button, toggle_button};
use crate::state::{Selection, SelectionAction};
use crate::texts;
use bivalent_draw::id_space_of;
use bivalent_wire::intervention::{Action, LocalClock, ProcessId, RecoveredState, Time, TimerId};
use bivalent_wire::words::Phrase;
use bivalent_wire::{
    FailureModel, InputView, ProcessStatus, ProcessView, ReplicatedLogView, RunView, TimerView,
};
use bivalent_wire::{phrase, say};
use yew::prelude::*;

const CRASH: Phrase = phrase!("Crash", "崩溃");
const RECOVER: Phrase = phrase!("Recover with its disk", "重启（磁盘数据保留）");
const RECOVER_NOTHING: Phrase = phrase!("Recover with an empty disk", "重启（磁盘数据丢失）");
const PAUSE: Phrase = phrase!("Pause", "暂停");
const RESUME: Phrase = phrase!("Resume", "继续");
const SLOW_DOWN: Phrase = phrase!("Slow down", "使其变慢");
const SPEED_UP: Phrase = phrase!("Restore its speed", "恢复正常速度");
const ISOLATE: Phrase = phrase!("Isolate from all others", "与其他进程隔离");
const ASK: Phrase = phrase!("Other requests", "其他请求");
const CRASH_DURING: Phrase = phrase!("Crash in the middle of its next step", "在下一步中途崩溃");
const SCHEDULE_CRASH: Phrase = phrase!("Crash", "崩溃");
const AFTER: Phrase = phrase!("after this many actions", "在多少个动作之后");
const TIMERS: Phrase = phrase!("Other timers", "其他定时器");
const CLOCK: Phrase = phrase!("Set its clock", "设置它的时钟");
const AHEAD: Phrase = phrase!("ahead by (ms)", "快多少毫秒");
const DRIFT: Phrase = phrase!("drift (ppm)", "漂移（ppm）");
const SET: Phrase = phrase!("Set", "设置");
const LINKS: Phrase = phrase!("Its links", "它的链路");
const LINK_TO: Phrase = phrase!("The link to", "通往");
const MUTE: Phrase = phrase!("Cut all links from it", "切断从它发出的所有链路");
const DEAFEN: Phrase = phrase!("Cut all links to it", "切断通往它的所有链路");
const FAILS: Phrase = phrase!("Failure model", "故障模型");
const OPEN: Phrase = phrase!("Open", "打开");

/// The maximum clock drift, in parts per million.
const MAX_DRIFT_PPM: i64 = 500_000;

/// The maximum number of protocol inputs, such as client requests, shown directly in the menu. Of
/// more, only the first is.
const MAX_INLINE_INPUTS: usize = 2;

/// The maximum number of timers that are shown directly in the menu.
const MAX_INLINE_TIMERS: usize = 2;

/// The maximum number of network links or receivers that get a button each.
const MAX_BUTTONS: usize = 12;

/// Returns two lists of menu items: those that apply to the process's status (up, paused or
/// crashed), and those that do not.
fn menu_items(view: &RunView, process: &ProcessView) -> (Vec<MenuItem>, Vec<MenuItem>) {
    let id = ProcessId(process.id);
    let crash = MenuItem::new(CRASH, Action::Crash(id), "C");
    let recover = MenuItem::new(RECOVER, Action::Recover(id, None), "R");
    let forget =
        MenuItem::new(RECOVER_NOTHING, Action::Recover(id, Some(RecoveredState::Nothing)), "A");
    let pause = MenuItem::new(PAUSE, Action::Pause(id), "P");
    let resume = MenuItem::new(RESUME, Action::Resume(id), "P");
    let isolate = MenuItem::new(ISOLATE, Action::Partition(vec![id]), "I");
    // A run in which latencies decide nothing has no lag that would slow a process.
    let (label, lag) = if process.lag > 0 { (SPEED_UP, 0) } else { (SLOW_DOWN, view.edge_lag) };
    let speed = MenuItem::new(label, Action::Lag(id, Time::millis(lag.into())), "");
    match process.status {
        ProcessStatus::Up if lag != process.lag => {
            (vec![crash, pause, speed, isolate], vec![recover, forget, resume])
        }
        ProcessStatus::Up => (vec![crash, pause, isolate], vec![recover, forget, resume]),
        ProcessStatus::Paused => (vec![resume, isolate], vec![crash, recover, forget]),
        _ => (vec![recover, forget, isolate], vec![crash, pause, resume]),
    }
}

fn input_intervention(id: u32, input: &InputView) -> Action {
    let number = input.number.as_ref().map_or("", |_| ".1");
    Action::Input(ProcessId(id), format!("{}{number}", input.name))
}

/// Returns the actions in a process's menu that may be impossible, so that the engine can check
/// them.
pub fn actions_to_validate(view: &RunView, process: &ProcessView) -> Vec<Action> {
    let (first, rest) = menu_items(view, process);
    let items = first.into_iter().chain(rest).map(|item| item.intervention);
    let inputs = view.inputs.first().map(|input| input_intervention(process.id, input));
    let fails = Action::SetFailures(ProcessId(process.id), FailureModel::Any);
    let behaviours = byzantine::actions_to_validate(view, process);
    items.chain(inputs).chain([fails]).chain(behaviours).collect()
}

/// Renders the menu of a process: the main faults, timers and requests, and all others under "More".
pub fn render_process_menu(menu: &MenuContext, process: &ProcessView) -> Html {
    let (first, rest) = menu_items(&menu.view, process);
    let all = accepted_inputs(&menu.view, process.id);
    // A node outside an overlay can only join.
    let node = id_space_of(&menu.view).and_then(|space| space.nodes.get(process.id as usize));
    let is_outside = node.is_some_and(|node| !node.is_member);
    let join = all.iter().filter(|_| is_outside).find(|input| input.name == JOIN);
    let (main, others) = all.split_at(if all.len() > MAX_INLINE_INPUTS { 1 } else { all.len() });
    let (timers, other_timers) =
        process.timers.split_at(process.timers.len().min(MAX_INLINE_TIMERS));
    let rules = menu.session.state().tool_restrictions();
    let more = html! {
        <>
            if !others.is_empty() && !rules.only_timing {
                { group(ASK.say(menu.language), inputs(menu, process.id, others)) }
            }
            if !rules.forbids("crashduring") { { crash_during(menu, process) } }
            if !other_timers.is_empty() {
                { group(TIMERS.say(menu.language), timer_buttons(menu, other_timers)) }
            }
            { clock(menu, process) }
            { links(menu, process) }
            if !rules.only_timing { { failures(menu, process) } }
            { menu_buttons("buttons rest", menu, &rest) }
        </>
    };
    html! {
        <>
            { menu_buttons("buttons", menu, &first) }
            if !timers.is_empty() { { timer_buttons(menu, timers) } }
            if !rules.only_timing {
                { choices(menu, process) }
                { inputs(menu, process.id, join.map_or(main, std::slice::from_ref)) }
                { byzantine::render_byzantine_sections(menu, process) }
            }
            { group(MORE.say(menu.language), more) }
        </>
    }
}

/// Buttons that set the result of the process's next random choice.
fn choices(menu: &MenuContext, process: &ProcessView) -> Html {
    if process.choices.is_empty() {
        return html! {};
    }
    let choice = |(option, words): (u32, &String)| {
        let onclick = menu.on_apply(vec![Action::Choose(ProcessId(process.id), option)]);
        text_button("button", words, onclick)
    };
    button_row((0..).zip(&process.choices).map(choice).collect())
}

/// Renders `content` if the action `act` is possible, and otherwise the reason why it is not.
fn unless_refused(menu: &MenuContext, act: &Action, content: impl FnOnce() -> Html) -> Html {
    match menu.refusal(act) {
        Some(reason) => html! { <p class="reason">{ reason.to_owned() }</p> },
        None => content(),
    }
}

/// Returns the requests that a process accepts. If clients are separate processes, the replicas
/// accept none.
pub(super) fn accepted_inputs(view: &RunView, id: u32) -> &[InputView] {
    let has_clients = |it: &&ReplicatedLogView| it.holders.len() < view.processes.len();
    let log = view.log.as_ref().filter(has_clients);
    let serves = log.is_some_and(|it| it.holders.iter().any(|holder| holder.process == id));
    if serves { &[] } else { &view.inputs }
}

/// Renders a control for each of the requests to a process.
pub(super) fn inputs(menu: &MenuContext, id: u32, inputs: &[InputView]) -> Html {
    let (Some(first), false) = (menu.view.inputs.first(), inputs.is_empty()) else {
        return html! {};
    };
    let all = || inputs.iter().map(|input| input_control(menu, id, input)).collect();
    html! { <div class="offers">{ unless_refused(menu, &input_intervention(id, first), all) }</div> }
}

fn input_control(menu: &MenuContext, id: u32, input: &InputView) -> Html {
    let name = input.name.clone();
    let Some(number) = &input.number else {
        let onclick = menu.on_apply(vec![Action::Input(ProcessId(id), name)]);
        return html! { <div class="ask">{ text_button("button", &input.title, onclick) }</div> };
    };
    if let Some(space) = id_space_of(&menu.view).filter(|_| input.is_key) {
        let button = key_request(menu, space.format, id, input);
        return html! { <KeyForm key={name} label={number.clone()} format={space.format} buttons={vec![button]} /> };
    }
    if input.is_process {
        let to = |other: &ProcessView| {
            let request = Action::Input(ProcessId(id), format!("{name}.{}", other.id));
            text_button("chip", &menu.view.name(other.id), menu.on_apply(vec![request]))
        };
        let others = menu.view.processes.iter().filter(|other| other.id != id).take(MAX_BUTTONS);
        return html! {
            <div class="chips" role="group" aria-label={input.title.clone()}>
                <span>{ &input.title }</span>
                { for others.map(to) }
            </div>
        };
    }

    let request = move |number: i64| Action::Input(ProcessId(id), format!("{name}.{number}"));
    let on_submit = menu.on_action().reform(request);
    if !input.choices.is_empty() {
        return html! {
            <ChoiceForm key={input.name.clone()} label={number.clone()} options={input.choices.clone()}
                value={input.proposed} word={input.title.clone()} {on_submit} />
        };
    }

    let buttons = vec![(input.title.clone().into(), on_submit)];
    html! {
        <NumberForm key={input.name.clone()} label={number.clone()} high={i64::from(input.high)} value={i64::from(input.proposed)}
            {buttons} />
    }
}

fn crash_during(menu: &MenuContext, process: &ProcessView) -> Html {
    let id = process.id;
    let language = menu.language;
    let crash = move |after: i64| Action::CrashDuring(ProcessId(id), after as u32);
    let buttons = vec![(SCHEDULE_CRASH.say(language).into(), menu.on_action().reform(crash))];
    let form =
        || html! { <NumberForm label={AFTER.say(language)} high={99} value={1} {buttons} /> };
    let form = unless_refused(menu, &Action::Crash(ProcessId(id)), form);
    group(CRASH_DURING.say(language), form)
}

/// Renders a button that fires each of the timers.
fn timer_buttons(menu: &MenuContext, timers: &[TimerView]) -> Html {
    let button = |timer: &TimerView| {
        let Some(id) = TimerId::parse(&timer.id) else { return html! {} };
        let (onclick, title) = (menu.on_apply(vec![Action::Fire(id)]), &timer.title);
        html! {
            <button type="button" class="button" {onclick}>
                <span>{ say!(menu.language, "Fire “{title}”", "触发“{title}”") }</span>
                { quiet_span(&texts::format_virtual_time(menu.language, timer.due)) }
            </button>
        }
    };
    button_row(timers.iter().map(button).collect())
}

fn clock(menu: &MenuContext, process: &ProcessView) -> Html {
    let id = process.id;
    let language = menu.language;
    let offset = process.clock_offset / 1000;
    let drift = process.clock_drift;
    let set_clock = move |offset: i64, drift| {
        Action::SetClock(ProcessId(id), LocalClock { offset: offset * 1000, drift })
    };
    let set = |act: Callback<i64>| vec![(SET.say(language).into(), act)];
    let ahead = set(menu.on_action().reform(move |offset| set_clock(offset, drift)));
    let drifts = set(menu.on_action().reform(move |drift: i64| set_clock(offset, drift as i32)));
    let content = html! {
        <>
            <NumberForm label={AHEAD.say(language)} low={-3_600_000} high={3_600_000} value={offset}
                buttons={ahead} />
            <NumberForm label={DRIFT.say(language)} low={-MAX_DRIFT_PPM} high={MAX_DRIFT_PPM}
                value={i64::from(drift)} buttons={drifts} />
        </>
    };
    group(CLOCK.say(language), content)
}

fn links(menu: &MenuContext, process: &ProcessView) -> Html {
    let id = process.id;
    let ids = menu.view.processes.iter().map(|process| process.id);
    let others: Vec<u32> = ids.filter(|other| *other != id).collect();
    if others.is_empty() {
        return html! {};
    }
    let omissions = [(MUTE, Action::Mute(ProcessId(id))), (DEAFEN, Action::Deafen(ProcessId(id)))]
        .map(|(label, action)| MenuItem::new(label, action, ""));
    let one_by_one = if others.len() <= MAX_BUTTONS {
        let button = |other: &u32| {
            let thing = Selection::from_link_ends(id, *other);
            let switch = menu.session.on_dispatch(SelectionAction::Switch(thing));
            let label = format!("{} — {}", menu.view.name(id), menu.view.name(*other));
            text_button("chip", &label, switch)
        };
        html! { <div class="chips">{ for others.iter().map(button) }</div> }
    } else {
        link_select(menu, id, &others)
    };
    let content = html! { <>{ menu_buttons("buttons", menu, &omissions) }{ one_by_one }</> };
    group(LINKS.say(menu.language), content)
}

/// Buttons that select the process's failure model, which limits the faults that the user can
/// inject into it.
fn failures(menu: &MenuContext, process: &ProcessView) -> Html {
    let act = |model: FailureModel| Action::SetFailures(ProcessId(process.id), model);
    let model = |model: FailureModel| {
        let onclick = menu.on_apply(vec![act(model)]);
        toggle_button("button", model.title().say(menu.language), model == process.fails, onclick)
    };
    let all = || button_row(FailureModel::ALL.into_iter().map(model).collect());
    let content = unless_refused(menu, &act(FailureModel::Any), all);
    group(FAILS.say(menu.language), content)
}

/// A drop-down list of a process's network links, used if there are too many for buttons.
fn link_select(menu: &MenuContext, id: u32, others: &[u32]) -> Html {
    let other = NodeRef::default();
    let field = other.clone();
    let onclick = menu.session.callback(move |session| match field_value(&field).parse() {
        Ok(other) => {
            session.dispatch(SelectionAction::Switch(Selection::from_link_ends(id, other)))
        }
        Err(_) => close_menu(session, &Selection::Process(id)),
    });
    let language = menu.language;
    let options = others.iter().map(|other| select_option(other, &menu.view.name(*other), false));
    html! {
        <div class="ask">
            { select_field(LINK_TO.say(language), other, options.collect()) }
            { text_button("button", OPEN.say(language), onclick) }
        </div>
    }
}
