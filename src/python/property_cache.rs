//! A cache of recent results of properties. A search evaluates a property for the same few values all
//! the time.
//!
//! A property is a pure function of its inputs, so the cache changes only the speed.

use crate::differences::runtime::Difference;
use crate::interpreter::{add_operations, operation_count};
use crate::observations::Observations;
use crate::program::{Program, TruthValues};
use crate::value::{Measure, Value, total_size};
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// The maximum size of the inputs of a cached call, in values.
const MAX_SIZE: u32 = 300;

/// The number of entries. A new one replaces the one with the same hash modulo this number.
const SLOTS: usize = 1024;

/// The inputs of a property function.
#[derive(PartialEq)]
pub struct PropertyCall {
    pub function: usize,
    /// The variables of any one process, which supply `n` and the settings.
    pub variables: Arc<[Value]>,
    pub processes: Value,
}

/// The differences from Python that a call has met, each after its line.
type Differences = BTreeSet<(u32, Difference)>;

struct Entry {
    call: PropertyCall,
    value: TruthValues,
    differences: Differences,
    operations: u64,
}

#[derive(Default)]
struct Cache {
    program: Option<Arc<Program>>,
    slots: Vec<Option<Entry>>,
}

thread_local! {
    static CACHE: RefCell<Cache> = RefCell::default();
}

/// Returns the truth values of a property from the cache, or else from `evaluate`. Both count the
/// same operations, and give the same differences.
pub fn get_or_evaluate<E>(
    program: &Arc<Program>,
    call: PropertyCall,
    evaluate: impl FnOnce(&PropertyCall, &Observations) -> Result<TruthValues, E>,
) -> (Result<TruthValues, E>, Differences) {
    let evaluate = |call: &PropertyCall| {
        // In a call of a property, only differences count.
        let observations = Observations::default();
        (evaluate(call, &observations), observations.differences())
    };
    if call.processes.size().values.saturating_add(total_size(&call.variables)) > MAX_SIZE {
        return evaluate(&call);
    }

    let mut hasher = MultiplyHasher(0);
    (call.function, &call.processes).hash(&mut hasher);
    CACHE.with_borrow_mut(|cache| {
        if !cache.program.as_ref().is_some_and(|cached| Arc::ptr_eq(cached, program)) {
            let slots = (0..SLOTS).map(|_| None).collect();
            *cache = Cache { program: Some(program.clone()), slots };
        }
        let slot = &mut cache.slots[(hasher.0 >> 32) as usize % SLOTS];
        if let Some(entry) = slot.as_ref().filter(|entry| entry.call == call) {
            add_operations(entry.operations);
            return (Ok(entry.value), entry.differences.clone());
        }

        let before = operation_count();
        let (result, differences) = evaluate(&call);
        if let Ok(value) = result {
            let operations = operation_count() - before;
            *slot = Some(Entry { call, value, differences: differences.clone(), operations });
        }
        (result, differences)
    })
}

/// A fast, weak hasher. A collision only causes a cache miss.
struct MultiplyHasher(u64);

impl Hasher for MultiplyHasher {
    fn finish(&self) -> u64 {
        self.0
    }

    fn write(&mut self, bytes: &[u8]) {
        for chunk in bytes.chunks(8) {
            self.write_u64(chunk.iter().fold(0, |word, byte| word << 8 | u64::from(*byte)));
        }
    }

    fn write_usize(&mut self, word: usize) {
        self.write_u64(word as u64);
    }

    fn write_u64(&mut self, word: u64) {
        self.0 =
            (self.0.rotate_left(23) ^ word).wrapping_add(1).wrapping_mul(0x9E37_79B9_7F4A_7C15);
    }
}
