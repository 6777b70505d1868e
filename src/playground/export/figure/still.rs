//! Renders one frame of a figure, or a strip of its stops, as a standalone SVG that needs no CSS.

use super::super::animation::Animation;
use super::cascade::Cascade;
use super::panels::{self, Panel};
use super::parts::{flatten, parts};
use super::style::{SCENE_STYLES, colours};
use super::{Film, Layout, record};
use bivalent_draw::{
    Point, Size, SvgElement, escape_markup as escape, round_to_tenths, sentence_case, spread_marks,
    svg_opening, text_width, wrap_text,
};
use bivalent_wire::{ColourTheme, Stop, VerdictStatus};

/// The part of the gap after a row's last verdict that may exceed the row.
const OVERHANG: f64 = 12.0;

/// The heights of a line of text, of a row of verdicts, and of the progress bar.
const LINE: f64 = 21.0;
const VERDICT_ROW: f64 = 26.0;
const BAR: f64 = 44.0;
const TITLE_FONT_SIZE: f64 = 16.0;
const CAPTION_FONT_SIZE: f64 = 15.0;
const SMALL_FONT_SIZE: f64 = 13.0;
const BOLD: &str = " font-weight=\"600\"";
/// The width of bold text, relative to regular text.
pub const BOLD_WIDTH: f64 = 1.15;
/// The room for a caption's letter.
const LETTER_WIDTH: f64 = 30.0;
/// The least distance between the centres of two letters on the progress bar.
const STOP_PITCH: f64 = 21.0;
/// The maximum number of characters that are kept of the text of a step. A caption is never cut.
const MAX_EVENT_CHARS: f64 = 200.0;
/// The size of a slide. Its PNG has twice as many pixels each way.
pub const SLIDE: Size = Size::new(960.0, 540.0);
/// The maximum number of panels in a row.
const MAX_COLUMNS: usize = 4;

/// A line of the heading: its text, font size, colour and further attributes.
type HeadingLine = (String, f64, &'static str, &'static str);

/// A line of a rule: its parts, each with whether it is struck out.
type RuleLine = Vec<(String, bool)>;

/// The places of a figure's texts. They are the same in all frames.
struct Frame {
    width: f64,
    padding: f64,
    heading: Vec<HeadingLine>,
    /// The lines of the rule that is off, below the heading.
    rule: Vec<RuleLine>,
    /// The top of the verdicts; `None` if they stand beside the title.
    verdicts_top: Option<f64>,
    picture_top: f64,
    caption_lines: usize,
    has_poster_caption: bool,
    /// True if the picture is made of panels, which end the figure with their own captions.
    has_panels: bool,
}

impl Frame {
    fn new(film: &Film, width: u32) -> Self {
        let width = f64::from(width);
        let padding = if width < 500.0 || film.is_comparison { 14.0 } else { 24.0 };
        let room = width - 2.0 * padding;
        let title = (!film.is_untitled).then_some((&film.title, TITLE_FONT_SIZE, "ink", BOLD));
        let about = film.about.iter().map(|text| (text, SMALL_FONT_SIZE, "quiet", ""));
        let bugs = film.bugs.iter().map(|text| (text, SMALL_FONT_SIZE, "violated", ""));
        let mut heading = Vec::new();
        for (text, size, colour, more) in title.into_iter().chain(about).chain(bugs) {
            let measured_size = if more == BOLD { size * BOLD_WIDTH } else { size };
            let lines = wrap_text(text, measured_size, room);
            heading.extend(lines.into_iter().map(|line| (line, size, colour, more)));
        }
        let rule = wrap_rule(&film.rule_parts(), room);
        let below = 14.0 + LINE * (heading.len() + rule.len()) as f64;
        let beside = room - text_width(&film.title, TITLE_FONT_SIZE * BOLD_WIDTH);
        let fits_beside = film.moments.iter().all(|it| verdicts_width(&it.verdicts) <= beside);
        let is_beside = fits_beside && !film.is_untitled;
        let rows = film.moments.iter().filter_map(|it| flow(&it.verdicts, room).pop());
        let verdicts =
            rows.filter(|_| !is_beside).map(|Point { y, .. }| y + VERDICT_ROW).fold(0.0, f64::max);
        let mut frame = Self {
            width,
            padding,
            heading,
            rule,
            verdicts_top: (!is_beside).then_some(below),
            picture_top: below + verdicts + 4.0,
            caption_lines: 0,
            has_poster_caption: film.has_poster_caption(),
            has_panels: film.is_comparison,
        };
        if frame.has_panels {
            frame.picture_top = frame.panels_top();
        }
        let most = (MAX_EVENT_CHARS * CAPTION_FONT_SIZE * 0.6 / room).ceil() as usize;
        let events = film.moments.iter().take(film.captions.first().map_or(usize::MAX, |it| it.0));
        let events = events.map(|moment| frame.wrap(&moment.text).len().min(most));
        let captions = film.captions.iter().map(|(_, text)| frame.wrap(text).len());
        frame.caption_lines = captions.chain(events).fold(1, usize::max);
        frame
    }

    fn wrap(&self, caption: &str) -> Vec<String> {
        wrap_text(caption, CAPTION_FONT_SIZE, self.width - 2.0 * self.padding - LETTER_WIDTH)
    }

    /// Returns the top of a grid of panels, below the heading.
    fn panels_top(&self) -> f64 {
        match self.heading.len() + self.rule.len() {
            0 => 0.0,
            lines => 24.0 + LINE * lines as f64,
        }
    }

    fn has_caption(&self, kind: StillKind) -> bool {
        !self.has_panels && (kind == StillKind::Frame || self.has_poster_caption)
    }

    fn height(&self, layout: &Layout, kind: StillKind) -> f64 {
        if self.has_panels {
            return self.picture_top + f64::from(layout.size.1);
        }
        let bar = if kind == StillKind::Frame { BAR } else { 0.0 };
        let caption = if self.has_caption(kind) { LINE * self.caption_lines as f64 } else { 0.0 };
        self.picture_top + f64::from(layout.size.1) + caption + 16.0 + bar
    }
}

/// Wraps a rule as one text, and finds its struck parts again in each line.
fn wrap_rule(parts: &[(&str, bool)], width: f64) -> Vec<RuleLine> {
    let text: String = parts.iter().map(|(text, _)| *text).collect();
    let mut letters =
        parts.iter().flat_map(|&(text, is_off)| text.chars().map(move |it| (it, is_off)));

    let mut lines = Vec::new();
    for wrapped in wrap_text(&text, SMALL_FONT_SIZE, width) {
        let mut line = RuleLine::new();
        for letter in wrapped.chars() {
            // Wrapping drops the spaces at which it breaks, and makes the others plain.
            let original = letters.find(|(it, _)| it.is_whitespace() == letter.is_whitespace());
            let is_off = original.is_some_and(|(_, is_off)| is_off);
            match line.last_mut().filter(|(_, was_off)| *was_off == is_off) {
                Some((text, _)) => text.push(letter),
                None => line.push((letter.to_string(), is_off)),
            }
        }
        lines.push(line);
    }
    lines
}

pub fn verdicts_width(verdicts: &[(VerdictStatus, String)]) -> f64 {
    let weight = |status| if icon(status).0 == "violated" { 1.22 } else { 1.06 };
    verdicts
        .iter()
        .map(|(status, text)| 32.0 + text_width(text, SMALL_FONT_SIZE * weight(*status)))
        .sum()
}

/// Returns the top left corner of each verdict, in rows of at most `width`.
fn flow(verdicts: &[(VerdictStatus, String)], width: f64) -> Vec<Point> {
    let (mut x, mut y) = (0.0, 0.0);
    let place = |own: f64| {
        if x > 0.0 && x + own > width + OVERHANG {
            (x, y) = (0.0, y + VERDICT_ROW);
        }
        x += own;
        Point::new(x - own, y)
    };
    verdicts.chunks(1).map(verdicts_width).map(place).collect()
}

/// The use of a picture. Only the frames of an animation have a progress bar.
#[derive(Clone, Copy, PartialEq)]
pub enum StillKind {
    Poster,
    /// A poster without its border.
    Slide,
    Frame,
}

/// Returns the width and height of the picture at any step.
pub fn size(film: &Film, layout: &Layout, kind: StillKind) -> (u32, u32) {
    (layout.size.0, Frame::new(film, layout.size.0).height(layout, kind) as u32)
}

/// Returns the first `count` of `lines`, with an ellipsis if there are more.
fn clamp(mut lines: Vec<String>, count: usize) -> Vec<String> {
    if lines.len() > count {
        lines.truncate(count);
        lines[count - 1].push('…');
    }
    lines
}

/// Renders only the picture of a frame.
pub fn render_bare(film: &Film, layout: &Layout, index: usize, theme: ColourTheme) -> String {
    let mut still = Still::new(film, index, theme);
    still.picture(layout, Point::ZERO);
    still.finish(Size::new(f64::from(layout.size.0), f64::from(layout.size.1)))
}

pub fn render(
    film: &Film,
    layout: &Layout,
    index: usize,
    kind: StillKind,
    theme: ColourTheme,
) -> String {
    let frame = Frame::new(film, layout.size.0);
    let mut still = Still::new(film, index, theme);
    still.picture(layout, Point::new(0.0, frame.picture_top));
    still.surround(&frame, layout, kind);

    // The frames of an animation share one description.
    if kind == StillKind::Frame {
        still.index = film.poster;
    }
    still.finish(Size::new(frame.width, frame.height(layout, kind)))
}

/// Returns the greatest scale at which a layout fits a slide, with its texts.
pub fn slide_scale(film: &Film, layout: &Layout) -> f64 {
    let frame = Frame::new(film, layout.size.0);
    let (width, height) = (frame.width, frame.height(layout, StillKind::Slide));
    (100.0 * (SLIDE.width / width).min(SLIDE.height / height)).floor() / 100.0
}

/// Renders a frame in the middle of a slide, as large as it fits.
pub fn render_slide(film: &Film, layout: &Layout, index: usize, theme: ColourTheme) -> String {
    let frame = Frame::new(film, layout.size.0);
    let (width, height) = (frame.width, frame.height(layout, StillKind::Slide));
    let scale = slide_scale(film, layout);
    let [x, y] = [SLIDE.width - scale * width, SLIDE.height - scale * height]
        .map(|rest| round_to_tenths(rest / 2.0));

    let mut still = Still::new(film, index, theme);
    still.svg += &format!("<g transform=\"translate({x} {y}) scale({scale})\">\n");
    still.picture(layout, Point::new(0.0, frame.picture_top));
    still.surround(&frame, layout, StillKind::Slide);
    still.svg += "</g>\n";
    still.finish(SLIDE)
}

/// Renders all frames. Each part of the picture is drawn once, however many frames show it.
pub fn render_animation(film: &Film, layout: &Layout, theme: ColourTheme) -> Animation {
    let frame = Frame::new(film, layout.size.0);
    let mut still = Still::new(film, film.poster, theme);
    let size = Size::new(frame.width, frame.height(layout, StillKind::Frame));
    let mut animation = Animation::new(still.opening(size), film.stops().collect());

    let corner = Point::new(0.0, frame.picture_top);
    for part in parts(layout, film.frame_count() - 1) {
        animation.add_below(part.markup(layout, &still.cascade, corner), part.frames);
        if animation.is_too_large() {
            return animation;
        }
    }
    for index in 0..film.frame_count() {
        still.index = index;
        still.surround(&frame, layout, StillKind::Frame);
        animation.add_frame(&std::mem::take(&mut still.svg), film.duration(index));
    }
    animation
}

/// Renders a panel for each caption, or for the poster if there is none.
pub fn render_panels(film: &Film, layout: &Layout, theme: ColourTheme) -> String {
    let stops: Vec<usize> = film.key_frames().collect();
    let last = stops[stops.len() - 1];
    let columns = stops.len().div_ceil(stops.len().div_ceil(MAX_COLUMNS));
    let panel = |(nth, frame): (usize, usize)| Panel {
        label: format!("({})", Stop::letter(nth)),
        verdicts: &film.moments[frame].verdicts,
        layout,
        frame,
        caption: film.caption_at(frame).1,
    };
    let grid =
        panels::arrange(&stops.into_iter().enumerate().map(panel).collect::<Vec<_>>(), columns);

    let frame = Frame { padding: 14.0, ..Frame::new(film, grid.size.0) };
    let mut still = Still::new(film, 0, theme);
    still.heading(&frame);
    still.picture(&grid, Point::new(0.0, frame.panels_top()));

    // The grid has only one frame, but shows the run up to its last stop.
    still.index = last;
    still.finish(Size::new(frame.width, frame.panels_top() + f64::from(grid.size.1)))
}

/// Draws verdicts in rows of at most `width`, and returns them with their height.
pub fn draw_verdicts(
    verdicts: &[(VerdictStatus, String)],
    corner: Point,
    width: f64,
) -> (Vec<SvgElement>, f64) {
    let (mut elements, mut height) = (Vec::new(), 0.0);
    for (verdict, offset) in verdicts.iter().zip(flow(verdicts, width)) {
        let (status, text) = verdict;
        let (x, y) = (corner.x + offset.x, corner.y + offset.y);
        let (colour, icon) = icon(*status);
        let icon = SvgElement::new("path", "")
            .translated_to(Point::new(x, y + 5.0))
            .with_attribute("d", icon)
            .with_attribute("fill", "none")
            .with_attribute("stroke", format!("var(--{colour})"))
            .with_attribute("stroke-width", 2)
            .with_attribute("stroke-linecap", "round")
            .with_attribute("stroke-linejoin", "round");

        // A program's own title for a property can be wider than a narrow figure.
        let scale = (width + OVERHANG) / verdicts_width(std::slice::from_ref(verdict));
        let size = (SMALL_FONT_SIZE * scale).floor().min(SMALL_FONT_SIZE);
        let label = |colour| {
            text_element(Point::new(x + 20.0, y + 18.0), size, colour, sentence_case(text))
        };
        let label = match status.is_failure() {
            true => label(colour).with_attribute("font-weight", 600),
            false => label("ink"),
        };
        elements.extend([icon, label]);
        height = offset.y + VERDICT_ROW;
    }
    (elements, height)
}

/// Returns a line of text that starts at `baseline`. `colour` names a custom property.
pub fn text_element(baseline: Point, size: f64, colour: &str, text: String) -> SvgElement {
    bivalent_draw::text_element("", baseline, text)
        .with_attribute("font-size", size)
        .with_attribute("fill", format!("var(--{colour})"))
}

struct Still<'a> {
    film: &'a Film,
    index: usize,
    cascade: Cascade,
    svg: String,
}

impl<'a> Still<'a> {
    fn new(film: &'a Film, index: usize, theme: ColourTheme) -> Self {
        let sheet = format!("{}:root{{--paper:var(--sheet)}}{SCENE_STYLES}", colours(theme));
        Self { film, index, cascade: Cascade::parse(&sheet), svg: String::new() }
    }

    fn finish(self, size: Size) -> String {
        format!("{}{}</svg>\n", self.opening(size), self.svg)
    }

    /// Returns the opening tag, the title, the description and the background.
    fn opening(&self, size: Size) -> String {
        let Film { title, language, .. } = self.film;
        let description = record::describe(self.film, self.index);
        let paper = self.cascade.colour("sheet");
        svg_opening(size, title, &description, language.tag(), &paper)
    }

    fn picture(&mut self, layout: &Layout, corner: Point) {
        for part in parts(layout, self.index) {
            if part.frames.contains(&self.index) {
                self.svg += &part.markup(layout, &self.cascade, corner);
                self.svg.push('\n');
            }
        }
    }

    /// Draws everything around the picture.
    fn surround(&mut self, frame: &Frame, layout: &Layout, kind: StillKind) {
        let Frame { width, padding, picture_top, .. } = *frame;
        let height = frame.height(layout, kind);
        self.heading(frame);

        let verdicts = verdicts_width(&self.film.moments[self.index].verdicts);
        let beside = Point::new(width - padding + 10.0 - verdicts, 11.0);
        let corner = frame.verdicts_top.map_or(beside, |top| Point::new(padding, top));
        self.verdicts(corner, width - 2.0 * padding);

        let top = picture_top + f64::from(layout.size.1);
        // A caption's letter refers to the progress bar, which a poster lacks.
        let number = self.film.caption_at(self.index).0.filter(|_| kind == StillKind::Frame);
        if let Some(number) = number {
            self.stop(Point::new(padding + 10.0, top + 15.0), number, true);
        }
        if frame.has_caption(kind) {
            self.caption(frame, Point::new(padding + number.map_or(0.0, |_| LETTER_WIDTH), top));
        }

        if kind == StillKind::Slide {
            return;
        }
        let mut rules = format!("M.5 .5H{}.5V{}.5H.5z", width - 1.0, height - 1.0);
        if kind == StillKind::Frame && !frame.has_panels {
            rules += &format!("M0 {}.5H{width}", height - BAR);
            self.track(frame, height - BAR / 2.0);
        }
        let colour = self.cascade.colour("rule");
        self.svg += &format!("<path fill=\"none\" stroke=\"{colour}\" d=\"{rules}\"/>\n");
    }

    fn heading(&mut self, frame: &Frame) {
        for (row, (text, size, colour, attributes)) in (0..).zip(&frame.heading) {
            let baseline = Point::new(frame.padding, 29.0 + LINE * f64::from(row));
            self.text(baseline, *size, colour, attributes, text);
        }
        for (row, line) in (frame.heading.len()..).zip(&frame.rule) {
            self.rule_line(Point::new(frame.padding, 29.0 + LINE * row as f64), line);
        }
    }

    fn rule_line(&mut self, Point { x, y }: Point, line: &RuleLine) {
        let [quiet, violated] = ["quiet", "violated"].map(|name| self.cascade.colour(name));
        let part = |(text, is_off): &(String, bool)| match is_off {
            true => format!(
                "<tspan fill=\"{violated}\" text-decoration=\"line-through\">{}</tspan>",
                escape(text)
            ),
            false => escape(text),
        };
        let parts: String = line.iter().map(part).collect();
        self.svg += &format!(
            "<text x=\"{x}\" y=\"{y}\" font-size=\"{SMALL_FONT_SIZE}\" fill=\"{quiet}\" \
             xml:space=\"preserve\">{parts}</text>\n"
        );
    }

    fn caption(&mut self, frame: &Frame, Point { x: left, mut y }: Point) {
        for line in clamp(frame.wrap(self.film.caption_at(self.index).1), frame.caption_lines) {
            y += LINE;
            self.text(Point::new(left, y - 1.0), CAPTION_FONT_SIZE, "ink", "", &line);
        }
    }

    fn verdicts(&mut self, corner: Point, width: f64) {
        let (elements, _) = draw_verdicts(&self.film.moments[self.index].verdicts, corner, width);
        let mut nodes = Vec::new();
        for element in elements {
            let node = flatten(element, &mut nodes);
            self.cascade.write(&nodes, node, "", &mut self.svg);
            self.svg.push('\n');
        }
    }

    /// Draws the progress bar with a lettered stop for each caption.
    fn track(&mut self, frame: &Frame, y: f64) {
        let (left, length) = (frame.padding + 10.0, frame.width - 2.0 * frame.padding - 20.0);
        let last = self.film.frame_count() - 1;
        if last == 0 {
            return;
        }
        let x = |index: usize| left + length * index as f64 / last as f64;
        for (end, colour) in [(last, "faint"), (self.index, "highlight")] {
            self.svg += &format!(
                "<path d=\"M{left} {y}H{}\" stroke=\"{}\" stroke-width=\"4\" stroke-linecap=\"round\"/>\n",
                round_to_tenths(x(end)),
                self.cascade.colour(colour),
            );
        }

        let current = self.film.caption_at(self.index).0;
        let wanted: Vec<_> = self.film.stops().map(|it| (x(it) - left, STOP_PITCH)).collect();
        if let Some(offsets) = spread_marks(&wanted, length + STOP_PITCH) {
            for (number, offset) in offsets.into_iter().enumerate() {
                self.stop(Point::new(left + offset, y), number, Some(number) == current);
            }
            return;
        }

        // Without room for all letters, only the current stop has one.
        for (offset, _) in &wanted {
            self.circle(Point::new(left + offset, y), 5.0, "highlight", "sheet");
        }
        if let Some(number) = current {
            self.stop(Point::new(left + wanted[number].0, y), number, true);
        }
    }

    fn circle(&mut self, Point { x, y }: Point, radius: f64, fill: &str, stroke: &str) {
        self.svg += &format!(
            "<circle cx=\"{}\" cy=\"{y}\" r=\"{radius}\" fill=\"{}\" stroke=\"{}\" stroke-width=\"1.5\"/>\n",
            round_to_tenths(x),
            self.cascade.colour(fill),
            self.cascade.colour(stroke),
        );
    }

    fn stop(&mut self, Point { x, y }: Point, number: usize, is_current: bool) {
        let (fill, letter) =
            if is_current { ("highlight", "sheet") } else { ("sheet", "highlight") };
        self.circle(Point::new(x, y), 9.3, fill, "highlight");
        let centred = " text-anchor=\"middle\" font-weight=\"600\"";
        self.text(Point::new(x, y + 4.0), 12.0, letter, centred, &Stop::letter(number).to_string());
    }

    fn text(&mut self, at: Point, size: f64, colour: &str, attributes: &str, text: &str) {
        let [x, y] = [at.x, at.y].map(round_to_tenths);
        let (fill, text) = (self.cascade.colour(colour), escape(text));
        self.svg += &format!(
            "<text x=\"{x}\" y=\"{y}\" font-size=\"{size}\" fill=\"{fill}\"{attributes}>{text}</text>\n"
        );
    }
}

/// Returns the colour of a verdict, and its icon as path data in a square of 16 pixels.
pub fn icon(status: VerdictStatus) -> (&'static str, &'static str) {
    match status {
        VerdictStatus::Holds => ("holds", "M3 8.5 6.5 12 13 4.5"),
        VerdictStatus::Violated => ("violated", "M4 4l8 8M12 4l-8 8"),
        VerdictStatus::Impossible => ("violated", "M4 12a5.6 5.6 0 1 1 8-8 5.6 5.6 0 1 1-8 8l8-8"),
        VerdictStatus::Pending => ("quiet", "M3 8h.1M8 8h.1M13 8h.1"),
        VerdictStatus::Unknown => ("quiet", "M5 5.5C5 2 11 2 11 5.5 11 7.5 8 7.5 8 10M8 13.5v.1"),
    }
}
