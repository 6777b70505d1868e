//! The table of which protocol tolerates which failure model. Each cell links to a run.

use super::data::use_data;
use super::scenarios::{described, on_open_scenario};
use crate::components::{
    column_heading, icons, plain_button, quiet_line, quiet_span, toggle_button,
};
use crate::context::{PageContext, use_page_context};
use crate::platform::theme::Theme;
use crate::platform::viewport::use_resolved_theme;
use crate::platform::{files, scroll, timers};
use crate::state::{Dialog, LayoutAction};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use bivalent_wire::{ColourTheme, FailureCell, FailureRow, VerdictStatus};
use yew::prelude::*;

pub const FAULT_TABLE_TITLE: Phrase =
    phrase!("Which protocol tolerates which fault?", "哪种协议能容忍哪种故障？");
pub const FAULT_TABLE_LABEL: Phrase = phrase!("Fault tolerance table", "容错能力表");
const ABOUT: Phrase = phrase!(
    "Each row tries just one kind of fault on one process, in many runs. Click a symbol to see such a run, or a protocol to see all its runs side by side.",
    "每一行只让一个进程发生一种故障，并运行多次。点击符号，查看一次这样的运行；点击协议，并排查看它的全部运行。"
);
const SHORT: Phrase = phrase!(
    "Seven protocols and eight kinds of fault in one table, with a run for every symbol.",
    "一张表看七种协议和八种故障，每个符号背后都有一次运行。"
);
const NEEDED: Phrase = phrase!("needed", "至少需要");
const SOURCE: Phrase = phrase!(
    "Needed: the theoretical minimum of processes to tolerate one such fault under partial synchrony, where messages are eventually timely (Dwork, Lynch, Stockmeyer 1988). A process with amnesia may contradict itself, so Byzantine fault tolerance covers it too.",
    "至少需要：在部分同步（消息最终能及时到达）下，容忍一个这样的故障理论上需要的进程数（Dwork、Lynch、Stockmeyer，1988）。健忘的进程可能前后矛盾，所以能容忍拜占庭故障的协议也能容忍它。"
);
const SURVIVES: Phrase = phrase!("tolerated", "能容忍");
const WAITS: Phrase = phrase!("the others may block forever", "其余进程可能永远阻塞");
const BREAKS: Phrase = phrase!("a property can be violated", "可能违反性质");
const NOT_APPLICABLE: Phrase = phrase!("not designed for it", "不考虑这种故障");

#[derive(PartialEq, Properties)]
pub struct FailureTableProps {
    pub theme: Theme,
}

/// The table of which protocol tolerates which fault.
#[component]
pub fn FailureTable(props: &FailureTableProps) -> Html {
    let page = &use_page_context();
    let shade = use_resolved_theme(props.theme);
    let language = page.language;
    let chosen = use_state_eq(|| None::<usize>);
    let theme = if shade == ColourTheme::Dark { "dark" } else { "light" };
    let thumbnails = use_data::<Vec<String>>("thumbnails", theme);
    let thumbnails = thumbnails.as_ref().map_or(&[][..], |all| all.as_slice());
    let rows = match use_data::<Vec<FailureRow>>("tolerance", language.tag()) {
        Ok(rows) => rows,
        Err(notice) => return notice,
    };
    html! {
        <section class="failures">
            { quiet_line(ABOUT.say(language)) }
            { table(page, &rows, &chosen) }
            { legend(page) }
            { for chosen.map(|column| side_by_side(page, &rows, thumbnails, column)) }
            { quiet_line(SOURCE.say(language)) }
        </section>
    }
}

/// Renders a button that opens the table of which protocol tolerates which fault.
pub fn open_table_button(page: &PageContext) -> Html {
    let content = described(FAULT_TABLE_TITLE.say(page.language), SHORT.say(page.language));
    let open = page.session.on_dispatch(LayoutAction::OpenDialog(Dialog::FaultTolerance));
    plain_button("scenario to-failures", content, true, open)
}

fn table(page: &PageContext, rows: &[FailureRow], chosen: &UseStateHandle<Option<usize>>) -> Html {
    let names = rows.first().map_or_default(|row| row.cells.as_slice());
    let name = |(column, cell): (usize, &FailureCell)| {
        let is_chosen = **chosen == Some(column);
        let setter = chosen.setter();
        let onclick = Callback::from(move |_: MouseEvent| {
            setter.set((!is_chosen).then_some(column));
            timers::next_frame(|_| scroll::scroll_to_selector(".side-by-side", ".sheet"));
        });
        html! { <th scope="col">{ toggle_button("name", &cell.protocol, is_chosen, onclick) }</th> }
    };
    html! {
        <table>
            <thead>
                <tr>
                    <td></td>
                    { for names.iter().enumerate().map(name) }
                    { column_heading(NEEDED.say(page.language)) }
                </tr>
            </thead>
            <tbody>{ for rows.iter().map(|row| line(page, row)) }</tbody>
        </table>
    }
}

/// Shows one protocol's runs, one per failure model. `thumbnails` has an SVG for each cell, row by
/// row.
fn side_by_side(
    page: &PageContext,
    rows: &[FailureRow],
    thumbnails: &[String],
    column: usize,
) -> Html {
    let run = |(index, row): (usize, &FailureRow)| {
        let cell = &row.cells[column];
        let thumbnail = thumbnails.get(index * row.cells.len() + column);
        let verdict = cell.fate?;
        let onclick = on_open_scenario(page, &cell.link);
        Some(html! {
            <li key={cell.link.clone()}>
                <button type="button" class="scenario" {onclick}>
                    <span class="figure">
                        if let Some(svg) = thumbnail {
                            <img class="figure-drawing" src={files::svg_data_url(svg)} alt="" width="336" height="168" />
                        }
                    </span>
                    <span class="scenario-title">{ icons::verdict(verdict) }{ " " }{ &row.title }</span>
                    <span class="scenario-about">{ &cell.description }</span>
                </button>
            </li>
        })
    };
    let protocol = rows.first().map(|row| row.cells[column].protocol.clone());
    html! {
        <section class="side-by-side">
            <h3>{ protocol }</h3>
            <ul class="plain figures">{ for rows.iter().enumerate().filter_map(run) }</ul>
        </section>
    }
}

fn line(page: &PageContext, row: &FailureRow) -> Html {
    html! {
        <tr key={row.title.clone()}>
            <th scope="row">
                { &row.title }
                { quiet_span(&row.about) }
            </th>
            { for row.cells.iter().map(|cell| html! { <td>{ verdict_button(page, cell) }</td> }) }
            <td class="quiet">{ if row.needed.is_empty() { "–" } else { &row.needed } }</td>
        </tr>
    }
}

fn verdict_button(page: &PageContext, cell: &FailureCell) -> Html {
    let Some(verdict) = cell.fate else {
        return html! { <span class="quiet" title={cell.description.clone()}>{ "–" }</span> };
    };
    let onclick = on_open_scenario(page, &cell.link);
    let label = format!("{}: {}", cell.protocol, cell.description);
    html! {
        <button type="button" class="tool" aria-label={label} title={cell.description.clone()} {onclick}>
            { icons::verdict(verdict) }
        </button>
    }
}

fn legend(page: &PageContext) -> Html {
    let signs = [
        (VerdictStatus::Holds, SURVIVES),
        (VerdictStatus::Pending, WAITS),
        (VerdictStatus::Violated, BREAKS),
    ];
    html! {
        <p class="legend">
            { for signs.map(|(status, words)| html! {
                <span>{ icons::verdict(status) }{ " " }{ words.say(page.language) }</span>
            }) }
            <span>{ "– " }{ NOT_APPLICABLE.say(page.language) }</span>
        </p>
    }
}
