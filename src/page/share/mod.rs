//! The dialog *Share*: a link, embed code, a picture or data, beside the poster that the reader gets.
//!
//! [`SharePanel`] knows only a link and a figure. `document` derives them from the open run, overlay
//! network or history, and the editor from its text.

mod animation;
mod archive;
mod content;
mod data;
mod document;
mod download;
mod embed;
mod figure;
mod link;
mod picture;
pub mod preview;
mod renderer;
mod standalone;
mod still;

pub use self::content::ShareTarget;
pub use self::document::DocumentShare;
pub use self::download::FilePanel;
pub use self::figure::{Recorded, SharedFigure};
pub use self::link::{OfferedLink, link_choice};

use self::embed::EmbedTab;
use self::link::LinkTab;
use self::picture::PictureTab;
use crate::components::{Tabs, icons};
use crate::context::use_page_context;
use crate::platform::{browser, files};
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase};
use yew::prelude::*;

const WAYS: Phrase = phrase!("Ways to share", "分享方式");
const ANNOTATE: Phrase = phrase!("Add captions or a question", "添加说明文字或问题");
const BACK: Phrase = phrase!("Back", "返回");
const DRAWING: Phrase = phrase!("Drawing the figure", "正在绘制插图");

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
    /// The content of the tab *Data*.
    pub data: Html,
    /// The ways to add captions or a question.
    #[prop_or_default]
    pub annotation: Option<Html>,
}

#[component]
pub fn SharePanel(props: &SharePanelProps) -> Html {
    let SharePanelProps { link, thumbnail, choice, figure, data, annotation } = props;
    let language = use_page_context().language;
    let open = use_state_eq(|| 0);
    let is_annotating = use_state_eq(|| false);

    // Each of the two buttons replaces the other, and so passes the focus on to it.
    let set_annotating = is_annotating.setter();
    let switch = Callback::from(move |is_on: bool| {
        set_annotating.set(is_on);
        browser::focus_when_rendered(if is_on { ".share-back" } else { ".share-annotate" });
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
            <button type="button" class="text-link share-annotate" onclick={switch.reform(|_| true)}>
                { ANNOTATE.say(language) }
            </button>
        }
    };

    let content = match TABS[*open].0 {
        Tab::Link => html! {
            <>{ poster(thumbnail, &link.title, language) }<LinkTab link={link.clone()} choice={choice.clone()} {more} /></>
        },
        Tab::Embed => html! {
            <>{ poster(&figure.files, &figure.title, language) }<EmbedTab figure={figure.clone()} {more} /></>
        },
        Tab::Picture => html! { <PictureTab figure={figure.clone()} /> },
        Tab::Data => data.clone(),
    };
    let words: Vec<AttrValue> = TABS.iter().map(|(_, name)| name.say(language).into()).collect();
    let set_open = open.setter();
    html! {
        <div class="share">
            <Tabs label={WAYS.say(language)} {words} open={*open} onopen={move |index| set_open.set(index)} />
            <>{ content }</>
        </div>
    }
}

fn poster(recorded: &Recorded, title: &AttrValue, language: Language) -> Html {
    html! {
        <figure class="share-poster">
            <div>
                if let Some(Ok(files)) = recorded {
                    <img src={files::svg_data_url(&files.thumbnail)} alt="" />
                } else if recorded.is_none() {
                    <progress aria-label={DRAWING.say(language)} />
                }
            </div>
            <figcaption>{ title }</figcaption>
        </figure>
    }
}
