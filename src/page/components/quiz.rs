//! Multiple-choice answers and task goals, for lessons and for questions in shared URLs.

use super::{icons, quiet_span, use_answer};
use bivalent_wire::phrase;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase, list};
use bivalent_wire::{Answer, AnswerOption, Command, ConditionResult, VerdictStatus};
use yew::prelude::*;

const RIGHT: Phrase = phrase!("Correct", "正确");
const WRONG: Phrase = phrase!("Not quite", "不太对");
const MET: Phrase = phrase!("Done!", "做到了！");

/// Returns what follows the feedback on a wrong answer: a sentence that names the right answers,
/// and the reasons for them.
pub fn correction(options: &[AnswerOption], language: Language) -> (String, String) {
    let right = || options.iter().filter(|option| option.right);
    let texts = list(language, right().map(|option| option.text.trim_end_matches(['.', '。'])));
    let reasons = right().map(|option| option.reveal.as_str()).filter(|reveal| !reveal.is_empty());

    let sentence = say!(language, "Correct answer: {texts}. ", "正确答案：{texts}。");
    (sentence, Vec::from_iter(reasons).join(language.gap()))
}

/// Renders the buttons of a single choice. Each answer comes with whether it is correct, which is
/// marked once one is `chosen`.
pub fn answer_choices(
    answers: &[(Html, bool)],
    chosen: Option<usize>,
    onchoose: &Callback<usize>,
    language: Language,
) -> Html {
    let is_answered = chosen.is_some();
    let answer = |(index, (text, right)): (usize, &(Html, bool))| {
        let is_chosen = chosen == Some(index);
        let mark = match (is_answered, *right, is_chosen) {
            (true, true, _) => Some((VerdictStatus::Holds, RIGHT)),
            (true, false, true) => Some((VerdictStatus::Violated, WRONG)),
            _ => None,
        };
        let onclick = onchoose.reform(move |_: MouseEvent| index);
        html! {
            <button type="button" class="answer" aria-pressed={is_chosen.to_string()}
                disabled={is_answered} {onclick}>
                <span>{ text.clone() }</span>
                if let Some((verdict, word)) = mark {
                    <span class={classes!("answer-mark", format!("verdict-{verdict}"))}>
                        { icons::verdict(verdict) }{ word.say(language) }
                    </span>
                }
            </button>
        }
    };
    answers.iter().enumerate().map(answer).collect()
}

/// Evaluates `conditions` on the open document whenever the document's URL, `link`, changes. `None`
/// suspends the evaluation.
#[hook]
pub fn use_condition_results(
    conditions: Vec<String>,
    link: Option<AttrValue>,
) -> Vec<ConditionResult> {
    let is_due = link.is_some() && !conditions.is_empty();
    let judge = is_due.then(|| Command::Judge { conditions: conditions.clone() });
    let results = use_answer((link, conditions), judge, |answer| match answer {
        Answer::Judged(results) => Some(results.clone()),
        _ => None,
    });
    results.unwrap_or_default()
}

/// A list item that shows a goal and the progress towards it.
pub fn render_goal(language: Language, text: Html, judgement: ConditionResult) -> Html {
    let ConditionResult { met, progress } = judgement;
    let verdict = if met { VerdictStatus::Holds } else { VerdictStatus::Pending };
    html! {
        <li class={classes!("goal", format!("verdict-{verdict}"))}>
            { icons::verdict(verdict) }
            <span>{ text }</span>
            if let Some((have, want)) = progress {
                { quiet_span(&say!(language, "{have} of {want}", "{have} / {want}")) }
            }
        </li>
    }
}

/// The status line that reports success once all goals are met.
pub fn render_success_status(language: Language, won: bool) -> Html {
    html! {
        <p role="status" class="met">
            if won { { done_label(language) } }
        </p>
    }
}

/// A check mark with the text "Done!".
pub fn done_label(language: Language) -> Html {
    html! { <>{ icons::verdict(VerdictStatus::Holds) }{ MET.say(language) }</> }
}
