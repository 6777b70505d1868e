//! The result table of a search.

use crate::components::icons;
use crate::state::SearchStart;
use bivalent_wire::words::Language;
use bivalent_wire::{FaultRow, PropertyResult, PropertyRow, ResultTable, VerdictStatus, say};
use yew::prelude::*;

/// Returns the mark and the words for a result. A tick speaks for the whole algorithm, so it needs a
/// search from the beginning, and a run on the screen that does not contradict it.
fn describe_result(
    row: &PropertyRow,
    start: &SearchStart,
    language: Language,
) -> (VerdictStatus, String) {
    let step = start.step;
    let shown = start.view.lanes.iter().find(|property| property.name == row.name);
    match row.result {
        PropertyResult::Holds if shown.is_some_and(|it| it.verdict == VerdictStatus::Violated) => (
            VerdictStatus::Violated,
            say!(
                language,
                "violated in this run, beyond the bounds",
                "在本次运行中被违反（超出搜索范围）"
            ),
        ),
        PropertyResult::Holds if step > 0 && start.task.is_none() => (
            VerdictStatus::Unknown,
            say!(language, "no violation after step {step}", "第 {step} 步之后未发现违反"),
        ),
        result => (result.status(), result.title().say(language).to_owned()),
    }
}

/// Shows the result for each property.
pub fn property_results(table: &ResultTable, start: &SearchStart, language: Language) -> Html {
    let row = |row: &PropertyRow| {
        let (status, words) = describe_result(row, start, language);
        html! {
            <>
                <tr>
                    <th scope="row">{ icons::verdict(status) }{ &row.title }</th>
                    <td>{ words }</td>
                </tr>
                if !row.note.is_empty() {
                    <tr><td class="reason quiet" colspan="2">{ row.note.replace('`', "") }</td></tr>
                }
            </>
        }
    };
    html! {
        <table class="result-table" aria-label={ResultTable::RESULT.say(language)}>
            <tbody>{ for table.properties.iter().map(row) }</tbody>
        </table>
    }
}

/// Shows the bound on each fault, and what the search leaves out.
pub fn fault_bounds(table: &ResultTable, language: Language) -> Html {
    let row = |row: &FaultRow| {
        let cells = row.cells(language).map(|cell| html! { <td>{ cell }</td> });
        html! { <tr><th scope="row">{ &row.title }</th>{ for cells }</tr> }
    };
    let heads = table.searches.chunk_by(PartialEq::eq).map(|same| {
        html! { <th scope="col" colspan={same.len().to_string()}>{ same[0].title().say(language) }</th> }
    });
    html! {
        if !table.faults.is_empty() {
            <table class="result-table fault-bounds">
                <thead><tr><th scope="col">{ ResultTable::FAULT.say(language) }</th>{ for heads }</tr></thead>
                <tbody>{ for table.faults.iter().map(row) }</tbody>
            </table>
            <p class="quiet small">{ table.describe_omissions(language) }</p>
        }
    }
}
