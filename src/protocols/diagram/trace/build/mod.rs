//! Turns the statements of a diagram into steps that the engine can replay.

mod marks;

pub use marks::Numbering;

use super::arrow::Arrow;
use super::branches::causality;
use super::syntax::{self, Declaration, Statement, first_word, plain_text};
use super::{MAX_STEPS, OTHER_KIND, Trace, TraceError, TraceMessage, TraceStep};
use bivalent_engine::run::MAX_PROCESSES;
use bivalent_engine::sim::{Action, MessageId, ProcessId};
use bivalent_wire::phrase;
use bivalent_wire::view::trace::{ArrowStyle, NoteForm, SectionKind, TraceSection};
use bivalent_wire::words::Phrase;
use marks::{Block, Marks};
use std::collections::BTreeMap;
use std::mem::take;

/// The maximum number of kinds of message that have their own filter.
const MAX_KINDS: usize = 40;
const MAX_KIND_CHARS: usize = 32;
const MAX_SECTIONS: usize = 4 * MAX_STEPS;
const MAX_WARNINGS: usize = 3;
/// The words that begin the lines of a log, and so tell no kinds apart.
const LOG_PREFIXES: [&str; 6] = ["AM", "PM", "INFO", "DEBUG", "WARN", "TRACE"];

const EMPTY: Phrase = phrase!(
    "the diagram is empty. Add a message, such as `A->>B: hello`",
    "时序图是空的。请添加一条消息，例如 `A->>B: 你好`"
);
const NO_END: Phrase = phrase!("this block has no `end`", "这个块缺少 `end`");
const NO_BLOCK: Phrase = phrase!("`…` is outside any block", "`…` 不在任何块中");
const UNKNOWN_DIRECTIVE: Phrase = phrase!(
    "unknown directive `@…`, read as a comment. There are @delay, @deliver, @drop, @crash, @recover, @also, @at and @caption",
    "未知的指令 `@…`，已当作注释。可用的指令有 @delay、@deliver、@drop、@crash、@recover、@also、@at 和 @caption"
);
const NO_NAME: Phrase = phrase!("`…` needs a name", "`…` 后面缺少名字");
const NO_ARROW: Phrase =
    phrase!("`@delay` must directly follow a message", "`@delay` 必须紧跟在一条消息之后");
const NAME_IN_USE: Phrase =
    phrase!("a message named `…` is already in flight", "已有一条名为 `…` 的消息在途中");
const NOT_IN_FLIGHT: Phrase = phrase!(
    "no message named `…` is in flight. Write `%% @delay …` below its arrow",
    "没有名为 `…` 的在途消息。请在它的箭头下面写 `%% @delay …`"
);
const CROSSED: Phrase = phrase!(
    "the arrow of `…` ends in a cross, so it is lost. Use `@drop` or another arrow",
    "`…` 的箭头以叉号结尾，表示消息丢失。请改用 `@drop` 或其他箭头"
);
const NO_PARTICIPANT: Phrase = phrase!("there is no participant `…`", "没有参与者 `…`");
const DOWN: Phrase =
    phrase!("`…` has crashed. Write `%% @recover …` first", "`…` 已崩溃。请先写 `%% @recover …`");
const NOT_DOWN: Phrase = phrase!("`…` has not crashed", "`…` 没有崩溃");
const NO_EVENT: Phrase =
    phrase!("`@also` needs an earlier event of `…`", "`@also` 之前必须有 `…` 的事件");
const BAD_TIME: Phrase = phrase!(
    "`@at` needs a time in milliseconds that is not before the previous one, not `…`",
    "`@at` 后面应是以毫秒计的时间，且不早于上一个时间，而不是 `…`"
);

type Outcome<T = ()> = Result<T, TraceError>;

#[derive(Default)]
struct Participant<'a> {
    id: &'a str,
    sent: u32,
    /// The index of the latest step.
    latest: Option<usize>,
    is_down: bool,
}

/// An arrow that ends at once, unless the next statement delays it.
enum OpenArrow<'a> {
    Message(MessageId),
    /// An arrow to oneself, with the index of its step. It is a message only if it is delayed.
    Internal {
        step: usize,
        arrow: Arrow<'a>,
        style: ArrowStyle,
    },
}

#[derive(Default)]
struct Builder<'a> {
    trace: Trace,
    participants: Vec<Participant<'a>>,
    line: u32,
    time: u64,
    open_arrow: Option<OpenArrow<'a>>,
    delayed: BTreeMap<&'a str, MessageId>,
    /// The open blocks, each with its line.
    blocks: Vec<(u32, Block)>,
    marks: Marks<'a>,
    /// True after `@also`.
    joins: bool,
}

pub fn build(source: &str) -> Outcome<Trace> {
    let mut builder = Builder::default();
    syntax::read(source, &mut |line, statement| {
        if !matches!(statement, Statement::Directive("delay", _) | Statement::UnknownDirective(_)) {
            builder.end_arrow();
        }
        if let Statement::UnknownDirective(name) = statement {
            builder.trace.warnings.push(TraceError::new(UNKNOWN_DIRECTIVE, name).at(line));
            builder.trace.warnings.truncate(MAX_WARNINGS);
        } else {
            builder.line = line;
            builder.add(statement)?;
        }
        builder.check_size()
    })?;
    builder.end_arrow();
    builder.check_size()?;
    builder.finish_marks();
    builder.trace.causality = causality(&builder.trace);
    match builder.blocks.last() {
        Some((line, _)) => Err(TraceError::new(NO_END, "").at(*line)),
        None if builder.participants.is_empty() => Err(TraceError::new(EMPTY, "").at(1)),
        None => Ok(Trace { source: source.to_owned(), ..builder.trace }),
    }
}

fn one_line(text: &str) -> String {
    plain_text(text).split_whitespace().collect::<Vec<_>>().join(" ")
}

impl<'a> Builder<'a> {
    fn check_size(&self) -> Outcome {
        let Trace { steps, messages, sections, .. } = &self.trace;
        let is_too_large =
            steps.len().max(messages.len()) > MAX_STEPS || sections.len() > MAX_SECTIONS;
        if is_too_large { Err(TraceError::too_large()) } else { Ok(()) }
    }

    fn add(&mut self, statement: Statement<'a>) -> Outcome {
        match statement {
            Statement::Header | Statement::Ignored | Statement::UnknownDirective(_) => {}
            Statement::Title(title) => self.trace.title = Some(one_line(title)),
            Statement::Participant(declaration) => self.declare(declaration)?,
            Statement::Create(declaration) => {
                self.declare(declaration)?;
                self.mark_next_arrow(declaration.id, SectionKind::Create);
            }
            Statement::Destroy(id) => self.mark_next_arrow(id, SectionKind::Destroy),
            Statement::Activate(id) => self.mark(id, SectionKind::Activate),
            Statement::Deactivate(id) => self.mark(id, SectionKind::Deactivate),
            Statement::Autonumber(arguments) => self.marks.numbering.set(arguments),
            Statement::Arrow(arrow) => {
                // Participants stand in the order in which they are written.
                self.participant(if arrow.is_reversed { arrow.to } else { arrow.from })?;
                let number = self.marks.numbering.take();
                self.arrow(arrow, number)?;
                if arrow.is_two_way && arrow.from != arrow.to {
                    self.end_arrow();
                    self.arrow(arrow.returning(), None)?;
                }
            }
            Statement::Note { form, over, text } => self.note(form, over, text)?,
            Statement::Open(heading) => {
                self.blocks.push((self.line, Block::Frame));
                self.section(SectionKind::Open, heading);
            }
            Statement::Rect(colour) => self.open_shade(colour),
            Statement::Box(heading) => self.open_group(heading),
            Statement::Branch(heading) => match self.blocks.last() {
                Some((_, Block::Frame)) => self.section(SectionKind::Branch, heading),
                _ => return Err(TraceError::new(NO_BLOCK, first_word(heading).0)),
            },
            Statement::End => match self.blocks.pop() {
                Some((_, Block::Group(group))) => self.close_group(group),
                Some(_) => self.section(SectionKind::Close, ""),
                None => return Err(TraceError::new(NO_BLOCK, "end")),
            },
            Statement::Directive(name, argument) => self.directive(name, argument)?,
        }
        Ok(())
    }

    fn declare(&mut self, Declaration { id, name, kind }: Declaration<'a>) -> Outcome {
        let ProcessId(p) = self.participant(id)?;
        if name != id {
            self.trace.names[p as usize] = one_line(name);
        }
        self.trace.participant_types[p as usize] = one_line(kind);
        if let Some((_, Block::Group(group))) = self.blocks.last_mut() {
            (group.first, group.last) = (group.first.min(p), group.last.max(p));
        }
        Ok(())
    }

    /// Returns the participant with an identifier, and adds it at its first mention.
    fn participant(&mut self, id: &'a str) -> Outcome<ProcessId> {
        let index = self.participants.iter().position(|it| it.id == id).unwrap_or_else(|| {
            self.participants.push(Participant { id, ..Participant::default() });
            self.trace.names.push(one_line(id));
            self.trace.ids.push(id.to_owned());
            self.trace.participant_types.push(String::new());
            self.participants.len() - 1
        });
        let p = ProcessId(index as u32);
        if p.0 < MAX_PROCESSES { Ok(p) } else { Err(TraceError::too_large()) }
    }

    fn is_down(&self, p: ProcessId) -> bool {
        self.participants[p.0 as usize].is_down
    }

    fn section(&mut self, kind: SectionKind, text: &str) {
        let after = self.trace.last_step();
        self.trace.sections.push(TraceSection { after, kind, text: plain_text(text) });
    }

    /// Adds a step, and returns its index.
    fn step(&mut self, process: Option<ProcessId>, action: Action) -> usize {
        let index = self.trace.steps.len();
        if let Some(p) = process {
            self.participants[p.0 as usize].latest = Some(index);
        }
        self.trace.steps.push(TraceStep {
            is_continuation: take(&mut self.joins) && matches!(action, Action::Deliver(_)),
            action,
            process,
            line: self.line,
            last_line: self.line,
            time: self.time,
            note: String::new(),
            receivers: Vec::new(),
        });
        index
    }

    /// Returns the index of a new step of `p`, or after `@also` that of its latest.
    fn event(&mut self, p: ProcessId) -> Outcome<usize> {
        if !take(&mut self.joins) {
            return Ok(self.step(Some(p), Action::Input(p, "event".to_owned())));
        }
        let Participant { id, latest, .. } = self.participants[p.0 as usize];
        let index = latest.ok_or_else(|| TraceError::new(NO_EVENT, id))?;
        self.trace.steps[index].last_line = self.line;
        Ok(index)
    }

    fn annotate(&mut self, step: usize, text: &'a str) {
        let note = &mut self.trace.steps[step].note;
        note.push_str(if note.is_empty() { "" } else { "\n" });
        note.push_str(&plain_text(text));
    }

    fn note(&mut self, form: NoteForm, over: &'a str, text: &'a str) -> Outcome {
        let (mut first, mut last) = (u32::MAX, 0);
        for id in over.split([',', '，']).map(str::trim) {
            if id.is_empty() {
                return Err(TraceError::new(NO_NAME, "Note over"));
            }
            let ProcessId(p) = self.participant(id)?;
            (first, last) = (first.min(p), last.max(p));
        }
        if first < last || self.is_down(ProcessId(first)) && !self.joins {
            self.section(SectionKind::Note(first, last), text);
        } else {
            self.mark_next_event(form);
            let step = self.event(ProcessId(first))?;
            self.annotate(step, text);
        }
        Ok(())
    }

    fn arrow(&mut self, arrow: Arrow<'a>, number: Option<String>) -> Outcome {
        let from = self.participant(arrow.from)?;
        if self.is_down(from) {
            return Err(TraceError::new(DOWN, arrow.from));
        }
        let style = ArrowStyle { is_dashed: arrow.is_dashed, head: arrow.head, number };
        if arrow.from == arrow.to {
            self.mark_next_event(NoteForm::Arrow(style.clone()));
        }
        let step = self.event(from)?;
        self.open_arrow = Some(if arrow.from == arrow.to {
            self.annotate(step, arrow.text);
            OpenArrow::Internal { step, arrow, style }
        } else {
            OpenArrow::Message(self.send(step, arrow, style)?)
        });
        self.mark_departure(arrow);
        Ok(())
    }

    fn send(&mut self, step: usize, arrow: Arrow<'a>, style: ArrowStyle) -> Outcome<MessageId> {
        let (from, to) = (self.participant(arrow.from)?, self.participant(arrow.to)?);
        let sender = &mut self.participants[from.0 as usize];
        sender.sent += 1;
        let id = MessageId { from, nth: sender.sent, copy: 0 };
        self.trace.steps[step].receivers.push(to);
        let text = plain_text(arrow.text);
        let (kind, line, is_crossed) = (self.count_kind(&text), self.line, arrow.is_crossed);
        let sent = step as u32 + 1;
        let message = TraceMessage { to, text, kind, style, sent, line, is_crossed, delay: None };
        self.trace.messages.insert(id, message);
        Ok(id)
    }

    /// Counts a message under its first word, and returns the index of that kind.
    fn count_kind(&mut self, text: &str) -> usize {
        let mut words = text.split(|it: char| !it.is_alphanumeric() && !"_-".contains(it));
        let word =
            words.find(|it| it.starts_with(char::is_alphabetic) && !LOG_PREFIXES.contains(it));
        let mut word: String = word.unwrap_or(OTHER_KIND).chars().take(MAX_KIND_CHARS).collect();
        let kinds = &mut self.trace.kinds;
        // In a filter, `p2` means a process.
        let is_process = word.strip_prefix('p').is_some_and(|it| it.parse::<u32>().is_ok());
        if is_process || kinds.len() >= MAX_KINDS && kinds.iter().all(|it| it.0 != word) {
            word = OTHER_KIND.to_owned();
        }
        let index = kinds.iter().position(|it| it.0 == word).unwrap_or_else(|| {
            kinds.push((word, 0));
            kinds.len() - 1
        });
        kinds[index].1 += 1;
        index
    }

    fn end_arrow(&mut self) {
        if let Some(OpenArrow::Message(id)) = self.open_arrow.take() {
            self.end_message(id, self.trace.messages[&id].is_crossed);
        }
    }

    fn end_message(&mut self, id: MessageId, is_lost: bool) {
        let to = self.trace.messages[&id].to;
        match is_lost || self.is_down(to) {
            true => self.step(None, Action::Drop(id)),
            false => self.step(Some(to), Action::Deliver(id)),
        };
        self.mark_arrival(id);
    }

    fn directive(&mut self, name: &str, argument: &'a str) -> Outcome {
        let error = |message| TraceError::new(message, argument);
        match name {
            "delay" | "deliver" | "drop" | "crash" | "recover" if argument.is_empty() => {
                return Err(TraceError::new(NO_NAME, &format!("@{name}")));
            }
            "delay" => self.delay(argument)?,
            "deliver" | "drop" => {
                let id = self.delayed.remove(argument).ok_or_else(|| error(NOT_IN_FLIGHT))?;
                if name == "deliver" && self.trace.messages[&id].is_crossed {
                    return Err(error(CROSSED));
                }
                self.end_message(id, name == "drop");
            }
            "crash" | "recover" => self.set_down(argument, name == "crash")?,
            "also" => self.joins = true,
            "at" => {
                let time = thousandths(argument.trim_end_matches("ms").trim())
                    .filter(|time| *time >= self.time);
                self.time = time.ok_or_else(|| error(BAD_TIME))?;
            }
            "caption" => self.caption(&one_line(argument)),
            "log" => {
                let defects = self.trace.log.get_or_insert_default();
                match first_word(argument) {
                    ("skipped", lines) => defects.skipped = Some(one_line(lines)),
                    ("incomplete", lines) => defects.incomplete = Some(one_line(lines)),
                    ("missing", hosts) => defects.missing = Some(one_line(hosts)),
                    _ => {}
                }
            }
            _ => {}
        }
        Ok(())
    }

    fn delay(&mut self, name: &'a str) -> Outcome {
        let id = match self.open_arrow.take().ok_or_else(|| TraceError::new(NO_ARROW, ""))? {
            OpenArrow::Message(id) => id,
            OpenArrow::Internal { step, arrow, style } => self.send(step, arrow, style)?,
        };
        if self.delayed.insert(name, id).is_some() {
            return Err(TraceError::new(NAME_IN_USE, name));
        }
        if let Some(message) = self.trace.messages.get_mut(&id) {
            message.delay = Some((name.to_owned(), self.line));
        }
        if let Some(step) = self.participants[id.from.0 as usize].latest {
            self.trace.steps[step].last_line = self.line;
        }
        Ok(())
    }

    fn set_down(&mut self, name: &str, is_down: bool) -> Outcome {
        let index = self.participants.iter().position(|it| it.id == name);
        let index = index.or_else(|| self.trace.names.iter().position(|it| it == name));
        let index = index.ok_or_else(|| TraceError::new(NO_PARTICIPANT, name))?;
        if std::mem::replace(&mut self.participants[index].is_down, is_down) == is_down {
            return Err(TraceError::new(if is_down { DOWN } else { NOT_DOWN }, name));
        }
        let p = ProcessId(index as u32);
        self.step(Some(p), if is_down { Action::Crash(p) } else { Action::Recover(p, None) });
        Ok(())
    }

    fn caption(&mut self, text: &str) {
        let caption = self.trace.captions.entry(self.trace.last_step()).or_default();
        caption.push_str(if caption.is_empty() { "" } else { " " });
        caption.push_str(text);
        if let Some(step) = self.trace.steps.last_mut() {
            step.last_line = self.line;
        }
    }
}

/// Parses a number such as `12.5`, and multiplies it by 1,000.
fn thousandths(text: &str) -> Option<u64> {
    let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
    let fraction: u64 = format!("{fraction:0<3.3}").parse().ok()?;
    Some(u64::from(whole.parse::<u32>().ok()?) * 1000 + fraction)
}
