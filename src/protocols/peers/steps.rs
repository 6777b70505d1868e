//! Reads an overlay's own messages and outputs from a step, without the layer that carries them.

use super::{Input, Output, Overlay, PeerProcess, Timer};
use bivalent_engine::run::{Step, Trigger};
use bivalent_overlay::Node;

/// Returns the message that arrived, with its sender, even if it was ignored.
pub fn arrived<'a, P: Overlay>(step: &Step<'a, PeerProcess<P>>) -> Option<(Node, &'a P::Message)> {
    let Trigger::Message(from, message) = step.trigger else { return None };
    Some((from.0, message.payload()?))
}

/// Returns the messages sent, with their receivers.
pub fn sent<'a, P: Overlay>(step: &Step<'a, PeerProcess<P>>) -> Vec<(Node, &'a P::Message)> {
    step.sent.iter().filter_map(|&(to, message)| Some((to.0, message.payload()?))).collect()
}

/// Returns the node whose last chance to answer a request has passed.
pub fn timed_out<P: Overlay>(step: &Step<'_, PeerProcess<P>>) -> Option<Node> {
    step.outputs.iter().find_map(|output| match output {
        Output::Timeout(node) => Some(*node),
        _ => None,
    })
}

/// True if the node begins to join, by itself, on request or after a restart.
pub fn starts_join<P: Overlay>(step: &Step<'_, PeerProcess<P>>) -> bool {
    let is_cause = matches!(
        step.trigger,
        Trigger::Input(Input::Join(_)) | Trigger::Timer(Timer::Join) | Trigger::Restart
    );
    is_cause && !step.sent.is_empty()
}
