//! Renders the ring of a large overlay as a thumbnail.

use super::cascade::Cascade;
use super::parts::flatten;
use super::style::{SCENE_STYLES, colours};
use bivalent_draw::{Size, draw_large_ring, svg_opening};
use bivalent_wire::overlays::overlay::{NodePositionsView, OverlayView};
use bivalent_wire::words::Language;
use bivalent_wire::{ColourTheme, title_with_bugs};

const THUMBNAIL_SIZE: (u32, u32) = (336, 168);

pub fn ring_thumbnail(
    view: &OverlayView,
    outline: &NodePositionsView,
    theme: ColourTheme,
    language: Language,
) -> String {
    let (width, height) = THUMBNAIL_SIZE;
    let cascade = Cascade::parse(&(colours(theme) + SCENE_STYLES));
    let verdicts: Vec<&str> =
        view.properties.iter().map(|property| property.why.as_str()).collect();
    let size = Size::new(width.into(), height.into());
    let mut svg = svg_opening(
        size,
        &title_with_bugs(&view.title, &view.broken_rules),
        &format!("{} {}", view.about, verdicts.join(" ")),
        language.tag(),
        &cascade.colour("sheet"),
    );

    let mut nodes = Vec::new();
    let ring = draw_large_ring(view, outline, size, language);
    let root = flatten(ring, &mut nodes);
    cascade.write(&nodes, root, "", &mut svg);
    svg + "\n</svg>\n"
}
