//! The summary of the system model in the side panel.

use crate::context::PageContext;
use crate::run::route::large_overlay_link;
use crate::state::Document;
use bivalent_draw::{id_space_of, sentence_case};
use bivalent_wire::overlays::identifiers::IdSpaceView;
use bivalent_wire::words::{Language, Phrase, group_digits};
use bivalent_wire::{InjectedBug, ParameterView, RunView, phrase, say};
use yew::prelude::*;

const MODEL: Phrase = phrase!("Model", "模型");
const PROCESSES: Phrase = phrase!("Processes", "进程数");
const NODES: Phrase = phrase!("Nodes", "节点数");
const IDENTIFIERS: Phrase = phrase!("Identifiers", "标识符");
const FAILURES: Phrase = phrase!("Failures", "故障模型");
const TIMING: Phrase = phrase!("Timing", "时序模型");
const BUG: Phrase = phrase!("Bug", "缺陷");
const NO_BUG: Phrase = phrase!("none", "无");

/// The maximum length of a list of identifiers, in characters.
const MAX_LIST_LENGTH: usize = 40;

/// Renders the main settings of a run or an overlay network.
pub fn model_summary(page: &PageContext, document: &Document) -> Html {
    let language = page.language;
    let space = if let Document::Run(view) = document { id_space_of(view) } else { None };
    let facts = match document {
        Document::Run(view) if let Some(space) = space => vec![
            (IDENTIFIERS, identifiers(space, language)),
            (FAILURES, failures(view, language)),
            (BUG, bug(&view.broken_rules, &view.parameters, language)),
        ],
        Document::Run(view) => vec![
            (PROCESSES, view.processes.len().to_string()),
            (FAILURES, failures(view, language)),
            (TIMING, view.schedule_title.clone()),
            (BUG, bug(&view.broken_rules, &view.parameters, language)),
        ],
        Document::Overlay(overlay) => vec![
            (NODES, node_count(&overlay.view.parameters)),
            (BUG, bug(&overlay.view.broken_rules, &overlay.view.parameters, language)),
        ],
        Document::History(_) => return Html::default(),
    };
    let fact = |(name, value): (Phrase, String)| {
        html! { <><dt>{ name.say(language) }</dt><dd>{ sentence_case(&value) }</dd></> }
    };
    html! {
        <section class="model">
            <h2>{ MODEL.say(language) }</h2>
            <dl class="facts">{ for facts.into_iter().map(fact) }</dl>
            if let Some(space) = space { { large_overlay_link(page, &space.large_link) } }
        </section>
    }
}

/// Returns the parameter `nodes`, which does not count the offline nodes of One-Hop.
fn node_count(parameters: &[ParameterView]) -> String {
    let nodes = parameters.iter().find(|parameter| parameter.name == "nodes");
    nodes.and_then(|nodes| nodes.value.parse().ok()).map_or_default(group_digits)
}

/// Returns the width of the identifiers and the first few: `6 bits: 8, 24, 40`.
fn identifiers(space: &IdSpaceView, language: Language) -> String {
    let write = |p: &u32| space.format.write(space.nodes[*p as usize].id);
    let ids: Vec<String> = space.order().iter().map(write).collect();
    let (bits, count, ids) = (space.format.bits, ids.len(), ids.join(", "));
    match ids.len() <= MAX_LIST_LENGTH {
        true => say!(language, "{bits} bits: {ids}", "{bits} 位：{ids}"),
        false => say!(language, "{bits} bits, {count} nodes", "{bits} 位，{count} 个节点"),
    }
}

fn failures(view: &RunView, language: Language) -> String {
    let crashes = match view.crashes.split('.').next() {
        _ if view.program.as_ref().is_some_and(|it| it.rules_out_crashes) => {
            phrase!("no crashes", "无崩溃")
        }
        Some("stop") => phrase!("crash-stop", "崩溃-停止"),
        Some("amnesia") => phrase!("crash-recovery with amnesia", "崩溃-恢复（健忘）"),
        _ => phrase!("crash-recovery", "崩溃-恢复"),
    };
    let byzantine = phrase!(", Byzantine", "、拜占庭").say(language);
    let byzantine = if view.behaviours.is_empty() { "" } else { byzantine };
    [crashes.say(language), byzantine].concat()
}

fn bug(bugs: &[InjectedBug], parameters: &[ParameterView], language: Language) -> String {
    let is_injected = |it: &&ParameterView| bugs.iter().any(|bug| bug.parameter == it.name);
    let names: Vec<_> =
        parameters.iter().filter(is_injected).map(|it| it.words(&it.value)).collect();
    if names.is_empty() { NO_BUG.say(language).to_owned() } else { names.join("; ") }
}
