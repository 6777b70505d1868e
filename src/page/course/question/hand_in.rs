//! Builds the URL that a student hands in: their name, and the solution of a task or all solutions
//! of a worksheet. The page itself sends no data anywhere.

use crate::components::{CopyField, quiet_line};
use crate::context::use_page_context;
use crate::course::line_field;
use crate::platform::location;
use crate::state::OpenQuestion;
use crate::state::progress;
use crate::state::worksheet::OpenWorksheet;
use bivalent_wire::link::fragment::{seal, seal_address};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use yew::prelude::*;

const NAME: Phrase = phrase!("Your name or number", "你的姓名或学号");
const COPY: Phrase = phrase!("Copy the link to hand in", "复制要提交的链接");
const LINK: Phrase = phrase!("The link to hand in", "要提交的链接");
const NAME_FIRST: Phrase =
    phrase!("Fill this in to get the link to hand in.", "填写之后，就会出现要提交的链接。");
const KEEP_LINK: Phrase = phrase!(
    "The link has your name and all your solutions so far. Keep it: it can restore them in any browser. Browsers may delete saved progress, Safari after seven days.",
    "链接包含你的姓名和目前的全部解答。请保存它：在任何浏览器里都能用它恢复解答。浏览器可能会删除已保存的进度，Safari 七天后就会删除。"
);
const EARLIER_PROGRAM: Phrase = phrase!(
    "The link holds the program that was last accepted, without your later edits.",
    "链接里是最近一次通过检验的程序，不含你之后的修改。"
);
const EARLIER_RUN: Phrase = phrase!(
    "You have solved this task before, and the link holds that solution.",
    "你之前完成过这个任务，链接里是那次的解答。"
);
const SHOW_EARLIER: Phrase = phrase!("Show it in a new tab", "在新标签页中查看");

#[derive(PartialEq, Properties)]
pub struct HandInProps {
    pub asked: OpenQuestion,
    /// The worksheet that contains the question, if any.
    pub worksheet: Option<OpenWorksheet>,
    /// True if the open task's solution is not the one on the screen.
    pub is_earlier: bool,
}

/// The name field and the button that copies the link, once there is something to hand in.
#[component]
pub fn HandIn(props: &HandInProps) -> Html {
    let language = use_page_context().language;
    let HandInProps { asked, worksheet, is_earlier } = props;
    let by = use_state_eq(progress::load_name);
    let name = by.trim();
    let (label, link) = match worksheet {
        Some(sheet) => (sheet.name_label(), sheet.submission_url(name)),
        None => (asked.question.signed.clone(), asked.submission_url(name)),
    };
    let Some(link) = link else { return html! {} };
    let needs_name = label.is_some() && name.is_empty();
    let set_name = by.setter();
    let onname = Callback::from(move |name: String| {
        progress::save_name(&name);
        set_name.set(name);
    });
    let note = if needs_name { Some(NAME_FIRST) } else { worksheet.as_ref().map(|_| KEEP_LINK) };
    let earlier = asked.submission_url(name).filter(|_| *is_earlier).map(|solution| {
        let text = if asked.asks_for_program() { EARLIER_PROGRAM } else { EARLIER_RUN };
        html! {
            <p>
                { text.say(language) }{ language.gap() }
                <a href={location::page_url() + &seal(&solution)} target="_blank">{ SHOW_EARLIER.say(language) }</a>
            </p>
        }
    });
    html! {
        <div class="hand-in">
            <div class="hand-in-version" role="status">{ earlier }</div>
            { line_field(label.as_deref().unwrap_or(NAME.say(language)), &by, Some("100"), None, onname) }
            if !needs_name {
                <CopyField label={LINK.say(language)} text={seal_address(&(location::page_url() + &link))} copy={COPY} />
            }
            if let Some(note) = note { { quiet_line(note.say(language)) } }
        </div>
    }
}
