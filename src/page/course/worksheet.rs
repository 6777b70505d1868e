//! The navigation of a worksheet: its tasks, and which of them are solved.

use crate::components::{quiet_span, text_button};
use crate::context::PageContext;
use crate::state::CourseAction;
use crate::state::worksheet::OpenWorksheet;
use bivalent_wire::phrase;
use bivalent_wire::say;
use bivalent_wire::words::Phrase;
use yew::prelude::*;

const TASKS: Phrase = phrase!("Exercises of this sheet", "这份练习的题目");
const NEXT: Phrase = phrase!("Next exercise", "下一题");

/// One button per task, and the number of solutions.
pub fn worksheet_nav(page: &PageContext, working: &OpenWorksheet) -> Html {
    let language = page.language;
    let count = working.worksheet.tasks.len();
    let done = working.solutions.len();
    let step = |index: usize| {
        let number = index + 1;
        let is_done = working.solutions.contains_key(&index);
        let label = match is_done {
            true => say!(language, "Exercise {number}, done", "第 {number} 题，已完成"),
            false => say!(language, "Exercise {number}", "第 {number} 题"),
        };
        let current = (index == working.task_index).then_some("step");
        html! {
            <button type="button" class={classes!("worksheet-step", is_done.then_some("done"))}
                disabled={!working.can_open(index)}
                aria-label={label} aria-current={current} onclick={go_to_task(page, working, index)}>
                { number }{ if is_done { " ✓" } else { "" } }
            </button>
        }
    };
    // Older links that were handed in contain only the solved tasks, so the total is left out.
    let status = match working.submitted_by.as_deref() {
        None => say!(language, "{done} of {count} done", "已完成 {done} / {count}"),
        Some("") => say!(language, "Solutions handed in: {done}", "已提交的解答：{done}"),
        Some(by) => {
            say!(language, "Solutions handed in by {by}: {done}", "{by} 提交的解答：{done}")
        }
    };
    html! {
        <div class="worksheet">
            <nav aria-label={TASKS.say(language)}>{ for (0..count).map(step) }</nav>
            { quiet_span(&status) }
        </div>
    }
}

/// The button that opens the next unsolved task, once the open one is solved.
pub fn render_next_button(page: &PageContext, working: &OpenWorksheet) -> Html {
    let is_done = working.solutions.contains_key(&working.task_index);
    let Some(next) = working.next_unsolved_task().filter(|_| is_done) else { return html! {} };
    let onclick = go_to_task(page, working, next);
    text_button("button primary", NEXT.say(page.language), onclick)
}

fn go_to_task(page: &PageContext, working: &OpenWorksheet, index: usize) -> Callback<MouseEvent> {
    let working = working.clone();
    page.session.callback(move |session| {
        let mut working = working.clone();
        working.go_to_task(index);
        session.dispatch(CourseAction::SetWorksheet(Some(working.clone())));
        session.open_single_scenario(working.current_task_url());
    })
}
