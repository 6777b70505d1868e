//! Runs the model checker from one step of a run, and shows its progress and the bounds covered.

use super::grade::{Grade, use_grade};
use super::nontermination::NonterminationSearch;
use super::play::button;
use super::pool::{SearchProgress, SearchRequest, WorkerPool};
use super::table::{fault_bounds, property_results};
use super::{search_after, search_from};
use crate::components::icons;
use crate::context::{PageContext, use_page_context};
use crate::gallery::counterexample::{bug_scenario_hint, find_bug_scenario};
use crate::platform::browser;
use crate::session::SessionHandle;
use crate::state::{
    LayoutAction, OpenQuestion, PageAction, SearchStart, SideTab, current_branch_id,
};
use bivalent_wire::intervention::parse_continuation;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::search::schedule::SEARCHES_PER_TASK_CHECK;
use bivalent_wire::words::{Language, Phrase, group_digits, property_name};
use bivalent_wire::{
    Answer, Command, Counterexample, FaultBudget, ParameterView, SearchAssumptions, SearchTarget,
    VerdictStatus,
};
use bivalent_wire::{phrase, say};
use std::cell::RefCell;
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

const SEARCHING_OTHER_DECISION: Phrase =
    phrase!("Searching for a run that decides another value.", "正在寻找决定了另一个值的运行。",);
const SOMETHING_ELSE: Phrase = phrase!("Search for another violation", "寻找其他性质的反例");
const OFF: Phrase =
    phrase!("The search is off while you solve this task.", "做这道题时，搜索功能是关闭的。");
const SEARCH: Phrase = phrase!("Search", "搜索");
const STOP: Phrase = phrase!("Stop", "停止");
const AGAIN: Phrase = phrase!("Search again", "重新搜索");
const SHORTER: Phrase =
    phrase!("Found one. Looking for a shorter one.", "找到一个，正在寻找更短的。");
const FOUND: Phrase = phrase!("Found a counterexample.", "找到了反例。");
const SHOW: Phrase = phrase!("Show it", "查看");
const CLOSE: Phrase = phrase!("Close", "关闭");
const BOUNDS: Phrase = phrase!("Bounds covered", "已覆盖的范围");
const NO_BOUNDS: Phrase = phrase!("None so far", "暂无");
const DETAILS: Phrase = phrase!("Details", "详情");
const WATCH_STUCK: Phrase = phrase!("Watch it get stuck", "看看它怎样卡住");
const MESSAGES_LATE: Phrase =
    phrase!("Delayed messages alone are enough.", "只需要消息延迟，不需要任何故障。");
const FROM_START: Phrase = phrase!("Search from the beginning", "从运行开头找起");
const FROM_HERE: Phrase = phrase!("Search from here", "从当前步骤找起");
const FEWER: Phrase = phrase!("Try it with three processes", "改用三个进程再试");
const OTHER_RULE: Phrase = phrase!("Inject a bug", "注入缺陷");
const CHANGE: Phrase = phrase!("Change", "修改");
const AT_MOST: Phrase = phrase!("At most", "最多");

/// The maximum limit that the user can set for each kind of fault.
const MAX_FAULTS: u8 = 12;

/// The process count suggested to speed up a search. Most bugs already show with this many
/// processes.
const FEW_PROCESSES: usize = 3;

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
    /// The search restarts when this changes.
    pub start: SearchStart,
    /// The step on the screen.
    #[prop_or_default]
    pub current_step: u32,
    #[prop_or_default]
    pub sought: SearchTarget,
    /// True while the counterexample is on the screen.
    #[prop_or_default]
    pub is_shown: bool,
}

/// Runs the counterexample search, shows its progress and suggests what to try next.
#[component]
pub fn SearchForm(props: &SearchFormProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let progress = use_state_eq(|| None::<SearchProgress>);
    let pool = use_mut_ref(|| None::<WorkerPool>);
    let limits = use_state_eq(|| None::<FaultBudget>);
    let is_changing = use_state_eq(|| false);
    let goal = props.sought;
    let search = {
        let session = page.session.clone();
        let pool = pool.clone();
        let progress = progress.setter();
        let start = props.start.clone();
        let task_faults = start.task.as_ref().map(|task| task.faults);
        let limits = task_faults.or(*limits);
        Callback::from(move |()| {
            session.pause();
            let (link, step) = (start.view.link.clone(), start.step);
            let assumed = task_faults.map(SearchAssumptions::of_task).unwrap_or_default();
            let request = SearchRequest {
                link,
                step,
                goal,
                limits,
                assumed,
                rounds: task_faults.map(|_| SEARCHES_PER_TASK_CHECK),
                drops_assumptions: false,
                language,
            };
            let (session, start, report) = (session.clone(), start.clone(), progress.clone());
            let on_progress = Callback::from(move |news: SearchProgress| {
                let finding = news.search.counterexample().filter(|_| !news.is_running).cloned();
                report.set(Some(news));
                if let Some(finding) = finding {
                    show_counterexample(&session, &start, goal, finding);
                }
            });
            let workers = WorkerPool::start(request, on_progress);
            progress.set(Some(workers.progress()));
            pool.replace(Some(workers));
        })
    };
    // A search for a violation, or one with limits, starts immediately.
    let is_violation = goal == SearchTarget::Violation;
    let violated = violated_property(&props.start).filter(|_| is_violation);
    let state = page.session.state();
    let is_off = state.course.open_question.as_ref().is_some_and(OpenQuestion::forbids_search);
    let is_wanted = !is_off && (limits.is_some() || is_violation && violated.is_none());
    use_effect_with((props.start.clone(), *limits, is_wanted), {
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
    let has_passed = progress
        .as_ref()
        .is_some_and(|it| it.search.is_over() && it.search.counterexample().is_none());
    let grade = use_grade(has_passed.then(|| props.start.clone()));
    if is_off {
        return html! { <p class="explore">{ OFF.say(language) }</p> };
    }
    let is_running = progress.as_ref().is_some_and(|it| it.is_running);
    let finding = progress.as_ref().and_then(|it| it.search.counterexample()).cloned();
    let label = match (&*progress, violated) {
        _ if is_running => STOP,
        _ if finding.is_some() => SHOW,
        (Some(_), _) => AGAIN,
        (None, Some(_)) => SOMETHING_ELSE,
        (None, None) => SEARCH,
    };
    let offers_nontermination = is_violation
        && finding.is_none()
        && progress.as_ref().is_some_and(|it| it.search.scope().has_liveness_assumptions);
    let stop = {
        let (pool, current) = (pool.clone(), progress.clone());
        Callback::from(move |()| {
            pool.replace(None);
            current.set((*current).clone().map(|it| SearchProgress { is_running: false, ..it }));
        })
    };
    let (start, onstart) = (props.start.clone(), stop.clone());
    let act = move |session: &SessionHandle| {
        stop.emit(());
        match finding.clone() {
            Some(finding) => show_counterexample(session, &start, goal, finding),
            None if !is_running => search.emit(()),
            None => {}
        }
    };
    let status = match (&*progress, violated) {
        _ if let Some(grade) = &grade => grade.describe(language),
        (Some(progress), _) => status_line(progress, props.start.step, language),
        (None, Some(title)) => already_violated(title, props.start.step, language),
        (None, None) if is_violation => String::new(),
        (None, None) => SEARCHING_OTHER_DECISION.say(language).to_owned(),
    };
    let table = progress.as_ref().and_then(|it| it.search.table(language));
    // A program that does nothing violates no safety property, but does not solve its task.
    let shows_results = props.start.task.is_none() || grade == Some(Grade::Solved);
    let close = |session: &SessionHandle| session.dispatch(PageAction::Search(None));
    let toggle = is_changing.clone();
    let toggle = Callback::from(move |_: MouseEvent| toggle.set(!*toggle));
    html! {
        <section class={classes!("explore", is_running.then_some("running"), props.is_shown.then_some("shown"))}
            aria-label={crate::texts::FIND_COUNTEREXAMPLE_LABEL.say(language)}>
            if !props.is_shown {
                <div class="search-status">
                    <p role="status" aria-busy={is_running.to_string()}>{ status }</p>
                    { button(page, "button", Html::default(), label, Box::new(act)) }
                    if is_violation && !is_running {
                        { button(page, "tool", icons::close(), CLOSE, Box::new(close)) }
                    }
                </div>
            }
            // Among a varying number of siblings, this search would be remounted and so cancelled.
            if offers_nontermination && !props.is_shown {
                <NonterminationSearch view={props.start.view.clone()} limits={*limits} {onstart} />
            }
            if !props.is_shown {
                { for table.iter().filter(|_| shows_results).map(|it| property_results(it, &props.start, language)) }
                { for progress.as_ref().filter(|_| !is_running).map(|it| result(page, props, it)) }
                { suggestions(page, props, is_running) }
                { for progress.as_ref().and_then(|it| prepared_counterexample(page, props, it)) }
            }
            <div class="bounds-head">
                <h3>{ BOUNDS.say(language) }</h3>
                if props.start.task.is_none() {
                    <button type="button" class="text-link" aria-expanded={is_changing.to_string()} onclick={toggle}>
                        { CHANGE.say(language) }
                    </button>
                }
            </div>
            if *is_changing {
                <FaultLimits limits={*limits} onset={Callback::from(move |chosen| limits.set(Some(chosen)))} />
            }
            if let Some(table) = table.filter(|_| !is_running && !props.is_shown) {
                { fault_bounds(&table, language) }
            } else {
                { for progress.as_ref().map(|it| bounds(it, is_violation, language)) }
            }
        </section>
    }
}

fn count_states(count: u64, language: Language) -> String {
    let (digits, plural) = (group_digits(count), if count == 1 { "" } else { "s" });
    say!(language, "{digits} state{plural}", "{digits} 个状态")
}

/// Describes the progress or the end of a search that started at `step`.
fn status_line(progress: &SearchProgress, step: u32, language: Language) -> String {
    let states = count_states(progress.search.visited_state_count(), language);
    match (progress.search.counterexample(), progress.is_running) {
        _ if let Some(error) = &progress.error => error.clone(),
        (Some(found), true) if !found.is_liveness => SHORTER.say(language).to_owned(),
        (Some(_), _) => FOUND.say(language).to_owned(),
        (None, true) => say!(
            language,
            "Searching from step {step}: {states} explored so far.",
            "正在从第 {step} 步搜索：已检查 {states}。"
        ),
        (None, false) if progress.search.is_exhausted() => say!(
            language,
            "No counterexample from step {step} within the bounds.",
            "从第 {step} 步起，在这些范围内没有反例。"
        ),
        (None, false) => say!(
            language,
            "Stopped. No counterexample in {states}, which is not a proof.",
            "已停止。在 {states}中没有发现反例，但这不是证明。"
        ),
    }
}

/// Lists the fault budgets that are proved safe.
fn bounds(progress: &SearchProgress, is_violation: bool, language: Language) -> Html {
    let covered = progress.search.covered_bounds();
    let row = |(faults, states): &(FaultBudget, u64)| {
        let states = count_states(*states, language);
        let result = match is_violation {
            true => say!(language, "no violation ({states})", "没有违反（{states}）"),
            false => say!(language, "none ({states})", "没有（{states}）"),
        };
        html! { <li><span>{ faults.label_in(progress.search.scope(), language) }</span><span class="quiet">{ result }</span></li> }
    };
    let note = match covered.is_empty() {
        true => NO_BOUNDS.say(language).to_owned(),
        false if is_violation => progress.search.describe_coverage(language),
        false => String::new(),
    };
    html! {
        <>
            if !covered.is_empty() { <ul class="bounds">{ for covered.iter().map(row) }</ul> }
            <p class="quiet small">{ note }</p>
        </>
    }
}

/// Returns the title of a property that is violated before the search takes a step.
fn violated_property(SearchStart { view, step, .. }: &SearchStart) -> Option<&String> {
    let shown = view.lanes.iter().find(|property| property.verdict == VerdictStatus::Violated);
    let earlier = view.script.violation.as_ref().filter(|violation| violation.step <= *step);
    shown.filter(|_| view.step <= *step).map(|it| &it.title).or(earlier.map(|it| &it.property))
}

fn already_violated(title: &str, step: u32, language: Language) -> String {
    let title = property_name(language, title);
    say!(
        language,
        "At step {step}, {title} is already violated. A search looks only at the other properties.",
        "{title}在第 {step} 步已经被违反。搜索只检查其他性质。"
    )
}

/// Explains a counterexample: why the property fails, the faults it needs and the rule that would
/// have prevented it.
pub fn explain_counterexample(finding: &Counterexample, language: Language) -> String {
    let late = (finding.faults.is_empty() && !finding.is_liveness)
        .then(|| MESSAGES_LATE.say(language).to_owned());
    let parts = [finding.why.clone()].into_iter().chain(late).chain(finding.faults.clone());
    let parts = parts.chain(finding.describe_bug_fix_effect(language)).collect::<Vec<_>>();
    parts.join(if language == Language::English { " " } else { "" })
}

/// Applies a counterexample at the current step.
fn apply_counterexample(session: &SessionHandle, finding: Counterexample) {
    let shown = session.clone();
    // A run that has already ended without progress needs no further action.
    let command =
        if finding.steps == 0 { Command::Look } else { Command::Act { act: finding.way.clone() } };
    session.send_request_then(command, move |answer| {
        if let Answer::View(view) = answer {
            shown.dispatch(PageAction::Found(current_branch_id(view), finding));
        }
    });
}

/// Plays a counterexample from the current step, which is `start`.
fn play_counterexample(session: &SessionHandle, start: u32, finding: Counterexample) {
    let end = start + finding.steps;
    session.dispatch(LayoutAction::Close);
    apply_counterexample(session, finding);
    session.replay(start, end);
}

/// Goes back to the branch and step of `start`, which the user may have left during the search.
fn return_to(session: &SessionHandle, start: &SearchStart) {
    session.pause();
    let branch = current_branch_id(&start.view);
    if session.state().run_view().is_some_and(|view| current_branch_id(view) != branch) {
        session.send_request(Command::Branch { branch });
    }
    session.send_request(Command::Seek { step: start.step });
}

/// Shows a violation in the diagram or on an overlay's ring, or plays a run that decides another value.
pub(super) fn show_counterexample(
    session: &SessionHandle,
    start: &SearchStart,
    goal: SearchTarget,
    finding: Counterexample,
) {
    return_to(session, start);
    if goal != SearchTarget::Violation {
        return play_counterexample(session, start.step, finding);
    }
    apply_counterexample(session, finding);
    let has_own_picture =
        start.view.overlay.is_some() || start.view.ledger.as_ref().is_some_and(|it| it.is_list);
    let picture = if has_own_picture { ViewKind::Network } else { ViewKind::Diagram };
    session.dispatch(LayoutAction::ShowPanel(picture));
    // The key steps refer to the program's lines, so the editor keeps a pane that the two share.
    if start.view.program.is_some() && !browser::is_narrow_layout() {
        session.dispatch(LayoutAction::ShowPanel(ViewKind::Program));
    }
}

/// The full result of a search that ended without a counterexample.
fn result(page: &PageContext, props: &SearchFormProps, progress: &SearchProgress) -> Html {
    let text = progress.search.describe(page.language);
    if text.is_empty() || progress.search.counterexample().is_some() {
        return Html::default();
    }
    let watch = progress.search.stuck_trace().map(|trace| {
        let (start, act) = (props.start.clone(), trace.to_owned());
        let watch = move |session: &SessionHandle| {
            return_to(session, &start);
            session.dispatch(LayoutAction::Close);
            session.send_request(Command::Act { act: act.clone() });
            let end = parse_continuation(&act).map(|(_, end)| end);
            session.replay(start.step, end.unwrap_or(start.step + act.split(';').count() as u32));
        };
        button(page, "button primary", Html::default(), WATCH_STUCK, Box::new(watch))
    });
    html! {
        <details class="search-result" open={progress.search.is_exhausted() || watch.is_some()}>
            <summary>{ DETAILS.say(page.language) }</summary>
            <p>{ text }</p>
            { watch }
        </details>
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
    let view = &props.start.view;
    let shown =
        view.parameters.iter().find_map(|one| find_bug_scenario(&gallery, &view.protocol, one))?;
    Some(bug_scenario_hint(page, shown))
}

/// Other steps and settings to search.
fn suggestions(page: &PageContext, props: &SearchFormProps, is_running: bool) -> Html {
    if props.sought != SearchTarget::Violation || props.start.task.is_some() {
        return html! {};
    }
    let view = &props.start.view;
    let link = |label: Phrase, command: Command| {
        let search = move |session: &SessionHandle| search_after(session, command.clone());
        button(page, "text-link", Html::default(), label, Box::new(search))
    };
    let from = |label: Phrase, step: u32| {
        let search = move |session: &SessionHandle| search_from(session, step);
        button(page, "text-link", Html::default(), label, Box::new(search))
    };
    let is_variant = |one: &ParameterView| one.name == "bug" && one.value == one.usual;
    let allows_few = |one: &ParameterView| one.name == "n" && one.low <= FEW_PROCESSES as u64;
    let inject =
        |session: &SessionHandle| session.dispatch(LayoutAction::ShowSideTab(SideTab::Bugs));
    html! {
        <p class="next">
            if props.start.step > 0 { { from(FROM_START, 0) } }
            if ![0, props.start.step].contains(&props.current_step) { { from(FROM_HERE, props.current_step) } }
            if !is_running && view.processes.len() > FEW_PROCESSES && view.parameters.iter().any(allows_few) {
                { link(FEWER, Command::Set { parameter: "n".to_owned(), value: FEW_PROCESSES.to_string() }) }
            }
            if view.parameters.iter().any(is_variant) {
                { button(page, "text-link", Html::default(), OTHER_RULE, Box::new(inject)) }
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
