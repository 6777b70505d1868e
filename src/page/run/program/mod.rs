//! The editor panel for a user-written protocol, with its diagnostics.

pub mod checks;
mod editor;

use self::checks::ProgramCheck;
pub use self::editor::ProgramTask;
use self::editor::{EditState, ProgramEditor};
use crate::components::Collapsible;
use crate::context::use_page_context;
use crate::platform::browser;
use crate::state::progress;
use crate::texts;
use bivalent_wire::phrase;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{DiagnosticView, ProgramView};
use wasm_bindgen::JsValue;
use web_sys::HtmlElement;
use yew::prelude::*;

const TITLE: Phrase = phrase!("Program of each process", "每个进程的程序");

const RUNS: Phrase = phrase!("No errors.", "没有错误。");
const STALE_RUN: Phrase =
    phrase!("The run still shows the program from before this error.", "图中仍是出错之前的程序。");
const MANUAL_TITLE: Phrase = phrase!("Language reference", "语言参考");
const RESET: Phrase = phrase!("Restore the original program", "恢复题目原来的程序");
const UNDO_RESET: Phrase = phrase!("Back to my program", "回到我的程序");
const UNSAVED: Phrase = phrase!(
    "Your program is not being saved: this browser's storage is full or blocked. Copy the text before you leave or reload the page.",
    "你的程序没有被保存：浏览器的存储空间已满或被禁用。离开或重新加载页面之前，请先复制程序。"
);

#[derive(PartialEq, Properties)]
pub struct ProgramPanelProps {
    pub program: ProgramView,
    pub task: Option<ProgramTask>,
    /// The number of times the worker was restarted.
    pub restarts: u32,
}

/// The editor for a user-written protocol, with its errors and warnings.
///
/// Where supported, `www/editor.js` replaces the textarea with an editor that has line numbers and
/// keeps the textarea in sync.
#[component]
pub fn ProgramPanel(props: &ProgramPanelProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let program = &props.program;
    let field = use_node_ref();
    let diagnostics = use_state_eq(|| None::<Vec<DiagnosticView>>);
    let is_saved = use_state_eq(|| props.task.is_none() || progress::is_all_work_saved());
    // The student's text, after the original was restored and until the next edit.
    let replaced = use_state_eq(|| None::<String>);
    let editor = ProgramEditor {
        session: page.session.clone(),
        field: field.clone(),
        task: props.task.clone(),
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
    use_effect_with((), {
        let editor = editor.clone();
        move |()| browser::add_removable_listener("storage", move |_| editor.reload_draft())
    });
    {
        let field = field.clone();
        use_effect_with((), move |()| {
            if let Some(field) = field.cast::<HtmlElement>() {
                browser::call_boot_script("edit", &[JsValue::from(field)]);
            }
        });
    }
    let errors = diagnostics.as_ref().unwrap_or(&program.mistakes);
    let ran = program.ran.filter(|_| errors.is_empty());
    let ran = ran.map(|(first, last)| format!("{first}-{last}"));
    let places = errors.iter().map(|one| format!("{}:{}:{}", one.line, one.column, one.text));
    let places: String = places.collect::<Vec<_>>().join("\n");
    let reset = props.task.as_ref().and_then(|task| {
        let is_edited = diagnostics.is_some() || program.source != task.original;
        (is_edited || replaced.is_some()).then(|| reset_button(&editor, task, &replaced, language))
    });
    let oninput = Callback::from(move |_: InputEvent| {
        replaced.set(None);
        editor.handle_edit();
    });
    html! {
        <section class="panel lesson program" aria-label={texts::PROGRAM_EDITOR_TITLE.say(language)}>
            <header class="lesson-head">
                <p><span class="lesson-name">{ TITLE.say(language) }</span></p>
            </header>
            <div class="lesson-beat">
                <div class="program-text">
                    <textarea ref={field} aria-label={texts::PROGRAM_EDITOR_TITLE.say(language)} spellcheck="false"
                        autocapitalize="off" autocomplete="off" wrap="off" aria-describedby="program-mistakes"
                        data-ran={ran} data-mistakes={places} data-source={program.source.clone()} {oninput} />
                </div>
                <div id="program-mistakes" class="program-mistakes" role="status">
                    { diagnostic_list(errors, diagnostics.is_some(), language) }
                    if errors.is_empty() { { for program.warnings.iter().map(|it| warning(it, language)) } }
                </div>
                if !*is_saved { <div><p class="warning" role="alert">{ UNSAVED.say(language) }</p></div> }
                if errors.is_empty() { <ProgramCheck source={program.source.clone()} /> }
                if let Some(reset) = reset { { reset } }
                <Collapsible title={MANUAL_TITLE.say(language)}>{ manual(language) }</Collapsible>
            </div>
        </section>
    }
}

/// A button that restores the exercise's original program. A second click brings back the student's
/// version.
fn reset_button(
    editor: &ProgramEditor,
    task: &ProgramTask,
    replaced: &UseStateHandle<Option<String>>,
    language: Language,
) -> Html {
    let label = if replaced.is_some() { UNDO_RESET } else { RESET };
    let editor = editor.clone();
    let original = task.original.clone();
    let replaced = replaced.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        let restored = (*replaced).clone();
        let current = editor.current_text();
        editor.replace_text(restored.as_ref().unwrap_or(&original));
        replaced.set(current.filter(|_| restored.is_none()));
    });
    html! { <p><button type="button" class="text-link" {onclick}>{ label.say(language) }</button></p> }
}

fn diagnostic_list(errors: &[DiagnosticView], is_typed: bool, language: Language) -> Html {
    if errors.is_empty() {
        return html! { <p class="quiet">{ RUNS.say(language) }</p> };
    }
    let row = |diagnostic: &DiagnosticView| {
        let line = diagnostic.line;
        let text = &diagnostic.text;
        let place = say!(language, "Line {line}: ", "第 {line} 行：");
        html! { <li><b>{ place }</b>{ text }</li> }
    };
    html! {
        <>
            <ul class="plain">{ for errors.iter().map(row) }</ul>
            if is_typed { <p class="quiet">{ STALE_RUN.say(language) }</p> }
        </>
    }
}

fn warning(DiagnosticView { line, text, .. }: &DiagnosticView, language: Language) -> Html {
    let label = say!(language, "Warning, line {line}: ", "警告，第 {line} 行：");
    html! { <p><b>{ label }</b>{ text }</p> }
}

/// The language reference: code samples with their explanations.
const MANUAL: [(&str, Phrase); 19] = [
    (
        "def on_start():",
        phrase!("runs when a process starts, also after a crash", "进程启动时运行，崩溃后重启也算"),
    ),
    (
        "send(to, \"ask\", 7)",
        phrase!(
            "sends a message to a process or to several: everyone, others",
            "向一个或多个进程发消息：everyone、others"
        ),
    ),
    ("def on_ask(sender, value):", phrase!("runs when that message arrives", "收到这种消息时运行")),
    (
        "set_timer(\"retry\", 100, 200)",
        phrase!("calls on_retry after 100 to 200 milliseconds", "100 到 200 毫秒后调用 on_retry"),
    ),
    (
        "def on_tell(value):",
        phrase!(
            "no process sends this: it becomes a button on each process",
            "没有进程发送它：它成为每个进程上的一个按钮"
        ),
    ),
    (
        "votes = set()",
        phrase!(
            "at the top level: a variable of each process, lost in a crash",
            "写在最上面：每个进程各有一个变量，崩溃后丢失"
        ),
    ),
    (
        "promised: disk = 0",
        phrase!("the same, but persisted: it survives a crash", "同上，但会持久化，崩溃后仍在"),
    ),
    (
        "patience: setting = 100",
        phrase!("a parameter that can be set beside the run", "可以在运行旁边设置的参数"),
    ),
    (
        "me, n, everyone, others, majority",
        phrase!(
            "its own ID from 0, the number of processes, all of them, the others, and the majority size",
            "自己的编号（从 0 起）、进程总数、所有进程、其他进程、多数派的大小"
        ),
    ),
    (
        "propose(v), decide(v)",
        phrase!(
            "for consensus: agreement, validity and termination are checked",
            "用于共识：会检查一致性、有效性和可终止性"
        ),
    ),
    (
        "deliver(m)",
        phrase!(
            "for total order broadcast: all processes must deliver in the same order",
            "用于全序广播：所有进程的交付顺序必须相同"
        ),
    ),
    (
        "stamp(clock)",
        phrase!(
            "gives this event its timestamp, which is checked",
            "给这个事件打上时间戳，并加以检查"
        ),
    ),
    (
        "def never_two_leaders(processes):",
        phrase!(
            "your own property: violated if it ever returns True",
            "你自己定义的性质：一旦返回 True 就算违反"
        ),
    ),
    (
        "def always_...  def eventually_...",
        phrase!("must be True at every step, or in the end", "每一步都要为 True，或最终为 True"),
    ),
    ("if, elif, else, for x in list, return, pass", phrase!("as in Python", "与 Python 相同")),
    (
        "[a, b]  {a, b}  {key: value}  (a, b)",
        phrase!(
            "lists, sets, dicts and tuples, also [x for x in all if x > 2]",
            "列表、集合、字典和元组，也可以写 [x for x in all if x > 2]"
        ),
    ),
    ("len min max sum any all sorted range", phrase!("as in Python", "与 Python 相同")),
    ("choice(others)", phrase!("picks one at random", "随机选一个")),
    (
        "ignore(\"why\"), log(\"text\")",
        phrase!(
            "writes to the event list: why a message was ignored, or any text",
            "写入事件列表：忽略消息的原因，或任意文字"
        ),
    ),
];

fn manual(language: Language) -> Html {
    let row = |(code, what): &(&str, Phrase)| {
        html! { <><dt><code>{ *code }</code></dt><dd>{ what.say(language) }</dd></> }
    };
    html! { <dl class="program-manual">{ for MANUAL.iter().map(row) }</dl> }
}
