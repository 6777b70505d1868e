//! The row above the editor: the title with its drafts, and the way to the workbench.

use super::check::Check;
use super::drafts::{draft_menu, title};
use super::figure::Position;
use super::text::EditorPaneProps;
use crate::components::{Popover, alert_line, icons, plain_button, state_setter, text_button};
use crate::context::{PageContext, use_page_context};
use crate::session::SessionHandle;
use crate::shell::header::use_tab_title;
use crate::state::Storage;
use crate::texts;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use yew::prelude::*;

const SAVED: Phrase = phrase!("Saved in this browser", "已保存在这个浏览器里");
const UNSAVED: Phrase = phrase!(
    "Your text is not being saved: this browser's storage is full or blocked. Copy its link or save it as a file before you leave.",
    "你的文本没有被保存：浏览器的存储空间已满或被禁用。离开之前，请复制链接或保存为文件。"
);
const DELETED: Phrase = phrase!("The draft is deleted.", "草稿已删除。");
const OWN_RUN: Phrase = phrase!("Back to my run", "回到我的运行");

#[component]
pub fn TitleRow(EditorPaneProps { editor, check, position }: &EditorPaneProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let title = title(&editor.text, language);
    use_tab_title(Some(format!("{title} · Bivalent")));

    let is_open = use_state_eq(|| false);
    let ontoggle = state_setter(&is_open);
    html! {
        <div class="editor-title">
            <h1 class="hidden" tabindex="-1">{ &title }</h1>
            <Popover class="tool editor-drafts has-menu" icon={icons::chevron_down()} label={title} is_open={*is_open} ontoggle={ontoggle.clone()}>
                if *is_open { { draft_menu(page, editor, ontoggle.reform(|()| false)) } }
            </Popover>
            <p class="editor-saved">{ (editor.storage == Storage::Saved).then(|| SAVED.say(language)) }</p>
            { workbench_button(page, check, *position) }
            if editor.storage == Storage::Deleted {
                <p class="editor-deleted" role="alert">
                    { DELETED.say(language) }{ language.gap() }
                    { text_button("text-link", texts::UNDO_LABEL.say(language), page.session.callback(SessionHandle::restore_draft)) }
                </p>
            }
            if editor.storage == Storage::Failed { { alert_line(UNSAVED.say(language)) } }
        </div>
    }
}

/// Renders the button that opens the shown run, or returns to the one that the user has driven.
fn workbench_button(page: &PageContext, check: &Check, position: Position) -> Html {
    let session = page.session.clone();
    let (label, onclick) = match session.has_own_run() {
        true => {
            let answer = check.current_answer();
            let program = answer.and_then(|it| it.program.clone().zip(it.start.clone()));
            let resume = move |_| session.resume_own_run(program.clone());
            // The run would otherwise miss the last edit.
            (OWN_RUN, answer.map(|_| Callback::from(resume)))
        }
        false => {
            let open = check.current_figure().cloned().map(|figure| {
                Callback::from(move |_| position.open_in_workbench(&session, &figure))
            });
            (texts::WORKBENCH_LABEL, open)
        }
    };
    let content = html! { <>{ label.say(page.language) }{ icons::step_forward() }</> };
    plain_button("tool editor-workbench", content, onclick.is_some(), onclick.unwrap_or_default())
}
