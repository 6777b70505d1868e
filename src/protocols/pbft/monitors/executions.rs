//! The requests that correct replicas have executed, which agreement and totality both compare.

use super::{ReplicationEvent, RequestId};
use crate::shared::common_order::CommonOrder;
use bivalent_engine::check::KeyValueOperation;
use bivalent_engine::sim::ProcessId;

/// The request executed at each sequence number. The operation is compared too, because a Byzantine
/// client can give two requests the same ID.
pub type Executions = CommonOrder<(Option<RequestId>, Option<KeyValueOperation>)>;

/// Updates `executions` with an event of replica `p`.
pub fn record(executions: &mut Executions, step: u32, p: ProcessId, event: ReplicationEvent) {
    match event {
        ReplicationEvent::Executed { sequence, request, operation, .. } => {
            executions.record(sequence, (p, step), (request, operation), ());
        }
        ReplicationEvent::LostStorage => executions.exclude_faulty(p),
        _ => {}
    }
}
