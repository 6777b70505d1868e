//! The part of a run that embeds and files show: all of it, or the steps up to the current one.

use super::content::ShareTarget;
use super::exports::chip;
use crate::context::use_page_context;
use bivalent_wire::{Answer, Command, say};
use yew::prelude::*;

/// The last step to share. By default it is the end of the run, whatever step is shown.
pub struct Extent {
    /// The last step; `None` for the current one.
    pub step: Option<u32>,
    /// The link that opens at the last step; `None` until the engine has answered.
    pub link: Option<AttrValue>,
    /// The buttons that choose the extent, if there is a choice.
    pub choice: Html,
}

/// Returns the command that answers `query` at `step`, or at the current step if that is `None`.
pub fn at(step: Option<u32>, query: Command) -> Command {
    match step {
        Some(step) => Command::At { step, query: Box::new(query) },
        None => query,
    }
}

/// Lets the user choose the extent. `fixed` is a last step that the author has already set.
#[hook]
pub fn use_extent(given: &ShareTarget, fixed: Option<u32>) -> Extent {
    let page = &use_page_context();
    let language = page.language;
    let is_whole = use_state_eq(|| true);
    let current = given.run.as_ref().map_or(0, |run| run.step);
    let end = given.later_end;
    let step = match fixed {
        Some(last) => end.map(|end| end.min(last)).filter(|step| *step > current),
        None => end.filter(|_| *is_whole),
    };
    let answered = use_state_eq(|| None::<(u32, AttrValue)>);
    use_effect_with((given.link.clone(), step), {
        let (session, answered) = (page.session.clone(), answered.setter());
        move |(link, step): &(AttrValue, Option<u32>)| {
            let Some(step) = *step else { return };
            let query = Command::Link { packed: link.starts_with("#v1z/") };
            session.send_request_then(at(Some(step), query), move |answer| {
                if let Answer::Link(link) = answer {
                    answered.set(Some((step, link.clone().into())));
                }
            });
        }
    });
    let link = match step {
        Some(step) => (*answered).clone().filter(|(at, _)| *at == step).map(|(_, link)| link),
        None => Some(given.link.clone()),
    };
    let choice = end.filter(|_| fixed.is_none()).map(|end| {
        let whole = say!(language, "Whole run, to step {end}", "整个运行，到第 {end} 步");
        let part = say!(language, "Only to step {current}", "只到第 {current} 步");
        html! {
            <div class="chips extent" role="group" aria-label={say!(language, "Steps to include", "包含的步骤")}>
                { chip(&whole, *is_whole, &is_whole, true) }
                { chip(&part, !*is_whole, &is_whole, false) }
            </div>
        }
    });
    Extent { step, link, choice: choice.unwrap_or_default() }
}
