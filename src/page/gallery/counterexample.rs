//! Finds the scenario that exposes an injected bug or breaks a property, and renders the button
//! that opens it.

use super::scenarios;
use crate::components::text_button;
use crate::context::PageContext;
use bivalent_wire::property::{RETRIEVABLE, TERMINATION, VALIDITY, is_named};
use bivalent_wire::say;
use bivalent_wire::{
    Gallery, ParameterView, PropertyStatus, ProtocolView, RunView, ScenarioView, VerdictStatus,
};
use yew::prelude::*;

/// A scenario that stands in where none of an algorithm's own is expected to break a property.
struct Substitute {
    property: &'static str,
    /// The algorithms that it serves. Others use the property's name with another meaning.
    algorithms: &'static [&'static str],
    /// The names of the scenario's algorithm and of the scenario.
    scenario: (&'static str, &'static str),
}

const SUBSTITUTES: [Substitute; 5] = [
    Substitute {
        property: VALIDITY,
        algorithms: &["ben-or", "chandra-toueg", "dls", "initially-dead", "paxos", "pbft"],
        scenario: ("attempts", "unanimous-or-nothing"),
    },
    Substitute {
        property: RETRIEVABLE,
        algorithms: &["chord", "one-hop", "pastry"],
        scenario: ("kademlia", "eclipse-key"),
    },
    Substitute {
        property: "linearizable",
        algorithms: &["total-order"],
        scenario: ("register", "no-wait"),
    },
    Substitute { property: TERMINATION, algorithms: &["commit"], scenario: ("commit", "blocked") },
    Substitute {
        property: TERMINATION,
        algorithms: &["pbft"],
        scenario: ("pbft", "three-replicas-stuck"),
    },
];

/// A built-in scenario in which a property fails.
pub struct BreakingRun<'a> {
    pub scenario: &'a ScenarioView,
    /// The scenario's algorithm, if it is not that of the open run.
    pub other_algorithm: Option<&'a ProtocolView>,
    /// True if the run is stuck, but the property's verdict stays pending.
    pub is_pending: bool,
}

impl<'a> BreakingRun<'a> {
    /// Returns a run that breaks a property of the open run, unless the open run does so itself.
    pub fn find(gallery: &'a Gallery, view: &RunView, property: &PropertyStatus) -> Option<Self> {
        if property.icon().is_failure() {
            return None;
        }

        let run = Self::own(gallery, &view.protocol, &property.name)
            .or_else(|| Self::substitute(gallery, &view.protocol, &property.name))?;
        let is_open = run.other_algorithm.is_none()
            && view.scenario.as_ref() == Some(&run.scenario.name)
            && !view.script.is_changed;
        (!is_open).then_some(run)
    }

    fn own(gallery: &'a Gallery, algorithm: &str, property: &str) -> Option<Self> {
        let all = gallery.scenarios(algorithm).into_iter().filter(|it| breaks(it, property));

        // A scenario without steps has nothing to watch.
        let scenario = all.min_by_key(|scenario| scenario.until == 0)?;
        Some(Self { scenario, other_algorithm: None, is_pending: false })
    }

    fn substitute(gallery: &'a Gallery, algorithm: &str, property: &str) -> Option<Self> {
        let serves =
            |it: &&Substitute| it.property == property && it.algorithms.contains(&algorithm);
        let (owner, name) = SUBSTITUTES.iter().find(serves)?.scenario;

        let owner = gallery.protocols.iter().find(|it| it.name == owner)?;
        let scenario = owner.scenarios.iter().find(|it| it.name == name)?;
        let other_algorithm = (owner.name != algorithm).then_some(owner);
        Some(Self { scenario, other_algorithm, is_pending: !breaks(scenario, property) })
    }
}

fn breaks(scenario: &ScenarioView, property: &str) -> bool {
    scenario.expect.iter().any(|it| is_named(&it.property, property) && it.verdict.is_failure())
}

/// Says what it takes to break a property of the open run, with a button that opens such a run.
pub fn breaking_run_offer(page: &PageContext, view: &RunView, run: &BreakingRun<'_>) -> Html {
    let (language, algorithm) = (page.language, &view.algorithm);
    let text = match run.other_algorithm {
        Some(ProtocolView { title, .. }) => say!(
            language,
            "No scenario of {algorithm} breaks this property, but that is not a proof. Another algorithm, {title}, does break it.",
            "“{algorithm}”的场景都没有违反这条性质，但这不算证明。另一个算法“{title}”会违反它。"
        ),
        None if run.is_pending => say!(
            language,
            "With other faults or settings, a run can get stuck. The property then stays pending, because no wait is long enough to disprove it.",
            "换一些故障或设置，运行就可能卡住。这时性质会一直待定，因为等得再久也不能证明它不成立。"
        ),
        None if run.scenario.broken.is_empty() => say!(
            language,
            "With other faults or settings, this property can fail.",
            "换一些故障或设置，这条性质就可能不成立。"
        ),
        None => say!(
            language,
            "With an injected bug, this property can fail.",
            "注入缺陷后，这条性质就可能不成立。"
        ),
    };
    html! { <div class="breaking-run"><p>{ text }</p>{ open_button(page, run.scenario) }</div> }
}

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
    let about = &scenario.about;
    html! {
        <div class="provoked">
            <p>{ say!(page.language, "How to trigger it: {about}", "触发条件：{about}") }</p>
            { open_button(page, scenario) }
        </div>
    }
}

fn open_button(page: &PageContext, scenario: &ScenarioView) -> Html {
    let title = &scenario.title;
    let label = say!(page.language, "Open “{title}”", "打开“{title}”");
    text_button("button", &label, scenarios::on_open_scenario(page, &scenario.link))
}
