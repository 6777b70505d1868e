//! A shared link that tells a story: the simple screen with its title, pictures and what-ifs.

mod challenge;
mod forecast;
mod frames;
mod picture;
mod start;

use self::challenge::{Attribution, StoryChallenge};
use self::forecast::forecast;
use self::frames::{Frames, last_frame, use_frames};
use self::picture::StoryPicture;
use self::start::use_original_story;
use super::card::{self, Card};
use super::chapters::chapter_row;
use super::play::action_row;
use super::sentence::sentence;
use super::track::{Track, play_toggle, run_track};
use crate::components::StateProps;
use crate::components::fitted::look;
use crate::components::sentence::Sentence;
use crate::context::use_page_context;
use crate::figure::evidence::evidence;
use crate::figure::faults::fault_lines;
use crate::figure::picture::{picture_tabs, use_picture_tab};
use crate::figure::playback::use_figure_playback;
use crate::figure::shared::ShownPictures;
use crate::figure::story::use_story;
use crate::figure::verdict_chip;
use crate::figure::what_ifs::{what_if_buttons, what_if_comparison};
use crate::platform::viewport::{use_is_narrow_layout, use_is_upright_tablet};
use crate::shell::header::use_tab_title;
use crate::state::narration::{Buttons, Place};
use crate::state::remark::Mark;
use crate::state::{Document, PageState};
use bivalent_wire::link::figure::{Figure, FigureViews};
use bivalent_wire::link::what_if::Ending;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::capitalize;
use bivalent_wire::{StepNote, Stop, StopKind, Story, VerdictStatus};
use std::rc::Rc;
use yew::prelude::*;

#[component]
pub fn StoryPage(StateProps { state }: &StateProps) -> Html {
    let page = &use_page_context();
    let (session, language) = (&page.session, page.language);
    let original = use_original_story(page, state);
    let alternative = state.figure.alternative();
    let changed_run = alternative.filter(|_| original.is_some());
    let changed =
        use_story(page, changed_run.map(|it| it.link.clone()), changed_run.map(|it| it.end));
    let story = changed.filter(|_| alternative.is_some()).or(original.clone());
    let mut figure = state.open_figure();
    if let Some((story, original)) = story.as_ref().zip(original) {
        figure = story.complete(figure);
        figure.set_views(senders_views(state).unwrap_or(original.views()));
    }
    let end = alternative.map(|it| it.end).or(figure.to).unwrap_or(0);
    figure.to = Some(if story.is_some() { end } else { 0 });
    let fork = alternative.map(|it| it.what_if.fork);
    let played = Figure { from: fork.or(figure.from), ..figure.clone() };
    use_figure_playback(session, state, Some(Rc::new(played)));

    let is_run = state.run_view().is_some();
    let challenge = StoryChallenge::addressed(page);
    let (title, about) = match &challenge {
        // The title of a history would call it the reader's own.
        Some(challenge) if !is_run => {
            (figure.title.clone().unwrap_or_else(|| challenge.title().to_owned()), String::new())
        }
        _ => heading(state, &figure),
    };
    use_tab_title(Some(format!("{title} · Bivalent")));

    let last = state.document.as_ref().map_or(0, last_frame);
    let frames = use_frames(state.scenario_url().cloned(), last);
    let (frame, set_frames) = (frames.current, frames.setter());
    let is_running = !state.playback.is_paused() || frames.is_playing;
    let views = pictures(state, &figure);
    // A phone has room for one picture. The sentence would cut the second.
    let (is_narrow, is_upright) = (use_is_narrow_layout(), use_is_upright_tablet());
    let tab = use_picture_tab();
    let (tabs, shown) = match state.run_view().filter(|_| is_narrow && !is_upright) {
        Some(run) => {
            let evidence = story.as_ref().and_then(|story| evidence(&views, story, run));
            picture_tabs(&views, &tab, evidence, run, language)
        }
        None => (Html::default(), views.clone()),
    };

    let has_played = use_mut_ref(|| false);
    if is_run && story.is_none() {
        return html! { <main class="screen" aria-busy="true" /> };
    }
    let (playing, start) = (session.clone(), fork.or(figure.from).unwrap_or(0));
    let play = move |()| match has_played.replace(true) || is_running {
        _ if !is_run => frames.set(frames.toggled(start)),
        true => playing.toggle_playback(),
        false => playing.play_from(Some(start)),
    };
    let play = play_toggle(is_running, language, Callback::from(play));
    let (bugs, warnings) = match &state.document {
        Some(Document::Run(view)) if let Some(story) = &story => {
            (&story.bugs[..], &view.warnings[..])
        }
        Some(Document::Overlay(it)) => (&it.view.broken_rules[..], &it.view.warnings[..]),
        _ => Default::default(),
    };
    let captions = figure.captions.clone();
    let bands = story.as_deref().map_or_default(bands);
    let can_act = state.fits_simple_screen() && state.plays_to_outcome();
    let look = look(state, &views, &shown);
    let picture = |view| {
        let content = html! { <StoryPicture state={state.clone()} figure={figure.clone()} {view} {look} bands={bands.clone()} {frame} /> };
        // An inert diagram would hide its list of messages from screen readers.
        let lists_messages = matches!(view, ViewKind::Diagram | ViewKind::Phases);
        card::picture(content, !can_act && !lists_messages)
    };
    let rule = state.run_view().and_then(|view| view.off_rule.as_ref());
    let mut card = Card {
        tools: tabs,
        pictures: shown.into_iter().map(picture).collect(),
        warnings: warnings.to_vec(),
        ..Card::default()
    };
    if let Some(view) = state.run_view() {
        let steps = figure.from.unwrap_or(0).min(view.step)..=end.min(view.steps).max(view.step);
        card.properties = card::properties(state, view, &figure);
        let told = story.as_ref().and_then(|story| story.with_own_outcome(view));
        let told = told.as_ref().unwrap_or(view);
        // The button of a challenge takes the place of the outcome's.
        let has_button = (can_act && challenge.is_none()) || state.fails_without_rule();
        let buttons = if has_button { Buttons::OfRun } else { Buttons::None };
        let place = Place { captions: &captions, buttons, ..Place::default() };
        card.sentence = sentence(session, told, place);
        card.chapters = chapter_row(session, told, &captions);
        card.track = html! { <>{ play }{ run_track(session, view, steps, &captions) }</> };
    } else {
        let stops = Mark::lettered(captions.iter().map(|caption| caption.step.min(last)));
        let onseek = move |to| set_frames.set(Frames::at(to, last, false));
        card.properties = verdicts(state, &figure).into_iter().map(verdict_chip).collect();
        card.sentence =
            what_if_comparison(state).unwrap_or_else(|| frame_caption(&captions, frame));
        card.track = html! { if last > 0 { { play }<Track steps={0..=last} step={frame.unwrap_or(last)} {stops} {onseek} /> } };
    }
    if let Some(challenge) = challenge.clone() {
        card.sentence = html! { <>{ card.sentence }{ challenge.invitation(page) }</> };
    }
    html! {
        <main class="screen story">
            { super::heading(&title, "", language) }
            if let Some(challenge) = challenge { <Attribution ..challenge /> }
            if !about.is_empty() { <p class="screen-about">{ about }</p> }
            if let Some(story) = story.as_ref().filter(|_| alternative.is_none()) {
                { forecast(session, story, language) }
            }
            { fault_lines(rule, bugs, language) }
            { card.render() }
            <ShownPictures pictures={views} />
            <ol class="hidden">{ for captions.iter().map(|caption| html! { <li>{ &caption.text }</li> }) }</ol>
            if let Some(view) = state.run_view().filter(|_| can_act) {
                { action_row(page, state, view) }
            } else {
                <div class="screen-actions">{ what_if_buttons(session, state) }</div>
            }
        </main>
    }
}

/// Returns the figure's pictures. An overlay's route stands beside its ring, unless the link names views.
fn pictures(state: &PageState, figure: &Figure) -> Vec<ViewKind> {
    let second = match state.run_view() {
        Some(run) if run.overlay.is_some() && state.open_figure().view.is_none() => {
            Some(ViewKind::Route)
        }
        Some(_) => figure.second_view,
        None => None,
    };
    [figure.view.unwrap_or_default()].into_iter().chain(second).collect()
}

/// Returns the pictures that the link's sender saw, if they are known. Only *Share* writes them into
/// the link, and many people copy the address instead, so an opening has those of free play.
fn senders_views(state: &PageState) -> Option<FigureViews> {
    state.open_figure().views().or_else(|| {
        let run = state.run_view().filter(|run| run.screen.is_opening)?;
        FigureViews::among(&run.screen.pictures, run)
    })
}

/// Returns the captions for a diagram's margin, where a derived stop has room only for its title.
fn bands(story: &Story) -> Vec<StepNote> {
    let shorten = |caption: &StepNote| {
        let mut derived = story.stops.iter().filter(|stop| stop.kind != StopKind::Caption);
        let title = derived.find(|stop| stop.note() == *caption).map(|stop| &stop.title);
        StepNote { step: caption.step, text: title.unwrap_or(&caption.text).clone() }
    };
    story.captions.iter().map(shorten).collect()
}

/// Renders the caption of a frame of a history or a large overlay; `None` is the last frame.
fn frame_caption(captions: &[StepNote], frame: Option<u32>) -> Html {
    let current = captions.iter().rposition(|it| frame.is_none_or(|frame| it.step <= frame));
    let mark = current.map(|index| Html::from(Stop::letter(index)));
    let text = current.map_or_default(|index| captions[index].text.clone());
    html! { if !captions.is_empty() { <Sentence {mark} {text} /> } }
}

/// Returns the title and the sentence: the figure's, else the scenario's.
fn heading(state: &PageState, figure: &Figure) -> (String, String) {
    let title = state.document.as_ref().map_or("", Document::title);
    let about = match &state.document {
        Some(Document::Run(view)) if !Story::has_actions(view) => view.about.clone(),
        Some(Document::Overlay(it)) => it.view.about.clone(),
        Some(Document::History(view)) => {
            capitalize(view.verdict_in(figure).map_or(&view.about, |it| &it.why))
        }
        Some(Document::Run(_)) | None => String::new(),
    };
    let about = match state.figure.alternative() {
        Some(alternative) => alternative.endings[1].text.clone(),
        None => figure.about.clone().unwrap_or(about),
    };
    (figure.title.as_deref().unwrap_or(title).to_owned(), about)
}

/// Returns the verdicts of a history or a large overlay.
fn verdicts(state: &PageState, figure: &Figure) -> Vec<(VerdictStatus, String)> {
    match &state.document {
        Some(Document::History(view)) => {
            let all = Ending::of_history(view, figure).properties.into_iter();
            let is_violated =
                view.verdict_in(figure).is_some_and(|it| it.status == VerdictStatus::Violated);

            // Beside a violation, an open question says nothing.
            let all = all.filter(|it| !is_violated || it.verdict != VerdictStatus::Unknown);
            all.filter(|it| figure.shows(&it.name)).map(|it| (it.verdict, it.title)).collect()
        }
        Some(Document::Overlay(overlay)) => {
            let shown = overlay.view.properties.iter().filter(|it| figure.shows(&it.name));
            shown.map(|it| (it.status, it.title.clone())).collect()
        }
        Some(Document::Run(_)) | None => Vec::new(),
    }
}
