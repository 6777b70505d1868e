//! The form for a question about what happens next: its answers, their feedback and the run's
//! actual result.

use super::fields::{
    OPTIONAL_PLACEHOLDER, checkbox, on_input_value, render_question_url, signature_option,
    text_field, update_draft_callback as change,
};
use crate::components::{quiet_line, text_button, use_answer};
use crate::context::{PageContext, use_page_context};
use crate::course::warning_line;
use crate::share::ShareTarget;
use bivalent_wire::phrase;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{
    Answer, AnswerKey, AnswerOption, Command, MAX_QUESTION_TEXT, OPTION_COUNT_RANGE, Question,
    QuestionKind, RunOutcomeView,
};
use yew::prelude::*;

const ABOUT: Phrase = phrase!(
    "The link opens with the question. The run is paused at the current step and continues once the reader answers.",
    "打开链接的人首先看到问题。运行停在当前这一步，回答之后才会继续。"
);
const TEXT: Phrase = phrase!("Question", "问题");
const TEXT_PLACEHOLDER: Phrase = phrase!("Which value will p2 decide?", "p2 会决定哪个值？");
const TITLE: Phrase = phrase!("Answers: mark the correct ones", "答案：标出所有正确的");
const TYPED: Phrase = phrase!("The answer is typed, not chosen", "答案由读者输入，而不是选择");
const REMARK: Phrase = phrase!("feedback for readers who choose it", "选择此答案后显示的反馈");
const MORE: Phrase = phrase!("Add an answer", "再加一个答案");
const UNTIL: Phrase = phrase!("Then play the run to step", "然后运行播放到第几步");
const END: Phrase = phrase!("its end", "结束");
const LOOKUPS: Phrase = phrase!("Then make 2,000 lookups", "然后进行 2000 次查找");
const INCOMPLETE: Phrase = phrase!(
    "The link appears here once you write a question and two answers, and mark the correct ones.",
    "写好问题和至少两个答案，并标出正确的答案，链接就会出现在这里。"
);

/// The initial number of answer fields.
const INITIAL_ANSWERS: usize = 4;

/// The current content of the form.
#[derive(Clone, Default, PartialEq)]
pub struct QuestionDraft {
    text: String,
    options: Vec<AnswerOption>,
    is_typed: bool,
    until: Option<u32>,
    has_lookups: bool,
    signed: Option<String>,
}

impl QuestionDraft {
    pub fn new(given: &ShareTarget) -> Self {
        // If the author has played further, the question plays to that step by default.
        let until = given.run.as_ref().filter(|view| view.steps > view.step).map(|view| view.steps);
        Self { options: vec![AnswerOption::default(); INITIAL_ANSWERS], until, ..Self::default() }
    }

    /// Builds the question, omitting empty answers.
    fn question(&self) -> Question {
        let is_written = |option: &&AnswerOption| !option.text.trim().is_empty();
        let answers = AnswerKey {
            options: self.options.iter().filter(is_written).cloned().collect(),
            is_typed: self.is_typed,
            until: self.until,
            does: self.has_lookups.then(|| "lookups.2000".to_owned()),
        };
        let question = Question::new(&self.text, QuestionKind::Answers(answers));
        Question { signed: self.signed.clone(), ..question }
    }

    /// Returns a warning if the run's actual result matches an answer that is not marked correct.
    fn outcome_warning(&self, outcome: &RunOutcomeView, language: Language) -> Option<String> {
        let same = |option: &&AnswerOption, fact: &String| option.text.trim() == fact;
        let mut facts = [&outcome.decided, &outcome.first].into_iter().flatten();
        let is_missed = |fact: &&String| {
            let named = self.options.iter().find(|option| same(option, fact));
            named.is_some_and(|option| !option.right) && self.options.iter().any(|it| it.right)
        };
        let fact = facts.find(is_missed)?;
        Some(match outcome.decided.as_ref() == Some(fact) {
            true => say!(
                language,
                "The run decides {fact}, but that answer is not marked as correct. Is this intended?",
                "运行决定的是 {fact}，而这个答案没有标为正确。这是有意的吗？"
            ),
            false => say!(
                language,
                "{fact} decides first, but that answer is not marked as correct. Is this intended?",
                "最先做出决定的是 {fact}，而这个答案没有标为正确。这是有意的吗？"
            ),
        })
    }
}

#[derive(PartialEq, Properties)]
pub struct AnswersFormProps {
    pub given: ShareTarget,
    pub draft: UseStateHandle<QuestionDraft>,
}

#[component]
pub fn AnswersForm(props: &AnswersFormProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let AnswersFormProps { given, draft } = props;
    let ask = given.run.is_some().then_some(Command::Outcome { until: draft.until });
    let inputs = (given.link.clone(), draft.until, given.run.is_some());
    let outcome = use_answer(inputs, ask, |answer| match answer {
        Answer::Outcome(outcome) => Some(outcome.clone()),
        _ => None,
    });
    let doubt = outcome.as_ref().and_then(|outcome| draft.outcome_warning(outcome, language));
    let ontext = change(draft, |draft, text| draft.text = text);
    let ontyped = change(draft, |draft, is_typed| draft.is_typed = is_typed);
    let onlookups = change(draft, |draft, has_lookups| draft.has_lookups = has_lookups);
    let onsign = change(draft, |draft, signed| draft.signed = signed);
    let onuntil = change(draft, |draft, text: String| draft.until = text.trim().parse().ok());
    let onmore = change(draft, |draft, _: MouseEvent| draft.options.push(AnswerOption::default()));
    let is_overlay = given.run.is_none() && !given.has_history;
    html! {
        <>
            { quiet_line(ABOUT.say(language)) }
            { text_field(TEXT.say(language), &draft.text, TEXT_PLACEHOLDER.say(language), ontext) }
            <fieldset>
                <legend>{ TITLE.say(language) }</legend>
                { for (0..draft.options.len()).map(|index| row(page, draft, index)) }
                if draft.options.len() < OPTION_COUNT_RANGE.1 {
                    { text_button("text-link", MORE.say(language), onmore) }
                }
            </fieldset>
            { checkbox(TYPED.say(language), draft.is_typed, ontyped) }
            if given.run.is_some() {
                <label class="ask-aim">
                    { UNTIL.say(language) }
                    <input type="number" min="0" placeholder={END.say(language)}
                        value={draft.until.map(|step| step.to_string())} oninput={on_input_value(onuntil)} />
                </label>
            } else if is_overlay {
                { checkbox(LOOKUPS.say(language), draft.has_lookups, onlookups) }
            }
            if let Some(RunOutcomeView { step, description, .. }) = &outcome {
                { quiet_line(&say!(language, "Step {step} of the run: {description}", "运行的第 {step} 步：{description}")) }
            }
            { signature_option(language, draft.signed.as_ref(), onsign) }
            if let Some(doubt) = doubt { { warning_line(&doubt) } }
            { render_question_url(given, draft.question(), &given.link, INCOMPLETE, language) }
        </>
    }
}

/// One answer: a checkbox that marks it correct, its text and its feedback.
fn row(page: &PageContext, draft: &UseStateHandle<QuestionDraft>, index: usize) -> Html {
    let language = page.language;
    let number = index + 1;
    let AnswerOption { text, right: is_right, reveal } = &draft.options[index];
    let onmark = change(draft, move |draft, _: Event| {
        let option = &mut draft.options[index];
        option.right = !option.right;
    });
    let ontext = change(draft, move |draft, text| draft.options[index].text = text);
    let onremark = change(draft, move |draft, text| draft.options[index].reveal = text);
    let right_label = say!(language, "Answer {number} is correct", "答案 {number} 正确");
    let text_label = say!(language, "Answer {number}", "答案 {number}");
    let remark_label = say!(language, "Feedback on answer {number}", "对答案 {number} 的说明");
    let hint = (index >= OPTION_COUNT_RANGE.0).then(|| OPTIONAL_PLACEHOLDER.say(language));
    html! {
        <div class="ask-answer">
            <label class="choice">
                <input type="checkbox" checked={*is_right} aria-label={right_label} onchange={onmark} />
            </label>
            <div>
                <input type="text" maxlength={MAX_QUESTION_TEXT.to_string()} placeholder={hint} value={text.clone()}
                    aria-label={text_label} oninput={on_input_value(ontext)} />
                if !text.trim().is_empty() {
                    <input type="text" class="ask-remark" maxlength={MAX_QUESTION_TEXT.to_string()} value={reveal.clone()}
                        placeholder={REMARK.say(language)} aria-label={remark_label}
                        oninput={on_input_value(onremark)} />
                }
            </div>
        </div>
    }
}
