//! The output of `run` for URLs that describe an overlay network or an operation history instead of
//! a step-by-step run.

use super::overlay::{format_fixed_point, run_with_progress};
use super::{CommandResult, OutputFormat, Report, text};
use bivalent_overlay::Progress;
use bivalent_overlay::open::OverlaySession;
use bivalent_playground::Document;
use bivalent_wire::link::fragment::seal;
use bivalent_wire::overlays::node_names::NodeNames;
use bivalent_wire::overlays::overlay::{
    LookupStatsView, OverlayPropertyStatus, OverlayView, RouteView,
};
use bivalent_wire::say;
use bivalent_wire::words::{Language, group_digits};
use bivalent_wire::{ConsistencyVerdictView, HistoryView, OperationView};

/// Reports an operation history, or an overlay network after finishing the simulation that its URL
/// requests.
pub fn report_overlay_or_history(
    mut opened: Document,
    format: &OutputFormat,
    language: Language,
) -> CommandResult {
    let text = match &mut opened {
        Document::Overlay(overlay) => {
            finish_simulation(overlay, language);
            let view = overlay.view(language);
            if format.json {
                text::format_json(&view)?
            } else {
                format_overlay(&view, overlay.outline().names(), language)
            }
        }
        Document::History(editor) => {
            let view = editor.view(language);
            if format.json { text::format_json(&view)? } else { format_history(&view, language) }
        }
        Document::Run(run) => text::format_json(&run.view(language))?,
    };
    Ok(Report { text, ..Report::default() })
}

/// Finishes the simulation that an overlay network's link requests, and shows its progress.
pub fn finish_simulation(overlay: &mut OverlaySession, language: Language) {
    let asked = overlay.view(language).title;
    run_with_progress(&asked, |budget| {
        overlay.advance(budget);
        match overlay.view(language).work {
            Some(work) => Progress { done: work.done, total: work.total.max(work.done + 1) },
            None => Progress::default(),
        }
    });
}

fn format_history(view: &HistoryView, language: Language) -> String {
    let HistoryView { title, about, link, operations, properties, weaker, .. } = view;
    let link = seal(link);
    let operation = |one: &OperationView| {
        let end = one.end.map_or_else(|| "?".to_owned(), |end| end.to_string());
        vec![format!("{}-{end}", one.start), one.description.clone()]
    };
    let property = |property: &ConsistencyVerdictView| {
        let status = property.status.title().say(language).to_owned();
        let told = |it: &u32| operations.get(*it as usize).map(|one| one.description.as_str());
        let order: Vec<&str> = property.order.iter().filter_map(told).collect();
        let why = &property.why;
        let why = match order.join(" → ") {
            order if order.is_empty() => why.clone(),
            order => say!(language, "{why} Order: {order}.", "{why}顺序：{order}。"),
        };
        vec![property.title.clone(), status, why]
    };
    let operations = text::align_columns(0, &operations.iter().map(operation).collect::<Vec<_>>());
    let properties =
        text::align_columns(0, &properties.iter().chain(weaker).map(property).collect::<Vec<_>>());
    format!("{title}\n{about}\n{link}\n\n{operations}\n{properties}")
}

fn format_overlay(view: &OverlayView, names: NodeNames<'_>, language: Language) -> String {
    let OverlayView { title, about, link, measured, .. } = view;
    let link = seal(link);
    let nodes = group_digits(view.nodes.into());
    let live = group_digits(view.live.into());
    let size = match view.arcs.is_empty() {
        true => {
            say!(language, "{nodes} nodes, {live} of them up", "{nodes} 个节点，其中 {live} 个在线")
        }
        // One-Hop's model also has spare nodes, which are no members until they join.
        false => say!(language, "{live} nodes online", "{live} 个节点在线"),
    };
    let mut text = format!("{title}\n{about}\n{link}\n\n{size}\n");
    let property = |property: &OverlayPropertyStatus| {
        let status = property.status.title().say(language).to_owned();
        vec![property.title.clone(), status, property.why.clone()]
    };
    text += &text::align_columns(0, &view.properties.iter().map(property).collect::<Vec<_>>());
    if let Some(route) = view.ended() {
        text += &format_route(route, names, language);
    }
    if measured.lookups > 0 {
        text += &format_lookups(measured, language);
    }
    text
}

/// Formats the last lookup, hop by hop.
fn format_route(route: &RouteView, names: NodeNames<'_>, language: Language) -> String {
    let RouteView { from, key, outcome, hops, .. } = route;
    let hops: Vec<Vec<String>> = hops
        .iter()
        .map(|hop| {
            vec![format!("{} -> {}", names.name(hop.from), names.name(hop.to)), hop.why.clone()]
        })
        .collect();
    let (from, key) = (names.name(*from), names.key(key));
    let hops = text::align_columns(2, &hops);
    say!(
        language,
        "\n{from} looks up {key}: {outcome}\n{hops}",
        "\n{from} 查找 {key}：{outcome}\n{hops}",
    )
}

fn format_lookups(measured: &LookupStatsView, language: Language) -> String {
    let LookupStatsView { lookups, right, wrong, failed, mean, .. } = measured;
    let [lookups, right, wrong, failed] =
        [lookups, right, wrong, failed].map(|it| group_digits(*it));
    let mean = format_fixed_point(*mean, 3);
    say!(
        language,
        "\n{lookups} lookups, {mean} hops on average: {right} delivered correctly, {wrong} to the wrong node, {failed} not at all\n",
        "\n{lookups} 次查找，平均 {mean} 跳：{right} 次正确到达，{wrong} 次到错节点，{failed} 次没有到达\n",
    )
}
