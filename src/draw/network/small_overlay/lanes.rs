//! The room below the tree, in which messages travel without crossing it. As in a sequence diagram,
//! each request of the latest lookup has a lane of its own.

use super::Painter;
use crate::network::track::Track;
use crate::scene::element::path_element;
use crate::scene::geometry::Point;
use crate::scene::path::line_path;
use crate::scene::ring_parts::{Line, RingPainter};
use bivalent_wire::overlays::identifiers::IdSpaceView;
use bivalent_wire::overlays::routing::{RoutedHop, Transit};
use bivalent_wire::say;

/// The distance between two lanes, if there is room.
const MAX_PITCH: f64 = 30.0;

#[derive(Clone, Debug, PartialEq)]
pub struct Lanes {
    top: f64,
    pitch: f64,
    /// The sender and the receiver of each request of the lookup.
    requests: Vec<[u32; 2]>,
    /// The number of lanes below those of the lookup, which all other messages share.
    shared: u32,
}

impl Lanes {
    pub(super) fn new(space: &IdSpaceView, top: f64, bottom: f64) -> Self {
        let requests: Vec<_> = space.shown_route().iter().map(|hop| [hop.from, hop.to]).collect();
        let (height, used) = (bottom - top, requests.len() as f64);
        let pitch = (height / (used + 1.3)).clamp(1.0, MAX_PITCH);
        Self { top, pitch, requests, shared: (height / pitch - used - 0.3).max(1.0) as u32 }
    }

    /// Returns the vertical position of the messages between two processes.
    fn level(&self, from: u32, to: u32) -> f64 {
        let own = self.requests.iter().position(|ends| *ends == [from, to] || *ends == [to, from]);
        let lane = own.unwrap_or(self.requests.len() + ((from + to) % self.shared) as usize);
        self.top + (lane as f64 + 0.7) * self.pitch
    }

    /// Returns the track from one process to another. `points` are those of all processes.
    pub(in crate::network) fn track(&self, points: &[Point], from: u32, to: u32) -> Option<Track> {
        let end = |p: u32| Some(Point::new(points.get(p as usize)?.x, self.level(from, to)));
        Some(Track { from: end(from)?, to: end(to)? })
    }
}

impl Painter<'_> {
    /// Draws the requests of the lookup, and a line from each node down to its lowest message.
    pub(super) fn lanes(&mut self, lanes: &Lanes) {
        let (view, points) = (&self.picture.view, &self.picture.points);
        let mut links = lanes.requests.clone();
        let labelled = view.messages.iter().filter(|message| !self.picture.recedes(message));
        links.extend(labelled.map(|message| [message.from, message.to]));
        links.extend(view.losses.iter().map(|loss| [loss.from, loss.to]));
        let mut lines = String::new();
        for (node, at) in (0..).zip(points) {
            let own = links.iter().filter(|ends| ends.contains(&node));
            if let Some(lowest) = own.map(|[from, to]| lanes.level(*from, *to)).reduce(f64::max) {
                let top = if self.layout.is_home[node as usize] { lanes.top } else { at.y };
                lines += &line_path(Point::new(at.x, top), Point::new(at.x, lowest + 6.0));
            }
        }
        self.pen.shapes.push(path_element("id-leader-line", lines));
        for (number, hop) in (1..).zip(self.space.shown_route()) {
            if let Some(track) = lanes.track(points, hop.from, hop.to) {
                self.request(number, hop, track);
            }
        }
    }

    /// Draws a request with the longest label that fits on its arrow or beside it.
    fn request(&mut self, number: u32, hop: &RoutedHop, track: Track) {
        let line = Line::straight(track.from, track.to);
        self.pen.hop_arrow(&line, hop.transit);
        let rule = &hop.choice.rule;
        let full = hop.choice.referrer.map(|referrer| {
            let name = self.name(referrer as usize);
            say!(self.language, "{rule}, named by {name}", "{rule}，由 {name} 给出")
        });
        let class = if hop.transit == Transit::Lost { "id-rule id-lost" } else { "id-rule" };
        let (left, right) = (track.from.x.min(track.to.x), track.from.x.max(track.to.x));
        for text in full.into_iter().chain([rule.clone(), number.to_string()]) {
            let reach = RingPainter::pill_half(&text).width + 12.0;
            let mut centres = line.middles.clone();
            centres.retain(|at| (left + reach..right - reach).contains(&at.x));
            centres.extend([right + reach, left - reach].map(|x| Point::new(x, track.to.y)));
            if !text.is_empty() && self.pen.pill_at(class, &text, &centres).is_some() {
                break;
            }
        }
    }
}
