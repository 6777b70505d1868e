//! The network menu: partitions, link quality, scheduling, crash semantics and the number of
//! processes.

use super::forms::{FormProps, number_field, select_field};
use super::link::LinkQualityForm;
use super::{MenuContext, button_row, refusable_button, settings_group};
use crate::components::{
    CheckedProcesses, on_form_submit, on_submit, on_text, plain_button, process_checkbox,
    quiet_line, select_option, subheading, use_field_value, use_following_state,
};
use crate::platform::focus;
use crate::run::shortcuts::partition_action;
use crate::state::Selection;
use bivalent_draw::describe_link_quality;
use bivalent_wire::intervention::{Action, Schedule as Timing, Time, parse_crash_semantics};
use bivalent_wire::phrase;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{Command, ParameterView, RunView};
use web_sys::HtmlInputElement;
use yew::prelude::*;

const PARTITION: Phrase =
    phrase!("Partition some processes from the others", "网络分区：把一部分进程与其余的隔开");
const CUT_OFF: Phrase = phrase!("Partition", "网络分区");
const HEAL_ALL: Phrase = phrase!("Heal all links", "恢复所有链路");
const NOTHING_CUT: Phrase = phrase!("no link is cut", "没有链路被切断");
const ALL_LINKS: Phrase = phrase!("All links", "所有链路");
const SCHEDULE: Phrase = phrase!("Scheduling", "调度方式");
const TIMED: Phrase = phrase!("timed: whatever is due first", "按时间：先到期的先发生");
const ASYNCHRONOUS: Phrase =
    phrase!("asynchronous: anything may be next", "异步：任何事件都可能是下一个");
const PARTIAL: Phrase = phrase!("asynchronous until a set time", "在某一时刻之前异步");
const UNTIL_MS: Phrase = phrase!("until ms", "直到（毫秒）");
const CRASHES: Phrase = phrase!("Failure model", "故障模型");
const RECOVERY: Phrase = phrase!("the process", "进程");
const STOP: Phrase = phrase!("never restarts", "不再重启");
const STABLE: Phrase = phrase!("restarts with its disk", "重启（磁盘数据保留）");
const AMNESIA: Phrase = phrase!("restarts with an empty disk", "重启（磁盘数据丢失）");
const INBOUND: Phrase = phrase!("messages to it", "发给它的消息");
const OUTBOUND: Phrase = phrase!("messages from it", "它发出的消息");
const TIMERS: Phrase = phrase!("its timers", "它的定时器");
const LOST: Phrase = phrase!("are lost", "丢失");
const KEPT: Phrase = phrase!("are kept", "保留");
const ADD: Phrase = phrase!("Add one", "增加一个");
const REMOVE: Phrase = phrase!("Remove the last", "去掉最后一个");
const SET: Phrase = phrase!("Set", "设置");
const FROM_NOW_ON: Phrase = phrase!(
    "Changes apply from this step on. Undo takes them back.",
    "改动从这一步起生效，可以撤销。"
);
const RESTARTS_RUN: Phrase = phrase!(
    "Changing the number restarts the run. Undo takes you back.",
    "改变进程数后将从头运行。可以撤销。"
);

/// Summarizes the network settings that differ from the default.
pub fn summarize_network_settings(view: &RunView, language: Language) -> String {
    let mut words = Vec::new();
    if view.schedule != "timed" {
        words.push(view.schedule_title.clone());
    }
    let quality = describe_link_quality(language, &view.quality);
    words.extend(Some(quality).filter(|quality| !quality.is_empty()));
    let cut = view.cuts.len();
    match cut {
        0 => {}
        1 => words.push(say!(language, "1 one-way link cut", "1 条单向链路被切断")),
        _ => words.push(say!(language, "{cut} one-way links cut", "{cut} 条单向链路被切断")),
    }
    words.join(" · ")
}

/// Renders the menu for system-wide changes: partitions, network quality, scheduling, crash semantics
/// and the number of processes.
pub(super) fn network_menu(menu: &MenuContext) -> Html {
    let (view, language) = (&menu.view, menu.language);
    let partition = html! { <PartitionForm menu={menu.clone()} /> };
    let quality = describe_link_quality(language, &view.quality);
    let links = html! { <LinkQualityForm menu={menu.clone()} link={None} /> };
    let schedule = html! { <ScheduleForm menu={menu.clone()} /> };
    let crashes =
        html! { <>{ quiet_line(&view.crashes_title) }<CrashModelForm menu={menu.clone()} /></> };
    html! {
        <>
            { heal(menu) }
            { settings_group(PARTITION.say(language), None, partition) }
            { settings_group(ALL_LINKS.say(language), Some(&quality), links) }
            { settings_group(SCHEDULE.say(language), Some(&view.schedule_title), schedule) }
            { settings_group(CRASHES.say(language), None, crashes) }
            { processes(menu) }
        </>
    }
}

pub(super) fn heal(menu: &MenuContext) -> Html {
    let language = menu.language;
    let onclick = (!menu.view.cuts.is_empty()).then(|| menu.on_apply(vec![Action::HealAll]));
    button_row(refusable_button(HEAL_ALL.say(language), onclick, NOTHING_CUT.say(language)))
}

/// A form that partitions the network, as an alternative to drawing a line between the processes.
#[component]
pub(super) fn PartitionForm(FormProps { menu }: &FormProps) -> Html {
    let picked = use_state_eq(CheckedProcesses::default);
    let processes = &menu.view.processes;
    let all = processes.len();
    let whole = picked.is_empty() || picked.len() == all;
    let group: Vec<u32> = picked.iter().copied().collect();
    let onclick = menu.on_action().reform(move |_| partition_action(&group));
    html! {
        <>
            <div class="ticks">
                { for processes.iter().map(|process| process_checkbox(&picked, process.id, &process.name)) }
            </div>
            { plain_button("button boxed", CUT_OFF.say(menu.language).into(), !whole, onclick) }
        </>
    }
}

/// A form that selects the scheduler: timed, asynchronous or partially synchronous.
#[component]
fn ScheduleForm(FormProps { menu }: &FormProps) -> Html {
    let language = menu.language;
    let now = menu.view.schedule.split('.').next().unwrap_or_default();
    // The run may go back to another schedule while the menu is open.
    let kind = use_following_state(now.to_owned());
    let moment =
        use_field_value(menu.view.schedule.strip_prefix("gst.").unwrap_or("300").to_owned());
    let set_kind = kind.setter();
    let onchange = on_text(move |value| set_kind.set(value));
    let (doing, field, chosen) = (menu.on_action(), moment.clone(), (*kind).clone());
    let onsubmit = on_submit(move || {
        let moment = field.cast::<HtmlInputElement>().map(|field| field.value_as_number());
        doing.emit(Action::SetSchedule(match (chosen.as_str(), moment) {
            ("gst", Some(moment)) => {
                Timing::PartiallySynchronous { gst: Time::millis(moment as u64) }
            }
            ("async", _) => Timing::Asynchronous,
            _ => Timing::Timed,
        }));
    });
    let options = [("timed", TIMED), ("async", ASYNCHRONOUS), ("gst", PARTIAL)];
    html! {
        <form class="quality" {onsubmit}>
            <select class="wide" {onchange} aria-label={SCHEDULE.say(language)}>
                { for options.map(|(value, word)| select_option(value, word.say(language), value == *kind)) }
            </select>
            if *kind == "gst" { { number_field(UNTIL_MS.say(language), moment, 0, u32::MAX.into()) } }
            { quiet_line(FROM_NOW_ON.say(language)) }
            <button class="button">{ SET.say(language) }</button>
        </form>
    }
}

/// A form that sets what survives a crash.
#[component]
fn CrashModelForm(FormProps { menu }: &FormProps) -> Html {
    let language = menu.language;
    let part = |nth: usize| menu.view.crashes.split('.').nth(nth).unwrap_or_default().to_owned();
    let fields = [
        use_field_value(part(0)),
        use_field_value(part(1)),
        use_field_value(part(2)),
        use_field_value(part(3)),
    ];
    let doing = menu.on_action();
    let onsubmit = on_form_submit(fields.each_ref(), move |values| {
        if let Some(semantics) = parse_crash_semantics(&values.join(".")) {
            doing.emit(Action::SetCrashSemantics(semantics));
        }
    });
    let recoveries = [("stop", STOP), ("stable", STABLE), ("amnesia", AMNESIA)];
    let fates = [("lost", LOST), ("kept", KEPT)];
    let row = |word: Phrase, nth: usize, options: &[(&str, Phrase)]| {
        let options =
            options.iter().map(|(value, word)| select_option(value, word.say(language), false));
        select_field(word.say(language), fields[nth].clone(), options.collect())
    };
    html! {
        <form class="quality" {onsubmit}>
            { row(RECOVERY, 0, &recoveries) }
            { row(INBOUND, 1, &fates) }
            { row(OUTBOUND, 2, &fates) }
            { row(TIMERS, 3, &fates) }
            { quiet_line(FROM_NOW_ON.say(language)) }
            <button class="button">{ SET.say(language) }</button>
        </form>
    }
}

/// Buttons that add a process or remove the last one.
fn processes(menu: &MenuContext) -> Html {
    let is_number = |parameter: &&ParameterView| parameter.name == "n";
    let Some(number) = menu.view.parameters.iter().find(is_number) else { return html! {} };
    let now = menu.view.processes.len() as u64;
    let button = |word: Phrase, to: u64| {
        let possible = (number.low..=number.high).contains(&to);
        let onclick = menu.session.callback(move |session| {
            session
                .execute_command(Command::Set { parameter: "n".to_owned(), value: to.to_string() });
            focus::pass_to(&Selection::Network.focus_selector());
        });
        plain_button("chip", word.say(menu.language).into(), possible, onclick)
    };
    html! {
        <div class="count-of">
            { subheading(&say!(menu.language, "Processes: {now}", "进程数：{now}")) }
            <div class="chips">{ button(ADD, now + 1) }{ button(REMOVE, now.saturating_sub(1)) }</div>
            { quiet_line(RESTARTS_RUN.say(menu.language)) }
        </div>
    }
}
