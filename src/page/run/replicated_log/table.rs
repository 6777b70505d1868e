//! Shows replicated logs that can diverge, as in Raft: a row per server and a box per entry.

use super::account::{LedgerProps, story, who};
use crate::components::Mark;
use crate::context::Page;
use bivalent_wire::phrase;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{Beside, HolderView, HoldingView, LedgerView, RowView};
use yew::prelude::*;

const BESIDE: Phrase = phrase!("The same story under other rules: ", "同样的故事，换一种规则：");
const EMPTY: Phrase = phrase!("The logs are empty.", "日志都是空的。");

/// Returns the caption that explains the table.
pub fn about(ledger: &LedgerView, language: Language) -> String {
    if ledger.rows.is_empty() {
        return EMPTY.say(language).to_owned();
    }
    let number = &ledger.number;
    say!(
        language,
        "A row for each server, a box for each entry: its {number}, and the command. Filled boxes are known to that \
         server as committed. Dashed ones are not what the server with the latest {number} has there.",
        "每行是一台服务器，每格是一个条目：上面是{number}，下面是命令。实心表示该服务器已知它已提交；虚线框与{number}最新的服务器不同。"
    )
}

/// The logs of all servers, with the protocol's summary.
pub fn logs(page: &Page, props: &LedgerProps, ledger: &LedgerView) -> Html {
    let language = page.language;
    html! {
        <section class="panel ledger" aria-label={ledger.title.clone()}>
            <div class="ledger-room" tabindex="0" role="region" aria-label={ledger.title.clone()}>
                { table(ledger, &|process| who(page, props, process), language) }
            </div>
            <p class="quiet">{ about(ledger, language) }</p>
            if let Some(Beside { title, link, .. }) = &props.view.beside {
                <p>{ BESIDE.say(language) }<a href={link.clone()}>{ title }</a></p>
            }
            if let Some(account) = &props.view.account { { story(page, props, account) } }
        </section>
    }
}

/// The table of logs. `name` renders a server's name.
pub fn table(ledger: &LedgerView, name: &dyn Fn(u32) -> Html, language: Language) -> Html {
    let index = |row: &RowView| html! { <th scope="col" key={row.place}>{ row.place }</th> };
    let line = |(nth, holder): (usize, &HolderView)| {
        let cells = ledger.rows.iter().filter_map(|row| Some((row.place, row.cells.get(nth)?)));
        html! {
            <tr key={holder.process} class={classes!(holder.leads.then_some("leads"))}>
                <th scope="row">
                    { name(holder.process) }
                    <span class="part">{ &holder.part }</span>
                </th>
                { for cells.map(|(place, cell)| entry(ledger, place, cell, language)) }
            </tr>
        }
    };
    html! {
        <table class="logs">
            <thead><tr><td />{ for ledger.rows.iter().map(index) }</tr></thead>
            <tbody>{ for ledger.holders.iter().enumerate().map(line) }</tbody>
        </table>
    }
}

fn entry(ledger: &LedgerView, place: u32, cell: &HoldingView, language: Language) -> Html {
    let Some(term) = cell.term else { return html! { <td key={place} /> } };
    let what = cell.what.clone().unwrap_or_default();
    let stage = cell.stage.checked_sub(1).and_then(|stage| ledger.stages.get(stage as usize));
    let number = &ledger.number;
    let told = say!(language, "{number} {term}: {what}", "{number} {term}：{what}");
    let parts = [Some(told.as_str()), stage.map(String::as_str), cell.note.as_deref()];
    let said = parts.into_iter().flatten().collect::<Vec<_>>().join(", ");
    let is_committed = cell.stage as usize == ledger.stages.len();
    let class = classes!(
        "entry",
        is_committed.then_some("committed"),
        cell.note.is_some().then_some("differs"),
    );
    html! {
        <td key={place} {class} title={said.clone()}>
            <span class="hidden">{ said }</span>
            <b aria-hidden="true">{ term }</b>
            <span aria-hidden="true">
                if let Some(value) = cell.mark { <Mark {value} /> }
                { what }
            </span>
        </td>
    }
}
