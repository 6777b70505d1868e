//! The hands-on task of a lesson's section.

use super::{markup, prose};
use crate::components::{
    done_label, render_goal, render_success_status, text_button, use_condition_results,
};
use crate::context::use_page_context;
use crate::state::CourseAction;
use crate::state::reading::SectionProgress;
use crate::texts;
use bivalent_wire::words::Phrase;
use bivalent_wire::{LessonTask, phrase};
use yew::prelude::*;

const HINT: Phrase = phrase!("Hint", "提示");
const SHOW: Phrase = phrase!("Show a solution", "查看参考解法");

#[derive(PartialEq, Properties)]
pub struct SectionTaskProps {
    pub task: LessonTask,
    pub progress: SectionProgress,
    /// The link of the document on which the goals are evaluated, or `None` while it is busy.
    pub link: Option<AttrValue>,
}

#[component]
pub fn SectionTask(SectionTaskProps { task, progress, link }: &SectionTaskProps) -> Html {
    let page = use_page_context();
    let language = page.language;
    let conditions = task.goals.iter().map(|goal| goal.condition.clone()).collect();
    let results = use_condition_results(conditions, link.clone());
    let session = page.session.clone();
    let is_met = !results.is_empty() && results.iter().all(|result| result.met);
    use_effect_with(is_met, move |is_met| {
        if *is_met {
            session.dispatch(CourseAction::Progress(|progress| progress.is_solved = true));
        }
    });
    let result = |index: usize| results.get(index).copied().unwrap_or_default();
    let goal = |index: usize| render_goal(language, markup(&task.goals[index].text), result(index));
    let unmet = (0..task.goals.len()).find(|index| !progress.is_solved && !result(*index).met);
    let hint = page.session.callback(move |session| {
        session.dispatch(CourseAction::Progress(|progress| progress.shows_hint = true))
    });
    let solution = task.solution.clone();
    let solve = page.session.callback(move |session| {
        session.dispatch(CourseAction::Progress(|progress| progress.is_shown = true));
        session.open_and_replay(&solution);
    });
    html! {
        <>
            <section class="task" aria-label={texts::YOUR_TURN_LABEL.say(language)}>
                <h2>{ texts::YOUR_TURN_LABEL.say(language) }</h2>
                { prose(&task.text) }
                <ul class="plain goals">{ for (0..task.goals.len()).map(goal) }</ul>
                { render_success_status(language, progress.is_solved) }
                if progress.shows_hint {
                    <p class="quiet">{ markup(&task.hint) }</p>
                    { text_button("text-link", SHOW.say(language), solve) }
                } else if !progress.is_solved {
                    { text_button("text-link", HINT.say(language), hint) }
                }
            </section>
            // On a small screen, the first unmet goal stays in view.
            if let Some(index) = unmet {
                <ul class="plain task-state" aria-hidden="true">{ goal(index) }</ul>
            } else {
                <p class="task-state won" aria-hidden="true">{ done_label(language) }</p>
            }
        </>
    }
}
