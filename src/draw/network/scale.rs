//! The network drawing's scale bar (distance as latency), and the legend of link styles.

use super::StageScene;
use super::layout::StageLayout;
use super::viewport::StageViewport;
use crate::scene::element::{SvgElement, group_element, path_element, text_element};
use crate::scene::geometry::{Point, Rect};
use crate::scene::path::round_to_tenths;
use bivalent_wire::words::Phrase;
use bivalent_wire::{RunView, phrase, say};

const LOSSY: Phrase = phrase!("lossy", "会丢消息");
const SLOW: Phrase = phrase!("slow", "慢");
const CUT: Phrase = phrase!("cut", "已切断");

/// The durations that the scale bar may show, in milliseconds.
const SPANS: [u64; 4] = [10, 20, 50, 100];
const MIN_BAR_LENGTH: f64 = 32.0;

/// The distance of the scale bar from the edges.
const MARGIN: f64 = 14.0;

/// Draws a bar as long as the distance that a message travels in a round number of milliseconds.
pub fn draw_scale_bar(scene: &StageScene<'_>) -> Option<SvgElement> {
    let picture = scene.picture;
    let language = scene.language;
    let (span, length) = bar(picture).filter(|_| has_legend(&picture.viewport))?;
    let right = picture.viewport.width - MARGIN;
    let y = picture.viewport.height - MARGIN;
    let left = right - length;
    let [from, to, top, y_] = [left, right, y - 4.0, y].map(round_to_tenths);
    let ruler = path_element("", format!("M{from} {top}v8M{from} {y_}H{to}M{to} {top}v8"));
    let span = say!(language, "{span} ms", "{span} 毫秒");
    let label = text_element("", Point::new(left - 6.0, y + 4.0), span);
    Some(group_element("scale").aria_hidden().with_children([ruler, label]))
}

/// True if the panel has room for the scale bar and the legend, and is not on the simple screen.
fn has_legend(viewport: &StageViewport) -> bool {
    viewport.has_side_space && !viewport.is_on_card
}

fn bar(picture: &StageLayout) -> Option<(u64, f64)> {
    // Nodes on a ring are spread, so their distances are not to scale.
    if picture.id_layout().is_some() {
        return None;
    }
    let each = picture.view.per_unit;
    let length = |span: u64| picture.viewport.to_pixels((span * 1000) as f64 / each as f64);
    let spans = SPANS.into_iter().filter(|_| each > 0).map(|span| (span, length(span)));
    spans.into_iter().find(|(_, length)| *length >= MIN_BAR_LENGTH)
}

/// Returns the CSS class and the name of each link style in use, if there is room for a legend.
fn link_styles(view: &RunView, viewport: &StageViewport) -> Vec<(&'static str, Phrase)> {
    let qualities = || view.links.iter().map(|link| &link.quality).chain([&view.quality]);
    let styles = [
        qualities().any(|quality| quality.loss > 0).then_some(("link lossy", LOSSY)),
        qualities().any(|quality| quality.slow > 0).then_some(("link slow", SLOW)),
        (!view.cuts.is_empty()).then_some(("cut", CUT)),
    ];
    styles.into_iter().flatten().filter(|_| has_legend(viewport)).collect()
}

/// Returns the area of [`draw_link_legend`], if it draws anything.
pub fn link_legend_area(view: &RunView, viewport: &StageViewport) -> Option<Rect> {
    let height = link_styles(view, viewport).len() as f64 * 18.0;
    let max = Point::new(viewport.width - MARGIN, viewport.height - MARGIN - 11.0);
    (height > 0.0).then_some(Rect { min: Point::new(max.x - 78.0, max.y - height), max })
}

/// Draws a legend of the network link styles in use: lossy, slow or cut.
pub fn draw_link_legend(scene: &StageScene<'_>) -> SvgElement {
    let picture = scene.picture;
    let shown = link_styles(&picture.view, &picture.viewport).into_iter();
    let x = picture.viewport.width - MARGIN;
    let bottom = picture.viewport.height - MARGIN - 20.0;
    let sign = |(nth, (class, word)): (usize, (&'static str, Phrase))| {
        let y = bottom - nth as f64 * 18.0;
        let line = if class == "cut" {
            format!("M{} {}v10", round_to_tenths(x - 11.0), round_to_tenths(y - 5.0))
        } else {
            format!("M{} {}h22", round_to_tenths(x - 22.0), round_to_tenths(y))
        };
        [
            path_element(class, line),
            text_element("", Point::new(x - 30.0, y + 4.0), word.say(scene.language)),
        ]
    };
    group_element("legend").aria_hidden().with_children(shown.enumerate().flat_map(sign))
}
