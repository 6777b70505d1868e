//! The menu of the title: the user's drafts, and files.

use crate::components::text_button;
use crate::context::PageContext;
use crate::platform::files::download_file;
use crate::session::{SessionHandle, import};
use crate::state::drafts::Draft;
use crate::state::{EditorState, OpenedText, Storage};
use bivalent_wire::link::block::{Subject, fenced, first_comment, is_bare_program, link_in};
use bivalent_wire::link::figure::Figure;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{ExportedFile, FileContent, phrase};
use wasm_bindgen::JsValue;
use web_sys::HtmlInputElement;
use yew::prelude::*;

const UNTITLED: Phrase = phrase!("Untitled", "未命名");
const DIAGRAM: Phrase = phrase!("Sequence diagram", "时序图");
const DRAFTS: Phrase = phrase!("Drafts in this browser", "这个浏览器里的草稿");
const NEW: Phrase = phrase!("New program", "新建程序");
const OPEN: Phrase = phrase!("Open a file…", "打开文件…");
const SAVE: Phrase = phrase!("Save as a file", "保存为文件");
const DELETE: Phrase = phrase!("Delete this draft", "删除这份草稿");

const NEW_PROGRAM: Phrase = phrase!(
    "# My race\nprocesses: assume = 2\nlinks: assume = \"reliable\"\ncrashes: assume = 0\n\ndef on_start():\n    if me == 0:\n        send(1, \"hello\")\n\ndef on_hello(sender):\n    pass\n",
    "# 我的竞态\nprocesses: assume = 2\nlinks: assume = \"reliable\"\ncrashes: assume = 0\n\ndef on_start():\n    if me == 0:\n        send(1, \"hello\")\n\ndef on_hello(sender):\n    pass\n"
);

const MAX_TITLE_CHARS: usize = 80;
/// The number of lines in which a title is looked for, because a log may have millions.
const MAX_SEARCHED_LINES: usize = 2000;

/// Returns the title of a text that need not be valid.
pub fn title(text: &str, language: Language) -> String {
    let lines = || text.lines().take(MAX_SEARCHED_LINES).map(str::trim);
    let comment = first_comment(text).filter(|_| is_bare_program(text)).map(|(_, words)| words);
    let declared = || {
        let title =
            lines().find_map(|line| line.strip_prefix("title:").or(line.strip_prefix("title ")))?;
        Some(title.trim().trim_start_matches("show =").trim_matches(['"', '\'', ' ']))
    };
    let linked = || Figure::of_link(lines().find_map(link_in)?).title;

    let title = comment.or_else(declared).map(str::to_owned).or_else(linked);
    let is_diagram = Subject::of(text) == Some(Subject::Diagram);
    match title.filter(|title| !title.is_empty()) {
        Some(title) => title.chars().take(MAX_TITLE_CHARS).collect(),
        None => if is_diagram { DIAGRAM } else { UNTITLED }.say(language).to_owned(),
    }
}

pub fn draft_menu(page: &PageContext, editor: &EditorState, onclose: Callback<()>) -> Html {
    let language = page.language;
    let action = |act: Box<dyn Fn(&SessionHandle)>| {
        let session = page.session.clone();
        onclose.reform(move |_: MouseEvent| act(&session))
    };
    let row = |label: Phrase, act: fn(&SessionHandle)| {
        text_button("row", label.say(language), action(Box::new(act)))
    };

    let all = Draft::all();
    let draft_row = |(draft, text): &(Draft, String)| {
        let (title, is_open) = (title(text, language), *draft == editor.draft);
        let count = text.lines().count();
        let size =
            (count > 1).then(|| bivalent_wire::say!(language, "{count} lines", "{count} 行"));
        let time = draft.edited_at().map(|time| local_time(time, language));
        let details = Vec::from_iter(size.into_iter().chain(time)).join(" · ");
        let (draft, text) = (draft.clone(), text.clone());
        let onclick = action(Box::new(move |session| {
            let (text, draft) = (text.clone(), Some(draft.clone()));
            session.go_to_editor(OpenedText { text, draft, ..OpenedText::default() });
        }));
        html! {
            <button type="button" class="row" aria-current={is_open.then_some("true")} {onclick}>
                <span>{ title }</span><small>{ details }</small>
            </button>
        }
    };

    let session = page.session.clone();
    let open_file = onclose.reform(move |event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        import::import_files(&session, field.files());
    });
    html! {
        <div class="screen-menu editor-menu">
            { row(NEW, |session| session.open_text(NEW_PROGRAM.say(session.state().language))) }
            <label class="row file">{ OPEN.say(language) }<input type="file" class="hidden" multiple=true onchange={open_file} /></label>
            { row(SAVE, save_file) }
            if editor.storage == Storage::Saved { { row(DELETE, SessionHandle::delete_draft) } }
            if !all.is_empty() { <p>{ DRAFTS.say(language) }</p> }
            { for all.iter().map(draft_row) }
        </div>
    }
}

/// Writes a time, in milliseconds since 1970, for the reader's time zone.
fn local_time(milliseconds: u64, language: Language) -> String {
    let date = js_sys::Date::new(&(milliseconds as f64).into());
    date.to_locale_string(language.tag(), &JsValue::UNDEFINED).into()
}

fn save_file(session: &SessionHandle) {
    download_file(&text_file(session.state().editor.text.to_string()));
}

/// Returns the text in the format that other programs know it by, even if it has errors.
pub fn text_file(text: String) -> ExportedFile {
    let (name, media, text) = match text.trim_start().starts_with("sequenceDiagram") {
        true => ("diagram.mmd", "text/vnd.mermaid", text),
        false if is_bare_program(&text) => ("program.py", "text/x-python", text),
        false => ("figure.md", "text/markdown", fenced(&text)),
    };
    ExportedFile::new(name.to_owned(), media, FileContent::Text(text))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn title_is_the_first_comment_or_the_declared_one() {
        let title = |text| title(text, Language::English);
        assert_eq!(title("# 两阶段提交\ndef ("), "两阶段提交");
        assert_eq!(title("title: show = \"Saga\"\n"), "Saga");
        assert_eq!(title("title: Lost\nprogram:\n# Notes\n"), "Lost");
        assert_eq!(title("#v1/paxos?fig-title=Two%20leaders"), "Two leaders");
        assert_eq!(title("sequenceDiagram\n A->>B: x"), "Sequence diagram");
        assert_eq!(title(" \n"), "Untitled");
    }
}
