//! Says why a Pastry node acted as it did in a step, and what it still waits for. The hops of
//! lookups are explained in `choice.rs`.

use crate::peers::{Output, OverlaySteps, PeerTransition, Timer, name, steps};
use bivalent_engine::run::Trigger;
use bivalent_engine::sim::ProcessId;
use bivalent_overlay::Node;
use bivalent_overlay::pastry::node::{Message, PastryNode, Purpose, Stage};
use bivalent_overlay::peer::Peer;
use bivalent_wire::say;
use bivalent_wire::words::{Language, list};

type Transition<'a> = PeerTransition<'a, PastryNode>;

impl OverlaySteps for PastryNode {
    fn explain_step(transition: &PeerTransition<'_, Self>) -> Vec<String> {
        let PeerTransition { step, before, after, cx, language } = *transition;
        let mut reasons = Vec::new();
        if matches!(step.trigger, Trigger::Timer(Timer::Peer(_))) && !step.sent.is_empty() {
            reasons.push(say!(
                language,
                "Its join has not finished in time, so it tries again.",
                "它没能按时完成加入，于是再试一次。"
            ));
        }
        reasons.extend(step.outputs.iter().filter_map(|output| match output {
            Output::Lookup(trace) if trace.owner.is_some() => {
                Some(kept_key(after.router(cx, trace.key, &[]).leaf_set_covers(), language))
            }
            Output::Joined if before.stage() == Some(Stage::Leasing) => Some(say!(
                language,
                "Both neighbours have granted it a lease.",
                "两侧的邻居都已授予它租约。"
            )),
            _ => None,
        }));

        // One reason is enough for a step that sends many messages.
        let mut sent = steps::sent(step).into_iter();
        reasons.extend(sent.find_map(|(to, message)| why_sent(transition, to, message)));

        if after.deferred().len() > before.deferred().len() {
            reasons.push(deferral(after, language));
        } else if let Some((_, message)) = steps::arrived(step) {
            reasons.extend(awaited(after, language));
            if reasons.is_empty() {
                reasons.extend(news(transition, message));
            }
        }
        reasons
    }

    /// Returns a title for a message that begins a repair.
    fn milestone(
        from: ProcessId,
        to: ProcessId,
        message: &Message,
        language: Language,
    ) -> Option<String> {
        Some(match message {
            Message::EntryRequest(_) => {
                say!(
                    language,
                    "{from} asks {to} for a new table entry",
                    "{from} 向 {to} 询问替补表项"
                )
            }
            Message::LeafSetRequest(_) => {
                say!(language, "{from} asks {to} for a new leaf", "{from} 向 {to} 询问替补的叶节点")
            }
            _ => return None,
        })
    }
}

fn kept_key(is_covered: bool, language: Language) -> String {
    match is_covered {
        true => say!(
            language,
            "The key is within its leaf set, and no leaf is closer.",
            "键落在它的叶集范围内，且没有更接近的叶节点。"
        ),
        false => say!(
            language,
            "It finds no next hop, so it keeps the key.",
            "它找不到下一跳，于是自己负责这个键。"
        ),
    }
}

fn why_sent(transition: &Transition<'_>, to: Node, message: &Message) -> Option<String> {
    let PeerTransition { after: node, cx, language, .. } = *transition;
    let receiver = name(to);
    Some(match message {
        Message::EntryRequest(search) if node.tables().row(search.row).contains(&to) => say!(
            language,
            "It asks {receiver} for a replacement, because {receiver} is in the failed entry's row.",
            "它向 {receiver} 询问替补，因为 {receiver} 与失效的表项在同一行。"
        ),
        Message::EntryRequest(_) => say!(
            language,
            "It asks {receiver} for a replacement of a failed entry.",
            "它向 {receiver} 询问失效表项的替补。"
        ),
        Message::LeafSetRequest(_) => say!(
            language,
            "It lacks a leaf, and asks {receiver}, its furthest leaf on that side.",
            "它缺一个叶节点，于是询问该侧最远的叶节点 {receiver}。"
        ),
        Message::LeafSetReply(..) | Message::EntryReply(..) | Message::NeighboursReply(..) => say!(
            language,
            "It tells {receiver} what its own tables hold there.",
            "它把自己表中对应的内容告诉 {receiver}。"
        ),
        Message::NeighboursRequest(_) => say!(
            language,
            "It asks {receiver} for nearby nodes, to fill its neighbourhood set.",
            "它向 {receiver} 询问附近的节点，以补足邻居集。"
        ),
        Message::Ping(Purpose::KeepAlive) => {
            say!(
                language,
                "A ping shows whether a node is still up.",
                "存活检测用来确认节点是否仍在运行。"
            )
        }
        Message::Ping(_) => say!(
            language,
            "It checks that the candidate {receiver} is up before taking it.",
            "采用候选节点 {receiver} 之前，它先确认对方仍在运行。"
        ),
        Message::Rejoin(request) if request.joiner != cx.me && !node.is_member() => say!(
            language,
            "It is still joining itself, so it hands the request to {receiver}.",
            "它自己还在加入，于是把请求转交给 {receiver}。"
        ),
        Message::JoinState { is_last: true, .. } => say!(
            language,
            "It finds no next hop toward {receiver}, so the join's route ends here.",
            "它找不到通往 {receiver} 的下一跳，加入请求的路由到此为止。"
        ),
        Message::JoinState { .. } => say!(
            language,
            "The join travels on toward the identifier of {receiver}.",
            "加入请求继续朝 {receiver} 的标识符前进。"
        ),
        Message::LeaseReply { is_granted: true, .. } => say!(
            language,
            "It grants the lease, because {receiver} is its nearest leaf on one side.",
            "它授予租约，因为 {receiver} 是它某一侧最近的叶节点。"
        ),
        Message::LeaseReply { .. } => say!(
            language,
            "It refuses the lease, because {receiver} is not its nearest leaf on either side.",
            "它拒绝授予租约，因为 {receiver} 不是它任何一侧最近的叶节点。"
        ),
        _ => return None,
    })
}

fn deferral(node: &PastryNode, language: Language) -> String {
    if !node.is_member() {
        return say!(
            language,
            "It is still joining itself, and keeps the request for later.",
            "它自己还在加入，先把这个请求保留下来。"
        );
    }

    match node.admitting().map(name) {
        Some(other) => say!(
            language,
            "The request must wait, because it is still admitting {other}.",
            "它还在接纳 {other}，这个请求只能等待。"
        ),
        None => say!(
            language,
            "It cannot handle the request yet, and keeps it for later.",
            "它暂时还不能处理这个请求，先保留下来。"
        ),
    }
}

/// Says what a joining node waits for.
fn awaited(node: &PastryNode, language: Language) -> Option<String> {
    let nodes = node.awaited();
    let who = list(language, nodes.iter().copied().map(name));
    Some(match node.stage()? {
        Stage::Routing => say!(
            language,
            "It waits for the states of all nodes on its join's route.",
            "它在等加入路由上所有节点的状态。"
        ),
        _ if nodes.is_empty() => return None,
        Stage::Probing => say!(
            language,
            "It waits for probe replies from {who}.",
            "它还在等探测应答，尚未应答的有 {who}。"
        ),
        Stage::Leasing | Stage::Fetching | Stage::Announcing => {
            say!(language, "It still waits for {who}.", "它还在等 {who}。")
        }
    })
}

/// Says what a message has taught the node.
fn news(transition: &Transition<'_>, message: &Message) -> Option<String> {
    let PeerTransition { before, after, language, .. } = *transition;
    let is_new = |leaf: &Node| before.tables().leaves().all(|old| old != *leaf);
    if let Some(leaf) = after.tables().leaves().find(is_new).map(name) {
        return Some(say!(language, "{leaf} is now one of its leaves.", "{leaf} 成为它的叶节点。"));
    }

    match message {
        Message::Ping(_) => Some(say!(language, "That shows that it is up.", "这表明它仍在运行。")),
        Message::Pong(_) => Some(say!(language, "So the sender is up.", "可见发送者仍在运行。")),
        Message::Ready if before.admitting() != after.admitting() => Some(say!(
            language,
            "It is now free to admit another node.",
            "现在它可以接纳下一个节点了。"
        )),
        _ => None,
    }
}
