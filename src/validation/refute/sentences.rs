//! Checks generated text: sentences must be complete, and both languages must mention the same
//! numbers.

use super::{FalseClaim, Machine};
use bivalent_engine::run::{MonitoredProperty, Scenario};
use bivalent_wire::words::Language;

/// Character sequences that indicate a missing word, in either language.
const GAPS: [&str; 16] = [
    "  ", " .", " ,", " ;", " : ", "( ", " )", "()", ": .", ": ;", ", ,", "（）", "：。", "：；",
    "、、", "，，",
];

/// Checks the explanation of each property at the current step.
pub fn check_explanations(
    machine: &Machine,
    english: &[MonitoredProperty<'_>],
) -> Result<(), FalseClaim> {
    let chinese = machine.properties(Language::Chinese);
    for (english, chinese) in english.iter().zip(&chinese) {
        let english_text = &english.verdict.why;
        let chinese_text = &chinese.verdict.why;
        let wrong = |what: &str, text: &str| {
            let description = format!("{}: {what}: {text}", english.name);
            Err(FalseClaim { claim: "a sentence", description })
        };
        for text in [english_text, chinese_text] {
            if let Some(flaw) = gap(text).or_else(|| agreement_error(text)) {
                return wrong(&flaw, text);
            }
        }
        if !english_text.ends_with('.') || !chinese_text.ends_with('。') {
            return wrong("no full stop", english_text);
        }
        if numbers(english_text) != numbers(chinese_text) {
            return wrong("other numbers in Chinese", &format!("{english_text} {chinese_text}"));
        }
        if english.verdict.witness.iter().any(|step| *step > machine.step()) {
            return wrong("a proof from the future", english_text);
        }
    }
    Ok(())
}

/// Checks all other text that the page shows for a run: the event log and the view of the last
/// step.
pub fn check_page_texts(scenario: &Scenario) -> Result<(), FalseClaim> {
    let Some(mut session) = super::outcomes::open(scenario.clone()) else { return Ok(()) };
    let last = session.current_step();
    // An overlay can have a node named `1`, which `1 crashes` then refers to.
    let is_one_a_name =
        session.view_without_outcome(Language::English).processes.iter().any(|it| it.name == "1");
    let flaw = |text: &str| gap(text).or_else(|| agreement_error(text).filter(|_| !is_one_a_name));
    let [english, chinese] = [Language::English, Language::Chinese].map(|language| {
        let view = session.view_without_outcome(language);
        let processes = view.processes.into_iter().flat_map(|process| {
            let fields = process.glance.into_iter().chain(process.state).chain(process.stable);
            fields.map(|field| field.value)
        });
        let summary = view.summary.into_iter().flat_map(|summary| summary.parts);
        let summary = summary.flat_map(|part| part.lines).map(|line| line.text);
        let messages = view.messages.into_iter().map(|message| message.text);
        let events =
            session.events(0, last + 1, language).events.into_iter().map(|event| event.text);
        let all = events.chain(processes).chain(summary).chain(messages);
        all.collect::<Vec<String>>()
    });
    for (english_text, chinese_text) in english.iter().zip(&chinese) {
        let differs = numbers(english_text) != numbers(chinese_text);
        let differs = differs.then(|| "other numbers in Chinese".to_owned());
        if let Some(flaw) = flaw(english_text).or_else(|| flaw(chinese_text)).or(differs) {
            let description = format!("{flaw}: {english_text} {chinese_text}");
            return Err(FalseClaim { claim: "a text of the page", description });
        }
    }
    Ok(())
}

/// Describes a missing word in a generated sentence, if there is one.
pub fn gap(text: &str) -> Option<String> {
    // This is how a program writes an empty set.
    let text = &text.replace("set()", "{}");
    if let Some(gap) = GAPS.iter().find(|gap| text.contains(**gap)) {
        return Some(format!("something is missing at `{gap}`"));
    }
    let chars: Vec<char> = text.chars().collect();
    let is_chinese = |c: char| !c.is_ascii() && c.is_alphabetic();
    let is_split = |&[a, gap, b]: &[char; 3]| gap == ' ' && is_chinese(a) && is_chinese(b);
    chars
        .array_windows()
        .any(is_split)
        .then(|| "something is missing between two characters".to_owned())
}

/// Quotes the words of a sentence that do not agree in number, if there are any.
fn agreement_error(text: &str) -> Option<String> {
    // The point in a timestamp such as `2.1` ends no word.
    let text = text.trim_end_matches('.').replace(". ", "; ");
    let words: Vec<&str> = text.split([' ', ';', ',', '(', ')']).collect();
    words
        .array_windows()
        .find_map(|at| has_agreement_error(at).then(|| format!("`{}`", at.join(" "))))
}

/// True if a noun or verb does not agree in number with the word before it.
fn has_agreement_error([before, subject, next]: &[&str; 3]) -> bool {
    let is_name = |word: &str| word.strip_prefix('p').is_some_and(|it| it.parse::<u32>().is_ok());
    let plural = ["are", "were", "have", "all"];
    let singular = ["is", "was", "has", "does", "takes", "reaches", "process", "ms", "s", "as"];
    // In "a write of 1", the number is a value and not a count.
    let one_of_many =
        *subject == "1" && *before != "of" && next.ends_with('s') && !singular.contains(next);
    let one_are = (*subject == "1" || is_name(subject) && !before.is_empty())
        && plural.contains(next)
        && !["and", "or", "more", "from", "to"].contains(before);
    one_of_many || one_are
}

/// Returns the numbers and names in a sentence, sorted. 1 is omitted because Chinese counts where
/// English has an article.
fn numbers(text: &str) -> Vec<String> {
    let parts = text.split(|c: char| !c.is_ascii_alphanumeric() && c != '#');
    let mut all: Vec<String> = parts
        .filter(|part| part.contains(|c: char| c.is_ascii_digit()) && *part != "1")
        .map(str::to_owned)
        .collect();
    all.sort_unstable();
    // Chinese does not repeat the subject of a sentence.
    all.dedup();
    all
}
