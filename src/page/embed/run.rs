//! Fills the card of an embedded run.

use super::attack::explain_failure;
use super::{EmbedContext, EmbedControls, EmbedParts, NARROW_WIDTH, YOUR_TURN};
use crate::components::fitted::look;
use crate::components::sentence::Sentence;
use crate::components::{command_button, icons, session_button};
use crate::figure::evidence::evidence;
use crate::figure::faults::fault_lines;
use crate::figure::picture::{PictureTab, picture_tabs, render_picture};
use crate::figure::what_ifs::what_if_comparison;
use crate::run::gestures::figure_hints;
use crate::run::narration::wording;
use crate::screen::card;
use crate::screen::sentence::run_button;
use crate::screen::track::{play_button, run_track, speed_button, undo_button};
use crate::session::SessionHandle;
use crate::state::narration::{Button, Buttons, Line, Place, narrate};
use crate::state::{IdentityRc, PageState};
use crate::texts;
use bivalent_wire::link::figure::{CaptionPause, Figure, FigureViews};
use bivalent_wire::link::what_if::Offer;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::Phrase;
use bivalent_wire::{Command, RunView, StepNote, Story, phrase};
use std::ops::RangeInclusive;
use yew::prelude::*;

const HINT: Phrase = phrase!("Change the run from here.", "从这一步起改变运行。");
const GESTURE_HINT: Phrase = phrase!(
    "In the network view, crash a process or drop a message.",
    "在网络视图中，让一个进程崩溃，或者丢弃一条消息。"
);
const SEND_HINT: Phrase = phrase!(
    "Drag from one line to another to send a message.",
    "从一条线拖到另一条线，即可发送消息。"
);
const BIT_HINT: Phrase = phrase!("Click a bit to flip it.", "点击一个比特，即可翻转它。");
const TRACE_HINT: Phrase =
    phrase!("Drag an arrowhead to delay its message.", "拖动箭头的尖端，可以延迟这条消息。");

/// The height in pixels that a frame needs for one picture above another.
const MIN_STACKED_HEIGHT: f64 = 700.0;

/// Returns the pictures that the player showed, or else the author's, or else the usual ones.
fn own_views(embed: &EmbedContext<'_>, view: &RunView) -> FigureViews {
    let played = embed.options.played_views;
    // An older player names only the first of two pictures.
    let named = played.filter(|it| it.second.is_some()).or(embed.figure.views()).or(played);
    let chosen = named.or(embed.usual_views).into_iter().flat_map(FigureViews::iter);

    let mut usable = chosen.filter(|it| *it == ViewKind::History || it.is_available(view));
    let first = usable.next().unwrap_or_else(|| ViewKind::default_for(view));
    FigureViews { first, second: usable.next() }
}

/// Returns the tabs, and the pictures that are shown.
fn arrange(
    embed: &EmbedContext<'_>,
    view: &RunView,
    own: FigureViews,
    tab: &PictureTab,
) -> (Html, Vec<ViewKind>) {
    let (options, language) = (embed.options, embed.state.language);
    let all: Vec<ViewKind> = own.iter().collect();
    // Without a player before it, a frame on a phone has the height of one picture. So has a low
    // frame that cannot grow.
    let is_low = options.is_plain && embed.height < MIN_STACKED_HEIGHT;
    let fits_both = embed.width > NARROW_WIDTH && (own.are_side_by_side(view) || !is_low);
    let has_room = options.is_invited || fits_both;
    let mut tabbed = if has_room { vec![own.first] } else { all.clone() };
    // Only the network has all the actions.
    if !options.readonly && !own.contains(ViewKind::Network) {
        tabbed.push(ViewKind::Network);
    }

    let story = embed.story.filter(|_| !has_room);
    let evidence = story.and_then(|story| evidence(&all, story, view));
    let (tabs, chosen) = picture_tabs(&tabbed, tab, evidence, view, language);
    (tabs, if has_room && chosen == [own.first] { all } else { chosen })
}

/// Returns the captions of the track. A prepared run may play on beyond the end of its story.
fn captions(view: &RunView, story: Option<&Story>) -> Vec<StepNote> {
    let narrated = story.filter(|_| Story::has_actions(view) && view.notes.is_empty());
    narrated.map_or_else(|| Figure::captions_of(view), |story| story.captions.clone())
}

/// Returns the figure of the link as the embed plays it: with its captions, its stops and its end.
pub fn authors_figure(state: &PageState, figure: &Figure, story: Option<&Story>) -> Figure {
    Figure {
        captions: state.run_view().map_or_default(|view| captions(view, story)),
        stops: story.map_or_default(Story::stop_steps),
        to: state.embedded_end(),
        ..figure.clone()
    }
}

/// Returns the figure that plays the open what-if from its fork, until the reader changes it.
pub fn what_if_figure(state: &PageState) -> Option<Figure> {
    state.run_view().filter(|view| !view.script.is_changed)?;
    let alternative = state.figure.alternative()?;
    Some(Figure {
        from: Some(alternative.what_if.fork).filter(|fork| *fork < alternative.end),
        to: Some(alternative.end),
        pause: CaptionPause::Seconds(0),
        ..Figure::default()
    })
}

pub fn run_parts(
    embed: &EmbedContext<'_>,
    view: &IdentityRc<RunView>,
    tab: &PictureTab,
) -> EmbedParts {
    let EmbedContext { state, figure, options, .. } = *embed;
    let language = state.language;
    let own = own_views(embed, view);
    let (tabs, shown) = arrange(embed, view, own, tab);
    let look = look(state, &Vec::from_iter(own.iter()), &shown);

    // The captions may give away the answer.
    let is_asking = state.course.has_unanswered_question();
    let mut captions = captions(view, embed.story);
    captions.retain(|caption| {
        caption.step >= figure.from.unwrap_or(0) && (!is_asking || caption.step <= view.step)
    });

    // Like its recorded figure, a failed run names only the property that fails.
    let failed = embed.story.and_then(|story| story.failed_property.clone());
    let properties = figure.properties.clone().or(failed.map(|name| vec![name]));
    EmbedParts {
        faults: fault_lines(view.off_rule.as_ref(), &view.other_bugs(), language),
        tabs,
        has_one_row: options.is_plain && embed.width <= NARROW_WIDTH,
        pictures: shown.iter().map(|it| render_picture(state, view, *it, look)).collect(),
        is_side_by_side: own.are_side_by_side(view) && embed.width > NARROW_WIDTH,
        hints: html! { if !options.readonly { { figure_hints(&shown, view, language) } } },
        properties: card::properties(state, view, &Figure { properties, ..figure.clone() }),
        caption: sentence(embed, view, &captions).unwrap_or_default(),
        warnings: view.warnings.clone(),
        controls: match options.controls {
            EmbedControls::None => Html::default(),
            _ => controls(embed, view, &captions),
        },
    }
}

fn sentence(embed: &EmbedContext<'_>, view: &RunView, captions: &[StepNote]) -> Option<Html> {
    let EmbedContext { page, state, options, .. } = *embed;
    let told = embed.story.and_then(|story| story.with_own_outcome(view));
    let view = told.as_ref().unwrap_or(view);
    let is_at_offers = state.figure.invitation.as_ref().is_some_and(|it| it.step == view.step);
    let place = Place {
        captions,
        section: None,
        buttons: if options.readonly { Buttons::None } else { Buttons::OfRun },
        is_invited: is_at_offers && (embed.is_authors || view.trace.is_some()),
        broken_fix: options.attacked.and_then(|check| explain_failure(view, check)),
    };
    match narrate(state, view, place) {
        (Line::Comparison, _) => what_if_comparison(state),
        (Line::Invitation, _) => invitation(embed, view),
        (line, button) => {
            // The outcome of a reader's move stays while an endless run plays on, so it gets its room.
            let stays = matches!(line, Line::Outcome(_)) && !embed.is_authors;
            let is_passing = state.playback.is_passing() && !stays;
            let children = run_button(&page.session, view, button);
            Some(html! { <Sentence {is_passing} {children} ..wording(state, view, &line) /> })
        }
    }
}

/// Renders the interventions that "Try it yourself" offers.
fn invitation(embed: &EmbedContext<'_>, view: &RunView) -> Option<Html> {
    let invitation = embed.state.figure.invitation.as_ref()?;
    let language = embed.state.language;
    let grid = view.grid.iter().filter(|_| own_views(embed, view).contains(ViewKind::Grid));
    let mut cells = grid.flat_map(|grid| &grid.groups).flat_map(|group| &group.cells);
    let hint = if view.trace.is_some() {
        TRACE_HINT
    } else if cells.any(|cell| cell.click.is_some()) {
        BIT_HINT
    } else if view.screen.pictures == [ViewKind::Diagram] {
        SEND_HINT
    } else if invitation.offers.is_empty() {
        GESTURE_HINT
    } else {
        HINT
    };
    let button = |offer: &Offer| {
        let accepted = offer.clone();
        let accept = move |session: &SessionHandle| session.accept_offer(&accepted);
        let label = html! { <>{ &offer.label }<small>{ &offer.difference }</small></> };
        session_button(&embed.page.session, "button what-if offer", label, accept)
    };

    // The invitation has gone back from the failure that the reader has just seen.
    let fails = view.script.violation.is_some() && !embed.state.restoring_settings().is_empty();
    Some(html! {
        <Sentence headline={YOUR_TURN.say(language)} text={hint.say(language)}>
            { for invitation.offers.iter().map(button) }
            { run_button(&embed.page.session, view, fails.then_some(Button::ReplayWithRule)) }
        </Sentence>
    })
}

/// Renders the track, with the buttons that the attribute `controls` asks for.
fn controls(embed: &EmbedContext<'_>, view: &RunView, captions: &[StepNote]) -> Html {
    let (session, language) = (&embed.page.session, embed.state.language);
    let steps = range(embed, view);
    let (first, last) = (*steps.start(), *steps.end());
    let (is_first, is_last) = (view.step <= first, view.step >= last);
    let is_over = view.quiescent || (is_last && embed.played_end.is_some());
    let is_full = embed.options.controls == EmbedControls::Full;
    let can_act = !embed.options.readonly;
    let button =
        |icon, label, command, is_off| command_button(embed.page, icon, label, command, is_off);
    html! {
        <>
            { play_button(session, language) }
            if is_full { { button(icons::skip_to_start(), texts::FIRST_STEP_LABEL, Command::Seek { step: first }, is_first) } }
            { button(icons::step_back(), texts::STEP_BACK_LABEL, Command::Back { steps: 1 }, is_first) }
            { button(icons::step_forward(), texts::STEP_FORWARD_LABEL, Command::Step { steps: 1 }, is_over) }
            if is_full { { button(icons::skip_to_end(), texts::LATEST_STEP_LABEL, Command::Seek { step: last }, is_last) } }
            { run_track(session, view, steps, captions) }
            if can_act && (is_full || view.script.is_changed) { { undo_button(session, view, language) } }
            if can_act && is_full { { button(icons::redo(), texts::REDO_LABEL, Command::Redo, !view.can_redo) } }
            if is_full || (can_act && view.script.is_changed) { { speed_button(session, embed.state.playback.speed, language) } }
        </>
    }
}

/// Returns the steps of the track.
fn range(embed: &EmbedContext<'_>, view: &RunView) -> RangeInclusive<u32> {
    let is_over_early = view.steps < view.target;
    let last = match embed.played_end {
        Some(end) if !is_over_early => end,
        // The steps ahead could give away the answer to a question.
        _ if is_over_early || embed.state.course.open_question.is_some() => view.steps,
        _ => view.ends.timeline,
    };
    embed.figure.from.unwrap_or(0).min(view.step)..=last.max(view.step)
}
