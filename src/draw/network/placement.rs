//! Finds a free spot for each message in flight.
//!
//! A named marker slides along its link until it covers nothing. If some marker finds no spot,
//! messages of one kind on one link are bundled. If that is not enough, the markers shrink to
//! tokens, then each link gets a single bundle, and finally a bundle shows only its size. A slow
//! link has a single bundle in any case. Messages that are never delivered, or that a chapter is
//! not about, give way to the others.

use super::layout::StageLayout;
use super::motion::Origin;
use super::pill::{Pill, PillForm, is_named_after_value, is_routine, is_tampered_with};
use super::small_overlay::has_arrow;
use super::track::Track;
use crate::scene::geometry::{Point, Rect, point_at_turn};
use bivalent_wire::MessageView;
use bivalent_wire::compact::CompactSort;

/// With more messages than this, their content is omitted.
const MAX_DETAILED_MESSAGES: usize = 8;

/// The area of the panel that each moving message needs for its name to be readable most of the time.
const AREA_PER_NAME: f64 = 24_000.0;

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

/// The minimum gap between two markers.
const GAP: f64 = 2.0;

/// The waiting position of a marker.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Spot {
    /// The fraction of the way to the receiver.
    pub part: f64,
    /// The displacement from the link.
    pub offset: Point,
}

/// Messages on one link that share a marker.
pub struct Bundle {
    /// Indexes in `RunView::messages`, in order of arrival.
    pub members: Vec<usize>,
    pub form: PillForm,
    pub spot: Spot,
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
        use PillForm::{Count, Detailed, Named, Token};
        let waits = |index: &usize| !self.moves_on_clock(&self.view.messages[*index]);
        let waiting = |link: &Vec<usize>| link.iter().copied().filter(waits).collect();
        let links: &[Vec<usize>] = &links.iter().map(waiting).collect::<Vec<_>>();
        let named: [(Grouping, &[PillForm]); 3] = [
            (Grouping::Separate, &[Detailed, Named]),
            (Grouping::Separate, &[Named]),
            (Grouping::ByKind, &[Named]),
        ];
        for (grouping, forms) in named.into_iter().skip(usize::from(!self.has_room_for_details())) {
            if let Ok(bundles) = self.try_placing(links, &vec![grouping; links.len()], forms, known)
            {
                return bundles;
            }
        }
        // Only the links without room for their tokens get a single bundle.
        let mut groupings = vec![Grouping::ByKind; links.len()];
        loop {
            let full = match self.try_placing(links, &groupings, &[Token], known) {
                Ok(bundles) => return bundles,
                Err(message) => links.iter().position(|link| link.contains(&message)),
            };
            match full.filter(|link| groupings[*link] == Grouping::ByKind) {
                Some(link) => groupings[link] = Grouping::ByLink,
                None => break,
            }
        }
        groupings.fill(Grouping::ByLink);
        let attempt = |form| self.try_placing(links, &groupings, &[form], known);
        attempt(Token).or_else(|_| attempt(Count)).unwrap_or_default()
    }

    fn labelled_count(&self) -> usize {
        let shown = self.view.messages.iter().filter(|it| !self.omissions.hides_message(it));
        shown.filter(|message| !is_routine(message) && !self.gives_way(message)).count()
    }

    /// True if a message shrinks to a dot, which it shares with the others on its link.
    pub(super) fn gives_way(&self, message: &MessageView) -> bool {
        let is_needless = self.view.messages.len() > MAX_DETAILED_MESSAGES
            && self.omissions.is_undelivered(message)
            && !is_tampered_with(message);
        is_needless || self.omissions.is_aside(message)
    }

    fn has_room_for_details(&self) -> bool {
        // A visitor who delivers messages by hand chooses by their ballots or terms.
        let is_needed = self.view.challenge.as_ref().is_some_and(|it| it.is_stepped());
        self.labelled_count() <= MAX_DETAILED_MESSAGES
            && (self.viewport.has_side_space || is_needed)
    }

    /// Returns the form of a marker that moves on the clock. It keeps its `previous` one.
    pub(super) fn moving_form(&self, previous: Option<PillForm>) -> PillForm {
        let room = self.viewport.width * self.viewport.height / AREA_PER_NAME;
        match previous {
            Some(form) if form != PillForm::Count => form,
            _ if self.labelled_count() as f64 > room => PillForm::Token,
            _ if self.has_room_for_details() => PillForm::Detailed,
            _ => PillForm::Named,
        }
    }

    /// True if a message in an overlay is a dot without an arrow, because it would cover what the
    /// picture is about.
    pub(super) fn recedes(&self, message: &MessageView) -> bool {
        self.view.overlay.as_ref().is_some_and(|space| {
            let is_split = self.id_layout().is_some_and(|layout| !layout.sides.is_empty());
            let is_upkeep = is_split && !has_arrow(space, message.from, message.to);
            let is_aside = is_upkeep || self.is_dimmed(message);
            is_routine(message) || is_aside && !is_tampered_with(message)
        })
    }

    /// Returns the marker for messages on one link.
    pub(super) fn pill(&self, members: &[usize], form: PillForm) -> Pill {
        let first = &self.view.messages[members[0]];
        // All links of a slow process have a queue, and they meet there, so words have no room.
        let is_queue = members.len() > 1 && self.is_queued(first);
        let form = if is_queue && form != PillForm::Count { PillForm::Token } else { form };

        let is_uniform = members.iter().all(|index| look_alike(first, &self.view.messages[*index]));
        let has_value =
            first.mark.is_some_and(|value| !is_named_after_value(&self.view, &first.title, value))
                || !first.label.terms.is_empty();
        // A challenge's texts refer to the messages by name.
        let needs_name = self.view.challenge.as_ref().is_some_and(|it| it.awaits_counted_move());
        let is_nameless =
            is_routine(first) || self.viewport.is_narrow() && has_value && !needs_name;
        let recedes = members.iter().all(|index| self.recedes(&self.view.messages[*index]));
        let is_small = members.len() == 1 && (is_routine(first) || form == PillForm::Count);
        if recedes || is_small || self.gives_way(first) {
            return Pill::dot(first, form);
        }
        match is_uniform && form != PillForm::Count {
            true if is_nameless => {
                Pill::new(&self.view, first, members.len(), PillForm::Token, self.language)
            }
            true => Pill::new(&self.view, first, members.len(), form, self.language),
            false => Pill::mixed(members.len(), first.held, form, self.language),
        }
    }

    /// Places each bundle in the first of `forms` that fits. Fails with the index of a message that
    /// finds no spot, but never for [`PillForm::Count`].
    fn try_placing(
        &self,
        links: &[Vec<usize>],
        groupings: &[Grouping],
        forms: &[PillForm],
        known: &[Origin],
    ) -> Result<Vec<Bundle>, usize> {
        let previous = |members: &[usize]| members.iter().find_map(|it| known[*it].rest);
        let mut groups = Vec::new();
        let mut new = Vec::new();
        for members in links.iter().zip(groupings).flat_map(|(link, it)| self.group(link, *it)) {
            // Messages that are already waiting choose first, so that they stay where they are.
            if previous(&members).is_some() { &mut groups } else { &mut new }.push(members);
        }
        groups.append(&mut new);
        let is_last_resort = forms == [PillForm::Count];
        let mut bundles = Vec::new();
        let mut areas = Vec::new();
        for members in groups {
            let find = |&form: &PillForm| {
                let found =
                    self.find_spot(&members, form, previous(&members), is_last_resort, &areas)?;
                Some((form, found))
            };
            let anywhere = (Spot { part: REST_POSITIONS[0], ..Spot::default() }, Rect::default());
            let found = forms.iter().find_map(find);
            let (form, (spot, area)) = found
                .or(is_last_resort.then_some((PillForm::Count, anywhere)))
                .ok_or(members[0])?;
            areas.push(area);
            bundles.push(Bundle { members, form, spot });
        }
        // A small marker grows if there is room after all.
        for (nth, bundle) in bundles.iter_mut().enumerate() {
            let larger: &[PillForm] = match bundle.form {
                PillForm::Count => &[PillForm::Named, PillForm::Token],
                PillForm::Token => &[PillForm::Named],
                _ => continue,
            };
            let own = std::mem::take(&mut areas[nth]);
            let find = |&form: &PillForm| {
                Some((
                    form,
                    self.find_spot(&bundle.members, form, Some(bundle.spot), false, &areas)?,
                ))
            };
            let (form, (spot, area)) =
                larger.iter().find_map(find).unwrap_or((bundle.form, (bundle.spot, own)));
            (bundle.form, bundle.spot, areas[nth]) = (form, spot, area);
        }
        self.name_all_or_none(&mut bundles);
        Ok(bundles)
    }

    /// Removes the names of a ring's messages if another of their kind has no room for its own. In
    /// a challenge, the only named message would look like the answer.
    fn name_all_or_none(&self, bundles: &mut [Bundle]) {
        let puzzle = self.view.challenge.as_ref().filter(|it| !it.is_guided);
        let awaits_move = puzzle.is_some_and(|it| it.awaits_counted_move());
        if !awaits_move || self.view.overlay.is_none() {
            return;
        }

        let kind = |bundle: &Bundle| &self.view.messages[bundle.members[0]].kind;
        let is_small = |bundle: &&Bundle| matches!(bundle.form, PillForm::Token | PillForm::Count);
        let nameless: Vec<_> = bundles.iter().filter(is_small).map(kind).collect();
        for bundle in bundles {
            if bundle.form == PillForm::Named && nameless.contains(&kind(bundle)) {
                bundle.form = PillForm::Token;
            }
        }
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
            let fate = |it: usize| {
                (
                    self.omissions.is_undelivered(&messages[it]),
                    self.omissions.is_aside(&messages[it]),
                )
            };
            let has_same_fate = |first: usize| fate(first) == fate(index);
            match groups.iter_mut().find(|group| has_same_fate(group[0]) && joins(group[0])) {
                Some(group) => group.push(index),
                None => groups.push(vec![index]),
            }
        }
        groups
    }

    /// Returns a free spot for a marker, and the area that it covers there. The spot is on the
    /// link, unless the marker `may_leave` it, and as near to the `previous` one as possible.
    fn find_spot(
        &self,
        members: &[usize],
        form: PillForm,
        previous: Option<Spot>,
        may_leave: bool,
        others: &[Rect],
    ) -> Option<(Spot, Rect)> {
        let message = &self.view.messages[members[0]];
        let track = self.track_between(message.from, message.to)?.shortened(self.radius);
        let bounds = self.pill(members, form).bounds(Point::ZERO).grown_by(GAP / 2.0);
        let fit = |spot: Spot| {
            let area = bounds.translated_by(track.point_at(spot.part)).translated_by(spot.offset);
            self.is_free(&area, others).then_some((spot, area))
        };
        // A message to oneself has no line, so it may wait anywhere near its process.
        let rings = match (may_leave, message.from == message.to) {
            (true, _) => 40,
            (false, true) => 7,
            (false, false) => 0,
        };
        let is_near =
            |spot: &Spot| rings > 0 || spot.offset.x.abs().max(spot.offset.y.abs()) <= SIDESTEPS[1];
        if let Some(found) = previous.filter(is_near).and_then(fit) {
            return Some(found);
        }
        let mut parts = REST_POSITIONS;
        if let Some(Spot { part: wanted, .. }) = previous {
            parts.compact_sort_by(|a, b| (a - wanted).abs().total_cmp(&(b - wanted).abs()));
        }
        for aside in SIDESTEPS {
            let Point { x, y } = track.point_beside(0.0, aside);
            let offset = Point::new(x - track.from.x, y - track.from.y);
            let found = parts.iter().find_map(|&part| fit(Spot { part, offset }));
            if found.is_some() {
                return found;
            }
        }
        if let Some(found) = self.spots_beside_ring(&track, form).into_iter().find_map(fit) {
            return Some(found);
        }
        let (spacing, points) = RINGS;
        (0..rings * points).find_map(|nth| {
            let radius = f64::from(1 + nth / points) * spacing;
            let Point { x, y } = point_at_turn(f64::from(nth % points) / f64::from(points));
            fit(Spot { part: REST_POSITIONS[0], offset: Point::new(x * radius, y * radius) })
        })
    }

    /// Returns spots for a message between neighbours of an overlay, whose link has no room for it.
    fn spots_beside_ring(&self, track: &Track, form: PillForm) -> Vec<Spot> {
        let Some(layout) = self.id_layout().filter(|_| track.length() < MAX_NEIGHBOUR_LINK) else {
            return Vec::new();
        };
        // In a hierarchy, many such messages travel at once, along arrows inside the ring.
        let has_slices = self.view.overlay.as_ref().is_some_and(|space| !space.regions.is_empty());
        let distances: &[f64] = match form {
            PillForm::Token if has_slices => &[20.0, 28.0, 36.0, 44.0],
            PillForm::Named | PillForm::Token if !has_slices => &[32.0, 44.0, 56.0, 68.0],
            _ => &[],
        };
        let Point { x, y } = layout.inward(track.point_at(0.5));
        distances.iter().map(|it| Spot { part: 0.5, offset: Point::new(x * it, y * it) }).collect()
    }

    /// True if an area is inside the panel and covers no process, no label and none of `others`.
    pub(super) fn is_free(&self, area: &Rect, others: &[Rect]) -> bool {
        let panel = Rect {
            min: Point::ZERO,
            max: Point::new(self.viewport.width, self.viewport.content_height()),
        };
        panel.contains(area) && self.covers_nothing(area, others)
    }

    pub(super) fn covers_nothing(&self, area: &Rect, others: &[Rect]) -> bool {
        let reach = self.viewport.radius + if self.viewport.has_side_space { 12.0 } else { 8.0 };
        !others.iter().chain(&self.taken).any(|other| other.intersects(area))
            && self.points.iter().all(|at| area.distance_to(*at) >= reach)
    }
}
