//! The gestures that a process or a message accepts on the simple screen, and the callout that names
//! them. The pointer, the keyboard and the callout all ask here, so they cannot disagree.

use crate::run::shortcuts::direct_action;
use crate::state::{PageState, Selection};
use bivalent_wire::intervention::Action;
use bivalent_wire::words::Language;
use bivalent_wire::{RunView, say};

/// The effect of a click, a tap or the space bar.
pub enum Click {
    Apply(Action),
    OpenMenu,
}

/// The effect of a drag or an arrow key.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Drag {
    Slow,
    /// Moves the process in a run that latencies do not affect.
    Move,
}

/// The gestures that an item accepts.
pub struct Offer {
    pub click: Option<Click>,
    pub drag: Option<Drag>,
}

impl Offer {
    pub fn of(state: &PageState, view: &RunView, item: &Selection) -> Self {
        let click = match direct_action(view, item) {
            // The menu has only the actions that the exercise allows.
            Some(_) if state.is_exercise() => Some(Click::OpenMenu),
            Some(action) => Some(Click::Apply(action)),
            None if matches!(item, Selection::Key(_)) => Some(Click::OpenMenu),
            None => None,
        };
        let drag = match item {
            Selection::Process(_) if view.edge_lag > 0 => Some(Drag::Slow),
            Selection::Process(_) => Some(Drag::Move),
            _ => None,
        };
        Self { click, drag }
    }

    /// Returns the callout for the item under the mouse.
    pub fn for_pointer(&self, language: Language) -> Option<String> {
        let slows = self.drag == Some(Drag::Slow);
        let Some(click) = &self.click else {
            return slows.then(|| say!(language, "Drag to slow", "拖动使其变慢"));
        };

        let effect = click.effect(language);
        // A process that is down or paused has no messages to slow.
        let is_running = !matches!(click, Click::Apply(Action::Recover(..) | Action::Resume(_)));
        Some(if slows && is_running {
            say!(language, "Click {effect}, drag to slow", "点击{effect}，拖动使其变慢")
        } else {
            say!(language, "Click {effect}", "点击{effect}")
        })
    }

    /// Returns the callout for the item that has the keyboard focus.
    pub fn for_keyboard(&self, language: Language) -> Option<String> {
        let effect = self.click.as_ref()?.effect(language);
        Some(say!(language, "Space {effect}", "按空格键{effect}"))
    }
}

impl Click {
    fn effect(&self, language: Language) -> String {
        match self {
            Self::Apply(Action::Crash(_)) => say!(language, "to crash", "使其崩溃"),
            Self::Apply(Action::Recover(..)) => say!(language, "to restart", "使其重启"),
            Self::Apply(Action::Resume(_)) => say!(language, "to resume", "使其继续运行"),
            Self::Apply(Action::Drop(_)) => say!(language, "to drop", "丢弃这条消息"),
            Self::Apply(_) => say!(language, "to act", "执行操作"),
            Self::OpenMenu => say!(language, "for actions", "打开菜单"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use bivalent_wire::intervention::ProcessId;

    #[test]
    fn callout_names_only_gestures_that_have_an_effect() {
        let callout = |action: Option<Action>, drag| {
            let offer = Offer { click: action.map(Click::Apply), drag };
            offer.for_pointer(Language::English).unwrap_or_default()
        };
        let crash = || Some(Action::Crash(ProcessId(0)));
        let restart = Some(Action::Recover(ProcessId(0), None));

        assert_eq!(callout(crash(), Some(Drag::Slow)), "Click to crash, drag to slow");
        assert_eq!(callout(crash(), Some(Drag::Move)), "Click to crash");
        assert_eq!(callout(restart, Some(Drag::Slow)), "Click to restart");
        assert_eq!(callout(None, Some(Drag::Slow)), "Drag to slow");
        assert_eq!(callout(None, None), "");
    }
}
