//! The sentences and buttons about a clause that is off, or that has been switched on again.

use crate::components::sentence::{SentenceProps, Tone};
use crate::components::session_button;
use crate::gallery::scenarios::open_scenario;
use crate::session::SessionHandle;
use crate::state::{PageState, Screen};
use bivalent_wire::words::{Language, Phrase, first_sentence, join_sentences};
use bivalent_wire::{ChallengeView, Chapter, RunDifference, RunView, phrase, say};
use yew::prelude::*;

pub const REPLAY_WITH_RULE: Phrase = ChallengeView::REPLAY_WITH_RULE;
const SHOW_ME: Phrase = phrase!("Show me", "演示给我看");
const DIFFERENCE: Phrase = phrase!("The rule makes the difference here.", "规则在这里起了作用。");
const NO_DIFFERENCE: Phrase =
    phrase!("No step of this run changes.", "这次运行的每一步都没有变化。");

/// Returns the sentence of a replay with a restored rule, until it has passed its difference.
pub fn difference_sentence(state: &PageState, view: &RunView) -> Option<SentenceProps> {
    let language = state.language;
    let difference = view.difference.as_ref().filter(|_| state.is_at_difference())?;
    let switch = state.rules().and_then(|rules| rules.restored_switch(difference));

    // The first sentence names the process that the others are about.
    let event = first_sentence(&view.happened);
    let reasons = sentences_not_in(&view.happened.trim_start()[event.len()..], &difference.other);
    // A run that ends here has no later step for its verdict.
    let ending = view.outcome.as_ref().filter(|_| view.quiescent && difference.is_scripted);
    let verdict = ending.map_or("", |outcome| outcome.headline.as_str());
    let happened = join_sentences(&[&[event], &reasons[..], &[verdict]].concat(), language);

    let (headline, text) = match (difference.step, switch.map(|switch| switch.rule + 1)) {
        (None, _) => (
            say!(language, "The rule is back.", "规则已恢复。"),
            NO_DIFFERENCE.say(language).to_owned(),
        ),
        // A lesson states its rules without numbers.
        (Some(_), Some(_)) if state.screen == Screen::Lesson => {
            (DIFFERENCE.say(language).to_owned(), happened)
        }
        (Some(_), Some(number)) => (
            say!(
                language,
                "Rule {number} makes the difference here.",
                "规则 {number} 在这里起了作用。"
            ),
            happened,
        ),
        // No rule in the list has room for the other run's line.
        (Some(_), None) => (
            DIFFERENCE.say(language).to_owned(),
            [happened, without_it(view, difference, language)].join(language.gap()),
        ),
    };
    Some(SentenceProps::new(Tone::Watching, headline, text))
}

/// Says what happens at the differing step of the run without the rule.
pub(super) fn without_it(view: &RunView, difference: &RunDifference, language: Language) -> String {
    if difference.other.is_empty() {
        return say!(
            language,
            "Without it, nothing more happens.",
            "没有这条规则时，运行到此结束。"
        );
    }

    let line = match &sentences_not_in(&difference.other, &view.happened)[..] {
        // The line differs only by what it lacks.
        [] => difference.other.clone(),
        own => join_sentences(own, language),
    };
    say!(language, "Without it: {line}", "没有这条规则时：{line}")
}

/// Returns the sentences of a step's line that its line in the other run does not have.
fn sentences_not_in<'a>(line: &'a str, other: &str) -> Vec<&'a str> {
    let sentences = line.split_inclusive(". ").flat_map(|part| part.split_inclusive('。'));
    sentences.map(str::trim).filter(|sentence| !other.contains(sentence)).collect()
}

/// Returns the sentence that asks the visitor to break the algorithm without a clause of a rule.
pub fn invitation(number: usize, algorithm: &str, language: Language) -> SentenceProps {
    let headline =
        say!(language, "Part of rule {number} is off.", "规则 {number} 的一部分已关闭。");
    let text = say!(language, "Can you break {algorithm} now?", "现在你能让 {algorithm} 出错吗？");
    SentenceProps::new(Tone::Watching, headline, text)
}

/// Renders the button that plays the prepared run of the clause that is off, unless it is open.
pub fn show_me_button(session: &SessionHandle, state: &PageState) -> Option<Html> {
    let link = state.run_to_show()?.link.clone();
    let show = move |session: &SessionHandle| {
        session.return_to_picture();
        open_scenario(session, &link);
    };
    Some(session_button(session, "button", SHOW_ME.say(state.language).into(), show))
}

/// Renders the number of the rule that a paused step has used, as a button that opens the list.
pub fn rule_chip(session: &SessionHandle, state: &PageState, view: &RunView) -> Option<Html> {
    let is_shown = state.card_has_rules() && state.playback.is_paused() && view.step > 0;
    let rules = state.rules().filter(|_| is_shown)?;
    let number = rules.position(view.rules.first()?)? + 1;
    let label = say!(state.language, "Rule {number}", "规则 {number}");
    Some(session_button(session, "rule-chip", label.into(), |session| session.show_rules(true)))
}

/// Renders the numbers of a chapter's rules. They open the list, if the screen has one.
pub fn chapter_chip(session: &SessionHandle, state: &PageState, chapter: &Chapter) -> Option<Html> {
    let language = state.language;
    let numbers: Vec<String> = chapter.rules.iter().map(u32::to_string).collect();
    let joined = numbers.join(&say!(language, ", ", "、"));
    let label = match numbers.len() {
        0 => return None,
        _ if chapter.breaks_rule => say!(language, "Breaks rule {joined}", "违反规则 {joined}"),
        1 => say!(language, "Rule {joined}", "规则 {joined}"),
        _ => say!(language, "Rules {joined}", "规则 {joined}"),
    };
    if state.card_has_rules() {
        let open = |session: &SessionHandle| session.show_rules(true);
        return Some(session_button(session, "rule-chip", label.into(), open));
    }

    let parts = state.rules()?.of_chapter(chapter).flat_map(|rule| &rule.text);
    let text: String = parts.map(|part| part.text.as_str()).collect();
    Some(html! { <span class="rule-chip" title={text}>{ label }</span> })
}
