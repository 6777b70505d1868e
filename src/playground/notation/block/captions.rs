//! Finds the steps that captions name by their text.

use crate::Session;
use bivalent_protocols::python;
use bivalent_wire::link::block::{Block, BlockError, CaptionLine, StepName};
use bivalent_wire::link::figure::Figure;
use bivalent_wire::words::first_sentence;
use bivalent_wire::words::{Language, clip};
use bivalent_wire::{EventView, HistoryView, RunView, Stop, say};

/// The maximum number of steps that are compared with a caption.
const MAX_COMPARED: u32 = 5000;

/// The steps of a figure, with their descriptions.
pub struct Steps {
    /// The [`comparable`] texts by which a caption can name a step, in the order of their precedence.
    texts: Vec<(u32, String)>,
    /// The descriptions of a program's steps [`without_numbers`].
    outlines: Vec<(u32, String)>,
    /// A program's steps with `p0`, `p1`, ... in place of the names of its processes.
    unnamed: Vec<EventView>,
    last: u32,
}

/// Returns the titles of a run's stops, then those of its milestones, and then its chapters.
fn titles(
    run: &mut Session,
    view: &RunView,
    events: &[EventView],
    language: Language,
) -> Vec<(u32, String)> {
    let of_stop = |stop: &Stop| (stop.step, stop.title.clone());
    let mut titles: Vec<_> = view.script.stops.iter().map(of_stop).collect();

    let groups = view.grid.iter().flat_map(|grid| &grid.groups);
    let quorums = groups.flat_map(|group| &group.quorums);
    titles.extend(quorums.filter_map(|quorum| Some((quorum.step, quorum.outcome.clone()?))));
    for event in events {
        let milestones = event.labels.iter().filter_map(|label| label.milestone.clone());
        titles.extend(milestones.map(|title| (event.step, title)));
    }

    // A program has no chapters, and its outcome can be costly.
    if view.program.is_none() {
        titles.extend(run.view(language).script.chapters().map(|(stop, _)| of_stop(stop)));
    }
    titles
}

impl Steps {
    /// Describes the steps of `run`, which is at the figure's last one. `english_code` is its program
    /// with English names.
    pub fn of(
        run: &mut Session,
        block: &Block,
        language: Language,
        english_code: Option<&str>,
    ) -> Self {
        let (first, last) = (block.figure.from.unwrap_or(0), run.current_step());
        let end = last.min(first + MAX_COMPARED) + 1;
        let describe = |run: &Session, language| run.events(first.min(last), end, language).events;
        let english = match (language, english_code) {
            (Language::English, _) => Vec::new(),
            (_, None) => describe(run, Language::English),
            (_, Some(code)) => {
                let mut translated = block.clone();
                translated.set_link_field(python::CODE.name, code);
                let events = crate::open(&translated.link()).map(|mut run| {
                    run.seek(last);
                    describe(&run, Language::English)
                });
                events.unwrap_or_default()
            }
        };
        let own = describe(run, language);
        let view = run.view_without_outcome(language);
        let mut titles = titles(run, &view, &own, language);
        titles.retain(|(step, _)| (first..=last).contains(step));

        let unnamed = match view.program {
            Some(_) => run.unnamed_events(first.min(last), end, language),
            None => Vec::new(),
        };
        let named = || own.iter().chain(&english);
        let mut texts: Vec<_> = named().map(|it| (it.step, comparable(&it.text))).collect();
        texts.extend(titles.iter().map(|(step, title)| (*step, comparable(title))));
        texts.extend(unnamed.iter().map(|it| (it.step, comparable(&it.text))));

        // Without their numbers, “Tab 1” and “Tab 2” would be the same process.
        let has_plain_names = view.processes.iter().all(|it| without_numbers(&it.name) == it.name);
        let outline = |it: &EventView| (it.step, comparable(&without_numbers(&it.text)));
        let mut outlines: Vec<_> = unnamed.iter().map(outline).collect();
        if view.program.is_some() && has_plain_names {
            outlines.extend(named().map(outline));
        }
        Self { texts, outlines, unnamed, last }
    }

    /// Describes the steps of a history's figure, each of which adds the next operation to start.
    pub fn of_history(history: &HistoryView, figure: &Figure) -> Self {
        let mut operations = history.operations.clone();
        operations.sort_by_key(|operation| operation.start);
        let last = figure.to.unwrap_or(u32::MAX).min(operations.len() as u32);

        let steps = (1..=last).zip(operations).filter(|(step, _)| Some(*step) >= figure.from);
        let texts = steps.map(|(step, it)| (step, comparable(&it.description))).collect();
        Self { texts, outlines: Vec::new(), unnamed: Vec::new(), last }
    }

    /// Adds a caption or a note at an event to the block's figure. Errors are in `language`.
    pub fn place(
        &self,
        CaptionLine { line, step, text, is_point }: &CaptionLine,
        block: &mut Block,
        language: Language,
    ) -> Result<(), BlockError> {
        let error = |message| BlockError { line: *line, message };
        let step = match step {
            StepName::Last => self.last,
            StepName::Containing(words) => {
                self.find(words).ok_or_else(|| error(explain_absence(words, language)))?
            }
        };
        let placed = if *is_point { &block.figure.points } else { &block.figure.captions };
        if let Some(other) = placed.iter().find(|it| it.step == step) {
            let other = clip(&other.text);
            return Err(error(say!(
                language,
                "this names step {step}, which already has the caption “{other}”: join the two, or name another step",
                "这一行指的是第 {step} 步，而它已有说明文字“{other}”：请合并两条说明，或改指另一步"
            )));
        }
        match is_point {
            true => block.figure.set_point(step, text),
            false => block.figure.set_caption(step, text),
        }
        Ok(())
    }

    /// Returns the words that name a program's step in a caption, unless they would name another.
    /// They call the processes `p0`, `p1`, ..., so that the author can still rename them.
    pub fn name_of(&self, step: u32) -> Option<&str> {
        let index = self.unnamed.binary_search_by_key(&step, |it| it.step).ok()?;
        let clause = first_sentence(&self.unnamed[index].text)
            .split([',', '，', ':', '：', '。'])
            .next()?
            .trim_end_matches('.');

        // These would be read as a number, a setting or a quotation.
        let is_misread =
            !clause.starts_with(char::is_alphabetic) || clause.is_ascii() && !clause.contains(' ');
        (!is_misread && self.find(clause) == Some(step)).then_some(clause)
    }

    /// Returns the first step whose text contains the words, or else the only one that differs from
    /// them in nothing but its numbers.
    fn find(&self, words: &str) -> Option<u32> {
        let exact = comparable(words);
        if let Some((step, _)) = self.texts.iter().find(|(_, text)| text.contains(&exact)) {
            return Some(*step);
        }

        let outline = comparable(&without_numbers(words));
        let mut similar = self.outlines.iter().filter(|(_, text)| text.contains(&outline));
        let (step, _) = similar.next()?;
        similar.all(|(other, _)| other == step).then_some(*step)
    }
}

fn explain_absence(words: &str, language: Language) -> String {
    let words = clip(words);
    say!(
        language,
        "no step matches “{words}”: use words from the step's description, or its number",
        "没有与“{words}”相符的步骤：请改用该步描述中的文字，或它的步数"
    )
}

/// Replaces each whole number by `#`. The digits in a word, such as `p1`, stay.
fn without_numbers(text: &str) -> String {
    let ends_word = |c: char| !c.is_ascii_alphanumeric() && c != '_' && c != '-';
    let mut outline = String::new();
    for piece in text.split_inclusive(ends_word) {
        let word = piece.trim_end_matches(ends_word);
        outline += if word.parse::<i64>().is_ok() { "#" } else { word };
        outline += &piece[word.len()..];
    }
    outline
}

/// Removes the differences in case, spaces and quotation marks.
fn comparable(text: &str) -> String {
    let is_kept = |c: &char| !c.is_whitespace() && !['"', '“', '”'].contains(c);
    text.replace('’', "'").to_lowercase().chars().filter(is_kept).collect()
}
