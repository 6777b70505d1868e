//! A time slider that replays how news of a membership change spreads to all nodes of an overlay
//! network.

use crate::components::{icon_button, icons, on_text};
use crate::context::use_page_context;
use crate::platform::{media, timers};
use crate::state::IdentityRc;
use crate::texts;
use bivalent_wire::overlays::overlay::OverlayView;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use std::cell::Cell;
use std::rc::Rc;
use yew::prelude::*;

const TITLE: Phrase = phrase!("Event dissemination", "一个事件的传播");

/// The duration of the replay, in milliseconds.
const REPLAY_MS: f64 = 10_000.0;

#[derive(PartialEq, Properties)]
pub struct DisseminationSliderProps {
    pub view: IdentityRc<OverlayView>,
    /// The virtual time up to which messages are shown, in microseconds.
    pub moment: Option<u64>,
    /// Called with a new time to show.
    pub onmoment: Callback<Option<u64>>,
}

/// A time slider with a play button that replays how news of a membership change spreads.
#[component]
pub fn DisseminationSlider(props: &DisseminationSliderProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let event = props.view.event.as_ref();
    let (first, last) = event.map_or((0, 0), |event| (event.at, event.until));
    let playing = use_memo((), |()| Cell::new(0_u32));
    let now = props.moment.unwrap_or(last).clamp(first, last);
    let oninput = {
        let onmoment = props.onmoment.clone();
        let playing = playing.clone();
        on_text(move |moment| {
            playing.set(playing.get() + 1);
            onmoment.emit(moment.parse().ok());
        })
    };
    let onclick = {
        let onmoment = props.onmoment.clone();
        let playing = playing.clone();
        Callback::from(move |()| {
            playing.set(playing.get() + 1);
            if media::prefers_reduced_motion() {
                return onmoment.emit(Some(last));
            }
            play(onmoment.clone(), playing.clone(), timers::now_ms(), (first, last));
        })
    };
    // The slider appears when the event has been simulated, and then plays once.
    use_effect_with((first, last), {
        let (replay, playing, onmoment) =
            (onclick.clone(), playing.clone(), props.onmoment.clone());
        move |_| {
            replay.emit(());
            move || {
                playing.set(playing.get() + 1);
                onmoment.emit(None);
            }
        }
    });
    html! {
        <div class="wave-line">
            { icon_button(icons::play(), texts::PLAY_LABEL.say(language), onclick) }
            <label>
                <span class="hidden">{ TITLE.say(language) }{ " " }</span>
                <span>{ event.map(|event| event.describe(now, language)) }</span>
                <input type="range" min={first.to_string()} max={last.to_string()}
                    value={now.to_string()} {oninput} />
            </label>
        </div>
    }
}

/// Animates the time from the event to the last arrival.
fn play(onmoment: Callback<Option<u64>>, playing: Rc<Cell<u32>>, begun: f64, span: (u64, u64)) {
    let turn = playing.get();
    timers::next_frame(move |_| {
        if playing.get() != turn {
            return;
        }

        let part = ((timers::now_ms() - begun) / REPLAY_MS).min(1.0);
        let moment = span.0 + ((span.1 - span.0) as f64 * part) as u64;
        onmoment.emit(Some(moment));
        if part < 1.0 && playing.get() == turn {
            play(onmoment, playing, begun, span);
        }
    });
}
