//! Finds the cause of a broken Chord ring.

use crate::peers::causes::{state, survivor};
use crate::peers::{Output, PeerProcess, name};
use bivalent_engine::run::{Cause, Trace, Transfer, Trigger};
use bivalent_engine::sim::{Process, ProcessId};
use bivalent_overlay::Node;
use bivalent_overlay::chord::node::{Bug, ChordNode, Message};
use bivalent_wire::words::Language;
use bivalent_wire::{phrase, say};

type Run<'a> = Trace<'a, PeerProcess<ChordNode>>;
type Received<'a> = Transfer<'a, <PeerProcess<ChordNode> as Process>::Message>;

/// Blames every step that damaged a successor list. The last one gives the explanation.
pub fn find(run: &Run<'_>, language: Language) -> Option<Cause> {
    let mistake = |it: &Received<'_>| Some((it.step, mistake(run, it, language)?));
    let mut found: Vec<_> = run.received.iter().filter_map(mistake).collect();
    if found.is_empty() {
        found = false_suspicions(run, language);
    }
    let cause = found.last()?.1.clone();
    Some(found.into_iter().fold(cause, |cause, (step, it)| cause.blame(step, it.title)))
}

fn list<'a>(run: &Run<'a>, p: ProcessId, step: u32) -> &'a [Node] {
    state(run, p, step).and_then(PeerProcess::peer).map_or(&[], ChordNode::successors)
}

/// True if the node is a live member at the end of the run.
fn survives(run: &Run<'_>, node: Node) -> bool {
    survivor(run, node).is_some()
}

/// Explains how a bug damaged the list of the receiver, if its successor is gone in the end.
fn mistake(run: &Run<'_>, received: &Received<'_>, language: Language) -> Option<Cause> {
    let &Transfer { step, from, to: node, message } = received;
    let message = message.payload()?;
    let offered = message.offered_list()?;
    let is_live = |it: &Node| survives(run, *it);
    if !is_live(&node.0) || list(run, node, u32::MAX).first().is_some_and(is_live) {
        return None;
    }
    let config = &state(run, node, step)?.setup.config;
    let (before, after) = (list(run, node, step - 1), list(run, node, step));
    let new = name(*after.first()?);
    let lost = before.first().filter(|old| !after.contains(old)).map(|old| name(*old));
    match (message, lost) {
        (Message::Welcome(_), _) if config.bug.includes(Bug::ShortJoin) && !is_live(&new.0) => {
            Some(Cause::new(
                say!(
                    language,
                    "{node} joined with only one successor",
                    "{node} 加入时只有一个后继"
                ),
                say!(
                    language,
                    "It was told only of {new}, so one crash left it without a successor. The corrected join copies a whole list.",
                    "它只得知了 {new}，所以一次崩溃就让它失去了全部后继。修正后的加入过程会复制整个列表。"
                ),
            ))
        }
        (Message::Neighbours(Some(closer), _), _)
            if *closer == new.0 && new != from && !is_live(closer) =>
        {
            let departure = describe_departure(run, new, step, language).unwrap_or_default();
            Some(Cause::new(
                say!(
                    language,
                    "{node} adopted {new} without a check",
                    "{node} 未经检查就采用了 {new}"
                ),
                say!(
                    language,
                    "{from} named {new}{departure} as its predecessor, and {node} gave up another entry of its list for it. The corrected rule first asks {new}.",
                    "{from} 说自己的前驱是 {new}{departure}，{node} 便为它放弃了列表中的另一项。修正后的规则会先询问 {new}。"
                ),
            ))
        }
        (Message::Successors(_), Some(old)) if config.bug == Bug::Replaces && is_live(&old.0) => {
            Some(Cause::new(
                say!(language, "{node} overwrote its successor {old}", "{node} 覆盖了后继 {old}"),
                say!(
                    language,
                    "It put {new} in the place of {old}, which is up. The corrected rule keeps {old} as the second entry.",
                    "它用 {new} 取代了仍然在线的 {old}。修正后的规则把 {old} 保留为第二项。"
                ),
            ))
        }
        _ if config.bug.includes(Bug::LazyList) && !after.iter().any(is_live) => {
            let missed = name(*offered.iter().take(config.list as usize).find(|it| is_live(it))?);
            Some(Cause::new(
                say!(
                    language,
                    "{node} did not copy the list of {from}",
                    "{node} 没有复制 {from} 的列表"
                ),
                say!(
                    language,
                    "That list contained {missed}, which is up. The corrected rule copies the list with every reply.",
                    "那个列表中有仍然在线的 {missed}。修正后的规则每次收到应答都会复制列表。"
                ),
            ))
        }
        _ => None,
    }
}

/// Says whether a node crashed or left, before `step` or after it, as a clause that follows its name.
fn describe_departure(
    run: &Run<'_>,
    node: ProcessId,
    step: u32,
    language: Language,
) -> Option<&'static str> {
    let mut own_steps = run.steps.iter().rev().filter(|it| it.process == node);
    let clause = own_steps.find_map(|it| {
        let has_crashed = matches!(it.trigger, Trigger::Crash);
        let has_left = it.outputs.contains(&&Output::Left);
        match it.number < step {
            true if has_crashed => Some(phrase!(", which had crashed,", "（它已经崩溃）")),
            true if has_left => Some(phrase!(", which had left,", "（它已经离开）")),
            false if has_crashed => Some(phrase!(", which later crashed,", "（它后来崩溃了）")),
            false if has_left => Some(phrase!(", which later left,", "（它后来离开了）")),
            _ => None,
        }
    })?;
    Some(clause.say(language))
}

/// Returns the timeouts that removed a live member from a successor list.
fn false_suspicions(run: &Run<'_>, language: Language) -> Vec<(u32, Cause)> {
    let suspicion = |&(step, node, output): &(u32, ProcessId, &Output<_>)| {
        let Output::Timeout(suspect) = *output else { return None };
        let lists = |step| list(run, node, step).contains(&suspect);
        (survives(run, suspect) && lists(step - 1) && !lists(step)).then(|| {
            let suspect = name(suspect);
            let cause = Cause::new(
                say!(language, "{node} wrongly suspected {suspect}", "{node} 误判 {suspect} 已崩溃"),
                say!(
                    language,
                    "Its request timed out, so it dropped a live successor. Chord assumes that only crashed nodes are silent.",
                    "它的请求超时，于是删除了一个在线的后继。Chord 假定只有崩溃的节点才不应答。"
                ),
            );
            (step, cause)
        })
    };
    run.outputs.iter().filter_map(suspicion).collect()
}
