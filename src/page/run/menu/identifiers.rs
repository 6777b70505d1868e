//! The forms of a small overlay: requests with a key, joins, and the menu of an identifier.

use super::forms::{FormProps, process_choice};
use super::{MenuContext, about_line};
use crate::components::{
    alert_line, field_value, name_chip, select_option, text_button, use_field_value,
};
use crate::context::use_page_context;
use crate::platform::timers;
use crate::state::Selection;
use bivalent_wire::intervention::{Action, ProcessId};
use bivalent_wire::overlays::identifiers::{ADD_NODE, IdFormat, IdSpaceView, PeerView, StoredKey};
use bivalent_wire::words::capitalize;
use bivalent_wire::{Answer, Command, InputView, Move, RunView, say};
use yew::prelude::*;

/// The name of the request that makes a node join.
pub const JOIN: &str = "join";

/// Returns the running nodes that are members, or else those that are not, by identifier.
pub fn running_nodes(view: &RunView, space: &IdSpaceView, are_members: bool) -> Vec<u32> {
    let mut nodes = space.order();
    nodes.retain(|p| {
        space.nodes[*p as usize].is_member == are_members
            && view.process(*p).is_some_and(|process| !process.status.is_down())
    });
    nodes
}

/// Returns the selected node, or else the one that the picture is about, or else the first member.
pub fn current_node(view: &RunView, space: &IdSpaceView, selected: Option<&Selection>) -> u32 {
    match (selected, space.main_node()) {
        (Some(Selection::Process(p)), _) if (*p as usize) < space.nodes.len() => *p,
        (_, Some(p)) => p,
        _ => running_nodes(view, space, true).into_iter().min().unwrap_or(0),
    }
}

/// The label of a button, and the callback that receives the key.
type KeyButton = (String, Callback<u32>);

/// Returns a button that sends a request with a key to node `p`.
pub fn key_request(menu: &MenuContext, format: IdFormat, p: u32, input: &InputView) -> KeyButton {
    let (session, name) = (menu.session.clone(), input.name.clone());
    let request = menu.ondone.reform(move |key| {
        let text = format!("{name}.{}", format.write(key));
        session.apply_actions(&[Action::Input(ProcessId(p), text)]);
        session.play_to_answer();
    });
    (capitalize(&input.title), request)
}

#[derive(PartialEq, Properties)]
pub struct KeyFormProps {
    pub label: AttrValue,
    pub format: IdFormat,
    #[prop_or_default]
    pub value: Option<u32>,
    /// The stored keys, whose names may be typed instead.
    #[prop_or_default]
    pub keys: Vec<StoredKey>,
    /// Enter triggers the first button.
    pub buttons: Vec<KeyButton>,
}

/// A field for a key or an identifier in the overlay's base.
#[component]
pub fn KeyForm(props: &KeyFormProps) -> Html {
    let language = use_page_context().language;
    let format = props.format;
    let field = use_field_value(props.value.map_or_default(|key| format.write(key)));
    let is_invalid = use_state_eq(|| false);
    let submit = |onkey: &Callback<u32>| {
        let (field, onkey, set_invalid) = (field.clone(), onkey.clone(), is_invalid.setter());
        let keys = props.keys.clone();
        Callback::from(move |()| {
            let text = field_value(&field);
            let typed = text.trim().replace(' ', "_");
            let named = keys.iter().find(|key| {
                key.name.iter().flat_map(|names| names.split(", ")).any(|name| name == typed)
            });
            let digits = text.trim().trim_start_matches(['N', 'n', 'K', 'k']);
            let digits = digits.strip_prefix("0x").filter(|_| format.radix == 16).unwrap_or(digits);
            let key = named.map(|it| it.key).or_else(|| format.parse(digits));
            set_invalid.set(key.is_none());
            key.into_iter().for_each(|key| onkey.emit(key));
        })
    };
    let first = props.buttons.first().map_or_default(|(_, onkey)| submit(onkey));
    let onsubmit = first.reform(|event: SubmitEvent| event.prevent_default());
    let button =
        |(label, onkey): &KeyButton| text_button("button", label, submit(onkey).reform(|_| ()));
    let (low, high, radix) = (format.write(0), format.write(format.last()), format.radix);
    let error = match radix {
        10 => say!(
            language,
            "Enter a number from {low} to {high}.",
            "请输入 {low} 到 {high} 之间的数。"
        ),
        _ => say!(
            language,
            "Enter a number in base {radix}, from {low} to {high}.",
            "请输入 {low} 到 {high} 之间的 {radix} 进制数。"
        ),
    };
    html! {
        <form class="ask key-form" {onsubmit}>
            <label>
                <span>{ &props.label }</span>
                <input ref={field.clone()} class="key-field" type="text" inputmode={(radix <= 10 && props.keys.iter().all(|it| it.name.is_none())).then_some("numeric")}
                    placeholder={format!("{low}–{high}")} size={(2 * high.len() + 2).to_string()} autocomplete="off"
                    autocapitalize="off" spellcheck="false" aria-invalid={is_invalid.then_some("true")} />
            </label>
            { for props.buttons.iter().map(button) }
            if *is_invalid { { alert_line(&error) } }
        </form>
    }
}

#[derive(PartialEq, Properties)]
pub struct LookupFormProps {
    pub menu: MenuContext,
    /// The initial key.
    #[prop_or_default]
    pub sought: Option<u32>,
}

/// A form for the requests that take a key, with a choice of the node that starts them.
#[component]
pub fn LookupForm(LookupFormProps { menu, sought }: &LookupFormProps) -> Html {
    let (view, language) = (&menu.view, menu.language);
    let chosen = use_state_eq(|| None::<u32>);
    let Some(space) = &view.overlay else { return Html::default() };
    let members = running_nodes(view, space, true);
    let current = current_node(view, space, menu.session.state().selection.selected.as_ref());
    let origin = Some(chosen.unwrap_or(current)).filter(|p| members.contains(p));
    let Some(origin) = origin.or(members.first().copied()) else {
        return about_line(&say!(language, "No member is running.", "没有正在运行的成员。"));
    };
    let inputs = view.inputs.iter().filter(|input| input.is_key);
    let buttons: Vec<_> =
        inputs.map(|input| key_request(menu, space.format, origin, input)).collect();
    html! {
        <>
            { process_choice(&say!(language, "From node", "发起节点"), view, (None, &members), Some(origin), chosen.setter()) }
            <KeyForm label={say!(language, "Key", "键")} format={space.format} keys={space.keys.clone()} value={*sought} {buttons} />
        </>
    }
}

/// Returns a callback that makes the node with an identifier join, and adds it first if necessary.
fn on_join(menu: &MenuContext, space: &IdSpaceView, contact: Option<u32>) -> Callback<u32> {
    let (session, format) = (menu.session.clone(), space.format);
    let outside = |(p, node): (u32, &PeerView)| (!node.is_member).then_some((node.id, p));
    let waiting: Vec<(u32, u32)> = (0..).zip(&space.nodes).filter_map(outside).collect();
    // A routed join starts across the ring. From the nearest node, there would be no route to see.
    let members =
        running_nodes(&menu.view, space, true).into_iter().filter(|_| space.digit_bits.is_some());
    let contacts: Vec<(u32, u32)> = members.map(|p| (space.nodes[p as usize].id, p)).collect();
    menu.ondone.reform(move |id| {
        let far_side = format.after(id, format.last() / 3);
        let distant = contacts.iter().min_by_key(|(other, _)| format.distance(far_side, *other));
        let contact = contact.or(distant.map(|(_, p)| *p));
        if let Some((_, p)) = waiting.iter().find(|node| node.0 == id) {
            let request = contact.map_or_else(|| JOIN.to_owned(), |p| format!("join-via.{p}"));
            return session.apply_actions(&[Action::Input(ProcessId(*p), request)]);
        }
        let value = format.write(id) + &contact.map_or_default(|p| format!("&{p}"));
        if session.state().plays_to_outcome() {
            return session.perform(Move::Gesture(format!("{ADD_NODE}={value}")));
        }
        let command = Command::Set { parameter: ADD_NODE.to_owned(), value };
        let player = session.clone();
        session.send_request_then(command, move |_, answer| {
            if matches!(answer, Answer::View(_)) {
                timers::next_frame(move |_| player.play_from(None));
            }
        });
    })
}

/// A choice of the contact, a button for each node that waits to join, and a field for a new node.
#[component]
pub fn JoinForm(FormProps { menu }: &FormProps) -> Html {
    let (view, language) = (&menu.view, menu.language);
    let chosen = use_state_eq(|| None::<u32>);
    let Some(space) = &view.overlay else { return Html::default() };
    let contact = *chosen;
    let usual = match space.digit_bits {
        Some(_) => say!(language, "across the ring", "环对面的节点"),
        None => say!(language, "nearest", "最近的节点"),
    };
    let usual = select_option("", &usual, contact.is_none());
    let members = running_nodes(view, space, true);

    let onjoin = on_join(menu, space, contact);
    let waiting = running_nodes(view, space, false);
    let button = |p: &u32| {
        let id = space.nodes[*p as usize].id;
        name_chip(&view.name(*p), onjoin.reform(move |_| id))
    };
    let buttons = vec![(say!(language, "Join", "加入"), onjoin.clone())];
    html! {
        <>
            { process_choice(&say!(language, "Through node", "引导节点"), view, (Some(usual), &members), contact, chosen.setter()) }
            if !waiting.is_empty() {
                <div class="chips">
                    <span>{ say!(language, "Waiting to join", "等待加入") }</span>
                    { for waiting.iter().map(button) }
                </div>
            }
            <KeyForm label={say!(language, "New node", "新节点")} format={space.format} {buttons} />
        </>
    }
}

/// Returns the title and the content of the menu of an identifier on the ring.
pub(super) fn key_menu(menu: &MenuContext, space: &IdSpaceView, key: u32) -> (String, Html) {
    let (view, language) = (&menu.view, menu.language);
    let is_free = !space.nodes.iter().any(|node| node.id == key && node.is_member);
    let can_join = is_free && view.inputs.iter().any(|input| input.name == JOIN);
    let onclick = on_join(menu, space, None).reform(move |_: MouseEvent| key);
    let digits = space.format.write(key);
    let join = say!(
        language,
        "Join here, as a node with identifier {digits}",
        "以标识符 {digits} 在此加入"
    );
    let content = html! {
        <>
            <LookupForm menu={menu.clone()} sought={Some(key)} />
            if can_join { <div class="buttons rest">{ text_button("button", &join, onclick) }</div> }
        </>
    };
    (say!(language, "Identifier {digits}", "标识符 {digits}"), content)
}
