//! Decides what a drag in the space-time diagram does. Its ends decide, and not its path.

use super::delivery::MovableDelivery;
use super::layout::DiagramLayout;
use crate::scene::geometry::Point;

/// The things that a press in the diagram takes hold of.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct DiagramGrip {
    pub start: Point,
    /// The process on whose line the press is, if a message can be drawn from there.
    pub sender: Option<u32>,
    /// The arrival under the press, if it can be moved.
    pub delivery: Option<MovableDelivery>,
}

/// A message that is drawn from one line to another.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct DrawnMessage {
    pub from: u32,
    pub to: u32,
    /// The x coordinates of its ends.
    pub tail: f64,
    pub head: f64,
    /// The steps of its ends, as [`bivalent_wire::Command::Send`] takes them.
    pub sent: u32,
    pub arrival: u32,
}

/// The effect of a drag, if it were to end now.
#[derive(Clone, Debug, PartialEq)]
pub enum DragEffect {
    Send(DrawnMessage),
    /// Moves an arrival to the step, which may be the one that it has.
    Move(MovableDelivery, u32),
    /// Leaves the run as it is.
    None,
}

impl DiagramGrip {
    /// Returns the effect of a drag that ends at `end`.
    pub fn effect(&self, layout: &DiagramLayout<'_>, end: Point) -> DragEffect {
        let receiver = layout.run.process_at(layout.camera.row_at(end.y));
        if let Some((from, to)) = self.sender.zip(receiver).filter(|(from, to)| from != to) {
            let tail = layout.tail_at(from, self.start.x);
            let head = end.x.max(tail);
            // The send adds an event before the arrival, which shifts the arrival by one.
            let (sent, arrival) = (layout.step_after(tail), layout.step_after(head));
            let arrival = arrival.saturating_add(1);
            return DragEffect::Send(DrawnMessage { from, to, tail, head, sent, arrival });
        }

        match &self.delivery {
            Some(delivery) => {
                DragEffect::Move(delivery.clone(), layout.arrival_at(delivery, end.x))
            }
            None => DragEffect::None,
        }
    }
}

impl DiagramLayout<'_> {
    /// Returns the step that an event drawn at `x` gets. After the last event this is `u32::MAX`,
    /// because the engine may already have more events than the page knows.
    pub fn step_after(&self, x: f64) -> u32 {
        // A step that a plan does not draw, such as a drop, may lie beyond a later event.
        let next = match self.plan() {
            Some(plan) => {
                let mut nodes = plan.nodes.iter().filter(|node| node.step > 0);
                nodes.find(|node| self.node_point(node).x > x).map(|node| node.step)
            }
            None => {
                let mut events = self.run.events.range(1..);
                events.find(|(_, event)| self.event_x(event) > x).map(|(step, _)| step)
            }
        };
        next.unwrap_or(u32::MAX)
    }

    /// Returns the point on a line from which a message leaves. One that is drawn from an event
    /// follows that event, wherever its disc was pressed.
    fn tail_at(&self, process: u32, x: f64) -> f64 {
        let mut nodes = self.visible_nodes().filter(|(node, _)| node.process == process);
        let pressed = nodes.find(|(node, centre)| (centre.x - x).abs() <= node.half.width);
        pressed.map_or(x, |(_, centre)| centre.x)
    }

    /// Returns the step that an arrival gets if it is dragged to `x`.
    fn arrival_at(&self, delivery: &MovableDelivery, x: f64) -> u32 {
        let (run, camera) = (self.run, self.camera);
        let x = x.clamp(camera.margins.names, camera.size.width);
        let is_drawn = run.view.screen.keeps_drawing || run.view.by_hand;
        if !is_drawn || self.plan().is_none() {
            return delivery.arrival_step_at(run, camera.axis, camera.x_to_axis(x));
        }

        let next = self.step_after(x).min(run.view.steps + 1);
        let arrived = delivery.arrival.and_then(|step| run.events.get(&step));
        let Some(arrived) = arrived else { return next };

        // An event in the same column, or a step that is not drawn, is no event to pass.
        let was = self.event_x(arrived);
        let is_passed = |at: f64| at != was && (was.min(x)..=was.max(x)).contains(&at);
        let mut nodes = run.cache.plan.nodes.iter();
        if !nodes.any(|node| is_passed(camera.axis_to_x(node.position))) {
            return arrived.step;
        }

        // The events that the arrival passes on its way forward move back by one step.
        if next > arrived.step { next - 1 } else { next }
    }
}
