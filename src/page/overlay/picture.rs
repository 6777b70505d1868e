//! An interactive picture of an overlay network, with pointer, wheel and keyboard input.
//!
//! A canvas shows all nodes, and is repainted only when the camera or the nodes change. The rest is
//! the SVG drawing that small overlays also use.

use super::background::{BaseLayer, PaintedNodes};
use super::bitmap::PixelBuffer;
use super::brush::CanvasPainter;
use super::camera::{OverlayCamera, OverlayViewport, angle_in_turns, id_prefix_at};
use super::scene::{OverlayScene, PictureKind, sort_by_x};
use super::status_bar::describe_live_nodes;
use crate::components::{Controller, arrow_direction, icon_button, icons, render_svg_element};
use crate::context::use_page_context;
use crate::platform::press::{is_dragged, is_repeated, use_escape};
use crate::platform::touch::distance;
use crate::platform::viewport::use_element_size;
use crate::platform::{browser, timers};
use crate::state::overlay::OverlayState;
use bivalent_draw::{Point, Size, SvgElement};
use bivalent_wire::ColourTheme;
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

const RING: Phrase = phrase!("The ring: identifiers", "环：标识符");
const PLANE: Phrase = phrase!("The plane: locations", "平面：位置");
const RING_KEY_HELP: Phrase = phrase!(
    "Arrow keys move around the ring, Page Up and Page Down in large steps, Enter chooses, K looks up the key at this node from the chosen one, Delete takes the node down, plus, minus and 0 zoom.",
    "方向键沿环移动，Page Up 与 Page Down 大步移动，回车键选择，K 键从所选节点查找此处的键，Delete 键使节点失效，加号、减号和 0 缩放。"
);
const PLANE_KEY_HELP: Phrase = phrase!(
    "Enter chooses, with Shift the arrow keys move the chosen node, plus, minus and 0 zoom.",
    "回车键选择，按住 Shift 时方向键移动所选节点，加号、减号和 0 缩放。"
);
const ZOOM_IN: Phrase = phrase!("Zoom in", "放大");
const ZOOM_OUT: Phrase = phrase!("Zoom out", "缩小");
const FIT: Phrase = phrase!("Show all", "显示全部");

/// The hit-test tolerance for nodes, in pixels: (mouse, touch).
const HIT_RADIUS: (f64, f64) = (16.0, 28.0);

/// The zoom rate per pixel of wheel movement, and the zoom factor of a key or button.
const WHEEL_ZOOM_RATE: f64 = 0.002;
const ZOOM_STEP: f64 = 1.6;

/// The distance that an arrow key moves a node, as a fraction of the plane's side.
const KEY_STEP: f64 = 0.02;

/// The maximum number of nodes for which any node in the plane can be dragged without first zooming
/// in or selecting it.
const MAX_DRAGGABLE_NODES: usize = 2_000;

/// A user input on the ring or plane view of an overlay network.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum PictureInput {
    /// The hovered node changed.
    Hover(Option<u32>),
    /// A node was clicked, or chosen with the keyboard.
    ClickNode(u32),
    /// The ring was clicked. The number is the top 32 bits of the identifier at that point.
    ClickRing(u32),
    /// A node was moved to (x, y), in millionths of the plane's side.
    Move(u32, u32, u32),
    /// Look up this node's identifier as a key.
    LookUp(u32),
    /// Take this node down, or bring it back up.
    Toggle(u32),
}

#[derive(Clone, PartialEq, Properties)]
pub struct OverlayPictureProps {
    /// The view to draw: the identifier ring or the plane of node locations.
    pub kind: PictureKind,
    /// The light or dark theme.
    pub shade: ColourTheme,
    pub overlay: OverlayState,
    /// The selected node.
    pub selected: Option<u32>,
    /// The node under the pointer, in either the ring or the plane view.
    pub hovered: Option<u32>,
    /// The number of hops of the route to show. `None` hides the route.
    pub hops: Option<usize>,
    /// The virtual time up to which the spread of a membership change is shown, in microseconds.
    pub moment: Option<u64>,
    /// True if a click on the ring picks a key, even near a node.
    pub aiming: bool,
    /// False if the wheel scrolls the surrounding page instead.
    pub zooms_by_wheel: bool,
    /// Called for each input event.
    pub ongesture: Callback<PictureInput>,
}

/// The state of the ring or plane view that persists between animation frames.
#[derive(Default)]
struct PictureState {
    /// The camera, or `None` while the whole picture is shown.
    camera: Option<OverlayCamera>,
    size: Size,
    scene: Option<OverlayScene>,
    buffer: PixelBuffer,
    pressed: Option<PointerPress>,
    pointers: BTreeMap<i32, Point>,
    is_frame_requested: bool,
    is_base_stale: bool,
    painted: PaintedNodes,
    is_picking_key: bool,
}

/// The state of a pressed pointer.
#[derive(Clone, Copy)]
struct PointerPress {
    /// The point of the press or, in a drag, of the latest movement.
    last: Point,
    node: Option<u32>,
    moved: bool,
}

/// Handles the input events and the painting of one picture.
#[derive(Clone)]
struct PictureController {
    kind: PictureKind,
    canvas: NodeRef,
    set_drawing: UseStateSetter<Option<SvgElement>>,
    state: Rc<RefCell<PictureState>>,
    ongesture: Callback<PictureInput>,
}

impl Controller for PictureController {}

/// Draws an overlay network as an identifier ring or as a plane of node locations, with zoom
/// buttons.
#[component]
pub fn OverlayPicture(props: &OverlayPictureProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let kind = props.kind;
    let room = use_node_ref();
    let canvas = use_node_ref();
    let drawing = use_state_eq(|| None);
    let size = use_element_size(&room);
    let controller = PictureController {
        kind,
        canvas: canvas.clone(),
        set_drawing: drawing.setter(),
        state: use_mut_ref(PictureState::default),
        ongesture: props.ongesture.clone(),
    };
    use_effect_with((props.clone(), size, language), {
        let controller = controller.clone();
        move |(props, size, language)| controller.show(props, *size, *language)
    });
    let escaped = controller.clone();
    use_escape(Callback::from(move |()| escaped.cancel_drag()));
    let zoom = |icon: Html, word: Phrase, factor: Option<f64>| {
        let controller = controller.clone();
        icon_button(icon, word.say(language), Callback::from(move |()| controller.zoom(factor)))
    };
    let (title, how) = match kind {
        PictureKind::Ring => (RING, RING_KEY_HELP),
        PictureKind::Plane => (PLANE, PLANE_KEY_HELP),
    };
    let summary = describe_live_nodes(language, &props.overlay.view);
    let told = format!("{}. {summary} {}", title.say(language), how.say(language));
    html! {
        <section class="panel overlay-picture" aria-label={title.say(language)}>
            <div class="panel-head">
                <h2>{ title.say(language) }</h2>
                <span class="lens-tools">
                    { zoom(icons::zoom_out(), ZOOM_OUT, Some(1.0 / ZOOM_STEP)) }
                    { zoom(icons::zoom_to_fit(), FIT, None) }
                    { zoom(icons::zoom_in(), ZOOM_IN, Some(ZOOM_STEP)) }
                </span>
            </div>
            <div ref={room} class="overlay-room">
                <canvas ref={canvas} class={classes!("over", (kind == PictureKind::Ring).then_some("ring"))} tabindex="0" role="application" aria-label={told}
                    onpointerdown={controller.on(PictureController::press)} onpointermove={controller.on(PictureController::drag)}
                    onpointerup={controller.on(PictureController::release)} onpointercancel={controller.on(PictureController::cancel)}
                    onpointerleave={controller.on(PictureController::leave)} onwheel={props.zooms_by_wheel.then(|| controller.on(PictureController::wheel))}
                    onkeydown={controller.on(PictureController::key)} />
                <svg aria-hidden="true">{ for drawing.iter().map(render_svg_element) }</svg>
            </div>
        </section>
    }
}

impl PictureController {
    fn emit(&self, input: PictureInput) {
        if let PictureInput::Hover(node) = input
            && let Some(scene) = &mut self.state.borrow_mut().scene
        {
            // The next key press may come before the page re-renders.
            scene.hovered = node;
        }
        self.ongesture.emit(input);
    }

    /// Updates the scene from the props. The canvas is repainted only if the nodes, the theme
    /// or the size changed.
    fn show(&self, props: &OverlayPictureProps, size: Size, language: Language) {
        let Some(outline) = props.overlay.outline.clone() else { return };
        let mut state = self.state.borrow_mut();
        let same = state.scene.as_ref().is_some_and(|scene| {
            scene.outline == outline
                && scene.shade == props.shade
                && (scene.view == props.overlay.view
                    || (scene.view.up == props.overlay.view.up
                        && scene.view.droppers == props.overlay.view.droppers))
        });
        state.is_base_stale |= !same || state.size != size;
        (state.size, state.is_picking_key) = (size, props.aiming);
        let dragged = state.scene.as_ref().and_then(|scene| scene.dragged).filter(|_| same);
        let nodes_by_x = match &state.scene {
            Some(scene) if scene.outline == outline => scene.nodes_by_x.clone(),
            _ if self.kind == PictureKind::Plane => sort_by_x(&outline),
            _ => [].into(),
        };
        state.scene = Some(OverlayScene {
            kind: self.kind,
            view: props.overlay.view.clone(),
            outline,
            nodes_by_x,
            shade: props.shade,
            language,
            hovered: props.hovered,
            selected: props.selected,
            node_state: props.overlay.node.clone(),
            hops: props.hops,
            moment: props.moment,
            dragged,
        });
        drop(state);
        self.request_paint();
    }

    /// Requests an animation frame unless one is already requested.
    fn request_paint(&self) {
        if std::mem::replace(&mut self.state.borrow_mut().is_frame_requested, true) {
            return;
        }
        let controller = self.clone();
        timers::next_frame(move |_| controller.paint());
    }

    fn paint(&self) {
        let mut state = self.state.borrow_mut();
        let viewport = self.viewport(&state);
        let PictureState {
            scene, buffer, size, is_frame_requested, is_base_stale, painted, ..
        } = &mut *state;
        *is_frame_requested = false;
        let Some(scene) = scene.as_ref().filter(|_| size.width >= 1.0 && size.height >= 1.0) else {
            return;
        };
        if std::mem::take(is_base_stale)
            && let Some(painter) = &CanvasPainter::new(&self.canvas, scene.shade, *size)
        {
            *painted = BaseLayer { scene, painter, viewport: &viewport, buffer }.paint();
        }
        self.set_drawing.set(Some(scene.draw(&viewport, painted)));
    }

    fn viewport(&self, state: &PictureState) -> OverlayViewport {
        let camera = state.camera.unwrap_or(OverlayCamera::centred_on(self.kind.centre()));
        camera.viewport(state.size, self.kind.world_size())
    }

    fn set_camera(&self, camera: OverlayCamera) {
        let mut state = self.state.borrow_mut();
        // Recentre when fully zoomed out.
        state.camera = (camera.zoom > 1.0).then_some(camera);
        state.is_base_stale = true;
        if let Some(over) = self.canvas.cast::<HtmlElement>() {
            // When zoomed in, a touch drag pans the picture. Otherwise it scrolls the page.
            let is_near = state.camera.is_some();
            browser::set_style(&over, "touch-action", if is_near { "none" } else { "" });
        }
        drop(state);
        self.request_paint();
    }

    /// Zooms by a factor around the selected node if it is visible, or else around a default point.
    /// `None` resets the zoom.
    fn zoom(&self, factor: Option<f64>) {
        let Some(factor) = factor else {
            return self.set_camera(OverlayCamera::centred_on(self.kind.centre()));
        };

        let state = self.state.borrow();
        let viewport = self.viewport(&state);
        let chosen = state.scene.as_ref().and_then(|scene| {
            let node = scene.selected.or(scene.hovered)?;
            Some(viewport.to_screen(scene.position(node)))
                .filter(|at| viewport.is_visible(*at, 0.0))
        });
        let y = match (self.kind, state.camera) {
            (PictureKind::Ring, None) => viewport.to_screen(Point::new(0.0, -1.0)).y,
            _ => state.size.height / 2.0,
        };
        let usual = Point::new(state.size.width / 2.0, y);
        drop(state);
        self.set_camera(viewport.zoomed(factor, chosen.unwrap_or(usual)));
    }

    fn wheel(&self, event: &WheelEvent) {
        event.prevent_default();
        let at = pointer_position(event);
        let pixels = if event.delta_mode() == 0 { event.delta_y() } else { event.delta_y() * 16.0 };
        let camera =
            self.viewport(&self.state.borrow()).zoomed((-pixels * WHEEL_ZOOM_RATE).exp(), at);
        self.set_camera(camera);
    }

    /// Returns the nearest node within the pointer's hit radius.
    fn node_at(&self, at: Point, touch: bool) -> Option<u32> {
        let state = self.state.borrow();
        let reach = if touch { HIT_RADIUS.1 } else { HIT_RADIUS.0 };
        let viewport = self.viewport(&state);
        state.scene.as_ref()?.nearest_node(&viewport, at, reach)
    }

    fn press(&self, event: &PointerEvent) {
        let at = pointer_position(event);
        let touch = event.pointer_type() == "touch";
        if let Some(canvas) = self.canvas.cast::<Element>() {
            // Capturing a pointer that is down cannot fail.
            let _ = canvas.set_pointer_capture(event.pointer_id());
        }
        let node = self.node_at(at, touch);
        let mut state = self.state.borrow_mut();
        state.pointers.insert(event.pointer_id(), at);

        // A second finger turns a tap or a drag into a pinch.
        let is_pinch = state.pointers.len() > 1;
        let node = node.filter(|_| !is_pinch);
        state.pressed = Some(PointerPress { last: at, node, moved: is_pinch });
        if let Some(scene) = state.scene.as_mut().filter(|_| is_pinch) {
            scene.dragged = None;
        }
        drop(state);
        self.request_paint();
    }

    fn drag(&self, event: &PointerEvent) {
        let at = pointer_position(event);
        let pressed = self.state.borrow().pressed;
        let Some(press) = pressed else {
            let node = self.node_at(at, false);
            return self.set_hovered(node);
        };
        if let Some(camera) = self.pinch(event.pointer_id(), at) {
            return self.set_camera(camera);
        }
        let moved = press.moved || is_dragged();
        if !moved {
            return;
        }
        self.state.borrow_mut().pressed = Some(PointerPress { last: at, moved, ..press });
        match press.node.filter(|node| self.can_move(*node)) {
            Some(node) => self.drag_node(node, at),
            None => {
                let camera = self.viewport(&self.state.borrow()).panned(at - press.last);
                self.set_camera(camera);
            }
        }
    }

    /// Returns true if a drag moves this node instead of panning.
    fn can_move(&self, node: u32) -> bool {
        let state = self.state.borrow();
        let few = |scene: &OverlayScene| {
            scene.selected == Some(node)
                || scene.outline.ids.len() <= MAX_DRAGGABLE_NODES
                || state.camera.is_some_and(|camera| camera.zoom > 8.0)
        };
        self.kind == PictureKind::Plane
            && state.scene.as_ref().is_some_and(|scene| few(scene) && scene.view.supports("move"))
    }

    /// Returns the camera after a pinch movement, if two pointers are down.
    fn pinch(&self, finger: i32, at: Point) -> Option<OverlayCamera> {
        let mut state = self.state.borrow_mut();
        let before = state.pointers.insert(finger, at)?;
        let other = state.pointers.iter().find(|(id, _)| **id != finger).map(|(_, at)| *at)?;
        let factor = distance(other, at) / distance(other, before).max(1.0);
        let middle = Point::new(f64::midpoint(other.x, at.x), f64::midpoint(other.y, at.y));
        Some(self.viewport(&state).zoomed(factor, middle))
    }

    fn drag_node(&self, node: u32, at: Point) {
        let mut state = self.state.borrow_mut();
        let Point { x, y } = self.viewport(&state).to_world(at);
        if let Some(scene) = &mut state.scene {
            scene.dragged = Some((node, Point::new(x.clamp(0.0, 1.0), y.clamp(0.0, 1.0))));
        }
        drop(state);
        self.request_paint();
    }

    fn release(&self, event: &PointerEvent) {
        let (press, viewport, moving, aiming) = {
            let mut state = self.state.borrow_mut();
            state.pointers.remove(&event.pointer_id());
            let moving = state.scene.as_ref().and_then(|scene| scene.dragged);
            (state.pressed.take(), self.viewport(&state), moving, state.is_picking_key)
        };
        let Some(press) = press else { return };
        if let Some((node, Point { x, y })) = moving {
            return self.emit(PictureInput::Move(node, millionths(x), millionths(y)));
        }
        if press.moved || is_repeated() && press.node.is_some() {
            return;
        }
        match (press.node, self.kind) {
            (Some(node), kind) if !(aiming && kind == PictureKind::Ring) => {
                self.emit(PictureInput::ClickNode(node));
            }
            (_, PictureKind::Ring) => {
                let turn = angle_in_turns(viewport.to_world(press.last));
                self.emit(PictureInput::ClickRing(id_prefix_at(turn)));
            }
            (_, PictureKind::Plane) => {}
        }
    }

    fn cancel(&self, event: &PointerEvent) {
        self.state.borrow_mut().pointers.remove(&event.pointer_id());
        self.cancel_drag();
    }

    /// Ends a press or a drag without its effect. Returns false if there is none.
    fn cancel_drag(&self) -> bool {
        let mut state = self.state.borrow_mut();
        if state.pressed.take().is_none() {
            return false;
        }

        if let Some(scene) = &mut state.scene {
            scene.dragged = None;
        }
        drop(state);
        self.request_paint();
        true
    }

    fn leave(&self, _: &PointerEvent) {
        self.set_hovered(None);
    }

    fn set_hovered(&self, node: Option<u32>) {
        let before = self.state.borrow().scene.as_ref().and_then(|scene| scene.hovered);
        if before != node {
            self.emit(PictureInput::Hover(node));
        }
    }

    fn key(&self, event: &KeyboardEvent) {
        let Some((count, here, chosen)) = self.keyboard_cursor() else { return };
        let far = (count / 64).max(1);
        let around = |by: u32| Some(PictureInput::Hover(Some((here + by) % count)));
        let input = match event.key().as_str() {
            "ArrowRight" | "ArrowDown" if !event.shift_key() => around(1),
            "ArrowLeft" | "ArrowUp" if !event.shift_key() => around(count - 1),
            "PageDown" => around(far),
            "PageUp" => around(count - far),
            "Enter" | " " => Some(PictureInput::ClickNode(here)),
            "k" | "K" => Some(PictureInput::LookUp(here)),
            "Delete" | "Backspace" => Some(PictureInput::Toggle(here)),
            "+" | "=" => return self.zoomed(event, Some(ZOOM_STEP)),
            "-" => return self.zoomed(event, Some(1.0 / ZOOM_STEP)),
            "0" => return self.zoomed(event, None),
            key => chosen.and_then(|node| self.nudged(node, key)),
        };
        if let Some(input) = input {
            event.prevent_default();
            event.stop_propagation();
            self.emit(input);
        }
    }

    fn zoomed(&self, event: &KeyboardEvent, factor: Option<f64>) {
        event.prevent_default();
        event.stop_propagation();
        self.zoom(factor);
    }

    /// Returns the node count, the node at the keyboard cursor and the selected node.
    fn keyboard_cursor(&self) -> Option<(u32, u32, Option<u32>)> {
        let state = self.state.borrow();
        let scene = state.scene.as_ref()?;
        let count = scene.outline.ids.len() as u32;
        let here = scene.hovered.or(scene.selected).unwrap_or(0);
        (count > 0).then_some((count, here.min(count - 1), scene.selected))
    }

    /// Returns the move of `node` by one step in the direction of an arrow key.
    fn nudged(&self, node: u32, key: &str) -> Option<PictureInput> {
        let (right, down) = arrow_direction(key)?;
        let (dx, dy) = (f64::from(right) * KEY_STEP, f64::from(down) * KEY_STEP);
        if !self.can_move(node) {
            return None;
        }
        let state = self.state.borrow();
        let Point { x, y } = state.scene.as_ref()?.position(node);
        Some(PictureInput::Move(node, millionths(x + dx), millionths(y + dy)))
    }
}

fn pointer_position(event: &MouseEvent) -> Point {
    Point::new(f64::from(event.offset_x()), f64::from(event.offset_y()))
}

/// Converts a plane coordinate from 0..=1 to millionths, the unit of the engine's `move` command.
fn millionths(part: f64) -> u32 {
    (part.clamp(0.0, 1.0) * 1e6).round() as u32
}
