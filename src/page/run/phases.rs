//! The chart of PBFT's phases, whose names, marks and arrows act like those of the diagram.

use super::diagram::arrow::{ArrowMenu, act_in_flight};
use super::diagram::filters::ViewMenu;
use super::diagram::{use_clock_release, use_figure, zoom};
use super::menu::floating::{click_process, open_menu_at};
use super::shortcuts::is_direct_key;
use crate::components::fitted::{max_zoom, min_zoom, shows_details, slide_zoom};
use crate::components::{
    Controller, attribute_at, format_tenths, icons, number_at, position_in, render_svg_element,
    step_tool, text_button,
};
use crate::context::{PageContext, use_page_context};
use crate::platform::viewport::use_element_size;
use crate::platform::{browser, focus, location, press};
use crate::session::SessionHandle;
use crate::state::{IdentityRc, PageState, Selection, SelectionAction};
use bivalent_draw::{
    MovableDelivery, PhaseOptions, Point, Size, describe_replicas, draw_phases, least_phases_size,
};
use bivalent_wire::intervention::Action;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::Phrase;
use bivalent_wire::{Command, Fate, PhaseChart, RunView, phrase, say};
use web_sys::HtmlElement;
use yew::prelude::*;

const PREVIOUS: Phrase = phrase!("Previous sequence number", "上一个序号");
const NEXT: Phrase = phrase!("Next sequence number", "下一个序号");
const FOLLOW: Phrase = phrase!("Follow the run", "跟随运行");
const KEY_HELP: Phrase = phrase!(
    "Arrow keys move from event to event, Enter goes to its step, and M opens the menu of its message.",
    "方向键在事件之间移动，回车键转到该步，M 键打开其消息的菜单。"
);

/// The size from which a chart is magnified.
const USUAL_SIZE: Size = Size::new(640.0, 350.0);

/// The width beyond which a chart's arrows would only get flatter.
const MAX_WIDTH: f64 = 900.0;

/// The scale below which a chart scrolls.
const MIN_ZOOM: f64 = 0.75;

/// Renders the chart of a run, with the marks of the hovered step or of a verdict outlined.
pub fn render_phases(state: &PageState, view: &IdentityRc<RunView>) -> Html {
    let highlight = state.selection.highlight.as_ref().filter(|it| it.is_expanded);
    let mut outlined = highlight.map_or_default(|it| it.witness.clone());
    outlined.extend(state.selection.hovered_step);
    html! { <Phases view={view.clone()} {outlined} /> }
}

#[derive(PartialEq, Properties)]
struct PhasesProps {
    view: IdentityRc<RunView>,
    outlined: Vec<u32>,
}

#[component]
fn Phases(PhasesProps { view, outlined }: &PhasesProps) -> Html {
    let page = &use_page_context();
    let (language, state) = (page.language, page.session.state());
    let (room, menu) = (use_node_ref(), use_node_ref());
    let size = use_element_size(&room);
    let (figure, set_figure) = use_figure(view);
    let chosen = use_state_eq(|| None::<(String, Point)>);
    let input =
        Input { session: page.session.clone(), room: room.clone(), choose: chosen.setter() };

    let least = least_phases_size(view);
    zoom::use_least_height(&room, least.height * min_zoom(MIN_ZOOM));
    use_effect_with((menu.clone(), (*chosen).clone(), size), |(menu, chosen, size)| {
        if let Some((menu, (_, at))) = menu.cast::<HtmlElement>().zip(chosen.as_ref()) {
            place_menu(&menu, *at, *size);
        }
    });
    use_clock_release(page);

    let wanted =
        USUAL_SIZE.zoom_into(size).max(slide_zoom(&state, size)).min(max_zoom(&state, size));
    let zoom = wanted.min(least.zoom_into(size)).max(min_zoom(MIN_ZOOM));
    // The track of a lesson or a figure has its own letters.
    let has_letters = state.course.open_lesson.is_none() && !location::is_embedded();
    let inputs = (view.clone(), outlined.clone(), size, zoom, language, has_letters);
    let drawing = use_memo(inputs, |_| {
        let letter = |step| view.script.letter_at(step).map(|letter| (step, letter));
        let stops = view.script.stops.iter().filter(|_| has_letters);
        let letters: Vec<(u32, char)> = stops.filter_map(|stop| letter(stop.step)).collect();
        let options = PhaseOptions {
            height: Some((size.height / zoom).floor() - 1.0),
            outlined,
            letters: &letters,
            is_interactive: true,
            ..PhaseOptions::new((size.width / zoom).floor().clamp(least.width, MAX_WIDTH), language)
        };

        let picture = draw_phases(view, options);
        let (shown, Size { width, height }) = (picture.size.scaled_by(zoom), picture.size);
        html! {
            <svg width={format_tenths(shown.width)} height={format_tenths(shown.height)}
                viewBox={format!("0 0 {} {}", format_tenths(width), format_tenths(height))} aria-hidden="true">
                { render_svg_element(&picture.element) }
            </svg>
        }
    });

    let Some(chart) = &view.phases else { return Html::default() };
    let (title, sequence) = (ViewKind::Phases.title().say(language), chart.sequence);
    let about = say!(language, "Sequence number {sequence}", "序号 {sequence}");
    let delivery = chosen.as_ref().and_then(|(id, _)| MovableDelivery::find(view, &state.log, id));
    let hovered = state.selection.hovered_step.and_then(|step| state.log.get(&step));
    html! {
        <section class={classes!("panel", "diagram", "phases", state.shows_card().then_some("fitted"))} aria-label={title}>
            if shows_details(&state) {
                <header class="panel-head">
                    <h2>{ title }</h2>
                    <ViewMenu view={view.clone()} {figure} time={None} tools={None::<Html>} onchange={set_figure} />
                    { number_picker(page, chart, &about) }
                </header>
            }
            <ul class="hidden" aria-label={about}>
                { for describe_replicas(view, language).into_iter().map(|text| html! { <li>{ text }</li> }) }
            </ul>
            <div ref={room} class="diagram-room" tabindex="0" role="application" aria-label={title}
                aria-describedby="phases-how" onkeydown={input.on(Input::handle_keydown)}>
                <p id="phases-how" class="hidden">{ KEY_HELP.say(language) }</p>
                <p class="hidden" aria-live="polite">{ hovered.map(|event| event.text.clone()) }</p>
                <div class="phases-drawing" onclick={input.on(Input::click)} oncontextmenu={input.on(Input::open_menu)}
                    onpointermove={input.on(Input::hover)} onpointerleave={input.on(Input::hover)}>
                    if size.width > 0.0 { { (*drawing).clone() } }
                </div>
                if let Some(delivery) = delivery {
                    <ArrowMenu node={menu} {delivery} view={view.clone()} onclose={input.on(Input::close_menu)} />
                }
            </div>
        </section>
    }
}

/// Renders the chart's sequence number, with buttons for its neighbours.
fn number_picker(page: &PageContext, chart: &PhaseChart, title: &str) -> Html {
    let language = page.language;
    let follow = |sequence| {
        page.session.callback(move |it| _ = it.send_request(Command::Follow { sequence }))
    };
    html! {
        <div class="zooms instances">
            <span>{ title }</span>
            { step_tool(icons::step_back(), PREVIOUS.say(language), chart.previous.map(|it| follow(Some(it)))) }
            { step_tool(icons::step_forward(), NEXT.say(language), chart.next.map(|it| follow(Some(it)))) }
            if chart.is_followed { { text_button("chip", FOLLOW.say(language), follow(None)) } }
        </div>
    }
}

/// Puts the menu of an arrow beside the point `at` of a room.
fn place_menu(menu: &HtmlElement, at: Point, room: Size) {
    let left = (at.x + 12.0).min(room.width - f64::from(menu.offset_width()) - 8.0).max(0.0);
    let top = (at.y + 12.0).min(room.height - f64::from(menu.offset_height())).max(0.0);
    browser::set_style(menu, "left", &format!("{}px", format_tenths(left)));
    browser::set_style(menu, "top", &format!("{}px", format_tenths(top)));
}

/// The handlers of pointer and keyboard input.
#[derive(Clone)]
struct Input {
    session: SessionHandle,
    room: NodeRef,
    /// Sets the message whose menu is open, with its place in the room.
    choose: UseStateSetter<Option<(String, Point)>>,
}

impl Controller for Input {}

impl Input {
    /// True if a click on an arrow drops its message, instead of opening its menu.
    fn is_direct(&self) -> bool {
        let state = self.session.state();
        state.shows_card() && !state.is_exercise()
    }

    fn click(&self, event: &MouseEvent) {
        self.choose.set(None);
        let arrow = attribute_at(event, "data-arrow");
        if press::is_repeated() || press::is_dragged() {
            return;
        }

        if press::is_long() || arrow.is_some() && !self.is_direct() {
            self.open_menu(event);
        } else if let Some(message) = arrow {
            self.drop_message(&message);
        } else if let Some(id) = number_at(event, "data-replica") {
            click_process(&self.session, id, event);
        } else if let Some(step) = number_at(event, "data-step") {
            self.session.dispatch(SelectionAction::Inspect(Selection::Event(step)));
            self.session.seek(step);
        }
    }

    fn open_menu(&self, event: &MouseEvent) {
        if let Some(id) = number_at(event, "data-replica") {
            event.prevent_default();
            open_menu_at(&self.session, Selection::Process(id), event);
        } else if let Some(message) = attribute_at(event, "data-arrow")
            && let Some(at) = position_in(&self.room, 1.0, event)
        {
            event.prevent_default();
            self.session.pause_for_menu();
            self.choose.set(Some((message, at)));
        }
    }

    fn close_menu(&self, _: &()) {
        self.choose.set(None);
        if let Some(room) = self.room.cast::<HtmlElement>() {
            focus::focus_on(&room);
        }
    }

    fn drop_message(&self, message: &str) {
        let state = self.session.state();
        let delivery =
            state.run_view().and_then(|view| MovableDelivery::find(view, &state.log, message));
        if let Some(delivery) = delivery {
            self.session.hold_clock(false);
            act_in_flight(&self.session, &delivery, Action::Drop);
        }
    }

    /// Outlines the mark under the mouse, and holds playback while it is on an arrow.
    fn hover(&self, event: &PointerEvent) {
        if event.pointer_type() != "mouse" {
            return;
        }
        self.session.hold_clock(self.is_direct() && attribute_at(event, "data-arrow").is_some());
        let step = number_at(event, "data-step");
        if self.session.state().selection.hovered_step != step {
            self.session.dispatch(SelectionAction::HoverStep(step));
        }
    }

    fn handle_keydown(&self, event: &KeyboardEvent) {
        if self.handle_key(&event.key()).is_some() {
            event.prevent_default();
        }
    }

    /// Handles a key. Returns `None` if the chart does not use it.
    fn handle_key(&self, key: &str) -> Option<()> {
        let state = self.session.state();
        let views = &state.run_view()?.phases.as_ref()?.views;
        let selected = state.selection.hovered_step;
        let arrivals = || {
            let messages = views.iter().flat_map(|view| &view.messages);
            messages.filter(|it| matches!(it.fate, Fate::Arrived | Fate::Uncounted))
        };
        let marks = views.iter().flat_map(|view| &view.marks).map(|mark| mark.step);
        let steps = marks.chain(arrivals().map(|message| message.ended));
        let message = arrivals().find(|it| Some(it.ended) == selected).map(|it| it.id.clone());

        let next = match key {
            "ArrowLeft" | "ArrowUp" => {
                steps.filter(|step| selected.is_none_or(|own| *step < own)).max()
            }
            "ArrowRight" | "ArrowDown" => {
                steps.filter(|step| selected.is_none_or(|own| *step > own)).min()
            }
            _ if is_direct_key(key) && self.is_direct() => {
                return message.map(|id| self.drop_message(&id));
            }
            "Enter" => return selected.map(|step| self.session.seek(step)),
            "m" | "M" => return message.map(|id| self.choose.set(Some((id, Point::ZERO)))),
            "Escape" => {
                return selected.map(|_| self.session.dispatch(SelectionAction::HoverStep(None)));
            }
            _ => return None,
        };
        if let Some(step) = next {
            self.session.dispatch(SelectionAction::HoverStep(Some(step)));
            self.session.dispatch(SelectionAction::Inspect(Selection::Event(step)));
        }
        Some(())
    }
}
