//! Pan and zoom for the ring and plane views of an overlay network: converts between world and
//! screen coordinates.

use bivalent_draw::{Point, Size};
use std::f64::consts::TAU;

/// The maximum zoom factor, at which a hundred thousand nodes are well apart.
const MAX_ZOOM: f64 = 40_000.0;

/// The zoom factor and the centre of the view.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct OverlayCamera {
    /// The zoom factor. At 1 the whole picture fits.
    pub zoom: f64,
    /// The centre of the view, in world coordinates.
    pub centre: Point,
}

/// A camera applied to a canvas of a given size.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct OverlayViewport {
    camera: OverlayCamera,
    pub size: Size,
    /// The number of pixels per world unit.
    pub scale: f64,
}

impl OverlayCamera {
    /// Creates a camera that shows the whole picture around `centre`.
    pub fn centred_on(centre: Point) -> Self {
        Self { zoom: 1.0, centre }
    }

    /// Returns the viewport for a canvas of `size` pixels. At zoom 1, `span` world units fit its
    /// shorter side.
    pub fn viewport(self, size: Size, span: f64) -> OverlayViewport {
        let scale = self.zoom * size.width.min(size.height) / span;
        OverlayViewport { camera: self, size, scale }
    }
}

impl OverlayViewport {
    /// Converts world coordinates to screen coordinates.
    pub fn to_screen(self, at: Point) -> Point {
        let middle = Point::new(self.size.width / 2.0, self.size.height / 2.0);
        (at - self.camera.centre) * self.scale + middle
    }

    /// Converts screen coordinates to world coordinates.
    pub fn to_world(self, Point { x, y }: Point) -> Point {
        let centre = self.camera.centre;
        Point::new(
            (x - self.size.width / 2.0) / self.scale + centre.x,
            (y - self.size.height / 2.0) / self.scale + centre.y,
        )
    }

    /// Returns the camera zoomed by `factor` around the screen point `here`.
    pub fn zoomed(&self, factor: f64, here: Point) -> OverlayCamera {
        let zoom = (self.camera.zoom * factor).clamp(1.0, MAX_ZOOM);
        let factor = zoom / self.camera.zoom;
        let anchor = self.to_world(here);
        let centre = self.camera.centre;
        let go = |anchor: f64, centre: f64| anchor - (anchor - centre) / factor;
        OverlayCamera { zoom, centre: Point::new(go(anchor.x, centre.x), go(anchor.y, centre.y)) }
    }

    /// Returns the camera panned by a distance in pixels.
    pub fn panned(&self, by: Point) -> OverlayCamera {
        let shift = Point::new(by.x / self.scale, by.y / self.scale);
        OverlayCamera { centre: self.camera.centre - shift, ..self.camera }
    }

    /// Returns true if a screen point is on the canvas or within `margin` pixels of it.
    pub fn is_visible(&self, Point { x, y }: Point, margin: f64) -> bool {
        x > -margin && y > -margin && x < self.size.width + margin && y < self.size.height + margin
    }

    /// Returns the start and the length of the part of the identifier ring that may be visible, in
    /// turns (fractions of a full circle) clockwise from the top. `None` if the ring is out of
    /// view.
    pub fn visible_arc(&self) -> Option<(f64, f64)> {
        let Point { x: dx, y: dy } = self.camera.centre;
        let far = dx.hypot(dy);
        let reach = self.size.width.hypot(self.size.height) / 2.0 / self.scale * 1.15;
        if (far - 1.0).abs() > reach {
            return None;
        }
        if reach >= 0.9 {
            return Some((0.0, 1.0));
        }
        let half = (reach / far.max(0.1)).min(1.0).asin().abs() / TAU + 0.01 * reach;
        let towards = angle_in_turns(Point::new(dx, dy));
        Some(((towards - half).rem_euclid(1.0), (2.0 * half).min(1.0)))
    }
}

/// The circumference of the identifier ring, counting only an identifier's top 32 bits.
pub const FULL_TURN: f64 = 4_294_967_296.0;

/// Returns the point on the unit circle for an identifier's top 32 bits, clockwise from the top.
pub fn point_on_ring(top: u32) -> Point {
    let angle = f64::from(top) / FULL_TURN * TAU;
    Point::new(angle.sin(), -angle.cos())
}

/// Returns the angle of a point, in turns (fractions of a full circle) clockwise from the top.
pub fn angle_in_turns(Point { x, y }: Point) -> f64 {
    (x.atan2(-y) / TAU).rem_euclid(1.0)
}

/// Returns the top 32 bits of the identifier at an angle on the ring, given as a fraction of a full
/// circle.
pub fn id_prefix_at(turn: f64) -> u32 {
    (turn.rem_euclid(1.0) * FULL_TURN) as u32
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn zoom_keeps_the_point_under_the_pointer() {
        let viewport =
            OverlayCamera::centred_on(Point::ZERO).viewport(Size::new(400.0, 300.0), 2.4);
        let here = Point::new(310.0, 40.0);
        let anchor = viewport.to_world(here);
        let nearer = viewport.zoomed(37.0, here).viewport(Size::new(400.0, 300.0), 2.4);
        let Point { x, y } = nearer.to_screen(anchor);
        assert!((x - here.x).abs() < 1e-6 && (y - here.y).abs() < 1e-6, "({x}, {y})");
    }

    #[test]
    fn visible_arc_contains_the_centre() {
        for top in [0, 1 << 20, 1 << 30, 3 << 30, u32::MAX] {
            for zoom in [1.0, 4.0, 60.0, 5_000.0] {
                let viewport = OverlayCamera { zoom, centre: point_on_ring(top) }
                    .viewport(Size::new(500.0, 400.0), 2.4);
                let (from, long) = viewport.visible_arc().expect("the ring is in the middle");
                let turn = f64::from(top) / FULL_TURN;
                let into = (turn - from).rem_euclid(1.0);
                assert!(into <= long, "{top} at {zoom}: {into} of {long}");
            }
        }
    }

    #[test]
    fn identifier_round_trips_through_its_position() {
        for top in [7, 1 << 28, 1 << 31, 0xf000_0000] {
            let found = id_prefix_at(angle_in_turns(point_on_ring(top)));
            assert!(found.abs_diff(top) < 16, "{top:x} {found:x}");
        }
    }
}
