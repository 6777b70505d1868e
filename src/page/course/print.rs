//! The printable version of a worksheet: each task with its diagram, its answers and a QR code.

use super::TaskLinkProps;
use crate::components::{text_button, use_drawing};
use crate::context::{PageContext, use_page_context};
use crate::platform::{browser, location};
use bivalent_wire::link::fragment::seal;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use bivalent_wire::{
    AnswerOption, ExerciseList, FigureOptions, Question, QuestionKind, Worksheet, without_question,
};
use qrcodegen::{QrCode, QrCodeEcc};
use yew::prelude::*;

const PRINT: Phrase = phrase!("Print", "打印");
const SCAN: Phrase = phrase!(
    "Scan this with a phone to solve the exercises in a browser.",
    "用手机扫描，就能在浏览器里做题。"
);
const SCAN_EACH: Phrase = phrase!(
    "Scan an exercise's code with a phone to solve it in a browser. The link of the whole sheet is too long for one code.",
    "用手机扫描每道题的二维码，就能在浏览器里做题。整份练习的链接太长，放不进一个二维码。"
);
const TOO_LONG: Phrase = phrase!(
    "The link of this exercise is too long for a QR code. Ask your teacher for the sheet's link.",
    "这道题的链接太长，放不进二维码。请向老师索取这份练习的链接。"
);
/// The printed width of one module (black or white square) of a QR code, in millimetres. Phones
/// need about 0.4.
const MODULE_MM: f64 = 0.5;
/// The blank margin that the standard requires around a QR code, in modules (squares).
const QUIET_ZONE: i32 = 4;
/// The maximum length of a worksheet URL that gets a QR code. The code is then at most 45 mm wide.
const MAX_SHEET_ADDRESS: usize = 640;
/// The prefix of URL fragments that encode a history of operations.
const HISTORY_PREFIX: &str = "#v1/history";
const ANSWER: Phrase = phrase!("Answer:", "答案：");

#[derive(PartialEq, Properties)]
pub struct PrintableWorksheetProps {
    pub title: String,
    /// The scenario URLs of the worksheet's tasks.
    pub tasks: Vec<String>,
    /// The URL of the whole worksheet.
    pub address: String,
    /// The built-in exercises, which have short URLs.
    pub all: ExerciseList,
}

#[component]
pub fn PrintableWorksheet(props: &PrintableWorksheetProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let PrintableWorksheetProps { title, tasks, address, all } = props;
    let sheet_code = (address.len() <= MAX_SHEET_ADDRESS).then(|| qr_code(address)).flatten();
    let onprint = Callback::from(|_: MouseEvent| browser::print());
    let task = |task: &String| {
        let Ok(Some(question)) = Question::of_link(task) else { return html! {} };
        let short = short_worksheet_url(all, std::slice::from_ref(task), "");
        let code = qr_code(&short.clone().unwrap_or_else(|| location::page_url() + task));
        html! {
            <li key={task.clone()}>
                { code.clone() }
                <p>{ &question.text }</p>
                if has_diagram(task) { <TaskDiagram link={without_question(task).to_owned()} /> }
                { answers(page, &question) }
                if let Some(short) = short { <p class="paper-address">{ short }</p> }
                if code.is_none() { <p>{ TOO_LONG.say(language) }</p> }
            </li>
        }
    };
    html! {
        <>
            { text_button("button primary", PRINT.say(language), onprint) }
            <article class="paper">
                <header>
                    <h2>{ title }</h2>
                    if let Some(code) = sheet_code {
                        { code }<p>{ SCAN.say(language) }</p>
                    } else {
                        <p>{ SCAN_EACH.say(language) }</p>
                    }
                    if !address.contains('#') { <p class="paper-address">{ address }</p> }
                </header>
                <ol>{ for tasks.iter().map(task) }</ol>
            </article>
        </>
    }
}

/// Returns the `?exercise=a,b` URL of these tasks, if all of them are built-in exercises.
pub fn short_worksheet_url(all: &ExerciseList, tasks: &[String], title: &str) -> Option<String> {
    let name = |task: &String| Some(all.with_link(task)?.name.as_str());
    let names: Vec<&str> = tasks.iter().map(name).collect::<Option<_>>()?;
    Some(location::page_url() + &Worksheet::query(&names, title))
}

/// Returns true if the task starts with a history or a run past step 0, which is worth drawing.
fn has_diagram(link: &str) -> bool {
    let link = without_question(link);
    link.starts_with(HISTORY_PREFIX) || link.contains("at=") && !link.ends_with("at=0")
}

fn answers(page: &PageContext, question: &Question) -> Html {
    match &question.asks {
        QuestionKind::Answers(answers) if !answers.is_typed => {
            let option = |AnswerOption { text, .. }: &AnswerOption| html! { <li>{ text }</li> };
            html! { <ol class="paper-answers">{ for answers.options.iter().map(option) }</ol> }
        }
        QuestionKind::Answers(_) => {
            html! { <p class="paper-line">{ ANSWER.say(page.language) }</p> }
        }
        QuestionKind::Task(_) => html! {},
    }
}

/// Renders a URL as a QR code. Returns `None` if it is too long.
fn qr_code(address: &str) -> Option<Html> {
    let code = QrCode::encode_text(&seal(address), QrCodeEcc::Low).ok()?;
    let size = code.size();
    let dark = |(x, y): (i32, i32)| code.get_module(x, y).then(|| format!("M{x} {y}h1v1h-1z"));
    let path: String =
        (0..size).flat_map(|y| (0..size).map(move |x| (x, y))).filter_map(dark).collect();
    let side = size + 2 * QUIET_ZONE;
    Some(html! {
        <svg class="paper-code" width={format!("{}mm", f64::from(side) * MODULE_MM)}
            viewBox={format!("-{QUIET_ZONE} -{QUIET_ZONE} {side} {side}")} role="img" aria-label={address.to_owned()}>
            <path d={path} />
        </svg>
    })
}

/// The diagram of the run at the start of the task.
#[component]
fn TaskDiagram(props: &TaskLinkProps) -> Html {
    // The full drawing of a history lists its verdicts, which may give away the answer.
    let figure =
        FigureOptions { small: props.link.starts_with(HISTORY_PREFIX), ..FigureOptions::default() };
    let source = use_drawing(Some(props.link.clone()), figure);
    html! { if let Some(src) = source { <img {src} alt="" /> } }
}
