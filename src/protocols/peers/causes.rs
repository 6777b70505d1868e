//! Queries on the run that led to a violation, with which the overlays find its cause.

use super::{Output, Overlay, PeerProcess, name};
use bivalent_engine::run::{Cause, Trace};
use bivalent_engine::sim::ProcessId;
use bivalent_overlay::Node;
use bivalent_wire::say;
use bivalent_wire::words::Language;

pub type Run<'a, P> = Trace<'a, PeerProcess<P>>;

/// Returns the state of `p` after `step`.
pub fn state<'a, P: Overlay>(
    run: &Run<'a, P>,
    p: ProcessId,
    step: u32,
) -> Option<&'a PeerProcess<P>> {
    run.states.iter().rfind(|(at, q, _)| *q == p && *at <= step).map(|(.., state)| *state)
}

/// Returns the final state of a node, if it ends as a live member.
pub fn survivor<'a, P: Overlay>(run: &Run<'a, P>, node: Node) -> Option<&'a PeerProcess<P>> {
    state(run, name(node), u32::MAX).filter(|it| it.is_member() && !run.down.contains(name(node)))
}

/// Returns the last step in which a node had the given output.
pub fn last_output<P: Overlay>(
    run: &Run<'_, P>,
    node: Node,
    output: &Output<P::Output>,
) -> Option<u32> {
    run.outputs.iter().rfind(|it| it.1 == name(node) && it.2 == output).map(|it| it.0)
}

/// Blames the last timeout of a request from `node`, if `suspect` has been a live member since.
pub fn false_suspicion<P: Overlay>(
    run: &Run<'_, P>,
    node: Node,
    suspect: Node,
    language: Language,
) -> Option<Cause> {
    let step = last_output(run, node, &Output::Timeout(suspect))?;
    survivor(run, suspect).filter(|_| last_output(run, suspect, &Output::Joined) < Some(step))?;
    let (node, suspect) = (name(node), name(suspect));
    let title =
        say!(language, "{node} wrongly suspected {suspect}", "{node} 误判 {suspect} 已崩溃");
    let explanation = say!(
        language,
        "Its request timed out, so it removed {suspect}, which is up. A timeout cannot tell a crash from a lost or late message.",
        "它的请求超时，于是删除了仍然在线的 {suspect}。仅凭超时，无法区分节点崩溃与消息丢失或延迟。"
    );
    Some(Cause::new(title.clone(), explanation).blame(step, title))
}
