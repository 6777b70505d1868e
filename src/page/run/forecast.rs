//! The decision that a run reaches if one process is slow. It appears with the termination property.

use crate::components::ValueBadge;
use crate::context::{PageContext, use_page_context};
use crate::session::search::{SearchOptions, search_with};
use crate::state::{IdentityRc, SearchGoal};
use crate::texts;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{Answer, Command, ContinuationView, RunView, ValenceView};
use bivalent_wire::{phrase, say};
use yew::prelude::*;

const CHOOSE_SLOW_PROCESS: Phrase = phrase!("Which process is slow?", "让哪个进程变慢？");
const NOBODY: Phrase = phrase!("none", "都不慢");
const OTHER: Phrase = phrase!("Is another value still possible?", "还可能决定别的值吗？");

#[derive(PartialEq, Properties)]
pub struct ForecastProps {
    pub view: IdentityRc<RunView>,
}

/// A button for each choice of slow process, with the value that would then be decided.
#[component]
pub fn Forecast(props: &ForecastProps) -> Html {
    let page = &use_page_context();
    let valence = use_state_eq(ValenceView::default);
    let (session, show) = (page.session.clone(), valence.setter());
    use_effect_with((props.view.clone(), page.language), move |_| {
        session.send_request_then(Command::Foresee { advise: false }, move |answer| {
            if let Answer::Outlook(found) = answer {
                show.set(found.clone());
            }
        });
    });
    html! {
        if valence.futures.iter().any(|future| future.value.is_some()) {
            <div class="undecided">
                { choices(page, &props.view, &valence) }
                <p class="told">{ describe_valence(&props.view, &valence, page.language).concat() }</p>
                if let Some(value) = only_value(&valence).filter(|_| !valence.is_answer) {
                    { other_value_button(page, props.view.step, value) }
                }
            </div>
        }
    }
}

fn other_value_button(page: &PageContext, step: u32, value: u32) -> Html {
    let session = page.session.clone();
    let options = SearchOptions {
        goal: SearchGoal::DecisionOtherThan(value),
        step: Some(step),
        limits: None,
    };
    html! {
        <button type="button" class="text-link" onclick={move |_| search_with(&session, options)}>{ OTHER.say(page.language) }</button>
    }
}

fn choices(page: &PageContext, view: &RunView, valence: &ValenceView) -> Html {
    let who = CHOOSE_SLOW_PROCESS.say(page.language);
    html! {
        <div class="futures" role="group" aria-label={who}>
            <b>{ who }</b>
            { for valence.futures.iter().map(|future| button(page, view, future, valence)) }
        </div>
    }
}

fn button(
    page: &PageContext,
    view: &RunView,
    future: &ContinuationView,
    valence: &ValenceView,
) -> Html {
    let language = page.language;
    let until = valence.until;
    let onclick = {
        let page = page.clone();
        let future = future.clone();
        Callback::from(move |_: MouseEvent| choose(&page, &future, until))
    };
    let who = future.silent.map_or_else(|| NOBODY.say(language).to_owned(), |id| view.name(id));
    html! {
        <button type="button" class="slow-one" aria-pressed={future.act.is_none().to_string()} {onclick}>
            <span class="hidden">{ describe_choice(&who, future.value.map(|value| texts::value_name(&view.values, value)), valence.is_answer, language) }</span>
            <span class="unsaid" aria-hidden="true">
                <span>{ who }</span>
                if let Some(value) = future.value { <ValueBadge {value} /> } else { <span>{ "?" }</span> }
            </span>
        </button>
    }
}

/// Applies the user's choice of slow process and plays on to the next choice. If that process is
/// already the slow one, plays to step `until`.
fn choose(page: &PageContext, future: &ContinuationView, until: u32) {
    let session = page.session.clone();
    session.pause();
    let Some(act) = future.act.clone() else { return session.play_to(until) };
    session.edit_run(act);
    session.clone().send_request_then(Command::Foresee { advise: false }, move |answer| {
        if let Answer::Outlook(valence) = answer {
            session.play_to(valence.until);
        }
    });
}

/// Returns the value if every choice of slow process leads to the same one.
fn only_value(valence: &ValenceView) -> Option<u32> {
    let first = valence.futures.first()?.value?;
    valence.futures.iter().all(|future| future.value == Some(first)).then_some(first)
}

fn describe_choice(
    who: &str,
    value: Option<String>,
    is_answer: bool,
    language: Language,
) -> String {
    let slow = say!(language, "Slow from now on: {who}.", "从现在起慢下来的：{who}。");
    let then = match value {
        Some(value) if is_answer => {
            say!(language, " Then the next result is {value}.", "那么下一个返回值是 {value}。")
        }
        Some(value) => say!(language, " Then {value} is decided.", "那么决定的是 {value}。"),
        None if is_answer => {
            say!(
                language,
                " Then no operation returns for a long time.",
                "那么很久都不会有返回值。"
            )
        }
        None => {
            say!(language, " Then no process decides for a long time.", "那么很久都不会有决定。")
        }
    };
    slow + &then
}

/// Returns a sentence about the expected decision, and a hint on the choice that would change it.
fn describe_valence(view: &RunView, valence: &ValenceView, language: Language) -> [String; 2] {
    let name = |value| texts::value_name(&view.values, value);
    let Some(now) = valence.futures.iter().find(|future| future.act.is_none()) else {
        return <[String; 2]>::default();
    };
    let is_answer = valence.is_answer;
    let Some(value) = now.value else {
        let blocked = match is_answer {
            true => say!(
                language,
                "As things stand, no operation returns for a long time.",
                "照现在这样，很久都不会有返回值。"
            ),
            false => say!(
                language,
                "As things stand, no process decides for a long time.",
                "照现在这样，很久都不会有决定。"
            ),
        };
        return [blocked, String::new()];
    };
    let is_other = |future: &&ContinuationView| future.value.is_some_and(|other| other != value);
    let other = valence.futures.iter().find(is_other).map(|future| future.silent);
    let value = name(value);
    let blocking = valence.futures.iter().find(|future| future.value.is_none());
    let blocking = blocking.and_then(|future| future.silent);
    if other.is_none() && blocking.is_none() {
        let settled = match is_answer {
            true => say!(
                language,
                "The next result is {value}, whichever process is slow.",
                "无论谁慢下来，下一个返回值都是 {value}。"
            ),
            false => say!(
                language,
                "They now decide {value}, whichever process is slow.",
                "现在无论谁慢下来，它们都会决定 {value}。"
            ),
        };
        return [settled, String::new()];
    }
    let now = match is_answer {
        true => say!(
            language,
            "As things stand, the next result is {value}.",
            "照现在这样，下一个返回值是 {value}。"
        ),
        false => say!(
            language,
            "As things stand, they decide {value}.",
            "照现在这样，它们会决定 {value}。"
        ),
    };
    let change = match (other, blocking) {
        (Some(Some(id)), _) => {
            let who = view.name(id);
            say!(language, " That changes if {who} is slow.", "如果 {who} 慢下来，结果就会改变。")
        }
        (None, Some(id)) => {
            let who = view.name(id);
            match is_answer {
                true => say!(
                    language,
                    " If {who} is slow, no operation returns for a long time.",
                    "如果 {who} 慢下来，很久都不会有返回值。"
                ),
                false => say!(
                    language,
                    " If {who} is slow, no process decides for a long time.",
                    "如果 {who} 慢下来，很久都不会有决定。"
                ),
            }
        }
        _ => say!(language, " That changes if no process is slow.", "如果都不慢，结果就会改变。"),
    };
    [now, change]
}

#[cfg(test)]
mod tests {
    use super::*;
    use bivalent_wire::ProcessView;

    fn said(values: [Option<u32>; 4]) -> String {
        let silent = [None, Some(0), Some(1), Some(2)];
        let future = |(silent, value): (Option<u32>, _)| {
            let act = silent.map(|id| format!("pause.{id}"));
            ContinuationView { silent, value, act }
        };
        let futures = silent.into_iter().zip(values).map(future).collect();
        let process = |id| ProcessView { id, name: format!("p{id}"), ..ProcessView::default() };
        let view = RunView { processes: (0..3).map(process).collect(), ..RunView::default() };
        describe_valence(
            &view,
            &ValenceView { futures, ..ValenceView::default() },
            Language::English,
        )
        .concat()
    }

    #[test]
    fn hint_names_the_choice_that_changes_the_outcome() {
        let one = Some(1);
        let two = Some(2);
        let open = "As things stand, they decide 2. That changes if p1 is slow.";
        assert_eq!(said([two, two, one, two]), open);
        assert_eq!(said([two; 4]), "They now decide 2, whichever process is slow.");
        let blocked =
            "As things stand, they decide 2. If p1 is slow, no process decides for a long time.";
        assert_eq!(said([two, two, None, two]), blocked);
        let undecided = "As things stand, no process decides for a long time.";
        assert_eq!(said([None, one, two, two]), undecided);
    }
}
