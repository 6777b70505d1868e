//! The value that processes propose, decide, read and write.

use bivalent_wire::words::VALUE_MARK;
use std::fmt;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Value(pub u32);

/// Writes a placeholder, which views replace by the value's name or number.
impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{VALUE_MARK}{}", self.0)
    }
}
