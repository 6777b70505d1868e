//! The author's changes to a shared figure: its title, views and captions.

use crate::platform::timers;
use bivalent_wire::StepNote;
use bivalent_wire::link::block::Block;
use bivalent_wire::link::figure::{FigureViews, MAX_TITLE_CHARS};
use bivalent_wire::words::Language;
use yew::prelude::*;

/// The pause in the typing after which a figure is recorded with its new title, in milliseconds.
const TYPING_PAUSE_MS: i32 = 400;

/// The parts of a figure that replace those of its link.
#[derive(Clone, Default, PartialEq)]
pub struct Presentation {
    pub title: Option<String>,
    pub views: Option<FigureViews>,
    pub captions: Option<Vec<StepNote>>,
}

impl Presentation {
    /// Returns the title that the text of the title's field stands for, unless it is blank.
    pub fn title_of(typed: &str) -> Option<String> {
        let title = shortened(typed.trim(), MAX_TITLE_CHARS);
        (!title.is_empty()).then_some(title)
    }

    /// Writes the parts into a link's fragment.
    pub fn apply(&self, link: &str) -> String {
        if *self == Self::default() {
            return link.to_owned();
        }
        let Ok(mut block) = Block::of_link(link, Language::English) else { return link.to_owned() };

        if let Some(views) = self.views {
            block.figure.set_views(views);
        }
        if let Some(captions) = &self.captions {
            block.figure.captions.clone_from(captions);
        }
        block.figure.title = self.title.clone().or(block.figure.title.take());
        block.link()
    }
}

/// Limits a text to `most` characters, with an ellipsis if it has more.
pub fn shortened(text: &str, most: usize) -> String {
    if text.chars().count() <= most {
        return text.to_owned();
    }

    // The cut may fall inside a word, which is then left out unless it is the only one.
    let start: String = text.chars().take(most - 1).collect();
    let words = start.trim_end_matches(|it: char| it.is_ascii_alphanumeric()).trim_end();
    format!("{}…", if words.is_empty() { start.as_str() } else { words })
}

/// Returns true once the title has stayed the same for a moment. Each recording starts a worker.
#[hook]
pub fn use_is_settled(title: Option<String>) -> bool {
    let settled = use_state_eq(|| title.clone());
    let is_settled = *settled == title;

    let set_settled = settled.setter();
    use_effect_with(title, move |title| {
        let title = title.clone();
        let timer =
            timers::set_cancellable_timeout(TYPING_PAUSE_MS, move || set_settled.set(title));
        move || drop(timer)
    });
    is_settled
}

#[cfg(test)]
mod tests {
    use super::shortened;

    #[test]
    fn a_long_text_is_cut_between_words() {
        assert_eq!(shortened("two leaders", 11), "two leaders");
        assert_eq!(shortened("two leaders", 8), "two…");
        assert_eq!(shortened("leaders", 5), "lead…");
        assert_eq!(shortened("两个领导者", 3), "两个…");
    }
}
