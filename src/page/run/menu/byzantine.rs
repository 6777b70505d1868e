//! The menu sections for Byzantine faults: making a process Byzantine, forging its messages and
//! replaying old ones.

use super::forms::{ChoiceForm, FormProps, NumberForm, select_field};
use super::{MenuContext, button_row, group};
use crate::components::{
    CheckedProcesses, choice_chip, field_value, hidden_span, icons, optional_badge,
    process_checkbox, quiet_line, quiet_span, select_option, text_button,
};
use bivalent_wire::compact::CompactSort;
use bivalent_wire::intervention::{Action, MessageId, ProcessId};
use bivalent_wire::phrase;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase, list};
use bivalent_wire::{ForgeableField, MessageView, ProcessView, ReplayableMessage, RunView};
use std::collections::BTreeSet;
use yew::prelude::*;

const MAKE_BYZANTINE: Phrase = phrase!("Make it Byzantine", "设为拜占庭节点");
const CHANGE_BEHAVIOUR: Phrase = phrase!("Byzantine behaviour", "拜占庭行为");
const ACCOMPLICES: Phrase = phrase!("Colludes with", "合谋节点");
const REPLAY: Phrase = phrase!("Replay an old message", "重放旧消息");
const REPLAY_TO: Phrase = phrase!("to", "发给");
const SEND: Phrase = phrase!("Send", "发送");
const OLD: Phrase = phrase!("message", "消息");
const FORGE: Phrase = phrase!("Forge", "伪造");
const CANNOT: Phrase = phrase!("What cannot be forged", "无法伪造的部分");
const EACH: Phrase = phrase!(
    "Each receiver gets its own message: equivocate by sending each something different, or drop one to withhold it.",
    "每个接收者各有一份消息：可以向它们发送互相矛盾的内容，也可以丢弃某一份，扣下不发。"
);
const MORE_BEHAVIOURS: Phrase = phrase!("More behaviours", "更多行为");
const PROCESS: Phrase = phrase!("Process", "进程");

/// The number of behaviours that the row of actions lists before the folded ones.
const MAIN_BEHAVIOURS: usize = 4;

/// The maximum value of a forged message field.
const MAX_FIELD_VALUE: i64 = u32::MAX as i64;

/// Returns one action per Byzantine behaviour of `process`, so that the engine can check which are
/// possible.
pub fn actions_to_validate(view: &RunView, process: &ProcessView) -> Vec<Action> {
    let names = view.behaviours.iter().map(|(name, _)| name);
    names.map(|name| byzantine_intervention(&[process.id], name)).collect()
}

fn byzantine_intervention(group: &[u32], behaviour: &str) -> Action {
    Action::SetBehaviour(group.iter().copied().map(ProcessId).collect(), behaviour.to_owned())
}

/// The sections of a process's menu that make it Byzantine and replay messages that it has seen.
pub fn render_byzantine_sections(menu: &MenuContext, process: &ProcessView) -> Html {
    if menu.view.behaviours.is_empty() {
        return html! {};
    }
    let title = if process.is_byzantine { CHANGE_BEHAVIOUR } else { MAKE_BYZANTINE };
    let turning = html! { <BehaviourForm menu={menu.clone()} id={process.id} /> };
    html! {
        <>
            { group(title.say(menu.language), turning) }
            if !process.seen.is_empty() { { group(REPLAY.say(menu.language), replay_form(menu, process)) } }
        </>
    }
}

#[derive(PartialEq, Properties)]
struct BehaviourFormProps {
    menu: MenuContext,
    id: u32,
    /// True if only the main behaviours are listed at first.
    #[prop_or_default]
    folds: bool,
}

/// The form in the row of actions, which selects a process and its Byzantine behaviour.
#[component]
pub fn MakeByzantine(FormProps { menu }: &FormProps) -> Html {
    let (view, language) = (&menu.view, menu.language);
    let leader = view.leader().map(|leader| leader.id);
    let chosen = use_state_eq(|| leader.unwrap_or(0));
    let session = menu.session.clone();
    use_effect_with((view.clone(), *chosen), move |(view, id)| {
        if let Some(process) = view.process(*id) {
            session.validate_actions(&actions_to_validate(view, process));
        }
    });
    let chip = |process: &ProcessView| {
        let (id, name) = (process.id, &process.name);
        let role = view.actions.leader.as_ref().filter(|_| leader == Some(id));
        let label = role.map(|role| say!(language, "{name}, {role}", "{name}（{role}）"));
        choice_chip(label.as_ref().unwrap_or(name), &chosen, id)
    };
    let count = view.processes.iter().filter(|process| is_replica(view, process.id)).count();
    html! {
        <>
            <div class="chips" role="group" aria-label={PROCESS.say(language)}>
                { for view.processes.iter().map(chip) }
            </div>
            <div><BehaviourForm key={*chosen} menu={menu.clone()} id={*chosen} folds=true /></div>
            if let Some(f) = view.tolerated {
                <p class="count-of quiet">
                    { say!(language, "This run assumes at most {f} Byzantine among {count} replicas.", "本次运行假设 {count} 个副本中至多有 {f} 个拜占庭节点。") }
                </p>
            }
        </>
    }
}

/// Selects a Byzantine behaviour for a process and, optionally, for processes that collude with it.
#[component]
fn BehaviourForm(props: &BehaviourFormProps) -> Html {
    let (menu, id) = (&props.menu, props.id);
    let (view, language) = (&menu.view, menu.language);
    let accomplices = use_state_eq(CheckedProcesses::default);
    // Clients collude only with clients, and replicas only with replicas.
    let ids = view.processes.iter().map(|process| process.id);
    let others =
        ids.filter(|other| *other != id && is_replica(view, *other) == is_replica(view, id));
    let all: Vec<u32> = [id].into_iter().chain(accomplices.iter().copied()).collect();
    let now = view.processes.get(id as usize).and_then(|process| process.behaviour.clone());
    let rank = |name: &str| view.actions.behaviours.iter().position(|(known, _)| known == name);
    let behaviour = |(name, title): &(String, String)| {
        let is_now = now.as_ref().is_some_and(|(now, _)| now == name);
        let onclick = menu.on_apply(vec![byzantine_intervention(&all, name)]);
        let about = rank(name).map(|rank| &view.actions.behaviours[rank].1);
        let about_id = about.map(|_| format!("about-{name}"));
        html! {
            // The list may be filtered later. The key keeps the focus on the same button.
            <div key={name.clone()} class="behaviour">
                <button type="button" class="button" aria-pressed={is_now.to_string()}
                    aria-describedby={about_id.clone()} {onclick}>
                    <span>{ title }</span>
                </button>
                if let Some(about) = about { <p id={about_id}>{ about }</p> }
            </div>
        }
    };
    // A behaviour that does not apply to this process is never possible, so it is not listed.
    let refusal = |name: &str| menu.refusal(&byzantine_intervention(&[id], name));
    let mut listed: Vec<_> = view.behaviours.iter().filter(|it| refusal(&it.0).is_none()).collect();
    // Only following the protocol has no explanation. It comes first once it makes a difference.
    listed.compact_sort_by_key(|(name, _)| rank(name).or(now.is_none().then_some(usize::MAX)));
    let shown = if props.folds { MAIN_BEHAVIOURS } else { listed.len() };
    let (main, rest) = listed.split_at(shown.min(listed.len()));
    let list =
        |part: &[&(String, String)]| button_row(part.iter().copied().map(behaviour).collect());
    let ticks = html! {
        <div class="ticks" role="group" aria-label={ACCOMPLICES.say(language)}>
            { quiet_span(ACCOMPLICES.say(language)) }
            { for others.map(|other| process_checkbox(&accomplices, other, &menu.view.name(other))) }
        </div>
    };
    let impossible =
        view.behaviours.first().and_then(|it| refusal(&it.0)).filter(|_| main.is_empty());
    html! {
        <>
            if let Some(reason) = impossible {
                <p class="reason">{ reason }</p>
            } else if let Some(warning) = warning(view, &all, language) {
                <p class="warning">{ warning }</p>
            }
            if !props.folds { { ticks.clone() } }
            { list(main) }
            if !rest.is_empty() {
                { group(MORE_BEHAVIOURS.say(language), html! { <>{ ticks }{ list(rest) }</> }) }
            }
        </>
    }
}

/// Returns true if the process counts towards the fault bound: a replica, or any process if the
/// protocol has no log.
fn is_replica(view: &RunView, id: u32) -> bool {
    view.log.as_ref().is_none_or(|log| log.holders.iter().any(|holder| holder.process == id))
}

/// Returns a warning if making `group` Byzantine would exceed the number that the protocol
/// tolerates.
fn warning(view: &RunView, group: &[u32], language: Language) -> Option<String> {
    let most = view.tolerated?;
    let now =
        view.processes.iter().filter(|process| process.is_byzantine).map(|process| process.id);
    let all: BTreeSet<u32> =
        now.chain(group.iter().copied()).filter(|id| is_replica(view, *id)).collect();
    let count = all.len() as u32;
    (count > most).then(|| {
        let who = list(language, all.iter().filter_map(|id| view.process(*id)).map(|it| &it.name));
        say!(
            language,
            "{who}: {count} Byzantine processes, but f = {most}. The guarantees will no longer apply.",
            "{who}：{count} 个拜占庭节点，而 f = {most}。此后不再有任何保证。",
        )
    })
}

/// A form that replays a message that the Byzantine process has seen to a chosen receiver.
fn replay_form(menu: &MenuContext, process: &ProcessView) -> Html {
    let (view, language) = (&menu.view, menu.language);
    let (message, receiver) = (NodeRef::default(), NodeRef::default());
    let (message_field, receiver_field) = (message.clone(), receiver.clone());
    let onclick = menu.session.callback(move |session| {
        let message = MessageId::parse(&field_value(&message_field));
        if let (Some(message), Ok(receiver)) = (message, field_value(&receiver_field).parse()) {
            session.apply_actions(&[Action::Replay(message, ProcessId(receiver))]);
        }
    });

    let old = |one: &ReplayableMessage| {
        let text =
            format!("{} {} ({} → {})", one.title, one.text, view.name(one.from), view.name(one.to));
        select_option(&one.id, &text, false)
    };
    let others = view.processes.iter().filter(|other| other.id != process.id);
    let receivers = others.map(|other| select_option(other.id, &other.name, false)).collect();
    html! {
        <div class="ask replay">
            <label>
                { hidden_span(OLD.say(language)) }
                <select ref={message}>{ for process.seen.iter().rev().map(old) }</select>
            </label>
            { select_field(REPLAY_TO.say(language), receiver, receivers) }
            { text_button("button", SEND.say(language), onclick) }
        </div>
    }
}

/// Renders the menu section for a message from a Byzantine sender: the fields that can be forged,
/// and those that a signature protects.
pub fn render_forgery_section(menu: &MenuContext, message: &MessageView) -> Html {
    if message.parts.is_empty() {
        return html! {};
    }
    let Some(id) = MessageId::parse(&message.id) else { return html! {} };
    let (view, language) = (&menu.view, menu.language);
    let (mut sealed, free): (Vec<_>, Vec<_>) =
        message.parts.iter().partition(|part| part.sealed.is_some());
    let sender = view.name(message.from);
    let part = |part: &&ForgeableField| {
        let name = part.name.clone();
        let forge = move |value: i64| Action::Forge(id, name.clone(), value as u32);
        let on_submit = menu.on_action().reform(forge);
        let (key, label, word) = (part.name.clone(), part.title.clone(), FORGE.say(language));
        let value = part.proposed.or(part.value).unwrap_or_default();

        if part.options.is_empty() {
            let buttons = vec![(word.into(), on_submit)];
            html! { <NumberForm {key} {label} high={MAX_FIELD_VALUE} value={i64::from(value)} {buttons} /> }
        } else {
            let options: Vec<(u32, String)> = (0..).zip(part.options.iter().cloned()).collect();
            html! { <ChoiceForm {key} {label} {options} {value} {word} {on_submit} /> }
        }
    };
    // Group the protected fields by signer.
    sealed.compact_sort_by_key(|part| part.sealed);
    let seal = |parts: &[&ForgeableField]| {
        let signer = view.name(parts[0].sealed.unwrap_or_default());
        html! {
            <li>
                { icons::padlock() }
                <span>
                    <b>{ list(language, parts.iter().map(|part| &part.title)) }</b>{ " " }
                    { signed(&signer, &sender, language) }
                </span>
            </li>
        }
    };
    html! {
        <div class="forge">
            <h3>
                { optional_badge(message.mark) }
                { forged_by(&sender, language) }
            </h3>
            { for free.iter().map(part) }
            { quiet_line(EACH.say(language)) }
            if !sealed.is_empty() {
                <h4>{ CANNOT.say(language) }</h4>
                <ul class="plain seals">{ for sealed.chunk_by(|a, b| a.sealed == b.sealed).map(seal) }</ul>
            }
        </div>
    }
}

fn forged_by(sender: &str, language: Language) -> String {
    say!(
        language,
        "{sender} is Byzantine: it can forge anything it signs",
        "{sender} 是拜占庭节点：它能伪造自己签名的内容"
    )
}

fn signed(signer: &str, sender: &str, language: Language) -> String {
    say!(
        language,
        "signed by {signer}. {sender} lacks that key: it can copy or withhold this, never change it.",
        "由 {signer} 签名。{sender} 没有相应的密钥：可以复制或扣下，但无法改动。",
    )
}
