//! Draws the messages that spread a membership event.

use super::RingPainter;
use super::lines::Line;
use crate::scene::geometry::{Point, Rect, Size, distance};
use bivalent_wire::overlays::routing::{TrailMessage, TrailStage, Transit};

/// A shorter arrow is omitted.
const MIN_LENGTH: f64 = 12.0;

impl RingPainter {
    /// Draws an arrow for each message, and names each stage once. `locate` returns a node's point
    /// and its angle in turns.
    pub fn trail(&mut self, messages: &[TrailMessage], locate: &dyn Fn(u32) -> (Point, f64)) {
        for stage in TrailStage::ALL {
            let follows_ring = stage == TrailStage::KeepAlive && self.radius > 0.0;
            let mut is_named = self.is_compact() && stage != TrailStage::ToSlice;
            for (transit, class) in
                [(Transit::Delivered, "id-trail"), (Transit::InFlight, "id-trail id-in-flight")]
            {
                let line = |message: &TrailMessage| {
                    let ((a, from), (b, to)) = (locate(message.from), locate(message.to));
                    (distance(a, b) >= MIN_LENGTH).then(|| match follows_ring {
                        true => self.around(from, (to - from + 0.5).rem_euclid(1.0) - 0.5),
                        false => self.across(a, b, true),
                    })
                };
                let alike = messages.iter().filter(|it| (it.stage, it.transit) == (stage, transit));
                let lines: Vec<Line> = alike.filter_map(line).collect();
                self.arrows.extend((!lines.is_empty()).then(|| Line::draw_all(&lines, class)));
                for Line { middles, .. } in lines.iter().rev().take(24) {
                    let is_long = distance(middles[0], middles[middles.len() - 1]) > 40.0;
                    let half = Size::new(38.0, 10.0);
                    let gap = if self.has_arrows_inside { -8.0 } else { 14.0 };
                    let outside = [self.beside(middles[0], gap, half)];
                    if follows_ring && !self.is_free(&Rect::around(outside[0], half)) {
                        continue;
                    }
                    let on = match follows_ring {
                        true => &outside,
                        false if is_long => &middles[..],
                        false => &[],
                    };
                    let title = stage.title().say(self.language);
                    is_named = is_named || self.pill("id-stage", title, on, middles[0]);
                }
            }
        }
    }
}
