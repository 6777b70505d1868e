//! The value that processes propose, decide, read and write.

use std::fmt;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Value(pub u32);

impl Value {
    /// The start of a [`Self::placeholder`].
    pub const PREFIX: &'static str = "V";

    /// Returns the word, such as `V2`, that views replace by the value's name or number.
    pub fn placeholder(self) -> String {
        format!("{}{}", Self::PREFIX, self.0)
    }
}

impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.0)
    }
}
