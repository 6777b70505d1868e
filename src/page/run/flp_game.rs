//! The FLP impossibility result as a game: the user plays the adversary, and chooses which process
//! is slow to keep the others from deciding.

use crate::components::{LinkField, ValueBadge};
use crate::context::{PageContext, use_page_context};
use crate::platform::browser;
use crate::search::form::SearchForm;
use crate::state::IdentityRc;
use crate::texts;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{
    Answer, Command, ContinuationView, Question, RunView, SearchTarget, ValenceView,
};
use bivalent_wire::{phrase, say};
use std::cell::Cell;
use std::rc::Rc;
use yew::prelude::*;

/// The name of the game's scenario.
const GAME_SCENARIO: &str = "undecided";
/// The URL fragment of the FLP game's scenario.
pub const FLP_GAME_URL_FRAGMENT: &str = "#v1/paxos?name=undecided&n=3&jitter=0";

/// The prefix of the storage key for the best score, in rounds.
const BEST_SCORE_KEY: &str = "bivalent.rounds";

/// The delay before the computer moves, so that the user can see its choice.
const PAUSE_MS: i32 = 700;

const CHOOSE_SLOW_PROCESS: Phrase = phrase!("Which process is slow?", "让哪个进程变慢？");
const NOBODY: Phrase = phrase!("none", "都不慢");
const AGAIN: Phrase = phrase!("Start again", "从头再来");
const UNDO: Phrase = phrase!("Undo the last choice", "撤回上一次选择");
const COMPUTER: Phrase = phrase!("Let the computer play", "自动演示");
const HINT: Phrase = phrase!("Hint", "提示");
const STOP: Phrase = phrase!("Stop the computer", "停止演示");
const OTHER: Phrase = phrase!("Is another value still possible?", "还可能决定别的值吗？");
const CHALLENGE: Phrase =
    phrase!("Challenge a friend to last longer:", "向别人发起挑战，看谁拖得更久：");
const ROUND: Phrase = phrase!(
    "A round ends when all messages that were in flight have arrived and every process has taken a step.",
    "在途的消息全部到达，并且每个进程都走过一步，一轮才算结束。"
);

/// Returns true if the run is the FLP game.
pub fn is_flp_game(view: &RunView) -> bool {
    view.scenario.as_deref() == Some(GAME_SCENARIO)
}

#[derive(PartialEq, Properties)]
pub struct FlpGameProps {
    pub view: IdentityRc<RunView>,
    pub playing: bool,
}

/// Requests the valence (which values can still be decided) at every step. With `computer_plays`,
/// also makes the move that the engine suggests.
#[hook]
fn use_valence(view: &IdentityRc<RunView>, computer_plays: bool) -> ValenceView {
    let page = &use_page_context();
    let valence = use_state_eq(ValenceView::default);
    use_effect_with((view.clone(), page.language, computer_plays), {
        let page = page.clone();
        let valence = valence.setter();
        move |_| {
            let is_wanted = Rc::new(Cell::new(true));
            let wanted = is_wanted.clone();
            page.session.clone().send_request_then(
                Command::Foresee { advise: computer_plays },
                move |answer| {
                    let Answer::Outlook(found) = answer else { return };
                    valence.set(found.clone());
                    let advice = found.advice.and_then(|index| found.futures.get(index as usize));
                    if let Some(future) = advice.cloned() {
                        let until = found.until;
                        browser::set_timeout(PAUSE_MS, move || {
                            if wanted.get() {
                                choose(&page, &future, until);
                            }
                        });
                    }
                },
            );
            move || is_wanted.set(false)
        }
    });
    (*valence).clone()
}

/// Shows which values a run can still decide. It appears with the termination property, outside the
/// FLP game.
#[component]
pub fn ValenceSummary(props: &ValenceSummaryProps) -> Html {
    let page = &use_page_context();
    let valence = use_valence(&props.view, false);
    html! {
        if valence.futures.iter().any(|future| future.value.is_some()) {
            <div class="undecided">
                { choices(page, &props.view, &valence) }
                <p class="told">{ describe_valence(&props.view, &valence, page.language).concat() }</p>
                if let Some(value) = only_value(&valence).filter(|_| !valence.is_answer) {
                    <details>
                        <summary>{ OTHER.say(page.language) }</summary>
                        <SearchForm view={props.view.clone()} sought={SearchTarget::DecisionOtherThan(value)} />
                    </details>
                }
            </div>
        }
    }
}

#[derive(PartialEq, Properties)]
pub struct ValenceSummaryProps {
    pub view: IdentityRc<RunView>,
}

/// The FLP game's controls: a button for each choice of slow process, with the value that would
/// then be decided. Clicking one plays on to the next choice.
#[component]
pub fn FlpGame(props: &FlpGameProps) -> Html {
    let page = &use_page_context();
    let computer = use_state_eq(|| false);
    let valence = use_valence(&props.view, *computer && !props.playing);
    let language = page.language;
    let view = &props.view;
    let is_decided = decided(view).is_some();
    let [now, change] = describe_valence(view, &valence, language);
    // The hint names the winning move, so it must be requested again at each step.
    let hinted = use_state_eq(|| None::<u32>);
    let hint = {
        let hinted = hinted.setter();
        let step = view.step;
        Callback::from(move |_: MouseEvent| hinted.set(Some(step)))
    };
    let toggle = {
        let session = page.session.clone();
        let computer = computer.clone();
        Callback::from(move |_: MouseEvent| {
            session.pause();
            computer.set(!*computer);
        })
    };
    html! {
        <section class="undecided" aria-label={CHOOSE_SLOW_PROCESS.say(language)}>
            if !is_decided {
                { choices(page, view, &valence) }
            }
            <p class="told">
                <span role="status">
                    { now }
                    if *hinted == Some(view.step) { { &change } }
                </span>
                if !change.is_empty() && *hinted != Some(view.step) {
                    <button type="button" class="text-link" onclick={hint}>{ HINT.say(language) }</button>
                }
                if !is_decided {
                    <span class="quiet" title={ROUND.say(language)}>{ score(view, valence.rounds, language) }</span>
                    <button type="button" class="text-link" onclick={toggle}>
                        { if *computer { STOP } else { COMPUTER }.say(language) }
                    </button>
                }
            </p>
            if is_decided {
                { game_over(page, view, valence.rounds) }
            }
        </section>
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
    session.apply_action_text(act);
    session.clone().send_request_then(Command::Foresee { advise: false }, move |answer| {
        if let Answer::Outlook(valence) = answer {
            session.play_to(valence.until);
        }
    });
}

/// Renders the controls shown once a process has decided, with a URL that challenges a friend.
fn game_over(page: &PageContext, view: &RunView, rounds: u32) -> Html {
    let language = page.language;
    let session = page.session.clone();
    let undo = Callback::from(move |_: MouseEvent| session.execute_command(Command::Undo));
    let session = page.session.clone();
    let again = Callback::from(move |_: MouseEvent| {
        session.open_scenario_url(FLP_GAME_URL_FRAGMENT, false)
    });
    html! {
        <>
            <div class="futures">
                if view.can_undo {
                    <button type="button" class="prompt" onclick={undo}>{ UNDO.say(language) }</button>
                }
                <button type="button" class="prompt" onclick={again}>{ AGAIN.say(language) }</button>
            </div>
            if let Some(link) = challenge(rounds, language) {
                <details>
                    <summary>{ CHALLENGE.say(language) }</summary>
                    <LinkField title={view.title.clone()} address={browser::page_url() + &link} />
                </details>
            }
        </>
    }
}

/// Returns the URL of a task that asks to prevent a decision for `rounds + 1` rounds.
fn challenge(rounds: u32, language: Language) -> Option<String> {
    let more = rounds + 1;
    let text = say!(
        language,
        "Keep them from deciding for {more} fair rounds. No process may crash, and every message must arrive.",
        "让它们在 {more} 个公平轮次内都做不出决定。不许崩溃，每条消息都必须到达。"
    );
    let condition = format!("rounds >= {more}");
    Question::task(&text, &condition).in_link(FLP_GAME_URL_FRAGMENT)
}

/// Returns a decided value, if any process has decided.
fn decided(view: &RunView) -> Option<u32> {
    view.processes.iter().find_map(|process| process.decided)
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

fn score(view: &RunView, rounds: u32, language: Language) -> String {
    // The game is harder with fewer processes, so each count has its own best score.
    let name = format!("{BEST_SCORE_KEY}.{}", view.processes.len());
    let best = browser::load_local(&name).and_then(|best| best.parse().ok()).unwrap_or(0);
    if rounds > best {
        browser::save_local(&name, &rounds.to_string());
    }
    let best = rounds.max(best);
    let rounds_in_words = match rounds {
        1 => say!(language, "1 fair round", "1 个公平轮次"),
        _ => say!(language, "{rounds} fair rounds", "{rounds} 个公平轮次"),
    };
    match best {
        0 => rounds_in_words,
        _ => say!(
            language,
            "{rounds_in_words} (best: {best})",
            "{rounds_in_words}（最好成绩：{best}）"
        ),
    }
}

/// Returns a sentence about the expected decision, and a hint on the choice that would change it.
fn describe_valence(view: &RunView, valence: &ValenceView, language: Language) -> [String; 2] {
    let name = |value| texts::value_name(&view.values, value);
    if let Some(value) = decided(view).map(name) {
        let rounds = valence.rounds;
        let decided = match rounds {
            1 => say!(
                language,
                "They decided {value} after 1 fair round.",
                "1 个公平轮次之后，它们决定了 {value}。"
            ),
            _ => say!(
                language,
                "They decided {value} after {rounds} fair rounds.",
                "{rounds} 个公平轮次之后，它们决定了 {value}。"
            ),
        };
        return [decided, String::new()];
    }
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

    fn said(values: [Option<u32>; 4], decided: Option<u32>) -> String {
        let silent = [None, Some(0), Some(1), Some(2)];
        let future = |(silent, value): (Option<u32>, _)| {
            let act = silent.map(|id| format!("pause.{id}"));
            ContinuationView { silent, value, act }
        };
        let futures = silent.into_iter().zip(values).map(future).collect();
        let process =
            |id| ProcessView { id, name: format!("p{id}"), decided, ..ProcessView::default() };
        let view = RunView { processes: (0..3).map(process).collect(), ..RunView::default() };
        describe_valence(
            &view,
            &ValenceView { futures, rounds: 7, ..ValenceView::default() },
            Language::English,
        )
        .concat()
    }

    #[test]
    fn hint_names_the_choice_that_changes_the_outcome() {
        let one = Some(1);
        let two = Some(2);
        let open = "As things stand, they decide 2. That changes if p1 is slow.";
        assert_eq!(said([two, two, one, two], None), open);
        assert_eq!(said([two; 4], None), "They now decide 2, whichever process is slow.");
        let blocked =
            "As things stand, they decide 2. If p1 is slow, no process decides for a long time.";
        assert_eq!(said([two, two, None, two], None), blocked);
        let undecided = "As things stand, no process decides for a long time.";
        assert_eq!(said([None, one, two, two], None), undecided);
        assert_eq!(said([None; 4], two), "They decided 2 after 7 fair rounds.");
    }
}
