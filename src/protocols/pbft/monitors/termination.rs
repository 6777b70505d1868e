//! Termination: every request is answered eventually.

use super::{Output, PbftProcess, ReplicationEvent, RequestId};
use crate::pbft::config::Config;
use crate::pbft::process::run_config;
use crate::pbft::termination::{can_complete_request, pending_request, wait_chain};
use bivalent_engine::check::{Monitor, PropertyVerdict, VerdictClaim, VerdictStatus};
use bivalent_engine::sim::{
    GlobalState, LocalState, ProcessId, ProcessSet, ProcessStatus, digest_of,
};
use bivalent_wire::property::TERMINATION;
use bivalent_wire::words::{Language, Phrase, list};
use bivalent_wire::{phrase, say};
use std::collections::{BTreeMap, BTreeSet};

/// Termination: every request of a correct client is answered eventually.
///
/// A finite run never violates it. It is impossible if too many replicas crashed permanently and
/// the messages in transit do not suffice. Otherwise an unanswered request leaves it not yet
/// satisfied (`Pending`).
#[derive(Clone, Debug, Default)]
pub struct RequestTermination {
    issued: BTreeMap<RequestId, u32>,
    answered: u32,
    /// The client that was answered in this step. It may have issued its next request already.
    served: Option<ProcessId>,
    faulty: ProcessSet,
    /// The step at which each process crashed permanently.
    stopped: BTreeMap<ProcessId, u32>,
}

impl RequestTermination {
    /// The pending requests of correct clients, including clients that may still recover.
    fn waiting(&self, engine: &dyn GlobalState<PbftProcess>) -> impl Iterator<Item = RequestId> {
        engine.ids().filter(|p| !self.faulty.contains(*p)).filter_map(|p| {
            let state = engine.state_of(p);
            pending_request(state).filter(|_| state.status != ProcessStatus::Stopped)
        })
    }

    /// Explains that too few replicas survive. Also returns the steps at which the others crashed.
    fn impossible(
        &self,
        engine: &dyn GlobalState<PbftProcess>,
        language: Language,
    ) -> (String, Vec<u32>) {
        let Config { replicas, quorum, .. } = *run_config(engine);
        let of_replica = |(p, _): &(&ProcessId, &u32)| p.0 < replicas;
        let gone: Vec<(&ProcessId, &u32)> = self.stopped.iter().filter(of_replica).collect();
        let who = list(language, gone.iter().map(|(p, _)| p));
        let why = match replicas - gone.len() as u32 {
            0 => say!(language, "Every replica crashed permanently.", "所有副本都已永久崩溃。",),
            1 => say!(
                language,
                "{who} crashed permanently: {quorum} of {replicas} replicas are needed, and only one is left.",
                "{who} 已永久崩溃：需要 {replicas} 个副本中的 {quorum} 个，而只剩下 1 个。",
            ),
            left => say!(
                language,
                "{who} crashed permanently: {quorum} of {replicas} replicas are needed, and only {left} are left.",
                "{who} 已永久崩溃：需要 {replicas} 个副本中的 {quorum} 个，而只剩下 {left} 个。",
            ),
        };
        (why, gone.into_iter().map(|(_, step)| *step).collect())
    }
}

/// Describes the messages that a request is waiting for.
fn describe_wait(
    engine: &dyn GlobalState<PbftProcess>,
    request: RequestId,
    language: Language,
) -> String {
    let client = request.client;
    if engine.state_of(client).status.is_down() {
        return say!(
            language,
            "{request}: {client} is down, and will retry if it restarts",
            "{request}：{client} 已崩溃，如果重启，会重发请求",
        );
    }
    let waits = wait_chain(engine, request);
    let waits: Vec<String> = waits.iter().map(|one| one.describe(engine, language)).collect();
    if waits.is_empty() {
        return say!(language, "{request}: no reply yet", "{request}：尚无应答");
    }
    let waits = waits.join(&say!(language, ", ", "，"));
    say!(language, "{request}: {waits}", "{request}：{waits}")
}

impl Monitor<PbftProcess> for RequestTermination {
    fn property(&self) -> (&'static str, Phrase) {
        (TERMINATION, phrase!("termination", "可终止性"))
    }

    fn on_output(&mut self, step: u32, p: ProcessId, output: &Output) {
        match output.event() {
            Some(ReplicationEvent::Issued { request, .. }) => {
                self.issued.entry(request).or_insert(step);
            }
            Some(ReplicationEvent::Accepted { request, .. }) => {
                self.answered += 1;
                self.served = Some(request.client);
                self.issued.retain(|known, _| known.client != request.client);
            }
            Some(ReplicationEvent::LostStorage) => {
                self.faulty.insert(p);
            }
            _ => {}
        }
    }

    fn on_step_start(&mut self, _: Option<ProcessId>) {
        self.served = None;
    }

    fn waiting_processes(&self) -> ProcessSet {
        let clients = self.issued.keys().map(|it| it.client);
        let waits = |p: &ProcessId| Some(*p) != self.served && !self.stopped.contains_key(p);
        clients.filter(waits).collect::<ProcessSet>().without(self.faulty)
    }

    fn on_byzantine(&mut self, _: u32, p: ProcessId) {
        self.faulty.insert(p);
    }

    fn on_state(&mut self, step: u32, p: ProcessId, state: LocalState<'_, PbftProcess>) {
        if state.status == ProcessStatus::Stopped {
            self.stopped.entry(p).or_insert(step);
        }
    }

    fn status(&self, engine: &dyn GlobalState<PbftProcess>) -> VerdictStatus {
        let mut waiting = self.waiting(engine).peekable();
        if waiting.peek().is_none() {
            return VerdictStatus::Holds;
        }
        match waiting.all(|request| can_complete_request(engine, request)) {
            true => VerdictStatus::Pending,
            false => VerdictStatus::Impossible,
        }
    }

    fn verdict(
        &self,
        engine: &dyn GlobalState<PbftProcess>,
        language: Language,
    ) -> PropertyVerdict {
        let status = self.status(engine);
        let waiting: Vec<RequestId> = self.waiting(engine).collect();
        if status == VerdictStatus::Impossible {
            let (why, witness) = self.impossible(engine, language);
            return PropertyVerdict::new(status, why, &witness);
        }
        let why = match (status, self.answered) {
            (VerdictStatus::Holds, 0) => {
                say!(language, "No request is waiting.", "没有等待中的请求。")
            }
            (VerdictStatus::Holds, 1) => {
                say!(language, "The only request was answered.", "唯一的请求已得到应答。")
            }
            (VerdictStatus::Holds, answered) => say!(
                language,
                "No request is waiting; {answered} were answered.",
                "没有等待中的请求；已应答 {answered} 个。",
            ),
            _ => {
                let text = waiting.iter().take(2).map(|it| describe_wait(engine, *it, language));
                let text = text.collect::<Vec<_>>().join(&say!(language, "; ", "；"));
                say!(language, "{text}.", "{text}。")
            }
        };
        let steps: BTreeSet<u32> =
            waiting.iter().filter_map(|request| self.issued.get(request)).copied().collect();
        PropertyVerdict { status, why, witness: steps.into_iter().collect() }
    }

    fn claims(&self, engine: &dyn GlobalState<PbftProcess>) -> Vec<VerdictClaim> {
        if self.status(engine) != VerdictStatus::Pending {
            return Vec::new();
        }
        let is_up = |it: &RequestId| engine.state_of(it.client).status == ProcessStatus::Up;
        let waits = self.waiting(engine).filter(is_up).flat_map(|it| wait_chain(engine, it));
        waits.map(|wait| wait.claim()).collect()
    }

    fn fingerprint(&self) -> u128 {
        let issued: Vec<&RequestId> = self.issued.keys().collect();
        digest_of(&(issued, self.faulty))
    }
}
