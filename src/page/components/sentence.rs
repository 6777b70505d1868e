//! The sentence that says what is happening or what came of it.

use super::{icons, with_code};
use crate::context::use_page_context;
use bivalent_wire::VerdictStatus;
use yew::prelude::*;

/// The colour and the default icon of a [`Sentence`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tone {
    #[default]
    Watching,
    Survived,
    Stuck,
    Broken,
    /// A result that is neither good nor bad.
    Open,
}

impl Tone {
    fn class(self) -> &'static str {
        match self {
            Self::Watching => "is-watching",
            Self::Survived => "is-survived",
            Self::Stuck => "is-stuck",
            Self::Broken => "is-broken",
            Self::Open => "is-open",
        }
    }

    fn icon(self) -> Option<Html> {
        Some(icons::verdict(match self {
            Self::Watching => return None,
            Self::Survived => VerdictStatus::Holds,
            Self::Stuck => VerdictStatus::Impossible,
            Self::Broken => VerdictStatus::Violated,
            Self::Open => VerdictStatus::Unknown,
        }))
    }
}

#[derive(Clone, Default, PartialEq, Properties)]
pub struct SentenceProps {
    #[prop_or_default]
    pub tone: Tone,
    /// A letter or an icon that replaces the tone's icon.
    #[prop_or_default]
    pub mark: Option<Html>,
    #[prop_or_default]
    pub headline: AttrValue,
    #[prop_or_default]
    pub text: AttrValue,
    /// True if the text is a second, smaller line.
    #[prop_or_default]
    pub is_stacked: bool,
    /// The buttons.
    #[prop_or_default]
    pub children: Html,
}

#[component]
pub fn Sentence(props: &SentenceProps) -> Html {
    let page = &use_page_context();
    let mark = props.mark.clone().or_else(|| props.tone.icon());
    let gap = if props.headline.is_empty() { "" } else { page.language.gap() };
    html! {
        <div class={classes!("sentence", props.tone.class(), props.is_stacked.then_some("is-stacked"))}>
            <span class="sentence-mark" aria-hidden="true">{ mark.unwrap_or_default() }</span>
            <p tabindex="0"><b>{ &props.headline }</b>{ gap }<span>{ with_code(&props.text) }</span></p>
            <div class="sentence-buttons">{ props.children.clone() }</div>
        </div>
    }
}
