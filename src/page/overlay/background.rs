//! Paints all nodes of an overlay network, with a level of detail that depends on the zoom.
//!
//! Zoomed out, the ring is a histogram of node density and the plane has one pixel per node. Closer
//! in, each node is a dot, and is finally drawn with canvas strokes. Histograms,
//! pixels and small dots go into one pixel buffer.

use super::bitmap::PixelBuffer;
use super::brush::CanvasPainter;
use super::camera::{FULL_TURN, OverlayViewport};
use super::scene::{CULL_MARGIN, OverlayScene, PictureKind};
use bivalent_draw::{MAX_HIERARCHY_DOTS, PaletteColour, Point};
use std::f64::consts::TAU;

/// The maximum number of visible nodes that are drawn as dots.
const MAX_DOTS: usize = 4000;

/// The radius in pixels from which a node is drawn with canvas strokes, which allow dashes.
const MIN_STROKED_RADIUS: f64 = 4.0;

/// The maximum height of the ring's histogram, in pixels.
const HISTOGRAM_HEIGHT: f64 = 14.0;

/// The width of a histogram bin along the ring, in pixels.
const BIN_WIDTH: f64 = 3.0;

/// The nodes in sight, and the radius with which they were painted.
#[derive(Default)]
pub struct PaintedNodes {
    pub visible: Vec<u32>,
    pub radius: f64,
}

/// Paints the background canvas, which shows all nodes: small shapes into a pixel buffer, the rest
/// with canvas strokes.
pub struct BaseLayer<'a> {
    pub scene: &'a OverlayScene,
    pub painter: &'a CanvasPainter,
    pub viewport: &'a OverlayViewport,
    pub buffer: &'a mut PixelBuffer,
}

impl BaseLayer<'_> {
    /// Paints everything that does not change when the pointer moves.
    pub fn paint(&mut self) -> PaintedNodes {
        match self.scene.kind {
            PictureKind::Ring => self.paint_ring(),
            PictureKind::Plane => self.paint_plane(),
        }
    }

    fn paint_ring(&mut self) -> PaintedNodes {
        let visible = self.scene.visible_on_ring(self.viewport);
        let radius = (self.node_spacing(visible.len()) * 0.3)
            .min(self.viewport.scale * 0.045)
            .clamp(1.5, 6.0);
        let is_aggregated = !self.scene.view.arcs.is_empty() && visible.len() > MAX_HIERARCHY_DOTS;
        if radius < MIN_STROKED_RADIUS && !is_aggregated {
            self.painter.reset_buffer(self.buffer);
            if visible.len() > MAX_DOTS {
                self.paint_histogram(&visible);
            } else {
                self.paint_dots(&visible, radius);
            }
            self.painter.put_buffer(self.buffer);
        }
        self.paint_nodes(&visible, radius);
        PaintedNodes { visible, radius }
    }

    fn paint_plane(&mut self) -> PaintedNodes {
        let low = self.viewport.to_screen(Point::ZERO);
        let high = self.viewport.to_screen(Point::new(1.0, 1.0));
        let size = self.painter.size;
        let visible = self.scene.visible_in_plane(self.viewport);
        let area = (high.x - low.x).min(self.viewport.to_world(Point::ZERO).x.abs() + size.width)
            * (high.y - low.y).min(size.height);
        let apart = (area / visible.len().max(1) as f64).sqrt();
        let radius = (apart * 0.16).clamp(1.5, 8.0);
        if radius < MIN_STROKED_RADIUS {
            self.painter.reset_buffer(self.buffer);
            self.buffer.draw_rectangle(low, high, self.painter.rgb_of(PaletteColour::Rule));
            if visible.len() > MAX_DOTS {
                self.paint_points(&visible);
            } else {
                self.paint_dots(&visible, radius);
            }
            self.painter.put_buffer(self.buffer);
        } else {
            self.painter.draw_rectangle(low, high, PaletteColour::Rule);
        }
        self.paint_nodes(&visible, radius);
        PaintedNodes { visible, radius }
    }

    /// Draws the histogram around the ring: nodes that are up point outwards, those that are down
    /// inwards.
    fn paint_histogram(&mut self, visible: &[u32]) {
        let Some((from, length)) = self.viewport.visible_arc() else { return };
        let bins =
            ((self.viewport.scale * TAU * length / BIN_WIDTH).ceil() as usize).clamp(64, 16_384);
        let mut counts = vec![(0_u32, 0_u32); bins];
        for node in visible {
            let into = f64::from(self.scene.outline.ids[*node as usize]) / FULL_TURN - from;
            let into = if into < 0.0 { into + 1.0 } else { into };
            let bin = (into / length * bins as f64) as usize;
            let count = &mut counts[bin.min(bins - 1)];
            if self.scene.is_up(*node) { count.0 += 1 } else { count.1 += 1 }
        }
        let most = counts.iter().map(|(up, down)| up + down).max().unwrap_or(1).max(1);
        let unit = HISTOGRAM_HEIGHT / f64::from(most) / self.viewport.scale;
        let up = self.painter.rgb_of(PaletteColour::Faint);
        let down = self.painter.rgb_of(PaletteColour::Violated);
        for (bin, count) in counts.into_iter().enumerate() {
            let angle = (from + (bin as f64 + 0.5) / bins as f64 * length) * TAU;
            let (x, y) = (angle.sin(), -angle.cos());
            let foot = self.viewport.to_screen(Point::new(x, y));
            if !self.viewport.is_visible(foot, HISTOGRAM_HEIGHT * 2.0) {
                continue;
            }
            for (many, side, colour) in [(count.0, 1.0, up), (count.1, -1.0, down)] {
                let end = 1.0 + side * f64::from(many) * unit;
                if many > 0 {
                    let tip = self.viewport.to_screen(Point::new(x * end, y * end));
                    self.buffer.draw_line(foot, tip, BIN_WIDTH - 0.5, colour);
                }
            }
        }
    }

    /// Draws one pixel per node.
    fn paint_points(&mut self, visible: &[u32]) {
        let up = self.painter.rgb_of(PaletteColour::Foreground);
        // Half of One-Hop's nodes are always offline.
        let is_failure = self.scene.view.arcs.is_empty();
        let ink = if is_failure { PaletteColour::Violated } else { PaletteColour::Faint };
        let down = self.painter.rgb_of(ink);
        for node in visible {
            let colour = if self.scene.is_up(*node) { up } else { down };
            let at = self.viewport.to_screen(self.scene.position(*node));
            self.buffer.draw_pixel(at, colour);
        }
    }

    /// Draws one small dot per node.
    fn paint_dots(&mut self, visible: &[u32], radius: f64) {
        let up = self.painter.rgb_of(PaletteColour::Foreground);
        let down = self.painter.rgb_of(PaletteColour::Faint);
        for node in visible {
            let at = self.viewport.to_screen(self.scene.position(*node));
            if self.scene.is_up(*node) {
                self.buffer.draw_disc(at, radius, up);
            } else {
                self.buffer.draw_circle(at, (radius - 0.5).max(1.0), 1.0, down);
            }
        }
    }

    /// Draws the nodes that need canvas strokes: large ones, and those that drop messages.
    fn paint_nodes(&self, visible: &[u32], radius: f64) {
        let is_large = radius >= MIN_STROKED_RADIUS;
        if visible.len() > MAX_DOTS || (!is_large && self.scene.view.droppers.is_empty()) {
            return;
        }
        let jagged = radius.max(MIN_STROKED_RADIUS) + 2.0;
        for node in visible.iter().copied() {
            let at = self.viewport.to_screen(self.scene.position(node));
            if !self.viewport.is_visible(at, CULL_MARGIN) {
                continue;
            }
            match (self.scene.is_up(node), self.scene.drops_messages(node)) {
                (_, true) => self.painter.draw_jagged_disc(at, jagged, PaletteColour::Foreground),
                (true, _) if is_large => {
                    self.painter.draw_disc(at, radius, PaletteColour::Foreground)
                }
                (false, _) if is_large => {
                    self.painter.draw_dashed_circle(at, radius, PaletteColour::Muted)
                }
                _ => {}
            }
        }
    }

    /// Returns the average distance between `visible` nodes on the visible arc, in pixels.
    fn node_spacing(&self, visible: usize) -> f64 {
        let length = self.viewport.visible_arc().map_or(1.0, |(_, length)| length);
        self.viewport.scale * TAU * length / visible.max(1) as f64
    }
}
