//! Finds the steps that captions name by their text.

use crate::Session;
use crate::notation::shortened;
use bivalent_protocols::own;
use bivalent_wire::block::{Block, BlockError, CaptionLine, StepName};
use bivalent_wire::figure::Figure;
use bivalent_wire::words::first_sentence;
use bivalent_wire::words::{Language, clip};
use bivalent_wire::{EventView, HistoryView, Stop, say};

/// The maximum number of steps that are compared with a caption.
const MAX_COMPARED: u32 = 5000;
/// The maximum number of steps that an error lists, and of characters of each.
const MAX_LISTED: usize = 60;
const MAX_LISTED_CHARS: usize = 160;

/// The steps of a figure, with their descriptions.
pub struct Steps {
    own: Vec<EventView>,
    /// The steps in English, if that is not the figure's language.
    english: Vec<EventView>,
    /// The steps that have a title in other words than their events, such as those of a failure.
    titles: Vec<(u32, String)>,
    last: u32,
}

/// Returns the titles of a run's stops, then those of its milestones, and then its chapters.
fn titles(run: &mut Session, events: &[EventView], language: Language) -> Vec<(u32, String)> {
    let view = run.view_without_outcome(language);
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
        let (first, last) = (block.figure.from.unwrap_or(0), run.at());
        let end = last.min(first + MAX_COMPARED) + 1;
        let describe = |run: &Session, language| run.events(first.min(last), end, language).events;
        let english = match (language, english_code) {
            (Language::English, _) => Vec::new(),
            (_, None) => describe(run, Language::English),
            (_, Some(code)) => {
                let mut translated = block.clone();
                translated.set_link_field(own::CODE.name, code);
                let events = crate::open(&translated.link()).map(|mut run| {
                    run.seek(last);
                    describe(&run, Language::English)
                });
                events.unwrap_or_default()
            }
        };
        let own = describe(run, language);
        let mut titles = titles(run, &own, language);
        titles.retain(|(step, _)| (first..=last).contains(step));
        Self { own, english, titles, last }
    }

    /// Describes the steps of a history's figure, each of which adds the next operation to start.
    pub fn of_history(history: &HistoryView, figure: &Figure) -> Self {
        let mut operations = history.operations.clone();
        operations.sort_by_key(|operation| operation.start);
        let last = figure.to.unwrap_or(u32::MAX).min(operations.len() as u32);

        let steps = (1..=last).zip(operations).filter(|(step, _)| Some(*step) >= figure.from);
        let own = steps.map(|(step, it)| EventView { step, text: it.told, ..EventView::default() });
        Self { own: own.collect(), english: Vec::new(), titles: Vec::new(), last }
    }

    /// Adds a caption to the block's figure. Errors are in `language`.
    pub fn place(
        &self,
        CaptionLine { line, step, text }: &CaptionLine,
        block: &mut Block,
        language: Language,
    ) -> Result<(), BlockError> {
        let error = |message| BlockError { line: *line, message };
        let step = match step {
            StepName::Last => self.last,
            StepName::Containing(words) => {
                self.find(words).ok_or_else(|| error(self.explain_absence(words, language)))?
            }
        };
        if let Some(other) = block.figure.captions.iter().find(|it| it.step == step) {
            let other = clip(&other.text);
            return Err(error(say!(
                language,
                "this names step {step}, which already has the caption “{other}”: join the two, or name another step",
                "这一行指的是第 {step} 步，而它已有说明文字“{other}”：请合并两条说明，或改指另一步"
            )));
        }
        block.figure.set_caption(step, text);
        Ok(())
    }

    fn find(&self, words: &str) -> Option<u32> {
        let words = comparable(words);
        let events = self.own.iter().chain(&self.english).map(|it| (it.step, &it.text));
        let mut all = events.chain(self.titles.iter().map(|(step, title)| (*step, title)));
        all.find(|(_, text)| comparable(text).contains(&words)).map(|(step, _)| step)
    }

    fn explain_absence(&self, words: &str, language: Language) -> String {
        let row = |EventView { step, text, .. }: &EventView| {
            format!("\n  {step}  {}", shortened(text, MAX_LISTED_CHARS))
        };
        let mut steps: String = self.own.iter().take(MAX_LISTED).map(row).collect();
        if self.own.len() > MAX_LISTED {
            steps += "\n  …";
        }
        let words = clip(words);
        say!(
            language,
            "no step's description contains “{words}”. The steps are:{steps}",
            "没有哪一步的描述包含“{words}”。各步如下：{steps}"
        )
    }
}

/// Returns for each description the words that name its step in a caption, unless they would name an
/// earlier one.
pub fn step_names(descriptions: &[&str]) -> Vec<Option<String>> {
    let comparables: Vec<String> = descriptions.iter().map(|text| comparable(text)).collect();
    let name = |(index, description): (usize, &&str)| {
        let clause = first_sentence(description)
            .split([',', '，', ':', '：', '。'])
            .next()?
            .trim_end_matches('.');
        let words = comparable(clause);
        let is_first = comparables.iter().position(|text| text.contains(&words)) == Some(index);
        // These would be read as a number, a setting or a quotation.
        let is_misread =
            !clause.starts_with(char::is_alphabetic) || clause.is_ascii() && !clause.contains(' ');
        (is_first && !is_misread).then(|| clause.to_owned())
    };
    descriptions.iter().enumerate().map(name).collect()
}

/// Removes the differences in case, spaces and quotation marks.
fn comparable(text: &str) -> String {
    let is_kept = |c: &char| !c.is_whitespace() && !['"', '“', '”'].contains(c);
    text.replace('’', "'").to_lowercase().chars().filter(is_kept).collect()
}
