//! Shows what a shared run lacks, so that its reader does not blame the algorithm.

use bivalent_wire::words::Language;
use bivalent_wire::{InjectedBug, OffRule};
use yew::prelude::*;

const FULL_STOPS: [char; 2] = ['.', '。'];

/// Renders the rule with its struck clause, and a line for each injected bug that is no switch.
pub fn fault_lines(rule: Option<&OffRule>, bugs: &[InjectedBug], language: Language) -> Html {
    html! {
        <>
            if let Some(rule) = rule {
                <p class="off-rule">
                    { &rule.heading }{ language.gap() }{ rule_sentences(rule) }
                    <span class="hidden">{ language.gap() }{ rule.summary(language) }</span>
                </p>
            }
            { for bugs.iter().map(|bug| html! { <p class="broken-rule">{ &bug.title }</p> }) }
        </>
    }
}

/// Renders the text of a rule. A frame with little room hides the sentences without a struck clause.
fn rule_sentences(rule: &OffRule) -> Html {
    let mut pieces = Vec::new();
    for (text, is_off) in &rule.text {
        if *is_off {
            pieces.push((text.as_str(), true));
        } else {
            pieces.extend(text.split_inclusive(FULL_STOPS).map(|piece| (piece, false)));
        }
    }

    let piece = |&(text, is_off): &(&str, bool)| html! { if is_off { <del>{ text }</del> } else { { text } } };
    let sentence = |pieces: &[(&str, bool)]| {
        let is_context = pieces.iter().all(|(_, is_off)| !is_off);
        html! { <span class={is_context.then_some("is-context")}>{ for pieces.iter().map(piece) }</span> }
    };
    pieces.split_inclusive(|(text, _)| text.ends_with(FULL_STOPS)).map(sentence).collect()
}
