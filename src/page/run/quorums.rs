//! The Quorums view: why f Byzantine faults need 3f + 1 replicas, for an n and f of the user's choice.

use crate::components::{format_tenths, render_svg_element, subheading};
use crate::context::{PageContext, use_page_context};
use crate::platform::location;
use crate::platform::viewport::use_element_size;
use bivalent_draw::{
    QuorumPicture, Size, draw_quorum_sets, draw_quorums, quorum_conclusion, shared_and_correct,
};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{QuorumSystem, RunView, phrase, say};
use yew::prelude::*;

const TITLE: Phrase = phrase!("Why 3f + 1 replicas?", "为什么需要 3f + 1 个副本？");
const REPLICAS: Phrase = phrase!("Replicas", "副本");
const BYZANTINE: Phrase = phrase!("Byzantine", "拜占庭");
const RUN: Phrase = phrase!("Run it", "运行");

/// Renders the view for a run. It starts from the run's n and f, also when those change.
pub fn render_quorums(view: &RunView) -> Html {
    let Some(start) = QuorumSystem::of(view) else { return Html::default() };
    // An embed stays with its run.
    let attack = view.quorum_attack.clone().filter(|_| !location::is_embedded());
    html! { <Quorums {start} {attack} /> }
}

#[derive(PartialEq, Properties)]
struct QuorumsProps {
    start: QuorumSystem,
    /// The template of the links that "Run it" opens.
    attack: Option<String>,
}

#[component]
fn Quorums(QuorumsProps { start, attack }: &QuorumsProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let room = use_node_ref();
    let Size { width, .. } = use_element_size(&room);
    let chosen = use_state_eq(|| (*start, *start));
    let system = if chosen.0 == *start { chosen.1 } else { *start };
    let (n, f) = (system.replicas(), system.faults());
    let start = *start;
    let choose = Callback::from(move |system| chosen.set((start, system)));
    let replicas = [n - 1, n + 1].map(|n| QuorumSystem::new(n, f));
    let faults = [f - 1, f + 1].map(|f| QuorumSystem::new(n, f));
    let run = |system| attack.as_ref().map(|template| run_button(page, system, template));
    let other = system.across_the_bound();
    html! {
        <section class="panel quorums" tabindex="0" aria-label={TITLE.say(language)}>
            <div ref={room} class="quorums-room">
                <div class="quorums-head"><h2>{ TITLE.say(language) }</h2>{ run(system) }</div>
                <div class="quorums-head">
                    { stepper(language, (REPLICAS, "n", n), system, replicas, &choose) }
                    { stepper(language, (BYZANTINE, "f", f), system, faults, &choose) }
                </div>
                if width > 0.0 {
                    { svg(&draw_quorums(system, width, language)) }
                    <div class="quorums-head other">{ subheading(&other_title(system, language)) }{ run(other) }</div>
                    <div class="quorums-other">
                        { svg(&draw_quorum_sets(other, width)) }
                        <p>
                            <b class={if other.is_safe() { "safe" } else { "unsafe" }}>
                                { format!("n − 3f = {}", shared_and_correct(other)) }
                            </b>
                            { quorum_conclusion(other, language) }
                        </p>
                    </div>
                }
            </div>
        </section>
    }
}

fn svg(QuorumPicture { element, size }: &QuorumPicture) -> Html {
    html! { <svg width={format_tenths(size.width)} height={format_tenths(size.height)}>{ render_svg_element(element) }</svg> }
}

fn other_title(system: QuorumSystem, language: Language) -> String {
    let other = system.across_the_bound().replicas();
    match system.replicas() {
        n if n == other + 1 => say!(language, "With one replica fewer", "少一个副本时"),
        n if n + 1 == other => say!(language, "With one replica more", "多一个副本时"),
        _ => say!(language, "With {other} replicas", "有 {other} 个副本时"),
    }
}

/// A number between two buttons, which choose the systems `below` and `above`.
fn stepper(
    language: Language,
    (title, symbol, value): (Phrase, &str, u32),
    system: QuorumSystem,
    [below, above]: [QuorumSystem; 2],
    choose: &Callback<QuorumSystem>,
) -> Html {
    // A disabled button would lose the keyboard focus at the limit.
    let button = |sign: &str, label: String, to: QuorumSystem| {
        html! {
            <button type="button" class="tool" aria-label={label} aria-disabled={(to == system).to_string()}
                onclick={choose.reform(move |_| to)}>{ sign }</button>
        }
    };
    html! {
        <div class="quorums-number">
            <span>{ title.say(language) }{ " " }<b>{ symbol }</b></span>
            <span class="stepper">
                { button("−", say!(language, "Decrease {symbol}", "减小 {symbol}"), below) }
                <output aria-label={symbol.to_owned()}>{ value }</output>
                { button("+", say!(language, "Increase {symbol}", "增大 {symbol}"), above) }
            </span>
        </div>
    }
}

fn run_button(page: &PageContext, system: QuorumSystem, template: &str) -> Html {
    let (session, link) = (page.session.clone(), system.attack_link(template));
    let (run, n, f) = (RUN.say(page.language), system.replicas(), system.faults());
    html! {
        <button type="button" class="text-link" aria-label={format!("{run}: n = {n}, f = {f}")}
            onclick={move |_| session.navigate_to(&link, true)}>{ run }</button>
    }
}
