//! Finds the scenario that exposes an injected bug, and renders the button
//! that opens it.

use super::scenarios;
use crate::context::PageContext;
use bivalent_wire::say;
use bivalent_wire::{Gallery, ParameterView, ScenarioView, VerdictStatus};
use yew::prelude::*;

/// Returns a scenario in which the injected bug that `parameter` enables makes a property fail.
pub fn find_bug_scenario<'a>(
    gallery: &'a Gallery,
    protocol: &str,
    parameter: &ParameterView,
) -> Option<&'a ScenarioView> {
    gallery.scenarios(protocol).into_iter().find(|scenario| {
        let mut broken = scenario.broken.iter();
        broken.any(|(name, value)| (name, value) == (&parameter.name, &parameter.value))
            && scenario.expect.iter().any(|expected| expected.verdict != VerdictStatus::Holds)
    })
}

/// Describes what triggers an injected bug, with a button that opens its scenario.
pub fn bug_scenario_hint(page: &PageContext, scenario: &ScenarioView) -> Html {
    let session = page.session.clone();
    let link = scenario.link.clone();
    let onclick = Callback::from(move |_: MouseEvent| scenarios::open_scenario(&session, &link));
    let ScenarioView { title, about, .. } = scenario;
    html! {
        <div class="provoked">
            <p>{ say!(page.language, "How to trigger it: {about}", "触发条件：{about}") }</p>
            <button type="button" class="button" {onclick}>
                { say!(page.language, "Open “{title}”", "打开“{title}”") }
            </button>
        </div>
    }
}
