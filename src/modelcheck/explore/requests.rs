//! The client requests that a random search may issue.

use bivalent_engine::run::{InputSpec, Protocol};
use bivalent_engine::sim::{Process, ProcessId, digest_of};
use std::sync::Arc;

/// The number of kinds of client request that one random search draws. More would crowd out the
/// other moves.
const SAMPLED_KINDS: usize = 2;

/// A client request, both as text (for scenario URLs) and as parsed input for the process.
pub(super) type Request<P> = Arc<(String, <P as Process>::Input)>;

/// The requests that a search may make. By default there are none.
pub struct ClientRequests<P: Process> {
    /// The requests, indexed by process, kind of request and argument.
    kinds: Vec<Vec<Vec<Request<P>>>>,
}

impl<P: Process> Default for ClientRequests<P> {
    fn default() -> Self {
        Self { kinds: Vec::new() }
    }
}

impl<P: Process> ClientRequests<P> {
    pub fn from_protocol<Q: Protocol<Process = P>>(
        protocol: &Q,
        inputs: &[InputSpec],
        n: u32,
    ) -> Self {
        let kinds = (0..n).map(|p| parse_requests(protocol, inputs, ProcessId(p), n));
        Self { kinds: kinds.collect() }
    }

    /// Creates the requests for the buttons of a user's program. An argument may be a value or a
    /// process id, so each button is tried with all numbers below `n`.
    pub fn from_buttons<Q: Protocol<Process = P>>(
        protocol: &Q,
        buttons: &[InputSpec],
        n: u32,
    ) -> Self {
        let forms: Vec<_> =
            buttons.iter().map(|it| InputSpec { is_process: true, ..*it }).collect();
        Self { kinds: vec![parse_requests(protocol, &forms, ProcessId(0), n); n as usize] }
    }

    /// Keeps only a random sample of the kinds of request, the same sample for each process.
    pub fn sampled(self, seed: u64) -> Self {
        Self { kinds: self.kinds.into_iter().map(|kinds| sample(kinds, seed)).collect() }
    }

    /// Returns the requests that can be sent to `p`, grouped by kind.
    pub fn for_process(&self, p: ProcessId) -> &[Vec<Request<P>>] {
        self.kinds.get(p.0 as usize).map_or(&[], Vec::as_slice)
    }
}

fn parse_requests<Q: Protocol>(
    protocol: &Q,
    forms: &[InputSpec],
    p: ProcessId,
    n: u32,
) -> Vec<Vec<Request<Q::Process>>> {
    let all = forms.iter().map(|form| {
        let numbers = match form.number {
            None => vec![String::new()],
            Some(_) if form.is_process => (0..n).map(|q| format!(".{q}")).collect(),
            // Each process gets a different value, so that the values can be distinguished.
            Some(_) => vec![format!(".{}", form.high.saturating_sub(p.0))],
        };
        let texts = numbers.into_iter().map(|number| format!("{}{number}", form.name));
        let read = texts.filter_map(|text| {
            let input = protocol.parse_input(&text).ok()?;
            Some(Arc::new((text, input)))
        });
        read.collect::<Vec<_>>()
    });
    all.filter(|kind| !kind.is_empty()).collect()
}

/// Samples request kinds. Always includes the first kind (a command or a put) and the first one
/// without an argument (a get).
fn sample<I>(kinds: Vec<Vec<Arc<(String, I)>>>, seed: u64) -> Vec<Vec<Arc<(String, I)>>> {
    let read_kind = kinds.iter().position(|kind| !kind[0].0.contains('.'));
    let count = kinds.len() as u64;
    let is_drawn =
        |kind| (0..SAMPLED_KINDS).any(|nth| digest_of(&(seed, nth)) as u64 % count == kind);
    let is_taken = |kind: usize| kind == 0 || Some(kind) == read_kind || is_drawn(kind as u64);
    kinds.into_iter().enumerate().filter(|(kind, _)| is_taken(*kind)).map(|(_, it)| it).collect()
}
