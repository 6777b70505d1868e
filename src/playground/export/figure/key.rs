//! The key below a figure's pictures.

use super::pictures::{Canvas, Picture, margin};
use super::{Layout, WIDTHS};
use bivalent_draw::{Point, draw_key};
use bivalent_wire::words::Language;

/// The distance from the key to the caption.
const GAP: u32 = 8;

/// The key at each width. It changes only where playback stops, so that it does not flicker.
pub struct Key([Canvas; 2]);

impl Key {
    pub fn new(wide: u32, language: Language) -> Self {
        Self([wide, WIDTHS[1]].map(|width| Canvas::new((width, 0), language)))
    }

    /// Adds a frame. At a stop, it explains the latest frame of the pictures.
    pub fn add_frame(&mut self, pictures: &[Picture], is_stop: bool) {
        for (nth, canvas) in self.0.iter_mut().enumerate() {
            if !is_stop {
                canvas.repeat_frame();
                continue;
            }

            let explained = pictures.iter().filter_map(|picture| picture.canvases.get(nth));
            let entries = explained.flat_map(Canvas::key).collect();
            let width = canvas.size().width;
            let (key, height) = draw_key(entries, width - 2.0 * margin(width));
            canvas.grow_to(if height > 0.0 { height as u32 + GAP } else { 0 });
            canvas.named_still("key", key.translated_to(Point::new(margin(width), 0.0)));
        }
    }

    /// Puts the key below the layout of each width, unless it is empty.
    pub(super) fn append_to(self, layouts: &mut [Layout]) {
        for (layout, canvas) in layouts.iter_mut().zip(self.0) {
            if canvas.size().height > 0.0 {
                layout.stack(canvas.finish_without_view());
            }
        }
    }
}
