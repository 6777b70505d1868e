//! Paints the diagram's canvas and holds its interaction state.
//!
//! This is outside Yew, which would compare ten thousand events to move one line. A gesture changes
//! the camera and requests one frame.

mod click;
mod drag;
mod keys;
mod pointer;
mod simple;

use self::pointer::PointerMode;
use crate::components::Controller;
use crate::platform::{browser, canvas, focus, media, timers};
use crate::session::SessionHandle;
use crate::state::event_log::EventConsumer;
use crate::state::{IdentityRc, Selection, SelectionAction, current_branch_id};
use bivalent_draw::{
    Camera, CausalCone, Cut, CutReordering, DiagramHighlights, DiagramInput, DiagramLayout,
    DiagramPlan, DragPreview, EventCache, LayoutCache, MovableDelivery, Point, RunExtent, Size,
    Timestamps, draw_diagram,
};
use bivalent_wire::link::figure::TimeDirection;
use bivalent_wire::words::Language;
use bivalent_wire::{ColourTheme, DiagramAxis, RunView};
use std::cell::RefCell;
use std::rc::Rc;
use web_sys::{Element, HtmlCanvasElement, HtmlElement};
use yew::prelude::*;

/// The duration of the animation that reorders events.
const SLIDE_MS: f64 = 500.0;

/// The number of steps that are visible at first in a run without a script.
const DEFAULT_VISIBLE_STEPS: u32 = 32;

/// The data that the diagram displays.
pub struct DiagramData {
    pub language: Language,
    pub shade: ColourTheme,
    /// The size before magnification.
    pub size: Size,
    pub zoom: f64,
    /// True if a click on an arrow drops its message at once.
    pub is_direct: bool,
    pub axis: DiagramAxis,
    pub time: TimeDirection,
    /// The last step that the run shares with its original.
    pub fork: Option<u32>,
    /// True to compress the run so that it never scrolls.
    pub keeps_frame: bool,
    /// The steps in focus.
    pub focus: Vec<u32>,
    pub view: IdentityRc<RunView>,
    pub log: IdentityRc<EventCache>,
    pub index: Rc<LayoutCache>,
    /// The causal past and future of the hovered event.
    pub cone: Rc<Option<CausalCone>>,
    /// The highlighted steps that explain a property's verdict.
    pub witness: Vec<u32>,
    /// The id of the selected message.
    pub selected_message: Option<String>,
    /// The logical timestamps of the events.
    pub clocks: Rc<Timestamps>,
    pub cut: Option<Cut>,
    /// The event order in which the cut is a vertical line, if the user has straightened it.
    pub straight: Rc<Option<CutReordering>>,
    /// The progress of the animation that straightens the cut, from 0 to 1.
    pub slide_progress: f64,
}

impl DiagramData {
    fn run(&self) -> DiagramInput<'_> {
        let reordering =
            self.straight.as_ref().as_ref().map(|straight| (straight, self.slide_progress));
        DiagramInput { view: &self.view, events: &self.log, cache: &self.index, reordering }
    }
}

struct CanvasState {
    session: SessionHandle,
    canvas: NodeRef,
    menu: NodeRef,
    on_select_message: Callback<Option<String>>,
    /// Called when the user moves the cut.
    on_cut_moved: Callback<Cut>,
    data: Option<DiagramData>,
    camera: Option<Camera>,
    /// The step of the event that was selected by keyboard or touch.
    selected: Option<u32>,
    /// The state of the key sequence that draws a message: `Some(None)` after `D`, then the sender.
    typed: Option<Option<u32>>,
    /// The process and the x coordinate at which the click before this press began a message.
    clicked_sender: Option<(u32, f64)>,
    /// True if the latest click was on a process or a message, or has sent one.
    has_click_acted: bool,
    pointers: Vec<(i32, Point)>,
    gesture: PointerMode,
    ghost: Option<DragPreview>,
    is_frame_requested: bool,
    /// The start time of the reordering animation, in milliseconds.
    slides_since: Option<f64>,
}

/// A shared handle to the diagram's canvas and its state.
#[derive(Clone)]
pub struct DiagramCanvas(Rc<RefCell<CanvasState>>);

impl Controller for DiagramCanvas {}

impl DiagramCanvas {
    /// Creates an empty canvas state. `on_select_message` receives the selected message and `on_cut_moved` the moved
    /// cut. The element `menu` is positioned at the selected arrowhead.
    pub fn new(
        session: SessionHandle,
        canvas: NodeRef,
        menu: NodeRef,
        on_select_message: Callback<Option<String>>,
        on_cut_moved: Callback<Cut>,
    ) -> Self {
        Self(Rc::new(RefCell::new(CanvasState {
            session,
            canvas,
            menu,
            on_select_message,
            on_cut_moved,
            data: None,
            camera: None,
            selected: None,
            typed: None,
            clicked_sender: None,
            has_click_acted: false,
            pointers: Vec::new(),
            gesture: PointerMode::None,
            ghost: None,
            is_frame_requested: false,
            slides_since: None,
        })))
    }

    /// Replaces the displayed data and requests a frame.
    pub fn set_data(&self, data: DiagramData) {
        self.0.borrow_mut().show(data);
        self.request_frame();
    }

    /// Requests an animation frame unless one is already requested.
    fn request_frame(&self) {
        if std::mem::replace(&mut self.0.borrow_mut().is_frame_requested, true) {
            return;
        }
        let scene = self.clone();
        timers::next_frame(move |now| {
            let slides = {
                let mut state = scene.0.borrow_mut();
                state.is_frame_requested = false;
                let slides = state.slide(now);
                state.paint();
                slides
            };
            if slides {
                scene.request_frame();
            }
        });
    }

    /// Returns the session, which callers can use without keeping the state borrowed.
    fn session(&self) -> SessionHandle {
        self.0.borrow().session.clone()
    }

    /// Opens the menu of a message, or closes it.
    fn choose_message(&self, message: Option<String>) {
        let choose = self.0.borrow().on_select_message.clone();
        choose.emit(message);
    }

    /// Zooms the diagram by `factor` around its centre.
    pub fn zoom(&self, factor: f64) {
        self.update_camera(|camera, extent| {
            let middle = camera.margins.names + camera.plot_width() * 0.5;
            camera.zoom(factor, middle, extent);
        });
    }

    /// Zooms to fit the whole run.
    pub fn zoom_to_fit(&self) {
        let present = self.0.borrow().current_position();
        self.update_camera(|camera, extent| camera.zoom_to_fit(present, extent));
    }

    fn update_camera(&self, change: impl FnOnce(&mut Camera, RunExtent)) {
        self.0.borrow_mut().update_camera(change);
        self.request_frame();
    }

    /// Selects a message's arrow, and pauses so that the user can act on it.
    fn select_message(&self, message: String) {
        let session = self.session();
        session.pause_for_menu();
        session.dispatch(SelectionAction::Inspect(Selection::Message(message.clone())));
        self.choose_message(Some(message));
    }

    /// Closes the arrow menu.
    pub fn close_menu(&self) {
        let canvas = self.0.borrow().canvas.cast::<Element>();
        self.choose_message(None);
        if let Some(room) = canvas.and_then(|canvas| canvas.parent_element()) {
            focus::focus_on(&room);
        }
    }

    /// Selects the message delivered at a step.
    pub fn select_delivery(&self, step: &u32) {
        let message = self.0.borrow().message_at(*step);
        if let Some(message) = message {
            self.select_message(message);
        }
    }
}

impl CanvasState {
    fn run(&self) -> Option<DiagramInput<'_>> {
        self.data.as_ref().map(DiagramData::run)
    }

    fn layout(&self) -> Option<DiagramLayout<'_>> {
        Some(DiagramLayout::new(self.run()?, self.camera.as_ref()?))
    }

    fn time(&self) -> TimeDirection {
        self.camera.map_or_default(|camera| camera.time)
    }

    fn zoom(&self) -> f64 {
        self.data.as_ref().map_or(1.0, |data| data.zoom)
    }

    fn current_position(&self) -> f64 {
        self.layout().map_or(0.0, |layout| layout.run.current_position(layout.camera.axis))
    }

    fn update_camera(&mut self, change: impl FnOnce(&mut Camera, RunExtent)) {
        if let (Some(data), Some(camera)) = (&self.data, &mut self.camera) {
            let extent = data.run().extent(camera.axis);
            change(camera, extent);
        }
    }

    /// Advances the reordering animation. Returns true until it is finished.
    fn slide(&mut self, now: f64) -> bool {
        let Some(data) = self.data.as_mut().filter(|data| data.slide_progress < 1.0) else {
            return false;
        };
        let since = *self.slides_since.get_or_insert(now);
        data.slide_progress = ((now - since) / SLIDE_MS).clamp(0.0, 1.0);
        data.slide_progress < 1.0
    }

    fn show(&mut self, mut data: DiagramData) {
        let before = self.data.as_ref().filter(|before| before.straight.is_some());
        match (before, data.straight.is_some()) {
            (Some(before), true) => data.slide_progress = before.slide_progress,
            (None, true) if !media::prefers_reduced_motion() => {
                (data.slide_progress, self.slides_since) = (0.0, None);
            }
            _ => data.slide_progress = 1.0,
        }
        let before = self.data.replace(data);
        let Some(data) = &self.data else { return };
        let run = data.run();
        let rows = data.index.rows();
        let axis = data.axis;
        let extent = run.extent(axis);
        if data.size.width < 1.0 || data.size.height < 1.0 {
            return;
        }
        // A plan has its own margins and scale.
        self.camera.take_if(|it| {
            it.time != data.time || it.axis != axis && !(it.axis.shows_all() && axis.shows_all())
        });
        let is_new = self.camera.is_none();
        let camera = self
            .camera
            .get_or_insert_with(|| Camera::directed(axis, data.time, data.size, rows, extent));
        if (camera.size, camera.rows) != (data.size.turned(data.time), rows) {
            // While the user draws, the lines must not move under the pointer.
            let resize = if data.view.by_hand { Camera::resize_in_place } else { Camera::resize };
            resize(camera, data.size.turned(data.time), rows);
        }
        camera.fit_header(&data.view);
        let length = |data: &DiagramData| data.view.script.length;
        // A counterexample that was just found is another run, too.
        let identity = |data: &DiagramData| {
            (data.view.scenario.clone(), data.view.script.violation.is_some().then(|| length(data)))
        };
        let is_other_run = before.as_ref().map(identity) != Some(identity(data));
        if (is_new || is_other_run) && !data.view.by_hand && axis == DiagramAxis::Order {
            let steps = if length(data) > 0 { length(data) } else { DEFAULT_VISIBLE_STEPS };
            camera.fit_script(steps.max(data.view.step), extent);
            camera.left = 0.0;
        }
        if is_new && data.view.by_hand && axis.shows_all() {
            camera.zoom_to_fit(run.current_position(axis), extent);
        }
        let clocks = data.view.clocks;
        let is_other = before.as_ref().is_none_or(|before| before.view.clocks != clocks);
        if (is_new || is_other || is_other_run) && !clocks.hidden && axis.shows_all() {
            let spacing = data.clocks.required_step_spacing();
            camera.ensure_spacing(spacing, run.current_position(axis), extent);
        }
        if camera.axis != axis {
            let was = run.current_position(camera.axis);
            let old = run.extent(camera.axis);
            camera.switch_axis(axis, was, run.current_position(axis), old, extent);
        }
        let branch = |data: &DiagramData| current_branch_id(&data.view);
        let place = |data: &DiagramData| (branch(data), data.view.step, data.view.steps);
        // The comparison at the end of a what-if takes room from the picture.
        let has_shrunk = data.fork.is_some()
            && before.as_ref().is_some_and(|before| data.size.height < before.size.height);
        let has_stepped = before.as_ref().map(place) != Some(place(data));
        let moved = is_new || is_other_run || has_stepped || has_shrunk;
        let is_held = matches!(
            self.gesture,
            PointerMode::Drag(_) | PointerMode::Pan(_) | PointerMode::Pinch(..)
        );
        // After fitting, everything is already in view.
        let length = |data: &DiagramData| data.index.plan.length;
        let is_replanned = !axis.shows_all() && before.as_ref().map(length) != Some(length(data));
        // A trace follows the cursor of its editor, and an edit leaves it where it is.
        let pointed = |data: &DiagramData| Some(data.view.trace.and((*data.cone).as_ref())?.step);
        let is_edited = before.as_ref().is_some_and(|it| {
            it.view.trace.and(data.view.trace).is_some() && branch(it) < branch(data)
        });
        let (from, to) = camera.visible_axis_range();
        let target = pointed(data).filter(|step| before.as_ref().and_then(pointed) != Some(*step));
        let target = target.and_then(|step| run.step_axis_position(axis, step));
        if data.keeps_frame && !axis.shows_all() {
            (camera.scale, camera.left) =
                (((camera.fitting_width() + 1.0) / length(data)).min(1.0), 0.0);
        } else if is_replanned && length(data) * camera.scale <= camera.fitting_width() {
            camera.left = 0.0;
        } else if let Some(target) = target.filter(|it| !(from..to).contains(it)) {
            camera.scroll_to_position(target, extent);
        } else if is_edited {
            camera.pan(Point::ZERO, extent);
        } else if (moved || is_replanned) && !is_held && !(is_new && data.view.by_hand) {
            camera.scroll_to_position(run.current_position(axis), extent);
        }
        if before.is_some_and(|before| branch(&before) != branch(data)) {
            self.ghost = None;
        }
    }

    fn paint(&mut self) {
        let (Some(data), Some(camera)) = (&self.data, &self.camera) else { return };
        let Some(canvas) = self.canvas.cast::<HtmlCanvasElement>() else { return };
        let marks = DiagramHighlights {
            // Hide the causal cone while an arrow is dragged.
            cone: data.cone.as_ref().as_ref().filter(|_| self.ghost.is_none()),
            witness_steps: &data.witness,
            focus: &data.focus,
            fork: data.fork,
            is_recorded: false,
            selected: data.selected_message.as_deref(),
            drag_preview: self.ghost.as_ref(),
            clocks: Some(&data.clocks),
            hide_timestamps: data.view.clocks.hidden,
            cut: data.cut.as_ref(),
            show_current_step: true,
        };
        let shapes = draw_diagram(data.run(), camera, &marks);
        canvas::paint(&canvas, camera.size.turned(camera.time), data.zoom, &shapes, data.shade);
        self.place_menu();
        self.write_data_attributes(&canvas);
        self.session.request_events(EventConsumer::Diagram, vec![self.visible_steps()]);
    }

    /// Returns the range of visible steps, with a margin on both sides.
    fn visible_steps(&self) -> (u32, u32) {
        let (Some(run), Some(camera)) = (self.run(), &self.camera) else { return (0, 0) };
        if !camera.axis.shows_all() {
            return DiagramPlan::window(run.view.step, run.view.steps).into_inner();
        }
        let extent = run.extent(camera.axis);
        let (from, to) = camera.visible_axis_range();
        // Steps are unevenly spaced on the other axes, so this is an estimate. It only decides what
        // is fetched first.
        let step = |unit: f64| (unit / extent.units * extent.steps).clamp(0.0, extent.steps);
        ((step(from) as u32).saturating_sub(20), step(to) as u32 + 20)
    }

    /// Exposes the visible range and the camera in `data-` attributes, for tests and tools.
    fn write_data_attributes(&self, canvas: &HtmlCanvasElement) {
        let (Some(data), Some(camera)) = (&self.data, &self.camera) else { return };
        let (first, last) = self.visible_steps();
        let lit: Vec<String> = data.witness.iter().map(ToString::to_string).collect();
        let node = |step: u32, at: Point| {
            let Point { x, y } = at.turned(camera.time);
            format!("{step}:{:.0}:{:.0}", x * data.zoom, y * data.zoom)
        };
        let nodes = DiagramLayout::new(data.run(), camera).visible_nodes();
        let nodes: Vec<String> = nodes.map(|(event, at)| node(event.step, at)).collect();
        let facts = [
            ("data-nodes", nodes.join(" ")),
            ("data-time", camera.time.name().to_owned()),
            ("data-lit", lit.join(" ")),
            ("data-steps", format!("{first}-{last}")),
            ("data-origin", format!("{:.2}", camera.axis_to_x(0.0) * data.zoom)),
            ("data-unit", format!("{:.6}", camera.scale * data.zoom)),
            ("data-top", format!("{:.2}", camera.row_to_y(0) * data.zoom)),
            ("data-row", format!("{:.2}", camera.row_height * data.zoom)),
        ];
        for (name, fact) in facts {
            // These attribute names are valid, so this cannot fail.
            let _ = canvas.set_attribute(name, &fact);
        }
    }

    /// Positions the menu at the selected arrowhead.
    fn place_menu(&self) {
        let Some((data, layout)) = self.data.as_ref().zip(self.layout()) else { return };
        let Some(menu) = self.menu.cast::<HtmlElement>() else { return };
        let DiagramLayout { run, camera, .. } = layout;
        let chosen = data.selected_message.as_ref();
        let delivery = chosen.and_then(|chosen| MovableDelivery::from_message_id(run, chosen));
        let Some(delivery) = delivery else { return };
        let x = delivery.arrival.and_then(|step| layout.step_x(step)).unwrap_or(layout.current_x());
        let y = layout.process_y(delivery.to).unwrap_or(0.0);
        let Point { x, y } = Point::new(x, y).turned(camera.time) * data.zoom;
        let room = data.size.scaled_by(data.zoom);
        let width = f64::from(menu.offset_width());
        let height = f64::from(menu.offset_height());
        let left = (x + 18.0).min(room.width - width - 8.0).max(camera.margins.names);
        // Keep the menu off the process's line.
        let is_low = y + 16.0 + height > room.height;
        let top = if is_low { (y - 16.0 - height).max(0.0) } else { y + 16.0 };
        browser::set_style(&menu, "left", &format!("{left:.0}px"));
        browser::set_style(&menu, "top", &format!("{top:.0}px"));
    }

    fn reveal(&mut self, step: u32) {
        let (Some(data), Some(camera)) = (&self.data, &mut self.camera) else { return };
        let run = data.run();
        let extent = run.extent(camera.axis);
        if let Some(unit) = run.step_axis_position(camera.axis, step) {
            camera.scroll_to_position(unit, extent);
        }
        let process = data.log.get(&step).and_then(|event| event.process);
        if let Some(row) = process.and_then(|process| run.row(process)) {
            camera.scroll_to_row(row, extent);
        }
    }

    /// Returns the id of the message that the selected event receives.
    fn selected_delivery(&self) -> Option<String> {
        self.message_at(self.selected?)
    }

    /// Returns the id of the message that is delivered or lost at `step`.
    fn message_at(&self, step: u32) -> Option<String> {
        let event = self.data.as_ref()?.log.get(&step)?;
        event.received.as_ref().map(|message| message.id.clone())
    }
}
