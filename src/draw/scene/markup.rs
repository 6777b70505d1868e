//! Converts shapes to SVG elements whose colours follow the theme's CSS custom properties.

use super::element::SvgElement;
use super::shape::{Primitive, Shape, TextAnchor};
use super::styles::shapes::{PALETTE, PaletteColour, shape_style};
use super::svg::{append_to_path, format_number};
use bivalent_wire::ColourTheme;

/// Returns a group that draws `shapes`.
pub fn shapes_element(shapes: &[Shape]) -> SvgElement {
    let groups = shapes.chunk_by(|a, b| (a.role, a.tone) == (b.role, b.tone));
    SvgElement::new("g", "").with_children(groups.map(styled_group))
}

/// Draws shapes that have the same role and tone.
fn styled_group(shapes: &[Shape]) -> SvgElement {
    let style = shape_style(shapes[0].role, shapes[0].tone);
    let mut group = SvgElement::new("g", "")
        .with_attribute("fill", style.fill.map_or_else(|| "none".to_owned(), colour));
    if let Some(stroke) = style.stroke {
        group = group
            .with_attribute("stroke", colour(stroke))
            .with_attribute("stroke-width", format_number(style.width));
    }
    if let Some((dash, gap)) = style.dash {
        let dashes = format!("{} {}", format_number(dash), format_number(gap));
        group = group.with_attribute("stroke-dasharray", dashes);
    }
    if style.opacity < 1.0 {
        group = group.with_attribute("opacity", format_number(style.opacity));
    }
    let mut data = String::new();
    shapes.iter().for_each(|shape| append_to_path(&shape.form, &mut data));
    let path = (!data.is_empty()).then(|| SvgElement::new("path", "").with_attribute("d", data));
    group.with_children(path).with_children(shapes.iter().filter_map(|shape| text(&shape.form)))
}

fn text(form: &Primitive) -> Option<SvgElement> {
    let Primitive::Text { at, text, size, anchor, bold } = form else { return None };
    let anchor = match anchor {
        TextAnchor::Start => "start",
        TextAnchor::Middle => "middle",
        TextAnchor::End => "end",
    };
    let element = SvgElement::new("text", "")
        .with_attribute("x", format_number(at.x))
        .with_attribute("y", format_number(at.y))
        .with_attribute("font-size", format_number(*size))
        .with_attribute("font-weight", if *bold { "600" } else { "400" })
        .with_attribute("text-anchor", anchor)
        .with_attribute("paint-order", "stroke");
    Some(element.with_text(text.as_str()))
}

fn colour(colour: PaletteColour) -> String {
    match PALETTE.iter().find(|(known, ..)| *known == colour) {
        Some((_, name, ..)) => format!("var(--{name})"),
        // The colours of values are the same in both themes.
        None => colour.hex(ColourTheme::Light).to_owned(),
    }
}
