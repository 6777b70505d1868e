//! The forms of the history editor, which add and change operations.

use crate::components::{inline_field, on_text, select_option, text_button, use_field_value};
use crate::context::{PageContext, use_page_context};
use crate::session::SessionHandle;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use bivalent_wire::{
    HistoryValue, HistoryView, MAX_OBJECTS, ObjectType, OperationKind, OperationView, object_name,
};
use yew::prelude::*;

const SHARE: Phrase = phrase!("Shared object", "共享对象");
const REGISTER: Phrase = phrase!("a register", "寄存器");
const QUEUE: Phrase = phrase!("a queue", "队列");
const LOCK: Phrase = phrase!("a lock", "锁");
const INITIAL: Phrase = phrase!("Initial values", "初始值");
const INITIAL_HINT: Phrase = phrase!(
    "One value for all registers, such as 5, or one for each, such as x=1, y=2",
    "所有寄存器共同的值，例如 5；或各自的值，例如 x=1, y=2"
);
const REMOVE: Phrase = phrase!("Remove", "删除");
const CLIENT: Phrase = phrase!("Client", "客户端");
const DOES: Phrase = phrase!("operation", "操作");
const OBJECT: Phrase = phrase!("object", "对象");
const EXPECTED: Phrase = phrase!("expects", "期望");
const VALUE: Phrase = phrase!("value", "值");
const FROM: Phrase = phrase!("from", "开始");
const TO: Phrase = phrase!("until", "结束");
const UNKNOWN: Phrase = phrase!("unknown", "未知");

/// Returns the label of an operation kind.
fn kind_label(op_kind: OperationKind) -> Phrase {
    match op_kind {
        OperationKind::Read => phrase!("read", "读"),
        OperationKind::Write => phrase!("write", "写"),
        OperationKind::Append => phrase!("append", "追加"),
        OperationKind::Add => phrase!("add", "加"),
        OperationKind::Swap => phrase!("compare-and-set, successful", "比较并交换（CAS），成功"),
        OperationKind::Miss => phrase!("compare-and-set, failed", "比较并交换（CAS），失败"),
        OperationKind::Enqueue => phrase!("enqueue", "入队"),
        OperationKind::Dequeue => phrase!("dequeue", "出队"),
        OperationKind::Acquire => phrase!("lock", "加锁"),
        OperationKind::Release => phrase!("unlock", "解锁"),
    }
}

/// Returns the label of the button that adds an operation of this kind.
fn add_label(op_kind: OperationKind) -> Phrase {
    match op_kind {
        OperationKind::Write => phrase!("Add a write", "添加写入"),
        OperationKind::Enqueue => phrase!("Add an enqueue", "添加入队"),
        OperationKind::Dequeue => phrase!("Add a dequeue", "添加出队"),
        OperationKind::Acquire => phrase!("Add a lock", "添加加锁"),
        OperationKind::Release => phrase!("Add an unlock", "添加解锁"),
        _ => phrase!("Add a read", "添加读取"),
    }
}

#[derive(PartialEq, Properties)]
pub struct ObjectProps {
    pub object: ObjectType,
}

const OBJECTS: [(ObjectType, &str, Phrase); 3] = [
    (ObjectType::Register, "register", REGISTER),
    (ObjectType::Queue, "queue", QUEUE),
    (ObjectType::Lock, "lock", LOCK),
];

/// The selector for the type of the shared object.
#[component]
pub fn ObjectSelect(props: &ObjectProps) -> Html {
    let page = &use_page_context();
    let now = OBJECTS.iter().find(|(object, ..)| *object == props.object).map_or("", |it| it.1);
    let field = use_field_value(now);
    let session = page.session.clone();
    let onchange = on_text(move |object| session.apply_action_text(format!("share.{object}")));
    let options =
        OBJECTS.map(|(_, name, title)| select_option(name, title.say(page.language), false));
    let select = html! { <select ref={field} {onchange}>{ for options }</select> };
    inline_field(SHARE.say(page.language), select)
}

#[derive(PartialEq, Properties)]
pub struct InitialProps {
    pub text: AttrValue,
}

/// A field for the initial values of the registers.
#[component]
pub fn InitialField(InitialProps { text }: &InitialProps) -> Html {
    let page = &use_page_context();
    let field = use_field_value(text.clone());
    let session = page.session.clone();
    let onchange = on_text(move |text| session.apply_action_text(format!("initial.{text}")));
    html! {
        <label class="lab-initial" title={INITIAL_HINT.say(page.language)}>{ INITIAL.say(page.language) }
            <input ref={field} type="text" autocapitalize="off" spellcheck="false" {onchange} />
        </label>
    }
}

/// A button that appends an operation after all others.
pub fn add_operation_button(
    page: &PageContext,
    view: &HistoryView,
    choose: &UseStateSetter<Option<usize>>,
    op_kind: OperationKind,
    class: &'static str,
) -> Html {
    let latest = view.operations.iter().map(|it| it.end.unwrap_or(it.start)).max();
    let start = latest.map_or(0, |latest| latest + 2);
    let written = view.operations.iter().filter(|it| !it.kind.asks());
    let last = written.filter_map(|it| it.value.number()).max().unwrap_or(0);
    let client = view.operations.last().map_or(0, |it| it.client);
    let value = match op_kind {
        OperationKind::Acquire | OperationKind::Release => HistoryValue::Nothing,
        _ if op_kind.asks() => HistoryValue::Number(last),
        _ => HistoryValue::Number(last + 1),
    };
    let end = Some(start + 8);
    let operation =
        OperationView { client, start, end, kind: op_kind, value, ..OperationView::default() };
    let choose = choose.clone();
    let place = view.operations.len();
    let onclick = page.session.callback(move |session| {
        session.apply_action_text(format!("add.{}", operation.text()));
        choose.set(Some(place));
    });
    text_button(class, add_label(op_kind).say(page.language), onclick)
}

#[derive(PartialEq, Properties)]
pub struct OperationProps {
    pub place: usize,
    pub operation: OperationView,
    /// The names of the objects that have one.
    pub objects: Vec<String>,
    pub onremove: Callback<()>,
}

/// A form that edits the selected operation.
#[component]
pub fn OperationForm(props: &OperationProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let operation = &props.operation;
    let op_kinds = operation.kind.object().operation_kinds();
    let nth = op_kinds.iter().position(|op_kind| *op_kind == operation.kind).unwrap_or_default();
    let client = use_field_value(operation.client.to_string());
    let does = use_field_value(nth.to_string());
    let of = use_field_value(operation.of.to_string());
    let expected = use_field_value(operation.expected.to_string());
    let value = use_field_value(operation.value.to_string());
    let start = use_field_value(operation.start.to_string());
    let end = use_field_value(operation.end.map_or_default(|end| end.to_string()));
    let field = |word: Phrase, field: NodeRef, change: OperationField| {
        let onchange = change.on_change(&page.session, props);
        let placeholder =
            if matches!(change, OperationField::End) { UNKNOWN.say(language) } else { "" };
        // A value may also be text or empty.
        let kind = if matches!(change, OperationField::Value | OperationField::Expected) {
            "text"
        } else {
            "number"
        };
        let input = html! { <input ref={field} type={kind} min="0" max="9999" inputmode="numeric" {placeholder} {onchange} /> };
        inline_field(word.say(language), input)
    };
    let select = |word: Phrase, field: NodeRef, change: OperationField, options: Html| {
        let onchange = change.on_change(&page.session, props);
        let select = html! { <select ref={field} {onchange}>{ options }</select> };
        inline_field(word.say(language), select)
    };
    let session = page.session.clone();
    let place = props.place;
    let onremove =
        props.onremove.reform(move |_| session.apply_action_text(format!("remove.{place}")));
    let op_kind = |(nth, op_kind): (usize, &OperationKind)| {
        select_option(nth, kind_label(*op_kind).say(language), false)
    };
    // Append operations come only from imported files.
    let is_offered = |(_, op_kind): &(usize, &OperationKind)| {
        **op_kind != OperationKind::Append || operation.kind == OperationKind::Append
    };
    let name = |of: u32| props.objects.get(of as usize).cloned().unwrap_or(object_name(of).into());
    let object = |of: u32| select_option(of, &name(of), false);
    html! {
        <div class="lab-form" role="group" aria-label={operation.description.clone()}>
            { field(CLIENT, client, OperationField::Client) }
            { select(DOES, does, OperationField::Kind, op_kinds.iter().enumerate().filter(is_offered).map(op_kind).collect()) }
            if operation.kind.has_expected() { { field(EXPECTED, expected, OperationField::Expected) } }
            if operation.kind.has_value() { { field(VALUE, value, OperationField::Value) } }
            { select(OBJECT, of, OperationField::Object, (0..MAX_OBJECTS).map(object).collect()) }
            { field(FROM, start, OperationField::Start) }
            { field(TO, end, OperationField::End) }
            { text_button("button", REMOVE.say(language), onremove) }
        </div>
    }
}

/// A field of the operation form.
#[derive(Clone, Copy)]
enum OperationField {
    Client,
    Kind,
    Object,
    Expected,
    Value,
    Start,
    End,
}

impl OperationField {
    fn on_change(self, session: &SessionHandle, props: &OperationProps) -> Callback<Event> {
        let session = session.clone();
        let (place, operation) = (props.place, props.operation.clone());
        on_text(move |text| {
            let mut now = operation.clone();
            let number = text.trim().parse::<u32>().ok();
            let item = HistoryValue::read(text.trim());
            match self {
                Self::Client => now.client = number.unwrap_or(now.client),
                Self::Kind => {
                    let op_kinds = now.kind.object().operation_kinds();
                    let chosen = number.and_then(|nth| op_kinds.get(nth as usize));
                    now.kind = chosen.copied().unwrap_or(now.kind);
                    if now.kind.has_expected() && now.expected == HistoryValue::Nothing {
                        now.expected = HistoryValue::Number(0);
                    }
                }
                Self::Object => now.of = number.unwrap_or(now.of),
                Self::Expected => now.expected = item.unwrap_or(now.expected),
                Self::Value => now.value = item.unwrap_or(now.value),
                Self::Start => {
                    now.start = number.unwrap_or(now.start);
                    now.end = now.end.map(|end| end.max(now.start));
                }
                Self::End => now.end = number.map(|end| end.max(now.start)),
            }
            session.apply_action_text(format!("set.{place}.{}", now.text()));
        })
    }
}
