//! The animation of a run's stage, as data for the exported player's script.
//!
//! It shows the same stage as the page: `draw::stage` defines its contents and how messages move.
//! Each step stores only what changed, and equal elements are stored once.

use bivalent_draw::stage::{
    Drawn, Element, Frame, Marks, Picture, Scene, Spots, links, looks_alike, pattern, process,
    small_token, spots, token, tracks,
};
use bivalent_draw::{Motion, Point};
use bivalent_wire::words::Language;
use bivalent_wire::{Shared, View};
use serde::Serialize;
use std::collections::BTreeMap;
use std::rc::Rc;

/// An SVG element: its tag, its attribute names and values in alternation, its text, and the
/// indices of its children.
pub type Node = (&'static str, Vec<String>, String, Vec<usize>);

/// The changes to the stage in one step.
#[derive(Default, Serialize)]
pub struct Cut {
    /// The redrawn parts: layer, name and node index (`None` if the part was removed). The layers
    /// are links, processes, message paths and messages.
    parts: Vec<(usize, String, Option<usize>)>,
    /// The messages that move before the next step or have moved: id, and start and end coordinates
    /// in tenths of a unit.
    moves: Vec<(String, [i64; 4])>,
}

/// The stage at one step, with its highlights.
struct Shot {
    picture: Rc<Picture>,
    marks: Marks,
}

impl Shot {
    fn scene(&self, language: Language) -> Scene<'_> {
        Scene { picture: &self.picture, language, marks: &self.marks }
    }
}

/// Records the stage step by step.
pub struct Film {
    language: Language,
    size: (u32, u32),
    nodes: BTreeMap<Node, usize>,
    /// The node of each part, by layer and name.
    parts: BTreeMap<(usize, String), usize>,
    /// The position of each message.
    places: BTreeMap<String, Point>,
    drawn: Drawn,
    before: Option<Shot>,
    spots: Spots,
}

impl Film {
    /// Creates a recorder for `processes` processes, on a phone-sized stage that grows with their
    /// number.
    pub fn new(processes: usize, language: Language) -> Self {
        let processes = processes as u32;
        Self {
            language,
            size: (350 + 22 * processes, 380 + 16 * processes),
            nodes: BTreeMap::new(),
            parts: BTreeMap::new(),
            places: BTreeMap::new(),
            drawn: Drawn::default(),
            before: None,
            spots: Spots::new(),
        }
    }

    pub fn size(&self) -> (u32, u32) {
        self.size
    }

    /// Records the next step and returns its changes. `process` is where the step occurred, if
    /// anywhere.
    pub fn take(&mut self, view: View, process: Option<u32>) -> Cut {
        let size = (f64::from(self.size.0), f64::from(self.size.1));
        let frame = Frame::new(size, &view.processes);
        let playhead = f64::from(view.step);
        let motion = Motion { playhead, playing: true, flows: false };
        let view = Shared::new(view);
        let picture = Rc::new(Picture::new(&view, frame, None, Some(motion), &self.drawn));
        let shot = Shot { picture, marks: Marks { pointed: process, ..Marks::default() } };
        let moves = self.moves(&shot.picture, playhead);
        let cut = Cut { parts: self.parts(&shot), moves };
        let places = shot.picture.places(playhead + 1.0);
        self.drawn =
            Drawn { picture: Some(shot.picture.clone()), playhead: playhead + 1.0, places };
        self.before = Some(shot);
        cut
    }

    /// Returns all distinct elements, ordered by index.
    pub fn nodes(self) -> Vec<Node> {
        let mut nodes: Vec<(usize, Node)> =
            self.nodes.into_iter().map(|(node, place)| (place, node)).collect();
        nodes.sort_unstable_by_key(|(place, _)| *place);
        nodes.into_iter().map(|(_, node)| node).collect()
    }

    fn moves(&mut self, picture: &Picture, playhead: f64) -> Vec<(String, [i64; 4])> {
        let [starts, ends] = [playhead, playhead + 1.0].map(|at| picture.places(at));
        let before = std::mem::take(&mut self.places);
        let mut moves = Vec::new();
        for (message, (start, end)) in
            picture.view.messages.iter().zip(starts.into_iter().zip(ends))
        {
            let rests = start == end && before.get(&message.id) == Some(&start);
            if !rests {
                let way = [start.0, start.1, end.0, end.1].map(|at| (at * 10.0).round() as i64);
                moves.push((message.id.clone(), way));
            }
            self.places.insert(message.id.clone(), end);
        }
        moves
    }

    /// Returns the parts that are drawn differently than in the previous step.
    fn parts(&mut self, shot: &Shot) -> Vec<(usize, String, Option<usize>)> {
        let scene = shot.scene(self.language);
        let mut now: BTreeMap<(usize, String), usize> = BTreeMap::new();
        now.insert((0, "pattern".to_owned()), self.node(pattern()));
        now.insert((0, "links".to_owned()), self.node(links(&scene)));
        for one in &shot.picture.view.processes {
            let name = (1, format!("p{}", one.id));
            let is_alike = self
                .before
                .as_ref()
                .is_some_and(|before| looks_alike(&before.scene(self.language), &scene, one.id));
            let known = self.parts.get(&name).copied().filter(|_| is_alike);
            let drawn = || process(&scene, one);
            let node = known.or_else(|| drawn().map(|element| self.node(element)));
            now.extend(node.map(|node| (name, node)));
        }
        for track in tracks(&shot.picture) {
            let name = track.key.clone().unwrap_or_default();
            now.insert((2, name), self.node(track));
        }
        for (name, element) in self.tokens(&scene) {
            now.insert((3, name), self.node(element));
        }
        let before = std::mem::replace(&mut self.parts, now);
        let gone = before.keys().filter(|part| !self.parts.contains_key(part));
        let gone = gone.map(|(layer, name)| (*layer, name.clone(), None));
        let new = self.parts.iter().filter(|(part, node)| before.get(part) != Some(node));
        gone.chain(new.map(|((layer, name), node)| (*layer, name.clone(), Some(*node)))).collect()
    }

    /// Returns the drawing of each message, centred on the origin so that the script can move it.
    fn tokens(&mut self, scene: &Scene<'_>) -> Vec<(String, Element)> {
        let picture = scene.picture;
        let id = |place: usize| picture.view.messages[place].id.clone();
        let all =
            picture.lanes.iter().flat_map(|lane| lane.tokens.iter().map(move |one| (lane, one)));
        let shown = all.filter(|(_, one)| one.count > 0);
        if picture.is_crowded() {
            let small = |(lane, one)| small_token(scene, lane, one, (0.0, 0.0));
            return shown.map(|(lane, one)| (id(one.place), small((lane, one)))).collect();
        }
        self.spots = spots(self.language, picture, &self.spots);
        let whole = |one, spot| token(scene, one, (0.0, 0.0), false, spot);
        let spot = |name: &String| self.spots.get(name).copied();
        shown.map(|(_, one)| (id(one.place), whole(one, spot(&id(one.place))))).collect()
    }

    /// Interns an element and returns its index.
    fn node(&mut self, element: Element) -> usize {
        let Element { name, attributes, text, children, .. } = element;
        let is_kept = |(name, _): &(&str, String)| {
            !(matches!(*name, "role" | "tabindex")
                || name.starts_with("aria-")
                || name.starts_with("data-"))
        };
        let attributes = attributes.into_iter().filter(is_kept);
        let attributes = attributes.flat_map(|(name, value)| [name.to_owned(), value]).collect();
        // Invisible click targets are left out.
        let is_seen = |child: &Element| {
            !child.children.is_empty() || !child.attributes.iter().any(|(name, _)| *name == "role")
        };
        let children = children.into_iter().filter(is_seen).map(|child| self.node(child)).collect();
        let next = self.nodes.len();
        *self.nodes.entry((name, attributes, text, children)).or_insert(next)
    }
}
