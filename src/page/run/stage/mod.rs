//! The network view, or "stage": an interactive drawing of the processes and the messages in
//! flight.
//!
//! `draw::network` defines its appearance. This module re-renders the parts that changed, animates
//! them during playback, and turns pointer and keyboard input into actions on the run.

mod arrivals;
mod challenge;
mod hooks;
mod keys;
mod motion;
mod offer;
mod parts;
mod pointer;

use self::arrivals::Arrivals;
use self::challenge::challenge_marks;
use self::hooks::{
    use_aimed_message, use_focus_hold, use_focus_retention, use_message_animation,
    use_network_layout,
};
use self::offer::{Offer, key_hint};
use self::parts::{InFlightMessages, ProcessNode};
use self::pointer::{
    Attention, DragPreview, ONE_SIDE, PointerController, RovingFocus, split_processes_by_line,
};
use super::menu::ContextMenu;
use super::menu::network::summarize_network_settings;
use crate::components::fitted::{max_zoom, slide_zoom};
use crate::components::{Controller, Drawing, icons, render_svg_element};
use crate::context::{PageContext, use_page_context};
use crate::platform::press::{use_escape, use_window_event};
use crate::platform::touch::{use_second_finger, use_touch_drag};
use crate::platform::viewport::use_element_size;
use crate::platform::{location, media};
use crate::state::outcome::allows_emphasis;
use crate::state::{
    ActionRejectionReasons, Dialog, IdentityRc, LayoutAction, PageState, PropertyHighlight, Screen,
    Selection,
};
use crate::texts;
use bivalent_draw::{
    EventCache, HIT_RADIUS, LieChoice, Look, Point, PreviousFrame, Size, StageHighlights,
    StageLayout, StageScene, StageViewport, SvgElement, draw_arrows, draw_callout,
    draw_drag_callout, draw_drag_marks, draw_invitation, draw_link_legend, draw_links,
    draw_message_batch, draw_scale_bar, draw_tail, extend_line, hatch_pattern, invited_process,
    line_path, round_to_tenths,
};
use bivalent_wire::RunView;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::{Phrase, list};
use bivalent_wire::{phrase, say};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use yew::prelude::*;

const NETWORK: Phrase = phrase!("Network settings", "网络设置");
const CLICK_TO_CRASH: Phrase = phrase!("Click to crash", "点击使其崩溃");
const TAP_TO_CRASH: Phrase = phrase!("Tap to crash", "轻触使其崩溃");
const DRAW_HINT: Phrase = phrase!(
    "Draw a line between the processes that you want to separate.",
    "在要隔开的进程之间画一条线。"
);

/// The distance from the outline of a process or a message to its callout.
const CALLOUT_GAP: f64 = 14.0;

const MAX_WORKBENCH_ZOOM: f64 = 3.0;

/// Renders the drawing of the processes and messages in flight.
pub fn render_network_view(state: &PageState, view: &IdentityRc<RunView>, look: Look) -> Html {
    let is_first_screen = state.shows_card()
        && !state.has_lesson_layout()
        && !state.shows_home()
        && !state.is_story()
        && !location::is_embedded();
    let invites = is_first_screen
        && !state.layout.is_presenting()
        && view.screen.is_opening
        && view.screen.acted.is_empty()
        && view.challenge.is_none()
        && !state.invites_to_challenge()
        && !view.script.is_changed;
    html! {
        <NetworkView view={view.clone()} armed={state.layout.is_drawing_partition} log={state.log.clone()}
            selected={state.selection.selected.clone()} menu={state.selection.is_menu_in_network()} refusals={state.refusals.clone()}
            {look} {invites} hinted={state.hinted_item()} pending_effects={state.selection.pending_effects.clone()} lies={state.lie_choices()}
            allows_emphasis={allows_emphasis(state)}
            playing={state.playback.is_playing()} hovered_step={state.selection.hovered_step} highlight={state.selection.highlight.clone()} toast_id={state.toast.as_ref().map(|toast| toast.0)} />
    }
}

#[derive(PartialEq, Properties)]
pub struct NetworkViewProps {
    pub view: IdentityRc<RunView>,
    /// True if the next drag draws a partition line, wherever it starts.
    pub armed: bool,
    pub log: IdentityRc<EventCache>,
    pub look: Look,
    /// True if one process invites a click.
    pub invites: bool,
    pub hinted: Option<Selection>,
    pub selected: Option<Selection>,
    /// The processes and messages that the user has crashed or dropped, until the engine answers.
    pub pending_effects: Vec<Selection>,
    /// The messages, by ID, whose lie a click chooses.
    pub lies: BTreeMap<String, LieChoice>,
    /// True if the menu of the selected item is open.
    pub menu: bool,
    /// For each user action checked: why it is currently impossible, if it is.
    pub refusals: ActionRejectionReasons,
    /// True during playback. When it ends, messages glide to where their names have room.
    pub playing: bool,
    /// The step that is hovered or focused.
    pub hovered_step: Option<u32>,
    /// The property whose supporting events are highlighted.
    pub highlight: Option<PropertyHighlight>,
    pub allows_emphasis: bool,
    /// The id of the current error toast. A new one resets a drag that the engine rejected.
    pub toast_id: Option<u32>,
}

#[component]
pub fn NetworkView(props: &NetworkViewProps) -> Html {
    let page = &use_page_context();
    let state = page.session.state();
    let panel = use_node_ref();
    let drawing_ref = use_node_ref();
    let crowd_layer = use_node_ref();
    let size = use_element_size(&panel);
    let pull = use_state_eq(DragPreview::default);
    let armed = props.armed;
    let drag = use_mut_ref(|| None);
    let drawn = use_mut_ref(PreviousFrame::default);
    let roving = use_state_eq(|| None);
    let roving_link = use_state_eq(|| None);
    let aimed = use_aimed_message(&props.view);
    let attention = use_state_eq(|| None);
    let frame = fit_viewport(&state, size, props);
    let picture = use_network_layout(props, &panel, frame, *pull, &drawn);

    let (held, touched) = (drag.clone(), panel.clone());
    use_touch_drag(&panel, move || pointer::keeps_finger(&held, &touched));
    let held = drag.clone();
    let back = pull.setter();
    use_effect_with((props.view.clone(), props.toast_id), move |_| {
        if !pointer::is_dragging(&held) {
            back.set(DragPreview::Nothing);
        }
    });
    use_message_animation(&picture, (*roving).clone(), &drawing_ref, &crowd_layer, &drawn);
    use_focus_hold(&picture, (*attention).as_ref());
    let (takes_focus, retain_focus) = use_focus_retention(&picture, (*roving).clone());

    let controller = PointerController {
        session: page.session.clone(),
        picture: picture.clone(),
        drawn: drawn.clone(),
        is_cut_mode: armed,
        drawing: drawing_ref.clone(),
        drag,
        preview: pull.setter(),
        aimed: aimed.clone(),
        attention: attention.clone(),
        roving: RovingFocus { message: roving.setter(), takes_focus, link: roving_link.setter() },
    };
    let pinched = controller.clone();
    use_second_finger(move || _ = pinched.cancel_drag());
    let escaped = controller.clone();
    use_escape(Callback::from(move |()| escaped.cancel_drag()));
    use_window_event("pointerdown", controller.on(PointerController::handle_press_anywhere));
    let up = controller.on(|controller, event: &PointerEvent| {
        controller.session.dispatch(LayoutAction::DrawPartition(false));
        controller.handle_pointer_up(event);
    });
    let note_focus = controller.on(PointerController::handle_focus_in);
    let onfocusin = move |event: FocusEvent| {
        retain_focus.emit(event.clone());
        note_focus.emit(event);
    };
    let renderer = StageRenderer {
        page,
        props,
        picture: &picture,
        pull: *pull,
        attention: (*attention).as_ref(),
        aimed: aimed.as_deref(),
    };
    let marks = Rc::new(renderer.marks(*roving_link));
    let scene = StageScene { picture: &picture, language: page.language, highlights: &marks };
    let view_box =
        format!("0 0 {} {}", round_to_tenths(frame.width), round_to_tenths(frame.height));
    let links = draw_links(&scene);
    let around = [draw_scale_bar(&scene), Some(draw_link_legend(&scene))];
    let class = classes!(
        "stage-drawing",
        aimed.is_some().then_some("aiming"),
        if armed { "armed" } else { "is-interactive" },
        pull.dragged_process().is_some().then_some("dragging"),
        picture.glides.then_some("glides")
    );
    html! {
        <section class={classes!("panel", "stage", frame.is_on_card.then_some("fitted"))} aria-label={texts::NETWORK_VIEW_TITLE.say(page.language)}>
            <div class="stage-room" ref={panel}>
                if size.width > 0.0 {
                    if picture.is_crowded() {
                        <svg ref={crowd_layer} class="crowd" viewBox={view_box.clone()} aria-hidden="true">
                            { render_svg_element(&draw_message_batch(&picture, &picture.message_positions(picture.start_playhead()))) }
                        </svg>
                    }
                    <svg ref={drawing_ref} {class} role="group"
                        aria-label={texts::NETWORK_VIEW_TITLE.say(page.language)} viewBox={view_box}
                        onpointerdown={controller.on(PointerController::handle_pointer_down)} onpointermove={controller.on_pointer_move()}
                        onpointerup={up}
                        // The browser cancels a pointer when it takes it over, as it does to scroll.
                        onpointercancel={controller.on(|it, _| _ = it.cancel_drag())}
                        onpointerleave={controller.on(|it, _| it.let_go())} oncontextmenu={frame.is_on_card.then(|| controller.on(PointerController::handle_context_menu))}
                        onclick={controller.on(PointerController::handle_click)} onkeydown={controller.on(PointerController::handle_keydown)} {onfocusin}
                        onfocusout={controller.on(PointerController::handle_focus_out)}>
                        <Drawing element={hatch_pattern()} />
                        <Drawing element={links.lines} />
                        <Drawing element={tracks(&picture)} />
                        <Drawing element={links.labels} />
                        <Arrivals picture={picture.clone()} log={props.log.clone()} />
                        { for around.iter().flatten().map(render_svg_element) }
                        { renderer.drag_preview() }
                        <g>
                            { for props.view.processes.iter().map(|process| html! {
                                <ProcessNode key={process.id} id={process.id} picture={picture.clone()}
                                    marks={marks.clone()} keys={key_hint(&state, &picture, &Selection::Process(process.id))} />
                            }) }
                        </g>
                        <g>{ renderer.invitation() }</g>
                        <InFlightMessages picture={picture.clone()} marks={marks.clone()} roving={(*roving).clone()} aimed={(*aimed).clone()} />
                        <g>{ challenge_marks(page, &picture) }</g>
                        // A changing number of siblings would replace the process under the finger.
                        { renderer.callout().as_ref().map_or_default(render_svg_element) }
                    </svg>
                }
                { renderer.drag_status() }
                if !frame.is_on_card { { tools(page, props) } }
                if props.menu { { renderer.menu(&drawn.borrow().positions) } }
            </div>
            if !frame.is_on_card && props.view.trace.is_none() && props.view.opens.0 != ViewKind::Game
                && !state.shows_card() {
                { super::gestures::workbench_hints(&props.view, page.language) }
            }
        </section>
    }
}

/// Returns the viewport that shows the network in a panel of this size.
fn fit_viewport(state: &PageState, panel: Size, props: &NetworkViewProps) -> StageViewport {
    let least = slide_zoom(state, panel);
    let most = if state.shows_card() { max_zoom(state, panel) } else { MAX_WORKBENCH_ZOOM };

    let room = panel.scaled_by(1.0 / least);
    let mut viewport = StageViewport::new(room, &props.view.processes, props.look, most / least);
    viewport.zoom *= least;
    viewport
}

/// Draws the lines of the messages in flight. A crowd has them in its own layer.
fn tracks(picture: &StageLayout) -> SvgElement {
    let mut tracks = SvgElement::new("g", "tracks");
    if picture.is_crowded() {
        return tracks;
    }

    // A frame may be shown before playback moves the tails.
    let positions = picture.message_positions(picture.start_playhead());
    for channel in &picture.channels {
        for token in &channel.tokens {
            let path = line_path(channel.line.from, positions[token.message_index]);
            let tail = draw_tail(picture, token).map(|it| it.with_attribute("d", path));
            tracks.children.extend(tail);
        }
    }
    tracks.with_children(draw_arrows(picture))
}

/// The buttons for the network menu and for an overlay's identifiers.
fn tools(page: &PageContext, props: &NetworkViewProps) -> Html {
    let open = page.session.callback(|session| session.select_and_pause(Selection::Network));
    let enter = page.session.on_dispatch(LayoutAction::OpenDialog(Dialog::Network));
    let summary = summarize_network_settings(&props.view, page.language);
    html! {
        <div class="stage-tools">
            <span data-network="">
                <button type="button" class="chip network-button" role="button" aria-haspopup="dialog"
                    onclick={open}>
                    { icons::network() }<b>{ NETWORK.say(page.language) }</b>
                    if !summary.is_empty() { <span class="network-summary">{ summary }</span> }
                </button>
            </span>
            if props.view.overlay.is_some() {
                <button type="button" class="chip own-network" aria-haspopup="dialog" onclick={enter}>
                    { texts::OWN_NETWORK_LABEL.say(page.language) }
                </button>
            }
        </div>
    }
}

/// The context for one render of the network view.
struct StageRenderer<'a> {
    page: &'a PageContext,
    props: &'a NetworkViewProps,
    picture: &'a StageLayout,
    pull: DragPreview,
    attention: Option<&'a Attention>,
    /// The id of the message under the mouse.
    aimed: Option<&'a str>,
}

impl StageRenderer<'_> {
    fn marks(&self, focused_link: Option<(u32, u32)>) -> StageHighlights {
        let (hovered, pressed) = match self.attention {
            Some(Attention::Hover(id)) => (Some(*id), None),
            Some(Attention::Press(id)) => (None, Some(*id)),
            _ => (self.hovered_process(), None),
        };
        StageHighlights {
            selected: self.props.selected.clone(),
            hovered,
            pressed,
            pending_effects: self.props.pending_effects.clone(),
            lies: self.props.lies.clone(),
            witnesses: self.witness_processes(),
            cut_off: self.sides().map(|(off, _)| off),
            focused_link,
            hinted: self.props.hinted.clone(),
        }
    }

    /// Returns the processes involved in the events that prove the highlighted property's failure.
    fn witness_processes(&self) -> BTreeSet<u32> {
        // The rings of an earlier violation would be mistaken for those of the emphasized one.
        let lit = self.props.highlight.as_ref().filter(|_| self.picture.conflicting().is_empty());
        let Some(lit) = lit.filter(|it| it.is_failure) else { return BTreeSet::new() };

        let property = self.props.view.properties.iter().find(|it| it.name == lit.property);
        match property.and_then(|it| it.conflicting.as_ref()) {
            Some(conflicting) => conflicting.iter().copied().collect(),
            None => lit.witness.iter().filter_map(|it| self.props.log.get(it)?.process).collect(),
        }
    }

    /// Returns the process of the hovered event.
    fn hovered_process(&self) -> Option<u32> {
        let step = self.props.hovered_step?;
        self.props.log.get(&step)?.process
    }

    /// Returns the processes on each side of the partition line being drawn.
    fn sides(&self) -> Option<(Vec<u32>, Vec<u32>)> {
        match self.pull {
            DragPreview::Line(from, to) => Some(split_processes_by_line(self.picture, from, to)),
            _ => None,
        }
    }

    /// Returns the callout that gives the effect of a drag, or names the gestures of the item that
    /// the user's hand is on.
    fn callout(&self) -> Option<SvgElement> {
        let picture = self.picture;
        if self.pull != DragPreview::Nothing {
            return draw_drag_callout(picture);
        }
        if !picture.viewport.is_on_card || self.props.menu || self.props.armed {
            return None;
        }

        let item = match (self.aimed, self.attention) {
            (_, Some(Attention::Hover(id))) => Selection::Process(*id),
            (_, Some(Attention::Focus(item))) => item.clone(),
            (Some(id), None) => Selection::Message(id.to_owned()),
            _ => return None,
        };
        if self.props.pending_effects.contains(&item) {
            return None;
        }

        let state = self.page.session.state();
        let offer = Offer::of(&state, &picture.view, &item);
        let is_free_play = state.screen == Screen::Play && state.open_challenge().is_none();
        let text = match self.attention {
            Some(Attention::Focus(_)) => offer.for_keyboard(self.page.language)?,
            Some(Attention::Hover(_)) if is_free_play => {
                offer.for_pointer_with_menu(self.page.language)?
            }
            _ => offer.for_pointer(self.page.language)?,
        };
        let (at, radius) = match &item {
            Selection::Process(id) => (picture.position_of_process(*id)?, picture.viewport.radius),
            Selection::Message(id) => (self.message_position(id)?, HIT_RADIUS / 2.0),
            _ => return None,
        };
        Some(draw_callout(picture, at, radius + CALLOUT_GAP, &text))
    }

    fn message_position(&self, id: &str) -> Option<Point> {
        let index = self.picture.view.messages.iter().position(|message| message.id == id)?;
        let motion = self.page.session.animation_state();
        let playhead = motion.map_or(self.picture.start_playhead(), |motion| motion.playhead);
        self.picture.message_positions(playhead).get(index).copied()
    }

    /// The standing callout at one process. A click on it crashes the process too.
    fn invitation(&self) -> Option<Html> {
        let is_engaged = self.attention.is_some()
            || self.aimed.is_some()
            || self.pull != DragPreview::Nothing
            || !self.props.pending_effects.is_empty();
        if !self.props.invites || is_engaged {
            return None;
        }

        let id = invited_process(self.picture)?;
        let text = if media::has_coarse_pointer() { TAP_TO_CRASH } else { CLICK_TO_CRASH };
        let callout = draw_invitation(self.picture, id, text.say(self.page.language))?;
        Some(render_svg_element(&callout.with_attribute("data-invited", id)))
    }

    /// The marks of a dragged process, or the partition line or message being drawn.
    fn drag_preview(&self) -> Html {
        if let Some(marks) = draw_drag_marks(self.picture) {
            return render_svg_element(&marks);
        }
        if let DragPreview::Message(from, to) = self.pull {
            let Some(way) = self.picture.track_between(from, to) else { return html! {} };
            return html! {
                <g class="drawn-message" aria-hidden="true">
                    <path d={line_path(way.from, way.to)} /><path class="head" d={way.arrowhead_path(12.0)} />
                </g>
            };
        }
        let DragPreview::Line(from, to) = self.pull else { return html! {} };
        let frame = &self.picture.viewport;
        let (start, end) = extend_line(from, to, Size::new(frame.width, frame.height));
        html! {
            <g class="cut-line" aria-hidden="true">
                <path class="reaches" d={line_path(start, end)} />
                <path class="drawn" d={line_path(from, to)} />
            </g>
        }
    }

    /// A status line that describes the partition line or message being drawn.
    fn drag_status(&self) -> Html {
        let language = self.page.language;
        let view = &self.props.view;
        let words = match self.sides() {
            _ if let DragPreview::Message(from, to) = self.pull => {
                texts::describe_message_send(language, &view.name(from), &view.name(to))
            }
            Some((off, rest)) if !off.is_empty() && !rest.is_empty() => {
                let who = |ids: &[u32]| list(language, ids.iter().map(|id| view.name(*id)));
                let off = who(&off);
                let rest = who(&rest);
                say!(language, "Partitions {off} from {rest}", "将 {off} 与 {rest} 隔离")
            }
            Some(_) => ONE_SIDE.say(language).to_owned(),
            None if self.props.armed => DRAW_HINT.say(language).to_owned(),
            None => return html! {},
        };
        html! { <p class="cut-words" role="status">{ words }</p> }
    }

    fn menu(&self, places: &[Point]) -> Html {
        let Some(thing) = self.props.selected.clone() else { return html! {} };
        let Some(at) = self.menu_anchor(&thing, places) else { return html! {} };
        let key = thing.css_selector();
        let StageViewport { width, height, zoom, .. } = self.picture.viewport;
        let at = at * zoom;
        let room = Size::new(width * zoom, height * zoom);
        html! {
            <ContextMenu {key} view={self.props.view.clone()} refusals={self.props.refusals.clone()}
                {thing} {at} {room} />
        }
    }

    /// Returns the position of an item's menu. Items that are not drawn get the bottom left corner.
    fn menu_anchor(&self, thing: &Selection, places: &[Point]) -> Option<Point> {
        let view = &self.props.view;
        let corner = Point::new(0.0, self.picture.viewport.height);
        match thing {
            Selection::Process(id) => self.picture.position_of_process(*id),
            Selection::Message(id) => {
                let place = view.messages.iter().position(|message| message.id == *id)?;
                Some(places.get(place).copied().unwrap_or(corner))
            }
            Selection::Link(a, b) => {
                let [a, b] = [a, b].map(|id| self.picture.position_of_process(*id));
                Some(a?.midpoint(b?))
            }
            Selection::Key(key) => Some(self.picture.id_layout()?.point_of_key(*key)),
            Selection::Network => Some(corner),
            Selection::Event(_) => None,
        }
    }
}
