//! Plays a history or a large overlay. They have no steps in the engine, so the story reveals their
//! finished picture frame by frame, as an exported figure does.

use crate::platform::timers;
use crate::state::Document;
use yew::prelude::*;

/// The time for which a frame is shown, in milliseconds.
const FRAME_MS: i32 = 1100;

/// Returns the number of the last frame, which is 0 if there is nothing to play.
pub fn last_frame(document: &Document) -> u32 {
    match document {
        Document::Run(_) => 0,
        Document::History(view) => view.operations.len() as u32,
        Document::Overlay(overlay) => overlay.view.last_frame(),
    }
}

/// The position of playback.
#[derive(Clone, Copy, Default, PartialEq)]
pub struct Frames {
    /// The frame that is shown; `None` for the whole picture.
    pub current: Option<u32>,
    pub is_playing: bool,
}

impl Frames {
    pub fn toggled(self, first: u32) -> Self {
        Self { current: self.current.or(Some(first)), is_playing: !self.is_playing }
    }

    /// Returns the position at a frame. Playback ends at the frame `last`.
    pub fn at(frame: u32, last: u32, is_playing: bool) -> Self {
        if frame < last { Self { current: Some(frame), is_playing } } else { Self::default() }
    }
}

/// Advances up to frame `last` while playing. Another `link` shows its whole picture.
#[hook]
pub fn use_frames(link: Option<String>, last: u32) -> UseStateHandle<Frames> {
    let frames = use_state_eq(Frames::default);
    let (reset, advance) = (frames.setter(), frames.setter());
    use_effect_with(link, move |_| reset.set(Frames::default()));
    use_effect_with(*frames, move |now| {
        let timer = now.current.filter(|_| now.is_playing).map(|frame| {
            let next = Frames::at(frame + 1, last, true);
            timers::set_cancellable_timeout(FRAME_MS, move || advance.set(next))
        });
        move || drop(timer)
    });
    frames
}
