//! The "Find a counterexample" dialog, which runs the model checker from the current step.

use super::pool::{SearchProgress, SearchRequest, WorkerPool};
use crate::context::{PageContext, use_page_context};
use crate::gallery::counterexample::{bug_scenario_hint, find_bug_scenario};
use crate::session::SessionHandle;
use crate::state::{Dialog, IdentityRc, LayoutAction, OpenQuestion, PageAction, current_branch_id};
use bivalent_wire::words::{Language, Phrase, group_digits};
use bivalent_wire::{
    Answer, Command, Counterexample, FaultBudget, ParameterView, RunView, SearchAssumptions,
    SearchTarget, VerdictStatus,
};
use bivalent_wire::{phrase, say};
use std::cell::RefCell;
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

const SEARCHING: Phrase = phrase!(
    "Searching for a counterexample, a run that violates a property: first with only delayed or lost messages, then with more and more faults.",
    "正在寻找反例，即违反某个性质的运行：起初只让消息延迟或丢失，然后逐步加入更多故障。",
);
const SEARCHING_OTHER_DECISION: Phrase =
    phrase!("Searching for a run that decides another value.", "正在寻找决定了另一个值的运行。",);
const SOMETHING_ELSE: Phrase = phrase!("Search for another violation", "寻找其他性质的反例");
const OFF: Phrase =
    phrase!("The search is off while you solve this task.", "做这道题时，搜索功能是关闭的。");
const SEARCH: Phrase = phrase!("Search", "搜索");
const STOP: Phrase = phrase!("Stop", "停止");
const AGAIN: Phrase = phrase!("Search again", "重新搜索");
const SHORTER: Phrase = phrase!(
    "Found a counterexample. Looking for a shorter one.",
    "找到了一个反例，正在寻找更短的。"
);
const WATCH_STUCK: Phrase = phrase!("Watch it get stuck", "看看它怎样卡住");
const MESSAGES_LATE: Phrase =
    phrase!("Delayed messages alone are enough.", "只需要消息延迟，不需要任何故障。");
const FROM_START: Phrase = phrase!("Search from the beginning", "从运行开头找起");
const LATER: Phrase = phrase!("Search from a later step", "从后面的步骤找起");
const FEWER: Phrase = phrase!("Try it with three processes", "改用三个进程再试");
const OTHER_RULE: Phrase = phrase!("Inject a bug", "注入缺陷");
const LIMITS: Phrase = phrase!("Limit the faults", "限制故障数");
const AT_MOST: Phrase = phrase!("At most", "最多");

/// The maximum limit that the user can set for each kind of fault.
const MAX_FAULTS: u8 = 12;

/// The process count suggested to speed up a search. Most bugs already show with this many
/// processes.
const FEW_PROCESSES: usize = 3;

/// The number of steps by which "Search from a later step" advances.
const LATER_STEPS: u32 = 10;

/// The number of random searches after which a prepared counterexample is offered. Most injected
/// bugs are found sooner.
const SAMPLES_BEFORE_HINT: u64 = 60;

/// A kind of fault: its label, and an accessor for its limit.
type FaultField = (Phrase, fn(&mut FaultBudget) -> &mut u8);

const FAULT_FIELDS: [FaultField; 4] = [
    (phrase!("crashes", "次崩溃"), |faults| &mut faults.crashes),
    (phrase!("timeouts", "次超时"), |faults| &mut faults.timeouts),
    (phrase!("duplicated messages", "条重复的消息"), |faults| &mut faults.duplicates),
    (phrase!("Byzantine actions", "次拜占庭行为"), |faults| &mut faults.lies),
];

#[derive(PartialEq, Properties)]
pub struct SearchFormProps {
    pub view: IdentityRc<RunView>,
    #[prop_or_default]
    pub sought: SearchTarget,
}

/// Runs the counterexample search, shows its progress and suggests what to try next.
#[component]
pub fn SearchForm(props: &SearchFormProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let progress = use_state_eq(|| None::<SearchProgress>);
    let pool = use_mut_ref(|| None::<WorkerPool>);
    let limits = use_state_eq(|| None::<FaultBudget>);
    let search = {
        let session = page.session.clone();
        let pool = pool.clone();
        let progress = progress.setter();
        let link = props.view.link.clone();
        let step = props.view.step;
        let goal = props.sought;
        let limits = *limits;
        Callback::from(move |()| {
            session.pause();
            let link = link.clone();
            let assumed = SearchAssumptions::default();
            let request =
                SearchRequest { link, step, goal, limits, assumed, rounds: None, language };
            let session = session.clone();
            let progress = progress.clone();
            let on_progress = Callback::from(move |news: SearchProgress| {
                let finding = news.search.counterexample().filter(|_| !news.is_running).cloned();
                progress.set(Some(news));
                if let Some(finding) = finding {
                    play_counterexample(&session, step, finding);
                }
            });
            pool.replace(Some(WorkerPool::start(request, on_progress)));
        })
    };
    // A search for a violation, or one with limits, starts immediately and restarts when the run
    // changes.
    let violated =
        props.view.lanes.iter().find(|property| property.verdict == VerdictStatus::Violated);
    let violated = violated.filter(|_| props.sought == SearchTarget::Violation);
    let is_off = page
        .session
        .state()
        .course
        .open_question
        .as_ref()
        .is_some_and(OpenQuestion::forbids_search);
    let is_wanted = !is_off
        && (limits.is_some() || props.sought == SearchTarget::Violation && violated.is_none());
    let deps = (props.view.link.clone(), *limits, is_wanted);
    use_effect_with(deps, {
        let search = search.clone();
        let pool = pool.clone();
        let progress = progress.setter();
        move |(_, _, is_wanted)| {
            // Cancel the previous search, whose results would start from another step.
            pool.replace(None);
            progress.set(None);
            if *is_wanted {
                search.emit(());
            }
        }
    });
    let stop = {
        let pool = pool.clone();
        let progress = progress.clone();
        Callback::from(move |_: MouseEvent| {
            pool.replace(None);
            let stopped = (*progress).clone().map(|it| SearchProgress { is_running: false, ..it });
            progress.set(stopped);
        })
    };
    let is_running = pool.borrow().is_some() && progress.as_ref().is_none_or(|it| it.is_running);
    let about = match props.sought {
        SearchTarget::Violation => SEARCHING,
        SearchTarget::DecisionOtherThan(_) => SEARCHING_OTHER_DECISION,
    };
    let begin = search.reform(|_: MouseEvent| ());
    let word = match (&*progress, violated) {
        (Some(_), _) => AGAIN,
        (None, Some(_)) => SOMETHING_ELSE,
        (None, None) => SEARCH,
    };
    if is_off {
        return html! { <p>{ OFF.say(language) }</p> };
    }
    html! {
        <div class="explore">
            if let Some(property) = violated {
                <p>{ already_violated(&property.title, language) }</p>
            }
            if violated.is_none() || progress.is_some() {
                <p>{ about.say(language) }</p>
            }
            <div role="status">{ for progress.as_ref().map(|it| progress_report(page, props, it)) }</div>
            if is_running {
                <button type="button" class="deed" onclick={stop}>{ STOP.say(language) }</button>
            } else {
                { suggestions(page, props) }
                <button type="button" class="deed" onclick={begin}>{ word.say(language) }</button>
            }
            { for progress.as_ref().and_then(|it| prepared_counterexample(page, props, it)) }
            <FaultLimits limits={*limits} onset={Callback::from(move |chosen| limits.set(Some(chosen)))} />
        </div>
    }
}

fn already_violated(title: &str, language: Language) -> String {
    say!(
        language,
        "Here {title} is already violated. A search looks only at the other properties.",
        "{title}在这里已经被违反。搜索只检查其他性质。"
    )
}

/// Explains a counterexample: why the property fails, the faults it needs and the rule that would
/// have prevented it.
pub fn explain_counterexample(finding: &Counterexample, language: Language) -> String {
    let late = finding.faults.is_empty().then(|| MESSAGES_LATE.say(language).to_owned());
    let parts = [finding.why.clone()].into_iter().chain(late).chain(finding.faults.clone());
    let parts = parts.chain(finding.describe_bug_fix_effect(language)).collect::<Vec<_>>();
    parts.join(if language == Language::English { " " } else { "" })
}

/// Plays a counterexample from the step at which the search started.
pub fn play_counterexample(session: &SessionHandle, start: u32, finding: Counterexample) {
    session.dispatch(LayoutAction::Close);
    let act = finding.way.clone();
    let shown = session.clone();
    session.send_request_then(Command::Act { act }, move |answer| {
        if let Answer::View(view) = answer {
            shown.dispatch(PageAction::Found(current_branch_id(view), finding));
        }
    });
    session.play_from(Some(start));
}

/// A button that plays a trace in which the protocol stops making progress.
fn watch_stuck_button(page: &PageContext, props: &SearchFormProps, trace: &str) -> Html {
    let session = page.session.clone();
    let start = props.view.step;
    let trace = trace.to_owned();
    let onclick = Callback::from(move |_: MouseEvent| {
        session.dispatch(LayoutAction::Close);
        session.apply_action_text(trace.clone());
        session.play_from(Some(start));
    });
    html! {
        <button type="button" class="deed primary" {onclick}>{ WATCH_STUCK.say(page.language) }</button>
    }
}

/// The progress of the search, and the cases that it has ruled out.
fn progress_report(page: &PageContext, props: &SearchFormProps, progress: &SearchProgress) -> Html {
    let language = page.language;
    if let Some(why) = &progress.error {
        return html! { <p>{ why }</p> };
    }
    let stuck = progress.search.stuck_trace().filter(|_| !progress.is_running);
    let configurations = group_digits(progress.search.visited_state_count());
    html! {
        <>
            if progress.search.counterexample().is_some() {
                <p>{ SHORTER.say(language) }</p>
            } else {
                <p>{ progress.search.describe(language) }</p>
            }
            { for stuck.map(|trace| watch_stuck_button(page, props, trace)) }
            <p class="quiet">
                { say!(language, "{configurations} states explored so far.", "已检查 {configurations} 个状态。") }
            </p>
        </>
    }
}

/// Offers the stored counterexample for the injected bug, once the search has taken
/// `SAMPLES_BEFORE_HINT` random samples or ended without a result.
fn prepared_counterexample(
    page: &PageContext,
    props: &SearchFormProps,
    progress: &SearchProgress,
) -> Option<Html> {
    let is_early =
        progress.is_running && progress.search.random_search_count() < SAMPLES_BEFORE_HINT;
    if is_early
        || props.sought != SearchTarget::Violation
        || progress.search.counterexample().is_some()
    {
        return None;
    }
    let gallery = page.session.state().gallery.clone()?;
    let view = &props.view;
    let shown =
        view.parameters.iter().find_map(|one| find_bug_scenario(&gallery, &view.protocol, one))?;
    Some(bug_scenario_hint(page, shown))
}

/// Suggestions for when the search has found no counterexample.
fn suggestions(page: &PageContext, props: &SearchFormProps) -> Html {
    if props.sought != SearchTarget::Violation {
        return html! {};
    }
    let view = &props.view;
    let language = page.language;
    let button = |word: Phrase, follow: Rc<dyn Fn()>| {
        let onclick = Callback::from(move |_: MouseEvent| follow());
        html! {
            <button type="button" class="text-link" {onclick}>{ word.say(language) }</button>
        }
    };
    let is_variant = |one: &ParameterView| one.name == "bug" && one.value == one.usual;
    let session = page.session.clone();
    let seek = session.clone();
    let advance = session.clone();
    let later = view.step + LATER_STEPS;
    let fewer = session.clone();
    html! {
        <p class="next">
            if view.step > 0 {
                { button(FROM_START, Rc::new(move || seek.seek(0))) }
            }
            if !view.quiescent {
                { button(LATER, Rc::new(move || advance.seek(later))) }
            }
            if view.processes.len() > FEW_PROCESSES && view.parameters.iter().any(|one| one.name == "n" && one.low <= FEW_PROCESSES as u64) {
                { button(FEWER, Rc::new(move || {
                    let parameter = "n".to_owned();
                    let value = FEW_PROCESSES.to_string();
                    fewer.execute_command(Command::Set { parameter, value });
                })) }
            }
            if view.parameters.iter().any(is_variant) {
                { button(OTHER_RULE, Rc::new(move || session.dispatch(LayoutAction::OpenDialog(Dialog::Setup)))) }
            }
        </p>
    }
}

#[derive(PartialEq, Properties)]
struct FaultLimitsProps {
    limits: Option<FaultBudget>,
    onset: Callback<FaultBudget>,
}

/// A form for the maximum number of faults of each kind that the search may inject.
#[component]
fn FaultLimits(props: &FaultLimitsProps) -> Html {
    let language = use_page_context().language;
    let chosen = use_mut_ref(|| {
        props.limits.unwrap_or(FaultBudget { crashes: 1, timeouts: 1, ..FaultBudget::default() })
    });
    let limit = |(word, field): &FaultField| {
        let field = *field;
        let chosen = chosen.clone();
        let value = *field(&mut chosen.borrow_mut());
        let oninput = Callback::from(move |event: InputEvent| {
            let input = event.target_dyn_into::<HtmlInputElement>();
            if let Some(value) = input.and_then(|input| input.value().parse::<u8>().ok()) {
                *field(&mut chosen.borrow_mut()) = value.min(MAX_FAULTS);
            }
        });
        html! {
            <label class="limit">
                <input type="number" min="0" max={MAX_FAULTS.to_string()} value={value.to_string()} {oninput} />
                { word.say(language) }
            </label>
        }
    };
    let onsubmit = {
        let (chosen, onset): (Rc<RefCell<FaultBudget>>, _) = (chosen.clone(), props.onset.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            onset.emit(*chosen.borrow());
        })
    };
    html! {
        <details>
            <summary>{ LIMITS.say(language) }</summary>
            <form {onsubmit}>
                <p>{ AT_MOST.say(language) }</p>
                <div class="limits">{ for FAULT_FIELDS.iter().map(limit) }</div>
                <button class="deed">{ SEARCH.say(language) }</button>
            </form>
        </details>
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
