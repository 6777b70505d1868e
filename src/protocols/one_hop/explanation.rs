//! Says why a One-Hop node acted as it did in a step, and what it still waits for. The hops of
//! lookups are explained in `choice.rs`.

use crate::peers::{OverlaySteps, PeerTransition, name, steps};
use bivalent_engine::sim::ProcessId;
use bivalent_overlay::Node;
use bivalent_overlay::one_hop::node::{Change, Message, OneHopNode, Route};
use bivalent_overlay::peer::Peer;
use bivalent_wire::say;
use bivalent_wire::words::{Language, list};

type Transition<'a> = PeerTransition<'a, OneHopNode>;

fn of_step(transition: &Transition<'_>) -> Option<String> {
    let PeerTransition { step, before, after, language, .. } = *transition;

    // One reason is enough for a step that sends many messages.
    let mut sent = steps::sent(step).into_iter();
    if let Some(reason) = sent.find_map(|(to, message)| why_sent(to, message, language)) {
        return Some(reason);
    }

    let (from, Message::Notify { route, changes, .. }) = steps::arrived(step)? else { return None };
    let is_sender_new = after.believes(from) && !before.believes(from);
    if changes.is_empty() && is_sender_new {
        return Some(say!(
            language,
            "The keep-alive itself is the news: it comes from a new neighbour.",
            "这条保活消息来自一个新邻居，本身就说明对方已经加入。"
        ));
    }
    // A keep-alive can also show that a known neighbour has restarted.
    if changes.is_empty() && !step.outputs.is_empty() {
        return None;
    }
    if changes.is_empty() {
        return Some(say!(
            language,
            "There is no news: a keep-alive only tests whether a neighbour is up.",
            "其中没有新事件：保活消息只用来确认邻居是否仍在运行。"
        ));
    }
    before.is_member().then(|| onward(transition, *route, changes)).flatten()
}

impl OverlaySteps for OneHopNode {
    fn explain_step(transition: &PeerTransition<'_, Self>) -> Vec<String> {
        Vec::from_iter(of_step(transition))
    }

    /// Returns a title for a message that carries news between the levels of the hierarchy.
    fn milestone(
        from: ProcessId,
        to: ProcessId,
        message: &Message,
        language: Language,
    ) -> Option<String> {
        let Message::Notify { route, changes, .. } = message else { return None };
        Some(match route {
            _ if changes.is_empty() => return None,
            Route::Leader => say!(
                language,
                "{from} reports to its slice leader {to}",
                "{from} 向切片领导者 {to} 报告"
            ),
            Route::Slice(_) => {
                say!(language, "{from} tells {to}, in another slice", "{from} 通知另一切片的 {to}")
            }
            Route::Unit(_) => {
                say!(language, "{from} tells the unit leader {to}", "{from} 通知单元领导者 {to}")
            }
            Route::Successor | Route::Predecessor => return None,
        })
    }
}

fn why_sent(to: Node, message: &Message, language: Language) -> Option<String> {
    let receiver = name(to);
    Some(match message {
        Message::AskLeader(Some(leader)) => {
            let leader = name(leader.node);
            say!(
                language,
                "By its table, {leader} is the slice leader for {receiver}.",
                "按它的成员表，负责 {receiver} 的切片领导者是 {leader}。"
            )
        }
        Message::AskLeader(None) => say!(
            language,
            "It cannot name a slice leader, so {receiver} must ask elsewhere.",
            "它说不出切片领导者是谁，{receiver} 只能改问其他节点。"
        ),
        Message::Join { .. } => say!(
            language,
            "It is looking for its slice leader, which has the table.",
            "它在寻找自己的切片领导者，以取得成员表。"
        ),
        Message::Table(_) => say!(
            language,
            "It is the slice leader for {receiver}.",
            "它就是负责 {receiver} 的切片领导者。"
        ),
        Message::Redirect(_, owner) => {
            let owner = name(owner.node);
            say!(
                language,
                "By its table, {owner} owns the key.",
                "按它的成员表，键由 {owner} 负责。"
            )
        }
        Message::Answer(lookup) if lookup.owner.is_some() => {
            say!(
                language,
                "By its table, it owns the key itself.",
                "按它的成员表，键由它自己负责。"
            )
        }
        Message::Notify { is_recovery: true, .. } => say!(
            language,
            "It repeats past events, because {receiver} is a new receiver for them.",
            "{receiver} 是新的接收者，所以它重发以往的事件。"
        ),
        Message::Notify { changes, .. } if changes.is_empty() => say!(
            language,
            "A keep-alive tests whether a neighbour is still up.",
            "保活消息用来确认邻居是否仍在运行。"
        ),
        Message::Notify { route: Route::Leader, .. } => say!(
            language,
            "By its table, {receiver} leads its slice, and spreads the news.",
            "按它的成员表，{receiver} 是本切片的领导者，负责传播事件。"
        ),
        Message::Notify { route: Route::Slice(_), .. } => say!(
            language,
            "As a slice leader, it tells the other slices in turn.",
            "它是切片领导者，要轮流通报其他切片。"
        ),
        Message::Notify { route: Route::Unit(_), .. } => say!(
            language,
            "As a slice leader, it hands the collected news to its units' leaders.",
            "它是切片领导者，把收集到的事件交给各单元的领导者。"
        ),
        Message::Notify { .. } => {
            say!(language, "The news travels along its unit.", "事件沿着它所在的单元传递。")
        }
        _ => return None,
    })
}

/// Says where the events that have arrived by `route` go next, or why they go no further.
fn onward(transition: &Transition<'_>, route: Route, changes: &[Change]) -> Option<String> {
    let PeerTransition { after: node, cx, language, .. } = *transition;
    let mut receivers = Vec::new();
    for (_, to, queue) in node.queues() {
        let has_news = queue.iter().any(|change| changes.contains(change));
        if has_news && !receivers.contains(&to) {
            receivers.push(to);
        }
    }

    // A leader's queue for its own unit leads to itself.
    if receivers == [cx.me] {
        return Some(say!(
            language,
            "It will send the news along its own unit.",
            "稍后它会让事件沿自己的单元传递。"
        ));
    }
    if !receivers.is_empty() {
        let who = list(language, receivers.into_iter().filter(|to| *to != cx.me).map(name));
        return Some(say!(
            language,
            "It will pass the news on to {who}.",
            "稍后它会把事件传给 {who}。"
        ));
    }

    let continues = |side: Route| {
        node.partner(side).is_some_and(|next| match side {
            Route::Successor => cx.config.precedes_in_unit(cx.me, next),
            _ => cx.config.precedes_in_unit(next, cx.me),
        })
    };
    let ends_here = match route {
        Route::Successor | Route::Predecessor => !continues(route),
        Route::Unit(_) => !continues(Route::Successor) && !continues(Route::Predecessor),
        Route::Leader | Route::Slice(_) => return None,
    };
    Some(match ends_here {
        true => say!(
            language,
            "Its unit ends here, so the news goes no further.",
            "它的单元到此为止，事件不再往下传。"
        ),
        false => say!(
            language,
            "It has heard this news before, and does not pass it on again.",
            "它此前已收到过这些事件，不再重复传递。"
        ),
    })
}
