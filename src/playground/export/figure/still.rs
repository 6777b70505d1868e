//! Renders one frame of a figure as a standalone SVG that needs no CSS.

use super::super::film::MOVING_LAYER;
use super::cascade::Cascade;
use super::style::{SCENE_STYLES, colours, language_tag};
use super::{Film, Layout, WIDTHS};
use bivalent_draw::stage::round_to_tenths;
use bivalent_draw::{escape_markup as escape, max_text_width, wrap_text};
use bivalent_wire::{ColourTheme, Stop, VerdictStatus};

const WIDTH: f64 = WIDTHS[0] as f64;
const PADDING: f64 = 24.0;
/// The heights of the title, of a line of the caption, and of the row of controls.
const HEAD: u32 = 40;
const LINE: u32 = 21;
const BAR: u32 = 56;
const CAPTION_FONT_SIZE: f64 = 15.0;
/// The room for a caption's letter.
const LETTER_WIDTH: f64 = 30.0;
/// The maximum number of lines for the text of a step. An author's caption is never cut.
const MAX_EVENT_LINES: usize = 3;

pub fn height(film: &Film) -> u32 {
    HEAD + film.layouts[0].size.1 + LINE * caption_lines(film) as u32 + 16 + BAR
}

/// Returns the number of lines that every frame reserves for its caption.
fn caption_lines(film: &Film) -> usize {
    let lines = |text: &str| wrap(text).len();
    let events = film.moments.iter().take(film.captions.first().map_or(usize::MAX, |it| it.0));
    let events = events.map(|moment| lines(&moment.text).min(MAX_EVENT_LINES));
    film.captions.iter().map(|(_, text)| lines(text)).chain(events).fold(2, usize::max)
}

fn wrap(text: &str) -> Vec<String> {
    wrap_text(text, CAPTION_FONT_SIZE, WIDTH - 2.0 * PADDING - LETTER_WIDTH)
}

/// Returns the first `count` of `lines`, with an ellipsis if there are more.
fn clamp(mut lines: Vec<String>, count: usize) -> Vec<String> {
    if lines.len() > count {
        lines.truncate(count);
        lines[count - 1].push('…');
    }
    lines
}

pub fn render(film: &Film, index: usize, theme: ColourTheme) -> String {
    let sheet = format!("{}:root{{--paper:var(--sheet)}}{SCENE_STYLES}", colours(theme));
    let mut still = Still { film, index, cascade: Cascade::parse(&sheet), svg: String::new() };
    let (width, height) = film.size();
    let [sheet, rule] = ["sheet", "rule"].map(|name| still.cascade.colour(name));
    still.svg = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {width} {height}\" width=\"{width}\" \
         height=\"{height}\" role=\"img\" lang=\"{}\" font-family=\"system-ui, sans-serif\">\n\
         <title>{}</title>\n<desc>{}</desc>\n<path fill=\"{sheet}\" d=\"M0 0H{width}V{height}H0z\"/>\n",
        language_tag(film.language),
        escape(&film.title),
        escape(&film.description),
    );
    still.picture(&film.layouts[0]);
    still.title();
    still.caption(f64::from(HEAD + film.layouts[0].size.1));
    let top = height - BAR;
    still.svg += &format!(
        "<path fill=\"none\" stroke=\"{rule}\" d=\"M0 {top}.5H{width}M.5 .5H{}.5V{}.5H.5z\"/>\n",
        width - 1,
        height - 1
    );
    let middle = f64::from(top + BAR / 2);
    let right = still.verdicts(middle);
    still.track(right, middle);
    still.svg + "</svg>\n"
}

struct Still<'a> {
    film: &'a Film,
    index: usize,
    cascade: Cascade,
    svg: String,
}

impl Still<'_> {
    fn picture(&mut self, layout: &Layout) {
        let mut parts: Vec<(usize, &str, usize)> = Vec::new();
        let deltas = &layout.deltas[..=self.index];
        for (layer, name, node) in deltas.iter().flat_map(|delta| &delta.parts) {
            parts.retain(|part| (part.0, part.1) != (*layer, name));
            parts.extend(node.map(|node| (*layer, name.as_str(), node)));
        }
        for layer in 0..=MOVING_LAYER {
            for (_, name, node) in parts.iter().filter(|part| part.0 == layer) {
                let (x, y) =
                    if layer == MOVING_LAYER { self.position(layout, name) } else { (0, 0) };
                let [x, y] =
                    [x, y + i64::from(HEAD) * 10].map(|it| round_to_tenths(it as f64 / 10.0));
                let mut part = String::new();
                self.cascade.write(&layout.nodes, *node, layout.class, &mut part);
                let place = format!("transform=\"translate({x} {y})\"");
                // An animation stores equal lines once, so a scrolling diagram has its own line.
                self.svg += &match layer == MOVING_LAYER && layout.class.is_empty() {
                    true => format!(
                        "<defs><g id=\"{name}\">{part}</g></defs>\n<use href=\"#{name}\" {place}/>\n"
                    ),
                    false => format!("<g {place}>{part}</g>\n"),
                };
            }
        }
    }

    /// Returns the position of a moving part, in tenths of a pixel.
    fn position(&self, layout: &Layout, name: &str) -> (i64, i64) {
        let latest =
            layout.deltas[..=self.index].iter().rev().enumerate().find_map(|(age, delta)| {
                delta.moves.iter().find(|(moved, _)| moved == name).map(|(_, way)| (age, *way))
            });
        match latest {
            None => (0, 0),
            Some((1.., [_, _, x, y])) => (x, y),
            // A message that was just sent would otherwise cover its sender.
            Some((_, [x, y, to_x, to_y])) if !layout.class.is_empty() => {
                ((x + to_x) / 2, (y + to_y) / 2)
            }
            Some((_, [x, y, ..])) => (x, y),
        }
    }

    fn title(&mut self) {
        let Film { title, bugs, .. } = self.film;
        let width = WIDTH - 2.0 * PADDING;
        let lines = [(title.clone(), "quiet"), (bugs.join(" · "), "violated")];
        for ((text, colour), y) in
            lines.iter().zip(if bugs.is_empty() { [26.0; 2] } else { [19.0, 35.0] })
        {
            for line in clamp(wrap_text(text, 13.0, width), 1) {
                self.text((PADDING, y), 13.0, colour, "", &line);
            }
        }
    }

    fn caption(&mut self, top: f64) {
        let (number, text) = self.film.caption_at(self.index);
        if let Some(number) = number {
            self.stop((PADDING + 10.0, top + 15.0), number, true);
        }
        let left = PADDING + number.map_or(0.0, |_| LETTER_WIDTH);
        for (row, line) in (0..).zip(clamp(wrap(text), caption_lines(self.film))) {
            self.text(
                (left, top + 20.0 + f64::from(row * LINE)),
                CAPTION_FONT_SIZE,
                "ink",
                "",
                &line,
            );
        }
    }

    /// Draws the verdicts, and returns the x coordinate at which the widest of any frame begin.
    fn verdicts(&mut self, y: f64) -> f64 {
        let width = |text: &str, size| 32.0 + max_text_width(text, size) * 0.95;
        let total = |verdicts: &[(VerdictStatus, String)], size| {
            verdicts.iter().map(|(_, text)| width(text, size)).sum::<f64>()
        };
        let widest =
            |size| self.film.moments.iter().map(|it| total(&it.verdicts, size)).fold(0.0, f64::max);
        let size = [14.0, 12.0].into_iter().find(|size| widest(*size) < 480.0).unwrap_or(10.0);
        let left = WIDTH - 12.0 - widest(size);
        let mut x = left.max(PADDING);
        for (status, text) in &self.film.moments[self.index].verdicts {
            let (colour, icon) = icon(*status);
            let top = y - 8.0;
            self.svg += &format!(
                "<path transform=\"translate({} {top})\" d=\"{icon}\" fill=\"none\" stroke=\"{}\" \
                 stroke-width=\"2\" stroke-linecap=\"round\" stroke-linejoin=\"round\"/>\n",
                round_to_tenths(x),
                self.cascade.colour(colour),
            );
            let colour = if colour == "violated" { colour } else { "ink" };
            self.text((x + 21.0, y + size * 0.35), size, colour, "", text);
            x += width(text, size);
        }
        left
    }

    /// Draws the progress bar with a lettered stop for each caption.
    fn track(&mut self, right: f64, y: f64) {
        let (left, length) = (PADDING + 10.0, right - PADDING - 40.0);
        let last = self.film.frame_count() - 1;
        if last == 0 || length < 40.0 {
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
        let others = (0..self.film.captions.len()).filter(|number| Some(*number) != current);
        for number in others.chain(current) {
            self.stop((x(self.film.captions[number].0), y), number, Some(number) == current);
        }
    }

    fn stop(&mut self, (x, y): (f64, f64), number: usize, is_current: bool) {
        let (fill, letter) =
            if is_current { ("highlight", "sheet") } else { ("sheet", "highlight") };
        self.svg += &format!(
            "<circle cx=\"{}\" cy=\"{y}\" r=\"9.3\" fill=\"{}\" stroke=\"{}\" stroke-width=\"1.5\"/>\n",
            round_to_tenths(x),
            self.cascade.colour(fill),
            self.cascade.colour("highlight"),
        );
        let centred = " text-anchor=\"middle\" font-weight=\"600\"";
        self.text((x, y + 4.0), 12.0, letter, centred, &Stop::letter(number).to_string());
    }

    fn text(&mut self, (x, y): (f64, f64), size: f64, colour: &str, attributes: &str, text: &str) {
        self.svg += &format!(
            "<text x=\"{}\" y=\"{}\" font-size=\"{size}\" fill=\"{}\"{attributes}>{}</text>\n",
            round_to_tenths(x),
            round_to_tenths(y),
            self.cascade.colour(colour),
            escape(text),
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
