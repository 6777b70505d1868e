//! Recognises a built-in exercise, to show its title and its words in the page's language, and to
//! offer the next one.

use crate::components::text_button;
use crate::context::{PageContext, use_page_context};
use crate::platform::location;
use crate::session::lesson::{fetch_exercise_list, open_exercise};
use crate::state::OpenQuestion;
use crate::state::progress::{is_exercise_done, load_program_draft, program_in};
use crate::texts;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{ExerciseList, ExerciseView, Question, phrase, say};
use yew::prelude::*;

const REVISED: Phrase = phrase!(
    "This exercise has changed since you began it. “Restore the original program” shows the new version. Check your program again, because it may be graded by that version.",
    "这道题在你开始作答后有过修改，点击“恢复原来的程序”可以看到新版。评分可能以新版为准，请重新检验你的程序。"
);
const OPEN_EARLIER: Phrase = phrase!("Open the earlier version", "打开旧版");

#[derive(Default, PartialEq)]
pub struct BuiltInExercise {
    pub title: Option<String>,
    /// The next exercise of the list that is not done yet.
    next: Option<ExerciseView>,
    /// The question in the page's language, if its link is in the other one.
    translation: Option<Question>,
    /// The link of a superseded edition for which the student has a draft.
    begun_edition: Option<String>,
}

/// Looks up the question with this link. The result is empty if it is not a built-in exercise.
#[hook]
pub fn use_built_in_exercise(link: String) -> UseStateHandle<BuiltInExercise> {
    let language = use_page_context().language;
    let found = use_state_eq(BuiltInExercise::default);
    let setter = found.setter();
    use_effect_with((link, language), move |(link, language)| {
        if !location::is_embedded() {
            look_up(link.clone(), *language, setter);
        }
    });
    found
}

fn look_up(link: String, language: Language, found: UseStateSetter<BuiltInExercise>) {
    fetch_exercise_list(language, move |list| {
        let list = list.unwrap_or_default();
        match list.with_link(&link) {
            Some(exercise) if exercise.link == link => {
                return found.set(BuiltInExercise::new(&list, exercise, &link));
            }
            // The comments of a program differ by language, so the other list may still have it.
            None if program_in(&link).is_none() => return,
            _ => {}
        }

        fetch_exercise_list(texts::other_language(language), move |others| {
            let original = others.as_ref().and_then(|others| others.with_link(&link));
            let exercise = list.with_link(&link).or_else(|| list.named(&original?.name));
            let Some(exercise) = exercise else { return };

            // A teacher may have reworded the exercise, and those words stay.
            let is_verbatim = original.is_some_and(|original| original.link == link);
            let translation = Question::of_link(&exercise.link).ok().flatten();
            found.set(BuiltInExercise {
                translation: translation.filter(|_| is_verbatim),
                ..BuiltInExercise::new(&list, exercise, &link)
            });
        });
    });
}

impl BuiltInExercise {
    /// Describes an exercise of the list, which was opened by `link`.
    fn new(list: &ExerciseList, exercise: &ExerciseView, link: &str) -> Self {
        let mut superseded = exercise.superseded_links.iter();
        let is_current = superseded.clone().all(|it| it != link);
        let begun_edition = superseded.find(|it| is_current && load_program_draft(it).is_some());
        Self {
            title: Some(exercise.title.clone()),
            next: list.after(&exercise.name).find(|it| !is_exercise_done(it)).cloned(),
            translation: None,
            begun_edition: begun_edition.cloned(),
        }
    }

    /// Returns the question with its words in the page's language.
    pub fn translate(&self, asked: &OpenQuestion) -> OpenQuestion {
        let mut asked = asked.clone();
        if let Some(Question { text, asks, .. }) = self.translation.clone() {
            (asked.question.text, asked.question.asks) = (text, asks);
        }
        asked
    }

    /// Renders the notice that the student's draft was written for a superseded edition.
    pub fn revision_notice(&self, page: &PageContext) -> Option<Html> {
        let link = self.begun_edition.clone()?;
        let onclick = page.session.callback(move |session| session.navigate_to(&link, false));
        let language = page.language;
        Some(html! {
            <p class="quiet">
                { REVISED.say(language) }{ language.gap() }
                { text_button("text-link", OPEN_EARLIER.say(language), onclick) }
            </p>
        })
    }

    pub fn next_button(&self, page: &PageContext) -> Option<Html> {
        let next = self.next.clone()?;
        let title = &next.title;
        let label = say!(page.language, "Next exercise: {title}", "下一个练习：{title}");
        let onclick = page.session.callback(move |session| open_exercise(session, &next));
        Some(text_button("button primary next-exercise", &label, onclick))
    }
}
