//! A figure: the fields of a link that say how to present it in an article.
//!
//! None of these fields affects the run or its digests. `settings.rs` declares them.

mod fields;
mod files;
mod settings;
mod views;

pub use fields::{FigureError, format_list, may_exceed_figure, parse_list};
pub(crate) use fields::{decode, encode, parse_number};
pub use files::{EncodedGif, FigureFiles, OfferedComparison};
pub(crate) use settings::{HIDE, Inheritance, LineForm, SETTINGS, Setting};
pub use views::FigureViews;

use crate::link::what_if::WhatIf;
use crate::presentation::ViewKind;
use crate::property::main_properties;
use crate::view::card::select_properties;
use crate::words::Language;
use crate::{PropertyStatus, RunView, StepNote, Stop, Story, VerdictStatus};

/// The maximum length of the name that an author gives a process, in characters.
pub const MAX_GIVEN_NAME_CHARS: usize = 24;
/// The maximum length of any other name, in characters. A longer one may need two lines.
pub const MAX_NAME_CHARS: usize = 12;
/// The maximum length of a title, in characters.
pub const MAX_TITLE_CHARS: usize = 120;
/// The maximum length of a caption, in characters.
pub const MAX_CAPTION_CHARS: usize = 500;
/// The maximum length of a note at an event, in characters.
pub const MAX_POINT_CHARS: usize = 60;
/// The maximum number of names, of captions and of properties.
pub const MAX_ENTRIES: usize = 100;
/// The largest value that can have a name.
pub const MAX_NAMED_VALUE: u32 = 999;
pub const MAX_STEP: u32 = 200_000;
/// The length of a figure whose link names no end and whose run has none.
pub const DEFAULT_STEPS: u32 = 200;
/// The time for which a looping figure shows its last step, in milliseconds.
pub const LOOP_PAUSE_MS: u32 = 2000;
/// The time within which playback gets from one stop to the next after a move, in milliseconds.
pub const STRETCH_MS: u32 = 2600;

/// The direction in which time runs in a diagram.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum TimeDirection {
    #[default]
    Across,
    Down,
}

impl TimeDirection {
    pub const ALL: [Self; 2] = [Self::Across, Self::Down];

    /// Returns the direction's name in links.
    pub fn name(self) -> &'static str {
        if self.is_down() { "down" } else { "across" }
    }

    fn parse(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|time| time.name() == name)
    }

    pub fn is_down(self) -> bool {
        self == Self::Down
    }

    /// Converts a pair along time and across the lines to (x, y), or back.
    pub fn turn<T>(self, (a, b): (T, T)) -> (T, T) {
        if self.is_down() { (b, a) } else { (a, b) }
    }
}

/// The pause of playback at each caption.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum CaptionPause {
    /// Long enough to read the caption.
    #[default]
    Reading,
    Seconds(u32),
    /// Until the reader continues.
    Wait,
}

impl CaptionPause {
    /// Returns the length of the pause in milliseconds. For `Wait`, which a GIF cannot do, it is
    /// the reading time.
    pub fn duration(self, caption: &str) -> u32 {
        match self {
            Self::Seconds(seconds) => seconds * 1000,
            // A Chinese character has three bytes, and takes about three times as long as a letter.
            Self::Reading | Self::Wait => (800 + 45 * caption.len() as u32).min(15_000),
        }
    }
}

/// The presentation of a run, an overlay network or a history. Every part is optional.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Figure {
    pub view: Option<ViewKind>,
    /// The picture that is shown together with `view`.
    pub second_view: Option<ViewKind>,
    /// The names of the processes, or of a history's clients, by number.
    pub names: Vec<String>,
    pub title: Option<String>,
    /// One sentence below the title.
    pub about: Option<String>,
    /// Values with the names that the author gave them.
    pub values: Vec<(u32, String)>,
    /// The kinds of message and the processes, such as `p4` or `@5`, that the pictures leave out.
    /// The gate of the exports translates names into such words.
    pub hidden: Vec<String>,
    /// The direction of time in the diagram; `None` for the one in which it fits.
    pub time: Option<TimeDirection>,
    pub from: Option<u32>,
    pub to: Option<u32>,
    /// The step that the still picture shows.
    pub poster: Option<u32>,
    pub looping: bool,
    pub pause: CaptionPause,
    /// The identifiers of the properties to show; `None` for the main ones.
    pub properties: Option<Vec<String>>,
    /// The captions, in the order of their steps. An open run keeps them as its notes instead.
    pub captions: Vec<StepNote>,
    /// The notes at events of the diagram, in the order of their steps.
    pub points: Vec<StepNote>,
    /// The steps of the story's stops, which the pictures and the pace follow, whoever wrote the
    /// captions. They are not part of a link: [`Story::complete`] adds them.
    pub stops: Vec<u32>,
    /// The label of the run, if the figure is a comparison. Its what-ifs are then further panels.
    pub comparison: Option<String>,
    /// The what-ifs; `None` for those of the built-in scenario.
    pub what_ifs: Option<Vec<WhatIf>>,
}

/// Returns the word by which `hide` names process `p` by its place, counted from 1, such as `@3`.
/// Unlike `p2`, it cannot be taken for a name.
pub fn place_word(p: u32) -> String {
    format!("@{}", p + 1)
}

/// True if one of the `hidden` words names process `p` by its number or its place.
pub fn hides_process(hidden: &[String], p: u32) -> bool {
    !hidden.is_empty() && (hidden.contains(&format!("p{p}")) || hidden.contains(&place_word(p)))
}

/// Replaces each word that consists of `prefix` and a number by the name of that number, if any.
pub fn replace_numbered(
    prefix: &str,
    text: &mut String,
    name_of: &dyn Fn(usize) -> Option<String>,
) {
    let is_word = |c: char| c.is_ascii_alphanumeric() || c == '_';
    let mut renamed = String::new();
    let mut copied = 0;
    for (start, _) in text.match_indices(prefix) {
        let rest = &text[start + prefix.len()..];
        let word = &rest[..rest.find(|c| !is_word(c)).unwrap_or(rest.len())];
        let is_inside_word = prefix.starts_with(is_word) && text[..start].ends_with(is_word);
        let name = word.parse().ok().and_then(name_of);
        if let Some(name) = name.filter(|_| !is_inside_word) {
            // Chinese has a space around `p0`, but none around a Chinese name.
            let is_chinese = |c: char| c >= '\u{2e80}';
            let before = &text[copied..start];
            let tight = before.strip_suffix(' ').filter(|it| it.ends_with(is_chinese));
            renamed += tight.filter(|_| name.starts_with(is_chinese)).unwrap_or(before);
            renamed += &name;
            let after = rest[word.len()..].strip_prefix(' ');
            let joins =
                name.ends_with(is_chinese) && after.is_some_and(|it| it.starts_with(is_chinese));
            copied = start + prefix.len() + word.len() + usize::from(joins);
        }
    }
    text.replace_range(..copied, &renamed);
}

impl Figure {
    /// Returns the pictures that the author chose.
    pub fn views(&self) -> Option<FigureViews> {
        self.view.map(|first| FigureViews { first, second: self.second_view })
    }

    /// Chooses the pictures. A second one that repeats the first is dropped.
    pub fn set_views(&mut self, FigureViews { first, second }: FigureViews) {
        self.view = Some(first);
        self.second_view = second.filter(|second| *second != first);
    }

    /// Returns the direction of time that the author chose. In a trace, time runs down by default.
    pub fn time_in(&self, run: &RunView) -> Option<TimeDirection> {
        self.time.or(run.trace.map(|_| TimeDirection::Down))
    }

    /// Removes the written what-ifs, and with them a comparison.
    pub fn remove_what_ifs(&mut self) {
        (self.what_ifs, self.comparison) = (None, None);
    }

    /// Returns the what-ifs without the panels that have their own links, and are no other endings.
    pub fn playable_what_ifs(&self) -> Option<Vec<WhatIf>> {
        let mut all = self.what_ifs.clone()?;
        all.retain(|what_if| what_if.own_link().is_none());
        Some(all)
    }

    /// True if a link with this figure opens as a story.
    pub fn tells_a_story(&self) -> bool {
        self.title.is_some() || !self.captions.is_empty()
    }

    /// Sets the caption at a step. An empty text removes it.
    pub fn set_caption(&mut self, step: u32, text: &str) {
        set_caption(&mut self.captions, step, text);
    }

    /// Sets the note at the event of a step. An empty text removes it.
    pub fn set_point(&mut self, step: u32, text: &str) {
        set_caption(&mut self.points, step, text);
    }

    /// True if the figure shows the property with this identifier.
    pub fn shows(&self, property: &str) -> bool {
        let is_named = |name: &String| crate::property::is_named(property, name);
        self.properties.as_ref().is_none_or(|shown| shown.iter().any(is_named))
    }

    /// Returns the author's name for a process or client.
    pub fn name(&self, number: usize) -> Option<&str> {
        self.names.get(number).map(String::as_str).filter(|name| !name.is_empty())
    }

    /// Returns the author's name for a value.
    pub fn value_name(&self, value: u32) -> Option<&str> {
        self.values.iter().find(|(named, _)| *named == value).map(|(_, name)| name.as_str())
    }

    /// Hides or shows a kind of message, or a process such as `p4`.
    pub fn set_hidden(&mut self, item: &str, is_hidden: bool) {
        self.hidden.retain(|hidden| hidden != item);
        self.hidden.extend(is_hidden.then(|| item.to_owned()));
    }

    /// Replaces each word that consists of `prefix` and a number, such as `p0`, by the author's
    /// name for that number.
    pub fn rename(&self, prefix: &str, text: &mut String) {
        replace_numbered(prefix, text, &|number| self.name(number).map(str::to_owned));
    }

    /// Returns the captions of a run: its notes or, if it has none, those of its script.
    pub fn captions_of(run: &RunView) -> Vec<StepNote> {
        if !run.notes.is_empty() {
            return run.notes.clone();
        }
        Story::scripted_stops(run).iter().map(Stop::note).collect()
    }

    /// Names the shown properties of a history or a large overlay, with their verdicts.
    pub fn summarize(
        &self,
        properties: &[PropertyStatus],
        language: Language,
    ) -> Vec<(VerdictStatus, String)> {
        self.shown_properties(properties).iter().map(|it| it.label(language)).collect()
    }

    /// Returns the properties that the author chose, or else the main ones and a failed one.
    /// For a run, use [`RunView::card_properties`].
    pub fn shown_properties<'a>(
        &self,
        properties: &'a [PropertyStatus],
    ) -> Vec<&'a PropertyStatus> {
        let names: Vec<&str> = properties.iter().map(|it| it.name.as_str()).collect();
        let main = main_properties(&names, &[]);

        let first = |verdict| properties.iter().find(|it| it.verdict == verdict);
        let failed = first(VerdictStatus::Violated).or(first(VerdictStatus::Impossible));
        select_properties(properties, self.properties.as_deref(), &main, failed)
    }
}

fn set_caption(captions: &mut Vec<StepNote>, step: u32, text: &str) {
    captions.retain(|caption| caption.step != step);
    if !text.is_empty() {
        let index = captions.iter().take_while(|caption| caption.step < step).count();
        captions.insert(index, StepNote { step, text: text.to_owned() });
    }
}
