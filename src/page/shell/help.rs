//! The help dialog: keyboard shortcuts, pointer gestures and the legend.

use super::keyboard;
use crate::components::{Collapsible, ValueBadge, column_heading, icons, subheading, table_row};
use crate::context::{PageContext, use_page_context};
use crate::gallery::fault_tolerance;
use crate::manual::{ManualPage, manual_links};
use crate::platform::{boot, location, media, storage};
use crate::run::shortcuts::NETWORK_VIEW_SHORTCUTS;
use crate::state::{PageAction, SHORTCUTS_STORAGE_KEY};
use crate::texts;
use bivalent_draw::BOLT_PATH;
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{ProcessStatus, VerdictStatus};
use web_sys::HtmlInputElement;
use yew::prelude::*;

const EVERYWHERE: Phrase = phrase!("Everywhere", "全局");
const ON_FOCUS: Phrase = phrase!("On the focused element", "在有焦点的元素上");
const IN_THE_DIAGRAM: Phrase = phrase!("In the diagram", "在时空图中");
const IN_AN_OVERLAY: Phrase = phrase!("In an overlay's ring and plane", "在覆盖网络的环与平面中");
const IN_THE_NETWORK: Phrase = phrase!("In the network", "在网络视图中");
const SWITCH: Phrase = phrase!("Single-key shortcuts", "单键快捷键");
const SWITCH_ABOUT: Phrase = phrase!(
    "Turn them off if you use voice input or press keys by accident. Ctrl shortcuts, Tab, Enter and Esc always work.",
    "如果你用语音输入或容易误触按键，可以关闭。Ctrl 组合键、Tab、回车和 Esc 始终有效。"
);
const GESTURES: Phrase = phrase!("Gestures", "操作");
const WHAT: Phrase = phrase!("what", "做什么");
const MOUSE: Phrase = phrase!("mouse", "鼠标");
const TOUCH: Phrase = phrase!("touch", "触摸");
const KEYBOARD: Phrase = phrase!("keyboard", "键盘");
const BYZANTINE: Phrase =
    phrase!("A Byzantine process, or a message that it forged", "拜占庭节点，或它伪造的消息");
const CLIENT: Phrase = phrase!("A client, which sends requests", "客户端，向其他进程发出请求");
const LEADER: Phrase = phrase!("A leader or primary", "领导者或主节点");
const QUORUM: Phrase = phrase!(
    "Around a process: the replies that it is waiting for, filled in as they arrive",
    "进程周围的圆环：正在等待的应答，每收到一个就填满一段"
);
const TIMER: Phrase =
    phrase!("A timer, whose arc grows until it fires", "定时器：圆弧逐渐变长，走满一圈即到期");
const DECIDED: Phrase = phrase!(
    "A process that has decided, in the colour of its value",
    "已决定的进程，颜色与所决定的值相同"
);
const HELD: Phrase = phrase!("A message that is held back", "被挂起的消息");
const VALUES: Phrase = phrase!("Proposed values, and a decided one", "提议的值，以及已决定的值");

/// The keys that act on the focused element.
const FOCUS_KEYS: [(Phrase, Phrase); 5] = [
    (
        phrase!("Tab", "Tab"),
        phrase!(
            "move between processes, messages, panels and dividers",
            "在进程、消息、面板、分隔线之间移动"
        ),
    ),
    (
        phrase!("Enter", "回车"),
        phrase!("open the menu of the process or message", "打开进程或消息的菜单"),
    ),
    (
        phrase!("Arrows in the network", "网络视图中的方向键"),
        phrase!("move the process, go to the next message", "移动进程，转到下一条消息"),
    ),
    (
        phrase!("↑ ↓ in the list of events", "事件列表中的 ↑ ↓"),
        phrase!("point at an event; Enter goes there", "指向一个事件；回车前往"),
    ),
    (
        phrase!("Arrows on a divider", "分隔线上的方向键"),
        phrase!("move it; Enter puts it back", "移动分隔线；回车复位"),
    ),
];

/// The keyboard shortcuts of the space-time diagram.
const DIAGRAM_KEYS: [(Phrase, Phrase); 5] = [
    (phrase!("← → ↑ ↓", "← → ↑ ↓"), phrase!("from event to event", "在事件之间移动")),
    (phrase!("Enter", "回车"), phrase!("go to its step", "转到该事件所在的步骤")),
    (phrase!("M", "M"), phrase!("change when its message arrives", "改变相应消息的到达时间")),
    (phrase!("+, −, 0", "+、−、0"), phrase!("zoom, and show all", "缩放，显示全部")),
    (phrase!("Shift + arrows", "Shift + 方向键"), phrase!("move the picture", "移动画面")),
];

/// The keyboard shortcuts of an overlay network's identifier ring and map of nodes.
const OVERLAY_KEYS: [(Phrase, Phrase); 7] = [
    (
        phrase!("← → ↑ ↓", "← → ↑ ↓"),
        phrase!("to the next node around the ring", "移到环上的下一个节点"),
    ),
    (phrase!("Page Up, Page Down", "Page Up、Page Down"), phrase!("far around it", "沿环大步移动")),
    (
        phrase!("Enter", "回车"),
        phrase!(
            "choose the node; a lookup that you route by hand goes to it",
            "选择该节点；若有由你转发的查找，则转发给它"
        ),
    ),
    (
        phrase!("K", "K"),
        phrase!("look up the key at this node, from the chosen node", "从所选节点查找该节点处的键"),
    ),
    (
        phrase!("Delete", "Delete"),
        phrase!("take the node down, or restart it", "使节点失效，或重启它"),
    ),
    (
        phrase!("Shift + arrows", "Shift + 方向键"),
        phrase!("move the chosen node in the plane", "在平面中移动所选节点"),
    ),
    (phrase!("+, −, 0", "+、−、0"), phrase!("zoom, and show all", "缩放，显示全部")),
];

const LICENSES: Phrase = phrase!("Licences of everything in this page", "此页面所含内容的许可证");

/// The gesture table: each action, and how to do it by mouse, touch and keyboard.
const GESTURE_ROWS: [(Phrase, Phrase, Phrase, Phrase); 12] = [
    (
        phrase!("crash a process or drop a message", "使进程崩溃或丢弃消息"),
        phrase!("click it; in the workbench, use its menu", "点击；在工作台中用它的菜单"),
        phrase!("tap it; in the workbench, use its menu", "轻触；在工作台中用它的菜单"),
        phrase!("Tab to it, C or D", "用 Tab 选中，按 C 或 D"),
    ),
    (
        phrase!("open the menu of a process or a message", "打开进程或消息的菜单"),
        phrase!("right-click it; in the workbench, click it", "右键点击；在工作台中直接点击"),
        phrase!("press and hold it; in the workbench, tap it", "长按；在工作台中轻触"),
        phrase!("Tab to it, Enter", "用 Tab 选中，按回车"),
    ),
    (
        phrase!("move a process, and with it its latencies", "移动进程，延迟随之改变"),
        phrase!("drag it", "拖动"),
        phrase!("drag it", "拖动"),
        phrase!("arrow keys", "方向键"),
    ),
    (
        phrase!("send a message, where a protocol lets you", "发送消息（协议允许时）"),
        phrase!("drag one process to another", "把一个进程拖到另一个上"),
        phrase!("drag one process to another", "把一个进程拖到另一个上"),
        phrase!("Enter on the process, then its menu", "在进程上按回车，再用菜单"),
    ),
    (
        phrase!("see an event's causes and effects", "查看事件的前因后果"),
        phrase!("point at it", "鼠标悬停"),
        phrase!("tap it", "轻触"),
        phrase!("↑ ↓ in the list of events", "事件列表中的 ↑ ↓"),
    ),
    (
        phrase!("go to a step", "转到某一步"),
        phrase!("click an event, drag the timeline", "点击事件，拖动时间轴"),
        phrase!("tap an event, drag the timeline", "轻触事件，拖动时间轴"),
        phrase!("← → Home End", "← → Home End"),
    ),
    (
        phrase!("move a divider between panels", "移动面板之间的分隔线"),
        phrase!("drag it; double click puts it back", "拖动；双击复位"),
        phrase!("drag it", "拖动"),
        phrase!("Tab to it, arrow keys", "用 Tab 选中，按方向键"),
    ),
    (
        phrase!("maximize one view", "最大化一个视图"),
        phrase!("the button in its corner", "视图角上的按钮"),
        phrase!("the button in its corner", "视图角上的按钮"),
        phrase!("Tab to the button; Esc returns", "用 Tab 选中按钮；Esc 返回"),
    ),
    (
        phrase!("look up a key or add a node on a small ring", "在小型环上查找键或添加节点"),
        phrase!("click a free identifier", "点击空闲的标识符"),
        phrase!("tap a free identifier", "轻触空闲的标识符"),
        phrase!("Tab to the ring, arrow keys, Enter", "用 Tab 选中环，按方向键和回车"),
    ),
    (
        phrase!("look up a key in a large overlay", "在大型覆盖网络中查找键"),
        phrase!(
            "click a node, then a point on the ring: the key",
            "点击节点，再点击环上的某处作为键"
        ),
        phrase!(
            "tap a node, then Look up a key, then a point on the ring",
            "轻触节点，再按“查找一个键”，然后轻触环上的某处"
        ),
        phrase!("Enter on a node, K on another", "在一个节点上按回车，在另一个上按 K"),
    ),
    (
        phrase!(
            "move a node of a large overlay, and with it its distances",
            "移动大型覆盖网络的节点，距离随之改变"
        ),
        phrase!("drag it in the plane", "在平面中拖动"),
        phrase!("drag it in the plane", "在平面中拖动"),
        phrase!("Shift and the arrow keys", "Shift 加方向键"),
    ),
    (
        phrase!("zoom and pan a large overlay", "缩放和平移大型覆盖网络的图"),
        phrase!("wheel; drag beside the nodes", "滚轮；在节点旁拖动"),
        phrase!("two fingers; drag beside the nodes", "双指缩放；在节点旁拖动"),
        phrase!("+ − 0", "+ − 0"),
    ),
];

const STATUSES: [(ProcessStatus, Phrase); 4] = [
    (ProcessStatus::Up, texts::LEGEND_RUNNING_LABEL),
    (ProcessStatus::Paused, texts::LEGEND_PAUSED_LABEL),
    (ProcessStatus::Crashed, texts::LEGEND_CRASHED_LABEL),
    (ProcessStatus::Stopped, texts::LEGEND_PERMANENT_CRASH_LABEL),
];

#[derive(PartialEq, Properties)]
pub struct HelpContentProps {
    /// True if single-key shortcuts are enabled.
    pub shortcuts: bool,
}

/// The content of the help dialog.
#[component]
pub fn HelpContent(props: &HelpContentProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let keys = html! {
        <>
            { shortcuts_checkbox(page, props.shortcuts) }
            <div class="key-columns">
                { keys(language, EVERYWHERE, &keyboard::GLOBAL_SHORTCUTS) }
                { keys(language, ON_FOCUS, &FOCUS_KEYS) }
                { keys(language, IN_THE_NETWORK, NETWORK_VIEW_SHORTCUTS) }
                { keys(language, IN_THE_DIAGRAM, &DIAGRAM_KEYS) }
                { keys(language, IN_AN_OVERLAY, &OVERLAY_KEYS) }
            </div>
        </>
    };
    let title = texts::KEYBOARD_SHORTCUTS_TITLE.say(language);
    let gestures = html! { <>{ subheading(GESTURES.say(language)) }{ gestures(language) }</> };
    html! {
        <>
            <p>{ texts::HELP_INTRO_TEXT.say(language) }</p>
            { manual_links(&[ManualPage::Tutorial, ManualPage::Interventions, ManualPage::Contents], language) }
            { fault_tolerance::open_table_button(page) }
            // Touch devices usually have no keyboard, so the keys come last, collapsed.
            if media::has_coarse_pointer() {
                { legend(language) }
                { gestures }
                <Collapsible {title}>{ keys }</Collapsible>
            } else {
                { subheading(title) }
                { keys }
                { gestures }
                { legend(language) }
            }
        </>
    }
}

fn legend(language: Language) -> Html {
    let verdicts = VerdictStatus::ALL.map(|verdict| (icons::verdict(verdict), verdict.title()));
    let statuses = STATUSES.map(|(status, word)| (status_disc(status), word));
    let others = [
        (icons::client(), CLIENT),
        (icons::leader(), LEADER),
        (icons::quorum(), QUORUM),
        (icons::timer(), TIMER),
        (icons::held_message(), HELD),
        (icons::byzantine(), BYZANTINE),
    ];
    let discs = statuses.into_iter().chain([(decided_disc(), DECIDED)]);
    let signs = discs.chain(verdicts).chain(others);
    html! {
        <>
            { subheading(texts::LEGEND_TITLE.say(language)) }
            <ul class="plain signs">
                { for signs.map(|(icon, word)| html! { <li>{ icon }{ word.say(language) }</li> }) }
                <li class="values">
                    { for (0..4).map(|value| html! { <ValueBadge {value} /> }) }
                    <ValueBadge value={1} double={true} />
                    { VALUES.say(language) }
                </li>
            </ul>
            { licenses_link(language) }
        </>
    }
}

fn licenses_link(language: Language) -> Html {
    const FILE: &str = "licenses.txt";
    // The URL of a file inside bivalent.html expires when the user leaves the page.
    let download = location::is_single_file().then_some(FILE);
    html! {
        if let Some(href) = boot::file_url(FILE) {
            <p class="quiet"><a {href} {download}>{ LICENSES.say(language) }</a></p>
        }
    }
}

/// The checkbox that enables single-key shortcuts.
fn shortcuts_checkbox(page: &PageContext, checked: bool) -> Html {
    let session = page.session.clone();
    let onchange = Callback::from(move |event: Event| {
        if let Some(field) = event.target_dyn_into::<HtmlInputElement>() {
            storage::save_local(SHORTCUTS_STORAGE_KEY, if field.checked() { "on" } else { "off" });
            session.dispatch(PageAction::Shortcuts(field.checked()));
        }
    });
    html! {
        <>
            <label class="choice">
                <input type="checkbox" {checked} {onchange} aria-describedby="switch-about" />
                { SWITCH.say(page.language) }
            </label>
            <p class="quiet" id="switch-about">{ SWITCH_ABOUT.say(page.language) }</p>
        </>
    }
}

fn keys(language: Language, title: Phrase, keys: &[(Phrase, Phrase)]) -> Html {
    let key = |(key, does): &(Phrase, Phrase)| {
        html! {
            <div class="key"><dt><kbd>{ key.say(language) }</kbd></dt><dd>{ does.say(language) }</dd></div>
        }
    };
    html! {
        <div>
            <h4>{ title.say(language) }</h4>
            <dl>{ for keys.iter().map(key) }</dl>
        </div>
    }
}

fn gestures(language: Language) -> Html {
    let row = |(what, mouse, touch, keyboard): &(Phrase, Phrase, Phrase, Phrase)| {
        let ways = [mouse, touch, keyboard].map(|way| way.say(language).to_owned());
        table_row(what.say(language).into(), &ways)
    };
    let heads = [WHAT, MOUSE, TOUCH, KEYBOARD];
    html! {
        <table class="gesture-table">
            <thead>
                <tr>{ for heads.map(|head| column_heading(head.say(language))) }</tr>
            </thead>
            <tbody>{ for GESTURE_ROWS.iter().map(row) }</tbody>
        </table>
    }
}

/// Renders the disc of a process, with `marks` on it.
fn disc(class: Classes, marks: Html) -> Html {
    html! {
        <svg class="icon" viewBox="-10 -10 20 20" aria-hidden="true">
            <g {class}><circle class="body" r="7" />{ marks }</g>
        </svg>
    }
}

fn decided_disc() -> Html {
    disc(
        classes!("process", "is-decided", "value-1"),
        html! { <circle class="decision" r="6.25" /> },
    )
}

fn status_disc(status: ProcessStatus) -> Html {
    let marks = html! {
        <>
            if status == ProcessStatus::Paused { <circle class="hatched" r="7" /> }
            if status.is_down() { <path class="crash-sign" d={BOLT_PATH} transform="scale(0.4)" /> }
            if status == ProcessStatus::Stopped { <path class="crossed" d="M5 5l4 4m0-4l-4 4" /> }
        </>
    };
    let down = status.is_down().then_some("is-down");
    disc(classes!("process", format!("status-{status}"), down), marks)
}
