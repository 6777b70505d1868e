//! Measures, wraps and draws the values of a program: words, cells and symbols in a row.
//!
//! Like all words they stay upright, so this module works in the coordinates of the screen.

use super::words::Words;
use crate::scene::geometry::{Point, Rect, Size};
use crate::scene::shape::{Primitive, rounded_box};
use crate::scene::styles::shapes::ShapeRole;
use bivalent_wire::{BandToken, TokenChange, TokenForm};

const FONT_SIZE: f64 = 12.0;
const LINE_HEIGHT: f64 = 16.0;
const SYMBOL_WIDTH: f64 = 12.0;

/// The room around the text of a cell, and half a cell's height.
const CELL_PADDING: f64 = 7.0;
const CELL_HALF_HEIGHT: f64 = 7.0;

/// The distances between two cells, two words, and two variables.
const CELL_GAP: f64 = 2.5;
const WORD_GAP: f64 = 4.0;
const VARIABLE_GAP: f64 = 8.0;

/// The corners of a crown around its centre.
const CROWN: [(f64, f64); 7] =
    [(-5.0, 4.5), (-6.0, -3.5), (-2.6, -0.5), (0.0, -5.0), (2.6, -0.5), (6.0, -3.5), (5.0, 4.5)];

/// A shape without a tone.
pub type Part = (ShapeRole, Primitive);

/// Tokens in one or more lines.
#[derive(Clone, Debug, PartialEq)]
pub struct TokenText {
    lines: Vec<Vec<BandToken>>,
    /// Half the width and height.
    pub half: Size,
}

fn words_of(token: &BandToken) -> Words {
    Words::line(&token.text, FONT_SIZE, token.change == Some(TokenChange::Added))
}

fn width_of(token: &BandToken) -> f64 {
    let text = 2.0 * words_of(token).half.width;
    match token.form {
        TokenForm::Crown | TokenForm::Clock => SYMBOL_WIDTH,
        TokenForm::Cell => text + CELL_PADDING,
        TokenForm::Name | TokenForm::Value => text,
    }
}

fn gap_between(a: &BandToken, b: &BandToken) -> f64 {
    match (a.form, b.form) {
        _ if a.variable.is_some() && a.variable != b.variable => VARIABLE_GAP,
        (TokenForm::Cell, TokenForm::Cell) => CELL_GAP,
        _ => WORD_GAP,
    }
}

fn line_width(line: &[BandToken]) -> f64 {
    let gaps = line.array_windows().map(|[left, right]| gap_between(left, right));
    line.iter().map(width_of).chain(gaps).sum()
}

/// Splits a text that exceeds `width` into its words.
fn split(token: &BandToken, width: f64) -> Vec<BandToken> {
    if token.form == TokenForm::Cell || width_of(token) <= width {
        return vec![token.clone()];
    }
    token.text.split(' ').map(|word| BandToken { text: word.to_owned(), ..token.clone() }).collect()
}

/// Returns the layers of a surface: the background, and a tint or else grey.
pub fn surface(form: &Primitive, colour: Option<u32>) -> [Part; 2] {
    let fill = colour.map_or(ShapeRole::BandFill, ShapeRole::ValueFill);
    [(ShapeRole::Margin, form.clone()), (fill, form.clone())]
}

/// Returns the box of a cell or of an arrow's label.
pub fn outlined_box(area: Rect, radius: f64, colour: Option<u32>) -> Vec<Part> {
    let form = rounded_box(area, radius);
    let Some(value) = colour else { return vec![(ShapeRole::NameBox, form)] };
    surface(&form, colour).into_iter().chain([(ShapeRole::ValueEdge(value), form)]).collect()
}

impl TokenText {
    /// Wraps tokens to `width`, which a single word or cell may exceed. Returns `None` for no tokens.
    pub fn new(tokens: &[BandToken], width: f64) -> Option<Self> {
        let is_wrapped = line_width(tokens) > width;
        let mut lines: Vec<Vec<BandToken>> = Vec::new();
        for token in tokens {
            for (nth, word) in split(token, width).into_iter().enumerate() {
                // A name or a clock stays with its value.
                let is_prefix = matches!(word.form, TokenForm::Name | TokenForm::Clock);
                let begins_line = is_wrapped && nth == 0 && is_prefix;
                let has_room = |line: &&mut Vec<BandToken>| {
                    let is_symbol = matches!(line[0].form, TokenForm::Crown | TokenForm::Clock);
                    let gap = gap_between(&line[line.len() - 1], &word);
                    is_symbol && line.len() == 1
                        || !begins_line && line_width(line) + gap + width_of(&word) <= width
                };
                match lines.last_mut().filter(has_room) {
                    Some(line) => line.push(word),
                    None => lines.push(vec![word]),
                }
            }
        }
        let widest = lines.iter().map(|line| line_width(line)).reduce(f64::max)?;
        let half = Size::new(widest / 2.0, lines.len() as f64 * LINE_HEIGHT / 2.0);
        Some(Self { lines, half })
    }

    /// Returns the words, joined by spaces.
    pub fn plain(&self) -> String {
        let texts = self.lines.iter().flatten().map(|token| token.text.as_str());
        texts.filter(|text| !text.is_empty()).collect::<Vec<_>>().join(" ")
    }

    pub fn parts(&self, centre: Point) -> Vec<Part> {
        let mut parts = Vec::new();
        for (row, line) in self.lines.iter().enumerate() {
            let y = centre.y - self.half.height + (row as f64 + 0.5) * LINE_HEIGHT;
            let mut x = centre.x - line_width(line) / 2.0;
            for (nth, token) in line.iter().enumerate() {
                let half = width_of(token) / 2.0;
                let area = Rect::from_centre(Point::new(x + half, y), half, CELL_HALF_HEIGHT);
                add_token(token, area, &mut parts);
                x = area.max.x + line.get(nth + 1).map_or(0.0, |next| gap_between(token, next));
            }
        }
        parts
    }
}

fn add_token(token: &BandToken, area: Rect, parts: &mut Vec<Part>) {
    let at = area.centre();
    let near = |(dx, dy): (f64, f64)| Point::new(at.x + dx, at.y + dy);
    let is_removed = token.change == Some(TokenChange::Removed);
    match token.form {
        TokenForm::Crown => {
            return parts.push((ShapeRole::Dot, Primitive::Polygon(CROWN.map(near).into())));
        }
        TokenForm::Clock => {
            let hands = [(0.0, -3.0), (2.5, 0.0)].map(|tip| Primitive::Line(at, near(tip)));
            let forms = hands.into_iter().chain([Primitive::Circle(at, 5.0)]);
            return parts.extend(forms.map(|form| (ShapeRole::Symbol, form)));
        }
        TokenForm::Cell if is_removed => {
            let form = rounded_box(area, 3.0);
            parts.extend([(ShapeRole::Margin, form.clone()), (ShapeRole::NoteMarker, form)]);
        }
        TokenForm::Cell => parts.extend(outlined_box(area, 3.0, token.colour)),
        TokenForm::Name | TokenForm::Value => {}
    }
    let is_quiet = token.form == TokenForm::Name || is_removed;
    let role = if is_quiet { ShapeRole::AxisLabel } else { ShapeRole::Name };
    parts.extend(words_of(token).centred(at).map(|form| (role, form)));
    if is_removed {
        let ends = [area.min.x - 1.0, area.max.x + 1.0].map(|x| Point::new(x, at.y));
        parts.push((ShapeRole::Symbol, Primitive::Line(ends[0], ends[1])));
    }
}
