//! The clients' operations in a run: a row each, with its interval on a common time axis.

use crate::components::{ViewProps, column_heading};
use crate::context::use_page_context;
use bivalent_wire::words::Language;
use bivalent_wire::{OperationKind, OperationView, VerdictStatus, object_name, say};
use yew::prelude::*;

/// Describes an operation, such as `read → 3`. `has_keys` adds the key.
fn describe(operation: &OperationView, has_keys: bool, language: Language) -> String {
    let OperationView { value, expected, .. } = operation;
    let key = if has_keys { format!(" {}", object_name(operation.of)) } else { String::new() };
    match (operation.kind, operation.end) {
        (OperationKind::Read, None) => say!(language, "read{key}", "读{key}"),
        (OperationKind::Read, _) => say!(language, "read{key} → {value}", "读{key} → {value}"),
        (OperationKind::Write, _) => say!(language, "write{key} {value}", "写{key} {value}"),
        (OperationKind::Add, _) => say!(language, "add{key} {value}", "加{key} {value}"),
        _ => format!("CAS{key} {expected} → {value}"),
    }
}

/// Lists the latest operations. Overlapping bars are concurrent operations.
#[component]
pub fn ClientHistory(props: &ViewProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let view = &props.view;
    let operations = &view.operations;
    // The axis counts invocations and responses, not steps, so that short operations stay visible.
    let events = || operations.iter().flat_map(|it| [Some(it.start), it.end]).flatten();
    let total = events().count() + 1;
    let percent = |step: u32| 100 * events().filter(|other| *other < step).count() / total;
    let has_keys = operations.iter().any(|it| it.of > 0);
    let mut checked = view.properties.iter().filter(|property| property.history.is_some());
    let violated = checked.clone().find(|property| property.verdict == VerdictStatus::Violated);
    let row = |operation: &OperationView| {
        let OperationView { start, end, .. } = *operation;
        let left = percent(start);
        let right = end.map_or(100, |end| percent(end).max(left + 1));
        let conflicts = violated.is_some_and(|it| it.witness.contains(&start));
        let steps = match end {
            Some(end) => format!("{start}–{end}"),
            None => say!(language, "{start}, pending", "{start}，未完成"),
        };
        let onclick =
            page.session.callback(move |session| session.go_to_event(end.unwrap_or(start)));
        html! {
            <tr class={classes!(conflicts.then_some("conflict"), end.is_none().then_some("open"))}>
                <th scope="row" translate="no">{ view.name(operation.client) }</th>
                <td>{ describe(operation, has_keys, language) }{ conflicts.then_some(" ✗") }</td>
                <td class="interval">
                    <svg aria-hidden="true">
                        <rect height="12" rx="3" x={format!("{left}%")} width={format!("{}%", right - left)} />
                    </svg>
                </td>
                <td><button type="button" class="text-link" {onclick}>{ steps }</button></td>
            </tr>
        }
    };
    let titles = [
        say!(language, "Client", "客户端"),
        say!(language, "Operation", "操作"),
        say!(language, "Interval", "区间"),
        say!(language, "Steps", "步"),
    ];
    html! {
        <section class="panel ledger" tabindex="0" aria-label={say!(language, "Client history", "客户端操作历史")}>
            if operations.is_empty() {
                <p>{ say!(language, "No operations yet. Play the run, or send a request.", "还没有操作。请播放运行，或发送一个请求。") }</p>
            } else {
                <table class="client-history">
                    <thead><tr>{ for titles.into_iter().map(|title| column_heading(&title)) }</tr></thead>
                    <tbody>{ for operations.iter().map(row) }</tbody>
                </table>
            }
            if let Some(property) = violated { <p>{ &property.why }</p> }
            if let Some(link) = checked.find_map(|it| it.history.clone()) {
                <p><a href={link}>{ super::properties::HISTORY.say(language) }</a></p>
            }
        </section>
    }
}
