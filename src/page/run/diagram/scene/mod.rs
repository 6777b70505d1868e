//! Paints the diagram's canvas and holds its interaction state.
//!
//! This is outside Yew, which would compare ten thousand events to move one line. A gesture changes
//! the camera and requests one frame.

mod keys;
mod pointer;

use self::pointer::Gesture;
use crate::platform::{browser, canvas};
use crate::session::Handle;
use crate::state::event_log::Consumer;
use crate::state::{SelectionAction, Shared, Thing, branch};
use bivalent_draw::{
    Camera, Cone, Cut, Delivery, Extent, Ghost, Index, Marks, Point, Run, Story, Straight,
    Timestamps, diagram,
};
use bivalent_wire::words::Language;
use bivalent_wire::{Axis, Shade, View};
use std::cell::RefCell;
use std::rc::Rc;
use web_sys::{Element, HtmlCanvasElement, HtmlElement};
use yew::prelude::*;

/// The duration of the animation that reorders events.
const SLIDE_MS: f64 = 500.0;

/// The data that the diagram displays.
pub struct Shown {
    pub language: Language,
    pub shade: Shade,
    pub size: Point,
    pub axis: Axis,
    pub view: Shared<View>,
    pub known: Shared<Story>,
    pub index: Rc<Index>,
    /// The causal past and future of the hovered event.
    pub cone: Rc<Option<Cone>>,
    /// The highlighted steps of a property's witness.
    pub lit: Vec<u32>,
    /// The id of the selected message.
    pub chosen: Option<String>,
    /// The logical timestamps of the events.
    pub clocks: Rc<Timestamps>,
    pub cut: Option<Cut>,
    /// The event order in which the cut is a vertical line, if the user has straightened it.
    pub straight: Rc<Option<Straight>>,
    /// The progress of the animation to that order, from 0 to 1.
    pub slid: f64,
}

impl Shown {
    fn run(&self) -> Run<'_> {
        let slide = self.straight.as_ref().as_ref().map(|straight| (straight, self.slid));
        Run { view: &self.view, story: &self.known, index: &self.index, slide }
    }
}

struct Stage {
    session: Handle,
    canvas: NodeRef,
    menu: NodeRef,
    choose: Callback<Option<String>>,
    /// Called when the user moves the cut.
    bend: Callback<Cut>,
    shown: Option<Shown>,
    camera: Option<Camera>,
    /// The step of the event that was selected by keyboard or touch.
    selected: Option<u32>,
    /// The state of the key sequence that draws a message: `Some(None)` after `D`, then the sender.
    typed: Option<Option<u32>>,
    fingers: Vec<(i32, Point)>,
    gesture: Gesture,
    ghost: Option<Ghost>,
    is_waiting: bool,
    /// The start time of the reordering animation, in milliseconds.
    slides_since: Option<f64>,
}

/// A shared handle to the diagram's canvas and its state.
#[derive(Clone)]
pub struct Scene(Rc<RefCell<Stage>>);

impl PartialEq for Scene {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Scene {
    /// Creates an empty canvas state. `choose` receives the selected message and `bend` the moved
    /// cut. The element `menu` is positioned at the selected arrowhead.
    pub fn new(
        session: Handle,
        canvas: NodeRef,
        menu: NodeRef,
        choose: Callback<Option<String>>,
        bend: Callback<Cut>,
    ) -> Self {
        Self(Rc::new(RefCell::new(Stage {
            session,
            canvas,
            menu,
            choose,
            bend,
            shown: None,
            camera: None,
            selected: None,
            typed: None,
            fingers: Vec::new(),
            gesture: Gesture::None,
            ghost: None,
            is_waiting: false,
            slides_since: None,
        })))
    }

    /// Replaces the displayed data and requests a frame.
    pub fn show(&self, shown: Shown) {
        self.0.borrow_mut().show(shown);
        self.request();
    }

    /// Requests a frame unless one is pending.
    fn request(&self) {
        if std::mem::replace(&mut self.0.borrow_mut().is_waiting, true) {
            return;
        }
        let scene = self.clone();
        browser::next_frame(move |now| {
            let slides = {
                let mut stage = scene.0.borrow_mut();
                stage.is_waiting = false;
                let slides = stage.slide(now);
                stage.paint();
                slides
            };
            if slides {
                scene.request();
            }
        });
    }

    /// Zooms around the centre.
    pub fn zoom(&self, factor: f64) {
        self.look(|camera, extent| {
            let middle = camera.margins.names + camera.room() * 0.5;
            camera.zoom(factor, middle, extent);
        });
    }

    /// Zooms to fit the whole run.
    pub fn fit(&self) {
        let present = self.0.borrow().present();
        self.look(|camera, extent| camera.fit(present, extent));
    }

    fn look(&self, change: impl FnOnce(&mut Camera, Extent)) {
        self.0.borrow_mut().look(change);
        self.request();
    }

    /// Selects a message's arrow, and pauses so that the user can act on it.
    fn choose(&self, message: String) {
        let (session, choose) = {
            let stage = self.0.borrow();
            (stage.session.clone(), stage.choose.clone())
        };
        session.pause();
        session.dispatch(SelectionAction::Inspect(Thing::Message(message.clone())));
        choose.emit(Some(message));
    }

    /// Returns a callback that closes the arrow menu.
    pub fn closing(&self) -> Callback<()> {
        let scene = self.clone();
        Callback::from(move |()| {
            let (choose, canvas) = {
                let stage = scene.0.borrow();
                (stage.choose.clone(), stage.canvas.cast::<Element>())
            };
            choose.emit(None);
            if let Some(room) = canvas.and_then(|canvas| canvas.parent_element()) {
                browser::focus_on(&room);
            }
        })
    }

    /// Returns a callback that seeks to a step.
    pub fn going(&self) -> Callback<u32> {
        let session = self.0.borrow().session.clone();
        Callback::from(move |step| session.seek(step))
    }

    /// Returns a callback that selects the message delivered at a step.
    pub fn carrying(&self) -> Callback<u32> {
        let scene = self.clone();
        Callback::from(move |step| {
            let message = scene.0.borrow().arriving(step);
            if let Some(message) = message {
                scene.choose(message);
            }
        })
    }
}

impl Stage {
    fn run(&self) -> Option<Run<'_>> {
        self.shown.as_ref().map(Shown::run)
    }

    fn present(&self) -> f64 {
        match (self.run(), &self.camera) {
            (Some(run), Some(camera)) => run.present(camera.axis),
            _ => 0.0,
        }
    }

    fn look(&mut self, change: impl FnOnce(&mut Camera, Extent)) {
        if let (Some(shown), Some(camera)) = (&self.shown, &mut self.camera) {
            let extent = shown.run().extent(camera.axis);
            change(camera, extent);
        }
    }

    /// Advances the reordering animation. Returns true until it is finished.
    fn slide(&mut self, now: f64) -> bool {
        let Some(shown) = self.shown.as_mut().filter(|shown| shown.slid < 1.0) else {
            return false;
        };
        let since = *self.slides_since.get_or_insert(now);
        shown.slid = ((now - since) / SLIDE_MS).clamp(0.0, 1.0);
        shown.slid < 1.0
    }

    fn show(&mut self, mut shown: Shown) {
        let before = self.shown.as_ref().filter(|before| before.straight.is_some());
        match (before, shown.straight.is_some()) {
            (Some(before), true) => shown.slid = before.slid,
            (None, true) if !browser::still() => {
                (shown.slid, self.slides_since) = (0.0, None);
            }
            _ => shown.slid = 1.0,
        }
        let before = self.shown.replace(shown);
        let Some(shown) = &self.shown else { return };
        let (run, rows, axis) = (shown.run(), shown.view.processes.len(), shown.axis);
        let extent = run.extent(axis);
        if shown.size.0 < 1.0 || shown.size.1 < 1.0 {
            return;
        }
        let is_new = self.camera.is_none();
        let camera = self.camera.get_or_insert_with(|| Camera::new(axis, shown.size, rows, extent));
        if (camera.size, camera.rows) != (shown.size, rows) {
            camera.resize(shown.size, rows);
        }
        if is_new && shown.view.by_hand {
            camera.fit(run.present(axis), extent);
        }
        let clocks = shown.view.clocks;
        let is_other = before.as_ref().is_none_or(|before| before.view.clocks != clocks);
        if (is_new || is_other) && !clocks.hidden {
            camera.widen(shown.clocks.spacing(), run.present(axis), extent);
        }
        if camera.axis != axis {
            let (was, old) = (run.present(camera.axis), run.extent(camera.axis));
            camera.turn(axis, was, run.present(axis), old, extent);
        }
        let place = |shown: &Shown| (branch(&shown.view), shown.view.step, shown.view.steps);
        let moved = is_new || before.as_ref().map(place) != Some(place(shown));
        let is_held = matches!(self.gesture, Gesture::Pan(_) | Gesture::Pinch(..));
        // After fitting, everything is already in view.
        if moved && !is_held && !(is_new && shown.view.by_hand) {
            camera.follow(run.present(axis), extent);
        }
        if before.is_some_and(|before| branch(&before.view) != branch(&shown.view)) {
            self.ghost = None;
        }
    }

    fn paint(&mut self) {
        let (Some(shown), Some(camera)) = (&self.shown, &self.camera) else { return };
        let Some(canvas) = self.canvas.cast::<HtmlCanvasElement>() else { return };
        let marks = Marks {
            // Hide the causal cone while an arrow is dragged.
            cone: shown.cone.as_ref().as_ref().filter(|_| self.ghost.is_none()),
            lit: &shown.lit,
            chosen: shown.chosen.as_deref(),
            ghost: self.ghost.as_ref(),
            clocks: Some(&shown.clocks),
            hides: shown.view.clocks.hidden,
            cut: shown.cut.as_ref(),
            present: true,
        };
        let shapes = diagram(shown.run(), camera, &marks);
        canvas::paint(&canvas, camera.size, &shapes, shown.shade);
        self.place_menu();
        self.describe(&canvas);
        self.session.want(Consumer::Diagram, vec![self.seen()]);
    }

    /// Returns the range of visible steps, with a margin on both sides.
    fn seen(&self) -> (u32, u32) {
        let (Some(run), Some(camera)) = (self.run(), &self.camera) else { return (0, 0) };
        let (extent, (from, to)) = (run.extent(camera.axis), camera.window());
        // Steps are unevenly spaced on the other axes, so this is an estimate. It only decides what
        // is fetched first.
        let step = |unit: f64| (unit / extent.units * extent.steps).clamp(0.0, extent.steps);
        ((step(from) as u32).saturating_sub(20), step(to) as u32 + 20)
    }

    /// Exposes the visible range and the camera in `data-` attributes, for tests and tools.
    fn describe(&self, canvas: &HtmlCanvasElement) {
        let (Some(shown), Some(camera)) = (&self.shown, &self.camera) else { return };
        let (first, last) = self.seen();
        let lit: Vec<String> = shown.lit.iter().map(ToString::to_string).collect();
        let facts = [
            ("data-lit", lit.join(" ")),
            ("data-steps", format!("{first}-{last}")),
            ("data-origin", format!("{:.2}", camera.x(0.0))),
            ("data-unit", format!("{:.6}", camera.per)),
            ("data-top", format!("{:.2}", camera.y(0))),
            ("data-row", format!("{:.2}", camera.row)),
        ];
        for (name, fact) in facts {
            // These attribute names are valid, so this cannot fail.
            let _ = canvas.set_attribute(name, &fact);
        }
    }

    /// Positions the menu at the selected arrowhead.
    fn place_menu(&self) {
        let (Some(shown), Some(camera), Some(menu)) =
            (&self.shown, &self.camera, self.menu.cast::<HtmlElement>())
        else {
            return;
        };
        let delivery = shown.chosen.as_ref().and_then(|chosen| Delivery::of(shown.run(), chosen));
        let Some(delivery) = delivery else { return };
        let run = shown.run();
        let unit = delivery.arrival.and_then(|step| run.unit(camera.axis, step));
        let x = camera.x(unit.unwrap_or_else(|| run.present(camera.axis)));
        let y = run.row(delivery.to).map_or(0.0, |row| camera.y(row));
        let (width, height) = (f64::from(menu.offset_width()), f64::from(menu.offset_height()));
        let left = (x + 18.0).min(camera.size.0 - width - 8.0).max(camera.margins.names);
        // Keep the menu off the process's line.
        let is_low = y + 16.0 + height > camera.size.1;
        let top = if is_low { y - 16.0 - height } else { y + 16.0 };
        browser::style(&menu, "left", &format!("{left:.0}px"));
        browser::style(&menu, "top", &format!("{top:.0}px"));
    }

    fn reveal(&mut self, step: u32) {
        let (Some(shown), Some(camera)) = (&self.shown, &mut self.camera) else { return };
        let run = shown.run();
        let extent = run.extent(camera.axis);
        if let Some(unit) = run.unit(camera.axis, step) {
            camera.follow(unit, extent);
        }
        let process = shown.known.get(&step).and_then(|event| event.process);
        if let Some(row) = process.and_then(|process| run.row(process)) {
            camera.reveal(row, extent);
        }
    }

    /// Returns the id of the message that is delivered or lost at `step`.
    fn arriving(&self, step: u32) -> Option<String> {
        let event = self.shown.as_ref()?.known.get(&step)?;
        event.received.as_ref().map(|passage| passage.id.clone())
    }
}
