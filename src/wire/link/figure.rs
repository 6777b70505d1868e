//! A figure: the fields of a link that say how to present it in an article.
//!
//! ```text
//! field = "fig-view=" view [ "," view ]      ; network, diagram, phases, grid, logs, tables, ...
//!       / "fig-names=" name *( "," name )    ; percent-encoded; an empty name keeps the default
//!       / "fig-title=" text / "fig-about=" text
//!       / "fig-values=" value ":" name *( "," value ":" name )
//!       / "fig-hide=" item *( "," item )     ; a kind of message, or a process: p4 or its name
//!       / "fig-time=" ( "across" / "down" )
//!       / "fig-from=" step / "fig-to=" step / "fig-poster=" step
//!       / "fig-loop=" ( "0" / "1" )
//!       / "fig-pause=" ( seconds / "wait" )  ; at each caption
//!       / "fig-show=" [ property *( "," property ) ]
//!       / "fig-compare=" text                ; the run's label, beside its what-ifs as panels
//!       / "fig-if=" [ what-if ]              ; repeatable; see `crate::link::what_if`
//!       / "fig-point=" step ":" text *( ";" step ":" text )  ; notes at events of the diagram
//!       / "notes=" step ":" text *( ";" step ":" text )  ; the captions, percent-encoded
//! ```
//!
//! None of these fields affects the run or its digests.

use crate::link::fragment::LinkFragment;
use crate::link::what_if::{MAX_WHAT_IFS, WhatIf};
use crate::presentation::ViewKind;
use crate::property::main_properties;
use crate::view::card::select_properties;
use crate::view::trace::TEXT_FIELD;
use crate::words::{Language, LocalizedError, Phrase, clip};
use crate::{
    ExportedFile, PropertyStatus, RunView, StepNote, Stop, Story, VerdictStatus, phrase, say,
};
use percent_encoding::{NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};
use serde::{Deserialize, Serialize};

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
/// With more processes than this, a network needs the whole width of an article.
const MAX_PROCESSES_BESIDE: usize = 7;
const MAX_PAUSE_SECONDS: u32 = 60;
pub const MAX_STEP: u32 = 200_000;
/// The length of a figure whose link names no end and whose run has none.
pub const DEFAULT_STEPS: u32 = 200;
/// The time for which a looping figure shows its last step, in milliseconds.
pub const LOOP_PAUSE_MS: u32 = 2000;
/// The time within which playback gets from one stop to the next after a move, in milliseconds.
pub const STRETCH_MS: u32 = 2600;
const CAPTIONS: &str = "notes";

/// The views that a figure can show, with their names in links.
const VIEWS: [(ViewKind, &str); 12] = [
    (ViewKind::Network, "stage"),
    (ViewKind::Diagram, "diagram"),
    (ViewKind::Log, "logs"),
    (ViewKind::Game, "game"),
    (ViewKind::History, "history"),
    (ViewKind::Route, "route"),
    (ViewKind::Program, "code"),
    (ViewKind::Quorums, "quorums"),
    (ViewKind::Grid, "grid"),
    (ViewKind::Phases, "phases"),
    (ViewKind::Inspector, "tables"),
    (ViewKind::Curve, "plot"),
];

/// The page's names for views, where they differ from those in links.
const VIEW_ALIASES: [(ViewKind, &str); 4] = [
    (ViewKind::Network, "network"),
    (ViewKind::Log, "log"),
    (ViewKind::Program, "program"),
    (ViewKind::Game, "configurations"),
];

impl ViewKind {
    /// Returns the view's name in links, which is empty if no figure can show it.
    pub fn name(self) -> &'static str {
        VIEWS.iter().find(|(view, _)| *view == self).map_or("", |(_, name)| name)
    }

    /// Returns the view's title in a figure, which shows only the routing tables of the inspector.
    pub fn figure_title(self) -> Phrase {
        match self {
            Self::Inspector => phrase!("Routing table", "路由表"),
            Self::Curve => phrase!("Plot", "统计图"),
            _ => self.title(),
        }
    }

    /// True if a figure of this run can show the view.
    pub fn is_available(self, run: &RunView) -> bool {
        match self {
            Self::Network | Self::Diagram => true,
            Self::Log => run.log.is_some(),
            Self::Game | Self::Phases => run.opens.0 == self,
            Self::History => run.properties.iter().any(|property| property.history.is_some()),
            Self::Program => run.program.is_some(),
            Self::Curve => run.curve.is_some(),
            Self::Grid => run.grid.is_some(),
            Self::Quorums => run.tolerated.is_some(),
            Self::Inspector | Self::Route => run.overlay.is_some(),
            _ => false,
        }
    }

    /// Returns the view in which a reader acts on an embedded run, if its author chose none. A
    /// recorded figure has that of its [`Story`].
    pub fn default_for(run: &RunView) -> Self {
        match run.opens.0 {
            _ if Self::Game.is_available(run) => Self::Game,
            _ if run.protocol == "raft" => Self::Log,
            // Existing figure links of these protocols mean the network.
            _ if ["commit", "register", "primary-backup", "memory"].contains(&&*run.protocol) => {
                Self::Network
            }
            Self::Diagram | Self::Phases => Self::Diagram,
            Self::Program if run.program.is_some() => Self::Program,
            _ => Self::Network,
        }
    }
}

/// The one or two pictures of a figure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FigureViews {
    pub first: ViewKind,
    pub second: Option<ViewKind>,
}

impl From<ViewKind> for FigureViews {
    fn from(first: ViewKind) -> Self {
        Self { first, second: None }
    }
}

impl FigureViews {
    /// Returns the first two of `pictures` that a figure of the run can show.
    pub fn among(pictures: &[ViewKind], run: &RunView) -> Option<Self> {
        let mut shown = pictures.iter().copied().filter(|view| view.is_available(run));
        Some(Self { first: shown.next()?, second: shown.next() })
    }

    /// True for a network and a table that share the width of an article. Other pairs are stacked.
    pub fn are_side_by_side(self, run: &RunView) -> bool {
        use ViewKind::{Grid, Inspector, Log, Network, Route};
        let has_table = self.iter().any(|view| matches!(view, Log | Grid | Inspector | Route));
        let has_room = run.overlay.is_some() || run.processes.len() <= MAX_PROCESSES_BESIDE;
        self.contains(Network) && has_table && has_room
    }

    pub fn contains(self, view: ViewKind) -> bool {
        self.first == view || self.second == Some(view)
    }

    pub fn iter(self) -> impl Iterator<Item = ViewKind> {
        [self.first].into_iter().chain(self.second)
    }

    pub fn title(self, language: Language) -> String {
        let first = self.first.figure_title().say(language);
        match self.second.map(|view| view.figure_title().say(language).to_lowercase()) {
            Some(second) => say!(language, "{first} and {second}", "{first}和{second}"),
            None => first.to_owned(),
        }
    }

    /// Parses the value of `fig-view`.
    pub fn parse(text: &str) -> Option<Self> {
        let named = |name: &str| {
            let mut known = VIEWS.iter().chain(&VIEW_ALIASES);
            known.find(|(_, known)| known.eq_ignore_ascii_case(name.trim())).map(|(view, _)| *view)
        };
        let text = decode(text, MAX_TITLE_CHARS)?;
        let Some((first, second)) = text.split_once([',', '+']) else {
            return named(&text).map(Self::from);
        };
        let (first, second) = (named(first)?, named(second)?);
        (first != second).then_some(Self { first, second: Some(second) })
    }

    fn write(self) -> String {
        self.iter().map(ViewKind::name).collect::<Vec<_>>().join(",")
    }
}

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

/// The properties of an exported GIF that its author may need to know.
pub struct GifSummary {
    /// The characters that the font lacks.
    pub missing: String,
    pub frames: usize,
    pub bytes: usize,
    /// The number of steps that have no frame of their own.
    pub merged: usize,
    pub exceeds_limits: bool,
}

impl GifSummary {
    /// Returns the remark that is shown with the file, if it needs one.
    pub fn remark(&self, language: Language) -> Option<String> {
        let Self { missing, frames, bytes, merged, exceeds_limits } = self;
        let size = format!("{}.{} MB", bytes / 1_000_000, bytes / 100_000 % 10);
        let mut remarks = Vec::new();
        if *exceeds_limits {
            remarks.push(say!(
                language,
                "the GIF has {frames} frames and {size}, but WeChat takes at most 300 frames, and GitHub 5 MB from another host or 10 MB as an upload: choose fewer steps or captions",
                "此 GIF 有 {frames} 帧、{size}，而微信最多接受 300 帧，GitHub 最多接受 5 MB 的外链图片或 10 MB 的上传文件：请减少步数或说明文字"
            ));
        } else if *merged > 0 {
            remarks.push(say!(
                language,
                "to stay below 300 frames and 5 MB, the GIF merges {merged} of its steps into earlier frames; it has {frames} frames and {size}, and the animated SVG has every step",
                "为了不超过 300 帧和 5 MB，GIF 将 {merged} 步合并到了之前的帧中，现有 {frames} 帧、{size}；SVG 动画保留了每一步"
            ));
        }
        if !missing.is_empty() {
            remarks.push(say!(
                language,
                "the GIF's font lacks these characters, so they appear as boxes: {missing}; the animated SVG has them",
                "GIF 的字体缺少这些字符，已画成方框：{missing}；SVG 动画中保留了它们"
            ));
        }
        (!remarks.is_empty()).then(|| remarks.join(&say!(language, "; ", "；")))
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
    /// The kinds of message and the processes, such as `p4`, that the diagram leaves out.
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

/// An invalid field of a figure.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("`{field}` must be {}, not `{text}`", .expected.en)]
pub struct FigureError {
    field: String,
    text: String,
    expected: &'static Phrase,
}

impl LocalizedError for FigureError {
    fn chinese(&self) -> String {
        format!("`{}` 必须是{}，而不是 `{}`", self.field, self.expected.zh, self.text)
    }
}

const A_VIEW: Phrase = phrase!(
    "network, diagram, phases, grid, logs, tables, quorums, game, history, route, plot or code, or two of them separated by a comma",
    "以下的一项，或用逗号分隔的两项：network、diagram、phases、grid、logs、tables、quorums、game、history、route、plot、code"
);
const A_STEP: Phrase = phrase!("a step from 0 to 200000", "不超过 200000 的步数");
const A_FLAG: Phrase = phrase!("0 or 1", "数字 0 或 1");
const A_PAUSE: Phrase = phrase!("0 to 60 seconds, or wait", "不超过 60 的秒数或 wait");
const NAMES: Phrase = phrase!(
    "at most 100 names of at most 24 characters, separated by commas",
    "用逗号分隔的名字（最多 100 个，每个最多 24 个字符）"
);
const A_TITLE: Phrase = phrase!("a text of at most 120 characters", "最多 120 个字符的文字");
const A_SENTENCE: Phrase = phrase!("a text of at most 500 characters", "最多 500 个字符的文字");
const A_DIRECTION: Phrase = phrase!("across or down", "以下之一：across、down");
const VALUES: Phrase = phrase!(
    "at most 100 values up to 999 with names of at most 12 characters, such as 1:X,2:Y",
    "用逗号分隔的“值:名字”（最多 100 个，值不超过 999，名字最多 12 个字符），例如 1:X,2:Y"
);
const HIDDEN: Phrase = phrase!(
    "at most 100 kinds of message and processes separated by commas, such as heartbeat,p4",
    "用逗号分隔的消息类型和进程（最多 100 个），例如 heartbeat,p4"
);
const PROPERTIES: Phrase = phrase!(
    "at most 100 properties separated by commas, such as agreement,validity",
    "用逗号分隔的性质（最多 100 个），例如 agreement,validity"
);
const SOME_CAPTIONS: Phrase = phrase!(
    "at most 100 captions STEP:TEXT of at most 500 characters, separated by semicolons",
    "用分号分隔的说明文字“步数:文字”（最多 100 条，每条最多 500 个字符）"
);
const SOME_POINTS: Phrase = phrase!(
    "at most 100 notes STEP:TEXT of at most 60 characters, separated by semicolons",
    "用分号分隔的标注“步数:文字”（最多 100 条，每条最多 60 个字符）"
);
const WHAT_IFS: Phrase = phrase!(
    "QUESTION/STEP/FIELD=VALUE, such as Why/4/do=crash.0/at=20, and given at most 5 times",
    "“问题/步数/字段=值”的形式（最多出现 5 次），例如 Why/4/do=crash.0/at=20"
);
const A_FIELD: Phrase = phrase!(
    "view, names, title, about, values, hide, time, compare, if, from, to, poster, point, loop, pause or show",
    "以下之一：view、names、title、about、values、hide、time、compare、if、from、to、poster、point、loop、pause、show"
);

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
    /// The parameter of the `set` command that replaces the figure. Its value is [`Self::fields`],
    /// joined by `&`.
    pub const PARAMETER: &'static str = "figure-fields";

    /// True if `key` is a field of a figure.
    pub fn has_field(key: &str) -> bool {
        key.starts_with("fig-") || key == CAPTIONS
    }

    /// Returns the figure of a link, skipping invalid fields. Opening the link reports them.
    pub fn of_link(link: &str) -> Self {
        let mut figure = Self::default();
        if let Some(fragment) = LinkFragment::read_leniently(link) {
            for (key, value) in fragment.fields().filter(|(key, _)| Self::has_field(key)) {
                figure.set(key, value).ok();
            }
        }
        figure
    }

    /// Parses the value of [`Self::PARAMETER`].
    ///
    /// # Errors
    /// Returns the first invalid field.
    pub fn parse(fields: &str) -> Result<Self, FigureError> {
        let mut figure = Self::default();
        for field in fields.split('&').filter(|field| !field.is_empty()) {
            let (key, value) = field.split_once('=').unwrap_or((field, ""));
            figure.set(key, value)?;
        }
        Ok(figure)
    }

    /// Sets a field from its text in a link.
    ///
    /// # Errors
    /// Returns an error that says what the field accepts. The figure is then unchanged.
    pub fn set(&mut self, key: &str, text: &str) -> Result<(), FigureError> {
        let invalid = |expected| FigureError { field: clip(key), text: clip(text), expected };
        let step = || parse_number(text, MAX_STEP).map(Some).ok_or_else(|| invalid(&A_STEP));
        let line = |most, expected| {
            let line = decode(text, most).ok_or_else(|| invalid(expected))?;
            Ok(Some(line).filter(|line| !line.is_empty()))
        };
        match key {
            "fig-view" => self.set_views(FigureViews::parse(text).ok_or_else(|| invalid(&A_VIEW))?),
            "fig-names" => {
                self.names =
                    parse_list(text, MAX_GIVEN_NAME_CHARS).ok_or_else(|| invalid(&NAMES))?;
            }
            "fig-title" => self.title = line(MAX_TITLE_CHARS, &A_TITLE)?,
            "fig-compare" => self.comparison = line(MAX_TITLE_CHARS, &A_TITLE)?,
            "fig-about" => self.about = line(MAX_CAPTION_CHARS, &A_SENTENCE)?,
            "fig-values" => self.values = parse_values(text).ok_or_else(|| invalid(&VALUES))?,
            "fig-hide" => self.hidden = parse_list(text, 100).ok_or_else(|| invalid(&HIDDEN))?,
            "fig-time" => {
                let time = TimeDirection::ALL.into_iter().find(|time| time.name() == text);
                self.time = Some(time.ok_or_else(|| invalid(&A_DIRECTION))?);
            }
            "fig-from" => self.from = step()?,
            "fig-to" => self.to = step()?,
            "fig-poster" => self.poster = step()?,
            "fig-loop" => {
                self.looping = parse_number(text, 1).ok_or_else(|| invalid(&A_FLAG))? == 1;
            }
            "fig-pause" if text == "wait" => self.pause = CaptionPause::Wait,
            "fig-pause" => {
                let seconds = parse_number(text, MAX_PAUSE_SECONDS);
                self.pause = CaptionPause::Seconds(seconds.ok_or_else(|| invalid(&A_PAUSE))?);
            }
            "fig-show" => {
                self.properties = Some(parse_list(text, 100).ok_or_else(|| invalid(&PROPERTIES))?);
            }
            "fig-if" => {
                let mut all = self.what_ifs.clone().unwrap_or_default();
                // A run file has each key once, so it joins the values.
                for text in text.split_terminator('&') {
                    let what_if = WhatIf::parse(text).filter(|_| all.len() < MAX_WHAT_IFS);
                    all.push(what_if.ok_or_else(|| invalid(&WHAT_IFS))?);
                }
                self.what_ifs = Some(all);
            }
            CAPTIONS => {
                let captions = parse_notes(text, MAX_CAPTION_CHARS);
                self.captions = captions.ok_or_else(|| invalid(&SOME_CAPTIONS))?;
            }
            "fig-point" => {
                let points = parse_notes(text, MAX_POINT_CHARS);
                self.points = points.ok_or_else(|| invalid(&SOME_POINTS))?;
            }
            _ => {
                let text = clip(key.trim_start_matches("fig-"));
                return Err(FigureError { field: "fig-…".to_owned(), text, expected: &A_FIELD });
            }
        }
        Ok(())
    }

    /// Returns the figure as `key=value` fields of a link. The default figure has none.
    pub fn fields(&self) -> Vec<String> {
        let number = |step: Option<u32>| step.map(|step| step.to_string());
        let pause = match self.pause {
            CaptionPause::Reading => None,
            CaptionPause::Seconds(seconds) => Some(seconds.to_string()),
            CaptionPause::Wait => Some("wait".to_owned()),
        };
        let caption = |note: &StepNote| format!("{}:{}", note.step, encode(&note.text));
        let captions: Vec<String> = self.captions.iter().map(caption).collect();
        let points: Vec<String> = self.points.iter().map(caption).collect();
        let value = |(value, name): &(u32, String)| format!("{value}:{}", encode(name));
        let values: Vec<String> = self.values.iter().map(value).collect();
        let named = self.names.iter().rposition(|name| !name.is_empty());
        let values = [
            ("fig-view", self.views().map(FigureViews::write)),
            ("fig-names", named.map(|last| format_list(&self.names[..=last]))),
            ("fig-title", self.title.as_deref().map(encode)),
            ("fig-about", self.about.as_deref().map(encode)),
            ("fig-values", (!values.is_empty()).then(|| values.join(","))),
            ("fig-hide", (!self.hidden.is_empty()).then(|| format_list(&self.hidden))),
            ("fig-time", self.time.map(|time| time.name().to_owned())),
            ("fig-from", number(self.from)),
            ("fig-to", number(self.to)),
            ("fig-poster", number(self.poster)),
            ("fig-point", (!points.is_empty()).then(|| points.join(";"))),
            ("fig-pause", pause),
            ("fig-show", self.properties.as_deref().map(format_list)),
            ("fig-compare", self.comparison.as_deref().map(encode)),
            ("fig-if", self.what_ifs.as_ref().filter(|all| all.is_empty()).map(|_| String::new())),
            ("fig-loop", self.looping.then(|| "1".to_owned())),
            (CAPTIONS, (!captions.is_empty()).then(|| captions.join(";"))),
        ];
        values
            .iter()
            .filter_map(|(key, value)| Some(format!("{key}={}", value.as_ref()?)))
            .chain(self.what_ifs.iter().flatten().map(|what_if| format!("fig-if={what_if}")))
            .collect()
    }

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
        self.properties
            .as_ref()
            .is_none_or(|shown| shown.iter().any(|name| crate::property::is_named(property, name)))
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

/// True if a link may hold words that its figure does not show. Only the engine can remove them.
pub fn may_exceed_figure(link: &str) -> bool {
    let is_selective =
        |key: &str| [TEXT_FIELD, "fig-hide", "fig-point", "fig-to", "fig-values"].contains(&key);
    let fragment = LinkFragment::read_leniently(link);
    let may_exceed = |(key, value): (&str, &str)| {
        is_selective(key) || key == "fig-if" && value.contains("/link=")
    };
    fragment.as_ref().is_some_and(|fragment| fragment.fields().any(may_exceed))
}

/// The files that an author publishes for a figure.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct FigureFiles {
    /// The still picture, as SVG.
    pub poster: ExportedFile,
    /// The web page that plays the figure without the engine.
    pub player: ExportedFile,
    /// The alternative text of the picture.
    pub description: String,
    /// The width and height of the picture, in pixels.
    pub size: (u32, u32),
    /// The frame at the requested step, as SVG.
    pub preview: String,
    /// The same frame without its title, caption and verdicts, as SVG.
    #[serde(default)]
    pub thumbnail: String,
    /// The first step, the step of the picture, and the last step.
    pub steps: (u32, u32, u32),
    /// The still picture for phones.
    pub narrow_poster: ExportedFile,
    /// The height that the player needs in an article and on a phone, in pixels.
    pub heights: (u32, u32),
    /// The captions to list in print, one per line.
    pub captions: String,
    /// The what-ifs that the player offers.
    pub what_ifs: Vec<crate::link::what_if::Alternative>,
    /// The warnings of the run and of its what-ifs.
    #[serde(default)]
    pub warnings: Vec<String>,
    /// The link to publish with the files. It holds only what they show.
    #[serde(default)]
    pub link: String,
    /// True if the figure's source holds events or names that `link` does not.
    #[serde(default)]
    pub omits: bool,
    /// The comparisons that are related to the figure's run.
    #[serde(default)]
    pub comparisons: Vec<OfferedComparison>,
}

/// A ready-made comparison.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct OfferedComparison {
    /// The text of its button.
    pub title: String,
    pub link: String,
}

pub(crate) fn encode(text: &str) -> String {
    utf8_percent_encode(text, NON_ALPHANUMERIC).to_string()
}

/// Decodes one line of at most `most` characters.
pub(crate) fn decode(text: &str, most: usize) -> Option<String> {
    let text = percent_decode_str(text).decode_utf8().ok()?;
    (text.chars().count() <= most).then(|| text.replace(char::is_control, " ").trim().to_owned())
}

pub(crate) fn parse_number(text: &str, most: u32) -> Option<u32> {
    text.parse().ok().filter(|number| *number <= most)
}

/// Parses percent-encoded items that are separated by commas.
pub fn parse_list(text: &str, most_chars: usize) -> Option<Vec<String>> {
    let mut items = Vec::new();
    for item in text.split_terminator(',') {
        items.push(decode(item, most_chars).filter(|_| items.len() < MAX_ENTRIES)?);
    }
    Some(items)
}

/// Writes the items as [`parse_list`] reads them.
pub fn format_list(items: &[String]) -> String {
    items.iter().map(|item| encode(item)).collect::<Vec<_>>().join(",")
}

fn parse_values(text: &str) -> Option<Vec<(u32, String)>> {
    let mut values = Vec::new();
    for item in parse_list(text, 100)? {
        let (value, name) = item.split_once(':')?;
        let value = parse_number(value.trim(), MAX_NAMED_VALUE)?;
        let name = Some(name.trim()).filter(|name| name.chars().count() <= MAX_NAME_CHARS)?;
        values.retain(|(named, _)| *named != value);
        values.extend((!name.is_empty()).then(|| (value, name.to_owned())));
    }
    Some(values)
}

fn parse_notes(text: &str, most_chars: usize) -> Option<Vec<StepNote>> {
    let mut captions = Vec::new();
    for (index, caption) in text.split(';').filter(|caption| !caption.is_empty()).enumerate() {
        let (step, text) = caption.split_once(':').filter(|_| index < MAX_ENTRIES)?;
        set_caption(&mut captions, parse_number(step, MAX_STEP)?, &decode(text, most_chars)?);
    }
    Some(captions)
}

fn set_caption(captions: &mut Vec<StepNote>, step: u32, text: &str) {
    captions.retain(|caption| caption.step != step);
    if !text.is_empty() {
        let index = captions.iter().take_while(|caption| caption.step < step).count();
        captions.insert(index, StepNote { step, text: text.to_owned() });
    }
}
