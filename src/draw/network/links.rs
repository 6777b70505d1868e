//! Draws the network links, showing which are lossy, slow or cut.

use super::StageScene;
use super::band::{draw_band_captions, draw_bands};
use super::layout::{StageLayout, is_partitioned, partition_groups};
use super::regions::{draw_regions, place_region_names};
use super::selection::Selection;
use super::small_overlay::draw_id_space;
use super::track::Track;
use super::traffic::draw_traffic_count;
use crate::scene::element::{SvgElement, group_element, path_element, text_element};
use crate::scene::geometry::{Point, Rect, vector_length};
use crate::scene::id_spaces::id_space_of;
use crate::scene::path::{line_path, primitive_path};
use crate::scene::shape::end_bar_shape;
use crate::scene::text::text_width;
use bivalent_wire::words::{Language, Phrase, percent};
use bivalent_wire::{LinkQualityView, NetworkLinkView, RunView};
use bivalent_wire::{phrase, say};
use std::collections::BTreeSet;

const LINK_HINT: Phrase = phrase!(
    "Enter opens the menu; the arrow keys go to the other links.",
    "回车键打开菜单；方向键选择其他链路。"
);
const CUT: Phrase = phrase!("cut", "已切断");
const WORKS: Phrase = phrase!("works", "正常");

/// Network links with non-default loss or delay are labelled only if there are at most this many.
const MAX_LABELLED_LINKS: usize = 12;

/// A topology with at most this many links per process is drawn for any number of processes.
const MAX_SPARSE_DEGREE: usize = 2;

/// The font size of link labels.
const LABEL_SIZE: f64 = 11.0;

/// The candidate positions of a network link's label, as fractions of its length, in order of
/// preference.
const LABEL_POSITIONS: [f64; 7] = [0.3, 0.4, 0.22, 0.5, 0.6, 0.7, 0.8];

/// One direction of a link.
#[derive(Clone, Copy)]
struct DirectedLink {
    from: u32,
    to: u32,
    /// True if the protocol sends messages in this direction.
    used: bool,
    cut: bool,
    quality: LinkQualityView,
    /// True if the network link's loss, duplication, reordering or delay differs from the default.
    has_own_quality: bool,
}

impl DirectedLink {
    fn is_plain(self) -> bool {
        !self.cut && !self.has_own_quality
    }
}

/// The data from which the links are drawn.
struct LinkPainter<'a> {
    scene: &'a StageScene<'a>,
    view: &'a RunView,
    /// The groups of processes into which a partition splits the network.
    groups: Vec<Vec<u32>>,
}

/// The two layers below the processes. The arrows of messages pass between them.
pub struct LinkLayers {
    pub lines: SvgElement,
    pub labels: SvgElement,
}

/// Draws the regions of a partition, a quorum's band, an overlay's ring, the network links and
/// their losses.
pub fn draw_links(scene: &StageScene<'_>) -> LinkLayers {
    let StageScene { picture, language, highlights } = *scene;
    let view = &*picture.view;
    let groups = partition_groups(view);
    let cuts: BTreeSet<(u32, u32)> = view.cuts.iter().copied().collect();
    let mut pairs = visible_links(view, picture.shows_all_links(), &groups);
    pairs.retain(|(a, b)| !picture.omissions.hides_link(*a, *b));
    let entry =
        highlights.focused_link.filter(|entry| pairs.contains(entry)).or(pairs.first().copied());
    // Link labels go where the process labels leave space.
    let mut taken = picture.process_areas.clone();
    let labels = place_labels(picture, language, &mut taken);
    let drawing = LinkPainter { scene, view, groups };
    let pair = |&(a, b): &(u32, u32)| {
        let there = direction(view, &cuts, a, b);
        let back = direction(view, &cuts, b, a);
        drawing.pair(there, back, entry == Some((a, b)))
    };
    let links = group_element("links").with_children(pairs.iter().filter_map(pair));

    let regions = draw_regions(picture);
    let region_names = place_region_names(picture, &mut taken);
    let (ring, ring_labels) = id_space_of(view).and_then(|it| draw_id_space(scene, it)).unzip();

    let lines = regions.into_iter().chain(draw_bands(picture)).chain(ring).chain([links]);
    let labels = region_names
        .into_iter()
        .chain(draw_band_captions(picture))
        .chain(draw_traffic_count(picture))
        .chain(ring_labels)
        .chain(labels)
        .chain(picture.losses.iter().map(|mark| mark.draw(picture)));
    LinkLayers {
        lines: group_element("").with_key("links").with_children(lines),
        labels: group_element("").with_key("labels").with_children(labels),
    }
}

impl LinkPainter<'_> {
    /// Draws both directions of a network link: one line if both have default settings, otherwise
    /// one line each.
    fn pair(&self, there: DirectedLink, back: DirectedLink, entry: bool) -> Option<SvgElement> {
        let picture = self.scene.picture;
        let from = picture.position_of_process(there.from)?;
        let to = picture.position_of_process(there.to)?;
        let parted = there.cut && back.cut && is_partitioned(&self.groups, there.from, there.to);
        let thing = Selection::Link(there.from, there.to);
        let is_one_way = there.used != back.used;
        let plain = !is_one_way && there.is_plain() && back.is_plain();
        let ways = [there, back].into_iter().filter(|way| way.used || !is_one_way);
        let ways = ways.map(|direction| {
            let ends = if direction.from == there.from { (from, to) } else { (to, from) };
            directed_link(direction, &Track::new(ends.0, ends.1, picture.viewport.radius))
        });
        let whole = plain
            .then(|| path_element("link", line_path(from, to)).with_class(style(&there.quality)));
        let reach = path_element("link-reach", line_path(from, to))
            .with_attribute("role", "button")
            .with_attribute("aria-haspopup", "dialog")
            .with_attribute("tabindex", if entry { 0 } else { -1 })
            .with_attribute("aria-label", self.aria_label(there, back));
        // A challenge has no menus, so its links take no action.
        let is_in_challenge = picture.viewport.is_on_card && self.view.challenge.is_some();
        let name = format!("{}-{}", there.from, there.to);
        let link = group_element("link-of")
            .with_key(&name)
            .with_class_if(parted, "parted")
            .with_class_if(self.is_down(there.from) || self.is_down(there.to), "to-crashed")
            .with_class_if(self.scene.highlights.selected == Some(thing), "chosen")
            .with_attribute("data-link", name)
            .with_children(whole)
            .with_children(ways.filter(|_| !plain && !parted))
            .with_children((!is_in_challenge).then_some(reach));
        Some(link)
    }

    fn is_down(&self, id: u32) -> bool {
        self.scene.highlights.pending_effects.contains(&Selection::Process(id))
            || self.view.process(id).is_some_and(|process| process.status.is_down())
    }

    fn aria_label(&self, there: DirectedLink, back: DirectedLink) -> String {
        let language = self.scene.language;
        let one = |direction: DirectedLink| {
            let from = self.view.name(direction.from);
            let to = self.view.name(direction.to);
            let quality = describe_link_quality(language, &direction.quality);
            let state = match (direction.cut, quality.is_empty()) {
                (true, _) => CUT.say(language),
                (false, true) => WORKS.say(language),
                (false, false) => &quality,
            };
            say!(language, "link from {from} to {to}: {state}", "从 {from} 到 {to} 的链路：{state}")
        };
        let used = [there, back].into_iter().filter(|way| way.used || there.used == back.used);
        let said = used.map(one).collect::<Vec<_>>().join(say!(language, "; ", "；").as_str());
        let stop = say!(language, ". ", "。");
        format!("{said}{stop}{}", LINK_HINT.say(language))
    }
}

/// Draws one direction of a link, showing its quality and whether it is cut.
fn directed_link(direction: DirectedLink, way: &Track) -> SvgElement {
    let Track { from, to } = *way;
    let shape = match direction.cut {
        true => line_path(from, way.point_at(0.46)) + &line_path(way.point_at(0.54), to),
        false => line_path(from, to),
    };
    let cut = direction.cut.then(|| {
        path_element("cut", primitive_path(&end_bar_shape(from, way.point_at(0.46), 5.5)))
    });
    let is_plain = direction.is_plain();
    let line = path_element("link", shape)
        .with_class(style(&direction.quality))
        .with_class_if(!is_plain, "one-way");
    let head = path_element("link-head", way.arrowhead_path(6.0)).with_class_if(is_plain, "plain");
    group_element("").aria_hidden().with_children([line, head]).with_children(cut)
}

/// Returns the network links to draw: all faulty ones, and all that the protocol uses if there are
/// few processes or the topology is sparse.
pub fn visible_links(view: &RunView, mesh: bool, groups: &[Vec<u32>]) -> Vec<(u32, u32)> {
    let count = view.processes.len() as u32;
    let is_sparse = view.topology.len() <= MAX_SPARSE_DEGREE * view.processes.len();
    let used: Vec<(u32, u32)> = match view.topology.as_slice() {
        [] if mesh => (0..count).flat_map(|a| (a + 1..count).map(move |b| (a, b))).collect(),
        used if mesh || is_sparse => used.to_vec(),
        _ => Vec::new(),
    };
    let cuts: BTreeSet<(u32, u32)> = view.cuts.iter().copied().collect();
    let own = view.links.iter().map(|link| (link.from, link.to));
    let is_parted = |&(a, b): &(u32, u32)| cuts.contains(&(b, a)) && is_partitioned(groups, a, b);
    let torn = cuts.iter().copied().filter(|link| !is_parted(link));
    let pairs = used.into_iter().chain(own).chain(torn);
    let pairs: BTreeSet<(u32, u32)> = pairs.map(|(a, b)| (a.min(b), a.max(b))).collect();
    pairs.into_iter().collect()
}

fn direction(view: &RunView, cuts: &BTreeSet<(u32, u32)>, from: u32, to: u32) -> DirectedLink {
    let has_own_quality = view.links.iter().find(|link| (link.from, link.to) == (from, to));
    let mut quality = has_own_quality.map_or(view.quality, |link| link.quality);
    let has_own_quality = quality != view.quality;
    let ends = [from, to].into_iter().filter_map(|id| view.processes.get(id as usize));
    quality.slow += ends.map(|process| process.lag).sum::<u32>();
    let used = view.topology.is_empty() || view.topology.contains(&(from, to));
    DirectedLink { from, to, used, cut: cuts.contains(&(from, to)), quality, has_own_quality }
}

/// Returns the CSS classes of a link: dotted if it is lossy, dashed if it is slow.
fn style(quality: &LinkQualityView) -> &'static str {
    match (quality.loss > 0, quality.slow > 0) {
        (true, true) => "lossy slow",
        (true, false) => "lossy",
        (false, true) => "slow",
        (false, false) => "",
    }
}

/// Draws labels for the network links with non-default loss or delay, if there are few. Each
/// goes near its sender, clear of `taken`, to which its area is added. A label without room is omitted.
fn place_labels(
    picture: &StageLayout,
    language: Language,
    taken: &mut Vec<Rect>,
) -> Vec<SvgElement> {
    let StageLayout { view, viewport, .. } = picture;
    if view.links.len() > MAX_LABELLED_LINKS {
        return Vec::new();
    }

    let own = view.links.iter().filter(|link| link.quality != view.quality);
    let open = own.filter(|link| !view.cuts.contains(&(link.from, link.to)));
    let panel = viewport.content_area();
    let label = |link: &NetworkLinkView| {
        let at = |id: u32| picture.position_of_process(id);
        let way = Track::new(at(link.from)?, at(link.to)?, viewport.radius);
        let text = describe_link_quality(language, &link.quality);
        let half = text_width(&text, LABEL_SIZE) / 2.0 + 3.0;
        let (dx, dy) = ((way.to.x - way.from.x).abs(), (way.to.y - way.from.y).abs());
        let aside = (half * dy + 8.0 * dx) / vector_length(Point::new(dx, dy)).max(1.0);
        let is_free = |area: &Rect| panel.contains(area) && !area.intersects_any(taken);
        let areas = |aside| {
            LABEL_POSITIONS.map(|part| Rect::from_centre(way.point_beside(part, aside), half, 8.0))
        };
        let bounds = [aside, 0.0, -aside].into_iter().flat_map(areas).find(is_free)?;
        taken.push(bounds);
        let label = text_element("link-label", bounds.centre(), text);
        Some(label.with_attribute("dy", "0.36em").aria_hidden())
    };
    open.filter_map(label).collect()
}

/// Describes a network link's loss, duplication, reordering and delay: `10% lost, +20 ms`.
pub fn describe_link_quality(language: Language, quality: &LinkQualityView) -> String {
    let LinkQualityView { loss, duplicate, reorder, slow } = *quality;
    let mut words = Vec::new();
    if loss > 0 {
        let part = percent(loss);
        words.push(say!(language, "{part}% lost", "丢失 {part}%"));
    }
    if duplicate > 0 {
        let part = percent(duplicate);
        words.push(say!(language, "{part}% duplicated", "重复 {part}%"));
    }
    if reorder > 0 {
        let part = percent(reorder);
        words.push(say!(language, "{part}% reordered", "乱序 {part}%"));
    }
    if slow > 0 {
        words.push(say!(language, "+{slow} ms", "+{slow} 毫秒"));
    }
    words.join(&say!(language, ", ", "，"))
}

/// Returns the areas of the processes and their labels.
pub fn process_areas(picture: &StageLayout) -> Vec<Rect> {
    let radius = picture.viewport.radius + 6.0;
    let processes = picture.points.iter().map(|at| Rect::square(*at, radius));
    processes.chain(picture.taken.iter().copied()).collect()
}

/// Returns the areas of the labels that [`draw_links`] gives to links and partitions.
pub fn link_label_areas(picture: &StageLayout) -> Vec<Rect> {
    let mut taken = picture.process_areas.clone();
    place_labels(picture, picture.language, &mut taken);
    place_region_names(picture, &mut taken);
    taken.split_off(picture.process_areas.len())
}
