//! The progress or the result of a search, in two lines.

use super::details::{Details, other_searches};
use crate::components::sentence::{Sentence, SentenceProps, Tone};
use crate::components::{StateProps, icons, text_button};
use crate::context::{PageContext, use_page_context};
use crate::rules::{REPLAY_WITH_RULE, show_me_button};
use crate::session::SessionHandle;
use crate::session::search::{NOT_SOLVED, resume_search, stop_search, watch_stuck_run};
use crate::state::{PageState, SearchGoal, SearchState, SearchStatus};
use crate::texts;
use bivalent_portfolio::series::SearchSeries;
use bivalent_wire::property::{as_noun, describe_difference};
use bivalent_wire::words::{Language, Phrase, group_digits, join_sentences};
use bivalent_wire::{
    Conclusion, SearchRound, SearchSummary, SystemKind, VerdictStatus, phrase, say,
};
use yew::prelude::*;

const STOP: Phrase = phrase!("Stop", "停止");
const LONGER: Phrase = phrase!("Search longer", "继续搜索");
const AGAIN: Phrase = phrase!("Search again", "重新搜索");
const CHECK_AGAIN: Phrase = phrase!("Check again", "重新检查");
const SHOW: Phrase = phrase!("Show it", "查看");
const DETAILS: Phrase = phrase!("Details", "详情");
const WATCH_STUCK: Phrase = phrase!("Watch it get stuck", "看看它怎样卡住");
const FAILED: Phrase = phrase!("The search failed.", "搜索失败。");
const STOPPED: Phrase = phrase!("Checking was stopped.", "检查已停止。");
const SEARCH_STOPPED: Phrase =
    phrase!("The search was stopped, without a proof.", "搜索已停止，没有得出证明。");
const SOLVED: Phrase = phrase!("The task is solved.", "这道题已完成。");

/// Shows the current search: its outcome, then its cause or its reach, and the rest on demand.
#[component]
pub fn SearchResult(StateProps { state }: &StateProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let opened_for = use_state_eq(|| None);
    let Some(search) = &state.search else { return Html::default() };

    let has_details = match search.status {
        SearchStatus::Ended | SearchStatus::Stopped => !awaits_grade(search),
        SearchStatus::Shown { .. } => true,
        _ => false,
    };
    let is_open = has_details && opened_for.as_ref() == Some(&search.request);
    let toggled = (!is_open).then(|| search.request.clone());
    let children = html! {
        <>
            if has_details {
                <button type="button" class="tool search-toggle" aria-expanded={is_open.to_string()}
                    onclick={move |_| opened_for.set(toggled.clone())}>
                    { DETAILS.say(language) }{ icons::chevron_down() }
                </button>
            }
            if has_found_nothing(search) { { show_me_button(&page.session, state) } }
            { main_button(page, state, search) }
        </>
    };
    let mut sentence = SentenceProps { children, is_stacked: true, ..describe(search, language) };
    let is_shown = state.current_counterexample().is_some();
    let program = state.run_view().and_then(|view| view.program.as_ref());
    if is_shown && let Some(line) = program.and_then(|program| program.difference_line) {
        let difference = describe_difference(line, language);
        sentence.text = join_sentences(&[&sentence.text, &difference], language).into();
    }
    html! {
        // Only the headline is announced, because the count of states keeps changing.
        <section class={classes!("explore", is_shown.then_some("shown"))} aria-live="off" aria-label={texts::FIND_COUNTEREXAMPLE_LABEL.say(language)}>
            <p class="hidden" role="status">{ sentence.headline.clone() }</p>
            <Sentence ..sentence />
            if let SearchStatus::Running { percent } = search.status {
                <progress max="100" value={percent.to_string()} aria-hidden="true" />
            }
            if is_open {
                <Details search={search.clone()}>{ other_searches(page, state, search) }</Details>
            }
        </section>
    }
}

/// True if the search of a task has not begun, because the grader comes first.
fn awaits_grade(search: &SearchState) -> bool {
    search.request.task.is_some() && search.series.is_none()
}

/// True if a search has run to its end without a counterexample.
fn has_passed(search: &SearchState) -> bool {
    let series = search.series.as_ref().filter(|_| search.has_ended());
    series.is_some_and(|series| series.is_over() && series.best_finding().is_none())
}

/// True if a search has ended, perhaps at its budget, with nothing to show.
fn has_found_nothing(search: &SearchState) -> bool {
    let series = search.series.as_ref().filter(|_| search.has_ended());
    series.is_some_and(|series| series.best_finding().is_none())
}

fn describe(search: &SearchState, language: Language) -> SentenceProps {
    let open = |headline: Phrase, text: &str| {
        SentenceProps::new(Tone::Open, headline.say(language).to_owned(), text.to_owned())
    };
    let mut summary = match &search.status {
        SearchStatus::Running { .. } => return describe_progress(search, language),
        SearchStatus::Failed(why) => return open(FAILED, why),
        SearchStatus::Refused(why) => return open(NOT_SOLVED, why),
        SearchStatus::Shown { finding, .. } => SearchSummary::of_finding(finding),
        SearchStatus::Ended | SearchStatus::Stopped if awaits_grade(search) => {
            return open(STOPPED, "");
        }
        SearchStatus::Ended => summarize(search, language),
        SearchStatus::Stopped => match summarize(search, language) {
            summary if summary.conclusion == Conclusion::Unproved => {
                SearchSummary { headline: SEARCH_STOPPED.say(language).to_owned(), ..summary }
            }
            summary => summary,
        },
    };
    // The notes of the other systems say how those differ from the open run.
    if let Some((system, portfolio)) = search.series.as_deref().map(SearchSeries::reported)
        && system.kind == SystemKind::Own
        && search.request.task.is_none()
    {
        summary = summary.with_start(portfolio.scope(), language);
    }

    let SearchSummary { conclusion, headline, text } = summary;
    let tone = match conclusion {
        Conclusion::Refuted => Tone::Broken,
        Conclusion::Suspected => Tone::Stuck,
        Conclusion::Verified => Tone::Survived,
        Conclusion::Unproved => Tone::Open,
    };

    // The grader has accepted every program of a task that is searched.
    if search.request.task.is_some() && has_passed(search) {
        let text = join_sentences(&[&headline, &text], language);
        return SentenceProps::new(tone, SOLVED.say(language).to_owned(), text);
    }
    SentenceProps::new(tone, headline, text)
}

/// Summarizes a search that has ended without showing a counterexample.
fn summarize(search: &SearchState, language: Language) -> SearchSummary {
    let Some(series) = &search.series else {
        return SearchSummary::unproved(String::new(), language);
    };
    let summary = series.summary(language);
    let failure = search.request.view.failure();
    let violated = failure.filter(|property| property.verdict == VerdictStatus::Violated);
    match (summary.conclusion, violated) {
        (Conclusion::Verified | Conclusion::Unproved, Some(property)) => {
            let title = as_noun(&property.name, &property.title, language);
            let headline = say!(
                language,
                "This run violates {title}. No other counterexample was found.",
                "本次运行违反了{title}。没有找到其他反例。"
            );
            SearchSummary { conclusion: Conclusion::Unproved, headline, ..summary }
        }
        _ => summary,
    }
}

fn describe_progress(search: &SearchState, language: Language) -> SentenceProps {
    let watching = |headline, text| SentenceProps {
        mark: Some(icons::explore()),
        ..SentenceProps::new(Tone::Watching, headline, text)
    };
    if awaits_grade(search) {
        let headline = say!(language, "Checking your solution…", "正在检查你的解答……");
        return watching(headline, String::new());
    }

    let headline = match (search.request.goal, search.request.step) {
        (SearchGoal::Violation, 0) => {
            say!(language, "Searching for a counterexample…", "正在寻找反例……")
        }
        (SearchGoal::Violation, step) => {
            say!(language, "Searching from step {step}…", "正在从第 {step} 步寻找反例……")
        }
        (SearchGoal::Nontermination, _) => {
            say!(language, "Searching for a run that never terminates…", "正在寻找永不终止的运行……")
        }
    };
    let series = search.series.as_deref();
    let states = group_digits(series.map_or(0, SearchSeries::visited_state_count));
    let activity = match series.and_then(SearchSeries::current_job).map(|job| job.round) {
        Some(SearchRound::Exhaustive { .. } | SearchRound::Proof { .. }) => {
            phrase!(" Now trying every order of events.", "正在穷举事件顺序。")
        }
        Some(_) => phrase!(" Now trying random runs.", "正在尝试随机运行。"),
        None => phrase!("", ""),
    };
    let text = say!(language, "{states} states so far.", "已检查 {states} 个状态。")
        + activity.say(language);
    watching(headline, text)
}

/// Renders the next thing to do, if there is one.
fn main_button(page: &PageContext, state: &PageState, search: &SearchState) -> Html {
    let plain = |label: Phrase, act: fn(&SessionHandle)| {
        text_button("button", label.say(page.language), page.session.callback(act))
    };
    match (&search.status, search.series.as_deref()) {
        (SearchStatus::Running { .. }, _) => plain(STOP, stop_search),
        (SearchStatus::Failed(_), _) => plain(AGAIN, resume_search),
        (SearchStatus::Refused(_), _) => Html::default(),
        (SearchStatus::Shown { .. }, _) if state.restoring_settings().is_empty() => Html::default(),
        (SearchStatus::Shown { .. }, _) => {
            let replay = page.session.callback(SessionHandle::replay_with_rule);
            text_button("button primary", REPLAY_WITH_RULE.say(page.language), replay)
        }
        (_, Some(series)) if series.best_finding().is_some() => plain(SHOW, resume_search),
        (_, Some(series)) if series.reported().1.stuck_trace().is_some() => {
            plain(WATCH_STUCK, watch_stuck_run)
        }
        (_, Some(series)) if series.is_over() => Html::default(),
        _ if awaits_grade(search) => plain(CHECK_AGAIN, resume_search),
        _ => plain(LONGER, resume_search),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::{IdentityRc, SearchRequest, TaskSearch};
    use bivalent_wire::FaultBudget;

    /// Returns the two lines of a search that was stopped before its first result.
    fn stopped(task: Option<TaskSearch>) -> (String, String) {
        let mut run = bivalent_playground::open("#v1/own").expect("a valid link");
        let request = IdentityRc::new(SearchRequest {
            view: IdentityRc::new(run.view(Language::English)),
            step: 0,
            goal: SearchGoal::Violation,
            limits: None,
            task,
            seconds: 1,
        });
        let search = SearchState { request, series: None, status: SearchStatus::Stopped };

        let SentenceProps { headline, text, .. } = describe(&search, Language::English);
        (headline.to_string(), text.to_string())
    }

    #[test]
    fn stopped_grading_claims_no_result() {
        let task = TaskSearch { link: String::new(), step: 0, faults: FaultBudget::default() };
        assert_eq!(stopped(Some(task)), ("Checking was stopped.".to_owned(), String::new()));
    }

    #[test]
    fn stopped_search_says_so() {
        assert_eq!(stopped(None).0, "The search was stopped, without a proof.");
    }
}
