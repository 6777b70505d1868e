//! The dialog *Share*: a link, embed code, a picture or data, beside the poster that the reader gets.
//!
//! [`SharePanel`] knows only a link and a figure. `document` derives them from the open run, overlay
//! network or history, and the editor from its text.

mod animation;
mod archive;
mod assignment;
mod content;
mod data;
mod document;
mod download;
mod embed;
mod figure;
mod link;
mod page_frame;
mod picture;
mod poster;
mod presentation;
pub mod preview;
mod renderer;
mod standalone;
mod still;

pub use self::content::ShareTarget;
pub use self::document::DocumentShare;
pub use self::download::{chip_group, file_panel};
pub use self::figure::{Recorded, SharedFigure};
pub use self::link::{OfferedLink, cut_link_panel, is_app_local, state_checkbox};

use self::embed::{EmbedTab, Task};
use self::link::{LinkTab, paragraph};
use self::picture::PictureTab;
use self::poster::poster;
use crate::components::{Tabs, icons, state_setter, text_button};
use crate::context::use_page_context;
use crate::platform::focus;
use bivalent_wire::link::fragment::LinkFragment;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use yew::prelude::*;

const WAYS: Phrase = phrase!("Ways to share", "分享方式");
const ANNOTATE: Phrase = phrase!("Add captions or a question", "添加说明文字或问题");
const BACK: Phrase = phrase!("Back", "返回");
const ABOUT_EXCERPT: Phrase = phrase!(
    "The link holds only an excerpt of the history. To share all its verdicts, send the file.",
    "链接只含操作历史的节选。要分享全部结论，请发送原始文件。"
);

#[derive(Clone, Copy, PartialEq)]
enum Tab {
    Link,
    Embed,
    Picture,
    Data,
}

const TABS: [(Tab, Phrase); 4] = [
    (Tab::Link, phrase!("Link", "链接")),
    (Tab::Embed, phrase!("Embed", "嵌入")),
    (Tab::Picture, phrase!("Picture", "图片")),
    (Tab::Data, phrase!("Data", "数据")),
];

#[derive(PartialEq, Properties)]
pub struct SharePanelProps {
    pub link: OfferedLink,
    /// The figure whose picture stands for the link.
    pub thumbnail: Recorded,
    /// The checkbox that chooses another link, if there is one.
    pub choice: Html,
    pub figure: SharedFigure,
    /// The field that edits the title of the link and of the figure.
    #[prop_or_default]
    pub title_field: Option<Html>,
    /// The choice of the pictures.
    #[prop_or_default]
    pub pictures: Html,
    /// The notice that the link and the figure have another run than the open one.
    #[prop_or_default]
    pub notice: Option<Phrase>,
    /// What the link asks its reader to do, which the figure cannot.
    #[prop_or_default]
    pub task: Option<Task>,
    /// True if `choice` also chooses what is embedded.
    #[prop_or_default]
    pub embeds_choice: bool,
    /// The content of the tab *Data*.
    pub data: Html,
    /// The ways to add captions or a question.
    #[prop_or_default]
    pub annotation: Option<Html>,
}

#[component]
pub fn SharePanel(props: &SharePanelProps) -> Html {
    let SharePanelProps { link, thumbnail, choice, figure, title_field, data, annotation, .. } =
        props;
    let language = use_page_context().language;
    let open = use_state_eq(|| 0);
    let is_annotating = use_state_eq(|| false);

    // Each of the two buttons replaces the other, and so passes the focus on to it.
    let set_annotating = is_annotating.setter();
    let switch = Callback::from(move |is_on: bool| {
        set_annotating.set(is_on);
        focus::focus_when_rendered(if is_on { ".share-back" } else { ".share-annotate" });
    });
    if *is_annotating {
        return html! {
            <section class="share-annotation">
                <button type="button" class="text-link share-back" onclick={switch.reform(|_| false)}>
                    { icons::step_back() }{ BACK.say(language) }
                </button>
                <>{ annotation.clone() }</>
            </section>
        };
    }
    let more = html! {
        if annotation.is_some() {
            { text_button("text-link share-annotate", ANNOTATE.say(language), switch.reform(|_| true)) }
        }
    };

    let is_excerpt =
        LinkFragment::read(&link.address).is_ok_and(|it| it.field("excerpt").is_some());
    let about = if is_excerpt { ABOUT_EXCERPT } else { link.about };
    let link = OfferedLink { about, ..link.clone() };

    let caption = |title: &AttrValue| title_field.clone().unwrap_or_else(|| html! { { title } });
    let link_poster = poster(thumbnail, caption(&link.title), language);
    let content = match TABS[*open].0 {
        Tab::Link => html! {
            <>{ link_poster }<LinkTab {link} choice={choice.clone()} {more} /></>
        },
        Tab::Embed => {
            let figure_poster = poster(&figure.files, caption(&figure.title), language);
            let choice = if props.embeds_choice { choice.clone() } else { Html::default() };
            html! {
                <EmbedTab {link} figure={figure.clone()} task={props.task} {link_poster} {figure_poster} {choice} {more} />
            }
        }
        Tab::Picture => html! { <PictureTab figure={figure.clone()} /> },
        Tab::Data => data.clone(),
    };

    // The tab *Embed* says by itself what the files of a task lack.
    let has_files = matches!(TABS[*open].0, Tab::Embed | Tab::Picture) && props.task.is_none();
    let warnings = figure.recorded().filter(|_| has_files).into_iter().flat_map(|it| &it.warnings);
    let warning = |text: &String| paragraph("share-notice", &text.replace('`', ""));

    let words: Vec<AttrValue> = TABS.iter().map(|(_, name)| name.say(language).into()).collect();
    html! {
        <div class="share">
            <Tabs label={WAYS.say(language)} {words} open={*open} onopen={state_setter(&open)} />
            <>{ content }</>
            if TABS[*open].0 != Tab::Data {
                <div class="share-pictures">
                    // The link and the iframe of a task open it with its own pictures.
                    if props.task.is_none() || TABS[*open].0 == Tab::Picture { { props.pictures.clone() } }
                    if let Some(notice) = props.notice { { paragraph("share-notice", notice.say(language)) } }
                    { for warnings.map(warning) }
                </div>
            }
        </div>
    }
}
