//! Puts into words what [`narrate`](crate::state::narration::narrate) has chosen.

use super::graph::game_sentence;
use crate::components::sentence::{SentenceProps, Tone};
use crate::components::{icons, outcome_sentence};
use crate::rules::{difference_sentence, invitation};
use crate::state::PageState;
use crate::state::narration::Line;
use crate::state::remark::{RemarkKind, chapter_headline};
use bivalent_wire::{RunView, Stop};

/// Returns the sentence of a line, without its button.
pub fn wording(state: &PageState, view: &RunView, line: &Line<'_>) -> SentenceProps {
    let language = state.language;
    match line {
        // The screens that can have these lines render them, so that the others do not link them.
        Line::Search | Line::Comparison | Line::Invitation | Line::Lies => SentenceProps::default(),
        Line::BrokenFix(headline, text) => {
            let headline = headline.say(language).into();
            SentenceProps { tone: Tone::Broken, headline, ..plain(text.say(language)) }
        }
        Line::Game => game_sentence(view, &state.game, language),
        Line::ClauseOff(number) => invitation(*number, &view.algorithm, language),
        Line::Difference => difference_sentence(state, view).unwrap_or_default(),
        Line::Outcome(outcome) | Line::Conclusion(outcome) => outcome_sentence(view, outcome),
        Line::Headline(it) => SentenceProps { text: "".into(), ..outcome_sentence(view, it) },
        Line::Attempt(outcome) => {
            let sentence = outcome_sentence(view, outcome);
            let is_failure = matches!(sentence.tone, Tone::Broken | Tone::Stuck);
            SentenceProps { is_failure, ..sentence }.judged(state.course.is_task_solved(), language)
        }
        Line::Remark(remark, conclusion) => {
            let tone = conclusion.map_or(Tone::Watching, |it| outcome_sentence(view, it).tone);
            let mark = match remark.kind {
                RemarkKind::Caption(letter) | RemarkKind::Chapter { letter, .. } => {
                    letter.map(Into::into)
                }
                RemarkKind::Action(kind) => Some(icons::action(kind)),
                RemarkKind::Introduction => None,
            };
            let words = match remark.explained_chapter(view) {
                Some((stop, chapter)) => SentenceProps {
                    headline: chapter_headline(stop, chapter).to_owned().into(),
                    is_chapter: true,
                    ..plain(&chapter.reason)
                },
                None => plain(&remark.text),
            };
            SentenceProps { tone, mark, ..words }
        }
        Line::Stop(index, text) => {
            SentenceProps { mark: Some(Stop::letter(*index).into()), ..plain(text) }
        }
        Line::Text(text) => plain(text),
    }
}

pub fn plain(text: &str) -> SentenceProps {
    SentenceProps { text: text.to_owned().into(), ..SentenceProps::default() }
}
