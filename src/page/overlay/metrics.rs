//! The panels for lookup statistics and for the comparison of Pastry, One-Hop, Chord and Kademlia.

use super::chart::{histogram, line_chart};
use super::status_bar::CANCEL_LABEL;
use super::units::{format_bytes, format_duration, format_percent, format_thousandths};
use crate::components::{
    column_heading, inline_field, on_form_submit, on_number, quiet_line, quiet_span, select_option,
    subheading, table_row, text_button, use_field_value,
};
use crate::context::use_page_context;
use crate::state::IdentityRc;
use crate::state::overlay::OverlayComparison;
use bivalent_draw::{HOPS_TITLE, IntervalSeries};
use bivalent_wire::overlays::overlay::{
    BandwidthView, IntervalStatsView, LookupStatsView, OverlayCommand, OverlayStatsView,
    OverlayView, TrafficView,
};
use bivalent_wire::phrase;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase, group_digits};
use yew::prelude::*;

const NONE_YET: Phrase =
    phrase!("Nothing measured yet: look up many keys first.", "还没有测量数据：先查找大量的键。");
const EVENT_RATE: Phrase = phrase!("Events per second: ", "每秒事件数：");
const ABOUT_EVENTS: Phrase = phrase!(
    "Each join or departure is an event. With n nodes and sessions of s seconds, expect 2n/s.",
    "每次加入或离开都是一个事件。n 个节点、平均在线 s 秒时，期望值为 2n/s。"
);
const TRAFFIC: Phrase = phrase!("Messages sent", "发送的消息");
const RATES: Phrase = phrase!("Bytes per second sent by one node", "每个节点每秒发送的字节数");
const MEASURED: Phrase = phrase!("measured", "实测");
const FORMULA: Phrase = phrase!("predicted by the formula", "公式预测");
const COMPARE: Phrase = phrase!("Compare the four overlays", "比较四种网络");
const COMPARE_ABOUT: Phrase = phrase!(
    "Pastry, One-Hop, Chord and Kademlia with the same nodes, keys, failures and churn. Without churn, keys are looked up right after the failures, before any repair. Under churn, each overlay repairs itself with its own messages.",
    "Pastry、One-Hop、Chord 与 Kademlia 使用同样的节点、键和故障，节点的加入与离开也相同。没有节点扰动时，故障刚发生、尚未修复就开始查找；有节点扰动时，每种网络用自己的消息修复。"
);
const AT_REST: Phrase = phrase!("no churn", "无节点扰动");
const SESSION: Phrase = phrase!("mean session", "节点平均在线");
const LENGTH: Phrase = phrase!("minutes", "持续分钟数");
const FAILED_NODES: Phrase = phrase!("failed nodes per thousand", "每一千个节点中失效的个数");
const LOOKUP_COUNT: Phrase = phrase!("lookups", "查找次数");
const HOPS: Phrase = phrase!("hops", "跳数");
const STRETCH: Phrase = phrase!("stretch", "伸展度");
const ENTRIES: Phrase = phrase!("entries per node", "每节点表项");
const MESSAGES: Phrase = phrase!("messages per lookup", "每次查找消息数");
const DELAYED: Phrase = phrase!("hit a failed node", "遇到失效节点");
const FAILED: Phrase = phrase!("failed", "失败");
const UPKEEP_RATE: Phrase = phrase!("maintenance, B/s per node", "维护（字节/秒，每节点）");
const LOOKUP_RATE: Phrase = phrase!("lookups, B/s per node", "查找（字节/秒，每节点）");

#[derive(PartialEq, Properties)]
pub struct OverlayViewProps {
    pub view: IdentityRc<OverlayView>,
}

/// Shows the lookup and traffic statistics since the last change to the overlay network.
#[component]
pub fn MeasurementsPanel(props: &OverlayViewProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let measured = &props.view.measured;
    if measured.lookups == 0 && props.view.samples.is_empty() {
        return html! {
            <>
                { quiet_line(NONE_YET.say(language)) }
                { table_sizes(language, &props.view) }
            </>
        };
    }
    html! {
        <section class="measures">
            if let Some(rate) = measured.event_rate {
                <h3 class="event-rate">{ EVENT_RATE.say(language) }{ format_thousandths(rate) }</h3>
                { quiet_line(ABOUT_EVENTS.say(language)) }
            }
            if measured.lookups > 0 { { lookups(language, measured) } }
            { time_series(language, &props.view.samples) }
            { traffic(language, &measured.traffic) }
            { rates(language, &measured.rates) }
            { table_sizes(language, &props.view) }
        </section>
    }
}

fn lookups(language: Language, measured: &LookupStatsView) -> Html {
    let all = group_digits(measured.lookups);
    let mean = format_thousandths(measured.mean);
    let right = format_percent(measured.right, measured.lookups);
    let stretch = format_thousandths(measured.stretch);
    let wrong = group_digits(measured.wrong);
    let failed = group_digits(measured.failed);
    html! {
        <>
            { subheading(HOPS_TITLE.say(language)) }
            { histogram(&measured.hops, measured.published.as_ref(), HOPS_TITLE.say(language).into()) }
            if let Some(published) = &measured.published {
                <p class="quiet published-source">{ &published.source }</p>
            }
            <p>{ say!(
                language,
                "Lookups: {all}. Mean hops: {mean}. Stretch: {stretch} times the direct distance. Delivered correctly: {right}, to the wrong node: {wrong}, not at all: {failed}.",
                "{all} 次查找，平均 {mean} 跳，伸展度（路程与直线距离之比）为 {stretch}；{right} 次正确送达，{wrong} 次送错节点，{failed} 次没有送达。",
            ) }</p>
        </>
    }
}

fn time_series(language: Language, samples: &[IntervalStatsView]) -> Html {
    let Some(last) = samples.last() else { return html! {} };
    let until = format_duration(language, last.until);
    let chart = |series: IntervalSeries, now: String| {
        let title = series.title().say(language);
        html! {
            <>
                <h3>{ title }{ " " }{ quiet_span(&now) }</h3>
                { line_chart(samples, series, title.into()) }
            </>
        }
    };
    html! {
        <>
            { chart(IntervalSeries::Failed, format_percent(last.failed, last.lookups)) }
            { chart(IntervalSeries::Bytes, format_bytes(last.bytes)) }
            { chart(IntervalSeries::Live, group_digits(last.live.into())) }
            { quiet_line(&say!(language, "until {until}", "直到 {until}")) }
        </>
    }
}

fn traffic(language: Language, kinds: &[TrafficView]) -> Html {
    if kinds.is_empty() {
        return html! {};
    }
    let row = |kind: &TrafficView| {
        let cells = [group_digits(kind.messages), format_bytes(kind.bytes)];
        table_row(kind.kind.as_str().into(), &cells)
    };
    html! { <>{ subheading(TRAFFIC.say(language)) }{ numbers_table(None, kinds.iter().map(row).collect()) }</> }
}

fn rates(language: Language, roles: &[BandwidthView]) -> Html {
    if roles.is_empty() {
        return html! {};
    }
    let row = |rate: &BandwidthView| {
        let heading = html! { <>{ &rate.role }<code class="quiet" translate="no">{ " " }{ &rate.text }</code></> };
        table_row(heading, &[rate.measured, rate.formula].map(format_thousandths))
    };
    let columns = [MEASURED.say(language), FORMULA.say(language)];
    let table = numbers_table(Some(&columns), roles.iter().map(row).collect());
    html! { <>{ subheading(RATES.say(language)) }{ table }</> }
}

/// Renders a table of numbers. `columns` has the titles of those after the rows' headings.
fn numbers_table(columns: Option<&[&str]>, rows: Html) -> Html {
    html! {
        <table class="numbers">
            if let Some(columns) = columns { <thead><tr><td />{ for columns.iter().copied().map(column_heading) }</tr></thead> }
            <tbody>{ rows }</tbody>
        </table>
    }
}

/// The size of the routing tables, and the number of simulated events.
fn table_sizes(language: Language, view: &OverlayView) -> Html {
    let all = format_bytes(view.bytes);
    let each = format_bytes(view.bytes / u64::from(view.nodes.max(1)));
    let entries = format_thousandths(view.measured.state);
    let mut told = say!(
        language,
        "Tables: {all}, {each} per node, with {entries} entries each.",
        "表共 {all}，每个节点 {each}，平均 {entries} 项。",
    );
    if view.events > 0 {
        let events = group_digits(view.events);
        let now = format_duration(language, view.now);
        told += &say!(
            language,
            " {events} messages and timers in {now} of virtual time.",
            "虚拟时间 {now}内有 {events} 条消息和定时器。",
        );
    }
    quiet_line(&told)
}

#[derive(PartialEq, Properties)]
pub struct CompareProps {
    /// The comparison results computed so far.
    pub compared: Option<IdentityRc<OverlayComparison>>,
}

/// Compares Pastry, One-Hop, Chord and Kademlia on the same nodes.
#[component]
pub fn ComparePanel(props: &CompareProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let dead = use_field_value("100");
    let many = use_field_value("2000");
    let length = use_field_value("20");
    let stay = use_state(|| 0_u32);
    let set_stay = stay.setter();
    let onstay = on_number(move |minutes| set_stay.set(minutes));
    let (session, minutes) = (page.session.clone(), *stay);
    let onsubmit = on_form_submit([&dead, &many, &length], move |values| {
        let [dead, many, length] = values.map(|text| text.parse::<u32>().ok());
        session.send_overlay_command(OverlayCommand::Compare {
            dead: dead.unwrap_or(0).min(999) as u16,
            lookups: many.unwrap_or(1000).clamp(1, 1_000_000),
            session: minutes * 60,
            time: length.unwrap_or(0).clamp(1, 1440) * 60,
        });
    });
    let oncancel =
        page.session.callback(|session| session.send_overlay_command(OverlayCommand::Cancel));
    let number = |label: Phrase, field: NodeRef, min: &'static str, max: &'static str| {
        inline_field(label.say(language), html! { <input ref={field} type="number" {min} {max} /> })
    };
    let option =
        |minutes| select_option(minutes, &session_label(language, minutes), *stay == minutes);
    html! {
        <section class="compare-overlays">
            { quiet_line(COMPARE_ABOUT.say(language)) }
            <form class="overlay-form" {onsubmit}>
                { number(FAILED_NODES, dead, "0", "999") }
                { number(LOOKUP_COUNT, many, "1", "1000000") }
                { inline_field(SESSION.say(language), html! { <select onchange={onstay}>{ for SESSION_MINUTES.map(option) }</select> }) }
                if *stay > 0 { { number(LENGTH, length, "1", "1440") } }
                <button type="submit" class="chip">{ COMPARE.say(language) }</button>
            </form>
            if let Some(compared) = &props.compared { { side_by_side(language, compared, oncancel) } }
        </section>
    }
}

/// Returns `measure`, or a dash if there are no lookups yet because the tables are still being
/// built.
fn or_dash_without_lookups(one: &OverlayStatsView, measure: String) -> String {
    if one.lookups == 0 { "–".to_owned() } else { measure }
}

/// The choices for a node's session time under churn, in minutes. 0 means no churn.
const SESSION_MINUTES: [u32; 6] = [0, 10, 30, 60, 174, 720];

fn session_label(language: Language, minutes: u32) -> String {
    match minutes {
        0 => AT_REST.say(language).to_owned(),
        minutes => format_duration(language, u64::from(minutes) * 60_000_000),
    }
}

fn side_by_side(
    language: Language,
    compared: &OverlayComparison,
    oncancel: Callback<MouseEvent>,
) -> Html {
    let row = |title: Phrase, value: fn(&OverlayStatsView) -> String| {
        let values: Vec<String> = compared.overlays.iter().map(value).collect();
        table_row(title.say(language).into(), &values)
    };
    let mut rows = vec![
        row(HOPS, |one| or_dash_without_lookups(one, format_thousandths(one.mean))),
        row(STRETCH, |one| or_dash_without_lookups(one, format_thousandths(one.stretch))),
        row(ENTRIES, |one| format_thousandths(one.state)),
        row(MESSAGES, |one| or_dash_without_lookups(one, format_thousandths(one.messages))),
        row(DELAYED, |one| or_dash_without_lookups(one, format_percent(one.delayed, one.lookups))),
        row(FAILED, |one| or_dash_without_lookups(one, format_percent(one.failed, one.lookups))),
    ];
    // Without churn there is no maintenance traffic.
    if compared.overlays.iter().any(|one| one.upkeep > 0) {
        rows.push(row(UPKEEP_RATE, |one| format_thousandths(one.upkeep)));
        rows.push(row(LOOKUP_RATE, |one| format_thousandths(one.looking)));
    }
    let columns: Vec<&str> = compared.overlays.iter().map(|one| one.title.as_str()).collect();
    html! {
        <>
            if let Some(work) = &compared.work {
                <div class="compare-work">
                    <progress max={work.total.max(1).to_string()} value={work.done.to_string()}
                        aria-label={work.what.clone()} />
                    { text_button("chip", CANCEL_LABEL.say(language), oncancel) }
                </div>
            }
            <p class="quiet" role="status">{ sample_size_text(language, compared) }</p>
            <div class="node-table-room">{ numbers_table(Some(&columns), Html::from_iter(rows)) }</div>
            { for compared.overlays.iter().filter(|one| !one.hops.is_empty()).map(|one| html! {
                <>
                    <h4>{ &one.title }</h4>
                    { histogram(&one.hops, None, one.title.clone().into()) }
                </>
            }) }
        </>
    }
}

/// Describes the number of nodes and lookups.
fn sample_size_text(language: Language, compared: &OverlayComparison) -> String {
    let nodes = group_digits(compared.nodes.into());
    let lookups = group_digits(compared.overlays.iter().map(|one| one.lookups).max().unwrap_or(0));
    say!(
        language,
        "Nodes: {nodes}; lookups in each overlay: {lookups}.",
        "节点：{nodes}；每种网络的查找：{lookups}。"
    )
}
