//! An interactive picture of an overlay, with pointer, wheel and keyboard input.
//!
//! It has two stacked canvases. The lower one shows all nodes and is repainted only when the camera
//! or the nodes change. The upper one shows everything that follows the pointer.

use super::background::Ground;
use super::bitmap::Dots;
use super::brush::Brush;
use super::camera::{Lens, Look, turn_of};
use super::scene::{Kind, Scene, left_to_right};
use crate::components::{Tool, icons};
use crate::context::use_page;
use crate::platform::browser;
use crate::platform::viewport::use_size;
use crate::state::overlay::Overlay;
use bivalent_draw::Point;
use bivalent_wire::Shade;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

const RING: Phrase = phrase!("The ring: identifiers", "环：标识符");
const PLANE: Phrase = phrase!("The plane: locations", "平面：位置");
const RING_HOW: Phrase = phrase!(
    "Arrow keys move around the ring, Page Up and Page Down in large steps, Enter chooses, K looks up the key at this node from the chosen one, Delete takes the node down, plus, minus and 0 zoom.",
    "方向键沿环移动，Page Up 与 Page Down 大步移动，回车键选择，K 键从所选节点查找此处的键，Delete 键使节点失效，加号、减号和 0 缩放。"
);
const PLANE_HOW: Phrase = phrase!(
    "Enter chooses, with Shift the arrow keys move the chosen node, plus, minus and 0 zoom.",
    "回车键选择，按住 Shift 时方向键移动所选节点，加号、减号和 0 缩放。"
);
const NEARER: Phrase = phrase!("Zoom in", "放大");
const FARTHER: Phrase = phrase!("Zoom out", "缩小");
const FIT: Phrase = phrase!("Show all", "显示全部");

/// The distance in pixels at which a press becomes a drag: (mouse, touch).
const SLACK: (f64, f64) = (4.0, 9.0);

/// The hit-test tolerance for nodes, in pixels: (mouse, touch).
const REACH: (f64, f64) = (16.0, 28.0);

/// The zoom rate per pixel of wheel movement, and the zoom factor of a key or button.
const WHEEL: f64 = 0.002;
const ZOOM: f64 = 1.6;

/// The maximum overlay size at which any node in the plane can be dragged without zooming in or
/// selecting it.
const GRASPABLE: usize = 2_000;

/// An input event of an overlay picture.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Gesture {
    /// The hovered node changed.
    Point(Option<u32>),
    /// A node was clicked, or chosen with the keyboard.
    Node(u32),
    /// The ring was clicked at the identifier with these top 32 bits.
    Place(u32),
    /// A node was moved to (x, y), in millionths of the plane's side.
    Move(u32, u32, u32),
    /// Look up this node's identifier as a key.
    LookUp(u32),
    /// Take this node down, or bring it back up.
    Toggle(u32),
}

#[derive(Clone, PartialEq, Properties)]
pub struct PictureProps {
    /// The ring or the plane.
    pub kind: Kind,
    /// The light or dark theme.
    pub shade: Shade,
    pub overlay: Overlay,
    /// The selected node.
    pub chosen: Option<u32>,
    /// The node that is hovered in either picture.
    pub pointed: Option<u32>,
    /// The number of hops of the route to show. `None` hides the route.
    pub hops: Option<usize>,
    /// The virtual time up to which the disseminated event's messages are shown, in microseconds.
    pub moment: Option<u64>,
    /// True if a click on the ring picks a key, even near a node.
    pub aiming: bool,
    /// A summary of the overlay for screen readers.
    pub told: AttrValue,
    /// Called for each input event.
    pub ongesture: Callback<Gesture>,
}

/// The state that persists between frames.
struct Hand {
    lens: Lens,
    size: Point,
    scene: Option<Scene>,
    dots: Dots,
    pressed: Option<Press>,
    fingers: BTreeMap<i32, Point>,
    waits: bool,
    stale: bool,
    /// True if the upper canvas is empty.
    bare: bool,
    aiming: bool,
}

/// The state of a pressed pointer.
#[derive(Clone, Copy)]
struct Press {
    start: Point,
    last: Point,
    node: Option<u32>,
    moved: bool,
    touch: bool,
}

/// Handles the input events and the painting of one picture.
#[derive(Clone)]
struct Board {
    kind: Kind,
    base: NodeRef,
    over: NodeRef,
    hand: Rc<RefCell<Hand>>,
    ongesture: Rc<RefCell<Callback<Gesture>>>,
}

impl PartialEq for Board {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.hand, &other.hand)
    }
}

/// The ring or the plane, with zoom buttons.
#[component]
pub fn Picture(props: &PictureProps) -> Html {
    let page = &use_page();
    let (language, kind) = (page.language, props.kind);
    let (room, base, over) = (use_node_ref(), use_node_ref(), use_node_ref());
    let size = use_size(&room);
    let board = use_memo((), |()| Board::new(kind, base.clone(), over.clone()));
    let board = (*board).clone();
    *board.ongesture.borrow_mut() = props.ongesture.clone();
    use_effect_with((props.clone(), size), {
        let board = board.clone();
        move |(props, size)| board.show(props, *size)
    });
    let zoom = |icon: Html, word: Phrase, times: Option<f64>| {
        let board = board.clone();
        let onclick = Callback::from(move |()| board.zoom(times));
        html! { <Tool {icon} label={word.say(language)} {onclick} /> }
    };
    let (title, how) = match kind {
        Kind::Ring => (RING, RING_HOW),
        Kind::Plane => (PLANE, PLANE_HOW),
    };
    let told = format!("{}. {} {}", title.say(language), props.told, how.say(language));
    html! {
        <section class="panel overlay-picture" aria-label={title.say(language)}>
            <div class="panel-head">
                <h2>{ title.say(language) }</h2>
                <span class="lens-tools">
                    { zoom(icons::farther(), FARTHER, Some(1.0 / ZOOM)) }
                    { zoom(icons::fit(), FIT, None) }
                    { zoom(icons::nearer(), NEARER, Some(ZOOM)) }
                </span>
            </div>
            <div ref={room} class="overlay-room">
                <canvas ref={base} aria-hidden="true" />
                <canvas ref={over} class={classes!("over", (kind == Kind::Ring).then_some("ring"))} tabindex="0" role="application" aria-label={told}
                    onpointerdown={board.on(Board::press)} onpointermove={board.on(Board::drag)}
                    onpointerup={board.on(Board::release)} onpointercancel={board.on(Board::cancel)}
                    onpointerleave={board.on(Board::leave)} onwheel={board.on(Board::wheel)}
                    onkeydown={board.on(Board::key)} />
            </div>
        </section>
    }
}

impl Board {
    fn new(kind: Kind, base: NodeRef, over: NodeRef) -> Self {
        let hand = Hand {
            lens: Lens::around(kind.middle()),
            size: (0.0, 0.0),
            scene: None,
            dots: Dots::default(),
            pressed: None,
            fingers: BTreeMap::new(),
            waits: false,
            stale: true,
            bare: true,
            aiming: false,
        };
        let ongesture = Rc::new(RefCell::new(Callback::noop()));
        Self { kind, base, over, hand: Rc::new(RefCell::new(hand)), ongesture }
    }

    fn on<E: 'static>(&self, hear: impl Fn(&Self, E) + 'static) -> Callback<E> {
        let board = self.clone();
        Callback::from(move |event| hear(&board, event))
    }

    fn tell(&self, gesture: Gesture) {
        if let Gesture::Point(node) = gesture
            && let Some(scene) = &mut self.hand.borrow_mut().scene
        {
            // The next key press may come before the page re-renders.
            scene.pointed = node;
        }
        let tell = self.ongesture.borrow().clone();
        tell.emit(gesture);
    }

    /// Updates the scene from the props. The lower canvas is repainted only if the nodes, the theme
    /// or the size changed.
    fn show(&self, props: &PictureProps, size: Point) {
        let Some(outline) = props.overlay.outline.clone() else { return };
        let mut hand = self.hand.borrow_mut();
        let same = hand.scene.as_ref().is_some_and(|scene| {
            scene.outline == outline
                && scene.shade == props.shade
                && (scene.view == props.overlay.view
                    || (scene.view.up == props.overlay.view.up
                        && scene.view.droppers == props.overlay.view.droppers
                        && scene.view.arcs == props.overlay.view.arcs))
        });
        hand.stale |= !same || hand.size != size;
        (hand.size, hand.aiming) = (size, props.aiming);
        let moving = hand.scene.as_ref().and_then(|scene| scene.moving).filter(|_| same);
        let columns = match &hand.scene {
            Some(scene) if scene.outline == outline => scene.columns.clone(),
            _ if self.kind == Kind::Plane => left_to_right(&outline),
            _ => [].into(),
        };
        hand.scene = Some(Scene {
            view: props.overlay.view.clone(),
            outline,
            columns,
            shade: props.shade,
            pointed: props.pointed,
            chosen: props.chosen,
            known: props.overlay.node.clone(),
            hops: props.hops,
            moment: props.moment,
            moving,
        });
        drop(hand);
        self.paint_soon();
    }

    /// Requests a frame unless one is pending.
    fn paint_soon(&self) {
        if std::mem::replace(&mut self.hand.borrow_mut().waits, true) {
            return;
        }
        let board = self.clone();
        browser::next_frame(move |_| board.paint());
    }

    fn paint(&self) {
        let mut hand = self.hand.borrow_mut();
        let look = self.look(&hand);
        let Hand { scene, dots, size, waits, stale, bare, .. } = &mut *hand;
        *waits = false;
        let Some(scene) = scene.as_ref().filter(|_| size.0 >= 1.0 && size.1 >= 1.0) else { return };
        if std::mem::take(stale)
            && let Some(brush) = &Brush::new(&self.base, scene.shade, *size)
        {
            Ground { scene, brush, look: &look, dots }.paint(self.kind);
        }
        let was_bare = std::mem::replace(bare, scene.is_bare());
        if !(was_bare && *bare)
            && let Some(brush) = Brush::new(&self.over, scene.shade, *size)
        {
            scene.paint_over(&brush, self.kind, &look);
        }
    }

    fn look(&self, hand: &Hand) -> Look {
        hand.lens.over(hand.size, self.kind.span())
    }

    fn set_lens(&self, lens: Lens) {
        let mut hand = self.hand.borrow_mut();
        // Recentre when fully zoomed out.
        hand.lens = if lens.zoom <= 1.0 { Lens::around(self.kind.middle()) } else { lens };
        hand.stale = true;
        if let Some(over) = self.over.cast::<HtmlElement>() {
            // When zoomed in, a touch drag pans the picture. Otherwise it scrolls the page.
            let is_near = hand.lens.zoom > 1.0;
            browser::style(&over, "touch-action", if is_near { "none" } else { "" });
        }
        drop(hand);
        self.paint_soon();
    }

    /// Zooms by a factor around the selected node if it is visible, or else around a default point.
    /// `None` resets the zoom.
    fn zoom(&self, times: Option<f64>) {
        let lens = {
            let hand = self.hand.borrow();
            let look = self.look(&hand);
            let chosen = hand.scene.as_ref().and_then(|scene| {
                let node = scene.chosen.or(scene.pointed)?;
                Some(look.at(scene.place(self.kind, node))).filter(|at| look.shows(*at, 0.0))
            });
            let top = (hand.size.0 / 2.0, look.at((0.0, -1.0)).1);
            let usual = match self.kind {
                Kind::Ring if hand.lens.zoom <= 1.0 => top,
                _ => (hand.size.0 / 2.0, hand.size.1 / 2.0),
            };
            match times {
                Some(times) => look.nearer(times, chosen.unwrap_or(usual)),
                None => Lens::around(self.kind.middle()),
            }
        };
        self.set_lens(lens);
    }

    fn wheel(&self, event: WheelEvent) {
        event.prevent_default();
        let at = (f64::from(event.offset_x()), f64::from(event.offset_y()));
        let pixels = if event.delta_mode() == 0 { event.delta_y() } else { event.delta_y() * 16.0 };
        let lens = self.look(&self.hand.borrow()).nearer((-pixels * WHEEL).exp(), at);
        self.set_lens(lens);
    }

    /// Returns the nearest node within the pointer's hit radius.
    fn node_at(&self, at: Point, touch: bool) -> Option<u32> {
        let hand = self.hand.borrow();
        let reach = if touch { REACH.1 } else { REACH.0 };
        let look = self.look(&hand);
        hand.scene.as_ref()?.nearest(self.kind, &look, at, reach)
    }

    fn press(&self, event: PointerEvent) {
        let (at, touch) = (place(&event), event.pointer_type() == "touch");
        if let Some(canvas) = self.over.cast::<Element>() {
            // Capturing a pointer that is down cannot fail.
            let _ = canvas.set_pointer_capture(event.pointer_id());
        }
        let node = self.node_at(at, touch);
        let mut hand = self.hand.borrow_mut();
        hand.fingers.insert(event.pointer_id(), at);
        hand.pressed = Some(Press { start: at, last: at, node, moved: false, touch });
    }

    fn drag(&self, event: PointerEvent) {
        let at = place(&event);
        let pressed = self.hand.borrow().pressed;
        let Some(press) = pressed else {
            let node = self.node_at(at, false);
            return self.point(node);
        };
        if let Some(lens) = self.pinch(event.pointer_id(), at) {
            return self.set_lens(lens);
        }
        let slack = if press.touch { SLACK.1 } else { SLACK.0 };
        let moved = press.moved || far(press.start, at) > slack;
        let by = (at.0 - press.last.0, at.1 - press.last.1);
        self.hand.borrow_mut().pressed = Some(Press { last: at, moved, ..press });
        if !moved {
            return;
        }
        match press.node.filter(|node| self.can_move(*node)) {
            Some(node) => self.carry(node, at),
            None => {
                let lens = self.look(&self.hand.borrow()).moved(by);
                self.set_lens(lens);
            }
        }
    }

    /// Returns true if a drag moves this node instead of panning.
    fn can_move(&self, node: u32) -> bool {
        let hand = self.hand.borrow();
        let few = |scene: &Scene| {
            scene.chosen == Some(node)
                || scene.outline.ids.len() <= GRASPABLE
                || hand.lens.zoom > 8.0
        };
        self.kind == Kind::Plane
            && hand.scene.as_ref().is_some_and(|scene| {
                few(scene) && scene.view.verbs.iter().any(|verb| verb == "move")
            })
    }

    /// Returns the camera after a pinch movement, if two pointers are down.
    fn pinch(&self, finger: i32, at: Point) -> Option<Lens> {
        let mut hand = self.hand.borrow_mut();
        let before = hand.fingers.insert(finger, at)?;
        let other = hand.fingers.iter().find(|(id, _)| **id != finger).map(|(_, at)| *at)?;
        if let Some(press) = &mut hand.pressed {
            press.moved = true;
            press.node = None;
        }
        let times = far(other, at) / far(other, before).max(1.0);
        let middle = (f64::midpoint(other.0, at.0), f64::midpoint(other.1, at.1));
        Some(self.look(&hand).nearer(times, middle))
    }

    fn carry(&self, node: u32, at: Point) {
        let mut hand = self.hand.borrow_mut();
        let (x, y) = self.look(&hand).under(at);
        if let Some(scene) = &mut hand.scene {
            scene.moving = Some((node, (x.clamp(0.0, 1.0), y.clamp(0.0, 1.0))));
        }
        drop(hand);
        self.paint_soon();
    }

    fn release(&self, event: PointerEvent) {
        let at = place(&event);
        let (press, look, moving, aiming) = {
            let mut hand = self.hand.borrow_mut();
            hand.fingers.remove(&event.pointer_id());
            let moving = hand.scene.as_ref().and_then(|scene| scene.moving);
            (hand.pressed.take(), self.look(&hand), moving, hand.aiming)
        };
        let Some(press) = press else { return };
        if let Some((node, (x, y))) = moving {
            return self.tell(Gesture::Move(node, thousandths(x), thousandths(y)));
        }
        if press.moved {
            return;
        }
        match (press.node, self.kind) {
            (Some(node), kind) if !(aiming && kind == Kind::Ring) => {
                self.tell(Gesture::Node(node));
            }
            (_, Kind::Ring) => {
                self.tell(Gesture::Place(super::camera::top_of(turn_of(look.under(at)))));
            }
            (_, Kind::Plane) => {}
        }
    }

    fn cancel(&self, event: PointerEvent) {
        let mut hand = self.hand.borrow_mut();
        hand.fingers.remove(&event.pointer_id());
        hand.pressed = None;
        if let Some(scene) = &mut hand.scene {
            scene.moving = None;
        }
        drop(hand);
        self.paint_soon();
    }

    fn leave(&self, _: PointerEvent) {
        self.point(None);
    }

    fn point(&self, node: Option<u32>) {
        let before = self.hand.borrow().scene.as_ref().and_then(|scene| scene.pointed);
        if before != node {
            self.tell(Gesture::Point(node));
        }
    }

    fn key(&self, event: KeyboardEvent) {
        if event.ctrl_key() || event.meta_key() || event.alt_key() {
            return;
        }
        let Some((count, here, chosen)) = self.focus() else { return };
        let far = (count / 64).max(1);
        let around = |by: u32| Some(Gesture::Point(Some((here + by) % count)));
        let gesture = match event.key().as_str() {
            "ArrowRight" | "ArrowDown" if !event.shift_key() => around(1),
            "ArrowLeft" | "ArrowUp" if !event.shift_key() => around(count - 1),
            "PageDown" => around(far),
            "PageUp" => around(count - far),
            "Enter" | " " => Some(Gesture::Node(here)),
            "k" | "K" => Some(Gesture::LookUp(here)),
            "Delete" | "Backspace" => Some(Gesture::Toggle(here)),
            "+" | "=" => return self.zoomed(&event, Some(ZOOM)),
            "-" => return self.zoomed(&event, Some(1.0 / ZOOM)),
            "0" => return self.zoomed(&event, None),
            key => chosen.and_then(|node| self.nudged(node, key)),
        };
        if let Some(gesture) = gesture {
            event.prevent_default();
            event.stop_propagation();
            self.tell(gesture);
        }
    }

    fn zoomed(&self, event: &KeyboardEvent, times: Option<f64>) {
        event.prevent_default();
        event.stop_propagation();
        self.zoom(times);
    }

    /// Returns the node count, the node at the keyboard cursor and the selected node.
    fn focus(&self) -> Option<(u32, u32, Option<u32>)> {
        let hand = self.hand.borrow();
        let scene = hand.scene.as_ref()?;
        let count = scene.outline.ids.len() as u32;
        let here = scene.pointed.or(scene.chosen).unwrap_or(0);
        (count > 0).then_some((count, here.min(count - 1), scene.chosen))
    }

    /// Returns the move of `node` by one step in the direction of an arrow key.
    fn nudged(&self, node: u32, key: &str) -> Option<Gesture> {
        let (dx, dy) = match key {
            "ArrowRight" => (0.02, 0.0),
            "ArrowLeft" => (-0.02, 0.0),
            "ArrowDown" => (0.0, 0.02),
            "ArrowUp" => (0.0, -0.02),
            _ => return None,
        };
        if !self.can_move(node) {
            return None;
        }
        let hand = self.hand.borrow();
        let (x, y) = hand.scene.as_ref()?.place(Kind::Plane, node);
        Some(Gesture::Move(node, thousandths(x + dx), thousandths(y + dy)))
    }
}

fn place(event: &PointerEvent) -> Point {
    (f64::from(event.offset_x()), f64::from(event.offset_y()))
}

fn far(a: Point, b: Point) -> f64 {
    (a.0 - b.0).hypot(a.1 - b.1)
}

/// Converts a plane coordinate from 0..=1 to the millionths that interventions use.
fn thousandths(part: f64) -> u32 {
    (part.clamp(0.0, 1.0) * 1e6).round() as u32
}
