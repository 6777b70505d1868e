//! Estimates, for each step of a run, whether a property violation could still have been avoided.

use crate::components::format_tenths;
use crate::context::{PageContext, use_page_context};
use crate::texts;
use bivalent_wire::words::{Language, Phrase, property_name};
use bivalent_wire::{Answer, Command};
use bivalent_wire::{phrase, say};
use std::cell::Cell;
use std::rc::Rc;
use yew::prelude::*;

/// The maximum number of intervals between sampled steps. Longer runs are sampled evenly.
const MAX_INTERVALS: u32 = 40;

const ASK: Phrase = phrase!("Was the violation avoidable?", "当时还能避免吗？");
const ABOUT: Phrase = phrase!(
    "From each of these steps, 50 other runs of up to 300 steps are simulated, with events in a different order and no further interventions.",
    "从图中每一步起另外运行 50 次，每次至多 300 步：事件按别的顺序发生，且不再有干预。"
);

#[derive(PartialEq, Properties)]
pub struct AvoidabilityProps {
    /// The property's identifier.
    pub property: AttrValue,
    /// The property's display name.
    pub title: AttrValue,
    /// The step at which the property was violated.
    pub step: u32,
}

/// The result of rerunning from one step many times with random event orders.
#[derive(Clone, Copy, Debug, PartialEq)]
struct StepSample {
    step: u32,
    /// The fraction of the reruns that violate the property, from 0 to 1.
    violation_rate: f64,
}

/// Shows when a violation became hard to avoid: a button starts random reruns from each step, and a
/// bar chart shows the share that violate the property.
#[component]
pub fn Avoidability(props: &AvoidabilityProps) -> Html {
    let page = &use_page_context();
    let samples = use_state_eq(|| None::<Vec<StepSample>>);
    let is_mounted = use_memo((), |()| Cell::new(true));
    use_effect_with((), {
        let is_mounted = is_mounted.clone();
        move |()| move || is_mounted.set(false)
    });
    let steps = sample_steps(props.step);
    let Some(found) = (*samples).clone() else {
        let search = StepSampler {
            page: page.clone(),
            property: props.property.to_string(),
            steps: steps.into(),
            is_mounted,
            samples: samples.setter(),
        };
        let onclick = Callback::from(move |_: MouseEvent| search.clone().sample_next(Vec::new()));
        return html! {
            <p><button type="button" class="text-link" {onclick}>{ ASK.say(page.language) }</button></p>
        };
    };
    // Short runs get the same bar width as long ones.
    let wide = steps.len().max(MAX_INTERVALS as usize);
    let summary = summary_text(&found, steps.len(), &props.title, page.language);
    html! {
        <div class="hindsight">
            <svg viewBox={format!("0 0 {} 100", wide * 10)} preserveAspectRatio="none"
                aria-hidden="true">
                { for found.iter().enumerate().map(|(nth, one)| html! {
                    <rect x={((wide - steps.len()) * 5 + nth * 10).to_string()} width="9" y={format_tenths(98.0 - 98.0 * one.violation_rate)}
                        height={format_tenths(2.0 + 98.0 * one.violation_rate)} />
                }) }
            </svg>
            <p role="status">{ summary }</p>
            { jump(page, &found) }
            <p class="quiet">{ ABOUT.say(page.language) }</p>
        </div>
    }
}

/// Returns evenly spaced steps from 0 to `last`, the step of the violation.
fn sample_steps(last: u32) -> Vec<u32> {
    let count = last.min(MAX_INTERVALS);
    (0..=count).map(|nth| nth * last / count.max(1)).collect()
}

/// Requests the reruns step by step until all are done or the component is unmounted.
#[derive(Clone)]
struct StepSampler {
    page: PageContext,
    property: String,
    steps: Rc<[u32]>,
    is_mounted: Rc<Cell<bool>>,
    samples: UseStateSetter<Option<Vec<StepSample>>>,
}

impl StepSampler {
    fn sample_next(self, mut found: Vec<StepSample>) {
        self.samples.set(Some(found.clone()));
        let Some(&step) = self.steps.get(found.len()).filter(|_| self.is_mounted.get()) else {
            return;
        };
        let retry = Command::Retry { property: self.property.clone(), step };
        self.page.session.clone().send_request_then(retry, move |answer| {
            if let Answer::Retried { violated, runs } = answer {
                let violation_rate = f64::from(*violated) / f64::from((*runs).max(1));
                found.push(StepSample { step, violation_rate });
                self.sample_next(found);
            }
        });
    }
}

/// Returns the last sampled step from which most reruns satisfy the property, and the sampled step
/// after it.
fn turning_point(found: &[StepSample]) -> Option<(u32, u32)> {
    let well = found.iter().rposition(|one| one.violation_rate < 0.5)?;
    Some((found[well].step, found.get(well + 1)?.step))
}

fn summary_text(found: &[StepSample], steps: usize, title: &str, language: Language) -> String {
    if found.len() < steps {
        let step = found.last().map_or(0, |one| one.step);
        return say!(language, "Tried up to step {step}…", "已试到第 {step} 步……");
    }
    let title = property_name(language, title);
    match turning_point(found) {
        Some((well, bad)) => say!(
            language,
            "From step {bad} on, most other runs violate {title} too. From step {well}, most still satisfy it.",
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
fn jump(page: &PageContext, found: &[StepSample]) -> Html {
    let Some((_, step)) = turning_point(found) else { return html! {} };
    let session = page.session.clone();
    let onclick = Callback::from(move |_: MouseEvent| session.go_to_event(step));
    html! {
        <p><button type="button" class="chip" {onclick}>{ texts::format_step_number(page.language, step) }</button></p>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sampled_steps_include_the_first_and_last() {
        assert_eq!(sample_steps(3), [0, 1, 2, 3]);
        assert_eq!(sample_steps(0), [0]);
        let long = sample_steps(1000);
        assert_eq!((long.len(), long[0], long[40]), (41, 0, 1000));
    }

    #[test]
    fn turning_point_follows_the_last_mostly_safe_step() {
        let samples = |shares: &[f64]| -> Vec<StepSample> {
            (0..)
                .zip(shares)
                .map(|(step, share)| StepSample { step, violation_rate: *share })
                .collect()
        };
        assert_eq!(turning_point(&samples(&[0.1, 0.6, 0.2, 0.9, 1.0])), Some((2, 3)));
        assert_eq!(turning_point(&samples(&[0.7, 1.0])), None);
    }
}
