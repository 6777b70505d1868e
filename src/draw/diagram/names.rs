//! Wraps process names that are too long for one line, as those of a trace can be.

use super::camera::Camera;
use super::words::{Words, longest_word};
use crate::scene::geometry::Point;
use bivalent_wire::ProcessView;
use bivalent_wire::figure::MAX_NAME_CHARS;

/// The width of a name to the left of its line.
const SIDE_WIDTH: f64 = 130.0;
const MAX_TIERS: usize = 5;

/// The arrangement of long names in a diagram's margin.
pub struct LongNames {
    camera: Camera,
    /// The number of tiers among which the names alternate, so that their words stay whole.
    tiers: usize,
    /// The size of a tier along time.
    depth: f64,
}

impl LongNames {
    /// Returns `None` if all names are short.
    pub fn new(camera: &Camera, processes: &[ProcessView]) -> Option<Self> {
        processes.iter().find(|it| it.name.chars().count() > MAX_NAME_CHARS)?;
        // With hidden processes, any name may be in the first row, which has the least room.
        let rows = (0..).map(|row| if processes.len() == camera.rows { row } else { 0 });
        let all = || rows.clone().zip(processes);
        let mut names = Self { camera: *camera, tiers: 1, depth: 0.0 };
        for (row, process) in all().filter(|_| camera.time.is_down()) {
            let needed = longest_word(&process.name, names.font_size(), true);
            while names.tiers < MAX_TIERS && names.reach(row).iter().sum::<f64>() < needed {
                names.tiers += 1;
            }
        }
        let halves =
            all().map(|(row, it)| names.place(&it.name, row).0.half.turned(camera.time).width);
        Some(Self { depth: 2.0 * halves.fold(0.0, f64::max) + 3.0, ..names })
    }

    fn font_size(&self) -> f64 {
        if self.camera.row_height > 150.0 { 13.0 } else { 11.0 }
    }

    /// Returns the room for a name to the left and to the right of its line.
    fn reach(&self, row: usize) -> [f64; 2] {
        let reach = |rows: usize| (rows as f64 + 0.5).min(self.tiers as f64 / 2.0);
        [row, self.camera.rows.saturating_sub(row + 1)]
            .map(|it| reach(it) * self.camera.row_height - 2.0)
    }

    pub fn margin(&self) -> f64 {
        self.tiers as f64 * self.depth + 10.0
    }

    /// Returns a name's words and their centre on the screen.
    pub fn place(&self, name: &str, row: usize) -> (Words, Point) {
        let Camera { margins, time, .. } = self.camera;
        let line = self.camera.row_to_y(row);
        if !time.is_down() {
            let words = Words::within(name, 11.0, true, SIDE_WIDTH);
            let centre = Point::new(margins.names - 6.0 - words.half.width, line);
            return (words, centre);
        }
        let [left, right] = self.reach(row);
        let words = Words::within(name, self.font_size(), true, left + right);
        let x = line + (right - words.half.width).min(0.0).max(words.half.width - left);
        let y = margins.names - 4.0 - (row % self.tiers) as f64 * self.depth - words.half.height;
        (words, Point::new(x, y))
    }
}
