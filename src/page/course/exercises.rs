//! The list of exercises, and the editor of a worksheet made from them or from the user's own
//! tasks.

use super::print::{Paper, short_address};
use crate::components::{Fold, LinkField, Tool, icons};
use crate::context::{Page, use_page};
use crate::platform::browser;
use crate::session::lesson;
use crate::state::worksheet::Composed;
use crate::state::{LayoutAction, progress};
use crate::texts;
use bivalent_wire::phrase;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{ExerciseView, Exercises, MOST_TASKS, Question, Topic};
use web_sys::HtmlInputElement;
use yew::prelude::*;

const ABOUT: Phrase = phrase!(
    "Choose one to solve it. Tick several to make a sheet of them: one link, which also goes on paper.",
    "选一题来做。勾选几题，就能组成一份练习：一个链接，也可以打印。"
);
const LOADING: Phrase = phrase!("Loading the exercises", "正在加载练习");
const NONE: Phrase = phrase!(
    "The exercises could not be loaded. Check the connection and try again.",
    "无法加载练习。请检查网络连接后重试。"
);
const YOUR_SHEET: Phrase = phrase!("Your sheet", "你的练习");
const NAME: Phrase = phrase!("Title of the sheet", "练习的标题");
const NAME_LIKE: Phrase = phrase!("Week 3", "第三周");
const ON_PAPER: Phrase = phrase!("On paper", "打印");
const EARLIER: Phrase = phrase!("Move up", "上移");
const REMOVE: Phrase = phrase!("Remove", "移除");

/// All exercises by topic, and the worksheet draft.
#[component]
pub fn ExerciseList() -> Html {
    let page = &use_page();
    let language = page.language;
    let heard = use_state(|| None::<Option<Exercises>>);
    use_effect_with(language, {
        let heard = heard.setter();
        move |language| lesson::exercises(*language, move |all| heard.set(Some(all)))
    });
    let composed = use_state_eq(Composed::load);
    let onchange = {
        let composed = composed.setter();
        Callback::from(move |now: Composed| {
            now.keep();
            composed.set(now);
        })
    };
    let all = match &*heard {
        None => return html! { <p role="status">{ LOADING.say(language) }</p> },
        Some(None) => return html! { <p role="alert">{ NONE.say(language) }</p> },
        Some(Some(all)) => all,
    };
    let topic = |Topic { title, exercises }: &Topic| {
        html! {
            <section key={title.clone()}>
                <h3>{ title }</h3>
                <ul class="plain exercise-list">
                    { for exercises.iter().map(|one| exercise(page, one, &composed, &onchange)) }
                </ul>
            </section>
        }
    };
    html! {
        <div class="exercises">
            <p class="quiet">{ ABOUT.say(language) }</p>
            if !composed.tasks.is_empty() {
                <YourSheet composed={(*composed).clone()} onchange={onchange.clone()} all={all.clone()} />
            }
            { for all.topics.iter().map(topic) }
            if !composed.tasks.is_empty() { { to_sheet(language, composed.tasks.len()) } }
        </div>
    }
}

/// A button that scrolls back to the worksheet draft.
fn to_sheet(language: Language, count: usize) -> Html {
    let onclick = Callback::from(|_: MouseEvent| browser::reveal_part(".your-sheet", ".sheet"));
    html! {
        <p class="to-sheet">
            <button type="button" class="deed primary" {onclick}>
                { say!(language, "Your sheet: {count}", "你的练习：{count} 题") }
            </button>
        </p>
    }
}

/// An exercise's row: a checkbox that adds it to the worksheet and a button that opens it.
fn exercise(
    page: &Page,
    exercise: &ExerciseView,
    composed: &Composed,
    onchange: &Callback<Composed>,
) -> Html {
    let language = page.language;
    let ExerciseView { name, title, text, minutes, link, .. } = exercise;
    let (session, opened) = (page.session.clone(), exercise.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        progress::follow(&opened);
        browser::leave_dialog();
        session.dispatch(LayoutAction::Close);
        session.go_to(&opened.link, false);
    });
    let is_on = composed.tasks.contains(link);
    let ontick = {
        let (composed, link) = (composed.clone(), link.clone());
        onchange.reform(move |_: Event| composed.clone().toggle(&link))
    };
    let label = say!(language, "Put on your sheet: {title}", "加入你的练习：{title}");
    html! {
        <li key={name.clone()}>
            <label class="choice">
                <input type="checkbox" checked={is_on} aria-label={label} onchange={ontick}
                    disabled={!is_on && composed.tasks.len() >= MOST_TASKS} />
            </label>
            <button type="button" class="scenario" {onclick}>
                <span class="scenario-title">{ title }</span>
                <span class="scenario-about">{ text }</span>
                <span class="scenario-expect">{ say!(language, "{minutes} minutes", "约 {minutes} 分钟") }</span>
            </button>
        </li>
    }
}

#[derive(PartialEq, Properties)]
struct YourSheetProps {
    composed: Composed,
    all: Exercises,
    onchange: Callback<Composed>,
}

/// The worksheet draft: its title, its tasks in order, its link and its print view.
#[component]
fn YourSheet(props: &YourSheetProps) -> Html {
    let page = &use_page();
    let YourSheetProps { composed, all, onchange } = props;
    let language = page.language;
    let oninput = {
        let composed = composed.clone();
        onchange.reform(move |event: InputEvent| {
            let title = event.target_dyn_into::<HtmlInputElement>().map(|field| field.value());
            Composed { title: title.unwrap_or_default(), ..composed.clone() }
        })
    };
    let count = composed.tasks.len();
    let task = |(place, link): (usize, &String)| {
        let (up, gone, removed) = (composed.clone(), composed.clone(), link.clone());
        let onup = onchange.reform(move |()| up.clone().earlier(place));
        let onremove = onchange.reform(move |()| gone.clone().toggle(&removed));
        html! {
            <li key={link.clone()}>
                <span>{ text(link) }</span>
                if place > 0 {
                    <button type="button" class="tool" aria-label={EARLIER.say(language)}
                        onclick={onup.reform(|_: MouseEvent| ())}>{ "↑" }</button>
                }
                <Tool icon={icons::close()} label={REMOVE.say(language)} onclick={onremove} />
            </li>
        }
    };
    let title = if composed.title.trim().is_empty() {
        texts::EXERCISES.say(language)
    } else {
        composed.title.trim()
    };
    let short = short_address(all, &composed.tasks, composed.title.trim());
    let address =
        composed.link(title).map(|link| short.unwrap_or_else(|| browser::address() + &link));
    html! {
        <section class="your-sheet">
            <h3>{ YOUR_SHEET.say(language) }{ " " }<span class="quiet">{ count }</span></h3>
            <label class="ask-text">
                { NAME.say(language) }
                <input type="text" maxlength="100" placeholder={NAME_LIKE.say(language)}
                    value={composed.title.clone()} {oninput} />
            </label>
            <ol>{ for composed.tasks.iter().enumerate().map(task) }</ol>
            if let Some(address) = address {
                <LinkField title={title.to_owned()} address={address.clone()} />
                <Fold title={ON_PAPER.say(language)}>
                    <Paper title={title.to_owned()} tasks={composed.tasks.clone()} {address} all={all.clone()} />
                </Fold>
            }
        </section>
    }
}

/// Returns the text of a link's question.
fn text(link: &str) -> String {
    Question::of_link(link).ok().flatten().map(|question| question.text).unwrap_or_default()
}

/// A button in the task form that adds the task to the worksheet draft or removes it.
#[component]
pub fn AddToSheet(props: &AddProps) -> Html {
    let language = use_page().language;
    let composed = use_state_eq(Composed::load);
    let is_on = composed.tasks.contains(&props.link);
    let onclick = {
        let (composed, link) = (composed.clone(), props.link.clone());
        Callback::from(move |_: MouseEvent| {
            let now = Composed::load().toggle(&link);
            now.keep();
            composed.set(now);
        })
    };
    html! {
        <p class="ways-out">
            <button type="button" class="text-link" {onclick}>{ added(language, is_on, composed.tasks.len()) }</button>
        </p>
    }
}

fn added(language: Language, is_on: bool, count: usize) -> String {
    let (lessons, exercises) = (texts::LESSONS.say(language), texts::EXERCISES.say(language));
    match is_on {
        true => say!(
            language,
            "On your sheet of {count}, which is at {lessons}, {exercises}. Take it off",
            "已加入你的练习（共 {count} 题，在“{lessons}”的“{exercises}”里）。移除"
        ),
        false => say!(language, "Put it on an exercise sheet", "加入一份练习"),
    }
}

#[derive(PartialEq, Properties)]
pub struct AddProps {
    /// The link of the task.
    pub link: String,
}
