//! Serializes shapes as SVG 1.1, which office programs can read too. The same shapes give the same
//! bytes on every platform.

use super::geometry::{Point, Size};
use super::path::round_to_tenths;
use super::shape::{Primitive, Shape, TextAnchor};
use super::styles::shapes::{PaletteColour, ShapeStyle, shape_style};
use bivalent_wire::ColourTheme;
use std::fmt::Write;

/// The contents of an SVG file.
pub struct SvgDocument<'a> {
    /// The width and height of the picture, in pixels.
    pub size: Size,
    pub title: &'a str,
    /// The description for screen readers.
    pub description: &'a str,
    /// The language tag of the title and description.
    pub language: &'a str,
    pub theme: ColourTheme,
    /// The shapes in painting order.
    pub shapes: &'a [Shape],
}

/// Returns the root's opening tag, the title, the description and a background of the colour `paper`.
pub fn svg_opening(size: Size, title: &str, about: &str, language: &str, paper: &str) -> String {
    let [width, height] = [size.width, size.height].map(format_number);
    let [title, about, language] = [title, about, language].map(escape);
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {width} {height}\" width=\"{width}\" \
         height=\"{height}\" role=\"img\" xml:lang=\"{language}\" \
         font-family=\"system-ui, sans-serif\">\n<title>{title}</title>\n<desc>{about}</desc>\n\
         <path fill=\"{paper}\" d=\"M0 0H{width}V{height}H0z\"/>\n"
    )
}

/// Renders a document as SVG text.
pub fn render_svg(picture: &SvgDocument<'_>) -> String {
    let paper = PaletteColour::Background.hex(picture.theme);
    let mut text =
        svg_opening(picture.size, picture.title, picture.description, picture.language, paper);
    for group in picture.shapes.chunk_by(|a, b| (a.role, a.tone) == (b.role, b.tone)) {
        let look = shape_style(group[0].role, group[0].tone);
        let mut path = String::new();
        for shape in group {
            append_to_path(&shape.form, &mut path);
        }
        if !path.is_empty() {
            let look = attributes(&look, picture.theme);
            put(&mut text, format_args!("<path{look} d=\"{path}\"/>\n"));
        }
        for shape in group {
            write_text(&shape.form, &look, picture.theme, &mut text);
        }
    }
    text + "</svg>\n"
}

/// Appends formatted text. Writing to a `String` cannot fail.
pub(crate) fn put(text: &mut String, what: std::fmt::Arguments<'_>) {
    let _ = text.write_fmt(what);
}

/// Appends a shape to SVG path data. Text is written separately.
pub fn append_to_path(form: &Primitive, path: &mut String) {
    match form {
        Primitive::Line(from, to) => {
            put(path, format_args!("M{}L{}", point(*from), point(*to)));
        }
        Primitive::Polygon(corners) => {
            for (nth, corner) in corners.iter().enumerate() {
                let pen = if nth == 0 { "M" } else { "L" };
                put(path, format_args!("{pen}{}", point(*corner)));
            }
            path.push('z');
        }
        Primitive::Circle(Point { x, y }, radius) => {
            // Round the radius first: two half circles with differently rounded sizes would form an
            // oval.
            let radius = (radius * 10.0).round() / 10.0;
            let r = format_number(radius);
            let two = format_number(2.0 * radius);
            let start = point(Point::new(x - radius, *y));
            put(path, format_args!("M{start}a{r} {r} 0 1 0 {two} 0a{r} {r} 0 1 0 -{two} 0z"));
        }
        Primitive::Box(Point { x, y }, Size { width, height }) => {
            let [left, top, right, bottom] = [*x, *y, x + width, y + height].map(format_number);
            put(path, format_args!("M{left} {top}H{right}V{bottom}H{left}z"));
        }
        Primitive::Text { .. } => {}
    }
}

fn write_text(form: &Primitive, look: &ShapeStyle, theme: ColourTheme, to: &mut String) {
    let Primitive::Text { at, text, size, anchor, bold } = form else { return };
    let anchor = match anchor {
        TextAnchor::Start => "",
        TextAnchor::Middle => " text-anchor=\"middle\"",
        TextAnchor::End => " text-anchor=\"end\"",
    };
    let bold = if *bold { " font-weight=\"600\"" } else { "" };
    let [x, y, size] = [at.x, at.y, *size].map(format_number);
    let text = escape(text);

    // SVG 1.1 paints a stroke over its fill, so the outline is a text of its own below the letters.
    let outline = look.stroke.map(|_| ShapeStyle { fill: None, ..*look });
    let letters = ShapeStyle { stroke: None, ..*look };
    for layer in outline.into_iter().chain([letters]) {
        let look = attributes(&layer, theme);
        put(
            to,
            format_args!(
                "<text x=\"{x}\" y=\"{y}\" font-size=\"{size}\"{anchor}{bold}{look}>{text}</text>\n"
            ),
        );
    }
}

fn attributes(look: &ShapeStyle, theme: ColourTheme) -> String {
    let mut text = match look.fill {
        Some(ink) => format!(" fill=\"{}\"", ink.hex(theme)),
        None => " fill=\"none\"".to_owned(),
    };
    if let Some(ink) = look.stroke {
        let width = format_number(look.width);
        put(&mut text, format_args!(" stroke=\"{}\" stroke-width=\"{width}\"", ink.hex(theme)));
    }
    if let Some((dash, gap)) = look.dash {
        let [dash, gap] = [dash, gap].map(format_number);
        put(&mut text, format_args!(" stroke-dasharray=\"{dash} {gap}\""));
    }
    if look.opacity < 1.0 {
        put(&mut text, format_args!(" opacity=\"{}\"", hundredths(look.opacity)));
    }
    text
}

fn point(Point { x, y }: Point) -> String {
    format!("{} {}", format_number(x), format_number(y))
}

/// Formats a number with at most one decimal place.
pub fn format_number(value: f64) -> String {
    round_to_tenths(value).to_string().trim_suffix(".0").to_owned()
}

/// Formats a number between 0 and 1 with two decimal places.
fn hundredths(value: f64) -> String {
    format!("0.{:02}", (value * 100.0).round() as i64 % 100)
}

/// Escapes a text for SVG or HTML, so that user input never becomes markup. The result is one line,
/// without the characters that XML forbids.
pub fn escape(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for c in text.chars() {
        match c {
            '&' => escaped.push_str("&amp;"),
            '<' => escaped.push_str("&lt;"),
            '>' => escaped.push_str("&gt;"),
            '"' => escaped.push_str("&quot;"),
            '\u{fffe}' | '\u{ffff}' => escaped.push(char::REPLACEMENT_CHARACTER),
            '\u{2028}' | '\u{2029}' => escaped.push(' '),
            c if c.is_control() => escaped.push(' '),
            c => escaped.push(c),
        }
    }
    escaped
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scene::styles::shapes::{ShapeRole, ShapeTone};

    #[test]
    fn numbers_have_one_decimal_place_at_most() {
        let numbers = [0.0, -0.04, 12.34, -12.36, 5.0, 100.05].map(format_number);
        assert_eq!(numbers, ["0", "0", "12.3", "-12.4", "5", "100.1"]);
    }

    #[test]
    fn same_style_shares_a_path_and_text_is_escaped() {
        let shape = |role, form| Shape { role, tone: ShapeTone::Plain, form };
        let label = Primitive::Text {
            at: Point::new(1.0, 2.0),
            text: "a<b>&\"\u{7}".to_owned(),
            size: 12.0,
            anchor: TextAnchor::End,
            bold: false,
        };
        let shapes = [
            shape(
                ShapeRole::ProcessUp,
                Primitive::Line(Point::new(0.0, 1.0), Point::new(2.0, 1.0)),
            ),
            shape(
                ShapeRole::ProcessUp,
                Primitive::Line(Point::new(0.0, 2.5), Point::new(2.0, 2.5)),
            ),
            shape(ShapeRole::Dot, Primitive::Circle(Point::new(5.0, 5.0), 2.0)),
            shape(ShapeRole::AxisLabel, label),
        ];
        let size = Size::new(10.0, 10.0);
        let theme = ColourTheme::Light;
        let shapes = &shapes[..];
        let title = "<t>";
        let description = "about";
        let language = "en";
        let text = render_svg(&SvgDocument { size, title, description, language, theme, shapes });
        let lines: Vec<&str> = text.lines().collect();
        assert_eq!(
            lines[1..],
            [
                "<title>&lt;t&gt;</title>",
                "<desc>about</desc>",
                "<path fill=\"#ffffff\" d=\"M0 0H10V10H0z\"/>",
                "<path fill=\"none\" stroke=\"#c9c5bb\" stroke-width=\"1.5\" d=\"M0 1L2 1M0 2.5L2 2.5\"/>",
                "<path fill=\"#1b1b1a\" d=\"M3 5a2 2 0 1 0 4 0a2 2 0 1 0 -4 0z\"/>",
                "<text x=\"1\" y=\"2\" font-size=\"12\" text-anchor=\"end\" fill=\"#5a5852\">a&lt;b&gt;&amp;&quot; </text>",
                "</svg>",
            ]
        );
    }
}
