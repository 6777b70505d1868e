//! Cache misses: threads record them, and every process evaluates them afterwards.

use crate::tables::splitmix64;
use crate::varint;

const RECENT_MISSES: usize = 256;

/// A transition that is not in the cache, as two numbers that the state space chooses.
pub type Miss = [u64; 2];

/// The misses of one chunk, in the order in which they occurred.
#[derive(Default)]
pub struct Misses {
    pub(crate) encoded: Vec<u8>,
    /// True if the state being listed had a miss.
    pub(crate) has_missed: bool,
    /// A direct-mapped cache of the recorded misses, which keeps out most repetitions.
    recent: Vec<Option<Miss>>,
}

impl Misses {
    /// Records a miss of the state being listed.
    #[cold]
    pub fn record(&mut self, miss @ [row, column]: Miss) {
        self.has_missed = true;
        self.recent.resize(RECENT_MISSES, None);
        let slot = splitmix64(row << 32 ^ column) as usize % RECENT_MISSES;
        if self.recent[slot].replace(miss) != Some(miss) {
            varint::write(&mut self.encoded, row);
            varint::write(&mut self.encoded, column);
        }
    }
}

/// Decodes the misses of several chunks.
pub(crate) fn decode(chunks: &[Vec<u8>]) -> Vec<Miss> {
    let mut misses = Vec::new();
    for mut bytes in chunks.iter().map(Vec::as_slice) {
        while !bytes.is_empty() {
            misses.push([varint::read(&mut bytes), varint::read(&mut bytes)]);
        }
    }
    misses
}
