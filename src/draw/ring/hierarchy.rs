//! One-Hop's slices, units and leaders on a large ring, and the spread of a membership event.

use super::large_overlay::{LargeOverlay, turn_of};
use crate::scene::element::term_class;
use crate::scene::ring_parts::{NodeName, RingPainter, Symbol};
use bivalent_wire::overlays::overlay::{DisseminationView, MembershipEventView, RingUnitView};
use bivalent_wire::overlays::routing::{TrailMessage, TrailStage, Transit};
use bivalent_wire::say;
use std::ops::Range;

/// The maximum number of One-Hop's nodes in sight, online or not, that are drawn one by one.
pub const MAX_HIERARCHY_DOTS: usize = 600;

pub(super) fn nodes_of(unit: &RingUnitView) -> Range<u32> {
    unit.first..unit.first + unit.count
}

impl LargeOverlay<'_> {
    /// True if the ring shows slices and units in place of their nodes.
    pub(super) fn is_aggregated(&self) -> bool {
        !self.view.arcs.is_empty() && self.radius > 0.0 && self.visible.len() > MAX_HIERARCHY_DOTS
    }

    pub(super) fn time(&self) -> u64 {
        self.moment.unwrap_or(u64::MAX)
    }

    /// True if the event's messages are drawn. A lookup would be lost among them.
    fn shows_messages(&self) -> bool {
        self.moment.is_some() || self.view.route.is_none() || self.hops.is_none()
    }

    /// Draws the event, the leaders and their legend, if the overlay has a hierarchy.
    pub(super) fn hierarchy(&self, pen: &mut RingPainter) {
        let Some(last) = self.view.arcs.last() else { return };
        let is_whole = self.visible.len() == self.outline.ids.len();
        let event = self.view.event.as_ref();
        let detailed = event.filter(|_| self.is_aggregated() && is_whole && self.shows_messages());
        if let Some(event) = detailed {
            self.slice_detail(pen, event);
        }
        if let Some(event) = event {
            self.informed_nodes(pen, event, last.unit + 1);
        }
        if self.radius > 0.0 {
            self.leaders(pen, last.slice + 1);
            self.explain_marks(pen, detailed.is_some());
        }
        if let Some(event) = event {
            self.subject(pen, event);
        }
        if self.shows_messages() {
            self.messages(pen);
        }
    }

    fn explain_marks(&self, pen: &mut RingPainter, has_detail: bool) {
        let language = self.language;
        let has_units = pen.has_room_for(self.view.arcs.len() as u32);
        pen.explain(Symbol::Disc("id-slice-leader"), &say!(language, "Slice leader", "切片领导者"));
        if has_units || has_detail {
            pen.explain(Symbol::DoubleCircle, &say!(language, "Unit leader", "单元领导者"));
            pen.explain(Symbol::Band("id-unit"), &say!(language, "Unit", "单元"));
        }
        let slice = format!("id-slice {}", term_class(1));
        pen.explain(Symbol::Band(&slice), &say!(language, "Slice", "切片"));
        if self.view.event.is_some() {
            pen.explain(Symbol::Disc("id-known"), &say!(language, "Knows", "已得知"));
            if self.is_aggregated() {
                pen.explain(Symbol::Band("id-some-know"), &say!(language, "Some know", "部分得知"));
            }
            pen.explain(Symbol::Disc("id-unaware"), &say!(language, "Not yet", "尚未得知"));
        }
        if !self.is_aggregated() {
            pen.explain(Symbol::Disc("id-offline"), &say!(language, "Offline", "离线"));
        }
        if !has_units && !has_detail {
            pen.explain(Symbol::None, &say!(language, "Zoom in to see units.", "放大后可见单元。"));
        }
    }

    fn leaders(&self, pen: &mut RingPainter, slices: u32) {
        let units = &self.view.arcs;
        if pen.has_room_for(units.len() as u32) {
            let leaders: Vec<u32> = units.iter().filter_map(|unit| unit.leader).collect();
            let radius = (1.5 * self.radius / units.len() as f64 - 2.0).clamp(1.0, pen.node_radius);
            let circles =
                [0.0, 2.5].map(|gap| self.discs("id-unit-leader", &leaders, radius + gap));
            pen.shapes.extend(circles);
        }
        let firsts = units.iter().filter(|unit| unit.unit == 0);
        let leaders: Vec<u32> = firsts.filter_map(|unit| unit.slice_leader).collect();
        let radius = (0.8 * self.radius / f64::from(slices)).clamp(1.5, pen.node_radius + 2.0);
        pen.shapes.push(self.discs("id-slice-leader", &leaders, radius));
    }

    /// Colours the nodes that know of the event, or else their units or slices.
    fn informed_nodes(&self, pen: &mut RingPainter, event: &MembershipEventView, per_slice: u32) {
        if !self.is_aggregated() {
            let stride = self.visible.len().div_ceil(8 * MAX_HIERARCHY_DOTS).max(1);
            for (class, knows) in [("id-unaware", false), ("id-known", true)] {
                let mut nodes: Vec<u32> = self.visible.iter().copied().step_by(stride).collect();
                nodes.retain(|node| event.knows(*node, self.time()) == Some(knows));
                pen.shapes.push(self.discs(class, &nodes, self.node_radius + 0.8));
            }
            return;
        }
        let units = &self.view.arcs;
        let per_part = if pen.has_room_for(units.len() as u32) { 1 } else { per_slice };
        let class = |part: &[RingUnitView]| {
            let nodes = part[0].first..nodes_of(&part[part.len() - 1]).end;
            match event.count_informed(nodes, self.time()) {
                (0, _) => None,
                (informed, all) if informed < all => Some("id-some-know"),
                _ => Some("id-all-know"),
            }
        };
        let classes: Vec<_> = units.chunks(per_part as usize).map(class).collect();
        let mut start = 0.0;
        for alike in classes.chunk_by(|first, second| first == second) {
            let end = start + alike.len() as f64 / classes.len() as f64;
            if let Some(class) = alike[0] {
                pen.band(class, (start, end));
            }
            start = end;
        }
    }

    /// Names the node that has joined or crashed.
    fn subject(&self, pen: &mut RingPainter, event: &MembershipEventView) {
        let (language, at) = (self.language, (self.position)(event.node));
        let note = match event.is_join {
            true => say!(language, "Joined", "已加入"),
            false => say!(language, "Crashed", "已崩溃"),
        };
        let name = NodeName::plain(self.outline.names().name(event.node));
        let label = pen.name(at, &NodeName { note: Some(note.clone()), ..name }, true);
        if label.is_none() {
            pen.explain(Symbol::Disc("id-subject"), &note);
        }
        pen.labels.extend(label.map(|label| label.with_class("on-route")));
        pen.encircle("id-subject", at);
    }

    fn messages(&self, pen: &mut RingPainter) {
        let time = self.time();
        let message = |sent: &DisseminationView| TrailMessage {
            from: sent.from,
            to: sent.to,
            stage: match sent.kind.as_str() {
                "across" => TrailStage::ToSlice,
                "to unit" => TrailStage::ToUnit,
                "keep-alive" => TrailStage::KeepAlive,
                _ => TrailStage::Report,
            },
            transit: if sent.arrived <= time { Transit::Delivered } else { Transit::InFlight },
        };
        let sent = self.view.wave.iter().filter(|message| message.sent <= time);
        let mut trail: Vec<_> = sent.map(message).collect();
        trail.retain(|message| message.stage == TrailStage::ToSlice || !self.is_aggregated());
        pen.trail(&trail, &|node| ((self.position)(node), turn_of(self.outline, node)));
    }
}
