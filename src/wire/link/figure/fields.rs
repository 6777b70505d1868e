//! Reads and writes the fields of a figure in a link.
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

use super::{
    CaptionPause, Figure, FigureViews, MAX_CAPTION_CHARS, MAX_ENTRIES, MAX_GIVEN_NAME_CHARS,
    MAX_NAME_CHARS, MAX_NAMED_VALUE, MAX_POINT_CHARS, MAX_STEP, MAX_TITLE_CHARS, TimeDirection,
    set_caption,
};
use crate::link::fragment::LinkFragment;
use crate::link::what_if::{MAX_WHAT_IFS, WhatIf};
use crate::view::trace::TEXT_FIELD;
use crate::words::{LocalizedError, Phrase, clip};
use crate::{StepNote, phrase};
use percent_encoding::{NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};

const MAX_PAUSE_SECONDS: u32 = 60;
const CAPTIONS: &str = "notes";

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
