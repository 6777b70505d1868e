//! Plots a figure as SVG, with one panel per column.
//!
//! Measurements are dots on a line, or bars if the rows have names. Published values are hollow
//! diamonds, so a dot inside a diamond shows agreement. The setup and notes are printed below.

use bivalent_draw::{escape_markup, wrap_text};
use bivalent_validation::papers::{PaperFigure, ResultCell, ResultRow, ResultTable, XAxis};
use bivalent_wire::say;
use bivalent_wire::words::Language;
use std::fmt::Write;

/// The size of a panel, and the margins that hold its axis labels.
const PANEL: (f64, f64) = (380.0, 260.0);
const MARGIN: (f64, f64, f64, f64) = (64.0, 34.0, 16.0, 46.0); // left, top, right, bottom
const PANELS_PER_ROW: usize = 3;
/// The height of the title, source and legend above the panels.
const HEADER_HEIGHT: f64 = 84.0;
/// The font size, line height and side margin of the text below the panels.
const FONT_SIZE: f64 = 12.0;
const LINE_HEIGHT: f64 = 17.0;
const SIDE_MARGIN: f64 = 16.0;

/// The styles of the plot. They have no variables, which SVG 1.1 lacks, so the dark theme repeats the colours.
const STYLE: &str = "\
text { font-family: system-ui, sans-serif; font-size: 12px; fill: #1b1f24 }
.title { font-size: 17px; font-weight: 600 } .column { font-weight: 600 } .small { fill: #8a929c }
.sheet { fill: #ffffff } .axis { stroke: #8a929c; stroke-width: 1 } .grid { stroke: #8a929c; stroke-opacity: .25 }
.bar { fill: #0b62d6; fill-opacity: .75 } .line { fill: none; stroke: #0b62d6; stroke-width: 1.5 } .dot { fill: #0b62d6 }
.mark { fill: none; stroke: #b3510b; stroke-width: 1.5 }";
const DARK_STYLE: &str = "\
text { fill: #e6e9ed } .small { fill: #7c8691 } .sheet { fill: #14171b } .axis, .grid { stroke: #7c8691 }
.bar, .dot { fill: #6fb0ff } .line { stroke: #6fb0ff } .mark { stroke: #f0a35e }";

/// Renders a figure as SVG.
pub fn render_svg(figure: &PaperFigure, table: &ResultTable, language: Language) -> String {
    let columns = table.columns.len().max(1);
    let across = columns.min(PANELS_PER_ROW);
    let down = columns.div_ceil(PANELS_PER_ROW);
    // A single panel has double width, so that the title fits.
    let wide = if columns == 1 { 2.0 * PANEL.0 } else { PANEL.0 };
    let width = wide * across as f64;
    let notes = std::iter::once(&figure.setup).chain(&table.notes);
    let notes: Vec<String> = notes
        .flat_map(|it| wrap_text(it.say(language), FONT_SIZE, width - 2.0 * SIDE_MARGIN))
        .collect();
    let panels = HEADER_HEIGHT + PANEL.1 * down as f64;
    let height = panels + LINE_HEIGHT * (notes.len() as f64 + 1.0);
    let legend = say!(
        language,
        "dots and bars: measured here; diamonds: the source's values",
        "圆点与条形：此处测得；菱形：来源的数值"
    );
    let legend = if has_source(table) { legend } else { String::new() };
    let mut out = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {width} {height}\" width=\"{width}\" height=\"{height}\">\
         <style type=\"text/css\">{STYLE}</style>\
         <style type=\"text/css\">@media (prefers-color-scheme: dark) {{ {DARK_STYLE} }}</style>\
         <rect class=\"sheet\" width=\"100%\" height=\"100%\"/>"
    );
    let heads = [
        ("title", figure.title.say(language)),
        ("small", figure.source),
        ("small", legend.as_str()),
    ];
    for ((class, line), y) in heads.into_iter().zip([28.0, 48.0, 66.0]) {
        text(&mut out, class, "start", (SIDE_MARGIN, y), line);
    }
    for (nth, column) in table.columns.iter().enumerate() {
        let corner = (
            wide * (nth % PANELS_PER_ROW) as f64,
            HEADER_HEIGHT + PANEL.1 * (nth / PANELS_PER_ROW) as f64,
        );
        let panel = Panel::of(figure, &table.rows, nth, (corner, wide));
        let title_at = (corner.0 + SIDE_MARGIN, corner.1 + 16.0);
        text(&mut out, "column", "start", title_at, column.title.say(language));
        match figure.x_axis {
            XAxis::Categorical(..) => panel.bars(&mut out, language),
            XAxis::Linear(_) | XAxis::Logarithmic(_) => panel.curve(&mut out, language),
        }
    }
    for (nth, line) in notes.iter().enumerate() {
        text(&mut out, "", "start", (SIDE_MARGIN, panels + LINE_HEIGHT * (nth as f64 + 0.7)), line);
    }
    out + "</svg>\n"
}

fn has_source(table: &ResultTable) -> bool {
    table.rows.iter().flat_map(|row| &row.cells).any(|cell| cell.paper.is_some())
}

/// The plot of one table column.
struct Panel<'a> {
    rows: &'a [ResultRow],
    column: usize,
    corner: (f64, f64),
    width: f64,
    over: XAxis,
    x: (f64, f64),
    y: (f64, f64),
}

impl<'a> Panel<'a> {
    fn of(
        figure: &PaperFigure,
        rows: &'a [ResultRow],
        column: usize,
        (corner, width): ((f64, f64), f64),
    ) -> Self {
        let over = figure.x_axis;
        let positions = rows.iter().map(|row| axis_position(row.at, over));
        let cells = rows.iter().filter_map(|row| row.cells.get(column));
        let values = cells.flat_map(|cell| [cell.measured, cell.paper]).flatten().map(value);
        let (mut x, mut y) = (range(positions), range(values));
        // The y axis starts at zero, unless all values are clustered far above it.
        y.0 = if y.0 > 0.6 * y.1 { y.0 - (y.1 - y.0) * 0.3 } else { y.0.min(0.0) };
        y.1 += (y.1 - y.0) * 0.06;
        for (low, high) in [(&mut x.0, &mut x.1), (&mut y.0, &mut y.1)] {
            if *high - *low < 1e-9 {
                *high = *low + 1.0;
            }
        }
        Self { rows, column, corner, width, over, x, y }
    }

    fn at(&self, x: f64, y: f64) -> (f64, f64) {
        let (left, top, right, bottom) = MARGIN;
        let wide = self.width - left - right;
        let high = PANEL.1 - top - bottom;
        let across = (x - self.x.0) / (self.x.1 - self.x.0);
        let up = (y - self.y.0) / (self.y.1 - self.y.0);
        (self.corner.0 + left + across * wide, self.corner.1 + top + (1.0 - up) * high)
    }

    fn points(&self, pick: impl Fn(&ResultCell) -> Option<i64>) -> Vec<(f64, f64)> {
        let point = |row: &ResultRow| {
            let picked = pick(row.cells.get(self.column)?)?;
            Some(self.at(axis_position(row.at, self.over), value(picked)))
        };
        self.rows.iter().filter_map(point).collect()
    }

    fn curve(&self, out: &mut String, language: Language) {
        self.axes(out, self.over.label().say(language));
        let measured = self.points(|cell| cell.measured);
        let line: Vec<String> = measured.iter().map(|(x, y)| format!("{x:.1},{y:.1}")).collect();
        let _ = write!(out, "<polyline class=\"line\" points=\"{}\"/>", line.join(" "));
        self.points(|cell| cell.paper).into_iter().for_each(|point| mark(out, point));
        for (x, y) in measured {
            let _ = write!(out, "<circle class=\"dot\" cx=\"{x:.1}\" cy=\"{y:.1}\" r=\"2.8\"/>");
        }
    }

    /// Draws one bar per row, labelled with its name and value.
    fn bars(&self, out: &mut String, language: Language) {
        let left = self.corner.0 + SIDE_MARGIN;
        let right = self.corner.0 + self.width - 84.0;
        let each = (PANEL.1 - 40.0) / self.rows.len().max(1) as f64;
        let scale = (right - left) / self.y.1.max(1e-9);
        for (nth, row) in self.rows.iter().enumerate() {
            let top = self.corner.1 + 28.0 + each * nth as f64;
            let name =
                self.over.category(row.at).map_or("", |category| category.title.say(language));
            text(out, "small", "start", (left, top + 11.0), name);
            let Some(cell) = row.cells.get(self.column) else { continue };
            let (y, high) = (top + 15.0, (each - 20.0).clamp(4.0, 14.0));
            let middle = y + high / 2.0;
            if let Some(measured) = cell.measured.map(value) {
                let wide = measured * scale;
                let _ = write!(
                    out,
                    "<rect class=\"bar\" x=\"{left:.1}\" y=\"{y:.1}\" width=\"{wide:.1}\" height=\"{high:.1}\"/>"
                );
                let behind = wide.max(cell.paper.map_or(0.0, |paper| value(paper) * scale + 6.0));
                text(out, "", "start", (left + behind + 6.0, middle + 4.0), &number(measured));
            }
            if let Some(paper) = cell.paper.map(value) {
                mark(out, (left + paper * scale, middle));
            }
        }
    }

    fn axes(&self, out: &mut String, over: &str) {
        let (left, bottom) = self.at(self.x.0, self.y.0);
        let (right, _) = self.at(self.x.1, self.y.0);
        for tick in ticks(self.y) {
            let (_, y) = self.at(self.x.0, tick);
            stroke(out, "grid", (left, y), (right, y));
            text(out, "small", "end", (left - 6.0, y + 4.0), &number(tick));
        }
        stroke(out, "axis", (left, bottom), (right, bottom));
        let mut last = f64::MIN;
        for row in self.rows {
            let (x, _) = self.at(axis_position(row.at, self.over), self.y.0);
            let label = number(row.at as f64);
            // Labels that would touch are left out; their points stay.
            if x - last > 8.0 * label.len() as f64 + 6.0 {
                text(out, "small", "middle", (x, bottom + 16.0), &label);
                last = x;
            }
        }
        text(out, "small", "middle", ((left + right) / 2.0, bottom + 34.0), over);
    }
}

/// Returns a row's position on the x axis.
fn axis_position(at: u64, over: XAxis) -> f64 {
    match over {
        XAxis::Logarithmic(_) => (at.max(1) as f64).log2(),
        XAxis::Linear(_) | XAxis::Categorical(..) => at as f64,
    }
}

fn value(parts: i64) -> f64 {
    parts as f64 / ResultCell::ONE as f64
}

fn range(values: impl Iterator<Item = f64>) -> (f64, f64) {
    let (low, high) = values.fold((f64::INFINITY, f64::NEG_INFINITY), |(low, high), value| {
        (low.min(value), high.max(value))
    });
    if low > high { (0.0, 1.0) } else { (low, high) }
}

/// Returns about four round tick values between `low` and `high`.
fn ticks((low, high): (f64, f64)) -> Vec<f64> {
    let rough = (high - low) / 4.0;
    let power = 10_f64.powf(rough.log10().floor());
    let step = [1.0, 2.0, 5.0, 10.0].into_iter().map(|of| of * power).find(|&step| step >= rough);
    let step = step.unwrap_or(rough);
    let first = (low / step).ceil() as i64;
    (first..).map(|nth| nth as f64 * step).take_while(|&tick| tick <= high).collect()
}

/// Formats a label, with `k` and `M` suffixes and without trailing zeros.
fn number(value: f64) -> String {
    let (scaled, unit) = match value.abs() {
        size if size >= 1e6 => (value / 1e6, "M"),
        size if size >= 1e4 => (value / 1e3, "k"),
        _ => (value, ""),
    };
    let decimals = if scaled.abs() >= 100.0 { 1 } else { 4 };
    let text = format!("{scaled:.decimals$}");
    let text = text.trim_end_matches('0').trim_end_matches('.');
    format!("{text}{unit}")
}

/// Draws the diamond that marks a published value.
fn mark(out: &mut String, (x, y): (f64, f64)) {
    let top = y - 6.0;
    let _ = write!(out, "<path class=\"mark\" d=\"M{x:.1} {top:.1}l6 6l-6 6l-6 -6z\"/>");
}

fn stroke(out: &mut String, class: &str, (x1, y1): (f64, f64), (x2, y2): (f64, f64)) {
    let _ = write!(
        out,
        "<line class=\"{class}\" x1=\"{x1:.1}\" y1=\"{y1:.1}\" x2=\"{x2:.1}\" y2=\"{y2:.1}\"/>"
    );
}

fn text(out: &mut String, class: &str, anchor: &str, (x, y): (f64, f64), words: &str) {
    let words = escape_markup(words);
    let _ = write!(
        out,
        "<text class=\"{class}\" text-anchor=\"{anchor}\" x=\"{x:.1}\" y=\"{y:.1}\">{words}</text>"
    );
}

#[cfg(test)]
mod tests {
    use super::*;
    use bivalent_validation::papers::all_figures;

    #[test]
    fn ticks_are_round_numbers_within_the_range() {
        assert_eq!(ticks((0.0, 4.2)), [0.0, 2.0, 4.0]);
        assert_eq!(ticks((0.0, 1000.0)), [0.0, 500.0, 1000.0]);
        assert_eq!(
            (number(16384.0), number(0.25), number(2e6)),
            ("16.384k".into(), "0.25".into(), "2M".into())
        );
    }

    #[test]
    fn plot_has_a_dot_per_measurement_and_a_diamond_per_published_value() {
        let figure = all_figures().next().expect("there are figures");
        let cell = |paper| ResultCell { measured: Some(20_000), paper, tolerance: None };
        let row = |at, paper| ResultRow { at, cells: vec![cell(paper), cell(None)] };
        let columns = vec![bivalent_validation::papers::Heading::new(figure.x_axis.label()); 2];
        let rows = vec![row(10, Some(30_000)), row(1000, None)];
        let table = ResultTable { columns, rows, notes: Vec::new() };
        let drawn = render_svg(figure, &table, Language::English);
        assert_eq!(drawn.matches("<circle").count(), 4);
        assert_eq!(drawn.matches("class=\"mark\"").count(), 1);
        assert!(!drawn.contains("NaN") && !drawn.contains("inf"));
        // An empty table also renders.
        let empty =
            render_svg(figure, &ResultTable { rows: Vec::new(), ..table }, Language::Chinese);
        assert!(!empty.contains("NaN") && !empty.contains("inf"));
    }
}
