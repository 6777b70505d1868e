//! The result table of a search.

use crate::components::icons;
use bivalent_wire::words::Language;
use bivalent_wire::{FaultRow, PropertyRow, ResultTable};
use yew::prelude::*;

/// Shows the result for each property.
pub fn property_results(table: &ResultTable, language: Language) -> Html {
    let row = |row: &PropertyRow| {
        html! {
            <>
                <tr>
                    <th scope="row">{ icons::verdict(row.result.status()) }{ &row.title }</th>
                    <td>{ row.result.title().say(language) }</td>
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
