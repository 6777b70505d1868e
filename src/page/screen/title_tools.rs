//! The controls beside the title: a challenge's steps or the scenarios, and the rules.

use super::challenge::{rungs, steps};
use crate::components::{IconButton, StateProps, icons, toggle_button};
use crate::context::{PageContext, use_page_context};
use crate::gallery::scenarios::scenarios_button;
use crate::platform::viewport::use_is_narrow_layout;
use crate::rules::RULES;
use crate::session::layout::set_presentation_mode;
use crate::state::PageState;
use crate::texts;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use yew::prelude::*;

const RULES_WITH_SWITCHES: Phrase = phrase!("Rules: switch one off", "规则：关掉一条试试");

#[component]
pub fn TitleTools(StateProps { state }: &StateProps) -> Html {
    let page = &use_page_context();
    let is_narrow = use_is_narrow_layout();
    // The rungs fill a row of their own.
    if let Some(rungs) = rungs(page, state) {
        return rungs;
    }

    let is_free = state.open_challenge().is_none();
    // An address may ask for the list during a challenge.
    let has_scenarios = is_free || state.layout.lists_scenarios();
    html! {
        <div class="title-tools">
            if !is_free { { steps(page, state, is_narrow) } }
            if is_free && !is_narrow {
                <IconButton icon={icons::maximize()} label={texts::PRESENT_LABEL.say(page.language)} key_hint="F" worded=true
                    onclick={page.session.callback(|session| set_presentation_mode(session, true))} />
            }
            if has_scenarios { { scenarios_button(page, state) } }
            if state.card_has_rules() { { rules_button(page, state, is_narrow) } }
        </div>
    }
}

fn rules_button(page: &PageContext, state: &PageState, is_narrow: bool) -> Html {
    let has_switches = state.open_challenge().is_none();
    let invites = has_switches && !is_narrow && state.off_switch().is_none();
    let label = if invites { RULES_WITH_SWITCHES } else { RULES };

    let class =
        if has_switches { "button rules-button has-switches" } else { "button rules-button" };
    let is_open = state.card_shows_rules(is_narrow);
    let onclick = page.session.callback(move |session| session.show_rules(!is_open));
    toggle_button(class, label.say(page.language), is_open, onclick)
}
