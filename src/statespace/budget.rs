//! The fault budget.

/// A fault budget: the maximum number of faults of each kind in one run. Also used for the cost of
/// a step.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Budget {
    /// Crashes with recovery.
    pub crashes: u8,
    /// Timeouts: timers that fire.
    pub timeouts: u8,
    /// Messages that are duplicated.
    pub duplicates: u8,
    /// Byzantine faults, all by the same process.
    pub lies: u8,
}

impl Budget {
    /// No faults.
    pub const NONE: Self = Self { crashes: 0, timeouts: 0, duplicates: 0, lies: 0 };

    /// Returns the budget that remains after `cost`, or `None` if `cost` exceeds it.
    pub fn pay(self, cost: Self) -> Option<Self> {
        Some(Self {
            crashes: self.crashes.checked_sub(cost.crashes)?,
            timeouts: self.timeouts.checked_sub(cost.timeouts)?,
            duplicates: self.duplicates.checked_sub(cost.duplicates)?,
            lies: self.lies.checked_sub(cost.lies)?,
        })
    }

    /// The maximum for each kind of fault.
    pub(crate) fn most(self, other: Self) -> Self {
        self.with(other, u8::max)
    }

    /// The minimum for each kind of fault.
    pub(crate) fn least(self, other: Self) -> Self {
        self.with(other, u8::min)
    }

    fn with(self, other: Self, pick: fn(u8, u8) -> u8) -> Self {
        let (ours, theirs) = (self.pack().to_le_bytes(), other.pack().to_le_bytes());
        let picked = std::array::from_fn(|kind| pick(ours[kind], theirs[kind]));
        Self::unpack(u32::from_le_bytes(picked))
    }

    /// Packs the budget into one word of a state vector.
    pub(crate) fn pack(self) -> u32 {
        u32::from_le_bytes([self.crashes, self.timeouts, self.duplicates, self.lies])
    }

    pub(crate) fn unpack(packed: u32) -> Self {
        let [crashes, timeouts, duplicates, lies] = packed.to_le_bytes();
        Self { crashes, timeouts, duplicates, lies }
    }
}
