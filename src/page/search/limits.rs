//! The form for the bounds of a search.

use crate::components::{on_number, on_submit};
use crate::context::use_page_context;
use bivalent_wire::words::Phrase;
use bivalent_wire::{FaultBudget, phrase};
use yew::prelude::*;

const SEARCH: Phrase = phrase!("Search", "搜索");
const AT_MOST: Phrase = phrase!("At most", "最多");

/// The maximum limit that the user can set for each kind of fault.
const MAX_FAULTS: u8 = 12;

/// A kind of fault: its label, and an accessor for its limit.
type FaultField = (Phrase, fn(&mut FaultBudget) -> &mut u8);

const FAULT_FIELDS: [FaultField; 4] = [
    (phrase!("crashes", "次崩溃"), |faults| &mut faults.crashes),
    (phrase!("timeouts", "次超时"), |faults| &mut faults.timeouts),
    (phrase!("duplicated messages", "条重复的消息"), |faults| &mut faults.duplicates),
    (phrase!("Byzantine actions", "次拜占庭行为"), |faults| &mut faults.lies),
];

#[derive(PartialEq, Properties)]
pub struct FaultLimitsProps {
    pub limits: Option<FaultBudget>,
    pub onset: Callback<FaultBudget>,
}

/// A form for the maximum number of faults of each kind that the search may inject.
#[component]
pub fn FaultLimits(props: &FaultLimitsProps) -> Html {
    let language = use_page_context().language;
    let chosen = use_mut_ref(|| {
        props.limits.unwrap_or(FaultBudget { crashes: 1, timeouts: 1, ..FaultBudget::default() })
    });
    let limit = |(word, field): &FaultField| {
        let field = *field;
        let chosen = chosen.clone();
        let value = *field(&mut chosen.borrow_mut());
        let oninput =
            on_number(move |value: u8| *field(&mut chosen.borrow_mut()) = value.min(MAX_FAULTS));
        html! {
            <label class="limit">
                <input type="number" min="0" max={MAX_FAULTS.to_string()} value={value.to_string()} {oninput} />
                { word.say(language) }
            </label>
        }
    };
    let (budget, onset) = (chosen.clone(), props.onset.clone());
    let onsubmit = on_submit(move || onset.emit(*budget.borrow()));
    html! {
        <form {onsubmit}>
            <p>{ AT_MOST.say(language) }</p>
            <div class="limits">{ for FAULT_FIELDS.iter().map(limit) }</div>
            <button class="button">{ SEARCH.say(language) }</button>
        </form>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_fault_field_sets_its_own_limit() {
        let mut faults = FaultBudget::default();
        for (nth, (_, field)) in FAULT_FIELDS.iter().enumerate() {
            *field(&mut faults) = nth as u8 + 1;
        }
        assert_eq!(faults, FaultBudget { crashes: 1, timeouts: 2, duplicates: 3, lies: 4 });
    }
}
