//! The gestures that a process or a message accepts on the simple screen, and the callout that names
//! them. The pointer, the keyboard, the callout and the accessible names all ask here, so they cannot
//! disagree.

use crate::state::{PageState, Selection, direct_action, other_claim};
use bivalent_draw::{LieChoice, StageLayout};
use bivalent_wire::intervention::{Action, MessageId, TimerId};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{ChallengeView, FailureModel, Gesture, ProcessStatus, RunView, phrase, say};

const MENU_KEY: Phrase = phrase!("Enter opens the menu.", "回车键打开菜单。");
const MOVE_KEYS: Phrase = phrase!("The arrow keys move it.", "方向键移动它。");
const SLOW_KEYS: Phrase =
    phrase!("The arrow keys move it away, which slows it.", "方向键把它移远，使它变慢。");
const MESSAGE_KEYS: Phrase =
    phrase!("The arrow keys go to the other messages.", "方向键选择其他消息。");
const ALL_KEYS: Phrase = phrase!("? lists the keys.", "? 键列出全部按键。");

/// The effect of a click, a tap or the space bar.
pub enum Click {
    Apply(Action),
    /// Tries an action that the engine refuses with a reason. No callout proposes it.
    Explain(Action),
    /// Applies the actions that the challenge gives a click on a process.
    Defined {
        act: String,
        verb: String,
    },
    /// Chooses the next version of a message. `claim` names its other version, if a word can.
    Lie {
        id: String,
        next: LieChoice,
        claim: Option<String>,
    },
    /// Moves a process to the edge, as a drag would.
    Slow(u32),
    /// Says that the chosen lies leave no move for this one.
    OverBudget,
    OpenMenu,
}

/// The effect of a drag or an arrow key.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Drag {
    Slow,
    /// Moves a process that is down, or one in a run that latencies do not affect.
    Move,
}

/// The gestures that an item accepts.
pub struct Offer {
    pub click: Option<Click>,
    pub drag: Option<Drag>,
}

impl Offer {
    pub fn of(state: &PageState, view: &RunView, item: &Selection) -> Self {
        if let Some(click) = lie_click(state, view, item) {
            return Self { click: Some(click), drag: None };
        }
        if let Some(challenge) = state.open_challenge() {
            return Self::in_challenge(state, view, challenge, item);
        }

        let click = match direct_action(view, item) {
            // The menu has only the actions that the exercise allows.
            Some(_) if state.is_exercise() => Some(Click::OpenMenu),
            Some(action) => Some(Click::of(view, action)),
            None if matches!(item, Selection::Key(_)) => Some(Click::OpenMenu),
            None => None,
        };
        let drag = match item {
            Selection::Process(id) => view.process(*id).map(|process| {
                let has_effect = view.edge_lag > 0 && !process.status.is_down();
                if has_effect { Drag::Slow } else { Drag::Move }
            }),
            _ => None,
        };
        Self { click, drag }
    }

    fn in_challenge(
        state: &PageState,
        view: &RunView,
        challenge: &ChallengeView,
        item: &Selection,
    ) -> Self {
        // A message that is on its way to its receiver cannot be delivered again.
        if challenge.is_stepped() && state.selection.pending_effects.contains(item) {
            return Self { click: None, drag: None };
        }
        if challenge.is_guided {
            return Self { click: guided_click(view, challenge, item), drag: None };
        }

        if let Selection::Process(id) = item
            && let Some(defined) = defined_click(challenge, *id)
        {
            let click = if state.lies_spend_budget() { Click::OverBudget } else { defined };
            return Self { click: Some(click), drag: None };
        }

        let is_lost = state.only_possible_value().is_some();
        let accepts = |gesture| challenge.accepts(gesture) && !is_lost;

        let action = match item {
            Selection::Process(_) if accepts(Gesture::Crash) => direct_action(view, item),
            Selection::Message(_) if accepts(Gesture::Drop) => direct_action(view, item),
            Selection::Message(id) if accepts(Gesture::Deliver) => {
                MessageId::parse(id).map(Action::Deliver)
            }
            _ => None,
        };
        let click = action.map(|action| match state.lies_spend_budget() {
            true => Click::OverBudget,
            false => Click::of(view, action),
        });

        let running = match item {
            Selection::Process(id) => view.process(*id).filter(|it| !it.status.is_down()),
            _ => None,
        };
        let dragged = running.filter(|_| accepts(Gesture::Drag));
        // Not everybody can drag, so a click that has no other meaning does the same.
        let slow =
            dragged.filter(|process| process.lag == 0).map(|process| Click::Slow(process.id));
        Self { click: click.or(slow), drag: dragged.map(|_| Drag::Slow) }
    }

    /// Returns the callout for the item under the mouse.
    pub fn for_pointer(&self, language: Language) -> Option<String> {
        let effect = self.click.as_ref().and_then(|click| click.effect(language));
        match (effect, self.drag) {
            _ if matches!(self.click, Some(Click::Slow(_))) => {
                Some(say!(language, "Click or drag to slow", "点击或拖动使其变慢"))
            }
            (Some(effect), Some(Drag::Slow)) => {
                Some(say!(language, "Click {effect}, drag to slow", "点击{effect}，拖动使其变慢"))
            }
            (Some(effect), _) => Some(say!(language, "Click {effect}", "点击{effect}")),
            (None, Some(Drag::Slow)) => Some(say!(language, "Drag to slow", "拖动使其变慢")),
            (None, _) => None,
        }
    }

    /// Returns the callout for a process in free play, where a right click opens its menu.
    pub fn for_pointer_with_menu(&self, language: Language) -> Option<String> {
        let gestures = self.for_pointer(language)?;
        Some(match self.click {
            Some(Click::OpenMenu) => gestures,
            _ => say!(language, "{gestures}, right-click for more", "{gestures}，右键查看更多"),
        })
    }

    /// Returns the callout for the item that has the keyboard focus.
    pub fn for_keyboard(&self, language: Language) -> Option<String> {
        match (self.click.as_ref().and_then(|click| click.effect(language)), self.drag) {
            (Some(effect), _) => Some(say!(language, "Space {effect}", "按空格键{effect}")),
            (None, Some(Drag::Slow)) => {
                Some(say!(language, "Arrow key to slow", "按方向键使其变慢"))
            }
            (None, _) => None,
        }
    }
}

/// Returns the sentences about the keys, with which the accessible name of a process or a message ends.
pub fn key_hint(state: &PageState, picture: &StageLayout, item: &Selection) -> String {
    let language = state.language;
    let is_message = matches!(item, Selection::Message(_));
    if !picture.viewport.is_on_card {
        let arrows = if is_message { MESSAGE_KEYS } else { MOVE_KEYS };
        return [MENU_KEY, arrows, ALL_KEYS].map(|it| it.say(language)).join(language.gap());
    }

    let offer = Offer::of(state, &picture.view, item);
    let effect = offer.click.as_ref().and_then(|click| click.effect(language));
    let space = effect.map(|effect| say!(language, "Press Space {effect}.", "按空格键{effect}。"));
    let arrows = match offer.drag {
        Some(Drag::Slow) => Some(SLOW_KEYS),
        Some(Drag::Move) => Some(MOVE_KEYS),
        None => is_message.then_some(MESSAGE_KEYS),
    };
    let has_menu = state.open_challenge().is_none();
    let menu = (has_menu && !matches!(offer.click, Some(Click::OpenMenu))).then_some(MENU_KEY);

    let others = arrows.into_iter().chain(menu).map(|it| it.say(language).to_owned());
    Vec::from_iter(space.into_iter().chain(others)).join(language.gap())
}

impl Click {
    fn of(view: &RunView, action: Action) -> Self {
        if is_refused(view, &action) { Self::Explain(action) } else { Self::Apply(action) }
    }

    fn effect(&self, language: Language) -> Option<String> {
        Some(match self {
            Self::Apply(Action::Crash(_)) => say!(language, "to crash", "使其崩溃"),
            Self::Apply(Action::Recover(..)) => say!(language, "to restart", "使其重启"),
            Self::Apply(Action::Resume(_)) => say!(language, "to resume", "使其继续运行"),
            Self::Apply(Action::Drop(_)) => say!(language, "to drop", "丢弃这条消息"),
            Self::Apply(Action::Deliver(_)) => say!(language, "to deliver", "送达这条消息"),
            Self::Apply(Action::Fire(_)) => say!(language, "to time out", "使其超时"),
            Self::Slow(_) => say!(language, "to slow", "使其变慢"),
            Self::Defined { verb, .. } => say!(language, "to {verb}", "{verb}"),
            Self::OpenMenu => say!(language, "for actions", "打开菜单"),
            Self::Lie { next: LieChoice::OtherVersion, claim: Some(claim), .. } => {
                say!(language, "to say {claim}", "改说 {claim}")
            }
            Self::Lie { next: LieChoice::OtherVersion, .. } => say!(language, "to lie", "撒谎"),
            Self::Lie { next: LieChoice::Withheld, .. } => {
                say!(language, "to withhold", "扣下这条消息")
            }
            Self::Lie { next: LieChoice::AsSent, .. } => say!(language, "to restore", "恢复原样"),
            Self::Apply(_) | Self::Explain(_) | Self::OverBudget => return None,
        })
    }
}

/// Returns the click that the challenge defines for a process, if it has one.
fn defined_click(challenge: &ChallengeView, process: u32) -> Option<Click> {
    let (act, click) = challenge.click_on(process).zip(challenge.click.as_ref())?;
    Some(Click::Defined { act: act.to_owned(), verb: click.verb.clone() })
}

/// Returns the click on an item of a guided challenge. A process stands for its button.
fn guided_click(view: &RunView, challenge: &ChallengeView, item: &Selection) -> Option<Click> {
    let timeout = |process: u32| {
        let timer = TimerId::parse(&view.process(process)?.timers.first()?.id)?;
        Some(Click::Apply(Action::Fire(timer)))
    };

    match item {
        _ if !challenge.accepts_moves => None,
        Selection::Process(id) => defined_click(challenge, *id).or_else(|| timeout(*id)),
        Selection::Message(id) if challenge.accepts(Gesture::Deliver) => {
            MessageId::parse(id).map(Action::Deliver).map(Click::Apply)
        }
        Selection::Message(id) => defined_click(challenge, view.message(id)?.to),
        _ => None,
    }
}

/// Returns the click on a message whose lie the user may choose.
fn lie_click(state: &PageState, view: &RunView, item: &Selection) -> Option<Click> {
    let Selection::Message(id) = item else { return None };
    let message = view.message(id)?;
    let choice = state.lie_choice(message)?;

    if choice == LieChoice::AsSent && state.lies_spend_budget() {
        return Some(Click::OverBudget);
    }
    Some(Click::Lie { id: id.clone(), next: choice.next(), claim: other_claim(view, message) })
}

/// True if the failure model of its process rules an action out.
fn is_refused(view: &RunView, action: &Action) -> bool {
    match action {
        Action::Crash(p) => view.process(p.0).is_some_and(|it| it.fails == FailureModel::Correct),
        Action::Recover(p, _) => {
            view.process(p.0).is_some_and(|it| it.status == ProcessStatus::Stopped)
        }
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use bivalent_wire::ProcessView;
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
        assert_eq!(callout(restart, Some(Drag::Move)), "Click to restart");
        assert_eq!(callout(None, Some(Drag::Slow)), "Drag to slow");
        assert_eq!(callout(None, None), "");
    }

    #[test]
    fn only_a_permanent_crash_rules_out_a_restart() {
        let refuses = |status| {
            let processes = vec![ProcessView { status, ..ProcessView::default() }];
            let view = RunView { processes, ..RunView::default() };
            is_refused(&view, &Action::Recover(ProcessId(0), None))
        };
        assert!(refuses(ProcessStatus::Stopped));
        assert!(!refuses(ProcessStatus::Crashed));
    }
}
