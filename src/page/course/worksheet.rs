//! The navigation of a worksheet: its tasks, which of them are solved, and the URL that the student
//! hands in.

use crate::components::{Collapsible, CopyField};
use crate::context::use_page_context;
use crate::platform::browser;
use crate::state::worksheet::OpenWorksheet;
use crate::state::{CourseAction, PageState, progress};
use bivalent_wire::Question;
use bivalent_wire::phrase;
use bivalent_wire::say;
use bivalent_wire::words::Phrase;
use web_sys::HtmlInputElement;
use yew::prelude::*;

const TASKS: Phrase = phrase!("Exercises of this sheet", "这份练习的题目");
const NEXT: Phrase = phrase!("Next exercise", "下一题");
const HAND_IN: Phrase = phrase!("Hand in", "提交");
const COPY: Phrase = phrase!("Copy my solutions", "复制我的全部解答");
const SOLUTIONS: Phrase = phrase!("The link of your solutions", "你的解答的链接");
const SIGNATURE: Phrase = phrase!("Your name or number", "你的姓名或学号");
const SIGN_FIRST: Phrase =
    phrase!("Fill this in to get the link to hand in.", "填写之后，就会出现要提交的链接。");
const KEEP_LINK: Phrase = phrase!(
    "Keep this link: opening it restores your solutions. Browsers may delete saved progress, Safari after seven days.",
    "请保存这个链接：打开它即可恢复你的解答。浏览器可能会删除已保存的进度，Safari 七天后就会删除。"
);
const UNSAVED: Phrase = phrase!(
    "Your progress is not being saved: this browser's storage is full or blocked. Copy the link under “Hand in” before you leave or reload the page.",
    "你的进度没有被保存：浏览器的存储空间已满或被禁用。离开或重新加载页面之前，请先复制“提交”里的链接。"
);

/// The navigation bar of the open worksheet, if any.
pub fn render_worksheet_nav(state: &PageState) -> Html {
    let Some(working) = state.course.open_worksheet.clone() else { return html! {} };
    html! { <WorksheetNav {working} /> }
}

#[derive(PartialEq, Properties)]
struct WorksheetNavProps {
    working: OpenWorksheet,
}

#[component]
fn WorksheetNav(props: &WorksheetNavProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let working = &props.working;
    use_effect_with(page.session.clone(), |session| {
        let session = session.clone();
        browser::add_removable_listener("storage", move |_| {
            session.dispatch(CourseAction::ReloadProgress)
        })
    });
    let is_saved =
        *use_memo(working.clone(), |_| browser::is_embedded() || progress::is_all_work_saved());
    let turn = |index: usize| {
        let session = page.session.clone();
        let working = working.clone();
        Callback::from(move |_: MouseEvent| {
            let mut working = working.clone();
            working.go_to_task(index);
            session.dispatch(CourseAction::SetWorksheet(Some(working.clone())));
            session.open_single_scenario(working.current_task_url(), false);
        })
    };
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
                aria-label={label} aria-current={current} onclick={turn(index)}>
                { number }{ if is_done { " ✓" } else { "" } }
            </button>
        }
    };
    let next = working.next_unsolved_task().filter(|next| *next != working.task_index);
    html! {
        <div class="worksheet">
            <strong>{ &working.worksheet.title }</strong>
            <nav aria-label={TASKS.say(language)}>{ for (0..count).map(step) }</nav>
            <span class="quiet">{ say!(language, "{done} of {count} done", "已完成 {done} / {count}") }</span>
            if let Some(by) = working.submitted_by.as_ref().filter(|by| !by.is_empty()) {
                <span class="quiet">{ say!(language, "Signed: {by}", "署名：{by}") }</span>
            }
            if let Some(next) = next.filter(|_| working.solutions.contains_key(&working.task_index)) {
                <button type="button" class="deed primary" onclick={turn(next)}>{ NEXT.say(language) }</button>
            }
            if done > 0 {
                <Collapsible title={HAND_IN.say(language)}><WorksheetSubmission working={working.clone()} /></Collapsible>
            }
            if !is_saved { <p class="warning" role="alert">{ UNSAVED.say(language) }</p> }
        </div>
    }
}

#[component]
fn WorksheetSubmission(props: &WorksheetNavProps) -> Html {
    let language = use_page_context().language;
    let working = &props.working;
    let signed =
        working.worksheet.tasks.iter().find_map(|task| Question::of_link(task).ok()??.signed);
    let by = use_state_eq(|| {
        let saved = || browser::load_local(browser::SIGNATURE_STORAGE_KEY);
        working.submitted_by.clone().or_else(saved).unwrap_or_default()
    });
    let oninput = {
        let by = by.clone();
        Callback::from(move |event: InputEvent| {
            if let Some(field) = event.target_dyn_into::<HtmlInputElement>() {
                browser::save_local(browser::SIGNATURE_STORAGE_KEY, &field.value());
                by.set(field.value());
            }
        })
    };
    let is_signed = signed.is_none() || !by.trim().is_empty();
    let label = signed.unwrap_or_else(|| SIGNATURE.say(language).to_owned());
    let solution = working.submission_url(by.trim()).filter(|_| is_signed);
    html! {
        <div class="hand-in">
            <label class="ask-text">
                { label }
                <input type="text" maxlength="100" value={(*by).clone()} {oninput} />
            </label>
            if let Some(solution) = solution {
                <CopyField label={SOLUTIONS.say(language)} text={browser::page_url() + &solution} copy={COPY} />
                <p class="quiet">{ KEEP_LINK.say(language) }</p>
            } else {
                <p class="quiet">{ SIGN_FIRST.say(language) }</p>
            }
        </div>
    }
}
