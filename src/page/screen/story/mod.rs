//! A shared link that tells a story: the simple screen with the author's title, picture and what-ifs.

mod frames;
mod picture;

use self::frames::{Frames, last_frame, use_frames};
use self::picture::{StoryPicture, captions_of};
use super::card::{self, Card};
use super::play::action_row;
use super::track::{Track, play_toggle, run_track};
use crate::components::sentence::Sentence;
use crate::context::use_page_context;
use crate::figure::playback::use_figure_playback;
use crate::figure::verdict_chip;
use crate::figure::what_ifs::{what_if_buttons, what_if_comparison};
use crate::shell::header::use_tab_title;
use crate::shell::run_layout::LayoutProps;
use crate::state::outcome::blocked_property;
use crate::state::{Document, PageState};
use bivalent_wire::figure::Figure;
use bivalent_wire::what_if::Ending;
use bivalent_wire::words::property_name;
use bivalent_wire::{Command, StepNote, Stop, VerdictStatus, say};
use std::rc::Rc;
use yew::prelude::*;

#[component]
pub fn Story(LayoutProps { state }: &LayoutProps) -> Html {
    let page = &use_page_context();
    let (session, language) = (&page.session, page.language);
    let mut figure = state.open_figure();
    let end = state.figure_end(&figure);
    figure.to = Some(end);
    let fork = state.figure.alternative().map(|it| it.what_if.fork);
    let played = Figure { from: fork.or(figure.from), ..figure.clone() };
    let playback = use_figure_playback(session, state, Some(Rc::new(played)));

    // The picture needs the whole run. A link without a title then returns to its own step.
    let step = state.run_view().map(|view| match figure.title {
        Some(_) => figure.poster.unwrap_or(end),
        None => view.step,
    });
    use_effect_with((session.clone(), language), move |(session, _)| {
        session.pause();
        for step in step.into_iter().flat_map(|step| [end, step]) {
            session.send_request(Command::Seek { step });
        }
    });
    let (title, about) = heading(state, &figure);
    use_tab_title(Some(format!("{title} · Bivalent")));

    let last = state.document.as_ref().map_or(0, last_frame);
    let frames = use_frames(state.scenario_url().cloned(), last);
    let (frame, set_frames) = (frames.current, frames.setter());
    let is_running = playback.is_running || frames.is_playing;
    let has_played = use_mut_ref(|| false);
    let (playing, start) = (session.clone(), fork.or(figure.from).unwrap_or(0));
    let play = move |()| match has_played.replace(true) || playback.is_running {
        _ if step.is_none() => frames.set(frames.toggled(start)),
        true => playback.toggle(),
        false => playing.play_from(Some(start)),
    };
    let play = play_toggle(is_running, language, Callback::from(play));
    let (bugs, warnings) = match &state.document {
        Some(Document::Run(view)) => (&view.broken_rules[..], &view.warnings[..]),
        Some(Document::Overlay(it)) => (&it.view.broken_rules[..], &it.view.warnings[..]),
        _ => Default::default(),
    };
    let whole = state.figure.whole.as_ref().or(state.run_view());
    let captions = whole.map_or_else(|| figure.captions.clone(), |run| captions_of(run, &figure));
    let can_act = state.fits_simple_screen() && state.is_free_play();
    let picture = html! { <StoryPicture state={state.clone()} figure={figure.clone()} captions={captions.clone()} {frame} /> };
    let mut card = Card {
        tools: bugs.iter().map(|bug| html! { <p class="broken-rule">{ &bug.title }</p> }).collect(),
        pictures: card::picture(picture, !can_act),
        warnings: warnings.to_vec(),
        ..Card::default()
    };
    if let Some(view) = state.run_view() {
        let steps = figure.from.unwrap_or(0).min(view.step)..=end.min(view.steps).max(view.step);
        card.properties = card::properties(state, view, &figure);
        card.sentence = card::search_or(state, card::sentence(session, view, &captions, can_act));
        card.track = html! { <>{ play }{ run_track(session, view, steps, &captions) }</> };
    } else {
        let stops: Vec<u32> = captions.iter().map(|caption| caption.step.min(last)).collect();
        let onseek = move |to| set_frames.set(Frames::at(to, last, false));
        card.properties = verdicts(state, &figure).into_iter().map(verdict_chip).collect();
        card.sentence =
            what_if_comparison(state).unwrap_or_else(|| frame_caption(&captions, frame));
        card.track = html! { if last > 0 { { play }<Track steps={0..=last} step={frame.unwrap_or(last)} {stops} {onseek} /> } };
    }
    html! {
        <main class="screen story">
            { super::heading(&title, "", language) }
            <p class="screen-about">{ about }</p>
            { card.render() }
            <ol class="hidden">{ for captions.iter().map(|caption| html! { <li>{ &caption.text }</li> }) }</ol>
            if let Some(view) = state.run_view().filter(|_| can_act) {
                { action_row(page, state, view) }
            } else {
                <div class="screen-actions">{ what_if_buttons(session, state) }</div>
            }
        </main>
    }
}

/// Renders the caption of a frame of a history or a large overlay; `None` is the last frame.
fn frame_caption(captions: &[StepNote], frame: Option<u32>) -> Html {
    let current = captions.iter().rposition(|it| frame.is_none_or(|frame| it.step <= frame));
    let mark = current.map(|index| Html::from(Stop::letter(index)));
    let text = current.map(|index| captions[index].text.clone()).unwrap_or_default();
    html! { if !captions.is_empty() { <Sentence {mark} {text} /> } }
}

/// Returns the title and the sentence: the author's, else a violation's cause, else the scenario's.
fn heading(state: &PageState, figure: &Figure) -> (String, String) {
    let language = state.language;
    let (title, about) = match &state.document {
        Some(Document::Run(view)) => match &view.script.violation {
            Some(violation) => {
                let (algorithm, property) =
                    (&view.algorithm, property_name(language, &violation.property));
                let title = match &violation.cause {
                    Some(cause) => say!(language, "{algorithm}: {cause}", "{algorithm}：{cause}"),
                    None => say!(
                        language,
                        "{algorithm}: {property} is violated",
                        "{algorithm}：违反{property}"
                    ),
                };
                (title, violation.explanation.replace('`', ""))
            }
            None if let Some(property) =
                blocked_property(state.figure.whole.as_ref().unwrap_or(view)) =>
            {
                let (algorithm, name) = (&view.algorithm, property_name(language, &property.title));
                let title = say!(
                    language,
                    "{algorithm}: {name} is impossible",
                    "{algorithm}：{name}已无法实现"
                );
                (title, property.why.clone())
            }
            None => (view.title.clone(), view.about.clone()),
        },
        Some(Document::Overlay(it)) => (it.view.title.clone(), it.view.about.clone()),
        Some(Document::History(view)) => {
            (view.title.clone(), view.lanes.first().map_or(&view.about, |it| &it.why).clone())
        }
        None => Default::default(),
    };
    let about = match state.figure.alternative() {
        Some(alternative) => alternative.endings[1].text.clone(),
        None => figure.about.clone().unwrap_or(about),
    };
    (figure.title.clone().unwrap_or(title), about)
}

/// Returns the verdicts of a history or a large overlay.
fn verdicts(state: &PageState, figure: &Figure) -> Vec<(VerdictStatus, String)> {
    match &state.document {
        Some(Document::History(view)) => {
            let all = Ending::of_history(view, figure).properties.into_iter();
            all.filter(|it| figure.shows(&it.name)).map(|it| (it.verdict, it.title)).collect()
        }
        Some(Document::Overlay(overlay)) => {
            let shown = overlay.view.lanes.iter().filter(|it| figure.shows(&it.name));
            shown.map(|it| (it.status, it.title.clone())).collect()
        }
        Some(Document::Run(_)) | None => Vec::new(),
    }
}
