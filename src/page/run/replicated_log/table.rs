//! Shows replicated logs that can diverge, as in Raft: a row per server and a box per entry.

use super::account::{LogPanelProps, render_activity_summary, render_process_button};
use crate::components::ValueBadge;
use crate::context::PageContext;
use bivalent_wire::phrase;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{CounterpartRun, LogEntryView, LogRowView, ReplicaView, ReplicatedLogView};
use yew::prelude::*;

const OTHER_PROTOCOL: Phrase =
    phrase!("The same scenario under other rules: ", "同一场景，换一种规则：");
const EMPTY: Phrase = phrase!("The logs are empty.", "日志都是空的。");

/// Returns the caption that explains how to read the table of logs.
pub fn log_table_caption(ledger: &ReplicatedLogView, language: Language) -> String {
    if ledger.rows.is_empty() {
        return EMPTY.say(language).to_owned();
    }
    let number = &ledger.number;
    say!(
        language,
        "One row per server, one box per log entry: its {number} and command. Filled entries are known to that server as committed. Dashed ones differ from the log of the server with the latest {number}.",
        "每行是一台服务器，每格是一个条目：上面是{number}，下面是命令。实心表示该服务器已知它已提交；虚线框与{number}最新的服务器不同。"
    )
}

/// Renders the panel with every server's log, for protocols such as Raft whose logs can diverge.
pub fn render_server_logs_panel(
    page: &PageContext,
    props: &LogPanelProps,
    ledger: &ReplicatedLogView,
) -> Html {
    let language = page.language;
    html! {
        <section class="panel ledger" aria-label={ledger.title.clone()}>
            <div class="ledger-room" tabindex="0" role="region" aria-label={ledger.title.clone()}>
                { render_log_table(ledger, &|process| render_process_button(page, props, process), language) }
            </div>
            <p class="quiet">{ log_table_caption(ledger, language) }</p>
            if let Some(CounterpartRun { title, link, .. }) = &props.view.beside {
                <p>{ OTHER_PROTOCOL.say(language) }<a href={link.clone()}>{ title }</a></p>
            }
            if let Some(account) = &props.view.account { { render_activity_summary(page, props, account) } }
        </section>
    }
}

/// Renders a table with a row per server and a column per log index. `name` renders a server's
/// name.
pub fn render_log_table(
    ledger: &ReplicatedLogView,
    name: &dyn Fn(u32) -> Html,
    language: Language,
) -> Html {
    let index = |row: &LogRowView| html! { <th scope="col" key={row.place}>{ row.place }</th> };
    let line = |(nth, server): (usize, &ReplicaView)| {
        let cells = ledger.rows.iter().filter_map(|row| Some((row.place, row.cells.get(nth)?)));
        html! {
            <tr key={server.process} class={classes!(server.leads.then_some("leads"))}>
                <th scope="row">
                    { name(server.process) }
                    <span class="part">{ &server.part }</span>
                </th>
                { for cells.map(|(log_index, cell)| entry(ledger, log_index, cell, language)) }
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

fn entry(
    ledger: &ReplicatedLogView,
    log_index: u32,
    cell: &LogEntryView,
    language: Language,
) -> Html {
    let Some(term) = cell.term else { return html! { <td key={log_index} /> } };
    let what = cell.what.clone().unwrap_or_default();
    let stage = cell.stage.checked_sub(1).and_then(|stage| ledger.stages.get(stage as usize));
    let number = &ledger.number;
    let description = say!(language, "{number} {term}: {what}", "{number} {term}：{what}");
    let parts = [Some(description.as_str()), stage.map(String::as_str), cell.note.as_deref()];
    let said = parts.into_iter().flatten().collect::<Vec<_>>().join(", ");
    let is_committed = cell.stage as usize == ledger.stages.len();
    let class = classes!(
        "entry",
        is_committed.then_some("committed"),
        cell.note.is_some().then_some("differs"),
    );
    html! {
        <td key={log_index} {class} title={said.clone()}>
            <span class="hidden">{ said }</span>
            <b aria-hidden="true">{ term }</b>
            <span aria-hidden="true">
                if let Some(value) = cell.mark { <ValueBadge {value} /> }
                { what }
            </span>
        </td>
    }
}
