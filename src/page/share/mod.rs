//! The share dialog: shares whatever is open as a URL, question, embed or file, and opens files.

mod animation;
mod archive;
mod content;
mod exports;
mod extent;
mod picture;
pub mod preview;
mod publish;
mod renderer;
mod snapshot;
mod standalone;

pub use self::animation::{AnimationFormat, use_animation};
pub use self::content::ShareTarget;
use self::exports::ExportPanel;
use self::picture::LinkPicture;
pub use self::picture::download_png;
use self::preview::{address_at, has_previews, preview_page, use_preview_page};
pub use self::publish::Publish;
use crate::components::{Collapsible, LinkField, icons, use_field_value};
use crate::context::use_page_context;
use crate::figure::shared::{SharedLink, use_shared_link};
use crate::platform::browser;
use crate::platform::theme::Theme;
use crate::session::SessionHandle;
use crate::session::import::{self, TYPED_KEY};
use crate::state::outcome::verdict;
use crate::state::{Dialog, IdentityRc};
use crate::texts;
use bivalent_wire::figure::Figure;
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{Answer, Command, RunView};
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

const ABOUT: Phrase = phrase!(
    "Anyone who opens this link sees exactly what is shown now.",
    "打开链接的人会看到与现在完全相同的内容。"
);
const ABOUT_STORY: Phrase = phrase!(
    "This link opens as a story: a title, the whole picture and its captions.",
    "这个链接会以图文讲解的形式打开：标题、完整的图和说明文字。"
);
const ABOUT_CHALLENGE: Phrase =
    phrase!("This link sets the same challenge.", "打开这个链接的人会遇到同一个挑战。");
const ABOUT_WIN: Phrase = phrase!(
    "This link replays the win, and then invites its reader to try.",
    "这个链接会先重放获胜的过程，再邀请对方自己试试。"
);
const READABLE: Phrase = phrase!("Readable", "可读");
const PACKED: Phrase = phrase!("Packed", "压缩");
const FORM: Phrase = phrase!("Form of the link", "链接形式");
const LONG: Phrase = phrase!(
    "Some chat programs cut off links longer than 2,000 characters. Send a file instead.",
    "有些聊天软件会截断超过 2000 个字符的链接：可改为发送文件。"
);
const NOTE_SAVED: Phrase = phrase!("The note is now part of the link.", "备注已加入链接。");
const SAVE_NOTE: Phrase = phrase!("Save the note", "保存备注");
const NOTE: Phrase = phrase!("Add a note", "添加备注");
const ASK: Phrase = phrase!("Make this a question", "把它变成一道题");
const FIGURE_TITLE: Phrase = phrase!("Figure", "插图");
const FIGURE_ABOUT: Phrase = phrase!(
    "Add a title, captions and what-ifs in the editor. Then embed it, make a GIF, or send it as a story.",
    "在编辑器里添加标题、说明文字和假设情形，然后嵌入网页、生成 GIF，或者以图文讲解的形式发送。"
);
const FILE: Phrase = phrase!("Download a file", "下载文件");
const OPEN_ABOUT: Phrase = phrase!(
    "Choose a Mermaid sequence diagram, logs with vector clocks, a run exported as JSON, or a history of operations that Jepsen or another test recorded. You can also drop the file anywhere on the page, or paste its text or a link.",
    "选择 Mermaid 时序图、带向量时钟的日志、以 JSON 导出的运行，或者 Jepsen 等测试记录的操作历史；也可以把文件拖放到页面任意处，或粘贴其内容或链接。"
);
const CHOOSE: Phrase = phrase!("Choose a file", "选择文件");
const TYPE: Phrase = phrase!(
    "Or type a Paxos table, a history or a sequence diagram",
    "也可以输入 Paxos 表格、操作历史或时序图"
);
const OPEN_TEXT: Phrase = phrase!("Open the text", "打开文本");
const EXAMPLES: &str = "S1: p1 a1X\nS2: p1 p2\n\nP1: W(x)1\nP2: R(x)1";
pub const CORRECTION_TITLE: Phrase = phrase!("Correct the text", "修改文本");
const PREVIEW: Phrase = phrase!("Link-preview page", "带图片的链接");
/// The length above which some chat programs truncate a URL.
const LONG_LINK_CHARS: usize = 2000;
/// The maximum length of a note, in characters.
const MAX_NOTE_CHARS: &str = "500";

fn note_at(language: Language, step: u32) -> String {
    bivalent_wire::say!(
        language,
        "Note at step {step}, shown to anyone who opens the link",
        "第 {step} 步的备注，打开链接的人会在这一步看到",
    )
}

#[derive(PartialEq, Properties)]
pub struct SharePanelProps {
    pub theme: Theme,
    pub given: ShareTarget,
    /// The form that turns the shared scenario into a question for students.
    pub authoring: Html,
}

/// The content of the share dialog: the scenario URL, the way to the editor, and collapsible
/// sections for notes, questions and files.
#[component]
pub fn SharePanel(props: &SharePanelProps) -> Html {
    let SharePanelProps { theme, given, authoring } = props;
    let page = use_page_context();
    let language = page.language;
    let compose = move |_| page.session.edit_figure();
    html! {
        <div class="share">
            { given.run.as_ref().and_then(|view| challenge_link(view, language)) }
            <ShareLink given={given.clone()} />
            <p class="share-figure">
                <button type="button" class="button what-if" onclick={compose}>{ FIGURE_TITLE.say(language) }{ icons::step_forward() }</button>
                { FIGURE_ABOUT.say(language) }
            </p>
            if let Some(view) = &given.run {
                <Collapsible title={NOTE.say(language)}><InlineNoteForm view={view.clone()} /></Collapsible>
            }
            <Collapsible title={ASK.say(language)}>{ authoring.clone() }</Collapsible>
            <Collapsible title={FILE.say(language)}><ExportPanel theme={*theme} given={given.clone()} /></Collapsible>
            <Collapsible title={texts::OPEN_FILE_LABEL.say(language)}><OpenFileForm /></Collapsible>
        </div>
    }
}

/// Renders the link that sets the run's challenge. After a win, it shows that win first.
fn challenge_link(view: &RunView, language: Language) -> Option<Html> {
    let challenge = view.challenge.as_ref()?;
    let is_win = verdict(view).is_some_and(|verdict| verdict.is_solved);
    let (about, link) = if is_win { (ABOUT_WIN, &*view.link) } else { (ABOUT_CHALLENGE, "") };

    let address = SessionHandle::challenge_address(&challenge.name, link);
    Some(html! {
        <section class="share-challenge">
            <p>{ about.say(language) }</p>
            <LinkField title={challenge.title.clone()} {address} />
        </section>
    })
}

#[derive(PartialEq, Properties)]
struct ShareLinkProps {
    given: ShareTarget,
}

/// Shows the scenario URL in readable or compressed form, with its length and the run's digest.
#[component]
fn ShareLink(props: &ShareLinkProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let given = &props.given;
    // The open document's link is packed only if it would otherwise be long.
    let packed = use_state_eq(|| given.link.starts_with("#v1z/"));
    let link = use_state_eq(|| given.link.clone());
    use_effect_with((given.link.clone(), *packed), {
        let session = page.session.clone();
        let link = link.setter();
        move |(_, packed)| {
            session.send_request_then(Command::Link { packed: *packed }, move |answer| {
                if let Answer::Link(text) = answer {
                    link.set(text.clone().into());
                }
            });
        }
    });
    let link = given.finding.as_ref().map_or_else(|| link.to_string(), |it| it.shared_link(&link));
    let SharedLink { address, is_story, story } = use_shared_link(link.clone());
    let preview = use_preview_page(Some(&link), Figure::of_link(&link).title, language);
    let address = AttrValue::from(address_at(preview, address));
    let form = |word: Phrase, value: bool| {
        let setter = packed.setter();
        let onclick = Callback::from(move |_: MouseEvent| setter.set(value));
        html! {
            <button type="button" class="chip" aria-pressed={(*packed == value).to_string()} {onclick}>
                { word.say(language) }
            </button>
        }
    };
    let characters = address.chars().count();
    let title =
        story.as_ref().map_or_else(|| given.title.clone(), |story| story.title.clone().into());
    html! {
        <section>
            <p>{ if is_story { ABOUT_STORY } else { ABOUT }.say(language) }</p>
            if is_story && given.run.is_some() {
                <p class="share-title">{ story.as_ref().map(|story| story.title.clone()) }</p>
            }
            <LinkField {title} {address} />
            <div class="share-facts">
                <LinkPicture step={story.as_ref().map(|story| story.end)} />
                <span class="chips" role="group" aria-label={FORM.say(language)}>
                    { form(READABLE, false) }{ form(PACKED, true) }
                </span>
                <span class="quiet share-length">{ texts::format_character_count(language, characters) }</span>
                if let Some(view) = &given.run {
                    <span class="quiet">{ texts::RUN_DIGEST_LABEL.say(language) }{ " " }
                        <code class="digest">{ &view.digest }</code></span>
                }
            </div>
            if let Some(scenario) = given.scenario.as_ref().filter(|_| has_previews()) {
                <p><a target="_blank" href={preview_page(scenario, language)}>
                    { PREVIEW.say(language) }
                </a></p>
            }
            if characters > LONG_LINK_CHARS {
                <p class="warning">{ LONG.say(language) }</p>
            }
        </section>
    }
}

#[derive(PartialEq, Properties)]
struct NoteProps {
    view: IdentityRc<RunView>,
}

/// A form for the note on the current step.
#[component]
fn InlineNoteForm(props: &NoteProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let view = &props.view;
    let saved = use_state_eq(|| false);
    let here = view.notes.iter().find(|note| note.step == view.step);
    let text = use_field_value(here.map_or_else(String::new, |note| note.text.clone()));
    let onsubmit = {
        let session = page.session.clone();
        let text = text.clone();
        let saved = saved.setter();
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            if let Some(field) = text.cast::<HtmlTextAreaElement>() {
                session.set_note(&field.value());
                saved.set(true);
            }
        })
    };
    html! {
        <form class="note-form" {onsubmit}>
            <label for="share-note">{ note_at(language, view.step) }</label>
            <textarea id="share-note" ref={text} rows="2" maxlength={MAX_NOTE_CHARS} />
            <div class="buttons">
                <button class="button">{ SAVE_NOTE.say(language) }</button>
                <p role="status">{ saved.then(|| NOTE_SAVED.say(language)) }</p>
            </div>
        </form>
    }
}

/// A file picker and a text field that open a run or a history.
#[component]
pub fn OpenFileForm() -> Html {
    let page = &use_page_context();
    let language = page.language;
    let error = use_state_eq(|| {
        let state = page.session.state();
        let refusal =
            state.toast.clone().filter(|_| state.layout.dialog == Some(Dialog::Correction));
        refusal.map(|(_, why)| AttrValue::from(why))
    });
    let onchange = {
        let session = page.session.clone();
        let error = error.setter();
        Callback::from(move |event: Event| {
            let Some(field) = event.target_dyn_into::<HtmlInputElement>() else { return };
            error.set(None);
            let error = error.clone();
            import::import_files(&session, field.files(), move |why| {
                error.set(Some(why.to_owned().into()))
            });
            // Clear the field, so that the same file can be picked again after it is fixed.
            field.set_value("");
        })
    };
    let text = use_node_ref();
    use_effect_with(text.clone(), |text| {
        if let Some(field) = text.cast::<HtmlTextAreaElement>() {
            field.set_value(&browser::load_session(TYPED_KEY).unwrap_or_default());
        }
    });
    let oninput = |event: InputEvent| {
        browser::save_session(
            TYPED_KEY,
            &event.target_unchecked_into::<HtmlTextAreaElement>().value(),
        );
    };
    let (session, field, set_error) = (page.session.clone(), text.clone(), error.setter());
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        let set_error = set_error.clone();
        if let Some(field) = field.cast::<HtmlTextAreaElement>() {
            session
                .import_run(field.value(), move |why| set_error.set(Some(why.to_owned().into())));
        }
    };
    html! {
        <section>
            <p class="quiet" id="share-open-about">{ OPEN_ABOUT.say(language) }</p>
            <label class="button file">
                { CHOOSE.say(language) }
                <input type="file" class="hidden" multiple=true accept=".py,.mmd,.mermaid,.md,.json,.jsonl,.edn,.txt,.log,application/json,text/plain,application/octet-stream" {onchange}
                    aria-describedby="share-open-about" />
            </label>
            <form class="note-form" {onsubmit}>
                <label for="share-text">{ TYPE.say(language) }</label>
                <textarea id="share-text" ref={text} rows="5" wrap="off" required=true spellcheck="false"
                    autocapitalize="off" placeholder={EXAMPLES} {oninput} />
                <div class="buttons"><button class="button">{ OPEN_TEXT.say(language) }</button></div>
            </form>
            if let Some(error) = &*error {
                <p class="warning" role="alert">{ error }</p>
            }
        </section>
    }
}
