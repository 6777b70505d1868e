//! The legend below the network, which names the messages that are drawn as tokens.

use super::StageScene;
use super::layout::StageLayout;
use super::pill::{Pill, PillForm};
use super::viewport::LEGEND_HEIGHT;
use crate::scene::element::{SvgElement, group_element, text_element};
use crate::scene::geometry::{Point, Rect};
use crate::scene::text::{capitalized, text_width};
use bivalent_wire::say;

const FONT_SIZE: f64 = 12.0;
const MARGIN: f64 = 10.0;

/// A token and the name of its kind of message.
#[derive(Clone, Debug, PartialEq)]
pub struct LegendEntry {
    symbol: Pill,
    name: String,
    pub bounds: Rect,
}

impl StageLayout {
    /// Lays out an entry for each kind of token, in up to two lines at the bottom.
    pub(super) fn place_legend(&self) -> Vec<LegendEntry> {
        let mut taken = self.message_areas();
        let mut entries: Vec<LegendEntry> = Vec::new();
        for token in self.channels.iter().flat_map(|channel| &channel.tokens) {
            let Some(pill) = &token.pill else { continue };
            let (symbol, name) = match (pill.form, pill.symbol()) {
                (PillForm::Count, _) => {
                    (pill.clone(), say!(self.language, "Messages on a link", "链路上的消息数"))
                }
                (PillForm::Token, Some(symbol)) => {
                    (symbol, capitalized(&self.view.messages[token.message_index].title))
                }
                _ => continue,
            };
            let is_listed = |it: &LegendEntry| {
                it.name == name && it.symbol.has_letters() == symbol.has_letters()
            };
            if entries.iter().any(is_listed) {
                continue;
            }
            let width =
                symbol.bounds(Point::ZERO).size().width + text_width(&name, FONT_SIZE) + 15.0;
            let columns = ((self.viewport.width - MARGIN - width) / 4.0).max(0.0) as u32;
            let area = |nth: u32| {
                let left = MARGIN + f64::from(nth % columns) * 4.0;
                let bottom = self.viewport.height - LEGEND_HEIGHT * f64::from(nth / columns);
                Rect {
                    min: Point::new(left, bottom - LEGEND_HEIGHT),
                    max: Point::new(left + width, bottom),
                }
            };
            if let Some(bounds) =
                (0..2 * columns).map(area).find(|it| self.covers_nothing(it, &taken))
            {
                taken.push(bounds);
                entries.push(LegendEntry { symbol, name, bounds });
            }
        }
        entries
    }
}

/// Draws the legend of the tokens, if there are any.
pub fn draw_token_legend(scene: &StageScene<'_>) -> Option<SvgElement> {
    let entry = |LegendEntry { symbol, name, bounds }: &LegendEntry| {
        let width = symbol.bounds(Point::ZERO).size().width;
        let (left, y) = (bounds.min.x, bounds.centre().y);
        let name = text_element("token-name", Point::new(left + width + 5.0, y + 4.2), name);
        [symbol.draw().translated_to(Point::new(left + width / 2.0, y)), name]
    };
    let entries = &scene.picture.legend;
    let legend = group_element("token-legend").aria_hidden();
    (!entries.is_empty()).then(|| legend.with_children(entries.iter().flat_map(entry)))
}
