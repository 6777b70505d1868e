//! Lays out names in boxes, each joined to its lifeline: those of a trace, and any long ones.

use super::camera::Camera;
use super::words::{Words, longest_word, parts};
use crate::scene::geometry::{Point, Rect, Size};
use crate::scene::text::MIN_FONT_SIZE;
use bivalent_wire::ProcessView;
use bivalent_wire::link::figure::MAX_NAME_CHARS;
use bivalent_wire::view::trace::{ParticipantGroup, TraceOutline};

/// The width of a name, and of a group's title, to the left of the lines.
const SIDE_WIDTH: f64 = 130.0;
const SIDE_TITLE_WIDTH: f64 = 70.0;
/// The font sizes of names, the preferred first.
const FONT_SIZES: [f64; 4] = [13.0, 12.0, USUAL_FONT_SIZE, MIN_FONT_SIZE];
const USUAL_FONT_SIZE: f64 = 11.0;
/// The distance between two boxes, and between a box and its text.
const GAP: f64 = 4.0;
/// The width that a box has if there is room.
const USUAL_WIDTH: f64 = 92.0;
/// The room below which names take more than two tiers. Lifelines then pass behind other names.
const MIN_WIDTH: f64 = 60.0;
const MAX_TIERS: usize = 5;
/// The height of a name beyond which two tiers are preferred to one.
const MAX_HEIGHT: f64 = 60.0;
/// The room along time for the stick figure of an actor.
pub const ACTOR_SIZE: f64 = 20.0;
const ACTOR: &str = "actor";

/// A name in its box. Coordinates are along time and across the lines.
pub struct NameBox {
    pub words: Words,
    pub area: Rect,
    pub is_actor: bool,
}

/// The arrangement of names in a diagram's margin.
#[derive(Clone, Copy)]
pub struct NameBoxes<'a> {
    camera: Camera,
    processes: &'a [ProcessView],
    outline: Option<&'a TraceOutline>,
    font_size: f64,
    /// The number of tiers among which the names alternate.
    tiers: usize,
    /// The size of each tier's boxes along time.
    depths: [f64; MAX_TIERS],
}

impl<'a> NameBoxes<'a> {
    /// Returns `None` if all names are short, unless they come with the outline of a trace.
    pub fn new(
        camera: &Camera,
        processes: &'a [ProcessView],
        outline: Option<&'a TraceOutline>,
    ) -> Option<Self> {
        let is_short = |process: &ProcessView| process.name.chars().count() <= MAX_NAME_CHARS;
        if outline.is_none() && processes.iter().all(is_short) {
            return None;
        }
        let usual = Self {
            camera: *camera,
            processes,
            outline,
            font_size: USUAL_FONT_SIZE,
            tiers: 1,
            depths: [0.0; MAX_TIERS],
        };
        let names = if camera.time.is_down() { usual.fitted() } else { usual };
        let mut depths = usual.depths;
        for (row, name) in names.all().enumerate() {
            let figure = if name.is_actor { ACTOR_SIZE } else { 0.0 };
            let needed = 2.0 * (name.words.half.turned(camera.time).width + GAP) + figure;
            for (tier, depth) in depths.iter_mut().enumerate() {
                if tier == row % names.tiers || names.hides_processes() {
                    *depth = depth.max(needed);
                }
            }
        }
        Some(Self { depths, ..names })
    }

    /// Returns the size along time of the first `count` tiers.
    fn depth_of_tiers(&self, count: usize) -> f64 {
        self.depths[..count].iter().map(|depth| depth + GAP).sum()
    }

    /// Takes the first arrangement that fits: whole words, words in parts, or several tiers.
    fn fitted(self) -> Self {
        let texts = || self.processes.iter().map(|process| self.text(process));
        let width = |text: &str| longest_word(text, USUAL_FONT_SIZE, false) / USUAL_FONT_SIZE;
        let word = texts().map(|text| width(&text)).fold(0.0, f64::max);
        let part =
            texts().map(|text| parts(&text).map(width).fold(0.0, f64::max)).fold(0.0, f64::max);
        let room = self.camera.row_height - 3.0 * GAP;
        let whole =
            FONT_SIZES.into_iter().find(|size| *size >= USUAL_FONT_SIZE && word * size <= room);
        let in_parts =
            FONT_SIZES.into_iter().find(|size| *size <= USUAL_FONT_SIZE && part * size <= room);
        if let Some(font_size) = whole.or(in_parts) {
            let names = Self { font_size, ..self };
            let is_low = |name: NameBox| 2.0 * name.words.half.height <= MAX_HEIGHT;
            if room > USUAL_WIDTH || names.all().all(is_low) {
                return names;
            }
        }
        let tiers = ((MIN_WIDTH / self.camera.row_height).ceil() as usize).clamp(2, MAX_TIERS);
        let is_tight = part * USUAL_FONT_SIZE > tiers as f64 * self.camera.row_height - 3.0 * GAP;
        let font_size = if is_tight { MIN_FONT_SIZE } else { USUAL_FONT_SIZE };
        Self { font_size, tiers, ..self }
    }

    fn hides_processes(&self) -> bool {
        self.processes.len() != self.camera.rows
    }

    fn all(&self) -> impl Iterator<Item = NameBox> {
        // With hidden processes, any name may be in the first row, which has the least room.
        let rows = (0..).map(|row| if self.hides_processes() { 0 } else { row });
        self.processes.iter().zip(rows).map(|(process, row)| self.place(process, row))
    }

    fn type_of(&self, process: &ProcessView) -> &'a str {
        let kind =
            self.outline.and_then(|outline| outline.participant_types.get(process.id as usize));
        kind.map_or("", String::as_str)
    }

    fn text(&self, process: &ProcessView) -> String {
        match self.type_of(process) {
            "" | ACTOR => process.name.clone(),
            kind => format!("{}\n({kind})", process.name),
        }
    }

    /// Returns the room for a box on either side of its line.
    fn reach(&self, row: usize) -> [f64; 2] {
        let reach = |rows: usize| (rows as f64 + 0.5).min(self.tiers as f64 / 2.0);
        [row, self.camera.rows.saturating_sub(row + 1)]
            .map(|rows| (reach(rows) * self.camera.row_height - GAP).max(1.0))
    }

    /// Returns the title of a group, which stands at the start of the margin.
    pub fn title(&self, group: &ParticipantGroup) -> Words {
        let rows = if self.hides_processes() { 1 } else { group.last - group.first + 1 };
        let width = match self.camera.time.is_down() {
            true => f64::from(rows) * self.camera.row_height - GAP,
            false => SIDE_TITLE_WIDTH,
        };
        Words::within(&group.title, USUAL_FONT_SIZE, true, width)
    }

    pub fn margin(&self) -> f64 {
        let groups = self.outline.into_iter().flat_map(|outline| &outline.groups);
        let titles =
            groups.map(|group| 2.0 * self.title(group).half.turned(self.camera.time).width + GAP);
        titles.fold(0.0, f64::max) + self.depth_of_tiers(self.tiers) + 2.0 * GAP
    }

    pub fn place(&self, process: &ProcessView, row: usize) -> NameBox {
        let Camera { margins, time, .. } = self.camera;
        let [before, after] = self.reach(row);
        let width = if time.is_down() { before + after - GAP } else { SIDE_WIDTH };
        let words = Words::within(&self.text(process), self.font_size, false, width);
        let Size { width: half_width, height: half_height } = words.half;
        let half = match time.is_down() {
            true if self.tiers == 1 => (half_width + 2.0 * GAP).max(USUAL_WIDTH / 2.0),
            true => half_width + GAP,
            false => half_height + GAP,
        };
        let half = half.min(f64::midpoint(before, after));
        let tier = row % self.tiers;
        let centre = Point::new(
            margins.names - GAP - self.depth_of_tiers(tier) - self.depths[tier] / 2.0,
            self.camera.row_to_y(row) + (after - half).min(0.0).max(half - before),
        );
        let area = Rect::from_centre(centre, self.depths[tier] / 2.0, half);
        NameBox { words, area, is_actor: self.type_of(process) == ACTOR }
    }
}
