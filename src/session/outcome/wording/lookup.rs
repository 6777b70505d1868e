//! The sentences about a lookup in an overlay.

use super::{Scope, Sentence, Wording};
use crate::outcome::obstacle::connected_groups;
use crate::outcome::trial::Trial;
use crate::overlay::{DeadEnd, Lookup, RequestKind, SmallOverlay, some_nodes};
use bivalent_engine::sim::{ProcessId, ProcessSet};
use bivalent_wire::overlays::identifiers::LookupStatus;
use bivalent_wire::overlays::routing::JoinView;
use bivalent_wire::words::{Clause, Language, list};
use bivalent_wire::{OutcomeKind, say};

/// Says what a request has achieved that has found the right node. `anyway` is that word, or empty.
pub fn lookup_result(
    lookup: &Lookup,
    is_test: bool,
    anyway: &str,
    language: Language,
) -> Option<Clause> {
    let trace = Some(&lookup.trace).filter(|trace| trace.status == LookupStatus::Correct)?;
    if trace.is_absent {
        return Some(empty_get(lookup, language));
    }

    let (p, request) = (ProcessId(trace.owner?), the_request(lookup, is_test, language));
    Some(Clause::new(match lookup.kind {
        RequestKind::Lookup => {
            say!(language, "{request} finds {p}{anyway}", "{request}{anyway}到达了 {p}")
        }
        RequestKind::Put => {
            let nodes = some_nodes(lookup.replicas.union(ProcessSet::from_iter([p])), language);
            say!(
                language,
                "{request} stores the value at {nodes}{anyway}",
                "值{anyway}存入了 {nodes}"
            )
        }
        RequestKind::Get => {
            say!(language, "{request} reads the value from {p}{anyway}", "{anyway}从 {p} 读到了值")
        }
    }))
}

/// Says where a new node has its tables from.
pub fn copied_tables(suppliers: &str, language: Language) -> Clause {
    Clause::new(say!(
        language,
        "the new node copies its tables from {suppliers}",
        "新节点从 {suppliers} 复制路由状态"
    ))
}

fn the_request(lookup: &Lookup, is_test: bool, language: Language) -> String {
    let origin = lookup.origin();
    match lookup.kind {
        RequestKind::Put => say!(language, "the put", "写入"),
        RequestKind::Get => say!(language, "the get", "读取"),
        RequestKind::Lookup if is_test => {
            say!(language, "a lookup from {origin}", "{origin} 发起的查找")
        }
        RequestKind::Lookup => say!(language, "the lookup", "查找"),
    }
}

/// Says that a get has its answer, which is that there is no value.
fn empty_get(lookup: &Lookup, language: Language) -> Clause {
    Clause::new(match (lookup.trace.owner.map(ProcessId), lookup.is_value_lost) {
        (Some(owner), true) => say!(
            language,
            "the get reaches {owner}, but the value is lost",
            "读取到达了 {owner}，但值已经丢失"
        ),
        (None, true) => {
            say!(
                language,
                "the get finds nothing, because the value is lost",
                "值已经丢失，读不到了"
            )
        }
        (Some(owner), false) => say!(
            language,
            "the get reaches {owner}, which has no value for the key",
            "读取到达了 {owner}，但这个键没有值"
        ),
        (None, false) => say!(
            language,
            "the nodes closest to the key have no value for it",
            "离这个键最近的节点都没有它的值"
        ),
    })
}

impl Wording<'_> {
    /// Names the lookup, put or get, and says if it was added as a test.
    pub(super) fn the_lookup(&self) -> String {
        match &self.analysis.trial.lookup {
            Some(lookup) => the_request(lookup, self.is_test(), self.language),
            None => say!(self.language, "the lookup", "查找"),
        }
    }

    /// True if the result is a lookup's success, with no suspicion or failed join to add.
    pub fn is_plain_lookup(&self) -> bool {
        self.analysis.kind == OutcomeKind::Survived
            && self.analysis.trial.lookup.is_some()
            && self.achievement_with_suspicion().is_none()
            && self.failed_join().is_none()
    }

    pub(super) fn successful_lookup(&self, anyway: &str) -> Option<Clause> {
        let lookup = self.analysis.trial.lookup.as_ref()?;

        // In Chinese, "still reaches" would say that the node has owned the key all along.
        let has_new_owner = lookup.kind == RequestKind::Lookup && self.change_of_owner().is_some();
        if let Some(p) = lookup.trace.owner.map(ProcessId).filter(|_| has_new_owner) {
            let request = self.the_lookup();
            return Some(Clause::new(say!(
                self.language,
                "{request} finds {p}{anyway}",
                "{request}到达了 {p}"
            )));
        }
        lookup_result(lookup, self.is_test(), anyway, self.language)
    }

    pub(super) fn misdelivered(&self) -> Sentence {
        let (language, lookup) = (self.language, self.the_lookup());
        let reason = self.analysis.trial.lookup.as_ref().and_then(|Lookup { trace, .. }| {
            let (found, owner) = (ProcessId(trace.owner?), ProcessId(trace.true_owner?));
            Some(say!(
                language,
                "It returns {found}, but the key belongs to {owner}.",
                "查找返回了 {found}，而这个键属于 {owner}。"
            ))
        });
        let headline = say!(language, "{lookup} finds the wrong node", "{lookup}到达了错误的节点");
        Sentence { headline: Clause::new(headline), reason: reason.unwrap_or_default() }
    }

    /// Says why the lookup has ended without a result.
    pub(super) fn failed_lookup(&self) -> Option<String> {
        let (language, lookup) = (self.language, self.analysis.trial.lookup.as_ref()?);
        let (origin, missed) = (lookup.origin(), some_nodes(lookup.missed, language));

        Some(match self.replay().and_then(DeadEnd::find) {
            Some(DeadEnd::LostAnswer(p)) => say!(
                language,
                "{p}'s answer was lost, and {origin} gets no result.",
                "{p} 的应答丢失了，{origin} 得不到结果。"
            ),
            Some(DeadEnd::Joining(p)) => say!(
                language,
                "{p} is still joining when the lookup arrives, and {origin} gets no result.",
                "查找到达时 {p} 还没有完成加入，{origin} 得不到结果。"
            ),
            None if lookup.missed.is_empty() => {
                say!(language, "{origin} gets no result.", "{origin} 没有得到结果。")
            }
            None => say!(
                language,
                "The lookup does not reach {missed} in time, and {origin} gets no result.",
                "查找没能及时到达 {missed}，{origin} 得不到结果。"
            ),
        })
    }

    /// Returns the node that the picture shows as new. If the picture has the route of its join in
    /// place of the lookup, also lists the nodes from which it has copied its tables.
    pub(super) fn newcomer(&self) -> Option<(ProcessId, Option<String>)> {
        // Other runs are spared the replay.
        self.now.id_space()?;
        let language = self.language;
        let view = SmallOverlay::of(self.replay()?)?.view(&self.choices, language);
        let p = view.newcomer.filter(|p| view.nodes[*p as usize].is_member)?;

        let join = view.join.filter(|join| join.node == p && !join.suppliers.is_empty());
        let suppliers =
            |join: JoinView| list(language, join.suppliers.iter().map(|it| ProcessId(it.node)));
        Some((ProcessId(p), join.map(suppliers)))
    }

    pub(super) fn join_of_newcomer(&self) -> Option<String> {
        let (p, _) = self.newcomer()?;
        Some(say!(self.language, "{p} has joined.", "{p} 已加入。"))
    }

    /// Tells of a join whose route the picture shows in place of the lookup that has tested it.
    pub(super) fn routed_join(&self) -> Option<Sentence> {
        let (p, suppliers) = self.newcomer()?;
        let (language, suppliers) = (self.language, suppliers?);

        // The headline of a forecast is about the lookup.
        let it = match self.scope {
            Scope::Forecast => say!(language, "{p}", "{p} "),
            _ => say!(language, "It", "它"),
        };
        Some(Sentence {
            headline: Clause::about(p, say!(language, "has joined", "已加入")),
            reason: say!(
                language,
                "{it} copied its tables from {suppliers}.",
                "{it}的路由状态复制自 {suppliers}。"
            ),
        })
    }

    /// Tells of that join in a title, which has named the node already.
    pub(super) fn result_of_routed_join(&self) -> Option<Clause> {
        Some(copied_tables(&self.newcomer()?.1?, self.language))
    }

    /// Says that the key has a new owner, because the action has taken the former one away.
    pub(super) fn change_of_owner(&self) -> Option<String> {
        let owner = |trial: &Trial| trial.lookup.as_ref()?.trace.owner.map(ProcessId);
        let (former, new) =
            (owner(self.analysis.baseline.as_ref()?)?, owner(&self.analysis.trial)?);
        (former != new && !self.now.running().contains(former)).then(|| {
            say!(
                self.language,
                "{new} now owns the key in place of {former}.",
                "{new} 已接替 {former} 负责这个键。"
            )
        })
    }

    pub(super) fn route(&self) -> Option<String> {
        let lookup = self.analysis.trial.lookup.as_ref()?;
        let new_owner = self.change_of_owner();
        let way = self.way(lookup).filter(|_| new_owner.is_none() && !self.states_assumption());
        let detours = self.unanswered_hops().filter(|_| !self.states_assumption_at_length());

        let text = self.join(&[way, detours, new_owner]);
        (!text.is_empty()).then_some(text)
    }

    /// Says which nodes the lookup has reached.
    fn way(&self, lookup: &Lookup) -> Option<String> {
        let (language, origin, hops) = (self.language, lookup.origin(), &lookup.trace.hops);
        let nodes = list(language, hops.iter().map(|(_, to)| ProcessId(*to)));
        let is_path = hops.array_windows().all(|[hop, next]| hop.1 == next.0);
        let is_iterative = hops.iter().all(|(from, _)| *from == origin.0);

        // After a put or a get, a Chinese pronoun would mean the value.
        let it = if lookup.kind == RequestKind::Lookup { "它" } else { "请求" };

        Some(match hops.len() {
            // The hops leave out the requests that got no answer, and would make it seem quick.
            0 | 1 if lookup.has_missed_node() => return None,
            0 => say!(language, "{origin} knew the answer itself.", "{origin} 自己就知道答案。"),
            1 => say!(language, "It took one hop from {origin}.", "从 {origin} 出发，只用了一跳。"),
            _ if is_path => say!(
                language,
                "From {origin} it went to {nodes}.",
                "{it}从 {origin} 出发，经过了 {nodes}。"
            ),
            _ if is_iterative => {
                say!(language, "{origin} asked {nodes}.", "{origin} 询问了 {nodes}。")
            }
            _ => say!(
                language,
                "From {origin} it took several routes, which reached {nodes}.",
                "{it}从 {origin} 出发，分几路到达了 {nodes}。"
            ),
        })
    }

    /// Names the nodes that have not answered the lookup, and the one that was tried instead.
    fn unanswered_hops(&self) -> Option<String> {
        let (language, lookup) = (self.language, self.analysis.trial.lookup.as_ref()?);

        // A request to a healthy node may simply be in flight when the lookup ends.
        let connected =
            connected_groups(self.now).into_iter().find(|it| it.contains(lookup.origin()));
        let silent = lookup.missed.without(connected.unwrap_or_default().without(self.now.slow()));
        let whom = self.names(silent);
        let silence = say!(language, "{whom} did not answer.", "{whom} 没有应答。");

        let retry =
            lookup.retry.filter(|(_, to)| !lookup.missed.contains(*to)).map(|(from, to)| {
                say!(
                    language,
                    "After a timeout, {from} tried {to}.",
                    "超时之后，{from} 再联系 {to}。"
                )
            });
        Some(self.join(&[(!silent.is_empty()).then_some(silence), retry]))
    }

    /// Describes a lookup that has found the right node.
    pub(super) fn finished_lookup(&self, lookup: &Lookup) -> Option<Clause> {
        if lookup.kind != RequestKind::Lookup {
            return lookup_result(lookup, false, "", self.language);
        }

        let trace = &lookup.trace;
        let owner = ProcessId(trace.owner.filter(|_| trace.status == LookupStatus::Correct)?);
        let route = list(self.language, trace.hops.iter().map(|(_, to)| ProcessId(*to)));
        Some(Clause::new(match trace.hops[..] {
            [] => return None,
            [(_, to)] if to == owner.0 && lookup.has_missed_node() => {
                say!(self.language, "the lookup finds {owner}", "查找到达了 {owner}")
            }
            [(_, to)] if to == owner.0 => {
                say!(
                    self.language,
                    "the lookup finds {owner} in one hop",
                    "查找只用一跳就到达了 {owner}"
                )
            }
            _ => say!(
                self.language,
                "the lookup visits {route}, and finds {owner}",
                "查找经过 {route}，最终到达 {owner}"
            ),
        }))
    }
}
