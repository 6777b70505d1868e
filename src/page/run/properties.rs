//! The list of properties with their verdicts and explanations.

use super::avoidability::Hindsight;
use super::flp_game::{Outcomes, is_game};
use crate::components::icons;
use crate::context::{Page, use_page};
use crate::state::{Lit, SelectionAction, Shared, branch};
use crate::texts;
use bivalent_wire::phrase;
use bivalent_wire::property::TERMINATION;
use bivalent_wire::words::Phrase;
use bivalent_wire::{Lane, Status, View};
use yew::prelude::*;

const HISTORY: Phrase =
    phrase!("See the operations as bars, and change them", "把这些操作画成长条，并动手修改");

#[derive(PartialEq, Properties)]
pub struct LanesProps {
    pub view: Shared<View>,
    /// The highlighted property.
    pub lit: Option<Lit>,
}

/// A row of all properties with their verdict icons. Clicking one expands its explanation.
#[component]
pub fn Lanes(props: &LanesProps) -> Html {
    let page = &use_page();
    let lit = props.lit.as_ref().filter(|proof| proof.told).and_then(|proof| {
        let lane = props.view.lanes.iter().find(|lane| lane.name == proof.lane)?;
        Some((lane, proof))
    });
    html! {
        <section class="verdicts" aria-label={texts::LANES.say(page.language)}>
            // The key preserves the list and its focus when the explanation is added after it.
            <ul class="plain" key="lanes">
                { for props.view.lanes.iter().map(|lane| entry(page, props, lane)) }
            </ul>
            { for lit.map(|(lane, proof)| explanation(page, props, lane, proof)) }
        </section>
    }
}

fn entry(page: &Page, props: &LanesProps, lane: &Lane) -> Html {
    let proof = props.lit.as_ref().filter(|lit| lit.lane == lane.name);
    let (session, lane_name, witness) =
        (page.session.clone(), lane.name.clone(), lane.witness.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        let lit = Lit { lane: lane_name.clone(), witness: witness.clone(), told: true };
        session.dispatch(SelectionAction::Light(lit));
    });
    // The icons for "holds" and "pending" suffice. Other verdicts also get a visible label.
    let is_grave = !matches!(lane.verdict, Status::Holds | Status::Pending);
    let word = classes!(
        "verdict-word",
        format!("verdict-{}", lane.verdict),
        (!is_grave).then_some("hidden")
    );
    html! {
        <li class={classes!("lane", proof.is_some().then_some("lit"))} key={lane.name.clone()}>
            <button type="button" class="lane-head" aria-expanded={proof.is_some_and(|proof| proof.told).to_string()} {onclick}>
                { icons::verdict(lane.verdict) }
                <span class="lane-title">{ &lane.title }</span>
                <span class={word}>{ &lane.verdict_title }</span>
            </button>
        </li>
    }
}

/// The explanation of a verdict, with its witness and further analyses.
fn explanation(page: &Page, props: &LanesProps, lane: &Lane, proof: &Lit) -> Html {
    html! {
        <div class="explanation" key={lane.name.clone()}>
            <p class="lane-why">{ &lane.why }</p>
            { evidence(page, proof) }
            if let Some(history) = &lane.history {
                <p><a href={history.clone()}>{ HISTORY.say(page.language) }</a></p>
            }
            if let Some(step) = violated(lane) {
                <Hindsight key={format!("{}-{step}", branch(&props.view))} property={lane.name.clone()}
                    title={lane.title.clone()} {step} />
            }
            if lane.name == TERMINATION && !is_game(&props.view) {
                <Outcomes view={props.view.clone()} />
            }
        </div>
    }
}

/// Returns the step of the first violation, if the property is currently violated.
fn violated(lane: &Lane) -> Option<u32> {
    let first = lane.strip.iter().find(|(_, status)| *status == Status::Violated);
    first.filter(|_| lane.verdict == Status::Violated).map(|(step, _)| *step)
}

/// Buttons that seek to the steps that prove a verdict.
fn evidence(page: &Page, proof: &Lit) -> Html {
    let jump = |step: &u32| {
        let (session, step) = (page.session.clone(), *step);
        let onclick = Callback::from(move |_: MouseEvent| session.visit(step));
        html! {
            <button type="button" class="chip" {onclick}>{ texts::step(page.language, step) }</button>
        }
    };
    if proof.witness.is_empty() {
        return Html::default();
    }
    html! {
        <p class="jumps">
            <span>{ texts::WITNESS.say(page.language) }</span>
            { for proof.witness.iter().map(jump) }
        </p>
    }
}
