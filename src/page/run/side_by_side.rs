//! Compares the same scenario under two protocols, showing their logs side by side, scene by scene.

use super::replicated_log::{Grid, GridContent};
use crate::components::{Tabs, state_setter, subheading, use_answer};
use crate::context::{PageContext, use_page_context};
use crate::platform::focus;
use crate::state::LayoutAction;
use bivalent_draw::{Look, Surface};
use bivalent_wire::words::Phrase;
use bivalent_wire::{Answer, Command, SceneView};
use bivalent_wire::{phrase, say};
use yew::prelude::*;

pub const COMPARISON_TITLE: Phrase =
    phrase!("The same scenario, side by side", "同一场景，并排对照");
const SCENES: Phrase = phrase!("Scenes", "场景");
const OPEN: Phrase = phrase!("Continue from here", "从这里继续");

/// Shows the replicated logs of two protocols side by side for the current scenario.
#[component]
pub fn ProtocolComparison() -> Html {
    let page = &use_page_context();
    let language = page.language;
    let open = use_state_eq(|| 0);
    let session = page.session.clone();
    use_effect_with(language, move |_| session.pause());
    let variants = use_answer(language, Some(Command::SideBySide), |answer| match answer {
        Answer::SideBySide(both) => Some(both.clone()),
        _ => None,
    });
    let variants = variants.unwrap_or_default();
    let count = variants.first().map_or(0, |variant| variant.scenes.len());
    let word = |nth| AttrValue::from(say!(language, "Scene {nth}", "场景 {nth}"));
    let words: Vec<AttrValue> = (1..=count).map(word).collect();
    let onopen = state_setter(&open);
    let sides = variants.iter().filter_map(|it| Some(side(page, &it.title, it.scenes.get(*open)?)));
    html! {
        <>
            if count > 1 { <Tabs label={SCENES.say(language)} {words} open={*open} {onopen} /> }
            <div class="tellings ledger" role={(count > 1).then_some("tabpanel")}>{ for sides }</div>
        </>
    }
}

fn side(page: &PageContext, title: &str, SceneView { about, link, log }: &SceneView) -> Html {
    let link = link.clone();
    let language = page.language;
    let onclick = page.session.callback(move |session| {
        focus::close_open_dialog();
        session.dispatch(LayoutAction::Close);
        session.navigate_to(&link, false);
    });
    html! {
        <div class="telling">
            { subheading(title) }
            <Grid content={GridContent::Log(log.clone())} look={Look::new(Surface::Workbench, &[])} />
            <p aria-live="polite">{ about }</p>
            <button type="button" class="chip" {onclick}>
                { OPEN.say(language) }<span class="hidden">{ " (" }{ title }{ ")" }</span>
            </button>
        </div>
    }
}
