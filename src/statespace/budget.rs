//! The fault budget.

/// A fault budget: the maximum number of faults of each kind in one run. Also used for the cost of
/// a step.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct FaultCounts {
    /// The number of crashes, each followed by a recovery.
    pub crashes: u8,
    /// The number of timers that fire.
    pub timeouts: u8,
    /// The number of duplicated messages.
    pub duplicates: u8,
    /// The number of Byzantine faults, all by the same process.
    pub byzantine: u8,
}

impl FaultCounts {
    /// No faults.
    pub const NONE: Self = Self { crashes: 0, timeouts: 0, duplicates: 0, byzantine: 0 };

    /// The [mark](crate::Listing::marks) of a state whose run has used all timeouts. The lower bits
    /// are left to the state space.
    pub const NO_TIMEOUT_LEFT: u8 = 4;
    /// The mark of a state whose run has used all duplicates.
    pub const NO_DUPLICATE_LEFT: u8 = 8;

    /// Returns the marks of a state that has this budget left.
    pub fn marks(self) -> u8 {
        (u8::from(self.timeouts == 0) * Self::NO_TIMEOUT_LEFT)
            | (u8::from(self.duplicates == 0) * Self::NO_DUPLICATE_LEFT)
    }

    /// Returns the budget that remains after `cost`, or `None` if `cost` exceeds it.
    pub fn checked_sub(self, cost: Self) -> Option<Self> {
        Some(Self {
            crashes: self.crashes.checked_sub(cost.crashes)?,
            timeouts: self.timeouts.checked_sub(cost.timeouts)?,
            duplicates: self.duplicates.checked_sub(cost.duplicates)?,
            byzantine: self.byzantine.checked_sub(cost.byzantine)?,
        })
    }

    /// Returns the larger of the two counts for each kind of fault.
    pub(crate) fn max_each(self, other: Self) -> Self {
        self.combine(other, u8::max)
    }

    /// Returns the smaller of the two counts for each kind of fault.
    pub fn min_each(self, other: Self) -> Self {
        self.combine(other, u8::min)
    }

    fn combine(self, other: Self, pick: fn(u8, u8) -> u8) -> Self {
        let ours = self.pack().to_le_bytes();
        let theirs = other.pack().to_le_bytes();
        let picked = std::array::from_fn(|kind| pick(ours[kind], theirs[kind]));
        Self::unpack(u32::from_le_bytes(picked))
    }

    /// Packs the budget into one word of a state vector.
    pub(crate) fn pack(self) -> u32 {
        u32::from_le_bytes([self.crashes, self.timeouts, self.duplicates, self.byzantine])
    }

    pub(crate) fn unpack(packed: u32) -> Self {
        let [crashes, timeouts, duplicates, byzantine] = packed.to_le_bytes();
        Self { crashes, timeouts, duplicates, byzantine }
    }
}
