//! The captioned bands of steps that tell a story in one picture.

use super::{DiagramPicture, PictureOptions};
use crate::diagram::camera::Camera;
use crate::diagram::words::Words;
use crate::scene::geometry::{Point, Rect, turned_area};
use crate::scene::shape::{Primitive, Shape, TextAnchor, rounded_box};
use crate::scene::styles::shapes::{SMALL_FONT_SIZE, ShapeRole, ShapeTone};
use bivalent_wire::link::figure::TimeDirection;
use bivalent_wire::{RunView, StepNote, Stop, Story};

const FONT_SIZE: f64 = 13.0;

/// The room for a band's letter.
const LETTER: f64 = 30.0;

/// The least width of a band's letter and caption.
const MIN_WIDTH: f64 = 136.0;

/// The width that each line keeps if captions stand beside the diagram.
const LINE_WIDTH: f64 = 66.0;

/// The bands of a diagram. Their captions stand below them or, if time runs down, beside them.
pub struct Bands<'a> {
    options: PictureOptions<'a>,
    /// The width that the bands take from the lines.
    pub side: f64,
    /// The last step and the least length of each band.
    pub lengths: Vec<(u32, f64)>,
    /// The letter of each band; `None` for a dot.
    letters: Vec<Option<char>>,
}

/// Wraps a caption that shares `width` with its letter.
fn caption(note: &StepNote, width: f64) -> Words {
    Words::new(&note.text, FONT_SIZE, false, width - LETTER - 6.0)
}

impl<'a> Bands<'a> {
    pub fn new(options: &PictureOptions<'a>, time: TimeDirection, rows: usize) -> Self {
        let notes = options.bands;
        let side = match (options.width - LINE_WIDTH * rows as f64).min(options.width * 0.4) {
            _ if notes.is_empty() || !time.is_down() => 0.0,
            spare if spare >= MIN_WIDTH => spare,
            _ => LETTER,
        };
        let length = |note: &StepNote| match time {
            TimeDirection::Across => {
                (caption(note, f64::MAX).half.width * 0.4 + LETTER).max(MIN_WIDTH)
            }
            TimeDirection::Down if side > LETTER => 2.0 * caption(note, side).half.height + 20.0,
            TimeDirection::Down => LETTER,
        };
        let lengths = notes.iter().map(|note| (note.step, length(note))).collect();
        let letters = (0..notes.len()).map(|index| Some(Stop::letter(index))).collect();
        Self { options: *options, side, lengths, letters }
    }

    /// Gives the bands the letters that their captions have on the track of a run.
    pub fn lettered_as_in(self, run: &RunView) -> Self {
        let notes = self.options.bands.iter().enumerate();
        let letters = notes.map(|(index, note)| Story::letter(run, index, note.step)).collect();
        Self { letters, ..self }
    }

    /// Adds the bands that end at the positions `ends`, and their captions.
    pub fn draw(&self, picture: &mut DiagramPicture, camera: &Camera, ends: &[f64]) {
        let (notes, is_down) = (self.options.bands, camera.time.is_down());
        let is_listed = ends.is_empty() || camera.scale < 1.0 || self.side == LETTER;
        let ends = ends.iter().map(|end| camera.axis_to_x(*end));
        let edges: Vec<f64> = [camera.margins.names].into_iter().chain(ends).collect();
        for (nth, (note, &[start, end])) in notes.iter().zip(edges.array_windows()).enumerate() {
            let width = if is_down { self.side } else { end - start };
            let words = (!is_listed).then(|| caption(note, width));
            let half = words.as_ref().map_or(8.0, |words| words.half.height);
            let corner = match is_down {
                true => Point::new(camera.size.height, f64::midpoint(start, end) - half),
                false => Point::new(start, camera.size.height + 4.0),
            };
            self.write(picture, nth, words, corner);
        }
        let across = picture.size.turned(camera.time).height;
        for &[from, to] in edges.array_windows().skip(1).step_by(2) {
            let area = turned_area(camera.time, Rect::from_edges(from, 2.0, to, across - 2.0));
            picture.insert_behind(0, Shape::plain(ShapeRole::Band, rounded_box(area, 6.0)));
        }
        let left = self.options.padding() - 6.0;
        for (nth, note) in notes.iter().enumerate().filter(|_| is_listed) {
            let words = caption(note, picture.size.width - 2.0 * left);
            self.write(picture, nth, Some(words), Point::new(left, picture.size.height + 2.0));
        }
    }

    /// Adds a band's letter and caption at their top left corner, and makes room for them.
    fn write(&self, picture: &mut DiagramPicture, nth: usize, words: Option<Words>, at: Point) {
        let Point { x, y } = at;
        let first = nth.checked_sub(1).map_or(0, |before| self.options.bands[before].step + 1);
        let shape = |role, form| Shape { role, tone: ShapeTone::OfStep(first), form };
        let centre = Point::new(x + LETTER / 2.0, y + 8.0);
        let radius = if self.letters[nth].is_some() { 8.5 } else { 4.0 };
        picture.shapes.push(shape(ShapeRole::Cursor, Primitive::Circle(centre, radius)));
        if let Some(letter) = self.letters[nth] {
            let letter = Words::line(&letter.to_string(), SMALL_FONT_SIZE, true);
            let letter = letter.centred(centre).map(|form| shape(ShapeRole::CursorLabel, form));
            picture.shapes.extend(letter);
        }

        let half = words.as_ref().map_or(8.0, |words| words.half.height);
        let start = Point::new(x + LETTER, y + half);
        let lines = words.iter().flat_map(|it| it.anchored(start, TextAnchor::Start));
        picture.shapes.extend(lines.map(|form| shape(ShapeRole::Name, form)));
        picture.size.height = picture.size.height.max(y + 2.0 * half + 10.0).ceil();
    }
}
