//! Pointer and keyboard input in the network view.

use crate::platform::browser;
use crate::run::shortcuts::{actions_for_shortcut, partition_action};
use crate::session::SessionHandle;
use crate::state::{Selection, SelectionAction};
use bivalent_draw::{
    DraggedProcess, Point, PreviousFrame, StageLayout, id_space_of, side_of_line, visible_links,
};
use bivalent_wire::InputView;
use bivalent_wire::intervention::{Action, CanvasPosition, ProcessId, TimerId};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// The distance that an arrow key moves a process, in layout units.
const KEY_STEP: i32 = 25;

/// The distance that a pressed pointer must move to start a drag, in drawing coordinates.
const DRAG_THRESHOLD: f64 = 5.0;

/// The distance from a process's centre, in multiples of its radius, within which a dragged process
/// counts as dropped on it.
const DROP_RADIUS: f64 = 1.3;

/// The preview of the drag in progress.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum DragPreview {
    #[default]
    Nothing,
    /// A process moved to (x, y).
    Process(u32, i32, i32),
    /// A partition line between two points.
    Line(Point, Point),
    /// A message from one process to another.
    Message(u32, u32),
}

impl DragPreview {
    /// Returns the dragged process and its position, if any.
    pub fn dragged_process(self) -> DraggedProcess {
        match self {
            Self::Process(id, x, y) => Some((id, x, y)),
            _ => None,
        }
    }
}

/// The item on which a drag started.
#[derive(Clone, Copy, Debug)]
enum DragSource {
    Process(u32),
    Background,
}

/// The state of a pressed pointer.
#[derive(Debug)]
pub struct DragState {
    source: DragSource,
    pointer: i32,
    start: Point,
    phase: DragPhase,
}

/// The phase of a drag.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum DragPhase {
    /// Pressed, but not yet moved far enough to drag.
    Pressed,
    Dragging,
    /// Released. The `click` event that follows must be ignored.
    Released,
}

impl DragState {
    fn is_dragging(&self) -> bool {
        self.phase == DragPhase::Dragging
    }
}

/// The shared drag state, which is `None` while no pointer is down.
pub type SharedDragState = Rc<RefCell<Option<DragState>>>;

/// Returns true if a drag is in progress.
pub fn is_dragging(drag: &SharedDragState) -> bool {
    drag.borrow().as_ref().is_some_and(DragState::is_dragging)
}

/// Returns true if a pointer is down on a process.
pub fn holds_process(drag: &SharedDragState) -> bool {
    drag.borrow().as_ref().is_some_and(|drag| matches!(drag.source, DragSource::Process(_)))
}

/// Setters for the one message and the one network link that the Tab key reaches (a roving
/// tabindex).
#[derive(Clone)]
pub struct RovingFocus {
    pub message: UseStateSetter<Option<String>>,
    /// True if the message should get the focus once it is rendered.
    pub takes_focus: Rc<Cell<bool>>,
    pub link: UseStateSetter<Option<(u32, u32)>>,
}

/// Turns pointer and keyboard events in the network view into selections and actions on the run.
#[derive(Clone)]
pub struct PointerController {
    pub session: SessionHandle,
    pub picture: Rc<StageLayout>,
    /// The current positions of the messages.
    pub drawn: Rc<RefCell<PreviousFrame>>,
    /// The groups of processes that partitions have separated.
    pub groups: Rc<Vec<Vec<u32>>>,
    /// True if every drag draws a partition line, wherever it starts.
    pub is_cut_mode: bool,
    pub drawing: NodeRef,
    pub drag: SharedDragState,
    pub preview: UseStateSetter<DragPreview>,
    pub roving: RovingFocus,
}

/// The item in the network view that a DOM event targets.
enum StageTarget {
    Thing(Selection),
    Timer(TimerId),
}

impl PointerController {
    /// Returns the `pointerdown` handler.
    pub fn on_pointer_down(&self) -> Callback<PointerEvent> {
        let controller = self.clone();
        Callback::from(move |event: PointerEvent| {
            let start = controller.point_of(&event);
            let source = match controller.target(&event, start) {
                _ if controller.is_cut_mode => DragSource::Background,
                Some(StageTarget::Thing(Selection::Process(id))) => DragSource::Process(id),
                None | Some(StageTarget::Thing(Selection::Link(..) | Selection::Key(_))) => {
                    DragSource::Background
                }
                // Pausing moves the messages, so the `click` that follows would miss.
                Some(StageTarget::Thing(thing)) if controller.session.state().playback.playing => {
                    let (source, pointer) = (DragSource::Background, event.pointer_id());
                    let drag = DragState { source, pointer, start, phase: DragPhase::Released };
                    controller.drag.replace(Some(drag));
                    return controller.session.select_and_pause(thing);
                }
                Some(_) => {
                    controller.drag.take();
                    return controller.session.pause();
                }
            };
            if matches!(source, DragSource::Process(_)) {
                controller.session.pause();
            }
            if event.button() == 0 {
                let pointer = event.pointer_id();
                *controller.drag.borrow_mut() =
                    Some(DragState { source, pointer, start, phase: DragPhase::Pressed });
            }
        })
    }

    pub fn on_pointer_move(&self) -> Callback<PointerEvent> {
        let controller = self.clone();
        // Pointer events fire more often than frames, so apply only the latest.
        let latest = Rc::new(RefCell::new(None));
        Callback::from(move |event: PointerEvent| {
            let at = controller.point_of(&event);
            let Some((source, start)) = controller.dragged(at) else {
                return controller.hover_message(at);
            };
            let preview = match source {
                DragSource::Process(id) => controller.process_preview(id, at),
                DragSource::Background => DragPreview::Line(start, at),
            };
            if latest.replace(Some(preview)).is_none() {
                let latest = latest.clone();
                let pulled = controller.preview.clone();
                let drag = controller.drag.clone();
                browser::next_frame(move |_| {
                    let preview = latest.take().filter(|_| is_dragging(&drag));
                    if let Some(preview) = preview {
                        pulled.set(preview);
                    }
                });
            }
        })
    }

    /// Returns the preview for dragging a process to `at`. Dropping it on another process sends a
    /// message if the protocol allows that. Otherwise it moves to a free position.
    fn process_preview(&self, id: u32, at: Point) -> DragPreview {
        let StageLayout { viewport, points, view, .. } = &*self.picture;
        let others = (0..).zip(points).filter(|(other, _)| *other != id);
        let on = |(_, other): &(u32, &Point)| {
            (at.x - other.x).hypot(at.y - other.y) < viewport.radius * DROP_RADIUS
        };
        let met = others.clone().find(on).filter(|_| view.inputs.iter().any(InputView::is_send));
        if let Some((to, _)) = met {
            return DragPreview::Message(id, to);
        }
        let others: Vec<Point> = others.map(|(_, other)| *other).collect();
        viewport
            .free_position(&others, at)
            .map_or(DragPreview::Nothing, |(x, y)| DragPreview::Process(id, x, y))
    }

    /// Returns the drag's source and start point once the pointer has moved past the threshold.
    fn dragged(&self, at: Point) -> Option<(DragSource, Point)> {
        let mut drag = self.drag.borrow_mut();
        let drag = drag.as_mut().filter(|drag| drag.phase != DragPhase::Released)?;
        let is_new = drag.phase == DragPhase::Pressed;
        if is_new && (at.x - drag.start.x).hypot(at.y - drag.start.y) < DRAG_THRESHOLD {
            return None;
        }
        if is_new {
            drag.phase = DragPhase::Dragging;
            self.session.pause();
            // If the capture fails, the drag merely ends at the edge.
            let _ = self.drawing.cast::<Element>()?.set_pointer_capture(drag.pointer);
        }
        Some((drag.source, drag.start))
    }

    /// Gives the hovered message its own DOM element when there are too many messages to draw
    /// individually.
    fn hover_message(&self, at: Point) {
        if let Some(id) = self.crowded_message_at(at) {
            self.roving.message.set(Some(id));
        }
    }

    /// Returns the message at a point, but only if there are too many messages to give each a DOM
    /// element.
    fn crowded_message_at(&self, at: Point) -> Option<String> {
        self.picture.is_crowded().then(|| self.message_at(at)).flatten()
    }

    /// Returns the message nearest to a point, if the point is within its click target.
    fn message_at(&self, at: Point) -> Option<String> {
        let drawn = self.drawn.borrow();
        let picture = drawn.layout.as_ref()?;
        let index = picture.message_at(&drawn.positions, at)?;
        Some(picture.view.messages[index].id.clone())
    }

    /// Returns the `pointerup` handler, which ends a drag by moving a process, sending a message or
    /// partitioning the network.
    pub fn on_pointer_up(&self) -> Callback<PointerEvent> {
        let controller = self.clone();
        Callback::from(move |event: PointerEvent| {
            let at = controller.point_of(&event);
            let Some(mut drag) = controller.drag.take() else { return };
            if !drag.is_dragging() {
                controller
                    .drag
                    .replace(Some(drag).filter(|drag| drag.phase == DragPhase::Released));
                return;
            }
            let source = drag.source;
            let start = drag.start;
            drag.phase = DragPhase::Released;
            controller.drag.replace(Some(drag));
            match source {
                DragSource::Process(id) => {
                    let preview = controller.process_preview(id, at);
                    controller.preview.set(preview);
                    match preview {
                        DragPreview::Process(_, x, y) => controller
                            .session
                            .apply_actions(&[Action::Move(ProcessId(id), CanvasPosition { x, y })]),
                        DragPreview::Message(from, to) => {
                            controller.preview.set(DragPreview::Nothing);
                            controller.session.send_message(from, to);
                        }
                        DragPreview::Nothing | DragPreview::Line(..) => {}
                    }
                }
                DragSource::Background => {
                    controller.preview.set(DragPreview::Nothing);
                    let (off, rest) = split_processes_by_line(&controller.picture, start, at);
                    if !off.is_empty() && !rest.is_empty() {
                        controller.session.apply_actions(&[partition_action(&off)]);
                    }
                }
            }
            // The `click` that follows ends the drag and must not select anything.
            let ended = controller.drag.clone();
            browser::next_frame(move |_| {
                ended.take();
            });
        })
    }

    /// Returns the `pointercancel` handler, which runs when the browser takes over, for example to
    /// scroll.
    pub fn on_pointer_cancel(&self) -> Callback<PointerEvent> {
        let drag = self.drag.clone();
        let preview = self.preview.clone();
        Callback::from(move |_| {
            drag.take();
            preview.set(DragPreview::Nothing);
        })
    }

    pub fn on_click(&self) -> Callback<MouseEvent> {
        let controller = self.clone();
        Callback::from(move |event: MouseEvent| {
            if controller
                .drag
                .borrow()
                .as_ref()
                .is_some_and(|drag| drag.phase == DragPhase::Released)
            {
                return;
            }
            let at = controller.point_of(&event);
            match controller.target(&event, at) {
                Some(StageTarget::Thing(thing)) if controller.inspects_first(&thing) => {
                    controller.session.dispatch(SelectionAction::Inspect(thing));
                }
                Some(StageTarget::Thing(thing)) => controller.session.select_and_pause(thing),
                Some(StageTarget::Timer(id)) => {
                    controller.session.apply_actions(&[Action::Fire(id)])
                }
                None if controller.session.state().selection.selected.is_some() => {
                    controller.session.dispatch(SelectionAction::Deselect);
                }
                None => controller.session.select_and_pause(Selection::Network),
            }
        })
    }

    /// True if a tap only selects an overlay's node. On a phone the menu would cover the node's
    /// table, so it takes a second tap.
    fn inspects_first(&self, thing: &Selection) -> bool {
        self.picture.id_layout().is_some()
            && matches!(thing, Selection::Process(_))
            && self.session.state().selection.selected.as_ref() != Some(thing)
            && !browser::is_embedded()
            && browser::is_narrow_layout()
    }

    /// Returns the `keydown` handler for the focused item.
    pub fn on_keydown(&self) -> Callback<KeyboardEvent> {
        let controller = self.clone();
        Callback::from(move |event: KeyboardEvent| {
            let Some(StageTarget::Thing(thing)) = target_of(&event) else { return };
            if event.ctrl_key() || event.alt_key() || event.meta_key() {
                return;
            }
            let key = event.key();
            if matches!(key.as_str(), "Enter" | " ") {
                controller.session.select_and_pause(thing);
            } else if let Some(step) = direction(&key).filter(|_| !event.shift_key()) {
                controller.arrow(thing, step);
            } else if !controller.session.state().shortcuts {
                return;
            } else {
                let acts = actions_for_shortcut(&controller.picture.view, &thing, &key);
                if acts.is_empty() {
                    return;
                }
                controller.session.pause();
                controller.session.apply_actions(&acts);
            }
            event.prevent_default();
        })
    }

    fn arrow(&self, thing: Selection, (dx, dy): (i32, i32)) {
        match thing {
            Selection::Process(id) => self.nudge(id, (dx, dy)),
            Selection::Message(id) => {
                let Some(next) = adjacent_message(&self.picture, &id, dx + dy) else { return };
                // On a crowded stage, the message becomes an element only with the next render.
                self.roving.takes_focus.set(self.picture.is_crowded());
                browser::focus(&Selection::Message(next.clone()).focus_selector());
                self.roving.message.set(Some(next));
            }
            Selection::Link(a, b) => {
                let next = self.next_link((a, b), dx + dy);
                self.roving.link.set(Some(next));
                browser::focus(&Selection::Link(next.0, next.1).focus_selector());
            }
            Selection::Key(key) => {
                let Some(space) = id_space_of(&self.picture.view) else { return };
                let next = key.wrapping_add_signed(dx - dy) & space.format.last();
                self.session.dispatch(SelectionAction::Inspect(Selection::Key(next)));
            }
            Selection::Network | Selection::Event(_) => {}
        }
    }

    /// Moves a process by one step, avoiding other processes.
    fn nudge(&self, id: u32, (dx, dy): (i32, i32)) {
        let StageLayout { viewport, points, view, .. } = &*self.picture;
        let Some(process) = view.process(id) else { return };
        let others = (0..).zip(points).filter(|(other, _)| *other != id);
        let others: Vec<Point> = others.map(|(_, other)| *other).collect();
        let at = viewport.world_to_pixels(process.x + dx * KEY_STEP, process.y + dy * KEY_STEP);
        if let Some((x, y)) = viewport.free_position(&others, at) {
            self.session.apply_actions(&[Action::Move(ProcessId(id), CanvasPosition { x, y })]);
        }
    }

    fn next_link(&self, link: (u32, u32), by: i32) -> (u32, u32) {
        let all = visible_links(&self.picture.view, self.picture.shows_all_links(), &self.groups);
        cyclic_neighbour(&all, |other| *other == link, by).copied().unwrap_or(link)
    }

    /// Returns the item that an event targets, even if it has no DOM element. Where processes or
    /// messages overlap, returns the nearest.
    fn target(&self, event: &Event, at: Point) -> Option<StageTarget> {
        match target_of(event) {
            Some(StageTarget::Thing(Selection::Process(id))) => {
                let nearest = nearest(&self.picture.points, at);
                let id = nearest.map_or(id, |(place, _)| place as u32);
                Some(StageTarget::Thing(Selection::Process(id)))
            }
            Some(StageTarget::Thing(Selection::Message(id))) => {
                Some(StageTarget::Thing(Selection::Message(self.message_at(at).unwrap_or(id))))
            }
            Some(StageTarget::Thing(Selection::Key(_))) => {
                Some(StageTarget::Thing(Selection::Key(self.picture.id_layout()?.key_at(at))))
            }
            under @ (None | Some(StageTarget::Thing(Selection::Link(..)))) => self
                .crowded_message_at(at)
                .map(|id| StageTarget::Thing(Selection::Message(id)))
                .or(under),
            other => other,
        }
    }

    fn point_of(&self, event: &MouseEvent) -> Point {
        let Some(drawing) = self.drawing.cast::<Element>() else { return Point::ZERO };
        let rect = drawing.get_bounding_client_rect();
        let zoom = self.picture.viewport.zoom;
        let (x, y) = (f64::from(event.client_x()), f64::from(event.client_y()));
        Point::new((x - rect.left()) / zoom, (y - rect.top()) / zoom)
    }
}

/// Returns the index of the point nearest to `at`, and its distance.
fn nearest(places: &[Point], at: Point) -> Option<(usize, f64)> {
    let apart = |place: &Point| (place.x - at.x).hypot(place.y - at.y);
    places.iter().map(apart).enumerate().min_by(|a, b| a.1.total_cmp(&b.1))
}

/// Returns the processes on each side of a line, the smaller group first.
pub fn split_processes_by_line(
    picture: &StageLayout,
    from: Point,
    to: Point,
) -> (Vec<u32>, Vec<u32>) {
    let all = (0..).zip(&picture.points);
    let (right, left): (Vec<_>, Vec<_>) =
        all.partition(|(_, at)| side_of_line(from, to, **at) > 0.0);
    let ids = |half: Vec<(u32, &Point)>| half.into_iter().map(|(id, _)| id).collect();
    if left.len() < right.len() { (ids(left), ids(right)) } else { (ids(right), ids(left)) }
}

fn direction(key: &str) -> Option<(i32, i32)> {
    match key {
        "ArrowLeft" => Some((-1, 0)),
        "ArrowRight" => Some((1, 0)),
        "ArrowUp" => Some((0, -1)),
        "ArrowDown" => Some((0, 1)),
        _ => None,
    }
}

/// Returns the next or previous message in drawing order.
fn adjacent_message(picture: &StageLayout, id: &str, by: i32) -> Option<String> {
    let tokens = picture.channels.iter().flat_map(|lane| &lane.tokens);
    let drawn = tokens.filter(|token| token.count > 0 || picture.is_crowded());
    let all: Vec<&String> =
        drawn.map(|token| &picture.view.messages[token.message_index].id).collect();
    cyclic_neighbour(&all, |other| *other == id, by).map(|id| (*id).clone())
}

/// Returns the element after (`by > 0`) or before the one that matches, wrapping around.
fn cyclic_neighbour<T>(all: &[T], is: impl Fn(&T) -> bool, by: i32) -> Option<&T> {
    let place = all.iter().position(is)?;
    let next = if by > 0 { place + 1 } else { place + all.len() - 1 } % all.len();
    all.get(next)
}

/// Returns the process, message or network link that a DOM event targets.
pub fn selection_from_event(event: &Event) -> Option<Selection> {
    match target_of(event)? {
        StageTarget::Thing(thing) => Some(thing),
        StageTarget::Timer(_) => None,
    }
}

fn target_of(event: &Event) -> Option<StageTarget> {
    let element = event.target()?.dyn_into::<Element>().ok()?;
    let thing = element
        .closest("[data-process], [data-message], [data-link], [data-timer], [data-key]")
        .ok()??;
    let named = |name: &str| thing.get_attribute(name);
    if let Some(id) = named("data-timer") {
        return TimerId::parse(&id).map(StageTarget::Timer);
    }
    if let Some(id) = named("data-message") {
        return Some(StageTarget::Thing(Selection::Message(id)));
    }
    if let Some(key) = named("data-key") {
        return Some(StageTarget::Thing(Selection::Key(key.parse().ok()?)));
    }
    if let Some(link) = named("data-link") {
        let (a, b) = link.split_once('-')?;
        return Some(StageTarget::Thing(Selection::from_link_ends(
            a.parse().ok()?,
            b.parse().ok()?,
        )));
    }
    Some(StageTarget::Thing(Selection::Process(named("data-process")?.parse().ok()?)))
}
