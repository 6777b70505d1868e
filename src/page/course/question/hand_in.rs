//! Builds the URL that a student hands in: their name, and the solution of a task or all solutions
//! of a worksheet. The page itself sends no data anywhere.

use crate::components::CopyField;
use crate::context::use_page_context;
use crate::platform::browser;
use crate::state::OpenQuestion;
use crate::state::worksheet::OpenWorksheet;
use bivalent_wire::fragment::seal;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use web_sys::HtmlInputElement;
use yew::prelude::*;

const NAME: Phrase = phrase!("Your name or number", "你的姓名或学号");
const COPY: Phrase = phrase!("Copy the link to hand in", "复制要提交的链接");
const LINK: Phrase = phrase!("The link to hand in", "要提交的链接");
const NAME_FIRST: Phrase =
    phrase!("Fill this in to get the link to hand in.", "填写之后，就会出现要提交的链接。");
const KEEP_LINK: Phrase = phrase!(
    "The link has your name and all your solutions so far. Keep it: opening it restores them. Browsers may delete saved progress, Safari after seven days.",
    "链接包含你的姓名和目前的全部解答。请保存它：打开即可恢复解答。浏览器可能会删除已保存的进度，Safari 七天后就会删除。"
);

#[derive(PartialEq, Properties)]
pub struct HandInProps {
    pub asked: OpenQuestion,
    /// The worksheet that contains the question, if any.
    pub worksheet: Option<OpenWorksheet>,
}

/// The name field and the button that copies the link, once there is something to hand in.
#[component]
pub fn HandIn(props: &HandInProps) -> Html {
    let language = use_page_context().language;
    let HandInProps { asked, worksheet } = props;
    let by = use_state_eq(|| {
        let submitted = asked.question.solution.as_ref().map(|solution| solution.by.clone());
        submitted
            .or_else(|| browser::load_local(browser::SIGNATURE_STORAGE_KEY))
            .unwrap_or_default()
    });
    let name = by.trim();
    let (label, link) = match worksheet {
        Some(sheet) => (sheet.name_label(), sheet.submission_url(name)),
        None => (asked.question.signed.clone(), asked.submission_url(name)),
    };
    let Some(link) = link else { return html! {} };
    let needs_name = label.is_some() && name.is_empty();
    let oninput = {
        let by = by.setter();
        Callback::from(move |event: InputEvent| {
            if let Some(field) = event.target_dyn_into::<HtmlInputElement>() {
                browser::save_local(browser::SIGNATURE_STORAGE_KEY, &field.value());
                by.set(field.value());
            }
        })
    };
    let note = if needs_name { Some(NAME_FIRST) } else { worksheet.as_ref().map(|_| KEEP_LINK) };
    html! {
        <div class="hand-in">
            <label class="ask-text">
                { label.unwrap_or_else(|| NAME.say(language).to_owned()) }
                <input type="text" maxlength="100" value={(*by).clone()} {oninput} />
            </label>
            if !needs_name {
                <CopyField label={LINK.say(language)} text={browser::page_url() + &seal(&link)} copy={COPY} />
            }
            if let Some(note) = note { <p class="quiet">{ note.say(language) }</p> }
        </div>
    }
}
