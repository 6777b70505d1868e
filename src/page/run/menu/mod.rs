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

use self::network::NetworkForm;
use super::shortcuts::actions_for_shortcut;
use crate::components::{icons, sheet_head};
use crate::context::{PageContext, use_page_context};
use crate::platform::{browser, focus, keys, media, scroll, timers};
use crate::session::SessionHandle;
use crate::state::{ActionRejectionReasons, IdentityRc, Selection, SelectionAction};
use bivalent_draw::{Point, Size, id_space_of};
use bivalent_wire::RunView;
use bivalent_wire::intervention::Action;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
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

#[derive(Clone, PartialEq, Properties)]
pub struct MenuProps {
    pub view: IdentityRc<RunView>,
    /// For each user action checked: why it is currently impossible, if it is.
    pub refusals: ActionRejectionReasons,
    pub thing: Selection,
    /// The position in `room` of the item that the menu was opened for, in pixels.
    pub at: Point,
    /// The size of the menu's positioned parent, in pixels.
    pub room: Size,
    /// Called after an action was applied, instead of closing the context menu.
    #[prop_or_default]
    pub ondone: Option<Callback<()>>,
}

impl MenuProps {
    /// Returns the context of a form that acts on a process from outside its menu.
    fn for_form(
        view: &IdentityRc<RunView>,
        id: u32,
        refusals: ActionRejectionReasons,
        ondone: &Callback<()>,
    ) -> Self {
        let thing = Selection::Process(id);
        let ondone = Some(ondone.clone());
        Self { view: view.clone(), refusals, thing, at: Point::ZERO, room: Size::ZERO, ondone }
    }

    /// Returns the reason why an action is currently impossible, if one is known.
    fn refusal(&self, act: &Action) -> Option<&str> {
        self.refusals.get(&act.to_string())?.as_deref()
    }

    fn name(&self, id: u32) -> String {
        self.view.name(id)
    }

    /// Returns a callback that closes the menu.
    fn on_done(&self, page: &PageContext) -> Callback<()> {
        let thing = self.thing.clone();
        self.ondone
            .clone()
            .unwrap_or_else(|| page.session.callback(move |session| close_menu(session, &thing)))
    }

    /// Returns a callback that applies the actions to the run and closes the menu.
    fn on_apply<E: 'static>(&self, page: &PageContext, acts: Vec<Action>) -> Callback<E> {
        let session = page.session.clone();
        self.on_done(page).reform(move |_| session.apply_actions(&acts))
    }

    /// Returns a callback that builds an action from an entered number, applies it and closes the
    /// menu.
    fn on_apply_with(
        &self,
        page: &PageContext,
        act: impl Fn(i64) -> Action + 'static,
    ) -> Callback<i64> {
        let session = page.session.clone();
        self.on_done(page).reform(move |number| session.apply_actions(&[act(number)]))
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
    use_effect_with(
        (props.at, props.room, props.thing.clone(), props.refusals.clone()),
        move |_| {
            putting();
        },
    );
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
    let close = props.on_done(page);
    let onkeydown = {
        let page = page.clone();
        let props = props.clone();
        let close = close.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Escape" {
                event.prevent_default();
                close.emit(());
            } else {
                handle_shortcut(&page, &props, &event);
            }
        })
    };
    let Some((title, items)) = content(page, props) else { return html! {} };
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

/// Applies a shortcut key to the item that the menu was opened for, unless the key is typed into a
/// field. Impossible actions are ignored, since the menu shows the reason.
fn handle_shortcut(page: &PageContext, props: &MenuProps, event: &KeyboardEvent) {
    if !page.session.state().shortcuts || keys::is_handled_by_target(event) {
        return;
    }
    let acts = actions_for_shortcut(&props.view, &props.thing, &event.key());
    if acts.is_empty() {
        return;
    }
    event.prevent_default();
    let state = page.session.state();
    if acts.iter().all(|act| state.offers(act) && props.refusal(act).is_none()) {
        props.on_apply(page, acts).emit(());
    }
}

/// The selector of the element that gets the focus when a menu opens.
const INITIAL_FOCUS: &str = "button.button, summary, input:not(.key-field), select";

/// Returns the menu's title and content, or `None` if its target no longer exists.
fn content(page: &PageContext, props: &MenuProps) -> Option<(String, Html)> {
    Some(match &props.thing {
        Selection::Process(id) => {
            let process = props.view.process(*id)?;
            (
                format!("{} · {}", process.name, process.status_title),
                process::render_process_menu(page, props, process),
            )
        }
        Selection::Message(id) => {
            let message = props.view.message(id)?;
            (
                format!("{} {}", message.title, message.text),
                message::render_message_menu(page, props, message),
            )
        }
        Selection::Link(a, b) => (
            format!("{} — {}", props.name(*a), props.name(*b)),
            link::render_link_menu(page, props, *a, *b),
        ),
        Selection::Key(key) => identifiers::key_menu(
            page,
            &props.view,
            id_space_of(&props.view)?,
            *key,
            props.on_done(page),
        ),
        Selection::Network => (
            NETWORK.say(page.language).to_owned(),
            html! {
                <NetworkForm view={props.view.clone()} />
            },
        ),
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
fn menu_button(page: &PageContext, props: &MenuProps, item: &MenuItem) -> Html {
    if !page.session.state().offers(&item.intervention) {
        // The key keeps the list of buttons keyed.
        return html! { <key={item.intervention.to_string()}></> };
    }

    let word = item.label.say(page.language);
    let refusal = props.refusal(&item.intervention);
    let possible = refusal.is_none();
    let onclick = possible.then(|| props.on_apply(page, vec![item.intervention.clone()]));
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
fn group(title: String, content: Html) -> Html {
    let ontoggle = Callback::from(|event: Event| scroll::scroll_to_opened_section(&event, ".menu"));
    html! {
        <details class="group" key={title.clone()} {ontoggle}>
            <summary>{ title }</summary>
            { content }
        </details>
    }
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
