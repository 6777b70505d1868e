//! The keys that a screen reader announces for a process or a message in a challenge.

use super::layout::StageLayout;
use bivalent_wire::words::Phrase;
use bivalent_wire::{Gesture, phrase};

pub(super) const PROCESS_KEYS: &[(Gesture, Phrase)] = &[
    (Gesture::Crash, phrase!("Space crashes or restarts it.", "空格键使其崩溃或重启。")),
    (Gesture::Drag, phrase!("An arrow key makes it slow.", "方向键使其变慢。")),
];

pub(super) const MESSAGE_KEYS: &[(Gesture, Phrase)] = &[
    (
        Gesture::Drop,
        phrase!(
            "Space drops it; the arrow keys go to the other messages.",
            "空格键丢弃它；方向键选择其他消息。"
        ),
    ),
    (
        Gesture::Deliver,
        phrase!(
            "Space delivers it; the arrow keys go to the other messages.",
            "空格键送达它；方向键选择其他消息。"
        ),
    ),
];

impl StageLayout {
    /// Returns the sentences about those of the keys that the open challenge accepts now, or `None`
    /// if the picture shows no challenge.
    pub(super) fn challenge_keys(&self, keys: &[(Gesture, Phrase)]) -> Option<String> {
        let challenge = self.view.challenge.as_ref().filter(|_| self.viewport.is_simple)?;
        let accepted = keys.iter().filter(|(gesture, _)| challenge.accepts(*gesture));
        let sentences: Vec<&str> = accepted.map(|(_, text)| text.say(self.language)).collect();
        Some(sentences.join(self.language.gap()))
    }
}
