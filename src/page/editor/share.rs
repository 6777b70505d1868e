//! Shares the editor's text and its figure, or the case whose page the user has come from.

use super::check::{Check, Phase};
use super::drafts::{text_file, title};
use crate::components::Dialog;
use crate::context::use_page_context;
use crate::platform::client::WORKER_NOT_LOADED;
use crate::platform::location;
use crate::share::preview::{address_at, use_case_page, use_preview_page};
use crate::share::{OfferedLink, Recorded, SharePanel, SharedFigure, file_panel, state_checkbox};
use crate::state::{EditorState, IdentityRc, LayoutAction};
use crate::texts;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::worker::check::CheckedFigure;
use bivalent_wire::{phrase, say};
use yew::prelude::*;

const ABOUT_EDITOR: Phrase = phrase!(
    "It opens the editor, with your text and its figure.",
    "对方会打开编辑器，看到你的文本和插图。"
);
const ABOUT_FIGURE: Phrase = phrase!(
    "It plays your figure, and its reader can take over.",
    "对方可以播放你的插图，也可以接着操作。"
);
const ABOUT_CASE: Phrase = phrase!("It opens the page of this case.", "对方会打开这个案例的页面。");
const ONLY_FIGURE: Phrase =
    phrase!("Send only the figure, without the editor", "只发送插图，不带编辑器");
const ABOUT_TEXT: Phrase = phrase!(
    "The text, which the editor can open again. To export the events of its run, choose Workbench, and then Share.",
    "这份文本，以后可以在编辑器里重新打开。要导出运行中的事件，请先进入“工作台”，再选择“分享”。"
);
const NO_FIGURE: Phrase = phrase!(
    "This text has no figure. Close this dialog, and see the status line.",
    "这份文本还没有插图。请关闭对话框，查看状态栏的提示。"
);

/// The entries that lie between a case's page and its open dialog in the browser's history: the
/// editor's and the dialog's.
const ENTRIES_AFTER_CASE: i32 = 2;

#[derive(PartialEq, Properties)]
pub struct EditorShareProps {
    pub editor: EditorState,
    pub check: Check,
    /// True if the user has pressed *Share* on the page of a case.
    pub is_case: bool,
}

#[component]
pub fn EditorShare(EditorShareProps { editor, check, is_case }: &EditorShareProps) -> Html {
    let page = use_page_context();
    let language = page.language;
    let omits_editor = use_state_eq(|| false);
    let figure = use_memo((editor.clone(), check.clone(), language), |(editor, check, _)| {
        shared_figure(editor, check, language).without_hidden_text()
    });

    let start = check.answer.as_ref().and_then(|answer| answer.start.as_deref());
    // An edited case keeps its title, but its poster would show another program.
    let preview = use_preview_page(start, None, language);
    let has_case_page = *is_case && !location::is_single_file();
    let case_text = has_case_page.then(|| editor.text.to_string());
    let case_page = use_case_page(case_text, str::eq, language);
    let app_address = |link: &str| address_at(preview, location::page_url() + link);

    let title_with_fix = title_with_fix(&figure.title, editor, check, language);
    let (title, address, about) = if *is_case {
        let fix = editor.fix.as_ref().map_or_default(|fix| format!("#{fix}"));
        let address = case_page.map(|page| format!("{}{page}{fix}", location::base_url()));
        let address = address.unwrap_or_else(|| app_address(&page.session.editor_link()));
        (title_with_fix, address, ABOUT_CASE)
    } else if *omits_editor && !figure.link.is_empty() {
        (figure.title.clone(), app_address(&figure.link), ABOUT_FIGURE)
    } else {
        (title_with_fix, app_address(&page.session.editor_link()), ABOUT_EDITOR)
    };
    let link = OfferedLink { title, address: address.into(), about };
    let has_choice = !*is_case && !figure.link.is_empty();
    let choice =
        html! { if has_choice { { state_checkbox(ONLY_FIGURE.say(language), &omits_editor) } } };

    let result = Some(Ok(text_file(editor.text.to_string())));
    let options = html! { <p>{ ABOUT_TEXT.say(language) }</p> };
    let data = file_panel(&result, None, options, Html::default(), language);
    let is_case = *is_case;
    let onclose = move |()| {
        page.session.dispatch(LayoutAction::Close);
        if is_case {
            location::go_back_by(ENTRIES_AFTER_CASE);
        }
    };
    html! {
        <Dialog title={texts::SHARE_LABEL.say(language)} {onclose}>
            <SharePanel {link} thumbnail={figure.files.clone()} {choice} figure={(*figure).clone()} {data} />
        </Dialog>
    }
}

fn shared_figure(editor: &EditorState, check: &Check, language: Language) -> SharedFigure {
    // A published figure must have the verdicts that its readers would get.
    let finished = if check.phase == Phase::Done { check.current_figure() } else { None };
    let files: Recorded = match (finished, check.phase) {
        (Some(figure), _) => Some(Ok(IdentityRc::new(figure.files.clone()))),
        (None, Phase::Waiting | Phase::Loading | Phase::Searching) => None,
        (None, Phase::Unavailable) => Some(Err(WORKER_NOT_LOADED.say(language).to_owned())),
        (None, Phase::Done | Phase::Stopped) => Some(Err(NO_FIGURE.say(language).to_owned())),
    };

    let current = check.current_figure();
    let what_if = current.and_then(|figure| figure.tracks.get(what_if_index(editor, figure)? + 1));
    let link = AttrValue::from(finished.map_or_default(|figure| figure.link.clone()));
    SharedFigure {
        title: current.map_or_else(|| title(&editor.text, language), |it| it.title.clone()).into(),
        pictured: link.clone(),
        link,
        block: editor.text.clone(),
        files,
        what_if: what_if.map(|track| (track.link.clone().into(), track.poster.clone())),
        page_language: language,
    }
}

/// Returns the position of the selected fix among the figure's what-ifs.
fn what_if_index(editor: &EditorState, figure: &CheckedFigure) -> Option<usize> {
    figure.tracks.iter().skip(1).position(|track| track.key == editor.fix)
}

/// Returns the title of a link to the selected fix, which names the failure first.
fn title_with_fix(
    title: &AttrValue,
    editor: &EditorState,
    check: &Check,
    language: Language,
) -> AttrValue {
    let figure = check.current_figure();
    match figure.and_then(|figure| figure.files.what_ifs.get(what_if_index(editor, figure)?)) {
        Some(selected) if selected.fix.is_some() => {
            let (title, fix) = (title.trim_end_matches(['.', '。']), &selected.what_if.question);
            say!(language, "{title}. With the fix: {fix}", "{title}。修复之后：{fix}").into()
        }
        _ => title.clone(),
    }
}
