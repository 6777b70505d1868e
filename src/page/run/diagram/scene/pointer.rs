//! Pointer, touch and wheel input for the diagram. It tells clicks from drags, and moves the view
//! and the cut.

use super::drag::Drag;
use super::{CanvasState, DiagramCanvas};
use crate::components::position_in;
use crate::platform::touch::distance;
use crate::platform::{browser, press};
use crate::state::SelectionAction;
use bivalent_draw::{Cut, DiagramGrip, DiagramHit, DiagramLayout, Point, hit_test};
use bivalent_wire::DiagramAxis;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// The hit-test tolerance in pixels: (mouse, touch).
pub(super) const HIT_RADIUS: (f64, f64) = (12.0, 22.0);

/// The zoom change per pixel of wheel movement.
const WHEEL_ZOOM_RATE: f64 = 0.002;

/// The pixels per line for wheels that report lines.
const WHEEL_LINE_PIXELS: f64 = 16.0;

/// A press that has not become a drag.
pub(super) struct Press {
    pub grip: DiagramGrip,
    pub hit: Option<DiagramHit>,
    pub is_touch: bool,
}

/// The pointer interaction in progress.
pub(super) enum PointerMode {
    /// Idle or hovering.
    None,
    Press(Press),
    /// Drawing a message, moving an arrival or panning, whichever the pointer's position means.
    Drag(Drag),
    /// Panning with the finger that a pinch has left, with its previous position.
    Pan(Point),
    /// Pinch zooming, with the previous distance and midpoint of the two fingers.
    Pinch(f64, Point),
    /// Dragging along the time axis to move to another step, with the step before the press.
    Scrub(u32),
    /// Dragging the cut along the line of the given process, with the cut before the press.
    DragCut(u32, Cut),
}

impl DiagramCanvas {
    /// True if the pressed pointer drags a part of the diagram, or is about to.
    pub fn is_dragging_part(&self) -> bool {
        let state = self.0.borrow();
        let holds_part = |grip: &DiagramGrip| grip.sender.is_some() || grip.delivery.is_some();
        match &state.gesture {
            PointerMode::None | PointerMode::Pan(_) | PointerMode::Scrub(_) => false,
            PointerMode::Press(Press { grip, is_touch, .. }) => {
                holds_part(grip) || state.cut_handle_at(grip.start, *is_touch).is_some()
            }
            PointerMode::Drag(drag) => holds_part(&drag.grip),
            PointerMode::Pinch(..) | PointerMode::DragCut(..) => true,
        }
    }

    /// Handles a `wheel` event.
    pub fn handle_wheel(&self, event: &WheelEvent) {
        event.prevent_default();
        let unit =
            if event.delta_mode() == WheelEvent::DOM_DELTA_LINE { WHEEL_LINE_PIXELS } else { 1.0 };
        let (dx, dy) = (event.delta_x() * unit, event.delta_y() * unit);
        let x = self.0.borrow().point(event).x;
        self.update_camera(|camera, extent| {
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
    }

    pub fn handle_pointer_down(&self, event: &PointerEvent) {
        if event.button() != 0 {
            return;
        }
        self.0.borrow_mut().press(event);
        if matches!(self.0.borrow().gesture, PointerMode::Scrub(_)) {
            self.scrub(event);
        }
        self.request_frame();
    }

    pub fn handle_pointer_move(&self, event: &PointerEvent) {
        self.0.borrow_mut().follow(event);
        let is_idle = matches!(self.0.borrow().gesture, PointerMode::None);
        let scrubs = matches!(self.0.borrow().gesture, PointerMode::Scrub(_));
        if is_idle {
            self.hover(event);
        } else if scrubs {
            self.scrub(event);
        } else {
            self.request_frame();
        }
    }

    /// Handles `pointerup`: completes a click or a drag.
    pub fn handle_pointer_up(&self, event: &PointerEvent) {
        let gesture = self.0.borrow_mut().release(event.pointer_id());
        // A finger's `click` event would close the menu that its tap opens.
        press::consume();
        match gesture {
            PointerMode::Press(press) if self.is_direct() && press::is_long() => {
                self.open_menu(press.grip.start, event)
            }
            PointerMode::Press(press) => self.click(press, event),
            PointerMode::Drag(drag) => self.finish_drag(drag),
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

    /// Takes back the drag in progress. Returns false if there is none.
    pub fn cancel_drag(&self) -> bool {
        let mut state = self.0.borrow_mut();
        let (session, on_cut_moved) = (state.session.clone(), state.on_cut_moved.clone());
        let gesture = std::mem::replace(&mut state.gesture, PointerMode::None);
        if matches!(gesture, PointerMode::None) {
            return false;
        }
        if let PointerMode::Drag(drag) = &gesture {
            state.scroll_back(drag);
        }
        state.ghost = None;
        drop(state);

        match gesture {
            PointerMode::Scrub(step) => session.seek(step),
            PointerMode::DragCut(_, cut) => on_cut_moved.emit(cut),
            _ => {}
        }
        self.request_frame();
        true
    }

    pub fn handle_pointer_leave(&self, event: &PointerEvent) {
        let state = self.0.borrow();
        state.hold_clock(false);
        if matches!(state.gesture, PointerMode::None) && event.pointer_type() == "mouse" {
            let selected = state.selected;
            drop(state);
            self.session().dispatch(SelectionAction::HoverStep(selected));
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
        let x = self.0.borrow().point(event).x;
        let step = self.0.borrow().step_at(x);
        if let Some(step) = step {
            self.session().seek(step);
        }
    }
}

impl CanvasState {
    /// Returns the pointer's position along time and across the lines.
    pub(super) fn point(&self, event: &MouseEvent) -> Point {
        position_in(&self.canvas, self.zoom(), event).unwrap_or_default().turned(self.time())
    }

    pub(super) fn hit(&self, at: Point, reach: f64) -> Option<DiagramHit> {
        hit_test(self.run()?, self.camera.as_ref()?, at, reach)
    }

    /// Returns the existing step closest to the x coordinate.
    fn step_at(&self, x: f64) -> Option<u32> {
        let DiagramLayout { run, camera, .. } = self.layout()?;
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
            None if self.draws_anywhere() => "crosshair",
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
        self.hold_clock(true);
        self.pointers.push((event.pointer_id(), at));
        self.gesture = match self.pointers[..] {
            [(_, a), (_, b), ..] => PointerMode::Pinch(distance(a, b), a.midpoint(b)),
            _ if self.is_axis(at) => PointerMode::Scrub(self.run().map_or(0, |run| run.view.step)),
            _ => {
                let hit = self.hit(at, hit_radius(is_touch));
                let grip = self.grip(at, hit.as_ref(), is_touch);
                PointerMode::Press(Press { grip, hit, is_touch })
            }
        };
    }

    fn is_axis(&self, at: Point) -> bool {
        self.camera.as_ref().is_some_and(|camera| at.y > camera.size.height - camera.margins.below)
    }

    /// Continues the interaction in progress at the pointer's new position.
    fn follow(&mut self, event: &PointerEvent) {
        let at = self.point(event);
        let id = event.pointer_id();
        if let Some(finger) = self.pointers.iter_mut().find(|(finger, _)| *finger == id) {
            finger.1 = at;
        }

        let zoom = self.zoom();
        let gesture = match std::mem::replace(&mut self.gesture, PointerMode::None) {
            PointerMode::Press(held) if press::is_drag(distance(held.grip.start, at) * zoom) => {
                self.begin_drag(held, at)
            }
            gesture => gesture,
        };

        self.gesture = match gesture {
            PointerMode::Drag(drag) => PointerMode::Drag(self.drag_to(drag, at)),
            PointerMode::Pan(last) => {
                self.update_camera(|camera, extent| camera.pan(last - at, extent));
                PointerMode::Pan(at)
            }
            PointerMode::Pinch(was, from) => self.pinch(was, from),
            PointerMode::DragCut(process, cut) => {
                self.move_cut(process, self.last_before(process, at.x));
                PointerMode::DragCut(process, cut)
            }
            gesture => gesture,
        };
    }

    /// Turns a press into a drag that has come as far as `at`.
    fn begin_drag(&self, Press { mut grip, is_touch, .. }: Press, at: Point) -> PointerMode {
        let cut = self.data.as_ref().and_then(|data| data.cut.clone());
        if let Some((process, cut)) = self.cut_handle_at(grip.start, is_touch).zip(cut) {
            return PointerMode::DragCut(process, cut);
        }

        // The workbench's lines can be so close that panning would end on another one. Hand-drawn
        // arrows are often flat, but a flat drag by touch means panning there too.
        let least_slope = match (self.draws_anywhere(), is_touch) {
            _ if self.session.state().shows_card() => 0.0,
            (true, false) => 0.0,
            (true, true) => 0.25,
            (false, _) => 1.0,
        };
        if (at.y - grip.start.y).abs() < (at.x - grip.start.x).abs() * least_slope {
            grip.sender = None;
        }
        PointerMode::Drag(Drag::new(grip, self.camera.as_ref()))
    }

    /// Returns the process whose line the cut crosses under the pointer, if any.
    fn cut_handle_at(&self, at: Point, is_touch: bool) -> Option<u32> {
        let layout = self.layout()?;
        let process = layout.run.process_at(layout.camera.row_at(at.y))?;
        let cut = self.data.as_ref()?.cut.as_ref()?;
        let Point { x, .. } = cut.crossing_point(&layout, process)?;
        ((x - at.x).abs() <= hit_radius(is_touch)).then_some(process)
    }

    /// Returns the step of a process's last event left of `x`, or 0.
    fn last_before(&self, process: u32, x: f64) -> u32 {
        let Some(layout) = self.layout() else { return 0 };
        let mut own = layout.run.events.values().filter(|event| event.process == Some(process));
        own.rfind(|event| layout.event_x(event) <= x).map_or(0, |event| event.step)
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

    /// Returns the process whose line is under the pointer.
    pub(super) fn line_at(&self, at: Point, is_touch: bool) -> Option<u32> {
        let camera = self.camera.as_ref()?;
        let row = camera.row_at(at.y);
        let is_near = (camera.row_to_y(row) - at.y).abs() <= hit_radius(is_touch);
        self.run()?.process_at(row).filter(|_| is_near)
    }

    fn pinch(&mut self, was: f64, from: Point) -> PointerMode {
        let [(_, a), (_, b), ..] = self.pointers[..] else { return PointerMode::Pinch(was, from) };
        let now = distance(a, b).max(1.0);
        let to = a.midpoint(b);
        self.update_camera(|camera, extent| {
            camera.zoom(now / was.max(1.0), to.x, extent);
            camera.pan(from - to, extent);
        });
        PointerMode::Pinch(now, to)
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

fn hit_radius(is_touch: bool) -> f64 {
    if is_touch { HIT_RADIUS.1 } else { HIT_RADIUS.0 }
}
