//! Estimates, step by step, whether a violation could still have been avoided.

use crate::components::tenths;
use crate::context::{Page, use_page};
use crate::texts;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{Answer, Command};
use bivalent_wire::{phrase, say};
use std::cell::Cell;
use std::rc::Rc;
use yew::prelude::*;

/// The maximum number of intervals between sampled steps. Longer runs are sampled evenly.
const MOST: u32 = 40;

const ASK: Phrase = phrase!("Could it still have been avoided?", "当时还能避免吗？");
const ABOUT: Phrase = phrase!(
    "From each of these steps 50 other runs are played, of up to 300 steps: events come in another order, and nobody intervenes again.",
    "从图中每一步起另外运行 50 次，每次至多 300 步：事件按别的顺序发生，也没有人再插手。"
);

#[derive(PartialEq, Properties)]
pub struct HindsightProps {
    /// The property's identifier.
    pub property: AttrValue,
    /// The property's display name.
    pub title: AttrValue,
    /// The step at which it was violated.
    pub step: u32,
}

/// The result of random reruns from one step.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Tried {
    step: u32,
    /// The fraction of the reruns that violate the property, from 0 to 1.
    share: f64,
}

/// A button that starts the analysis, then a growing bar chart of the violation rate by step.
#[component]
pub fn Hindsight(props: &HindsightProps) -> Html {
    let page = &use_page();
    let tried = use_state_eq(|| None::<Vec<Tried>>);
    let wanted = use_memo((), |()| Cell::new(true));
    use_effect_with((), {
        let wanted = wanted.clone();
        move |()| move || wanted.set(false)
    });
    let steps = steps(props.step);
    let Some(found) = (*tried).clone() else {
        let search = Search {
            page: page.clone(),
            property: props.property.to_string(),
            steps: steps.into(),
            wanted,
            tried: tried.setter(),
        };
        let onclick = Callback::from(move |_: MouseEvent| search.clone().go_on(Vec::new()));
        return html! {
            <p><button type="button" class="text-link" {onclick}>{ ASK.say(page.language) }</button></p>
        };
    };
    // Short runs get the same bar width as long ones.
    let wide = steps.len().max(MOST as usize);
    let told = told(&found, steps.len(), &props.title, page.language);
    html! {
        <div class="hindsight">
            <svg viewBox={format!("0 0 {} 100", wide * 10)} preserveAspectRatio="none"
                aria-hidden="true">
                { for found.iter().enumerate().map(|(nth, one)| html! {
                    <rect x={((wide - steps.len()) * 5 + nth * 10).to_string()} width="9" y={tenths(98.0 - 98.0 * one.share)}
                        height={tenths(2.0 + 98.0 * one.share)} />
                }) }
            </svg>
            <p role="status">{ told }</p>
            { jump(page, &found) }
            <p class="quiet">{ ABOUT.say(page.language) }</p>
        </div>
    }
}

/// Returns evenly spaced steps from 0 to `last`, the step of the violation.
fn steps(last: u32) -> Vec<u32> {
    let count = last.min(MOST);
    (0..=count).map(|nth| nth * last / count.max(1)).collect()
}

/// Requests the reruns step by step until all are done or the component is unmounted.
#[derive(Clone)]
struct Search {
    page: Page,
    property: String,
    steps: Rc<[u32]>,
    wanted: Rc<Cell<bool>>,
    tried: UseStateSetter<Option<Vec<Tried>>>,
}

impl Search {
    fn go_on(self, mut found: Vec<Tried>) {
        self.tried.set(Some(found.clone()));
        let Some(&step) = self.steps.get(found.len()).filter(|_| self.wanted.get()) else { return };
        let retry = Command::Retry { property: self.property.clone(), step };
        self.page.session.clone().ask_for(retry, move |answer| {
            if let Answer::Retried { violated, runs } = answer {
                let share = f64::from(*violated) / f64::from((*runs).max(1));
                found.push(Tried { step, share });
                self.go_on(found);
            }
        });
    }
}

/// Returns the last sampled step from which most reruns satisfy the property, and the sampled step
/// after it.
fn turning_point(found: &[Tried]) -> Option<(u32, u32)> {
    let well = found.iter().rposition(|one| one.share < 0.5)?;
    Some((found[well].step, found.get(well + 1)?.step))
}

fn told(found: &[Tried], steps: usize, title: &str, language: Language) -> String {
    if found.len() < steps {
        let step = found.last().map_or(0, |one| one.step);
        return say!(language, "Tried up to step {step}…", "已试到第 {step} 步……");
    }
    match turning_point(found) {
        Some((well, bad)) => say!(
            language,
            "From step {bad} on, most other runs violate {title} too. From step {well}, most still keep it.",
            "从第 {bad} 步起换别的顺序重新运行，多数也会违反{title}；而从第 {well} 步重新开始，大多仍能满足它。"
        ),
        None => say!(
            language,
            "From the very beginning, most other runs violate {title} too.",
            "从第 0 步起换别的顺序重新运行，多数也会违反{title}。"
        ),
    }
}

/// A button that seeks to the first step from which the violation was hard to avoid.
fn jump(page: &Page, found: &[Tried]) -> Html {
    let Some((_, step)) = turning_point(found) else { return html! {} };
    let session = page.session.clone();
    let onclick = Callback::from(move |_: MouseEvent| session.visit(step));
    html! {
        <p><button type="button" class="chip" {onclick}>{ texts::step(page.language, step) }</button></p>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_run_is_tried_at_a_few_steps_the_first_and_the_last_among_them() {
        assert_eq!(steps(3), [0, 1, 2, 3]);
        assert_eq!(steps(0), [0]);
        let long = steps(1000);
        assert_eq!((long.len(), long[0], long[40]), (41, 0, 1000));
    }

    #[test]
    fn the_turning_point_is_after_the_last_step_from_which_most_runs_are_well() {
        let tried = |shares: &[f64]| -> Vec<Tried> {
            (0..).zip(shares).map(|(step, share)| Tried { step, share: *share }).collect()
        };
        assert_eq!(turning_point(&tried(&[0.1, 0.6, 0.2, 0.9, 1.0])), Some((2, 3)));
        assert_eq!(turning_point(&tried(&[0.7, 1.0])), None);
    }
}
