//! The details of a search's result: its bounds, its properties, and other searches to try.

use super::limits::FaultLimits;
use crate::components::{column_heading, on_set, text_button, with_code};
use crate::context::{PageContext, use_page_context};
use crate::glossary;
use crate::session::SessionHandle;
use crate::session::search::{SearchOptions, search_with};
use crate::state::{PageAction, PageState, SearchGoal, SearchRequest, SearchState, SearchStatus};
use bivalent_portfolio::SearchPortfolio;
use bivalent_wire::compact::CompactSort;
use bivalent_wire::words::{Language, Phrase, list};
use bivalent_wire::{FaultRow, PropertyRow, ResultTable, phrase, say};
use yew::prelude::*;

const NOT_SEARCHED: Phrase = phrase!("Not searched", "未搜索");
const CHANGE: Phrase = phrase!("Change the bounds", "修改搜索范围");
const FROM_START: Phrase = phrase!("Search from the beginning", "从运行开头找起");
const FROM_HERE: Phrase = phrase!("Search from here", "从当前步骤找起");
const NONTERMINATION: Phrase =
    phrase!("Show a run that never terminates", "展示一个永不终止的运行");
const CLOSE: Phrase = phrase!("Close", "关闭");

#[derive(PartialEq, Properties)]
pub struct DetailsProps {
    pub search: SearchState,
    /// The links to other searches.
    pub children: Html,
}

#[component]
pub fn Details(DetailsProps { search, children }: &DetailsProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let is_changing = use_state_eq(|| false);
    let SearchRequest { goal, step, limits, .. } = *search.request;
    let session = page.session.clone();
    let onset = move |limits| {
        search_with(&session, SearchOptions { goal, step: Some(step), limits: Some(limits) })
    };
    let content = match (&search.status, &search.series) {
        (SearchStatus::Shown { finding, .. }, _) => {
            html! { <p>{ glossary::text(page, &finding.full_description(language)) }</p> }
        }
        (_, Some(series)) => reach(series.reported().1, language),
        (_, None) => Html::default(),
    };
    html! {
        <div class="search-details">
            { content }
            <p class="search-links">
                if search.request.task.is_none() {
                    <button type="button" class="text-link" aria-expanded={is_changing.to_string()} onclick={on_set(&is_changing, !*is_changing)}>
                        { CHANGE.say(language) }
                    </button>
                }
                { children.clone() }
            </p>
            if *is_changing { <FaultLimits {limits} {onset} /> }
        </div>
    }
}

/// Shows the bound on each fault, the properties by result, and what the search leaves out.
fn reach(search: &SearchPortfolio, language: Language) -> Html {
    let Some(table) = search.table(language) else { return Html::default() };
    let mut rows: Vec<_> = table.asked_properties().collect();
    rows.compact_sort_by_key(|row| std::cmp::Reverse(row.result));
    let group = |rows: &[&PropertyRow]| {
        let sentence = |same: &[&PropertyRow]| {
            let (titles, note) = (list(language, same.iter().map(|row| &row.title)), &same[0].note);
            if note.is_empty() {
                titles
            } else {
                say!(language, "{titles}: {note}", "{titles}：{note}")
            }
        };
        let sentences = rows.chunk_by(|one, next| one.note == next.note).map(sentence);
        html! {
            <>
                <dt>{ rows[0].result.title().say(language) }</dt>
                { for sentences.map(|text| html! { <dd>{ with_code(&text) }</dd> }) }
            </>
        }
    };
    let notes = search.describe_notes(language);
    html! {
        <>
            { fault_bounds(&table, language) }
            <dl>
                { for rows.chunk_by(|one, next| one.result == next.result).map(group) }
                if !table.omissions.is_empty() {
                    <dt>{ NOT_SEARCHED.say(language) }</dt>
                    <dd>{ table.omissions.join(phrase!("; ", "；").say(language)) }</dd>
                }
            </dl>
            if !notes.is_empty() { <p class="quiet">{ with_code(&notes) }</p> }
        </>
    }
}

fn fault_bounds(table: &ResultTable, language: Language) -> Html {
    let row = |row: &FaultRow| {
        let cells = row.cells(language).map(|cell| html! { <td>{ cell }</td> });
        html! { <tr><th scope="row">{ &row.title }</th>{ for cells }</tr> }
    };
    let heads = table.searches.chunk_by(PartialEq::eq).map(|same| {
        html! { <th scope="col" colspan={same.len().to_string()}>{ same[0].title().say(language) }</th> }
    });
    html! {
        if !table.faults.is_empty() {
            <table class="fault-bounds">
                <thead><tr>{ column_heading(ResultTable::FAULT.say(language)) }{ for heads }</tr></thead>
                <tbody>{ for table.possible_faults().map(row) }</tbody>
            </table>
        }
    }
}

fn search_button(
    page: &PageContext,
    class: &'static str,
    label: Phrase,
    options: SearchOptions,
) -> Html {
    let onclick = page.session.callback(move |session| search_with(session, options));
    text_button(class, label.say(page.language), onclick)
}

/// Renders the links to searches from other steps, and the one that closes this search.
pub fn other_searches(page: &PageContext, state: &PageState, search: &SearchState) -> Html {
    let SearchRequest { goal, step, limits, .. } = *search.request;
    let from = |label, step| {
        search_button(page, "text-link", label, SearchOptions { goal, step: Some(step), limits })
    };
    let here = state.run_view().map_or(0, |view| view.step);
    let close = |session: &SessionHandle| session.dispatch(PageAction::Search(None));
    html! {
        <>
            if search.request.task.is_none() && search.has_ended() {
                if step > 0 { { from(FROM_START, 0) } }
                if ![0, step].contains(&here) { { from(FROM_HERE, here) } }
            }
            if state.shows_card() { { nontermination_button(page, "text-link", search) } }
            { text_button("text-link", CLOSE.say(page.language), page.session.callback(close)) }
        </>
    }
}

/// Offers the search for a run that never terminates. It starts at step 0, since the open run has
/// often terminated already.
pub fn nontermination_button(
    page: &PageContext,
    class: &'static str,
    search: &SearchState,
) -> Html {
    let SearchRequest { goal, limits, .. } = *search.request;
    let scope = search.series.as_ref().map(|series| series.reported().1.scope());
    let is_offered = goal == SearchGoal::Violation
        && !matches!(search.status, SearchStatus::Shown { .. })
        && scope.is_some_and(|scope| scope.has_liveness_assumptions);
    let options = SearchOptions { goal: SearchGoal::Nontermination, step: Some(0), limits };
    html! { if is_offered { { search_button(page, class, NONTERMINATION, options) } } }
}
