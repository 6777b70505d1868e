//! Records the animated drawing of the network (the stage) as data for the exported HTML player.
//!
//! `draw::network` defines the drawing and how messages move, as it does for the page. Each step
//! stores only what changed, and equal elements are stored once.

use bivalent_draw::{
    KeyEntry, Look, Playhead, Point, PreviousFrame, Size, StageHighlights, StageLayout,
    StageMotion, StageScene, StageViewport, SvgElement, draw_arrows, draw_bare_message, draw_links,
    draw_message, draw_process, draw_still_timers, draw_tail, hatch_pattern, is_process_unchanged,
    network_key,
};
use bivalent_wire::words::Language;
use bivalent_wire::{IdentityRc, RunView};
use serde::Serialize;
use std::collections::BTreeMap;
use std::rc::Rc;

const LINK_LAYER: usize = 0;

/// The layer of the lines from the senders to the tokens. Each has the name of its message.
pub const TAIL_LAYER: usize = 1;

/// The layer of the processes and of all labels that stand still.
const LABEL_LAYER: usize = 2;

/// The topmost layer of a drawing, whose parts move.
pub const MOVING_LAYER: usize = 3;

/// An SVG element: its tag, its attribute names and values in alternation, its text, and the
/// indices of its children.
pub type SvgNode = (&'static str, Vec<String>, String, Vec<usize>);

/// The changes that one step makes to the drawing of the network.
#[derive(Default, Serialize)]
pub struct StageDelta {
    /// The redrawn parts: layer, name and SVG node index (`None` if the part was removed). The
    /// layers are network links, tails, processes and messages.
    pub parts: Vec<(usize, String, Option<usize>)>,
    /// The movements that differ from those of the previous step, by the ID of their message.
    pub moves: Vec<(String, Movement)>,
}

/// The movement of a message during one step.
#[derive(Clone, Copy, PartialEq, Serialize)]
pub struct Movement(
    /// The start and the end of the token, and the start of its tail, in tenths of a unit.
    pub [[i64; 2]; 3],
    /// The first and the last percent of the step in which its name is shown.
    pub [u8; 2],
);

/// The drawing of the network at one step, with its highlights.
struct StageSnapshot {
    picture: Rc<StageLayout>,
    marks: StageHighlights,
}

impl StageSnapshot {
    fn scene(&self, language: Language) -> StageScene<'_> {
        StageScene { picture: &self.picture, language, highlights: &self.marks }
    }
}

/// Records the drawing of the network step by step, for the exported HTML player.
#[derive(Default)]
pub struct StageRecorder {
    language: Language,
    size: (u32, u32),
    nodes: BTreeMap<SvgNode, usize>,
    /// The index of the SVG node that draws each part, keyed by the part's layer and name.
    parts: BTreeMap<(usize, String), usize>,
    /// The latest movement of each message.
    movements: BTreeMap<String, Movement>,
    drawn: PreviousFrame,
    before: Option<StageSnapshot>,
}

impl StageRecorder {
    pub fn new(size: (u32, u32), language: Language) -> Self {
        Self { language, size, ..Self::default() }
    }

    /// Records the next step and returns its changes. `process` is where the step occurred, if
    /// anywhere.
    pub fn record(
        &mut self,
        view: &IdentityRc<RunView>,
        look: Look,
        process: Option<u32>,
    ) -> StageDelta {
        let size = Size::new(f64::from(self.size.0), f64::from(self.size.1));
        let frame = StageViewport::new(size, &view.processes, look, 1.0);
        let [start, end] = [0.0, 1.0].map(|fraction| Playhead::within(view, fraction));
        // Every step of a figure must be readable as a still picture, which the clock's are not.
        let motion = StageMotion { playhead: start, playing: true, on_clock: false };
        let layout =
            StageLayout::new(view, frame, self.language, &[], None, Some(motion), &self.drawn);
        let marks = StageHighlights { hovered: process, ..StageHighlights::default() };
        let shot = StageSnapshot { picture: Rc::new(layout), marks };
        let moves = self.moves(&shot.picture, [start, end]);
        let cut = StageDelta { parts: self.changed_parts(&shot), moves };
        let positions = shot.picture.message_positions(end);
        self.drawn = PreviousFrame { layout: Some(shot.picture.clone()), playhead: end, positions };
        self.before = Some(shot);
        cut
    }

    /// Returns the key of the latest step. The picture of the workbench has legends of its own.
    pub fn key(&self) -> Vec<KeyEntry> {
        let shot = self.before.as_ref().filter(|shot| shot.picture.viewport.is_on_card);
        shot.map_or_default(|shot| network_key(&shot.scene(self.language)))
    }

    /// Returns all distinct SVG elements recorded, ordered by index.
    pub fn into_nodes(self) -> Vec<SvgNode> {
        let mut nodes: Vec<(usize, SvgNode)> =
            self.nodes.into_iter().map(|(node, index)| (index, node)).collect();
        nodes.sort_unstable_by_key(|(index, _)| *index);
        nodes.into_iter().map(|(_, node)| node).collect()
    }

    fn moves(&mut self, picture: &StageLayout, span: [Playhead; 2]) -> Vec<(String, Movement)> {
        let [starts, ends] = span.map(|at| picture.message_positions(at));
        let tenths = |Point { x, y }: Point| [x, y].map(|it| (it * 10.0).round() as i64);
        let before = std::mem::take(&mut self.movements);

        let mut moves = Vec::new();
        for channel in &picture.channels {
            for token in channel.tokens.iter().filter(|token| token.count > 0) {
                let index = token.message_index;
                let points = [starts[index], ends[index], channel.line.from].map(tenths);
                let name = token.name_moments().map_or([0.0; 2], |it| [*it.start(), *it.end()]);
                let percent = |step: f64| ((step - span[0].step).clamp(0.0, 1.0) * 100.0) as u8;
                let movement = Movement(points, name.map(percent));

                let id = &picture.view.messages[index].id;
                if points[0] != points[1] || before.get(id) != Some(&movement) {
                    moves.push((id.clone(), movement));
                }
                self.movements.insert(id.clone(), movement);
            }
        }
        moves
    }

    /// Returns the parts that are drawn differently than in the previous step.
    fn changed_parts(&mut self, shot: &StageSnapshot) -> Vec<(usize, String, Option<usize>)> {
        let scene = shot.scene(self.language);
        let mut now: BTreeMap<(usize, String), usize> = BTreeMap::new();
        let links = draw_links(&scene);
        now.insert((LINK_LAYER, "pattern".to_owned()), self.intern(hatch_pattern()));
        now.insert((LINK_LAYER, "links".to_owned()), self.intern(links.lines));
        now.insert((LABEL_LAYER, "labels".to_owned()), self.intern(links.labels));
        for one in &shot.picture.view.processes {
            let name = (LABEL_LAYER, format!("p{}", one.id));
            let is_alike = self.before.as_ref().is_some_and(|before| {
                is_process_unchanged(&before.scene(self.language), &scene, one.id)
            });
            let known = self.parts.get(&name).copied().filter(|_| is_alike);
            let drawn = || draw_process(&scene, one, "");
            let node = known.or_else(|| drawn().map(|element| self.intern(element)));
            now.extend(node.map(|node| (name, node)));
            if let Some(timers) = draw_still_timers(&shot.picture, one) {
                now.insert((LABEL_LAYER, format!("t{}", one.id)), self.intern(timers));
            }
        }
        for arrow in draw_arrows(&shot.picture) {
            let name = format!("way {}", arrow.key.as_deref().unwrap_or_default());
            now.insert((LINK_LAYER, name), self.intern(arrow));
        }
        for tail in shot.picture.drawn_tokens().filter_map(|it| draw_tail(&shot.picture, it)) {
            let name = tail.key.clone().unwrap_or_default();
            now.insert((TAIL_LAYER, name), self.intern(tail));
        }
        self.add_tokens(&scene, &mut now);
        let before = std::mem::replace(&mut self.parts, now);
        let gone = before.keys().filter(|part| !self.parts.contains_key(part));
        let gone = gone.map(|(layer, name)| (*layer, name.clone(), None));
        let new = self.parts.iter().filter(|(part, node)| before.get(part) != Some(node));
        gone.chain(new.map(|((layer, name), node)| (*layer, name.clone(), Some(*node)))).collect()
    }

    /// Adds the drawing of each message, centred on the origin so that the script can move it.
    fn add_tokens(&mut self, scene: &StageScene<'_>, parts: &mut BTreeMap<(usize, String), usize>) {
        let is_crowded = scene.picture.is_crowded();
        for channel in &scene.picture.channels {
            for token in channel.tokens.iter().filter(|token| token.count > 0) {
                let element = match is_crowded {
                    true => draw_bare_message(scene, channel, token, Point::ZERO),
                    false => draw_message(scene, token, Point::ZERO, false, ""),
                };
                let id = scene.picture.view.messages[token.message_index].id.clone();
                parts.insert((MOVING_LAYER, id), self.intern(element));
            }
        }
    }

    /// Interns an element and returns its index.
    pub fn intern(&mut self, element: SvgElement) -> usize {
        let SvgElement { name, attributes, text, children, .. } = element;
        let is_kept = |(name, _): &(&str, String)| {
            !(matches!(*name, "role" | "tabindex")
                || name.starts_with("aria-")
                || name.starts_with("data-"))
        };
        let attributes = attributes.into_iter().filter(is_kept);
        let attributes = attributes.flat_map(|(name, value)| [name.to_owned(), value]).collect();
        // Invisible click targets are left out.
        let is_seen = |child: &SvgElement| {
            let is_button = |(name, value): &(&str, String)| *name == "role" && value == "button";
            !child.children.is_empty() || !child.attributes.iter().any(is_button)
        };
        let children =
            children.into_iter().filter(is_seen).map(|child| self.intern(child)).collect();
        let next = self.nodes.len();
        *self.nodes.entry((name, attributes, text, children)).or_insert(next)
    }
}
