//! Validity: only requests of clients are executed.

use super::{Deed, RequestId, Rule};
use crate::sim::{ProcessId, ProcessSet};
use bivalent_wire::property::VALIDITY;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};
use std::collections::BTreeMap;

/// Validity: every request that a correct replica executes was issued by a client.
#[derive(Clone, Debug, Default, Hash)]
pub struct Requested {
    /// The last timestamp of each client.
    issued: BTreeMap<ProcessId, u32>,
}

impl Rule for Requested {
    type Breach = RequestId;

    const NAME: &'static str = VALIDITY;

    const TITLE: Phrase = phrase!("validity", "有效性");

    fn hear(&mut self, p: ProcessId, deed: Deed, traitors: ProcessSet) -> Option<RequestId> {
        match deed {
            Deed::Issued { request, .. } => {
                self.issued.insert(p, request.timestamp);
                None
            }
            Deed::Executed { request: Some(request), .. } => {
                // A Byzantine client may have signed anything.
                let RequestId { client, timestamp } = request;
                let issued = self.issued.get(&client).is_some_and(|last| timestamp <= *last);
                (!issued && !traitors.contains(client)).then_some(request)
            }
            _ => None,
        }
    }

    fn broken(p: ProcessId, request: RequestId, language: Language) -> String {
        say!(
            language,
            "{p} executed {request}, which nobody had requested.",
            "{p} 执行了 {request}，而没有客户端提出过它。",
        )
    }

    fn kept(language: Language) -> String {
        say!(
            language,
            "Everything executed was requested by a client.",
            "执行的一切都由客户端提出。",
        )
    }
}
