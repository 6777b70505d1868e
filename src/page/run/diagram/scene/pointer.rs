//! Pointer, touch and wheel input for the diagram.

use super::{Scene, Stage};
use crate::platform::browser;
use crate::state::{SelectionAction, Thing};
use crate::texts;
use bivalent_draw::{Cut, Delivery, Ghost, Hindrance, Hit, Layout, Point, hit};
use bivalent_wire::say;
use bivalent_wire::words::Language;
use bivalent_wire::{Axis, InputView, View};
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// The distance in pixels at which a press becomes a drag: (mouse, touch).
const SLACK: (f64, f64) = (4.0, 9.0);

/// The hit-test tolerance in pixels: (mouse, touch).
const REACH: (f64, f64) = (12.0, 22.0);

/// The zoom change per pixel of wheel movement.
const WHEEL: f64 = 0.002;

/// The pixels per line for wheels that report lines.
const LINE: f64 = 16.0;

/// The pointer interaction in progress.
pub(super) enum Gesture {
    /// Idle or hovering.
    None,
    /// Pressed, but not yet dragged.
    Press { start: Point, hit: Option<Hit>, is_touch: bool },
    /// Panning, with the previous pointer position.
    Pan(Point),
    /// Pinch zooming, with the previous distance and midpoint of the two fingers.
    Pinch(f64, Point),
    /// Dragging along the axis to seek.
    Scrub,
    /// Dragging an arrowhead to move a delivery.
    Carry(Delivery),
    /// Drawing a message from this process, starting at this x coordinate.
    Send(u32, f64),
    /// Dragging the cut along this process's line.
    Bend(u32),
}

impl Scene {
    /// Wraps a method as a pointer event handler.
    pub fn pointer(&self, deed: fn(&Self, &PointerEvent)) -> Callback<PointerEvent> {
        let scene = self.clone();
        Callback::from(move |event: PointerEvent| deed(&scene, &event))
    }

    /// Returns the `wheel` handler.
    pub fn wheel(&self) -> Callback<WheelEvent> {
        let scene = self.clone();
        Callback::from(move |event: WheelEvent| {
            event.prevent_default();
            let unit = if event.delta_mode() == WheelEvent::DOM_DELTA_LINE { LINE } else { 1.0 };
            let (dx, dy) = (event.delta_x() * unit, event.delta_y() * unit);
            let x = scene.0.borrow().point(&event).0;
            scene.look(|camera, extent| {
                if event.ctrl_key() || event.meta_key() {
                    camera.zoom((1.0 - dy * WHEEL).clamp(0.5, 2.0), x, extent);
                } else if event.shift_key() || dx != 0.0 || camera.fits_in_height() {
                    camera.pan((if dx == 0.0 { dy } else { dx }, 0.0), extent);
                } else {
                    camera.pan((0.0, dy), extent);
                }
            });
        })
    }

    pub fn press(&self, event: &PointerEvent) {
        if event.button() != 0 {
            return;
        }
        let scrub = {
            let mut stage = self.0.borrow_mut();
            stage.press(event);
            matches!(stage.gesture, Gesture::Scrub)
        };
        if scrub {
            self.scrub(event);
        }
        self.request();
    }

    pub fn move_to(&self, event: &PointerEvent) {
        let gesture = {
            let mut stage = self.0.borrow_mut();
            stage.drag(event);
            std::mem::discriminant(&stage.gesture)
        };
        if gesture == std::mem::discriminant(&Gesture::None) {
            self.hover(event);
        } else if gesture == std::mem::discriminant(&Gesture::Scrub) {
            self.scrub(event);
        } else {
            self.request();
        }
    }

    /// Handles `pointerup`: completes a click, drops a dragged arrow or sends a drawn message.
    pub fn lift(&self, event: &PointerEvent) {
        let gesture = self.0.borrow_mut().lift(event.pointer_id());
        match gesture {
            Gesture::Press { hit, is_touch, .. } => self.click(hit, is_touch),
            Gesture::Carry(delivery) => self.drop(delivery),
            Gesture::Send(..) => self.send(),
            _ => {}
        }
        self.request();
    }

    /// Handles `pointercancel`.
    pub fn cancel(&self, event: &PointerEvent) {
        let mut stage = self.0.borrow_mut();
        stage.lift(event.pointer_id());
        stage.ghost = None;
        drop(stage);
        self.request();
    }

    /// Handles `pointerleave`.
    pub fn leave(&self, event: &PointerEvent) {
        let stage = self.0.borrow();
        if matches!(stage.gesture, Gesture::None) && event.pointer_type() == "mouse" {
            let (session, selected) = (stage.session.clone(), stage.selected);
            drop(stage);
            session.dispatch(SelectionAction::Point(selected));
        }
    }

    fn hover(&self, event: &PointerEvent) {
        if event.pointer_type() != "mouse" {
            return;
        }
        let stage = self.0.borrow();
        let found = stage.hit(stage.point(event), REACH.0);
        stage.set_pointer(&found);
        let step = match found {
            Some(Hit::Event(step)) => Some(step),
            _ => stage.selected,
        };
        let session = stage.session.clone();
        drop(stage);
        if session.state().selection.pointed != step {
            session.dispatch(SelectionAction::Point(step));
        }
    }

    fn scrub(&self, event: &PointerEvent) {
        let (session, step) = {
            let stage = self.0.borrow();
            (stage.session.clone(), stage.step_at(stage.point(event).0))
        };
        if let Some(step) = step {
            session.seek(step);
        }
    }

    fn click(&self, hit: Option<Hit>, is_touch: bool) {
        match hit {
            Some(Hit::Event(step)) if is_touch => {
                let again = self.0.borrow().selected == Some(step);
                self.select(step);
                if again {
                    self.enter();
                }
            }
            Some(Hit::Event(step)) => {
                let session = self.0.borrow().session.clone();
                session.dispatch(SelectionAction::Inspect(Thing::Event(step)));
                session.seek(step);
            }
            Some(Hit::Tip(message) | Hit::Way(message)) => self.choose(message),
            None => {
                self.let_go();
            }
        }
    }

    /// Sends the message that was drawn.
    fn send(&self) {
        let (session, ghost, place) = {
            let mut stage = self.0.borrow_mut();
            let Some(ghost) = stage.ghost.take() else { return };
            let place = stage.is_drawing().then(|| {
                // The send adds an event before the arrival, which shifts the arrival by one.
                (stage.next_at(ghost.tail), stage.next_at(ghost.x).saturating_add(1))
            });
            (stage.session.clone(), ghost, place)
        };
        match place {
            Some((sent, arrival)) => session.draw_message((ghost.from, ghost.to), sent, arrival),
            None => session.send_message(ghost.from, ghost.to),
        }
    }

    /// Moves a delivery to where its arrow was dropped. If that is impossible, the reason is shown
    /// there.
    fn drop(&self, delivery: Delivery) {
        let (session, step) = {
            let stage = self.0.borrow();
            let Some(step) = stage.target(&delivery) else { return };
            (stage.session.clone(), step)
        };
        let scene = self.clone();
        session.redeliver(delivery.message, step, move |why| {
            if let Some(ghost) = &mut scene.0.borrow_mut().ghost {
                (ghost.barred, ghost.words) = (true, why.to_owned());
            }
            scene.request();
        });
        if delivery.arrival == Some(step) {
            self.0.borrow_mut().ghost = None;
        }
    }
}

impl Stage {
    fn point(&self, event: &MouseEvent) -> Point {
        self.canvas.cast::<Element>().map_or((0.0, 0.0), |canvas| {
            let rect = canvas.get_bounding_client_rect();
            (f64::from(event.client_x()) - rect.left(), f64::from(event.client_y()) - rect.top())
        })
    }

    fn hit(&self, at: Point, reach: f64) -> Option<Hit> {
        hit(self.run()?, self.camera.as_ref()?, at, reach)
    }

    /// Returns the existing step closest to the x coordinate.
    fn step_at(&self, x: f64) -> Option<u32> {
        let (run, camera) = (self.run()?, self.camera.as_ref()?);
        let place = camera.unit(x);
        if camera.axis == Axis::Order {
            return Some((place.round().max(0.0) as u32).min(run.view.steps));
        }
        let off = |step: u32| run.unit(camera.axis, step).map(|unit| (unit - place).abs());
        let steps = run.story.range(..).filter_map(|(step, _)| Some((step, off(step)?)));
        steps.min_by(|(_, a), (_, b)| a.total_cmp(b)).map(|(step, _)| step)
    }

    /// Sets the cursor according to the hovered item.
    fn set_pointer(&self, hit: &Option<Hit>) {
        let shape = match hit {
            Some(Hit::Tip(_)) => "ew-resize",
            Some(_) => "pointer",
            None if self.is_drawing() => "crosshair",
            None => "grab",
        };
        if let Some(canvas) = self.canvas.cast::<HtmlElement>() {
            browser::style(&canvas, "cursor", shape);
        }
    }

    fn press(&mut self, event: &PointerEvent) {
        let (at, is_touch) = (self.point(event), event.pointer_type() != "mouse");
        if let Some(canvas) = self.canvas.cast::<Element>() {
            // If the capture fails, a drag merely ends at the canvas's edge.
            let _ = canvas.set_pointer_capture(event.pointer_id());
        }
        self.ghost = None;
        self.fingers.push((event.pointer_id(), at));
        self.gesture = match self.fingers[..] {
            [(_, a), (_, b)] => Gesture::Pinch(apart(a, b), middle(a, b)),
            _ if self.is_axis(at) => Gesture::Scrub,
            _ if let Some(process) = self.severed(at, is_touch) => Gesture::Bend(process),
            _ => {
                let reach = if is_touch { REACH.1 } else { REACH.0 };
                Gesture::Press { start: at, hit: self.hit(at, reach), is_touch }
            }
        };
    }

    fn is_axis(&self, at: Point) -> bool {
        self.camera.as_ref().is_some_and(|camera| at.1 > camera.size.1 - camera.margins.below)
    }

    fn drag(&mut self, event: &PointerEvent) {
        let at = self.point(event);
        let id = event.pointer_id();
        if let Some(finger) = self.fingers.iter_mut().find(|(finger, _)| *finger == id) {
            finger.1 = at;
        }
        match &self.gesture {
            Gesture::Press { start, hit, is_touch } => {
                let slack = if *is_touch { SLACK.1 } else { SLACK.0 };
                if apart(*start, at) > slack {
                    let (start, is_touch) = (*start, *is_touch);
                    let carried = hit.as_ref().and_then(|hit| self.carried(hit, is_touch));
                    self.gesture = match (self.sender(start, at, is_touch), carried) {
                        (Some(from), _) => Gesture::Send(from, start.0),
                        (None, Some(delivery)) => Gesture::Carry(delivery),
                        (None, None) => Gesture::Pan(start),
                    };
                    self.drag(event);
                }
            }
            Gesture::Pan(last) => {
                let by = (last.0 - at.0, last.1 - at.1);
                self.gesture = Gesture::Pan(at);
                self.look(|camera, extent| camera.pan(by, extent));
            }
            Gesture::Pinch(was, from) => self.pinch(*was, *from),
            Gesture::Carry(delivery) => {
                let delivery = delivery.clone();
                self.carry(&delivery, at.0);
            }
            Gesture::Send(from, tail) => {
                let (from, tail) = (*from, *tail);
                self.ghost = self.message_to((from, tail), at);
            }
            Gesture::Bend(process) => self.bend(*process, self.last_before(*process, at.0)),
            Gesture::None | Gesture::Scrub => {}
        }
    }

    /// Returns the process at whose line the pointer is on the cut.
    fn severed(&self, at: Point, is_touch: bool) -> Option<u32> {
        let (shown, camera) = (self.shown.as_ref()?, self.camera.as_ref()?);
        let layout = Layout::new(shown.run(), camera);
        let process = shown.run().process_at(camera.row_at(at.1))?;
        let (x, _) = shown.cut.as_ref()?.crossing(&layout, process)?;
        let reach = if is_touch { REACH.1 } else { REACH.0 };
        ((x - at.0).abs() <= reach).then_some(process)
    }

    /// Returns the step of a process's last event left of `x`, or 0.
    fn last_before(&self, process: u32, x: f64) -> u32 {
        let Some((run, camera)) = self.run().zip(self.camera.as_ref()) else { return 0 };
        let layout = Layout::new(run, camera);
        let own = run.story.values().rev().filter(|event| event.process == Some(process));
        own.map(|event| &**event)
            .find(|event| layout.x_of(event) <= x)
            .map_or(0, |event| event.step)
    }

    /// Moves the cut to just after `step` on the line of `process`.
    pub(super) fn bend(&self, process: u32, step: u32) {
        let Some(shown) = &self.shown else { return };
        let straight = || Cut::behind(shown.view.step, shown.view.processes.len());
        let cut = shown.cut.clone().unwrap_or_else(straight).moved(process, step);
        if shown.cut.as_ref() != Some(&cut) {
            self.bend.emit(cut);
        }
    }

    /// Returns the sender if this drag draws a message: the protocol accepts a send request, and
    /// the pointer starts on a process's line and moves away from it.
    fn sender(&self, start: Point, at: Point, is_touch: bool) -> Option<u32> {
        let (shown, camera) = (self.shown.as_ref()?, self.camera.as_ref()?);
        let row = camera.row_at(start.1);
        let reach = if is_touch { REACH.1 } else { REACH.0 };
        let is_on_line = (camera.y(row) - start.1).abs() <= reach;
        // Hand-drawn arrows are often flat, but a flat drag by touch means panning.
        let steep = match (self.is_drawing(), is_touch) {
            (true, true) => 0.25,
            (true, false) => 0.0,
            (false, _) => 1.0,
        };
        let leaves = (at.1 - start.1).abs() >= (at.0 - start.0).abs() * steep;
        let may = is_on_line && leaves && shown.view.inputs.iter().any(InputView::is_send);
        shown.run().process_at(row).filter(|_| may)
    }

    /// Returns true if messages can be drawn at any point of the run.
    pub(super) fn is_drawing(&self) -> bool {
        let is_drawing = |view: &View| view.by_hand && view.inputs.iter().any(InputView::is_send);
        self.shown.as_ref().is_some_and(|shown| is_drawing(&shown.view))
    }

    /// Returns the step that an event drawn at `x` gets. After the last event this is `u32::MAX`,
    /// because the engine may already have more events than the page knows.
    fn next_at(&self, x: f64) -> u32 {
        let Some((run, camera)) = self.run().zip(self.camera.as_ref()) else { return u32::MAX };
        let layout = Layout::new(run, camera);
        let next = run.story.range(1..).find(|(_, event)| layout.x_of(event) > x);
        next.map_or(u32::MAX, |(step, _)| step)
    }

    /// Returns the preview of a message from a point on the sender's line to the line nearest the
    /// pointer.
    fn message_to(&self, (from, tail): (u32, f64), at: Point) -> Option<Ghost> {
        let (shown, camera) = (self.shown.as_ref()?, self.camera.as_ref()?);
        let (run, view) = (shown.run(), &shown.view);
        let to = run.process_at(camera.row_at(at.1)).filter(|to| *to != from)?;
        let (a, b) = (view.name(from), view.name(to));
        let present = camera.x(run.present(camera.axis));
        let tail = if self.is_drawing() { tail } else { present };
        Some(Ghost {
            message: String::new(),
            tail,
            from,
            to,
            x: at.0.max(tail),
            barred: false,
            words: texts::sends(shown.language, &a, &b),
        })
    }

    fn pinch(&mut self, was: f64, from: Point) {
        let [(_, a), (_, b)] = self.fingers[..] else { return };
        let (now, to) = (apart(a, b).max(1.0), middle(a, b));
        self.gesture = Gesture::Pinch(now, to);
        self.look(|camera, extent| {
            camera.zoom(now / was.max(1.0), to.0, extent);
            camera.pan((from.0 - to.0, from.1 - to.1), extent);
        });
    }

    /// Returns the delivery that dragging `hit` moves. Touch drags only an already selected arrow,
    /// because it usually means panning.
    fn carried(&self, hit: &Hit, is_touch: bool) -> Option<Delivery> {
        let message = match hit {
            Hit::Tip(message) => message.clone(),
            Hit::Event(step) => self.arriving(*step)?,
            Hit::Way(_) => return None,
        };
        let shown = self.shown.as_ref()?;
        let may = !is_touch || shown.chosen.as_ref() == Some(&message);
        let delivery = Delivery::of(shown.run(), &message).filter(|_| may)?;
        (delivery.from != delivery.to).then_some(delivery)
    }

    fn carry(&mut self, delivery: &Delivery, x: f64) {
        let (Some(run), Some(camera), Some(shown)) = (self.run(), &self.camera, &self.shown) else {
            return;
        };
        let x = x.clamp(camera.margins.names, camera.size.0);
        let step = delivery.step_at(run, camera.axis, camera.unit(x));
        let hindrance = delivery.hindrance(run, step);
        let tail = run.unit(camera.axis, delivery.sent).map_or(x, |unit| camera.x(unit));
        let words = match &hindrance {
            Some(hindrance) => why_not(hindrance, shown.language),
            None if delivery.arrival == Some(step) => {
                say!(shown.language, "step {step}, unchanged", "第 {step} 步，不变")
            }
            None => say!(shown.language, "arrives as step {step}", "在第 {step} 步送达"),
        };
        self.ghost = Some(Ghost {
            message: delivery.message.clone(),
            tail,
            from: delivery.from,
            to: delivery.to,
            x,
            barred: hindrance.is_some(),
            words,
        });
    }

    /// Returns the step at which the dragged arrow would end.
    fn target(&self, delivery: &Delivery) -> Option<u32> {
        let (camera, ghost) = (self.camera.as_ref()?, self.ghost.as_ref()?);
        Some(delivery.step_at(self.run()?, camera.axis, camera.unit(ghost.x)))
    }

    /// Ends a pointer's interaction and returns it.
    fn lift(&mut self, pointer: i32) -> Gesture {
        self.fingers.retain(|(finger, _)| *finger != pointer);
        let next = match self.fingers[..] {
            [(_, at)] => Gesture::Pan(at),
            _ => Gesture::None,
        };
        std::mem::replace(&mut self.gesture, next)
    }
}

fn apart(a: Point, b: Point) -> f64 {
    (a.0 - b.0).hypot(a.1 - b.1)
}

fn middle(a: Point, b: Point) -> Point {
    ((a.0 + b.0) * 0.5, (a.1 + b.1) * 0.5)
}

fn why_not(hindrance: &Hindrance, language: Language) -> String {
    match hindrance {
        Hindrance::BeforeSent(sent) => {
            say!(language, "not before it is sent, in step {sent}", "不能早于发送它的第 {sent} 步")
        }
        Hindrance::Paused => {
            say!(language, "not while the receiver is paused", "接收者暂停时不能到达")
        }
        Hindrance::Overtakes(_) => say!(
            language,
            "links deliver in order: it would pass another message",
            "链路按序送达：不能越过另一条消息"
        ),
    }
}
