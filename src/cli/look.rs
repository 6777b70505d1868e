//! The output of `run` for links without steps: overlays and histories.

use super::overlay::{decimal, drive};
use super::{Format, Outcome, Report, text};
use bivalent_overlay::Progress;
use bivalent_playground::Opened;
use bivalent_wire::overlay::{LaneView, MeasureView, OverlayView, RouteView};
use bivalent_wire::say;
use bivalent_wire::words::{Language, grouped};
use bivalent_wire::{LabView, OperationView, OrderView};

/// Completes any work that the link requests, and reports the overlay or history.
pub fn look(mut opened: Opened, format: &Format, language: Language) -> Outcome {
    let text = match &mut opened {
        Opened::Overlay(overlay) => {
            let asked = overlay.view(language).title;
            drive(&asked, |budget| {
                overlay.advance(budget);
                match overlay.view(language).work {
                    Some(work) => {
                        Progress { done: work.done, total: work.total.max(work.done + 1) }
                    }
                    None => Progress::default(),
                }
            });
            let view = overlay.view(language);
            if format.json { text::json(&view)? } else { of_overlay(&view, language) }
        }
        Opened::Lab(lab) => {
            let view = lab.view(language);
            if format.json { text::json(&view)? } else { of_history(&view, language) }
        }
        Opened::Run(run) => text::json(&run.view(language))?,
    };
    Ok(Report { text, ..Report::default() })
}

fn of_history(view: &LabView, language: Language) -> String {
    let LabView { title, about, link, operations, lanes, weaker, .. } = view;
    let operation = |one: &OperationView| {
        let end = one.end.map_or_else(|| "?".to_owned(), |end| end.to_string());
        vec![format!("{}-{end}", one.start), one.told.clone()]
    };
    let lane = |lane: &OrderView| {
        let status = lane.status.title().say(language).to_owned();
        vec![lane.title.clone(), status, lane.why.clone()]
    };
    let operations = text::columns(0, &operations.iter().map(operation).collect::<Vec<_>>());
    let lanes = text::columns(0, &lanes.iter().chain(weaker).map(lane).collect::<Vec<_>>());
    format!("{title}\n{about}\n{link}\n\n{operations}\n{lanes}")
}

fn of_overlay(view: &OverlayView, language: Language) -> String {
    let OverlayView { title, about, link, measured, .. } = view;
    let (nodes, live) = (grouped(view.nodes.into()), grouped(view.live.into()));
    let mut text = say!(
        language,
        "{title}\n{about}\n{link}\n\n{nodes} nodes, {live} of them up\n",
        "{title}\n{about}\n{link}\n\n{nodes} 个节点，其中 {live} 个在线\n",
    );
    let lane = |lane: &LaneView| {
        let status = lane.status.title().say(language).to_owned();
        vec![lane.title.clone(), status, lane.why.clone()]
    };
    text += &text::columns(0, &view.lanes.iter().map(lane).collect::<Vec<_>>());
    if let Some(route) = view.ended() {
        text += &of_route(route, language);
    }
    if measured.lookups > 0 {
        text += &of_lookups(measured, language);
    }
    text
}

/// Formats the last lookup, hop by hop.
fn of_route(route: &RouteView, language: Language) -> String {
    let RouteView { from, key, outcome, hops, .. } = route;
    let hops: Vec<Vec<String>> = hops
        .iter()
        .map(|hop| vec![format!("#{} -> #{}", hop.from, hop.to), hop.why.clone()])
        .collect();
    let hops = text::columns(2, &hops);
    say!(
        language,
        "\n#{from} looks up {key}: {outcome}\n{hops}",
        "\n#{from} 查找 {key}：{outcome}\n{hops}",
    )
}

fn of_lookups(measured: &MeasureView, language: Language) -> String {
    let MeasureView { lookups, right, wrong, failed, mean, .. } = measured;
    let [lookups, right, wrong, failed] = [lookups, right, wrong, failed].map(|it| grouped(*it));
    let mean = decimal(*mean, 3);
    say!(
        language,
        "\n{lookups} lookups, {mean} hops on average: {right} delivered correctly, {wrong} to the wrong node, {failed} not at all\n",
        "\n{lookups} 次查找，平均 {mean} 跳：{right} 次正确到达，{wrong} 次到错节点，{failed} 次没有到达\n",
    )
}
