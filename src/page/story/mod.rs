//! The page of a shared link that tells a story: a title, one sentence, the whole picture and one
//! play button.

mod frames;
mod picture;

use self::frames::{Frames, last_frame, use_frames};
use self::picture::StoryPicture;
use crate::components::{HomeLink, icons};
use crate::context::use_page_context;
use crate::figure::playback::use_figure_playback;
use crate::figure::what_ifs::{what_if_buttons, what_if_comparison};
use crate::figure::{run_verdicts, verdict_chip};
use crate::platform::browser;
use crate::shell::header::language_button;
use crate::shell::run_layout::LayoutProps;
use crate::state::outcome::blocked_property;
use crate::state::{Document, PageState};
use crate::texts;
use bivalent_wire::figure::Figure;
use bivalent_wire::what_if::Ending;
use bivalent_wire::words::{Phrase, property_name};
use bivalent_wire::{Command, VerdictStatus, phrase, say};
use std::rc::Rc;
use yew::prelude::*;

const OPEN: Phrase = phrase!("Open in the playground", "打开完整版");

#[component]
pub fn StoryPage(LayoutProps { state }: &LayoutProps) -> Html {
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
    use_effect_with(format!("{title} · Bivalent"), |title| {
        browser::document().inspect(|document| document.set_title(title));
    });

    let last = state.document.as_ref().map_or(0, last_frame);
    let frames = use_frames(state.scenario_url().cloned(), last);
    let (frame, seeking, set_frames) = (frames.current, session.clone(), frames.setter());
    let onseek = Callback::from(move |to| match step {
        Some(_) => seeking.seek(to),
        None => set_frames.set(Frames::at(to, last, false)),
    });
    let (icon, label) = match playback.is_running || frames.is_playing {
        true => (icons::pause(), texts::PAUSE_LABEL),
        false => (icons::play(), texts::PLAY_LABEL),
    };
    let has_played = use_mut_ref(|| false);
    let (playing, start) = (session.clone(), fork.or(figure.from).unwrap_or(0));
    let play = move |_| match has_played.replace(true) || playback.is_running {
        _ if step.is_none() => frames.set(frames.toggled(start)),
        true => playback.toggle(),
        false => playing.play_from(Some(start)),
    };
    let (bugs, warnings) = match &state.document {
        Some(Document::Run(view)) => (&view.broken_rules[..], &view.warnings[..]),
        Some(Document::Overlay(it)) => (&it.view.broken_rules[..], &it.view.warnings[..]),
        _ => Default::default(),
    };
    let leaving = session.clone();
    html! {
        <>
            <header class="top story-top">
                <HomeLink />
                { language_button(session, language) }
                <button type="button" class="button" onclick={move |_| leaving.leave_story()}>
                    { OPEN.say(language) }{ icons::step_forward() }
                </button>
            </header>
            <main class="story">
                <div class="story-head">
                    <h1 tabindex="-1">{ title }</h1>
                    <p>{ about }</p>
                    if step.is_some() || last > 0 {
                        <button type="button" class="button primary story-play" onclick={play}>{ icon }{ label.say(language) }</button>
                    }
                </div>
                { for warnings.iter().map(|warning| html! { <p class="warning">{ warning }</p> }) }
                <div class="story-card">
                    <StoryPicture state={state.clone()} figure={figure.clone()} {frame} {onseek} />
                    <div class="story-foot">
                        if let Some(view) = state.run_view().filter(|view| bugs.is_empty() && !view.lanes.is_empty()) {
                            <p class="quiet">{ &view.algorithm }</p>
                        }
                        { for bugs.iter().map(|bug| html! { <p>{ &bug.title }</p> }) }
                        { for verdicts(state, &figure).into_iter().map(verdict_chip) }
                    </div>
                </div>
                <div class="story-what-ifs">{ what_if_buttons(session, state) }{ what_if_comparison(state) }</div>
            </main>
        </>
    }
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

fn verdicts(state: &PageState, figure: &Figure) -> Vec<(VerdictStatus, String)> {
    match &state.document {
        Some(Document::Run(view)) => run_verdicts(state, figure, view),
        Some(Document::History(view)) => {
            let all = Ending::of_history(view, figure).properties.into_iter();
            all.filter(|it| figure.shows(&it.name)).map(|it| (it.verdict, it.title)).collect()
        }
        Some(Document::Overlay(overlay)) => {
            let shown = overlay.view.lanes.iter().filter(|it| figure.shows(&it.name));
            shown.map(|it| (it.status, it.title.clone())).collect()
        }
        None => Vec::new(),
    }
}
