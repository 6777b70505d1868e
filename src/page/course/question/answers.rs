//! The answer controls of a question. Once it is answered, they show the feedback and the run
//! continues.

use crate::components::{
    answer_choices, correction, icons, on_form_submit, plain_button, quiet_line, text_button,
};
use crate::context::{PageContext, use_page_context};
use crate::session::SessionHandle;
use crate::state::{CourseAction, OpenQuestion};
use bivalent_wire::compact::parse_decimal;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use bivalent_wire::{AnswerKey, AnswerOption, VerdictStatus};
use yew::prelude::*;

const ANSWER_FIRST: Phrase = phrase!(
    "The run continues once you answer. Until then you can inspect everything in it.",
    "回答之后，运行才会继续。在此之前，你可以随意查看它的现状。"
);
const ALL: Phrase = phrase!("Select all correct answers.", "选出所有正确的答案。");
const CHECK: Phrase = phrase!("Check", "检查");
const ANSWER: Phrase = phrase!("Your answer", "你的答案");
const WATCH: Phrase = phrase!("Play the run to see why", "继续播放，看看为什么");
const RIGHT: Phrase = phrase!("Correct. ", "正确。");
const WRONG: Phrase = phrase!("Not quite. ", "不太对。");

pub fn answer_section(page: &PageContext, asked: &OpenQuestion, answers: &AnswerKey) -> Html {
    let language = page.language;
    let (session, key) = (page.session.clone(), answers.clone());
    let reply = Callback::from(move |(chosen, typed): (Vec<usize>, String)| {
        session.dispatch(CourseAction::AnswerQuestion(chosen, typed));
        // The state contains the answer by the next frame.
        let key = key.clone();
        session.on_next_frame(move |session| continue_after_answer(session, &key));
    });
    let choices = match (&asked.answer, answers.is_typed) {
        (None, true) => html! { <TypedAnswer {reply} answers={answers.clone()} /> },
        (Some(_), true) => html! {},
        _ if answers.has_several() => {
            html! { <MultipleChoice {reply} answers={answers.clone()} chosen={asked.answer.clone()} /> }
        }
        _ => {
            let chosen = asked.answer.as_ref().and_then(|chosen| chosen.first().copied());
            let options =
                answers.options.iter().map(|option| (html! { &option.text }, option.right));
            let onchoose = reply.reform(|index| (vec![index], String::new()));
            answer_choices(&Vec::from_iter(options), chosen, &onchoose, language)
        }
    };
    let watched = answers.clone();
    let onplay = page.session.callback(move |session| continue_after_answer(session, &watched));
    html! {
        <>
            <div class="question-answers">{ choices }</div>
            if let Some(chosen) = &asked.answer {
                { feedback(page, answers, chosen, &asked.typed) }
                if page.session.state().run_view().is_some() {
                    { text_button("button", WATCH.say(language), onplay) }
                }
            } else {
                { quiet_line(ANSWER_FIRST.say(language)) }
            }
        </>
    }
}

/// Plays the run to the step that shows the answer. For an overlay network or a history, applies
/// the question's scripted actions instead.
fn continue_after_answer(session: &SessionHandle, answers: &AnswerKey) {
    let state = session.state();
    if state.run_view().is_none() {
        let is_done =
            |acts: &&String| state.scenario_url().is_some_and(|link| link.ends_with(acts.as_str()));
        if let Some(acts) = answers.does.as_ref().filter(|acts| !is_done(acts)) {
            acts.split(';').for_each(|act| session.apply_action_text(act));
        }
        return;
    }
    match answers.until {
        Some(step) => session.play_to(step),
        None => session.play(),
    }
}

/// The author's feedback on the given answer and, if it is wrong, the correct one.
fn feedback(page: &PageContext, answers: &AnswerKey, chosen: &[usize], typed: &str) -> Html {
    let language = page.language;
    let is_right = answers.is_right(chosen);
    let chosen = chosen.iter().filter_map(|index| answers.options.get(*index));
    let reveals = chosen.map(|choice| choice.reveal.as_str()).filter(|reveal| !reveal.is_empty());
    let reveals = reveals.collect::<Vec<_>>().join(" ");
    let said = if is_right { RIGHT } else { WRONG }.say(language);
    let verdict = if is_right { VerdictStatus::Holds } else { VerdictStatus::Violated };
    let (correct, why) = correction(&answers.options, language);
    html! {
        <div role="status" class="question-remark">
            <p class={classes!("answer-mark", format!("verdict-{verdict}"))}>
                { icons::verdict(verdict) }
                <span>
                    if answers.is_typed && !typed.is_empty() { <strong>{ typed }</strong>{ ": " } }
                    { said }{ reveals }
                </span>
            </p>
            if !is_right {
                <p>{ correct }{ why }</p>
            }
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct AnswerInputProps {
    answers: AnswerKey,
    /// The indices of the submitted options, once answered.
    #[prop_or_default]
    chosen: Option<Vec<usize>>,
    reply: Callback<(Vec<usize>, String)>,
}

/// Checkboxes for a question with several correct options, all of which must be chosen.
#[component]
fn MultipleChoice(props: &AnswerInputProps) -> Html {
    let language = use_page_context().language;
    let ticked = use_state_eq(Vec::<usize>::new);
    let is_over = props.chosen.is_some();
    let option = |(index, option): (usize, &AnswerOption)| {
        let is_on = props.chosen.as_ref().unwrap_or(&ticked).contains(&index);
        let ticked = ticked.clone();
        let onchange = Callback::from(move |_: Event| {
            let mut now: Vec<usize> = ticked.iter().copied().filter(|it| *it != index).collect();
            now.extend((!ticked.contains(&index)).then_some(index));
            ticked.set(now);
        });
        let mark = (is_over && (option.right || is_on)).then(|| {
            let verdict = if option.right { VerdictStatus::Holds } else { VerdictStatus::Violated };
            html! { <span class={format!("answer-mark verdict-{verdict}")}>{ icons::verdict(verdict) }</span> }
        });
        html! {
            <label class="answer several">
                <input type="checkbox" checked={is_on} disabled={is_over} {onchange} />
                <span>{ &option.text }</span>{ mark }
            </label>
        }
    };
    let chosen = (*ticked).clone();
    let onclick = props.reply.reform(move |_| (chosen.clone(), String::new()));
    html! {
        <>
            { for props.answers.options.iter().enumerate().map(option) }
            if !is_over {
                <p class="all-answers">
                    { ALL.say(language) }{ " " }
                    { plain_button("button primary", CHECK.say(language).into(), !ticked.is_empty(), onclick) }
                </p>
            }
        </>
    }
}

/// A text field for a typed answer.
#[component]
fn TypedAnswer(props: &AnswerInputProps) -> Html {
    let language = use_page_context().language;
    let field = use_node_ref();
    let (reply, answers) = (props.reply.clone(), props.answers.clone());
    let onsubmit = on_form_submit([&field], move |[text]| {
        if !text.trim().is_empty() {
            reply.emit((answers.typed(&text).into_iter().collect(), text.trim().to_owned()));
        }
    });
    let mut options = props.answers.options.iter();
    let is_number = options.all(|option| parse_decimal(&option.text).is_some());
    html! {
        <form class="link-row" {onsubmit}>
            <input ref={field} type="text" maxlength="100" autocomplete="off" aria-label={ANSWER.say(language)}
                placeholder={ANSWER.say(language)} inputmode={is_number.then_some("decimal")} />
            <button class="button primary">{ CHECK.say(language) }</button>
        </form>
    }
}
