//! Pointer input in the network view.

mod simple;
mod target;

pub use target::selection_from_event;

use self::target::StageTarget;
use crate::components::Controller;
use crate::platform::touch::{can_scroll, distance, is_second_finger};
use crate::platform::{location, media, press, timers};
use crate::run::legend::refuse_drag;
use crate::run::shortcuts::partition_action;
use crate::session::SessionHandle;
use crate::state::{PageAction, Selection, SelectionAction};
use bivalent_draw::{Point, PreviousFrame, ProcessDrag, StageLayout, side_of_line};
use bivalent_wire::intervention::Action;
use bivalent_wire::words::Phrase;
use bivalent_wire::{InputView, phrase};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

pub const ONE_SIDE: Phrase =
    phrase!("All processes are on one side of the line.", "所有进程都在线的同一侧。");
const WITHIN_CIRCLE: Phrase =
    phrase!("Drag further, out of the circle.", "再拖远一些，拖到圆圈之外。");
const UNMOVED: Phrase =
    phrase!("The process has not moved. Drag it further.", "进程没有移动，请再拖远一些。");
const FIXED_MESSAGE: Phrase = phrase!(
    "A message cannot be dragged here. To delay it, right-click it, or press and hold.",
    "这里不能拖动消息。要延迟它，请右键点击或长按。"
);
const NO_ROOM: Phrase = phrase!("There is no room for the process there.", "那里放不下这个进程。");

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
    /// A message in free play, which a short drag still clicks.
    Message,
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
    /// The item under the pointer at the press, on which a click acts.
    pressed: Option<StageTarget>,
    is_dragging: bool,
}

/// The shared drag state, which is `None` while no pointer is down.
pub type SharedDragState = Rc<RefCell<Option<DragState>>>;

/// Returns true if a drag is in progress.
pub fn is_dragging(drag: &SharedDragState) -> bool {
    drag.borrow().as_ref().is_some_and(|drag| drag.is_dragging)
}

/// Returns true if the finger that is down within `panel` drags instead of scrolling. Unless it is on a
/// process that can be dragged, it gives way if there is something to scroll.
pub fn keeps_finger(drag: &SharedDragState, panel: &NodeRef) -> bool {
    match drag.borrow().as_ref().map(|drag| drag.source) {
        Some(DragSource::Process(_)) => true,
        Some(_) => panel.cast::<Element>().is_some_and(|it| !can_scroll(it)),
        None => false,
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
    /// True if every drag draws a partition line, wherever it starts.
    pub is_cut_mode: bool,
    pub drawing: NodeRef,
    pub drag: SharedDragState,
    pub preview: UseStateSetter<DragPreview>,
    pub roving: RovingFocus,
    /// The message near the pointer, for which the clock stands still.
    pub aimed: UseStateHandle<Option<String>>,
    pub attention: UseStateHandle<Option<Attention>>,
}

impl Controller for PointerController {}

impl PointerController {
    /// Handles a `pointerdown` event.
    pub fn handle_pointer_down(&self, event: &PointerEvent) {
        let is_on_button = press::is_target_within(event, "[data-once]");
        if is_second_finger(event) || is_on_button || event.button() != 0 {
            return;
        }

        let start = self.point_of(event);
        if self.is_on_card() {
            self.press_simple(event, start);
        } else {
            self.press_in_workbench(event, start);
        }
    }

    fn press_in_workbench(&self, event: &PointerEvent, start: Point) {
        let pressed = self.target(event, start);
        let source = match &pressed {
            _ if self.is_cut_mode => DragSource::Background,
            Some(StageTarget::Thing(Selection::Process(id))) if !self.grips(*id, start) => {
                DragSource::Background
            }
            Some(StageTarget::Thing(Selection::Process(id))) => {
                self.attention.set(Some(Attention::Press(*id)));
                self.session.pause_for_gesture();
                DragSource::Process(*id)
            }
            None | Some(StageTarget::Thing(Selection::Link(..) | Selection::Key(_))) => {
                DragSource::Background
            }
            // A message or a timer could be gone by the release.
            Some(_) => {
                self.session.pause_for_gesture();
                DragSource::Fixed
            }
        };
        self.begin(event, source, pressed);
    }

    /// Notes a press, and keeps its pointer until the release.
    fn begin(&self, event: &PointerEvent, source: DragSource, pressed: Option<StageTarget>) {
        let (pointer, start) = (event.pointer_id(), self.point_of(event));
        self.drag.replace(Some(DragState { source, pointer, start, pressed, is_dragging: false }));

        if let Some(drawing) = self.drawing.cast::<Element>() {
            // If the capture fails, the drag merely ends at the edge.
            let _ = drawing.set_pointer_capture(pointer);
        }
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
                DragSource::Message | DragSource::Fixed => DragPreview::Nothing,
                DragSource::Background => DragPreview::Line(start, at),
            };
            if latest.replace(Some(preview)).is_none() {
                let latest = latest.clone();
                let pulled = controller.preview.clone();
                let drag = controller.drag.clone();
                timers::next_frame(move |_| {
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
        let on = |(_, other): &(u32, &Point)| distance(at, **other) < viewport.radius * DROP_RADIUS;
        let met = others.find(on).filter(|_| view.inputs.iter().any(InputView::is_send));
        if let Some((to, _)) = met {
            return DragPreview::Message(id, to);
        }
        self.picture.drag_to(id, at).map_or(DragPreview::Nothing, DragPreview::Process)
    }

    /// Returns the drag's source and start point once the pointer has moved past the threshold.
    fn dragged(&self, at: Point) -> Option<(DragSource, Point)> {
        let mut drag = self.drag.borrow_mut();
        let drag = drag.as_mut()?;

        // A hand that follows a moving message means to click it, even if it has missed.
        let may_follow = matches!(drag.source, DragSource::Message | DragSource::Background);
        let is_short = distance(drag.start, at) < simple::LINE_THRESHOLD;
        let is_following = self.is_on_card() && may_follow && is_short;
        if !drag.is_dragging && press::is_dragged() && !is_following {
            drag.is_dragging = true;
            if !self.is_on_card() {
                self.session.pause_for_gesture();
            }
        }
        drag.is_dragging.then_some((drag.source, drag.start))
    }

    /// Gives the hovered message its own DOM element when there are too many messages to draw
    /// individually.
    fn hover_message(&self, at: Point) {
        if let Some(id) = self.crowded_message_at(at) {
            self.roving.message.set(Some(id));
        }
    }

    /// Completes a click or a drag. A browser's own `click` would come too late for a moving
    /// message, and not at all after a finger has slipped.
    pub fn handle_pointer_up(&self, event: &PointerEvent) {
        let own = self.drag.borrow_mut().take_if(|it| it.pointer == event.pointer_id());
        self.let_go();
        let Some(drag) = own else { return };

        press::consume();
        if drag.is_dragging {
            self.finish_drag(&drag, self.point_of(event));
        } else if self.is_on_card() {
            self.release_simple(drag);
        } else {
            self.click(drag.pressed);
        }
        self.session.end_gesture();
    }

    /// Moves a process, sends a message or partitions the network, or else says why it cannot.
    fn finish_drag(&self, drag: &DragState, end: Point) {
        self.preview.set(DragPreview::Nothing);
        match drag.source {
            DragSource::Process(id) => self.drop_process(id, drag.start, end),
            DragSource::Message => self.advise(FIXED_MESSAGE),
            DragSource::Fixed => refuse_drag(&self.session),
            DragSource::Background => {
                let (off, _) = split_processes_by_line(&self.picture, drag.start, end);
                if off.is_empty() {
                    return self.advise(ONE_SIDE);
                }
                self.session.apply_actions(&[partition_action(&off)]);
            }
        }
    }

    fn drop_process(&self, id: u32, start: Point, end: Point) {
        let moved = match self.process_preview(id, end) {
            DragPreview::Process(moved) => moved,
            DragPreview::Message(from, to) => return self.session.send_message(from, to),
            DragPreview::Nothing | DragPreview::Line(..) => return self.advise(NO_ROOM),
        };

        let actions = self.picture.drag_actions(moved);
        if actions.is_empty() {
            return self.advise(WITHIN_CIRCLE);
        }

        // Such a drag was taken back, or is a clumsy click. It must not replace the run.
        let viewport = &self.picture.viewport;
        let length = distance(start, end);
        let is_on_own_disc = length < viewport.radius || !press::is_drag(length * viewport.zoom);
        let changes_lag = actions.iter().any(|action| matches!(action, Action::Lag(..)));
        if is_on_own_disc && !changes_lag {
            return self.advise(UNMOVED);
        }

        self.preview.set(DragPreview::Process(moved));
        self.session.apply_actions(&actions);
    }

    fn advise(&self, advice: Phrase) {
        let text = advice.say(self.session.state().language);
        self.session.dispatch(PageAction::ShowToast(text.to_owned()));
    }

    /// Ends a press or a drag without its effect. Returns false if there is none.
    pub fn cancel_drag(&self) -> bool {
        if self.drag.take().is_none() {
            return false;
        }

        self.session.end_gesture();
        self.let_go();
        self.preview.set(DragPreview::Nothing);
        true
    }

    /// Handles a `click` that has had no press here, such as a screen reader's.
    pub fn handle_click(&self, event: &MouseEvent) {
        if press::take_consumed() {
            return;
        }

        let at = self.point_of(event);
        // The press was on one of the picture's buttons.
        if press::is_dragged() && event.detail() > 0 {
            refuse_drag(&self.session);
        } else if self.is_on_card() {
            self.click_simple(self.aimed_item(event, at));
        } else {
            self.click(self.target(event, at));
        }
    }

    fn click(&self, pressed: Option<StageTarget>) {
        match pressed {
            Some(StageTarget::Thing(thing)) if self.inspects_first(&thing) => {
                self.session.dispatch(SelectionAction::Inspect(thing));
            }
            Some(StageTarget::Thing(thing)) => self.session.select_and_pause(thing),
            Some(StageTarget::Timer(id)) => {
                self.session.pause();
                self.session.apply_actions(&[Action::Fire(id)]);
            }
            None if self.session.state().selection.selected.is_some() => {
                self.session.dispatch(SelectionAction::Deselect);
            }
            None => self.session.select_and_pause(Selection::Network),
        }
    }

    /// True if a tap only selects an overlay's node. On a phone the menu would cover the node's
    /// table, so it takes a second tap.
    fn inspects_first(&self, thing: &Selection) -> bool {
        self.picture.id_layout().is_some()
            && matches!(thing, Selection::Process(_))
            && self.session.state().selection.selected.as_ref() != Some(thing)
            && !location::is_embedded()
            && media::is_narrow_layout()
    }
}

/// Returns the processes on each side of a line, the smaller group first.
pub fn split_processes_by_line(
    picture: &StageLayout,
    from: Point,
    to: Point,
) -> (Vec<u32>, Vec<u32>) {
    let is_right = |id: &u32| side_of_line(from, to, picture.points[*id as usize]) > 0.0;
    let (right, left): (Vec<u32>, Vec<u32>) = (0..picture.points.len() as u32).partition(is_right);
    if left.len() < right.len() { (left, right) } else { (right, left) }
}
