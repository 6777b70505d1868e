//! The panel of a program: its editor in tasks and lessons, and otherwise its listing.

mod editor;
mod files;
mod listing;
mod reference;

pub use self::editor::ProgramTask;
use self::editor::{DraftStore, EditState, ProgramEditor};
pub use self::listing::ProgramListing;
pub use self::reference::{ReferenceSection, reference};
use crate::components::data_flow::LineNotes;
use crate::components::{alert_line, quiet_line, session_button, text_button, with_code};
use crate::context::{PageContext, use_page_context};
use crate::manual::{ManualPage, manual_links};
use crate::platform::{boot, focus, listeners};
use crate::state::drafts::Draft;
use crate::state::{CourseAction, LayoutAction, progress};
use crate::texts;
use bivalent_wire::phrase;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{DiagnosticView, ProgramView};
use web_sys::HtmlInputElement;
use yew::prelude::*;

const TITLE: Phrase = phrase!("Program of each process", "每个进程的程序");

const RUNS: Phrase = phrase!("No errors.", "没有错误。");
const STALE_RUN: Phrase =
    phrase!("The run still shows the program from before this error.", "图中仍是出错之前的程序。");
const OPEN: Phrase = phrase!("Open .py", "打开 .py");
const SAVE: Phrase = phrase!("Save .py", "保存 .py");
pub const KEYS: Phrase = phrase!(
    "Tab indents. To leave the editor, press Escape and then Tab.",
    "Tab 键用来缩进。要离开编辑器，先按 Esc，再按 Tab。"
);
const RESET: Phrase = phrase!("Restore the original program", "恢复原来的程序");
const UNDO_RESET: Phrase = phrase!("Back to my program", "回到我的程序");
const UNSAVED: Phrase = phrase!(
    "Your program is not being saved: this browser's storage is full or blocked. Save it as a file before you leave or reload the page.",
    "你的程序没有被保存：浏览器的存储空间已满或被禁用。离开或重新加载页面之前，请先把程序保存为文件。"
);

#[derive(PartialEq, Properties)]
pub struct ProgramPanelProps {
    pub program: ProgramView,
    pub task: Option<ProgramTask>,
    pub notes: LineNotes,
    /// The number of times the worker was restarted.
    pub restarts: u32,
}

/// The editor for a user-written protocol, with its errors and warnings.
///
/// `www/editor.js` replaces the textarea with CodeMirror, and keeps the two in sync.
#[component]
pub fn ProgramPanel(props: &ProgramPanelProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let program = &props.program;
    let field = use_node_ref();
    let diagnostics = use_state_eq(|| None::<Vec<DiagnosticView>>);
    let is_saved = use_state_eq(|| props.task.is_none() || progress::is_all_work_saved());
    // The user's program, after the original was restored and until the next edit.
    let replaced = use_state_eq(|| None::<String>);
    let (draft, first_source) = &*use_memo((), |()| (Draft::unused(), program.source.clone()));
    let file_error = use_state_eq(|| None::<Phrase>);
    let editor = ProgramEditor {
        session: page.session.clone(),
        field: field.clone(),
        store: props.task.clone().map_or(DraftStore::Draft(draft.clone()), DraftStore::Task),
        edits: use_mut_ref(EditState::default),
        diagnostics: diagnostics.setter(),
        is_saved: is_saved.setter(),
    };
    let first_restarts = *use_memo((), |()| props.restarts);
    use_effect_with(props.restarts, {
        let editor = editor.clone();
        move |restarts| {
            if *restarts != first_restarts {
                editor.resend_program();
            }
        }
    });
    use_effect_with(program.source.clone(), {
        let editor = editor.clone();
        move |source| editor.sync_with_running_program(source)
    });
    use_effect_with((page.session.clone(), diagnostics.is_some()), |(session, has_errors)| {
        session.dispatch(CourseAction::SetProgramErrors(*has_errors))
    });
    use_effect_with((), {
        let editor = editor.clone();
        move |()| listeners::add_removable_listener("storage", move |_| editor.reload_draft())
    });
    use_code_editor(&field);
    let errors = diagnostics.as_ref().unwrap_or(&program.diagnostics);
    let ran = program.ran.filter(|_| errors.is_empty());
    let ran = ran.map(|(first, last)| format!("{first}-{last}"));
    let warnings = if errors.is_empty() { &program.warnings[..] } else { &[] };
    let notes = errors.is_empty().then_some(&props.notes);
    let key_line = notes.and_then(|it| it.current).map(|line| line.to_string());
    let tools = tools(page, &editor, file_error.setter());
    let ondrop = {
        let (editor, error) = (editor.clone(), file_error.setter());
        Callback::from(move |event: DragEvent| {
            let file = event.data_transfer().and_then(|transfer| transfer.files()?.get(0));
            // The page opens other files as runs or histories.
            if let Some(file) = file.filter(|file| file.name().ends_with(".py")) {
                event.prevent_default();
                event.stop_propagation();
                files::open(&editor, file, error.clone());
            }
        })
    };
    let original = props.task.as_ref().map_or(first_source, |task| &task.original);
    let is_edited = diagnostics.is_some() || program.source != *original;
    let reset = (is_edited || replaced.is_some())
        .then(|| reset_button(&editor, original, &replaced, language));
    let clear_file_error = file_error.setter();
    let oninput = Callback::from(move |_: InputEvent| {
        clear_file_error.set(None);
        replaced.set(None);
        editor.handle_edit();
    });
    html! {
        <section class="panel lesson program" aria-label={texts::PROGRAM_EDITOR_TITLE.say(language)} {ondrop}>
            <header class="lesson-head">
                <p><span class="lesson-name">{ TITLE.say(language) }</span></p>
            </header>
            <div class="lesson-beat">
                <div class="program-text">
                    <textarea ref={field} aria-label={texts::PROGRAM_EDITOR_TITLE.say(language)} spellcheck="false"
                        autocapitalize="off" autocomplete="off" wrap="off" aria-describedby="program-mistakes"
                        data-keys={KEYS.say(language)} data-ran={ran}
                        data-notes={notes.map(|it| it.encoded.clone())} data-key-line={key_line} data-mistakes={encode_diagnostics(errors)}
                        data-warnings={encode_diagnostics(warnings)} data-source={program.source.clone()} {oninput} />
                </div>
                <div class="program-status">
                    <div id="program-mistakes" class="program-mistakes" role="status">
                        if warnings.is_empty() { { diagnostic_list(errors, diagnostics.is_some(), language) } }
                        { for warnings.iter().map(|it| warning(it, language)) }
                    </div>
                    { tools }
                    // A bare `Option` changes the number of children. Yew would then create the
                    // tools anew, and they would lose the focus.
                    <>{ reset }</>
                </div>
                if !errors.is_empty() { { manual_links(&[ManualPage::Python, ManualPage::Programs], language) } }
                if let Some(why) = *file_error { <div>{ alert_line(why.say(language)) }</div> }
                if !*is_saved { <div>{ alert_line(UNSAVED.say(language)) }</div> }
            </div>
        </section>
    }
}

/// Encodes diagnostics for `www/editor.js`, as lines of `line:column:text`.
pub fn encode_diagnostics(all: &[DiagnosticView]) -> String {
    let lines = all
        .iter()
        .map(|one| format!("{}:{}:{}", one.line, one.column, one.text.replace('\n', " ")));
    lines.collect::<Vec<_>>().join("\n")
}

/// The buttons that open a file, save the program and show the reference.
fn tools(
    page: &PageContext,
    editor: &ProgramEditor,
    error: UseStateSetter<Option<Phrase>>,
) -> Html {
    let language = page.language;
    let (opening, saving) = (editor.clone(), editor.clone());
    let open = Callback::from(move |event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        if let Some(file) = field.files().and_then(|files| files.get(0)) {
            files::open(&opening, file, error.clone());
        }
        // Without this, picking the same file again would fire no event.
        field.set_value("");
    });
    let save = Callback::from(move |_: MouseEvent| files::save(&saving));
    html! {
        <div class="program-tools">
            <label class="chip">
                { OPEN.say(language) }
                <input type="file" class="hidden" accept=".py,.txt,text/x-python,text/plain" onchange={open} />
            </label>
            { text_button("chip", SAVE.say(language), save) }
            { reference_button(page) }
        </div>
    }
}

fn reference_button(page: &PageContext) -> Html {
    let label = texts::PROGRAM_REFERENCE_TITLE.say(page.language).into();
    session_button(&page.session, "chip", label, |session| {
        session.dispatch(LayoutAction::Maximize(None));
        session.dispatch(LayoutAction::ShowPanel(ViewKind::Reference));
        focus::focus_when_rendered(".program-reference");
    })
}

/// A button that restores the original program. A second click brings back the user's version.
fn reset_button(
    editor: &ProgramEditor,
    original: &str,
    replaced: &UseStateHandle<Option<String>>,
    language: Language,
) -> Html {
    let label = if replaced.is_some() { UNDO_RESET } else { RESET };
    let editor = editor.clone();
    let original = original.to_owned();
    let replaced = replaced.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        let current = editor.current_text().unwrap_or_default();
        editor.replace_text(replaced.as_deref().unwrap_or(&original));
        replaced.set(replaced.is_none().then_some(current));
    });
    text_button("text-link", label.say(language), onclick)
}

fn diagnostic_list(errors: &[DiagnosticView], is_typed: bool, language: Language) -> Html {
    if errors.is_empty() {
        return quiet_line(RUNS.say(language));
    }
    let row = |diagnostic: &DiagnosticView| {
        let line = diagnostic.line;
        let text = &diagnostic.text;
        let place = say!(language, "Line {line}: ", "第 {line} 行：");
        html! { <li><b>{ place }</b>{ with_code(text) }</li> }
    };
    html! {
        <>
            <ul class="plain">{ for errors.iter().map(row) }</ul>
            if is_typed { { quiet_line(STALE_RUN.say(language)) } }
        </>
    }
}

fn warning(DiagnosticView { line, text, .. }: &DiagnosticView, language: Language) -> Html {
    let label = say!(language, "Warning, line {line}: ", "警告，第 {line} 行：");
    html! { <p><b>{ label }</b>{ with_code(text) }</p> }
}

/// Turns a text area into a code editor, once it is rendered.
#[hook]
pub fn use_code_editor(field: &NodeRef) {
    use_effect_with(field.clone(), |field| {
        if let Some(field) = field.get() {
            boot::call_boot_script("edit", &[field.into()]);
        }
    });
}
