//! The dialog that opens a file or a typed text.

use crate::components::{error_text, on_form_submit, on_text, set_field_value};
use crate::context::{PageContext, use_page_context};
use crate::platform::storage;
use crate::session::{SessionHandle, import};
use crate::state::{IdentityRc, ImportError};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use web_sys::HtmlInputElement;
use yew::prelude::*;

const OPEN_ABOUT: Phrase = phrase!(
    "Choose a Mermaid sequence diagram, logs with vector clocks, a run exported as JSON, or a history of operations that Jepsen or another test recorded. You can also drop the file anywhere on the page, or paste its text or a link.",
    "选择 Mermaid 时序图、带向量时钟的日志、以 JSON 导出的运行，或者 Jepsen 等测试记录的操作历史；也可以把文件拖放到页面任意处，或粘贴其内容或链接。"
);
const CHOOSE: Phrase = phrase!("Choose a file", "选择文件");
const OPENING: Phrase = phrase!("Opening the file…", "正在打开文件……");
const CANCEL: Phrase = phrase!("Cancel", "取消");
const TYPE: Phrase = phrase!(
    "Or type a Paxos table, a history or a sequence diagram",
    "也可以输入 Paxos 表格、操作历史或时序图"
);
const OPEN_TEXT: Phrase = phrase!("Open the text", "打开文本");
const EXAMPLES: &str = "S1: p1 a1X\nS2: p1 p2\n\nP1: W(x)1\nP2: R(x)1";
pub const CORRECTION_TITLE: Phrase = phrase!("Correct the text", "修改文本");

/// The key in session storage of the last typed text, which the user may want to vary.
const TYPED_KEY: &str = "bivalent.typed";

#[derive(PartialEq, Properties)]
pub struct OpenFileProps {
    pub error: Option<IdentityRc<ImportError>>,
    pub is_opening: bool,
}

/// A file picker and a text field that open a run or a history.
#[component]
pub fn OpenFileForm(OpenFileProps { error, is_opening }: &OpenFileProps) -> Html {
    let page = &use_page_context();
    let language = page.language;

    let session = page.session.clone();
    let onchange = move |event: Event| {
        let Some(field) = event.target_dyn_into::<HtmlInputElement>() else { return };
        import::import_files(&session, field.files());
        // Clear the field, so that the same file can be picked again after it is fixed.
        field.set_value("");
    };

    let text = use_node_ref();
    let field = text.clone();
    use_effect_with(error.clone(), move |error| {
        let table = error.as_ref().and_then(|error| error.table.clone());
        table.iter().for_each(|table| storage::save_session(TYPED_KEY, table));
        if let Some(typed) = table.or_else(|| storage::load_session(TYPED_KEY)) {
            set_field_value(&field, &typed);
        }
    });
    let oninput = on_text(|typed| storage::save_session(TYPED_KEY, &typed));
    let session = page.session.clone();
    let onsubmit = on_form_submit([&text], move |[typed]| import::import_text(&session, typed));
    html! {
        <section>
            <p class="quiet" id="open-about">{ OPEN_ABOUT.say(language) }</p>
            <label class="button file">
                { CHOOSE.say(language) }
                <input type="file" class="hidden" multiple=true accept=".py,.mmd,.mermaid,.md,.json,.jsonl,.edn,.txt,.log,application/json,text/plain,application/octet-stream" {onchange}
                    aria-describedby="open-about" />
            </label>
            if *is_opening { { opening_progress(page) } }
            <form class="note-form" {onsubmit}>
                <label for="open-text">{ TYPE.say(language) }</label>
                <textarea id="open-text" ref={text} rows="5" wrap="off" required=true spellcheck="false"
                    autocapitalize="off" placeholder={EXAMPLES} {oninput} />
                <div class="buttons"><button class="button">{ OPEN_TEXT.say(language) }</button></div>
            </form>
            if let Some(error) = error.as_ref().filter(|_| !*is_opening) {
                <p class="warning" role="alert">{ error_text(&error.reason) }</p>
            }
        </section>
    }
}

/// Renders the progress of opening a file, with a button that stops it.
pub fn opening_progress(page: &PageContext) -> Html {
    let language = page.language;
    html! {
        <>
            <p class="quiet" role="status">{ OPENING.say(language) }</p>
            <div class="buttons">
                <progress aria-label={OPENING.say(language)} />
                <button class="button" onclick={page.session.callback(SessionHandle::cancel_import)}>{ CANCEL.say(language) }</button>
            </div>
        </>
    }
}
