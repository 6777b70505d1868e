//! The palette that all frames of a GIF share.
//!
//! A figure has a few flat colours and many shades at the edges of shapes. Colours are added as
//! they first appear, so that the frames need only one pass. Flat colours are kept exactly. Shades
//! reuse a similar entry, and the tolerance grows as the palette fills.

use std::cmp::Reverse;
use std::collections::BTreeMap;

pub type Rgb = [u8; 3];

/// The index of pixels that keep their colour from the previous frame.
pub const TRANSPARENT: u8 = 0;
const CAPACITY: usize = 256;
/// The number of pixels in one frame from which a colour counts as flat.
const FLAT_PIXELS: u32 = 150;

pub struct Palette {
    colours: Vec<Rgb>,
    /// The index chosen for each colour so far.
    indices: BTreeMap<Rgb, u8>,
}

impl Default for Palette {
    fn default() -> Self {
        Self { colours: vec![[0; 3]], indices: BTreeMap::new() }
    }
}

impl Palette {
    /// Chooses an index for each new colour among `pixels`, the most frequent colours first.
    pub fn extend(&mut self, pixels: impl Iterator<Item = Rgb>) {
        let mut counts = BTreeMap::<Rgb, u32>::new();
        for colour in pixels.filter(|colour| !self.indices.contains_key(colour)) {
            *counts.entry(colour).or_default() += 1;
        }
        let mut counts: Vec<_> = counts.into_iter().collect();
        counts.sort_by_key(|(_, count)| Reverse(*count));
        for (colour, count) in counts {
            let index = self.choose(colour, count >= FLAT_PIXELS);
            self.indices.insert(colour, index);
        }
    }

    /// Returns the index of a colour that was passed to [`Self::extend`].
    pub fn index(&self, colour: Rgb) -> u8 {
        self.indices.get(&colour).copied().unwrap_or(TRANSPARENT)
    }

    pub fn bytes(&self) -> &[u8] {
        self.colours.as_flattened()
    }

    fn choose(&mut self, colour: Rgb, is_flat: bool) -> u8 {
        let tolerance = match self.colours.len() {
            CAPACITY.. => u8::MAX,
            ..224 if is_flat => 0,
            _ if is_flat => 6,
            ..128 => 10,
            128..192 => 20,
            _ => 40,
        };
        let entries = self.colours.iter().enumerate().skip(1);
        let nearest = entries.map(|(index, entry)| (distance(*entry, colour), index)).min();
        match nearest {
            Some((distance, index)) if distance <= tolerance => index as u8,
            _ => {
                self.colours.push(colour);
                (self.colours.len() - 1) as u8
            }
        }
    }
}

/// Returns the largest difference in any channel.
fn distance(a: Rgb, b: Rgb) -> u8 {
    a[0].abs_diff(b[0]).max(a[1].abs_diff(b[1])).max(a[2].abs_diff(b[2]))
}
