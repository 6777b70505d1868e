//! The sentence that says what is happening or what came of it.

use super::{icons, with_code};
use crate::context::use_page_context;
use crate::texts::{NOT_YET, SOLVED};
use bivalent_wire::VerdictStatus;
use bivalent_wire::words::Language;
use yew::prelude::*;

/// The width of a text, in letters, that fills six lines beside a button on a phone.
const MAX_WIDTH_BESIDE_BUTTON: usize = 125;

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
    /// The verdicts of a challenge or a task, which are about the user and not about a property.
    Missed,
    Solved,
}

impl Tone {
    fn class(self) -> &'static str {
        match self {
            Self::Watching => "is-watching",
            Self::Survived => "is-survived",
            Self::Stuck => "is-stuck",
            Self::Broken => "is-broken",
            Self::Open => "is-open",
            Self::Missed => "is-missed",
            Self::Solved => "is-solved",
        }
    }

    fn icon(self) -> Option<Html> {
        Some(icons::verdict(match self {
            Self::Watching => return None,
            Self::Missed | Self::Solved => return Some(icons::star()),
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
    /// A button before the text, such as the number of the step's rule.
    #[prop_or_default]
    pub chip: Option<Html>,
    /// The answer to a challenge, before the headline.
    #[prop_or_default]
    pub answer: AttrValue,
    #[prop_or_default]
    pub headline: AttrValue,
    /// True if the headline of a miss reports a failed property.
    #[prop_or_default]
    pub is_failure: bool,
    #[prop_or_default]
    pub text: AttrValue,
    /// A challenge's hint, which follows the text.
    #[prop_or_default]
    pub hint: AttrValue,
    /// True if the text is a second, smaller line.
    #[prop_or_default]
    pub is_stacked: bool,
    /// True if the headline and the text are a chapter's title and reason.
    #[prop_or_default]
    pub is_chapter: bool,
    /// True if playback will replace the sentence, so that it must not resize the picture.
    #[prop_or_default]
    pub is_passing: bool,
    /// The buttons.
    #[prop_or_default]
    pub children: Html,
}

impl SentenceProps {
    pub fn new(tone: Tone, headline: String, text: String) -> Self {
        Self { tone, headline: headline.into(), text: text.into(), ..Self::default() }
    }

    /// Makes this the sentence of a win or a miss.
    pub fn judged(self, is_solved: bool, language: Language) -> Self {
        let (tone, answer) =
            if is_solved { (Tone::Solved, SOLVED) } else { (Tone::Missed, NOT_YET) };
        Self { tone, mark: None, answer: answer.say(language).into(), is_stacked: true, ..self }
    }
}

#[component]
pub fn Sentence(props: &SentenceProps) -> Html {
    let page = &use_page_context();
    let mark = props.mark.clone().or_else(|| props.tone.icon());
    let gap = if props.headline.is_empty() { "" } else { page.language.gap() };
    let headline = match props.answer.is_empty() {
        true => html! { &props.headline },
        false => html! {
            <>{ &props.answer }{ gap }<span class={classes!(props.is_failure.then_some("is-failing"))}>{ &props.headline }</span></>
        },
    };
    // A Chinese character is as wide as two letters.
    let letters = props.headline.chars().chain(props.text.chars());
    let width: usize = letters.map(|it| if it.is_ascii() { 1 } else { 2 }).sum();
    let is_result = !matches!(props.tone, Tone::Watching | Tone::Missed | Tone::Solved);
    let class = classes!(
        "sentence",
        props.tone.class(),
        props.is_stacked.then_some("is-stacked"),
        (is_result && width > MAX_WIDTH_BESIDE_BUTTON).then_some("is-long"),
        props.is_chapter.then_some("is-chapter"),
        props.is_passing.then_some("is-passing")
    );
    html! {
        <div {class}>
            <span class="sentence-mark" aria-hidden="true">{ mark.unwrap_or_default() }</span>
            <>{ props.chip.clone() }</>
            <p tabindex="0" aria-atomic="true">
                <b>{ headline }</b>{ gap }<span>{ with_code(&props.text) }</span>
                if !props.hint.is_empty() { <span class="is-hint">{ &props.hint }</span> }
            </p>
            <div class="sentence-buttons" aria-live="off">{ props.children.clone() }</div>
        </div>
    }
}
