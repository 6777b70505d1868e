//! Reads a block.

use super::settings::{indentation, plain_key};
use super::{
    AFTER, Block, BlockError, BlockLines, COMPARE, CaptionLine, END, FieldLine, KEEP_CAPTIONS,
    POINT_AT, ProgramLine, ProgramSource, SEPARATORS, StepName, TRACE, WHAT_IF, key_and_value,
    link_in, mark_items, program_file, starts_program, starts_trace,
};
use crate::link::figure::{
    Figure, LineForm, MAX_CAPTION_CHARS, MAX_ENTRIES, MAX_POINT_CHARS, MAX_STEP, MAX_TITLE_CHARS,
    SETTINGS, Setting, encode, parse_number,
};
use crate::link::what_if::{MAX_WHAT_IFS, OWN_LINK, WhatIf};
use crate::words::{Language, LocalizedError, Phrase, clip};
use crate::{phrase, say};

const MAX_BYTES: usize = 2 * 1024 * 1024;
/// The attributes, each with the values that it accepts.
const ATTRIBUTES: [(&str, &str); 7] = [
    ("id", "a-z, 0-9, -"),
    ("lang", "en, zh-Hans"),
    ("theme", "auto, light, dark"),
    ("controls", "none, min, full"),
    ("width", "1 … 9999"),
    ("autoplay", YES_OR_NO),
    ("readonly", YES_OR_NO),
];
const YES_OR_NO: &str = "yes, no";
/// The key and the value of the line that asks for a search.
const RUN: &str = "run";
const COUNTEREXAMPLE: &str = "counterexample";
/// The opening and closing quotation marks around the text that names a step.
const QUOTES: [[char; 2]; 2] = [['"', '"'], ['“', '”']];

const TOO_LONG: Phrase = phrase!("a block has at most 2 MB", "代码块不能超过 2 MB");
const NO_RUN: Phrase = phrase!(
    "the block needs a link, such as #v1/paxos?n=3, the name of a .py file, a program after a line `program:`, a trace that starts with `sequenceDiagram`, a Paxos table, a history or a log",
    "代码块需要以下之一：链接（例如 #v1/paxos?n=3）、.py 文件名、写在 `program:` 一行之后的程序、以 `sequenceDiagram` 开头的时序图、Paxos 表格、操作历史或日志"
);
const TWO_RUNS: Phrase = phrase!(
    "a block shows one link, one program or one trace: put this one into its own block, or add a line `compare: LABEL` and put it below a `what if:`",
    "一个代码块只能有一个链接、一个程序或一段时序图：请把这一个放进单独的代码块，或者加一行 `compare: 标签`，再把它写在 `what if:` 下面"
);
const NO_ITEM: Phrase = phrase!(
    "expected a link, `KEY: VALUE` or `STEP: CAPTION`, each on one line",
    "这里应为链接、`键: 值` 或 `步数: 说明文字`，每项占一行"
);
const NO_CHANGE: Phrase = phrase!(
    "a what-if needs indented lines that say what changes, such as `after: 4` and `do: crash.0`",
    "假设情形下面需要用缩进的行写明改动，例如 `after: 4` 和 `do: crash.0`"
);

const ONLY_END: Phrase = phrase!(
    "a what-if with a link can only have a line `end:` besides: put its other settings into that link",
    "带链接的假设情形只能再加一行 `end:`：请把其他设置写进那个链接"
);

/// A line that is not blank.
struct Line<'a> {
    number: usize,
    indent: usize,
    text: &'a str,
    language: Language,
}

impl Block {
    /// Parses the text between the fences. Its lines override the figure in its link.
    ///
    /// # Errors
    /// Returns the first error, in `language`. The link is not opened, so it may still be invalid.
    pub fn parse(text: &str, language: Language) -> Result<(Self, BlockLines), BlockError> {
        let error = |line, why: Phrase| BlockError { line, message: why.say(language).to_owned() };
        if text.len() > MAX_BYTES {
            return Err(error(0, TOO_LONG));
        }
        let all: Vec<&str> = text.lines().collect();
        let start = all.iter().position(|line| starts_trace(line) || starts_program(line));
        let (head, tail) = all.split_at(start.unwrap_or(all.len()));
        let tail_line = head.len() + 1;
        let lines = (1..).zip(head).map(|(number, line)| Line {
            number,
            indent: indentation(line),
            text: line.trim(),
            language,
        });
        let is_in_panel = lines_of_panels(text);
        let is_run = |line: &Line<'_>| match line.link() {
            Some(_) => is_in_panel.get(line.number - 1) != Some(&true),
            None => program_file(line.text).is_some(),
        };
        let (runs, items): (Vec<_>, Vec<_>) =
            lines.filter(|line| !line.text.is_empty()).partition(is_run);
        let mut block = match &runs[..] {
            [] if tail.is_empty() => return Err(error(0, NO_RUN)),
            [] => Self { protocol: TRACE.0.to_owned(), ..Self::default() },
            [line] => Self::of_line(line)?,
            [_, second, ..] => return Err(error(second.number, TWO_RUNS)),
        };
        let mut lines =
            BlockLines { link: runs.first().map(|line| line.number), ..BlockLines::default() };
        match tail {
            [] => {}
            [first, source @ ..] if starts_program(first) && runs.is_empty() => {
                let source = ProgramSource::Inline(unindented(source));
                block.pending.program = Some(ProgramLine { line: tail_line, source });
                lines.link = Some(tail_line);
            }
            [first, ..]
                if starts_trace(first) && block.protocol == TRACE.0 && block.trace.is_none() =>
            {
                block.trace = Some(tail.join("\n").trim().to_owned());
                lines.trace = Some(tail_line);
            }
            _ => return Err(error(tail_line, TWO_RUNS)),
        }
        lines.items = block.set_all(&items)?;
        Ok((block, lines))
    }

    /// Returns the block of a line that is a link or names a file.
    fn of_line(line: &Line<'_>) -> Result<Self, BlockError> {
        if let Some(link) = line.link() {
            return Self::of_link(link, line.language).map_err(|why| line.error(why));
        }
        let source = ProgramSource::File(program_file(line.text).unwrap_or_default().to_owned());
        let mut block = Self::default();
        block.pending.program = Some(ProgramLine { line: line.number, source });
        Ok(block)
    }

    /// Applies settings, captions and what-ifs. Returns [`BlockLines::items`].
    fn set_all(&mut self, mut lines: &[Line<'_>]) -> Result<Vec<(String, usize)>, BlockError> {
        let mut seen = Vec::new();
        while let [line, rest @ ..] = lines {
            lines = rest;
            if let Some(text) = after_point_at(line.text) {
                self.add_point(&Line { text, ..*line }, &mut seen)?;
                continue;
            }
            if let Some((quoted, text)) = quoted_item(line.text) {
                line.note_once(&format!("“{quoted}”"), &mut seen)?;
                self.add_caption(line, StepName::Containing(quoted.to_owned()), text)?;
                continue;
            }
            let (written, value) = line.item()?;
            let key = written.to_ascii_lowercase();
            if plain_key(&key) == WHAT_IF {
                let own = rest.iter().take_while(|next| next.indent > line.indent).count();
                seen.extend((!value.is_empty()).then(|| (value.to_owned(), line.number)));
                self.add_what_if(line, value, &rest[..own])?;
                lines = &rest[own..];
                continue;
            }
            // A program's settings may differ in case alone.
            let is_field = is_word(&key) && !own_keys().any(|own| own == key)
                || key == COMPARE && is_value_of_setting(value);
            line.note_once(if is_field { &written } else { &key }, &mut seen)?;
            match line.caption_step(&key, value, self.caption_count())? {
                Some(step) => self.figure.set_caption(step, &value.replace(char::is_control, " ")),
                None if !is_field && let Some(setting) = Setting::of_line(&key) => {
                    self.set_field(line, setting, value)?
                }
                None if key == END => self.add_caption(line, StepName::Last, value)?,
                None if (plain_key(&key).as_str(), value) == KEEP_CAPTIONS => {
                    self.pending.keeps_generated_captions = true;
                }
                None if key == RUN => self.request_search(line, value)?,
                None if is_field => self.add_link_field(line, written, value)?,
                None => match ATTRIBUTES.into_iter().find(|it| it.0 == key) {
                    Some((name, accepted)) => self.set_attribute(line, name, accepted, value)?,
                    None => self.add_caption(line, StepName::Containing(written), value)?,
                },
            }
        }
        Ok(seen)
    }

    fn caption_count(&self) -> usize {
        self.figure.captions.len() + self.pending.captions.len()
    }

    fn add_caption(
        &mut self,
        line: &Line<'_>,
        step: StepName,
        text: &str,
    ) -> Result<(), BlockError> {
        if matches!(&step, StepName::Containing(words) if words.trim().is_empty()) {
            return Err(line.error(NO_ITEM.say(line.language).to_owned()));
        }
        line.check_caption(text, self.caption_count())?;
        let text = text.replace(char::is_control, " ");
        self.pending.captions.push(CaptionLine { line: line.number, step, text, is_point: false });
        Ok(())
    }

    /// Adds a note at an event. `line` is what follows `point at`.
    fn add_point(
        &mut self,
        line: &Line<'_>,
        seen: &mut Vec<(String, usize)>,
    ) -> Result<(), BlockError> {
        let quoted = quoted_item(line.text);
        let (name, text) = match quoted {
            Some((words, text)) => (words.to_owned(), text),
            None => line.item().unwrap_or_default(),
        };
        let count = self.figure.points.len() + self.pending.captions.len();
        let fits = (1..=MAX_POINT_CHARS).contains(&text.chars().count()) && count < MAX_ENTRIES;
        if name.trim().is_empty() || !fits {
            return Err(line.error(say!(
                line.language,
                "expected `{POINT_AT} STEP: TEXT`, at most {MAX_ENTRIES} times, with a text of at most {MAX_POINT_CHARS} characters; put a longer text into a caption",
                "这里应为 `{POINT_AT} 步骤: 文字`，最多 {MAX_ENTRIES} 条，每条最多 {MAX_POINT_CHARS} 个字符；更长的文字请写成说明文字"
            )));
        }
        line.note_once(&format!("{POINT_AT} {name}"), seen)?;

        let text = text.replace(char::is_control, " ");
        let step = match quoted {
            None if name.bytes().all(|byte| byte.is_ascii_digit()) => {
                self.figure.set_point(line.step(POINT_AT, &name)?, &text);
                return Ok(());
            }
            None if name.eq_ignore_ascii_case(END) => StepName::Last,
            _ => StepName::Containing(name),
        };
        self.pending.captions.push(CaptionLine { line: line.number, step, text, is_point: true });
        Ok(())
    }

    fn request_search(&mut self, line: &Line<'_>, value: &str) -> Result<(), BlockError> {
        if !value.eq_ignore_ascii_case(COUNTEREXAMPLE) {
            return Err(line.invalid(RUN, value, COUNTEREXAMPLE));
        }
        self.pending.search = Some(line.number);
        Ok(())
    }

    fn add_link_field(
        &mut self,
        line: &Line<'_>,
        key: String,
        value: &str,
    ) -> Result<(), BlockError> {
        if Figure::has_field(&key) || value.contains(['&', '#']) {
            return Err(line.error(NO_ITEM.say(line.language).to_owned()));
        }
        self.pending.fields.push(FieldLine { line: line.number, key, value: field_value(value) });
        Ok(())
    }

    fn set_field(
        &mut self,
        line: &Line<'_>,
        setting: &Setting,
        value: &str,
    ) -> Result<(), BlockError> {
        let list = || value.split(SEPARATORS).map(str::trim).collect::<Vec<_>>().join(",");
        let text = match setting.line {
            LineForm::Heading | LineForm::Text => value.replace('%', "%25"),
            LineForm::Word | LineForm::Several => value.to_ascii_lowercase(),
            LineForm::Flag => {
                u8::from(line.flag(setting.key().unwrap_or_default(), value)?).to_string()
            }
            LineForm::List => list(),
            LineForm::Pairs => list().replace('：', ":"),
        };
        let result = self.figure.set(setting.field, &text);
        result.map_err(|error| line.error(error.explain(line.language).replacen("fig-", "", 1)))
    }

    fn set_attribute(
        &mut self,
        line: &Line<'_>,
        name: &'static str,
        accepted: &str,
        value: &str,
    ) -> Result<(), BlockError> {
        let checked = match name {
            _ if accepted == YES_OR_NO && !line.flag(name, value)? => return Ok(()),
            _ if accepted == YES_OR_NO => Some(""),
            "id" => Some(value).filter(|id| is_word(id)),
            "width" => parse_number(value, 9999).filter(|width| *width > 0).map(|_| value),
            "lang" if value.starts_with("zh") => Some("zh-Hans"),
            _ => accepted.split(", ").find(|it| it.eq_ignore_ascii_case(value)),
        };
        let checked = checked.ok_or_else(|| line.invalid(name, value, accepted))?;
        self.attributes.push((name, checked.to_owned()));
        Ok(())
    }

    /// Adds a what-if. One without a question only turns off those of the built-in scenario.
    fn add_what_if(
        &mut self,
        first: &Line<'_>,
        question: &str,
        lines: &[Line<'_>],
    ) -> Result<(), BlockError> {
        let all = self.figure.what_ifs.get_or_insert_default();
        if question.is_empty() && lines.is_empty() {
            return Ok(());
        }
        if all.len() == MAX_WHAT_IFS || !(1..=MAX_TITLE_CHARS).contains(&question.chars().count()) {
            return Err(first.error(say!(
                first.language,
                "a figure has at most {MAX_WHAT_IFS} what-ifs, each with a question of at most {MAX_TITLE_CHARS} characters",
                "一张插图最多有 {MAX_WHAT_IFS} 个假设情形，每个都要有不超过 {MAX_TITLE_CHARS} 个字符的问题"
            )));
        }
        let mut what_if = WhatIf { question: question.to_owned(), ..WhatIf::default() };
        let mut seen = Vec::new();
        for line in lines {
            if let Some(link) = line.link() {
                line.note_once(OWN_LINK, &mut seen)?;
                Self::of_link(link, line.language).map_err(|why| line.error(why))?;
                let fragment = link.split_once('#').map_or(link, |(_, fragment)| fragment);
                what_if.set_own_link(&format!("#{fragment}"));
                continue;
            }
            let (key, value) = line.item()?;
            line.note_once(&key, &mut seen)?;
            change(&mut what_if, line, key, value)?;
        }
        let why = if what_if.own_link().is_some() { ONLY_END } else { NO_CHANGE };
        let checked = WhatIf::parse(&what_if.to_string());
        all.push(checked.ok_or_else(|| first.error(why.say(first.language).to_owned()))?);
        Ok(())
    }
}

/// Returns, for each line of a block, whether it is indented below a what-if of a comparison.
fn lines_of_panels(text: &str) -> Vec<bool> {
    let compares =
        |line: &str| key_and_value(line).is_some_and(|(key, _)| key.eq_ignore_ascii_case(COMPARE));
    let is_comparison = text.lines().any(compares);
    mark_items(text, |_| false).map(|(_, is_in_what_if)| is_comparison && is_in_what_if).collect()
}

/// True for a flag or a number. A program may have a setting with the name `compare`.
fn is_value_of_setting(value: &str) -> bool {
    matches!(value, "on" | "off" | "True" | "False") || value.parse::<i64>().is_ok()
}

/// Applies one indented line to a what-if.
fn change(
    what_if: &mut WhatIf,
    line: &Line<'_>,
    key: String,
    value: &str,
) -> Result<(), BlockError> {
    // A program's setting may have the name of a keyword.
    let is_keyword = [AFTER, END].iter().any(|word| key.eq_ignore_ascii_case(word));
    if is_keyword && matches!(value, "on" | "off") {
        what_if.changes.push((key, value.to_owned()));
        return Ok(());
    }

    let step = match key.eq_ignore_ascii_case(END) {
        true => line.check_caption(value, 0).map(|()| Some(END.to_owned()))?,
        false => line.caption_step(&key, value, 0)?.map(|step| step.to_string()),
    };
    if let Some(step) = step {
        let note = format!("{step}:{}", encode(value));
        match what_if.changes.iter_mut().find(|it| it.0 == "notes") {
            Some((_, notes)) => *notes += &format!(";{note}"),
            None => what_if.changes.push(("notes".to_owned(), note)),
        }
    } else if key.eq_ignore_ascii_case(AFTER) {
        what_if.fork = line.step(&key, value)?;
    } else if is_word(&key) && !value.contains(['/', '&', '#']) {
        what_if.changes.push((key, field_value(value)));
    } else if !key.is_ascii() && key.chars().all(|c| c.is_alphanumeric() || c == '_') {
        return Err(line.error(say!(
            line.language,
            "`{key}` is not available as a setting: name it with ASCII letters, digits and `_`, here and in the program",
            "`{key}` 不能用作设置项：请在这里和程序中都改用英文字母、数字和 `_` 命名"
        )));
    } else {
        return Err(line.error(NO_ITEM.say(line.language).to_owned()));
    }
    Ok(())
}

/// Returns the keys that mean the same in every block.
pub fn own_keys() -> impl Iterator<Item = &'static str> {
    let of_figure = SETTINGS.iter().filter_map(Setting::key);
    of_figure.chain(ATTRIBUTES.map(|it| it.0)).chain([RUN, END, WHAT_IF])
}

/// Explains that `key` is neither a key of blocks nor one of the run's `parameters`.
pub fn unknown_setting(key: &str, parameters: &[&str], language: Language) -> String {
    let known = [parameters, &own_keys().collect::<Vec<_>>()].concat().join(", ");
    let key = clip(key);
    say!(
        language,
        "there is no setting `{key}`; there are: {known}. A single word that names a step needs quotation marks, and the lines of a what-if are indented",
        "没有设置项 `{key}`；可用的有：{known}。用单个英文单词指定步骤时要加引号，假设情形的各行需要缩进"
    )
}

/// Removes the spaces around the entries of a link's field.
fn field_value(value: &str) -> String {
    value.split([';', '；']).map(str::trim).collect::<Vec<_>>().join(";")
}

/// Joins the lines of a program, without the indentation of its first line of code.
fn unindented(lines: &[&str]) -> String {
    let first = lines.iter().find(|line| !line.trim().is_empty()).copied().unwrap_or_default();
    let margin = &first[..first.len() - first.trim_start().len()];
    lines.iter().flat_map(|line| [line.trim_prefix(margin), "\n"]).collect()
}

fn is_word(text: &str) -> bool {
    !text.is_empty() && text.chars().all(|c| c.is_ascii_alphanumeric() || c == '-' || c == '_')
}

/// Returns the rest of a trimmed line that starts with the words `point at`.
pub(super) fn after_point_at(line: &str) -> Option<&str> {
    let (end, next) = line.char_indices().nth(POINT_AT.len())?;
    let (start, rest) = line.split_at(end);
    let is_point = start.replace(char::is_whitespace, " ").eq_ignore_ascii_case(POINT_AT)
        && (next.is_whitespace() || matches!(next, ':' | '：'));
    is_point.then(|| rest.trim_start())
}

/// Returns the key and the value of a trimmed line, if the key is in quotation marks.
pub(super) fn quoted_item(line: &str) -> Option<(&str, &str)> {
    QUOTES.into_iter().find_map(|[open, close]| {
        let rest = line.strip_prefix(open)?;
        rest.match_indices(close).find_map(|(end, mark)| {
            let value = rest[end + mark.len()..].trim_start().strip_prefix([':', '：'])?;
            Some((&rest[..end], value.trim()))
        })
    })
}

impl Line<'_> {
    fn link(&self) -> Option<&str> {
        link_in(self.text)
    }

    /// Returns the key and the value.
    fn item(&self) -> Result<(String, &str), BlockError> {
        let item = key_and_value(self.text);
        let (key, value) = item.ok_or_else(|| self.error(NO_ITEM.say(self.language).to_owned()))?;
        Ok((key.to_owned(), value))
    }

    /// Records that the line sets `key`, which no earlier line may have set.
    fn note_once(&self, key: &str, seen: &mut Vec<(String, usize)>) -> Result<(), BlockError> {
        const MOST: usize = 2 * MAX_ENTRIES;
        let why = if seen.len() >= MOST {
            say!(self.language, "there are more than {MOST} items", "条目超过了 {MOST} 项")
        } else if seen.iter().any(|it| it.0 == key) {
            let key = clip(key);
            say!(self.language, "`{key}` is given twice", "`{key}` 出现了两次")
        } else {
            seen.push((key.to_owned(), self.number));
            return Ok(());
        };
        Err(self.error(why))
    }

    /// Returns the step if the line is a caption. `count` captions precede it.
    fn caption_step(&self, key: &str, text: &str, count: usize) -> Result<Option<u32>, BlockError> {
        if !key.starts_with(|c: char| c.is_ascii_digit()) {
            return Ok(None);
        }
        self.check_caption(text, count)?;
        self.step(&say!(self.language, "STEP", "步数"), key).map(Some)
    }

    /// Checks the limits of a caption that `count` others precede.
    fn check_caption(&self, text: &str, count: usize) -> Result<(), BlockError> {
        if count >= MAX_ENTRIES || text.chars().count() > MAX_CAPTION_CHARS {
            return Err(self.error(say!(
                self.language,
                "a figure has at most {MAX_ENTRIES} captions of at most {MAX_CAPTION_CHARS} characters",
                "一张插图最多有 {MAX_ENTRIES} 条说明文字，每条最多 {MAX_CAPTION_CHARS} 个字符"
            )));
        }
        Ok(())
    }

    fn step(&self, key: &str, text: &str) -> Result<u32, BlockError> {
        parse_number(text, MAX_STEP)
            .ok_or_else(|| self.invalid(key, text, &format!("0 … {MAX_STEP}")))
    }

    fn flag(&self, key: &str, value: &str) -> Result<bool, BlockError> {
        match &*value.to_ascii_lowercase() {
            "yes" | "true" | "1" => Ok(true),
            "no" | "false" | "0" => Ok(false),
            _ => Err(self.invalid(key, value, YES_OR_NO)),
        }
    }

    fn invalid(&self, key: &str, value: &str, accepted: &str) -> BlockError {
        let value = clip(value);
        self.error(say!(
            self.language,
            "`{key}` cannot be `{value}`; it accepts: {accepted}",
            "`{key}` 不能是 `{value}`；可以使用：{accepted}"
        ))
    }

    fn error(&self, message: String) -> BlockError {
        BlockError { line: self.number, message }
    }
}
