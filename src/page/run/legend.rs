//! The words for the gestures that a challenge accepts, and the dots for its moves.

use crate::platform::media;
use crate::session::SessionHandle;
use crate::state::{PageAction, PageState};
use bivalent_wire::intervention::Action;
use bivalent_wire::words::{Language, Phrase, capitalize, join_sentences};
use bivalent_wire::{ChallengeView, Gesture, Move, phrase, say};
use yew::prelude::*;

const NO_FURTHER_MOVE: Phrase = phrase!(
    "This attempt takes no further move. Undo one, or start over.",
    "这次尝试不能再走了。请撤销一步，或者从头再来。"
);

/// Returns the verb of the challenge's own click.
fn verb(challenge: &ChallengeView) -> &str {
    challenge.click.as_ref().map_or("", |click| &click.verb)
}

/// Returns what a gesture does, as a verb phrase.
fn effect(
    challenge: &ChallengeView,
    gesture: Gesture,
    is_overlay: bool,
    language: Language,
) -> String {
    let effect = match gesture {
        Gesture::Crash if is_overlay => phrase!("crash a node", "让节点崩溃"),
        Gesture::Crash => phrase!("crash a process", "让进程崩溃"),
        Gesture::Drop => phrase!("drop a message", "丢弃消息"),
        Gesture::Drag if is_overlay => phrase!("drag a node to slow it", "拖远节点使它变慢"),
        Gesture::Drag => phrase!("drag a process to slow it", "拖远进程使它变慢"),
        Gesture::Lie => phrase!("change your messages", "篡改你的消息"),
        Gesture::Deliver => phrase!("deliver a message", "送达消息"),
        Gesture::Timeout => phrase!("time out a proposer", "让提案者超时"),
        Gesture::Send => phrase!("drag between lines to send", "在两条线之间拖动，发送消息"),
        Gesture::Slide => phrase!("slide an operation", "移动一个操作"),
        Gesture::Flip => phrase!("change a read's result", "改变读的结果"),
        Gesture::Bit => phrase!("flip a bit", "翻转比特"),
        Gesture::Click => {
            let verb = verb(challenge);
            return say!(language, "{verb} a process", "{verb}一个进程");
        }
    };
    effect.say(language).to_owned()
}

/// Returns a gesture's name, for a phone.
fn name(challenge: &ChallengeView, gesture: Gesture, language: Language) -> String {
    let name = match gesture {
        Gesture::Crash => phrase!("crash", "崩溃"),
        Gesture::Drop => phrase!("drop", "丢消息"),
        Gesture::Drag => phrase!("slow", "拖慢"),
        Gesture::Deliver => phrase!("deliver", "送达"),
        Gesture::Timeout => phrase!("time out", "超时"),
        Gesture::Click => return verb(challenge).to_owned(),
        other => return effect(challenge, other, false, language),
    };
    name.say(language).to_owned()
}

/// Lists the gestures as alternatives. Two that act on a process name it once.
fn alternatives(challenge: &ChallengeView, is_overlay: bool, language: Language) -> String {
    let gestures = &challenge.gestures;
    let has_both = gestures.contains(&Gesture::Crash) && gestures.contains(&Gesture::Drag);
    let mut parts = Vec::new();
    for &gesture in gestures {
        parts.push(match gesture {
            Gesture::Drag if has_both => continue,
            Gesture::Crash if has_both && is_overlay => {
                say!(language, "crash a node or drag it to slow it", "让节点崩溃或拖远使它变慢")
            }
            Gesture::Crash if has_both => {
                say!(language, "crash a process or drag it to slow it", "让进程崩溃或拖远使它变慢")
            }
            _ => effect(challenge, gesture, is_overlay, language),
        });
    }

    let or = if has_both { phrase!(", or ", "，也可以") } else { phrase!(" or ", "，或者") };
    parts.join(or.say(language))
}

/// Renders the gestures, with a dot for each move of the budget.
pub fn legend(challenge: &ChallengeView, is_overlay: bool, language: Language) -> Html {
    if challenge.gestures.is_empty() {
        return Html::default();
    }

    if challenge.is_guided {
        return guided_legend(challenge, language);
    }

    let gestures = alternatives(challenge, is_overlay, language);

    // Lies are sent together, so counting them would only distract.
    let budget = challenge.budget.filter(|_| !challenge.gestures.contains(&Gesture::Lie));
    let Some(budget) = budget else {
        return html! { <p class="allowed">{ capitalize(&gestures) }</p> };
    };

    let text = match budget {
        1 => say!(language, "One move: {gestures}", "只走一步：{gestures}"),
        _ => say!(language, "{budget} moves: {gestures}", "最多 {budget} 步：{gestures}"),
    };
    let names: Vec<String> =
        challenge.gestures.iter().map(|it| name(challenge, *it, language)).collect();
    let brief = capitalize(&names.join(" / "));

    let left = budget - challenge.spent;
    let label = say!(language, "{left} left", "还剩 {left} 步");
    let dot = |index| html! { <i class={classes!((index >= left).then_some("is-spent"))} /> };
    let dots = html! { <span class="moves-left" role="img" aria-label={label}>{ for (0..budget).map(dot) }</span> };
    allowed(text, brief, dots)
}

/// Renders the words of a legend. A narrow screen shows the `brief` ones instead.
fn allowed(text: String, brief: String, dots: Html) -> Html {
    html! {
        <p class="allowed">
            <span class="allowed-full">{ text }</span>
            <span class="allowed-brief">{ brief }</span>
            { dots }
        </p>
    }
}

/// Renders the effect of a click, which elsewhere drops a message.
fn guided_legend(challenge: &ChallengeView, language: Language) -> Html {
    let is_touch = media::has_coarse_pointer();
    let click = if is_touch { phrase!("Tap", "轻触") } else { phrase!("Click", "点击") };
    let click = click.say(language);

    let needs_timeout = match &challenge.next_move {
        Some(Move::Gesture(next)) => matches!(next.parse(), Ok(Action::Fire(_))),
        _ => false,
    };

    let delivers = say!(language, "{click} to deliver", "{click}即送达");
    let (text, brief) = if challenge.click.is_some() {
        let text = say!(
            language,
            "{click} a replica to deliver its messages",
            "{click}副本，送达发给它的消息"
        );
        (text, delivers)
    } else if challenge.gestures.contains(&Gesture::Deliver) && !needs_timeout {
        (say!(language, "{click} a message to deliver it", "{click}消息，把它送达"), delivers)
    } else {
        let text = say!(language, "{click} a process to time it out", "{click}进程，让它超时");
        (text, say!(language, "{click} to time out", "{click}即超时"))
    };

    allowed(text, brief, Html::default())
}

/// Returns the answer to a gesture that the open challenge has no use for: the moves that it waits
/// for, or the reason why it takes none now.
pub fn advice(state: &PageState) -> Option<String> {
    let (challenge, language) = (state.open_challenge()?, state.language);
    if challenge.accepts_moves && state.only_possible_value().is_none() {
        return match challenge.is_guided {
            true => state.guided_instruction(),
            false => Some(instructions(challenge, media::has_coarse_pointer(), language)),
        };
    }

    let step = state.run_view().map_or(0, |view| view.step);
    let reason = match challenge.moment {
        Some(moment) if step < moment => ChallengeView::TOO_EARLY,
        Some(moment) if step > moment => ChallengeView::TOO_LATE,
        _ => NO_FURTHER_MOVE,
    };
    Some(reason.say(language).to_owned())
}

/// Says why a click or a key has made no move in the open challenge.
pub fn refuse_click(session: &SessionHandle) {
    if let Some(text) = advice(&session.state()) {
        session.dispatch(PageAction::ShowToast(text));
    }
}

/// Says that a drag has done nothing, and what the open challenge accepts instead.
pub fn refuse_drag(session: &SessionHandle) {
    let state = session.state();
    let language = state.language;
    let refusal = say!(language, "That drag does nothing here.", "在这里这样拖动没有作用。");
    let text = join_sentences(&[&refusal, &advice(&state).unwrap_or_default()], language);
    session.dispatch(PageAction::ShowToast(text));
}

/// Says how each gesture is made, for a visitor who has made none yet.
pub fn instructions(challenge: &ChallengeView, is_touch: bool, language: Language) -> String {
    let all = challenge.gestures.iter();
    let all = all.map(|gesture| instruction(challenge, *gesture, is_touch, language));
    all.collect::<Vec<_>>().join(language.gap())
}

/// Says how a gesture is made.
pub fn instruction(
    challenge: &ChallengeView,
    gesture: Gesture,
    is_touch: bool,
    language: Language,
) -> String {
    let click = if is_touch { phrase!("Tap", "轻触") } else { phrase!("Click", "点击") };
    let click = click.say(language);
    let can_restart = challenge.gestures == [Gesture::Crash] && challenge.budget > Some(1);

    match gesture {
        Gesture::Crash if can_restart => say!(
            language,
            "{click} a process to crash it, and again to restart it.",
            "{click}进程，它就会崩溃；再来一次则会重启。"
        ),
        Gesture::Crash => {
            say!(language, "{click} a process to crash it.", "{click}进程，它就会崩溃。")
        }
        Gesture::Drop => {
            say!(language, "{click} a message to drop it.", "{click}消息，它就会丢失。")
        }
        Gesture::Drag if is_touch => {
            say!(language, "Drag or hold a process to slow it.", "拖远或按住进程，它就会变慢。")
        }
        Gesture::Drag => {
            say!(language, "Drag a process to slow it.", "把进程拖远，它就会变慢。")
        }
        Gesture::Deliver => {
            say!(language, "{click} a message to deliver it.", "{click}消息，它才会送达。")
        }
        Gesture::Lie => say!(
            language,
            "{click} your messages to change what they say.",
            "{click}你的消息，改变它的内容。"
        ),
        Gesture::Send => say!(
            language,
            "Drag from one line to another to send a message.",
            "从一条线拖到另一条线，就能发送消息。"
        ),
        Gesture::Slide => {
            say!(language, "Drag an operation along its line.", "沿着时间线拖动一个操作。")
        }
        Gesture::Flip => say!(
            language,
            "{click} a read to change its result.",
            "{click}一个读操作，改变它的结果。"
        ),
        Gesture::Bit => say!(language, "{click} a bit to flip it.", "{click}比特，它就会翻转。"),
        Gesture::Click => {
            let verb = verb(challenge);
            say!(language, "{click} a process to {verb} it.", "{click}进程即可{verb}。")
        }
        Gesture::Timeout => {
            say!(language, "{click} “Time out” to fire a timer.", "{click}“超时”，定时器就会触发。")
        }
    }
}
