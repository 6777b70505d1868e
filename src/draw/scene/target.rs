//! The places at which a click acts on a picture.

use super::geometry::Point;

/// The name of a process, or the arrow of a message.
#[derive(Clone, Debug, PartialEq)]
pub struct ClickTarget {
    /// A process as in `p0`, or a message as in `0-3`.
    pub item: String,
    /// The first and the last step at which an action on it is possible.
    pub steps: (u32, u32),
    /// The corners of a line through it.
    pub line: Vec<Point>,
}
