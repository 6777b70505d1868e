//! The tab *Embed*: an iframe, a block of Markdown, or files that need no host.

use super::download::{chip_group, download_button};
use super::figure::SharedFigure;
use super::link::{OfferedLink, is_app_local, local_notice, paragraph};
use super::page_frame::page_iframe;
use super::standalone::{
    folder_field, lends_engine, remembered_folder, standalone_code, use_standalone_archive,
};
use crate::components::{alert_line, choice_chip, use_copy_field, with_code};
use crate::context::use_page_context;
use crate::manual::ManualPage;
use crate::platform::location;
use bivalent_wire::link::block::fenced;
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase};
use yew::prelude::*;

const WHERE: Phrase = phrase!("Where to publish", "发布到哪里");
const CODE: Phrase = phrase!("Embed code", "嵌入代码");
const COPY: Phrase = phrase!("Copy the code", "复制代码");
const GENERATORS: Phrase = phrase!("Hexo, Hugo and VitePress", "Hexo、Hugo 和 VitePress");

/// The settings without which these generators break a figure's files.
const GENERATOR_ADVICE: [Phrase; 3] = [
    phrase!(
        "Hexo: use `source/`, and set `skip_render: [figures/**, bivalent/**]`.",
        "Hexo：放入 `source/`，并设置 `skip_render: [figures/**, bivalent/**]`。"
    ),
    phrase!(
        "Hugo: use `static/`, and set `markup.goldmark.renderer.unsafe = true`.",
        "Hugo：放入 `static/`，并设置 `markup.goldmark.renderer.unsafe = true`。"
    ),
    phrase!(
        "VitePress: delete the script tag, and follow the guide.",
        "VitePress：删去 script 标签，再按指南配置。"
    ),
];

#[derive(Clone, Copy, PartialEq)]
enum Place {
    Frame,
    Markdown,
    Files,
}

impl Place {
    const ALL: [Self; 3] = [Self::Frame, Self::Markdown, Self::Files];

    fn title(self) -> Phrase {
        match self {
            Self::Frame => phrase!("Any web page", "任何网页"),
            Self::Markdown => phrase!("Markdown", "Markdown"),
            Self::Files => phrase!("Files", "文件"),
        }
    }

    /// Returns what readers can do, and what must be hosted for that.
    fn terms(self) -> (Phrase, Phrase) {
        let breakable =
            phrase!("Readers can watch and break the run.", "读者可以观看，也可以动手制造故障。");
        let hosting = match self {
            Self::Files if !lends_engine() => {
                let hosting = phrase!(
                    "You host four small files. To let them break it too, also host the app at `/bivalent/`.",
                    "只需托管四个小文件。如果还要让读者动手制造故障，请再把应用托管到 `/bivalent/`。"
                );
                return (phrase!("Readers can watch the run.", "读者可以观看。"), hosting);
            }
            Self::Files => phrase!(
                "You host four small files. Breaking it uses this copy of the app.",
                "只需托管四个小文件；读者动手时才会用到当前这份应用。"
            ),
            Self::Frame | Self::Markdown if location::is_single_file() => phrase!(
                "Only this HTML file must be hosted, at this address.",
                "只需把这个 HTML 文件托管在当前地址。"
            ),
            Self::Frame | Self::Markdown => phrase!(
                "This copy of the app must be hosted, at this address.",
                "这份应用必须托管在当前地址。"
            ),
        };
        (breakable, hosting)
    }

    fn instructions(self) -> Phrase {
        match self {
            Self::Frame => phrase!(
                "Paste this iframe into a page, a wiki or a course.",
                "把这个 iframe 粘贴到网页、Wiki 或课程平台里。"
            ),
            Self::Markdown => phrase!(
                "Paste this into a post. A page needs the script line only once.",
                "把这段代码粘贴到文章里。每个页面只需要一行脚本。"
            ),
            Self::Files => phrase!(
                "Unpack the download among your site's static files, and paste these lines into the post.",
                "把下载的文件解压到网站的静态文件目录，再把这几行粘贴到文章里。"
            ),
        }
    }
}

/// A thing for the reader to do, which only the engine can judge.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Task {
    /// The question in the figure's link, which an embed asks too.
    Question,
    Challenge,
    Lesson,
}

impl Task {
    /// Returns the warning beside the figure's files.
    fn warning(self) -> Phrase {
        match self {
            Self::Question => phrase!(
                "Files cannot ask the question: they show only its run. To ask it, choose Any web page.",
                "文件无法提问，只会显示这次运行。要提问，请选择“任何网页”。"
            ),
            Self::Challenge => phrase!(
                "Files cannot hold the challenge: they show only its run. To let readers play it, choose Any web page.",
                "文件无法包含挑战，只会显示这次运行。要让读者挑战，请选择“任何网页”。"
            ),
            Self::Lesson => phrase!(
                "Files cannot hold the lesson: they show only its run. To embed the lesson, choose Any web page.",
                "文件无法包含课程，只会显示这次运行。要嵌入课程，请选择“任何网页”。"
            ),
        }
    }
}

#[derive(PartialEq, Properties)]
pub struct EmbedTabProps {
    pub link: OfferedLink,
    pub figure: SharedFigure,
    pub task: Option<Task>,
    pub link_poster: Html,
    pub figure_poster: Html,
    /// The checkbox that chooses between a task and the user's own run.
    pub choice: Html,
    /// The control at the start of the row of buttons.
    pub more: Html,
}

#[component]
pub fn EmbedTab(props: &EmbedTabProps) -> Html {
    let EmbedTabProps { link, figure, task, link_poster, figure_poster, choice, more } = props;
    let language = use_page_context().language;
    let chosen = use_state_eq(|| if is_app_local() { Place::Files } else { Place::Frame });
    let typed_folder = use_state_eq(remembered_folder);

    // A block needs the hosted script, and holds only a run.
    let needs_app = matches!(task, Some(Task::Challenge | Task::Lesson));
    let has_block = !needs_app && !location::is_single_file();
    let is_offered = |place: &Place| has_block || *place != Place::Markdown;
    let set_chosen = chosen.setter();
    use_effect_with(is_offered(&chosen), move |is_offered| {
        if !is_offered {
            set_chosen.set(Place::Frame);
        }
    });
    let place = *chosen;
    let is_files = place == Place::Files;
    let files = figure.recorded();

    let has_frame = figure.files.is_some() && !figure.link.is_empty();
    let code = figure.code(|snippet| match (place, files) {
        (Place::Frame, _) if needs_app => page_iframe(&link.address, &link.title, language),
        (Place::Frame, _) if has_frame && location::is_single_file() => {
            page_iframe(snippet.link, snippet.title, figure.language())
        }
        (Place::Frame, _) if has_frame => snippet.iframe(),
        (Place::Markdown, _) if !figure.link.is_empty() => {
            format!("{}\n{}\n", fenced(&figure.block), snippet.script())
        }
        (Place::Files, Some(files)) => standalone_code(&snippet, files, &typed_folder),
        _ => String::new(),
    });
    let has_code = !code.is_empty();
    let copy =
        use_copy_field(CODE.say(language).into(), code.into(), COPY, if is_files { 2 } else { 4 });

    let archive = use_standalone_archive(if is_files { files } else { None }, language);
    let error = match (&figure.files, &archive) {
        (Some(Err(error)), _) if !has_code => Some(error.clone()),
        (_, Some(Err(error))) => Some(error.clone()),
        _ => None,
    };

    let poster = if task.is_some() && !is_files { link_poster } else { figure_poster };
    let places = Place::ALL.into_iter().filter(is_offered);
    let chip = |place: Place| choice_chip(place.title().say(language), &chosen, place);
    let (ability, hosting) = place.terms();
    let guide = ManualPage::Embedding;
    html! {
        <>
            { poster.clone() }
            <div class="share-panel">
                { chip_group(WHERE.say(language), places.map(chip).collect()) }
                if let Some(task) = task.filter(|_| is_files) { { paragraph("warning", task.warning().say(language)) } }
                <p class="share-terms"><b>{ ability.say(language) }</b>{ language.gap() }{ with_code(hosting.say(language)) }</p>
                <p class="share-steps">
                    { with_code(place.instructions().say(language)) }{ language.gap() }
                    if !location::is_single_file() {
                        <a href={guide.path(language)} target="_blank">{ guide.title().say(language) }</a>
                    }
                </p>
                if is_files {
                    { generator_advice(language) }
                    { folder_field(&typed_folder, language) }
                }
                { copy.field.clone() }
                { figure.program_notice(language) }
                <>{ choice.clone() }</>
                if let Some(error) = error { { alert_line(&error) } }
                if !is_files { { local_notice(language) } }
                { copy.status.clone() }
                <div class="share-actions">
                    <span>{ more.clone() }</span>
                    { copy.button(if is_files { "button" } else { "button primary" }) }
                    if is_files { { download_button(archive.and_then(Result::ok), language) } }
                </div>
            </div>
        </>
    }
}

fn generator_advice(language: Language) -> Html {
    let line = |advice: &Phrase| html! { <p>{ with_code(advice.say(language)) }</p> };
    html! {
        <details class="share-steps">
            <summary>{ GENERATORS.say(language) }</summary>
            { for GENERATOR_ADVICE.iter().map(line) }
        </details>
    }
}
