//! The context menus of processes, messages, network links and the whole network.
//!
//! Actions that are currently impossible are shown too, each with the reason.

pub mod action_forms;
pub mod byzantine;
pub mod floating;
mod forms;
pub mod identifiers;
mod link;
mod message;
pub mod network;
mod process;

use super::shortcuts::actions_for_shortcut;
use crate::components::{icons, quiet_span, sheet_head};
use crate::context::{PageContext, use_page_context};
use crate::platform::{browser, focus, keys, media, scroll, timers};
use crate::session::SessionHandle;
use crate::state::{ActionRejectionReasons, IdentityRc, Selection, SelectionAction};
use bivalent_draw::{Point, Size, id_space_of};
use bivalent_wire::RunView;
use bivalent_wire::intervention::Action;
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase};
use std::collections::BTreeMap;
use web_sys::HtmlElement;
use yew::prelude::*;

const NETWORK: Phrase = phrase!("Network settings", "网络设置");
const MORE: Phrase = phrase!("More", "更多");

/// The minimum distance between the menu and the edges, in pixels.
const MARGIN: f64 = 8.0;

/// The distance between the menu and the centre of the item it was opened for, in pixels.
const TARGET_OFFSET: f64 = 48.0;

/// The same distance for a menu that is a single row.
const ROW_OFFSET: f64 = 22.0;

#[derive(PartialEq, Properties)]
pub struct MenuProps {
    pub view: IdentityRc<RunView>,
    /// For each user action checked: why it is currently impossible, if it is.
    pub refusals: ActionRejectionReasons,
    pub thing: Selection,
    /// The position in `room` of the item that the menu was opened for, in pixels.
    pub at: Point,
    /// The size of the menu's positioned parent, in pixels.
    pub room: Size,
}

/// The context of a menu or a form that acts on the run.
#[derive(Clone, PartialEq)]
pub struct MenuContext {
    session: SessionHandle,
    language: Language,
    view: IdentityRc<RunView>,
    refusals: ActionRejectionReasons,
    /// Closes the menu or the form. It is called after an action was applied.
    ondone: Callback<()>,
}

impl MenuContext {
    /// Creates a context that knows of no impossible action.
    pub fn new(page: &PageContext, view: &IdentityRc<RunView>, ondone: &Callback<()>) -> Self {
        let (session, view, ondone) = (page.session.clone(), view.clone(), ondone.clone());
        Self { session, language: page.language, view, refusals: BTreeMap::new(), ondone }
    }

    /// Adds the reasons why actions are impossible.
    pub fn with_refusals(self, refusals: &ActionRejectionReasons) -> Self {
        Self { refusals: refusals.clone(), ..self }
    }

    /// Returns the reason why an action is currently impossible, if one is known.
    fn refusal(&self, act: &Action) -> Option<&str> {
        self.refusals.get(&act.to_string())?.as_deref()
    }

    /// Returns a callback that applies its action to the run and closes the menu.
    fn on_action(&self) -> Callback<Action> {
        let session = self.session.clone();
        self.ondone.reform(move |action| session.apply_actions(&[action]))
    }

    /// Returns a callback that applies the actions to the run and closes the menu.
    fn on_apply<E: 'static>(&self, acts: Vec<Action>) -> Callback<E> {
        let session = self.session.clone();
        self.ondone.reform(move |_| session.apply_actions(&acts))
    }
}

/// Closes the menu and returns the focus to the item it was opened for.
fn close_menu(session: &SessionHandle, thing: &Selection) {
    session.dispatch(match thing {
        Selection::Network | Selection::Key(_) => SelectionAction::Deselect,
        _ => SelectionAction::CloseMenu,
    });
    focus::pass_to(&thing.focus_selector());
}

/// A menu entry: its label, its action and its shortcut key.
struct MenuItem {
    label: Phrase,
    intervention: Action,
    key: &'static str,
}

impl MenuItem {
    fn new(label: Phrase, intervention: Action, key: &'static str) -> Self {
        Self { label, intervention, key }
    }
}

/// A popup menu next to the selected item, or at the bottom of the page on narrow screens.
#[component]
pub fn ContextMenu(props: &MenuProps) -> Html {
    let page = &use_page_context();
    let node = use_node_ref();
    let put = {
        let node = node.clone();
        let at = props.at;
        let room = props.room;
        let is_tall =
            matches!(props.thing, Selection::Process(_) | Selection::Key(_) | Selection::Network);
        move || {
            if let Some(menu) = node.cast::<HtmlElement>() {
                position_menu(&menu, at, room, is_tall);
            }
        }
    };
    let putting = put.clone();
    let place = (props.at, props.room, props.thing.clone(), props.refusals.clone());
    use_effect_with(place, move |_| putting());
    // Expanding a group makes the menu taller.
    let onclick = Callback::from(move |_: MouseEvent| {
        let put = put.clone();
        timers::next_frame(move |_| put());
    });
    use_effect_with((node.clone(), props.thing.clone()), |(node, _)| {
        let menu = node.cast::<HtmlElement>();
        let first = menu.and_then(|menu| menu.query_selector(INITIAL_FOCUS).ok().flatten());
        if let Some(first) = first {
            focus::focus_on(&first);
        }
    });
    use_effect_with((props.view.clone(), props.thing.clone()), {
        let session = page.session.clone();
        move |(view, thing)| {
            let acts = interventions_to_check(view, thing);
            if !acts.is_empty() {
                session.validate_actions(&acts);
            }
        }
    });
    let thing = props.thing.clone();
    let close = page.session.callback(move |session| close_menu(session, &thing));
    let menu = MenuContext::new(page, &props.view, &close).with_refusals(&props.refusals);
    let Some((title, items)) = content(&menu, &props.thing) else { return html! {} };
    let thing = props.thing.clone();
    let onkeydown = move |event: KeyboardEvent| handle_key(&menu, &thing, &event);
    // The fields of a message that can be forged need the full menu.
    let is_compact = matches!(&props.thing, Selection::Message(id)
        if props.view.message(id).is_some_and(|message| message.parts.is_empty()));
    html! {
        <div ref={node} class={classes!("menu", is_compact.then_some("compact"))} role="dialog" aria-label={title.clone()} {onkeydown} {onclick}>
            { sheet_head(html! { <h2>{ title }</h2> }, page.language, close) }
            { items }
        </div>
    }
}

/// Closes the menu on Escape. Applies a shortcut key to the item that the menu was opened for, unless
/// the key is typed into a field. Impossible actions are ignored, since the menu shows the reason.
fn handle_key(menu: &MenuContext, thing: &Selection, event: &KeyboardEvent) {
    if event.key() == "Escape" {
        event.prevent_default();
        return menu.ondone.emit(());
    }

    let state = menu.session.state();
    if !state.shortcuts || keys::is_handled_by_target(event) {
        return;
    }
    let acts = actions_for_shortcut(&menu.view, thing, &event.key());
    if acts.is_empty() {
        return;
    }
    event.prevent_default();
    if acts.iter().all(|act| state.offers(act) && menu.refusal(act).is_none()) {
        menu.on_apply(acts).emit(());
    }
}

/// The selector of the element that gets the focus when a menu opens.
const INITIAL_FOCUS: &str = "button.button, summary, input:not(.key-field), select";

/// Returns the menu's title and content, or `None` if its target no longer exists.
fn content(menu: &MenuContext, thing: &Selection) -> Option<(String, Html)> {
    let view = &menu.view;
    Some(match thing {
        Selection::Process(id) => {
            let process = view.process(*id)?;
            let title = format!("{} · {}", process.name, process.status_title);
            (title, process::render_process_menu(menu, process))
        }
        Selection::Message(id) => {
            let message = view.message(id)?;
            let title = format!("{} {}", message.title, message.text);
            (title, message::render_message_menu(menu, message))
        }
        Selection::Link(a, b) => {
            let title = format!("{} — {}", view.name(*a), view.name(*b));
            (title, link::render_link_menu(menu, *a, *b))
        }
        Selection::Key(key) => identifiers::key_menu(menu, id_space_of(view)?, *key),
        Selection::Network => (NETWORK.say(menu.language).to_owned(), network::network_menu(menu)),
        Selection::Event(_) => return None,
    })
}

/// Returns the actions in an item's menu that may be impossible, so that the engine can check them.
fn interventions_to_check(view: &RunView, thing: &Selection) -> Vec<Action> {
    let acts = |items: Vec<MenuItem>| items.into_iter().map(|item| item.intervention).collect();
    match thing {
        Selection::Process(id) => {
            view.process(*id).map_or_default(|it| process::actions_to_validate(view, it))
        }
        Selection::Message(id) => view.message(id).map_or_default(|m| acts(message::menu_items(m))),
        Selection::Link(a, b) => link::actions_to_validate(*a, *b),
        Selection::Key(_) | Selection::Network | Selection::Event(_) => Vec::new(),
    }
}

/// Positions the menu at the height of the point `at`, within the viewport. A tall menu goes beside
/// the network view if there is room, so that it covers no process. A single row goes below `at`.
fn position_menu(menu: &HtmlElement, at: Point, room: Size, is_tall: bool) {
    let Some(stage) = menu.offset_parent().map(|it| it.get_bounding_client_rect()) else { return };
    let width = f64::from(menu.offset_width());
    let height = f64::from(menu.offset_height());
    let viewport = browser::root_element().map_or(0.0, |root| f64::from(root.client_width()));
    // A lesson's task on the left must stay readable.
    let fits_left =
        is_tall && !browser::has_element(".screen-prose") && stage.left() >= width + MARGIN;
    let fits_right = is_tall && viewport - stage.right() >= width + 2.0 * MARGIN;
    // The inspector on the right shows the selected process.
    let prefers_left =
        at.x < room.width / 2.0 - TARGET_OFFSET || browser::has_element(".inspector");
    let beside = at.x + TARGET_OFFSET;
    let is_row = height < 2.0 * TARGET_OFFSET;
    let left = if is_row {
        (at.x - width / 2.0).min(room.width - width - MARGIN).max(MARGIN)
    } else if fits_left && (prefers_left || !fits_right) {
        -width
    } else if fits_right {
        room.width + MARGIN
    } else if beside + width + MARGIN <= room.width {
        beside
    } else {
        (at.x - TARGET_OFFSET - width).max(MARGIN)
    };
    let above = stage.top();
    let bottom = media::viewport_height() - above - MARGIN;
    let top = match at.y + ROW_OFFSET {
        below if is_row && below + height <= room.height => below,
        _ if is_row => at.y - ROW_OFFSET - height,
        _ => at.y - height / 2.0,
    };
    let top = top.min(bottom - height).max(MARGIN);
    browser::set_style(menu, "left", &format!("{left:.0}px"));
    browser::set_style(menu, "top", &format!("{top:.0}px"));
}

/// The button of a menu item, with its shortcut key or the reason why it is disabled.
fn menu_button(menu: &MenuContext, item: &MenuItem) -> Html {
    if !menu.session.state().offers(&item.intervention) {
        // The key keeps the list of buttons keyed.
        return html! { <key={item.intervention.to_string()}></> };
    }

    let word = item.label.say(menu.language);
    let refusal = menu.refusal(&item.intervention);
    let possible = refusal.is_none();
    let onclick = possible.then(|| menu.on_apply(vec![item.intervention.clone()]));
    let icon = match item.intervention {
        Action::Drop(_) if possible => Some(icons::close()),
        Action::Crash(_) if possible => Some(icons::crash()),
        _ => None,
    };
    let class = classes!(
        "button",
        (!possible).then_some("button-unavailable"),
        icon.as_ref().map(|_| "foremost")
    );
    html! {
        <button key={item.intervention.to_string()} type="button" {class}
            aria-disabled={(!possible).then_some("true")} {onclick}>
            { icon }
            <span>{ word }</span>
            if let Some(reason) = refusal {
                <span class="reason">{ reason.to_owned() }</span>
            } else if !item.key.is_empty() {
                <kbd translate="no" aria-hidden="true">{ item.key }</kbd>
            }
        </button>
    }
}

/// A collapsible group of menu entries.
fn group(title: &'static str, content: Html) -> Html {
    let ontoggle = Callback::from(|event: Event| scroll::scroll_to_opened_section(&event, ".menu"));
    html! {
        <details class="group" key={title} {ontoggle}>
            <summary>{ title }</summary>
            { content }
        </details>
    }
}

/// A collapsible group of settings. Its title is followed by their present `state`, if it has one.
fn settings_group(title: &str, state: Option<&str>, content: Html) -> Html {
    html! {
        <details class="group">
            <summary>{ title }if let Some(state) = state { { " " }{ quiet_span(state) } }</summary>
            { content }
        </details>
    }
}

/// Renders a line that introduces a form, or says why there is none.
fn about_line(text: &str) -> Html {
    html! { <p class="menu-about">{ text }</p> }
}

fn button_row(buttons: Html) -> Html {
    html! { <div class="buttons">{ buttons }</div> }
}

/// Renders the buttons of menu items.
fn menu_buttons(class: &'static str, menu: &MenuContext, items: &[MenuItem]) -> Html {
    html! { <div {class}>{ for items.iter().map(|item| menu_button(menu, item)) }</div> }
}

/// Renders the button of an action. Without `onclick` it is unavailable, and shows `reason`.
fn refusable_button(label: &str, onclick: Option<Callback<MouseEvent>>, reason: &str) -> Html {
    let is_refused = onclick.is_none();
    html! {
        <button type="button" class={classes!("button", is_refused.then_some("button-unavailable"))}
            aria-disabled={is_refused.then_some("true")} {onclick}>
            <span>{ label }</span>
            if is_refused { <span class="reason">{ reason }</span> }
        </button>
    }
}
