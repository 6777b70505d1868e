//! Message digests: SHA-256, truncated to 128 bits.

use super::messages::Request;
use super::monitors::RequestId;
use super::state::ServiceState;
use bivalent_engine::check::{KeyValueOperation, StoreKey, Value};
use bivalent_engine::sim::{ProcessId, Signed};
use sha2::{Digest as _, Sha256};
use std::fmt;

/// Precedes the identifier of a request in a text. Views replace both by the request's letter. It is the
/// mark of a value twice, because a request and a value of the store can have the same number.
pub const REQUEST_MARK: &str = "\u{2060}\u{2060}";

/// Tells the identifier of a request from a value of the store.
const REQUEST_BIT: u32 = 1 << 31;

/// The digest of a request or a state. Displayed as its first four hexadecimal digits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Digest([u8; 16]);

impl Digest {
    /// The digest of the null request, which fills gaps and does nothing.
    pub const NULL: Self = Self([0; 16]);

    pub(super) fn from_bytes(bytes: &[u8]) -> Self {
        let whole = Sha256::digest(bytes);
        let mut cut = [0; 16];
        cut.copy_from_slice(&whole[..16]);
        Self(cut)
    }

    /// Returns the digest of a request's client, timestamp, operation and read-only flag. It
    /// excludes the designated replier, so it does not change on retransmission.
    pub fn of_request(request: &Signed<Request>) -> Self {
        let id = RequestId::of(request);
        Self::of_operation(id, request.operation, request.read_only)
    }

    /// Returns the digest of the request that has these parts.
    pub(super) fn of_operation(
        id: RequestId,
        operation: KeyValueOperation,
        read_only: bool,
    ) -> Self {
        let (kind, key, value) = encode_operation(operation);
        let mut bytes = [0; 15];
        bytes[0..4].copy_from_slice(&id.client.0.to_le_bytes());
        bytes[4..8].copy_from_slice(&id.timestamp.to_le_bytes());
        bytes[8..10].copy_from_slice(&[kind, key.0]);
        bytes[10..14].copy_from_slice(&value.to_le_bytes());
        bytes[14] = u8::from(read_only);
        Self::from_bytes(&bytes)
    }

    /// Returns the digest of a service state: the store and the last reply to each client.
    pub fn of_state(state: &ServiceState) -> Self {
        let mut bytes = Vec::with_capacity(12 + 8 * state.replies.len());
        state.store.0.iter().for_each(|value| bytes.extend(value.to_le_bytes()));
        for reply in &state.replies {
            bytes.extend(reply.timestamp.to_le_bytes());
            bytes.extend(reply.result.to_le_bytes());
        }
        Self::from_bytes(&bytes)
    }

    /// Returns the digest of an operation's result, which a replica can send in place of the
    /// result.
    pub fn of_result(result: u32) -> Self {
        Self::from_bytes(&result.to_le_bytes())
    }

    /// Returns a fabricated digest that matches no request or state.
    pub fn fabricated(by: ProcessId, number: u32) -> Self {
        Self::from_bytes(format!("{by} made up {number}").as_bytes())
    }

    /// Returns the first 64 bits, for equality checks.
    pub fn prefix_u64(self) -> u64 {
        let [a, b, c, d, e, f, g, h, ..] = self.0;
        u64::from_le_bytes([a, b, c, d, e, f, g, h])
    }
}

impl fmt::Display for Digest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Self::NULL => f.write_str("null"),
            Self([a, b, ..]) => write!(f, "{a:02x}{b:02x}"),
        }
    }
}

/// Returns the kind of an operation (0 for put, 1 for add, 2 for get), its key and its value.
pub(super) fn encode_operation(operation: KeyValueOperation) -> (u8, StoreKey, u32) {
    match operation {
        KeyValueOperation::Put(key, value) => (0, key, value),
        KeyValueOperation::Add(key, value) => (1, key, value),
        KeyValueOperation::Get(key) => (2, key, 0),
    }
}

/// Returns the identifier of a request, which a view replaces by a short number.
pub(super) fn display_value(digest: Digest) -> Option<Value> {
    let [a, b, c, d, ..] = digest.0;
    let identifier = REQUEST_BIT | (u32::from_be_bytes([a, b, c, d]) >> 1);
    (digest != Digest::NULL).then_some(Value(identifier))
}

/// Returns the number from 10 to 99 by which links name a request, unless an earlier request has
/// taken it. `None` if `value` identifies no request.
pub fn preferred_number(value: u32) -> Option<u32> {
    let first_byte = value.checked_sub(REQUEST_BIT)? >> 23;
    Some(10 + first_byte * 90 / 256)
}
