//! Lists the deliberately injected bugs that are enabled in a run, so that the user does not blame
//! the algorithm.

use crate::context::use_page_context;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use bivalent_wire::{Command, InjectedBug};
use yew::prelude::*;

const RESTORE: Phrase = phrase!("Restore", "恢复");

#[derive(PartialEq, Properties)]
pub struct InjectedBugListProps {
    pub rules: Vec<InjectedBug>,
    /// True if the user may disable the bugs.
    pub restorable: bool,
}

/// One line per enabled bug, with a button that restarts the run without it.
#[component]
pub fn InjectedBugList(props: &InjectedBugListProps) -> Html {
    let page = &use_page_context();
    let line = |rule: &InjectedBug| {
        let session = page.session.clone();
        let rule = rule.clone();
        let title = rule.title.clone();
        let restore = move |_: MouseEvent| {
            let parameter = rule.parameter.clone();
            let value = rule.restored.clone();
            session.execute_command(Command::Set { parameter, value });
        };
        html! {
            <p key={title.clone()} class="broken-rule">
                <span>{ title }</span>
                if props.restorable {
                    <button type="button" class="chip" onclick={restore}>
                        { RESTORE.say(page.language) }
                    </button>
                }
            </p>
        }
    };
    html! { <>{ for props.rules.iter().map(line) }</> }
}
