//! Pointer, touch and wheel input for the diagram.

use super::{CanvasState, DiagramCanvas};
use crate::platform::browser;
use crate::run::menu::floating::click_process;
use crate::state::{Selection, SelectionAction};
use crate::texts;
use bivalent_draw::{
    Cut, DeliveryObstacle, DiagramHit, DiagramLayout, DragPreview, MovableDelivery, Point, hit_test,
};
use bivalent_wire::say;
use bivalent_wire::words::Language;
use bivalent_wire::{DiagramAxis, Gesture, InputView, RunView};
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// The distance in pixels at which a press becomes a drag: (mouse, touch).
const DRAG_THRESHOLD: (f64, f64) = (4.0, 9.0);

/// The hit-test tolerance in pixels: (mouse, touch).
pub(super) const HIT_RADIUS: (f64, f64) = (12.0, 22.0);

/// The length of the arrow of a message that has no receiver yet, in pixels.
const STUB_LENGTH: f64 = 24.0;

/// The zoom change per pixel of wheel movement.
const WHEEL_ZOOM_RATE: f64 = 0.002;

/// The pixels per line for wheels that report lines.
const WHEEL_LINE_PIXELS: f64 = 16.0;

/// The pointer interaction in progress.
pub(super) enum PointerMode {
    /// Idle or hovering.
    None,
    /// Pressed, but not yet dragged.
    Press { start: Point, hit: Option<DiagramHit>, is_touch: bool },
    /// Panning, with the previous pointer position.
    Pan(Point),
    /// Pinch zooming, with the previous distance and midpoint of the two fingers.
    Pinch(f64, Point),
    /// Dragging along the time axis to move to another step.
    Scrub,
    /// Dragging an arrowhead to move a delivery.
    DragArrow(MovableDelivery),
    /// Drawing a new message: the sending process, and the x coordinate at which the drag began.
    Send(u32, f64),
    /// Dragging the cut along the line of the given process.
    DragCut(u32),
}

impl DiagramCanvas {
    /// Wraps a method as a pointer event handler.
    pub fn on_pointer(&self, handler: fn(&Self, &PointerEvent)) -> Callback<PointerEvent> {
        let scene = self.clone();
        Callback::from(move |event: PointerEvent| handler(&scene, &event))
    }

    /// True if the pressed pointer drags a part of the diagram, or is about to.
    pub fn is_dragging_part(&self) -> bool {
        let state = self.0.borrow();
        match &state.gesture {
            PointerMode::None | PointerMode::Pan(_) | PointerMode::Scrub => false,
            PointerMode::Press { start, hit, is_touch } => {
                let draws = state.can_draw_messages() && state.line_at(*start, *is_touch).is_some();
                let arrow = hit.as_ref().and_then(|hit| state.dragged_delivery(hit, *is_touch));
                draws || arrow.is_some()
            }
            PointerMode::Pinch(..)
            | PointerMode::DragArrow(_)
            | PointerMode::Send(..)
            | PointerMode::DragCut(_) => true,
        }
    }

    /// Returns the `wheel` handler.
    pub fn on_wheel(&self) -> Callback<WheelEvent> {
        let scene = self.clone();
        Callback::from(move |event: WheelEvent| {
            event.prevent_default();
            let unit = if event.delta_mode() == WheelEvent::DOM_DELTA_LINE {
                WHEEL_LINE_PIXELS
            } else {
                1.0
            };
            let (dx, dy) = (event.delta_x() * unit, event.delta_y() * unit);
            let x = scene.0.borrow().point(&event).x;
            scene.update_camera(|camera, extent| {
                if event.ctrl_key() || event.meta_key() {
                    camera.zoom((1.0 - dy * WHEEL_ZOOM_RATE).clamp(0.5, 2.0), x, extent);
                } else if camera.time.is_down() {
                    camera.pan(Point::new(dy, dx), extent);
                } else if event.shift_key() || dx != 0.0 || camera.fits_in_height() {
                    camera.pan(Point::new(if dx == 0.0 { dy } else { dx }, 0.0), extent);
                } else {
                    camera.pan(Point::new(0.0, dy), extent);
                }
            });
        })
    }

    pub fn handle_pointer_down(&self, event: &PointerEvent) {
        if event.button() != 0 {
            return;
        }
        let scrub = {
            let mut state = self.0.borrow_mut();
            state.press(event);
            matches!(state.gesture, PointerMode::Scrub)
        };
        if scrub {
            self.scrub(event);
        }
        self.request_frame();
    }

    pub fn handle_pointer_move(&self, event: &PointerEvent) {
        let gesture = {
            let mut state = self.0.borrow_mut();
            state.drag(event);
            std::mem::discriminant(&state.gesture)
        };
        if gesture == std::mem::discriminant(&PointerMode::None) {
            self.hover(event);
        } else if gesture == std::mem::discriminant(&PointerMode::Scrub) {
            self.scrub(event);
        } else {
            self.request_frame();
        }
    }

    /// Handles `pointerup`: completes a click, drops a dragged arrow or sends a drawn message.
    pub fn handle_pointer_up(&self, event: &PointerEvent) {
        let gesture = self.0.borrow_mut().release(event.pointer_id());
        match gesture {
            PointerMode::Press { is_touch: true, .. } if self.is_long_press() => {
                self.open_menu(event)
            }
            PointerMode::Press { start, is_touch, .. } if self.aim_at_receiver(start, is_touch) => {
                self.send()
            }
            PointerMode::Press { start, .. } if let Some(id) = self.named_process(start) => {
                let session = self.0.borrow().session.clone();
                click_process(&session, id, event);
            }
            PointerMode::Press { start, hit: None, is_touch } => {
                self.click_background(start, is_touch)
            }
            PointerMode::Press { hit: Some(hit), is_touch, .. } => self.click(hit, is_touch),
            PointerMode::DragArrow(delivery) => self.drop_arrow(delivery),
            PointerMode::Send(..) => self.send(),
            _ => {}
        }
        self.request_frame();
    }

    pub fn handle_pointer_cancel(&self, event: &PointerEvent) {
        let mut state = self.0.borrow_mut();
        state.release(event.pointer_id());
        state.ghost = None;
        drop(state);
        self.request_frame();
    }

    pub fn handle_pointer_leave(&self, event: &PointerEvent) {
        let state = self.0.borrow();
        state.hold_clock(false);
        if matches!(state.gesture, PointerMode::None) && event.pointer_type() == "mouse" {
            let session = state.session.clone();
            let selected = state.selected;
            drop(state);
            session.dispatch(SelectionAction::HoverStep(selected));
        }
    }

    /// Returns the process whose name is at a point.
    pub(super) fn named_process(&self, at: Point) -> Option<u32> {
        let state = self.0.borrow();
        let camera = state.camera.as_ref().filter(|camera| at.x < camera.margins.names)?;
        state.run()?.process_at(camera.row_at(at.y))
    }

    fn hover(&self, event: &PointerEvent) {
        if event.pointer_type() != "mouse" {
            return;
        }
        let state = self.0.borrow();
        let found = state.hit(state.point(event), HIT_RADIUS.0);
        state.set_cursor(&found, self.named_process(state.point(event)).is_some());
        state.hold_clock(matches!(found, Some(DiagramHit::Tip(_) | DiagramHit::Arrow(_))));
        let step = match found {
            Some(DiagramHit::Event(step)) => Some(step),
            _ => state.selected,
        };
        let session = state.session.clone();
        drop(state);
        if session.state().selection.hovered_step != step {
            session.dispatch(SelectionAction::HoverStep(step));
        }
    }

    fn scrub(&self, event: &PointerEvent) {
        let (session, step) = {
            let state = self.0.borrow();
            (state.session.clone(), state.step_at(state.point(event).x))
        };
        if let Some(step) = step {
            session.seek(step);
        }
    }

    /// Completes the message that the previous click began, if this click is on another line.
    fn aim_at_receiver(&self, at: Point, is_touch: bool) -> bool {
        let mut state = self.0.borrow_mut();
        let sender = state.clicked_sender.filter(|_| state.line_at(at, is_touch).is_some());
        state.ghost = sender.and_then(|sender| state.message_to(sender, at));
        state.ghost.is_some()
    }

    /// Clears the selection. A click on a line adds an internal event in a hand-drawn diagram, and
    /// begins a message in a challenge, which has no menu for that.
    fn click_background(&self, at: Point, is_touch: bool) {
        self.clear_selection();
        self.0.borrow_mut().begin_message(at, is_touch);
        let (session, process, step) = {
            let state = self.0.borrow();
            let process = state.line_at(at, is_touch).filter(|_| state.can_draw_events());
            (state.session.clone(), process, state.next_at(at.x))
        };
        if let Some(process) = process {
            session.draw_message((process, process), step, step);
        }
    }

    fn click(&self, hit: DiagramHit, is_touch: bool) {
        match hit {
            DiagramHit::Event(step) if is_touch => {
                let again = self.0.borrow().selected == Some(step);
                self.select_event(step);
                if again {
                    self.seek_to_selected();
                }
            }
            DiagramHit::Event(step) => {
                let session = self.0.borrow().session.clone();
                session.dispatch(SelectionAction::Inspect(Selection::Event(step)));
                session.seek(step);
            }
            DiagramHit::Tip(message) | DiagramHit::Arrow(message) if self.is_direct() => {
                self.drop_message(&message);
            }
            DiagramHit::Tip(message) | DiagramHit::Arrow(message) => self.select_message(message),
        }
    }

    /// Sends the message that was drawn.
    fn send(&self) {
        let (session, ghost, place) = {
            let mut state = self.0.borrow_mut();
            let Some(ghost) = state.ghost.take() else { return };
            let place = state.can_draw_messages().then(|| {
                // The send adds an event before the arrival, which shifts the arrival by one.
                (state.next_at(ghost.tail), state.next_at(ghost.x).saturating_add(1))
            });
            (state.session.clone(), ghost, place)
        };
        let receive = self.0.borrow().receive_after(ghost.from, ghost.tail);
        match (place, receive) {
            (Some((sent, arrival)), _) => {
                session.draw_message((ghost.from, ghost.to), sent, arrival)
            }
            (None, Some(step)) => session.send_message_before(step, ghost.from, ghost.to),
            (None, None) => session.send_message(ghost.from, ghost.to),
        }
    }

    /// Moves a delivery to where its arrow was dropped. If that is impossible, the reason is shown
    /// there.
    fn drop_arrow(&self, delivery: MovableDelivery) {
        let (session, step) = {
            let state = self.0.borrow();
            let Some(step) = state.target(&delivery) else { return };
            (state.session.clone(), step)
        };
        if self.shift_arrival(&delivery, step) {
            return;
        }
        let scene = self.clone();
        session.reschedule_delivery(delivery.message, step, move |why| {
            if let Some(ghost) = &mut scene.0.borrow_mut().ghost {
                (ghost.is_blocked, ghost.label) = (true, why.to_owned());
            }
            scene.request_frame();
        });
        if delivery.arrival == Some(step) {
            self.0.borrow_mut().ghost = None;
        }
    }
}

impl CanvasState {
    /// Returns the pointer's position along time and across the lines.
    pub(super) fn point(&self, event: &MouseEvent) -> Point {
        self.canvas.cast::<Element>().map_or(Point::ZERO, |canvas| {
            let zoom = self.data.as_ref().map_or(1.0, |data| data.zoom);
            let rect = canvas.get_bounding_client_rect();
            Point::new(
                (f64::from(event.client_x()) - rect.left()) / zoom,
                (f64::from(event.client_y()) - rect.top()) / zoom,
            )
            .turned(self.time())
        })
    }

    pub(super) fn hit(&self, at: Point, reach: f64) -> Option<DiagramHit> {
        hit_test(self.run()?, self.camera.as_ref()?, at, reach)
    }

    /// Returns the existing step closest to the x coordinate.
    fn step_at(&self, x: f64) -> Option<u32> {
        let run = self.run()?;
        let camera = self.camera.as_ref()?;
        let place = camera.x_to_axis(x);
        if camera.axis == DiagramAxis::Order {
            return Some((place.round().max(0.0) as u32).min(run.view.steps));
        }
        let off =
            |step: u32| run.step_axis_position(camera.axis, step).map(|unit| (unit - place).abs());
        let steps = run.events.range(..).filter_map(|(step, _)| Some((step, off(step)?)));
        steps.min_by(|(_, a), (_, b)| a.total_cmp(b)).map(|(step, _)| step)
    }

    /// Sets the cursor according to the hovered item.
    fn set_cursor(&self, hit: &Option<DiagramHit>, is_on_name: bool) {
        let shape = match hit {
            _ if is_on_name => "pointer",
            Some(DiagramHit::Tip(_)) if self.time().is_down() => "ns-resize",
            Some(DiagramHit::Tip(_)) => "ew-resize",
            Some(_) => "pointer",
            None if self.can_draw_messages() => "crosshair",
            None => "grab",
        };
        if let Some(canvas) = self.canvas.cast::<HtmlElement>() {
            browser::set_style(&canvas, "cursor", shape);
        }
    }

    fn press(&mut self, event: &PointerEvent) {
        let at = self.point(event);
        let is_touch = event.pointer_type() != "mouse";
        if let Some(canvas) = self.canvas.cast::<Element>() {
            // If the capture fails, a drag merely ends at the canvas's edge.
            let _ = canvas.set_pointer_capture(event.pointer_id());
        }
        let begun =
            self.ghost.take().filter(|ghost| ghost.from == ghost.to && ghost.message.is_empty());
        self.clicked_sender = begun.map(|ghost| (ghost.from, ghost.tail));
        self.pressed_at = browser::now_ms();
        self.hold_clock(true);
        self.pointers.push((event.pointer_id(), at));
        self.gesture = match self.pointers[..] {
            [(_, a), (_, b), ..] => PointerMode::Pinch(distance(a, b), midpoint(a, b)),
            _ if self.is_axis(at) => PointerMode::Scrub,
            _ if let Some(process) = self.cut_handle_at(at, is_touch) => {
                PointerMode::DragCut(process)
            }
            _ => {
                let reach = if is_touch { HIT_RADIUS.1 } else { HIT_RADIUS.0 };
                PointerMode::Press { start: at, hit: self.hit(at, reach), is_touch }
            }
        };
    }

    fn is_axis(&self, at: Point) -> bool {
        self.camera.as_ref().is_some_and(|camera| at.y > camera.size.height - camera.margins.below)
    }

    fn drag(&mut self, event: &PointerEvent) {
        let at = self.point(event);
        let id = event.pointer_id();
        if let Some(finger) = self.pointers.iter_mut().find(|(finger, _)| *finger == id) {
            finger.1 = at;
        }
        match &self.gesture {
            PointerMode::Press { start, hit, is_touch } => {
                let slack = if *is_touch { DRAG_THRESHOLD.1 } else { DRAG_THRESHOLD.0 };
                if distance(*start, at) > slack {
                    let start = *start;
                    let is_touch = *is_touch;
                    let dragged = hit.as_ref().and_then(|hit| self.dragged_delivery(hit, is_touch));
                    self.gesture = match (self.sender(start, at, is_touch), dragged) {
                        (Some(from), _) => PointerMode::Send(from, start.x),
                        (None, Some(delivery)) => PointerMode::DragArrow(delivery),
                        (None, None) => PointerMode::Pan(start),
                    };
                    self.drag(event);
                }
            }
            PointerMode::Pan(last) => {
                let by = Point::new(last.x - at.x, last.y - at.y);
                self.gesture = PointerMode::Pan(at);
                self.update_camera(|camera, extent| camera.pan(by, extent));
            }
            PointerMode::Pinch(was, from) => self.pinch(*was, *from),
            PointerMode::DragArrow(delivery) => {
                let delivery = delivery.clone();
                self.drag_arrow(&delivery, at.x);
            }
            PointerMode::Send(from, tail) => {
                let from = *from;
                let tail = *tail;
                self.ghost = self.message_to((from, tail), at);
            }
            PointerMode::DragCut(process) => {
                self.move_cut(*process, self.last_before(*process, at.x))
            }
            PointerMode::None | PointerMode::Scrub => {}
        }
    }

    /// Returns the process whose line the cut crosses under the pointer, if any.
    fn cut_handle_at(&self, at: Point, is_touch: bool) -> Option<u32> {
        let data = self.data.as_ref()?;
        let camera = self.camera.as_ref()?;
        let layout = DiagramLayout::new(data.run(), camera);
        let process = data.run().process_at(camera.row_at(at.y))?;
        let Point { x, .. } = data.cut.as_ref()?.crossing_point(&layout, process)?;
        let reach = if is_touch { HIT_RADIUS.1 } else { HIT_RADIUS.0 };
        ((x - at.x).abs() <= reach).then_some(process)
    }

    /// Returns the step of a process's last event left of `x`, or 0.
    fn last_before(&self, process: u32, x: f64) -> u32 {
        let Some((run, camera)) = self.run().zip(self.camera.as_ref()) else { return 0 };
        let layout = DiagramLayout::new(run, camera);
        let own = run.events.values().rev().filter(|event| event.process == Some(process));
        own.map(|event| &**event)
            .find(|event| layout.event_x(event) <= x)
            .map_or(0, |event| event.step)
    }

    /// Moves the cut to just after `step` on the line of `process`.
    pub(super) fn move_cut(&self, process: u32, step: u32) {
        let Some(data) = &self.data else { return };
        let straight = || Cut::after_step(data.view.step, data.view.processes.len());
        let cut = data.cut.clone().unwrap_or_else(straight).with_last_step(process, step);
        if data.cut.as_ref() != Some(&cut) {
            self.on_cut_moved.emit(cut);
        }
    }

    /// Returns the sender if this drag draws a message: the protocol accepts a send request, and
    /// the pointer starts on a process's line and moves away from it.
    fn sender(&self, start: Point, at: Point, is_touch: bool) -> Option<u32> {
        let data = self.data.as_ref()?;
        // Hand-drawn arrows are often flat, but a flat drag by touch means panning.
        let steep = match (self.can_draw_messages(), is_touch) {
            (true, true) => 0.25,
            (true, false) => 0.0,
            (false, _) => 1.0,
        };
        let leaves = (at.y - start.y).abs() >= (at.x - start.x).abs() * steep;
        let may = leaves && data.view.inputs.iter().any(InputView::is_send);
        self.line_at(start, is_touch).filter(|_| may)
    }

    /// Returns the process whose line is under the pointer.
    fn line_at(&self, at: Point, is_touch: bool) -> Option<u32> {
        let camera = self.camera.as_ref()?;
        let row = camera.row_at(at.y);
        let reach = if is_touch { HIT_RADIUS.1 } else { HIT_RADIUS.0 };
        self.run()?.process_at(row).filter(|_| (camera.row_to_y(row) - at.y).abs() <= reach)
    }

    /// Returns true if internal events can be drawn at any point of the run.
    pub(super) fn can_draw_events(&self) -> bool {
        let accepts = |view: &RunView| view.inputs.iter().any(InputView::is_internal_event);
        self.can_draw_messages() && self.data.as_ref().is_some_and(|data| accepts(&data.view))
    }

    /// Returns true if messages can be drawn at any point of the run.
    pub(super) fn can_draw_messages(&self) -> bool {
        let is_drawing =
            |view: &RunView| view.by_hand && view.inputs.iter().any(InputView::is_send);
        self.data.as_ref().is_some_and(|data| is_drawing(&data.view))
    }

    /// Returns the step that an event drawn at `x` gets. After the last event this is `u32::MAX`,
    /// because the engine may already have more events than the page knows.
    fn next_at(&self, x: f64) -> u32 {
        let Some((run, camera)) = self.run().zip(self.camera.as_ref()) else { return u32::MAX };
        let layout = DiagramLayout::new(run, camera);
        let next = run.events.range(1..).find(|(_, event)| layout.event_x(event) > x);
        next.map_or(u32::MAX, |(step, _)| step)
    }

    /// Returns the step of the receive at which a challenge waits, if it lies after `x` on the line
    /// of `process`. A message drawn from there must not be moved past it, which would change what
    /// the sender knows.
    fn receive_after(&self, process: u32, x: f64) -> Option<u32> {
        let state = self.session.state();
        let challenge =
            state.open_challenge().filter(|it| it.budget == Some(1) && it.spent == 0)?;
        let (run, camera) = self.run().zip(self.camera.as_ref())?;
        let (step, event) = run.events.range(challenge.start..).next()?;

        let is_own_receive = event.process == Some(process) && event.received.is_some();
        // A drag that starts on the event's dot continues from that event.
        let is_before = x + HIT_RADIUS.1 < DiagramLayout::new(run, camera).event_x(event);
        (is_own_receive && is_before).then_some(step)
    }

    /// Returns the preview of a message from a point on the sender's line to the line nearest the
    /// pointer.
    fn message_to(&self, (from, tail): (u32, f64), at: Point) -> Option<DragPreview> {
        let data = self.data.as_ref()?;
        let camera = self.camera.as_ref()?;
        let run = data.run();
        let view = &data.view;
        let to = run.process_at(camera.row_at(at.y)).filter(|to| *to != from)?;
        let (a, b) = (view.name(from), view.name(to));
        let present = camera.axis_to_x(run.current_position(camera.axis));
        let keeps_tail = self.can_draw_messages() || self.receive_after(from, tail).is_some();
        let tail = if keeps_tail { tail } else { present };
        Some(DragPreview {
            message: String::new(),
            tail,
            from,
            to,
            x: at.x.max(tail),
            is_blocked: false,
            label: texts::describe_message_send(data.language, &a, &b),
        })
    }

    /// Draws the beginning of a message on the clicked line, if a challenge asks for one.
    fn begin_message(&mut self, at: Point, is_touch: bool) {
        let state = self.session.state();
        let sends = state.open_challenge().is_some_and(|it| it.accepts(Gesture::Send));
        let Some(from) = self.line_at(at, is_touch).filter(|_| sends) else { return };
        self.ghost = Some(DragPreview {
            message: String::new(),
            tail: at.x,
            from,
            to: from,
            x: at.x + STUB_LENGTH,
            is_blocked: false,
            label: say!(state.language, "Now click the receiver's line", "再点击接收方的线"),
        });
    }

    fn pinch(&mut self, was: f64, from: Point) {
        let [(_, a), (_, b), ..] = self.pointers[..] else { return };
        let now = distance(a, b).max(1.0);
        let to = midpoint(a, b);
        self.gesture = PointerMode::Pinch(now, to);
        self.update_camera(|camera, extent| {
            camera.zoom(now / was.max(1.0), to.x, extent);
            camera.pan(Point::new(from.x - to.x, from.y - to.y), extent);
        });
    }

    /// Returns the delivery that dragging `hit` moves. In the workbench, touch drags only an
    /// already selected arrow, because it usually means panning.
    fn dragged_delivery(&self, hit: &DiagramHit, is_touch: bool) -> Option<MovableDelivery> {
        let message = match hit {
            DiagramHit::Tip(message) => message.clone(),
            DiagramHit::Event(step) => self.message_at(*step)?,
            DiagramHit::Arrow(_) => return None,
        };
        let data = self.data.as_ref()?;
        let may = !is_touch || data.is_direct || data.selected_message.as_ref() == Some(&message);
        // A phase figure has no time along which an arrival could move.
        let may = may && data.axis != DiagramAxis::Phase;
        let delivery = MovableDelivery::from_message_id(data.run(), &message).filter(|_| may)?;
        (delivery.from != delivery.to).then_some(delivery)
    }

    fn drag_arrow(&mut self, delivery: &MovableDelivery, x: f64) {
        let (Some(run), Some(camera), Some(data)) = (self.run(), &self.camera, &self.data) else {
            return;
        };
        let x = x.clamp(camera.margins.names, camera.size.width);
        let step = delivery.arrival_step_at(run, camera.axis, camera.x_to_axis(x));
        let refusal = delivery.find_obstacle(run, step);
        let tail = run
            .step_axis_position(camera.axis, delivery.sent)
            .map_or(x, |unit| camera.axis_to_x(unit));
        let label = match &refusal {
            Some(refusal) => refusal_text(refusal, data.language),
            None if delivery.arrival == Some(step) => {
                say!(data.language, "step {step}, unchanged", "第 {step} 步，不变")
            }
            None => say!(data.language, "arrives as step {step}", "在第 {step} 步送达"),
        };
        self.ghost = Some(DragPreview {
            message: delivery.message.clone(),
            tail,
            from: delivery.from,
            to: delivery.to,
            x,
            is_blocked: refusal.is_some(),
            label,
        });
    }

    /// Returns the step at which the dragged arrow would end.
    fn target(&self, delivery: &MovableDelivery) -> Option<u32> {
        let camera = self.camera.as_ref()?;
        let ghost = self.ghost.as_ref()?;
        Some(delivery.arrival_step_at(self.run()?, camera.axis, camera.x_to_axis(ghost.x)))
    }

    /// Ends a pointer's interaction and returns it.
    fn release(&mut self, pointer: i32) -> PointerMode {
        self.hold_clock(false);
        self.pointers.retain(|(finger, _)| *finger != pointer);
        let next = match self.pointers[..] {
            [(_, at)] => PointerMode::Pan(at),
            _ => PointerMode::None,
        };
        std::mem::replace(&mut self.gesture, next)
    }
}

fn distance(a: Point, b: Point) -> f64 {
    (a.x - b.x).hypot(a.y - b.y)
}

fn midpoint(a: Point, b: Point) -> Point {
    Point::new((a.x + b.x) * 0.5, (a.y + b.y) * 0.5)
}

fn refusal_text(refusal: &DeliveryObstacle, language: Language) -> String {
    match refusal {
        DeliveryObstacle::BeforeSent(sent) => {
            say!(language, "not before it is sent, in step {sent}", "不能早于发送它的第 {sent} 步")
        }
        DeliveryObstacle::Paused => {
            say!(language, "not while the receiver is paused", "接收者暂停时不能到达")
        }
        DeliveryObstacle::Overtakes(_) => say!(
            language,
            "links are FIFO: it would overtake another message",
            "链路是 FIFO（先进先出）的：不能越过另一条消息"
        ),
    }
}
