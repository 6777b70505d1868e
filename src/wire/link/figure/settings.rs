//! The settings of a figure. Links, blocks, what-ifs and the exports' gate all read this one table.

use super::{
    CaptionPause, Figure, FigureViews, MAX_CAPTION_CHARS, MAX_ENTRIES, MAX_GIVEN_NAME_CHARS,
    MAX_NAME_CHARS, MAX_NAMED_VALUE, MAX_POINT_CHARS, MAX_STEP, MAX_TITLE_CHARS, TimeDirection,
    decode, encode, format_list, parse_list, parse_number, set_caption,
};
use crate::link::what_if::{MAX_WHAT_IFS, WhatIf};
use crate::words::Phrase;
use crate::{StepNote, phrase};

/// The start of every setting's field, except that of the captions.
pub(super) const PREFIX: &str = "fig-";
pub(super) const CAPTIONS: &str = "notes";
pub(crate) const HIDE: &str = "fig-hide";

const MAX_PAUSE_SECONDS: u32 = 60;
const MAX_ITEM_CHARS: usize = 100;

/// A setting of a figure.
pub(crate) struct Setting {
    /// The key in a link.
    pub field: &'static str,
    pub line: LineForm,
    /// Sets it from its value in a link. Returns `None`, and changes nothing, if that is invalid.
    pub read: fn(&mut Figure, &str) -> Option<()>,
    /// The values that it accepts.
    pub expected: &'static Phrase,
    /// Returns its value in a link, or `None` for the default.
    pub write: fn(&Figure) -> Option<String>,
    pub inheritance: Inheritance,
    /// True if a link with this setting may hold a text that its figure does not show. Such a link
    /// must pass the gate.
    pub can_hide_text: bool,
}

/// The form of a setting's line in a block.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum LineForm {
    /// A text that is written above the other lines.
    Heading,
    Text,
    /// A number or a word in any case.
    Word,
    /// `yes` or `no`.
    Flag,
    List,
    /// A list of items `KEY:VALUE`.
    Pairs,
    /// Each entry has lines of its own.
    Several,
}

/// The rule by which a what-if takes a setting from its original.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Inheritance {
    Never,
    Always,
    /// The what-if may have a value of its own.
    UnlessReplaced,
    /// The value is a step, which is inherited unless it comes after the fork.
    UpToFork,
}

/// The settings, in the order in which a link has them.
pub(crate) static SETTINGS: [Setting; 17] = [
    Setting {
        field: "fig-view",
        line: LineForm::List,
        read: |figure, text| FigureViews::parse(text).map(|views| figure.set_views(views)),
        expected: &A_VIEW,
        write: |figure| figure.views().map(FigureViews::write),
        inheritance: Inheritance::Always,
        can_hide_text: false,
    },
    Setting {
        field: "fig-names",
        line: LineForm::List,
        read: |figure, text| {
            parse_list(text, MAX_GIVEN_NAME_CHARS).map(|names| figure.names = names)
        },
        expected: &NAMES,
        write: |figure| format_names(&figure.names),
        inheritance: Inheritance::Always,
        can_hide_text: false,
    },
    Setting {
        field: "fig-title",
        line: LineForm::Heading,
        read: |figure, text| parse_line(text, MAX_TITLE_CHARS).map(|line| figure.title = line),
        expected: &A_TITLE,
        write: |figure| figure.title.as_deref().map(encode),
        inheritance: Inheritance::Never,
        can_hide_text: false,
    },
    Setting {
        field: "fig-about",
        line: LineForm::Heading,
        read: |figure, text| parse_line(text, MAX_CAPTION_CHARS).map(|line| figure.about = line),
        expected: &A_SENTENCE,
        write: |figure| figure.about.as_deref().map(encode),
        inheritance: Inheritance::Never,
        can_hide_text: false,
    },
    Setting {
        field: "fig-values",
        line: LineForm::Pairs,
        read: |figure, text| parse_values(text).map(|values| figure.values = values),
        expected: &VALUES,
        write: |figure| format_values(&figure.values),
        inheritance: Inheritance::Always,
        can_hide_text: true,
    },
    Setting {
        field: HIDE,
        line: LineForm::List,
        read: |figure, text| parse_list(text, MAX_ITEM_CHARS).map(|words| figure.hidden = words),
        expected: &HIDDEN,
        write: |figure| (!figure.hidden.is_empty()).then(|| format_list(&figure.hidden)),
        inheritance: Inheritance::UnlessReplaced,
        can_hide_text: true,
    },
    Setting {
        field: "fig-time",
        line: LineForm::Word,
        read: |figure, text| TimeDirection::parse(text).map(|time| figure.time = Some(time)),
        expected: &A_DIRECTION,
        write: |figure| figure.time.map(|time| time.name().to_owned()),
        inheritance: Inheritance::Always,
        can_hide_text: false,
    },
    Setting {
        field: "fig-from",
        line: LineForm::Word,
        read: |figure, text| parse_number(text, MAX_STEP).map(|step| figure.from = Some(step)),
        expected: &A_STEP,
        write: |figure| figure.from.map(|step| step.to_string()),
        inheritance: Inheritance::UpToFork,
        // It hides only parts of a trace, captions and notes, which pass the gate anyway.
        can_hide_text: false,
    },
    Setting {
        field: "fig-to",
        line: LineForm::Word,
        read: |figure, text| parse_number(text, MAX_STEP).map(|step| figure.to = Some(step)),
        expected: &A_STEP,
        write: |figure| figure.to.map(|step| step.to_string()),
        inheritance: Inheritance::Never,
        can_hide_text: true,
    },
    Setting {
        field: "fig-poster",
        line: LineForm::Word,
        read: |figure, text| parse_number(text, MAX_STEP).map(|step| figure.poster = Some(step)),
        expected: &A_STEP,
        write: |figure| figure.poster.map(|step| step.to_string()),
        inheritance: Inheritance::Never,
        can_hide_text: false,
    },
    Setting {
        field: "fig-point",
        line: LineForm::Several,
        read: |figure, text| parse_notes(text, MAX_POINT_CHARS).map(|notes| figure.points = notes),
        expected: &SOME_POINTS,
        write: |figure| format_notes(&figure.points),
        inheritance: Inheritance::Never,
        can_hide_text: true,
    },
    Setting {
        field: "fig-pause",
        line: LineForm::Word,
        read: |figure, text| parse_pause(text).map(|pause| figure.pause = pause),
        expected: &A_PAUSE,
        write: |figure| format_pause(figure.pause),
        inheritance: Inheritance::Always,
        can_hide_text: false,
    },
    Setting {
        field: "fig-show",
        line: LineForm::List,
        read: |figure, text| {
            parse_list(text, MAX_ITEM_CHARS).map(|all| figure.properties = Some(all))
        },
        expected: &PROPERTIES,
        write: |figure| figure.properties.as_deref().map(format_list),
        inheritance: Inheritance::Always,
        can_hide_text: false,
    },
    Setting {
        field: "fig-compare",
        line: LineForm::Text,
        read: |figure, text| parse_line(text, MAX_TITLE_CHARS).map(|line| figure.comparison = line),
        expected: &A_TITLE,
        write: |figure| figure.comparison.as_deref().map(encode),
        inheritance: Inheritance::Never,
        can_hide_text: false,
    },
    Setting {
        field: "fig-loop",
        line: LineForm::Flag,
        read: |figure, text| parse_number(text, 1).map(|flag| figure.looping = flag == 1),
        expected: &A_FLAG,
        write: |figure| figure.looping.then(|| "1".to_owned()),
        inheritance: Inheritance::Never,
        can_hide_text: false,
    },
    Setting {
        field: CAPTIONS,
        line: LineForm::Several,
        read: |figure, text| {
            parse_notes(text, MAX_CAPTION_CHARS).map(|notes| figure.captions = notes)
        },
        expected: &SOME_CAPTIONS,
        write: |figure| format_notes(&figure.captions),
        inheritance: Inheritance::Never,
        can_hide_text: true,
    },
    Setting {
        field: "fig-if",
        line: LineForm::Several,
        read: |figure, text| add_what_ifs(figure, text),
        expected: &WHAT_IFS,
        write: |figure| figure.what_ifs.as_deref().map(format_what_ifs),
        inheritance: Inheritance::Never,
        can_hide_text: true,
    },
];

impl Setting {
    /// Returns the setting that has this key in a link.
    pub fn of_field(field: &str) -> Option<&'static Self> {
        SETTINGS.iter().find(|setting| setting.field == field)
    }

    /// Returns the setting that has this key in a block.
    pub fn of_line(key: &str) -> Option<&'static Self> {
        SETTINGS.iter().find(|setting| setting.key() == Some(key))
    }

    /// Returns the key of its line in a block, if it takes one line.
    pub fn key(&self) -> Option<&'static str> {
        self.field.strip_prefix(PREFIX).filter(|_| self.line != LineForm::Several)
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

/// Parses a line of text. An empty one is the default.
fn parse_line(text: &str, most_chars: usize) -> Option<Option<String>> {
    decode(text, most_chars).map(|line| (!line.is_empty()).then_some(line))
}

fn format_names(names: &[String]) -> Option<String> {
    let last = names.iter().rposition(|name| !name.is_empty())?;
    Some(format_list(&names[..=last]))
}

fn parse_values(text: &str) -> Option<Vec<(u32, String)>> {
    let mut values = Vec::new();
    for item in parse_list(text, MAX_ITEM_CHARS)? {
        let (value, name) = item.split_once(':')?;
        let value = parse_number(value.trim(), MAX_NAMED_VALUE)?;
        let name = Some(name.trim()).filter(|name| name.chars().count() <= MAX_NAME_CHARS)?;
        values.retain(|(named, _)| *named != value);
        values.extend((!name.is_empty()).then(|| (value, name.to_owned())));
    }
    Some(values)
}

fn format_values(values: &[(u32, String)]) -> Option<String> {
    let items = values.iter().map(|(value, name)| format!("{value}:{}", encode(name)));
    (!values.is_empty()).then(|| items.collect::<Vec<_>>().join(","))
}

fn parse_notes(text: &str, most_chars: usize) -> Option<Vec<StepNote>> {
    let mut captions = Vec::new();
    for (index, caption) in text.split(';').filter(|caption| !caption.is_empty()).enumerate() {
        let (step, text) = caption.split_once(':').filter(|_| index < MAX_ENTRIES)?;
        set_caption(&mut captions, parse_number(step, MAX_STEP)?, &decode(text, most_chars)?);
    }
    Some(captions)
}

fn format_notes(notes: &[StepNote]) -> Option<String> {
    let items = notes.iter().map(|note| format!("{}:{}", note.step, encode(&note.text)));
    (!notes.is_empty()).then(|| items.collect::<Vec<_>>().join(";"))
}

fn parse_pause(text: &str) -> Option<CaptionPause> {
    match text {
        "wait" => Some(CaptionPause::Wait),
        _ => parse_number(text, MAX_PAUSE_SECONDS).map(CaptionPause::Seconds),
    }
}

fn format_pause(pause: CaptionPause) -> Option<String> {
    match pause {
        CaptionPause::Reading => None,
        CaptionPause::Seconds(seconds) => Some(seconds.to_string()),
        CaptionPause::Wait => Some("wait".to_owned()),
    }
}

/// Adds what-ifs. A run file has each key once, so it joins them with `&`.
fn add_what_ifs(figure: &mut Figure, text: &str) -> Option<()> {
    let mut all = figure.what_ifs.clone().unwrap_or_default();
    for text in text.split_terminator('&') {
        all.push(WhatIf::parse(text).filter(|_| all.len() < MAX_WHAT_IFS)?);
    }
    figure.what_ifs = Some(all);
    Some(())
}

fn format_what_ifs(what_ifs: &[WhatIf]) -> String {
    what_ifs.iter().map(WhatIf::to_string).collect::<Vec<_>>().join("&")
}
