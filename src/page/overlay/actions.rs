//! User actions on a whole overlay network: lookups, failures, malicious nodes, repair and
//! advancing time.

use crate::components::{on_number, on_submit, quiet_line, quiet_span, subheading, text_button};
use crate::context::{PageContext, use_page_context};
use bivalent_wire::overlays::overlay::OverlayView;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use yew::prelude::*;

/// A user action on the overlay network with a numeric argument, which is set with a slider.
struct SliderAction {
    verb: &'static str,
    title: Phrase,
    about: Phrase,
    button: Phrase,
    /// The minimum, maximum, step and default value.
    range: (u32, u32, u32, u32),
    /// The unit shown after the number. It may be empty.
    unit: Phrase,
}

const SLIDER_ACTIONS: [SliderAction; 4] = [
    SliderAction {
        verb: "lookups",
        title: phrase!("Lookups", "查找"),
        about: phrase!(
            "From random nodes, for random keys. Each result is checked against the live node responsible for the key.",
            "从随机的节点查找随机的键。每次的结果都与应负责该键的存活节点核对。"
        ),
        button: phrase!("Look up", "开始查找"),
        range: (100, 200_000, 100, 2_000),
        unit: phrase!("", ""),
    },
    SliderAction {
        verb: "fail",
        title: phrase!("Failures", "故障"),
        about: phrase!(
            "This many of every thousand live nodes fail at once, chosen at random. No node is notified.",
            "每一千个存活节点中随机有这么多个同时失效，不会通知任何节点。"
        ),
        button: phrase!("Fail nodes", "使其失效"),
        range: (1, 900, 1, 100),
        unit: phrase!("‰", "‰"),
    },
    SliderAction {
        verb: "traitors",
        title: phrase!("Malicious nodes", "恶意节点"),
        about: phrase!(
            "This many of every thousand nodes accept messages that they should forward, and drop them.",
            "每一千个节点中有这么多个会收下应转发的消息，然后丢弃。"
        ),
        button: phrase!("Make them malicious", "使其作恶"),
        range: (0, 500, 5, 100),
        unit: phrase!("‰", "‰"),
    },
    SliderAction {
        verb: "live",
        title: phrase!("Time", "时间"),
        about: phrase!(
            "Virtual time passes: nodes join and leave (churn), maintain their tables and look up keys. Their session length is in Settings.",
            "让虚拟时间流逝：节点不断加入和离开，维护各自的表，同时查找键。在线时长可以在“设置”中修改。"
        ),
        button: phrase!("Advance time", "推进时间"),
        range: (10, 3_600, 10, 300),
        unit: phrase!("s", "秒"),
    },
];

const REPAIR: Phrase =
    phrase!("Run a round of maintenance at every node", "让每个节点运行一轮维护");
const REVIVE: Phrase = phrase!("Restart all nodes", "重启所有节点");

/// Renders the controls for the actions that the open overlay network supports, such as running
/// lookups or failing nodes.
pub fn actions_panel(page: &PageContext, view: &OverlayView) -> Html {
    let language = page.language;
    let all_back = view.live < view.nodes && view.supports("revive");
    let plain = |word: Phrase, act: &str| {
        text_button("chip", word.say(language), page.session.on_action_text(act.to_owned()))
    };
    let busy = view.work.is_some();
    html! {
        <section key="actions" class="overlay-actions">
            { for SLIDER_ACTIONS.iter().enumerate().filter(|(_, action)| view.supports(action.verb)).map(|(nth, _)| html! {
                <Slider {nth} {busy} key={nth} />
            }) }
            <p class="jumps">
                if view.supports("repair") { { plain(REPAIR, "repair") } }
                if all_back { { plain(REVIVE, "revive") } }
            </p>
        </section>
    }
}

#[derive(PartialEq, Properties)]
struct SliderProps {
    nth: usize,
    busy: bool,
}

/// The form of one action on the overlay network, with a slider and a number field for its
/// argument.
#[component]
fn Slider(props: &SliderProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let action = &SLIDER_ACTIONS[props.nth];
    let (low, high, step, usual) = action.range;
    let value = use_state_eq(|| usual);
    let set_value = value.setter();
    let oninput = on_number(move |number| set_value.set(number));
    let (session, act) =
        (page.session.clone(), format!("{}.{}", action.verb, (*value).clamp(low, high)));
    let onsubmit = on_submit(move || session.apply_action_text(&act));
    // The slider moves in coarse steps, but a typed number is used exactly.
    let field = |kind: &'static str, step: u32| {
        html! {
            <input type={kind} min={low.to_string()} max={high.to_string()} step={step.to_string()}
                value={value.to_string()} oninput={oninput.clone()} required={kind == "number"}
                aria-label={action.title.say(language)} />
        }
    };
    html! {
        <form class="overlay-action" {onsubmit}>
            { subheading(action.title.say(language)) }
            { quiet_line(action.about.say(language)) }
            <div class="overlay-slider">
                { field("range", step) }
                { field("number", 1) }
                { quiet_span(action.unit.say(language)) }
                <button type="submit" class="chip" disabled={props.busy}>
                    { action.button.say(language) }
                </button>
            </div>
        </form>
    }
}
