//! The game's texts: its rules, a comment on the current configuration, and the score.

use super::GameProps;
use crate::components::sentence::{SentenceProps, Tone};
use crate::components::{LinkField, icons, subheading};
use crate::context::use_page_context;
use crate::glossary;
use crate::platform::{location, storage};
use crate::state::GameState;
use crate::texts;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{FLP_LESSON, FLP_LINK, GraphView, Question, RunView, Valency, phrase, say};
use yew::prelude::*;

/// The prefix of the storage key for the best score, in fair rounds.
const BEST_SCORE_KEY: &str = "bivalent.rounds";

const RULES: [(fn() -> Html, Phrase); 3] = [
    (
        icons::step_forward,
        phrase!(
            "You choose which message arrives next, or which timer fires.",
            "下一条送达哪条消息、哪个定时器超时，都由你决定。"
        ),
    ),
    (icons::timer, phrase!("Every message must arrive in the end.", "每条消息最终都必须送达。")),
    (
        icons::close,
        phrase!("No message is lost. No process crashes.", "消息不会丢失，进程不会崩溃。"),
    ),
];
const ROUND: Phrase = phrase!(
    "A round ends when all messages that were in flight have arrived and every process has taken a step.",
    "在途的消息全部到达，并且每个进程都走过一步，一轮才算结束。"
);
const CHALLENGE: Phrase =
    phrase!("Challenge a friend to last longer", "向别人发起挑战，看谁拖得更久");

/// The rules, the comment and the score, for the side panel.
#[component]
pub fn GameCommentary(GameProps { view, game }: &GameProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let graph = game.graph.as_ref();
    let rounds = graph.map_or(0, |graph| graph.rounds);
    // The game is harder with fewer processes, so each count has its own best score.
    let key = format!("{BEST_SCORE_KEY}.{}", view.processes.len());
    let best = rounds.max(storage::load_local(&key).and_then(|it| it.parse().ok()).unwrap_or(0));
    use_effect_with((key, best), |(key, best)| {
        if *best > 0 {
            storage::save_local(key, &best.to_string());
        }
    });
    let rule =
        |(icon, text): (fn() -> Html, Phrase)| html! { <li>{ icon() }{ text.say(language) }</li> };
    let (title, text) = graph.map_or_default(|graph| comment(view, game, graph, language));
    let is_lost = graph.is_some_and(|graph| matches!(graph.valency(), Valency::Univalent(_)));
    let challenge = challenge(rounds, language).filter(|_| is_lost && rounds > 0);
    html! {
        <section class="game">
            { subheading(&say!(language, "Rules", "规则")) }
            <ul class="plain game-rules">{ for RULES.map(rule) }</ul>
            if let Some(graph) = graph {
                <div class="game-comment">
                    { subheading(&title) }
                    <p>{ glossary::text(page, &text) }</p>
                    <a href={format!("?lesson={FLP_LESSON}&beat=6")}>{ say!(language, "Read the proof", "阅读证明") }</a>
                </div>
                { subheading(&say!(language, "Your run", "你的成绩")) }
                <dl class="game-score">
                    <dt>{ say!(language, "Moves", "手数") }</dt><dd>{ graph.move_count() }</dd>
                    <dt title={ROUND.say(language)}>{ say!(language, "Fair rounds without a decision", "没有决定的公平轮次") }</dt>
                    <dd class="game-rounds">{ rounds }</dd>
                    <dt>{ say!(language, "Most fair rounds so far", "公平轮次最高纪录") }</dt><dd>{ best }</dd>
                </dl>
            }
            if let Some(link) = challenge {
                <details>
                    <summary>{ CHALLENGE.say(language) }</summary>
                    <LinkField title={view.title.clone()} address={location::page_url() + &link} />
                </details>
            }
        </section>
    }
}

/// Returns the comment on the current configuration as a card's sentence, with the score.
pub fn game_sentence(view: &RunView, game: &GameState, language: Language) -> SentenceProps {
    let Some(graph) = &game.graph else { return SentenceProps::default() };
    let (title, text) = comment(view, game, graph, language);
    let is_lost = matches!(graph.valency(), Valency::Univalent(_));
    let rounds = graph.rounds;
    let headline =
        say!(language, "{title} · Fair rounds: {rounds}", "{title} · 公平轮次：{rounds}");
    let tone = if is_lost { Tone::Open } else { Tone::Watching };
    SentenceProps { is_stacked: true, ..SentenceProps::new(tone, headline, text) }
}

/// The line below the graph: the hint if one was asked for, or else what the user can do.
pub fn game_status(view: &RunView, game: &GameState, language: Language) -> Html {
    let text = match game.graph.as_ref() {
        None => String::new(),
        Some(graph) if graph.moves.is_empty() => {
            say!(language, "Click an earlier configuration to go back.", "点击较早的格局可以回退。")
        }
        Some(graph) if game.shows_plan() => describe_plan(graph, language),
        Some(_) => say!(
            language,
            "Click a move to make it, or an earlier configuration to go back.",
            "点击选项走下一手，点击较早的格局可以回退。"
        ),
    };
    let is_hint = game.shows_plan() && game.current_graph(view).is_some();
    html! { <p class={classes!("graph-status", is_hint.then_some("hinted"))} role="status">{ text }</p> }
}

fn describe_plan(graph: &GraphView, language: Language) -> String {
    let plan = graph.plan.join(&say!(language, ", then ", "，然后"));
    match graph.plan.len() {
        0 if graph.is_searching => say!(language, "Searching …", "正在搜索……"),
        0 => say!(
            language,
            "The search found no way to deliver the oldest message and stay bivalent.",
            "搜索没有找到既送达最早的消息又保持二价的办法。"
        ),
        _ => say!(language, "Stay bivalent: {plan}.", "保持二价的办法：{plan}。"),
    }
}

/// Returns a title and a few sentences about the current configuration.
fn comment(
    view: &RunView,
    game: &GameState,
    graph: &GraphView,
    language: Language,
) -> (String, String) {
    let name = |value| texts::value_name(&view.values, value);
    let mut moves = graph.moves.iter().filter(|_| !game.hides_valencies);
    let critical = moves.find_map(|it| match it.valency {
        Valency::Univalent(value) => Some((it.text(), name(value))),
        _ => None,
    });
    match (graph.valency(), critical) {
        (Valency::Bivalent, Some((label, value))) => (
            say!(language, "A critical step", "关键的一步"),
            say!(
                language,
                "“{label}” would leave only {value}. Delay it until it does no harm. FLP proves that there is always a way to deliver a message and keep the configuration bivalent.",
                "“{label}”之后就只可能决定 {value}。请把它推迟到不再影响结果的时候。FLP 证明了：总有办法既送达消息，又让格局保持二价。"
            ),
        ),
        (Valency::Bivalent, None) => (
            say!(language, "Still open", "尚无定局"),
            say!(
                language,
                "The configuration is bivalent: the decision depends on what happens next. No process can decide as long as you keep it so.",
                "当前格局是二价的：决定哪个值，取决于接下来发生什么。只要保持二价，就没有进程能做出决定。"
            ),
        ),
        (Valency::Univalent(value), _) => {
            let value = name(value);
            (
                say!(language, "Only {value} is left", "只剩下 {value}"),
                say!(
                    language,
                    "The search found no run from here that decides another value. Go back and try another move, or play on to watch the decision.",
                    "从这里起，搜索没有找到决定别的值的运行。可以回退换一手，也可以继续播放，看它们做出决定。"
                ),
            )
        }
        (Valency::Blocked, _) => (
            say!(language, "No decision in reach", "无法做出决定"),
            say!(
                language,
                "Within its bounds, the search found no run from here that decides a value.",
                "在搜索范围内，从这里起没有任何运行会做出决定。"
            ),
        ),
        (Valency::Unsearched, _) => (
            say!(language, "Outside the rules", "超出了规则"),
            say!(
                language,
                "This run has a fault, such as a crash, a cut link or a lost message. The search does not cover faults, so the valency is unknown. Undo the fault to play on.",
                "这次运行中有故障，例如进程崩溃、链路中断或消息丢失。搜索不涵盖故障，所以价态未知。撤销故障后可以继续。"
            ),
        ),
        (Valency::Unknown, _) if graph.is_searching => {
            (say!(language, "Searching …", "正在搜索……"), String::new())
        }
        (Valency::Unknown, _) => (
            say!(language, "Valency unknown", "价态未知"),
            say!(
                language,
                "There are too many states to search. Three processes have far fewer.",
                "状态太多，无法搜索完。只有三个进程时，状态会少得多。"
            ),
        ),
    }
}

/// Returns the URL of a task that asks to prevent a decision for `rounds + 1` rounds.
fn challenge(rounds: u32, language: Language) -> Option<String> {
    let more = rounds + 1;
    let text = say!(
        language,
        "Keep them from deciding for {more} fair rounds. No process may crash, and every message must arrive.",
        "让它们在 {more} 个公平轮次内都做不出决定。不许崩溃，每条消息都必须到达。"
    );
    Question::task(&text, &format!("rounds >= {more}")).in_link(FLP_LINK)
}
