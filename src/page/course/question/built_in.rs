//! Recognises a built-in exercise, to show its title and offer the next one.

use crate::context::{PageContext, use_page_context};
use crate::platform::browser;
use crate::session::lesson::{fetch_exercise_list, open_exercise};
use crate::state::progress::is_exercise_done;
use bivalent_wire::{ExerciseView, say};
use yew::prelude::*;

#[derive(Default, PartialEq)]
pub struct BuiltInExercise {
    pub title: Option<String>,
    /// The next exercise of the list that is not done yet.
    next: Option<ExerciseView>,
}

/// Looks up the question with this link. The result is empty if it is not a built-in exercise.
#[hook]
pub fn use_built_in_exercise(link: Option<String>) -> UseStateHandle<BuiltInExercise> {
    let language = use_page_context().language;
    let found = use_state_eq(BuiltInExercise::default);
    let setter = found.setter();
    use_effect_with((link, language), move |(link, language)| {
        let Some(link) = link.clone().filter(|_| !browser::is_embedded()) else { return };
        fetch_exercise_list(*language, move |list| {
            let list = list.unwrap_or_default();
            if let Some(exercise) = list.with_link(&link) {
                let next = list.after(&exercise.name).find(|it| !is_exercise_done(it)).cloned();
                setter.set(BuiltInExercise { title: Some(exercise.title.clone()), next });
            }
        });
    });
    found
}

impl BuiltInExercise {
    pub fn next_button(&self, page: &PageContext) -> Option<Html> {
        let (session, next) = (page.session.clone(), self.next.clone()?);
        let title = &next.title;
        let label = say!(page.language, "Next exercise: {title}", "下一个练习：{title}");
        let onclick = move |_: MouseEvent| open_exercise(&session, &next);
        Some(
            html! { <button type="button" class="button primary next-exercise" {onclick}>{ label }</button> },
        )
    }
}
