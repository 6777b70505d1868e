//! The picture that the reader gets, and the title below it.

use super::download::chip_group;
use super::figure::Recorded;
use crate::components::{choice_chip, on_text};
use crate::platform::files;
use crate::state::tab_title;
use bivalent_wire::link::figure::{FigureViews, MAX_TITLE_CHARS};
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{RunView, phrase, say};
use yew::prelude::*;

const DRAWING: Phrase = phrase!("Drawing the figure", "正在绘制插图");
const TITLE: Phrase = phrase!("Title", "标题");
const PICTURES: Phrase = phrase!("What the reader sees", "对方看到的画面");
const AS_ON_SCREEN: Phrase = phrase!("As on screen", "当前画面");
const DIAGRAM: Phrase = phrase!("Sequence diagram", "时序图");

/// Renders a poster. `caption` is its title, or the [`title_field`].
pub fn poster(recorded: &Recorded, caption: Html, language: Language) -> Html {
    html! {
        <figure class="share-poster">
            <div>
                if let Some(Ok(files)) = recorded {
                    <img src={files::svg_data_url(&files.thumbnail)} alt="" />
                } else if recorded.is_none() {
                    <progress aria-label={DRAWING.say(language)} />
                }
            </div>
            <figcaption>{ caption }</figcaption>
        </figure>
    }
}

/// Renders the choice between the `usual` pictures of a figure, those on the screen, the second of
/// these, and the sequence diagram.
pub fn picture_choice(
    usual: FigureViews,
    on_screen: FigureViews,
    run: &RunView,
    chosen: &UseStateHandle<Option<FigureViews>>,
    language: Language,
) -> Html {
    let mut offered = Vec::new();
    let others =
        [Some(on_screen), on_screen.second.map(Into::into), Some(ViewKind::Diagram.into())];
    for views in [usual].into_iter().chain(others.into_iter().flatten()) {
        if !offered.contains(&views) {
            offered.push(views);
        }
    }
    if offered.len() < 2 {
        return Html::default();
    }

    let chip = |views: FigureViews| {
        let title = tab_title(views.first, run, language);
        let label = match views.second {
            _ if views == on_screen => AS_ON_SCREEN.say(language).to_owned(),
            None if views.first == ViewKind::Diagram => DIAGRAM.say(language).to_owned(),
            None => say!(language, "{title} only", "仅{title}"),
            Some(_) => views.title(language),
        };
        choice_chip(&label, chosen, (views != usual).then_some(views))
    };
    chip_group(PICTURES.say(language), offered.into_iter().map(chip).collect())
}

/// Renders the field in which the author edits the title. `usual` applies until they type one.
pub fn title_field(
    usual: &AttrValue,
    typed: &UseStateHandle<Option<AttrValue>>,
    language: Language,
) -> Html {
    let value = typed.as_ref().unwrap_or(usual).clone();
    let set_typed = typed.setter();
    let oninput = on_text(move |text| set_typed.set(Some(text.replace('\n', " ").into())));
    // The field wraps a long title, which still is one line.
    let onkeydown = |event: KeyboardEvent| {
        if event.key() == "Enter" && !event.is_composing() {
            event.prevent_default();
        }
    };
    html! {
        <textarea class="share-title" rows="2" aria-label={TITLE.say(language)} placeholder={usual.clone()}
            maxlength={MAX_TITLE_CHARS.to_string()} {value} {oninput} {onkeydown} />
    }
}
