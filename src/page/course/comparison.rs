//! The ready-made comparison below the text of a lesson's section. The build has drawn it.

use crate::context::use_page_context;
use crate::platform::files::svg_data_url;
use crate::platform::theme::Theme;
use crate::platform::viewport::use_resolved_theme;
use crate::session::catalog::fetch_data;
use bivalent_wire::{ColourTheme, ComparisonPictures};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct LessonComparisonProps {
    pub name: String,
    pub theme: Theme,
}

#[component]
pub fn LessonComparison(LessonComparisonProps { name, theme }: &LessonComparisonProps) -> Html {
    let language = use_page_context().language;
    let theme = use_resolved_theme(*theme);
    let pictures = use_state(|| None::<ComparisonPictures>);
    let set_pictures = pictures.setter();
    use_effect_with((name.clone(), language), |(name, language)| {
        let (file, tag) = (format!("comparison-{name}"), language.tag());
        fetch_data(&file, tag, move |fetched| set_pictures.set(fetched));
    });

    let Some(ComparisonPictures { description, light, dark }) = &*pictures else {
        return Html::default();
    };
    let [wide, narrow] = if theme == ColourTheme::Dark { dark } else { light };
    html! {
        <picture class="lesson-comparison" tabindex="0">
            <source media="(max-width: 529px)" srcset={svg_data_url(narrow)} />
            <img src={svg_data_url(wide)} alt={description.clone()} />
        </picture>
    }
}
