//! The line above the figure: the answer, its qualification, and at most one button.

use super::check::{Check, Checker, Phase};
use super::figure::search_longer;
use super::insertions;
use super::toolbar::inserting;
use crate::components::{icons, text_button, with_code};
use crate::context::PageContext;
use crate::session::SessionHandle;
use crate::state::{EditorAction, EditorState, Storage};
use bivalent_wire::link::fragment::FragmentError;
use bivalent_wire::words::{Language, LocalizedError, Phrase, capitalize};
use bivalent_wire::worker::check::{CheckResult, TextCheck};
use bivalent_wire::{VerdictStatus, phrase, say};
use std::rc::Rc;
use yew::prelude::*;

const LOADING: Phrase = phrase!("Loading the checker…", "正在加载模型检测器…");
const UNAVAILABLE: Phrase = phrase!("Could not load the checker.", "无法加载模型检测器。");
const STILL_SAVED: Phrase = phrase!(
    "Check your connection and retry. If it still fails, reload the page: your text is saved.",
    "请检查网络连接后重试。如果仍然失败，请重新加载页面，你的文本已经保存。"
);
const SEARCHING: Phrase = phrase!("Searching…", "正在搜索…");
const JUDGING: Phrase = phrase!("Checking the fixes…", "正在检查修复方案…");
const STOPPED: Phrase = phrase!("Stopped, without a result.", "已停止，没有得出结果。");
const NOT_ALL_JUDGED: Phrase =
    phrase!("Stopped before every fix was checked.", "还没检查完全部修复就停止了。");
const OLD_FIGURE: Phrase =
    phrase!("The figure is from before your edit.", "图中是修改之前的结果。");
const HINT: Phrase =
    phrase!("Edit the text, and the checker searches again.", "修改文本，模型检测器就会重新搜索。");

const DAMAGED: Phrase = phrase!("This link cannot be opened.", "无法打开这个链接。");

const STOP: Phrase = phrase!("Stop", "停止");
const RESUME: Phrase = phrase!("Resume", "继续检查");
const RETRY: Phrase = phrase!("Retry", "重试");
const GO_TO_LINE: Phrase = phrase!("Go to the line", "转到这一行");
const SEARCH_LONGER: Phrase = phrase!("Search longer", "继续搜索");
const ADD_PROPERTY: Phrase = phrase!("Add a property", "添加性质");

#[derive(Default)]
struct Status {
    class: &'static str,
    icon: Html,
    headline: String,
    detail: String,
    button: Option<(Phrase, Callback<MouseEvent>)>,
}

pub fn status_line(
    page: &PageContext,
    editor: &EditorState,
    check: &Check,
    checker: &Rc<Checker>,
) -> Html {
    let language = page.language;
    let Status { class, icon, headline, detail, button } = match &editor.damaged {
        Some((_, error)) => of_damaged_link(error, language),
        None => status(page, check, checker),
    };
    let is_unedited = editor.storage == Storage::None && editor.damaged.is_none();
    let has_hint = is_unedited && button.is_none() && class == "violated";
    let button = button.map(|(label, onclick)| text_button("button", label.say(language), onclick));
    let progress = (check.phase == Phase::Searching).then(|| {
        html! { <progress aria-label={SEARCHING.say(language)} max="100" value={check.percent.to_string()} /> }
    });
    html! {
        <div class={classes!("editor-status", class, (check.phase == Phase::Waiting).then_some("stale"))}>
            <p role="status">{ icon }<span><b>{ headline }</b>{ language.gap() }{ with_code(&detail) }</span></p>
            <>{ has_hint.then(|| html! { <p class="editor-hint">{ HINT.say(language) }</p> }) }</>
            <>{ progress }</>
            <>{ button }</>
        </div>
    }
}

fn of_damaged_link(error: &FragmentError, language: Language) -> Status {
    let why = capitalize(&error.explain(language));
    Status {
        class: "violated",
        icon: icons::alert(),
        headline: DAMAGED.say(language).to_owned(),
        detail: say!(language, "{why}. Ask for the link again.", "{why}。请向对方重新索取链接。"),
        button: None,
    }
}

fn status(page: &PageContext, check: &Check, checker: &Rc<Checker>) -> Status {
    let (session, language) = (&page.session, page.language);
    let say = |phrase: Phrase| phrase.say(language).to_owned();
    let has_figure = check.current_figure().is_some();
    let has_old_figure = check.figure.is_some() && !has_figure && check.phase != Phase::Waiting;
    let old_figure = if has_old_figure { say(OLD_FIGURE) } else { String::new() };
    let answered = check.answer.as_deref().map(|answer| of_answer(session, answer, language));
    let answered = answered.unwrap_or_default();
    let judges_fixes = check.answer.as_ref().is_some_and(|answer| answer.judges_fixes);
    let checker = checker.clone();

    match check.phase {
        Phase::Done if has_old_figure => Status { detail: old_figure, ..answered },
        Phase::Waiting | Phase::Done => answered,
        // Only the cause is missing, and the verdict does not depend on it.
        Phase::Searching | Phase::Stopped if has_figure && !judges_fixes => answered,
        Phase::Loading => Status { class: "busy", headline: say(LOADING), ..Status::default() },
        Phase::Unavailable => Status {
            class: "violated",
            icon: icons::alert(),
            headline: say(UNAVAILABLE),
            detail: say(STILL_SAVED),
            button: Some((RETRY, Callback::from(move |_| checker.restart(0)))),
        },
        Phase::Searching => {
            let button = Some((STOP, Callback::from(move |_| checker.stop())));
            match has_figure {
                true => Status { detail: say(JUDGING), button, ..answered },
                false => {
                    let (headline, detail) = (say(SEARCHING), old_figure);
                    Status { class: "busy", headline, detail, button, ..Status::default() }
                }
            }
        }
        Phase::Stopped => {
            let button = Some((RESUME, Callback::from(move |_| checker.resume())));
            match has_figure {
                true => Status { detail: say(NOT_ALL_JUDGED), button, ..answered },
                false => {
                    let icon = icons::verdict(VerdictStatus::Unknown);
                    Status { class: "", icon, headline: say(STOPPED), detail: old_figure, button }
                }
            }
        }
    }
}

fn of_answer(session: &SessionHandle, answer: &TextCheck, language: Language) -> Status {
    let (class, icon) = match answer.result {
        CheckResult::Error => ("violated", icons::alert()),
        CheckResult::Counterexample => ("violated", icons::verdict(VerdictStatus::Violated)),
        CheckResult::Proved => ("holds", icons::verdict(VerdictStatus::Holds)),
        CheckResult::NotProved => ("", icons::verdict(VerdictStatus::Unknown)),
        CheckResult::NoProperty | CheckResult::Shown => ("", icons::play()),
        CheckResult::Pending => return Status::default(),
    };
    let button = match (answer.result, answer.line, &answer.start) {
        (_, Some(line), _) => {
            let go = session.callback(move |session| {
                let end = insertions::end_of_line(&session.state().editor.text, line);
                session.dispatch(EditorAction::Select(end));
            });
            Some((GO_TO_LINE, go))
        }
        (CheckResult::NotProved, _, Some(start)) if !answer.is_exhausted => {
            let start = start.clone();
            Some((SEARCH_LONGER, session.callback(move |session| search_longer(session, &start))))
        }
        (CheckResult::NoProperty, ..)
            if answer.converted.is_none() && has_listed_program(session) =>
        {
            let add = move |text: &str| insertions::property(text, language);
            Some((ADD_PROPERTY, inserting(session, add)))
        }
        _ => None,
    };
    Status { class, icon, headline: answer.headline.clone(), detail: answer.detail.clone(), button }
}

/// True unless the program is packed in a link.
fn has_listed_program(session: &SessionHandle) -> bool {
    insertions::has_program(&session.state().editor.text)
}
