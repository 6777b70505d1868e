//! Pointer and keyboard input on the stage.

use crate::platform::browser;
use crate::run::shortcuts::{acts_of_key, split};
use crate::session::Handle;
use crate::state::{SelectionAction, Thing};
use bivalent_draw::Point;
use bivalent_draw::stage::{Drawn, Moved, Picture, shown, side};
use bivalent_wire::InputView;
use bivalent_wire::intervention::{Action as RunAction, Place, ProcessId, TimerId};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// The distance that an arrow key moves a process, in layout units.
const NUDGE: i32 = 25;

/// The distance at which a press becomes a drag.
const SLACK: f64 = 5.0;

/// The distance from a process's centre, in radii, within which another process counts as dropped
/// on it.
const ON: f64 = 1.3;

/// The preview of the drag in progress.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum Pull {
    #[default]
    Nothing,
    /// A process moved to (x, y).
    Process(u32, i32, i32),
    /// A partition line between two points.
    Line(Point, Point),
    /// A message from one process to another.
    Message(u32, u32),
}

impl Pull {
    /// Returns the dragged process and its position, if any.
    pub fn moved(self) -> Moved {
        match self {
            Self::Process(id, x, y) => Some((id, x, y)),
            _ => None,
        }
    }
}

/// The item on which a drag started.
#[derive(Clone, Copy, Debug)]
enum Grip {
    Process(u32),
    Paper,
}

/// The state of a pressed pointer.
#[derive(Debug)]
pub struct Drag {
    grip: Grip,
    pointer: i32,
    start: Point,
    phase: Phase,
}

/// The phase of a drag.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Phase {
    /// Pressed, but not yet moved far enough to drag.
    Pressed,
    Pulling,
    /// Released. The `click` event that follows must be ignored.
    Over,
}

impl Drag {
    fn is_pulling(&self) -> bool {
        self.phase == Phase::Pulling
    }
}

/// The shared drag state, which is `None` while no pointer is down.
pub type Dragging = Rc<RefCell<Option<Drag>>>;

/// Returns true if a drag is in progress.
pub fn is_pulling(drag: &Dragging) -> bool {
    drag.borrow().as_ref().is_some_and(Drag::is_pulling)
}

/// The roving tabindex: setters for the one message and the one link that are in the tab order.
#[derive(Clone)]
pub struct Roving {
    pub message: UseStateSetter<Option<String>>,
    /// True if the message should get the focus once it is rendered.
    pub takes_focus: Rc<Cell<bool>>,
    pub link: UseStateSetter<Option<(u32, u32)>>,
}

/// Turns pointer and keyboard events on the stage into interventions.
#[derive(Clone)]
pub struct Hand {
    pub session: Handle,
    pub picture: Rc<Picture>,
    /// The current positions of the messages.
    pub drawn: Rc<RefCell<Drawn>>,
    /// The groups of processes that partitions have separated.
    pub groups: Rc<Vec<Vec<u32>>>,
    /// True if every drag draws a partition line, wherever it starts.
    pub armed: bool,
    pub drawing: NodeRef,
    pub drag: Dragging,
    pub pull: UseStateSetter<Pull>,
    pub roving: Roving,
}

/// The target of a DOM event on the stage.
enum Target {
    Thing(Thing),
    Timer(TimerId),
}

impl Hand {
    /// Returns the `pointerdown` handler.
    pub fn down(&self) -> Callback<PointerEvent> {
        let hand = self.clone();
        Callback::from(move |event: PointerEvent| {
            let start = hand.point_of(&event);
            let grip = match hand.target(&event, start) {
                _ if hand.armed => Grip::Paper,
                Some(Target::Thing(Thing::Process(id))) => Grip::Process(id),
                None | Some(Target::Thing(Thing::Link(..))) => Grip::Paper,
                Some(_) => return hand.session.pause(),
            };
            if matches!(grip, Grip::Process(_)) {
                hand.session.pause();
            }
            if event.button() == 0 {
                let pointer = event.pointer_id();
                *hand.drag.borrow_mut() =
                    Some(Drag { grip, pointer, start, phase: Phase::Pressed });
            }
        })
    }

    pub fn travel(&self) -> Callback<PointerEvent> {
        let hand = self.clone();
        // Pointer events fire more often than frames, so apply only the latest.
        let latest = Rc::new(RefCell::new(None));
        Callback::from(move |event: PointerEvent| {
            let at = hand.point_of(&event);
            let Some((grip, start)) = hand.dragged(at) else { return hand.notice(at) };
            let pull = match grip {
                Grip::Process(id) => hand.pulled(id, at),
                Grip::Paper => Pull::Line(start, at),
            };
            if latest.replace(Some(pull)).is_none() {
                let (latest, pulled, drag) = (latest.clone(), hand.pull.clone(), hand.drag.clone());
                browser::next_frame(move |_| {
                    let pull = latest.take().filter(|_| is_pulling(&drag));
                    if let Some(pull) = pull {
                        pulled.set(pull);
                    }
                });
            }
        })
    }

    /// Returns the preview for dragging a process to `at`. Dropping it on another process sends a
    /// message if the protocol allows that. Otherwise it moves to a free position.
    fn pulled(&self, id: u32, at: Point) -> Pull {
        let Picture { frame, points, view, .. } = &*self.picture;
        let others = (0..).zip(points).filter(|(other, _)| *other != id);
        let on =
            |(_, other): &(u32, &Point)| (at.0 - other.0).hypot(at.1 - other.1) < frame.radius * ON;
        let met = others.clone().find(on).filter(|_| view.inputs.iter().any(InputView::is_send));
        if let Some((to, _)) = met {
            return Pull::Message(id, to);
        }
        let others: Vec<Point> = others.map(|(_, other)| *other).collect();
        frame.free_place(&others, at).map_or(Pull::Nothing, |(x, y)| Pull::Process(id, x, y))
    }

    /// Returns the drag's source and start point once the pointer has moved past the threshold.
    fn dragged(&self, at: Point) -> Option<(Grip, Point)> {
        let mut drag = self.drag.borrow_mut();
        let drag = drag.as_mut().filter(|drag| drag.phase != Phase::Over)?;
        let is_new = drag.phase == Phase::Pressed;
        if is_new && (at.0 - drag.start.0).hypot(at.1 - drag.start.1) < SLACK {
            return None;
        }
        if is_new {
            drag.phase = Phase::Pulling;
            self.session.pause();
            // If the capture fails, the drag merely ends at the edge.
            let _ = self.drawing.cast::<Element>()?.set_pointer_capture(drag.pointer);
        }
        Some((drag.grip, drag.start))
    }

    /// On a crowded stage, messages are not elements. This makes the hovered one an element.
    fn notice(&self, at: Point) {
        if let Some(id) = self.painted(at) {
            self.roving.message.set(Some(id));
        }
    }

    /// Returns the message at a point if the stage is crowded, so that messages are not elements.
    fn painted(&self, at: Point) -> Option<String> {
        self.picture.is_crowded().then(|| self.message_at(at)).flatten()
    }

    /// Returns the message nearest to a point, if the point is within its click target.
    fn message_at(&self, at: Point) -> Option<String> {
        let drawn = self.drawn.borrow();
        let picture = drawn.picture.as_ref()?;
        let index = picture.message_at(&drawn.places, at)?;
        Some(picture.view.messages[index].id.clone())
    }

    /// Returns the `pointerup` handler, which applies the drag.
    pub fn up(&self) -> Callback<PointerEvent> {
        let hand = self.clone();
        Callback::from(move |event: PointerEvent| {
            let at = hand.point_of(&event);
            let Some(mut drag) = hand.drag.take().filter(Drag::is_pulling) else { return };
            let (grip, start) = (drag.grip, drag.start);
            drag.phase = Phase::Over;
            hand.drag.replace(Some(drag));
            match grip {
                Grip::Process(id) => {
                    let pull = hand.pulled(id, at);
                    hand.pull.set(pull);
                    match pull {
                        Pull::Process(_, x, y) => {
                            hand.session.apply(&[RunAction::Move(ProcessId(id), Place { x, y })])
                        }
                        Pull::Message(from, to) => {
                            hand.pull.set(Pull::Nothing);
                            hand.session.send_message(from, to);
                        }
                        Pull::Nothing | Pull::Line(..) => {}
                    }
                }
                Grip::Paper => {
                    hand.pull.set(Pull::Nothing);
                    let (off, rest) = sides(&hand.picture, start, at);
                    if !off.is_empty() && !rest.is_empty() {
                        hand.session.apply(&[split(&off)]);
                    }
                }
            }
            // The `click` that follows ends the drag and must not select anything.
            let ended = hand.drag.clone();
            browser::next_frame(move |_| {
                ended.take();
            });
        })
    }

    /// Returns the `pointercancel` handler, which runs when the browser takes over, for example to
    /// scroll.
    pub fn cancel(&self) -> Callback<PointerEvent> {
        let (drag, pull) = (self.drag.clone(), self.pull.clone());
        Callback::from(move |_| {
            drag.take();
            pull.set(Pull::Nothing);
        })
    }

    pub fn click(&self) -> Callback<MouseEvent> {
        let hand = self.clone();
        Callback::from(move |event: MouseEvent| {
            if hand.drag.borrow().as_ref().is_some_and(|drag| drag.phase == Phase::Over) {
                return;
            }
            let at = hand.point_of(&event);
            match hand.target(&event, at) {
                Some(Target::Thing(thing)) => hand.session.choose(thing),
                Some(Target::Timer(id)) => hand.session.apply(&[RunAction::Fire(id)]),
                None if hand.session.state().selection.chosen.is_some() => {
                    hand.session.dispatch(SelectionAction::Unchoose);
                }
                None => hand.session.choose(Thing::Network),
            }
        })
    }

    /// Returns the `keydown` handler for the focused item.
    pub fn key(&self) -> Callback<KeyboardEvent> {
        let hand = self.clone();
        Callback::from(move |event: KeyboardEvent| {
            let Some(Target::Thing(thing)) = target_of(&event) else { return };
            if event.ctrl_key() || event.alt_key() || event.meta_key() {
                return;
            }
            let key = event.key();
            if matches!(key.as_str(), "Enter" | " ") {
                hand.session.choose(thing);
            } else if let Some(step) = direction(&key).filter(|_| !event.shift_key()) {
                hand.arrow(thing, step);
            } else if !hand.session.state().shortcuts {
                return;
            } else {
                let acts = acts_of_key(&hand.picture.view, &thing, &key);
                if acts.is_empty() {
                    return;
                }
                hand.session.pause();
                hand.session.apply(&acts);
            }
            event.prevent_default();
        })
    }

    fn arrow(&self, thing: Thing, (dx, dy): (i32, i32)) {
        match thing {
            Thing::Process(id) => self.nudge(id, (dx, dy)),
            Thing::Message(id) => {
                let Some(next) = rove(&self.picture, &id, dx + dy) else { return };
                // On a crowded stage, the message becomes an element only with the next render.
                self.roving.takes_focus.set(self.picture.is_crowded());
                browser::focus(&Thing::Message(next.clone()).handle());
                self.roving.message.set(Some(next));
            }
            Thing::Link(a, b) => {
                let next = self.next_link((a, b), dx + dy);
                self.roving.link.set(Some(next));
                browser::focus(&Thing::Link(next.0, next.1).handle());
            }
            Thing::Network | Thing::Event(_) => {}
        }
    }

    /// Moves a process by one step, avoiding other processes.
    fn nudge(&self, id: u32, (dx, dy): (i32, i32)) {
        let Picture { frame, points, view, .. } = &*self.picture;
        let Some(process) = view.process(id) else { return };
        let others = (0..).zip(points).filter(|(other, _)| *other != id);
        let others: Vec<Point> = others.map(|(_, other)| *other).collect();
        let at = frame.point(process.x + dx * NUDGE, process.y + dy * NUDGE);
        if let Some((x, y)) = frame.free_place(&others, at) {
            self.session.apply(&[RunAction::Move(ProcessId(id), Place { x, y })]);
        }
    }

    fn next_link(&self, link: (u32, u32), by: i32) -> (u32, u32) {
        let all = shown(&self.picture.view, self.picture.is_mesh(), &self.groups);
        next(&all, |other| *other == link, by).copied().unwrap_or(link)
    }

    /// Returns the target of an event, also on a canvas. Where processes or messages overlap, it is
    /// the nearest one.
    fn target(&self, event: &Event, at: Point) -> Option<Target> {
        match target_of(event) {
            Some(Target::Thing(Thing::Process(id))) => {
                let nearest = nearest(&self.picture.points, at);
                let id = nearest.map_or(id, |(place, _)| place as u32);
                Some(Target::Thing(Thing::Process(id)))
            }
            Some(Target::Thing(Thing::Message(id))) => {
                Some(Target::Thing(Thing::Message(self.message_at(at).unwrap_or(id))))
            }
            under @ (None | Some(Target::Thing(Thing::Link(..)))) => {
                self.painted(at).map(|id| Target::Thing(Thing::Message(id))).or(under)
            }
            other => other,
        }
    }

    fn point_of(&self, event: &MouseEvent) -> Point {
        let Some(drawing) = self.drawing.cast::<Element>() else { return (0.0, 0.0) };
        let (rect, zoom) = (drawing.get_bounding_client_rect(), self.picture.frame.zoom);
        let (x, y) = (f64::from(event.client_x()), f64::from(event.client_y()));
        ((x - rect.left()) / zoom, (y - rect.top()) / zoom)
    }
}

/// Returns the index of the point nearest to `at`, and its distance.
fn nearest(places: &[Point], at: Point) -> Option<(usize, f64)> {
    let apart = |place: &Point| (place.0 - at.0).hypot(place.1 - at.1);
    places.iter().map(apart).enumerate().min_by(|a, b| a.1.total_cmp(&b.1))
}

/// Returns the processes on each side of a line, the smaller group first.
pub fn sides(picture: &Picture, from: Point, to: Point) -> (Vec<u32>, Vec<u32>) {
    let all = (0..).zip(&picture.points);
    let (right, left): (Vec<_>, Vec<_>) = all.partition(|(_, at)| side(from, to, **at) > 0.0);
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
fn rove(picture: &Picture, id: &str, by: i32) -> Option<String> {
    let tokens = picture.lanes.iter().flat_map(|lane| &lane.tokens);
    let drawn = tokens.filter(|token| token.count > 0 || picture.is_crowded());
    let all: Vec<&String> = drawn.map(|token| &picture.view.messages[token.place].id).collect();
    next(&all, |other| *other == id, by).map(|id| (*id).clone())
}

/// Returns the element after (`by > 0`) or before the one that matches, wrapping around.
fn next<T>(all: &[T], is: impl Fn(&T) -> bool, by: i32) -> Option<&T> {
    let place = all.iter().position(is)?;
    let next = if by > 0 { place + 1 } else { place + all.len() - 1 } % all.len();
    all.get(next)
}

/// Returns the process, message or link that a DOM event targets.
pub fn thing_of(event: &Event) -> Option<Thing> {
    match target_of(event)? {
        Target::Thing(thing) => Some(thing),
        Target::Timer(_) => None,
    }
}

fn target_of(event: &Event) -> Option<Target> {
    let element = event.target()?.dyn_into::<Element>().ok()?;
    let thing =
        element.closest("[data-process], [data-message], [data-link], [data-timer]").ok()??;
    let named = |name: &str| thing.get_attribute(name);
    if let Some(id) = named("data-timer") {
        return TimerId::parse(&id).map(Target::Timer);
    }
    if let Some(id) = named("data-message") {
        return Some(Target::Thing(Thing::Message(id)));
    }
    if let Some(link) = named("data-link") {
        let (a, b) = link.split_once('-')?;
        return Some(Target::Thing(Thing::link(a.parse().ok()?, b.parse().ok()?)));
    }
    Some(Target::Thing(Thing::Process(named("data-process")?.parse().ok()?)))
}
