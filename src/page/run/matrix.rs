//! The message matrix: counts of sent, delivered and lost messages by sender, receiver and kind.

use crate::components::{column_heading, on_text, quiet_line, select_option, subheading};
use crate::context::use_page_context;
use crate::platform::throttle::use_throttle;
use crate::state::{IdentityRc, current_branch_id};
use crate::texts;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{Command, MessageComplexityView, MessageMatrix, MessageMatrixCell, RunView};
use bivalent_wire::{phrase, say};
use std::collections::BTreeMap;
use yew::prelude::*;

/// The minimum time between two refreshes of the message counts during playback, in milliseconds.
/// Each refresh scans the whole run.
const REFRESH_MS: f64 = 500.0;

const ABOUT: Phrase = phrase!(
    "Messages so far: one row per sender, one column per receiver.",
    "到这一步为止的消息：每行是发送者，每列是接收者。"
);
const KIND: Phrase = phrase!("Kind of message", "消息种类");
const ALL_KINDS: Phrase = phrase!("all kinds", "所有种类");
const FROM: Phrase = phrase!("from \\ to", "从 \\ 到");
const ALL: Phrase = phrase!("all", "合计");
const BY_KIND: Phrase = phrase!("By kind", "按种类");
const SENT: Phrase = phrase!("sent", "发出");
const ARRIVED: Phrase = phrase!("arrived", "到达");
const LOST: Phrase = phrase!("lost", "丢失");
const WITHOUT_FAULTS: Phrase = phrase!("one request, without faults", "无故障时一个请求");
const BYTES: Phrase = phrase!("bytes", "字节");

#[derive(PartialEq, Properties)]
pub struct MessageMatrixPanelProps {
    pub view: IdentityRc<RunView>,
    /// The latest message counts from the simulation engine, or `None` until they arrive.
    pub matrix: Option<IdentityRc<MessageMatrix>>,
    /// True during playback.
    pub playing: bool,
}

#[derive(Clone, Copy, Default, PartialEq, Debug)]
struct MessageTotals {
    sent: u32,
    delivered: u32,
    lost: u32,
    bytes: u64,
}

impl MessageTotals {
    fn from_cells<'a>(cells: impl Iterator<Item = &'a MessageMatrixCell>) -> Self {
        cells.fold(Self::default(), Self::plus)
    }

    fn plus(self, cell: &MessageMatrixCell) -> Self {
        Self {
            sent: self.sent + cell.sent,
            delivered: self.delivered + cell.delivered,
            lost: self.lost + cell.lost,
            bytes: self.bytes + cell.bytes,
        }
    }
}

/// Totals by sender and receiver. `None` stands for all processes.
type TotalsByRoute = BTreeMap<(Option<u32>, Option<u32>), MessageTotals>;

/// Sums the message counts by sender and receiver in one pass, since a hundred processes have ten
/// thousand pairs.
fn sums(matrix: &MessageMatrix, kind: Option<u32>) -> TotalsByRoute {
    let mut sums = TotalsByRoute::new();
    for cell in matrix.cells.iter().filter(|cell| kind.is_none_or(|kind| cell.kind == kind)) {
        let from = Some(cell.from);
        let to = Some(cell.to);
        for ends in [(from, to), (from, None), (None, to), (None, None)] {
            let sum = sums.entry(ends).or_default();
            *sum = sum.plus(cell);
        }
    }
    sums
}

/// A table of message counts by sender and receiver, and a table of totals by message kind.
#[component]
pub fn MessageMatrixPanel(props: &MessageMatrixPanelProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let view = &props.view;
    let kind = use_state_eq(|| None::<u32>);
    let place = (current_branch_id(view), view.step, view.digest.clone(), language);
    let [place] = use_throttle(place, props.playing, REFRESH_MS);
    let session = page.session.clone();
    use_effect_with(place, move |_| {
        session.send_request(Command::Matrix);
    });
    let Some(matrix) = &props.matrix else {
        return html! {
            <section class="panel matrix" aria-label={texts::MESSAGES_TITLE.say(language)}>
                { quiet_line(texts::LOADING_RUN_TEXT.say(language)) }
            </section>
        };
    };
    let set_kind = kind.setter();
    let onchange = on_text(move |value| set_kind.set(value.parse().ok()));
    let option = |(index, (_, title)): (u32, &(String, String))| {
        select_option(index, title, *kind == Some(index))
    };
    html! {
        <section class="panel matrix" aria-label={texts::MESSAGES_TITLE.say(language)}>
            <div class="matrix-head">
                { quiet_line(ABOUT.say(language)) }
                <select aria-label={KIND.say(language)} {onchange}>
                    { select_option("", ALL_KINDS.say(language), kind.is_none()) }
                    { for (0..).zip(&matrix.kinds).map(option) }
                </select>
            </div>
            { table(language, view, matrix, *kind) }
            { totals_by_kind(language, matrix) }
        </section>
    }
}

fn table(language: Language, view: &RunView, matrix: &MessageMatrix, kind: Option<u32>) -> Html {
    let ids: Vec<u32> = view.processes.iter().map(|process| process.id).collect();
    let sums = sums(matrix, kind);
    let fitting =
        |from: Option<u32>, to: Option<u32>| sums.get(&(from, to)).copied().unwrap_or_default();
    let pairs = sums.iter().filter(|((from, to), _)| from.is_some() && to.is_some());
    let most = pairs.map(|(_, sum)| sum.sent).max().unwrap_or_default();
    let row = |from: &u32| {
        html! {
            <tr key={*from}>
                <th scope="row" translate="no">{ view.name(*from) }</th>
                { for ids.iter().map(|to| cell(language, fitting(Some(*from), Some(*to)), most)) }
                { cell(language, fitting(Some(*from), None), 0) }
            </tr>
        }
    };
    html! {
        <div class="matrix-room" tabindex="0" role="region" aria-label={texts::MESSAGES_TITLE.say(language)}>
            <table class="counts">
                <thead>
                    <tr>
                        { column_heading(FROM.say(language)) }
                        { for ids.iter().map(|to| html! { <th scope="col" translate="no">{ view.name(*to) }</th> }) }
                        { column_heading(ALL.say(language)) }
                    </tr>
                </thead>
                <tbody>{ for ids.iter().map(row) }</tbody>
                <tfoot>
                    <tr>
                        <th scope="row">{ ALL.say(language) }</th>
                        { for ids.iter().map(|to| cell(language, fitting(None, Some(*to)), 0)) }
                        { cell(language, fitting(None, None), 0) }
                    </tr>
                </tfoot>
            </table>
        </div>
    }
}

/// A cell with the number of messages sent and, below it, the number lost.
fn cell(language: Language, sum: MessageTotals, most: u32) -> Html {
    if sum.sent == 0 && sum.delivered == 0 && sum.lost == 0 {
        return html! { <td class="none">{ "·" }</td> };
    }
    let MessageTotals { sent, delivered, lost, bytes } = sum;
    let title = say!(
        language,
        "{sent} sent, {delivered} arrived, {lost} lost, {bytes} bytes",
        "发出 {sent}，到达 {delivered}，丢失 {lost}，{bytes} 字节"
    );
    // Four shades make the communication pattern visible at a glance.
    let shade = (most > 0).then(|| format!("shade-{}", (sent * 4).div_ceil(most).min(4)));
    html! {
        <td class={classes!(shade)} {title}>
            { sent }
            if lost > 0 { <span class="lost">{ lost_label(language, lost) }</span> }
        </td>
    }
}

fn format_count((formula, count): (&str, u32)) -> String {
    if formula == count.to_string() { formula.to_owned() } else { format!("{formula} = {count}") }
}

fn messages_per_request(complexity: &MessageComplexityView) -> u32 {
    complexity.prices.iter().map(|(.., count)| count).sum()
}

/// Describes how many messages the client requests so far would take without faults.
fn expected(complexity: &MessageComplexityView, language: Language) -> String {
    let requests = complexity.requests;
    let each = messages_per_request(complexity);
    let all = requests.saturating_mul(each);
    say!(
        language,
        "Requests so far: {requests}. Without faults they take {requests} × {each} = {all} messages, plus checkpoints.",
        "至今请求数：{requests}。无故障时共需 {requests} × {each} = {all} 条消息，检查点另计。",
    )
}

fn lost_label(language: Language, lost: u32) -> String {
    say!(language, "{lost} lost", "丢失 {lost}")
}

fn totals_by_kind(language: Language, matrix: &MessageMatrix) -> Html {
    let complexity = matrix.complexity.as_ref();
    let row = |title: &str, sum: MessageTotals, expected_count: Option<(&str, u32)>| {
        html! {
            <tr>
                <th scope="row">{ title.to_owned() }</th>
                <td>{ sum.sent }</td>
                if complexity.is_some() { <td class="price">{ expected_count.map(format_count) }</td> }
                <td>{ sum.delivered }</td><td>{ sum.lost }</td>
                <td>{ sum.bytes }</td>
            </tr>
        }
    };
    let expected_count = |kind: usize| {
        let price = complexity?.prices.iter().find(|(of, ..)| *of as usize == kind);
        price.map(|(_, formula, count)| (formula.as_str(), *count))
    };
    let whole = complexity
        .map(|complexity| (complexity.formula.as_str(), messages_per_request(complexity)));
    let of = |place: usize| {
        MessageTotals::from_cells(matrix.cells.iter().filter(|cell| cell.kind as usize == place))
    };
    let kinds = matrix.kinds.iter().enumerate();
    html! {
        <>
            { subheading(BY_KIND.say(language)) }
            <table class="costs">
                <thead>
                    <tr>
                        { column_heading(KIND.say(language)) }
                        { column_heading(SENT.say(language)) }
                        if complexity.is_some() { { column_heading(WITHOUT_FAULTS.say(language)) } }
                        { column_heading(ARRIVED.say(language)) }
                        { column_heading(LOST.say(language)) }
                        { column_heading(BYTES.say(language)) }
                    </tr>
                </thead>
                <tbody>{ for kinds.map(|(place, (_, title))| row(title, of(place), expected_count(place))) }</tbody>
                <tfoot>{ row(ALL.say(language), MessageTotals::from_cells(matrix.cells.iter()), whole) }</tfoot>
            </table>
            if let Some(complexity) = complexity { { quiet_line(&expected(complexity, language)) } }
        </>
    }
}
