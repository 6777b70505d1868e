//! Drags in the diagram: each draws a message, moves an arrival, pans, or says why it does nothing.

use super::pointer::HIT_RADIUS;
use super::{CanvasState, DiagramCanvas};
use crate::state::{PageAction, SelectionAction};
use crate::texts;
use bivalent_draw::{
    Camera, DeliveryObstacle, DiagramGrip, DiagramHit, DiagramLayout, DragEffect, DragPreview,
    DrawnMessage, MovableDelivery, Point,
};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{Gesture, InputView, phrase, say};

const END_ON_LINE: Phrase =
    phrase!("To send a message, end on another line.", "要发送消息，请拖到另一条线上。");
const START_ON_LINE: Phrase = phrase!(
    "To send a message, start on a process's line.",
    "要发送消息，请从进程的线上开始拖动。"
);
const PASS_EVENT: Phrase =
    phrase!("Drag past another event to change the order.", "要改变顺序，请拖过另一个事件。");
const BEFORE_SEND: Phrase =
    phrase!("A message cannot arrive before it is sent.", "消息不能在发出之前到达。");
const DRAG_ARROWHEAD: Phrase = phrase!(
    "To change when a message arrives, drag its arrowhead.",
    "要改变消息到达的时间，请拖动它的箭头。"
);
const NOT_IN_CHALLENGE: Phrase = phrase!(
    "In this challenge, nothing in the diagram can be dragged.",
    "在这个挑战中，时空图里的内容不能拖动。"
);

/// A drag in progress.
pub(super) struct Drag {
    pub grip: DiagramGrip,
    /// The camera's scroll offsets when the drag began.
    scroll: Point,
    end: Point,
    effect: DragEffect,
}

impl Drag {
    pub fn new(grip: DiagramGrip, camera: Option<&Camera>) -> Self {
        let scroll = camera.map_or(Point::ZERO, |camera| Point::new(camera.left, camera.top));
        Self { end: grip.start, grip, scroll, effect: DragEffect::None }
    }

    /// Returns the distance by which the drag pans.
    fn pan(&self) -> Point {
        self.grip.start - self.end
    }
}

impl DiagramCanvas {
    pub(super) fn finish_drag(&self, drag: Drag) {
        let reason = match &drag.effect {
            DragEffect::Send(message) => return self.send(*message),
            DragEffect::Move(delivery, step) if delivery.arrival == Some(*step) => PASS_EVENT,
            DragEffect::Move(delivery, step) if *step <= delivery.sent => BEFORE_SEND,
            DragEffect::Move(delivery, step) => return self.move_arrival(delivery, *step),
            DragEffect::None if self.0.borrow().can_pan(drag.pan()) => return,
            DragEffect::None => self.0.borrow().advice(&drag.grip),
        };

        self.0.borrow_mut().ghost = None;
        let session = self.session();
        let reason = reason.say(session.state().language).to_owned();
        session.dispatch(PageAction::ShowToast(reason));
    }

    /// Sends a message that was drawn.
    pub(super) fn send(&self, DrawnMessage { from, to, tail, sent, arrival, .. }: DrawnMessage) {
        // The event near the press would stay highlighted, and fade the new message.
        self.clear_selection();
        let state = self.0.borrow();
        let (session, draws_anywhere) = (state.session.clone(), state.draws_anywhere());
        let (receive, refusal) = (state.receive_after(from, tail), state.refuse_past_send(tail));
        drop(state);

        if let Some(reason) = refusal {
            return session.dispatch(PageAction::ShowToast(reason));
        }
        match receive {
            _ if draws_anywhere => session.draw_message((from, to), sent, arrival),
            Some(step) => session.send_message_before(step, from, to),
            None => session.send_message(from, to),
        }
    }

    /// Moves an arrival to `step`. If that is impossible, the reason is shown at the arrow's end.
    fn move_arrival(&self, delivery: &MovableDelivery, step: u32) {
        self.session().dispatch(SelectionAction::HoverStep(None));
        let draws_anywhere = self.0.borrow().draws_anywhere();
        if !draws_anywhere && self.shift_arrival(delivery, step) {
            return;
        }

        let (session, scene) = (self.session(), self.clone());
        session.reschedule_delivery(delivery.message.clone(), step, move |why| {
            if let Some(ghost) = &mut scene.0.borrow_mut().ghost {
                (ghost.is_blocked, ghost.label) = (true, why.to_owned());
            }
            scene.request_frame();
        });
    }
}

impl CanvasState {
    /// Returns what a press takes hold of. A challenge offers only its own gestures, and moving an
    /// arrival is never one of them.
    pub(super) fn grip(&self, at: Point, hit: Option<&DiagramHit>, is_touch: bool) -> DiagramGrip {
        let moves_arrivals = self.session.state().open_challenge().is_none();
        let hit = hit.filter(|_| moves_arrivals);
        DiagramGrip {
            start: at,
            sender: self.line_at(at, is_touch).filter(|_| self.offers_send()),
            delivery: hit.and_then(|hit| self.dragged_delivery(hit, is_touch)),
        }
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
        let delivery = MovableDelivery::from_message_id(data.run(), &message).filter(|_| may)?;
        (delivery.from != delivery.to).then_some(delivery)
    }

    /// True if the protocol sends messages on request, and no challenge rules that out.
    fn offers_send(&self) -> bool {
        let state = self.session.state();
        self.run().is_some_and(|run| run.view.inputs.iter().any(InputView::is_send))
            && state.open_challenge().is_none_or(|it| it.gestures.contains(&Gesture::Send))
    }

    /// True if messages can be drawn at any point of the run.
    pub(super) fn draws_anywhere(&self) -> bool {
        let Some(data) = self.data.as_ref().filter(|_| self.offers_send()) else { return false };
        let view = &data.view;
        view.by_hand || data.is_direct && view.screen.keeps_drawing && view.challenge.is_none()
    }

    /// True if internal events can be drawn at any point of the run.
    pub(super) fn can_draw_events(&self) -> bool {
        let Some(run) = self.run().filter(|run| run.view.by_hand) else { return false };
        self.offers_send() && run.view.inputs.iter().any(InputView::is_internal_event)
    }

    /// Shows what a drag would do if it ended at `end`.
    pub(super) fn drag_to(&mut self, drag: Drag, end: Point) -> Drag {
        // A drag pans on its way to another line, but its ends refer to the diagram as it was.
        self.scroll_back(&drag);
        let effect = self.layout().map_or(DragEffect::None, |it| drag.grip.effect(&it, end));
        let drag = Drag { end, effect, ..drag };

        self.ghost = match &drag.effect {
            DragEffect::Send(message) => self.send_preview(message),
            DragEffect::Move(delivery, step) => self.move_preview(delivery, *step, end.x),
            DragEffect::None => {
                self.update_camera(|camera, extent| camera.pan(drag.pan(), extent));
                None
            }
        };
        drag
    }

    /// Takes back the panning of a drag.
    pub(super) fn scroll_back(&mut self, drag: &Drag) {
        if let Some(camera) = &mut self.camera {
            (camera.left, camera.top) = (drag.scroll.x, drag.scroll.y);
        }
    }

    /// True if the diagram has more to show along the main direction of `by`, on either side.
    fn can_pan(&self, by: Point) -> bool {
        let Some(DiagramLayout { run, camera, .. }) = self.layout() else { return false };
        if by.y.abs() > by.x.abs() {
            return !camera.fits_in_height();
        }

        let mut further = *camera;
        further.pan(Point::new(camera.size.width, 0.0), run.extent(camera.axis));
        further.left > 0.0
    }

    /// Returns the advice after a drag that has done nothing.
    fn advice(&self, grip: &DiagramGrip) -> Phrase {
        if grip.sender.is_some() {
            END_ON_LINE
        } else if self.offers_send() && self.line_at(grip.start, false).is_none() {
            START_ON_LINE
        } else if self.session.state().open_challenge().is_some() {
            NOT_IN_CHALLENGE
        } else {
            DRAG_ARROWHEAD
        }
    }

    /// Returns the step of the receive at which a challenge waits, if it lies after `x` on the line
    /// of `process`. A message drawn from there must not be moved past it, which would change what
    /// the sender knows.
    fn receive_after(&self, process: u32, x: f64) -> Option<u32> {
        let state = self.session.state();
        let challenge =
            state.open_challenge().filter(|it| it.budget == Some(1) && it.spent == 0)?;
        let layout = self.layout()?;
        let (step, event) = layout.run.events.range(challenge.start..).next()?;

        let is_own_receive = event.process == Some(process) && event.received.is_some();
        // A drag that starts on the event's dot continues from that event.
        let is_before = x + HIT_RADIUS.1 < layout.event_x(event);
        (is_own_receive && is_before).then_some(step)
    }

    /// Returns the reason why a challenge's message cannot leave at `x`, if that lies before the last
    /// send of its start. Moving it to the present would judge another drawing than the visitor's.
    fn refuse_past_send(&self, x: f64) -> Option<String> {
        let state = self.session.state();
        let challenge = state.open_challenge().filter(|it| it.accepts_moves)?;
        let layout = self.layout()?;
        let mut past = layout.run.events.range(..=challenge.start);
        let (_, send) = past.rfind(|(_, event)| !event.sends.is_empty())?;

        let is_before = x + HIT_RADIUS.1 < layout.event_x(send);
        let name = layout.run.view.name(send.process.filter(|_| is_before)?);
        Some(say!(
            state.language,
            "That is in the past. Start to the right of {name}'s send.",
            "不能从过去发出消息。请从 {name} 的发送事件右侧开始画。"
        ))
    }

    /// Returns the preview of a new message. It leaves now, unless it can leave where it is drawn.
    fn send_preview(&self, message: &DrawnMessage) -> Option<DragPreview> {
        let DrawnMessage { from, to, tail, head, .. } = *message;
        let (data, layout) = self.data.as_ref().zip(self.layout())?;
        let is_blocked = self.refuse_past_send(tail).is_some();
        let keeps_tail =
            is_blocked || self.draws_anywhere() || self.receive_after(from, tail).is_some();
        let tail = if keeps_tail { tail } else { layout.current_x() };

        let (sender, receiver) = (data.view.name(from), data.view.name(to));
        let label = match is_blocked {
            true => say!(data.language, "too early", "太早了"),
            false => texts::describe_message_send(data.language, &sender, &receiver),
        };
        let x = head.max(tail);
        Some(DragPreview { message: String::new(), tail, from, to, x, is_blocked, label })
    }

    /// Returns the preview of an arrival at `step`, whose arrowhead is at `x`.
    fn move_preview(&self, delivery: &MovableDelivery, step: u32, x: f64) -> Option<DragPreview> {
        let (data, layout) = self.data.as_ref().zip(self.layout())?;
        let x = x.clamp(layout.camera.margins.names, layout.camera.size.width);
        let refusal = delivery.find_obstacle(layout.run, step);
        let tail = layout.step_x(delivery.sent).unwrap_or(x);
        let label = match &refusal {
            Some(refusal) => refusal_text(refusal, data.language),
            None if delivery.arrival == Some(step) => {
                say!(data.language, "step {step}, unchanged", "第 {step} 步，不变")
            }
            None => say!(data.language, "arrives as step {step}", "在第 {step} 步送达"),
        };
        let MovableDelivery { message, from, to, .. } = delivery.clone();
        Some(DragPreview { message, tail, from, to, x, is_blocked: refusal.is_some(), label })
    }
}

fn refusal_text(refusal: &DeliveryObstacle, language: Language) -> String {
    match refusal {
        DeliveryObstacle::BeforeSent(sent) => {
            say!(language, "not before it is sent, in step {sent}", "不能早于发送它的第 {sent} 步")
        }
        DeliveryObstacle::Paused => {
            say!(language, "not while the receiver is paused", "接收者暂停时不能到达")
        }
        DeliveryObstacle::Overtakes => say!(
            language,
            "links are FIFO: it would overtake another message",
            "链路是 FIFO（先进先出）的：不能越过另一条消息"
        ),
    }
}
