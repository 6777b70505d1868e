//! The sentences about a lookup in an overlay.

use super::{Sentence, Wording};
use crate::outcome::lookup::{DeadEnd, Lookup, id_space};
use crate::outcome::obstacle::connected_groups;
use bivalent_engine::sim::ProcessId;
use bivalent_wire::identifiers::LookupStatus;
use bivalent_wire::say;
use bivalent_wire::words::{Clause, list};

impl Wording<'_> {
    /// Names the lookup, and says if it was added as a test.
    pub(super) fn the_lookup(&self) -> String {
        if self.is_test() {
            say!(self.language, "a test lookup", "测试查找")
        } else {
            say!(self.language, "the lookup", "查找")
        }
    }

    pub(super) fn successful_lookup(&self, p: ProcessId, anyway: &str) -> Clause {
        let lookup = self.the_lookup();
        Clause::new(say!(self.language, "{lookup} finds {p}{anyway}", "{lookup}{anyway}到达了 {p}"))
    }

    /// Says that a get has its answer, which is that there is no value.
    pub(super) fn empty_get(&self, Lookup { trace, .. }: &Lookup) -> Option<Clause> {
        let language = self.language;
        if !trace.is_absent || trace.status != LookupStatus::Correct {
            return None;
        }

        Some(Clause::new(match trace.owner.map(ProcessId) {
            Some(owner) => say!(
                language,
                "the get reaches {owner}, which has no value for the key",
                "读取到达了 {owner}，但这个键没有值"
            ),
            None => say!(
                language,
                "the nodes closest to the key have no value for it",
                "离这个键最近的节点都没有它的值"
            ),
        }))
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
        let (origin, missed) = (lookup.origin(), self.names(lookup.missed));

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

    /// Says that the node which the picture shows as new has joined.
    pub(super) fn join_of_newcomer(&self) -> Option<String> {
        let (space, language) = (id_space(self.now)?, self.language);
        let view = self.replay()?.overlay_view(&space, language);
        let p = ProcessId(view.newcomer.filter(|p| view.nodes[*p as usize].is_member)?);

        let Some(join) = view.join.filter(|join| join.node == p.0) else {
            return Some(say!(language, "{p} has joined.", "{p} 已加入。"));
        };
        let suppliers = list(language, join.suppliers.iter().map(|it| ProcessId(it.node)));
        Some(say!(
            language,
            "{p} has joined, and copied its tables from {suppliers}.",
            "{p} 已加入，它的路由状态复制自 {suppliers}。"
        ))
    }

    pub(super) fn route(&self) -> Option<String> {
        let lookup @ Lookup { trace, .. } = self.analysis.trial.lookup.as_ref()?;
        let language = self.language;

        let baseline = self.analysis.baseline.as_ref().and_then(|it| it.lookup.as_ref());
        let former = baseline.and_then(|it| it.trace.owner).filter(|it| Some(*it) != trace.owner);
        if let Some(p) = former.map(ProcessId).filter(|p| !self.now.running().contains(*p)) {
            let owner = ProcessId(trace.owner?);
            let succession = say!(
                language,
                "{owner} answers for the key in place of {p}.",
                "{owner} 接替 {p} 负责这个键。"
            );
            return Some(self.join([self.unanswered_hops(), Some(succession)]));
        }

        let text = self.join([self.way(lookup), self.unanswered_hops()]);
        (!text.is_empty()).then_some(text)
    }

    /// Says which nodes the lookup has reached.
    fn way(&self, lookup: &Lookup) -> Option<String> {
        let (language, origin, hops) = (self.language, lookup.origin(), &lookup.trace.hops);
        let nodes = list(language, hops.iter().map(|(_, to)| ProcessId(*to)));
        let is_path = hops.windows(2).all(|pair| pair[0].1 == pair[1].0);
        let is_iterative = hops.iter().all(|(from, _)| *from == origin.0);

        Some(match hops.len() {
            // The hops leave out the requests that got no answer, and would make it seem quick.
            0 | 1 if lookup.has_missed_node() => return None,
            0 => say!(language, "{origin} knew the answer itself.", "{origin} 自己就知道答案。"),
            1 => say!(language, "It took one hop from {origin}.", "从 {origin} 出发，只用了一跳。"),
            _ if is_path => say!(
                language,
                "From {origin} it went to {nodes}.",
                "它从 {origin} 出发，经过了 {nodes}。"
            ),
            _ if is_iterative => {
                say!(language, "{origin} asked {nodes}.", "{origin} 询问了 {nodes}。")
            }
            _ => say!(
                language,
                "From {origin} it took several routes, which reached {nodes}.",
                "它从 {origin} 出发，分几路到达了 {nodes}。"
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
        Some(self.join([(!silent.is_empty()).then_some(silence), retry]))
    }

    /// Describes a lookup that has found the right node.
    pub(super) fn finished_lookup(&self, lookup: &Lookup) -> Option<Clause> {
        if let Some(clause) = self.empty_get(lookup) {
            return Some(clause);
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
