//! Shows what a shared run lacks, so that its reader does not blame the algorithm.

use bivalent_wire::words::Language;
use bivalent_wire::{InjectedBug, OffRule};
use yew::prelude::*;

/// Renders the rule with its struck clause, and a line for each injected bug that is no switch.
pub fn fault_lines(rule: Option<&OffRule>, bugs: &[InjectedBug], language: Language) -> Html {
    let part = |(text, is_off): &(String, bool)| html! { if *is_off { <del>{ text }</del> } else { { text } } };
    html! {
        <>
            if let Some(rule) = rule {
                <p class="off-rule">
                    { &rule.heading }{ language.gap() }{ for rule.text.iter().map(part) }
                    <span class="hidden">{ language.gap() }{ rule.summary(language) }</span>
                </p>
            }
            { for bugs.iter().map(|bug| html! { <p class="broken-rule">{ &bug.title }</p> }) }
        </>
    }
}
