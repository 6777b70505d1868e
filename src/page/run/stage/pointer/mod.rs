//! Pointer input in the network view.

mod simple;

use crate::platform::browser;
use crate::platform::touch::{can_scroll, is_second_finger};
use crate::run::shortcuts::partition_action;
use crate::session::SessionHandle;
use crate::state::{PageAction, Selection, SelectionAction};
use bivalent_draw::{HIT_RADIUS, Point, PreviousFrame, ProcessDrag, StageLayout, side_of_line};
use bivalent_wire::intervention::{Action, TimerId};
use bivalent_wire::{InputView, say};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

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
    Process(ProcessDrag),
    /// A partition line between two points.
    Line(Point, Point),
    /// A message from one process to another.
    Message(u32, u32),
}

impl DragPreview {
    /// Returns the dragged process and its position, if any.
    pub fn dragged_process(self) -> Option<ProcessDrag> {
        match self {
            Self::Process(drag) => Some(drag),
            _ => None,
        }
    }
}

/// The process or message that the user's hand is on. A message under the mouse is
/// [`PointerController::aimed`] instead.
#[derive(Clone, Debug, PartialEq)]
pub enum Attention {
    Hover(u32),
    Press(u32),
    Focus(Selection),
}

/// The item on which a drag started.
#[derive(Clone, Copy, Debug)]
enum DragSource {
    Process(u32),
    /// An item that cannot be dragged, and from which no line starts.
    Fixed,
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

/// Returns true if the finger that is down within `panel` drags instead of scrolling. A line for a
/// partition gives way only if there is something to scroll.
pub fn keeps_finger(drag: &SharedDragState, panel: &NodeRef) -> bool {
    match drag.borrow().as_ref().map(|drag| drag.source) {
        Some(DragSource::Process(_)) => true,
        Some(DragSource::Background) => panel.cast::<Element>().is_some_and(|it| !can_scroll(it)),
        Some(DragSource::Fixed) | None => false,
    }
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
    /// The message near the pointer, for which the clock stands still.
    pub aimed: UseStateHandle<Option<String>>,
    pub attention: UseStateHandle<Option<Attention>>,
    /// The number of presses so far, by which a long press recognizes its own.
    pub presses: Rc<Cell<u32>>,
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
            if is_second_finger(&event) {
                return;
            }
            let start = controller.point_of(&event);
            if controller.is_simple() {
                return controller.press_simple(&event, start);
            }
            let source = match controller.target(&event, start) {
                _ if controller.is_cut_mode => DragSource::Background,
                Some(StageTarget::Thing(Selection::Process(id))) => DragSource::Process(id),
                None | Some(StageTarget::Thing(Selection::Link(..) | Selection::Key(_))) => {
                    DragSource::Background
                }
                // Pausing moves the messages, so the `click` that follows would miss.
                Some(StageTarget::Thing(thing))
                    if controller.session.state().playback.is_playing() =>
                {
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
            if let DragSource::Process(id) = source {
                controller.attention.set((event.button() == 0).then_some(Attention::Press(id)));
                controller.session.pause_for_gesture();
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
                controller.aim(&event, at);
                return controller.hover_message(at);
            };
            let preview = match source {
                DragSource::Process(id) => controller.process_preview(id, at),
                DragSource::Fixed => return,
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
        let mut others = (0..).zip(points).filter(|(other, _)| *other != id);
        let on = |(_, other): &(u32, &Point)| {
            (at.x - other.x).hypot(at.y - other.y) < viewport.radius * DROP_RADIUS
        };
        let met = others.find(on).filter(|_| view.inputs.iter().any(InputView::is_send));
        if let Some((to, _)) = met {
            return DragPreview::Message(id, to);
        }
        self.picture.drag_to(id, at).map_or(DragPreview::Nothing, DragPreview::Process)
    }

    /// Returns the drag's source and start point once the pointer has moved past the threshold.
    fn dragged(&self, at: Point) -> Option<(DragSource, Point)> {
        let mut drag = self.drag.borrow_mut();
        let drag = drag.as_mut().filter(|drag| drag.phase != DragPhase::Released)?;
        let is_new = drag.phase == DragPhase::Pressed;
        let threshold = match drag.source {
            DragSource::Fixed => return None,
            DragSource::Background if self.is_simple() => simple::LINE_THRESHOLD,
            _ => DRAG_THRESHOLD,
        };
        if is_new && (at.x - drag.start.x).hypot(at.y - drag.start.y) < threshold {
            return None;
        }
        if is_new {
            drag.phase = DragPhase::Dragging;
            if !self.is_simple() {
                self.session.pause_for_gesture();
            }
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
        self.picture.is_crowded().then(|| self.message_within(HIT_RADIUS, at)).flatten()
    }

    /// Returns the message nearest to a point, if it is at most `reach` away.
    fn message_within(&self, reach: f64, at: Point) -> Option<String> {
        let drawn = self.drawn.borrow();
        let picture = drawn.layout.as_ref()?;
        let index = picture.message_within(reach, &drawn.positions, at)?;
        Some(picture.view.messages[index].id.clone())
    }

    /// Returns the `pointerup` handler, which ends a drag by moving a process, sending a message or
    /// partitioning the network.
    pub fn on_pointer_up(&self) -> Callback<PointerEvent> {
        let controller = self.clone();
        Callback::from(move |event: PointerEvent| {
            let at = controller.point_of(&event);
            controller.let_go();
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
                        DragPreview::Process(drag) => controller.finish_drag(drag),
                        DragPreview::Message(from, to) => {
                            controller.preview.set(DragPreview::Nothing);
                            controller.session.send_message(from, to);
                        }
                        DragPreview::Nothing | DragPreview::Line(..) => {}
                    }
                }
                DragSource::Fixed => {}
                DragSource::Background => {
                    controller.preview.set(DragPreview::Nothing);
                    let (off, rest) = split_processes_by_line(&controller.picture, start, at);
                    if !off.is_empty() && !rest.is_empty() {
                        controller.session.apply_actions(&[partition_action(&off)]);
                    }
                }
            }
            controller.session.end_gesture();

            // The `click` that follows ends the drag and must not select anything.
            let ended = controller.drag.clone();
            browser::next_frame(move |_| {
                ended.take();
            });
        })
    }

    fn finish_drag(&self, drag: ProcessDrag) {
        let actions = self.picture.drag_actions(drag);
        if actions.is_empty() {
            self.preview.set(DragPreview::Nothing);
            let language = self.session.state().language;
            let advice =
                say!(language, "Drag further, out of the circle.", "再拖远一些，拖到圆圈之外。");
            self.session.dispatch(PageAction::ShowToast(advice));
        } else {
            self.session.apply_actions(&actions);
        }
    }

    /// Returns the `pointercancel` handler, which runs when the browser takes over, for example to
    /// scroll.
    pub fn on_pointer_cancel(&self) -> Callback<PointerEvent> {
        let controller = self.clone();
        Callback::from(move |_| controller.cancel_drag())
    }

    /// Ends a press or a drag without its effect.
    pub fn cancel_drag(&self) {
        self.session.end_gesture();
        self.drag.take();
        self.let_go();
        self.preview.set(DragPreview::Nothing);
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
            if controller.is_simple() {
                return controller.click_simple(&event, at);
            }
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

    /// Returns the item that an event targets, even if it has no DOM element. Where processes or
    /// messages overlap, returns the nearest.
    fn target(&self, event: &Event, at: Point) -> Option<StageTarget> {
        match target_of(event) {
            Some(StageTarget::Thing(Selection::Process(id))) => {
                let nearest = nearest(&self.picture.points, at);
                let id = nearest.map_or(id, |(place, _)| place as u32);
                Some(StageTarget::Thing(Selection::Process(id)))
            }
            Some(StageTarget::Thing(Selection::Message(id))) => Some(StageTarget::Thing(
                Selection::Message(self.message_within(HIT_RADIUS, at).unwrap_or(id)),
            )),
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
