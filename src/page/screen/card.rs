//! The card: gestures and properties, the pictures, the sentence and the track.

use super::challenge::HistoryDiagram;
use crate::components::Tabs;
use crate::components::fitted::look;
use crate::context::use_page_context;
use crate::figure::shared::ShownPictures;
use crate::platform::location;
use crate::platform::viewport::{use_is_narrow_layout, use_is_upright_tablet};
use crate::rules::{Rules, struck_clause};
use crate::run::gestures::gesture_hints;
use crate::run::legend::legend;
use crate::run::menu::floating::floating_menu;
use crate::run::panel::PanelRenderer;
use crate::run::properties::MainProperties;
use crate::state::outcome::is_result_ahead;
use crate::state::{IdentityRc, PageState, Screen, tab_title};
use bivalent_wire::intervention::{CrashRetention, parse_crash_semantics};
use bivalent_wire::link::figure::Figure;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::Phrase;
use bivalent_wire::{ChallengeView, Gesture, RunView, phrase};
use yew::prelude::*;

pub const VIEWS: Phrase = phrase!("Views", "视图");
const CRASH_DESTROYS: Phrase = phrase!(
    "A crash destroys the sender's messages in flight.",
    "发送方一崩溃，还在路上的消息也会丢失。"
);

/// The parts of a card, from top to bottom. Any of them may be empty.
#[derive(Default)]
pub struct Card {
    pub class: Classes,
    /// The tabs and the hints.
    pub tools: Html,
    pub properties: Html,
    /// One or two results of [`picture`].
    pub pictures: Html,
    pub warnings: Vec<String>,
    pub sentence: Html,
    /// True if screen readers are not told when the sentence changes.
    pub is_silent: bool,
    /// The row of chapters under a result.
    pub chapters: Html,
    pub track: Html,
}

impl Card {
    pub fn render(self) -> Html {
        self.render_beside(None)
    }

    /// Renders the card, with the algorithm's rules as a column at its right.
    fn render_beside(self, rules: Option<Html>) -> Html {
        let warning = |warning: &String| html! { <p class="warning">{ warning }</p> };
        // An embed may play in a loop, which would keep interrupting the article around it.
        let live = (!location::is_embedded()).then_some("polite");
        // Screen readers may miss the first text of a live region that appears together with it. The
        // region therefore waits, empty, beside a silent sentence.
        let (silent, spoken) =
            if self.is_silent { (Some(self.sentence), None) } else { (None, Some(self.sentence)) };
        html! {
            <div class={classes!("card", self.class)}>
                <div class="card-head">
                    <div class="card-tools">{ self.tools }</div>
                    <div class="card-properties">{ self.properties }</div>
                </div>
                <div class="card-pictures">{ self.pictures }</div>
                <div class="card-foot">
                    <div class="card-warnings">{ for self.warnings.iter().map(warning) }</div>
                    if let Some(sentence) = silent { <div class="card-sentence">{ sentence }</div> }
                    <div class={classes!(spoken.is_some().then_some("card-sentence"))} aria-live={live}>{ spoken }</div>
                    <>{ self.chapters }</>
                    <div class="card-track">{ self.track }</div>
                </div>
                if let Some(rules) = rules { <div class="card-rules">{ rules }</div> }
            </div>
        }
    }
}

/// Renders the box of one picture.
pub fn picture(content: Html, is_inert: bool) -> Html {
    html! { <div class="card-picture" inert={is_inert}>{ content }</div> }
}

/// Renders the properties that the figure's author chose, or else the main ones.
pub fn properties(state: &PageState, view: &IdentityRc<RunView>, figure: &Figure) -> Html {
    let is_passing = state.playback.is_passing() && is_result_ahead(view);
    let names = match state.core_properties() {
        Some([]) => return Html::default(),
        Some(names) => Some(names.to_vec()),
        // The opening's own lookup succeeds, so the picture would contradict the verdict.
        None if state.hides_violation() => return Html::default(),
        None => figure.properties.clone(),
    };

    // Another run would lead the reader away from a challenge, a lesson or a story.
    let offers_runs =
        state.screen == Screen::Play && state.plays_to_outcome() && !state.has_challenge();
    let gallery = state.gallery.clone().filter(|_| offers_runs);
    html! {
        <MainProperties view={view.clone()} highlight={state.selection.highlight.clone()}
            {names} {is_passing} {gallery}
            is_inconclusive={state.figure.alternative().is_some_and(|it| it.is_inconclusive)} />
    }
}

/// Returns a warning if the challenge allows crashes, and they destroy messages that have been sent.
pub fn crash_note(challenge: &ChallengeView, view: &RunView) -> Option<Phrase> {
    let is_destructive = parse_crash_semantics(&view.crashes)?.outbound == CrashRetention::Lost;
    (is_destructive && challenge.gestures.contains(&Gesture::Crash)).then_some(CRASH_DESTROYS)
}

/// Returns the position of the picture that a phone opens: the first, until another explains a win.
fn first_tab(state: &PageState, view: &RunView) -> usize {
    let is_won = state.reached_verdict().is_some_and(|verdict| verdict.is_solved);
    // The last click of a guided challenge has its result in the network.
    if !is_won || state.is_guided() {
        return 0;
    }
    let has_history = state.open_challenge().is_some_and(|challenge| challenge.history.is_some());
    let explanation = match state.section_challenge() {
        _ if has_history => ViewKind::History,
        // A lesson's text speaks of the picture in which the reader has acted.
        Some(_) => return 0,
        None => view.opens.0,
    };
    view.screen.pictures.iter().position(|picture| *picture == explanation).unwrap_or(0)
}

#[derive(PartialEq, Properties)]
pub struct RunCardProps {
    pub state: PageState,
    pub view: IdentityRc<RunView>,
    pub pictures: Vec<ViewKind>,
    /// True if the screen shows the grid of the log outside the card.
    #[prop_or_default]
    pub has_log_outside: bool,
    pub sentence: Html,
    #[prop_or_default]
    pub chapters: Html,
    /// The controls of free play above the picture, such as the number of processes.
    #[prop_or_default]
    pub settings: Html,
    #[prop_or_default]
    pub track: Html,
}

/// The card of a run, with any of the workbench's views as its pictures.
#[component]
pub fn RunCard(props: &RunCardProps) -> Html {
    let RunCardProps { state, view, pictures, .. } = props;
    let page = &use_page_context();
    let language = page.language;
    let is_narrow = use_is_narrow_layout();
    let is_upright = use_is_upright_tablet();
    let tab = use_state_eq(|| 0);
    let set_tab = tab.setter();
    let first = first_tab(state, view);
    use_effect_with((pictures.clone(), view.protocol.clone(), first), move |_| set_tab.set(first));

    // A history needs the whole width, and explains the picture above it.
    let history = state.open_challenge().and_then(|challenge| challenge.history.as_deref());
    // Beside a lesson's text, so do bits that are to be clicked.
    let has_bits = state.section_challenge().is_some_and(|it| it.gestures.contains(&Gesture::Bit));
    let is_stacked = is_upright || history.is_some() || has_bits;

    // The text about bits also names the messages that carry them, so neither is behind a tab.
    let has_picture_tabs = is_narrow && !is_upright && !has_bits && pictures.len() > 1;
    let open = if has_picture_tabs && *tab < pictures.len() { *tab } else { 0 };
    let shown = if has_picture_tabs { &pictures[open..=open] } else { &pictures[..] };
    let words: Vec<AttrValue> =
        pictures.iter().map(|picture| tab_title(*picture, view, language).into()).collect();
    let onopen = move |index| tab.set(index);

    let shows_rules = state.card_shows_rules(is_narrow);
    let rules = || html! { <Rules state={state.clone()} is_closable=true /> };
    let is_covered = shows_rules && is_narrow;
    let column = (shows_rules && !is_narrow).then(rules);
    // A clause that is off stays in sight while the rules are closed.
    let has_switches = state.card_has_rules() && state.open_challenge().is_none();
    let shows_clause = has_switches && !shows_rules;

    let mut look = look(state, pictures, shown);
    look.has_log_grid |= props.has_log_outside;
    let renderer =
        PanelRenderer { page, state, latest: view, view, log: &state.log, look, is_narrow };
    let panel = |kind: ViewKind| match history {
        Some(history) if kind == ViewKind::History => {
            html! { <HistoryDiagram history={history.clone()} /> }
        }
        _ => renderer.panel(kind),
    };
    let note = state.open_challenge().and_then(|challenge| crash_note(challenge, view));
    // Beside the phases, the network needs half of the width to name its many messages.
    let has_phases = pictures.contains(&ViewKind::Phases);
    let card = Card {
        class: classes!(
            view.screen.is_wide.then_some(if has_phases { "is-even" } else { "is-wide" }),
            is_covered.then_some("is-covered"),
            is_stacked.then_some("is-upright")
        ),
        tools: html! {
            <>
                if has_picture_tabs { <Tabs label={VIEWS.say(language)} {words} {open} {onopen} /> }
                <>{ props.settings.clone() }</>
                if let Some(challenge) = state.open_challenge() {
                    { legend(challenge, view.overlay.is_some(), language) }
                } else {
                    { for shown.first().map(|first| gesture_hints(*first, view, language)) }
                }
                if let Some(note) = note { <p class="allowed-note">{ note.say(language) }</p> }
            </>
        },
        properties: properties(state, view, &Figure::default()),
        pictures: match is_covered {
            true => picture(rules(), false),
            false => shown.iter().map(|kind| picture(panel(*kind), false)).collect(),
        },
        warnings: view.warnings.clone(),
        sentence: props.sentence.clone(),
        is_silent: false,
        chapters: props.chapters.clone(),
        track: props.track.clone(),
    };
    html! {
        <>
            if shows_clause { { struck_clause(page, state) } }
            { card.render_beside(column) }
            { floating_menu(&page.session, state) }
            <ShownPictures pictures={pictures.clone()} />
        </>
    }
}
