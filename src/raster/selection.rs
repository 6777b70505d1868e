//! Chooses the frames of a GIF, so that sites accept the file.
//!
//! The size of a frame is known only once it is drawn. So each frame is chosen in turn, from what
//! the earlier ones have cost and what remains of the limits.

/// A GIF has fewer frames than this, which is the limit of WeChat.
pub const FRAME_LIMIT: usize = 300;
/// A GIF has fewer bytes than this, which is GitHub's limit for images on other hosts.
pub const BYTE_LIMIT: usize = 5_000_000;

/// The number of frames at the start of a GIF that replace the whole picture.
const WHOLE_FRAMES: usize = 2;

/// Decides for each frame of an animation whether it is drawn or merged into the one before.
pub struct FrameSelection {
    /// For each frame, whether it is drawn at any cost.
    is_required: Vec<bool>,
    /// The fraction of a frame, in thousandths, that the merged frames have saved.
    credit: usize,
}

impl FrameSelection {
    /// Creates a selection among `count` frames that keeps the first, the last, and `stops`.
    pub fn new(count: usize, stops: &[usize]) -> Self {
        let is_required = |index: usize| index == 0 || index + 1 == count || stops.contains(&index);
        Self { is_required: (0..count).map(is_required).collect(), credit: 0 }
    }

    /// Returns whether to draw a frame, given the size of each frame that the file has so far.
    pub fn keeps(&mut self, index: usize, sizes: &[usize]) -> bool {
        if self.is_required[index] {
            return true;
        }
        let rest = &self.is_required[index..];
        let required = rest.iter().filter(|is_required| **is_required).count();
        let largest = sizes.iter().copied().max().unwrap_or(0);
        let partial = sizes.get(WHOLE_FRAMES..).unwrap_or_default();
        let mean = (partial.iter().sum::<usize>() / partial.len().max(1)).max(1);
        // A frame after merged ones changes more pixels than the mean.
        let reserve = required * largest.min(2 * mean) + 2 * largest;
        let bytes = BYTE_LIMIT.saturating_sub(sizes.iter().sum::<usize>() + reserve);
        let frames = (FRAME_LIMIT - 1).saturating_sub(sizes.len() + required).min(bytes / mean);
        self.credit += (frames * 1000 / (rest.len() - required)).min(1000);
        let keeps = self.credit >= 1000 && frames > 0;
        self.credit %= 1000;
        keeps
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the frames that are kept and the file's size. `cost` gives the size of a frame from
    /// its index and its distance to the previous one.
    fn select(
        count: usize,
        stops: &[usize],
        cost: fn(usize, usize) -> usize,
    ) -> (Vec<usize>, usize) {
        let mut selection = FrameSelection::new(count, stops);
        let (mut kept, mut sizes) = (Vec::new(), vec![60_000]);
        for index in 0..count {
            if selection.keeps(index, &sizes) {
                sizes.push(kept.last().map_or(60_000, |last| cost(index, index - last)));
                kept.push(index);
            }
        }
        (kept, sizes.iter().sum())
    }

    #[test]
    fn animation_within_the_limits_keeps_every_frame() {
        for count in [1, 2, 100, 298] {
            assert_eq!(select(count, &[], |_, _| 15_000).0.len(), count);
        }
    }

    #[test]
    fn long_animation_fits_and_keeps_its_stops_and_ends() {
        let costs: [fn(usize, usize) -> usize; 5] = [
            |_, _| 100,
            |_, _| 38_000,
            |_, distance| (20_000 * distance).min(70_000),
            |index, _| 1000 + 90 * index,
            |index, _| if index % 7 == 0 { 90_000 } else { 5000 },
        ];
        for (nth, cost) in costs.into_iter().enumerate() {
            for count in [299, 321, 1001] {
                let stops = [1, 2, 150, count - 3];
                let (kept, bytes) = select(count, &stops, cost);
                // The cover is a frame too.
                let frames = kept.len() + 1;
                assert!(frames < FRAME_LIMIT && bytes < BYTE_LIMIT, "{nth}: {frames} and {bytes}");
                assert!(frames > 280 || bytes > 4_000_000, "{nth}: {frames} and {bytes}");
                assert!([0, count - 1].iter().chain(&stops).all(|frame| kept.contains(frame)));
            }
        }
    }

    #[test]
    fn stops_are_kept_even_beyond_the_limits() {
        let stops: Vec<usize> = (0..100).map(|stop| stop * 5).collect();
        let (kept, bytes) = select(500, &stops, |_, _| 80_000);
        assert!(stops.iter().all(|stop| kept.contains(stop)) && kept.len() < 105);
        assert!(bytes > BYTE_LIMIT);
    }
}
