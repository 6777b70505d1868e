//! The button that makes the work in a handed-in link the visitor's own.

use crate::components::{quiet_line, text_button};
use crate::context::use_page_context;
use crate::platform::focus;
use crate::session::SessionHandle;
use crate::state::{HandedInWork, ReplacedWork};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};
use yew::prelude::*;

const ONLY_SHOWN: Phrase = phrase!(
    "You are viewing a link that was handed in. If it is yours, restore it to continue in this browser.",
    "你正在查看一份已提交的作业。如果是你自己的，可以把它恢复到这个浏览器里继续做。"
);
const RESTORE: Phrase = phrase!("Restore as my work", "恢复为我的作业");
const REPLACES: Phrase = phrase!("This replaces:", "以下内容将被替换：");
const KEEPS_PROGRAMS: Phrase = phrase!(
    "A replaced program stays among the editor's drafts.",
    "被替换的程序会保留在编辑器的草稿里。"
);
const REPLACE: Phrase = phrase!("Replace my work", "替换我的作业");
const CANCEL: Phrase = phrase!("Cancel", "取消");

#[derive(PartialEq, Properties)]
pub struct RestoreWorkProps {
    pub work: HandedInWork,
}

/// Restores the work at once if that replaces nothing, and otherwise asks first.
#[component]
pub fn RestoreWork(RestoreWorkProps { work }: &RestoreWorkProps) -> Html {
    let page = use_page_context();
    let language = page.language;
    let replaced = use_state_eq(Vec::<ReplacedWork>::new);

    let (offered, set_replaced) = (work.clone(), replaced.setter());
    let onrestore = page.session.callback(move |session| {
        let at_stake = offered.replaces();
        if at_stake.is_empty() {
            return restore(session, &offered);
        }
        set_replaced.set(at_stake);
        focus::focus_when_rendered(".keep-work");
    });
    if replaced.is_empty() {
        return html! {
            <div key="offer" class="hand-in">
                { quiet_line(ONLY_SHOWN.say(language)) }
                <div class="link-row">{ text_button("button restore-work", RESTORE.say(language), onrestore) }</div>
            </div>
        };
    }

    let restored = work.clone();
    let onreplace = page.session.callback(move |session| restore(session, &restored));
    let set_replaced = replaced.setter();
    let oncancel = move |_: MouseEvent| {
        set_replaced.set(Vec::new());
        focus::focus_when_rendered(".restore-work");
    };
    let item = |part| html! { <li>{ describe(part, work.is_worksheet(), language) }</li> };
    let has_program = replaced.iter().any(|part| matches!(part, ReplacedWork::Program(_)));
    html! {
        <div key="question" class="hand-in">
            <div role="alert">
                <b>{ REPLACES.say(language) }</b>
                <ul>{ for replaced.iter().map(item) }</ul>
            </div>
            if has_program { { quiet_line(KEEPS_PROGRAMS.say(language)) } }
            <div class="link-row">
                { text_button("button keep-work", CANCEL.say(language), oncancel.into()) }
                { text_button("button primary", REPLACE.say(language), onreplace) }
            </div>
        </div>
    }
}

fn restore(session: &SessionHandle, work: &HandedInWork) {
    if let Some(link) = work.restore() {
        session.navigate_to(&link, false);
    }
}

fn describe(part: &ReplacedWork, is_worksheet: bool, language: Language) -> String {
    let (index, what) = match part {
        ReplacedWork::Solution(index) => (index, phrase!("your solution", "你的解答")),
        ReplacedWork::Program(index) => (index, phrase!("your program", "你的程序")),
        ReplacedWork::Name(name) => return say!(language, "your name, {name}", "你的署名：{name}"),
    };

    let (number, what) = (index + 1, what.say(language));
    match is_worksheet {
        true => say!(language, "{what} for exercise {number}", "{what}（第 {number} 题）"),
        false => what.to_owned(),
    }
}
