//! The nodes of each unit, with the time at which they learned of a membership event.

use super::menu::identifiers::running_nodes;
use crate::components::{quiet_line, quiet_span, subheading};
use bivalent_draw::{slice_and_unit, term_class};
use bivalent_wire::overlays::identifiers::IdSpaceView;
use bivalent_wire::overlays::routing::{SpreadView, TrailStage, Transit};
use bivalent_wire::words::{Language, Phrase, capitalize};
use bivalent_wire::{RunView, phrase, say};
use yew::prelude::*;

const TITLE: Phrase = phrase!("Spread", "传播");
const NO_EVENT: Phrase = phrase!(
    "Crash a node or let one join, to see how the event spreads.",
    "让一个节点崩溃或加入，即可看到事件如何传播。"
);
const NO_NEWS: Phrase = phrase!("There is no news to spread.", "目前没有要传播的事件。");
const UNNOTICED: Phrase = phrase!(
    "A crash is noticed when a request times out. Choose Maintain to send keep-alives.",
    "请求超时后才能发现崩溃。点击“维护”即可发送保活消息。"
);
const KEY: [(&str, Phrase); 3] = [
    ("informed", phrase!("Time it learned", "得知的时刻")),
    ("in-flight", phrase!("In flight", "传输中")),
    ("", phrase!("Not yet", "尚未得知")),
];

pub fn spread_by_unit(view: &RunView, space: &IdSpaceView, language: Language) -> Html {
    // A challenge has its own gestures, and none of the buttons.
    let advises = view.challenge.is_none();
    let (Some(spread), Some(hierarchy)) = (&space.spread, space.hierarchy) else {
        let text = if advises { NO_EVENT } else { NO_NEWS };
        return quiet_line(text.say(language));
    };
    let (order, members) = (space.order(), running_nodes(view, space, true));
    let unit_of = |p: &u32| slice_and_unit(space, hierarchy, *p);
    let row = |nodes: &[u32]| {
        let (slice, unit) = unit_of(&nodes[0]);
        html! {
            <div class={classes!("spread-unit", term_class(slice))}>
                <span><b>{ say!(language, "Slice {slice}", "切片 {slice}") }</b>{ say!(language, " unit {unit}", " 单元 {unit}") }</span>
                <ul class="plain">{ for nodes.iter().map(|p| cell(view, spread, (*p, members.contains(p)), language)) }</ul>
            </div>
        }
    };
    let (informed, all) = (spread.informed.len(), members.len());
    html! {
        <section class="spread" aria-label={TITLE.say(language)}>
            <div class="route-title">
                { subheading(&format!("“{}”", spread.title)) }
                { quiet_span(&say!(language, "{informed} of {all} nodes know", "{all} 个节点中 {informed} 个已得知")) }
            </div>
            if informed == 0 && view.quiescent && advises { <p class="spread-hint">{ UNNOTICED.say(language) }</p> }
            { for order.chunk_by(|a, b| unit_of(a) == unit_of(b)).map(row) }
            <p class="spread-key quiet">
                { for KEY.map(|(class, text)| html! { <span><i {class} />{ text.say(language) }</span> }) }
            </p>
            { cost(spread, language) }
        </section>
    }
}

fn cell(
    view: &RunView,
    spread: &SpreadView,
    (p, is_member): (u32, bool),
    language: Language,
) -> Html {
    let is_due = spread.trail.iter().any(|it| it.to == p && it.transit == Transit::InFlight);
    let (class, note) = match spread.of(p).map(|node| node.time) {
        _ if let Some(process) = view.process(p).filter(|it| it.status.is_down()) => {
            ("absent", process.status_title.clone())
        }
        _ if !is_member => ("absent", say!(language, "outside", "未加入")),
        Some(Some(time)) => {
            let tenths = (time + 50_000) / 100_000;
            let (whole, tenth) = (tenths / 10, tenths % 10);
            ("informed", say!(language, "{whole}.{tenth} s", "{whole}.{tenth} 秒"))
        }
        Some(None) => ("informed", say!(language, "knows", "已得知")),
        None => (if is_due { "in-flight" } else { "" }, String::new()),
    };
    html! { <li {class}><b translate="no">{ view.name(p) }</b>{ " " }<span>{ note }</span></li> }
}

/// Counts the delivered messages of each stage, unless the trail lacks the early ones.
fn cost(spread: &SpreadView, language: Language) -> Html {
    let row = |stage: TrailStage| {
        let delivered = spread.trail.iter().filter(|it| it.transit == Transit::Delivered);
        let count = delivered.filter(|it| it.stage == stage).count();
        html! { <><dt>{ capitalize(stage.title().say(language)) }</dt><dd>{ count }</dd></> }
    };
    html! {
        if spread.informed.iter().all(|it| it.step.is_some() || it.node == spread.subject) {
            <h4>{ say!(language, "Messages that delivered it", "送达该事件的消息数") }</h4>
            <dl class="spread-cost">{ for TrailStage::ALL.map(row) }</dl>
        }
    }
}
