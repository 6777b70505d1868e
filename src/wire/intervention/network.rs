//! Positions of processes and the fault rates of network links.

/// The position of a process in the drawing of the network. Distance determines latency.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct CanvasPosition {
    /// The horizontal position, from the left.
    pub x: i32,
    /// The vertical position, from the top.
    pub y: i32,
}

impl CanvasPosition {
    /// The width and height of the canvas.
    pub const SIZE: i32 = 1000;

    /// Euclidean distance, rounded down.
    pub fn distance(self, other: CanvasPosition) -> u64 {
        let dx = i64::from(self.x) - i64::from(other.x);
        let dy = i64::from(self.y) - i64::from(other.y);
        (dx * dx + dy * dy).unsigned_abs().isqrt()
    }
}

/// The fault rates of a network link, as probabilities in thousandths.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct LinkQuality {
    /// The probability that a message is lost.
    pub loss: u16,
    /// The probability that a message is duplicated.
    pub duplicate: u16,
    /// The probability that a message takes up to four times as long, so that later ones overtake it.
    pub reorder: u16,
}
