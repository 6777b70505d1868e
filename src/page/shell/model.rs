//! The summary of the system model at the bottom of the Play tab.

use crate::context::PageContext;
use crate::state::{Dialog, Document, LayoutAction};
use bivalent_wire::words::{Language, Phrase, group_digits};
use bivalent_wire::{ParameterView, RunView, SeededBug, phrase};
use yew::prelude::*;

const MODEL: Phrase = phrase!("Model", "模型");
const CHANGE: Phrase = phrase!("Change", "修改");
const PROCESSES: Phrase = phrase!("Processes", "进程数");
const NODES: Phrase = phrase!("Nodes", "节点数");
const FAILURES: Phrase = phrase!("Failures", "故障模型");
const TIMING: Phrase = phrase!("Timing", "时序模型");
const BUG: Phrase = phrase!("Injected bug", "注入的缺陷");
const NO_BUG: Phrase = phrase!("none", "无");

/// Renders the main settings of a run or an overlay network, with a button that opens all of them.
pub fn model_summary(page: &PageContext, document: &Document) -> Html {
    let language = page.language;
    let facts = match document {
        Document::Run(view) => vec![
            (PROCESSES, view.processes.len().to_string()),
            (FAILURES, failures(view, language)),
            (TIMING, view.schedule_title.clone()),
            (BUG, bug(&view.broken_rules, &view.parameters, language)),
        ],
        Document::Overlay(overlay) => vec![
            (NODES, group_digits(overlay.view.nodes.into())),
            (BUG, bug(&overlay.view.broken_rules, &overlay.view.parameters, language)),
        ],
        Document::History(_) => return Html::default(),
    };
    let session = page.session.clone();
    let onclick = move |_: MouseEvent| session.dispatch(LayoutAction::OpenDialog(Dialog::Setup));
    let fact = |(name, value): (Phrase, String)| {
        html! { <><dt>{ name.say(language) }</dt><dd>{ value }</dd></> }
    };
    html! {
        <section class="model">
            <h2>{ MODEL.say(language) }</h2>
            <button type="button" class="text-link" {onclick}>{ CHANGE.say(language) }</button>
            <dl class="facts">{ for facts.into_iter().map(fact) }</dl>
        </section>
    }
}

fn failures(view: &RunView, language: Language) -> String {
    let crashes = match view.crashes.split('.').next() {
        Some("stop") => phrase!("crash-stop", "崩溃-停止"),
        Some("amnesia") => phrase!("crash-recovery with amnesia", "崩溃-恢复（健忘）"),
        _ => phrase!("crash-recovery", "崩溃-恢复"),
    };
    let byzantine = phrase!(", Byzantine", "、拜占庭").say(language);
    let byzantine = if view.conducts.is_empty() { "" } else { byzantine };
    [crashes.say(language), byzantine].concat()
}

fn bug(bugs: &[SeededBug], parameters: &[ParameterView], language: Language) -> String {
    let is_injected = |it: &&ParameterView| bugs.iter().any(|bug| bug.parameter == it.name);
    let names: Vec<_> =
        parameters.iter().filter(is_injected).map(|it| it.words(&it.value)).collect();
    if names.is_empty() { NO_BUG.say(language).to_owned() } else { names.join("; ") }
}
