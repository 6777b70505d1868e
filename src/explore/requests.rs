//! What people ask of processes in a search at random.

use crate::run::Protocol;
use crate::sim::{Process, ProcessId, digest_of};
use std::sync::Arc;

/// How many kinds of requests a sample draws: more would hide everything else from most searches.
const DRAWN: usize = 2;

/// How many requests one process follows in a run.
pub(super) const MOST_ASKED: u8 = 3;

/// A request as in a link, and as the process takes it.
pub(super) type Request<P> = Arc<(String, <P as Process>::Input)>;

/// For each process the kinds of requests, each in all its forms. By default nobody asks.
pub(super) struct Requests<P: Process>(Vec<Vec<Vec<Request<P>>>>);

impl<P: Process> Default for Requests<P> {
    fn default() -> Self {
        Self(Vec::new())
    }
}

impl<P: Process> Requests<P> {
    pub fn of<Q: Protocol<Process = P>>(protocol: &Q, n: u32) -> Self {
        Self((0..n).map(|p| all(protocol, ProcessId(p), n)).collect())
    }

    /// Only a few kinds, the same for each process.
    pub fn sampled(self, seed: u64) -> Self {
        Self(self.0.into_iter().map(|kinds| sample(kinds, seed)).collect())
    }

    /// The kinds of requests to a process.
    pub fn to(&self, p: ProcessId) -> &[Vec<Request<P>>] {
        self.0.get(p.0 as usize).map_or(&[], Vec::as_slice)
    }
}

fn all<Q: Protocol>(protocol: &Q, p: ProcessId, n: u32) -> Vec<Vec<Request<Q::Process>>> {
    let all = protocol.about().inputs.iter().map(|form| {
        let numbers = match form.number {
            None => vec![String::new()],
            Some(_) if form.is_process => (0..n).map(|q| format!(".{q}")).collect(),
            // Each process is given another value, so that they can be told apart.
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

/// Always in the sample: the first kind (a command, a put), and the first without a number (a get).
fn sample<I>(kinds: Vec<Vec<Arc<(String, I)>>>, seed: u64) -> Vec<Vec<Arc<(String, I)>>> {
    let looks = kinds.iter().position(|kind| !kind[0].0.contains('.'));
    let count = kinds.len() as u64;
    let is_drawn = |kind| (0..DRAWN).any(|nth| digest_of(&(seed, nth)) as u64 % count == kind);
    let is_taken = |kind: usize| kind == 0 || Some(kind) == looks || is_drawn(kind as u64);
    kinds.into_iter().enumerate().filter(|(kind, _)| is_taken(*kind)).map(|(_, it)| it).collect()
}
