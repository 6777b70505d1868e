//! The parts of an embedded run: its picture, caption, verdicts and controls.

use super::block::WholeDiagram;
use super::{EmbedContext, EmbedControls, EmbedParts, turn};
use crate::components::{IconButton, Tabs, icons, speed_select};
use crate::figure::picture::render_picture;
use crate::figure::playback::{FigurePlayback, end};
use crate::figure::{run_verdicts, verdict_chip};
use crate::run::properties::PropertyList;
use crate::state::{IdentityRc, PropertyHighlight, SelectionAction};
use crate::texts;
use bivalent_wire::figure::Figure;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::Phrase;
use bivalent_wire::{Command, RunView, StepNote, Stop, VerdictStatus, phrase};
use web_sys::HtmlInputElement;
use yew::prelude::*;

const VIEWS: Phrase = phrase!("Views", "视图");

/// `shows_network` is true if the reader left the figure's view for the network, which has the
/// actions.
pub fn run_parts(
    embed: &EmbedContext<'_>,
    view: &IdentityRc<RunView>,
    playback: &FigurePlayback,
    shows_network: &UseStateHandle<bool>,
) -> EmbedParts {
    let EmbedContext { state, figure, options, .. } = *embed;
    let language = state.language;
    let is_usable = |it: &ViewKind| *it == ViewKind::History || it.is_available(view);
    let own = figure.view.filter(is_usable).unwrap_or_else(|| ViewKind::default_for(view));
    let has_tabs = !options.readonly && own != ViewKind::Network;
    let is_network = has_tabs && **shows_network;
    let words = [own, ViewKind::Network].map(|it| AttrValue::from(it.title().say(language)));
    let set_network = shows_network.setter();
    let onopen = Callback::from(move |index: usize| set_network.set(index == 1));
    // The captions may give away the answer.
    let is_asking = state.course.has_unanswered_question();
    let mut captions = Figure::captions_of(view);
    captions.retain(|caption| {
        caption.step >= figure.from.unwrap_or(0) && (!is_asking || caption.step <= view.step)
    });
    let current = captions.iter().rposition(|caption| caption.step <= view.step);
    let current = current.filter(|index| embed.is_authors || captions[*index].step == view.step);
    let highlight = state.selection.highlight.clone().filter(|highlight| highlight.is_expanded);
    let is_explaining = highlight.is_some();
    let is_unchanged = embed.is_authors || state.figure.what_if.is_some();
    EmbedParts {
        bugs: view.broken_rules.clone(),
        tabs: html! {
            if has_tabs {
                <Tabs label={VIEWS.say(language)} words={words.to_vec()} open={usize::from(is_network)} {onopen} />
            }
        },
        picture: match if is_network { ViewKind::Network } else { own } {
            ViewKind::Diagram | ViewKind::Phases if state.figure.is_block && is_unchanged => {
                html! {
                    <WholeDiagram state={state.clone()} figure={figure.clone()} has_phases={own == ViewKind::Phases} />
                }
            }
            shown => render_picture(state, view, shown),
        },
        caption: match (is_explaining, current) {
            (true, _) => {
                let mut view = (**view).clone();
                view.lanes.retain(|property| figure.shows(&property.name));
                html! { <PropertyList view={IdentityRc::new(view)} {highlight} /> }
            }
            _ if let Some(caption) = turn::caption(embed, view) => caption,
            (_, Some(index)) => html! {
                <p class="embed-happened" tabindex="0">
                    <span class="figure-stop" aria-hidden="true">{ Stop::letter(index).to_string() }</span>
                    { &captions[index].text }
                </p>
            },
            _ => html! { <p class="embed-happened" tabindex="0">{ &view.happened }</p> },
        },
        warnings: view.warnings.clone(),
        controls: html! {
            <>
                if options.controls != EmbedControls::None {
                    { transport(embed, view, playback) }
                    { timeline(embed, view, &captions, current) }
                }
                { verdicts(embed, view, is_explaining) }
            </>
        },
    }
}

/// The summary of the properties. It opens their list, with the reason for the most urgent one.
fn verdicts(embed: &EmbedContext<'_>, view: &RunView, is_open: bool) -> Html {
    let language = embed.state.language;
    let shown = || view.lanes.iter().filter(|property| embed.figure.shows(&property.name));
    let violated = shown().find(|property| property.verdict == VerdictStatus::Violated);
    let Some(first) = violated.or_else(|| shown().next()) else { return Html::default() };
    let highlight = (!is_open).then(|| PropertyHighlight {
        property: first.name.clone(),
        witness: first.witness.clone(),
        is_expanded: true,
    });
    let session = embed.session.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        session.dispatch(SelectionAction::SetHighlight(highlight.clone()));
    });
    html! {
        <button type="button" class="tool embed-verdicts" aria-expanded={is_open.to_string()} {onclick}
            title={texts::PROPERTIES_TITLE.say(language)}>
            { for run_verdicts(embed.state, embed.figure, view).into_iter().map(verdict_chip) }
        </button>
    }
}

fn transport(embed: &EmbedContext<'_>, view: &RunView, playback: &FigurePlayback) -> Html {
    let language = embed.state.language;
    let (first, last) = range(embed, view);
    let (is_first, is_last) = (view.step <= first, view.step >= last);
    let is_over = view.quiescent || (is_last && embed.is_authors && embed.figure.to.is_some());
    let mut buttons = vec![
        (icons::step_back(), texts::STEP_BACK_LABEL, Command::Back { steps: 1 }, is_first),
        (icons::step_forward(), texts::STEP_FORWARD_LABEL, Command::Step { steps: 1 }, is_over),
    ];
    let is_full = embed.options.controls == EmbedControls::Full;
    if is_full {
        let [start, end] = [first, last].map(|step| Command::Seek { step });
        buttons.insert(0, (icons::skip_to_start(), texts::FIRST_STEP_LABEL, start, is_first));
        buttons.push((icons::skip_to_end(), texts::LATEST_STEP_LABEL, end, is_last));
    }
    if is_full && !embed.options.readonly {
        buttons.push((icons::undo(), texts::UNDO_LABEL, Command::Undo, !view.can_undo));
        buttons.push((icons::redo(), texts::REDO_LABEL, Command::Redo, !view.can_redo));
    }
    let button = |(icon, word, command, disabled): (Html, Phrase, Command, bool)| {
        let session = embed.session.clone();
        let onclick = Callback::from(move |()| session.execute_command(command.clone()));
        html! { <IconButton {icon} label={word.say(language)} {disabled} {onclick} /> }
    };
    let (icon, word) = match playback.is_running {
        true => (icons::pause(), texts::PAUSE_LABEL),
        false => (icons::play(), texts::PLAY_LABEL),
    };
    let playback = playback.clone();
    html! {
        <div class="embed-transport">
            <IconButton class="primary" {icon} label={word.say(language)} disabled={view.quiescent && view.step == 0}
                onclick={Callback::from(move |()| playback.toggle())} />
            { for buttons.into_iter().map(button) }
            if is_full { { speed_select(embed.session, language, embed.state.playback.speed) } }
        </div>
    }
}

/// Returns the first and the last step of the timeline.
fn range(embed: &EmbedContext<'_>, view: &RunView) -> (u32, u32) {
    let planned = match embed.state.course.open_question.is_some() || view.target > 0 {
        true => 0,
        false => view.script.length,
    };
    let last = end(embed.figure, view).filter(|_| embed.is_authors);
    let last = last.unwrap_or(view.steps.max(planned)).max(view.step);
    (embed.figure.from.unwrap_or(0).min(view.step), last)
}

/// The slider, over a track with a lettered stop for each caption.
fn timeline(
    embed: &EmbedContext<'_>,
    view: &RunView,
    captions: &[StepNote],
    current: Option<usize>,
) -> Html {
    let language = embed.state.language;
    let (first, last) = range(embed, view);
    let x = |step: u32| {
        let tenths = step.saturating_sub(first) * 1000 / (last - first).max(1);
        format!("{}.{}%", tenths / 10, tenths % 10)
    };
    let stop = |(index, caption): (usize, &StepNote)| {
        html! {
            <svg x={x(caption.step)} y="50%" class={(current == Some(index)).then_some("now")}>
                <circle r="9.3" /><text y="4">{ Stop::letter(index).to_string() }</text>
            </svg>
        }
    };
    let session = embed.session.clone();
    let oninput = Callback::from(move |event: InputEvent| {
        let slider = event.target_dyn_into::<HtmlInputElement>();
        if let Some(step) = slider.and_then(|slider| slider.value().parse().ok()) {
            session.seek(step);
        }
    });
    html! {
        <div class="embed-timeline">
            <svg aria-hidden="true">
                <line x2="100%" y1="50%" y2="50%" />
                <line class="past" x2={x(view.step)} y1="50%" y2="50%" />
                <rect x={x(view.step)} y="13" width="6" height="18" rx="3" />
                { for captions.iter().enumerate().filter(|(_, it)| it.step <= last).map(stop) }
            </svg>
            <input type="range" min={first.to_string()} max={last.to_string()} value={view.step.to_string()}
                {oninput} aria-label={texts::TIMELINE_LABEL.say(language)}
                aria-valuetext={texts::format_step_of_total(language, view.step, last)} />
        </div>
    }
}
