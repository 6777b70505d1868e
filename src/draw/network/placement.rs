//! Finds a free spot for each message in flight.
//!
//! A token slides along its link until it covers nothing, and further if its name needs the room. If
//! some token finds no spot, messages of one kind on one link are bundled, and then all on that link.
//! A slow link has a single bundle in any case. Messages that are never delivered, or that a chapter
//! is not about, give way to the others.

use super::layout::StageLayout;
use super::marker::{is_routine, is_tampered_with};
use super::motion::Origin;
use super::name_tag::{NameTag, Side};
use super::small_overlay::has_arrow;
use super::track::Track;
use crate::scene::geometry::{Point, Rect, ring_offsets};
use bivalent_wire::MessageView;
use bivalent_wire::compact::CompactSort;

/// With more messages than this, those that are never delivered share a token.
const MAX_UNDELIVERED_APART: usize = 8;

/// This many messages of one kind on one link are bundled even if there is room.
const MIN_FORCED_BUNDLE: usize = 4;

/// The positions at which a message may wait, as fractions of the way to its receiver, in order of
/// preference.
const REST_POSITIONS: [f64; 13] =
    [0.46, 0.38, 0.54, 0.3, 0.62, 0.22, 0.7, 0.14, 0.78, 0.06, 0.86, 0.0, 0.94];

/// The distances by which a marker may move sideways and still touch its link.
const SIDESTEPS: [f64; 3] = [0.0, 9.0, -9.0];

/// The search around a link: (spacing of the rings, points per ring).
const RINGS: (f64, u32) = (8.0, 16);

/// On a shorter link of an overlay, a message may wait beside the ring.
const MAX_NEIGHBOUR_LINK: f64 = 60.0;

/// The minimum gap between two tokens.
const GAP: f64 = 1.0;

/// The least distance from a token's area to the edge of the panel, which leaves room for its tip.
const EDGE_GAP: f64 = 6.5;

/// The waiting position of a marker.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Spot {
    /// The fraction of the way to the receiver.
    pub part: f64,
    /// The displacement from the link.
    pub offset: Point,
}

impl Spot {
    pub(super) fn on(self, track: &Track) -> Point {
        track.point_at(self.part) + self.offset
    }
}

/// Messages on one link that share a marker.
pub struct Bundle {
    /// Indexes in `RunView::messages`, in order of arrival.
    pub members: Vec<usize>,
    pub spot: Spot,
    /// The side on which its name has room, if it needs one.
    pub side: Option<Side>,
    track: Track,
}

/// The rule by which messages on one link are bundled.
#[derive(Clone, Copy, PartialEq)]
enum Grouping {
    Separate,
    ByKind,
    ByLink,
}

/// True if one marker can stand for both messages.
fn look_alike(a: &MessageView, b: &MessageView) -> bool {
    (&a.kind, a.held, a.forged, a.label.accepts) == (&b.kind, b.held, b.forged, b.label.accepts)
        && (a.is_delayed, a.label.is_routine) == (b.is_delayed, b.label.is_routine)
        && (a.mark == b.mark || !a.label.terms.is_empty())
}

impl StageLayout {
    /// Bundles and places the messages that wait. `links` lists the messages of each link in order
    /// of arrival.
    pub(super) fn place_messages(&self, links: &[Vec<usize>], known: &[Origin]) -> Vec<Bundle> {
        let waits = |index: &usize| !self.moves_on_clock(&self.view.messages[*index]);
        let waiting = |link: &Vec<usize>| link.iter().copied().filter(waits).collect();
        let links: &[Vec<usize>] = &links.iter().map(waiting).collect::<Vec<_>>();

        let mut bundles = self.place_tokens(links, known);
        self.make_room_for_names(&mut bundles, known);
        bundles
    }

    fn place_tokens(&self, links: &[Vec<usize>], known: &[Origin]) -> Vec<Bundle> {
        let mut groupings = vec![Grouping::Separate; links.len()];
        loop {
            let full = match self.try_placing(links, &groupings, false, known) {
                Ok(bundles) => return bundles,
                Err(message) => links.iter().position(|link| link.contains(&message)),
            };
            match full.map(|link| &mut groupings[link]) {
                Some(grouping @ Grouping::Separate) => *grouping = Grouping::ByKind,
                Some(grouping @ Grouping::ByKind) => *grouping = Grouping::ByLink,
                _ => break,
            }
        }

        groupings.fill(Grouping::ByLink);
        self.try_placing(links, &groupings, true, known).unwrap_or_default()
    }

    /// True if a message has a small token, which it shares with the others on its link.
    pub(super) fn gives_way(&self, message: &MessageView) -> bool {
        let is_needless = self.view.messages.len() > MAX_UNDELIVERED_APART
            && self.omissions.is_undelivered(message)
            && !is_tampered_with(message);
        is_needless || self.omissions.is_aside(message)
    }

    /// True if a message in an overlay has neither an arrow nor a name, because it would cover what the
    /// picture is about.
    pub(super) fn recedes(&self, message: &MessageView) -> bool {
        self.view.overlay.as_ref().is_some_and(|space| {
            let is_split = self.id_layout().is_some_and(|layout| !layout.sides.is_empty());
            let is_upkeep = is_split && !has_arrow(space, message.from, message.to);
            let is_aside = is_upkeep || self.is_dimmed(message);
            is_routine(message) || is_aside && !is_tampered_with(message)
        })
    }

    /// Finds a spot for each bundle. Fails with the index of a message that has none, unless the
    /// tokens `may_leave` their links.
    fn try_placing(
        &self,
        links: &[Vec<usize>],
        groupings: &[Grouping],
        may_leave: bool,
        known: &[Origin],
    ) -> Result<Vec<Bundle>, usize> {
        let previous = |members: &[usize]| members.iter().find_map(|it| known[*it].rest);
        let groups = links.iter().zip(groupings).flat_map(|(link, it)| self.group(link, *it));
        // Messages that are already waiting choose first, so that they stay where they are.
        let (old, new): (Vec<_>, Vec<_>) = groups.partition(|members| previous(members).is_some());

        let mut bundles = Vec::new();
        let mut tokens = Vec::new();
        let mut names: Vec<Rect> = Vec::new();
        for members in old.into_iter().chain(new) {
            let message = &self.view.messages[members[0]];
            let Some(line) = self.track_between(message.from, message.to) else { continue };
            let track = line.shortened(self.radius);
            let previous = previous(&members);

            // A new token spares the names that are being read, if it can.
            let area = |spot: &Spot| self.token_area(message, spot.on(&track));
            let is_free = |spot: &Spot| self.has_room_for_token(&area(spot), &tokens);
            let spares_names =
                |spot: &Spot| previous.is_some() || !area(spot).intersects_any(&names);
            let spots = || self.spots(message, &track, previous, may_leave).filter(is_free);
            let spot = match spots().find(spares_names).or_else(|| spots().next()) {
                Some(spot) => spot,
                None if may_leave => Spot { part: REST_POSITIONS[0], ..Spot::default() },
                None => return Err(members[0]),
            };

            tokens.push(area(&spot));
            let Origin { side, is_named, .. } = known[members[0]];
            if is_named && let Some(tag) = self.wanted_name(message, members.len()) {
                let kept = self.name_areas(message, &tag).into_iter().find(|it| Some(it.0) == side);
                names.extend(kept.map(|(_, name)| name.translated_by(spot.on(&track))));
            }
            bundles.push(Bundle { members, spot, side: None, track });
        }
        Ok(bundles)
    }

    /// Chooses a side for each name. A token moves only if no token with its name has room.
    fn make_room_for_names(&self, bundles: &mut [Bundle], known: &[Origin]) {
        let first = |bundle: &Bundle| &self.view.messages[bundle.members[0]];
        bundles.compact_sort_by_key(|it| (is_routine(first(it)), !known[it.members[0]].is_named));

        // The areas of the tokens come first, in the order of the bundles, and those of the names follow.
        let token_area = |it: &Bundle| self.token_area(first(it), it.spot.on(&it.track));
        let mut areas: Vec<Rect> = bundles.iter().map(token_area).collect();
        let mut written: Vec<NameTag> = Vec::new();
        for (is_minor, may_move) in [(false, false), (false, true), (true, false)] {
            for (nth, bundle) in bundles.iter_mut().enumerate() {
                let (message, origin) = (first(bundle), known[bundle.members[0]]);
                if bundle.side.is_some() || is_minor != is_routine(message) {
                    continue;
                }
                let Some(tag) = self.wanted_name(message, bundle.members.len()) else { continue };
                if !origin.is_named && written.contains(&tag) && self.shares_name(message) {
                    continue;
                }

                let mut sides = self.name_areas(message, &tag);
                sides.compact_sort_by_key(|(side, _)| Some(*side) != origin.side);
                if self.runs_on_clock() && origin.side.is_some() {
                    sides.truncate(1);
                }
                let own = std::mem::take(&mut areas[nth]);
                let fit = |spot: Spot| {
                    let at = spot.on(&bundle.track);
                    let is_free = self.has_room_for_token(&self.token_area(message, at), &areas);
                    let side = self.free_side(&sides, spot, &bundle.track, &areas, origin.side);
                    Some((spot, side.filter(|_| is_free)?))
                };
                let spots = self.spots(message, &bundle.track, Some(bundle.spot), false);
                let found = spots.take(if may_move { usize::MAX } else { 1 }).find_map(fit);

                let Some((spot, (side, name))) = found else {
                    areas[nth] = own;
                    continue;
                };
                (bundle.spot, bundle.side) = (spot, Some(side));
                areas[nth] = token_area(bundle);
                areas.push(name);
                written.push(tag);
            }
        }
    }

    /// Returns one of `sides` on which a name has room at `spot`, and the area that it has there.
    /// After the side that it `had`, one that stays free on the way to the receiver is best.
    fn free_side(
        &self,
        sides: &[(Side, Rect)],
        spot: Spot,
        track: &Track,
        others: &[Rect],
        had: Option<Side>,
    ) -> Option<(Side, Rect)> {
        let halfway = Spot { part: f64::midpoint(spot.part, 1.0), ..spot }.on(track);

        let mut found = None;
        for &(side, beside) in sides {
            let area = beside.translated_by(spot.on(track));
            if !self.has_room_for_name(&area) || area.intersects_any(others) {
                continue;
            }
            if Some(side) == had || self.has_room_for_name(&beside.translated_by(halfway)) {
                return Some((side, area));
            }
            found = found.or(Some((side, area)));
        }
        found
    }

    fn group(&self, link: &[usize], grouping: Grouping) -> Vec<Vec<usize>> {
        let messages = &self.view.messages;
        let mut groups: Vec<Vec<usize>> = Vec::new();
        for &index in link {
            let is_alike = |other: usize| look_alike(&messages[index], &messages[other]);
            let shares_marker =
                self.is_queued(&messages[index]) || self.gives_way(&messages[index]);
            let grouping = if shares_marker { Grouping::ByLink } else { grouping };
            let joins = |first: usize| match grouping {
                Grouping::Separate => {
                    is_alike(first)
                        && link.iter().filter(|it| is_alike(**it)).count() >= MIN_FORCED_BUNDLE
                }
                Grouping::ByKind => is_alike(first),
                Grouping::ByLink => {
                    let marks = |it: usize| (messages[it].held, messages[it].forged);
                    marks(first) == marks(index)
                }
            };
            // A marker fades as a whole.
            let fate = |it| (self.omissions.is_undelivered(it), self.omissions.is_aside(it));
            let has_same_fate = |first: usize| fate(&messages[first]) == fate(&messages[index]);
            match groups.iter_mut().find(|group| has_same_fate(group[0]) && joins(group[0])) {
                Some(group) => group.push(index),
                None => groups.push(vec![index]),
            }
        }
        groups
    }

    /// Lists the spots for a token, as near to the `previous` one as possible. They are on its link,
    /// unless it `may_leave` that.
    fn spots(
        &self,
        message: &MessageView,
        track: &Track,
        previous: Option<Spot>,
        may_leave: bool,
    ) -> impl Iterator<Item = Spot> + use<> {
        // A message to oneself has no line, so it may wait anywhere near its process.
        let rings = match (may_leave, message.from == message.to) {
            (true, _) => 40,
            (false, true) => 7,
            (false, false) => 0,
        };
        let beside_ring = self.spots_beside_ring(track);
        let is_near = |spot: &Spot| {
            let is_on_link = spot.offset.x.abs().max(spot.offset.y.abs()) <= SIDESTEPS[1];
            rings > 0 || is_on_link || beside_ring.contains(spot)
        };
        let mut spots = Vec::from_iter(previous.filter(is_near));

        let mut parts = REST_POSITIONS;
        if let Some(Spot { part: wanted, .. }) = previous {
            parts.compact_sort_by(|a, b| (a - wanted).abs().total_cmp(&(b - wanted).abs()));
        }
        for aside in SIDESTEPS {
            let offset = track.point_beside(0.0, aside) - track.from;
            spots.extend(parts.map(|part| Spot { part, offset }));
        }
        spots.extend(beside_ring);

        let (spacing, points) = RINGS;
        let around = ring_offsets(rings, spacing, points);
        spots.into_iter().chain(around.map(|offset| Spot { part: REST_POSITIONS[0], offset }))
    }

    /// Returns spots for a message between neighbours of an overlay, whose link has no room for it.
    fn spots_beside_ring(&self, track: &Track) -> Vec<Spot> {
        let Some(layout) = self.id_layout().filter(|_| track.length() < MAX_NEIGHBOUR_LINK) else {
            return Vec::new();
        };
        let inward = layout.inward(track.point_at(0.5));
        let spot = |distance: f64| Spot { part: 0.5, offset: inward * distance };
        [20.0, 28.0, 36.0, 44.0, 56.0].map(spot).into()
    }

    fn has_room_for_token(&self, area: &Rect, others: &[Rect]) -> bool {
        self.viewport.bounds().contains(&area.grown_by(EDGE_GAP))
            && self.is_free(&area.grown_by(GAP), others)
    }

    /// True if an area is inside the panel and covers no process, no label and none of `others`.
    pub(super) fn is_free(&self, area: &Rect, others: &[Rect]) -> bool {
        self.viewport.content_area().contains(area) && self.covers_nothing(area, others)
    }

    pub(super) fn covers_nothing(&self, area: &Rect, others: &[Rect]) -> bool {
        let reach = self.viewport.radius + if self.viewport.has_side_space { 12.0 } else { 8.0 };
        !others.iter().chain(&self.taken).any(|other| other.intersects(area))
            && self.points.iter().all(|at| area.distance_to(*at) >= reach)
    }
}
