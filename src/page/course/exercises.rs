//! The list of exercises, and the editor of a worksheet made from them or from the user's own
//! tasks.

use super::authoring::update_draft_callback;
use super::print::{PrintableWorksheet, short_worksheet_url};
use super::{TaskLinkProps, line_field};
use crate::components::{
    Collapsible, LinkField, ProtocolProps, icon_button, icons, quiet_line, subheading, text_button,
};
use crate::context::{PageContext, use_page_context};
use crate::gallery::data::{catalog_notice, use_data};
use crate::gallery::scenarios::{exercise_button, list_button};
use crate::gallery::switcher::{ALL_EXERCISES, dialog_link};
use crate::platform::{location, scroll};
use crate::session::lesson;
use crate::share::is_app_local;
use crate::state::worksheet::{load_draft, save_draft, toggle_task};
use crate::state::{Dialog, progress};
use crate::texts;
use bivalent_wire::phrase;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{ExerciseList, ExerciseTopic, ExerciseView, MAX_TASKS, Question, Worksheet};
use yew::prelude::*;

const ABOUT: Phrase = phrase!(
    "Choose an exercise to solve it. Tick several to make a sheet that you can share as one link or print.",
    "选一题来做。勾选几题，就能组成一份练习：一个链接，也可以打印。"
);
const NO_EXERCISES: Phrase =
    phrase!("This algorithm has no exercises yet.", "这个算法还没有练习。");
const ABOUT_SHEETS: Phrase = phrase!(
    "To make a sheet that you can share or print, open all exercises.",
    "要组成一份可以分享或打印的练习，请打开全部练习。"
);
const LOCAL: Phrase = phrase!(
    "This address is local, so your students cannot open the link. Create it on a published copy of the app.",
    "这是本地地址，学生打不开这个链接。请在已发布的站点上生成链接。"
);
const YOUR_SHEET: Phrase = phrase!("Your sheet", "你的练习卷");
const NAME: Phrase = phrase!("Title of the sheet", "练习卷的标题");
const NAME_PLACEHOLDER: Phrase = phrase!("Week 3", "第三周");
const ON_PAPER: Phrase = phrase!("On paper", "打印");
const MOVE_UP: Phrase = phrase!("Move up", "上移");
const REMOVE: Phrase = phrase!("Remove", "移除");

/// The header's list of an algorithm's exercises, with the user's progress.
#[component]
pub fn AlgorithmExercises(props: &ProtocolProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let loaded = use_data::<ExerciseList>("exercises", language.tag());
    let algorithm = page.catalog.as_ref().and_then(|catalog| catalog.algorithm(&props.protocol));
    let (algorithm, all) = match (algorithm, loaded) {
        (Some(algorithm), Ok(all)) => (algorithm, all),
        (None, _) => return catalog_notice(page),
        (_, Err(notice)) => return notice,
    };
    let exercises = algorithm.exercises.iter().filter_map(|name| all.named(name));
    let done = exercises.clone().filter(|it| progress::is_exercise_done(it)).count();
    let summary = match algorithm.exercises.len() {
        0 => NO_EXERCISES.say(language).to_owned(),
        count => say!(language, "{done} of {count} done", "共 {count} 题，已完成 {done} 题"),
    };
    let state = page.session.state();
    let protocol =
        state.gallery.as_ref().and_then(|all| all.all().find(|it| props.protocol == it.name));
    html! {
        <div class="tab-list">
            <h2>{ texts::EXERCISES_LABEL.say(language) }</h2>
            <p class="quiet list-note">{ summary }</p>
            <ul class="plain lesson-list">{ for exercises.map(|it| html! { <li>{ open_button(page, it) }</li> }) }</ul>
            { for protocol.map(|protocol| exercise_button(page, protocol)) }
            <p class="quiet list-note">{ ABOUT_SHEETS.say(language) }</p>
            <p>{ dialog_link(page, ALL_EXERCISES, Dialog::Exercises) }</p>
        </div>
    }
}

/// A button that opens an exercise, and shows its kind, its duration and whether it is done.
fn open_button(page: &PageContext, exercise: &ExerciseView) -> Html {
    let opened = exercise.clone();
    let onclick = page.session.callback(move |session| lesson::open_exercise(session, &opened));
    let (kind, minutes) = (exercise.kind_title().say(page.language), exercise.minutes);
    let status = html! {
        <span class="scenario-expect">
            if progress::is_exercise_done(exercise) {
                <span class="expected is-done">{ icons::done() }{ say!(page.language, "Done", "已完成") }</span>
            }
            { say!(page.language, "{kind}, {minutes} minutes", "{kind}，约 {minutes} 分钟") }
        </span>
    };
    list_button(&exercise.title, &exercise.text, status, false, onclick)
}

/// Lists all exercises by topic, and shows the worksheet that the user is composing from them.
#[component]
pub fn ExerciseIndex() -> Html {
    let page = &use_page_context();
    let language = page.language;
    let loaded = use_data::<ExerciseList>("exercises", language.tag());
    let composed = use_state_eq(load_draft);
    let all: &ExerciseList = match &loaded {
        Ok(all) => all,
        Err(notice) => return notice.clone(),
    };
    let topic = |ExerciseTopic { title, exercises }: &ExerciseTopic| {
        html! {
            <section key={title.clone()}>
                { subheading(title) }
                <ul class="plain exercise-list">
                    { for exercises.iter().map(|one| exercise(page, one, &composed)) }
                </ul>
            </section>
        }
    };
    html! {
        <div class="exercises">
            { quiet_line(ABOUT.say(language)) }
            if !composed.tasks.is_empty() {
                { worksheet_editor(language, &composed, all) }
            }
            { for all.topics.iter().map(topic) }
            if !composed.tasks.is_empty() { { scroll_to_draft_button(language, composed.tasks.len()) } }
        </div>
    }
}

/// A button that scrolls back to the worksheet draft.
fn scroll_to_draft_button(language: Language, count: usize) -> Html {
    let onclick =
        Callback::from(|_: MouseEvent| scroll::scroll_to_selector(".your-sheet", ".sheet"));
    let label = say!(language, "Your sheet: {count}", "你的练习卷：{count} 题");
    html! { <p class="to-sheet">{ text_button("button primary", &label, onclick) }</p> }
}

/// Returns a callback that applies `change` to the worksheet draft, and saves it.
fn on_change<T>(
    composed: &UseStateHandle<Worksheet>,
    change: impl Fn(&mut Worksheet, T) + 'static,
) -> Callback<T> {
    update_draft_callback(composed, move |draft, value| {
        change(draft, value);
        save_draft(draft);
    })
}

/// An exercise's row: a checkbox that adds it to the worksheet and a button that opens it.
fn exercise(
    page: &PageContext,
    exercise: &ExerciseView,
    draft: &UseStateHandle<Worksheet>,
) -> Html {
    let language = page.language;
    let ExerciseView { name, title, link, .. } = exercise;
    let (is_on, task) = (draft.tasks.contains(link), link.clone());
    let ontick = on_change(draft, move |draft, _: Event| toggle_task(draft, &task));
    let label = say!(language, "Put on your sheet: {title}", "加入练习卷：{title}");
    html! {
        <li key={name.clone()}>
            <label class="choice">
                <input type="checkbox" checked={is_on} aria-label={label} onchange={ontick}
                    disabled={!is_on && draft.tasks.len() >= MAX_TASKS} />
            </label>
            { open_button(page, exercise) }
        </li>
    }
}

/// Edits the worksheet being composed: its title and the order of its tasks. Also shows its URL and
/// print view.
fn worksheet_editor(
    language: Language,
    composed: &UseStateHandle<Worksheet>,
    all: &ExerciseList,
) -> Html {
    let ontitle = on_change(composed, |draft, title| draft.title = title);
    let count = composed.tasks.len();
    let task = |(index, link): (usize, &String)| {
        let removed = link.clone();
        let onup = on_change(composed, move |draft, _| draft.tasks.swap(index, index - 1));
        let onremove = on_change(composed, move |draft, ()| toggle_task(draft, &removed));
        html! {
            <li key={link.clone()}>
                <span>{ question_text(link) }</span>
                if index > 0 {
                    <button type="button" class="tool" aria-label={MOVE_UP.say(language)} onclick={onup}>{ "↑" }</button>
                }
                { icon_button(icons::close(), REMOVE.say(language), onremove) }
            </li>
        }
    };
    let title = if composed.title.trim().is_empty() {
        texts::EXERCISES_LABEL.say(language)
    } else {
        composed.title.trim()
    };
    let short = short_worksheet_url(all, &composed.tasks, composed.title.trim());
    let link = Worksheet { title: title.to_owned(), tasks: composed.tasks.clone() }.link();
    let address = link.map(|link| short.unwrap_or_else(|| location::page_url() + &link));
    html! {
        <section class="your-sheet">
            <h3>{ YOUR_SHEET.say(language) }{ " " }<span class="quiet">{ count }</span></h3>
            { line_field(NAME.say(language), &composed.title, Some("100"), Some(NAME_PLACEHOLDER.say(language)), ontitle) }
            <ol>{ for composed.tasks.iter().enumerate().map(task) }</ol>
            if let Some(address) = address {
                <LinkField title={title.to_owned()} address={address.clone()} />
                { local_address_notice(language) }
                <Collapsible title={ON_PAPER.say(language)}>
                    <PrintableWorksheet title={title.to_owned()} tasks={composed.tasks.clone()} {address} all={all.clone()} />
                </Collapsible>
            }
        </section>
    }
}

/// Renders the warning that students cannot reach this copy of the app, if that is so.
pub fn local_address_notice(language: Language) -> Html {
    html! { if is_app_local() { <p class="share-local">{ LOCAL.say(language) }</p> } }
}

/// Returns the text of the question encoded in a scenario URL.
fn question_text(link: &str) -> String {
    Question::of_link(link).ok().flatten().map_or_default(|question| question.text)
}

/// A button in the task form that adds the task to the worksheet draft or removes it.
#[component]
pub fn AddToWorksheet(props: &TaskLinkProps) -> Html {
    let language = use_page_context().language;
    let composed = use_state_eq(load_draft);
    let is_on = composed.tasks.contains(&props.link);
    let label = toggle_label(language, is_on, composed.tasks.len());
    let link = props.link.clone();
    let onclick = on_change(&composed, move |draft, _| {
        // Another tab may have changed the draft.
        *draft = load_draft();
        toggle_task(draft, &link);
    });
    html! { <p class="ways-out">{ text_button("text-link", &label, onclick) }</p> }
}

fn toggle_label(language: Language, is_on: bool, count: usize) -> String {
    let exercises = ALL_EXERCISES.say(language);
    match is_on {
        true => say!(
            language,
            "On your sheet of {count}, which is under {exercises}. Take it off",
            "已加入你的练习（共 {count} 题，在“{exercises}”里）。移除"
        ),
        false => say!(language, "Put it on an exercise sheet", "加入练习卷"),
    }
}
