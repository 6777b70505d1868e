//! Builds the URL that a student hands in as a solution. The page itself sends no data anywhere.

use crate::components::CopyField;
use crate::context::use_page_context;
use crate::platform::browser;
use crate::state::OpenQuestion;
use bivalent_wire::Question;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use web_sys::HtmlInputElement;
use yew::prelude::*;

const COPY: Phrase = phrase!("Copy my solution", "复制我的解答");
const SOLUTION: Phrase = phrase!("The link of your solution", "你的解答的链接");
const SIGN_FIRST: Phrase =
    phrase!("Fill this in to get the link to hand in.", "填写之后，就会出现要提交的链接。");

#[derive(PartialEq, Properties)]
pub struct SubmissionProps {
    pub asked: OpenQuestion,
    /// The URL of the run that solves the task.
    pub way: AttrValue,
}

#[component]
pub fn Submission(props: &SubmissionProps) -> Html {
    let language = use_page_context().language;
    let SubmissionProps { asked, way } = props;
    let by = use_state_eq(|| match &asked.question.solution {
        Some(solution) => solution.by.clone(),
        None => browser::load_local(browser::SIGNATURE_STORAGE_KEY).unwrap_or_default(),
    });
    let label = asked.question.signed.clone();
    let oninput = {
        let by = by.clone();
        Callback::from(move |event: InputEvent| {
            if let Some(field) = event.target_dyn_into::<HtmlInputElement>() {
                browser::save_local(browser::SIGNATURE_STORAGE_KEY, &field.value());
                by.set(field.value());
            }
        })
    };
    let signature = if label.is_some() { by.trim() } else { "" };
    let is_signed = label.is_none() || !signature.is_empty();
    let solution = Question::solution(&asked.link, way, signature, &asked.submitted_answer());
    let solution = solution.filter(|_| is_signed);
    html! {
        <div class="hand-in">
            if let Some(label) = label {
                <label class="ask-text">
                    { label }
                    <input type="text" maxlength="100" value={(*by).clone()} {oninput} />
                </label>
            }
            if let Some(solution) = solution {
                <CopyField label={SOLUTION.say(language)} text={browser::page_url() + &solution} copy={COPY} />
            } else {
                <p class="quiet">{ SIGN_FIRST.say(language) }</p>
            }
        </div>
    }
}
