//! Records a figure step by step, so that it can be shown without the engine.
//!
//! `record` replays the link, `pictures` draws each view, and `key` explains their marks. `still`
//! renders one frame as a standalone SVG, and `page` writes the web page that plays all frames.
//! `report` builds the HTML export of a run around that player. `comparison` joins several runs into
//! one frame, which `panels` lays out.

mod cascade;
mod code;
mod comparison;
mod key;
mod page;
mod pair;
mod panels;
mod parts;
mod pictures;
mod record;
mod report;
pub(super) mod ring;
mod source;
mod still;
mod style;
mod warnings;
mod what_if;

pub(super) use comparison::in_panel;
pub(super) use record::{last_overlay_step, opens_at_start};
pub use report::render_report;
pub use source::FigureSource;
pub use warnings::{ExportWarning, WarningSubject, figure_warnings, run_warnings};

use super::ExportError;
use super::animation::Animation;
use super::film::{StageDelta, SvgNode};
use super::gate::{Extent, OutgoingLink, outgoing_link};
use bivalent_draw::DescribedArrow;
use bivalent_wire::link::figure::{
    CaptionPause, Figure, FigureFiles, FigureViews, LOOP_PAUSE_MS, TimeDirection,
};
use bivalent_wire::link::fragment::unseal;
use bivalent_wire::link::what_if::Alternative;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::{Language, LocalizedError};
use bivalent_wire::{ColourTheme, ExportFormat, ExportedFile, OffRule, VerdictStatus};
use serde::Serialize;
use still::StillKind;

/// The public address of Bivalent, to which players link. It is empty until `Cargo.toml` sets it.
pub const HOMEPAGE: &str = env!("CARGO_PKG_HOMEPAGE");
/// The maximum number of steps in a figure.
const MAX_STEPS: u32 = 1000;
/// The widths for which the picture is laid out: an article's column, and a phone.
const WIDTHS: [u32; 2] = [700, 360];
/// The widths that are tried for a slide, if the layout for an article is too tall.
const SLIDE_WIDTHS: [u32; 3] = [960, 1200, 1440];

/// A recorded figure. [`Film::record`] creates one; the default has no frames, and cannot be drawn.
#[derive(Default)]
pub struct Film {
    /// The name of the figure's files, without extension.
    pub name: String,
    pub title: String,
    /// The alternative text of the poster.
    pub description: String,
    pub looping: bool,
    /// The index of the frame that stands for the whole figure.
    pub poster: usize,
    /// The link of the run; empty in the HTML export, which prints it.
    link: String,
    /// The link to publish with the figure; empty in a what-if.
    outgoing: OutgoingLink,
    language: Language,
    views: FigureViews,
    /// The description without the messages, which the player lists separately.
    summary: String,
    /// The messages of a diagram in words, for screen readers.
    messages: Vec<String>,
    /// The arrows of a trace, which the description of a still picture lists.
    arrows: Vec<DescribedArrow>,
    /// The sentences that give the reason for a history's verdict, which only the last frame shows.
    reason: Vec<String>,
    /// True for a trace or a comparison whose author gave it no title. Its default one is not shown.
    is_untitled: bool,
    /// True if the only frame has panels with their own verdicts and captions.
    is_comparison: bool,
    /// The sentence below the title.
    pub(crate) about: Option<String>,
    off_rule: Option<OffRule>,
    /// The titles of the injected bugs that `off_rule` does not show.
    bugs: Vec<String>,
    /// The step of the first frame.
    pub(crate) first: u32,
    /// True if the frames are steps of a run, as opposed to hops or operations.
    is_run: bool,
    /// The failed property, if the figure names only that.
    at_issue: Option<String>,
    pause: CaptionPause,
    /// The captions, each with the index of its first frame.
    pub(crate) captions: Vec<(usize, String)>,
    /// The letter of each caption of a run in the player; `None` for a dot.
    letters: Vec<Option<char>>,
    moments: Vec<Moment>,
    /// The picture at each width, the widest first.
    layouts: Vec<Layout>,
    /// The source of the program, if the run has one.
    code: Vec<code::CodeLine>,
    /// The what-ifs, each with its own frames.
    pub(crate) what_ifs: Vec<(Alternative, Film)>,
}

/// One frame of a figure.
pub struct FigureFrame {
    pub step: u32,
    /// A standalone SVG without CSS: title, picture, caption, progress and verdicts.
    pub svg: String,
    pub caption: String,
    /// The time to show the frame, in milliseconds, including any pause.
    pub duration: u32,
}

/// The texts and timing of a frame.
#[derive(Default, Serialize)]
struct Moment {
    /// The virtual time, in microseconds.
    time: u64,
    /// The playback time until the next frame, in milliseconds.
    duration: u32,
    /// The description of the step.
    text: String,
    /// True if the picture does not show the step, or hurries past it, so that the previous text stays.
    #[serde(rename = "isLeftOut")]
    is_left_out: bool,
    verdicts: Vec<(VerdictStatus, String)>,
    /// The first and last line of the program or trace that the step ran.
    #[serde(skip)]
    lines: Option<(u32, u32)>,
}

/// The picture of all frames at one width.
#[derive(Default, Serialize)]
struct Layout {
    size: (u32, u32),
    /// The CSS class of the drawing.
    class: &'static str,
    /// The names of the pictures in their order, which the engine keeps when it takes over.
    views: Vec<&'static str>,
    /// The height of the strip of names at the top, which the player keeps in view; 0 if there is none.
    #[serde(rename = "namesHeight")]
    names_height: u32,
    nodes: Vec<SvgNode>,
    deltas: Vec<StageDelta>,
    targets: Vec<Target>,
    /// The direction of time, if the picture is a diagram.
    #[serde(skip)]
    time: Option<TimeDirection>,
    /// True if a program's diagram has no room for some of its values or labels.
    #[serde(skip)]
    lacks_values: bool,
    /// True if a diagram needs more room along its lines.
    #[serde(skip)]
    is_cramped: bool,
}

/// A [`bivalent_draw::ClickTarget`] in short form: its item, its first and last step, and its corners
/// in whole pixels.
type Target = (String, u32, u32, Vec<[i64; 2]>);

/// The reason why a link's figure cannot be recorded.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum FilmError {
    #[error("the view `{}` is not available here: choose another view", .0.name())]
    View(ViewKind),
    #[error("the figure starts at step {from} but ends at step {to}: choose an earlier first step")]
    Order { from: u32, to: u32 },
    #[error("a figure has at most {MAX_STEPS} steps, not {0}: choose a shorter range")]
    Length(u32),
    #[error("there is no property `{name}`; there are: {known}")]
    Property { name: String, known: String },
    #[error("there is no `{word}` to hide; there are: {known}")]
    Hidden { word: String, known: String },
    /// A word such as `p2` is the number of one process and the name of another.
    #[error(
        "`{word}` could be a name, or a number that counts from 0: write the place of the process to hide instead: {places}"
    )]
    Ambiguous { word: String, places: String },
    #[error("this overlay network takes too long to simulate: choose fewer nodes or actions")]
    Work,
    /// A what-if cannot be played, for the given reason.
    #[error("{0}")]
    WhatIf(String),
    #[error("a comparison needs a second panel: add a line `what if:`")]
    NothingToCompare,
    #[error(
        "“{0}” has its own link, which only a comparison can show: add a line `compare: LABEL`"
    )]
    NoComparison(String),
    #[error("in the panel “{label}”, {why}")]
    Panel { label: String, why: Box<ExportError> },
    /// An intervention of a panel cannot be applied.
    #[error("step {step} is {reason}: correct `after` or `do`")]
    Refused { step: u32, reason: String },
}

impl LocalizedError for FilmError {
    fn chinese(&self) -> String {
        match self {
            Self::View(view) => format!("这里没有视图 `{}`：请选择其他视图", view.name()),
            Self::Order { from, to } => {
                format!("插图从第 {from} 步开始，却在第 {to} 步结束：请选择更早的起始步")
            }
            Self::Length(steps) => {
                format!("插图最多 {MAX_STEPS} 步，而这里有 {steps} 步：请缩短范围")
            }
            Self::Property { name, known } => format!("没有性质 `{name}`；可用的有：{known}"),
            Self::Hidden { word, known } => format!("没有可隐藏的 `{word}`；可用的有：{known}"),
            Self::Ambiguous { word, places } => format!(
                "`{word}` 既可能是名字，也可能是从 0 开始的编号：请改写要隐藏的进程的位置：{places}"
            ),
            Self::WhatIf(why) => why.clone(),
            Self::NothingToCompare => "对比图至少需要两幅分图：请加一行 `what if:`".to_owned(),
            Self::NoComparison(label) => {
                format!("“{label}”有自己的链接，只能用在对比图中：请加一行 `compare: 标签`")
            }
            Self::Panel { label, why } => format!("在分图“{label}”中，{}", why.chinese()),
            Self::Refused { step, reason } => {
                format!("第 {step} 步{reason}：请修改 `after` 或 `do`")
            }
            Self::Work => "模拟这个覆盖网络耗时过长：请减少节点或操作".to_owned(),
        }
    }
}

impl Film {
    /// Records the figure that a link describes: of a run, an overlay network or a history. Its fixes
    /// are judged, whatever results the link has stored.
    ///
    /// # Errors
    /// Returns an error if the link cannot be opened, or its figure does not fit the run.
    pub fn record<'a>(
        source: impl Into<FigureSource<'a>>,
        language: Language,
    ) -> Result<Self, ExportError> {
        let FigureSource { link, file } = source.into();
        let link = crate::judge_fixes(link, language).map_err(FilmError::WhatIf)?;
        Self::record_judged(FigureSource { link: &link, file }, language)
    }

    /// Records a figure without the what-ifs, unless its poster shows them.
    pub(super) fn record_poster(
        source: FigureSource<'_>,
        language: Language,
    ) -> Result<Self, ExportError> {
        if Figure::of_link(source.link).comparison.is_some() {
            return Self::record(source, language);
        }
        let OutgoingLink { link, file, .. } = outgoing_link(source, Extent::Figure)?;
        record::record(FigureSource { link: &unseal(&link), file: file.as_deref() }, language, None)
    }

    /// Records a link whose results this process has written.
    pub(crate) fn record_judged(
        source: FigureSource<'_>,
        language: Language,
    ) -> Result<Self, ExportError> {
        let outgoing = outgoing_link(source, Extent::Figure)?;
        let link = &unseal(&outgoing.link);
        let figure = Figure::of_link(link);
        if let Some(label) = &figure.comparison {
            return Ok(Self { outgoing, ..comparison::record(link, label, language)? });
        }
        if let Some(panel) =
            figure.what_ifs.into_iter().flatten().find(|it| it.own_link().is_some())
        {
            return Err(FilmError::NoComparison(panel.question).into());
        }

        let file = outgoing.file.as_deref();
        let film = record::record(FigureSource { link, file }, language, None)?;
        Ok(Self { what_ifs: what_if::record_all(link, &film)?, outgoing, ..film })
    }

    /// Returns a warning for each caption and note that the figure omits.
    pub(crate) fn omission_warnings(&self, language: Language) -> Vec<ExportWarning> {
        self.outgoing.warnings(language)
    }

    pub(crate) fn last_step(&self) -> u32 {
        self.first + self.frame_count() as u32 - 1
    }

    /// Returns, for each step, the lines of the program or trace that it ran.
    pub(crate) fn lines_run(&self) -> impl Iterator<Item = Option<(u32, u32)>> {
        self.moments.iter().map(|moment| moment.lines)
    }

    /// Returns the lines of the program that depend on the settings which this what-if changes.
    pub(crate) fn marked_lines(&self) -> impl Iterator<Item = u32> {
        (1..).zip(&self.code).filter(|(_, line)| line.is_marked()).map(|(number, _)| number)
    }

    /// Returns the number of frames, which is at least one.
    pub fn frame_count(&self) -> usize {
        self.moments.len()
    }

    /// Returns the indices of the frames at which a caption appears.
    pub fn stops(&self) -> impl Iterator<Item = usize> {
        self.captions.iter().map(|(start, _)| *start)
    }

    /// Returns the frame of each caption, or the poster if there is none.
    fn key_frames(&self) -> impl Iterator<Item = usize> {
        self.stops().chain(self.captions.is_empty().then_some(self.poster))
    }

    /// Returns the captions to print below the poster, one per line. It is empty if the poster
    /// shows the only one.
    pub fn printed_captions(&self) -> String {
        if self.captions.len() == 1 && self.caption_at(self.poster).0.is_some() {
            return String::new();
        }
        let texts: Vec<&str> = self.captions.iter().map(|(_, text)| text.as_str()).collect();
        texts.join("\n")
    }

    /// Returns the width and height of every frame, in pixels.
    pub fn size(&self) -> (u32, u32) {
        still::size(self, &self.layouts[0], StillKind::Frame)
    }

    /// Renders a frame. An index beyond the end gives the last frame.
    pub fn frame(&self, index: usize, theme: ColourTheme) -> FigureFrame {
        let index = index.min(self.frame_count() - 1);
        FigureFrame {
            step: self.first + index as u32,
            svg: still::render(self, &self.layouts[0], index, StillKind::Frame, theme),
            caption: self.caption_at(index).1.to_owned(),
            duration: self.duration(index),
        }
    }

    /// Returns the time to show a frame, in milliseconds, including any pause.
    fn duration(&self, index: usize) -> u32 {
        let caption = self.captions.iter().find(|(start, _)| *start == index);
        let pause = caption.map_or(0, |(_, text)| self.pause.duration(text));
        let least = if index + 1 == self.frame_count() { LOOP_PAUSE_MS } else { 0 };
        (self.moments[index].duration + pause).max(least)
    }

    pub(super) fn animation(&self, theme: ColourTheme) -> Animation {
        still::render_animation(self, &self.layouts[0], theme)
    }

    /// Returns the picture that is shown in print, in feeds and until the player has loaded.
    pub fn poster_file(&self, theme: ColourTheme) -> ExportedFile {
        self.file(ExportFormat::Svg, self.poster_svg(theme))
    }

    pub(super) fn poster_svg(&self, theme: ColourTheme) -> String {
        still::render(self, &self.layouts[0], self.poster, StillKind::Poster, theme)
    }

    /// Returns the picture of the poster for a phone as SVG, without title, verdicts or caption.
    pub fn bare_poster(&self, theme: ColourTheme) -> String {
        still::render_bare(self, self.narrowest(), self.poster, theme)
    }

    /// Returns the picture of the poster for an article and for a phone, without its title.
    pub(crate) fn bare_pictures(&self, theme: ColourTheme) -> [String; 2] {
        [&self.layouts[0], self.narrowest()]
            .map(|it| still::render_bare(self, it, self.poster, theme))
    }

    /// Returns the poster for a phone.
    pub fn narrow_poster_file(&self, theme: ColourTheme) -> ExportedFile {
        let svg = still::render(self, self.narrowest(), self.poster, StillKind::Poster, theme);
        ExportedFile::text(format!("{}.narrow.svg", self.name), ExportFormat::Svg, svg)
    }

    /// Returns the figure with only its layout for a phone, which its frames then show.
    pub fn into_narrow(mut self) -> Self {
        self.layouts.drain(..self.layouts.len() - 1);
        Self { name: format!("{}.narrow", self.name), ..self }
    }

    /// Returns the figure with the layout that is largest on a slide. With more width, two pictures
    /// stand side by side, and the time of a diagram runs across.
    pub(super) fn into_wide(mut self) -> Result<Self, ExportError> {
        let link = unseal(&self.outgoing.link);
        for width in SLIDE_WIDTHS {
            let scale = still::slide_scale(&self, &self.layouts[0]);
            if !self.is_run || scale * f64::from(width) >= still::SLIDE.width {
                break;
            }

            let wider = record::record_at_width((&link).into(), width, self.language, None)?;
            if still::slide_scale(&self, &wider.layouts[0]) > scale {
                (self.layouts, self.moments) = (wider.layouts, wider.moments);
            }
        }
        Ok(self)
    }

    /// Returns the captioned steps as the panels (a), (b), (c) of one picture.
    pub fn panels_file(&self, theme: ColourTheme) -> ExportedFile {
        let svg = match self.is_comparison {
            true => self.poster_svg(theme),
            false => still::render_panels(self, self.narrowest(), theme),
        };
        self.file(ExportFormat::Panels, svg)
    }

    /// Returns the SVG and the file stem of a slide for each caption. All have one size and are
    /// aligned. Those for a phone are plain posters.
    pub(super) fn slides(&self, theme: ColourTheme) -> impl Iterator<Item = (String, String)> {
        // With leading zeros, the names sort in the order of the slides.
        let digits = self.key_frames().count().to_string().len();
        (1..).zip(self.key_frames()).map(move |(number, index): (u32, usize)| {
            let svg = match &self.layouts[..] {
                [narrow] => still::render(self, narrow, index, StillKind::Poster, theme),
                layouts => still::render_slide(self, &layouts[0], index, theme),
            };
            (svg, format!("{}-{number:0digits$}", self.name))
        })
    }

    /// Returns the layout that is largest when it is scaled to fit a square.
    fn most_compact(&self) -> &Layout {
        let longer_side = |layout: &&Layout| layout.size.0.max(layout.size.1);
        self.layouts.iter().min_by_key(longer_side).unwrap_or(&self.layouts[0])
    }

    fn narrowest(&self) -> &Layout {
        &self.layouts[self.layouts.len() - 1]
    }

    /// Returns the self-contained web page that plays the figure.
    pub fn player_file(&self) -> ExportedFile {
        self.file(ExportFormat::Html, page::Page::of_figure(self).render(self))
    }

    /// Returns everything that the share dialog offers, with the frame at step `preview`.
    /// Its warnings are left to [`figure_warnings`], because the author may read another language.
    pub fn files(&self, theme: ColourTheme, preview: Option<u32>) -> FigureFiles {
        let preview = preview.map_or(self.poster, |step| step.saturating_sub(self.first) as usize);
        let preview = preview.min(self.frame_count() - 1);
        FigureFiles {
            poster: self.poster_file(theme),
            player: self.player_file(),
            description: self.description.clone(),
            size: still::size(self, &self.layouts[0], StillKind::Poster),
            preview: still::render(self, &self.layouts[0], preview, StillKind::Poster, theme),
            thumbnail: still::render_bare(self, self.most_compact(), preview, theme),
            steps: (self.first, self.first + self.poster as u32, self.last_step()),
            narrow_poster: self.narrow_poster_file(theme),
            heights: page::heights(self),
            captions: self.printed_captions(),
            what_ifs: self.what_ifs.iter().map(|(what_if, _)| what_if.clone()).collect(),
            warnings: Vec::new(),
            link: self.outgoing.link.clone(),
            omits: self.outgoing.omits,
            comparisons: Vec::new(),
        }
    }

    pub(super) fn file(&self, format: ExportFormat, text: String) -> ExportedFile {
        ExportedFile::text(format!("{}.{}", self.name, format.extension()), format, text)
    }

    /// Returns the rule that is off, as parts that are struck out or not. It is empty without one.
    fn rule_parts(&self) -> Vec<(&str, bool)> {
        let Some(rule) = &self.off_rule else { return Vec::new() };
        let mut parts = vec![(rule.heading.as_str(), false), (self.language.gap(), false)];
        parts.extend(rule.text.iter().map(|(text, is_off)| (text.as_str(), *is_off)));
        parts
    }

    /// True if the poster has a caption. That of an untitled trace would only repeat its last arrow.
    fn has_poster_caption(&self) -> bool {
        !self.is_untitled || !self.captions.is_empty()
    }

    /// Returns the number and text of the latest caption or, before the first, the step's own text.
    fn caption_at(&self, index: usize) -> (Option<usize>, &str) {
        let number = self.captions.iter().rposition(|(start, _)| *start <= index);
        let drawn = self.moments[..=index].iter().rfind(|moment| !moment.is_left_out);
        let text = drawn.map_or("", |moment| &moment.text);
        (number, number.map_or(text, |number| &self.captions[number].1))
    }
}
